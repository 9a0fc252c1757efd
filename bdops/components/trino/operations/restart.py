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
    found = [
        Target(
            name=m.name,
            # A worker that is down at planning time may be running again by its turn.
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
    """Return the servers that do not respond, each with the reason. Workers stay up without a coordinator."""
    return {m.name: m.reason for m in members(state) if m.expected and not m.serves}


def baseline(state: TrinoState) -> dict[str, Any]:
    """Record the inventory's active workers, and the number of other active workers."""
    active = [m for m in workers(members(state)) if m.status is ServerStatus.ACTIVE]
    return {"active": [m.name for m in active if m.expected], "others": sum(not m.expected for m in active)}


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
    if late := [m.short_name for m in pool if m.name in before["active"] and m.status is ServerStatus.OUTSIDE]:
        return pending(f"{format_list(late)} to rejoin {leader.short_name}")
    others = sum(not m.expected and m.status is ServerStatus.ACTIVE for m in pool)
    if before["others"] and others < (wanted := must_stay(before["others"], state.keep_percent)):
        return pending(f"{plural(wanted, 'worker')} outside the inventory to rejoin; {others} have")
    return DONE


def consequences(state: TrinoState, instances: Collection[str], verb: str) -> tuple[str, ...]:
    """Describe what clients notice of a `restart` or `stop`."""
    if verb not in ("restart", "stop"):
        return ()
    all_members = members(state)
    going = [m for m in all_members if m.name in instances and m.status is not ServerStatus.DOWN]
    said = []
    if workers(going):
        said.append(
            "each worker finishes its queries first, and takes at least "
            f"{format_duration(2 * state.grace_period_s)} to exit (twice `grace_period_s`). A requested "
            "shutdown continues even if the job is aborted"
        )
    if held := waits_for(state, workers(going)):
        said.append(f"{held}. The job pauses if that takes longer than `restart.drain_timeout_s`")
    if workers(going) and (needed := why_needed(state)):
        said.append(needed)
    if verb == "restart" and workers(going):
        said.append(NO_UPGRADE)
    if verb == "stop" and workers(going):
        left = sum(m.status is ServerStatus.ACTIVE and m.name not in instances for m in workers(all_members))
        said.append(f"{plural(left, 'worker')} will remain active")
    said += [
        f"{m.short_name} is the coordinator, so no query can start until it is back, and its query history is lost"
        for m in going
        if m.coordinator
    ]
    return tuple(said)
