"""Reports on Elasticsearch: nodes that are added, taken out or full, and where the shards of new indices land."""

from __future__ import annotations

from collections.abc import Mapping, Sequence
from dataclasses import replace
from datetime import timedelta

import pytest

from bdops.checks.model import Severity
from bdops.components.es.facts.drain_feasibility import drain_obstacles
from bdops.components.es.operations.drain import exclusion
from bdops.components.es.operations.rebalance.goals import Goal
from bdops.components.es.operations.rebalance.imbalance import why_uneven
from bdops.components.es.operations.rebalance.plan import plan_rebalance
from bdops.components.es.state import Disk, EsState, ShardSize
from tests.field.test_moving_data import GB, holding
from tests.field.test_moving_uneven import plan_of
from tests.support.answers import check_of
from tests.support.es.states import cluster, copies

Held = Mapping[str, Sequence[tuple[int, Sequence[int]]]]
"""Of each index the shards: GiB, and the numbers of their nodes."""


def built(disks: Sequence[int], held: Held) -> EsState:
    """Nodes n1, n2, ... with disks of so many GiB. The index `today` is the newest."""
    shards = [s for i, of in held.items() for k, (_, on) in enumerate(of) for s in copies(i, k, [f"n{n}" for n in on])]
    state = cluster([f"n{n + 1}" for n in range(len(disks))], shards)
    sizes = [
        ShardSize(index=s.index, shard=s.shard, node=s.node or "", docs=1, store_bytes=held[s.index][s.shard][0] * GB)
        for s in shards
    ]
    servers = []
    for server, size in zip(state.servers or (), disks, strict=True):
        free = size * GB - sum(z.store_bytes for z in sizes if z.node == server.name)
        servers.append(replace(server, disks=(Disk(path="/d", total_bytes=size * GB, available_bytes=free),)))
    indices = (
        replace(i, shards=len(held[i.name]), created_at=state.taken_at - timedelta(days=9 * (i.name != "today")))
        for i in state.indices or ()
    )
    settings = holding({}, [0], [0], [0]).settings
    return replace(state, sizes=tuple(sizes), servers=tuple(servers), indices=tuple(indices), settings=settings)


def spread(nodes: int, count: int, size: int) -> list[tuple[int, Sequence[int]]]:
    """So many shards with a replica, in turn on the first nodes."""
    return [(size, [1 + 2 * k % nodes, 1 + (2 * k + 1) % nodes]) for k in range(count)]


def test_as_many_shards_and_one_disk_is_fuller() -> None:
    """https://makandracards.com/operations/500456-howto-rebalance-elasticsearch-shards"""
    state = built([500] * 3, {f"i{n}-{k}": [(2 + k % 3 + (n == 1), [n])] for n in (1, 2, 3) for k in range(66)})
    report = why_uneven(state, None)
    assert "bytes do not count" in report.tables[0].rows[0]["why"]
    assert not {"new shards", "larger copies"} & report.facts.keys()
    assert {row["shards_after"] for row in plan_of(state).tables[0].rows} == {66}


def test_all_primaries_of_the_busiest_index_land_on_one_node() -> None:
    """https://github.com/elastic/elasticsearch/issues/45851"""
    today = [(15, [2, n]) for n in (1, 3, 4, 1, 3)]
    state = built([4000] * 4 + [800], {"a": spread(4, 100, 30), "b": spread(5, 55, 30), "today": today})
    report = why_uneven(state, None)
    assert "800.0 GiB of disk" in report.tables[0].rows[0]["why"]
    assert "n2 has 5 of the 10 shards of today" in report.facts["new shards"]
    assert "why-uneven" in (check_of(state, "ES_SHARD_SKEW").hint or "")


def test_new_nodes_get_all_shards_of_the_next_day() -> None:
    """https://github.com/elastic/elasticsearch/issues/37638"""
    state = built([1000] * 10, {"old": spread(8, 80, 35), "today": [(5, [9, 10])] * 10})
    assert "total_shards_per_node` to 3" in why_uneven(state, None).facts["new shards"]


def test_an_upgrade_is_taken_back_by_a_drain() -> None:
    """https://github.com/elastic/elasticsearch/issues/24339"""
    state = built([500] * 4, {"app": [(5, [4, 1])]})
    members = (replace(m, version="7.17.15" if m.name == "n4" else "7.17.14") for m in state.members or ())
    assert "older version" in drain_obstacles(replace(state, members=tuple(members)), ["n4"])[0].harm


def test_the_same_shards_take_twice_the_room_on_one_node() -> None:
    """https://github.com/elastic/elasticsearch/issues/19181"""
    state = built([1000] * 5, {"report": spread(5, 5, 160)})
    sizes = (replace(z, store_bytes=2 * z.store_bytes) if z.node == "n5" else z for z in state.sizes or ())
    told = why_uneven(replace(state, sizes=tuple(sizes)), None).facts["larger copies"]
    assert "n5 (320.0 GiB more, most in report)" in told


def test_one_node_has_shards_of_all_busy_indices() -> None:
    """https://lists.wikimedia.org/hyperkitty/list/discovery@lists.wikimedia.org/message/FPJYSA6YATDR4MLQVLKVPQKMHV2QTAFG"""
    state = built([1000] * 6, {name: [(30, [1, n])] for n, name in enumerate(("commons", "en", "fr"), 2)})
    state = replace(state, servers=tuple(replace(s, load=3 if s.name == "n1" else 0.3) for s in state.servers or ()))
    assert "n1 is much busier" in check_of(state, "ES_HOT_SPOT").summary
    assert not drain_obstacles(state, ["n1"])


def test_old_servers_are_banned_until_a_large_index_has_too_few() -> None:
    """https://phabricator.wikimedia.org/T207724"""
    state = built([1000] * 10, {"en": spread(8, 4, 30)})
    one_each = {"index.routing.allocation.total_shards_per_node": "1"}
    state = replace(state, indices=tuple(replace(i, allocation=one_each) for i in state.indices or ()))
    assert not drain_obstacles(state, ["n1", "n2"])
    assert "total_shards_per_node" in drain_obstacles(state, ["n1", "n2", "n3"])[0].harm


@pytest.mark.parametrize("asked", [Goal(), Goal(balance=("count",)), Goal(until=0.83)])
def test_the_fullest_node_has_the_fewest_shards(asked: Goal) -> None:
    """https://github.com/elastic/elasticsearch/issues/89814"""
    large: Held = {f"big{k}": [(41, [4, 1 + k % 3])] for k in range(20)}
    state = built([1000] * 4, {"old": spread(3, 90, 8), **large, "today": [(5, [4, 1 + k % 3]) for k in range(8)]})
    moves = plan_rebalance(state, asked).moves
    more = sum(m.size_bytes * ((m.target == "n4") - (m.source == "n4")) for m in moves)
    assert more <= 0
    assert moves or "disk" not in asked.balance
    assert "n4 has 8 of the 16 shards of today" in why_uneven(state, None).facts["new shards"]


def test_a_single_node_is_over_the_high_watermark() -> None:
    """https://github.com/elastic/elasticsearch/issues/9450"""
    state = built([100], {"app": [(92, [1])]})
    assert "none does now" in str(check_of(state, "ES_DISK"))
    assert drain_obstacles(state, ["n1"])[0].rule == "ES_DRAIN_NO_NODE"


def test_the_nodes_that_stay_are_over_the_limit_of_shards() -> None:
    """https://github.com/elastic/cloud-on-k8s/issues/8195"""
    state = built([1000] * 5, {"logs": spread(5, 20, 1)})
    assert state.settings is not None
    state = replace(state, settings=replace(state.settings, persistent={"cluster.max_shards_per_node": "12"}))
    assert "no index can be made" in exclusion.target(state, ["n4", "n5"], exclusion.DRAIN).note
    assert exclusion.target(state, ["n5"], exclusion.DRAIN).note == "8 copies to move"


def test_moves_will_overfill_a_node_while_no_disk_is_over_a_watermark() -> None:
    state = built([1000] * 3, {"a": [(400, [1]), (400, [2]), (200, [3])]})
    shards = [replace(s, state="RELOCATING", relocating_to="n3") for s in (state.shards or ())[:2]]
    found = check_of(replace(state, shards=(*shards, *(state.shards or ())[2:])), "ES_DISK")
    assert found.severity is Severity.WARNING
    assert "will fill n3 (100%)" in (found.hint or "")
    assert check_of(replace(state, shards=(shards[0], *(state.shards or ())[1:])), "ES_DISK").severity is Severity.OK
