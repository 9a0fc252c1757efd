"""The order of a rolling restart, its effect on clients, and the conditions for a server to be healthy again."""

from __future__ import annotations

from collections.abc import Collection, Mapping
from dataclasses import dataclass
from typing import Any

from bdops.components.kafka.facts import leaders
from bdops.components.kafka.facts.cluster import min_isr, partition_key, short_name
from bdops.components.kafka.facts.servers import KafkaView, ServerStatus
from bdops.components.kafka.state import KafkaState
from bdops.core.plan import Target
from bdops.core.step_arguments import as_json
from bdops.core.units import format_list, plural
from bdops.plugin.driver import DONE, Progress, pending

MOVE_LEADERS = "move-leaders"
"""Before the stop, move leadership to other in-sync replicas by temporarily reordering them."""
ELECT_PREFERRED = "elect-preferred"
"""After the start, restore the replica order and elect the preferred leaders."""
MOVE_AWAY = "move-away"
"""Move leadership away permanently."""
ELECT = "elect"
"""Elect the preferred leaders of the partitions in an Election."""

_RANK_UNREADY, _RANK_FOLLOWER, _RANK_LEADER = range(3)


@dataclass(frozen=True, slots=True, kw_only=True)
class Election:
    """The arguments of a preferred leader election."""

    partitions: tuple[str, ...]


def targets(
    cluster: KafkaView, instances: Collection[str], verb: str, *, move_leaders: bool = True
) -> tuple[Target, ...]:
    """Order the servers: those that are not serving first, and the active controller last."""
    result = []
    quorum = cluster.state.quorum
    for name, server in cluster.servers.items():
        # A restart would start a decommissioned broker, which then registers again.
        if name not in instances or (verb == "restart" and name in cluster.state.decommissioned):
            continue
        node_id = cluster.node_ids.get(name)
        is_voter = "controller" in server.roles
        is_controller = quorum is not None and node_id is not None and quorum.leader_id == node_id
        up = cluster.statuses[name] is ServerStatus.UP
        notes = []
        if not up:
            notes.append(f"not serving: {cluster.describe_problem(name)}")
        if node_id is not None and cluster.is_broker(name) and (led := len(leaders.led_by(cluster, node_id))):
            notes.append(f"leads {plural(led, 'partition')}")
        if is_controller:
            notes.append("active controller")
        broker = cluster.registered.get(node_id) if node_id is not None else None
        result.append(
            Target(
                name=name,
                instance=name,
                acts=_actions(verb, cluster.is_broker(name), move_leaders),
                rank=_RANK_UNREADY if not up else _RANK_LEADER if is_controller else _RANK_FOLLOWER,
                rack=server.rack or (broker.rack if broker else None),
                role="controller" if is_voter else "broker",
                leader_last=is_voter or cluster.by_zookeeper,
                note=", ".join(notes),
            )
        )
    return tuple(sorted(result, key=lambda t: t.rank))


def _actions(verb: str, broker: bool, move_leaders: bool) -> tuple[str, ...]:
    before = (MOVE_LEADERS,) if broker and move_leaders and verb in ("restart", "stop") else ()
    after = (ELECT_PREFERRED,) if broker and verb in ("restart", "start") else ()
    return (*before, verb, *after)


def move_away_targets(cluster: KafkaView, instances: Collection[str]) -> tuple[Target, ...]:
    """Return a target for each broker that leads partitions with another eligible leader."""
    result = []
    for name in cluster.servers:
        node_id = cluster.node_ids.get(name)
        if name in instances and node_id is not None and (led := leaders.led_by(cluster, node_id)):
            note = f"the leader and replica order of {plural(len(led), 'partition')} change permanently"
            result.append(Target(name=name, instance=name, acts=(MOVE_AWAY,), role="broker", note=note))
    return tuple(result)


def elect_targets(cluster: KafkaView, instances: Collection[str], partitions: Collection[str]) -> tuple[Target, ...]:
    """Return the target that elects these brokers in those `partitions` of which they are the preferred leader."""
    brokers = {cluster.node_ids[n] for n in instances if n in cluster.node_ids}
    wanted = set(partitions)
    chosen = [p for p in leaders.off_preferred(cluster, brokers) if p in wanted]
    if not chosen:
        return ()
    note = f"{plural(len(chosen), 'partition')}: {format_list(chosen, 4)}"
    args = as_json(Election(partitions=tuple(chosen)))
    return (Target(name=f"{cluster.state.cluster}/kafka", acts=(ELECT,), note=note, args=args),)


def leads(cluster: KafkaView, instance: str) -> bool | None:
    """Return whether an instance is the active controller, or None if that is unknown."""
    if "controller" not in cluster.servers[instance].roles and not cluster.by_zookeeper:
        return False
    quorum = cluster.state.quorum
    node_id = cluster.node_ids.get(instance)
    if quorum is None or quorum.leader_id is None or node_id is None:
        return None
    return quorum.leader_id == node_id


def down(cluster: KafkaView) -> Mapping[str, str]:
    """Return the servers that are not known to be serving, with the reason."""
    problems = {
        name: cluster.describe_problem(name)
        for name, status in cluster.statuses.items()
        if status is not ServerStatus.UP
    }
    if cluster.state.brokers is None:
        reason = f"its registration is unknown: {cluster.state.unread.get('brokers', 'not read')}"
        problems |= {name: reason for name in cluster.servers if cluster.is_broker(name) and name not in problems}
    return problems


def baseline(cluster: KafkaView) -> dict[str, Any]:
    """Record the failures that predate the job: log directories by broker ID, and offline replicas by instance."""
    offline: dict[str, list[str]] = {}
    for name, p in leaders.partitions(cluster):
        for broker in p.offline:
            if not cluster.is_down(broker):
                offline.setdefault(cluster.name(broker), []).append(name)
    return {"dir_errors": _dir_errors(cluster.state), "offline": offline}


def _dir_errors(state: KafkaState) -> dict[str, dict[str, str]]:
    """Return the offline log directories by broker ID."""
    errors: dict[str, dict[str, str]] = {}
    for directory in state.disks or ():
        if directory.error:
            errors.setdefault(str(directory.broker), {})[directory.path] = directory.error
    return errors


def server_recovered(cluster: KafkaView, instance: str, before: Mapping[str, Any]) -> Progress:
    """Return whether a server is healthy: responding, caught up, unfenced, and with its disks and replicas back.

    Disks that had already failed in the baseline `before` are not awaited.
    """
    state = cluster.state
    server, node_id = cluster.servers[instance], cluster.node_ids.get(instance)
    response = cluster.answers.get(instance)
    if response is None or response.error:
        return pending(f"the server to respond: {cluster.describe_problem(instance)}")
    if node_id is None:
        return pending(f"the server's node ID: {cluster.describe_problem(instance)}")
    if state.quorum is None or state.quorum.leader_id is None:
        return pending(f"an active controller: {state.unread.get('quorum', 'none is the leader')}")
    if "broker" in server.roles:
        if state.brokers is None:
            return pending(f"the list of registered brokers: {state.unread.get('brokers', 'not read')}")
        broker = cluster.registered.get(node_id)
        if broker is None or broker.fenced:
            return pending("the broker to register" if broker is None else "the broker to be unfenced")
    if cluster.follows(node_id) is False:
        return pending(f"the server to catch up: {cluster.describe_lag(node_id)}")
    return _replicas_recovered(cluster, instance, node_id, before) if "broker" in server.roles else DONE


def _replicas_recovered(cluster: KafkaView, instance: str, node_id: int, before: Mapping[str, Any]) -> Progress:
    state = cluster.state
    if state.disks is None or f"volumes/{instance}" in state.unread:
        reason = state.unread.get(f"volumes/{instance}") or state.unread.get("volumes", "not read")
        return pending(f"the list of log directories: {reason}")
    known = set(before.get("dir_errors", {}).get(str(node_id), {}))
    failed = _dir_errors(state).get(str(node_id), {}).keys() - known
    if failed:
        return pending(f"log directories to come online: {', '.join(sorted(failed))}")
    if state.topics is None:
        return pending(f"the ISR of its partitions: {state.unread.get('topics', 'not read')}")
    moving = {r.partition: r.adding for r in state.reassignments or ()}
    lost = set(before.get("offline", {}).get(instance, ()))
    total, missing = 0, []
    for name, p in leaders.partitions(cluster):
        if node_id not in p.expected_isr or name in lost or node_id in moving.get(name, ()):
            continue
        total += 1
        if node_id not in p.isr:
            missing.append(name)
    if missing:
        examples = format_list(missing, 3)
        return pending(f"{len(missing)} of {plural(total, 'partition')} to rejoin the ISR: {examples}")
    return DONE


def leaders_moved(cluster: KafkaView, instance: str) -> Progress:
    """Return whether a broker has given up every leadership that another replica can take."""
    node_id = cluster.node_ids.get(instance)
    if cluster.state.topics is None or cluster.state.brokers is None:
        return pending(f"the partition leaders: {cluster.state.unread.get('topics', 'not read')}")
    if node_id is None or cluster.is_down(node_id):
        return DONE
    remaining = leaders.led_by(cluster, node_id)
    return (
        pending(f"the leadership of {plural(len(remaining), 'partition')} to move away: {format_list(remaining, 3)}")
        if remaining
        else DONE
    )


def leaders_restored(cluster: KafkaView, instance: str) -> Progress:
    """Return whether a broker leads every in-sync partition of which it is the preferred leader."""
    node_id = cluster.node_ids.get(instance)
    if cluster.state.topics is None or node_id is None:
        return pending(f"the partition leaders: {cluster.state.unread.get('topics', 'not read')}")
    remaining = leaders.off_preferred(cluster, (node_id,))
    return (
        pending(f"the leadership of {plural(len(remaining), 'partition')} to return: {format_list(remaining, 3)}")
        if remaining
        else DONE
    )


def elected(cluster: KafkaView, partitions: Collection[str]) -> Progress:
    """Return whether these partitions are led by their preferred replicas, where possible."""
    if cluster.state.topics is None:
        return pending(f"the partition leaders: {cluster.state.unread.get('topics', 'not read')}")
    wanted = set(partitions)
    remaining = [p for p in leaders.off_preferred(cluster) if p in wanted]
    return pending(f"{plural(len(remaining), 'partition')} to elect the preferred leader") if remaining else DONE


def consequences(cluster: KafkaView, instances: Collection[str], verb: str) -> tuple[str, ...]:
    """Describe what clients will notice during a restart or stop."""
    if verb not in ("restart", "stop"):
        return ()
    lines = []
    numbers = {cluster.node_ids[n] for n in instances if n in cluster.node_ids}
    led = sum(p.leader in numbers for _, p in leaders.partitions(cluster))
    back = ", and back after its start" if verb == "restart" else ""
    if led:
        lines.append(
            f"leadership of {plural(led, 'partition')} moves to other in-sync replicas before each broker stops{back}"
        )
    quorum = cluster.state.quorum
    if quorum is not None and quorum.leader_id in numbers:
        lines.append(
            f"the active controller, {short_name(cluster.name(quorum.leader_id))}, goes last, which causes one election"
        )
    single, at_min = [], []
    for topic, p in cluster.state.partitions():
        if not numbers.intersection(p.replicas):
            continue
        minimum = min_isr(cluster.state, topic.name)
        if len(p.replicas) == 1:
            single.append(partition_key(topic, p))
        elif minimum is not None and len(p.replicas) <= minimum:
            at_min.append(partition_key(topic, p))
    for affected, effect in (
        (single, "with one replica will be offline while that broker is down"),
        (at_min, "with no more replicas than min.insync.replicas will reject writes while a broker is down"),
    ):
        if affected:
            examples = format_list(affected, 4)
            lines.append(f"{plural(len(affected), 'partition')} {effect} ({examples})")
    return tuple(lines)
