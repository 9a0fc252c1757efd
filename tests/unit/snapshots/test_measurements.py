"""What each system's repository reports to the retention rule about its snapshots."""

from __future__ import annotations

import json
import struct
from contextlib import nullcontext
from dataclasses import replace
from datetime import UTC, datetime, timedelta
from pathlib import Path
from typing import Any
from uuid import UUID

import pytest

from bdops.components.es.collect import snapshot_records
from bdops.components.es.snapshots import document_counts as es_census
from bdops.components.es.snapshots.confirmation import BATCH_BYTES, Files, restore_tests
from bdops.components.es.snapshots.indices import LiveIndex
from bdops.components.flink.snapshots.presence import require_present
from bdops.components.hdfs.snapshots import catalogue
from bdops.components.hdfs.snapshots.calls import Snapshot, SnapshotRoot
from bdops.components.hive.snapshots.repository import HiveRepository
from bdops.components.kafka.snapshots import repository as kafka_repository
from bdops.components.kafka.snapshots.content import Metadata
from bdops.components.kafka.snapshots.planning import restore_test as kafka_drill
from bdops.core.model import Deployment
from bdops.errors import OperationFailed, StateUnknown
from bdops.snapshots.arguments import TempServerArgs
from bdops.snapshots.confirmation import reliances
from bdops.snapshots.loss_detection import drops
from bdops.snapshots.record import SnapshotRecord, newest_good

NOON = datetime(2026, 3, 1, 12, tzinfo=UTC)
RECORD = SnapshotRecord(id="one", destination="backups", what=(), taken_at=NOON, status="complete")
ROOT = SnapshotRoot(path="/data", inode=1, snapshots=2, limit=100)


def listed(name: str, ours: dict[str, Any]) -> dict[str, Any]:
    return {"snapshot": name, "state": "SUCCESS", "start_time_in_millis": 0, "metadata": {"bdops": ours}}


def test_the_document_counts_of_many_indices_fit_into_marks() -> None:
    documents = {f"logs-{number}": number**4 for number in range(300)}
    record = replace(RECORD, id="s" * 255, what=tuple(documents))
    live = {name: LiveIndex(uuid=name, history=None, closed=False, shards=1) for name in documents}
    marks = [{"of": record.id, **mark} for mark in es_census.contents_marks(record, 1, live, documents)]
    assert max(len(json.dumps({"bdops": mark})) for mark in marks) < 1024
    answer = {"snapshots": [listed(snapshot_records.mark_name(record.id, mark["kind"], NOON), mark) for mark in marks]}
    measures = es_census.measure_snapshots([record], answer, live)[record.id].measures
    assert {m.object.removeprefix("index "): m.amount for m in measures} == pytest.approx(documents, rel=0.0003)


@pytest.mark.parametrize(("gap_s", "kept"), [(5, {"b"}), (0.5, {"a", "b"})])
def test_a_snapshot_from_just_before_a_recreation_does_not_replace_its_predecessor(
    gap_s: float, kept: set[str]
) -> None:
    offsets = {"a": -60, "b": -gap_s, "c": 60}
    records = [
        replace(RECORD, id=id, what=("ledger",), taken_at=NOON + timedelta(seconds=s)) for id, s in offsets.items()
    ]
    live = {"ledger": LiveIndex(uuid="new", history=None, closed=False, shards=1, created_at=NOON)}
    assert {drop.snapshot for drop in drops(es_census.measure_snapshots(records, {}, live))} == kept


@pytest.mark.parametrize(
    ("then", "now", "refilled"), [(0, 60, True), (500, 540, False), (500, 560, True), (500, 40, False)]
)
def test_an_index_is_refilled_if_half_of_its_documents_were_deleted(then: int, now: int, refilled: bool) -> None:
    old, new = (replace(RECORD, id=id, what=("orders",)) for id in ("a", "b"))
    answer: dict[str, Any] = {"snapshots": []}
    for record, deletes in ((old, then), (new, now)):
        marks = [*es_census.deletes_marks(record, [old], answer, {"orders": deletes})]
        for mark in (*marks, *es_census.contents_marks(record, 1, {}, {"orders": 100})):
            answer["snapshots"].append(
                listed(snapshot_records.mark_name(record.id, mark["kind"], NOON), {"of": record.id, **mark})
            )
    assert [drop.kind for drop in drops(es_census.measure_snapshots([old, new], answer, {}))] == ["refilled"] * refilled


def test_an_elasticsearch_snapshot_with_a_mark_of_a_later_format_is_unknown() -> None:
    mark = listed(snapshot_records.mark_name("one", "lock", NOON), {"version": 2})
    result = snapshot_records.records("backups", {"snapshots": [listed("one", {}), listed("two", {}), mark]})
    assert [record.status for record in result] == ["unknown", "complete"]


@pytest.mark.parametrize("noted", [False, True])
def test_a_renamed_hdfs_snapshot_keeps_its_place(noted: bool) -> None:
    renamed = Snapshot(name="renamed", id=1, taken_at=NOON + timedelta(days=1))
    notes = {1: {catalogue.OF: {"taken_at": (NOON - timedelta(days=1)).isoformat()}}} if noted else {}
    first, newest = catalogue.build_records(ROOT, [renamed, Snapshot(name="newest", id=2, taken_at=NOON)], notes)
    assert (newest_good([first, newest]), first.taken_at < NOON) == (newest, noted)


@pytest.mark.parametrize("hold", [b'{"reason": "au', b'{"version": 2}'])
def test_an_hdfs_snapshot_with_a_note_that_cannot_be_read_is_unknown(hold: bytes) -> None:
    notes = {1: catalogue.decode_notes({catalogue.HOLD: hold})}
    (record,) = catalogue.build_records(ROOT, [Snapshot(name="one", id=1, taken_at=NOON)], notes)
    assert record.status == "unknown"


@pytest.mark.parametrize(("unread", "lost"), [({}, {"topic orders"}), ({"topics": "timed out"}, set())])
def test_a_kafka_topic_is_lost_only_if_all_topics_were_read(unread: dict[str, str], lost: set[str]) -> None:
    def metadata(*names: str) -> Metadata:
        topics = {name: {"id": name, "configs": {}} for name in names}
        return Metadata(cluster="prod", cluster_id="1", taken_at=NOON, parts={"topics": topics})

    before, after = metadata("orders", "audit"), replace(metadata("audit", "new"), unread=unread)
    result = drops({"before": kafka_repository.census(before), "after": kafka_repository.census(after)})
    assert {drop.object for drop in result if drop.definite} == lost


def test_a_dropped_hive_database_shows_in_records_that_only_count_rows(tmp_path: Path) -> None:
    repository = HiveRepository.of(tmp_path, Deployment(cluster="prod", component="hive", instances=(), settings=None))
    records = [replace(RECORD, id=f"with-{n}", state={"rows": {"DBS": n, "TBLS": 1000}}) for n in (50, 49)]
    assert [(drop.snapshot, drop.definite) for drop in drops(repository.census(records))] == [("with-50", True)]


@pytest.mark.parametrize("size", [None, 10, 30_000])
def test_a_savepoint_is_confirmed_only_with_all_its_state_files(tmp_path: Path, size: int | None) -> None:
    flink, name = Deployment(cluster="prod", component="flink", instances=(), settings=None), str(UUID(int=7))
    handle = struct.pack(">bh36sq", 6, 36, name.encode(), 30_000)
    (tmp_path / "_metadata").write_bytes(bytes((1 << 20) - 20) + handle + bytes(9))
    if size is not None:
        (tmp_path / name).write_bytes(bytes(size))
    with nullcontext() if size == 30_000 else pytest.raises(OperationFailed, match=f"lacks its state file {name}"):
        require_present(f"file:{tmp_path}", flink, ())


def test_a_savepoint_is_confirmed_only_where_bdops_can_look(tmp_path: Path) -> None:
    flink = Deployment(cluster="prod", component="flink", instances=(), settings=None)
    (tmp_path / "_metadata").write_bytes(b"state")
    require_present(f"file:{tmp_path}", flink, ())
    for elsewhere in (f"s3://bucket{tmp_path}", f"hdfs://prod{tmp_path}", f"file:{tmp_path}/other"):
        with pytest.raises(StateUnknown):
            require_present(elsewhere, flink, ())


def test_an_elasticsearch_prune_restores_only_changed_indices_and_in_batches() -> None:
    same = Files(count=4, size_bytes=100, uploaded=0, shards=1)
    first, large = replace(same, uploaded=4), replace(same, uploaded=1, size_bytes=BATCH_BYTES)
    files = {
        "old": {"same": first, "grown": first, "large": first, "rewritten": first, ".own": first},
        "middle": {"same": same, "grown": same, "large": same, "rewritten": first, ".own": first},
        "kept": {"same": same, "grown": replace(same, count=5), "large": large, "rewritten": same, ".own": first},
    }
    files["kept"]["unknown"] = same
    records = [replace(RECORD, id=id, what=tuple(files["kept"])) for id in files]
    tests = restore_tests(reliances(records, {"old", "middle"}, ()), lambda record: files[record.id], NOON)
    assert [(test.args["id"], test.args["indices"]) for test in tests] == [
        ("kept", ["grown"]), ("kept", ["large"]), ("kept", ["rewritten", "unknown"])
    ]  # fmt: skip


@pytest.mark.parametrize(("topic", "cleared"), [("orders", False), ("*", True), (None, True)])
def test_a_kafka_restore_test_of_some_topics_clears_no_failure(tmp_path: Path, topic: str, cleared: bool) -> None:
    repository = kafka_repository.KafkaRepository.of(
        tmp_path, Deployment(cluster="c", component="kafka", instances=(), settings=None)
    )
    topics = {name: {"id": name, "configs": {}, "internal": False, "partitions": ()} for name in ("orders", "audit")}
    metadata = Metadata(cluster="c", cluster_id="1", taken_at=NOON, parts={"topics": topics})
    repository.files.write(replace(repository._write(RECORD, metadata, 0), failed_drill="audit differs"))
    server = TempServerArgs(id="one", destination=repository.destination, java="", class_path="", folder="")
    (target,) = kafka_drill(repository, "one", topic, NOON, lambda record: server).targets
    repository.mark("one", target.args["mark"])
    assert repository.files.existing("one").trusted == cleared
