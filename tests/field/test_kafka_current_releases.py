"""Checks and plans follow what current Kafka releases do, and their advice works."""

from __future__ import annotations

import re
import shlex
import subprocess
from dataclasses import replace
from pathlib import Path

import pytest

from bdops.checks.model import Severity
from bdops.components.kafka.operations.planner.disks import propose_disks
from bdops.components.kafka.operations.planner.files import layout_of, read_layout
from bdops.components.kafka.operations.planner.plan_file import write_files
from bdops.components.kafka.operations.planner.request import Asked, planned, request_of
from bdops.components.kafka.operations.reassign import throttle
from bdops.components.kafka.operations.reassign.gate import obstacles
from bdops.components.kafka.operations.reassign.moves import PartitionMove
from bdops.components.kafka.operations.reassign.planned import moves_of
from bdops.components.kafka.state import Group, GroupSample, KafkaState, LogDir, Reassignment
from bdops.components.kafka.views import lists
from bdops.errors import UsageError
from tests.field.test_common_kafka import check
from tests.support.kafka.builders import cluster, running, topic


def moves(state: KafkaState, **options: object) -> list[PartitionMove]:
    return moves_of(planned(layout_of(state), Asked(**options))[0])  # type: ignore[arg-type]


@pytest.mark.parametrize(("release", "refused"), [("3.6", True), ("3.7", False), ("4.3", False), (None, False)])
def test_the_minimum_is_capped_at_the_replica_count_since_3_7(release: str | None, refused: bool) -> None:
    state = running(cluster(3, topic("t", (1,)), minimum=2), release)
    assert check(state, "KAFKA_UNDER_MIN_ISR").severity is (Severity.CRITICAL if refused else Severity.OK)
    assert ("refused" in check(state, "KAFKA_RF_LOW").objects[0].detail) is refused
    assert lists.CONDITIONS["under_min_isr"](state)(*next(state.partitions())) is refused


def test_a_capped_minimum_still_needs_every_replica() -> None:
    state = running(cluster(3, topic("t", ((1, 2), (1,))), minimum=3), "4.3")
    assert check(state, "KAFKA_UNDER_MIN_ISR").severity is Severity.CRITICAL


def test_an_unfinished_upgrade_from_4_2_is_found() -> None:
    state = running(cluster(3), "4.3", metadata_version=29, metadata_newest=30)
    assert check(state, "KAFKA_UPGRADE_UNFINISHED").severity is Severity.WARNING


def test_an_unregistered_broker_is_no_lagging_observer() -> None:
    registered = cluster(4, lags={4: 60_000})
    assert check(registered, "KAFKA_VOTER_LAG").severity is Severity.WARNING
    assert check(cluster(4, lags={4: 60_000}, unregistered=[4]), "KAFKA_VOTER_LAG").severity is Severity.OK


def test_the_advice_for_one_rack_spreads_the_partitions() -> None:
    state = cluster(3, topic("t", *[(1, 2), (2, 1)] * 4), racks={1: "a", 2: "a", 3: "b"})
    (advice,) = re.findall(r"`bdops kafka rebalance(.*?)`", check(state, "KAFKA_ONE_RACK").hint or "")
    options = {word.removeprefix("--").replace("-", "_"): True for word in shlex.split(advice)}
    assert [3 in move.new for move in moves(state, **options)] == [True] * 8


def test_a_plan_names_a_broker_without_a_rack() -> None:
    loaded = layout_of(cluster(3, topic("t", (1, 2)), racks={1: "a", 2: "b"}))
    assert any("no rack is configured on broker 3" in warning for warning in loaded.warnings)


def with_cordons() -> KafkaState:
    """Broker 3 is cordoned, and so is the empty directory of broker 1."""
    held = {f"t-{n}": 100 for n in range(8)}
    dirs = (
        LogDir(broker=1, path="/a", replicas=held),
        LogDir(broker=1, path="/b", cordoned=True),
        LogDir(broker=2, path="/a", replicas=held),
        LogDir(broker=3, path="/a", cordoned=True),
        LogDir(broker=4, path="/a"),
    )
    return cluster(4, topic("t", *[(1, 2)] * 8), log_dirs=dirs, broker_configs={})


@pytest.mark.parametrize("options", [{}, {"drain": ["1"]}, {"factor": 3}, {"add": ["4"]}, {"balance": ["bytes"]}])
def test_a_cordoned_broker_receives_nothing(options: dict[str, object]) -> None:
    assert {broker for move in moves(with_cordons(), **options) for broker in move.added} == {4}


def test_a_cordoned_broker_cannot_be_added_and_stops_an_older_plan() -> None:
    with pytest.raises(UsageError, match="cordoned"):
        moves(with_cordons(), add=["3"])
    move = PartitionMove(partition="t-0", old=(1, 2), new=(1, 3), size_bytes=1)
    assert [r.rule for r in obstacles(with_cordons(), [move], watermark=0.85)] == ["KAFKA_MOVE_BROKER"]


def test_a_cordoned_directory_receives_nothing() -> None:
    loaded = layout_of(with_cordons())
    request = request_of(loaded, Asked(balance=("bytes",)))
    assert propose_disks(loaded.layout, request).moves
    assert not propose_disks(loaded.layout, request, loaded.cordoned_dirs).moves


@pytest.mark.parametrize(("theirs", "is_set"), [("900000000", True), ("10", False)])
def test_only_a_lower_rate_stays_for_the_moves_of_others(theirs: str, is_set: bool) -> None:
    state = cluster(
        3,
        topic("ours", (1,)),
        topic("theirs", (1, 3)),
        reassignments=[Reassignment(partition="theirs-0", adding=(3,))],
        topic_configs={"theirs": {throttle.FOLLOWER_REPLICAS: "0:3"}},
        broker_configs={"3": {throttle.FOLLOWER_RATE: theirs}},
    )
    move = PartitionMove(partition="ours-0", old=(1,), new=(3,), size_bytes=1)
    assert any(s.object == "broker 3" for s in throttle.settings(state, [move], 150_000)) is is_set


@pytest.mark.parametrize("name", ["a$(touch X); <b>", "a`touch X`'b", "--yes"])
def test_a_group_name_reaches_a_suggested_command_as_one_argument(name: str, tmp_path: Path) -> None:
    state = cluster(3, topic("t", (1, 2, 3)))
    sample = GroupSample(at=state.taken_at, offsets={name: {"t-0": (5, 900)}}, starts={"t-0": 500})
    state = replace(state, groups=(Group(name=name, state="Empty", protocol="consumer"),), group_samples=(sample,))
    (suggested,) = re.findall(r"`(bdops kafka reset-offsets.*?)`", check(state, "KAFKA_GROUP_OUTSIDE_LOG").hint or "")
    stub = 'bdops() { printf "%s\\n" "$@"; }; '
    ran = subprocess.run(["bash", "-c", stub + suggested], cwd=tmp_path, capture_output=True, text=True, check=True)
    words = ran.stdout.splitlines()
    assert words[words.index("--") + 1 if name.startswith("-") else 2] == name
    assert list(tmp_path.iterdir()) == []


def test_a_saved_layout_keeps_the_cordons(tmp_path: Path) -> None:
    loaded = layout_of(with_cordons())
    asked = Asked(layout_out=tmp_path / "layout.json")
    write_files(planned(loaded, asked)[0], asked, command="kafka rebalance", cordoned_dirs=loaded.cordoned_dirs)
    saved = read_layout(tmp_path / "layout.json")
    assert (saved.cordoned_brokers, saved.cordoned_dirs) == ({3}, {1, 3})
    assert any("cordoned log directories" in warning for warning in saved.warnings)
