"""Checks of the data: corrupt, under-replicated, erasure-coded, waiting. Missing blocks are in `missing`."""

from __future__ import annotations

from collections.abc import Callable, Iterable

from bdops.checks.model import Check, Finding, Limits, Severity, Threshold, Verdict, worst
from bdops.components.hdfs.facts.placement import at_other_ports, emptied, half_reported, kept_corrupt, places
from bdops.components.hdfs.facts.safe_mode import uncounted
from bdops.components.hdfs.state import BlockState, HdfsState, datanode_at, instance_of, name_of, unreported
from bdops.core.shell import command
from bdops.core.units import format_list, plural

MOST_BLAMED = 50


def blamed_per_file(datanodes: tuple[str, ...]) -> tuple[str, ...]:
    """Return the DataNodes that each file's finding repeats. Many are reported once, by their own checks."""
    return datanodes if len(datanodes) <= MOST_BLAMED else ()


def where_counted(judge: Callable[[HdfsState, Limits], Verdict]) -> Callable[[HdfsState, Limits], Verdict]:
    """A judge of the NameNode's counts: no trouble is UNKNOWN while the NameNode does not count."""

    def judged(state: HdfsState, limits: Limits) -> Verdict:
        verdict = judge(state, limits)
        found = verdict.severity or worst(f.severity for f in verdict.findings)
        why = uncounted(state) if found is Severity.OK else None
        if why is None:
            return verdict
        return Verdict(f"not known: {why}", severity=Severity.UNKNOWN, hint="see HDFS_SAFE_MODE for how it ends")

    return judged


def lost_datanodes(state: HdfsState) -> tuple[str, ...]:
    """The instances that explain lost copies: those that are absent, else those that lost or leave a part."""
    if names := absent(state):
        return names
    partly = [
        d
        for d in state.datanodes or ()
        if (d.live and (d.failed_volume_count or d.admin_state != "normal")) or d.admin_state == "in_maintenance"
    ]
    return tuple(sorted(name_of(state, d) for d in partly))


def absent(state: HdfsState) -> tuple[str, ...]:
    """DataNodes with copies that the NameNode does not know: dead ones, those that it never saw, and those that are
    live and have not told of their blocks."""
    datanodes = state.datanodes or ()
    seen = {e.name for d in datanodes if (e := instance_of(state, d))} | at_other_ports(state).keys()
    names = [e.name for e in state.expected_of("datanode") if e.name not in seen] if state.datanodes is not None else []
    for d in datanodes:
        if not d.live and d.admin_state in ("normal", "decommissioning"):
            expected = instance_of(state, d)
            names.append(expected.name if expected else d.name)
    return tuple(sorted((*names, *unreported(state))))


def _asked_for(state: HdfsState, *, striped: bool) -> tuple[str, str | None]:
    """That blocks want more copies, or units, than there are DataNodes, and what to do; else nothing."""
    most, there = max((b.wanted for b in degraded(state, striped=striped)), default=0), places(state)
    if state.datanodes is None or most <= there:
        return "", None
    what = "units" if striped else "copies"
    text = f"; {most} {what} are asked for, and there are {plural(there, 'DataNode')} for them"
    if absent(state):
        return text, None
    if striped:
        return text, "add DataNodes, or copy the files to a directory whose policy has fewer units"
    return text, (
        f"add DataNodes, or lower what the files ask for: `{command('hdfs dfs -setrep', there, 'PATH')}`; "
        "new files ask for "
        "dfs.replication, those of jobs for mapreduce.client.submit.file.replication"
    )


def only_leaving(state: HdfsState, *, striped: bool) -> bool:
    """Whether every block in trouble still has all its copies, some on DataNodes that leave: nothing is lost."""
    if state.degraded_blocks is None or not state.degraded_blocks.complete:
        return False
    mine = degraded(state, striped=striped)
    return bool(mine) and all(b.live + b.leaving >= b.wanted for b in mine)


def _named(
    state: HdfsState, blocks: Iterable[BlockState], severity: Severity, blames: tuple[str, ...]
) -> tuple[Finding, ...]:
    """One finding a file, with its worst block. To blame are the holders of corrupt copies, else `blames`."""
    by_file: dict[str, list[BlockState]] = {}
    for block in blocks:
        by_file.setdefault(block.file, []).append(block)
    findings = []
    for file, mine in by_file.items():
        worst = min(mine, key=lambda b: b.live)
        what = "units" if worst.striped else "copies"
        detail = f"{plural(len(mine), 'block')}, worst {worst.block}: {worst.live} of {worst.wanted} {what}"
        if worst.leaving:
            detail += f" and {worst.leaving} on DataNodes that leave"
        holders = dict.fromkeys(datanode_at(state, address) or address for b in mine for address in b.corrupt_on)
        findings.append(Finding(file, severity, detail, tuple(holders) or blamed_per_file(blames)))
    return tuple(findings)


def degraded(state: HdfsState, *, striped: bool) -> list[BlockState]:
    return [b for b in (state.degraded_blocks.blocks if state.degraded_blocks else ()) if b.striped == striped]


def _none_to_spare(state: HdfsState, told: int | None, *, striped: bool) -> int:
    """How many blocks the next failure may cost. Before Hadoop 3.2 nobody counts them: then those that are named."""
    if told is not None:
        return told
    return sum(1 for b in degraded(state, striped=striped) if not b.missing and b.live + b.leaving <= b.needed)


def of_failed_volumes(state: HdfsState) -> str | None:
    """What to do where data are missing, and no DataNode is away, but disks are."""
    failed = sorted(name_of(state, d) for d in state.datanodes or () if d.live and d.failed_volume_count)
    if not failed or absent(state):
        return None
    return (
        f"see whether the failed volumes of {format_list(failed)} can be read again (`dmesg`, `mount`), then restart "
        f"{'that DataNode' if len(failed) == 1 else 'these DataNodes, one after the other'}: the last copies may be "
        "there. Replace no such disk, and delete no files before that"
    )


def _corrupt(state: HdfsState, limits: Limits) -> Verdict:
    assert state.replicated_blocks is not None
    count = state.replicated_blocks.corrupt
    severity = limits["corrupt"].severity(count)
    findings: list[Finding] = []
    if count:
        blocks = degraded(state, striped=False)
        for block in (b for b in blocks if b.corrupt_on):
            holders = tuple(datanode_at(state, address) or address for address in block.corrupt_on)
            detail = f"{block.block}: corrupt on {', '.join(holders)}, {block.live} of {block.wanted} copies good"
            findings.append(Finding(block.file, severity, detail, holders))
        named = {f.object for f in findings}
        paths = state.corrupt_files.paths if state.corrupt_files else ()
        findings += [Finding(p, severity, "no copy of a block is good") for p in paths if p not in named]
        if not findings:  # where it could not be told which copies are corrupt: the files that lack some
            findings += _named(state, [b for b in blocks if b.under_replicated and not b.missing], severity, ())
    summary, hint = f"{plural(count, 'block')} with a corrupt copy", None
    if stuck := kept_corrupt(state):
        hint = (
            "every DataNode has a copy already, so that there is no place for a good one: add a DataNode, or write the "
            f"files anew (`hdfs dfs -cp`, then `-mv`): {format_list(stuck)}"
        )
    return Verdict(summary, tuple(findings), (limits["corrupt"].metric(count),), severity=severity, hint=hint)


def _under_replicated(state: HdfsState, limits: Limits) -> Verdict:
    assert state.replicated_blocks is not None
    counts = state.replicated_blocks
    low, last = limits["low_redundancy"], limits["one_copy_left"]
    one_left = _none_to_spare(state, counts.highest_priority, striped=False)
    severity = max(low.severity(counts.low_redundancy), last.severity(one_left), key=lambda s: s.rank)
    summary = f"{plural(counts.low_redundancy, 'block')} under-replicated"
    if severity is Severity.CRITICAL and only_leaving(state, striped=False):
        severity = Severity.WARNING
    if only_leaving(state, striped=False):
        summary += ", all copies being there while DataNodes leave"
    elif one_left:
        summary += f", {one_left} of them with one copy left"
    findings: tuple[Finding, ...] = ()
    if counts.low_redundancy:
        blames = lost_datanodes(state)
        blocks = [b for b in degraded(state, striped=False) if b.under_replicated and not b.missing]
        findings = _named(state, blocks, severity, blames)
        if blames:
            summary += f"; look at {format_list(blames)}"
    too_many, hint = _asked_for(state, striped=False)
    if counts.low_redundancy and not hint and _only_badly_placed(state):
        summary = f"{plural(counts.low_redundancy, 'block')} with all copies, on too few racks"
        hint = (
            "nothing is lost: the NameNode moves copies to other racks by itself, as after a change of the racks. If "
            "the count stays: one rack alone has room, or few DataNodes"
        )
    if counts.low_redundancy and not hint and counts.corrupt >= counts.low_redundancy:
        then = "has no place" if kept_corrupt(state) else "is made by itself"
        hint = f"see HDFS_CORRUPT_REPLICAS: a corrupt copy does not count, and a new one {then}"
    if counts.low_redundancy and not hint and _all_for_those_that_leave(state):
        hint = "see HDFS_DATANODE_LEAVING: what is on those DataNodes is copied to others. See that the count falls"
    if counts.low_redundancy and not hint and state.datanodes and not lost_datanodes(state):
        back = f"{format_list(empty)} may have come" if (empty := emptied(state)) else "one came"
        hint = (
            f"no DataNode is away: {back} back with less than before, or more copies are asked for "
            "(`hdfs dfs -setrep`). They are made by themselves: see that the count falls"
        )
        if half := half_reported(state):
            hint = (
                f"ask {format_list(half)} for a new list of blocks: the NameNode knows of few there for what is on the "
                "disks. `hdfs dfsadmin -triggerBlockReport HOST:PORT`, with the port of dfs.datanode.ipc.address"
            )
    return Verdict(
        summary + too_many,
        findings,
        (low.metric(counts.low_redundancy), last.metric(one_left)),
        severity=severity,
        hint=hint,
    )


def _all_for_those_that_leave(state: HdfsState) -> bool:
    """Whether no DataNode and no disk is gone, and some DataNodes leave."""
    live = [d for d in state.datanodes or () if d.live]
    leave = any(d.admin_state in ("decommissioning", "entering_maintenance") for d in live)
    return leave and not absent(state) and not any(d.failed_volume_count for d in live)


def _only_badly_placed(state: HdfsState) -> bool:
    """Whether all that counts as under-replicated has its copies, and only their racks are wrong.

    Before Hadoop 3.4 nobody counts them apart: then a look at all files must have found no other.
    """
    counts, named = state.replicated_blocks, state.degraded_blocks
    if counts is None or lost_datanodes(state):
        return False
    if counts.badly_distributed is not None:
        return counts.badly_distributed >= counts.low_redundancy
    racks = {d.rack for d in state.datanodes or () if d.live}
    return bool(len(racks) > 1 and named and named.complete and named.scanned_files and not named.blocks)


def _pending(state: HdfsState, limits: Limits) -> Verdict:
    assert state.pending is not None
    rebuild, delete = limits["reconstruction"], limits["deletion"]
    p = state.pending
    severity = max(rebuild.severity(p.reconstruction), delete.severity(p.deletion), key=lambda s: s.rank)
    hint = None
    if rebuild.severity(p.reconstruction) is Severity.OK:
        hint = (
            "wait, and see that it falls: deleted files give room only then. The speed is dfs.block.invalidate.limit; "
            "after a start the NameNode may wait first (dfs.namenode.startup.delay.block.deletion.sec). Delete no "
            "block files by hand"
        )
    return Verdict(
        f"{plural(p.reconstruction, 'copy', 'copies')} being made, {plural(p.deletion, 'block')} to be deleted",
        (),
        (rebuild.metric(p.reconstruction), delete.metric(p.deletion)),
        severity=severity,
        hint=hint,
    )


def _ec_groups(state: HdfsState, limits: Limits) -> Verdict:
    assert state.ec_groups is not None
    counts = state.ec_groups
    none_to_spare = _none_to_spare(state, counts.highest_priority, striped=True)
    parts = (
        limits["missing"].severity(counts.missing),
        limits["low_redundancy"].severity(counts.low_redundancy),
        limits["no_parity_left"].severity(none_to_spare),
        limits["corrupt"].severity(counts.corrupt),
    )
    severity = max(parts, key=lambda s: s.rank)
    if severity is Severity.CRITICAL and not counts.missing and only_leaving(state, striped=True):
        severity = Severity.WARNING
    bad = counts.missing or counts.low_redundancy or counts.corrupt
    findings = _named(state, degraded(state, striped=True), severity, lost_datanodes(state)) if bad else ()
    too_many, hint = _asked_for(state, striped=True)
    if bad and only_leaving(state, striped=True):
        too_many += "; all units are there while DataNodes leave"
        hint = hint or "see HDFS_DATANODE_LEAVING for what the DataNodes that leave wait for"
    if counts.missing:
        hint = of_failed_volumes(state) or hint
    elif counts.low_redundancy and not hint and _all_for_those_that_leave(state):
        hint = "see HDFS_DATANODE_LEAVING: the units on those DataNodes are copied to others. See that the count falls"
    elif counts.low_redundancy and not hint and state.datanodes and not lost_datanodes(state):
        hint = (
            "no DataNode is away: units are rebuilt by themselves, see that the count falls. If it stays: `Failed to "
            "reconstruct` in the logs of the DataNodes says why"
        )
    return Verdict(
        f"erasure-coded groups: {counts.missing} lost, {counts.low_redundancy} with too few units, "
        f"{counts.corrupt} with a corrupt unit{too_many}",
        findings,
        (
            limits["missing"].metric(counts.missing, "ec_missing"),
            limits["low_redundancy"].metric(counts.low_redundancy, "ec_low_redundancy"),
            limits["no_parity_left"].metric(none_to_spare, "ec_no_parity_left"),
            limits["corrupt"].metric(counts.corrupt, "ec_corrupt"),
        ),
        severity=severity,
        hint=hint,
    )


CHECKS: tuple[Check[HdfsState], ...] = (
    Check(
        "HDFS_CORRUPT_REPLICAS",
        where_counted(_corrupt),
        needs=("replicated_blocks",),
        uses=("datanodes", "degraded_blocks", "corrupt_files"),
        thresholds=(Threshold("corrupt", "", 1, None),),
    ),
    Check(
        "HDFS_UNDER_REPLICATED",
        where_counted(_under_replicated),
        needs=("replicated_blocks",),
        uses=("datanodes", "degraded_blocks"),
        thresholds=(Threshold("low_redundancy", "", 1, None), Threshold("one_copy_left", "", None, 1)),
    ),
    Check(
        "HDFS_EC_GROUPS",
        where_counted(_ec_groups),
        needs=("ec_groups",),
        uses=("datanodes", "degraded_blocks"),
        thresholds=(
            Threshold("missing", "", None, 1),
            Threshold("low_redundancy", "", 1, None),
            Threshold("no_parity_left", "", None, 1),
            Threshold("corrupt", "", 1, None),
        ),
    ),
    Check(
        "HDFS_PENDING",
        _pending,
        needs=("pending",),
        thresholds=(Threshold("reconstruction", "", 10_000, None), Threshold("deletion", "", 1_000_000, None)),
    ),
)
