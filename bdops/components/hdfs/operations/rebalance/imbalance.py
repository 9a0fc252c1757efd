"""Measure the imbalance of DataNodes as the HDFS balancer does, and check whether the balancer may run."""

from __future__ import annotations

import math
from collections import Counter
from collections.abc import Collection, Iterator, Mapping
from dataclasses import dataclass, replace

from bdops.checks.advice import Advice, render_all
from bdops.components.hdfs.facts.nodes import active_version, live_datanodes
from bdops.components.hdfs.facts.status import HdfsView
from bdops.components.hdfs.facts.versions import at_least
from bdops.components.hdfs.facts.volumes import datanodes_with_shared_disks, ensure_volume, volumes_by_type
from bdops.components.hdfs.gates.stop import safe_mode_obstacles
from bdops.components.hdfs.operations.rebalance.pitfalls import (
    diagnose_balancer_limit,
    find_obstacles,
    find_version_pitfalls,
    hold_every_block,
    why_units_may_be_lost,
)
from bdops.components.hdfs.state import DataNodeState, HdfsState, VolumeState, name_of
from bdops.core.gate import Permission, Reason, unknown_reason
from bdops.core.units import format_size
from bdops.errors import StateUnknown

RULES: Mapping[str, str] = {
    "HDFS_BALANCE_READING": "the usage of the DataNodes is unknown",
    "HDFS_BALANCE_COPIES": "the DataNodes with free space already hold nearly every block, so too little can move",
    "HDFS_BALANCE_DISKS": "a disk is counted several times, so the balancer would fill it completely",
    "HDFS_BALANCE_FOREIGN": "another balancer is running, or has crashed and left its lock",
    "HDFS_BALANCE_ROOM": "other files leave a DataNode less free space than the balancer would move there",
    "HDFS_BALANCE_SURPLUS": "after a failover excess units would pile up, and this version may delete needed ones",
    "HDFS_BALANCE_UPGRADE": "an upgrade is not finalized, so the balancer does not run and moves would free nothing",
}
LOCK = "/system/balancer.id"
"""A balancer keeps this file open while it runs."""
MIN_BLOCK_BYTES = 10 << 20
"""By default the balancer skips smaller blocks (dfs.balancer.getBlocks.min-block-size)."""
ROUND_BYTES = 10 << 30
"""A DataNode gives or receives at most this much per iteration (dfs.balancer.max-size-to-move)."""
ROUND_S = 10.0
"""An iteration has this overhead: the balancer's start, or its pause of about two heartbeats."""


@dataclass(frozen=True, slots=True, kw_only=True)
class BalanceGoal:
    """The goal that each DataNode is within `threshold` percent of the average.

    If `sources` or `targets` name DataNodes, only these give or receive blocks, and only they must reach the threshold.
    """

    threshold: float
    sources: tuple[str, ...] = ()
    targets: tuple[str, ...] = ()


@dataclass(frozen=True, slots=True, kw_only=True)
class Deviation:
    """One storage type of a DataNode that is `bytes` beyond the threshold; negative if it is under-utilized.

    `share` and `average` are percentages of the capacity.
    """

    datanode: str
    rack: str | None
    kind: str
    share: float
    average: float
    bytes: int
    remaining_bytes: int


@dataclass(frozen=True, slots=True, kw_only=True)
class Imbalance:
    """The storage beyond the threshold, largest deviation first.

    `source_count` and `target_count` count the possible sources and targets. `mean_block_bytes` is measured on the
    sources. `lacks_targets` means that the targets already hold too many of the blocks to receive what must move.
    """

    beyond: tuple[Deviation, ...]
    source_count: int
    target_count: int
    mean_block_bytes: int
    lacks_targets: bool = False

    @property
    def to_move_bytes(self) -> int:
        """Return the balancer's lower bound: the total excess or the total shortfall, whichever is larger."""
        return max(sum(b.bytes for b in self.beyond if b.bytes > 0), -sum(b.bytes for b in self.beyond if b.bytes < 0))

    @property
    def over(self) -> tuple[str, ...]:
        return tuple(sorted({b.datanode for b in self.beyond if b.bytes > 0}))

    @property
    def under(self) -> tuple[str, ...]:
        return tuple(sorted({b.datanode for b in self.beyond if b.bytes < 0}))

    @property
    def small_blocks(self) -> bool:
        """Return whether the balancer would skip most blocks with its default settings."""
        return self.mean_block_bytes < 2 * MIN_BLOCK_BYTES

    def seconds(self, bytes_per_s: int) -> float:
        """Estimate the duration from the busiest DataNode and the bandwidth per DataNode."""
        alone = max((abs(b.bytes) for b in self.beyond), default=0)
        busiest = max(alone, self.to_move_bytes / max(1, min(self.source_count, self.target_count)))
        return busiest / bytes_per_s + math.ceil(busiest / ROUND_BYTES) * ROUND_S


def measure_imbalance(state: HdfsState, aim: BalanceGoal) -> Imbalance:
    """Compare the utilization of each DataNode and storage type with the average, as Balancer.init does.

    Raises StateUnknown when the DataNodes were not read.
    """
    if state.datanodes is None:
        reason = state.unread.get("datanodes", "no response")
        raise StateUnknown(f"the usage of the DataNodes is unknown: {reason}", hint="bdops hdfs status")
    beyond: list[Deviation] = []
    sources: dict[str, DataNodeState] = {}
    targets: dict[str, DataNodeState] = {}
    for d, kind, share, average, capacity in _utilizations(state):
        name, is_source = name_of(state, d), share > average
        selected = aim.sources if is_source else aim.targets
        if selected and name not in selected:
            continue
        (sources if is_source else targets)[name] = d
        excess = int((abs(share - average) - aim.threshold) * capacity / 100)
        if excess > 0 and (selected or not (aim.sources or aim.targets)):
            remaining = sum(v.remaining_bytes for v in volumes_by_type(d)[kind])
            signed = excess if is_source else -excess
            beyond.append(
                Deviation(
                    datanode=name,
                    rack=d.rack,
                    kind=kind,
                    share=share,
                    average=average,
                    bytes=signed,
                    remaining_bytes=remaining,
                )
            )
    imbalance = Imbalance(
        beyond=tuple(sorted(beyond, key=lambda b: (-abs(b.bytes), b.datanode))),
        source_count=len(sources),
        target_count=len(targets),
        mean_block_bytes=sum(d.used_bytes for d in sources.values()) // max(1, sum(d.blocks for d in sources.values())),
    )
    return replace(imbalance, lacks_targets=_targets_hold_too_much(state, imbalance, list(targets.values())))


def _utilizations(state: HdfsState) -> Iterator[tuple[DataNodeState, str, float, float, int]]:
    """Yield each DataNode and storage type with its percentage used, the average percentage, and its capacity."""
    # Non-DFS use counts since Hadoop 3.4 (HDFS-17037).
    with_others = at_least(active_version(state), "3.4")
    nodes = (ensure_volume(d) for d in live_datanodes(state) if d.admin_state == "normal")
    storages = [(d, kind, *usage) for d in nodes for kind, usage in _usage_by_type(d, with_others=with_others).items()]
    total_used: Counter[str] = Counter()
    total_capacity: Counter[str] = Counter()
    for _, kind, used, capacity in storages:
        total_used[kind] += used
        total_capacity[kind] += capacity
    for d, kind, used, capacity in storages:
        yield d, kind, 100 * used / capacity, 100 * total_used[kind] / total_capacity[kind], capacity


def _targets_hold_too_much(state: HdfsState, imbalance: Imbalance, targets: list[DataNodeState]) -> bool:
    if not (state.pending and hold_every_block(state, targets)):
        return False
    acceptable_blocks = sum(max(0, (state.pending.total_blocks or 0) - d.blocks) for d in targets)
    return acceptable_blocks * imbalance.mean_block_bytes < imbalance.to_move_bytes


def without_blocks_in_transit(state: HdfsState, before: HdfsState) -> HdfsState:
    """Return the state without the blocks that have been in transit since `before`.

    A DataNode reserves the space of a block from its first byte, which looks like non-DFS use.
    """
    others = {
        v.uuid: v.capacity_bytes - v.remaining_bytes - v.used_bytes for d in before.datanodes or () for v in d.volumes
    }

    def volume(v: VolumeState) -> VolumeState:
        free = v.capacity_bytes - v.used_bytes - others.get(v.uuid, v.capacity_bytes)
        return replace(v, remaining_bytes=free) if free > v.remaining_bytes else v

    return replace(
        state, datanodes=tuple(replace(d, volumes=tuple(map(volume, d.volumes))) for d in state.datanodes or ())
    )


def _usage_by_type(datanode: DataNodeState, *, with_others: bool) -> dict[str, tuple[int, int]]:
    """Return the used bytes and the capacity of a DataNode, by storage type."""
    return {
        kind: (
            sum(v.capacity_bytes - v.remaining_bytes if with_others else v.used_bytes for v in volumes),
            sum(v.capacity_bytes for v in volumes),
        )
        for kind, volumes in volumes_by_type(datanode).items()
    }


def obstacles(
    state: HdfsState, aim: BalanceGoal, *, locked: bool = False, imbalance: Imbalance | None = None
) -> Iterator[Reason]:
    """Yield the reasons why the balancer must not run now.

    `locked` means that another balancer holds the lock. Pass `imbalance` if it is already measured.
    """
    if locked:
        harm = (
            f"another balancer holds this lock; `hdfs dfs -cat {LOCK}` shows its host. Let it finish. If it has "
            "crashed, accept this risk, and bdops waits until the lock expires"
        )
        yield Reason(
            rule="HDFS_BALANCE_FOREIGN", verdict=Permission.REFUSE, objects=(LOCK,), harm=harm, acceptable=True
        )
    if missing := unknown_reason(state, ("datanodes",), "HDFS_BALANCE_READING"):
        yield missing
        return
    for o in safe_mode_obstacles(HdfsView(state), frozenset()):
        yield Reason(rule=o.rule, verdict=o.verdict, objects=(o.object,), harm=o.harm, acceptable=o.acceptable)
    imbalance = imbalance or measure_imbalance(state, aim)
    if wrong := datanodes_with_shared_disks(state):
        harm = "several data directories share one disk. See HDFS_VOLUME_FAILED"
        yield Reason(rule="HDFS_BALANCE_DISKS", verdict=Permission.REFUSE, objects=tuple(wrong), harm=harm)
    elif short := [b for b in imbalance.beyond if -b.bytes > b.remaining_bytes]:
        harm = (
            f"{short[0].datanode} would receive {format_size(-short[0].bytes)} but has only "
            f"{format_size(short[0].remaining_bytes)} free. Before Hadoop 3.4 the balancer ignores non-DFS use, so it "
            "would fill the disks and never finish. Free space first; see HDFS_NON_DFS_USE"
        )
        names = tuple(dict.fromkeys(b.datanode for b in short))
        yield Reason(rule="HDFS_BALANCE_ROOM", verdict=Permission.REFUSE, objects=names, harm=harm, acceptable=True)
    elif imbalance.lacks_targets:
        names = imbalance.over or imbalance.under
        yield Reason(
            rule="HDFS_BALANCE_COPIES",
            verdict=Permission.REFUSE,
            objects=names,
            harm=str(Advice("hdfs.balancer.no_targets").render()),
            acceptable=True,
        )
    if danger := why_units_may_be_lost(state):
        yield Reason(
            rule="HDFS_BALANCE_SURPLUS",
            verdict=Permission.REFUSE,
            objects=(state.cluster,),
            harm=danger,
            acceptable=True,
        )
    # The balancer asks the active NameNode for both kinds of upgrade, and exits with UNFINALIZED_UPGRADE.
    rolling = state.rolling_upgrade and state.rolling_upgrade.under_way
    if rolling or any(n.state == "active" and n.upgrade_finalized is False for n in state.namenodes or ()):
        harm = (
            "the balancer does not run until the upgrade is finalized, because DataNodes keep moved blocks. See "
            f"{'HDFS_ROLLING_UPGRADE' if rolling else 'HDFS_UPGRADE'} of `bdops hdfs check`"
        )
        yield Reason(rule="HDFS_BALANCE_UPGRADE", verdict=Permission.REFUSE, objects=(state.cluster,), harm=harm)


def explain_no_progress(state: HdfsState, over: Collection[str]) -> str:
    """Return advice for a balancer that moves nothing off the `over` DataNodes and gives no reason."""
    full = [d for d in state.datanodes or () if name_of(state, d) in over]
    causes = [
        diagnose_balancer_limit(state, full),
        *find_obstacles(state).values(),
        *find_version_pitfalls(state).values(),
    ]
    return "\n".join(hint.text for hint in render_all(causes) or render_all([Advice("hdfs.balancer.no_progress")]))
