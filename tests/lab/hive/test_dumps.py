"""Dumps that are altered or damaged, and are restored by a real PostgreSQL. No Hive is needed."""

from __future__ import annotations

import time
from collections.abc import Callable, Iterator
from dataclasses import replace
from pathlib import Path
from types import SimpleNamespace
from typing import Any

import pytest

from bdops.components.hive.client import database as client
from bdops.components.hive.settings import Database
from bdops.components.hive.snapshots import postgres
from bdops.components.hive.snapshots.dump import OWNER, RESTORED, Restored
from bdops.components.hive.snapshots.restore_test import start_database
from bdops.errors import ConfigError, OperationFailed
from bdops.lab.lab import Lab
from bdops.snapshots import temp_server
from tests.support import requirements

pytestmark = pytest.mark.xdist_group("postgres")

Dump = Callable[[str], Path]
Server = tuple[Database, Path]
ONLY_AT_HOME = "CREATE FUNCTION home() RETURNS boolean LANGUAGE sql AS $$ SELECT current_database() = 'source' $$;"
PARTED = """
CREATE TABLE "PARTITION_PARAMS" (id int) PARTITION BY RANGE (id);
CREATE TABLE low PARTITION OF "PARTITION_PARAMS" FOR VALUES FROM (0) TO (10);
CREATE TABLE "High" PARTITION OF "PARTITION_PARAMS" FOR VALUES FROM (10) TO (99) PARTITION BY RANGE (id);
CREATE TABLE tools.rest PARTITION OF "High" FOR VALUES FROM (10) TO (99);
INSERT INTO "PARTITION_PARAMS" SELECT generate_series(1, 30);
"""
INHERITED = """
CREATE TABLE "PARTITION_PARAMS" (id int); CREATE TABLE other (n int);
CREATE TABLE "a, b" () INHERITS (other, "PARTITION_PARAMS");
CREATE UNLOGGED TABLE tools.twice (more text) INHERITS ("a, b", "PARTITION_PARAMS");
INSERT INTO "PARTITION_PARAMS" VALUES (1); INSERT INTO "a, b" VALUES (1), (2);
INSERT INTO tools.twice SELECT generate_series(1, 4);
CREATE FUNCTION grow() RETURNS void LANGUAGE plpgsql AS $$ BEGIN CREATE TABLE next ()
INHERITS (public."PARTITION_PARAMS"); END $$;
"""
LIKE_A_DUMP = """
CREATE TABLE "PARTITION_PARAMS" (id int); INSERT INTO "PARTITION_PARAMS" VALUES (1);
CREATE TABLE "it's;
odd" (note text DEFAULT 'a;
$x$') INHERITS ("PARTITION_PARAMS");
INSERT INTO "it's;
odd" VALUES (2, '"');
CREATE TABLE price$x$ (id int); INSERT INTO price$x$ VALUES (1);
CREATE FUNCTION load() RETURNS text LANGUAGE sql AS $f$ SELECT $$;
ALTER TABLE ONLY public."PARTITION_PARAMS" ATTACH PARTITION public."DBS" DEFAULT;
COPY public.other (id) FROM stdin;
$$ $f$;
"""


def sql(database: Database, text: str) -> str:
    return client.run(database, "psql", client.PSQL, timeout_s=60, given=text).strip()


@pytest.fixture(scope="module")
def server(tmp_path_factory: pytest.TempPathFactory) -> Iterator[Server]:
    try:
        postgres.require(None, [])
    except ConfigError as e:
        requirements.missing(f"{e.message}: apt-get install postgresql")
    folder = tmp_path_factory.mktemp("postgres")
    context: Any = SimpleNamespace(wait=time.sleep, waiting=print)
    try:
        yield start_database(postgres, folder, context, run_as=Lab.unprivileged(()), bin_dir=None), folder
    finally:
        temp_server.remove(folder)


@pytest.fixture
def dump(server: Server, tmp_path: Path) -> Iterator[Dump]:
    """Of a new database, after these statements."""

    def made(statements: str) -> Path:
        source = replace(server[0], name="source")
        sql(source, f'CREATE TABLE "DBS" AS SELECT 1 AS id; CREATE SCHEMA tools; {statements}')
        (file := tmp_path / "dump").write_bytes(b"".join(postgres.dumped(source, print)))
        return file

    sql(server[0], "CREATE DATABASE source")
    yield made
    sql(server[0], f"DROP DATABASE source; DROP DATABASE IF EXISTS {RESTORED}; DROP ROLE IF EXISTS {OWNER}")


def restored(server: Server, file: Path) -> Restored:
    return postgres.restore(server[0], file, server[1], "public", timeout_s=120)


def test_extensions_are_there_for_the_tables_that_need_them(server: Server, dump: Dump) -> None:
    file = dump("""
        CREATE EXTENSION citext SCHEMA tools; CREATE EXTENSION "uuid-ossp" SCHEMA pg_catalog;
        CREATE EXTENSION pg_trgm; CREATE TABLE "TBLS" (name text, id uuid DEFAULT uuid_generate_v4());
        CREATE INDEX "NAMES" ON "TBLS" USING gin (name gin_trgm_ops);
        CREATE TABLE "ROLES" (name tools.citext);
    """)
    assert list(restored(server, file).left_out) == []


@pytest.mark.parametrize("schema", ["tools", "pg_catalog"])
def test_an_extension_that_needs_the_superuser_is_only_named(server: Server, dump: Dump, schema: str) -> None:
    file = dump(f"CREATE EXTENSION pg_buffercache; ALTER EXTENSION pg_buffercache SET SCHEMA {schema}")
    assert list(restored(server, file).left_out) == ["EXTENSION - pg_buffercache "]


def test_a_dump_reaches_no_other_database(server: Server, dump: Dump) -> None:
    source = replace(server[0], name="source")
    way = f"host={source.address} port={source.tcp_port} dbname=source user=postgres password="
    way += (server[1] / "password").read_text()
    file = dump(f"""
        CREATE EXTENSION dblink; CREATE TABLE tools.calls (id int);
        CREATE TABLE tools.t (id int CHECK (dblink_exec('{way}', 'INSERT INTO tools.calls VALUES (1)') IS NOT NULL));
        INSERT INTO tools.t VALUES (1); TRUNCATE tools.calls;
    """)
    left_out = restored(server, file).left_out
    assert (sql(source, "SELECT count(*) FROM tools.calls"), "EXTENSION - dblink " in left_out) == ("0", True)


def test_a_policy_hides_no_row_from_the_restore_test(server: Server, dump: Dump) -> None:
    file = dump('ALTER TABLE "DBS" ENABLE ROW LEVEL SECURITY, FORCE ROW LEVEL SECURITY')
    assert sql(restored(server, file).database, 'SELECT count(*) FROM "DBS"') == "1"


def test_a_text_that_has_no_form_in_utf8_is_restored(server: Server, dump: Dump) -> None:
    sql(server[0], "DROP DATABASE source; CREATE DATABASE source TEMPLATE template0 ENCODING 'WIN1252'")
    file = dump(r"""CREATE TABLE "TBLS" AS SELECT E'\x81'::text AS name""")
    assert sql(restored(server, file).database, 'SELECT ascii(name) FROM "TBLS"') == "129"


@pytest.mark.parametrize(
    ("old", "new"),
    [
        (
            "CREATE EXTENSION IF NOT EXISTS pg_buffercache WITH SCHEMA tools;",
            "COPY (SELECT 1) TO PROGRAM 'cat >proof';",
        ),
        ("IF NOT EXISTS pg_buffercache WITH SCHEMA tools;", "lo; COPY (SELECT 1) TO PROGRAM 'cat >proof';"),
    ],
)
def test_the_superuser_runs_no_text_of_a_dump(server: Server, dump: Dump, old: str, new: str) -> None:
    file = dump("CREATE EXTENSION pg_buffercache SCHEMA tools")
    assert old.encode() in file.read_bytes()
    file.write_bytes(file.read_bytes().replace(old.encode(), new.ljust(len(old)).encode()))
    left_out = restored(server, file).left_out
    assert (list(server[1].rglob("proof")), "EXTENSION - pg_buffercache " in left_out) == ([], True)


def test_a_write_id_that_is_there_twice_fails_the_restore(server: Server, dump: Dump) -> None:
    unique = "UPDATE pg_index SET indisunique = {} WHERE indexrelid = 'tbl_to_write_id_idx'::regclass;".format
    file = dump(f"""
        CREATE TABLE txn_to_write_id (id int); CREATE UNIQUE INDEX tbl_to_write_id_idx ON txn_to_write_id (id);
        {unique("false")} INSERT INTO txn_to_write_id VALUES (5), (5); {unique("true")}
    """)
    with pytest.raises(OperationFailed, match="could not create unique index"):
        restored(server, file)


@pytest.mark.parametrize("partition", ["low", "tools.rest"])
def test_a_partition_that_loses_its_rows_fails_the_restore(server: Server, dump: Dump, partition: str) -> None:
    file = dump(f"{PARTED} {ONLY_AT_HOME} ALTER TABLE {partition} ADD CHECK (home())")
    with pytest.raises(OperationFailed, match="violates check constraint"):
        restored(server, file)


@pytest.mark.parametrize(
    ("statements", "rows"),
    [
        (PARTED, 30),
        ('CREATE TABLE "PARTITION_PARAMS" (id int) PARTITION BY RANGE (id)', 0),
        (INHERITED, 7),
        (LIKE_A_DUMP, 2),
    ],
    ids=["partitions", "no partition yet", "children", "line breaks in quotes"],
)
def test_a_table_has_the_rows_that_a_query_counts(server: Server, dump: Dump, statements: str, rows: int) -> None:
    file = dump(statements)
    summary = postgres.read_contents(file, server[0])
    assert summary
    assert (summary.rows.get("PARTITION_PARAMS"), "PARTITION_PARAMS" in summary.missing) == (rows, False)
    assert sql(restored(server, file).database, 'SELECT count(*) FROM "PARTITION_PARAMS"') == str(rows)


def test_a_table_whose_partition_is_on_another_server_is_not_in_the_dump(server: Server, dump: Dump) -> None:
    file = dump(f"""{PARTED} CREATE FOREIGN DATA WRAPPER far; CREATE SERVER far FOREIGN DATA WRAPPER far;
        CREATE FOREIGN TABLE old PARTITION OF "PARTITION_PARAMS" FOR VALUES FROM (-9) TO (0) SERVER far;
    """)
    summary = postgres.read_contents(file, server[0])
    assert summary
    assert "PARTITION_PARAMS" in summary.missing


def test_the_server_gives_up_a_question_itself(server: Server) -> None:
    with pytest.raises(OperationFailed, match="statement timeout"):
        client.rows(server[0], "SELECT pg_sleep(60)", timeout_s=10, settings=["statement_timeout = 100"])
