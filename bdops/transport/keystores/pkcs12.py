"""PKCS#12 stores (RFC 7292), with a choice of the key where one has several.

`cryptography` opens them, and silently takes the first key. Which there are, and by what names, is told without a
password: keytool and OpenSSL encrypt each key for itself, in a part of the file that is not encrypted.
"""

from __future__ import annotations

import warnings
from collections.abc import Iterator
from typing import TYPE_CHECKING

if TYPE_CHECKING:
    from cryptography.hazmat.primitives.serialization.pkcs12 import PKCS12KeyAndCertificates

_DATA = bytes.fromhex("2a864886f70d010701")
_PROTECTED_KEY = bytes.fromhex("2a864886f70d010c0a0102")
_FRIENDLY_NAME = bytes.fromhex("2a864886f70d010914")


def opened(store: bytes, password: str | None) -> PKCS12KeyAndCertificates:
    """What is in a store. Raises ValueError when the password does not open it, or there is none and one is needed."""
    from cryptography.hazmat.primitives.serialization.pkcs12 import load_pkcs12

    with warnings.catch_warnings():
        # Of authorities whose serial numbers break the rules, as some public ones do.
        warnings.simplefilter("ignore")
        if password:
            return load_pkcs12(store, password.encode())
        try:
            return load_pkcs12(store, None)
        except ValueError:  # "none" and "empty" are two passwords to PKCS#12
            return load_pkcs12(store, b"")


def protected_keys(store: bytes) -> dict[str, bytes]:
    """The keys by alias, each as an EncryptedPrivateKeyInfo (DER); none where they cannot be told apart."""
    try:
        return dict(_keys(store))
    except (ValueError, IndexError):  # not DER: `cryptography` reads more than that
        return {}


def _keys(store: bytes) -> Iterator[tuple[str, bytes]]:
    (whole,) = _parts(store)
    _, content, *_ = _parts(whole)
    for part in _parts(_unwrapped(_parts(content)[1])):
        kind, value = _parts(part)
        if kind != _DATA:
            continue
        for bag in _parts(_unwrapped(value)):
            what, key, *attributes = _parts(bag)
            if what == _PROTECTED_KEY:
                yield _name(attributes), key


def _name(attributes: list[bytes]) -> str:
    for attribute in _parts(attributes[0]) if attributes else ():
        kind, values = _parts(attribute)
        if kind == _FRIENDLY_NAME:
            return _parts(values)[0].decode("utf-16-be")
    return ""


def _unwrapped(value: bytes) -> bytes:
    """What a sequence in an octet string has in it."""
    return _parts(_parts(value)[0])[0]


def _parts(der: bytes) -> list[bytes]:
    """The contents of the values that stand one after another."""
    found, at = [], 0
    while at < len(der):
        size, at = der[at + 1], at + 2
        if size & 0x80:
            size, at = int.from_bytes(der[at : at + (size & 0x7F)]), at + (size & 0x7F)
        found.append(der[at : at + size])
        at += size
    return found
