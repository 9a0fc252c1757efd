"""A server that rejects our certificate counts as up in every client, because it may be serving others."""

from __future__ import annotations

import socket
import ssl
import time
from collections.abc import Callable
from pathlib import Path

import pytest

from bdops.components.es.client.http import Node
from bdops.components.kafka.client.connection import Endpoint, connect
from bdops.components.kafka.settings import Security
from bdops.components.zk.client import four_letter
from bdops.components.zk.client.wire import tls_context
from bdops.core.model import Tls
from bdops.errors import NotAuthorised
from bdops.inventory.discovered import SeedAddress, seed_instance
from bdops.lab import security
from bdops.transport.http import Http
from tests.support.servers import Handler, answers, serving

CERTIFICATE_UNKNOWN, CERTIFICATE_EXPIRED = 46, 45


def by_kafka(port: int, tls: Tls) -> object:
    own = Security(protocol="SSL", ca=tls.ca, cert=tls.cert)
    return connect(Endpoint("k", "127.0.0.1", port), own, deadline=time.monotonic() + 5)


def by_elasticsearch(port: int, tls: Tls) -> object:
    return Node(
        seed_instance(SeedAddress.of("es", f"127.0.0.1:{port}"), {"tls": {"ca": tls.ca, "cert": tls.cert}})
    ).get("", timeout_s=5)


def by_zookeeper(port: int, tls: Tls) -> object:
    return four_letter.send_command("srvr", ("127.0.0.1", port), timeout_s=5, tls=tls_context(tls))


def by_http(port: int, tls: Tls) -> object:
    return Http("127.0.0.1", port, timeout_s=5, tls=tls).ask("/")


CLIENTS = [by_kafka, by_elasticsearch, by_zookeeper, by_http]


@pytest.mark.parametrize("ask", CLIENTS)
@pytest.mark.parametrize("version", [ssl.TLSVersion.TLSv1_2, ssl.TLSVersion.TLSv1_3])
def test_an_expired_certificate_is_rejected(
    ask: Callable[[int, Tls], object], version: ssl.TLSVersion, tmp_path: Path, monkeypatch: pytest.MonkeyPatch
) -> None:
    authority, ca = security.CertificateAuthority.make("test"), tmp_path / "ca.pem"
    ca.write_bytes(authority.pem)
    server = ssl.create_default_context(ssl.Purpose.CLIENT_AUTH, cafile=str(ca))
    server.load_cert_chain(authority.issue(tmp_path, "server", ("127.0.0.1",)).both)
    server.verify_mode, server.maximum_version = ssl.CERT_REQUIRED, version
    monkeypatch.setattr(security, "VALID_DAYS", -0.01)
    own = authority.issue(tmp_path, "client", ("client",)).both
    with serving(answers(""), tls=server) as port, pytest.raises(NotAuthorised, match="client certificate"):
        ask(port, Tls(ca=str(ca), cert=str(own)))


@pytest.mark.parametrize("ask", CLIENTS)
@pytest.mark.parametrize("alert", [CERTIFICATE_UNKNOWN, CERTIFICATE_EXPIRED])
def test_java_servers_alerts_are_recognized(ask: Callable[[int, Tls], object], alert: int) -> None:
    """Java sends `certificate_unknown` for any problem with a certificate."""

    def refuses(connection: socket.socket) -> None:
        connection.recv(4096)
        connection.sendall(bytes([21, 3, 3, 0, 2, 2, alert]))

    handler: Handler = refuses
    with (
        serving(handler) as port,
        pytest.raises(NotAuthorised, match=r"(requires|wants) a (trusted )?client certificate"),
    ):
        ask(port, Tls())
