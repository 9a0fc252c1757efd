"""Retention by alias, date format and disk usage, from reported incidents."""

from __future__ import annotations

from dataclasses import replace
from datetime import UTC, datetime, timedelta
from typing import Any

import pytest

from bdops.components.es.commands.indices import _parse_request
from bdops.components.es.operations.retention import steps
from bdops.components.es.operations.retention.capacity import size_limit
from bdops.components.es.operations.retention.dates import end_of_period, start_of_period
from bdops.components.es.operations.retention.selection import DatedIndex, date_indices, select_indices
from bdops.components.es.operations.retention.usage import IndexFacts, parse_facts
from bdops.components.es.state import Disk, EsState, ShardSize
from bdops.core.step_arguments import step_arguments
from bdops.errors import Refused, StateUnknown, UsageError
from tests.support.es import states as es

OLD, TODAY = "log-2026.05.06", "log-2026.12.25"

ALIASES = {"a1": [OLD], "b1": [OLD], "c1": [OLD, TODAY], "a2": [TODAY], "b2": [TODAY], "a0": []}

NOW, GB = datetime(2026, 12, 25, 12, tzinfo=UTC), 10**9


def with_aliases(aliases: dict[str, list[str]], **how: bool) -> dict[str, IndexFacts]:
    indices = {n: {"settings": {"index": {"uuid": n}}, "aliases": some} for n, some in aliases.items()}
    return parse_facts({"indices": indices}, {n: {"aliases": dict.fromkeys(some, how)} for n, some in aliases.items()})


def selected_by_alias(indices: dict[str, list[str]], **more: Any) -> list[DatedIndex]:
    request = _parse_request(["*"], older_than="30d", age_by="alias", keep=0, **more)
    return select_indices(date_indices(es.cluster(), with_aliases(indices).values(), request, {}), request, NOW)[0]


def test_indices_are_dated_by_their_alias() -> None:
    """https://github.com/elastic/curator/issues/1051"""
    assert [index.facts.name for index in selected_by_alias(ALIASES)] == ["a1", "b1"]
    others = {**ALIASES, "x1": ["audit-2026.01.01"], "y1": ["audit-2026.01.01"]}
    assert [index.facts.name for index in selected_by_alias(others, aliases=("log-*",))] == ["a1", "b1"]
    with pytest.raises(UsageError) as error:
        _parse_request(["log-*"]).unmatched(ALIASES)
    assert "--alias" in (error.value.hint or "")


def test_the_job_may_delete_the_last_index_of_an_alias_that_it_has_emptied() -> None:
    selected = selected_by_alias({"a1": [OLD], "b1": [OLD]})
    first, last = (
        step_arguments(t, steps.IndexArgs) for t in steps.targets(steps.DELETE, selected, _parse_request(["*"]), NOW)
    )

    def refused(args: steps.IndexArgs, *aliases: str, **how: bool) -> bool:
        facts = with_aliases({args.index: list(aliases)}, **how)[args.index]
        return bool(list(steps.index_obstacles(es.cluster(), replace(args, documents=5), facts, None, 5)))

    assert not refused(last, OLD)
    assert refused(first, OLD), "somebody else has left it alone"
    assert refused(last, OLD, "new")
    assert refused(last, OLD, is_write_index=True)


@pytest.mark.parametrize("form", [None, "%Y.%m.%d"])
def test_a_digit_before_the_date_does_not_make_an_index_old(form: str | None) -> None:
    """https://github.com/elastic/curator/issues/1417"""
    names = [f"security.ec2.{day}" for day in ("2018.06.23", "2019.06.10", "2019.06.11", "2019.06.23", "2019.06.25")]
    request = _parse_request(["security*"], older_than="14d", date_format=form)
    indices = date_indices(es.cluster(), [IndexFacts(name=name) for name in names], request, {})
    selected, _ = select_indices(indices, request, datetime(2019, 6, 25, 0, 4, tzinfo=UTC))
    assert [index.facts.name for index in selected] == names[:2]


DAYS = [f"logs-2026.12.{day}" for day in range(20, 26)]


def with_disks(used_gb: int) -> EsState:
    """Two nodes of 100 GB have 10 GB of each day each. A third is full of something else."""
    both = ("node1", "node2")
    state = es.cluster(shards=[copy for name in DAYS for copy in es.copies(name, 0, both)])
    used = {"node1": used_gb, "node2": used_gb, "node3": 99}
    servers = tuple(
        replace(s, disks=(Disk(path="/d", total_bytes=100 * GB, available_bytes=(100 - used[s.name]) * GB),))
        for s in state.servers or ()
    )
    sizes = tuple(ShardSize(index=i, shard=0, node=n, docs=1, store_bytes=10 * GB) for i in DAYS for n in both)
    return replace(state, servers=servers, sizes=sizes)


def selected_over(state: EsState, over: str, **more: Any) -> list[str]:
    request = _parse_request(["logs-*"], over=over, foreign_files=True, **more)
    indices = date_indices(state, [IndexFacts(name=name) for name in DAYS], request, {})
    request = replace(request, over_bytes=size_limit(state, indices, request).fits_bytes)
    return [index.facts.name for index in select_indices(indices, request, NOW)[0]]


def test_nothing_is_deleted_if_other_data_fills_the_disks_or_their_usage_is_unknown() -> None:
    with pytest.raises(Refused, match="even without"):
        selected_over(with_disks(95), "30%")
    state = with_disks(95)
    first, *others = state.servers or ()
    with pytest.raises(StateUnknown, match="node1"):
        selected_over(replace(state, servers=(replace(first, disks=None), *others)), "80%")
    with pytest.raises(StateUnknown, match=DAYS[0]):
        selected_over(replace(state, sizes=(state.sizes or ())[1:]), "80%")
    for no_limit in ("0%", "100%", "nan%"):
        with pytest.raises(UsageError):
            _parse_request(["logs-*"], over=no_limit)


@pytest.mark.parametrize(
    "options",
    [
        {"ahead": "2h"},
        {"ahead": "2d", "age_by": "newest"},
        {"ahead": "2d", "date_format": "%G.%V"},
        {"ahead": "2d", "older_than": "30d"},
        {"partly": True, "over": "80%"},
        {"partly": True, "over": "2TB", "min_age": "30d"},
    ],
)
def test_options_that_could_delete_todays_indices_are_refused(options: dict[str, Any]) -> None:
    with pytest.raises(UsageError, match=r"--ahead|--partly"):
        _parse_request(["*"], **options)


@pytest.mark.parametrize(
    ("name", "form", "day"),
    [
        ("l-2026.032", "%Y.%j", "02-01"),
        ("l-2026359", "%Y%j", "12-25"),
        ("l-2026.02.32", "%Y.%m.%j", "02-01"),
        ("l-2026.12.25", "%Y.%j", None),
        ("l-2026.12.25", "%Y.%m.%j", None),
    ],
)
def test_a_day_of_the_month_is_not_taken_for_one_of_the_year(name: str, form: str, day: str | None) -> None:
    start = start_of_period(name, form)
    assert (start and f"{start:%m-%d}") == day
    assert end_of_period(name, form) == (start and start + timedelta(days=1))
