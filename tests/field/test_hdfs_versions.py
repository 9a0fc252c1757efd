"""HDFS of older versions, whose answers lack what Hadoop 3.5 tells. Seen on servers of 2.10.2, 3.3.6 and 3.4.1."""

from __future__ import annotations

import json
from datetime import datetime
from io import BytesIO
from typing import Any

import pytest
from google.protobuf.message import Message

from bdops.collect.parallel import describe_error
from bdops.components.hdfs.client.namenode import BlockStats, DataNodeReport, NameNode
from bdops.components.hdfs.collect import parse
from bdops.components.hdfs.collect.active_namenode import datanode_state
from bdops.components.hdfs.gates.stop import gate_facts
from bdops.components.hdfs.proto import hdfs_pb2 as pb
from bdops.components.hdfs.snapshots.calls import snapshots_of
from bdops.components.hdfs.state import HdfsState
from bdops.core.gate import evaluate
from bdops.transport.hadoop.proto import ipc_pb2 as ipc
from bdops.transport.hadoop.rpc import Connection
from tests.support.hdfs.servers import error, hadoop
from tests.support.servers import serving
from tests.unit.components.hdfs.test_states import state_of

LIVE_NODES_OF_3_3 = {
    "node1:9866": {
        "infoAddr": "10.0.1.1:9864", "xferaddr": "10.0.1.1:9866", "lastContact": 2, "adminState": "In Service",
        "numBlocks": 95, "version": "3.3.6", "volfails": 1, "failedStorageIDs": ["/data/2"], "lastBlockReport": 5,
    }
}  # fmt: skip


class Answers:
    """A NameNode that knows some calls, and says of the others what an old one says."""

    def __init__(self, **known: Message) -> None:
        self.known = known
        self.asked: list[str] = []

    def __call__(self, header: ipc.RequestHeaderProto, _: BytesIO) -> Any:
        self.asked.append(header.methodName)
        unknown = error("org.apache.hadoop.ipc.RpcNoSuchMethodException", f"Unknown method {header.methodName} called")
        return self.known.get(header.methodName, unknown)


def connection(port: int) -> Connection:
    return Connection("127.0.0.1", port, user="tester", timeout_s=5)


def test_datanodes_are_known_without_their_uuids_in_jmx() -> None:
    facts = parse.live_nodes({"LiveNodes": json.dumps(LIVE_NODES_OF_3_3)})
    report = DataNodeReport(
        address="10.0.1.1", hostname="node1", uuid="u-1", data_port=9866, ipc_port=9867, http_port=9864, rack="/r1",
        admin_state="normal", capacity_bytes=1, used_bytes=0, remaining_bytes=1, blocks=95,
        last_contact_ms=1, last_block_report_ms=1, version="3.3.6",
    )  # fmt: skip
    found = datanode_state(report, facts["10.0.1.1:9866"], 5000, live=True)
    assert (found.contact_age_s, found.failed_volumes) == (2.0, ("/data/2",))


def test_hadoop_2_counts_blocks_by_another_call_and_has_no_groups() -> None:
    old = Answers(
        getFsStats=pb.GetFsStatsResponseProto(
            capacity=9, used=1, remaining=8, under_replicated=7, corrupt_blocks=2, missing_blocks=1
        )
    )
    with serving(hadoop(old)) as port, connection(port) as one:
        assert NameNode(one).replicated_blocks() == BlockStats(low_redundancy=7, corrupt=2, missing=1)
        assert NameNode(one).ec_block_groups() is None


def test_what_an_older_namenode_does_not_count_is_not_zero() -> None:
    counts = pb.GetFsReplicatedBlockStatsResponseProto(
        low_redundancy=7,
        corrupt_blocks=0,
        missing_blocks=0,
        missing_repl_one_blocks=0,
        blocks_in_future=0,
        pending_deletion_blocks=0,
    )
    with serving(hadoop(Answers(getFsReplicatedBlockStats=counts))) as port, connection(port) as one:
        found = NameNode(one).replicated_blocks()
    assert (found.highest_priority, found.badly_distributed) == (None, None)


def test_hadoop_2_names_the_copies_on_their_way_otherwise() -> None:
    state = {"PendingReplicationBlocks": 3, "PendingDeletionBlocks": 1, "BlocksTotal": 9}
    assert parse.pending(state).reconstruction == 3


def test_snapshots_are_listed_as_directories_before_hadoop_3_4() -> None:
    one_day = 1_700_000_000_000
    snapshot = pb.HdfsFileStatusProto(
        fileType=pb.HdfsFileStatusProto.IS_DIR,
        path=b"nightly",
        length=0,
        permission=pb.FsPermissionProto(perm=0o755),
        owner="hdfs",
        group="hdfs",
        modification_time=one_day,
    )
    listing = pb.GetListingResponseProto(
        dirList=pb.DirectoryListingProto(partialListing=[snapshot], remainingEntries=0)
    )
    with serving(hadoop(Answers(getListing=listing))) as port, connection(port) as client:
        (found,) = snapshots_of(NameNode(client), "/data")
    assert (found.name, found.taken_at) == ("nightly", datetime.fromtimestamp(one_day / 1000, found.taken_at.tzinfo))


def test_a_fact_that_an_answer_lacks_is_told_in_words() -> None:
    assert describe_error(KeyError("uuid")).startswith("the server's answer has no 'uuid'")


def counted(low: int, on_one_rack: int | None, tmp_path: Any) -> HdfsState:
    return state_of(
        {
            "replicated_blocks.badly_distributed": None,
            "replicated_blocks.highest_priority": None,
            "replicated_blocks.low_redundancy": low,
            "survey.on_one_rack": on_one_rack,
        },
        tmp_path,
    )


@pytest.mark.parametrize(
    ("low", "on_one_rack", "one", "rack"),
    [
        (0, 0, "ok", "ok"),  # blocks on too few racks count as blocks of low redundancy
        (2, 2, "ok", "refuse"),  # these are they: a rack may be all that they have
        (2, None, "unknown", "unknown"),
    ],
)
def test_racks_prove_nothing_while_blocks_may_be_on_one(
    low: int, on_one_rack: int | None, one: str, rack: str, tmp_path: Any
) -> None:
    """The count of such blocks is new in Hadoop 3.4; "not told" was taken for "none", and both DataNodes let go."""
    facts = gate_facts(counted(low, on_one_rack, tmp_path))
    assert evaluate(facts, ["prod/hdfs/node3/datanode"]).verdict.value == one
    assert evaluate(facts, ["prod/hdfs/node3/datanode", "prod/hdfs/node4/datanode"]).verdict.value == rack
