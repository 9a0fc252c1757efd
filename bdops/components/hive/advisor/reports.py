"""Renders analyses as rows for programs and as lines for people."""

from __future__ import annotations

from collections.abc import Iterator, Sequence
from dataclasses import asdict
from textwrap import shorten
from typing import Any

from bdops.components.hive.advisor.advise import Analysis, Suggestion
from bdops.components.hive.advisor.batch import BatchResult
from bdops.components.hive.advisor.growth import MORE, Growth, Pair, old_findings, total
from bdops.components.hive.advisor.prove import GAIN, Proof
from bdops.components.hive.advisor.versions import Change
from bdops.core.report import Column, Report, Status, Table
from bdops.core.units import format_list, format_size, plural

_MEASURES = (
    ("rows", "rows", "{:,}".format),
    ("bytes", "size of the files", format_size),
    ("files", "files", str),
    ("shuffled_bytes", "shuffled", format_size),
    ("tasks", "tasks", str),
    ("seconds", "time", "{:.1f}s".format),
)
_RESULTS = {True: "equal", False: "NOT equal", None: "too long to compare"}
NOT_PROVED = "To compare the rows after a change, use --file NEW --against OLD --prove."


def report(batch: BatchResult) -> Report:
    """Summarize the analyses. A new finding, changed rows, a rejected statement or much more input is a warning."""
    advices, failed = batch.analyses, batch.failed
    count = sum(suggestion.stands for advice in advices for suggestion in advice.suggestions)
    result_warnings = list(_result_warnings(advices))
    known = old_findings(advices, batch.pairs) if batch.old is not None else 0
    topic, unchanged = " on speed" if result_warnings else "", f" ({known} as before)" if known else ""
    whole = total(batch.old, advices) if batch.old is not None and not failed else None
    change_warnings = list(_change_warnings(batch.changes))
    summary = [
        *result_warnings,
        f"{plural(count, 'finding')}{topic} in {plural(len(advices), 'query', 'queries')}{unchanged}",
        *_compared(batch, whole),
        *change_warnings,
        *([f"{len(failed)} could not be analyzed"] if failed else ()),
    ]
    rows = [{"query": name, "why": why} for name, why in failed.items()]
    return Report(
        status=_status(batch, whole, has_findings=count > known or bool(change_warnings)),
        summary="; ".join(summary),
        facts={} if batch.old is None else _comparison_facts(batch, whole),
        tables=(*tables(advices), Table(name="failed", columns=(Column("query"), Column("why")), rows=rows)),
    )


def _status(batch: BatchResult, whole: Growth | None, *, has_findings: bool) -> Status:
    unproved = any(item.not_proved for item in batch.analyses) or any(item.not_proved for item in batch.changes)
    if batch.failed or unproved:
        return "unknown"
    has_grown = whole is not None and (whole.is_much or any(pair.has_grown(whole) for pair in batch.pairs))
    is_wrong = any(advice.has_other_rows or advice.is_refused for advice in batch.analyses)
    return "warning" if has_findings or has_grown or is_wrong else "ok"


def _result_warnings(analyses: Sequence[Analysis]) -> Iterator[str]:
    if refused := [advice.statement.name for advice in analyses if advice.is_refused]:
        yield f"Hive will refuse {format_list(refused, 3)}"
    if wrong := [advice.statement.name for advice in analyses if advice.has_other_rows]:
        yield f"a setting of Hive changes the rows of {format_list(wrong, 3)}: read the notes"
    if doubted := [advice.statement.name for advice in analyses if advice.may_be_wrong and not advice.has_other_rows]:
        yield f"the rows of {format_list(doubted, 3)} may be wrong: read the notes"


def _change_warnings(changes: Sequence[Change]) -> Iterator[str]:
    if differ := [change.new for change in changes if change.proof and change.proof.equal is False]:
        yield f"the rows of {format_list(differ)} differ from the old version"
    if moved := [change.new for change in changes if change.writes_otherwise]:
        yield f"the rows of {format_list(moved)} are written to another place, or in another way"


def _comparison_facts(batch: BatchResult, whole: Growth | None) -> dict[str, Any]:
    return {
        "_times_as_much": whole and whole.times,
        "_pairs": [_pair(pair) for pair in batch.pairs],
        "_unmeasured": list(batch.unmeasured),
        "_changes": [{**asdict(change), "proof": _as_data(change.proof)} for change in batch.changes],
    }


def _compared(batch: BatchResult, whole: Growth | None) -> Iterator[str]:
    if whole is None:
        yield from () if batch.old is None else ("the two versions were not compared",)
        return
    yield f"this {_reads(whole)}"
    odd = (p for p in batch.pairs if p.growth != whole and (p.has_grown(whole) or p.growth.times == 0))
    yield from (f"{pair.new.statement.name} {_reads(pair.growth)}" for pair in odd)
    if batch.unmeasured:
        yield f"not counted: what {format_list(batch.unmeasured)} may read"


def _reads(growth: Growth) -> str:
    if growth.times == 1:
        return "reads as much as before"
    if growth.times:
        return f"reads {growth.times:g} times as much as before"
    return f"reads {format_size(growth.new_bytes)}, and read {format_size(growth.old_bytes)} before"


def _pair(pair: Pair) -> dict[str, Any]:
    names = {"new": pair.new.statement.name, "old": pair.old.statement.name}
    return {**names, **asdict(pair.growth), "times_as_much": pair.growth.times}


def _as_data(proof: Proof | None) -> dict[str, Any] | None:
    return {**asdict(proof), "gain": proof.gain, "verdict": proof.verdict} if proof else None


def _statements(suggestion: Suggestion) -> tuple[str, ...]:
    return suggestion.problem.statements if suggestion.stands else ()


def tables(analyses: Sequence[Analysis]) -> tuple[Table, ...]:
    """Return the tables `findings`, `withdrawn` (findings that a test run refuted) and `queries`."""

    def row(analysis: Analysis, suggestion: Suggestion) -> dict[str, Any]:
        problem, proof = suggestion.problem, suggestion.proof
        return {
            "rule": problem.rule,
            "query": analysis.statement.name,
            "table": problem.table,
            "what": problem.what,
            "remedy": problem.remedy,
            "statements": list(_statements(suggestion)),
            "commands": list(problem.commands),
            "cost_bytes": problem.cost_bytes,
            "usual_gain": problem.gain,
            "proof": _as_data(proof),
        }

    columns = tuple(map(Column, ("rule", "query", "table", "what")))
    rows = [(suggestion.stands, row(advice, suggestion)) for advice in analyses for suggestion in advice.suggestions]
    queries = [
        {
            "query": advice.statement.name,
            "partitions": advice.partitions,
            "files": advice.files,
            "bytes": advice.size_bytes,
            "notes": list(advice.notes),
            "rows_may_be_wrong": advice.may_be_wrong or advice.has_other_rows,
            "not_proved": advice.not_proved,
        }
        for advice in analyses
    ]
    return (
        Table(name="findings", columns=columns, rows=[row for stands, row in rows if stands]),
        Table(name="withdrawn", columns=columns, rows=[row for stands, row in rows if not stands]),
        Table(name="queries", columns=(Column("query"), Column("bytes", unit="bytes")), rows=queries),
    )


def lines(*analyses: Analysis) -> Iterator[tuple[str, bool]]:
    """Yield each line with whether it is SQL, which must not be wrapped. Repeated notes are abbreviated."""
    first: dict[str, str] = {}
    for advice in analyses:
        yield from _findings(advice)
        yield from ((f"  note: {note}", False) for note in advice.notes if note not in first)
        if again := [note for note in advice.notes if note in first]:
            names = format_list(dict.fromkeys(first[note] for note in again))
            starts = "; ".join(shorten(note, 50, placeholder=" ...") for note in again)
            yield f"  as noted for {names}: {starts}", False
        first = dict.fromkeys(advice.notes, advice.statement.name) | first


def change_lines(changes: Sequence[Change]) -> Iterator[tuple[str, bool]]:
    """Yield the lines for `--against --prove`, in the same form as `lines`."""
    for change in changes:
        yield f"{change.new} against {change.old or 'the old version'}:", False
        reported = [*(_proof(change.proof) if change.proof else ()), *change.notes]
        reported += [f"not proved: {change.not_proved}"] if change.not_proved else []
        yield from ((f"  {line}", False) for line in reported)
        if change.writes_otherwise:
            yield "  Only their SELECTs were compared. They differ in where or how the rows are written", False


def _findings(analysis: Analysis) -> Iterator[tuple[str, bool]]:
    partitions = (
        f" in {analysis.partitions:,} of {plural(max(analysis.all_partitions, analysis.partitions), 'partition')}"
        if analysis.partitions
        else ""
    )
    verb = "reads" if analysis.is_sized else "reads at least"
    reads = f"{verb} {plural(analysis.files, 'file')}{partitions}, {format_size(analysis.size_bytes)}"
    uncounted = "reads no file" if analysis.is_sized else "how much it reads is not known"
    uncounted = f"stops at its LIMIT of {analysis.stops_at:,}" if analysis.stops_at else uncounted
    yield f"{analysis.statement.name}: {reads if analysis.files else uncounted}", False
    for suggestion in analysis.suggestions:
        problem = suggestion.problem
        yield f"  {problem.rule} {problem.table}: {problem.what}", False
        yield f"    {problem.remedy if suggestion.stands else 'Withdrawn: the test run refuted the rewrite.'}", False
        for statement in _statements(suggestion):
            # A trailing comment would swallow the semicolon.
            yield f"      {statement}" + ("\n      ;" if "--" in statement.rpartition("\n")[2] else ";"), True
        if sum(statement.startswith("SET ") for statement in _statements(suggestion)) > 1:
            yield "    Run these in a separate session, because their SETs last until it ends.", False
        yield from ((f"      {command}", True) for command in problem.commands)
        reported = _proof(suggestion.proof) if suggestion.proof else [f"gain: {problem.gain}"]
        yield from ((f"    {line}", False) for line in reported)
    if analysis.not_proved:
        yield f"  not proved: {analysis.not_proved}", False


def _proof(proof: Proof) -> Iterator[str]:
    gain = f"{proof.gain:,.1f} times less work" if proof.gain else "Hive's log has no counters"
    if proof.gain and proof.gain < GAIN <= round(proof.gain, 1):
        gain = f"{GAIN - 0.1} times less work ({GAIN} are needed)"
    if proof.old.rows and (more := (proof.new.rows or 0) / proof.old.rows) >= MORE:
        worse = f"{more:,.1f} times more rows read"
        gain = f"{gain} by one counter, and {worse}" if (proof.gain or 0) >= GAIN else worse
    result = f"results {_RESULTS[proof.equal]}" + (f" ({plural(proof.result_rows, 'row')})" if proof.equal else "")
    verdict = "not proved by a run" if proof.verdict == "not compared" else proof.verdict
    yield f"{verdict} on {proof.on}: {gain}, {result}"
    if proof.partitions:
        yield "  partitions, on all the data: {:,} -> {:,}".format(*proof.partitions)
    for name, title, shown in _MEASURES:
        old, new = getattr(proof.old, name), getattr(proof.new, name)
        if old is not None and new is not None:
            yield f"  {title}: {shown(old)} -> {shown(new)}"
