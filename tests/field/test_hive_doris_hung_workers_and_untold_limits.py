"""Compactions that hold all workers, a limit that is not told, partitions that are not made, and an empty backup."""

from __future__ import annotations

from dataclasses import replace
from pathlib import Path
from typing import Any

import pytest

from bdops.checks.engine import WORTH_A_LOOK
from bdops.checks.model import Severity
from bdops.components.doris.component import COMPONENT as DORIS
from bdops.components.doris.state import DorisState
from bdops.components.hive.advisor.tables.problems import problems
from bdops.components.hive.state import Compaction, HiveState, Process
from tests.field.test_hive_doris_before_an_alarm import HOUR, ago
from tests.field.test_hive_doris_sound_disks_and_other_clients import said
from tests.field.test_reports_hive_doris import result
from tests.support.doris.answers import Cluster
from tests.support.doris.stand_in import served
from tests.support.hive.states import HEALTHY, M1
from tests.unit.components.hive.advisor.tables.test_problems import MIB, table

NOTHING_THERE = "get nothing from remote path: s3://copies/copies/__palo_repository_r/__ss_b1/__ss_content/__db_1"


def read(cluster: Cluster, folder: Path) -> DorisState:
    with served(cluster, folder) as doris:
        return doris.state()


def restoring(error: str, folder: Path) -> str:
    state = read(Cluster("3.0", jobs={"RESTORE": [("DOWNLOADING", HOUR, "")]}), folder)
    jobs = tuple(replace(job, error=error) for job in state.jobs or ())
    return result(replace(state, jobs=jobs), "DORIS_JOBS").summary


def queue_behind(*hours: float) -> HiveState:
    working = (Compaction(table=f"a.mm{n}", state="working", started_at=ago(h * HOUR)) for n, h in enumerate(hours))
    waiting = (Compaction(table=f"a.t{n}", state="initiated", queued_at=ago(36 * HOUR)) for n in range(30))
    return replace(HEALTHY, compactions=(*working, *waiting))


def connected(**fields: Any) -> HiveState:
    return replace(HEALTHY, processes=(Process(name=M1, pid=10, **fields),))


def test_no_partition_is_made_after_an_upgrade(tmp_path: Path) -> None:
    # https://github.com/apache/doris/issues/48989
    error = 'Unexpected exception: Cannot invoke "java.util.List.iterator()" because "this.columnUniqueIds" is null'
    state = read(Cluster("3.0", jobs={"DYNAMIC PARTITION TABLES": [("ERROR", 0, error)]}), tmp_path)
    hint = result(state, "DORIS_JOBS").hint or ""
    assert "newer releases" in hint
    assert "for a job, the master" in hint


def test_the_scheduler_skips_a_table_without_an_error() -> None:
    # https://github.com/apache/doris/issues/66936
    advice = said(DORIS.messages, "Reason: no partition for this tuple. tuple=")
    assert all(words in advice for words in ("without an error", "LastSchedulerTime", "by hand"))
    assert "skip a table without an error" in DORIS.causation.unseen["doris"]


def test_a_restore_finds_no_files_where_it_looks(tmp_path: Path) -> None:
    # https://github.com/apache/doris/issues/6574
    assert "bucket's name twice" in said(DORIS.messages, NOTHING_THERE)
    assert "bucket's name twice" in restoring(NOTHING_THERE, tmp_path)


def test_the_steps_for_an_unknown_error_are_whole_sentences(tmp_path: Path) -> None:
    summary = restoring("odd answer for s3://copies/a", tmp_path)
    assert "an object store. Try" in summary
    assert "`use_path_style`. One of its tasks" in summary


def test_ended_queries_keep_the_memory_of_one_be(tmp_path: Path) -> None:
    # https://github.com/apache/doris/issues/35049
    cluster = Cluster("3.0")
    for name, be in cluster.backends.items():
        be.memory_gb = 56 if name == "be4" else 38
    found = result(read(cluster, tmp_path), "DORIS_BE_MEMORY")
    assert [one.object for one in found.objects] == ["be4/be"]
    assert "fault in Doris itself" in (found.hint or "")


def test_memory_climbs_where_the_limit_is_not_told(tmp_path: Path) -> None:
    # https://github.com/apache/doris/issues/13239
    cluster = Cluster("1.2")
    for be in cluster.backends.values():
        be.memory_gb, be.mem_limit = 56, "90%"
    state = read(cluster, tmp_path)
    found = result(state, "DORIS_BE_MEMORY")
    assert found.severity is Severity.UNKNOWN
    assert "one at a time" in found.summary.partition(WORTH_A_LOOK)[2]
    first, *others = state.memory or ()
    mixed = result(replace(state, memory=(replace(first, limit_bytes=57 << 30), *others)), "DORIS_BE_MEMORY")
    assert mixed.severity is Severity.WARNING
    assert "Memory Summary" in (mixed.hint or "")


def test_a_routine_load_keeps_the_offsets_of_its_old_topic() -> None:
    # https://github.com/apache/doris/pull/38474
    line = "Kafka offset fallback. partition: 0, cache offset: 5 get latest offset: 1, task 1-a, job 16615"
    assert "topic changed" in said(DORIS.messages, line)


def test_many_reducers_leave_small_files() -> None:
    # https://www.besthub.dev/articles/mastering-hive-small-file-management-strategies-to-boost-performance-8d90622c2f0e
    assert [one.rule for one in problems(table(files=156, size_bytes=MIB))] == ["SMALL_FILES"]


@pytest.mark.parametrize(
    ("client", "count"),
    [
        ("10.0.0.3", 920),  # A HiveServer2: https://github.com/apache/hive/pull/1802
        ("10.0.0.9", 1003),  # A client for each table: https://github.com/apache/iceberg/issues/64
    ],
)
def test_one_program_takes_the_threads_of_a_metastore(client: str, count: int) -> None:
    found = result(connected(connections=count, clients={client: count}), "HIVE_SESSIONS")
    assert f"{count} from {client}" in found.summary
    assert "it leaks" in (found.hint or "")


@pytest.mark.parametrize("hours", [(40, 40), (8, 3), (40, 0.1)])
def test_hung_compactions_hold_the_workers(hours: tuple[float, ...]) -> None:
    # https://github.com/apache/hive/pull/1979
    found = result(queue_behind(*hours), "HIVE_COMPACTION_AGE")
    assert "behind a.mm0" in found.summary
    assert all(words in (found.hint or "") for words in ("jstack", "restart", "can-stop"))


def test_a_queue_that_moves_is_not_blamed_on_a_hung_worker() -> None:
    found = result(queue_behind(2, 0.1), "HIVE_COMPACTION_AGE")
    assert "behind" not in found.summary
    assert "jstack" not in (found.hint or "")


def test_a_table_with_one_key_may_get_a_coarser_one() -> None:
    (found,) = problems(table(10_000, size_bytes=MIB))
    assert "the month" in found.remedy


def test_the_queue_and_what_holds_it_are_one_trouble() -> None:
    found = result(queue_behind(40, 40), "HIVE_COMPACTION_AGE")
    assert all("behind a.mm0" in one.detail for one in found.objects)
