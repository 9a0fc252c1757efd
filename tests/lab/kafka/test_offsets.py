"""A group's offsets set by `bdops kafka reset-offsets`, as its consumers find them."""

from __future__ import annotations

import time
from collections.abc import Iterator
from concurrent.futures import ThreadPoolExecutor, wait
from datetime import UTC, datetime
from pathlib import Path
from types import SimpleNamespace
from typing import Any

import pytest

from bdops.components.kafka.client.groups import committed_offsets
from bdops.components.kafka.lab import client as kafka_client
from bdops.components.kafka.lab import load as kafka_load
from bdops.components.kafka.operations.topics.apply import apply
from bdops.components.kafka.operations.topics.plan import CHANGE, Change
from bdops.components.kafka.snapshots.collect import opened_brokers
from bdops.components.kafka.snapshots.execute import run_step
from bdops.components.kafka.snapshots.requests import commit_offsets, coordinator
from bdops.core.plan import Target
from bdops.core.step_arguments import as_json
from bdops.errors import Refused
from bdops.lab.lab import Lab
from tests.conftest import Bdops
from tests.support.plan_files import UNCHECKED, saved

pytestmark = pytest.mark.lab("kafka")
TOPIC, GROUP = "test-offsets", "test-offsets"


@pytest.fixture
def group(lab: Lab) -> Iterator[str]:
    kafka_client.create_topic(lab, TOPIC, [[1, 2, 3], [2, 3, 1]])
    kafka_load.fill(lab, TOPIC, [0, 1], 20)
    kafka_client.consume_until(lab, GROUP, TOPIC, {0: 15, 1: 5})
    yield GROUP
    kafka_client.delete_group(lab, GROUP)
    kafka_client.delete_topics(lab, [TOPIC])


def test_a_group_reads_again_from_a_time_on_and_an_undo_reverts_it(
    lab: Lab, bdops: Bdops, group: str, eventually
) -> None:
    def offsets() -> dict[str, int]:
        rows = bdops("kafka", "groups", "--group", group, "--partitions", "-o", "json").json["data"]["partitions"]
        return {row["partition"]: row["committed"] for row in rows}

    between = datetime.now(UTC).isoformat()
    # Records of the next moment: the time's first record is the 21st.
    kafka_load.fill(lab, TOPIC, [0], 3)
    with kafka_client.member(lab, group, TOPIC):
        refused = bdops("kafka", "reset-offsets", group, "--to", "earliest", "--yes")
        assert (refused.returncode, "Stop its clients" in refused.stderr) == (5, True), refused.stderr
    eventually(lambda: bdops("kafka", "reset-offsets", group, "--to", between, "--dry-run").returncode == 0, 60)

    done = bdops("kafka", "reset-offsets", group, "--to", between, "--yes", "-o", "json")
    assert done.returncode == 0, done.stderr
    assert offsets() == {f"{TOPIC}-0": 20, f"{TOPIC}-1": 20}
    assert bdops("kafka", "reset-offsets", group, "--to", between, "--yes").stdout.endswith("nothing to do\n")
    undone = bdops("jobs", "undo", done.json["data"]["job"], "--yes")
    assert undone.returncode == 0, undone.stderr
    assert offsets() == {f"{TOPIC}-0": 15, f"{TOPIC}-1": 5}


def test_a_restore_sets_no_offset_that_the_log_does_not_have(lab: Lab, group: str) -> None:
    """The job may be resumed when the records are long deleted: a consumer would begin at its auto.offset.reset."""
    items = {"group": group, "offsets": {f"{TOPIC}-0": 10_000, "deleted-0": 3}, "previous": {}}
    messages: list[str] = []
    with opened_brokers(lab.deployment("kafka"), 30) as brokers:
        run_step(brokers, "offsets", items, messages.append, 30)
        number = brokers.any(lambda c, d: coordinator(c, group, d), time.monotonic() + 30)
        offsets, _ = committed_offsets(brokers.connections[number], [group], time.monotonic() + 30)
    assert offsets[group] == {f"{TOPIC}-0": 20, f"{TOPIC}-1": 5}
    assert f"{group}: deleted-0 skipped, because these partitions were deleted" in messages


def committed(lab: Lab, group: str) -> dict[str, int] | None:
    """None: there is no such group."""
    with opened_brokers(lab.deployment("kafka"), 30) as brokers:
        result, _ = brokers.groups(time.monotonic() + 30)
    return next((offsets for g, offsets in result.items() if g.name == group), None)


@pytest.mark.thorough  # four commands, and two groups
def test_a_new_group_goes_on_where_another_is_but_not_beyond_a_log(lab: Lab, bdops: Bdops, group: str) -> None:
    new, before = f"{group}-v2", {f"{TOPIC}-0": 15, f"{TOPIC}-1": 5}
    assert bdops("kafka", "reset-offsets", new, "--to", "group:test-offsets-nobody", "--yes").returncode == 2
    copy = ("kafka", "reset-offsets", new, "--to", f"group:{group}", "--yes")
    try:
        done = bdops(*copy, "--topic", f"{TOPIC}:1")
        assert (done.returncode, committed(lab, new)) == (0, {f"{TOPIC}-1": 5}), done.stderr
        done = bdops(*copy)
        assert (done.returncode, committed(lab, new), committed(lab, group)) == (0, before, before), done.stderr
        kafka_client.commit(lab, group, TOPIC, {0: 10_000})
        refused = bdops(*copy)
        assert (refused.returncode, "beyond the end" in refused.stderr) == (5, True), refused.stderr
        assert committed(lab, new) == before
    finally:
        kafka_client.delete_group(lab, new)


@pytest.mark.thorough  # five jobs, and three members that join and leave
def test_offsets_are_deleted_where_no_member_reads_and_an_undo_brings_them_back(
    lab: Lab, bdops: Bdops, group: str
) -> None:
    before = {f"{TOPIC}-0": 15, f"{TOPIC}-1": 5}
    kafka_client.create_topic(lab, "test-offsets-new", [[1, 2, 3]])
    with kafka_client.member(lab, group, TOPIC):
        for more in ((), ("--topic", TOPIC)):
            refused = bdops("kafka", "delete-offsets", group, *more, "--yes")
            assert (refused.returncode, "KAFKA_GROUP_AT_WORK" in refused.stderr) == (5, True), refused.stderr
    with kafka_client.member(lab, group, "test-offsets-new"):
        partial = bdops("kafka", "delete-offsets", group, "--topic", f"{TOPIC}:1", "--yes", "-o", "json")
        assert partial.returncode == 0, partial.stderr
    kafka_client.delete_topics(lab, ["test-offsets-new"])
    assert committed(lab, group) == {f"{TOPIC}-0": 15}

    whole = bdops("kafka", "delete-offsets", group, "--yes", "-o", "json")
    assert (whole.returncode, committed(lab, group)) == (0, None), whole.stderr
    assert bdops("kafka", "delete-offsets", group, "--yes").returncode == 2
    for done in (whole, partial):
        undone = bdops("jobs", "undo", done.json["data"]["job"], "--yes")
        assert undone.returncode == 0, undone.stderr
    assert committed(lab, group) == before


def test_a_member_is_listed_with_its_partitions_and_its_lag(lab: Lab, bdops: Bdops, group: str) -> None:
    with kafka_client.member(lab, group, TOPIC):
        (row,) = bdops("kafka", "members", group, "-o", "json").json["data"]["members"]
    assert (row["consumes"], row["partitions"], row["lag"]) == (f"{TOPIC}:0,1", 2, 20)
    assert row["host"].startswith("127.")


@pytest.mark.thorough  # rates are measured over seconds
def test_lag_is_shown_as_time_with_rates_and_when_it_is_caught_up(lab: Lab, bdops: Bdops) -> None:
    name, began = "test-pace", time.time()
    kafka_client.create_topic(lab, name, [[1, 2, 3]])
    with kafka_client.producer(lab, acks="all") as out:
        for n in range(3000):
            out.send(name, partition=0, value=b"x", timestamp_ms=int(began - 3000 + n) * 1000)
    kafka_client.commit(lab, name, name, {0: 600})

    def lag(over: str) -> dict[str, Any]:
        (row,) = bdops("kafka", "lag", "--group", name, "--over", over, "-o", "json").json["data"]["groups"]
        return row

    still = lag("1s")
    assert (still["lag"], still["read_per_s"], still["outlook"]) == (2400, 0, "no commit in 1 s")
    assert 2400 <= still["behind_s"] <= 2402 + time.time() - began
    with ThreadPoolExecutor(1) as beside, opened_brokers(lab.deployment("kafka"), 30) as brokers:
        _, keeper = brokers.coordinator(name, time.monotonic() + 30)
        asked, since = beside.submit(lag, "8s"), time.monotonic()
        while not wait([asked], timeout=2).done:
            commit_offsets(keeper, name, {f"{name}-0": 600 + int(20 * (time.monotonic() - since))}, since + 120)
    moving = asked.result()
    assert (moving["written_per_s"], moving["outlook"]) == (0, "catches up")
    assert 15 < moving["read_per_s"] < 25
    assert moving["caught_up_in_s"] == pytest.approx(moving["lag"] / 20, rel=0.35)
    kafka_client.delete_group(lab, name)
    kafka_client.delete_topics(lab, [name])


def recreate_topic(lab: Lab) -> None:
    kafka_client.delete_topics(lab, [TOPIC])
    kafka_client.create_topic(lab, TOPIC, [[1, 2, 3], [2, 3, 1]])
    kafka_load.fill(lab, TOPIC, [0, 1], 30)


@pytest.mark.thorough
@pytest.mark.parametrize("verb", ["reset-offsets --to earliest", "delete-offsets"])
def test_an_undo_skips_no_records_of_a_topic_that_was_recreated(lab: Lab, bdops: Bdops, group: str, verb: str) -> None:
    job = bdops("kafka", *verb.split(), group, "--yes", "-o", "json").json["data"]["job"]
    recreate_topic(lab)
    undone = bdops("jobs", "undo", job, "--yes")
    assert not committed(lab, group)
    assert (undone.returncode, "would skip records" in undone.stderr) == (5, True), undone.stderr


@pytest.mark.thorough
def test_an_undo_that_does_only_a_part_exits_with_1(lab: Lab, bdops: Bdops, group: str) -> None:
    other = f"{TOPIC}-other"
    kafka_client.create_topic(lab, other, [[1, 2, 3]])
    try:
        kafka_load.fill(lab, other, [0], 20)
        kafka_client.commit(lab, group, other, {0: 7})
        job = bdops("kafka", "reset-offsets", group, "--to", "earliest", "--yes", "-o", "json").json["data"]["job"]
        recreate_topic(lab)
        undone = bdops("jobs", "undo", job, "--yes", "-o", "json")
        assert (undone.returncode, [item["name"] for item in undone.json["data"]["left_out"]]) == (1, [TOPIC])
        assert list(committed(lab, group).values()) == [7]
    finally:
        kafka_client.delete_topics(lab, [other])


@pytest.mark.thorough
@pytest.mark.parametrize("restores", [False, True])
def test_planned_offsets_are_not_set_in_a_topic_that_was_recreated(
    lab: Lab, bdops: Bdops, group: str, tmp_path: Path, restores: bool
) -> None:
    argv: tuple[str, ...] = ("reset-offsets", group, "--to", "latest")
    if restores:
        there = ("--destination", str(tmp_path / "snapshots"))
        assert bdops("kafka", "snapshot", "create", "--name", "one", *there, "--yes").returncode == 0
        kafka_client.commit(lab, group, TOPIC, {0: 1})
        argv = ("snapshot", "restore", "one", "--topic", TOPIC, "--offsets", "offset", *there)
    start = saved(bdops, tmp_path, "kafka", *argv)
    recreate_topic(lab)
    done = bdops(*start, *UNCHECKED)
    bdops("jobs", "abort")
    assert not committed(lab, group)
    assert "recreated" in done.stderr


@pytest.mark.thorough
def test_an_ungated_change_is_not_sent_to_another_topic_of_its_name(lab: Lab, group: str) -> None:
    change = Change(topic=TOPIC, id="an-older-one", settings={"retention.ms": "1"})
    step: Any = Target(name=TOPIC, acts=(CHANGE,), role="topic", args=as_json(change))
    context: Any = SimpleNamespace(timeout_s=30, wait=time.sleep)
    with pytest.raises(Refused, match="recreated"):
        apply(lab.deployment("kafka"), step, context)
