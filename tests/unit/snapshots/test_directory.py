"""The snapshot directory: partial writes do not count, damage is detected, and foreign files are left alone."""

from __future__ import annotations

import stat
from dataclasses import replace
from datetime import timedelta
from pathlib import Path
from types import SimpleNamespace
from typing import Any

import pytest

from bdops.components.hdfs.snapshots.image import ImageRepository
from bdops.components.hdfs.snapshots.restore_test import NO_PROGRESS
from bdops.components.kafka.snapshots.repository import KafkaRepository
from bdops.core.model import Deployment
from bdops.core.plan import Step
from bdops.errors import BdopsError, ConfigError, FailedCleanly, OperationFailed, Unreachable, UsageError
from bdops.plugin.driver import Action
from bdops.registry import settings
from bdops.snapshots import claims
from bdops.snapshots.arguments import SnapshotArgs
from bdops.snapshots.directory import SnapshotDirectory, validate_name
from bdops.snapshots.file_repository import FileRepository
from bdops.snapshots.holds import hold_before_losses
from bdops.snapshots.record import CLEAN_UP, COMPARE, DELETE, MARK, RESTORE_TEST, SnapshotRecord
from bdops.snapshots.reports import records_report, verification_report
from bdops.snapshots.targets import restore_test_target
from tests.support.snapshot_directory import AT, NEW, folder, made, step

CONTEXT: Any = None
"""Acts of a folder ask nothing of the engine."""


def seen(action: Action, of: Step) -> bool:
    assert action.progress is not None
    return action.progress(None, of, {}).done


def test_another_machine_reads_what_was_written(tmp_path: Path) -> None:
    record = made(folder(tmp_path), hold="audit", proved_at=AT, proof="how", by="ops", reason="nightly", duration_s=1.5)
    assert folder(tmp_path).records() == (record,)
    folder(tmp_path).verify(record)


def test_foreign_files_are_ignored(tmp_path: Path) -> None:
    made(folder(tmp_path))
    made(folder(tmp_path, "test"), "two")
    (tmp_path / "backups" / "package.json").write_text("{")
    (tmp_path / "backups" / "list.json").write_text("[1]")
    assert [r.id for r in folder(tmp_path).records()] == ["one"]


def test_a_missing_directory_is_empty_and_an_unreadable_one_is_an_error(tmp_path: Path) -> None:
    where = folder(tmp_path)
    assert where.records() == ()
    where.folder.write_text("a file")
    with pytest.raises(BdopsError) as raised:
        where.records()
    assert raised.value.code == "DESTINATION_UNREADABLE"


def test_a_file_that_is_gone_or_shorter_does_not_count(tmp_path: Path) -> None:
    where = folder(tmp_path)
    record = made(where)
    file = where.file_of(record)
    file.write_bytes(b"some")
    assert not where.records()[0].good
    file.unlink()
    stored = where.records()[0]
    assert not stored.good
    assert "gone" in str(stored.error)
    assert not where.created("one").done


def test_a_flipped_bit_is_found_by_the_digest(tmp_path: Path) -> None:
    where = folder(tmp_path)
    record = made(where)
    where.file_of(record).write_bytes(b"some bytez")
    assert where.records()[0].good, "its length alone tells nothing"
    with pytest.raises(OperationFailed) as raised:
        where.verify(record)
    assert raised.value.code == "BACKUP_DAMAGED"


def test_a_damaged_record_is_an_unknown_snapshot(tmp_path: Path) -> None:
    where = folder(tmp_path)
    made(where)
    (where.folder / "one.json").write_text('{"bdops_backup": 1, "compo')
    (stored,) = where.records()
    assert (stored.id, stored.status) == ("one", "unknown")


def test_a_write_that_fails_leaves_nothing(tmp_path: Path) -> None:
    where = folder(tmp_path)

    def chunks() -> object:
        yield b"half"
        raise OSError(28, "No space left on device")

    with pytest.raises(OperationFailed) as raised:
        where.write_file("one.metadata", chunks())  # type: ignore[arg-type]
    assert raised.value.code == "DESTINATION_FULL"
    assert list(where.folder.iterdir()) == []


def test_only_the_owner_can_read_the_files(tmp_path: Path) -> None:
    where = folder(tmp_path)
    made(where)
    for file in where.folder.iterdir():
        assert stat.S_IMODE(file.stat().st_mode) == 0o600


def test_marks_are_stored_and_read_back(tmp_path: Path) -> None:
    where = folder(tmp_path)
    made(where)
    hold, proof = {"kind": "hold", "reason": "audit"}, {"kind": "proved", "at": AT.isoformat(), "how": "restored"}
    for mark in (hold, proof):
        assert not seen(where.action(MARK), step(mark=mark))
        where.mark("one", mark)
        assert seen(where.action(MARK), step(mark=mark))
    (stored,) = where.records()
    assert (stored.hold, stored.proved_at, stored.proof) == ("audit", AT, "restored")
    where.mark("one", {"kind": "hold"})
    assert seen(where.action(MARK), step(mark={"kind": "hold"}))
    assert where.records()[0].proved_at == AT


@pytest.mark.parametrize(
    ("meanwhile", "code"),
    [
        ({"hold": "audit"}, "SNAPSHOT_HELD"),
        ({"taken_at": AT + timedelta(hours=1)}, "SNAPSHOT_CHANGED"),
        ({}, "SNAPSHOT_LAST"),
    ],
)
def test_a_snapshot_protected_after_the_plan_is_not_deleted(
    meanwhile: dict[str, Any], code: str, tmp_path: Path
) -> None:
    where = folder(tmp_path)
    made(where)
    planned = where.records()[0]
    if meanwhile:
        made(where, "other")
        where.write(replace(planned, **meanwhile))
    going = step(taken_at=planned.taken_at.isoformat())
    with pytest.raises(OperationFailed) as raised:
        FileRepository(where, CONTEXT).action(going, DELETE).perform(going, CONTEXT)
    assert raised.value.code == code
    assert where.find("one") is not None
    made(where, "another")
    where.write(planned)
    FileRepository(where, CONTEXT).action(going, DELETE).perform(going, CONTEXT)
    assert where.find("one") is None


def test_an_interrupted_deletion_is_finished_and_spares_the_others(tmp_path: Path) -> None:
    where = folder(tmp_path)
    made(where)
    made(where, "one-more")
    claims.claim(file := where.folder / "one.metadata", *claims.contents(file))
    (where.folder / "one.json").unlink()
    assert "one.metadata" in where.strays()
    assert not where.removed("one").done
    where.remove("one")
    assert where.removed("one").done
    assert ([r.id for r in where.records()], where.strays()) == (["one-more"], ())


def test_unfinished_snapshots_are_discarded_and_complete_ones_stay(tmp_path: Path) -> None:
    where = folder(tmp_path)
    made(where)
    (where.folder / ".one.metadata.0123456789ab.partial").write_bytes(b"ha")
    assert where.strays() == (".one.metadata.0123456789ab.partial",)
    where.write_file("two.metadata", [b"whole, without a record"])
    where.discard_unfinished("one")
    where.discard_unfinished("two")
    assert sorted(p.name for p in where.folder.iterdir()) == ["one.json", "one.metadata"]


@pytest.mark.parametrize("name", ["", "a.b", "../x", "-x", "a b", "x" * 300])
def test_names_must_be_valid_file_names(name: str) -> None:
    with pytest.raises(UsageError):
        validate_name(name)


@pytest.mark.parametrize("component", ["kafka", "zk"])
def test_another_owners_snapshot_is_never_overwritten_or_discarded(component: str, tmp_path: Path) -> None:
    """Two clusters, or two components, share a directory and use the same snapshot name."""
    theirs = folder(tmp_path)
    made(theirs)
    ours = SnapshotDirectory(theirs.folder, component, "test" if component == "kafka" else "prod")
    before = {p.name: p.read_bytes() for p in theirs.folder.iterdir()}
    for write in (lambda: ours.write_file("one.metadata", [b"mine"]), lambda: made(ours)):
        with pytest.raises(OperationFailed) as raised:
            write()
        assert raised.value.code == "NAME_TAKEN"
    with pytest.raises(OperationFailed):
        ours.create(NEW, lambda asked: made(ours))
    cancel = ours.creation(lambda *_: None).abandon
    assert cancel is not None
    cancel(step())
    assert {p.name: p.read_bytes() for p in theirs.folder.iterdir()} == before


def test_restore_test_files_are_removed_when_it_or_its_job_ends(tmp_path: Path) -> None:
    where = folder(tmp_path)
    server = {"folder": str(tmp_path / "drill"), "java": "java", "class_path": ""}
    drilled = replace(step(**server), acts=(RESTORE_TEST, COMPARE, MARK, CLEAN_UP))
    action = where.action(CLEAN_UP)
    assert action.abandon is not None
    for end in (lambda: action.perform(drilled, CONTEXT), lambda: action.abandon(drilled)):
        made(where)
        (tmp_path / "drill" / "data").mkdir(parents=True)
        assert not seen(action, drilled)
        end()
        assert seen(action, drilled)
        assert where.existing("one")


def test_foreign_files_with_the_same_name_stay(tmp_path: Path) -> None:
    where = folder(tmp_path)
    made(where)
    others = ("one.tar.gz", "one.zksnap", ".one.zksnap.0123456789ab.partial", "odd.zksnap")
    for name in others:
        (where.folder / name).write_bytes(b"theirs")
    (where.folder / "odd.json").write_bytes(b"damaged")
    assert [r.id for r in where.records()] == ["one"], "the damaged record is of a snapshot of ZooKeeper"
    where.discard_unfinished("one")
    where.remove("one")
    where.remove("odd")
    assert {p.name for p in where.folder.iterdir()} == {*others, "odd.json"}


def test_a_file_that_cannot_be_read_now_is_not_damaged(tmp_path: Path) -> None:
    where = folder(tmp_path)
    record = made(where)
    where.file_of(record).unlink()
    with pytest.raises(OperationFailed, match="gone"):
        where.verify(record)
    where.file_of(record).mkdir()
    with pytest.raises(ConfigError) as raised:
        where.verify(record)
    assert raised.value.code == "DESTINATION_UNREADABLE"


def test_recording_damage_keeps_concurrent_marks(tmp_path: Path) -> None:
    where = folder(tmp_path)
    record = made(where)
    where.mark("one", {"kind": "hold", "reason": "audit"})
    damaged = OperationFailed("a bit flipped", code="BACKUP_DAMAGED")
    for of, error in (
        (record, OperationFailed("gone", code="BACKUP_GONE")),
        (replace(record, id="two"), damaged),
        (record, ConfigError("away")),
    ):
        with pytest.raises(type(error)), where.noting(of):
            raise error
    (stored,) = where.records()
    assert stored.good, "none of this is damage, or it is another's"
    with pytest.raises(OperationFailed), where.noting(record):
        raise damaged
    (stored,) = where.records()
    assert (stored.good, stored.error, stored.hold) == (False, "a bit flipped", "audit")


def test_a_partial_read_is_still_checked_against_the_digest(tmp_path: Path) -> None:
    where = folder(tmp_path)
    record = made(where)
    for size in (0, 4, -1):
        with where.opened(record) as source:
            assert b"some bytes".startswith(source.read(size))
    where.file_of(record).write_bytes(b"some bytez")

    def read(size: int, error: Exception | None) -> None:
        with where.opened(record) as source:
            source.read(size)
            if error:
                raise error

    for size, error in ((4, None), (-1, None), (4, ValueError("not understood"))):
        with pytest.raises(OperationFailed) as raised:
            read(size, error)
        assert raised.value.code == "BACKUP_DAMAGED"
    with pytest.raises(KeyError):
        read(4, KeyError("somebody else's"))


def test_an_intended_snapshot_is_recorded_and_a_resume_creates_it(tmp_path: Path) -> None:
    where = folder(tmp_path)

    def fails(asked: SnapshotRecord) -> SnapshotRecord:
        raise Unreachable("no server serves")

    with pytest.raises(Unreachable):
        where.create(NEW, fails)
    (stored,) = where.records()
    assert (stored.status, stored.error, stored.by) == ("failed", "no server serves", "ops")
    assert not where.created("one").done
    made_now = where.create(NEW, lambda asked: made(where, by=asked.by))
    assert where.created("one").done
    assert where.existing("one") == made_now


def repository_with_snapshot(component: str, path: Path, content: bytes) -> Any:
    deployment = Deployment(cluster="prod", component=component, instances=(), settings=None)
    repository: Any = (KafkaRepository if component == "kafka" else ImageRepository).of(path / "backups", deployment)
    made(repository.files, data=content, suffix=settings(component).snapshot_files[0])
    return repository


@pytest.mark.parametrize("component", ["kafka", "hdfs"])
@pytest.mark.parametrize("written", [b"no backup", b"other bytes than were written"])
def test_damage_found_by_a_repository_is_recorded(component: str, written: bytes, tmp_path: Path) -> None:
    repository = repository_with_snapshot(component, tmp_path, b"no backup".ljust(len(written)))
    (record,) = repository.files.records()
    assert record.good
    repository.files.file_of(record).write_bytes(written)
    with pytest.raises(OperationFailed) as raised:
        repository.load(record) if component == "kafka" else repository.verify(record, NO_PROGRESS)
    assert raised.value.code == "BACKUP_DAMAGED"
    (stored,) = repository.files.records()
    assert (stored.good, stored.error) == (False, raised.value.message)


def test_a_record_of_a_newer_bdops_is_not_damage(tmp_path: Path) -> None:
    repository = repository_with_snapshot("kafka", tmp_path, b'{"bdops_kafka_metadata": 99}')
    (record,) = repository.records()
    with pytest.raises(ConfigError, match="version 99"):
        repository.load(record)
    assert repository.records() == (record,)


def test_a_passed_test_is_not_recorded_for_another_snapshot_of_that_name(tmp_path: Path) -> None:
    where = folder(tmp_path)
    made(where)
    (planned,) = where.records()
    drill: Any = restore_test_target(planned, SnapshotArgs(id=planned.id, destination=planned.destination), "", AT)
    where.write(replace(planned, taken_at=planned.taken_at + timedelta(hours=1)))
    with pytest.raises(OperationFailed, match="is gone"):
        where.action(MARK).perform(drill, CONTEXT)
    where.write(planned)
    where.action(MARK).perform(drill, CONTEXT)
    assert where.records()[0].proved_at == AT


def test_a_failed_restore_test_is_recorded_until_one_passes(tmp_path: Path) -> None:
    def differ(step: Step, context: object) -> None:
        raise OperationFailed("it differs")

    repository = repository_with_snapshot("hdfs", tmp_path, b"ten bytes.")
    (server := tmp_path / "server").mkdir()
    context: Any = SimpleNamespace(say=print)
    with pytest.raises(FailedCleanly):
        repository.testing(Action(differ)).perform(step(java="", class_path="", folder=str(server)), context)
    (row,) = records_report(repository.records(), AT, "").tables[0].rows
    assert (row["counts"], row["error"], server.exists()) == (False, "its last restore test failed: it differs", False)
    repository.mark("one", {"kind": "proved", "at": AT.isoformat(), "how": "restored"})
    assert repository.files.existing("one").trusted


def test_a_missing_directory_is_not_reported_as_intact(tmp_path: Path) -> None:
    assert verification_report(folder(tmp_path), None, lambda record: {}, ()).status == "unknown"


@pytest.mark.parametrize(("size", "hold", "is_reported"), [(5, None, False), (4, None, True), (4, "audit", False)])
def test_the_last_image_before_a_loss_is_held(size: int, hold: str | None, is_reported: bool, tmp_path: Path) -> None:
    repository = repository_with_snapshot("hdfs", tmp_path, b"ten bytes.")
    repository.files.mark("one", {"kind": "hold", "reason": hold})
    made(repository.files, "two", b"x" * size, ".fsimage", by="ops")
    repository.files.write(replace(repository.files.existing("one"), by="ops"))
    messages: list[str] = []
    hold_before_losses(repository, messages.append)
    fall = "the last snapshot before a loss: the snapshot has 10 bytes in one, and 4 in two" if is_reported else None
    assert (bool(messages), repository.files.existing("one").hold) == (is_reported, hold or fall)
