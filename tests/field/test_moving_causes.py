"""Moves that overshoot, and why nodes stay uneven, as operators described them in public."""

from __future__ import annotations

from collections.abc import Iterable
from dataclasses import replace

from bdops.components.es.facts.drain_feasibility import drain_obstacles as against_drain
from bdops.components.es.operations.rebalance.imbalance import why_uneven
from bdops.components.es.operations.reroute import plan
from bdops.components.es.state import Disk, EsState, Index, Recovery, Shard, ShardSize
from bdops.components.hdfs.operations.rebalance.report import plan_report
from tests.field.test_moving_data import GB, TEN, holding, used
from tests.field.test_moving_uneven import having, plan_of
from tests.support.answers import check_of
from tests.support.es.states import GONE, UP, cluster, copies


def of(nodes: int, shards: Iterable[Shard], each_gb: int) -> EsState:
    """Nodes n1, n2, ... with disks of 1000 GiB, which hold these copies and 15 GiB of other files."""
    state = cluster([f"n{n}" for n in range(1, nodes + 1)], shards)
    every = state.shards or ()
    sizes = (
        ShardSize(index=s.index, shard=s.shard, node=s.node or "", docs=1, store_bytes=each_gb * GB) for s in every
    )
    servers = []
    for server in state.servers or ():
        free = 985 - each_gb * sum(s.node == server.name for s in every)
        servers.append(replace(server, disks=(Disk(path="/d", total_bytes=1000 * GB, available_bytes=free * GB),)))
    return replace(state, sizes=tuple(sizes), servers=tuple(servers), settings=holding({}, [0], [0], [0]).settings)


def moving(index: str, number: int, nodes: list[str], to: str | None) -> list[Shard]:
    return copies(index, number, nodes, state="RELOCATING" if to else "STARTED", relocating_to=to)


def test_new_racks_take_long_at_the_old_default_bandwidth() -> None:
    """https://curatedsql.com/?p=2662"""
    state = used(*[[75]] * 7, [0], [0])
    assert "--bandwidth" in plan_report(state, TEN, None, brief=True).summary
    assert "about 11 h" in plan_report(state, TEN, 1_250_000, brief=True).summary


def test_a_new_node_sets_all_shards_moving() -> None:
    """https://github.com/elastic/elasticsearch/issues/13771"""
    shards = [s for k in range(6) for s in moving("logs", k, [f"n{k + 1}"], f"n{k + 2}")]
    told = why_uneven(having(of(7, shards, 25), {"cluster_concurrent_rebalance": "20"}), None).facts["on their way"]
    assert "cluster_concurrent_rebalance is 20" in told
    assert "reroute" not in told


def three_full_nodes(senders: int) -> EsState:
    shards = [
        s
        for n in (1, 2, 3)
        for k in range(9)
        for s in moving(f"l{n}", k, [f"n{n}"], "n4" if k < 1 <= n <= senders else None)
    ]
    return of(4, shards + [s for k in range(7) for s in copies("l4", k, ["n4"])], 100)


def test_moves_that_fit_one_by_one_fill_their_target_together() -> None:
    """https://github.com/opensearch-project/OpenSearch/issues/5386"""
    state = three_full_nodes(3)
    hint = check_of(state, "ES_DISK").hint or ""
    assert "n4 has room" not in hint
    assert "Raise" not in hint
    plan = plan_of(state)
    for text in (hint, why_uneven(state, None).summary, plan.summary):
        assert "will fill n4 (100%)" in text
        assert "`bdops es reroute cancel l1 0 --node n4`" in text
    assert all(row["disk_after"] <= max(85, row["disk_before"]) for row in plan.tables[0].rows)
    assert "will fill" not in (check_of(three_full_nodes(1), "ES_DISK").hint or "")


def test_a_move_hangs_for_a_day() -> None:
    """https://github.com/elastic/elasticsearch/issues/22043"""
    stuck = Recovery(index="logs", shard=0, node="n3", stage="TRANSLOG", running_s=90_000, still_s=10)
    state = replace(of(3, moving("logs", 0, ["n1", "n2"], "n3"), 94), recoveries=(stuck,))
    assert "reroute cancel logs 0" in (check_of(state, "ES_RECOVERY_STALLED").hint or "")


def test_a_script_orders_all_moves_at_once() -> None:
    """https://github.com/elastic/elasticsearch/issues/18739"""
    state = of(4, [s for k in range(30) for s in moving("logs", k, ["n1", "n2"], "n3")], 4)
    facts = why_uneven(state, None).facts
    assert "30 go to n3 at once" in facts["on their way"]
    assert facts["to even them out"] == "not known until the moves are over"
    allowed = having(state, {"node_concurrent_recoveries": "30"})
    assert "at once" not in why_uneven(allowed, None).facts["on their way"]


def test_all_primaries_are_on_one_node() -> None:
    """https://github.com/elastic/elasticsearch/issues/29437"""
    nodes = ["n1", "n2", "n3"]
    state = of(3, [s for k in range(30) for s in copies("users", k, nodes)], 2)
    assert "n1 has 30 of 30" in why_uneven(state, None).facts["primaries"]
    even = of(3, [s for k in range(30) for s in copies("users", k, nodes[k % 3 :] + nodes[: k % 3])], 2)
    assert "primaries" not in why_uneven(even, None).facts


def test_filters_keep_most_indices_off_the_new_nodes() -> None:
    """https://github.com/elastic/elasticsearch/issues/15645"""
    shards = [s for k in range(20) for s in moving(f"l{k}", 0, ["n1", "n2"], None if k else "n3")]
    state = of(5, shards, 35)
    assert "filters" not in why_uneven(state, None).summary
    rules = ({f"index.routing.allocation.{'include' if k < 3 else 'exclude'}.tag": "hot"} for k in range(20))
    state = replace(
        state,
        members=tuple(replace(m, attributes={"tag": "hot"} if m.name > "n2" else {}) for m in state.members or ()),
        indices=tuple(Index(name=f"l{k}", allocation=rule) for k, rule in enumerate(rules)),
    )
    for summary in (why_uneven(state, None).summary, plan_of(state).summary):
        assert "index.routing.allocation.exclude.tag: hot on 17 indices" in summary
        assert "5 copies are on nodes" in summary


def test_opensearch_evens_out_primaries_at_the_cost_of_the_rest() -> None:
    """https://github.com/opensearch-project/OpenSearch/issues/17373"""
    pairs = [["n1", "n3"]] * 3 + [["n2", "n3"]] * 2 + [["n2", "n1"]] * 2 + [["n3", "n1"]] * 3
    state = of(3, [s for k, pair in enumerate(pairs) for s in copies("logs", k, pair)], 50)
    assert "would still move" in why_uneven(state, None).summary
    assert "prefer_primary is true" in why_uneven(having(state, {"balance.prefer_primary": "true"}), None).summary


def test_a_move_is_cancelled_where_it_goes() -> None:
    """https://github.com/elastic/elasticsearch/issues/29517"""
    assert plan.getting(moving("i", 0, ["n2", "n3"], "n1")) == ["n1"]


def test_a_node_that_never_joined_needs_no_drain() -> None:
    """https://github.com/elastic/cloud-on-k8s/issues/7905"""
    nodes = {"n1": UP, "n2": UP, "n3": UP, "n4": GONE}
    (reason,) = against_drain(cluster(nodes, copies("logs", 0, ["n1", "n2"])), ["n4"])
    assert "needs no drain" in reason.harm
    (reason,) = against_drain(cluster(nodes, copies("logs", 0, ["n1", None])), ["n4"])
    assert "needs no drain" not in reason.harm
