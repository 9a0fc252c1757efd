"""Plan the snapshot commands: create, restore, test and verify."""

from __future__ import annotations

from collections.abc import Callable, Sequence
from dataclasses import asdict, replace
from datetime import datetime
from fnmatch import fnmatchcase
from pathlib import Path

from bdops.components.kafka.snapshots.content import Metadata
from bdops.components.kafka.snapshots.repository import KafkaRepository, NewMetadata, Restoring, load_file
from bdops.components.kafka.snapshots.restore import OVERWRITING, Restore, plan_restore
from bdops.components.kafka.snapshots.restore_test import RestoreTestArgs, for_single_broker, select_topics, summarize
from bdops.components.kafka.snapshots.selection import OF_TOPICS, OFFSETS, RESTORED, Deletions, Selection
from bdops.core.plan import Target
from bdops.core.report import Report
from bdops.core.shell import command
from bdops.core.step_arguments import as_json
from bdops.errors import UsageError
from bdops.snapshots.arguments import TempServerArgs
from bdops.snapshots.planning import Proposal, RequestInfo, plan_creation, select_parts
from bdops.snapshots.pre_restore import pre_restore_reason
from bdops.snapshots.record import RESTORE, SnapshotRecord
from bdops.snapshots.reports import verification_report
from bdops.snapshots.targets import create_target, find_good, restore_test_target

LIVE = "the live cluster"


def find(repository: KafkaRepository, name: str | None, topic: str | None = None) -> SnapshotRecord:
    """Find a snapshot by name, or else the newest one with a topic that matches. Raises UsageError."""

    def has(record: SnapshotRecord) -> bool:
        return any(fnmatchcase(t, topic or "*") for t in repository.load(record).part("topics"))

    return find_good(repository.records(), name, having=f"a topic matching {topic}" if topic else None, has=has)


def load(repository: KafkaRepository, name: str | None, topic: str | None = None) -> tuple[str, Metadata]:
    """Load a snapshot by name or file path."""
    if name and "/" in name:
        return name, load_file(Path(name).expanduser())
    record = find(repository, name, topic)
    return record.id, repository.load(record)


def load_pair(
    repository: KafkaRepository, before: str | None, after: str | None
) -> tuple[tuple[str, Metadata], tuple[str, Metadata]]:
    """Load two snapshots to compare. `before` defaults to the newest good one, `after` to the live cluster."""
    return load(repository, before), (LIVE, repository.live()) if after is None else load(repository, after)


def create(
    repository: KafkaRepository, snapshot_id: str, request: RequestInfo, *, partial_allowed: bool, timestamps: bool
) -> Proposal:
    """Plan the creation of a snapshot. Raises Refused if the name is taken."""
    args = NewMetadata(
        id=snapshot_id,
        destination=repository.destination,
        by=request.by,
        reason=request.reason,
        partial_allowed=partial_allowed,
        timestamps=timestamps,
    )
    return plan_creation(repository, args, f"all metadata to {repository.destination}")


def parse_selection(part: Sequence[str] | None, topic: str | None, offsets: str, delete: Sequence[str]) -> Selection:
    """Parse the options of a restore. Raises UsageError."""
    if offsets not in OFFSETS:
        raise UsageError(f"--offsets {offsets}", hint=f"one of {', '.join(OFFSETS)}")
    parts = select_parts(part, RESTORED, RESTORED if topic is None else OF_TOPICS)
    return Selection(parts=parts, topic=topic, offsets=offsets, delete=Deletions.parse(delete))  # type: ignore[arg-type]


def restore(repository: KafkaRepository, name: str | None, selection: Selection, request: RequestInfo) -> Proposal:
    """Plan a restore, after a snapshot of the present state if anything is replaced. Raises as `plan_restore`."""
    snapshot_id, snapshot = load(repository, name, selection.topic)
    live = repository.live()
    planned = plan_restore(snapshot, live, selection, repository.logs(snapshot, live, selection))
    proposal = restore_proposal(snapshot_id, repository.destination, planned)
    if not any(work.kind in OVERWRITING for work in planned.work):
        return proposal
    saved = NewMetadata(
        id=request.dated(f"{repository.deployment.cluster}-before-restore"),
        destination=repository.destination,
        by=request.by,
        reason=pre_restore_reason(snapshot_id),
        hold=pre_restore_reason(snapshot_id),
        # `plan_restore` has required the parts that change. A broker that is down must not block their restore.
        partial_allowed=True,
        timestamps=False,
    )
    return replace(proposal, targets=(create_target(saved, "the current metadata, held"), *proposal.targets))


def restore_proposal(snapshot_id: str, destination: str, planned: Restore) -> Proposal:
    """Return a proposal with one target per step, in order."""
    targets = (
        Target(
            name=work.name,
            acts=(RESTORE,),
            rank=number,
            role="restore",
            note=work.note,
            args=as_json(
                Restoring(
                    id=snapshot_id, destination=destination, kind=work.kind, items=work.items, topic_ids=work.topic_ids
                )
            ),
        )
        for number, work in enumerate(planned.work, 1)
    )
    return Proposal(tuple(targets), planned.notes)


def restore_test(
    repository: KafkaRepository,
    name: str | None,
    topic: str | None,
    at: datetime,
    server: Callable[[SnapshotRecord], TempServerArgs],
) -> Proposal:
    """Plan a test restore to a temporary broker. `server` returns the settings for that broker."""
    record = find(repository, name, topic)
    snapshot = repository.load(record)
    contents = summarize(part := select_topics(snapshot, topic))
    limits = (command("--topic", topic),) if topic and for_single_broker(part) != for_single_broker(snapshot) else ()
    description = f"restored to a temporary broker and compared: {contents}"
    args = RestoreTestArgs(**asdict(server(record)), topic=topic)
    return Proposal(
        (restore_test_target(record, args, f"{contents}, on a temporary broker", at, description, limits=limits),)
    )


def verify(repository: KafkaRepository, name: str | None) -> Report:
    """Verify the checksum and format of one snapshot, or of all if `name` is None."""
    return verification_report(
        repository.files, name, lambda r: {"topics": len(repository.load(r).part("topics"))}, ("topics",)
    )
