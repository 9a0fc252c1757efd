"""Backups with files that do not fit, journal entries that cannot be read, and loads at a BE that knows no master."""

from __future__ import annotations

from dataclasses import replace
from datetime import timedelta

import pytest

from bdops.components.doris import state as doris
from bdops.components.doris.component import COMPONENT as DORIS
from bdops.components.hive.component import COMPONENT as HIVE
from bdops.components.hive.state import Lock, Query, Session
from tests.field import test_hive_doris_waits_and_leftovers as waits
from tests.field.test_hive_doris_before_an_alarm import HOUR, WELL, ago, looks
from tests.field.test_hive_doris_sound_disks_and_other_clients import said
from tests.field.test_reports_hive_doris import result
from tests.support.hive.states import HEALTHY, S4, changed

OF_NOTHING = "d41d8cd98f00b204e9800998ecf8427e"
UNREADABLE = (
    "2021-04-27 20:05:02,233 ERROR (replayer|80) [BDBJournalCursor.next():117] "
    "fail to read journal entity key=34, will exit\n"
    "java.io.EOFException: null\n"
    "\tat org.apache.doris.journal.JournalEntity.readFields(JournalEntity.java:525)"
)


def downloaded(md5: str) -> str:
    return f"[19: invalid md5 of downloaded file: /d/snapshot/1/2/3/0_68.dat, expected: {'4a' * 16}, get: {md5}]"


def test_a_change_of_a_column_walks_the_partitions() -> None:
    # https://blog.csdn.net/boyu_tung/article/details/53054076
    query = Query(id="q", state="RUNNING", user="etl", sql="ALTER TABLE t CHANGE COLUMN a a int", elapsed_s=900)
    assert "each partition" in looks(changed(HEALTHY, S4, queries=(query,)))


def test_the_local_task_of_a_map_join_holds_up_the_others() -> None:
    # https://blog.csdn.net/m0_37956758/article/details/127025060
    holder = waits.thread("job", "RUNNABLE", "org.a.MapredLocalTask.execute", lock="- locked <0x1> (a org.a.T)")
    assert "holds it, in MapredLocalTask" in waits.said(holder + waits.BLOCKED * 30, HIVE.messages)


def test_an_interrupted_writer_leaves_its_lock() -> None:
    # https://github.com/apache/iceberg/issues/3336
    left = Lock(id=1, table="db.ice", user="spark", host="sts1", acquired_at=ago(HOUR), heard_at=ago(HOUR))
    assert "no heartbeat" in result(replace(HEALTHY, locks=(left,)), "HIVE_LOCKS").summary


def test_a_client_leaves_a_session_for_each_cursor() -> None:
    # https://github.com/cloudera/impyla/pull/218
    left = tuple(Session(id=f"s{n}", user="py", operations=0, age_s=2 * HOUR, idle_s=2 * HOUR) for n in range(200))
    assert "200 sessions idle" in looks(changed(HEALTHY, S4, sessions=left))


def test_kafka_has_deleted_what_a_routine_load_lags_behind() -> None:
    # https://github.com/apache/doris/issues/1757
    assert "Kafka has deleted" in said(DORIS.messages, "kafka consume failed: b2-8a, msg: Broker: Offset out of range")


def test_a_restore_finds_an_empty_file_in_its_backup() -> None:
    # https://github.com/apache/doris/issues/4033
    at = WELL.taken_at - timedelta(minutes=10)
    error = downloaded(OF_NOTHING)
    job = doris.Job(kind="restore", database="shop", name="t", state="CANCELLED", began_at=at, ended_at=at, error=error)
    for advice in (said(DORIS.messages, error), result(replace(WELL, jobs=(job,)), "DORIS_JOBS").hint or ""):
        assert "empty" in advice
        assert "new backup" in advice
        assert "replication_num" in advice


def test_a_file_with_another_checksum_is_not_called_empty() -> None:
    advice = said(DORIS.messages, downloaded("5b" * 16))
    assert "new backup" in advice
    assert "empty" not in advice


def test_a_reboot_damages_the_metadata_of_a_disk() -> None:
    # https://github.com/apache/doris/issues/14721
    line = "rocks db open failed, reason:Corruption: Sst file size mismatch: /d/meta/009105.sst"
    assert "replicas elsewhere" in said(DORIS.messages, line)


def test_a_frontend_cannot_read_what_its_release_wrote() -> None:
    # https://github.com/apache/doris/issues/5729
    advice = said(DORIS.messages, UNREADABLE)
    assert "restart no FE that still serves" in advice
    assert "release that mends" in advice


def test_an_entry_of_a_newer_release_keeps_its_own_advice() -> None:
    text = UNREADABLE.replace("EOFException: null", "IOException: UNKNOWN Operation Type 999")
    assert "written by a release" in said(DORIS.messages, text).splitlines()[0]


@pytest.mark.parametrize(
    "line",
    [
        "Couldn't open transport for :0 (Could not resolve host for client socket.)",
        '"Message": "[E-240]Have not get FE Master heartbeat yet"',
        "W0101 10:00:00.1 7 stream_load.cpp:1] load failed, errmsg=Have not get FE Master heartbeat yet",
    ],
)
def test_a_load_reaches_a_backend_before_the_master_does(line: str) -> None:
    # https://github.com/apache/doris/pull/13518
    advice = said(DORIS.messages, line)
    assert "just started" in advice
    assert "getent" not in advice


@pytest.mark.parametrize(
    "line",
    [
        "Couldn't open transport for fe1:9020 (Could not resolve host for client socket.)",
        "W0101 10:00:00.1 7 olap_server.cpp:710] Have not get FE Master heartbeat yet",
    ],
)
def test_a_named_master_or_a_usual_start_is_no_early_load(line: str) -> None:
    assert "just started" not in said(DORIS.messages, line)


def test_a_backend_cannot_resolve_the_name_of_its_master() -> None:
    line = "Couldn't open transport for fe1:9020 (Could not resolve host for client socket.)"
    assert "getent hosts" in said(DORIS.messages, line)


def test_a_restore_that_failed_is_not_called_harmless() -> None:
    at = WELL.taken_at - timedelta(minutes=10)
    job = doris.Job(kind="restore", database="shop", name="t", state="CANCELLED", ended_at=at, error="odd")
    assert "may have left the table damaged" in (result(replace(WELL, jobs=(job,)), "DORIS_JOBS").hint or "")
