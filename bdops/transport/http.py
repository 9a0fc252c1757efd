"""The HTTP client for every system except Elasticsearch, with hard deadlines, keep-alive and typed errors.

Proxy environment variables are ignored, because cluster nodes are reached directly. Redirects are returned like any
other response; `Http.sent_to` follows one without forwarding credentials.
"""

from __future__ import annotations

import base64
import math
import ssl
import time
from collections.abc import Callable, Iterable, Iterator, Mapping
from contextlib import AbstractContextManager, contextmanager
from functools import partial
from typing import TYPE_CHECKING, BinaryIO, Self
from urllib.parse import urljoin, urlsplit

from bdops.core.model import SecretRef, Tls
from bdops.core.redaction import remember_secret
from bdops.transport.backoff import Backoff
from bdops.transport.http_errors import NotHttp, TimedOut, bad_status, no_answer
from bdops.transport.tls import tls_context

if TYPE_CHECKING:
    import urllib3

LARGEST_BYTES = 64 << 20
"""The size limit of a response that is not streamed."""
MAX_LINE_BYTES = 16 << 20
CHUNK_BYTES = 1 << 18
ERROR_BYTES = 64 << 10
CHALLENGE = "WWW-Authenticate"
NEVER_DELAYED = ("PUT", "DELETE")
"""These methods cancel queries and shut down servers, which relieves an overloaded server."""

Login = Callable[[str], str]
"""Returns the `Authorization` header for a server address."""
Negotiate = Callable[[], tuple[str, str | None]]
"""Returns the SPNEGO `Authorization` header and an optional `Host` name, which Hadoop 2.7 uses to pick its key."""


def basic(user: str, password: SecretRef) -> Login:
    """Return a Basic login. The password is read once, here. Raises ConfigError if it is unavailable."""
    from bdops.transport.secrets import reveal

    credentials = base64.b64encode(f"{user}:{reveal(password)}".encode()).decode()
    remember_secret(credentials)
    return lambda address: f"Basic {credentials}"


ErrorMapper = Callable[[], AbstractContextManager[None]]
"""Converts transport exceptions to bdops errors."""


class Response:
    """A response with any status. If it is streamed, `body` is empty: use `read`, `parts` or `lines`.

    Those raise HttpFailed if the response is truncated or stalls.
    """

    def __init__(self, response: urllib3.HTTPResponse, page: str, where: str, mapping_errors: ErrorMapper) -> None:
        self.status = response.status
        self.reason = response.reason or ""
        self.headers = response.headers
        self.body = b""
        self._response, self._page, self._where, self._mapping_errors = response, page, where, mapping_errors

    def expect(self, status: int = 200) -> Response:
        """Return this response if it has the status. Otherwise raise LoginRefused or BadStatus."""
        if self.status == status:
            return self
        body = self.body or self.read(ERROR_BYTES)
        challenge = self.headers.get(CHALLENGE, "")
        raise bad_status(self.status, self.reason, body, challenge, self._page, self._where)

    def read(self, size: int, /) -> bytes:

        with self._mapping_errors():
            return self._response.read(size)

    def parts(self) -> Iterator[bytes]:
        """Yield the remaining body in full chunks."""
        while part := self.read(CHUNK_BYTES):
            yield part

    def pieces(self) -> Iterator[bytes]:
        """Yield the remaining body as it arrives, without waiting for full chunks."""
        while piece := self._read_available():
            yield piece

    def lines(self) -> Iterator[str]:
        """Yield the remaining body line by line, as it arrives."""
        rest = b""
        for part in self.pieces():
            *lines, rest = (rest + part).split(b"\n")
            yield from (line.decode(errors="replace") for line in lines)
            if len(rest) > MAX_LINE_BYTES:
                raise NotHttp(f"the answer to {self._page} has a line longer than 16 MiB", where=self._where)
        if rest:
            yield rest.decode(errors="replace")

    def _read_available(self) -> bytes:
        with self._mapping_errors():
            return self._response.read1(CHUNK_BYTES)


class Http:
    """The HTTP port of one server. Keeps one connection alive, and is thread-safe.

    `timeout_s` covers a whole exchange, or each wait with `stream`. `until` is an overall time.monotonic() deadline.
    `negotiate` is used when the server asks for Kerberos (RFC 4559), and its cookie is reused afterwards. After a 429
    or 503, the next request waits within its `timeout_s` or raises Overloaded.
    """

    def __init__(
        self,
        address: str,
        port: int,
        *,
        timeout_s: float,
        tls: Tls | ssl.SSLContext | None = None,
        login: Login | None = None,
        negotiate: Negotiate | None = None,
        until: float | None = None,
    ) -> None:
        host = f"[{address}]" if ":" in address else address
        self.where = f"{'https' if tls else 'http'}://{host}:{port}"
        self._address, self._port, self._tls, self._login = address, port, tls, login
        self.timeout_s, self._until = timeout_s, math.inf if until is None else until
        self._pool: urllib3.HTTPConnectionPool | None = None
        self._negotiate, self._cookie = negotiate, ""
        self._backoff = Backoff(self.where)

    def __enter__(self) -> Self:
        return self

    def __exit__(self, *_: object) -> None:
        self.close()

    def close(self) -> None:
        """Close the connection. The next request opens a new one."""
        if self._pool:
            self._pool.close()
        self._pool = None

    @property
    def is_overloaded(self) -> bool:
        """Whether the server has rejected a request as overloaded, or let one time out. Skip optional requests then."""
        return self._backoff.is_overloaded

    @property
    def known_as(self) -> str | None:
        """The short user name in Hadoop's authentication cookie (AuthToken), after a SPNEGO login."""
        fields = self._cookie.partition("=")[2].strip('"').split("&")
        return next((field[2:] for field in fields if field.startswith("u=")), None)

    def ask(
        self,
        target: str,
        *,
        method: str = "GET",
        body: bytes | Iterable[bytes] | None = None,
        headers: Mapping[str, str] | None = None,
    ) -> Response:
        """Send a request and read the whole response, whatever its status. `target` is the path and query.

        Raises HttpFailed, ConfigError for unusable TLS files or secrets, and LoginRefused if the server requires a
        client certificate.
        """
        response = self._open(target, method, body, headers or {}, whole=True)
        parts, size = [], 0
        for part in response.parts():
            parts.append(part)
            size += len(part)
            if size > LARGEST_BYTES:
                self.close()
                raise NotHttp(f"the answer to {_page(target)} does not end", where=self.where)
        response.body = b"".join(parts)
        return response

    @contextmanager
    def stream(
        self,
        target: str,
        *,
        method: str = "GET",
        body: Iterable[bytes] | BinaryIO | None = None,
        headers: Mapping[str, str] | None = None,
    ) -> Iterator[Response]:
        """Send a request whose body or response may be large. This and the response's methods raise as `ask` does."""
        response = self._open(target, method, body, headers or {}, whole=False)
        try:
            yield response
        finally:
            response._response.close()

    def sent_to(self, location: str, addresses: Mapping[str, str] | None = None) -> tuple[Http, str]:
        """Return a client and target for a redirect, with the same TLS settings and no credentials.

        `addresses` maps host names that may not resolve on this machine.
        """
        to = urlsplit(urljoin(self.where, location))
        port = to.port or (443 if to.scheme == "https" else 80)
        host = to.hostname or self._address
        address = (addresses or {}).get(host, host)
        other = Http(address, port, timeout_s=self.timeout_s, tls=self._tls, until=self._until)
        return other, f"{to.path}?{to.query}" if to.query else to.path

    def _open(
        self,
        target: str,
        method: str,
        body: bytes | Iterable[bytes] | BinaryIO | None,
        headers: Mapping[str, str],
        *,
        whole: bool,
    ) -> Response:
        from bdops.transport import urllib3_adapter

        if self._pool is None:
            context = tls_context(self._tls, where=self.where) if isinstance(self._tls, Tls) else self._tls
            self._pool = urllib3_adapter.pool_of(self._address, self._port, context)
        login = {"Authorization": self._login(self._address)} if self._login else {}
        cookie = {"Cookie": self._cookie} if self._cookie else {}
        all_headers = {"Accept": "*/*", "User-Agent": "bdops", **login, **cookie, **headers}
        page = _page(target)
        mapping_errors = partial(self._mapping_errors, page)
        send = partial(urllib3_adapter.exchange, self._pool, method, body=body, whole=whole)
        deadline = time.monotonic() + self._left_s(page)
        if method not in NEVER_DELAYED:
            self._backoff.wait(page, self._left_s(page))
        with mapping_errors():
            left_s = deadline - time.monotonic()
            response = send(_without_user_name(target) if cookie else target, headers=all_headers, timeout_s=left_s)
            if response.status == 401 and self._negotiate and "Negotiate" in response.headers.get(CHALLENGE, ""):
                response.drain_conn()
                response.release_conn()
                authorization, name = self._negotiate()
                host = {"Host": f"{name}:{self._port}"} if name and name != self._address else {}
                negotiated = {**all_headers, **host, "Authorization": authorization}
                response = send(_without_user_name(target), headers=negotiated, timeout_s=self._left_s(page))
                self._cookie = response.headers.get("Set-Cookie", "").partition(";")[0]
        self._backoff.record(response.status, response.headers.get("Retry-After"))
        if not whole:
            urllib3_adapter.use_read_timeout(response, each_s=self.timeout_s, until=self._until)
        return Response(response, page, self.where, mapping_errors)

    @contextmanager
    def _mapping_errors(self, page: str) -> Iterator[None]:
        from bdops.transport import urllib3_adapter

        try:
            with urllib3_adapter.mapping_errors(page, where=self.where, timeout_s=self.timeout_s):
                yield
        except TimedOut:
            self._backoff.is_overloaded = True
            raise

    def _left_s(self, page: str) -> float:
        """Return the time available for one exchange. Raises TimedOut after the deadline."""
        left_s = min(self.timeout_s, self._until - time.monotonic())
        if left_s <= 0:
            raise no_answer(TimeoutError(), page, where=self.where, timeout_s=self.timeout_s)
        return left_s


def _without_user_name(target: str) -> str:
    """Remove the user name parameters, which older Hadoop versions reject if they differ from the principal's."""
    path, _, query = target.partition("?")
    rest = "&".join(p for p in query.split("&") if not p.startswith(("user.name=", "ugi=")))
    return f"{path}?{rest}" if rest else path


def _page(target: str) -> str:
    return target.partition("?")[0]
