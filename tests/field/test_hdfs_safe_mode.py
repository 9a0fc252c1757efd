"""Safe mode: what the NameNode does not count then, and whether it can end.

Seen on a real cluster of 3.5.0: five blocks were deleted from all disks, both NameNodes restarted. The checks said that
nothing was missing, and repeated that safe mode "will be turned off automatically".
"""

from __future__ import annotations

from pathlib import Path

import pytest

from bdops.collect.state_file import load_state
from bdops.collect.survey import check_states
from bdops.components.hdfs.component import COMPONENT
from bdops.components.hdfs.facts.safe_mode import safe_mode_of
from bdops.components.hdfs.facts.status import HdfsView
from bdops.components.hdfs.gates.stop import gate_facts
from bdops.components.hdfs.state import HdfsState
from bdops.components.hdfs.views import lists
from bdops.core.gate import evaluate
from tests.support.answers import checks_of
from tests.unit.components.hdfs.test_states import state_of

LOST = Path(__file__).parent / "data/hdfs_safe_mode_lost_blocks.json"
COUNTED = ("HDFS_MISSING_BLOCKS", "HDFS_CORRUPT_REPLICAS", "HDFS_UNDER_REPLICATED", "HDFS_EC_GROUPS")
WAITS = (
    "Safe mode is ON. The reported blocks 90 needs additional 10 blocks to reach the threshold 0.9990 of total blocks "
    "100.\nThe minimum number of live datanodes is not required. Safe mode will be turned off automatically once the "
    "thresholds have been reached."
)


def lost_blocks() -> HdfsState:
    state = load_state(LOST, {"hdfs": HdfsState})
    assert isinstance(state, HdfsState)
    return state


def test_nothing_is_known_of_blocks_before_safe_mode_has_ended() -> None:
    found = checks_of(lost_blocks())
    assert {found[code].severity.value for code in COUNTED} == {"unknown"}
    assert lists.status(lost_blocks()).facts["missing"] is None


def test_a_safe_mode_that_cannot_end_is_told_with_what_to_do() -> None:
    found = checks_of(lost_blocks())["HDFS_SAFE_MODE"]
    assert "cannot end by itself: all 4 DataNodes have reported" in found.objects[0].detail
    assert "automatically" not in found.objects[0].detail
    assert "blocks --missing" in (found.hint or "")
    answer = evaluate(gate_facts(lost_blocks()), ["fieldhd/hdfs/node3/datanode"])
    assert answer.verdict.value == "refuse"


def test_two_namenodes_in_safe_mode_are_not_the_fault_of_their_rack() -> None:
    assert check_states([(COMPONENT, lost_blocks())]).cause is None


def test_status_says_of_safe_mode_what_the_check_says() -> None:
    rows = list(lists.status(lost_blocks()).tables[0].rows)
    assert all("cannot end by itself" in row["problem"] for row in rows)
    assert "automatically" not in str(rows)


DEAD = {"datanodes.3.live": False, "datanodes.3.contact_age_s": 900}


@pytest.mark.parametrize(
    ("reason", "changes", "kind", "advice"),
    [
        (WAITS, {}, "lost blocks", "blocks --missing"),
        (WAITS, DEAD, "starting", "start the DataNodes: prod/hdfs/node4/datanode"),
        (WAITS, {"namenodes.0.reported_datanodes": 3}, "starting", "still reporting"),
        (
            'It was turned on manually. Use "hdfs dfsadmin -safemode leave" to turn safe mode off.',
            {},
            "by hand",
            "ask who",
        ),
        ("Resources are low on NN. Please add or free up more resources", {}, "low resources", "make room"),
        ("In safe mode extension. Safe mode will be turned off automatically in 9 seconds.", {}, "starting", "wait"),
        (
            "The number of live datanodes 4 needs an additional 2 live datanodes to reach the minimum number 6.",
            {},
            "few datanodes",
            "min.datanodes",
        ),
        (None, {}, "unclear", "log"),
    ],
)
def test_each_safe_mode_has_its_own_advice(
    reason: str | None, changes: dict[str, object], kind: str, advice: str, tmp_path: Path
) -> None:
    node = {"safe_mode": True, "safe_mode_reason": reason, "live_datanodes": 4, "reported_datanodes": 4}
    state = state_of({**{f"namenodes.0.{k}": v for k, v in node.items()}, **changes}, tmp_path)
    assert state.namenodes
    found = safe_mode_of(HdfsView(state), state.namenodes[0])
    assert found is not None
    assert found.kind == kind
    assert advice in found.advice


def test_safe_mode_by_hand_may_be_accepted_for_maintenance(tmp_path: Path) -> None:
    changes = {"namenodes.0.safe_mode": True, "namenodes.0.safe_mode_reason": "It was turned on manually."}
    facts = gate_facts(state_of(changes, tmp_path))
    assert evaluate(facts, ["prod/hdfs/node4/datanode"]).verdict.value == "refuse"
    assert evaluate(facts, ["prod/hdfs/node4/datanode"], ("HDFS_SAFE_MODE",)).verdict.value == "ok"
