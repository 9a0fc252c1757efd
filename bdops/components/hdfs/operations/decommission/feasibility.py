"""The safety checks of a decommission or maintenance: what HDFS would wait for forever, or would damage silently.

HDFS marks a DataNode decommissioned when each of its blocks has its replication factor elsewhere, or at least
`dfs.replication` replicas. An erasure-coded group needs all its units (DatanodeAdminManager.isSufficient).
"""

from __future__ import annotations

from collections import Counter, defaultdict
from collections.abc import Collection, Iterator, Mapping
from math import ceil

from bdops.checks.advice import Advice
from bdops.components.hdfs.facts.status import HdfsView
from bdops.components.hdfs.facts.volumes import STORAGE_TYPES, ensure_volume, shared_disk_groups
from bdops.components.hdfs.gates.federation import unchecked_nameservices
from bdops.components.hdfs.gates.stop import safe_mode_obstacles
from bdops.components.hdfs.state import BlockState, DataNodeState, HdfsState, datanode_at, instance_at, records_at
from bdops.core.gate import Permission, Reason, unknown_reason
from bdops.core.shell import command
from bdops.core.units import plural

NEEDED = ("datanodes", "survey", "replicated_blocks", "ec_groups")
PENDING_RULE = "HDFS_SITE_PENDING"
RULES: Mapping[str, str] = {
    "HDFS_LEAVE_READING": "data that the safety check needs could not be read",
    "HDFS_LEAVE_OTHERWISE": "a DataNode to decommission is in maintenance, or the reverse",
    "HDFS_LEAVE_DOWN": "a DataNode to decommission is not live, and may hold the last replica of a block",
    "HDFS_LEAVE_COPIES": "files need more replicas than there would be DataNodes",
    "HDFS_LEAVE_ROOM": "the remaining DataNodes would be too full",
    "HDFS_LEAVE_RACK": "the remaining DataNodes are all on one rack, whose failure would lose all files",
    "HDFS_LEAVE_WRITTEN": "a file is being written only to leaving DataNodes, so its writer could not close it",
    PENDING_RULE: "hdfs-site.xml has other pending changes, which the server would apply too",
}
FULL_PERCENT = 90
"""HDFS_CAPACITY is critical from this percentage on."""
MAX_EC_UNITS = 14
"""RS-10-4, the widest built-in policy, has this many units."""
FALLBACKS = ("NVDIMM", "SSD", "DISK", "ARCHIVE")
"""Replicas that do not fit their storage type fall back to the next one (BlockStoragePolicySuite)."""


def remaining_datanodes(state: HdfsState, datanodes: Collection[str]) -> list[DataNodeState]:
    """Return the DataNodes that can receive the blocks of the given ones (host:port)."""
    return [d for d in state.datanodes or () if d.live and d.admin_state == "normal" and address(d) not in datanodes]


def address(datanode: DataNodeState) -> str:
    """Return the `host:port` by which block locations and hosts files name a DataNode."""
    return f"{datanode.address}:{datanode.port}"


def known_addresses(state: HdfsState, datanodes: Collection[str]) -> frozenset[str]:
    """Return the addresses that belong to this nameservice, according to the inventory or the NameNode."""
    records = {address(d) for d in state.datanodes or ()}
    return frozenset(d for d in datanodes if d in records or datanode_at(state, d))


def dead_addresses(state: HdfsState, datanodes: Collection[str]) -> frozenset[str]:
    """Return the addresses that the NameNode does not list as live."""
    return frozenset(datanodes) - {address(d) for d in state.datanodes or () if d.live}


def obstacles(
    state: HdfsState, datanodes: Collection[str], *, copies: int | None, written: Collection[BlockState] | None = ()
) -> tuple[Reason, ...]:
    """Return the reasons why these DataNodes (host:port) must not start to leave.

    `copies` is `dfs.replication` for a decommission, and None for a maintenance. `written` has the blocks that are
    being written, or is None if they are unknown.
    """
    if missing := unknown_reason(state, NEEDED, "HDFS_LEAVE_READING"):
        return (missing,)
    datanodes = known_addresses(state, datanodes)
    permanent = () if copies is None else (
        *_down(state, datanodes),
        *_replication(state, datanodes, copies),
        *_space(state, datanodes, copies),
        *_racks(state, datanodes),
    )  # fmt: skip
    other = "maintenance" if copies is not None else "decommission"
    return (
        *_conflicting_state(state, datanodes, other),
        *permanent,
        *(_none_in_service(state, datanodes) if copies is None else ()),
        *_written(state, datanodes, written),
        *_cluster_obstacles(state, datanodes),
    )


def _conflicting_state(state: HdfsState, datanodes: Collection[str], other: str) -> Iterator[Reason]:
    for d in state.datanodes or ():
        if address(d) in datanodes and other in d.admin_state:
            harm = f"{d.admin_state.replace('_', ' ')}. Run `bdops hdfs recommission` first"
            yield _reason("HDFS_LEAVE_OTHERWISE", [_name(state, address(d))], harm)


def _none_in_service(state: HdfsState, datanodes: Collection[str]) -> Iterator[Reason]:
    """Require one DataNode in service, because maintenance needs a replica of each block in service."""
    if datanodes and not remaining_datanodes(state, datanodes):
        harm = "no DataNode would be in service, but each block needs a replica on one. Do them one at a time"
        yield _reason("HDFS_LEAVE_COPIES", [_name(state, d) for d in sorted(datanodes)], harm, acceptable=True)


def _down(state: HdfsState, datanodes: Collection[str]) -> Iterator[Reason]:
    """Refuse to remove a dead DataNode while blocks are missing. Otherwise no block needs its disks."""
    missing = sum(counts.missing for counts in (state.replicated_blocks, state.ec_groups) if counts)
    if missing and (gone := [_name(state, d) for d in sorted(dead_addresses(state, datanodes))]):
        harm = (
            f"it is not live, and its disks may have the last replicas of {plural(missing, 'missing block')}. Start it "
            "first. `bdops hdfs blocks --missing` lists the files. If it is gone permanently, accept this risk"
        )
        yield _reason("HDFS_LEAVE_DOWN", gone, harm, acceptable=True)


def _replication(state: HdfsState, datanodes: Collection[str], default_replication: int) -> Iterator[Reason]:
    """Find files whose replication factor exceeds the remaining DataNodes."""
    survey, groups = state.survey, state.ec_groups
    if (
        survey is None or groups is None or dead_addresses(state, datanodes) == set(datanodes)
    ):  # Dead ones leave at once.
        return
    stay, now = len(remaining_datanodes(state, datanodes)), len(remaining_datanodes(state, ()))
    would = f"{plural(stay, 'DataNode')} would stay"
    for wanted in survey.wanted or ():
        finishes = not wanted.striped and default_replication <= stay
        if wanted.copies <= stay or (finishes and wanted.copies > now):
            continue
        noun = "unit" if wanted.striped else "replica"
        harm = f"they need {plural(wanted.copies, noun)}, but {would}, so"
        harm += " they would stay under-replicated. " if finishes else " the decommission would never finish. "
        # Never suggest a replication factor of 1, with which the next disk failure loses data.
        fewer = (
            f", or lower their replication factor with --set-replication {stay} or "
            f"`{command('hdfs dfs -setrep', stay, 'PATH')}`"
            if stay > 1 and not wanted.striped
            else ""
        )
        yield _reason("HDFS_LEAVE_COPIES", wanted.files, f"{harm}Add a DataNode first{fewer}", acceptable=finishes)
    examined = survey.complete and survey.wanted is not None
    if not examined and stay < (default_replication if groups.total == 0 else max(default_replication, MAX_EC_UNITS)):
        harm = f"{would}, and not all files were examined, so some may need more replicas"
        yield _reason("HDFS_LEAVE_COPIES", ["/"], harm, Permission.UNKNOWN, acceptable=True)


def _space(state: HdfsState, datanodes: Collection[str], replication: int) -> Iterator[Reason]:
    if advice := diagnose_space(state, datanodes, replication):
        yield _reason("HDFS_LEAVE_ROOM", [_name(state, d) for d in datanodes], str(advice.render()), acceptable=True)


def diagnose_space(state: HdfsState, datanodes: Collection[str], replication: int) -> Advice | None:
    """Explain why the data of these DataNodes, and of those already leaving, does not fit on the others."""
    incoming, remaining = _bytes_to_copy(state, datanodes), remaining_datanodes(state, datanodes)
    free_by_node = {address(d): _free_bytes(d) for d in remaining}
    free = sum(free_by_node.values(), Counter[str]())
    needed, lacking = incoming.total(), 0
    for kind in FALLBACKS:
        lacking = max(0, lacking + incoming[kind] - free[kind])
    if not lacking:
        totals = {name: by_type.total() for name, by_type in free_by_node.items()}
        return _diagnose_placement(state, remaining, totals, replication, needed)
    if needed > free.total():
        return Advice("hdfs.leaving.no_space", needed=needed, lacking=lacking)
    kinds = [kind for kind in FALLBACKS if incoming[kind] > free[kind]]
    return Advice("hdfs.leaving.no_space_of_type", needed=needed, lacking=lacking, kinds=kinds)


def _bytes_to_copy(state: HdfsState, datanodes: Collection[str]) -> Counter[str]:
    """Return the bytes that still have to leave, by storage type."""
    incoming: Counter[str] = Counter()
    for d in state.datanodes or ():
        if d.live and (d.admin_state == "decommissioning" or (address(d) in datanodes and d.admin_state == "normal")):
            left = d.leaving.low_redundancy if d.leaving else None
            share = 1.0 if left is None or d.admin_state == "normal" else min(1.0, left / max(1, d.blocks))
            for v in ensure_volume(d).volumes:
                incoming[v.kind or "DISK"] += int(share * v.used_bytes)
    return incoming


def _free_bytes(datanode: DataNodeState) -> Counter[str]:
    """Return the bytes that a DataNode can accept before it is critically full, by storage type."""
    duplicates = {v.uuid for group in shared_disk_groups(datanode) for v in group[1:]}
    free: Counter[str] = Counter()
    for v in ensure_volume(datanode).volumes:
        if v.kind in (None, *STORAGE_TYPES) and not v.failed and v.uuid not in duplicates:
            free[v.kind or "DISK"] += max(0, v.remaining_bytes - v.capacity_bytes * (100 - FULL_PERCENT) // 100)
    return free


def _diagnose_placement(
    state: HdfsState, remaining: Collection[DataNodeState], free: Mapping[str, int], replication: int, needed: int
) -> Advice | None:
    """Explain why the placement policy keeps the `needed` bytes out of space that is `free`.

    A DataNode takes one replica of a block, and a rack not all of them (BlockPlacementPolicyDefault). The block
    locations are unknown here, so this assumes the best case.
    """
    stored = {
        address(d): sum(v.used_bytes for v in ensure_volume(d).volumes)
        for d in state.datanodes or ()
        if d.live and d.admin_state != "decommissioned"
    }
    if not (limits := _placement_limits(state, remaining, stored, replication)):
        return None
    node_limit, rack_limit = limits
    accepts = {name: min(free[name], node_limit - stored[name]) for name in free}
    racks: dict[str | None, list[str]] = defaultdict(list)
    for d in remaining:
        racks[d.rack].append(address(d))
    usable, limited_racks = 0, []
    for rack, names in racks.items():
        available = sum(accepts[name] for name in names)
        allowed = max(0, (rack_limit or sum(stored.values())) - sum(stored[name] for name in names))
        usable += min(available, allowed)
        if rack_limit and allowed < available:
            limited_racks.append(rack)
    lacking = needed - usable
    if lacking <= 0:
        return None
    if limited_racks:
        return Advice("hdfs.leaving.no_space_on_other_racks", needed=needed, lacking=lacking, rack=limited_racks[0])
    if limited := [_name(state, name) for name in accepts if accepts[name] < free[name]]:
        return Advice("hdfs.leaving.no_space_on_other_datanodes", needed=needed, lacking=lacking, nodes=limited)
    return None


def _placement_limits(
    state: HdfsState, remaining: Collection[DataNodeState], stored: Mapping[str, int], replication: int
) -> tuple[int, int | None] | None:
    """Return the most bytes that one DataNode and one rack can hold, or None if that is unknown."""
    survey = state.survey
    if survey is None or (survey.single and not survey.complete):
        return None
    fewest = survey.lowest_copies
    if not fewest or len(remaining) < max(fewest, replication):  # HDFS_LEAVE_COPIES reports too few DataNodes.
        return None
    striped = bool(state.ec_groups and state.ec_groups.total != 0)
    total = sum(stored.values())
    # Blocks with one replica may go anywhere. Their sizes are unknown, so they count as average.
    single = total * sum(s.blocks for s in survey.single) // max(1, sum(d.blocks for d in state.datanodes or ()))
    # The narrowest erasure-coded group is one cell and its parity.
    node_limit = max(single + ceil(total / (min(fewest, 2) if striped else fewest)), *stored.values())
    if striped or len({d.rack for d in remaining}) < 2:
        return node_limit, None
    return node_limit, single + ceil(total * (1 - 1 / max(fewest, replication)))


def _racks(state: HdfsState, datanodes: Collection[str]) -> Iterator[Reason]:
    now, then = ({d.rack for d in remaining_datanodes(state, leave)} for leave in ((), datanodes))
    if len(then) == 1 < len(now):
        harm = f"all replicas of all files would be on {then.pop()}. Add a DataNode on another rack first"
        yield _reason("HDFS_LEAVE_RACK", sorted(str(r) for r in now - then), harm, acceptable=True)


def open_blocks_only_on(
    state: HdfsState, datanodes: Collection[str], written: Collection[BlockState]
) -> list[BlockState]:
    """Return the open blocks that have replicas on these DataNodes, but none on a remaining one.

    HDFS does not wait for them (HDFS-17658). Once their DataNodes are decommissioned, the writer cannot close the file,
    and stopping the DataNodes loses the data.
    """
    stay = {address(d) for d in remaining_datanodes(state, datanodes)}
    return [b for b in written if stay.isdisjoint(b.locations) and not set(datanodes).isdisjoint(b.locations)]


def _written(state: HdfsState, datanodes: Collection[str], written: Collection[BlockState] | None) -> Iterator[Reason]:
    if written is None:
        harm = "this version does not list open files, and there are too many files to scan, so a writer may fail"
        yield _reason("HDFS_LEAVE_WRITTEN", ["/"], harm, Permission.UNKNOWN, acceptable=True)
    elif blocks := open_blocks_only_on(state, datanodes, written):
        harm = "being written only to these DataNodes, so its writer could not close it"
        yield _reason("HDFS_LEAVE_WRITTEN", [b.file for b in blocks], harm, Permission.WAIT)


def _cluster_obstacles(state: HdfsState, datanodes: Collection[str]) -> Iterator[Reason]:
    """Report safe mode, in which nothing is replicated, and nameservices that would not decommission the DataNodes."""
    addresses = frozenset(datanodes)
    for o in (*safe_mode_obstacles(HdfsView(state), addresses), *unchecked_nameservices(state, addresses)):
        yield _reason(o.rule, [o.object], o.harm, o.verdict, acceptable=o.acceptable)


def _name(state: HdfsState, datanode: str) -> str:
    return datanode_at(state, datanode) or datanode


def _reason(
    rule: str,
    objects: Collection[str],
    harm: str,
    verdict: Permission = Permission.REFUSE,
    *,
    acceptable: bool = False,
) -> Reason:
    return Reason(rule=rule, verdict=verdict, objects=tuple(objects), harm=harm, acceptable=acceptable)


def hosts_file_names(state: HdfsState, datanodes: Collection[str]) -> frozenset[str]:
    """Return all lowercase names by which a hosts file may list these DataNodes (host:port)."""
    hosts = {(d.rpartition(":")[0], d.rpartition(":")[2]) for d in datanodes}
    hosts |= {(d.hostname, str(d.port)) for at in datanodes for d in records_at(state, at)}
    for host, port in tuple(hosts):
        if expected := instance_at(state, host, port):
            hosts |= {(expected.address, port), (expected.host, port)}
    return frozenset(name.lower() for host, port in hosts for name in (host, f"{host}:{port}"))
