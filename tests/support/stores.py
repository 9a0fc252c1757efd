"""Key stores and trust stores as operators have them. What only Java writes is made by the JDK's own keytool."""

from __future__ import annotations

import subprocess
from pathlib import Path

from cryptography.hazmat.primitives import serialization
from cryptography.hazmat.primitives.serialization import pkcs12
from cryptography.x509 import load_pem_x509_certificates

from bdops.lab import java
from tests.support import requirements

PASSWORD = "store-canary"
_LOCK = serialization.BestAvailableEncryption(PASSWORD.encode())


def keytool(*words: str | Path) -> None:
    """Run it in a small JVM."""
    program = java.find("keytool") or requirements.missing("no keytool here")
    small = ("-J-Xmx64m", "-J-XX:TieredStopAtLevel=1", "-J-XX:+UseSerialGC")
    done = subprocess.run([program, *small, *words], capture_output=True, text=True, check=False)
    assert done.returncode == 0, done.stdout + done.stderr


def jks_truststore(store: Path, ca: Path) -> Path:
    """A store that trusts the authority of a PEM file."""
    to = ("-keystore", store, "-storepass", PASSWORD, "-storetype", "JKS")
    keytool("-importcert", "-noprompt", "-alias", "ca", "-file", ca, *to)
    return store


def with_all_of(store: Path, kind: str, source: Path) -> Path:
    """A store with what a PKCS12 store has, beside what is in it already."""
    from_ = ("-srckeystore", source, "-srcstorepass", PASSWORD)
    keytool("-importkeystore", *from_, "-destkeystore", store, "-deststorepass", PASSWORD, "-deststoretype", kind)
    return store


def pkcs12_truststore(store: Path, ca: Path) -> Path:
    """The same as keytool makes since Java 9."""
    certificates = [pkcs12.PKCS12Certificate(each, b"ca") for each in load_pem_x509_certificates(ca.read_bytes())]
    store.write_bytes(pkcs12.serialize_java_truststore(certificates, _LOCK))
    return store


def pkcs12_keystore(store: Path, pem: Path, alias: str) -> Path:
    """A store with the key and the certificates of a PEM file."""
    key = serialization.load_pem_private_key(pem.read_bytes(), None)
    own, *others = load_pem_x509_certificates(pem.read_bytes())
    store.write_bytes(pkcs12.serialize_key_and_certificates(alias.encode(), key, own, others, _LOCK))  # type: ignore[arg-type]
    return store
