"""Scans the tables of a warehouse a few at a time, and keeps one row for each."""

from __future__ import annotations

from collections.abc import Callable, Iterable, Iterator
from concurrent.futures import Future
from contextlib import ExitStack
from dataclasses import dataclass, field, replace
from functools import cache, partial
from typing import Any

from bdops.components.hive.advisor.tables import catalog, collect
from bdops.components.hive.advisor.tables.definition import rows_lost_in_blocks
from bdops.components.hive.advisor.tables.facts import Table
from bdops.components.hive.advisor.tables.note import Note
from bdops.components.hive.advisor.tables.notes import (
    called_empty,
    lost_comment_notes,
    missing_column_statistics,
    notes,
)
from bdops.components.hive.advisor.tables.paths import address_of
from bdops.components.hive.advisor.tables.problems import (
    FILE_COST_BYTES,
    Problem,
    copy_notes,
    is_outgrown,
    no_column_statistics,
    problems,
    ranked,
)
from bdops.components.hive.advisor.tables.sample import Sampled
from bdops.components.hive.advisor.tables.shared_locations import Home, homes_of, shared_folders
from bdops.components.hive.client.metastore import CallFailed, Metastore, any_metastore
from bdops.components.hive.client.server import Server
from bdops.components.hive.client.sessions import free_server
from bdops.components.hive.settings import METASTORE, SERVER, with_role
from bdops.core import report as result
from bdops.core.model import Deployment
from bdops.core.report import Column, Report
from bdops.core.units import format_list, format_size, plural
from bdops.errors import UsageError


@dataclass(slots=True)
class Overview:
    """The rows, problems and notes of all tables, and the tables that could not be checked completely.

    `unread` and `not_sampled` map tables to the reason. `cut_off` maps each HDFS address that HiveServer2 cannot read
    to its tables. `foreign` tables have files that Hive does not manage, and Spark and Iceberg tables are
    `only_counted`. `doubted` tables have partitions that are listed as empty but may not be. `unlisted` tables have a
    directory that could not be listed. In `partly_compared` and `partly_searched` tables, only some partitions were
    compared with the table or searched for unknown deltas.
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
    """Read the matching tables. `files` also lists directories through HiveServer2, and `sample` reads rows there.

    With `columns`, missing column statistics are problems instead of one note. Raises UsageError if nothing matches,
    and Unreachable.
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
    summary = Overview(with_files=bool(with_folders), with_sample=bool(sampler))
    homes: list[Home] = []
    garbled: list[str] = []
    uncounted: list[Problem] = []
    for number, (table, answer) in enumerate(answers, 1):
        at(number)
        try:
            table = answer.result()
        except CallFailed as e:
            summary.unread[table.full_name] = e.message
            continue
        table, is_unreachable = _without_unreachable(summary, table, is_cut_off)
        table = _check_files(summary, table, None if is_unreachable else with_folders)
        sampled = collect.sampled(sampler, table) if sampler and not is_unreachable else Sampled()
        summary.notes += sampled.notes
        if sampled.not_read:
            summary.not_sampled[table.full_name] = sampled.not_read
        # A statement that reads the rows would fail in the same way as the sample.
        summary.problems += (problem for problem in problems(table) if not (sampled.failed and problem.statements))
        uncounted += () if sampled.failed else no_column_statistics(table)
        _add_table(summary, table.whole)
        homes.extend(homes_of(table))
        garbled += [table.full_name] * table.lost_comments
    summary.notes[:0] = shared_folders(homes)
    summary.notes += lost_comment_notes(garbled)
    if columns:
        summary.problems += uncounted
    else:
        summary.notes += missing_column_statistics(ranked(uncounted))
    summary.notes += list(copy_notes(summary.problems, summary.notes))
    summary.problems = ranked(summary.problems)
    return summary


def _without_unreachable(summary: Overview, table: Table, is_cut_off: Callable[[str], bool]) -> tuple[Table, bool]:
    """Drop the partitions on an unreachable HDFS, and return whether that leaves nothing to check."""
    addresses = map(address_of, (table.location, *table.moved.values()) if table.is_countable else ())
    unreachable = list(filter(is_cut_off, dict.fromkeys(addresses)))
    for address in unreachable:
        summary.cut_off.setdefault(address, []).append(table.full_name)
    table = table.without(unreachable) if unreachable else table
    return table, bool(unreachable) and not table.parts


def _check_files(summary: Overview, table: Table, with_folders: Callable[[Table], collect.Listed] | None) -> Table:
    if not with_folders:
        summary.notes += called_empty(table)
        return table
    listed = with_folders(table)
    summary.notes += listed.notes
    summary.unlisted += () if listed.is_whole else (table.full_name,)
    summary.partly_searched += () if listed.has_all_writes else (table.full_name,)
    return listed.table


def _add_table(summary: Overview, table: Table) -> None:
    summary.rows.append(row := _row(table))
    summary.notes += (*rows_lost_in_blocks(table), *notes(table))
    if table.partly_compared:
        summary.partly_compared.append(table.full_name)
    by_spark = bool(table.spark_format) and table.is_countable
    if table.doubted or (by_spark and row["bytes"] is None):
        summary.doubted.append(table.full_name)
    if by_spark or table.iceberg:
        summary.only_counted.append(table.full_name)
    elif table.format == "other":
        summary.foreign.append(table.full_name)


def _has_row_count(table: Table) -> bool:
    return not any(
        part.rows is None or (part.known_bytes and table.uncounted(part)) or is_outgrown(table, part)
        for part in table.parts
    )


def _row(table: Table) -> dict[str, Any]:
    # Spark may discover partitions from their directories, and register none.
    believed = table.is_countable and not table.doubted and (table.has_files or bool(table.parts))
    sized = believed and all(part.on_disk or part.size_bytes is not None for part in table.parts)
    row = {
        "table": table.full_name,
        "format": (table.is_countable and table.spark_format) or table.format,
        "transactional": table.transactional,
        "partitions": len(table.partitions) if table.keys and table.is_countable else None,
        "files": table.files if sized else None,
        "bytes": table.size_bytes if sized else None,
        "rows": table.rows if believed and _has_row_count(table) and table.has_files else None,
    }
    if totals := table.iceberg:
        row |= {"format": "iceberg", "files": totals.data_files + totals.delete_files, "bytes": totals.size_bytes}
    return row


def _metadata_gaps(summary: Overview) -> Iterator[str]:
    for address, tables in summary.cut_off.items():
        yield f"files of {format_list(tables)} were not checked: {collect.cut_off(address)}"
    if summary.foreign:
        yield f"not checked, as bdops does not know their format or storage handler: {format_list(summary.foreign)}"
    if summary.only_counted:
        names = format_list(summary.only_counted)
        yield f"statistics and directories were not checked, as Spark or Iceberg keeps them: {names}"
    if summary.doubted:
        yield f"size not known: {format_list(summary.doubted)}"
    if summary.partly_compared:
        yield (
            f"in {plural(len(summary.partly_compared), 'table')} not all partitions were compared with the "
            f"table's columns and format (up to {catalog.MOST_COMPARED:,} if you name one table)"
        )


def _file_gaps(summary: Overview) -> Iterator[str]:
    if summary.partly_searched:
        yield (
            f"not all partitions of {format_list(summary.partly_searched)} were searched for copied deltas (the limits "
            f"are {collect.MOST_MEASURED:,} partitions, {collect.MOST_LISTED:,} files, {collect.MOST_ABSENT} "
            "LOCATIONs of their own)"
        )
    if summary.unlisted:
        yield (
            f"a directory of {format_list(summary.unlisted)} was not listed: it is missing, huge or misnamed, or Hive "
            "may not read it, or refuses `dfs`. `hdfs dfs -du -h` shows its contents, such as an old .hive-staging. "
            "DESCRIBE FORMATTED shows whether its location names an old NameNode"
        )
    if summary.with_files and any((row["partitions"] or 0) > 1 for row in summary.rows):
        yield "files were listed in the last partition of each table"
    if summary.with_sample:
        yield "a sample has only the first rows: if a query fails, give its error to `bdops hive log`"
    if summary.not_sampled:
        name, reason = next(iter(summary.not_sampled.items()))
        yield f"rows of {format_list(summary.not_sampled)} were not read ({name}: {reason})"
    if summary.unread:
        yield f"could not read {format_list(summary.unread)}: {next(iter(summary.unread.values()))}"


def _report(summary: Overview, table: result.Table, first: str = "") -> Report:
    partitions = sum(row["partitions"] or 0 for row in summary.rows)
    total = f"{first}{plural(len(summary.rows), 'table')} with {plural(partitions, 'partition')}"
    return Report(
        status="unknown" if summary.unread or summary.cut_off else "ok",
        summary="; ".join((total, *_metadata_gaps(summary), *_file_gaps(summary))),
        facts={
            "_unread": summary.unread,
            "_not_looked_at": summary.foreign,
            "_only_counted": summary.only_counted,
            "_not_listed": [*summary.unlisted, *(name for some in summary.cut_off.values() for name in some)],
            "_partly_searched": summary.partly_searched,
            "_not_sampled": summary.not_sampled,
            "_notes": summary.notes,
        },
        tables=(table,),
    )


def tables_report(summary: Overview) -> Report:
    """List the tables, largest first."""
    columns = (
        Column("table"),
        Column("format"),
        Column("transactional", unit="bool", minor=True),
        *map(Column, ("partitions", "files")),
        Column("bytes", "size", unit="bytes"),
        Column("rows"),
    )
    rows = sorted(summary.rows, key=lambda row: -(row["bytes"] or 0))
    return _report(summary, result.Table(name="tables", columns=columns, rows=rows, empty="no tables"))


def problems_report(summary: Overview, top: int) -> Report:
    """List the `top` most costly problems."""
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
        for problem in summary.problems[:top]
    ]
    shown = f" (the first {top} are shown; --top)" if len(summary.problems) > top else ""
    notes = f" and {plural(len(summary.notes), 'note')}" if summary.notes else ""
    empty = "no rule finds wasted work, but read the notes" if notes else "no problems"
    empty += " in the tables that were checked" if (summary.foreign or summary.cut_off) and not notes else ""
    empty += (
        "" if summary.with_files else ". Only the metastore was queried. Add `--files` to check the directories too"
    )
    empty += "" if summary.with_sample else ". If values are wrong or reads fail, add `--sample` to read the first rows"
    table = result.Table(name="problems", columns=columns, rows=rows, empty=empty)
    if notes and not rows:  # "0 problems" would reassure, although a note may report invisible rows.
        return _report(summary, table, f"{plural(len(summary.notes), 'note')} to read, on ")
    report = _report(summary, table, f"{plural(len(summary.problems), 'problem')}{shown}{notes} in ")
    by_files = any(row["rule"] in ("SMALL_FILES", "NOT_COMPACTED") for row in rows)
    scale = f". In the cost, a needless file counts as {format_size(FILE_COST_BYTES)} to read"
    return replace(report, summary=report.summary + scale * by_files)


def note_lines(summary: Overview, top: int) -> list[str]:
    """Return the first `top` notes, and always the one on copies, which makes their advice safe."""
    shown = [f"note: {note}" for n, note in enumerate(summary.notes) if n < top or note == Note("manual_copy")]
    left = len(summary.notes) - len(shown)
    return [*shown, f"and {left} more notes (--top)"] if left else shown


def _in_short(problem: Problem) -> str | None:
    steps = problem.commands or problem.statements
    if len(problem.parts) > 1:
        return f"{steps[0]}; and {len(problem.parts) - 1} more (-o json)"
    return "; ".join(steps) or None
