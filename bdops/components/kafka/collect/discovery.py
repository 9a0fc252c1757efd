"""A Kafka cluster as one of its brokers tells of it."""

from __future__ import annotations

import time
from collections.abc import Mapping, Sequence
from dataclasses import replace

from bdops.components.kafka.client import queries
from bdops.components.kafka.client.connection import Connection
from bdops.components.kafka.collect.collector import connected
from bdops.components.kafka.facts.services import kept_back
from bdops.components.kafka.state import Broker
from bdops.core.model import Instance
from bdops.errors import NotAuthorised, OperationFailed
from bdops.plugin.discovery import LOOPBACK_ADDRESSES, DiscoveredServer, Discovery, reachable_address

VOTERS, BOOTSTRAP, LOG_DIRS = "controller.quorum.voters", "controller.quorum.bootstrap.servers", "log.dirs"

NAMELESS = (
    f"kafka's controllers without a node_id are as in {BOOTSTRAP}: more may exist, and one may be a broker "
    "that has another name there"
)

SERVICE = (
    "kafka is not Apache's here (Event Hubs, MSK Serverless, Redpanda), and takes a part of the protocol: it has no "
    "controllers to be named, and checks of what it never tells are left out"
)


def discover(instance: Instance, timeout_s: float) -> Discovery:
    """The registered brokers, and the controllers that they are configured with. Raises what the connection does."""
    deadline = time.monotonic() + timeout_s
    connection = connected(instance, deadline)
    try:
        _, brokers = queries.described_cluster(connection, deadline)
        own, told, hidden = _configuration(connection, brokers, deadline)
        by_zookeeper, is_service = connection.by_zookeeper, bool(kept_back(connection.requests))
    finally:
        connection.close()
    found = described(instance, brokers, own, told, by_zookeeper=by_zookeeper)
    return replace(found, notes=(SERVICE, *hidden) if is_service else (*hidden, *found.notes))


def _configuration(
    connection: Connection, brokers: Sequence[Broker], deadline: float
) -> tuple[int | None, Mapping[str, str], tuple[str, ...]]:
    """Which broker was asked, what it is configured with, and a note where it does not tell us."""
    own = None
    try:
        own = queries.own_number(connection, [b.id for b in brokers], deadline)
        keys = (VOTERS, BOOTSTRAP, LOG_DIRS)
        return own, {} if own is None else queries.broker_configs(connection, own, deadline, keys=keys), ()
    except (NotAuthorised, OperationFailed) as e:
        return own, {}, (f"kafka does not tell us its configuration: {e.message}",)


def described(
    instance: Instance, brokers: Sequence[Broker], own: int | None, told: Mapping[str, str], *, by_zookeeper: bool
) -> Discovery:
    """The cluster, by what its broker `own` tells of the others and of its configuration. Pure.

    `instance` is how that broker was asked: its address and port are good from here, whatever it advertises.
    """
    asked = instance.host.address
    controllers = {} if by_zookeeper else controllers_of(told)
    controllers = {number: (reachable_address((host,), asked), port) for number, (host, port) in controllers.items()}
    at_home = [b for b in brokers if str(b.host) in LOOPBACK_ADDRESSES and asked not in LOOPBACK_ADDRESSES]
    places = {b.id: reachable_address((str(b.host),), asked) for b in brokers}
    servers = []
    for broker in brokers:
        # Of a combined server the controller has the same number; where no numbers are told, the same host.
        mine = next(
            (c for c in controllers if c == broker.id or (c < 0 and controllers[c][0] == places[broker.id])), None
        )
        port = {} if mine is None else {"controller_port": controllers.pop(mine)[1]}
        servers.append(
            DiscoveredServer(
                address=places[broker.id],
                roles=("broker",) if mine is None else ("controller", "broker"),
                settings={
                    "node_id": broker.id,
                    "port": instance.settings.port if broker in at_home and broker.id == own else broker.port,
                    **port,
                },
                rack=broker.rack,
            )
        )
    for number, (host, port_number) in controllers.items():
        identity = {"node_id": number} if number >= 0 else {}
        settings = {**identity, "controller_port": port_number}
        servers.append(DiscoveredServer(address=host, roles=("controller",), settings=settings))
    folders = [f for f in told.get(LOG_DIRS, "").split(",") if f.startswith("/")]
    return Discovery(
        servers=servers,
        settings={"data_dirs": folders} if folders else {},
        notes=(
            *_notes(
                folders=bool(folders),
                by_zookeeper=by_zookeeper,
                controllers=bool(told.get(VOTERS) or told.get(BOOTSTRAP)),
            ),
            *((NAMELESS,) if any(number < 0 for number in controllers) else ()),
            *(
                f"broker {b.id} tells clients that it is at {b.host}:{b.port}, where only its own machine finds it: "
                "set advertised.listeners"
                for b in at_home
            ),
        ),
    )


def _notes(*, folders: bool, by_zookeeper: bool, controllers: bool) -> tuple[str, ...]:
    data = "kafka's data_dirs are those of the broker that was asked" if folders else "kafka's data_dirs are not told"
    if by_zookeeper:
        return (data, "Kafka's controller is elected in ZooKeeper: name that as well, with --zk")
    if controllers:
        return (data,)
    return (data, "the controllers are not told: add the role `controller` with their hosts")


def controllers_of(configs: Mapping[str, str]) -> dict[int, tuple[str, int]]:
    """Host and port by node id; by -1, -2 and so on where only addresses are configured (KIP-853). Pure."""
    found = {}
    if configs.get(VOTERS):
        for one in configs[VOTERS].split(","):
            number, _, where = one.strip().partition("@")
            host, _, port = where.rpartition(":")
            found[int(number)] = (host.strip("[]"), int(port))
    elif configs.get(BOOTSTRAP):
        for n, one in enumerate(configs[BOOTSTRAP].split(","), start=1):
            host, _, port = one.strip().rpartition(":")
            found[-n] = (host.strip("[]"), int(port))
    return found
