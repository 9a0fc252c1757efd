"""YARN, Flink and Trino: reports of operators, and the failures that are most common in production."""

from __future__ import annotations

from dataclasses import replace

import pytest

from bdops.checks.model import CheckResult
from bdops.components.flink import state as flink_state
from bdops.components.trino.state import Catalog, Ended, Failure
from bdops.components.yarn import state as yarn_state
from bdops.logs.matcher import explain, find_exit_cause
from bdops.registry import component
from tests.support.flink import builders as flink
from tests.support.trino import builders as trino
from tests.support.yarn import builders as yarn

NO_THREAD = "unable to create native thread: possibly out of memory or process/resource limits reached"
NO_EXECUTOR = "YarnRuntimeException: Failed to initialize container executor"
STANDBYS = yarn.changed(yarn.HEALTHY, "managers", 2, ha_state="standby")


def hint(result: CheckResult) -> str:
    first = (result.hint or "").partition("\n")[0]
    assert len(first) < 200
    return first


def of_flink(state: flink_state.FlinkState, code: str) -> CheckResult:
    return next(one for one in flink.results(state) if one.code == f"FLINK_{code}")


def test_a_standby_that_keeps_the_lock() -> None:
    """https://github.com/apache/hadoop/pull/7992"""
    assert "holds the lock" in hint(yarn.results(STANDBYS)["YARN_RM_ACTIVE"])


@pytest.mark.parametrize(
    ("zookeeper", "advice"),
    [
        ("Could not find leader elector. Verify both HA and automatic failover are enabled.", "-transitionToActive"),
        ("DISCONNECTED", "zk status"),
        ("TERMINATED", "zk status"),
        (None, "zk status"),
    ],
)
def test_other_reasons_why_all_are_standbys(zookeeper: str | None, advice: str) -> None:
    state = replace(STANDBYS, managers=tuple(replace(m, zookeeper=zookeeper) for m in STANDBYS.managers or ()))
    assert advice in hint(yarn.results(state)["YARN_RM_ACTIVE"])


def test_no_node_has_registered() -> None:
    """https://github.com/big-data-europe/docker-hadoop/issues/18"""
    assert "8031" in hint(yarn.results(replace(yarn.HEALTHY, nodes=()))["YARN_NODES_LOST"])


def test_a_disk_above_the_threshold() -> None:
    """https://github.com/dask/knit/issues/80"""
    health = (
        "1/1 local-dirs usable space is below configured utilization [ /tmp : used space above threshold of 90.0% ]"
    )
    state = yarn.changed(yarn.HEALTHY, "nodes", 1, state="UNHEALTHY", health=health)
    assert "make room" in hint(yarn.results(state)["YARN_NODES_UNHEALTHY"])


def test_a_new_jobmanager_without_ha_has_no_jobs() -> None:
    """https://github.com/lyft/flinkk8soperator/issues/221"""
    state = replace(flink.cluster(setup={"ha": "none", "ha_place": None, "ha_storage": None}), jobs=())
    assert {"JOB_MISSING", "HA_OFF"} <= set(flink.wrong(state))


@pytest.mark.parametrize(
    ("system", "log", "advice"),
    [
        # https://github.com/TOSIT-IO/tdp-collection/issues/750
        ("yarn", f"Configuration file ../etc/hadoop/container-executor.cfg not found.\n{NO_EXECUTOR}", "is missing"),
        ("yarn", f"{NO_EXECUTOR}\nCaused by: IOException: Not able to enforce cpu weights; cannot write", "cgroup"),
        ("yarn", NO_EXECUTOR, "6050"),
        ("yarn", "Error starting NodeManager\njava.lang.reflect.InaccessibleObjectException: Unable to", "JAVA_HOME"),
        ("yarn", "FATAL Error in dispatcher thread\njava.lang.NullPointerException", "Start it"),
        ("yarn", "Error in dispatcher thread\njava.lang.OutOfMemoryError: Java heap space", "HEAPSIZE"),
        ("yarn", "nm.service: Main process exited, code=killed, status=9/KILL", "resource.memory-mb"),
        ("flink", "tm.service: Main process exited, code=killed, status=9/KILL", "dmesg"),
        ("flink", f"java.lang.OutOfMemoryError: {NO_THREAD}", "TasksMax"),
        ("flink", "Could not find a file system implementation for scheme 's3'.", "plugins"),
        # https://github.com/trinodb/trino/issues/26337
        ("trino", f"java.lang.OutOfMemoryError: {NO_THREAD}", "TasksMax"),
        ("trino", f"Terminating due to java.lang.OutOfMemoryError: {NO_THREAD}", "TasksMax"),
        # https://github.com/trinodb/trino/issues/27915
        ("trino", "IllegalStateException: No service providers of type io.trino.spi.Plugin in the classpath", "plugin"),
        # https://github.com/operate-first/operations/issues/466
        ("trino", "1) Error: Configuration property 'query.max-length' was not used", "catalog's file"),
        ("trino", "ERROR: Trino requires at least 4096 file descriptors (found 1024)", "LimitNOFILE"),
    ],
)
def test_why_a_server_has_ended(system: str, log: str, advice: str) -> None:
    known = component(system).messages
    assert known
    found = find_exit_cause(log.splitlines(), known)
    assert found
    assert advice in found[0].advice


@pytest.mark.parametrize(
    ("system", "log", "advice"),
    [
        ("yarn", "ERROR Failed to setup application log directory for application_1_1", "remote-app-log-dir"),
        ("trino", "Server configuration does not allow processing of the X-Forwarded-For header", "process-forwarded"),
        ("trino", "Exceeded limit of 100 open writers for partitions", "max-partitions-per-writer"),
        ("trino", "Query q1 :: FAILED (EXCEEDED_GLOBAL_MEMORY_LIMIT) :: elapsed 9ms", "query.max-memory"),
    ],
)
def test_what_a_running_server_writes(system: str, log: str, advice: str) -> None:
    known = component(system).messages
    assert known
    [(trouble, _, _)] = explain([log], known)
    assert advice in trouble.advice


@pytest.mark.parametrize(
    ("said", "advice"),
    [
        ("Application application_1_1 submitted by user ann to unknown queue: etl", "yarn queues"),
        ("Queue root.etl is STOPPED. Cannot accept submission of application: application_1_1", "RUNNING"),
        (
            "Queue root.etl already has 500 applications, cannot accept submission of application",
            "maximum-applications",
        ),
        ("User ann cannot submit applications to queue root.etl", "acl_submit_applications"),
        ("InvalidResourceRequestException: Invalid resource request", "maximum-allocation-mb"),
        ("exitCode: -100 Diagnostics: Container released on a *lost* node", "yarn nodes"),
        ("Container killed on request. Exit code is 137", "dmesg"),
        ("is running beyond physical memory limits. Container killed on request. Exit code is 137", "ask for more"),
        ("ApplicationMaster for attempt appattempt_1_1_000002 timed out", "heartbeat"),
        ("IOException: Resource hdfs://a/b.jar changed on src filesystem (expected 1, was 2", "new name"),
        ("FileNotFoundException: File does not exist: hdfs://a/user/ann/.sparkStaging/x/b.zip", "first attempt"),
        ("Can't create directory /d/nm/usercache/ann/appcache/application_1_1 - Permission denied", "usercache"),
        ("DiskErrorException: No space available in any of the local directories.", "local-dirs"),
        ("Could not find or load main class org.apache.hadoop.mapreduce.v2.app.MRAppMaster", "HADOOP_MAPRED_HOME"),
        ("/bin/bash: /bin/java: No such file or directory", "JAVA_HOME"),
    ],
)
def test_what_applications_fail_of(said: str, advice: str) -> None:
    apps = tuple(yarn_state.App(id=f"a{n}", state="FAILED", diagnostics=said) for n in range(12))
    state = replace(yarn.HEALTHY, ended=yarn_state.EndedApps(window_s=600, count=20, failed=apps))
    assert advice in hint(yarn.results(state)["YARN_APPS_FAILING"])


@pytest.mark.parametrize(
    ("cause", "advice"),
    [
        # https://example-a.com/answer/57722568
        ("FlinkException: The assigned slot 6f1_0 was removed.", "restart strategy"),
        # https://blog.csdn.net/qq_21383435/article/details/117569723
        ("OutOfMemoryError: Direct buffer memory.", "off-heap.size"),
        ("RemoteTransportException: Connection unexpectedly closed by remote task manager 'a:1'.", "killed"),
        ("JobMasterException: TaskManager with id a:1-b is no longer reachable.", "killed"),
        ("TimeoutException: The heartbeat of JobManager with id 30ce timed out.", "heartbeat.timeout"),
        ("IOException: No space left on device", "io.tmp.dirs"),
        ("IOException: Too many open files", "LimitNOFILE"),
        ("StateMigrationException: The new state serializer cannot be incompatible.", "old jar"),
        ("IllegalStateException: Max parallelism mismatch between checkpoint/savepoint state", "max-parallelism"),
        ("FileNotFoundException: Cannot find checkpoint or savepoint file/directory 'a'", "_metadata"),
        ("IOException: The rpc invocation size 27329480 exceeds the maximum akka framesize.", "framesize"),
        ("KafkaException: The transaction timeout is larger than the maximum value", "transaction.max.timeout.ms"),
        ("ProducerFencedException: There is a newer producer with the same transactionalId", "prefix"),
        ("InvalidPidMappingException: The producer attempted to use a producer id", "transactional.id.expiration.ms"),
        ("OffsetOutOfRangeException: Fetch position is out of range for partition a-0", "retention"),
        ("NoSuchMethodError: org.apache.a.B.c()V", "version"),
    ],
)
def test_what_jobs_fail_of(cause: str, advice: str) -> None:
    failures = (flink_state.Failure(age_s=60, cause=cause),)
    state = flink.cluster(flink.job(state="FAILED", tasks_running=0, in_state_s=60, failures=failures))
    assert advice in hint(of_flink(state, "JOB_FAILED"))


@pytest.mark.parametrize(
    ("name", "message", "advice"),
    [
        ("GENERIC_INTERNAL_ERROR", NO_THREAD, "TasksMax"),  # https://github.com/trinodb/trino/issues/26337
        ("PAGE_TRANSPORT_TIMEOUT", None, "uptime"),
        ("REMOTE_TASK_MISMATCH", None, "uptime"),
        ("TOO_MANY_REQUESTS_FAILED", "Max requests queued per destination 1024 exceeded", "scheduler.http-client"),
        ("GENERIC_INTERNAL_ERROR", "Insufficient active worker nodes. Waited 5.00m", "discovery.uri"),
        ("OUT_OF_SPILL_SPACE", None, "spiller-spill-path"),
        ("HIVE_CANNOT_OPEN_SPLIT", "Timeout waiting for connection from pool", "s3.max-connections"),
        ("HIVE_CANNOT_OPEN_SPLIT", "Please reduce your request rate. (Service: S3)", "fewer"),
        ("HIVE_METASTORE_ERROR", "hms:9083: java.net.SocketTimeoutException: Read timed out", "read-timeout"),
        ("HIVE_METASTORE_ERROR", "Failed connecting to Hive metastore: [hms:9083]", "catalogs --probe"),
        ("GENERIC_INTERNAL_ERROR", "No factory for location: s3://a/b", "fs.native-s3.enabled"),
        ("OPTIMIZER_TIMEOUT", None, "iterative-optimizer-timeout"),
        ("COMPILER_ERROR", None, "smaller"),
    ],
)
def test_what_queries_fail_of(name: str, message: str | None, advice: str) -> None:
    ended = Ended(total=20, failures=(Failure(name=name, type="INTERNAL_ERROR", count=12, message=message),))
    assert advice in hint(trino.results(trino.state_of("active", ended=ended))["FAILURES"])


def test_the_error_of_a_catalog_leads_to_its_advice() -> None:
    error = "JDBC_ERROR: PKIX path building failed: unable to find valid certification path"
    state = trino.state_of("active", catalogs=(Catalog(name="shop", probe="failed", error=error),))
    assert "truststore" in hint(trino.results(state)["CATALOG"])
