"""The advice on one statement, from its text to its findings and their proofs."""

from __future__ import annotations

from collections import Counter
from collections.abc import Iterator, Sequence
from dataclasses import dataclass, field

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
    way_round,
    writing,
)
from bdops.components.hive.advisor.examine import Hive
from bdops.components.hive.advisor.explained import Explained, Flaw, Hazard
from bdops.components.hive.advisor.prove import NotRun, Proof, Prover
from bdops.components.hive.advisor.sql import Statement
from bdops.components.hive.client.server import StatementFailed
from bdops.components.hive.tables.facts import Table
from bdops.components.hive.tables.problems import Problem, copy_notes, is_outgrown


@dataclass(frozen=True, slots=True)
class Tip:
    problem: Problem
    proof: Proof | None = None

    @property
    def stands(self) -> bool:
        """False where a run has spoken against it."""
        return self.proof is None or self.proof.verdict not in ("no gain", "results differ")


@dataclass(frozen=True, slots=True, kw_only=True)
class Advice:
    """`tips` have the most work saved first. `partitions`, `files` and `size_bytes` are what the query reads.

    `all_partitions` are those that its tables have.
    `scanned_bytes`, by table, heeds a LIMIT and counts each scan. It is complete if `is_sized`.
    `inlined` is that of its queries. `stops_at`: the rows of a LIMIT that ends its scans early, or 0.
    `notes` warn of wrong rows, and say what was not examined. `not_proved`: why a proof that was asked for is missing.
    `is_doubted`: some notes say that its rows may be wrong.
    `has_other_rows`: a run has shown that a setting changes them.
    `is_refused`: Hive will not take its INSERT or CREATE.
    """

    statement: Statement
    tips: tuple[Tip, ...] = ()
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
    is_doubted: bool = False
    has_other_rows: bool = False
    is_refused: bool = False


def advice(
    hive: Hive, statement: Statement, *, prove_within_bytes: int | None = None, repeats: bool = False
) -> Advice | None:
    """None for a statement that reads no table and gets no note. With `prove_within_bytes`, each run may read so much.

    With `repeats` too, the smaller side of each join is searched for keys that repeat.
    Raises UsageError and StatementFailed for a statement that bdops or Hive cannot read, and Unreachable.
    """
    queries = () if unplanned.VIEW.match(statement.text) else reading.queries_of(statement)
    if not (each := [examine.explained(hive, query) for query in queries]):
        note = unplanned.without_a_plan(statement.text)
        return Advice(statement=statement, notes=(note,)) if note else None
    tried = [_tried(hive, seen, prove_within_bytes) for seen in each]
    shared = multi_insert.together(hive, each)
    tips = sorted(dict.fromkeys((*(tip for one in tried for tip in one.tips), *map(Tip, shared.problems))), key=_rank)
    # The INSERTs of one statement read their FROM once.
    scanned = (*(table for seen in each for table in seen.scanned), *shared.wider)
    read = {(table.full_name, part.name): part for table in scanned for part in table.parts}
    measured, skew_found = prove_within_bytes is not None, any(tip.problem.rule == "SKEWED_KEY" for tip in tips)
    losses = (f"its rows may be wrong: {loss}" for loss in shared.losses)
    notes = [*losses, *shared.notes, *(note for one in tried for note in one.notes)]
    on_rows = [_on_rows(hive, seen, prove_within_bytes) for seen in each]
    has_way_round = any(one.was_tried for one in on_rows)
    is_doubted = bool(shared.losses) or any(one.is_doubted for one in on_rows)
    for seen, run, rows in zip(each, tried, on_rows, strict=True):
        notes += (*seen.query.stands_for, *facts.of_tables(seen), *rows.notes, *facts.of_plan(seen))
        is_counted = measured and not run.not_proved and keys.are_all_counted(seen)
        notes += _unexamined(seen, measured=measured, knows_keys=skew_found or is_counted)
    advised = (*notes, *(tip.problem.remedy for tip in tips))
    notes += (note for seen in each for note in optimizer.cautions(seen, advised))
    if any("UNION ALL" in said for said in advised):
        notes += (note for seen in each for note in writing.subfolders(seen))
    notes += list(copy_notes([tip.problem for tip in tips if tip.stands], notes))
    if measured and not (has_way_round or any(tip.proof for tip in tips) or any(one.not_proved for one in tried)):
        notes.append("bdops has no rewrite of its own to prove")
    if repeats and prove_within_bytes is not None:
        notes[:0] = (note for seen in each for note in prove.repeated_keys(hive, seen, prove_within_bytes))
    if not any(tip.stands for tip in tips):
        calls = [call for seen in each for call in conversions.calls(seen) if not call.compares]
        if calls and not measured and not is_doubted:
            notes.append(f"are values NULL or empty? --prove tries `{calls[0]}` on the first texts")
        notes += _below_thresholds([table for seen in each for table in seen.scanned])
    return Advice(
        statement=statement,
        tips=tuple(tips),
        partitions=sum(bool(part.name) for part in read.values()),
        all_partitions=sum({t.full_name: len(t.partitions) for t in scanned}.values()),
        files=sum(part.known_files for part in read.values()),
        size_bytes=sum(part.known_bytes for part in read.values()),
        scanned_bytes=volume.scanned_bytes(each) | Counter({t.full_name: t.size_bytes for t in shared.wider}),
        is_sized=shared.is_known and all(map(volume.is_sized, each)),
        stops_at=max((seen.plan.limit for seen in each if seen.plan.stops_early), default=0),
        inlined=frozenset(text for seen in each for text in seen.query.inlined),
        notes=tuple(dict.fromkeys(notes)),
        is_doubted=is_doubted,
        is_refused=any(any(writing.refusals(seen)) for seen in each),
        has_other_rows=any(one.is_shown for one in on_rows),
        not_proved=next((one.not_proved for one in tried if one.not_proved), None),
    )


def _tried(hive: Hive, seen: Explained, prove_within_bytes: int | None) -> Advice:
    """The tips of one SELECT, and the notes of its runs."""
    guesses = list(lookups.unused_indexes(seen))
    found: list[Flaw] = [*examine.findings(hive, seen), *guesses]
    proofs: dict[int, Proof] = {}
    counted: list[Problem | str] = []
    not_proved = None
    if prove_within_bytes is not None and prove.needs_a_run(seen, found):
        try:
            prover = Prover(hive, seen, prove_within_bytes)
            try:
                for n, finding in enumerate(found):
                    if finding.has_new_form:
                        proofs[n] = prover.proof(finding)
            except NotRun as e:  # the counts of keys do not need the query to run
                not_proved = e.message
            counted += prover.findings()
        except (NotRun, StatementFailed) as e:
            not_proved = e.message
    proved = {n for n, proof in proofs.items() if proof.verdict == "proved"}
    tips = [Tip(one.problem, proofs.get(n)) for n, one in enumerate(found) if n in proved or one not in guesses]
    tips += [Tip(one) for one in counted if isinstance(one, Problem)]
    notes = tuple(one for one in counted if isinstance(one, str))
    if any(proof.gain is None for proof in proofs.values()) and any(t.before_3 for t in seen.tables.values()):
        notes += ("Hive told no counters. Hive 2 needs `hive.async.log.enabled=false` on HiveServer2 for that",)
    return Advice(statement=seen.query.statement, tips=tuple(tips), notes=notes, not_proved=not_proved)


def _rank(tip: Tip) -> tuple[bool, int]:
    return not tip.stands, -tip.problem.cost_bytes


@dataclass(frozen=True, slots=True, kw_only=True)
class _Rows:
    """The notes on the rows of one SELECT. `was_tried`: a proof has taken up the SET of one."""

    notes: tuple[str, ...]
    is_doubted: bool
    was_tried: bool
    is_shown: bool


def _on_rows(hive: Hive, seen: Explained, prove_within_bytes: int | None) -> _Rows:
    query, tables = seen.query, seen.tables
    wrong = list(results.notes(seen))
    missing: list[Hazard | str] = [*pitfalls.dropped_nulls(query, tables), *hazards.lost_nulls(seen)]
    missing += (*pitfalls.lost_by_like(query, tables), *optimizer.missing_rows(seen))
    outcomes, trials = {}, conversions.Trials()
    if prove_within_bytes is not None:
        trials = conversions.trials(hive, seen, prove_within_bytes)
        wrong += trials.unread
        switches = dict.fromkeys(one.switch for one in (*wrong, *missing) if isinstance(one, Hazard))
        outcomes = {switch: way_round.outcome(hive, seen, switch, prove_within_bytes) for switch in switches}

    def told(note: Hazard | str) -> str:
        return f"{note}. {outcomes[note.switch].said}" if outcomes and isinstance(note, Hazard) else str(note)

    notes = (
        *writing.refusals(seen),
        *(f"its rows may be wrong: {told(note)}" for note in wrong),
        *trials.remarks,
        *writing.split_rows(query, seen.scanned, seen.target),
        *(f"are rows missing? {told(note)}" for note in missing),
        *pitfalls.doubled_by_merge(query, tables),
        *writing.kept_by_overwrite(seen),
        *pitfalls.binary_shapes(query),
        *pitfalls.lost_blanks(query, tables),
        *pitfalls.partial_order(query),
        *pitfalls.unordered_lists(query),
        *pitfalls.misread_clauses(query, tables),
        *writing.union_subfolders(seen),
    )
    is_shown = any(outcome.is_shown for outcome in outcomes.values())
    return _Rows(notes=notes, is_doubted=bool(wrong), was_tried=bool(outcomes), is_shown=is_shown)


def _unexamined(seen: Explained, *, measured: bool, knows_keys: bool) -> Iterator[str]:
    """Say which rules could not be evaluated, because they count rows."""
    if measured and not knows_keys:
        yield from keys.uncounted(seen)
    if not measured and not seen.query.unsure and prove.needs_a_run(seen, ()):
        yield "whether the order of the files or a frequent key slows it shows only with --prove"


def _below_thresholds(scanned: Sequence[Table]) -> Iterator[str]:
    """Say so if all tables are known to be too small for the rules on speed."""
    parts = [(table, part) for table in scanned for part in table.parts]
    is_read_whole = all(len(table.parts) >= len(table.partitions) for table in scanned)
    is_counted = not any(part.unreadable or table.uncounted(part) or is_outgrown(table, part) for table, part in parts)
    if parts and is_read_whole and is_counted and not any(rules.is_large(table) or table.doubted for table in scanned):
        where = "here" if all(part.accurate for _, part in parts) else "by their last count"
        yield f"its tables are small {where}, and most rules begin at {rules.MANY_ROWS:,} rows: ask on the real data"
