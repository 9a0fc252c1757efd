"""Compare a snapshot with the live directory, page by page, to find what is missing and what differs."""

from __future__ import annotations

from collections.abc import Callable, Iterator
from dataclasses import dataclass, field

from bdops.components.hdfs.snapshots.calls import Entry
from bdops.errors import UsageError

MAX_MISSING = 20_000
NAMED = 20

Entries = Callable[[str], Iterator[tuple[bytes, Entry]]]
"""A function that yields a directory's entries in the byte order of their names."""


@dataclass(slots=True)
class Missing:
    """The result of a comparison. `lost` are the topmost missing paths (relative; "" for everything) and their entries.

    `differing` counts the paths that exist but differ. The first are `named`, and the requested ones are in `wanted`.
    """

    lost: list[tuple[str, Entry]] = field(default_factory=list)
    same: int = 0
    differing: int = 0
    named: list[str] = field(default_factory=list)
    wanted: dict[str, Entry] = field(default_factory=dict)


def find_missing(snapshot: Entries, live: Entries, wanted: frozenset[str] = frozenset()) -> Missing:
    """Find what the snapshot has and the live directory lacks.

    `wanted` are relative paths of files to return even if a different live file exists. Raises UsageError when too much
    is missing to restore it piece by piece.
    """
    result = Missing()
    folders = [""]
    while folders:
        folder = folders.pop()
        for name, saved, current in _pair_entries(snapshot(folder), live(folder)):
            path = f"{folder}/{name.decode('utf-8', 'replace')}".lstrip("/")
            if current is None:
                result.lost.append((path, saved))
                if len(result.lost) > MAX_MISSING:
                    raise UsageError(
                        f"more than {MAX_MISSING:,} files and directories are missing",
                        hint="Restore to a new directory with --to DIR and rename it, or select a smaller --path.",
                    )
            elif saved.kind == current.kind == "dir":
                folders.append(path)
            elif is_same(saved, current):
                result.same += 1
            else:
                result.differing += 1
                if path in wanted and saved.kind == current.kind == "file":
                    result.wanted[path] = saved
                elif len(result.named) < NAMED:
                    result.named.append(path)
    return result


def is_same(snapshot: Entry, live: Entry) -> bool:
    """Return whether a live file is the snapshot's file, or a copy with the same length and modification time."""
    return (snapshot.kind, snapshot.size_bytes, snapshot.modified_ms) == (live.kind, live.size_bytes, live.modified_ms)


def _pair_entries(
    snapshot: Iterator[tuple[bytes, Entry]], live: Iterator[tuple[bytes, Entry]]
) -> Iterator[tuple[bytes, Entry, Entry | None]]:
    """Pair each snapshot entry with the live entry of the same name."""
    other = next(live, None)
    for name, entry in snapshot:
        while other is not None and other[0] < name:
            other = next(live, None)
        yield name, entry, other[1] if other is not None and other[0] == name else None
