"""Checks of the room on the DataNodes: all in all, on each, and how evenly it is used."""

from __future__ import annotations

from bdops.checks.engine import WORTH_A_LOOK
from bdops.checks.model import Check, Finding, Limits, Metric, Severity, Threshold, Verdict
from bdops.components.hdfs.checks.datanodes import finding_of, live_datanodes
from bdops.components.hdfs.checks.namenode_advice import not_to_be_finalised
from bdops.components.hdfs.facts.placement import COPIES, emptied
from bdops.components.hdfs.facts.volumes import KINDS, by_kind, counted_once, miscounted, spread, used_share
from bdops.components.hdfs.operations.disks.moves import NOT_ITS_OWN, filled_by_others
from bdops.components.hdfs.operations.rebalance.pitfalls import MANY_DELETED, in_vain, of_old_tools
from bdops.components.hdfs.state import DataNodeState, HdfsState, VolumeState, name_of
from bdops.core.units import format_list, format_size

ONE_KIND = (
    "files whose storage policy wants that type find no room, though other types have some, and no balancer moves "
    "blocks from one type to another: add such volumes, or set another policy for some directories "
    "(`hdfs storagepolicies -setStoragePolicy`), then `hdfs mover -p DIR`"
)
OTHERS = 25
"""Percent of a DataNode's disks: with more in other programs' files these are worth a look."""
BALANCED = 0.1
"""So much more than the average the balancer leaves on a DataNode (its `-threshold`, of 10 percent)."""
SMALLER = 0.7
"""With so much less capacity than the average a DataNode fills up before the others."""
FILLING, APART = 70, 50
"""A volume with so many percent used, and so many points more than one beside it, is full long before its DataNode."""
RUN_IT = "run the balancer: `bdops hdfs rebalance`"
IN_TURN = (
    "\nThese volumes are smaller than others, and by default all are written in turn, so that they fill up again. Set "
    "dfs.datanode.fsdataset.volume.choosing.policy to AvailableSpaceVolumeChoosingPolicy, with its package, and "
    "restart the DataNodes"
)
NO_ROOM = "no DataNode has room to take some from another: see HDFS_CAPACITY"
NO_TAKER = (
    "the balancer can move next to nothing: the emptier DataNodes have a copy of nearly every block, and none takes a "
    "second one. Add a DataNode, or larger disks to the full ones"
)
SHARED = (
    ". Do other programs use these disks too, as YARN does? Raise dfs.datanode.du.reserved: so much of each stays free "
    "for them"
)


NO_CAPACITY = (
    "the DataNodes are there, and their disks give no room: see that dfs.datanode.data.dir is on the data disks, and "
    "that dfs.datanode.du.reserved is smaller than these"
)


def _live(state: HdfsState) -> list[DataNodeState]:
    """The live DataNodes, with each disk counted once."""
    return [counted_once(d) for d in live_datanodes(state)]


def _capacity(state: HdfsState, limits: Limits) -> Verdict:
    live = [d for d in _live(state) if d.admin_state == "normal"]
    capacity = sum(d.capacity_bytes for d in live)
    remaining = sum(d.remaining_bytes for d in live)
    if not capacity:
        return Verdict(
            "no live DataNode has any capacity",
            severity=Severity.CRITICAL,
            hint=NO_CAPACITY if live else "bring the DataNodes back: see HDFS_DATANODE_DEAD and HDFS_DATANODE_MISSING",
        )
    share = used_share(capacity, remaining)
    severity = limits["used"].severity(share)
    kinds = _full_kinds(live, limits) if severity is Severity.OK else ()
    return Verdict(
        f"{share:.0f}% used, {format_size(remaining)} of {format_size(capacity)} left",
        kinds,
        (limits["used"].metric(round(share, 1)), Metric("remaining", remaining, "bytes")),
        severity=None if kinds else severity,
        hint=ONE_KIND if kinds else _why_deleting_does_not_help(state, live),
    )


def _full_kinds(live: list[DataNodeState], limits: Limits) -> tuple[Finding, ...]:
    """Storage types without room while others have it. Each file's storage policy says which ones it may use.

    New files that want SSD or NVDIMM take DISK where there is no room: these types may be full on purpose for long
    (BlockStoragePolicySuite, the fallbacks for creation).
    """
    room: dict[str, tuple[int, int]] = {}
    for v in (v for d in live for v in d.volumes if v.kind in KINDS and not v.failed):
        capacity, remaining = room.get(v.kind or "", (0, 0))
        room[v.kind or ""] = capacity + v.capacity_bytes, remaining + v.remaining_bytes
    findings = []
    for kind, (capacity, remaining) in sorted(room.items()) if len(room) > 1 else ():
        severity = limits["used"].severity(used_share(capacity, remaining))
        if KINDS[kind]:
            severity = Severity.WARNING if severity is Severity.CRITICAL else Severity.OK
        if severity is not Severity.OK:
            share = f"{used_share(capacity, remaining):.0f}% used"
            left = f"{format_size(remaining)} of {format_size(capacity)} left on all DataNodes together"
            findings.append(Finding(f"storage type {kind}", severity, f"{share}, {left}"))
    return tuple(findings)


def unfinalised(state: HdfsState) -> bool:
    """Whether a NameNode keeps the state before an upgrade with `-upgrade`; the DataNodes do too then."""
    return any(n.upgrade_finalized is False for n in state.namenodes or ())


def _why_deleting_does_not_help(state: HdfsState, live: list[DataNodeState]) -> str | None:
    """What keeps the room that deleted files would give, and what to do about it; None: they give it."""
    if state.rolling_upgrade and state.rolling_upgrade.under_way:
        if held := not_to_be_finalised(state):
            return f"deleting files gives no room while a rolling upgrade is under way; but {held}"
        return (
            "deleting files gives no room while a rolling upgrade is under way: when all runs well with the new "
            "version, `hdfs dfsadmin -rollingUpgrade finalize`; there is no way back then"
        )
    if unfinalised(state):
        return "deleting files gives little room before the upgrade is finalised: see HDFS_UPGRADE"
    if state.pending and state.pending.deletion > MANY_DELETED:
        return f"{state.pending.deletion} deleted blocks are still on the disks: wait, and see HDFS_PENDING"
    if sum(d.other_bytes for d in live) > sum(d.used_bytes for d in live):
        return "most of it is not HDFS's: see HDFS_NON_DFS_USE; deleting files in HDFS would help little"
    if kept := [b.path for b in state.backups or () if b.snapshots]:
        return (
            f"delete or archive data, empty the trash, or add DataNodes; below {format_list(kept)} deleted "
            f"files take room "
            "until the last snapshot that has them is deleted too: `bdops hdfs snapshot list`"
        )
    return None


def _full(state: HdfsState, limits: Limits) -> Verdict:
    findings, alone, with_room, worst_share = [], [], 0, 0.0
    for d in _live(state):
        share = used_share(d.capacity_bytes, d.remaining_bytes)
        worst_share = max(worst_share, share)
        severity = limits["used"].severity(share)
        if severity is not Severity.OK:
            detail = f"all volumes: {share:.0f}% used, {format_size(d.remaining_bytes)} left"
            findings.append(finding_of(state, d, severity, detail))
            continue
        with_room += d.admin_state == "normal"
        for v in (v for v in d.volumes if not v.failed and (v.kind is None or v.kind in KINDS)):
            share = used_share(v.capacity_bytes, v.remaining_bytes)
            worst_share = max(worst_share, share)
            severity = limits["used"].severity(share)
            if severity is not Severity.OK:
                detail = f"volume {_volume(v)}: {share:.0f}% used, {format_size(v.remaining_bytes)} left"
                findings.append(finding_of(state, d, severity, detail))
                alone.append((d, v))
    if not with_room:
        theirs = any(100 * d.other_bytes >= OTHERS * d.capacity_bytes for d in _live(state))
        hint: str | None = NO_ROOM + (", and HDFS_NON_DFS_USE for what fills them" if theirs else SHARED)
    elif len(alone) == len(findings):
        hint = _between_volumes(alone)
    else:
        hint = _between_datanodes(state, {f.object for f in findings})
    metrics = (limits["used"].metric(round(worst_share, 1)),)
    summary = f"the fullest volume is {worst_share:.0f}% used"
    return Verdict(summary + ("" if findings else _far_apart(state)), tuple(findings), metrics, hint=hint)


def _far_apart(state: HdfsState) -> str:
    """Volumes that fill up beside a far emptier one, as a part of a summary. That is no fault yet."""
    found = [(d, v) for d in _live(state) if d.admin_state == "normal" and (v := _ahead(d))]
    if not found:
        return ""
    names = format_list((f"{d.hostname} ({spread(d)})" for d, _ in found), 3)
    return (
        f"{WORTH_A_LOOK}the volumes of {names} are far apart, as after a disk was replaced or added, and HDFS does not "
        f"even them out by itself. {_between_volumes(found)}"
    )


def _ahead(datanode: DataNodeState) -> VolumeState | None:
    """Its fullest volume, if one of its type is far emptier. A small one is no place to go: it may not be mounted."""
    for volumes in by_kind(datanode).values():
        shares = {v.uuid: used_share(v.capacity_bytes, v.remaining_bytes) for v in volumes}
        least = min((shares[v.uuid] for v in volumes if not _is_small(datanode, v)), default=100.0)
        ahead = [v for v in volumes if shares[v.uuid] >= max(FILLING, least + APART) and not filled_by_others(v)]
        if ahead:
            return max(ahead, key=lambda v: used_share(v.capacity_bytes, v.remaining_bytes))
    return None


def _volume(volume: VolumeState) -> str:
    return (volume.mount or volume.uuid) + (f" ({volume.kind})" if volume.kind not in (None, "DISK") else "")


def _is_small(datanode: DataNodeState, volume: VolumeState) -> bool:
    largest = max(other.capacity_bytes for other in datanode.volumes if other.kind == volume.kind)
    return volume.capacity_bytes < SMALLER * largest


def _between_volumes(full: list[tuple[DataNodeState, VolumeState]]) -> str | None:
    """What helps volumes that are full on DataNodes that are not."""
    ids = {v.uuid for _, v in full}
    if full and all(filled_by_others(v) for _, v in full):
        return NOT_ITS_OWN
    if any(other.kind == v.kind and other.uuid not in ids and not other.failed for d, v in full for other in d.volumes):
        if all((d.version or "3").startswith("2.") for d, _ in full):
            return (
                "`bdops hdfs rebalance` moves nothing between the volumes of a DataNode, and Hadoop 2 has no disk "
                "balancer for `bdops hdfs disks` (CDH 5.8.2 and later have `hdfs diskbalancer`). Set "
                "dfs.datanode.fsdataset.volume.choosing.policy to AvailableSpaceVolumeChoosingPolicy, with its "
                "package, and restart the DataNode: new blocks go to the emptier volumes then"
            )
        return (
            "`bdops hdfs disks HOST` moves blocks between the volumes of a DataNode; `bdops hdfs rebalance` does not. "
            "Before Hadoop 3.1 dfs.disk.balancer.enabled must be set"
        ) + (IN_TURN if any(_is_small(d, v) for d, v in full) else "")
    if full and all(v.kind for _, v in full):
        return "that DataNode has no other volume of that storage type: see HDFS_CAPACITY, and `bdops hdfs rebalance`"
    return None


def _between_datanodes(state: HdfsState, full: set[str]) -> str | None:
    """What helps DataNodes that are full, where the balancer does not.

    It goes by what HDFS has on a DataNode, and before Hadoop 3.4 not by what others have (HDFS-17037).
    """
    live = [d for d in _live(state) if d.capacity_bytes]
    average = sum(d.used_bytes for d in live) / max(1, sum(d.capacity_bytes for d in live))
    mine = [d for d in live if name_of(state, d) in full]
    if mine and all(_filled_by_others(d, average) for d in mine):
        return "the balancer finds no more of HDFS's there than elsewhere: see HDFS_NON_DFS_USE for what fills them"
    return about_balancer(state, mine)


def have_every_block(state: HdfsState, datanodes: list[DataNodeState]) -> bool:
    """Whether each of them has a copy of nearly every block, and so can take next to none."""
    blocks = state.pending.total_blocks if state.pending else None
    return bool(blocks and datanodes and all(d.blocks > (1 - BALANCED) * blocks for d in datanodes))


def about_balancer(state: HdfsState, full: list[DataNodeState]) -> str | None:
    """What is to be known before one runs the balancer for these full DataNodes; None: nothing, it helps.

    It moves a copy only to a DataNode without one, and leaves a block on as many racks as it was.
    """
    if wrong := miscounted(state):
        return f"see HDFS_VOLUME_FAILED first: the balancer counts on room that is not there on {format_list(wrong)}"
    live = [d for d in _live(state) if d.admin_state == "normal" and d.capacity_bytes]
    full = [d for d in full if d.admin_state == "normal"]
    if not full or len(live) < 2:
        return None
    if have_every_block(state, live):
        return (
            "the balancer can move next to nothing: each DataNode has a copy of nearly every block. Add a DataNode, or "
            "larger disks to the full ones"
        )
    capacity = sum(d.capacity_bytes for d in live)
    used = sum(d.used_bytes for d in live)
    if have_every_block(state, [d for d in live if d.used_bytes / d.capacity_bytes < used / capacity]):
        return NO_TAKER
    racks = {d.rack for d in live}
    mine = [d for d in live if d.rack == full[0].rack]
    least = used / COPIES / sum(d.capacity_bytes for d in mine)
    if len(racks) == 2 and {d.rack for d in full} == {full[0].rack} and least > used / capacity + BALANCED:
        return (
            f"the balancer helps little: each block has a copy on both racks, and rack {full[0].rack} is too small for "
            "its part. Add DataNodes there, or a third rack"
        )
    if all(d.capacity_bytes < SMALLER * capacity / len(live) for d in full):
        return (
            f"{RUN_IT}. These DataNodes are smaller than others, and new blocks "
            "go to all alike, so that they fill up again. Run it every week, or set dfs.block.replicator.classname to "
            "AvailableSpaceBlockPlacementPolicy, with its package (Hadoop 2.8 and later)"
        )
    return None


def _filled_by_others(datanode: DataNodeState, average: float) -> bool:
    own, others = (b / datanode.capacity_bytes for b in (datanode.used_bytes, datanode.other_bytes))
    return own <= average + BALANCED and 100 * others >= OTHERS


def _others(state: HdfsState, limits: Limits) -> Verdict:
    """Other programs' files count only where room gets scarce: a disk may be shared on purpose."""
    told = [d for d in _live(state) if d.capacity_bytes]
    if not told:
        return Verdict("no live DataNode has any capacity", severity=Severity.UNKNOWN, hint="see HDFS_CAPACITY")
    findings = []
    shares = {d.name: 100 * d.other_bytes / d.capacity_bytes for d in told}
    for d in told:
        scarce = limits["used"].severity(used_share(d.capacity_bytes, d.remaining_bytes)) is not Severity.OK
        severity = limits["others"].severity(shares[d.name])
        if scarce and severity is not Severity.OK:
            theirs = f"{format_size(d.other_bytes)} ({shares[d.name]:.0f}%) are not HDFS's"
            own = f"{format_size(d.used_bytes)} are, {format_size(d.remaining_bytes)} left"
            findings.append(finding_of(state, d, severity, f"{theirs}, {own}"))
    most = max(shares.values())
    metrics = (limits["others"].metric(round(most, 1)),)
    return Verdict(f"other programs have at most {most:.0f}% of a DataNode's disks", tuple(findings), metrics)


def _averages(live: list[DataNodeState]) -> dict[str, float]:
    """For each DataNode the percent used of all that share a storage type with it: no balancer trades with others."""
    kinds = {d.name: frozenset(by_kind(d) or KINDS) for d in live}
    found = {}
    for its in set(kinds.values()):
        peers = [d for d in live if its & kinds[d.name]]
        found[its] = 100 * sum(d.used_bytes for d in peers) / sum(d.capacity_bytes for d in peers)
    return {name: found[its] for name, its in kinds.items()}


def _skew(state: HdfsState, limits: Limits) -> Verdict:
    live = [d for d in _live(state) if d.admin_state == "normal" and d.capacity_bytes]
    if len(live) < 2:
        return Verdict("fewer than two DataNodes in service")
    shares = {d.name: 100 * d.used_bytes / d.capacity_bytes for d in live}
    averages = _averages(live)
    findings, full = [], []
    for d in live:
        average = averages[d.name]
        off = shares[d.name] - average
        severity = limits["deviation"].severity(abs(off))
        if severity is not Severity.OK:
            detail = f"{shares[d.name]:.0f}% used by HDFS, {off:+.0f} points from the average {average:.0f}%"
            findings.append(finding_of(state, d, severity, detail))
            full += [d] if off > 0 else []
    most = max(abs(share - averages[name]) for name, share in shares.items())
    hint = about_balancer(state, full)
    mover = of_old_tools(state).get("mover") if full else None
    if findings and (besides := [text for text in (mover, *in_vain(state).values()) if text]):
        hint = "\n".join((hint or RUN_IT, *besides))
    no_room = [
        name_of(state, d)
        for d in live
        if (averages[d.name] - shares[d.name] - 100 * BALANCED) * d.capacity_bytes / 100 > d.remaining_bytes
    ]
    if no_room and not miscounted(state):
        hint = (
            f"see HDFS_NON_DFS_USE before you run the balancer: other files leave it no room on {format_list(no_room)}"
        )
    if state.replicated_blocks and state.replicated_blocks.missing and emptied(state):
        # On a disk that is not mounted the balancer would fill the one of the system.
        hint = "see HDFS_MISSING_BLOCKS before you run the balancer: DataNodes may have lost their disks"
    rolling = state.rolling_upgrade and state.rolling_upgrade.under_way
    if rolling or unfinalised(state):
        hint = (
            "wait with the balancer until the upgrade is finalised: before that it refuses to run, or fills the disks, "
            f"for nothing is deleted meanwhile. See {'HDFS_ROLLING_UPGRADE' if rolling else 'HDFS_UPGRADE'}"
        )
    return Verdict(
        f"DataNodes are within {most:.0f} points of the average use",
        tuple(findings),
        (limits["deviation"].metric(round(most, 1)),),
        hint=hint,
    )


CHECKS: tuple[Check[HdfsState], ...] = (
    Check(
        "HDFS_CAPACITY",
        _capacity,
        needs=("datanodes",),
        uses=("rolling_upgrade", "backups", "pending", "namenodes", "replicated_blocks", "ec_groups"),
        thresholds=(Threshold("used", "%", 80, 90),),
    ),
    Check(
        "HDFS_DATANODE_FULL",
        _full,
        needs=("datanodes",),
        uses=("pending",),
        thresholds=(Threshold("used", "%", 92, 97),),
    ),
    Check(
        "HDFS_NON_DFS_USE",
        _others,
        needs=("datanodes",),
        thresholds=(Threshold("others", "%", OTHERS, None), Threshold("used", "%", 80, None)),
    ),
    Check(
        "HDFS_SKEW",
        _skew,
        needs=("datanodes",),
        uses=("rolling_upgrade", "pending", "namenodes", "replicated_blocks", "ec_groups"),
        thresholds=(Threshold("deviation", "%", 20, None),),
    ),
)
