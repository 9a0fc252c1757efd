"""Whose znode a drain deletes: a HiveServer2 that loses its own shuts down."""

from __future__ import annotations

from dataclasses import replace

import pytest

from bdops.components.hive.facts import cluster
from bdops.components.hive.gates.restart import gate_facts
from bdops.components.hive.state import Discovery, HiveState, Server
from bdops.core.gate import evaluate
from tests.support.hive.states import HANGS, HEALTHY, M2, S3, S4, changed


def verdict(state: HiveState, name: str, *accepted: str) -> str:
    return evaluate(gate_facts(state), [name], accepted).verdict.value


@pytest.mark.parametrize(
    ("names", "registered", "own", "answer"),
    [
        ("node4", "node4 node4.dc2.example", "node4", "ok"),
        ("node4", "node4.dc1.example", "node4.dc1.example", "ok"),
        ("node4 10.0.0.4", "node4 10.0.0.4", "node4 10.0.0.4", "ok"),
        ("node4 node4.dc1.example", "node4.dc1.example node4.dc2.example", "node4.dc1.example", "ok"),
        ("node4 node4.dc1.example", "node4.dc2.example", "", "ok"),
        ("node4", "node4.dc1.example node4.dc2.example", "node4.dc1.example node4.dc2.example", "unknown"),
        ("node4 node3", "node4", "node3 node4", "unknown"),
    ],
)
def test_no_other_server_is_taken_out(names: str, registered: str, own: str, answer: str) -> None:
    znodes = tuple(f"serverUri={host}:10000;version=4" for host in ("node3", *registered.split()))
    state = changed(HEALTHY, S4, names=tuple(f"{host}:10000" for host in names.split()))
    state = replace(state, discovery=Discovery(path="/hs2", znodes=znodes, removable=True))
    result = cluster.znodes_of((state.servers or ())[-1], znodes)
    assert [cluster.address_in(item).rpartition(":")[0] for item in result] == own.split()
    assert verdict(state, S4, "HIVE_UNKNOWN") == answer


@pytest.mark.parametrize(
    ("address", "leads_to", "is_own"),
    [
        ("NODE4:10000", (), True),
        ("node4.dc1.example:10000", ("10.0.0.4",), True),
        ("node4.dc1.example:10001", ("10.0.0.4",), False),
        ("node4.dc2.example:10000", ("10.2.0.4",), False),
        ("node4.dc2.example:10000", (), False),
    ],
)
def test_a_short_name_does_not_prove_ownership(address: str, leads_to: tuple[str, ...], is_own: bool) -> None:
    server = Server(name=S4, role="hiveserver2", names=("node4:10000", "10.0.0.4:10000"))
    assert cluster.owns_znode(server, f"serverUri={address};version=4", lambda _: leads_to) is is_own


def test_a_server_that_waits_for_a_metastore_is_not_down() -> None:
    state = changed(changed(HEALTHY, S3, S4, **HANGS), S4, queries=None)
    assert verdict(state, S3) == "ok"
    state = changed(state, M2, **HANGS)
    assert [verdict(state, name) for name in (S3, S4, M2)] == ["unknown", "ok", "ok"]
