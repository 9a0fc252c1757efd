"""Extracting the cause of a failure from an application's diagnostics."""

from __future__ import annotations

from dataclasses import replace
from typing import Any

import pytest

from bdops.checks.advice import Advice
from bdops.components.yarn.checks.app_failures import advise_failure, failure_cause
from bdops.components.yarn.collect import parse
from bdops.components.yarn.state import App

TRACEBACK = 'a.OddError: outer\nFile "a.py", line 3, in f\n g()\nFile "b.py", line 9, in g\n h()\nKeyError: the cause'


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


def failed(diagnostics: str, **more: Any) -> App:
    return parse.app(
        {"id": "application_1_7", "state": "FAILED", "queue": "root.batch", "diagnostics": diagnostics, **more}
    )


@pytest.mark.parametrize(
    "diagnostics",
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
def test_the_cause_is_quoted_and_not_what_is_around_it(diagnostics: str) -> None:
    assert failure_cause(failed(diagnostics)).endswith("the cause")


def test_a_password_in_diagnostics_is_not_kept() -> None:
    diagnostics = "User class threw exception: java.sql.SQLException: No driver for jdbc:mysql://db/x?password=hunter2"
    app = parse.app({"id": "application_1_7", "state": "FAILED", "diagnostics": diagnostics})
    assert app.diagnostics.endswith("jdbc:mysql://db/x?password=***")


STACK = "\n\tat org.apache.hadoop.ipc.Client.call(Client.java:1)" * 80


CRASHED = "AM Container exited with  exitCode: 1\nFailing this attempt.Diagnostics: Exception from container-launch.\n"


END = "\n\nFor more detailed output, check the application tracking page"


STDERR = "Last 4096 bytes of prelaunch.err :\nLast 4096 bytes of stderr :\n"


@pytest.mark.parametrize(
    ("diagnostics", "cause"),
    [
        (
            f"a.YarnException: it failed{STACK}\nCaused by: a.OddException: the cause{STACK}",
            "a.OddException: the cause",
        ),
        (f"a.YarnException: it failed{STACK}\nCaused by: java.io.EOFException{STACK}", "EOFException"),
        (f"{CRASHED}{'noise ' * 2000}a.OddException: the cause{STACK}{END}", "a.OddException: the cause"),
        (f"{CRASHED}{STDERR}Unrecognized VM option 'Odd'{END}", "Unrecognized VM option 'Odd'"),
        (f"{CRASHED}{STDERR}{END}", "exitCode: 1"),
    ],
    ids=["below a stack", "without a message", "after much output", "in stderr", "nothing in stderr"],
)
def test_the_deepest_cause_of_an_application_is_shown(diagnostics: str, cause: str) -> None:
    app = failed(diagnostics)
    assert len(app.diagnostics) <= parse.DIAGNOSTICS_CHARS
    assert cause in failure_cause(app)


def test_a_timeout_without_a_message_yields_to_its_wrapper() -> None:
    wrapper = "a.SparkException: Could not execute broadcast\n\tat org.apache.spark.sql.A.b(A.java:1)"
    assert "broadcast" in failure_cause(failed(f"{wrapper}\nCaused by: java.util.concurrent.TimeoutException"))


def test_a_banned_user_is_named_and_not_the_exit_code() -> None:
    diagnostics = "exited with exitCode: -1000 Diagnostics: initialization failed: Requested user hdfs is banned"
    assert failure_cause(App(id="a", state="FAILED", diagnostics=diagnostics)) == "Requested user hdfs is banned"


@pytest.mark.parametrize(
    ("app", "cause"),
    [
        (failed(""), "yarn.failure.unknown"),
        (failed("Application a submitted by user ann is odd"), "yarn.failure.rejected"),
        (failed("AM Container exited with exitCode: -1 for odd reasons"), "yarn.failure.master_never_ran"),
        (failed("", logAggregationStatus="DISABLED"), "yarn.failure.logs_not_aggregated"),
        (failed("", user="dr.who"), "yarn.app.anonymous"),
    ],
)
def test_advice_points_to_the_log_that_exists(app: App, cause: str) -> None:
    assert cause in [advice.id for advice in advise_failure(app)]


def test_only_attempts_of_the_last_hour_count_as_restarts() -> None:
    app = {"startedTime": 0, "elapsedTime": 7_200_000}
    attempts = [{"startTime": 1000 * s} for s in (0, 100, 7000, 7100)]
    assert parse.restarts(app, {"appAttempts": {"appAttempt": attempts}}) == 2
    assert parse.restarts({**app, "elapsedTime": 5}, {"appAttempts": {"appAttempt": attempts[:1]}}) == 0


@pytest.mark.parametrize(("memory_seconds", "only_master"), [(3_600_000, True), (100_000, False), (9_000_000, False)])
def test_memory_seconds_show_whether_only_the_master_has_run(memory_seconds: int, only_master: bool) -> None:
    app = {"state": "RUNNING", "runningContainers": 1, "allocatedMB": 1000, "elapsedTime": 3_610_000}
    assert parse.runs_only_master({**app, "memorySeconds": memory_seconds}) is only_master


def test_an_application_id_stays_one_argument_of_the_suggested_command() -> None:
    name = "a$(touch X); <b>"
    (advice,) = advise_failure(replace(failed(""), id=name))
    assert isinstance(advice, Advice)
    assert advice.render().command_line == f"yarn logs -applicationId '{name}'"
