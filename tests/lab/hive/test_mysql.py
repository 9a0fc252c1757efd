"""Snapshots of a metastore on a real MariaDB that has Hive's own tables. It needs Hive's jars, and no lab."""

from __future__ import annotations

import json
import tarfile
import time
from collections.abc import Callable, Iterator
from concurrent.futures import ThreadPoolExecutor
from contextlib import suppress
from dataclasses import replace
from pathlib import Path
from typing import Any

import pytest

from bdops.components.hive.client import mysql as client
from bdops.components.hive.collect.collector import COUNTED, read_database
from bdops.components.hive.collect.ids import read_counters, read_schema_versions
from bdops.components.hive.collect.metastore_load import read_database_load
from bdops.components.hive.lab.releases import RELEASES
from bdops.components.hive.settings import Database
from bdops.components.hive.snapshots import mysql
from bdops.components.hive.snapshots.restore_test import start_database
from bdops.components.hive.state import TableWaits
from bdops.core.model import SecretRef, Tls
from bdops.errors import BdopsError, ConfigError, NotAuthorised
from bdops.lab import jars
from bdops.lab.lab import Lab
from bdops.snapshots import temp_server
from bdops.storage.directories import cache_dir
from tests.support import requirements
from tests.support.cli import Ran, bdops

pytestmark = [pytest.mark.thorough, pytest.mark.timeout(jars.RESOLVE_TIMEOUT_S)]

PASSWORD = "a b#\"$;'c"
GO = ("--yes", "--alone")
TABLES = 3000
CONTENT = rf"""
INSERT IGNORE INTO CTLGS (CTLG_ID, NAME, LOCATION_URI) VALUES (1, 'hive', 'file:/nowhere');
INSERT INTO DBS (DB_ID, NAME, DB_LOCATION_URI, CTLG_NAME) VALUES (1000, 'shop', 'file:/nowhere/shop', 'hive');
INSERT INTO TBLS (TBL_ID, CREATE_TIME, DB_ID, LAST_ACCESS_TIME, RETENTION, TBL_NAME, TBL_TYPE, VIEW_EXPANDED_TEXT)
  SELECT seq, 0, 1000, 0, 0, concat('t', seq), 'VIRTUAL_VIEW', repeat('f(''),(\n\\', 99) FROM seq_1_to_{TABLES};
INSERT INTO CDS VALUES (1);
INSERT INTO COLUMNS_V2 (CD_ID, COLUMN_NAME, TYPE_NAME, INTEGER_IDX) VALUES (1, 'id', 'int', 0);
INSERT INTO SERDES (SERDE_ID) VALUES (1);
INSERT INTO SDS (SD_ID, CD_ID, SERDE_ID, IS_COMPRESSED, IS_STOREDASSUBDIRECTORIES, NUM_BUCKETS)
  VALUES (1, 1, 1, 0, 0, 0);
UPDATE TBLS SET SD_ID = 1;
INSERT INTO TABLE_PARAMS SELECT TBL_ID, 'comment', 'größe' FROM TBLS;
UPDATE NOTIFICATION_SEQUENCE SET NEXT_EVENT_ID = 43;
CREATE USER reader@'127.0.0.1' IDENTIFIED BY '{PASSWORD.replace("'", "''")}';
GRANT SELECT ON metastore.* TO reader@'127.0.0.1';
CREATE DATABASE other; GRANT SELECT ON other.* TO reader@'127.0.0.1';
"""
Hive = Callable[..., Ran]


class Context:
    wait = staticmethod(time.sleep)

    def waiting(self, what: str) -> None:
        pass


@pytest.fixture(scope="module")
def owner(tmp_path_factory: pytest.TempPathFactory) -> Iterator[Database]:
    try:
        mysql.require(None, [])
    except ConfigError as e:
        requirements.missing(f"{e.message}: apt-get install mariadb-server libmariadb-java")
    (packed,) = jars.resolve("hive", RELEASES[0].artifacts, cache=cache_dir(), say=print).glob("hive-*.tar.gz")
    with tarfile.open(packed) as tar:
        script = tar.extractfile(next(member for member in tar if member.name.endswith("/hive-schema-4.0.0.mysql.sql")))
        assert script
        schema = script.read().decode()
    folder = tmp_path_factory.mktemp("mariadb")
    context: Any = Context()
    try:
        database = start_database(mysql, folder, context, run_as=Lab.unprivileged(()), bin_dir=None)
        client.run(database, schema + CONTENT, timeout_s=300)
        yield database
    finally:
        temp_server.remove(folder)


@pytest.fixture
def reader(owner: Database, tmp_path: Path) -> Database:
    """A user who may only SELECT."""
    (tmp_path / "password").touch(mode=0o600)
    (tmp_path / "password").write_text(PASSWORD)
    return replace(owner, user="reader", password=SecretRef(file=str(tmp_path / "password")))


@pytest.fixture
def snapshot(reader: Database, tmp_path: Path) -> Hive:
    def run(*words: str, **changed: object) -> Ran:
        inventory = {"kind": "mysql", "address": reader.address, "port": reader.port, "user": reader.user}
        hive = {
            "roles": {"metastore": {"hosts": ["here"], "port": 1}},
            "database": {**inventory, "password": {"file": str(tmp_path / "password")}, **changed},
            "snapshot_dir": str(tmp_path / "kept"),
        }
        cluster = {"hosts": {"here": {"address": "127.0.0.1", "ssh": "none"}}, "components": {"hive": hive}}
        (file := tmp_path / "inventory.yaml").write_text(json.dumps({"version": 1, "clusters": {"dwh": cluster}}))
        env = {"BDOPS_INVENTORY": str(file), "BDOPS_CACHE_DIR": str(cache_dir())}
        done = bdops("hive", "snapshot", *words, home=tmp_path, timeout_s=600, **env)
        print(done.stdout, done.stderr)
        return done

    return run


def record(tmp_path: Path) -> dict[str, Any]:
    return json.loads((tmp_path / "kept" / "one.json").read_text())


def test_a_snapshot_is_proved_and_a_damaged_one_is_not(snapshot: Hive, tmp_path: Path) -> None:
    assert snapshot("create", "--name", "one", *GO).returncode == 0
    state = record(tmp_path)["state"]
    assert (state["schema_version"], state["notification_id"], state["rows"]["TBLS"]) == ("4.0.0", 42, TABLES)
    assert state["outside_transaction"] == []
    assert snapshot("drill", *GO).returncode == 0
    assert "proved_at" in record(tmp_path)
    assert list(tmp_path.glob("state/drills/*")) == []
    with (tmp_path / "kept" / "one.mysqldump.gz").open("r+b") as file:
        file.write(b"damage")
    assert snapshot("verify").returncode != 0


def test_a_dump_with_names_in_small_letters_is_proved(owner: Database, snapshot: Hive) -> None:
    asked = "SELECT table_name AS name FROM information_schema.tables WHERE table_schema = database()"
    names = [(row["name"], row["name"].lower()) for row in client.rows(owner, asked, timeout_s=60)]
    there, back = (", ".join(form.format(*pair) for pair in names) for form in ("`{0}` TO `{1}`", "`{1}` TO `{0}`"))
    client.run(owner, "INSERT INTO TABLE_PARAMS VALUES (1, 'transactional', 'TRUE');", timeout_s=60)
    client.run(owner, f"RENAME TABLE {there};", timeout_s=120)
    try:
        assert snapshot("create", "--name", "one", *GO).returncode == 0
    finally:
        client.run(owner, f"RENAME TABLE {back};", timeout_s=120)
        client.run(owner, "DELETE FROM TABLE_PARAMS WHERE PARAM_KEY = 'transactional';", timeout_s=60)
    assert snapshot("drill", *GO).returncode == 0


def test_a_dump_is_of_one_moment_while_others_write(owner: Database, reader: Database, tmp_path: Path) -> None:
    def write() -> None:
        """Each transaction adds a row to the first table of the dump that counts, and one to the last."""
        each = (
            "BEGIN; INSERT INTO COLUMNS_V2 (CD_ID, COLUMN_NAME, INTEGER_IDX) VALUES (0, uuid(), 0);"
            "INSERT INTO TABLE_PARAMS VALUES (1, uuid(), ''); COMMIT; DO sleep(0.005);"
        )
        client.run(owner, "SET foreign_key_checks = 0;" + each * 600, timeout_s=120)

    seen = set()
    with ThreadPoolExecutor(1) as beside:
        writing = beside.submit(write)
        while not writing.done():
            (file := tmp_path / "dump").write_bytes(b"".join(mysql.dumped(reader, lambda what: None)))
            summary = mysql.read_contents(file, reader)
            assert summary
            assert summary.rows["COLUMNS_V2"] - 1 == summary.rows["TABLE_PARAMS"] - TABLES
            seen.add(summary.rows["COLUMNS_V2"])
        writing.result()
    assert seen - {0, 600}


def test_no_dump_is_made_by_a_user_who_cannot_see_all_tables(owner: Database, snapshot: Hive, tmp_path: Path) -> None:
    asked = "SELECT table_name AS name FROM information_schema.tables WHERE table_schema = database()"
    tables = [row["name"] for row in client.rows(owner, asked, timeout_s=60) if row["name"] != "FUNCS"]
    grants = "".join(f"GRANT SELECT ON `{table}` TO partly@'127.0.0.1';" for table in tables)
    password = PASSWORD.replace("'", "''")
    client.run(owner, f"CREATE USER partly@'127.0.0.1' IDENTIFIED BY '{password}'; {grants}", timeout_s=60)
    done = snapshot("create", "--name", "one", *GO, user="partly")
    assert (done.returncode != 0, "could leave tables out" in " ".join(done.stderr.split())) == (True, True)
    assert list(tmp_path.glob("kept/*.gz")) == []


def test_a_dump_fails_if_a_table_is_altered_meanwhile(owner: Database, reader: Database) -> None:
    client.run(owner, "CREATE TABLE upgraded (id int);", timeout_s=60)
    dump = mysql.dumped(reader, lambda what: None)
    try:
        next(dump)
        client.run(owner, "ALTER TABLE upgraded ADD COLUMN name text;", timeout_s=60)
        with pytest.raises(BdopsError, match=r"altered|definition has changed"):
            list(dump)
    finally:
        dump.close()
        client.run(owner, "DROP TABLE upgraded;", timeout_s=60)


def test_a_dump_fails_if_a_table_without_transactions_is_written_meanwhile(owner: Database, reader: Database) -> None:
    client.run(owner, "CREATE TABLE `un``safe é` (id int) ENGINE=MyISAM;", timeout_s=60)
    dump = mysql.dumped(reader, lambda what: None)
    try:
        next(dump)
        client.run(owner, "INSERT INTO `un``safe é` VALUES (1);", timeout_s=60)
        with pytest.raises(BdopsError, match="written during the dump"):
            list(dump)
    finally:
        dump.close()
        client.run(owner, "DROP TABLE `un``safe é`;", timeout_s=60)


def test_the_password_is_in_no_command_line(reader: Database) -> None:
    lines: set[bytes] = set()

    def look(what: str) -> None:
        for file in Path("/proc").glob("[0-9]*/cmdline"):
            with suppress(OSError):
                lines.add(file.read_bytes())

    list(mysql.dumped(reader, look))
    assert any(b"--single-transaction" in line for line in lines)
    assert not any(PASSWORD.encode() in line for line in lines)


def test_a_table_that_knows_no_transactions_is_named(owner: Database, snapshot: Hive) -> None:
    client.run(owner, "CREATE TABLE EXTRA (id int) ENGINE=MyISAM", timeout_s=60)
    try:
        done = snapshot("create", *GO)
    finally:
        client.run(owner, "DROP TABLE EXTRA", timeout_s=60)
    assert (done.returncode, "EXTRA" in done.stdout + done.stderr) == (0, True)


@pytest.mark.parametrize(
    ("changed", "text"), [({"name": "other"}, "no table DBS"), ({"user": "nobody"}, "denied"), ({"port": 1}, "connect")]
)
def test_a_dump_that_fails_leaves_no_file(snapshot: Hive, tmp_path: Path, changed: dict[str, Any], text: str) -> None:
    done = snapshot("create", "--name", "one", *GO, **changed)
    assert done.returncode != 0
    assert text in record(tmp_path)["error"]
    assert [file.name for file in (tmp_path / "kept").iterdir()] == ["one.json"]


def test_requested_tls_is_not_skipped(reader: Database) -> None:
    with pytest.raises(BdopsError, match=r"SSL|TLS"):
        client.run(replace(reader, tls=Tls()), "SELECT 1", timeout_s=30)
    with pytest.raises(BdopsError, match=r"SSL|TLS"):
        client.rows(replace(reader, tls=Tls()), "SELECT 1", timeout_s=30)


def test_the_checks_read_it_without_a_program(reader: Database, tmp_path: Path) -> None:
    database_state = read_database(replace(reader, bin_dir=str(tmp_path)), 30)
    assert (database_state.failure, database_state.locks_read, len(database_state.rows)) == (None, False, len(COUNTED))
    assert database_state.table_waits == TableWaits()
    assert read_schema_versions(reader, 30) == ("4.0.0",)
    assert read_database(replace(reader, port=1), 30).failure == "error"
    assert read_database(replace(reader, user="nobody"), 30).failure == "ours"
    with pytest.raises(NotAuthorised):
        list(mysql.dumped(replace(reader, user="nobody"), lambda what: None))


def test_all_connections_are_counted_and_a_long_statement_is_seen_by_who_may(
    owner: Database, reader: Database, eventually
) -> None:
    with ThreadPoolExecutor() as pool:
        pool.submit(client.run, owner, "SELECT 'a token',\n\tsleep(14)", timeout_s=60)
        eventually(lambda: read_database_load(owner, 30).long_running == 1, 20)
        all_seen, own_seen = read_database_load(owner, 30), read_database_load(reader, 30)
    assert [(session.user, session.sql) for session in all_seen.longest] == [(owner.user, "SELECT ?, sleep(14)")]
    assert (own_seen.connections, own_seen.most_connections, own_seen.refused) == (2, 151, 0)
    assert (own_seen.clients, own_seen.longest) == ({"reader from 127.0.0.1": 1}, ())
    assert (all_seen.in_use, own_seen.in_use) == (True, None)
    eventually(lambda: read_database_load(owner, 30).in_use is False, 20)


def test_a_counter_that_is_behind_and_a_read_only_server(owner: Database, reader: Database) -> None:
    assert [counter for counter in read_counters(reader, 30) if counter.taken or counter.rows != 1] == []
    assert read_database_load(reader, 30).read_only is False
    counter = "SEQUENCE_TABLE VALUES ('org.apache.hadoop.hive.metastore.model.MColumnDescriptor', 900)"
    client.run(owner, f"INSERT CDS VALUES (905); REPLACE {counter}; SET GLOBAL read_only = 1", timeout_s=30)
    try:
        assert [(counter.table, counter.taken) for counter in read_counters(reader, 30) if counter.taken] == [
            ("CDS", 905)
        ]
        assert read_database_load(reader, 30).read_only
    finally:
        client.run(owner, "SET GLOBAL read_only = 0; DELETE FROM CDS WHERE CD_ID = 905", timeout_s=30)


def test_write_ids_that_are_behind(owner: Database, reader: Database) -> None:
    rows = "INSERT TXN_TO_WRITE_ID VALUES (1, 'a', 'b', 7), (1, 'a', 'c', 6); INSERT NEXT_WRITE_ID VALUES"
    client.run(owner, f"{rows} ('a', 'b', 7), ('a', 'c', 7)", timeout_s=30)
    try:
        assert [counter.name for counter in read_counters(reader, 30) if counter.taken] == ["NEXT_WRITE_ID of a.b"]
        client.run(owner, "DELETE FROM NEXT_WRITE_ID WHERE NWI_TABLE = 'c'", timeout_s=30)
        assert all(counter.rows for counter in read_counters(reader, 30)), "no such table exists"
        table = (
            "SET foreign_key_checks = 0; INSERT IGNORE DBS (DB_ID, NAME) VALUES (-1, 'a'); "
            "INSERT IGNORE TBLS (TBL_ID, DB_ID, TBL_NAME) VALUES (-1, -1, 'c')"
        )
        client.run(owner, table, timeout_s=30)
        assert [counter.name for counter in read_counters(reader, 30) if not counter.rows] == ["NEXT_WRITE_ID of a.c"]
    finally:
        client.run(owner, "DELETE FROM TBLS WHERE DB_ID = -1; DELETE FROM DBS WHERE DB_ID = -1", timeout_s=30)
        client.run(owner, "DELETE FROM TXN_TO_WRITE_ID; DELETE FROM NEXT_WRITE_ID", timeout_s=30)


def test_the_counters_are_read_without_a_scan(owner: Database, reader: Database) -> None:
    def rows_read() -> int:
        return int(client.rows(owner, "SHOW GLOBAL STATUS LIKE 'Handler_read_next'", timeout_s=30)[0]["Value"])

    client.run(owner, "INSERT CDS SELECT seq FROM seq_10001_to_30000", timeout_s=30)
    try:
        for next_id in (30_001, 29_999):
            row = f"('org.apache.hadoop.hive.metastore.model.MColumnDescriptor', {next_id})"
            client.run(owner, f"REPLACE SEQUENCE_TABLE VALUES {row}", timeout_s=30)
            before = rows_read()
            read_counters(reader, 30)
            assert rows_read() - before < 1000
    finally:
        client.run(owner, "DELETE FROM CDS WHERE CD_ID > 10000", timeout_s=30)


def test_a_dump_is_restored_without_rights_on_the_server(owner: Database, tmp_path: Path) -> None:
    view = "CREATE DEFINER = reader@'127.0.0.1' VIEW names AS SELECT User FROM mysql.user"
    trigger = "CREATE DEFINER = reader@'127.0.0.1' TRIGGER noted BEFORE DELETE ON DBS FOR EACH ROW SET @noted = 1"
    (apart := tmp_path / "apart").mkdir()
    client.run(owner, f"{view}; {trigger}; CREATE TABLE apart (a int) DATA DIRECTORY='{apart}';", timeout_s=60)
    try:
        (file := tmp_path / "dump").write_bytes(b"".join(mysql.dumped(owner, lambda what: None)))
    finally:
        client.run(owner, "DROP VIEW names; DROP TRIGGER noted; DROP TABLE apart;", timeout_s=60)
    (folder := tmp_path / "drill").mkdir()
    context: Any = Context()
    try:
        empty = start_database(mysql, folder, context, run_as=Lab.unprivileged(()), bin_dir=None)
        restored = mysql.restore(empty, file, folder, "metastore", timeout_s=300).database
        assert (bool(client.rows(restored, "SELECT * FROM DBS", timeout_s=60)), list(apart.rglob("*.ibd"))) == (
            True,
            [],
        )
        for harm in (f"SELECT 1 INTO OUTFILE '{tmp_path}/proof'", f"SET GLOBAL general_log_file = '{tmp_path}/proof'"):
            with pytest.raises(NotAuthorised):
                client.run(restored, harm, timeout_s=60)
    finally:
        temp_server.remove(folder)
