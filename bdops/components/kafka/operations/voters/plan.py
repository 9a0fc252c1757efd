"""Plan changes of the KRaft voters, with their gate and their undo.

Kafka changes one voter at a time, and a change takes effect before it is committed. If the new voters have no majority,
the quorum stops and cannot reverse the change. Kafka does not check this for a removal.
"""

from __future__ import annotations

from collections.abc import Collection, Iterator, Mapping, Sequence
from dataclasses import dataclass, replace

from bdops.components.kafka.facts.cluster import broker_label
from bdops.components.kafka.facts.voters import Listener, ReplicaKey, VoterSet
from bdops.core.gate import Permission, Reason
from bdops.core.plan import GATE, Target, not_undone
from bdops.core.quorum import majority
from bdops.core.shell import quote
from bdops.core.step_arguments import as_json
from bdops.errors import Refused, UsageError

ACTIONS = ADD_VOTER, REMOVE_VOTER = "add-voter", "remove-voter"


@dataclass(frozen=True, slots=True, kw_only=True)
class Change:
    """The arguments of a step. `label` names the server, and `is_swap` marks the two steps of a replacement."""

    joins: bool
    key: ReplicaKey
    listeners: tuple[Listener, ...]
    label: str
    is_swap: bool = False

    def is_done(self, voters: Collection[ReplicaKey]) -> bool:
        return (self.key in voters) == self.joins


@dataclass(frozen=True, slots=True, kw_only=True)
class Joiner:
    """A controller of the inventory that should vote. `address` is set if the user overrides `host`."""

    id: int
    host: str
    port: int
    address: str | None = None


def plan_changes(quorum: VoterSet, names: Mapping[int, str], old: int | None, new: Joiner | None) -> list[Change]:
    """Return the changes that remove node `old` and add `new`, in order. Raises Refused or UsageError."""
    if not quorum.is_dynamic:
        raise Refused(
            "refused, nothing was changed: the quorum is static, so `controller.quorum.voters` sets the voters",
            hint="A new disk keeps the vote. To change the voters, first raise the feature kraft.version to 1.",
            code="KAFKA_VOTERS_STATIC",
        )
    leaving = None if old is None else quorum.voter(old)
    if old is not None and leaving is None and (new is None or new.id != old):
        raise UsageError(f"node {broker_label(old, names)} is not a voter", hint="bdops kafka voters")
    changes = []
    if new is not None:
        key, label = _joining_key(quorum, new.id, names), broker_label(new.id, names)
        if key == leaving:
            return []
        if quorum.voter(new.id) not in (None, key, leaving):
            raise UsageError(
                f"node {label} is a voter with its former metadata directory",
                hint=f"Move its vote with `bdops kafka voters replace {quote(str(new.id))}`.",
            )
        changes.append(Change(joins=True, key=key, listeners=_listeners(quorum, new), label=label))
    if leaving is not None:
        listeners, label = quorum.listeners.get(leaving.id, ()), broker_label(leaving.id, names)
        changes.append(Change(joins=False, key=leaving, listeners=listeners, label=label))
    # Adding first keeps more voters, but two voters cannot share a node ID.
    if new is not None and new.id == old:
        changes.reverse()
    return [replace(c, is_swap=len(changes) > 1) for c in changes if not c.is_done(quorum.keys)]


def _joining_key(quorum: VoterSet, node_id: int, names: Mapping[int, str]) -> ReplicaKey:
    key = quorum.current(node_id)
    if key is None or not key.directory or (key in quorum.keys and quorum.why_not_in_sync(key)):
        raise Refused(
            f"refused, nothing was changed: controller {broker_label(node_id, names)} does not follow the leader",
            hint="Start it first. Only if its disk is new, format that with `--no-initial-controllers`.",
            code="KAFKA_VOTERS_JOINER",
        )
    return key


def _listeners(quorum: VoterSet, new: Joiner) -> tuple[Listener, ...]:
    """Return the listeners of a new voter: those of its former directory, or else the leader's on its own host."""
    former = quorum.listeners.get(new.id)
    if former and new.address is None:
        return former
    like = former or quorum.listeners.get(quorum.leader_id, ())
    return tuple(Listener(x.name, new.address or new.host, new.port if len(like) == 1 else x.port) for x in like)


def targets(quorum: VoterSet, changes: Sequence[Change]) -> tuple[Target, ...]:
    """Return one step for each change."""
    result = []
    for rank, (change, _, after) in enumerate(_in_turn(quorum, changes)):
        note = f"directory {change.key.directory}"
        if change.joins:
            note += " at " + ", ".join(f"{x.host}:{x.port}" for x in change.listeners)
        elif change.key.id == quorum.leader_id:
            note += "; it is the leader, so there will be an election"
        action = ADD_VOTER if change.joins else REMOVE_VOTER
        result.append(
            Target(
                name=f"{'new' if change.joins else 'old'} voter {change.label}",
                acts=(GATE, action),
                rank=rank,
                role="controller",
                note=f"{note}; then {_describe(quorum, after, {c.key for c in changes if c.joins})}",
                args=as_json(change),
            )
        )
    return tuple(result)


def undo_targets(quorum: VoterSet, changes: Sequence[Change]) -> tuple[Target, ...]:
    """Reverse the changes that took effect, or none if a removed directory cannot vote again."""
    reverse = [replace(c, joins=not c.joins) for c in reversed(changes) if c.is_done(quorum.keys)]
    for change in reverse:
        if change.joins and (why := quorum.why_not_in_sync(change.key)):
            return not_undone([f"voter {change.label}"], f"directory {change.key.directory} cannot vote again: {why}")
    return targets(quorum, reverse)


def change_obstacles(quorum: VoterSet, changes: Sequence[Change]) -> Iterator[Reason]:
    """Yield the reasons against making these changes now, in this order. A change that is made already passes."""
    joining = {change.key for change in changes if change.joins}
    for change, before, after in _in_turn(quorum, changes):
        if change.joins:
            yield from _joiner_obstacles(quorum, change, before)
        # The joiners count as in sync, because their own rule waits for that.
        spare_before, spare_after = _spare(quorum, before, joining), _spare(quorum, after, joining)
        if min(spare_before, spare_after) < 0:
            when, voters = ("before", before) if spare_before < 0 else ("after", after)
            yield _reason("KAFKA_VOTERS_MAJORITY", change, f"{when} the change, {_describe(quorum, voters, joining)}")
        elif (spare_after == 0 < spare_before or len(after) == 1) and not change.is_swap:
            harm = f"after the change, {_describe(quorum, after, joining)}: one failure would stop the quorum"
            yield replace(_reason("KAFKA_VOTERS_NO_SPARE", change, harm), acceptable=True)


def _joiner_obstacles(quorum: VoterSet, change: Change, voters: Collection[ReplicaKey]) -> Iterator[Reason]:
    former = quorum.voter(change.key.id)
    if any(key.id == change.key.id for key in voters):
        yield _reason("KAFKA_VOTERS_CHANGED", change, "another directory has become its voter; abort the job")
    elif why := quorum.why_not_in_sync(change.key):
        yield _reason("KAFKA_VOTERS_JOINER", change, why, Permission.WAIT)
    elif former is not None and quorum.follows(former):
        harm = "its former directory still follows the leader, so two servers may have this node ID"
        yield _reason("KAFKA_VOTERS_JOINER", change, harm, Permission.WAIT)


def _in_turn(
    quorum: VoterSet, changes: Sequence[Change]
) -> Iterator[tuple[Change, frozenset[ReplicaKey], frozenset[ReplicaKey]]]:
    """Yield each remaining change with the voters before and after it."""
    voters = quorum.keys
    for change in changes:
        if not change.is_done(voters):
            yield change, voters, voters ^ {change.key}
            voters ^= {change.key}


def _count_in_sync(quorum: VoterSet, voters: Collection[ReplicaKey], joining: Collection[ReplicaKey]) -> int:
    return sum((key in joining and key not in quorum.keys) or not quorum.why_not_in_sync(key) for key in voters)


def _spare(quorum: VoterSet, voters: Collection[ReplicaKey], joining: Collection[ReplicaKey]) -> int:
    return _count_in_sync(quorum, voters, joining) - majority(max(1, len(voters)))


def _describe(quorum: VoterSet, voters: Collection[ReplicaKey], joining: Collection[ReplicaKey]) -> str:
    if not voters:
        return "no voter is left"
    count = _count_in_sync(quorum, voters, joining)
    return f"{count} of {len(voters)} voters are in sync, and the quorum needs {majority(len(voters))}"


def _reason(rule: str, change: Change, harm: str, verdict: Permission = Permission.REFUSE) -> Reason:
    return Reason(rule=rule, verdict=verdict, objects=(f"controller {change.label}",), harm=harm)
