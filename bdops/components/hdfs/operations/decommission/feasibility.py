"""Can these DataNodes leave for good? What HDFS would wait for without end, or do without a word. Pure.

A DataNode is called decommissioned when each of its blocks has on the others as many copies as it wants, or at least
`dfs.replication`; of an erasure-coded group all units (DatanodeAdminManager.isSufficient).
"""

from __future__ import annotations

from collections import Counter, defaultdict
from collections.abc import Collection, Iterator, Mapping
from math import ceil

from bdops.checks.advice import Advice
from bdops.components.hdfs.facts.status import HdfsView
from bdops.components.hdfs.facts.volumes import KINDS, on_one_disk, with_volume
from bdops.components.hdfs.gates.federation import unseen
from bdops.components.hdfs.gates.stop import in_safe_mode
from bdops.components.hdfs.state import BlockState, DataNodeState, HdfsState, datanode_at, instance_at, records_at
from bdops.core.gate import Permission, Reason, unknown_reason
from bdops.core.shell import command
from bdops.core.units import plural

NEEDED = ("datanodes", "survey", "replicated_blocks", "ec_groups")
PENDING_RULE = "HDFS_SITE_PENDING"
RULES: Mapping[str, str] = {
    "HDFS_LEAVE_READING": "a reading that tells whether DataNodes can leave is missing",
    "HDFS_LEAVE_OTHERWISE": "a DataNode that is to leave is in maintenance, or one that is to rest is decommissioned",
    "HDFS_LEAVE_DOWN": "a DataNode that is to leave is not live, and may have the last copy of a block",
    "HDFS_LEAVE_COPIES": "files want more copies than there would be DataNodes",
    "HDFS_LEAVE_ROOM": "the DataNodes that stay would be too full",
    "HDFS_LEAVE_RACK": "the DataNodes that stay are all on one rack: all files would be lost with it",
    "HDFS_LEAVE_WRITTEN": "a file is being written on DataNodes that leave alone: its writer could not close it",
    PENDING_RULE: "hdfs-site.xml has other changes that are not in force yet: the server would take them too",
}
"""Every rule that the gate of a decommission can name, with its meaning."""
FULL = 90
"""Percent: from here on the room of HDFS is critical (HDFS_CAPACITY)."""
WIDEST = 14
"""The units of RS-10-4: no built-in policy has more."""
FALLBACKS = ("NVDIMM", "SSD", "DISK", "ARCHIVE")
"""Copies that find no room on their storage type go to the next (BlockStoragePolicySuite, the fallbacks for copies)."""


def staying(state: HdfsState, datanodes: Collection[str]) -> list[DataNodeState]:
    """Who can take the blocks of these (host:port)."""
    return [d for d in state.datanodes or () if d.live and d.admin_state == "normal" and address(d) not in datanodes]


def address(datanode: DataNodeState) -> str:
    """Where blocks are said to be, and how hosts files may name it."""
    return f"{datanode.address}:{datanode.port}"


def known(state: HdfsState, datanodes: Collection[str]) -> frozenset[str]:
    """Those of them that a nameservice has: by the inventory, or by its NameNode."""
    records = {address(d) for d in state.datanodes or ()}
    return frozenset(d for d in datanodes if d in records or datanode_at(state, d))


def dead(state: HdfsState, datanodes: Collection[str]) -> frozenset[str]:
    """Those of them that are not live to the NameNode, or not known to it."""
    return frozenset(datanodes) - {address(d) for d in state.datanodes or () if d.live}


def obstacles(
    state: HdfsState, datanodes: Collection[str], *, copies: int | None, written: Collection[BlockState] | None = ()
) -> tuple[Reason, ...]:
    """Why DataNodes (host:port) must not begin to leave a nameservice now; none when they may.

    `copies`: its `dfs.replication`; None: they only rest for a while, and few blocks are copied. `written`: the blocks
    that are being written, None: nobody can tell.
    """
    if missing := unknown_reason(state, NEEDED, "HDFS_LEAVE_READING"):
        return (missing,)
    datanodes = known(state, datanodes)
    for_good = () if copies is None else (
        *_down(state, datanodes),
        *_copies(state, datanodes, copies),
        *_space(state, datanodes, copies),
        *_racks(state, datanodes),
    )  # fmt: skip
    other = "maintenance" if copies is not None else "decommission"
    return (
        *_otherwise(state, datanodes, other),
        *for_good,
        *(_nobody_stays(state, datanodes) if copies is None else ()),
        *_written(state, datanodes, written),
        *_of_the_whole(state, datanodes),
    )


def _otherwise(state: HdfsState, datanodes: Collection[str], other: str) -> Iterator[Reason]:
    for d in state.datanodes or ():
        if address(d) in datanodes and other in d.admin_state:
            harm = f"{d.admin_state.replace('_', ' ')}: `bdops hdfs recommission` takes it out of that first"
            yield _against("HDFS_LEAVE_OTHERWISE", [_name(state, address(d))], harm)


def _nobody_stays(state: HdfsState, datanodes: Collection[str]) -> Iterator[Reason]:
    """A DataNode is in maintenance once each of its blocks has a copy in service."""
    if datanodes and not staying(state, datanodes):
        harm = "no DataNode would be in service, and each block needs a copy on one: take them one after the other"
        yield _against("HDFS_LEAVE_COPIES", [_name(state, d) for d in sorted(datanodes)], harm, acceptable=True)


def _down(state: HdfsState, datanodes: Collection[str]) -> Iterator[Reason]:
    """The copies on a dead DataNode count no more. So while no block is missing, none needs its disks."""
    missing = sum(counts.missing for counts in (state.replicated_blocks, state.ec_groups) if counts)
    if missing and (gone := [_name(state, d) for d in sorted(dead(state, datanodes))]):
        harm = (
            f"it is not live, and its disks may have the last copies of {plural(missing, 'missing block')}: start it "
            "first. `bdops hdfs blocks --missing` names the files. If it is gone for good, accept this"
        )
        yield _against("HDFS_LEAVE_DOWN", gone, harm, acceptable=True)


def _copies(state: HdfsState, datanodes: Collection[str], usual: int) -> Iterator[Reason]:
    """A file that wants more copies than DataNodes stay has one on those that leave, or had too few before."""
    survey, groups = state.survey, state.ec_groups
    if survey is None or groups is None or dead(state, datanodes) == set(datanodes):  # dead ones leave at once
        return
    stay, now = len(staying(state, datanodes)), len(staying(state, ()))
    would = f"{plural(stay, 'DataNode')} would stay"
    for wanted in survey.wanted or ():
        ends = not wanted.striped and usual <= stay
        if wanted.copies <= stay or (ends and wanted.copies > now):
            continue
        word = "unit" if wanted.striped else "copy"
        harm = f"they want {plural(wanted.copies, word, 'copies' if word == 'copy' else None)}, and {would}: "
        harm += "they would lack copies from then on; " if ends else "it would never end; "
        # Nobody is told to lower files to one copy: they are lost with the next disk.
        fewer = (
            f", or lower them: --set-replication {stay}, or `{command('hdfs dfs -setrep', stay, 'PATH')}`"
            if stay > 1 and not wanted.striped
            else ""
        )
        yield _against("HDFS_LEAVE_COPIES", wanted.files, f"{harm}add a DataNode first{fewer}", acceptable=ends)
    looked = survey.complete and survey.wanted is not None
    if not looked and stay < (usual if groups.total == 0 else max(usual, WIDEST)):
        harm = f"{would}, and not all files were looked at: some may want more copies"
        yield _against("HDFS_LEAVE_COPIES", ["/"], harm, Permission.UNKNOWN, acceptable=True)


def _space(state: HdfsState, datanodes: Collection[str], replication: int) -> Iterator[Reason]:
    if advice := diagnose_space(state, datanodes, replication):
        yield _against("HDFS_LEAVE_ROOM", [_name(state, d) for d in datanodes], str(advice.render()), acceptable=True)


def diagnose_space(state: HdfsState, datanodes: Collection[str], replication: int) -> Advice | None:
    """Explain why the data of these DataNodes, and of those already leaving, does not fit on the others."""
    incoming, remaining = _bytes_to_copy(state, datanodes), staying(state, datanodes)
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
            for v in with_volume(d).volumes:
                incoming[v.kind or "DISK"] += int(share * v.used_bytes)
    return incoming


def _free_bytes(datanode: DataNodeState) -> Counter[str]:
    """Return the bytes that a DataNode can accept before it is critically full, by storage type."""
    duplicates = {v.uuid for group in on_one_disk(datanode) for v in group[1:]}
    free: Counter[str] = Counter()
    for v in with_volume(datanode).volumes:
        if v.kind in (None, *KINDS) and not v.failed and v.uuid not in duplicates:
            free[v.kind or "DISK"] += max(0, v.remaining_bytes - v.capacity_bytes * (100 - FULL) // 100)
    return free


def _diagnose_placement(
    state: HdfsState, remaining: Collection[DataNodeState], free: Mapping[str, int], replication: int, needed: int
) -> Advice | None:
    """Explain why the placement policy keeps the `needed` bytes out of space that is `free`.

    A DataNode takes one replica of a block, and a rack not all of them (BlockPlacementPolicyDefault). The block
    locations are unknown here, so this assumes the best case.
    """
    stored = {
        address(d): sum(v.used_bytes for v in with_volume(d).volumes)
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
    now, then = ({d.rack for d in staying(state, leave)} for leave in ((), datanodes))
    if len(then) == 1 < len(now):
        harm = f"all copies of all files would be on {then.pop()}: add a DataNode on another rack first"
        yield _against("HDFS_LEAVE_RACK", sorted(str(r) for r in now - then), harm, acceptable=True)


def written_there_alone(
    state: HdfsState, datanodes: Collection[str], written: Collection[BlockState]
) -> list[BlockState]:
    """The blocks that are being written there, with no copy on a DataNode that stays.

    HDFS does not wait for them (HDFS-17658). Once it calls their DataNodes decommissioned, the writer cannot close the
    file ("does not have enough number of replicas"), and who stops a DataNode takes them along.
    """
    stay = {address(d) for d in staying(state, datanodes)}
    return [b for b in written if stay.isdisjoint(b.locations) and not set(datanodes).isdisjoint(b.locations)]


def _written(state: HdfsState, datanodes: Collection[str], written: Collection[BlockState] | None) -> Iterator[Reason]:
    if written is None:
        harm = "this version does not list open files, and has too many files to look at: a writer may be cut off"
        yield _against("HDFS_LEAVE_WRITTEN", ["/"], harm, Permission.UNKNOWN, acceptable=True)
    elif found := written_there_alone(state, datanodes, written):
        harm = "being written, and no other DataNode has it: its writer could not close it. It is waited for"
        yield _against("HDFS_LEAVE_WRITTEN", [b.file for b in found], harm, Permission.WAIT)


def _of_the_whole(state: HdfsState, datanodes: Collection[str]) -> Iterator[Reason]:
    """A NameNode in safe mode copies nothing. Those of a nameservice that nobody asked would not be told to."""
    those = frozenset(datanodes)
    for o in (*in_safe_mode(HdfsView(state), those), *unseen(state, those)):
        yield _against(o.rule, [o.object], o.harm, o.verdict, acceptable=o.acceptable)


def _name(state: HdfsState, datanode: str) -> str:
    return datanode_at(state, datanode) or datanode


def _against(
    rule: str,
    objects: Collection[str],
    harm: str,
    verdict: Permission = Permission.REFUSE,
    *,
    acceptable: bool = False,
) -> Reason:
    return Reason(rule=rule, verdict=verdict, objects=tuple(objects), harm=harm, acceptable=acceptable)


def spellings(state: HdfsState, datanodes: Collection[str]) -> frozenset[str]:
    """The names by which a hosts file may have these DataNodes (host:port), in small letters."""
    hosts = {(d.rpartition(":")[0], d.rpartition(":")[2]) for d in datanodes}
    hosts |= {(d.hostname, str(d.port)) for at in datanodes for d in records_at(state, at)}
    for host, port in tuple(hosts):
        if expected := instance_at(state, host, port):
            hosts |= {(expected.address, port), (expected.host, port)}
    return frozenset(name.lower() for host, port in hosts for name in (host, f"{host}:{port}"))
