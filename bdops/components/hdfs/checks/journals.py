"""Checks of the JournalNodes. The active NameNode exits unless a majority of them accepts every edit."""

from __future__ import annotations

from collections.abc import Collection, Iterator, Sequence
from dataclasses import dataclass

from bdops.checks.advice import Advice, Hint
from bdops.checks.model import Check, Finding, Limits, Metric, Severity, Threshold, Verdict, worst
from bdops.components.hdfs.checks.common import (
    instance_finding,
)
from bdops.components.hdfs.checks.logs import diagnose_from_logs
from bdops.components.hdfs.facts.nodes import (
    active_namenodes,
    lagging_journalnodes,
)
from bdops.components.hdfs.facts.status import HdfsView, severity_of
from bdops.components.hdfs.state import (
    HdfsState,
    JournalStream,
    instance_at,
)
from bdops.core.quorum import Quorum
from bdops.core.units import format_duration, plural


@dataclass(frozen=True, slots=True, kw_only=True)
class Journal:
    """The JournalNodes of a nameservice. Inventory members are named by instance, others by address.

    `members` count toward the quorum. `unused` are in the inventory, but not in the active NameNode's configuration.
    `foreign` receive edits, but are not in the inventory. `errors` has the error of each one that did not respond.
    """

    members: list[str]
    unused: frozenset[str]
    foreign: tuple[JournalStream, ...]
    errors: dict[str, str]
    refused: set[str]
    out_of_sync: set[str]

    def quorum(self, unavailable: Collection[str]) -> Quorum:
        return Quorum.of(self.members, (m for m in self.members if m not in unavailable and m not in self.out_of_sync))


def measure_journal(state: HdfsState) -> Journal:
    nodes, view = state.journalnodes or (), HdfsView(state)
    used = [n.instance for n in nodes if n.instance not in view.unused_journalnodes]
    # An unknown address may be an inventory member under another name, as long as one is unaccounted for.
    foreign = view.unknown_streams[sum(name not in view.streams for name in used) :]
    out_of_sync = {name for s in state.journal_streams or () if s.out_of_sync and (name := _instance_name(state, s))}
    return Journal(
        members=[*used, *(s.address for s in foreign)],
        unused=view.unused_journalnodes,
        foreign=foreign,
        errors={n.instance: n.error for n in nodes if n.error},
        refused={n.instance for n in nodes if n.error_kind == "refused"},
        out_of_sync=out_of_sync | {s.address for s in foreign if s.out_of_sync},
    )


def _instance_name(state: HdfsState, stream: JournalStream) -> str | None:
    host, _, port = stream.address.rpartition(":")
    expected = instance_at(state, host, port, "journalnode")
    return expected.name if expected else None


def check_quorum(state: HdfsState, limits: Limits) -> Verdict:
    nodes = state.journalnodes or ()
    if not nodes:
        return Verdict("no JournalNodes in the inventory")
    journal = measure_journal(state)
    if journal.refused and journal.quorum(journal.errors.keys() - journal.refused).has_majority:
        findings = tuple(
            instance_finding(n.instance, severity_of(n, Severity.WARNING), n.error) for n in nodes if n.error
        )
        summary = f"{plural(len(journal.refused), 'JournalNode')} could not be queried"
        return Verdict(summary, findings, severity=Severity.UNKNOWN)
    quorum = journal.quorum(journal.errors)
    diverged = tuple(find_diverged(state))
    return Verdict(
        summarize_quorum(quorum, len(journal.members)),
        (*evaluate_members(journal, Severity.WARNING if quorum.has_majority else Severity.CRITICAL), *diverged),
        (Metric("journalnodes_in_sync", len(quorum.caught_up)), Metric("journalnodes_spare", quorum.spare)),
        advice=[diagnose_quorum(state, journal, diverged) or diagnose_down(state, journal)],
    )


def diagnose_down(state: HdfsState, journal: Journal) -> Advice | Hint | None:
    if not journal.errors:
        return None
    first = min(journal.errors, key=lambda name: name in journal.refused)
    return diagnose_from_logs(state, journal.errors) or Advice("hdfs.journal.down", instance=first)


def summarize_quorum(quorum: Quorum, total: int) -> str:
    unavailable = total - len(quorum.caught_up)
    status = (
        f"{unavailable or total} of {plural(total, 'JournalNode')} {'down or out of sync' if unavailable else 'up'}"
    )
    if not quorum.has_majority:
        return f"{status}; no edit can be written without {quorum.needed}"
    return (
        f"{status}; {quorum.spare} more may fail"
        if quorum.spare > 0
        else f"{status}; the next failure stops the NameNodes"
    )


def evaluate_members(journal: Journal, severity: Severity) -> Iterator[Finding]:
    foreign = [s.address for s in journal.foreign]
    for name in sorted((journal.errors.keys() | journal.out_of_sync).difference(foreign)):
        detail = journal.errors.get(name) or "responds, but receives no edits until the next segment"
        yield instance_finding(name, Severity.UNKNOWN if name in journal.refused else severity, detail)
    for stream in journal.foreign:
        if stream.out_of_sync:
            yield Finding(stream.address, severity, "receives no edits, but counts toward the quorum")
    for name in sorted(journal.unused - journal.errors.keys()):
        yield instance_finding(name, Severity.WARNING, "missing from the configuration of the active NameNode")


def find_diverged(state: HdfsState) -> Iterator[Finding]:
    """Find JournalNodes with fewer edits than others. That matters only while no NameNode writes."""
    if state.namenodes is not None and not active_namenodes(state):
        for name, (txid, newest) in lagging_journalnodes(state.journalnodes or ()).items():
            yield instance_finding(name, Severity.WARNING, f"ends at transaction {txid}, and another at {newest}")


def diagnose_quorum(state: HdfsState, journal: Journal, diverged: Sequence[Finding]) -> Advice | None:
    if empty := [name for name, error in journal.errors.items() if "JournalNotFormatted" in error]:
        return diagnose_empty(state, journal, empty)
    if any("No space left" in error for error in journal.errors.values()):
        return Advice("hdfs.journal.disk_full")
    if journal.unused and journal.foreign:
        return Advice("hdfs.journal.moved", old=[s.address for s in journal.foreign], new=sorted(journal.unused))
    if journal.out_of_sync and journal.out_of_sync.isdisjoint(journal.errors):
        return Advice("hdfs.journal.out_of_sync")
    if diverged:
        return Advice("hdfs.journal.diverged")
    return Advice("hdfs.journal.not_configured") if journal.unused and not journal.out_of_sync else None


def diagnose_empty(state: HdfsState, journal: Journal, empty: Sequence[str]) -> Advice:
    """Choose a safe way to initialize empty JournalNodes.

    A JournalNode that has only `VERSION` votes as if there were no edits. That is safe only if a majority has the last
    edits without it, because every other majority then includes one of those.
    """
    names = [n.instance for n in state.journalnodes or ()]
    if len(empty) == len(names):
        return Advice("hdfs.journal.all_empty")
    current = _nodes_with_last_edits(state, journal.quorum(journal.errors))
    if Quorum.of(names, current).has_majority:
        return Advice("hdfs.journal.one_empty", nodes=empty)
    if down := [name for name in journal.errors if name not in empty]:
        return Advice("hdfs.journal.start_others_first", nodes=down)
    if current:
        return Advice("hdfs.journal.majority_empty", nodes=empty, source=min(current))
    return Advice("hdfs.journal.majority_empty_source_unknown", nodes=empty)


def _nodes_with_last_edits(state: HdfsState, quorum: Quorum) -> frozenset[str]:
    if active_namenodes(state):
        return quorum.caught_up
    last = {n.instance: n.last_txid for n in state.journalnodes or () if n.last_txid is not None}
    return frozenset(name for name in quorum.caught_up if name in last and last[name] == max(last.values()))


def check_lag(state: HdfsState, limits: Limits) -> Verdict:
    streams = state.journal_streams or ()
    if not streams:
        return Verdict("the active NameNode writes to no JournalNode")
    down = {n.instance for n in state.journalnodes or () if n.error}  # HDFS_JOURNAL_QUORUM reports these.
    findings = []
    for stream in streams:
        name = _instance_name(state, stream) or stream.address
        severity, detail = evaluate_stream(stream, limits)
        if severity is not Severity.OK and name not in down:
            findings.append(instance_finding(name, severity, detail))
    unknown = [s.address for s in streams if state.expected is not None and not _instance_name(state, s)]
    only_unknown = bool(unknown) and all(f.object in unknown for f in findings)
    findings += [
        Finding(address, Severity.WARNING, "receives edits, but is not in the inventory") for address in unknown
    ]
    behind = max(s.behind_txns for s in streams)
    return Verdict(
        f"{findings[0].object}: {findings[0].detail}"
        if findings
        else f"JournalNodes lag by up to {plural(behind, 'transaction')}",
        tuple(findings),
        (limits["transactions"].metric(behind),),
        advice=[Advice("hdfs.journal.not_in_inventory") if only_unknown else None],
    )


def evaluate_stream(stream: JournalStream, limits: Limits) -> tuple[Severity, str]:
    if stream.out_of_sync:
        return Severity.WARNING, f"out of sync since transaction {stream.written_txid}, until the next segment"
    severity = worst((limits["transactions"].severity(stream.behind_txns), limits["delay"].severity(stream.behind_s)))
    return severity, f"{stream.behind_txns} transactions and {format_duration(stream.behind_s)} behind"


CHECKS: tuple[Check[HdfsState], ...] = (
    Check("HDFS_JOURNAL_QUORUM", check_quorum, needs=("journalnodes",), uses=("journal_streams", "logs")),
    Check(
        "HDFS_JOURNAL_LAG",
        check_lag,
        needs=("journal_streams",),
        uses=("journalnodes",),
        thresholds=(Threshold("transactions", "", 10_000, 100_000), Threshold("delay", "s", 10, 60)),
    ),
)
