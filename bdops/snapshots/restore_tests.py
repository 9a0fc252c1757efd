"""Handles a failed restore test for every system: it is recorded, cleaned up, and reported until one passes."""

from __future__ import annotations

from collections.abc import Callable, Iterable, Mapping
from dataclasses import replace
from datetime import UTC, datetime

from bdops.core.plan import Step
from bdops.core.redaction import redact
from bdops.core.step_arguments import step_arguments
from bdops.errors import BdopsError, FailedCleanly, OperationFailed, StepBlocked
from bdops.plugin.driver import Action, ActionContext
from bdops.snapshots.arguments import RestoreTestArgs
from bdops.snapshots.confirmation import UNCONFIRMED
from bdops.snapshots.record import LIMITS, SnapshotRecord, covers_failure, oldest_first

MAX_ERROR = 300
_JOB_ERRORS = frozenset({"LEASE_LOST", "JOURNAL_UNWRITABLE"})
"""Failures that say nothing about the snapshot, and after which a job must not act."""
_NOT_TESTED = frozenset({"SNAPSHOT_CHANGED", "FLINK_DRILL_COMMITS", "RESTORE_NOT_ALLOCATED"})
"""Refusals before the snapshot is read."""


def recording_failures(
    action: Action, mark: Callable[[str, Mapping[str, str]], None], clean_up: Callable[[Step, ActionContext], None]
) -> Action:
    """Wrap an action of a restore test. `mark` is the repository's, and `clean_up` removes the restored copy.

    A server that does not respond only pauses the job, since the test has no result yet.
    """

    def perform(step: Step, context: ActionContext) -> None:
        try:
            action.perform(step, context)
        except OperationFailed as e:
            if e.code in _JOB_ERRORS:
                raise
            if e.code not in _NOT_TESTED:
                _record(mark, step_arguments(step, RestoreTestArgs), e, context)
            try:
                clean_up(step, context)
            except BdopsError as cleanup_error:
                context.say(f"the restored copy could not be removed: {cleanup_error.message}")
                raise e from cleanup_error
            raise FailedCleanly(
                e.message, where=e.where, hint=_hint(e, step_arguments(step, RestoreTestArgs)), code=e.code
            ) from e

    return replace(action, perform=perform)


def _record(
    mark: Callable[[str, Mapping[str, str]], None], test: RestoreTestArgs, error: BdopsError, context: ActionContext
) -> None:
    id, at, limits = test.id, datetime.now(UTC).isoformat(timespec="seconds"), test.mark.get(LIMITS, "")
    try:
        mark(id, {"kind": "failed", "at": at, "error": redact(error.message)[:MAX_ERROR], LIMITS: limits})
    except BdopsError as e:
        context.say(f"the failure could not be recorded with {id}: {e.message}")
    else:
        context.say(f"{id} does not count as good until this restore test, or a full one, passes")


def _hint(error: BdopsError, test: RestoreTestArgs) -> str:
    """Return the error's hint, unless it is about a job that is still open."""
    if error.code == "RESTORE_NOT_ALLOCATED" and not test.mark:
        return f"Free space for the restore test, or skip it with --accept-risk {UNCONFIRMED}."
    if error.hint and not isinstance(error, StepBlocked):
        return error.hint
    if error.code in _NOT_TESTED:
        return "Fix the cause and run the command again."
    return "Fix the cause and test this snapshot again by name, or make a new snapshot and test it."


def unresolved_failure(records: Iterable[SnapshotRecord]) -> str | None:
    """Describe the newest failed restore test, unless a newer snapshot has since passed a test that covers it."""
    passed: list[SnapshotRecord] = []
    for record in reversed(oldest_first(records)):
        if record.failed_drill and not any(_supersedes(newer, record) for newer in passed):
            return f"the restore test of {record.id} failed: {record.failed_drill}"
        if record.trusted and record.proved_at:
            passed.append(record)
    return None


def _supersedes(newer: SnapshotRecord, failed: SnapshotRecord) -> bool:
    is_later = not (failed.failed_drill_at and newer.proved_at and newer.proved_at < failed.failed_drill_at)
    return is_later and covers_failure(newer.proved_limits, failed)
