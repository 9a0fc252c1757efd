"""Tablets that a decommission, a repair or compaction passes over, and metastores that fill up."""

from __future__ import annotations

from dataclasses import replace

import pytest

from bdops.components.doris import state as doris
from bdops.components.doris.component import COMPONENT as DORIS
from bdops.components.hive.component import COMPONENT as HIVE
from bdops.components.hive.state import Compaction, Lock
from tests.field.test_hive_doris_before_an_alarm import HOUR, WELL, ago, first_be
from tests.field.test_hive_doris_neighbours import told
from tests.field.test_reports_hive_doris import result
from tests.support.hive.states import HANGS, HEALTHY, M1, M2, changed

LEAVING = first_be(draining=True, tablets=5)
WRITE_FAILED = "2023-03-02 11:07:50,050 ERROR ({}|65) [EditLog.logEdit():872] Fatal Error : write stream Exception"


def held_by(*backends: int) -> doris.DorisState:
    return replace(LEAVING, spreads=(doris.Spread(table="shop.t", replicas=1, backends=backends),))


def test_a_lock_outlives_an_outage_of_the_metastore() -> None:
    # https://github.com/trinodb/trino/pull/25380
    left = Lock(id=4, table="shop.t", user="trino", acquired_at=ago(2 * HOUR), heard_at=ago(2 * HOUR))
    assert "no heartbeat" in result(replace(HEALTHY, locks=(left,)), "HIVE_LOCKS").summary


def test_a_client_leaks_connections_until_no_metastore_answers() -> None:
    # https://github.com/apache/hudi/issues/19321
    assert "ss -tn" in (result(changed(HEALTHY, M1, M2, **HANGS), "HIVE_METASTORE_DOWN").hint or "")


def test_the_heap_of_a_metastore_is_said_to_be_unread() -> None:
    # https://github.com/cjuexuan/mynote/issues/62
    assert HIVE.causation
    assert "jstat" in HIVE.causation.unseen["hive"]


def test_a_metastore_ends_of_a_leak() -> None:
    # https://github.com/Alluxio/alluxio/issues/14766
    assert "jmap -histo" in told(HIVE, "java.lang.OutOfMemoryError: Java heap space")


def test_compaction_is_not_tried_again_after_two_failures() -> None:
    # https://github.com/apache/hive/pull/1839
    given_up = Compaction(table="shop.t", state="did not initiate", failures=2, kind="major", started_at=ago(200))
    assert "bdops hive compact" in (
        result(replace(HEALTHY, compactions=(given_up,)), "HIVE_COMPACTION_FAILED").hint or ""
    )


def test_tablets_of_a_table_in_use_are_not_blamed_on_the_recycle_bin() -> None:
    # https://github.com/apache/doris/pull/12644
    found = result(held_by(10001, 10002), "DORIS_DRAIN_STUCK")
    assert "shop.t" in found.objects[0].detail
    assert "recycle" not in found.objects[0].detail
    assert "colocation_group" in (found.hint or "")
    assert "DROPP" in (found.hint or "")


@pytest.mark.parametrize("state", [LEAVING, held_by(10002)])
def test_the_recycle_bin_is_not_the_only_answer(state: doris.DorisState) -> None:
    hint = result(state, "DORIS_DRAIN_STUCK").hint or ""
    assert "RECYCLE BIN" in hint
    assert "colocation_group" in hint


def test_colocated_tablets_stay_while_their_balance_is_off() -> None:
    servers = tuple(replace(one, settings={"disable_colocate_balance": "true"}) for one in LEAVING.servers or ())
    assert (
        "disable_colocate_balance" in result(replace(LEAVING, servers=servers), "DORIS_DRAIN_STUCK").objects[0].detail
    )


@pytest.mark.parametrize(("kind", "is_named"), [("VersionIncomplete", True), ("ReplicaMissing", False)])
def test_a_replica_is_left_in_the_state_of_a_move(kind: str, is_named: bool) -> None:
    # https://github.com/apache/doris/issues/6561
    state = replace(WELL, databases=(doris.Database(id=1, name="shop", tablets=320, counts={kind: 1}),))
    assert ("DECOMMISSION" in (result(state, "DORIS_TABLETS_UNHEALTHY").hint or "")) is is_named


def test_a_compaction_that_miscounts_its_rows_leaves_files() -> None:
    # https://github.com/apache/doris/issues/4963
    line = "row_num does not match between cumulative input and output! input_row_num=4, output_row_num=0"
    assert "DORIS_DISK" in told(DORIS, line)
    assert "no harm" in told(DORIS, "failed to init base compaction. res=-808, table=7.1.4-3")


def test_compaction_passes_over_a_tablet_that_it_took_for_failed() -> None:
    # https://github.com/apache/doris/issues/4551
    figures = tuple(replace(one, compaction=dict.fromkeys(one.compaction, 320)) for one in WELL.figures or ())
    hint = result(replace(WELL, figures=figures), "DORIS_COMPACTION").hint or ""
    assert "min_compaction_failure_interval_sec" in hint


@pytest.mark.parametrize(("thread", "is_replay"), [("replayer", True), ("thrift-server-pool-3", False)])
def test_an_fe_writes_to_the_journal_while_it_replays(thread: str, is_replay: bool) -> None:
    # https://github.com/apache/doris/issues/17319
    assert ("same entry" in told(DORIS, WRITE_FAILED.format(thread))) is is_replay
