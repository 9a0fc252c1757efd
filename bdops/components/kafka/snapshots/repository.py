"""Store a cluster's metadata snapshots in a directory, and provide the job actions that use them."""

from __future__ import annotations

import time
from collections.abc import Mapping
from dataclasses import dataclass, field, replace
from functools import partial
from pathlib import Path
from typing import Any

from bdops.components.kafka.client import queries
from bdops.components.kafka.facts import retention
from bdops.components.kafka.facts.topic_ids import Ids, require_same_ids, topic_ids
from bdops.components.kafka.operations.topics.plan import require_same_topics
from bdops.components.kafka.settings import SETTINGS
from bdops.components.kafka.snapshots import execute, restore_test
from bdops.components.kafka.snapshots.collect import READ_S, Brokers, opened_brokers, read_metadata
from bdops.components.kafka.snapshots.content import Metadata, OtherVersion, counts, dumps, is_compressed, loads
from bdops.components.kafka.snapshots.offsets import Logs, timestamps_to_look_up
from bdops.components.kafka.snapshots.queries import describe_topics
from bdops.components.kafka.snapshots.restore_test import RestoreTestArgs
from bdops.components.kafka.snapshots.selection import Selection
from bdops.core.plan import Step
from bdops.core.step_arguments import step_arguments
from bdops.core.timeouts import request_timeout
from bdops.core.units import format_size
from bdops.errors import BdopsError, ConfigError, OperationFailed
from bdops.plugin.driver import DONE, Action, ActionContext, Progress, pending
from bdops.snapshots.arguments import CreateArgs, SnapshotArgs
from bdops.snapshots.directory import FILE, SHA256
from bdops.snapshots.file_repository import FileRepository
from bdops.snapshots.loss_detection import Measurement, Measurements
from bdops.snapshots.record import COMPARE, CREATE, IN_PART, RESTORE, RESTORE_TEST, SnapshotRecord, snapshot_action

ASK_S = 20.0


@dataclass(frozen=True, slots=True, kw_only=True)
class NewMetadata(CreateArgs):
    """Arguments of a step that creates a snapshot. `timestamps` adds the record time of each committed offset."""

    partial_allowed: bool
    timestamps: bool


@dataclass(frozen=True, slots=True, kw_only=True)
class Restoring(SnapshotArgs):
    """Arguments of a restore step. See `restore.Work`."""

    kind: str
    items: Any
    topic_ids: Ids = field(default_factory=dict)


@dataclass(frozen=True, slots=True, kw_only=True)
class StepKind:
    """The kind of restore step, if any. The arguments of every snapshot step can be parsed as this."""

    kind: str | None = None


@dataclass(frozen=True, slots=True)
class KafkaRepository(FileRepository):
    """The snapshots of a deployment, in a local or mounted directory."""

    def records(self) -> tuple[SnapshotRecord, ...]:
        """Return all records, marking damaged snapshots as failed. The files are small enough to verify each time."""
        return tuple(self._verify_record(record) for record in self.files.records())

    def _verify_record(self, record: SnapshotRecord) -> SnapshotRecord:
        if record.good and FILE in record.state:
            try:
                self.files.verify(record)
            except OperationFailed as e:
                return replace(record, status="failed", error=e.message)
        return record

    def measure_snapshot(self, record: SnapshotRecord) -> Measurements:
        try:
            with self.files.opened(record) as source:
                data = source.read()
            return census(_parse(data, self.files.file_of(record)))
        except BdopsError as e:
            return Measurements(error=e.message)

    def load(self, record: SnapshotRecord) -> Metadata:
        """Load a snapshot, and mark its record if it is damaged. Raises OperationFailed or ConfigError."""
        with self.files.noting(record):
            with self.files.opened(record) as source:
                data = source.read()
            return _parse(data, self.files.file_of(record))

    def live(self) -> Metadata:
        """Read the cluster's current metadata. Raises BdopsError if no broker responds."""
        return read_metadata(self.deployment, timestamps=False)

    def logs(self, snapshot: Metadata, live: Metadata, selection: Selection) -> Logs:
        """Read the log ranges of the groups' partitions, and look up the saved timestamps."""
        if "groups" not in selection.parts or selection.offsets == "none":
            return Logs()
        names = {p for g in snapshot.part("groups").values() for p in g["offsets"]}
        deadline = time.monotonic() + request_timeout(READ_S)
        with opened_brokers(self.deployment, READ_S) as brokers:
            ask = partial(_list_offsets, brokers, live, deadline)
            starts = ask(dict.fromkeys(names, queries.EARLIEST))
            ends = ask(dict.fromkeys(names, queries.LATEST))
            ranges = {p: (starts[p], ends[p]) for p in names if p in starts and p in ends}
            by_time: dict[tuple[str, str], int] = {}
            for group, times in timestamps_to_look_up(snapshot, live, selection).items():
                offsets = brokers.first_since(live.part("topics"), times, ends, deadline)
                by_time |= {(group, p): at for p, at in offsets.items()}
        return Logs(ranges=ranges, by_time=by_time)

    def action(self, step: Step, name: str) -> Action:
        # Restored offsets cannot be verified later, because consumers advance them as soon as they start.
        is_verifiable = step_arguments(step, StepKind).kind != "offsets"
        actions: Mapping[str, Action] = {
            CREATE: self.creation(self._create),
            RESTORE: snapshot_action(self._restore, self._restored if is_verifiable else None),
            RESTORE_TEST: self.testing(snapshot_action(self._test_restore, _restore_test_progress)),
            COMPARE: self.testing(Action(self._compare)),
        }
        return actions.get(name) or FileRepository.action(self, step, name)

    def _restored(self, step: Step) -> Progress:
        args = step_arguments(step, Restoring)
        return execute.step_progress(self.live(), args.kind, args.items)

    def _create(self, step: Step, context: ActionContext) -> None:
        new = step_arguments(step, NewMetadata)
        started = time.monotonic()

        def make(pending_record: SnapshotRecord) -> SnapshotRecord:
            return self._write(pending_record, read_metadata(self.deployment, timestamps=new.timestamps), started)

        record = self.files.create(new, make, partial_allowed=new.partial_allowed)
        if not record.good:
            raise OperationFailed(
                f"snapshot {record.id} is partial: {record.error}",
                where=self.destination,
                hint="A partial snapshot does not count as a backup. Use --allow-partial to accept it.",
                code="SNAPSHOT_NOT_GOOD",
            )
        context.say(f"{record.id}: {', '.join(record.what)}; {format_size(record.size_bytes or 0)}")

    def _write(self, pending_record: SnapshotRecord, metadata: Metadata, started: float) -> SnapshotRecord:
        data = dumps(metadata)
        name = f"{pending_record.id}{SETTINGS.snapshot_files[is_compressed(data)]}"
        size, sha256 = self.files.write_file(name, [data])
        return replace(
            pending_record,
            taken_at=metadata.taken_at,
            status="partial" if metadata.unread else "complete",
            error="; ".join(f"{k}: {why}" for k, why in metadata.unread.items()) or None,
            what=tuple(f"{n} {what}" for what, n in counts(metadata).items()),
            size_bytes=size,
            duration_s=round(time.monotonic() - started, 3),
            state={
                FILE: name,
                SHA256: sha256,
                "cluster_id": metadata.cluster_id,
                "metadata_version": metadata.part("features").get("metadata.version"),
                "notes": list(metadata.notes),
                **({IN_PART: sorted({key.partition("/")[0] for key in metadata.unread})} if metadata.unread else {}),
            },
        )

    def _restore(self, step: Step, context: ActionContext) -> None:
        args = step_arguments(step, Restoring)
        if args.kind == "configs" and any(retention.KEYS & resource["changes"].keys() for resource in args.items):
            execute.require_same_retention(read_metadata(self.deployment, timestamps=False), args.items)
        with opened_brokers(self.deployment, ASK_S) as brokers:
            if args.topic_ids:
                require_same_ids(
                    args.topic_ids,
                    topic_ids(brokers.any(describe_topics, time.monotonic() + request_timeout(ASK_S))),
                )
            if args.kind == "delete-topics":
                require_same_topics(args.items, attempt=context.attempt)
            execute.run_step(brokers, args.kind, args.items, context.say, context.timeout_s)

    def _test_restore(self, step: Step, context: ActionContext) -> None:
        args = step_arguments(step, RestoreTestArgs)
        restore_test.restore(restore_test.TempBroker.of(args), self._snapshot_under_test(args), context)

    def _compare(self, step: Step, context: ActionContext) -> None:
        """Compare the temporary broker with the snapshot, restoring it again if it has stopped."""
        args = step_arguments(step, RestoreTestArgs)
        broker, snapshot = restore_test.TempBroker.of(args), self._snapshot_under_test(args)
        if not broker.restored():
            restore_test.restore(broker, snapshot, context)
        context.say(f"the temporary broker matches the snapshot: {restore_test.compare(broker, snapshot)}")

    def _snapshot_under_test(self, args: RestoreTestArgs) -> Metadata:
        return restore_test.select_topics(self.load(self.files.existing(args.id)), args.topic)


def census(metadata: Metadata) -> Measurements:
    """Measure the contents of a snapshot. The size of a part that was not read completely is unknown."""

    def counted(part: str, unit: str, amount: int) -> Measurement:
        return Measurement(f"the list of {part}", unit, None if metadata.unread_of(part) else amount)

    topics = {name: topic for name, topic in metadata.part("topics").items() if not topic.get("internal")}
    measures = (
        Measurement("the cluster", identity=metadata.cluster_id),
        counted("topics", "topics", len(topics)),
        counted("topics", "settings", sum(len(topic.get("configs") or ()) for topic in topics.values())),
        counted("groups", "offsets", sum(len(group["offsets"]) for group in metadata.part("groups").values())),
        *(counted(part, "entries", len(metadata.part(part))) for part in ("acls", "quotas", "scram_users")),
        *(Measurement(f"topic {name}", identity=topic.get("id")) for name, topic in topics.items()),
    )
    return Measurements(measures, lists_all=None if metadata.unread_of("topics") else "topic ")


def _restore_test_progress(step: Step) -> Progress:
    restored = restore_test.TempBroker.of(step_arguments(step, RestoreTestArgs)).restored()
    return DONE if restored else pending("the restore to the temporary broker to finish")


def load_file(path: Path) -> Metadata:
    """Load a snapshot file. Raises OperationFailed if it is damaged and ConfigError for another format version."""
    try:
        data = path.read_bytes()
    except OSError as e:
        raise OperationFailed(
            f"cannot read the snapshot: {e.strerror}", where=str(path), code="BACKUP_DAMAGED"
        ) from None
    return _parse(data, path)


def _parse(data: bytes, path: Path) -> Metadata:
    try:
        return loads(data)
    except OtherVersion as e:
        raise ConfigError(f"cannot read the snapshot: {e}", where=str(path), code="BACKUP_VERSION") from None
    except ValueError as e:
        raise OperationFailed(f"cannot read the snapshot: {e}", where=str(path), code="BACKUP_DAMAGED") from None


def _list_offsets(brokers: Brokers, live: Metadata, deadline: float, times: Mapping[str, int]) -> dict[str, int]:
    return {name: offset for name, (offset, _) in brokers.offsets_at(live.part("topics"), times, deadline).items()}
