"""One snapshot repository, and the job actions that create, delete, mark and restore its snapshots."""

from __future__ import annotations

import time
from collections.abc import Callable, Collection, Iterable, Mapping, Sequence
from contextlib import suppress
from dataclasses import dataclass, replace
from datetime import UTC, datetime
from typing import Any

from bdops.components.es.client.errors import JsonResponse, error_reason
from bdops.components.es.client.http import Node
from bdops.components.es.client.names import escape, name_lists
from bdops.components.es.client.snapshot_errors import fallback_params, snapshot_error_hint
from bdops.components.es.collect import snapshot_records
from bdops.components.es.collect.global_state import RecordedState, read_global_state
from bdops.components.es.collect.snapshot_records import IndexSize
from bdops.components.es.snapshots import confirmation, document_counts, registration, restore, restore_test
from bdops.components.es.snapshots.difference import Side
from bdops.components.es.snapshots.indices import (
    CALL_S,
    LiveIndex,
    all_names,
    live_indices,
    mounts,
    sizes,
    visible_indices,
)
from bdops.components.es.snapshots.primaries import current_documents, read_primaries, sequence_numbers
from bdops.components.es.snapshots.progress import INTERVAL_S, ProgressMeter, retrying
from bdops.components.es.snapshots.replacement import Replacement
from bdops.components.es.snapshots.restore import GlobalStateRestore, InPlaceRestore, RenamedRestore, restore_arguments
from bdops.components.es.snapshots.safety import SafetySnapshot, Saver
from bdops.core.plan import Step, Target
from bdops.core.shell import command
from bdops.core.step_arguments import step_arguments
from bdops.core.timeouts import request_timeout
from bdops.core.units import format_list
from bdops.errors import BdopsError, OperationFailed, StepBlocked
from bdops.plugin.driver import DONE, Action, ActionContext, Progress, pending
from bdops.snapshots.arguments import CreateArgs, DeleteArgs, MarkArgs, SnapshotArgs
from bdops.snapshots.confirmation import confirm_deletion
from bdops.snapshots.holds import hold_before_losses
from bdops.snapshots.loss_detection import Measurements
from bdops.snapshots.pre_restore import next_name, pre_restore_reason, save_again
from bdops.snapshots.record import (
    CLEAN_UP,
    COMPARE,
    CREATE,
    DELETE,
    MARK,
    RESTORE,
    RESTORE_TEST,
    Reliance,
    SnapshotRecord,
    covers_failure,
    mark_progress,
    merge_test_marks,
    next_sequence,
    restore_test_limits,
    snapshot_action,
)
from bdops.snapshots.restore_tests import recording_failures
from bdops.snapshots.targets import is_as_planned, require_as_planned

BUSY_S = 1800.0
"""How long to wait for somebody else's snapshot."""
_DOCUMENTS = {
    "filter_path": "_shards.failed,indices.*.primaries.docs.count,indices.*.primaries.indexing.delete_total",
    "forbid_closed_indices": "false",
}
PAGE = 500
SKIPPED = "skipped"
"""The key in a listing that says whether unreadable snapshots were skipped."""
GLOBAL = "include_global_state"


@dataclass(frozen=True, slots=True, kw_only=True)
class NewSnapshot(CreateArgs):
    """The arguments of a step that creates a snapshot. `body` is the request body."""

    body: Mapping[str, Any]


def safety_snapshot(
    id: str,
    restored: SnapshotArgs,
    indices: Collection[str],
    *,
    by: str | None,
    global_state: bool = False,
    partial: bool = False,
) -> NewSnapshot:
    """Return the held snapshot of what a restore replaces. `partial` saves the available shards of red indices."""
    reason = pre_restore_reason(restored.id)
    metadata = {"by": by, "reason": reason, "partial_allowed": partial}
    body = snapshot_records.create_body(list(indices) or ["-*"], metadata, global_state=global_state, partial=partial)
    # An index that has been deleted since the plan was made needs no saving.
    body |= {"feature_states": ["none"], "ignore_unavailable": True}
    return NewSnapshot(id=id, destination=restored.destination, by=by, reason=reason, hold=reason, body=body)


@dataclass
class EsRepository:
    """A repository. `entry` returns a responding node that knows a master."""

    destination: str
    entry: Callable[[], Node]

    # -- reading -----------------------------------------------------------------------------------------------

    def records(self) -> tuple[SnapshotRecord, ...]:
        listing = self._read("_all")
        known = snapshot_records.records(self.destination, listing)
        if listing[SKIPPED]:
            names = self.entry().get(f"{self._path}/_all", {"verbose": "false"}, timeout_s=request_timeout(CALL_S))
            unreadable = {s["snapshot"] for s in names["snapshots"]} - {s["snapshot"] for s in listing["snapshots"]}
            known = snapshot_records.with_unreadable(known, unreadable)
        return with_mounts(known, mounts(self.entry()))

    def census(self, records: Sequence[SnapshotRecord]) -> Mapping[str, Measurements]:
        names = {name for record in records for name in snapshot_records.indices_of(record)}
        return document_counts.measure_snapshots(records, self._read("_all", details=True), self.live(names))

    def confirm(self, record: SnapshotRecord) -> None:
        """Have Elasticsearch read the metadata of each shard. `restore_tests` covers the data files."""
        response = self._status(record, {"filter_path": "snapshots.shards_stats,error"})
        if response.status >= 400:
            drill_it = command("bdops es snapshot drill", record.id, "--repository", self.destination)
            raise OperationFailed(
                f"{record.id} cannot be read: {error_reason(response)}",
                where=self.destination,
                hint=f"Test it with `{drill_it}`, then prune again.",
                code="BACKUP_GONE" if response.status == 404 else "REPOSITORY_UNREADABLE",
            )

    def restore_tests(self, reliances: Sequence[Reliance], at: datetime) -> Sequence[Target]:
        read: dict[str, Mapping[str, confirmation.Files]] = {}

        def files_of(record: SnapshotRecord) -> Mapping[str, confirmation.Files]:
            if record.id not in read:
                response = self._status(record, confirmation.FILES)
                read[record.id] = confirmation.files_by_index(response.body) if response.status < 400 else {}
            return read[record.id]

        return confirmation.restore_tests(reliances, files_of, at)

    def _status(self, record: SnapshotRecord, params: Mapping[str, str]) -> JsonResponse:
        path = f"{self._path}/{escape(record.id)}/_status"
        return self.entry().request("GET", path, params, timeout_s=request_timeout(10 * CALL_S))

    def _get(self, id: str) -> SnapshotRecord | None:
        """Return one snapshot, without its markers."""
        return _find(snapshot_records.records(self.destination, self._read(escape(id))), id)

    def gone(self, records: Sequence[SnapshotRecord]) -> Mapping[str, bool]:
        return snapshot_records.deleted_contents(records, all_names(self.entry()))

    def deletion_order_constraint(self) -> str | None:
        return None

    def version(self) -> str:
        """Return the version of the elected master, which runs restores."""
        response = self.entry().get("_nodes/_master", {"filter_path": "nodes.*.version"}, timeout_s=CALL_S)
        return next((str(n["version"]) for n in response.get("nodes", {}).values()), "")

    def live(self, names: Iterable[str]) -> dict[str, LiveIndex]:
        """Return those of these indices that exist in the cluster."""
        return live_indices(self.entry(), names)

    def replacement(self, id: str, indices: Iterable[str]) -> Replacement:
        """Return what a restore in place of these indices would replace."""
        node, wanted = self.entry(), tuple(sorted(indices))
        live = live_indices(node, wanted)
        primaries = read_primaries(node, live)
        lost = frozenset(name for name, index in primaries.items() if not index.active)
        countable = [name for name, index in live.items() if not index.closed and name not in lost]
        sizes = self.sizes(id)
        if any(name in sizes and sizes[name].shards is None for name in live):
            # OpenSearch only reports shard counts here. That reads a file for each shard, and may time out.
            with suppress(BdopsError):
                only = {"filter_path": "snapshots.indices.*.shards_stats.total"}
                sizes |= snapshot_records.shards_by_status(
                    node.get(f"{self._path}/{escape(id)}/_status", only, timeout_s=CALL_S)
                )
        return Replacement(
            indices=wanted,
            live=live,
            documents=dict.fromkeys(live) | current_documents(node, countable),
            red=frozenset(name for name, index in primaries.items() if index.unavailable),
            lost=lost,
            sequence_numbers=sequence_numbers(node, live.keys() - lost),
            wanted=sizes,
        )

    def sizes(self, id: str) -> dict[str, IndexSize]:
        """Return a snapshot's indices, with their shards and bytes if it records them."""
        return snapshot_records.index_sizes(self._read(escape(id), details=True), id)

    def side(self, record: SnapshotRecord) -> Side:
        """Return a snapshot as one side of a comparison."""
        response = self._read(escape(record.id), snapshot_records.marks_like(record.id), details=True)
        without = not record.state.get("global_state")
        return Side(
            name=record.id,
            indices=snapshot_records.index_sizes(response, record.id),
            state=None if without else snapshot_records.recorded_state(response, record.id),
            without=without,
            why_not=f"no global state is recorded for {record.id}; `create --global-state` records it",
        )

    def live_side(self, names: Iterable[str] | None) -> Side:
        """Return the cluster as one side of a comparison, with these indices and all visible ones, or none for None."""
        node = self.entry()
        wanted = set() if names is None else {*names, *visible_indices(node)}
        live, bytes_of = live_indices(node, wanted), sizes(node, wanted)
        return Side(
            name="the cluster",
            live=True,
            indices={n: IndexSize(shards=i.shards, size_bytes=bytes_of.get(n)) for n, i in live.items()},
            state=RecordedState(state=read_global_state(node)),
        )

    def verify(self) -> tuple[str, ...]:
        """Return the nodes that can read and write the repository. Raises OperationFailed if one cannot."""
        return registration.verify(self.entry(), self.destination)

    # -- acts --------------------------------------------------------------------------------------------------

    def action(self, step: Step, name: str) -> Action:
        # A restored global state cannot be verified later: it applies at once, and clients keep changing it.
        verifiable = not step_arguments(step, restore.RestoreKind).global_state
        actions = {
            CREATE: snapshot_action(
                lambda s, c: self._create(step_arguments(s, NewSnapshot), c), self._created, self._cancel
            ),
            DELETE: snapshot_action(self._delete, self._deleted),
            MARK: snapshot_action(self._mark, self._marked),
            RESTORE: snapshot_action(self._restore, self._restored if verifiable else None, self._abort_restore),
            RESTORE_TEST: recording_failures(Action(self._restore), self.mark, self._clean_up),
            COMPARE: recording_failures(Action(self._compare), self.mark, self._clean_up),
            CLEAN_UP: snapshot_action(
                self._clean_up,
                lambda s: restore_test.cleaned_up(self.entry(), step_arguments(s, RenamedRestore)),
                lambda s: restore_test.clean_up(self.entry(), step_arguments(s, RenamedRestore)),
            ),
        }
        return actions[name]

    def _compare(self, step: Step, context: ActionContext) -> None:
        restore_test.compare(self.entry(), step_arguments(step, RenamedRestore), context)

    def _clean_up(self, step: Step, context: ActionContext) -> None:
        """Delete the restored copies. A snapshot of all indices that began meanwhile, as by SLM, has to end first."""
        deadline = time.monotonic() + BUSY_S
        while True:
            try:
                return restore_test.clean_up(self.entry(), step_arguments(step, RenamedRestore))
            except OperationFailed as e:
                if "being snapshotted" not in e.message or time.monotonic() >= deadline:
                    raise
            context.waiting("another snapshot, which includes the restored copies, to end")
            context.wait(INTERVAL_S)

    def _created(self, step: Step) -> Progress:
        new = step_arguments(step, NewSnapshot)
        id = new.id
        response = self._read(escape(id), snapshot_records.marks_like(id))
        record = _find(snapshot_records.records(self.destination, response), id)
        if record is None or record.status == "running":
            return pending("the snapshot to end")
        _require_good(record)
        if new.hold and not record.hold:
            return pending("its hold to be recorded")
        noted = not new.body[GLOBAL] or snapshot_records.recorded_state(response, id)
        return DONE if noted else pending("its global state to be recorded")

    def _deleted(self, step: Step) -> Progress:
        id = step_arguments(step, SnapshotArgs).id
        return (
            pending("the snapshot to be deleted")
            if self._read(escape(id), snapshot_records.marks_like(id))["snapshots"]
            else DONE
        )

    def _marked(self, step: Step) -> Progress:
        wanted = step_arguments(step, MarkArgs)
        return mark_progress(self._with_marks(wanted.id), wanted.mark)

    def _restored(self, step: Step) -> Progress:
        wanted = restore_arguments(step)
        return DONE if isinstance(wanted, GlobalStateRestore) else restore.restored(self.entry(), wanted)

    def _cancel(self, step: Step) -> None:
        """Cancel a running snapshot by deleting it."""
        if (id := step_arguments(step, SnapshotArgs).id) in self._running():
            self._delete_one(id)

    def _abort_restore(self, step: Step) -> str | None:
        """Describe what an aborted restore leaves behind.

        Raises OperationFailed if indices are neither in their old state nor completely restored.
        """
        wanted = restore_arguments(step)
        if not isinstance(wanted, RenamedRestore):
            with suppress(
                BdopsError
            ):  # The snapshot also ends on its own. A broken repository must not block the abort.
                self._cancel_saving(wanted)
        if isinstance(wanted, GlobalStateRestore):
            compare = command("bdops es snapshot diff", wanted.id)
            return f"the global state may be that of {wanted.id}: `{compare}` compares"
        if isinstance(wanted, InPlaceRestore):
            return restore.describe_aborted(self.entry(), wanted, lambda: is_as_planned(self._get(wanted.id), wanted))
        live = self.live(restore.target_names(wanted).values())
        existing = sorted(live.keys() - restore.created_after_snapshot(wanted, live))
        return f"restored, possibly incompletely, and kept: {format_list(existing)}" if existing else None

    def _restore(self, step: Step, context: ActionContext) -> None:
        wanted = restore_arguments(step)
        require_as_planned(self._get(wanted.id), wanted)
        if isinstance(wanted, GlobalStateRestore):
            self._restore_state(wanted, context)
            return
        if isinstance(wanted, InPlaceRestore):
            restore.begin_in_place(self.entry(), wanted, self._saver(wanted, context), context)
        else:
            restore.begin_renamed(self.entry(), wanted)
        bytes_of = {name: size.size_bytes or 0 for name, size in self.sizes(wanted.id).items()}
        restore.await_restored(self.entry, wanted, context, bytes_of)

    def _restore_state(self, wanted: GlobalStateRestore, context: ActionContext) -> None:
        def save(first: NewSnapshot) -> None:
            self._cancel_saving(wanted)
            id = next_name(first.id, self._get)
            context.say(f"the job was paused, so the global state is saved again, as {id}")
            self._create(safety_snapshot(id, wanted, (), by=first.by, global_state=True), context)

        if former := context.previous_step(CREATE):
            save_again(lambda: save(step_arguments(former, NewSnapshot)), context)
        restore.restore_state(self.entry(), wanted)

    def _saver(self, wanted: InPlaceRestore, context: ActionContext) -> Saver:
        """After a pause, the open indices are saved again first, which keeps the time that they are closed short."""
        former = context.previous_step(CREATE)
        first_id = step_arguments(former, NewSnapshot).id if former else wanted.saved_as or f"{wanted.id}-before"
        latest = SafetySnapshot(first_id, wanted.sequence_numbers or {})

        def create(indices: Collection[str]) -> str:
            self._cancel_saving(wanted)
            id = next_name(first_id, self._get)
            self._create(safety_snapshot(id, wanted, indices, by=wanted.by, partial=True), context)
            return id

        def save_open() -> None:
            nonlocal latest
            if serving := restore.to_be_saved(self.entry(), wanted)[0]:
                numbers = sequence_numbers(self.entry(), serving)
                latest = SafetySnapshot(create(serving), numbers)
                context.say(f"the job was paused, so the indices were saved again, as {latest.id}")

        if former:
            save_again(save_open, context)
        return Saver(entry=self.entry, repository=self.destination, latest=latest, create=create)

    def _cancel_saving(self, wanted: InPlaceRestore | GlobalStateRestore) -> None:
        """Cancel the snapshot that a killed resume has begun."""
        for id in self._running():
            if (record := self._get(id)) and record.reason == pre_restore_reason(wanted.id):
                self._delete_one(id)

    def _create(self, new: NewSnapshot, context: ActionContext) -> None:
        id, body = new.id, dict(new.body)
        if self._get(id) is None:
            self._await_others(context)
            self._delete_marks(id)  # They belong to an earlier snapshot with this name.
            node = self.entry()
            if body[GLOBAL]:
                metadata = body["metadata"][snapshot_records.METADATA] | {
                    snapshot_records.STATE: read_global_state(node).digest
                }
                body = body | {"metadata": {snapshot_records.METADATA: metadata}}
            snapshots = node.calls(timeout_s=CALL_S).snapshot
            snapshots.create(repository=self.destination, snapshot=id, **body, wait_for_completion=False)
        self._watch(id, context)
        record = self._get(id)
        if record is None:
            # A snapshot that fails to finalize leaves no trace. A verification shows why, if the fault persists.
            self.verify()
            raise OperationFailed(
                f"the snapshot {id} is gone: it could not be finished, or somebody deleted it", where=self.destination
            )
        _require_good(record)
        if new.hold:
            self.mark(id, {"kind": "hold", "reason": new.hold})
        if body[GLOBAL]:
            # A snapshot holds the global state as of its end.
            self._record_state(id)
        self._record_contents(record, context)
        if not new.hold:  # A restore may be waiting with closed indices.
            hold_before_losses(self, context.say)

    def _record_contents(self, record: SnapshotRecord, context: ActionContext) -> None:
        """Count after the snapshot, which has flushed each shard. If that fails, prune goes by sizes."""
        live: Mapping[str, LiveIndex] = {}
        counted: dict[str, Any] = {}
        try:
            live = self.live(snapshot_records.indices_of(record))
            for names in name_lists(live):
                stats = self.entry().get(f"{names}/_stats/docs,indexing", _DOCUMENTS, timeout_s=request_timeout(CALL_S))
                if not stats["_shards"]["failed"]:
                    counted |= {name: body["primaries"] for name, body in stats.get("indices", {}).items()}
        except BdopsError as e:
            context.say(f"the documents of {record.id} could not be counted: {e.message}")
        documents = {name: primaries["docs"]["count"] for name, primaries in counted.items()}
        deletes = {name: primaries.get("indexing", {}).get("delete_total", 0) for name, primaries in counted.items()}
        known = snapshot_records.records(self.destination, listing := self._read("_all"))
        for mark in (
            *document_counts.deletes_marks(record, known, listing, deletes),
            *document_counts.contents_marks(record, next_sequence(known), live, documents),
        ):
            self._replace_mark(record.id, mark["kind"], mark)

    def _watch(self, id: str, context: ActionContext) -> None:
        """Wait for a running snapshot to end."""
        meter, began_s = ProgressMeter(), time.monotonic()
        while (status := retrying(self._running, context).get(id)) is not None:
            shards, stats = status.get("shards_stats", {}), status.get("stats", {})
            progress = meter.describe(
                shards.get("done", 0),
                shards.get("total", 0),
                stats.get("processed", {}).get("size_in_bytes", 0),
                stats.get("incremental", {}).get("size_in_bytes", 0),
                now_s=time.monotonic(),
            )
            context.waiting(progress)
            # Polling at a hundredth of the elapsed time adds little to a short snapshot.
            context.wait(min(INTERVAL_S, max(0.1, 0.01 * (time.monotonic() - began_s))))

    def _running(self) -> dict[str, Mapping[str, Any]]:
        """Return the running snapshots of this repository. This works even if the repository is unreadable."""
        response = self.entry().get("_snapshot/_status", timeout_s=CALL_S)
        return {s["snapshot"]: s for s in response.get("snapshots", ()) if s["repository"] == self.destination}

    def _await_others(self, context: ActionContext) -> None:
        """Wait for other snapshots in this repository, and fail after BUSY_S."""
        deadline = time.monotonic() + BUSY_S
        while running := ", ".join(self._running()):
            if time.monotonic() >= deadline:
                raise OperationFailed(f"{running} is still running", where=self.destination, code="SNAPSHOT_RUNNING")
            context.waiting(f"somebody else's snapshot {running} to end")
            context.wait(INTERVAL_S)

    def _record_state(self, id: str) -> None:
        incomplete = snapshot_records.marks_of(
            self._read(snapshot_records.marks_like(id, f"{snapshot_records.STATE}-*")), id
        )
        for name, content in snapshot_records.state_marks(
            id, read_global_state(self.entry()), datetime.now(UTC)
        ).items():
            self._put_mark(name, content)
        # These markers are from a run that was killed.
        for name in incomplete:
            self._delete_one(name)

    def _delete(self, step: Step, context: ActionContext) -> None:
        planned = step_arguments(step, DeleteArgs)
        free = "delete these indices first, but only if nobody needs their data, which is lost with the snapshot"
        if confirm_deletion(self, planned, context, free=free):
            self._delete_one(planned.id)
        # The marks go last: without them a snapshot whose restore test failed would count as good.
        if self._get(planned.id) is None:
            self._delete_marks(planned.id)

    def _delete_marks(self, id: str) -> None:
        if self._read(snapshot_records.marks_like(id))["snapshots"]:
            self._delete_one(snapshot_records.marks_like(id))

    def _mark(self, step: Step, context: ActionContext) -> None:
        planned = step_arguments(step, MarkArgs)
        require_as_planned(self._get(planned.id), planned)
        self.mark(planned.id, planned.mark)

    def mark(self, id: str, mark: Mapping[str, str]) -> None:
        content, kind = dict(mark), mark["kind"]
        if kind == "hold" and "released" in content:
            self._replace_mark(id, "released", {"kind": "released", "released": content.pop("released")})
        if kind in ("failed", "proved") and (record := self._with_marks(id)):
            # `check` reads only the marks, so they have the snapshot's time.
            content = {**merge_test_marks(record, mark), "taken_at": record.taken_at.isoformat()}
            if kind == "proved" and covers_failure(restore_test_limits(mark), record):
                self._replace_mark(id, "failed", None)
        self._replace_mark(id, kind, None if kind == "hold" and not mark.get("reason") else content)

    def _with_marks(self, id: str) -> SnapshotRecord | None:
        return _find(
            snapshot_records.records(self.destination, self._read(escape(id), snapshot_records.marks_like(id))), id
        )

    def _replace_mark(self, id: str, kind: str, content: Mapping[str, Any] | None) -> None:
        """Write the new mark, if any, before the old ones are deleted: in between, the newer one counts."""
        old = snapshot_records.marks_of(self._read(snapshot_records.marks_like(id, kind)), id, kind)
        if content is not None:
            self._put_mark(snapshot_records.mark_name(id, kind, datetime.now(UTC)), {"of": id, **content})
        for name in old:
            self._delete_one(name)

    def _put_mark(self, name: str, content: Mapping[str, Any]) -> None:
        body: dict[str, Any] = snapshot_records.create_body(("-*",), content) | {"feature_states": ["none"]}
        snapshots = self.entry().calls(timeout_s=CALL_S).snapshot
        snapshots.create(repository=self.destination, snapshot=name, **body, wait_for_completion=True)

    def _delete_one(self, name: str) -> None:
        snapshots = self.entry().calls(timeout_s=10 * CALL_S).snapshot
        snapshots.delete(repository=self.destination, snapshot=name, master_timeout="30s")

    @property
    def _path(self) -> str:
        return f"_snapshot/{escape(self.destination)}"

    def _read(self, *names: str, details: bool = False) -> Any:
        """List the existing snapshots with these names or patterns. The cluster reads one file for each.

        `details` adds each index's shards and bytes. Raises BdopsError with the reason if the repository is unreadable.
        """
        list_all = names == ("_all",)
        params: dict[str, str | int] | None = {
            "index_names": "true",
            **({"index_details": "true"} if details else {}),
            **({"sort": "name", "size": PAGE} if list_all else {"ignore_unavailable": "true"}),
        }
        snapshots: list[Any] = []
        while params is not None:
            path = f"{self._path}/{','.join(names)}"
            response = self.entry().request("GET", path, params, timeout_s=request_timeout(CALL_S))
            if response.status >= 400 or not isinstance(response.body, dict):
                params = fallback_params(self.destination, params, error_reason(response))
                continue
            snapshots += response.body.get("snapshots", ())
            if not response.body.get("next"):
                return {"snapshots": snapshots, SKIPPED: "ignore_unavailable" in params}
            params = {**params, "after": response.body["next"]}
        raise self._unreadable(response)

    def _unreadable(self, response: JsonResponse) -> BdopsError:
        hint = "Check that it is registered, and that all nodes can reach it: `bdops es check`"
        # The read error is reported even if this request fails too.
        with suppress(BdopsError):
            if self.destination in registration.disabled(self.entry()):
                again = f"`{command('bdops es repository register', self.destination)}` with its own settings"
                hint = f"Elasticsearch has disabled it: {registration.WHY_DISABLED}, then {again}"
        return BdopsError(
            f"the repository cannot be read: {error_reason(response)}",
            where=self.destination,
            hint=hint,
            code="REPOSITORY_UNREADABLE",
        )


def _find(records: Iterable[SnapshotRecord], id: str) -> SnapshotRecord | None:
    return next((r for r in records if r.id == id), None)


def _require_good(record: SnapshotRecord) -> None:
    """Raise OperationFailed if a finished snapshot is not usable."""
    if not record.good:
        cause = snapshot_error_hint(record.error or "")
        raise StepBlocked(
            f"the snapshot {record.id} is {record.status}: {record.error or 'no reason given'}",
            where=record.destination,
            hint=f"{cause or 'See what failed with `bdops es snapshot show`.'} Abort this job, and take another "
            f"snapshot. "
            "--allow-partial accepts one that lacks shards.",
            code="SNAPSHOT_NOT_GOOD",
        )


def with_mounts(records: Iterable[SnapshotRecord], mounted: Mapping[str, Sequence[str]]) -> tuple[SnapshotRecord, ...]:
    """Mark snapshots with mounted indices as needed. Elasticsearch would delete them, and lose the indices."""
    return tuple(
        replace(r, needed=f"mounted as {format_list(names, 3)}") if (names := mounted.get(r.state["uuid"])) else r
        for r in records
    )
