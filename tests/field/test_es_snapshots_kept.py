"""Repositories whose snapshots do not all hold the same.

Curator's users take one snapshot for each index or team (`filters` and `name` of its action `snapshot`), SLM of
Elasticsearch takes others beside them, and bdops its own: all in one repository.
"""

from __future__ import annotations

from datetime import UTC, datetime, timedelta
from typing import Any
from zoneinfo import ZoneInfo

import pytest

from bdops.components.es.collect import snapshot_records
from bdops.core.plan import Step
from bdops.core.step_arguments import step_arguments
from bdops.errors import OperationFailed, UsageError
from bdops.snapshots.arguments import DeleteArgs
from bdops.snapshots.planning import to_prune
from bdops.snapshots.record import SnapshotRecord, for_retention
from bdops.snapshots.retention import Fate, decide, parse_keep
from bdops.snapshots.targets import lost_with, prune_targets, require_unneeded

NOW = datetime(2026, 12, 17, 14, tzinfo=UTC)
BY_BDOPS = {"bdops": {"by": "anna"}}


def snapshot(name: str, days_old: float, *indices: str, state: str = "SUCCESS", **more: Any) -> dict[str, Any]:
    at = int((NOW - timedelta(days=days_old)).timestamp() * 1000)
    times = {"start_time_in_millis": at, "end_time_in_millis": at + 2000}
    return {"snapshot": name, "state": state, "indices": list(indices), **times, **more}


def recorded(*snapshots: dict[str, Any]) -> tuple[SnapshotRecord, ...]:
    return snapshot_records.records("s3", {"snapshots": list(snapshots)})


CURATOR = recorded(
    snapshot("weekly", 9, "orders", "customers", "logs-2026.11"),
    snapshot("customers-1", 3, "customers"),
    snapshot("customers-2", 2, "customers"),
    snapshot("customers-3", 1, "customers"),
)


def pruned(
    known: tuple[SnapshotRecord, ...], live: set[str], *, match: str | None = "*", forget_deleted: bool = False
) -> tuple[Fate, ...]:
    chosen = to_prune(known, "shop", match)
    gone = snapshot_records.deleted_contents(chosen, live)
    backups = for_retention(chosen, gone, forget_deleted=forget_deleted)
    return decide(backups, parse_keep("1d"), min_good=1, zone=ZoneInfo("UTC"), gone=gone)


def going(fates: tuple[Fate, ...]) -> list[str]:
    return [f.snapshot.id for f in fates if not f.stays]


def test_the_only_copy_of_an_index_stays_however_many_newer_snapshots_there_are() -> None:
    fates = pruned(CURATOR, {"orders", "customers"})
    assert going(fates) == ["customers-2", "customers-1"]
    (weekly,) = (f for f in fates if f.snapshot.id == "weekly")
    assert weekly.reasons == ("the newest good one with orders", "the newest good one with logs-2026.11, deleted since")


def test_the_last_copy_of_a_deleted_index_goes_when_nobody_wants_it_and_that_is_told() -> None:
    live = {"customers"}
    assert "weekly" not in going(pruned(CURATOR, live))
    fates = pruned(CURATOR, live, forget_deleted=True)
    lost = lost_with(fates, CURATOR)
    assert lost == {"weekly": ["logs-2026.11", "orders"]}
    oldest = prune_targets(fates, "s3", lost)[0]
    assert "in no good one any more: logs-2026.11, orders" in oldest.note
    step = Step(id="1", component="es", name="weekly", acts=oldest.acts, args=oldest.args)
    require_unneeded(CURATOR[0], CURATOR, step_arguments(step, DeleteArgs))


def test_a_snapshot_that_became_the_last_with_an_index_since_the_plan_was_made_does_not_go() -> None:
    (target,) = (t for t in prune_targets(pruned(CURATOR, {"customers"}), "s3") if t.name == "customers-2")
    step = Step(id="1", component="es", name="customers-2", acts=target.acts, args=target.args)
    planned = step_arguments(step, DeleteArgs)
    require_unneeded(CURATOR[2], CURATOR, planned)
    others = recorded(snapshot("orders-1", 0, "orders"))
    with pytest.raises(OperationFailed, match="the last good one with customers"):
        require_unneeded(CURATOR[2], (CURATOR[2], *others), planned)


def test_snapshots_of_slm_and_curator_are_left_alone_unless_they_are_named() -> None:
    known = recorded(
        *(snapshot(f"shop-2026121{n}-010000", 7 - n, "orders", metadata=BY_BDOPS) for n in range(5)),
        *(snapshot(f"nightly-snap-2026.12.1{n}-x", 7 - n, "orders", metadata={"policy": "nightly"}) for n in range(5)),
        snapshot("curator-20261210", 7, "orders"),
    )
    assert {r.id[:5] for r in to_prune(known, "shop", None)} == {"shop-"}
    assert all(id.startswith("shop-") for id in going(pruned(known, {"orders"}, match=None)))
    assert [r.id for r in to_prune(known, "shop", "curator-*")] == ["curator-20261210"]


def test_half_an_index_is_no_reason_to_delete_a_whole_one() -> None:
    allowed = {"bdops": {"by": "anna", "partial_allowed": True}}
    failures = [{"index": "orders", "shard_id": 1, "reason": "primary shard is not allocated"}]
    half = snapshot("half", 1, "orders", "customers", state="PARTIAL", metadata=allowed, failures=failures)
    known = recorded(snapshot("whole", 5, "orders", "customers"), half)
    assert going(pruned(known, {"orders", "customers"})) == []
    assert snapshot_records.select_snapshot(known, None, ["orders"]).id == "whole"
    assert snapshot_records.select_snapshot(known, None, ["customers"]).id == "half"


def test_a_restore_of_an_index_takes_the_newest_snapshot_that_has_it() -> None:
    assert snapshot_records.select_snapshot(CURATOR, None, ["orders"]).id == "weekly"
    assert snapshot_records.select_snapshot(CURATOR, None, ["cust*"]).id == "customers-3"
    assert snapshot_records.select_snapshot(CURATOR, None, None).id == "customers-3"
    assert snapshot_records.select_snapshot(CURATOR, "customers-1", ["orders"]).id == "customers-1", (
        "who names one gets that one"
    )
    assert snapshot_records.only_in_other_snapshots(CURATOR[3], CURATOR, ["*", "-logs-*"]) == ["orders"]
    with pytest.raises(UsageError, match="no good snapshot has an index like invoices"):
        snapshot_records.select_snapshot(CURATOR, None, ["invoices"])


@pytest.mark.parametrize("forget_deleted", [False, True])
def test_the_last_snapshot_with_the_global_state_stays(forget_deleted: bool) -> None:
    known = recorded(
        *(snapshot(f"full-{days}", days, "orders", include_global_state=True) for days in (8, 9)),
        snapshot("daily", 1, "orders", include_global_state=False),
    )
    assert going(pruned(known, {"orders"}, forget_deleted=forget_deleted)) == ["full-9"]
