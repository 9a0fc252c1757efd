"""What lies in a table's folder that the metastore does not know of. Pure."""

from __future__ import annotations

import re
from collections.abc import Container, Iterable, Iterator, Mapping, Sequence
from dataclasses import replace

from bdops.components.hive.tables import deltas, files, statements
from bdops.components.hive.tables.definition import declare_anew
from bdops.components.hive.tables.facts import BITS, NULL_PARTITION, Part, Table, values_of
from bdops.components.hive.tables.listing import Entry, Folder
from bdops.components.hive.tables.paths import if_one_hdfs, is_within, on_any_hdfs, path_of
from bdops.core.units import format_list, format_size, plural

_UNESCAPED = r"""[^"#'*:=?\\{\[\]^]+"""
_ADD = "ADD PARTITION, each with its LOCATION"
"""Without that, the rows in m=01 are looked for in m=1."""


def notes(table: Table, top: Folder | None, last: Folder | None) -> Iterator[str]:
    """`top` is the folder that has the partitions. `last` has the files: that of the last partition, or the table's."""
    for folder in filter(None, (top, last)):
        yield from _unfinished(table, folder)
    if top:
        yield from _partitions(table, top, last)
        yield from _passed_over(table, top)
    # A transactional table has folders and empty files by design.
    if last and not table.transactional:
        yield from files.notes(table, last)
    elif last:
        yield from deltas.notes(table, last)


def _unfinished(table: Table, folder: Folder) -> Iterator[str]:
    if left := [entry for entry in folder.entries if entry.is_unfinished]:
        start, names = on_any_hdfs(folder.location), {one.name for one in left}
        firsts = {name: on_any_hdfs(at).removeprefix(start).partition("/")[0] for name, at in table.moved.items()}
        if inside := [name for name, first in firsts.items() if first in names]:
            yield (
                f"{table.full_name} reads {format_list(inside, 3)} in the folder of an unfinished write, such as "
                f"{table.moved[inside[0]]}. Do not delete it. The next job may do so: copy these rows elsewhere now"
            )
            return
        oldest = min(left, key=lambda one: one.changed)
        size = "" if folder.unfinished_bytes is None else f" with {format_size(folder.unfinished_bytes)}"
        yield (
            f"{table.full_name} has {plural(len(left), 'unfinished write')}{size} in {folder.location}. The oldest is "
            f"{oldest.name}, of {oldest.changed}. No query reads them through this table. "
            "A write that runs has such a folder, and one that was killed leaves it. "
            "Delete only those that are older than every job that writes this table. "
            "Are rows missing after a failed overwrite? Then keep them all: they may have the only copy"
        )


def _partitions(table: Table, top: Folder, last: Folder | None) -> Iterator[str]:
    """By the first key only. A partition may have its folder anywhere, so this tells what to check."""
    key, seen = next(iter(table.keys)), [entry for entry in top.entries if not entry.is_hidden]
    there = {values_of(one.name)[0]: one.name for one in seen if one.is_folder and one.name.startswith(f"{key}=")}
    known = {values_of(name)[0]: name for name in _known(table)}
    if new := sorted(there[value] for value in there.keys() - known.keys()):
        yield _unknown(table, top, new)
    below = last is None or path_of(last.location).startswith(f"{path_of(top.location)}/{key}=")
    expected = {values_of(name)[0]: name for name in _expected(table)}
    if below and (gone := sorted(expected[value] for value in expected.keys() - there.keys())):
        yield from _gone(table, top, gone)
    odd = [one.name for one in seen if one.is_folder and not one.name.startswith(f"{key}=")]
    is_gone = any(part.unreadable for part in table.parts[-1:])
    if is_gone and (same := [name for name in odd if name in known and name not in there]):
        way = f"rename each to begin with `{key}=`" if table.is_full_acid else "SET LOCATION of each partition"
        yield (
            f"{table.full_name} has folders that are named as partitions whose own are missing: "
            f"{format_list(same, 3)}. "
            f"Are their rows there? Then {way}, and drop none"
        )
    # Where all partitions have folders of other names, somebody has meant it.
    elif odd and (there or not known):
        yield (
            f"{table.full_name} has folders whose names do not begin with `{key}=`: {format_list(odd, 3)}. Hive reads "
            "such a folder only as the LOCATION of a partition, and MSCK may fail on it"
        )
    if misnamed := [stray.name for stray in top.strays if stray.is_folder and not _has_its_key(table, stray)]:
        yield (
            f"{table.full_name} has folders that are not named as {'/'.join(f'{one}=...' for one in table.keys)}: "
            f"{format_list(misnamed, 3)}. Hive reads such a folder only as the LOCATION of a partition"
        )
    if loose := [one.name for one in (*seen, *top.strays) if not one.is_folder and one.size_bytes]:
        # A compaction deletes what is moved into a transactional partition.
        where = (
            "to an external table, and INSERT from there" if table.transactional else "into the folder of its partition"
        )
        yield (
            f"{table.full_name} has {plural(len(loose), 'file')} beside its partitions, which no query reads: "
            f"{format_list(loose, 3)}. If a file has missing rows in the table's format, move it {where}"
        )


def _passed_over(table: Table, top: Folder) -> Iterator[str]:
    there = {entry.name for entry in top.entries if entry.is_folder}
    if names := [name for name, own in table.other_storage.items() if own.location and name in there]:
        way = (
            "Both may have rows. Keep both, and do not merge them: load missing rows again from their source"
            if table.transactional
            else "Which has the right rows? Both may have some. MSCK does not change that. SET LOCATION of each "
            "partition does, and moves no file"
        )
        at = {name: table.other_storage[name].location for name in names}
        if all(on_any_hdfs(at[name]) == on_any_hdfs(table.usual_folder(name)) for name in names):
            way = f"Only the address differs, so first see whether these are two folders at all. {way}"
        yield (
            f"{table.full_name} reads {format_list(names, 3)} elsewhere, as in {at[names[0]]}, "
            f"and not in the table's own folder of that name. {way}"
        )


def placed(table: Table) -> dict[str, str]:
    """The partitions that are known to lie in the table's folder, each with its path from there."""
    locations = {part.name: table.folder_of(part.name) for part in table.parts if part.name not in table.unlocated}
    start = len(path_of(table.location)) + 1
    return {name: path_of(at)[start:] for name, at in locations.items() if is_within(at, table.location)}


def overlap(table: Table, paths: Mapping[str, str]) -> str | None:
    """The note for a partition that reads the table's own folder, or a part of one that MSCK would add."""
    for name, path in paths.items():
        keys = [one.partition("=")[0] for one in path.split("/")]
        is_anothers = path.startswith(f"{name.partition('=')[0]}=") and path.split("/")[0] != name.split("/")[0]
        if not path or (is_anothers and keys != list(table.keys)):
            return (
                f"the partition {name} of {table.full_name} reads {table.location}/{path}. So its folders were not "
                f"compared with its partitions. It reads all folders below too, so MSCK or ADD PARTITION there can "
                "double rows. Put new data outside that folder, and name it as the LOCATION in ADD PARTITION"
            )
    for name, location in table.moved.items():
        here = on_any_hdfs(location)
        is_inside = here.startswith(on_any_hdfs(table.location)) and here != on_any_hdfs(table.usual_folder(name))
        if is_inside and (condition := if_one_hdfs(location, table.location)):
            return (
                f"the partition {name} of {table.full_name} reads {location}. That is in the table's folder"
                f"{condition}. So its folders were not compared with its partitions. MSCK can double rows here"
            )
    return None


def by_folders(table: Table, paths: Mapping[str, str], there: Container[str]) -> Table:
    """With its `folder_names`: m=1 may lie in m=01, and a renamed partition under its old name."""
    keys = list(table.keys)
    alike = {name: path for name, path in paths.items() if [one.partition("=")[0] for one in path.split("/")] == keys}
    return replace(table, folder_names={name: path for name, path in alike.items() if path in there})


def _known(table: Table) -> list[str]:
    """Its partitions, named as their folders are."""
    return [table.folder_names.get(name, name) for name in table.partitions]


def nested(table: Table, top: Folder, leaves: Iterable[Entry], above: str = "") -> Iterator[str]:
    """Of a table with several keys. `leaves` are the folders of its last key, within `above` if that is given."""
    firsts = {name.partition("/")[0] for name in _known(table)} & {entry.name for entry in top.entries}

    def by_values(names: Iterable[str]) -> dict[tuple[str, ...], str]:
        # `_partitions` tells of the others.
        return {values_of(name): name for name in names if name.startswith(above) and name.partition("/")[0] in firsts}

    there, known = by_values(leave.name for leave in leaves if leave.is_folder), by_values(_known(table))
    if new := sorted(there[values] for values in there.keys() - known.keys()):
        yield _unknown(table, top, new)
    if there and (gone := sorted(known[values] for values in by_values(_expected(table)).keys() - there.keys())):
        yield from _gone(table, top, gone)
    if above:
        yield f"{table.full_name} has too many folders to list: below its first key, only {above} was compared"


def _expected(table: Table) -> list[str]:
    """The partitions whose folder is missed in the table's: not those that were found elsewhere, or are cut off."""
    found = (part for part in table.parts if part.name in table.moved and part.on_disk and not part.unreadable)
    elsewhere = {part.name for part in (*found, *table.cut_off)}
    return [name for name in _known(table) if name not in elsewhere]


def _gone(table: Table, top: Folder, absent: Sequence[str]) -> Iterator[str]:
    moved = {part.name for part in table.parts if part.name in table.moved and not part.unreadable}
    if unseen := [name for name in absent if name in moved]:
        yield (
            f"{table.full_name} has partitions with a LOCATION of their own that bdops did not look at: "
            f"{format_list(unseen, 3)}. Are rows missing? Then check that these are there, such as "
            f"{table.moved[unseen[0]]}"
        )
    if not (gone := [name for name in absent if name not in moved]):
        return
    drop = ", or drop the partition" + ". Look at each one first: a DROP can delete its files" * (len(gone) > 1)
    if not statements.can_drop(table, *(Part(name=name) for name in gone)):
        drop = ". A DROP may hit another partition, as m=1 for m=01"
    yield (
        f"{table.full_name} has partitions without a folder in {top.location}: {format_list(gone, 3)}. Their files "
        f"were deleted, or lie elsewhere. See the location in {statements.describe(table, Part(name=gone[0]))}. "
        f"If nothing is there, reads can fail: bring the files back{drop}"
        + f". {deltas.HOW_BACK}"
        * table.transactional
    )


def strays(table: Table, top: Folder, below: Sequence[Entry] | None, absent: Iterable[str]) -> tuple[Entry, ...]:
    """Of `below`, which is all in the folders of each key but the last: files, other folders, and empty ones.

    A partition that is `absent` from the folder of its name may lie above that. So nothing near it is a stray.
    """
    near = {name.partition("/")[0] for name in absent}
    read = tuple(f"{on_any_hdfs(at).rstrip('/')}/" for at in table.moved.values())
    seen = [one for one in below or () if "/." not in one.name and "/_" not in one.name]
    parents = {one.name.rpartition("/")[0] for one in seen}

    def is_stray(one: Entry) -> bool:
        depth = one.name.count("/")
        if not _has_its_key(table, one):
            return depth > 0
        return depth < len(table.keys) - 1 and one.name not in parents

    start = on_any_hdfs(top.location).rstrip("/")
    found = filter(is_stray, (*top.entries, *seen) if below else ())
    return tuple(
        one for one in found if one.name.partition("/")[0] not in near and not f"{start}/{one.name}/".startswith(read)
    )


def _has_its_key(table: Table, entry: Entry) -> bool:
    """Whether it is a folder that is named by the key of its level."""
    *above, name = entry.name.split("/")
    return entry.is_folder and name.lower().startswith(f"{list(table.keys)[len(above)]}=")


def _unknown(table: Table, top: Folder, new: Sequence[str]) -> str:
    said = (
        f"{table.full_name} has {plural(len(new), 'folder')} without a partition, which no query reads: "
        f"{format_list(new, 3)}."
    )
    if table.transactional:
        return (
            f"{said} A write or a DROP can leave such a folder. Did another program put plain files there? "
            "Then move it out to an external table, and INSERT from there: after MSCK, a compaction can delete them "
            f"unread. For bases and deltas, copy the folder before you run {statements.add_folders(table)}, and "
            "compare the rows afterwards. With those of another table, that can fail, miss rows or show deleted ones: "
            "use EXPORT and IMPORT"
        )
    nulls = [f"{key}={NULL_PARTITION}" for key, kind in table.keys.items() if kind.endswith("int")]
    # HIVE-28654
    fails = any(null in name for null in nulls for name in new)
    instead = f". Hive 4.0's MSCK fails on the folder for NULLs of a number: add the others by {_ADD}" * fails
    if not fails and any("%" in name for name in new):
        instead = ". MSCK can refuse a name with `%`, and then adds none: add those first, by ADD PARTITION"
    if not fails and (odd := [name for name in new if _is_refused(table, name)]):
        instead = (
            f". But MSCK fails on {format_list(odd, 3)}, and then adds none. Move such folders out of the table first, "
            f"or add the others by {_ADD}"
        )
    others = (entry for entry in top.entries if not (entry.is_hidden or _has_its_key(table, entry)))
    if in_the_way := [one.name for one in (*others, *top.strays)]:
        instead += (
            f". MSCK fails on {format_list(in_the_way, 3)}. "
            "It passes over such files and folders after `SET hive.msck.path.validation=skip`"
        )
    if twins := _one_number_twice(table, new):
        instead = (
            f". But {format_list(twins, 3)} are one partition to Hive, so MSCK fails or misses one. "
            f"To read them all, {declare_anew(table, ' with STRING keys')}"
        )
    return (
        f"{said} New data needs {statements.add_folders(table)}. That also brings back partitions "
        f"that were dropped on purpose, or that a failed write left{instead}"
    )


def _is_refused(table: Table, name: str) -> bool:
    """By MSCK of Hive 4.0.1: a value is empty, has a sign that Hive would have escaped, or is not a key's number."""
    values = zip(table.keys.values(), (pair.partition("=")[2] for pair in name.split("/")), strict=False)
    return not all(_is_taken(kind, value) for kind, value in values)


def _is_taken(kind: str, value: str) -> bool:
    if kind in BITS:
        most = 1 << max(BITS[kind], BITS["int"])  # MSCK reads the smaller types as an INT.
        return bool(re.fullmatch(r"[+-]?[0-9]{1,30}", value)) and -most <= int(value) < most
    is_decimal = kind.startswith("decimal") and value != NULL_PARTITION
    return bool(re.fullmatch(r"[0-9.eE+-]+" if is_decimal else _UNESCAPED, value))


def _one_number_twice(table: Table, new: Sequence[str]) -> list[str]:
    """A new folder, after a partition or another new one that differs only by leading zeros in an integer key."""

    def cast(name: str) -> tuple[str, ...]:
        pairs = zip(table.keys.values(), values_of(name), strict=False)
        return tuple(value.lstrip("0") if kind in BITS else value for kind, value in pairs)

    seen = {cast(name): name for name in _known(table)}
    for name in new:
        if (first := seen.setdefault(cast(name), name)) != name:
            return [first, name]
    return []
