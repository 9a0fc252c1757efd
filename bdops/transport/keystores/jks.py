"""Reads Java's JKS key stores, in the format of the JDK's `sun.security.provider.JavaKeyStore`.

The only Python library for it has had no release since 2020, and needs a compiler.
"""

from __future__ import annotations

import hashlib
import struct
from dataclasses import dataclass, field

MAGIC = b"\xfe\xed\xfe\xed"
_SALT = _DIGEST = hashlib.sha1().digest_size
_KEY_PROTECTION = bytes.fromhex("060a2b060104012a02110101")
"""OID 1.3.6.1.4.1.42.2.17.1.1 of Sun's KeyProtector."""
_PHRASE = b"Mighty Aphrodite"
"""The JDK mixes it into the digest of the file."""


class WrongPassword(ValueError):
    """The password opens neither the store nor its key."""


@dataclass(frozen=True, slots=True)
class Entry:
    """The DER certificates of an alias, leaf first, and its still encrypted key, if it has one."""

    alias: str
    certificates: tuple[bytes, ...]
    key: bytes | None = field(default=None, repr=False)


def entries(store: bytes, password: str | None = None) -> list[Entry]:
    """Return the entries of a store. A password verifies its integrity, but certificates can be read without one.

    Raises WrongPassword, or ValueError for an invalid store.
    """
    if password is not None:
        body, digest = store[:-_DIGEST], store[-_DIGEST:]
        if hashlib.sha1(_encoded(password) + _PHRASE + body).digest() != digest:
            raise WrongPassword
    try:
        return _Reader(store).entries()
    except (struct.error, UnicodeDecodeError) as e:
        raise ValueError("it is truncated or corrupt") from e


def private_key(protected: bytes, password: str) -> bytes:
    """Decrypt the key of an entry to PKCS#8 (DER). Raises WrongPassword."""
    at = protected.find(_KEY_PROTECTION)
    if at < 0:
        raise ValueError("its key is protected in a way that JKS does not have")
    at += len(_KEY_PROTECTION) + 2  # NULL: the algorithm has no parameters
    long_form = protected[at + 1] & 0x80
    octets = protected[at + 2 + (protected[at + 1] & 0x7F if long_form else 0) :]
    digest, hidden, check = octets[:_SALT], octets[_SALT:-_DIGEST], octets[-_DIGEST:]
    secret, stream = _encoded(password), b""
    while len(stream) < len(hidden):
        digest = hashlib.sha1(secret + digest).digest()
        stream += digest
    key = bytes(a ^ b for a, b in zip(hidden, stream, strict=False))
    if hashlib.sha1(secret + key).digest() != check:
        raise WrongPassword
    return key


def _encoded(password: str) -> bytes:
    return password.encode("utf-16-be")


class _Reader:
    def __init__(self, store: bytes) -> None:
        self._store, self._at = store, len(MAGIC)

    def entries(self) -> list[Entry]:
        self._version, size = self._number(), self._number()
        return [self._entry() for _ in range(size)]

    def _entry(self) -> Entry:
        kind, alias = self._number(), self._text()
        self._bytes(8)  # The creation time.
        if kind == 2:
            return Entry(alias, (self._certificate(),))
        if kind != 1:
            raise ValueError(f"it has an entry of kind {kind}, which JKS does not have")
        key = self._bytes(self._number())
        return Entry(alias, tuple(self._certificate() for _ in range(self._number())), key)

    def _certificate(self) -> bytes:
        if self._version > 1:
            self._text()  # its type, X.509
        return self._bytes(self._number())

    def _number(self) -> int:
        return int(struct.unpack(">I", self._bytes(4))[0])

    def _text(self) -> str:
        return self._bytes(struct.unpack(">H", self._bytes(2))[0]).decode()

    def _bytes(self, size: int) -> bytes:
        data = self._store[self._at : self._at + size]
        if len(data) < size:
            raise struct.error
        self._at += size
        return data
