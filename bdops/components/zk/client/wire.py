"""Sockets to a ZooKeeper server, with TLS where it is set, and the words for all the ways in which they fail."""

from __future__ import annotations

import socket
import ssl
import time

from bdops.core.model import Tls
from bdops.core.units import format_duration
from bdops.errors import BdopsError, NotAuthorised, Unreachable
from bdops.transport import tls as net
from bdops.transport.http_errors import (
    NO_POD,
    HttpFailed,
    LoginRefused,
    NoConnection,
    disagreement_hint,
    pod_is_gone,
    untrusted_hint,
    wants_certificate,
)


def tls_context(tls: Tls) -> ssl.SSLContext:
    """The TLS side of the settings. Raises ConfigError for files and secrets that cannot be used."""
    return net.tls_context(tls, code="ZK_TLS_FILES")


def connect(address: tuple[str, int], *, timeout_s: float, tls: ssl.SSLContext | None) -> socket.socket:
    """A connected socket, over TLS if asked. Raises Unreachable with the reason in words."""
    where = f"{address[0]}:{address[1]}"
    deadline = time.monotonic() + timeout_s
    try:
        plain = socket.create_connection(address, timeout=timeout_s)
    except OSError as e:
        raise describe_connect_error(e, where=where, timeout_s=timeout_s) from None
    if tls is None:
        return plain
    try:
        plain.settimeout(max(0.001, deadline - time.monotonic()))
        return tls.wrap_socket(plain, server_hostname=address[0])
    except OSError as e:
        plain.close()
        raise describe_io_error(e, where=where, asked="the TLS handshake", timeout_s=timeout_s) from None


def describe_connect_error(error: Exception, *, where: str, timeout_s: float) -> BdopsError:
    """Why no connection came to be, as an Unreachable: code ZK_REFUSED, ZK_NO_POD, ZK_NO_ROUTE, ..."""
    if isinstance(error, ConnectionRefusedError):
        return Unreachable("connection refused: nothing listens there", where=where, code="ZK_REFUSED")
    if isinstance(error, TimeoutError):
        return Unreachable(f"no connection within {format_duration(timeout_s)}", where=where, code="ZK_CONNECT_TIMEOUT")
    if isinstance(error, socket.gaierror):
        if pod_is_gone(where.rpartition(":")[0], str(error)):
            return Unreachable(NO_POD, where=where, code="ZK_NO_POD")
        return Unreachable(f"the name does not resolve: {error.strerror}", where=where, code="ZK_NO_NAME")
    return Unreachable(f"no connection: {getattr(error, 'strerror', None) or error}", where=where, code="ZK_NO_ROUTE")


def describe_io_error(error: OSError, *, where: str, asked: str, timeout_s: float) -> BdopsError:
    """Why a connected server gave no answer to `asked`, as an Unreachable: code ZK_SILENT, ZK_TLS or ZK_CLOSED."""
    if isinstance(error, TimeoutError):
        return Unreachable(
            f"accepts connections, but did not answer {asked} within {format_duration(timeout_s)}",
            where=where,
            hint="a paused or overloaded process does so: look at it on its host",
            code="ZK_SILENT",
        )
    if isinstance(error, ssl.SSLCertVerificationError):
        return Unreachable(
            f"the server's certificate is not accepted: {error.verify_message}",
            where=where,
            hint=untrusted_hint(error.verify_message),
            code="ZK_TLS",
        )
    if isinstance(error, ssl.SSLError) and wants_certificate(str(error)):
        return NotAuthorised(
            f"the server wants a client certificate that it trusts ({error.reason})",
            where=where,
            hint="set `tls.cert` and `tls.key`, or renew that certificate",
            code="ZK_TLS",
        )
    if isinstance(error, ssl.SSLEOFError) and asked != "the TLS handshake":
        # With TLS 1.3 a client takes the handshake for done before the server has looked at its certificate.
        return NotAuthorised(
            "the server closed the connection right after the TLS handshake: it wants a client certificate, or another "
            "one",
            where=where,
            hint="set `tls.cert` and `tls.key`",
            code="ZK_TLS",
        )
    if isinstance(error, ssl.SSLError) and (hint := disagreement_hint(str(error))):
        why = f"the server and we have no TLS in common ({error.reason})"
        return Unreachable(why, where=where, hint=hint, code="ZK_TLS")
    if isinstance(error, ssl.SSLError) or asked == "the TLS handshake":
        return Unreachable(
            f"the TLS handshake failed: {getattr(error, 'reason', None) or error.strerror or error}",
            where=where,
            hint="does this port speak TLS? Without it, remove `tls` (or `admin_tls`) from the zk settings",
            code="ZK_TLS",
        )
    return Unreachable(
        f"the connection broke at {asked}: {error.strerror or error}",
        where=where,
        hint="a server does so that has `maxClientCnxns` connections (60) from this machine: see its log"
        if asked.startswith("the word ")
        else None,
        code="ZK_CLOSED",
    )


def describe_http_error(error: HttpFailed | LoginRefused, *, where: str, asked: str, timeout_s: float) -> BdopsError:
    """The same for a question by HTTP: a failure has one code, and the same words on every port."""
    cause, port = error.cause, where.partition("/")[0]
    if isinstance(error, NoConnection) and cause:
        return describe_connect_error(cause, where=port, timeout_s=timeout_s)
    if isinstance(cause, ssl.SSLError):
        return describe_io_error(cause, where=port, asked="the TLS handshake", timeout_s=timeout_s)
    if isinstance(cause, OSError):
        return describe_io_error(cause, where=where, asked=asked, timeout_s=timeout_s)
    return Unreachable(
        f"the answer to {asked} is not an AdminServer's: {type(cause).__name__}",
        where=where,
        hint="check `admin_port` and `admin_path` of the zk settings (admin.serverPort, admin.commandURL)",
        code="ZK_GARBAGE",
    )
