"""What is done with snapshots of Kafka's metadata: which one, what of it, and in which order it comes back."""

from __future__ import annotations

from collections.abc import Callable, Sequence
from dataclasses import asdict, replace
from datetime import datetime
from fnmatch import fnmatchcase
from pathlib import Path

from bdops.components.kafka.snapshots.content import Metadata
from bdops.components.kafka.snapshots.repository import KafkaVault, NewMetadata, Restoring, load_file
from bdops.components.kafka.snapshots.restore import OVERWRITING, Restore, plan_restore
from bdops.components.kafka.snapshots.restore_test import BrokerDrill, chosen, lone, told_of
from bdops.components.kafka.snapshots.selection import OF_TOPICS, OFFSETS, RESTORED, Deletions, Wish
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


def find(vault: KafkaVault, name: str | None, topic: str | None = None) -> SnapshotRecord:
    """A snapshot by its name; without one the newest that has a topic like that. Raises UsageError."""

    def has(record: SnapshotRecord) -> bool:
        return any(fnmatchcase(t, topic or "*") for t in vault.load(record).part("topics"))

    return find_good(vault.records(), name, having=f"a topic like {topic}" if topic else None, has=has)


def load(vault: KafkaVault, name: str | None, topic: str | None = None) -> tuple[str, Metadata]:
    """A snapshot by its name, or by a path to its file; see `find`."""
    if name and "/" in name:
        return name, load_file(Path(name).expanduser())
    record = find(vault, name, topic)
    return record.id, vault.load(record)


def pair(vault: KafkaVault, before: str | None, after: str | None) -> tuple[tuple[str, Metadata], tuple[str, Metadata]]:
    """Two snapshots to be compared, or (None) the newest good one and the cluster as it is."""
    return load(vault, before), (LIVE, vault.live()) if after is None else load(vault, after)


def create(vault: KafkaVault, id: str, asked: RequestInfo, *, partial_allowed: bool, timestamps: bool) -> Proposal:
    """Make a snapshot. Raises Refused when there is one of that name."""
    args = NewMetadata(
        id=id,
        destination=vault.destination,
        by=asked.by,
        reason=asked.reason,
        partial_allowed=partial_allowed,
        timestamps=timestamps,
    )
    return plan_creation(vault, args, f"all metadata to {vault.destination}")


def wish_of(part: Sequence[str] | None, topic: str | None, offsets: str, delete: Sequence[str]) -> Wish:
    """What the options of a restore ask for. Raises UsageError."""
    if offsets not in OFFSETS:
        raise UsageError(f"--offsets {offsets}", hint=f"one of {', '.join(OFFSETS)}")
    parts = select_parts(part, RESTORED, RESTORED if topic is None else OF_TOPICS)
    return Wish(parts=parts, topic=topic, offsets=offsets, delete=Deletions.parse(delete))  # type: ignore[arg-type]


def restore(vault: KafkaVault, name: str | None, wish: Wish, occasion: RequestInfo) -> Proposal:
    """Plan a restore, after a snapshot of the present state if anything is replaced. Raises as `plan_restore`."""
    id, snapshot = load(vault, name, wish.topic)
    live = vault.live()
    planned = plan_restore(snapshot, live, wish, vault.logs(snapshot, live, wish))
    proposal = restoring(id, vault.destination, planned)
    if not any(work.kind in OVERWRITING for work in planned.work):
        return proposal
    saved = NewMetadata(
        id=occasion.dated(f"{vault.deployment.cluster}-before-restore"),
        destination=vault.destination,
        by=occasion.by,
        reason=pre_restore_reason(id),
        hold=pre_restore_reason(id),
        # `plan_restore` has required the parts that change. A broker that is down must not block their restore.
        partial_allowed=True,
        timestamps=False,
    )
    return replace(proposal, targets=(create_target(saved, "the current metadata, held"), *proposal.targets))


def restoring(id: str, destination: str, planned: Restore) -> Proposal:
    """One target for each piece of work, one after the other. Pure."""
    targets = (
        Target(
            name=work.name,
            acts=(RESTORE,),
            rank=number,
            role="restore",
            note=work.note,
            args=as_json(
                Restoring(id=id, destination=destination, kind=work.kind, items=work.items, topic_ids=work.topic_ids)
            ),
        )
        for number, work in enumerate(planned.work, 1)
    )
    return Proposal(tuple(targets), planned.notes)


def drill(
    vault: KafkaVault,
    name: str | None,
    topic: str | None,
    at: datetime,
    server: Callable[[SnapshotRecord], TempServerArgs],
) -> Proposal:
    """Restore a snapshot to a broker of its own, and compare. `server` gives what that broker needs."""
    record = find(vault, name, topic)
    snapshot = vault.load(record)
    told = told_of(part := chosen(snapshot, topic))
    limits = (command("--topic", topic),) if topic and lone(part) != lone(snapshot) else ()
    how = f"restored to a broker of its own and compared: {told}"
    args = BrokerDrill(**asdict(server(record)), topic=topic)
    return Proposal((restore_test_target(record, args, f"{told}, on a throw-away broker", at, how, limits=limits),))


def verified(vault: KafkaVault, name: str | None) -> Report:
    """Read a snapshot, or (None) all, to the end: whether each is as it was written, and can be understood."""
    return verification_report(vault.files, name, lambda r: {"topics": len(vault.load(r).part("topics"))}, ("topics",))
