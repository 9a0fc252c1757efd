"""The exclusion that empties nodes, and its end.

Elasticsearch reference, "Cluster-level shard allocation filtering": shards leave the nodes that
`cluster.routing.allocation.exclude._name` names, as far as other nodes may take them.
"""

from __future__ import annotations

from collections.abc import Callable, Collection, Mapping, Sequence
from dataclasses import dataclass

from bdops.components.es.checks.unassigned import limit_without
from bdops.components.es.collect.recoveries import Arrival, Meter, watching
from bdops.components.es.facts.allocation import GIVEN_UP
from bdops.components.es.facts.drain_feasibility import away, held, left_words, obstacles
from bdops.components.es.facts.pinned_shards import lost
from bdops.components.es.facts.shard_copies import copy_sizes
from bdops.components.es.facts.stale_settings import (
    CLUSTER,
    FILTERS,
    PAUSE_ECK,
    cluster_filters,
    kept_by_eck,
    to_be_emptied,
)
from bdops.components.es.facts.suggestions import why_command
from bdops.components.es.operations.overrides import Change, lend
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
"""So long no copy has left, and none in the cluster is on its way."""


@dataclass(frozen=True, slots=True, kw_only=True)
class Excluded:
    """What a step is told: the nodes (`node.name`) that shards are to leave, or may come back to.

    `until_stopped`: the job stops them, and the exclusion ends with the job.
    `already`: those of them that were excluded before; all where that was not told.
    """

    nodes: tuple[str, ...]
    until_stopped: bool = False
    already: tuple[str, ...] = ()


def nodes_of(state: EsState, instances: Collection[str]) -> tuple[str, ...]:
    """The `node.name` of these instances, sorted."""
    return tuple(sorted(n.name for n in state.expected or () if n.instance in instances))


def targets(state: EsState, instances: Collection[str], act: str) -> tuple[Target, ...]:
    """DRAIN or UNDRAIN these instances: one target for all of them."""
    return (target(state, nodes_of(state, instances), act),)


def way_back(state: EsState, steps: Sequence[Step]) -> tuple[Target, ...]:
    """Let shards back to what these steps have drained."""
    drained = [step_arguments(step, Excluded) for step in steps if DRAIN in step.acts]
    nodes = {node for one in drained if not one.until_stopped for node in one.nodes}
    ours = nodes.difference(*(one.already for one in drained))
    back = (target(state, ours, UNDRAIN),) if ours else ()
    still = nodes.intersection(names_in(state.settings.value(EXCLUDE))) if state.settings else nodes
    return (*back, *not_undone(still - ours, "may have been excluded before this job. `bdops es undrain` ends that"))


def target(state: EsState, nodes: Collection[str], act: str) -> Target:
    """The one target that does DRAIN or UNDRAIN to these nodes."""
    names = tuple(sorted(nodes))
    note = f"{plural(len(held(state, nodes)), 'copy', 'copies')} to move" if act == DRAIN else "shards may come back"
    if act == DRAIN and (limit := limit_without(state, nodes)):
        note += f"; {limit}"
    if act == DRAIN and kept_by_eck(state):
        note += f"; {PAUSE_ECK}"
    in_file = {left.name for left in cluster_filters(state) if left.excludes and left.level == "defaults"} - {EXCLUDE}
    if in_file:
        note += (
            f"; Elasticsearch then forgets {format_list(sorted(in_file), 3)} of elasticsearch.yml until its "
            f"master restarts"
        )
    before = names_in(state.settings.value(EXCLUDE)) if state.settings else names
    return Target(
        name=f"{state.cluster}/es {act} {','.join(names)}",
        acts=(GATE, DRAIN) if act == DRAIN else (act,),
        role="drain",
        note=note,
        args=as_json(Excluded(nodes=names, already=tuple(name for name in names if name in before))),
    )


def taken_back(state: EsState, nodes: Collection[str]) -> str | None:
    """That somebody has ended the exclusion of these nodes; None: it is there, or that is not known."""
    there = {m.name for m in state.members or ()}
    if state.settings is None or not (free := sorted(there.intersection(nodes) - to_be_emptied(state))):
        return None
    who = PAUSE_ECK if kept_by_eck(state) else "Does a script, or an operator of Kubernetes, set it too? Pause that"
    return f"{format_list(free, 3)} {'is' if len(free) == 1 else 'are'} not excluded any more by {EXCLUDE}. {who}"


def with_names(text: str | None, nodes: Collection[str]) -> str:
    """An exclusion's value with these nodes too."""
    return ",".join(dict.fromkeys([*names_in(text), *nodes]))


def without_names(text: str | None, nodes: Collection[str]) -> str | None:
    """An exclusion's value without these nodes; None: nobody is left in it."""
    return ",".join(name for name in names_in(text) if name not in nodes) or None


def restored(current: str | None, override: Override) -> str | None:
    """The value without the nodes that a job has put in: others may have been excluded since."""
    return without_names(current, set(names_in(override.value)) - set(names_in(override.previous)))


def names_in(text: str | None) -> list[str]:
    """The names in an exclusion's value."""
    return [name.strip() for name in (text or "").split(",") if name.strip()]


@dataclass(frozen=True, slots=True)
class Drainer:
    """Carries out the acts on a cluster. `change` sets a setting of it; the last two are those of Recoveries."""

    read: Callable[[], EsState]
    read_with_sizes: Callable[[], EsState]
    change: Change
    copied_bytes: Callable[[Collection[str]], Mapping[Arrival, int]]
    why: Callable[[Shard], str]

    def act(self, name: str) -> Action:
        """DRAIN, UNDRAIN, or EMPTY: a drain once more right before a stop, for a pause takes the exclusion back."""
        return {DRAIN: Action(self._drain), EMPTY: Action(self._drain), UNDRAIN: Action(self._undrain)}[name]

    def _drain(self, step: Step, context: ActionContext) -> None:
        """Exclude the nodes, and wait until they are empty. The exclusion is borrowed until then, and stays after."""
        asked = step_arguments(step, Excluded)
        state, settings = self._told()
        key = lend(context, settings, EXCLUDE, with_names(settings.value(EXCLUDE), asked.nodes), self.change)
        nodes = nodes_of(state, [step.instance]) if step.instance else asked.nodes
        self._await_empty(nodes, context, lost(state, nodes))
        if not asked.until_stopped:
            context.keep(CLUSTER, key)

    def _undrain(self, step: Step, context: ActionContext) -> None:
        nodes = step_arguments(step, Excluded).nodes
        _, settings = self._told()
        for level in ("transient", "persistent"):
            value = getattr(settings, level).get(EXCLUDE)
            if set(nodes) & set(names_in(value)):
                self.change(level, EXCLUDE, without_names(value, nodes), context.timeout_s)
        for left in cluster_filters(self._told()[0]):
            if left.excludes and (still := sorted(set(nodes) & set(left.nodes))):
                context.say(
                    f"{left.key} is {left.value}, and still keeps shards off {format_list(still)}: left as it is"
                )

    def _told(self) -> tuple[EsState, ClusterSettings]:
        """Raises StateUnknown when it is not known what is set, or where the shards are."""
        state = self.read()
        for name in ("settings", "shards"):
            if getattr(state, name) is None:
                raise StateUnknown(f"the cluster's {name} cannot be read: {state.unread.get(name, 'no answer')}")
        assert state.settings is not None
        return state, state.settings

    def _await_empty(self, nodes: Collection[str], context: ActionContext, lost_before: Collection[str]) -> None:
        """Raises OperationFailed when nothing has left for a while, with the rules that are in the way.

        A node that has left the cluster holds nothing by the routing table, and is not empty. Nor is one that is back
        while the shards that went with it have no node yet.
        """
        pace, meter, sizes = Rate(STALLED_S), Meter(self.copied_bytes), copy_sizes(self.read_with_sizes())
        read = watching(self.read)
        while True:
            state = read()
            left = held(state, nodes)
            gone = away(state, nodes) or sorted(set(lost(state, nodes)) - set(lost_before))
            if state.shards is not None and not left and not gone:
                return
            size = meter.left_bytes(
                ((s.index, s.shard, s.relocating_to), sizes.get((s.index, s.shard), 0)) for s in left
            )
            # A copy counts for a byte, so that those of unknown size count too.
            if pace.is_stalled(size + len(left), at_work=state.shards is None or _moving(state, nodes)):
                raise self._stalled(nodes, left)
            if state.shards is None:
                context.waiting("the routing table to be readable")
            else:
                context.waiting(
                    f"{format_list(gone, 3)} to be back in the cluster" if gone else left_words(left, size) + pace.words
                )
            context.wait(INTERVAL_S)

    def _stalled(self, nodes: Collection[str], left: Sequence[Shard]) -> OperationFailed:
        """The error of a drain that stands still: with the rules that bdops knows, else with the cluster's own word."""
        state = self.read_with_sizes()
        whys = [*filter(None, [taken_back(state, nodes)]), *map(describe, obstacles(state, nodes))]
        hint = "bdops es nodes"
        if left:
            hint = why_command(left[0].index) if whys else GIVEN_UP
        whys = whys or [self.why(shard) for shard in left[:2]]
        return OperationFailed(
            f"no shard has left {format_list(nodes)} for {format_duration(STALLED_S)}: "
            f"{'; '.join(whys) or 'shards that it had are without a node'}",
            hint=hint,
            code="ES_DRAIN_STALLED",
        )


def _moving(state: EsState, nodes: Collection[str]) -> bool:
    """Whether copies move, or wait for a snapshot that is written of them (`SnapshotInProgressAllocationDecider`)."""
    if any(s.state in ("INITIALIZING", "RELOCATING") for s in state.shards or ()):
        return True
    return any(not set(nodes).isdisjoint(running.writing) for running in state.running_snapshots or ())
