"""In which order servers are restarted, what that means for clients, and when a server is whole again. Pure."""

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
"""Before the stop: leaderships go to other in-sync replicas; the order of replicas that this takes is borrowed."""
ELECT_PREFERRED = "elect-preferred"
"""After the start: the order of replicas is put back, and the broker leads again what it is preferred for."""
MOVE_AWAY = "move-away"
"""For good: the order of replicas stays as it is then."""
ELECT = "elect"
"""The preferred leaders of the partitions in an Election."""

_RANK_UNREADY, _RANK_FOLLOWER, _RANK_LEADER = range(3)


@dataclass(frozen=True, slots=True, kw_only=True)
class Election:
    """What the step that has preferred leaders elected is told."""

    partitions: tuple[str, ...]


def targets(
    cluster: KafkaView, instances: Collection[str], verb: str, *, move_leaders: bool = True
) -> tuple[Target, ...]:
    """What does not serve first, then the rest, the active controller last."""
    found = []
    quorum = cluster.state.quorum
    for name, server in cluster.servers.items():
        # A restart would start a decommissioned broker, which then registers again.
        if name not in instances or (verb == "restart" and name in cluster.state.decommissioned):
            continue
        number = cluster.node_ids.get(name)
        votes = "controller" in server.roles
        leads = quorum is not None and number is not None and quorum.leader_id == number
        up = cluster.statuses[name] is ServerStatus.UP
        notes = []
        if not up:
            notes.append(f"does not serve now: {cluster.describe_problem(name)}")
        if number is not None and cluster.is_broker(name) and (led := len(leaders.led_by(cluster, number))):
            notes.append(f"leads {plural(led, 'partition')}")
        if leads:
            notes.append("active controller")
        broker = cluster.registered.get(number) if number is not None else None
        found.append(
            Target(
                name=name,
                instance=name,
                acts=_acts(verb, cluster.is_broker(name), move_leaders),
                rank=_RANK_UNREADY if not up else _RANK_LEADER if leads else _RANK_FOLLOWER,
                rack=server.rack or (broker.rack if broker else None),
                role="controller" if votes else "broker",
                leader_last=votes or cluster.by_zookeeper,
                note=", ".join(notes),
            )
        )
    return tuple(sorted(found, key=lambda t: t.rank))


def _acts(verb: str, broker: bool, move_leaders: bool) -> tuple[str, ...]:
    before = (MOVE_LEADERS,) if broker and move_leaders and verb in ("restart", "stop") else ()
    after = (ELECT_PREFERRED,) if broker and verb in ("restart", "start") else ()
    return (*before, verb, *after)


def move_away_targets(cluster: KafkaView, instances: Collection[str]) -> tuple[Target, ...]:
    """One target a broker that leads anything which another in-sync replica could lead."""
    found = []
    for name in cluster.servers:
        number = cluster.node_ids.get(name)
        if name in instances and number is not None and (led := leaders.led_by(cluster, number)):
            note = f"{plural(len(led), 'leadership')}, and the order of their replicas, change for good"
            found.append(Target(name=name, instance=name, acts=(MOVE_AWAY,), role="broker", note=note))
    return tuple(found)


def elect_targets(cluster: KafkaView, instances: Collection[str], partitions: Collection[str]) -> tuple[Target, ...]:
    """One target on the cluster: the preferred leaders of those `partitions` that these brokers should lead."""
    brokers = {cluster.node_ids[n] for n in instances if n in cluster.node_ids}
    wanted = set(partitions)
    chosen = [p for p in leaders.off_preferred(cluster, brokers) if p in wanted]
    if not chosen:
        return ()
    note = f"{plural(len(chosen), 'partition')}: {format_list(chosen, 4)}"
    args = as_json(Election(partitions=tuple(chosen)))
    return (Target(name=f"{cluster.state.cluster}/kafka", acts=(ELECT,), note=note, args=args),)


def leads(cluster: KafkaView, instance: str) -> bool | None:
    """Whether it is the active controller. A broker that has no vote never is, but where ZooKeeper elects one."""
    if "controller" not in cluster.servers[instance].roles and not cluster.by_zookeeper:
        return False
    quorum = cluster.state.quorum
    number = cluster.node_ids.get(instance)
    if quorum is None or quorum.leader_id is None or number is None:
        return None
    return quorum.leader_id == number


def down(cluster: KafkaView) -> Mapping[str, str]:
    """Who does not serve, or of whom that is not known, and why."""
    found = {
        name: cluster.describe_problem(name)
        for name, standing in cluster.statuses.items()
        if standing is not ServerStatus.UP
    }
    if cluster.state.brokers is None:
        why = f"whether it is registered is not known: {cluster.state.unread.get('brokers', 'not read')}"
        found |= {name: why for name in cluster.servers if cluster.is_broker(name) and name not in found}
    return found


def baseline(cluster: KafkaView) -> dict[str, Any]:
    """What was broken before: log directories by broker number, and replicas on failed disks by instance."""
    offline: dict[str, list[str]] = {}
    for name, p in leaders.partitions(cluster):
        for broker in p.offline:
            if not cluster.is_down(broker):
                offline.setdefault(cluster.name(broker), []).append(name)
    return {"dir_errors": _dir_errors(cluster.state), "offline": offline}


def _dir_errors(state: KafkaState) -> dict[str, dict[str, str]]:
    """The log directories that are offline, by broker number."""
    found: dict[str, dict[str, str]] = {}
    for directory in state.disks or ():
        if directory.error:
            found.setdefault(str(directory.broker), {})[directory.path] = directory.error
    return found


def whole(cluster: KafkaView, instance: str, before: Mapping[str, Any]) -> Progress:
    """Whether a server is back: it answers, follows the metadata, is unfenced, its disks and replicas are there.

    `before` is `baseline`: a disk that was broken before is not waited for.
    """
    state = cluster.state
    server, number = cluster.servers[instance], cluster.node_ids.get(instance)
    answer = cluster.answers.get(instance)
    if answer is None or answer.error:
        return pending(f"it answers: {cluster.describe_problem(instance)}")
    if number is None:
        return pending(f"it is known by its number: {cluster.describe_problem(instance)}")
    if state.quorum is None or state.quorum.leader_id is None:
        return pending(f"a controller leads: {state.unread.get('quorum', 'none says so')}")
    if "broker" in server.roles:
        if state.brokers is None:
            return pending(f"it is registered: {state.unread.get('brokers', 'not read')}")
        broker = cluster.registered.get(number)
        if broker is None or broker.fenced:
            return pending("it is registered with the controllers" if broker is None else "it is unfenced")
    if cluster.follows(number) is False:
        return pending(f"it follows the metadata log: {cluster.describe_lag(number)}")
    return _replicas_back(cluster, instance, number, before) if "broker" in server.roles else DONE


def _replicas_back(cluster: KafkaView, instance: str, number: int, before: Mapping[str, Any]) -> Progress:
    state = cluster.state
    if state.disks is None or f"volumes/{instance}" in state.unread:
        why = state.unread.get(f"volumes/{instance}") or state.unread.get("volumes", "not read")
        return pending(f"its log directories are told: {why}")
    known = set(before.get("dir_errors", {}).get(str(number), {}))
    news = _dir_errors(state).get(str(number), {}).keys() - known
    if news:
        return pending(f"its log directories are online: {', '.join(sorted(news))}")
    if state.topics is None:
        return pending(f"its replicas are in sync: {state.unread.get('topics', 'not read')}")
    moving = {r.partition: r.adding for r in state.reassignments or ()}
    lost = set(before.get("offline", {}).get(instance, ()))
    its, missing = 0, []
    for name, p in leaders.partitions(cluster):
        if number not in p.expected_isr or name in lost or number in moving.get(name, ()):
            continue
        its += 1
        if number not in p.isr:
            missing.append(name)
    if missing:
        shown = format_list(missing, 3)
        return pending(f"{its - len(missing)} of its {plural(its, 'replica')} are in sync; {shown}")
    return DONE


def leaders_moved(cluster: KafkaView, instance: str) -> Progress:
    """Whether a broker leads nothing that another in-sync replica could lead."""
    number = cluster.node_ids.get(instance)
    if cluster.state.topics is None or cluster.state.brokers is None:
        return pending(f"who leads is told: {cluster.state.unread.get('topics', 'not read')}")
    if number is None or cluster.is_down(number):
        return DONE
    left = leaders.led_by(cluster, number)
    return pending(f"{plural(len(left), 'leadership')} to move away: {format_list(left, 3)}") if left else DONE


def leaders_back(cluster: KafkaView, instance: str) -> Progress:
    """Whether a broker leads all that it is preferred for and in sync with."""
    number = cluster.node_ids.get(instance)
    if cluster.state.topics is None or number is None:
        return pending(f"who leads is told: {cluster.state.unread.get('topics', 'not read')}")
    left = leaders.off_preferred(cluster, (number,))
    return pending(f"it leads {plural(len(left), 'partition')} again: {format_list(left, 3)}") if left else DONE


def elected(cluster: KafkaView, partitions: Collection[str]) -> Progress:
    """Whether the preferred replicas of these partitions lead, where they can."""
    if cluster.state.topics is None:
        return pending(f"who leads is told: {cluster.state.unread.get('topics', 'not read')}")
    wanted = set(partitions)
    left = [p for p in leaders.off_preferred(cluster) if p in wanted]
    return pending(f"{plural(len(left), 'partition')} to be led by the preferred replica") if left else DONE


def consequences(cluster: KafkaView, instances: Collection[str], verb: str) -> tuple[str, ...]:
    """What clients will notice of a restart or a stop."""
    if verb not in ("restart", "stop"):
        return ()
    lines = []
    numbers = {cluster.node_ids[n] for n in instances if n in cluster.node_ids}
    led = sum(p.leader in numbers for _, p in leaders.partitions(cluster))
    back = ", and back after its start" if verb == "restart" else ""
    if led:
        lines.append(f"{plural(led, 'leadership')} move to other in-sync replicas before each broker's stop{back}")
    quorum = cluster.state.quorum
    if quorum is not None and quorum.leader_id in numbers:
        lines.append(f"the active controller, {short_name(cluster.name(quorum.leader_id))}, goes last: one election")
    single, at_min = [], []
    for topic, p in cluster.state.partitions():
        if not numbers.intersection(p.replicas):
            continue
        minimum = min_isr(cluster.state, topic.name)
        if len(p.replicas) == 1:
            single.append(partition_key(topic, p))
        elif minimum is not None and len(p.replicas) <= minimum:
            at_min.append(partition_key(topic, p))
    for named, what in (
        (single, "with one replica: not served while its broker is down"),
        (at_min, "with no more replicas than min.insync.replicas: no writes while one is down"),
    ):
        if named:
            shown = format_list(named, 4)
            lines.append(f"{plural(len(named), 'partition')} {what} ({shown})")
    return tuple(lines)
