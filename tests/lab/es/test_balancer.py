"""Elasticsearch's own balancer, without a cluster, is the judge of the threshold from which it leaves a plan alone."""

from __future__ import annotations

from pathlib import Path
from typing import Any

import pytest

from bdops.components.es.facts.stale_settings import THRESHOLD
from bdops.components.es.lab import servers as es
from bdops.components.es.operations.rebalance.goals import Goal
from bdops.components.es.operations.rebalance.plan import plan_rebalance
from bdops.lab.lab import Lab
from tests.support.es.clusters import after, cluster
from tests.support.es.peers import Balancer

pytestmark = [pytest.mark.lab("es"), pytest.mark.thorough, pytest.mark.timeout(900)]
SHAPES: tuple[dict[str, Any], ...] = (
    {"zones": (4, 4, 4)},
    {"zones": (6, 4, 2)},
    {"zones": (5, 5, 5), "replicas": 2},
    {"zones": (8, 8, 8)},
    {"zones": (4, 4, 4), "larger": 0.4},
)


@pytest.mark.parametrize("seed", range(4))
@pytest.mark.parametrize("shape", SHAPES, ids=str)
def test_from_the_reported_threshold_elasticsearch_moves_nothing(
    lab: Lab, tmp_path: Path, shape: dict[str, Any], seed: int
) -> None:
    state = cluster(copies=60 * sum(shape["zones"]), disk_gb=2500, seed=100 + seed, **shape)
    plan = plan_rebalance(state, Goal())
    balancer = Balancer(es.home(lab), tmp_path)
    assert balancer.moves(after(state, plan.moves), {THRESHOLD: f"{plan.alone_from:.2f}"}) == ()
