"""Troubles of YARN by their families: the include file, why applications wait or fail, and what is worth a look."""

from __future__ import annotations

import json
import time
from collections.abc import Callable
from dataclasses import replace
from datetime import timedelta
from pathlib import Path
from types import SimpleNamespace
from typing import Any

import pytest

from bdops.components.yarn import facts, gates
from bdops.components.yarn.checks.app_failures import advice_for, failure_cause
from bdops.components.yarn.collect import parse
from bdops.components.yarn.collect.collector import read_state
from bdops.components.yarn.log_lines import LOG_RULES
from bdops.components.yarn.operations import drain, restart
from bdops.components.yarn.operations.exclude_files import with_host_files
from bdops.components.yarn.state import App, ContainerRequest, EndedApps, IncludeFile, LabelShare, YarnState
from bdops.components.yarn.views import reports
from bdops.core.gate import Permission, evaluate
from bdops.core.plan import Step
from bdops.errors import OperationFailed
from bdops.logs.matcher import explain
from bdops.transport.ssh.pool import SshPool
from tests.support import servers
from tests.support.answers import deployment_of
from tests.support.sshd import running_sshd
from tests.support.yarn.builders import DATA, HEALTHY, changed, nm, not_ok, results, rm, with_setting

ALL = tuple(f"node{n}.lab.test" for n in (1, 2, 3, 4))
DEPLOYMENT = deployment_of("yarn", {"roles": {"resourcemanager": {"hosts": ["node1"]}}})


def including(*names: str, manager: int = 2, error: str | None = None, state: YarnState = HEALTHY) -> YarnState:
    state = with_setting(state, "managers", manager, facts.INCLUDE_PATH, "/etc/hadoop/include")
    return replace(state, included=(IncludeFile(instance=rm(manager), names=names, error=error),))


@pytest.mark.parametrize(
    ("names", "is_refused"),
    [
        ((), False),
        (ALL, False),
        (ALL[1:], True),
        (ALL[:3], False),
        (("127.233.1.1", *ALL[1:]), False),
        (("node1", *ALL[1:]), True),
        (("NODE1.lab.test", *ALL[1:]), True),
    ],
    ids=["empty", "whole", "one lacks", "the drained one lacks", "by address", "by a short name", "in capitals"],
)
def test_a_drain_throws_out_no_node_that_the_include_file_lacks(names: tuple[str, ...], is_refused: bool) -> None:
    reasons = gates.drain_reasons(including(*names), [nm(4)])
    assert [r.rule for r in reasons] == [gates.EXCLUDE_DIFFERS] * is_refused
    assert (drain.force_obstacle(including(*names), [nm(4)]) is not None) is is_refused


def test_an_include_file_that_cannot_be_read_is_not_an_empty_one() -> None:
    for state in (including(error="no login"), replace(including(), included=None)):
        assert evaluate(gates.stop_facts(state), [rm(2)]).verdict is Permission.UNKNOWN
        assert gates.drain_reasons(state, [nm(4)])
        assert drain.force_obstacle(state, [nm(4)])


def test_the_include_file_of_the_standby_holds_a_failover_and_no_drain() -> None:
    state = including(*ALL[1:], manager=1)
    assert [r.rule for r in evaluate(gates.stop_facts(state), [rm(2)]).reasons] == [gates.EXCLUDE_DIFFERS]
    assert not gates.drain_reasons(state, [nm(4)])


@pytest.mark.parametrize(
    ("state", "acts", "said"),
    [
        (including(*ALL[1:]), (restart.DRAIN,), "node1.lab.test, which would leave"),
        (including(*ALL[:3]), (restart.DRAIN, restart.UNDRAIN), "not be let in again"),
        (
            including(*ALL[:3], state=changed(HEALTHY, "nodes", 4, state="DECOMMISSIONED")),
            (restart.UNDRAIN,),
            "stay out",
        ),
    ],
)
def test_an_act_stops_before_it_changes_a_file(state: YarnState, acts: tuple[str, ...], said: str) -> None:
    step = Step(id="1", component="yarn", name="node4", acts=acts, args={"nodes": [nm(4)]})
    no_pool: Any = None
    context: Any = SimpleNamespace(accepts=lambda rule: False, has_override=lambda object, key: False, attempt=1)
    with pytest.raises(OperationFailed, match=said):
        getattr(drain.Drainer(no_pool, DEPLOYMENT, lambda: state), acts[0])(step, context)


def test_the_include_file_is_read_from_the_host(tmp_path: Path, eventually: Callable[..., object]) -> None:
    (file := tmp_path / "include").write_text("Node1 node2 # node3\n\n#node4\n")
    manager = replace((HEALTHY.managers or ())[0], settings={facts.INCLUDE_PATH: str(file)})
    (folder := tmp_path / "sshd").mkdir()
    with running_sshd(folder, "127.77.34.2", eventually) as host, SshPool([host]) as pool:
        instance = replace(DEPLOYMENT.instances[0], host=host)
        state = replace(HEALTHY, managers=(replace(manager, instance=instance.name),))
        found = with_host_files(pool, replace(DEPLOYMENT, instances=(instance,)), state, timeout_s=60)
    assert (found.included, found.excluded) == ((IncludeFile(instance=instance.name, names=("Node1", "node2")),), ())


def test_a_node_that_the_include_file_keeps_out_is_not_just_undrained() -> None:
    for how, code in (("DECOMMISSIONED", "YARN_NODE_DRAINING"), ("SHUTDOWN", "YARN_NODES_LOST")):
        state = including(*ALL[:3], state=changed(HEALTHY, "nodes", 4, state=how))
        assert "include file lacks node4" in str(results(state)[code].hint)


def test_a_node_that_has_registered_as_localhost_is_not_sought_on_the_network() -> None:
    state = changed(HEALTHY, "nodes", 4, id="localhost:8041")
    assert "/etc/hosts" in str(results(state)["YARN_NODES_LOST"].hint)


def test_the_plan_of_a_drain_names_a_stream_that_it_would_wait_for() -> None:
    state = changed(HEALTHY, "apps", 3, age_s=9e5)
    assert "_0003 is there" in restart.drain_targets(state, [nm(4)])[0].note
    assert "is there" not in restart.drain_targets(state, [nm(3)])[0].note


ACTIVATED = "Application is Activated, waiting for resources to be assigned for AM."


def waits(said: str = ACTIVATED, base: YarnState = HEALTHY, **more: Any) -> YarnState:
    app = App(**{"id": "w", "state": "ACCEPTED", "queue": "root.default", "age_s": 900, "diagnostics": said, **more})
    return replace(base, apps=(*(base.apps or ()), app))


def nodes(**fields: Any) -> YarnState:
    return replace(HEALTHY, nodes=tuple(replace(n, **fields) for n in HEALTHY.nodes or ()))


def queue(base: YarnState = HEALTHY, **fields: Any) -> YarnState:
    return changed(base, "queues", 3, **fields)


def all_said(state: YarnState, code: str) -> str:
    found = results(state)[code]
    return " ".join((found.summary, *(f.detail for f in found.objects), found.hint or ""))


GPU_NODE = changed(HEALTHY, "nodes", 1, labels=("gpu",))
AT_ITS_MOST = LabelShare(label="gpu", share_percent=10, most_percent=30, used_percent=30)
WAITS = {
    "each running node has one": waits(base=nodes(labels=("core",))),
    "has its label gpu": waits(f"{ACTIVATED} Details : AM Partition = gpu ;"),
    "labels.gpu.capacity": waits(f"{ACTIVATED} AM Partition = gpu ; Queue's Absolute capacity = 0.0 % ;", GPU_NODE),
    "labels.gpu.maximum-capacity": waits(base=queue(GPU_NODE, labels=(AT_ITS_MOST,)), label="gpu"),
    "capacity.root.team.maximum-capacity": waits(base=queue(full_above="root.team")),
    "max-parallel-apps": waits("", queue(most_apps=2)),
    "needs 4.0 GiB: no node is that large": waits("(Resource request: <memory:4096, vCores:1> exceeds the available"),
    "cpu-vcores": waits(base=nodes(free_cores=1), wants=(ContainerRequest(count=1, mb=512, cores=2),)),
    "resource-plugins": waits(base=nodes(free_gpus=0), wants=(ContainerRequest(count=1, mb=512, gpus=1),)),
    "certain hosts or racks": waits(wants=(ContainerRequest(count=1, mb=512, placed=True),)),
    "an earlier master": waits(f"{ACTIVATED} Skipped scheduling for this Node as its black listed."),
    "outside YARN": waits("User launched the Application Master, since it's unmanaged."),
    "app-activities/w": waits(base=nodes(free_cores=-3), wants=(ContainerRequest(count=1, mb=512, cores=2),)),
    "Only a master runs": waits("Queue's AM resource limit exceeded.", changed(HEALTHY, "apps", 1, containers=1)),
    "The largest is": waits(base=nodes(free_mb=0)),
    "preemption": waits(base=changed(nodes(free_mb=0), "queues", 2, used_percent=80)),
    "offers 8 GiB": waits(base=nodes(free_mb=0, used_mb=8192)),
    "has not stored it": waits("", state="NEW_SAVING", age_s=150),
}


@pytest.mark.parametrize("words", WAITS)
def test_why_an_application_waits(words: str) -> None:
    assert words in all_said(WAITS[words], "YARN_APPS_WAITING")
    assert not_ok(WAITS[words]) == {"YARN_APPS_WAITING": "warning"}


def test_each_reason_to_wait_has_its_own_cure() -> None:
    state = waits("Queue's AM resource limit exceeded.", waits(label="gpu", queue="root.batch"))
    hint = str(results(state)["YARN_APPS_WAITING"].hint)
    assert "maximum-am-resource-percent" in hint
    assert "replaceLabelsOnNode" in hint


def test_the_limits_of_labels_and_of_queues_above_are_read() -> None:
    label = {"partitionName": "gpu", "absoluteCapacity": 10, "absoluteMaxCapacity": 30, "absoluteUsedCapacity": 30}
    parts = {"queueCapacitiesByPartition": [{"partitionName": ""}, label]}
    leaf = {"queueName": "a", "capacities": parts, "maxParallelApps": 2**31 - 1}
    team = {"queueName": "team", "absoluteUsedCapacity": 40, "absoluteMaxCapacity": 40, "queues": {"queue": [leaf]}}
    (found,) = parse.queues({"scheduler": {"schedulerInfo": {"queueName": "root", "queues": {"queue": [team]}}}})
    assert (found.full_above, found.labels, found.most_apps) == ("root.team", (AT_ITS_MOST,), None)


def test_a_server_is_asked_what_a_waiting_master_wants_and_who_was_killed() -> None:
    gpus = {"resourceInformation": [{"name": "yarn.io/gpu", "value": 2}]}
    request = {"resourceName": "*", "numContainers": 1, "capability": {"memory": 1, "resourceInformations": gpus}}
    apps = [
        {"id": "w", "state": "ACCEPTED", "elapsedTime": 900_000},
        {"id": "k", "state": "KILLED", "finalStatus": "KILLED"},
    ]
    pages = {
        "info": (DATA / "server" / "info.json").read_text(),
        "apps": json.dumps({"apps": {"app": apps}}),
        "w": json.dumps({"app": {"resourceRequests": [request]}}),
    }
    with servers.serving(servers.http(pages)) as port:
        deployment = deployment_of("yarn", {"roles": {"resourcemanager": {"hosts": ["node1"], "http_port": port}}})
        state = read_state(deployment, timeout_s=30, readings=frozenset({"apps", "ended"}))
    assert state.apps
    assert state.ended
    assert state.apps[0].wants == (ContainerRequest(count=1, mb=1, gpus=2),)
    assert [a.id for a in state.ended.killed or ()] == ["k"]


def failed(said: str, **more: Any) -> App:
    return parse.app({"id": "application_1_7", "state": "FAILED", "queue": "root.batch", "diagnostics": said, **more})


def ended(*apps: App, killed: tuple[App, ...] = ()) -> YarnState:
    return replace(HEALTHY, ended=EndedApps(window_s=600, count=40, failed=apps, killed=killed))


LIFETIME = failed("Application is killed by ResourceManager as it has exceeded the lifetime period.")
LOOKS = {
    "root.default.maximum-am": waits("Queue's AM resource limit exceeded.", age_s=90),
    "has not come back": waits("Attempt recovered after RM restart"),
    "has 5 containers": changed(HEALTHY, "apps", 1, age_s=9000, wants=(ContainerRequest(count=90, mb=2000),)),
    "waits for 70 containers: the queue's maximum": queue(pending=70, most_percent=18.8),
    "takes no new application": queue(state="STOPPED"),
    "lost 40 containers": changed(HEALTHY, "apps", 1, preempted=40),
    "-am ALL": changed(HEALTHY, "apps", 1, restarts=1),
    "a.OddException: odd": ended(failed("User class threw exception: a.OddException: odd")),
    "maximum-application-lifetime": ended(killed=(LIFETIME,)),
    "has run for": changed(HEALTHY, "apps", 1, kind="MAPREDUCE", age_s=40_000),
    "only these run 3.3.6": changed(HEALTHY, "nodes", 1, version="3.3.6"),
    "offers no memory": changed(HEALTHY, "nodes", 1, used_mb=0, free_mb=0),
    "Compare its clock": changed(HEALTHY, "nodes", 1, health_at=HEALTHY.taken_at + timedelta(hours=2)),
    "NodeManager started": HEALTHY,
    "changed its role": HEALTHY,
}


@pytest.mark.parametrize("words", LOOKS)
def test_what_is_worth_a_look_is_told_and_pages_nobody(words: str) -> None:
    assert not not_ok(LOOKS[words])
    assert any(words in r.summary.partition("worth a look")[2] for r in results(LOOKS[words]).values())


def test_a_quiet_cluster_has_nothing_to_look_at() -> None:
    later = HEALTHY.taken_at + timedelta(days=1)
    state = replace(nodes(health_at=later), taken_at=later, ended=EndedApps(window_s=600, count=9))
    assert not [r.summary for r in results(state).values() if "worth a look" in r.summary]


def test_single_failures_are_listed_with_their_next_steps() -> None:
    found, steps = reports.failed_apps(ended(failed("exited with exitCode: 1"), killed=(LIFETIME,)), "batch").tables
    assert len(list(found.rows)) == 2
    assert ["lifetime" in row["remedy"] for row in steps.rows] == [False, True]


EXITED = "It failed 2 times due to AM Container for b exited with  exitCode: {}\nFailing this attempt.Diagnostics: "
LAUNCH = EXITED.format(1) + (
    "[2026-01-01 10:00:00.000]Exception from container-launch.\nExit code: 1\n[2026-01-01 10:00:00.100]Container "
    "exited with a non-zero exit code 1. Error file: prelaunch.err.\nLast 4096 bytes of prelaunch.err :\n{}\n"
    "Last 4096 bytes of stderr :\n{}\nFor more detailed output, check the application tracking page"
)
LOG4J = (
    "log4j:WARN No appenders could be found for logger (a.B).\nlog4j:WARN Please initialize the log4j system properly."
    "\nlog4j:WARN See http://logging.apache.org/log4j/1.2/faq.html#noconfig for more info.\n"
)
TRACEBACK = 'a.OddError: outer\nFile "a.py", line 3, in f\n g()\nFile "b.py", line 9, in g\n h()\nKeyError: the cause'


@pytest.mark.parametrize(
    "said",
    [
        f"a.WrapException: outer\nCaused by: a.OddException: /{'long/' * 90} has the cause\n at a.B.c(B.java:1)",
        f"a.WrapException: {'outer ' * 60}: a.OddException: the cause\n at a.B.c(B.java:1)",
        f"a.WrapException: {'noise ' * 400}Caused by: a.OddException: the cause at a.B.c(B.java:1) {'noise ' * 400}",
        LAUNCH.format("", LOG4J + "this is the cause"),
        LAUNCH.format("launch_container.sh: line 4: the cause", ""),
        LAUNCH.format("", TRACEBACK),
        EXITED.format(1) + "Exception from container-launch. Shell error output: the cause Shell output: main",
        EXITED.format(1) + "Exception from container-launch. Exception message: the cause Stack trace: exitCode=1",
    ],
    ids=["long", "wrapped", "in the middle", "after noise", "before the launch", "Python", "the shell", "Hadoop 2"],
)
def test_the_cause_is_quoted_and_not_what_is_around_it(said: str) -> None:
    assert failure_cause(failed(said)).endswith("the cause")


def test_long_diagnostics_of_many_applications_are_read_quickly() -> None:
    began = time.process_time()
    for text in ("a." * 9000, "Caused by: " * 900, ", line " * 900, "xError: " * 900):
        for _ in range(20):
            failure_cause(failed(text))
    assert time.process_time() - began < 2


@pytest.mark.parametrize(
    ("said", "advice"),
    [
        (EXITED.format(-103), "vmem-check-enabled"),
        (EXITED.format(-104), "memoryOverhead"),
        (EXITED.format(-101), "folders"),
        (EXITED.format(154), "KillMode"),
        (EXITED.format(0), "signed off"),
        (EXITED.format(15), "user's code"),
        (EXITED.format(77), "yarn logs -applicationId application_1_7"),
        (LAUNCH.format("launch_container.sh: ${hdp.version}: bad substitution", ""), "mapred-site.xml"),
        (LAUNCH.format("", "ModuleNotFoundError: No module named 'odd'"), "PYSPARK_PYTHON"),
        (LAUNCH.format("", "java.lang.NoClassDefFoundError: a/B"), "Ship the jar"),
        (LAUNCH.format("", "image: odd/one is not trusted. Invalid docker mount"), "container-executor.cfg"),
        ("Task failed task_1_2_m_000003 Job failed as tasks failed. failedMaps:1", "One task"),
        ("Application killed on recovery as it was submitted to queue a which no longer exists", "Submit it again"),
        ("Application application_1_7 was killed by user ann at 10.0.0.1", "audit"),
        ("Reject application a submitted by user ann application rejected by placement rules.", "id USER"),
        ("Uncaught exception: org.apache.spark.SparkException: Failed to connect to driver!", "spark.driver.host"),
        ("Session timed out, sessionTimeoutInterval=600000 ms Session stats:submittedDAGs=0", "no work"),
        (EXITED.format(-100) + "Container expired since it was unused", "not started"),
        ("", "no reason"),
    ],
)
def test_a_failure_gets_the_next_step_of_its_family(said: str, advice: str) -> None:
    found = advice_for(failed(said))
    assert advice in found
    assert len(found.splitlines()[0]) < 220


def test_logs_that_were_not_collected_are_sought_on_the_node() -> None:
    app = failed(EXITED.format(1), logAggregationStatus="DISABLED", amHostHttpAddress="node3:8042")
    assert "log-dirs on node3" in advice_for(app)


@pytest.mark.parametrize(
    ("health", "advice", "not_advice"),
    [
        ("1/1 local-dirs have errors: [ /a : Directory is not writable: /a ]", "namei", "make room"),
        ("1/1 log-dirs usable space is below configured utilization percentage", "make room", "namei"),
        ("1/1 local-dirs are bad: /a", "df -h", "namei"),
        ("Node health script timed out", "hangs", "make room"),
    ],
)
def test_the_cure_of_a_node_follows_its_report(health: str, advice: str, not_advice: str) -> None:
    hint = str(results(changed(HEALTHY, "nodes", 1, state="UNHEALTHY", health=health))["YARN_NODES_UNHEALTHY"].hint)
    assert advice in hint
    assert not_advice not in hint


@pytest.mark.parametrize(
    ("number", "fields", "code", "advice"),
    [
        (2, {"gc_s_per_min": 20}, "YARN_RM_LOAD", "its heap has room"),
        (1, {"ha_state": "active"}, "YARN_RM_ACTIVE", "cluster-id"),
        (2, {"ha_state": "initializing"}, "YARN_RM_ACTIVE", "still starting"),
    ],
)
def test_the_cure_of_a_resourcemanager_follows_its_state(
    number: int, fields: dict[str, Any], code: str, advice: str
) -> None:
    assert advice in str(results(changed(HEALTHY, "managers", number, **fields))[code].hint)


@pytest.mark.parametrize(
    ("log", "advice"),
    [
        ("ERROR Disallowed NodeManager Version 2.7, is less than the minimum version 3.0", "Upgrade"),
        ("WARN Unresolved nodemanager registration: hostname cannot be resolved (ip=10.0.0.1", "getent"),
        ("ERROR Error starting NodeManager\njava.lang.UnsatisfiedLinkError: no leveldbjni in path", "noexec"),
        ("ERROR Error starting NodeManager\njava.io.IOException: Incompatible version for NM state", "version"),
        ("FATAL Invalid configuration! Can not find valid RM_HA_ID. None of", "ha.id"),
        ("FATAL Queue named a missing during application recovery.", "Put the queue"),
        ("ERROR Failed to reload fair scheduler config file - will use existing allocations.", "allocation.file"),
        ("ERROR Unexpected error starting NodeStatusUpdater\njava.net.ConnectException: refused", "active"),
        ("INFO Size of scheduler event-queue is 84000", "jstack"),
        ("INFO Expired:node3:8041 Timed out after 600 secs", "ten minutes before"),
        ("ERROR Cannot create writer for app application_1_2. Skip log upload this time.", "log-dirs"),
        ("INFO Retrying connect to server: 0.0.0.0/0.0.0.0:8032. Already tried 3 time(s)", "HADOOP_CONF_DIR"),
        ("INFO Diagnostics: User class threw exception: java.lang.OutOfMemoryError: Java heap space", "spark.driver"),
    ],
)
def test_a_log_leads_to_the_next_step(log: str, advice: str) -> None:
    [(trouble, _, _)] = explain(log.splitlines(), LOG_RULES)
    assert advice in trouble.advice


@pytest.mark.parametrize(
    "line",
    [
        "INFO AsyncDispatcher: Size of event-queue is 1000",
        "INFO ConfiguredRMFailoverProxyProvider: Failing over to rm2",
        "INFO while invoking ApplicationClientProtocolPBClientImpl.getApplications over rm1 after 1 failover attempts",
        "INFO DockerLinuxContainerRuntime: docker inspect output for container_1_2_01_000001",
        "INFO RMAppManager: Successfully recovered 12 out of 12 applications",
    ],
)
def test_lines_of_a_healthy_server_tell_nothing(line: str) -> None:
    assert not list(explain([line] * 30, LOG_RULES))


def test_a_password_in_diagnostics_is_not_kept() -> None:
    said = "User class threw exception: java.sql.SQLException: No driver for jdbc:mysql://db/x?password=hunter2"
    app = parse.app({"id": "application_1_7", "state": "FAILED", "diagnostics": said})
    assert app.diagnostics.endswith("jdbc:mysql://db/x?password=***")
