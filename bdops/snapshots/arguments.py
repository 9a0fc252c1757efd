"""What the steps of jobs are told that are about snapshots: the same for every component."""

from __future__ import annotations

from collections.abc import Mapping
from dataclasses import dataclass, field


@dataclass(frozen=True, slots=True, kw_only=True)
class SnapshotArgs:
    """Every such step: the snapshot, and where it is."""

    id: str
    destination: str


@dataclass(frozen=True, slots=True, kw_only=True)
class CreateArgs(SnapshotArgs):
    """Who wants a snapshot, and why. With `hold`, it is held for that reason until somebody releases it."""

    by: str | None = None
    reason: str | None = None
    hold: str | None = None


@dataclass(frozen=True, slots=True, kw_only=True)
class DatedArgs(SnapshotArgs):
    """With the time of the snapshot, as its name may be used again. None: an older bdops made the plan."""

    taken_at: str | None = None


@dataclass(frozen=True, slots=True, kw_only=True)
class DeleteArgs(DatedArgs):
    """A snapshot that goes, and what may be `lost` with it: in no good one any more.

    `kept` names the snapshots that replace it. None: an older bdops made the plan.
    """

    lost: tuple[str, ...] = ()
    size_bytes: int | None = None
    kept: tuple[str, ...] | None = None


@dataclass(frozen=True, slots=True, kw_only=True)
class MarkArgs(DatedArgs):
    """What is noted of a snapshot: see record.marked."""

    mark: Mapping[str, str]


@dataclass(frozen=True, slots=True, kw_only=True)
class RestoreTestArgs(SnapshotArgs):
    """Any step of a restore test. `mark` is recorded if it passes; the tests of a prune have none."""

    mark: Mapping[str, str] = field(default_factory=dict)


@dataclass(frozen=True, slots=True, kw_only=True)
class TempServerArgs(SnapshotArgs):
    """The server of its own that proves a snapshot: its folder on this machine, and with what it is run."""

    java: str
    class_path: str
    folder: str
