"""What stands still in Elasticsearch and OpenSearch, as operators told of them in public.

What a report leaves out is healthy.
"""

from __future__ import annotations

from dataclasses import replace
from datetime import UTC, datetime, timedelta

import pytest

from bdops.components.es.collect import parse
from bdops.components.es.collect.lifecycle import stuck_in_ism
from bdops.components.es.log_lines import LOG_RULES
from bdops.components.es.state import (
    ClusterSettings,
    EsState,
    Index,
    Lifecycle,
    MasterStability,
    Repository,
    RunningSnapshot,
    Shutdown,
    Snapshot,
)
from bdops.logs.matcher import explain, find_exit_cause, relevant_log_lines
from tests.field.test_reports_es_shards import explained, hint, without_node
from tests.support.answers import check_of
from tests.support.es.states import GONE, WATERMARKS, cluster, copies
from tests.unit.components.es.test_es_states import assert_live_run_tells_as_much

NOW = datetime(2026, 11, 25, tzinfo=UTC)


def means(text: str) -> str:
    """What a pasted log is said to mean, the gravest first."""
    return "; ".join(trouble.means for trouble, _, _ in explain(text.splitlines(), LOG_RULES))


def ended(text: str) -> str:
    found = find_exit_cause(relevant_log_lines(text.splitlines(), LOG_RULES), LOG_RULES)
    return found[0].means if found else ""


# A master that stands still


def queue(*tasks: tuple[str, str, int], copies: int = 0) -> str:
    """The advice for `GET _cluster/pending_tasks`: sources, priorities and minutes; the first is being executed."""
    told = [
        {"source": s, "priority": p, "time_in_queue_millis": m * 60_000, "executing": not i}
        for i, (s, p, m) in enumerate([*tasks, *[tasks[-1]] * copies])
    ]
    state = cluster(pending_tasks=parse.pending_tasks({"tasks": told}))
    assert_live_run_tells_as_much(state)
    return hint(state, "ES_PENDING_TASKS")


def test_one_change_that_does_not_end_stops_all_others() -> None:
    """https://github.com/elastic/elasticsearch/issues/80525, https://github.com/elastic/elasticsearch/issues/35338"""
    elected = ("elected-as-master ([2] nodes joined)", "URGENT", 4410)
    said = queue(elected, ("node-left", "IMMEDIATE", 4410), ("node-join", "URGENT", 4408))
    assert "node1 has been at one change for 3 d" in said
    assert "restart the service of node1" in said
    assert "restart the service" in queue(
        elected, ("node-left", "IMMEDIATE", 4410), ("put-mapping", "HIGH", 9), copies=900
    )


def test_a_long_queue_that_moves_is_not_stuck() -> None:
    """https://github.com/elastic/elasticsearch/issues/13361"""
    assert "copies are being started" in queue(
        ("indices_store", "NORMAL", 10), ("indices_store", "NORMAL", 10), copies=900
    )
    assert "restart" not in queue(("put-mapping [a/b]", "HIGH", 1), ("put-mapping [a/b]", "HIGH", 1))


@pytest.mark.parametrize(("minutes", "left"), [(4, 140), (6, 40), (60, 40)])
def test_a_master_that_counts_out_half_of_its_nodes_is_left_alone(minutes: int, left: int) -> None:
    """Half a minute for each node that does not answer. A restart would begin it anew.

    https://github.com/elastic/elasticsearch/issues/46909
    """
    said = queue(("zen-disco-node-failed({d1}), reason(failed to ping)", "IMMEDIATE", minutes), copies=left)
    assert "nodes come and go" in said


# Waiting for a master


@pytest.mark.parametrize(
    ("said", "meaning"),
    [
        # https://github.com/opensearch-project/opensearch-k8s-operator/issues/554
        ("cluster-manager not discovered yet: have discovered [{n0}{a}{b}{n0}{10.0.0.12:9300}{d}]", "no master itself"),
        (
            "master not discovered yet and this node was detached from its previous cluster, have discovered [{n0}]",
            "detach-cluster",
        ),
        (
            (
                "master not discovered or elected yet, an election requires one or more nodes that have "
                "already participated as master-eligible nodes in the cluster but this node was not "
                "master-eligible the last time it joined the cluster, have only discovered non-quorum [{n0}]"
            ),
            "became a master only now",
        ),
    ],
)
def test_a_node_tells_what_kind_of_master_it_waits_for(said: str, meaning: str) -> None:
    assert meaning in means(f"[2023-07-07T03:59:23,658][WARN ][o.o.c.c.ClusterFormationFailureHelper] [n0] {said}")


# Shards that do not close


def test_a_shard_that_does_not_close_needs_a_restart() -> None:
    """https://github.com/elastic/elasticsearch/issues/12011"""
    thrown = "org.apache.lucene.store.LockObtainFailedException: Can't lock shard [a][3], timed out after 5000ms"
    assert "still closing" in means(
        f"[2015-07-08 08:32:35,531][WARN ][indices.cluster] [n2] failed to create shard\nCaused by: {thrown}"
    )
    for age, step in ((5100, "nothing needs mending"), (86400000, "`bdops es restart NODE`")):
        held = (
            f"[a][3]: obtaining shard lock for [starting shard] timed out after [5000ms], lock already held "
            f"for [closing shard] with age [{age}ms]"
        )
        info = {
            "reason": "ALLOCATION_FAILED",
            "failed_attempts": 5,
            "details": f"ShardLockObtainFailedException[{held}]",
        }
        assert step in hint(cluster(shards=without_node("a", ["node1", None], info)))
        assert (
            "does not get" in means(f"Caused by: org.elasticsearch.env.ShardLockObtainFailedException: {held}")
        ) is (age > 10**6)


# What fails while something else is missing


@pytest.mark.parametrize(
    ("asks", "active", "waits"), [("all", 1, True), ("2", 1, True), ("1", 1, False), ("2", 2, False)]
)
def test_a_yellow_index_may_take_no_writes(asks: str, active: int, waits: bool) -> None:
    """https://github.com/Graylog2/graylog2-server/issues/4166"""
    nodes = [*("n1", "n2")[:active], None]
    state = cluster(
        {"n1": "up", "n2": "up", "n3": GONE},
        copies("g", 0, nodes),
        indices=[Index(name="g", replicas=active, active_for_writes=asks)],
    )
    assert ("writes to it fail" in check_of(state, "ES_STATUS").objects[0].detail) is waits
    assert hint(state, "ES_STATUS").startswith("start n3")
    assert ("wait_for_active_shards: 1" in hint(state, "ES_STATUS")) is waits
    assert_live_run_tells_as_much(state)
    closed = replace(state, indices=tuple(replace(i, open=False) for i in state.indices or ()))
    assert "writes" not in hint(closed, "ES_STATUS")


@pytest.mark.parametrize("hours", [1, 216])
def test_a_deletion_that_hangs_keeps_snapshots_from_being_taken(hours: int) -> None:
    """https://github.com/elastic/elasticsearch/issues/32348"""
    begun = int((NOW - timedelta(hours=hours)).timestamp() * 1000)
    for snapshot in ({"snapshot": "s-1"}, {"snapshots": ["s-1"], "state": "STARTED"}):
        entry = {"repository": "s3", "start_time_millis": begun, **snapshot}
        told = {"snapshot_deletions": {"snapshot_deletions": [entry]}, "cluster_uuid": "u", "nodes": {}, "metadata": {}}
        deletions = parse.cluster_state(told).snapshot_deletions
        state = cluster(repositories=(Repository(name="s3"),), snapshot_deletions=deletions)
        assert ("deleting s-1 for 9 d" in check_of(state, "ES_SNAPSHOT_RUNNING").summary) is (hours > 24)
        assert ("restart node1" in hint(state, "ES_SNAPSHOT_RUNNING")) is (hours > 24)
        assert_live_run_tells_as_much(state)


def test_what_a_deletion_holds_up_is_not_blamed_on_a_node() -> None:
    """From 7.9 on snapshots queue behind a deletion of their repository, and a deletion behind snapshots that run."""
    begun = NOW - timedelta(hours=20)
    entry = {"repository": "s3", "start_time_millis": int(begun.timestamp() * 1000), "snapshots": ["s-1"]}
    running = Snapshot(name="s-2", state="IN_PROGRESS", started_at=begun)
    for at, says in (("STARTED", "the next master takes the deletion up"), ("WAITING", "")):
        told = {"snapshot_deletions": {"snapshot_deletions": [{**entry, "state": at}]}}
        state = cluster(
            repositories=(Repository(name="s3", snapshots=(running,)),),
            running_snapshots=(RunningSnapshot(repository="s3", name="s-2", writing={"node2": ("a[0]",)}),),
            snapshot_deletions=parse.cluster_state(
                {**told, "cluster_uuid": "u", "nodes": {}, "metadata": {}}
            ).snapshot_deletions,
        )
        assert says in hint(state, "ES_SNAPSHOT_RUNNING")
        assert ("deleting" in check_of(state, "ES_SNAPSHOT_RUNNING").summary) is bool(says)


# Masters that were made anew, and nodes that cannot be emptied


def without_master(known_by: str) -> EsState:
    """Three masters and two data nodes; those whose names begin so tell of which cluster they were."""
    roles = {n: ["master" if n[0] == "m" else "data"] for n in ("m1", "m2", "m3", "d1", "d2")}
    state = cluster(roles, roles=roles)
    servers = (
        replace(s, master="", version="7.10.2", cluster_uuid="u" if s.name.startswith(known_by) else None)
        for s in state.servers or ()
    )
    return replace(state, servers=tuple(servers), master=None, members=None, cluster_uuid=None, coordination=None)


def test_what_nodes_without_a_master_wait_for_is_said_once() -> None:
    """Elasticsearch's own text has the ids and addresses of all nodes: five times that hides everything else."""
    text = "master not discovered yet: have discovered [{m1}{k3}], which is not a quorum"
    alone = replace(without_master("m"), stability=MasterStability(status="red", symptom="No master", waits_for=text))
    found = check_of(alone, "ES_MASTER")
    assert [text in said for said in (found.summary, *(f.detail for f in found.objects))].count(True) == 1
    assert {f.object for f in found.objects} >= {s.instance for s in alone.servers or ()}
    servers = tuple(replace(s, master="m1" if s.name[0] == "m" else "") for s in alone.servers or ())
    apart = check_of(replace(alone, servers=servers), "ES_MASTER")
    assert apart.summary.count("does not find m1") == 1


def test_masters_that_were_replaced_have_no_cluster_to_lead() -> None:
    """https://status.logz.io/incidents/zdds48mrk201"""
    assert "Then their disks are new: start them with the old ones" in hint(without_master("d"), "ES_MASTER")
    assert "disks are new" not in hint(without_master("m"), "ES_MASTER")
    silent = without_master("d")
    servers = tuple(
        replace(s, error="401", error_kind="not_authorised") if s.name[0] == "m" else s for s in silent.servers or ()
    )
    assert "disks are new" not in hint(replace(silent, servers=servers), "ES_MASTER")


@pytest.mark.parametrize("marked", [True, False])
def test_a_node_that_cannot_be_emptied_says_why(marked: bool) -> None:
    """https://github.com/elastic/cloud-on-k8s/issues/8049"""
    nodes = ["hot1", "hot2", "cold1", "cold2"]
    going = {"cluster.routing.allocation.exclude._name": "cold2"}
    state = cluster(
        nodes,
        copies("old", 0, ["cold1", "cold2"]),
        roles={n: [f"data_{n[:-1]}"] for n in nodes},
        indices=[Index(name="old", tiers=("data_cold",))],
        settings=ClusterSettings(defaults=WATERMARKS, persistent={} if marked else going),
        shutdowns=(Shutdown(node="cold2", id="x", type="REMOVE"),) if marked else (),
    )
    assert "the drain does not end: no other node may take old[0]" in check_of(state, "ES_ALLOCATION_EXCLUDES").summary
    assert "one replica less" in hint(state, "ES_ALLOCATION_EXCLUDES")
    assert_live_run_tells_as_much(state)


# What looks like trouble, or like none


def test_a_new_primary_that_does_not_start_is_looked_for_on_its_node() -> None:
    """https://github.com/elastic/elasticsearch/issues/15431"""
    state = cluster(shards=copies("logs", 0, ["node1", None], state="INITIALIZING"))
    assert "the primaries are being started on node1" in hint(state, "ES_STATUS")
    waits = explained(state.shards[1], {"node2": ("replica_after_primary_active", "primary is not active")})
    assert "see ES_STATUS" in hint(replace(state, explanations=waits))
    lost = copies("old", 0, [None])
    assert "see ES_STATUS" not in hint(replace(state, explanations=waits, shards=(*state.shards, *lost)))


@pytest.mark.parametrize(("days", "rolled_over", "late"), [(4, False, True), (1.4, False, False), (4, True, False)])
def test_a_rollover_that_nobody_runs_is_late(days: float, rolled_over: bool, late: bool) -> None:
    """https://github.com/opensearch-project/index-management/issues/974"""
    born = int((NOW - timedelta(days=days)).timestamp() * 1000)
    age = {"condition": "1d", "current": "9.5h", "creationDate": born}
    one = {"action": {"name": "rollover"}, "info": {"message": "Pending", "conditions": {"min_index_age": age}}}
    stuck = stuck_in_ism({"logs-2": {**one, "rolled_over": rolled_over}, "total_managed_indices": 1}, NOW)
    assert bool(stuck) is late
    state = cluster(lifecycle=Lifecycle(indices="RUNNING", stuck=stuck))
    assert ("does not run these policies" in hint(state, "ES_LIFECYCLE")) is late
    off = replace(state, settings=ClusterSettings(persistent={"plugins.index_state_management.enabled": "false"}))
    assert "deletes no index" in check_of(off, "ES_LIFECYCLE").summary
    assert_live_run_tells_as_much(off)


# Damage, and what a client or systemd is told


@pytest.mark.parametrize(
    "details",
    [
        # https://github.com/elastic/elasticsearch/issues/16495
        "failed to create engine; nested: NoSuchFileException[/data/nodes/0/indices/l/2/translog/translog-226.ckp];",
        # https://github.com/elastic/elasticsearch/issues/12055
        (
            "nested: IllegalStateException[latest found translog has a lower generation that the excepcted "
            "uncommitted 14 > -1];"
        ),
        # https://github.com/elastic/elasticsearch/issues/19938
        (
            "nested: IllegalStateException[Checkpoint file translog-3759.ckp already exists but has corrupted "
            "content expected: x]"
        ),
    ],
)
def test_a_broken_translog_is_damage(details: str) -> None:
    info = {"reason": "ALLOCATION_FAILED", "failed_attempts": 5, "details": details}
    said = hint(cluster(["node1"], without_node("l", [None], info)))
    assert said.startswith("l is damaged on its disk")
    assert "retry-failed" not in said
    assert "damaged on its disk" in means(
        f"[2016-08-11 10:00:00,001][WARN ][indices.cluster] [n] [l][3] failed, {details}"
    )


def test_a_bucket_without_credentials() -> None:
    """https://github.com/opensearch-project/OpenSearch/issues/4228"""
    told = "path [x] is not accessible on master node: The requested metadata is not found at http://169.254.169.254"
    state = cluster(repositories=(Repository(name="s3", type="s3", error=told),))
    assert "keystore add" in hint(state, "ES_BACKUP_FAILED")
