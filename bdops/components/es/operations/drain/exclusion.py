"""Adds and removes the allocation exclusion that drains nodes.

Shards leave the nodes in `cluster.routing.allocation.exclude._name`, as far as other nodes accept them.
"""

from __future__ import annotations

from collections.abc import Callable, Collection, Mapping, Sequence
from dataclasses import dataclass

from bdops.checks.advice import Advice
from bdops.components.es.collect.recoveries import Arrival, Meter, with_progress_timeout
from bdops.components.es.facts.drain_feasibility import absent_nodes, copies_on, describe_remaining, drain_obstacles
from bdops.components.es.facts.pinned_shards import lost_shards_on
from bdops.components.es.facts.shard_copies import copy_sizes
from bdops.components.es.facts.shard_limit import limit_without
from bdops.components.es.facts.stale_settings import (
    CLUSTER,
    FILTERS,
    cluster_filters,
    draining_nodes,
    is_managed_by_eck,
)
from bdops.components.es.facts.suggestions import why_command
from bdops.components.es.operations.overrides import Change, override_setting
from bdops.components.es.state import ClusterSettings, EsState, Shard
from bdops.core.gate import describe
from bdops.core.plan import EMPTY, GATE, Step, Target, not_undone
from bdops.core.rate import Rate
from bdops.core.step_arguments import as_json, step_arguments
from bdops.core.units import format_duration, format_list, plural
from bdops.errors import OperationFailed, StateUnknown
from bdops.plugin.driver import Action, ActionContext, Override

EXCLUDE = f"{FILTERS[0]}_name"
DRAIN, UNDRAIN = "drain", "undrain"
INTERVAL_S = 1.0
STALLED_S = 120.0
"""A drain fails after this long without any copy leaving, recovering or relocating."""


@dataclass(frozen=True, slots=True, kw_only=True)
class Excluded:
    """The arguments of a drain or undrain step. Nodes are given by `node.name`.

    With `until_stopped`, the job stops the nodes and then removes the exclusion. `already` lists the nodes that were
    excluded before, or all of them if that is unknown.
    """

    nodes: tuple[str, ...]
    until_stopped: bool = False
    already: tuple[str, ...] = ()


def node_names(state: EsState, instances: Collection[str]) -> tuple[str, ...]:
    """Return the sorted `node.name` of these instances."""
    return tuple(sorted(n.name for n in state.expected or () if n.instance in instances))


def targets(state: EsState, instances: Collection[str], action: str) -> tuple[Target, ...]:
    """Return one target that drains or undrains all these instances."""
    return (target(state, node_names(state, instances), action),)


def undo_targets(state: EsState, steps: Sequence[Step]) -> tuple[Target, ...]:
    """Return the targets that undrain what these steps drained."""
    drained = [step_arguments(step, Excluded) for step in steps if DRAIN in step.acts]
    nodes = {node for arguments in drained if not arguments.until_stopped for node in arguments.nodes}
    ours = nodes.difference(*(arguments.already for arguments in drained))
    back = (target(state, ours, UNDRAIN),) if ours else ()
    still = nodes.intersection(split_names(state.settings.value(EXCLUDE))) if state.settings else nodes
    return (
        *back,
        *not_undone(
            still - ours, "may have been excluded before this job. Use `bdops es undrain` to remove the exclusion"
        ),
    )


def target(state: EsState, nodes: Collection[str], action: str) -> Target:

    names = tuple(sorted(nodes))
    note = (
        f"{plural(len(copies_on(state, nodes)), 'copy', 'copies')} to move"
        if action == DRAIN
        else "shards may come back"
    )
    if action == DRAIN and (limit := limit_without(state, nodes)):
        note += f". {limit.render()}"
    if action == DRAIN and is_managed_by_eck(state):
        note += f". {Advice('es.excludes.eck').render()}"
    in_file = {
        setting.name for setting in cluster_filters(state) if setting.excludes and setting.level == "defaults"
    } - {EXCLUDE}
    if in_file:
        note += (
            f"; Elasticsearch then ignores {format_list(sorted(in_file), 3)} of elasticsearch.yml until its "
            f"master restarts"
        )
    before = split_names(state.settings.value(EXCLUDE)) if state.settings else names
    return Target(
        name=f"{state.cluster}/es {action} {','.join(names)}",
        acts=(GATE, DRAIN) if action == DRAIN else (action,),
        role="drain",
        note=note,
        args=as_json(Excluded(nodes=names, already=tuple(name for name in names if name in before))),
    )


def _describe_removed_exclusion(state: EsState, nodes: Collection[str]) -> str | None:
    """Report that somebody removed the exclusion of these nodes, or return None."""
    members = {member.name for member in state.members or ()}
    if state.settings is None or not (included := sorted(members.intersection(nodes) - draining_nodes(state))):
        return None
    advice = Advice("es.excludes.eck") if is_managed_by_eck(state) else Advice("es.excludes.overwritten")
    return f"{EXCLUDE} no longer excludes {format_list(included, 3)}. {advice.render()}"


def add_names(text: str | None, nodes: Collection[str]) -> str:
    """Return the exclusion's value with these nodes added."""
    return ",".join(dict.fromkeys([*split_names(text), *nodes]))


def remove_names(text: str | None, nodes: Collection[str]) -> str | None:
    """Return the exclusion's value without these nodes, or None if it is then empty."""
    return ",".join(name for name in split_names(text) if name not in nodes) or None


def restored(current: str | None, override: Override) -> str | None:
    """Return the value without the nodes that the job added. Others may have been excluded since."""
    return remove_names(current, set(split_names(override.value)) - set(split_names(override.previous)))


def split_names(text: str | None) -> list[str]:

    return [name.strip() for name in (text or "").split(",") if name.strip()]


@dataclass(frozen=True, slots=True)
class Drainer:
    """Runs the drain actions. `change` changes a cluster setting, and `why` explains why a copy does not move."""

    read: Callable[[], EsState]
    read_with_sizes: Callable[[], EsState]
    change: Change
    copied_bytes: Callable[[Collection[str]], Mapping[Arrival, int]]
    why: Callable[[Shard], str]

    def action(self, name: str) -> Action:
        """Return an action. EMPTY repeats the drain right before a stop, because a pause removes the exclusion."""
        return {DRAIN: Action(self._drain), EMPTY: Action(self._drain), UNDRAIN: Action(self._undrain)}[name]

    def _drain(self, step: Step, context: ActionContext) -> None:
        """Exclude the nodes and wait until they are empty. The exclusion only becomes permanent then."""
        arguments = step_arguments(step, Excluded)
        state, settings = self._read_required()
        key = override_setting(
            context, settings, EXCLUDE, add_names(settings.value(EXCLUDE), arguments.nodes), self.change
        )
        nodes = node_names(state, [step.instance]) if step.instance else arguments.nodes
        self._await_empty(nodes, context, lost_shards_on(state, nodes))
        if not arguments.until_stopped:
            context.keep(CLUSTER, key)

    def _undrain(self, step: Step, context: ActionContext) -> None:
        nodes = step_arguments(step, Excluded).nodes
        _, settings = self._read_required()
        for level in ("transient", "persistent"):
            value = getattr(settings, level).get(EXCLUDE)
            if set(nodes) & set(split_names(value)):
                self.change(level, EXCLUDE, remove_names(value, nodes), context.timeout_s)
        for setting in cluster_filters(self._read_required()[0]):
            if setting.excludes and (still := sorted(set(nodes) & set(setting.nodes))):
                context.say(
                    f"{setting.key} is {setting.value}, and still keeps shards off {format_list(still)}. "
                    f"It is left unchanged"
                )

    def _read_required(self) -> tuple[EsState, ClusterSettings]:
        """Read the state. Raises StateUnknown if the settings or the shards are unknown."""
        state = self.read()
        for name in ("settings", "shards"):
            if getattr(state, name) is None:
                raise StateUnknown(f"the cluster's {name} cannot be read: {state.unread.get(name, 'no response')}")
        assert state.settings is not None
        return state, state.settings

    def _await_empty(self, nodes: Collection[str], context: ActionContext, lost_before: Collection[str]) -> None:
        """Wait until the nodes are empty. Raises OperationFailed if the drain stalls.

        A node that has left the cluster holds nothing in the routing table, but is not empty. Neither is a node that
        has returned while its shards are still unassigned.
        """
        rate, meter, sizes = Rate(STALLED_S), Meter(self.copied_bytes), copy_sizes(self.read_with_sizes())
        read = with_progress_timeout(self.read)
        while True:
            state = read()
            remaining = copies_on(state, nodes)
            gone = absent_nodes(state, nodes) or sorted(set(lost_shards_on(state, nodes)) - set(lost_before))
            if state.shards is not None and not remaining and not gone:
                return
            size = meter.left_bytes(
                ((s.index, s.shard, s.relocating_to), sizes.get((s.index, s.shard), 0)) for s in remaining
            )
            # Each copy adds one byte, so that copies of unknown size count too.
            if rate.is_stalled(size + len(remaining), at_work=state.shards is None or _moving(state, nodes)):
                raise self._stalled(nodes, remaining)
            if state.shards is None:
                context.waiting("the routing table to be readable")
            else:
                context.waiting(
                    f"{format_list(gone, 3)} to be back in the cluster"
                    if gone
                    else describe_remaining(remaining, size) + rate.words
                )
            context.wait(INTERVAL_S)

    def _stalled(self, nodes: Collection[str], remaining: Sequence[Shard]) -> OperationFailed:
        """Return the error for a stalled drain, with the simulated refusals, or else the cluster's explanation."""
        state = self.read_with_sizes()
        reasons = [
            *filter(None, [_describe_removed_exclusion(state, nodes)]),
            *map(describe, drain_obstacles(state, nodes)),
        ]
        hint = "bdops es nodes"
        if remaining:
            hint = why_command(remaining[0].index) if reasons else "bdops es reroute retry-failed"
        reasons = reasons or [self.why(shard) for shard in remaining[:2]]
        return OperationFailed(
            f"no shard has left {format_list(nodes)} for {format_duration(STALLED_S)}: "
            f"{'; '.join(reasons) or 'its former shards are unassigned'}",
            hint=hint,
            code="ES_DRAIN_STALLED",
        )


def _moving(state: EsState, nodes: Collection[str]) -> bool:
    """Return whether copies are moving, or wait for a snapshot (`SnapshotInProgressAllocationDecider`)."""
    if any(s.state in ("INITIALIZING", "RELOCATING") for s in state.shards or ()):
        return True
    return any(not set(nodes).isdisjoint(running.writing) for running in state.running_snapshots or ())
