"""Make sure that a snapshot holds all that a restore into place is about to overwrite.

The job's first snapshot is taken while clients still write. Once the indices are closed, their sequence numbers show
whether that snapshot is complete. If it is not, a second, incremental snapshot is taken of the closed indices.
"""

from __future__ import annotations

import time
from collections.abc import Callable, Collection, Mapping
from dataclasses import dataclass
from typing import Any

from bdops.components.es.client.http import Node
from bdops.components.es.client.names import escape
from bdops.components.es.snapshots.indices import CALL_S
from bdops.components.es.snapshots.primaries import Primaries, read_primaries, sequence_numbers, shard_name
from bdops.core.shell import command
from bdops.core.units import format_list
from bdops.errors import BdopsError, OperationFailed, StepBlocked
from bdops.plugin.driver import ActionContext
from bdops.snapshots.pre_restore import NOT_SAVED

RESTART_S = 120.0
"""Closing an index restarts its shards. A snapshot has to wait for that."""
POLL_S = 0.2


@dataclass(frozen=True, slots=True)
class SafetySnapshot:
    """A snapshot of live indices, with the sequence numbers that they had before it began."""

    id: str
    sequence_numbers: Mapping[str, int]


@dataclass(frozen=True, slots=True, kw_only=True)
class Saver:
    """Saves closed indices. `create` takes a held snapshot of the given indices and returns its name."""

    entry: Callable[[], Node]
    repository: str
    latest: SafetySnapshot
    create: Callable[[Collection[str]], str]

    def save_closed(self, before: Mapping[str, Primaries], context: ActionContext) -> None:
        """Save what the latest snapshot lacks. `before` are the primaries as they were before the indices were closed.

        Raises OperationFailed (RESTORE_NOT_SAVED), unless that risk is accepted.
        """
        try:
            self._save(self._await_primaries(before, context), context)
        except BdopsError as e:
            if not context.accepts(NOT_SAVED):
                raise StepBlocked(
                    f"the indices were not replaced, because their latest writes could not be saved: {e.message}",
                    where=e.where,
                    hint="Fix the cause and resume the job. To lose those writes instead, run "
                    f"`{command('bdops jobs resume --accept-risk', NOT_SAVED)}`.",
                    code=NOT_SAVED,
                ) from e
            context.say(f"the latest writes were not saved, as accepted: {e.message}")

    def _await_primaries(self, before: Mapping[str, Primaries], context: ActionContext) -> dict[str, Primaries]:
        deadline = time.monotonic() + RESTART_S
        while True:
            now = read_primaries(self.entry(), before)
            late = [name for name in now if not before[name].active <= now[name].active]
            if not late:
                return now
            if time.monotonic() > deadline:
                raise OperationFailed(f"a primary of {format_list(late, 4)} did not start after the index was closed")
            context.waiting(f"the primaries of {format_list(late, 3)} to start")
            context.wait(POLL_S)

    def _save(self, primaries: Mapping[str, Primaries], context: ActionContext) -> None:
        active = {name: index.active for name, index in primaries.items() if index.active}
        if not active or self._latest_has(active):
            return
        id = self.create(sorted(active))
        if missing := missing_shards(self._describe(id), active):
            raise OperationFailed(f"snapshot {id} lacks {format_list(missing, 4)}", where=self.repository)
        context.say(f"the indices had changed since they were saved. Snapshot {id} has their final state")

    def _latest_has(self, active: Mapping[str, Collection[int]]) -> bool:
        now, then = sequence_numbers(self.entry(), active), self.latest.sequence_numbers
        shards = [shard_name(name, number) for name, numbers in active.items() for number in numbers]
        unchanged = all(shard in now and now[shard] == then.get(shard) for shard in shards)
        return unchanged and not missing_shards(self._describe(self.latest.id), active)

    def _describe(self, id: str) -> Mapping[str, Any]:
        path = f"_snapshot/{escape(self.repository)}/{escape(id)}"
        snapshots = self.entry().get(path, {"ignore_unavailable": "true"}, timeout_s=CALL_S).get("snapshots")
        return snapshots[0] if snapshots else {}


def missing_shards(snapshot: Mapping[str, Any], wanted: Mapping[str, Collection[int]]) -> list[str]:
    """Return the wanted shards that a snapshot, as the get snapshot API describes it, does not have."""
    stored = set(snapshot.get("indices", ())) if snapshot.get("state") in ("SUCCESS", "PARTIAL") else set()
    failed = {(failure["index"], failure["shard_id"]) for failure in snapshot.get("failures") or ()}
    return [
        shard_name(name, number)
        for name, numbers in sorted(wanted.items())
        for number in sorted(numbers)
        if name not in stored or (name, number) in failed
    ]
