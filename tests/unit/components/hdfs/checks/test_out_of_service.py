"""The checks and restart warnings for DataNodes that are out of service."""

from __future__ import annotations

from pathlib import Path
from typing import Any

import pytest

from bdops.components.hdfs.operations.decommission.agreement import restart_warnings
from tests.support.answers import checks_of
from tests.support.hdfs.states import state_of

ADDRESS, DATANODE = "10.0.4.1:9866", "prod/hdfs/node4/datanode"
LISTED = {ADDRESS: "DECOMMISSIONED"}
DECOMMISSIONED = {
    "datanodes.3.admin_state": "decommissioned",
    **{f"namenodes.{n}.out_of_service": [ADDRESS] for n in (0, 1)},
    **{f"namenodes.{n}.hosts_file": LISTED for n in (0, 1)},
}


@pytest.mark.parametrize(
    ("changes", "detail"),
    [
        ({"namenodes.1.out_of_service": []}, "but in service on"),
        ({"namenodes.0.out_of_service": [], "datanodes.3.admin_state": "normal"}, "but in service on"),
        ({"namenodes.1.hosts_file": {}}, "is missing from the hosts file"),
    ],
)
def test_a_disputed_datanode_is_not_to_be_switched_off(changes: dict[str, Any], detail: str, tmp_path: Path) -> None:
    result = checks_of(state_of(DECOMMISSIONED | changes, tmp_path))["HDFS_DATANODE_LEAVING"]
    assert [(finding.object, detail in finding.detail) for finding in result.objects] == [(DATANODE, True)]
    assert result.causes == ("hdfs.leaving.namenodes_disagree",)


def test_only_the_restart_of_a_namenode_with_an_emptied_file_is_warned_about(tmp_path: Path) -> None:
    state = state_of(DECOMMISSIONED | {"namenodes.1.hosts_file": {}}, tmp_path)
    intact, emptied = (namenode.instance for namenode in state.namenodes or ())
    assert not list(restart_warnings(state, [intact]))
    assert [DATANODE in warning for warning in restart_warnings(state, [emptied])] == [True]


@pytest.mark.parametrize(
    "changes",
    [
        {"datanode_probes": [{"instance": DATANODE, "error": "refused", "error_kind": "not_running"}]},
        {"datanodes.3.contact_age_s": 300},
        {"datanodes.3": "remove", "namenodes.0.out_of_service": []},
    ],
    ids=["just stopped", "stale", "forgotten by a restarted NameNode"],
)
def test_a_decommissioned_and_stopped_datanode_is_no_finding(changes: dict[str, Any], tmp_path: Path) -> None:
    results = checks_of(state_of(DECOMMISSIONED | changes, tmp_path))
    assert [code for code, result in results.items() if result.severity.value != "ok"] == []
