"""A resume reaches the same result at whichever journal event bdops was killed.

`make test` takes one moment of one system, for the engine is the same for all. `make test-all` sets BDOPS_EVERY_EVENT
and takes them all: before and after each event of each kind of restart, and a restart of the whole ensemble besides.
"""

from __future__ import annotations

from pathlib import Path

import pytest

from bdops.lab.lab import Lab
from tests.conftest import Bdops
from tests.support import job_control

MOMENTS = 1
CASES = [
    pytest.param("zk", "node[1-3]", marks=pytest.mark.thorough),
    ("zk", "node3"),
    pytest.param("kafka", "node4", marks=pytest.mark.thorough),
    pytest.param("es", "node3", marks=pytest.mark.thorough),
    pytest.param("hdfs", "node1/journalnode", marks=pytest.mark.thorough),
    pytest.param("hdfs", "@namenode", marks=pytest.mark.thorough),
    pytest.param("hdfs", "@zkfc", marks=pytest.mark.thorough),
    pytest.param("hdfs", "node4/datanode", marks=pytest.mark.thorough),
]

pytestmark = pytest.mark.lab("zk", "kafka", "es", "hdfs")


@pytest.mark.timeout(3 * 3600 if job_control.EVERY else 900)
@pytest.mark.parametrize(("component", "selector"), CASES, ids=lambda word: word.replace("/", "-"))
def test_a_restart_that_is_killed_at_any_event_is_resumed_to_the_same_end(
    component: str, selector: str, lab: Lab, home: Path, bdops: Bdops
) -> None:
    undisturbed = bdops(component, "restart", selector, "--yes", timeout_s=900)
    assert undisturbed.returncode == 0, undisturbed.stderr
    events = len(job_control.newest_events(lab))
    restarted = {s.instance for s in job_control.newest_plan(lab).steps if "restart" in s.acts}
    for when, number in job_control.moments(events, MOMENTS):
        before = job_control.spawns(lab, component)
        status = job_control.killed(lab, home, when, number, component, "restart", selector, "--yes")
        moment = (
            f"{component} {selector}: killed {when} event {number} of {events} ({job_control.job_folders(lab)[0].name})"
        )
        assert status in (-9, 0), f"{moment}: exit status {status}"
        resumed = bdops("jobs", "resume", timeout_s=900)
        # The run may have finished, because it had fewer events than the undisturbed run or wrote its last one.
        over = "no job is paused" in resumed.stderr
        assert resumed.returncode == 0 or over, f"{moment}: {resumed.stderr}"
        state = job_control.newest_state(lab)
        assert state.status == "done", moment
        assert not state.active_overrides, moment
        restarts = {
            name: n - before[name] for name, n in job_control.spawns(lab, component).items() if n > before[name]
        }
        assert restarts == dict.fromkeys(restarted, 1), f"{moment}: {restarts}"
        assert not job_control.remains(lab), moment
        assert not job_control.settings_left(bdops), moment
