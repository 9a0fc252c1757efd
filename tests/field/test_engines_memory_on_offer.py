"""YARN, Flink and Trino: reports of memory that is promised and not there, and of failed starts."""

from __future__ import annotations

import pytest

from bdops.checks.engine import run_checks
from bdops.components.flink import facts
from bdops.components.flink import log_lines as flink_lines
from bdops.components.flink.views import lists
from bdops.components.trino import log_lines as trino_lines
from bdops.components.trino.component import COMPONENT as TRINO_COMPONENT
from bdops.components.trino.state import Ended, Failure
from bdops.components.yarn import log_lines as yarn_lines
from bdops.components.yarn.checks.notices import look
from bdops.logs.matcher import LogRules, explain
from bdops.render.logs import log_report
from tests.support.flink import builders as flink
from tests.support.trino import builders as trino

YARN, FLINK, TRINO = yarn_lines.LOG_RULES, flink_lines.LOG_RULES, trino_lines.LOG_RULES
OFFERS = (
    "WARN ContainersMonitorImpl: NodeManager configured with 8 G physical memory allocated to containers, which is "
    "more than 80% of the total physical memory available (2.0 G). Thrashing might happen."
)
EXITED = "WARN DefaultContainerExecutor: Exit code from container container_1_0001_01_000002 is : {}"


def advice_for(log: str, known: LogRules) -> list[str]:
    return [trouble.advice for trouble, _, _ in explain(log.splitlines(), known)]


@pytest.mark.parametrize(
    ("known", "log", "advice"),
    [
        # https://github.com/TOSIT-IO/tdp-collection/issues/728
        (YARN, "exitCode=24: File /etc/hadoop/rm must be owned by root, but is owned by 1019", "folders above"),
        (YARN, "File /etc/hadoop must not be world or group writable, but is 775", "folders above"),
        # https://github.com/iflytek/datasophon/issues/232
        (YARN, "submitted by user root application rejected by placement rules.", "queue-mappings"),
        # https://github.com/dmlc/xgboost/issues/852
        (YARN, EXITED.format(127), "JAVA_HOME"),
        # https://github.com/Cascading/vagrant-cascading-hadoop-cluster/issues/4
        (YARN, f"{OFFERS}\n{EXITED.format(137)}", "resource.memory-mb"),
        # https://github.com/DataLinkDC/dinky/issues/844
        (
            FLINK,
            "IllegalConfigurationException: Sum of configured Framework Heap exceed configured Total Flink Memory",
            "process.size",
        ),
        # https://github.com/apache/flink-cdc/issues/230
        (FLINK, "ProducerFencedException: Producer attempted an operation with an old epoch.", "transaction.timeout"),
        # https://github.com/bitnami/containers/issues/67010
        (FLINK, "[ERROR] The execution result is empty.\nfound duplicate key blob.server.port", "each key once"),
        # https://github.com/trinodb/trino/issues/7557
        (TRINO, "Error opening Hive split hdfs://a/b: java.net.SocketException: Too many open files;", "LimitNOFILE"),
        # https://github.com/prestodb/presto/issues/9362
        (TRINO, "The optimizer exhausted the time limit of 180000 ms", "iterative-optimizer-timeout"),
        # https://github.com/murashitas/iceberg_book_handson/pull/26
        (TRINO, "1) Configuration property 'discovery-server.enabled' was not used", "Take the property out"),
    ],
)
def test_an_error_has_one_advice(known: LogRules, log: str, advice: str) -> None:
    (told,) = advice_for(log, known)
    assert advice in told


@pytest.mark.parametrize("log", [OFFERS, EXITED.format(137), f"{OFFERS}\n{EXITED.format(143)}"])
def test_a_tight_node_or_a_kill_alone_is_no_trouble(log: str) -> None:
    assert not advice_for(log, YARN)


@pytest.mark.parametrize("line", ["[ERROR] The execution result is empty.", "[ERROR] Raw output from BashJavaUtils:"])
def test_the_lines_of_a_failed_start_script_are_known(line: str) -> None:
    assert log_report([line], FLINK).facts["_unknown_error"] is None


def test_finished_tasks_do_not_count_as_running() -> None:
    report = lists.jobs(flink.cluster(flink.job(tasks=5, tasks_running=4, tasks_finished=1)))
    assert report.tables[0].rows[0]["tasks"] == "4/5 (1 finished)"
    assert report.summary == "1 of 1 job with all tasks running or finished"
    assert facts.doing(flink.job(tasks=5, tasks_running=2, tasks_finished=1)) == "runs 2 of 5 tasks (1 finished)"


def test_a_job_without_finished_tasks_says_nothing_of_them() -> None:
    report = lists.jobs(flink.cluster(flink.job()))
    assert (report.tables[0].rows[0]["tasks"], report.summary) == ("4/4", "1 of 1 job with all tasks running")


@pytest.mark.parametrize(
    ("message", "shown"),
    [("It broke", "It broke."), ("It broke.", "It broke."), ("It broke;", "It broke."), ("It bro...", "It bro...")],
)
def test_a_quoted_message_ends_once(message: str, shown: str) -> None:
    failure = Failure(name="GENERIC_INTERNAL_ERROR", type="INTERNAL_ERROR", count=1, message=message)
    state = trino.state_of("active", "active", ended=Ended(total=20, window_s=600, failures=(failure,)))
    (found,) = (r for r in run_checks(TRINO_COMPONENT.checks, state, component="trino") if r.code == "TRINO_FAILURES")
    assert f"{shown} What to do: " in found.summary
    assert look("app", message, "wait") == f"app: {shown} What to do: wait"
