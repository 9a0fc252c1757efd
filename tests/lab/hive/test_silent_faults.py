"""Faults under which all servers answer, while statements fail or give wrong rows."""

from __future__ import annotations

import shutil
import time
from dataclasses import replace
from pathlib import Path

import pytest

from bdops.checks.model import Severity
from bdops.components.hive.client import database
from bdops.components.hive.client.server import StatementFailed
from bdops.components.hive.collect.collector import read_database
from bdops.components.hive.collect.site_files import USER
from bdops.components.hive.facts import cluster
from bdops.components.hive.lab import servers
from bdops.components.hive.operations.driver import SITE_FILES_S, HiveDriver
from bdops.components.hive.settings import METASTORE, SERVER
from bdops.components.hive.state import SiteFile
from bdops.lab import security
from bdops.lab.lab import Lab
from bdops.transport.ssh.pool import SshPool
from tests.conftest import Bdops
from tests.support.hive.lab.acid import FULL
from tests.support.hive.lab.database import URL, checked, ids, restart_with
from tests.support.hive.lab.job_cases import PATIENT
from tests.support.hive.lab.notes import noted
from tests.support.hive.lab.session import Owner, owner

__all__ = ["owner"]

pytestmark = pytest.mark.thorough

READ_ONLY = "default_transaction_read_only"
MOVE = """UPDATE "SEQUENCE_TABLE" SET "NEXT_VAL" = -"NEXT_VAL" WHERE "SEQUENCE_NAME" LIKE '%.MTable'"""
TXNS_AT = """SELECT setval('"TXNS_TXN_ID_seq"', {})"""
WRITES_AT = """UPDATE "NEXT_WRITE_ID" SET "NWI_NEXT" = "NWI_NEXT" + {} WHERE "NWI_TABLE" = 'counted'"""
FAULTS = {
    "NEXT_WRITE_ID of shop.counted": (WRITES_AT.format(-1), WRITES_AT.format(1)),
    "is read-only": (
        f"ALTER DATABASE metastore SET {READ_ONLY} = on",
        f"SET {READ_ONLY} = off; ALTER DATABASE metastore RESET {READ_ONLY}",
    ),
    "MTable in SEQUENCE_TABLE": (MOVE, MOVE),
    "queries can miss rows": (TXNS_AT.format(1), TXNS_AT.format('(SELECT max("TXN_ID") FROM "TXNS")')),
    "has 2 rows": ('INSERT INTO "NEXT_LOCK_ID" VALUES (0)', 'DELETE FROM "NEXT_LOCK_ID" WHERE "NL_NEXT" = 0'),
}


@pytest.mark.parametrize("text", FAULTS)
def test_a_database_that_answers_and_cannot_be_written_to(owner: Owner, text: str) -> None:
    fault, cure = FAULTS[text]
    owner.run(f"CREATE TABLE {owner.own('counted')} (id int) {FULL}", "INSERT INTO counted VALUES (1)")
    servers.sql(owner.lab, fault)
    try:
        assert {text in finding.detail for finding in checked(owner.lab, "HIVE_DATABASE").objects} == {True}
    finally:
        servers.sql(owner.lab, cure)
    well = checked(owner.lab, "HIVE_DATABASE")
    assert (well.severity, "counter" in well.summary) == (Severity.OK, False)


@pytest.mark.parametrize(
    ("versions", "starts"), [("3.1.0", False), ("4.0.0 4.0.0", False), ("", False), ("4.1.0", True)]
)
def test_a_metastore_that_would_not_start_again_may_not_stop(
    optional_lab: Lab, optional_bdops: Bdops, versions: str, starts: bool
) -> None:
    def write(*rows: str) -> None:
        new = (f"""INSERT INTO "VERSION" VALUES ({id}, '{value}', '');""" for id, value in enumerate(rows, 1))
        servers.sql(optional_lab, 'DELETE FROM "VERSION";' + "".join(new))

    write(*versions.split())
    try:
        assert ("HIVE_NO_START" in optional_bdops("hive", "can-stop", "node2", *PATIENT).stdout) != starts
    finally:
        write("4.0.0")


def test_a_role_that_has_expired_while_it_is_connected(optional_lab: Lab) -> None:
    lab = optional_lab
    servers.sql(lab, f"CREATE ROLE watcher SUPERUSER LOGIN PASSWORD '{security.password(lab, servers.USER)}'")
    watcher = replace(servers.database_of(lab), user="watcher")
    assert read_database(watcher, 30).failure is None
    try:
        servers.sql(lab, f"ALTER ROLE {servers.USER} VALID UNTIL '2020-01-01'")
        assert read_database(watcher, 30).locked_out == (servers.USER,)
    finally:
        database.run(watcher, "psql", [], timeout_s=60, given=f"ALTER ROLE {servers.USER} VALID UNTIL 'infinity'")
        servers.sql(lab, "DROP ROLE watcher")


def test_a_site_file_that_was_broken_since_the_start(optional_lab: Lab, optional_bdops: Bdops) -> None:
    (servers.conf_dir(optional_lab, SERVER, "node4") / "hive-site.xml").write_text("<configuration>a&b=c")
    try:
        assert "not valid XML" in checked(optional_lab, "HIVE_NEXT_START").summary
        assert optional_bdops("hive", "can-stop", "node4", *PATIENT).returncode == 2
        done = optional_bdops("hive", "restart", "--dry-run")
        assert (done.returncode, "HIVE_NO_START" in done.stdout + done.stderr) == (5, True)
    finally:
        servers.write_site(optional_lab, SERVER, "node4")


def test_a_job_sees_a_site_file_that_breaks_while_it_runs(optional_lab: Lab) -> None:
    path = servers.conf_dir(optional_lab, SERVER, "node4") / "hive-site.xml"
    with SshPool() as pool:
        driver = HiveDriver(optional_lab.deployment("hive"), pool)

        def file() -> SiteFile:
            return next(file for file in driver.read(timeout_s=30).site_files or () if file.path == str(path))

        try:
            path.unlink()
            assert file().error
            servers.write_site(optional_lab, SERVER, "node4")
            assert not file().error, "a failed reading is not kept"
            path.write_text("<configuration>")
            until = time.monotonic() + 4 * SITE_FILES_S
            while not file().broken:
                assert time.monotonic() < until
        finally:
            servers.write_site(optional_lab, SERVER, "node4")


def test_a_password_that_is_changed_step_by_step(optional_lab: Lab, optional_bdops: Bdops) -> None:
    lab, old = optional_lab, security.password(optional_lab, servers.USER)

    def answer() -> int:
        done = optional_bdops("hive", "can-stop", "node2", *PATIENT)
        assert old not in done.stdout + done.stderr
        return done.returncode

    servers.sql(lab, f"ALTER ROLE {servers.USER} PASSWORD 'new'")
    try:
        answers = [answer()]
    finally:
        security.write_secret(security.password_file(lab, servers.USER), "new")
    try:
        answers.append(answer())
        servers.write_site(lab, METASTORE, "node2")
        assert [*answers, answer()] == [2, 3, 0]
    finally:
        servers.sql(lab, f"ALTER ROLE {servers.USER} PASSWORD '{old}'")
        security.write_secret(security.password_file(lab, servers.USER), old)
        servers.write_site(lab, METASTORE, "node2")


def test_a_role_that_got_the_tables_and_not_their_sequences(optional_lab: Lab) -> None:
    lab = optional_lab
    servers.sql(lab, f"CREATE ROLE moved LOGIN PASSWORD '{security.password(lab, servers.USER)}'")
    try:
        servers.sql(lab, "GRANT ALL ON ALL TABLES IN SCHEMA public TO moved")
        restart_with(lab, {USER: "moved"})
        assert 'USAGE ON "TXNS_TXN_ID_seq"' in checked(lab, "HIVE_DATABASE").summary
        with pytest.raises(StatementFailed):
            ids(lab, "CREATE TABLE default.denied (id int)")
        servers.sql(lab, "GRANT USAGE ON ALL SEQUENCES IN SCHEMA public TO moved")
        assert checked(lab, "HIVE_DATABASE").severity is Severity.OK
        for right in ('SELECT ON "SDS"', 'DELETE ON "HIVE_LOCKS"'):
            servers.sql(lab, f"REVOKE {right} FROM moved")
            assert right in checked(lab, "HIVE_DATABASE").summary
    finally:
        restart_with(lab, {})
        servers.sql(lab, "DROP OWNED BY moved; DROP ROLE moved")


def test_a_lost_counter_of_write_ids_and_its_cure(owner: Owner) -> None:
    owner.run(f"CREATE TABLE {owner.own('uncounted')} (id int) {FULL}", "INSERT INTO uncounted VALUES (1)")
    servers.sql(owner.lab, """DELETE FROM "NEXT_WRITE_ID" WHERE "NWI_TABLE" = 'uncounted'""")
    assert "NEXT_WRITE_ID of shop.uncounted is missing" in checked(owner.lab, "HIVE_DATABASE").summary
    servers.sql(owner.lab, """INSERT INTO "NEXT_WRITE_ID" VALUES ('shop', 'uncounted', 2)""")
    assert checked(owner.lab, "HIVE_DATABASE").severity is Severity.OK
    owner.run("INSERT INTO uncounted VALUES (2)")
    assert len(ids(owner.lab, "SELECT id FROM shop.uncounted")) == 2


def test_a_deleted_delta(optional_bdops: Bdops, owner: Owner) -> None:
    owner.run(f"CREATE TABLE {owner.own('holed')} (id int) CLUSTERED BY (id) INTO 2 BUCKETS {FULL}")
    owner.run(*["INSERT INTO holed VALUES (1), (2), (3), (4)"] * 3)
    assert "delta_files_missing" not in noted(optional_bdops, "shop.holed")
    delta = servers.warehouse(owner.lab) / "managed/shop.db/holed/delta_0000002_0000002_0000"
    next(delta.glob("bucket_*")).write_bytes(b"")
    assert "delta_files_missing" in noted(optional_bdops, "shop.holed")
    shutil.rmtree(delta)
    assert "delta_files_missing" in noted(optional_bdops, "shop.holed")


def test_servers_with_another_database_and_another_zone(optional_lab: Lab, tmp_path: Path) -> None:
    lab, dump = optional_lab, str(tmp_path / "dump")
    assert checked(lab, "HIVE_SERVERS_DIFFER").summary == "no differences found"
    database.run(servers.database_of(lab), "pg_dump", ["--format=custom", "--file", dump], timeout_s=600)
    ids(lab, "SELECT 1")
    copy = {URL: f"{servers.site(lab, METASTORE, 'node2')[URL]}_copy", cluster.WAREHOUSES[1]: str(tmp_path)}
    try:
        servers.sql(lab, "CREATE DATABASE metastore_copy", "postgres")
        database.run(servers.database_of(lab), "pg_restore", ["--dbname", "metastore_copy", dump], timeout_s=600)
        for role, host, changed in ((SERVER, "node4", {cluster.ZONE: "Asia/Tokyo"}), (METASTORE, "node2", copy)):
            lab.stop(role, host)
            servers.write_site(lab, role, host, changed)
            lab.start(role, host)
            servers.await_serving(lab, role, [host])
        details = {finding.object: finding.detail for finding in checked(lab, "HIVE_SERVERS_DIFFER").objects}
        assert "lacks transaction" in details.pop(servers.instance(lab, METASTORE, "node2").name)
        assert {*details} == {cluster.ZONE, cluster.WAREHOUSES[1]}
    finally:
        restart_with(lab, {})
        servers.sql(lab, "DROP DATABASE IF EXISTS metastore_copy", "postgres")
