"""What Elasticsearch and OpenSearch refuse to take, to start or to go on with, as operators told of it in public.

What a report leaves out is healthy.
"""

from __future__ import annotations

import json
from dataclasses import replace
from datetime import UTC, datetime, timedelta
from typing import Any

from bdops.checks.model import CheckResult, Severity
from bdops.components.es.collect import parse
from bdops.components.es.collect.lifecycle import ism_policies, lifecycle, unmanaged_indices
from bdops.components.es.collect.schedules import retentions, undeleted
from bdops.components.es.log_lines import LOG_RULES
from bdops.components.es.state import (
    Breaker,
    ClusterSettings,
    Disk,
    Follower,
    Index,
    Repository,
    RunningSnapshot,
    ShardSize,
    Snapshot,
)
from bdops.logs.matcher import explain
from tests.field.test_reports_es_shards import explained, hint, without_node
from tests.support.answers import check_of, checks_of
from tests.support.es.states import WATERMARKS, cluster, copies

NOW = datetime(2026, 11, 25, tzinfo=UTC)


def test_vectors_that_are_refused_are_told() -> None:
    """The cluster was green, and no document with a vector could be written.

    https://github.com/opensearch-project/k-NN/issues/1891
    """
    told = {"persistent": {"knn.circuit_breaker.triggered": "true"}, "transient": {}, "defaults": WATERMARKS}
    found = check_of(cluster(settings=parse.settings(told)), "ES_READ_ONLY_BLOCK")
    assert (found.severity, "documents with vectors are refused" in found.summary) == (Severity.CRITICAL, True)
    assert "knn.memory.circuit_breaker.limit" in (found.hint or "")
    told["persistent"]["knn.circuit_breaker.triggered"] = "false"
    assert check_of(cluster(settings=parse.settings(told)), "ES_READ_ONLY_BLOCK").severity is Severity.OK


def test_a_policy_that_keeps_more_snapshots_than_it_may_is_told() -> None:
    """It was to keep two. Elasticsearch deletes once a day, so more are there for some hours.

    https://github.com/elastic/elasticsearch/issues/55526
    """
    (kept,) = retentions({"nightly": {"policy": {"repository": "s3", "retention": {"max_count": 2}}}})
    assert kept.params["size"] == 3

    def said(*hours: float) -> str | None:
        taken = [(NOW - timedelta(hours=h)).timestamp() * 1000 for h in hours]
        every: list[dict[str, Any]] = [
            {"snapshot": f"n-{h}", "state": "SUCCESS", "start_time_in_millis": ms}
            for h, ms in zip(hours, taken, strict=True)
        ]
        return undeleted(kept, every, NOW)

    assert said(30, 29, 28) is None
    assert said(720, 1) is None
    assert "n-96 is 4 d old, and no more than 2 snapshots" in (said(96, 95, 94) or "")


def test_a_closed_index_that_does_not_start_is_opened() -> None:
    """It was closed while one of its nodes was away. To try again does not help.

    https://github.com/elastic/elasticsearch/issues/101031
    """
    why = "IllegalStateException[Maximum sequence number [7] from last commit does not match global checkpoint [6]]"
    failed = {"reason": "ALLOCATION_FAILED", "at": "2024-09-18T10:54:32.935Z", "failed_attempts": 5, "details": why}
    assert "`POST INDEX/_open`" in hint(cluster(shards=without_node("index1", [None, None], failed)))


def test_what_a_policy_waits_for_is_told() -> None:
    """For ten days it waited for a smaller index that nobody made any more.

    https://github.com/elastic/elasticsearch/issues/56062
    """
    told = json.dumps({"message": "Waiting for shrunk index to be created", "shrunk_index_exists": False})
    began_ms = str(int((NOW - timedelta(days=10)).timestamp() * 1000))
    at = {"action": "shrink", "step": "shrunk-shards-allocated", "action_time": began_ms, "step_info": told}
    found = lifecycle({"index_lifecycle": {"operation_mode": "RUNNING"}, "indices": {"logs-7": {"ilm": at}}}, NOW)
    said = check_of(cluster(lifecycle=found), "ES_LIFECYCLE")
    assert "Waiting for shrunk index" in said.objects[0].detail
    assert "`POST _ilm/move/logs-7`" in (said.hint or "")


def test_a_heap_of_32_gib_is_smaller_than_one_of_30() -> None:
    """https://github.com/elastic/elasticsearch/issues/19852"""
    state = cluster(shards=copies("a", 0, ["node1", "node2"]))

    def advice(gib: int) -> str:
        full = [
            replace(s, heap_used_bytes=int(0.96 * gib * 2**30), heap_max_bytes=gib * 2**30) for s in state.servers or ()
        ]
        return hint(replace(state, servers=tuple(full)), "ES_HEAP")

    assert "`-Xmx30g`" in advice(32)
    assert "`-Xmx30g`" not in advice(31)
    assert "`-Xmx30g`" not in advice(64)


def test_a_long_line_is_shown_where_it_tells_something() -> None:
    """https://github.com/wazuh/wazuh/issues/6395"""
    line = (
        f"[WARN ] Could not index event to Elasticsearch. {'x' * 300} mapper [port] cannot be changed from type [long]"
    )
    ((_, count, shown),) = explain([line], LOG_RULES)
    assert (count, "mapper [port]" in shown, len(shown) < 240) == (1, True, True)
    assert shown.startswith("[WARN ] Could not index event")


def test_whoever_finds_a_ransom_note_is_told() -> None:
    """All data were gone overnight, and the cluster was green.

    https://github.com/elastic/elasticsearch/issues/22635, https://github.com/elastic/elasticsearch/issues/29139
    """

    def found(name: str, docs: int = 1) -> CheckResult | None:
        state = cluster(["node1"], copies(name, 0, ["node1"]))
        sizes = (ShardSize(index=name, shard=0, node="node1", docs=docs, store_bytes=5000),)
        return checks_of(replace(state, sizes=sizes)).get("ES_INTRUDER")

    said = found("read_me")
    assert said
    assert (said.severity, "close ports 9200" in (said.hint or "")) == (Severity.CRITICAL, True)
    assert found("abcdefghij-meow")
    assert found("readme", docs=50_000) is None, "the texts of a search engine"
    assert found("reader-logs") is None


def test_indices_that_are_older_than_their_policy_are_named_and_no_alarm() -> None:
    """Its template gave it to new indices alone, and the old ones filled the disk.

    https://github.com/opensearch-project/index-management/issues/364
    """
    key = "index.plugins.index_state_management.policy_id"
    names = {"logs-9": None, "logs-10": "p", "logs-11": "p", "orders": None}
    known = ism_policies({**{n: {key: policy} for n, policy in names.items()}, "total_managed_indices": 2})
    assert unmanaged_indices(known) == ("logs-9",)
    settings = {n: {"settings": {"index.lifecycle.name": policy} if policy else {}} for n, policy in names.items()}
    found = lifecycle({"index_lifecycle": {"operation_mode": "RUNNING"}, "indices": settings})
    said = check_of(cluster(lifecycle=found), "ES_LIFECYCLE")
    assert (said.severity, "stay for ever: logs-9" in said.summary) == (Severity.OK, True)
    full = [replace(s, disks=(Disk(path="/d", total_bytes=1000, available_bytes=20),)) for s in cluster().servers or ()]
    assert "no policy deletes logs-9" in hint(cluster(lifecycle=found, servers=tuple(full)), "ES_DISK")


def test_a_drain_that_stands_still_without_a_rule_in_the_way_is_tried_again() -> None:
    """One shard did not leave, and all others had.

    https://github.com/elastic/elasticsearch/issues/57708
    """
    drain = ClusterSettings(defaults=WATERMARKS, transient={"cluster.routing.allocation.exclude._name": "node1"})

    def said(*holders: str, **first: str) -> str:
        state = cluster(shards=copies("a", 0, holders, **first), settings=drain)
        return check_of(state, "ES_ALLOCATION_EXCLUDES").summary

    assert "es reroute retry-failed" in said("node1", "node2")
    assert "es reroute retry-failed" not in said("node1", "node2", state="RELOCATING", relocating_to="node3")
    assert "es reroute retry-failed" not in said("node3", "node2")


def test_room_that_deleted_documents_take_is_told() -> None:
    """A third of an index of code was deleted documents.

    https://gitlab.com/gitlab-org/gitlab/-/issues/273333
    """
    state = cluster(shards=copies("code", 0, ["node1", "node2"]))
    full = [replace(s, disks=(Disk(path="/d", total_bytes=1000, available_bytes=80),)) for s in state.servers or ()]

    def advice(deleted: int) -> str:
        held = ShardSize(index="code", shard=0, node="node1", docs=70, store_bytes=800, deleted=deleted)
        return hint(replace(state, servers=tuple(full), sizes=(held,)), "ES_DISK")

    assert "30 % of the documents of code are deleted" in advice(30)
    assert "`POST code/_forcemerge?only_expunge_deletes=true`" in advice(30)
    assert "_forcemerge" not in advice(10)


def test_what_waits_for_a_snapshot_of_a_policy_is_told() -> None:
    """The policy was run by hand before, and never again.

    https://github.com/elastic/elasticsearch/issues/62581
    """

    def said(days: int) -> CheckResult:
        told = json.dumps({"message": "waiting for policy 'export' to be executed since Mon Aug 10 14:46:58 UTC 2020"})
        began_ms = str(int((NOW - timedelta(days=days)).timestamp() * 1000))
        at = {"action": "wait_for_snapshot", "step": "wait-for-snapshot", "action_time": began_ms, "step_info": told}
        found = lifecycle({"index_lifecycle": {"operation_mode": "RUNNING"}, "indices": {"logs-7": {"ilm": at}}}, NOW)
        return check_of(cluster(lifecycle=found), "ES_LIFECYCLE")

    assert "waiting for policy 'export'" in said(9).objects[0].detail
    assert "`POST _slm/policy/NAME/_execute`" in (said(9).hint or "")
    assert said(6).severity is Severity.OK


def test_a_copy_for_which_nothing_came_is_told() -> None:
    """https://github.com/elastic/elasticsearch/issues/23251"""
    why = "RecoveryFailedException[...]; nested: ElasticsearchTimeoutException[no activity after [30m]]"
    failed = {"reason": "ALLOCATION_FAILED", "at": "2017-02-18T20:59:33.650Z", "failed_attempts": 5, "details": why}
    assert "firewalls" in hint(cluster(shards=without_node("code", ["node1", None], failed)))


def test_a_snapshot_that_waits_for_moves_is_not_aborted() -> None:
    """https://github.com/elastic/elasticsearch/issues/94415"""
    taken = Snapshot(name="daily", state="IN_PROGRESS", started_at=cluster().taken_at - timedelta(hours=7))
    running = RunningSnapshot(repository="r", name="daily", writing={"node1": ("a[0]",)})

    def advice(**first: str) -> str:
        state = cluster(shards=copies("a", 0, ["node1", "node2"], **first), running_snapshots=(running,))
        return hint(
            replace(state, repositories=(Repository(name="r", snapshots=(taken,)),)),
            "ES_SNAPSHOT_RUNNING",
        )

    assert "abort nothing" in advice(state="RELOCATING", relocating_to="node3")
    assert "`DELETE` of it aborts it" in advice()


def test_transaction_logs_that_fill_a_disk_are_told() -> None:
    """They had twice the size of the index, while a node was away.

    https://github.com/elastic/elasticsearch/issues/29488
    """

    def advice(*holders: str | None) -> str:
        gone = {"reason": "NODE_LEFT", "at": "2018-04-11T10:54:32.935Z"}
        state = cluster(shards=without_node("logs-1", list(holders), gone))
        full = [replace(s, disks=(Disk(path="/d", total_bytes=1000, available_bytes=80),)) for s in state.servers or ()]
        sizes = [ShardSize(index="logs-1", shard=0, node=n, docs=70, store_bytes=200) for n in holders if n]
        return hint(replace(state, servers=tuple(full), sizes=tuple(sizes)), "ES_DISK")

    assert "Delete no `translog` folder" in advice("node1", None)
    assert "translog" not in advice("node1", "node2")


def test_replicas_that_come_back_by_themselves_are_told() -> None:
    """A policy set them to 0, and `auto_expand_replicas` made them anew.

    https://github.com/wazuh/wazuh-indexer/issues/1199
    """

    def advice(auto_expand: str) -> str:
        index = Index(name="alerts", auto_expand=auto_expand)
        state = cluster(shards=copies("alerts", 0, ["node1", "node2"]), indices=(index,))
        full = [replace(s, disks=(Disk(path="/d", total_bytes=1000, available_bytes=80),)) for s in state.servers or ()]
        held = ShardSize(index="alerts", shard=0, node="node1", docs=70, store_bytes=900)
        return hint(replace(state, servers=tuple(full), sizes=(held,)), "ES_DISK")

    assert "`index.auto_expand_replicas: false`" in advice("0-1")
    assert "auto_expand" not in advice("false")


def test_an_account_that_the_storage_no_longer_takes_is_told() -> None:
    """https://github.com/elastic/cloud-on-k8s/issues/4137"""
    why = '[gcs] path  is not accessible on master node: {"error":"invalid_grant","error_description":"Invalid grant"}'
    state = cluster(shards=copies("a", 0, ["node1"]), repositories=(Repository(name="gcs", error=why),))
    assert "_nodes/reload_secure_settings" in hint(state, "ES_BACKUP_FAILED")


def test_a_heap_that_no_breaker_counts_is_told() -> None:
    """Field data filled 45 GiB, of which 181 MiB were counted.

    https://github.com/opensearch-project/OpenSearch/issues/22522
    """
    state = cluster(shards=copies("a", 0, ["node1", "node2"]))

    def advice(counted: int) -> str:
        breakers = {"fielddata": Breaker(used_bytes=counted, limit_bytes=18 * 2**30)}
        full = [
            replace(s, heap_used_bytes=43 * 2**30, heap_max_bytes=45 * 2**30, breakers=breakers)
            for s in state.servers or ()
        ]
        return check_of(replace(state, servers=tuple(full)), "ES_HEAP").hint or ""

    assert "`POST _cache/clear?fielddata=true`" in advice(181 * 2**20)
    assert "no circuit breaker" not in advice(17 * 2**30)


def test_indices_of_days_to_come_are_told() -> None:
    """Some logs had wrong times, and what deletes old indices never finds these.

    https://github.com/helm/charts/issues/23178
    """

    def said(name: str) -> CheckResult:
        return check_of(cluster(indices=(Index(name=name),)), "ES_SHARD_LIMIT")

    assert "logstash-2062-01-23 is of days to come" in said("logstash-2062-01-23").summary
    assert said("logstash-2062-01-23").severity is Severity.OK
    assert "apache-2027.11.27-000006 is of days" in said("apache-2027.11.27-000006").summary
    for name in ("logs-2026.11.25", "logs-2026.11.26", "orders-20991", "logs-2016.02.32"):
        assert "days to come" not in said(name).summary


def test_the_write_index_of_a_data_stream_is_rolled_over_before_it_is_deleted() -> None:
    """https://github.com/elastic/elasticsearch/issues/68794"""
    told = json.dumps({"type": "illegal_state_exception", "reason": "index [a] is the write index for data stream [b]"})
    at = {"action": "delete", "step": "ERROR", "failed_step": "delete", "step_info": told}
    found = lifecycle({"index_lifecycle": {"operation_mode": "RUNNING"}, "indices": {".ds-b-1": {"ilm": at}}}, NOW)
    assert "`POST DATA_STREAM/_rollover`" in hint(cluster(lifecycle=found), "ES_LIFECYCLE")


def test_a_lost_shard_that_nobody_misses_is_given_up_at_once() -> None:
    """Nobody could log in to Kibana, as the index of its sessions was lost.

    https://github.com/elastic/elasticsearch/issues/102107
    """

    def advice(index: str) -> str:
        lost = without_node(index, [None], {"reason": "NODE_LEFT", "at": "2023-11-10T10:54:32.935Z"})
        return hint(cluster(shards=lost, explanations=explained(lost[0], {}, can="no_valid_shard_copy")))

    assert "nobody misses it" in advice(".kibana_security_session_1")
    assert "nobody misses it" not in advice(".kibana_1")


def test_the_way_out_with_a_stale_copy_is_told_only_when_no_node_is_away() -> None:
    """The number of replicas was lowered, and the wrong copy was given up.

    https://github.com/elastic/elasticsearch/issues/21719
    """
    lost = without_node("shop", [None], {"reason": "CLUSTER_RECOVERED", "at": "2023-11-10T10:54:32.935Z"})
    found = explained(lost[0], {"node1": {"in_sync": False, "allocation_id": "x"}}, can="no_valid_shard_copy")
    state = cluster(shards=lost, explanations=found)
    assert "es reroute allocate-stale" in hint(state)
    away = replace(state, members=tuple(m for m in state.members or () if m.name != "node3"))
    assert "es reroute allocate-stale" not in hint(away)
    assert "keep the stale ones" in hint(away)


def test_a_follower_whose_leader_was_deleted_is_let_go() -> None:
    """Its policy waited for the leader for ever.

    https://github.com/elastic/elasticsearch/issues/137261
    """

    def advice(reason: str) -> str:
        follower = Follower(index="logs-1", stopped="failed", reason=reason)
        return hint(cluster(followers=(follower,)), "ES_FOLLOWERS")

    assert "`POST INDEX/_ccr/unfollow`" in advice("index_not_found_exception: no such index [logs-1]")
    assert "unfollow" not in advice("Data too large")


def test_a_schedule_that_names_a_missing_index_is_told() -> None:
    """https://github.com/elastic/elasticsearch/issues/62164"""
    why = json.dumps({"type": "index_not_found_exception", "reason": "no such index [nginx-2020.09.08]"})
    policy = {"policy": {"repository": "r"}, "last_failure": {"snapshot_name": "b", "time": 1, "details": why}}
    slm = {"operation_mode": "RUNNING", "policies": {"nightly": policy}}
    found = lifecycle({"index_lifecycle": {"operation_mode": "RUNNING"}, "snapshot_lifecycle": slm}, NOW)
    assert "`ignore_unavailable: true`" in hint(cluster(lifecycle=found), "ES_LIFECYCLE")


def test_little_data_on_a_disk_of_others_wants_watermarks_in_bytes() -> None:
    """66 GB were free, and the shards had 1.

    https://github.com/georchestra/docker/issues/360
    """
    gib = 2**30

    def advice(held: int) -> str:
        state = cluster(["node1", "node2"], copies("geo", 0, ["node1", "node2"]))
        disk = Disk(path="/d", total_bytes=907 * gib, available_bytes=66 * gib)
        sizes = (
            ShardSize(index="geo", shard=0, node="node1", docs=9, store_bytes=gib),
            ShardSize(index="geo", shard=0, node="node2", docs=9, store_bytes=held),
        )
        return hint(
            replace(state, servers=tuple(replace(s, disks=(disk,)) for s in state.servers or ()), sizes=sizes),
            "ES_DISK",
        )

    assert "`.flood_stage` `10gb`" in advice(gib)
    assert "`.flood_stage` `10gb`" not in advice(500 * gib), "the watermarks are those of all nodes"


def test_a_snapshot_of_version_5_that_has_no_shards_left_to_write_is_told() -> None:
    """To delete it hung, and restarts one after another did not help.

    https://github.com/elastic/curator/issues/1275
    """
    taken = Snapshot(name="daily", state="IN_PROGRESS", started_at=cluster().taken_at - timedelta(days=3))
    state = cluster(running_snapshots=(RunningSnapshot(repository="r", name="daily"),))
    state = replace(state, repositories=(Repository(name="r", snapshots=(taken,)),))
    old = replace(state, servers=tuple(replace(s, version="5.6.10") for s in state.servers or ()))
    assert "a stop of all nodes at once" in hint(old, "ES_SNAPSHOT_RUNNING")
    assert "a stop of all nodes at once" not in hint(state, "ES_SNAPSHOT_RUNNING")


def test_primaries_that_start_in_their_turn_are_waited_for() -> None:
    """Red after a start, on a node for which replicas were asked too.

    https://github.com/wazuh/wazuh-dashboard-plugins/issues/1807
    """
    lost = without_node("logs-1", [None, None], {"reason": "CLUSTER_RECOVERED", "at": "2026-11-24T23:54:32.935Z"})
    index = Index(name="logs-3", replicas=1)
    shards = [*lost, *copies("logs-2", 0, ["node1"], state="INITIALIZING"), *copies("logs-3", 0, ["node1", None])]
    state = cluster(["node1"], shards, indices=(index,), explanations=explained(lost[0], {}, can="throttled"))
    assert hint(state).startswith("the primaries start by themselves")
    assert "`index.number_of_replicas` of logs-3" in hint(state)


def test_the_cache_that_fills_a_search_node_is_told() -> None:
    """https://github.com/opensearch-project/OpenSearch/issues/11676"""
    state = cluster(shards=copies("a", 0, ["node1", "node2"]))
    roles = {"node1": ("master", "data"), "node2": ("master", "data"), "node3": ("search",)}

    def advice(full: str) -> str:
        disks = {n: (Disk(path="/d", total_bytes=1000, available_bytes=20 if n == full else 900),) for n in roles}
        return hint(
            replace(
                state,
                members=tuple(replace(m, roles=roles[m.name]) for m in state.members or ()),
                servers=tuple(replace(s, disks=disks[s.name]) for s in state.servers or ()),
            ),
            "ES_DISK",
        )

    assert "`node.search.cache.size: 80%`" in advice("node3")
    assert "cache" not in advice("node1")


def test_a_drain_in_the_middle_of_an_upgrade_is_told() -> None:
    """The other copy was on a newer node, so it could go to no older one.

    https://github.com/opensearch-project/opensearch-k8s-operator/issues/1245
    """
    drain = ClusterSettings(defaults=WATERMARKS, transient={"cluster.routing.allocation.exclude._name": "node2"})
    state = cluster(shards=copies("a", 0, ["node1", "node2"]), settings=drain)
    mixed = {"node1": "3.3.0", "node2": "2.19.4", "node3": "2.19.4"}
    state = replace(state, members=tuple(replace(m, version=mixed[m.name]) for m in state.members or ()))
    assert "end the upgrade first" in check_of(state, "ES_ALLOCATION_EXCLUDES").summary
