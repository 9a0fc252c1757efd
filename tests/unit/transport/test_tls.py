"""TLS with PEM, PKCS12 and JKS files, against a server that requires a client certificate."""

from __future__ import annotations

import os
import socket
import ssl
from collections.abc import Callable, Iterator
from concurrent.futures import ThreadPoolExecutor
from contextlib import suppress
from dataclasses import dataclass, replace
from pathlib import Path

import pytest
from cryptography.hazmat.primitives.asymmetric import ec
from cryptography.hazmat.primitives.serialization import (
    BestAvailableEncryption,
    Encoding,
    PrivateFormat,
    load_pem_private_key,
)

from bdops.core.model import SecretRef, Tls
from bdops.errors import ConfigError
from bdops.lab import security
from bdops.transport.tls import tls_context
from tests.support.servers import answers, serving
from tests.support.stores import PASSWORD, jks_truststore, pkcs12_keystore, pkcs12_truststore, with_all_of


@dataclass(frozen=True)
class World:
    """A server at `port`, signed by `ca` and trusting only `ca`.

    The client's certificate is signed by an intermediate CA, which the client must also send.
    """

    folder: Path
    port: int
    ca: Path
    client: security.Pem
    secret: SecretRef

    def greeting(self, tls: Tls, name: str = "127.0.0.1") -> bytes:
        """Return the server's response to a client with these TLS settings."""
        with (
            socket.create_connection(("127.0.0.1", self.port), timeout=5) as plain,
            tls_context(tls).wrap_socket(plain, server_hostname=name) as connection,
        ):
            connection.sendall(b"hello")
            return connection.recv(100)


@pytest.fixture(scope="module")
def world(tmp_path_factory: pytest.TempPathFactory) -> Iterator[World]:
    folder = tmp_path_factory.mktemp("stores")
    root, key = security.CertificateAuthority.make("root"), ec.generate_private_key(ec.SECP256R1())
    signed = security._signed("between", (), key.public_key(), "root", root._key, ca=True)
    client = security.CertificateAuthority(key, signed).issue(folder, "client", ("client",))
    client.both.write_bytes(client.both.read_bytes() + security._encoded(signed))
    client.certificate.write_bytes(client.certificate.read_bytes() + security._encoded(signed))
    ca, secret = folder / "ca.pem", folder / "password"
    ca.write_bytes(root.pem)
    secret.touch(mode=0o600)
    secret.write_text(PASSWORD + "\n")
    context = ssl.create_default_context(ssl.Purpose.CLIENT_AUTH, cafile=str(ca))
    context.verify_mode = ssl.CERT_REQUIRED
    context.load_cert_chain(root.issue(folder, "server", ("127.0.0.1",)).both)
    with serving(answers("welcome"), tls=context) as port:
        yield World(folder, port, ca, client, SecretRef(file=str(secret)))


@pytest.fixture(scope="module")
def stores(world: World) -> dict[str, str]:
    """Stores by name. A `.jks` file has keytool's default type."""
    at = world.folder
    other = security.CertificateAuthority.make("other").issue(at, "other", ("other",)).both
    own = pkcs12_keystore(at / "key.p12", world.client.both, "client")
    paths = {
        "trust.jks": jks_truststore(at / "trust.jks", world.ca),
        "trust-of-today.jks": pkcs12_truststore(at / "trust-of-today.jks", world.ca),
        "key.jks": with_all_of(at / "key.jks", "JKS", own),
        "key.p12": own,
        "two.p12": with_all_of(pkcs12_keystore(at / "two.p12", other, "other"), "PKCS12", own),
    }
    return {name: str(file) for name, file in paths.items()}


def test_pem_files_and_pem_text_both_work(world: World) -> None:
    ca, cert, key = str(world.ca), str(world.client.certificate), str(world.client.key)
    text, chain = world.ca.read_text(), world.client.certificate.read_text()
    assert world.greeting(Tls(ca=ca, cert=cert, key=key)) == b"welcome"
    assert world.greeting(Tls(ca=ca, cert=str(world.client.both))) == b"welcome"
    assert world.greeting(Tls(ca=text, cert=chain, key=SecretRef(file=key))) == b"welcome"


def test_pem_text_may_be_one_line_as_in_a_properties_file(world: World) -> None:
    key = world.folder / "key-in-one-line"
    key.touch(mode=0o600)
    key.write_text(world.client.key.read_text().replace("\n", " "))
    chain = world.client.certificate.read_text().replace("\n", " ")
    assert world.greeting(Tls(ca=str(world.ca), cert=chain, key=SecretRef(file=str(key)))) == b"welcome"


@pytest.mark.parametrize("trust", ["trust.jks", "trust-of-today.jks"])
@pytest.mark.parametrize("own", ["key.jks", "key.p12", "two.p12"])
def test_keystores_work_without_conversion(trust: str, own: str, world: World, stores: dict[str, str]) -> None:
    alias = "Client" if own == "two.p12" else None
    tls = Tls(ca=stores[trust], ca_password=world.secret, cert=stores[own], key_password=world.secret, key_alias=alias)
    assert world.greeting(tls) == b"welcome"


def test_the_certificates_of_a_jks_need_no_password(world: World, stores: dict[str, str]) -> None:
    assert world.greeting(Tls(ca=stores["trust.jks"], cert=str(world.client.both))) == b"welcome"


WRONG: dict[str, tuple[Callable[[dict[str, str], SecretRef, SecretRef], Tls], str, str]] = {
    "a wrong password of a JKS truststore": (
        lambda s, right, wrong: Tls(ca=s["trust.jks"], ca_password=wrong),
        r"trust\.jks: the password in file .*wrong does not open it",
        "keytool -list",
    ),
    "a wrong password of a PKCS12 truststore": (
        lambda s, right, wrong: Tls(ca=s["trust-of-today.jks"], ca_password=wrong),
        r"trust-of-today\.jks: the password in file .*wrong does not open it",
        "keytool -list",
    ),
    "no password of a PKCS12 truststore": (
        lambda s, right, wrong: Tls(ca=s["trust-of-today.jks"]),
        "it needs a password",
        "ca_password",
    ),
    "a wrong password of a JKS key": (
        lambda s, right, wrong: Tls(cert=s["key.jks"], key_password=wrong),
        r"key\.jks: the password in file .*wrong does not open it",
        "keytool -list",
    ),
    "no password of a key": (lambda s, *_: Tls(cert=s["key.jks"]), "it needs a password", "key_password"),
    "several keys": (
        lambda s, right, wrong: Tls(cert=s["two.p12"], key_password=right),
        "it has 2 private keys: other, client",
        "key_alias",
    ),
    "an alias that is not there": (
        lambda s, right, wrong: Tls(cert=s["key.jks"], key_password=right, key_alias="x"),
        "no private key with the alias x; it has client",
        "key_alias",
    ),
    "a truststore for a keystore": (
        lambda s, right, wrong: Tls(cert=s["trust.jks"], key_password=right),
        "it is a truststore",
        "`ca` takes a truststore",
    ),
}


@pytest.mark.parametrize("name", WRONG)
def test_a_store_error_is_explained(name: str, world: World, stores: dict[str, str]) -> None:
    make, why, hint = WRONG[name]
    wrong = world.folder / "wrong"
    wrong.touch(mode=0o600)
    wrong.write_text("wrong-canary")
    with pytest.raises(ConfigError, match=why) as caught:
        tls_context(make(stores, world.secret, SecretRef(file=str(wrong))))
    assert hint in (caught.value.hint or "")
    assert "canary" not in f"{caught.value}{caught.value.hint}"


def test_a_pem_key_error_is_explained(world: World) -> None:
    cert, locked = str(world.client.certificate), world.folder / "locked.key"
    key = load_pem_private_key(world.client.key.read_bytes(), None)
    lock = BestAvailableEncryption(PASSWORD.encode())
    locked.write_bytes(key.private_bytes(Encoding.PEM, PrivateFormat.PKCS8, lock))
    assert world.greeting(Tls(ca=str(world.ca), cert=cert, key=str(locked), key_password=world.secret)) == b"welcome"
    for wrong, why in (
        (Tls(cert=cert, key=str(locked)), "locked.key: it needs a password"),
        (Tls(cert=cert, key=str(locked), key_password=SecretRef(command=("echo", "x"))), "does not open it"),
        (Tls(cert=cert), "client.crt: it has no private key in PEM"),
        (Tls(cert=str(world.ca), key=str(world.client.key)), "client.key: it is not the key of the certificate"),
        (Tls(cert=str(world.ca), key=str(locked), key_password=world.secret), "it is not the key of the certificate"),
    ):
        with pytest.raises(ConfigError, match=why):
            tls_context(wrong)


@pytest.mark.parametrize(
    ("content", "why"),
    [
        (b"", "it is empty"),
        (b"something", "no PEM, PKCS12 or JKS"),
        (b"\xce\xce\xce\xce\0\0\0\2", "a JCEKS store"),
        (b"\xfe\xed\xfe\xed\0\0\0\2\0\0\0\5", "truncated"),
    ],
)
def test_a_file_that_is_not_a_store_is_explained(content: bytes, why: str, tmp_path: Path) -> None:
    (tmp_path / "trust.jks").write_bytes(content)
    with pytest.raises(ConfigError, match=why):
        tls_context(Tls(ca=str(tmp_path / "trust.jks")))


def test_the_ca_is_verified_even_without_name_verification(world: World) -> None:
    tls = Tls(ca=str(world.ca), cert=str(world.client.both))
    with pytest.raises(ssl.SSLCertVerificationError):
        world.greeting(tls, "other")
    assert world.greeting(replace(tls, verify_name=False), "other") == b"welcome"
    other_ca = security.CertificateAuthority.make("stranger").pem.decode()
    with pytest.raises(ssl.SSLCertVerificationError):
        world.greeting(replace(tls, ca=other_ca, verify_name=False), "other")


def test_a_key_is_in_memory_only_briefly(world: World, monkeypatch: pytest.MonkeyPatch) -> None:
    """OpenSSL gets a temporary path that only this process can open. uv's and conda's Pythons lack memfd_create."""
    monkeypatch.delattr(os, "memfd_create", raising=False)
    names = []
    load = ssl.SSLContext.load_cert_chain

    def seen(context: ssl.SSLContext, file: str, *more: object, **named: object) -> None:
        names.append(Path(file).readlink())
        load(context, file, *more, **named)  # type: ignore[arg-type]

    monkeypatch.setattr(ssl.SSLContext, "load_cert_chain", seen)
    monkeypatch.setattr("bdops.transport.tls.KEPT_S", -1)
    tls_context(Tls(ca=str(world.ca), cert=str(world.client.both)))
    (name,) = map(str, names)
    assert name.startswith("/dev/shm/")
    assert name.endswith(" (deleted)")
    with suppress(FileNotFoundError):  # of files that other threads have just closed
        assert name not in [str(each.readlink()) for each in Path("/proc/self/fd").iterdir()]


def test_a_key_in_the_inventory_itself_is_refused_and_not_repeated(world: World) -> None:
    with pytest.raises(ValueError, match="set `key` to its file") as caught:
        Tls(cert=str(world.client.certificate), key=world.client.key.read_text())
    assert "BEGIN" not in str(caught.value)


def test_hundreds_of_servers_share_one_context(world: World, monkeypatch: pytest.MonkeyPatch) -> None:
    """It is rebuilt periodically, because certificates are renewed during jobs."""
    tls = Tls(ca=str(world.ca))
    first = tls_context(tls)
    assert tls_context(Tls(ca=str(world.ca))) is first
    monkeypatch.setattr("bdops.transport.tls.KEPT_S", -1)
    assert tls_context(tls) is not first


def test_an_unavailable_password_is_requested_once_for_all_servers(tmp_path: Path) -> None:
    """Otherwise each server would wait for the earlier ones and be reported as timed out."""
    asked, stores = tmp_path / "asked", tmp_path / "trust.p12"
    stores.write_bytes(b"0")
    command = ("sh", "-c", f"echo >>{asked}; sleep 0.5; exit 1")
    tls = Tls(ca=str(stores), ca_password=SecretRef(command=command))

    def refused(where: str) -> str:
        with pytest.raises(ConfigError, match="failed with exit code 1") as caught:
            tls_context(tls, where=where)
        return caught.value.code

    with ThreadPoolExecutor(8) as threads:
        assert set(threads.map(refused, "abcdefgh")) == {"SECRET_UNAVAILABLE"}
    assert len(asked.read_text().splitlines()) == 1
    refused("again")
    assert len(asked.read_text().splitlines()) == 2
