"""Pools and queues that fill up, and what it costs to make room."""

from __future__ import annotations

from dataclasses import replace
from typing import Any

import pytest

from bdops.components.doris import state as doris
from bdops.components.hive.component import COMPONENT as HIVE
from bdops.components.hive.state import Lock, Metrics, Session
from tests.field.test_hive_doris_before_an_alarm import WELL, ago, first_be, looks, running
from tests.field.test_hive_doris_neighbours import told
from tests.field.test_reports_hive_doris import result
from tests.support.hive.states import HEALTHY, S4, changed

# https://support.huaweicloud.com/intl/en-us/usermanual-mrs/ has the pages that are named ALM-... below.


def master(**fields: Any) -> doris.DorisState:
    return replace(WELL, figures=tuple(replace(f, **fields) if f.is_master else f for f in WELL.figures or ()))


def test_statements_wait_for_a_thread() -> None:
    # ALM-16003.html
    assert "hive.server2.async.exec.threads" in looks(running(15, "PENDING", 120))


def test_the_connections_of_a_metastore_are_said_to_be_unread() -> None:
    # ALM-16051.html
    assert HIVE.causation
    assert "ss -tn" in HIVE.causation.unseen["hive"]


def test_a_restart_of_a_client_that_holds_the_threads_has_its_cost() -> None:
    # ALM-16000.html
    sessions = tuple(Session(id=f"s{n}", user="bi", address="10.0.0.1") for n in range(28))
    state = changed(HEALTHY, S4, sessions=sessions, metrics=Metrics(connections=28, open_sessions=28))
    assert "temporary tables" in (result(state, "HIVE_SESSIONS").hint or "")


def test_the_schema_is_made_at_each_start() -> None:
    # https://github.com/arempter/hive-metastore-docker/issues/11
    assert "Drop no table" in told(HIVE, "Error: Table 'CTLGS' already exists (state=42S01,code=1050)")


def test_a_long_read_holds_up_a_rename() -> None:
    # https://blog.51cto.com/u_13424/7412905
    reader = Lock(id=1, table="shop.t", user="bi", only_reads=True, acquired_at=ago(2400), heard_at=ago(10))
    rename = Lock(id=2, table="shop.t", user="etl", waits=True, blocked_by=1, heard_at=ago(10))
    found = result(replace(HEALTHY, locks=(reader, rename)), "HIVE_LOCKS")
    assert "lock 1 of bi, held" in found.objects[0].detail
    assert "half done" in (found.hint or "").splitlines()[0]


def test_a_master_has_no_heap_for_an_image() -> None:
    # ALM-50209.html
    state = master(old_heap=77, old_heap_max=100, images_written=0, failed={"image_write": 30})
    assert "77 %" in (result(state, "DORIS_FE_IMAGE").hint or "")


def test_reports_of_a_few_backends_pile_up() -> None:
    # ALM-50211.html
    said = looks(master(reports_waiting=14))
    assert "14 reports" in said
    assert "fe.gc.log" in said


@pytest.mark.parametrize(("backends", "waiting", "is_named"), [(4, 10, False), (40, 14, False), (40, 20, True)])
def test_many_backends_may_report_at_once(backends: int, waiting: int, is_named: bool) -> None:
    first = (WELL.backends or ())[0]
    more = tuple(replace(first, id=n, address=f"more{n}:9050", instance=None) for n in range(backends - 4))
    state = replace(master(reports_waiting=waiting), backends=(*(WELL.backends or ()), *more))
    assert ("reports of BEs" in result(state, "DORIS_BE_DOWN").summary) is is_named


def test_one_of_three_backends_cannot_leave() -> None:
    # http://zijiebao.com/jishu/783854.html, and DECOMMISSION BACKEND in the manual of Doris
    stuck = doris.Repair(tablet=5, state="PENDING", error="unable to find dest path for new replica")
    state = first_be(draining=True)
    state = replace(state, backends=(state.backends or ())[:3], repairs=(stuck,))
    assert "add a BE" in (result(state, "DORIS_DRAIN_STUCK").hint or "")


def test_versions_pile_up_under_frequent_loads() -> None:
    # https://github.com/apache/doris/issues/2474
    state = master(compaction={"prod/doris/be1/be": 900})
    assert "/api/compaction/show" in (result(state, "DORIS_COMPACTION").hint or "")


def test_a_drop_frees_a_full_disk_only_at_a_cost() -> None:
    # https://github.com/apache/doris/issues/8550
    first, *others = WELL.disks or ()
    state = replace(first_be(fullest_percent=98), disks=(replace(first, used_percent=98), *others))
    hint = result(state, "DORIS_DISK").hint or ""
    assert "ADMIN REBALANCE DISK" in hint
    assert "`FORCE`" in hint
    assert "`RECOVER`" in hint
