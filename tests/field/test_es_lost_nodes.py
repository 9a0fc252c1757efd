"""Clusters of Elasticsearch and OpenSearch in trouble, as operators described them in public.

Nodes lost, masters without their disks, one full disk, restarts, snapshots and restores. The states have what the
servers of the reports told; what a report leaves out is made up, and healthy.
"""

from __future__ import annotations

from dataclasses import replace
from typing import Any

import pytest

from bdops.checks.model import Severity
from bdops.components.es.collect import snapshot_records as snapshots
from bdops.components.es.facts.stale_settings import stale_settings
from bdops.components.es.operations import restart
from bdops.components.es.snapshots.planning import pick
from bdops.components.es.state import ClusterSettings, Disk, EsState, Index
from bdops.core.gate import Permission
from tests.field.test_reports_es_shards import explained, hint, stop, without_node
from tests.field.test_reports_es_snapshots import backups, holding, taken, with_indices
from tests.support.answers import check_of
from tests.support.es.states import GONE, UP, WATERMARKS, cluster, copies, instance
from tests.unit.components.es.test_es_states import assert_live_run_tells_as_much

ENABLE = "cluster.routing.allocation.enable"
NEW = {"reason": "INDEX_CREATED"}


def settings(**levels: dict[str, str]) -> ClusterSettings:
    return ClusterSettings(defaults=WATERMARKS, **levels)


# Restarts and what they leave behind


def test_a_transient_setting_overrules_the_one_that_was_put_back() -> None:
    """After a rolling restart the persistent value is `all` again, and a transient one is still `primaries`: yellow.

    https://github.com/opensearch-project/opensearch-k8s-operator/issues/400
    """
    both = settings(persistent={ENABLE: "all"}, transient={ENABLE: "primaries"})
    state = cluster(shards=without_node("logs", ["node1", None], NEW), settings=both)
    found = check_of(state, "ES_ALLOCATION_SETTINGS")
    assert [f.detail for f in found.objects] == ["primaries (transient)"]
    assert [(left.key, left.fixable) for left in stale_settings(state)] == [(f"transient/{ENABLE}", True)]


def test_an_index_is_made_right_before_a_node_stops() -> None:
    """Allocation was for primaries alone already, so its one copy went down with the node: red at every restart.

    https://github.com/opensearch-project/OpenSearch/issues/17747
    """
    before = cluster(shards=copies("orders", 0, ["node1", "node2"]))
    (target,) = restart.targets(before, [instance("node1")], "restart")
    assert target.acts.index("allocation-primaries") == target.acts.index("restart") - 1
    made = [*(before.shards or ()), *without_node("logs", ["node1", None], NEW)]
    (reason,) = stop(cluster(shards=made, settings=settings(persistent={ENABLE: "primaries"})), "node1").reasons[1:]
    assert (reason.rule, f"no other is built while {ENABLE} is primaries" in reason.harm) == ("ES_LAST_COPY", True)


def test_a_drain_that_was_given_up_keeps_a_node_empty() -> None:
    """One shard of the index is allowed on a node, so the drain never ended; its address stayed excluded.

    https://github.com/zalando-incubator/es-operator/issues/128
    """
    limit = {"index.routing.allocation.total_shards_per_node": "1"}
    state = cluster(
        ["n0", "n1"],
        [*copies("q", 0, ["n0"]), *copies("q", 1, ["n1"])],
        indices=[Index(name="q", shards=2, replicas=0, allocation=limit)],
        settings=settings(transient={"cluster.routing.allocation.exclude._ip": "10.0.0.1"}),
    )
    members = tuple(replace(m, address=f"10.0.0.{m.name[-1]}:9300") for m in state.members or ())
    (found,) = check_of(replace(state, members=members), "ES_ALLOCATION_EXCLUDES").objects
    assert "10.0.0.1 (transient): n1, 1 shard still there, and the drain does not end" in found.detail
    assert "total_shards_per_node is 1" in found.detail


# Masters and lost nodes


def test_two_of_three_masters_do_not_come_back() -> None:
    """The hosts of a group went down and up again, and one master alone waits for the others.

    https://github.com/elastic/helm-charts/issues/1654
    """
    state = cluster({"m0": UP, "m1": GONE, "m2": GONE}, master="")
    servers = tuple(s if s.error else replace(s, master="") for s in state.servers or ())
    alone = replace(state, servers=servers, members=None, master=None, health=None, shards=None)
    assert hint(alone, "ES_MASTER").startswith("start m1, m2 with the old data directory")
    assert stop(alone, "m0").verdict is Permission.UNKNOWN


@pytest.mark.parametrize("uuid", ["old", None])
def test_new_masters_do_not_make_the_old_data_worthless(uuid: str | None) -> None:
    """The masters had no disks of their own: they made a new, empty cluster, which the data nodes cannot join.

    To empty the data nodes lets them join, and deletes everything. A node that has been started anew does not tell
    which cluster it was in: its log does.

    https://github.com/bitnami/charts/issues/11417
    """
    state = cluster(["m0", "d0", "d1"], roles={"m0": ["master"], "d0": ["data"], "d1": ["data"]})
    servers = [s if s.name == "m0" else replace(s, master="", cluster_uuid=uuid) for s in state.servers or ()]
    members = tuple(m for m in state.members or () if m.name == "m0")
    apart = replace(state, members=members, servers=tuple(servers))
    assert "d0, d1" in hint(apart, "ES_NODES")
    assert "keep `path.data`" in hint(apart, "ES_NODES")
    assert "Start the masters with the disks that they had before" in hint(apart, "ES_NODES")
    assert "no majority" not in check_of(apart, "ES_MASTER").summary
    assert_live_run_tells_as_much(apart)
    now = tuple(replace(s, started_at=apart.taken_at, cluster_uuid=None) for s in servers)
    assert "path.data" not in hint(replace(apart, servers=now), "ES_NODES"), "a restart is under way"


def test_a_node_was_taken_out_with_the_only_copy() -> None:
    """It was drained, and got a shard again before it was deleted: red, and no node that is left has the shard.

    https://github.com/apecloud/kubeblocks-addons/pull/2786
    """
    shards = without_node("orders", [None], {"reason": "NODE_LEFT"})
    why = explained(shards[0], {"n0": {"found": False}, "n1": {"found": False}}, "no_valid_shard_copy")
    said = hint(cluster(["n0", "n1"], shards, explanations=why))
    assert "bring back a node or disk that was taken out, or restore from a snapshot" in said


# Disks


def with_disks(state: EsState, *available: int) -> EsState:
    disks = tuple(Disk(path=f"/data{i}", total_bytes=1000, available_bytes=free) for i, free in enumerate(available))
    return replace(state, servers=tuple(replace(s, disks=disks) if s.name == "node2" else s for s in state.servers))


def test_one_of_seven_disks_of_a_node_is_full() -> None:
    """All nodes have terabytes left, and indices become read-only again and again.

    https://github.com/elastic/elasticsearch/issues/36965
    """
    state = cluster(shards=copies("a", 0, ["node1", "node2"]))
    found = check_of(with_disks(state, 500, 500, 500, 5, 500, 500, 500), "ES_DISK")
    assert (found.severity, [f.object for f in found.objects]) == (Severity.CRITICAL, ["node2:/data3"])
    assert "see what fills node2:/data3" in (found.hint or "")
    assert hint(with_disks(state, 5, 5), "ES_DISK").startswith("delete whole indices")


# Snapshots and restores


def partial(why: str) -> EsState:
    """The last of two snapshots lacks a shard for this reason."""
    failure = {"index": "a", "shard_id": 0, "reason": why, "status": "INTERNAL_SERVER_ERROR"}
    last = taken("n-1", 0.5, "a", "b", state="PARTIAL", failures=[failure], shards={"total": 2, "failed": 1})
    return replace(with_indices("a", "b"), repositories=(holding(taken("n-2", 2, "a", "b"), last),))


def test_a_node_was_restarted_while_a_snapshot_was_taken() -> None:
    """It was back a moment later, and all of its shards that were not written yet are missing.

    https://github.com/elastic/elasticsearch/issues/92728
    """
    found = backups(partial("node left the cluster during snapshot"))["FAILED"]
    assert "Once it is back, take another one: `bdops es snapshot create`" in (found.hint or "")
    assert "see ES_STATUS" in (backups(partial("primary shard is not allocated"))["FAILED"].hint or "")


def test_the_files_of_a_repository_were_deleted_by_hand() -> None:
    """The cluster remembers what was there, and every snapshot fails from then on.

    https://github.com/opendistro-for-elasticsearch/index-management/issues/453
    """
    why = "RepositoryException[could not read]; nested: NoSuchFileException[/mnt/snapshots/indices/x/0/index-y]"
    assert "register a new repository in an empty place" in (backups(partial(why))["FAILED"].hint or "")


def test_what_a_server_made_for_itself_does_not_stop_a_restore() -> None:
    """A whole snapshot is restored into a new cluster, which has made an index of its own by that time.

    https://github.com/elastic/elasticsearch/issues/78320
    """

    said: list[str] = []

    def chosen(patterns: list[str] | None = None, **more: Any) -> list[str]:
        body = taken("s", 1, ".geoip_databases", "orders", **more)
        found = pick(snapshots.records("backup", {"snapshots": [body]}), None, patterns)
        said.extend(found.notes)
        return found.indices

    features = [{"feature_name": "geoip", "indices": [".geoip_databases"]}]
    assert (chosen(feature_states=features), said) == (["orders"], [])
    assert chosen() == chosen(["-.geoip*"]) == ["orders"]
    assert "--index .geoip_databases takes it" in said[0]
    assert chosen([".geoip*"]) == [".geoip_databases"]
