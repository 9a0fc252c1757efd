"""What bdops asks and tells YARN's servers: REST for all but the reading of the exclude file, which is RPC."""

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
_CHANGES = {"X-XSRF-HEADER": "bdops"}
"""What a server with `webapp.rest-csrf.enabled` wants of a call that changes something."""


class NotActive(StateUnknown):
    """The ResourceManager is a standby, and sends the caller on."""

    default_code = "YARN_NOT_ACTIVE"


def answer(web: HttpServer, path: str, *, method: str = "GET", body: object = None, **query: object) -> Any:
    """The JSON of one page; {} for none. Raises NotActive, Unreachable for no JSON, and what `Http.ask` does."""
    said = web.ask(
        f"{path}?{urlencode({**query, 'user.name': web.user})}",
        method=method,
        body=None if body is None else json.dumps(body).encode(),
        headers=_JSON if method == "GET" else _JSON | _CHANGES,
    )
    # Hadoop 2 answers 200 with a header Refresh, as does a standby that knows no active one.
    if said.status == 307 or said.headers.get("Refresh"):
        raise NotActive("this ResourceManager is not the active one", where=web.where, hint="bdops yarn status")
    if said.status != 202:
        said.expect()
    try:
        found = json.loads(said.body or b"{}")
    except (ValueError, RecursionError):
        found = None
    if not isinstance(found, Mapping):
        raise Unreachable(f"the answer to {path} is not what YARN says", where=web.where, hint="is http_port right?")
    return found


def setting(web: HttpServer, key: str) -> str | None:
    """One value that a server runs with; None when it has none. Raises what `answer` does."""
    said = web.ask(f"/conf?{urlencode({'format': 'json', 'name': key, 'user.name': web.user})}", headers=_JSON)
    if said.status == 404:
        return None
    try:
        found = json.loads(said.expect().body)
        # Before 2.8 the answer has all of them.
        each = found["properties"] if "properties" in found else [found["property"]]
        return next((str(p["value"]).strip() for p in each if p["key"] == key), None)
    except (ValueError, TypeError, KeyError):
        raise Unreachable("the answer to /conf is not what YARN says", where=web.where) from None


def refresh_nodes(manager: Instance, *, wait_s: int | None, timeout_s: float) -> None:
    """Have the active ResourceManager read its exclude file: who is in it leaves when its applications have ended.

    `wait_s`: after that its containers are killed; -1 never; None: the server's own time. It counts for all nodes that
    are leaving. Raises what `Connection.call` does.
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
