"""Clusters, clocks and late jobs with which the wrong index would be deleted."""

from __future__ import annotations

from dataclasses import replace
from datetime import UTC, datetime, timedelta
from typing import Any

import pytest

from bdops.components.es.operations.retention import capacity, dates, steps
from bdops.components.es.operations.retention.selection import RetentionRequest, date_indices, select_indices
from bdops.components.es.operations.retention.usage import IndexFacts
from bdops.components.es.state import Disk, EsState, Index, ShardSize
from bdops.core.step_arguments import step_arguments
from bdops.errors import Refused, StateUnknown
from tests.support.es import states as es

NOW = datetime(2026, 12, 25, 12, tzinfo=UTC)
DAYS = [f"logs-2026.12.{day}" for day in range(20, 26)]
BOTH = ("node1", "node2")
EVERYWHERE = dict.fromkeys(DAYS, BOTH)
TIERED = {name: BOTH[:1] if name in DAYS[:3] else BOTH[1:] for name in DAYS}
FULL = RetentionRequest(patterns=("*",), over_percent=80, foreign_files=True)


def cluster(*used: list[int], size: int = 100, on: dict[str, Any] = EVERYWHERE, **more: Any) -> EsState:
    """Two nodes, each with disks of 1000 of which so much is used. Each copy has this size."""
    state = es.cluster(BOTH, [copy for name, nodes in on.items() for copy in es.copies(name, 0, nodes)], **more)
    servers = tuple(
        replace(
            s, disks=tuple(Disk(path=f"/{n}", total_bytes=1000, available_bytes=1000 - u) for n, u in enumerate(usage))
        )
        for s, usage in zip(state.servers or (), used, strict=True)
    )
    sizes = tuple(ShardSize(index=i, shard=0, node=n, docs=1, store_bytes=size) for i in on for n in on[i])
    return replace(state, servers=servers, sizes=sizes, taken_at=NOW)


def planned(
    request: RetentionRequest, *indices: str | IndexFacts, state: EsState | None = None
) -> dict[str, steps.IndexArgs]:
    state = state or es.cluster()
    state = state if state.sizes else replace(state, taken_at=NOW)
    dated = date_indices(state, [IndexFacts(name=i) if isinstance(i, str) else i for i in indices or DAYS], request, {})
    if request.over_percent:
        request = capacity.size_limit(state, dated, request).limiting(request)
    targets = steps.targets(steps.DELETE, select_indices(dated, request, NOW)[0], request, NOW)
    return {t.name: step_arguments(t, steps.IndexArgs) for t in targets}


def against(args: steps.IndexArgs, facts: IndexFacts, days: int = 0, **more: Any) -> list[str]:
    state = replace(es.cluster(), taken_at=NOW + timedelta(days=days))
    return [r.rule for r in steps.index_obstacles(state, args, facts, None, **more)]


def test_a_disk_that_nodes_share_under_different_names_counts_once() -> None:
    assert list(planned(FULL, state=cluster([890], [891], size=50))) == DAYS[:1]


def test_disks_count_separately_if_their_shards_exceed_one_disk() -> None:
    assert list(planned(FULL, state=cluster([950], [950]))) == DAYS[:2]


def test_files_that_are_not_shards_are_no_reason_to_delete() -> None:
    """The shards take 36 % of each disk, and other files the rest."""
    with pytest.raises(Refused) as refused:
        planned(replace(FULL, foreign_files=False), state=cluster([810], [830], size=60))
    assert refused.value.code == "ES_INDEX_FOREIGN_FILES"


def test_only_the_excess_of_shards_is_deleted_beside_foreign_files() -> None:
    state, by_default = cluster([990], [990], size=140), replace(FULL, foreign_files=False)
    assert (list(planned(by_default, state=state)), list(planned(FULL, state=state))) == (DAYS[:1], DAYS[:2])
    assert all(step.shards_only for step in planned(by_default, state=state).values())


def test_each_empty_data_path_counts() -> None:
    state = cluster([700, 700, 700], [990])
    assert planned(FULL, state=state) == {}


def test_a_copy_that_moves_does_not_fill_the_disks_twice() -> None:
    state = cluster([800], [880], on={**EVERYWHERE, "other": BOTH[:1]})
    *rest, other = state.shards or ()
    assert planned(FULL, state=replace(state, shards=(*rest, replace(other, state="RELOCATING")))) == {}


@pytest.mark.parametrize(
    "tiers",
    [
        {"roles": {"node1": ["data_cold"], "node2": ["data_hot", "master"]}},
        {
            "indices": [
                Index(name=i, allocation={"index.routing.allocation.require.box": nodes[0]})
                for i, nodes in TIERED.items()
            ]
        },
    ],
)
def test_cold_indices_are_not_deleted_for_a_full_hot_tier(tiers: dict[str, Any]) -> None:
    with pytest.raises(Refused, match="tiers"):
        planned(FULL, state=cluster([700], [990], on=TIERED, **tiers))


def test_an_index_that_uses_no_disk_space_is_not_deleted_for_space() -> None:
    state = cluster([850], [850])
    sizes = tuple(replace(s, store_bytes=0) if s.index == DAYS[0] else s for s in state.sizes or ())
    assert list(planned(FULL, state=replace(state, sizes=sizes))) == DAYS[1:2]


def test_only_deletions_for_space_recheck_the_disks_and_they_run_oldest_first() -> None:
    plan = planned(replace(FULL, older_than_s=4 * 86400), state=cluster([999], [980], size=80))
    assert [(a.on_nodes, a.after) for a in plan.values()] == [((), None), (BOTH, None), (BOTH, DAYS[1])]


@pytest.mark.parametrize(
    ("used", "full"), [([790], False), ([900, 850, 790], False), ([900, 850, 850], True), ([900, 901], True)]
)
def test_space_that_is_just_being_freed_is_waited_for(used: list[int], full: bool) -> None:
    states = (cluster([u], [u]) for u in used)
    assert capacity.stays_over(lambda: next(states), BOTH, 80, lambda seconds: None) is full


def test_nothing_is_deleted_while_disk_usage_keeps_changing() -> None:
    states = (cluster([u], [u]) for u in range(999, 800, -1))
    with pytest.raises(StateUnknown, match="still being freed"):
        capacity.stays_over(lambda: next(states), BOTH, 80, lambda seconds: None)


AHEAD = RetentionRequest(patterns=("*",), ahead_s=2 * 86400)


@pytest.mark.parametrize("days", [-400, -1, 1])
def test_a_clock_that_differs_from_the_clusters_is_refused(days: int) -> None:
    dates.require_same_time(NOW + timedelta(minutes=5), NOW)
    with pytest.raises(Refused, match="clock"):
        dates.require_same_time(NOW + timedelta(days=days), NOW)


def test_an_index_created_on_its_date_is_not_future_dated_after_clocks_go_back() -> None:
    made = IndexFacts(name="logs-2027.03.01", created_at=datetime(2027, 3, 1, tzinfo=UTC))
    assert planned(AHEAD, DAYS[-1], made) == {}


def test_the_index_of_today_under_a_wrong_name_stays() -> None:
    """Java's `YYYY` is the year of the week: the last days of December get the next year."""
    assert planned(AHEAD, DAYS[-2], "logs-2027.12.25") == {}


def test_a_late_job_leaves_an_index_whose_day_has_come() -> None:
    ((name, args),) = planned(AHEAD, DAYS[-1], "logs-2026.12.29").items()
    assert [against(args, IndexFacts(name=name), days) for days in (0, 4)] == [[], ["ES_INDEX_CHOICE"]]


OLD = "log-2020.01.01"
BY_ALIAS = RetentionRequest(patterns=("*",), older_than_s=86400, age_by="alias", keep=0)


def test_an_old_alias_does_not_make_the_index_of_today_old() -> None:
    assert planned(BY_ALIAS, IndexFacts(name=DAYS[-1], known_as=(OLD,))) == {}


@pytest.mark.parametrize("retention", [BY_ALIAS, replace(BY_ALIAS, age_by="name", aliases=("log-*",))])
def test_an_index_that_was_chosen_by_its_aliases_stays_when_they_change(retention: RetentionRequest) -> None:
    facts = IndexFacts(name=DAYS[0], known_as=(OLD,))
    (args,) = planned(retention, facts).values()
    assert against(args, facts) == []
    for aliases in ((), (OLD, "log-2026.12.25")):
        assert against(args, replace(facts, known_as=aliases)) == ["ES_INDEX_CHOICE"]


def test_the_last_index_of_an_alias_stays_when_it_has_been_written_to() -> None:
    both = [IndexFacts(name=name, known_as=("in",)) for name in DAYS[:2]]
    args = planned(replace(BY_ALIAS, age_by="name"), *both, state=cluster([1], [1]))[DAYS[1]]
    alone = replace(both[1], written_by="the alias in", alone_in=("in",))
    assert against(args, alone) == ["ES_INDEX_PROTECTED"], "its documents are not told"
    assert [against(args, alone, documents=n) for n in (1, 2)] == [[], ["ES_INDEX_PROTECTED"]]
    assert against(args, replace(alone, open=False)) == []


def test_week_one_of_january_may_be_written_again_in_december() -> None:
    request = RetentionRequest(patterns=("*",), older_than_s=86400, date_format="%G.%V", keep=0)
    assert planned(request, IndexFacts(name="w-2026.01", created_at=datetime(2026, 1, 1, tzinfo=UTC))) == {}
