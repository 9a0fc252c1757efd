"""Key stores and trust stores as Java's programs have them: PKCS12 and JKS, told by their content.

The name says little: since Java 9 keytool writes PKCS12 into a file that is called `.jks`.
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
    """A store that cannot be used as it is wanted: why, and what to do. FILE in the hint is the store's."""

    def __init__(self, message: str, hint: str) -> None:
        super().__init__(message)
        self.hint = hint


def is_pem(data: bytes) -> bool:
    """Whether it is text with certificates or a key, which OpenSSL reads itself."""
    return b"-----BEGIN " in data


def in_lines(pem: str) -> str:
    """PEM text as OpenSSL wants it. In a properties file all of it may be one line, which Kafka takes."""

    def lines(block: re.Match[str]) -> str:
        return "\n".join((block[1], *textwrap.wrap("".join(block[2].split()), 64), block[3], ""))

    return _BLOCK.sub(lines, pem)


def authorities(data: bytes, password: str | None) -> bytes:
    """All certificates of a trust store, in DER. Raises BadStore."""
    if _is_certificate(data):
        return data
    if _is_jks(data):
        found = [each for entry in _jks_entries(data, password, "ca_password") for each in entry.certificates]
    else:
        found = [_der(each) for each in _certificates(_opened(data, password, "ca_password"))]
    if not found:
        raise BadStore("it has no certificate", "keytool -importcert -alias ca -file CA.pem -keystore FILE")
    return b"".join(found)


def identity(data: bytes, password: str | None, alias: str | None) -> bytes:
    """A private key of a key store and its certificates, the owner's first, as PEM without a password.

    `alias` says which key; null: the only one. Raises BadStore.
    """
    from cryptography.hazmat.primitives import serialization

    key, certificates = (_of_jks if _is_jks(data) else _of_pkcs12)(data, password, alias)
    pem = serialization.Encoding.PEM
    own = key.private_bytes(pem, serialization.PrivateFormat.PKCS8, serialization.NoEncryption())
    chain = _chain(key, certificates)
    if not chain:
        raise BadStore("it has no certificate for its private key", "keytool -list -v -keystore FILE")
    return b"".join((own, *(each.public_bytes(pem) for each in chain)))


def _of_jks(data: bytes, password: str | None, alias: str | None) -> tuple[Any, Sequence[Certificate]]:
    from cryptography.hazmat.primitives.serialization import load_der_private_key
    from cryptography.x509 import load_der_x509_certificate

    # The store's password proves that it is whole, the key's opens the key: there may be two, and the key's will do.
    found = {entry.alias: entry for entry in _jks_entries(data, None, "key_password") if entry.key}
    entry = found[_chosen(list(found), alias)]
    if password is None:
        raise no_password("key_password")
    try:
        key = load_der_private_key(jks.private_key(entry.key or b"", password), None)
    except jks.WrongPassword:
        raise wrong_password("key_password") from None
    return key, [load_der_x509_certificate(each) for each in entry.certificates]


def _of_pkcs12(data: bytes, password: str | None, alias: str | None) -> tuple[Any, Sequence[Certificate]]:
    from cryptography.hazmat.primitives.serialization import load_der_private_key

    content = _opened(data, password, "key_password")
    name = content.cert.friendly_name if content.cert else None
    keys = pkcs12.protected_keys(data) or ({(name or b"").decode(errors="replace"): b""} if content.key else {})
    chosen = _chosen(list(keys), alias)
    key = load_der_private_key(keys[chosen], (password or "").encode()) if len(keys) > 1 else content.key
    return key, _certificates(content)


def _chosen(names: Sequence[str], alias: str | None) -> str:
    """The alias of the key that is meant. As with keytool, capitals make no difference."""
    if not names:
        raise BadStore("it has no private key: it is a truststore", "`ca` takes a truststore, `cert` a keystore")
    matching = [name for name in names if alias is None or name.casefold() == alias.casefold()]
    if len(matching) == 1:
        return matching[0]
    known = ", ".join(names)
    if alias is None:
        raise BadStore(f"it has {len(names)} private keys: {known}", "say which one by `key_alias`")
    raise BadStore(f"it has no private key with the alias {alias}; it has {known}", "correct `key_alias`")


def _chain(key: Any, certificates: Iterable[Certificate]) -> list[Certificate]:
    """The key's own certificate, and who signed it, and so on; what else is in the store is left out."""
    rest = list(certificates)
    chain = [each for each in rest if each.public_key() == key.public_key()][:1]
    while chain and (signers := [each for each in rest if each not in chain and _signed(chain[-1], each)]):
        chain.append(signers[0])
    return chain


def _signed(certificate: Certificate, by: Certificate) -> bool:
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


def _opened(data: bytes, password: str | None, key: str) -> Any:
    if not _is_pkcs12(data):
        what = _OTHERS.get(data[:4], "no PEM, PKCS12 or JKS file") if data else "empty"
        raise BadStore(f"it is {what}", _CONVERT)
    try:
        return pkcs12.opened(data, password)
    except ValueError:
        raise (wrong_password(key) if password else no_password(key)) from None


def no_password(key: str) -> BadStore:
    """`key` is the inventory's name for the password."""
    return BadStore("it wants a password", f"set `{key}`: {{file: PATH}}")


def wrong_password(key: str, hint: str = "keytool -list -keystore FILE") -> BadStore:
    """PKCS12 does not tell a wrong password from damage."""
    return BadStore(f"the password in `{key}` does not open it, or it is damaged", hint)


def _certificates(content: Any) -> list[Certificate]:
    return [each.certificate for each in (content.cert, *content.additional_certs) if each]


def _der(certificate: Certificate) -> bytes:
    from cryptography.hazmat.primitives.serialization import Encoding

    return certificate.public_bytes(Encoding.DER)


def _is_jks(data: bytes) -> bool:
    return data.startswith(jks.MAGIC)


def _is_pkcs12(data: bytes) -> bool:
    """A sequence that begins with the version, 3."""
    return data[:1] == b"\x30" and b"\x02\x01\x03" in data[2:9]


def _is_certificate(data: bytes) -> bool:
    """In DER: a sequence that begins with another one."""
    return data[:2] == b"\x30\x82" and data[4:5] == b"\x30"
