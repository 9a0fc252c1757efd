"""Reads PKCS#12 stores (RFC 7292), and lists their keys by alias.

`cryptography` silently takes the first key. The aliases can be read without a password, because keytool and OpenSSL
encrypt each key separately, in an unencrypted part of the file.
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


def open_store(store: bytes, password: str | None) -> PKCS12KeyAndCertificates:
    """Open a store. Raises ValueError for a wrong or missing password."""
    from cryptography.hazmat.primitives.serialization.pkcs12 import load_pkcs12

    with warnings.catch_warnings():
        # Some public CAs have serial numbers that violate the standard.
        warnings.simplefilter("ignore")
        if password:
            return load_pkcs12(store, password.encode())
        try:
            return load_pkcs12(store, None)
        except ValueError:  # PKCS#12 distinguishes no password from an empty one.
            return load_pkcs12(store, b"")


def protected_keys(store: bytes) -> dict[str, bytes]:
    """Return each key as an EncryptedPrivateKeyInfo (DER) by alias, or nothing if the store cannot be parsed."""
    try:
        return dict(_keys(store))
    except (ValueError, IndexError):  # The store is not DER, but `cryptography` may still read it.
        return {}


def _keys(store: bytes) -> Iterator[tuple[str, bytes]]:
    (pfx,) = _parts(store)
    _, content, *_ = _parts(pfx)
    for part in _parts(_unwrapped(_parts(content)[1])):
        kind, value = _parts(part)
        if kind != _DATA:
            continue
        for bag in _parts(_unwrapped(value)):
            bag_type, key, *attributes = _parts(bag)
            if bag_type == _PROTECTED_KEY:
                yield _name(attributes), key


def _name(attributes: list[bytes]) -> str:
    for attribute in _parts(attributes[0]) if attributes else ():
        kind, values = _parts(attribute)
        if kind == _FRIENDLY_NAME:
            return _parts(values)[0].decode("utf-16-be")
    return ""


def _unwrapped(value: bytes) -> bytes:
    """Return the content of a sequence inside an octet string."""
    return _parts(_parts(value)[0])[0]


def _parts(der: bytes) -> list[bytes]:
    """Return the contents of consecutive DER values."""
    contents, offset = [], 0
    while offset < len(der):
        size, offset = der[offset + 1], offset + 2
        if size & 0x80:
            size, offset = int.from_bytes(der[offset : offset + (size & 0x7F)]), offset + (size & 0x7F)
        contents.append(der[offset : offset + size])
        offset += size
    return contents
