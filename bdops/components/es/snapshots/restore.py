"""Restores: of indices beside what lives, of indices over what lives, and of the cluster's global state.

Elasticsearch Guide, "Restore a snapshot": nothing is restored over an open index; a closed one is restored over when
it has as many shards as in the snapshot. It then keeps its UUID and gets a new history: by that is seen what is done.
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
from bdops.components.es.snapshots.progress import INTERVAL_S, Pace, seen
from bdops.components.es.snapshots.safety import Saver
from bdops.components.es.state import Shard
from bdops.core.plan import Step
from bdops.core.step_arguments import step_arguments
from bdops.core.units import format_list, plural
from bdops.errors import BdopsError, OperationFailed
from bdops.plugin.driver import DONE, ActionContext, Progress, pending
from bdops.snapshots.arguments import DatedArgs, SnapshotArgs

INDICES, CLOSED = "indices", "closed for a restore"
"""Object and key of what a restore borrows: indices that are open again when it does not come to it."""
_ALLOCATION = "index.routing.allocation.*"
_POLICIES = ("index.lifecycle.name", "index.*.index_state_management.policy_id")
"""A policy counts the age of a restored index from its first creation, and may delete it at once."""
NOT_RESTORED = (*_POLICIES, "index.default_pipeline", _ALLOCATION, "index.blocks.*")
"""Settings that would have a restored copy deleted, changed, left unassigned or refused to be read."""
FEATURES = "feature_states"
CLOCK_SKEW = timedelta(seconds=5)
"""Two masters may have dated an index and its snapshot."""
_CLOSE_S = 120.0


@dataclass(frozen=True, slots=True, kw_only=True)
class Beside(DatedArgs):
    """Indices of a snapshot that are restored beside what lives, with `prefix` before their names."""

    indices: tuple[str, ...]
    prefix: str


@dataclass(frozen=True, slots=True, kw_only=True)
class Over(DatedArgs):
    """Indices of a snapshot that are restored over what lives.

    `replaced` has the signature that each had when it was planned. Over those in `deleted_first` nothing can be
    restored: they have another number of shards in the snapshot. `their_allocation` has what these keep, for a resume
    that finds them deleted. `new_shards` are the primaries of each index that is made anew, as far as they are known.
    `saved_as` is the job's snapshot of the live indices, and `sequence_numbers` are those of their shards at planning.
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
class GlobalState(DatedArgs):
    """The global state of a snapshot, and no index."""

    global_state: bool = True


@dataclass(frozen=True, slots=True, kw_only=True)
class Manner:
    """What tells these three apart. Any step about a snapshot can be read as this."""

    global_state: bool = False
    replaced: Mapping[str, str] | None = None


def wanted_of(step: Step) -> Beside | Over | GlobalState:
    """What a step restores."""
    manner = step_arguments(step, Manner)
    if manner.global_state:
        return step_arguments(step, GlobalState)
    return step_arguments(step, Beside) if manner.replaced is None else step_arguments(step, Over)


def targets_of(wanted: Beside | Over) -> dict[str, str]:
    """The name that each index of a snapshot gets."""
    prefix = wanted.prefix if isinstance(wanted, Beside) else ""
    return {index: f"{prefix}{index}" for index in wanted.indices}


def restore_state(node: Node, wanted: GlobalState) -> None:
    """Restore the global state, and wait for it."""
    body = {"indices": "-*", "include_global_state": True, FEATURES: ["none"], "include_aliases": False}
    _begin(node, wanted, body, timeout_s=_CLOSE_S, wait_for_completion=True)


def await_restored(
    entry: Callable[[], Node], wanted: Beside | Over, context: ActionContext, sizes: Mapping[str, int]
) -> None:
    """Wait for the end of a restore. Raises OperationFailed when shards fail.

    `entry` gives a node that answers; `sizes` are the bytes of the snapshot's indices, as far as they are known.
    """
    pace, total_bytes = Pace(), sum(sizes.get(index, 0) for index in wanted.indices)
    while not (progress := seen(lambda: restored(entry(), wanted), context)).done:
        if gone := seen(lambda: _missing(entry(), wanted), context):
            raise OperationFailed(
                f"{format_list(gone, 4)}: somebody deleted it while it was restored",
                where=wanted.id,
                code="RESTORE_DISTURBED",
            )
        context.waiting(_how_far(entry, wanted, pace, total_bytes) or progress.waiting_for)
        context.wait(INTERVAL_S)
    if context.override(INDICES, CLOSED):
        context.release_override(INDICES, CLOSED)


def restored(node: Node, wanted: Beside | Over) -> Progress:
    """Whether all primaries of the restored indices serve. Raises OperationFailed when one cannot be restored."""
    if missing := _missing(node, wanted):
        return pending(f"{plural(len(missing), 'index', 'indices')} to be restored: {format_list(missing, 3)}")
    # By the shards: an index that is only just being restored is yellow, not red.
    left = _without_primaries(node, targets_of(wanted).values())
    if left:
        _require_no_failure(node, wanted, left)
    return pending(f"shards of {plural(len(left), 'index', 'indices')}: {format_list(left, 3)}") if left else DONE


def stands(node: Node, wanted: Over, can_go_on: Callable[[], bool]) -> str | None:
    """What stands of a restore over what lives that is given up; None when it has not begun.

    Raises OperationFailed (RESTORE_HALF_DONE) when an index is begun and not whole, and a resume `can_go_on`.
    """
    there = live_indices(node, wanted.indices)
    gone = [name for name in wanted.replaced if name not in there]
    touched = sorted(n for n, i in there.items() if wanted.replaced.get(n) != i.signature)
    if broken := sorted({*gone, *_without_primaries(node, touched)}):
        if foreign := _foreign(node, wanted, {name: there[name] for name in touched}):
            return (
                f"{format_list(broken, 6)}: missing or not whole, and somebody has made "
                f"{format_list(foreign, 4)}. Plan again"
            )
        if any(_is_refused(copy) for _, copy in _unassigned(node, touched)):
            return f"{format_list(broken, 6)}: missing or not whole, as shards got no node. Restore it again"
        if not can_go_on():
            return (
                f"{format_list(broken, 6)}: missing or not whole, and the planned snapshot is gone. Restore another one"
            )
        raise OperationFailed(
            f"{format_list(broken, 6)}: begun, and not whole yet",
            where=wanted.id,
            hint="bdops jobs resume; or restore the snapshot of what was there before over it first",
            code="RESTORE_HALF_DONE",
        )
    return f"not as when this was planned, and whole: {', '.join(touched)}" if touched else None


def to_be_saved(node: Node, wanted: Over) -> tuple[list[str], list[str]]:
    """Return the indices that are still to be replaced and have an active primary, and those that lack a primary."""
    alive = sorted(n for n, i in live_indices(node, wanted.indices).items() if wanted.replaced.get(n) == i.signature)
    primaries = read_primaries(node, alive)
    lost = {name for name, index in primaries.items() if not index.active}
    return [name for name in alive if name not in lost], [name for name in primaries if primaries[name].unavailable]


def not_begun(node: Node, wanted: Over) -> list[str]:
    """The indices that are missing, or still as they were at the plan."""
    there = live_indices(node, wanted.indices)
    return [n for n in wanted.indices if n not in there or wanted.replaced.get(n) == there[n].signature]


def reopen(node: Node, names: Sequence[str]) -> str | None:
    """Open those of these indices that are closed still: the restore has not come to them.

    Returns, when none of them is there any more, that they were deleted.
    """
    there = live_indices(node, names)
    for batch in name_batches(name for name, index in there.items() if index.closed):
        node.calls(timeout_s=CALL_S).indices.open(index=batch, ignore_unavailable=True, wait_for_active_shards=0)
    return None if there else f"{format_list(names, 4)}: deleted meanwhile"


def _missing(node: Node, wanted: Beside | Over) -> list[str]:
    """The names under which nothing of the snapshot is there yet."""
    names = targets_of(wanted).values()
    there = live_indices(node, names)
    if isinstance(wanted, Over):
        return _not_yet_over(node, wanted, there)
    _require_ours(wanted, made_later(wanted, there))
    return [name for name in names if name not in there]


def begin_beside(node: Node, wanted: Beside) -> None:
    """Begin to restore the indices that are not there yet."""
    missing = set(_missing(node, wanted))
    if indices := [index for index, name in targets_of(wanted).items() if name in missing]:
        body = {
            **_of(indices),
            "include_aliases": False,
            # Of what is not whole there is what there is: the plan says so.
            "partial": True,
            "rename_pattern": "(.+)",
            "rename_replacement": f"{wanted.prefix}$1",
            "index_settings": {"index.number_of_replicas": 0},
            "ignore_index_settings": list(NOT_RESTORED),
        }
        _begin(node, wanted, body)


def begin_over(node: Node, wanted: Over, saver: Saver, context: ActionContext) -> None:
    """Close and save the live indices, delete those with another number of shards, and begin the restore.

    The closed indices are recorded, so that the job opens them again if the restore does not begin.
    """
    there = live_indices(node, wanted.indices)
    left = _not_yet_over(node, wanted, there)
    if not left:
        return
    alive = [name for name in left if name in there]
    away = [name for name in alive if name in wanted.deleted_first]
    primaries = read_primaries(node, alive)
    if open_ones := [name for name in alive if not there[name].closed]:
        context.record_override(INDICES, CLOSED, previous="open", value=",".join(open_ones))
        for batch in name_batches(open_ones):
            node.calls(timeout_s=_CLOSE_S).indices.close(index=batch, ignore_unavailable=True, wait_for_active_shards=0)
    saver.save_closed(primaries, context)
    for name in away:
        node.calls(timeout_s=CALL_S).indices.delete(index=name)
    kept = dict(wanted.their_allocation or {})
    kept |= {name: kept_settings(there[name].allocation, same_shards=name not in away) for name in alive}
    for body in requests_over(left, [name for name in alive if name not in away], kept):
        try:
            _begin(node, wanted, body)
        except OperationFailed as e:
            if (again := without_aliases(body, e.message)) is None:
                raise
            context.say(f"restored without aliases: {e.message}. `POST _aliases` adds them where they should be read")
            _begin(node, wanted, again)


def requests_over(
    indices: Sequence[str], alive: Collection[str], kept: Mapping[str, Mapping[str, Any]]
) -> list[dict[str, Any]]:
    """What asks for a restore under the names that the indices have in the snapshot; `alive` are closed. Pure.

    One that lives keeps the aliases that it has (RestoreService): those in the snapshot may be another index's by now,
    and two indices behind one alias refuse writes. Those in `kept` get these settings of allocation, and no others.
    """
    alike: dict[str, dict[str, Any]] = {}
    for name in sorted(indices, key=lambda name: name in alive):
        more: dict[str, Any] = {"ignore_index_settings": [*_POLICIES]}
        if name in alive:
            more["include_aliases"] = False
        if name in kept:
            more |= {"ignore_index_settings": [*_POLICIES, _ALLOCATION], "index_settings": kept[name]}
        alike.setdefault(json.dumps(more, sort_keys=True), {**more, "indices": []})["indices"].append(name)
    return [body | _of(body["indices"]) for body in alike.values()]


def without_aliases(body: Mapping[str, Any], error: str) -> dict[str, Any] | None:
    """The same restore without aliases, when a rollover has given one of them to the next index; None: it is not that.
    Pure."""
    return {**body, "include_aliases": False} if "more than one write index" in error else None


def _not_yet_over(node: Node, wanted: Over, there: Mapping[str, LiveIndex]) -> list[str]:
    """Indices that are to be restored over what lives, and are not yet.

    Raises OperationFailed (INDEX_CHANGED) for one that somebody has made since this was planned.
    """
    others = {name: index for name, index in there.items() if wanted.replaced.get(name) != index.signature}
    _require_ours(wanted, _foreign(node, wanted, others))
    return [name for name in wanted.indices if name not in others]


def _foreign(node: Node, wanted: Over, changed: Mapping[str, LiveIndex]) -> list[str]:
    return made_later(wanted, changed) or _made_empty(node, changed)


def _require_ours(wanted: DatedArgs, foreign: Sequence[str]) -> None:
    if foreign:
        raise OperationFailed(
            f"{format_list(foreign, 6)}: made by somebody else since this was planned",
            where=wanted.id,
            hint="nothing is restored over what the plan does not show: `bdops jobs abort`, and plan anew",
            code="INDEX_CHANGED",
        )


def made_later(wanted: DatedArgs, there: Mapping[str, LiveIndex]) -> list[str]:
    """The indices that are younger than the snapshot. `_made_empty` misses them once their shards have moved."""
    if wanted.taken_at is None:
        return []
    limit = datetime.fromisoformat(wanted.taken_at) + CLOCK_SKEW
    return sorted(name for name, index in there.items() if index.created_at and index.created_at > limit)


def _made_empty(node: Node, names: Iterable[str]) -> list[str]:
    """Those of these indices that began empty: they are from no snapshot."""
    found = []
    for part in name_lists(names):
        for name, body in _recoveries(node, part).items():
            if any(s.get("primary") and s.get("type") == "EMPTY_STORE" for s in body.get("shards", ())):
                found.append(name)
    return sorted(found)


def _recoveries(node: Node, names: str) -> Mapping[str, Any]:
    params = {"filter_path": "*.shards.type,*.shards.primary,*.shards.index.size", "expand_wildcards": "all"}
    return node.get(f"{names}/_recovery", {**params, "ignore_unavailable": "true"}, timeout_s=CALL_S)


def _without_primaries(node: Node, names: Iterable[str]) -> list[str]:
    wanted = list(names)
    primaries = read_primaries(node, wanted)
    return [name for name in wanted if name not in primaries or primaries[name].unavailable]


def _how_far(entry: Callable[[], Node], wanted: Beside | Over, pace: Pace, total_bytes: int) -> str | None:
    """In shards and bytes; None when that cannot be seen, which is no reason to stop a restore."""
    names = list(targets_of(wanted).values())
    try:
        node = entry()
        found = health(node, names)
        done = sum(f.get("active_primary_shards", 0) for f in found.values())
        shards = sum(f.get("number_of_shards", 0) for f in found.values())
        copied = all_bytes = 0
        for part in name_lists(found):
            for body in _recoveries(node, part).values():
                sizes = [s["index"]["size"] for s in body.get("shards", ()) if s.get("type") == "SNAPSHOT"]
                copied += sum(s.get("recovered_in_bytes", 0) + s.get("reused_in_bytes", 0) for s in sizes)
                all_bytes += sum(s.get("total_in_bytes", 0) for s in sizes)
    except BdopsError:
        return None
    return pace.told(done, shards, copied, max(total_bytes, all_bytes), now_s=time.monotonic()) if shards else None


def _require_no_failure(node: Node, wanted: Beside | Over, names: Sequence[str]) -> None:
    """Raises OperationFailed when a shard could not be restored: it stays unassigned, with the reason."""
    for shard, copy in _unassigned(node, names):
        why = copy.get("unassigned_info", {})
        if why.get("reason") == "ALLOCATION_FAILED":
            raise _failed(wanted, f"{shard.index}[{shard.shard}]", str(why.get("details", "no details")))
        if _is_refused(copy):
            raise OperationFailed(
                f"the restore has failed, as no node may take {Recoveries(lambda: node).why(shard)}",
                where=wanted.id,
                hint="a resume does not help. Change what is named, run `bdops jobs abort`, and start again",
                code="RESTORE_NOT_ALLOCATED",
            )


def _is_refused(copy: Mapping[str, Any]) -> bool:
    """Whether the deciders have said no to a copy that was still to come from the snapshot."""
    source, why = copy.get("recovery_source", {}), copy.get("unassigned_info", {})
    if why.get("reason") == "ALLOCATION_FAILED":
        return False
    return (source.get("type"), why.get("allocation_status")) == ("SNAPSHOT", "deciders_no")


def _unassigned(node: Node, names: Sequence[str]) -> Iterator[tuple[Shard, Mapping[str, Any]]]:
    """The primaries without a node, each with its entry in the routing table."""
    for part in name_lists(names):
        path = f"_cluster/state/routing_table/{part}"
        table = node.get(path, {"expand_wildcards": "all", "ignore_unavailable": "true"}, timeout_s=CALL_S).get(
            "routing_table", {}
        )
        for index, found in table.get("indices", {}).items():
            for shard, copies in found["shards"].items():
                for copy in copies:
                    if copy["primary"] and copy["state"] == "UNASSIGNED":
                        yield Shard(index=index, shard=int(shard), primary=True, state="UNASSIGNED"), copy


def _failed(wanted: Beside | Over, shard: str, details: str) -> OperationFailed:
    return OperationFailed(
        f"{shard} cannot be restored from {wanted.id}: {details.split('; nested:')[-1].strip()[:300]}",
        where=wanted.destination,
        hint="the snapshot or its repository is damaged: "
        + (
            "restore the snapshot of what was there before (`...-before-...`) --into-place, then abort this job"
            if isinstance(wanted, Over)
            else "nothing was proved; abort this job"
        ),
        code="RESTORE_FAILED",
    )


def _of(indices: Sequence[str]) -> dict[str, Any]:
    return {"indices": ",".join(indices), "include_global_state": False, FEATURES: ["none"]}


def _begin(
    node: Node, wanted: SnapshotArgs, body: Mapping[str, Any], *, timeout_s: float = CALL_S, **more: Any
) -> None:
    ask = partial(
        node.calls(timeout_s=timeout_s).snapshot.restore, repository=wanted.destination, snapshot=wanted.id, **more
    )
    try:
        ask(**body)
    except OperationFailed as e:
        if "shards open" in e.message:  # `cluster.max_shards_per_node`, which says nothing about the snapshot
            raise OperationFailed(e.message, where=e.where, hint=e.hint, code="RESTORE_NOT_ALLOCATED") from e
        # OpenSearch, and Elasticsearch before 7.12, have no features that could be left out.
        if f"Unknown parameter {FEATURES}" not in e.message:
            raise
        ask(**{key: value for key, value in body.items() if key != FEATURES})
