"""Find directories with many small files. Every file costs the NameNode the same memory, whatever its size."""

from __future__ import annotations

from collections import deque
from collections.abc import Callable, Sequence
from dataclasses import dataclass, field

from bdops.components.hdfs.operations.usage.throttle import ThrottledNameNode, child_path
from bdops.core.report import Column, Report, Table
from bdops.core.units import format_list, format_size, plural
from bdops.errors import NotAuthorised

_COLUMNS = (
    Column("path"),
    Column("small", "small files"),
    Column("files"),
    Column("empty_directories", "empty directories"),
    Column("average_bytes", "average", "bytes"),
    Column("size_bytes", "size", "bytes", wide=True),
    Column("directories", wide=True),
    Column("complete", "all counted", "bool"),
)


@dataclass
class DirectoryCounts:
    """The counts of one directory so far, without the subdirectories that have their own row.

    `left` has the directories still to be listed, each with the name after which to continue. An empty directory has no
    row, and counts for its parent `above`.
    """

    path: str
    depth: int
    parent: DirectoryCounts | None = None
    empty_directories: int = 0
    small: int = 0
    files: int = 0
    size_bytes: int = 0
    directories: int = 0
    left: list[tuple[str, bytes]] = field(default_factory=list)
    forbidden: list[str] = field(default_factory=list)


def count_files(
    throttled: ThrottledNameNode, path: str, *, depth: int, small_bytes: int, on_progress: Callable[[int], None]
) -> list[DirectoryCounts]:
    """Count the directories down to `depth` below a path, until the time is up. `tell` receives the number of files
    seen.

    The directories take turns, one page each. Small ones thus finish early, and those left unfinished are the largest.
    An alphabetical walk would never reach the last ones.
    """
    folders = [DirectoryCounts(path, 0, left=[(path, b"")])]
    turns, seen = deque(folders), 0
    while turns and not throttled.is_over:
        folder = turns.popleft()
        directory, after = folder.left.pop()
        try:
            page, more = throttled.page(directory, after)
        except NotAuthorised:
            folder.forbidden.append(directory)
            page, more = {}, False
        else:
            if not page and not after and directory != path:
                (folder.parent if folder.parent and directory == folder.path else folder).empty_directories += 1
        if more:
            folder.left.append((directory, next(reversed(page))))
        for name, entry in page.items():
            if entry.kind == "file":
                seen += 1
                folder.files += 1
                folder.small += entry.size_bytes < small_bytes
                folder.size_bytes += entry.size_bytes
            elif entry.kind == "dir" and folder.depth < depth:
                inner = child_path(directory, name)
                folders.append(DirectoryCounts(inner, folder.depth + 1, parent=folder, left=[(inner, b"")]))
                turns.append(folders[-1])
            elif entry.kind == "dir":
                folder.directories += 1
                folder.left.append((child_path(directory, name), b""))
        if folder.left:
            turns.append(folder)
        on_progress(seen)
    return folders


def small_files_report(folders: Sequence[DirectoryCounts], *, small_bytes: int, top: int) -> Report:
    """Report the directories with the most small files and empty directories, which cost the NameNode the same."""
    rows = [
        {
            "path": f.path,
            "small": f.small,
            "files": f.files,
            "empty_directories": f.empty_directories,
            "average_bytes": f.size_bytes // f.files if f.files else None,
            "size_bytes": f.size_bytes,
            "directories": f.directories,
            "complete": not f.left and not f.forbidden,
        }
        for f in sorted(folders, key=lambda f: (-f.small - f.empty_directories, f.path))[:top]
        if f.small or f.empty_directories
    ]
    facts: dict[str, object] = {}
    if unfinished := sorted((f for f in folders if f.left), key=lambda f: -f.files - f.directories):
        facts["time was over"] = (
            f"{plural(len(unfinished), 'directory', 'directories')} may have more: "
            f"{format_list((f.path for f in unfinished), 3)}. "
            "Select one of them, or allow more time with --for 30m"
        )
    if forbidden := [path for f in folders for path in f.forbidden]:
        facts["may not be read"] = format_list(forbidden, 4)
    small, files = sum(f.small for f in folders), sum(f.files for f in folders)
    return Report(
        status="warning" if facts else "ok",
        summary=f"{small:,} of {files:,} files{' seen' if facts else ''} are smaller than {format_size(small_bytes)}",
        facts={**facts, "_complete": not facts},
        tables=(Table(name="folders", columns=_COLUMNS, rows=rows, empty=""),),
    )
