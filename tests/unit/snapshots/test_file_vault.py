"""Neither a prune nor a new snapshot takes away a file that cannot be had again."""

from __future__ import annotations

from contextlib import nullcontext
from dataclasses import replace
from pathlib import Path
from typing import Any

import pytest

from bdops.components.hive.snapshots.repository import HiveVault
from bdops.errors import ConfigError, OperationFailed, Refused
from bdops.snapshots.planning import plan_creation, plan_prune
from bdops.snapshots.record import SnapshotRecord
from bdops.snapshots.retention import parse_keep
from tests.support.snapshot_directory import NEW, WHOLE, folder, made, written

NO_CLUSTER: Any = None


@pytest.fixture
def vault(tmp_path: Path) -> HiveVault:
    """Three snapshots, of which c counts as the newest."""
    for name in "abc":
        made(folder(tmp_path), name, by="ops")
    return HiveVault(folder(tmp_path), NO_CLUSTER)


def fates(vault: HiveVault) -> dict[str, bool]:
    found = plan_prune(vault, "prod", parse_keep("1d"), min_good=1, match=None, forget_deleted=False)
    return {fate.snapshot.id: fate.stays for fate in found.fates}


def test_no_whole_snapshot_goes_for_a_damaged_one(vault: HiveVault) -> None:
    assert fates(vault) == {"a": False, "b": False, "c": True}
    (vault.files.folder / "c.metadata").write_bytes(b"same size!")
    with pytest.raises(Refused, match="file of c has changed since it was written"):
        fates(vault)
    with pytest.raises(OperationFailed):
        vault.verify(vault.files.existing("c"))
    assert fates(vault)["b"]


def test_the_last_one_with_a_thing_is_read_too(vault: HiveVault) -> None:
    vault.files.write(replace(vault.files.existing("c"), what=("a",)))
    (vault.files.folder / "b.metadata").write_bytes(b"same size!")
    with pytest.raises(Refused, match="file of b"):
        fates(vault)


@pytest.mark.parametrize("notes", [b"before the upgrade", b"\xe4nderung"])
def test_a_dump_with_somebodys_notes_is_not_pruned(vault: HiveVault, notes: bytes) -> None:
    (vault.files.folder / "hand.metadata").write_text("mine")
    (vault.files.folder / "hand.json").write_bytes(notes)
    assert "hand" not in fates(vault)


def test_a_dump_made_by_hand_is_not_replaced(vault: HiveVault) -> None:
    assert plan_creation(vault, NEW, "").targets
    (vault.files.folder / "one.metadata").write_text("mine")
    with pytest.raises(Refused, match="already exists"):
        plan_creation(vault, NEW, "")


def ended(vault: HiveVault, how: str) -> Path:
    """The file that somebody makes by hand after a job for the snapshot `one` has ended like this."""

    def make(asked: SnapshotRecord) -> SnapshotRecord:
        if "late" in how:
            vault.files.write_file("one.metadata", [b"of the job"])
        raise OperationFailed("no answer") if "failed" in how else KeyboardInterrupt

    with pytest.raises((OperationFailed, KeyboardInterrupt)):
        vault.files.create(NEW, make)
    return vault.files.folder / "one.metadata"


ENDS = pytest.mark.parametrize("how", ["killed", "killed late", "failed", "failed late"])


@ENDS
def test_a_dump_made_after_a_job_outlasts_its_resume_its_abort_and_a_prune(vault: HiveVault, how: str) -> None:
    (dump := ended(vault, how)).write_text("mine")
    with pytest.raises(OperationFailed, match="already exists"):
        vault.files.create(NEW, lambda _: made(vault.files))
    vault.files.discard_unfinished("one")
    for _ in range(2):
        vault.files.remove("one")
    assert (dump.read_text(), vault.files.removed("one").done) == ("mine", True)


@ENDS
def test_a_job_replaces_its_own_file_and_leaves_nothing_else(vault: HiveVault, how: str) -> None:
    ended(vault, how)
    vault.files.create(NEW, lambda _: made(vault.files))
    assert (vault.files.created("one").done, vault.files.strays()) == (True, ())


def test_a_dump_made_while_the_job_writes_stays(vault: HiveVault) -> None:
    dump = vault.files.folder / "one.metadata"
    with pytest.raises(OperationFailed, match="already exists"):
        vault.files.write_file(dump.name, (bytes(dump.write_text("mine")) for _ in range(1)))
    assert dump.read_text() == "mine"


def test_a_job_that_was_killed_right_after_its_record_only_tidies_up(vault: HiveVault) -> None:
    record = made(vault.files)
    vault.files.write_file("one.metadata", [vault.files.file_of(record).read_bytes()])
    assert not vault.files.created("one").done
    assert vault.files.create(NEW, lambda _: pytest.fail("made again")).good
    assert (vault.files.created("one").done, vault.files.strays()) == (True, ())


def test_the_file_of_a_partial_one_stays_its_own_after_a_resume_that_fails(vault: HiveVault) -> None:
    vault.files.write(replace(made(vault.files), status="partial"))
    ended(vault, "failed")
    assert vault.files.create(NEW, lambda _: made(vault.files)).good


def test_a_damaged_record_takes_no_guess_between_two_files(vault: HiveVault) -> None:
    made(vault.files, suffix=".metadata.gz")
    (vault.files.folder / "one.json").write_text('{"bdops_backup"')
    (dump := vault.files.folder / "one.metadata").write_text("mine")
    vault.files.remove("one")
    assert dump.exists()


def test_a_partial_one_that_is_made_again_under_another_ending_leaves_no_old_file(vault: HiveVault) -> None:
    vault.files.write(replace(made(vault.files, suffix=".metadata.gz"), status="partial"))
    vault.files.create(NEW, lambda asked: written(vault.files, asked))
    assert sorted(file.name for file in vault.files.folder.glob("*one*")) == WHOLE


def test_a_folder_that_cannot_be_listed_is_an_error_in_words(tmp_path: Path) -> None:
    where = folder(tmp_path / "new")
    where.folder.parent.mkdir(parents=True, exist_ok=True)
    where.folder.symlink_to(where.folder)
    with pytest.raises(ConfigError, match="cannot be read"):
        where.removed("one")


@pytest.mark.parametrize("named", ["a.metadata", "", None])
def test_a_record_that_is_wrong_or_damaged_costs_no_file(vault: HiveVault, named: str | None) -> None:
    record = made(vault.files, suffix=".metadata.gz")
    vault.files.write(replace(record, status="failed", state={**record.state, "file": named or ""}))
    if named is None:
        (vault.files.folder / "one.json").write_text("")
    before = set(vault.files.folder.iterdir())
    with pytest.raises(OperationFailed, match="left as it is") if named is None else nullcontext():
        vault.files.create(NEW, lambda asked: written(vault.files, asked))
    assert before <= set(vault.files.folder.iterdir())
