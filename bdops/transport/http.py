"""The HTTP client of everything but Elasticsearch: deadlines that hold, kept connections, typed errors.

Servers are asked directly: proxies of the environment are for the way out, not for the nodes of a cluster. Redirects
are answers like others: who expects one asks the server that it names by `Http.sent_to`, without the login.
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
"""Of an answer that is read at once."""
MAX_LINE_BYTES = 16 << 20
CHUNK_BYTES = 1 << 18
ERROR_BYTES = 64 << 10
CHALLENGE = "WWW-Authenticate"
NEVER_DELAYED = ("PUT", "DELETE")
"""They cancel queries and shut servers down, which relieves a server that is overloaded."""

Login = Callable[[str], str]
"""What proves to the server at an address who asks: the value of the header `Authorization`. One that needs the
server's name, as SPNEGO does, is a function like `basic`."""
Negotiate = Callable[[], tuple[str, str | None]]
"""Gives the header `Authorization` of SPNEGO, and the name for `Host` if any: Hadoop 2.7 picks its key by that."""


def basic(user: str, password: SecretRef) -> Login:
    """A name and a password, which is read here, once. Raises ConfigError when it is not to be had."""
    from bdops.transport.secrets import reveal

    credentials = base64.b64encode(f"{user}:{reveal(password)}".encode()).decode()
    remember_secret(credentials)
    return lambda address: f"Basic {credentials}"


InWords = Callable[[], AbstractContextManager[None]]
"""Makes errors of ours of what the transport raises."""


class Response:
    """A server's answer, of any status. `body` is empty where it is streamed: then `read`, `parts` or `lines` has it.

    They raise an HttpFailed when it ends too soon, or the server is silent for too long.
    """

    def __init__(self, response: urllib3.HTTPResponse, page: str, where: str, in_words: InWords) -> None:
        self.status = response.status
        self.reason = response.reason or ""
        self.headers = response.headers
        self.body = b""
        self._response, self._page, self._where, self._in_words = response, page, where, in_words

    def expect(self, status: int = 200) -> Response:
        """This answer, if it has this status. Raises LoginRefused, or BadStatus with what the server says."""
        if self.status == status:
            return self
        body = self.body or self.read(ERROR_BYTES)
        challenge = self.headers.get(CHALLENGE, "")
        raise bad_status(self.status, self.reason, body, challenge, self._page, self._where)

    def read(self, size: int, /) -> bytes:
        """So many bytes, or fewer at the end."""
        with self._in_words():
            return self._response.read(size)

    def parts(self) -> Iterator[bytes]:
        """The rest, as it comes."""
        while part := self.read(CHUNK_BYTES):
            yield part

    def pieces(self) -> Iterator[bytes]:
        """The rest, in pieces as they arrive. `parts` waits for each chunk to be full."""
        while piece := self._some():
            yield piece

    def lines(self) -> Iterator[str]:
        """The rest in lines, as they come."""
        rest = b""
        for part in self.pieces():
            *lines, rest = (rest + part).split(b"\n")
            yield from (line.decode(errors="replace") for line in lines)
            if len(rest) > MAX_LINE_BYTES:
                raise NotHttp(f"the answer to {self._page} has a line longer than 16 MiB", where=self._where)
        if rest:
            yield rest.decode(errors="replace")

    def _some(self) -> bytes:
        with self._in_words():
            return self._response.read1(CHUNK_BYTES)


class Http:
    """The HTTP port of one server. One connection is kept for the next question; threads may share it.

    `timeout_s` is for an exchange from the connection to the last byte; with `stream`, for each wait. `until` is a
    moment of time.monotonic() after which nothing goes on. `tls` may be a context that is made already. `negotiate`
    gives the header `Authorization` for a server that asks for Kerberos (RFC 4559); its cookie serves from then on.
    After a status 429 or 503 the next request waits, within its `timeout_s`, or raises Overloaded (net.backoff).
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
        """Let go of the connection; the next question makes a new one."""
        if self._pool:
            self._pool.close()
        self._pool = None

    @property
    def is_overloaded(self) -> bool:
        """Whether the server has rejected a request as overloaded, or let one time out. Skip optional requests then."""
        return self._backoff.is_overloaded

    @property
    def known_as(self) -> str | None:
        """Our user's short name at a server of Hadoop, once SPNEGO has let us in. Its cookie says it (AuthToken)."""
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
        """A whole exchange; any status is an answer. `target` is the path with its query.

        Raises an HttpFailed, ConfigError for TLS files or a secret that cannot be used, LoginRefused when the server
        wants a certificate.
        """
        answer = self._open(target, method, body, headers or {}, whole=True)
        parts, size = [], 0
        for part in answer.parts():
            parts.append(part)
            size += len(part)
            if size > LARGEST_BYTES:
                self.close()
                raise NotHttp(f"the answer to {_page(target)} does not end", where=self.where)
        answer.body = b"".join(parts)
        return answer

    @contextmanager
    def stream(
        self,
        target: str,
        *,
        method: str = "GET",
        body: Iterable[bytes] | BinaryIO | None = None,
        headers: Mapping[str, str] | None = None,
    ) -> Iterator[Response]:
        """An answer, or a body to send, that may be long. Raises as `ask`; so do the answer's methods."""
        answer = self._open(target, method, body, headers or {}, whole=False)
        try:
            yield answer
        finally:
            answer._response.close()

    def sent_to(self, location: str, addresses: Mapping[str, str] | None = None) -> tuple[Http, str]:
        """The server that a redirect names, and the target there. It is told no login; TLS is as here.

        `addresses` are those of names that this machine need not know.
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
        everything = {"Accept": "*/*", "User-Agent": "bdops", **login, **cookie, **headers}
        page = _page(target)
        in_words = partial(self._mapping_errors, page)
        send = partial(urllib3_adapter.exchange, self._pool, method, body=body, whole=whole)
        ends = time.monotonic() + self._left_s(page)
        if method not in NEVER_DELAYED:
            self._backoff.wait(page, self._left_s(page))
        with in_words():
            left_s = ends - time.monotonic()
            response = send(_nameless(target) if cookie else target, headers=everything, timeout_s=left_s)
            if response.status == 401 and self._negotiate and "Negotiate" in response.headers.get(CHALLENGE, ""):
                response.drain_conn()
                response.release_conn()
                proof, name = self._negotiate()
                host = {"Host": f"{name}:{self._port}"} if name and name != self._address else {}
                proved = {**everything, **host, "Authorization": proof}
                response = send(_nameless(target), headers=proved, timeout_s=self._left_s(page))
                self._cookie = response.headers.get("Set-Cookie", "").partition(";")[0]
        self._backoff.record(response.status, response.headers.get("Retry-After"))
        if not whole:
            urllib3_adapter.be_patient(response, each_s=self.timeout_s, until=self._until)
        return Response(response, page, self.where, in_words)

    @contextmanager
    def _mapping_errors(self, page: str) -> Iterator[None]:
        from bdops.transport import urllib3_adapter

        try:
            with urllib3_adapter.in_words(page, where=self.where, timeout_s=self.timeout_s):
                yield
        except TimedOut:
            self._backoff.is_overloaded = True
            raise

    def _left_s(self, page: str) -> float:
        """What an exchange may take. Raises TimedOut when the moment has come."""
        left_s = min(self.timeout_s, self._until - time.monotonic())
        if left_s <= 0:
            raise no_answer(TimeoutError(), page, where=self.where, timeout_s=self.timeout_s)
        return left_s


def _nameless(target: str) -> str:
    """Without the caller's name: older Hadoops refuse one that is not the principal's own."""
    path, _, query = target.partition("?")
    rest = "&".join(p for p in query.split("&") if not p.startswith(("user.name=", "ugi=")))
    return f"{path}?{rest}" if rest else path


def _page(target: str) -> str:
    return target.partition("?")[0]
