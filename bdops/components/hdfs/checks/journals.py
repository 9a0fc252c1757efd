"""Checks of the JournalNodes: a majority of them must take every edit, or the active NameNode stops itself."""

from __future__ import annotations

from bdops.checks.model import Check, Finding, Limits, Metric, Severity, Threshold, Verdict
from bdops.components.hdfs.checks.logs import by_logs
from bdops.components.hdfs.checks.namenode_advice import fewer_edits
from bdops.components.hdfs.facts.status import HdfsView, severity_of
from bdops.components.hdfs.state import ExpectedInstance, HdfsState, JournalNodeState, JournalStream, instance_at
from bdops.core.quorum import Quorum
from bdops.core.units import format_duration, format_list, plural

_UNKNOWN = (
    "add it to the inventory, or name there the address under which the NameNodes know it. Was a JournalNode moved? "
    "See HDFS_JOURNAL_QUORUM first"
)


def _quorum(state: HdfsState, limits: Limits) -> Verdict:
    nodes = state.journalnodes or ()
    if not nodes:
        return Verdict("no JournalNodes in the inventory")
    down = {n.instance: n.error for n in nodes if n.error}
    lost = {e.name for e, s in _streams(state) if s.out_of_sync}
    view = HdfsView(state)
    unwritten = view.unwritten
    used = [n.instance for n in nodes if n.instance not in unwritten]
    # An address that the inventory does not know may be one of its own under another name, as long as there is one.
    foreign = view.unknown_streams[sum(name not in view.streams for name in used) :]
    used += [s.address for s in foreign]
    lost |= {s.address for s in foreign if s.out_of_sync}
    refused = {n.instance for n in nodes if n.error_kind == "refused"}
    at_best = Quorum.of(used, (name for name in used if name not in (down.keys() - refused) | lost))
    if refused and at_best.has_majority:
        findings = tuple(
            Finding(n.instance, severity_of(n, Severity.WARNING), n.error, (n.instance,)) for n in nodes if n.error
        )
        return Verdict(f"{plural(len(refused), 'JournalNode')} not known", findings, severity=Severity.UNKNOWN)
    quorum = Quorum.of(used, (name for name in used if name not in down.keys() | lost))
    severity = Severity.WARNING if quorum.has_majority else Severity.CRITICAL
    findings = tuple(
        Finding(
            name,
            Severity.UNKNOWN if name in refused else severity,
            down.get(name) or "answers, but takes no edits until the next segment",
            (name,),
        )
        for name in sorted((down.keys() | lost) - {s.address for s in foreign})
    )
    findings += tuple(
        Finding(s.address, severity, "takes no edits any more, and the active NameNode counts on it")
        for s in foreign
        if s.out_of_sync
    )
    detail = "the active NameNode does not write to it, and has it not in its settings"
    findings += tuple(Finding(name, Severity.WARNING, detail, (name,)) for name in sorted(unwritten - down.keys()))
    tail = (
        f"{quorum.spare} more may fail"
        if quorum.spare > 0
        else "the next failure stops the NameNodes"
        if quorum.has_majority
        else f"{quorum.needed} are needed: no edit can be written"
    )
    takes, hint = "take edits", None
    if unwritten and not lost:
        hint = (
            "put all JournalNodes into dfs.namenode.shared.edits.dir of the NameNodes and restart these, the standby "
            "first (ask `bdops hdfs can-stop`); or take those that are not used out of the inventory"
        )
    if state.namenodes is not None and not any(n.state == "active" for n in state.namenodes):
        takes = "answer, and no active NameNode writes to them"
        if apart := _apart(nodes):
            findings += apart
            hint = (
                "the next active NameNode brings them together, with a majority; if the NameNodes do not start: the "
                "JournalNodes' logs say why they do not copy from each other. Empty none of them"
            )
    if unwritten and foreign:
        old = format_list(s.address for s in foreign)
        hint = (
            f"the NameNodes still write to {old}, and not to {format_list(sorted(unwritten))}: keep the "
            f"old one running, "
            "or start it. Put all JournalNodes of the inventory into dfs.namenode.shared.edits.dir of the NameNodes, "
            "and restart these, the standby first (ask `bdops hdfs can-stop`)"
        )
    elif lost and not lost & down.keys():
        hint = (
            "it runs, and was left behind: `hdfs dfsadmin -rollEdits` lets it take part again. If it is left behind "
            "again: its disk is full or slow, or it stood still (its log)"
        )
    if any("No space left" in (error or "") for error in down.values()):
        hint = (
            "make room on the disk of its edits directory. Delete no edits by hand: old ones go after a checkpoint, "
            "see HDFS_CHECKPOINT_AGE"
        )
    if empty := [name for name, error in down.items() if "JournalNotFormatted" in (error or "")]:
        hint = _of_empty(empty, _whole(state, quorum), nodes)
    return Verdict(
        f"{len(quorum.caught_up)} of {plural(len(used), 'JournalNode')} {takes}; {tail}",
        findings,
        (Metric("journalnodes_in_sync", len(quorum.caught_up)), Metric("journalnodes_spare", quorum.spare)),
        hint=hint or by_logs(state, down),
    )


def _whole(state: HdfsState, quorum: Quorum) -> frozenset[str]:
    """The JournalNodes that surely have the last edits. Without an active NameNode some may have fewer than others."""
    if any(n.state == "active" for n in state.namenodes or ()):
        return quorum.caught_up
    last = {n.instance: n.last_txid for n in state.journalnodes or () if n.last_txid is not None}
    return frozenset(n for n in quorum.caught_up if n in last and last[n] == max(last.values()))


def _of_empty(empty: list[str], whole: frozenset[str], nodes: tuple[JournalNodeState, ...]) -> str:
    """What fills JournalNodes without edits. One that is given `VERSION` alone votes as if there were none.

    A majority must have the last edits without it: any other majority then has one of these.
    """
    others = [n.instance for n in nodes if n.instance not in empty]
    if not others:
        return (
            "no JournalNode has any edits. See first that their disks are mounted. If they are new, stop the "
            "NameNodes, and run `hdfs namenode -initializeSharedEdits` where the last active one is. Format no NameNode"
        )
    has_majority = Quorum.of([n.instance for n in nodes], whole).has_majority
    if not has_majority and (away := [n.instance for n in nodes if n.error and n.instance not in empty]):
        return (
            f"start {format_list(away)} first: it may have the last edits. Fill the empty ones "
            f"({format_list(empty)}) after that"
        )
    if has_majority:
        return (
            "its edits directory is empty: copy `current/VERSION` there from another JournalNode, restart it, then "
            "`hdfs dfsadmin -rollEdits`"
        )
    source = sorted(whole)[0] if whole else f"{' or '.join(others)}, whichever has the newest edits,"
    return (
        f"JournalNodes are empty: {format_list(empty)}. See whether a disk is not mounted there. If it is "
        f"lost, stop the "
        f"NameNodes and all JournalNodes, copy the whole edits directory of {source} to the "
        "empty ones, and start them again. `VERSION` alone is not enough: a majority without the last edits would "
        "forget them"
    )


def _apart(nodes: tuple[JournalNodeState, ...]) -> tuple[Finding, ...]:
    return tuple(
        Finding(name, Severity.WARNING, f"ends at transaction {txid}, and another at {newest}", (name,))
        for name, (txid, newest) in fewer_edits(nodes).items()
    )


def _lag(state: HdfsState, limits: Limits) -> Verdict:
    transactions, seconds = limits["transactions"], limits["delay"]
    findings = []
    named = {s.address: e for e, s in _streams(state)}
    streams = state.journal_streams or ()
    down = {n.instance for n in state.journalnodes or () if n.error}
    for stream in streams:
        instance = named.get(stream.address)
        name = instance.name if instance else stream.address
        if stream.out_of_sync:
            severity = Severity.WARNING
            detail = f"left behind at transaction {stream.written_txid}; takes edits again with the next segment"
        else:
            severity = max(
                transactions.severity(stream.behind_txns), seconds.severity(stream.behind_s), key=lambda s: s.rank
            )
            detail = f"{stream.behind_txns} transactions, {format_duration(stream.behind_s)} behind"
        if severity is not Severity.OK and name not in down:  # one that is down is HDFS_JOURNAL_QUORUM's
            findings.append(Finding(name, severity, detail, (name,)))
    unknown = [s.address for s in streams if s.address not in named and state.expected is not None]
    findings += [
        Finding(address, Severity.WARNING, "takes edits and is unknown to the inventory", ()) for address in unknown
    ]
    behind = max((s.behind_txns for s in streams), default=0)
    if not streams:
        return Verdict("the active NameNode writes to no JournalNode")
    return Verdict(
        f"JournalNodes are {plural(behind, 'transaction')} behind at most",
        tuple(findings),
        (transactions.metric(behind),),
        hint=_UNKNOWN if unknown and {f.object for f in findings} <= set(unknown) else None,
    )


def _streams(state: HdfsState) -> list[tuple[ExpectedInstance, JournalStream]]:
    """The active's streams, each with the inventory's JournalNode that it goes to."""
    pairs = []
    for stream in state.journal_streams or ():
        address, _, port = stream.address.rpartition(":")
        if expected := instance_at(state, address, port, "journalnode"):
            pairs.append((expected, stream))
    return pairs


CHECKS: tuple[Check[HdfsState], ...] = (
    Check("HDFS_JOURNAL_QUORUM", _quorum, needs=("journalnodes",), uses=("journal_streams", "logs")),
    Check(
        "HDFS_JOURNAL_LAG",
        _lag,
        needs=("journal_streams",),
        uses=("journalnodes",),
        thresholds=(Threshold("transactions", "", 10_000, 100_000), Threshold("delay", "s", 10, 60)),
    ),
)
