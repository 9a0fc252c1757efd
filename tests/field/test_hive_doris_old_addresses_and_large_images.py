"""A metastore's old address, a start that leaves no log, a load behind a dead BE, and an image too large to send.

The states and the lines of safe mode are inferred from the reports. The data file has what a real Hive 4.0.1 answered.
"""

from __future__ import annotations

import gzip
import json
from dataclasses import replace
from pathlib import Path

import pytest

from bdops.components.doris import state as doris
from bdops.components.doris.component import COMPONENT as DORIS
from bdops.components.hive.component import COMPONENT as HIVE
from bdops.components.hive.facts import cluster
from bdops.components.hive.state import Heap, Process
from bdops.logs.matcher import explain
from tests.field.test_hive_doris_before_an_alarm import WELL
from tests.field.test_reports_hive_doris import result
from tests.support.doris.answers import Cluster
from tests.support.doris.stand_in import served
from tests.support.hive.recorded import Recorded, printed
from tests.support.hive.states import GONE, HANGS, HEALTHY, M1, S3, S4, changed

FILE = Path(__file__).with_name("data") / "hive-one-gzip-file.json.gz"
MOVED = {cluster.URIS: "thrift://old1:9083"}


def doris_advice(text: str) -> str:
    assert DORIS.messages
    return " ".join(trouble.advice for trouble, _, _ in explain(text.splitlines(), DORIS.messages))


def told(state: doris.DorisState, code: str) -> str:
    found = result(state, code)
    return f"{found.summary} {found.hint}"


def read(cluster: Cluster, folder: Path) -> doris.DorisState:
    with served(cluster, folder) as one:
        return one.state()


@pytest.mark.parametrize(("name", "code"), [(S4, "HIVE_SERVER_DOWN"), (M1, "HIVE_METASTORE_DOWN")])
def test_a_start_that_leaves_no_log_leads_to_the_folder_of_the_pid_file(name: str, code: str) -> None:
    # https://github.com/TOSIT-IO/tdp-collection/issues/298
    hint = result(changed(HEALTHY, name, **GONE), code).hint or ""
    assert "journalctl" in hint
    assert "/run/hive" in hint


@pytest.mark.parametrize("failure", ["silent", "error"])
def test_a_server_that_fails_and_asks_an_unknown_metastore_is_told_so(failure: str) -> None:
    # https://github.com/apache/ambari/pull/2932
    state = changed(HEALTHY, S4, settings=MOVED, **{**HANGS, "failure": failure})
    first = (result(state, "HIVE_SERVER_DOWN").hint or "").splitlines()[0]
    assert "old1:9083" in first
    assert cluster.URIS in first


def test_an_address_through_which_another_server_works_is_not_blamed() -> None:
    state = changed(changed(HEALTHY, S3, S4, settings=MOVED), S4, **HANGS)
    assert "old1" not in (result(state, "HIVE_SERVER_DOWN").hint or "")


def test_a_metastore_that_fills_over_days_leaks() -> None:
    # https://github.com/apache/hive/pull/6590
    heap = Heap(gc_s=900, uptime_s=900_000, old_left_bytes=78 << 26, old_max_bytes=80 << 26, since_full_s=3)
    state = replace(HEALTHY, processes=(Process(name=M1, pid=10, connections=12, heap=heap),))
    assert "jmap -histo" in (result(state, "HIVE_HEAP").hint or "")


def test_a_start_in_safe_mode_leads_to_hdfs() -> None:
    # https://github.com/trinodb/trino/issues/4091
    assert HIVE.messages
    line = "SafeModeException: Cannot create directory /tmp/hive/hive/1f2e. Name node is in safe mode."
    [(trouble, _, _)] = explain([line], HIVE.messages)
    assert "bdops hdfs check" in trouble.advice


def test_one_task_reads_a_gzip_file() -> None:
    # https://www.besthub.dev/articles/handling-non-splittable-gzip-files-in-hadoop-and-spark-mapreduce-splits-and-performance-considerations-eee403bc21a2
    hive = Recorded(json.loads(gzip.decompress(FILE.read_bytes())))
    assert "one task reads each alone" in printed(hive, "SELECT kind, count(*) FROM gz GROUP BY kind")


def test_the_replica_that_a_move_has_left_is_kept(tmp_path: Path) -> None:
    # https://github.com/apache/doris/issues/9422
    state = read(Cluster("1.2", wrong={"VersionIncomplete": [10000]}), tmp_path)
    assert "Do not mark that replica as bad" in told(state, "DORIS_TABLETS_UNHEALTHY")


@pytest.mark.parametrize("lag", [2_400_000, 10**10])
def test_a_routine_load_that_lags_beside_a_dead_backend_leads_to_it(lag: int) -> None:
    # https://github.com/apache/doris/issues/8823
    load = doris.RoutineLoad(name="shop.clicks", lag=lag, committed=9000, aborted=3)
    first, *others = WELL.backends or ()
    lags = replace(WELL, routine_loads=(load,))
    said = told(replace(lags, backends=(replace(first, alive=False), *others)), "DORIS_ROUTINE_LOADS")
    assert "be1/be" in said
    assert "desired_concurrent_number" not in said
    assert "desired_concurrent_number" in told(lags, "DORIS_ROUTINE_LOADS")


def test_a_master_without_acks_asks_for_new_followers() -> None:
    # https://github.com/apache/doris/issues/10403
    line = "com.sleepycat.je.rep.InsufficientAcksException: Insufficient acks for policy:SIMPLE_MAJORITY."
    assert "just added" in doris_advice(line)


def test_an_image_that_is_not_sent_may_be_too_large_for_its_time(tmp_path: Path) -> None:
    # https://github.com/apache/doris/pull/26276
    state = read(Cluster("1.2", images={"image_write": (12, 0), "image_push": (0, 24)}), tmp_path)
    assert "sync_image_timeout_second" in told(state, "DORIS_FE_IMAGE")


@pytest.mark.parametrize(
    "text",
    [
        "Exception when pushing image file. url = http://fe1:8030/put?version=5",
        # https://github.com/apache/doris/issues/25764
        (
            "java.io.IOException: java.net.SocketTimeoutException: Read timed out\n"
            "\tat org.apache.doris.catalog.Env.getNewImage(Env.java:1664)"
        ),
    ],
)
def test_the_log_of_an_image_that_does_not_arrive_names_the_time_limit(text: str) -> None:
    assert "sync_image_timeout_second" in doris_advice(text)


def test_the_last_tablets_of_a_decommission_are_in_the_recycle_bin(tmp_path: Path) -> None:
    # https://github.com/apache/doris/issues/14028
    cluster = Cluster("1.2", tables={"orders": (3, ("be1", "be2", "be3"))})
    cluster.backends["be4"].draining, cluster.backends["be4"].tablets = True, 16
    assert "RECYCLE BIN" in told(read(cluster, tmp_path), "DORIS_DRAIN_STUCK")
