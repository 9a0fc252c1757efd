"""The stop and the start of a TaskManager that has tasks of the counting job."""

from __future__ import annotations

from pathlib import Path

from bdops.components.flink.lab import servers as flink
from bdops.lab.lab import Lab
from tests.conftest import Bdops
from tests.support import job_control
from tests.support.discovery import roles_found
from tests.support.flink.tally import counting


def test_the_count_goes_on_while_a_taskmanager_is_stopped_and_started(
    optional_lab: Lab, optional_bdops: Bdops, eventually
) -> None:
    lab, bdops = optional_lab, optional_bdops

    def busy() -> list[str]:
        servers = bdops("flink", "status", "-o", "json").json["data"]["servers"]
        return [f"{lab.name}/flink/{server['server']}" for server in servers if server.get("jobs")]

    flink.start(lab, lab.say)
    name = eventually(busy, 60)[0]
    others = {other: pid for other, pid in job_control.pids(lab, "flink").items() if other != name}
    try:
        with counting(lab):
            stopped = bdops("flink", "stop", name, "--yes", timeout_s=600)
            assert stopped.returncode == 0, stopped.stderr
            assert job_control.pids(lab, "flink") == {**others, name: None}
        eventually(lambda: (now := busy()) and name not in now, 60)
        with counting(lab):
            started = bdops("flink", "start", name, "--yes", timeout_s=600)
            assert started.returncode == 0, started.stderr
        after = job_control.pids(lab, "flink")
        assert after.pop(name) is not None
        assert after == others
        eventually(lambda: flink.healthy(lab) is None, 60)
        assert job_control.remains(lab) == []
    finally:
        job_control.abort_open(lab, bdops)
        flink.start(lab, lab.say)


def test_the_cluster_is_discovered_from_one_server(optional_lab: Lab, optional_bdops: Bdops, tmp_path: Path) -> None:
    first = optional_lab.host("node1").address
    assert roles_found(optional_bdops, "flink", first, tmp_path) == {"jobmanager": 1, "taskmanager": 3}
