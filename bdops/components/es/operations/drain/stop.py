"""A drain that ends with the stop of its nodes: the steps, what the gate will see then, and the votes that go. Pure.

The exclusion is borrowed until the last node has left the cluster, and is taken back then: it goes by name, and would
keep shards off a new node of that name.
"""

from __future__ import annotations

from collections.abc import Collection, Mapping
from dataclasses import replace
from typing import Any

from bdops.components.es.facts.drain_feasibility import held
from bdops.components.es.facts.nodes import may_lead, roles
from bdops.components.es.operations import restart
from bdops.components.es.operations.drain.exclusion import DRAIN, EXCLUDE, Excluded, names_in, nodes_of, target
from bdops.components.es.state import EsState
from bdops.core.plan import EMPTY, Step, Target
from bdops.core.quorum import Quorum
from bdops.core.shell import command
from bdops.core.step_arguments import as_json
from bdops.core.units import format_list
from bdops.plugin.driver import DONE, Progress, pending

LEAVE = "leave-cluster"
_FEWEST_VOTERS = 3
"""Elasticsearch takes a node that has left out of the voting configuration only while so many stay in it (reference,
"Voting configurations")."""


def targets(state: EsState, instances: Collection[str]) -> tuple[Target, ...]:
    """Drain all of them at once, then stop them in the order of a restart."""
    nodes = nodes_of(state, instances)
    args = as_json(Excluded(nodes=nodes, until_stopped=True))
    first = target(state, nodes, DRAIN)
    stops = [
        replace(target, acts=(EMPTY, "stop", LEAVE), rank=target.rank + 1, note=_note(state, target, nodes), args=args)
        for target in restart.targets(emptied(state, instances), instances, "stop")
    ]
    return (replace(first, args=args), *stops)


def emptied(state: EsState, instances: Collection[str]) -> EsState:
    """The state without the copies of these nodes. It is only good for asking what else speaks against their stop."""
    if state.shards is None:
        return state
    gone = set(held(state, nodes_of(state, instances)))
    shards = tuple(s for s in state.shards if s not in gone)
    # A closed index without copies would be taken for one whose files cannot move.
    moved = {s.index for s in gone} - {s.index for s in shards}
    indices = state.indices and tuple(i for i in state.indices if i.open or i.name not in moved)
    return replace(state, shards=shards, indices=indices)


def has_left(state: EsState, step: Step, baseline: Mapping[str, Any]) -> Progress:
    """Whether the master knows that the node is gone. Until then it would give it shards, without the exclusion."""
    if state.members is None:
        return pending(f"the cluster's answer ({state.unread.get('members', 'not read')})")
    (node,) = nodes_of(state, [step.instance or ""])
    return pending(f"the master to see that {node} is gone") if any(m.name == node for m in state.members) else DONE


def _note(state: EsState, one: Target, nodes: Collection[str]) -> str:
    (node,) = nodes_of(state, [one.name])
    before = node in names_in(state.settings.value(EXCLUDE) if state.settings else None)
    exclusion = (
        f"it was excluded before, and stays so until `{command('bdops es undrain', node)}`"
        if before
        else "the exclusion is taken back once it has stopped"
    )
    vote = votes_left(state, nodes) if may_lead(roles(state)[node]) else ""
    return "; ".join(filter(None, (one.note, exclusion, vote, "if it goes for good, take it out of the inventory")))


def votes_left(state: EsState, nodes: Collection[str]) -> str:
    """What becomes of the elections of a master when these nodes are gone; nothing where that is not known."""
    if state.coordination is None or state.members is None:
        return ""
    known, minimum = roles(state), state.coordination.minimum
    eligible = {m.name for m in state.members if may_lead(known[m.name])}
    staying = sorted(eligible - set(nodes) - set(state.coordination.exclusions))
    if minimum is not None:
        return (
            f"it is master-eligible: {len(staying)} are left, and discovery.zen.minimum_master_nodes is {minimum}. "
            f"If it goes for good, set that to {len(staying) // 2 + 1}"
        )
    if len(staying) >= _FEWEST_VOTERS:
        return f"it is master-eligible: {len(staying)} are left, and Elasticsearch shares the votes among them"
    if not state.coordination.voting:
        return "it is master-eligible, and who has a vote is not known"
    quorum = Quorum.of(state.coordination.voting, staying)
    return (
        f"it is master-eligible: {len(quorum.caught_up)} of {len(quorum.configured)} votes are left "
        f"({format_list(sorted(quorum.caught_up))}), and {quorum.needed} are needed. No voter can be restarted until "
        "another master-eligible node has joined"
    )
