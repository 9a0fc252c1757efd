"""Services on this machine's commands, against shell scripts that print what `docker` and `kubectl` do."""

from __future__ import annotations

import json
import os
from collections.abc import Callable
from dataclasses import replace
from datetime import UTC, datetime
from pathlib import Path
from typing import Any

import pytest

from bdops.core.model import Host, Instance, Service, Ssh
from bdops.errors import BdopsError, ConfigError, OperationFailed, StateUnknown
from bdops.transport.local_commands import RecordedCommand, run_here
from bdops.transport.remote_logs import follow_log, log_source
from bdops.transport.services import actions
from bdops.transport.services.kubernetes import BudgetRefuses
from bdops.transport.services.stop_timeouts import stop_timeout
from bdops.transport.ssh.pool import SshPool
from tests.support.containers import install

POOL = SshPool(())
RUNNING = {"state": {"running": {"startedAt": "2026-12-01T10:00:00Z"}}, "restartCount": 0}
CRASHED = {"terminated": {"exitCode": 137, "reason": "OOMKilled"}}
BACKOFF = {"state": {"waiting": {"reason": "CrashLoopBackOff"}}, "lastState": CRASHED}
Tool = Callable[..., Path]


def instance(**service: Any) -> Instance:
    host = Host(name="a", address="127.0.0.1", ssh=Ssh(none=True))
    return Instance(
        cluster="c", component="zk", host=host, roles=frozenset(), settings=None, service=Service(**service)
    )


POD = instance(manager="kubernetes", pod="zk-0", namespace="data", context="prod")
CONTAINER = instance(manager="docker", container="zk")


@pytest.fixture(autouse=True)
def tool(tmp_path: Path, monkeypatch: pytest.MonkeyPatch) -> Tool:
    """Installs both programs. They print an object for a query, run `script` otherwise, and record their calls."""
    monkeypatch.setenv("PATH", f"{tmp_path}:{os.environ['PATH']}")
    monkeypatch.setenv("BDOPS_STATE_DIR", str(tmp_path / "state"))

    def make(answer: object, script: str = "") -> Path:
        (tmp_path / "answer").write_text("" if answer is None else json.dumps(answer))
        (calls := tmp_path / "calls").write_text("")
        for name in ("docker", "kubectl"):
            query = 'case " $* " in *" get "* | *" inspect "*) exec cat answer ;; esac'
            install(tmp_path, name, f'cd "{tmp_path}"; {query}; echo "$*" >>calls; {script or ":"}')
        return calls

    make(None)
    return make


def pod(status: dict[str, Any] = RUNNING, volume: str = "persistentVolumeClaim", **metadata: Any) -> dict[str, Any]:
    return {
        "metadata": {"uid": "old", "ownerReferences": [{"kind": "StatefulSet"}], **metadata},
        "spec": {
            "containers": [{"name": "zk", "volumeMounts": [{"name": "data"}]}],
            "volumes": [{"name": "data", volume: {}}],
        },
        "status": {"phase": "Running", "containerStatuses": [{"name": "zk", **status}]},
    }


def scratch_pod(volume: str, **mount: Any) -> dict[str, Any]:
    """Return a pod with an emptyDir and one more volume."""
    scratch = pod(volume="emptyDir")
    scratch["spec"]["containers"][0]["volumeMounts"].append({"name": "other", **mount})
    scratch["spec"]["volumes"].append({"name": "other", volume: {}})
    return scratch


def container(status: str, timeout: int | None = None, *, removed: bool = False) -> dict[str, Any]:
    state = {"Status": status, "StartedAt": "2026-12-01T10:00:00.123456789Z", "ExitCode": 1}
    return {"Id": "abc", "State": state, "Config": {"StopTimeout": timeout}, "HostConfig": {"AutoRemove": removed}}


def restart(server: Instance, planned: Any = None, timeout_s: float = 10) -> None:
    actions.run_service_action(POOL, server, "restart", "job.1", timeout_s=timeout_s, say=print, planned=planned)


def with_commands(identity: str, **more: Any) -> Instance:
    return instance(manager="commands", run_on="here", identity=("sh", "-c", identity), **more)


@pytest.mark.parametrize(
    "server", [with_commands("exit 1"), instance(manager="commands", run_on="here", identity=("no-such-program",))]
)
def test_a_failed_identity_command_is_unknown_and_not_stopped(server: Instance) -> None:
    with pytest.raises(StateUnknown):
        actions.read_process(POOL, server)
    with pytest.raises(StateUnknown):
        actions.planned_runs(POOL, server, {"token": "x"})


@pytest.mark.parametrize("server", [POD, CONTAINER])
@pytest.mark.parametrize("answer", ["text", [], {"metadata": {}, "spec": {}}, container("levitating")])
def test_unexpected_output_is_unknown(tool: Tool, server: Instance, answer: object) -> None:
    tool(answer)
    with pytest.raises(StateUnknown):
        actions.read_process(POOL, server)


def test_an_empty_identity_is_stopped_only_if_the_service_can_stop() -> None:
    servers = (with_commands(":", stop=("x",), start=("y",)), with_commands(":", restart=("x",)))
    assert [actions.read_process(POOL, server).status.state for server in servers] == ["stopped", "starting"]


def test_a_plan_stores_a_digest_of_the_identity() -> None:
    first, second = (actions.read_process(POOL, with_commands(f"echo hunter{n}")).process for n in (1, 2))
    planned = actions.process_to_data(first)
    assert "hunter" not in json.dumps(planned)
    assert [actions.is_new_process(process, planned) for process in (first, second, None)] == [False, True, False]


def test_a_command_that_hangs_is_killed() -> None:
    with pytest.raises(StateUnknown) as raised:
        run_here(("sleep", "30"), timeout_s=0.1)
    assert raised.value.code == "LOCAL_COMMAND"


def test_a_restart_is_adopted_until_it_is_concluded(tmp_path: Path) -> None:
    runs, go = tmp_path / "runs", tmp_path / "go"
    script = 'echo run >>"$0"; until [ -e "$1" ]; do sleep 0.05; done'
    server = with_commands("echo same", restart=("sh", "-c", script, str(runs), str(go)))
    first = RecordedCommand("job.1.c.zk.a")
    first.start(("sh", "-c", script, str(runs), str(go)))
    with pytest.raises(OperationFailed) as raised:
        restart(server, timeout_s=0.2)
    go.touch()
    assert raised.value.code == "ACT_TIMEOUT"
    first.wait(timeout_s=10)
    restart(server)
    assert runs.read_text().split() == ["run"]
    actions.conclude_service_action(server, "job.1")
    restart(server)
    assert runs.read_text().split() == ["run", "run"]


def test_a_restart_that_fails_without_effect_fails_at_once_and_can_be_repeated(tool: Tool) -> None:
    calls = tool(container("running"), "exit 1")
    planned = actions.process_to_data(actions.read_process(POOL, CONTAINER).process)
    for _ in range(2):
        with pytest.raises(OperationFailed) as raised:
            restart(CONTAINER, planned)
        assert raised.value.code == "ACT_FAILED"
    assert calls.read_text().splitlines() == ["container restart -t 90 -- zk"] * 2


@pytest.mark.parametrize(
    ("status", "state", "has_process"),
    [
        ("running", "running", True),
        ("paused", "running", True),
        ("restarting", "starting", False),
        ("exited", "stopped", False),
    ],
)
def test_a_container_has_an_identity_only_while_it_runs(tool: Tool, status: str, state: str, has_process: bool) -> None:
    tool(container(status))
    read = actions.read_process(POOL, CONTAINER)
    assert read.status.state == state
    started = datetime(2026, 12, 1, 10, 0, 0, 123456, tzinfo=UTC)
    assert (read.process and read.process.started_at) == (started if has_process else None)


def test_a_container_keeps_its_own_stop_timeout(tool: Tool) -> None:
    calls = tool(container("running", 300))
    restart(instance(manager="docker", container="zk", context="a"))
    assert calls.read_text() == "--context=a container restart -t 300 -- zk\n"
    assert stop_timeout(POOL, CONTAINER).seconds == 300


@pytest.mark.parametrize(
    ("server", "answer", "action", "rules"),
    [
        (POD, pod(), "restart", []),
        (POD, pod(ownerReferences=[{"kind": "StrimziPodSet"}]), "restart", ["POD_OPERATOR"]),
        (POD, pod(labels={"common.k8s.elastic.co/type": "elasticsearch"}), "restart", ["POD_OPERATOR"]),
        (POD, pod(ownerReferences=None), "restart", ["POD_NOT_RECREATED"]),
        (POD, pod(ownerReferences=[{"kind": "ReplicaSet"}]), "restart", ["POD_NOT_RECREATED"]),
        (POD, pod(volume="emptyDir"), "restart", ["POD_NO_VOLUME"]),
        (POD, scratch_pod("csi"), "restart", ["POD_NO_VOLUME"]),
        (POD, scratch_pod("hostPath"), "restart", ["POD_NO_VOLUME"]),
        (POD, scratch_pod("nfs", readOnly=True), "restart", ["POD_NO_VOLUME"]),
        (POD, scratch_pod("persistentVolumeClaim"), "restart", []),
        (CONTAINER, container("running", removed=True), "restart", []),
        (CONTAINER, container("running", removed=True), "stop", ["CONTAINER_REMOVED"]),
    ],
)
def test_the_rules_for_containers(tool: Tool, server: Instance, answer: object, action: str, rules: list[str]) -> None:
    tool(answer)
    (reasons,) = actions.objections([(server, (action,))])
    assert [reason.rule for reason in reasons if reason.acceptable] == rules


def test_a_missing_pod_cannot_be_planned() -> None:
    with pytest.raises(StateUnknown):
        actions.objections([(POD, ("restart",))])


def test_a_pod_with_several_containers_needs_a_name(tool: Tool) -> None:
    both = pod()
    both["spec"]["containers"].insert(0, {"name": "exporter"})
    tool(both)
    with pytest.raises(ConfigError):
        actions.read_process(POOL, POD)
    assert POD.service is not None
    named = replace(POD, service=replace(POD.service, container="zk"))
    assert actions.read_process(POOL, named).status.state == "running"


@pytest.mark.parametrize(
    ("status", "state"),
    [
        ({**RUNNING, "restartCount": 1}, "running"),
        ({**BACKOFF, "restartCount": 1}, "starting"),
        ({**BACKOFF, "restartCount": 3}, "failed"),
        ({"state": {"waiting": {"reason": "ImagePullBackOff"}}}, "failed"),
    ],
)
def test_a_crash_is_neither_a_restart_nor_a_stable_start(tool: Tool, status: dict[str, Any], state: str) -> None:
    tool(pod())
    before = actions.read_process(POOL, POD).process
    assert before is not None
    assert actions.still_runs(POOL, POD, before)
    tool(pod(status))
    now = actions.read_process(POOL, POD)
    assert now.status.state == state
    assert not actions.is_new_process(now.process, actions.process_to_data(before))
    assert not actions.still_runs(POOL, POD, before)


def test_an_eviction_names_the_planned_pod(tool: Tool, tmp_path: Path) -> None:
    calls = tool(pod(), "cat >body; : >answer")
    restart(POD, {"token": "old"})
    path = "/api/v1/namespaces/data/pods/zk-0/eviction"
    assert calls.read_text() == f"--context=prod --namespace=data create --raw={path} --filename=-\n"
    assert json.loads((tmp_path / "body").read_text())["deleteOptions"] == {"preconditions": {"uid": "old"}}


@pytest.mark.parametrize("answer", [None, pod(uid="new"), pod({**BACKOFF, "restartCount": 9}, uid="new")])
def test_a_pod_that_was_replaced_is_not_evicted(tool: Tool, answer: object) -> None:
    calls = tool(answer)
    restart(POD, {"token": "old"})
    assert not calls.read_text()


@pytest.mark.parametrize(
    ("answer", "error", "code", "evictions"),
    [
        (pod(), "TooManyRequests", BudgetRefuses.default_code, 1),
        (pod(), "Forbidden", "ACT_FAILED", 1),
        (pod(deletionTimestamp="2026-12-01T10:00:00Z"), "", "ACT_TIMEOUT", 0),
    ],
)
def test_a_pod_that_stays_is_an_error(tool: Tool, answer: object, error: str, code: str, evictions: int) -> None:
    calls = tool(answer, f"echo 'Error from server ({error}): no' >&2; exit 1")
    with pytest.raises(BdopsError) as raised:
        restart(POD, {"token": "old"}, timeout_s=0)
    assert (raised.value.code, len(calls.read_text().splitlines())) == (code, evictions)


@pytest.mark.parametrize(
    ("status", "lines"),
    [(RUNNING, ("now",)), ({**RUNNING, "lastState": CRASHED}, ("before", "now")), (BACKOFF, ("before",))],
)
def test_the_log_of_a_pod_includes_the_run_that_crashed(tool: Tool, status: Any, lines: tuple[str, ...]) -> None:
    tool(pod(status), 'case "$*" in *--previous*) echo before ;; *) echo now ;; esac')
    assert actions.log_tail(POOL, POD) == lines


def test_a_pod_that_never_ran_reports_why_instead_of_a_log(tool: Tool) -> None:
    unschedulable = {"phase": "Pending", "conditions": [{"status": "False", "message": "0/3 nodes are available"}]}
    tool({**pod(), "status": unschedulable})
    (line,) = actions.log_tail(POOL, POD)
    assert "0/3 nodes are available" in line


def test_following_a_log_ends_with_the_pool(tool: Tool) -> None:
    tool(container("running"), "echo first >&2; exec sleep 30")
    lines: list[str] = []
    pool = SshPool(())

    def take(line: str) -> None:
        lines.append(line)
        pool.close()

    with pytest.raises(OperationFailed):
        follow_log(pool, log_source(pool, CONTAINER, timeout_s=5), 5, take, timeout_s=5)
    assert lines == ["first"]
