"""What may be stopped in a Kafka cluster now. Pure: a state in, facts for `core.gate.judge` out.

The rules are Kafka's own arithmetic (`min.insync.replicas`; KIP-631 for brokers that are fenced; KIP-595 for the
controllers' quorum), and:

- A process that is not there costs nothing when it is stopped: every rule is about what the others need of it.
- A server that is known not to serve counts as down. One that is silent may be down, or serve everybody but us: it
  counts as down for the others, which are not stopped beside it unless the risk is accepted, and as up for itself.
- Partitions with the same replicas in sync and the same to spare are one budget, so that millions are judged at once.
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
from bdops.components.kafka.gates.metadata import forgotten, why_starting
from bdops.components.kafka.gates.partitions import partition_budgets
from bdops.components.kafka.state import KafkaState
from bdops.core.gate import Budget, GateFacts, Obstacle, Permission
from bdops.core.quorum import Quorum
from bdops.core.units import format_duration, format_size, plural

RULES: Mapping[str, str] = {
    "KAFKA_UNREAD": "a reading that the rules need is missing: nothing can be told",
    "KAFKA_SILENT": "a server of the inventory does not answer, or not us: it may be down, hang, or serve the others",
    "KAFKA_IDENTITY": "which broker or controller an instance is cannot be told: set `node_id`",
    "KAFKA_STRANGER": "a live broker, or a voter, is not in the inventory: it was not asked",
    "KAFKA_NO_CONTROLLER": "no controller leads: what brokers tell may be old, and nobody could elect leaders",
    "KAFKA_RESTLESS": "the controller changes again and again: each time nobody elects leaders for seconds",
    "KAFKA_METADATA_BEHIND": "a server that answers is behind in the metadata log: what it tells may be old",
    "KAFKA_REASSIGNMENT": "replicas are being moved; a stop would hold that up. It is never cancelled",
    "KAFKA_RECOVERING": "the server itself starts, recovers its logs, or is on its way down: it is not disturbed",
    "KAFKA_DISK_FULL": "its own disk has no room left: Kafka does not start on one, or ends at once",
    "KAFKA_METADATA_LOST": "the controllers do not know topics that brokers have: one that starts may put them aside",
    "KAFKA_MIN_ISR": "partitions would have fewer replicas in sync than min.insync.replicas",
    "KAFKA_MIN_ISR_UNKNOWN": "the min.insync.replicas of a topic is not in the state",
    "KAFKA_REPLICAS_AT_MIN": "partitions have no more replicas than min.insync.replicas: any stop ends their writes",
    "KAFKA_LAST_IN_SYNC": "partitions would have no replica in sync, and hence no leader",
    "KAFKA_SINGLE_REPLICA": "partitions with one replica: nobody reads or writes them until it is back",
    "KAFKA_QUORUM": "too few controllers that follow would be left for a majority of the voters",
    "KAFKA_NO_SPARE_VOTER": "a quorum of one or two voters, all in step: any stop is an outage of it, by design",
}
"""Every rule that a gate of ours can name, for the docs."""

GATE_READINGS = frozenset(
    {"servers", "cluster_id", "brokers", "quorum", "topics", "topic_configs", "reassignments", "volumes", "terms"}
)
"""What a gate needs to be read."""

AT_REST_S = 600
"""A controller that has led for so long is no longer one that changes again and again."""
ROOM_TO_START_BYTES = 1 << 30
ROOM_TO_START = 0.01
"""A disk with less than a segment (`segment.bytes`), and than this part of it, is full."""


def gate_facts(
    state: KafkaState, baseline: Mapping[str, Any] | None = None, *, max_behind_ms: float = MAX_BEHIND_MS
) -> GateFacts:
    """What forbids stopping whom. `baseline` is of no use here: an old wound is counted like a new one."""
    cluster = KafkaView(state, max_behind_ms)
    if state.servers is None:
        # Who is up is not known: there is nothing to count.
        return GateFacts(names=frozenset(cluster.servers), obstacles=tuple(_unread(cluster)))
    return GateFacts(
        names=frozenset(cluster.servers),
        budgets=(*partition_budgets(cluster), *_quorum(cluster)),
        obstacles=(
            *_unread(cluster),
            *_silent(cluster),
            *_identity(cluster),
            *_strangers(cluster),
            *_controller(cluster),
            *_restless(cluster),
            *_behind(cluster),
            *_reassignments(cluster),
            *_own(cluster),
            *forgotten(cluster, cluster.alive),
            *_minimums(cluster),
        ),
    )


# -- what is known at all ------------------------------------------------------------------------------------


def _unread(cluster: KafkaView) -> Iterator[Obstacle]:
    state = cluster.state
    needed = ["expected", "servers", "quorum"]
    if any("broker" in s.roles for s in state.expected or ()):
        needed += ["brokers", "topics", "topic_configs", "reassignments"]
    for reading in needed:
        if reading == "reassignments" and state.quorum is not None and state.quorum.leader_id is None:
            # Who leads the controllers would tell: that nobody does is said by itself.
            continue
        if getattr(state, reading) is None:
            # Nothing is known to be down when nobody was asked.
            hit = None if reading in ("expected", "servers") else cluster.alive
            yield Obstacle(
                rule="KAFKA_UNREAD",
                object=reading,
                harm=state.unread.get(reading, "it is missing from the state"),
                verdict=Permission.UNKNOWN,
                instances=hit,
                # Before Kafka 2.4 no server tells what is being moved, and a stop only holds that up.
                acceptable=reading == "reassignments" and cluster.by_zookeeper,
            )


def _silent(cluster: KafkaView) -> Iterator[Obstacle]:
    if cluster.state.servers is None:
        return
    for name in sorted(cluster.with_status(ServerStatus.SILENT)):
        if others := cluster.alive - {name}:
            yield Obstacle(
                rule="KAFKA_SILENT",
                object=short_name(name),
                harm=f"whether it serves is not known: {cluster.describe_problem(name)}; accepted, it counts as down",
                verdict=Permission.UNKNOWN,
                instances=others,
                acceptable=True,
                about=name,
            )


def _identity(cluster: KafkaView) -> Iterator[Obstacle]:
    if cluster.state.brokers is None:
        return
    for name in sorted(cluster.servers.keys() - cluster.node_ids.keys()):
        yield Obstacle(
            rule="KAFKA_IDENTITY",
            object=short_name(name),
            harm="no broker is registered at its address, so that its number is not known: set node_id",
            verdict=Permission.UNKNOWN,
            instances=cluster.alive | {name},
            acceptable=True,
        )


def _strangers(cluster: KafkaView) -> Iterator[Obstacle]:
    quorum = cluster.state.quorum
    found = {b.id: "a live broker" for b in cluster.state.brokers or () if not b.fenced}
    found |= {v.id: "a voter" for v in (quorum.voters if quorum else ())}
    for number, what in sorted(found.items()):
        if number not in cluster.names:
            yield Obstacle(
                rule="KAFKA_STRANGER",
                object=f"{'voter' if what == 'a voter' else 'broker'} {number}",
                harm=f"{what} that the inventory does not have, so that it was not asked",
                verdict=Permission.UNKNOWN,
                instances=cluster.alive,
                acceptable=True,
            )


def _controller(cluster: KafkaView) -> Iterator[Obstacle]:
    """Nobody leads. It may pass; where controllers hang, a restart of those that are nothing else is the cure."""
    quorum = cluster.state.quorum
    if quorum is None or quorum.leader_id is not None:
        return
    brokers = frozenset(name for name in cluster.alive if cluster.is_broker(name))
    harm = "no controller says that it leads: an election, too few voters, or controllers that hang"
    if quorum.by_zookeeper:
        harm = "no broker is the controller: an election, ZooKeeper, or a broker that hangs"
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


def _restless(cluster: KafkaView) -> Iterator[Obstacle]:
    """A stop needs a controller that gives the leaderships to others. The check KAFKA_QUORUM tells of it too."""
    if controller_changes(cluster.state) < FLAPPING_ELECTIONS or controller_tenure_s(cluster.state) >= AT_REST_S:
        return
    if hit := cluster.alive:
        yield Obstacle(
            rule="KAFKA_RESTLESS",
            object="the controller",
            harm=f"{describe_controller_changes(cluster.state)}, and may be gone when leaders are to be "
            f"elected. Wait until one "
            f"has led for {format_duration(AT_REST_S)}, or accept this to restart the one that causes it",
            verdict=Permission.WAIT,
            instances=hit,
            acceptable=True,
        )


def _behind(cluster: KafkaView) -> Iterator[Obstacle]:
    """A server that serves and does not follow the metadata: the partitions may have been read from it."""
    for number, name in sorted(cluster.names.items()):
        if cluster.statuses[name] is ServerStatus.UP and cluster.is_broker(name) and cluster.follows(number) is False:
            yield Obstacle(
                rule="KAFKA_METADATA_BEHIND",
                object=short_name(name),
                harm=f"it answers, and is {cluster.describe_lag(number)}; at most {cluster.max_behind_ms:.0f} "
                f"ms are allowed",
                verdict=Permission.WAIT,
                instances=cluster.alive - {name},
                acceptable=True,
                about=name,
            )


def _reassignments(cluster: KafkaView) -> Iterator[Obstacle]:
    for move in cluster.state.reassignments or ():
        adding = f"to {', '.join(map(str, move.adding))}" if move.adding else ""
        removing = f"away from {', '.join(map(str, move.removing))}" if move.removing else ""
        way = ", ".join(x for x in (adding, removing) if x)
        yield Obstacle(
            rule="KAFKA_REASSIGNMENT",
            object=move.partition,
            harm=f"its replicas are being moved{f' ({way})' if way else ''}: a stop would hold that up",
            verdict=Permission.REFUSE,
            instances=cluster.alive,
            acceptable=True,
        )


def _own(cluster: KafkaView) -> Iterator[Obstacle]:
    """What speaks against stopping a server because of the server itself."""
    for name in sorted(cluster.with_status(ServerStatus.STARTING)):
        yield Obstacle(
            rule="KAFKA_RECOVERING",
            object=short_name(name),
            harm=why_starting(cluster, name),
            verdict=Permission.WAIT,
            instances=frozenset({name}),
            acceptable=True,
            about=name,
        )
    yield from _no_way_back(cluster)
    quorum = cluster.state.quorum
    if quorum is None or quorum.leader_id is None or quorum.by_zookeeper:
        why = "with ZooKeeper" if cluster.by_zookeeper else "without an active controller"
        for name in sorted(cluster.with_status(ServerStatus.DOWN)):
            if not cluster.is_broker(name):
                continue
            yield Obstacle(
                rule="KAFKA_RECOVERING",
                object=short_name(name),
                harm=f"{why} it cannot be told whether it recovers its logs, which a restart begins anew: see its log",
                verdict=Permission.UNKNOWN,
                instances=frozenset({name}),
                acceptable=True,
            )


def _no_way_back(cluster: KafkaView) -> Iterator[Obstacle]:
    """A broker writes files before it serves. Without room it takes the directory offline, and ends if it has no other.

    While it runs it may still serve reads, and what its retention deletes makes room again. Before Kafka 3.3 no broker
    tells its room: then nothing speaks against a stop (KIP-827).
    """
    for volume in cluster.state.disks or ():
        name = cluster.names.get(volume.broker)
        if name is None or volume.error or not volume.total_bytes or volume.usable_bytes is None:
            continue
        if volume.usable_bytes < min(ROOM_TO_START_BYTES, volume.total_bytes * ROOM_TO_START):
            yield Obstacle(
                rule="KAFKA_DISK_FULL",
                object=f"{short_name(name)}:{volume.path}",
                harm=f"{format_size(volume.usable_bytes)} of {format_size(volume.total_bytes)} are left: it would not "
                "start again. Make room while it runs: `bdops kafka check` says how",
                verdict=Permission.REFUSE,
                instances=frozenset({name}) & cluster.alive,
                acceptable=True,
            )


# -- partitions ----------------------------------------------------------------------------------------------


def _minimums(cluster: KafkaView) -> Iterator[Obstacle]:
    if cluster.state.topic_configs is None:
        return
    for topic in cluster.state.topics or ():
        if topic.partitions and min_isr(cluster.state, topic.name) is None:
            hit = {cluster.name(r) for p in topic.partitions for r in p.replicas}
            yield Obstacle(
                rule="KAFKA_MIN_ISR_UNKNOWN",
                object=topic.name,
                harm="its min.insync.replicas is not in the state",
                verdict=Permission.UNKNOWN,
                instances=frozenset(hit) & cluster.alive,
            )


# -- the controllers -----------------------------------------------------------------------------------------


def _quorum(cluster: KafkaView) -> Iterator[Budget]:
    quorum = cluster.state.quorum
    if quorum is None or quorum.by_zookeeper:
        return
    if not quorum.voters:
        # Nobody leads, so that nobody tells who follows.
        yield Budget(
            rule="KAFKA_QUORUM",
            members=frozenset(name for name in cluster.alive if "controller" in cluster.servers[name].roles),
            spare=1,
            objects=("the metadata quorum",),
            harm="no controller leads: one may stop at a time, the others are to elect a leader",
        )
        return
    voters = {v.id: cluster.name(v.id) for v in quorum.voters}
    follow = {n for n in voters if cluster.follows(n)} - cluster.voteless
    # One whose port is closed is about to be gone, whatever the leader still believes; a silent one may be.
    gone = {n for n in follow if n != quorum.leader_id and _has_no_process(cluster, n)}
    silent = {n for n in follow - gone if cluster.is_unresponsive(n)}
    sure = {voters[n] for n in follow - gone - silent}
    now = Quorum.of(voters.values(), sure)
    alive = cluster.alive
    coming = {
        name
        for n, name in voters.items()
        if name in alive - sure and n not in cluster.voteless and not cluster.is_unresponsive(n)
    }
    if len(voters) <= 2 and now.caught_up == now.configured:
        alone = "the only controller goes" if len(voters) == 1 else "two of two voters are needed"
        yield Budget(
            rule="KAFKA_NO_SPARE_VOTER",
            members=now.caught_up,
            spare=0,
            objects=("the metadata quorum",),
            harm=f"{alone}: no leader is elected and nothing can be changed until it is back",
            acceptable=True,
        )
        return
    later = Quorum.of(voters.values(), sure | coming)
    passes = bool(coming) and later.has_majority
    members = now.caught_up if now.has_majority else frozenset(voters.values()) & alive
    away = "".join(
        f"; {short_name(voters[n])}: {_why_away(cluster, n)}" for n in sorted(voters) if voters[n] not in sure
    )
    harm = f"{len(sure)} of {plural(len(voters), 'voter')} follow, {now.needed} needed{away}"

    def budget(members: frozenset[str], spare: int, verdict: Permission) -> Budget:
        return Budget(
            rule="KAFKA_QUORUM",
            members=members,
            spare=spare,
            objects=("the metadata quorum",),
            harm=f"{harm}, {spare if spare > 0 else 'none'} may stop",
            verdict=verdict,
        )

    verdict = Permission.WAIT if passes else Permission.REFUSE
    yield budget(members, now.spare, verdict)
    for n in sorted(silent):
        yield budget(members | {voters[n]}, now.spare + 1, verdict)
    if passes:
        yield budget(later.caught_up, later.spare, Permission.REFUSE)


def _has_no_process(cluster: KafkaView, number: int) -> bool:
    """Whether nothing listens at a controller's own port. A combined server's broker port tells less: it may start."""
    name = cluster.names.get(number)
    answer = cluster.answers.get(name) if name else None
    return answer is not None and answer.refused


def _why_away(cluster: KafkaView, number: int) -> str:
    name = cluster.names.get(number)
    if name and cluster.statuses[name] in (ServerStatus.SILENT, ServerStatus.DOWN):
        return cluster.describe_problem(name)
    return VOTELESS_REASON if number in cluster.voteless else cluster.describe_lag(number)
