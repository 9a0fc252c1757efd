"""The stop and the start of a worker under load."""

from __future__ import annotations

from pathlib import Path

from bdops.components.trino.lab import servers
from bdops.lab.lab import Lab
from tests.conftest import Bdops
from tests.support import job_control
from tests.support.discovery import roles_found
from tests.support.trino.clients import Seen, querying


def test_no_query_fails_when_a_worker_is_stopped_and_started(
    optional_lab: Lab, optional_bdops: Bdops, eventually
) -> None:
    lab, bdops = optional_lab, optional_bdops

    def more_queries(seen: Seen) -> None:
        so_far = len(seen.good)
        eventually(lambda: seen.bad or len(seen.good) >= so_far + 3, 180)
        assert seen.bad == []

    try:
        with querying(lab) as seen:
            more_queries(seen)
            stopped = bdops("trino", "stop", "node4", "--yes", timeout_s=600)
            assert stopped.returncode == 0, stopped.stderr
            more_queries(seen)
            assert lab.pid(servers.PROGRAM, "node4") is None
            second = bdops("trino", "stop", "node3", "--dry-run")
            assert (second.returncode, "TRINO_WORKERS_STAY" in second.stderr) == (5, True), second.stderr
            started = bdops("trino", "start", "node4", "--yes", timeout_s=600)
            assert started.returncode == 0, started.stderr
            assert servers.healthy(lab) is None
            more_queries(seen)
        assert seen.bad == []
        assert job_control.remains(lab) == []
    finally:
        job_control.abort_open(lab, bdops)
        servers.start(lab, lab.say)


def test_the_cluster_is_discovered_from_one_server(optional_lab: Lab, optional_bdops: Bdops, tmp_path: Path) -> None:
    first = f"{optional_lab.host(servers.COORDINATOR).address}:{servers.PORT}"
    assert roles_found(optional_bdops, "trino", first, tmp_path) == {"coordinator": 1, "worker": 3}
