"""The snapshots of one cluster's metadata in a folder: one file each, its record beside it, and the acts of jobs."""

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
from bdops.components.kafka.snapshots.offsets import Logs, times_wanted
from bdops.components.kafka.snapshots.queries import described_topics
from bdops.components.kafka.snapshots.restore_test import BrokerDrill
from bdops.components.kafka.snapshots.selection import Wish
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
    """What a step is told that makes a snapshot. `timestamps`: with the times of committed offsets."""

    partial_allowed: bool
    timestamps: bool


@dataclass(frozen=True, slots=True, kw_only=True)
class Restoring(SnapshotArgs):
    """What a step of a restore is told: see restore.Work."""

    kind: str
    items: Any
    topic_ids: Ids = field(default_factory=dict)


@dataclass(frozen=True, slots=True, kw_only=True)
class Manner:
    """What a step restores, if anything. Any step about a snapshot can be read as this."""

    kind: str | None = None


@dataclass(frozen=True, slots=True)
class KafkaVault(FileRepository):
    """The snapshots of a deployment in a folder on this machine (or mounted on it)."""

    # -- reading -----------------------------------------------------------------------------------------------

    def records(self) -> tuple[SnapshotRecord, ...]:
        """All of them. The files are small enough to be read each time: a damaged one does not count."""
        return tuple(self._checked(record) for record in self.files.records())

    def _checked(self, record: SnapshotRecord) -> SnapshotRecord:
        if record.good and FILE in record.state:
            try:
                self.files.verify(record)
            except OperationFailed as e:
                return replace(record, status="failed", error=e.message)
        return record

    def census_of(self, record: SnapshotRecord) -> Measurements:
        try:
            with self.files.opened(record) as source:
                data = source.read()
            return census(_loaded(data, self.files.file_of(record)))
        except BdopsError as e:
            return Measurements(error=e.message)

    def load(self, record: SnapshotRecord) -> Metadata:
        """What is in a snapshot. Raises OperationFailed (BACKUP_DAMAGED), ConfigError when it cannot be read.

        Damage is noted in the record: a damaged one does not count any more.
        """
        with self.files.noting(record):
            with self.files.opened(record) as source:
                data = source.read()
            return _loaded(data, self.files.file_of(record))

    def live(self) -> Metadata:
        """The cluster as it is now. Raises BdopsError when no broker answers."""
        return read_metadata(self.deployment, timestamps=False)

    def logs(self, snapshot: Metadata, live: Metadata, wish: Wish) -> Logs:
        """Where the logs of the groups' partitions begin and end now, and the offsets of times in the snapshot."""
        if "groups" not in wish.parts or wish.offsets == "none":
            return Logs()
        names = {p for g in snapshot.part("groups").values() for p in g["offsets"]}
        deadline = time.monotonic() + request_timeout(READ_S)
        with opened_brokers(self.deployment, READ_S) as brokers:
            ask = partial(_ask, brokers, live, deadline)
            starts = ask(dict.fromkeys(names, queries.EARLIEST))
            ends = ask(dict.fromkeys(names, queries.LATEST))
            ranges = {p: (starts[p], ends[p]) for p in names if p in starts and p in ends}
            by_time: dict[tuple[str, str], int] = {}
            for group, times in times_wanted(snapshot, live, wish).items():
                found = brokers.first_since(live.part("topics"), times, ends, deadline)
                by_time |= {(group, p): at for p, at in found.items()}
        return Logs(ranges=ranges, by_time=by_time)

    # -- acts --------------------------------------------------------------------------------------------------

    def act(self, step: Step, name: str) -> Action:
        # Offsets that were set go on as soon as clients do.
        shows = step_arguments(step, Manner).kind != "offsets"
        acts: Mapping[str, Action] = {
            CREATE: self.creation(self._create),
            RESTORE: snapshot_action(self._restore, self._restored if shows else None),
            RESTORE_TEST: self.testing(snapshot_action(self._drill, _drill_done)),
            COMPARE: self.testing(Action(self._compare)),
        }
        return acts.get(name) or FileRepository.act(self, step, name)

    def _restored(self, step: Step) -> Progress:
        wanted = step_arguments(step, Restoring)
        return execute.done(self.live(), wanted.kind, wanted.items)

    def _create(self, step: Step, context: ActionContext) -> None:
        new = step_arguments(step, NewMetadata)
        began = time.monotonic()

        def make(asked: SnapshotRecord) -> SnapshotRecord:
            return self._written(asked, read_metadata(self.deployment, timestamps=new.timestamps), began)

        record = self.files.create(new, make, partial_allowed=new.partial_allowed)
        if not record.good:
            raise OperationFailed(
                f"the snapshot {record.id} is partial: {record.error}",
                where=self.destination,
                hint="it does not count; --allow-partial takes what there is",
                code="SNAPSHOT_NOT_GOOD",
            )
        context.say(f"{record.id}: {', '.join(record.what)}; {format_size(record.size_bytes or 0)}")

    def _written(self, asked: SnapshotRecord, metadata: Metadata, began: float) -> SnapshotRecord:
        data = dumps(metadata)
        name = f"{asked.id}{SETTINGS.snapshot_files[is_compressed(data)]}"
        size, sha256 = self.files.write_file(name, [data])
        return replace(
            asked,
            taken_at=metadata.taken_at,
            status="partial" if metadata.unread else "complete",
            error="; ".join(f"{k}: {why}" for k, why in metadata.unread.items()) or None,
            what=tuple(f"{n} {what}" for what, n in counts(metadata).items()),
            size_bytes=size,
            duration_s=round(time.monotonic() - began, 3),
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
        wanted = step_arguments(step, Restoring)
        if wanted.kind == "configs" and any(retention.KEYS & one["changes"].keys() for one in wanted.items):
            execute.require_same_retention(read_metadata(self.deployment, timestamps=False), wanted.items)
        with opened_brokers(self.deployment, ASK_S) as brokers:
            if wanted.topic_ids:
                require_same_ids(
                    wanted.topic_ids,
                    topic_ids(brokers.any(described_topics, time.monotonic() + request_timeout(ASK_S))),
                )
            if wanted.kind == "delete-topics":
                require_same_topics(wanted.items, attempt=context.attempt)
            execute.carry_out(brokers, wanted.kind, wanted.items, context.say, context.timeout_s)

    def _drill(self, step: Step, context: ActionContext) -> None:
        args = step_arguments(step, BrokerDrill)
        restore_test.restore(restore_test.Throwaway.of(args), self._drilled(args), context)

    def _compare(self, step: Step, context: ActionContext) -> None:
        """A broker that is gone meanwhile is made again."""
        args = step_arguments(step, BrokerDrill)
        thrown, snapshot = restore_test.Throwaway.of(args), self._drilled(args)
        if not thrown.restored():
            restore_test.restore(thrown, snapshot, context)
        context.say(f"a broker of its own has all of it: {restore_test.compare(thrown, snapshot)}")

    def _drilled(self, args: BrokerDrill) -> Metadata:
        return restore_test.chosen(self.load(self.files.existing(args.id)), args.topic)


def census(metadata: Metadata) -> Measurements:
    """Measure each topic, and count the rest: consumer groups come and go. What was not read in full is unknown."""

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


def _drill_done(step: Step) -> Progress:
    restored = restore_test.Throwaway.of(step_arguments(step, BrokerDrill)).restored()
    return DONE if restored else pending("the throw-away broker to have it all")


def load_file(path: Path) -> Metadata:
    """A snapshot by its file. Raises OperationFailed (BACKUP_DAMAGED), ConfigError when another bdops wrote it."""
    try:
        data = path.read_bytes()
    except OSError as e:
        raise OperationFailed(f"it cannot be read: {e.strerror}", where=str(path), code="BACKUP_DAMAGED") from None
    return _loaded(data, path)


def _loaded(data: bytes, path: Path) -> Metadata:
    try:
        return loads(data)
    except OtherVersion as e:
        raise ConfigError(f"it cannot be read: {e}", where=str(path), code="BACKUP_VERSION") from None
    except ValueError as e:
        raise OperationFailed(f"it cannot be read: {e}", where=str(path), code="BACKUP_DAMAGED") from None


def _ask(brokers: Brokers, live: Metadata, deadline: float, times: Mapping[str, int]) -> dict[str, int]:
    return {name: offset for name, (offset, _) in brokers.offsets_at(live.part("topics"), times, deadline).items()}
