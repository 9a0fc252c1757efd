"""YARN, Flink and Trino: containers that all fail, limits that are mistaken, and servers that are not heard."""

from __future__ import annotations

from dataclasses import replace
from datetime import timedelta
from typing import Any

import pytest

from bdops.components.flink import log_lines as flink_log
from bdops.components.flink.state import Failure as JobFailure
from bdops.components.trino import log_lines as trino_log
from bdops.components.trino.state import Ended, Failure, Query
from bdops.components.yarn import log_lines as yarn_log
from bdops.components.yarn.checks.app_pending import QUEUE_FULL, USER_LIMIT, Reasons, Why
from bdops.components.yarn.state import ContainerRequest, YarnState
from bdops.logs.matcher import LogRules, explain
from tests.support.flink import builders as flink
from tests.support.trino import builders as trino
from tests.support.yarn import builders as yarn

FAILS_ALL = "YARN_NODE_FAILS_ALL"
NO_ANSWER = "Encountered too many errors talking to a worker node. (http://{}/v1/task/q.0.0/results/0/0 - 603 failures)"


def advice(log: str, known: LogRules) -> str:
    return "\n".join(trouble.advice for trouble, _, _ in explain(log.splitlines(), known))


def nodes(count: int, **counters: Any) -> YarnState:
    """The first so many nodes, all with these counters."""
    state = yarn.HEALTHY
    assert state.nodemanagers
    assert state.nodes
    return replace(
        state,
        expected=tuple(e for e in state.expected if e.role != "nodemanager" or e.instance <= yarn.nm(count)),
        nodemanagers=tuple(replace(n, **counters) for n in state.nodemanagers[:count]),
        nodes=state.nodes[:count],
    )


@pytest.mark.parametrize("count", [1, 2, 4])
def test_where_every_node_fails_all_none_is_to_be_drained(count: int) -> None:
    found = yarn.results(nodes(count, completed=0, failed=30, killed=2))[FAILS_ALL]
    assert found.severity.value == "warning"
    assert len(found.objects) == count
    assert "none completed" in found.objects[0].detail
    assert "yarn drain" not in (found.hint or "yarn drain")


@pytest.mark.parametrize("others", [{"completed": 0, "failed": 0}, {"completed": 70, "failed": 30}])
def test_a_node_fails_all_beside_idle_ones_or_ones_that_fail_some(others: dict[str, int]) -> None:
    state = yarn.changed(nodes(4, killed=0, **others), "nodemanagers", 1, completed=0, failed=30)
    assert [one.object for one in yarn.results(state)[FAILS_ALL].objects] == ["node1"]


@pytest.mark.parametrize(
    "counters",
    [
        {"completed": 0, "failed": 9, "killed": 0},
        {"completed": 0, "failed": 30, "killed": 25},
        {"completed": 20, "failed": 30, "killed": 0},
        {"completed": None, "failed": 30, "killed": 0},
        {"completed": 0, "failed": 30, "killed": 0, "started_at": yarn.HEALTHY.taken_at - timedelta(days=90)},
    ],
)
def test_an_only_node_that_also_does_work_is_no_finding(counters: dict[str, Any]) -> None:
    assert FAILS_ALL not in yarn.not_ok(nodes(1, **counters))


@pytest.mark.parametrize(
    ("log", "step"),
    [
        # https://github.com/dmlc/xgboost/issues/854
        ("Exit code: 127\n./train: error while loading shared libraries: libhdfs.so.0.0.0: cannot open", "ldd"),
        ("python: /lib64/libc.so.6: version `GLIBC_2.14' not found (required by ./a.so)", "ldd"),
        ("Container exited with a non-zero exit code 127", "not found"),
        ("Exception from container-launch.\nExit code: 126", "noexec"),
        ("Container exited with a non-zero exit code 134. Error file: prelaunch.err.", "hs_err"),
        ("Exit code from container container_1_0001_01_000002 is : 139", "hs_err"),
        # https://github.com/jupyterhub/yarnspawner/issues/5
        ('AccessControlException: Permission denied: user=a, access=WRITE, inode="/user/a/.b":root:a:drwx', "HDFS"),
    ],
)
def test_the_end_of_a_container_is_known_in_each_spelling(log: str, step: str) -> None:
    assert step in advice(log, yarn_log.LOG_RULES)


def test_other_numbers_are_no_such_exit_codes() -> None:
    assert not advice(
        "ScriptBasedMapping: Exception running topology.py\nExitCodeException exitCode=127:", yarn_log.LOG_RULES
    )
    assert not advice("Exit code: 1270\nExit code from container c_127 is : 0\nExit code: 0", yarn_log.LOG_RULES)


@pytest.mark.parametrize(
    ("most", "mb", "why"), [(100, 2048, USER_LIMIT), (75, 1024, USER_LIMIT), (60, 1024, QUEUE_FULL)]
)
def test_a_container_that_just_fits_is_not_held_by_the_maximum(most: int, mb: int, why: Why) -> None:
    """https://github.com/hortonworks/data-tutorials/issues/814"""
    state = yarn.changed(nodes(1), "nodes", 1, used_mb=2048, free_mb=2048)
    state = yarn.changed(state, "queues", 1, share_percent=49, most_percent=most, used_percent=50, user_limit_factor=1)
    assert state.apps
    assert state.totals
    app = replace(state.apps[0], queue="root.small", containers=1, used_mb=2048)
    state = replace(state, apps=(app,), totals=replace(state.totals, total_mb=4096))
    assert Reasons(state).of_want(app, ContainerRequest(count=1, mb=mb, cores=1)) == why


def test_the_only_node_has_bad_folders() -> None:
    """https://github.com/viirya/puppet-hadoop/issues/1"""
    state = yarn.changed(nodes(1), "nodes", 1, state="UNHEALTHY", health="1/1 local-dirs turned bad: /home/yarn/a")
    assert "df -h" in (yarn.results(state)["YARN_NODES_UNHEALTHY"].hint or "")


def restart_hint(cause: str) -> str:
    job = flink.job(completed=None, failures=tuple(JobFailure(age_s=n, cause=cause) for n in (30, 170, 300)))
    return next(r for r in flink.results(flink.cluster(job)) if r.code == "FLINK_JOB_RESTARTING").hint or ""


@pytest.mark.parametrize(
    "who", ["The heartbeat of TaskManager", "Heartbeat of TaskManager", "The heartbeat of ResourceManager"]
)
def test_a_missed_heartbeat_leads_to_memory(who: str) -> None:
    """https://github.com/DTStack/chunjun/issues/1128"""
    said = f"TimeoutException: {who} with id container_1_0003_01_000010(node3:37810) timed out."
    assert "memory" in restart_hint(said)
    assert "memory" in advice(said, flink_log.LOG_RULES)


def test_no_savepoint_of_a_job_that_its_bucket_refuses() -> None:
    """https://github.com/lyft/flinkk8soperator/issues/119"""
    assert "bucket" in restart_hint("AmazonS3Exception: Access Denied (Service: Amazon S3; Status Code: 403)")


def test_jobs_would_go_with_their_jobmanager() -> None:
    """https://github.com/spotify/flink-on-k8s-operator/issues/683"""
    assert "HA_OFF" in flink.wrong(flink.cluster(setup={"ha": "none", "ha_place": None, "ha_storage": None}))


def test_a_query_hangs_after_a_worker_went_down() -> None:
    """https://github.com/trinodb/trino/issues/12554"""
    query = Query(id="q", state="RUNNING", elapsed_s=1500, queued_s=0, cpu_s=0.01, progress_percent=100)
    assert "WORKERS" in trino.wrong(trino.state_of("active", "down", queries=(query,)))


def no_answer_hint(address: str, uptime_s: float) -> str:
    failure = Failure(name="PAGE_TRANSPORT_TIMEOUT", type="INTERNAL_ERROR", count=3, message=NO_ANSWER.format(address))
    state = trino.with_server(trino.state_of("active", ended=Ended(total=3, failures=(failure,))), 1, uptime_s=uptime_s)
    assert state.nodes
    state = replace(state, nodes=(state.nodes[0], replace(state.nodes[1], uri=f"http://{address}")))
    return trino.results(state)["FAILURES"].hint or ""


def test_a_worker_ended_under_load() -> None:
    """https://github.com/trinodb/trino/issues/25341"""
    hint = no_answer_hint("10.0.0.1:8080", 120)
    assert "memory" in hint
    assert "node1 announces" not in hint


def test_a_worker_announces_another_address() -> None:
    """https://github.com/trinodb/trino/issues/9341"""
    assert "node1 announces http://192.168.0.98:30080" in no_answer_hint("192.168.0.98:30080", 90000)
    assert "node1 announces" not in no_answer_hint("worker-1.internal:8080", 90000)
    assert "announces" in advice(NO_ANSWER.format("192.168.0.98:30080"), trino_log.LOG_RULES)
