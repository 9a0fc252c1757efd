"""Which indices are closed or deleted, and which never are."""

from __future__ import annotations

from datetime import UTC, datetime
from typing import Any

import pytest

from bdops.components.es.commands.indices import _parse_request
from bdops.components.es.operations.retention import steps
from bdops.components.es.operations.retention.dates import checked_format, end_of_period
from bdops.components.es.operations.retention.selection import (
    NONE,
    NOT_KNOWN,
    DatedIndex,
    RetentionRequest,
    date_indices,
    select_indices,
    usage,
)
from bdops.components.es.operations.retention.usage import IndexFacts, parse_facts
from bdops.components.es.state import EsState, Index, Repository, Shard, ShardSize, Snapshot
from bdops.core.step_arguments import step_arguments
from bdops.errors import UsageError

DAY_S = 86400


def day(number: int) -> datetime:
    return datetime(2026, 12, number, tzinfo=UTC)


NOW = day(25)


@pytest.mark.parametrize(
    ("name", "form", "end"),
    [
        ("logs-2026.12.24", None, "2026-12-25T00"),
        ("filebeat-7.10.12-2026.01.05-000012", None, "2026-01-06T00"),
        ("logs_20261224", None, "2026-12-25T00"),
        ("logs-2026.12", None, "2027-01-01T00"),
        ("logs-2026.02-000003", None, "2026-03-01T00"),
        ("logs-2020.01.01-to-2026.03.01", None, "2026-03-02T00"),
        ("logs-000001", None, None),
        ("logs-2026.45", None, None),
        ("logs-2026.02.30", None, None),
        ("logs-24.12.2026-01", None, None),
        ("orders-120200101", None, None),
        ("logs-24.12.2026", "%d.%m.%Y", "2026-12-25T00"),
        ("logs-2026.45", "%G.%V", "2026-11-09T00"),
        ("logs-2026122407", "%Y%m%d%H", "2026-12-24T08"),
        ("logs-2025", "%Y", "2026-01-01T00"),
        ("logs-26.12", "%y.%m", "2027-01-01T00"),
        ("logs-2026.10.12", "%y.%m", "2026-10-13T00"),
        ("tenant-1042", "%Y", None),
        ("logs-000101", "%Y%m", None),
    ],
)
def test_the_date_in_a_name_is_the_end_of_its_period(name: str, form: str | None, end: str | None) -> None:
    result = end_of_period(name, form)
    assert (result and f"{result:%Y-%m-%dT%H}") == end


@pytest.mark.parametrize("form", ["%m.%d", "yyyy.MM.dd", "%Y.%d", "%Y.%V", "%Y%"])
def test_a_format_that_names_no_period_is_refused(form: str) -> None:
    with pytest.raises(ValueError, match="needs"):
        checked_format(form)


def test_a_wildcard_does_not_match_dot_names() -> None:
    names = [".kibana", ".ds-logs-1", "logs-1", "logs-2"]
    assert RetentionRequest(patterns=("*",), exclude=("*2",)).names(names) == ["logs-1"]
    assert RetentionRequest(patterns=(".ds-*",)).names(names) == [".ds-logs-1"]


def test_writers_and_managers_are_found() -> None:
    def index(**settings: Any) -> dict[str, Any]:
        return {"settings": {"index": {"uuid": "u", **settings}}}

    names = ["old", "new", "only", "read", ".ds-s-1", ".ds-s-2", ".tasks"]
    backing = [{"index_name": ".ds-s-1"}, {"index_name": ".ds-s-2"}]
    metadata = {
        "indices": {
            **{name: index() for name in names},
            "ilm": index(lifecycle={"name": "p"}),
            "copy": index(xpack={"ccr": {"following_index": "true"}}),
        },
        "data_stream": {"data_stream": {"s": {"indices": backing, "lifecycle": {"enabled": True}}}},
    }
    aliases = {
        "old": {"aliases": {"a": {}}},
        "new": {"aliases": {"a": {"is_write_index": True}}},
        "only": {"aliases": {"b": {}}},
        "read": {"aliases": {"c": {"is_write_index": False}}},
    }
    parsed = parse_facts(metadata, aliases).values()
    assert {f.name for f in parsed if f.written_by} == {"new", "only", ".ds-s-2", "copy"}
    assert {f.name for f in parsed if f.managed_by} == {"ilm", ".ds-s-1", ".ds-s-2"}
    assert {f.name for f in parsed if f.system} == {".tasks"}


def dated_index(name: str, on: int | None, **facts: Any) -> DatedIndex:
    return DatedIndex(facts=IndexFacts(name=name, **facts), dated_at=day(on) if on else None, size_bytes=10)


def selected(indices: list[DatedIndex], *patterns: str, **request: Any) -> list[str]:
    return [
        i.facts.name for i in select_indices(indices, RetentionRequest(patterns=patterns or ("*",), **request), NOW)[0]
    ]


def test_the_newest_of_each_series_stays_when_nothing_new_comes() -> None:
    indices = [
        dated_index("a-1", 1),
        dated_index("a-2", 2),
        dated_index("b-1", 3),
        dated_index("b-9", 24),
        dated_index("c", None),
    ]
    assert selected(indices, older_than_s=7 * DAY_S) == ["a-1", "b-1"]
    assert selected(indices, older_than_s=7 * DAY_S, keep=0) == ["a-1", "a-2", "b-1"]


def test_a_managed_index_is_selected_only_by_full_name_and_a_write_index_never() -> None:
    indices = [
        dated_index("a-1", 1, managed_by="p"),
        dated_index("a-2", 2, written_by="w"),
        dated_index("a-3", 3, system=True),
    ]
    assert selected(indices, older_than_s=1, keep=0) == []
    assert selected(indices, "a-1", "a-2", "a-3") == ["a-1"]


def test_a_newer_index_is_not_deleted_instead_of_a_protected_older_one() -> None:
    indices = [
        dated_index("a-1", 1, managed_by="p"),
        dated_index("a-2", 2),
        dated_index("a-3", 3),
        dated_index("a-4", 4),
    ]
    assert selected(indices, over_bytes=30) == []
    assert selected(indices, over_bytes=29) == ["a-2"]


def test_the_index_of_today_stays_whatever_its_size() -> None:
    assert selected([dated_index("a-25", 26), dated_index("a-24", 25)], over_bytes=1, keep=0) == ["a-24"]


def test_a_relocating_copy_counts_once_and_an_unreachable_node_leaves_the_size_unknown() -> None:
    shards = (
        Shard(index="a", shard=0, primary=True, state="RELOCATING", node="n1", relocating_to="n2"),
        Shard(index="b", shard=0, primary=True, state="STARTED", node="n3"),
        Shard(index="b", shard=0, primary=False, state="UNASSIGNED"),
    )
    sizes = tuple(ShardSize(index="a", shard=0, node=node, docs=1, store_bytes=10) for node in ("n1", "n2"))
    used = usage(EsState(cluster="c", taken_at=NOW, shards=shards, sizes=sizes))
    assert [(u.colour, u.size_bytes) for u in used.values()] == [("green", 10), ("yellow", None)]


@pytest.mark.parametrize(
    ("taken", "state", "complete", "description"),
    [
        (12, "SUCCESS", True, "r/s"),
        (10, "SUCCESS", True, NONE),
        (12, "FAILED", True, NONE),
        (12, "FAILED", False, NOT_KNOWN),
    ],
)
def test_a_snapshot_counts_if_it_is_good_and_later_than_the_data(
    taken: int, state: str, complete: bool, description: str
) -> None:
    name = "a-2026.12.10"
    snapshot = Snapshot(name="s", state=state, started_at=day(taken), indices=(name,))
    repository = Repository(name="r", snapshots=(snapshot,), complete=complete)
    cluster = EsState(cluster="c", taken_at=NOW, indices=(Index(name=name),), repositories=(repository,))
    assert (
        date_indices(cluster, [IndexFacts(name=name)], RetentionRequest(patterns=("*",)), {})[0].snapshot == description
    )


def test_the_age_counts_from_a_rollover() -> None:
    facts = IndexFacts(name="a-2026.01.01-000001", rolled_over_at=day(20))
    assert date_indices(EsState(cluster="c", taken_at=NOW), [facts], RetentionRequest(patterns=("*",)), {})[
        0
    ].dated_at == day(20)


def test_six_months_are_not_taken_for_six_minutes() -> None:
    with pytest.raises(UsageError, match="minutes or months"):
        _parse_request(["logs-*"], older_than="6m")
    assert _parse_request(["logs-*"], older_than="1h30m").older_than_s == 5400


@pytest.mark.parametrize("text", ["a-*, b-*", "a-* b-*", "a-*,\nb-*"])
def test_a_space_does_not_undo_an_exclusion(text: str) -> None:
    assert _parse_request(["*"], [text]).names(["a-1", "b-1", "c-1"]) == ["c-1"]


def test_brackets_may_be_a_part_of_a_name() -> None:
    """Logstash makes such names when a field is missing."""
    assert RetentionRequest(patterns=("*",), exclude=("%{[app]}-*",)).names(["%{[app]}-1", "a-1"]) == ["a-1"]
    assert RetentionRequest(patterns=("a-[1]",)).names(["a-[1]", "a-1"]) == ["a-[1]"]
    assert RetentionRequest(patterns=("a-[12]",), exclude=("a-[2]",)).names(["a-1", "a-2"]) == ["a-1"]


def with_aliases(**aliases: list[str]) -> dict[str, Any]:
    return {name: {"settings": {"index": {"uuid": "u"}}, "aliases": some} for name, some in aliases.items()}


def test_an_alias_or_a_data_stream_can_be_excluded() -> None:
    backing = [{"index_name": "in_stream"}, {"index_name": "written"}]
    metadata = {
        "indices": with_aliases(in_stream=[], held=["legal"], other=[]),
        "data_stream": {"data_stream": {"audit": {"indices": backing}}},
    }
    parsed = parse_facts(metadata, {"held": {"aliases": {"legal": {"is_write_index": False}}}})
    indices = [DatedIndex(facts=facts, dated_at=day(1)) for facts in parsed.values()]
    assert selected(indices, older_than_s=1, keep=0, exclude=("audit*", "legal")) == ["other"]


def test_an_alias_that_the_user_may_not_see_may_write() -> None:
    """`GET _alias` leaves out what the user has no right to, without a word."""
    parsed = parse_facts({"indices": with_aliases(a=["w"], b=[])}, {})
    assert [name for name, facts in parsed.items() if facts.written_by] == ["a"]


def test_a_future_dated_index_does_not_count_as_the_newest() -> None:
    wrong = DatedIndex(facts=IndexFacts(name="a-2099"), dated_at=datetime(2099, 1, 1, tzinfo=UTC))
    assert selected([dated_index("a-1", 1), dated_index("a-2", 2), wrong], older_than_s=DAY_S) == ["a-1"]
    assert selected([dated_index("a-1", 1), dated_index("a-2", 2), dated_index("a-25", 26)], older_than_s=DAY_S) == [
        "a-1",
        "a-2",
    ]


def with_snapshot(name: str, taken: int) -> EsState:
    snapshot = Snapshot(name="s", state="SUCCESS", started_at=day(taken), indices=(name,))
    repository = Repository(name="r", snapshots=(snapshot,), complete=True)
    return EsState(cluster="c", taken_at=NOW, indices=(Index(name=name),), repositories=(repository,))


def test_a_snapshot_from_before_the_rollover_does_not_count() -> None:
    facts = IndexFacts(name="a-000007", rolled_over_at=day(20))
    assert (
        date_indices(with_snapshot(facts.name, 12), [facts], RetentionRequest(patterns=("*",)), {})[0].snapshot == NONE
    )


@pytest.mark.parametrize(("taken", "rules"), [(12, []), (10, ["ES_INDEX_NO_SNAPSHOT"])])
def test_the_gate_requires_a_snapshot_as_recent_as_the_plans(taken: int, rules: list[str]) -> None:
    planned = dated_index("a-2026.12.10", 11)
    target = steps.target(steps.DELETE, planned, RetentionRequest(patterns=("*",), only_in_snapshot=True), NOW)
    reasons = steps.index_obstacles(
        with_snapshot(target.name, taken), step_arguments(target, steps.IndexArgs), planned.facts, None
    )
    assert [r.rule for r in reasons] == rules


def test_patterns_that_match_nothing_are_an_error_unless_another_one_matches() -> None:
    there = ["logs-1", ".ds-x-1"]
    assert _parse_request(["logs-*", "lgos-*"], ["logs-1"]).unmatched(there) == ["lgos-*"]
    with pytest.raises(UsageError, match=r"no index matches lgos-\*, \*-x-1"):
        _parse_request(["lgos-*", "*-x-1"]).unmatched(there)
