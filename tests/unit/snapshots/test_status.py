"""The backup checks that all components with a snapshot directory share."""

from __future__ import annotations

from dataclasses import replace
from datetime import UTC, datetime, timedelta
from pathlib import Path
from typing import Any

import pytest

from bdops.checks.engine import run_checks
from bdops.checks.model import Severity
from bdops.components.hdfs.snapshots.health import image_snapshots
from bdops.components.kafka.state import KafkaState
from bdops.components.zk.state import ZkState
from bdops.core.model import Deployment
from bdops.registry import component, settings
from bdops.snapshots.directory import FILE, SHA256, SnapshotDirectory
from bdops.snapshots.locations import default_directory
from bdops.snapshots.record import IN_PART, SnapshotRecord
from bdops.snapshots.status import MADE_AT, SnapshotStatus, failure_verdict, read_snapshots
from tests.support.snapshot_records import Shelf

AT = datetime(2026, 3, 1, 2, 0, tzinfo=UTC)
STATES: dict[str, Any] = {"kafka": KafkaState, "zk": ZkState}
GOOD = SnapshotStatus(folder="/backup", good=3, newest="n", newest_at=AT - timedelta(hours=5), proved_at=AT)

of_each = pytest.mark.parametrize("name", STATES)


@of_each
@pytest.mark.parametrize(
    ("backups", "expected"),
    [
        (SnapshotStatus(), ["ok", "ok", "ok"]),
        (GOOD, ["ok", "ok", "ok"]),
        (replace(GOOD, newest=None, newest_at=None), ["critical", "ok", "ok"]),
        (replace(GOOD, newest=None, newest_at=None, failed="n: partial"), ["critical", "warning", "ok"]),
        (replace(GOOD, newest_at=AT - timedelta(hours=27)), ["warning", "ok", "ok"]),
        (replace(GOOD, newest_at=AT - timedelta(hours=53)), ["critical", "ok", "ok"]),
        (replace(GOOD, newest_at=AT - timedelta(hours=53), max_age_h=60), ["ok", "ok", "ok"]),
        (replace(GOOD, failed="n: its file is gone"), ["ok", "warning", "ok"]),
        (replace(GOOD, proved_at=AT - timedelta(days=9)), ["ok", "ok", "ok"]),
        (replace(GOOD, proved_at=AT - timedelta(days=9), proved_max_age_d=7), ["ok", "ok", "warning"]),
        (replace(GOOD, proved_at=AT - timedelta(days=15), proved_max_age_d=7), ["ok", "ok", "critical"]),
        (replace(GOOD, proved_at=None, proved_max_age_d=7), ["ok", "ok", "warning"]),
        (SnapshotStatus(folder="/backup", error="Permission denied"), ["unknown", "unknown", "unknown"]),
    ],
)
def test_the_status_gives_the_expected_severities(name: str, backups: SnapshotStatus, expected: list[str]) -> None:
    state = STATES[name](cluster="prod", taken_at=AT, backups=backups)
    result = {r.code: r.severity.value for r in run_checks(component(name).checks, state, component=name)}
    assert [result[f"{name.upper()}_BACKUP_{code}"] for code in ("AGE", "FAILED", "PROVED_AGE")] == expected


@of_each
def test_the_status_is_read_from_the_inventorys_directory(name: str, tmp_path: Path) -> None:
    def read_current(path: Path | None) -> SnapshotStatus:
        configured = settings(name).type(snapshot_dir=str(path) if path else None, snapshot_max_age_h=5)
        return read_snapshots(
            Deployment(cluster="prod", component=name, instances=(), settings=configured), timeout_s=20
        )

    assert read_current(None) == SnapshotStatus()
    assert read_current(tmp_path / "none").newest is None
    folder = SnapshotDirectory(tmp_path / "backups", name, "prod")
    for id, status, hours in (("old", "complete", 9), ("new", "complete", 5), ("bad", "failed", 1)):
        size, digest = folder.write_file(f"{id}.data", [b"x"])
        folder.write(
            SnapshotRecord(
                id=id,
                destination=str(folder.folder),
                what=(),
                taken_at=AT - timedelta(hours=hours),
                status=status,  # type: ignore[arg-type]
                error="no space" if status == "failed" else None,
                proved_at=AT if id == "old" else None,
                size_bytes=size,
                state={FILE: f"{id}.data", SHA256: digest},
            )
        )
    result = read_current(folder.folder)
    assert (result.good, result.newest, result.newest_at) == (2, "new", AT - timedelta(hours=5))
    assert (result.proved_at, result.failed, result.max_age_h) == (AT, "bad: no space", 5)
    (folder.folder / "bad.json").unlink()
    folder.write(replace(folder.existing("new"), failed_drill="it differs"))
    assert read_current(folder.folder).failed == "the restore test of new failed: it differs"
    for what, failed in ((("a",), "new: it lacks some"), (("a", "b"), None)):
        new = folder.existing("new")
        folder.write(
            replace(new, failed_drill=None, what=what, error="it lacks some", state={**new.state, IN_PART: ["a"]})
        )
        assert read_current(folder.folder).failed == failed
    (folder.folder / "new.data").unlink()
    gone = read_current(folder.folder)
    assert (gone.newest, gone.failed) == ("old", "new: its file new.data is gone")
    (tmp_path / "file").write_text("")
    assert "Not a directory" in (read_current(tmp_path / "file").error or "")


def test_an_image_is_as_old_as_its_checkpoint_and_the_last_is_the_latest_made(tmp_path: Path) -> None:
    def read_current() -> SnapshotStatus:
        configured = settings("hdfs").type(image_dir=str(tmp_path), image_max_age_h=5, backup_proved_max_age_d=7)
        return image_snapshots(
            Deployment(cluster="prod", component="hdfs", instances=(), settings=configured), timeout_s=20
        )

    folder = SnapshotDirectory(tmp_path, "hdfs", "prod")

    def write(id: str, *, checkpoint_h: int, fetched_h: int, error: str | None = None) -> None:
        size, digest = folder.write_file(f"{id}.fsimage", [b"x"])
        fetched = (AT - timedelta(hours=fetched_h)).isoformat()
        state = {} if error else {FILE: f"{id}.fsimage", SHA256: digest, MADE_AT: fetched}
        folder.write(
            SnapshotRecord(
                id=id,
                destination=str(tmp_path),
                what=(),
                taken_at=AT - timedelta(hours=checkpoint_h),
                status="failed" if error else "complete",
                error=error,
                proved_at=AT,
                size_bytes=size,
                state=state,
            )
        )

    write("bad", checkpoint_h=2, fetched_h=2, error="refused")
    write("good", checkpoint_h=9, fetched_h=1)
    result = read_current()
    assert (result.newest_at, result.failed, result.proved_at) == (AT - timedelta(hours=9), None, AT)
    assert (result.max_age_h, result.proved_max_age_d) == (5, 7)
    write("good", checkpoint_h=9, fetched_h=3)
    assert read_current().failed == "bad: refused"


def test_a_failed_restore_test_in_the_default_folder_is_reported(
    tmp_path: Path, monkeypatch: pytest.MonkeyPatch
) -> None:
    monkeypatch.setenv("BDOPS_STATE_DIR", str(tmp_path))
    shelf = Shelf(default_directory("prod", "kafka"))
    shelf.create("one", {})
    shelf.fail_restore_test("one")
    deployment = Deployment(cluster="prod", component="kafka", instances=(), settings=settings("kafka").type())
    (finding,) = failure_verdict(read_snapshots(deployment, timeout_s=20)).findings
    assert (finding.severity, finding.detail) == (
        Severity.WARNING,
        "the restore test of one failed: the restored copy differs",
    )
