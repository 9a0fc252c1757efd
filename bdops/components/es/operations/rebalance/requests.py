"""Requests about the cluster's balance, and the reroute commands that move shards."""

from __future__ import annotations

import time
from collections import defaultdict
from collections.abc import Iterator, Mapping, Sequence
from contextlib import closing, contextmanager
from functools import partial
from typing import TYPE_CHECKING, Any

from bdops.collect.parallel import read_all
from bdops.components.es.client.http import Node, node_name
from bdops.components.es.operations.rebalance.moves import ShardMove
from bdops.components.es.state import EsState
from bdops.core.model import Deployment, Instance
from bdops.core.shell import command
from bdops.errors import NotAuthorised, StateUnknown, Unreachable

if TYPE_CHECKING:  # A restart loads this module, and the planner is slow to import.
    from bdops.components.es.operations.rebalance.goals import Loads

COMMANDS_PER_REQUEST = 500


@contextmanager
def responding_node(deployment: Deployment, state: EsState, *, min_timeout_s: float = 0.0) -> Iterator[Node]:
    """Open a client for a node that has just responded and knows a master. Raises Unreachable."""
    healthy = {s.instance for s in state.servers or () if s.error is None and s.master}
    instance = next((i for i in deployment.instances if i.name in healthy), None)
    if instance is None:
        raise Unreachable("no responding node has an elected master", hint=command("bdops es nodes", deployment.name))
    with closing(Node(instance)) as node:
        yield node.with_min_timeout(min_timeout_s)


def undesired_allocations(node: Node, *, timeout_s: float) -> Mapping[str, int] | None:
    """Return how many copies the balancer wants to move off each node, or None if that is not reported.

    Versions before 8.6 and OpenSearch lack this API, and some clusters forbid it.
    """
    wanted = {"filter_path": "cluster_balance_stats.nodes.*.undesired_shard_allocation_count"}
    try:
        reply = node.request("GET", "_internal/desired_balance", wanted, timeout_s=timeout_s)
    except NotAuthorised:
        return None
    if reply.status != 200 or not isinstance(reply.body, dict):
        return None
    response = reply.body.get("cluster_balance_stats", {}).get("nodes", {})
    return {name: int(stats["undesired_shard_allocation_count"]) for name, stats in response.items()} or None


def write_loads(deployment: Deployment, state: EsState, *, for_s: float, timeout_s: float) -> Loads:
    """Measure the write load of all shards. Raises StateUnknown if a node with shards does not report it.

    Elasticsearch's own write load forecast needs a license, and only covers data streams.
    """
    holders = {s.node for s in state.shards or ()}
    instances = [i for i in deployment.instances if node_name(i) in holders]

    def sample() -> dict[tuple[str, int, str], int]:
        got = read_all({i.name: partial(_indexing_ms, i, timeout_s) for i in instances}, timeout_s=timeout_s)
        for name, why in got.unread.items():
            raise StateUnknown(f"the node's write load is unknown: {why}", where=name, hint="bdops es nodes")
        return {key: ms for response in got.values.values() for key, ms in response.items()}

    before = sample()
    time.sleep(for_s)
    copies: dict[tuple[str, int], list[float]] = defaultdict(list)
    for key, ms in sample().items():
        # A copy that was created or moved in the meantime counts from 0.
        copies[key[:2]].append((ms - before[key] if ms >= before.get(key, ms + 1) else ms) / 1000 / for_s)
    return {shard: sum(loads) / len(loads) for shard, loads in copies.items()}


def _indexing_ms(instance: Instance, timeout_s: float) -> dict[tuple[str, int, str], int]:
    """Return each copy's indexing time since it started, by index, shard and node."""
    wanted = {"level": "shards", "filter_path": "nodes.*.indices.shards.*.*.indexing.index_time_in_millis"}
    with closing(Node(instance)) as node:
        response = node.get("_nodes/_local/stats/indices/indexing", wanted, timeout_s=timeout_s)
    return {
        (index, int(number), instance.name): copy["indexing"]["index_time_in_millis"]
        for stats in response.get("nodes", {}).values()
        for index, entries in stats["indices"]["shards"].items()
        for entry in entries
        for number, copy in entry.items()
    }


def move(
    node: Node, moves: Sequence[ShardMove], *, timeout_s: float, dry_run: bool = False
) -> dict[ShardMove, tuple[str, str]]:
    """Start moves, and return the refused ones, each with its decider and reason.

    `dry_run` only validates them. Elasticsearch starts a move even if its recovery limits are reached.
    """
    refused: dict[ShardMove, tuple[str, str]] = {}
    for start in range(0, len(moves), COMMANDS_PER_REQUEST):
        chunk = moves[start : start + COMMANDS_PER_REQUEST]
        commands = [
            {"move": {"index": m.index, "shard": m.shard, "from_node": m.source, "to_node": m.target}} for m in chunk
        ]
        response = reroute(node, commands, dry_run=dry_run, timeout_s=timeout_s)
        refused |= {shard_move: refusal for shard_move, refusal in zip(chunk, response, strict=True) if refusal}
    return refused


def cancel(node: Node, moves: Sequence[ShardMove], *, timeout_s: float) -> None:
    """Cancel running moves. The copies stay at their sources."""
    commands = [{"cancel": {"index": m.index, "shard": m.shard, "node": m.target}} for m in moves]
    reroute(node, commands, dry_run=False, timeout_s=timeout_s)


def reroute(
    node: Node, commands: Sequence[Mapping[str, Any]], *, dry_run: bool, timeout_s: float
) -> list[tuple[str, str] | None]:
    """Send `_cluster/reroute` commands, and return each one's refusal (decider, reason) or None.

    With `explain`, one refused command does not stop the others. Raises BdopsError.
    """
    reply = node.calls(timeout_s=timeout_s).cluster.reroute(
        commands=commands, dry_run=dry_run, explain=True, metric=["none"], filter_path=["explanations"]
    )
    return [
        next(((d["decider"], d["explanation"]) for d in response["decisions"] if d["decision"] == "NO"), None)
        for response in reply["explanations"]
    ]
