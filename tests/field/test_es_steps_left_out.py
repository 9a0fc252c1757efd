"""Upgrades, restores and limits, as operators told of them in public. What a report leaves out is healthy."""

from __future__ import annotations

from dataclasses import replace

import pytest

from bdops.components.es.state import Decision, EsState, Explanation, Index, Unassigned
from tests.support.answers import check_of
from tests.support.es.states import cluster, copies


def upgrade_hint(old: str, new: str, *, joined: bool) -> str:
    state = cluster()
    servers = tuple(replace(s, version=new if s.name == "node3" else old) for s in state.servers or ())
    members = tuple(replace(m, version=None) for m in state.members or () if joined or m.name != "node3")
    return check_of(replace(state, servers=servers, members=members), "ES_VERSIONS").hint or ""


@pytest.mark.parametrize(("old", "new"), [("2.18.0", "3.2.0"), ("7.10.2", "8.19.2"), ("8.19.1", "8.19.2")])
def test_an_upgrade_does_not_go_on_while_the_new_node_is_outside(old: str, new: str) -> None:
    """https://github.com/opensearch-project/OpenSearch/issues/19375"""
    said = upgrade_hint(old, new, joined=False)
    assert said.startswith("stop no other node")
    assert ("last minor version" in said) == (old[0] != new[0])


def test_an_upgrade_goes_on_when_the_new_node_has_joined() -> None:
    assert upgrade_hint("2.19.3", "3.2.0", joined=True).startswith("go on with the upgrade")


def unassigned(nodes: list[str | None], why: Unassigned, decider: str) -> EsState:
    shards = [s if s.node else replace(s, unassigned=why) for s in copies("a", 0, nodes)]
    decisions = tuple(Decision(node=f"node{n}", decider=decider, explanation="no") for n in (1, 2, 3))
    told = Explanation(index="a", shard=0, primary=not nodes[0], can_allocate="no", summary="no", decisions=decisions)
    return replace(cluster(shards=shards), explanations=(told,))


@pytest.mark.parametrize(
    ("details", "advice"),
    [
        # https://github.com/elastic/elasticsearch/issues/22777
        ("IOException while reading synonyms_path_path: s.txt]; nested: NoSuchFileException[s.txt]", "an analyzer"),
        # https://github.com/opensearch-project/OpenSearch/issues/14224
        ("IndexShardRestoreFailedException[restore failed]; nested: NoSuchFileException[/r/snap-v.dat]", "_verify"),
    ],
)
def test_a_restore_that_lacks_a_file(details: str, advice: str) -> None:
    why = Unassigned(reason="ALLOCATION_FAILED", failed_attempts=5, details=details)
    assert advice in (check_of(unassigned([None], why, "restore_in_progress"), "ES_UNASSIGNED_SHARDS").hint or "")


def test_allocation_is_left_at_primaries() -> None:
    """https://github.com/opensearch-project/opensearch-k8s-operator/issues/293"""
    state = unassigned(["node1", None], Unassigned(reason="NODE_LEFT"), "enable")
    assert state.settings is not None
    settings = replace(state.settings, transient={"cluster.routing.allocation.enable": "primaries"})
    assert "`null`" in (check_of(replace(state, settings=settings), "ES_UNASSIGNED_SHARDS").hint or "")


def test_one_node_with_a_thousand_shards() -> None:
    """https://github.com/wazuh/wazuh-dashboard-plugins/issues/3669"""
    shards = [s for n in range(1000) for s in copies("a", n, ["node1"])]
    state = cluster(["node1"], shards, indices=[Index(name="a", shards=1000, replicas=0)])
    assert "delete old indices" in (check_of(state, "ES_SHARD_LIMIT").hint or "")
