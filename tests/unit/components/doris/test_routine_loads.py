"""The lag and offsets of routine loads."""

from __future__ import annotations

from pathlib import Path

import pytest

from bdops.checks.model import Severity
from bdops.components.doris.views.subjects import named_work
from tests.support.doris.answers import Cluster, clock
from tests.support.doris.builders import causes, hint, read, result


@pytest.mark.parametrize(
    ("progress", "lag", "behind"),
    [
        ('{"0":"41","1":"7"}', '{"0":5,"1":2}', 7),
        ('{"0":"41","1":"OFFSET_END"}', '{"0":5,"1":900000001}', 5),
        ('{"0":"OFFSET_END"}', '{"0":900000001}', None),
        ('{"0":"41"}', '{"0":-1}', None),
        ('{"0":"41"}', '{"0":0}', 0),
        ('{"0":"OFFSET_BEGINNING"}', '{"0":2}', 0),
    ],
)
def test_a_lag_counts_only_where_doris_knows_it(tmp_path: Path, progress: str, lag: str, behind: int | None) -> None:
    state = read(Cluster("3.0", routine_columns={"Progress": progress, "Lag": lag}), tmp_path)
    assert [job.lag for job in state.routine_loads or ()] == [behind]
    assert result(state, "DORIS_ROUTINE_LOADS").severity is Severity.OK


def test_a_job_that_is_still_at_the_end_gets_a_notice(tmp_path: Path) -> None:
    columns = {"Progress": '{"0":"OFFSET_END","1":"OFFSET_END"}', "Lag": '{"0":3,"1":9}'}
    columns["Statistic"] = '{"committedTaskNum":0,"abortedTaskNum":0}'
    state = read(Cluster("3.0", routine_columns=columns), tmp_path)
    assert causes(state, "DORIS_ROUTINE_LOADS") == ("doris.routine_load.read_nothing",)
    assert [work.is_well for work in named_work(state, "clicks")] == [False]


def test_a_cancelled_job_names_the_offsets_for_its_replacement(tmp_path: Path) -> None:
    columns = {"Progress": '{"10":"OFFSET_ZERO","0":"41","2":"OFFSET_BEGINNING"}', "EndTime": clock(60)}
    state = read(Cluster("3.0", routine_loads=[("CANCELLED", "table not found")], routine_columns=columns), tmp_path)
    begin = '"kafka_partitions" = "0,2,10", "kafka_offsets" = "42,OFFSET_BEGINNING,0"'
    assert begin in hint(state, "DORIS_ROUTINE_LOADS")
    assert "only the partitions that it names" in hint(state, "DORIS_ROUTINE_LOADS")
    assert begin in named_work(state, "clicks")[0].said


def test_no_offsets_are_given_that_would_skip_records(tmp_path: Path) -> None:
    """OFFSET_END of a new job is later than that of the old one."""
    columns = {"Progress": '{"0":"41","1":"OFFSET_END"}', "EndTime": clock(60)}
    state = read(Cluster("3.0", routine_loads=[("CANCELLED", "table not found")], routine_columns=columns), tmp_path)
    assert '"kafka_offsets"' not in hint(state, "DORIS_ROUTINE_LOADS")
