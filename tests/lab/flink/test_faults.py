"""Each fault of the lab is found by its check, `why` names its cause first, and the job loses nothing by it."""

from __future__ import annotations

from collections.abc import Callable
from typing import Any

import pytest

from bdops.components.flink.lab.faults import FAULTS
from bdops.lab.lab import Lab
from tests.conftest import Bdops
from tests.support.flink.tally import counting

CAUSES = {
    "flink-taskmanager-killed": ("HOST_SERVICE", "taskmanager"),
    "flink-taskmanager-hangs": ("HOST_SERVICE", "taskmanager"),
    "flink-jobmanager-killed": ("HOST_SERVICE", "jobmanager"),
    "flink-no-leader": ("HOST_SERVICE", "zk/"),
    "flink-checkpoints-fail": ("FLINK_CHECKPOINT_AGE", "the last one failed"),
    "flink-checkpoints-slow": ("FLINK_CHECKPOINT_SLOW", "the timeout is 20 s"),
    "flink-job-fails": ("FLINK_JOB_RESTARTING", "a record that the job cannot read"),
    "flink-slow-sink": ("FLINK_BACKPRESSURE", "the busiest task is tally"),
    "flink-no-slots": ("FLINK_SLOTS", "wait for slots"),
    "flink-job-twice": ("FLINK_JOB_MISSING", "it runs 2 times"),
}
"""The root cause that `why` reports first, and a part of its detail."""


def last_cause(explained: dict[str, Any]) -> dict[str, Any]:
    return last_cause(explained["because"][0]) if explained["because"] else explained


@pytest.mark.parametrize("name", [fault.name for fault in FAULTS])
def test_a_fault_is_found_and_its_cause_is_named(
    optional_lab: Lab, optional_bdops: Bdops, eventually: Callable[..., Any], name: str
) -> None:
    lab, bdops = optional_lab, optional_bdops
    (fault,) = (fault for fault in FAULTS if fault.name == name)

    def is_named() -> bool:
        checks = bdops("flink", "check", "-o", "json").json["data"]["checks"]
        assert set(fault.shows) <= {check["code"] for check in checks if check["severity"] in ("warning", "critical")}
        explanations = bdops("why", f"{lab.name}/flink", "-o", "json").json["data"]["why"]
        cause = last_cause(explanations[0])
        assert cause["code"] == CAUSES[name][0], explanations
        assert CAUSES[name][1] in f"{cause['objects']} {cause['detail']}", explanations
        return True

    with counting(lab):
        try:
            broken = bdops("lab", "fault", name, "--name", lab.name)
            assert broken.returncode == 0, broken.stderr
            eventually(is_named, 30)
        finally:
            healed = bdops("lab", "fault", "--heal", "--name", lab.name, timeout_s=600)
        assert healed.returncode == 0, healed.stderr
