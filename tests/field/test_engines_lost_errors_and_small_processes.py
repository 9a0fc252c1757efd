"""YARN, Flink and Trino: errors that get lost or are the JVM's, processes that are too small, and large results."""

from __future__ import annotations

import pytest

from bdops.components.flink.state import Failure
from tests.support.answers import advice_for
from tests.support.flink import builders as flink

LOST = "org.apache.flink.util.FlinkException: Execution 6b83_0_0 is unexpectedly no longer running on task executor c1."
MEMORY = 'Exception in thread "main" org.apache.flink.configuration.IllegalConfigurationException: '
HEAP = "Terminating due to java.lang.OutOfMemoryError: Java heap space"
HBASE = (
    "INFO client.RpcRetryingCallerImpl - Call exception, tries=7, retries=7, started=8163 ms ago, cancelled=false, "
    "msg=Call to localhost/127.0.0.1:17020 failed on connection exception: Connection refused, details=row "
    "'prod.timelineservice.application,c!u!f,99999999999999' on table 'hbase:meta'"
)


@pytest.mark.parametrize(
    ("system", "log", "advice"),
    [
        # https://github.com/apache/incubator-heron/issues/1442
        (
            "yarn",
            (
                "ResourceLocalizationService: { file:/tmp/job-1/job.jar, 1475045292000, ARCHIVE, null } failed: "
                "File file:/tmp/job-1/job.jar does not exist"
            ),
            "fs.defaultFS",
        ),
        # https://github.com/Homebrew/homebrew-core/issues/107166
        (
            "yarn",
            (
                "2022-08-03 02:46:38,231 ERROR NodeManager: Error starting NodeManager\n"
                "java.lang.ExceptionInInitializerError\n"
                "Caused by: java.lang.reflect.InaccessibleObjectException: Unable to make defineClass accessible: "
                'module java.base does not "opens java.lang" to unnamed module @1'
            ),
            "JAVA_HOME",
        ),
        # https://github.com/TOSIT-IO/tdp-collection/pull/142
        ("yarn", "java.lang.RuntimeException: Failed to connect to timeline server.", "Start the timeline server"),
        # https://github.com/JaeGeunBang/dev-tips/issues/7
        ("yarn", HBASE, "HBase"),
        # https://github.com/apache/paimon/issues/2209
        ("flink", LOST, "pekko.framesize"),
        # https://github.com/apache/flink-statefun/pull/157
        (
            "flink",
            f"{MEMORY}The configured Total Flink Memory (52.000mb) is less than the configured Off-heap Memory (128mb)",
            "memory.process.size",
        ),
        ("flink", f"{MEMORY}Sum of configured Framework Heap Memory (1024mb) exceed configured Total", "raise it"),
        # https://github.com/harbby/sylph/issues/161
        ("flink", f"{MEMORY}Either required fine-grained memory (jobmanager.memory.heap.size), or", "has no default"),
        # https://github.com/trinodb/trino/issues/6650
        ("trino", "Query failed (#1): Exceeded limit of 100 open writers for partitions", "max-partitions-per-writer"),
        # https://github.com/trinodb/trino/issues/14313
        ("trino", HEAP, "very many files"),
        ("trino", HEAP, "heap-headroom-per-node"),
        # https://github.com/trinodb/trino/issues/10417
        (
            "trino",
            "io.trino.spi.TrinoException: Retries for queries with large result set currently unsupported",
            "exchange.deduplication-buffer-size",
        ),
    ],
)
def test_a_log_leads_to_the_cause(system: str, log: str, advice: str) -> None:
    assert advice in advice_for(system, log)


@pytest.mark.parametrize(
    ("system", "line"),
    [
        ("yarn", "INFO BaseTableRW: opened the table prod.timelineservice.application"),
        ("yarn", "INFO LocalizedResource: Resource file:/opt/a.jar transitioned from DOWNLOADING to LOCALIZED"),
        ("flink", "INFO [] - The derived from fraction jvm overhead memory (50mb) is less than its min value 192mb"),
    ],
)
def test_harmless_lines_are_no_trouble(system: str, line: str) -> None:
    assert not advice_for(system, "\n".join([line] * 20))


@pytest.mark.parametrize(
    ("cause", "advice"),
    [
        (LOST, "pekko.framesize"),
        # https://github.com/topling/toplingdb/issues/68
        ("java.lang.UnsatisfiedLinkError: /tmp/librocksdbjni-linux64.so: libsnappy.so.1: cannot open", "`ldd`"),
        ("java.lang.StackOverflowError", "nested too deeply"),
    ],
)
def test_a_job_that_restarts_is_not_blamed_on_its_source(cause: str, advice: str) -> None:
    failures = tuple(Failure(age_s=9 + 60 * n, cause=cause) for n in range(4))
    state = flink.cluster(flink.job(state="RESTARTING", tasks_running=0, failures=failures))
    hint = next(r for r in flink.results(state) if r.code == "FLINK_JOB_RESTARTING").hint or ""
    assert advice in hint
    assert "source or sink" not in hint
