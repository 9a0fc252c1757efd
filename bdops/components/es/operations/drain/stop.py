"""Plans a drain that ends by stopping its nodes.

The exclusion is removed once the last node has left the cluster. It matches by name, so it would keep shards off a new
node with the same name.
"""

from __future__ import annotations

from collections.abc import Collection, Mapping
from dataclasses import replace
from typing import Any

from bdops.components.es.facts.drain_feasibility import copies_on
from bdops.components.es.facts.nodes import is_master_eligible, node_roles
from bdops.components.es.operations import restart
from bdops.components.es.operations.drain.exclusion import DRAIN, EXCLUDE, Excluded, node_names, split_names, target
from bdops.components.es.state import EsState
from bdops.core.plan import EMPTY, Step, Target
from bdops.core.quorum import Quorum
from bdops.core.shell import command
from bdops.core.step_arguments import as_json
from bdops.core.units import format_list
from bdops.plugin.driver import DONE, Progress, pending

LEAVE = "leave-cluster"
_MIN_VOTERS = 3
"""Elasticsearch only removes a departed node from the voting configuration while this many voters remain."""


def targets(state: EsState, instances: Collection[str]) -> tuple[Target, ...]:
    """Drain all nodes at once, then stop them in the order of a rolling restart."""
    nodes = node_names(state, instances)
    args = as_json(Excluded(nodes=nodes, until_stopped=True))
    first = target(state, nodes, DRAIN)
    stops = [
        replace(target, acts=(EMPTY, "stop", LEAVE), rank=target.rank + 1, note=_note(state, target, nodes), args=args)
        for target in restart.targets(emptied(state, instances), instances, "stop")
    ]
    return (replace(first, args=args), *stops)


def emptied(state: EsState, instances: Collection[str]) -> EsState:
    """Return the state without these nodes' copies, to find out what else forbids their stop."""
    if state.shards is None:
        return state
    gone = set(copies_on(state, node_names(state, instances)))
    shards = tuple(s for s in state.shards if s not in gone)
    # A closed index without copies would be mistaken for one whose files cannot move.
    moved = {s.index for s in gone} - {s.index for s in shards}
    indices = state.indices and tuple(i for i in state.indices if i.open or i.name not in moved)
    return replace(state, shards=shards, indices=indices)


def has_left(state: EsState, step: Step, baseline: Mapping[str, Any]) -> Progress:
    """Wait until the master has removed the node. Until then, it would assign shards to it without the exclusion."""
    if state.members is None:
        return pending(f"the list of members ({state.unread.get('members', 'not read')})")
    (node,) = node_names(state, [step.instance or ""])
    return pending(f"the master to see that {node} is gone") if any(m.name == node for m in state.members) else DONE


def _note(state: EsState, stop_target: Target, nodes: Collection[str]) -> str:
    (node,) = node_names(state, [stop_target.name])
    before = node in split_names(state.settings.value(EXCLUDE) if state.settings else None)
    exclusion = (
        f"it was excluded before, and stays so until `{command('bdops es undrain', node)}`"
        if before
        else "the exclusion is removed once it has stopped"
    )
    vote = describe_remaining_votes(state, nodes) if is_master_eligible(node_roles(state)[node]) else ""
    return "; ".join(
        filter(None, (stop_target.note, exclusion, vote, "if it leaves permanently, remove it from the inventory"))
    )


def describe_remaining_votes(state: EsState, nodes: Collection[str]) -> str:
    """Describe master elections without these nodes, or return an empty string if that is unknown."""
    if state.coordination is None or state.members is None:
        return ""
    known, minimum = node_roles(state), state.coordination.minimum
    eligible = {m.name for m in state.members if is_master_eligible(known[m.name])}
    staying = sorted(eligible - set(nodes) - set(state.coordination.exclusions))
    if minimum is not None:
        return (
            f"it is master-eligible: {len(staying)} are left, and discovery.zen.minimum_master_nodes is {minimum}. "
            f"If it leaves permanently, set that to {len(staying) // 2 + 1}"
        )
    if len(staying) >= _MIN_VOTERS:
        return f"it is master-eligible: {len(staying)} are left, and Elasticsearch adjusts the voting configuration"
    if not state.coordination.voting:
        return "it is master-eligible, and the voters are unknown"
    quorum = Quorum.of(state.coordination.voting, staying)
    return (
        f"it is master-eligible: {len(quorum.caught_up)} of {len(quorum.configured)} votes are left "
        f"({format_list(sorted(quorum.caught_up))}), and {quorum.needed} are needed. No voter can be restarted until "
        "another master-eligible node has joined"
    )
