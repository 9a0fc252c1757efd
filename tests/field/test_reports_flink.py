"""Troubles of Flink that operators have reported in public, and what is right to say of each."""

from __future__ import annotations

from dataclasses import replace

import pytest

from bdops.checks.model import CheckResult
from bdops.components.flink.gates import gate_facts
from bdops.components.flink.log_lines import LOG_RULES
from bdops.components.flink.state import Checkpoint, ExpectedServer, Failure, FlinkState, Job
from bdops.core.gate import evaluate
from tests.support.flink.builders import BUSY, IDLE, LEADER, ORDERS, OTHER_IDLE, STANDBY, cluster, job, results, wrong
from tests.unit.components.flink.test_checks import chain

NO_SLOTS = "NoResourceAvailableException: Could not acquire the minimum required resources."
BUFFERS = "IOException: Insufficient number of network buffers: required 65, but only 33 available."
NO_FOLDER = "IOException: Failed to create directory for shared state: file:/opt/flink/checkpoint/abc/shared"
METASPACE = "OutOfMemoryError: Metaspace."


def result(state: FlinkState, code: str) -> CheckResult:
    return next(one for one in results(state) if one.code == f"FLINK_{code}")


def failed(cause: str) -> Job:
    return job(state="FAILED", tasks_running=0, in_state_s=60, failures=(Failure(age_s=60, cause=cause),))


def writing_to(folder: str, number: int = 7, **changes: object) -> Job:
    return job(completed=Checkpoint(id=number, age_s=20, path=f"{folder}/chk-{number}"), **changes)


def test_a_parallelism_above_the_slots() -> None:
    # https://github.com/datavane/tis/issues/331
    waiting = job(tasks_running=0, tasks_waiting=4, failures=(Failure(age_s=20, cause=NO_SLOTS),))
    assert "parallelism" in (result(cluster(waiting, without=(IDLE, OTHER_IDLE)), "SLOTS").hint or "")


def test_no_taskmanager_was_started() -> None:
    # https://github.com/Aleksandr-Filichkin/flink-k8s/issues/1
    assert chain(cluster(failed(NO_SLOTS), without=(BUSY, IDLE, OTHER_IDLE)), "orders")[-1] == "FLINK_TASKMANAGERS"


def test_the_jobmanager_was_killed_for_its_memory() -> None:
    # https://github.com/GoogleCloudPlatform/flink-on-k8s-operator/issues/464
    assert wrong(cluster(without=(LEADER, STANDBY), jobs=None, leader=None))["JOBMANAGER"] == "critical"


def test_checkpoints_expire_while_a_source_copies_a_table() -> None:
    # https://github.com/apache/flink-cdc/issues/273
    expired = Checkpoint(id=17, age_s=280, error="Checkpoint expired before completing.")
    state = cluster(job(completed=None, failed=expired, timeout_s=180))
    assert chain(state, "orders") == ["FLINK_CHECKPOINT_AGE", "FLINK_CHECKPOINT_SLOW"]


def test_a_checkpoint_that_fails_without_a_reason_leads_to_the_log() -> None:
    # https://553668.com/manong/1035920.html
    state = cluster(job(completed=None, failed=Checkpoint(age_s=20, error="Asynchronous task checkpoint failed.")))
    assert "bdops flink log" in (result(state, "CHECKPOINT_AGE").hint or "")


@pytest.mark.parametrize(
    ("error", "advice"),
    [
        (METASPACE, "jvm-metaspace.size"),  # https://github.com/apache/iceberg/issues/3776
        (BUFFERS, "taskmanager.memory.network"),  # https://github.com/apache/beam/issues/34450
        (NO_FOLDER, "may write"),  # https://github.com/chainbase-labs/manuscript-core/issues/137
        ("FileSystemException: /a/1.sst -> /b/1.sst: Invalid cross-device link", "one local disk"),  # as above
        ("RocksDBException: while link file to /mnt/1.sst: /mnt/db/1.sst: Not supported", "one local disk"),
    ],
)
def test_an_error_is_named_and_its_line_in_the_log_is_known(error: str, advice: str) -> None:
    assert error in repr(result(cluster(failed(error)), "JOB_FAILED"))
    assert any(
        advice in one.advice for one in (*LOG_RULES.ends, *LOG_RULES.others) if any(mark in error for mark in one.marks)
    )


def test_two_applications_with_the_same_job_id_share_a_folder() -> None:
    # https://github.com/apache/streampark/issues/866
    yarn = (ExpectedServer(name="prod/flink/rm1/resourcemanager", host="rm1", role="resourcemanager"),)
    zero = "0" * 32
    orders = writing_to(f"hdfs:///chk/{zero}", id=zero)
    together = cluster(orders, writing_to(f"hdfs:///chk/{zero}", 90, id=zero, name="billing"), expected=yarn)
    apart = cluster(orders, writing_to(f"hdfs:///billing/{zero}", id=zero, name="billing"), expected=yarn)
    assert wrong(together)["CHECKPOINT_FOLDER"] == "warning"
    assert "CHECKPOINT_FOLDER" not in wrong(apart)


def test_checkpoints_on_the_disks_of_the_hosts() -> None:
    # https://www.volcengine.com/article/272003
    local = writing_to(f"file:/data/{ORDERS.id}")
    assert wrong(cluster(local)) == {}  # it may be NFS
    assert "only if all hosts share" in result(cluster(local), "CHECKPOINT_FOLDER").summary
    gone = Failure(age_s=5, cause=f"FileNotFoundException: /data/{ORDERS.id}/chk-7/5364 (No such file or directory)")
    assert chain(cluster(replace(local, failures=(gone,))), "orders")[-1] == "FLINK_CHECKPOINT_FOLDER"
    assert wrong(cluster(replace(local, failures=(replace(gone, age_s=5000),)))) == {}  # it has a checkpoint since


@pytest.mark.parametrize(
    ("folder", "shared", "may"),
    [
        ("file:/data", (), False),
        ("/data", (), False),
        ("file:/data2", ("/data",), False),
        ("file:///data/flink", ("/data/",), True),
        ("hdfs:///data", (), True),
    ],
)
def test_no_server_stops_while_checkpoints_may_be_on_its_own_disk(
    folder: str, shared: tuple[str, ...], may: bool
) -> None:
    # https://www.volcengine.com/article/272003
    facts = gate_facts(cluster(writing_to(f"{folder}/{ORDERS.id}"), shared_dirs=shared))
    for server in (BUSY, LEADER):
        assert [reason.rule for reason in evaluate(facts, [server]).reasons] == ([] if may else ["FLINK_LOCAL_STATE"])
    assert not evaluate(facts, [IDLE]).reasons
