"""Why a decommission or a maintenance does not get on: the one answer of check, plan and stalled job. Pure.

Source: `DatanodeAdminManager` with its monitors, and `BlockPlacementPolicyDefault`. What can be proved before it begins
is in `proof`, and is asked here too.
"""

from __future__ import annotations

from collections.abc import Collection, Iterator

from bdops.components.hdfs.facts.placement import COPIES, finds_no_place, kept_corrupt, late_reports
from bdops.components.hdfs.facts.status import STALE_S
from bdops.components.hdfs.facts.versions import at_least, line_of
from bdops.components.hdfs.operations.decommission.feasibility import address, no_room, staying
from bdops.components.hdfs.operations.rebalance.pitfalls import version_of
from bdops.components.hdfs.state import DataNodeState, HdfsState, unreported
from bdops.core.shell import command
from bdops.core.units import format_list, plural

UNITS_REST = (
    "\nUnits of erasure-coded files are copied from that DataNode alone. Does it send in bursts, and rest for minutes? "
    "Then also lower dfs.namenode.reconstruction.pending.timeout-sec (300), such as to 60, until it is done"
)
"""Orders that a busy DataNode never got count as under way until they time out (HDFS-16613, HDFS-16663)."""
TRACKED = 100
"""So many DataNodes the NameNode lets leave at a time, unless it is told otherwise; the others wait."""
UNDER_WAY = ("decommissioning", "entering_maintenance")
LOOKED_AT_S = 3600
"""So soon the NameNode has looked at the blocks of a DataNode that leaves: it does 500,000 every 30 s."""
_NO_PLACE = (
    "`hdfs dfsadmin -metasave FILE` writes the blocks that wait, and where they are, to the active NameNode's "
    "log folder. Have they enough copies on other DataNodes? Then it may count them wrong since a failover "
    "(HDFS-17722): fail over to the other one, and look again. Have they too few? Then `Failed to place enough "
    "replicas` in its log says what lacks: room of a storage type, a rack, an upgrade domain, or DataNodes that are "
    "not too busy"
)
_COPYING = (
    "wait: its blocks are being copied, do not stop it before. To make it faster raise on the NameNodes "
    "dfs.namenode.replication.max-streams (2), dfs.namenode.replication.max-streams-hard-limit (4) and "
    "dfs.namenode.replication.work.multiplier.per.iteration (2); `hdfs dfsadmin -reconfig namenode HOST:PORT "
    "properties` lists what they take without a restart. To give up: `bdops hdfs recommission`"
)
_NOT_FEWER = (
    "\nDoes the number not fall? Then the same copies fail again and again: `hdfs dfsadmin -metasave FILE` names the "
    "blocks, and the DataNode's log says why (`bdops hdfs log`)"
)


def how_to_go_on(state: HdfsState, leaving: Collection[DataNodeState]) -> str | None:
    """What to do about those that leave, by what they wait for; None: what the check says of all."""
    under_way = [d for d in leaving if d.admin_state in UNDER_WAY]
    stuck = [d for d in leaving if finds_no_place(state, d)]
    if found := next(_holding_up(state, under_way), None):
        return found
    if stuck:
        return next(_without_place(state, stuck), _NO_PLACE)
    if any(_is_copied_off(state, d) for d in leaving):
        units = UNITS_REST if state.ec_groups and state.ec_groups.low_redundancy else ""
        ends = next(_never_ends(state, under_way), None)
        return f"{ends}\nMeanwhile {_COPYING}" if ends else _COPYING + units + _NOT_FEWER
    if found := next(_not_looked_at(state, under_way), None):
        return found
    if leaving and all(d.admin_state == "decommissioned" for d in leaving):
        return (
            "to switch it off: ask `bdops hdfs can-stop`, stop it, then take it out of the inventory. To keep it: "
            "`bdops hdfs recommission`"
        )
    if any(d.admin_state.endswith("maintenance") for d in leaving):
        return "if nobody works on it: `bdops hdfs recommission`"
    return None


def foreseen(state: HdfsState, datanodes: Collection[str], *, for_good: bool) -> list[str]:
    """What may hold up these DataNodes (host:port) though the proof lets them leave, or does so already."""
    those = [d for d in state.datanodes or () if address(d) in datanodes]
    under_way = [d for d in those if d.admin_state in UNDER_WAY]
    found = [how_to_go_on(state, under_way) if under_way else None, _queued(state, those), *_silent(state, those)]
    if for_good:
        found += _corrupt(state)
    if for_good and state.ec_groups and state.ec_groups.total:
        found += _surplus(state)
        found += () if at_least(version_of(state), "3.4") else _empty_rack(state, those)
    return list(dict.fromkeys(filter(None, found)))


def _holding_up(state: HdfsState, under_way: Collection[DataNodeState]) -> Iterator[str]:
    """What keeps them from their end, whether copies are being made or not."""
    if queued := _queued(state, under_way):
        yield queued
    if under_way and any(n.state == "active" and n.safe_mode for n in state.namenodes or ()):
        yield "the active NameNode is in safe mode, and copies no block until that ends: see HDFS_SAFE_MODE"
    if _cannot_close(state, under_way):
        yield (
            "this version cannot close a file whose last block is on leaving DataNodes alone (HDFS-11499): `bdops hdfs "
            "recommission` these, close the files, and take them out one by one. `hdfs fsck / -openforwrite` names the "
            "files; `hdfs debug recoverLease -path FILE` closes one whose writer is gone"
        )
    if any(held_up_by_writers(d) for d in under_way):
        yield (
            "`hdfs dfsadmin -listOpenFiles -blockingDecommission` names the files whose writers hold it up (Hadoop 2: "
            "`hdfs fsck / -openforwrite`); close them, or `hdfs debug recoverLease -path FILE` where the writer is gone"
        )


def _without_place(state: HdfsState, stuck: Collection[DataNodeState]) -> Iterator[str]:
    """Why blocks are left and no copy is being made, the surest first."""
    yield from _empty_rack(state, stuck)
    yield from _too_few(state, stuck)
    yield from _corrupt(state)
    yield from _full(state, stuck)
    if len(entering := [d for d in stuck if d.admin_state == "entering_maintenance"]) > 1:
        yield (
            f"{len(entering)} DataNodes enter maintenance together, and some blocks have too few copies or units on "
            "the others: take all but one out of it with `bdops hdfs recommission`, and go on one by one"
        )
    yield from _silent(state, stuck)
    yield from _surplus(state)


def _never_ends(state: HdfsState, under_way: Collection[DataNodeState]) -> Iterator[str]:
    """What the copying will run into."""
    if state.degraded_blocks and state.degraded_blocks.blocks:
        yield from _too_few(state, under_way, sure=True)
    yield from _full(state, under_way)


def _not_looked_at(state: HdfsState, under_way: Collection[DataNodeState]) -> Iterator[str]:
    """Why those do not end of which no block is known to be left."""
    if down := [d.name for d in under_way if not d.live and d.admin_state == "decommissioning"]:
        yield (
            f"start {format_list(down, 3)} if you can, and keep the disks: a dead DataNode stays on its "
            f"way out while any "
            "block of the cluster lacks copies. See HDFS_MISSING_BLOCKS and HDFS_UNDER_REPLICATED"
        )
    yield from _unreported(state, under_way)
    done = [d for d in under_way if d.live and d.leaving and d.leaving.low_redundancy == 0]
    if late := [d.name for d in done if d.leaving and (d.leaving.for_s or 0) > LOOKED_AT_S]:
        yield (
            f"the NameNode should be done with {format_list(late, 3)} by now: look for "
            f"`DatanodeAdminMonitor` in its log "
            "(Hadoop 2: `DecommissionManager`). Does that fail, or say nothing any more? Then fail over"
        )


def _queued(state: HdfsState, those: Collection[DataNodeState]) -> str | None:
    """That dead ones take the places of those that the NameNode works on (HDFS-16303)."""
    under_way = {d.name: d for d in (*(d for d in state.datanodes or () if d.admin_state in UNDER_WAY), *those)}
    dead = sum(not d.live for d in under_way.values())
    if not dead or len(under_way) <= TRACKED:
        return None
    return (
        f"{len(under_way)} leave, and the NameNode works on {TRACKED} at a time "
        f"(dfs.namenode.decommission.max.concurrent.tracked.nodes): {dead} are dead, and may hold up the others "
        "for ever; start them, or take them out of dfs.hosts.exclude, then refreshNodes"
    )


def _empty_rack(state: HdfsState, those: Collection[DataNodeState]) -> Iterator[str]:
    """Units of a group want as many racks as there are, also one with none but leaving DataNodes (HDFS-16456)."""
    racks = {d.rack for d in staying(state, {address(d) for d in those})}
    if racks and (empty := sorted({d.rack for d in those if d.rack} - racks)):
        yield (
            f"no DataNode stays on {format_list(empty)}, and blocks that are on all racks find no place: "
            f"add one there, or "
            "let one stay until the others are done: `bdops hdfs recommission`"
        )


def _too_few(state: HdfsState, those: Collection[DataNodeState], *, sure: bool = False) -> Iterator[str]:
    """That files want more DataNodes than stay. `sure`: only where HDFS will not be content with fewer."""
    if not any(d.admin_state == "decommissioning" for d in those):
        return
    stay, named = len(staying(state, ())), state.degraded_blocks.blocks if state.degraded_blocks else ()
    would, give_up = f"{plural(stay, 'DataNode')} would stay", "To give up: `bdops hdfs recommission`"
    if wide := [b for b in named if b.striped and b.wanted > stay]:
        yield (
            f"{would}, and erasure-coded files want {max(b.wanted for b in wide)}, one for each unit: add a DataNode, "
            f"or copy them to a folder with a narrower policy ({format_list({b.file: 0 for b in wide}, 2)}). {give_up}"
        )
    wanted = max((b.wanted for b in named if not b.striped), default=0 if sure else COPIES)
    if stay < (min(wanted, COPIES) if sure else wanted):
        # Files with one copy are lost with the next disk: nobody is told to lower them to that.
        fewer = f", or lower what they want: `{command('hdfs dfs -setrep', stay, 'PATH')}`" if stay > 1 else ""
        first = f"add a DataNode first{fewer}"
        yield f"{would}, and files want {wanted} copies: {first}. {give_up}. Do not stop it as it is"


def _full(state: HdfsState, those: Collection[DataNodeState]) -> Iterator[str]:
    if leaving := dict.fromkeys(address(d) for d in those if d.admin_state == "decommissioning"):
        yield from (reason.harm for reason in no_room(state, leaving, COPIES))


def _corrupt(state: HdfsState) -> Iterator[str]:
    if files := kept_corrupt(state):
        yield (
            f"corrupt copies of {format_list(files, 3)} take the places of good ones: see "
            f"HDFS_CORRUPT_REPLICAS. Do not "
            "stop it as it is"
        )


def _silent(state: HdfsState, those: Collection[DataNodeState]) -> Iterator[str]:
    """DataNodes that the NameNode cannot count on: it gives its orders with the answers to their heartbeats."""
    if late := [d.name for d in those if d.live and (d.contact_age_s or 0) > STALE_S]:
        yield (
            f"the heartbeats of {format_list(late, 3)} are late, so it gets no orders to copy: see HDFS_DATANODE_STALE"
        )
    yield from _unreported(state, those)


def _unreported(state: HdfsState, those: Collection[DataNodeState]) -> Iterator[str]:
    if unreported(state) and (names := [d.name for d in those if d.live and d.block_report_age_s is None]):
        yield (
            f"it does not end before {format_list(names, 3)} has reported its blocks: `hdfs dfsadmin "
            f"-triggerBlockReport "
            "HOST:IPC_PORT`. If no report arrives, its log says why"
        )


def _surplus(state: HdfsState) -> Iterator[str]:
    if late := late_reports(state):
        yield (
            f"since the last failover {format_list(late, 3)} have not reported all their blocks, and "
            f"surplus copies stay on "
            "them till then: `hdfs dfsadmin -triggerBlockReport HOST:IPC_PORT` for each"
        )


def _is_copied_off(state: HdfsState, datanode: DataNodeState) -> bool:
    """Whether blocks are left to copy off a DataNode, and copies are being made."""
    left = datanode.leaving
    return bool(datanode.live and left and left.low_redundancy and state.pending and state.pending.reconstruction)


def _cannot_close(state: HdfsState, leaving: Collection[DataNodeState]) -> bool:
    """Before 2.7.4 and 2.8.2 a block needs a copy in service to be complete: each waits for the other."""
    version = version_of(state)
    if version is None or at_least(version, "2.8.2" if line_of(version) == "2.8" else "2.7.4"):
        return False
    return any(held_up_by_writers(d) and d.leaving and d.leaving.only_copies for d in leaving)


def held_up_by_writers(datanode: DataNodeState) -> bool:
    """Whether all that is left to copy off it is being written."""
    left = datanode.leaving
    return bool(left and left.open_files and left.open_files == left.low_redundancy)
