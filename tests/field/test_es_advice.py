"""What operators of Elasticsearch and OpenSearch meet often; what a report leaves out is healthy.

Right from the start were:
https://github.com/wazuh/wazuh-dashboard-plugins/issues/1994 (1000 of 1000 shards, on one node)
https://github.com/elastic/kibana/issues/13685 (read-only for ever, though the disk has room again)
https://github.com/elastic/elasticsearch/issues/67873 (a node whose connections break again and again)
https://github.com/elastic/cloud-on-k8s/issues/4625 (one node, yellow for replicas that it can never have)
https://github.com/elastic/elasticsearch/issues/33618 (a master that stands still for its garbage)
https://github.com/elastic/elasticsearch/issues/25631 (an old node that a newer one takes no more)
"""

# ruff: noqa: E501 - lines of logs are long

from __future__ import annotations

import json
from dataclasses import replace
from datetime import timedelta

import pytest

from bdops import registry
from bdops.components.es.client.http import Node
from bdops.components.es.client.snapshot_errors import mended_by
from bdops.components.es.collect import parse
from bdops.components.es.settings import Settings
from bdops.components.es.snapshots import registration
from bdops.components.es.snapshots import repository as vault
from bdops.components.es.state import (
    Breaker,
    ClusterSettings,
    EsState,
    Explanation,
    Index,
    Repository,
    Shard,
    Snapshot,
    Unassigned,
)
from bdops.core.model import Host, Instance
from bdops.errors import OperationFailed
from bdops.logs.matcher import explain
from bdops.snapshots.record import SnapshotRecord
from tests.field.test_es_stuck import means
from tests.field.test_reports_es_shards import explained, hint
from tests.support.es.states import WATERMARKS, cluster, copies
from tests.support.servers import answers, serving

GIB = 1 << 30
LIMIT = "ES_SHARD_LIMIT"


def short_of_heap(state: EsState) -> EsState:
    """The parent circuit breaker of each node refuses whatever is asked for."""
    full = Breaker(used_bytes=30 * GIB, limit_bytes=29 * GIB, refused=800_000)
    servers = (
        replace(s, heap_used_bytes=30 * GIB, heap_max_bytes=31 * GIB, breakers={"parent": full})
        for s in state.servers or ()
    )
    return replace(state, servers=tuple(servers))


# Heap


def many_shards(shards: int) -> EsState:
    return cluster(shards=copies("a", 0, ["node1", "node2"]), indices=[Index(name="a", shards=shards, replicas=1)])


def test_no_limit_is_raised_that_keeps_a_full_heap_from_more() -> None:
    """20,000 shards on each node, and the master refused even `shard started`: more shards were advised.

    https://github.com/elastic/elasticsearch/issues/92783
    """
    assert "raise `cluster.max_shards_per_node`" in hint(many_shards(1501), LIMIT)
    said = hint(short_of_heap(many_shards(1501)), LIMIT)
    assert "do not raise the limit: heap is short on node1, node2, node3" in said
    assert "delete old indices" in said


def test_a_raised_limit_is_one_that_lets_indices_be_made() -> None:
    """After an upgrade from 6, which had no limit, there were more than three times as many as 7 allows.

    https://github.com/wazuh/wazuh/issues/9830
    """
    assert "raise `cluster.max_shards_per_node` a little, to more than 3426 (" in hint(many_shards(5139), LIMIT)


def test_copies_that_a_full_heap_refuses_do_not_wait_for_their_turn() -> None:
    """https://github.com/elastic/elasticsearch/issues/92783"""
    state = cluster()
    since = state.taken_at - timedelta(hours=5)
    left = Unassigned(reason="NODE_LEFT", since=since)
    being_built = Shard(index="b", shard=0, primary=False, state="INITIALIZING", node="node2", unassigned=left)
    waits = Explanation(index="a", shard=0, primary=False, can_allocate="throttled", summary="")
    shards = [*copies("a", 0, ["node1", None], unassigned=None), copies("b", 0, ["node1"])[0], being_built]
    shards = [replace(s, unassigned=left) if s.state == "UNASSIGNED" else s for s in shards]
    state = cluster(shards=shards, explanations=(waits,))
    assert hint(state).startswith("wait: ")
    assert hint(short_of_heap(state)).startswith("heap is short on node1, node2, node3, which refuses copies")


TOO_LARGE = (
    "org.elasticsearch.common.breaker.CircuitBreakingException: [parent] Data too large, data for "
    "[<http_request>] would be [1022127656/974.7mb], which is larger than the limit of "
    "[1020054732/972.7mb], real usage: [1022127656/974.7mb], new bytes reserved: "
)


@pytest.mark.parametrize(
    ("rest", "meaning"),
    [
        # https://github.com/openfoodfacts/openfoodfacts-infrastructure/issues/130
        (
            "[0/0b], usages [request=0/0b, fielddata=0/0b, in_flight_requests=0/0b, accounting=76897616/73.3mb]",
            "its heap is full",
        ),
        ("[0/0b], usages [request=821127656/783mb, fielddata=0/0b, in_flight_requests=0/0b]", "would fill its heap"),
        ("[97001234/92.5mb], usages [request=0/0b, fielddata=0/0b]", "would fill its heap"),
    ],
)
def test_a_heap_that_is_full_is_told_from_a_request_that_would_fill_it(rest: str, meaning: str) -> None:
    assert meaning in means(TOO_LARGE + rest)


# Masters

ALONE = (
    "[2025-04-04T06:38:48,212][WARN ][o.o.c.c.ClusterFormationFailureHelper] [os02] cluster-manager not "
    "discovered or elected yet, an election requires a node with id [9tukJ6SzSb6O5naDEQ0P6Q], have "
    "discovered [{os02}{XtQ51}{2-WQ}{os02}{10.0.0.2:9300}{dimr}{a=true}] which is not a quorum; discovery "
    "will continue using [%s] from hosts providers and [%s] from last-known cluster state; node term 9, last-accepted version 403 in term 9"
)
ITSELF = "{os02}{XtQ51}{2-WQ}{os02}{10.0.0.2:9300}{dimr}{a=true}"
HERE = "127.0.0.1:9300, [::1]:9300, 127.0.1.1:9300"


@pytest.mark.parametrize(
    ("seeds", "known", "meaning"),
    [
        (HERE, ITSELF, "it looks for other masters on its own host alone"),
        ("127.0.0.1:9300, 127.0.0.1:9301, [::1]:9300", ITSELF, "it looks for other masters on its own host alone"),
        (f"{HERE}, 10.0.0.1:9300", ITSELF, "too few masters are there"),
        (HERE, f"{ITSELF}, {{os01}}{{9tuk}}{{1}}{{os01}}{{10.0.0.1:9300}}{{dimr}}", "too few masters are there"),
    ],
)
def test_a_master_that_knows_no_address_of_the_others_never_finds_them(seeds: str, known: str, meaning: str) -> None:
    """The other master, whose vote counted, was up again: `start the others` did not help.

    https://github.com/Graylog2/graylog2-server/issues/22239
    """
    assert meaning in means(ALONE % (seeds, known))


# Files


@pytest.mark.parametrize("component", ["es", "hdfs", "kafka"])
def test_a_limit_of_open_files_is_raised_above_the_one_that_was_reached(component: str) -> None:
    """Its unit allowed 65,535 files, and 3,425 shards on one node used them up: 65,536 was advised.

    https://github.com/wazuh/wazuh-dashboard-plugins/issues/1138
    """
    messages = registry.component(component).messages
    advice = [t.advice for t, _, _ in explain(["java.io.IOException: Too many open files"], messages)]
    assert "to twice what it has" in "; ".join(advice)


# Snapshots


def test_no_snapshot_is_taken_into_a_repository_that_lost_files() -> None:
    """Each snapshot was PARTIAL, for the same file was missing; the first advice was to take one more.

    https://github.com/elastic/elasticsearch/issues/104598
    """
    state = cluster(["node1"], copies("a", 0, ["node1"]))

    def taken(hours: int, **fields: object) -> Snapshot:
        return Snapshot(
            name=f"s-{hours}",
            started_at=state.taken_at - timedelta(hours=hours),
            **{"state": "SUCCESS", "indices": ("a",), "in_part": (), "total_shards": 1, **fields},
        )  # type: ignore[arg-type]

    gone = "NoSuchFileException[/backups/indices/87gN/0/index-2Q_3S0a]"
    failed = taken(4, state="PARTIAL", in_part=("a",), failed_shards=1, reason=gone)
    held = replace(state, repositories=(Repository(name="r", snapshots=(failed, taken(60))),))
    assert hint(held, "ES_BACKUP_AGE").startswith("the newest one failed, and the next may too: see ES_BACKUP_FAILED")
    late = replace(state, repositories=(Repository(name="r", snapshots=(taken(60),)),))
    assert hint(late, "ES_BACKUP_AGE").startswith("take one")


def test_a_second_writer_of_a_repository_is_named() -> None:
    """https://github.com/elastic/curator/issues/1161"""
    said = (
        "[repo] concurrent modification of the index-N file, expected current generation [1290], actual "
        "current generation [1293]"
    )
    assert (mended_by(said) or "").startswith("stop whatever else writes to the repository")
    line = (
        "[2018-03-06T01:00:00,123][WARN ][o.e.s.SnapshotsService   ] [m1] [repo:curator-1] failed to finalize "
        "snapshot\norg.elasticsearch.repositories.RepositoryException: "
    )
    assert "somebody else writes to a repository" in means(line + said)


# Upgrades, zones


def test_a_node_that_is_older_than_its_cluster_is_upgraded() -> None:
    """Two nodes, one upgraded: it became the master, and took the old one no more. Of disks of other clusters was told.

    https://github.com/elastic/cloud-on-k8s/issues/5321
    """
    state = cluster(["node1", "node2"], copies("a", 0, ["node1", None]))
    new, old = state.servers or ()
    servers = (replace(new, version="8.0.0"), replace(old, version="7.17.0", master=""))
    out = replace(state, servers=servers, members=(state.members or ())[:1])
    assert hint(out, "ES_NODES").startswith("upgrade node2: it is older than all nodes of the cluster")
    alike = replace(out, servers=(replace(new, version="8.0.0"), replace(servers[1], version="8.0.0")))
    assert "upgrade" not in hint(alike, "ES_NODES")


def test_the_zone_that_counts_and_has_no_node_for_an_index_is_named() -> None:
    """Two copies in three zones, and a free node in the first: which zone wants a node was not told.

    https://github.com/opensearch-project/OpenSearch/issues/14789
    """
    state = cluster(["a1", "a2", "b1", "c1"], copies("orders", 0, ["a1", "b1", None]))
    members = tuple(replace(m, attributes={"zone": m.name[0]}) for m in state.members or ())
    settings = ClusterSettings(defaults={**WATERMARKS, "cluster.routing.allocation.awareness.attributes": "zone"})
    full = ("awareness", "there are too many copies of the shard allocated to nodes with attribute [zone]")
    nodes = {
        "a1": full,
        "a2": full,
        "b1": full,
        "c1": ("filter", 'node does not match index setting [index.routing.allocation.require] filters [box:"hot"]'),
    }
    lost = next(s for s in state.shards or () if not s.node)
    said = hint(replace(state, members=members, settings=settings, explanations=explained(lost, nodes)))
    assert (
        "zone c counts too, and orders may lie on no node there: add one that it may use, or lower its replicas" in said
    )


# A repository that not all nodes can use

NOT_ALL = (
    "[r] [[lyNF, 'RemoteTransportException[[n1][internal:admin/repository/verify]]; nested: "
    "RepositoryVerificationException[[r] a file written by cluster-manager to the store [/repo] cannot be "
    "accessed on the node [{n1}]. This might indicate that the store is not shared"
)


@pytest.mark.parametrize(
    ("reason", "advice"),
    [
        # https://github.com/opensearch-project/OpenSearch/issues/16830
        (NOT_ALL, "Is an upgrade under way? End it first"),
        # https://github.com/elastic/elasticsearch/issues/20541
        (
            (
                "[r] store location [/data/elk_bak] is not accessible on the node [{n2}]; nested: "
                "access_denied_exception: /data/elk_bak/tests-UI5"
            ),
            "the same user id",
        ),
        # https://github.com/opensearch-project/OpenSearch/issues/13024
        ("[r] cannot delete test data at ", "a node keeps files there open"),
        ("[r] path is not accessible on master node: The bucket does not exist", "the bucket is gone"),
    ],
)
def test_whoever_verifies_or_registers_a_repository_is_told_what_helps(reason: str, advice: str) -> None:
    """Only the check knew: the commands gave the server's words, or advice on folders where it was a bucket."""
    body = json.dumps({"error": {"reason": reason}, "status": 500})
    head = (
        f"HTTP/1.1 500 no\r\nContent-Type: application/json\r\nContent-Length: {len(body)}\r\nConnection: close\r\n\r\n"
    )
    with serving(answers(head + body)) as port:
        host = Host(name="n1", address="127.0.0.1")
        node = Node(Instance(cluster="p", component="es", host=host, roles=frozenset(), settings=Settings(port=port)))
        with pytest.raises(OperationFailed) as verified:
            vault.EsVault("r", lambda: node).verify()
        with pytest.raises(OperationFailed) as registered:
            registration.verify(node, "r")
    assert advice in (verified.value.hint or "")
    assert advice in (registered.value.hint or "")


def test_a_snapshot_that_does_not_count_says_what_helps() -> None:
    """https://github.com/elastic/elasticsearch/issues/104598"""
    record = SnapshotRecord(
        id="s",
        destination="r",
        what=(),
        taken_at=cluster().taken_at,
        status="partial",
        error="NoSuchFileException[/b/index-2Q]",
    )
    with pytest.raises(OperationFailed) as failed:
        vault._require_good(record)
    assert "files of the repository are gone" in (failed.value.hint or "")


def test_data_of_a_newer_version_are_kept_for_it() -> None:
    """Back from 7.0.0 to 6.7.1; a new start was advised.

    https://github.com/elastic/elasticsearch/issues/41780
    """
    text = (
        "[2019-05-03T09:09:27,233][ERROR][o.e.b.ElasticsearchUncaughtExceptionHandler] [n1] uncaught "
        "exception in thread [main]\n"
        "org.elasticsearch.bootstrap.StartupException: ElasticsearchException[java.io.IOException: failed "
        "to read [id:37, file:/d/_state/global-37.st]]; nested: XContentParseException[[-1:35] [meta_data] "
        "unknown field]; nested: IllegalArgumentException[Unexpected field [cluster_uuid_committed]];"
    )
    assert "written by a newer version" in means(text)


def test_what_a_master_waits_for_is_told_in_short_and_understood() -> None:
    """https://github.com/Graylog2/graylog2-server/issues/22239"""
    message = (ALONE % (HERE, ITSELF)).partition("[os02] ")[2]
    told = {"cluster_formation": [{"node_id": "x", "cluster_formation_message": message}]}
    stability = parse.stability({"indicators": {"master_is_stable": {"status": "red", "details": told}}})
    assert "have discovered [{os02}{XtQ51}] which is not a quorum" in stability.waits_for
    state = replace(cluster(["os01", "os02"]), master=None, stability=stability)
    alone = replace(state, servers=tuple(replace(s, master="", version="8.15.0") for s in state.servers or ()))
    assert hint(alone, "ES_MASTER").startswith("set `discovery.seed_hosts` of this node to all masters")
