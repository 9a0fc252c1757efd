"""Classes of setting keys, as shell-style patterns, and the names that `es settings set` uses for the two levels."""

from __future__ import annotations

from bdops.components.es.facts.stale_settings import ARCHIVED

TRANSIENT = "transient/"
"""The prefix of a transient key, as `bdops doctor` shows it. A key without the prefix is persistent."""

READ_ONLY = ("cluster.blocks.read_only", "cluster.blocks.read_only_allow_delete")

_TLS_OPTIONS = (
    *("cert*", "cipher_suites", "client_authentication", "key*", "supported_protocols", "trust*"),
    "verification_mode",
)
FILTERED = (
    *(f"*.ssl.{option}" for option in _TLS_OPTIONS),
    "*.security.authc.realms.*",
    "azure.client.*.account",
    "opendistro_security.*",
    "plugins.security.*",
    "transport.profiles.*.xpack.security.*",
    "xpack.monitoring.exporters.*.auth.*",
    "xpack.notification.*",
    "xpack.security.hide_settings",
)
"""The keys that the APIs may omit (`Property.Filtered`), so that their running values are unknown."""

ADDED_BY_SERVER = (
    "client.type",
    "cluster.election.strategy",
    "config.ignore_system_properties",
    "http.type*",
    "node.attr.ml.*",
    "node.attr.shard_indexing_pressure_enabled",
    "node.attr.transform.*",
    "node.attr.xpack.*",
    "transport.features.*",
    "transport.type*",
)
"""The keys that a node or its modules add to the settings from the file."""

MAYBE_NOT_FROM_FILE = (
    "cluster.initial_*_nodes",
    "cluster.name",
    "http.compression",
    "node.name",
    "*pidfile",
    "path.home",
    "path.logs",
)
"""The keys whose absence from the file needs no restart: they are filled in, or matter only for the first start."""

PER_NODE = (
    *("*.bind_host", "*.publish_host", "*.publish_port", "*pidfile", "http.host", "http.port", "network.host"),
    *("transport.host", "transport.port", "transport.tcp.port", "transport.profiles.*.port", "remote_cluster.port"),
    *(
        "cluster.initial_*_nodes",
        "cluster.name",
        "discovery.seed_hosts",
        "discovery.type",
        "discovery.zen.ping.unicast.hosts",
    ),
    *("node.attr.*", "node.external_id", "node.name", "node.roles", "path.data", "path.home", "path.logs"),
)
"""The keys that give a node its identity, addresses and directories."""

WITH_OWN_NAMES = (
    *("azure.client.*", "gcs.client.*", "s3.client.*", "cluster.metadata.*", "cluster.remote.*", "logger.*"),
    *(f"cluster.routing.allocation.{kind}.*" for kind in ("awareness.force", "exclude", "include", "require")),
    *("node.attr.*", "transport.profiles.*", "xpack.monitoring.exporters.*"),
)
"""The keys with a part that the user chooses. The list of defaults does not have them."""


def flat_key(level: str, name: str) -> str:
    return f"{TRANSIENT}{name}" if level == "transient" else name


def split_key(key: str) -> tuple[str, str]:
    """Return the level and the setting's name."""
    return "transient" if key.startswith(TRANSIENT) else "persistent", key.removeprefix(TRANSIENT)


def is_archived(key: str) -> bool:
    return split_key(key)[1].startswith(ARCHIVED[:-1])
