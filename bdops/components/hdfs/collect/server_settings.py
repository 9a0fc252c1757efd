"""Read the settings that HDFS servers run with from their /conf pages. A failover controller has no web server."""

from __future__ import annotations

import re
from collections.abc import Iterable, Iterator
from functools import lru_cache

from bdops.core.gate import Permission, Reason
from bdops.core.model import Deployment, Instance
from bdops.core.server_settings import Kind, Setting
from bdops.core.timeouts import request_timeout
from bdops.plugin.server_settings import FileLocation, Rollout, Running, SettingsSupport, trimmed
from bdops.server_settings.collect import each_server
from bdops.server_settings.keys import any_of
from bdops.transport.hadoop import connections
from bdops.transport.hadoop.http import Property

SITE_FILE = "hdfs-site.xml"
CONF_S = 5.0
MAIN_CLASSES = {
    "namenode": "org.apache.hadoop.hdfs.server.namenode.NameNode",
    "zkfc": "org.apache.hadoop.hdfs.tools.DFSZKFailoverController",
    "journalnode": "org.apache.hadoop.hdfs.qjournal.server.JournalNode",
    "datanode": "org.apache.hadoop.hdfs.server.datanode.DataNode",
}
RULES = {"HDFS_SETTING_REFUSED": "a rollout would write a key of core-site.xml into hdfs-site.xml"}

_REDACTED = ("<redacted>", "******")
"""/conf shows these for the keys in hadoop.security.sensitive-config-keys."""
_INTERNAL = ("rpc.engine.", "mapreduce.client.genericoptionsparser.")
"""A server adds these keys as it goes, such as at its first call of a protocol."""
_PER_SERVER = (
    "*address",
    "*bind-host",
    "*.hostname",
    "*.principal",
    "*.keytab",
    "*.file",
    "*.file.name",
    "*.path",
    "*.startup",
    "dfs.datanode.data.dir",
    "dfs.datanode.du.reserved*",
    "dfs.datanode.failed.volumes.tolerated",
    "dfs.ha.namenode.id",
    "dfs.hosts",
    "dfs.hosts.exclude",
    "dfs.journalnode.edits.dir*",
    "dfs.namenode.checkpoint.*dir",
    "dfs.namenode.edits.dir*",
    "dfs.namenode.name.dir*",
    "fs.defaultFS",
    "hadoop.tmp.dir",
)
"""A NameNode replaces fs.defaultFS with its own address. Reserved space and tolerated failures depend on the disks."""

_OTHER_ROLES = {
    "namenode": ("dfs.datanode.*", "dfs.journalnode.*"),
    "zkfc": ("dfs.datanode.*", "dfs.journalnode.*", "dfs.namenode.*"),
    "journalnode": ("dfs.datanode.*", "dfs.namenode.*"),
    "datanode": ("dfs.namenode.*", "dfs.journalnode.*"),
}
_OF_ALL_ROLES = ("dfs.namenode.*address*", "*.kerberos.*")
_BORROWED = {
    "namenode": (
        "dfs.datanode.peer.stats.enabled",
        "dfs.datanode.outliers.*",
        "dfs.datanode.fileio.profiling.*",
        "dfs.datanode.max.*.to.report",
    ),
    "zkfc": ("dfs.namenode.keytab.file",),
    "journalnode": ("dfs.namenode.shared.edits.dir*",),
    "datanode": (),
}
"""The keys with another role's prefix that a role reads too."""
_BOUND_ADDRESS = re.compile(r"dfs\.(name|journal)node\.(https?|rpc|servicerpc|lifeline\.rpc)-address")
"""A server replaces the host in these with the one that it has bound."""


def uses(instance: Instance, key: str) -> bool:
    """Return whether a server reads a key. The servers of a host share one file, and each reports all its keys."""
    return any(
        not any_of(_OTHER_ROLES[role])(key) or any_of(_OF_ALL_ROLES)(key) or any_of(_BORROWED[role])(key)
        for role in instance.roles
    )


def has_web_server(instance: Instance) -> bool:
    return "zkfc" not in instance.roles


def sample(deployment: Deployment) -> list[Instance]:
    """Return the servers that a check compares. It always takes the same DataNodes, so that no finding flaps."""
    datanodes = [instance for instance in deployment.instances if "datanode" in instance.roles]
    count = min(len(datanodes), max(0, deployment.settings.compared_datanodes))
    others = [instance for instance in deployment.instances if "datanode" not in instance.roles]
    return [*others, *(datanodes[number * len(datanodes) // count] for number in range(count))]


def running_settings(properties: Iterable[Property]) -> Running:
    return {item.key: _setting(item.value, item.resource) for item in properties if not item.key.startswith(_INTERNAL)}


@lru_cache(maxsize=8192)
def _setting(value: str, resource: str) -> Setting:
    """Cached, because each server reports the same thousand defaults."""
    source = resource.rpartition("/")[2]
    kind: Kind = "default" if source.endswith("-default.xml") else "file" if source == SITE_FILE else "static"
    if value in _REDACTED:
        return Setting(kind=kind, source=source, secret=True)
    return Setting(value=value.strip(), kind=kind, source=source)


def _read_server(instance: Instance, timeout_s: float) -> Running:
    with connections.web(instance, timeout_s=min(timeout_s, request_timeout(max(CONF_S, timeout_s / 2)))) as web:
        return running_settings(web.properties())


def canonical(key: str, value: str) -> str:
    """Undo the ways in which a server rewrites a value. A reconfigured DataNode lists `[DISK]file:/data/1/`."""
    if key == "dfs.datanode.data.dir":
        locations = trimmed(key, value).split(",")
        return ",".join(sorted(re.sub(r"(?i)^\[DISK\]|file:(//)?|/+$", "", location) for location in locations))
    if _BOUND_ADDRESS.fullmatch(key):
        return value.rpartition(":")[2]
    return value.upper() if key == "dfs.http.policy" else trimmed(key, value)


def _refusals(rollout: Rollout) -> Iterator[Reason]:
    """In hdfs-site.xml, such a key would silently override core-site.xml for the servers."""
    if keys := [key for key, value in rollout.changes.items() if value is not None and not key.startswith("dfs.")]:
        harm = f"it belongs in core-site.xml, and a rollout edits only {SITE_FILE}"
        yield Reason(rule="HDFS_SETTING_REFUSED", verdict=Permission.REFUSE, objects=tuple(keys), harm=harm)


SUPPORT = SettingsSupport(
    read_running=each_server(_read_server),
    file=FileLocation(
        name=SITE_FILE,
        format="xml",
        markers=lambda instance: tuple(MAIN_CLASSES[role] for role in instance.roles),
        path=lambda instance: instance.settings.site_file,
    ),
    reports_every_key=True,
    reports=has_web_server,
    uses=uses,
    sample=sample,
    per_server=_PER_SERVER,
    secrets=("fs.*.key", "fs.*.key.*", "*.zk.auth", "ha.zookeeper.auth"),
    canonical=canonical,
    refusals=_refusals,
)
