"""Masters of Elasticsearch and OpenSearch, and copies without a node, as operators told of them in public.

What a report leaves out is healthy.
"""

# ruff: noqa: E501 - lines of logs are long

from __future__ import annotations

from collections.abc import Sequence
from dataclasses import replace
from datetime import UTC, datetime, timedelta
from typing import Any

import pytest

from bdops.checks.model import Severity
from bdops.components.es.collect import parse
from bdops.components.es.gates import gate_facts
from bdops.components.es.log_lines import LOG_RULES
from bdops.components.es.state import (
    ClusterSettings,
    Coordination,
    Disk,
    EsState,
    Index,
    Queue,
    Repository,
)
from bdops.logs.matcher import explain, find_exit_cause, relevant_log_lines
from tests.field.test_reports_es_shards import explained, hint, without_node
from tests.support.answers import check_of
from tests.support.es.states import GONE, UP, WATERMARKS, cluster, copies
from tests.unit.components.es.test_es_states import assert_live_run_tells_as_much

NOW = datetime(2026, 11, 25, tzinfo=UTC)
GIB = 2**30


def of_version(state: EsState, version: str) -> EsState:
    return replace(state, servers=tuple(s if s.error else replace(s, version=version) for s in state.servers or ()))


# How many masters elect one, before Elasticsearch 7


def zen(masters: int, minimum: int, away: int = 0) -> EsState:
    names = [f"m{i}" for i in range(masters)]
    status = {n: GONE if i < away else UP for i, n in enumerate(names)}
    return of_version(cluster(status, coordination=Coordination(voting=tuple(names), minimum=minimum)), "5.6.16")


@pytest.mark.parametrize(
    ("masters", "minimum", "severity", "said"),
    [
        # https://github.com/hbz/lobid/issues/466
        (3, 3, Severity.WARNING, "the loss or restart of any one stops the cluster; 2 are enough"),
        (5, 4, Severity.WARNING, "the loss of 2 stops the cluster; 3 are enough"),
        (3, 2, Severity.OK, "3 of 3 voters up, 2 needed"),
        (4, 3, Severity.OK, "4 of 4 voters up, 3 needed"),
        (2, 2, Severity.OK, "2 of 2 voters up, 2 needed"),
        (1, 1, Severity.OK, "1 of 1 voter up, 1 needed"),
        (3, 1, Severity.CRITICAL, "two halves of the cluster"),
    ],
)
def test_masters_that_must_all_be_there(masters: int, minimum: int, severity: Severity, said: str) -> None:
    state = zen(masters, minimum)
    found = check_of(state, "ES_MASTER_QUORUM")
    assert found.severity is severity
    assert said in found.summary
    if severity is not Severity.OK:
        assert f"`discovery.zen.minimum_master_nodes`: {masters // 2 + 1}" in (found.hint or "")
    assert_live_run_tells_as_much(state)


def test_the_next_loss_is_counted_by_what_the_cluster_asks_for() -> None:
    assert "4 of 5 voters up, 4 needed; lost: m0; the next loss" in check_of(zen(5, 4, 1), "ES_MASTER_QUORUM").summary


@pytest.mark.parametrize(
    ("version", "away", "said"),
    [
        ("5.6.16", ["m2"], "start m2, then look at `discovery.zen.minimum_master_nodes`"),
        ("6.8.23", [], "`discovery.zen.minimum_master_nodes` in elasticsearch.yml of each master: 2 of 3"),
        ("7.17.9", ["m2"], "`master not discovered`"),
        ("2.11.0", ["m2"], "`master not discovered`"),  # OpenSearch
    ],
)
def test_two_of_three_masters_that_elect_none(version: str, away: list[str], said: str) -> None:
    state = cluster({n: GONE if n in away else UP for n in ("m0", "m1", "m2")})
    nobody = tuple(s if s.error else replace(s, master="") for s in state.servers or ())
    lost = dict.fromkeys(("master", "members", "health", "shards", "indices", "settings", "coordination"))
    state = of_version(replace(state, servers=nobody, **lost), version)
    assert said in hint(state, "ES_MASTER")
    assert "no majority" not in check_of(state, "ES_MASTER").summary


# Files that change under a node


def failed(details: str, holders: Sequence[str | None] = ("node1", None)) -> str:
    info = {"reason": "ALLOCATION_FAILED", "failed_attempts": 5, "details": details}
    return hint(cluster(shards=without_node("logs", holders, info)))


@pytest.mark.parametrize(
    ("details", "step"),
    [
        # https://github.com/elastic/elasticsearch/issues/26688
        (
            (
                "failed to create shard, failure IllegalStateException[environment is not locked]; nested: "
                "NoSuchFileException[/data/elasticsearch/nodes/0/node.lock]; "
            ),
            "`bdops es restart NODE`",
        ),
        # https://github.com/elastic/elasticsearch/issues/27846
        (
            (
                "failure AlreadyClosedException[Underlying file changed by an external force at 2017-12-15T07:01:24Z, "
                "(lock=NativeFSLock(path=/data/nodes/0/node.lock))]"
            ),
            "`bdops es restart NODE`",
        ),
        ("failure FileSystemException[/data/nodes/0/indices/x/0/_state: Stale file handle]", "`bdops es restart NODE`"),
        (
            (
                "failure LockObtainFailedException[Lock held by another program: "
                "/data/nodes/0/indices/x/0/index/write.lock]"
            ),
            "a second node on the same `path.data`",
        ),
        (
            "failure LockObtainFailedException[Lock held by this virtual machine: /data/x/write.lock]",
            "nothing needs mending",
        ),
        ("failure NoSuchFileException[/data/nodes/0/indices/x/0/index/_1.cfs]", "files of the shard are gone"),
    ],
)
def test_a_node_whose_files_changed_takes_no_copy_before_its_restart(details: str, step: str) -> None:
    assert step in failed(details)


@pytest.mark.parametrize("decider", ["max_retry", "throttling"])
def test_a_shrunk_index_has_a_single_try(decider: str) -> None:
    """`index.allocation.max_retries` is 1 there. It was said to be tried again by itself.

    https://github.com/elastic/curator/issues/1630
    """
    details = (
        "Failed to transfer [85] files; nested: ReceiveTimeoutTransportException[[node13] timed out after [899904ms]]"
    )
    info = {"reason": "ALLOCATION_FAILED", "failed_attempts": 1, "details": details}
    lost = without_node("logs-shrink", ["node1", None], info)
    words = "shard has exceeded the maximum number of retries [1] on failed allocation attempts"
    said = hint(cluster(shards=lost, explanations=explained(lost[1], {"node2": (decider, words)})))
    assert ("es reroute retry-failed" in said) is (decider == "max_retry")
    assert ("tried again by itself" in said) is (decider != "max_retry")


def test_a_log_that_ends_too_early_is_damage() -> None:
    """A host lost its power. To try again reads the same file.

    https://github.com/elastic/elasticsearch/issues/20154
    """
    cut = "failed recovery, failure EOFException[read past EOF. pos [1047332] length: [4] end: [1047332]]"
    assert failed(cut, [None]).startswith("logs is damaged on its disk")
    assert "retry-failed" not in failed(cut, [None])
    assert "retry-failed" in failed(cut)


# Red, and nothing lost


@pytest.mark.parametrize(
    ("reason", "fresh"),
    [("INDEX_CREATED", True), ("NODE_LEFT", False), ("CLUSTER_RECOVERED", False), ("ALLOCATION_FAILED", False)],
)
def test_an_index_that_never_had_a_node_has_lost_nothing(reason: str, fresh: bool) -> None:
    """A policy shrinks an index, and its node is over the low watermark: red, and the source is whole.

    https://github.com/elastic/elasticsearch/issues/67957
    """
    lost = without_node("shrink-logs", [None], {"reason": reason})
    full = ("disk_threshold", "the node is above the low watermark cluster setting [...low=85%], actual free: [13.0%]")
    state = cluster(shards=lost, explanations=explained(lost[0], {"node1": full}))
    (found,) = check_of(state, "ES_UNASSIGNED_SHARDS").objects
    assert ("no data is lost" in found.detail) is fresh
    assert "a low watermark nearer to the high one" in hint(state)


@pytest.mark.parametrize(
    ("blocks", "node", "shrinks"),
    [(("index.blocks.write",), "id-node1", True), (("index.blocks.write",), "id-gone", False), ((), "id-node1", False)],
)
def test_a_shrink_that_is_under_way_keeps_its_filter(blocks: tuple[str, ...], node: str, shrinks: bool) -> None:
    """https://www.elastic.co/guide/en/elasticsearch/reference/7.17/ilm-shrink.html"""
    filters = {"index.routing.allocation.require._id": node}
    index = Index(name="logs", blocks=blocks, allocation=filters)
    state = cluster(shards=copies("logs", 0, ["node1", "node2"]), indices=[index])
    said = hint(state, "ES_ALLOCATION_CONFLICT")
    assert ("change nothing" in said) is shrinks
    assert_live_run_tells_as_much(state)


@pytest.mark.parametrize("scope", ["index", "cluster"])
def test_the_limit_of_copies_on_a_node_is_named(scope: str) -> None:
    """https://github.com/opensearch-project/OpenSearch/issues/15963"""
    lost = without_node("logs", ["node1", None], {"reason": "INDEX_CREATED"})
    name = f"{scope}.routing.allocation.total_shards_per_node=2"
    words = f"too many shards [2] allocated to this node, {scope} setting [{name}]"
    why = explained(lost[1], dict.fromkeys(("node2", "node3"), ("shards_limit", words)))
    assert name in hint(cluster(shards=lost, explanations=why))


@pytest.mark.parametrize(
    ("kinds", "barred", "conflict"),
    [
        # https://github.com/elastic/elasticsearch/issues/8178
        ({"d1": "hot", "d2": "hot", "d3": "warm"}, ["d3"], True),
        # https://github.com/elastic/elasticsearch/issues/23422
        ({"d1": "a", "d2": "b", "d3": "a", "d4": "b"}, ["d2", "d4"], True),
        ({"d1": "a", "d2": "a", "d3": "b"}, [], False),
        ({"d1": "a", "d2": "a", "d3": "b"}, ["d2"], False),
        ({"d1": "a", "d2": "b", "d3": "c"}, ["d3"], False),
    ],
)
def test_awareness_wants_what_a_filter_forbids(kinds: dict[str, str], barred: list[str], conflict: bool) -> None:
    """More nodes were advised, where the index may not lie."""
    lost = without_node("logs", ["d1", None], {"reason": "INDEX_CREATED"})
    nodes = {n: ("filter" if n in barred else "awareness", "forbidden") for n in kinds if n != "d1"}
    aware = {"cluster.routing.allocation.awareness.attributes": "kind"}
    found = cluster(
        list(kinds),
        lost,
        explanations=explained(lost[1], nodes),
        settings=ClusterSettings(defaults=WATERMARKS, persistent=aware),
    )
    state = replace(found, members=tuple(replace(m, attributes={"kind": kinds[m.name]}) for m in found.members or ()))
    assert ("take kind out of" in hint(state)) is conflict
    assert ("add nodes where" in hint(state) or "add one that it may use" in hint(state)) is not conflict
    assert_live_run_tells_as_much(state)


# Disks from which nothing moves


@pytest.mark.parametrize(
    ("enable", "moves", "effect", "step"),
    [
        # https://www.tothenew.com/blog/?p=77885
        ("none", False, "none does now", "`cluster.routing.allocation.enable` is none"),
        ("primaries", False, "none does now", "`cluster.routing.allocation.enable` is primaries"),
        ("all", False, "none does now", "if none does, see ES_ALLOCATION_SETTINGS"),
        ("all", True, "shards are being moved away", "shards move there by themselves"),
    ],
)
def test_a_full_disk_tells_whether_shards_leave_it(enable: str, moves: bool, effect: str, step: str) -> None:
    shards = copies("logs", 0, ["node1", "node2"])
    if moves:
        shards[0] = replace(shards[0], state="RELOCATING", relocating_to="node3")
    off = ClusterSettings(defaults=WATERMARKS, persistent={"cluster.routing.allocation.enable": enable})
    state = cluster(shards=shards, settings=off)
    disks = {s.name: Disk(path="/data", total_bytes=1023 * GIB, available_bytes=700 * GIB) for s in state.servers or ()}
    disks["node1"] = replace(disks["node1"], available_bytes=94 * GIB)
    state = replace(state, servers=tuple(replace(s, disks=(disks[s.name],)) for s in state.servers or ()))
    found = check_of(state, "ES_DISK")
    assert effect in found.objects[0].detail
    assert step in (found.hint or "")
    assert_live_run_tells_as_much(state)


# One node gets the writes


def test_the_busy_index_is_found_among_those_that_the_servers_make() -> None:
    """https://dineshsawant.com/posts/resolve-bulk-index-request-rejection-error-in-elasticsearch"""
    nodes = ["node1", "node2", "node3", "node4"]
    busy = [c for n, other in enumerate((1, 2, 3, 1)) for c in copies("foo-bar", n, ["node1", nodes[other]])]
    young = [".kibana_task_manager_1", ".async-search", ".tasks", "logs-2026.11.23", "logs-2026.11.24"]
    indices = [Index(name="foo-bar", shards=4, created_at=NOW - timedelta(days=300))]
    indices += [Index(name=n, created_at=NOW - timedelta(days=3)) for n in young]
    state = cluster(nodes, [*busy, *(c for n in young for c in copies(n, 0, ["node2", "node3"]))], indices=indices)
    full = {"write": Queue(waiting=199, most=200, refused=191958)}
    state = replace(
        state, servers=tuple(replace(s, queues=full if s.name == "node1" else {}) for s in state.servers or ())
    )
    assert "node1 has 4 of the 8 shards of foo-bar: move 2" in hint(state, "ES_QUEUES")


# Snapshots that do not end


def snapshot(state: str, hours: float) -> Any:
    begun = (NOW - timedelta(hours=hours)).timestamp() * 1000
    return parse.snapshot({"snapshot": f"s-{hours}", "state": state, "indices": ["a"], "start_time_in_millis": begun})


def aborted(hours: float, version: str, shard: str) -> EsState:
    """What the cluster's state and the repository say of a snapshot whose deletion hangs."""
    status = [
        {"index": {"index_name": "a"}, "shard": n, "state": s, "node": "x"} for n, s in ((0, "SUCCESS"), (1, shard))
    ]
    entry = {"repository": "s3", "snapshot": f"s-{hours}", "state": "ABORTED", "shards": status}
    told = parse.cluster_state(
        {"cluster_uuid": "u", "nodes": {"x": {"name": "node1"}}, "metadata": {}, "snapshots": {"snapshots": [entry]}}
    )
    held = Repository(name="s3", type="s3", snapshots=(snapshot("IN_PROGRESS", hours), snapshot("SUCCESS", 800)))
    shards = [c for n in (0, 1) for c in copies("a", n, ["node1", "node2"])]
    state = cluster(shards=shards, repositories=(held,), running_snapshots=told.running_snapshots)
    return of_version(state, version)


@pytest.mark.parametrize(
    ("hours", "version", "shard", "age", "running"),
    [
        # https://github.com/elastic/elasticsearch/issues/31624
        (720, "6.3.0", "ABORTED", "do not wait for s-720", "a stop of all nodes at once"),
        (720, "8.11.1", "ABORTED", "do not wait for s-720", "restart the nodes that it waits for, one by one"),
        (720, "7.5.1", "FAILED", "do not wait for s-720", "restart that master"),
        (1, "8.11.1", "INIT", "wait for it", ""),
    ],
)
def test_nobody_waits_for_a_snapshot_that_hangs(hours: int, version: str, shard: str, age: str, running: str) -> None:
    state = aborted(hours, version, shard)
    assert age in hint(state, "ES_BACKUP_AGE")
    assert running in hint(state, "ES_SNAPSHOT_RUNNING")
    assert ("all nodes at once" in hint(state, "ES_SNAPSHOT_RUNNING")) is (version == "6.3.0")
    assert_live_run_tells_as_much(state)


# Logs

_OLD = (
    "[gc][old][18216][301] duration [41.2s], collections [1]/[41.9s], total [41.2s]/[1.3h], memory "
    "[3.9gb]->[3.8gb]/[3.9gb]"
)


@pytest.mark.parametrize(
    "text",
    [
        # https://github.com/irods/contrib/issues/39
        (
            "[2024-05-09T18:37:12,243][ERROR][o.e.b.Elasticsearch      ] [elk] fatal exception while booting "
            "Elasticsearchorg.apache.lucene.store.AlreadyClosedException: Underlying file changed by an "
            "external force at 2024-05-09T18:37:12Z, (lock=NativeFSLock(path=/var/lib/elasticsearch/node.lock))"
        ),
        # https://github.com/elastic/elasticsearch/issues/53553
        (
            "[2020-03-13T20:49:55,626][ERROR][o.e.b.ElasticsearchUncaughtExceptionHandler] [h2] fatal error in "
            "thread [elasticsearch[h2][refresh][T#2]], exiting\njava.lang.AssertionError: Unexpected "
            "AlreadyClosedException\n\tat "
            "org.elasticsearch.index.engine.InternalEngine.refresh(InternalEngine.java:1410)\nCaused by: org.apache.lucene.store.AlreadyClosedException: Underlying file changed by an external force at 2020-03-13T12:49:54Z"
        ),
    ],
)
def test_a_lock_file_that_somebody_else_changed(text: str) -> None:
    ended = find_exit_cause(list(relevant_log_lines(text.splitlines(), LOG_RULES)), LOG_RULES)
    assert ended
    assert "lock file" in ended[0].means
    assert "lock file" in next(explain(text.splitlines(), LOG_RULES))[0].means


def test_short_collections_are_no_trouble() -> None:
    often = ["x"] * 100 + [f"[2021-04-15T10:22:31,203][INFO ][o.e.m.j.JvmGcMonitorService] [n] {_OLD}"]
    assert not list(explain(often, LOG_RULES))


@pytest.mark.parametrize(("minimum", "rule"), [(3, "ES_QUORUM"), (2, None)])
def test_no_master_stops_that_the_election_needs(minimum: int, rule: str | None) -> None:
    """Three of three were to be there, and `can-stop` allowed one to go."""
    budgets = gate_facts(zen(3, minimum), {}).budgets
    found = next(b for b in budgets if b.rule == "ES_QUORUM")
    assert (found.spare == 0) == (rule is not None)
