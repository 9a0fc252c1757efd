"""An error of Flink that bdops has no entry for leads to the right place, in a log and in a check alike."""

from __future__ import annotations

import pytest

from bdops.components.flink.collect import parse
from bdops.components.flink.log_lines import LOG_RULES
from bdops.components.flink.state import Failure
from bdops.render.logs import log_report
from tests.support.flink import builders

TASK = "WARN  Task [] - Map (1/2)#0 (ab) switched from RUNNING to FAILED with failure cause:"
START = "ERROR ClusterEntrypoint [] - Could not start cluster entrypoint StandaloneSessionClusterEntrypoint."
CLIENT = "ERROR CliFrontend [] - Error while running the command."
ODD = "java.io.IOException: odd"


def stack(error: str, calls: str) -> str:
    return "\n".join((error, *(f"\tat {call}(X.java:1)" for call in calls.split()))).replace("~", "org.apache.flink.")


def logged(*entries: str) -> str:
    lines = "\n".join(f"2026-01-01 10:00:00,000 {entry}" for entry in entries).split("\n")
    report = log_report(lines, LOG_RULES, "flink")
    return f"{report.summary} {report.tables[0].rows} {report.facts['_advice']}"


def checked(*failures: Failure) -> str:
    results = builders.results(builders.cluster(builders.job(failures=failures)))
    hint = next(one.hint for one in results if one.code == "FLINK_JOB_RESTARTING") or ""
    assert len(hint.partition("\n")[0]) < 200
    return " ".join(hint.split())


@pytest.mark.parametrize(
    ("error", "calls", "step"),
    [
        ("java.io.EOFException: Received an incomplete BLOB key", "~runtime.blob.BlobUtils.readFully", "blob.server"),
        ("java.net.ConnectException: Connection refused", "~runtime.blob.BlobClient.<init>", "blob.server"),
        ("java.io.StreamCorruptedException: x", "~util.InstantiationUtil.deserializeObject", "the same Flink"),
        ("java.io.EOFException", "~core.memory.DataInputDeserializer.readByte", "a type change"),
        ("java.io.IOException: Unexpected magic number", "~runtime.checkpoint.Checkpoints.load", "_metadata"),
        ("java.lang.IllegalStateException: is destroyed", "~runtime.io.network.buffer.Pool.get", "follows another"),
        ("java.lang.NullPointerException", "StreamExecCalc$12.processElement", "expressions"),
        ("~table.api.TableException: Cannot parse 'ja'", "~table.data.binary.Util.toBoolean", "column's type"),
        ("java.lang.NumberFormatException: a", "java.lang.Long.parseLong com.shop.Parse.map", "com.shop.Parse.map"),
        ("a.InternalCompilerException: 64 KB", "org.codehaus.janino.CodeContext.makeSpace", "max-length"),
        ("java.lang.UnsatisfiedLinkError: GLIBCXX", "org.rocksdb.Loader.load", "ldd"),
        (ODD, "~util.Preconditions.check ~connector.kafka.sink.KafkaWriter.write", "bdops kafka check"),
        (ODD, "org.apache.hadoop.hbase.client.Table.put", "region server"),
        (ODD, "org.apache.hadoop.ipc.Client.call org.apache.hadoop.hdfs.DFSClient.rename", "bdops hdfs check"),
        (ODD, "org.apache.http.Io.read org.apache.doris.flink.Load.stop", "label-prefix"),
        (ODD, "com.shop.Sink.flush ~streaming.runtime.tasks.StreamTask.notifyCheckpointComplete", "loses rows"),
        (ODD, "com.shop.Split.read ~runtime.checkpoint.CheckpointCoordinator.restoreSavepoint", "version that wrote"),
        (ODD, "com.shop.Files.list ~runtime.source.coordinator.ExecutorNotifier.run", "on the JobManager"),
        ("a.TimeoutException: please increase 'taskmanager.memory.a-b.size'.", "~runtime.A.b", "config.yaml"),
        ("a.BadException: Did you forget to register the file?", "~api.common.cache.Cache.get", "own words"),
    ],
)
def test_a_log_and_a_check_lead_to_the_same_place(error: str, calls: str, step: str) -> None:
    thrown = stack(error, calls)
    assert step in logged(f"{TASK}\n{thrown}")
    assert step in checked(*parse.failures({"timestamp": 0, "root-exception": thrown}, 10_000))


@pytest.mark.parametrize(
    ("entry", "error", "calls", "step"),
    [
        (
            START,
            "a.IllegalConfigurationException: no dir",
            "~runtime.blob.BlobUtils.create",
            "a setting that it refuses",
        ),
        (
            START,
            "a.IllegalConfigurationException: JobManager memory configuration failed: Cannot read memory size",
            "~runtime.util.config.memory.ProcessMemoryUtils.get",
            "a setting that it refuses",
        ),
        (START, ODD, "~runtime.taskexecutor.TaskManagerServices.checkTempDirs", "io.tmp.dirs"),
        (CLIENT, "java.util.concurrent.TimeoutException", "~client.cli.CliFrontend.lambda$stop$5", "client.timeout"),
        (CLIENT, f"{ODD} 'yarn.scheduler.maximum-allocation-mb'", "~yarn.YarnClusterDescriptor.a", "yarn-site.xml"),
    ],
)
def test_an_error_of_a_start_or_a_client(entry: str, error: str, calls: str, step: str) -> None:
    assert step in logged(f"{entry}\n{stack(error, calls)}")


def test_an_error_without_a_stack_blames_nothing() -> None:
    said = checked(Failure(age_s=10, cause="IOException: odd"))
    assert "does not know" in said
    assert "source" not in said


def test_a_file_or_a_host_is_no_setting() -> None:
    assert "config.yaml" not in logged(f"{TASK}\n{ODD} at s3.amazonaws.com, /etc/yarn.keytab and jobmanager.log")


def test_the_cause_of_a_failed_checkpoint_is_told_before_its_results() -> None:
    cause = stack("Caused by: a.StoreException: too many blocks", "org.apache.hadoop.fs.azurebfs.Stream.flush")
    said = logged(
        f"INFO  Jm [] - Decline checkpoint 7\na.CheckpointException: Asynchronous task checkpoint failed.\n{cause}",
        "INFO  Jm [] - Job x switched to FAILED.\na.FlinkException: Exceeded checkpoint tolerable failure threshold.",
    )
    assert "too many blocks" in said
    assert "object store" in said


def test_the_tasks_of_a_taskmanager_that_ends_do_not_hide_why() -> None:
    fatal = f"ERROR TaskManagerRunner [] - Fatal error occurred\n{stack(ODD, '~runtime.blob.BlobClient.get')}"
    assert "blob.server" in logged(fatal, f"{TASK}\na.FlinkException: The TaskExecutor is shutting down.")
