"""Snapshots of Elasticsearch and OpenSearch, and pressure on their nodes, as operators described them in public.

The answers of the servers have the forms and the failures of the reports; what a report leaves out is made up, and
healthy. Each test says what is right to tell the operator of that night.
"""

from __future__ import annotations

from dataclasses import replace
from datetime import UTC, datetime, timedelta
from typing import Any

import pytest

from bdops.checks.model import CheckResult, Severity
from bdops.components.es.client.errors import trust_hint
from bdops.components.es.client.snapshot_errors import asked_again
from bdops.components.es.collect import parse
from bdops.components.es.collect import snapshot_records as snapshots
from bdops.components.es.collect.lifecycle import lifecycle
from bdops.components.es.collect.repositories import NEWEST_FIRST, parse_repository
from bdops.components.es.snapshots.indices import LiveIndex
from bdops.components.es.snapshots.replacement import Replacement, policy_notes
from bdops.components.es.snapshots.restore import requests_over, without_aliases
from bdops.components.es.state import Breaker, EsState, Repository, RunningSnapshot, SnapshotPolicy
from tests.support.answers import check_of
from tests.support.es.states import cluster, copies, instance

NOW = datetime(2026, 12, 17, 14, tzinfo=UTC)
GIB = 1 << 30
OK, WARNING, CRITICAL, UNKNOWN = Severity.OK, Severity.WARNING, Severity.CRITICAL, Severity.UNKNOWN


def taken(name: str, days_old: float, *indices: str, state: str = "SUCCESS", **more: Any) -> dict[str, Any]:
    """One entry of `GET _snapshot/REPOSITORY/*`."""
    at = int((NOW - timedelta(days=days_old)).timestamp() * 1000)
    times = {"start_time_in_millis": at, "end_time_in_millis": at + 2000}
    return {"snapshot": name, "state": state, "indices": list(indices), "failures": [], **times, **more}


def holding(*found: dict[str, Any], name: str = "s3", **settings: str) -> Repository:
    """A repository with these snapshots."""
    body = {"type": "s3", "settings": {"bucket": name, **settings}}
    return replace(parse_repository(name, body), snapshots=tuple(parse.snapshots({"snapshots": found})["snapshots"]))


def with_indices(*names: str, **more: Any) -> EsState:
    found = cluster(shards=[s for name in names for s in copies(name, 0, ["node1", "node2"])], **more)
    return replace(found, taken_at=NOW)


def backups(state: EsState) -> dict[str, CheckResult]:
    return {code: check_of(state, f"ES_BACKUP_{code}") for code in ("AGE", "MISSING", "FAILED")}


# What a repository holds


def test_one_shard_that_never_gets_into_a_snapshot_does_not_void_the_others() -> None:
    """Each night one or two of 6,300 shards fail, for a file of theirs is gone from the bucket.

    https://github.com/elastic/elasticsearch/issues/42420
    """
    why = "IndexShardSnapshotFailedException[Failed to write file list]; nested: AmazonS3Exception[NoSuchKey]"
    failures = [{"index": "idx1", "shard_id": 3, "reason": why}]
    half = {"state": "PARTIAL", "failures": failures, "shards": {"total": 6, "failed": 1}}
    nights = [taken(f"n{day}", day + 0.5, "idx1", "idx2", **half) for day in range(3)]
    found = backups(with_indices("idx1", "idx2", repositories=(holding(*nights),)))
    assert found["AGE"].severity is OK
    assert [f.object for f in found["MISSING"].objects] == ["idx1"]
    assert "idx1[3]: AmazonS3Exception[NoSuchKey]" in found["FAILED"].summary
    assert "register a new repository" in (found["FAILED"].hint or "")


def test_what_is_whole_in_a_partial_snapshot_can_be_restored_by_name() -> None:
    """The same cluster: a restore of another index need not wait for the broken one."""
    failures = [{"index": "idx1", "shard_id": 3, "reason": "NoSuchKey"}]
    known = snapshots.records("s3", {"snapshots": [taken("n", 1, "idx1", "idx2", state="PARTIAL", failures=failures)]})
    record = snapshots.select_snapshot(known, None, ["idx2"])
    assert snapshots.complete_indices(record, ["idx1", "idx2"]) == ["idx2"]
    lost = [{"index": i, "shard_id": 0, "reason": "x"} for i in ("idx1", "idx2")]
    (none,) = snapshots.records("s3", {"snapshots": [taken("n", 1, "idx1", "idx2", state="PARTIAL", failures=lost)]})
    assert not none.good


def test_one_damaged_snapshot_does_not_hide_the_others() -> None:
    """One file of one snapshot is cut short, and no list of the repository is to be had.

    https://github.com/elastic/elasticsearch/issues/13887
    """
    error = "GET /_snapshot/my_repo/* failed: [my_repo:snap-3/Hq2] Snapshot could not be read (HTTP 500)"
    again = asked_again("my_repo", NEWEST_FIRST, error)
    assert again == {**NEWEST_FIRST, "ignore_unavailable": "true"}
    assert asked_again("my_repo", again, error) is None, "it is asked once more, not for ever"
    assert asked_again("my_repo", NEWEST_FIRST, "[my_repo] missing (HTTP 404)") is None
    rest = replace(holding(taken("snap-2", 0.5, "orders")), damaged="[my_repo:snap-3/Hq2] could not be read")
    found = backups(with_indices("orders", repositories=(rest,)))
    assert (found["AGE"].severity, found["FAILED"].severity) == (OK, WARNING)
    assert "delete the one that is named" in (found["FAILED"].hint or "")


def test_snapshots_of_opensearch_are_read_without_what_it_does_not_know() -> None:
    """Version 2.4, where a snapshot of the cluster's own schedule was PARTIAL, and its index was deleted after it.

    https://github.com/opensearch-project/index-management/issues/662
    """
    error = "request [/_snapshot/s3/*] contains unrecognized parameters: [order], [size], [sort] (HTTP 400)"
    assert asked_again("s3", {**NEWEST_FIRST, "size": 25}, error) == {}
    assert asked_again("s3", {}, error) is None


def test_two_repositories_in_one_bucket_are_told_before_they_break_each_other() -> None:
    """Both are of one cluster, and write to the same place.

    https://github.com/elastic/elasticsearch/issues/83383
    """
    good = taken("a", 0.5, "orders")
    one, other = (holding(good, name=n, bucket="backups", readonly="false") for n in ("repository_1", "repository_2"))
    found = backups(with_indices("orders", repositories=(one, other)))["FAILED"]
    assert (found.severity, "same place as repository_2" in found.summary) == (WARNING, True)
    reads = replace(other, read_only=True)
    assert backups(with_indices("orders", repositories=(one, reads)))["FAILED"].severity is OK


def test_an_index_comes_back_though_its_alias_is_written_through_the_next_one() -> None:
    """An index was lost after a rollover. In the snapshot it still is the one that its alias writes to.

    https://github.com/elastic/elasticsearch/issues/73934
    """
    (body,) = requests_over(["filebeat-000095"], alive=[], kept={})
    assert "include_aliases" not in body, "who has lost all wants the aliases too"
    error = "alias [filebeat] has more than one write index [filebeat-000096,filebeat-000095] (HTTP 500)"
    assert without_aliases(body, error) == {**body, "include_aliases": False}
    assert without_aliases(body, "no such snapshot") is None
    made, over = requests_over(["lost", "orders-1"], alive=["orders-1"], kept={})
    assert (made["indices"], over["indices"], over["include_aliases"]) == ("lost", "orders-1", False)


def test_a_schedule_that_takes_no_index_makes_no_snapshot() -> None:
    """A slip in the pattern of names: every snapshot is empty, and a SUCCESS.

    https://github.com/elastic/elasticsearch/issues/106629
    """
    age = backups(with_indices("orders", repositories=(holding(*(taken(f"n{d}", d) for d in range(3))),)))["AGE"]
    assert (age.severity, "3 without any index" in age.summary) == (CRITICAL, True)


@pytest.mark.parametrize(
    ("why", "next_step"),
    [
        # https://github.com/elastic/elasticsearch/issues/14298: users have other ids on other nodes of an NFS folder.
        ("FileNotFoundException[/nfs/indices/demo/0/__0 (Permission denied)]", "the same user id"),
        # https://github.com/elastic/elasticsearch/issues/67790: not even a snapshot can be deleted.
        ("IOException[No space left on device]", "to delete a snapshot takes room too"),
    ],
)
def test_why_shards_fail_says_what_to_do(why: str, next_step: str) -> None:
    failures = [{"index": "demo", "shard_id": 0, "reason": f"IndexShardSnapshotFailedException[x]; nested: {why}; "}]
    failed = taken("n", 0.2, "demo", state="PARTIAL", failures=failures, shards={"total": 5, "failed": 2})
    found = backups(with_indices("demo", repositories=(holding(failed),)))["FAILED"]
    assert (why in found.summary, next_step in (found.hint or "")) == (True, True)


def test_snapshots_of_another_cluster_are_no_snapshot_of_this_one() -> None:
    """Two clusters see one bucket; only one writes to it, and their indices have the same names.

    https://github.com/elastic/elasticsearch/issues/23806
    """
    theirs = holding(taken("nightly", 0.2, "orders"), name="production", readonly="true")
    state = with_indices("orders", repositories=(theirs,))
    assert "snapshots of another cluster: production" in backups(state)["AGE"].summary
    named = replace(state, snapshot_policy=SnapshotPolicy(repositories=("production",)))
    assert backups(named)["AGE"].severity is OK, "the inventory knows better"


def test_a_snapshot_that_hangs_names_the_node_that_it_waits_for() -> None:
    """It was aborted, and that hangs too: one shard never answers.

    https://github.com/elastic/elasticsearch/issues/18775
    """
    running = RunningSnapshot(repository="s3", name="20160606", writing={"node2": ("archive[1]",)})
    repository = holding(taken("20160606", 2, "archive", state="IN_PROGRESS"))
    state = with_indices("archive", repositories=(repository,), running_snapshots=(running,))
    found = check_of(state, "ES_SNAPSHOT_RUNNING")
    assert "waits for archive[1] on node2" in found.summary
    assert found.objects[0].blames == (instance("node2"),)
    assert "restart the nodes that it waits for" in (found.hint or "")


# Restores


def restored(deciders: list[str]) -> str:
    """What is advised on an index from a snapshot that these rules keep off every node."""
    rules = [{"decider": name, "decision": "NO", "explanation": "no"} for name in deciders]
    nodes = [{"node_name": name, "deciders": rules} for name in ("node1", "node2", "node3")]
    told = {"index": "logs", "shard": 13, "primary": True, "can_allocate": "no", "node_allocation_decisions": nodes}
    state = cluster(shards=copies("logs", 13, [None]), explanations=(parse.explanation(told),))
    return check_of(state, "ES_UNASSIGNED_SHARDS").hint or ""


def test_an_index_that_could_not_be_restored_is_restored_anew() -> None:
    """One shard timed out five times: the index is red, and stays so.

    https://github.com/elastic/elasticsearch/issues/29423
    """
    assert "restore it again" in restored(["max_retry", "restore_in_progress"])


def test_a_filter_that_came_with_the_snapshot_is_told() -> None:
    """The other cluster had nodes of a kind that there is none of here.

    https://github.com/elastic/elasticsearch/issues/23655
    """
    assert "filter came with the snapshot" in restored(["filter", "restore_in_progress"])


def test_an_index_that_its_policy_deleted_is_restored_without_that_policy() -> None:
    """It was restored, and gone a moment later: its age counts from when it was first made.

    https://github.com/elastic/elasticsearch/issues/35561
    """
    (request,) = requests_over(["foo"], alive=[], kept={})
    assert "index.lifecycle.name" in request["ignore_index_settings"]
    there = {"foo": LiveIndex(uuid="u", history=None, closed=False, shards=1, policy="7-days")}
    found = Replacement(indices=("foo",), live=there, documents={}, red=frozenset(), wanted={})
    assert "7-days stops managing foo" in policy_notes(found)[-1]


# What goes on by itself


def managed(metadata: dict[str, Any]) -> CheckResult:
    return check_of(with_indices("orders", lifecycle=lifecycle(metadata)), "ES_LIFECYCLE")


def test_lifecycle_management_that_was_stopped_is_told_before_disks_fill_up() -> None:
    """It was to stop for a while, and stays at STOPPING, for an index names a policy that there is not.

    https://github.com/elastic/elasticsearch/issues/40824
    """
    found = managed({"index_lifecycle": {"operation_mode": "STOPPING"}})
    assert (found.severity, "ILM is STOPPING: no index is rolled over" in found.summary) == (WARNING, True)
    assert "`POST _ilm/start`" in (found.hint or "")
    newer = {"lifecycle_operation": {"ilm_operation_mode": "RUNNING", "slm_operation_mode": "RUNNING"}}
    assert managed({"index_lifecycle": {"operation_mode": "STOPPED"}, **newer}).severity is OK


def test_a_schedule_that_cannot_even_begin_is_told_with_its_reason() -> None:
    """Primary shards were lost. Each night fails before there is a snapshot, so that the repository shows nothing.

    https://github.com/tubearchivist/tubearchivist/issues/930
    """
    details = '{"type": "snapshot_exception", "reason": "indices have unassigned primary shards: [ta_video]"}'
    failing = {"last_failure": {"time": 1_745_300_000_000, "details": details}, "invocations_since_last_success": 4}

    def after(last_good_ms: int) -> CheckResult:
        policy = {**failing, "last_success": {"time": last_good_ms}}
        return managed({"snapshot_lifecycle": {"operation_mode": "RUNNING", "policies": {"ta_daily": policy}}})

    found = after(1_745_000_000_000)
    assert "SLM policy ta_daily failed 4 times" in found.summary
    assert "unassigned primary shards: [ta_video]" in found.summary
    assert after(1_745_400_000_000).severity is OK


# Pressure


def with_heap(used_gib: float, **breakers: tuple[float, float]) -> EsState:
    """Each node has 10 GiB of heap; of each breaker what is used, and its limit."""
    state = with_indices("orders")
    found = {n: Breaker(used_bytes=int(u * GIB), limit_bytes=int(most * GIB)) for n, (u, most) in breakers.items()}
    servers = tuple(
        replace(s, heap_used_bytes=int(used_gib * GIB), heap_max_bytes=10 * GIB, breakers=found)
        for s in state.servers or ()
    )
    return replace(state, servers=servers)


def test_field_data_at_its_limit_is_told_though_there_is_heap() -> None:
    """Somebody sorts by `_id`: the cache is full, and nothing frees it but `_cache/clear`.

    https://github.com/elastic/elasticsearch/issues/59829
    """
    found = check_of(with_heap(6, fielddata=(3.8, 4)), "ES_HEAP")
    assert (found.severity, "searches are refused" in found.summary) == (WARNING, True)
    assert "_cache/clear?fielddata=true" in (found.hint or "")
    assert check_of(with_heap(6, fielddata=(1, 4)), "ES_HEAP").severity is OK


def test_what_fills_the_heap_is_named() -> None:
    """Dashboards were loaded, and every node refused: segments and field data held most of the heap.

    https://github.com/elastic/elasticsearch/issues/57833
    """
    found = check_of(with_heap(9.6, fielddata=(3.1, 4), accounting=(4.7, 10), request=(0, 6)), "ES_HEAP")
    assert "; of that segments 4.7 GiB, field data 3.1 GiB" in found.objects[0].detail


def test_new_fields_that_keep_the_master_busy_are_named() -> None:
    """A hundred tasks wait for half an hour, nearly all of them changes of mappings.

    https://github.com/elastic/elasticsearch/issues/32934
    """
    waiting = [{"source": "put-mapping", "priority": "HIGH", "time_in_queue_millis": 1_931_025}] * 90
    others = [{"source": "create-index-template [beat]", "priority": "URGENT", "time_in_queue_millis": 9_000}] * 15
    found = check_of(
        with_indices("orders", pending_tasks=parse.pending_tasks({"tasks": [*waiting, *others]})), "ES_PENDING_TASKS"
    )
    assert (found.severity, "documents bring new fields" in (found.hint or "")) == (CRITICAL, True)


def test_a_certificate_that_has_run_out_is_renewed_not_trusted() -> None:
    """No client connects any more.

    https://github.com/elastic/elasticsearch-py/issues/1946
    """
    assert "renew the certificate" in trust_hint("certificate has expired")
    assert "`tls.ca`" in trust_hint("self-signed certificate in certificate chain")


def test_a_queue_that_is_full_refuses_writes() -> None:
    """Alerts could not be written: 200 may wait, and 490 did.

    https://github.com/YelpArchive/elastalert/issues/1228
    """

    def asked(waiting: int) -> CheckResult:
        heap = {"mem": {"heap_used_in_bytes": 1, "heap_max_in_bytes": 2}}
        info = {"version": "5.4.0", "jvm": {"start_time_in_millis": 0}, "thread_pool": {"bulk": {"queue_size": 200}}}
        stats = {"jvm": heap, "thread_pool": {"bulk": {"queue": waiting, "rejected": 3100}}}
        one = parse.server(instance("node1"), "node1", {"nodes": {"a": info}}, {"nodes": {"a": stats}}, {})
        return check_of(with_indices("orders", servers=(one,)), "ES_QUEUES")

    found = asked(490)
    assert (found.severity, "490 bulk requests wait" in found.objects[0].detail) == (WARNING, True)
    assert asked(3).severity is OK, "what was refused long ago is no alarm"
