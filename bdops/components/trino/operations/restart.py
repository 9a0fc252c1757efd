"""The order of a restart, its effect on clients, and its verification."""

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
    "a worker gets work only with the coordinator's version. To upgrade, stop and start all servers, or "
    "move the clients to a second cluster"
)
_DEAD_COORDINATOR, _UNREADY, _WORKER, _COORDINATOR = range(4)


def targets(state: TrinoState, instances: Collection[str], verb: str) -> tuple[Target, ...]:
    """Order the servers: a coordinator that is down, inactive workers, active workers, and a serving coordinator."""
    ordered = [
        Target(
            name=member.name,
            # A worker that is down at planning time may be running again by its turn.
            acts=(verb,) if member.coordinator or verb == "start" else (DRAIN, verb),
            instance=member.name,
            rank=_rank(member, verb),
            rack=member.expected.rack,
            role="coordinator" if member.coordinator else "worker",
            note=member.reason,
        )
        for member in members(state)
        if member.expected and member.name in instances
    ]
    return tuple(sorted(ordered, key=lambda target: target.rank))


def _rank(member: Member, verb: str) -> int:
    if member.coordinator:
        return (
            _COORDINATOR if verb == "stop" or (verb == "restart" and member.serves is not False) else _DEAD_COORDINATOR
        )
    return _WORKER if member.status in (ServerStatus.ACTIVE, ServerStatus.UNKNOWN) else _UNREADY


def down(state: TrinoState) -> dict[str, str]:
    """Return the servers that do not respond, each with the reason. Workers stay up without a coordinator."""
    return {member.name: member.reason for member in members(state) if member.expected and not member.serves}


def baseline(state: TrinoState) -> dict[str, Any]:
    """Record the inventory's active workers, and the number of other active workers."""
    active = [member for member in workers(members(state)) if member.status is ServerStatus.ACTIVE]
    return {
        "active": [member.name for member in active if member.expected],
        "others": sum(not member.expected for member in active),
    }


def verify_started(state: TrinoState, name: str, before: Mapping[str, Any]) -> Progress:
    """Wait until a started worker is active, or a started coordinator runs queries and has its workers back."""
    member = next(member for member in members(state) if member.name == name)
    return _verify_coordinator(state, member, before) if member.coordinator else _verify_worker(state, member)


def _verify_worker(state: TrinoState, worker: Member) -> Progress:
    coordinators = [member for member in members(state) if member.coordinator]
    cannot_join = coordinators and all(member.status is ServerStatus.DOWN for member in coordinators) and worker.serves
    if worker.status is ServerStatus.ACTIVE or (cannot_join and worker.status is ServerStatus.UNKNOWN):
        return DONE
    return pending(f"{worker.short_name} to become active: {worker.reason}")


def _verify_coordinator(state: TrinoState, leader: Member, before: Mapping[str, Any]) -> Progress:
    if leader.status is not ServerStatus.ACTIVE:
        return pending(f"{leader.short_name} to serve: {leader.reason}")
    if state.nodes is None:
        return pending(f"{leader.short_name} to run a query: {state.unread.get('nodes', 'not read')}")
    pool = workers(members(state))
    if late := [
        member.short_name
        for member in pool
        if member.name in before["active"] and member.status is ServerStatus.OUTSIDE
    ]:
        return pending(f"{format_list(late)} to rejoin {leader.short_name}")
    others = sum(not member.expected and member.status is ServerStatus.ACTIVE for member in pool)
    if before["others"] and others < (wanted := must_stay(before["others"], state.keep_percent)):
        return pending(f"{plural(wanted, 'worker')} outside the inventory to rejoin; {others} have")
    return DONE


def consequences(state: TrinoState, instances: Collection[str], verb: str) -> tuple[str, ...]:
    """Describe what clients notice of a `restart` or `stop`."""
    if verb not in ("restart", "stop"):
        return ()
    all_members = members(state)
    going = [member for member in all_members if member.name in instances and member.status is not ServerStatus.DOWN]
    effects = []
    if workers(going):
        effects.append(
            "each worker finishes its queries first, and takes at least "
            f"{format_duration(2 * state.grace_period_s)} to exit (twice `grace_period_s`). A requested "
            "shutdown continues even if the job is aborted"
        )
    if held := waits_for(state, workers(going)):
        effects.append(f"{held}. The job pauses if that takes longer than `restart.drain_timeout_s`")
    if workers(going) and (needed := why_needed(state)):
        effects.append(needed)
    if verb == "restart" and workers(going):
        effects.append(NO_UPGRADE)
    if verb == "stop" and workers(going):
        left = sum(
            member.status is ServerStatus.ACTIVE and member.name not in instances for member in workers(all_members)
        )
        effects.append(f"{plural(left, 'worker')} will remain active")
    effects += [
        f"{member.short_name} is the coordinator, so no query can start until it is back, and its query history is lost"
        for member in going
        if member.coordinator
    ]
    return tuple(effects)
