"""Servers that leak threads or files, loads that wait too long for their commit, and three slow queries.

The data file has what a real Hive 4.0.1 answered to the queries.
"""

from __future__ import annotations

from collections.abc import Iterable
from dataclasses import replace
from pathlib import Path

import pytest

from bdops.components.doris.component import COMPONENT as DORIS
from bdops.components.doris.gates.rules import gate_facts
from bdops.components.doris.state import Database, DorisState
from bdops.components.hive.advisor import reports
from bdops.components.hive.advisor.advise import analyze
from bdops.components.hive.advisor.sql import Statement
from bdops.components.hive.component import COMPONENT as HIVE
from bdops.components.hive.state import Heap, Process
from bdops.core.gate import evaluate
from bdops.logs.matcher import explain
from bdops.render.logs import log_report
from tests.field.test_hive_doris_before_an_alarm import WELL, looks
from tests.field.test_reports_hive_doris import result
from tests.support.hive.recorded import Recorded, load
from tests.support.hive.states import HEALTHY, M1, S4, changed

FILE = Path(__file__).with_name("data") / "hive-ors-and-fetches.json.gz"
TOLD = {
    # https://exchangetuts.com/hive-where-in-does-not-use-partition-1640452923161477
    "SELECT * FROM flow WHERE statdate IN ('20140818', '20140824')": "in 2 of 12 partitions",
}
PRECOMMIT = "stream_load_default_precommit_timeout_second"


def of_dump(names: Iterable[str], state: str = "WAITING") -> str:
    lines = ["Full thread dump OpenJDK 64-Bit Server VM:"]
    for name in names:
        lines += ["", f'"{name}" daemon prio=5', f"   java.lang.Thread.State: {state}", "\tat sun.misc.Unsafe.park()"]
    return str(log_report(lines, HIVE.messages))


def with_tablets(condition: str) -> DorisState:
    return replace(WELL, databases=(Database(id=1, name="shop", tablets=320, counts={condition: 2}),))


@pytest.mark.parametrize("text", TOLD)
def test_a_slow_query_is_told_its_cause(text: str) -> None:
    hive = Recorded(load(FILE))
    found = analyze(hive, Statement(name="q", text=text, database="visits"), prove_within_bytes=None)
    assert found
    assert TOLD[text] in "\n".join(line for line, _ in reports.lines(found))


def test_a_pool_that_is_made_again_and_again_is_named() -> None:
    # https://feichashao.com/hs2-s3n-worker/
    said = of_dump(f"s3n-worker-{n % 20}" for n in range(2000))
    assert "`s3n-worker-N`" in said
    assert "100 times" in said
    assert "FileSystem" in said


@pytest.mark.parametrize("name", ["pool-{}-thread-1", "java-sdk-http-connection-reaper"])
def test_leaked_pools_of_one_thread_are_named_too(name: str) -> None:
    assert "300 times" in of_dump(name.format(n) for n in range(300))


@pytest.mark.parametrize(
    "name", ["IPC Server handler {} on default port 8020", "HiveServer2-Handler-Pool: Thread-{}", "pool-6-thread-{}"]
)
def test_one_large_pool_is_counted_and_is_no_leak(name: str) -> None:
    said = of_dump(name.format(n) for n in range(1000))
    assert "1,000 are named" in said
    assert "leak" not in said


def test_a_few_pools_and_threads_that_work_are_no_leak() -> None:
    assert "leak" not in of_dump(f"s3n-worker-{n % 100}" for n in range(400))
    assert "leak" not in of_dump(["reader"] * 400, "RUNNABLE")


def test_a_silent_server_may_have_used_up_its_files() -> None:
    # https://tagomoris.hatenablog.com/entry/20120625/1340589773: clients did not close their statements.
    state = changed(HEALTHY, S4, error="timed out", failure="silent", canary_ms=None)
    assert "/proc/PID/fd" in (result(state, "HIVE_SERVER_DOWN").hint or "")


def test_many_aborted_transactions_lead_to_a_writer_that_streams() -> None:
    # https://community.cloudera.com/t5/Community-Articles/Lessons-learnt-from-nifi-streaming-data-to-hive/m-p/247064
    assert HEALTHY.transactions
    said = looks(replace(HEALTHY, transactions=replace(HEALTHY.transactions, aborted=100_000)))
    assert "SHOW TRANSACTIONS" in said
    assert "larger batches" in said


def test_a_metastore_in_full_collections_leads_to_its_audit_lines() -> None:
    # https://cnblogs.com/qiaoyihang/p/18202969
    heap = Heap(gc_s=900, uptime_s=400_000, old_left_bytes=78 << 27, old_max_bytes=80 << 27, since_full_s=3)
    state = replace(HEALTHY, processes=(Process(name=M1, pid=10, connections=12, heap=heap),))
    assert "audit lines" in (result(state, "HIVE_HEAP").hint or "")


def test_no_restart_while_an_update_has_left_replicas_behind() -> None:
    # https://insight.xiaoduoai.com/intelligent-frontiers/tech/how-to-solve-the-doris-error-caused-by-sql-what-should-i-do-if-the-cpu-load-of-the-doris-cluster-data-node-is-full.html
    reasons = evaluate(gate_facts(with_tablets("VersionIncomplete")), {"prod/doris/be1/be"}).reasons
    assert "DORIS_TABLETS_SHORT" in {one.rule for one in reasons}
    assert "restore the partition" in (result(with_tablets("Unrecoverable"), "DORIS_TABLETS_UNHEALTHY").hint or "")


def test_a_journal_that_only_grows_leads_to_the_images() -> None:
    # https://github.com/apache/doris/issues/312
    figures = tuple(replace(one, images_written=0, journal_bytes=37 << 30) for one in WELL.figures or ())
    assert "checkpoint" in (result(replace(WELL, figures=figures), "DORIS_FE_IMAGE").hint or "")


def test_a_load_that_waits_for_its_second_phase_has_a_timeout_of_its_own() -> None:
    # https://github.com/apache/doris-flink-connector/issues/510
    line = "errCode = 2, detailMessage = transaction [243259] is already aborted. abort reason: timeout by txn manager"
    assert DORIS.messages
    assert PRECOMMIT in " ".join(one.advice for one, _, _ in explain([line], DORIS.messages))
