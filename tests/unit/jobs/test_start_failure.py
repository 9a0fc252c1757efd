"""The hint for a server that does not start quotes the cause from this start."""

from __future__ import annotations

import pytest

from bdops.jobs import verification
from bdops.jobs.start_failure import cause_of_failure, lines_since
from bdops.transport.services import actions as services
from tests.support.job_simulation import World, carry_out, plan_of, simulated_services

OLD = ["10:00 ERROR disk was full", "java.io.IOException: No space left", "\tat a.B.c(B.java:1)", "10:01 INFO ok"]
BIND = [
    "10:05 INFO starting",
    "10:06 ERROR Fatal error during startup",
    "org.apache.kafka.common.KafkaException: Socket server failed",
    "\tat kafka.network.SocketException.wrap(SocketException.java:7)",
    "Caused by: java.net.BindException: Address already in use",
    "\tat sun.nio.ch.Net.bind0(Native Method)",
    "10:06 ERROR Exiting JVM with code 1",
]


@pytest.mark.parametrize("after", [[*OLD, *BIND], [*OLD[2:], *BIND], [OLD[1][5:], *OLD[2:], *BIND], BIND])
def test_only_lines_since_the_start_count_wherever_the_tail_is_cut(after):
    assert list(lines_since(OLD, after)) == BIND


def test_an_earlier_error_is_not_quoted_for_a_silent_start():
    assert cause_of_failure(lines_since(OLD, OLD)) == cause_of_failure([])


@pytest.mark.parametrize(
    ("log", "cause"),
    [
        (BIND, "java.net.BindException: Address already in use"),
        ([*OLD, *BIND], "java.net.BindException: Address already in use"),
        (BIND[3:6], "java.net.BindException: Address already in use"),
        (["INFO starting", "ERROR Invalid config", "ERROR Exiting JVM"], "ERROR Invalid config"),
        (["INFO starting", "INFO bye", "\tat a.SomeException.b(SomeException.java:1)"], "INFO bye"),
    ],
)
def test_the_cause_is_never_a_stack_frame(log, cause):
    assert cause_of_failure(log) == cause


def test_a_failed_restart_quotes_no_error_from_before_it(tmp_path, monkeypatch):
    world = World(["sim/sim/a", "sim/sim/b", "sim/sim/c"], end_at_once={"sim/sim/a"})
    monkeypatch.setattr(verification, "ENDED_FOR_S", 0)
    with simulated_services(world), monkeypatch.context() as patch:
        patch.setattr(
            services, "log_tail", lambda *_: OLD if world.processes["sim/sim/a"] else [*OLD, "ERROR Bad config"]
        )
        outcome, _ = carry_out(world, plan_of(world), tmp_path / "journal")
    assert outcome.error.hint.endswith("ERROR Bad config")
