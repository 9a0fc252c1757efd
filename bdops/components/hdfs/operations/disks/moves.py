"""Plan the moves between the volumes of a DataNode that make them about equally full."""

from __future__ import annotations

from collections.abc import Collection, Iterator, Mapping
from dataclasses import dataclass

from bdops.checks.advice import Advice
from bdops.components.hdfs.facts.volumes import shared_disk_groups, used_percent, volumes_by_type
from bdops.components.hdfs.state import DataNodeState, HdfsState, VolumeState, name_of
from bdops.core.report import Column, Report, Table
from bdops.core.units import format_duration, format_list, format_size, plural
from bdops.errors import StateUnknown

DEFAULT_PER_S = 10 << 20
"""This is the disk balancer's default rate in bytes (dfs.disk.balancer.max.disk.throughputInMBperSec)."""
_VOLUMES = (
    Column("datanode"),
    Column("volume"),
    Column("kind", "storage"),
    Column("share", "full", "%"),
    Column("capacity_bytes", "size", "bytes"),
    Column("used_bytes", "HDFS", "bytes"),
    Column("gives_bytes", "gives", "bytes"),
    Column("takes_bytes", "takes", "bytes"),
    Column("note"),
    Column("id", wide=True),
)


@dataclass(frozen=True, slots=True, kw_only=True)
class VolumeMove:
    """A move of `bytes` between two volumes, which are given by ID."""

    source: str
    target: str
    bytes: int


def plan_moves(datanode: DataNodeState, threshold: float) -> tuple[VolumeMove, ...]:
    """Return the moves that bring each volume within `threshold` percent of the average of its storage type.

    Each move goes from the fullest volume to the emptiest, until one of them reaches the average. Non-DFS data counts,
    but cannot move. Nothing moves if directories share a disk, because their figures are wrong.
    """
    if shared_disk_groups(datanode):
        return ()
    return tuple(
        move
        for _, volumes in sorted(volumes_by_type(datanode).items())
        for move in _plan_storage_type(volumes, threshold)
    )


def _plan_storage_type(volumes: Collection[VolumeState], threshold: float) -> list[VolumeMove]:
    size = {v.uuid: v.capacity_bytes for v in volumes}
    free_ratio = sum(v.remaining_bytes for v in volumes) / sum(size.values())
    excess = {v.uuid: round(free_ratio * v.capacity_bytes) - v.remaining_bytes for v in volumes}
    movable = {v.uuid: v.used_bytes for v in volumes}

    def deviation(uuid: str) -> float:
        return 100 * excess[uuid] / size[uuid]

    plan: list[VolumeMove] = []
    # The little HDFS data on a disk that other programs have filled is not worth a move.
    while sources := [u for u in size if excess[u] > 0 and movable[u] > size[u] / 100]:
        source, target = max(sources, key=deviation), min(size, key=deviation)
        amount = min(excess[source], movable[source], -excess[target])
        if amount <= 0 or max(deviation(source), -deviation(target)) <= threshold:
            break
        plan.append(VolumeMove(source=source, target=target, bytes=amount))
        excess[source] -= amount
        movable[source] -= amount
        excess[target] += amount
    return plan


def is_mostly_non_dfs(volume: VolumeState) -> bool:
    """Return whether most of a volume's data is not HDFS data, so that moving blocks frees little."""
    others = volume.capacity_bytes - volume.remaining_bytes - volume.used_bytes
    return others > max(2 * volume.used_bytes, volume.capacity_bytes / 4)


def why_unbalanced(datanode: DataNodeState, threshold: float) -> str | None:
    """Explain why the disk balancer would leave a DataNode's volumes unbalanced, or return None."""
    kinds = volumes_by_type(datanode)
    shares = {v.uuid: used_percent(v.capacity_bytes, v.remaining_bytes) for volumes in kinds.values() for v in volumes}
    if not datanode.volumes:
        return "its volumes are not reported"
    if not shares or max(shares.values()) - min(shares.values()) <= threshold:
        return None
    if datanode.admin_state != "normal":
        return "it is out of service, and is skipped"
    if any(
        is_mostly_non_dfs(v) for volumes in kinds.values() for v in volumes if shares[v.uuid] == max(shares.values())
    ):
        return Advice("hdfs.full.volume_non_dfs").render().text
    if plan_moves(datanode, threshold):
        off = (datanode.version or "").startswith("3.0.")
        return "Hadoop 3.0 disables the disk balancer unless dfs.disk.balancer.enabled is true" if off else None
    if shared_disk_groups(datanode):
        return None
    if all(
        max(percents) - min(percents) <= threshold
        for percents in ([shares[v.uuid] for v in volumes] for volumes in kinds.values())
    ):
        return "its storage types differ, and only `hdfs mover` moves blocks between them, by the files' storage policy"
    return "the threshold applies on both sides of the average; a smaller --threshold moves more"


def round_rate(bytes_per_s: int | None) -> int:
    """Round a rate to whole MiB, as the disk balancer requires. None gives its default."""
    return max(1, round((bytes_per_s or DEFAULT_PER_S) / 2**20)) << 20


def selected_datanodes(state: HdfsState, names: Collection[str]) -> dict[str, DataNodeState]:
    """Return the live DataNodes among these instances. Raises StateUnknown when the DataNodes were not read."""
    if state.datanodes is None:
        why = state.unread.get("datanodes", "no response")
        raise StateUnknown(f"the usage of the volumes is unknown: {why}", hint="bdops hdfs status")
    wanted = frozenset(names)
    return {name: d for d in state.datanodes if d.live and (name := name_of(state, d)) in wanted}


def plan_all(datanodes: Mapping[str, DataNodeState], threshold: float) -> dict[str, tuple[VolumeMove, ...]]:
    """Return the moves by DataNode. DataNodes that are out of service are skipped."""
    return {
        n: node_moves
        for n, d in datanodes.items()
        if d.admin_state == "normal" and (node_moves := plan_moves(d, threshold))
    }


def describe_plan(plan: Mapping[str, Collection[VolumeMove]], bytes_per_s: int) -> str:
    """Describe a plan, as in `1.2 TiB to move on 3 DataNodes; about 12 h at 10.0 MiB/s per DataNode`."""
    sizes = [sum(move.bytes for move in node_moves) for node_moves in plan.values()]
    return (
        f"{format_size(sum(sizes))} to move on {plural(len(sizes), 'DataNode')}; about "
        f"{format_duration(max(sizes, default=0) / bytes_per_s)} at {format_size(bytes_per_s)}/s per DataNode"
    )


def volumes_report(
    datanodes: Mapping[str, DataNodeState], paths: Mapping[str, str], threshold: float, bytes_per_s: int
) -> Report:
    """List all volumes, the fullest first, with the planned moves. `paths` maps volume IDs to directories."""
    plan = plan_all(datanodes, threshold)
    rows = [row for name, d in datanodes.items() for row in _volume_rows(name, d, plan.get(name, ()), paths)]
    tables = [Table(name="volumes", columns=_VOLUMES, rows=sorted(rows, key=_fullest_first))]
    by_reason: dict[str, list[str]] = {}
    for name, d in datanodes.items():
        if reason := why_unbalanced(d, threshold):
            by_reason.setdefault(reason, []).append(name)
    if notes := [{"note": f"{format_list(names, 3)}: {reason}"} for reason, names in by_reason.items()]:
        tables.append(Table(name="notes", columns=(Column("note"),), rows=notes))
    nothing = f"nothing to move at a threshold of {threshold:g}% on {plural(len(datanodes), 'live DataNode')}"
    return Report(
        summary=describe_plan(plan, bytes_per_s) if plan else nothing,
        facts={"_to_move_bytes": sum(move.bytes for node_moves in plan.values() for move in node_moves)},
        tables=tuple(tables),
    )


def _volume_rows(
    name: str, datanode: DataNodeState, node_moves: Collection[VolumeMove], paths: Mapping[str, str]
) -> Iterator[dict[str, object]]:
    shared = {v.uuid for group in shared_disk_groups(datanode) for v in group}
    for v in datanode.volumes:
        yield {
            "datanode": name,
            "volume": paths.get(v.uuid) or v.mount or v.uuid,
            "kind": v.kind,
            "share": used_percent(v.capacity_bytes, v.remaining_bytes),
            "capacity_bytes": v.capacity_bytes,
            "used_bytes": v.used_bytes,
            "gives_bytes": sum(m.bytes for m in node_moves if m.source == v.uuid) or None,
            "takes_bytes": sum(m.bytes for m in node_moves if m.target == v.uuid) or None,
            "note": "failed" if v.failed else "shares its disk, so nothing is moved" if v.uuid in shared else None,
            "id": v.uuid,
        }
    for path in datanode.failed_volumes:
        yield {"datanode": name, "volume": path, "note": "failed"}


def _fullest_first(row: Mapping[str, object]) -> float:
    share = row.get("share")
    return -share if isinstance(share, float) else -101.0
