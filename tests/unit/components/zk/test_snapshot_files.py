"""Exports, AdminServer responses, and the choice of the server to snapshot."""

from __future__ import annotations

import io
import json
import threading
from collections.abc import Iterator
from contextlib import contextmanager
from dataclasses import replace
from datetime import UTC, datetime
from http.server import BaseHTTPRequestHandler, HTTPServer
from pathlib import Path
from types import SimpleNamespace

import pytest
from hypothesis import given

from bdops.components.zk.client.transfer import Endpoint, RateLimited, refusal, retry_rate_limited, snapshot_stream
from bdops.components.zk.settings import Settings
from bdops.components.zk.snapshots.format import Damaged, Node, SnapshotReader, summarize
from bdops.components.zk.snapshots.logical import check_export, read_export, write_new
from bdops.components.zk.snapshots.repository import (
    Tee,
    TopLevelZnodes,
    ZkRepository,
    chunks,
    differences,
    facts,
    source_servers,
)
from bdops.components.zk.snapshots.restore import parse_clients
from bdops.components.zk.state import Server, ZkState
from bdops.core.model import Deployment
from bdops.errors import BdopsError, ConfigError, OperationFailed, Unreachable, UsageError
from bdops.snapshots.directory import FILE, SHA256, SnapshotDirectory
from bdops.snapshots.record import SnapshotRecord
from tests.support.zk.builders import state_of
from tests.support.zk.snapshots import SMALL, exported, node, trees


@given(trees())
def test_an_export_is_json_and_is_read_line_by_line(nodes: list[Node]) -> None:
    text, totals = exported(nodes)
    entries = list(read_export(io.StringIO(text, newline="\n"), "x"))
    wanted = [n for n in nodes if not n.ephemeral and not (n.path + b"/").startswith(b"/zookeeper/")]
    assert [(e.path, e.data, e.acl) for e in entries] == [(n.name, n.data, n.acl) for n in wanted]
    document = json.loads(text)
    assert len(document["znodes"]) == len(entries) == totals.znodes
    assert document["ephemerals_left_out"] == totals.ephemeral_count


def test_an_export_of_a_subtree_begins_at_its_root() -> None:
    text, totals = exported([node(""), node("/a", b"\xff\0"), node("/a/b", owner=5), node("/a/c"), node("/ab")], "/a")
    assert [e.path for e in read_export(text.splitlines(), "x")] == ["/", "/c"]
    assert json.loads(text)["znodes"][0]["data_base64"] == "/wA="
    assert totals.ephemerals == ["/a/b"]


@pytest.mark.parametrize(
    "damage",
    [
        lambda t: t[: len(t) // 2],
        lambda t: t.replace('"path": "/a"', '"path": "a"'),
        lambda t: t.replace('"path": "/a"', '"path": "/../x"'),
        lambda t: t.replace("bdops_zk_export", "other"),
        lambda t: t.replace('"acl"', '"alc"'),
    ],
)
def test_a_damaged_export_is_refused_before_anything_is_created(damage: object, tmp_path: Path) -> None:
    text, _ = exported([node(""), node("/a"), node("/b")])
    file = tmp_path / "x.json"
    file.write_text(text)
    assert check_export(file) == ("/", 3)
    file.write_text(damage(text))  # type: ignore[operator]
    with pytest.raises(ConfigError):
        check_export(file)


def test_an_export_is_atomic_and_replaces_no_file(tmp_path: Path) -> None:
    file = tmp_path / "x.json"
    write_new(file, [b"{}"])
    with pytest.raises(UsageError, match="already exists"):
        write_new(file, [b"[]"])
    assert file.read_bytes() == b"{}"

    def breaks():  # type: ignore[no-untyped-def]
        yield b"half"
        raise OperationFailed("the server went away")

    with pytest.raises(OperationFailed):
        write_new(tmp_path / "y.json", breaks())
    assert [p.name for p in tmp_path.iterdir()] == ["x.json"]


@pytest.mark.parametrize(
    ("status", "code", "message"),
    [
        (401, "ZK_NO_AUTH", "Auth info is missing"),
        (403, "ZK_NO_AUTH", "HTTP 403"),
        (429, "ZK_RATE_LIMITED", "rate-limits"),
        (500, "ZK_COMMAND_FAILED", "HTTP 500"),
        (404, "ZK_COMMAND_FAILED", "HTTP 404"),
    ],
)
def test_admin_server_refusals_are_explained(status: int, code: str, message: str) -> None:
    body = b'{"command": "snapshot", "error": "Auth info is missing for the command"}' if status == 401 else b"<html>"
    error = refusal("snapshot", status, body, "here")
    assert error.code == code
    assert message in error.message
    assert error.hint
    assert isinstance(error, BdopsError)


def test_the_password_is_never_printed() -> None:
    assert "secret" not in repr(Endpoint(address=("h", 1), identity="super:secret"))


def test_the_most_current_server_is_preferred_and_then_a_follower() -> None:
    def server(name: str, zxid: str | None, mode: str, serving: bool = True) -> Server:
        return Server(name=name, zxid=zxid, mode=mode, serving=serving)  # type: ignore[arg-type]

    state = ZkState(
        cluster="c",
        taken_at=datetime(2026, 1, 1, tzinfo=UTC),
        servers=(
            server("leader", "0x20", "leader"),
            server("behind", "0x1f", "follower"),
            server("equal", "0x20", "follower"),
            server("down", "0x30", "follower", serving=False),
            server("unread", None, "follower"),
        ),
    )
    assert [s.name for s in source_servers(state)] == ["equal", "leader", "behind"]


def test_bytes_pass_through_unchanged_while_they_are_parsed() -> None:
    class Stream(io.BytesIO):
        started_zxid = size_bytes = None

        def read(self, size: int | None = -1, /) -> bytes:
            return super().read(100)

    tee = Tee(Stream(SMALL))  # type: ignore[arg-type]
    reader, top = SnapshotReader(tee), TopLevelZnodes()
    assert b"".join(chunks(reader, tee, top, lambda n: None)) == SMALL
    assert sorted(top.names) == ["/app", "/queue", "/zookeeper"]


def test_a_record_detects_a_different_summary() -> None:
    summary = summarize(io.BytesIO(SMALL))
    record = SnapshotRecord(
        id="x", destination="/d", what=(), taken_at=datetime.now(UTC), status="complete", state=facts(summary)
    )
    assert facts(summary)["consistent"] is True
    assert differences(record, summary) == ""
    summary.znodes += 1
    assert "znodes" in differences(record, summary)


@pytest.fixture
def repository(tmp_path: Path) -> ZkRepository:
    """Return a repository with one snapshot."""
    deployment = Deployment(cluster="prod", component="zk", instances=(), settings=Settings())
    repository = ZkRepository.of(tmp_path, deployment)
    size, digest = repository.files.write_file("one.zksnap", [SMALL])
    state = {FILE: "one.zksnap", SHA256: digest, **facts(summarize(io.BytesIO(SMALL)))}
    repository.files.write(
        SnapshotRecord(
            id="one",
            destination=repository.destination,
            what=(),
            taken_at=datetime.now(UTC),
            status="complete",
            size_bytes=size,
            state=state,
        )
    )
    return repository


def test_a_damaged_snapshot_stops_counting_but_stays_held(repository: ZkRepository) -> None:
    (record,) = repository.records()
    assert repository.verify(record).znodes == 14
    file = repository.files.file_of(record)
    damaged = bytearray(SMALL)
    damaged[500] ^= 1
    file.write_bytes(damaged)
    # A hold is placed while the snapshot is being read.
    repository.files.mark("one", {"kind": "hold", "reason": "audit"})
    with pytest.raises(OperationFailed, match="SHA-256"):
        repository.verify(record)
    (stored,) = repository.records()
    assert (stored.good, stored.hold) == (False, "audit")


def test_a_snapshot_that_differs_from_its_record_is_damaged(repository: ZkRepository) -> None:
    (record,) = repository.records()
    repository.files.write(replace(record, state={**record.state, "znodes": 15}))
    with pytest.raises(OperationFailed, match="znodes is 14, and was 15"):
        repository.verify(repository.records()[0])
    assert not repository.records()[0].good


def test_a_temporarily_unreadable_snapshot_still_counts(repository: ZkRepository) -> None:
    (record,) = repository.records()
    file = repository.files.file_of(record)
    file.unlink()
    file.mkdir()
    with pytest.raises(ConfigError):
        repository.verify(record)
    file.rmdir()
    file.write_bytes(SMALL)
    assert repository.records() == (record,)


def test_only_read_errors_are_blamed_on_the_snapshot(repository: ZkRepository) -> None:
    """A pipe that closes while differences are printed is not damage."""
    (record,) = repository.records()

    def print_first() -> None:
        with repository.nodes(record) as nodes:
            assert next(nodes).name == "/"
            raise BrokenPipeError

    with pytest.raises(BrokenPipeError):
        print_first()
    repository.files.file_of(record).write_bytes(SMALL[:-20])
    with pytest.raises(OperationFailed) as raised, repository.nodes(record) as nodes:
        list(nodes)
    assert raised.value.code == "BACKUP_DAMAGED"


def test_a_rate_limited_request_is_retried() -> None:
    messages: list[str] = []
    context = SimpleNamespace(waiting=messages.append, wait=lambda seconds: None)
    answers = iter((RateLimited("too early"), RateLimited("too early"), "taken"))

    def call() -> str:
        answer = next(answers)
        if isinstance(answer, str):
            return answer
        raise answer

    assert retry_rate_limited(call, "node1 to take another", context) == "taken"  # type: ignore[arg-type]
    assert messages == ["node1 to take another: its rate is limited"] * 2


def test_clients_are_parsed_from_the_admin_servers_response() -> None:
    answer = {"connections": [{"remote_socket_address": "/10.0.0.1:5000"}], "secure_connections": [{}]}
    assert parse_clients(answer) == ["10.0.0.1:5000", "?"]
    assert parse_clients({"connections": [], "secure_connections": None}) == []


@contextmanager
def admin_server(status: int, body: bytes, announced: int) -> Iterator[Endpoint]:
    """Start a server that announces a length, sends what it has, and disconnects."""

    class Handler(BaseHTTPRequestHandler):
        def do_GET(self) -> None:
            self.send_response(status)
            self.send_header("last_zxid", "0xe")
            self.send_header("Content-Length", str(announced))
            self.end_headers()
            self.wfile.write(body)
            self.close_connection = True

        def log_message(self, format: str, *args: object) -> None:
            """Nothing."""

    server = HTTPServer(("127.0.0.1", 0), Handler)
    thread = threading.Thread(target=server.serve_forever, args=(0.01,))
    thread.start()
    try:
        yield Endpoint(address=("127.0.0.1", server.server_port), identity="a:b")
    finally:
        server.shutdown()
        thread.join()
        server.server_close()


def test_an_interrupted_download_leaves_no_file(tmp_path: Path) -> None:
    folder = SnapshotDirectory(tmp_path, "zk", "prod")
    for end in (0, 100, len(SMALL) - 1):
        with (
            admin_server(200, SMALL[:end], len(SMALL)) as endpoint,
            pytest.raises((Unreachable, Damaged)),
            snapshot_stream(endpoint, timeout_s=20) as stream,
        ):
            folder.write_file(
                "x.zksnap", chunks(SnapshotReader(tee := Tee(stream)), tee, TopLevelZnodes(), lambda n: None)
            )
        assert list(tmp_path.iterdir()) == []
    with admin_server(200, SMALL, len(SMALL)) as endpoint, snapshot_stream(endpoint, timeout_s=20) as stream:
        assert stream.started_zxid == "0xe"
        folder.write_file("x.zksnap", chunks(SnapshotReader(tee := Tee(stream)), tee, TopLevelZnodes(), lambda n: None))
    assert (tmp_path / "x.zksnap").read_bytes() == SMALL


def test_standalone_servers_are_not_saved_as_one_ensemble(
    repository: ZkRepository, monkeypatch: pytest.MonkeyPatch
) -> None:
    servers = tuple(Server(name=f"prod/zk/node{n}", mode="standalone", serving=True, zxid=f"{n:#x}") for n in (1, 2, 3))
    state = replace(state_of("leader", "follower", "follower"), servers=servers)
    monkeypatch.setattr("bdops.components.zk.snapshots.repository.read_state", lambda *_, **__: state)
    with pytest.raises(OperationFailed) as caught, repository.nodes(None):
        pass
    assert caught.value.code == "ZK_NO_ENSEMBLE"
