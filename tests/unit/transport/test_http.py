"""The HTTP client against small real servers, most of which misbehave."""

from __future__ import annotations

import re
import socket
import ssl
import time
from collections.abc import Callable, Iterator
from contextlib import suppress
from dataclasses import replace
from pathlib import Path

import pytest
from hypothesis import given
from hypothesis import strategies as st

from bdops.core.model import SecretRef, Tls
from bdops.errors import BdopsError, ConfigError
from bdops.transport.backoff import FIRST_PAUSE_S, Overloaded
from bdops.transport.http import Http, basic
from bdops.transport.http_errors import BadStatus, HttpFailed, LoginRefused, NoConnection, NotHttp, TimedOut, TlsFailed
from tests.support.servers import answers, certificate, drips, serving, silent


def http(port: int, timeout_s: float = 5.0, **more: object) -> Http:
    return Http("127.0.0.1", port, timeout_s=timeout_s, **more)  # type: ignore[arg-type]


def page(body: str, status: str = "200 OK", *headers: str) -> bytes:
    lines = (f"HTTP/1.1 {status}", f"Content-Length: {len(body)}", *headers, "", body)
    return "\r\n".join(lines).encode()


def request_of(connection: socket.socket) -> bytes:
    """Read a request with its body. It is empty if the client has disconnected."""
    received = b""
    while b"\r\n\r\n" not in received:
        if not (more := connection.recv(65536)):
            return b""
        received += more
    length = re.search(rb"(?i)content-length: (\d+)", received)
    while len(received.partition(b"\r\n\r\n")[2]) < (int(length[1]) if length else 0):
        received += connection.recv(65536)
    return received


def keeps(received: list[bytes], answer: bytes, connections: list[int]) -> Callable[[socket.socket], None]:
    """Run a keep-alive server that records its requests."""

    def handle(connection: socket.socket) -> None:
        connections.append(1)
        while request := request_of(connection):
            received.append(request)
            connection.sendall(answer)

    return handle


def unused_port() -> int:
    with socket.socket() as listener:
        listener.bind(("127.0.0.1", 0))
        return int(listener.getsockname()[1])


def test_requests_share_one_connection() -> None:
    received: list[bytes] = []
    connections: list[int] = []
    with serving(keeps(received, page("yes"), connections)) as port, http(port) as client:
        assert [client.ask(f"/{n}").expect().body for n in range(3)] == [b"yes"] * 3
        with client.stream("/long") as answer:
            assert b"".join(answer.parts()) == b"yes"
        assert client.ask("/last").body == b"yes"
    assert len(connections) == 1
    assert [r.split()[1] for r in received] == [b"/0", b"/1", b"/2", b"/long", b"/last"]


def test_a_closed_keep_alive_connection_is_reopened() -> None:
    with serving(answers(page("yes"))) as port, http(port) as client:
        for pause_s in (0, 0, 0, 0.05, 0.1):
            time.sleep(pause_s)
            assert client.ask("/").body == b"yes"


def test_only_a_get_is_retried() -> None:
    """Another method may have taken effect before the connection broke."""
    received: list[bytes] = []

    def one_answer(connection: socket.socket) -> None:
        received.append(request_of(connection))
        connection.sendall(page("yes"))
        received.append(request_of(connection))

    with serving(one_answer) as port, http(port) as client:
        client.ask("/1")
        with pytest.raises(HttpFailed, match="closed the connection at /2"):
            client.ask("/2", method="POST")
        client.ask("/3")
        assert client.ask("/4").body == b"yes"
    assert [r.split()[1] for r in received if r] == [b"/1", b"/2", b"/3", b"/4", b"/4"]


def test_proxy_variables_are_ignored(monkeypatch: pytest.MonkeyPatch) -> None:
    for name in ("http_proxy", "HTTP_PROXY", "all_proxy"):
        monkeypatch.setenv(name, f"http://127.0.0.1:{unused_port()}")
    with serving(answers(page("yes"))) as port, http(port) as client:
        assert client.ask("/").body == b"yes"


def test_nothing_listens() -> None:
    with http(unused_port()) as client, pytest.raises(NoConnection, match="connection refused"):
        client.ask("/")


@pytest.mark.parametrize("name", ["no-such-host.invalid", "a..b", "x" * 70])
def test_an_unresolvable_name(name: str) -> None:
    with Http(name, 80, timeout_s=5) as client, pytest.raises(NoConnection):
        client.ask("/")


@pytest.mark.parametrize("head", [b"", page("x" * 9000)[:-8990], b"HTTP/1.1 200 OK\r\nX: "])
def test_the_deadline_covers_the_whole_exchange(head: bytes) -> None:

    def handle(connection: socket.socket) -> None:
        connection.recv(4096)
        connection.sendall(head)
        while True:
            time.sleep(0.05)
            connection.sendall(b"z")

    with serving(handle) as port, http(port, 0.5) as client:
        began = time.monotonic()
        with pytest.raises(TimedOut, match="no answer to /slow within 500 ms"):
            client.ask("/slow?x=1")
    assert 0.4 < time.monotonic() - began < 5


def test_a_silent_server(tmp_path: Path) -> None:
    with serving(silent) as port:
        for tls in (None, Tls()):
            with http(port, 0.3, tls=tls) as client, pytest.raises(TimedOut):
                client.ask("/")


def test_no_request_continues_after_the_overall_deadline() -> None:
    with serving(silent) as port, http(port, 30, until=time.monotonic() + 0.3) as client:
        began = time.monotonic()
        for _ in range(2):
            with pytest.raises(TimedOut):
                client.ask("/")
    assert time.monotonic() - began < 5


def test_a_stream_may_last_longer_than_its_longest_silence() -> None:
    def handle(connection: socket.socket) -> None:
        while request_of(connection):
            connection.sendall(b"HTTP/1.1 200 OK\r\nContent-Length: 600\r\n\r\n")
            for n in range(60):
                time.sleep(0.05)
                connection.sendall(f"line {n:04}\n".encode())

    with serving(handle) as port, http(port, 2) as client:
        with client.stream("/") as answer:
            lines = answer.lines()
            assert next(lines) == "line 0000"
            assert len(list(lines)) == 59
        with client.stream("/") as answer:
            assert answer.read(10) == b"line 0000\n"


def test_a_stream_that_stalls_or_is_truncated() -> None:
    def falls_silent(connection: socket.socket) -> None:
        connection.recv(4096)
        connection.sendall(page("x" * 100)[:-50])
        silent(connection)

    with (
        serving(falls_silent) as port,
        http(port, 0.3) as client,
        client.stream("/") as answer,
        pytest.raises(TimedOut),
    ):
        list(answer.parts())
    with serving(answers(page("x" * 100)[:-50])) as port, http(port) as client:
        with client.stream("/") as answer, pytest.raises(HttpFailed, match="broke off"):
            list(answer.parts())
        with pytest.raises(HttpFailed, match="broke off"):
            client.ask("/")


CHUNKS = b"HTTP/1.1 200 OK\r\nTransfer-Encoding: chunked\r\n\r\n5\r\none\nt\r\n3\r\nwo\n\r\n"


def test_a_chunked_or_close_delimited_response() -> None:
    for data in (CHUNKS + b"0\r\n\r\n", b"HTTP/1.0 200 OK\r\n\r\none\ntwo\n"):
        with serving(answers(data)) as port, http(port) as client:
            assert client.ask("/").body == b"one\ntwo\n"
            with client.stream("/") as answer:
                assert list(answer.lines()) == ["one", "two"]


@pytest.mark.parametrize("end", [b"", b"5\r\nth", b"zz\r\n"])
def test_truncated_chunks(end: bytes) -> None:
    with serving(answers(CHUNKS + end)) as port, http(port) as client:
        with pytest.raises(HttpFailed):
            client.ask("/")
        with client.stream("/") as answer, pytest.raises(HttpFailed):
            list(answer.lines())


def test_a_request_body_may_be_large_and_slow() -> None:
    received: list[bytes] = []

    def parts() -> Iterator[bytes]:
        for _ in range(4):
            time.sleep(0.6)
            yield b"x" * 25

    with (
        serving(keeps(received, page("", "201 Created"), [])) as port,
        http(port, 2) as client,
        client.stream("/", method="PUT", body=parts(), headers={"Content-Length": "100"}) as answer,
    ):
        answer.expect(201)
    assert received[0].endswith(b"\r\n\r\n" + b"x" * 100)


@pytest.mark.parametrize("data", [b"\x15\x03\x03\x00\x02\x02\x28", b"SSH-2.0-x\r\n", b"HTTP/1.1 abc\r\n\r\n"])
def test_a_response_that_is_not_http(data: bytes) -> None:
    with serving(answers(data)) as port, http(port) as client, pytest.raises(NotHttp):
        client.ask("/")


@given(st.binary(max_size=80))
def test_garbage_gives_a_response_or_a_bdops_error(data: bytes) -> None:
    with serving(answers(data)) as port, http(port, 0.5) as client, suppress(BdopsError):
        client.ask("/").expect()


def test_a_bad_status_includes_the_servers_message() -> None:
    html = "<html><head><title>Error</title><style>p {}</style></head><body><p>the disk\nis full</p></body></html>"
    trace = "500 java.io.IOException: no image?     at org.apache.X.y(X.java:1)?  at a.b"
    with serving(answers(page(html, trace))) as port, http(port) as client:
        with pytest.raises(BadStatus) as raised:
            client.ask("/jmx?qry=x").expect()
        assert raised.value.message == "HTTP 500 java.io.IOException: no image for /jmx: the disk is full"
        with client.stream("/") as answer, pytest.raises(BadStatus, match="the disk is full"):
            answer.expect()


def test_a_login_is_sent_and_its_refusal_is_reported(monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.setenv("PASSWORD", "s3cret")
    received: list[bytes] = []
    login = basic("ops", SecretRef(env="PASSWORD"))
    with serving(keeps(received, page("who?", "401 Unauthorized"), [])) as port, http(port, login=login) as client:
        with pytest.raises(LoginRefused, match="HTTP 401 Unauthorized for /: who"):
            client.ask("/").expect()
        elsewhere, target = client.sent_to(f"http://127.0.0.1:{port}/data?op=OPEN&token=x")
        with elsewhere:
            elsewhere.ask(target)
    assert b"Authorization: Basic b3BzOnMzY3JldA==" in received[0]
    assert received[1].startswith(b"GET /data?op=OPEN&token=x HTTP/1.1")
    assert b"Authorization" not in received[1]


def test_a_refusal_without_a_reason_includes_the_servers_message() -> None:
    refused = pytest.raises(LoginRefused, match="HTTP 403 for /: not you")
    with serving(answers(page("not you", "403"))) as port, http(port) as client, refused:
        client.ask("/").expect()


def test_an_authenticated_client_sends_no_user_name() -> None:
    """Older Hadoop versions reject a name that differs from the principal's."""
    received: list[str] = []

    def kerberos(connection: socket.socket) -> None:
        while request := request_of(connection).decode():
            received.append(request.split()[1])
            has_ticket = "Authorization: Negotiate us" in request and "Host: nn1.example.org:" in request
            proved = has_ticket or "Cookie: hadoop.auth=x" in request
            wants = page("", "401 Unauthorized", "WWW-Authenticate: Negotiate")
            connection.sendall(page("yes", "200 OK", "Set-Cookie: hadoop.auth=x; Path=/") if proved else wants)

    with serving(kerberos) as port, http(port, negotiate=lambda: ("Negotiate us", "nn1.example.org")) as client:
        assert client.ask("/x?op=OPEN&user.name=hdfs").status == 200
        assert client.ask("/fsck?ugi=hdfs&path=%2F").status == 200
        assert client.ask("/jmx").status == 200
    assert received == ["/x?op=OPEN&user.name=hdfs", "/x?op=OPEN", "/fsck?path=%2F", "/jmx"]


def test_a_redirect_is_not_followed() -> None:
    received: list[bytes] = []
    moved = page("", "307 Temporary Redirect", "Location: /elsewhere")
    with serving(keeps(received, moved, [])) as port, http(port) as client:
        elsewhere, target = client.sent_to(client.ask("/").headers["location"])
        assert (elsewhere.where, target) == (client.where, "/elsewhere")
        with pytest.raises(BadStatus, match="307"):
            client.ask("/").expect()
    assert len(received) == 2


class TestTls:
    def test_a_trusted_ca(self, tmp_path: Path) -> None:
        ca, server = certificate(tmp_path)
        connections: list[int] = []
        with serving(keeps([], page("yes"), connections), tls=server) as port:
            for tls in (Tls(ca=str(ca)), Tls(verify=False), ssl.create_default_context(cafile=str(ca))):
                with http(port, tls=tls) as client:
                    assert client.ask("/").body == client.ask("/").body == b"yes"
            assert len(connections) == 3
            with http(port, tls=Tls()) as client, pytest.raises(TlsFailed, match="certificate is not accepted"):
                client.ask("/")

    def test_a_certificate_of_another_host(self, tmp_path: Path) -> None:
        ca, server = certificate(tmp_path, "127.0.0.2")
        tls = Tls(ca=str(ca))
        with serving(answers(page("")), tls=server) as port:
            with http(port, tls=tls) as client, pytest.raises(TlsFailed):
                client.ask("/")
            with http(port, tls=replace(tls, verify_name=False)) as client:
                assert client.ask("/").status == 200

    def test_a_required_client_certificate(self, tmp_path: Path) -> None:
        ca, server = certificate(tmp_path)
        server.load_verify_locations(ca)
        server.verify_mode = ssl.CERT_REQUIRED
        with (
            serving(answers(page("")), tls=server) as port,
            http(port, tls=Tls(ca=str(ca))) as client,
            pytest.raises(LoginRefused, match="requires a client certificate"),
        ):
            client.ask("/")

    def test_plain_text_where_tls_was_expected(self) -> None:
        plain = pytest.raises(TlsFailed, match="no TLS: the server answers in plain text")
        with serving(answers(page(""))) as port, http(port, tls=Tls()) as client, plain:
            client.ask("/")
        with serving(lambda connection: None) as port, http(port, tls=Tls()) as client, pytest.raises(TlsFailed):
            client.ask("/")

    def test_tls_where_plain_text_was_expected(self, tmp_path: Path) -> None:
        _, server = certificate(tmp_path)
        with serving(answers(page("")), tls=server) as port, http(port) as client, pytest.raises(HttpFailed) as raised:
            client.ask("/")
        assert "TLS" in f"{raised.value.message} {raised.value.hint}"

    def test_missing_files(self) -> None:
        with http(1, tls=Tls(ca="/nowhere/ca.pem")) as client, pytest.raises(ConfigError, match=r"/nowhere/ca\.pem"):
            client.ask("/")


def test_an_endless_drip_is_cut_off_at_the_deadline() -> None:
    with serving(drips) as port, http(port, 0.3) as client, pytest.raises(HttpFailed):
        client.ask("/")


@pytest.mark.parametrize("retry_after", ["30", "Fri, 31 Dec 2100 23:59:59 GMT", "9" * 15])
@pytest.mark.parametrize("status", ["429 Too Many Requests", "503 Service Unavailable"])
def test_no_client_sends_a_request_before_retry_after_except_to_cancel(
    status: str, retry_after: str, monkeypatch: pytest.MonkeyPatch
) -> None:
    requests: list[bytes] = []
    monkeypatch.setattr("bdops.transport.backoff._retry_after", {})  # A later test may get the same port.
    busy = keeps(requests, page("", status, f"Retry-After: {retry_after}"), [])
    with serving(busy) as port:
        with http(port, 10) as first:
            assert first.ask("/a").status == int(status[:3])
        with http(port, 10) as second:
            with pytest.raises(Overloaded, match="/b was not requested"):
                second.ask("/b")
            second.ask("/query", method="DELETE")
    assert [request.split()[1] for request in requests] == [b"/a", b"/query"]


@pytest.mark.parametrize("headers", [(), ("Retry-After: soon",)])
def test_the_pause_doubles_after_each_rejection(headers: tuple[str, ...]) -> None:
    with serving(keeps([], page("", "503 Busy", *headers), [])) as port, http(port, 60) as client:
        assert not client.is_overloaded
        began = time.monotonic()
        assert [client.ask("/").status for _ in range(3)] == [503] * 3
        assert time.monotonic() - began >= 3 * FIRST_PAUSE_S
        assert client.is_overloaded


def test_a_timeout_counts_as_overload_and_another_error_does_not() -> None:
    with serving(silent) as port, http(port, 1) as client:
        with pytest.raises(TimedOut):
            client.ask("/")
        assert client.is_overloaded
    with serving(keeps([], page("", "500 Oops"), [])) as port, http(port) as client:
        client.ask("/")
        assert not client.is_overloaded
