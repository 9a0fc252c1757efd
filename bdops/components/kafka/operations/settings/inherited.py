"""What a change of the brokers' defaults does to the topics that inherit them."""

from __future__ import annotations

import time
from collections.abc import Collection, Iterator, Mapping, Sequence
from dataclasses import dataclass, field

from bdops.components.kafka.client import queries
from bdops.components.kafka.facts.configs import OTHER_UNITS, Configs, resolve
from bdops.components.kafka.facts.min_isr import effective_min_isr, is_capped
from bdops.components.kafka.facts.retention import BROKER_DEFAULTS, keeps_less
from bdops.components.kafka.operations.offsets.commit import log_bounds
from bdops.components.kafka.operations.settings.steps import Nodes
from bdops.components.kafka.operations.topics.losses import LOOKAHEAD_MS
from bdops.components.kafka.snapshots.collect import Brokers
from bdops.components.kafka.snapshots.queries import topic_settings
from bdops.components.kafka.state import Topic, partition_name
from bdops.core.gate import Permission, Reason
from bdops.core.loss import Loss
from bdops.core.units import format_list

MIN_ISR, UNCLEAN = "min.insync.replicas", "unclean.leader.election.enable"
_DEFAULTS = {**BROKER_DEFAULTS, MIN_ISR: MIN_ISR, UNCLEAN: UNCLEAN}
"""The topic settings that can do harm, with the name of each as a broker default."""
RISKY_KEYS = frozenset((*_DEFAULTS.values(), *OTHER_UNITS["log.retention.ms"]))
_BY_AGE = "retention.ms"


@dataclass(frozen=True, slots=True)
class Defaults:
    """One broker's defaults for topics, by their names as topic settings. `changed` has only the new values."""

    before: Mapping[str, str]
    changed: Mapping[str, str]


@dataclass(slots=True)
class Harm:
    """What new defaults do to one topic.

    `expiring` are the settings that keep less, and `retention_ms` is the shortest new limit by age. `unwritable` and
    `unclean` are the numbers of the partitions that would reject writes, or elect a replica that is out of sync.
    `records` is the most that can be deleted, or None if that is unknown.
    """

    expiring: set[str] = field(default_factory=set)
    retention_ms: int | None = None
    unwritable: set[int] = field(default_factory=set)
    unclean: set[int] = field(default_factory=set)
    records: int | None = None


def changed_defaults(before: Configs, after: Configs) -> Defaults:
    """Compare a broker's defaults before and after a change."""
    old, new = (
        {key: value for key, default in _DEFAULTS.items() if (value := resolve(configs, default)) is not None}
        for configs in (before, after)
    )
    return Defaults(old, {key: value for key, value in new.items() if value != old.get(key)})


def harm_to_topic(topic: Topic, own: Mapping[str, str], defaults: Mapping[int, Defaults], *, capped: bool) -> Harm:
    """Evaluate the defaults of each broker that has a replica, because any of them may become the leader."""
    harm = Harm()
    for broker in defaults.keys() & {broker for partition in topic.partitions for broker in partition.replicas}:
        current = {**defaults[broker].before, **own}
        inherited = {key: value for key, value in defaults[broker].changed.items() if key not in own}
        expiring = set(keeps_less(inherited, current))
        harm.expiring |= expiring
        if _BY_AGE in expiring:
            limit_ms = int(inherited[_BY_AGE])
            harm.retention_ms = limit_ms if harm.retention_ms is None else min(harm.retention_ms, limit_ms)
        partitions = [p for p in topic.partitions if broker in p.replicas]
        if (minimum := _number(inherited.get(MIN_ISR))) > _number(current.get(MIN_ISR)):
            harm.unwritable |= {
                p.id for p in partitions if effective_min_isr(minimum, len(p.replicas), capped=capped) > len(p.isr)
            }
        if inherited.get(UNCLEAN, "").lower() == "true":
            harm.unclean |= {p.id for p in partitions if not p.has_leader}
    return harm


def _number(value: str | None) -> int:
    return int(value) if value and value.isdecimal() else 0


def measure_harm(
    brokers: Brokers, before: Nodes, after: Nodes, deadline: float, *, planned_at_ms: int | None = None
) -> dict[str, Harm]:
    """Return the harm by topic. With `planned_at_ms`, a limit by age counts only the records that it expires.

    Raises NotAuthorised if some topics may be hidden.
    """
    ids = {connection.endpoint.name: broker for broker, connection in brokers.connections.items()}
    defaults = {ids[name]: d for name in before if (d := changed_defaults(before[name], after[name])).changed}
    if not defaults:
        return {}
    topics = brokers.any(queries.describe_topics, deadline)
    settings = brokers.any(lambda c, d: topic_settings(c, [topic.name for topic in topics], d), deadline)
    capped = is_capped(connection.release for connection in brokers.connections.values())
    harms = {
        t.name: harm_to_topic(t, settings[t.name][0], defaults, capped=capped) for t in topics if t.name in settings
    }
    expiring = [topic for topic in topics if topic.name in harms and harms[topic.name].expiring]
    _count_records(brokers, expiring, harms, deadline, planned_at_ms)
    return harms


def _count_records(
    brokers: Brokers, topics: Sequence[Topic], harms: Mapping[str, Harm], deadline: float, planned_at_ms: int | None
) -> None:
    leaders = {topic.name: {"partitions": [{"leader": p.leader} for p in topic.partitions]} for topic in topics}
    names = {topic.name: [partition_name(topic.name, p.id) for p in topic.partitions] for topic in topics}
    starts, ends = log_bounds(brokers, leaders, [p for partitions in names.values() for p in partitions], deadline)
    cutoffs: dict[str, int] = {}
    if planned_at_ms is not None:
        now_ms = max(int(time.time() * 1000), planned_at_ms + LOOKAHEAD_MS)
        for topic, partitions in names.items():
            if harms[topic].expiring == {_BY_AGE}:
                cutoffs |= dict.fromkeys(partitions, max(0, now_ms - (harms[topic].retention_ms or 0)))
    kept_from = {p: end for p, end in ends.items() if p not in cutoffs}
    kept_from |= brokers.first_since(leaders, cutoffs, ends, deadline)
    for topic, partitions in names.items():
        if all(p in starts and p in kept_from for p in partitions):
            harms[topic].records = sum(max(0, kept_from[p] - starts[p]) for p in partitions)


def reasons(harms: Mapping[str, Harm]) -> Iterator[Reason]:
    """Yield the rules of `topics apply` for all affected topics. An empty topic has nothing to lose."""
    if expiring := {name: harm for name, harm in harms.items() if harm.expiring and harm.records != 0}:
        keys = sorted({BROKER_DEFAULTS[key] for harm in expiring.values() for key in harm.expiring})
        text = (
            f"with the new {format_list(keys, 3)}, Kafka may permanently delete records of the topics that inherit it"
        )
        yield _reason("KAFKA_TOPIC_RETENTION", expiring, text)
    if unwritable := [name for name, harm in harms.items() if harm.unwritable]:
        text = f"the inherited {MIN_ISR} would exceed the replicas in sync, so writes with acks=all would fail"
        yield _reason("KAFKA_TOPIC_MIN_ISR", unwritable, text)


def _reason(rule: str, topics: Collection[str], harm: str) -> Reason:
    return Reason(rule=rule, verdict=Permission.REFUSE, objects=tuple(topics), harm=harm, acceptable=True)


def losses(harms: Mapping[str, Harm], *, counted: bool) -> Iterator[Loss]:
    """Yield the losses. An amount is known only for a limit by age whose expired records were `counted`."""
    for name, harm in harms.items():
        if harm.expiring and harm.records != 0:
            amount = harm.records if counted and harm.expiring == {_BY_AGE} else None
            yield Loss(
                object=f"topic {name}", kind="deleted", amount=amount, unit="records", rule="KAFKA_TOPIC_RETENTION"
            )
        if harm.unwritable:
            writes = f"writes with acks=all to topic {name}"
            yield Loss(object=writes, kind="terminated", amount=None, unit="writes", rule="KAFKA_TOPIC_MIN_ISR")
        for number in sorted(harm.unclean):
            yield Loss(object=f"partition {partition_name(name, number)}", kind="deleted", amount=None, unit="records")
