"""The step arguments of snapshot jobs, for every component. The field names are stored in plans."""

from __future__ import annotations

from collections.abc import Mapping
from dataclasses import dataclass, field


@dataclass(frozen=True, slots=True, kw_only=True)
class SnapshotArgs:
    """The snapshot that a step concerns, and its destination."""

    id: str
    destination: str


@dataclass(frozen=True, slots=True, kw_only=True)
class CreateArgs(SnapshotArgs):
    """Who requested a snapshot, and why. With `hold`, it is held for that reason until it is released."""

    by: str | None = None
    reason: str | None = None
    hold: str | None = None


@dataclass(frozen=True, slots=True, kw_only=True)
class DatedArgs(SnapshotArgs):
    """Adds the snapshot's time, because a name can be reused. It is None in the plans of older releases."""

    taken_at: str | None = None


@dataclass(frozen=True, slots=True, kw_only=True)
class DeleteArgs(DatedArgs):
    """A snapshot to delete. `lost` is the content that no good snapshot will have afterwards.

    `kept` names the snapshots that replace it. It is None in the plans of older releases.
    """

    lost: tuple[str, ...] = ()
    size_bytes: int | None = None
    kept: tuple[str, ...] | None = None


@dataclass(frozen=True, slots=True, kw_only=True)
class MarkArgs(DatedArgs):
    """A mark to record for a snapshot: see `record.with_mark`."""

    mark: Mapping[str, str]


@dataclass(frozen=True, slots=True, kw_only=True)
class RestoreTestArgs(SnapshotArgs):
    """Any step of a restore test. `mark` is recorded if it passes; the tests of a prune have none."""

    mark: Mapping[str, str] = field(default_factory=dict)


@dataclass(frozen=True, slots=True, kw_only=True)
class TempServerArgs(SnapshotArgs):
    """The temporary server of a restore test: its Java, its class path and its local directory."""

    java: str
    class_path: str
    folder: str
