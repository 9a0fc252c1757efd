"""What must move between the volumes of a DataNode until they are about as full. Pure."""

from __future__ import annotations

from collections.abc import Collection, Mapping
from dataclasses import dataclass

from bdops.components.hdfs.facts.volumes import by_kind, on_one_disk, used_share
from bdops.components.hdfs.state import DataNodeState, HdfsState, VolumeState, name_of
from bdops.core.report import Column, Report, Table
from bdops.core.units import format_duration, format_list, format_size, plural
from bdops.errors import StateUnknown

USUAL_PER_S = 10 << 20
"""Bytes. What a disk balancer copies unless it is told otherwise (dfs.disk.balancer.max.disk.throughputInMBperSec)."""
NOT_ITS_OWN = (
    "other programs fill that volume, and the disk balancer moves only blocks of HDFS: see with `du` what is there "
    "beside the folder `current`"
)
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
    """So many bytes from one volume to another, by their ids."""

    source: str
    target: str
    bytes: int


def moves(datanode: DataNodeState, threshold: float) -> tuple[VolumeMove, ...]:
    """The moves after which each volume is within `threshold` percent of the others of its storage type.

    Each goes from the fullest volume to the emptiest, until one of them is at the average. What other programs have on
    a disk counts, and stays. Nothing moves where folders share a disk: their numbers are wrong.
    """
    if on_one_disk(datanode):
        return ()
    return tuple(move for _, volumes in sorted(by_kind(datanode).items()) for move in _among(volumes, threshold))


def _among(volumes: Collection[VolumeState], threshold: float) -> list[VolumeMove]:
    size = {v.uuid: v.capacity_bytes for v in volumes}
    room = sum(v.remaining_bytes for v in volumes) / sum(size.values())
    excess = {v.uuid: round(room * v.capacity_bytes) - v.remaining_bytes for v in volumes}
    movable = {v.uuid: v.used_bytes for v in volumes}

    def apart(uuid: str) -> float:
        return 100 * excess[uuid] / size[uuid]

    found: list[VolumeMove] = []
    # What is left of HDFS's on a disk that others have filled is not worth a move.
    while givers := [u for u in size if excess[u] > 0 and movable[u] > size[u] / 100]:
        source, target = max(givers, key=apart), min(size, key=apart)
        amount = min(excess[source], movable[source], -excess[target])
        if amount <= 0 or max(apart(source), -apart(target)) <= threshold:
            break
        found.append(VolumeMove(source=source, target=target, bytes=amount))
        excess[source] -= amount
        movable[source] -= amount
        excess[target] += amount
    return found


def filled_by_others(volume: VolumeState) -> bool:
    """Whether most of what is on a volume is not HDFS's, so that moving blocks frees little."""
    others = volume.capacity_bytes - volume.remaining_bytes - volume.used_bytes
    return others > max(2 * volume.used_bytes, volume.capacity_bytes / 4)


def stays_uneven(datanode: DataNodeState, threshold: float) -> str | None:
    """Why the disk balancer leaves volumes of a DataNode far apart, or may not run; None: nothing is known to."""
    kinds = by_kind(datanode)
    shares = {v.uuid: used_share(v.capacity_bytes, v.remaining_bytes) for some in kinds.values() for v in some}
    if not datanode.volumes:
        return "its volumes are not told"
    if not shares or max(shares.values()) - min(shares.values()) <= threshold:
        return None
    if datanode.admin_state != "normal":
        return "it is out of service, and is left alone"
    if any(filled_by_others(v) for some in kinds.values() for v in some if shares[v.uuid] == max(shares.values())):
        return NOT_ITS_OWN
    if moves(datanode, threshold):
        off = (datanode.version or "").startswith("3.0.")
        return "Hadoop 3.0 has its disk balancer off unless dfs.disk.balancer.enabled is true" if off else None
    if on_one_disk(datanode):
        return None
    if all(max(of) - min(of) <= threshold for of in ([shares[v.uuid] for v in some] for some in kinds.values())):
        return "its storage types differ, and only `hdfs mover` moves blocks between them, by the files' storage policy"
    return "the threshold counts to both sides of the average: a smaller --threshold moves more"


def whole_rate(bytes_per_s: int | None) -> int:
    """The nearest rate that the disk balancer takes, which counts in whole MiB; of None its usual one."""
    return max(1, round((bytes_per_s or USUAL_PER_S) / 2**20)) << 20


def serving(state: HdfsState, names: Collection[str]) -> dict[str, DataNodeState]:
    """The live DataNodes among these instances. Raises StateUnknown when the DataNodes were not read."""
    if state.datanodes is None:
        why = state.unread.get("datanodes", "no answer")
        raise StateUnknown(f"how full the volumes are is not known: {why}", hint="bdops hdfs status")
    wanted = frozenset(names)
    return {name: d for d in state.datanodes if d.live and (name := name_of(state, d)) in wanted}


def planned(datanodes: Mapping[str, DataNodeState], threshold: float) -> dict[str, tuple[VolumeMove, ...]]:
    """The moves of those that have any. DataNodes that leave, or rest, are left alone."""
    return {n: found for n, d in datanodes.items() if d.admin_state == "normal" and (found := moves(d, threshold))}


def words(plan: Mapping[str, Collection[VolumeMove]], bytes_per_s: int) -> str:
    """`1.2 TiB to move on 3 DataNodes; about 12 h at 10.0 MiB/s a DataNode`. All of them work at once."""
    each = [sum(move.bytes for move in some) for some in plan.values()]
    return (
        f"{format_size(sum(each))} to move on {plural(len(each), 'DataNode')}; about "
        f"{format_duration(max(each, default=0) / bytes_per_s)} at {format_size(bytes_per_s)}/s a DataNode"
    )


def volumes_report(
    datanodes: Mapping[str, DataNodeState], paths: Mapping[str, str], threshold: float, bytes_per_s: int
) -> Report:
    """All their volumes, the fullest first, with what each gives or takes. `paths` are by the volumes' ids."""
    plan = planned(datanodes, threshold)
    rows = []
    for name, d in datanodes.items():
        shared = {v.uuid for group in on_one_disk(d) for v in group}
        rows += [
            {
                "datanode": name,
                "volume": paths.get(v.uuid) or v.mount or v.uuid,
                "kind": v.kind,
                "share": used_share(v.capacity_bytes, v.remaining_bytes),
                "capacity_bytes": v.capacity_bytes,
                "used_bytes": v.used_bytes,
                "gives_bytes": sum(m.bytes for m in plan.get(name, ()) if m.source == v.uuid) or None,
                "takes_bytes": sum(m.bytes for m in plan.get(name, ()) if m.target == v.uuid) or None,
                "note": "failed" if v.failed else "shares its disk: nothing is moved" if v.uuid in shared else None,
                "id": v.uuid,
            }
            for v in d.volumes
        ]
        rows += [{"datanode": name, "volume": path, "note": "failed"} for path in d.failed_volumes]
    alike: dict[str, list[str]] = {}
    for name, d in datanodes.items():
        if why := stays_uneven(d, threshold):
            alike.setdefault(why, []).append(name)
    notes = [{"note": f"{format_list(names, 3)}: {why}"} for why, names in alike.items()]
    nothing = f"nothing to move at a threshold of {threshold:g}% on {plural(len(datanodes), 'live DataNode')}"
    return Report(
        summary=words(plan, bytes_per_s) if plan else nothing,
        facts={"_to_move_bytes": sum(move.bytes for some in plan.values() for move in some)},
        tables=(
            Table(name="volumes", columns=_VOLUMES, rows=sorted(rows, key=_fullest_first)),
            *([Table(name="notes", columns=(Column("note"),), rows=notes)] if notes else []),
        ),
    )


def _fullest_first(row: Mapping[str, object]) -> float:
    share = row.get("share")
    return -share if isinstance(share, float) else -101.0
