"""Whether the inventory's login may change the cluster, as a node tells without a change."""

from __future__ import annotations

from contextlib import closing
from typing import Any

from bdops.core.model import Deployment
from bdops.errors import BdopsError, StateUnknown, Unreachable

PRIVILEGE = "manage"
"""Of the cluster; every command that changes something needs it: docs/security.md."""


def lacking(status: int, body: Any) -> str | None:
    """What an answer of `_has_privileges` says is missing. Pure. Raises StateUnknown for any other, as OpenSearch's."""
    granted = body.get("cluster", {}).get(PRIVILEGE) if status == 200 and isinstance(body, dict) else None
    if granted is None:
        raise StateUnknown("the server does not tell what the login may do")
    return None if granted else f"the login needs the cluster privilege `{PRIVILEGE}`"


def missing_right(deployment: Deployment, command: str, timeout_s: float) -> str | None:
    """See Component. The privileges of single indices are not asked for."""
    from bdops.components.es.client.http import Node

    instances = deployment.instances[:3]
    error: BdopsError = Unreachable("the inventory has no node")
    for instance in instances:
        settings = instance.settings
        if not (settings.user or settings.api_key or (settings.tls and settings.tls.cert)):
            return None  # without a login there is nobody to ask about
        try:
            with closing(Node(instance)) as node:
                path, asked = "_security/user/_has_privileges", {"cluster": [PRIVILEGE]}
                answer = node.request("POST", path, body=asked, timeout_s=timeout_s / len(instances))
        except Unreachable as e:
            error = e
            continue
        return lacking(answer.status, answer.body)
    raise error
