"""Reboots of hosts and rolling restarts, as a monitoring machine sees them that has none of the job's files."""

from __future__ import annotations

import json
import subprocess
import threading
import time
from collections.abc import Callable, Iterator
from dataclasses import dataclass, field
from datetime import datetime
from http.server import BaseHTTPRequestHandler, HTTPServer
from pathlib import Path
from typing import Any

import pytest
import yaml

from bdops.components.kafka.lab import client as kafka_client
from bdops.components.kafka.lab import servers as kafka
from bdops.components.kafka.lab.load import assignment
from bdops.components.kafka.operations.job_marker import GroupJobMarker
from bdops.lab.lab import Lab
from bdops.lab.reboot import stand_in
from bdops.plugin.job_marker import LeaseOwner
from tests.conftest import Bdops
from tests.support import cli, job_control

pytestmark = [pytest.mark.lab("zk", "kafka"), pytest.mark.thorough, pytest.mark.timeout(1500)]
EVERY_S = 10
TOPIC = "planned"


@dataclass
class Monitor:
    """Runs `check --notify` with a state directory of its own. `sent` has the notifications."""

    lab: Lab
    home: Path
    sent: list[bytes] = field(default_factory=list)

    def check(self, inventory: Path | None = None) -> cli.Ran:
        where = ("-i", str(inventory or self.lab.inventory), "--timeout", "30s", "-o", "json")
        notify = () if inventory else ("--record", "--notify", f"file:{self.home / 'url'}")
        return cli.bdops("check", *where, *notify, home=self.home, timeout_s=150)

    def follow(self, job: subprocess.Popen[str]) -> list[cli.Ran]:
        checks = []
        while job.poll() is None:
            next_at = time.monotonic() + EVERY_S
            checks.append(self.check())
            time.sleep(max(0.0, next_at - time.monotonic()))
        assert job.returncode == 0, job.communicate()
        return checks


@pytest.fixture
def monitor(lab: Lab, tmp_path: Path, eventually: Callable[..., Any]) -> Iterator[Monitor]:
    monitor = Monitor(lab, tmp_path)

    class Receiver(BaseHTTPRequestHandler):
        def do_POST(self) -> None:
            monitor.sent.append(self.rfile.read(int(self.headers["Content-Length"])))
            self.send_response(200)
            self.end_headers()

    kafka_client.create_topic(lab, TOPIC, assignment(12))
    with HTTPServer(("127.0.0.1", 0), Receiver) as server:
        threading.Thread(target=server.serve_forever, daemon=True).start()
        (tmp_path / "url").write_text(f"json://127.0.0.1:{server.server_port}")
        (tmp_path / "url").chmod(0o600)
        try:
            eventually(lambda: not problems(monitor.check()), 120)
            monitor.sent.clear()
            yield monitor
        finally:
            server.shutdown()
            kafka_client.delete_topics(lab, [TOPIC])


def problems(check: cli.Ran) -> list[tuple[str, str, str]]:
    return [(c["code"], c["severity"], c["summary"]) for c in check.json["data"]["checks"] if c["severity"] != "ok"]


def muted(checks: list[cli.Ran], job: str) -> set[str]:
    results = (result for check in checks for result in check.json["data"]["checks"])
    return {result["code"] for result in results if any(job in entry["reason"] for entry in result["muted"])}


def changed_inventory(lab: Lab, path: Path, change: Callable[[dict[str, Any]], None]) -> Path:
    document = yaml.safe_load(lab.inventory.read_text())
    change(document["clusters"][lab.name])
    path.write_text(json.dumps(document))
    return path


def test_hosts_reboot_once_start_after_their_boot_and_alert_nobody(lab: Lab, home: Path, monitor: Monitor) -> None:
    delays = {"node1": 0, "node2": 15, "node3": 0, "node4": 120}

    def delay_reboots(cluster: dict[str, Any]) -> None:
        for name, seconds in delays.items():
            cluster["hosts"][name]["reboot_command"] = [str(stand_in(lab.host(name).folder)), str(seconds)]
            (lab.host(name).logs / "reboot.log").unlink(missing_ok=True)

    inventory = changed_inventory(lab, monitor.home / "delayed.yaml", delay_reboots)
    quorum = kafka_client.state_of(lab, "quorum").quorum
    assert quorum
    assert quorum.leader_id
    before = job_control.spawns(lab, "kafka")
    argv = ("host", "maintain", lab.name, "-i", str(inventory), "--reboot", "--yes", "--", "true")
    with job_control.running(lab, home, *argv) as (job, await_event):
        await_event("started")
        checks = monitor.follow(job)
    steps = job_control.newest_plan(lab).steps
    order = [step.name.rpartition("/")[2] for step in steps if step.component == "host"]
    assert sorted(order) == sorted(delays)
    assert kafka.HOSTS[quorum.leader_id - 1] in order[-2:]  # ZooKeeper's leader may be on another host.
    began = {e["step"]: datetime.fromisoformat(e["at"]).timestamp() for e in job_control.events_of(lab, "step_started")}
    for name in delays:
        log = (lab.host(name).logs / "reboot.log").read_text().splitlines()
        (booted_at,) = (float(line.split()[-1]) for line in log if line.startswith("booted at"))
        assert booted_at < min(began[s.id] for s in steps if "start" in s.acts and s.name.endswith(f"/{name}"))
    assert set(job_control.restarts(lab, "kafka", before).values()) == {1}
    assert not job_control.remains(lab)
    assert [problems(check) for check in checks if check.returncode] == []
    assert monitor.sent == []
    assert {"KAFKA_UNDER_REPLICATED", "HOST_SERVICE"} <= muted(checks, job_control.job_folders(lab)[0].name)
    print(f"{len(checks)} checks, muted: {sorted(muted(checks, ''))}")


def test_a_rolling_restart_alerts_nobody(lab: Lab, home: Path, monitor: Monitor) -> None:
    with job_control.running(lab, home, "kafka", "restart", "--yes") as (job, await_event):
        await_event("started")
        checks = monitor.follow(job)
    assert [problems(check) for check in checks if check.returncode] == []
    assert monitor.sent == []
    assert "KAFKA_SERVER_UNREACHABLE" in muted(checks, job_control.job_folders(lab)[0].name)
    print(f"{len(checks)} checks, muted: {sorted(muted(checks, ''))}")


def test_a_second_broker_that_dies_is_critical(lab: Lab, home: Path, bdops: Bdops, monitor: Monitor) -> None:
    # A job with SSH posts to its marker in Kafka only if the offsets topic exists. This creates the topic.
    marker = GroupJobMarker(lab.deployment("kafka").instances)
    marker.post(LeaseOwner(job="setup", command="test", by="test"), must=True)
    marker.clear()
    no_ssh = changed_inventory(lab, monitor.home / "no-ssh.yaml", lambda cluster: cluster.update(ssh="none"))
    go_on = monitor.home / "go-on"
    argv = ("host", "maintain", "node4", "--yes", "--", "sh", "-c", f"until [ -e {go_on} ]; do sleep 1; done")
    try:
        with job_control.running(lab, home, *argv) as (_, await_event):
            await_event("act_announced", act="run")
            quiet = [monitor.check(), monitor.check(no_ssh)]
            assert bdops("lab", "kill", "kafka/node3", "--name", lab.name).returncode == 0
            alarm = monitor.check()
    finally:
        go_on.touch()
        assert bdops("lab", "up", "kafka", "--name", lab.name, timeout_s=300).returncode == 0
        job_control.abort_open(lab, bdops)
    assert [problems(check) for check in quiet] == [[], []]
    (down,) = (c for c in alarm.json["data"]["checks"] if c["code"] == "KAFKA_SERVER_UNREACHABLE")
    assert (alarm.returncode, [o["object"] for o in down["objects"]]) == (2, [f"{lab.name}/kafka/node3"])
    assert len(monitor.sent) == 1
