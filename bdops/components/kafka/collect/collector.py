"""Reads a Kafka cluster's state from its live servers: concurrently, one connection a server, back by the deadline.

First every server of the inventory is connected to, which tells who answers. What any broker knows is asked
of the first that answers; what only a broker itself knows, of each. Only what has to pass through the active
controller gets a connection of its own: without a controller it hangs, and would hold up the rest.
"""

from __future__ import annotations

import time
from collections.abc import Callable, Mapping
from concurrent.futures import Future, ThreadPoolExecutor
from dataclasses import fields, replace
from datetime import UTC, datetime
from functools import partial
from typing import TYPE_CHECKING, Any, TypeVar

from bdops.collect.parallel import describe_error, read_all
from bdops.components.kafka.client import queries
from bdops.components.kafka.client.connection import (
    Connection,
    Endpoint,
    NoConnection,
    NoResponse,
    NothingListens,
    Throttled,
    Unsupported,
    connect,
)
from bdops.components.kafka.client.groups import groups_of, require_all_groups_visible
from bdops.components.kafka.collect.host_volumes import with_sizes
from bdops.components.kafka.collect.largest_logs import read_largest
from bdops.components.kafka.collect.sampling import Sampler
from bdops.components.kafka.facts import decommissioned
from bdops.components.kafka.facts.identity import broker_number, broker_numbers
from bdops.components.kafka.facts.services import kept_back
from bdops.components.kafka.log_lines import LOG_RULES
from bdops.components.kafka.state import (
    KAFKAS_OWN,
    OFFSETS_TOPIC,
    SAMPLED_READINGS,
    ExpectedServer,
    KafkaState,
    LogDir,
    MetadataQuorum,
    Reassignment,
    Server,
    Topic,
    with_observers,
    with_unlisted,
)
from bdops.errors import BdopsError, Unreachable

if TYPE_CHECKING:
    from bdops.components.kafka.settings import Security
    from bdops.core.model import Deployment, Instance
    from bdops.logs.rules import ServerLog

T = TypeVar("T")

HEADER = {
    "component",
    "version",
    "cluster",
    "taken_at",
    "unread",
    "kept_back",
    "expected",
    "decommissioned",
    "backups",
    "deleting",
}
READINGS = frozenset(f.name for f in fields(KafkaState)) - HEADER
_NEEDS = {
    "group_samples": {"groups", "topics"},
    "reassignment_samples": {"reassignments", "log_dirs"},
    "terms": {"quorum"},
    "topic_configs": {"topics"},
    "largest_logs": {"log_dirs", "topics"},
}
"""What must be read to read another thing."""

CONNECT_S = 3.0
CONTROLLER_S = 2.0
"""How long a connection and the active controller are waited for: this, or a fifth of a longer timeout."""
MAX_LOGS_S = 6.0
"""A host that is gone must not hold up every check."""
MAX_OVERLOADED = 2
"""After so many brokers have timed out or throttled a request, it goes to no other: the cluster is overloaded."""


def read_state(deployment: Deployment, *, timeout_s: float, readings: frozenset[str] | None = None) -> KafkaState:
    """Observe the cluster once. See `core.component.ReadState`."""
    return _Reader(deployment, timeout_s, READINGS if readings is None else readings & READINGS).state()


def expected_servers(deployment: Deployment) -> tuple[ExpectedServer, ...]:
    """The inventory's instances as plain data."""
    return tuple(
        ExpectedServer(
            name=i.name,
            host=i.host.name,
            node_id=i.settings.node_id,
            roles=tuple(sorted(i.roles)),
            rack=i.host.rack,
            address=i.host.address,
            port=i.settings.port if "broker" in i.roles else i.settings.controller_port,
        )
        for i in deployment.instances
    )


class _Reader:
    """The gathering of one state. `found` and `unread` fill as answers come in."""

    def __init__(self, deployment: Deployment, timeout_s: float, wanted: frozenset[str]) -> None:
        self.deployment = deployment
        self.wanted = set(wanted).union(*(_NEEDS.get(name, ()) for name in wanted))
        if "log_dirs" in self.wanted:
            # They have all that the volumes tell.
            self.wanted.discard("volumes")
        # The last moments belong to putting the state together.
        self.deadline = time.monotonic() + timeout_s * 0.95
        self.taken_at = datetime.now(UTC)
        self.connections: dict[str, Connection] = {}
        self.hosts_up: set[str] = set()
        self.broker_of: dict[str, int] = {}
        self.found: dict[str, Any] = {}
        self.unread: dict[str, str] = {}
        self.kept_back: frozenset[str] = frozenset()

    def state(self) -> KafkaState:
        try:
            self._connect_all()
            logs = self._read_logs()
            brokers = [i for i in self.deployment.instances if "broker" in i.roles and i.name in self.connections]
            if brokers:
                self.kept_back = kept_back(self.connections[brokers[0].name].requests)
                self._identify()
                self._ask_all()
                self._look_for_forgotten()
                self._sample()
                # Last, as a disk that is slow to answer holds up its broker's connection.
                self._look_at_largest()
            else:
                self._note_unreachable()
                self._ask_controllers()
            if logs:
                self.found["logs"] = logs.result()
        finally:
            for connection in self.connections.values():
                connection.close()
        state = KafkaState(
            cluster=self.deployment.cluster,
            taken_at=self.taken_at,
            unread=self.unread,
            kept_back=tuple(sorted(self.kept_back)),
            expected=self._expected(),
            **{name: value for name, value in self.found.items() if name in self.wanted},
        )
        cluster_id = self.found.get("cluster_id")
        recorded = decommissioned.recorded(self.deployment.cluster, cluster_id) if cluster_id else {}
        return decommissioned.with_decommissioned(state, recorded) if recorded else state

    def _expected(self) -> tuple[ExpectedServer, ...]:
        """The inventory's servers, with the numbers that were found out where their addresses do not tell them."""
        expected = expected_servers(self.deployment)
        by_address = {i.name: broker_number(i, self.found.get("brokers", ())) for i in self.deployment.instances}
        return tuple(
            replace(s, node_id=self.broker_of[s.name]) if s.name in self.broker_of and by_address[s.name] is None else s
            for s in expected
        )

    def _connect_all(self) -> None:
        limit = self._share(CONNECT_S)
        deadline = time.monotonic() + limit
        tasks = {i.name: partial(_answer, i, deadline) for i in self.deployment.instances}
        answers = read_all(tasks, timeout_s=limit + 0.1)
        servers = []
        for name in tasks:
            answer = answers.values.get(name)
            if answer is not None and not isinstance(answer, NoConnection):
                self.hosts_up.add(name)
            if isinstance(answer, Connection):
                self.connections[name] = answer
                servers.append(_that_answers(name, answer))
            elif isinstance(answer, BdopsError):
                servers.append(
                    Server(
                        name=name,
                        error=describe_error(answer),
                        error_code=answer.code,
                        refused=isinstance(answer, NothingListens),
                        unresponsive=isinstance(answer, NoResponse),
                    )
                )
            else:
                servers.append(Server(name=name, error=answers.unread[name], error_code=Unreachable.default_code))
        self.found["servers"] = tuple(servers)

    def _read_logs(self) -> Future[tuple[ServerLog, ...]] | None:
        """The logs of the servers that do not answer, read while the others are asked; None when there are none.

        A host that takes no connection is not asked: SSH would wait for it as long again.
        """
        down = {s.name for s in self.found["servers"] if s.error_code == Unreachable.default_code} & self.hosts_up
        if "logs" not in self.wanted or not down:
            return None
        from bdops.collect.server_logs import read_logs

        limit = min(MAX_LOGS_S, self._left() * 0.9)
        beside = ThreadPoolExecutor(1)
        try:
            return beside.submit(read_logs, self.deployment, down, LOG_RULES, timeout_s=limit)
        finally:
            beside.shutdown(wait=False)

    def _identify(self) -> None:
        """Who is registered, and which of them each of our connections leads to."""
        try:
            self.found["cluster_id"], self.found["brokers"] = self._any(queries.described_cluster)
        except BdopsError as e:
            self.unread["brokers"] = describe_error(e)
        deadline = min(self.deadline, time.monotonic() + self._left() / 4)
        self.broker_of = broker_numbers(
            self.deployment.instances,
            self.connections,
            self.found.get("brokers", ()),
            self.found.get("cluster_id", ""),
            deadline,
        )

    def _ask_all(self) -> None:
        wanted = self.wanted
        tasks: dict[str, Callable[[], Any]] = {}
        if wanted & {"topics", "topic_configs"}:
            tasks["topics"] = self._topics
        if wanted & {"quorum", "reassignments"}:
            tasks["controller"] = self._controller
        if "broker_configs" in wanted:
            tasks["broker_configs/"] = lambda: self._any(_default_configs)
        by_broker = dict(_BY_BROKER)
        if "groups" in wanted and self._sees_all_groups():
            by_broker["groups"] = partial(groups_of, known_visible=True)
        for name, number in self.broker_of.items():
            connection = self.connections.get(name)
            if connection is None:
                continue
            for reading, question in by_broker.items():
                if reading in wanted:
                    tasks[f"{reading}/{name}"] = partial(question, connection, number, self.deadline)
        answers = read_all(tasks, timeout_s=self._left())
        self._take_topics(answers.values.get("topics"), answers.unread.get("topics"))
        self._take_controller(answers.values.get("controller"), answers.unread.get("controller"))
        for reading in _BY_BROKER:
            if reading in wanted:
                self._take_by_broker(reading, answers.values, answers.unread)

    def _sees_all_groups(self) -> bool:
        """Return whether one broker confirms our permission. Otherwise each broker reports its own reason."""
        try:
            self._any(require_all_groups_visible)
        except BdopsError:
            return False
        return True

    def _topics(self) -> tuple[tuple[Topic, ...], dict[str, dict[str, str]] | BdopsError | None]:
        topics = self._any(queries.described_topics)
        if "topic_configs" not in self.wanted:
            return topics, None
        if not topics:
            return topics, {}
        try:
            configs = self._any(lambda c, d: queries.topic_configs(c, [t.name for t in topics], d))
        except BdopsError as e:
            return topics, e
        # A topic without a configuration was deleted between the two requests.
        return tuple(t for t in topics if t.name in configs), configs

    def _take_topics(self, answer: Any, why: str | None) -> None:
        if answer is None:
            if why:
                self.unread |= {name: why for name in ("topics", "topic_configs") if name in self.wanted}
            return
        topics, configs = answer
        self.found["topics"] = topics
        if "brokers" in self.found:
            self.found["brokers"], self.found["topics"] = with_unlisted(self.found["brokers"], topics)
        if isinstance(configs, BdopsError):
            self.unread["topic_configs"] = describe_error(configs)
        elif configs is not None:
            self.found["topic_configs"] = configs
            self.found["topics"] = with_observers(self.found["topics"], configs)

    def _controller(self) -> tuple[MetadataQuorum | BdopsError | None, tuple[Reassignment, ...] | BdopsError]:
        """The quorum and the reassignments, through a broker to the active controller."""
        first = self._brokers()[0]
        deadline = min(self.deadline, time.monotonic() + self._share(CONTROLLER_S))
        try:
            connection = connected(first, deadline)
        except BdopsError as e:
            return e, e
        try:
            if connection.by_zookeeper and not any("controller" in i.roles for i in self.deployment.instances):
                return self._by_zookeeper(connection, deadline)
            if self.kept_back:
                return self._of_service(connection, deadline)
            quorum = queries.described_quorum(connection, deadline)
            return quorum, queries.reassignments(connection, deadline)
        except BdopsError as e:
            return self._of_controllers(e)
        finally:
            connection.close()

    def _by_zookeeper(
        self, connection: Connection, deadline: float
    ) -> tuple[MetadataQuorum, tuple[Reassignment, ...] | BdopsError]:
        """The broker that is the controller, and what that one says is being moved (from Kafka 2.4 on)."""
        quorum = queries.controller_by_zookeeper(connection, deadline)
        asked = [self.connections[name] for name, n in self.broker_of.items() if n == quorum.leader_id]
        if not asked:
            return quorum, Unreachable("the broker that is the controller cannot be asked")
        try:
            return quorum, queries.reassignments(asked[0], deadline)
        except BdopsError as e:
            return quorum, e

    def _of_service(
        self, connection: Connection, deadline: float
    ) -> tuple[BdopsError, tuple[Reassignment, ...] | BdopsError]:
        """What is being moved, where it is told. Who decides that is the service's own matter."""
        no_quorum = Unsupported("the service does not tell who its controllers are")
        try:
            return no_quorum, queries.reassignments(connection, deadline)
        except BdopsError as e:
            return no_quorum, e

    def _of_controllers(
        self, error: BdopsError
    ) -> tuple[MetadataQuorum | BdopsError, tuple[Reassignment, ...] | BdopsError]:
        """Ask each controller itself. `leader_id` is None when some answer and none says that it leads."""
        controllers = [i for i in self.deployment.instances if "controller" in i.roles]
        tasks = {i.name: partial(_of_controller, i, self.deadline) for i in controllers}
        answers = read_all(tasks, timeout_s=self._left() * 0.9)
        leading = [answer for answer in answers.values.values() if answer is not None]
        if leading:
            return max(leading, key=lambda answer: answer[0].epoch or 0)
        return MetadataQuorum(leader_id=None) if answers.values else error, error

    def _take_controller(self, answer: Any, why: str | None) -> None:
        if answer is None:
            if why:
                self.unread |= {name: why for name in ("quorum", "reassignments") if name in self.wanted}
            return
        is_error = isinstance(answer[0], BdopsError) and not self.kept_back
        what = "no active controller answered: " if is_error else ""
        for name, value in zip(("quorum", "reassignments"), answer, strict=True):
            if isinstance(value, BdopsError):
                self.unread[name] = f"{what}{describe_error(value)}"
            else:
                self.found[name] = value

    def _take_by_broker(self, reading: str, values: Mapping[str, Any], unread: Mapping[str, str]) -> None:
        """Put one reading together from the brokers' parts; None when there is not a single part."""
        parts = {}
        for instance in self.deployment.instances:
            if "broker" not in instance.roles:
                continue
            key = f"{reading}/{instance.name}"
            if key in values:
                parts[self.broker_of[instance.name]] = values[key]
            elif not (reading == "groups" and self._is_fenced(instance.name)):
                # A fenced broker coordinates no group: others have taken its groups over.
                self.unread[key] = unread.get(key) or self._why_no_connection(instance.name)
        for broker in self.found.get("brokers", ()):
            if not broker.fenced and broker.id not in self.broker_of.values():
                self.unread[f"{reading}/broker {broker.id}"] = "it is not in the inventory, and was not asked"
        if not parts:
            self.unread[reading] = "; ".join(w for k, w in self.unread.items() if k.startswith(f"{reading}/"))
        elif reading == "broker_configs":
            default = values.get("broker_configs/")
            self.found[reading] = {str(n): c for n, c in parts.items()} | ({"": default} if default is not None else {})
        elif reading == "volumes":
            self.found[reading] = tuple(d for n in sorted(parts) for d in parts[n])
        elif reading == "log_dirs":
            instances = {self.broker_of[i.name]: i for i in self.deployment.instances if i.name in self.broker_of}
            told = [d for n in sorted(parts) for d in parts[n]]
            hosts = [i.host for i in self.deployment.instances]
            self.found[reading] = with_sizes(told, instances, hosts=hosts, timeout_s=self._left() / 2)
        else:
            self.found["groups"] = tuple(sorted((g for n in parts for g in parts[n][0]), key=lambda g: g.name))
            self.found["_committed"] = {g: o for n in parts for g, o in parts[n][1].items()}
            self.unread |= {f"groups/{g}": why for n in parts for g, why in parts[n][2].items()}

    def _look_for_forgotten(self) -> None:
        """The logs, for a gate too, where no application has a topic or a group: they may have been forgotten."""
        topics = {t.name for t in self.found.get("topics", ())}
        if (
            "volumes" not in self.wanted
            or "topics" not in self.found
            or (OFFSETS_TOPIC in topics and topics - {*KAFKAS_OWN})
        ):
            return
        tasks = {
            name: partial(_log_dirs_of, self.connections[name], number, self.deadline)
            for name, number in self.broker_of.items()
            if name in self.connections
        }
        answers = read_all(tasks, timeout_s=self._left() / 2)
        if tasks and len(answers.values) == len(tasks):
            self.found["log_dirs"] = tuple(d for dirs in answers.values.values() for d in dirs)
            self.wanted.add("log_dirs")

    def _look_at_largest(self) -> None:
        """Whether old records leave the logs that take the most room."""
        if "largest_logs" not in self.wanted:
            return
        if missing := [name for name in ("log_dirs", "topics") if name not in self.found]:
            self.unread["largest_logs"] = self.unread.get(missing[0], "not read")
            return
        try:
            self.found["largest_logs"] = read_largest(
                self._of_broker(), self.found["log_dirs"], self.found["topics"], self.deadline, self._left() / 2
            )
        except BdopsError as e:
            self.unread["largest_logs"] = describe_error(e)

    def _of_broker(self) -> dict[int, Connection]:
        return {n: self.connections[name] for name, n in self.broker_of.items() if name in self.connections}

    def _sample(self) -> None:
        """Add this run's observation to the window of earlier ones, and take the window into the state."""
        committed = self.found.pop("_committed", {})
        wanted = self.wanted.intersection(SAMPLED_READINGS)
        if not wanted:
            return
        sampler = Sampler(self.deployment.cluster, self._of_broker(), self.found, self.unread, self.deadline)
        if wanted == {"terms"}:
            sampler.recall_terms()
        else:
            sampler.sample(committed)

    def _any(self, question: Callable[[Connection, float], T]) -> T:
        """The answer of the first broker that gives one. Raises the last one's error."""
        error: BdopsError | None = None
        overloaded = 0
        for instance in self._brokers():
            deadline = min(self.deadline, time.monotonic() + max(1.0, self._left() / 2))
            try:
                return question(self.connections[instance.name], deadline)
            except BdopsError as e:
                error = e
                overloaded += isinstance(e, NoResponse | Throttled)
                if overloaded == MAX_OVERLOADED:
                    break
        assert error is not None
        raise error

    def _brokers(self) -> list[Instance]:
        """The brokers that answered."""
        return [i for i in self.deployment.instances if "broker" in i.roles and i.name in self.connections]

    def _is_fenced(self, name: str) -> bool:
        return any(b.fenced and b.id == self.broker_of.get(name) for b in self.found.get("brokers", ()))

    def _why_no_connection(self, name: str) -> str:
        for server in self.found["servers"]:
            if server.name == name and server.error:
                return str(server.error)
        return "which broker this is could not be found out: set node_id in the inventory"

    def _ask_controllers(self) -> None:
        """Without a broker to ask: what controllers of their own can still tell."""
        if "quorum" in self.wanted and self.connections:
            self.unread.pop("quorum", None)
            self._take_controller(self._of_controllers(Unreachable("no broker answers")), None)

    def _note_unreachable(self) -> None:
        errors = [s.error for s in self.found["servers"] if s.error]
        why = f"no broker could be asked: {errors[0]}" if errors else "the inventory has no broker to ask"
        if len(errors) > 1:
            why += f" (and {len(errors) - 1} more)"
        self.unread |= dict.fromkeys(sorted(self.wanted - {"servers", "logs"}), why)

    def _share(self, usual_s: float) -> float:
        """Return the time for a step that may hang. It grows with the timeout, and leaves half for later steps."""
        left_s = self._left()
        return min(max(usual_s, left_s / 5), left_s / 2)

    def _left(self) -> float:
        return max(0.0, self.deadline - time.monotonic())


def connected(instance: Instance, deadline: float, controller: bool = False) -> Connection:
    """A connection to a server's listener for brokers, or for controllers, as the inventory secures it."""
    settings = instance.settings
    port = settings.controller_port if controller else settings.port
    security: Security = (settings.controller_security if controller else None) or settings.security
    return connect(Endpoint(instance.name, instance.host.address, port), security, deadline=deadline)


def _that_answers(name: str, connection: Connection) -> Server:
    since, until = connection.certificate
    return Server(
        name=name,
        by_zookeeper=connection.by_zookeeper,
        release=connection.release,
        metadata_version=connection.metadata_version,
        metadata_newest=connection.metadata_newest,
        certificate_from=since,
        certificate_until=until,
    )


def _answer(instance: Instance, deadline: float) -> Connection | BdopsError:
    """A connection, or the error as a value: its code is wanted too."""
    try:
        return connected(instance, deadline, controller="broker" not in instance.roles)
    except BdopsError as e:
        return e


def _of_controller(instance: Instance, deadline: float) -> tuple[MetadataQuorum, tuple[Reassignment, ...]] | None:
    """The quorum and the reassignments from the active controller; None from another."""
    connection = connected(instance, deadline, controller=True)
    try:
        quorum = queries.described_quorum(connection, deadline)
        return (quorum, queries.reassignments(connection, deadline)) if quorum else None
    finally:
        connection.close()


def _default_configs(connection: Connection, deadline: float) -> dict[str, str]:
    return queries.broker_configs(connection, None, deadline)


def _configs_of(connection: Connection, broker: int, deadline: float) -> dict[str, str]:
    return queries.broker_configs(connection, broker, deadline)


def _log_dirs_of(connection: Connection, broker: int, deadline: float) -> tuple[LogDir, ...]:
    return queries.described_log_dirs(connection, broker, deadline)


def _volumes_of(connection: Connection, broker: int, deadline: float) -> tuple[LogDir, ...]:
    return queries.described_log_dirs(connection, broker, deadline, with_replicas=False)


_BY_BROKER: Mapping[str, Callable[[Connection, int, float], Any]] = {
    "broker_configs": _configs_of,
    "log_dirs": _log_dirs_of,
    "volumes": _volumes_of,
    "groups": groups_of,
}
"""The readings of which every broker has its own part."""
