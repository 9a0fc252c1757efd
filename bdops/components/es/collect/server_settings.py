"""Reads each node's running settings: those that it started with, and the cluster settings that outrank them."""

from __future__ import annotations

import posixpath
from collections.abc import Collection, Mapping, Sequence
from contextlib import closing
from functools import partial
from typing import TYPE_CHECKING, Any

from bdops.components.es.facts import setting_keys
from bdops.core.gate import Reason
from bdops.core.model import Deployment, Instance
from bdops.core.server_settings import Setting
from bdops.errors import StateUnknown
from bdops.plugin.server_settings import FileLocation, Rollout, Running, SettingsSupport, trimmed
from bdops.server_settings.collect import each_server
from bdops.server_settings.keys import any_of

if TYPE_CHECKING:  # Checks of a saved state do not need the HTTP client.
    from bdops.components.es.client.http import Node

Levels = Mapping[str, Mapping[str, Any]]
"""A response of `_cluster/settings`, with flat keys."""

_LEGACY_ROLES = ("node.master", "node.data", "node.ingest")
_FLAT = {"flat_settings": "true"}


def node_settings(node: Node, timeout_s: float) -> Mapping[str, Any]:
    """Return the flat settings that a node started with."""
    body = node.get("_nodes/_local/settings", {**_FLAT, "filter_path": "nodes.*.settings"}, timeout_s=timeout_s)
    settings = next((info.get("settings") for info in body.get("nodes", {}).values()), None)
    if not isinstance(settings, dict):
        raise StateUnknown("the node does not report its settings", where=node.where)
    return settings


def local_cluster_settings(node: Node, timeout_s: float, *, defaults: bool = False) -> Levels:
    """Return the cluster settings that this node has applied, without a request to the master."""
    params = {**_FLAT, "local": "true", "include_defaults": str(defaults).lower()}
    levels: Levels = node.get("_cluster/settings", params, timeout_s=timeout_s)
    return levels


def running_settings(started: Mapping[str, Any], levels: Levels) -> Running:
    """Combine a node's own settings with the cluster's. A transient value outranks a persistent one."""
    result = {
        key: Setting(value=_text(v), kind="default", source="default") for key, v in levels.get("defaults", {}).items()
    }
    result |= {key: _started_with(key, _text(value)) for key, value in started.items()}
    for level in ("persistent", "transient"):
        for key, value in levels.get(level, {}).items():
            hidden = _text(started[key]) if key in started else None
            result[key] = Setting(value=_text(value), kind="dynamic", source=level, started_with=hidden)
    return result


def _started_with(key: str, value: str) -> Setting:
    if any_of(setting_keys.ADDED_BY_SERVER)(key):
        return Setting(value=value, kind="default", source="default")
    is_sure = not any_of(setting_keys.MAYBE_NOT_FROM_FILE)(key)
    return Setting(value=value, kind="file" if is_sure else "static", source="node")


def _text(value: Any) -> str:
    return ",".join(map(str, value)) if isinstance(value, list) else "" if value is None else str(value)


def _read_running(
    deployment: Deployment, instances: Sequence[Instance], timeout_s: float, *, defaults: bool = False
) -> Mapping[str, Running | str]:
    """All nodes get the first response's cluster settings, so that a change between two requests is no difference."""
    from bdops.components.es.client.http import Node

    first: dict[str, Levels] = {}

    def read(instance: Instance, timeout_s: float) -> Running:
        with closing(Node(instance)) as node:
            started = node_settings(node, timeout_s / 2)
            own = local_cluster_settings(node, timeout_s / 2, defaults=defaults)
            # A node that has not joined has no cluster settings yet.
            levels = first.setdefault("levels", own) if own.get("persistent") or own.get("transient") else own
            return running_settings(started, {**levels, "defaults": own.get("defaults", {})})

    return each_server(read)(deployment, instances, timeout_s)


def _canonical(key: str, value: str) -> str:
    """A node reports its paths normalized."""
    value = trimmed(key, value)
    return ",".join(map(posixpath.normpath, value.split(","))) if key.startswith("path.") else value


def _role(instance: Instance, running: Running) -> str:
    """Return the node's own roles, because the inventory may list all tiers as `data`."""
    listed = running.get("node.roles")
    if listed and listed.kind != "default":
        return "+".join(sorted(trimmed("", listed.value or "coordinating").split(",")))
    without = [f"no {key}" for key in _LEGACY_ROLES if key in running and running[key].value == "false"]
    return "+".join((*sorted(instance.roles), *without))


def _known_keys(rollout: Rollout) -> Collection[str]:
    results = _read_running(rollout.deployment, rollout.instances[:3], rollout.timeout_s, defaults=True)
    reported = [running for running in results.values() if not isinstance(running, str)]
    if not reported:
        raise StateUnknown(f"no node lists its settings: {next(iter(results.values()), 'none is selected')}")
    return {*setting_keys.WITH_OWN_NAMES, *(key for running in reported for key in running)}


def _refusals(rollout: Rollout) -> Sequence[Reason]:
    from bdops.components.es.collect.collector import read_state
    from bdops.components.es.facts.setting_risks import STATE_FIELDS, file_risks

    state = read_state(rollout.deployment, timeout_s=rollout.timeout_s, readings=STATE_FIELDS)
    return tuple(file_risks(state, rollout.changes))


SUPPORT = SettingsSupport(
    read_running=_read_running,
    file=FileLocation(
        name="elasticsearch.yml",
        format="yaml",
        markers=lambda instance: ("-Des.path.conf=", "-Dopensearch.path.conf=/opensearch.yml"),
    ),
    read_with_defaults=partial(_read_running, defaults=True),
    reports_every_key=True,
    per_server=setting_keys.PER_NODE,
    secrets=setting_keys.FILTERED,
    canonical=_canonical,
    role=_role,
    known_keys=_known_keys,
    refusals=_refusals,
)
