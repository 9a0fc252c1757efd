"""Elasticsearch's and OpenSearch's part in a rolling upgrade. There is no rollback, and nothing to finalize."""

from __future__ import annotations

from collections.abc import Collection, Iterator, Mapping, Sequence
from contextlib import suppress
from dataclasses import replace
from functools import cache, partial
from typing import TYPE_CHECKING, Any

from bdops.components.es.collect.server_settings import SUPPORT
from bdops.components.es.facts.mixed_versions import too_old_indices
from bdops.components.es.facts.nodes import node_versions, parse_version, serving
from bdops.components.es.facts.removed_settings import removed_settings
from bdops.components.es.facts.setting_keys import flat_key, is_archived
from bdops.components.es.operations import restart
from bdops.components.es.snapshots import planning
from bdops.components.es.state import EsState
from bdops.core.model import Deployment
from bdops.core.plan import Target
from bdops.core.server_settings import ServerSettings, SettingsFile
from bdops.core.timeouts import collection_timeout, request_timeout
from bdops.errors import BdopsError, StateUnknown
from bdops.server_settings.collect import read_settings
from bdops.snapshots.planning import RequestInfo
from bdops.upgrades.upgrader import READ_TIMEOUT_S, Concern, Conditions, Upgrade, Upgrader
from bdops.upgrades.versions import is_older

if TYPE_CHECKING:
    from bdops.components.es.operations.driver import EsDriver

_NO_SUCH_API = (400, 404, 405)

StartKeys = Mapping[str, Collection[str] | None]
"""The keys that each node's next start reads, by instance. None means unknown."""


class EsUpgrader(Upgrader[EsState]):
    """The upgrade of one cluster."""

    def __init__(self, driver: EsDriver, deployment: Deployment) -> None:
        super().__init__(driver)
        self._es = driver
        self._deployment = deployment

    def versions(self, state: EsState) -> Mapping[str, str | None]:
        up, versions = serving(state), node_versions(state)
        return {n.instance: versions.get(n.name) if up.get(n.instance) else None for n in state.expected or ()}

    def conditions(self, state: EsState, upgrade: Upgrade) -> Conditions:
        major = parse_version(upgrade.to)[0]
        old = [name for name, version in upgrade.versions.items() if version and parse_version(version)[0] < major]
        start_keys = cache(partial(self._start_keys, old))
        deprecations = cache(partial(self._migration, state, major, "deprecations"))

        def node_settings() -> Iterator[Concern]:
            yield from lost_node_settings(start_keys(), major)
            with suppress(BdopsError):  # ES_UPGRADE_DEPRECATIONS reports the error.
                yield from critical_deprecations(deprecations(), of_nodes=True)

        return {
            "ES_UPGRADE_SNAPSHOT": self._without_repository,
            "ES_UPGRADE_DEPRECATIONS": lambda: critical_deprecations(deprecations(), of_nodes=False),
            "ES_UPGRADE_SYSTEM_FEATURES": lambda: unmigrated(self._migration(state, major, "system_features")),
            "ES_UPGRADE_OLD_INDICES": lambda: old_indices(state, major) if old else (),
            "ES_UPGRADE_CLUSTER_SETTINGS": lambda: lost_cluster_settings(state, major),
            "ES_UPGRADE_NODE_SETTINGS": node_settings,
            "ES_UPGRADE_SECURITY_DEFAULT": lambda: implicit_security(start_keys()),
            "ES_UPGRADE_ORDER": lambda: out_of_order(state, upgrade, self.versions(state)),
        }

    def snapshot(self, state: EsState, name: str, destination: str | None, request: RequestInfo) -> Sequence[Target]:
        """The global state includes the system indices, without which a cluster cannot be rebuilt."""
        repository = self._es.open_repository(destination)
        return planning.create(repository, name.lower(), None, request, global_state=True, allow_partial=False).targets

    def restarts(self, state: EsState, upgrade: Upgrade) -> Sequence[Target]:
        """If the upgrade has already begun, a node that can take the missing replicas goes first among its peers."""
        first = restart.needed_next(state, upgrade.pending)
        targets = restart.targets(state, upgrade.pending, "restart")
        return [replace(target, rank=target.rank - 1) if target.name == first else target for target in targets]

    def _without_repository(self) -> Iterator[Concern]:
        registered = self._es.entry().get("_snapshot", timeout_s=request_timeout(READ_TIMEOUT_S))
        if all(r["type"] == "url" or r.get("settings", {}).get("readonly") == "true" for r in registered.values()):
            yield Concern(self._deployment.name, "no writable repository is registered")

    def _migration(self, state: EsState, major: int, api: str) -> Mapping[str, Any] | None:
        """Query the elected master. It reports on the major version after its own, so a new master gives None."""
        master = next((node for node in state.expected or () if node.name == state.master), None)
        version = node_versions(state).get(state.master or "")
        if master is None or version is None:
            raise StateUnknown("the elected master or its version is unknown")
        if parse_version(version)[0] >= major:
            return None
        node, path = self._es.node(master.instance), f"_migration/{api}"
        response = node.request("GET", path, timeout_s=request_timeout(READ_TIMEOUT_S))
        if response.status != 200 or not isinstance(response.body, dict):
            why = "this build has no such API" if response.status in _NO_SUCH_API else "the request failed"
            raise StateUnknown(f"GET /{path} returned HTTP {response.status}: {why}", where=node.where)
        return response.body

    def _start_keys(self, names: Collection[str]) -> StartKeys:
        instances = [instance for instance in self._deployment.instances if instance.name in names]
        if not instances:
            return {}
        timeout_s = collection_timeout(READ_TIMEOUT_S)
        servers, files = read_settings(SUPPORT, self._deployment, timeout_s, files=True, instances=instances)
        return {server.name: next_start_keys(server, file) for server, file in zip(servers, files or (), strict=True)}


def next_start_keys(server: ServerSettings, file: SettingsFile) -> Collection[str] | None:
    """Return the keys of the node's file, which may be ready for the new version, or else those that it has loaded."""
    if file.problem is None:
        return {*file.entries, *file.overridden}
    if server.error:
        return None
    return {key for key, setting in server.settings.items() if setting.kind == "file" or setting.started_with}


def out_of_order(state: EsState, upgrade: Upgrade, versions: Mapping[str, str | None]) -> Iterator[Concern]:
    """Yield the old nodes that a selector leaves out, although they should go before a selected one."""
    left_out = [name for name, v in versions.items() if name not in upgrade.versions and v and is_older(v, upgrade.to)]
    last = max((target.rank for target in restart.targets(state, upgrade.pending, "restart")), default=0)
    for target in restart.targets(state, left_out, "restart"):
        if target.rank < last:
            yield Concern(target.name, f"runs {versions[target.name]}, and is not selected")


def critical_deprecations(body: Mapping[str, Any] | None, *, of_nodes: bool) -> Iterator[Concern]:
    """Parse the nodes' section of `_migration/deprecations`, or the others. Each has a list, or lists by name."""
    if body is None:
        return
    if "cluster_settings" not in body:
        raise StateUnknown("the response of the deprecation API has an unknown format")
    for section, content in (item for item in body.items() if (item[0] == "node_settings") is of_nodes):
        for name, issues in (content if isinstance(content, dict) else {section: content}).items():
            for issue in issues if isinstance(issues, list) else ():
                if issue.get("level") == "critical":
                    yield Concern(name, ". ".join(filter(None, (issue.get("message"), issue.get("details")))))


def unmigrated(body: Mapping[str, Any] | None) -> Iterator[Concern]:
    """Parse `_migration/system_features`."""
    if body is not None and (status := body.get("migration_status")) != "NO_MIGRATION_NEEDED":
        features = [f for f in body.get("features", ()) if f.get("migration_status") != "NO_MIGRATION_NEEDED"]
        yield from (Concern(str(f.get("feature_name")), str(f.get("migration_status"))) for f in features)
        if not features:
            yield Concern("system features", f"the status is {status or 'not reported'}", unknown=True)


def old_indices(state: EsState, major: int) -> Iterator[Concern]:
    if state.indices is None:
        raise StateUnknown(f"the indices are unknown: {state.unread.get('indices', 'not read')}")
    yield from (Concern(index.name, f"created by {index.created_by}") for index in too_old_indices(state, major))
    yield from (Concern(i.name, "its version is unknown", unknown=True) for i in state.indices if not i.created_by)


def lost_cluster_settings(state: EsState, major: int) -> Iterator[Concern]:
    """Name each setting as `es settings set` does."""
    if state.settings is None:
        raise StateUnknown(f"the cluster settings are unknown: {state.unread.get('settings', 'not read')}")
    for level, keys in (("persistent", state.settings.persistent), ("transient", state.settings.transient)):
        yield from (Concern(flat_key(level, key), f"removed in {major}.0") for key in removed_settings(keys, major))
        yield from (Concern(flat_key(level, key), "archived already") for key in keys if is_archived(key))


def lost_node_settings(start_keys: StartKeys, major: int) -> Iterator[Concern]:
    for instance, keys in start_keys.items():
        if keys is None:
            yield Concern(instance, "its settings cannot be read", unknown=True)
        elif removed := removed_settings(keys, major):
            yield Concern(instance, ", ".join(removed))


def implicit_security(start_keys: StartKeys) -> Iterator[Concern]:
    for instance, keys in start_keys.items():
        if keys is None:
            yield Concern(instance, "its settings cannot be read", unknown=True)
        elif "xpack.security.enabled" not in keys:
            yield Concern(instance, "xpack.security.enabled is not set")
