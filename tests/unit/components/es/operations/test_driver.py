"""The exact requests that the driver sends, recorded by a small local server."""

from __future__ import annotations

import json
import threading
from collections.abc import Callable, Iterator
from contextlib import nullcontext
from dataclasses import replace
from http.server import BaseHTTPRequestHandler, ThreadingHTTPServer
from types import SimpleNamespace
from typing import Any
from urllib.parse import parse_qsl

import pytest

from bdops.components.es.client.http import Node
from bdops.components.es.collect.snapshot_records import create_body
from bdops.components.es.facts.stale_settings import ENABLE
from bdops.components.es.operations import driver
from bdops.components.es.operations.driver import EsDriver
from bdops.components.es.operations.job_marker import TemplateStore
from bdops.components.es.operations.restart import ALLOCATION_PRIMARIES
from bdops.components.es.settings import Settings
from bdops.components.es.snapshots import registration, restore, restore_test
from bdops.components.es.snapshots.repository import EsRepository
from bdops.core.model import Deployment, Host, Instance
from bdops.core.plan import Step
from bdops.errors import OperationFailed
from bdops.plugin.driver import Override, StaleSetting
from bdops.plugin.job_marker import LeaseOwner
from bdops.snapshots.record import CLEAN_UP, CREATE
from bdops.transport.note_markers import NoteJobMarker

Sent = tuple[str, str, dict[str, str], Any]

ODD = "a+b%c ä"
"""A name that must be escaped in a path."""
STATE = {
    "master_node": "m",
    "nodes": {"x1": {"name": "node1"}},
    "routing_table": {
        "indices": {
            name: {"shards": {"0": [{"node": "x1", "primary": True, "state": "STARTED"}]}} for name in ("orders", ODD)
        }
    },
    "metadata": {
        "indices": {
            name: {"state": state, "settings": {"index": {"uuid": name, "number_of_shards": "1"}}}
            for name, state in (("orders", "open"), (ODD, "close"), ("drill-orders", "open"))
        }
    },
}
ANSWERS: dict[str, Any] = {
    "/_cluster/state": STATE,
    "/_cluster/settings": {"persistent": {}, "transient": {}},
    "/_nodes/_master/stats/os": {"nodes": {"x": {"timestamp": 1000}}},
    "/_component_template/bdops-lease-*": {"component_templates": []},
    "/_snapshot/": {"snapshots": []},
}


class Server(ThreadingHTTPServer):
    sent: list[Sent]
    refuse: str = ""
    unknown: str = ""
    """A field of a body that it does not know, as OpenSearch says it."""
    error: str = ""
    """The reason with which it rejects every change."""


class Elasticsearch(BaseHTTPRequestHandler):
    protocol_version = "HTTP/1.1"
    server: Server

    def do_GET(self) -> None:
        path, _, query = self.path.partition("?")
        body = self.rfile.read(int(self.headers.get("Content-Length") or 0))
        assert "compatible-with" not in f"{self.headers['Accept']} {self.headers['Content-Type']}"
        if self.command != "GET":
            sent = json.loads(body) if body else None
            self.server.sent.append((self.command, path, dict(parse_qsl(query)), sent))
        known = [answer for start, answer in ANSWERS.items() if path.startswith(start) and self.command == "GET"]
        answer = known[0] if known else {"acknowledged": True}
        if self.command == "GET" and path.startswith("/_component_template/"):
            put = [(path, body) for method, path, _, body in self.server.sent if method == "PUT"]
            kept = [{"name": path.rsplit("/", 1)[1], "component_template": body} for path, body in put]
            answer = {"component_templates": kept}
        refused = bool(self.server.refuse) and self.server.refuse in path
        strange = bool(self.server.unknown) and self.server.unknown.encode() in body
        why = f"Unknown parameter {self.server.unknown}" if strange else "no"
        if self.server.error and self.command != "GET":
            strange, why = True, self.server.error
        data = json.dumps({"error": {"reason": why}} if refused or strange else answer).encode()
        self.send_response(400 if strange else 404 if refused else 200)
        self.send_header("Content-Type", "application/json")
        self.send_header("Content-Length", str(len(data)))
        self.end_headers()
        self.wfile.write(data)

    do_PUT = do_POST = do_DELETE = do_GET

    def log_message(self, format: str, *args: object) -> None:
        """Nothing."""


@pytest.fixture
def server() -> Iterator[Server]:
    made = Server(("127.0.0.1", 0), Elasticsearch)
    made.sent = []
    threading.Thread(target=made.serve_forever, args=(0.01,), daemon=True).start()
    yield made
    made.shutdown()
    made.server_close()


def instance(server: Server) -> Instance:
    host = Host(name="node1", address="127.0.0.1")
    return Instance(
        cluster="prod", component="es", host=host, roles=frozenset(), settings=Settings(port=server.server_port)
    )


@pytest.fixture
def node(server: Server) -> Node:
    return Node(instance(server))


@pytest.fixture
def acting(server: Server) -> EsDriver:
    return EsDriver(Deployment(cluster="prod", component="es", instances=(instance(server),), settings=Settings()))


CONTEXT: Any = SimpleNamespace(
    say=lambda text: None, waiting=lambda text: None, record_override=lambda *args, **more: None, timeout_s=5.0
)


def step(**args: Any) -> Step:
    return Step(id="1", component="es", name="x", acts=(), args={"destination": "s 3", "id": "n/1", **args})


def beside(prefix: str) -> restore.RenamedRestore:
    return restore.RenamedRestore(id="n/1", destination="s 3", indices=("orders",), prefix=prefix)


WAITS = {"master_timeout": "8000ms", "timeout": "8000ms"}
SETTINGS: dict[str, tuple[Callable[[EsDriver], object], list[Sent]]] = {
    "a setting is set": (
        lambda a: a.set_setting("transient", "a.b", "x", 5.0),
        [("PUT", "/_cluster/settings", {"master_timeout": "4000ms", "timeout": "4000ms"}, {"transient": {"a.b": "x"}})],
    ),
    "a setting is removed": (
        lambda a: a.clear(left("cluster", "persistent/a.b")),
        [("PUT", "/_cluster/settings", WAITS, {"persistent": {"a.b": None}})],
    ),
    "archived settings are removed at both levels at once": (
        lambda a: a.clear(left("cluster", "persistent/archived.*")),
        [("PUT", "/_cluster/settings", WAITS, {"persistent": {"archived.*": None}, "transient": {"archived.*": None}})],
    ),
    "an index's setting is removed": (
        lambda a: a.clear(left("a+b", "index.x")),
        [("PUT", "/a%2Bb/_settings", {**WAITS, "ignore_unavailable": "true"}, {"index.x": None})],
    ),
    "votes are given back": (
        lambda a: a.clear(left("cluster", "voting_config_exclusions")),
        [("DELETE", "/_cluster/voting_config_exclusions", {"wait_for_removal": "false"}, None)],
    ),
    "indices are flushed": (
        lambda a: a._flush(replace(step(), instance="prod/es/node1"), CONTEXT),
        [
            (
                "POST",
                "/a%2Bb%25c%20%C3%A4,orders/_flush",
                {"ignore_unavailable": "true", "wait_if_ongoing": "true", "expand_wildcards": "all"},
                None,
            )
        ],
    ),
}


def left(object: str, key: str) -> StaleSetting:
    return StaleSetting(component="es", object=object, key=key, value="", harm="")


@pytest.mark.parametrize("name", SETTINGS)
def test_settings(name: str, server: Server, acting: EsDriver, monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.setattr(driver, "CALL_S", 10.0)
    change, sent = SETTINGS[name]
    change(acting)
    assert server.sent == sent


def test_the_previous_value_is_recorded_before_allocation_is_changed(server: Server, acting: EsDriver) -> None:
    noted = []

    def borrow(object: str, key: str, *, previous: str | None, value: str | None) -> None:
        noted.append((object, key, previous, value, list(server.sent)))

    context: Any = SimpleNamespace(
        say=CONTEXT.say, record_override=borrow, override=lambda *override: None, timeout_s=5.0
    )
    acting.action(step(), ALLOCATION_PRIMARIES).perform(replace(step(), instance="prod/es/node1"), context)
    assert noted == [("cluster", f"persistent/{ENABLE}", None, "primaries", [])]
    assert [body for *_, body in server.sent] == [{"persistent": {ENABLE: "primaries"}}]


@pytest.mark.parametrize(("now", "sent"), [("primaries", [{"persistent": {ENABLE: "all"}}]), ("none", []), ("all", [])])
def test_a_setting_is_restored_unless_somebody_else_has_changed_it(
    now: str, sent: list[Any], server: Server, acting: EsDriver, monkeypatch: pytest.MonkeyPatch
) -> None:
    monkeypatch.setitem(ANSWERS, "/_cluster/settings", {"persistent": {ENABLE: now}})
    acting.restore(
        Override(component="es", object="cluster", key=f"persistent/{ENABLE}", previous="all", value="primaries")
    )
    assert [body for *_, body in server.sent] == sent


REPOSITORY = "/_snapshot/s%203"
WANTED = {"type": "fs", "settings": {"location": "/x"}}
BESIDE = {
    "indices": "orders",
    "include_global_state": False,
    "feature_states": ["none"],
    "include_aliases": False,
    "partial": True,
    "rename_pattern": "(.+)",
    "rename_replacement": "new-$1",
    "index_settings": {"index.number_of_replicas": 0},
    "ignore_index_settings": list(restore.NOT_RESTORED),
}
OVER = {"indices": f"orders,{ODD}", "include_global_state": False, "feature_states": ["none"], "include_aliases": False}
POLICIES = ["index.lifecycle.name", "index.*.index_state_management.policy_id"]
NOTHING_TO_SAVE: Any = SimpleNamespace(save_closed=lambda primaries, context: None)
SNAPSHOTS: dict[str, tuple[Callable[[Node], object], list[Sent]]] = {
    "a repository is registered": (
        lambda n: registration.action(lambda: n, registration.REGISTER).perform(
            step(wanted=WANTED, before=None), CONTEXT
        ),
        [("PUT", REPOSITORY, {"verify": "false"}, WANTED), ("POST", f"{REPOSITORY}/_verify", {}, None)],
    ),
    "a repository is cleaned up": (
        lambda n: registration.action(lambda: n, registration.CLEAN_UP_REPOSITORY).perform(step(), CONTEXT),
        [("POST", f"{REPOSITORY}/_cleanup", {}, None)],
    ),
    "a restore beside what lives": (
        lambda n: restore.begin_renamed(n, beside("new-")),
        [("POST", f"{REPOSITORY}/n%2F1/_restore", {}, BESIDE)],
    ),
    "a restore over what lives": (
        lambda n: restore.begin_in_place(
            n,
            restore.InPlaceRestore(
                id="n/1",
                destination="s 3",
                indices=("orders", ODD),
                replaced={"orders": "orders/", ODD: f"{ODD}/"},
                deleted_first=(),
            ),
            NOTHING_TO_SAVE,
            CONTEXT,
        ),
        [
            ("POST", "/orders/_close", {"ignore_unavailable": "true", "wait_for_active_shards": "0"}, None),
            (
                "POST",
                f"{REPOSITORY}/n%2F1/_restore",
                {},
                {**OVER, "ignore_index_settings": [*POLICIES, "index.routing.allocation.*"], "index_settings": {}},
            ),
        ],
    ),
    "the global state is restored": (
        lambda n: restore.restore_state(n, restore.GlobalStateRestore(id="n/1", destination="s 3")),
        [
            (
                "POST",
                f"{REPOSITORY}/n%2F1/_restore",
                {"wait_for_completion": "true"},
                {"indices": "-*", "include_global_state": True, "feature_states": ["none"], "include_aliases": False},
            )
        ],
    ),
    "indices are opened again": (
        lambda n: restore.reopen(n, ["orders", ODD]),
        [("POST", "/a%2Bb%25c%20%C3%A4/_open", {"ignore_unavailable": "true", "wait_for_active_shards": "0"}, None)],
    ),
    "a drill is cleaned up": (
        lambda n: restore_test.clean_up(n, beside("drill-")),
        [("DELETE", "/drill-orders", {"ignore_unavailable": "true"}, None)],
    ),
    "a snapshot is deleted": (
        lambda n: EsRepository("s 3", lambda: n)._delete_one("n/1"),
        [("DELETE", f"{REPOSITORY}/n%2F1", {"master_timeout": "30s"}, None)],
    ),
    "a repository is verified": (
        lambda n: EsRepository("s 3", lambda: n).verify(),
        [("POST", f"{REPOSITORY}/_verify", {}, None)],
    ),
}


@pytest.mark.parametrize("name", SNAPSHOTS)
def test_snapshots(name: str, server: Server, node: Node) -> None:
    change, sent = SNAPSHOTS[name]
    change(node)
    assert server.sent == sent


def test_an_opensearch_restore_omits_unsupported_parameters(server: Server, node: Node) -> None:
    server.unknown = "feature_states"
    restore.begin_renamed(node, beside("new-"))
    first, second = (body for *_, body in server.sent)
    assert (first, second) == (BESIDE, {key: value for key, value in BESIDE.items() if key != "feature_states"})


def test_a_snapshot_is_made(server: Server, node: Node) -> None:
    body = create_body(["orders", "logs-*"], {"kind": "x"}, partial=True)
    with pytest.raises(OperationFailed, match="the snapshot n/1 is gone"):
        EsRepository("s 3", lambda: node).action(new := step(body=body), CREATE).perform(new, CONTEXT)
    assert server.sent == [
        ("PUT", f"{REPOSITORY}/n%2F1", {"wait_for_completion": "false"}, body),
        ("POST", f"{REPOSITORY}/_verify", {}, None),
    ]


def test_a_restored_copy_is_deleted_once_another_snapshot_has_ended(server: Server, node: Node) -> None:
    server.error = "Cannot delete indices that are being snapshotted: [[drill-orders/x]]. Try again after snapshot"
    context: Any = SimpleNamespace(waiting=lambda text: None, wait=lambda seconds: setattr(server, "error", ""))
    cleaning = step(indices=["orders"], prefix="drill-")
    EsRepository("s 3", lambda: node).action(cleaning, CLEAN_UP).perform(cleaning, context)
    assert [(method, path) for method, path, *_ in server.sent] == [("DELETE", "/drill-orders")] * 2


def test_a_marker_is_an_empty_snapshot(server: Server, node: Node) -> None:
    EsRepository("s 3", lambda: node)._put_mark("mark-1", {"of": "n1"})
    ((method, path, params, body),) = server.sent
    assert (method, path, params) == ("PUT", f"{REPOSITORY}/mark-1", {"wait_for_completion": "true"})
    assert (body["indices"], body["feature_states"], body["metadata"]) == ("-*", ["none"], {"bdops": {"of": "n1"}})


def test_the_job_marker_requests(server: Server, node: Node) -> None:
    board = NoteJobMarker(lambda: nullcontext(TemplateStore(node)))
    owner = LeaseOwner(job="j", command="restart", by="me")
    assert board.post(owner, must=True) is None
    board.clear()
    path = "/_component_template/bdops-lease-1"
    note = '{"job": "j", "command": "restart", "by": "me", "until_ms": 61000}'
    body = {"template": {}, "_meta": {"lease": note}}
    assert server.sent == [("PUT", path, {"create": "true"}, body), ("DELETE", path, {}, None)]


def test_deleting_a_missing_object_succeeds_and_a_refusal_is_reported(server: Server, node: Node) -> None:
    server.refuse = "_snapshot"
    repository = EsRepository("s 3", lambda: node)
    repository._delete_one("n1")
    with pytest.raises(OperationFailed, match=r"POST /_snapshot/s%203/_verify failed: no \(HTTP 404\)"):
        repository.verify()
