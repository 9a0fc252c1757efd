"""Planning of snapshots and restores: names, selection, refusals and step order."""

from __future__ import annotations

from datetime import UTC, datetime
from types import SimpleNamespace
from typing import Any

import pytest

from bdops.components.es.collect import snapshot_records
from bdops.components.es.snapshots import placement, planning
from bdops.components.es.snapshots.indices import LiveIndex
from bdops.components.es.snapshots.planning import (
    Part,
    RestoreRequest,
    index_part,
    parse_restore_request,
    plan_replacement,
    select,
    state_part,
)
from bdops.components.es.snapshots.replacement import SHOWN, Replacement
from bdops.components.es.state import ClusterSettings, Index
from bdops.errors import Refused, UsageError
from bdops.snapshots.planning import RequestInfo
from bdops.snapshots.record import CREATE, IN_PART, SnapshotRecord
from tests.support.es.states import cluster

ASKED = RequestInfo("anna", "audit", datetime(2026, 3, 1, 4, 5, 6, tzinfo=UTC))


def record(id: str, *indices: str, day: int = 1, half: tuple[str, ...] = ()) -> SnapshotRecord:
    state = {IN_PART: half} if half else {}
    taken_at = datetime(2026, 2, day, tzinfo=UTC)
    return SnapshotRecord(id=id, destination="s3", what=indices, taken_at=taken_at, status="complete", state=state)


def replaced(*names: str) -> Replacement:
    live = {n: LiveIndex(uuid="u", history=None, closed=False, shards=1) for n in names if n != "new"}
    return Replacement(
        indices=names, live=live, documents=dict.fromkeys(live, 10), red=frozenset({"red"}) & live.keys(), wanted={}
    )


def test_a_new_snapshot_records_user_and_reason_and_has_a_valid_name() -> None:
    repository: Any = SimpleNamespace(destination="s3", records=lambda: ())
    (made,) = planning.create(repository, "new", None, ASKED, global_state=False, allow_partial=False).targets
    assert (made.name, made.note) == ("new", "* to s3")
    assert made.args["body"]["metadata"][snapshot_records.METADATA] == {"by": "anna", "reason": "audit"}
    for name in ("Upper", f"{snapshot_records.MARK_PREFIX}x"):
        with pytest.raises(UsageError, match="lower case"):
            planning.checked_name(name)


@pytest.mark.parametrize(
    ("options", "expected"),
    [
        ({}, RestoreRequest()),
        ({"rename": "old-"}, RestoreRequest(prefix="old-")),
        ({"snapshot": "s", "into_place": True}, RestoreRequest(snapshot="s", prefix=None)),
        (
            {"snapshot": "s", "global_state": True},
            RestoreRequest(snapshot="s", prefix=None, indices=False, global_state=True),
        ),
        ({"into_place": True}, "needs the snapshot's name"),
        ({"snapshot": "s", "into_place": True, "rename": "x"}, "--rename cannot be combined"),
        ({"snapshot": "s", "global_state": True, "index": ["a"]}, "restores no index"),
        ({"rename": ""}, "cannot begin"),
        ({"rename": "Old"}, "cannot begin"),
        ({"rename": "a b"}, "cannot begin"),
    ],
)
def test_a_restore_replaces_nothing_that_is_not_named(options: dict[str, Any], expected: RestoreRequest | str) -> None:
    given: dict[str, Any] = {
        "snapshot": None, "index": None, "rename": None, "into_place": False, "global_state": False, **options
    }  # fmt: skip
    if isinstance(expected, RestoreRequest):
        assert parse_restore_request(given.pop("snapshot"), given.pop("index"), **given) == expected
        return
    with pytest.raises(UsageError, match=expected):
        parse_restore_request(given.pop("snapshot"), given.pop("index"), **given)


def test_the_default_is_the_newest_snapshot_with_the_index_and_missing_indices_are_noted() -> None:
    known = [record("old", "logs-1", "logs-2"), record("new", "logs-2", day=2), record("other", "orders", day=3)]
    selection = select(known, None, ["logs-*"])
    assert (selection.record.id, selection.indices) == ("new", ["logs-2"])
    assert selection.notes == ("from new, which has no logs-1; other snapshots do",)
    with pytest.raises(UsageError, match="has no matching index"):
        select(known, "old", ["logs-1", "orders"])


def test_a_renamed_restore_overwrites_no_live_index_and_notes_partial_ones() -> None:
    selection = select([record("one", "orders", "logs", half=("logs",))], None, None)
    (target,) = planning.plan_renamed(selection, "old-", ()).targets
    assert target.args == {
        "indices": ["orders", "logs"],
        "prefix": "old-",
        "id": "one",
        "destination": "s3",
        "taken_at": "2026-02-01T00:00:00+00:00",
    }
    assert "created empty: logs" in target.note
    with pytest.raises(Refused, match="old-orders"):
        planning.plan_renamed(selection, "old-", {"old-orders"})
    with pytest.raises(UsageError, match="lacks shards of logs"):
        planning.require_replaceable(selection)


def test_live_indices_are_saved_before_the_global_state_and_indices_are_restored() -> None:
    snapshot = record("one", "orders", "red", "new")
    parts = [
        state_part(snapshot, ["settings: a: changed"]),
        index_part(select([snapshot], "one", None), replaced(*snapshot.what)),
    ]
    result = plan_replacement(snapshot, parts, "Shop", ASKED, global_state=True)
    kept, state, indices = result.targets
    assert (kept.name, kept.acts, kept.args["destination"]) == ("shop-before-20260301-040506", (CREATE,), "s3")
    assert kept.args["body"]["indices"] == "orders,red"
    assert kept.args["body"]["partial"], "or the red index would fail the snapshot"
    assert kept.args["hold"]
    assert kept.args["body"]["include_global_state"]
    assert [t.rank for t in result.targets] == [0, 1, 2]
    assert (state.name, indices.name) == ("one (global state)", "one")
    assert result.replaces == "the global state and 2 indices with at least 20 documents replaced, 1 created of Shop"
    assert any("lifecycle policy" in note for note in result.notes)


def test_nothing_is_saved_without_live_indices_and_a_long_list_is_shown_in_full() -> None:
    snapshot = record("one", "new")
    (target,) = plan_replacement(
        snapshot, [index_part(select([snapshot], "one", None), replaced("new"))], "c", ASKED, global_state=False
    ).targets
    assert target.rank == 2
    lines = [f"i{n}: made" for n in range(SHOWN + 1)]
    assert plan_replacement(snapshot, [Part(target, "x", lines)], "c", ASKED, global_state=False).notes == lines


@pytest.mark.parametrize(
    ("node", "more", "refused"),
    [
        ("retired", {}, True),
        ("node3", {}, False),
        ("retired", {"members": None}, False),
        ("node3", {"settings": None}, False),
    ],
)
def test_only_an_index_that_surely_gets_no_node_is_refused(node: str, more: dict[str, Any], refused: bool) -> None:
    state = cluster(indices=[Index(name="a", allocation={"index.routing.allocation.require._name": node})], **more)
    assert [reason.objects for reason in placement.no_node(state, ["a", "new"])] == [("a",)] * refused


def test_a_shard_limit_is_not_kept_for_another_number_of_shards() -> None:
    allocation = {"total_shards_per_node": "1", "initial_recovery": {"_id": "x"}, "enable": "none"}
    assert placement.kept_settings(allocation, same_shards=False) == {}
    assert [*placement.kept_settings(allocation, same_shards=True).values()] == ["1"]


@pytest.mark.parametrize(("left", "shards", "refused"), [("a", 2, False), ("a", 3, True), ("b", 9, False)])
def test_only_new_shards_are_held_to_the_limit(left: str, shards: int, refused: bool) -> None:
    indices = [Index(name="a", shards=9, replicas=1), Index(name="b", shards=1, replicas=1)]
    state = cluster(indices=indices, settings=ClusterSettings(persistent={"cluster.max_shards_per_node": "2"}))
    assert bool([*placement.over_limit(state, [left], {"a": shards})]) is refused
