"""A server's settings at each of Kafka's levels, and the value that results from them (KIP-226)."""

from __future__ import annotations

from collections.abc import Mapping
from dataclasses import dataclass, replace
from typing import Any, Literal, NamedTuple

Level = Literal["own", "cluster", "static"]

OTHER_UNITS = {
    "log.retention.ms": {"log.retention.minutes": 60_000, "log.retention.hours": 3_600_000},
    "log.roll.ms": {"log.roll.hours": 3_600_000},
    "log.roll.jitter.ms": {"log.roll.jitter.hours": 3_600_000},
}
"""The keys that apply, in this order, while the one in milliseconds is not set. Each has its unit in milliseconds."""

LISTENER_KEYS = ("listeners", "listener.security.protocol.map", "controller.listener.names")
_LISTENER_PREFIX = "listener.name."


@dataclass(frozen=True, slots=True, kw_only=True)
class ConfigEntry:
    """One key as a server describes it. `value` is the one in use. A `sensitive` key has "" at each level that is set.

    The levels outrank each other in this order: `own` (dynamic, for this server), `cluster` (dynamic, for all),
    `static` (server.properties) and `default`. A key that Kafka does not know is `sensitive` and not `known`.
    """

    value: str | None = None
    own: str | None = None
    cluster: str | None = None
    static: str | None = None
    default: str | None = None
    read_only: bool = False
    sensitive: bool = False
    known: bool = True

    @property
    def configured(self) -> str | None:
        """The value of the highest level that has one."""
        return next((value for value in (self.own, self.cluster, self.static, self.default) if value is not None), None)


Configs = Mapping[str, ConfigEntry]
UNSET = ConfigEntry()


def deciding_key(configs: Configs, key: str) -> str:
    """Return the key that determines a setting: the key itself, or the same setting in another unit."""
    candidates = (key, *OTHER_UNITS.get(key, ()))
    return next((name for name in candidates if configs.get(name, UNSET).configured is not None), key)


def resolve(configs: Configs, key: str) -> str | None:
    """Return the value that a key's levels and other units result in."""
    name = deciding_key(configs, key)
    value = configs.get(name, UNSET).configured
    if value is None or name == key:
        return value and value.strip()
    try:
        return str(max(-1, int(value) * OTHER_UNITS[key][name]))
    except ValueError:
        return None


def with_values(configs: Configs, level: Level, values: Mapping[str, str | None]) -> Configs:
    """Return the settings with other values at one level. None removes a value."""
    result = dict(configs)
    for key, value in values.items():
        changes: dict[str, Any] = {level: value}
        entry = replace(configs.get(key, UNSET), **changes)
        result[key] = replace(entry, value=entry.configured)
    return result


class Listener(NamedTuple):
    """An entry of `listeners`. `host` is the address that it binds, and may be empty."""

    name: str
    host: str
    port: int
    uses_tls: bool
    is_controller: bool

    def key(self, base: str) -> str:
        """Return the name of a setting for this listener only."""
        return f"{_LISTENER_PREFIX}{self.name.lower()}.{base}"


def listeners(configs: Configs) -> list[Listener]:
    """Return a server's listeners, from the values of LISTENER_KEYS."""
    bound, protocols, controllers = (
        [item.strip() for item in (configs.get(key, UNSET).value or "").split(",")] for key in LISTENER_KEYS
    )
    by_name = {name.strip(): protocol for name, _, protocol in (item.upper().partition(":") for item in protocols)}
    result = []
    for item in bound:
        name, _, address = item.partition("://")
        host, _, port = address.rpartition(":")
        if port.isdecimal():
            name = name.upper()
            uses_tls = by_name.get(name, name).endswith("SSL")
            result.append(Listener(name, host.strip("[]"), int(port), uses_tls, name in map(str.upper, controllers)))
    return result


def base_key(configs: Configs, key: str) -> str:
    """Return a key without the prefix of one of the server's listeners."""
    prefixes = (listener.key("") for listener in listeners(configs))
    return next((key.removeprefix(prefix) for prefix in prefixes if key.startswith(prefix)), key)
