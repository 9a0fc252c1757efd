"""The check of blocks without a good copy: what to do before any file is given up."""

from __future__ import annotations

from bdops.checks.model import Check, Finding, Limits, Metric, Severity, Threshold, Verdict
from bdops.components.hdfs.checks.blocks import (
    absent,
    blamed_per_file,
    degraded,
    lost_datanodes,
    of_failed_volumes,
    where_counted,
)
from bdops.components.hdfs.facts.placement import emptied, half_reported
from bdops.components.hdfs.state import BlockState, HdfsState, datanode_at, name_of, unreported
from bdops.core.units import format_duration, format_list, plural


def _missing(state: HdfsState, limits: Limits) -> Verdict:
    assert state.replicated_blocks is not None
    count = state.replicated_blocks.missing
    half = half_reported(state) if count else ()
    whole = _whole(state)
    blames = tuple(n for n in lost_datanodes(state) if n not in whole) or half
    rest = {b.file: b for b in degraded(state, striped=False) if b.missing}
    if rest and not count and (resting := _resting(state)):
        return _read_by_nobody([b for b in degraded(state, striped=False) if b.missing], resting, limits)
    paths = dict.fromkeys((*(state.corrupt_files.paths if state.corrupt_files else ()), *rest))
    findings: list[Finding] = []
    if count:
        for path in paths:
            block = rest.get(path)
            detail = (
                f"{block.block}: none of {plural(block.wanted, 'copy', 'copies')} is good"
                if block
                else "a block has no good copy"
            )
            holders = tuple(datanode_at(state, address) or address for address in block.corrupt_on) if block else ()
            findings.append(Finding(path, Severity.CRITICAL, detail, holders or blamed_per_file(blames)))
    metrics = (limits["missing"].metric(count), Metric("missing_rf1", state.replicated_blocks.missing_rf1))
    severity = limits["missing"].severity(count)
    summary = f"{plural(count, 'block')} with no good copy"
    if count and state.replicated_blocks.missing_rf1:
        summary += f" ({state.replicated_blocks.missing_rf1} of them never had a second one)"
    if count and state.corrupt_files and not state.corrupt_files.complete:
        summary += f"; the first {len(state.corrupt_files.paths)} files are named"
    hint = None
    if count and not blames and state.datanodes:
        hint = (
            "no DataNode is away: look for a data disk that is not mounted, or that is no longer in "
            "dfs.datanode.data.dir: `bdops hdfs datanodes`. A DataNode whose disk failed for a while finds its blocks "
            "again when it is restarted; one that was restarted just now may have told half of them: `hdfs dfsadmin "
            "-triggerBlockReport HOST:PORT`. Delete no files before that"
        )
        if late := _untold_since_failover(state):
            hint = late
        if empty := emptied(state):
            hint = (
                f"look at {format_list(empty)}: next to no data there. A new DataNode is like that. Any "
                f"other has a data "
                "disk that is not mounted (stop the DataNode, mount it, start it), or was installed anew: stop what "
                "does that. Delete no files before that"
            )
        if state.replicated_blocks.missing_rf1 >= count:
            hint += (
                ". They had one copy alone: if the disk with it is lost, so are these files. Then make them again or "
                "restore them, and delete each by its name: `hdfs fsck FILE -delete`"
            )
    if count:
        hint = of_failed_volumes(state) or hint
    if count and rest and all(len(b.corrupt_on) >= max(b.wanted, 1) for b in rest.values()) and not absent(state):
        hint = _of_corrupt(list(rest.values()))
    if half:
        hint = (
            f"first restart {format_list(half)}: the NameNode knows of few blocks there for what is on the "
            f"disks, and may "
            "not have heard of all volumes. Delete no files before that"
        )
    return Verdict(summary, tuple(findings), metrics, severity=severity, hint=_untold(state) or hint)


def _resting(state: HdfsState) -> tuple[str, ...]:
    return tuple(sorted(name_of(state, d) for d in state.datanodes or () if d.admin_state == "in_maintenance"))


def _read_by_nobody(blocks: list[BlockState], resting: tuple[str, ...], limits: Limits) -> Verdict:
    """Of blocks whose copies are on DataNodes in maintenance alone: clients are told no place of one, and the NameNode
    does not count them as missing (BlockManager.createLocatedBlock)."""
    severity = limits["missing"].severity(len(blocks))
    detail = "its copies are on DataNodes in maintenance alone, where nobody can read them"
    return Verdict(
        f"{plural(len(blocks), 'block')} with copies on DataNodes in maintenance alone",
        tuple(Finding(b.file, severity, f"{b.block}: {detail}", blamed_per_file(resting)) for b in blocks),
        (limits["missing"].metric(len(blocks)),),
        hint=f"take {format_list(resting)} out of maintenance: `bdops hdfs recommission`; start those that are "
        f"down. Delete "
        "no files, and nothing on their disks",
    )


def _whole(state: HdfsState) -> set[str]:
    """Live DataNodes that have told of all they have: also while they leave nothing is missing for them."""
    live = {name_of(state, d) for d in state.datanodes or () if d.live and not d.failed_volume_count}
    return live - set(unreported(state))


def _of_corrupt(blocks: list[BlockState]) -> str:
    """What to do about blocks whose copies are all there, and count as corrupt."""
    verify = "On that DataNode `hdfs debug verifyMeta -meta FILE.meta -block FILE` checks one"
    if any(len(b.corrupt_on) == 1 for b in blocks):
        return (
            f"its only copy is there, and counts as corrupt. {verify}; see its disk too (`dmesg`, SMART). If it is not "
            "whole, see that the file can be made again or restored; only then `hdfs fsck FILE -delete`, and do so"
        )
    return (
        f"delete nothing: all copies are there, and count as corrupt, which disks seldom do together. {verify}. Is it "
        "whole? Then the NameNode may be wrong, as after a failover (HDFS-16987): fail over to the other one, and look "
        "again"
    )


def _untold(state: HdfsState) -> str | None:
    """What to do where live DataNodes have not told of their blocks, as after a failover (HDFS-12914)."""
    if not (late := unreported(state)):
        return None
    return (
        f"delete nothing: the NameNode waits for the block reports of {format_list(late)}. Wait too, or ask for one: "
        "`hdfs dfsadmin -triggerBlockReport HOST:PORT`, with the port of dfs.datanode.ipc.address"
    )


def _untold_since_failover(state: HdfsState) -> str | None:
    """That the active NameNode is new, and has no full report of some DataNodes yet: what it misses may be there."""
    active = next((n for n in state.namenodes or () if n.state == "active" and n.state_since), None)
    if active is None or active.state_since is None:
        return None
    for_s = (state.taken_at - active.state_since).total_seconds()
    late = [d for d in state.datanodes or () if d.live and (d.block_report_age_s or 0) > for_s]
    if not late:
        return None
    return (
        f"{active.instance} became active {format_duration(for_s)} ago, and {plural(len(late), 'DataNode')} told it of "
        "no more than changes since: the blocks may be there. Ask each for a full report, one after another: `hdfs "
        "dfsadmin -triggerBlockReport HOST:PORT`, with the port of dfs.datanode.ipc.address. Delete nothing before that"
    )


CHECKS: tuple[Check[HdfsState], ...] = (
    Check(
        "HDFS_MISSING_BLOCKS",
        where_counted(_missing),
        needs=("replicated_blocks",),
        uses=("datanodes", "degraded_blocks", "corrupt_files"),
        thresholds=(Threshold("missing", "", None, 1),),
    ),
)
