"""Goes through the tables of a warehouse, a few at a time, and keeps a row of each."""

from __future__ import annotations

from collections.abc import Callable, Iterable
from concurrent.futures import Future
from contextlib import ExitStack
from dataclasses import dataclass, field, replace
from functools import cache, partial
from typing import Any

from bdops.components.hive.client.metastore import CallFailed, Metastore, any_metastore
from bdops.components.hive.client.server import Server
from bdops.components.hive.client.sessions import free_server
from bdops.components.hive.settings import METASTORE, SERVER, with_role
from bdops.components.hive.tables import catalog, collect
from bdops.components.hive.tables.definition import rows_lost_in_blocks
from bdops.components.hive.tables.facts import Table
from bdops.components.hive.tables.notes import called_empty, notes, of_lost_comments, of_uncounted_columns
from bdops.components.hive.tables.paths import address_of
from bdops.components.hive.tables.problems import (
    FILE_COST_BYTES,
    OWN_COPY,
    Problem,
    copy_notes,
    is_outgrown,
    no_column_statistics,
    problems,
    ranked,
)
from bdops.components.hive.tables.sample import Sampled
from bdops.components.hive.tables.shared_locations import Home, homes_of, shared_folders
from bdops.core import report as result
from bdops.core.model import Deployment
from bdops.core.report import Column, Report
from bdops.core.units import format_list, format_size, plural
from bdops.errors import UsageError


@dataclass(slots=True)
class Overview:
    """`unread` says why, by table. `foreign` are the tables whose files Hive does not keep itself.

    `doubted` are those whose partitions are called empty and may not be. `unlisted` have a folder that was
    to be listed, and was not. Of those in `partly_compared` only some partitions were compared with the table.
    Of those in `partly_searched` only some were searched for unknown deltas.
    `not_sampled` says why no rows were read, by table. Spark's and Iceberg's are `only_counted`.
    `cut_off` has the tables of each HDFS that HiveServer2 cannot read, by its address.
    """

    rows: list[dict[str, Any]] = field(default_factory=list)
    problems: list[Problem] = field(default_factory=list)
    notes: list[str] = field(default_factory=list)
    unlisted: list[str] = field(default_factory=list)
    doubted: list[str] = field(default_factory=list)
    partly_compared: list[str] = field(default_factory=list)
    partly_searched: list[str] = field(default_factory=list)
    unread: dict[str, str] = field(default_factory=dict)
    foreign: list[str] = field(default_factory=list)
    only_counted: list[str] = field(default_factory=list)
    not_sampled: dict[str, str] = field(default_factory=dict)
    cut_off: dict[str, list[str]] = field(default_factory=dict)
    with_files: bool = False
    with_sample: bool = False


def read_overview(
    deployment: Deployment,
    pattern: str,
    doing: Callable[[str], None],
    *,
    files: bool,
    sample: bool,
    columns: bool,
    timeout_s: float,
) -> Overview:
    """For `files` a HiveServer2 is asked too, and then reads rows for `sample`.

    With `columns`, missing statistics of columns are problems; else they share one note.
    Raises UsageError where nothing has this name, and Unreachable.
    """
    timeout_s = max(timeout_s, collect.ANSWER_S)
    with ExitStack() as stack:
        metastore = stack.enter_context(any_metastore(with_role(deployment, METASTORE), timeout_s=timeout_s))
        server = stack.enter_context(free_server(with_role(deployment, SERVER), timeout_s=timeout_s)) if files else None
        names = catalog.table_names(metastore, pattern)
        if not names or ("." in pattern and not any(names.values())):
            raise UsageError(f"no table or database is named {pattern}", hint="bdops hive tables")
        total = sum(map(len, names.values()))
        more = [
            stack.enter_context(Metastore(metastore.instance, timeout_s=timeout_s))
            for _ in range(min(total, catalog.CONNECTIONS))
        ]
        tables = (table for database, some in names.items() for table in catalog.tables(metastore, database, some))
        compared = max(2, catalog.MOST_COMPARED // max(total, 1))
        answers = catalog.each_with_parts(more, tables, compared)
        with_folders = partial(collect.with_folders, server, metastore) if server else None
        is_cut_off = cache(lambda address: server is not None and collect.is_cut_off(server, address))
        return _overview(
            answers,
            with_folders,
            lambda n: doing(f"reading table {n} of {total}"),
            server if sample else None,
            is_cut_off,
            columns=columns,
        )


def _overview(
    answers: Iterable[tuple[Table, Future[Table]]],
    with_folders: Callable[[Table], collect.Listed] | None,
    at: Callable[[int], None],
    sampler: Server | None = None,
    is_cut_off: Callable[[str], bool] = lambda address: False,
    *,
    columns: bool = False,
) -> Overview:
    found = Overview(with_files=bool(with_folders), with_sample=bool(sampler))
    homes: list[Home] = []
    garbled: list[str] = []
    uncounted: list[Problem] = []
    for number, (table, answer) in enumerate(answers, 1):
        at(number)
        try:
            table = answer.result()
        except CallFailed as e:
            found.unread[table.full_name] = e.message
            continue
        addresses = map(address_of, (table.location, *table.moved.values()) if table.is_countable else ())
        dead = list(filter(is_cut_off, dict.fromkeys(addresses)))
        for address in dead:
            found.cut_off.setdefault(address, []).append(table.full_name)
        table = table.without(dead) if dead else table
        cut_off = bool(dead) and not table.parts
        if with_folders and not cut_off:
            seen = with_folders(table)
            table = seen.table
            found.notes += seen.notes
            found.unlisted += () if seen.is_whole else (table.full_name,)
            found.partly_searched += () if seen.has_all_writes else (table.full_name,)
        else:
            found.notes += called_empty(table)
        sampled = collect.sampled(sampler, table) if sampler and not cut_off else Sampled()
        found.notes += sampled.notes
        found.not_sampled |= {table.full_name: sampled.not_read} if sampled.not_read else {}
        found.partly_compared += (table.full_name,) if table.partly_compared else ()
        # A statement that reads the rows would fail in the same way.
        found.problems += (problem for problem in problems(table) if not (sampled.failed and problem.statements))
        uncounted += () if sampled.failed else no_column_statistics(table)
        table = table.whole
        found.rows.append(_row(table))
        found.notes += (*rows_lost_in_blocks(table), *notes(table))
        homes.extend(homes_of(table))
        garbled += [table.full_name] * table.lost_comments
        by_spark = bool(table.spark_format) and table.is_countable
        if table.doubted or (by_spark and found.rows[-1]["bytes"] is None):
            found.doubted.append(table.full_name)
        if by_spark or table.iceberg:
            found.only_counted.append(table.full_name)
        elif table.format == "other":
            found.foreign.append(table.full_name)
    found.notes[:0] = shared_folders(homes)
    found.notes += of_lost_comments(garbled)
    if columns:
        found.problems += uncounted
    else:
        found.notes += of_uncounted_columns(ranked(uncounted))
    found.notes += list(copy_notes(found.problems, found.notes))
    found.problems = ranked(found.problems)
    return found


def _row(table: Table) -> dict[str, Any]:
    # Spark may find its partitions by their folders, and register none.
    believed = table.is_countable and not table.doubted and (table.has_files or bool(table.parts))
    sized = believed and all(part.on_disk or part.size_bytes is not None for part in table.parts)
    counted = not any(part.rows is None or (part.known_bytes and table.uncounted(part)) for part in table.parts)
    counted = counted and not any(is_outgrown(table, part) for part in table.parts)
    row = {
        "table": table.full_name,
        "format": (table.is_countable and table.spark_format) or table.format,
        "transactional": table.transactional,
        "partitions": len(table.partitions) if table.keys and table.is_countable else None,
        "files": table.files if sized else None,
        "bytes": table.size_bytes if sized else None,
        "rows": table.rows if believed and counted and table.has_files else None,
    }
    if totals := table.iceberg:
        row |= {"format": "iceberg", "files": totals.data_files + totals.delete_files, "bytes": totals.size_bytes}
    return row


def _report(found: Overview, table: result.Table, first: str = "") -> Report:
    partitions = sum(row["partitions"] or 0 for row in found.rows)
    said = [f"{first}{plural(len(found.rows), 'table')} with {plural(partitions, 'partition')}"]
    said += (
        f"files of {format_list(some)} were not checked: {collect.cut_off(at)}" for at, some in found.cut_off.items()
    )
    if found.foreign:
        said.append(
            f"not looked at, as bdops does not know their format or storage handler: {format_list(found.foreign)}"
        )
    if found.only_counted:
        said.append(
            f"statistics and folders were not checked, as Spark or Iceberg keeps them: "
            f"{format_list(found.only_counted)}"
        )
    if found.doubted:
        said.append(f"size not known: {format_list(found.doubted)}")
    if found.partly_compared:
        said.append(
            f"in {plural(len(found.partly_compared), 'table')} not all partitions were compared with the "
            f"table's columns and format (up to {catalog.MOST_COMPARED:,} if you name one table)"
        )
    if found.partly_searched:
        said.append(
            f"not all partitions of {format_list(found.partly_searched)} were searched for copied deltas "
            f"(the limits are "
            f"{collect.MOST_MEASURED:,} partitions, {collect.MOST_LISTED:,} files, {collect.MOST_ABSENT} "
            f"LOCATIONs of their own)"
        )
    if found.unlisted:
        said.append(
            f"a folder of {format_list(found.unlisted)} was not listed: it is missing, huge or oddly named, or Hive "
            "may not read it, or refuses `dfs`. `hdfs dfs -du -h` shows what is in it, such as a left .hive-staging. "
            "Does its location name an old NameNode? See DESCRIBE FORMATTED"
        )
    if found.with_files and any((row["partitions"] or 0) > 1 for row in found.rows):
        said.append("files were listed in the last partition of each table")
    if found.with_sample:
        said.append("a sample has only the first rows: if a query fails, give its error to `bdops hive log`")
    if found.not_sampled:
        name, why = next(iter(found.not_sampled.items()))
        said.append(f"rows of {format_list(found.not_sampled)} were not read ({name}: {why})")
    if found.unread:
        said.append(f"could not read {format_list(found.unread)}: {next(iter(found.unread.values()))}")
    return Report(
        status="unknown" if found.unread or found.cut_off else "ok",
        summary="; ".join(said),
        facts={
            "_unread": found.unread,
            "_not_looked_at": found.foreign,
            "_only_counted": found.only_counted,
            "_not_listed": [*found.unlisted, *(name for some in found.cut_off.values() for name in some)],
            "_partly_searched": found.partly_searched,
            "_not_sampled": found.not_sampled,
            "_notes": found.notes,
        },
        tables=(table,),
    )


def tables_report(found: Overview) -> Report:
    """The largest table first."""
    columns = (
        Column("table"),
        Column("format"),
        Column("transactional", unit="bool", minor=True),
        *map(Column, ("partitions", "files")),
        Column("bytes", "size", unit="bytes"),
        Column("rows"),
    )
    rows = sorted(found.rows, key=lambda row: -(row["bytes"] or 0))
    return _report(found, result.Table(name="tables", columns=columns, rows=rows, empty="no tables"))


def problems_report(found: Overview, top: int) -> Report:
    """The `top` most costly problems."""
    columns = (
        Column("table"),
        Column("rule"),
        Column("cost_bytes", "estimated cost", unit="bytes"),
        *map(Column, ("what", "remedy", "mend", "gain")),
    )
    rows = [
        {
            "table": problem.table,
            "rule": problem.rule,
            "cost_bytes": problem.cost_bytes,
            "what": problem.what,
            "remedy": problem.remedy,
            "mend": _in_short(problem),
            "gain": problem.gain,
            "statements": list(problem.statements),
            "commands": list(problem.commands),
        }
        for problem in found.problems[:top]
    ]
    shown = f" (the first {top} are shown; --top)" if len(found.problems) > top else ""
    notes = f" and {plural(len(found.notes), 'note')}" if found.notes else ""
    empty = "no rule finds wasted work, but read the notes" if notes else "no problems"
    empty += " in the tables that were looked at" if (found.foreign or found.cut_off) and not notes else ""
    empty += "" if found.with_files else ". Only the metastore was asked: `--files` looks into the folders too"
    empty += "" if found.with_sample else ". Are values wrong, or do reads fail? `--sample` reads the first rows"
    table = result.Table(name="problems", columns=columns, rows=rows, empty=empty)
    if notes and not rows:  # "0 problems" would reassure, and a note may tell of rows that no query sees.
        return _report(found, table, f"{plural(len(found.notes), 'note')} to read, on ")
    report = _report(found, table, f"{plural(len(found.problems), 'problem')}{shown}{notes} in ")
    by_files = any(row["rule"] in ("SMALL_FILES", "NOT_COMPACTED") for row in rows)
    scale = f". In the cost, a needless file counts as {format_size(FILE_COST_BYTES)} to read"
    return replace(report, summary=report.summary + scale * by_files)


def note_lines(found: Overview, top: int) -> list[str]:
    """The first `top` notes, for people, and the one that makes their advice safe."""
    shown = [f"note: {note}" for n, note in enumerate(found.notes) if n < top or note == OWN_COPY]
    left = len(found.notes) - len(shown)
    return [*shown, f"and {left} more notes (--top)"] if left else shown


def _in_short(problem: Problem) -> str | None:
    steps = problem.commands or problem.statements
    if len(problem.parts) > 1:
        return f"{steps[0]}; and {len(problem.parts) - 1} more (-o json)"
    return "; ".join(steps) or None
