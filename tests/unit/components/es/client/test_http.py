"""The client and the collector against misbehaving local servers: typed errors within the deadline."""

from __future__ import annotations

import base64
import json
import socket
import time
from collections.abc import Callable
from pathlib import Path
from threading import Event
from typing import Any

import pytest

from bdops.checks.engine import run_checks
from bdops.checks.model import Severity
from bdops.components.es.checks import CHECKS
from bdops.components.es.client.http import Node
from bdops.components.es.collect.collector import MAX_EXPLANATIONS, read_state, select_for_explanation
from bdops.components.es.settings import Settings
from bdops.components.es.state import Shard, Unassigned
from bdops.core.model import Host, Instance, SecretRef, Tls
from bdops.errors import BdopsError, ConfigError, NotAuthorised, OperationFailed, StateUnknown, Unreachable
from tests.support.es.deployments import deployment, instance
from tests.support.servers import answers, certificate, drips, serving, silent

Requests = list[bytes]


def ask(port: int, timeout_s: float = 2, **settings: Any) -> Any:
    return Node(instance(port, **settings)).get("_cluster/health", timeout_s=timeout_s)


def http(body: str, status: str = "200 OK", seen: Requests | None = None) -> Callable[[socket.socket], None]:
    """Answers one question with this body."""

    def handle(connection: socket.socket) -> None:
        question = connection.recv(65536)
        if seen is not None:
            seen.append(question)
        data = body.encode()
        head = f"HTTP/1.1 {status}\r\nContent-Type: application/json\r\nContent-Length: {len(data)}\r\n"
        connection.sendall(f"{head}Connection: close\r\n\r\n".encode() + data)

    return handle


def error(kind: type[BdopsError], port: int, **more: Any) -> BdopsError:
    with pytest.raises(kind) as caught:
        ask(port, **more)
    assert type(caught.value) is kind
    assert f"127.0.0.1:{port}" in (caught.value.where or "")
    return caught.value


def free_port() -> int:
    with socket.socket() as sock:
        sock.bind(("127.0.0.1", 0))
        return int(sock.getsockname()[1])


def test_a_closed_port_is_unreachable() -> None:
    assert "connection refused" in error(Unreachable, free_port()).message


def test_an_address_that_does_not_resolve_is_reported() -> None:
    server = Instance(
        cluster="prod",
        component="es",
        host=Host(name="node1", address="no-such-host.invalid"),
        roles=frozenset(),
        settings=Settings(),
    )
    with pytest.raises(Unreachable, match="does not resolve"):
        Node(server).get("_cluster/health", timeout_s=5)


def test_a_half_open_port_fails_at_the_deadline() -> None:
    with serving(silent) as port:
        started = time.monotonic()
        assert "no response within" in error(Unreachable, port, timeout_s=0.5).message
        assert time.monotonic() - started < 2


@pytest.mark.parametrize("noise", ["SSH-2.0-OpenSSH_9.2\r\n", "\x00\x01\x02garbage\r\n\r\n", "ES\x00\x00\x00\x00"])
def test_a_server_that_does_not_use_http_is_reported(noise: str) -> None:
    with serving(answers(noise)) as port:
        assert "does not respond like Elasticsearch" in error(Unreachable, port).message


@pytest.mark.parametrize("body", ["", "[1, 2]", '"green"', "{"])
def test_a_response_that_is_not_a_json_object_is_not_elasticsearch(body: str) -> None:
    with serving(http(body)) as port:
        assert "does not respond like Elasticsearch" in error(Unreachable, port).message


@pytest.mark.parametrize(
    ("lacks", "words"),
    [
        ("cluster:monitor/health", "the user bdops is not allowed to do this: it lacks cluster:monitor/health"),
        ("indices:monitor/stats, indices:admin/get", "it lacks indices:monitor/stats, indices:admin/get"),
        ("", "the security index, and to restore the global state"),
    ],
)
def test_an_opensearch_refusal_names_only_the_missing_permissions(tmp_path: Path, lacks: str, words: str) -> None:
    user = "User [name=bdops, backend_roles=[], requestedTenant=null]"
    body = json.dumps({"error": {"type": "security_exception", "reason": f"no permissions for [{lacks}] and {user}"}})
    with serving(http(body, "403 Forbidden")) as port:
        failure = error(NotAuthorised, port, user="bdops", password=a_secret(tmp_path))
    assert failure.message.endswith(words)


def test_opensearch_reports_in_plain_text_that_a_password_is_wrong(tmp_path: Path) -> None:
    with serving(http("Unauthorized", "401 Unauthorized")) as port:
        failure = error(NotAuthorised, port, user="bdops", password=a_secret(tmp_path))
    assert failure.message == "the server does not accept the user bdops: wrong name, password or key"
    assert "elasticsearch-users" not in (failure.hint or "")


def a_secret(folder: Path) -> SecretRef:
    file = folder / "password"
    file.touch(mode=0o600)
    file.write_text("s3cret-canary\n")
    return SecretRef(file=str(file))


def test_a_wrong_password_is_not_authorised_and_the_password_is_in_no_message(tmp_path: Path) -> None:
    seen: Requests = []
    body = json.dumps({"error": {"type": "security_exception", "reason": "unable to authenticate user [bdops]"}})
    with serving(http(body, "401 Unauthorized", seen)) as port:
        failure = error(NotAuthorised, port, user="bdops", password=a_secret(tmp_path))
    assert "bdops" in failure.message
    assert "s3cret-canary" not in f"{failure.message} {failure.hint} {failure.where}"
    assert base64.b64encode(b"bdops:s3cret-canary") in seen[0]


def test_an_api_key_goes_before_a_password(tmp_path: Path) -> None:
    key = tmp_path / "key"
    key.write_text("aWQ6a2V5\n")
    key.chmod(0o600)
    seen: Requests = []
    with serving(http('{"status": "green"}', seen=seen)) as port:
        ask(port, user="bdops", password=SecretRef(file=str(key)), api_key=SecretRef(file=str(key)))
    assert b"ApiKey aWQ6a2V5" in seen[0]
    assert b"Basic" not in seen[0]


def test_a_refusal_names_the_credentials_that_were_sent(tmp_path: Path) -> None:
    """A user of the cluster's level stays in the settings of a node that has a key, or no password."""
    secret = a_secret(tmp_path)
    with serving(http("{}", "401 Unauthorized")) as port:
        assert "accept the API key" in error(NotAuthorised, port, user="ops", password=secret, api_key=secret).message
        assert "the inventory has none" in error(NotAuthorised, port, user="ops").message


def test_a_login_that_the_inventory_lacks_is_asked_for() -> None:
    with serving(http('{"error": "missing authentication credentials"}', "401 Unauthorized")) as port:
        assert "the inventory has none" in error(NotAuthorised, port).message


def test_a_missing_privilege_is_reported_with_the_servers_reason(tmp_path: Path) -> None:
    secret = tmp_path / "password"
    secret.write_text("x\n")
    secret.chmod(0o600)
    body = json.dumps({"error": {"reason": "action [cluster:monitor/health] is unauthorized for user [bdops]"}})
    with serving(http(body, "403 Forbidden")) as port:
        failure = error(NotAuthorised, port, user="bdops", password=SecretRef(file=str(secret)))
    assert "cluster:monitor/health" in failure.message


def test_an_error_status_is_unknown_with_the_servers_reason() -> None:
    with serving(http('{"error": {"reason": "no master"}, "status": 503}', "503 Service Unavailable")) as port:
        failure = error(StateUnknown, port)
    assert "no master (HTTP 503)" in failure.message


def test_tls_against_plaintext_reports_that_the_server_has_no_tls() -> None:
    with serving(http("{}")) as port:
        assert "does not use TLS" in error(Unreachable, port, scheme="https", verify=False).message


def test_plaintext_against_tls_reports_that_the_server_may_expect_tls(tmp_path: Path) -> None:
    _, context = certificate(tmp_path)
    with serving(http("{}"), tls=context) as port:
        failure = error(Unreachable, port)
    assert "TLS" in failure.message or "not HTTP" in failure.message


def test_only_a_certificate_of_a_known_authority_is_accepted(tmp_path: Path) -> None:
    ca, context = certificate(tmp_path)
    with serving(http('{"status": "green"}'), tls=context) as port:
        assert "not trusted" in error(Unreachable, port, scheme="https").message
        assert ask(port, scheme="https", ca=str(ca)) == {"status": "green"}
        assert ask(port, tls=Tls(ca=str(ca))) == {"status": "green"}
        assert ask(port, scheme="https", verify=False) == {"status": "green"}


def test_a_certificate_may_name_another_host_where_the_inventory_is_reported(tmp_path: Path) -> None:
    ca, context = certificate(tmp_path, "127.0.0.2")
    with serving(http('{"status": "green"}'), tls=context) as port:
        assert "not trusted" in error(Unreachable, port, tls=Tls(ca=str(ca))).message
        assert ask(port, tls=Tls(ca=str(ca), verify_name=False)) == {"status": "green"}
        assert "not trusted" in error(Unreachable, port, tls=Tls(verify_name=False)).message


def test_only_the_authority_that_is_named_is_trusted(tmp_path: Path) -> None:
    ca, context = certificate(tmp_path)
    (tmp_path / "other").mkdir()
    other, _ = certificate(tmp_path / "other")
    with serving(http("{}"), tls=context) as port, pytest.MonkeyPatch.context() as patch:
        patch.setenv("SSL_CERT_FILE", str(ca))
        assert "not trusted" in error(Unreachable, port, tls=Tls(ca=str(other))).message


def test_a_missing_ca_file_is_a_configuration_error() -> None:
    with pytest.raises(ConfigError, match="TLS files /nowhere"):
        Node(instance(9200, scheme="https", ca="/nowhere/ca.pem"))


@pytest.mark.parametrize("handler", [silent, drips, answers("garbage\r\n\r\n"), http("{}"), http('{"nodes": 7}')])
def test_the_collector_returns_an_unknown_state_at_its_deadline(handler) -> None:
    with serving(handler) as port:
        started = time.monotonic()
        collected = read_state(deployment(instance(port)), timeout_s=1.0)
        assert time.monotonic() - started < 3
    results = {r.code: r.severity for r in run_checks(CHECKS, collected, component="es")}
    assert Severity.OK not in results.values()
    assert results["ES_STATUS"] is Severity.UNKNOWN
    assert collected.health is None
    assert collected.unread["health"]


def test_only_the_requested_fields_are_collected() -> None:
    seen: Requests = []
    answer = json.dumps({"master_node": "id", "nodes": {"id": {"name": "node1"}}})
    with serving(http(answer, seen=seen)) as port:
        read_state(deployment(instance(port)), timeout_s=2.0, readings=frozenset({"settings"}))
        narrow = {question.split()[1].split(b"?")[0] for question in seen}
        read_state(deployment(instance(port)), timeout_s=2.0)
    every = {question.split()[1].split(b"?")[0] for question in seen}
    assert b"/_cluster/settings" in narrow
    assert not narrow & {b"/_snapshot", b"/_cluster/pending_tasks", b"/_nodes/_local/stats/fs"}
    assert every >= {b"/_snapshot", b"/_cluster/pending_tasks", b"/_nodes/_local/stats/fs"}


def test_one_server_that_hangs_does_not_hide_why_the_other_failed() -> None:
    with serving(silent) as port:
        collected = read_state(deployment(instance(port), instance(free_port(), "node2")), timeout_s=1.0)
    assert collected.servers is not None
    errors = {s.name: s.error or "" for s in collected.servers}
    assert "no response within" in errors["node1"]
    assert "connection refused" in errors["node2"]
    assert set(collected.unread) >= {"servers/node1", "servers/node2", "health", "shards"}


def test_an_unavailable_secret_is_reported_as_the_nodes_error() -> None:
    bad = instance(9200, user="bdops", password=SecretRef(file="/nowhere/password"))
    collected = read_state(deployment(bad), timeout_s=1.0)
    assert collected.servers is not None
    assert collected.servers[0].error
    assert collected.servers[0].error_kind == "unknown"


def unassigned(index: str, number: int, *, primary: bool = False, reason: str = "NODE_LEFT") -> Shard:
    return Shard(index=index, shard=number, primary=primary, state="UNASSIGNED", unassigned=Unassigned(reason=reason))


def test_primaries_are_explained_first_and_then_one_of_each_kind() -> None:
    many = [unassigned("a", n) for n in range(100)]
    others = [unassigned("b", 0), unassigned("a", 107, reason="INDEX_CREATED"), unassigned("c", 1, primary=True)]
    chosen = select_for_explanation([*many, *others], MAX_EXPLANATIONS)
    assert len(chosen) == MAX_EXPLANATIONS
    assert [s.name for s in chosen[:4]] == ["c[1] primary", "a[0] replica", "b[0] replica", "a[107] replica"]


def test_copies_of_one_shard_are_asked_about_once() -> None:
    assert len(select_for_explanation([unassigned("a", 0)] * 5, 10)) == 1


def test_a_slow_body_fails_at_the_deadline() -> None:
    def drip(connection: socket.socket) -> None:
        connection.recv(65536)
        connection.sendall(b"HTTP/1.1 200 OK\r\nContent-Length: 600\r\n\r\n")
        for _ in range(600):
            connection.sendall(b" ")
            Event().wait(0.05)

    with serving(drip) as port:
        started = time.monotonic()
        assert "no response within" in error(Unreachable, port, timeout_s=0.5).message
        assert time.monotonic() - started < 15


@pytest.mark.parametrize("length", [b"Content-Length: 2000000000\r\n", b""], ids=["announced", "endless"])
def test_an_oversized_response_is_refused(length: bytes, monkeypatch: pytest.MonkeyPatch) -> None:
    def flood(connection: socket.socket) -> None:
        connection.recv(65536)
        connection.sendall(b"HTTP/1.1 200 OK\r\n" + length + b"\r\n")
        while True:
            connection.sendall(b" " * 65536)

    monkeypatch.setattr("bdops.components.es.client.http.MAX_RESPONSE_BYTES", 1 << 20)
    with serving(flood) as port:
        assert "larger than the limit" in error(StateUnknown, port, timeout_s=30).message


def test_a_deeply_nested_response_is_not_elasticsearch() -> None:
    with serving(http("[" * 200_000)) as port:
        assert "does not respond like Elasticsearch" in error(Unreachable, port, timeout_s=30).message


BLOCK = "blocked by: [FORBIDDEN/6/cluster read-only (api)];"


@pytest.mark.parametrize("reported", [{"type": "cluster_block_exception", "reason": BLOCK}, f"Exception[{BLOCK}]"])
def test_a_block_is_not_taken_for_a_missing_login(reported: object) -> None:
    with serving(http(json.dumps({"error": reported}), "403 Forbidden")) as port:
        failure = error(OperationFailed, port, timeout_s=30)
    assert (failure.code, "cluster.blocks.read_only" in (failure.hint or "")) == ("ES_BLOCKED", True)
