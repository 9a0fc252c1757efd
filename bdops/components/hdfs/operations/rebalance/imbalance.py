"""How uneven DataNodes are, as HDFS's balancer counts it, and what keeps it from its work. Pure."""

from __future__ import annotations

import math
from collections import Counter
from collections.abc import Collection, Iterator, Mapping
from dataclasses import dataclass, replace

from bdops.components.hdfs.checks.capacity import NO_TAKER, about_balancer, have_every_block
from bdops.components.hdfs.facts.status import HdfsView
from bdops.components.hdfs.facts.versions import at_least
from bdops.components.hdfs.facts.volumes import by_kind, miscounted, with_volume
from bdops.components.hdfs.gates.stop import in_safe_mode
from bdops.components.hdfs.operations.rebalance.pitfalls import in_vain, loses_units, of_old_tools, version_of
from bdops.components.hdfs.state import DataNodeState, HdfsState, VolumeState, name_of
from bdops.core.gate import Permission, Reason, unknown_reason
from bdops.core.units import format_size
from bdops.errors import StateUnknown

RULES: Mapping[str, str] = {
    "HDFS_BALANCE_READING": "how full the DataNodes are is not known",
    "HDFS_BALANCE_COPIES": "the DataNodes that have room have nearly every block already: too little can move",
    "HDFS_BALANCE_DISKS": "a disk is counted several times: the balancer would fill it to the last byte",
    "HDFS_BALANCE_FOREIGN": "somebody else's balancer is running, or has crashed and left its lock",
    "HDFS_BALANCE_ROOM": "a DataNode has less room than the balancer would put there: other files fill its disks",
    "HDFS_BALANCE_SURPLUS": "after a failover surplus units would pile up, and this version may delete needed ones",
    "HDFS_BALANCE_UPGRADE": "an upgrade is not finalised: the balancer does not run, and moves would free nothing",
}
"""Every rule that the gate of a rebalance can name, with its meaning."""
LOCK = "/system/balancer.id"
"""A balancer keeps this file open while it runs."""
LEAST_BYTES = 10 << 20
"""Smaller blocks are left out by the balancer unless it is told otherwise (dfs.balancer.getBlocks.min-block-size)."""
ROUND_BYTES = 10 << 30
"""So much a DataNode gives or takes in one round of the balancer at most (dfs.balancer.max-size-to-move)."""
ROUND_S = 10.0
"""What a round costs beside its copying: the balancer's start, or its pause of two heartbeats and a little."""


@dataclass(frozen=True, slots=True, kw_only=True)
class Aim:
    """Each DataNode is to be within `threshold` percent of the average.

    `sources` and `targets` are DataNodes by their names. Where any are named, only these give (or take), and only they
    have to come within the threshold.
    """

    threshold: float
    sources: tuple[str, ...] = ()
    targets: tuple[str, ...] = ()


@dataclass(frozen=True, slots=True, kw_only=True)
class Beyond:
    """A storage type of a DataNode that is beyond the threshold, by `bytes`: less than 0 where it has too little.

    `share` and `average` are percent of the capacity. `remaining_bytes`: the room that is left there.
    """

    datanode: str
    rack: str | None
    kind: str
    share: float
    average: float
    bytes: int
    remaining_bytes: int


@dataclass(frozen=True, slots=True, kw_only=True)
class Uneven:
    """Who is beyond the threshold, the furthest first. `givers` and `takers`: how many DataNodes can give, and take.

    `mean_block_bytes` is of those that give. `no_taker`: those that could take lack too few blocks for what must move.
    """

    beyond: tuple[Beyond, ...]
    givers: int
    takers: int
    mean_block_bytes: int
    no_taker: bool = False

    @property
    def to_move_bytes(self) -> int:
        """The floor, as the balancer counts it: what is too much or what is too little, whichever is more."""
        return max(sum(b.bytes for b in self.beyond if b.bytes > 0), -sum(b.bytes for b in self.beyond if b.bytes < 0))

    @property
    def over(self) -> tuple[str, ...]:
        return tuple(sorted({b.datanode for b in self.beyond if b.bytes > 0}))

    @property
    def under(self) -> tuple[str, ...]:
        return tuple(sorted({b.datanode for b in self.beyond if b.bytes < 0}))

    @property
    def small_blocks(self) -> bool:
        """Whether the balancer would leave out most blocks, unless it is told otherwise."""
        return self.mean_block_bytes < 2 * LEAST_BYTES

    def seconds(self, bytes_per_s: int) -> float:
        """How long it takes when each DataNode may use so much: as long as the busiest one needs."""
        alone = max((abs(b.bytes) for b in self.beyond), default=0)
        busiest = max(alone, self.to_move_bytes / max(1, min(self.givers, self.takers)))
        return busiest / bytes_per_s + math.ceil(busiest / ROUND_BYTES) * ROUND_S


def uneven(state: HdfsState, aim: Aim) -> Uneven:
    """By how full each storage type of a DataNode is, in percent of its capacity (Balancer.init).

    Raises StateUnknown when the DataNodes were not read.
    """
    if state.datanodes is None:
        why = state.unread.get("datanodes", "no answer")
        raise StateUnknown(f"how full the DataNodes are is not known: {why}", hint="bdops hdfs status")
    # What other programs have on the disks counts from Hadoop 3.4 on (HDFS-17037).
    with_others = at_least(version_of(state), "3.4")
    serving = (with_volume(d) for d in state.datanodes if d.live and d.admin_state == "normal")
    live = [(d, _kinds(d, with_others=with_others)) for d in serving]
    used: Counter[str] = Counter()
    capacity: Counter[str] = Counter()
    for _, kinds in live:
        for kind, (theirs, size) in kinds.items():
            used[kind] += theirs
            capacity[kind] += size
    sources, targets = frozenset(aim.sources), frozenset(aim.targets)
    beyond: list[Beyond] = []
    givers: dict[str, DataNodeState] = {}
    takers: dict[str, DataNodeState] = {}
    for d, kinds in live:
        name = name_of(state, d)
        for kind, (theirs, size) in kinds.items():
            share, average = 100 * theirs / size, 100 * used[kind] / capacity[kind]
            gives = share > average
            named = sources if gives else targets
            if named and name not in named:
                continue
            if gives:
                givers[name] = d
            else:
                takers[name] = d
            far = int((abs(share - average) - aim.threshold) * size / 100)
            if far > 0 and (named or not (sources or targets)):
                beyond.append(
                    Beyond(
                        datanode=name,
                        rack=d.rack,
                        kind=kind,
                        share=share,
                        average=average,
                        bytes=far if gives else -far,
                        remaining_bytes=sum(v.remaining_bytes for v in by_kind(d)[kind]),
                    )
                )
    found = Uneven(
        beyond=tuple(sorted(beyond, key=lambda b: (-abs(b.bytes), b.datanode))),
        givers=len(givers),
        takers=len(takers),
        mean_block_bytes=sum(d.used_bytes for d in givers.values()) // max(1, sum(d.blocks for d in givers.values())),
    )
    if not (state.pending and have_every_block(state, list(takers.values()))):
        return found
    lacking = sum(max(0, (state.pending.total_blocks or 0) - d.blocks) for d in takers.values())
    return replace(found, no_taker=lacking * found.mean_block_bytes < found.to_move_bytes)


def arrived(state: HdfsState, before: HdfsState) -> HdfsState:
    """The state without the blocks that are still on their way since `before`.

    A DataNode keeps room for a block from its first byte on. That looks as if other programs had taken it.
    """
    others = {
        v.uuid: v.capacity_bytes - v.remaining_bytes - v.used_bytes for d in before.datanodes or () for v in d.volumes
    }

    def volume(v: VolumeState) -> VolumeState:
        room = v.capacity_bytes - v.used_bytes - others.get(v.uuid, v.capacity_bytes)
        return replace(v, remaining_bytes=room) if room > v.remaining_bytes else v

    return replace(
        state, datanodes=tuple(replace(d, volumes=tuple(map(volume, d.volumes))) for d in state.datanodes or ())
    )


def _kinds(datanode: DataNodeState, *, with_others: bool) -> dict[str, tuple[int, int]]:
    """What is used on a DataNode, and its capacity, by storage type."""
    return {
        kind: (
            sum(v.capacity_bytes - v.remaining_bytes if with_others else v.used_bytes for v in volumes),
            sum(v.capacity_bytes for v in volumes),
        )
        for kind, volumes in by_kind(datanode).items()
    }


def obstacles(state: HdfsState, aim: Aim, *, locked: bool = False, found: Uneven | None = None) -> Iterator[Reason]:
    """Why the balancer must not run now. `locked`: another one has the lock. `found`: `uneven`, if at hand."""
    if locked:
        harm = (
            f"another balancer has this lock; `hdfs dfs -cat {LOCK}` names its host. Let it finish. If it has crashed, "
            "accept this: bdops then waits until the lock is free"
        )
        yield Reason(
            rule="HDFS_BALANCE_FOREIGN", verdict=Permission.REFUSE, objects=(LOCK,), harm=harm, acceptable=True
        )
    if missing := unknown_reason(state, ("datanodes",), "HDFS_BALANCE_READING"):
        yield missing
        return
    for o in in_safe_mode(HdfsView(state), frozenset()):
        yield Reason(rule=o.rule, verdict=o.verdict, objects=(o.object,), harm=o.harm, acceptable=o.acceptable)
    found = found or uneven(state, aim)
    if wrong := miscounted(state):
        harm = "several data folders are on one disk: see HDFS_VOLUME_FAILED"
        yield Reason(rule="HDFS_BALANCE_DISKS", verdict=Permission.REFUSE, objects=tuple(wrong), harm=harm)
    elif short := [b for b in found.beyond if -b.bytes > b.remaining_bytes]:
        harm = (
            f"{short[0].datanode} is to take {format_size(-short[0].bytes)} and has room for "
            f"{format_size(short[0].remaining_bytes)}. Before Hadoop 3.4 the balancer does not count other programs' "
            "files: it would fill the disks and never end. Free that room first: see HDFS_NON_DFS_USE"
        )
        names = tuple(dict.fromkeys(b.datanode for b in short))
        yield Reason(rule="HDFS_BALANCE_ROOM", verdict=Permission.REFUSE, objects=names, harm=harm, acceptable=True)
    elif found.no_taker:
        names = found.over or found.under
        yield Reason(
            rule="HDFS_BALANCE_COPIES", verdict=Permission.REFUSE, objects=names, harm=NO_TAKER, acceptable=True
        )
    if danger := loses_units(state, version_of(state)):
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
            "the balancer does not run until the upgrade is finalised, as DataNodes keep what is moved away: see "
            f"{'HDFS_ROLLING_UPGRADE' if rolling else 'HDFS_UPGRADE'} of `bdops hdfs check`"
        )
        yield Reason(rule="HDFS_BALANCE_UPGRADE", verdict=Permission.REFUSE, objects=(state.cluster,), harm=harm)


def why_it_stays(state: HdfsState, over: Collection[str]) -> str:
    """What the balancer cannot change, where it moves nothing and does not say why."""
    full = [d for d in state.datanodes or () if name_of(state, d) in over]
    known = [about_balancer(state, full), *in_vain(state).values(), *of_old_tools(state).values()]
    return "\n".join(filter(None, known)) or (
        "a copy may go only to a DataNode without one, and the block must stay on as many racks: add a DataNode, or "
        "ask for a larger --threshold. Has its log lines `Failed to move`? Then these say why, as for pinned blocks "
        "or moves that time out: `bdops hdfs log`"
    )
