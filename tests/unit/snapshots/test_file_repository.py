"""Neither a prune nor a new snapshot removes an irreplaceable file."""

from __future__ import annotations

from contextlib import nullcontext
from dataclasses import replace
from pathlib import Path
from typing import Any

import pytest

from bdops.components.hive.snapshots.repository import HiveRepository
from bdops.errors import ConfigError, OperationFailed, Refused
from bdops.snapshots.planning import plan_creation, plan_prune
from bdops.snapshots.record import SnapshotRecord
from bdops.snapshots.retention import parse_keep
from tests.support.snapshot_directory import NEW, WHOLE, folder, made, written

NO_CLUSTER: Any = None


@pytest.fixture
def repository(tmp_path: Path) -> HiveRepository:
    """Return a repository with three snapshots, of which c is the newest."""
    for name in "abc":
        made(folder(tmp_path), name, by="ops")
    return HiveRepository(folder(tmp_path), NO_CLUSTER)


def fates(repository: HiveRepository) -> dict[str, bool]:
    plan = plan_prune(repository, "prod", parse_keep("1d"), min_good=1, match=None, forget_deleted=False)
    return {fate.snapshot.id: fate.stays for fate in plan.fates}


def test_an_intact_snapshot_is_not_deleted_in_favor_of_a_damaged_one(repository: HiveRepository) -> None:
    assert fates(repository) == {"a": False, "b": False, "c": True}
    (repository.files.folder / "c.metadata").write_bytes(b"same size!")
    with pytest.raises(Refused, match="file of c has changed since it was written"):
        fates(repository)
    with pytest.raises(OperationFailed):
        repository.verify(repository.files.existing("c"))
    assert fates(repository)["b"]


def test_the_last_copy_of_an_item_is_verified_too(repository: HiveRepository) -> None:
    repository.files.write(replace(repository.files.existing("c"), what=("a",)))
    (repository.files.folder / "b.metadata").write_bytes(b"same size!")
    with pytest.raises(Refused, match="file of b"):
        fates(repository)


@pytest.mark.parametrize("notes", [b"before the upgrade", b"\xe4nderung"])
def test_a_dump_with_foreign_notes_is_not_pruned(repository: HiveRepository, notes: bytes) -> None:
    (repository.files.folder / "hand.metadata").write_text("mine")
    (repository.files.folder / "hand.json").write_bytes(notes)
    assert "hand" not in fates(repository)


def test_a_dump_made_by_hand_is_not_replaced(repository: HiveRepository) -> None:
    assert plan_creation(repository, NEW, "").targets
    (repository.files.folder / "one.metadata").write_text("mine")
    with pytest.raises(Refused, match="already exists"):
        plan_creation(repository, NEW, "")


def ended(repository: HiveRepository, how: str) -> Path:
    """End a job for the snapshot `one` in this way, and return a file that is then made by hand."""

    def make(asked: SnapshotRecord) -> SnapshotRecord:
        if "late" in how:
            repository.files.write_file("one.metadata", [b"of the job"])
        raise OperationFailed("no answer") if "failed" in how else KeyboardInterrupt

    with pytest.raises((OperationFailed, KeyboardInterrupt)):
        repository.files.create(NEW, make)
    return repository.files.folder / "one.metadata"


ENDS = pytest.mark.parametrize("how", ["killed", "killed late", "failed", "failed late"])


@ENDS
def test_a_dump_made_after_a_job_outlasts_its_resume_its_abort_and_a_prune(
    repository: HiveRepository, how: str
) -> None:
    (dump := ended(repository, how)).write_text("mine")
    with pytest.raises(OperationFailed, match="already exists"):
        repository.files.create(NEW, lambda _: made(repository.files))
    repository.files.discard_unfinished("one")
    for _ in range(2):
        repository.files.remove("one")
    assert (dump.read_text(), repository.files.removed("one").done) == ("mine", True)


@ENDS
def test_a_job_replaces_its_own_file_and_leaves_nothing_else(repository: HiveRepository, how: str) -> None:
    ended(repository, how)
    repository.files.create(NEW, lambda _: made(repository.files))
    assert (repository.files.created("one").done, repository.files.strays()) == (True, ())


def test_a_dump_made_while_the_job_writes_stays(repository: HiveRepository) -> None:
    dump = repository.files.folder / "one.metadata"
    with pytest.raises(OperationFailed, match="already exists"):
        repository.files.write_file(dump.name, (bytes(dump.write_text("mine")) for _ in range(1)))
    assert dump.read_text() == "mine"


def test_a_job_killed_right_after_its_record_only_cleans_up(repository: HiveRepository) -> None:
    record = made(repository.files)
    repository.files.write_file("one.metadata", [repository.files.file_of(record).read_bytes()])
    assert not repository.files.created("one").done
    assert repository.files.create(NEW, lambda _: pytest.fail("made again")).good
    assert (repository.files.created("one").done, repository.files.strays()) == (True, ())


def test_a_partial_snapshot_keeps_its_file_after_a_failed_resume(repository: HiveRepository) -> None:
    repository.files.write(replace(made(repository.files), status="partial"))
    ended(repository, "failed")
    assert repository.files.create(NEW, lambda _: made(repository.files)).good


def test_a_damaged_record_does_not_guess_between_two_files(repository: HiveRepository) -> None:
    made(repository.files, suffix=".metadata.gz")
    (repository.files.folder / "one.json").write_text('{"bdops_backup"')
    (dump := repository.files.folder / "one.metadata").write_text("mine")
    repository.files.remove("one")
    assert dump.exists()


def test_a_partial_snapshot_retaken_with_another_suffix_leaves_no_old_file(repository: HiveRepository) -> None:
    repository.files.write(replace(made(repository.files, suffix=".metadata.gz"), status="partial"))
    repository.files.create(NEW, lambda asked: written(repository.files, asked))
    assert sorted(file.name for file in repository.files.folder.glob("*one*")) == WHOLE


def test_an_unlistable_directory_gives_a_clear_error(tmp_path: Path) -> None:
    where = folder(tmp_path / "new")
    where.folder.parent.mkdir(parents=True, exist_ok=True)
    where.folder.symlink_to(where.folder)
    with pytest.raises(ConfigError, match="cannot be read"):
        where.removed("one")


@pytest.mark.parametrize("named", ["a.metadata", "", None])
def test_a_wrong_or_damaged_record_deletes_no_file(repository: HiveRepository, named: str | None) -> None:
    record = made(repository.files, suffix=".metadata.gz")
    repository.files.write(replace(record, status="failed", state={**record.state, "file": named or ""}))
    if named is None:
        (repository.files.folder / "one.json").write_text("")
    before = set(repository.files.folder.iterdir())
    with pytest.raises(OperationFailed, match="left as it is") if named is None else nullcontext():
        repository.files.create(NEW, lambda asked: written(repository.files, asked))
    assert before <= set(repository.files.folder.iterdir())
