"""Finds tables and partitions whose DROP would delete the files of another table."""

from __future__ import annotations

from collections import defaultdict
from collections.abc import Iterable, Iterator
from dataclasses import dataclass

from bdops.components.hive.advisor.tables.facts import Table
from bdops.components.hive.advisor.tables.note import Note
from bdops.components.hive.advisor.tables.paths import address_of, if_one_hdfs, is_within, on_any_hdfs
from bdops.core.units import format_list


@dataclass(frozen=True, slots=True)
class Home:
    """The directory of `db.table` or `db.table/p=1`. `deletes` means that a DROP deletes it."""

    name: str
    location: str
    deletes: bool

    @property
    def table(self) -> str:
        return self.name.partition("/")[0]


def homes_of(table: Table) -> Iterator[Home]:
    """Yield the table's directory, and those of partitions outside it."""
    yield Home(table.full_name, table.location, table.deletes)
    for name, location in table.moved.items():
        if not is_within(location, table.location):
            yield Home(f"{table.full_name}/{name}", location, table.deletes)


def shared_folders(homes: Iterable[Home]) -> Iterator[str]:
    """Yield a note per shared directory. If two tables share many partitions' directories, only the first gets one."""
    reported: set[tuple[str, str, str]] = set()
    for host, guests in _hosts(homes):
        by_condition: dict[str, list[Home]] = defaultdict(list)
        for guest in guests:
            condition = if_one_hdfs(host.location, guest.location)
            if (pair := (host.table, guest.table, condition)) not in reported or host.name == host.table:
                by_condition[condition].append(guest)
                reported.update([pair] * (host.name != host.table))
        for condition, some in by_condition.items():
            deleting = dict.fromkeys(location.table for location in (host, *some) if location.deletes)
            more = " So can that of one partition, and more partitions may be shared."
            yield Note(
                "shared_directory",
                name=host.name,
                others=format_list((guest.name for guest in some), 3),
                condition=condition,
                tables=format_list(deleting, 3),
                more=more * any(home.name != home.table for home in (host, *some) if home.deletes),
            )


def _hosts(homes: Iterable[Home]) -> Iterator[tuple[Home, list[Home]]]:
    """Yield each distinct location with the locations of other tables inside it, if a DROP of either deletes files."""
    at: dict[str, dict[str, Home]] = defaultdict(dict)
    within: dict[str, list[Home]] = defaultdict(list)
    for home in sorted(
        (home for home in homes if home.location), key=lambda item: (not item.deletes, "/" in item.name)
    ):
        folder = on_any_hdfs(home.location).rstrip("/")
        if home.deletes or folder not in at:
            at[folder].setdefault(address_of(home.location), home)
        while "/" in folder:
            within[folder].append(home)
            folder = folder.rpartition("/")[0]
    for folder, hosts in at.items():
        for host in hosts.values():
            yield host, [home for home in within[folder] if home.table != host.table and (host.deletes or home.deletes)]
