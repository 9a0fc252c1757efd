"""Calls to YARN's servers. All use REST, except `refreshNodes`, which only exists as an RPC."""

from __future__ import annotations

import json
from collections.abc import Mapping
from typing import Any
from urllib.parse import urlencode

from bdops.core.model import Instance
from bdops.errors import StateUnknown, Unreachable
from bdops.transport.hadoop.http import HttpServer

CLUSTER = "/ws/v1/cluster"
NODE = "/ws/v1/node"
ADMIN = "org.apache.hadoop.yarn.server.api.ResourceManagerAdministrationProtocolPB"
_JSON = {"Accept": "application/json", "Content-Type": "application/json"}
_CSRF_HEADER = {"X-XSRF-HEADER": "bdops"}
"""A server with `webapp.rest-csrf.enabled` requires this header for calls that change something."""


class NotActive(StateUnknown):
    """The ResourceManager is a standby, and redirected the request."""

    default_code = "YARN_NOT_ACTIVE"


def request_json(web: HttpServer, path: str, *, method: str = "GET", body: object = None, **query: object) -> Any:
    """Return the JSON body of a request, or {} if it is empty. Raises NotActive for a standby."""
    response = web.ask(
        f"{path}?{urlencode({**query, 'user.name': web.user})}",
        method=method,
        body=None if body is None else json.dumps(body).encode(),
        headers=_JSON if method == "GET" else _JSON | _CSRF_HEADER,
    )
    # Hadoop 2 returns 200 with a Refresh header, as does a standby that knows no active one.
    if response.status == 307 or response.headers.get("Refresh"):
        raise NotActive("this ResourceManager is not the active one", where=web.where, hint="bdops yarn status")
    if response.status != 202:
        response.expect()
    try:
        parsed = json.loads(response.body or b"{}")
    except (ValueError, RecursionError):
        parsed = None
    if not isinstance(parsed, Mapping):
        raise Unreachable(
            f"the response to {path} is not from YARN", where=web.where, hint="Check `http_port` in the inventory."
        )
    return parsed


def read_setting(web: HttpServer, key: str) -> str | None:
    """Return a value of the server's running configuration, or None if it is not set."""
    response = web.ask(f"/conf?{urlencode({'format': 'json', 'name': key, 'user.name': web.user})}", headers=_JSON)
    if response.status == 404:
        return None
    try:
        parsed = json.loads(response.expect().body)
        # Before 2.8 the response has all settings.
        properties = parsed["properties"] if "properties" in parsed else [parsed["property"]]
        return next((str(p["value"]).strip() for p in properties if p["key"] == key), None)
    except (ValueError, TypeError, KeyError):
        raise Unreachable("the response to /conf is not from YARN", where=web.where) from None


def refresh_nodes(manager: Instance, *, wait_s: int | None, timeout_s: float) -> None:
    """Make the active ResourceManager reread its host files, and decommission excluded nodes gracefully.

    Containers are killed after `wait_s`, on all draining nodes. -1 means never, and None the server's default.
    """
    from bdops.components.yarn.proto import admin_pb2 as admin
    from bdops.transport.hadoop import connections
    from bdops.transport.hadoop.rpc import Protocol

    protocol = Protocol(ADMIN)
    request = admin.RefreshNodesRequestProto(
        decommissionType=admin.RefreshNodesRequestProto.GRACEFUL, decommissionTimeout=wait_s
    )
    with connections.rpc(manager, manager.settings.admin_port, timeout_s=timeout_s) as connection:
        connection.call(protocol, "refreshNodes", request, admin.RefreshNodesResponseProto)
