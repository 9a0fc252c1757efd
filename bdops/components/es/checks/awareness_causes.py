"""What to do about copies that awareness of racks or zones keeps without a node, or that lie against it. Pure."""

from __future__ import annotations

from collections import defaultdict
from collections.abc import Collection, Iterable, Iterator

from bdops.checks.model import Finding, Severity, Verdict
from bdops.components.es.facts.allocation import Allocation
from bdops.components.es.facts.nodes import holds_data, roles
from bdops.components.es.state import EsState, Explanation
from bdops.core.units import format_list, plural

_ATTRIBUTES = "cluster.routing.allocation.awareness.attributes"
_SECURITY = ".opendistro_security"


def more_zones(state: EsState, allocation: Allocation, explanations: Iterable[Explanation]) -> Iterator[str]:
    """The steps for copies that awareness keeps off nodes."""
    aware = [e for e in explanations if any(d.decider == "awareness" for d in e.decisions)]
    aware = [e for e in aware if not _needs_only_a_retry(e)]
    if not aware:
        return
    if against := next(filter(None, (_against_awareness(state, allocation, e) for e in aware)), None):
        yield against
    else:
        gaps = (*allocation.gaps(), *_closed_zones(state, allocation, aware))
        yield from gaps or ("add nodes where there are fewest by the awareness attribute, or lower the replicas",)
    # Where nodes lack the attribute, or a primary has no node, fewer replicas mend nothing.
    if not any(allocation.gaps()):
        yield from _expanding(state, {e.index for e in aware} - {e.index for e in aware if e.primary})


def against_zones(state: EsState) -> Verdict | None:
    """Shards whose copies are not spread as awareness asks. None: there are none, or copies are on their way."""
    if not (state.settings and state.settings.value(_ATTRIBUTES)):
        return None
    if any(s.state in ("INITIALIZING", "RELOCATING") for s in state.shards or ()):
        return None
    if not (crowded := Allocation(state).crowded(state.shards or ())):
        return None
    return Verdict(
        f"the copies of {plural(len(crowded), 'shard')} lie against awareness, and none moves: "
        f"{format_list(crowded, 3)}",
        tuple(Finding(name, Severity.WARNING, text) for name, text in crowded.items()),
        hint="the loss of that zone takes more copies than it should. `GET _cluster/allocation/explain` of one "
        "names a rule that keeps it there, as a full disk or a filter\n"
        f"Is there none? Only the settings of the elected master count: set `{_ATTRIBUTES}` by "
        "`PUT _cluster/settings`, not in the files of some nodes",
    )


def _expanding(state: EsState, names: Collection[str]) -> Iterator[str]:
    """The step for indices whose replicas follow the number of nodes: that number knows nothing of zones."""
    own = [i.name for i in state.indices or () if i.name in names and i.auto_expand != "false"]
    if own:
        guarded = " (the security index takes that only from `securityadmin.sh -dra`, then `-us 2`)"
        yield (
            f"the replicas of {format_list(own, 3)} follow the number of nodes, whatever the zones: to "
            f"lower them, change "
            f"`index.auto_expand_replicas`, as to `0-2`{guarded if _SECURITY in own else ''}"
        )


def _needs_only_a_retry(explanation: Explanation) -> bool:
    """Whether some node would take the copy, had it not failed too often."""
    retries = {d.node for d in explanation.decisions if d.decider == "max_retry"}
    return bool(retries - {d.node for d in explanation.decisions if d.decider != "max_retry" and d.decision == "NO"})


def _closed_zones(state: EsState, allocation: Allocation, aware: Iterable[Explanation]) -> Iterator[str]:
    """Zones that awareness counts, as they have data nodes, and where other rules let an index lie on none of these."""
    known = roles(state)
    for attribute in allocation.aware_of:
        kinds = {m.name: m.attributes.get(attribute) for m in state.members or () if holds_data(known[m.name])}
        closed: dict[tuple[str, ...], dict[str, None]] = defaultdict(dict)
        for explanation in aware:
            barred = {d.node for d in explanation.decisions if d.decider in ("filter", "data_tier")}
            zones = set(kinds.values()) - {kind for name, kind in kinds.items() if name not in barred}
            if names := tuple(sorted(z for z in zones if z)):
                closed[names][explanation.index] = None
        for names, indices in closed.items():
            yield (
                f"{attribute} {format_list(names)} counts too, and {format_list(indices, 3)} may lie on no "
                f"node there: add one "
                "that it may use, or lower its replicas"
            )


def _against_awareness(state: EsState, allocation: Allocation, explanation: Explanation) -> str | None:
    """What helps where awareness wants copies on nodes of each kind, and a filter or a tier keeps them on one kind."""
    barred = {d.node for d in explanation.decisions if d.decider in ("filter", "data_tier")}
    for attribute in allocation.aware_of:
        kinds = {m.name: m.attributes.get(attribute) for m in state.members or ()}
        here = {kind for name, kind in kinds.items() if name not in barred}
        there = {kinds.get(name) for name in barred}
        if len(here) == 1 and there and not here & there:
            return (
                f"a filter or tier of {explanation.index} allows it only nodes of {attribute} {next(iter(here))}, and "
                f"awareness wants its copies on others too: take {attribute} out of `{_ATTRIBUTES}`, unless it names "
                "places that fail together (racks, zones); then change the filter, or lower the replicas"
            )
    return None
