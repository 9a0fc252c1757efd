"""A seeded Kafka state. Scale 1 has 30 brokers in 3 racks, 20,000 partitions and 500 groups."""

from __future__ import annotations

from collections.abc import Sequence
from datetime import timedelta
from random import Random

from bdops.components.kafka.state import (
    OFFSETS_TOPIC,
    Broker,
    ExpectedServer,
    Group,
    GroupSample,
    KafkaState,
    LogDir,
    MetadataQuorum,
    Partition,
    Server,
    Topic,
    Voter,
    partition_name,
)
from benchmarks.states import NOW, scaled

SHAPES = ("usual", "skewed", "small-topics", "huge-topic", "many-racks", "dead-servers", "under-replicated")
COMMANDS = (
    "can-stop broker2",
    "rebalance --dry-run",
    "drain 2 --dry-run",
    "disks --dry-run",
    "leaders balance --dry-run",
)

CONTROLLERS = (9001, 9002, 9003)
SAMPLE_AGES_S = (240, 120, 0)
MAX_GROUP_PARTITIONS = 50
_TOPIC_SIZES = {"small-topics": (1,), "usual": (6, 12, 24, 48, 60)}
_TOPIC_CONFIG = {"min.insync.replicas": "2", "cleanup.policy": "delete", "retention.ms": "604800000"}
_BROKER_CONFIG = {"min.insync.replicas": "2", "offsets.topic.replication.factor": "3"}


def generate(scale: float, seed: int, shape: str) -> KafkaState:
    """Return a cluster with three replicas of each partition in three racks."""
    if shape not in SHAPES:
        raise ValueError(f"unknown shape {shape!r}: choose from {', '.join(SHAPES)}")
    random = Random(seed)
    numbers = range(1, scaled(30, scale, at_least=6) + 1)
    rack_count = max(3, len(numbers) // 2) if shape == "many-racks" else 3
    racks = [numbers[n::rack_count] for n in range(rack_count)]
    dead = frozenset(racks[0][: max(1, len(numbers) // 10)] if shape == "dead-servers" else ())
    topics = tuple(
        Topic(
            name=name,
            internal=name == OFFSETS_TOPIC,
            partitions=tuple(_partition(n, _replicas(racks, shape, random), dead, shape) for n in range(size)),
        )
        for name, size in _topic_sizes(scaled(20_000, scale, at_least=100), shape, random).items()
    )
    brokers = tuple(
        Broker(id=n, rack=f"rack{(n - 1) % rack_count}", host=f"broker{n}", port=9092, fenced=n in dead)
        for n in numbers
    )
    live = [n for n in numbers if n not in dead]
    groups = tuple(
        Group(name=f"group{n:05}", state="Stable", protocol="consumer", coordinator=random.choice(live), left=())
        for n in range(scaled(500, scale))
    )
    expected = _expected(brokers)
    return KafkaState(
        cluster="prod",
        taken_at=NOW,
        cluster_id="generated",
        expected=expected,
        servers=tuple(_server(s, is_dead=s.node_id in dead) for s in expected),
        brokers=brokers,
        quorum=MetadataQuorum(
            leader_id=CONTROLLERS[0], epoch=1, voters=_caught_up(CONTROLLERS), observers=_caught_up(live)
        ),
        terms=(),
        topics=topics,
        topic_configs={t.name: dict(_TOPIC_CONFIG) for t in topics},
        broker_configs={"": {}} | {str(n): dict(_BROKER_CONFIG) for n in live},
        reassignments=(),
        reassignment_samples=(),
        log_dirs=_log_dirs(topics, live, random),
        largest_logs=(),
        groups=groups,
        group_samples=_samples(groups, topics, random),
    )


def _topic_sizes(partitions: int, shape: str, random: Random) -> dict[str, int]:
    sizes = {OFFSETS_TOPIC: 50}
    left = partitions - 50
    while left:
        size = left if shape == "huge-topic" else random.choice(_TOPIC_SIZES.get(shape, _TOPIC_SIZES["usual"]))
        sizes[f"topic{len(sizes):06}"] = min(size, left)
        left -= min(size, left)
    return sizes


def _replicas(racks: Sequence[Sequence[int]], shape: str, random: Random) -> tuple[int, ...]:
    """Choose a broker in each of three racks. A skewed cluster prefers the first brokers of a rack."""
    exponent = 2 if shape == "skewed" else 1
    return tuple(rack[int(len(rack) * random.random() ** exponent)] for rack in random.sample(racks, 3))


def _partition(number: int, replicas: tuple[int, ...], dead: frozenset[int], shape: str) -> Partition:
    isr = replicas[:2] if shape == "under-replicated" else tuple(b for b in replicas if b not in dead)
    return Partition(id=number, leader=isr[0], replicas=replicas, isr=isr, offline=tuple(dead.intersection(replicas)))


def _expected(brokers: Sequence[Broker]) -> tuple[ExpectedServer, ...]:
    hosts = [(f"broker{b.id}", b.id, "broker", b.rack) for b in brokers]
    hosts += [(f"controller{n}", n, "controller", None) for n in CONTROLLERS]
    return tuple(
        ExpectedServer(name=f"prod/kafka/{host}", host=host, address=host, node_id=number, roles=(role,), rack=rack)
        for host, number, role, rack in hosts
    )


def _server(expected: ExpectedServer, *, is_dead: bool) -> Server:
    if is_dead:
        error = "cannot connect: Connection refused"
        return Server(name=expected.name, error=error, error_code="UNREACHABLE", refused=True)
    return Server(name=expected.name, release="4.0")


def _caught_up(numbers: Sequence[int]) -> tuple[Voter, ...]:
    return tuple(Voter(id=n, lag=0, lag_ms=0) for n in numbers)


def _log_dirs(topics: Sequence[Topic], live: Sequence[int], random: Random) -> tuple[LogDir, ...]:
    """Return two directories of 16 TiB per broker. Topics have partitions of 1 MiB to 16 GiB."""
    sizes: dict[tuple[int, int], dict[str, int]] = {(broker, disk): {} for broker in live for disk in (0, 1)}
    for topic in topics:
        typical = 2 ** (20 if topic.internal else random.uniform(20, 34 if len(topic.partitions) < 1000 else 30))
        for p in topic.partitions:
            size = int(typical * random.uniform(0.8, 1.2))
            for broker in p.replicas:
                if broker not in p.offline:
                    sizes[broker, random.getrandbits(1)][partition_name(topic.name, p.id)] = size
    total = 16 << 40
    return tuple(
        LogDir(
            broker=broker,
            path=f"/data{disk}/kafka",
            total_bytes=total,
            usable_bytes=max(0, total - sum(replicas.values())),
            replicas=replicas,
        )
        for (broker, disk), replicas in sizes.items()
    )


def _samples(groups: Sequence[Group], topics: Sequence[Topic], random: Random) -> tuple[GroupSample, ...]:
    """Each group reads one topic. Of a hundred groups, one is stalled and two fall behind."""
    samples = [GroupSample(at=NOW - timedelta(seconds=age_s), offsets={}) for age_s in SAMPLE_AGES_S]
    for number, group in enumerate(groups):
        topic = random.choice(topics[1:])
        partitions = random.sample(topic.partitions, min(len(topic.partitions), MAX_GROUP_PARTITIONS))
        rate = {0: 0, 1: 500, 2: 500}.get(number % 100, 10_000)
        for step, sample in enumerate(samples):
            offsets = (999_000 + rate * step + 990 * (rate == 10_000), 1_000_000 + 10_000 * step)
            sample.offsets[group.name] = {partition_name(topic.name, p.id): offsets for p in partitions}
    return tuple(samples)
