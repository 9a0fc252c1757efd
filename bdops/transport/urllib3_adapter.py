"""The urllib3 layer under the HTTP client. It is imported on the first request, because urllib3 loads slowly."""

from __future__ import annotations

import io
import math
import ssl
import time
from collections.abc import Iterator, Mapping
from contextlib import contextmanager
from http.client import IncompleteRead
from typing import TYPE_CHECKING, Any

import urllib3
from urllib3.connection import HTTPConnection, HTTPSConnection
from urllib3.exceptions import (
    ConnectTimeoutError,
    HTTPError,
    LocationValueError,
    NewConnectionError,
    ProtocolError,
    ReadTimeoutError,
)

from bdops.transport.http_errors import no_answer, no_connection

if TYPE_CHECKING:
    import socket


class _DeadlineConnection(HTTPConnection):
    """A connection whose reads all finish by `until` and each take at most `each_s`.

    urllib3's timeouts apply per read, so a server that drips bytes would never trigger them.
    """

    each_s = until = math.inf

    def getresponse(self) -> urllib3.HTTPResponse:  # type: ignore[override]
        # urllib3 has just set the timeout to the remaining time.
        assert self.timeout is not None
        self.each_s, self.until = math.inf, time.monotonic() + self.timeout
        return super().getresponse()

    def response_class(self, sock: socket.socket, *args: Any, **more: Any) -> Any:  # type: ignore[override]
        return super().response_class(_Reader(sock, self), *args, **more)  # type: ignore[arg-type]

    def wait_s(self) -> float:
        """Return the timeout for the next read. Raises TimeoutError if no time is left."""
        if (left_s := min(self.each_s, self.until - time.monotonic())) <= 0:
            raise TimeoutError
        return left_s


class TlsConnection(HTTPSConnection):
    """Reads the alert with which a TLS 1.3 server rejects the client certificate after the handshake."""

    def send(self, data: Any) -> None:
        try:
            super().send(data)
        except ssl.SSLEOFError as e:
            raise BrokenPipeError from e  # urllib3 then reads the server's alert


class _DeadlineTlsConnection(_DeadlineConnection, TlsConnection):
    def connect(self) -> None:
        try:
            super().connect()
        except ConnectionError as e:  # in the handshake; urllib3 has its own error for a failed connect
            raise ssl.SSLError("the server hung up") from e


class _Reader(io.RawIOBase):
    """A socket reader with deadlines, which http.client uses in place of the socket."""

    def __init__(self, sock: socket.socket, connection: _DeadlineConnection) -> None:
        self._sock, self._connection = sock, connection
        self._raw = sock.makefile("rb", buffering=0)

    def makefile(self, mode: str) -> io.BufferedReader:
        return io.BufferedReader(self)

    def readable(self) -> bool:
        return True

    def readinto(self, buffer: Any) -> int | None:
        self._sock.settimeout(self._connection.wait_s())
        return self._raw.readinto(buffer)

    def close(self) -> None:
        self._raw.close()
        super().close()


class _Pool(urllib3.HTTPConnectionPool):
    ConnectionCls = _DeadlineConnection


class _TlsPool(urllib3.HTTPSConnectionPool):
    ConnectionCls = _DeadlineTlsConnection


def pool_of(address: str, port: int, tls: ssl.SSLContext | None) -> urllib3.HTTPConnectionPool:
    """Return a pool that keeps one connection to a server and ignores proxy environment variables."""
    if tls is None:
        return _Pool(address, port)
    # urllib3 would verify the host name even if the context does not.
    return _TlsPool(address, port, ssl_context=tls, assert_hostname=None if tls.check_hostname else False)


def exchange(
    pool: urllib3.HTTPConnectionPool,
    method: str,
    target: str,
    *,
    body: Any,
    headers: Mapping[str, str],
    timeout_s: float,
    whole: bool,
) -> urllib3.HTTPResponse:
    """Send a request and read the response headers. `timeout_s` covers the exchange if `whole`, else each wait."""
    began, made = time.monotonic(), pool.num_connections

    def once() -> urllib3.HTTPResponse:
        left_s = max(0.001, began + timeout_s - time.monotonic())
        response = pool.urlopen(
            method,
            target,
            body=body,
            headers=headers,
            timeout=urllib3.Timeout(total=left_s) if whole else urllib3.Timeout(connect=left_s, read=left_s),
            retries=False,
            redirect=False,
            preload_content=False,
            decode_content=False,
        )
        assert isinstance(response, urllib3.HTTPResponse)
        return response

    try:
        return once()
    except ProtocolError as e:
        # A server may close an idle connection while a request is in flight. That request was not processed.
        was_kept = pool.num_connections == made
        if not was_kept or method != "GET" or not isinstance(e.args[-1], ConnectionError):
            raise
    return once()


def use_read_timeout(response: urllib3.HTTPResponse, *, each_s: float, until: float) -> None:
    """Switch a response from a total timeout to a per-read timeout and an overall deadline."""
    if isinstance(response.connection, _DeadlineConnection):
        response.connection.each_s, response.connection.until = each_s, until


@contextmanager
def mapping_errors(page: str, *, where: str, timeout_s: float) -> Iterator[None]:
    """Convert urllib3 exceptions to bdops errors."""
    try:
        yield
    except (NewConnectionError, ConnectTimeoutError) as e:
        cause = e.__cause__ if isinstance(e.__cause__, Exception) else TimeoutError()
        raise no_connection(cause, where=where, timeout_s=timeout_s) from None
    except LocationValueError as e:
        raise no_connection(e, where=where, timeout_s=timeout_s) from None
    except ReadTimeoutError:
        raise no_answer(TimeoutError(), page, where=where, timeout_s=timeout_s) from None
    except HTTPError as e:
        # urllib3 passes the original error as the last argument.
        cause = e.args[-1] if e.args and isinstance(e.args[-1], Exception) else e
        if isinstance(cause, IncompleteRead):
            cause = EOFError()
        raise no_answer(cause, page, where=where, timeout_s=timeout_s) from None
