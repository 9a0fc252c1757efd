"""What listens at a port, whatever the inventory says: TLS or not, with which certificate, and what it answers."""

from __future__ import annotations

import socket
import ssl
import time
from contextlib import suppress
from functools import cache

from bdops.core.model import Tls
from bdops.errors import ConfigError
from bdops.plugin.endpoints import HTTP_PROBE, Certificate, Signature
from bdops.transport.http_errors import PLAIN_TEXT, NoConnection, no_connection
from bdops.transport.tls import tls_context

WEB_SERVER = "a web server"
SIGNS = (
    Signature(system="an sshd", ask=HTTP_PROBE, answer=rb"^SSH-"),
    Signature(system=WEB_SERVER, ask=HTTP_PROBE, answer=rb"^HTTP/"),
)
"""Those of no component. They come last: systems that speak HTTP have better ones."""
ENOUGH_BYTES = 8192
MORE_S = 0.3
"""How long more is waited for once there is an answer: not all servers hang up after it."""


def connected(address: str, port: int, *, timeout_s: float) -> socket.socket:
    """A connection to whatever listens there. Raises NoConnection, whose `cause` says why there is none."""
    try:
        return socket.create_connection((address, port), timeout=timeout_s)
    except OSError as e:
        raise no_connection(e, where=f"{address}:{port}", timeout_s=timeout_s) from None


def shown_certificate(address: str, port: int, tls: Tls | None, *, timeout_s: float) -> Certificate | None:
    """What the server shows of itself, trusted or not; None where it speaks no TLS. Raises NoConnection.

    `tls` says whom to trust; without it the system's authorities are asked. There is nothing in the answer where the
    server ends the handshake as it wants a client's certificate.
    """
    until = time.monotonic() + timeout_s
    trust = tls or Tls()
    try:
        context = _context(trust)
    except ConfigError:
        context, trust = _trusting(), Tls(verify=False)
    try:
        shown = _handshake(address, port, context, until)
        return _read(shown, trusted=True if trust.verify else None)
    except ssl.SSLCertVerificationError as e:
        problem = e.verify_message
    except OSError as e:
        return Certificate() if _is_tls(e) else None
    with suppress(OSError):
        return _read(_handshake(address, port, _trusting(), until), trusted=False, problem=problem)
    return Certificate(trusted=False, problem=problem)


def answer_to(ask: bytes, address: str, port: int, *, tls: bool, timeout_s: float) -> bytes:
    """The first bytes that a port answers; none when it hangs up or is silent."""
    until, answer = time.monotonic() + timeout_s, b""
    with suppress(OSError, NoConnection), connected(address, port, timeout_s=timeout_s) as plain:
        channel = _trusting().wrap_socket(plain) if tls else plain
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
    """One for all servers: each would read the system's authorities again."""
    return tls_context(tls)


def _trusting() -> ssl.SSLContext:
    """For looking alone: nothing that is secret is said."""
    return _context(Tls(verify=False))


def _handshake(address: str, port: int, context: ssl.SSLContext, until: float) -> bytes:
    """The server's certificate (DER)."""
    left_s = max(0.01, until - time.monotonic())
    with connected(address, port, timeout_s=left_s) as plain:
        plain.settimeout(max(0.01, until - time.monotonic()))
        with context.wrap_socket(plain, server_hostname=address) as channel:
            return channel.getpeercert(binary_form=True) or b""


def _is_tls(error: OSError) -> bool:
    """Whether a handshake failed as one with a server that speaks TLS: by an alert, and not by garbage or silence."""
    if not isinstance(error, ssl.SSLError) or isinstance(error, (ssl.SSLEOFError, ssl.SSLZeroReturnError)):
        return False
    return not any(sign in (error.reason or "EOF") for sign in (*PLAIN_TEXT, "EOF"))


def _read(der: bytes, *, trusted: bool | None, problem: str | None = None) -> Certificate:
    from cryptography import x509

    found = x509.load_der_x509_certificate(der)
    names: tuple[str, ...] = ()
    with suppress(x509.ExtensionNotFound, ValueError):
        told = found.extensions.get_extension_for_class(x509.SubjectAlternativeName).value
        names = tuple(str(n.value) for n in told if isinstance(n, (x509.DNSName, x509.IPAddress)))
    return Certificate(
        names=names,
        until=found.not_valid_after_utc,
        issuer=found.issuer.rfc4514_string() or None,
        trusted=trusted,
        problem=problem,
    )
