"""Snapshots that nobody deletes, or that delete too much, as operators of Elasticsearch, OpenSearch and HDFS told of
them in public. What a report leaves out is healthy."""

from __future__ import annotations

import json
from dataclasses import replace
from datetime import timedelta
from functools import partial
from types import SimpleNamespace
from typing import Any
from urllib.parse import urlencode

import pytest

from bdops.components.es.client.http import Node
from bdops.components.es.collect import parse
from bdops.components.es.collect.lifecycle import lifecycle
from bdops.components.es.collect.policies import snapshot_schedules
from bdops.components.es.state import Disk, EsState, Lifecycle
from bdops.components.hdfs.client.webhdfs import WebFiles
from bdops.components.hdfs.collect.parse import NAMENODE_INFO
from bdops.components.hdfs.snapshots.deletion import why_oldest_alone
from bdops.components.hdfs.snapshots.repository import HdfsVault
from bdops.snapshots.planning import plan_prune
from bdops.snapshots.record import SnapshotRecord
from bdops.snapshots.retention import parse_keep
from bdops.transport.hadoop.http import HttpServer
from tests.field.test_es_stuck import NOW
from tests.field.test_reports_es_shards import hint
from tests.support.answers import check_of
from tests.support.es.states import WATERMARKS, cluster, copies
from tests.support.servers import http, serving
from tests.unit.components.es.test_es_client import instance
from tests.unit.components.es.test_es_states import assert_live_run_tells_as_much

RUNS = {"operation_mode": "RUNNING"}


def ms(days_ago: float) -> int:
    return int((NOW - timedelta(days=days_ago)).timestamp() * 1000)


def asked(metadata: dict[str, Any], answers: dict[str, Any]) -> EsState:
    """A cluster with what a small server tells of its policies, by the last part of a path; it knows no other."""
    read = parse.cluster_state({"cluster_uuid": "u", "nodes": {}, "metadata": metadata})
    with serving(http({word: json.dumps(body) for word, body in answers.items()})) as port:
        schedules = snapshot_schedules(Node(instance(port)), read, lambda: 5.0)
    state = cluster(
        lifecycle=Lifecycle(indices=read.lifecycle.indices, snapshots=read.lifecycle.snapshots, schedules=schedules)
    )
    assert_live_run_tells_as_much(state)
    return state


def test_a_full_repository_is_told_by_the_last_cause() -> None:
    """The outer words are only that the snapshot could not be made. To delete one needs room, too.

    https://github.com/elastic/elasticsearch/issues/67790
    """
    thrown = {"type": "repository_exception", "reason": "[backup] cannot create snapshot"}
    cause = {"type": "i_o_exception", "reason": "No space left on device"}
    for details in (json.dumps({**thrown, "caused_by": cause}), json.dumps({**thrown, "caused_by": cause})[:-2]):
        policy = {"last_success": {"time": ms(4)}, "last_failure": {"time": ms(0.5), "details": details}}
        found = lifecycle(
            {"index_lifecycle": RUNS, "snapshot_lifecycle": {**RUNS, "policies": {"nightly": policy}}}, NOW
        )
        assert hint(cluster(lifecycle=found), "ES_LIFECYCLE").startswith(
            "make room on the filesystem of the repository"
        )


def test_a_policy_that_never_deletes_is_told() -> None:
    """The nightly snapshot ran whenever Elasticsearch wanted to delete: their number grew, and all checks were OK.

    https://github.com/elastic/elasticsearch/issues/55199, https://github.com/elastic/elasticsearch/issues/51315
    """
    policy = {"policy": {"repository": "s3", "retention": {"expire_after": "30d", "min_count": 3}}}
    metadata = {"index_lifecycle": RUNS, "snapshot_lifecycle": {**RUNS, "policies": {"nightly": policy}}}

    def taken(*days: int) -> dict[str, Any]:
        every = [{"snapshot": f"n-{d}", "state": "SUCCESS", "start_time_in_millis": ms(d)} for d in days]
        return {"*": {"snapshots": every}}

    said = check_of(asked(metadata, taken(400, 399, 398, 397)), "ES_LIFECYCLE")
    assert "deletes no old snapshots: n-400" in said.summary
    assert "_execute_retention" in (said.hint or "")
    assert check_of(asked(metadata, taken(400, 399, 398)), "ES_LIFECYCLE").severity.name == "OK"
    assert check_of(asked(metadata, {}), "ES_LIFECYCLE").severity.name == "OK", "before 7.16"
    assert "take a snapshot first" in (said.hint or "")
    del policy["policy"]["retention"]["min_count"]
    assert check_of(asked(metadata, taken(400)), "ES_LIFECYCLE").severity.name == "OK", "the only good one"


def test_policies_of_opensearch_that_fail_are_told() -> None:
    """Four policies neither took nor deleted snapshots, and no reason was shown.

    https://github.com/opensearch-project/index-management/issues/1077
    """
    failed = {"latest_execution": {"status": "FAILED", "info": {}}}
    why = {"message": "[2023-05-02T20:15:01Z]: Caught exception.", "cause": "[2023-05-02T20:15:01Z]: Access Denied"}
    denied = {"latest_execution": {"status": "FAILED", "info": why}}
    good = {"latest_execution": {"status": "SUCCESS"}}

    def said(**policy: Any) -> Any:
        answer = {"policies": [{"name": "daily", **policy, "enabled": True}]}
        return check_of(asked({}, {"_explain": answer}), "ES_LIFECYCLE")

    assert "rights of who made the policy" in (said(creation=failed, deletion=good).hint or "")
    assert "deletes no old snapshots: no reason given" in said(creation=good, deletion=failed).summary
    assert "too few rights" in (said(creation=denied).hint or "")
    assert said(creation=good, deletion=good).severity.name == "OK"


def test_a_node_that_is_drained_is_no_room_for_others() -> None:
    """https://github.com/zalando-incubator/es-operator/issues/260"""
    state = cluster(("n1", "n2"), copies("a", 0, ["n1", "n2"]))
    full = Disk(path="/data", total_bytes=1000, available_bytes=120)
    servers = tuple(replace(s, disks=(full,)) if s.name == "n2" else s for s in state.servers or ())
    assert "n1 has room" in hint(replace(state, servers=servers), "ES_DISK")
    drained = {**WATERMARKS, "cluster.routing.allocation.exclude._name": "n1"}
    settings = replace(state.settings, persistent=drained) if state.settings else None
    assert "n1 has room" not in hint(replace(state, servers=servers, settings=settings), "ES_DISK")


# HDFS


@pytest.mark.parametrize(
    ("versions", "safe"),
    [
        (["2.7.3"], False),
        (["3.2.1-amzn-7"], False),
        (["3.0.0-cdh6.3.2"], False),
        (["3.1.1.3.1.4.0-315"], False),
        (["3.3.6", "3.3.0"], False),
        ([], False),
        (["2.10.1"], True),
        (["3.2.4"], True),
        (["3.3.6"], True),
        (["3.1.1.7.1.7.0-551"], True),
        (["3.4.1"], True),
    ],
)
def test_versions_that_lose_live_files_with_a_snapshot(versions: list[str], safe: bool) -> None:
    """A directory was moved between two snapshots; a later one was deleted, and files that live with it (TSB-2020-432).

    https://www.fatalerrors.org/a/hdfs-namenode-fsimage-file-corrupt-what-to-do.html
    """
    assert (why_oldest_alone(versions) is None) is safe


def test_the_version_that_counts_is_the_namenodes() -> None:
    """They tell none of DataNodes before Hadoop 3.5 (HDFS-17331): where it is not known, snapshots stay for ever."""
    told = json.dumps({"beans": [{"SoftwareVersion": "3.3.6"}]})
    unversioned: Any = SimpleNamespace(on_active=lambda call: [""])
    with serving(http({f"jmx?{urlencode({'qry': NAMENODE_INFO})}": told})) as port:
        web = WebFiles((partial(HttpServer, "127.0.0.1", port, user="hdfs", timeout_s=5),), "hdfs")
        assert HdfsVault("/data", unversioned, web, "/.bdops").deletion_order_constraint() is None


@pytest.mark.parametrize(("why", "going"), [(None, [2, 3, 5, 6]), ("may delete live files", [5, 6])])
def test_there_only_those_go_that_are_older_than_all_that_stay(why: str | None, going: list[int]) -> None:
    """Snapshots of 1 to 6 days ago; the one of 4 days ago is held."""
    known = tuple(
        SnapshotRecord(
            id=str(days),
            destination="/data",
            what=("/data",),
            taken_at=NOW - timedelta(days=days),
            status="complete",
            by="bdops",
            hold="audit" if days == 4 else None,
        )
        for days in range(1, 7)
    )
    vault: Any = SimpleNamespace(
        records=lambda: known,
        gone=lambda records: {},
        deletion_order_constraint=lambda: why,
        census=lambda records: {},
        confirm=lambda record: None,
        restore_tests=lambda reliances, at: (),
    )
    found = plan_prune(vault, "prod", parse_keep("1d"), min_good=1, match="*", forget_deleted=False)
    assert sorted(int(f.snapshot.id) for f in found.fates if not f.stays) == going
