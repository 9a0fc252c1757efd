"""Brokers that came back under another number, so that their partitions miss them."""

from __future__ import annotations

from bdops.components.kafka.facts.cluster import (
    broker_label,
    broker_labels,
    instance_names,
    live_brokers,
    logs_by_broker,
    partition_key,
)
from bdops.components.kafka.state import KAFKAS_OWN, KafkaState, Partition
from bdops.core.indexes import per_state
from bdops.core.shell import command
from bdops.core.units import format_list

LOOKED_AT = 20
"""So many partitions of a broker that is gone tell whether another one has its data."""


def _give_back(old: int, new: int) -> str:
    return (
        f"Has it got new partitions since? Then `{command('bdops kafka drain', new)}` first. Set broker.id={old} "
        "again (KRaft: node.id), in server.properties and in meta.properties of each log directory, and restart it. "
        "Delete nothing there"
    )


def renumbered(state: KafkaState, missing: set[int]) -> dict[int, int]:
    """Of missing brokers that are not registered, the one whose disks have what they had: it has another number now.

    With ZooKeeper a broker whose meta.properties is gone gets a new one (broker.id.generation.enable).
    """
    registered = {b.id for b in state.brokers or ()}
    gone = missing - registered if registered else set()
    lost: dict[int, list[tuple[str, Partition]]] = {b: [] for b in gone}
    for t, p in state.partitions() if gone else ():
        for b in () if gone.isdisjoint(p.replicas) else gone & {*p.replicas}:
            if len(lost[b]) < LOOKED_AT:
                lost[b].append((partition_key(t, p), p))
    return {
        old: new
        for old, partitions in lost.items()
        for new, dirs in logs_by_broker(state).items()
        if partitions and all(new not in p.replicas and any(name in d for d in dirs) for name, p in partitions)
    }


def hint_of_renumbered(state: KafkaState, missing: set[int], names: dict[int, str]) -> str | None:
    """What to do where the data of a missing broker is there, on one that is up."""
    for old, new in sorted(renumbered(state, missing).items()):
        return (
            f"broker {broker_label(new, names)} has the data of broker {old} on its disks: it came back "
            f"under another number. "
            f"{_give_back(old, new)}"
        )
    return None


def hint_of_new(state: KafkaState, gone: set[int], names: dict[int, str]) -> str | None:
    """What to do where brokers are gone and others are new: they may be the same servers.

    A broker keeps its number in meta.properties, in its log directories. Without that file it takes a new one
    (`broker.id.generation.enable`), and has none of its replicas.
    """
    new = _newcomers(state, gone)
    if not new:
        return None
    hint = (
        f"gone: broker {format_list(map(str, sorted(gone)))}; new: {broker_labels(sorted(new), names)}. Is "
        f"it the same server "
        "under a new number? Find its old `log.dirs` (`meta.properties` there has the number), and start it with them "
        "and its old `broker.id` or `node.id`"
    )
    if used := sorted(new & {b for _, p in state.partitions() for b in p.replicas}):
        hint += f". What broker {format_list(map(str, used))} has got since is offline then: copy it first"
    return hint


def _newcomers(state: KafkaState, gone: set[int]) -> frozenset[int]:
    """Brokers that serve and came after those that are gone: they have no replica yet, or none of Kafka's own topics.

    Those are spread over all brokers when the first application comes. Other topics may have been made since.
    """
    live = frozenset(live_brokers(state))
    if empty := live - {b for _, p in state.partitions() for b in p.replicas}:
        return empty
    first = {b for t, p in state.partitions() if t.name in KAFKAS_OWN for b in p.replicas}
    return live - first if gone & first else frozenset()


@per_state
def at_addresses(state: KafkaState) -> dict[int, int]:
    """Brokers that serve and that the inventory does not have, by the number of the one that it has at that address.

    A fenced one may be what is left of a server that was there before.
    """
    names = instance_names(state)
    registered = {b.id for b in state.brokers or ()}
    strangers = {(b.host, b.port): b.id for b in state.brokers or () if b.id not in names and b.host and not b.fenced}
    return {
        server.node_id: strangers[at]
        for server in state.expected or ()
        if "broker" in server.roles and server.node_id is not None and server.node_id not in registered
        for at in dict.fromkeys(((server.host, server.port), (server.address, server.port)))
        if at in strangers
    }


def hint_of_numbers(state: KafkaState) -> str | None:
    """What to do where the inventory has another number than the broker at that address."""
    for old, new in sorted(at_addresses(state).items()):
        return (
            f"broker {new} is where the inventory has broker {old}. Do not unregister it. Is {new} right? Then set "
            f"`node_id: {new}` in the inventory. Did it get that number by mistake (an upgrade, lost meta.properties)? "
            f"{_give_back(old, new)}"
        )
    return None
