"""The report of a plan: what it starts with, what needs -v, and how it shows unknown sizes."""

from __future__ import annotations

import pytest

from bdops.components.kafka.operations.planner.propose import propose, validate_request
from bdops.components.kafka.operations.planner.report import plan_report
from bdops.core.report import Report
from bdops.placement.figures import plan_figures
from bdops.placement.model import Request
from tests.support.kafka.layouts import layout

DRAIN = Request(drain=frozenset({0}))


def report(request: Request, size_bytes: int = 1000, *, verbose: bool = False) -> Report:
    cluster = layout({"t": [[1, 2], [2, 3]]}, sizes={"t": [size_bytes] * 2})
    figures = plan_figures(cluster, validate_request(cluster, request)[0], propose(cluster, request))
    return plan_report(figures, rate_bytes_per_s=100, verbose=verbose)


def visible_facts(report: Report) -> list[str]:
    return [name for name in report.facts if not name.startswith("_")]


def test_a_plan_starts_with_its_changes_risks_and_time() -> None:
    drain = report(DRAIN)
    assert visible_facts(drain)[:4] == ["to move", "leaders to change", "at risk", "time"]
    assert drain.facts["_expected_s"] == 10


def test_solver_details_need_verbose() -> None:
    details = {"proven bound", "above the bound", "planned by"}
    assert details.isdisjoint(visible_facts(report(DRAIN)))
    assert details <= set(visible_facts(report(DRAIN, verbose=True)))


def test_replicas_dropped_by_a_lower_factor_are_at_risk() -> None:
    assert report(Request(factors={0: 1})).facts["at risk"].startswith("2 replicas")


@pytest.mark.parametrize("placeholder", [0, 1])
def test_unknown_sizes_are_not_shown_as_bytes(placeholder: int) -> None:
    drain = report(DRAIN, placeholder)
    assert drain.facts["to move"] == "1 replica, size unknown"
    assert drain.facts["_expected_s"] is None
    assert not [column for table in drain.tables for column in table.columns if column.unit == "bytes"]
