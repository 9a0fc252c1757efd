"""The offsets of routine loads, and what takes the room on disks."""

from __future__ import annotations

from dataclasses import replace
from pathlib import Path

import pytest

from bdops.checks.model import Severity
from bdops.components.doris.views.subjects import named_work
from tests.field.test_hive_doris_mutual_waits_and_lost_reasons import hint, read
from tests.field.test_reports_hive_doris import result
from tests.support.doris.answers import Cluster, clock

GIB = 2**30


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


def test_a_job_that_is_still_at_the_end_is_called_so(tmp_path: Path) -> None:
    columns = {"Progress": '{"0":"OFFSET_END","1":"OFFSET_END"}', "Lag": '{"0":3,"1":9}'}
    columns["Statistic"] = '{"committedTaskNum":0,"abortedTaskNum":0}'
    state = read(Cluster("3.0", routine_columns=columns), tmp_path)
    assert "is still at OFFSET_END in 2 partitions" in result(state, "DORIS_ROUTINE_LOADS").summary
    assert [work.is_well for work in named_work(state, "clicks")] == [False]


def test_a_cancelled_job_tells_where_a_new_one_must_begin(tmp_path: Path) -> None:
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


def full(release: str = "3.0", **disks: float) -> Cluster:
    cluster = Cluster(release)
    for be in cluster.backends.values():
        be.disks = {"/data/1": 86.0, **disks}
    return cluster


@pytest.mark.parametrize(("release", "size", "told"), [("3.0", 600, True), ("3.0", 1, False), ("1.2", 600, False)])
def test_full_disks_lead_to_a_large_recycle_bin(tmp_path: Path, release: str, size: int, told: bool) -> None:
    cluster = full(release)
    cluster.dropped = [("Database", "old", size + 2), ("Table", "logs", size), ("Partition", "p1", 2)]
    state = read(cluster, tmp_path)
    state = replace(state, backends=tuple(replace(be, data_bytes=500 * GIB) for be in state.backends or ()))
    assert ("the recycle bin holds 602.0 GiB" in hint(state, "DORIS_DISK")) == told
    assert ("the table logs" in hint(state, "DORIS_DISK")) == told
    assert "recycled" not in state.unread


def test_the_advice_for_disks_comes_once_for_all_backends(tmp_path: Path) -> None:
    state = read(full(second=5.0), tmp_path)
    assert hint(state, "DORIS_DISK").count("ADMIN REBALANCE DISK") == 1
    assert '"127.0.0.1:9051", "127.0.0.1:9052"' in hint(state, "DORIS_DISK")
    trashed = replace(state, backends=tuple(replace(be, trash_bytes=GIB) for be in state.backends or ()))
    assert hint(trashed, "DORIS_DISK").count("ADMIN CLEAN TRASH") == 1
    assert "4.0 GiB" in hint(trashed, "DORIS_DISK")
