"""Locks that nobody asks for any more, clients that hold on, and tablets that find no host."""

from __future__ import annotations

from dataclasses import replace

import pytest

from bdops.checks.model import Severity
from bdops.components.doris import state as doris
from bdops.components.doris.component import COMPONENT as DORIS
from bdops.components.hive.state import HiveState, Lock, Transaction, Transactions
from bdops.logs.matcher import explain
from tests.field.test_hive_doris_before_an_alarm import HOUR, WELL, ago, looks, open_for, running
from tests.field.test_reports_hive_doris import result
from tests.support.hive.states import HANGS, HEALTHY, M1, M2, changed

READER = Lock(id=9, table="shop.t", only_reads=True, user="ann", host="new", acquired_at=ago(60))
WAITER = Lock(id=5, table="shop.t", only_reads=True, waits=True, blocked_by=4, transaction=7, user="etl", host="old")
NO_PLACE = doris.Repair(tablet=70, state="PENDING", error="unable to find dest path for new replica")
MISPLACED = doris.Database(id=1, name="shop", tablets=320, counts={"ColocateMismatch": 1})


def waiting(seconds: int, *locks: Lock) -> HiveState:
    return replace(open_for(HEALTHY, seconds), locks=locks)


def two_on_each(hosts: int) -> doris.DorisState:
    first = (WELL.backends or ())[0]
    backends = (replace(first, id=n, instance=None, address=f"h{n // 2}:{9050 + n % 2}") for n in range(2 * hosts))
    return replace(WELL, backends=tuple(backends), disks=None, repairs=(NO_PLACE,))


def test_a_lock_that_waits_for_one_that_is_gone_is_abandoned() -> None:
    # https://github.com/trinodb/trino/issues/11798
    found = result(waiting(48 * HOUR, WAITER, READER), "HIVE_LOCKS")
    assert found.severity is Severity.WARNING
    assert "lock 4, which is gone" in found.summary
    assert "ann" not in found.summary
    assert "ABORT TRANSACTIONS" in (found.hint or "")


def test_a_young_waiter_may_not_have_asked_again_yet() -> None:
    said = looks(waiting(30, WAITER, READER))
    assert "lock 4, which is gone" in said
    assert "ann" not in said


@pytest.mark.parametrize(
    ("held", "is_blamed"),
    [(replace(READER, id=2), False), (replace(READER, only_reads=False), False), (Lock(id=2, table="shop.t"), True)],
)
def test_an_untold_blocker_came_earlier_and_is_no_fellow_reader(held: Lock, is_blamed: bool) -> None:
    assert ("behind" in looks(waiting(30, replace(WAITER, blocked_by=None), held))) is is_blamed


def test_a_failed_query_keeps_its_transaction() -> None:
    # https://github.com/trinodb/trino/issues/8368
    state = waiting(30 * HOUR, replace(READER, transaction=7, acquired_at=ago(30 * HOUR)))
    assert "ABORT TRANSACTIONS" in (result(state, "HIVE_OPEN_TXN_AGE").hint or "")


def test_an_idle_writer_keeps_a_batch_of_transactions() -> None:
    # https://github.com/apache/storm/issues/6207
    batch = tuple(Transaction(id=n, user="storm", host="w1", started_at=ago(30 * HOUR)) for n in range(5))
    state = replace(HEALTHY, transactions=Transactions(newest_id=99, open=5, oldest=batch))
    assert "storm on w1" in result(state, "HIVE_OPEN_TXN_AGE").summary


def test_statements_that_hang_in_the_server_lead_to_its_threads() -> None:
    # https://www.wpsshop.cn/w/运维做开发/article/detail/782619
    assert "jstack" in looks(running(60, elapsed_s=3000))


def test_flooded_metastores_lead_to_their_connections() -> None:
    # https://github.com/confluentinc/kafka-connect-hdfs/issues/54
    assert "ss -tn" in (result(changed(HEALTHY, M1, M2, **HANGS), "HIVE_METASTORE_DOWN").hint or "")


def test_a_colocated_tablet_finds_no_place_where_backends_share_hosts() -> None:
    # https://github.com/apache/doris/pull/6544
    said = result(replace(two_on_each(4), databases=(MISPLACED,)), "DORIS_TABLETS_UNHEALTHY")
    assert said.severity is Severity.OK
    assert "8 BEs are on 4 hosts" in said.summary
    assert "SHOW TABLET 70" in said.summary


def test_a_group_that_gets_on_is_not_said_to_stand_still() -> None:
    state = replace(WELL, databases=(MISPLACED,), repairs=(NO_PLACE,))
    assert "dest path" in looks(state)
    assert "dest path" not in looks(replace(state, repairs=(NO_PLACE, doris.Repair(tablet=8, state="RUNNING"))))


def test_hosts_count_for_a_decommission_and_a_repair() -> None:
    state = two_on_each(2)
    first, *others = state.backends or ()
    leaving = replace(state, backends=(replace(first, draining=True), *others))
    assert "3 BEs are on 2 hosts" in (result(leaving, "DORIS_DRAIN_STUCK").hint or "")
    short = replace(state, databases=(replace(MISPLACED, counts={"ReplicaMissing": 1}),))
    assert "4 BEs are on 2 hosts" in (result(short, "DORIS_TABLETS_UNHEALTHY").hint or "")


def test_compacted_files_fill_a_disk() -> None:
    # https://github.com/apache/doris/issues/30016
    sizes = {"free_bytes": 45 << 30, "data_bytes": 90 << 30, "other_bytes": 365 << 30}
    state = replace(WELL, disks=tuple(replace(disk, used_percent=91, **sizes) for disk in WELL.disks or ()))
    assert "compacted versions" in (result(state, "DORIS_DISK").hint or "")


def test_all_loads_go_to_one_bucket() -> None:
    # http://1.14.96.249:3000/old-tom/obsidian-sync (a note on stream loads that time out)
    figures = tuple(
        replace(one, compaction={**one.compaction, "prod/doris/be1/be": 900}) if one.is_master else one
        for one in WELL.figures or ()
    )
    assert "bucket" in (result(replace(WELL, figures=figures), "DORIS_COMPACTION").hint or "")


@pytest.mark.parametrize(
    ("line", "words"),
    [
        # https://github.com/apache/doris/issues/7764
        ("failed to open segment: Not found: /s/data/7/56/94//02fa_0.dat: No such file or directory", "tablet's id"),
        # http://www.nshx.cn/Thetrip/6374.html
        (
            "tablet 9 succ replica num 1 < load required replica num 2. 2 replicas write data succ but miss previous",
            "LstFailedVersion",
        ),
    ],
)
def test_a_log_leads_to_the_replica(line: str, words: str) -> None:
    assert DORIS.messages
    assert any(words in trouble.advice for trouble, _, _ in explain([line], DORIS.messages))
