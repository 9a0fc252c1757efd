"""Files that a busy BE cannot read, clients that are left open, and servers that run and are not heard."""

from __future__ import annotations

from dataclasses import replace
from datetime import timedelta

import pytest

from bdops.components.doris import state as doris
from bdops.components.doris.component import COMPONENT as DORIS
from bdops.components.hive.advisor import reports
from bdops.components.hive.component import COMPONENT as HIVE
from bdops.components.hive.state import Heap, Process
from tests.field.test_hive_doris_before_an_alarm import WELL, first_be
from tests.field.test_hive_doris_sound_disks_and_other_clients import said
from tests.field.test_reports_hive_doris import result
from tests.support.hive.queries import BAD
from tests.support.hive.states import HEALTHY, M1
from tests.unit.components.hive.advisor.test_rules import advised

GIB = 1 << 30
YESTERDAY = WELL.taken_at - timedelta(days=1)
UNHEARD = first_be(has_reported=True, reported_at=YESTERDAY, started_at=YESTERDAY)


def pings(*sessions: int, pool: str = "Background", word: str = "sessionid") -> str:
    return "\n".join(
        f"2020-01-01 10:00:00,000 DEBUG [HiveServer2-{pool}-Pool: Thread-{n}-SendThread(zk1:2181)]: "
        f"zookeeper.ClientCnxn - Got ping response for {word}: 0x25a{n:x} after 0ms"
        for n in sessions
    )


def unread(code: str) -> str:
    return said(DORIS.messages, f"failed to initialize storage reader. tablet=12.1.a-b, res={code}, backend=10.0.0.3")


def test_a_pool_of_clients_closes_no_connection() -> None:
    # https://feizichen.me/2022/09/hiveMetastoreThreadPool
    process = Process(name=M1, pid=7, connections=985, clients={"10.0.0.7": 950, "10.0.0.8": 35})
    hint = result(replace(HEALTHY, processes=(process,)), "HIVE_SESSIONS").hint or ""
    assert "10.0.0.7" in hint
    assert "leaks" in hint


def test_the_calls_of_one_job_fill_a_metastore() -> None:
    # https://blog.verysu.com/aritcle/java/2193
    heap = Heap(gc_s=900, uptime_s=200_000, old_left_bytes=31 * GIB, old_max_bytes=32 * GIB)
    state = replace(HEALTHY, processes=(Process(name=M1, pid=7, heap=heap),))
    assert "audit lines" in (result(state, "HIVE_HEAP").hint or "")


@pytest.mark.parametrize("text", [pings(1, 2, 3, 4, 5, 6), pings(1, 2, 3, 4, pool="Handler", word="session id")])
def test_statements_leave_clients_of_zookeeper_open(text: str) -> None:
    # https://biecuoliao.com/pa/3qvKxW4.html
    assert "HBase" in said(HIVE.messages, text)


def test_a_few_clients_of_zookeeper_are_no_leak() -> None:
    assert not said(HIVE.messages, pings(*(1, 2, 3) * 9))


def test_zookeeper_refuses_a_server_that_leaks_clients() -> None:
    assert "HBase" in said(HIVE.messages, "WARN Too many connections from /10.0.0.4 - max is 60")


def test_a_writer_does_not_merge_its_files() -> None:
    # https://github.com/jghoman/haivvreo/issues/12
    assert any("hive.merge.tezfiles" in line for line, _ in reports.lines(advised(BAD["SMALL_FILES"])))


def test_a_tag_has_hosts_enough_and_one_replica_is_behind() -> None:
    # https://github.com/apache/doris/pull/22861
    short = (doris.Database(id=1, name="shop", tablets=320, counts={"ReplicaMissingForTag": 2}),)
    assert "LstFailedVersion" in (result(replace(WELL, databases=short), "DORIS_TABLETS_UNHEALTHY").hint or "")


@pytest.mark.parametrize("code", ["[E-3110]", "-3111"])
def test_a_backend_lacks_the_memory_to_read(code: str) -> None:
    # https://github.com/apache/doris/issues/23214
    assert "memory" in unread(code)


def test_a_tablet_cannot_be_read_under_frequent_loads() -> None:
    # https://github.com/apache/doris/issues/9510
    advice = unread("-3109")
    assert advice.index("DORIS_COMPACTION") < advice.index("ADMIN SET REPLICA STATUS")


def test_the_master_has_the_address_of_a_bridge() -> None:
    # https://github.com/apache/doris/issues/236
    assert "priority_networks" in said(DORIS.messages, "get client from cache failed.host: 192.168.122.1, port: 9020")
    assert "priority_networks" in (result(UNHEARD, "DORIS_BE_DOWN").hint or "")


def test_nobody_is_told_to_start_backends_that_run_by_another_address() -> None:
    first, *others = UNHEARD.backends or ()
    state = replace(UNHEARD, backends=(replace(first, instance=None), *others))
    hint = result(state, "DORIS_BE_DOWN").hint or ""
    assert "`rpc_port`" in hint
    assert "then start it" not in hint


def test_a_frontend_finds_no_master_after_its_start() -> None:
    # https://github.com/apache/doris/issues/34821
    advice = said(DORIS.messages, "wait catalog to be ready. feType:UNKNOWN isReady:false, counter:101 reason:")
    assert "majority" in advice
    assert "priority_networks" in advice
