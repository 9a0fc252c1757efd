"""HDFS clusters in trouble as operators described them in public; what a report leaves out is healthy."""

from __future__ import annotations

import json
from dataclasses import replace
from datetime import timedelta
from pathlib import Path

import pytest

from bdops.checks.model import Severity
from bdops.components.hdfs.client.namenode import _report
from bdops.components.hdfs.collect import parse
from bdops.components.hdfs.collect.active_namenode import datanode_state
from bdops.components.hdfs.facts.versions import slows_with_age
from bdops.components.hdfs.proto import hdfs_pb2 as pb
from bdops.components.hdfs.snapshots.hadoop_command import for_quota
from bdops.components.hdfs.state import DirectorySnapshots, HdfsState
from bdops.core.gate import Permission
from tests.field import test_reports_hdfs_datanodes as by_datanodes
from tests.field import test_reports_hdfs_namenodes as by_namenodes
from tests.field.test_reports_hdfs_datanodes import TB, cluster, with_datanode
from tests.field.test_reports_hdfs_namenodes import NOBODY_ACTIVE, gone, state_of
from tests.support.answers import check_of


def test_journalnodes_that_were_restarted_all_at_once(tmp_path: Path) -> None:
    """One was ahead, and the others could not copy from it: no NameNode came up. Only full disks were spoken of.

    https://github.com/TOSIT-IO/tdp-collection/issues/509
    """
    last = {"journalnodes.0.last_txid": 971451, "journalnodes.1.last_txid": 971443, "journalnodes.2.last_txid": 971443}
    ended = {**NOBODY_ACTIVE, "datanodes": None, "namenodes.0": gone(1), "namenodes.1": gone(2)}
    state = state_of({**ended, **last}, tmp_path)
    assert "the JournalNodes differ, see HDFS_JOURNAL_QUORUM" in (check_of(state, "HDFS_ACTIVE_NAMENODE").hint or "")
    found = check_of(state, "HDFS_JOURNAL_QUORUM")
    assert [f.object for f in found.objects] == ["prod/hdfs/node2/journalnode", "prod/hdfs/node3/journalnode"]
    assert "Empty none of them" in (found.hint or "")
    both = ("node1/journalnode", "node2/journalnode")
    assert by_namenodes.can_stop(state_of({}, tmp_path), *both).verdict is Permission.REFUSE


@pytest.mark.parametrize("tail", [" (will try to re-sync on next segment)", ""])
def test_a_journalnode_that_was_never_written_to_is_in_the_settings(tail: str, tmp_path: Path) -> None:
    """Its directory was empty when the NameNode became active. The advice was to change the NameNodes' settings, and to
    restart them, with no JournalNode to spare.

    https://github.com/mattshma/bigdata/issues/45
    """
    wrote = "10.0.1.1:8485 (Written txid 1356), 10.0.2.1:8485 (Written txid 1356)"
    stream = f"Writing segment beginning at txid 1325. \n{wrote}, 10.0.3.1:8485 (Written txid 0 (never written{tail})"
    streams = parse.journal_streams({"NameJournalStatus": json.dumps([{"manager": "QJM", "stream": stream}])})
    assert [s.out_of_sync for s in streams] == [False, False, True]
    state = replace(state_of({}, tmp_path), journal_streams=streams)
    found = check_of(state, "HDFS_JOURNAL_QUORUM")
    assert found.summary == "2 of 3 JournalNodes take edits; the next failure stops the NameNodes"
    assert [f.object for f in found.objects] == ["prod/hdfs/node3/journalnode"]
    assert "shared.edits.dir" not in (found.hint or "")
    assert "-rollEdits" in (found.hint or "")


FUTURE = (
    "Safe mode is ON. The reported blocks 1526116 needs additional 395902425 blocks to reach the threshold 0.9990 of "
    "total blocks 397826363. Name node detected blocks with generation stamps in future. Exiting safe mode will cause "
    "loss of 7141 byte(s)."
)


def test_newer_blocks_may_be_those_of_a_former_cluster() -> None:
    """DataNodes of a cluster that was given up still ran, and reported to the new one's NameNode.

    https://github.com/linkedin/dynamometer/issues/81
    """
    healthy = cluster(4)
    active, *others = healthy.namenodes or ()
    held = replace(active, safe_mode=True, safe_mode_reason=FUTURE)
    state = replace(healthy, namenodes=(held, *others))
    hint = check_of(state, "HDFS_SAFE_MODE").hint or ""
    assert hint.startswith("do not force it to end")
    assert "former cluster" not in hint
    zombie = replace((healthy.datanodes or ())[0], hostname="old-77", address="10.9.9.9", uuid="u-x")
    state = replace(state, datanodes=(zombie, *(healthy.datanodes or ())))
    hint = check_of(state, "HDFS_SAFE_MODE").hint or ""
    assert "see whose DataNodes old-77:9866 are" in hint
    assert "restart the NameNode" in hint


def with_transfers(state: HdfsState, *counts: int | None) -> HdfsState:
    datanodes = zip(state.datanodes or (), counts, strict=True)
    return replace(state, datanodes=tuple(replace(d, transfers=count) for d, count in datanodes))


def test_datanodes_that_refuse_clients_for_want_of_threads() -> None:
    """HBase had 23,000 regions, and its servers ended: no new block could be written. All checks were OK.

    https://www.besthub.dev/articles/postmortem-analysis-of-a-10-node-hbase-cluster-outage-and-mitigation-measures-608cebb230c1
    """
    node = pb.DatanodeIDProto(ipAddr="10.0.3.1", hostName="dn-1", datanodeUuid="u", xferPort=1, infoPort=2, ipcPort=3)
    info = pb.DatanodeInfoProto(id=node, xceiverCount=4097)
    told = _report(pb.DatanodeStorageReportProto(datanodeInfo=info))
    assert datanode_state(told, None, 0.0, live=True).transfers == 4097
    found = check_of(with_transfers(cluster(4), 4097, 4090, 4096, 3900), "HDFS_DATANODE_BUSY")
    assert (found.severity, len(found.objects)) == (Severity.WARNING, 4)
    assert "dfs.datanode.max.transfer.threads" in (found.hint or "")
    assert check_of(with_transfers(cluster(4), 900, 40, 700, 300), "HDFS_DATANODE_BUSY").severity is Severity.OK
    assert check_of(with_transfers(cluster(4), 900, 12, 9, 20), "HDFS_DATANODE_BUSY").severity is Severity.OK
    assert check_of(with_transfers(cluster(2), None, None), "HDFS_DATANODE_BUSY").severity is Severity.UNKNOWN


def test_a_datanode_whose_threads_hang_is_restarted() -> None:
    """After some days its threads only used the processor. To the NameNode it was as live as the others.

    https://community.cloudera.com/t5/Support-Questions/DataXceiver-threads-stuck-with-high-CPU-usage/m-p/412112/highlight/true
    """
    state = with_datanode(with_transfers(cluster(4), 12, 700, 9, 20), 2, version="3.1.1")
    found = check_of(state, "HDFS_DATANODE_BUSY")
    assert [f.object for f in found.objects] == ["batch/hdfs/dn-2/datanode"]
    assert "`jstack PID` on batch/hdfs/dn-2/datanode" in (found.hint or "")
    assert "Hadoop 3.1.1 may get slower the longer it runs" in (found.hint or "")


def test_a_namenode_that_gets_slower_every_week() -> None:
    """After four weeks deletes held up all calls, and a restart cured it. The advice was to look for who asks so much.

    https://issues-test.apache.org/jira/browse/HDFS-15131
    """
    healthy = cluster(4)
    active, *others = healthy.namenodes or ()
    slow = replace(active, rpc_wait_ms=4000.0, version="3.1.1", started_at=healthy.taken_at - timedelta(days=28))
    hint = check_of(replace(healthy, namenodes=(slow, *others)), "HDFS_RPC_QUEUE").hint or ""
    assert f"Restart the standby, fail over to it, then restart {active.instance}" in hint
    young = replace(slow, started_at=healthy.taken_at - timedelta(days=1))
    assert "Restart" not in (check_of(replace(healthy, namenodes=(young, *others)), "HDFS_RPC_QUEUE").hint or "")
    versions = ("2.10.1", "3.0.0-cdh6.3.2", "3.1.1.3.1.4.0-315", "3.2.2", "3.2.3", "3.3.1", "3.3.2", "3.4.0", None)
    assert [v for v in versions if slows_with_age(v)] == [versions[n] for n in (1, 2, 3, 5)]


def test_one_namenode_and_nobody_who_makes_checkpoints() -> None:
    """EMR with one master has no SecondaryNameNode: edits filled the disk. The advice was to read that one's log.

    https://sidgarg-exp.medium.com/how-to-solve-the-issue-of-full-disk-utilization-in-hdfs-namenode-c8d7dc02d3da
    """
    healthy = cluster(4)
    active = (healthy.namenodes or ())[0]
    alone = replace(active, last_txid=400_000_000, checkpoint_txid=0, checkpoint_at=healthy.taken_at - timedelta(300))
    hint = check_of(replace(healthy, namenodes=(alone,)), "HDFS_CHECKPOINT_AGE").hint or ""
    assert "If there is none: `hdfs dfsadmin -safemode enter`, `-saveNamespace`" in hint
    assert "Do not restart the NameNode before: it would have to read 400000000 transactions again" in hint


def test_a_restore_that_a_quota_ends_is_not_just_tried_again() -> None:
    """A small file did not fit into an empty directory with 200 MB: its block counts whole, three times.

    http://www.michael-noll.com/blog/2011/03/28/hadoop-space-quotas-hdfs-block-size-replication-and-small-files/
    """
    said = "cp: The DiskSpace quota of /user/jsmith is exceeded: quota=209715200 diskspace consumed=384.0m"
    hint = for_quota([said], "/user/jsmith") or ""
    assert "`hdfs dfs -count -q -h /user/jsmith`" in hint
    assert hint.index("-setSpaceQuota") < hint.index("jobs resume")
    assert for_quota(["cp: Connection refused"], "/user/jsmith") is None


def test_a_datanode_that_ended_over_one_disk() -> None:
    """It stops with the first disk that fails, unless it is told to go on. What the NameNode tells is right.

    https://www.ghostar.org/2014/10/improving-hadoop-datanode-disk-fault-tolerance/
    """
    state = with_datanode(cluster(12), 2, live=False, contact_age_s=900.0, probe="nothing listens on port 9867")
    found = check_of(state, "HDFS_DATANODE_DEAD")
    assert (found.severity, [f.object for f in found.objects]) == (Severity.WARNING, ["batch/hdfs/dn-2/datanode"])
    assert (found.hint or "").startswith("look at the process and its log")
    assert by_datanodes.can_stop(state, "dn-2").verdict is Permission.OK


def test_snapshots_that_no_policy_deletes_any_more() -> None:
    """Their policy was changed, and they stayed: deleting files gave no room.

    https://docs.cloudera.com/cdp-private-cloud-base/7.1.3/replication-manager/topics/rm-dc-orphaned-snapshots.html
    """
    left = (
        DirectorySnapshots(path="/apps/hive", snapshots=400, limit=65536),
        DirectorySnapshots(path="/new", limit=65536),
    )
    full = cluster(4, backups=left)
    datanodes = tuple(replace(d, used_bytes=9 * TB, remaining_bytes=TB) for d in full.datanodes or ())
    hint = check_of(replace(full, datanodes=datanodes), "HDFS_CAPACITY").hint or ""
    assert "below /apps/hive deleted files take room until the last snapshot" in hint
    assert "/new" not in hint


def test_a_datanode_that_ended_with_a_load_below_zero() -> None:
    """Seen in the lab after `shutdownDatanode upgrade`, on Hadoop 3.5. The check said "4294967293 threads"."""
    node = pb.DatanodeIDProto(ipAddr="10.0.3.1", hostName="dn-1", datanodeUuid="u", xferPort=1, infoPort=2, ipcPort=3)
    told = _report(pb.DatanodeStorageReportProto(datanodeInfo=pb.DatanodeInfoProto(id=node, xceiverCount=2**32 - 3)))
    assert told.transfers == -3
    found = check_of(with_transfers(cluster(4), -3, 2, 2, 2), "HDFS_DATANODE_BUSY")
    assert (found.severity, len(found.objects)) == (Severity.WARNING, 1)
    assert "3 of the 3 others" in found.objects[0].detail
    assert "bdops hdfs start" in (found.hint or "")


@pytest.mark.parametrize("counts", [(-3, 9, 9, 9, 9, 9), (-300, 100, 100, 100), (-900, 100, 100, 100)])
def test_a_load_below_zero_that_keeps_blocks_from_nobody(counts: tuple[int, ...]) -> None:
    """The others are below twice the average; or that is not above 0, and the NameNode does not look at loads."""
    assert check_of(with_transfers(cluster(len(counts)), *counts), "HDFS_DATANODE_BUSY").severity is Severity.OK
