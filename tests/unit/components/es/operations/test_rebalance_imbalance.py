"""Explanations of imbalance: Elasticsearch's weights and its balance threshold."""

from __future__ import annotations

from collections.abc import Mapping, Sequence
from dataclasses import replace

import pytest

from bdops.components.es.operations.rebalance.imbalance import why_uneven
from bdops.components.es.operations.rebalance.pools import build_pools
from bdops.components.es.operations.rebalance.weights import balance_factors, stable_threshold
from bdops.components.es.state import EsState, Index
from bdops.errors import StateUnknown
from tests.support.es.clusters import DEFAULTS, sized
from tests.support.es.states import ALL_ROLES, cluster, copies

NODES = ("node1", "node2", "node3")


def threshold(state: EsState) -> float:
    assert state.settings is not None
    return max(
        stable_threshold(pool, pool.layout.copies, balance_factors(state.settings)) for pool in build_pools(state)
    )


ONE_EACH = [*copies("a", 0, ["node1"]), *copies("b", 0, ["node2"]), *copies("c", 0, ["node3"])]
TWO_ON_ONE = [*copies("a", 0, ["node1"]), *copies("b", 0, ["node1"]), *copies("c", 0, ["node2"])]


@pytest.mark.parametrize(
    ("shards", "sizes", "expected"),
    [
        # Of the shard alone: what it weighs itself moves with it.
        (TWO_ON_ONE, {"a": 0, "b": 0, "c": 50}, (2 * 0.45 + 0.55 - 0.011) / 1.0),
        # 50 GB weigh 1: node1 0.45 + 2, node2 0.45 + 1; the shard of `a` 1 + 2.
        (ONE_EACH, {"a": 100, "b": 50, "c": 50}, (2.45 + 0.55 - 1.45 - 0.011) / 3.0),
        # Each node has a copy already.
        (copies("a", 0, NODES), {"a": 50}, 0.0),
    ],
    ids=["counts", "bytes", "nowhere to go"],
)
def test_the_threshold_is_by_how_much_nodes_differ_in_weights_of_the_shard(
    shards: Sequence[object], sizes: Mapping[str, int], expected: float
) -> None:
    assert threshold(sized(cluster(NODES, shards), sizes)) == pytest.approx(expected)  # type: ignore[arg-type]


def test_a_copy_is_not_compared_with_nodes_of_another_zone_that_has_one() -> None:
    stays = Index(name="stays", allocation={"index.routing.allocation.require._name": "node1"})
    shards = [*copies("a", 0, ["node1", "node2"]), *copies("stays", 0, ["node1"])]
    state = cluster(NODES, shards, indices=[Index(name="a"), stays])
    members = [replace(m, attributes={"zone": "z2" if m.name == "node1" else "z1"}) for m in state.members or ()]
    sizes = {"a": 50, "stays": 100}
    free, zoned = sized(state, sizes), sized(replace(state, members=tuple(members)), sizes)
    # node3 has none of `a`, and is of the zone of node2, which has.
    assert threshold(free) == pytest.approx((2 * 0.45 + 3 + 0.55 - 0.011) / 2)
    assert threshold(zoned) == pytest.approx((0.45 + 1 + 0.55 - 0.011) / 2)


def test_nodes_of_two_tiers_are_two_pools_and_an_index_of_both_makes_them_one() -> None:
    tiers = {"node1": ("data_hot",), "node2": ("data_hot",), "node3": ("data_warm",)}
    shards = [*copies("hot", 0, ["node1"]), *copies("warm", 0, ["node3"])]
    indices = [Index(name="hot", tiers=("data_hot",)), Index(name="warm", tiers=("data_warm",))]
    sizes = {"hot": 1, "warm": 1, "any": 1}
    apart = sized(cluster(NODES, shards, roles=tiers, indices=indices), sizes)
    assert [pool.names for pool in build_pools(apart)] == [("node1", "node2"), ("node3",)]
    shards, indices = [*shards, *copies("any", 0, ["node1"])], [*indices, Index(name="any")]
    assert [pool.names for pool in build_pools(sized(cluster(NODES, shards, roles=tiers, indices=indices), sizes))] == [
        NODES
    ]


MANY_SMALL = [s for n in range(10) for s in copies("small", n, ["node1"])]
BALANCED = [*MANY_SMALL, *copies("large", 0, ["node2"]), *(s for n in range(5) for s in copies("middle", n, ["node3"]))]


def whys(state: EsState) -> dict[str, str]:
    return {row["node"]: row["why"] for row in why_uneven(state, None).tables[0].rows}


def test_a_full_disk_with_few_shards_is_explained_by_them() -> None:
    causes = whys(sized(cluster(NODES, BALANCED), {"small": 1, "large": 200, "middle": 20}))
    assert causes["node2"] == "4 fewer shards make up for it"
    assert causes["node1"] == "5 more shards make up for it"


def test_a_version_that_does_not_count_bytes_is_reported() -> None:
    before_8 = {name: value for name, value in DEFAULTS.items() if "disk_usage" not in name}
    state = sized(cluster(NODES, BALANCED), {"small": 1, "large": 200, "middle": 20}, before_8)
    assert whys(state)["node2"] == "this version ignores shard sizes"


def test_equal_bytes_on_unequal_disks_are_explained_by_disk_size() -> None:
    state = sized(cluster(NODES, ONE_EACH, roles=dict.fromkeys(NODES, ALL_ROLES)), dict.fromkeys("abc", 50))
    servers = list(state.servers or ())
    (disk,) = servers[0].disks or ()
    servers[0] = replace(servers[0], disks=(replace(disk, total_bytes=2 * disk.total_bytes),))
    causes = whys(replace(state, servers=tuple(servers)))
    assert causes["node1"] == "bytes are balanced regardless of disk size"


def test_an_unreported_shard_size_is_not_zero() -> None:
    state = sized(cluster(NODES, ONE_EACH), dict.fromkeys("abc", 1))
    lost = tuple(size for size in state.sizes or () if size.node != "node2")
    with pytest.raises(StateUnknown, match=r"sizes of 1 shard are unknown \(b\[0\]\): no answer"):
        build_pools(replace(state, sizes=lost, unread={"sizes/node2": "no answer"}))


def test_a_disk_of_unknown_size_is_not_as_large_as_the_others() -> None:
    state = sized(cluster(NODES, ONE_EACH), {"a": 1, "b": 1, "c": 1})
    first, *others = state.servers or ()
    with pytest.raises(StateUnknown, match=r"disk size of node1"):
        build_pools(replace(state, servers=(replace(first, disks=()), *others)))
    # Some file systems tell no size: then all nodes get the same.
    assert build_pools(replace(state, servers=tuple(replace(s, disks=()) for s in state.servers or ())))
