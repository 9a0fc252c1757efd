"""A secured lab's Elasticsearch: TLS between nodes and to clients, users of the file realm, and an API key.

bdops' user has the role of docs/security.md for all its commands, and no other privileges.
"""

from __future__ import annotations

import json
import shutil
from collections.abc import Mapping
from pathlib import Path
from typing import Any

from bdops.components.es.lab import api as es_api
from bdops.lab import security
from bdops.lab.lab import Lab

Role = Mapping[str, Any]
"""A role in the format of `roles.yml` and the role API."""

READER_ROLE: Role = {"cluster": ["monitor", "monitor_snapshot"]}
OPERATOR_ROLE: Role = {
    "cluster": ["manage"],
    "indices": [{"names": ["*"], "privileges": ["manage", "read"], "allow_restricted_indices": True}],
}
ROLES: Mapping[str, Role] = {security.READER: READER_ROLE, security.OPERATOR: OPERATOR_ROLE}
"""The roles from docs/security.md."""

BCRYPT_ROUNDS = 6
"""Low, because every request with a password is verified."""


def node_settings(config: Path) -> dict[str, str]:
    """Return the settings that enable security. A node can read only files in its configuration directory."""
    files = {
        "key": str(config / "node.key"),
        "certificate": str(config / "node.crt"),
        "certificate_authorities": str(config / "ca.crt"),
    }
    settings = {"xpack.security.enabled": "true"}
    for layer in ("http", "transport"):
        settings[f"xpack.security.{layer}.ssl.enabled"] = "true"
        settings |= {f"xpack.security.{layer}.ssl.{key}": value for key, value in files.items()}
    return settings


def write_certificate(lab: Lab, host: str, config: Path) -> None:
    """Write a node's certificate where the node can read it."""
    own = security.pem(lab, host)
    for source, name in ((own.key, "node.key"), (own.certificate, "node.crt"), (security.ca_file(lab), "ca.crt")):
        shutil.copy(source, config / name)


def prepare(lab: Lab, config: Path) -> None:
    """Write a node's users with their roles: the same on every node."""
    write_roles(config, ROLES)
    granted = {"superuser": security.ADMIN} | {_role(user): user for user in ROLES}
    security.write_secret(config / "users_roles", "".join(f"{role}:{user}\n" for role, user in granted.items()))
    if not (config / "users").exists():
        users = (security.ADMIN, *ROLES)
        security.write_secret(config / "users", "".join(f"{u}:{hashed(security.password(lab, u))}\n" for u in users))


def write_roles(config: Path, roles: Mapping[str, Role]) -> None:
    """Write a node's user roles, which it reloads within seconds."""
    # JSON is valid YAML. Each role gets one line, because the server splits the file by lines.
    text = "".join(f"{_role(user)}: {json.dumps(role)}\n" for user, role in roles.items())
    security.write_secret(config / "roles.yml", text)


def _role(user: str) -> str:
    return f"bdops_{user}"


def hashed(password: str) -> str:
    """Return a password hash in the format of both products."""
    import bcrypt

    return bcrypt.hashpw(password.encode(), bcrypt.gensalt(BCRYPT_ROUNDS, prefix=b"2a")).decode()


def inventory(lab: Lab) -> dict[str, Any]:
    """Return the inventory settings that log bdops in as `operator`."""
    return {
        "scheme": "https",
        "ca": str(security.ca_file(lab)),
        "user": security.OPERATOR,
        "password": {"file": str(security.password_file(lab, security.OPERATOR))},
    }


def api_key_file(lab: Lab) -> Path:
    """Return the file of an API key with the operator's privileges, in the format of the inventory's `api_key`."""
    return lab.folder / "security" / "es-api-key"


def make_api_key(lab: Lab) -> None:
    """Create the API key, unless it exists."""
    if api_key_file(lab).exists():
        return
    body = {"name": "bdops", "role_descriptors": {_role(security.OPERATOR): OPERATOR_ROLE}}
    made = es_api.any_node(lab).post("_security/api_key", body, timeout_s=30)
    security.write_secret(api_key_file(lab), made["encoded"] + "\n")
