"""Detection of settings that maintenance left behind."""

from __future__ import annotations

from dataclasses import replace
from typing import Any

from bdops.components.es.facts.stale_settings import stale_settings
from bdops.components.es.state import ClusterSettings, Coordination, EsState, Index
from tests.support.es.states import WATERMARKS, cluster

ENABLE = "cluster.routing.allocation.enable"
EXCLUDE = "cluster.routing.allocation.exclude._name"


def published(**changed: Any) -> EsState:
    """With addresses, without which it cannot be told whom `_ip` means."""
    state = cluster(**changed)
    members = (replace(m, address=f"10.0.0.{i}:9300") for i, m in enumerate(state.members or (), 1))
    return replace(state, members=tuple(members))


def test_a_clean_cluster_has_no_stale_settings() -> None:
    assert stale_settings(cluster()) == ()


def test_each_stale_setting_has_its_level_and_whether_removal_is_safe() -> None:
    state = published(
        settings=ClusterSettings(
            defaults={**WATERMARKS, "cluster.routing.rebalance.enable": "none"},
            persistent={ENABLE: "primaries", EXCLUDE: "node2"},
            transient={ENABLE: "none", "cluster.routing.allocation.exclude._ip": "10.9.9.9"},
        ),
        indices=[
            Index(name="logs", allocation={"index.routing.allocation.enable": "none"}),
            Index(name="old", allocation={"index.routing.allocation.exclude._name": "node3"}),
            Index(name="pinned", allocation={"index.routing.allocation.require._name": "node1"}),
        ],
        coordination=Coordination(voting=("node1", "node2"), exclusions=("node3",)),
    )
    stale = {(x.object, x.key): (x.value, x.fixable) for x in stale_settings(state)}
    assert stale == {
        ("cluster", f"transient/{ENABLE}"): ("none", True),
        ("cluster", f"persistent/{ENABLE}"): ("primaries", True),
        ("cluster", "defaults/cluster.routing.rebalance.enable"): ("none", False),
        ("logs", "index.routing.allocation.enable"): ("none", True),
        ("cluster", f"persistent/{EXCLUDE}"): ("node2", False),
        ("cluster", "transient/cluster.routing.allocation.exclude._ip"): ("10.9.9.9", True),
        ("old", "index.routing.allocation.exclude._name"): ("node3", False),
        ("cluster", "voting_config_exclusions"): ("node3", False),
    }
