"""Reads Java key stores and trust stores in the formats PKCS12 and JKS.

The format is detected from the content, because since Java 9 keytool writes PKCS12 into files named `.jks`.
"""

from __future__ import annotations

import re
import textwrap
from collections.abc import Iterable, Sequence
from typing import TYPE_CHECKING, Any

from bdops.transport.keystores import jks, pkcs12

if TYPE_CHECKING:
    from cryptography.x509 import Certificate

_OTHERS = {b"\xce\xce\xce\xce": "a JCEKS store", b"\x00\x00\x00\x01": "a BKS store", b"\x00\x00\x00\x02": "a BKS store"}
_BLOCK = re.compile(r"\s*(-----BEGIN [A-Z ]+-----)([^-:]*)(-----END [A-Z ]+-----)")
_CONVERT = "keytool -importkeystore -srckeystore FILE -destkeystore NEW.p12 -deststoretype PKCS12"


class BadStore(ValueError):
    """An unusable store. FILE in the hint stands for its path."""

    def __init__(self, message: str, hint: str) -> None:
        super().__init__(message)
        self.hint = hint


def is_pem(data: bytes) -> bool:
    """Return whether the data is PEM text, which OpenSSL reads directly."""
    return b"-----BEGIN " in data


def rewrap_pem(pem: str) -> str:
    """Rewrap PEM text for OpenSSL. Kafka accepts it on one line in a properties file."""

    def lines(block: re.Match[str]) -> str:
        return "\n".join((block[1], *textwrap.wrap("".join(block[2].split()), 64), block[3], ""))

    return _BLOCK.sub(lines, pem)


def authorities(data: bytes, password: str | None) -> bytes:
    """Return all certificates of a trust store, in DER. Raises BadStore."""
    if _is_certificate(data):
        return data
    if _is_jks(data):
        certificates = [each for entry in _jks_entries(data, password, "ca_password") for each in entry.certificates]
    else:
        certificates = [_der(each) for each in _certificates(_open_pkcs12(data, password, "ca_password"))]
    if not certificates:
        raise BadStore("it has no certificate", "keytool -importcert -alias ca -file CA.pem -keystore FILE")
    return b"".join(certificates)


def identity(data: bytes, password: str | None, alias: str | None) -> bytes:
    """Return a private key and its certificate chain as unencrypted PEM.

    `alias` selects the key, and may be None if there is only one. Raises BadStore.
    """
    from cryptography.hazmat.primitives import serialization

    key, certificates = (_key_from_jks if _is_jks(data) else _key_from_pkcs12)(data, password, alias)
    pem = serialization.Encoding.PEM
    own = key.private_bytes(pem, serialization.PrivateFormat.PKCS8, serialization.NoEncryption())
    chain = _chain(key, certificates)
    if not chain:
        raise BadStore("it has no certificate for its private key", "keytool -list -v -keystore FILE")
    return b"".join((own, *(each.public_bytes(pem) for each in chain)))


def _key_from_jks(data: bytes, password: str | None, alias: str | None) -> tuple[Any, Sequence[Certificate]]:
    from cryptography.hazmat.primitives.serialization import load_der_private_key
    from cryptography.x509 import load_der_x509_certificate

    # The key may have another password than the store, and only the key's is needed.
    by_alias = {entry.alias: entry for entry in _jks_entries(data, None, "key_password") if entry.key}
    entry = by_alias[_select_alias(list(by_alias), alias)]
    if password is None:
        raise no_password("key_password")
    try:
        key = load_der_private_key(jks.private_key(entry.key or b"", password), None)
    except jks.WrongPassword:
        raise wrong_password("key_password") from None
    return key, [load_der_x509_certificate(each) for each in entry.certificates]


def _key_from_pkcs12(data: bytes, password: str | None, alias: str | None) -> tuple[Any, Sequence[Certificate]]:
    from cryptography.hazmat.primitives.serialization import load_der_private_key

    content = _open_pkcs12(data, password, "key_password")
    name = content.cert.friendly_name if content.cert else None
    keys = pkcs12.protected_keys(data) or ({(name or b"").decode(errors="replace"): b""} if content.key else {})
    chosen = _select_alias(list(keys), alias)
    key = load_der_private_key(keys[chosen], (password or "").encode()) if len(keys) > 1 else content.key
    return key, _certificates(content)


def _select_alias(names: Sequence[str], alias: str | None) -> str:
    """Return the alias of the selected key. As in keytool, aliases are case-insensitive."""
    if not names:
        raise BadStore("it has no private key: it is a truststore", "`ca` takes a truststore, `cert` a keystore")
    matching = [name for name in names if alias is None or name.casefold() == alias.casefold()]
    if len(matching) == 1:
        return matching[0]
    known = ", ".join(names)
    if alias is None:
        raise BadStore(f"it has {len(names)} private keys: {known}", "Select one with `key_alias`.")
    raise BadStore(f"it has no private key with the alias {alias}; it has {known}", "correct `key_alias`")


def _chain(key: Any, certificates: Iterable[Certificate]) -> list[Certificate]:
    """Return the key's certificate followed by its issuers. Other certificates are left out."""
    rest = list(certificates)
    chain = [each for each in rest if each.public_key() == key.public_key()][:1]
    while chain and (signers := [each for each in rest if each not in chain and _is_issued_by(chain[-1], each)]):
        chain.append(signers[0])
    return chain


def _is_issued_by(certificate: Certificate, by: Certificate) -> bool:
    from cryptography.exceptions import InvalidSignature

    try:
        certificate.verify_directly_issued_by(by)
    except (ValueError, TypeError, InvalidSignature):
        return False
    return True


def _jks_entries(data: bytes, password: str | None, key: str) -> list[jks.Entry]:
    try:
        return jks.entries(data, password)
    except jks.WrongPassword:
        raise wrong_password(key) from None


def _open_pkcs12(data: bytes, password: str | None, key: str) -> Any:
    if not _is_pkcs12(data):
        description = _OTHERS.get(data[:4], "no PEM, PKCS12 or JKS file") if data else "empty"
        raise BadStore(f"it is {description}", _CONVERT)
    try:
        return pkcs12.open_store(data, password)
    except ValueError:
        raise (wrong_password(key) if password else no_password(key)) from None


def no_password(key: str) -> BadStore:
    """Return the error for a missing password. `key` is its name in the inventory."""
    return BadStore("it needs a password", f"set `{key}`: {{file: PATH}}")


def wrong_password(key: str, hint: str = "keytool -list -keystore FILE") -> BadStore:
    """Return the error for a wrong password, which PKCS12 cannot distinguish from corruption."""
    return BadStore(f"the password in `{key}` does not open it, or it is damaged", hint)


def _certificates(content: Any) -> list[Certificate]:
    return [each.certificate for each in (content.cert, *content.additional_certs) if each]


def _der(certificate: Certificate) -> bytes:
    from cryptography.hazmat.primitives.serialization import Encoding

    return certificate.public_bytes(Encoding.DER)


def _is_jks(data: bytes) -> bool:
    return data.startswith(jks.MAGIC)


def _is_pkcs12(data: bytes) -> bool:
    """Return whether the data is a DER sequence that starts with the version 3."""
    return data[:1] == b"\x30" and b"\x02\x01\x03" in data[2:9]


def _is_certificate(data: bytes) -> bool:
    """Return whether the data is a DER sequence that starts with another sequence."""
    return data[:2] == b"\x30\x82" and data[4:5] == b"\x30"
