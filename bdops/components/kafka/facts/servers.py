"""The status of each inventory server in a state, by node ID and by instance name."""

from __future__ import annotations

from collections.abc import Mapping
from dataclasses import dataclass
from enum import Enum
from functools import cached_property

from bdops.components.kafka.facts.cluster import instance_names, partition_key
from bdops.components.kafka.state import Broker, ExpectedServer, KafkaState, Partition, Server, Voter
from bdops.core.units import format_duration

MAX_BEHIND_MS = 5000
"""The default of `restart.max_behind_ms`. A server with a larger metadata lag is not caught up."""


class ServerStatus(Enum):
    """The status of a server."""

    UP = "up"
    """It responds and, if it is a broker, is registered and unfenced."""
    STARTING = "starting"
    """It has a process but does not serve, because it is starting, recovering its logs or shutting down."""
    DOWN = "down"
    """Its port is closed, and it does not fetch the metadata log."""
    SILENT = "silent"
    """It does not respond to bdops, and may be up or down."""


@dataclass(frozen=True)
class KafkaView:
    """A state with cached lookups for gates, views and plans."""

    state: KafkaState
    max_behind_ms: float = MAX_BEHIND_MS

    @cached_property
    def servers(self) -> Mapping[str, ExpectedServer]:
        return {s.name: s for s in self.state.expected or ()}

    @cached_property
    def answers(self) -> Mapping[str, Server]:
        return {s.name: s for s in self.state.servers or ()}

    @cached_property
    def names(self) -> Mapping[int, str]:
        """The instance name of each node ID in the inventory."""
        return instance_names(self.state)

    @cached_property
    def node_ids(self) -> Mapping[str, int]:
        return {name: node_id for node_id, name in self.names.items()}

    @cached_property
    def registered(self) -> Mapping[int, Broker]:
        return {b.id: b for b in self.state.brokers or ()}

    @cached_property
    def followers(self) -> Mapping[int, Voter]:
        """The voters and observers that the active controller knows."""
        quorum = self.state.quorum
        if quorum is None:
            return {}
        return {v.id: v for v in (*quorum.observers, *(v for v in quorum.voters if v.id not in self.voteless))}

    @property
    def by_zookeeper(self) -> bool:
        """Whether the cluster runs in ZooKeeper mode."""
        return self.state.quorum is not None and self.state.quorum.by_zookeeper

    @cached_property
    def voteless(self) -> frozenset[int]:
        """The controllers that follow but do not count toward a majority."""
        return self.state.quorum.voteless if self.state.quorum else frozenset()

    @cached_property
    def statuses(self) -> Mapping[str, ServerStatus]:
        return {name: self._status(server) for name, server in self.servers.items()}

    @cached_property
    def alive(self) -> frozenset[str]:
        """The instances that may have a process."""
        return frozenset(self.servers) - self.with_status(ServerStatus.DOWN)

    @cached_property
    def led(self) -> Mapping[int | None, list[tuple[str, Partition]]]:
        """The partitions with their names, by leader."""
        led: dict[int | None, list[tuple[str, Partition]]] = {}
        for topic, partition in self.state.partitions():
            led.setdefault(partition.leader, []).append((partition_key(topic, partition), partition))
        return led

    def name(self, node_id: int) -> str:
        """Return the instance name, or `broker 7` for a broker that is not in the inventory."""
        return self.names.get(node_id, f"broker {node_id}")

    def is_broker(self, name: str) -> bool:
        return "broker" in self.servers[name].roles

    def with_status(self, *wanted: ServerStatus) -> frozenset[str]:
        return frozenset(name for name, status in self.statuses.items() if status in wanted)

    def follows(self, node_id: int) -> bool | None:
        """Return whether a server is caught up with the metadata log, or None without a KRaft leader or in ZooKeeper
        mode.
        """
        quorum = self.state.quorum
        if quorum is None or quorum.leader_id is None or quorum.by_zookeeper:
            return None
        response = self.answers.get(self.names.get(node_id, ""))
        if response is not None and response.by_zookeeper:
            return None
        if node_id == quorum.leader_id:
            return True
        follower = self.followers.get(node_id)
        if follower is None:
            return False
        if follower.lag_ms is not None:
            return follower.lag_ms < self.max_behind_ms
        return follower.lag == 0

    def is_down(self, node_id: int) -> bool:
        """Return whether a broker certainly serves nothing: it is fenced or unregistered, or its port is closed."""
        broker = self.registered.get(node_id)
        name = self.names.get(node_id)
        response = self.answers.get(name) if name else None
        return broker is None or broker.fenced or (response is not None and response.refused)

    def is_unresponsive(self, node_id: int) -> bool:
        """Return whether it is unknown if a server is still working."""
        name = self.names.get(node_id)
        return name is not None and self.statuses[name] is ServerStatus.SILENT

    def is_starting(self, node_id: int) -> bool:
        """Return whether a server has a process that is not serving."""
        name = self.names.get(node_id)
        return name is not None and self.statuses[name] is ServerStatus.STARTING

    def describe_problem(self, name: str) -> str:
        """Describe what is wrong with a server."""
        server, node_id, response = self.servers[name], self.node_ids.get(name), self.answers.get(name)
        if response is None:
            return self.state.unread.get("servers", "it was not queried")
        if response.error:
            return response.error
        if "broker" in server.roles:
            broker = self.registered.get(node_id) if node_id is not None else None
            if broker is None:
                return "it responds, but is not registered"
            if broker.fenced:
                return "it responds, but is fenced"
        return self.describe_lag(node_id) if node_id is not None else "its node ID is unknown: set node_id"

    def describe_lag(self, node_id: int) -> str:
        """Describe a server's lag in the metadata log."""
        follower = self.followers.get(node_id)
        if follower is None or follower.lag_ms is None:
            return "unknown to the active controller"
        lag = f" ({follower.lag} records)" if follower.lag is not None else ""
        return f"{format_duration(follower.lag_ms / 1000)} behind in the metadata log{lag}"

    def _status(self, server: ExpectedServer) -> ServerStatus:
        response = self.answers.get(server.name)
        node_id = self.node_ids.get(server.name)
        if server.name in self.state.decommissioned:
            return ServerStatus.DOWN
        if response is None or (response.error and not response.refused):
            return ServerStatus.SILENT
        serves = not response.error
        if serves and ("broker" not in server.roles or self._serves_as_broker(node_id)):
            return ServerStatus.UP
        return ServerStatus.STARTING if serves or (node_id is not None and self.follows(node_id)) else ServerStatus.DOWN

    def _serves_as_broker(self, node_id: int | None) -> bool:
        """A broker that responds is serving, unless the controllers say otherwise."""
        if self.state.brokers is None:
            return True
        broker = self.registered.get(node_id) if node_id is not None else None
        return broker is not None and not broker.fenced
