"""In which order servers go, what clients notice, and when one is whole again. Pure."""

from __future__ import annotations

from collections.abc import Collection, Mapping
from typing import Any

from bdops.components.trino.facts.servers import Member, ServerStatus, members, workers
from bdops.components.trino.gates import must_stay, waits_for, why_needed
from bdops.components.trino.state import TrinoState
from bdops.core.plan import Target
from bdops.core.units import format_duration, format_list, plural
from bdops.plugin.driver import DONE, Progress, pending

DRAIN = "drain"
NO_UPGRADE = (
    "a worker gets work only with the coordinator's version. To upgrade, stop all servers and start them anew, or "
    "move the clients to a second cluster"
)
_DEAD_COORDINATOR, _UNREADY, _WORKER, _COORDINATOR = range(4)


def targets(state: TrinoState, instances: Collection[str], verb: str) -> tuple[Target, ...]:
    """Workers that take no work, the others, then the coordinator. A coordinator that does not serve comes first."""
    found = [
        Target(
            name=m.name,
            # One that is down at the plan may run again when its turn comes.
            acts=(verb,) if m.coordinator or verb == "start" else (DRAIN, verb),
            instance=m.name,
            rank=_rank(m, verb),
            rack=m.expected.rack,
            role="coordinator" if m.coordinator else "worker",
            note=m.reason,
        )
        for m in members(state)
        if m.expected and m.name in instances
    ]
    return tuple(sorted(found, key=lambda target: target.rank))


def _rank(m: Member, verb: str) -> int:
    if m.coordinator:
        return _COORDINATOR if verb == "stop" or (verb == "restart" and m.serves is not False) else _DEAD_COORDINATOR
    return _WORKER if m.status in (ServerStatus.ACTIVE, ServerStatus.UNKNOWN) else _UNREADY


def down(state: TrinoState) -> dict[str, str]:
    """The servers whose process does not answer, each with why. Workers stay up while the coordinator is away."""
    return {m.name: m.reason for m in members(state) if m.expected and not m.serves}


def baseline(state: TrinoState) -> dict[str, Any]:
    """Who takes work: the workers of the inventory by name, and how many others."""
    active = [m for m in workers(members(state)) if m.status is ServerStatus.ACTIVE]
    return {"active": [m.name for m in active if m.expected], "others": sum(not m.expected for m in active)}


def verify_started(state: TrinoState, name: str, before: Mapping[str, Any]) -> Progress:
    """Whether a server that was started takes work; a coordinator, whether it runs queries and has its workers."""
    all_members = members(state)
    one = next(m for m in all_members if m.name == name)
    if not one.coordinator:
        named = [m for m in all_members if m.coordinator]
        nobody_to_join = named and all(m.status is ServerStatus.DOWN for m in named) and one.serves
        if one.status is ServerStatus.ACTIVE or (nobody_to_join and one.status is ServerStatus.UNKNOWN):
            return DONE
        return pending(f"{one.short_name} to take work: {one.reason}")
    if one.status is not ServerStatus.ACTIVE:
        return pending(f"{one.short_name} to serve: {one.reason}")
    if state.nodes is None:
        return pending(f"{one.short_name} to run a query: {state.unread.get('nodes', 'not read')}")
    pool = workers(all_members)
    if late := [m.short_name for m in pool if m.name in before["active"] and m.status is ServerStatus.OUTSIDE]:
        return pending(f"{format_list(late)} to join {one.short_name} again")
    others = sum(not m.expected and m.status is ServerStatus.ACTIVE for m in pool)
    if before["others"] and others < (wanted := must_stay(before["others"], state.keep_percent)):
        return pending(f"{plural(wanted, 'worker')} outside of the inventory to join again; {others} have")
    return DONE


def consequences(state: TrinoState, instances: Collection[str], verb: str) -> tuple[str, ...]:
    """What clients notice of a `restart` or `stop`, with numbers; of a `start`, nothing."""
    if verb not in ("restart", "stop"):
        return ()
    all_members = members(state)
    going = [m for m in all_members if m.name in instances and m.status is not ServerStatus.DOWN]
    said = []
    if workers(going):
        said.append(
            f"each worker finishes its queries first, and takes at least {format_duration(2 * state.grace_period_s)} "
            "to end (twice `grace_period_s`). Once told, it ends even if the job is aborted"
        )
    if held := waits_for(state, workers(going)):
        said.append(f"{held}. The job pauses if that takes longer than `restart.drain_timeout_s`")
    if workers(going) and (needed := why_needed(state)):
        said.append(needed)
    if verb == "restart" and workers(going):
        said.append(NO_UPGRADE)
    if verb == "stop" and workers(going):
        left = sum(m.status is ServerStatus.ACTIVE and m.name not in instances for m in workers(all_members))
        said.append(f"then {plural(left, 'worker takes', 'workers take')} work")
    said += [
        f"{m.short_name} is the coordinator, so no query can start until it is back, and its query history is lost"
        for m in going
        if m.coordinator
    ]
    return tuple(said)
