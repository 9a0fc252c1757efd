"""Analyzes one statement: its findings on speed, their proofs, and notes on its result."""

from __future__ import annotations

from collections import Counter
from collections.abc import Iterator, Sequence
from dataclasses import dataclass, field, replace

from bdops.components.hive.advisor import (
    conversions,
    examine,
    facts,
    hazards,
    keys,
    lookups,
    multi_insert,
    optimizer,
    pitfalls,
    prove,
    reading,
    results,
    rules,
    unplanned,
    volume,
    workarounds,
    writing,
)
from bdops.components.hive.advisor.context import Hazard, Issue, QueryContext
from bdops.components.hive.advisor.examine import Hive
from bdops.components.hive.advisor.prove import NotRun, Proof, Prover
from bdops.components.hive.advisor.sql import Statement
from bdops.components.hive.advisor.tables.facts import Table
from bdops.components.hive.advisor.tables.note import Note, suggested_changes
from bdops.components.hive.advisor.tables.problems import Problem, copy_notes, is_outgrown
from bdops.components.hive.client.server import StatementFailed

MAY_BE_WRONG, MAY_BE_MISSING = "its rows may be wrong:", "rows may be missing:"


@dataclass(frozen=True, slots=True)
class Suggestion:
    problem: Problem
    proof: Proof | None = None

    @property
    def stands(self) -> bool:
        """False if a test run has refuted the finding."""
        return self.proof is None or self.proof.verdict not in ("no gain", "results differ")


@dataclass(frozen=True, slots=True, kw_only=True)
class Analysis:
    """The analysis of one statement.

    `suggestions` are sorted by the work saved. `partitions`, `files` and `size_bytes` are what the query reads, and
    `all_partitions` is what its tables have. `scanned_bytes` is per table, respects a LIMIT and counts every scan; it
    is complete if `is_sized`. `stops_at` is the row count of a LIMIT that ends the scans early, or 0.

    `notes` warn of wrong results and say what was not examined. `not_proved` is why a requested proof is missing.
    `may_be_wrong` means that a note says the result may be wrong, `has_other_rows` that a test run showed a setting to
    change it, and `is_refused` that Hive will reject the INSERT or CREATE.
    """

    statement: Statement
    suggestions: tuple[Suggestion, ...] = ()
    partitions: int = 0
    all_partitions: int = 0
    files: int = 0
    size_bytes: int = 0
    scanned_bytes: Counter[str] = field(default_factory=Counter)
    is_sized: bool = True
    stops_at: int = 0
    inlined: frozenset[str] = frozenset()
    notes: tuple[str, ...] = ()
    not_proved: str | None = None
    may_be_wrong: bool = False
    has_other_rows: bool = False
    is_refused: bool = False


def analyze(
    hive: Hive, statement: Statement, *, prove_within_bytes: int | None = None, repeats: bool = False
) -> Analysis | None:
    """Analyze a statement. Return None if it reads no table and gets no note.

    With `prove_within_bytes`, test runs may read that much each. With `repeats` too, the smaller side of each join is
    searched for duplicate keys. Raises UsageError and StatementFailed for an invalid statement, and Unreachable.
    """
    queries = () if unplanned.VIEW.match(statement.text) else reading.queries_of(statement)
    if not (contexts := [examine.build_context(hive, query) for query in queries]):
        note = unplanned.without_a_plan(statement.text)
        return Analysis(statement=statement, notes=(note,)) if note else None
    speeds = [_check_speed(hive, ctx, prove_within_bytes) for ctx in contexts]
    shared = multi_insert.combine_inserts(hive, contexts)
    checked = [_check_result(hive, ctx, prove_within_bytes) for ctx in contexts]
    analysis = _summarize(_measure_input(statement, contexts, shared), shared, speeds, checked)
    is_proving = prove_within_bytes is not None
    notes = [*(f"{MAY_BE_WRONG} {loss}" for loss in shared.losses), *shared.notes]
    notes += (note for speed in speeds for note in speed.notes)
    for ctx, speed, result in zip(contexts, speeds, checked, strict=True):
        notes += (*ctx.query.stands_for, *facts.table_notes(ctx), *result.notes, *facts.plan_notes(ctx))
        notes += _unexamined(ctx, analysis.suggestions, speed, is_proving=is_proving)
    notes += _risks_of_suggestions(contexts, analysis.suggestions, notes)
    notes += _closing_notes(contexts, analysis, checked, is_proving=is_proving)
    if repeats and prove_within_bytes is not None:
        notes[:0] = (note for ctx in contexts for note in prove.repeated_keys(hive, ctx, prove_within_bytes))
    return replace(analysis, notes=tuple(dict.fromkeys(notes)))


def _measure_input(
    statement: Statement, contexts: Sequence[QueryContext], shared: multi_insert.CombinedInserts
) -> Analysis:
    # The INSERTs of one statement read their FROM once.
    scanned = (*(table for ctx in contexts for table in ctx.scanned), *shared.wider)
    parts = {(table.full_name, part.name): part for table in scanned for part in table.parts}.values()
    return Analysis(
        statement=statement,
        partitions=sum(bool(part.name) for part in parts),
        all_partitions=sum({table.full_name: len(table.partitions) for table in scanned}.values()),
        files=sum(part.known_files for part in parts),
        size_bytes=sum(part.known_bytes for part in parts),
        scanned_bytes=volume.scanned_bytes(contexts) | Counter({t.full_name: t.size_bytes for t in shared.wider}),
        is_sized=shared.is_known and all(map(volume.is_sized, contexts)),
        stops_at=max((ctx.plan.limit for ctx in contexts if ctx.plan.stops_early), default=0),
        inlined=frozenset(text for ctx in contexts for text in ctx.query.inlined),
        is_refused=any(any(writing.refusals(ctx)) for ctx in contexts),
    )


def _summarize(
    analysis: Analysis, shared: multi_insert.CombinedInserts, speeds: Sequence[_Speed], checked: Sequence[_Result]
) -> Analysis:
    suggestions = dict.fromkeys(
        (*(suggestion for speed in speeds for suggestion in speed.suggestions), *map(Suggestion, shared.problems))
    )
    return replace(
        analysis,
        suggestions=tuple(
            sorted(suggestions, key=lambda suggestion: (not suggestion.stands, -suggestion.problem.cost_bytes))
        ),
        may_be_wrong=bool(shared.losses) or any(result.may_be_wrong for result in checked),
        has_other_rows=any(result.is_shown for result in checked),
        not_proved=next((speed.not_proved for speed in speeds if speed.not_proved), None),
    )


def _risks_of_suggestions(
    contexts: Sequence[QueryContext], suggestions: Sequence[Suggestion], notes: Sequence[str]
) -> list[str]:
    """Warn of what can go wrong if the user adds the clauses, or writes the copies, that bdops has suggested."""
    suggested = suggested_changes(notes).union(*(suggestion.problem.suggests for suggestion in suggestions))
    risks = [note for ctx in contexts for note in optimizer.cautions(ctx, suggested)]
    if "UNION ALL" in suggested:
        risks += (note for ctx in contexts for note in writing.subfolders(ctx))
    return [*risks, *copy_notes([suggestion.problem for suggestion in suggestions if suggestion.stands], notes)]


def _closing_notes(
    contexts: Sequence[QueryContext], analysis: Analysis, checked: Sequence[_Result], *, is_proving: bool
) -> Iterator[str]:
    was_tested = any(result.was_tried for result in checked) or any(
        suggestion.proof for suggestion in analysis.suggestions
    )
    if is_proving and not was_tested and not analysis.not_proved:
        yield Note("nothing_to_prove")
    if any(suggestion.stands for suggestion in analysis.suggestions):
        return
    calls = [call for ctx in contexts for call in conversions.calls(ctx) if not call.compares]
    if calls and not is_proving and not analysis.may_be_wrong:
        yield Note("conversion_needs_prove", call=calls[0])
    yield from _below_thresholds([table for ctx in contexts for table in ctx.scanned])


@dataclass(frozen=True, slots=True, kw_only=True)
class _Speed:
    """The findings on the speed of one SELECT, and the notes from its test runs."""

    suggestions: tuple[Suggestion, ...]
    notes: tuple[str, ...]
    not_proved: str | None


def _check_speed(hive: Hive, ctx: QueryContext, prove_within_bytes: int | None) -> _Speed:
    guesses = list(lookups.unused_indexes(ctx))
    flaws = [*examine.findings(hive, ctx), *guesses]
    proofs: dict[int, Proof] = {}
    counted: list[Problem | str] = []
    not_proved = None
    if prove_within_bytes is not None and prove.needs_a_run(ctx, flaws):
        proofs, counted, not_proved = _run_proofs(hive, ctx, flaws, prove_within_bytes)
    proved = {n for n, proof in proofs.items() if proof.verdict == "proved"}
    suggestions = [
        Suggestion(flaw.problem, proofs.get(n)) for n, flaw in enumerate(flaws) if n in proved or flaw not in guesses
    ]
    suggestions += [Suggestion(item) for item in counted if isinstance(item, Problem)]
    notes = [item for item in counted if isinstance(item, str)]
    if any(proof.gain is None for proof in proofs.values()) and any(t.before_3 for t in ctx.tables.values()):
        notes.append(Note("no_counters"))
    return _Speed(suggestions=tuple(suggestions), notes=tuple(notes), not_proved=not_proved)


def _run_proofs(
    hive: Hive, ctx: QueryContext, flaws: Sequence[Issue], most_bytes: int
) -> tuple[dict[int, Proof], list[Problem | str], str | None]:
    """Return the proofs by the index of their flaw, the findings and notes from counts, and why a run was refused."""
    proofs: dict[int, Proof] = {}
    counted: list[Problem | str] = []
    not_proved = None
    try:
        prover = Prover(hive, ctx, most_bytes)
        try:
            for n, flaw in enumerate(flaws):
                if flaw.has_new_form:
                    proofs[n] = prover.proof(flaw)
        except NotRun as e:  # Counting keys does not need the query itself to run.
            not_proved = e.message
        counted += prover.findings()
    except (NotRun, StatementFailed) as e:
        not_proved = e.message
    return proofs, counted, not_proved


@dataclass(frozen=True, slots=True, kw_only=True)
class _Result:
    """The notes on the result of one SELECT. `was_tried` means that a test run tried the SET of a hazard."""

    notes: tuple[str, ...]
    may_be_wrong: bool
    was_tried: bool
    is_shown: bool


def _check_result(hive: Hive, ctx: QueryContext, prove_within_bytes: int | None) -> _Result:
    query, tables = ctx.query, ctx.tables
    wrong = list(results.notes(ctx))
    missing: list[Hazard | str] = [*pitfalls.dropped_nulls(query, tables), *hazards.lost_nulls(ctx)]
    missing += (*pitfalls.lost_by_like(query, tables), *optimizer.missing_rows(ctx))
    outcomes, trials = {}, conversions.Trials()
    if prove_within_bytes is not None:
        trials = conversions.trials(hive, ctx, prove_within_bytes)
        wrong += trials.unread
        switches = dict.fromkeys(note.switch for note in (*wrong, *missing) if isinstance(note, Hazard))
        outcomes = {switch: workarounds.outcome(hive, ctx, switch, prove_within_bytes) for switch in switches}

    def with_outcome(note: Hazard | str) -> str:
        return f"{note} {outcomes[note.switch].text}" if outcomes and isinstance(note, Hazard) else str(note)

    notes = (
        *writing.refusals(ctx),
        *(f"{MAY_BE_WRONG} {with_outcome(note)}" for note in wrong),
        *trials.remarks,
        *writing.split_rows(query, ctx.scanned, ctx.target),
        *(f"{MAY_BE_MISSING} {with_outcome(note)}" for note in missing),
        *pitfalls.doubled_by_merge(query, tables),
        *writing.kept_by_overwrite(ctx),
        *pitfalls.binary_shapes(query),
        *pitfalls.lost_blanks(query, tables),
        *pitfalls.partial_order(query),
        *pitfalls.unordered_lists(query),
        *pitfalls.misread_clauses(query, tables),
        *writing.union_subfolders(ctx),
    )
    is_shown = any(outcome.is_shown for outcome in outcomes.values())
    return _Result(notes=notes, may_be_wrong=bool(wrong), was_tried=bool(outcomes), is_shown=is_shown)


def _unexamined(
    ctx: QueryContext, suggestions: Sequence[Suggestion], speed: _Speed, *, is_proving: bool
) -> Iterator[str]:
    """Name the rules that could not be evaluated, because they count rows."""
    if not is_proving:
        if not ctx.query.unsure and prove.needs_a_run(ctx, ()):
            yield Note("skew_needs_prove")
        return
    is_counted = not speed.not_proved and keys.are_all_counted(ctx)
    if not is_counted and not any(suggestion.problem.rule == "SKEWED_KEY" for suggestion in suggestions):
        yield from keys.uncounted(ctx)


def _below_thresholds(scanned: Sequence[Table]) -> Iterator[str]:
    """Say so if all tables are known to be too small for the rules on speed."""
    parts = [(table, part) for table in scanned for part in table.parts]
    is_read_whole = all(len(table.parts) >= len(table.partitions) for table in scanned)
    is_counted = not any(part.unreadable or table.uncounted(part) or is_outgrown(table, part) for table, part in parts)
    if parts and is_read_whole and is_counted and not any(rules.is_large(table) or table.doubted for table in scanned):
        where = "here" if all(part.accurate for _, part in parts) else "by their last count"
        yield Note("tables_too_small", where=where, rows=rules.MANY_ROWS)
