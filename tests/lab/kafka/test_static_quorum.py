"""A static quorum has no voters to change, and a host is replaced without that."""

from __future__ import annotations

import pytest

from bdops.components.kafka.lab import servers as kafka
from bdops.lab.lab import Lab
from tests.conftest import Bdops
from tests.support import job_control

pytestmark = [pytest.mark.lab("kafka=3.9"), pytest.mark.timeout(600)]


def test_a_change_of_the_voters_is_refused(optional_bdops: Bdops) -> None:
    listed = optional_bdops("kafka", "voters", "-o", "json").json
    assert (listed["status"], listed["data"]["quorum"]) == ("ok", "static")
    for verb in ("add", "remove", "replace"):
        done = optional_bdops("kafka", "voters", verb, "node1", "--yes", "-o", "json")
        assert (done.returncode, done.json["errors"][0]["code"]) == (5, "KAFKA_VOTERS_STATIC")


@pytest.mark.parametrize("host", ["node3", "node4"], ids=["controller", "broker"])
def test_the_playbook_brings_a_host_back(optional_lab: Lab, optional_bdops: Bdops, host: str) -> None:
    optional_lab.stop(kafka.PROGRAM, host)
    playbook = str(job_control.ROOT / "playbooks/replace-dead-host.yaml")
    done = optional_bdops("run", playbook, "-e", f"host={host}", "--yes", timeout_s=500)
    assert done.returncode == 0, (done.stdout, done.stderr)
    checks = optional_bdops("kafka", "check", "-o", "json").json["data"]["checks"]
    assert [check["severity"] for check in checks if check["code"] == "KAFKA_QUORUM"] == ["ok"]
