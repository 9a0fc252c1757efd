"""Plans a change of the ensemble's members, checks that it is safe, and detects when it has propagated.

A change needs a quorum of the old voters and one of the new ("Dynamic Reconfiguration"). A new server must run first,
following the leader without a vote. A removed server continues like that until it is stopped.
"""

from __future__ import annotations

import re
from collections.abc import Iterator, Mapping, Sequence
from dataclasses import dataclass, replace

from bdops.components.zk.facts import ensemble
from bdops.components.zk.facts.ensemble import short_name
from bdops.components.zk.facts.servers import LOST_PERCENT, find_server, synced_servers, why_not_in_sync, znodes_missing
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
MANUAL_CHANGE_HINT = "Change the `server.N` lines in every zoo.cfg, one voter at a time, then run `bdops zk restart`."

RULES: Mapping[str, str] = {
    "ZK_MEMBERS_UNREAD": "there is no leader, or it does not report all members and their version",
    "ZK_MEMBERS_CHANGED": "the members have changed since the plan was made",
    "ZK_MEMBERS_OFF": "`reconfigEnabled` is off",
    "ZK_MEMBERS_LOGIN": "the inventory's user may not write `/zookeeper/config`",
    "ZK_MEMBERS_UNDER_WAY": "another change of the members has not reached all servers yet",
    "ZK_MEMBERS_JOINER": "the new server does not follow the leader, or lacks its data",
    "ZK_MEMBERS_QUORUM": "the synced voters are no quorum, before or after the change",
    "ZK_MEMBERS_NO_SPARE": "the ensemble tolerates a failure now, but would not after the change",
}


@dataclass(frozen=True, slots=True, kw_only=True)
class Change:
    """The arguments of RECONFIGURE: all members before and after.

    They replace the ensemble's identity, which changes.
    """

    before: tuple[Member, ...]
    after: tuple[Member, ...]

    @property
    def joining(self) -> list[Member]:
        """New members, and those with another role."""
        return [m for m in self.after if m not in self.before]

    @property
    def leaving(self) -> list[Member]:
        return [m for m in self.before if m.id not in {stays.id for stays in self.after}]


def config_line(member: Member) -> str:
    """`server.4=10.0.0.4:2888:3888:participant;0.0.0.0:2181`."""
    return f"server.{member.id}={member.address}:{member.role}" + (f";{member.client}" if member.client else "")


def reason(rule: str, about: str, harm: str, verdict: Permission = Permission.REFUSE) -> Reason:
    """Return a reason for one of RULES."""
    return Reason(rule=rule, verdict=verdict, objects=(about,), harm=harm, acceptable=rule == "ZK_MEMBERS_NO_SPARE")


def members_of(state: ZkState) -> tuple[Member, ...]:
    """Return the leader's members. Raises Refused if they cannot be reconfigured, and StateUnknown if unknown."""
    leader = ensemble.leader(state)
    if leader is None:
        raise StateUnknown(
            "there is no leader, and changing the members needs a quorum",
            hint="Restore the quorum first. See `bdops docs ZK_QUORUM`.",
            code="ZK_MEMBERS_UNREAD",
        )
    release = re.match(r"(\d+)\.(\d+)", leader.version or "")
    why = None
    if release and (int(release[1]), int(release[2])) < (3, 5):
        why = f"a reconfiguration needs ZooKeeper 3.5, this is {leader.version}"
    elif leader.mode == "standalone":
        why = f"{short_name(leader.name)} runs in standalone mode"
    elif leader.weighted:
        why = "the ensemble has groups or weights, which have to change with the members"
    if why:
        hint = (
            "Run `zkCli.sh reconfig -file FILE` with the complete configuration."
            if leader.weighted
            else MANUAL_CHANGE_HINT
        )
        raise Refused(f"refused, nothing was changed: {why}", hint=hint, code="ZK_MEMBERS_FIXED")
    if not leader.members or not leader.observers_known or leader.config_version is None:
        why = leader.session_error or leader.words_error or leader.admin_error or "not reported"
        raise StateUnknown(
            f"could not read the members from {short_name(leader.name)}: {why}",
            hint="bdops zk config",
            code="ZK_MEMBERS_UNREAD",
        )
    return leader.members


def member_named(state: ZkState, text: str) -> Member:
    """Find a member by its ID (`3`, `server.3`) or its inventory name. Raises UsageError."""
    members, names = members_of(state), ensemble.names_by_id(state)
    for member in members:
        name = names.get(member.id, "")
        if text in (str(member.id), f"server.{member.id}") or (name and text in (name, short_name(name))):
            return member
    known = format_list((f"{m.id} ({short_name(names.get(m.id, 'not in the inventory'))})" for m in members), 9)
    raise UsageError(f"{text} is not a member of the ensemble", hint=f"The members are {known}.")


def as_member(state: ZkState, instance: Instance, address: str | None) -> Member:
    """Return the member that an instance would be. Raises ConfigError if its ID is unknown.

    An existing member on the same host keeps its addresses. The client address follows the pattern of the others.
    """
    settings, server, members = instance.settings, find_server(state, instance.name), members_of(state)
    number = server.myid if server and server.myid is not None else settings.myid
    if number is None or settings.myid not in (None, number):
        problem = "is unknown" if number is None else f"is {number}, and {settings.myid} in the inventory"
        raise ConfigError(
            f"the id of {instance.name} {problem}", hint="Correct its `myid` in the inventory.", code="ZK_MEMBERS_ID"
        )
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


def plan_change(state: ZkState, joins: Member | None, leaves: Member | None) -> Change:
    """Raise UsageError if the new server has the ID of a member at another address.

    It would adopt that member's line when it starts, and try to listen on the old address.
    """
    before = members_of(state)
    taken = next((m for m in before if joins and m.id == joins.id and m.address != joins.address), None)
    if taken:
        raise UsageError(
            f"the id {taken.id} is taken: {config_line(taken)}",
            hint=f"Give the new server another `myid`. Or stop it, run "
            f"`{command('bdops zk members remove', taken.id)}`, "
            "start it with empty data directories, and add it.",
        )
    rest = [m for m in before if m != leaves and (joins is None or m.id != joins.id)]
    return Change(before=before, after=tuple(sorted([*rest, *filter(None, [joins])], key=lambda m: m.id)))


def targets(state: ZkState, change: Change) -> tuple[Target, ...]:
    """Return one step, because ZooKeeper applies the change atomically, or none if nothing changes."""
    if change.before == change.after:
        return ()
    names, leader = ensemble.names_by_id(state), ensemble.leader(state)
    note = [f"joins: {config_line(m)}" for m in change.joining] + [f"leaves: {config_line(m)}" for m in change.leaving]
    note.append(f"then {_votes(state, change.after).describe(synced_servers(state))}")
    touched = [names[m.id] for m in (*change.joining, *change.leaving) if m.id in names]
    if leader and leader.name in touched:
        note.append(
            f"{short_name(leader.name)} is the leader, so there will be an election and all clients will reconnect"
        )
    args = {**as_json(change), TAKEN_DOWN: touched}
    return (Target(name=f"{state.cluster}/zk", acts=(GATE, RECONFIGURE), note="; ".join(note), args=args),)


def undo_targets(state: ZkState, steps: Sequence[Step]) -> tuple[Target, ...]:
    """Return the step that restores the old members, unless the change was never made."""
    for step in steps:
        if RECONFIGURE in step.acts:
            change = step_arguments(step, Change)
            if members_of(state) != change.before:
                return targets(state, Change(before=change.after, after=change.before))
    return ()


def change_obstacles(state: ZkState, change: Change) -> Iterator[Reason]:
    """Yield the reasons against making the change now. There are none if it was already made."""
    leader, up, names = ensemble.leader(state), synced_servers(state), ensemble.names_by_id(state)
    if leader is None or leader.members is None or leader.config_version is None or len(ensemble.leaders(state)) > 1:
        leading = format_list(f"{short_name(s.name)} ({s.mode})" for s in ensemble.leaders(state)) or "none"
        harm = f"exactly one leader must report its members; leaders: {leading}"
        yield reason("ZK_MEMBERS_UNREAD", "the leader", harm, Permission.WAIT)
        return
    if leader.members == change.after:
        return
    if leader.members != change.before:
        yield reason(
            "ZK_MEMBERS_CHANGED", "the members", f"they are {' '.join(map(config_line, leader.members))}; plan again"
        )
        return
    for name in sorted(_with_another_version(state, change.before)):
        harm = f"it does not have version {leader.config_version} of the members"
        yield reason("ZK_MEMBERS_UNDER_WAY", short_name(name), harm, Permission.WAIT)
    for member in change.joining:
        if why := _not_ready(state, member, leader.myid):
            yield reason("ZK_MEMBERS_JOINER", short_name(names.get(member.id, f"server.{member.id}")), why)
    old, new = _votes(state, change.before), _votes(state, change.after)
    if not old.quorum(up):
        yield reason("ZK_MEMBERS_QUORUM", "the voters now", old.describe(up))
    elif not new.quorum(up):
        yield reason("ZK_MEMBERS_QUORUM", "the new voters", new.describe(up))
    elif new.spare(up) == 0 < old.spare(up):
        yield reason("ZK_MEMBERS_NO_SPARE", "the new voters", f"{new.describe(up)}: one failure would lose the quorum")


def _not_ready(state: ZkState, member: Member, leader_id: int | None) -> str | None:
    name = ensemble.names_by_id(state).get(member.id)
    server = find_server(state, name) if name else None
    if name is None or server is None:
        return "it is not in the inventory, so bdops cannot see whether it runs"
    if name not in synced_servers(state):
        return (
            f"{why_not_in_sync(state, name)}. Start it first, with empty data directories, `myid` {member.id}, and the "
            f"lines of `bdops zk config` and `{config_line(member)}` in its configuration"
        )
    if None not in (server.leader_id, leader_id) and server.leader_id != leader_id:
        return f"it follows server {server.leader_id}, and server {leader_id} leads"
    if (percent := znodes_missing(state).get(name, 0)) >= LOST_PERCENT:
        return f"it has {percent:.0f} % fewer znodes than the others"
    return None


def _votes(state: ZkState, members: Sequence[Member]) -> Votes:
    names = ensemble.names_by_id(state)
    return Votes.equal(names.get(m.id, f"server.{m.id}") for m in members if m.role == "participant")


def _with_another_version(state: ZkState, members: Sequence[Member]) -> set[str]:
    leader, names = ensemble.leader(state), ensemble.names_by_id(state)
    serving = synced_servers(state) & {names.get(m.id) for m in members}
    wanted = (None, leader.config_version if leader else None)
    return {s.name for s in state.servers or () if s.name in serving and s.config_version not in wanted}


def change_progress(state: ZkState, change: Change, were_up: frozenset[str]) -> Progress:
    """Wait until the new members have a leader and a quorum, and all that were in sync have the new version."""
    leader, up, names = ensemble.leader(state), synced_servers(state), ensemble.names_by_id(state)
    if leader is None or leader.members is None:
        return pending("a leader")
    if {(m.id, m.role) for m in leader.members} != {(m.id, m.role) for m in change.after}:
        return pending(f"{short_name(leader.name)} to have the new members")
    for name in sorted(were_up.intersection(names.get(m.id, "") for m in change.after) - up):
        return pending(f"{short_name(name)} to be in sync: {why_not_in_sync(state, name)}")
    if late := _with_another_version(state, change.after):
        return pending(f"{format_list(sorted(map(short_name, late)))} to have version {leader.config_version}")
    votes = _votes(state, change.after)
    return DONE if votes.quorum(up) else pending(f"a quorum: {votes.describe(up)}")
