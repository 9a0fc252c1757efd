"""Survey the blocks of the DataNodes that are to stop, with one `getBlocks` call for each and no namespace walk.

`getBlocks` is the balancer's call. It returns a sample by default, and every complete block of a DataNode if the size
limit is unbounded and the minimum block size is 0 (BlockManager.getBlocksWithLocations). It has three gaps:

- It omits blocks under construction. These come from the list of open files.
- It returns corrupt replicas like good ones. These come from metasave, if the NameNode counts any.
- After a failover it skips each volume until its next block report. Then bdops requests that report.
"""

from __future__ import annotations

import re
import time
from collections.abc import Collection, Mapping, Sequence
from contextlib import suppress
from dataclasses import replace

from bdops.collect.parallel import describe_error
from bdops.components.hdfs.client import metasave
from bdops.components.hdfs.client.blocks import blocks_of_open_files
from bdops.components.hdfs.client.connect import survey_namespace
from bdops.components.hdfs.client.fsck import BlockOwner, block_owners
from bdops.components.hdfs.client.namenode import LARGEST_BLOCK_LIST_BYTES, ActiveNameNode, NameNode
from bdops.components.hdfs.client.servers import DataNodeServer
from bdops.components.hdfs.collect.degraded_blocks import LISTED_BLOCKS
from bdops.components.hdfs.collect.namespace_walk import NAMED_FILES
from bdops.components.hdfs.facts.placement import unreported_since_failover
from bdops.components.hdfs.facts.status import HdfsView
from bdops.components.hdfs.gates.node_blocks import Blocks, NodeBlocks, covers_all_volumes
from bdops.components.hdfs.snapshots.deleted_files import resolve_snapshot_paths
from bdops.components.hdfs.state import BlockState, BlockSurvey, DataNodeState, HdfsState, NameNodeState
from bdops.core.model import Deployment, Instance
from bdops.errors import BdopsError, StateUnknown
from bdops.transport.hadoop import connections

FIRST_VERSION = (3, 1)
"""Older NameNodes omit small blocks, whatever the request says (HDFS-13222)."""
HEAP_PER_LISTED_BLOCK = 1200
"""The NameNode builds the whole response in memory: objects, their protobuf form, and the serialized bytes."""
RESPONSE_PER_BLOCK = 300
HEAP_PER_OBJECT = 250
"""An upper estimate of the live heap for a file or a block. The heap in use also includes garbage."""
REPORT_POLL_S = 0.25
NOTHING_SURVEYED = BlockSurvey(scanned_files=0, complete=True, datanodes=())


def is_small(state: HdfsState, deployment: Deployment) -> bool:
    """Return whether the namespace is small enough to be listed. One of unknown size is listed until the deadline."""
    files = state.pending.total_files if state.pending else None
    return files is None or files <= deployment.settings.scanned_files


def same_datanodes(deployment: Deployment, names: Collection[str], other: Deployment) -> frozenset[str]:
    """Return the names that another nameservice on the same DataNodes has for these instances."""

    def endpoints(instance: Instance) -> set[tuple[str, int]]:
        return {(host, instance.settings.data_port) for host in (instance.host.address, instance.host.name)}

    wanted = {e for i in deployment.instances if i.name in names and "datanode" in i.roles for e in endpoints(i)}
    return frozenset(i.name for i in other.instances if "datanode" in i.roles and endpoints(i) & wanted)


def survey_datanodes(active: ActiveNameNode, state: HdfsState, names: Collection[str], until: float) -> BlockSurvey:
    """Survey these instances, as many as fit before `until` (of time.monotonic()).

    Walks the namespace if the NameNode cannot list a DataNode's blocks completely. Raises what the walk raises.
    """
    records = HdfsView(state).datanodes
    datanodes = {name: records[name] for name in sorted(names) if name in records and records[name].live}
    if not datanodes:
        return NOTHING_SURVEYED
    try:
        return _from_block_lists(active, state, datanodes, until)
    except BdopsError as e:
        walked = survey_namespace(active.rpc, active.deployment.settings, until)
        why = f"the NameNode cannot list the blocks of a DataNode: {describe_error(e)}"
        return walked if walked.complete else replace(walked, unseen=(why, *walked.unseen))


def _from_block_lists(
    active: ActiveNameNode, state: HdfsState, datanodes: Mapping[str, DataNodeState], until: float
) -> BlockSurvey:
    namenode = next(n for n in state.namenodes or () if n.instance == active.instance.name)
    require_listable(namenode, state, max(d.blocks for d in datanodes.values()))
    # Open files come first, so that a block that is completed meanwhile is in at least one of the two lists.
    open_blocks = list(blocks_of_open_files(active.rpc))
    summary = NodeBlocks(state, open_blocks, _corrupt_replicas(active, state, until))
    late, slowest_s = frozenset(unreported_since_failover(state)), 0.0
    instances = {i.name: i for i in active.deployment.instances}
    for name, datanode in datanodes.items():
        began = time.monotonic()
        if slowest_s and began + 2 * slowest_s > until:
            break
        omitted = _being_written_on(datanode, open_blocks)
        blocks = _listed(active, datanode, until)
        if not covers_all_volumes(blocks, datanode, omitted=0 if datanode.name in late else omitted):
            blocks = _listed_after_report(active, instances[name], datanode, omitted, until)
        summary.add(datanode, blocks)
        slowest_s = max(slowest_s, time.monotonic() - began)
    limit = active.deployment.settings.named_objects
    survey = summary.survey(_owners(active, summary.lookups(limit)), named_blocks=limit)
    return _with_snapshot_paths(active.rpc, survey)


def require_listable(namenode: NameNodeState, state: HdfsState, blocks: int) -> None:
    """Raise StateUnknown if the NameNode would omit blocks, or if it lacks the memory for a list of this length."""
    version = re.match(r"(\d+)\.(\d+)", namenode.version or "")
    if version is None or (int(version[1]), int(version[2])) < FIRST_VERSION:
        raise StateUnknown(f"this needs Hadoop 3.1 or later, and its version is {namenode.version or 'unknown'}")
    if not (state.pending and state.replicated_blocks and state.ec_groups):
        raise StateUnknown("its block counts are unknown")
    if blocks * RESPONSE_PER_BLOCK > LARGEST_BLOCK_LIST_BYTES:
        raise StateUnknown(f"{blocks} blocks do not fit into one response")
    objects = (state.pending.total_files or 0) + (state.pending.total_blocks or 0)
    live_bytes = min(namenode.heap_used_bytes or 0, objects * HEAP_PER_OBJECT)
    if blocks * HEAP_PER_LISTED_BLOCK > (namenode.heap_max_bytes or 0) - live_bytes:
        raise StateUnknown(f"it has too little free heap to list {blocks} blocks")


def _corrupt_replicas(active: ActiveNameNode, state: HdfsState, until: float) -> Mapping[int, Collection[str]]:
    if not any(counts and counts.corrupt for counts in (state.replicated_blocks, state.ec_groups)):
        return {}
    return metasave.fetch(active, max_blocks=LISTED_BLOCKS, timeout_s=max(0.1, until - time.monotonic())).corrupt


def _being_written_on(datanode: DataNodeState, open_blocks: Sequence[BlockState]) -> int:
    address = f"{datanode.address}:{datanode.port}"
    return sum(block.being_written and address in block.locations for block in open_blocks)


def _listed(active: ActiveNameNode, datanode: DataNodeState, until: float) -> Blocks:
    """Use a connection of its own, because service-level authorization applies to a connection's protocol."""
    server = active.instance
    with connections.rpc(
        server, server.settings.rpc_port, timeout_s=until - time.monotonic(), until=until
    ) as connection:
        return NameNode(connection).blocks_on(datanode.uuid or "", datanode.address, datanode.port)


def _listed_after_report(
    active: ActiveNameNode, instance: Instance, datanode: DataNodeState, omitted: int, until: float
) -> Blocks:
    """Request a full block report, as a restart would cause too, and list the blocks again."""

    def last_report() -> tuple[int, int]:
        reports = active.rpc.datanode_reports("live")
        return next(((r.last_block_report_ms, r.blocks) for r in reports if r.uuid == datanode.uuid), (0, 0))

    before_ms, _ = last_report()
    with connections.rpc(
        instance, instance.settings.ipc_port, timeout_s=until - time.monotonic(), until=until
    ) as connection:
        DataNodeServer(connection).trigger_block_report()
    while (report := last_report())[0] <= before_ms:
        if time.monotonic() + REPORT_POLL_S > until:
            raise StateUnknown(f"it waits for a block report from {instance.name}")
        time.sleep(REPORT_POLL_S)
    blocks = _listed(active, datanode, until)
    if not covers_all_volumes(blocks, replace(datanode, blocks=report[1]), omitted=omitted if blocks else 0):
        raise StateUnknown(f"it listed {len(blocks)} of the {report[1]} blocks on {instance.name}")
    return blocks


def _owners(active: ActiveNameNode, blocks: Sequence[int]) -> Mapping[int, BlockOwner] | None:
    with suppress(BdopsError):
        return block_owners(active.http, blocks)
    return None


def _with_snapshot_paths(namenode: NameNode, survey: BlockSurvey) -> BlockSurvey:
    """Name the first deleted files by their paths in a snapshot. The NameNode reports their former paths."""
    files = [*(f for single in survey.single for f in single.files), *(b.file for b in survey.degraded)]
    first = list(dict.fromkeys(files))[:NAMED_FILES]
    paths = dict(zip(first, resolve_snapshot_paths(namenode, first), strict=True)) if first else {}
    return replace(
        survey,
        single=tuple(replace(s, files=tuple(paths.get(f, f) for f in s.files)) for s in survey.single),
        degraded=tuple(replace(b, file=paths[b.file]) if b.file in paths else b for b in survey.degraded),
    )
