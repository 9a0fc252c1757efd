"""The losses that ZooKeeper's actions declare, and the snapshots that save them first."""

from __future__ import annotations

from pathlib import Path

from bdops.components.zk.operations import members
from bdops.components.zk.operations.losses import removed_members, snapshot_before
from bdops.components.zk.snapshots.logical import Exported, export_lines
from bdops.components.zk.snapshots.planning import plan_import, plan_restore, snapshot_before_import
from bdops.components.zk.snapshots.repository import ZkRepository
from bdops.core.loss import LossQuery
from bdops.core.model import Deployment
from bdops.core.plan import Step, Target
from bdops.snapshots.record import CREATE, RESTORE
from tests.support.zk.builders import state_of
from tests.support.zk.snapshots import ASKED, RECORD


def query(targets: tuple[Target, ...], action: str) -> LossQuery:
    steps = [Step(id=t.name, component="zk", name=t.name, acts=t.acts, args=t.args) for t in targets]
    return LossQuery(next(step for step in steps if action in step.acts), steps)


def test_a_restore_is_saved_by_a_held_snapshot() -> None:
    targets = plan_restore(RECORD, "prod", [Target(name="node1", acts=("restart",))], ASKED).targets
    assert snapshot_before(query(targets, RESTORE)) == "prod-before-20260301-040506"
    assert query(targets, CREATE).step.args["hold"]


def test_an_import_is_saved_only_if_its_job_takes_a_snapshot(tmp_path: Path) -> None:
    file = tmp_path / "config.json"
    file.write_bytes(b"".join(export_lines([], "/config", "live", Exported())))
    repository = ZkRepository.of(
        tmp_path / "snapshots", Deployment(cluster="prod", component="zk", instances=(), settings=None)
    )
    saved = plan_import(file, None, overwrite=True, before=snapshot_before_import(repository, file, ASKED)).targets
    assert [(target.acts, target.rank) for target in saved] == [((CREATE,), 0), ((RESTORE,), 1)]
    assert (saved[0].args["destination"], bool(saved[0].args["hold"])) == (repository.destination, True)
    assert snapshot_before(query(saved, RESTORE)) == saved[0].name
    assert snapshot_before(query(plan_import(file, None, overwrite=True).targets, RESTORE)) is None


def test_only_a_member_that_leaves_is_a_loss() -> None:
    state = state_of("leader", "follower", "follower", "follower")
    removal = members.plan_change(state, None, members.member_named(state, "4"))
    (loss,) = removed_members(query(members.targets(state, removal), members.RECONFIGURE))
    assert loss.object == "member server.4=10.0.0.4:2888:3888:participant"
    assert loss.recovery is not None
    addition = members.Change(before=removal.after, after=removal.before)
    assert not list(removed_members(query(members.targets(state, addition), members.RECONFIGURE)))
