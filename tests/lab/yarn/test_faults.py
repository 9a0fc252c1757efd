"""Each fault of the lab's YARN is shown by its checks, named as the cause by `why`, and gone after healing."""

from __future__ import annotations

import json
from typing import Any

import pytest

from bdops.components.yarn.lab.recipe import RECIPE
from bdops.lab.recipe import Fault
from tests.support.yarn import lab as kit

CAUSES = {
    "yarn-rm-down": ("YARN_RM_DOWN", "connection refused"),
    "yarn-rms-down": ("YARN_RM_DOWN", "connection refused"),
    "yarn-zk-paused": ("ZK_QUORUM", ""),
    "yarn-node-lost": ("YARN_NODES_LOST", "is not running"),
    "yarn-disk-bad": ("YARN_LOCAL_DIRS", "local1"),
    "yarn-node-unhealthy": ("YARN_NODES_UNHEALTHY", "local2"),
    "yarn-left-excluded": ("YARN_NODE_DRAINING", "exclude file"),
    "yarn-recovery-off": ("YARN_RECOVERY_OFF", "recovery.enabled"),
    "yarn-am-limit": ("YARN_APPS_WAITING", "limit for application masters"),
    "yarn-queue-flooded": ("YARN_APPS_WAITING", "limit for application masters"),
    "yarn-apps-failing": ("YARN_APPS_FAILING", "exitCode: 3"),
    "yarn-node-fails-all": ("YARN_NODE_FAILS_ALL", "containers failed"),
}
"""A link of the first chain that `why` tells, and words of it. Below it may be what the host says."""


def links(chain: dict[str, Any]) -> list[dict[str, Any]]:
    return [chain, *(link for cause in chain["because"] for link in links(cause))]


# First, as it compares a node with the others: the containers that other faults fail count until a node restarts.
IN_ORDER = sorted(RECIPE.faults, key=lambda fault: fault.name != "yarn-node-fails-all")


@pytest.mark.parametrize("fault", IN_ORDER, ids=lambda fault: fault.name)
def test_a_fault_is_found_and_named_first(fault: Fault, optional_lab, optional_bdops, eventually) -> None:
    bdops, lab = optional_bdops, ("--name", optional_lab.name)
    try:
        put_in = bdops("lab", "fault", fault.name, *lab, timeout_s=kit.JOB_S)
        assert put_in.returncode == 0, put_in.stderr
        problems = kit.not_ok(bdops)
        explanation = bdops("why", f"{optional_lab.name}/yarn", "-o", "json").json["data"]
    finally:
        healed = bdops("lab", "fault", fault.name, "--heal", *lab, timeout_s=kit.JOB_S)
    print(problems, json.dumps(explanation))
    assert {problems.get(code) for code in fault.shows} <= {"warning", "critical"}, problems
    code, words = CAUSES[fault.name]
    assert any(link["code"] == code and words in link["detail"] for link in links(explanation["why"][0])), explanation
    assert healed.returncode == 0, healed.stderr
    eventually(lambda: kit.not_ok(bdops) == {}, 60)
