"""YARN, Flink and Trino: reports of tasks that finish early, tokens that end, and limits that are met."""

from __future__ import annotations

from dataclasses import replace

import pytest

from bdops.checks.model import CheckResult, Severity
from bdops.components.flink import log_lines as flink_lines
from bdops.components.flink.state import Job
from bdops.components.trino import log_lines as trino_lines
from bdops.components.yarn import log_lines as yarn_lines
from bdops.logs.matcher import LogRules, explain
from tests.support.flink import builders as flink

YARN, FLINK, TRINO = yarn_lines.LOG_RULES, flink_lines.LOG_RULES, trino_lines.LOG_RULES
KILLED = "ERROR YarnClusterScheduler: Lost executor 9 on node3: Container killed by YARN for exceeding"
NOT_BEGUN = "INFO Checkpoint triggering task Source: a (1/1) of job 1f is not in state RUNNING but {} instead."


def advice_for(log: str, known: LogRules) -> list[str]:
    return [trouble.advice for trouble, _, _ in explain(log.splitlines(), known)]


def checkpoint_age(job: Job) -> CheckResult:
    return next(r for r in flink.results(flink.cluster(job)) if r.code == "FLINK_CHECKPOINT_AGE")


@pytest.mark.parametrize(
    ("known", "log", "advice"),
    [
        # https://github.com/spark-jobserver/spark-jobserver/issues/646
        (YARN, "Failed to renew token: Kind: HDFS_DELEGATION_TOKEN, Service: ha-hdfs:a", "fetch new tokens"),
        # https://github.com/microsoft/pai/issues/2753
        (YARN, "NodeManager from 10.0.0.3 doesn't satisfy minimum allocations", "resource.memory-mb"),
        # https://github.com/yahoo/TensorFlowOnSpark/issues/134
        (YARN, f"{KILLED} memory limits. 7.2 GB of 4.2 GB virtual memory used.", "vmem-pmem-ratio"),
        (YARN, f"{KILLED} virtual memory limits. 7.2 GB of 4.2 GB virtual memory used.", "vmem-pmem-ratio"),
        (YARN, f"{KILLED} memory limits. 2.1 GB of 2 GB physical memory used.", "memoryOverhead"),
        (YARN, f"{KILLED} memory limits.", "memoryOverhead"),
        (
            YARN,
            f"{KILLED} physical memory limits. 2 GB of 2 GB physical memory used; 3 GB of 4 GB virtual memory used.",
            "memoryOverhead",
        ),
        # https://github.com/apache/gobblin/issues/831
        (YARN, "SecretManager$InvalidToken: Invalid AMRMToken from appattempt_1_0002_000001", "YARN-3103"),
        (YARN, "InvalidToken: appattempt_1_0002_000001 not found in AMRMTokenSecretManager.", "given up"),
        # https://github.com/apache/flink-cdc/issues/216
        (FLINK, NOT_BEGUN.format("FINISHED"), "1.14"),
        (FLINK, "The vertex a (id = 1f) has used UnionListState, but part of its tasks are FINISHED.", "all its tasks"),
        # https://github.com/apache/flink-cdc/issues/2182
        (
            FLINK,
            "java.io.FileNotFoundException: /opt/ck/e8f6e74c3bf4ad2a79d2693ef89afd7c/chk-11/53 (No such file)",
            "local to one host",
        ),
        # https://github.com/tillrohrmann/cep-monitoring/issues/7
        (FLINK, "java.io.IOException: Insufficient number of network buffers: required 8", "memory.network"),
        # https://github.com/trinodb/trino/issues/1547
        (TRINO, "Query 1 failed: Remote page is too large", "array_agg"),
        # https://github.com/mitzu-io/mitzu/issues/128
        (TRINO, "Number of stages in the query (187) exceeds the allowed maximum (150).", "Split the query"),
        # https://github.com/scie-nz/walden/issues/3
        (TRINO, "ERROR: JVM config file is missing: /trino/etc/jvm.config", "--etc-dir"),
    ],
)
def test_an_error_has_one_advice(known: LogRules, log: str, advice: str) -> None:
    (told,) = advice_for(log, known)
    assert advice in told


def test_a_task_that_still_starts_has_not_finished() -> None:
    assert not advice_for(NOT_BEGUN.format("DEPLOYING"), FLINK)


def test_finished_tasks_are_named_where_no_checkpoint_begins() -> None:
    """https://github.com/apache/flink-cdc/issues/216"""
    job = flink.job(completed=None, tasks=5, tasks_finished=1)
    found = checkpoint_age(job)
    assert "1 of its 5 tasks finished" in found.objects[0].detail
    assert "checkpoints-after-tasks-finish" in str(found.hint)
    assert "finish" not in str(checkpoint_age(replace(job, tasks=4, tasks_finished=0)).hint)


def test_finished_tasks_are_no_trouble_while_checkpoints_go_on() -> None:
    assert checkpoint_age(flink.job(tasks=5, tasks_finished=1)).severity is Severity.OK
