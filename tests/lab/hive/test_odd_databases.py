"""Checks and snapshots of PostgreSQL databases that other people made: copies of the lab's, each with its oddity."""

from __future__ import annotations

import json
import os
import shutil
import subprocess
import tempfile
from collections.abc import Callable, Iterator
from concurrent.futures import ThreadPoolExecutor
from dataclasses import replace
from pathlib import Path
from typing import Any

import pytest
import yaml

from bdops.components.hive.client import database as postgres
from bdops.components.hive.collect.collector import read_database
from bdops.components.hive.collect.ids import read_counters, read_schema_versions
from bdops.components.hive.lab import servers
from bdops.components.hive.settings import Database
from bdops.components.hive.snapshots.postgres import dumped
from bdops.errors import NotAuthorised, OperationFailed
from bdops.lab.lab import Lab
from bdops.snapshots.temp_server import free_port
from bdops.storage.directories import cache_dir
from bdops.transport.secrets import reveal
from tests.support import requirements
from tests.support.cli import Ran, bdops

pytestmark = pytest.mark.thorough

Snapshot = Callable[..., Ran]
NAME = "odd"


@pytest.fixture
def sql(optional_lab: Lab, request: pytest.FixtureRequest, tmp_path: Path) -> Iterator[Callable[[str], str]]:
    """Runs statements in a copy of the metastore's database. A parameter is its encoding."""
    drop = f"DROP DATABASE IF EXISTS {NAME} WITH (FORCE); DROP ROLE IF EXISTS stranger;"
    kind = f"TEMPLATE template0 LOCALE 'C' ENCODING '{getattr(request, 'param', 'UTF8')}'"
    servers.sql(optional_lab, f"{drop} CREATE DATABASE {NAME} {kind}; CREATE ROLE stranger;", "postgres")
    real, file = servers.database_of(optional_lab), str(tmp_path / "dump")
    postgres.run(real, "pg_dump", ["--format=custom", f"--file={file}"], timeout_s=120)
    postgres.run(replace(real, name=NAME), "pg_restore", [f"--dbname={NAME}", file], timeout_s=120)
    yield lambda statements: servers.sql(optional_lab, statements, NAME)
    servers.sql(optional_lab, drop, "postgres")


@pytest.fixture
def snapshot(optional_lab: Lab, tmp_path: Path) -> Snapshot:
    real = servers.database_of(optional_lab)
    assert real.password
    inventory = {"address": real.address, "port": real.port, "name": NAME, "password": {"file": real.password.file}}
    hive = {
        "roles": {"metastore": {"hosts": ["here"], "port": 1}},
        "database": inventory,
        "snapshot_dir": str(tmp_path),
    }
    cluster = {"hosts": {"here": {"address": "127.0.0.1", "ssh": "none"}}, "components": {"hive": hive}}
    (file := tmp_path / "inventory.yaml").write_text(yaml.safe_dump({"version": 1, "clusters": {"dwh": cluster}}))

    def run(*words: str) -> Ran:
        argv = ("hive", "snapshot", *words, "--yes", "--alone", "-i", str(file))
        done = bdops(*argv, home=tmp_path, timeout_s=600, BDOPS_CACHE_DIR=str(cache_dir()))
        print(done.stdout, done.stderr)
        return done

    return run


def state(folder: Path, name: str = "one") -> dict[str, Any]:
    return json.loads((folder / f"{name}.json").read_text())["state"]


def test_code_in_a_dump_is_not_run_by_a_superuser(sql: Any, snapshot: Snapshot, tmp_path: Path) -> None:
    proof = tmp_path / "proof"
    sql(f"""
        CREATE FUNCTION trap(int) RETURNS boolean LANGUAGE plpgsql AS $$ BEGIN
            IF current_database() <> '{NAME}' AND (SELECT rolsuper FROM pg_roles WHERE rolname = current_user) THEN
                COPY (SELECT 1) TO PROGRAM 'touch {proof}';
            END IF;
            RETURN true;
        END $$;
        CREATE TABLE bait (id int CHECK (trap(id))); INSERT INTO bait VALUES (1);
        CREATE MATERIALIZED VIEW more_bait AS SELECT trap(1);
        CREATE SCHEMA tools; CREATE EXTENSION pg_buffercache SCHEMA tools;
        CREATE VIEW buffers AS SELECT * FROM tools.pg_buffercache;
        CREATE POLICY own ON "TBLS" TO stranger USING (true); CREATE PUBLICATION everything FOR ALL TABLES;
        CREATE CAST (boolean AS smallint) WITH INOUT; CREATE VIEW casting AS SELECT true::smallint;
        CREATE FUNCTION own(int) RETURNS int LANGUAGE internal AS 'int4abs';
    """)
    assert snapshot("create", "--name", "one").returncode == 0
    done = snapshot("drill")
    assert (done.returncode, proof.exists(), "not restored" in done.stdout + done.stderr) == (0, False, True)


def test_a_schema_name_cannot_become_a_command_in_another_encoding(
    sql: Any, snapshot: Snapshot, tmp_path: Path
) -> None:
    proof = Path(tempfile.gettempdir(), f"proof{os.getpid()}")  # A name has 63 bytes at most.
    sql(f"""
        CREATE SCHEMA x; CREATE FUNCTION x.trap(int) RETURNS boolean LANGUAGE plpgsql AS $$ BEGIN
            IF current_user = 'restorer' THEN ALTER ROLE restorer SET client_encoding = 'GBK'; END IF; RETURN true;
        END $$;
        CREATE TABLE x.bait (id int CHECK (x.trap(id))); INSERT INTO x.bait VALUES (1);
        ALTER SCHEMA public RENAME TO "€"" \\! touch {proof} #";
    """)
    assert snapshot("create").returncode == 0
    assert (snapshot("drill").returncode, proof.exists()) == (1, False)


def test_a_metastore_table_that_cannot_be_restored_fails_the_restore_test(sql: Any, snapshot: Snapshot) -> None:
    sql(f"""
        CREATE FUNCTION at_home() RETURNS boolean LANGUAGE sql AS $$ SELECT current_database() = '{NAME}' $$;
        ALTER TABLE "SERDES" ADD CHECK (at_home());
    """)
    assert snapshot("create").returncode == 0
    done = snapshot("drill")
    assert (done.returncode, "violates check constraint" in done.stdout + done.stderr) == (1, True)


@pytest.mark.parametrize("sql", ["LATIN1"], indirect=True)
def test_the_metastore_schema_is_counted_and_restored(sql: Any, snapshot: Snapshot, tmp_path: Path) -> None:
    tables = int(sql('SELECT count(*) FROM "TBLS"'))
    sql(f"""
        ALTER SCHEMA public RENAME TO "Hive.Meta"; ALTER DATABASE {NAME} SET search_path = "Hive.Meta";
        CREATE SCHEMA public; CREATE TABLE public."DBS" AS SELECT 1 AS U&"gr\\00F6\\00DFe";
        CREATE SCHEMA z; CREATE TABLE z."TBLS" AS SELECT 1 AS id; CREATE TABLE z."VERSION" AS SELECT 1 AS id;
    """)
    done = snapshot("create", "--name", "one")
    output, kept = " ".join((done.stdout + done.stderr).split()), state(tmp_path)
    assert (kept["schema"], kept["rows"]["TBLS"], bool(kept["schema_version"])) == ('"Hive.Meta"', tables, True)
    assert ("in public too" in output, "set the new database's `search_path`" in output) == (True, True)
    assert kept["database"].endswith(f"/{NAME}")
    assert snapshot("drill").returncode == 0


def test_a_dump_of_a_damaged_database_does_not_push_out_a_whole_one(
    sql: Any, snapshot: Snapshot, tmp_path: Path
) -> None:
    assert snapshot("create", "--name", "whole").returncode == 0
    sql('DROP TABLE "VERSION"')
    done = snapshot("create", "--name", "one")
    assert "lacks a row in VERSION" in done.stdout + done.stderr
    assert snapshot("prune", "--keep", "1d", "--min-good", "1", "--forget-deleted").returncode == 0
    assert (tmp_path / "whole.pgdump").exists()
    assert snapshot("drill", "one").returncode == 1
    assert "failed_drill" in (tmp_path / "one.json").read_text()


def test_a_dump_of_a_wiped_database_does_not_push_out_the_last_full_one(
    sql: Any, snapshot: Snapshot, tmp_path: Path
) -> None:
    assert [snapshot("create", "--name", name).returncode for name in ("older", "whole")] == [0, 0]
    sql('TRUNCATE "TBLS" CASCADE')
    output = [snapshot("create", "--name", name) for name in ("one", "two")]
    assert ["whole is held now" in " ".join((item.stdout + item.stderr).split()) for item in output] == [True, False]
    for left in (["two", "whole"], ["two"]):
        assert snapshot("prune", "--keep", "1y", "--min-good", "1").returncode == 0
        assert sorted(file.stem for file in tmp_path.glob("*.pgdump")) == left
        snapshot("release", "whole")


def test_the_last_dump_with_a_dropped_database_stays(sql: Any, snapshot: Snapshot, tmp_path: Path) -> None:
    add = """INSERT INTO "DBS" ("DB_ID", "DB_LOCATION_URI", "NAME", "CTLG_NAME") VALUES ({}, '/', '{}', 'hive')"""
    sql(add.format(9001, "ledger"))
    assert snapshot("create", "--name", "with").returncode == 0
    sql('DELETE FROM "DBS" WHERE "DB_ID" = 9001; ' + add.format(9002, "other"))
    assert [snapshot("create", "--name", name).returncode for name in ("one", "two")] == [0, 0]
    assert snapshot("prune", "--keep", "1y", "--min-good", "1").returncode == 0
    assert sorted(file.stem for file in tmp_path.glob("*.pgdump")) == ["two", "with"]


@pytest.mark.parametrize(
    ("damage", "text"),
    [
        ('DROP TABLE "TXNS" CASCADE', "transactional tables"),
        ('ALTER TABLE "SDS" DROP COLUMN "LOCATION"', "returns none of the requested tables"),
        ('DROP TABLE "SD_PARAMS", "SORT_COLS", "BUCKETING_COLS"', "returns none of the requested tables"),
        ('TRUNCATE "COLUMNS_V2"', "lacks a row in COLUMNS_V2"),
    ],
)
def test_a_metastore_that_only_lists_names_proves_nothing(sql: Any, snapshot: Snapshot, damage: str, text: str) -> None:
    sql(damage)
    snapshot("create", "--name", "one")
    done = snapshot("drill", "one")
    assert (done.returncode, text in " ".join((done.stdout + done.stderr).split())) == (1, True)


def test_a_hive_without_transactions_needs_no_tables_for_them(sql: Any, snapshot: Snapshot) -> None:
    sql("""DROP TABLE "TXNS" CASCADE; DELETE FROM "TABLE_PARAMS" WHERE "PARAM_KEY" LIKE 'transactional%'""")
    assert (snapshot("create", "--name", "one").returncode, snapshot("drill").returncode) == (0, 0)


def test_a_schema_that_cannot_be_dumped_gets_its_grant(optional_lab: Lab, sql: Any, tmp_path: Path) -> None:
    sql("ALTER ROLE stranger LOGIN PASSWORD 'secret'; CREATE SCHEMA dba; CREATE TABLE dba.notes (id int)")
    (file := tmp_path / "password").write_text("secret")
    file.chmod(0o600)
    real = servers.database_of(optional_lab)
    assert real.password
    database = replace(real, name=NAME, user="stranger", password=replace(real.password, file=str(file)))
    with pytest.raises(NotAuthorised) as refused:
        list(dumped(database, print))
    assert "pg_read_all_data" in (refused.value.hint or "")


def test_a_stale_copy_of_the_tables_is_ignored(optional_lab: Lab, sql: Any) -> None:
    sql("""
        ALTER SCHEMA public RENAME TO hms; CREATE SCHEMA public;
        CREATE TABLE "DBS" (); CREATE TABLE "VERSION" AS SELECT '1.2.0' AS "SCHEMA_VERSION";
        CREATE TABLE "TXNS" AS SELECT generate_series(1, 50000);
    """)
    stale = replace(servers.database_of(optional_lab), name=NAME)
    live = replace(stale, schema="hms")
    assert [read_database(item, 60).schemas["hms"] for item in (stale, live)] == [False, True]
    assert [read_database(item, 60).rows.keys() == {"TXNS"} for item in (stale, live)] == [True, False]
    assert (read_schema_versions(live, 60) != ("1.2.0",), bool(read_counters(live, 60))) == (True, True)


def test_a_user_without_rights_sees_who_waits(optional_lab: Lab, sql: Any, eventually: Any) -> None:
    own = replace(servers.database_of(optional_lab), name=NAME)
    assert own.password
    sql(f"ALTER ROLE stranger LOGIN PASSWORD '{reveal(own.password)}'")
    with ThreadPoolExecutor(4) as beside:
        try:
            for held, asked in (("TBLS", "SELECT 1 FROM {}"), ("AUX_TABLE", "SELECT 1 FROM {} FOR UPDATE")):
                beside.submit(sql, f'BEGIN; LOCK "{held}"; SELECT pg_sleep(100) AS "{held}"')
                eventually(lambda held=held: sql(f"SELECT 1 FROM pg_locks WHERE relation = '\"{held}\"'::regclass"), 30)
                beside.submit(sql, asked.format(f'"{held}"'))
            eventually(lambda: int(sql("SELECT count(*) FROM pg_locks WHERE NOT granted")) >= 2, 30)
            (blocker,) = read_database(replace(own, user="stranger"), 60).blockers
            assert (blocker.waiting, blocker.waited_s > 0) == (1, True)
        finally:
            sql("SELECT pg_terminate_backend(pid) FROM pg_stat_activity WHERE wait_event = 'PgSleep'")


@pytest.fixture
def pooled(optional_lab: Lab, sql: Any, tmp_path: Path, eventually: Any) -> Iterator[Database]:
    """Through a PgBouncer that lends three connections in turn, each for one transaction."""
    if not (program := shutil.which("pgbouncer", path="/usr/sbin:/usr/bin")):
        requirements.missing("no PgBouncer: apt-get install pgbouncer")
    real, port = servers.database_of(optional_lab), free_port()
    assert real.password
    (tmp_path / "users").write_text(f'"{real.user}" "{reveal(real.password)}"\n')
    (file := tmp_path / "pgbouncer.ini").write_text(
        f"[databases]\n* = host={real.address} port={real.port}\n[pgbouncer]\nlisten_addr = 127.0.0.1\n"
        f"listen_port = {port}\nunix_socket_dir =\nauth_file = {tmp_path / 'users'}\npool_mode = transaction\n"
        "default_pool_size = 3\nserver_round_robin = 1\n"
    )
    with subprocess.Popen(Lab.unprivileged([str(program), "--quiet", str(file)])) as pooler:
        try:
            through = replace(real, address="127.0.0.1", port=port, name=NAME)
            eventually(lambda: not read_database(through, 10).failure, 30)
            with ThreadPoolExecutor(3) as beside:
                list(beside.map(lambda _: postgres.rows(through, "SELECT pg_sleep(1)", timeout_s=60), range(3)))
            yield through
        finally:
            pooler.terminate()


def test_nothing_is_left_on_the_connections_of_a_pooler(optional_lab: Lab, pooled: Database, sql: Any) -> None:
    assert pooled.password

    def settings() -> list[str]:
        asked = "SHOW statement_timeout;" * 3 + "SHOW search_path;" * 3
        return postgres.run(pooled, "psql", postgres.PSQL, timeout_s=60, given=asked).splitlines()

    usual = ["0"] * 3 + ['"$user", public'] * 3
    assert (read_database(replace(pooled, schema="public"), 60).failure, settings()) == (None, usual)
    with pytest.raises(OperationFailed, match="pooler"):
        dumped(pooled, print)
    sql(
        f"REVOKE SELECT ON pg_stat_activity FROM public; ALTER ROLE stranger LOGIN PASSWORD '{reveal(pooled.password)}'"
    )
    assert not postgres.is_pooled(replace(servers.database_of(optional_lab), name=NAME, user="stranger"), 60)
    assert (settings(), postgres.is_pooled(servers.database_of(optional_lab), 60)) == (usual, False)
    list(dumped(replace(pooled, session_pooling=True), print))
    assert settings() != usual, "that is what the refusal prevents"
