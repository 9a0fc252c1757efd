"""The client side of SASL mechanisms that several systems share."""

from __future__ import annotations

import hashlib
import re
import secrets
from collections.abc import Iterable, Sequence
from typing import Protocol

from bdops.transport.kerberos.login import KerberosLogin

AUTHENTICATION, INTEGRITY, PRIVACY = 1, 2, 4
"""The protections of GSSAPI, as bits (RFC 4752, 3.3)."""
MAX_MESSAGE_SIZE = b"\xff\xff\xff"
"""The largest wrapped message size that a client can announce."""
_PAIR = re.compile(r'([\w-]+)=(?:"((?:[^"\\]|\\.)*)"|([^",\s]*))')


class Mechanism(Protocol):
    """Produces the client's messages and consumes the server's. Raises ValueError for an invalid one."""

    def auth_bytes(self) -> bytes: ...
    def receive(self, answer: bytes, /) -> None: ...
    def is_done(self) -> bool: ...


class Gssapi:
    """Kerberos (RFC 4752): authentication, followed by the choice of a protection level."""

    def __init__(
        self, login: KerberosLogin, service: str, hosts: Iterable[str], protections: Sequence[int] = (AUTHENTICATION,)
    ) -> None:
        """Use the first of `hosts` that the KDC knows, and the first of `protections` that the server offers.

        With a protection other than AUTHENTICATION, all later traffic must pass through `sealed` and `opened`. Raises
        ConfigError, NotAuthorised or Unreachable if no ticket is available.
        """
        self._context, self._next = login.first_known(service, hosts)
        self._protections, self._chosen, self._done = protections, 0, False

    def auth_bytes(self) -> bytes:
        return self._next

    def receive(self, answer: bytes, /) -> None:
        from bdops.transport.kerberos.gssapi import GssError

        try:
            if self._chosen:
                self._done = True
            elif not self._context.complete:
                self._next = self._context.step(answer)
            else:
                offered, _ = self._context.unwrap(answer)
                chosen = next(
                    (protection for protection in self._protections if offered and offered[0] & protection), 0
                )
                if not chosen:
                    raise ValueError(
                        "it requires Kerberos to protect all traffic, and bdops supports only TLS for that"
                    )
                size = bytes(3) if chosen == AUTHENTICATION else MAX_MESSAGE_SIZE
                self._next = self._context.wrap(bytes([chosen]) + size, encrypted=False)
                self._chosen = chosen
        except GssError as e:
            raise ValueError(str(e)) from None

    def is_done(self) -> bool:
        return self._done

    def sealed(self, message: bytes) -> bytes:
        """Wrap an outgoing message. Raises OSError."""
        from bdops.transport.kerberos.gssapi import GssError

        if self._chosen == AUTHENTICATION:
            return message
        try:
            return self._context.wrap(message, encrypted=self._chosen == PRIVACY)
        except GssError as e:
            raise OSError(f"Kerberos cannot seal the message: {e}") from None

    def opened(self, sent: bytes) -> bytes:
        """Unwrap an incoming message. Raises OSError if it was tampered with or lacks the agreed protection."""
        from bdops.transport.kerberos.gssapi import GssError

        if self._chosen == AUTHENTICATION:
            return sent
        try:
            message, encrypted = self._context.unwrap(sent)
        except GssError as e:
            raise OSError(f"the answer's seal is broken: {e}") from None
        if self._chosen == PRIVACY and not encrypted:
            raise OSError("the answer is not encrypted")
        return message


class DigestMd5:
    """DIGEST-MD5 (RFC 2831): both sides prove that they know the password without sending it.

    `service` and `host` must be the names that the server uses for itself.
    """

    def __init__(self, user: str, password: str, service: str, host: str) -> None:
        self._user, self._password, self._uri = user, password, f"{service}/{host}"
        self._next = b""
        self._proof: str | None = None
        self._done = False

    def auth_bytes(self) -> bytes:
        return self._next

    def receive(self, answer: bytes, /) -> None:
        fields = {name: quoted or plain for name, quoted, plain in _PAIR.findall(answer.decode(errors="replace"))}
        if self._proof is not None:
            if fields.get("rspauth") != self._proof:
                raise ValueError("it does not know the password itself")
            self._done = True
            return
        if "nonce" not in fields or "auth" not in fields.get("qop", "auth").split(","):
            raise ValueError("its challenge is not valid DIGEST-MD5")
        self._next, self._proof = self._response(fields.get("realm", ""), fields["nonce"], secrets.token_hex(16))

    def is_done(self) -> bool:
        return self._done

    def _response(self, realm: str, nonce: str, own_nonce: str) -> tuple[bytes, str]:
        """Return the response to a challenge and the expected `rspauth` (RFC 2831, 2.1.2.1 and 2.1.3)."""
        secret = _md5(b":".join(map(_bytes, (self._user, _unquote(realm), self._password))))
        key = _md5(secret + f":{nonce}:{own_nonce}".encode()).hex()

        def proof(method: str) -> str:
            what = _md5(f"{method}:{self._uri}".encode()).hex()
            return _md5(f"{key}:{nonce}:00000001:{own_nonce}:auth:{what}".encode()).hex()

        user = re.sub(r'(["\\])', r"\\\1", self._user)
        response = (
            f'charset=utf-8,username="{user}",realm="{realm}",nonce="{nonce}",nc=00000001,cnonce="{own_nonce}",'
            f'digest-uri="{self._uri}",maxbuf=65536,response={proof("AUTHENTICATE")},qop=auth'
        )
        return response.encode(), proof("")


def _md5(data: bytes) -> bytes:
    return hashlib.md5(data, usedforsecurity=False).digest()


def _unquote(quoted: str) -> str:
    return re.sub(r"\\(.)", r"\1", quoted)


def _bytes(text: str) -> bytes:
    """Encode as ISO 8859-1 if possible, else as UTF-8 (RFC 2831, 2.1.2.1)."""
    try:
        return text.encode("latin-1")
    except UnicodeEncodeError:
        return text.encode()
