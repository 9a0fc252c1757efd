"""YARN, Flink and Trino: applications that get no queue, sinks that fail or hang, and settings that stop a start."""

from __future__ import annotations

from dataclasses import replace

import pytest

from bdops.components.flink.state import Failure, FlinkState, Pressure
from bdops.components.yarn.checks.app_failures import advice_for
from bdops.components.yarn.state import App
from bdops.logs.matcher import explain
from bdops.registry import component
from tests.support.flink import builders as flink

POOL = "FlinkKafkaException: Too many ongoing snapshots. Increase kafka producers pool size"


def advice_in(system: str, log: str) -> str:
    messages = component(system).messages
    assert messages
    return "\n".join(trouble.advice for trouble, _, _ in explain(log.splitlines(), messages))


def unused(name: str) -> str:
    return f"1) Error: Configuration property '{name}' was not used"


def hint_of(code: str, state: FlinkState) -> str:
    return next(result for result in flink.results(state) if result.code == code).hint or ""


@pytest.mark.parametrize(
    ("system", "log", "advice"),
    [
        # https://github.com/big-data-europe/docker-hadoop/issues/16
        ("yarn", "NodeManager from  node3 doesn't satisfy minimum allocations", "minimum-allocation-mb"),
        # https://github.com/alexarchambault/ammonite-spark/issues/250
        (
            "yarn",
            'AccessControlException: Permission denied: user=ann, access=WRITE, inode="/user":hdfs:hadoop:drwxr-xr-x',
            "folder of their own",
        ),
        # https://www.ververica.com/knowledge-base/jobmanager-and-taskmanagers-fail-with-org.rocksdb.rocksdbexception-not-supported
        ("flink", "org.rocksdb.RocksDBException: while link file to /m/a.sst: /m/b.sst: Not supported", "hard links"),
        # https://github.com/starburstdata/dbt-demo/issues/3
        ("trino", unused("hive.s3.endpoint"), "fs.native-s3.enabled"),
        ("trino", unused("s3.region"), "fs.native-s3.enabled"),
        ("trino", unused("hive.config.resources"), "fs.hadoop.enabled"),
        ("trino", unused("hive.s3select-pushdown.enabled"), "Take the property out"),
        # https://github.com/trinodb/trino/issues/17880
        ("trino", "1) Invalid value 'true query.max-memory=1GB' for type boolean (property 'coordinator')", "own line"),
        # https://github.com/trinodb/trino/issues/12397
        (
            "trino",
            "Shared secret (internal-communication.shared-secret) is required when authentication is enabled",
            "on all servers",
        ),
        # https://github.com/stackabletech/trino-operator/issues/846
        ("trino", "TrinoUserError(type=USER_ERROR, name=QUERY_EXCEEDED_COMPILER_LIMIT)", "expressions smaller"),
    ],
)
def test_a_log_leads_to_the_cause(system: str, log: str, advice: str) -> None:
    assert advice in advice_in(system, log)


def test_the_settings_of_a_file_system_are_not_to_be_taken_out() -> None:
    assert "Take the property out" not in advice_in("trino", unused("hive.s3.aws-access-key"))


@pytest.mark.parametrize(
    ("said", "advice"),
    [
        # https://github.com/sparklyr/sparklyr/issues/2333
        ("Application rejected by queue placement policy", "queuePlacementPolicy"),
        ("Unable to match app application_1_0001 to a queue placement policy, and no valid", "queuePlacementPolicy"),
        ("Error assigning app to queue default", "id USER"),
        ("Application application_1_0001 submitted to a reservation which is not currently active: r", "reservation"),
        ("application_1_0001 submitted to a reservation which is not yet currently active: r", "reservation"),
    ],
)
def test_an_application_that_got_no_queue_has_no_logs_to_read(said: str, advice: str) -> None:
    app = App(
        id="application_1_0001",
        state="FAILED",
        user="ann",
        queue="default",
        name="job",
        kind="SPARK",
        age_s=9,
        diagnostics=said,
    )
    assert advice in advice_for(app)
    assert "yarn logs" not in advice_for(app)
    assert advice in advice_in("yarn", f"YarnException: Failed to submit application_1_0001 to YARN : {said}")


@pytest.mark.parametrize(
    ("cause", "advice"),
    [
        # https://www.alibabacloud.com/help/en/flink/realtime-flink/support/faq-about-checkpoints-or-savepoints-of-a-deployment
        (POOL, "checkpoints in a row"),
        (
            "TimeoutException: Expiring 12 record(s) for orders-0:120001 ms has passed since batch creation",
            "kafka check",
        ),
        ("NotEnoughReplicasException: Messages are rejected since there are fewer in-sync replicas", "kafka check"),
        ("com.example.OddException: no more", "a setting"),
    ],
)
def test_a_loop_of_restarts_is_not_always_the_state_or_a_record(cause: str, advice: str) -> None:
    failures = tuple(Failure(age_s=age, cause=cause) for age in (2, 40, 80, 130))
    job = flink.job(state="RESTARTING", tasks_running=0, completed=None, failures=failures)
    assert advice in hint_of("FLINK_JOB_RESTARTING", flink.cluster(job))


def test_a_sink_that_takes_nothing_may_hang() -> None:
    """https://github.com/StarRocks/starrocks-connector-for-apache-flink/issues/14"""
    job = replace(flink.ORDERS, pressure=Pressure(percent=100, held_s=3900, task="Source", busiest="Sink"))
    assert "thread dump" in hint_of("FLINK_BACKPRESSURE", flink.cluster(job))
