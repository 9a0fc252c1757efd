"""`doctor --fix` on clusters of others: what moves data when it is removed is not taken for forgotten.

Seen on a real cluster: a node that is published by its name was being drained by `exclude._host`; the filter was said
to mean no node, was removed, and the node filled up again while its owner thought it empty.
"""

from __future__ import annotations

from dataclasses import replace

import pytest

from bdops.components.es.facts.stale_settings import stale_settings
from bdops.components.es.state import ClusterSettings, Coordination, EsState, Index
from bdops.plugin.driver import StaleSetting
from tests.support.answers import check_of
from tests.support.es.states import GONE, UP, WATERMARKS, cluster, copies

PREFIX = "cluster.routing.allocation."


def with_filter(state: EsState, name: str, value: str) -> EsState:
    return replace(state, settings=ClusterSettings(defaults=WATERMARKS, persistent={PREFIX + name: value}))


def published(state: EsState) -> EsState:
    """Its nodes have names, not addresses, as `network.publish_host`."""
    members = tuple(
        replace(m, address=f"10.0.0.{i}:9300", host=f"es-{m.name}.example.com")
        for i, m in enumerate(state.members or (), 1)
    )
    return replace(state, members=members)


def only(state: EsState) -> StaleSetting:
    (found,) = stale_settings(state)
    return found


def test_a_drain_by_the_published_name_is_seen_and_left_alone() -> None:
    state = with_filter(
        published(cluster(shards=copies("a", 0, ("node3", "node1")))), "exclude._host", "es-node3.example.com"
    )
    found = only(state)
    assert not found.fixable
    assert "keeps shards off node3" in found.harm
    assert "move back" in found.harm
    check = check_of(state, "ES_ALLOCATION_EXCLUDES")
    assert "node3, 1 shard still there" in check.summary


@pytest.mark.parametrize(
    ("name", "value"),
    [
        ("exclude._host", "es-node3.example.com"),
        ("exclude._ip", "10.0.0.3"),
        ("exclude._id", "Nx"),
        ("exclude.rack", "r3"),
    ],
)
def test_a_filter_that_may_mean_a_node_that_is_away_is_not_taken_for_forgotten(name: str, value: str) -> None:
    away = published(cluster({"node1": UP, "node2": UP, "node3": GONE}))
    found = only(with_filter(away, name, value))
    assert not found.fixable
    assert "perhaps node3 (it is away)" in found.harm


def test_where_the_name_of_a_node_is_not_told_it_may_be_the_one_that_is_meant() -> None:
    found = only(with_filter(cluster(), "exclude._host", "es-node3.example.com"))
    assert not found.fixable
    assert "node3 (its host is not known)" in found.harm


def test_where_the_members_could_not_be_read_nothing_is_said_to_match_no_node() -> None:
    unread = replace(cluster(), members=None, unread={"members": "no answer"})
    found = only(with_filter(unread, "exclude._name", "old-7"))
    assert not found.fixable
    assert "not known" in found.harm


def test_a_filter_that_means_nobody_is_removed() -> None:
    found = only(with_filter(published(cluster()), "exclude._name", "old-7"))
    assert found.fixable
    assert "no node of the cluster or the inventory" in found.harm


@pytest.mark.parametrize("name", ["include._name", "require.box"])
def test_shards_that_are_kept_somewhere_would_move(name: str) -> None:
    found = only(with_filter(published(cluster()), name, "old-7"))
    assert not found.fixable
    assert "without it shards move" in found.harm


def test_rebalancing_that_was_switched_off_is_told_and_left() -> None:
    index = Index(name="a", allocation={"index.routing.rebalance.enable": "none"})
    found = only(cluster(indices=[index]))
    assert (found.fixable, "begin to move" in found.harm) == (False, True)


def test_allocation_that_is_switched_on_again_says_how_many_copies_are_built() -> None:
    settings = ClusterSettings(defaults=WATERMARKS, persistent={PREFIX + "enable": "none"})
    found = only(cluster(shards=copies("a", 0, ("node1", None)), settings=settings))
    assert found.fixable
    assert "1 copy without a node will be built" in found.harm


def test_a_restart_by_hand_that_is_under_way_is_told() -> None:
    settings = ClusterSettings(defaults=WATERMARKS, persistent={PREFIX + "enable": "primaries"})
    found = only(cluster({"node1": UP, "node2": UP, "node3": GONE}, settings=settings))
    assert "node3 is away: if a node is being restarted, wait for it first" in found.harm


def test_a_master_that_is_being_taken_away_keeps_its_exclusion() -> None:
    """With its vote back it would count for the majority, and then it is wiped."""
    there = Coordination(voting=("node1", "node2"), exclusions=("node3",))
    gone = Coordination(voting=("node1", "node2"), exclusions=("old-7",))
    assert not only(cluster(coordination=there)).fixable
    assert only(cluster(coordination=gone)).fixable
