"""Open clients for the nameservice of an inventory deployment, and read blocks through them."""

from __future__ import annotations

import time
from collections import defaultdict
from collections.abc import Callable, Iterator
from contextlib import contextmanager

from bdops.collect.parallel import describe_error
from bdops.components.hdfs.client.blocks import Scanned, blocks_being_written
from bdops.components.hdfs.client.namenode import ActiveNameNode, NameNode, Nameservice
from bdops.components.hdfs.collect import parse
from bdops.components.hdfs.collect.degraded_blocks import degraded_under
from bdops.components.hdfs.collect.namespace_walk import survey
from bdops.components.hdfs.settings import Settings
from bdops.components.hdfs.snapshots.deleted_files import all_blocks
from bdops.components.hdfs.state import BlockState, BlockSurvey, HdfsState
from bdops.core.model import Deployment
from bdops.errors import BdopsError, ConfigError, StateUnknown
from bdops.transport.failover import Failover
from bdops.transport.hadoop import connections

HEARTBEAT_POLL_S = 0.05
_FAILOVERS: defaultdict[str, Failover] = defaultdict(Failover)
"""This remembers the active NameNode of each deployment, because a job opens many clients."""


@contextmanager
def nameservice(deployment: Deployment, *, timeout_s: float) -> Iterator[Nameservice]:
    """Open a client of the active NameNode. `timeout_s` applies to each call."""
    servers = {
        i.settings.nn_id or i.name: NameNode(connections.rpc(i, i.settings.rpc_port, timeout_s=timeout_s))
        for i in deployment.instances
        if "namenode" in i.roles
    }
    if not servers:
        raise ConfigError(f"{deployment.name} has no NameNode in the inventory")
    client = Nameservice(servers, _FAILOVERS[deployment.name])
    try:
        yield client
    finally:
        client.close()


@contextmanager
def active_namenode(deployment: Deployment, *, timeout_s: float) -> Iterator[ActiveNameNode]:
    """Connect to the NameNode that is active now; `timeout_s` is the deadline of each call."""
    with nameservice(deployment, timeout_s=timeout_s) as client:
        name = client.active()
        instance = next(i for i in deployment.instances if "namenode" in i.roles and name in (i.settings.nn_id, i.name))
        with connections.web(instance, timeout_s=timeout_s) as http:
            yield ActiveNameNode(deployment, instance, client.namenodes[name], http)


def await_heartbeat(deployment: Deployment, uuid: str, *, timeout_s: float) -> None:
    """Return just after a DataNode's next heartbeat has reached the active NameNode, or after `timeout_s`.

    That is the safe moment for `shutdownDatanode`. For up to a second after that call, a DataNode reports a negative
    transfer count (DataXceiverServer.closeAllPeers sets 0, and each exiting thread subtracts one). A heartbeat in that
    second lowers the average load until the DataNode is back. With few DataNodes, the NameNode then considers the
    others too busy (BlockPlacementPolicyDefault.excludeNodeByLoad), and writes fail.
    """
    until = time.monotonic() + timeout_s
    with nameservice(deployment, timeout_s=timeout_s) as client:

        def heartbeat_ms() -> int | None:
            reports = client.on_active(lambda n: n.datanode_reports("live"))
            return next((r.last_contact_ms for r in reports if r.uuid == uuid), None)

        last = heartbeat_ms()
        while last is not None and time.monotonic() < until and heartbeat_ms() == last:
            time.sleep(HEARTBEAT_POLL_S)


def read_survey(deployment: Deployment, *, call_timeout_s: float, timeout_s: float) -> BlockSurvey:
    """Survey all files of the active NameNode within `timeout_s`."""
    until = time.monotonic() + timeout_s
    with nameservice(deployment, timeout_s=call_timeout_s) as client:
        return survey_namespace(client.namenodes[client.active()], deployment.settings, until)


def survey_namespace(namenode: NameNode, settings: Settings, until: float) -> BlockSurvey:
    """Survey all files, including those that exist only in snapshots, until the monotonic time `until`."""
    scanned = Scanned(skip_healthy=True)
    return survey(
        all_blocks(namenode, "/", scanned, until),
        scanned,
        named_blocks=settings.named_objects,
        files_limit=settings.restart.surveyed_files,
        until=until,
    )


def read_open_blocks(deployment: Deployment, *, timeout_s: float) -> list[BlockState] | None:
    """Return the blocks that are being written, or None if an old NameNode has too many files to scan.

    `timeout_s` applies to each call.
    """
    until = time.monotonic() + deployment.settings.restart.survey_timeout_s
    with nameservice(deployment, timeout_s=timeout_s) as client:
        try:
            return client.on_active(lambda n: list(blocks_being_written(n, until)))
        except TimeoutError:
            return None


@contextmanager
def live_blocks(deployment: Deployment, path: str, *, timeout_s: float) -> Iterator[Iterator[BlockState]]:
    """Stream the blocks under a path from the active NameNode. Those that exist only in snapshots come last.

    Raises ConfigError when the path does not exist.
    """
    with nameservice(deployment, timeout_s=timeout_s) as client:
        namenode = client.namenodes[client.active()]
        _require_path(namenode, path, deployment)
        yield all_blocks(namenode, path, Scanned())


@contextmanager
def live_degraded_blocks(
    deployment: Deployment, path: str, *, timeout_s: float, say: Callable[[str], None]
) -> Iterator[Iterator[BlockState]]:
    """As `live_blocks`, but without most healthy blocks. `say` is called with the reason for walking a large tree."""
    with active_namenode(deployment, timeout_s=timeout_s) as active:
        _require_path(active.rpc, path, deployment)
        blocks = all_blocks(active.rpc, path, Scanned(skip_healthy=True))
        try:
            namesystem, _ = active.http.bean(parse.NAMESYSTEM_STATE)
            if int(namesystem["FilesTotal"]) > deployment.settings.scanned_files and _is_plain(path):
                blocks = degraded_under(active, path, namesystem, timeout_s)
        except (BdopsError, KeyError) as e:
            say(f"note: listing all files under {path}, because {describe_error(e)}")
        yield blocks


def _is_plain(path: str) -> bool:
    """Return whether the NameNode's queues name the files under this path by that prefix."""
    return "//" not in path and not {".snapshot", ".reserved"}.intersection(path.split("/"))


def _require_path(namenode: NameNode, path: str, deployment: Deployment) -> None:
    if not namenode.exists(path):
        raise ConfigError(f"{path} does not exist in {deployment.name}", code="HDFS_NO_SUCH_PATH")


def saved_blocks(state: HdfsState, path: str) -> Iterator[BlockState]:
    """Return a saved state's degraded blocks under a path. Raises StateUnknown if they were not collected."""
    if state.degraded_blocks is None:
        why = state.unread.get("degraded_blocks", "not collected")
        raise StateUnknown(f"the degraded blocks are unknown: {why}")
    prefix = path.rstrip("/") + "/"
    return (b for b in state.degraded_blocks.blocks if b.file == path or b.file.startswith(prefix))
