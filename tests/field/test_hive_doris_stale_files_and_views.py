"""Files that a BE no longer counts, FEs that see other replicas than the master, and locks that nobody holds."""

from __future__ import annotations

from dataclasses import replace
from datetime import timedelta

import pytest

from bdops.components.doris.log_lines import LOG_RULES as DORIS
from bdops.components.doris.state import Database, Disk, DorisState, Repair
from bdops.components.hive.state import HiveState, Lock
from tests.field.test_hive_doris_before_an_alarm import WELL
from tests.field.test_hive_doris_gaps_and_single_disks import told
from tests.field.test_hive_doris_waits_and_leftovers import said
from tests.support.hive.states import HEALTHY, M1, M2, NOW, S3, changed

THREE = (WELL.backends or ())[:3]
NO_INDEX = (
    "W1115 10:01:02.1 12 tablet.cpp:9] failed to do cumulative compaction, tablet=7 : [E-6003]inverted index path"
)
LEAVING = replace(
    WELL,
    backends=(replace(THREE[0], draining=True), *THREE[1:]),
    repairs=(Repair(tablet=7, state="PENDING", error="unable to find dest path for new replica"),),
)
BEHIND = replace(
    WELL, figures=tuple(replace(one, compaction=dict.fromkeys(one.compaction, 1800)) for one in WELL.figures or ())
)


def filled(*percents: int, other: int = 1) -> DorisState:
    disks = tuple(
        Disk(backend=be.id, path="/data", used_percent=used, data_bytes=used - other, other_bytes=other)
        for be, used in zip(THREE, percents, strict=True)
    )
    return replace(WELL, backends=THREE, disks=disks)


def with_tablets(**counts: int) -> DorisState:
    return replace(WELL, databases=(Database(id=1, name="shop", tablets=320, counts=counts),))


def forgotten(*waiting: Lock) -> HiveState:
    then = NOW - timedelta(hours=3)
    left = Lock(id=5, table="shop.t", user="etl", acquired_at=then, heard_at=then)
    return replace(changed(HEALTHY, M1, M2, version="2.1.1"), locks=(left, *waiting))


@pytest.mark.parametrize(
    ("state", "code", "words"),
    [
        # https://developer.aliyun.com/article/1364241
        (LEAVING, "DORIS_DRAIN_STUCK", "fewer than three BEs stay"),
        # https://github.com/apache/doris/issues/31501
        (filled(91, 92, 91, other=73), "DORIS_DISK", "restart one BE"),
        (filled(91, 92, 91, other=40), "DORIS_DISK", "restart one BE"),
        # https://github.com/apache/doris/issues/43994
        (BEHIND, "DORIS_COMPACTION", "failed compactions"),
        # https://github.com/apache/doris/issues/5243
        (with_tablets(VersionIncomplete=8), "DORIS_TABLETS_UNHEALTHY", "`SHOW TABLET id`"),
        # https://blog.csdn.net/weixin_45837583/article/details/153041722
        (filled(82, 20, 21), "DORIS_DISK", "SHOW DATA SKEW"),
        # https://github.com/apache/doris/issues/4935
        (with_tablets(ColocateMismatch=120), "DORIS_TABLETS_UNHEALTHY", "/colocation_group"),
        # https://e-com-net.com/article/1573861586106400768.htm
        (forgotten(Lock(id=9, table="shop.t", waits=True, blocked_by=5)), "HIVE_LOCKS", "initiator.on"),
        # http://hk.javashuo.com/article/p-znfjhrlk-ny.html
        (forgotten(), "HIVE_LOCKS", "no heartbeat"),
        # https://xie.infoq.cn/article/1c9a2314a9caba07cc240b458
        (changed(HEALTHY, S3, failure="silent", queries=()), "HIVE_SERVER_DOWN", "jstack"),
    ],
)
def test_a_state_leads_to_the_cause(state: HiveState | DorisState, code: str, words: str) -> None:
    assert words in told(state, code)


def test_no_restart_is_advised_where_tablets_fill_the_disks() -> None:
    assert "restart" not in told(filled(91, 92, 91, other=10), "DORIS_DISK")


@pytest.mark.parametrize(
    ("text", "words"),
    [
        # https://github.com/apache/doris/issues/812
        ("ERROR 1064 (HY000): Failed to get scan range, no replica!", "at the master"),
        ("tablet 7 has no queryable replicas. err: replica 8's version is too low", "at the master"),
        # https://github.com/apache/doris/issues/43994
        ("\n".join([NO_INDEX] * 5), "a compaction fails"),
    ],
)
def test_a_log_leads_to_the_cause(text: str, words: str) -> None:
    assert words in said(text, DORIS)
