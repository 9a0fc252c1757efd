"""Reads a table's directory listings and first rows through HiveServer2."""

from __future__ import annotations

from collections.abc import Iterator, Mapping, Sequence
from contextlib import suppress
from dataclasses import dataclass, replace
from typing import Any

from bdops.components.hive.advisor.tables import buckets, deltas, files, folders, lines, listing, sample, statements
from bdops.components.hive.advisor.tables.extended import is_unreadable_in, location_in, on_disk_in
from bdops.components.hive.advisor.tables.facts import Part, Table
from bdops.components.hive.advisor.tables.listing import Entry, Folder
from bdops.components.hive.advisor.tables.note import Note
from bdops.components.hive.advisor.tables.paths import is_hdfs
from bdops.components.hive.client.metastore import CallFailed, Metastore
from bdops.components.hive.client.server import Server, StatementFailed
from bdops.core.timeouts import request_timeout
from bdops.errors import BdopsError, Unreachable
from bdops.logs.text import shorten_line

MOST_LISTED, MOST_MEASURED, MOST_ABSENT = 20_000, 1000, 5
SAMPLE_S, NAMENODE_S = 30.0, 90.0
_NO_JOB = {"hive.fetch.task.conversion": "more", "hive.fetch.task.conversion.threshold": "-1"}
_NOT_ALLOWED = ("Permission denied", "Cannot modify", "Error applying statement specific", "No valid privileges")
ANSWER_S = 120.0
"""The minimum timeout for one response, which includes compiling a query."""


def is_cut_off(server: Server, address: str) -> bool:
    """Return whether this HiveServer2 cannot reach an HDFS. Hive otherwise reports that like a deleted directory."""
    if not is_hdfs(address) or not (statement := statements.show_root(address)):
        return False
    # `dfs` cannot be cancelled, and blocks its session while the NameNode does not respond.
    with suppress(BdopsError), Server(server.instance, timeout_s=NAMENODE_S) as own:
        try:
            return _fails(own, statement)
        except Unreachable:
            return True
    return False


def _fails(server: Server, dfs: str) -> bool:
    """Return whether the file system fails this statement. Hive gives a reason only if it rejects `dfs` itself."""
    try:
        server.execute(dfs)
    except StatementFailed as e:
        return e.message.endswith(": null")
    return False


def cut_off(address: str) -> str:
    """Return the message for an HDFS that `is_cut_off`."""
    return (
        f"HiveServer2 cannot read {address}. Its NameNode may be down or on standby, so run `bdops hdfs "
        "check`. The address may also be outdated, or HDFS may reject Hive's credentials"
    )


def with_read_files(server: Server, table: Table) -> Table:
    """Like `with_files`, but excludes hidden files if they may explain a difference from the statistics."""
    table, location = _with_files(server, table)
    last = table.parts[-1] if table.parts else Part()
    if not last.on_disk or last.on_disk == (last.files, last.size_bytes) or last.known_files > MOST_LISTED:
        return table
    folder = _folder(server, location) if table.has_files and not table.transactional else None
    return _without_hidden(server, table, folder) if folder and not listing.is_lost(folder, last) else table


def _without_hidden(server: Server, table: Table, last: Folder) -> Table:
    """Exclude hidden files, which Hive's own count includes."""
    has_hidden = not table.transactional and any(entry.is_hidden for entry in last.entries)
    counted = _counted(server, last) if has_hidden else last.read
    if not counted or not table.parts[-1].on_disk:
        return table
    return replace(table, parts=(*table.parts[:-1], replace(table.parts[-1], on_disk=counted)))


def with_files(server: Server, table: Table) -> Table:
    """Count the files of the last partition, where other programs write. This changes the session's database."""
    return _with_files(server, table)[0]


@dataclass(frozen=True, slots=True)
class Listed:
    """A table with `notes` on the contents of its directories.

    `is_whole` means that every requested directory could be listed. `has_all_writes` means that no limit excluded a
    partition from the search for unknown deltas.
    """

    table: Table
    notes: Sequence[str] = ()
    is_whole: bool = True
    has_all_writes: bool = True


def with_folders(server: Server, metastore: Metastore, table: Table) -> Listed:
    """Like `with_files`, but also list and check the table's directories."""
    if not table.has_files:
        return Listed(with_files(server, table))
    table, last = _with_last_listing(server, table)
    top = _folder(server, table.location) if table.keys and len(table.partitions) <= MOST_LISTED else None
    if top:
        listed = _check_partition_tree(server, metastore, table, top, last)
    else:
        notes = [*_unknown_deltas(metastore, table, [last]), *_check_unpartitioned(server, table, last)]
        listed = Listed(table, notes, is_whole=not table.keys)
    table = _without_hidden(server, listed.table, last) if last else listed.table
    # A missing directory gets its own note.
    has_last = bool(last or not table.parts or table.parts[-1].unreadable)
    return replace(listed, table=table, is_whole=listed.is_whole and has_last)


def _with_last_listing(server: Server, table: Table) -> tuple[Table, Folder | None]:
    table, last = with_last_folder(server, table)
    if not last:
        return table, None
    part = replace(table.parts[-1], compacted=last.is_one_base, uncleaned=last.is_uncleaned)
    return replace(table, parts=(*table.parts[:-1], replace(part, splittable=files.are_splittable(last)))), last


def _check_unpartitioned(server: Server, table: Table, last: Folder | None) -> Iterator[str]:
    """Check a table without a listing of its partition directories."""
    if overlap := folders.overlap(table, {}):
        yield overlap
    yield from folders.notes(folders.by_folders(table, {}, ()), None, last)
    yield from _inside_deltas(server, table, last)


def _check_partition_tree(
    server: Server, metastore: Metastore, table: Table, top: Folder, last: Folder | None
) -> Listed:
    is_nested = len(table.keys) > 1 and bool(table.partitions)
    above, leaves = _leaves(server, table, top) if is_nested else ("", None)
    existing = {entry.name for entry in leaves or top.entries}
    absent = [name for name in table.partitions if name.startswith(above) and name not in existing]
    paths = folders.placed(table)
    table = _with_absent(server, table, top, paths)
    named, overlap = folders.by_folders(table, paths, existing), folders.overlap(table, paths)
    if not (overlap or above):
        top = replace(top, strays=folders.strays(table, top, _levels(server, table, top), absent))
    moved = {*absent, *(name for name, path in paths.items() if path != name)}
    older, has_all = _writes_of_partitions(server, table, moved) if table.partitions[1:] else ([], True)
    notes = [
        *_unknown_deltas(metastore, table, [*older, last]),
        *((overlap, *folders.notes(named, None, last)) if overlap else folders.notes(named, top, last)),
        *_inside_deltas(server, table, last),
        *(folders.nested(named, top, leaves, above) if leaves and not overlap else ()),
    ]
    return Listed(table, notes, all(older) and (bool(leaves) or not is_nested), has_all)


def _unknown_deltas(metastore: Metastore, table: Table, listings: Sequence[Folder | None]) -> list[str]:
    first = next(filter(None, (unknown_writes(metastore, table, folder) for folder in listings if folder)), None)
    return [first] if first else []


def _inside_deltas(server: Server, table: Table, last: Folder | None) -> list[str]:
    """Return the notes that need a recursive listing, which is requested only if it can show something."""
    if not last or not table.transactional:
        return []
    is_short = deltas.may_lack_files(table, last)
    if not (is_short or buckets.applies(table, table.parts[-1])):
        return []
    if (below := _all_below(server, table, last)) is None:
        return []
    return [*(deltas.missing_files(table, last, below) if is_short else ()), *buckets.surplus_files(table, last, below)]


def unknown_writes(metastore: Metastore, table: Table, folder: Folder) -> str | None:
    """Check for deltas that the metastore does not know. Call this after listing, so that a new write is known."""
    if not table.transactional or not folder.writes:
        return None
    try:
        # Hive 2 names its deltas by transaction ID.
        last_id = metastore.newest_transaction() if table.before_3 else metastore.last_write_id(table.full_name)
        text = deltas.unknown_writes(table, folder, last_id)
        if not text and (last := folder.last_compacted) and not metastore.has_had_transaction(last[0]):
            return deltas.unknown_compaction(table, folder, last[1])
        return text
    except CallFailed as e:
        return Note("copied_deltas_not_checked", table=table.full_name, error=e.message)


def _writes_of_partitions(server: Server, table: Table, moved: set[str]) -> tuple[list[Folder | None], bool]:
    """List the bases and deltas of the partitions (None for a failed listing), and return whether that covers all.

    Each partition costs one NameNode listing. The `moved` ones are not in a directory of their own name.
    """
    if not table.transactional or table.before_3:
        return [], True
    if len(table.partitions) > MOST_MEASURED or table.files > MOST_LISTED:
        return [], False
    statement = statements.list_leaves(f"{table.location.rstrip('/')}/", list(table.keys), within="[bd]*_[0-9]*")
    rows = _rows(server, statement) if statement else None
    below = Folder(location=table.location, entries=listing.entries_in(rows or (), table.location, recursive=True))
    rest = [part for part in table.parts[:-1] if part.name in moved and not part.unreadable]
    apart = [with_last_folder(server, replace(table, parts=(part,)))[1] for part in rest[:MOST_ABSENT]]
    return [below, *apart], not rest[MOST_ABSENT:]


def _leaves(server: Server, table: Table, top: Folder) -> tuple[str, tuple[Entry, ...] | None]:
    """Return the only parent that was listed ("" for all), and the directories of the last partition key."""
    parents = {name.rpartition("/")[0] for name in table.partitions}
    # Each parent costs one NameNode listing.
    above = f"{max(parents)}/" if len(parents) > MOST_MEASURED else ""
    statement = statements.list_leaves(f"{top.location.rstrip('/')}/{above}", list(table.keys)[above.count("/") :])
    rows = _rows(server, statement) if statement else None
    return above, listing.entries_in(rows, top.location, recursive=True) if rows else None


def _levels(server: Server, table: Table, top: Folder) -> tuple[Entry, ...] | None:
    """List the directories of every partition key but the last. None if that fails or could be very large."""
    keys, start = list(table.keys), f"{top.location.rstrip('/')}/"
    if not keys[1:] or table.files > MOST_LISTED:
        return None
    # HiveServer2 holds all matches of a glob in its heap.
    counted = _count_below(server, top.location, hidden_too=True)
    if not counted or counted[0] > MOST_LISTED:
        return None
    entries: tuple[Entry, ...] = ()
    level = top.entries
    for depth in range(1, len(keys)):
        statement = statements.list_leaves(start, keys[:depth], within="*")
        if not statement or sum(entry.is_folder for entry in level) > MOST_MEASURED:
            return None
        if not (rows := _rows(server, statement)):  # It also fails if nothing matches.
            return None
        entries += (level := listing.entries_in(rows, top.location, recursive=True))
    return entries


def _with_absent(server: Server, table: Table, top: Folder, paths: Mapping[str, str]) -> Table:
    """Mark the partitions whose directories are missing.

    Of those outside the table's directory, check the first few.
    """
    there = {"", *(entry.name for entry in top.entries)}
    # Hive 4.0.1 counts 0 files for a partition whose directory is missing.
    unseen = (part for part in table.parts if not (part.on_disk and part.on_disk[0]))
    elsewhere = table.moved.keys() - paths.keys()  # A directory with their name proves nothing.
    absent = [p for p in unseen if p.name in elsewhere or paths.get(p.name, p.name).partition("/")[0] not in there]
    # An empty listing may have lost its lines.
    known = {part.name: replace(part, unreadable=True) for part in absent if part.name in paths and top.entries}
    for part in [part for part in absent if part.name not in known and not part.on_disk][:MOST_ABSENT]:
        known[part.name] = with_files(server, replace(table, parts=(part,))).parts[0]
    return replace(table, parts=tuple(known.get(part.name, part) for part in table.parts))


def with_last_folder(server: Server, table: Table) -> tuple[Table, Folder | None]:
    """Like `with_files`, and also list that partition's directory. The listing is None if it is missing or huge."""
    table, location = _with_files(server, table)
    # HiveServer2 writes the whole listing to its disk, so do not request a huge one.
    few_files = bool(table.parts) and table.parts[-1].known_files <= MOST_LISTED
    folder = _folder(server, location) if few_files else None
    return table, None if folder and listing.is_lost(folder, table.parts[-1]) else folder


def sampled(server: Server, table: Table) -> sample.Sampled:
    """Check the first rows. HiveServer2 reads them itself, without a job."""
    if table.is_iceberg:
        return sample.Sampled(not_read="it is an Iceberg table")
    notes = _misplaced_writes(server, table) if table.transactional else []
    parts = sample.parts_to_read(table)
    if not parts and table.is_countable and not all(part.unreadable for part in table.parts):
        if not table.transactional:
            return sample.Sampled(notes, "bdops cannot select one of its partitions")
        but = ". Only its buckets are checked, if it has no deletions" if table.bucket_columns else ""
        return sample.Sampled(notes, f"it is transactional{but * (not table.before_3)}")
    for part in parts:
        counted = part if part.on_disk else with_files(server, replace(table, parts=(part,))).parts[0]
        if counted.unreadable:
            return sample.Sampled(notes, f"the directory of {counted.name or 'the table'} is missing or unreadable")
        if not counted.on_disk or counted.known_files > sample.MOST_FILES:
            return sample.Sampled(
                notes, f"it has over {sample.MOST_FILES:,} files in one directory, or they could not be counted"
            )
        try:
            answer = server.execute(statements.first_rows(table, part, sample.ROWS), conf=_NO_JOB, deadline_s=SAMPLE_S)
        except StatementFailed as e:
            if e.code == "HIVE_STATEMENT_LATE" or any(words in e.message for words in _NOT_ALLOWED):
                return sample.Sampled(notes, shorten_line(e.message.partition("\n")[0]))
            return sample.Sampled([*notes, sample.failure(table, part, e.message)], failed=True)
        notes += sample.notes(table, part, answer.columns, answer.rows)
        if not sample.is_misread(table, part, answer.columns, answer.rows):
            notes += (*_losses(server, table, part), *_misplaced(server, table, part))
    return sample.Sampled(notes)


def _misplaced_writes(server: Server, table: Table) -> list[str]:
    """Check the buckets of a transactional table's last partition, unless HiveServer2 would have to load deletions."""
    if not table.bucket_columns or not table.parts or not statements.can_select(table, table.parts[-1]):
        return []
    table, last = with_last_folder(server, table)
    if not last or table.parts[-1].known_files > sample.MOST_FILES:
        return []
    has_deletions = any(delta.name.startswith("delete_delta_") for delta in last.unmerged)
    # Hive 2 keeps deletions in its plain deltas.
    return [] if has_deletions or table.before_3 else _misplaced(server, table, table.parts[-1])


def _misplaced(server: Server, table: Table, part: Part) -> list[str]:
    if not buckets.applies(table, part) or not buckets.can_hash(table):
        return []
    statement = buckets.first_rows(table, part, sample.ROWS)
    try:
        rows = server.execute(statement, conf=_NO_JOB, deadline_s=SAMPLE_S).rows
    except StatementFailed:
        return [Note("buckets_not_checked", table=table.full_name, statement=statement)]
    return [sample.note(table, part, len(rows), text) for text in buckets.misplaced(table, rows)]


def _losses(server: Server, table: Table, part: Part) -> list[str]:
    """Check for dropped fields in a separate statement, whose failure says nothing about the table."""
    if not lines.are_plain(table, part):
        return []
    statement = statements.first_rows(table, part, sample.ROWS, columns="BLOCK__OFFSET__INSIDE__FILE, *")
    try:
        rows = server.execute(statement, conf=_NO_JOB, deadline_s=SAMPLE_S).rows
    except StatementFailed:
        return [Note("dropped_fields_not_checked", table=table.full_name, statement=statement)]
    return [sample.note(table, part, len(rows), text) for text in lines.losses(table, part, rows)]


def stray_files(server: Server, table: Table) -> tuple[Folder, list[str]] | None:
    """Return the last partition's directory and the files that a compaction may delete there. None if unknown."""
    table, folder = with_last_folder(server, table)
    if not folder:
        return None
    # An insert-only table reads every file in a base or delta.
    if (beside := deltas.stray_files(table, folder)) or table.insert_only or deltas.lost_originals(table, folder):
        return folder, beside
    below = _all_below(server, table, folder)
    return None if below is None else (folder, deltas.strays_inside(below))


def has_plain_files(server: Server, table: Table) -> bool:
    """Apply `deltas.has_plain_files` to the last partition. False if it cannot be listed."""
    table, folder = with_last_folder(server, table)
    return bool(folder and deltas.has_plain_files(folder, _all_below(server, table, folder) or ()))


def _all_below(server: Server, table: Table, folder: Folder) -> tuple[Entry, ...] | None:
    statement = statements.list_folder(folder.location, recursive=True)
    rows = _rows(server, statement) if statement else None
    below = listing.entries_in(rows or (), folder.location, recursive=True)
    return below if rows is not None and listing.is_whole(below, folder, table.parts[-1]) else None


def _with_files(server: Server, table: Table) -> tuple[Table, str]:
    """Count the last partition's files, and also return its location."""
    if not table.parts or not table.is_countable:
        return table, ""
    *older, last = table.parts
    rows = _rows(server, statements.use(table.database), statements.show_files(table, last)) or ()
    on_disk, location = on_disk_in(rows, table.name), location_in(rows, table.name)
    if table.before_3 and not rows and (location := table.moved.get(last.name, "")):
        # Hive 2 looks for it on the table's file system, and fails with "Wrong FS".
        on_disk = _count_below(server, location, hidden_too=True)
    # Hive also counts 0 files in a directory that it may not read.
    if on_disk == (0, 0) and (statement := statements.list_folder(location)) and _fails(server, statement):
        return replace(table, parts=(*older, replace(last, on_disk=None, unreadable=True))), location
    if table.before_3 and on_disk and on_disk[0] <= MOST_LISTED:
        on_disk = _with_subfolders(server, table, location, on_disk)
    counted = replace(last, on_disk=on_disk, unreadable=is_unreadable_in(rows, table.name))
    return replace(table, parts=(*older, counted)), location


def _with_subfolders(server: Server, table: Table, location: str, reported: tuple[int, int]) -> tuple[int, int] | None:
    """Hive 2 reports only top-level files, and none in a delta or a UNION ALL subdirectory."""
    if not (folder := _folder(server, location)):
        return reported if reported[1] and not table.transactional else None
    return _counted(server, folder)


def _counted(server: Server, folder: Folder) -> tuple[int, int] | None:
    """Like `Folder.read`, but including subdirectories."""
    return folder.read or _count_below(server, folder.location, hidden_too=len(folder.entries) > MOST_MEASURED)


def _count_below(server: Server, location: str, *, hidden_too: bool) -> tuple[int, int] | None:
    statement = statements.count_below(location, hidden_too=hidden_too)
    return listing.counts_in(_rows(server, statement) or (), location) if statement else None


def _folder(server: Server, location: str) -> Folder | None:
    """List a directory. None if it is missing, or if Ranger or SQL standard authorization rejects `dfs`."""
    statement = statements.list_folder(location)
    if statement is None or (rows := _rows(server, statement)) is None:
        return None
    entries = listing.entries_in(rows, location)
    # Rows can get lost in the output stream that all sessions share. An empty directory has no rows at all.
    if rows and (rows[0][0] or "").split() != ["Found", str(len(entries)), "items"]:
        return None
    unfinished = [entry.name for entry in entries if entry.is_unfinished]
    statement = statements.measure(location, unfinished) if len(unfinished) <= MOST_MEASURED else None
    sizes = _rows(server, statement) if statement else None
    return Folder(location=location, entries=entries, unfinished_bytes=listing.bytes_in(sizes or (), location))


def _rows(server: Server, *some: str) -> tuple[tuple[Any, ...], ...] | None:
    """Run the statements and return the rows of the last, or None if one fails."""
    try:
        return [server.execute(statement, deadline_s=request_timeout(ANSWER_S)) for statement in some][-1].rows
    except StatementFailed:
        return None
