"""Probes what listens on a port, regardless of the inventory: TLS, the certificate and the first response."""

from __future__ import annotations

import socket
import ssl
import time
from contextlib import suppress
from dataclasses import replace
from functools import cache

from bdops.checks.expiry import ListenerCertificate
from bdops.core.model import Tls
from bdops.errors import ConfigError, Unreachable
from bdops.plugin.endpoints import HTTP_PROBE, Certificate, Signature
from bdops.transport.http_errors import PLAIN_TEXT, NoConnection, no_connection
from bdops.transport.tls import tls_context

WEB_SERVER = "a web server"
SIGNS = (
    Signature(system="an sshd", ask=HTTP_PROBE, answer=rb"^SSH-"),
    Signature(system=WEB_SERVER, ask=HTTP_PROBE, answer=rb"^HTTP/"),
)
"""Signatures of no component. They are tried last, because HTTP-based systems have more specific ones."""
ENOUGH_BYTES = 8192
MORE_S = 0.3
"""How long to wait for more bytes after the first, because not all servers close the connection."""


def connected(address: str, port: int, *, timeout_s: float) -> socket.socket:
    """Open a TCP connection. Raises NoConnection, whose `cause` has the reason."""
    try:
        return socket.create_connection((address, port), timeout=timeout_s)
    except OSError as e:
        raise no_connection(e, where=f"{address}:{port}", timeout_s=timeout_s) from None


def shown_certificate(address: str, port: int, tls: Tls | None, *, timeout_s: float) -> Certificate | None:
    """Return the server's certificate, trusted or not, or None if the port has no TLS. Raises NoConnection.

    Without `tls`, the system's CAs are trusted. The result is empty if the server aborts the handshake because it
    requires a client certificate.
    """
    until = time.monotonic() + timeout_s
    trust = tls or Tls()
    try:
        context = _context(trust)
    except ConfigError:
        context, trust = _unverified_context(), Tls(verify=False)
    try:
        shown = _handshake(address, port, context, until)
        return _parse_certificate(shown, trusted=True if trust.verify else None)
    except ssl.SSLCertVerificationError as e:
        problem = e.verify_message
    except OSError as e:
        return Certificate() if _is_tls(e) else None
    with suppress(OSError):
        return _parse_certificate(
            _handshake(address, port, _unverified_context(), until), trusted=False, problem=problem
        )
    return Certificate(trusted=False, problem=problem)


def listener_certificate(
    instance: str, listener: str, address: str, port: int, tls: Tls | None, *, timeout_s: float, finish: bool = True
) -> ListenerCertificate:
    """Return the certificate of a TLS listener, even if it is expired or untrusted. Only a handshake is sent.

    `tls` supplies the client certificate for a listener that requires one. Without `finish`, a TLS 1.3 handshake is
    abandoned once the certificate has arrived, so that the server has no client to reject. Raises Unreachable or
    ConfigError.
    """
    from cryptography import x509

    context = tls_context(replace(tls, verify=False)) if tls and tls.cert else _unverified_context()
    handshake = _handshake if finish else _unfinished_handshake
    try:
        shown = x509.load_der_x509_certificate(handshake(address, port, context, time.monotonic() + timeout_s))
    except (OSError, ValueError) as e:
        raise Unreachable(f"the TLS handshake failed: {e}", where=f"{address}:{port}") from None
    return ListenerCertificate(
        instance=instance,
        listener=listener,
        expires_at=shown.not_valid_after_utc,
        valid_from=shown.not_valid_before_utc,
        serial=f"{shown.serial_number:X}",
    )


def answer_to(ask: bytes, address: str, port: int, *, tls: bool, timeout_s: float) -> bytes:
    """Send `ask` and return the first bytes of the response, which are empty if the server closes or stays silent."""
    until, answer = time.monotonic() + timeout_s, b""
    with suppress(OSError, NoConnection), connected(address, port, timeout_s=timeout_s) as plain:
        channel = _unverified_context().wrap_socket(plain) if tls else plain
        with channel:
            channel.sendall(ask)
            while len(answer) < ENOUGH_BYTES:
                channel.settimeout(MORE_S if answer else max(0.01, until - time.monotonic()))
                if not (part := channel.recv(ENOUGH_BYTES)):
                    break
                answer += part
    return answer


@cache
def _context(tls: Tls) -> ssl.SSLContext:
    """Cached, because creating a context rereads the system's CAs."""
    return tls_context(tls)


def _unverified_context() -> ssl.SSLContext:
    """Return a context without verification. Nothing secret may be sent over it."""
    return _context(Tls(verify=False))


def _handshake(address: str, port: int, context: ssl.SSLContext, until: float) -> bytes:
    """Return the server's certificate in DER."""
    left_s = max(0.01, until - time.monotonic())
    with connected(address, port, timeout_s=left_s) as plain:
        plain.settimeout(max(0.01, until - time.monotonic()))
        with context.wrap_socket(plain, server_hostname=address) as channel:
            return channel.getpeercert(binary_form=True) or b""


def _unfinished_handshake(address: str, port: int, context: ssl.SSLContext, until: float) -> bytes:
    """Return the server's certificate in DER, without sending the messages that the client may send after it."""
    incoming, outgoing = ssl.MemoryBIO(), ssl.MemoryBIO()
    channel = context.wrap_bio(incoming, outgoing, server_hostname=address)
    with connected(address, port, timeout_s=max(0.01, until - time.monotonic())) as plain:
        while True:
            with suppress(ssl.SSLWantReadError):
                channel.do_handshake()
                return channel.getpeercert(binary_form=True) or b""
            plain.settimeout(max(0.01, until - time.monotonic()))
            plain.sendall(outgoing.read())
            if not (received := plain.recv(ENOUGH_BYTES)):
                raise ConnectionError("the server closed the connection")
            incoming.write(received)


def _is_tls(error: OSError) -> bool:
    """Return whether a handshake failed with a TLS alert, as opposed to garbage or silence."""
    if not isinstance(error, ssl.SSLError) or isinstance(error, (ssl.SSLEOFError, ssl.SSLZeroReturnError)):
        return False
    return not any(sign in (error.reason or "EOF") for sign in (*PLAIN_TEXT, "EOF"))


def _parse_certificate(der: bytes, *, trusted: bool | None, problem: str | None = None) -> Certificate:
    from cryptography import x509

    certificate = x509.load_der_x509_certificate(der)
    names: tuple[str, ...] = ()
    with suppress(x509.ExtensionNotFound, ValueError):
        alt_names = certificate.extensions.get_extension_for_class(x509.SubjectAlternativeName).value
        names = tuple(str(n.value) for n in alt_names if isinstance(n, (x509.DNSName, x509.IPAddress)))
    return Certificate(
        names=names,
        until=certificate.not_valid_after_utc,
        issuer=certificate.issuer.rfc4514_string() or None,
        trusted=trusted,
        problem=problem,
    )
