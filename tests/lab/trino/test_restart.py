"""Restarts of Trino under load, the kill of queries, and what a check costs."""

from __future__ import annotations

import time
from pathlib import Path

from bdops.checks.engine import run_checks
from bdops.components.trino.collect.collector import read_server
from bdops.components.trino.component import COMPONENT
from bdops.components.trino.lab import faults, servers
from bdops.lab.lab import Lab
from tests.conftest import Bdops
from tests.support import job_control
from tests.support.trino.clients import querying


def test_a_check_takes_little_more_than_the_servers(optional_lab: Lab) -> None:
    deployment = optional_lab.deployment("trino")
    began = time.process_time()
    state = COMPONENT.read_state(deployment, timeout_s=30)
    run_checks(COMPONENT.checks, state, component="trino")
    spent_s = time.process_time() - began
    assert (state.unread, state.hidden) == ({}, None)
    assert spent_s < 0.3


def test_no_query_fails_in_a_restart_of_all_workers_though_bdops_is_killed(
    optional_lab: Lab, optional_bdops: Bdops, home: Path, eventually
) -> None:
    lab, first = optional_lab, faults.instance(optional_lab, "node2")
    before = job_control.spawns(lab, "trino")
    with querying(lab) as seen:
        with job_control.running(lab, home, "trino", "restart", "@worker", "--yes"):
            eventually(lambda: read_server(first, 10).state == "SHUTTING_DOWN", 120)
        done = optional_bdops("jobs", "resume", job_control.job_folders(lab)[0].name, "--yes", timeout_s=1200)
    assert done.returncode == 0, done.stderr
    print(f"{len(seen.good)} queries, the slowest in {max(seen.good):.1f} s")
    assert seen.bad == []
    assert len(seen.good) > 20
    assert job_control.restarts(lab, "trino", before) == {"node1": 0, "node2": 1, "node3": 1, "node4": 1}
    assert job_control.remains(lab) == []


def test_the_coordinator_needs_consent_and_waits_for_a_query_that_can_be_killed_meanwhile(
    optional_lab: Lab, optional_bdops: Bdops, home: Path
) -> None:
    lab = optional_lab
    held = faults.hold(lab, faults.ENDLESS)
    refused = optional_bdops("trino", "restart", "--yes")
    assert (refused.returncode, "--accept-risk TRINO_OUTAGE" in refused.stderr) == (5, True), refused.stderr
    pid = lab.pid(servers.PROGRAM, servers.COORDINATOR)
    argv = ("trino", "restart", "@coordinator", "--accept-risk", "TRINO_OUTAGE", "--yes")
    with job_control.running(lab, home, *argv) as (process, await_event):
        await_event("step_started")
        assert held in optional_bdops("trino", "queries", "--heavy", "-o", "name").stdout
        assert lab.pid(servers.PROGRAM, servers.COORDINATOR) == pid
        killed = optional_bdops("trino", "kill", held, "--yes")
        assert killed.returncode == 0, killed.stderr
        _, stderr = process.communicate(timeout=600)
        assert process.returncode == 0, stderr
    assert lab.pid(servers.PROGRAM, servers.COORDINATOR) not in (None, pid)
    assert servers.healthy(lab) is None
