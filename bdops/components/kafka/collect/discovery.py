"""Discover a Kafka cluster from one of its brokers."""

from __future__ import annotations

import time
from collections.abc import Mapping, Sequence
from dataclasses import replace

from bdops.components.kafka.client import queries
from bdops.components.kafka.client.connection import Connection
from bdops.components.kafka.collect.collector import connect_instance
from bdops.components.kafka.facts.services import unsupported_fields
from bdops.components.kafka.state import Broker
from bdops.core.model import Instance
from bdops.errors import NotAuthorised, OperationFailed
from bdops.plugin.discovery import LOOPBACK_ADDRESSES, DiscoveredServer, Discovery, reachable_address

VOTERS, BOOTSTRAP, LOG_DIRS = "controller.quorum.voters", "controller.quorum.bootstrap.servers", "log.dirs"

BOOTSTRAP_NOTE = (
    f"Kafka controllers without a node_id come from {BOOTSTRAP}. More may exist, and one may be a broker under "
    f"another name."
)

SERVICE_NOTE = (
    "This is not Apache Kafka (Event Hubs, MSK Serverless, Redpanda). It exposes no controllers, and checks of "
    "unsupported data are skipped."
)


def discover(instance: Instance, timeout_s: float) -> Discovery:
    """Return the registered brokers and their configured controllers. Raises connection errors."""
    deadline = time.monotonic() + timeout_s
    connection = connect_instance(instance, deadline)
    try:
        _, brokers = queries.describe_cluster(connection, deadline)
        own, configs, hidden = _configuration(connection, brokers, deadline)
        by_zookeeper, is_service = connection.by_zookeeper, bool(unsupported_fields(connection.requests))
    finally:
        connection.close()
    discovery = build_discovery(instance, brokers, own, configs, by_zookeeper=by_zookeeper)
    return replace(discovery, notes=(SERVICE_NOTE, *hidden) if is_service else (*hidden, *discovery.notes))


def _configuration(
    connection: Connection, brokers: Sequence[Broker], deadline: float
) -> tuple[int | None, Mapping[str, str], tuple[str, ...]]:
    """Return the connected broker's ID, its settings, and a note if they cannot be read."""
    own = None
    try:
        own = queries.fetch_broker_id(connection, [b.id for b in brokers], deadline)
        keys = (VOTERS, BOOTSTRAP, LOG_DIRS)
        return own, {} if own is None else queries.broker_configs(connection, own, deadline, keys=keys), ()
    except (NotAuthorised, OperationFailed) as e:
        return own, {}, (f"Cannot read the Kafka configuration: {e.message}",)


def build_discovery(
    instance: Instance, brokers: Sequence[Broker], own: int | None, configs: Mapping[str, str], *, by_zookeeper: bool
) -> Discovery:
    """Build the cluster's description from the metadata and settings of broker `own`.

    `instance` is the address that reached this broker, which works whatever the broker advertises.
    """
    entry = instance.host.address
    voters = {} if by_zookeeper else parse_controllers(configs)
    controllers = {node_id: (reachable_address((host,), entry), port) for node_id, (host, port) in voters.items()}
    local = [b for b in brokers if str(b.host) in LOOPBACK_ADDRESSES and entry not in LOOPBACK_ADDRESSES]
    servers = []
    for broker in brokers:
        port = instance.settings.port if broker in local and broker.id == own else broker.port
        servers.append(_broker_server(broker, reachable_address((str(broker.host),), entry), port, controllers))
    for node_id, (host, port) in controllers.items():
        identity = {"node_id": node_id} if node_id >= 0 else {}
        servers.append(
            DiscoveredServer(address=host, roles=("controller",), settings={**identity, "controller_port": port})
        )
    data_dirs = [path for path in configs.get(LOG_DIRS, "").split(",") if path.startswith("/")]
    return Discovery(
        servers=servers,
        settings={"data_dirs": data_dirs} if data_dirs else {},
        notes=(
            *_notes(configs, has_data_dirs=bool(data_dirs), by_zookeeper=by_zookeeper),
            *((BOOTSTRAP_NOTE,) if any(node_id < 0 for node_id in controllers) else ()),
            *(
                f"Broker {b.id} advertises {b.host}:{b.port}, which only its own host can reach: set "
                f"advertised.listeners"
                for b in local
            ),
        ),
    )


def _broker_server(
    broker: Broker, address: str, port: int | None, controllers: dict[int, tuple[str, int]]
) -> DiscoveredServer:
    """Describe a broker. If it is a combined server, remove its controller from `controllers`."""
    settings = {"node_id": broker.id, "port": port}
    # A combined server has one ID for both roles. If the controllers' IDs are unknown, match by host.
    same = next((c for c, (host, _) in controllers.items() if c == broker.id or (c < 0 and host == address)), None)
    if same is not None:
        settings["controller_port"] = controllers.pop(same)[1]
    roles = ("broker",) if same is None else ("controller", "broker")
    return DiscoveredServer(address=address, roles=roles, settings=settings, rack=broker.rack)


def _notes(configs: Mapping[str, str], *, has_data_dirs: bool, by_zookeeper: bool) -> tuple[str, ...]:
    data = "Kafka's data_dirs come from the queried broker" if has_data_dirs else "Kafka's data_dirs are not reported"
    if by_zookeeper:
        return (data, "Kafka runs in ZooKeeper mode: add ZooKeeper with --zk")
    if configs.get(VOTERS) or configs.get(BOOTSTRAP):
        return (data,)
    return (data, "The controllers are not reported: add the role `controller` with their hosts")


def parse_controllers(configs: Mapping[str, str]) -> dict[int, tuple[str, int]]:
    """Return each controller's host and port by node ID. Bootstrap servers have no ID and get -1, -2, ... (KIP-853)."""
    controllers = {}
    if configs.get(VOTERS):
        for entry in configs[VOTERS].split(","):
            number, _, address = entry.strip().partition("@")
            host, _, port = address.rpartition(":")
            controllers[int(number)] = (host.strip("[]"), int(port))
    elif configs.get(BOOTSTRAP):
        for n, entry in enumerate(configs[BOOTSTRAP].split(","), start=1):
            host, _, port = entry.strip().rpartition(":")
            controllers[-n] = (host.strip("[]"), int(port))
    return controllers
