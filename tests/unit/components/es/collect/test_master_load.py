"""Which node gets which request when the state is collected, and what is left out when the master is overloaded."""

from __future__ import annotations

import json
import socket
from collections.abc import Iterator
from contextlib import ExitStack, closing
from dataclasses import dataclass, field
from functools import partial
from typing import Any
from urllib.parse import parse_qsl

import pytest

from bdops.checks.engine import run_checks
from bdops.checks.model import Severity
from bdops.components.es.checks import CHECKS
from bdops.components.es.collect.cluster_state import STATE_PATH
from bdops.components.es.collect.collector import MAX_EXPLANATIONS, read_state, with_explanations
from bdops.components.es.operations.driver import EsDriver
from bdops.components.es.state import EsState
from bdops.core.model import Deployment
from tests.support.es.deployments import deployment, instance
from tests.support.servers import serving

EXPLAIN = "_cluster/allocation/explain"
PENDING = "_cluster/pending_tasks"
NODES = ("master", "follower")
WANTED = frozenset({"shards", "indices", "settings", "explanations", "pending_tasks", "repositories", "lifecycle"})
UNASSIGNED = {"primary": False, "state": "UNASSIGNED", "unassigned_info": {"reason": "NODE_LEFT"}}


@dataclass
class Cluster:
    """Two HTTP servers. Version N of the cluster state has the index `logs-N`, with 30 unassigned replicas."""

    version: int = 7
    followers_copy: dict[str, Any] = field(default_factory=dict)
    tasks: list[dict[str, Any]] = field(default_factory=list)
    rejects_after: dict[str, int] = field(default_factory=dict)
    requests: list[tuple[str, str, bool]] = field(default_factory=list)
    deployment: Deployment = field(init=False)

    def handle(self, node: str, connection: socket.socket) -> None:
        with connection.makefile("rb") as stream:
            path, _, query = stream.readline().split()[1].decode()[1:].partition("?")
            headers = dict(line.lower().split(b":", 1) for line in iter(stream.readline, b"\r\n"))
            body = json.loads(stream.read(int(headers.get(b"content-length", 0))) or "{}")
        local = ("local", "true") in parse_qsl(query)
        self.requests.append((node, path, local))
        rejected = len(self.sent(path)) > self.rejects_after.get(path, 1000)
        answer = {"error": {"reason": "rejected"}} if rejected else self.answer(path, body, local and node != "master")
        data = json.dumps(answer).encode()
        head = f"HTTP/1.1 {429 if rejected else 200} X\r\nContent-Length: {len(data)}\r\nConnection: close\r\n\r\n"
        connection.sendall(head.encode() + data)

    def answer(self, path: str, body: dict[str, Any], from_follower: bool) -> dict[str, Any]:
        if path.startswith("_cluster/state"):
            return self.state(**(self.followers_copy if from_follower else {}))
        return {EXPLAIN: {**body, "current_state": "unassigned"}, PENDING: {"tasks": self.tasks}}.get(path, {})

    def state(self, **changed: Any) -> dict[str, Any]:
        head = {"cluster_uuid": "u", "master_node": "id-master", "version": self.version, **changed}
        index = f"logs-{head['version']}"
        return {
            **head,
            "state_uuid": f"state-{head['version']}",
            "nodes": {f"id-{name}": {"name": name} for name in NODES},
            "metadata": {"indices": {index: {}}},
            "routing_table": {"indices": {index: {"shards": {str(n): [UNASSIGNED] for n in range(30)}}}},
        }

    def sent(self, path: str) -> list[tuple[str, bool]]:
        """Return the node of each request for this path, and whether the request was local."""
        return [(node, local) for node, requested, local in self.requests if requested == path]

    def read(self) -> EsState:
        return read_state(self.deployment, timeout_s=60, readings=WANTED)


@pytest.fixture
def cluster(monkeypatch: pytest.MonkeyPatch) -> Iterator[Cluster]:
    monkeypatch.setattr("bdops.components.es.collect.collector.FOLLOWER_WAIT_S", 60)
    fake = Cluster()
    with ExitStack() as stack:
        ports = {name: stack.enter_context(serving(partial(fake.handle, name))) for name in NODES}
        fake.deployment = deployment(*(instance(port, name) for name, port in ports.items()))
        yield fake


def index_names(state: EsState) -> list[str]:
    return [index.name for index in state.indices or ()]


def severities(state: EsState) -> dict[str, Severity]:
    return {result.code: result.severity for result in run_checks(CHECKS, state, component="es")}


def pending(count: int, waited_ms: int) -> list[dict[str, Any]]:
    return [{"source": "put-mapping", "priority": "HIGH", "time_in_queue_millis": waited_ms}] * count


@pytest.mark.parametrize("version", [7, 8])
def test_a_follower_returns_its_own_copy_of_the_state(cluster: Cluster, version: int) -> None:
    cluster.followers_copy = {"version": version}
    assert index_names(cluster.read()) == [f"logs-{version}"]
    assert cluster.sent(STATE_PATH) == [("follower", True)]
    assert cluster.sent("_cluster/settings") == [("follower", False)]


@pytest.mark.parametrize("copy", [{"version": 6}, {"version": 9, "cluster_uuid": "other"}])
def test_an_outdated_or_foreign_copy_is_not_used(cluster: Cluster, copy: dict[str, Any]) -> None:
    cluster.followers_copy = copy
    assert index_names(cluster.read()) == ["logs-7"]


def test_the_master_returns_the_state_when_it_is_the_only_node(cluster: Cluster) -> None:
    cluster.deployment = deployment(cluster.deployment.instances[0])
    assert index_names(cluster.read()) == ["logs-7"]


def test_polls_fetch_the_state_only_when_it_has_changed(cluster: Cluster) -> None:
    with closing(EsDriver(cluster.deployment)) as driver:
        assert [index_names(driver.read(timeout_s=60)) for _ in range(3)] == [["logs-7"]] * 3
        cluster.version = 8
        assert index_names(driver.read(timeout_s=60)) == ["logs-8"]
        assert driver.entry().name == "follower"
    assert cluster.sent(STATE_PATH) == [("follower", True)] * 2


def test_a_short_queue_does_not_limit_the_check(cluster: Cluster) -> None:
    cluster.tasks = pending(3, 200)
    state = cluster.read()
    assert (len(state.explanations or ()), state.repositories, dict(state.unread)) == (MAX_EXPLANATIONS, (), {})


@pytest.mark.parametrize(
    ("tasks", "rejects"),
    [(pending(1, 180_000), {}), (pending(50, 5), {}), ([], {PENDING: 0})],
    ids=["slow queue", "long queue", "429"],
)
def test_an_overloaded_master_gets_no_optional_request(cluster: Cluster, tasks: list[Any], rejects: Any) -> None:
    cluster.tasks, cluster.rejects_after = tasks, rejects
    state = cluster.read()
    assert not [path for _, path, _ in cluster.requests if path.startswith((EXPLAIN, "_snapshot", "_plugins"))]
    assert set(state.unread) >= {"explanations", "repositories", "lifecycle"}
    results = severities(state)
    assert {results[code] for code in ("ES_BACKUP_AGE", "ES_BACKUP_FAILED", "ES_LIFECYCLE")} == {Severity.UNKNOWN}
    assert results["ES_UNASSIGNED_SHARDS"] is Severity.WARNING
    assert results["ES_PENDING_TASKS"] is not Severity.OK


def test_why_sends_one_request_to_an_overloaded_master(cluster: Cluster) -> None:
    cluster.tasks = pending(1, 180_000)
    state = with_explanations(cluster.deployment, cluster.read(), "logs-7", timeout_s=60)
    assert len(state.explanations or ()) == len(cluster.sent(EXPLAIN)) == 1


def test_explanations_stop_at_the_first_rejection(cluster: Cluster) -> None:
    cluster.rejects_after = {EXPLAIN: 2}
    state = cluster.read()
    assert (len(state.explanations or ()), len(cluster.sent(EXPLAIN))) == (2, 3)
    assert "HTTP 429" in state.unread["explanations"]


@pytest.mark.parametrize(("path", "reading"), [("_plugins/_ism/explain/*", "lifecycle"), ("_license", "license")])
def test_a_rejected_request_is_unknown(cluster: Cluster, path: str, reading: str) -> None:
    cluster.rejects_after = {path: 0}
    state = read_state(cluster.deployment, timeout_s=60, readings=frozenset({reading}))
    assert getattr(state, reading) is None
    assert "HTTP 429" in state.unread[reading]
