"""What operators of Elasticsearch and OpenSearch meet most often, and the next step that they need.

The servers' words are those of public reports and of the vendors' manuals; names are shortened, and what a report
leaves out is healthy.
"""

from __future__ import annotations

import json
import socket
from collections.abc import Sequence
from dataclasses import replace
from datetime import UTC, datetime, timedelta
from typing import Any

import pytest

from bdops.checks.model import Severity
from bdops.components.es.checks.hot_spots import crowded
from bdops.components.es.client.http import Node
from bdops.components.es.collect import mappings, parse
from bdops.components.es.collect import snapshot_records as snapshots
from bdops.components.es.collect.cluster_state import STATE_PATH, VERSION_PATH
from bdops.components.es.collect.collector import read_state
from bdops.components.es.collect.lifecycle import lifecycle, stuck_in_ism
from bdops.components.es.snapshots.planning import pick, require_whole
from bdops.components.es.state import (
    ClusterSettings,
    Coordination,
    Disk,
    EsState,
    Index,
    License,
    Lifecycle,
    MasterStability,
    PendingTask,
    PendingTasks,
    Repository,
    Shard,
    ShardSize,
    SnapshotSchedule,
)
from bdops.errors import Refused, Unreachable
from tests.field.test_reports_es_shards import explained, hint, without_node
from tests.field.test_reports_es_snapshots import taken
from tests.support.answers import check_of
from tests.support.es.states import GONE, SILENT, UP, WATERMARKS, cluster, copies
from tests.support.servers import answers, serving
from tests.unit.components.es.test_es_client import deployment, instance
from tests.unit.components.es.test_es_states import assert_live_run_tells_as_much

NOW = datetime(2026, 11, 25, tzinfo=UTC)
GIB = 2**30


def given_up(details: str, holders: Sequence[str | None] = ("node1", None)) -> EsState:
    info = {"reason": "ALLOCATION_FAILED", "failed_attempts": 5, "details": details}
    return cluster(shards=without_node("logs", holders, info))


# Copies without a node


@pytest.mark.parametrize(
    ("details", "step"),
    [
        # https://github.com/elastic/elasticsearch/issues/19879
        (
            (
                "failed to create index, failure IllegalArgumentException[IOException while reading synonyms_path]; "
                "nested: NoSuchFileException[/etc/elasticsearch/analysis/synonym.txt]; "
            ),
            "a file that an analyzer reads",
        ),
        ("failure MapperException[Unknown analyzer type [icu_analyzer] for [names]]", "a plugin is missing"),
        ("failed recovery, failure IOException[No space left on device]; ", "ES_DISK"),
        # https://github.com/elastic/elasticsearch/issues/23258
        ("failure CircuitBreakingException[[parent] Data too large, data for [<transport_request>]]", "ES_HEAP"),
        ("failure FileSystemException[/data/nodes/0/indices/x/0/index/_1.cfs: Too many open files]", "LimitNOFILE"),
        ("failure AccessDeniedException[/data/nodes/0/indices/x/0/_state]", "chown -R"),
        ("failure NodeDisconnectedException[[node2][10.0.0.2:9300] disconnected]", "look at the network"),
        # https://github.com/elastic/elasticsearch/issues/51136
        ("IllegalArgumentException[number of documents in the index cannot exceed 2147483519]", "_rollover"),
    ],
)
def test_the_reason_of_a_failure_is_what_is_to_be_mended(details: str, step: str) -> None:
    said = hint(given_up(details))
    assert step in said
    assert said.endswith("try again: `bdops es reroute retry-failed`")


def test_files_that_are_gone_are_another_thing_for_the_only_copy() -> None:
    gone = "failed recovery, failure IndexNotFoundException[no segments* file found in store]"
    assert "restore it from a snapshot" in hint(given_up(gone, [None]))
    assert "restore it from a snapshot" not in hint(given_up(gone))


def test_allocation_that_was_left_off_is_why_copies_have_no_node() -> None:
    off = ClusterSettings(defaults=WATERMARKS, persistent={"cluster.routing.allocation.enable": "primaries"})
    lost = cluster(shards=without_node("logs", ["node1", None], {"reason": "NODE_LEFT"}), settings=off)
    assert "`cluster.routing.allocation.enable` is primaries" in hint(lost)
    new = cluster(shards=without_node("logs", [None], {"reason": "INDEX_CREATED"}), settings=off)
    assert "allocation.enable" not in hint(new), "a primary may be made"


def test_the_node_that_has_the_data_is_to_be_started() -> None:
    status = {"node1": UP, "node2": UP, "node3": GONE}
    red = cluster(status, without_node("logs", [None], {"reason": "NODE_LEFT"}))
    assert "start node3 with its old disk" in hint(red)
    assert "start node3 with its old disk. ES_UNASSIGNED" in hint(red, "ES_STATUS")
    waits = cluster(status, without_node("logs", ["node1", None], {"reason": "NODE_LEFT", "delayed": True}))
    assert "or wait" in hint(waits)


def test_copies_that_are_being_built_need_nothing_but_time() -> None:
    building = Shard(index="logs", shard=0, primary=False, state="INITIALIZING", node="node2")
    assert hint(cluster(shards=[*copies("logs", 0, ["node1"]), building]), "ES_STATUS").startswith("wait")


# Full disks


def full_on(state: EsState, *names: str) -> EsState:
    full, room = Disk(path="/data", total_bytes=1000 * GIB, available_bytes=30 * GIB), 500 * GIB
    disks = {s.name: full if s.name in names else replace(full, available_bytes=room) for s in state.servers or ()}
    return replace(state, servers=tuple(replace(s, disks=(disks[s.name],)) for s in state.servers or ()))


def held(index: str, node: str, gib: int, docs: int = 1) -> ShardSize:
    return ShardSize(index=index, shard=0, node=node, docs=docs, store_bytes=gib * GIB)


def test_a_full_disk_names_what_is_large_on_it() -> None:
    sizes = (held("logs-1", "node1", 700), held("orders", "node1", 200))
    said = hint(full_on(cluster(sizes=sizes), "node1", "node2", "node3"), "ES_DISK")
    assert "largest there: logs-1 700.0 GiB, orders 200.0 GiB" in said
    assert "no other node is known to have room" in said
    assert_live_run_tells_as_much(full_on(cluster(sizes=sizes), "node1"))


def test_a_disk_that_other_files_fill_needs_no_index_deleted() -> None:
    """`disk.used` is much more than `disk.indices`: a snapshot repository, heap dumps or logs are on the disk."""
    said = hint(full_on(cluster(sizes=(held("logs-1", "node1", 100),)), "node1"), "ES_DISK")
    assert said.startswith("see what else is on the disk of node1 (shards have 100.0 GiB of 970.0 GiB) by `du`")
    assert "node2, node3 have room" in said


def test_terabytes_that_are_free_are_enough() -> None:
    """15 % of a large disk are terabytes. Versions without a headroom (before 8.5) keep them empty.

    https://github.com/elastic/elasticsearch/issues/12745
    """
    state = cluster()
    disk = Disk(path="/data", total_bytes=10 * 1024 * GIB, available_bytes=1024 * GIB)
    large = replace(state, servers=tuple(replace(s, disks=(disk,)) for s in state.servers or ()))
    assert hint(large, "ES_DISK").startswith("1.0 TiB free are enough: set the watermarks in bytes")


def test_a_filter_of_the_cluster_that_keeps_copies_away_is_named() -> None:
    """https://github.com/opensearch-project/security/pull/1153"""
    name = "cluster.routing.allocation.exclude._name"
    shards = without_node(".opendistro_security", [None], {"reason": "INDEX_CREATED"})
    words = f'node matches cluster setting [{name}] filters [_name:"node1 OR node2 OR node3"]'
    why = explained(shards[0], dict.fromkeys(("node1", "node2", "node3"), ("filter", words)))
    left = ClusterSettings(defaults=WATERMARKS, transient={name: "node1,node2,node3"})
    assert f"copies are kept away by `{name}` (node1, node2, node3)" in hint(
        cluster(shards=shards, explanations=why, settings=left)
    )


def test_a_block_that_no_full_disk_set_is_not_mended_by_room() -> None:
    blocked = cluster(indices=[Index(name="logs", replicas=0, blocks=("index.blocks.read_only",))])
    assert hint(blocked, "ES_READ_ONLY_BLOCK").startswith("no full disk did this")


@pytest.mark.parametrize(
    ("error", "step"),
    [
        ("[s3] repository type [s3] does not exist", "_cat/plugins"),
        ("location [/mnt/b] doesn't match any of the locations specified by path.repo", "set `path.repo`"),
        ("ConcurrentSnapshotExecutionException[a snapshot is already running]", "let the schedules not meet"),
    ],
)
def test_a_repository_that_cannot_be_used_says_why(error: str, step: str) -> None:
    state = cluster(shards=copies("logs", 0, ["node1"]), repositories=(Repository(name="backup", error=error),))
    assert step in hint(state, "ES_BACKUP_FAILED")
    assert "see ES_BACKUP_FAILED" in hint(state, "ES_BACKUP_AGE")
    schedule = SnapshotSchedule(name="nightly", failures=3, error=error)
    assert step in hint(cluster(lifecycle=Lifecycle(snapshots="RUNNING", schedules=(schedule,))), "ES_LIFECYCLE")


# Limits


def test_an_index_that_may_have_no_more_fields() -> None:
    """https://github.com/elastic/elasticsearch/issues/33269"""
    keys: dict[str, Any] = {f"k{i}": {"type": "text", "fields": {"raw": {"type": "keyword"}}} for i in range(499)}
    typed = {"_doc": {"properties": {"labels": {"properties": keys}, "at": {"type": "date"}}}}
    count = mappings.fields({"metadata": {"indices": {"pv3": {"mappings": typed}}}})
    assert count == {"pv3": 1000}
    state = cluster(indices=[Index(name="pv3")], fields=count)
    found = check_of(state, "ES_FIELDS")
    assert (found.severity, "documents with a new field are refused" in found.summary) == (Severity.CRITICAL, True)
    dropped = replace(state, indices=(Index(name="pv3", drops_fields=True),))
    assert check_of(dropped, "ES_FIELDS").severity is Severity.WARNING


def test_of_each_series_the_mapping_of_the_newest_index_is_read() -> None:
    days = [Index(name=f"logs-2026.11.{d}", created_at=NOW + timedelta(days=d)) for d in range(10, 20)]
    assert mappings.written_to([*days, Index(name="orders"), Index(name="old-1", open=False)]) == (
        "logs-2026.11.19,orders"
    )


def test_no_index_can_be_made_as_there_are_too_many_shards() -> None:
    """https://github.com/xrpscan/platform/issues/54"""
    many = [Index(name=f"app-{i}", shards=10, replicas=0) for i in range(299)]
    sizes = tuple(held(i.name, "node1", 0) for i in many)
    said = hint(cluster(indices=many, sizes=sizes), "ES_SHARD_LIMIT")
    assert said.startswith("to make indices again at once, raise `cluster.max_shards_per_node` a little")
    assert "299 of 299 shards have less than 1 GiB, most of them app* (299 shards)" in said


def test_a_shard_that_takes_no_more_documents() -> None:
    found = check_of(cluster(sizes=(held("events", "node1", 90, docs=2_100_000_000),)), "ES_SHARD_SIZE")
    assert (found.severity, found.objects[0].object) == (Severity.CRITICAL, "events[0]")


# Policies


def ilm(**at: str) -> Lifecycle:
    return lifecycle({"index_lifecycle": {"operation_mode": "RUNNING"}, "indices": {"logs-2": {"ilm": at}}}, NOW)


@pytest.mark.parametrize(
    ("reason", "step"),
    [
        # https://github.com/elastic/elasticsearch/issues/40235
        ("index.lifecycle.rollover_alias [logs] does not point to index [logs-2]", "is_write_index"),
        ("index name [logs] does not match pattern '^.*-\\d+$'", "ends in a number"),
        (
            "this action would add [2] shards, but this cluster currently has [3000]/[3000] maximum normal shards open",
            "ES_SHARD_LIMIT",
        ),
        ("index [logs-2] blocked by: [FORBIDDEN/12/index read-only / allow delete (api)];", "ES_READ_ONLY_BLOCK"),
        ("policy [daily] does not exist", "_ilm/remove"),
    ],
)
def test_a_policy_that_failed_says_why(reason: str, step: str) -> None:
    info = json.dumps({"type": "illegal_argument_exception", "reason": reason, "stack_trace": "x" * 2000})
    failed = ilm(action="rollover", step="ERROR", failed_step="check-rollover-ready", step_info=info[:1024])
    found = check_of(cluster(lifecycle=failed), "ES_LIFECYCLE")
    assert "rollover/check-rollover-ready failed: " + reason[:40] in found.summary
    assert step in (found.hint or "")
    assert (found.hint or "").endswith("Then `POST INDEX/_ilm/retry`")


def test_an_action_that_should_have_ended_yesterday() -> None:
    began = str(int((NOW - timedelta(days=3)).timestamp() * 1000))
    found = check_of(
        cluster(lifecycle=ilm(action="migrate", step="check-migration", action_time=began)), "ES_LIFECYCLE"
    )
    assert "migrate/check-migration does not end" in found.summary
    assert ilm(action="rollover", step="check-rollover-ready", action_time=began).stuck == (), "it waits for its size"
    assert ilm(action="complete", step="complete", action_time=began).stuck == ()


def test_a_policy_of_opensearch_that_failed() -> None:
    """https://github.com/opensearch-project/index-management/issues/480"""
    answer = {
        "logs-1": {
            "index": "logs-1",
            "action": {"name": "rollover", "start_time": 1614739372091, "failed": True},
            "retry_info": {"failed": False, "consumed_retries": 0},
            "info": {"message": "Missing rollover_alias index setting [index=logs-1]"},
        },
        "logs-2": {"index": "logs-2", "action": {"name": "rollover", "failed": False}, "info": {"message": "Waiting"}},
        "total_managed_indices": 2,
    }
    found = check_of(cluster(lifecycle=Lifecycle(stuck=stuck_in_ism(answer))), "ES_LIFECYCLE")
    assert [o.object for o in found.objects] == ["logs-1"]
    assert (found.hint or "").endswith("`POST _plugins/_ism/retry/INDEX`")


def by_path(answers: dict[str, Any], refusal: dict[str, Any] | None = None) -> Any:
    """A node that answers these paths, and says of others that it has none, or what `refusal` says."""

    def handle(connection: socket.socket) -> None:
        path = connection.recv(65536).split()[1].decode().split("?")[0]
        body = json.dumps(answers.get(path, refusal or {"error": f"no handler found for uri [{path}]"})).encode()
        status = "200 OK" if path in answers else "400 Bad Request"
        head = f"HTTP/1.1 {status}\r\nContent-Type: application/json\r\nContent-Length: {len(body)}\r\n"
        connection.sendall(f"{head}Connection: close\r\n\r\n".encode() + body)

    return handle


def test_a_live_cluster_is_asked_for_policies_fields_and_licence() -> None:
    """OpenSearch has no licence, and its policies are none of the cluster's state."""
    nodes = {"a": {"name": "node1"}}
    mapping = {"_doc": {"properties": {"a": {"type": "text"}, "b": {"type": "text"}}}}
    settings = {"index.creation_date": "1", "index.number_of_shards": "1"}
    state = {"cluster_uuid": "u", "master_node": "a", "nodes": nodes, "version": 1, "state_uuid": "s"}
    asked = f"/{STATE_PATH}"
    policy = "index.plugins.index_state_management.policy_id"
    failing = {"action": {"name": "rollover", "failed": True}, "info": {"message": "Missing rollover_alias"}}
    failed = {"logs-0": {policy: None}, "logs-1": {policy: "hot", **failing}}
    opensearch = {
        "/_cluster/state/master_node": state,
        f"/{VERSION_PATH}": state,
        asked: {**state, "metadata": {"indices": {"logs-1": {"settings": settings}}}},
        "/_cluster/state/metadata/logs-1": {"metadata": {"indices": {"logs-1": {"mappings": mapping}}}},
        "/_plugins/_ism/explain/*": failed,
    }
    wanted = frozenset({"lifecycle", "fields", "license"})
    with serving(by_path(opensearch)) as port:
        found = read_state(deployment(instance(port)), timeout_s=5, readings=wanted)
    assert (found.fields, found.license, dict(found.unread)) == ({"logs-1": 2}, License(), {})
    assert found.lifecycle
    assert ([s.index for s in found.lifecycle.stuck], found.lifecycle.left_out) == (["logs-1"], ("logs-0",))
    elastic = {**opensearch, "/_xpack/license": {"license": {"type": "basic", "status": "active"}}}
    elastic[asked] = {**state, "metadata": {"index_lifecycle": {"operation_mode": "RUNNING"}}}
    with serving(by_path(elastic)) as port:
        found = read_state(deployment(instance(port)), timeout_s=5, readings=wanted)
    assert (found.license, found.lifecycle, found.fields) == (License(type="basic"), Lifecycle(indices="RUNNING"), {})


def test_opensearch_that_has_not_read_its_users_yet() -> None:
    """https://github.com/opensearch-project/OpenSearch/issues/2470"""
    text = b"OpenSearch Security not initialized."
    answer = b"HTTP/1.1 503 Service Unavailable\r\nContent-Type: text/plain\r\nContent-Length: %d\r\n\r\n" % len(text)
    with serving(answers(answer + text)) as port, pytest.raises(Unreachable, match="not initialized") as caught:
        Node(instance(port)).get("_cluster/health", timeout_s=2)
    assert "securityadmin.sh" in (caught.value.hint or "")


# Masters


@pytest.mark.parametrize(
    ("waits_for", "step"),
    [
        # https://github.com/elastic/helm-charts/issues/1654
        (
            (
                "master not discovered or elected yet, an election requires 2 nodes with ids [a, b], have only "
                "discovered non-quorum [{m0}{a}]"
            ),
            "start those whose ids are named, with their old disks",
        ),
        (
            (
                "master not discovered yet, this node has not previously joined a bootstrapped (v7+) cluster, and "
                "[cluster.initial_master_nodes] is empty on this node"
            ),
            "If there was one, start them with the disks that they had",
        ),
        ("", "`master not discovered`"),
    ],
)
def test_masters_that_answer_and_elect_nobody(waits_for: str, step: str) -> None:
    state = cluster()
    silent = tuple(replace(s, master="") for s in state.servers or ())
    stability = MasterStability(status="red", symptom="No master", waits_for=waits_for)
    none = replace(state, servers=silent, members=None, master=None, stability=stability)
    assert step in hint(none, "ES_MASTER")


def test_a_node_without_a_master_says_what_it_waits_for() -> None:
    details = {"cluster_formation": [{"node_id": "a", "cluster_formation_message": "master not discovered yet"}]}
    answer = {"indicators": {"master_is_stable": {"status": "red", "symptom": "none", "details": details}}}
    paths = {"/_cluster/state/master_node": {"cluster_uuid": "_na_"}, "/_health_report/master_is_stable": answer}
    with serving(by_path(paths)) as port:
        found = read_state(deployment(instance(port)), timeout_s=5, readings=frozenset({"stability"}))
    assert found.stability
    assert found.stability.waits_for == "master not discovered yet"


@pytest.mark.parametrize(
    ("source", "step"),
    [
        ("shard-started StartedShardEntry{shardId [[logs][0]]}", "it ends by itself"),
        ("create-index [logs-2026.11.25], cause [auto(bulk api)]", "at midnight"),
        ('ilm-execute-cluster-state-steps [{"phase":"hot"}]', "_ilm/stop"),
    ],
)
def test_the_queue_of_the_master_says_who_fills_it(source: str, step: str) -> None:
    task = PendingTask(source=source, priority="URGENT", waited_ms=90_000)
    assert step in hint(cluster(pending_tasks=PendingTasks(count=900, oldest=(task,) * 5)), "ES_PENDING_TASKS")


def test_a_vote_that_was_taken_is_given_back() -> None:
    without = Coordination(voting=("node1", "node2", "node3"), exclusions=("node9",), term=3)
    assert "DELETE _cluster/voting_config_exclusions" in hint(cluster(coordination=without), "ES_MASTER_QUORUM")


# Nodes


def test_a_node_that_hangs_is_looked_at_before_it_is_killed() -> None:
    assert "before you kill anything" in hint(cluster({"node1": UP, "node2": SILENT, "node3": UP}), "ES_NODES")


def test_a_node_that_is_asked_in_the_wrong_way_does_not_hang() -> None:
    state = cluster()
    error = "the server does not speak TLS, and the inventory says that it does"
    servers = tuple(replace(s, error=error, error_kind="unreachable") for s in state.servers or ())
    assert "kill" not in hint(replace(state, servers=servers, members=None), "ES_NODES")


def test_shards_are_spread_over_the_nodes_where_the_index_may_lie() -> None:
    """Two hot nodes among eight others: to allow each a share of all ten would leave most of the next index red."""
    roles = {"hot1": ["data_hot"], "hot2": ["data_hot"], **{f"warm{n}": ["data_warm"] for n in range(8)}}
    shards = [s for n in range(12) for s in copies("logs-25", n, [f"hot{1 + n % 2}"])]
    logs = Index(name="logs-25", shards=12, replicas=0, created_at=NOW, tiers=("data_hot",))
    assert crowded(cluster(list(roles), shards, roles=roles, indices=[logs]), ["hot1"]) is None
    shards[1] = replace(shards[1], node="hot1")
    said = crowded(cluster(list(roles), shards, roles=roles, indices=[logs]), ["hot2", "hot1"]) or ""
    assert said.startswith("hot1 has 7 of the 12 shards of logs-25: move one")
    assert "total_shards_per_node` to 7" in said


def test_one_node_works_for_the_others() -> None:
    """https://github.com/elastic/elasticsearch/issues/42704"""
    shards = [*copies("logs-25", 0, ["node1"]), *copies("logs-25", 1, ["node1"]), *copies("logs-25", 2, ["node2"])]
    state = cluster(shards=shards, indices=[Index(name="logs-25", shards=3, replicas=0, created_at=NOW)])
    busy = replace(
        state, servers=tuple(replace(s, load=4.0 if s.name == "node1" else 0.4) for s in state.servers or ())
    )
    found = check_of(busy, "ES_HOT_SPOT")
    assert [o.blames for o in found.objects] == [("prod/es/node1",)]
    assert "node1 has 2 of the 3 shards of logs-25" in (found.hint or "")
    all_busy = replace(state, servers=tuple(replace(s, load=4.0) for s in state.servers or ()))
    assert check_of(all_busy, "ES_HOT_SPOT").severity is Severity.OK, "a lab on one machine has one load"


def test_a_heap_that_is_too_small_for_its_shards() -> None:
    state = cluster(["node1"], [s for n in range(600) for s in copies("logs", n, ["node1"])])
    servers = tuple(replace(s, heap_used_bytes=int(3.9 * GIB), heap_max_bytes=4 * GIB) for s in state.servers or ())
    assert "node1 has 600 shards for 4.0 GiB of heap" in hint(replace(state, servers=servers), "ES_HEAP")


def test_a_node_that_runs_out_of_files() -> None:
    state = cluster()
    servers = tuple(replace(s, open_files=4000, most_files=4096) for s in state.servers or ())
    assert check_of(replace(state, servers=servers), "ES_OPEN_FILES").severity is Severity.CRITICAL


# Versions and licences


def test_an_upgrade_that_stopped_half_way() -> None:
    """https://github.com/elastic/cloud-on-k8s/issues/1993"""
    state = cluster(indices=[Index(name="old", created_by=parse.created_by("6080299"))])
    versions = {"node1": "7.17.3", "node2": "7.17.3", "node3": "7.10.2"}
    servers = tuple(replace(s, version=versions[s.name]) for s in state.servers or ())
    found = check_of(replace(state, servers=servers), "ES_VERSIONS")
    assert (found.severity, [o.object for o in found.objects]) == (Severity.WARNING, ["node3"])
    assert "1 index from before version 7, with which version 8 does not start: old" in found.summary
    same = tuple(replace(s, version="7.17.3") for s in state.servers or ())
    assert check_of(replace(state, servers=same), "ES_VERSIONS").severity is Severity.OK


def test_a_cluster_on_its_way_to_opensearch_goes_on_with_the_old_nodes() -> None:
    """Elasticsearch 7.10 is upgraded node by node to OpenSearch, whose versions begin at 1."""
    state = cluster()
    versions = {"node1": "1.3.20", "node2": "7.10.2", "node3": "7.10.2"}
    mixed = replace(state, servers=tuple(replace(s, version=versions[s.name]) for s in state.servers or ()))
    assert hint(mixed, "ES_VERSIONS").startswith("go on with the upgrade: node2, node3.")


@pytest.mark.parametrize(
    ("id", "version"), [("7170399", "7.17.3"), ("8512000", "8"), ("136367827", "2.15.0"), (None, None)]
)
def test_by_which_version_an_index_was_made(id: str | None, version: str | None) -> None:
    assert parse.created_by(id) == version


def test_a_trial_that_ended() -> None:
    """https://github.com/deviantony/docker-elk/issues/1030"""
    answer = {"license": {"type": "trial", "status": "expired", "expiry_date_in_millis": 1_700_000_000_000}}
    found = check_of(cluster(license=parse.license_info(answer)), "ES_LICENSE")
    assert (found.severity, "start_basic" in (found.hint or "")) == (Severity.CRITICAL, True)
    assert check_of(cluster(license=License(type="basic")), "ES_LICENSE").severity is Severity.OK


# Restores


def test_a_restore_of_all_leaves_out_what_the_servers_made_for_themselves() -> None:
    """`--into-place --index '*'` would close the index with the users first, and nobody could log in to go on.

    https://github.com/elastic/elasticsearch/issues/92272
    """
    (record,) = snapshots.records("backup", {"snapshots": [taken("s", 1, ".security-7", ".kibana_1", "orders")]})
    assert pick([record], "s", ["*"]).indices == ["orders"]
    assert pick([record], "s", ["orders", ".kibana*"]).indices == [".kibana_1", "orders"]
    with pytest.raises(Refused, match="nobody could log in"):
        require_whole(pick([record], "s", [".security*"]))
