"""Why an HTTP exchange failed, as errors with a type for each reason, in words that fit every system."""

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
"""So much of what a server says is shown."""

_CERTIFICATE_WANTED = (
    "CERTIFICATE_REQUIRED", "BAD_CERTIFICATE", "CERTIFICATE_UNKNOWN", "UNKNOWN_CA", "CERTIFICATE_EXPIRED",
    "CERTIFICATE_REVOKED",
)  # fmt: skip
"""What a server's alerts say of a client without a certificate, or with one that it does not trust."""
PLAIN_TEXT = ("WRONG_VERSION_NUMBER", "RECORD_LAYER_FAILURE", "UNKNOWN_PROTOCOL", "HTTP_REQUEST")
"""What OpenSSL says when the other side answers a handshake with something that is not TLS."""


TLS_NOT_AGREED = "TLS_NOT_AGREED"
"""The code where a server answers, and it and the inventory do not agree about TLS: it may well serve others."""


NO_NAME = "NO_NAME"
"""The code where a host's name leads nowhere from here. That says nothing of the server: DNS may be away."""

NO_POD = "Kubernetes has no ready pod of that name"


def is_dns_down(said: str) -> bool:
    """Whether nobody answers for a name, by the resolver's words: those of glibc, or of musl."""
    return re.search("temporary failure|try again", said, re.IGNORECASE) is not None


def pod_is_gone(name: str, said: str) -> bool:
    """Whether a name that leads nowhere is known to be the server's fault; `said` are the resolver's words.

    A pod has a name while it is ready (Kubernetes, "DNS for Services and Pods"). So where the DNS of its cluster
    answers, and has no such name, no client reaches it either.
    """
    zone = re.search(r"\.svc(\.[^:]+)?$", name.rstrip("."))
    return bool(zone and not is_dns_down(said) and resolve_addresses(f"kubernetes.default{zone[0]}"))


def unresolved(name: str, said: str) -> tuple[str, str | None]:
    """What to say of a server whose name leads nowhere, and the error's code; `said` are the resolver's words."""
    return (NO_POD, None) if pod_is_gone(name, said) else (f"the name does not resolve: {said}", NO_NAME)


def wants_certificate(said: str) -> bool:
    """Whether an error of TLS, in OpenSSL's words, is that the server wants a certificate of ours, or another one."""
    return any(sign in said.upper().replace(" ", "_") for sign in _CERTIFICATE_WANTED)


_NOTHING_IN_COMMON = (
    "PROTOCOL_VERSION", "UNSUPPORTED_PROTOCOL", "HANDSHAKE_FAILURE", "NO_SHARED_CIPHER", "INSUFFICIENT_SECURITY",
    "LEGACY_RENEGOTIATION", "LEGACY_SIGALG", "SIGNATURE_TYPE",
)  # fmt: skip


def disagreement_hint(said: str) -> str | None:
    """What to do where a server speaks TLS, and has no version or cipher in common with us; None for other errors.

    `said`: OpenSSL's words.
    """
    signs = said.upper().replace(" ", "_")
    if "DH_KEY_TOO_SMALL" in signs:
        return "start that server's Java with -Djdk.tls.ephemeralDHKeySize=2048: clients of today take no shorter key"
    if not any(sign in signs for sign in _NOTHING_IN_COMMON):
        return None
    return (
        "the server allows only versions of TLS before 1.2, or ciphers that nobody uses any more: update its Java, and "
        "see its settings for them (`ssl.enabled.protocols` and `ssl.cipher.suites` of Kafka, `supported_protocols` "
        "of Elasticsearch)"
    )


def untrusted_code(why: str) -> str | None:
    """The code for a certificate that is not accepted, by OpenSSL's words. One that has expired is nobody's."""
    return None if "expired" in why else TLS_NOT_AGREED


def untrusted_hint(why: str, key: str = "tls") -> str:
    """What to do about a server's certificate that is not accepted, by OpenSSL's words for it. Pure.

    `key`: the settings that say whom bdops trusts.
    """
    if "expired" in why:
        return "renew the server's certificate: clients and the other servers refuse it too"
    if "not yet valid" in why:
        return "the certificate begins later than now. Is the clock of this machine right? `timedatectl`"
    if "IP address mismatch" in why:
        return (
            "`address` in the inventory must be a name that the certificate has. An IP address counts only where it "
            f"stands there as `IP:`, and not as `DNS:`. `{key}.verify_name: false` takes it with any name"
        )
    if "match" in why:
        return (
            "`address` in the inventory must be a name that the certificate has. "
            f"`{key}.verify_name: false` takes it with any name"
        )
    if "weak" in why or "small" in why:
        return "the server needs a new certificate, with a longer key and a signature by SHA-256"
    hint = f"set `{key}.ca` to the file of the authority that signed it"
    if "issuer" in why or "first certificate" in why:
        hint += (
            ". If it names that one already, the server does not send the certificates between them: add them to its "
            "certificate file, behind its own"
        )
    return hint


class HttpFailed(Unreachable):
    """There is no whole answer. `cause` is what the socket or the parser said."""

    cause: Exception | None = None


class NoConnection(HttpFailed):
    """Refused, no route, no such name, or no connection in time: `cause` tells which."""


class TimedOut(HttpFailed):
    """Connected, and the answer was not there in time."""


class TlsFailed(HttpFailed):
    """The server speaks no TLS, or has a certificate that is not accepted."""


class NotHttp(HttpFailed):
    """What answers speaks something else."""


class BadStatus(Unreachable):
    """A whole answer with a status that was not asked for."""


class LoginRefused(NotAuthorised):
    """The server wants a login, or another one; or it wants a client's certificate: then there is a `cause`."""

    cause: Exception | None = None


FailedT = TypeVar("FailedT", HttpFailed, NoConnection, LoginRefused)


def no_connection(cause: Exception, *, where: str, timeout_s: float) -> NoConnection:
    """Why no connection came to be."""
    if isinstance(cause, ConnectionRefusedError):
        why = "connection refused: nothing listens there"
    elif isinstance(cause, TimeoutError):
        why = f"no connection within {format_duration(timeout_s)}"
    elif isinstance(cause, socket.gaierror):
        host = urlsplit(where if "//" in where else f"//{where}").hostname
        why, _ = unresolved(host or "", cause.strerror or str(cause))
    else:
        why = f"no connection: {getattr(cause, 'strerror', None) or cause}"
    return _caused(NoConnection(why, where=where), cause)


def no_answer(cause: Exception, page: str, *, where: str, timeout_s: float) -> BdopsError:
    """Why a server that was reached gave no whole answer."""
    if isinstance(cause, TimeoutError):
        return _caused(TimedOut(f"no answer to {page} within {format_duration(timeout_s)}", where=where), cause)
    if isinstance(cause, ssl.SSLError):
        return _no_tls(cause, where)
    if isinstance(cause, ConnectionError):  # http.client's RemoteDisconnected is one too
        tls = "" if where.startswith("https") else "; a port that speaks TLS does so, or a full server"
        return _caused(HttpFailed(f"the server closed the connection at {page}{tls}", where=where), cause)
    if isinstance(cause, OSError):
        return _caused(HttpFailed(f"the connection broke at {page}: {cause.strerror or cause}", where=where), cause)
    if isinstance(cause, EOFError):
        return _caused(HttpFailed(f"the answer to {page} broke off", where=where), cause)
    return _caused(
        NotHttp(
            f"the answer to {page} is not HTTP: {type(cause).__name__}",
            where=where,
            hint="check the port in the inventory: another protocol, or TLS, may be spoken there",
        ),
        cause,
    )


def _no_tls(cause: ssl.SSLError, where: str) -> BdopsError:
    reason = getattr(cause, "reason", None) or str(cause)
    if isinstance(cause, ssl.SSLCertVerificationError):
        return _caused(
            TlsFailed(
                f"no TLS: the server's certificate is not accepted: {cause.verify_message}",
                where=where,
                hint=untrusted_hint(cause.verify_message),
            ),
            cause,
        )
    if wants_certificate(reason):
        return _caused(
            LoginRefused(
                f"the server wants a client certificate that it trusts ({reason})",
                where=where,
                hint="set `cert` and `key` of `tls`, or renew that certificate",
            ),
            cause,
        )
    if hint := disagreement_hint(reason):
        why = f"the server and we have no TLS in common ({reason})"
        return _caused(TlsFailed(why, where=where, hint=hint, code=TLS_NOT_AGREED), cause)
    plain = any(sign in reason.upper().replace(" ", "_") for sign in PLAIN_TEXT)
    return _caused(
        TlsFailed(
            "no TLS: the server answers in plain text" if plain else f"no TLS: the handshake failed: {reason}",
            where=where,
            hint="the inventory says that this port speaks TLS: see `tls` and the port there",
        ),
        cause,
    )


def _caused(error: FailedT, cause: Exception) -> FailedT:
    error.cause = cause
    return error


def bad_status(status: int, reason: str, body: bytes, challenge: str, page: str, where: str) -> BdopsError:
    """The error that a status is. `challenge`: the header WWW-Authenticate; `body`: its start is enough."""
    said = body_excerpt(body)
    text = f"HTTP {status} {short_reason(reason)}".rstrip() + f" for {page}"
    if status in (401, 403):
        kerberos = "Negotiate" in challenge
        more = (
            ": Kerberos is demanded (`security: kerberos`), and it takes no other login"
            if kerberos
            else f": {said}"
            if said and not (reason and short_reason(reason) in said)
            else ""
        )
        return LoginRefused(text + more, where=where)
    return BadStatus(text + (f": {said}" if said and said not in reason else ""), where=where)


def short_reason(reason: str) -> str:
    """The reason of a status line: Hadoop puts a whole stack trace into it."""
    return re.split(r"[?\s]+at ", reason, maxsplit=1)[0][:SHOWN_CHARS]


def body_excerpt(body: bytes) -> str:
    """The first words of an answer, without the tags of a page."""
    text = body[: 8 * SHOWN_CHARS].decode(errors="replace")
    plain = re.sub(r"(?s)<(style|script|title)\b.*?</\1>|<[^>]*>", " ", text)
    words = " ".join(plain.split())
    return words if len(words) <= SHOWN_CHARS else f"{words[:SHOWN_CHARS]}..."
