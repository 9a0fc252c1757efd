"""A client for the AdminServer, which runs ZooKeeper's commands over one HTTP connection.

See "The AdminServer" in the Administrator's Guide. It is off without Jetty, or with admin.enableServer=false.
"""

from __future__ import annotations

import json
import ssl
from typing import Any

from bdops.components.zk.client.four_letter import NOT_SERVING
from bdops.components.zk.client.wire import describe_http_error
from bdops.errors import BdopsError, Unreachable
from bdops.transport.http import Http
from bdops.transport.http_errors import HttpFailed, LoginRefused


class AdminServer:
    """One AdminServer; its connection is closed at the end of the `with` block."""

    def __init__(
        self, address: tuple[str, int], path: str, *, timeout_s: float, tls: ssl.SSLContext | None = None
    ) -> None:
        self._path = path.rstrip("/")
        self._timeout_s = timeout_s
        self._http = Http(*address, timeout_s=timeout_s, tls=tls)
        self.where = f"{address[0]}:{address[1]}{self._path}"

    def __enter__(self) -> AdminServer:
        return self

    def __exit__(self, *_: object) -> None:
        self._http.close()

    def ask(self, command: str) -> dict[str, Any]:
        """Return the JSON response to a command.

        Raises Unreachable, with the code ZK_NOT_SERVING if the server reports that, and otherwise one from `wire`.
        """
        try:
            response = self._http.ask(f"{self._path}/{command}")
        except (HttpFailed, LoginRefused) as e:
            raise describe_http_error(e, where=self.where, asked=command, timeout_s=self._timeout_s) from None
        return self._data_of(command, response.status, response.body)

    def _data_of(self, command: str, status: int, body: bytes) -> dict[str, Any]:
        if status != 200:
            raise self._garbage(command, f"HTTP {status}")
        try:
            data = json.loads(body)
        except (ValueError, RecursionError):
            raise self._garbage(command, repr(body[:40])) from None
        if not isinstance(data, dict) or data.get("command") is None:
            raise self._garbage(command, repr(body[:40]))
        error = data.get("error")
        if error and NOT_SERVING in str(error):
            raise Unreachable("it is running, but has not joined a quorum yet", where=self.where, code="ZK_NOT_SERVING")
        if error:
            raise Unreachable(f"{command} failed: {error}", where=self.where, code="ZK_COMMAND_FAILED")
        return data

    def _garbage(self, command: str, seen: str) -> BdopsError:
        return Unreachable(
            f"the response to {command} is not from an AdminServer: {seen}",
            where=self.where,
            hint="Before 3.6, this happens if zoo.cfg has only `secureClientPort`. Set `admin_port: null`."
            if seen == "HTTP 500"
            else "Check `admin_port` and `admin_path` in the inventory (admin.serverPort, admin.commandURL).",
            code="ZK_GARBAGE",
        )
