"""The stop safety checks. Each case of gates.json changes the healthy state, and every rule has at least one."""

from __future__ import annotations

import json
from datetime import UTC, datetime
from pathlib import Path
from typing import Any

import pytest

from bdops.components.hdfs.gates.stop import RULES, gate_facts
from bdops.components.hdfs.state import (
    BlockCounts,
    BlockState,
    BlockSurvey,
    DataNodeState,
    ExpectedInstance,
    HdfsState,
    NameNodeState,
    Pending,
    RollingUpgrade,
)
from bdops.core.gate import Permission, evaluate
from bdops.core.waves import largest_safe_set
from tests.support.hdfs.states import state_of

CASES = json.loads((Path(__file__).parent / "data" / "gates.json").read_text())


@pytest.mark.parametrize("case", CASES, ids=lambda c: c["name"])
def test_stop_verdict(case: dict[str, Any], tmp_path: Path) -> None:
    facts = gate_facts(state_of(case["set"], tmp_path), case.get("baseline"))
    answer = evaluate(facts, [f"prod/hdfs/{name}" for name in case["stop"]], case.get("accept", ()))
    assert (answer.verdict.value, sorted({r.rule for r in answer.reasons})) == (case["verdict"], sorted(case["rules"]))
    if "objects" in case:
        assert sorted(o for r in answer.reasons for o in r.objects) == sorted(case["objects"])


def test_every_rule_is_shown_by_some_case_and_described() -> None:
    shown = {rule for case in CASES for rule in case["rules"]} - {"INSTANCE_UNKNOWN"}
    assert shown == set(RULES) - {"BROKEN_CONFIG"}  # No state has the files.


def test_an_empty_state_allows_no_stop() -> None:
    state = HdfsState(cluster="prod", taken_at=datetime.now(UTC))
    assert evaluate(gate_facts(state), ["prod/hdfs/node1/datanode"]).verdict is Permission.UNKNOWN


def test_300000_degraded_blocks_on_300_datanodes() -> None:
    expected = [
        ExpectedInstance(name="prod/hdfs/nn/namenode", role="namenode", host="nn", address="10.0.0.1", port=8020),
        *(
            ExpectedInstance(
                name=f"prod/hdfs/n{n:03}/datanode",
                role="datanode",
                host=f"n{n:03}",
                address=f"10.1.{n // 100}.{n % 100}",
                port=9866,
            )
            for n in range(300)
        ),
    ]
    places = [f"{e.address}:{e.port}" for e in expected[1:]]
    blocks = tuple(
        BlockState(
            file=f"/data/{n}",
            block=f"blk_{n}_1",
            length_bytes=1,
            wanted=3,
            live=2,
            locations=(places[n % 300], places[(n + 1 + n // 300 % 20) % 300]),
        )
        for n in range(30_000)
    )
    state = HdfsState(
        cluster="prod",
        taken_at=datetime.now(UTC),
        expected=tuple(expected),
        namenodes=(NameNodeState(instance="prod/hdfs/nn/namenode", state="active", safe_mode=False, last_txid=1),),
        zkfcs=(),
        journalnodes=(),
        journal_streams=(),
        datanodes=tuple(
            DataNodeState(
                hostname=e.host,
                address=e.address,
                port=9866,
                live=True,
                rack=f"/r{n % 10}",
                contact_age_s=1,
            )
            for n, e in enumerate(expected[1:])
        ),
        datanode_probes=(),
        replicated_blocks=BlockCounts(low_redundancy=len(blocks), missing=0, corrupt=0),
        ec_groups=BlockCounts(low_redundancy=0, missing=0, corrupt=0, total=0),
        pending=Pending(reconstruction=0),
        rolling_upgrade=RollingUpgrade(under_way=False),
        survey=BlockSurvey(scanned_files=1_30_000, complete=True, lowest_copies=3, degraded=blocks),
    )
    facts = gate_facts(state)
    safe = largest_safe_set([e.name for e in expected[1:]], facts)
    assert len(safe.names) > 1
    assert len(facts.budgets) < 10_000
