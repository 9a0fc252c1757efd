"""Allocation conflicts of copies that move between zones or tiers."""

from __future__ import annotations

from dataclasses import replace

from bdops.checks.model import Severity
from bdops.components.es.state import ClusterSettings, Index
from tests.support.answers import check_of
from tests.support.es.states import WATERMARKS, cluster, copies

HOT, WARM = ("data_hot",), ("data_warm",)


def test_a_copy_relocating_between_zones_counts_in_only_one() -> None:
    """The primary goes from zone a to b, and the replica is to go from b to a."""
    zones = {"hot1": "a", "hot2": "b", "warm1": "a", "warm2": "b"}
    state = cluster(
        list(zones),
        copies("logs", 0, ["hot1", "hot2"], state="RELOCATING", relocating_to="warm2"),
        roles={"hot1": HOT, "hot2": HOT, "warm1": WARM, "warm2": WARM},
        indices=[Index(name="logs", replicas=1, tiers=("data_warm", "data_hot"))],
        settings=ClusterSettings(
            defaults={**WATERMARKS, "cluster.routing.allocation.awareness.attributes": "zone"},
        ),
    )
    members = tuple(replace(m, attributes={"zone": zones[m.name]}) for m in state.members or ())
    assert check_of(replace(state, members=members), "ES_ALLOCATION_CONFLICT").severity is Severity.OK


def test_thousands_of_waiting_indices_are_evaluated() -> None:
    hot, warm = ([f"{tier}{n}" for n in range(40)] for tier in ("hot", "warm"))
    shards = [c for i in range(1000) for n in range(10) for c in copies(f"logs-{i}", n, [hot[n], hot[n + 9]])]
    state = replace(
        cluster([*hot, *warm], roles=dict.fromkeys(hot, HOT) | dict.fromkeys(warm, WARM)),
        shards=tuple(shards),
        indices=tuple(Index(name=f"logs-{i}", replicas=1, tiers=("data_warm", "data_hot")) for i in range(1000)),
    )
    assert check_of(state, "ES_ALLOCATION_CONFLICT").severity is Severity.OK
