"""How far back snapshots are read to find the newest good one of each index."""

from __future__ import annotations

from datetime import UTC, datetime

from bdops.components.es.facts.snapshot_coverage import is_coverage_settled, newest_by_index, user_indices
from bdops.components.es.state import Index, Repository, Snapshot

ORDERS, LOGS = Index(name="orders"), Index(name="logs")


def snapshot(day: int, *indices: str, state: str = "SUCCESS") -> Snapshot:
    return Snapshot(name=f"s{day}", state=state, started_at=datetime(2026, 11, day, tzinfo=UTC), indices=indices)


def test_snapshots_are_read_back_to_the_newest_good_one_of_each_index() -> None:
    snapshots = [snapshot(9, "orders"), snapshot(8, "orders", "logs", state="PARTIAL")]
    assert is_coverage_settled(snapshots, [ORDERS])
    assert not is_coverage_settled(snapshots, [ORDERS, LOGS])
    assert is_coverage_settled([*snapshots, snapshot(7, "logs")], [ORDERS, LOGS])
    assert not is_coverage_settled([snapshot(8, state="FAILED")], [])


def test_a_new_index_is_not_searched_for_in_older_snapshots() -> None:
    new = Index(name="new", created_at=datetime(2026, 11, 10, tzinfo=UTC))
    assert is_coverage_settled([snapshot(9, "orders")], [ORDERS, new])


def test_the_newest_snapshot_of_any_repository_counts_and_no_index_list_means_all() -> None:
    listed = Repository(name="a", snapshots=(snapshot(9, "orders"), snapshot(5, "orders", "logs")))
    silent = Repository(
        name="b", snapshots=(Snapshot(name="x", state="SUCCESS", started_at=datetime(2026, 11, 7, tzinfo=UTC)),)
    )
    held = newest_by_index([listed, silent], [ORDERS, LOGS])
    assert {i: (r.name, s.name) for i, (r, s) in held.items()} == {"orders": ("a", "s9"), "logs": ("b", "x")}


def test_system_indices_are_not_reported_as_missing() -> None:
    names = (".kibana_1", ".ds-.logs-deprecation-000001", ".ds-logs-web-000001", "orders")
    mounted = Index(name="archive", from_snapshot=True)
    assert [i.name for i in user_indices([*(Index(name=n) for n in names), mounted])] == [
        ".ds-logs-web-000001",
        "orders",
    ]
