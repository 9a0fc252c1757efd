"""Leaks, starts that hang and swapped data, as operators told of them. What a report leaves out is healthy."""

from __future__ import annotations

from dataclasses import replace
from datetime import timedelta

import pytest

from bdops.components.es.checks.joining import _NOT_CAUSES, DEPOSED, UNHEALTHY
from bdops.components.es.log_lines import LOG_RULES
from bdops.components.es.state import Decision, Explanation, Index, Repository, Snapshot, Unassigned
from bdops.logs.matcher import UNKNOWN, explain
from bdops.render.logs import log_report
from tests.support.answers import check_of
from tests.support.es.states import GONE, UP, cluster, copies


def files_hint(files: tuple[int, int, int], shards: tuple[int, int, int]) -> str:
    state = cluster(
        shards=[s for n, count in enumerate(shards, 1) for k in range(count) for s in copies(f"i{n}", k, [f"node{n}"])]
    )
    servers = tuple(
        replace(s, open_files=n, most_files=128_000) for s, n in zip(state.servers or (), files, strict=True)
    )
    return check_of(replace(state, servers=servers), "ES_OPEN_FILES").hint or ""


def test_one_node_leaks_files() -> None:
    """https://github.com/elastic/elasticsearch/issues/29097"""
    said = files_hint((1900, 2100, 105_000), (20, 20, 20))
    assert said.startswith("node3 may leak files")
    assert "/proc/PID/fd" in said


@pytest.mark.parametrize(
    ("files", "shards"),
    [
        ((99_000, 101_000, 105_000), (20, 20, 20)),
        ((1900, 2100, 105_000), (2, 2, 100)),
        ((300, 300, 105_000), (0, 0, 20)),
    ],
)
def test_files_that_go_with_the_shards_are_no_leak(files: tuple[int, int, int], shards: tuple[int, int, int]) -> None:
    assert "LimitNOFILE" in files_hint(files, shards)
    assert "leak" not in files_hint(files, shards)


def backup_hint(live: list[str], saved: tuple[str, ...]) -> str:
    state = cluster(["node1"], [s for name in live for s in copies(name, 0, ["node1"])])
    snapshot = Snapshot(name="s", state="SUCCESS", started_at=state.taken_at - timedelta(hours=5), indices=saved)
    state = replace(state, repositories=(Repository(name="s3", type="s3", snapshots=(snapshot,)),))
    return check_of(state, "ES_BACKUP_MISSING").hint or ""


def test_a_node_starts_on_the_data_of_another_cluster() -> None:
    """https://github.com/elastic/elasticsearch/issues/40465"""
    said = backup_hint([".kibana", "index2"], (".kibana", "index1"))
    assert "index1" in said
    assert "path.data" in said


@pytest.mark.parametrize("saved", [("index1", "deleted"), (".kibana",)])
def test_an_index_that_was_only_left_out_of_the_snapshots(saved: tuple[str, ...]) -> None:
    assert backup_hint(["index1", "index2"], saved).startswith("`bdops es snapshot create")


def test_a_start_hangs_on_a_stale_mount() -> None:
    """https://github.com/elastic/elasticsearch/issues/24361"""
    assert "jstack" in (check_of(cluster({"node1": UP, "node2": UP, "node3": GONE}), "ES_NODES").hint or "")
    assert "jstack" in (log_report(["[INFO ][o.e.n.Node] [node3] initializing ..."], LOG_RULES).tables[0].empty or "")


def test_a_package_upgrade_leaves_the_node_stopped() -> None:
    """https://github.com/opensearch-project/OpenSearch/issues/11363"""
    assert "start it" in (check_of(cluster({"node1": UP, "node2": UP, "node3": GONE}), "ES_NODES").hint or "")


def test_the_limit_of_shards_leaves_the_last_replica_no_node() -> None:
    """https://github.com/elastic/elasticsearch/issues/9248"""
    shards = [
        *copies("a", 0, ["node1", "node2"]),
        *copies("a", 1, ["node2", "node1"]),
        *copies("a", 2, ["node3", None]),
    ]
    shards[-1] = replace(shards[-1], unassigned=Unassigned(reason="INDEX_CREATED"))
    rules = {"node1": "shards_limit", "node2": "shards_limit", "node3": "same_shard"}
    decisions = tuple(Decision(node=node, decider=rule, explanation="no") for node, rule in rules.items())
    told = Explanation(index="a", shard=2, primary=False, can_allocate="no", summary="no", decisions=decisions)
    index = Index(name="a", shards=3, replicas=1, allocation={"total_shards_per_node": "2"})
    state = replace(cluster(shards=shards, indices=[index]), explanations=(told,))
    assert "raise `total_shards_per_node`" in (check_of(state, "ES_UNASSIGNED_SHARDS").hint or "")


FATAL = "[ERROR][o.e.b.ElasticsearchUncaughtExceptionHandler] [n] fatal error in thread [T#7], exiting\njava.lang."
BOOT = "[ERROR][o.e.b.Elasticsearch] [n] fatal exception while booting Elasticsearch\njava.lang."


@pytest.mark.parametrize(
    ("log", "advice"),
    [
        # https://github.com/elastic/elasticsearch/issues/31982
        (f"{FATAL}OutOfMemoryError: unable to create native thread: possibly out of memory", "LimitNPROC"),
        # https://github.com/elastic/elasticsearch/issues/32163
        (f"{FATAL}InternalError: a fault occurred in a recent unsafe memory access operation", "dmesg"),
        # https://github.com/wazuh/wazuh-indexer/issues/505
        (f"{BOOT}IllegalArgumentException: unknown setting [OpenSearchnode.master] please check", "Correct that line"),
        # https://github.com/Security-Onion-Solutions/securityonion/issues/14732
        (f"{BOOT}IllegalStateException: node does not have the data role but has shard data: [/d]", "role back"),
        # https://github.com/cowrie/cowrie/issues/838
        ("java.lang.IllegalArgumentException: pipeline with id [geoip] does not exist", "_ingest/pipeline"),
    ],
)
def test_the_log_leads_to_the_cause(log: str, advice: str) -> None:
    assert advice in next(explain(log.split("\n"), LOG_RULES))[0].advice


def test_each_message_that_a_check_picks_has_its_key_once() -> None:
    keys = [t.key for t in (*LOG_RULES.ends, *LOG_RULES.others) if t.key]
    assert sorted(keys) == sorted({DEPOSED, UNHEALTHY, UNKNOWN, *_NOT_CAUSES})
