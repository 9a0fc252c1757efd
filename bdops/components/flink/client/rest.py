"""A client for Flink's REST API."""

from __future__ import annotations

import json
import re
import secrets
from collections.abc import Iterator, Mapping
from functools import partial
from pathlib import Path
from typing import Any

from bdops.components.flink.collect.parse import root_cause
from bdops.components.flink.settings import Settings
from bdops.components.flink.state import NO_LEADER
from bdops.core.model import Instance
from bdops.errors import ConfigError, Unreachable
from bdops.transport.http import CHUNK_BYTES, Http, Response, basic
from bdops.transport.http_errors import NotHttp


class Rejected(Unreachable):
    """An error response from Flink. `response_text` contains all of it, including the stack trace."""

    default_code = "FLINK_REJECTED"
    status = 0
    response_text = ""

    @property
    def is_not_found(self) -> bool:
        """Some of Flink's handlers return 500 instead of 404."""
        return self.status == 404 or "FlinkJobNotFoundException" in self.response_text


class NoLeader(Rejected):
    """The JobManager responds, but a leader election is in progress."""


class Rest:
    """A thread-safe connection to one REST port.

    `path` is a prefix for all targets, as needed behind YARN's proxy. `timeout_s` and `until` are passed to `Http`.
    """

    def __init__(
        self,
        address: str,
        port: int,
        settings: Settings,
        *,
        timeout_s: float,
        until: float | None = None,
        path: str = "",
    ) -> None:
        login = basic(settings.user, settings.password) if settings.user and settings.password else None
        negotiate = partial(_negotiate, address, settings, timeout_s)
        self._http = Http(
            address, port, timeout_s=timeout_s, tls=settings.tls, login=login, negotiate=negotiate, until=until
        )
        self._path = path.rstrip("/")
        self.where = self._http.where + self._path

    @classmethod
    def of(cls, instance: Instance, *, timeout_s: float, until: float | None = None) -> Rest:
        settings: Settings = instance.settings
        return cls(instance.host.address, settings.rest_port, settings, timeout_s=timeout_s, until=until)

    def __enter__(self) -> Rest:
        return self

    def __exit__(self, *_: object) -> None:
        self._http.close()

    @property
    def is_overloaded(self) -> bool:
        return self._http.is_overloaded

    def get(self, target: str) -> Any:
        """Raises Rejected for an error response, and the errors of `Http`."""
        return self.call("GET", target)

    def find(self, target: str) -> Any:
        """Like `get`, but return None if the resource does not exist."""
        try:
            return self.get(target)
        except Rejected as e:
            if e.is_not_found:
                return None
            raise

    def call(self, method: str, target: str, body: Mapping[str, Any] | None = None) -> Any:
        """Send a request, without the None values of `body`."""
        data = None if body is None else json.dumps({k: v for k, v in body.items() if v is not None}).encode()
        headers = {"Accept": "application/json", **({"Content-Type": "application/json"} if data else {})}
        answer = self._http.ask(self._path + target, method=method, body=data, headers=headers)
        return self._json(answer, target)

    def upload(self, jar: Path, name: str) -> str:
        """Upload a jar under this name, and return its ID. Raises ConfigError if the file cannot be read."""
        boundary = secrets.token_hex(16)
        head = f'--{boundary}\r\nContent-Disposition: form-data; name="jarfile"; filename="{name}"\r\n'
        first, last = f"{head}Content-Type: application/x-java-archive\r\n\r\n".encode(), f"\r\n--{boundary}--\r\n"
        try:
            size, file = jar.stat().st_size, jar.open("rb")
        except OSError as e:
            raise unreadable_jar(jar, e) from None

        def parts() -> Iterator[bytes]:
            yield first
            yield from iter(partial(file.read, CHUNK_BYTES), b"")
            yield last.encode()

        headers = {
            "Content-Type": f"multipart/form-data; boundary={boundary}",
            "Content-Length": str(len(first) + size + len(last)),
        }
        target = f"{self._path}/jars/upload"
        with file:
            answer = self._http.ask(target, method="POST", body=parts(), headers=headers)
        return str(self._json(answer, "/jars/upload")["filename"]).rpartition("/")[2]

    def _json(self, answer: Response, target: str) -> Any:
        page = target.partition("?")[0]
        try:
            document = json.loads(answer.body)
        except (ValueError, RecursionError):
            document = None
        if isinstance(document, dict) and "errors" in document and answer.status not in (200, 202, 401, 403):
            raise _rejected(answer.status, "\n".join(map(str, document["errors"])), page, self.where)
        if answer.status != 202:
            answer.expect(200)
        if document is None:
            hint = "Check `rest_port` in the inventory."
            raise NotHttp(f"the response to {page} is not JSON", where=self.where, hint=hint)
        return document


def unreadable_jar(jar: Path, error: OSError) -> ConfigError:
    return ConfigError(
        f"the jar cannot be read: {error.strerror}",
        where=str(jar),
        hint="Set --jar, or the job's `jar` in the inventory, to a file on this machine.",
        code="FLINK_JAR_UNREADABLE",
    )


def _rejected(status: int, text: str, page: str, where: str) -> Rejected:
    if status == 503 and "leader election" in text:
        error: Rejected = NoLeader(NO_LEADER, where=where, hint="Find the cause with `bdops why`.")
    else:
        plain = re.sub(r"^Internal server error\.\s*|<Exception on server side:\s*", "", text)
        error = Rejected(f"Flink returned {status} for {page}: {root_cause(plain)}", where=where)
    error.status, error.response_text = status, text
    return error


def _negotiate(address: str, settings: Settings, timeout_s: float) -> tuple[str, str]:
    from bdops.core.model import Kerberos
    from bdops.transport.kerberos.login import KerberosLogin, host_name

    login = KerberosLogin(settings.kerberos or Kerberos(), timeout_s=timeout_s)
    return login.negotiate(host_name(address, settings.server_name))
