"""The maintenance of a host with a worker of Trino, a TaskManager and a DataNode, while both engines are at work."""

from __future__ import annotations

from pathlib import Path

import pytest

from bdops.components.flink.settings import TASKMANAGER
from bdops.components.trino.lab import servers
from bdops.lab.lab import Lab
from tests.conftest import Bdops
from tests.support import job_control
from tests.support.flink.tally import counting
from tests.support.trino.clients import querying

pytestmark = [pytest.mark.lab("trino", "flink", "hdfs"), pytest.mark.thorough, pytest.mark.timeout(1500)]

HOST = "node4"


def test_engines_stop_before_the_datanode_and_lose_no_work(
    optional_lab: Lab, optional_bdops: Bdops, tmp_path: Path
) -> None:
    lab, proof = optional_lab, tmp_path / "proof"
    before = {program: lab.pid(program, HOST) for program in (servers.PROGRAM, TASKMANAGER, "datanode")}
    assert None not in before.values()
    script = "".join(f"test ! -e /proc/{pid} && " for pid in before.values()) + f"touch {proof}"
    with counting(lab), querying(lab, clients=1) as seen:
        done = optional_bdops("host", "maintain", HOST, "--yes", "--", "sh", "-c", script, timeout_s=1200)
        assert done.returncode == 0, done.stderr
    print(done.stderr, len(seen.good), "queries")
    assert proof.exists()
    assert (seen.bad, bool(seen.good)) == ([], True)
    order = [step.instance.split("/")[1] for step in job_control.newest_plan(lab).steps if step.instance]
    engines, storage = {"trino", "flink"}, {"hdfs"}
    order = [system for system in order if system in engines | storage]
    assert set(order[: order.index("hdfs")]) == engines, order
    assert order[-1] in engines, order
    assert all(lab.pid(program, HOST) not in (None, pid) for program, pid in before.items())
    assert job_control.remains(lab) == []
