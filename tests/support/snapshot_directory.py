"""Helpers that fill a real snapshot directory."""

from __future__ import annotations

from dataclasses import replace
from datetime import UTC, datetime
from pathlib import Path

from bdops.core.plan import Step
from bdops.snapshots.arguments import CreateArgs
from bdops.snapshots.directory import FILE, SHA256, SnapshotDirectory
from bdops.snapshots.record import CREATE, SnapshotRecord

AT = datetime(2026, 3, 1, 2, 0, tzinfo=UTC)


NEW = CreateArgs(id="one", destination="/b", by="ops")


def folder(path: Path, cluster: str = "prod") -> SnapshotDirectory:
    return SnapshotDirectory(path / "backups", "kafka", cluster)


def made(
    where: SnapshotDirectory, name: str = "one", data: bytes = b"some bytes", suffix: str = ".metadata", **more: object
) -> SnapshotRecord:
    size, digest = where.write_file(f"{name}{suffix}", [data[:4], data[4:]])
    record = SnapshotRecord(
        id=name,
        destination=str(where.folder),
        what=("a", "b"),
        taken_at=AT,
        status="complete",
        size_bytes=size,
        state={FILE: f"{name}{suffix}", SHA256: digest},
        **more,  # type: ignore[arg-type]
    )
    where.write(record)
    return record


def step(**more: object) -> Step:
    return Step(id="1", component="kafka", name="one", acts=(CREATE,), args={"id": "one", "destination": "/b", **more})


WHOLE = ["one.json", "one.metadata"]


def written(where: SnapshotDirectory, asked: SnapshotRecord) -> SnapshotRecord:
    size, digest = where.write_file("one.metadata", [b"data"])
    return replace(asked, status="complete", size_bytes=size, state={FILE: "one.metadata", SHA256: digest})
