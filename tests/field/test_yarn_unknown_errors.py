"""Errors of YARN that bdops was not taught, `why` of one application, and the include file in checks."""

from __future__ import annotations

import json
import subprocess
import sys
from collections.abc import Callable
from dataclasses import replace
from pathlib import Path

import pytest

from bdops.checks.engine import required_fields
from bdops.checks.model import State
from bdops.collect.state_file import load_state, save_state
from bdops.components.flink.state import FlinkState
from bdops.components.yarn import facts
from bdops.components.yarn.checks.app_failures import advice_for, failure_cause
from bdops.components.yarn.collect import parse
from bdops.components.yarn.collect.collector import read_state
from bdops.components.yarn.component import COMPONENT
from bdops.components.yarn.log_lines import LOG_RULES
from bdops.components.yarn.state import App, EndedApps, IncludeFile
from bdops.logs.evidence import LogTail, new_log_lines
from bdops.render.logs import log_report
from tests.support import servers
from tests.support.answers import deployment_of
from tests.support.sshd import running_sshd
from tests.support.yarn.builders import DATA, HEALTHY, changed, not_ok, results, rm, with_setting

YARN = "org.apache.hadoop.yarn"
RM, NM = f"{YARN}.server.resourcemanager", f"{YARN}.server.nodemanager"
SPARK = "org.apache.spark"


def thrown(text: str, *calls: str) -> str:
    return text + "".join(f"\n\tat {call}(A.java:1)" for call in calls)


def entry(level: str, logger: str, text: str) -> str:
    return f"2026-03-01 10:00:00,123 {level} {logger}: {text}"


def at_start(text: str, call: str) -> str:
    return entry("FATAL", f"{RM}.ResourceManager", f"Error starting ResourceManager\n{thrown(text, call)}")


def master(code: int, text: str) -> str:
    return (
        "Application application_1_7 failed 2 times due to AM Container for appattempt_1_7_000002 exited with  "
        f"exitCode: {code}\nFailing this attempt.Diagnostics: {text}\nFor more detailed output, check the page"
    )


def failed(diagnostics: str) -> App:
    return parse.app({"id": "application_1_7", "state": "FAILED", "diagnostics": diagnostics})


def said_of(log: str) -> tuple[str, str]:
    """By `yarn log`, and by `why --log`."""
    lines = log.split("\n")
    report = log_report(lines, LOG_RULES, "yarn")
    told = report.facts["_advice"] or " ".join(str(row["advice"]) for row in report.tables[0].rows)
    found = new_log_lines(LogTail(server="a", system="yarn", lines=tuple(lines)), LOG_RULES)
    return str(told), " ".join(one.hint for one in found)


LOGS = {
    "capacity-scheduler.xml": at_start(
        "java.io.IOException: Parent Queues capacity: 5 is less than to its children:7",
        f"{RM}.scheduler.capacity.AbstractParentQueue.calculateEffectiveResources",
    ),
    "queue-mappings": at_start(f"{YARN}.exceptions.YarnException: Path root 'a' is ambiguous", f"{RM}.placement.A.b"),
    "It is set in yarn-site.xml": at_start(
        "java.lang.RuntimeException: Invalid configuration, yarn.resourcemanager.am.max-attempts=0",
        f"{RM}.ResourceManager.validateConfigs",
    ),
    "Do not format": entry("ERROR", f"{RM}.security.RMDelegationTokenSecretManager", "Error in updating persisted RMx"),
    "may still call": entry("ERROR", f"{RM}.scheduler.fair.FairScheduler", "Calling allocate on removed application"),
    "--checksetup": entry("WARN", f"{NM}.LinuxContainerExecutor", "Exit code from container executor is : 24"),
    "namei -l": entry("WARN", "nodemanager.DirectoryCollection", "Directory /data/1 error Directory is not writable"),
    "HADOOP_CONF_DIR": thrown(
        'Exception in thread "main" java.io.IOException: Cannot initialize Cluster.',
        "org.apache.hadoop.mapreduce.Cluster.initialize",
        "com.acme.Job.main",
    ),
    "yarn application -status": thrown(
        f'Exception in thread "main" {SPARK}.SparkException: Application application_1_7 finished with failed status',
        f"{SPARK}.deploy.yarn.Client.run",
    ),
    "mapreduce.*.java.opts": entry(
        "FATAL",
        "[main] org.apache.hadoop.mapred.YarnChild",
        "Error running: java.lang.OutOfMemoryError: Java heap space",
    ),
    "mapreduce.task.timeout": entry(
        "INFO", "mapreduce.Job", "Status : FAILED\nAttemptID:attempt_1 Timed out after 600"
    ),
}


@pytest.mark.parametrize("step", LOGS)
def test_an_error_in_a_log_leads_to_the_part_that_threw_it(step: str) -> None:
    for said in said_of(LOGS[step]):
        assert step in said
        assert "server's own code" not in said
        assert "HEAPSIZE" not in said


FAILURES = {
    "mount | grep cgroup": master(
        -1,
        thrown(
            "java.io.FileNotFoundException: /sys/fs/cgroup/cpu/a (Permission denied)",
            "java.io.FileOutputStream.open0",
            f"{NM}.util.CgroupsLCEResourcesHandler.updateCgroup",
        ),
    ),
    "local-dirs": master(-1, "java.io.IOException: Not able to initialize any of the configured local directories"),
    "com.acme.Main.main": master(
        13, thrown("java.io.FileNotFoundException: app.conf", "java.io.FileInputStream.open0", "com.acme.Main.main")
    ),
    "It names `spark.driver.maxResultSize`": (
        f"User class threw exception: {SPARK}.SparkException: Job aborted due to stage failure: Total size of "
        "serialized results is bigger than spark.driver.maxResultSize (1024.0 MB)"
    ),
    "hive-site.xml": f"User class threw exception: {SPARK}.sql.AnalysisException: Table or view not found: db.t",
    "A jar is missing": "User class threw exception: java.sql.SQLException: No suitable driver",
    "database's log": thrown(
        "User class threw exception: java.sql.SQLException: User a not found", "org.h2.Engine.open"
    ),
    "metainfo.maxsize": thrown(
        "Job init failed : java.io.IOException: Split metadata size exceeded 10000000",
        "org.apache.hadoop.mapreduce.v2.app.job.impl.JobImpl$InitTransition.createSplits",
    ),
    "half written": "Job commit failed in a prior MRAppMaster attempt before it crashed. Not retrying.",
}


@pytest.mark.parametrize("step", FAILURES)
def test_an_application_gets_the_same_step_from_its_diagnostics_and_from_a_log(step: str) -> None:
    log = entry("INFO", "mapreduce.Job", f"Job job_1_7 failed with state FAILED due to: {FAILURES[step]}")
    for said in (advice_for(failed(FAILURES[step])), *said_of(log)):
        assert step in said.replace("\n", " ")
        assert "something killed it" not in said


def test_the_main_class_of_a_user_is_not_blamed_for_what_it_has_called() -> None:
    calls = ("org.apache.hadoop.mapreduce.Job.updateStatus", "com.acme.Job.main")
    log = thrown('Exception in thread "main" java.io.IOException: Job status not available', *calls)
    assert "com.acme" not in " ".join(said_of(log))


def test_a_master_that_never_ran_is_not_sent_to_its_log() -> None:
    assert "yarn logs" not in advice_for(failed(FAILURES["mount | grep cgroup"]))


def test_a_timeout_without_a_text_yields_to_what_wraps_it() -> None:
    text = thrown(f"{SPARK}.SparkException: Could not execute broadcast", f"{SPARK}.sql.A.b")
    assert "broadcast" in failure_cause(failed(f"{text}\nCaused by: java.util.concurrent.TimeoutException"))


@pytest.mark.parametrize(
    "text",
    [
        master(1, "Last 4096 bytes of stderr :\nWARN Client: Neither spark.yarn.jars is set\njava.io.IOException: no"),
        "java.io.IOException: no answer of hadoop.example.com",
    ],
)
def test_hosts_and_what_was_logged_before_the_error_are_not_its_settings(text: str) -> None:
    assert "It names" not in advice_for(failed(text))


def test_checks_read_the_include_file(tmp_path: Path, eventually: Callable[..., object]) -> None:
    (file := tmp_path / "include").write_text("node1\n")
    (folder := tmp_path / "sshd").mkdir()
    conf = {"properties": [{"key": facts.INCLUDE_PATH, "value": str(file)}]}
    pages = {"info": (DATA / "server" / "info.json").read_text(), "conf": json.dumps(conf)}
    with servers.serving(servers.http(pages)) as port, running_sshd(folder, "127.0.0.1", eventually) as host:
        deployment = deployment_of("yarn", {"roles": {"resourcemanager": {"hosts": ["node1"], "http_port": port}}})
        deployment = replace(deployment, instances=(replace(deployment.instances[0], host=host),))
        state = read_state(deployment, timeout_s=60, readings=required_fields(COMPONENT.checks, {}))
    assert [one.names for one in state.included or ()] == [("node1",)]


def test_a_working_node_that_the_include_file_lacks_is_worth_a_look() -> None:
    state = with_setting(HEALTHY, "managers", 2, facts.INCLUDE_PATH, "/etc/hadoop/include")
    state = replace(state, included=(IncludeFile(instance=rm(2), names=("node1.lab.test", "node2.lab.test")),))
    assert "node3, node4: it works, and the include file lacks it" in results(state)["YARN_NODES_LOST"].summary
    assert not not_ok(state)


def why(tmp_path: Path, state: State, word: str) -> tuple[int, str]:
    save_state(state, tmp_path / "state.json")
    command = [sys.executable, "-m", "bdops", "why", word, "--state", str(tmp_path / "state.json")]
    done = subprocess.run(command, capture_output=True, text=True, check=False)
    return done.returncode, " ".join((done.stdout + done.stderr).split())


WELL = "nothing that bdops could read is wrong with it"


@pytest.mark.parametrize("word", ["application_1798253865690_0001", "job_1798253865690_0001", "nightly"])
def test_why_says_that_nothing_is_wrong_with_a_healthy_application(tmp_path: Path, word: str) -> None:
    code, said = why(tmp_path, changed(HEALTHY, "apps", 1, name="nightly"), word)
    assert code == 0
    assert WELL in said
    assert "runs in root.default" in said


def test_why_says_that_nothing_is_wrong_with_a_healthy_job(tmp_path: Path) -> None:
    state = load_state(DATA.parents[1] / "flink/data/healthy.json", {"flink": FlinkState})
    for word in (state.jobs[0].id, state.jobs[0].name):
        code, said = why(tmp_path, state, word)
        assert code == 0
        assert WELL in said


@pytest.mark.parametrize("count", [1, 60])
def test_why_does_not_call_a_failed_application_well(tmp_path: Path, count: int) -> None:
    apps = tuple(replace(failed(FAILURES["hive-site.xml"]), id=f"application_1_{n}") for n in range(count))
    state = replace(HEALTHY, ended=EndedApps(window_s=600, count=99, failed=apps))
    for app in {apps[0], apps[-1]}:
        said = why(tmp_path, state, app.id)[1]
        assert "Table or view not found" in said
        assert WELL not in said


def test_why_does_not_call_an_application_well_that_it_has_not_seen(tmp_path: Path) -> None:
    said = why(tmp_path, HEALTHY, "application_1_2")[1]
    assert "yarn application -status application_1_2" in said
    assert WELL not in said
    assert why(tmp_path, HEALTHY, "load-nothing")[0] == 2
