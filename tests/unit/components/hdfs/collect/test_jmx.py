"""JMX attributes and status pages in the formats of several Hadoop versions."""

from __future__ import annotations

import json
from datetime import UTC, datetime
from typing import Any

import pytest

from bdops.components.hdfs.collect import parse
from bdops.components.hdfs.collect.collector import read_router, starting_state
from bdops.components.hdfs.settings import Settings
from bdops.components.hdfs.state import Leaving, NameNodeState
from bdops.transport.hadoop.http import HttpServer
from tests.support.servers import Handler, answers, serving


def jmx(**bean: Any) -> Handler:
    body = json.dumps({"beans": [bean]})
    return answers(f"HTTP/1.1 200 OK\r\nContent-Length: {len(body)}\r\nConnection: close\r\n\r\n{body}")


@pytest.mark.parametrize(
    "reporters",
    [
        {"ReportingNodes": ["10.0.1.1:50075", "10.0.4.1:50075"]},
        {
            "SlowPeerLatencyWithReportingNodes": [
                {"ReportingNode": f"10.0.{n}.1:9864", "ReportedLatency": 812.5} for n in (1, 4)
            ]
        },
    ],
    ids=["2.9 to 3.3", "3.4"],
)
def test_slow_peers_and_disks(reporters: dict[str, Any]) -> None:
    peer = {"SlowNode": "10.0.2.1:9864", **reporters}
    disk = {"SlowDiskID": "10.0.4.1:9867:/data3/dn", "Latencies": {"READ": None, "WRITE": 350.0}}
    slow = parse.slow_servers({"SlowPeersReport": json.dumps([peer]), "SlowDisksReport": json.dumps([disk])})
    assert [(s.address, s.disk) for s in slow or ()] == [("10.0.2.1", None), ("10.0.4.1", "/data3/dn")]


def test_disabled_slow_node_reports_differ_from_empty_ones() -> None:
    assert parse.slow_servers({"SlowPeersReport": None}) is None
    assert parse.slow_servers({"SlowPeersReport": "[]", "SlowDisksReport": None}) == ()


def test_the_progress_of_a_decommission() -> None:
    node = {"xferaddr": "10.0.1.1:9866", "lastContact": 1}
    progress = {
        "underReplicatedBlocks": 64,
        "decommissionOnlyReplicas": 3,
        "underReplicateInOpenFiles": 1,
        "decommissionDuration": 5000,
    }
    nodes = parse.live_nodes({"LiveNodes": json.dumps({"n1": node}), "DecomNodes": json.dumps({"n1": node | progress})})
    assert nodes["10.0.1.1:9866"].leaving == Leaving(low_redundancy=64, only_copies=3, open_files=1, for_s=5.0)


@pytest.mark.parametrize("suffix", [" (will try to re-sync on next segment)", ""])
def test_a_journalnode_that_was_never_written_to_is_out_of_sync(suffix: str) -> None:
    stream = (
        "Writing segment beginning at txid 1325. \n10.0.1.1:8485 (Written txid 1356), "
        f"10.0.3.1:8485 (Written txid 0 (never written{suffix})"
    )
    streams = parse.journal_streams({"NameJournalStatus": json.dumps([{"manager": "QJM", "stream": stream}])})
    assert [s.out_of_sync for s in streams] == [False, True]


def test_the_age_of_the_last_loaded_edits() -> None:
    assert (parse.edits_age_s({"MillisSinceLastLoadedEdits": 62_500}), parse.edits_age_s({})) == (62.5, None)


def test_pending_replications_under_their_hadoop_2_name() -> None:
    assert (
        parse.pending({"PendingReplicationBlocks": 3, "PendingDeletionBlocks": 1, "BlocksTotal": 9}).reconstruction == 3
    )


def test_the_start_of_a_rolling_upgrade() -> None:
    upgrade = parse.rolling_upgrade({"RollingUpgradeStatus": {"finalizeTime": 0, "startTime": 1_488_358_800_000}})
    assert (upgrade.under_way, upgrade.started_at) == (True, datetime(2017, 3, 1, 9, tzinfo=UTC))


def test_the_slowest_rpc_port_counts() -> None:
    service = {"name": "RpcActivityForPort8021", "RpcQueueTimeAvgTime": 0.2, "CallQueueLength": 0}
    clients = {"name": "RpcActivityForPort8020", "RpcQueueTimeAvgTime": 12_500.5, "CallQueueLength": 6400}
    assert parse.rpc_queue([service, clients]) == (12_500.5, 6400)


@pytest.mark.parametrize(("edits", "expected"), [(0.25, ("initializing", None)), (1.0, (None, "silent"))])
def test_a_namenode_with_only_its_web_port_open_is_running(edits: float, expected: tuple[str | None, ...]) -> None:
    page = jmx(
        LoadingFsImagePercentComplete=1.0, LoadingEditsPercentComplete=edits, HeapMemoryUsage={"used": 8, "max": 9}
    )
    with serving(page) as port, HttpServer("127.0.0.1", port, user="hdfs", timeout_s=5) as http:
        node = starting_state(NameNodeState(instance="nn1"), http)
    assert node
    assert (node.state, node.error_kind) == expected


def test_a_router_without_an_active_namenode_for_one_nameservice() -> None:
    namenodes = {
        "ns1-nn1": {"nameserviceId": "ns1", "state": "ACTIVE"},
        "ns1-nn2": {"nameserviceId": "ns1", "state": "STANDBY"},
        "ns2-nn1": {"nameserviceId": "ns2", "state": "EXPIRED"},
    }
    with serving(jmx(RouterStatus="RUNNING", Namenodes=json.dumps(namenodes))) as port:
        router = read_router(f"127.0.0.1:{port}", Settings(), 5)
    assert (router.status, router.without_active) == ("RUNNING", ("ns2",))
