"""Unusual limits: a table's own write quorum, the flood stage, and the memory limit of an old BE."""

from __future__ import annotations

from dataclasses import replace
from pathlib import Path

import pytest

from bdops.checks.model import Severity
from bdops.components.doris.checks.resources import describe_query
from bdops.components.doris.gates.rules import gate_facts
from bdops.components.doris.state import Query, Repair
from tests.support.doris.answers import Cluster
from tests.support.doris.builders import causes, read, result


@pytest.mark.parametrize(("least", "spare"), [(-1, 1), (1, 1), (2, 1), (3, 0), (5, 0)])
def test_a_table_may_need_more_than_a_majority(tmp_path: Path, least: int, spare: int) -> None:
    budgets = gate_facts(read(Cluster("3.0", min_load_replica_num=least), tmp_path)).budgets
    (loads,) = (budget for budget in budgets if budget.rule == "DORIS_WRITE_MAJORITY")
    assert (loads.spare, "min_load_replica_num" in loads.harm) == (spare, not spare)


@pytest.mark.parametrize("percent", [87.0, 96.0])
def test_a_drain_to_disks_above_the_watermark_is_a_warning(tmp_path: Path, percent: float) -> None:
    cluster = Cluster("3.0")
    for be in cluster.backends.values():
        be.disks = {"/data/1": percent}
    cluster.backends["be4"].draining = True
    state = replace(read(cluster, tmp_path), repairs=(Repair(tablet=1, state="FINISHED"),))
    assert causes(state, "DORIS_DRAIN_STUCK") == ("doris.drain.no_space",)


@pytest.mark.parametrize(("used_gb", "severity"), [(20, Severity.OK), (50, Severity.WARNING)])
def test_an_old_backend_reports_its_limit_on_a_page(tmp_path: Path, used_gb: int, severity: Severity) -> None:
    cluster = Cluster("1.2")
    be = cluster.backends["be1"]
    be.mem_limit, be.memz, be.memory_gb = "80%", "<pre>Mem Limit: 51.20 GB\n", used_gb
    assert result(read(cluster, tmp_path), "DORIS_BE_MEMORY").severity is severity


def test_a_forwarded_statement_has_no_connection_to_kill() -> None:
    assert "connection 0" not in describe_query(Query(id="a-b", connection=0, user="etl", running_s=20_000))
