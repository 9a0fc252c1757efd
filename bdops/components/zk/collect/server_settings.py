"""Reads the settings that a ZooKeeper server runs with.

The `conf` command reports a dozen keys and the members, and the AdminServer's `configuration` fewer. A key that
QuorumPeerConfig does not know becomes a Java property, which the AdminServer's `system_properties` reports. The rest,
such as `autopurge.purgeInterval`, is reported nowhere.
"""

from __future__ import annotations

import posixpath
import re
import time
from collections.abc import Iterator, Mapping, Sequence
from contextlib import suppress
from typing import Any

from bdops.components.zk.client import four_letter
from bdops.components.zk.client.wire import tls_context
from bdops.components.zk.collect.collector import admin_server
from bdops.components.zk.collect.zoo_cfg import PARSED_KEYS, PROPERTY_KEYS, replacement_key
from bdops.components.zk.settings import Settings
from bdops.core.gate import Permission, Reason
from bdops.core.model import Deployment, Instance
from bdops.core.server_settings import UNSET, Setting
from bdops.errors import BdopsError
from bdops.plugin.server_settings import FileLocation, Rollout, Running, SettingsSupport, trimmed
from bdops.server_settings.collect import each_server
from bdops.server_settings.keys import any_of

_MAIN_CLASSES = ("org.apache.zookeeper.server.quorum.QuorumPeerMain", "org.apache.zookeeper.server.ZooKeeperServerMain")

_ADMIN_NAMES = {
    "client_port": "clientPort",
    "data_dir": "dataDir",
    "data_log_dir": "dataLogDir",
    "tick_time": "tickTime",
    "max_client_cnxns": "maxClientCnxns",
    "min_session_timeout": "minSessionTimeout",
    "max_session_timeout": "maxSessionTimeout",
    "client_port_listen_backlog": "clientPortListenBacklog",
}
_CONF_KEYS = {*_ADMIN_NAMES.values(), "secureClientPort", "initLimit", "syncLimit", "electionAlg"}
_DEFAULTS = {"tickTime": "3000", "maxClientCnxns": "60", "clientPortListenBacklog": "-1", "secureClientPort": "-1"}
_MEMBER_KEYS = ("server.*", "group.*", "weight.*", "dynamicConfigFile")
_PREFIX = "zookeeper."
_LAUNCHER_PROPERTIES = ("log.", "root.logger", "jmx.", "console.", "auditlog.", "tracelog.")
"""Properties that the start scripts set for logging and JMX."""

_PROPERTY = "Java property"


def _read_server(instance: Instance, timeout_s: float) -> Running:
    """Query both interfaces. Raises BdopsError if neither responds."""
    settings: Settings = instance.settings
    end = time.monotonic() + timeout_s
    tls = tls_context(settings.tls) if settings.tls else None
    values: dict[str, str] = {}
    properties: dict[str, Setting] = {}
    errors: list[BdopsError] = []
    if settings.admin_port is not None:
        try:
            with admin_server(instance, settings.admin_port, tls, timeout_s=timeout_s / 2) as admin:
                values = admin_values(admin.ask("configuration"))
                with suppress(BdopsError):
                    properties = property_settings(admin.ask("system_properties"))
        except BdopsError as e:
            errors.append(e)
    if settings.four_letter_words or not values:
        address = (instance.host.address, settings.client_port)
        try:
            text = four_letter.send_command("conf", address, timeout_s=max(0.01, end - time.monotonic()), tls=tls)
            four_letter.expect(text, "clientPort", word="conf", where=f"{address[0]}:{address[1]}")
            values |= conf_values(text)
        except BdopsError as e:
            errors.append(e)
    if not values and errors:
        raise errors[-1]
    return properties | reported_settings(values)


def admin_values(configuration: Mapping[str, Any]) -> dict[str, str]:
    """Return the AdminServer's `configuration` under the keys of zoo.cfg."""
    return {key: str(configuration[name]) for name, key in _ADMIN_NAMES.items() if name in configuration}


def conf_values(text: str) -> dict[str, str]:
    """Return the lines of `conf` that are keys of zoo.cfg. It also prints sizes and the server's ID."""
    pairs = (line.strip().partition("=") for line in text.splitlines())
    return {key: value for key, _, value in pairs if key in _CONF_KEYS or any_of(_MEMBER_KEYS)(key)}


def reported_settings(values: Mapping[str, str]) -> dict[str, Setting]:
    """ZooKeeper does not report where a value comes from, so one that equals the default counts as the default."""
    values = {key: value.removesuffix("/version-2") if "Dir" in key else value for key, value in values.items()}
    defaults = {**_DEFAULTS, "electionAlg": "3", "dataLogDir": values.get("dataDir", "")}
    if (tick := values.get("tickTime", "")).isdigit():
        defaults |= {"minSessionTimeout": str(2 * int(tick)), "maxSessionTimeout": str(20 * int(tick))}

    def setting(key: str, value: str) -> Setting:
        if defaults.get(key) == value:
            return Setting(value=value, kind="default", source="default")
        # The members and the client ports may come from the dynamic configuration file.
        if key.endswith("Port") or any_of(_MEMBER_KEYS)(key):
            return Setting(value=value, kind="static", source="static")
        return Setting(value=value, kind="file", source="zoo.cfg")

    return {key: setting(key, value) for key, value in values.items()}


def property_settings(properties: Mapping[str, Any]) -> dict[str, Setting]:
    """Return the Java properties that zoo.cfg or a `-D` option has set, under the keys of zoo.cfg."""
    values = {name.removeprefix(_PREFIX): value for name, value in properties.items() if name.startswith(_PREFIX)}
    settings = {
        key: Setting(value=str(value), kind="static", source=_PROPERTY)
        for key, value in values.items()
        if not key.startswith(_LAUNCHER_PROPERTIES) and key not in PARSED_KEYS
    }
    return dict.fromkeys(PROPERTY_KEYS, UNSET) | settings


def read_running(
    deployment: Deployment, instances: Sequence[Instance], timeout_s: float
) -> Mapping[str, Running | str]:
    """Read the servers. One that reports its Java properties has none of those that only the others report."""
    results = dict(each_server(_read_server)(deployment, instances, timeout_s))
    complete = {name: r for name, r in results.items() if not isinstance(r, str) and PROPERTY_KEYS[0] in r}
    absent = {key: UNSET for running in complete.values() for key, s in running.items() if s.source == _PROPERTY}
    return results | {name: {**absent, **running} for name, running in complete.items()}


def canonical(key: str, value: str) -> str:
    """`conf` completes a member's line with its role and client address, and a directory has no final slash."""
    if key.startswith("server."):
        return re.sub(r"(?::participant)?(?:;.*)?$", "", value, count=1)
    return posixpath.normpath(value) if key in ("dataDir", "dataLogDir") else trimmed(key, value)


def _refusals(rollout: Rollout) -> Iterator[Reason]:
    for key, value in rollout.changes.items():
        if any_of(_MEMBER_KEYS)(key):
            harm = "a restart with other members can split the ensemble; use `bdops zk members`"
        elif value is not None and (replacement := replacement_key(key)):
            harm = f"ZooKeeper ignores this key in zoo.cfg; use {replacement}"
        else:
            continue
        yield Reason(rule="ZK_SETTING_REFUSED", verdict=Permission.REFUSE, objects=(key,), harm=harm)


RULES = {"ZK_SETTING_REFUSED": "a rollout would change the members, or set a key that has no effect in zoo.cfg"}

SUPPORT = SettingsSupport(
    read_running=read_running,
    file=FileLocation(
        name="zoo.cfg", format="properties", markers=lambda instance: _MAIN_CLASSES, written_with="dynamicConfigFile"
    ),
    per_server=(*_MEMBER_KEYS, "data*Dir", "*Port", "*Address", "*.location", "*Path", "peerType", "*.httpHost"),
    secrets=("*.superDigest", "*.key"),
    canonical=canonical,
    known_keys=lambda rollout: (*PARSED_KEYS, *PROPERTY_KEYS, "authProvider.*", "metricsProvider.*"),
    refusals=_refusals,
)
