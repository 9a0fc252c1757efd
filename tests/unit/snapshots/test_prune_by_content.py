"""A prune keeps the newest good snapshot of each directory of HDFS and of each subtree of ZooKeeper."""

from __future__ import annotations

from collections.abc import Iterable, Mapping, Sequence
from dataclasses import replace
from datetime import timedelta

from bdops.components.hdfs.snapshots import catalogue
from bdops.components.hdfs.snapshots.calls import Snapshot, SnapshotRoot
from bdops.components.zk.snapshots.repository import MANY, WHAT_MAX, TopLevelZnodes
from bdops.snapshots.planning import plan_prune
from bdops.snapshots.record import SnapshotRecord, missing_from_newest
from bdops.snapshots.retention import parse_keep
from tests.support.snapshot_repository import NOON, RECORD, Saved

TENANTS = [f"/tenant-{n}" for n in range(WHAT_MAX + 5)]


class OfAll(Saved):
    """A repository whose snapshots are always full."""

    def gone(self, records: Sequence[SnapshotRecord]) -> Mapping[str, bool]:
        return missing_from_newest(records)


def staying(*records: SnapshotRecord, forget_deleted: bool = False) -> list[str]:
    plan = plan_prune(OfAll(records), "prod", parse_keep("1d"), min_good=1, match="*", forget_deleted=forget_deleted)
    return [f.snapshot.id for f in plan.fates if f.stays]


def tree(days: int, names: Iterable[str]) -> SnapshotRecord:
    top = TopLevelZnodes()
    for name in names:
        top.add(name)
    return replace(RECORD, id=f"day{days}", taken_at=NOON - timedelta(days=days), what=top.what, state=top.state)


def directory(path: str, **days: int) -> tuple[SnapshotRecord, ...]:
    there = [Snapshot(name=name, id=98 - d, taken_at=NOON - timedelta(days=d)) for name, d in days.items()]
    gone = {99: {catalogue.OF: {"name": f"deleted from {path}", "taken_at": (NOON + timedelta(hours=1)).isoformat()}}}
    return catalogue.build_records(SnapshotRoot(path=path, inode=1, snapshots=len(there), limit=100), there, gone)


def test_the_newest_good_snapshot_of_each_directory_stays() -> None:
    records = (*directory("/data", new=0, old=1), *directory("/archive", last=30, first=31))
    assert [id for id in staying(*records) if not id.startswith("deleted")] == ["new", "last"]


def test_the_newest_good_snapshot_of_each_subtree_stays() -> None:
    both = ["/hbase", "/kafka"]
    damaged = replace(tree(2, both), status="failed")
    assert staying(tree(0, ["/kafka"]), tree(1, ["/kafka"]), damaged, tree(3, both), tree(4, both)) == ["day0", "day3"]


def test_a_subtree_among_too_many_to_name_keeps_its_last_snapshot() -> None:
    records = (tree(0, TENANTS), tree(1, [*TENANTS, "/hbase"]), tree(2, [*TENANTS, "/hbase"]))
    assert records[0].what == (MANY,)
    assert staying(*records) == ["day0", "day1"]
    assert staying(*records, forget_deleted=True) == ["day0"]


def test_snapshots_with_the_same_subtrees_in_any_order_replace_each_other() -> None:
    assert staying(tree(0, TENANTS), tree(1, reversed(TENANTS))) == ["day0"]


def test_a_snapshot_with_unknown_subtrees_stays() -> None:
    assert staying(*(replace(tree(n, TENANTS), state={}) for n in range(3))) == ["day0", "day1", "day2"]
