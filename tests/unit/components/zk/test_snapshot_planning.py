"""The plans for restores and imports."""

from __future__ import annotations

from contextlib import nullcontext
from dataclasses import replace
from hashlib import sha256
from pathlib import Path

import pytest

from bdops.components.zk.snapshots.logical import Exported, export_lines
from bdops.components.zk.snapshots.planning import plan_import, plan_restore, require_snapshot_source
from bdops.components.zk.snapshots.risks import REPLAYS_LOG
from bdops.core.plan import GATE, Target
from bdops.errors import ConfigError
from bdops.inventory.load import load_inventory
from bdops.registry import settings
from bdops.snapshots.record import COMPARE, CREATE, RESTORE
from tests.support.zk.builders import state_of
from tests.support.zk.snapshots import ASKED, RECORD


def test_a_restore_saves_replaces_restarts_and_compares_in_that_order() -> None:
    restarts = [Target(name=f"node{n}", acts=("restart",), rank=n, role="server", note="") for n in range(3)]
    proposal = plan_restore(RECORD, "prod", restarts, ASKED)
    assert proposal.replaces == "all data of prod"
    assert [t.rank for t in proposal.targets] == [0, 1, 2, 3, 4, 5]
    kept, restored, *others, compared = proposal.targets
    assert (kept.name, kept.acts) == ("prod-before-20260301-040506", (GATE, CREATE))
    assert kept.args == {
        "by": "anna", "reason": "before one is restored", "restored_zxid": "0x1", "id": kept.name,
        "destination": "/backup", "hold": "before one is restored",
    }  # fmt: skip
    assert restored.acts == (GATE, RESTORE)
    assert [t.name for t in others] == ["node0", "node1", "node2"]
    assert compared.acts == (COMPARE,)
    assert (
        compared.args
        == restored.args
        == {
            "restored_zxid": "0x1",
            "id": "one",
            "destination": "/backup",
            "before": kept.name,
            "taken_at": "2026-03-01T04:05:06+00:00",
        }
    )


@pytest.mark.parametrize(
    ("version", "admin_port", "ssh", "way"),
    [
        ("3.8.4", 8080, "none", False),
        ("3.9.2", None, "none", False),
        ("3.9.2", 8080, "none", False),
        ("3.9.4", 8080, "none", True),
        ("3.8.4", 8080, "{}", True),
    ],
)
def test_no_job_is_planned_without_a_snapshot_source(
    version: str, admin_port: int | None, ssh: str, way: bool, tmp_path: Path
) -> None:
    """An example is ZooKeeper 3.8 on Kubernetes."""
    file = tmp_path / "inventory.yaml"
    port = "null" if admin_port is None else admin_port
    zk = f"{{hosts: '*', admin_port: {port}}}"
    file.write_text(f"clusters: {{prod: {{ssh: {ssh}, hosts: {{'node[1-3]': }}, components: {{zk: {zk}}}}}}}")
    (cluster,) = load_inventory(file, {"zk": settings("zk")}).clusters
    state = state_of("leader", "follower", "refused")
    state = replace(state, servers=tuple(replace(s, version=version) for s in state.servers or ()))
    with nullcontext() if way else pytest.raises(ConfigError, match="no server can send snapshots"):
        require_snapshot_source(state, cluster.deployments[0].instances)
    if (version, admin_port) == ("3.9.2", 8080):
        require_snapshot_source(state, cluster.deployments[0].instances, accepted=[REPLAYS_LOG])


def test_an_import_goes_to_the_exports_root_unless_another_is_given(tmp_path: Path) -> None:
    file = tmp_path / "config.json"
    file.write_bytes(b"".join(export_lines([], "/config", "live", Exported())))
    (target,) = plan_import(file, None, overwrite=False).targets
    assert target.args == {
        "id": "config.json", "destination": str(tmp_path), "export": str(file), "under": "/config", "overwrite": False,
        "sha256": sha256(file.read_bytes()).hexdigest(), "saved_in": None,
    }  # fmt: skip
    (target,) = plan_import(file, "/other", overwrite=True).targets
    assert target.note == "0 znodes at /other; those that differ are overwritten"
