"""Reads the metastore's schema version and ID counters, and checks that all metastores share one database."""

from __future__ import annotations

import re
import time
from collections.abc import Iterator, Mapping, Sequence
from contextlib import ExitStack, suppress
from itertools import permutations
from typing import Any

from bdops.components.hive.client import database, mysql
from bdops.components.hive.client.metastore import CallFailed, Metastore
from bdops.components.hive.settings import Database
from bdops.components.hive.state import SAMPLE, Disagreement, IdCounter
from bdops.core.model import Instance
from bdops.core.units import format_list
from bdops.errors import StateUnknown

ONE_ROW = {
    "NEXT_TXN_ID": ("NTXN_NEXT", "TXNS", "TXN_ID"),
    "NEXT_LOCK_ID": ("NL_NEXT", "HIVE_LOCKS", "HL_LOCK_EXT_ID"),
    "NEXT_COMPACTION_QUEUE_ID": ("NCQ_NEXT", "COMPACTION_QUEUE", "CQ_ID"),
}
"""Single-row counter tables: the column with the next ID, and the table and key that it allocates for."""
SEQUENCES = {
    "MDatabase": ("DBS", "DB_ID"),
    "MTable": ("TBLS", "TBL_ID"),
    "MPartition": ("PARTITIONS", "PART_ID"),
    "MStorageDescriptor": ("SDS", "SD_ID"),
    "MColumnDescriptor": ("CDS", "CD_ID"),
    "MSerDeInfo": ("SERDES", "SERDE_ID"),
}
"""The rows of SEQUENCE_TABLE, by model class."""
PAST = {"COMPLETED_TXN_COMPONENTS": "CTC_TXNID", "TXN_TO_WRITE_ID": "T2W_TXNID"}
"""Tables that keep a transaction ID after its row has left TXNS. It is not indexed, so only a SAMPLE is read."""
TABLES = "SELECT table_name AS name FROM information_schema.tables WHERE table_schema = {}"
OWN_SCHEMA = """coalesce((
SELECT nspname FROM pg_class c JOIN pg_namespace n ON n.oid = relnamespace WHERE c.oid = to_regclass('"DBS"')
), current_schema())"""
TXN_SEQUENCE = """
SELECT id::text AS name, 1 AS n,
       CASE WHEN has_sequence_privilege(id, 'SELECT, USAGE') THEN pg_sequence_last_value(id) + 1 END AS next_id
FROM (SELECT pg_get_serial_sequence('"TXNS"', 'TXN_ID')::regclass AS id) s
WHERE id IS NOT NULL
"""
"""Hive 4 uses a sequence on PostgreSQL. MySQL's AUTO_INCREMENT cannot fall behind."""
WRITE_IDS = f"""(
SELECT concat('NEXT_WRITE_ID of ', "T2W_DATABASE", '.', "T2W_TABLE") AS name, 'TXN_TO_WRITE_ID' AS "table",
       count(DISTINCT "NWI_TABLE") AS "rows", max("NWI_NEXT") AS next_id, max("T2W_WRITEID") AS taken
FROM (SELECT * FROM "TXN_TO_WRITE_ID" LIMIT {SAMPLE}) s
LEFT JOIN "NEXT_WRITE_ID" ON "NWI_DATABASE" = "T2W_DATABASE" AND "NWI_TABLE" = "T2W_TABLE"
WHERE "T2W_WRITEID" >= coalesce("NWI_NEXT", 1)
GROUP BY "T2W_DATABASE", "T2W_TABLE" HAVING count("NWI_NEXT") > 0 OR {{exists}} ORDER BY 3 DESC, 1 LIMIT 100
)"""
"""Finds per-table write ID counters (Hive 3 and later) that are behind or missing."""
EXISTS = """EXISTS (SELECT 1 FROM "{}" t JOIN "{}" d USING ("DB_ID") WHERE d."NAME" = s.{} AND t."TBL_NAME" = s.{})"""
"""A dropped table needs no counter."""
LAG_S = 1.0
"""The replication lag that is tolerated between members of one database cluster."""

Reading = tuple[frozenset[str], int | None]
"""The databases that a metastore lists, and its newest transaction."""


def _rows(settings: Database, select: str, *, timeout_s: float) -> list[dict[str, Any]]:
    return (mysql.rows if settings.kind == "mysql" else database.rows)(settings, select, timeout_s=timeout_s)


def read_schema_versions(settings: Database, timeout_s: float) -> tuple[str, ...]:
    """Read the VERSION table, which a metastore checks only at startup. Raises as `database.rows`."""
    reported = _rows(settings, 'SELECT "SCHEMA_VERSION" AS version FROM "VERSION"', timeout_s=timeout_s)
    return tuple(str(row["version"]) for row in reported)


def read_counters(settings: Database, timeout_s: float) -> tuple[IdCounter, ...]:
    """Read the visible counters without scanning a large table. Raises StateUnknown, or as `database.rows`."""
    ends, is_mysql = time.monotonic() + timeout_s, settings.kind == "mysql"
    tables = _rows(settings, TABLES.format("database()" if is_mysql else OWN_SCHEMA), timeout_s=timeout_s)
    names = {name.upper(): name for name in sorted((str(row["name"]) for row in tables), reverse=True)}
    if not (select := " UNION ALL ".join(_selects(names, is_mysql=is_mysql))):
        raise StateUnknown("bdops' user sees none of their tables" + ": see `database.schema`" * (not is_mysql))
    return tuple(IdCounter(**row) for row in _rows(settings, select, timeout_s=max(0.1, ends - time.monotonic())))


def _selects(names: Mapping[str, str], *, is_mysql: bool) -> Iterator[str]:
    """Yield a SELECT for each counter. Before Hive 4, PostgreSQL has the transaction tables in lower case."""

    def column(table: str, name: str) -> str:
        return f'"{name.lower() if names[table].islower() else name}"'

    def compare_with_table(counter: str, table: str, key: str) -> str:
        key = column(table, key)
        # With `c.next_id` in its WHERE, MySQL would read the whole table.
        first = f'SELECT min({key}) FROM "{names[table]}" WHERE {key} >= (SELECT max(next_id) FROM ({counter}) n)'
        taken = f'CASE WHEN (SELECT max({key}) FROM "{names[table]}") >= c.next_id THEN ({first}) END'
        return f"""SELECT name, '{table}' AS "table", n AS "rows", next_id, ({taken}) AS taken FROM ({counter}) c"""

    def compare_with_history(counter: str) -> Iterator[str]:
        for table in sorted(PAST.keys() & names.keys()):
            some = f'SELECT {column(table, PAST[table])} AS id FROM "{names[table]}" LIMIT {SAMPLE}'
            highest = f"(SELECT max(id) AS taken FROM ({some}) s) h"
            yield f"SELECT name, '{table}', 1, next_id, taken FROM ({counter}) c, {highest} WHERE taken >= next_id"

    for name, (value, table, key) in ONE_ROW.items():
        if name in names and table in names:
            own = f"""SELECT '{name}' AS name, count(*) AS n, max({column(name, value)}) AS next_id"""
            yield compare_with_table(f'{own} FROM "{names[name]}"', table, key)
            if table == "TXNS":
                yield from compare_with_history(f'{own} FROM "{names[name]}"')
    for name, (table, key) in SEQUENCES.items():
        if "SEQUENCE_TABLE" in names and table in names:
            own = f"""SELECT '{name} in SEQUENCE_TABLE' AS name, 1 AS n, "NEXT_VAL" AS next_id"""
            row = f"""("SEQUENCE_NAME" = 'org.apache.hadoop.hive.metastore.model.{name}')"""
            yield compare_with_table(f'{own} FROM "{names["SEQUENCE_TABLE"]}" WHERE {row}', table, key)
    if not is_mysql and names.get("TXNS") == "TXNS" and "NEXT_TXN_ID" not in names:
        yield compare_with_table(TXN_SEQUENCE, "TXNS", "TXN_ID")
        yield from compare_with_history(TXN_SEQUENCE)
    if "NEXT_WRITE_ID" in names and "TXN_TO_WRITE_ID" in names:
        select = re.sub(r'"\w+"', lambda m: column("NEXT_WRITE_ID", m[0].strip('"')), WRITE_IDS)
        keys = (column("TXN_TO_WRITE_ID", key) for key in ("T2W_DATABASE", "T2W_TABLE"))
        exists = EXISTS.format(names["TBLS"], names["DBS"], *keys) if {"TBLS", "DBS"} <= names.keys() else "false"
        yield select.format(exists=exists)


def read_disagreements(metastores: Sequence[Instance], timeout_s: float) -> tuple[Disagreement, ...]:
    """Find metastores that lack what another one has, since none reports its database URL. Raises as `Metastore`."""
    # Use separate connections: this blocks while TXNS is locked, and the canary would report the metastore as down.
    with ExitStack() as stack:
        opened = {
            metastore.name: stack.enter_context(Metastore(metastore, timeout_s=timeout_s)) for metastore in metastores
        }

        def read_all() -> dict[str, Reading]:
            return {name: _read(metastore) for name, metastore in opened.items()}

        first = read_all()
        if not disagreements(first, first) or not disagreements(first, read_all()):
            return ()
        time.sleep(LAG_S)
        return disagreements(first, read_all())


def _read(metastore: Metastore) -> Reading:
    newest = None
    with suppress(CallFailed):  # Its database may have no tables for transactions.
        newest = metastore.newest_transaction()
    return frozenset(metastore.call("get_all_databases")), newest


def disagreements(first: Mapping[str, Reading], later: Mapping[str, Reading]) -> tuple[Disagreement, ...]:
    """Compare two readings of each metastore, so that changes between the requests do not count."""
    by_metastore = {}
    for name, other in permutations(first, 2):
        own, other_id = later[name][1], first[other][1]
        if lacks := sorted((first[other][0] & later[other][0]) - first[name][0] - later[name][0]):
            by_metastore[name] = Disagreement(name=name, other=other, lacks=f"the database {format_list(lacks, 3)}")
        elif own is not None and other_id is not None and own < other_id:
            by_metastore[name] = Disagreement(name=name, other=other, lacks=f"transaction {other_id}")
    return tuple(by_metastore.values())
