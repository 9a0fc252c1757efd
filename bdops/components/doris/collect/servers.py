"""Probe each server directly: an FE on its query port, and a BE over HTTP."""

from __future__ import annotations

import base64
import json
import time
from dataclasses import dataclass, replace

from bdops.collect.parallel import describe_error
from bdops.components.doris.client.sql import QueryTimeout, Rejected, Row, TooManyConnections, session
from bdops.components.doris.collect import parse
from bdops.components.doris.facts import WATCHED_SETTINGS
from bdops.components.doris.settings import Settings
from bdops.components.doris.state import Server
from bdops.core.model import Instance
from bdops.errors import BdopsError, ConfigError, NotAuthorised, Unreachable
from bdops.transport.http import Http, Login, basic
from bdops.transport.http_errors import TLS_NOT_AGREED, LoginRefused, NoConnection, TlsFailed, body_excerpt

CONFIG_STATEMENTS = ("ADMIN SHOW FRONTEND CONFIG", "SHOW FRONTEND CONFIG")


@dataclass(frozen=True, slots=True)
class ServerResponse:
    """One server's response. `frontends` is an FE's own list of FEs.

    `if_hung` is set if the FE accepted the login and then timed out. It replaces `server` if another FE names a master.
    Otherwise the FE may only be waiting for an election.
    """

    server: Server
    frontends: list[Row] | None = None
    settings_error: str | None = None
    if_hung: Server | None = None

    @property
    def is_master(self) -> bool:
        """`CurrentConnected` compares hosts, so it cannot identify one of several FEs on a host."""
        here = [row for row in self.frontends or () if row.get("CurrentConnected") == "Yes"]
        return len(here) == 1 and here[0]["IsMaster"] == "true"

    @property
    def accepts_login(self) -> bool:
        return self.server.error is None


def probe_frontend(instance: Instance, until: float) -> ServerResponse:
    """Return whether the FE responds, which master it follows, and its settings. Never raises BdopsError."""
    server, rows, no_settings = Server(name=instance.name, answers=True), None, None
    try:
        with session(instance, until=until, forward_to_master=False) as sql:
            try:
                rows = sql.rows("SHOW FRONTENDS")
                masters = (parse.row_address(row, "EditLogPort") for row in rows if row["IsMaster"] == "true")
                server = replace(server, follows=next(masters, None))
            except QueryTimeout as e:
                return ServerResponse(server, settings_error=describe_error(e), if_hung=_failed_server(instance, e))
            except (BdopsError, KeyError):
                rows = None  # The same query to the master will report the error.
            try:
                config = {row["Key"]: row["Value"] for row in sql.rows(*CONFIG_STATEMENTS)}
                server = replace(server, settings={key: config[key] for key in WATCHED_SETTINGS if key in config})
            except (BdopsError, KeyError) as e:
                no_settings = describe_error(e)
    except BdopsError as e:
        return ServerResponse(_failed_server(instance, e))
    return ServerResponse(server, rows, no_settings)


def probe_backend(instance: Instance, until: float) -> ServerResponse:
    """Return whether the BE responds. Never raises BdopsError."""
    try:
        check_health(instance, until)
    except BdopsError as e:
        return ServerResponse(_failed_server(instance, e))
    return ServerResponse(Server(name=instance.name, answers=True))


def check_health(instance: Instance, until: float) -> None:
    """Raise BdopsError unless the BE reports that it is healthy."""
    body = fetch_page(instance, "/api/health", until)
    if _json(body).get("status") != "OK":
        raise Unreachable(f"/api/health does not show a healthy BE: {body_excerpt(body)}")


def fetch_page(instance: Instance, path: str, until: float) -> bytes:
    """Fetch a page from the HTTP port. Raises BdopsError.

    The password is sent only to a server that demands it (`enable_all_http_auth`).
    """
    try:
        return _fetch(instance, path, until, None)
    except LoginRefused:
        settings: Settings = instance.settings
        bare = "Basic " + base64.b64encode(f"{settings.user}:".encode()).decode()
        return _fetch(
            instance,
            path,
            until,
            basic(settings.user, settings.password) if settings.password else lambda address: bare,
        )


def _fetch(instance: Instance, path: str, until: float, login: Login | None) -> bytes:
    settings: Settings = instance.settings
    timeout_s = max(0.05, until - time.monotonic())
    with Http(
        instance.host.address, settings.http_port, timeout_s=timeout_s, tls=settings.http_tls, login=login
    ) as http:
        body = http.ask(path).expect().body
    # An FE has the status in the body, under an HTTP 200.
    if (document := _json(body)).get("code") in (401, 403):
        raise LoginRefused(f"{path}: {document.get('data') or document.get('msg')}", where=http.where)
    return body


def _json(body: bytes) -> dict[str, object]:
    try:
        return json.loads(body) if body.startswith(b"{") else {}
    except ValueError:
        return {}


def _failed_server(instance: Instance, error: BdopsError) -> Server:
    """Record a failed probe. A rejected login, or a fault on this machine, does not mean that the server is down."""
    no_name = isinstance(error, NoConnection) and error.may_be_local
    answers: bool | None = isinstance(error, NotAuthorised | Rejected)
    if no_name or isinstance(error, ConfigError | TlsFailed) or error.code == TLS_NOT_AGREED:
        answers = None
    return Server(
        name=instance.name, answers=answers, error=describe_error(error), is_full=isinstance(error, TooManyConnections)
    )
