"""Loads a small warehouse with the problems that `hive advise` and `hive tables --problems` look for.

Files are written directly where possible, because each Tez statement takes seconds.
"""

from __future__ import annotations

import hashlib
import shutil
from collections.abc import Callable, Iterator
from pathlib import Path

from bdops.components.hive.client.server import Server
from bdops.components.hive.lab import servers
from bdops.components.hive.lab.releases import release_of
from bdops.components.hive.settings import SERVER
from bdops.lab.lab import Lab
from bdops.lab.model import ProgressCallback

DATABASE, CROWD = "shop", "crowd"
ROWS, DAYS, USERS = 300_000, 30, 100_000
SMALL_FILES, UPDATES = 150, 6
CROWD_TABLES, CROWD_PARTITIONS, LARGEST_PARTITIONS = 500, 50_000, 10_080
COUNTRIES = ("de", "fr", "in", "jp", "br", "us", "ng", "cn")
COLUMNS = "id bigint, user_id int, code string, amount int, country string"
NAMES = "id, user_id, code, amount, country"
MADE = "bdops.lab.made"
"""A table gets this property once it is complete."""
_WITH_EVENTS = ("orders", "users", "tiny")

Run = Callable[[str], object]


def load(lab: Lab, factor: float, say: ProgressCallback) -> None:
    """Create the missing tables. Their sizes are fixed, because the problems depend on them."""
    with Server(servers.instance(lab, SERVER, servers.HOSTS[SERVER][0]), timeout_s=300) as server:
        server.execute(f"CREATE DATABASE IF NOT EXISTS {DATABASE}")
        server.execute(f"CREATE DATABASE IF NOT EXISTS {CROWD}")
        server.execute(f"USE {DATABASE}")
        whole = set(servers.sql(lab, _WHOLE).split())
        if not {row[0] for row in server.execute("SHOW TABLES").rows} >= set(_WITH_EVENTS):
            whole.discard("events")
        for name in TABLES:
            if name not in whole:
                say(f"hive: making {DATABASE}.{name}")
                drop(lab, server.execute, name)
                TABLES[name](lab, server.execute, name)
                server.execute(f"ALTER TABLE {name} SET TBLPROPERTIES ('{MADE}'='yes')")
    say(f"hive: registering {CROWD_TABLES} tables with {CROWD_PARTITIONS:,} partitions in {CROWD}")
    servers.sql(lab, _crowd((servers.warehouse(lab) / "external" / f"{CROWD}.db").as_uri()))


def folder(lab: Lab, table: str) -> Path:
    """Return the directory of an external table."""
    return servers.warehouse(lab) / "external" / f"{DATABASE}.db" / table


def drop(lab: Lab, run: Run, table: str) -> None:
    """Drop a table and delete its files, which Hive keeps for an external table."""
    run(f"DROP TABLE IF EXISTS {table}")
    for kind in ("external", "managed"):  # Hive 3 has one folder for a database, and a copy goes there.
        shutil.rmtree(servers.warehouse(lab) / kind / f"{DATABASE}.db" / table, ignore_errors=True)


def _lines() -> Iterator[str]:
    for n in range(ROWS):
        code = hashlib.sha256(str(n).encode()).hexdigest()[:24]
        # Every other order has no user: the key is skewed.
        user = r"\N" if n % 2 else int(code[:8], 16) % USERS
        day = f"2026-01-{n * DAYS // ROWS + 1:02}"
        yield f"{n}\x01{user}\x01{code}\x01{int(code[8:12], 16) % 1000}\x01{COUNTRIES[n % 7]}\x01{day}\n"


def _text(lab: Lab, run: Run, name: str) -> None:
    folder(lab, name).mkdir(parents=True)
    with (folder(lab, name) / "000000_0").open("w") as file:
        file.writelines(_lines())
    run(f"CREATE EXTERNAL TABLE {name} ({COLUMNS}, ds string) STORED AS TEXTFILE")


def _acid(lab: Lab, key: str) -> str:
    return f"CLUSTERED BY ({key}) INTO 1 BUCKETS " * release_of(lab).before_3 + "STORED AS ORC"


def _countries(lab: Lab, run: Run, name: str) -> None:
    stored = _acid(lab, "country")
    run(f"CREATE TABLE {name} (country string, name string) {stored} TBLPROPERTIES ('transactional'='true')")
    run(f"INSERT INTO {name} VALUES " + ", ".join(f"('{country}', '{country.upper()}')" for country in COUNTRIES))


def _from_text(lab: Lab, run: Run, name: str) -> None:
    """Create `events` and three more tables in one pass over the text table."""
    for other in _WITH_EVENTS:
        drop(lab, run, other)
    run(f"CREATE EXTERNAL TABLE {name} ({COLUMNS}) PARTITIONED BY (ds string) STORED AS ORC")
    run(f"CREATE EXTERNAL TABLE orders ({COLUMNS}) STORED AS ORC")
    run(f"CREATE EXTERNAL TABLE tiny ({COLUMNS}) STORED AS ORC")
    run("CREATE EXTERNAL TABLE users (user_id int, name string) STORED AS ORC")
    run(
        f"FROM raw INSERT OVERWRITE TABLE {name} PARTITION (ds) SELECT {NAMES}, ds"
        f" INSERT OVERWRITE TABLE orders SELECT {NAMES}"
        f" INSERT OVERWRITE TABLE tiny SELECT {NAMES} WHERE id < 1000"
        f" INSERT OVERWRITE TABLE users SELECT id, code WHERE id < {USERS}"
    )


def _file_of(lab: Lab, table: str) -> Path:
    return next(file for file in sorted(folder(lab, table).iterdir()) if file.name[0].isdigit())


def _copy(lab: Lab, source: str, table: str, numbers: range) -> None:
    folder(lab, table).mkdir(parents=True, exist_ok=True)
    for n in numbers:
        shutil.copyfile(_file_of(lab, source), folder(lab, table) / f"{n:06}_0")


def _small_files(lab: Lab, run: Run, name: str) -> None:
    _copy(lab, "tiny", name, range(SMALL_FILES))
    run(f"CREATE EXTERNAL TABLE {name} ({COLUMNS}) STORED AS ORC")


def _no_statistics(lab: Lab, run: Run, name: str) -> None:
    _copy(lab, "orders", name, range(1))
    run(f"CREATE EXTERNAL TABLE {name} ({COLUMNS}) STORED AS ORC")


def _stale_statistics(lab: Lab, run: Run, name: str) -> None:
    run(f"CREATE EXTERNAL TABLE {name} ({COLUMNS}) STORED AS ORC")
    run(f"INSERT OVERWRITE TABLE {name} SELECT * FROM tiny")
    _copy(lab, "orders", name, range(1, 2))


def _deltas(lab: Lab, run: Run, name: str) -> None:
    """Each UPDATE leaves the old rows in their files, and a reader goes through all of them."""
    properties = "'transactional'='true', 'no_auto_compaction'='true'"
    run(f"CREATE TABLE {name} ({COLUMNS}) {_acid(lab, 'id')} TBLPROPERTIES ({properties})")
    if release_of(lab).before_3:
        run(f"INSERT INTO {name} SELECT * FROM tiny")
    else:
        run(f"LOAD DATA LOCAL INPATH '{_file_of(lab, 'tiny')}' INTO TABLE {name}")
    for _ in range(UPDATES):
        run(f"UPDATE {name} SET amount = amount + 1")


TABLES = {
    "raw": _text,
    "events": _from_text,
    "countries": _countries,
    "clicks": _small_files,
    "visits": _no_statistics,
    "stock": _stale_statistics,
    "accounts": _deltas,
}
"""The function that creates each table."""

_WHOLE = f"""SELECT "TBL_NAME" FROM "TBLS" JOIN "TABLE_PARAMS" USING ("TBL_ID") WHERE "PARAM_KEY" = '{MADE}'"""


def _crowd(location: str) -> str:
    """Return SQL that clones the metadata of `events` in the database. The metastore API would take many minutes.

    These tables have no files, and their IDs are far above those that the metastore allocates. t1 has too many
    partitions, t2 one that is far larger than the others, t3 small files, and t4 no statistics.
    """
    each = (CROWD_PARTITIONS - LARGEST_PARTITIONS) // (CROWD_TABLES - 1)

    def copies(table: str, source: str, where: str, **changed: str) -> str:
        pairs = ", ".join(f"'{column}', {value}" for column, value in changed.items())
        return f"""INSERT INTO "{table}" SELECT r.* FROM {source} n, "{table}" o,
            jsonb_populate_record(o, jsonb_build_object({pairs})) r WHERE o.{where};"""

    of_table, of_storage = '"TBL_ID" = (SELECT "TBL_ID" FROM model)', '"SD_ID" = (SELECT "SD_ID" FROM model)'
    of_serde = f'"SERDE_ID" = (SELECT "SERDE_ID" FROM "SDS" WHERE {of_storage})'
    of_columns = f'"CD_ID" = (SELECT "CD_ID" FROM "SDS" WHERE {of_storage})'
    both = "(SELECT id, id AS tbl, path FROM t UNION ALL SELECT id, tbl, path FROM p)"
    database = f"""(SELECT "DB_ID" FROM "DBS" WHERE "NAME" = '{CROWD}')"""
    return f"""BEGIN;
        CREATE TEMP TABLE model AS SELECT "TBL_ID", "SD_ID" FROM "TBLS" JOIN "DBS" USING ("DB_ID")
            WHERE "TBL_NAME" = 'events' AND "NAME" = '{DATABASE}';
        CREATE TEMP TABLE t AS SELECT n, 1000000000 + n AS id, '{location}/t' || n AS path
            FROM generate_series(1, {CROWD_TABLES}) n WHERE NOT EXISTS (SELECT FROM "TBLS" WHERE "DB_ID" = {database});
        CREATE TEMP TABLE p AS SELECT n, k, 2000000000 + n * 100000 + k AS id, id AS tbl, ds,
            path || '/ds=' || ds AS path
            FROM t, generate_series(1, CASE n WHEN 1 THEN {LARGEST_PARTITIONS} ELSE {each} END) k,
            to_char(DATE '2026-02-01' - k, 'YYYY-MM-DD') ds;
        INSERT INTO "CDS" SELECT id FROM t;
        {copies("COLUMNS_V2", "t", of_columns, CD_ID="id")}
        {copies("SERDES", both, of_serde, SERDE_ID="id")}
        {copies("SDS", both, of_storage, SD_ID="id", SERDE_ID="id", CD_ID="tbl", LOCATION="path")}
        {copies("TBLS", "t", of_table, TBL_ID="id", SD_ID="id", DB_ID=database, TBL_NAME="'t' || n.n")}
        {copies("PARTITION_KEYS", "t", of_table, TBL_ID="id")}
        INSERT INTO "TABLE_PARAMS" SELECT id, 'EXTERNAL', 'TRUE' FROM t;
        INSERT INTO "PARTITIONS" ("PART_ID", "CREATE_TIME", "LAST_ACCESS_TIME", "PART_NAME", "SD_ID", "TBL_ID")
            SELECT id, 0, 0, 'ds=' || ds, id, tbl FROM p;
        INSERT INTO "PARTITION_KEY_VALS" SELECT id, ds, 0 FROM p;
        INSERT INTO "PARTITION_PARAMS" SELECT id, key, value FROM p, LATERAL (VALUES
            ('numFiles', CASE n WHEN 3 THEN '200' ELSE '1' END),
            ('totalSize', CASE WHEN n = 1 THEN '100000' WHEN (n, k) = (2, 1) THEN '90000000000' ELSE '200000000' END),
            ('numRows', CASE n WHEN 1 THEN '5000' WHEN 4 THEN '-1' ELSE '9000000' END),
            ('rawDataSize', CASE n WHEN 1 THEN '500000' ELSE '900000000' END),
            ('COLUMN_STATS_ACCURATE', CASE n WHEN 4 THEN '{{}}' ELSE '{{"BASIC_STATS":"true"}}' END)) v (key, value);
        COMMIT; ANALYZE;"""
