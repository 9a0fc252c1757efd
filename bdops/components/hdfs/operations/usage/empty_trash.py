"""The steps and the action that empty the trash. There is one step per trash directory."""

from __future__ import annotations

import math
from collections.abc import Iterator, Mapping, Sequence
from contextlib import contextmanager
from dataclasses import dataclass, field, replace
from datetime import UTC, datetime, timedelta

from bdops.components.hdfs.client.connect import nameservice
from bdops.components.hdfs.operations.usage.throttle import CALL_S, ThrottledNameNode
from bdops.components.hdfs.operations.usage.trash import (
    CURRENT,
    NAME_FORMAT,
    TRASH,
    Checkpoint,
    Trash,
    TrashSettings,
    clock_readings,
    count_trash,
    describe_amount,
    read_settings,
    remarks,
)
from bdops.components.hdfs.snapshots.calls import NO_SUCH_FILE, Entry, delete_path, rename_path
from bdops.components.hdfs.state import QuotaUse
from bdops.core.gate import Permission, Reason
from bdops.core.model import Deployment
from bdops.core.plan import GATE, INDEPENDENT, PAUSES, Step, Target
from bdops.core.step_arguments import as_json, step_arguments
from bdops.core.units import format_list, plural
from bdops.errors import BdopsError, NotAuthorised, OperationFailed
from bdops.plugin.driver import ActionContext
from bdops.transport.hadoop.rpc import RemoteError

EMPTY_TRASH = "empty-trash"
BATCH_NAMES = 20_000
"""One call deletes at most this many names, because all clients wait meanwhile (HDFS-13671)."""
LATE_AFTER = timedelta(hours=1)
"""After this time any change of `Current` stops the step. The job engine stops it for growth at any time."""


@dataclass(frozen=True, slots=True, kw_only=True)
class EmptyTrashArgs:
    """The stored arguments of a step. `delete` maps each directory to delete, in the trash at `path`, to its inode.

    `checkpoint` renames `Current` to a checkpoint. `current` is what the plan counted in `Current` at `seen_at`, if
    that is deleted. `names` is the number of files and directories that the plan counted in each directory.
    """

    path: str
    delete: Mapping[str, int] = field(default_factory=dict)
    checkpoint: bool = False
    current: Checkpoint | None = None
    seen_at: datetime | None = None
    names: Mapping[str, int | None] = field(default_factory=dict)

    def is_late(self, now: datetime) -> bool:
        """Return whether `Current` is to be deleted, and was counted so long ago that it must be counted again."""
        return CURRENT in self.delete and (self.seen_at is None or now - self.seen_at > LATE_AFTER)


def select_due(trash: Trash, now: datetime, *, older_than_s: float, current: bool) -> Trash:
    """Return the trash with only the directories that are due for deletion."""
    before = now - timedelta(seconds=older_than_s)
    return replace(
        trash, checkpoints=tuple(h for h in trash.checkpoints if (h.made_at <= before if h.made_at else current))
    )


def targets(trashes: Sequence[Trash], expiring: Sequence[Trash], now: datetime, *, checkpoint: bool) -> list[Target]:
    """Return a step for each trash with something to delete, or whose `Current` becomes a checkpoint."""
    renamed = _with_current(trashes) if checkpoint else set()
    return [target(t, now, checkpoint=t.path in renamed) for t in expiring if t.checkpoints or t.path in renamed]


def notes(
    trashes: Sequence[Trash], expiring: Sequence[Trash], settings: TrashSettings, *, leaves_current: bool
) -> Iterator[str]:
    """Yield the notes before the plan: what stays and why, and how much is deleted."""
    yield from (f"{title}: {text}" for title, text in remarks(expiring))
    if leaves_current and (undated := _with_current(trashes)):
        yield f"Current stays in {len(undated)} of them, because its age is unknown. See --checkpoint and --current"
    if settings.zone is None:
        yield "the NameNode's time zone is unknown, so checkpoints count as up to a day younger than they are"
    yield f"to delete: {describe_amount([heap for t in expiring for heap in t.checkpoints])}"


def _with_current(trashes: Sequence[Trash]) -> set[str]:
    return {t.path for t in trashes if any(heap.made_at is None for heap in t.checkpoints)}


def target(expiring: Trash, now: datetime, *, checkpoint: bool) -> Target:
    """Return the step for one trash, which `due` has reduced to the directories to delete."""
    names = {heap.path.rpartition("/")[2]: heap.inode for heap in expiring.checkpoints}
    old = len(names.keys() - {CURRENT})
    what = " and ".join([*([plural(old, "checkpoint")] if old else []), *(names.keys() & {CURRENT})])
    note = [f"deletes {what} permanently: {describe_amount(expiring.checkpoints)}"] if names else []
    note += [f"{CURRENT} becomes a checkpoint"] if checkpoint else []
    current = next((heap for heap in expiring.checkpoints if heap.path == f"{expiring.path}/{CURRENT}"), None)
    counts = {heap.path.rpartition("/")[2]: heap.names for heap in expiring.checkpoints}
    emptying = EmptyTrashArgs(
        path=expiring.path, delete=names, checkpoint=checkpoint, current=current, seen_at=now, names=counts
    )
    args = {**as_json(emptying), PAUSES: True, INDEPENDENT: expiring.path}
    return Target(name=expiring.path, acts=(GATE, EMPTY_TRASH), role="trash", note="; ".join(note), args=args)


def describe_change(args: EmptyTrashArgs, now: Checkpoint | None) -> str | None:
    """Describe how `Current` differs from the plan.

    Return None if it is unchanged, or is a new directory, which stays.
    """
    planned = args.current
    if now is None or now.inode != args.delete.get(CURRENT):
        return None
    if planned is None or planned.names is None or now.names is None:
        return f"{now.path} could not be counted, and may contain more than the plan counted"
    if (now.names, now.space_bytes) != (planned.names, planned.space_bytes):
        return f"{now.path} had {describe_amount([planned])}, and has {describe_amount([now])}"
    return None


def find_changes(deployment: Deployment, steps: Sequence[Step]) -> dict[str, list[str]]:
    """Return the changes of the `Current` that each step deletes, by step ID."""
    expiring = {step.id: args for step in steps if CURRENT in (args := step_arguments(step, EmptyTrashArgs)).delete}
    return {
        id: list(filter(None, [describe_change(args, count_current(deployment, args))]))
        for id, args in expiring.items()
    }


def count_current(deployment: Deployment, args: EmptyTrashArgs) -> Checkpoint | None:
    """Count the `Current` that a step deletes. Return None if it is gone, or is another directory than planned."""
    path = f"{args.path}/{CURRENT}"
    with nameservice(deployment, timeout_s=CALL_S) as client:
        gentle = ThrottledNameNode(client.namenodes[client.active()])
        entry = gentle.entry(path)
        if entry is None or entry.inode != args.delete[CURRENT]:
            return None
        trash = Trash(user="", path=args.path, checkpoints=(Checkpoint(path=path, inode=entry.inode),))
        return next(iter(count_trash(gentle, trash).checkpoints), None)


def obstacles(deployment: Deployment, step: Step) -> tuple[Reason, ...]:
    """Stop a late or resumed job from permanently deleting files that entered the trash after the plan."""
    if not step_arguments(step, EmptyTrashArgs).is_late(datetime.now(UTC)):
        return ()
    return tuple(
        Reason(rule="HDFS_TRASH_CHANGED", verdict=Permission.REFUSE, objects=(step.name,), harm=text, acceptable=True)
        for text in find_changes(deployment, [step])[step.id]
    )


def delete_trash(deployment: Deployment, step: Step, context: ActionContext) -> None:
    """Delete the planned directories. One that was replaced since the plan stays."""
    args = step_arguments(step, EmptyTrashArgs)
    assert TRASH in args.path.split("/"), args.path
    denied: dict[str, BdopsError] = {}
    with nameservice(deployment, timeout_s=CALL_S) as client:
        gentle = ThrottledNameNode(client.namenodes[client.active()], wait=context.wait)
        for name, inode in args.delete.items():
            path = f"{args.path}/{name}"
            entry = gentle.entry(path)
            if entry is None or entry.inode != inode:
                context.say(f"{path} is already gone" + ("; the new directory of that name stays" if entry else ""))
            else:
                with _unless_denied(path, denied):
                    delete_in_batches(gentle, path, entry, context)
        if args.checkpoint and gentle.entry(f"{args.path}/{CURRENT}"):
            zone = read_settings(deployment, timeout_s=CALL_S).zone
            # Without the time zone, use the latest possible name, so that the NameNode does not expire it early.
            latest = max(clock_readings(gentle))
            now = latest.astimezone(zone) if zone else latest + timedelta(hours=14)
            with _unless_denied(current := f"{args.path}/{CURRENT}", denied):
                gentle.call(lambda n: rename_path(n, current, f"{args.path}/{now:{NAME_FORMAT}}"))
    if first := next(iter(denied.values()), None):
        why = f"could not delete or rename {format_list(denied, 3)}: {first.message}"
        raise OperationFailed(why, where=args.path, hint=first.hint, code="HDFS_TRASH_KEPT")


@contextmanager
def _unless_denied(path: str, denied: dict[str, BdopsError]) -> Iterator[None]:
    """Record a refusal that concerns only this path: its permissions, or a snapshot in it. Ignore a deleted path."""
    try:
        yield
    except (NotAuthorised, RemoteError) as e:
        if isinstance(e, RemoteError) and e.exception.endswith(NO_SUCH_FILE):
            return
        if "Permission denied" not in e.message and "snapshot" not in e.message:
            raise
        denied[path] = e


def delete_in_batches(
    throttled: ThrottledNameNode, path: str, entry: Entry, context: ActionContext, piece: int = BATCH_NAMES
) -> int:
    """Delete a file or directory, and return a lower bound of its names.

    The contents of a large directory are deleted first, until `piece` names are left. A directory that the NameNode
    cannot count in one call is treated as large.
    """
    context.pause_if_due()
    names = 1
    if entry.kind == "dir":
        use = throttled.count(path)
        throttled.until = math.inf
        if use is None:
            return 0
        names = use.names if isinstance(use, QuotaUse) else 1
        left = names if isinstance(use, QuotaUse) else math.inf
        if left > piece:
            context.waiting(f"{path} to be deleted in batches")
            for child_path, child in throttled.entries(path):
                left -= delete_in_batches(throttled, child_path, child, context, piece)
                if left <= piece:
                    break
    if not throttled.call(lambda n: delete_path(n, path)) and throttled.entry(path):
        raise OperationFailed(f"the NameNode did not delete {path}", code="HDFS_TRASH_KEPT")
    return names
