"""Read the contents of a metadata snapshot from a live cluster."""

from __future__ import annotations

import time
from collections.abc import Callable, Iterator, Mapping, Sequence
from contextlib import contextmanager, suppress
from dataclasses import dataclass, field
from datetime import UTC, datetime
from functools import partial
from typing import Any, TypeVar

from kafka.protocol.consumer import ListOffsetsRequest

from bdops.collect.parallel import describe_error, read_all
from bdops.components.kafka.client import groups as group_queries
from bdops.components.kafka.client import queries as state_queries
from bdops.components.kafka.client.connection import Connection
from bdops.components.kafka.collect.collector import connect_instance
from bdops.components.kafka.facts.identity import identify_brokers
from bdops.components.kafka.snapshots import queries, requests
from bdops.components.kafka.snapshots.content import DEFAULT, PARTS, Metadata
from bdops.components.kafka.snapshots.timestamps import find_timestamps, split_into_batches
from bdops.components.kafka.state import OFFSETS_TOPIC, Broker, Group, partition_name
from bdops.core.model import Deployment
from bdops.core.timeouts import request_timeout
from bdops.core.units import format_list, plural
from bdops.errors import BdopsError, NotAuthorised, Refused, Unreachable

T = TypeVar("T")

READ_S = 60.0
CONNECT_S = 5.0
CALL_S = 20.0
TIMESTAMP_ROUNDS = 40
TIMESTAMPS_S = 20.0
"""Timestamps that are not found in this time are omitted, so that the snapshot itself still succeeds."""
GROUPS_AT_ONCE = 200


def read_metadata(deployment: Deployment, *, timestamps: bool = True, timeout_s: float = READ_S) -> Metadata:
    """Read all metadata, and record unreadable parts in `unread`. Raises Unreachable if no broker responds."""
    with opened_brokers(deployment, timeout_s) as brokers:
        return _MetadataReader(deployment, brokers, time.monotonic() + request_timeout(timeout_s)).read(
            timestamps=timestamps
        )


@dataclass(frozen=True, slots=True)
class Brokers:
    """Connections to the responding brokers, by broker ID. `silent` has the error for each of the others."""

    connections: Mapping[int, Connection]
    registered: Sequence[Broker]
    cluster_id: str
    silent: Mapping[str, str]

    def any(self, request: Callable[[Connection, float], T], deadline: float) -> T:
        """Send a request to each broker in turn until one responds. Only Unreachable errors are retried."""
        error: BdopsError = Unreachable("no broker responds")
        for connection in self.connections.values():
            try:
                return request(connection, min(deadline, time.monotonic() + request_timeout(CALL_S)))
            except Unreachable as e:
                error = e
        raise error

    def controller(self, request: Callable[[Connection, float], T], deadline: float) -> T:
        """Send a request to the controller. In KRaft mode any broker forwards it."""
        if not any(c.by_zookeeper for c in self.connections.values()):
            return self.any(request, deadline)
        broker_id = self.any(state_queries.zookeeper_controller, deadline).leader_id
        if broker_id is None:
            raise Unreachable("there is no active controller", hint="bdops kafka check")
        return request(self._of(broker_id, "the controller"), min(deadline, time.monotonic() + request_timeout(CALL_S)))

    def coordinator(self, group: str, deadline: float) -> tuple[int, Connection]:
        """Return the ID of a group's coordinator and the connection to it. Raises Unreachable."""
        broker_id = self.any(lambda c, d: requests.coordinator(c, group, d), deadline)
        return broker_id, self._of(broker_id, f"the coordinator of {group}")

    def _of(self, broker_id: int, role: str) -> Connection:
        if broker_id not in self.connections:
            why = self.silent.get(str(broker_id), "not reachable")
            raise Unreachable(f"broker {broker_id}, {role}: {why}", hint="bdops kafka status")
        return self.connections[broker_id]

    def require(self, request: type, purpose: str, *, since: str) -> None:
        """Raise Refused unless every broker supports the request, which was added in Kafka version `since`."""
        if old := next((c for c in self.connections.values() if not c.supports(request)), None):
            raise Refused(
                f"Kafka {since} is required {purpose}. This server is older, or the service does not allow it",
                where=str(old.endpoint),
                code="UNSUPPORTED_BY_SERVER",
            )

    def groups(self, deadline: float) -> tuple[dict[Group, dict[str, int]], str]:
        """Return all groups with their committed offsets, and an error text if some may be missing."""
        tasks = {
            f"broker {broker_id}": partial(group_queries.fetch_groups, connection, broker_id, deadline)
            for broker_id, connection in self.connections.items()
        }
        answers = read_all(tasks, timeout_s=max(0.1, deadline - time.monotonic()))
        result = {g: offsets.get(g.name, {}) for groups, offsets, _ in answers.values.values() for g in groups}
        unread = [f"{who}: {why}" for who, why in answers.unread.items()]
        unread += [f"group {g}: {why}" for *_, failed in answers.values.values() for g, why in failed.items()]
        with suppress(NotAuthorised):
            offsets_topics = self.any(lambda c, d: state_queries.named_topics(c, [OFFSETS_TOPIC], d), deadline)
            silent = (p for topic in offsets_topics for p in topic.partitions if p.leader_id not in self.connections)
            unread += [f"the leader of {OFFSETS_TOPIC}-{p.partition_index} does not respond" for p in silent]
        return result, format_list(unread, 2)

    def offsets_at(
        self, topics: Mapping[str, Any], times: Mapping[str, int], deadline: float, *, with_none: bool = False
    ) -> dict[str, tuple[int, int]]:
        """Look up (offset, timestamp) by time for each partition, omitting those whose leader does not respond."""
        if not times or time.monotonic() >= deadline:
            return {}
        by_leader: dict[int, dict[str, int]] = {}
        for topic, body in topics.items():
            for broker_id, p in enumerate(body["partitions"]):
                name = partition_name(topic, broker_id)
                if name in times and p["leader"] in self.connections:
                    by_leader.setdefault(p["leader"], {})[name] = times[name]
        tasks = {
            str(leader): partial(
                state_queries.offsets_at, self.connections[leader], subset, deadline, with_none=with_none
            )
            for leader, subset in by_leader.items()
        }
        answers = read_all(tasks, timeout_s=max(0.1, deadline - time.monotonic()))
        return {name: result for part in answers.values.values() for name, result in part.items()}

    def first_since(
        self, topics: Mapping[str, Any], times: Mapping[str, int], ends: Mapping[str, int], deadline: float
    ) -> dict[str, int]:
        """Return the first offset at or after each time (in ms), or the log end from `ends` if there is none.

        Partitions whose leader does not respond are omitted. Using their log end would skip all their records.
        """
        result = self.offsets_at(topics, times, deadline, with_none=True)
        return {p: ends[p] if at == state_queries.NO_RECORD else at for p, (at, _) in result.items() if p in ends}


@contextmanager
def opened_brokers(deployment: Deployment, timeout_s: float) -> Iterator[Brokers]:
    """Connect to all brokers in parallel. Raises Unreachable if none responds."""
    instances = [i for i in deployment.instances if "broker" in i.roles]
    limit_s = request_timeout(min(CONNECT_S, timeout_s))
    deadline = time.monotonic() + limit_s
    answers = read_all({i.name: partial(connect_instance, i, deadline) for i in instances}, timeout_s=limit_s + 0.5)
    opened: dict[str, Connection] = dict(answers.values)
    try:
        if not opened:
            why = "; ".join(f"{name}: {reason}" for name, reason in answers.unread.items())
            raise Unreachable(f"no broker responds: {why}", where=deployment.name, hint="bdops kafka status")
        cluster_id, registered = _describe_cluster(opened)
        by_id = {}
        silent = dict(answers.unread)
        broker_ids = identify_brokers(
            instances, opened, registered, cluster_id, time.monotonic() + request_timeout(CALL_S)
        )
        for instance in instances:
            broker_id = broker_ids.get(instance.name)
            if instance.name in opened and broker_id is not None:
                by_id[broker_id] = opened[instance.name]
            elif broker_id is None:
                silent.setdefault(instance.name, "its broker ID is unknown. Set node_id in the inventory")
        yield Brokers(by_id, registered, cluster_id, _errors_by_broker(silent, broker_ids, registered))
    finally:
        for connection in opened.values():
            connection.close()


def _describe_cluster(opened: Mapping[str, Connection]) -> tuple[str, tuple[Broker, ...]]:
    error: BdopsError | None = None
    for connection in opened.values():
        try:
            return state_queries.describe_cluster(connection, time.monotonic() + request_timeout(CALL_S))
        except BdopsError as e:
            error = e
    assert error is not None
    raise error


def _errors_by_broker(
    silent: Mapping[str, str], broker_ids: Mapping[str, int], registered: Sequence[Broker]
) -> dict[str, str]:
    """Return the reason why each registered broker cannot be queried, by broker ID."""
    result = {str(broker_ids[name]): why for name, why in silent.items() if name in broker_ids}
    known = set(broker_ids.values())
    return result | {str(b.id): "it is not in the inventory" for b in registered if b.id not in known}


@dataclass
class _MetadataReader:
    deployment: Deployment
    brokers: Brokers
    deadline: float
    parts: dict[str, dict[str, Any]] = field(default_factory=lambda: {name: {} for name in PARTS})
    unread: dict[str, str] = field(default_factory=dict)
    notes: list[str] = field(default_factory=list)

    def read(self, *, timestamps: bool) -> Metadata:
        taken_at = datetime.now(UTC)
        self._topics()
        self._take("acls", self._acls)
        self._take("quotas", lambda: self._any(queries.describe_quotas))
        self._take("scram_users", lambda: self._any(queries.scram_users))
        self._take("features", lambda: self._any(queries.finalized_features))
        self._take("voters", self._voters)
        self._take("resources", self._resources)
        self._brokers()
        self._groups()
        if timestamps:
            self._timestamps()
        return Metadata(
            cluster=self.deployment.cluster,
            cluster_id=self.brokers.cluster_id,
            taken_at=taken_at,
            parts=self.parts,
            unread=self.unread,
            notes=tuple(self.notes),
        )

    def _any(self, request: Callable[[Connection, float], T]) -> T:
        return self.brokers.any(request, self.deadline)

    def _take(self, part: str, read: Callable[[], dict[str, Any]]) -> None:
        try:
            self.parts[part] = read()
        except BdopsError as e:
            self.unread[part] = describe_error(e)

    def _topics(self) -> None:
        self._take("topics", lambda: self._any(queries.describe_topics))
        topics = self.parts["topics"]
        try:
            configs = self._any(lambda c, d: queries.topic_configs(c, topics, d)) if topics else {}
        except BdopsError as e:
            self.unread["topics/configs"] = describe_error(e)
            return
        # A topic without configs was deleted between the two requests.
        self.parts["topics"] = {
            name: {**body, "configs": configs[name]} for name, body in topics.items() if name in configs
        }

    def _acls(self) -> dict[str, Any]:
        result = self._any(queries.describe_acls)
        if result is None:
            self.notes.append("the cluster has no authorizer, so there are no ACLs")
        return result or {}

    def _voters(self) -> dict[str, Any]:
        if all(c.by_zookeeper for c in self.brokers.connections.values()):
            self.notes.append("the cluster uses ZooKeeper, so there are no voters")
            return {}
        quorum = self._any(state_queries.describe_quorum)
        if quorum is None:
            raise Unreachable("no active controller responds")
        return {str(v.id): {} for v in quorum.voters}

    def _resources(self) -> dict[str, Any]:
        try:
            return dict(self._any(queries.config_resources))
        except BdopsError as e:
            if e.code != "UNSUPPORTED_BY_SERVER":
                raise
            self.notes.append("group and client metrics configs are not included (listing them requires Kafka 4.1)")
            return {}

    def _brokers(self) -> None:
        result: dict[str, Any] = {}
        deadline = min(self.deadline, time.monotonic() + request_timeout(CALL_S))
        tasks = {
            str(broker_id): partial(queries.broker_configs, connection, broker_id, deadline)
            for broker_id, connection in self.brokers.connections.items()
        }
        answers = read_all(tasks, timeout_s=request_timeout(CALL_S))
        for broker in self.brokers.registered:
            name = str(broker.id)
            result[name] = {"rack": broker.rack, "configs": {}, "secrets": [], **answers.values.get(name, {})}
            if name not in answers.values:
                why = answers.unread.get(name) or self.brokers.silent.get(name, "not reachable")
                self.unread[f"brokers/{name}"] = why
        try:
            result[DEFAULT] = self._any(lambda c, d: queries.broker_configs(c, None, d))
        except BdopsError as e:
            self.unread[f"brokers/{DEFAULT}"] = describe_error(e)
        self.parts["brokers"] = result

    def _groups(self) -> None:
        """Ask each broker for the groups that it coordinates. A fenced broker coordinates none."""
        deadline = min(self.deadline, time.monotonic() + request_timeout(CALL_S))
        tasks = {
            str(broker_id): partial(_read_groups, connection, broker_id, deadline)
            for broker_id, connection in self.brokers.connections.items()
        }
        answers = read_all(tasks, timeout_s=request_timeout(CALL_S))
        fenced = {str(b.id) for b in self.brokers.registered if b.fenced}
        result: dict[str, Any] = {}
        for groups, failed in answers.values.values():
            result |= groups
            self.unread |= {f"groups/{name}": why for name, why in failed.items()}
        for broker in self.brokers.registered:
            name = str(broker.id)
            if name not in answers.values and name not in fenced:
                why = answers.unread.get(name) or self.brokers.silent.get(name, "not reachable")
                self.unread[f"groups/of broker {name}"] = why
        self.parts["groups"] = result
        ends = self._ask(dict.fromkeys(_committed_partitions(result), state_queries.LATEST))
        for group in result.values():
            for name, entry in group["offsets"].items():
                entry["log_end"] = ends[name][0] if name in ends else None

    def _timestamps(self) -> None:
        """Add the record timestamp to each committed offset, because offsets do not carry over to another cluster."""
        groups = self.parts["groups"]
        by_offset: dict[tuple[str, int], list[dict[str, Any]]] = {}
        for group in groups.values():
            for name, entry in group["offsets"].items():
                if entry["log_end"] is not None and entry["offset"] < entry["log_end"]:
                    by_offset.setdefault((name, entry["offset"]), []).append(entry)
        until = min(self.deadline, time.monotonic() + TIMESTAMPS_S)
        missing = 0
        is_supported = all(c.supports(ListOffsetsRequest, 7) for c in self.brokers.connections.values())
        for batch in split_into_batches(by_offset):
            entries = {name: by_offset[name, offset] for name, offset in batch.items()}
            result = {}
            if is_supported and time.monotonic() < until:
                last = self._ask(dict.fromkeys(batch, state_queries.MAX_TIMESTAMP))
                result = find_timestamps(batch, last, lambda times: self._ask(times, until), TIMESTAMP_ROUNDS)
            for name, subset in entries.items():
                missing += len(subset) if name not in result else 0
                for entry in subset:
                    entry["timestamp_ms"] = result.get(name)
        if missing:
            why = "the lookup timed out" if is_supported else "the lookup requires Kafka 3.0"
            self.notes.append(f"{plural(missing, 'committed offset')} without a record timestamp: {why}")

    def _ask(self, times: Mapping[str, int], until: float | None = None) -> dict[str, tuple[int, int]]:
        deadline = min(self.deadline, until or self.deadline, time.monotonic() + request_timeout(CALL_S))
        return self.brokers.offsets_at(self.parts["topics"], times, deadline)


def _committed_partitions(groups: Mapping[str, Any]) -> set[str]:
    return {name for group in groups.values() for name in group["offsets"]}


def _read_groups(connection: Connection, broker: int, deadline: float) -> tuple[dict[str, Any], dict[str, str]]:
    groups = group_queries.list_groups(connection, broker, deadline)
    result: dict[str, Any] = {}
    failed: dict[str, str] = {}
    for at in range(0, len(groups), GROUPS_AT_ONCE):
        part = groups[at : at + GROUPS_AT_ONCE]
        offsets, errors = group_queries.committed_offsets(connection, [g.name for g in part], deadline)
        failed |= errors
        for group in part:
            if group.name in offsets:
                result[group.name] = {
                    "type": group.type,
                    "state": group.state,
                    "offsets": {
                        name: {"offset": offset, "timestamp_ms": None} for name, offset in offsets[group.name].items()
                    },
                }
    return result, failed
