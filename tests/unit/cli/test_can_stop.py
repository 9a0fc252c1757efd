"""`can-stop --max` on a saved state."""

from __future__ import annotations

import json
from dataclasses import replace
from pathlib import Path

from bdops.collect.state_file import save_state
from bdops.components.kafka.state import Reassignment, partition_name
from benchmarks.states.kafka import generate
from tests.support.cli import bdops


def test_when_nothing_may_stop_equal_reasons_are_one_row(tmp_path: Path) -> None:
    state = generate(0.02, 1, "usual")
    partitions = [partition_name(topic.name, p.id) for topic in state.topics or () for p in topic.partitions]
    moving = tuple(Reassignment(partition=name) for name in partitions[:3])
    save_state(replace(state, reassignments=moving), file := tmp_path / "state.json")

    done = bdops("kafka", "can-stop", "--max", "--state", str(file), "-o", "json", home=tmp_path)
    data = json.loads(done.stdout)["data"]
    assert done.returncode == 2
    assert data["largest"] == []
    assert [row["objects"] for row in data["reasons"] if row["rule"] == "KAFKA_REASSIGNMENT"] == [partitions[:3]]
    assert {name for row in data["reasons"] if row["rule"] == "KAFKA_MIN_ISR" for name in row["objects"]} == {
        *partitions
    }
    assert len({(row["rule"], row["harm"]) for row in data["reasons"]}) == len(data["reasons"])
