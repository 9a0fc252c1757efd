"""Reads tables and their partitions from a metastore."""

from __future__ import annotations

from collections import deque
from collections.abc import Iterable, Iterator, Mapping, Sequence
from concurrent.futures import Future
from contextlib import suppress
from dataclasses import dataclass, replace
from fnmatch import fnmatchcase
from itertools import cycle
from threading import Thread
from typing import Any

from bdops.components.hive.advisor.tables.duplicate_partitions import twins
from bdops.components.hive.advisor.tables.facts import (
    COPY,
    Part,
    Table,
    free_suffix,
    part_of,
    storage_of,
    table_of,
    values_of,
)
from bdops.components.hive.advisor.tables.paths import is_same, sharing
from bdops.components.hive.client.metastore import CallFailed, Metastore, thrift_types

TABLES_AT_ONCE, PARTITIONS_AT_ONCE = 100, 1000
"""A single call for 100,000 partitions can exhaust a metastore's heap."""
CONNECTIONS = 4
"""The metastore does nearly all the work. This leaves most of its 10 database connections to other clients."""
MOST_COMPARED = 1000
"""The most partitions, over all tables, to compare with their table. The first and last of each are always compared."""
COMPARED_FOR_A_QUERY = 32
"""The limit per table that a query reads, which covers all days of a month."""
MOST_LOCATED, MOST_LOCATED_PARTS = 5000, 100_000
BY_NAMES = 0
OWN_DATABASES = ("sys", "information_schema")


def table_names(metastore: Metastore, pattern: str) -> dict[str, list[str]]:
    """Return the tables that match `DATABASE` or `DATABASE.TABLE`, by database. Both parts may contain `*`."""
    databases, _, tables = pattern.lower().partition(".")
    return {
        database: sorted(n for n in metastore.call("get_all_tables", database) if fnmatchcase(n, tables or "*"))
        for database in sorted(metastore.call("get_all_databases"))
        if database == databases or (fnmatchcase(database, databases) and database not in OWN_DATABASES)
    }


def fetch_table(metastore: Metastore, table: str) -> Any:
    """Return the metastore's Thrift `Table` for `db.table`, or None if it does not exist."""
    database, _, name = table.partition(".")
    if database not in metastore.call("get_all_databases"):
        return None
    return next(iter(metastore.tables(database, [name])), None)


def tables(metastore: Metastore, database: str, names: Sequence[str]) -> Iterator[Table]:
    """Yield these tables without their partitions. Raises CallFailed and Unreachable."""
    home, taken = "", set()
    with suppress(CallFailed):  # A user may have privileges on tables only.
        home = metastore.call("get_database", database).locationUri or ""
    with suppress(CallFailed):
        taken = set(metastore.call("get_tables", database, f"*{COPY}*"))
    for start in range(0, len(names), TABLES_AT_ONCE):
        for reported in metastore.tables(database, names[start : start + TABLES_AT_ONCE]):
            yield replace(
                table_of(reported),
                database_location=home.rstrip("/"),
                copy_suffix=free_suffix(reported.tableName, taken),
                before_3=metastore.before_3,
                before_4=metastore.before_4,
            )


@dataclass(frozen=True, slots=True)
class Locations:
    """Directories by `db.table` or `db.table/p=1`.

    `unread` maps a database to why some of its locations are missing.
    """

    folders: Mapping[str, str]
    unread: Mapping[str, str]


def locations(
    metastore: Metastore, first: str, at_most: int = MOST_LOCATED, parts: int = MOST_LOCATED_PARTS
) -> Locations:
    """Return the locations of up to `at_most` tables and `parts` partitions, starting with the database `first`.

    In other databases only the partitions of transactional tables are read, because all could be millions.
    """
    by_location: dict[str, str] = {}
    partitioned: list[Table] = []
    unread: dict[str, str] = {}
    too_many = f"bdops reads {at_most:,} tables at most"
    for database in sorted(metastore.call("get_all_databases"), key=lambda name: name != first):
        if len(by_location) >= at_most and unread:
            unread[database] = too_many
            continue
        try:
            names, room = metastore.call("get_all_tables", database), at_most - len(by_location)
            if len(names) > room:
                unread[database] = too_many
            for item in tables(metastore, database, names[:room]) if room else ():
                by_location[item.full_name] = item.location
                partitioned += (
                    (item,) if item.keys and item.location and (item.transactional or database == first) else ()
                )
        except CallFailed as e:
            unread[database] = e.message
    below = _partition_locations(metastore, partitioned, parts)
    return Locations(
        {name: at for name, at in {**by_location, **below.folders}.items() if at}, {**below.unread, **unread}
    )


def with_all_parts(metastore: Metastore, known: Locations, table: str) -> Locations:
    """Add the location of every partition of this `db.table`, without a limit. Raises CallFailed and Unreachable."""
    database, _, name = table.partition(".")
    folders = dict(known.folders)
    for item in (table for table in tables(metastore, database, [name]) if table.keys):
        names = metastore.call("get_partition_names", database, name, -1)
        missing = [part for part in names if f"{table}/{part}" not in folders]
        folders |= {f"{table}/{part.name}": at for part, at in _located_parts(metastore, item, missing) if at}
    return replace(known, folders=folders)


def _partition_locations(metastore: Metastore, some: Iterable[Table], at_most: int) -> Locations:
    by_location: dict[str, str] = {}
    unread: dict[str, str] = {}
    for table in some:
        room = at_most - len(by_location)
        try:
            names = metastore.call("get_partition_names", table.database, table.name, -1 if room else 1)
            if len(names) > room:
                unread[table.database] = f"bdops reads {at_most:,} partitions at most"
            for part, location in _located_parts(metastore, table, names[:room]):
                by_location[f"{table.full_name}/{part.name}"] = location
        except CallFailed as e:
            unread[table.database] = e.message
    return Locations(by_location, unread)


def with_parts(metastore: Metastore, table: Table, wanted: Sequence[str] | None = None, compared: int = 2) -> Table:
    """Add the names of all partitions, and the statistics of the `wanted` ones (None for all).

    The columns and storage of `compared` of these, at least 2, are compared with the table's.
    """
    if not table.keys or not table.is_countable:
        return table
    names = tuple(metastore.call("get_partition_names", table.database, table.name, -1))
    wanted = names if wanted is None else wanted
    located = dict(_located_parts(metastore, table, wanted))
    parts = sorted(located, key=lambda part: part.order)
    folders = {part.name: located[part] for part in parts if located[part]}
    sample = _descriptors(metastore, table, parts, compared)
    # Some metastores report it only here.
    folders |= {name: details.location for name, details in sample.items() if details.location}
    stored = {
        name: storage_of(details, table.table_options, table.location)
        for name, details in sample.items()
        if details.inputFormat
    }
    return replace(
        table,
        partitions=names,
        parts=tuple(parts),
        not_compared=bool(parts) and not sample,
        partly_compared=len(sample) < len(parts),
        sharing=sharing(folders),
        twins=twins(list(table.keys.values()), names) if table.transactional else {},
        moved={
            name: at for name, at in folders.items() if table.location and not is_same(at, table.usual_folder(name))
        },
        unlocated=frozenset(part.name for part in parts if part.name not in folders),
        other_columns=_other_columns(table, sample),
        other_storage={name: storage for name, storage in stored.items() if storage != table.storage},
    )


def _descriptors(metastore: Metastore, table: Table, parts: Sequence[Part], most: int) -> dict[str, Any]:
    """Return the `StorageDescriptor` of evenly spaced partitions. Those of all would dominate the response."""
    if not parts:
        return {}
    spread = (parts[n * (len(parts) - 1) // (most - 1)] for n in range(most))
    sample = {part.values: part.name for part in spread}
    try:
        reported = metastore.call("get_partitions_by_names", table.database, table.name, list(sample.values()))
    except CallFailed:
        return {}
    own = {tuple(item.values): item.sd for item in reported}
    return {name: own[values] for values, name in sample.items() if own.get(values)}


def _other_columns(table: Table, sample: Mapping[str, Any]) -> dict[str, dict[str, str]]:
    # Avro takes its columns from its schema, not from the metastore.
    if not table.columns or table.format == "avro":
        return {}
    own = {name: [(column.name, column.type) for column in details.cols or ()] for name, details in sample.items()}
    return {name: dict(columns) for name, columns in own.items() if columns and columns != list(table.columns.items())}


def each_with_parts(
    connections: Sequence[Metastore], some: Iterable[Table], compared: int
) -> Iterator[tuple[Table, Future[Table]]]:
    """Yield each table in order, with a future for `with_parts`. Each connection reads one table at a time."""

    def read(metastore: Metastore, table: Table, answer: Future[Table]) -> None:
        try:
            answer.set_result(with_parts(metastore, table, compared=compared))
        except Exception as e:
            answer.set_exception(e)

    def oldest() -> tuple[Table, Future[Table]]:
        begun[0][1].exception()  # Waits, which frees the connection.
        return begun.popleft()

    begun: deque[tuple[Table, Future[Table]]] = deque()
    for metastore, table in zip(cycle(connections), some):
        begun.append((table, Future()))
        # A thread pool would be joined after Ctrl-C, for as long as the metastore takes.
        Thread(target=read, args=(metastore, *begun[-1]), daemon=True).start()
        if len(begun) == len(connections):
            yield oldest()
    while begun:
        yield oldest()


def _located_parts(metastore: Metastore, table: Table, names: Sequence[str]) -> Iterator[tuple[Part, str]]:
    """Yield each partition with its location, or "" if the metastore does not report it."""
    for start in range(0, len(names), PARTITIONS_AT_ONCE):
        some = list(names[start : start + PARTITIONS_AT_ONCE])
        reported = {tuple(item.values): (item.parameters, at) for item, at in _partitions(metastore, table, some)}
        for name in some:
            parameters, location = reported.get(values_of(name), (None, None))
            yield part_of(name, parameters or {}), location or ""


def _partitions(metastore: Metastore, table: Table, names: list[str]) -> Iterator[tuple[Any, str | None]]:
    thrift = thrift_types()
    request = thrift.GetPartitionsRequest(
        table.database,
        table.name,
        thrift.GetProjectionsSpec(["values", "parameters", "sd.location"]),
        thrift.GetPartitionsFilterSpec(BY_NAMES, names),
    )
    try:
        specs = metastore.call("get_partitions_with_specs", request).partitionSpec
    except CallFailed:
        # Hive 3 lacks that call. This one also returns all columns of each partition.
        whole = metastore.call("get_partitions_by_names", table.database, table.name, names)
        specs = [thrift.PartitionSpec(partitionList=thrift.PartitionListComposingSpec(whole))]
    for spec in specs:
        if not (shared := spec.sharedSDPartitionSpec):
            yield from (
                (partition, partition.sd and partition.sd.location) for partition in spec.partitionList.partitions
            )
            continue
        for partition in shared.partitions:
            yield (
                partition,
                None if None in (spec.rootPath, partition.relativePath) else spec.rootPath + partition.relativePath,
            )
