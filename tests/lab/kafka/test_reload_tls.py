"""Certificates of real brokers: every listener is checked, and a renewed one is loaded without a restart."""

from __future__ import annotations

import ssl
from collections.abc import Iterator
from pathlib import Path

import pytest

from bdops.components.kafka.lab import client as kafka_client
from bdops.components.kafka.lab import servers as kafka
from bdops.lab import security
from tests.support import job_control
from tests.support.labs import UP_TIMEOUT_S
from tests.support.secured import Secured, secured_lab

pytestmark = [pytest.mark.timeout(UP_TIMEOUT_S), pytest.mark.thorough]  # starts a lab with logins and TLS
RELOAD = ("kafka", "settings", "reload-tls", "--yes", "-o", "json")
TRUSTSTORE = "listener.name.secure.ssl.truststore.location"


@pytest.fixture(scope="module")
def secured(home: Path, new_state_dir, tmp_path_factory: pytest.TempPathFactory) -> Iterator[Secured]:
    scratch = tmp_path_factory.mktemp("secured")
    with secured_lab("kafka", home=home, state_dir=new_state_dir(), scratch=scratch) as secured_cluster:
        yield secured_cluster


def presents_its_file(secured: Secured, host: str) -> bool:
    shown = ssl.get_server_certificate((secured.lab.host(host).address, kafka.PORT), timeout=20)
    in_file = security.pem(secured.lab, host).certificate.read_text()
    return ssl.PEM_cert_to_DER_cert(shown) == ssl.PEM_cert_to_DER_cert(in_file)


def test_the_certificates_of_all_listeners_are_collected(secured: Secured) -> None:
    state = kafka_client.state_of(secured.lab, "servers", "certificates")
    assert all(server.certificate_until for server in state.servers or ())
    others = {(c.instance.rpartition("/")[2], c.listener) for c in state.certificates or ()}
    assert others == {(host, "CONTROLLER") for host in kafka.CONTROLLERS}


def test_a_reload_without_a_new_certificate_pauses_and_leaves_nothing(secured: Secured) -> None:
    before = secured.run("kafka", "settings", "export").stdout
    paused = secured.run(*RELOAD, "--on", "node4", code=7).json
    secured.run("jobs", "abort", paused["data"]["job"])
    assert paused["errors"][0]["code"] == "TLS_NOT_RELOADED"
    assert secured.run("kafka", "settings", "export").stdout == before


def test_renewed_certificates_are_presented_without_a_restart(secured: Secured) -> None:
    lab = secured.lab
    pids, before = job_control.pids(lab, "kafka"), secured.run("kafka", "settings", "export").stdout
    # The key of the lab's CA is not kept, so all brokers must first trust a second CA.
    authority, ca_file = security.CertificateAuthority.make("renewed"), security.ca_file(lab)
    security.write_secret(ca_file, ca_file.read_bytes() + authority.pem)
    for value in (ca_file, "default"):
        options = ("--on", "node[1-4]", "--accept-risk", "KAFKA_SETTINGS_LOCKOUT", "--yes")
        secured.run("kafka", "settings", "set", f"{TRUSTSTORE}={value}", *options)
    for host in kafka.HOSTS:
        authority.issue(ca_file.parent, host, (host, lab.host(host).address))
    assert not any(presents_its_file(secured, host) for host in kafka.HOSTS)

    secured.run(*RELOAD)

    assert all(presents_its_file(secured, host) for host in kafka.HOSTS)
    assert job_control.pids(lab, "kafka") == pids
    assert secured.run("kafka", "settings", "export").stdout == before
    kafka_client.await_in_sync(lab)
