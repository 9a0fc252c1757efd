"""The steps that close, open and delete one index each, with their gates and actions."""

from __future__ import annotations

from collections.abc import Callable, Collection, Iterator, Sequence
from dataclasses import dataclass, replace
from datetime import datetime, timedelta
from functools import partial
from typing import Any

from bdops.components.es.client.http import Node
from bdops.components.es.facts.suggestions import why_command
from bdops.components.es.operations.retention import capacity
from bdops.components.es.operations.retention.dates import start_of_period
from bdops.components.es.operations.retention.rules import reason
from bdops.components.es.operations.retention.selection import (
    NONE,
    OUTDATED,
    DatedIndex,
    RetentionRequest,
    date_indices,
    protection,
)
from bdops.components.es.operations.retention.snapshot_coverage import with_outdated
from bdops.components.es.operations.retention.usage import (
    CALL_S,
    IndexFacts,
    documents_in,
    newest_document,
    read_facts,
    require_right_clock,
)
from bdops.components.es.snapshots.indices import live_indices
from bdops.components.es.state import EsState
from bdops.core.gate import Permission, Reason, unknown_reason
from bdops.core.plan import GATE, Step, Target
from bdops.core.shell import command
from bdops.core.step_arguments import as_json, step_arguments
from bdops.core.units import format_duration, format_list, format_size
from bdops.errors import BdopsError, OperationFailed
from bdops.plugin.driver import Action, ActionContext

DELETE, CLOSE, OPEN = ACTIONS = ("delete-index", "close-index", "open-index")
CHANGE_S = 120.0
"""Closing flushes every copy first."""


@dataclass(frozen=True, slots=True, kw_only=True)
class IndexArgs:
    """The arguments of a step. `uuid` separates the index from a later one with the same name.

    `date_field` and `newest_at` record its newest document, and `known_as` its aliases, if it was selected by them. It
    counts as ahead until `ahead_until`. With `in_snapshot`, it must be in a snapshot that began after `dated_at`.
    `snapshot` held all of it at planning time.

    `thinned` are its aliases whose other indices earlier steps delete, and `documents` is its count at planning time.
    With `on_nodes`, it is only deleted while their disks are over `over_percent`, and once the older index `after` is
    gone. With `shards_only`, other files on those disks do not count.
    """

    index: str
    uuid: str
    named: bool = False
    date_field: str | None = None
    newest_at: datetime | None = None
    in_snapshot: bool = False
    dated_at: datetime | None = None
    thinned: tuple[str, ...] = ()
    documents: int | None = None
    known_as: tuple[str, ...] | None = None
    ahead_until: datetime | None = None
    on_nodes: tuple[str, ...] = ()
    over_percent: float | None = None
    after: str | None = None
    shards_only: bool = False
    snapshot: str | None = None


def targets(action: str, selected: Sequence[DatedIndex], request: RetentionRequest, now: datetime) -> list[Target]:
    """Return the steps for these indices, in this order."""
    steps, thinned, after = [], set[str](), None
    for index in selected:
        steps.append(target(action, index, request, now, tuple(a for a in index.facts.known_as if a in thinned), after))
        if _is_only_for_space(index, request, now):
            after = index.facts.name
        if action == DELETE:
            thinned.update(index.facts.known_as)
    return steps


def _is_only_for_space(index: DatedIndex, request: RetentionRequest, now: datetime) -> bool:
    """Return whether full disks are the only reason to remove the index."""
    old = request.older_than_s is not None and (now - (index.dated_at or now)).total_seconds() > request.older_than_s
    return bool(request.on_nodes) and not old


def target(
    action: str,
    index: DatedIndex,
    request: RetentionRequest,
    now: datetime,
    thinned: tuple[str, ...] = (),
    after: str | None = None,
) -> Target:
    """Return the step for one index. Its note has the age, size and snapshot."""
    by_documents = request.age_by == "newest" and index.dated_at is not None
    start = start_of_period(index.facts.name, request.date_format)
    args = IndexArgs(
        index=index.facts.name,
        uuid=index.facts.uuid,
        named=index.facts.name in request.patterns,
        date_field=request.date_field if by_documents else None,
        newest_at=index.dated_at if by_documents else None,
        in_snapshot=request.only_in_snapshot,
        dated_at=index.dated_at,
        thinned=thinned,
        documents=index.documents if thinned else None,
        known_as=index.facts.known_as if request.aliases or request.age_by == "alias" else None,
        ahead_until=start - timedelta(seconds=request.ahead_s) if start and request.ahead_s else None,
        snapshot=index.snapshot if index.in_snapshot else None,
    )
    if _is_only_for_space(index, request, now):
        args = replace(
            args,
            on_nodes=request.on_nodes,
            over_percent=request.over_percent,
            after=after,
            shards_only=not request.foreign_files,
        )
    note = []
    if index.dated_at:
        age = format_duration(abs(now - index.dated_at).total_seconds())
        note.append(f"{age} old" if index.dated_at <= now else f"its date ends in {age}")
    note += [] if index.size_bytes is None else [format_size(index.size_bytes)]
    if action == DELETE:
        note.append("in NO good snapshot" if index.snapshot == NONE else f"snapshot: {index.snapshot}")
    actions = (action,) if action == OPEN else (GATE, action)
    return Target(name=args.index, acts=actions, role="index", note=", ".join(note), args=as_json(args))


def undo_targets(state: EsState, steps: Sequence[Step]) -> Iterator[Target]:
    """Reopen what was closed, and close what was opened. Only a snapshot brings back a deleted index."""
    is_open = {i.name: i.open for i in state.indices or ()}
    for step in steps:
        if CLOSE in step.acts and is_open.get(step.name) is False:
            yield Target(name=step.name, acts=(OPEN,), role="index", args=step.args)
        elif OPEN in step.acts and is_open.get(step.name):
            named = replace(step_arguments(step, IndexArgs), named=True)
            yield Target(name=step.name, acts=(GATE, CLOSE), role="index", args=as_json(named))


def index_obstacles(
    state: EsState, args: IndexArgs, facts: IndexFacts, newest_at: datetime | None, documents: int | None = None
) -> Iterator[Reason]:
    """Yield the reasons not to close or delete an index now. `documents` is its current count, if that was read."""
    name = args.index
    # Such an alias had several indices and no write index, so no writer relied on it, unless one has started since.
    unwritten = not facts.open or (documents is not None and documents == args.documents)
    if facts.alone_in and set(facts.alone_in) <= set(args.thinned) and unwritten:
        facts = replace(facts, written_by=None)
    if why := protection(facts, named=args.named):
        yield reason("ES_INDEX_PROTECTED", name, f"it is {why}")
    yield from _changes_since_plan(state, args, facts, newest_at)
    if args.in_snapshot:
        (now,) = _with_snapshot(state, args, facts)
        if not now.in_snapshot:
            yield reason("ES_INDEX_NO_SNAPSHOT", name, f"its snapshot: {now.snapshot}")
    for running in state.running_snapshots or ():
        if any(shard.startswith(f"{name}[") for shards in running.writing.values() for shard in shards):
            yield reason("ES_INDEX_SNAPSHOT_RUNS", name, f"the snapshot {running.name} is writing it", Permission.WAIT)


def _changes_since_plan(
    state: EsState, args: IndexArgs, facts: IndexFacts, newest_at: datetime | None
) -> Iterator[Reason]:
    name = args.index
    if args.known_as is not None and set(args.known_as) != set(facts.known_as):
        yield reason("ES_INDEX_CHOICE", name, "it has other aliases than when the plan was made")
    if args.ahead_until and state.taken_at >= args.ahead_until:
        yield reason("ES_INDEX_CHOICE", name, "its date is no longer as far ahead as when the plan was made")
    if args.newest_at and newest_at is None:
        yield reason("ES_INDEX_READING", name, "its newest document could not be read", Permission.UNKNOWN)
    elif args.newest_at and newest_at and newest_at > args.newest_at:
        yield reason("ES_INDEX_WRITTEN", name, f"it now has a document of {newest_at:%Y-%m-%d %H:%M} UTC")


def closing_obstacles(index: IndexFacts, closing: Collection[str]) -> Iterator[Reason]:
    """Protect aliases, whose searches fail if one index is closed. `closing` are all indices that the job closes."""
    for alias, members in index.open_behind.items():
        if staying := sorted(set(members).difference(closing)):
            harm = (
                f"searches of {alias}, which also has {format_list(staying, 3)}, would fail. Remove the index "
                f"from it first"
            )
            yield replace(reason("ES_INDEX_ALIAS", index.name, harm), acceptable=True)


def _snapshot_obstacles(node: Node, state: EsState, args: IndexArgs, facts: IndexFacts) -> Iterator[Reason]:
    """Check the snapshot that the plan relies on. Without `--only-in-snapshot`, the operator may accept the risk."""
    (now,) = with_outdated(node, state, _with_snapshot(state, args, facts))
    if now.snapshot == OUTDATED or not (now.in_snapshot or args.in_snapshot):
        harm = "no snapshot is known to have its latest writes. Take a snapshot, and resume the job"
        yield replace(reason("ES_INDEX_NO_SNAPSHOT", args.index, harm), acceptable=not args.in_snapshot)


def _with_snapshot(state: EsState, args: IndexArgs, facts: IndexFacts) -> list[DatedIndex]:
    return date_indices(
        state, [facts], RetentionRequest(patterns=(args.index,), age_by="newest"), {args.index: args.dated_at}
    )


@dataclass(frozen=True, slots=True)
class IndexRetention:
    """Runs the actions. `read` returns a fresh state with the named fields, and `entry` a responding node."""

    read: Callable[[frozenset[str]], EsState]
    entry: Callable[[], Node]

    def action(self, name: str) -> Action:
        return Action(partial(self._change, name))

    def obstacles(self, step: Step, job: Sequence[Step]) -> tuple[Reason, ...]:
        """Check the index's current state. One that is gone has no obstacle: the action spares its successor."""
        args = step_arguments(step, IndexArgs)
        needs_snapshot = DELETE in step.acts and (args.in_snapshot or args.snapshot is not None)
        needed = ("indices", "running_snapshots", *(("repositories",) if needs_snapshot else ()))
        state = self.read(frozenset(needed))
        if missing := unknown_reason(state, needed, "ES_INDEX_READING"):
            return (missing,)
        try:
            node = self.entry()
            facts = read_facts(node, {args.index}).get(args.index)
            if facts is None or facts.uuid != args.uuid or (CLOSE in step.acts and not facts.open):
                return ()
            newest_at = newest_document(node, args.index, args.date_field) if args.date_field else None
            documents = documents_in(node, args.index) if args.thinned and facts.alone_in and facts.open else None
            if args.ahead_until:
                require_right_clock(node, state.taken_at)
            reasons = list(_snapshot_obstacles(node, state, args, facts)) if needs_snapshot else []
        except BdopsError as e:
            if "no such index" in e.message:  # It was deleted between two requests.
                return ()
            return (reason("ES_INDEX_READING", args.index, e.message, Permission.UNKNOWN),)
        if CLOSE in step.acts:
            reasons += closing_obstacles(facts, {other.name for other in job if CLOSE in other.acts})
        return (*index_obstacles(state, args, facts, newest_at, documents), *reasons)

    def _spared(self, args: IndexArgs, node: Node, context: ActionContext) -> str | None:
        """Return why an index no longer has to be deleted to free space, or None. Raises StateUnknown."""
        if args.over_percent is None:
            return None
        if args.after and args.after in live_indices(node, [args.after]):
            return f"the older {args.after} was kept"
        read = partial(self.read, capacity.REQUIRED_FIELDS)
        if not capacity.stays_over(read, args.on_nodes, args.over_percent, context.wait, shards_only=args.shards_only):
            return f"the disks are not over {args.over_percent:g} % any more"
        return None

    def _change(self, action: str, step: Step, context: ActionContext) -> None:
        args, node = step_arguments(step, IndexArgs), self.entry()
        spared = self._spared(args, node, context)
        live = live_indices(node, [args.index]).get(args.index)
        if live is None or live.uuid != args.uuid:
            context.say(f"{args.index} is gone already" + ("; the new index of that name stays" if live else ""))
            return
        if spared:
            context.say(f"{args.index} stays: {spared}")
            return
        indices: Any = node.calls(timeout_s=CHANGE_S + CALL_S).indices
        waits = dict.fromkeys(("master_timeout", "timeout"), f"{CHANGE_S / 2:.0f}s")
        if action == DELETE:
            response = indices.delete(index=args.index, **waits)
        elif action == CLOSE:
            response = indices.close(index=args.index, ignore_unavailable=True, wait_for_active_shards=0, **waits)
        else:
            response = indices.open(index=args.index, ignore_unavailable=True, **waits)
        live = live_indices(node, [args.index]).get(args.index)
        if live and live.uuid == args.uuid and (action == DELETE or live.closed != (action == CLOSE)):
            raise OperationFailed(
                f"{args.index} is still {'closed' if live.closed else 'open'}; the cluster returned {response}",
                hint=command("bdops es shards --index", args.index),
                code="ES_INDEX_UNCHANGED",
            )
        if response.get("shards_acknowledged") is False and action == OPEN:
            context.say(f"{args.index} is open, but not all primaries have started: `{why_command(args.index)}`")
