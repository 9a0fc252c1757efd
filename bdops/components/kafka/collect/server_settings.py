"""Kafka's part in `bdops kafka settings`, its checks and `rollout`. The client library is imported only when needed."""

from __future__ import annotations

import re
from collections.abc import Mapping, Sequence
from decimal import Decimal

from bdops.components.kafka.facts.configs import OTHER_UNITS, ConfigEntry, Configs, deciding_key, resolve
from bdops.components.kafka.facts.throttles import BROKER_THROTTLES
from bdops.core.gate import Reason
from bdops.core.loss import Loss
from bdops.core.model import Deployment, Instance
from bdops.core.server_settings import Setting
from bdops.plugin.server_settings import FileLocation, Rollout, Running, SettingsSupport, trimmed

_FILE = "server.properties"
_COPIED_IDS = ("broker.id", "node.id")
"""Kafka copies the one that the file has to the other, and reports both as static."""
_NUMBER = re.compile(r"[+-]?[0-9]{1,40}(\.[0-9]{0,40})?([eE][+-]?[0-9]{1,3})?")
_PER_SERVER = (
    *_COPIED_IDS,
    "*client.id",
    "broker.rack",
    "process.roles",
    "*listeners",
    "listener.security.protocol.map",
    "*host.name",
    "port",
    "advertised.port",
    "*log.dir",
    "*log.dirs",
    "*ssl.keystore.location",
    "*ssl.truststore.location",
    *BROKER_THROTTLES,
)


def running_settings(configs: Configs) -> Running:
    """Convert a server's levels. A key in milliseconds also has the value that its other units result in."""
    settings = {key: _setting(key, entry) for key, entry in configs.items()}
    for key in OTHER_UNITS.keys() & configs.keys():
        if (name := deciding_key(configs, key)) != key:
            is_default = settings[name].kind == "default"
            kind, source = ("default", "default") if is_default else ("static", name)
            settings[key] = Setting(value=resolve(configs, key), kind=kind, source=source)  # type: ignore[arg-type]
    return settings


def _setting(key: str, entry: ConfigEntry) -> Setting:
    if entry.own is not None or entry.cluster is not None:
        source = "dynamic, cluster" if entry.own is None else "dynamic, broker"
        return Setting(
            value=entry.value, kind="dynamic", source=source, started_with=entry.static, secret=entry.sensitive
        )
    if entry.static is not None:
        kind = "static" if key in _COPIED_IDS else "file"
        return Setting(value=entry.static.strip(), kind=kind, source=_FILE, secret=entry.sensitive)  # type: ignore[arg-type]
    return Setting(value=entry.value, kind="default", source="default", secret=entry.sensitive)


def canonical(key: str, value: str) -> str:
    """Return one text for equal numbers, and for cleanup policies in any order."""
    value = trimmed(key, value)
    if _NUMBER.fullmatch(value) and not key.endswith("version"):
        return str(Decimal(value).normalize())
    return ",".join(sorted(value.split(","))) if key == "log.cleanup.policy" else value


def _read_running(
    deployment: Deployment, instances: Sequence[Instance], timeout_s: float
) -> Mapping[str, Running | str]:
    from bdops.components.kafka.collect.node_configs import read_configs

    results = read_configs(instances, timeout_s)
    return {name: result if isinstance(result, str) else running_settings(result) for name, result in results.items()}


def _refusals(rollout: Rollout) -> list[Reason]:
    from bdops.components.kafka.operations.settings.rollout import refusals

    return refusals(rollout)


def _losses(rollout: Rollout) -> list[Loss]:
    from bdops.components.kafka.operations.settings.rollout import losses

    return losses(rollout)


def _known_keys(rollout: Rollout) -> list[str]:
    from bdops.components.kafka.operations.settings.rollout import listener_keys

    return listener_keys(rollout)


SUPPORT = SettingsSupport(
    read_running=_read_running,
    file=FileLocation(name=_FILE, format="properties", markers=lambda instance: ("kafka.Kafka",)),
    reports_every_key=True,
    per_server=_PER_SERVER,
    canonical=canonical,
    # Brokers need the same settings whether or not they are controllers too.
    role=lambda instance, running: "broker" if "broker" in instance.roles else "controller",
    outranked_by={
        name: (key, *list(others)[:at]) for key, others in OTHER_UNITS.items() for at, name in enumerate(others)
    },
    known_keys=_known_keys,
    refusals=_refusals,
    losses=_losses,
)
