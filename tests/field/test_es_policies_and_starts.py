"""Policies that stop, writes that are refused and nodes that do not run, as operators told of them in public.

What a report leaves out is healthy.
"""

from __future__ import annotations

from dataclasses import replace

import pytest

from bdops.checks.model import Severity
from bdops.components.es.collect.lifecycle import stuck_in_ism
from bdops.components.es.state import (
    Decision,
    EsState,
    Explanation,
    Index,
    Lifecycle,
    PendingTask,
    PendingTasks,
    ShardSize,
    Unassigned,
)
from tests.support.answers import check_of
from tests.support.es.states import cluster, copies


def with_index(index: Index) -> EsState:
    return cluster(shards=copies(index.name, 0, ["node1", "node2"]), indices=[index])


def hint_of(state: EsState, code: str) -> str:
    found = check_of(state, code)
    assert found.severity in (Severity.WARNING, Severity.CRITICAL)
    return found.hint or ""


def failed_policy(action: str, step: str, message: str) -> str:
    told = {"action": {"name": action, "failed": True}, "step": {"name": step}, "info": {"message": message}}
    stuck = stuck_in_ism({"logs-1": told})
    return hint_of(replace(with_index(Index(name="logs-1")), lifecycle=Lifecycle(stuck=stuck)), "ES_LIFECYCLE")


def test_a_merge_that_outlasts_its_policy_is_not_blamed_on_the_master() -> None:
    """https://github.com/opensearch-project/index-management/issues/1255"""
    said = failed_policy("force_merge", "wait_for_force_merge", "Action timed out")
    assert "`timeout` in the policy" in said
    assert "_forcemerge" in said
    assert "too busy" not in said


@pytest.mark.parametrize("action", ["snapshot", "allocation", "shrink"])
def test_any_action_can_outlast_its_policy(action: str) -> None:
    assert "`timeout` in the policy" in failed_policy(action, "wait", "Action timed out")


def test_a_request_that_timed_out_still_leads_to_the_master() -> None:
    assert "too busy" in failed_policy("delete", "attempt_delete", "timed out while waiting for a response")


def test_a_rollover_that_only_failed_to_copy_aliases() -> None:
    """https://github.com/opensearch-project/OpenSearch/issues/16804"""
    message = "Successfully rolled over but failed to copy alias from [index=logs-1] to [index=logs-2]"
    assert "do not repeat it" in failed_policy("rollover", "attempt_rollover", message)


def test_a_write_block_on_an_index_that_is_in_use() -> None:
    """https://github.com/wazuh/wazuh/issues/37156"""
    state = with_index(Index(name="wazuh-states-inventory-ports", blocks=("index.blocks.write",)))
    assert '{"index.blocks.write": null}' in hint_of(state, "ES_READ_ONLY_BLOCK")


def test_a_new_master_that_never_ends_its_first_task() -> None:
    """https://github.com/opensearch-project/OpenSearch/issues/1597"""
    task = PendingTask(source="elected-as-master ([2] nodes joined)", executing=True, waited_ms=7_200_000)
    state = replace(cluster(), pending_tasks=PendingTasks(count=40, oldest=(task,)))
    assert "so that another master takes over" in hint_of(state, "ES_PENDING_TASKS")


def test_all_scroll_contexts_are_taken() -> None:
    """https://github.com/elastic/hey-apm/issues/194"""
    state = cluster()
    assert state.settings is not None
    settings = replace(state.settings, defaults={**state.settings.defaults, "search.max_open_scroll_context": "500"})
    servers = tuple(replace(s, contexts={"scroll": 500}) for s in state.servers or ())
    assert "find the client" in hint_of(replace(state, settings=settings, servers=servers), "ES_SEARCH_CONTEXTS")


def test_a_shard_with_as_many_documents_as_it_can_hold() -> None:
    """https://github.com/elastic/elasticsearch/issues/84382"""
    size = ShardSize(index="big", shard=0, node="node1", docs=2_147_483_519, store_bytes=200 * 2**30)
    assert "with more shards" in hint_of(replace(with_index(Index(name="big")), sizes=(size,)), "ES_SHARD_SIZE")


def test_a_replica_on_a_cluster_of_one_node() -> None:
    """https://github.com/sighupio/module-logging/issues/190"""
    lost = Explanation(
        index="top_queries",
        shard=0,
        primary=False,
        can_allocate="no",
        summary="no node may take it",
        decisions=(Decision(node="node1", decider="same_shard", explanation="a copy is on this node"),),
    )
    primary, replica = copies("top_queries", 0, ["node1", None])
    shards = [primary, replace(replica, unassigned=Unassigned(reason="INDEX_CREATED"))]
    state = replace(cluster(["node1"], shards, indices=[Index(name="top_queries")]), explanations=(lost,))
    assert "lower `index.number_of_replicas`" in hint_of(state, "ES_UNASSIGNED_SHARDS")
