"""Rights that swell the metastore, disks of one medium that fill, and loads that fail without a reason.

Figures and error texts that a report does not give are made up to fit it.
"""

from __future__ import annotations

from dataclasses import replace
from datetime import timedelta

import pytest

from bdops.checks.model import Severity
from bdops.components.doris import state as doris
from bdops.components.doris.component import COMPONENT as DORIS
from bdops.components.hive.collect.collector import COUNTED
from bdops.components.hive.component import COMPONENT as HIVE
from bdops.components.hive.state import DatabaseLoad, Lock
from bdops.logs.matcher import LogRules, explain
from tests.field.test_hive_doris_before_an_alarm import WELL, looks, with_rows
from tests.field.test_hive_doris_last_replicas_and_long_listings import LISTING, busy_with
from tests.field.test_reports_hive_doris import result
from tests.support.hive.queries import BAD
from tests.support.hive.recorded import Recorded, load, printed
from tests.support.hive.states import HEALTHY, M1, M2, changed

SWITCH = "`hive.privilege.synchronizer`"
SWOLLEN = with_rows(TBL_COL_PRIVS=300_000_000, PART_COL_STATS=21_000_000)
ANSWER = 'ERROR app <<< {{\n    "TxnId": 5,\n    "Status": "{}",\n    "Message": "{}",\n    "LoadBytes": 9\n}}'


def advice(known: LogRules | None, log: str) -> str:
    assert known
    return "\n".join(trouble.advice for trouble, _, _ in explain(log.splitlines(), known))


def for_disks(*disks: tuple[str, int]) -> str:
    every = tuple(
        doris.Disk(backend=be.id, path=path, used_percent=used) for be in WELL.backends or () for path, used in disks
    )
    return result(replace(WELL, disks=every), "DORIS_DISK").hint or ""


@pytest.mark.parametrize("busy", [None, busy_with(LISTING).database_load])
def test_a_slow_metastore_names_its_swollen_tables(busy: DatabaseLoad | None) -> None:
    # http://zijiebao.com/jishu/881272.html
    slow = changed(replace(SWOLLEN, database_load=busy), M1, M2, canary_ms=8000)
    hint = result(slow, "HIVE_METASTORE_SLOW").hint or ""
    assert "TBL_COL_PRIVS has about 300,000,000 rows" in hint
    assert "PART_COL_STATS has about 21,000,000 rows" in hint
    assert SWITCH in hint


@pytest.mark.parametrize("table", ["TBL_COL_PRIVS", "TBL_PRIVS"])
def test_many_rights_are_counted_and_are_no_alarm(table: str) -> None:
    assert table.lower() in COUNTED
    assert SWITCH in looks(with_rows(**{table: 30_000_000}))


def test_a_lost_call_of_the_synchronizer_leads_to_the_metastore() -> None:
    # https://taaewoo.tistory.com/65
    line = "WARN [PrivilegeSynchonizer]: MetaStoreClient lost connection. Attempting to reconnect. refresh_privileges"
    assert "metastore's log" in advice(HIVE.messages, line)


def test_too_many_partitions_for_one_task() -> None:
    # https://sungwookkang.com/tag/Big%20Data
    line = "[Error 20004]: Fatal error occurred when node tried to create too many dynamic partitions"
    assert ".pernode" in advice(HIVE.messages, line)


def test_a_lock_that_has_expired_and_stays() -> None:
    # https://github.com/apache/iceberg/pull/12392
    then = HEALTHY.taken_at - timedelta(hours=3)
    held = Lock(id=7, table="shop.t", user="flink", host="tm1", waits=False, acquired_at=then, heard_at=then)
    assert "no heartbeat for 3 h" in result(replace(HEALTHY, locks=(held,)), "HIVE_LOCKS").summary


def test_a_query_over_thousands_of_partitions() -> None:
    # https://blog.pythian.com/partitions-hive-table/
    assert "10,080 partitions" in printed(Recorded(load()), BAD["MANY_PARTITIONS"], "shop")


def test_tablets_whose_only_backend_is_down() -> None:
    # https://github.com/apache/doris/issues/13075
    first, *others = WELL.backends or ()
    lost = doris.Database(id=1, name="shop", tablets=320, counts={"Unrecoverable": 40})
    state = replace(WELL, backends=(replace(first, alive=False), *others), databases=(lost,))
    found = result(state, "DORIS_TABLETS_UNHEALTHY")
    assert found.severity is Severity.CRITICAL
    assert f"down: {first.name}" in str(found)


def test_a_load_that_one_backend_cannot_publish() -> None:
    # https://github.com/apache/doris/issues/61916
    then = WELL.taken_at - timedelta(minutes=32)
    commit = doris.Commit(database="shop", transaction=70, label="l", committed_at=then, waiting=1)
    assert "PUBLISH_VERSION" in (result(replace(WELL, commits=(commit,)), "DORIS_LOADS_STUCK").hint or "")


def test_hot_partitions_without_an_ssd() -> None:
    # https://github.com/apache/doris/pull/20996
    line = "errCode = 2, detailMessage = Failed to find 3 backends for policy: medium: default_cluster|SSD"
    assert "`storage_medium`" in advice(DORIS.messages, line)


@pytest.mark.parametrize(
    ("full", "empty", "medium"),
    [
        ("/1/doris.SSD", "/2/doris.HDD", "SSD"),  # https://github.com/apache/doris/issues/9159
        ("/1/doris.ssd", "/2/doris", "SSD"),
        ("/1/doris.HDD", "/2/doris.SSD", "HDD"),
    ],
)
def test_room_on_another_medium_leads_to_the_partitions(full: str, empty: str, medium: str) -> None:
    hint = for_disks((full, 91), (empty, 20))
    assert f"the full disks are {medium}" in hint
    assert "`SHOW PARTITIONS" in hint
    assert "REBALANCE" not in hint


def test_room_on_the_same_medium_leads_to_the_balance() -> None:
    assert "REBALANCE" in for_disks(("/1/d.SSD", 91), ("/2/d.SSD", 20), ("/3/d.HDD", 20))


def test_paths_that_tell_no_medium_leave_it_open() -> None:
    hint = for_disks(("/1", 91), ("/2", 20))
    assert "REBALANCE" in hint
    assert "`SHOW PARTITIONS" in hint


@pytest.mark.parametrize(
    "message",
    [
        "already stopped, skip waiting for close. cancelled/!eos: : 1/0",  # https://github.com/apache/doris/issues/5334
        "already stopped, can't add_row. cancelled/eos: : 1/0",
        "already stopped, can't add row. cancelled/eos: : 1/0",
    ],
)
def test_a_load_that_was_stopped_leads_to_the_first_error(message: str) -> None:
    assert "first error" in advice(DORIS.messages, ANSWER.format("Fail", message))


def test_any_answer_of_a_failed_stream_load_leads_to_its_label() -> None:
    assert "its label in be.INFO" in advice(DORIS.messages, ANSWER.format("Fail", "some new words"))
    assert advice(DORIS.messages, ANSWER.format("Success", "OK")) == ""
