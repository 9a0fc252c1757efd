"""Clusters of Elasticsearch and OpenSearch whose copies have no node, as operators described them.

The answers of the servers have the form of the reports; names are shortened, and what a report leaves out is healthy.
"""

from __future__ import annotations

from collections.abc import Sequence
from dataclasses import replace
from datetime import timedelta
from typing import Any

from bdops.checks.model import Severity
from bdops.components.es.collect import parse
from bdops.components.es.collect.collector import with_node_reports
from bdops.components.es.facts.nodes import zen_voters
from bdops.components.es.facts.stale_settings import stale_settings
from bdops.components.es.gates import gate_facts
from bdops.components.es.state import ClusterSettings, Disk, EsState, Explanation, Health, Index, Shard
from bdops.core.gate import GateResult, evaluate
from tests.support.answers import check_of
from tests.support.es.states import GONE, UP, WATERMARKS, cluster, copies, instance

HELD = "a copy of this shard is already allocated to this node"


def stop(state: EsState, *nodes: str) -> GateResult:
    return evaluate(gate_facts(state), [instance(n) for n in nodes])


def hint(state: EsState, code: str = "ES_UNASSIGNED_SHARDS") -> str:
    return check_of(state, code).hint or ""


def explained(shard: Shard, nodes: dict[str, Any], can: str = "no", why: str = "") -> tuple[Explanation, ...]:
    """`GET _cluster/allocation/explain`. `nodes`: the decider and its words, or what the node has on its disk."""
    decisions = [
        {"node_name": name, "node_decision": "no", "store": said}
        if isinstance(said, dict)
        else {"node_name": name, "deciders": [{"decider": said[0], "decision": "NO", "explanation": said[1]}]}
        for name, said in nodes.items()
    ]
    body = {"can_allocate": can, "allocate_explanation": why, "node_allocation_decisions": decisions}
    return (parse.explanation({"index": shard.index, "shard": shard.shard, "primary": shard.primary, **body}),)


def without_node(index: str, holders: Sequence[str | None], info: dict[str, Any]) -> list[Shard]:
    """Copies of a shard; those without a node have this `unassigned_info`."""
    lost = parse.cluster_state(
        {
            "cluster_uuid": "u",
            "nodes": {},
            "metadata": {},
            "routing_table": {
                "indices": {
                    index: {"shards": {"0": [{"state": "UNASSIGNED", "primary": True, "unassigned_info": info}]}}
                }
            },
        }
    ).shards[0]
    return [s if s.node else replace(s, unassigned=lost.unassigned) for s in copies(index, 0, holders)]


# Given up


LOCKED = {
    "reason": "ALLOCATION_FAILED",
    "at": "2017-03-04T04:59:38.099Z",
    "failed_attempts": 5,
    "details": "failed to create shard, failure IOException[failed to obtain in-memory shard lock]; nested: "
    "ShardLockObtainFailedException[[mark][0]: obtaining shard lock timed out after 5000ms]; ",
}


def test_copies_that_were_given_up_are_tried_again() -> None:
    """A lock was held too long, five times: red for days, and manual allocation was tried, which loses data.

    https://github.com/elastic/elasticsearch/issues/23199
    """
    assert "es reroute retry-failed" in hint(cluster(shards=without_node("mark", [None], LOCKED)))
    (reason,) = stop(cluster(shards=without_node("mark", ["node1", None], LOCKED)), "node1").reasons
    assert (reason.rule, "try them again first" in reason.harm) == ("ES_LAST_COPY", True)


# Filters, shutdowns and hosts


def test_a_filter_that_a_shrink_left_behind_is_named() -> None:
    """The index was to be shrunk on one node, by its id, and that node never came back.

    https://github.com/elastic/elasticsearch/issues/61174
    """
    name = "index.routing.allocation.require._id"
    shards = copies("logs-1", 0, ["node1", None])
    state = cluster(shards=shards, indices=[Index(name="logs-1", allocation={name: "gone"})])
    assert f"{name} is gone: set that to `null`" in hint(state)
    assert f"{name} is gone" in stop(state, "node1").reasons[0].harm


def test_a_filter_that_is_how_an_index_is_meant_to_lie_is_left_alone() -> None:
    """The same, where the filter is the old way to keep an index on warm nodes, and one of two warm nodes is away."""
    warm = Index(name="logs-1", allocation={"index.routing.allocation.require.data": "warm"})
    state = cluster({"node1": UP, "node2": GONE, "node3": UP}, copies("logs-1", 0, ["node1", None]), indices=[warm])
    kinds = {"node1": "warm", "node3": "hot"}
    members = tuple(replace(m, attributes={"data": kinds[m.name]}) for m in state.members or ())
    assert "require.data" not in hint(replace(state, members=members))


def test_a_mark_for_a_restart_that_is_over_is_told() -> None:
    """Two nodes, all green, and system indices without a replica: one node is still marked for its restart.

    https://github.com/elastic/elasticsearch/issues/89823
    """
    state = cluster(["node1", "node2"], copies(".security", 0, ["node1"]))
    marked_ms = int((state.taken_at - timedelta(days=3)).timestamp() * 1000)
    record = {"type": "RESTART", "reason": "upgrade", "shutdown_startedmillis": marked_ms, "node_seen": True}
    nodes = {"id-node2": {"name": "node2"}}
    metadata = {"node_shutdown": {"nodes": {"id-node2": record}}}
    read = parse.cluster_state({"cluster_uuid": "u", "nodes": nodes, "metadata": metadata})
    marked = replace(state, shutdowns=read.shutdowns)
    since = replace(marked, servers=tuple(replace(s, started_at=state.taken_at) for s in state.servers or ()))
    found = check_of(since, "ES_ALLOCATION_EXCLUDES")
    assert (found.severity, found.objects[0].object) == (Severity.WARNING, "node2")
    assert "_nodes/id-node2/shutdown" in [left.key for left in stale_settings(since)]
    before = replace(marked, servers=tuple(replace(s, started_at=state.taken_at - timedelta(9)) for s in state.servers))
    assert check_of(before, "ES_ALLOCATION_EXCLUDES").severity is Severity.OK


def test_one_copy_a_host_where_hosts_have_two_nodes() -> None:
    """An index wants a copy on every node, and a host may have one copy alone: yellow for ever.

    https://github.com/elastic/elasticsearch/issues/14979
    """
    shards = without_node("kibana", ["n0", "n2", None, None], {"reason": "REPLICA_ADDED"})
    beside = "already allocated to host address [10.0.0.1], and [cluster.routing.allocation.same_shard.host] is [true]"
    nodes = {"n0": ("same_shard", HELD), "n1": ("same_shard", beside)}
    state = cluster(
        ["n0", "n1", "n2", "n3"],
        shards,
        indices=[Index(name="kibana", replicas=3, auto_expand="0-all")],
        explanations=explained(shards[-1], nodes),
        settings=ClusterSettings(defaults={**WATERMARKS, "cluster.routing.allocation.same_shard.host": "true"}),
    )
    members = tuple(replace(m, address=f"10.0.0.{i // 2}:930{i % 2}") for i, m in enumerate(state.members or ()))
    found = check_of(replace(state, members=members), "ES_UNASSIGNED_SHARDS")
    assert "n1 (another node of its host holds a copy of it)" in found.objects[0].detail
    assert "it asks for 4 copies, and 2 nodes may hold one" in found.objects[0].detail
    assert "lower `index.auto_expand_replicas`" in (found.hint or "")


# No good copy


def test_the_only_copy_is_damaged_and_no_node_is_away() -> None:
    """One node, and its copy cannot be read: there is no other node to be brought back.

    https://github.com/clearml/clearml/issues/315
    """
    shards = without_node("events", [None], {"reason": "CLUSTER_RECOVERED"})
    damaged = {"in_sync": True, "store_exception": {"type": "corrupt_index_exception", "reason": "failed engine"}}
    state = cluster(["node1"], shards, explanations=explained(shards[0], {"node1": damaged}, "no_valid_shard_copy"))
    assert "restore from a snapshot" in hint(state)


def test_no_node_has_any_copy() -> None:
    """A master was away while indices were deleted, and brought their names back: red, and nothing is on any disk.

    https://github.com/elastic/elasticsearch/issues/34790
    """
    shards = without_node("old", [None], {"reason": "DANGLING_INDEX_IMPORTED"})
    why = explained(shards[0], {"node1": {"found": False}}, "no_valid_shard_copy")
    assert "delete what was deleted before" in hint(cluster(shards=shards, explanations=why))
    away = cluster({"node1": UP, "node2": UP, "node3": GONE}, shards, explanations=why)
    assert "bring back the nodes" in hint(away)


# Blocks and limits


def full(state: EsState, available: int) -> EsState:
    disks = (Disk(path="/data", total_bytes=1000, available_bytes=available),)
    return replace(state, servers=tuple(replace(s, disks=disks) for s in state.servers or ()))


def test_opensearch_lets_no_index_be_made() -> None:
    """All disks are over the high watermark: writes go on, and the next daily index cannot be made.

    https://github.com/Graylog2/docker-compose/issues/57
    """
    blocked = ClusterSettings(defaults=WATERMARKS, persistent={"cluster.blocks.create_index": "true"})
    state = cluster(["node1"], copies("graylog_0", 0, ["node1"]), settings=blocked)
    found = check_of(full(state, 80), "ES_READ_ONLY_BLOCK")
    assert (found.severity, "make room" in (found.hint or "")) == (Severity.CRITICAL, True)
    assert "`null` for `cluster.blocks.create_index`" in hint(full(state, 500), "ES_READ_ONLY_BLOCK")


def elasticsearch_6(masters: Sequence[str], settings: dict[str, str]) -> parse.ClusterState:
    """`_cluster/state` of 6.8: neither roles nor a voting configuration."""
    nodes = {f"id-{n}": {"name": n, "transport_address": "10.0.0.1:9300", "attributes": {}} for n in masters}
    metadata = {"indices": {"alerts": {"state": "open", "settings": settings}}}
    return parse.cluster_state({"cluster_uuid": "u", "nodes": nodes, "metadata": metadata})


def test_elasticsearch_6_leaves_indices_read_only_when_there_is_room_again() -> None:
    """A disk was full two days ago, and nothing has been written since.

    https://github.com/wazuh/wazuh-dashboard-plugins/issues/1570
    """
    read = elasticsearch_6(["node1"], {"index.blocks.read_only_allow_delete": "true"})
    state = cluster(["node1"], copies("alerts", 0, ["node1"]), indices=read.indices)
    assert hint(state, "ES_READ_ONLY_BLOCK").startswith("the disks have room, so remove the block")


def test_masters_of_elasticsearch_6_are_counted_without_a_voting_configuration() -> None:
    """Three masters of 6.8, two of which an election wants: one is away, and the next one stays.

    https://github.com/elastic/helm-charts/issues/376
    """
    read = elasticsearch_6(["m0", "m1", "m2", "d0", "d1"], {})
    state = cluster(["m0", "m1", "m2", "d0", "d1"], members=read.members, coordination=read.coordination)
    state = replace(state, expected=tuple(replace(n, roles=()) for n in state.expected or ()))
    kinds = {"m0": "master", "m1": "master", "m2": "master", "d0": "data", "d1": "data"}
    own = {instance(n): parse.NodeReport(host=n, roles=(kind,), disks=()) for n, kind in kinds.items()}
    told = with_node_reports(with_node_reports(state, {}), own)
    assert told.coordination is not None
    assert told.coordination.voting == ("m0", "m1", "m2"), "the gate asks for the roles later than for the rest"
    three = cluster(["m0", "m1", "m2"])
    assert not stop(replace(three, coordination=zen_voters(three)), "m1").reasons
    two = cluster({"m0": UP, "m1": UP, "m2": GONE})
    assert [r.rule for r in stop(replace(two, coordination=zen_voters(two)), "m1").reasons] == ["ES_QUORUM"]


def test_a_thousand_shards_on_one_node() -> None:
    """Nothing can be saved any more; replicas that can never have a node count as well.

    https://github.com/wazuh/wazuh-puppet/issues/222
    """
    lost = [s for i in range(13) for s in without_node(f"w{i}", ["node1", None], {"reason": "INDEX_CREATED"})]
    indices = [Index(name="alerts", shards=974, replicas=0), *(Index(name=f"w{i}") for i in range(13))]
    state = cluster(["node1"], lost, indices=indices)
    assert check_of(state, "ES_SHARD_LIMIT").severity is Severity.CRITICAL
    assert "lower `index.number_of_replicas`" in hint(state)


# Ten more: copies that find no node


def created(state: EsState, index: str, holders: Sequence[str | None], age: timedelta) -> list[Shard]:
    return without_node(index, holders, {"reason": "INDEX_CREATED", "at": (state.taken_at - age).isoformat()})


def test_a_replica_waits_while_its_index_is_pinned_to_one_node() -> None:
    """A shrink that never ended keeps the index on one node, by its name, since that node's neighbour left.

    https://github.com/opensearch-project/index-management/issues/1585
    """
    name = "index.routing.allocation.require._name"
    state = cluster(
        shards=copies("ingress", 0, ["node1", None]), indices=[Index(name="ingress", allocation={name: "node1"})]
    )
    assert f"{name} is node1: set that to `null`" in hint(state)
    assert "lower `index.number_of_replicas`" not in hint(state)


def test_a_limit_of_shards_per_node_leaves_one_node_which_has_a_copy() -> None:
    """All others have two shards of the index, and two are allowed.

    https://github.com/opensearch-project/OpenSearch/issues/12957
    """
    shards = without_node("index1", ["node1", None], {"reason": "INDEX_CREATED"})
    why = explained(shards[1], {"node1": ("same_shard", HELD), "node2": ("shards_limit", "too many shards [2]")})
    assert "raise `total_shards_per_node`" in hint(cluster(shards=shards, explanations=why))


def test_an_include_that_was_to_undo_an_exclude() -> None:
    """A drained node was to be taken back: now only it may have shards, and it may have none. New indices are red.

    https://github.com/elastic/elasticsearch/issues/13269
    """
    both = {f"cluster.routing.allocation.{kind}._name": "node3" for kind in ("exclude", "include")}
    state = cluster(settings=ClusterSettings(defaults=WATERMARKS, transient=both))
    found = check_of(state, "ES_ALLOCATION_EXCLUDES")
    assert (found.severity, "leave no node" in found.summary) == (Severity.CRITICAL, True)
    lost = replace(state, shards=tuple(created(state, "today", [None], timedelta(hours=1))))
    assert ("ES_RED", "REFUSE") in [(r.rule, r.verdict.name) for r in stop(lost, "node1").reasons]
    new = replace(state, shards=tuple(created(state, "today", [None], timedelta(seconds=5))))
    assert ("ES_RED", "WAIT") in [(r.rule, r.verdict.name) for r in stop(new, "node1").reasons]


def test_a_drain_that_awareness_does_not_let_end() -> None:
    """Three data nodes on two machines: the copies of the one that is alone on its machine cannot leave it.

    https://github.com/apecloud/kubeblocks-addons/issues/2563
    """
    drain = {"cluster.routing.allocation.exclude._name": "data-2"}
    aware = {**WATERMARKS, "cluster.routing.allocation.awareness.attributes": "machine"}
    nodes = ["data-0", "data-1", "data-2"]
    state = cluster(nodes, copies("a", 0, nodes[1:]), settings=ClusterSettings(defaults=aware, transient=drain))
    places = {"data-0": "A", "data-1": "A", "data-2": "B"}

    def found(machines: dict[str, str]) -> str:
        members = tuple(replace(m, attributes={"machine": machines[m.name]}) for m in state.members or ())
        return check_of(replace(state, members=members), "ES_ALLOCATION_EXCLUDES").summary

    assert "no other node may take a[0], as awareness" in found(places)
    assert "no other node" not in found({n: n for n in nodes})


def test_a_cluster_without_a_data_node() -> None:
    """Its only node was given the role of a master alone. Nobody is to delete indices for that.

    https://github.com/truenas/charts/issues/1131
    """
    shards = without_node("logs", [None, None], {"reason": "INDEX_CREATED"})
    state = cluster(["es"], shards, roles={"es": ("master",)}, indices=[Index(name="logs", tiers=("data_content",))])
    assert hint(state) == "no node of the cluster holds data: give one the role `data`"
    assert check_of(state, "ES_SHARD_LIMIT").severity is Severity.UNKNOWN


def test_a_damaged_primary_is_not_tried_again() -> None:
    """Its transaction log is cut short: five more attempts end like the first five.

    https://github.com/elastic/elasticsearch/issues/87714
    """
    damaged = "failed to recover from translog; nested: TranslogCorruptedException[translog is corrupted]; "
    info = {"reason": "ALLOCATION_FAILED", "failed_attempts": 5, "details": damaged}
    text = hint(cluster(shards=without_node("mail", [None], info)))
    assert ("restore it from a snapshot" in text, "retry-failed" in text) == (True, False)
    assert "retry-failed" in hint(cluster(shards=without_node("mail", ["node1", None], info)))


def test_a_copy_that_may_be_allocated_and_is_not() -> None:
    """Disks were full when the index was made, and are not any more; the master does not look again by itself.

    https://github.com/opensearch-project/OpenSearch/issues/9922
    """
    shards = without_node("index1", [None], {"reason": "INDEX_CREATED"})
    assert "`bdops es reroute retry-failed`" in hint(
        cluster(shards=shards, explanations=explained(shards[0], {}, "yes"))
    )


def test_an_operator_left_allocation_at_primaries() -> None:
    """An upgrade was given up half way, and all new indices are yellow.

    https://github.com/opensearch-project/opensearch-k8s-operator/issues/290
    """
    left = ClusterSettings(defaults=WATERMARKS, transient={"cluster.routing.allocation.enable": "primaries"})
    state = cluster(shards=without_node("network", ["node1", None], {"reason": "INDEX_CREATED"}), settings=left)
    assert "bdops doctor --fix" in hint(state, "ES_ALLOCATION_SETTINGS")


def test_two_masters_of_elasticsearch_6_that_can_each_elect_themselves() -> None:
    """One was away, the other was written to; then the first came back, and what was written was gone.

    https://github.com/elastic/elasticsearch/issues/39282
    """

    def found(minimum: str) -> Severity:
        defaults = {**WATERMARKS, "discovery.zen.minimum_master_nodes": minimum}
        state = cluster(["a", "b"], settings=ClusterSettings(defaults=defaults))
        return check_of(replace(state, coordination=zen_voters(state)), "ES_MASTER_QUORUM").severity

    assert [found(m) for m in ("-1", "1", "2")] == [Severity.CRITICAL, Severity.CRITICAL, Severity.OK]


def test_a_data_node_that_restarts_asks_for_no_other_minimum_of_masters() -> None:
    """Elasticsearch 6 does not tell the roles of a node that is away, and the inventory need not."""
    settings = ClusterSettings(defaults={**WATERMARKS, "discovery.zen.minimum_master_nodes": "2"})
    kinds = {"m0": ["master"], "m1": ["master"], "m2": ["master"], "d0": ["data"]}
    state = cluster({"m0": UP, "m1": UP, "m2": UP, "d0": GONE}, roles=kinds, settings=settings)
    state = replace(state, expected=tuple(replace(n, roles=()) for n in state.expected or ()))
    found = check_of(replace(state, coordination=zen_voters(state)), "ES_MASTER_QUORUM")
    assert "discovery.zen.minimum_master_nodes" not in {f.object for f in found.objects}


def test_all_nodes_are_there_and_no_index_is_loaded() -> None:
    """The masters wait for more data nodes than the cluster has: red, without any shard.

    https://github.com/elastic/elasticsearch/issues/25126
    """
    state = cluster(health=Health(status="red"), cluster_blocks=("state not recovered / initialized",))
    assert "`gateway.recover_after_data_nodes`" in hint(state, "ES_STATUS")


def test_copies_that_are_kept_for_a_node_that_is_back() -> None:
    """It was away for a minute, and the indices wait an hour for their nodes: two copies are not built meanwhile.

    https://github.com/elastic/elasticsearch/issues/102957
    """
    state = cluster()

    def after(minutes: int) -> str:
        at = (state.taken_at - timedelta(minutes=minutes)).isoformat()
        shards = without_node("orders", ["node1", None], {"reason": "NODE_LEFT", "delayed": True, "at": at})
        return hint(replace(state, shards=tuple(shards)))

    assert "index.unassigned.node_left.delayed_timeout" in after(15)
    assert "index.unassigned.node_left.delayed_timeout" not in after(1)


def test_awareness_of_a_zone_that_has_no_node() -> None:
    """A zone was renamed, or misspelt, and is still asked for: half of the copies are kept for it.

    https://github.com/elastic/elasticsearch/pull/69371
    """
    awareness = "cluster.routing.allocation.awareness."
    forced = {f"{awareness}attributes": "zone", f"{awareness}force.zone.values": "a,b"}
    shards = without_node("orders", ["node1", None], {"reason": "REPLICA_ADDED"})
    why = explained(shards[1], {"node1": ("same_shard", HELD), "node2": ("awareness", "at most [1] copies")})
    state = cluster(shards=shards, explanations=why, settings=ClusterSettings(defaults=WATERMARKS, persistent=forced))
    members = tuple(replace(m, attributes={"zone": "a"}) for m in state.members or ())
    assert "no data node is of zone b" in hint(replace(state, members=members))
    bare = (replace(members[0], attributes={}), *members[1:])
    assert "set `node.attr.zone` on node1" in hint(replace(state, members=bare))


def test_a_node_that_once_made_a_cluster_of_its_own() -> None:
    """It was tried alone first, and can never join the others: ten hours went by until its data was emptied.

    https://github.com/elastic/elasticsearch/issues/44650
    """
    state = cluster(shards=copies("orders", 0, ["node1", "node2"]))
    apart = [replace(s, master="node3", cluster_uuid="u2") if s.name == "node3" else s for s in state.servers or ()]
    members = tuple(m for m in state.members or () if m.name != "node3")
    alone = replace(state, members=members, servers=tuple(apart))
    assert "compare what they hold" in hint(alone, "ES_NODES")
    assert "ES_MASTER_DISPUTED" not in [r.rule for r in stop(alone, "node2").reasons]
