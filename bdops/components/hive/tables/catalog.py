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

from bdops.components.hive.client.metastore import CallFailed, Metastore, shapes
from bdops.components.hive.tables.duplicate_partitions import twins
from bdops.components.hive.tables.facts import COPY, Part, Table, free_suffix, part_of, storage_of, table_of, values_of
from bdops.components.hive.tables.paths import is_same, sharing

TABLES_AT_ONCE, PARTITIONS_AT_ONCE = 100, 1000
"""One call for 100,000 partitions can take a metastore's heap."""
CONNECTIONS = 4
"""Nearly all of the time is the metastore's. Of its 10 connections to the database, most stay for others."""
MOST_COMPARED = 1000
"""So many partitions of all tables together are compared with their table; of each at least the first and the last."""
COMPARED_FOR_A_QUERY = 32
"""Of each table that it reads: all days of a month."""
MOST_LOCATED, MOST_LOCATED_PARTS = 5000, 100_000
BY_NAMES = 0
OWN_DATABASES = ("sys", "information_schema")


def table_names(metastore: Metastore, pattern: str) -> dict[str, list[str]]:
    """By database, the tables that `DATABASE` or `DATABASE.TABLE` names; both may have `*`."""
    databases, _, tables = pattern.lower().partition(".")
    return {
        database: sorted(n for n in metastore.call("get_all_tables", database) if fnmatchcase(n, tables or "*"))
        for database in sorted(metastore.call("get_all_databases"))
        if database == databases or (fnmatchcase(database, databases) and database not in OWN_DATABASES)
    }


def told_table(metastore: Metastore, table: str) -> Any:
    """The metastore's own `Table` of `db.table`; None if it or its database is not there."""
    database, _, name = table.partition(".")
    if database not in metastore.call("get_all_databases"):
        return None
    return next(iter(metastore.tables(database, [name])), None)


def tables(metastore: Metastore, database: str, names: Sequence[str]) -> Iterator[Table]:
    """These tables, without their partitions. Raises CallFailed and Unreachable."""
    home, taken = "", set()
    with suppress(CallFailed):  # A user may have rights on tables alone.
        home = metastore.call("get_database", database).locationUri or ""
    with suppress(CallFailed):
        taken = set(metastore.call("get_tables", database, f"*{COPY}*"))
    for start in range(0, len(names), TABLES_AT_ONCE):
        for told in metastore.tables(database, names[start : start + TABLES_AT_ONCE]):
            yield replace(
                table_of(told),
                database_location=home.rstrip("/"),
                copy_suffix=free_suffix(told.tableName, taken),
                before_3=metastore.before_3,
                before_4=metastore.before_4,
            )


@dataclass(frozen=True, slots=True)
class Locations:
    """The `folders` of tables by their full names, and of partitions as `db.table/p=1`.

    `unread` says, by database, why some are missing.
    """

    folders: Mapping[str, str]
    unread: Mapping[str, str]


def locations(
    metastore: Metastore, first: str, at_most: int = MOST_LOCATED, parts: int = MOST_LOCATED_PARTS
) -> Locations:
    """Of `at_most` tables and so many `parts`, beginning with those of the database `first`.

    In other databases, only the partitions of transactional tables are read: all would be millions.
    """
    found: dict[str, str] = {}
    partitioned: list[Table] = []
    unread: dict[str, str] = {}
    too_many = f"bdops reads {at_most:,} tables at most"
    for database in sorted(metastore.call("get_all_databases"), key=lambda name: name != first):
        if len(found) >= at_most and unread:
            unread[database] = too_many
            continue
        try:
            names, room = metastore.call("get_all_tables", database), at_most - len(found)
            if len(names) > room:
                unread[database] = too_many
            for one in tables(metastore, database, names[:room]) if room else ():
                found[one.full_name] = one.location
                partitioned += (one,) if one.keys and one.location and (one.transactional or database == first) else ()
        except CallFailed as e:
            unread[database] = e.message
    below = _partition_locations(metastore, partitioned, parts)
    return Locations({name: at for name, at in {**found, **below.folders}.items() if at}, {**below.unread, **unread})


def with_all_parts(metastore: Metastore, found: Locations, table: str) -> Locations:
    """With each partition of this `db.table`, however many it has. Raises CallFailed and Unreachable."""
    database, _, name = table.partition(".")
    folders = dict(found.folders)
    for one in (table for table in tables(metastore, database, [name]) if table.keys):
        names = metastore.call("get_partition_names", database, name, -1)
        missing = [part for part in names if f"{table}/{part}" not in folders]
        folders |= {f"{table}/{part.name}": at for part, at in _located_parts(metastore, one, missing) if at}
    return replace(found, folders=folders)


def _partition_locations(metastore: Metastore, some: Iterable[Table], at_most: int) -> Locations:
    found: dict[str, str] = {}
    unread: dict[str, str] = {}
    for table in some:
        room = at_most - len(found)
        try:
            names = metastore.call("get_partition_names", table.database, table.name, -1 if room else 1)
            if len(names) > room:
                unread[table.database] = f"bdops reads {at_most:,} partitions at most"
            for part, location in _located_parts(metastore, table, names[:room]):
                found[f"{table.full_name}/{part.name}"] = location
        except CallFailed as e:
            unread[table.database] = e.message
    return Locations(found, unread)


def with_parts(metastore: Metastore, table: Table, wanted: Sequence[str] | None = None, compared: int = 2) -> Table:
    """The table with the names of all its partitions, and the numbers of the wanted ones (None: all).

    The columns and the storage of `compared` of these, at least 2, are held against the table's.
    """
    if not table.keys or not table.is_countable:
        return table
    names = tuple(metastore.call("get_partition_names", table.database, table.name, -1))
    wanted = names if wanted is None else wanted
    located = dict(_located_parts(metastore, table, wanted))
    parts = sorted(located, key=lambda part: part.order)
    folders = {part.name: located[part] for part in parts if located[part]}
    sample = _descriptors(metastore, table, parts, compared)
    folders |= {name: one.location for name, one in sample.items() if one.location}  # in case only these tell one
    stored = {
        name: storage_of(one, table.table_options, table.location) for name, one in sample.items() if one.inputFormat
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
        other_storage={name: one for name, one in stored.items() if one != table.storage},
    )


def _descriptors(metastore: Metastore, table: Table, parts: Sequence[Part], most: int) -> dict[str, Any]:
    """The `StorageDescriptor` of partitions at even steps: those of all would be most of the answer."""
    if not parts:
        return {}
    spread = (parts[n * (len(parts) - 1) // (most - 1)] for n in range(most))
    sample = {part.values: part.name for part in spread}
    try:
        told = metastore.call("get_partitions_by_names", table.database, table.name, list(sample.values()))
    except CallFailed:
        return {}
    own = {tuple(one.values): one.sd for one in told}
    return {name: own[values] for values, name in sample.items() if own.get(values)}


def _other_columns(table: Table, sample: Mapping[str, Any]) -> dict[str, dict[str, str]]:
    # Avro takes its columns from its schema, not from the metastore.
    if not table.columns or table.format == "avro":
        return {}
    own = {name: [(column.name, column.type) for column in one.cols or ()] for name, one in sample.items()}
    return {name: dict(columns) for name, columns in own.items() if columns and columns != list(table.columns.items())}


def each_with_parts(
    connections: Sequence[Metastore], some: Iterable[Table], compared: int
) -> Iterator[tuple[Table, Future[Table]]]:
    """Each table, in their order, with what `with_parts` has given or raised. A connection reads one at a time."""

    def read(metastore: Metastore, table: Table, answer: Future[Table]) -> None:
        try:
            answer.set_result(with_parts(metastore, table, compared=compared))
        except Exception as e:
            answer.set_exception(e)

    def oldest() -> tuple[Table, Future[Table]]:
        begun[0][1].exception()  # waits, and its connection is free then
        return begun.popleft()

    begun: deque[tuple[Table, Future[Table]]] = deque()
    for metastore, table in zip(cycle(connections), some):
        begun.append((table, Future()))
        # No pool: after ^C its threads would be waited for, as long as the metastore takes.
        Thread(target=read, args=(metastore, *begun[-1]), daemon=True).start()
        if len(begun) == len(connections):
            yield oldest()
    while begun:
        yield oldest()


def _located_parts(metastore: Metastore, table: Table, names: Sequence[str]) -> Iterator[tuple[Part, str]]:
    """Each with its location, or "" where that is not told."""
    for start in range(0, len(names), PARTITIONS_AT_ONCE):
        some = list(names[start : start + PARTITIONS_AT_ONCE])
        told = {tuple(one.values): (one.parameters, at) for one, at in _partitions(metastore, table, some)}
        for name in some:
            parameters, location = told.get(values_of(name), (None, None))
            yield part_of(name, parameters or {}), location or ""


def _partitions(metastore: Metastore, table: Table, names: list[str]) -> Iterator[tuple[Any, str | None]]:
    thrift = shapes()
    request = thrift.GetPartitionsRequest(
        table.database,
        table.name,
        thrift.GetProjectionsSpec(["values", "parameters", "sd.location"]),
        thrift.GetPartitionsFilterSpec(BY_NAMES, names),
    )
    try:
        specs = metastore.call("get_partitions_with_specs", request).partitionSpec
    except CallFailed:
        # Hive 3 has no such call. This one sends all columns of each partition too.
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
