"""Reads all that a snapshot holds from a live cluster: what any broker knows of one, what only it knows of each."""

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
from bdops.components.kafka.client import groups as group_questions
from bdops.components.kafka.client import queries as state_questions
from bdops.components.kafka.client.connection import Connection
from bdops.components.kafka.collect.collector import connect_instance
from bdops.components.kafka.facts.identity import identify_brokers
from bdops.components.kafka.snapshots import queries, requests
from bdops.components.kafka.snapshots.content import DEFAULT, PARTS, Metadata
from bdops.components.kafka.snapshots.timestamps import find_timestamps, in_turns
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
"""What is not found by then is left out: a snapshot is worth more than the times in it."""
GROUPS_AT_ONCE = 200


def read_metadata(deployment: Deployment, *, timestamps: bool = True, timeout_s: float = READ_S) -> Metadata:
    """Everything. Raises Unreachable when no broker answers; what else is missing is in `unread`, with why."""
    with opened_brokers(deployment, timeout_s) as brokers:
        return _Reader(deployment, brokers, time.monotonic() + request_timeout(timeout_s)).read(timestamps=timestamps)


@dataclass(frozen=True, slots=True)
class Brokers:
    """Connections to the brokers of the inventory that answer, by their numbers; `silent` says why others do not."""

    connections: Mapping[int, Connection]
    registered: Sequence[Broker]
    cluster_id: str
    silent: Mapping[str, str]

    def any(self, question: Callable[[Connection, float], T], deadline: float) -> T:
        """The answer of the first that gives one. Raises the last one's error, and at once what is no matter of who."""
        error: BdopsError = Unreachable("no broker answers")
        for connection in self.connections.values():
            try:
                return question(connection, min(deadline, time.monotonic() + request_timeout(CALL_S)))
            except Unreachable as e:
                error = e
        raise error

    def controller(self, question: Callable[[Connection, float], T], deadline: float) -> T:
        """The answer to what a controller decides. With KRaft any broker passes it on; else that one must be asked."""
        if not any(c.by_zookeeper for c in self.connections.values()):
            return self.any(question, deadline)
        number = self.any(state_questions.zookeeper_controller, deadline).leader_id
        if number is None:
            raise Unreachable("no broker is the controller", hint="bdops kafka check")
        return question(
            self._of(number, "which is the controller"), min(deadline, time.monotonic() + request_timeout(CALL_S))
        )

    def coordinator(self, group: str, deadline: float) -> tuple[int, Connection]:
        """The broker that keeps a group, and the connection to it. Raises Unreachable."""
        number = self.any(lambda c, d: requests.coordinator(c, group, d), deadline)
        return number, self._of(number, f"which keeps the offsets of {group}")

    def _of(self, number: int, role: str) -> Connection:
        if number not in self.connections:
            why = self.silent.get(str(number), "it cannot be asked")
            raise Unreachable(f"broker {number}, {role}: {why}", hint="bdops kafka status")
        return self.connections[number]

    def require(self, request: type, purpose: str, *, since: str) -> None:
        """Raises Refused unless all take such requests, as Kafka does `since` a release."""
        if old := next((c for c in self.connections.values() if not c.supports(request)), None):
            raise Refused(
                f"it needs Kafka {since} {purpose}; this server is older, or a service that does not allow it",
                where=str(old.endpoint),
                code="UNSUPPORTED_BY_SERVER",
            )

    def groups(self, deadline: float) -> tuple[dict[Group, dict[str, int]], str]:
        """All groups with their committed offsets, and why some may be missing; "" when none is."""
        tasks = {
            f"broker {number}": partial(group_questions.fetch_groups, connection, number, deadline)
            for number, connection in self.connections.items()
        }
        answers = read_all(tasks, timeout_s=max(0.1, deadline - time.monotonic()))
        found = {g: offsets.get(g.name, {}) for groups, offsets, _ in answers.values.values() for g in groups}
        unread = [f"{who}: {why}" for who, why in answers.unread.items()]
        unread += [f"group {g}: {why}" for *_, failed in answers.values.values() for g, why in failed.items()]
        with suppress(NotAuthorised):
            own = self.any(lambda c, d: state_questions.named_topics(c, [OFFSETS_TOPIC], d), deadline)
            silent = (p for topic in own for p in topic.partitions if p.leader_id not in self.connections)
            unread += [f"no leader answers for {OFFSETS_TOPIC}-{p.partition_index}" for p in silent]
        return found, format_list(unread, 2)

    def offsets_at(
        self, topics: Mapping[str, Any], times: Mapping[str, int], deadline: float, *, with_none: bool = False
    ) -> dict[str, tuple[int, int]]:
        """Partition -> (offset, timestamp) of a time, each asked of its leader; what did not answer is left out.

        See `questions.offsets_at`.
        """
        if not times or time.monotonic() >= deadline:
            return {}
        by_leader: dict[int, dict[str, int]] = {}
        for topic, body in topics.items():
            for number, p in enumerate(body["partitions"]):
                name = partition_name(topic, number)
                if name in times and p["leader"] in self.connections:
                    by_leader.setdefault(p["leader"], {})[name] = times[name]
        tasks = {
            str(leader): partial(
                state_questions.offsets_at, self.connections[leader], mine, deadline, with_none=with_none
            )
            for leader, mine in by_leader.items()
        }
        answers = read_all(tasks, timeout_s=max(0.1, deadline - time.monotonic()))
        return {name: found for part in answers.values.values() for name, found in part.items()}

    def first_since(
        self, topics: Mapping[str, Any], times: Mapping[str, int], ends: Mapping[str, int], deadline: float
    ) -> dict[str, int]:
        """The first offset whose record is not older than a time (ms), or the log's end, of `ends`, where none is.

        Partitions whose leader does not tell are left out: their end would skip all of their records.
        """
        found = self.offsets_at(topics, times, deadline, with_none=True)
        return {p: ends[p] if at == state_questions.NO_RECORD else at for p, (at, _) in found.items() if p in ends}


@contextmanager
def opened_brokers(deployment: Deployment, timeout_s: float) -> Iterator[Brokers]:
    """Connect to all at once. Raises Unreachable with every reason when none answers."""
    instances = [i for i in deployment.instances if "broker" in i.roles]
    limit_s = request_timeout(min(CONNECT_S, timeout_s))
    deadline = time.monotonic() + limit_s
    answers = read_all({i.name: partial(connect_instance, i, deadline) for i in instances}, timeout_s=limit_s + 0.5)
    opened: dict[str, Connection] = dict(answers.values)
    try:
        if not opened:
            why = "; ".join(f"{name}: {reason}" for name, reason in answers.unread.items())
            raise Unreachable(f"no broker answers: {why}", where=deployment.name, hint="bdops kafka status")
        cluster_id, registered = _described(opened)
        numbered = {}
        silent = dict(answers.unread)
        numbers = identify_brokers(
            instances, opened, registered, cluster_id, time.monotonic() + request_timeout(CALL_S)
        )
        for instance in instances:
            number = numbers.get(instance.name)
            if instance.name in opened and number is not None:
                numbered[number] = opened[instance.name]
            elif number is None:
                silent.setdefault(instance.name, "which broker this is is not known: set node_id in the inventory")
        yield Brokers(numbered, registered, cluster_id, _by_number(silent, numbers, registered))
    finally:
        for connection in opened.values():
            connection.close()


def _described(opened: Mapping[str, Connection]) -> tuple[str, tuple[Broker, ...]]:
    error: BdopsError | None = None
    for connection in opened.values():
        try:
            return state_questions.describe_cluster(connection, time.monotonic() + request_timeout(CALL_S))
        except BdopsError as e:
            error = e
    assert error is not None
    raise error


def _by_number(silent: Mapping[str, str], numbers: Mapping[str, int], registered: Sequence[Broker]) -> dict[str, str]:
    """Why each registered broker cannot be asked, by its number."""
    found = {str(numbers[name]): why for name, why in silent.items() if name in numbers}
    known = set(numbers.values())
    return found | {str(b.id): "it is not in the inventory" for b in registered if b.id not in known}


@dataclass
class _Reader:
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
        self._take("quotas", lambda: self._any(queries.described_quotas))
        self._take("scram_users", lambda: self._any(queries.scram_users))
        self._take("features", lambda: self._any(queries.finalised_features))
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

    def _any(self, question: Callable[[Connection, float], T]) -> T:
        return self.brokers.any(question, self.deadline)

    def _take(self, part: str, read: Callable[[], dict[str, Any]]) -> None:
        try:
            self.parts[part] = read()
        except BdopsError as e:
            self.unread[part] = describe_error(e)

    def _topics(self) -> None:
        self._take("topics", lambda: self._any(queries.described_topics))
        topics = self.parts["topics"]
        try:
            configs = self._any(lambda c, d: queries.topic_configs(c, topics, d)) if topics else {}
        except BdopsError as e:
            self.unread["topics/configs"] = describe_error(e)
            return
        # One without configs was deleted between the two questions.
        self.parts["topics"] = {
            name: {**body, "configs": configs[name]} for name, body in topics.items() if name in configs
        }

    def _acls(self) -> dict[str, Any]:
        found = self._any(queries.described_acls)
        if found is None:
            self.notes.append("the cluster has no authorizer, and so no ACLs")
        return found or {}

    def _voters(self) -> dict[str, Any]:
        if all(c.by_zookeeper for c in self.brokers.connections.values()):
            self.notes.append("ZooKeeper elects the controller: there are no voters")
            return {}
        quorum = self._any(state_questions.describe_quorum)
        if quorum is None:
            raise Unreachable("no active controller answers")
        return {str(v.id): {} for v in quorum.voters}

    def _resources(self) -> dict[str, Any]:
        try:
            return dict(self._any(queries.config_resources))
        except BdopsError as e:
            if e.code != "UNSUPPORTED_BY_SERVER":
                raise
            self.notes.append("the brokers cannot list configs of groups and client metrics (Kafka 4.1 can)")
            return {}

    def _brokers(self) -> None:
        found: dict[str, Any] = {}
        deadline = min(self.deadline, time.monotonic() + request_timeout(CALL_S))
        tasks = {
            str(number): partial(queries.broker_configs, connection, number, deadline)
            for number, connection in self.brokers.connections.items()
        }
        answers = read_all(tasks, timeout_s=request_timeout(CALL_S))
        for broker in self.brokers.registered:
            name = str(broker.id)
            found[name] = {"rack": broker.rack, "configs": {}, "secrets": [], **answers.values.get(name, {})}
            if name not in answers.values:
                why = answers.unread.get(name) or self.brokers.silent.get(name, "it cannot be asked")
                self.unread[f"brokers/{name}"] = why
        try:
            found[DEFAULT] = self._any(lambda c, d: queries.broker_configs(c, None, d))
        except BdopsError as e:
            self.unread[f"brokers/{DEFAULT}"] = describe_error(e)
        self.parts["brokers"] = found

    def _groups(self) -> None:
        """Each broker tells of the groups that it coordinates. A fenced one coordinates none."""
        deadline = min(self.deadline, time.monotonic() + request_timeout(CALL_S))
        tasks = {
            str(number): partial(_groups_of, connection, number, deadline)
            for number, connection in self.brokers.connections.items()
        }
        answers = read_all(tasks, timeout_s=request_timeout(CALL_S))
        fenced = {str(b.id) for b in self.brokers.registered if b.fenced}
        found: dict[str, Any] = {}
        for groups, failed in answers.values.values():
            found |= groups
            self.unread |= {f"groups/{name}": why for name, why in failed.items()}
        for broker in self.brokers.registered:
            name = str(broker.id)
            if name not in answers.values and name not in fenced:
                why = answers.unread.get(name) or self.brokers.silent.get(name, "it cannot be asked")
                self.unread[f"groups/of broker {name}"] = why
        self.parts["groups"] = found
        ends = self._ask(dict.fromkeys(_committed(found), state_questions.LATEST))
        for group in found.values():
            for name, entry in group["offsets"].items():
                entry["log_end"] = ends[name][0] if name in ends else None

    def _timestamps(self) -> None:
        """By time as well, where the record at the offset is there: offsets of another cluster are others."""
        groups = self.parts["groups"]
        by_offset: dict[tuple[str, int], list[dict[str, Any]]] = {}
        for group in groups.values():
            for name, entry in group["offsets"].items():
                if entry["log_end"] is not None and entry["offset"] < entry["log_end"]:
                    by_offset.setdefault((name, entry["offset"]), []).append(entry)
        until = min(self.deadline, time.monotonic() + TIMESTAMPS_S)
        missing = 0
        told = all(c.supports(ListOffsetsRequest, 7) for c in self.brokers.connections.values())
        for turn in in_turns(by_offset):
            entries = {name: by_offset[name, offset] for name, offset in turn.items()}
            found = {}
            if told and time.monotonic() < until:
                last = self._ask(dict.fromkeys(turn, state_questions.MAX_TIMESTAMP))
                found = find_timestamps(turn, last, lambda times: self._ask(times, until), TIMESTAMP_ROUNDS)
            for name, mine in entries.items():
                missing += len(mine) if name not in found else 0
                for entry in mine:
                    entry["timestamp_ms"] = found.get(name)
        if missing:
            why = "not found in time" if told else "brokers before Kafka 3.0 do not tell it"
            self.notes.append(f"{plural(missing, 'committed offset')} without the time of its record: {why}")

    def _ask(self, times: Mapping[str, int], until: float | None = None) -> dict[str, tuple[int, int]]:
        deadline = min(self.deadline, until or self.deadline, time.monotonic() + request_timeout(CALL_S))
        return self.brokers.offsets_at(self.parts["topics"], times, deadline)


def _committed(groups: Mapping[str, Any]) -> set[str]:
    return {name for group in groups.values() for name in group["offsets"]}


def _groups_of(connection: Connection, broker: int, deadline: float) -> tuple[dict[str, Any], dict[str, str]]:
    groups = group_questions.list_groups(connection, broker, deadline)
    found: dict[str, Any] = {}
    failed: dict[str, str] = {}
    for at in range(0, len(groups), GROUPS_AT_ONCE):
        part = groups[at : at + GROUPS_AT_ONCE]
        offsets, wrong = group_questions.committed_offsets(connection, [g.name for g in part], deadline)
        failed |= wrong
        for group in part:
            if group.name in offsets:
                found[group.name] = {
                    "type": group.type,
                    "state": group.state,
                    "offsets": {
                        name: {"offset": offset, "timestamp_ms": None} for name, offset in offsets[group.name].items()
                    },
                }
    return found, failed
