"""Parses the output of `dfs -ls`, `dfs -du` and `dfs -count`."""

from __future__ import annotations

import re
from collections.abc import Collection, Iterable, Sequence
from dataclasses import dataclass, field, replace
from pathlib import PurePosixPath

from bdops.components.hive.advisor.tables.facts import Part
from bdops.components.hive.advisor.tables.paths import path_of

_LINE = re.compile(r"([-d])\S{9,10} +\S+ +.+? +(\d+) ((\d{4}-\d\d-\d\d) \d\d:\d\d) (.+)")
_WRITES = re.compile(r"(?:base|(?:delete_)?delta_(\d+))_(-?\d+)(_\d+)?")
_WORK = (".hive-staging", ".spark-staging", "_temporary", "_tmp.", "_SCRATCH", "_DYN", ".distcp.tmp")
"""The name prefixes of unfinished output from Hive, Spark, MapReduce, HCatalog and DistCp."""


@dataclass(frozen=True, slots=True, kw_only=True)
class Entry:
    """A file or directory. `changed` is a date in HiveServer2's time zone, and `changed_at` adds hour and minute."""

    name: str
    is_folder: bool = False
    size_bytes: int = 0
    changed: str = ""
    changed_at: str = field(default="", compare=False)

    @property
    def is_hidden(self) -> bool:
        """Whether Hive ignores the entry."""
        return self.name.startswith((".", "_"))

    @property
    def ending(self) -> str:
        return PurePosixPath(self.name).suffix.lower()

    @property
    def span(self) -> tuple[int, int] | None:
        """The first and last write ID of a delta. A base starts at 0, and a base of converted files ends below 0."""
        match = _WRITES.match(self.name)
        return (int(match[1] or 0), int(match[2])) if match else None

    @property
    def is_of_a_statement(self) -> bool:
        """Whether this delta has a statement ID. One MERGE or UNION ALL writes several, and a compaction none."""
        match = _WRITES.match(self.name)
        return bool(match and match[3])

    @property
    def is_unfinished(self) -> bool:
        return self.name.startswith(_WORK)


@dataclass(frozen=True, slots=True, kw_only=True)
class Folder:
    """One level of a directory. `unfinished_bytes` is the size of its unfinished entries, or None if unknown.

    `strays` are entries between it and its partitions that belong to none. Their names are relative paths.
    """

    location: str
    entries: tuple[Entry, ...]
    unfinished_bytes: int | None = None
    strays: tuple[Entry, ...] = ()

    @property
    def read(self) -> tuple[int, int] | None:
        """The count and size of the files that queries read, or None if some are in subdirectories."""
        seen = [entry for entry in self.entries if not entry.is_hidden]
        return None if any(entry.is_folder for entry in seen) else (len(seen), sum(entry.size_bytes for entry in seen))

    @property
    def is_one_write(self) -> bool:
        """Whether there is exactly one base or delta and nothing else, so that a compaction has nothing to do."""
        seen = [entry for entry in self.entries if not entry.is_hidden]
        return len(seen) == 1 and seen[0].is_folder and seen[0].name.startswith(("base_", "delta_"))

    @property
    def is_one_base(self) -> bool:
        return self.is_one_write and self.has_base

    @property
    def writes(self) -> dict[str, int]:
        """The last write ID of each base and delta, by name."""
        matches = {entry.name: _WRITES.match(entry.name.rpartition("/")[2]) for entry in self.entries}
        return {name: int(write[2]) for name, write in matches.items() if write and write[2].isdecimal()}

    @property
    def last_compacted(self) -> tuple[int, str] | None:
        """The transaction of the newest compaction, and the directory that it wrote (HIVE-20823)."""
        return max(((int(id[1]), name) for name in self.writes if (id := re.search(r"_v(\d+)$", name))), default=None)

    @property
    def has_base(self) -> bool:
        return any(entry.name.startswith("base_") for entry in self.entries)

    @property
    def unmerged(self) -> list[Entry]:
        """The deltas that Hive reads, because no base or merged delta covers their writes (AcidUtils.getAcidState)."""
        kept_entries, reached = set(), 0
        for first, last in sorted(
            {entry.span for entry in self.entries if entry.span}, key=lambda span: (span[0], -span[1])
        ):
            if first and last > reached:
                kept_entries.add((first, last))
            reached = max(reached, last)
        deltas = [entry for entry in self.entries if entry.span in kept_entries]
        merged = {delta.span for delta in deltas if not delta.is_of_a_statement}
        return [delta for delta in deltas if not (delta.is_of_a_statement and delta.span in merged)]

    @property
    def replaced(self) -> set[str]:
        """The names of the entries that a base or merged delta supersedes. Hive does not read them."""
        bases = sorted(
            (entry.span, entry.name) for entry in self.entries if entry.span and entry.name.startswith("base_")
        )
        read = {delta.name for delta in self.unmerged} | {name for _, name in bases[-1:]}
        return {entry.name for entry in self.entries if entry.span or bases} - read

    @property
    def is_uncleaned(self) -> bool:
        """Whether a compaction has merged all deltas but the old ones still exist.

        Names show this only since Hive 4.
        """
        writes, left = self.writes, self.unmerged
        bases = [id for name, id in writes.items() if re.fullmatch(r"base_\d+_v\d+", name)]
        if not left:
            return len(writes) > 1 and max(writes.values()) in bases
        is_merged = all(re.search(r"_v\d+$", entry.name) and not entry.is_of_a_statement for entry in left)
        is_one = len(left) == len({entry.name.partition("_")[0] for entry in left})
        return is_merged and is_one and sum("delta_" in name for name in writes) > len(left)

    def without(self, write_ids: Collection[int]) -> Folder:
        """Return the listing without the deltas of these single writes."""
        gone = {(id, id) for id in write_ids}
        return replace(self, entries=tuple(entry for entry in self.entries if entry.span not in gone))


def entries_in(rows: Iterable[Sequence[str | None]], location: str, *, recursive: bool = False) -> tuple[Entry, ...]:
    """Parse `dfs -ls`, skipping lines of other directories, because all sessions print through one stream.

    In a `recursive` listing, a name is the path below `location`.
    """
    entries, start = [], f"{path_of(location)}/"
    for line in filter(None, (_LINE.fullmatch(row[0] or "") for row in rows)):
        before, _, name = path_of(line[5]).partition(start)
        if not before and (recursive or "/" not in name):
            entries.append(
                Entry(name=name, is_folder=line[1] == "d", size_bytes=int(line[2]), changed=line[4], changed_at=line[3])
            )
    return tuple(entries)


def is_lost(listing: Folder, part: Part) -> bool:
    """Return whether the listing is empty although files were counted, because another session got its lines."""
    return not listing.entries and bool(part.on_disk and part.known_bytes)


def is_whole(below: Sequence[Entry], top: Folder, part: Part) -> bool:
    """Check a recursive listing by its total size. It has no entry count that would reveal lost lines."""
    size = sum(entry.size_bytes for entry in below if not entry.is_folder)
    return not top.entries or (part.on_disk is not None and size >= part.known_bytes)


def bytes_in(rows: Iterable[Sequence[str | None]], location: str) -> int | None:
    """Return the sum of `dfs -du -s`, without replication."""
    lines = ((row[0] or "").split(maxsplit=1) for row in rows)
    sizes = [int(line[0]) for line in lines if line and line[0].isdecimal() and path_of(location) in line[-1]]
    return sum(sizes) if sizes else None


def counts_in(rows: Iterable[Sequence[str | None]], location: str) -> tuple[int, int] | None:
    """Return the file count and size from `dfs -count`."""
    lines = (re.fullmatch(r" *\d+ +(\d+) +(\d+) (.+)", row[0] or "") for row in rows)
    own = [line for line in lines if line and f"{path_of(line[3])}/".startswith(f"{path_of(location)}/")]
    return (sum(int(line[1]) for line in own), sum(int(line[2]) for line in own)) if own else None
