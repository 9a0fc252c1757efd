"""Brokers that an unfinished upgrade or KRaft migration has cut off from the others."""

from __future__ import annotations

from bdops.components.kafka.facts.cluster import broker_setting, instance_names
from bdops.components.kafka.facts.partitions import catching_up
from bdops.components.kafka.facts.versions import PROTOCOL, protocol_version, release_key
from bdops.components.kafka.state import KafkaState


def split_by_kraft(state: KafkaState) -> tuple[str, ...]:
    """Return the KRaft brokers that form a cluster apart from the ZooKeeper brokers.

    In a proper migration all brokers see each other, because the controllers register the ZooKeeper brokers first
    (KIP-866).
    """
    names = instance_names(state)
    registered = {names.get(b.id) for b in state.brokers or ()}
    brokers = {e.name for e in state.expected or () if "broker" in e.roles}
    responding = [s for s in state.servers or () if s.name in brokers and not s.error]
    registered_modes = {s.by_zookeeper for s in responding if s.name in registered}
    other_modes = {s.by_zookeeper for s in responding if s.name not in registered}
    if len(registered_modes) != 1 or len(other_modes) != 1 or registered_modes == other_modes:
        return ()
    return tuple(s.name for s in responding if not s.by_zookeeper)


def protocol_mismatch(state: KafkaState) -> tuple[tuple[int, ...], str]:
    """Return the lagging brokers whose inter-broker protocol is too new, and the version that all brokers support.

    With ZooKeeper, an upgraded broker uses its newest protocol unless inter.broker.protocol.version was pinned. Older
    brokers then reject its fetches. A broker supports at least the version that it uses itself.
    """
    names = instance_names(state)
    releases = {s.name: s.release for s in state.servers or () if s.by_zookeeper and s.release}
    in_use = broker_setting(state, PROTOCOL)
    supported = [max(in_use.get(b, ""), releases[n], key=release_key) for b, n in names.items() if n in releases]
    oldest = min(supported, key=release_key, default="")
    too_new = [b for b, protocol in sorted(in_use.items()) if supported and release_key(protocol) > release_key(oldest)]
    lagging = catching_up(state) if too_new else frozenset()
    return tuple(b for b in too_new if b in lagging), protocol_version(oldest)
