"""Ten clusters of Elasticsearch and OpenSearch alone, as operators described them, each with what is right to say.

The states have the nodes, copies and settings of the reports; what a report leaves out is made up, and healthy.
"""

from __future__ import annotations

from dataclasses import replace
from typing import Any

import pytest

from bdops.checks.model import Severity
from bdops.components.es.collect import parse
from bdops.components.es.collect import snapshot_records as snapshots
from bdops.components.es.operations.restart import targets
from bdops.components.es.snapshots.indices import mounts_in
from bdops.components.es.snapshots.repository import with_mounts
from bdops.core.gate import Permission, evaluate
from bdops.errors import OperationFailed
from bdops.snapshots.arguments import DeleteArgs
from bdops.snapshots.targets import require_unneeded
from tests.field.test_reports import KINDS, can_stop, check, load
from tests.field.test_reports_es_hdfs import why
from tests.support.answers import check_of


def read_of(indices: dict[str, Any], routing: dict[str, Any] | None = None) -> parse.ClusterState:
    """What is read of a cluster state with these indices."""
    metadata = {"cluster_coordination": {}, "indices": indices}
    body = {"cluster_uuid": "u", "nodes": {}, "metadata": metadata, "routing_table": {"indices": routing or {}}}
    return parse.cluster_state(body)


# What is mounted from snapshots


def test_what_opensearch_mounts_from_a_snapshot_wants_no_snapshot() -> None:
    """Two nodes of the role `search` hold what is mounted; a snapshot of just that made them hang.

    https://github.com/opensearch-project/OpenSearch/issues/7179
    """
    state = load("es-search-nodes-of-mounted-indices")
    settings = {"index.store.type": "remote_snapshot", "index.searchable_snapshot.repository": "archive"}
    read = read_of({"remote-events-2023-02": {"settings": settings}})
    assert check_of(replace(state, indices=read.indices), "ES_BACKUP_MISSING").severity is Severity.OK


def test_a_search_node_is_restarted_as_one_that_holds_shards() -> None:
    """The same cluster: restarting them was the way out."""
    name = "es-search-nodes-of-mounted-indices"
    (reason,) = can_stop(name, "search-1").reasons
    assert (reason.rule, "mounted from a snapshot" in reason.harm) == ("ES_NO_REPLICA", True)
    assert can_stop(name, "search-1", accept=("ES_NO_REPLICA",)).verdict is Permission.OK
    (target,) = targets(load(name), ["events/es/search-1"], "restart")
    assert (target.role, "allocation-primaries" in target.acts) == ("data", True)


def test_the_cache_of_a_search_node_may_fill_its_disk() -> None:
    """The same cluster: the cache takes four fifths of a disk, and the low watermark is not for it."""
    state = load("es-search-nodes-of-mounted-indices")
    full = tuple(
        replace(s, disks=tuple(replace(d, available_bytes=d.total_bytes // 8) for d in s.disks))
        if s.name == "search-1"
        else s
        for s in state.servers
    )
    assert check_of(replace(state, servers=full), "ES_DISK").severity is Severity.OK


def test_a_search_replica_is_no_second_copy() -> None:
    """OpenSearch tells of each copy whether it is for searches alone: such a one never becomes the primary.

    https://github.com/opensearch-project/OpenSearch/issues/20200
    """
    state = load("es-search-nodes-of-mounted-indices")
    copies = [
        {"state": "STARTED", "primary": n == "data-1", "searchOnly": n != "data-1", "node": n, "relocating_node": None}
        for n in ("data-1", "search-1", "search-2")
    ]
    read = read_of({"test-index": {"state": "open"}}, {"test-index": {"shards": {"0": copies}}})
    facts = KINDS["es"][2](replace(state, shards=read.shards, indices=read.indices))

    def rules(*nodes: str) -> list[str]:
        return [r.rule for r in evaluate(facts, [f"events/es/{n}" for n in nodes]).reasons]

    assert rules("data-1") == ["ES_NO_REPLICA"]
    assert rules("search-1") == []
    assert rules("search-1", "search-2") == ["ES_NO_REPLICA"]


ARCHIVE = [
    {
        "snapshot": name,
        "uuid": f"uuid-{name}",
        "state": "SUCCESS",
        "indices": ["logs-1"],
        "start_time_in_millis": at,
        "end_time_in_millis": at + 1,
    }
    for name, at in (("ilm-1", 1_764_000_000_000), ("nightly", 1_764_900_000_000))
]


@pytest.mark.parametrize(
    "settings",
    [
        {"store": {"snapshot": {"snapshot_uuid": "uuid-ilm-1"}}},
        {"searchable_snapshot": {"snapshot_id": {"uuid": "uuid-ilm-1"}}},
    ],
)
def test_a_snapshot_that_an_index_is_mounted_from_is_not_pruned(settings: dict[str, Any]) -> None:
    """Elasticsearch lets it be deleted, and the index is green until its node is restarted.

    https://github.com/elastic/elasticsearch/issues/108450
    """
    mounted = mounts_in({"metadata": {"indices": {"partial-logs-1": {"settings": {"index": settings}}}}})
    older, newer = records = with_mounts(snapshots.records("archive", {"snapshots": ARCHIVE}), mounted)
    assert (older.needed, newer.needed) == ("mounted as partial-logs-1", None)
    planned = DeleteArgs(id="ilm-1", destination="archive", taken_at=older.taken_at.isoformat())
    with pytest.raises(OperationFailed, match="mounted as partial-logs-1"):
        require_unneeded(older, records, planned)


def test_an_index_whose_snapshot_is_gone_is_told_while_all_is_green() -> None:
    """The snapshot behind a frozen index was deleted: nobody sees it before the node that has the cache restarts.

    https://github.com/elastic/elasticsearch/issues/85706
    """
    settings = {
        "index.store.type": "snapshot",
        "index.store.snapshot.repository_name": "found-snapshots",
        "index.store.snapshot.snapshot_name": "ilm-1",
    }
    mounted = read_of({"partial-test-1": {"settings": settings}}).indices
    lacks = parse.missing_snapshots("found-snapshots", mounted, {"snapshots": [{"snapshot": "ilm-2"}]})
    state = load("es-frozen-node-back-during-an-upgrade")
    repository = replace(state.repositories[0], name="found-snapshots", lacks=lacks)
    found = check_of(replace(state, indices=mounted, repositories=(repository,)), "ES_BACKUP_MISSING")
    assert (found.severity, found.objects[0].object) == (Severity.CRITICAL, "partial-test-1")
    assert parse.missing_snapshots("found-snapshots", mounted, {"snapshots": [{"snapshot": "ilm-1"}]}) == ()


# Restarts


def test_an_index_that_is_being_closed_is_waited_for() -> None:
    """All its copies start anew, and the cluster is red for a moment: no reason to give a restart up.

    https://github.com/opensearch-project/OpenSearch/issues/16016
    """
    assert can_stop("es-index-being-closed", "n1").verdict is Permission.WAIT


def test_frozen_shards_stay_away_while_allocation_is_for_primaries() -> None:
    """A frozen node is back in the middle of an upgrade; its indices are not, until the setting is put back.

    https://github.com/elastic/elasticsearch/issues/96009
    """
    name = "es-frozen-node-back-during-an-upgrade"
    assert why(name, "ES_STATUS").because[0].because[0].code == "ES_ALLOCATION_SETTINGS"
    assert can_stop(name, "frozen-1").verdict is Permission.REFUSE


def test_the_second_of_three_masters_does_not_go_after_the_first() -> None:
    """Masters were scaled down from three to one, one after the other, and none was taken out of the votes.

    https://github.com/opensearch-project/opensearch-k8s-operator/issues/1448
    """
    name = "es-masters-scaled-down-without-exclusions"
    assert "the next loss stops the cluster" in check(name, "ES_MASTER_QUORUM").summary
    (reason,) = can_stop(name, "masters-1", accept=("ES_ONLY_MASTER",)).reasons
    assert (reason.rule, reason.acceptable) == ("ES_QUORUM", False)


# Copies that find no node


def test_a_limit_that_came_from_the_hot_tier() -> None:
    """An index is mounted on the only cold node, and still has the limit that spread it over two hot ones.

    https://github.com/elastic/elasticsearch/issues/115479
    """
    hint = check("es-cold-mount-with-a-limit-of-the-hot-tier", "ES_UNASSIGNED_SHARDS").hint or ""
    assert "raise `total_shards_per_node`" in hint


def test_an_index_for_frozen_nodes_where_there_are_none() -> None:
    """It was mounted before there was a frozen tier: red, with nothing lost.

    https://github.com/elastic/elasticsearch/issues/72771
    """
    name = "es-frozen-mount-without-a-frozen-node"
    assert "no node is of data_frozen" in (check(name, "ES_UNASSIGNED_SHARDS").hint or "")
    assert check(name, "ES_SHARD_LIMIT").severity is Severity.OK


def test_the_tier_is_named_that_wants_another_node() -> None:
    """Two hot nodes and a warm one: a replica of a warm index has no node, and another hot one would not help.

    https://github.com/elastic/elasticsearch/issues/129812
    """
    name = "es-one-warm-node-for-two-copies"
    assert "add nodes of data_warm" in (check(name, "ES_UNASSIGNED_SHARDS").hint or "")
    assert can_stop(name, "instance-10", accept=("ES_LAST_COPY",)).verdict is Permission.OK


def test_replicas_that_wait_for_room_name_the_full_nodes() -> None:
    """An index wants a copy on every node, and some are over the low watermark: yellow, whenever a node has moved.

    https://github.com/opensearch-project/OpenSearch/issues/15919
    """
    name = "es-security-index-on-nodes-over-the-low-watermark"
    assert "make room on data-09, data-10, data-11" in (check(name, "ES_UNASSIGNED_SHARDS").hint or "")
    assert can_stop(name, "data-01").verdict is Permission.OK


def test_replicas_that_wait_for_newer_nodes_want_the_upgrade_to_go_on() -> None:
    """One of ten nodes is newer, and has all primaries of the new day: no replica of them finds a node.

    https://github.com/elastic/elasticsearch/issues/10951
    """
    name = "es-one-of-ten-nodes-is-newer"
    assert "go on with the upgrade" in (check(name, "ES_UNASSIGNED_SHARDS").hint or "")
    assert can_stop(name, "db-001").verdict is Permission.OK
    assert can_stop(name, "db-010").verdict is Permission.REFUSE
