"""Clusters made up for tests: a coordinator on node0, and each worker in a condition of its own."""

from __future__ import annotations

from dataclasses import replace
from datetime import UTC, datetime
from typing import Any

from bdops.checks.engine import run_checks
from bdops.checks.model import CheckResult
from bdops.components.trino.component import COMPONENT
from bdops.components.trino.state import (
    NO_COORDINATOR,
    Catalog,
    Ended,
    ExpectedServer,
    Memory,
    Node,
    Server,
    TrinoState,
)

GIB = 1 << 30
NOW = datetime(2026, 3, 1, 12, tzinfo=UTC)
FAILURES = {"down": "refused", "just killed": "refused", "silent": "silent", "firewalled": "unreachable"}
LAKE = Catalog(name="lake", connector="iceberg", probe="ok", seconds=0.2, schemas=4)
LISTED_AS = {"draining": "shutting_down", "old": "inactive"}


def name_of(number: int) -> str:
    return f"prod/trino/node{number}"


def state_of(*workers: str, coordinator: str = "active", used_gib: float = 1, **more: Any) -> TrinoState:
    """Conditions: active, down, just killed, silent, firewalled, draining, just told, old, unlisted, stranger."""
    expected, servers, nodes = [], [], []
    for n, condition in enumerate((coordinator, *workers)):
        version = "475" if condition == "old" else "476"
        if condition not in ("down", "unlisted"):
            state = LISTED_AS.get(condition, "active")
            nodes.append(
                Node(id=f"id{n}", uri=f"http://10.0.0.{n}:8080", version=version, coordinator=not n, state=state)
            )
        if condition == "stranger":
            continue
        expected.append(
            ExpectedServer(
                name=name_of(n), host=f"node{n}", address=f"node{n}.example.com", coordinator=not n, worker=n > 0
            )
        )
        server = Server(name=name_of(n), addresses=(f"10.0.0.{n}",))
        if condition in FAILURES:
            servers.append(replace(server, failure=FAILURES[condition], error=condition))  # type: ignore[arg-type]
            continue
        servers.append(
            replace(
                server,
                node_id=f"id{n}",
                version=version,
                environment="prod",
                coordinator=not n,
                starting=False,
                state="SHUTTING_DOWN" if condition in ("draining", "just told") else "ACTIVE",
                memory=Memory(max_bytes=10 * GIB, reserved_bytes=int(used_gib * GIB)),
            )
        )
    defaults: dict[str, Any] = {"nodes": tuple(nodes), "queries": (), "ended": Ended(total=0), "catalogs": (LAKE,)}
    if coordinator != "active":
        defaults = {"unread": dict.fromkeys(defaults, NO_COORDINATOR)}
    return TrinoState(cluster="prod", taken_at=NOW, expected=tuple(expected), servers=tuple(servers), **defaults | more)


def with_server(state: TrinoState, number: int, **changes: Any) -> TrinoState:
    servers = (replace(s, **changes) if s.name == name_of(number) else s for s in state.servers or ())
    return replace(state, servers=tuple(servers))


def results(state: TrinoState) -> dict[str, CheckResult]:
    return {r.code.removeprefix("TRINO_"): r for r in run_checks(COMPONENT.checks, state, component="trino")}


def wrong(state: TrinoState) -> dict[str, str]:
    """The checks that are not OK."""
    return {code: r.severity.value for code, r in results(state).items() if r.severity.value != "ok"}
