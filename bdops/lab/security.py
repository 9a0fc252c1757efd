"""The CA, certificates and passwords of a secured lab.

The first `lab up --secure` creates them in the lab's directory, readable only by its owner.
"""

from __future__ import annotations

import datetime
import secrets
from collections.abc import Sequence
from dataclasses import dataclass
from functools import partial
from ipaddress import ip_address
from pathlib import Path
from typing import Any

from bdops.lab.layout import LabLayout
from bdops.storage.atomic import atomic_replace
from bdops.storage.directories import private_folder

VALID_DAYS = 3650
CLIENT = "bdops"
"""The name in the client certificate."""

ADMIN, OPERATOR, READER = "admin", "operator", "reader"
"""The users of a secured lab: the servers' superuser, the user of bdops, and a read-only user."""


@dataclass(frozen=True, slots=True)
class Pem:
    """A certificate and its key: as two files for clients and Elasticsearch, as one for Kafka and ZooKeeper."""

    certificate: Path
    key: Path
    both: Path


def ca_file(lab: LabLayout) -> Path:
    """Return the CA certificate that the lab's clients must trust."""
    return lab.folder / "security" / "ca.crt"


def pem(lab: LabLayout, name: str) -> Pem:
    """Return the certificate files of a host, or of CLIENT."""
    return _pem(lab.folder / "security", name)


def password_file(lab: LabLayout, user: str) -> Path:
    """Return a user's password file. A missing password is generated."""
    file = private_folder(lab.folder / "security") / f"{user}.password"
    if not file.exists() or not file.read_text().strip():
        write_secret(file, secrets.token_urlsafe(18) + "\n")
    return file


def password(lab: LabLayout, user: str) -> str:
    return password_file(lab, user).read_text().strip()


def write_secret(file: Path, text: str | bytes) -> None:
    """Atomically replace a file that only its owner may read."""
    with atomic_replace(file) as out:
        out.write(text.encode() if isinstance(text, str) else text)


def prepare(lab: LabLayout) -> None:
    """Create the CA, the host certificates and the client certificate, unless they exist."""
    folder = private_folder(lab.folder / "security")
    wanted = {host.name: (host.name, host.address) for host in lab.hosts} | {CLIENT: (CLIENT,)}
    if ca_file(lab).exists() and all(_pem(folder, name).both.exists() for name in wanted):
        return
    authority = CertificateAuthority.make(f"bdops lab {lab.name}")
    for name, names in wanted.items():
        authority.issue(folder, name, names)
    # This comes last, so that a killed call is repeated in full.
    write_secret(ca_file(lab), authority.pem)


class CertificateAuthority:
    """A CA whose key is never written to a file, so that nobody can issue more certificates later."""

    def __init__(self, key: Any, certificate: Any) -> None:
        self._key, self._certificate = key, certificate

    @classmethod
    def make(cls, name: str) -> CertificateAuthority:
        from cryptography.hazmat.primitives.asymmetric import ec

        key = ec.generate_private_key(ec.SECP256R1())
        return cls(key, _signed(name, (), key.public_key(), name, key, ca=True))

    @property
    def pem(self) -> bytes:
        return _encoded(self._certificate)

    def issue(self, folder: Path, name: str, names: Sequence[str]) -> Pem:
        """Write a certificate for a server or client known by these names and IP addresses."""
        from cryptography.hazmat.primitives import serialization
        from cryptography.hazmat.primitives.asymmetric import ec

        key = ec.generate_private_key(ec.SECP256R1())
        issuer = self._certificate.subject.rfc4514_string().removeprefix("CN=")
        made = _encoded(_signed(name, names, key.public_key(), issuer, self._key, ca=False))
        # PKCS#8, the one form that the JDK reads.
        form = (serialization.Encoding.PEM, serialization.PrivateFormat.PKCS8, serialization.NoEncryption())
        secret = key.private_bytes(*form)
        files = _pem(folder, name)
        write_secret(files.certificate, made)
        write_secret(files.key, secret)
        write_secret(files.both, secret + made)
        return files


def _pem(folder: Path, name: str) -> Pem:
    return Pem(folder / f"{name}.crt", folder / f"{name}.key", folder / f"{name}.pem")


def _encoded(certificate: Any) -> bytes:
    from cryptography.hazmat.primitives.serialization import Encoding

    return bytes(certificate.public_bytes(Encoding.PEM))


def _signed(name: str, names: Sequence[str], public_key: Any, issuer: str, signing_key: Any, *, ca: bool) -> Any:
    from cryptography import x509
    from cryptography.hazmat.primitives import hashes

    def called(text: str) -> x509.Name:
        return x509.Name([x509.NameAttribute(x509.NameOID.COMMON_NAME, text)])

    now = datetime.datetime.now(datetime.UTC)
    builder = (
        x509.CertificateBuilder()
        .subject_name(called(name))
        .issuer_name(called(issuer))
        .public_key(public_key)
        .serial_number(x509.random_serial_number())
        .not_valid_before(now - datetime.timedelta(hours=1))
        .not_valid_after(now + datetime.timedelta(days=VALID_DAYS))
        .add_extension(x509.BasicConstraints(ca=ca, path_length=None), critical=True)
        .add_extension(x509.SubjectKeyIdentifier.from_public_key(public_key), critical=False)
        .add_extension(x509.AuthorityKeyIdentifier.from_issuer_public_key(signing_key.public_key()), critical=False)
        .add_extension(_usage(ca), critical=True)
    )
    if names:
        general = [_general_name(each) for each in names]
        builder = builder.add_extension(x509.SubjectAlternativeName(general), critical=False)
    if not ca:
        uses = [x509.ExtendedKeyUsageOID.SERVER_AUTH, x509.ExtendedKeyUsageOID.CLIENT_AUTH]
        builder = builder.add_extension(x509.ExtendedKeyUsage(uses), critical=False)
    return builder.sign(signing_key, hashes.SHA256())


def _usage(ca: bool) -> Any:
    """Return the key usage extension, which Python 3.13's strict verification requires of a CA."""
    from cryptography import x509

    usage = partial(
        x509.KeyUsage,
        content_commitment=False,
        key_encipherment=False,
        data_encipherment=False,
        key_agreement=False,
        encipher_only=False,
        decipher_only=False,
    )
    return usage(digital_signature=not ca, key_cert_sign=ca, crl_sign=ca)


def _general_name(text: str) -> Any:
    from cryptography import x509

    try:
        return x509.IPAddress(ip_address(text))
    except ValueError:
        return x509.DNSName(text)
