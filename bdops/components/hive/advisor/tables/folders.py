"""Finds contents of a table's directory that the metastore does not know about."""

from __future__ import annotations

import re
from collections.abc import Container, Iterable, Iterator, Mapping, Sequence, Set
from dataclasses import replace

from bdops.components.hive.advisor.tables import deltas, files, statements
from bdops.components.hive.advisor.tables.definition import redeclare
from bdops.components.hive.advisor.tables.facts import BITS, NULL_PARTITION, Part, Table, values_of
from bdops.components.hive.advisor.tables.listing import Entry, Folder
from bdops.components.hive.advisor.tables.note import Note
from bdops.components.hive.advisor.tables.paths import if_one_hdfs, is_within, on_any_hdfs, path_of
from bdops.core.units import format_list, format_size, plural

_UNESCAPED = r"""[^"#'*:=?\\{\[\]^]+"""
_ADD = "ADD PARTITION, each with its LOCATION"
"""Without a LOCATION, Hive looks for the rows of m=01 in m=1."""


def notes(table: Table, top: Folder | None, last: Folder | None) -> Iterator[str]:
    """`top` is the directory of the partitions. `last` has the files of the last partition or unpartitioned table."""
    for folder in filter(None, (top, last)):
        yield from _unfinished(table, folder)
    if top:
        yield from _partitions(table, top, last)
        yield from _passed_over(table, top)
    # A transactional table has subdirectories and empty files by design.
    if last and not table.transactional:
        yield from files.notes(table, last)
    elif last:
        yield from deltas.notes(table, last)


def _unfinished(table: Table, folder: Folder) -> Iterator[str]:
    if left := [entry for entry in folder.entries if entry.is_unfinished]:
        start, names = on_any_hdfs(folder.location), {candidate.name for candidate in left}
        firsts = {name: on_any_hdfs(at).removeprefix(start).partition("/")[0] for name, at in table.moved.items()}
        if inside := [name for name, first in firsts.items() if first in names]:
            yield Note(
                "partition_in_staging_directory",
                table=table.full_name,
                partitions=format_list(inside, 3),
                location=table.moved[inside[0]],
            )
            return
        oldest = min(left, key=lambda item: item.changed)
        size = "" if folder.unfinished_bytes is None else f" with {format_size(folder.unfinished_bytes)}"
        yield Note(
            "unfinished_writes",
            table=table.full_name,
            writes=plural(len(left), "unfinished write"),
            size=size,
            location=folder.location,
            oldest=oldest.name,
            day=oldest.changed,
        )


def _partitions(table: Table, top: Folder, last: Folder | None) -> Iterator[str]:
    """Compare partitions and directories by the first key. A partition's directory may legitimately be anywhere."""
    key, seen = next(iter(table.keys)), [entry for entry in top.entries if not entry.is_hidden]
    there = {values_of(e.name)[0]: e.name for e in seen if e.is_folder and e.name.startswith(f"{key}=")}
    known = {values_of(name)[0]: name for name in _known(table)}
    if new := sorted(there[value] for value in there.keys() - known.keys()):
        yield _unknown(table, top, new)
    below = last is None or path_of(last.location).startswith(f"{path_of(top.location)}/{key}=")
    expected = {values_of(name)[0]: name for name in _expected(table)}
    if below and (gone := sorted(expected[value] for value in expected.keys() - there.keys())):
        yield from _gone(table, top, gone)
    yield from _without_key_prefix(table, seen, there.keys(), known.keys())
    yield from _outside_partitions(table, top, seen)


def _without_key_prefix(table: Table, seen: Sequence[Entry], there: Set[str], known: Set[str]) -> Iterator[str]:
    key = next(iter(table.keys))
    odd = [entry.name for entry in seen if entry.is_folder and not entry.name.startswith(f"{key}=")]
    is_gone = any(part.unreadable for part in table.parts[-1:])
    if is_gone and (same := [name for name in odd if name in known and name not in there]):
        way = f"rename each to begin with `{key}=`" if table.is_full_acid else "SET LOCATION of each partition"
        yield Note("directories_named_by_value", table=table.full_name, names=format_list(same, 3), repair=way)
    # If all partitions have directories with other names, that is deliberate.
    elif odd and (there or not known):
        yield Note("directories_without_key", table=table.full_name, key=key, names=format_list(odd, 3))


def _outside_partitions(table: Table, top: Folder, seen: Sequence[Entry]) -> Iterator[str]:
    if misnamed := [stray.name for stray in top.strays if stray.is_folder and not _has_its_key(table, stray)]:
        pattern = "/".join(f"{key}=..." for key in table.keys)
        yield Note("misnamed_directories", table=table.full_name, pattern=pattern, names=format_list(misnamed, 3))
    if loose := [entry.name for entry in (*seen, *top.strays) if not entry.is_folder and entry.size_bytes]:
        # A compaction deletes what is moved into a transactional partition.
        where = (
            "to an external table, and INSERT from there"
            if table.transactional
            else "into the directory of its partition"
        )
        yield Note(
            "files_outside_partitions",
            table=table.full_name,
            files=plural(len(loose), "file"),
            names=format_list(loose, 3),
            where=where,
        )


def _passed_over(table: Table, top: Folder) -> Iterator[str]:
    there = {entry.name for entry in top.entries if entry.is_folder}
    if names := [name for name, own in table.other_storage.items() if own.location and name in there]:
        way = (
            "Both may have rows. Keep both and do not merge them. Reload missing rows from their source."
            if table.transactional
            else (
                "Both may have some of the right rows. MSCK does not change which is read. SET LOCATION of each "
                "partition does, and moves no file."
            )
        )
        at = {name: table.other_storage[name].location for name in names}
        if all(on_any_hdfs(at[name]) == on_any_hdfs(table.usual_folder(name)) for name in names):
            way = f"Only the address differs, so first check whether these are two directories at all. {way}"
        yield Note(
            "partition_directory_ignored",
            table=table.full_name,
            partitions=format_list(names, 3),
            location=at[names[0]],
            repair=way,
        )


def placed(table: Table) -> dict[str, str]:
    """Map each partition that is known to be inside the table's directory to its relative path."""
    locations = {part.name: table.folder_of(part.name) for part in table.parts if part.name not in table.unlocated}
    start = len(path_of(table.location)) + 1
    return {name: path_of(at)[start:] for name, at in locations.items() if is_within(at, table.location)}


def overlap(table: Table, paths: Mapping[str, str]) -> str | None:
    """Return a note if a partition reads the table's own directory, or part of one that MSCK would add."""
    for name, path in paths.items():
        keys = [part.partition("=")[0] for part in path.split("/")]
        is_anothers = path.startswith(f"{name.partition('=')[0]}=") and path.split("/")[0] != name.split("/")[0]
        if not path or (is_anothers and keys != list(table.keys)):
            return Note(
                "partition_overlaps_others", name=name, table=table.full_name, location=table.location, path=path
            )
    for name, location in table.moved.items():
        here = on_any_hdfs(location)
        is_inside = here.startswith(on_any_hdfs(table.location)) and here != on_any_hdfs(table.usual_folder(name))
        if is_inside and (condition := if_one_hdfs(location, table.location)):
            return Note(
                "partition_may_overlap", name=name, table=table.full_name, location=location, condition=condition
            )
    return None


def by_folders(table: Table, paths: Mapping[str, str], there: Container[str]) -> Table:
    """Set `folder_names`: m=1 may be stored in m=01, and a renamed partition under its old name."""
    keys = list(table.keys)
    alike = {name: path for name, path in paths.items() if [part.partition("=")[0] for part in path.split("/")] == keys}
    return replace(table, folder_names={name: path for name, path in alike.items() if path in there})


def _known(table: Table) -> list[str]:
    """Return the partitions by the names of their directories."""
    return [table.folder_names.get(name, name) for name in table.partitions]


def nested(table: Table, top: Folder, leaves: Iterable[Entry], above: str = "") -> Iterator[str]:
    """Check a table with several keys. `leaves` are the last key's directories, within `above` if that is given."""
    firsts = {name.partition("/")[0] for name in _known(table)} & {entry.name for entry in top.entries}

    def by_values(names: Iterable[str]) -> dict[tuple[str, ...], str]:
        # `_partitions` reports the others.
        return {values_of(name): name for name in names if name.startswith(above) and name.partition("/")[0] in firsts}

    there, known = by_values(leave.name for leave in leaves if leave.is_folder), by_values(_known(table))
    if new := sorted(there[values] for values in there.keys() - known.keys()):
        yield _unknown(table, top, new)
    if there and (gone := sorted(known[values] for values in by_values(_expected(table)).keys() - there.keys())):
        yield from _gone(table, top, gone)
    if above:
        yield Note("too_many_directories", table=table.full_name, above=above)


def _expected(table: Table) -> list[str]:
    """Return the partitions that should have a directory in the table's, unlike those found elsewhere or cut off."""
    candidates = (part for part in table.parts if part.name in table.moved and part.on_disk and not part.unreadable)
    elsewhere = {part.name for part in (*candidates, *table.cut_off)}
    return [name for name in _known(table) if name not in elsewhere]


def _gone(table: Table, top: Folder, absent: Sequence[str]) -> Iterator[str]:
    moved = {part.name for part in table.parts if part.name in table.moved and not part.unreadable}
    if unseen := [name for name in absent if name in moved]:
        yield Note(
            "own_locations_not_checked",
            table=table.full_name,
            partitions=format_list(unseen, 3),
            location=table.moved[unseen[0]],
        )
    if not (gone := [name for name in absent if name not in moved]):
        return
    drop = ", or drop the partition" + ". Check each one first, because a DROP can delete its files" * (len(gone) > 1)
    if not statements.can_drop(table, *(Part(name=name) for name in gone)):
        drop = ". A DROP may hit another partition, as m=1 for m=01"
    note = Note(
        "partitions_without_directory",
        table=table.full_name,
        location=top.location,
        partitions=format_list(gone, 3),
        describe=statements.describe(table, Part(name=gone[0])),
        drop=drop,
    )
    yield note.followed_by(deltas.HOW_BACK if table.transactional else None)


def strays(table: Table, top: Folder, below: Sequence[Entry] | None, absent: Iterable[str]) -> tuple[Entry, ...]:
    """Return the files, misnamed directories and empty directories among `below`, the levels above the last key.

    A partition that is `absent` from its usual directory may be stored above it, so nothing near it counts as a stray.
    """
    near = {name.partition("/")[0] for name in absent}
    read = tuple(f"{on_any_hdfs(at).rstrip('/')}/" for at in table.moved.values())
    seen = [entry for entry in below or () if "/." not in entry.name and "/_" not in entry.name]
    parents = {entry.name.rpartition("/")[0] for entry in seen}

    def is_stray(item: Entry) -> bool:
        depth = item.name.count("/")
        if not _has_its_key(table, item):
            return depth > 0
        return depth < len(table.keys) - 1 and item.name not in parents

    start = on_any_hdfs(top.location).rstrip("/")
    entries = filter(is_stray, (*top.entries, *seen) if below else ())
    return tuple(
        candidate
        for candidate in entries
        if candidate.name.partition("/")[0] not in near and not f"{start}/{candidate.name}/".startswith(read)
    )


def _has_its_key(table: Table, entry: Entry) -> bool:
    """Return whether the entry is a directory that is named by the partition key of its level."""
    *above, name = entry.name.split("/")
    return entry.is_folder and name.lower().startswith(f"{list(table.keys)[len(above)]}=")


def _unknown(table: Table, top: Folder, new: Sequence[str]) -> str:
    values = {"table": table.full_name, "directories": plural(len(new), "directory", "directories")}
    values |= {"names": format_list(new, 3), "repair": statements.add_folders(table)}
    if table.transactional:
        return Note("acid_directories_without_partition", **values)
    return Note("directories_without_partition", **values).followed_by(*_msck_problems(table, top, new))


def _msck_problems(table: Table, top: Folder, new: Sequence[str]) -> Iterator[str]:
    if twins := _one_number_twice(table, new):
        yield (
            f"But {format_list(twins, 3)} are one partition to Hive, so MSCK fails or misses one. "
            f"To read them all, {redeclare(table, ' with STRING keys')}."
        )
        return
    nulls = [f"{key}={NULL_PARTITION}" for key, kind in table.keys.items() if kind.endswith("int")]
    if any(null in name for null in nulls for name in new):  # HIVE-28654
        yield f"Hive 4.0's MSCK fails on the directory for NULLs of a number, so add the others by {_ADD}."
    elif refused := [name for name in new if _is_refused(table, name)]:
        yield (
            f"But MSCK fails on {format_list(refused, 3)}, and then adds none. Move such directories out of the table "
            f"first, or add the others by {_ADD}."
        )
    elif any("%" in name for name in new):
        yield "MSCK can refuse a name with `%`, and then adds none. Add those first, by ADD PARTITION."
    others = (entry for entry in top.entries if not (entry.is_hidden or _has_its_key(table, entry)))
    if obstacles := [entry.name for entry in (*others, *top.strays)]:
        yield (
            f"MSCK fails on {format_list(obstacles, 3)}. "
            "It skips such files and directories after `SET hive.msck.path.validation=skip`."
        )


def _is_refused(table: Table, name: str) -> bool:
    """MSCK in Hive 4.0.1 refuses a value that is empty, has an unescaped special character, or is an invalid number."""
    values = zip(table.keys.values(), (pair.partition("=")[2] for pair in name.split("/")), strict=False)
    return not all(_is_taken(kind, value) for kind, value in values)


def _is_taken(kind: str, value: str) -> bool:
    if kind in BITS:
        most = 1 << max(BITS[kind], BITS["int"])  # MSCK reads the smaller types as INT.
        return bool(re.fullmatch(r"[+-]?[0-9]{1,30}", value)) and -most <= int(value) < most
    is_decimal = kind.startswith("decimal") and value != NULL_PARTITION
    return bool(re.fullmatch(r"[0-9.eE+-]+" if is_decimal else _UNESCAPED, value))


def _one_number_twice(table: Table, new: Sequence[str]) -> list[str]:
    """Return a partition or new directory, and a new directory that differs only by leading zeros in an integer key."""

    def cast(name: str) -> tuple[str, ...]:
        pairs = zip(table.keys.values(), values_of(name), strict=False)
        return tuple(value.lstrip("0") if kind in BITS else value for kind, value in pairs)

    seen = {cast(name): name for name in _known(table)}
    for name in new:
        if (first := seen.setdefault(cast(name), name)) != name:
            return [first, name]
    return []
