"""Analyzes all requested statements: those of a text, a file, or the running queries."""

from __future__ import annotations

from collections.abc import Callable, Iterator, Mapping, Sequence
from dataclasses import dataclass, replace

from bdops.components.hive.advisor import growth, reading, refusals, volume
from bdops.components.hive.advisor.advise import Analysis, analyze
from bdops.components.hive.advisor.examine import Hive, NeedsScriptTable, SubstituteFailed, build_context, open_hive
from bdops.components.hive.advisor.prove import refuse_local_mode
from bdops.components.hive.advisor.request import Request, Script
from bdops.components.hive.advisor.running import plain, running_statements, slow_compiles, with_guess
from bdops.components.hive.advisor.script import statements
from bdops.components.hive.advisor.sql import Statement
from bdops.components.hive.advisor.tables.note import Note
from bdops.components.hive.advisor.versions import Change, changes
from bdops.components.hive.client.metastore import CallFailed
from bdops.components.hive.client.server import StatementFailed
from bdops.core.model import Deployment
from bdops.core.units import format_list
from bdops.errors import BdopsError, UsageError


@dataclass(frozen=True, slots=True, kw_only=True)
class BatchResult:
    """The analyses of a script, and in `old` those of its older version.

    `failed` maps each statement or server that could not be analyzed to the reason. `unmeasured` names the statements
    that `pairs` and the totals do not cover.
    """

    analyses: Sequence[Analysis]
    old: Sequence[Analysis] | None
    failed: Mapping[str, str]
    changes: Sequence[Change] = ()
    pairs: Sequence[growth.Pair] = ()
    unmeasured: Sequence[str] = ()


def analyze_batch(
    deployment: Deployment, request: Request, doing: Callable[[str], None], *, timeout_s: float
) -> BatchResult:
    """Analyze the request.

    Raises UsageError for command-line SQL without a SELECT, the error of its only statement if that fails, and NotRun
    if a proof could crash HiveServer2.
    """
    database = request.database.lower()
    failed: dict[str, str]
    if request.script:
        given, failed = _parse(request.script, request), {}
    else:
        given, failed = running_statements(deployment, database, timeout_s)
    older = _parse(request.older, request) if request.older else None
    slow = slow_compiles(deployment)
    with open_hive(deployment, timeout_s=timeout_s, deadline_s=request.deadline_s) as hive:
        if request.prove_within_bytes is not None and not deployment.settings.prove_in_local_mode:
            refuse_local_mode(hive)
        batch = _Batch(hive, request, given, older, slow, failed, doing)
        new = batch.analyze_all(given, request.prove_within_bytes)
        old = None if older is None else batch.analyze_all(older, None, "old ")
        changed = batch.prove_changes(old, new)
    if batch.is_inline and not new and not failed:
        hint = "Give a statement that reads a table, without EXPLAIN. To diagnose an error, use `bdops hive log FILE`."
        raise UsageError("the SQL contains no SELECT", hint=hint)
    new = list(note_withheld_settings(new))
    if old is None or older is None:
        return BatchResult(analyses=new, old=None, failed=failed)
    old, new = growth.counted_once(old), growth.counted_once(new)
    pairs = growth.pairs(old, new) if old and not failed else []
    unmeasured = growth.unmeasured(older, given, new)
    return BatchResult(analyses=new, old=old, failed=failed, changes=changed, pairs=pairs, unmeasured=unmeasured)


def _parse(script: Script, request: Request) -> list[Statement]:
    name = script.file or "query"
    return statements(script.text, database=request.database.lower(), name=name, variables=request.variables)


@dataclass(frozen=True, slots=True)
class _Batch:
    """Analyzes statements in one session, and adds those that fail to `failed`."""

    hive: Hive
    asked: Request
    given: Sequence[Statement]
    older: Sequence[Statement] | None
    slow_to_compile: Mapping[str, str]
    failed: dict[str, str]
    show_progress: Callable[[str], None]

    @property
    def is_inline(self) -> bool:
        return self.asked.script is not None and self.asked.script.file is None

    def analyze_all(self, batch: Sequence[Statement], most_bytes: int | None, label: str = "") -> list[Analysis]:
        analyses = []
        for statement in batch:
            self.show_progress(f"analyzing {label}{statement.name}")
            try:
                if analysis := self._analyze(statement, most_bytes):
                    analyses.append(analysis)
            except (UsageError, StatementFailed, CallFailed) as e:
                step = self._next_step(e, statement)
                if self.is_inline and len(self.given) == 1 and not label:
                    e.hint = e.hint or step
                    raise
                reason = f"{e.message.rstrip('.')}. {' '.join(step.splitlines())}" if step else e.message
                self.failed[label + statement.name] = reason
        return analyses

    def prove_changes(self, old: Sequence[Analysis] | None, new: Sequence[Analysis]) -> list[Change]:
        # A failed statement is missing from its list, so the others would be paired wrongly.
        if not old or self.failed or self.asked.prove_within_bytes is None:
            return []
        self.show_progress("running the old and the new statements")
        before, after = ([analysis.statement for analysis in version] for version in (old, new))
        return list(changes(self.hive, before, after, self.asked.prove_within_bytes))

    def _analyze(self, statement: Statement, most_bytes: int | None) -> Analysis | None:
        if reason := self.slow_to_compile.get(plain(statement.text)):
            raise UsageError(f"bdops does not request its plan: {reason}", where=statement.name)
        analysis = analyze(self.hive, statement, prove_within_bytes=most_bytes, repeats=True)
        if analysis and growth.is_view(statement) and self._differs(statement):
            # Hive explains the queries of both versions with the view that it has now.
            contexts = [build_context(self.hive, query) for query in reading.queries_of(statement)]
            return replace(analysis, scanned_bytes=volume.scanned_bytes(contexts))
        return with_guess(analysis) if analysis and not self.asked.script else analysis

    def _differs(self, statement: Statement) -> bool:
        if self.older is None:
            return False
        return statement in (*growth.only_in(self.given, self.older), *growth.only_in(self.older, self.given))

    def _next_step(self, error: BdopsError, statement: Statement) -> str | None:
        is_table_missing = "Table not found" in error.message
        if is_table_missing and not self.asked.script:
            database = self.asked.database.lower()
            return f"Hive does not report a query's database. If it is not {database}, give --database"
        if isinstance(error, UsageError):
            return None
        if is_table_missing and isinstance(error, NeedsScriptTable):
            return "Create that table first, then run the command again"
        if isinstance(error, SubstituteFailed):
            return refusals.general_advice(error.message)
        return refusals.next_step(error.message, statement)


def note_withheld_settings(analyses: Sequence[Analysis]) -> Iterator[Analysis]:
    """Add a note for each setting that was withheld from Hive, at the first statement that it affects."""
    reported: set[str] = set()
    for result in analyses:
        new = sorted(result.statement.withheld - reported)
        reported.update(new)
        note = Note("settings_withheld", settings=format_list(new, len(new)))
        yield replace(result, notes=(*result.notes, note)) if new else result
