"""Collect a Kafka cluster's state from its servers, concurrently and within a deadline.

The collector first connects to every server. It sends cluster-wide requests to the first broker that responds, and
broker-specific requests to each. Requests for the active controller get their own connection, because they hang when
there is no controller.
"""

from __future__ import annotations

import time
from collections.abc import Callable, Mapping
from concurrent.futures import Future, ThreadPoolExecutor
from dataclasses import fields, replace
from datetime import UTC, datetime
from functools import partial
from typing import TYPE_CHECKING, Any, TypeVar

from bdops.collect.parallel import Collected, describe_error, read_all
from bdops.components.kafka.client import queries
from bdops.components.kafka.client.connection import (
    Connection,
    ConnectionRefused,
    Endpoint,
    NoConnection,
    NoResponse,
    Throttled,
    Unsupported,
    connect,
)
from bdops.components.kafka.client.groups import fetch_groups, require_all_groups_visible
from bdops.components.kafka.collect.certificates import other_certificates
from bdops.components.kafka.collect.host_volumes import with_sizes
from bdops.components.kafka.collect.largest_logs import read_largest
from bdops.components.kafka.collect.sampling import Sampler
from bdops.components.kafka.facts import decommissioned
from bdops.components.kafka.facts.identity import identify_brokers, match_broker_id
from bdops.components.kafka.facts.services import unsupported_fields
from bdops.components.kafka.log_lines import LOG_RULES
from bdops.components.kafka.state import (
    INTERNAL_TOPICS,
    OFFSETS_TOPIC,
    SAMPLED_FIELDS,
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
    "server_settings",
    "settings_files",
}
STATE_FIELDS = frozenset(f.name for f in fields(KafkaState)) - HEADER
_NEEDS = {
    "group_samples": {"groups", "topics"},
    "reassignment_samples": {"reassignments", "log_dirs"},
    "terms": {"quorum"},
    "topic_configs": {"topics"},
    "largest_logs": {"log_dirs", "topics"},
}
"""The other state fields that each field depends on."""

CONNECT_S = 3.0
CONTROLLER_S = 2.0
"""The timeouts for connecting and for the active controller. A longer overall timeout raises them to a fifth of it."""
MAX_LOGS_S = 6.0
"""A host that is gone must not hold up every check."""
MAX_OVERLOADED = 2
"""A request is abandoned after this many brokers time out or throttle it, because the cluster is overloaded."""


def read_state(deployment: Deployment, *, timeout_s: float, readings: frozenset[str] | None = None) -> KafkaState:
    """Collect the cluster's state, or only the fields in `readings`."""
    return _Collector(deployment, timeout_s, STATE_FIELDS if readings is None else readings & STATE_FIELDS).state()


def expected_servers(deployment: Deployment) -> tuple[ExpectedServer, ...]:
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


class _Collector:
    """One collection run. Results go to `fields` and errors to `unread` as the responses arrive."""

    def __init__(self, deployment: Deployment, timeout_s: float, wanted: frozenset[str]) -> None:
        self.deployment = deployment
        self.wanted = set(wanted).union(*(_NEEDS.get(name, ()) for name in wanted))
        if "log_dirs" in self.wanted:
            # The log directories include the volumes.
            self.wanted.discard("volumes")
        # Reserve some time for assembling the state.
        self.deadline = time.monotonic() + timeout_s * 0.95
        self.taken_at = datetime.now(UTC)
        self.connections: dict[str, Connection] = {}
        self.hosts_up: set[str] = set()
        self.broker_ids: dict[str, int] = {}
        self.fields: dict[str, Any] = {}
        self.unread: dict[str, str] = {}
        self.kept_back: frozenset[str] = frozenset()

    def state(self) -> KafkaState:
        try:
            self._connect_all()
            logs = self._read_logs()
            brokers = [i for i in self.deployment.instances if "broker" in i.roles and i.name in self.connections]
            if brokers:
                self.kept_back = unsupported_fields(self.connections[brokers[0].name].requests)
                self._identify()
                self._fetch_all()
                self._fetch_logs_if_empty()
                self._sample()
                # This comes last, because a slow disk blocks its broker's connection.
                self._fetch_largest_logs()
            else:
                self._note_unreachable()
                self._fetch_quorum_only()
            if logs:
                self.fields["logs"] = logs.result()
        finally:
            for connection in self.connections.values():
                connection.close()
        state = KafkaState(
            cluster=self.deployment.cluster,
            taken_at=self.taken_at,
            unread=self.unread,
            kept_back=tuple(sorted(self.kept_back)),
            expected=self._expected(),
            **{name: value for name, value in self.fields.items() if name in self.wanted},
        )
        cluster_id = self.fields.get("cluster_id")
        recorded = decommissioned.recorded(self.deployment.cluster, cluster_id) if cluster_id else {}
        return decommissioned.with_decommissioned(state, recorded) if recorded else state

    def _expected(self) -> tuple[ExpectedServer, ...]:
        """Return the inventory's servers, adding the IDs that could not be matched by address."""
        expected = expected_servers(self.deployment)
        by_address = {i.name: match_broker_id(i, self.fields.get("brokers", ())) for i in self.deployment.instances}
        return tuple(
            replace(s, node_id=self.broker_ids[s.name])
            if s.name in self.broker_ids and by_address[s.name] is None
            else s
            for s in expected
        )

    def _connect_all(self) -> None:
        limit = self._step_timeout_s(CONNECT_S)
        deadline = time.monotonic() + limit
        tasks = {i.name: partial(_try_connect, i, deadline) for i in self.deployment.instances}
        results = read_all(tasks, timeout_s=limit + 0.1)
        servers = []
        for name in tasks:
            result = results.values.get(name)
            if result is not None and not isinstance(result, NoConnection):
                self.hosts_up.add(name)
            if isinstance(result, Connection):
                self.connections[name] = result
                servers.append(_responding_server(name, result))
            elif isinstance(result, BdopsError):
                servers.append(
                    Server(
                        name=name,
                        error=describe_error(result),
                        error_code=result.code,
                        refused=isinstance(result, ConnectionRefused),
                        unresponsive=isinstance(result, NoResponse),
                    )
                )
            else:
                servers.append(Server(name=name, error=results.unread[name], error_code=Unreachable.default_code))
        self.fields["servers"] = tuple(servers)

    def _read_logs(self) -> Future[tuple[ServerLog, ...]] | None:
        """Start fetching the logs of the failed servers in the background.

        Unreachable hosts are skipped, because SSH would only time out again.
        """
        down = {s.name for s in self.fields["servers"] if s.error_code == Unreachable.default_code} & self.hosts_up
        if "logs" not in self.wanted or not down:
            return None
        from bdops.collect.server_logs import read_logs

        limit = min(MAX_LOGS_S, self._remaining_s() * 0.9)
        pool = ThreadPoolExecutor(1)
        try:
            return pool.submit(read_logs, self.deployment, down, LOG_RULES, timeout_s=limit)
        finally:
            pool.shutdown(wait=False)

    def _identify(self) -> None:
        """Fetch the registered brokers, and find out which broker each connection leads to."""
        try:
            self.fields["cluster_id"], self.fields["brokers"] = self._from_any_broker(queries.describe_cluster)
        except BdopsError as e:
            self.unread["brokers"] = describe_error(e)
        deadline = min(self.deadline, time.monotonic() + self._remaining_s() / 4)
        self.broker_ids = identify_brokers(
            self.deployment.instances,
            self.connections,
            self.fields.get("brokers", ()),
            self.fields.get("cluster_id", ""),
            deadline,
        )

    def _fetch_all(self) -> None:
        wanted = self.wanted
        tasks: dict[str, Callable[[], Any]] = {}
        if wanted & {"topics", "topic_configs"}:
            tasks["topics"] = self._topics
        if wanted & {"quorum", "reassignments"}:
            tasks["controller"] = self._controller
        if "broker_configs" in wanted:
            tasks["broker_configs/"] = lambda: self._from_any_broker(_default_configs)
        by_broker = dict(_BY_BROKER)
        if "groups" in wanted and self._sees_all_groups():
            by_broker["groups"] = partial(fetch_groups, known_visible=True)
        for name, broker in self.broker_ids.items():
            connection = self.connections.get(name)
            if connection is None:
                continue
            for field, request in by_broker.items():
                if field in wanted:
                    tasks[f"{field}/{name}"] = partial(request, connection, broker, self.deadline)
        if "certificates" in wanted:
            tasks["certificates"] = self._certificates
        results = read_all(tasks, timeout_s=self._remaining_s())
        self._take_certificates(results.values.get("certificates"))
        self._take_topics(results.values.get("topics"), results.unread.get("topics"))
        self._take_controller(results.values.get("controller"), results.unread.get("controller"))
        for field in _BY_BROKER:
            if field in wanted:
                self._take_by_broker(field, results.values, results.unread)

    def _certificates(self) -> Collected:
        tasks = {
            i.name: partial(other_certificates, i, self.connections[i.name], self.broker_ids[i.name], self.deadline)
            for i in self._brokers()
            if i.name in self.broker_ids
        }
        return read_all(tasks, timeout_s=self._remaining_s() * 0.9)

    def _take_certificates(self, results: Collected | None) -> None:
        if results is None:
            return
        by_broker = sorted(results.values.items())
        self.fields["certificates"] = tuple(c for _, (certificates, _) in by_broker for c in certificates)
        errors = {f"{name}:{listener}": e for name, (_, failed) in by_broker for listener, e in failed.items()}
        self.unread |= {f"certificates/{name}": error for name, error in {**results.unread, **errors}.items()}

    def _sees_all_groups(self) -> bool:
        """Return whether one broker confirms the user's permission. Otherwise each broker reports its own error."""
        try:
            self._from_any_broker(require_all_groups_visible)
        except BdopsError:
            return False
        return True

    def _topics(self) -> tuple[tuple[Topic, ...], dict[str, dict[str, str]] | BdopsError | None]:
        topics = self._from_any_broker(queries.describe_topics)
        if "topic_configs" not in self.wanted:
            return topics, None
        if not topics:
            return topics, {}
        try:
            configs = self._from_any_broker(lambda c, d: queries.topic_configs(c, [t.name for t in topics], d))
        except BdopsError as e:
            return topics, e
        # A topic without a configuration was deleted between the two requests.
        return tuple(t for t in topics if t.name in configs), configs

    def _take_topics(self, result: Any, reason: str | None) -> None:
        if result is None:
            if reason:
                self.unread |= {name: reason for name in ("topics", "topic_configs") if name in self.wanted}
            return
        topics, configs = result
        self.fields["topics"] = topics
        if "brokers" in self.fields:
            self.fields["brokers"], self.fields["topics"] = with_unlisted(self.fields["brokers"], topics)
        if isinstance(configs, BdopsError):
            self.unread["topic_configs"] = describe_error(configs)
        elif configs is not None:
            self.fields["topic_configs"] = configs
            self.fields["topics"] = with_observers(self.fields["topics"], configs)

    def _controller(self) -> tuple[MetadataQuorum | BdopsError | None, tuple[Reassignment, ...] | BdopsError]:
        """Fetch the quorum and the reassignments from the active controller, through a broker."""
        first = self._brokers()[0]
        deadline = min(self.deadline, time.monotonic() + self._step_timeout_s(CONTROLLER_S))
        try:
            connection = connect_instance(first, deadline)
        except BdopsError as e:
            return e, e
        try:
            if connection.by_zookeeper and not any("controller" in i.roles for i in self.deployment.instances):
                return self._zookeeper_controller(connection, deadline)
            if self.kept_back:
                return self._service_controller(connection, deadline)
            quorum = queries.describe_quorum(connection, deadline)
            return quorum, queries.reassignments(connection, deadline)
        except BdopsError as e:
            return self._query_controllers(e)
        finally:
            connection.close()

    def _zookeeper_controller(
        self, connection: Connection, deadline: float
    ) -> tuple[MetadataQuorum, tuple[Reassignment, ...] | BdopsError]:
        """Find the controller broker, and fetch its reassignments (Kafka 2.4 or later)."""
        quorum = queries.zookeeper_controller(connection, deadline)
        controllers = [self.connections[name] for name, n in self.broker_ids.items() if n == quorum.leader_id]
        if not controllers:
            return quorum, Unreachable("the controller broker is unreachable")
        try:
            return quorum, queries.reassignments(controllers[0], deadline)
        except BdopsError as e:
            return quorum, e

    def _service_controller(
        self, connection: Connection, deadline: float
    ) -> tuple[BdopsError, tuple[Reassignment, ...] | BdopsError]:
        """Fetch the reassignments from a managed service, which does not expose its controllers."""
        no_quorum = Unsupported("the service does not report its controllers")
        try:
            return no_quorum, queries.reassignments(connection, deadline)
        except BdopsError as e:
            return no_quorum, e

    def _query_controllers(
        self, error: BdopsError
    ) -> tuple[MetadataQuorum | BdopsError, tuple[Reassignment, ...] | BdopsError]:
        """Query each controller directly. `leader_id` is None if some respond and none is the leader."""
        controllers = [i for i in self.deployment.instances if "controller" in i.roles]
        tasks = {i.name: partial(_query_controller, i, self.deadline) for i in controllers}
        results = read_all(tasks, timeout_s=self._remaining_s() * 0.9)
        leading = [result for result in results.values.values() if result is not None]
        if leading:
            return max(leading, key=lambda result: result[0].epoch or 0)
        return MetadataQuorum(leader_id=None) if results.values else error, error

    def _take_controller(self, result: Any, reason: str | None) -> None:
        if result is None:
            if reason:
                self.unread |= {name: reason for name in ("quorum", "reassignments") if name in self.wanted}
            return
        is_error = isinstance(result[0], BdopsError) and not self.kept_back
        prefix = "no active controller responded: " if is_error else ""
        for name, value in zip(("quorum", "reassignments"), result, strict=True):
            if isinstance(value, BdopsError):
                self.unread[name] = f"{prefix}{describe_error(value)}"
            else:
                self.fields[name] = value

    def _take_by_broker(self, field: str, values: Mapping[str, Any], errors: Mapping[str, str]) -> None:
        """Assemble a state field from the brokers' parts. It stays None if no broker responded."""
        parts = self._broker_parts(field, values, errors)
        ordered = [parts[broker] for broker in sorted(parts)]
        if not parts:
            self.unread[field] = "; ".join(error for key, error in self.unread.items() if key.startswith(f"{field}/"))
        elif field == "broker_configs":
            default = values.get("broker_configs/")
            self.fields[field] = {str(n): c for n, c in parts.items()} | ({"": default} if default is not None else {})
        elif field == "groups":
            self._take_groups(ordered)
        else:
            log_dirs = tuple(d for part in ordered for d in part)
            self.fields[field] = log_dirs if field == "volumes" else self._with_volume_sizes(log_dirs)

    def _broker_parts(self, field: str, values: Mapping[str, Any], errors: Mapping[str, str]) -> dict[int, Any]:
        """Return each broker's part of a state field, and record an error for every missing part."""
        parts = {}
        for instance in self.deployment.instances:
            if "broker" not in instance.roles:
                continue
            key = f"{field}/{instance.name}"
            if key in values:
                parts[self.broker_ids[instance.name]] = values[key]
            elif not (field == "groups" and self._is_fenced(instance.name)):
                # A fenced broker coordinates no groups, so nothing is missing.
                self.unread[key] = errors.get(key) or self._connection_error(instance.name)
        for broker in self.fields.get("brokers", ()):
            if not broker.fenced and broker.id not in self.broker_ids.values():
                self.unread[f"{field}/broker {broker.id}"] = "not queried, because it is not in the inventory"
        return parts

    def _take_groups(self, parts: list[Any]) -> None:
        self.fields["groups"] = tuple(sorted((g for groups, _, _ in parts for g in groups), key=lambda g: g.name))
        self.fields["_committed"] = {g: offsets for _, committed, _ in parts for g, offsets in committed.items()}
        self.unread |= {f"groups/{g}": error for _, _, errors in parts for g, error in errors.items()}

    def _with_volume_sizes(self, log_dirs: tuple[LogDir, ...]) -> tuple[LogDir, ...]:
        instances = {self.broker_ids[i.name]: i for i in self.deployment.instances if i.name in self.broker_ids}
        hosts = [i.host for i in self.deployment.instances]
        return with_sizes(log_dirs, instances, hosts=hosts, timeout_s=self._remaining_s() / 2)

    def _fetch_logs_if_empty(self) -> None:
        """Fetch the replicas on disk if the cluster looks empty, so that the gate can detect lost metadata."""
        topics = {t.name for t in self.fields.get("topics", ())}
        if (
            "volumes" not in self.wanted
            or "topics" not in self.fields
            or (OFFSETS_TOPIC in topics and topics - {*INTERNAL_TOPICS})
        ):
            return
        tasks = {
            name: partial(_log_dirs, self.connections[name], broker, self.deadline)
            for name, broker in self.broker_ids.items()
            if name in self.connections
        }
        results = read_all(tasks, timeout_s=self._remaining_s() / 2)
        if tasks and len(results.values) == len(tasks):
            self.fields["log_dirs"] = tuple(d for dirs in results.values.values() for d in dirs)
            self.wanted.add("log_dirs")

    def _fetch_largest_logs(self) -> None:
        if "largest_logs" not in self.wanted:
            return
        if missing := [name for name in ("log_dirs", "topics") if name not in self.fields]:
            self.unread["largest_logs"] = self.unread.get(missing[0], "not read")
            return
        try:
            self.fields["largest_logs"] = read_largest(
                self._connections_by_id(),
                self.fields["log_dirs"],
                self.fields["topics"],
                self.deadline,
                self._remaining_s() / 2,
            )
        except BdopsError as e:
            self.unread["largest_logs"] = describe_error(e)

    def _connections_by_id(self) -> dict[int, Connection]:
        return {n: self.connections[name] for name, n in self.broker_ids.items() if name in self.connections}

    def _sample(self) -> None:
        """Add this run's sample to the history, and put the window into the state."""
        committed = self.fields.pop("_committed", {})
        wanted = self.wanted.intersection(SAMPLED_FIELDS)
        if not wanted:
            return
        sampler = Sampler(self.deployment.cluster, self._connections_by_id(), self.fields, self.unread, self.deadline)
        if wanted == {"terms"}:
            sampler.recall_terms()
        else:
            sampler.sample(committed)

    def _from_any_broker(self, request: Callable[[Connection, float], T]) -> T:
        """Return the result from the first broker that responds. Raises the last error."""
        error: BdopsError | None = None
        overloaded = 0
        for instance in self._brokers():
            deadline = min(self.deadline, time.monotonic() + max(1.0, self._remaining_s() / 2))
            try:
                return request(self.connections[instance.name], deadline)
            except BdopsError as e:
                error = e
                overloaded += isinstance(e, NoResponse | Throttled)
                if overloaded == MAX_OVERLOADED:
                    break
        assert error is not None
        raise error

    def _brokers(self) -> list[Instance]:
        """Return the connected brokers."""
        return [i for i in self.deployment.instances if "broker" in i.roles and i.name in self.connections]

    def _is_fenced(self, name: str) -> bool:
        return any(b.fenced and b.id == self.broker_ids.get(name) for b in self.fields.get("brokers", ()))

    def _connection_error(self, name: str) -> str:
        for server in self.fields["servers"]:
            if server.name == name and server.error:
                return str(server.error)
        return "cannot identify this broker: set node_id in the inventory"

    def _fetch_quorum_only(self) -> None:
        """Query the controllers directly, for when no broker responds."""
        if "quorum" in self.wanted and self.connections:
            self.unread.pop("quorum", None)
            self._take_controller(self._query_controllers(Unreachable("no broker responds")), None)

    def _note_unreachable(self) -> None:
        errors = [s.error for s in self.fields["servers"] if s.error]
        reason = f"cannot query any broker: {errors[0]}" if errors else "the inventory has no broker"
        if len(errors) > 1:
            reason += f" (and {len(errors) - 1} more)"
        self.unread |= dict.fromkeys(sorted(self.wanted - {"servers", "logs"}), reason)

    def _step_timeout_s(self, usual_s: float) -> float:
        """Return the time for a step that may hang. It grows with the timeout, and leaves half for later steps."""
        left_s = self._remaining_s()
        return min(max(usual_s, left_s / 5), left_s / 2)

    def _remaining_s(self) -> float:
        return max(0.0, self.deadline - time.monotonic())


def connect_instance(instance: Instance, deadline: float, controller: bool = False) -> Connection:
    """Connect to a server's broker or controller listener with the inventory's security settings."""
    settings = instance.settings
    port = settings.controller_port if controller else settings.port
    security: Security = (settings.controller_security if controller else None) or settings.security
    return connect(Endpoint(instance.name, instance.host.address, port), security, deadline=deadline)


def _responding_server(name: str, connection: Connection) -> Server:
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


def _try_connect(instance: Instance, deadline: float) -> Connection | BdopsError:
    """Return the connection, or the error as a value so that its code is kept."""
    try:
        return connect_instance(instance, deadline, controller="broker" not in instance.roles)
    except BdopsError as e:
        return e


def _query_controller(instance: Instance, deadline: float) -> tuple[MetadataQuorum, tuple[Reassignment, ...]] | None:
    """Fetch the quorum and the reassignments, or return None if this controller is not active."""
    connection = connect_instance(instance, deadline, controller=True)
    try:
        quorum = queries.describe_quorum(connection, deadline)
        return (quorum, queries.reassignments(connection, deadline)) if quorum else None
    finally:
        connection.close()


def _default_configs(connection: Connection, deadline: float) -> dict[str, str]:
    return queries.broker_configs(connection, None, deadline)


def _broker_configs(connection: Connection, broker: int, deadline: float) -> dict[str, str]:
    return queries.broker_configs(connection, broker, deadline)


def _log_dirs(connection: Connection, broker: int, deadline: float) -> tuple[LogDir, ...]:
    return queries.describe_log_dirs(connection, broker, deadline)


def _volumes(connection: Connection, broker: int, deadline: float) -> tuple[LogDir, ...]:
    return queries.describe_log_dirs(connection, broker, deadline, with_replicas=False)


_BY_BROKER: Mapping[str, Callable[[Connection, int, float], Any]] = {
    "broker_configs": _broker_configs,
    "log_dirs": _log_dirs,
    "volumes": _volumes,
    "groups": fetch_groups,
}
"""The state fields to which each broker contributes its own part."""
