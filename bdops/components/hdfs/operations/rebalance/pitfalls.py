"""When HDFS's balancer works in vain, or does harm, and does not say so. Pure.

The versions are those of Hadoop's change logs. Builds of vendors may have the mends earlier.
"""

from __future__ import annotations

from collections.abc import Collection

from bdops.components.hdfs.facts.placement import late_reports
from bdops.components.hdfs.facts.status import STALE_S
from bdops.components.hdfs.facts.versions import at_least, line_of
from bdops.components.hdfs.facts.volumes import by_kind, with_volume
from bdops.components.hdfs.state import DataNodeState, HdfsState, VolumeState
from bdops.core.units import format_list

MANY_DELETED = 1_000_000
"""Blocks that are to be deleted: so many take long, and are room that comes by itself."""
UNLIKE = 1.5
"""DataNodes or racks differ in size where one is so many times another."""
_REPORT = "`hdfs dfsadmin -triggerBlockReport HOST:IPC_PORT` for each, one by one"


def version_of(state: HdfsState) -> str | None:
    """That of the active NameNode: the balancer on the cluster's hosts is taken to have the same."""
    return next((n.version for n in state.namenodes or () if n.state == "active"), None)


def in_vain(state: HdfsState) -> dict[str, str]:
    """What makes the balancer's work fail, or not last, by a word for each: for its plan, its job and the checks."""
    version = version_of(state)
    found = {
        "failover": after_failover(state, version),
        "erasure coding": mistakes_units(state, version),
        "deletions": _not_freed(state),
        "heartbeats": _late_takers(state),
        "nameservices": _of_other_pools(state),
        "small rack": _small_rack(state),
    }
    return {word: text for word, text in found.items() if text}


def unseen_by_it(state: HdfsState, threshold: float) -> dict[str, str]:
    """Why DataNodes may look uneven where the balancer finds nothing to do, by a word for each."""
    live = [with_volume(d) for d in _serving(state)]
    found = {}
    kinds: dict[str, list[VolumeState]] = {}
    for kind, volumes in (one for d in live for one in by_kind(d).items()):
        kinds.setdefault(kind, []).extend(volumes)
    shares = {kind: _share(volumes) for kind, volumes in sorted(kinds.items())}
    own = [_share(d.volumes) for d in live]
    if len(shares) > 1 and max(shares.values()) - min(shares.values()) > threshold:
        found["storage types"] = (
            f"{format_list(f'{kind} is {share:.0f}% used' for kind, share in shares.items())}, and the balancer moves "
            "nothing between types: set a storage policy (`hdfs storagepolicies`), then `hdfs mover -p DIR`"
        )
    elif len(shares) == 1 and max(own) - min(own) > threshold:
        found["threshold"] = (
            f"HDFS uses {min(own):.0f}% to {max(own):.0f}% of them, as the threshold counts to both sides of the "
            "average: a smaller --threshold moves more"
        )
    others = {d.hostname: 100 * d.other_bytes / d.capacity_bytes for d in live}
    filled = [name for name, share in others.items() if share - min(others.values()) > 2 * threshold]
    if filled and not at_least(version_of(state), "3.4"):
        found["other files"] = (
            f"other programs fill {format_list(filled, 3)}, which the balancer does not count before Hadoop 3.4: see "
            "HDFS_NON_DFS_USE"
        )
    sizes = [d.capacity_bytes for d in live]
    if sizes and max(sizes) > UNLIKE * min(sizes):
        found["sizes"] = "DataNodes differ in size, and the balancer makes their percentages even, not their bytes"
    if out := [d.hostname for d in state.datanodes or () if d.live and d.admin_state != "normal"]:
        found["left out"] = (
            f"{format_list(out, 3)}: out of service, so no block is moved there: see HDFS_DATANODE_LEAVING"
        )
    return found


def _share(volumes: Collection[VolumeState]) -> float:
    return 100 * sum(v.used_bytes for v in volumes) / max(1, sum(v.capacity_bytes for v in volumes))


def _serving(state: HdfsState) -> list[DataNodeState]:
    return [d for d in state.datanodes or () if d.live and d.admin_state == "normal" and d.capacity_bytes]


def _not_freed(state: HdfsState) -> str | None:
    if not state.pending or state.pending.deletion <= MANY_DELETED:
        return None
    return (
        f"{state.pending.deletion} blocks wait to be deleted, and what is moved waits behind them, so full DataNodes "
        "stay full for now: see HDFS_PENDING"
    )


def _late_takers(state: HdfsState) -> str | None:
    """The balancer chooses among all that are live, and each round waits for its slowest move."""
    late = [d.hostname for d in _serving(state) if (d.contact_age_s or 0) > STALE_S]
    if not late:
        return None
    return f"moves to and from {format_list(late, 3)} may hang, and hold up each round: see HDFS_DATANODE_STALE first"


def _of_other_pools(state: HdfsState) -> str | None:
    if not state.beside and len(state.block_pools or ()) < 2:
        return None
    return (
        "the DataNodes hold blocks of several nameservices, and the balancer moves only those that its host's "
        "configuration names (`dfs.nameservices`): its line `namenodes =` must have all"
    )


def _small_rack(state: HdfsState) -> str | None:
    """Units of a group go to all racks alike, whatever their size (BlockPlacementPolicyRackFaultTolerant)."""
    groups, blocks = (
        state.ec_groups and state.ec_groups.total,
        state.replicated_blocks and state.replicated_blocks.total,
    )
    racks: dict[str | None, list[VolumeState]] = {}
    for d in _serving(state):
        racks.setdefault(d.rack, []).extend(with_volume(d).volumes)
    if not groups or groups < (blocks or 0) or len(racks) < 2:
        return None
    size = {rack: sum(v.capacity_bytes for v in volumes) for rack, volumes in racks.items()}
    small = min(size, key=size.__getitem__)
    if max(size.values()) < UNLIKE * size[small] or small != max(racks, key=lambda rack: _share(racks[rack])):
        return None
    return (
        f"erasure-coded files are spread over all racks alike, so the small rack {small} fills first, and again after "
        "each rebalance: add DataNodes there"
    )


def after_failover(state: HdfsState, version: str | None) -> str | None:
    """What DataNodes that have not reported since a failover do to the balancer; None: there are none (HDFS-16423)."""
    if not (late := _late(state)):
        return None
    then = "takes no block off them" if at_least(version, "3.3.5") else "copies blocks again and again, and frees none"
    return f"till {format_list(late, 3)} have reported all blocks since the failover, the balancer {then}: {_REPORT}"


def loses_units(state: HdfsState, version: str | None) -> str | None:
    """Why the surplus units that the balancer would pile up after a failover are a danger; None: they are not."""
    if not _has_groups(state) or at_least(version, "3.3.2") or not (late := _late(state)):
        return None
    return (
        f"{format_list(late, 3)} have not reported all blocks since the failover, so surplus units of "
        f"erasure-coded files "
        f"pile up. Before Hadoop 3.3.2 HDFS may then delete needed ones too (HDFS-16420). First run {_REPORT}"
    )


def mistakes_units(state: HdfsState, version: str | None) -> str | None:
    """Why moves of erasure-coded blocks fail while DataNodes leave; None: they do not."""
    mended = "3.2.4" if version and line_of(version) == "3.2" else "3.3.2"
    leaving = [d.name for d in state.datanodes or () if d.live and d.admin_state != "normal"]
    if not leaving or not _has_groups(state) or at_least(version, mended):
        return None
    return (
        f"before Hadoop {mended} moves fail for groups with a unit on a DataNode that is out of service "
        f"({format_list(leaving, 3)}; HDFS-16333): let its decommission or maintenance end first"
    )


def of_old_tools(state: HdfsState) -> dict[str, str]:
    """What makes the balancer and the mover of old versions slow, by a word for each."""
    version = version_of(state)
    if version is None:
        return {}
    found = {}
    mended = "2.8.2" if line_of(version) == "2.8" else "2.7.4"
    if not at_least(version, mended):
        found["threads"] = (
            f"before Hadoop {mended} the balancer hangs once its log says `No mover threads available` (HDFS-11377): "
            "raise `dfs.balancer.moverThreads` on its host"
        )
    if not at_least(version, "2.8"):
        found["bandwidth"] = "before Hadoop 2.8 a DataNode moves 1 MiB/s unless it is told otherwise: give --bandwidth"
    mixed = any(len(by_kind(d)) > 1 for d in state.datanodes or ())
    if mixed and _has_groups(state) and at_least(version, "3.0") and not at_least(version, "3.4"):
        found["mixed storage"] = (
            "before Hadoop 3.4 the balancer is offered blocks of all storage types of a DataNode, and skips those of "
            "the wrong one (HDFS-17243): the type with fewer blocks is evened out slowly"
        )
    if not at_least(version, "2.7.3") and len({kind for d in state.datanodes or () for kind in by_kind(d)}) > 1:
        found["mover"] = (
            "before Hadoop 2.7.3 `hdfs mover` sends all to the first DataNodes of a storage type, which is slow and "
            "fills them (HDFS-10335): run that of a newer version"
        )
    return found


def _late(state: HdfsState) -> tuple[str, ...]:
    """Old NameNodes tell of no DataNode when it has reported: that is not to be late."""
    return late_reports(state) if any(d.block_report_age_s is not None for d in state.datanodes or ()) else ()


def _has_groups(state: HdfsState) -> bool:
    """One that knows erasure coding, and does not tell how many groups it has, may have some."""
    return state.ec_groups is not None and state.ec_groups.total != 0
