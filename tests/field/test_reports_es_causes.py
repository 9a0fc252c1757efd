"""Copies, policies and nodes that do not get on, as operators of Elasticsearch and OpenSearch described them.

What a report leaves out is healthy.
"""

from __future__ import annotations

from dataclasses import replace
from datetime import timedelta

import pytest

from bdops.components.es.collect.lifecycle import lifecycle
from bdops.components.es.log_lines import LOG_RULES
from bdops.components.es.state import ClusterSettings, EsState, Repository
from bdops.logs.matcher import explain
from tests.field.test_reports_es_shards import explained, hint, without_node
from tests.field.test_reports_es_slow import NOW, advice
from tests.support.answers import check_of
from tests.support.es.states import cluster, copies

BOOT = "[ERROR][o.e.b.ElasticsearchUncaughtExceptionHandler] [n1] uncaught exception in thread [main]"
AWARENESS = "cluster.routing.allocation.awareness"


def failure_shown(details: str) -> str:
    info = {"reason": "ALLOCATION_FAILED", "failed_attempts": 5, "details": details}
    shards = without_node("a", ["node1", None], info)
    why = explained(shards[1], {"node2": ("max_retry", "shard has exceeded the maximum number of retries [5]")})
    return check_of(cluster(shards=shards, explanations=why), "ES_UNASSIGNED_SHARDS").objects[0].detail


def test_replicas_of_the_security_index_fail() -> None:
    """https://github.com/Graylog2/graylog2-server/issues/24724"""
    outer = f"failed recovery, failure RecoveryFailedException[Recovery failed from {'{node1}' * 40}]"
    assert "StringIndexOutOfBounds" in failure_shown(f"{outer}; nested: StringIndexOutOfBoundsException[Range]; ")


@pytest.mark.parametrize("folders", [20, 200])
def test_a_long_failure_is_shown_with_its_end(folders: int) -> None:
    shown = failure_shown(f"java.nio.file.FileSystemException: {'/folder' * folders}: No space left on device")
    assert "FileSystemException" in shown
    assert "No space left on device" in shown
    assert len(shown) < 700


@pytest.mark.parametrize(
    ("step", "hours", "stuck"),
    [("attempt-rollover", 72, True), ("attempt-rollover", 0, False), ("check-rollover-ready", 72, False)],
)
def test_the_rollover_was_taken_out_of_a_policy(step: str, hours: int, stuck: bool) -> None:
    """https://github.com/elastic/elasticsearch/issues/66838"""
    began, at_step = (str(int((NOW - timedelta(hours=h)).timestamp() * 1000)) for h in (700, hours))
    at = {"action": "rollover", "step": step, "action_time": began, "step_time": at_step}
    found = lifecycle({"index_lifecycle": {"operation_mode": "RUNNING"}, "indices": {"a-1": {"ilm": at}}}, NOW)
    assert bool(found.stuck) is stuck
    assert ("_ilm/move/a-1" in hint(cluster(lifecycle=found), "ES_LIFECYCLE")) is stuck


def test_archived_settings_block_all_others() -> None:
    """https://github.com/opensearch-project/OpenSearch/issues/20835"""
    left = ClusterSettings(persistent={"archived.plugins.index_state_management.template_migration.control": "-1"})
    state = cluster(settings=left)
    state = replace(state, servers=tuple(replace(s, version="3.5.0") for s in state.servers or ()))
    assert '"archived.*": null' in hint(state, "ES_VERSIONS")


def test_the_client_for_s3_has_shut_down() -> None:
    """https://github.com/elastic/elasticsearch/issues/124875"""
    cause = "java.lang.IllegalStateException: Connection pool shut down"
    state = cluster(repositories=(Repository(name="s3", type="s3", error=f"Unable to load credentials: {cause}"),))
    assert "bdops es restart" in hint(state, "ES_BACKUP_FAILED")
    lines = (
        "org.elasticsearch.repositories.RepositoryVerificationException: [s3] path  is not accessible on master node",
        "Caused by: java.io.IOException: Unable to upload object [tests-a/master.dat] using a single upload",
        f"Caused by: com.amazonaws.AmazonClientException: {cause}",
    )
    assert "bdops es restart" in advice(*lines)


def test_a_repository_that_cannot_be_read_is_not_asked_for_a_snapshot() -> None:
    state = cluster(repositories=(Repository(name="s3", type="s3", error="something new"),))
    assert "_snapshot/s3/_verify" in hint(state, "ES_BACKUP_FAILED")


def test_the_volume_has_become_read_only() -> None:
    """https://github.com/elastic/cloud-on-k8s/issues/3863"""
    assert "dmesg" in advice(BOOT, "Caused by: java.nio.file.FileSystemException: /data/_state: Read-only file system")


def test_an_older_server_is_started_on_newer_data() -> None:
    """https://github.com/opensearch-project/helm-charts/issues/623"""
    cause = "Caused by: java.lang.IllegalArgumentException: Could not load codec 'Lucene912'."
    assert "Delete nothing" in advice(BOOT, cause)


def test_nothing_in_tmp_may_be_run() -> None:
    """https://github.com/elastic/elasticsearch/issues/77053"""
    lines = [
        "[WARN ][o.e.b.Natives] [n1] unable to load JNA native support library, native methods will be disabled.",
        "java.lang.UnsatisfiedLinkError: /tmp/es/jna1.tmp: failed to map segment from shared object",
    ]
    told = [trouble.advice for trouble, _, _ in explain(lines, LOG_RULES)]
    assert told
    assert all("ES_TMPDIR" in text and "It runs" not in text for text in told)


def in_zones(zones: dict[str, str], **settings: str) -> EsState:
    """A replica that awareness keeps off node2. Only node1 and node2 hold data."""
    shards = without_node("a", ["node1", None], {"reason": "INDEX_CREATED"})
    state = cluster(
        shards=shards,
        roles={"node1": ["data", "master"], "node2": ["data", "master"], "node3": ["master"]},
        explanations=explained(shards[1], {"node2": ("awareness", "there are too many copies of the shard")}),
        settings=ClusterSettings(persistent={f"{AWARENESS}.attributes": "zone", **settings}),
    )
    return replace(state, members=tuple(replace(m, attributes={"zone": zones[m.name]}) for m in state.members or ()))


def test_both_data_pods_are_on_one_machine() -> None:
    """https://github.com/elastic/cloud-on-k8s/issues/4367"""
    assert "add nodes where there are fewest" in hint(in_zones({"node1": "a", "node2": "a", "node3": "b"}))


def test_a_zone_has_a_master_alone() -> None:
    """https://github.com/elastic/elasticsearch/issues/92129. Such a zone counts only where it is forced."""
    state = in_zones({"node1": "a", "node2": "a", "node3": "b"}, **{f"{AWARENESS}.force.zone.values": "a,b"})
    assert "no data node is of zone b" in hint(state)


@pytest.mark.parametrize(("minutes", "long"), [(480, True), (20, False)])
def test_recoveries_that_hang_keep_other_replicas_waiting(minutes: int, long: bool) -> None:
    """https://github.com/opensearch-project/OpenSearch/issues/20177"""
    since = (NOW - timedelta(minutes=minutes)).isoformat()
    waits = without_node("b", ["node1", None], {"reason": "NODE_LEFT", "at": since})
    primary, replica = copies("a", 0, ["node1", "node3"])
    why = explained(waits[1], {"node3": ("throttling", "reached the limit of incoming shard recoveries")}, "throttled")
    told = hint(cluster(shards=[*waits, primary, replace(replica, state="INITIALIZING")], explanations=why))
    assert ("bdops es reroute cancel a 0" in told) is long
    assert "wait" in told


@pytest.mark.parametrize("uuid", [None, "same"])
def test_a_node_that_answers_from_outside_is_sent_to_its_log(uuid: str | None) -> None:
    state = cluster(master="node1", cluster_uuid="same")
    servers = (replace(s, master="", cluster_uuid=uuid) if s.name == "node3" else s for s in state.servers or ())
    inside = tuple(m for m in state.members or () if m.name != "node3")
    told = hint(replace(state, servers=tuple(servers), members=inside), "ES_NODES")
    assert "`bdops es log FILE`" in told
    assert "node1 is not joined" not in told
