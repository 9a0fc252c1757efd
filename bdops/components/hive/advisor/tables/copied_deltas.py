"""Find deltas that were copied into a transactional table under a write ID that the table has already used.

A compaction loses their rows in two ways. The cleaner deletes a delta that a base or a merged delta covers, and the
compactor keeps only one of several rows with the same ROW__ID.
"""

from __future__ import annotations

import secrets
from collections import defaultdict
from collections.abc import Iterable, Sequence
from typing import Any

from bdops.components.hive.advisor.tables import statements
from bdops.components.hive.advisor.tables.facts import NULL_PARTITION, Part, Table
from bdops.components.hive.advisor.tables.listing import Entry, Folder
from bdops.components.hive.advisor.tables.paths import path_of


def covered_deltas(folder: Folder, *, cleaned: bool) -> list[str]:
    """Return the unread deltas that Hive did not leave behind itself.

    Such a delta is newer than the directory that covers its writes. If the cleaner has finished (`cleaned`), any delta
    that the result of a compaction covers must have come later.
    """
    replaced = folder.replaced
    covers = [entry for entry in folder.entries if entry.span and entry.name not in replaced]
    return sorted(
        delta.name
        for delta in folder.entries
        if delta.name in replaced and "delta_" in delta.name
        if any(
            _covers(cover, delta) and (delta.changed_at > cover.changed_at or (cleaned and _is_merged(cover)))
            for cover in covers
        )
    )


def _covers(cover: Entry, delta: Entry) -> bool:
    return bool(cover.span and delta.span and cover.span[0] <= delta.span[0] and delta.span[1] <= cover.span[1])


def _is_merged(entry: Entry) -> bool:
    """INSERT OVERWRITE also writes a base. Only that of a compaction has a suffix, and only since Hive 4."""
    return "_v" in entry.name if entry.name.startswith("base_") else not entry.is_of_a_statement


def needs_row_ids(table: Table, folder: Folder) -> bool:
    """Whether the table has row IDs that could collide. Hive 2 merges deltas while it reads, so it shows none."""
    deltas = sum(entry.name.startswith("delta_") for entry in folder.unmerged)
    return table.is_full_acid and not table.before_3 and deltas > 0 and deltas + folder.has_base > 1


def row_id_query(table: Table, part: Part) -> str:
    """Return a query for the write IDs and the first bucket ID in each file. It reads no column of the table.

    The random alias keeps the query out of Hive's result cache, which does not notice copied files.
    """
    is_selectable = part.name and NULL_PARTITION not in part.name
    where = f" WHERE {statements.condition(table, part)}" if is_selectable else ""
    return (
        f"SELECT INPUT__FILE__NAME AS file_{secrets.token_hex(8)}, "
        "min(ROW__ID.writeid), max(ROW__ID.writeid), min(ROW__ID.bucketid) "
        f"FROM {statements.name_of(table)}{where} GROUP BY INPUT__FILE__NAME"
    )


def foreign_deltas(folder: Folder, rows: Iterable[Sequence[Any]]) -> list[str]:
    """Return the deltas whose rows have other IDs than their name says, from the result of `row_id_query`.

    A bucket ID includes the number of the statement, so two deltas of one write never share one.
    """
    deltas = {entry.name: entry.span for entry in folder.entries if entry.name.startswith("delta_")}
    foreign: set[str] = set()
    holders: dict[tuple[int, int], set[str]] = defaultdict(set)
    for file, first, last, bucket in rows:
        name = path_of(file).removeprefix(f"{path_of(folder.location)}/").partition("/")[0]
        if (span := deltas.get(name)) and first is not None:
            holders[first, bucket].add(name)
            foreign |= set() if span[0] <= first and last <= span[1] else {name}
    return sorted(foreign or set[str]().union(*(names for names in holders.values() if len(names) > 1)))
