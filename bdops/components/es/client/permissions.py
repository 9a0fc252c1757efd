"""Checks whether the inventory's credentials may change the cluster, without changing anything."""

from __future__ import annotations

from contextlib import closing
from typing import Any

from bdops.core.model import Deployment
from bdops.errors import BdopsError, StateUnknown, Unreachable

PRIVILEGE = "manage"
"""The cluster privilege that every changing command needs (see docs/security.md)."""


def missing_privilege(status: int, body: Any) -> str | None:
    """Return what a `_has_privileges` response says is missing. Raises StateUnknown for any other response."""
    granted = body.get("cluster", {}).get(PRIVILEGE) if status == 200 and isinstance(body, dict) else None
    if granted is None:
        raise StateUnknown("the server does not report the user's privileges")
    return None if granted else f"the user needs the cluster privilege `{PRIVILEGE}`"


def missing_permission(deployment: Deployment, command: str, timeout_s: float) -> str | None:
    """Implement `Component.missing_permission`. Index privileges are not checked."""
    from bdops.components.es.client.http import Node

    instances = deployment.instances[:3]
    error: BdopsError = Unreachable("the inventory has no node")
    for instance in instances:
        settings = instance.settings
        if not (settings.user or settings.api_key or (settings.tls and settings.tls.cert)):
            return None  # Without credentials, there is no user to check.
        try:
            with closing(Node(instance)) as node:
                path, request = "_security/user/_has_privileges", {"cluster": [PRIVILEGE]}
                response = node.request("POST", path, body=request, timeout_s=timeout_s / len(instances))
        except Unreachable as e:
            error = e
            continue
        return missing_privilege(response.status, response.body)
    raise error
