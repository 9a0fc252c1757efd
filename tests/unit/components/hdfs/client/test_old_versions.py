"""NameNodes that lack newer calls and fields."""

from __future__ import annotations

from collections.abc import Iterator
from contextlib import contextmanager
from datetime import UTC, datetime

from google.protobuf.message import Message

from bdops.components.hdfs.client.namenode import BlockStats, NameNode
from bdops.components.hdfs.proto import hdfs_pb2 as pb
from bdops.components.hdfs.snapshots.calls import list_snapshots
from bdops.transport.hadoop.rpc import Connection
from tests.support.hdfs.servers import error, hadoop
from tests.support.servers import serving


@contextmanager
def namenode_with(**responses: Message) -> Iterator[NameNode]:
    """Connect to a server that knows only these methods."""
    unknown = "org.apache.hadoop.ipc.RpcNoSuchMethodException"
    server = hadoop(lambda header, _: responses.get(header.methodName, error(unknown, "Unknown method called")))
    with serving(server) as port, Connection("127.0.0.1", port, user="tester", timeout_s=5) as connection:
        yield NameNode(connection)


def test_hadoop_2_counts_blocks_with_another_call_and_has_no_groups() -> None:
    stats = pb.GetFsStatsResponseProto(
        capacity=9, used=1, remaining=8, under_replicated=7, corrupt_blocks=2, missing_blocks=1
    )
    with namenode_with(getFsStats=stats) as namenode:
        assert namenode.replicated_blocks() == BlockStats(low_redundancy=7, corrupt=2, missing=1)
        assert namenode.ec_block_groups() is None


def test_an_absent_counter_is_unknown_rather_than_zero() -> None:
    stats = pb.GetFsReplicatedBlockStatsResponseProto(
        low_redundancy=7,
        corrupt_blocks=0,
        missing_blocks=0,
        missing_repl_one_blocks=0,
        blocks_in_future=0,
        pending_deletion_blocks=0,
    )
    with namenode_with(getFsReplicatedBlockStats=stats) as namenode:
        counts = namenode.replicated_blocks()
    assert (counts.highest_priority, counts.badly_distributed) == (None, None)


def test_snapshots_are_listed_as_directories_before_hadoop_3_4() -> None:
    entry = pb.HdfsFileStatusProto(
        fileType=pb.HdfsFileStatusProto.IS_DIR,
        path=b"nightly",
        length=0,
        permission=pb.FsPermissionProto(perm=0o755),
        owner="hdfs",
        group="hdfs",
        modification_time=1_700_000_000_000,
    )
    listing = pb.GetListingResponseProto(dirList=pb.DirectoryListingProto(partialListing=[entry], remainingEntries=0))
    with namenode_with(getListing=listing) as namenode:
        (snapshot,) = list_snapshots(namenode, "/data")
    assert (snapshot.name, snapshot.taken_at) == ("nightly", datetime.fromtimestamp(1_700_000_000, UTC))
