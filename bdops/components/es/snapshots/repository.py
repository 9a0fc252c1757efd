"""One repository of a cluster as a vault: the acts of jobs that make, delete, mark and restore snapshots."""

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
from bdops.components.es.snapshots.progress import INTERVAL_S, Pace, seen
from bdops.components.es.snapshots.replacement import Replacement
from bdops.components.es.snapshots.restore import Beside, GlobalState, Over, wanted_of
from bdops.components.es.snapshots.safety import SafetySnapshot, Saver
from bdops.core.plan import Step, Target
from bdops.core.shell import command
from bdops.core.step_arguments import step_arguments
from bdops.core.timeouts import request_timeout
from bdops.core.units import format_list
from bdops.errors import BdopsError, OperationFailed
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
"""How long a snapshot that somebody else is making is waited for."""
_DOCUMENTS = {
    "filter_path": "_shards.failed,indices.*.primaries.docs.count,indices.*.primaries.indexing.delete_total",
    "forbid_closed_indices": "false",
}
PAGE = 500
SKIPPED = "skipped"
"""The key of a listing that says whether snapshots that cannot be read were left out."""
GLOBAL = "include_global_state"


@dataclass(frozen=True, slots=True, kw_only=True)
class NewSnapshot(CreateArgs):
    """What a step is told that makes a snapshot: `body` is what Elasticsearch is asked for."""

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
    ours = {"by": by, "reason": reason, "partial_allowed": partial}
    body = snapshot_records.create_body(list(indices) or ["-*"], ours, global_state=global_state, partial=partial)
    # An index that has been deleted since the plan was made needs no saving.
    body |= {"feature_states": ["none"], "ignore_unavailable": True}
    return NewSnapshot(id=id, destination=restored.destination, by=by, reason=reason, hold=reason, body=body)


@dataclass
class EsVault:
    """A repository. `entry` gives a node that answers and knows a master."""

    destination: str
    entry: Callable[[], Node]

    # -- reading -----------------------------------------------------------------------------------------------

    def records(self) -> tuple[SnapshotRecord, ...]:
        answer = self._read("_all")
        known = snapshot_records.records(self.destination, answer)
        if answer[SKIPPED]:
            names = self.entry().get(f"{self._path}/_all", {"verbose": "false"}, timeout_s=request_timeout(CALL_S))
            unread = {s["snapshot"] for s in names["snapshots"]} - {s["snapshot"] for s in answer["snapshots"]}
            known = snapshot_records.with_unreadable(known, unread)
        return with_mounts(known, mounts(self.entry()))

    def census(self, records: Sequence[SnapshotRecord]) -> Mapping[str, Measurements]:
        names = {name for record in records for name in snapshot_records.indices_of(record)}
        return document_counts.censuses(records, self._read("_all", details=True), self.live(names))

    def confirm(self, record: SnapshotRecord) -> None:
        """Have Elasticsearch read the metadata of each shard. `restore_tests` covers the data files."""
        answer = self._status(record, {"filter_path": "snapshots.shards_stats,error"})
        if answer.status >= 400:
            drill_it = command("bdops es snapshot drill", record.id, "--repository", self.destination)
            raise OperationFailed(
                f"{record.id} cannot be read: {error_reason(answer)}",
                where=self.destination,
                hint=f"Test it with `{drill_it}`, then prune again.",
                code="BACKUP_GONE" if answer.status == 404 else "REPOSITORY_UNREADABLE",
            )

    def restore_tests(self, reliances: Sequence[Reliance], at: datetime) -> Sequence[Target]:
        read: dict[str, Mapping[str, confirmation.Files]] = {}

        def files_of(record: SnapshotRecord) -> Mapping[str, confirmation.Files]:
            if record.id not in read:
                answer = self._status(record, confirmation.FILES)
                read[record.id] = confirmation.files_by_index(answer.body) if answer.status < 400 else {}
            return read[record.id]

        return confirmation.restore_tests(reliances, files_of, at)

    def _status(self, record: SnapshotRecord, params: Mapping[str, str]) -> JsonResponse:
        path = f"{self._path}/{escape(record.id)}/_status"
        return self.entry().request("GET", path, params, timeout_s=request_timeout(10 * CALL_S))

    def _one(self, id: str) -> SnapshotRecord | None:
        """One snapshot, without what marks say of it."""
        return _of(snapshot_records.records(self.destination, self._read(escape(id))), id)

    def gone(self, records: Sequence[SnapshotRecord]) -> Mapping[str, bool]:
        return snapshot_records.deleted_contents(records, all_names(self.entry()))

    def deletion_order_constraint(self) -> str | None:
        return None

    def version(self) -> str:
        """That of the elected master, which restores."""
        told = self.entry().get("_nodes/_master", {"filter_path": "nodes.*.version"}, timeout_s=CALL_S)
        return next((str(n["version"]) for n in told.get("nodes", {}).values()), "")

    def live(self, names: Iterable[str]) -> dict[str, LiveIndex]:
        """Those of these indices that there are in the cluster."""
        return live_indices(self.entry(), names)

    def replacement(self, id: str, indices: Iterable[str]) -> Replacement:
        """What a restore of these indices of a snapshot into place replaces."""
        node, wanted = self.entry(), tuple(sorted(indices))
        live = live_indices(node, wanted)
        primaries = read_primaries(node, live)
        lost = frozenset(name for name, index in primaries.items() if not index.active)
        countable = [name for name, index in live.items() if not index.closed and name not in lost]
        sizes = self.sizes(id)
        if any(name in sizes and sizes[name].shards is None for name in live):
            # OpenSearch tells shards only here. That reads a file for each, and may take too long.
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
        """The indices of a snapshot, with their shards and bytes as far as they are noted in it."""
        return snapshot_records.index_sizes(self._read(escape(id), details=True), id)

    def side(self, record: SnapshotRecord) -> Side:
        """A snapshot, to be compared."""
        answer = self._read(escape(record.id), snapshot_records.marks_like(record.id), details=True)
        without = not record.state.get("global_state")
        return Side(
            name=record.id,
            indices=snapshot_records.index_sizes(answer, record.id),
            state=None if without else snapshot_records.recorded_state(answer, record.id),
            without=without,
            why_not=f"of {record.id} no global state is noted: `create --global-state` of this bdops notes it",
        )

    def live_side(self, names: Iterable[str] | None) -> Side:
        """The cluster as it is, to be compared: these indices, and all others that are not hidden; None: no index."""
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
        """The nodes that can read and write the repository. Raises OperationFailed when one cannot."""
        return registration.verify(self.entry(), self.destination)

    # -- acts --------------------------------------------------------------------------------------------------

    def act(self, step: Step, name: str) -> Action:
        # A global state has its effect at once, and whatever clients do next changes it.
        shows = not step_arguments(step, restore.Manner).global_state
        acts = {
            CREATE: snapshot_action(
                lambda s, c: self._create(step_arguments(s, NewSnapshot), c), self._created, self._cancel
            ),
            DELETE: snapshot_action(self._delete, self._deleted),
            MARK: snapshot_action(self._mark, self._marked),
            RESTORE: snapshot_action(self._restore, self._restored if shows else None, self._stands),
            RESTORE_TEST: recording_failures(Action(self._restore), self.mark, self._clean_up),
            COMPARE: recording_failures(Action(self._compare), self.mark, self._clean_up),
            CLEAN_UP: snapshot_action(
                self._clean_up,
                lambda s: restore_test.cleaned_up(self.entry(), step_arguments(s, Beside)),
                lambda s: restore_test.clean_up(self.entry(), step_arguments(s, Beside)),
            ),
        }
        return acts[name]

    def _compare(self, step: Step, context: ActionContext) -> None:
        restore_test.compare(self.entry(), step_arguments(step, Beside), context)

    def _clean_up(self, step: Step, context: ActionContext) -> None:
        """Delete the restored copies. A snapshot of all indices that began meanwhile, as by SLM, has to end first."""
        deadline = time.monotonic() + BUSY_S
        while True:
            try:
                return restore_test.clean_up(self.entry(), step_arguments(step, Beside))
            except OperationFailed as e:
                if "being snapshotted" not in e.message or time.monotonic() >= deadline:
                    raise
            context.waiting("another snapshot, which includes the restored copies, to end")
            context.wait(INTERVAL_S)

    def _created(self, step: Step) -> Progress:
        new = step_arguments(step, NewSnapshot)
        id = new.id
        answer = self._read(escape(id), snapshot_records.marks_like(id))
        record = _of(snapshot_records.records(self.destination, answer), id)
        if record is None or record.status == "running":
            return pending("the snapshot to end")
        _require_good(record)
        if new.hold and not record.hold:
            return pending("its hold to be recorded")
        noted = not new.body[GLOBAL] or snapshot_records.recorded_state(answer, id)
        return DONE if noted else pending("its global state to be noted")

    def _deleted(self, step: Step) -> Progress:
        id = step_arguments(step, SnapshotArgs).id
        return (
            pending("it to be gone") if self._read(escape(id), snapshot_records.marks_like(id))["snapshots"] else DONE
        )

    def _marked(self, step: Step) -> Progress:
        wanted = step_arguments(step, MarkArgs)
        return mark_progress(self._with_marks(wanted.id), wanted.mark)

    def _restored(self, step: Step) -> Progress:
        wanted = wanted_of(step)
        return DONE if isinstance(wanted, GlobalState) else restore.restored(self.entry(), wanted)

    def _cancel(self, step: Step) -> None:
        """To delete a snapshot that is being made cancels it."""
        if (id := step_arguments(step, SnapshotArgs).id) in self._running():
            self._delete_one(id)

    def _stands(self, step: Step) -> str | None:
        """What stands of a restore that is given up.

        Raises OperationFailed when indices that were to be restored over are neither what they were nor whole.
        """
        wanted = wanted_of(step)
        if not isinstance(wanted, Beside):
            with suppress(BdopsError):  # It ends by itself too: a broken repository keeps no job open.
                self._cancel_saving(wanted)
        if isinstance(wanted, GlobalState):
            compare = command("bdops es snapshot diff", wanted.id)
            return f"the global state may be that of {wanted.id}: `{compare}` compares"
        if isinstance(wanted, Over):
            return restore.stands(self.entry(), wanted, lambda: is_as_planned(self._one(wanted.id), wanted))
        live = self.live(restore.targets_of(wanted).values())
        there = sorted(live.keys() - restore.made_later(wanted, live))
        return f"restored, perhaps not to the end, and stays: {format_list(there)}" if there else None

    def _restore(self, step: Step, context: ActionContext) -> None:
        wanted = wanted_of(step)
        require_as_planned(self._one(wanted.id), wanted)
        if isinstance(wanted, GlobalState):
            self._restore_state(wanted, context)
            return
        if isinstance(wanted, Over):
            restore.begin_over(self.entry(), wanted, self._saver(wanted, context), context)
        else:
            restore.begin_beside(self.entry(), wanted)
        bytes_of = {name: found.size_bytes or 0 for name, found in self.sizes(wanted.id).items()}
        restore.await_restored(self.entry, wanted, context, bytes_of)

    def _restore_state(self, wanted: GlobalState, context: ActionContext) -> None:
        def save(first: NewSnapshot) -> None:
            self._cancel_saving(wanted)
            id = next_name(first.id, self._one)
            context.say(f"the job was paused, so the global state is saved again, as {id}")
            self._create(safety_snapshot(id, wanted, (), by=first.by, global_state=True), context)

        if former := context.previous_step(CREATE):
            save_again(lambda: save(step_arguments(former, NewSnapshot)), context)
        restore.restore_state(self.entry(), wanted)

    def _saver(self, wanted: Over, context: ActionContext) -> Saver:
        """After a pause, the open indices are saved again first, which keeps the time that they are closed short."""
        former = context.previous_step(CREATE)
        first_id = step_arguments(former, NewSnapshot).id if former else wanted.saved_as or f"{wanted.id}-before"
        latest = SafetySnapshot(first_id, wanted.sequence_numbers or {})

        def create(indices: Collection[str]) -> str:
            self._cancel_saving(wanted)
            id = next_name(first_id, self._one)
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

    def _cancel_saving(self, wanted: Over | GlobalState) -> None:
        """Cancel the snapshot that a killed resume has begun."""
        for id in self._running():
            if (record := self._one(id)) and record.reason == pre_restore_reason(wanted.id):
                self._delete_one(id)

    def _create(self, new: NewSnapshot, context: ActionContext) -> None:
        id, body = new.id, dict(new.body)
        if self._one(id) is None:
            self._await_others(context)
            self._delete_marks(id)  # of an earlier snapshot of this name
            node = self.entry()
            if body[GLOBAL]:
                metadata = body["metadata"][snapshot_records.METADATA] | {
                    snapshot_records.STATE: read_global_state(node).digest
                }
                body = body | {"metadata": {snapshot_records.METADATA: metadata}}
            snapshots = node.calls(timeout_s=CALL_S).snapshot
            snapshots.create(repository=self.destination, snapshot=id, **body, wait_for_completion=False)
        self._watch(id, context)
        record = self._one(id)
        if record is None:
            # One that the repository did not take at the end leaves nothing. This says why, where that is still so.
            self.verify()
            raise OperationFailed(
                f"the snapshot {id} is gone: it could not be finished, or somebody deleted it", where=self.destination
            )
        _require_good(record)
        if new.hold:
            self.mark(id, {"kind": "hold", "reason": new.hold})
        if body[GLOBAL]:
            # A snapshot has the global state of its end.
            self._note_state(id)
        self._note_contents(record, context)
        if not new.hold:  # A restore may be waiting with closed indices.
            hold_before_losses(self, context.say)

    def _note_contents(self, record: SnapshotRecord, context: ActionContext) -> None:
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
        documents = {name: found["docs"]["count"] for name, found in counted.items()}
        deletes = {name: found.get("indexing", {}).get("delete_total", 0) for name, found in counted.items()}
        known = snapshot_records.records(self.destination, answer := self._read("_all"))
        for mark in (
            *document_counts.deletes_marks(record, known, answer, deletes),
            *document_counts.contents_marks(record, next_sequence(known), live, documents),
        ):
            self._replace_mark(record.id, mark["kind"], mark)

    def _watch(self, id: str, context: ActionContext) -> None:
        """Wait for the end of one that is being made."""
        pace, began_s = Pace(), time.monotonic()
        while (found := seen(self._running, context).get(id)) is not None:
            shards, stats = found.get("shards_stats", {}), found.get("stats", {})
            how_far = pace.told(
                shards.get("done", 0),
                shards.get("total", 0),
                stats.get("processed", {}).get("size_in_bytes", 0),
                stats.get("incremental", {}).get("size_in_bytes", 0),
                now_s=time.monotonic(),
            )
            context.waiting(how_far)
            # A hundredth of what it takes, so that this is not what makes it long.
            context.wait(min(INTERVAL_S, max(0.1, 0.01 * (time.monotonic() - began_s))))

    def _running(self) -> dict[str, Mapping[str, Any]]:
        """The snapshots that are being made in this repository, which need not be readable for that, nor there."""
        answer = self.entry().get("_snapshot/_status", timeout_s=CALL_S)
        return {s["snapshot"]: s for s in answer.get("snapshots", ()) if s["repository"] == self.destination}

    def _await_others(self, context: ActionContext) -> None:
        """A repository takes one snapshot after the other here: another one that runs is waited for, then refused."""
        deadline = time.monotonic() + BUSY_S
        while running := ", ".join(self._running()):
            if time.monotonic() >= deadline:
                raise OperationFailed(f"{running} is still being made", where=self.destination, code="SNAPSHOT_RUNNING")
            context.waiting(f"{running}, which somebody else makes, to end")
            context.wait(INTERVAL_S)

    def _note_state(self, id: str) -> None:
        half = snapshot_records.marks_of(self._read(snapshot_records.marks_like(id, f"{snapshot_records.STATE}-*")), id)
        for name, content in snapshot_records.state_marks(
            id, read_global_state(self.entry()), datetime.now(UTC)
        ).items():
            self._put_mark(name, content)
        # What a run that was killed has noted of it.
        for name in half:
            self._delete_one(name)

    def _delete(self, step: Step, context: ActionContext) -> None:
        planned = step_arguments(step, DeleteArgs)
        free = "only if nobody needs their data, which are lost with the snapshot, delete these indices first"
        if confirm_deletion(self, planned, context, free=free):
            self._delete_one(planned.id)
        # The marks go last: without them a snapshot whose restore test failed would count as good.
        if self._one(planned.id) is None:
            self._delete_marks(planned.id)

    def _delete_marks(self, id: str) -> None:
        if self._read(snapshot_records.marks_like(id))["snapshots"]:
            self._delete_one(snapshot_records.marks_like(id))

    def _mark(self, step: Step, context: ActionContext) -> None:
        planned = step_arguments(step, MarkArgs)
        require_as_planned(self._one(planned.id), planned)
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
        return _of(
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
        """Snapshots by names or patterns, those that there are: the cluster reads a file in the repository for each.

        `details`: with the shards and bytes of their indices.

        Raises BdopsError with the repository's own reason when it cannot be read.
        """
        every = names == ("_all",)
        params: dict[str, str | int] | None = {
            "index_names": "true",
            **({"index_details": "true"} if details else {}),
            **({"sort": "name", "size": PAGE} if every else {"ignore_unavailable": "true"}),
        }
        found: list[Any] = []
        while params is not None:
            path = f"{self._path}/{','.join(names)}"
            answer = self.entry().request("GET", path, params, timeout_s=request_timeout(CALL_S))
            if answer.status >= 400 or not isinstance(answer.body, dict):
                params = fallback_params(self.destination, params, error_reason(answer))
                continue
            found += answer.body.get("snapshots", ())
            if not answer.body.get("next"):
                return {"snapshots": found, SKIPPED: "ignore_unavailable" in params}
            params = {**params, "after": answer.body["next"]}
        raise self._unreadable(answer)

    def _unreadable(self, answer: JsonResponse) -> BdopsError:
        hint = "bdops es check; is it registered, and its folder there for all nodes?"
        # Why it cannot be read is told whether or not this is known.
        with suppress(BdopsError):
            if self.destination in registration.disabled(self.entry()):
                again = f"`{command('bdops es repository register', self.destination)}` with its own settings"
                hint = f"Elasticsearch has disabled it: {registration.WHY_DISABLED}, then {again}"
        return BdopsError(
            f"the repository cannot be read: {error_reason(answer)}",
            where=self.destination,
            hint=hint,
            code="REPOSITORY_UNREADABLE",
        )


def _of(records: Iterable[SnapshotRecord], id: str) -> SnapshotRecord | None:
    return next((r for r in records if r.id == id), None)


def _require_good(record: SnapshotRecord) -> None:
    """Raises OperationFailed for a snapshot that has ended and does not count."""
    if not record.good:
        cause = snapshot_error_hint(record.error or "")
        raise OperationFailed(
            f"the snapshot {record.id} is {record.status}: {record.error or 'no reason given'}",
            where=record.destination,
            hint=f"{f'{cause}. ' if cause else ''}It does not count as a good one; `bdops es snapshot show` names what "
            "failed, --allow-partial takes what there is; abort this job, and make another",
            code="SNAPSHOT_NOT_GOOD",
        )


def with_mounts(records: Iterable[SnapshotRecord], mounted: Mapping[str, Sequence[str]]) -> tuple[SnapshotRecord, ...]:
    """Needed is what an index is mounted from: Elasticsearch deletes it all the same, and the index is lost. Pure."""
    return tuple(
        replace(r, needed=f"mounted as {format_list(names, 3)}") if (names := mounted.get(r.state["uuid"])) else r
        for r in records
    )
