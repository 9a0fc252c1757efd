"""The disk balancer inside a DataNode (HDFS-1312), by the calls that `hdfs diskbalancer` makes."""

from __future__ import annotations

import hashlib
import json
import time
from collections.abc import Iterator
from contextlib import contextmanager
from dataclasses import dataclass

from bdops.components.hdfs.client.servers import CLIENT_DATANODE
from bdops.components.hdfs.operations.disks.moves import VolumeMove
from bdops.components.hdfs.proto import hdfs_pb2 as pb
from bdops.core.model import Instance
from bdops.transport.hadoop import connections
from bdops.transport.hadoop.rpc import Connection, RemoteError

CALL_S = 10.0
CANCEL_S = 30.0
"""A DataNode answers when the block in hand is copied, after 20 s at most."""
UNDER_WAY = 1
"""DiskBalancerWorkStatus.Result.PLAN_UNDER_PROGRESS."""
_STEP = "org.apache.hadoop.hdfs.server.diskbalancer.planner.MoveStep"


@dataclass(frozen=True, slots=True, kw_only=True)
class Work:
    """The last plan that a DataNode was given since its start. `name`: what its sender called it; "": there is none."""

    id: str
    name: str
    running: bool
    copied_bytes: int = 0
    error: str | None = None


def plan_text(datanode_id: str, move: VolumeMove, bytes_per_s: int, now_s: float) -> str:
    """A NodePlan of one move. Of a plan with several a DataNode cancels only the move in hand. Pure."""
    step = {
        "@class": _STEP,
        "sourceVolume": {"uuid": move.source},
        "destinationVolume": {"uuid": move.target},
        "bytesToMove": move.bytes,
        "bandwidth": max(1, round(bytes_per_s / 2**20)),
        # By default it stops 10 % short.
        "tolerancePercent": 1,
    }
    return json.dumps({"volumeSetPlans": [step], "nodeUUID": datanode_id, "timeStamp": int(now_s * 1000)})


def why_none(error: RemoteError) -> str | None:
    """That a DataNode has no disk balancer, or has it switched off, where this error says so."""
    if error.is_unknown_method:
        return "its Hadoop has no disk balancer: that needs Hadoop 3"
    if "not enabled" in error.text:
        return "its disk balancer is off: set dfs.disk.balancer.enabled to true, then `bdops hdfs restart` it"
    return None


@dataclass(frozen=True, slots=True)
class Mover:
    """Calls raise Unreachable, NotAuthorised or RemoteError."""

    connection: Connection

    def paths(self) -> dict[str, str]:
        """The folders of its volumes, by their ids."""
        request = pb.DiskBalancerSettingRequestProto(key="DiskBalancerVolumeName")
        said = self.connection.call(
            CLIENT_DATANODE, "getDiskBalancerSetting", request, pb.DiskBalancerSettingResponseProto
        )
        return {uuid: path.rstrip("/") for uuid, path in json.loads(said.value).items()}

    def work(self) -> Work:
        request = pb.QueryPlanStatusRequestProto()
        said = self.connection.call(CLIENT_DATANODE, "queryDiskBalancerPlan", request, pb.QueryPlanStatusResponseProto)
        items = [entry["workItem"] for entry in json.loads(said.currentStatus or "[]")]
        return Work(
            id=said.planID,
            name=said.planFile,
            running=said.result == UNDER_WAY,
            copied_bytes=sum(item.get("bytesCopied", 0) for item in items),
            error=next((item["errMsg"] for item in items if item.get("errMsg")), None),
        )

    def start(self, name: str, datanode_id: str, move: VolumeMove, bytes_per_s: int) -> None:
        text = plan_text(datanode_id, move, bytes_per_s, time.time())
        request = pb.SubmitDiskBalancerPlanRequestProto(
            planID=hashlib.sha1(text.encode(), usedforsecurity=False).hexdigest(),
            plan=text,
            planVersion=1,
            ignoreDateCheck=True,
            planFile=name,
        )
        self.connection.call(CLIENT_DATANODE, "submitDiskBalancerPlan", request, pb.SubmitDiskBalancerPlanResponseProto)

    def cancel(self, work: Work) -> None:
        request = pb.CancelPlanRequestProto(planID=work.id)
        self.connection.call(
            CLIENT_DATANODE, "cancelDiskBalancerPlan", request, pb.CancelPlanResponseProto, timeout_s=CANCEL_S
        )


@contextmanager
def mover(datanode: Instance) -> Iterator[Mover]:
    """That of a DataNode."""
    with connections.rpc(datanode, datanode.settings.ipc_port, timeout_s=CALL_S) as connection:
        yield Mover(connection)
