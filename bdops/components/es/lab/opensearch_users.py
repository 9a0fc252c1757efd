"""The security plugin of a secured lab's OpenSearch: TLS between nodes and to clients, and the lab's users.

At its first start, the plugin builds its index from the files that are written here.
"""

from __future__ import annotations

import json
import shutil
import zipfile
from collections.abc import Mapping, Sequence
from pathlib import Path
from typing import Any

from bdops.components.es.lab import users as es_users
from bdops.lab import security
from bdops.lab.lab import Lab

PLUGIN = "opensearch-security"

Role = Mapping[str, Any]
"""A role in the format of the plugin's `roles.yml`."""

READER_ROLE: Role = {
    "cluster_permissions": ["cluster_monitor", "cluster:admin/repository/get", "cluster:admin/snapshot/get"],
    "index_permissions": [{"index_patterns": ["*"], "allowed_actions": ["indices_monitor"]}],
}
OPERATOR_ROLE: Role = {
    "cluster_permissions": ["cluster_all", "cluster_composite_ops_ro", "cluster_manage_index_templates"],
    "index_permissions": [{"index_patterns": ["*"], "allowed_actions": ["indices_all"]}],
}
ROLES: Mapping[str, Role] = {security.READER: READER_ROLE, security.OPERATOR: OPERATOR_ROLE}
"""The roles from docs/security.md."""


def node_settings(hosts: Sequence[str]) -> dict[str, str]:
    """Return the settings that enable the plugin. Certificate subjects identify nodes and the administrator."""
    settings = {
        "plugins.security.ssl.http.enabled": "true",
        "plugins.security.ssl.transport.enforce_hostname_verification": "false",
        "plugins.security.allow_default_init_securityindex": "true",
        "plugins.security.nodes_dn": ",".join(f"CN={host}" for host in hosts),
        "plugins.security.authcz.admin_dn": f"CN={security.CLIENT}",
        "plugins.security.restapi.roles_enabled": "all_access",
    }
    for layer in ("http", "transport"):
        files = {"pemcert": "node.crt", "pemkey": "node.key", "pemtrustedcas": "ca.crt"}
        settings |= {f"plugins.security.ssl.{layer}.{kind}_filepath": name for kind, name in files.items()}
    return settings


def prepare(lab: Lab, config: Path, home: Path) -> None:
    """Write the files from which the plugin builds its index. Other files keep the plugin's defaults."""
    own = config / PLUGIN
    if own.exists():
        return
    shutil.copytree(home / "plugins" / PLUGIN / "config", own)
    users = {user: es_users.hashed(security.password(lab, user)) for user in (security.ADMIN, *ROLES)}
    _write(own, "internalusers", "internal_users", {user: {"hash": text} for user, text in users.items()})
    _write(own, "roles", "roles", {f"bdops_{user}": role for user, role in ROLES.items()})
    mapping = {f"bdops_{user}": {"users": [user]} for user in ROLES} | {"all_access": {"users": [security.ADMIN]}}
    _write(own, "rolesmapping", "roles_mapping", mapping)


def _write(folder: Path, kind: str, name: str, content: Mapping[str, Any]) -> None:
    meta = {"_meta": {"type": kind, "config_version": 2}}
    security.write_secret(folder / f"{name}.yml", json.dumps({**meta, **content}, indent=2))


def install(archive: Path, home: Path) -> None:
    """Install the plugin into a distribution."""
    with zipfile.ZipFile(archive) as content:
        content.extractall(home / "plugins" / PLUGIN)
