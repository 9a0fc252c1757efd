"""What the snapshot commands of all components share."""

from __future__ import annotations

from collections.abc import Mapping
from datetime import UTC, datetime
from pathlib import Path
from types import SimpleNamespace
from typing import Any

import pytest

from bdops.cli.snapshots import Snapshots
from bdops.cli.temp_server import temp_server_factory
from bdops.errors import ConfigError, OperationFailed
from bdops.snapshots.record import SnapshotRecord, Status
from bdops.snapshots.reports import records_report, verified_report


def record(id: str, status: Status = "complete", day: int = 1) -> SnapshotRecord:
    return SnapshotRecord(id=id, destination="/d", what=(), taken_at=datetime(2026, 3, day, tzinfo=UTC), status=status)


def read(snapshot: SnapshotRecord) -> Mapping[str, Any]:
    if snapshot.id == "damaged":
        raise OperationFailed("a bit flipped")
    if snapshot.id == "away":
        raise ConfigError("the share is away")
    return {"size": 3}


@pytest.mark.parametrize(
    ("records", "status"),
    [
        ([], "ok"),
        ([record("good")], "ok"),
        ([record("good"), record("away")], "unknown"),
        ([record("good"), record("away"), record("damaged")], "failed"),
        ([record("good"), record("bad", "failed")], "failed"),
    ],
)
def test_an_unreadable_snapshot_is_unknown_and_a_damaged_one_fails(records: list[SnapshotRecord], status: str) -> None:
    assert verified_report(records, read).status == status


def test_verify_starts_with_the_newest_and_skips_bad_snapshots() -> None:
    def never(snapshot: SnapshotRecord) -> Mapping[str, Any]:
        assert snapshot.good
        return read(snapshot)

    report = verified_report([record("old"), record("new", day=3), record("none", "failed", day=2)], never)
    rows = list(report.tables[0].rows)
    assert [(r["snapshot"], r["whole"]) for r in rows] == [("new", True), ("none", False), ("old", True)]
    assert report.summary == "2 of 3 snapshots are intact"


@pytest.mark.parametrize("folder", ["libs", "lib", "."])
def test_a_restore_test_runs_the_jars_of_an_unpacked_server(
    folder: str, tmp_path: Path, monkeypatch: pytest.MonkeyPatch
) -> None:
    java = tmp_path / "bin" / "java"
    java.parent.mkdir()
    java.touch(mode=0o755)
    monkeypatch.setenv("JAVA_HOME", str(tmp_path))
    monkeypatch.setenv("BDOPS_STATE_DIR", str(tmp_path / "state"))
    with pytest.raises(ConfigError, match="no jars"):
        temp_server_factory("kafka", str(tmp_path))(record("one"))
    (tmp_path / folder).mkdir(exist_ok=True)
    (tmp_path / folder / "server.jar").touch()
    args = temp_server_factory("kafka", str(tmp_path))(record("one"))
    assert args.class_path == f"{tmp_path / folder}/*"
    assert args.java == str(java)
    assert Path(args.folder).parent == tmp_path / "state" / "drills"


def test_a_list_names_its_destination() -> None:
    now = datetime(2026, 3, 2, tzinfo=UTC)
    assert records_report([], now, "/backups").tables[0].empty == "no snapshots in /backups"
    assert records_report([record("a")], now, "/backups").facts["destination"] == "/backups"


def test_a_password_in_a_reason_is_not_stored_with_a_snapshot() -> None:
    session: Any = SimpleNamespace(reason="before rotating password=Canary123")
    reason = Snapshots(session, "zk").request_info().reason or ""
    assert (reason.startswith("before rotating"), "Canary123" in reason) == (True, False)
