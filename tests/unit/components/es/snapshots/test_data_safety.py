"""Restores and pruning that must not lose data, from reported incidents."""

from __future__ import annotations

from datetime import UTC, datetime, timedelta
from typing import Any
from zoneinfo import ZoneInfo

import pytest

from bdops.components.es.collect import snapshot_records
from bdops.components.es.snapshots.indices import LiveIndex, parse_mounts
from bdops.components.es.snapshots.replacement import Replacement, policy_notes, require_not_newer
from bdops.components.es.snapshots.repository import with_mounts
from bdops.components.es.snapshots.restore import in_place_requests, without_aliases
from bdops.errors import OperationFailed, Refused, UsageError
from bdops.snapshots.arguments import DeleteArgs
from bdops.snapshots.planning import to_prune
from bdops.snapshots.record import SnapshotRecord, for_retention
from bdops.snapshots.retention import Fate, decide, parse_keep
from bdops.snapshots.targets import require_unneeded


@pytest.mark.parametrize(
    ("made_by", "cluster", "refused"),
    [
        ("7.6.0", "7.5.0", True),
        ("7.17.9", "7.17.5", True),
        ("8.12.0-8.12.2", "8.12.2", False),
        ("8.12.1-[8512000]", "8.12.0", True),
        ("7.17.0", "8.1.0", False),
        ("8.12.0-8.12.2", "8.11.4", True),
        ("7.10.2", "2.19.0", False),
        ("3.3.0", "2.19.0", True),
        (None, "8.1.0", False),
        ("8.1.0", "", False),
        ("2.19.0", "", False),
    ],
)
def test_a_snapshot_of_a_newer_version_is_refused_before_anything_is_closed(
    made_by: str | None, cluster: str, refused: bool
) -> None:
    """The server refuses it too, but only after the live index is closed or deleted.

    https://github.com/elastic/elasticsearch/pull/55225
    """
    (record,) = snapshot_records.records("s3", {"snapshots": [snapshot("s", 1, "orders", version=made_by)]})
    if refused:
        with pytest.raises(Refused, match="which cannot restore it"):
            require_not_newer(record, cluster)
    else:
        require_not_newer(record, cluster)


NOW = datetime(2026, 12, 17, 14, tzinfo=UTC)


def snapshot(name: str, days_old: float, *indices: str, state: str = "SUCCESS", **more: Any) -> dict[str, Any]:
    at = int((NOW - timedelta(days=days_old)).timestamp() * 1000)
    times = {"start_time_in_millis": at, "end_time_in_millis": at + 2000}
    return {"snapshot": name, "state": state, "indices": list(indices), **times, **more}


def recorded(*snapshots: dict[str, Any]) -> tuple[SnapshotRecord, ...]:
    return snapshot_records.records("s3", {"snapshots": list(snapshots)})


def deleted(fates: tuple[Fate, ...]) -> list[str]:
    return [f.snapshot.id for f in fates if not f.stays]


def pruned(
    known: tuple[SnapshotRecord, ...], live: set[str], *, match: str | None = "*", forget_deleted: bool = False
) -> tuple[Fate, ...]:
    chosen = to_prune(known, "shop", match)
    gone = snapshot_records.deleted_contents(chosen, live)
    backups = for_retention(chosen, gone, forget_deleted=forget_deleted)
    return decide(backups, parse_keep("1d"), min_good=1, zone=ZoneInfo("UTC"), gone=gone)


def test_a_partial_snapshot_does_not_replace_a_complete_one() -> None:
    allowed = {"bdops": {"by": "anna", "partial_allowed": True}}
    failures = [{"index": "orders", "shard_id": 1, "reason": "primary shard is not allocated"}]
    half = snapshot("half", 1, "orders", "customers", state="PARTIAL", metadata=allowed, failures=failures)
    known = recorded(snapshot("whole", 5, "orders", "customers"), half)
    assert deleted(pruned(known, {"orders", "customers"})) == []
    assert snapshot_records.select_snapshot(known, None, ["orders"]).id == "whole"
    assert snapshot_records.select_snapshot(known, None, ["customers"]).id == "half"


CURATOR = recorded(
    snapshot("weekly", 9, "orders", "customers", "logs-2026.11"),
    snapshot("customers-1", 3, "customers"),
    snapshot("customers-2", 2, "customers"),
    snapshot("customers-3", 1, "customers"),
)


def test_a_restore_of_an_index_takes_the_newest_snapshot_that_has_it() -> None:
    assert snapshot_records.select_snapshot(CURATOR, None, ["orders"]).id == "weekly"
    assert snapshot_records.select_snapshot(CURATOR, None, ["cust*"]).id == "customers-3"
    assert snapshot_records.select_snapshot(CURATOR, None, None).id == "customers-3"
    assert snapshot_records.select_snapshot(CURATOR, "customers-1", ["orders"]).id == "customers-1", (
        "a named snapshot is always used"
    )
    assert snapshot_records.only_in_other_snapshots(CURATOR[3], CURATOR, ["*", "-logs-*"]) == ["orders"]
    with pytest.raises(UsageError, match="invoices"):
        snapshot_records.select_snapshot(CURATOR, None, ["invoices"])


ARCHIVE = [
    {
        "snapshot": name,
        "uuid": f"uuid-{name}",
        "state": "SUCCESS",
        "indices": ["logs-1"],
        "start_time_in_millis": at,
        "end_time_in_millis": at + 1,
    }
    for name, at in (("ilm-1", 1_764_000_000_000), ("nightly", 1_764_900_000_000))
]


@pytest.mark.parametrize(
    "settings",
    [
        {"store": {"snapshot": {"snapshot_uuid": "uuid-ilm-1"}}},
        {"searchable_snapshot": {"snapshot_id": {"uuid": "uuid-ilm-1"}}},
    ],
)
def test_a_snapshot_that_an_index_is_mounted_from_is_not_pruned(settings: dict[str, Any]) -> None:
    """Elasticsearch lets it be deleted, and the index is green until its node is restarted.

    https://github.com/elastic/elasticsearch/issues/108450
    """
    mounted = parse_mounts({"metadata": {"indices": {"partial-logs-1": {"settings": {"index": settings}}}}})
    older, newer = records = with_mounts(snapshot_records.records("archive", {"snapshots": ARCHIVE}), mounted)
    assert (older.needed, newer.needed) == ("mounted as partial-logs-1", None)
    planned = DeleteArgs(id="ilm-1", destination="archive", taken_at=older.taken_at.isoformat())
    with pytest.raises(OperationFailed, match="mounted as partial-logs-1"):
        require_unneeded(older, records, planned)


def test_an_index_is_restored_although_its_alias_has_a_new_write_index() -> None:
    """An index was lost after a rollover. In the snapshot it still is the one that its alias writes to.

    https://github.com/elastic/elasticsearch/issues/73934
    """
    (body,) = in_place_requests(["filebeat-000095"], alive=[], kept={})
    assert "include_aliases" not in body, "aliases are restored if no index is left"
    error = "alias [filebeat] has more than one write index [filebeat-000096,filebeat-000095] (HTTP 500)"
    assert without_aliases(body, error) == {**body, "include_aliases": False}
    assert without_aliases(body, "no such snapshot") is None
    made, over = in_place_requests(["lost", "orders-1"], alive=["orders-1"], kept={})
    assert (made["indices"], over["indices"], over["include_aliases"]) == ("lost", "orders-1", False)


def test_an_index_that_its_policy_deleted_is_restored_without_that_policy() -> None:
    """It was restored, and gone a moment later: its age counts from when it was first made.

    https://github.com/elastic/elasticsearch/issues/35561
    """
    (request,) = in_place_requests(["foo"], alive=[], kept={})
    assert "index.lifecycle.name" in request["ignore_index_settings"]
    there = {"foo": LiveIndex(uuid="u", history=None, closed=False, shards=1, policy="7-days")}
    replacement = Replacement(indices=("foo",), live=there, documents={}, red=frozenset(), wanted={})
    assert "7-days stops managing foo" in policy_notes(replacement)[-1]
