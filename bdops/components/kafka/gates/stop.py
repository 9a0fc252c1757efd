"""The safety rules for stopping Kafka servers. They turn a state into facts for `core.gate.evaluate`.

The rules follow Kafka's own arithmetic (min.insync.replicas, fencing in KIP-631, the quorum in KIP-595), and:

- Stopping a server that has no process costs nothing. Every rule is about what the other servers need from it.
- An unresponsive server may be down, or serving everyone except bdops. It counts as down when others are to stop, and
  as up when it is to stop itself.
- Partitions with the same ISR and the same margin share one budget, so that millions can be evaluated at once.
"""

from __future__ import annotations

from collections.abc import Iterator, Mapping
from typing import Any

from bdops.components.kafka.facts.cluster import (
    FLAPPING_ELECTIONS,
    VOTELESS_REASON,
    controller_changes,
    controller_tenure_s,
    describe_controller_changes,
    min_isr,
    short_name,
)
from bdops.components.kafka.facts.servers import MAX_BEHIND_MS, KafkaView, ServerStatus
from bdops.components.kafka.gates.metadata import describe_starting, lost_metadata_obstacles
from bdops.components.kafka.gates.partitions import partition_budgets
from bdops.components.kafka.state import KafkaState
from bdops.core.gate import Budget, GateFacts, Obstacle, Permission
from bdops.core.quorum import Quorum
from bdops.core.units import format_duration, format_size, plural

RULES: Mapping[str, str] = {
    "KAFKA_UNREAD": "data that the rules need could not be collected",
    "KAFKA_SILENT": "a server in the inventory does not respond; it may be down, hung or still serving others",
    "KAFKA_IDENTITY": "an instance cannot be matched to a broker or controller; set `node_id`",
    "KAFKA_STRANGER": "a live broker or a voter is not in the inventory, so it was not queried",
    "KAFKA_NO_CONTROLLER": "there is no active controller, so metadata may be stale and no leader can be elected",
    "KAFKA_RESTLESS": "the controller keeps changing, and no leader can be elected during each change",
    "KAFKA_METADATA_BEHIND": "a responding server is behind in the metadata log, so its metadata may be stale",
    "KAFKA_REASSIGNMENT": "a stop would delay a running reassignment, which bdops never cancels",
    "KAFKA_RECOVERING": "the server is starting, recovering its logs or shutting down",
    "KAFKA_DISK_FULL": "the server's disk is full, so Kafka would not start again",
    "KAFKA_METADATA_LOST": "brokers hold topics that the controllers do not know, and a restart may discard them",
    "KAFKA_MIN_ISR": "partitions would have fewer replicas in sync than min.insync.replicas",
    "KAFKA_MIN_ISR_UNKNOWN": "the min.insync.replicas of a topic is not in the state",
    "KAFKA_REPLICAS_AT_MIN": "partitions have no more replicas than min.insync.replicas, so any stop blocks their "
    "writes",
    "KAFKA_LAST_IN_SYNC": "partitions would lose their last in-sync replica and go offline",
    "KAFKA_SINGLE_REPLICA": "partitions with one replica are offline until the broker is back",
    "KAFKA_QUORUM": "too few caught-up voters would remain for a majority",
    "KAFKA_NO_SPARE_VOTER": "the quorum has only one or two voters, so any stop interrupts it",
}
"""The meaning of each rule, for the documentation."""

GATE_FIELDS = frozenset(
    {"servers", "cluster_id", "brokers", "quorum", "topics", "topic_configs", "reassignments", "volumes", "terms"}
)
"""The state fields that the gate needs."""

STABLE_CONTROLLER_S = 600
"""A controller that has led for this long no longer counts as flapping."""
MIN_FREE_BYTES = 1 << 30
MIN_FREE_SHARE = 0.01
"""A disk is full if its free space is below both one default segment and this share of its size."""


def gate_facts(
    state: KafkaState, baseline: Mapping[str, Any] | None = None, *, max_behind_ms: float = MAX_BEHIND_MS
) -> GateFacts:
    """Return the budgets and obstacles for stopping servers.

    Old problems count like new ones, so `baseline` is unused.
    """
    cluster = KafkaView(state, max_behind_ms)
    if state.servers is None:
        # Nothing can be counted without knowing which servers are up.
        return GateFacts(names=frozenset(cluster.servers), obstacles=tuple(_missing_fields(cluster)))
    return GateFacts(
        names=frozenset(cluster.servers),
        budgets=(*partition_budgets(cluster), *_quorum(cluster)),
        obstacles=(
            *_missing_fields(cluster),
            *_unresponsive(cluster),
            *_unidentified(cluster),
            *_unknown_members(cluster),
            *_no_controller(cluster),
            *_flapping_controller(cluster),
            *_stale_metadata(cluster),
            *_reassignments(cluster),
            *_not_restartable(cluster),
            *lost_metadata_obstacles(cluster, cluster.alive),
            *_unknown_min_isr(cluster),
        ),
    )


def _missing_fields(cluster: KafkaView) -> Iterator[Obstacle]:
    state = cluster.state
    needed = ["expected", "servers", "quorum"]
    if any("broker" in s.roles for s in state.expected or ()):
        needed += ["brokers", "topics", "topic_configs", "reassignments"]
    for field in needed:
        if field == "reassignments" and state.quorum is not None and state.quorum.leader_id is None:
            # Only the active controller reports these, and its absence has its own rule.
            continue
        if getattr(state, field) is None:
            # Without these two fields, no server is known to be down.
            affected = None if field in ("expected", "servers") else cluster.alive
            yield Obstacle(
                rule="KAFKA_UNREAD",
                object=field,
                harm=state.unread.get(field, "missing from the state"),
                verdict=Permission.UNKNOWN,
                instances=affected,
                # Before Kafka 2.4 no server reports reassignments, and a stop only delays them.
                acceptable=field == "reassignments" and cluster.by_zookeeper,
            )


def _unresponsive(cluster: KafkaView) -> Iterator[Obstacle]:
    if cluster.state.servers is None:
        return
    for name in sorted(cluster.with_status(ServerStatus.SILENT)):
        if others := cluster.alive - {name}:
            yield Obstacle(
                rule="KAFKA_SILENT",
                object=short_name(name),
                harm=f"its status is unknown: {cluster.describe_problem(name)}; if accepted, it counts as down",
                verdict=Permission.UNKNOWN,
                instances=others,
                acceptable=True,
                about=name,
            )


def _unidentified(cluster: KafkaView) -> Iterator[Obstacle]:
    if cluster.state.brokers is None:
        return
    for name in sorted(cluster.servers.keys() - cluster.node_ids.keys()):
        yield Obstacle(
            rule="KAFKA_IDENTITY",
            object=short_name(name),
            harm="no broker is registered at its address, so its ID is unknown: set node_id",
            verdict=Permission.UNKNOWN,
            instances=cluster.alive | {name},
            acceptable=True,
        )


def _unknown_members(cluster: KafkaView) -> Iterator[Obstacle]:
    quorum = cluster.state.quorum
    roles = {b.id: "broker" for b in cluster.state.brokers or () if not b.fenced}
    roles |= {v.id: "voter" for v in (quorum.voters if quorum else ())}
    for node_id, role in sorted(roles.items()):
        if node_id not in cluster.names:
            yield Obstacle(
                rule="KAFKA_STRANGER",
                object=f"{role} {node_id}",
                harm=f"this {role} is not in the inventory, so it was not queried",
                verdict=Permission.UNKNOWN,
                instances=cluster.alive,
                acceptable=True,
            )


def _no_controller(cluster: KafkaView) -> Iterator[Obstacle]:
    """Block stops while there is no controller.

    Restarting dedicated controllers is acceptable, because it cures a hang.
    """
    quorum = cluster.state.quorum
    if quorum is None or quorum.leader_id is not None:
        return
    brokers = frozenset(name for name in cluster.alive if cluster.is_broker(name))
    harm = "no controller is active: an election is running, too few voters are up, or the controllers hang"
    if quorum.by_zookeeper:
        harm = "no broker is the controller: an election is running, ZooKeeper is down, or a broker hangs"
    for instances, acceptable in ((brokers, quorum.by_zookeeper), (cluster.alive - brokers, True)):
        if instances:
            yield Obstacle(
                rule="KAFKA_NO_CONTROLLER",
                object="the controller" if quorum.by_zookeeper else "the metadata quorum",
                harm=harm,
                verdict=Permission.WAIT,
                instances=instances,
                acceptable=acceptable,
            )


def _flapping_controller(cluster: KafkaView) -> Iterator[Obstacle]:
    """Block stops while the controller keeps changing, because a stop needs it to elect leaders."""
    if (
        controller_changes(cluster.state) < FLAPPING_ELECTIONS
        or controller_tenure_s(cluster.state) >= STABLE_CONTROLLER_S
    ):
        return
    if affected := cluster.alive:
        yield Obstacle(
            rule="KAFKA_RESTLESS",
            object="the controller",
            harm=f"{describe_controller_changes(cluster.state)}, so leader elections may fail. Wait until one "
            f"has led for {format_duration(STABLE_CONTROLLER_S)}, or accept this risk to restart the faulty one",
            verdict=Permission.WAIT,
            instances=affected,
            acceptable=True,
        )


def _stale_metadata(cluster: KafkaView) -> Iterator[Obstacle]:
    """Block stops while a broker has stale metadata, because the partitions may have been read from it."""
    for node_id, name in sorted(cluster.names.items()):
        if cluster.statuses[name] is ServerStatus.UP and cluster.is_broker(name) and cluster.follows(node_id) is False:
            yield Obstacle(
                rule="KAFKA_METADATA_BEHIND",
                object=short_name(name),
                harm=f"it responds, but is {cluster.describe_lag(node_id)}; the limit is "
                f"{cluster.max_behind_ms:.0f} ms",
                verdict=Permission.WAIT,
                instances=cluster.alive - {name},
                acceptable=True,
                about=name,
            )


def _reassignments(cluster: KafkaView) -> Iterator[Obstacle]:
    for move in cluster.state.reassignments or ():
        adding = f"to {', '.join(map(str, move.adding))}" if move.adding else ""
        removing = f"away from {', '.join(map(str, move.removing))}" if move.removing else ""
        direction = ", ".join(x for x in (adding, removing) if x)
        yield Obstacle(
            rule="KAFKA_REASSIGNMENT",
            object=move.partition,
            harm=f"a stop would delay its reassignment{f' ({direction})' if direction else ''}",
            verdict=Permission.REFUSE,
            instances=cluster.alive,
            acceptable=True,
        )


def _not_restartable(cluster: KafkaView) -> Iterator[Obstacle]:
    """Block the stop of a server that is recovering, or that could not start again."""
    for name in sorted(cluster.with_status(ServerStatus.STARTING)):
        yield Obstacle(
            rule="KAFKA_RECOVERING",
            object=short_name(name),
            harm=describe_starting(cluster, name),
            verdict=Permission.WAIT,
            instances=frozenset({name}),
            acceptable=True,
            about=name,
        )
    yield from _full_disks(cluster)
    quorum = cluster.state.quorum
    if quorum is None or quorum.leader_id is None or quorum.by_zookeeper:
        mode = "with ZooKeeper" if cluster.by_zookeeper else "without an active controller"
        for name in sorted(cluster.with_status(ServerStatus.DOWN)):
            if not cluster.is_broker(name):
                continue
            yield Obstacle(
                rule="KAFKA_RECOVERING",
                object=short_name(name),
                harm=f"{mode} it is unknown whether it is recovering its logs, which a restart begins again: "
                f"read its log",
                verdict=Permission.UNKNOWN,
                instances=frozenset({name}),
                acceptable=True,
            )


def _full_disks(cluster: KafkaView) -> Iterator[Obstacle]:
    """Block the stop of a broker with a full disk, because it must write files to start.

    While it runs, it may still serve reads and free space through retention. Brokers before Kafka 3.3 do not report
    their free space (KIP-827), and are not blocked.
    """
    for volume in cluster.state.disks or ():
        name = cluster.names.get(volume.broker)
        if name is None or volume.error or not volume.total_bytes or volume.usable_bytes is None:
            continue
        if volume.usable_bytes < min(MIN_FREE_BYTES, volume.total_bytes * MIN_FREE_SHARE):
            yield Obstacle(
                rule="KAFKA_DISK_FULL",
                object=f"{short_name(name)}:{volume.path}",
                harm=f"only {format_size(volume.usable_bytes)} of {format_size(volume.total_bytes)} are free, "
                f"so it would not start again. Free space while it runs; see `bdops kafka check`",
                verdict=Permission.REFUSE,
                instances=frozenset({name}) & cluster.alive,
                acceptable=True,
            )


def _unknown_min_isr(cluster: KafkaView) -> Iterator[Obstacle]:
    if cluster.state.topic_configs is None:
        return
    for topic in cluster.state.topics or ():
        if topic.partitions and min_isr(cluster.state, topic.name) is None:
            affected = {cluster.name(r) for p in topic.partitions for r in p.replicas}
            yield Obstacle(
                rule="KAFKA_MIN_ISR_UNKNOWN",
                object=topic.name,
                harm="its min.insync.replicas is not in the state",
                verdict=Permission.UNKNOWN,
                instances=frozenset(affected) & cluster.alive,
            )


_QUORUM = ("the metadata quorum",)


def _quorum(cluster: KafkaView) -> Iterator[Budget]:
    quorum = cluster.state.quorum
    if quorum is None or quorum.by_zookeeper:
        return
    if not quorum.voters:
        # Only the leader reports the voters.
        yield Budget(
            rule="KAFKA_QUORUM",
            members=frozenset(name for name in cluster.alive if "controller" in cluster.servers[name].roles),
            spare=1,
            objects=_QUORUM,
            harm="no controller is active: only one may stop at a time, so that the others can elect a leader",
        )
        return
    voters = {v.id: cluster.name(v.id) for v in quorum.voters}
    following = {n for n in voters if cluster.follows(n)} - cluster.voteless
    # A voter with a closed port is gone, whatever the leader still reports. An unresponsive one may be.
    gone = {n for n in following if n != quorum.leader_id and _has_no_process(cluster, n)}
    silent = {n for n in following - gone if cluster.is_unresponsive(n)}
    current = Quorum.of(voters.values(), {voters[n] for n in following - gone - silent})
    if len(voters) <= 2 and current.caught_up == current.configured:
        reason = "this is the only controller" if len(voters) == 1 else "both voters are needed"
        yield Budget(
            rule="KAFKA_NO_SPARE_VOTER",
            members=current.caught_up,
            spare=0,
            objects=_QUORUM,
            harm=f"{reason}: no leader can be elected and nothing can be changed until it is back",
            acceptable=True,
        )
    else:
        yield from _majority_budgets(cluster, voters, current, silent)


def _majority_budgets(
    cluster: KafkaView, voters: Mapping[int, str], current: Quorum, silent: set[int]
) -> Iterator[Budget]:
    """Yield the budgets that keep a majority now, and after the recovering voters have caught up."""
    recovering = {
        name
        for n, name in voters.items()
        if name in cluster.alive - current.caught_up and n not in cluster.voteless and not cluster.is_unresponsive(n)
    }
    later = Quorum.of(voters.values(), current.caught_up | recovering)
    is_temporary = bool(recovering) and later.has_majority
    members = current.caught_up if current.has_majority else frozenset(voters.values()) & cluster.alive
    lagging = [n for n in sorted(voters) if voters[n] not in current.caught_up]
    problems = "".join(f"; {short_name(voters[n])}: {_voter_problem(cluster, n)}" for n in lagging)
    harm = f"{len(current.caught_up)} of {plural(len(voters), 'voter')} in sync, {current.needed} needed{problems}"

    def budget(members: frozenset[str], spare: int, verdict: Permission) -> Budget:
        return Budget(
            rule="KAFKA_QUORUM",
            members=members,
            spare=spare,
            objects=_QUORUM,
            harm=f"{harm}, {spare if spare > 0 else 'none'} may stop",
            verdict=verdict,
        )

    verdict = Permission.WAIT if is_temporary else Permission.REFUSE
    yield budget(members, current.spare, verdict)
    for n in sorted(silent):
        yield budget(members | {voters[n]}, current.spare + 1, verdict)
    if is_temporary:
        yield budget(later.caught_up, later.spare, Permission.REFUSE)


def _has_no_process(cluster: KafkaView, node_id: int) -> bool:
    """Return whether a controller's port is closed. A combined server may still be starting."""
    name = cluster.names.get(node_id)
    response = cluster.answers.get(name) if name else None
    return response is not None and response.refused


def _voter_problem(cluster: KafkaView, node_id: int) -> str:
    name = cluster.names.get(node_id)
    if name and cluster.statuses[name] in (ServerStatus.SILENT, ServerStatus.DOWN):
        return cluster.describe_problem(name)
    return VOTELESS_REASON if node_id in cluster.voteless else cluster.describe_lag(node_id)
