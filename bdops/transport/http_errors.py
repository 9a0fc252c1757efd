"""Typed errors for failed HTTP exchanges, and advice for TLS failures. The wording fits every system."""

from __future__ import annotations

import re
import socket
import ssl
from typing import TypeVar
from urllib.parse import urlsplit

from bdops.core.units import format_duration
from bdops.errors import BdopsError, NotAuthorised, Unreachable
from bdops.transport.dns import resolve_addresses

SHOWN_CHARS = 200
"""How much of a server's message is shown."""

_CERTIFICATE_WANTED = (
    "CERTIFICATE_REQUIRED", "BAD_CERTIFICATE", "CERTIFICATE_UNKNOWN", "UNKNOWN_CA", "CERTIFICATE_EXPIRED",
    "CERTIFICATE_REVOKED",
)  # fmt: skip
"""The TLS alerts for a missing or untrusted client certificate."""
PLAIN_TEXT = ("WRONG_VERSION_NUMBER", "RECORD_LAYER_FAILURE", "UNKNOWN_PROTOCOL", "HTTP_REQUEST")
"""OpenSSL's errors for a handshake response that is not TLS."""


TLS_NOT_AGREED = "TLS_NOT_AGREED"
"""The error code for a server that responds, but disagrees with the inventory about TLS. It may be serving other
clients.
"""


NO_NAME = "NO_NAME"
"""The error code for a host name that does not resolve here. DNS may be down, so the server's state is unknown."""

NO_POD = "Kubernetes has no ready pod of that name"


def is_dns_down(error: str) -> bool:
    """Return whether a glibc or musl resolver error means that no DNS server responded."""
    return re.search("temporary failure|try again", error, re.IGNORECASE) is not None


def pod_is_gone(name: str, error: str) -> bool:
    """Return whether an unresolvable name means that its Kubernetes pod is down. `error` is the resolver's message.

    A pod has a name only while it is ready (Kubernetes, "DNS for Services and Pods"). If the cluster's DNS responds and
    lacks the name, no client can reach the pod either.
    """
    zone = re.search(r"\.svc(\.[^:]+)?$", name.rstrip("."))
    return bool(zone and not is_dns_down(error) and resolve_addresses(f"kubernetes.default{zone[0]}"))


def unresolved(name: str, error: str) -> tuple[str, str | None]:
    """Return the message and error code for a name that does not resolve. `error` is the resolver's message."""
    return (NO_POD, None) if pod_is_gone(name, error) else (f"the name does not resolve: {error}", NO_NAME)


def wants_certificate(error: str) -> bool:
    """Return whether an OpenSSL error means that the client certificate is missing or rejected."""
    return any(sign in error.upper().replace(" ", "_") for sign in _CERTIFICATE_WANTED)


_NOTHING_IN_COMMON = (
    "PROTOCOL_VERSION", "UNSUPPORTED_PROTOCOL", "HANDSHAKE_FAILURE", "NO_SHARED_CIPHER", "INSUFFICIENT_SECURITY",
    "LEGACY_RENEGOTIATION", "LEGACY_SIGALG", "SIGNATURE_TYPE",
)  # fmt: skip


def disagreement_hint(error: str) -> str | None:
    """Return advice if an OpenSSL error means that there is no common TLS version or cipher."""
    signs = error.upper().replace(" ", "_")
    if "DH_KEY_TOO_SMALL" in signs:
        return "Start that server's Java with -Djdk.tls.ephemeralDHKeySize=2048: current clients reject shorter keys."
    if not any(sign in signs for sign in _NOTHING_IN_COMMON):
        return None
    return (
        "The server allows only TLS versions before 1.2, or obsolete ciphers. Update its Java, and check its TLS "
        "settings (`ssl.enabled.protocols` and `ssl.cipher.suites` in Kafka, `supported_protocols` in Elasticsearch)."
    )


def untrusted_code(why: str) -> str | None:
    """Return the error code for a rejected server certificate.

    An expired one fails for every client, so it has none.
    """
    return None if "expired" in why else TLS_NOT_AGREED


def untrusted_hint(why: str, key: str = "tls") -> str:
    """Return advice for OpenSSL's reason for rejecting a server certificate. `key` is the inventory's TLS section."""
    if "expired" in why:
        return "Renew the server's certificate: clients and the other servers reject it too."
    if "not yet valid" in why:
        return "The certificate is not valid yet. Check this machine's clock with `timedatectl`."
    if "IP address mismatch" in why:
        return (
            "`address` in the inventory must be a name in the certificate. An IP address matches only an `IP:` entry, "
            f"not a `DNS:` entry. `{key}.verify_name: false` accepts any name."
        )
    if "match" in why:
        return (
            f"`address` in the inventory must be a name in the certificate. `{key}.verify_name: false` accepts "
            f"any name."
        )
    if "weak" in why or "small" in why:
        return "The server needs a new certificate, with a longer key and a SHA-256 signature."
    hint = f"Set `{key}.ca` to the certificate of the CA that signed it."
    if "issuer" in why or "first certificate" in why:
        hint += (
            " If it already is, the server does not send its intermediate certificates: append them to its "
            "certificate file."
        )
    return hint


class HttpFailed(Unreachable):
    """There was no complete response. `cause` is the socket's or parser's exception."""

    cause: Exception | None = None
    may_be_local = False
    """Whether DNS or the inventory may be at fault, so that the server may well be running."""


class NoConnection(HttpFailed):
    """The connection was refused or timed out, or there is no route or no such name. See `cause`."""


class TimedOut(HttpFailed):
    """The connection opened, but the response did not arrive in time."""


class TlsFailed(HttpFailed):
    """The server does not speak TLS, or its certificate is rejected."""

    may_be_local = True


class NotHttp(HttpFailed):
    """The server speaks another protocol."""

    may_be_local = True


class BadStatus(Unreachable):
    """A complete response with an unexpected status."""


class LoginRefused(NotAuthorised):
    """The server requires different credentials. `cause` is set if it requires a client certificate."""

    cause: Exception | None = None


FailedT = TypeVar("FailedT", HttpFailed, NoConnection, LoginRefused)


def no_connection(cause: Exception, *, where: str, timeout_s: float) -> NoConnection:
    code = None
    if isinstance(cause, ConnectionRefusedError):
        why = "connection refused: nothing listens there"
    elif isinstance(cause, TimeoutError):
        why = f"no connection within {format_duration(timeout_s)}"
    elif isinstance(cause, socket.gaierror):
        host = urlsplit(where if "//" in where else f"//{where}").hostname
        why, code = unresolved(host or "", cause.strerror or str(cause))
    else:
        why = f"no connection: {getattr(cause, 'strerror', None) or cause}"
    error = NoConnection(why, where=where)
    error.may_be_local = code == NO_NAME
    return _with_cause(error, cause)


def no_answer(cause: Exception, page: str, *, where: str, timeout_s: float) -> BdopsError:
    """Return the error for a server that accepted the connection but sent no complete response."""
    if isinstance(cause, TimeoutError):
        return _with_cause(TimedOut(f"no answer to {page} within {format_duration(timeout_s)}", where=where), cause)
    if isinstance(cause, ssl.SSLError):
        return _tls_error(cause, where)
    if isinstance(cause, ConnectionError):  # http.client's RemoteDisconnected is one too
        tls = "" if where.startswith("https") else "; the port may use TLS, or the server may be saturated"
        error = HttpFailed(f"the server closed the connection at {page}{tls}", where=where)
        error.may_be_local = bool(tls)
        return _with_cause(error, cause)
    if isinstance(cause, OSError):
        return _with_cause(HttpFailed(f"the connection broke at {page}: {cause.strerror or cause}", where=where), cause)
    if isinstance(cause, EOFError):
        return _with_cause(HttpFailed(f"the answer to {page} broke off", where=where), cause)
    return _with_cause(
        NotHttp(
            f"the answer to {page} is not HTTP: {type(cause).__name__}",
            where=where,
            hint="Check the port in the inventory: it may use TLS or another protocol.",
        ),
        cause,
    )


def _tls_error(cause: ssl.SSLError, where: str) -> BdopsError:
    reason = getattr(cause, "reason", None) or str(cause)
    if isinstance(cause, ssl.SSLCertVerificationError):
        return _with_cause(
            TlsFailed(
                f"no TLS: the server's certificate is not accepted: {cause.verify_message}",
                where=where,
                hint=untrusted_hint(cause.verify_message),
            ),
            cause,
        )
    if wants_certificate(reason):
        return _with_cause(
            LoginRefused(
                f"the server requires a client certificate that it trusts ({reason})",
                where=where,
                hint="Set `cert` and `key` under `tls`, or renew that certificate.",
            ),
            cause,
        )
    if hint := disagreement_hint(reason):
        why = f"the server shares no TLS version or cipher with bdops ({reason})"
        return _with_cause(TlsFailed(why, where=where, hint=hint, code=TLS_NOT_AGREED), cause)
    plain = any(sign in reason.upper().replace(" ", "_") for sign in PLAIN_TEXT)
    return _with_cause(
        TlsFailed(
            "no TLS: the server answers in plain text" if plain else f"no TLS: the handshake failed: {reason}",
            where=where,
            hint="The inventory says that this port uses TLS: check `tls` and the port there.",
        ),
        cause,
    )


def _with_cause(error: FailedT, cause: Exception) -> FailedT:
    error.cause = cause
    return error


def bad_status(status: int, reason: str, body: bytes, challenge: str, page: str, where: str) -> BdopsError:
    """Return the error for an unexpected status. `challenge` is the WWW-Authenticate header."""
    excerpt = body_excerpt(body)
    text = f"HTTP {status} {short_reason(reason)}".rstrip() + f" for {page}"
    if status in (401, 403):
        if "Negotiate" in challenge:
            text += ": the server accepts only Kerberos (`security: kerberos`)"
        elif excerpt and not (reason and short_reason(reason) in excerpt):
            text += f": {excerpt}"
        return LoginRefused(text, where=where)
    return BadStatus(text + (f": {excerpt}" if excerpt and excerpt not in reason else ""), where=where)


def short_reason(reason: str) -> str:
    """Shorten a status line's reason phrase, in which Hadoop puts a whole stack trace."""
    return re.split(r"[?\s]+at ", reason, maxsplit=1)[0][:SHOWN_CHARS]


def body_excerpt(body: bytes) -> str:
    """Return the start of a response body, without HTML tags."""
    text = body[: 8 * SHOWN_CHARS].decode(errors="replace")
    plain = re.sub(r"(?s)<(style|script|title)\b.*?</\1>|<[^>]*>", " ", text)
    words = " ".join(plain.split())
    return words if len(words) <= SHOWN_CHARS else f"{words[:SHOWN_CHARS]}..."
