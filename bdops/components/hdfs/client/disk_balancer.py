"""The client of a DataNode's disk balancer (HDFS-1312). It makes the same calls as `hdfs diskbalancer`."""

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
"""A DataNode responds when the current block is copied, after at most 20 s."""
IN_PROGRESS = 1
"""This is DiskBalancerWorkStatus.Result.PLAN_UNDER_PROGRESS."""
_STEP = "org.apache.hadoop.hdfs.server.diskbalancer.planner.MoveStep"


@dataclass(frozen=True, slots=True, kw_only=True)
class PlanStatus:
    """The last plan that a DataNode received since its start.

    `name` is chosen by the sender, and empty without a plan.
    """

    id: str
    name: str
    running: bool
    copied_bytes: int = 0
    error: str | None = None


def plan_text(datanode_id: str, move: VolumeMove, bytes_per_s: int, now_s: float) -> str:
    """Return a NodePlan with one move, because a DataNode cancels only the current move of a longer plan."""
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


def why_unavailable(error: RemoteError) -> str | None:
    """Explain an error that means that the disk balancer is absent or disabled. Return None for other errors."""
    if error.is_unknown_method:
        return "the disk balancer needs Hadoop 3"
    if "not enabled" in error.text:
        return "its disk balancer is disabled. Set dfs.disk.balancer.enabled=true, then run `bdops hdfs restart`"
    return None


@dataclass(frozen=True, slots=True)
class DiskBalancerClient:
    """Calls raise Unreachable, NotAuthorised or RemoteError."""

    connection: Connection

    def paths(self) -> dict[str, str]:
        """Return the directory of each volume by its ID."""
        request = pb.DiskBalancerSettingRequestProto(key="DiskBalancerVolumeName")
        response = self.connection.call(
            CLIENT_DATANODE, "getDiskBalancerSetting", request, pb.DiskBalancerSettingResponseProto
        )
        return {uuid: path.rstrip("/") for uuid, path in json.loads(response.value).items()}

    def work(self) -> PlanStatus:
        request = pb.QueryPlanStatusRequestProto()
        response = self.connection.call(
            CLIENT_DATANODE, "queryDiskBalancerPlan", request, pb.QueryPlanStatusResponseProto
        )
        items = [entry["workItem"] for entry in json.loads(response.currentStatus or "[]")]
        return PlanStatus(
            id=response.planID,
            name=response.planFile,
            running=response.result == IN_PROGRESS,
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

    def cancel(self, work: PlanStatus) -> None:
        request = pb.CancelPlanRequestProto(planID=work.id)
        self.connection.call(
            CLIENT_DATANODE, "cancelDiskBalancerPlan", request, pb.CancelPlanResponseProto, timeout_s=CANCEL_S
        )


@contextmanager
def open_disk_balancer(datanode: Instance) -> Iterator[DiskBalancerClient]:
    with connections.rpc(datanode, datanode.settings.ipc_port, timeout_s=CALL_S) as connection:
        yield DiskBalancerClient(connection)
