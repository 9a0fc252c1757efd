"""Step arguments that earlier releases stored in plans are read and written back unchanged."""

from __future__ import annotations

from dataclasses import replace
from pathlib import Path

import pytest

from bdops.components.es.snapshots.registration import CleanUp, Registration
from bdops.components.es.snapshots.repository import NewSnapshot
from bdops.components.es.snapshots.restore import GlobalStateRestore, InPlaceRestore, RenamedRestore, restore_arguments
from bdops.components.hdfs.snapshots.copying import CopyArgs
from bdops.components.hdfs.snapshots.planning import DirectoryArgs, RenameArgs
from bdops.components.hdfs.snapshots.restore_test import RestoreTestArgs
from bdops.components.host.operations.driver import Command
from bdops.components.kafka.operations.driver import KafkaDriver
from bdops.components.kafka.operations.reassign.dirs import DirBatch
from bdops.components.kafka.operations.reassign.moves import Batch
from bdops.components.kafka.operations.reassign.targets import Decommission
from bdops.components.kafka.operations.restart import Election
from bdops.components.kafka.settings import Settings
from bdops.components.kafka.snapshots.repository import NewMetadata, Restoring
from bdops.components.kafka.snapshots.restore_test import RestoreTestArgs as BrokerDrill
from bdops.components.zk.snapshots.rebuild import RebuildArgs
from bdops.components.zk.snapshots.repository import Import
from bdops.components.zk.snapshots.restore import PreRestoreArgs, RestoreArgs
from bdops.core.model import Deployment
from bdops.core.plan import load_plan
from bdops.core.step_arguments import as_json, step_arguments
from bdops.errors import ConfigError
from bdops.snapshots.arguments import DeleteArgs, MarkArgs, TempServerArgs
from bdops.snapshots.record import RESTORE

STEPS = {s.name: s for s in load_plan((Path(__file__).parent / "plan-0.1.json").read_text()).steps}
"""One step of each kind, from plans of bdops 0.1."""
KINDS: dict[str, type] = {
    "moves of partitions": Batch,
    "an election": Election,
    "moves between directories": DirBatch,
    "a broker that goes": Decommission,
    "metadata that comes back": Restoring,
    "metadata that is kept": NewMetadata,
    "a broker of its own": BrokerDrill,
    "indices that are kept": NewSnapshot,
    "indices beside what lives": RenamedRestore,
    "what is there before a restore": NewSnapshot,
    "the global state": GlobalStateRestore,
    "indices over what lives": InPlaceRestore,
    "indices beside for a proof": RenamedRestore,
    "a repository": Registration,
    "a repository's clean-up": CleanUp,
    "a hold": MarkArgs,
    "the end of a hold": MarkArgs,
    "a snapshot that goes": DeleteArgs,
    "a tree that is kept": PreRestoreArgs,
    "a tree that is replaced": RestoreArgs,
    "a tree that is compared": RestoreArgs,
    "an export that comes back": Import,
    "a ZooKeeper of its own": TempServerArgs,
    "an ensemble that is made again": RebuildArgs,
    "an ensemble that is tidied up": RebuildArgs,
    "files that are copied": CopyArgs,
    "files for a proof": RestoreTestArgs,
    "a directory that may have snapshots": DirectoryArgs,
    "a new name": RenameArgs,
    "a need": MarkArgs,
    "a command on a host": Command,
}


@pytest.mark.parametrize("name", KINDS)
def test_the_plan_of_a_job_that_was_begun_before_is_read(name: str) -> None:
    step, kind = STEPS[name], KINDS[name]
    # A separate action records the result of a restore test.
    known = {key: value for key, value in step.args.items() if key != "mark" or kind is MarkArgs}
    # Fields that were added later are empty in an old plan.
    if kind is Restoring:
        known["topic_ids"] = {}
    if kind is Command:
        known["reboot"] = []
    if kind is CopyArgs:
        known["items"] = [{**item, "replaces": None} for item in known["items"]]
    again = as_json(step_arguments(step, kind))
    assert {key: value for key, value in again.items() if key in known or value is not None} == known


def test_each_step_of_that_plan_is_read() -> None:
    assert STEPS.keys() == KINDS.keys()


def test_an_elasticsearch_restore_is_identified_by_its_arguments() -> None:
    types = {name: type(restore_arguments(s)) for name, s in STEPS.items() if s.component == "es" and RESTORE in s.acts}
    assert types == {name: KINDS[name] for name in types}
    assert set(types.values()) == {RenamedRestore, InPlaceRestore, GlobalStateRestore}


def test_an_action_is_found_by_its_former_name() -> None:
    step = STEPS["a broker that goes"]
    driver = KafkaDriver(Deployment(cluster="prod", component="kafka", instances=(), settings=Settings()))
    assert "require-empty" in step.acts
    assert all(driver.action(step, name) for name in step.acts)


def test_what_later_versions_have_added_may_be_absent() -> None:
    step = STEPS["moves of partitions"]
    older = {name: value for name, value in step.args.items() if name != "taken_down"}
    assert step_arguments(replace(step, args=older), Batch).taken_down == ()


def test_a_plan_of_another_version_reports_the_missing_fields() -> None:
    step = replace(STEPS["moves of partitions"], args={"slots": "many"})
    with pytest.raises(
        ConfigError, match=r"another version of bdops planned this step: throttle: .*; slots: "
    ) as caught:
        step_arguments(step, Batch)
    assert (caught.value.code, caught.value.where) == ("PLAN_VERSION", step.name)
