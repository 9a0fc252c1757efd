"""YARN, Flink and Trino: what a yes of `can-stop` takes for granted, full heaps, and troubles that are met often."""

from __future__ import annotations

import pytest

from bdops.cli.can_stop import stop_notes
from bdops.components.flink import gates as flink_gates
from bdops.components.flink.log_lines import LOG_RULES as FLINK
from bdops.components.trino import gates as trino_gates
from bdops.components.trino.collect import parse
from bdops.components.trino.log_lines import LOG_RULES as TRINO
from bdops.components.yarn.gates import stop_facts
from bdops.components.yarn.log_lines import LOG_RULES as YARN
from bdops.core.gate import GateFacts, evaluate
from bdops.logs.matcher import LogRules, explain, find_exit_cause, match_entry
from tests.support.flink import builders as flink
from tests.support.trino import builders as trino
from tests.support.yarn import builders as yarn


def notes(facts: GateFacts, *names: str) -> str:
    return "\n".join(stop_notes(facts, evaluate(facts, names)))


def test_a_node_with_containers_is_drained_first_and_an_empty_one_needs_no_note() -> None:
    assert "drain" in notes(stop_facts(yarn.HEALTHY), yarn.nm(3))
    assert "recovery" not in notes(stop_facts(yarn.HEALTHY), yarn.nm(3))
    assert not notes(stop_facts(yarn.changed(yarn.HEALTHY, "nodes", 3, containers=0)), yarn.nm(3))


def test_the_jobs_that_a_stop_restarts_are_named() -> None:
    facts = flink_gates.gate_facts(flink.HEALTHY)
    assert "orders" in notes(facts, flink.BUSY)
    assert "orders" in notes(facts, flink.LEADER)
    assert not notes(facts, flink.IDLE)
    assert not notes(facts, flink.STANDBY)


def test_a_worker_must_be_told_to_shut_down_and_a_refusal_has_no_note() -> None:
    facts = trino_gates.gate_facts(trino.state_of(*["active"] * 10))
    assert notes(facts, trino.name_of(1), trino.name_of(2)).count("bdops trino stop") == 1
    assert not notes(facts, *map(trino.name_of, range(1, 9)))


@pytest.mark.parametrize(
    ("number", "percent", "full_gcs", "warns"),
    [(1, 99, 40, True), (0, 99, 40, True), (1, 99, 0, False), (1, 99, None, False), (1, 80, 40, False)],
)
def test_one_full_heap_counts_only_with_full_collections(
    number: int, percent: int, full_gcs: int | None, warns: bool
) -> None:
    state = trino.state_of("active", "active", "active")
    state = trino.with_server(state, number, heap_max_bytes=100, heap_used_bytes=percent, full_gcs=full_gcs)
    assert ("HEAP" in trino.wrong(state)) is warns


def test_full_collections_are_read_from_the_collector() -> None:
    assert parse.full_gc_fields({"CollectionCount": 3, "CollectionTime": 4500}) == {"full_gcs": 3, "full_gc_s": 4.5}


@pytest.mark.parametrize(
    ("known", "first"),
    [
        (YARN, "ERROR Error starting NodeManager"),
        (FLINK, "ERROR Could not start cluster entrypoint X."),
        (TRINO, "2026-03-01T12:00:00.000Z\tERROR\tmain\tio.trino.server.Server\tUnable to create injector"),
    ],
)
@pytest.mark.parametrize(
    ("cause", "advice"),
    [
        ("RemoteException: Cannot create directory /x. Name node is in safe mode.", "hdfs check"),
        ("AccessControlException: Permission denied: user=a, access=WRITE", "hdfs dfs -ls"),
        ("java.io.FileNotFoundException: /data/x (Permission denied)", "namei"),
        ("java.nio.file.AccessDeniedException: /data/x", "namei"),
        ("java.io.IOException: Read-only file system", "dmesg"),
        ("java.net.UnknownHostException: nn", "getent"),
        ("java.net.BindException: Cannot assign requested address", "ip address"),
        ("ConnectionLossException: KeeperErrorCode = ConnectionLoss", "zk check"),
        ("NoAuthException: KeeperErrorCode = NoAuth for /a", "getAcl"),
        ("java.io.IOException: keystore password was incorrect", "keytool"),
        ("java.lang.NoClassDefFoundError: a/B", "jar"),
        ("java.lang.IllegalStateException: odd", "deepest cause"),
    ],
)
def test_what_ends_any_java_server_is_known_of_each(known: LogRules, first: str, cause: str, advice: str) -> None:
    log = [first, f"Caused by: {cause}"]
    found = find_exit_cause(log, known)
    assert found
    assert advice in found[0].advice
    assert next(explain(log, known))[0].advice == found[0].advice


@pytest.mark.parametrize(
    ("state", "advice"),
    [("CANCELLING", "task.cancellation.timeout"), ("INITIALIZING", "JobManager"), ("RUNNING", "FLINK_SLOTS")],
)
def test_a_stuck_job_has_the_advice_of_its_state(state: str, advice: str) -> None:
    results = flink.results(flink.cluster(flink.job(state=state, tasks_running=0)))
    assert advice in (next(r for r in results if r.code == "FLINK_JOB_MISSING").hint or "")


@pytest.mark.parametrize(
    ("known", "error", "advice"),
    [
        (YARN, "exitCode: -102 Container preempted by scheduler", "disable_preemption"),
        (YARN, "Application is killed by ResourceManager as it has exceeded the lifetime period.", "lifetime"),
        (YARN, "Invalid label resource request, cluster do not contain , label= gpu", "accessible-node-labels"),
        (YARN, "exitCode: -1000 java.net.UnknownHostException: ns1", "getent"),
        (FLINK, "Container preempted by scheduler", "queue"),
        (FLINK, "AmazonS3Exception: Access Denied (Status Code: 403)", "bucket"),
        (FLINK, "Please reduce your request rate", "interval"),
        (FLINK, "java.lang.reflect.InaccessibleObjectException: Unable to make field", "--add-opens"),
        (FLINK, "java.lang.UnsupportedClassVersionError: a/B", "java -version"),
        (FLINK, "com.esotericsoftware.kryo.KryoException: Unable to find class", "old jar"),
        (FLINK, "Trying to access closed classloader.", "lib"),
        (TRINO, "Failed to spill pages", "spiller-spill-path"),
        (TRINO, "HIVE_WRITER_DATA_ERROR No space left on device", "df"),
        (TRINO, "ABANDONED_TASK", "coordinator"),
        (TRINO, "SERVER_STARTING_UP", "/v1/info"),
        (TRINO, "ICEBERG_COMMIT_ERROR", "snapshots"),
        (TRINO, "ICEBERG_MISSING_METADATA", "register_table"),
    ],
)
def test_frequent_errors_of_work_have_a_next_step(known: LogRules, error: str, advice: str) -> None:
    found = match_entry(error, known)
    assert found
    assert advice in found.advice
