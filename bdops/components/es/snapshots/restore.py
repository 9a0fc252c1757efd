"""Restores indices under new names, indices in place, and the cluster's global state.

Nothing can be restored over an open index. A closed one can be, if it has the same number of shards as in the snapshot.
It then keeps its UUID and gets a new history UUID, which shows that its restore has begun.
"""

from __future__ import annotations

import json
import time
from collections.abc import Callable, Collection, Iterable, Iterator, Mapping, Sequence
from dataclasses import dataclass
from datetime import datetime, timedelta
from functools import partial
from typing import Any

from bdops.components.es.client.http import Node
from bdops.components.es.client.names import name_batches, name_lists
from bdops.components.es.collect.recoveries import Recoveries
from bdops.components.es.snapshots.indices import CALL_S, LiveIndex, health, live_indices
from bdops.components.es.snapshots.placement import kept_settings
from bdops.components.es.snapshots.primaries import read_primaries
from bdops.components.es.snapshots.progress import INTERVAL_S, ProgressMeter, retrying
from bdops.components.es.snapshots.safety import Saver
from bdops.components.es.state import Shard
from bdops.core.plan import Step
from bdops.core.step_arguments import step_arguments
from bdops.core.units import format_list, plural
from bdops.errors import BdopsError, OperationFailed, StepBlocked
from bdops.plugin.driver import DONE, ActionContext, Progress, pending
from bdops.snapshots.arguments import DatedArgs, SnapshotArgs

INDICES, CLOSED = "indices", "closed for a restore"
"""The ledger's object and key for the closed indices, which are reopened if the restore does not begin."""
_ALLOCATION = "index.routing.allocation.*"
_POLICIES = ("index.lifecycle.name", "index.*.index_state_management.policy_id")
"""A policy counts the age of a restored index from its first creation, and may delete it at once."""
NOT_RESTORED = (*_POLICIES, "index.default_pipeline", _ALLOCATION, "index.blocks.*")
"""Settings that could get a restored copy deleted, changed, left unassigned or blocked."""
FEATURES = "feature_states"
CLOCK_SKEW = timedelta(seconds=5)
"""An index and its snapshot may have been dated by different masters."""
_CLOSE_S = 120.0


@dataclass(frozen=True, slots=True, kw_only=True)
class RenamedRestore(DatedArgs):
    """The arguments of a restore under new names, which have `prefix` in front."""

    indices: tuple[str, ...]
    prefix: str


@dataclass(frozen=True, slots=True, kw_only=True)
class InPlaceRestore(DatedArgs):
    """The arguments of a restore in place.

    `replaced` has each live index's signature at planning time. Those in `deleted_first` have another number of shards
    in the snapshot, so they must be deleted; `their_allocation` keeps their settings for a resume. `new_shards` has the
    known primary count of each index that is created. `saved_as` is the job's snapshot of the live indices, and
    `sequence_numbers` are those of their shards at planning time.
    """

    indices: tuple[str, ...]
    replaced: Mapping[str, str]
    deleted_first: tuple[str, ...]
    their_allocation: Mapping[str, Any] | None = None
    new_shards: Mapping[str, int] | None = None
    saved_as: str | None = None
    sequence_numbers: Mapping[str, int] | None = None
    by: str | None = None


@dataclass(frozen=True, slots=True, kw_only=True)
class GlobalStateRestore(DatedArgs):
    """The arguments of a restore of only the global state."""

    global_state: bool = True


@dataclass(frozen=True, slots=True, kw_only=True)
class RestoreKind:
    """The fields that tell the three kinds of restore apart. Any snapshot step can be read as this."""

    global_state: bool = False
    replaced: Mapping[str, str] | None = None


def restore_arguments(step: Step) -> RenamedRestore | InPlaceRestore | GlobalStateRestore:
    """Return the arguments of a restore step."""
    manner = step_arguments(step, RestoreKind)
    if manner.global_state:
        return step_arguments(step, GlobalStateRestore)
    return step_arguments(step, RenamedRestore) if manner.replaced is None else step_arguments(step, InPlaceRestore)


def target_names(wanted: RenamedRestore | InPlaceRestore) -> dict[str, str]:
    """Return the name under which each index is restored."""
    prefix = wanted.prefix if isinstance(wanted, RenamedRestore) else ""
    return {index: f"{prefix}{index}" for index in wanted.indices}


def restore_state(node: Node, wanted: GlobalStateRestore) -> None:
    """Restore the global state, and wait for it."""
    body = {"indices": "-*", "include_global_state": True, FEATURES: ["none"], "include_aliases": False}
    _begin(node, wanted, body, timeout_s=_CLOSE_S, wait_for_completion=True)


def await_restored(
    entry: Callable[[], Node], wanted: RenamedRestore | InPlaceRestore, context: ActionContext, sizes: Mapping[str, int]
) -> None:
    """Wait for a restore to end. Raises OperationFailed if shards fail.

    `entry` returns a responding node, and `sizes` has the known bytes of the snapshot's indices.
    """
    meter, total_bytes = ProgressMeter(), sum(sizes.get(index, 0) for index in wanted.indices)
    while not (progress := retrying(lambda: restored(entry(), wanted), context)).done:
        if gone := retrying(lambda: _missing(entry(), wanted), context):
            raise OperationFailed(
                f"{format_list(gone, 4)}: somebody deleted it while it was restored",
                where=wanted.id,
                code="RESTORE_DISTURBED",
            )
        context.waiting(_describe_progress(entry, wanted, meter, total_bytes) or progress.waiting_for)
        context.wait(INTERVAL_S)
    if context.override(INDICES, CLOSED):
        context.release_override(INDICES, CLOSED)


def restored(node: Node, wanted: RenamedRestore | InPlaceRestore) -> Progress:
    """Return whether all restored primaries are active. Raises OperationFailed if one cannot be restored."""
    if missing := _missing(node, wanted):
        return pending(f"{plural(len(missing), 'index', 'indices')} to be restored: {format_list(missing, 3)}")
    # Health would not do: an index is yellow, not red, while it is being restored.
    incomplete = _without_primaries(node, target_names(wanted).values())
    if incomplete:
        _require_no_failure(node, wanted, incomplete)
    return (
        pending(f"shards of {plural(len(incomplete), 'index', 'indices')}: {format_list(incomplete, 3)}")
        if incomplete
        else DONE
    )


def describe_aborted(node: Node, wanted: InPlaceRestore, can_resume: Callable[[], bool]) -> str | None:
    """Describe what an aborted restore in place leaves behind, or return None if it has not begun.

    Raises OperationFailed (RESTORE_HALF_DONE) if an index is partly restored and a resume can finish it.
    """
    live = live_indices(node, wanted.indices)
    gone = [name for name in wanted.replaced if name not in live]
    touched = sorted(n for n, i in live.items() if wanted.replaced.get(n) != i.signature)
    if broken := sorted({*gone, *_without_primaries(node, touched)}):
        if foreign := _foreign(node, wanted, {name: live[name] for name in touched}):
            return (
                f"{format_list(broken, 6)}: missing or incomplete, and somebody has created "
                f"{format_list(foreign, 4)}. Plan again"
            )
        if any(_is_refused(copy) for _, copy in _unassigned(node, touched)):
            return (
                f"{format_list(broken, 6)}: missing or incomplete, because shards stayed unassigned. Restore it again"
            )
        if not can_resume():
            return (
                f"{format_list(broken, 6)}: missing or incomplete, and the planned snapshot is gone. Restore "
                f"another one"
            )
        raise StepBlocked(
            f"{format_list(broken, 6)}: the restore has begun, but is not complete",
            where=wanted.id,
            hint="Run `bdops jobs resume`, or first restore the pre-restore snapshot in place.",
            code="RESTORE_HALF_DONE",
        )
    return f"changed since the plan, and complete: {', '.join(touched)}" if touched else None


def to_be_saved(node: Node, wanted: InPlaceRestore) -> tuple[list[str], list[str]]:
    """Return the indices that are still to be replaced and have an active primary, and those that lack a primary."""
    alive = sorted(n for n, i in live_indices(node, wanted.indices).items() if wanted.replaced.get(n) == i.signature)
    primaries = read_primaries(node, alive)
    lost = {name for name, index in primaries.items() if not index.active}
    return [name for name in alive if name not in lost], [name for name in primaries if primaries[name].unavailable]


def not_begun(node: Node, wanted: InPlaceRestore) -> list[str]:
    """Return the indices that are missing, or unchanged since the plan."""
    live = live_indices(node, wanted.indices)
    return [n for n in wanted.indices if n not in live or wanted.replaced.get(n) == live[n].signature]


def reopen(node: Node, names: Sequence[str]) -> str | None:
    """Reopen those of these indices that are still closed. Return a note if all of them have been deleted."""
    live = live_indices(node, names)
    for batch in name_batches(name for name, index in live.items() if index.closed):
        node.calls(timeout_s=CALL_S).indices.open(index=batch, ignore_unavailable=True, wait_for_active_shards=0)
    return None if live else f"{format_list(names, 4)}: deleted meanwhile"


def _missing(node: Node, wanted: RenamedRestore | InPlaceRestore) -> list[str]:
    """Return the target names whose restore has not begun."""
    names = target_names(wanted).values()
    live = live_indices(node, names)
    if isinstance(wanted, InPlaceRestore):
        return _pending_in_place(node, wanted, live)
    _require_ours(wanted, created_after_snapshot(wanted, live))
    return [name for name in names if name not in live]


def begin_renamed(node: Node, wanted: RenamedRestore) -> None:
    """Start restoring the indices that do not exist yet."""
    missing = set(_missing(node, wanted))
    if indices := [index for index, name in target_names(wanted).items() if name in missing]:
        body = {
            **_base_request(indices),
            "include_aliases": False,
            # The plan has announced which indices lack shards.
            "partial": True,
            "rename_pattern": "(.+)",
            "rename_replacement": f"{wanted.prefix}$1",
            "index_settings": {"index.number_of_replicas": 0},
            "ignore_index_settings": list(NOT_RESTORED),
        }
        _begin(node, wanted, body)


def begin_in_place(node: Node, wanted: InPlaceRestore, saver: Saver, context: ActionContext) -> None:
    """Close and save the live indices, delete those with another number of shards, and begin the restore.

    The closed indices are recorded, so that the job opens them again if the restore does not begin.
    """
    live = live_indices(node, wanted.indices)
    pending_names = _pending_in_place(node, wanted, live)
    if not pending_names:
        return
    alive = [name for name in pending_names if name in live]
    to_delete = [name for name in alive if name in wanted.deleted_first]
    primaries = read_primaries(node, alive)
    if open_indices := [name for name in alive if not live[name].closed]:
        context.record_override(INDICES, CLOSED, previous="open", value=",".join(open_indices))
        for batch in name_batches(open_indices):
            node.calls(timeout_s=_CLOSE_S).indices.close(index=batch, ignore_unavailable=True, wait_for_active_shards=0)
    saver.save_closed(primaries, context)
    for name in to_delete:
        node.calls(timeout_s=CALL_S).indices.delete(index=name)
    kept = dict(wanted.their_allocation or {})
    kept |= {name: kept_settings(live[name].allocation, same_shards=name not in to_delete) for name in alive}
    for body in in_place_requests(pending_names, [name for name in alive if name not in to_delete], kept):
        try:
            _begin(node, wanted, body)
        except OperationFailed as e:
            if (again := without_aliases(body, e.message)) is None:
                raise
            context.say(f"restored without aliases: {e.message}. `POST _aliases` adds them where they should be read")
            _begin(node, wanted, again)


def in_place_requests(
    indices: Sequence[str], alive: Collection[str], kept: Mapping[str, Mapping[str, Any]]
) -> list[dict[str, Any]]:
    """Return the request bodies for a restore in place. The `alive` indices exist and are closed.

    A live index keeps its aliases (`RestoreService`): those in the snapshot may belong to another index by now, and an
    alias with two indices rejects writes. The indices in `kept` get exactly these allocation settings.
    """
    alike: dict[str, dict[str, Any]] = {}
    for name in sorted(indices, key=lambda name: name in alive):
        more: dict[str, Any] = {"ignore_index_settings": [*_POLICIES]}
        if name in alive:
            more["include_aliases"] = False
        if name in kept:
            more |= {"ignore_index_settings": [*_POLICIES, _ALLOCATION], "index_settings": kept[name]}
        alike.setdefault(json.dumps(more, sort_keys=True), {**more, "indices": []})["indices"].append(name)
    return [body | _base_request(body["indices"]) for body in alike.values()]


def without_aliases(body: Mapping[str, Any], error: str) -> dict[str, Any] | None:
    """Return the request without aliases if it failed because a rollover has moved one, or else None."""
    return {**body, "include_aliases": False} if "more than one write index" in error else None


def _pending_in_place(node: Node, wanted: InPlaceRestore, live: Mapping[str, LiveIndex]) -> list[str]:
    """Return the indices whose restore in place has not begun.

    Raises OperationFailed (INDEX_CHANGED) for one that somebody has created since the plan.
    """
    others = {name: index for name, index in live.items() if wanted.replaced.get(name) != index.signature}
    _require_ours(wanted, _foreign(node, wanted, others))
    return [name for name in wanted.indices if name not in others]


def _foreign(node: Node, wanted: InPlaceRestore, changed: Mapping[str, LiveIndex]) -> list[str]:
    return created_after_snapshot(wanted, changed) or _made_empty(node, changed)


def _require_ours(wanted: DatedArgs, foreign: Sequence[str]) -> None:
    if foreign:
        raise StepBlocked(
            f"{format_list(foreign, 6)}: created by somebody else since the plan was made",
            where=wanted.id,
            hint="Run `bdops jobs abort` and plan again. bdops only overwrites what the plan shows.",
            code="INDEX_CHANGED",
        )


def created_after_snapshot(wanted: DatedArgs, live: Mapping[str, LiveIndex]) -> list[str]:
    """Return the indices that are newer than the snapshot. `_made_empty` misses them once their shards have moved."""
    if wanted.taken_at is None:
        return []
    limit = datetime.fromisoformat(wanted.taken_at) + CLOCK_SKEW
    return sorted(name for name, index in live.items() if index.created_at and index.created_at > limit)


def _made_empty(node: Node, names: Iterable[str]) -> list[str]:
    """Return those of these indices that started empty, and so come from no snapshot."""
    result = []
    for part in name_lists(names):
        for name, body in _recoveries(node, part).items():
            if any(s.get("primary") and s.get("type") == "EMPTY_STORE" for s in body.get("shards", ())):
                result.append(name)
    return sorted(result)


def _recoveries(node: Node, names: str) -> Mapping[str, Any]:
    params = {"filter_path": "*.shards.type,*.shards.primary,*.shards.index.size", "expand_wildcards": "all"}
    return node.get(f"{names}/_recovery", {**params, "ignore_unavailable": "true"}, timeout_s=CALL_S)


def _without_primaries(node: Node, names: Iterable[str]) -> list[str]:
    wanted = list(names)
    primaries = read_primaries(node, wanted)
    return [name for name in wanted if name not in primaries or primaries[name].unavailable]


def _describe_progress(
    entry: Callable[[], Node], wanted: RenamedRestore | InPlaceRestore, meter: ProgressMeter, total_bytes: int
) -> str | None:
    """Describe the progress in shards and bytes. An error gives None, and does not stop the restore."""
    names = list(target_names(wanted).values())
    try:
        node = entry()
        index_health = health(node, names)
        done = sum(f.get("active_primary_shards", 0) for f in index_health.values())
        shards = sum(f.get("number_of_shards", 0) for f in index_health.values())
        copied = all_bytes = 0
        for part in name_lists(index_health):
            for body in _recoveries(node, part).values():
                sizes = [s["index"]["size"] for s in body.get("shards", ()) if s.get("type") == "SNAPSHOT"]
                copied += sum(s.get("recovered_in_bytes", 0) + s.get("reused_in_bytes", 0) for s in sizes)
                all_bytes += sum(s.get("total_in_bytes", 0) for s in sizes)
    except BdopsError:
        return None
    return meter.describe(done, shards, copied, max(total_bytes, all_bytes), now_s=time.monotonic()) if shards else None


def _require_no_failure(node: Node, wanted: RenamedRestore | InPlaceRestore, names: Sequence[str]) -> None:
    """Raise OperationFailed if a shard could not be restored. It stays unassigned, with the reason."""
    for shard, copy in _unassigned(node, names):
        info = copy.get("unassigned_info", {})
        if info.get("reason") == "ALLOCATION_FAILED":
            raise _failed(wanted, f"{shard.index}[{shard.shard}]", str(info.get("details", "no details")))
        if _is_refused(copy):
            raise StepBlocked(
                f"the restore has failed, because no node accepts {Recoveries(lambda: node).why(shard)}",
                where=wanted.id,
                hint="A resume does not help. Change the named rule, run `bdops jobs abort`, and start again.",
                code="RESTORE_NOT_ALLOCATED",
            )


def _is_refused(copy: Mapping[str, Any]) -> bool:
    """Return whether the deciders have refused a copy that was to be restored."""
    source, info = copy.get("recovery_source", {}), copy.get("unassigned_info", {})
    if info.get("reason") == "ALLOCATION_FAILED":
        return False
    return (source.get("type"), info.get("allocation_status")) == ("SNAPSHOT", "deciders_no")


def _unassigned(node: Node, names: Sequence[str]) -> Iterator[tuple[Shard, Mapping[str, Any]]]:
    """Yield the unassigned primaries, each with its routing table entry."""
    for part in name_lists(names):
        path = f"_cluster/state/routing_table/{part}"
        table = node.get(path, {"expand_wildcards": "all", "ignore_unavailable": "true"}, timeout_s=CALL_S).get(
            "routing_table", {}
        )
        for index, result in table.get("indices", {}).items():
            for shard, copies in result["shards"].items():
                for copy in copies:
                    if copy["primary"] and copy["state"] == "UNASSIGNED":
                        yield Shard(index=index, shard=int(shard), primary=True, state="UNASSIGNED"), copy


def _failed(wanted: RenamedRestore | InPlaceRestore, shard: str, details: str) -> OperationFailed:
    return StepBlocked(
        f"{shard} cannot be restored from {wanted.id}: {details.split('; nested:')[-1].strip()[:300]}",
        where=wanted.destination,
        hint="The snapshot or its repository is damaged. "
        + (
            "Restore the pre-restore snapshot (`...-before-...`) with --into-place, then abort this job."
            if isinstance(wanted, InPlaceRestore)
            else "Nothing was verified. Abort this job."
        ),
        code="RESTORE_FAILED",
    )


def _base_request(indices: Sequence[str]) -> dict[str, Any]:
    return {"indices": ",".join(indices), "include_global_state": False, FEATURES: ["none"]}


def _begin(
    node: Node, wanted: SnapshotArgs, body: Mapping[str, Any], *, timeout_s: float = CALL_S, **more: Any
) -> None:
    send = partial(
        node.calls(timeout_s=timeout_s).snapshot.restore, repository=wanted.destination, snapshot=wanted.id, **more
    )
    try:
        send(**body)
    except OperationFailed as e:
        if "shards open" in e.message:  # `cluster.max_shards_per_node`, which says nothing about the snapshot
            raise OperationFailed(e.message, where=e.where, hint=e.hint, code="RESTORE_NOT_ALLOCATED") from e
        # OpenSearch, and Elasticsearch before 7.12, have no features that could be left out.
        if f"Unknown parameter {FEATURES}" not in e.message:
            raise
        send(**{key: value for key, value in body.items() if key != FEATURES})
