"""Files that earlier commits wrote still open. With a newer format version they are refused and stay intact."""

from __future__ import annotations

import re
import shutil
import sqlite3
from collections.abc import Callable
from contextlib import closing
from datetime import UTC, datetime
from pathlib import Path
from typing import Any

import pytest

from bdops.checks.model import Severity
from bdops.collect.state_file import load_state
from bdops.components.kafka.collect.history import read_history, write_history
from bdops.components.kafka.operations.planner.files import read_layout
from bdops.components.kafka.operations.planner.plan_file import read_plan
from bdops.components.kafka.operations.topics.file import parse_topics_file
from bdops.components.kafka.snapshots.repository import load_file
from bdops.components.zk.snapshots.logical import check_export, read_export
from bdops.errors import ConfigError
from bdops.history.store import History
from bdops.inventory.load import load_inventory
from bdops.jobs.journal import read_journal
from bdops.jobs.saved import saved_plan
from bdops.jobs.store import Job
from bdops.registry import COMPONENTS, component, settings
from bdops.snapshots.directory import SnapshotDirectory

RECORDED_AT = datetime(2026, 11, 23, 12, tzinfo=UTC)
KAFKA_SNAPSHOT = "13fa7b03/kafka-snapshots/lab-20270109-200011"
NEWER = 99


@pytest.fixture
def stored(tmp_path: Path) -> Path:
    """A copy, because opening a history upgrades it."""
    return shutil.copytree(Path(__file__).parent / "stored", tmp_path / "stored")


def state_of(file: Path) -> Any:
    name = file.stem.removeprefix("state-")
    return load_state(file, {name: component(name).state})


def inventory_of(file: Path) -> Any:
    return load_inventory(file, {name: settings(name) for name in COMPONENTS})


def contents(folder: Path) -> dict[Path, bytes]:
    return {file: file.read_bytes() for file in folder.rglob("*") if file.is_file()}


def make_newer(file: Path, key: str) -> None:
    """Raise the first version in a file. A journal of 13fa7b03 has none: its first event gets one."""
    text, count = re.subn(rf'(\b{key}"?: ?)1\b', rf"\g<1>{NEWER}", file.read_text(), count=1)
    file.write_text(text if count else text.replace("{", f'{{"{key}":{NEWER},', 1))


STATES = [
    ("1085bcb7/state-kafka.json", "prod", "brokers", 4),
    ("13fa7b03/state-doris.json", "prod", "backends", 4),
    ("13fa7b03/state-es.json", "prod", "members", 2),
    ("13fa7b03/state-flink.json", "prod", "taskmanagers", 3),
    ("13fa7b03/state-hdfs.json", "lab2", "datanodes", 4),
    ("13fa7b03/state-hive.json", "prod", "compactions", 1),
    ("13fa7b03/state-kafka.json", "lab", "topics", 5),
    ("13fa7b03/state-trino.json", "trino", "nodes", 4),
    ("13fa7b03/state-yarn.json", "prod", "queues", 3),
    ("13fa7b03/state-zk.json", "lab2", "servers", 3),
]


@pytest.mark.parametrize(("name", "cluster", "part", "count"), STATES)
def test_a_state_opens(stored: Path, name: str, cluster: str, part: str, count: int) -> None:
    state = state_of(stored / name)
    assert (state.cluster, len(getattr(state, part))) == (cluster, count)


def test_a_state_of_a_lab_can_be_planned_for(stored: Path) -> None:
    layout = read_layout(stored / "13fa7b03/state-kafka.json").layout
    assert (layout.nodes.ids.tolist(), len(layout)) == ([1, 2, 3, 4], 49)


@pytest.mark.parametrize(("commit", "cluster"), [("1085bcb7", "demo"), ("13fa7b03", "lab")])
def test_an_inventory_opens(stored: Path, commit: str, cluster: str) -> None:
    (loaded,) = inventory_of(stored / commit / "inventory.yaml").clusters
    (kafka,) = (deployment for deployment in loaded.deployments if deployment.component == "kafka")
    assert (kafka.instances[1].name, kafka.instances[1].settings.port) == (f"{cluster}/kafka/node2", 9092)


@pytest.mark.parametrize("commit", ["1085bcb7", "13fa7b03"])
def test_a_history_opens_and_keeps_its_results_when_a_run_is_added(stored: Path, commit: str) -> None:
    history = History(stored / commit / "checks.sqlite3")
    history.record([], RECORDED_AT.replace(hour=13))
    samples = {series.code: series.samples for series in history.series(["prod/kafka"], RECORDED_AT)}
    (fenced,) = samples["KAFKA_BROKER_FENCED"]
    assert (fenced.at, fenced.objects) == (RECORDED_AT, {"prod/kafka/node4": Severity.CRITICAL})
    assert samples["KAFKA_UNDER_REPLICATED"][0].summary == "6 of 8 partitions under-replicated"


def test_a_history_of_version_2_has_its_settings(stored: Path) -> None:
    seen = {
        entry.attributes.owner: entry.attributes.values
        for entry in History(stored / "13fa7b03/checks.sqlite3").seen("prod/kafka")
    }
    assert seen["topic orders"]["min.insync.replicas"] == "2"


def test_a_saved_plan_opens_with_its_digest(stored: Path) -> None:
    plan = saved_plan(stored / "13fa7b03/plan.json")
    (step,) = plan.steps
    assert (step.instance, step.acts) == ("lab/kafka/node4", ("move-leaders", "restart", "elect-preferred"))


def test_a_job_opens_and_its_journal_matches_its_plan(stored: Path) -> None:
    job = Job(stored / "13fa7b03/job")
    assert (job.plan().command, job.state().status) == ("kafka snapshot create", "done")
    assert read_journal(job.journal_path)[0]["plan"] == job.plan().digest


def test_a_kafka_plan_and_its_layout_open(stored: Path) -> None:
    (move,) = read_plan(stored / "13fa7b03/kafka-plan.json").moves
    assert (move.topic, move.partition, move.old, move.new) == ("t", 0, (1,), (2,))
    assert read_layout(stored / "13fa7b03/kafka-layout.json").layout.copies.tolist() == [[0], [0]]


@pytest.mark.parametrize(("system", "cluster", "size_bytes"), [("kafka", "lab", 11490), ("zk", "lab2", 1172)])
def test_a_snapshot_record_opens_and_matches_its_file(stored: Path, system: str, cluster: str, size_bytes: int) -> None:
    folder = SnapshotDirectory(folder=stored / f"13fa7b03/{system}-snapshots", component=system, cluster=cluster)
    (record,) = folder.records()
    assert (record.status, record.size_bytes) == ("complete", size_bytes)
    folder.verify(record)


def test_a_kafka_snapshot_opens(stored: Path) -> None:
    payments = load_file(stored / f"{KAFKA_SNAPSHOT}.metadata").part("topics")["payments"]
    assert [partition["replicas"] for partition in payments["partitions"]][:2] == [[1, 3, 2], [3, 2, 4]]


def test_a_zookeeper_export_opens(stored: Path) -> None:
    *_, last = entries = list(read_export((stored / "13fa7b03/zk-export.json").read_text().splitlines(), "export"))
    assert (len(entries), last.path) == (4, "/hadoop-ha/lab/ActiveBreadCrumb")
    assert (last.data or b"").startswith(b"\n\x03lab\x12\x03nn2")


@pytest.mark.parametrize(
    ("name", "key", "read"),
    [
        *((name, "version", state_of) for name, *_ in STATES),
        ("13fa7b03/inventory.yaml", "version", inventory_of),
        ("13fa7b03/plan.json", "version", saved_plan),
        ("13fa7b03/job/plan.json", "version", lambda file: Job(file.parent).plan()),
        ("13fa7b03/job/journal.jsonl", "version", lambda file: Job(file.parent).state()),
        ("13fa7b03/kafka-plan.json", "version", read_plan),
        ("13fa7b03/kafka-layout.json", "version", read_layout),
        (f"{KAFKA_SNAPSHOT}.metadata", "bdops_kafka_metadata", load_file),
        ("13fa7b03/zk-export.json", "bdops_zk_export", check_export),
    ],
    ids=lambda value: value if isinstance(value, str) else "",
)
def test_a_newer_file_is_refused(stored: Path, name: str, key: str, read: Callable[[Path], object]) -> None:
    make_newer(stored / name, key)
    before = contents(stored)
    with pytest.raises(ConfigError, match=rf"(version|found) {NEWER}\b"):
        read(stored / name)
    assert contents(stored) == before


def test_a_newer_history_is_refused(stored: Path) -> None:
    file = stored / "13fa7b03/checks.sqlite3"
    with closing(sqlite3.connect(file)) as db:
        db.execute(f"PRAGMA user_version = {NEWER}")
    before = contents(stored)
    with pytest.raises(ConfigError, match=f"format {NEWER}"):
        History(file).record([], RECORDED_AT)
    assert contents(stored) == before


def test_a_newer_snapshot_record_is_unknown(stored: Path) -> None:
    file = stored / f"{KAFKA_SNAPSHOT}.json"
    make_newer(file, "bdops_backup")
    before = contents(stored)
    (record,) = SnapshotDirectory(folder=file.parent, component="kafka", cluster="lab").records()
    assert record.status == "unknown"
    assert f"format {NEWER}" in (record.error or "")
    assert contents(stored) == before


def test_a_topics_file_may_have_a_version_and_a_newer_one_is_refused() -> None:
    topics = {"topics": {"orders": {"partitions": 3}}}
    assert parse_topics_file({"version": 1, **topics}, str)["orders"].partitions == 3
    with pytest.raises(ConfigError, match=f"format version {NEWER}"):
        parse_topics_file({"version": NEWER, **topics}, str)


def test_newer_kafka_offsets_are_neither_used_nor_overwritten(stored: Path) -> None:
    file, now = stored / "13fa7b03/kafka-offsets.jsonl", datetime(2027, 1, 9, 20, 5, tzinfo=UTC)
    observations = read_history(file, now)
    assert observations[0].offsets["billing"]["orders-0"] == (525, 525)
    make_newer(file, "version")
    before = contents(stored)
    assert read_history(file, now) == observations[1:]
    write_history(file, observations)
    assert contents(stored) == before
