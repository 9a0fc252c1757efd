"""urllib3 below the HTTP client. Imported with the first question: it takes a while to load."""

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


class _Timely(HTTPConnection):
    """A connection whose reads end by `until`, and none of which waits for longer than `each_s`.

    urllib3's own limits are for each read: a server that drips a byte now and then is never too slow for them.
    """

    each_s = until = math.inf

    def getresponse(self) -> urllib3.HTTPResponse:  # type: ignore[override]
        # urllib3 has just put there what is left of the time.
        assert self.timeout is not None
        self.each_s, self.until = math.inf, time.monotonic() + self.timeout
        return super().getresponse()

    def response_class(self, sock: socket.socket, *args: Any, **more: Any) -> Any:  # type: ignore[override]
        return super().response_class(_Reader(sock, self), *args, **more)  # type: ignore[arg-type]

    def wait_s(self) -> float:
        """How long the next read may take. Raises TimeoutError when there is no time left."""
        if (left_s := min(self.each_s, self.until - time.monotonic())) <= 0:
            raise TimeoutError
        return left_s


class TlsConnection(HTTPSConnection):
    """With TLS 1.3 a server refuses our certificate after the handshake: this one hears why."""

    def send(self, data: Any) -> None:
        try:
            super().send(data)
        except ssl.SSLEOFError as e:
            raise BrokenPipeError from e  # urllib3 then reads what the server said


class _TimelyTls(_Timely, TlsConnection):
    def connect(self) -> None:
        try:
            super().connect()
        except ConnectionError as e:  # of the handshake: without a connection urllib3 has an error of its own
            raise ssl.SSLError("the server hung up") from e


class _Reader(io.RawIOBase):
    """A socket's bytes; http.client takes it for the socket."""

    def __init__(self, sock: socket.socket, connection: _Timely) -> None:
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
    ConnectionCls = _Timely


class _TlsPool(urllib3.HTTPSConnectionPool):
    ConnectionCls = _TimelyTls


def pool_of(address: str, port: int, tls: ssl.SSLContext | None) -> urllib3.HTTPConnectionPool:
    """The connections to one server, of which one is kept. Proxies of the environment are not asked."""
    if tls is None:
        return _Pool(address, port)
    # Where the context does not look at names, urllib3 would.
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
    """The answer's head. `timeout_s` is for all of the exchange where it is `whole`, else for each wait."""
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
        # Servers close idle connections, and may do so while a question is on its way: that one was not heard.
        was_kept = pool.num_connections == made
        if not was_kept or method != "GET" or not isinstance(e.args[-1], ConnectionError):
            raise
    return once()


def be_patient(response: urllib3.HTTPResponse, *, each_s: float, until: float) -> None:
    """From now on only each read has a limit, and the moment after which nothing goes on."""
    if isinstance(response.connection, _Timely):
        response.connection.each_s, response.connection.until = each_s, until


@contextmanager
def in_words(page: str, *, where: str, timeout_s: float) -> Iterator[None]:
    """What urllib3 raises, as an error of ours."""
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
        # urllib3 puts the first error last among the arguments of its own.
        cause = e.args[-1] if e.args and isinstance(e.args[-1], Exception) else e
        if isinstance(cause, IncompleteRead):
            cause = EOFError()
        raise no_answer(cause, page, where=where, timeout_s=timeout_s) from None
