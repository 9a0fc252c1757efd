"""Kafka's dynamic broker settings: the cluster-wide defaults, and each broker's own values."""

from __future__ import annotations

import re
import time
from collections.abc import Collection, Iterator, Mapping, Sequence
from dataclasses import replace
from functools import partial

from bdops.collect.parallel import read_all
from bdops.components.kafka.client import alter
from bdops.components.kafka.client.configs import BROKER, describe_node
from bdops.components.kafka.client.connection import Connection, Unsupported
from bdops.components.kafka.facts.configs import OTHER_UNITS, UNSET, ConfigEntry, Configs, base_key
from bdops.components.kafka.facts.retention import BROKER_DEFAULTS
from bdops.components.kafka.facts.throttles import BROKER_THROTTLES
from bdops.components.kafka.operations.settings import inherited
from bdops.components.kafka.operations.settings.steps import THREAD_POOLS, Nodes, pool_size, predict, split_into_steps
from bdops.components.kafka.operations.topics import file as topics_file
from bdops.components.kafka.snapshots.collect import Brokers, opened_brokers
from bdops.core.gate import Permission, Reason
from bdops.core.loss import Loss
from bdops.core.model import Deployment
from bdops.core.shell import quote
from bdops.core.timeouts import request_timeout
from bdops.errors import OperationFailed, Refused, Unreachable
from bdops.server_settings.changes import secret_refused
from bdops.server_settings.store import CLUSTER, Change, Levels, SettingStore, Values, unknown_key

TIMEOUT_S = 60.0
UNVERIFIED = "KAFKA_SETTINGS_UNVERIFIED"
_VALIDATION_ERRORS = {f"KAFKA_{code}" for code in (40, 42, 44)}
"""INVALID_CONFIG, INVALID_REQUEST and POLICY_VIOLATION."""
LOCKOUT = "KAFKA_SETTINGS_LOCKOUT"
_SECURITY_KEY = re.compile(r"(listener\.name\.[^.]+\.)?(ssl|sasl|principal)\.")
_LIMIT_KEY = re.compile(r"(listener\.name\.[^.]+\.)?max\.connection")
_ENDPOINT_KEYS = ("listeners", "advertised.listeners", "listener.security.protocol.map")


def new_deadline() -> float:
    return time.monotonic() + request_timeout(TIMEOUT_S)


def describe_brokers(brokers: Brokers, keys: Collection[str] | None = None) -> Nodes:
    """Return the settings of the connected brokers. Raises the first broker's error."""
    deadline = new_deadline()
    tasks = {c.endpoint.name: partial(describe_node, c, n, deadline, keys) for n, c in brokers.connections.items()}
    if not tasks:
        raise Unreachable("no broker can be identified", hint="Set node_id in the inventory.")
    results = read_all(tasks, timeout_s=deadline - time.monotonic()).values
    # A failed request is repeated, so that its error is raised with its type and hint.
    return {name: results[name] if name in results else task() for name, task in tasks.items()}


def connection_to(brokers: Brokers, instance: str) -> tuple[int, Connection]:
    """Return a broker's ID and connection. Only the broker itself accepts changes to its own settings."""
    for broker, connection in brokers.connections.items():
        if connection.endpoint.name == instance:
            return broker, connection
    raise Unreachable("the broker does not respond", where=instance, hint="bdops kafka status")


def unverified(brokers: Brokers) -> Iterator[Reason]:
    """Yield a reason if a cluster-wide change cannot be evaluated and read back on every broker."""
    if brokers.silent:
        yield Reason(
            rule=UNVERIFIED,
            verdict=Permission.REFUSE,
            objects=tuple(f"broker {broker}" for broker in brokers.silent),
            harm=f"the effect of the change there is unknown: {next(iter(brokers.silent.values()))}",
            acceptable=True,
        )


def lockouts(changes: Sequence[Change]) -> Iterator[Reason]:
    """Yield a reason for the changes that can reject clients, and then also the undo."""
    keys = {
        key
        for change in changes
        for key, value in change.values.items()
        if _SECURITY_KEY.match(key) or (_LIMIT_KEY.match(key) and _is_stricter(value, change.previous[key]))
    }
    if keys:
        harm = "the brokers may then reject clients, and bdops' own undo too"
        yield Reason(rule=LOCKOUT, verdict=Permission.REFUSE, objects=tuple(sorted(keys)), harm=harm, acceptable=True)


def _is_stricter(limit: str | None, previous: str | None) -> bool:
    new, old = pool_size(limit), pool_size(previous)
    return limit is not None and not (new and old and new >= old)


def dynamic_levels(nodes: Nodes) -> Levels:
    """Return the dynamic values, without secrets and throttles."""

    def level(configs: Configs, name: str) -> Values:
        entries = (
            (key, entry) for key, entry in configs.items() if not entry.sensitive and key not in BROKER_THROTTLES
        )
        return {key: value for key, entry in entries if (value := getattr(entry, name)) is not None}

    own = {name: level(configs, "own") for name, configs in nodes.items()}
    return {CLUSTER: level(next(iter(nodes.values())), "cluster"), **own}


def require_dynamic(configs: Configs, key: str) -> None:
    """Raise Refused unless a broker knows this key, and can change it while it runs."""
    if key in BROKER_THROTTLES:
        hint = "Use --throttle with a reassignment, or `bdops jobs throttle`. `bdops doctor --fix` removes throttles."
        raise Refused(f"{key} belongs to a reassignment; nothing was changed", hint=hint, code="SETTING_MANAGED")
    entry = configs.get(base_key(configs, key))
    if entry is None or not entry.known:
        topic_default = BROKER_DEFAULTS.get(key)
        raise unknown_key(key, [topic_default] if topic_default else [name for name, e in configs.items() if e.known])
    if entry.sensitive:
        raise secret_refused(key)
    if entry.read_only:
        dynamic = next((name for name, others in OTHER_UNITS.items() if key in others), None)
        advice = f"Set {dynamic} instead, or use" if dynamic else "Use"
        raise Refused(
            f"{key} is a static setting, which needs a restart; nothing was changed",
            hint=f"{advice} `bdops kafka settings rollout {quote(f'{key}=VALUE')}`.",
            code="SETTING_STATIC",
        )


def is_in_effect(entry: ConfigEntry, scope: str, value: str | None) -> bool:
    """Return whether a broker has stored a value, and runs with the result. It may store one that it cannot apply."""
    stored = entry.cluster if scope == CLUSTER else entry.own
    return topics_file.same_value(stored, value) and (
        entry.configured is None or topics_file.same_value(entry.value, entry.configured)
    )


class BrokerSettings(SettingStore):
    """The store of one cluster. Each call opens its own connections."""

    def __init__(self, deployment: Deployment) -> None:
        self._deployment = deployment
        self._responded: Collection[str] = ()
        """The brokers that responded before the last write. One that the change has killed must not be skipped."""

    def read(self) -> Levels:
        with opened_brokers(self._deployment, TIMEOUT_S) as brokers:
            return dynamic_levels(describe_brokers(brokers))

    def require_known(self, keys: Collection[str]) -> None:
        with opened_brokers(self._deployment, TIMEOUT_S) as brokers:
            nodes = describe_brokers(brokers)
        for key in sorted(keys):
            for configs in nodes.values():
                require_dynamic(configs, key)

    def prepare(self, changes: Sequence[Change]) -> Sequence[Change]:
        keys = {key for change in changes for key in change.values}
        if endpoint_key := next((key for key in _ENDPOINT_KEYS if key in keys), None):
            raise Refused(
                f"a change of {endpoint_key} can cut off clients and bdops itself, with no undo; nothing was changed",
                hint="Change it in server.properties, then run `bdops kafka restart --only stale`.",
                code="SETTING_MANAGED",
            )
        with opened_brokers(self._deployment, TIMEOUT_S) as brokers:
            nodes = describe_brokers(brokers, {*keys, *(name for key in keys for name in OTHER_UNITS.get(key, ()))})
            steps = list(split_into_steps(nodes, changes))
            resized: set[str] = set()
            for step in steps:
                # A pool's later sizes are valid only after the earlier steps.
                values = {k: v for k, v in step.values.items() if k not in resized or not (v is None or pool_size(v))}
                resized |= THREAD_POOLS.intersection(step.values)
                _validate(brokers, replace(step, values=values))
        return steps

    def write(self, change: Change) -> None:
        with opened_brokers(self._deployment, TIMEOUT_S) as brokers:
            self._responded = [connection.endpoint.name for connection in brokers.connections.values()]
            if change.scope == CLUSTER:
                brokers.any(lambda c, d: alter.set_configs(c, BROKER, "", change.values, d), new_deadline())
            else:
                broker, connection = connection_to(brokers, change.scope)
                alter.set_configs(connection, BROKER, str(broker), change.values, new_deadline())

    def unconfirmed(self, change: Change) -> Sequence[str]:
        with opened_brokers(self._deployment, TIMEOUT_S) as brokers:
            nodes = describe_brokers(brokers, change.values)
        return [
            name
            for name in (sorted({*self._responded, *nodes}) if change.scope == CLUSTER else [change.scope])
            if name not in nodes
            or not all(is_in_effect(nodes[name].get(key, UNSET), change.scope, v) for key, v in change.values.items())
        ]

    def obstacles(self, changes: Sequence[Change]) -> list[Reason]:
        with opened_brokers(self._deployment, TIMEOUT_S) as brokers:
            reasons = list(unverified(brokers)) if any(change.scope == CLUSTER for change in changes) else []
            return [*reasons, *lockouts(changes), *inherited.reasons(_harm(brokers, (), changes))]

    def losses(self, change: Change, earlier: Sequence[Change]) -> list[Loss]:
        if inherited.RISKY_KEYS.isdisjoint(change.values):
            return []
        with opened_brokers(self._deployment, TIMEOUT_S) as brokers:
            return list(inherited.losses(_harm(brokers, earlier, [change], change.planned_at_ms), counted=True))

    def parse_value(self, key: str, value: str | list[str]) -> str:
        return topics_file.parse_value(key, super().parse_value(key, value)) or ""

    def format_value(self, key: str, value: str) -> str:
        return topics_file.format_value(key, value)

    def is_same(self, key: str, first: str | None, other: str | None) -> bool:
        return topics_file.same_value(first, other)


def _harm(
    brokers: Brokers, earlier: Sequence[Change], changes: Sequence[Change], planned_at_ms: int | None = None
) -> Mapping[str, inherited.Harm]:
    if all(inherited.RISKY_KEYS.isdisjoint(change.values) for change in changes):
        return {}
    before = predict(describe_brokers(brokers, inherited.RISKY_KEYS), earlier)
    return inherited.measure_harm(
        brokers, before, predict(before, changes), new_deadline(), planned_at_ms=planned_at_ms
    )


def _validate(brokers: Brokers, change: Change) -> None:
    """Let each affected broker validate a change, because the result depends on its other settings."""
    is_default = change.scope == CLUSTER
    targets = brokers.connections.items() if is_default else [connection_to(brokers, change.scope)]
    for broker, connection in targets if change.values else ():
        name = "" if is_default else str(broker)
        try:
            alter.set_configs(connection, BROKER, name, change.values, new_deadline(), validate_only=True)
        except Unsupported as e:
            hint = "Changing a setting needs Kafka 2.3 or newer."
            raise Refused(e.message, hint=hint, where=e.where, code="UNSUPPORTED_BY_SERVER") from None
        except OperationFailed as e:
            if e.code not in _VALIDATION_ERRORS:
                raise
            raise Refused(
                f"Kafka would refuse to {e.message.removesuffix('.')}; nothing was changed",
                where=connection.endpoint.name,
                hint="Correct the value. Some keys can be set only with --on, and others only without it.",
                code="SETTING_INVALID",
            ) from None
