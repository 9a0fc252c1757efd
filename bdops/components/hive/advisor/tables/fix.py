"""Plans and runs the steps of `hive tables --fix`: ANALYZE and compaction. Both are safe to repeat."""

from __future__ import annotations

import time
from collections.abc import Container, Iterable, Iterator, Sequence
from contextlib import suppress
from dataclasses import dataclass, replace
from fnmatch import fnmatchcase
from itertools import compress

from bdops.components.hive.advisor.tables import catalog, collect, identity
from bdops.components.hive.advisor.tables.collect import ANSWER_S
from bdops.components.hive.advisor.tables.facts import COMPRESSION
from bdops.components.hive.advisor.tables.problems import MISCOUNTS, OLD_COUNTS, Problem, analyzable, has_many_files
from bdops.components.hive.advisor.tables.statements import analyze as analyze_statement
from bdops.components.hive.client.metastore import Metastore, any_metastore
from bdops.components.hive.client.server import StatementFailed, any_server
from bdops.components.hive.collect.parse import root_error
from bdops.components.hive.operations import maintenance
from bdops.components.hive.settings import METASTORE, SERVER, with_role
from bdops.core.model import Deployment
from bdops.core.plan import INDEPENDENT, PAUSES, Step, Target
from bdops.core.step_arguments import as_json, step_arguments
from bdops.core.timeouts import request_timeout
from bdops.core.units import format_list, plural
from bdops.errors import BdopsError
from bdops.plugin.driver import ActionContext

ANALYZE = "analyze"
LISTING_S = 120.0
"""Planning spends at most this long looking for compactions that would merge nothing."""
FIXABLE = ("NOT_COMPACTED", "NO_STATISTICS", "STALE_STATISTICS")
"""The other remedies create a new table, and only its owner can move the readers and writers there."""
ONE_WRITE = "Hive does not merge the files of a single base or delta. A copy with buckets has fewer"
PLAIN_FILES = (
    "Hive 4.0.1 fails its major compaction, and refuses a minor one: it has files of LOAD DATA, or from before its "
    "transactions. Write a copy of the table"
)
OTHER_FORMAT = f"Its format is unknown or differs from its table's: {MISCOUNTS}"
NOT_MERGED = (
    "That is not safe without transactions: what another program writes into the directory meanwhile can be lost.",
    "By hand: stop the table's writers, write this merged copy, compare the two, and move readers and writers to it.",
)
"""Hive itself refuses CONCATENATE on an external table (error 30034), and its locks do not stop other programs."""


@dataclass(frozen=True, slots=True, kw_only=True)
class AnalyzeArgs:
    """The stored arguments of an ANALYZE step."""

    statement: str
    table: str = ""
    fingerprint: str | None = None
    partition: str | None = None


@dataclass(frozen=True, slots=True)
class FixPlan:
    """The job's targets, and the notes to show before the plan."""

    targets: Sequence[Target]
    notes: Sequence[str]


def plan_fixes(deployment: Deployment, problems: Sequence[Problem], top: int, exclude: Sequence[str] = ()) -> FixPlan:
    """Plan fixes for the first `top` FIXABLE problems. Raises what `targets` raises, and Unreachable."""
    out = {problem.table for problem in problems if any(fnmatchcase(problem.table, name.lower()) for name in exclude)}
    text = [f"--exclude leaves out {format_list(sorted(out)) if out else 'no table with a problem'}"] if exclude else []
    problems = [problem for problem in problems if problem.table not in out]
    fixable = [problem for problem in problems if problem.rule in FIXABLE and problem.parts and not problem.by_hand]
    chosen, passed_over = _chosen(deployment, fixable, top)
    with any_metastore(with_role(deployment, METASTORE), timeout_s=request_timeout(ANSWER_S)) as metastore:
        return FixPlan(targets(metastore, chosen), [*text, *passed_over, *left_alone(problems, top)])


def _chosen(deployment: Deployment, problems: Sequence[Problem], top: int) -> tuple[list[Problem], list[str]]:
    """Return the first `top` problems that need work, and notes on skipped ones, which would rank first every night."""
    chosen: list[Problem] = []
    passed_over: dict[str, list[str]] = {}
    until = time.monotonic() + LISTING_S
    for problem in problems:
        if problem.rule == "NOT_COMPACTED":
            idle = _without_work(deployment, problem, until)
            out = {part: ONE_WRITE for part, recount in idle.items() if not recount}
            out |= dict.fromkeys(_refused(deployment, problem, idle, until), PLAIN_FILES)
        else:
            idle, out = {}, dict.fromkeys(_miscounted(deployment, problem.table, problem.parts), OTHER_FORMAT)
        for part, why in out.items():
            passed_over.setdefault(why, []).append(f"{problem.table}/{part}".removesuffix("/"))
        if recounts := {part: statement for part, statement in idle.items() if statement}:
            chosen.append(
                replace(problem, rule="STALE_STATISTICS", parts=(*recounts,), statements=(*recounts.values(),))
            )
        if any(kept := [part not in (*out, *recounts) for part in problem.parts]):
            parts, statements = tuple(compress(problem.parts, kept)), tuple(compress(problem.statements, kept))
            chosen.append(replace(problem, parts=parts, statements=statements))
        if (
            len({(candidate.table, candidate.what) for candidate in chosen}) == top
        ):  # A problem may have steps of two kinds.
            break
    return chosen, [f"--fix leaves out {format_list(names)}. {why}." for why, names in passed_over.items()]


def _miscounted(deployment: Deployment, table: str, partitions: Sequence[str]) -> list[str]:
    """Return `Table.miscounted` among these partitions, or all of them if an insert-only table cannot be compared."""
    if not any(partitions):
        return []
    database, _, name = table.partition(".")
    with any_metastore(with_role(deployment, METASTORE), timeout_s=request_timeout(ANSWER_S)) as metastore:
        if (
            not (current := next(catalog.tables(metastore, database, [name]), None))
            or current.format not in COMPRESSION
        ):
            return []
        current = catalog.with_parts(metastore, current, partitions, compared=len(partitions) + 1)
    return sorted(partitions if current.partly_compared and current.insert_only else current.miscounted)


def _without_work(deployment: Deployment, problem: Problem, until: float) -> dict[str, str | None]:
    """Return the leading partitions in which a compaction would merge nothing. Unknown counts as work.

    Each maps to an ANALYZE if the files are merged and only the metastore's count is stale. Hive 4.0.1 leaves that
    after compacting an insert-only table, or a partition whose name needs quotes.
    """
    reasons: dict[str, str | None] = {}
    if time.monotonic() > until:
        return reasons
    metastores = with_role(deployment, METASTORE)
    with suppress(BdopsError), any_server(with_role(deployment, SERVER), timeout_s=request_timeout(ANSWER_S)) as server:
        for part in problem.parts:
            table = maintenance.table_to_compact(metastores, maintenance.Compact(table=problem.table, partition=part))
            table, folder = collect.with_last_folder(server, table)
            if not folder or not folder.is_one_write or time.monotonic() > until:
                break
            merged = [candidate for candidate in analyzable(table) if not has_many_files(table, candidate)]
            reasons[part] = analyze_statement(table, merged[0]) if merged else None
    return reasons


def _refused(deployment: Deployment, problem: Problem, idle: Container[str], until: float) -> Iterator[str]:
    """Yield the partitions whose minor compaction Hive would refuse. Such a step would fail every night."""
    if not problem.is_minor or time.monotonic() > until:
        return
    metastores = with_role(deployment, METASTORE)
    with suppress(BdopsError), any_server(with_role(deployment, SERVER), timeout_s=request_timeout(ANSWER_S)) as server:
        for part in (part for part in problem.parts if part not in idle):
            table = maintenance.table_to_compact(metastores, maintenance.Compact(table=problem.table, partition=part))
            if table.insert_only or time.monotonic() > until:
                return
            if collect.has_plain_files(server, table):
                yield part


def left_alone(problems: Sequence[Problem], top: int) -> list[str]:
    """Describe what `--fix` skips, with manual statements for the first `top` tables that have small files."""
    small = [problem for problem in problems if problem.rule == "SMALL_FILES" and problem.statements]
    lines = []
    if small:
        lines += [
            f"--fix does not merge the small files of {format_list(candidate.table for candidate in small)}.",
            *NOT_MERGED,
        ]
        lines += (f"  {statement};" for candidate in small[:top] for statement in candidate.statements)
    if len(small) > top:
        lines.append(f"These are the statements for {top} of {len(small)} tables (--top).")
    if stuck := [problem.table for problem in problems if problem.rule == "NOT_COMPACTED" and not problem.parts]:
        lines.append(f"--fix leaves out {format_list(stuck)}, which Hive cannot compact. --problems says why.")
    if risky := dict.fromkeys(problem.table for problem in problems if problem.by_hand):
        lines.append(f"--fix does not analyze {format_list(risky)}. {OLD_COUNTS}. Then run ANALYZE yourself.")
    if left := sum(problem.rule not in FIXABLE for problem in problems) - len(small):
        lines.append(f"--fix only compacts and analyzes: it leaves {plural(left, 'problem')} to the tables' owners")
    return lines


def targets(metastore: Metastore, problems: Iterable[Problem]) -> list[Target]:
    """Return one target per table or partition of these FIXABLE problems. Raises what `compact_targets` raises."""
    planned: list[Target] = []
    for problem in problems:
        if problem.rule == "NOT_COMPACTED":
            partitions = [part for part in problem.parts if part]
            planned += maintenance.compact_targets(metastore, problem.table, partitions, minor=problem.is_minor)
            continue
        fingerprint = identity.fingerprint(catalog.fetch_table(metastore, problem.table))
        planned += (
            Target(
                name=f"statistics of {problem.table}/{part}".removesuffix("/"),
                acts=(ANALYZE,),
                role="table",
                note="all of its rows are read once",
                args=as_json(
                    AnalyzeArgs(statement=statement, table=problem.table, fingerprint=fingerprint, partition=part)
                )
                | {PAUSES: True, INDEPENDENT: f"statistics of {problem.table}"},
            )
            for part, statement in zip(problem.parts, problem.statements, strict=True)
        )
    return [replace(target, rank=rank) for rank, target in enumerate(planned)]


def outdated(deployment: Deployment, steps: Sequence[Step]) -> dict[str, list[str]]:
    """Implement `Driver.outdated`. One step per table reports its change. An ANALYZE step checks when it runs."""
    changes: dict[str, list[str]] = {
        s.id: [] for s in steps if ANALYZE in s.acts and step_arguments(s, AnalyzeArgs).fingerprint
    }
    compactions = ((s.id, step_arguments(s, maintenance.Compact)) for s in steps if maintenance.COMPACT in s.acts)
    for (table, planned), id in {(args.table, args.fingerprint): id for id, args in compactions}.items():
        if changed := identity.change(deployment, table, planned):
            changes[id] = [changed]
    return changes


def analyze(deployment: Deployment, step: Step, context: ActionContext) -> None:
    """Run an ANALYZE step. A pause or the end of the window cancels it. Raises OperationFailed and Unreachable."""
    args = step_arguments(step, AnalyzeArgs)
    if changed := identity.change(deployment, args.table, args.fingerprint):
        # Many tables are recreated every night, and must not block the others.
        context.say(f"{changed}, so it is not analyzed")
        return
    if args.partition and _miscounted(deployment, args.table, [args.partition]):
        context.say(f"it is not analyzed. {OTHER_FORMAT}")
        return
    context.waiting(args.statement)
    with any_server(with_role(deployment, SERVER), timeout_s=request_timeout(ANSWER_S)) as server:
        try:
            server.execute(args.statement, waiting=context.pause_if_due)
        except StatementFailed as e:
            e.message = root_error(e.message) or e.message
            raise
