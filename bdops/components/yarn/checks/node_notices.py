"""What is worth a look in how the nodes are sized and used. None of it is an alarm."""

from __future__ import annotations

from collections import defaultdict
from collections.abc import Iterator, Sequence
from statistics import median

from bdops.components.yarn.checks.app_pending import DEFAULT_NODE_MB, memory
from bdops.components.yarn.checks.notices import look
from bdops.components.yarn.state import Node, YarnState
from bdops.core.units import format_list, plural

FULL = 0.75
BUSY = 0.9
LARGE_MB = 8192
"""A container with so much memory has mostly asked for several cores."""
FEWEST_PACKED = 4
_SPREAD = (
    "the scheduler gives a node many containers at one heartbeat. Limit that with yarn.scheduler.capacity."
    "per-node-heartbeat.maximum-container-assignments (fair scheduler: yarn.scheduler.fair.max.assign). Nodes that "
    "are new, or lack the data, also stay empty"
)
_CORES = (
    "if they asked for more, the scheduler counts only memory, and does not hold them to one core. To count cores, "
    "set yarn.scheduler.capacity.resource-calculator to "
    "org.apache.hadoop.yarn.util.resource.DominantResourceCalculator. "
    "Set each node's cpu-vcores first: fewer containers may fit then"
)


def odd_use(nodes: Sequence[Node]) -> Iterator[str]:
    """Of the nodes that run."""
    told = [n for n in nodes if n.size_mb]
    if not told:
        return
    small = [n.host for n in told if n.size_mb == DEFAULT_NODE_MB]
    if len(small) == len(told) or (small and median(n.size_mb or 0 for n in told) >= 2 * DEFAULT_NODE_MB):
        name = "all nodes" if len(small) == len(told) else format_list(small, 3)
        advice = (
            "if the hosts have more, set yarn.nodemanager.resource.memory-mb and .cpu-vcores, then `bdops yarn restart`"
        )
        yield look(name, "each offers 8 GiB, the default, whatever its host has", advice)
    if 0 < len(rackless := [n.host for n in told if n.rack == "/default-rack"]) < sum(bool(n.rack) for n in told):
        advice = (
            "add it to what net.topology.script.file.name reads on the ResourceManagers. "
            "They keep the old rack until their own restart"
        )
        yield look(
            format_list(rackless, 3), "it is in /default-rack, and others have racks: its tasks read from afar", advice
        )
    alike: dict[tuple[str, ...], list[Node]] = defaultdict(list)
    for node in told:
        alike[node.labels].append(node)
    for peers in alike.values():
        yield from _packed(peers)
    yield from _overloaded(told)
    if over := [n for n in told if (n.real_mb or 0) > (n.size_mb or 0)]:
        detail = f"containers really use {memory(over[0].real_mb or 0)}, and it offers {memory(over[0].size_mb or 0)}"
        advice = "its host may swap, or kill processes. Is yarn.nodemanager.pmem-check-enabled off?"
        yield look(format_list((n.host for n in over), 3), detail, advice)
    count, used_mb = sum(n.containers or 0 for n in told), sum(n.used_mb or 0 for n in told)
    if count and used_mb >= LARGE_MB * count and all(n.used_cores == n.containers for n in told):
        yield look("all nodes", f"each container counts as one core, with {memory(used_mb / count)} on average", _CORES)


def odd_labels(state: YarnState) -> Iterator[str]:
    """Labels that only the nodes have, or only the queues."""
    if state.nodes is None:
        return
    shares = [label for queue in state.queues or () for label in queue.labels]
    given = {share.label for share in shares if share.share_percent or share.used_percent}
    there = {label for node in state.nodes if node.state == "RUNNING" for label in node.labels}
    for label in sorted(given - there):
        advice = (
            "right where its nodes are scaled away. Else `yarn rmadmin -replaceLabelsOnNode`. Labels are lost at a "
            "failover unless yarn.node-labels.fs-store.root-dir is shared. "
            "By default a node with a label takes no other work"
        )
        yield look(f"label {label}", "queues have a share of it, and no running node has it", advice)
    used = {label for node in state.nodes if node.containers for label in node.labels}
    for label in sorted(({share.label for share in shares} & there) - given - used):
        advice = f"set accessible-node-labels.{label}.capacity for a queue and all above it, root among them"
        yield look(f"label {label}", "its nodes are empty, and no queue has a share of them", advice)


def _is_full(node: Node) -> bool:
    return (node.used_mb or 0) >= FULL * (node.size_mb or 0)


def _packed(peers: Sequence[Node]) -> Iterator[str]:
    full = [n.host for n in peers if _is_full(n) and (n.containers or 0) >= FEWEST_PACKED]
    empty = [n.host for n in peers if n.containers == 0]
    if full and len(empty) >= len(peers) / 2:
        yield look(
            format_list(full, 3), f"nearly full, beside {plural(len(empty), 'node')} without a container", _SPREAD
        )
    elif empty and len(full) >= FULL * len(peers):
        advice = (
            "unless it has just joined: is it too small for what is asked, or do masters shun it after failures? "
            "/ws/v1/cluster/apps/ID/appattempts names the nodes that they shun"
        )
        yield look(format_list(empty, 3), "it has no container, and the others are nearly full", advice)


def _overloaded(nodes: Sequence[Node]) -> Iterator[str]:
    """All hosts of a busy cluster are busy: only those that stand out."""
    loads = {
        n.host: n.busy_cores / cores
        for n in nodes
        if n.busy_cores and (cores := (n.used_cores or 0) + (n.free_cores or 0)) > 0
    }
    usual = median(loads.values()) if loads else 0
    if hot := [host for host, load in loads.items() if load >= max(BUSY, 2 * usual)]:
        most = max(loads.values())
        detail = f"its host keeps {most:.0%} of the cores busy that it offers, and the usual node {usual:.0%}"
        advice = "tasks there may be slow. `top` shows whether a container or another process takes them"
        yield look(format_list(hot, 3), detail, advice)
