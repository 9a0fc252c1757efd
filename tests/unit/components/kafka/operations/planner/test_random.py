"""Plans of random small clusters and random requests, by whichever planner makes them: replayed by the checker, and
planned again, which must change nothing."""

from __future__ import annotations

import io
import json
from dataclasses import replace
from pathlib import Path
from typing import Any

import numpy as np
from hypothesis import HealthCheck, given, settings
from hypothesis import strategies as st

from bdops.components.kafka.operations.planner.compact import write_compact
from bdops.components.kafka.operations.planner.plan_file import write_plan
from bdops.components.kafka.operations.planner.propose import propose, validate_request
from bdops.errors import UsageError
from bdops.placement.figures import plan_figures
from bdops.placement.model import Layout, Request, Solution
from tests.support.kafka.layouts import layouts
from tests.support.plan_checker import problems
from tests.support.sampling import examples

BALANCES: list[tuple[Any, ...]] = [(), ("count",), ("leaders",), ("count", "leaders"), ("bytes",), ("bytes", "count")]
BALANCES += [("bytes-in",), ("count", "leaders", "bytes-in"), ("bytes", "count", "leaders", "bytes-in")]


@st.composite
def requests(draw: st.DrawFn, cluster: Layout) -> Request:
    some = st.sets(st.integers(0, len(cluster.nodes) - 1), max_size=2).map(frozenset)
    balance = draw(st.sampled_from(BALANCES))
    return Request(
        balance=balance,
        tolerance={m: draw(st.sampled_from([0.0, 0.1, 0.5])) for m in balance},
        drain=draw(some),
        exclude=draw(some),
        factors=draw(st.dictionaries(st.integers(0, len(cluster.groups) - 1), st.integers(1, 3), max_size=2)),
    )


def checked(cluster: Layout, request: Request, plan: Solution, folder: Path) -> list[str]:
    out = io.BytesIO()
    write_compact(cluster, out)
    write_plan(plan_figures(cluster, validate_request(cluster, request)[0], plan), folder / "plan.json", command="")
    return problems(json.loads(out.getvalue()), json.loads((folder / "plan.json").read_bytes()))


def done(cluster: Layout, plan: Solution) -> Layout:
    """The layout once the plan is carried out and preferred leaders lead."""
    return replace(cluster, copies=plan.copies, leader=plan.copies[:, 0].copy())


@settings(max_examples=examples(120), deadline=None, suppress_health_check=list(HealthCheck))
@given(data=st.data())
def test_a_random_plan_is_valid_and_a_second_plan_is_empty(tmp_path: Path, data: st.DataObject) -> None:
    cluster = data.draw(layouts(most_brokers=7, most_rows=15, dead=True))
    rates = data.draw(st.lists(st.floats(0, 100), min_size=len(cluster), max_size=len(cluster)))
    cluster = replace(cluster, bytes_in=np.array(rates))
    request = data.draw(requests(cluster))
    try:
        plan = propose(cluster, request)
    except UsageError:
        return
    assert checked(cluster, request, plan, tmp_path) == []
    after = done(cluster, plan)
    again = propose(after, request)
    assert np.array_equal(again.copies[:, : after.copies.shape[1]], after.copies)
    assert np.array_equal(propose(cluster, request).copies, plan.copies)
