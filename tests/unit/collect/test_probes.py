"""Endpoint probes against small local servers that differ from the inventory."""

from __future__ import annotations

import json
import socket
import struct
import time
from collections.abc import Sequence
from contextlib import suppress
from dataclasses import replace
from pathlib import Path
from typing import Any

import pytest

from bdops.collect.probes import port_endpoints, suggest_tls_setting
from bdops.components.kafka.collect.endpoints import ENDPOINTS
from bdops.core.model import Tls
from bdops.inventory.discovered import SeedAddress, seed_instance
from bdops.plugin.endpoints import Certificate, Endpoint, ProbeResult
from bdops.registry import component
from tests.support.hdfs.servers import error, hadoop
from tests.support.probing import visit, visits
from tests.support.servers import Handler, answers, certificate, http, serving, silent
from tests.support.zk.servers import words

ELASTIC = "HTTP/1.1 200 OK\r\nContent-Length: {}\r\nContent-Type: application/json\r\n\r\n{}"
ROOT = '{"nodes": {"x": {"version": "8.19.1"}}, "tagline": "You Know, for Search"}'
SRVR = "Zookeeper version: 3.9.5-x\nMode: follower\n"


def unused_port() -> int:
    with socket.socket() as probe:
        probe.bind(("127.0.0.1", 0))
        return int(probe.getsockname()[1])


def elasticsearch() -> Handler:
    return answers(ELASTIC.format(len(ROOT), ROOT))


def zookeeper(connection: socket.socket) -> None:
    if connection.recv(4) == b"srvr":
        connection.sendall(SRVR.encode())


def kafka(mechanisms: Sequence[str], *, metadata: int = 3) -> Handler:
    """Says which requests it takes; and to whoever logs in by none of these mechanisms, which they are."""

    def handle(connection: socket.socket) -> None:
        while len(head := connection.recv(4)) == 4:
            if len(request := connection.recv(struct.unpack(">i", head)[0])) < 8:
                return  # that was no Kafka client
            key, version, number = struct.unpack(">hhi", request[:8])
            if key == 18:
                body = struct.pack(">hi9h", 35 if version else 0, 3, 18, 0, 0, 17, 0, 1, metadata, 0, 12)
            else:
                names = b"".join(struct.pack(">h", len(m)) + m.encode() for m in mechanisms)
                body = struct.pack(">hi", 33 if mechanisms else 34, len(mechanisms)) + names
            connection.sendall(struct.pack(">ii", len(body) + 4, number) + body)

    return handle


def test_a_reachable_endpoint_describes_its_server() -> None:
    with serving(elasticsearch()) as port:
        result = visit("es", port)
    assert (result.state, result.said, result.listens, result.certificate) == ("open", "version 8.19.1", True, None)


def test_a_certificate_is_reported_with_its_names_and_expiry(tmp_path: Path) -> None:
    ca, context = certificate(tmp_path)
    with serving(elasticsearch(), tls=context) as port:
        result = visit("es", port, tls={"ca": str(ca)})
    assert result.state == "open", result
    assert result.certificate
    assert (result.certificate.trusted, result.certificate.names) == (True, ("127.0.0.1",))
    assert result.certificate.until
    assert result.certificate.issuer


def test_a_tls_mismatch_suggests_the_inventory_line(tmp_path: Path) -> None:
    ca, context = certificate(tmp_path)
    with serving(elasticsearch(), tls=context) as port:
        assert visit("es", port).change == "tls: {ca: FILE}"
    with serving(elasticsearch()) as port:
        assert visit("es", port, tls={"ca": str(ca)}).change == "tls: null"


@pytest.mark.parametrize("over_tls", [False, True])
def test_the_port_of_another_system_is_identified(tmp_path: Path, over_tls: bool) -> None:
    _, context = certificate(tmp_path)
    with serving(zookeeper, tls=context if over_tls else None) as port:
        result = visit("kafka", port)
    assert (result.state, result.said) == ("shut", "this is ZooKeeper's client port")
    assert (result.change or "").startswith("port: ")


def test_a_web_server_at_kafkas_port_is_a_web_server() -> None:
    with serving(answers("HTTP/1.1 404 Not Found\r\nContent-Length: 0\r\n\r\n")) as port:
        assert visit("kafka", port).said == "this is a web server"


def test_an_unidentified_web_server_may_be_the_right_one() -> None:
    with serving(answers("HTTP/1.1 503 Service Unavailable\r\nContent-Length: 0\r\n\r\n")) as port:
        result = visit("es", port)
    assert (result.state, result.change) == ("shut", None)
    assert "HTTP 503" in result.said


@pytest.mark.parametrize(
    ("over_tls", "offered", "given", "line"),
    [
        (False, ["PLAIN"], {}, "security.protocol: SASL_PLAINTEXT"),
        (True, ["PLAIN"], {}, "security.protocol: SASL_SSL"),
        (False, [], {}, None),
        (False, [], {"protocol": "SSL"}, "security.protocol: PLAINTEXT"),
        (False, ["PLAIN"], {"protocol": "SASL_PLAINTEXT", "sasl": {"user": "a"}}, "security.sasl.mechanism: PLAIN"),
    ],
)
def test_a_kafka_listener_reports_its_security_protocol(
    tmp_path: Path,
    monkeypatch: pytest.MonkeyPatch,
    over_tls: bool,
    offered: list[str],
    given: dict[str, Any],
    line: str,
) -> None:
    monkeypatch.setenv("WORD", "x")
    if "sasl" in given:
        given["sasl"]["password"] = {"env": "WORD"}
    _, context = certificate(tmp_path)
    with serving(kafka(offered), tls=context if over_tls else None) as port:
        result = visit("kafka", port, security=given)
    assert (result.state, result.change) == ("shut" if line else "open", line), result.said


def test_a_controller_listener_is_not_a_broker_listener() -> None:
    with serving(kafka([], metadata=53)) as controller, serving(kafka([])) as broker:
        assert visit("kafka", controller).said == "this is the listener of a Kafka controller"
        both = seed_instance(SeedAddress.of("kafka", f"127.0.0.1:{broker}"), {"controller_port": controller})
        for roles, port, message in (("controller", controller, ""), ("controller", broker, "a Kafka broker")):
            settings = replace(both.settings, controller_port=port)
            server = replace(both, roles=frozenset({roles}), settings=settings)
            assert message in visits(ENDPOINTS.of(server))[0].said


def probe_endpoints(name: str, port: int, **settings: Any) -> dict[str, ProbeResult]:
    """What came of each door of a server, by its name."""
    endpoints = component(name).endpoints
    assert endpoints
    return {v.door: v for v in visits(endpoints.of(seed_instance(SeedAddress.of(name, f"127.0.0.1:{port}"), settings)))}


def test_zookeeper_four_letter_words_and_admin_server() -> None:
    stats = json.dumps({"command": "server_stats", "version": "3.9.5-x, built on", "error": None})
    with serving(words({})) as closed, serving(http({"server_stats": stats})) as admin:
        results = probe_endpoints("zk", closed, admin_port=admin)
    assert (results["AdminServer"].state, results["AdminServer"].said) == ("open", "ZooKeeper 3.9.5")
    assert results["four-letter words"].change == "four_letter_words: false"
    assert "whitelist" in results["four-letter words"].said
    with serving(words({"srvr": SRVR})) as port:
        results = probe_endpoints("zk", port, admin_port=unused_port())
    assert results["four-letter words"].state == "open"
    assert results["AdminServer"].change == "admin_port: null"


SIMPLE = "SIMPLE authentication is not enabled.  Available:[TOKEN, KERBEROS]"


@pytest.mark.parametrize(
    ("exception", "text", "state", "message", "change"),
    [
        ("security.AccessControlException", SIMPLE, "shut", "KERBEROS", "security: kerberos"),
        ("ipc.RpcNoSuchProtocolException", "Unknown protocol: X", "shut", "another Hadoop server", None),
        ("ipc.RetriableException", "NameNode still not started", "open", "not started", None),
    ],
)
def test_a_namenode_exception_shows_whether_the_login_worked(
    exception: str, text: str, state: str, message: str, change: str | None
) -> None:
    server = hadoop(lambda *_: error(f"org.apache.hadoop.{exception}", text))

    def handle(connection: socket.socket) -> None:
        with suppress(AssertionError):  # who asks for something else is not answered
            server(connection)

    with serving(handle) as port:
        results = probe_endpoints("hdfs", unused_port(), rpc_port=port, user="tester")["RPC"]
    assert (results.state, results.change) == (state, change), results.said
    assert message in results.said


@pytest.mark.parametrize("tls", [None, {}])
def test_an_unresponsive_server_fails_at_the_deadline(tls: dict[str, str] | None) -> None:
    """And nobody is told to take TLS out: a paused server says neither that it has it nor that it has not."""
    started = time.monotonic()
    with serving(silent) as port:
        result = visit("es", port, tls=tls)
    assert (result.state, result.listens, result.speaks, result.change) == ("shut", True, None, None)
    assert "no response" in result.said
    assert time.monotonic() - started < 12


def test_a_closed_port_and_an_unresolvable_name() -> None:
    results = visits(
        port_endpoints({"port": unused_port()}, "127.0.0.1") + port_endpoints({"port": 1}, "nowhere.invalid")
    )
    assert [(v.state, v.listens) for v in results] == [("shut", False), ("shut", None)]
    assert "nothing listens" in results[0].said
    assert "does not resolve" in results[1].said


def test_a_component_without_endpoints_needs_only_a_listening_port() -> None:
    with serving(silent) as port:
        assert visits(port_endpoints({"port": port, "other": None}, "localhost"))[0].state == "open"


def test_disabling_a_port_is_suggested_only_if_its_server_is_up() -> None:
    off = Endpoint(name="web", address="127.0.0.1", port=unused_port(), disable_setting="web_port: null")
    with serving(silent) as port:
        up = Endpoint(name="main", address="127.0.0.1", port=port)
        assert [v.change for v in visits([up, off])] == [None, "web_port: null"]
    assert visits([off])[0].change is None


MISMATCH = "Hostname mismatch, certificate is not valid for 'es1'."


@pytest.mark.parametrize(
    ("tls", "shown", "line"),
    [
        (None, None, None),
        (Tls(), None, "tls: null"),
        (None, Certificate(trusted=True), "tls: {}"),
        (None, Certificate(), "tls: {}"),
        (None, Certificate(trusted=False), "tls: {ca: FILE}"),
        (Tls(), Certificate(trusted=True), None),
        (Tls(), Certificate(trusted=False, problem=MISMATCH, names=("*.b", "es1.b")), "address: es1.b"),
        (Tls(), Certificate(trusted=False, problem=MISMATCH, names=("*.b",)), None),
    ],
)
def test_the_suggested_tls_setting(tls: Tls | None, shown: Certificate | None, line: str | None) -> None:
    assert suggest_tls_setting(Endpoint(name="x", tls=tls), shown) == line
