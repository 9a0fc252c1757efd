"""The Kafka component."""

from __future__ import annotations

from collections.abc import Mapping
from dataclasses import fields, replace
from typing import TYPE_CHECKING

from bdops.checks.pages import with_texts
from bdops.components.kafka.checks import CHECKS
from bdops.components.kafka.checks.causation import CAUSATION, silence
from bdops.components.kafka.client.permissions import missing_permission
from bdops.components.kafka.collect.endpoints import ENDPOINTS
from bdops.components.kafka.collect.server_settings import SUPPORT
from bdops.components.kafka.facts.cluster import instance_names
from bdops.components.kafka.gates.rules import RULES as OPERATION_RULES
from bdops.components.kafka.gates.stop import GATE_FIELDS, RULES, gate_facts
from bdops.components.kafka.log_lines import LOG_RULES
from bdops.components.kafka.operations.reassign.gate import RULES as MOVE_RULES
from bdops.components.kafka.settings import Settings
from bdops.components.kafka.state import KafkaState
from bdops.components.kafka.views.watch import CHANGE_TRACKING, LISTS
from bdops.core.model import Deployment, Instance
from bdops.plugin.component import Component
from bdops.plugin.discovery import Discoverer, Discovery
from bdops.plugin.driver import Driver
from bdops.plugin.server_settings import ROLLOUT_RULES
from bdops.server_settings.collect import with_server_settings
from bdops.server_settings.store import RULES as SETTING_RULES
from bdops.snapshots.status import read_snapshots

if TYPE_CHECKING:
    from bdops.transport.ssh.pool import SshPool


def serving(state: KafkaState) -> Mapping[str, bool | None]:
    """Return whether each server responds and, if it is a broker, is registered and unfenced. None means unknown."""
    responds = {s.name: s.error is None for s in state.servers or ()}
    names = instance_names(state)
    fenced = {names[b.id]: b.fenced for b in state.brokers or () if b.id in names}
    result: dict[str, bool | None] = {}
    for server in state.expected or ():
        if server.name not in responds:
            result[server.name] = None
        elif not responds[server.name] or "broker" not in server.roles:
            result[server.name] = responds[server.name]
        elif state.brokers is None:
            result[server.name] = None
        else:
            result[server.name] = not fenced.get(server.name, True)
    return result


def read_state(deployment: Deployment, *, timeout_s: float, readings: frozenset[str] | None = None) -> KafkaState:
    """Collect the cluster's state. The client library is imported here, so commands on saved states do not load it."""
    from bdops.components.kafka.collect.collector import read_state as read

    state = read(deployment, timeout_s=timeout_s, readings=readings)
    if readings is not None and "backups" not in readings:
        return state
    return replace(state, backups=read_snapshots(deployment, timeout_s=timeout_s))


def driver(deployment: Deployment, pool: SshPool) -> Driver[KafkaState]:
    from bdops.components.kafka.operations.driver import KafkaDriver

    return KafkaDriver(deployment, pool)


def discover(instance: Instance, timeout_s: float) -> Discovery:
    from bdops.components.kafka.collect.discovery import discover as discover_cluster

    return discover_cluster(instance, timeout_s)


def effective_settings(settings: Settings) -> object:
    """Return the effective settings, including those from a client properties file."""
    if settings.security.client_properties is None:
        return settings
    from bdops.components.kafka.client.properties import describe_security

    return {
        **{f.name: getattr(settings, f.name) for f in fields(settings)},
        "security": describe_security(settings.security),
    }


COMPONENT = Component(
    name="kafka",
    title="Kafka",
    state=KafkaState,
    checks=with_texts(CHECKS),
    causation=CAUSATION,
    silence=silence,
    depends_on=("zk",),
    read_state=with_server_settings(read_state, SUPPORT),
    server_settings=SUPPORT,
    serving=serving,
    gate=gate_facts,
    gate_rules={**ROLLOUT_RULES, **RULES, **MOVE_RULES, **OPERATION_RULES, **SETTING_RULES},
    gate_readings=GATE_FIELDS,
    driver=driver,
    messages=LOG_RULES,
    discoverer=Discoverer(ask=discover, port="port", role="broker"),
    endpoints=ENDPOINTS,
    lists=LISTS,
    changes=CHANGE_TRACKING,
    missing_permission=missing_permission,
    effective_settings=effective_settings,
)
