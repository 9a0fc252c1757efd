"""Connects to a ZooKeeper server, and translates socket, TLS and HTTP errors."""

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
    """Build the TLS context. Raises ConfigError for unusable files and secrets."""
    return net.tls_context(tls, code="ZK_TLS_FILES")


def connect(address: tuple[str, int], *, timeout_s: float, tls: ssl.SSLContext | None) -> socket.socket:
    """Return a connected socket, with TLS if it is given. Raises Unreachable."""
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
    """Translate a failure to connect: ZK_REFUSED, ZK_CONNECT_TIMEOUT, ZK_NO_POD, ZK_NO_NAME or ZK_NO_ROUTE."""
    if isinstance(error, ConnectionRefusedError):
        return Unreachable("connection refused: nothing listens there", where=where, code="ZK_REFUSED")
    if isinstance(error, TimeoutError):
        return Unreachable(f"no connection within {format_duration(timeout_s)}", where=where, code="ZK_CONNECT_TIMEOUT")
    if isinstance(error, socket.gaierror):
        if pod_is_gone(where.rpartition(":")[0], str(error)):
            return Unreachable(NO_POD, where=where, code="ZK_NO_POD")
        return Unreachable(f"the name does not resolve: {error.strerror}", where=where, code="ZK_NO_NAME")
    return Unreachable(f"no connection: {getattr(error, 'strerror', None) or error}", where=where, code="ZK_NO_ROUTE")


def describe_io_error(
    error: OSError, *, where: str, asked: str, timeout_s: float, hint: str | None = None
) -> BdopsError:
    """Translate a failure of the request `asked`: ZK_SILENT, ZK_TLS, or ZK_CLOSED with the given `hint`."""
    if isinstance(error, TimeoutError):
        return Unreachable(
            f"accepts connections, but did not respond to {asked} within {format_duration(timeout_s)}",
            where=where,
            hint="Check on its host whether the process is paused or overloaded.",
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
            f"the server requires a client certificate that it trusts ({error.reason})",
            where=where,
            hint="Set `tls.cert` and `tls.key`, or renew that certificate.",
            code="ZK_TLS",
        )
    if isinstance(error, ssl.SSLEOFError) and asked != "the TLS handshake":
        # With TLS 1.3 the client's handshake finishes before the server has checked its certificate.
        return NotAuthorised(
            "the server disconnected right after the TLS handshake: it requires a client certificate, or another one",
            where=where,
            hint="Set `tls.cert` and `tls.key`.",
            code="ZK_TLS",
        )
    if isinstance(error, ssl.SSLError) and (mismatch := disagreement_hint(str(error))):
        why = f"no TLS version or cipher in common with the server ({error.reason})"
        return Unreachable(why, where=where, hint=mismatch, code="ZK_TLS")
    if isinstance(error, ssl.SSLError) or asked == "the TLS handshake":
        return Unreachable(
            f"the TLS handshake failed: {getattr(error, 'reason', None) or error.strerror or error}",
            where=where,
            hint="If this port does not use TLS, remove `tls` (or `admin_tls`) from the zk settings.",
            code="ZK_TLS",
        )
    return Unreachable(
        f"the connection broke at {asked}: {error.strerror or error}",
        where=where,
        hint=hint,
        code="ZK_CLOSED",
    )


def describe_http_error(error: HttpFailed | LoginRefused, *, where: str, asked: str, timeout_s: float) -> BdopsError:
    """Translate an HTTP failure, with the same codes and messages as on the client port."""
    cause, port = error.cause, where.partition("/")[0]
    if isinstance(error, NoConnection) and cause:
        return describe_connect_error(cause, where=port, timeout_s=timeout_s)
    if isinstance(cause, ssl.SSLError):
        return describe_io_error(cause, where=port, asked="the TLS handshake", timeout_s=timeout_s)
    if isinstance(cause, OSError):
        return describe_io_error(cause, where=where, asked=asked, timeout_s=timeout_s)
    return Unreachable(
        f"the response to {asked} is not from an AdminServer: {type(cause).__name__}",
        where=where,
        hint="Check `admin_port` and `admin_path` in the inventory (admin.serverPort, admin.commandURL).",
        code="ZK_GARBAGE",
    )
