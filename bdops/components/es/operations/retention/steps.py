"""The steps that close, open and delete indices, one index each: what speaks against them, and their acts."""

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
from bdops.components.es.operations.retention.selection import NONE, OUTDATED, Aged, Wish, aged, protection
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

DELETE, CLOSE, OPEN = ACTS = ("delete-index", "close-index", "open-index")
CHANGE_S = 120.0
"""Closing flushes every copy first."""


@dataclass(frozen=True, slots=True, kw_only=True)
class OfIndex:
    """What a step is told. `uuid` tells the index from a later one of its name.

    `date_field` and `newest_at`: its newest document, where it was chosen by that. `in_snapshot`: it has to be in one
    that began after `dated_at`. `thinned`: its aliases of which earlier steps delete the other indices;
    `documents`: how many it had. `known_as`: its aliases, where it was chosen by them. `ahead_until`: so long it is
    ahead. `on_nodes`: it goes only while their disks are over `over_percent`, and when the older one, `after`, is gone.
    `shards_only`: other files on those disks do not count. `snapshot` had all of the index when the plan was made.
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


def targets(act: str, going: Sequence[Aged], wish: Wish, now: datetime) -> list[Target]:
    """The steps of these indices, in this order."""
    found, thinned, after = [], set[str](), None
    for one in going:
        found.append(target(act, one, wish, now, tuple(a for a in one.facts.known_as if a in thinned), after))
        if _for_room(one, wish, now):
            after = one.facts.name
        if act == DELETE:
            thinned.update(one.facts.known_as)
    return found


def _for_room(one: Aged, wish: Wish, now: datetime) -> bool:
    """Whether full disks are the only reason why it goes."""
    old = wish.older_than_s is not None and (now - (one.dated_at or now)).total_seconds() > wish.older_than_s
    return bool(wish.on_nodes) and not old


def target(
    act: str, one: Aged, wish: Wish, now: datetime, thinned: tuple[str, ...] = (), after: str | None = None
) -> Target:
    """The step of one index; its note has age, size and snapshot."""
    by_documents = wish.age_by == "newest" and one.dated_at is not None
    start = start_of_period(one.facts.name, wish.date_format)
    args = OfIndex(
        index=one.facts.name,
        uuid=one.facts.uuid,
        named=one.facts.name in wish.patterns,
        date_field=wish.date_field if by_documents else None,
        newest_at=one.dated_at if by_documents else None,
        in_snapshot=wish.only_in_snapshot,
        dated_at=one.dated_at,
        thinned=thinned,
        documents=one.documents if thinned else None,
        known_as=one.facts.known_as if wish.aliases or wish.age_by == "alias" else None,
        ahead_until=start - timedelta(seconds=wish.ahead_s) if start and wish.ahead_s else None,
        snapshot=one.snapshot if one.in_snapshot else None,
    )
    if _for_room(one, wish, now):
        args = replace(
            args,
            on_nodes=wish.on_nodes,
            over_percent=wish.over_percent,
            after=after,
            shards_only=not wish.foreign_files,
        )
    note = []
    if one.dated_at:
        age = format_duration(abs(now - one.dated_at).total_seconds())
        note.append(f"{age} old" if one.dated_at <= now else f"its date ends in {age}")
    note += [] if one.size_bytes is None else [format_size(one.size_bytes)]
    if act == DELETE:
        note.append("in NO good snapshot" if one.snapshot == NONE else f"snapshot: {one.snapshot}")
    acts = (act,) if act == OPEN else (GATE, act)
    return Target(name=args.index, acts=acts, role="index", note=", ".join(note), args=as_json(args))


def way_back(state: EsState, steps: Sequence[Step]) -> Iterator[Target]:
    """Opens what was closed, and closes what was opened. A deleted index comes back from a snapshot alone."""
    is_open = {i.name: i.open for i in state.indices or ()}
    for step in steps:
        if CLOSE in step.acts and is_open.get(step.name) is False:
            yield Target(name=step.name, acts=(OPEN,), role="index", args=step.args)
        elif OPEN in step.acts and is_open.get(step.name):
            named = replace(step_arguments(step, OfIndex), named=True)
            yield Target(name=step.name, acts=(GATE, CLOSE), role="index", args=as_json(named))


def against(
    state: EsState, args: OfIndex, facts: IndexFacts, newest_at: datetime | None, documents: int | None = None
) -> Iterator[Reason]:
    """Why an index must not be closed or deleted now. `documents`: how many it has, where that was read. Pure."""
    name = args.index
    # Such an alias had several indices and none to write to, so no writer relied on it. One may have begun to since.
    unwritten = not facts.open or (documents is not None and documents == args.documents)
    if facts.alone_in and set(facts.alone_in) <= set(args.thinned) and unwritten:
        facts = replace(facts, written_by=None)
    if why := protection(facts, named=args.named):
        yield reason("ES_INDEX_PROTECTED", name, f"it is {why}")
    if args.known_as is not None and set(args.known_as) != set(facts.known_as):
        yield reason("ES_INDEX_CHOICE", name, "it has other aliases than when the plan was made")
    if args.ahead_until and state.taken_at >= args.ahead_until:
        yield reason("ES_INDEX_CHOICE", name, "its date is no longer so far ahead as when the plan was made")
    if args.newest_at and newest_at is None:
        yield reason("ES_INDEX_READING", name, "its newest document could not be read", Permission.UNKNOWN)
    elif args.newest_at and newest_at and newest_at > args.newest_at:
        yield reason("ES_INDEX_WRITTEN", name, f"it has a document of {newest_at:%Y-%m-%d %H:%M} UTC by now")
    if args.in_snapshot:
        (now,) = _with_snapshot(state, args, facts)
        if not now.in_snapshot:
            yield reason("ES_INDEX_NO_SNAPSHOT", name, f"its snapshot: {now.snapshot}")
    for running in state.running_snapshots or ():
        if any(shard.startswith(f"{name}[") for shards in running.writing.values() for shard in shards):
            yield reason("ES_INDEX_SNAPSHOT_RUNS", name, f"{running.name} is being taken of it", Permission.WAIT)


def against_closing(index: IndexFacts, closing: Collection[str]) -> Iterator[Reason]:
    """One closed index makes every search of its alias fail. `closing` are all indices that the job closes."""
    for alias, members in index.open_behind.items():
        if staying := sorted(set(members).difference(closing)):
            harm = (
                f"searches of {alias}, which also has {format_list(staying, 3)}, would fail. Remove the index "
                f"from it first"
            )
            yield replace(reason("ES_INDEX_ALIAS", index.name, harm), acceptable=True)


def _against_outdated(node: Node, state: EsState, args: OfIndex, facts: IndexFacts) -> Iterator[Reason]:
    """The plan relies on a snapshot. Without `--only-in-snapshot` the operator may delete the index all the same."""
    (now,) = with_outdated(node, state, _with_snapshot(state, args, facts))
    if now.snapshot == OUTDATED or not (now.in_snapshot or args.in_snapshot):
        harm = "no snapshot is known to have its latest writes. Take a snapshot, and resume the job"
        yield replace(reason("ES_INDEX_NO_SNAPSHOT", args.index, harm), acceptable=not args.in_snapshot)


def _with_snapshot(state: EsState, args: OfIndex, facts: IndexFacts) -> list[Aged]:
    return aged(state, [facts], Wish(patterns=(args.index,), age_by="newest"), {args.index: args.dated_at})


@dataclass(frozen=True, slots=True)
class Keeper:
    """Carries out ACTS. `read` gives a fresh state with the readings that are named, `entry` a node that answers."""

    read: Callable[[frozenset[str]], EsState]
    entry: Callable[[], Node]

    def act(self, name: str) -> Action:
        return Action(partial(self._change, name))

    def obstacles(self, step: Step, job: Sequence[Step]) -> tuple[Reason, ...]:
        """By a fresh reading. Nothing speaks against an index that is gone: the act leaves its successor alone."""
        args = step_arguments(step, OfIndex)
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
            reasons = list(_against_outdated(node, state, args, facts)) if needs_snapshot else []
        except BdopsError as e:
            if "no such index" in e.message:  # It was deleted between two requests.
                return ()
            return (reason("ES_INDEX_READING", args.index, e.message, Permission.UNKNOWN),)
        if CLOSE in step.acts:
            reasons += against_closing(facts, {other.name for other in job if CLOSE in other.acts})
        return (*against(state, args, facts, newest_at, documents), *reasons)

    def _spared(self, args: OfIndex, node: Node, context: ActionContext) -> str | None:
        """Why an index need not go for full disks after all. Raises StateUnknown."""
        if args.over_percent is None:
            return None
        if args.after and args.after in live_indices(node, [args.after]):
            return f"the older {args.after} has stayed"
        read = partial(self.read, capacity.READINGS)
        if not capacity.stays_over(read, args.on_nodes, args.over_percent, context.wait, shards_only=args.shards_only):
            return f"the disks are not over {args.over_percent:g} % any more"
        return None

    def _change(self, act: str, step: Step, context: ActionContext) -> None:
        args, node = step_arguments(step, OfIndex), self.entry()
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
        if act == DELETE:
            answer = indices.delete(index=args.index, **waits)
        elif act == CLOSE:
            answer = indices.close(index=args.index, ignore_unavailable=True, wait_for_active_shards=0, **waits)
        else:
            answer = indices.open(index=args.index, ignore_unavailable=True, **waits)
        live = live_indices(node, [args.index]).get(args.index)
        if live and live.uuid == args.uuid and (act == DELETE or live.closed != (act == CLOSE)):
            raise OperationFailed(
                f"{args.index} is still {'closed' if live.closed else 'open'}; the cluster answered {answer}",
                hint=command("bdops es shards --index", args.index),
                code="ES_INDEX_UNCHANGED",
            )
        if answer.get("shards_acknowledged") is False and act == OPEN:
            context.say(f"{args.index} is open, but not all primaries have started: `{why_command(args.index)}`")
