"""A change of the ensemble's members: what it is, what speaks against it, and when it has arrived. Pure.

ZooKeeper, "Dynamic Reconfiguration": a change needs a quorum of the old voters and one of the new. A server that is to
join runs first, and follows the leader without a vote. One that has left goes on like that until it is stopped.
"""

from __future__ import annotations

import re
from collections.abc import Iterator, Mapping, Sequence
from dataclasses import dataclass, replace

from bdops.components.zk.facts import ensemble
from bdops.components.zk.facts.ensemble import short
from bdops.components.zk.facts.servers import LOST_PERCENT, in_step, server_of, why_not_in_step, znodes_missing
from bdops.components.zk.facts.votes import Votes
from bdops.components.zk.state import Member, ZkState
from bdops.core.gate import Permission, Reason
from bdops.core.model import Instance
from bdops.core.plan import GATE, TAKEN_DOWN, Step, Target
from bdops.core.shell import command
from bdops.core.step_arguments import as_json, step_arguments
from bdops.core.units import format_list
from bdops.errors import ConfigError, Refused, StateUnknown, UsageError
from bdops.plugin.driver import DONE, Progress, pending

RECONFIGURE = "reconfigure"
BY_HAND = "change the `server.N` lines in the zoo.cfg of all servers, one voter at a time, then `bdops zk restart`"

RULES: Mapping[str, str] = {
    "ZK_MEMBERS_UNREAD": "no server leads, or the leader does not tell all members and their version",
    "ZK_MEMBERS_CHANGED": "the members are not those that the plan was made for",
    "ZK_MEMBERS_OFF": "the ensemble takes no reconfiguration: `reconfigEnabled` is off",
    "ZK_MEMBERS_LOGIN": "the inventory's login may not write `/zookeeper/config`",
    "ZK_MEMBERS_UNDER_WAY": "another change of the members has not arrived everywhere yet",
    "ZK_MEMBERS_JOINER": "the server that is to join does not follow the leader, or lacks its data",
    "ZK_MEMBERS_QUORUM": "the voters in step are no majority, before the change or after it",
    "ZK_MEMBERS_NO_SPARE": "one voter may fail now, and after the change none may",
}
"""Every rule of the gate before such a change, with its meaning."""


@dataclass(frozen=True, slots=True, kw_only=True)
class Change:
    """What RECONFIGURE is told: all members before and after. They stand for the ensemble's id, which they change."""

    before: tuple[Member, ...]
    after: tuple[Member, ...]

    @property
    def joining(self) -> list[Member]:
        """New members, and those with another role."""
        return [m for m in self.after if m not in self.before]

    @property
    def leaving(self) -> list[Member]:
        return [m for m in self.before if m.id not in {stays.id for stays in self.after}]


def line(member: Member) -> str:
    """`server.4=10.0.0.4:2888:3888:participant;0.0.0.0:2181`."""
    return f"server.{member.id}={member.address}:{member.role}" + (f";{member.client}" if member.client else "")


def reason(rule: str, about: str, harm: str, verdict: Permission = Permission.REFUSE) -> Reason:
    """One of RULES."""
    return Reason(rule=rule, verdict=verdict, objects=(about,), harm=harm, acceptable=rule == "ZK_MEMBERS_NO_SPARE")


def members_of(state: ZkState) -> tuple[Member, ...]:
    """As the leader has them. Raises Refused where they cannot be changed like this, StateUnknown where not told."""
    first = ensemble.leader(state)
    if first is None:
        raise StateUnknown(
            "no server leads: members can only be changed while there is a quorum",
            hint="`bdops zk check`: ZK_QUORUM names the servers to start, and the way on where they are gone for good",
            code="ZK_MEMBERS_UNREAD",
        )
    release = re.match(r"(\d+)\.(\d+)", first.version or "")
    why = None
    if release and (int(release[1]), int(release[2])) < (3, 5):
        why = f"a reconfiguration needs ZooKeeper 3.5, this is {first.version}"
    elif first.mode == "standalone":
        why = f"{short(first.name)} stands alone, and takes no members"
    elif first.weighted:
        why = "the ensemble has groups or weights, which have to change with the members"
    if why:
        hint = "`zkCli.sh reconfig -file FILE`, with all lines" if first.weighted else BY_HAND
        raise Refused(f"refused, nothing was changed: {why}", hint=hint, code="ZK_MEMBERS_FIXED")
    if not first.members or not first.observers_known or first.config_version is None:
        why = first.session_error or first.words_error or first.admin_error or "it does not tell"
        raise StateUnknown(
            f"could not read the members from {short(first.name)}: {why}",
            hint="bdops zk config",
            code="ZK_MEMBERS_UNREAD",
        )
    return first.members


def member_named(state: ZkState, text: str) -> Member:
    """By its id (`3`, `server.3`), or by its name in the inventory. Raises UsageError."""
    members, names = members_of(state), ensemble.ids(state)
    for member in members:
        name = names.get(member.id, "")
        if text in (str(member.id), f"server.{member.id}") or (name and text in (name, short(name))):
            return member
    known = format_list((f"{m.id} ({short(names.get(m.id, 'not in the inventory'))})" for m in members), 9)
    raise UsageError(f"{text} is no member of the ensemble", hint=f"the members: {known}")


def as_member(state: ZkState, instance: Instance, address: str | None) -> Member:
    """A server of the inventory as it is to be in the configuration. Raises ConfigError when its id is not known.

    One that is a member at this place already keeps its addresses. The part for clients is like that of the others.
    """
    settings, server, members = instance.settings, server_of(state, instance.name), members_of(state)
    number = server.myid if server and server.myid is not None else settings.myid
    if number is None or settings.myid not in (None, number):
        what = "is not known" if number is None else f"is {number}, and {settings.myid} in the inventory"
        raise ConfigError(f"the id of {instance.name} {what}", hint="`myid` of its zk settings", code="ZK_MEMBERS_ID")
    role = "observer" if "observer" in instance.roles else "participant"
    known = next((m for m in members if m.id == number), None)
    if known and address is None and ensemble.is_at(known, instance.host.address, instance.host.name):
        return replace(known, role=role)  # type: ignore[arg-type]
    client = None
    if like := next((m.client for m in members if m.client), None):
        listens, _, port = like.rpartition(":")
        if listens.strip("[]") not in ensemble.ANY_ADDRESS:
            listens = _in_brackets(instance.host.address)
        # With TLS the inventory has the secure port, and this is the plain one.
        client = f"{listens}:{port if settings.tls else settings.client_port}"
    peers = f"{_in_brackets(address or instance.host.address)}:{settings.peer_port}:{settings.election_port}"
    return Member(id=number, role=role, address=peers, client=client)  # type: ignore[arg-type]


def _in_brackets(host: str) -> str:
    return f"[{host}]" if ":" in host else host


def change_of(state: ZkState, joins: Member | None, leaves: Member | None) -> Change:
    """Raises UsageError where the new one has the id of a member at another address.

    Such a server takes over the ensemble's line for that id when it starts, and tries to listen at the old address.
    """
    before = members_of(state)
    taken = next((m for m in before if joins and m.id == joins.id and m.address != joins.address), None)
    if taken:
        raise UsageError(
            f"the id {taken.id} is taken: {line(taken)}",
            hint=f"give the new server another `myid`. Or stop it, "
            f"`{command('bdops zk members remove', taken.id)}`, start it again with empty data folders, and add it",
        )
    rest = [m for m in before if m != leaves and (joins is None or m.id != joins.id)]
    return Change(before=before, after=tuple(sorted([*rest, *filter(None, [joins])], key=lambda m: m.id)))


def targets(state: ZkState, change: Change) -> tuple[Target, ...]:
    """One step, as ZooKeeper makes the whole change at once; none when nothing changes."""
    if change.before == change.after:
        return ()
    names, first = ensemble.ids(state), ensemble.leader(state)
    note = [f"joins: {line(m)}" for m in change.joining] + [f"leaves: {line(m)}" for m in change.leaving]
    note.append(f"then {_votes(state, change.after).describe(in_step(state))}")
    touched = [names[m.id] for m in (*change.joining, *change.leaving) if m.id in names]
    if first and first.name in touched:
        note.append(f"{short(first.name)} leads: another one takes over, and all clients connect anew")
    args = {**as_json(change), TAKEN_DOWN: touched}
    return (Target(name=f"{state.cluster}/zk", acts=(GATE, RECONFIGURE), note="; ".join(note), args=args),)


def way_back(state: ZkState, steps: Sequence[Step]) -> tuple[Target, ...]:
    """The members as they were, unless the change was never made."""
    for step in steps:
        if RECONFIGURE in step.acts:
            change = step_arguments(step, Change)
            if members_of(state) != change.before:
                return targets(state, Change(before=change.after, after=change.before))
    return ()


def against(state: ZkState, change: Change) -> Iterator[Reason]:
    """Why the change must not be made now. Nothing speaks against one that was made already."""
    first, up, names = ensemble.leader(state), in_step(state), ensemble.ids(state)
    if first is None or first.members is None or first.config_version is None or len(ensemble.leaders(state)) > 1:
        leading = format_list(f"{short(s.name)} ({s.mode})" for s in ensemble.leaders(state)) or "none"
        harm = f"exactly one has to lead and to tell its members; leading: {leading}"
        yield reason("ZK_MEMBERS_UNREAD", "the leader", harm, Permission.WAIT)
        return
    if first.members == change.after:
        return
    if first.members != change.before:
        yield reason("ZK_MEMBERS_CHANGED", "the members", f"they are {' '.join(map(line, first.members))}; plan anew")
        return
    for name in sorted(_with_another_version(state, change.before)):
        harm = f"it does not have version {first.config_version} of the members"
        yield reason("ZK_MEMBERS_UNDER_WAY", short(name), harm, Permission.WAIT)
    for member in change.joining:
        if why := _not_ready(state, member, first.myid):
            yield reason("ZK_MEMBERS_JOINER", short(names.get(member.id, f"server.{member.id}")), why)
    old, new = _votes(state, change.before), _votes(state, change.after)
    if not old.quorum(up):
        yield reason("ZK_MEMBERS_QUORUM", "the voters now", old.describe(up))
    elif not new.quorum(up):
        yield reason("ZK_MEMBERS_QUORUM", "the voters after it", new.describe(up))
    elif new.spare(up) == 0 < old.spare(up):
        yield reason("ZK_MEMBERS_NO_SPARE", "the voters after it", f"{new.describe(up)}: one failure stops all")


def _not_ready(state: ZkState, member: Member, leader_id: int | None) -> str | None:
    name = ensemble.ids(state).get(member.id)
    server = server_of(state, name) if name else None
    if name is None or server is None:
        return "it is not in the inventory, so bdops cannot see whether it runs"
    if name not in in_step(state):
        return (
            f"{why_not_in_step(state, name)}. Start it first, with empty data folders, `myid` {member.id}, and the "
            f"lines of `bdops zk config` and `{line(member)}` in its configuration"
        )
    if None not in (server.leader_id, leader_id) and server.leader_id != leader_id:
        return f"it follows server {server.leader_id}, and server {leader_id} leads"
    if (percent := znodes_missing(state).get(name, 0)) >= LOST_PERCENT:
        return f"it has {percent:.0f} % fewer znodes than the others"
    return None


def _votes(state: ZkState, members: Sequence[Member]) -> Votes:
    names = ensemble.ids(state)
    return Votes.equal(names.get(m.id, f"server.{m.id}") for m in members if m.role == "participant")


def _with_another_version(state: ZkState, members: Sequence[Member]) -> set[str]:
    first, names = ensemble.leader(state), ensemble.ids(state)
    serving = in_step(state) & {names.get(m.id) for m in members}
    wanted = (None, first.config_version if first else None)
    return {s.name for s in state.servers or () if s.name in serving and s.config_version not in wanted}


def arrived(state: ZkState, change: Change, were_up: frozenset[str]) -> Progress:
    """Whether the new members have a leader and a quorum, and those that were in step are so with this version."""
    first, up, names = ensemble.leader(state), in_step(state), ensemble.ids(state)
    if first is None or first.members is None:
        return pending("a leader")
    if {(m.id, m.role) for m in first.members} != {(m.id, m.role) for m in change.after}:
        return pending(f"{short(first.name)} to have the new members")
    for name in sorted(were_up.intersection(names.get(m.id, "") for m in change.after) - up):
        return pending(f"{short(name)} to be in step: {why_not_in_step(state, name)}")
    if late := _with_another_version(state, change.after):
        return pending(f"{format_list(sorted(map(short, late)))} to have version {first.config_version}")
    votes = _votes(state, change.after)
    return DONE if votes.quorum(up) else pending(f"a quorum: {votes.describe(up)}")
