"""What is asked of Elasticsearch about its balance, and the moves of shards that it is told to make."""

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

if TYPE_CHECKING:  # a restart loads this module, and the planner is slow to import
    from bdops.components.es.operations.rebalance.goals import Loads

AT_ONCE = 500
"""So many commands in a request."""


@contextmanager
def answering(deployment: Deployment, state: EsState, *, min_timeout_s: float = 0.0) -> Iterator[Node]:
    """A node that has just answered, and knows a master. Raises Unreachable."""
    there = {s.instance for s in state.servers or () if s.error is None and s.master}
    instance = next((i for i in deployment.instances if i.name in there), None)
    if instance is None:
        raise Unreachable(
            "no node answers and knows an elected master", hint=command("bdops es nodes", deployment.name)
        )
    with closing(Node(instance)) as node:
        yield node.with_min_timeout(min_timeout_s)


def wanted_elsewhere(node: Node, *, timeout_s: float) -> Mapping[str, int] | None:
    """How many copies of each node Elasticsearch's balancer means to move away; None: it is not told.

    Versions before 8.6 and OpenSearch have no such question, and some clusters let nobody ask it.
    """
    wanted = {"filter_path": "cluster_balance_stats.nodes.*.undesired_shard_allocation_count"}
    try:
        answer = node.request("GET", "_internal/desired_balance", wanted, timeout_s=timeout_s)
    except NotAuthorised:
        return None
    if answer.status != 200 or not isinstance(answer.body, dict):
        return None
    told = answer.body.get("cluster_balance_stats", {}).get("nodes", {})
    return {name: int(found["undesired_shard_allocation_count"]) for name, found in told.items()} or None


def write_loads(deployment: Deployment, state: EsState, *, for_s: float, timeout_s: float) -> Loads:
    """Measure the writes of all shards for so long. Raises StateUnknown when a node with shards does not tell.

    The write load that Elasticsearch forecasts itself needs a licence, and is only for data streams.
    """
    holders = {s.node for s in state.shards or ()}
    asked = [i for i in deployment.instances if node_name(i) in holders]

    def sample() -> dict[tuple[str, int, str], int]:
        got = read_all({i.name: partial(_indexing_ms, i, timeout_s) for i in asked}, timeout_s=timeout_s)
        for name, why in got.unread.items():
            raise StateUnknown(f"its writes are not known: {why}", where=name, hint="bdops es nodes")
        return {key: ms for told in got.values.values() for key, ms in told.items()}

    before = sample()
    time.sleep(for_s)
    copies: dict[tuple[str, int], list[float]] = defaultdict(list)
    for key, ms in sample().items():
        # A copy that was made or moved meanwhile counts from 0.
        copies[key[:2]].append((ms - before[key] if ms >= before.get(key, ms + 1) else ms) / 1000 / for_s)
    return {shard: sum(loads) / len(loads) for shard, loads in copies.items()}


def _indexing_ms(instance: Instance, timeout_s: float) -> dict[tuple[str, int, str], int]:
    """How long each copy on a node has spent on writes since it was started, by index, shard and node."""
    wanted = {"level": "shards", "filter_path": "nodes.*.indices.shards.*.*.indexing.index_time_in_millis"}
    with closing(Node(instance)) as node:
        told = node.get("_nodes/_local/stats/indices/indexing", wanted, timeout_s=timeout_s)
    return {
        (index, int(number), instance.name): copy["indexing"]["index_time_in_millis"]
        for found in told.get("nodes", {}).values()
        for index, entries in found["indices"]["shards"].items()
        for entry in entries
        for number, copy in entry.items()
    }


def move(
    node: Node, moves: Sequence[ShardMove], *, timeout_s: float, dry_run: bool = False
) -> dict[ShardMove, tuple[str, str]]:
    """Begin moves, but for those that a rule of the cluster forbids: these, each with the rule and why.

    `dry_run`: only ask. Elasticsearch looks at its limits of recoveries at a time, and begins all the same.
    """
    refused: dict[ShardMove, tuple[str, str]] = {}
    for start in range(0, len(moves), AT_ONCE):
        some = moves[start : start + AT_ONCE]
        commands = [
            {"move": {"index": m.index, "shard": m.shard, "from_node": m.source, "to_node": m.target}} for m in some
        ]
        told = reroute(node, commands, dry_run=dry_run, timeout_s=timeout_s)
        refused |= {one: no for one, no in zip(some, told, strict=True) if no}
    return refused


def cancel(node: Node, moves: Sequence[ShardMove], *, timeout_s: float) -> None:
    """End moves that were just seen on their way: the copies stay where they were."""
    commands = [{"cancel": {"index": m.index, "shard": m.shard, "node": m.target}} for m in moves]
    reroute(node, commands, dry_run=False, timeout_s=timeout_s)


def reroute(
    node: Node, commands: Sequence[Mapping[str, Any]], *, dry_run: bool, timeout_s: float
) -> list[tuple[str, str] | None]:
    """Give commands of `_cluster/reroute`. For each: the rule that refuses it and why, or None. Raises BdopsError.

    With explanations one command that is refused does not stop the others.
    """
    answer = node.calls(timeout_s=timeout_s).cluster.reroute(
        commands=commands, dry_run=dry_run, explain=True, metric=["none"], filter_path=["explanations"]
    )
    return [
        next(((d["decider"], d["explanation"]) for d in told["decisions"] if d["decision"] == "NO"), None)
        for told in answer["explanations"]
    ]
