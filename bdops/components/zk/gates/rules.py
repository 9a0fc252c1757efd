"""What may be stopped in an ensemble now. Pure: a state in, facts for `core.gate.judge` out.

Rules of the ZooKeeper Administrator's Guide ("Rolling restart", "Dynamic Reconfiguration"), and:

- A process that is not there costs nothing when it is stopped; every rule is about the others.
- A server that is known to be down, joining or too far behind does not count towards the quorum. One of which that
  is not known neither, and it may be the vote that holds it: nothing else is stopped then, unless the risk is accepted.
- The majority is one of the *configured* voters, by the ensemble's own configuration.
"""

from __future__ import annotations

from collections.abc import Iterator, Mapping
from typing import Any

from bdops.components.zk.checks.diagnosis import apart
from bdops.components.zk.facts import ensemble
from bdops.components.zk.facts.ensemble import short
from bdops.components.zk.facts.servers import LOST_PERCENT, Standing, not_called, other_trees, shut_out, znodes_missing
from bdops.components.zk.gates.budgets import Asked, latency, observers, quorum
from bdops.components.zk.state import Member, Server, ZkState
from bdops.core.gate import GateFacts, Obstacle, Permission
from bdops.core.units import format_size, plural

READS_ANEW = frozenset({*(f"3.4.{n}" for n in range(10)), *(f"3.5.{n}" for n in range(3))})
"""Releases in which every server reads its data from disk again after an election (ZOOKEEPER-2678)."""
LONG_ELECTION_BYTES = 1 << 30
"""So much data takes most of a minute to be read."""
LOG_BYTES = 64 << 20
"""`preAllocSize`: so much of its log a server takes at once."""

RULES: Mapping[str, str] = {
    "ZK_STATE_UNREAD": "no server was read: nothing is known of the ensemble",
    "ZK_UNREAD": "a server of the inventory is silent, or does not tell enough: it may hold the quorum, or not",
    "ZK_STRANGER": "a member of the ensemble's configuration is not in the inventory: it was not read",
    "ZK_WEIGHTED": "the configuration has groups or weights and does not tell which: what a quorum is, is not known",
    "ZK_CONFIG_UNREAD": "a server does not tell its configuration, or the version of it (the word `conf`)",
    "ZK_CONFIG_DIFFERS": "a server has another membership than the leader",
    "ZK_CONFIG_VERSION": "a server has another version of the same membership: a reconfiguration is under way",
    "ZK_LEADER": "not exactly one server leads, or not all followers follow it",
    "ZK_LEADER_UNTOLD": "the leader does not tell `synced_followers` or `pending_syncs`: missing is not zero",
    "ZK_SYNCED_FOLLOWERS": "the leader counts fewer followers in step than are seen to be, or more than can be",
    "ZK_PENDING_SYNCS": "sync requests wait at the leader",
    "ZK_RECOVERING": "the server itself looks for a leader, or synchronises with it: it is not disturbed",
    "ZK_LAGGING": "the server itself has more transactions to catch up with than `restart.max_behind`",
    "ZK_DATA_DIFFERS": "a server in step has lost data, or has other data than most, and may lead next",
    "ZK_ELECTION_PORT": "too few of the others can be called at their election port, or they would call it back at "
    "`0.0.0.0`: one that is stopped does not join again",
    "ZK_LATENCY": "the quorum would need a server that is very slow, and does not need it now: all writes would wait "
    "for it; or all are very slow already, and would get the clients of one that stops",
    "ZK_DATA_DISK": "the disk of its data has no room for a snapshot and a new log: it would not start again",
    "ZK_DATA_SIZE": "the leader has much data, which its release reads anew before another one leads: minutes without "
    "service",
    "ZK_QUORUM": "too few voters in step would be left",
    "ZK_NO_SPARE": "all voters are in step, and this one alone holds the quorum (one or two voters, weights): its stop "
    "is an outage, by design",
    "ZK_OBSERVERS": "not all observers at once: clients that know no other servers would have none",
}
"""Every rule that a gate before a stop can name, for the docs."""


def gate_facts(state: ZkState, baseline: Mapping[str, Any] | None = None) -> GateFacts:
    """What forbids stopping whom. `baseline` is of no use here: an old wound is counted like a new one."""
    ask = Asked(state)
    if not state.servers:
        harm = "no server was read: " + ("; ".join(f"{k}: {v}" for k, v in list(state.unread.items())[:3]) or "no data")
        unread = Obstacle(rule="ZK_STATE_UNREAD", object=state.cluster, harm=harm, verdict=Permission.UNKNOWN)
        return GateFacts(names=ask.names, obstacles=(unread,))
    return GateFacts(
        names=ask.names,
        budgets=(*quorum(ask), *latency(ask), *observers(ask)),
        obstacles=(
            *_unread(ask),
            *_membership(ask),
            *_leader(ask),
            *_leaders_counts(ask),
            *_own(ask),
            *_data(ask),
            *_back(ask),
            *_full_disk(ask),
            *_long_election(ask),
        ),
    )


def _unread(ask: Asked) -> Iterator[Obstacle]:
    for name in sorted(ask.those(Standing.UNKNOWN)):
        yield from ask.obstacle(
            "ZK_UNREAD",
            short(name),
            f"whether it is in step is not known: {ask.why(name)}; accepted, it counts as down",
            Permission.UNKNOWN,
            but=frozenset({name}),
            acceptable=True,
            about=name,
        )
    for name in sorted(ask.voters - ask.names):
        harm = "in the ensemble's configuration, not in the inventory: it was not read; accepted, it counts as down"
        yield from ask.obstacle("ZK_STRANGER", name, harm, Permission.UNKNOWN, acceptable=True)


def _membership(ask: Asked) -> Iterator[Obstacle]:
    copy = ensemble.reference(ask.state)
    told = [s for s in ask.state.servers or () if s.serving and s.mode != "standalone"]
    for server in told:
        name = short(server.name)
        own = frozenset({server.name})
        if server.weighted and any(m.weight is None for m in server.members or () if m.role == "participant"):
            harm = "its configuration has groups or weights, not told which; accepted, each voter counts as one"
            yield from ask.obstacle("ZK_WEIGHTED", name, harm, Permission.UNKNOWN, acceptable=True)
        if server.members is None or copy is None or copy.members is None:
            why = server.session_error or server.words_error or server.admin_error or "it is missing from the state"
            harm = f"its configuration was not read: {why}; accepted, the voters of the inventory count"
            harm += ", and it may know more" if server.changed_file else ""
            yield from ask.obstacle("ZK_CONFIG_UNREAD", name, harm, Permission.UNKNOWN, acceptable=True)
        elif not ensemble.same_voters(server, copy):
            harm = f"its voters are {_listed(server.members)}, where {short(copy.name)} has {_listed(copy.members)}"
            # A restart is what makes it take over a corrected file, so that it is not in its own way.
            own |= ensemble.may_take_over(ask.state, server, copy)
            yield from ask.obstacle("ZK_CONFIG_DIFFERS", name, harm, Permission.REFUSE, but=own, acceptable=True)
        elif server.config_version is None or server.weighted is None:
            why = server.session_error or server.words_error or "the word conf was not asked"
            harm = f"the version of its configuration was not read: {why}"
            yield from ask.obstacle("ZK_CONFIG_UNREAD", name, harm, Permission.UNKNOWN, acceptable=True)
        elif copy.config_version is not None and server.config_version != copy.config_version:
            harm = f"configuration version {server.config_version}, {short(copy.name)} has {copy.config_version}"
            yield from ask.obstacle("ZK_CONFIG_VERSION", name, harm, Permission.WAIT, but=own, acceptable=True)


def _listed(members: tuple[Member, ...]) -> str:
    return " ".join(f"{m.id}={m.address}" for m in members if m.role == "participant")


def _leader(ask: Asked) -> Iterator[Obstacle]:
    leaders = ensemble.leaders(ask.state)
    if not leaders:
        silent = ask.those(Standing.UNKNOWN) | ensemble.may_lead_unseen(ask.state)
        harm = "no server leads: an election, or too few voters"
        if silent:
            harm = f"no server that was read leads; {', '.join(sorted(map(short, silent)))} may"
        verdict = Permission.UNKNOWN if silent else Permission.WAIT
        if ask.nothing_served:
            harm += ". Does it last, and do the logs tell nothing? Then accept this, and restart one after the other"
        yield from ask.obstacle("ZK_LEADER", "the leader", harm, verdict, acceptable=ask.nothing_served)
    elif len(leaders) > 1:
        named = ", ".join(f"{short(s.name)} ({s.mode}, zxid {s.zxid or 'unknown'})" for s in leaders)
        alone = any(s.mode == "standalone" for s in leaders)
        verdict = Permission.REFUSE if alone or apart(ask.state) else Permission.WAIT
        yield from ask.obstacle("ZK_LEADER", "the leader", f"{len(leaders)} servers lead: {named}", verdict)
    else:
        first = leaders[0]
        for server in ask.state.servers or ():
            if server.serving and None not in (server.leader_id, first.myid) and server.leader_id != first.myid:
                harm = f"it follows server {server.leader_id}, and {short(first.name)} (server {first.myid}) leads"
                yield from ask.obstacle("ZK_LEADER", short(server.name), harm, Permission.WAIT)


def _leaders_counts(ask: Asked) -> Iterator[Obstacle]:
    first = ensemble.leader(ask.state)
    if first is None or first.mode != "leader":
        return
    name = short(first.name)
    missing = [k for k in ("synced_followers", "pending_syncs") if getattr(first, k) is None]
    if missing and not _proved_by_sessions(ask, first):
        why = first.admin_error or first.words_error or "the keys are missing from what it tells"
        if first.apart:
            why = "it serves no clients (leaderServes=no)"
        harm = f"the leader does not tell {' and '.join(missing)}: {why}"
        yield from ask.obstacle("ZK_LEADER_UNTOLD", name, harm, Permission.UNKNOWN, acceptable=True)
    synced = ensemble.synced_voters(ask.state)
    seen = len(ask.voters & ask.those(Standing.IN_STEP)) - 1
    if synced is not None and synced < seen:
        harm = f"the leader counts {plural(synced, 'follower')} in step, where {seen} seem to be"
        yield from ask.obstacle("ZK_SYNCED_FOLLOWERS", name, harm, Permission.WAIT, acceptable=True)
    refusing = ask.voters & ask.those(Standing.DOWN)
    most = len(ask.voters - refusing) - 1
    if refusing and synced is not None and synced > most:
        # A wrong client port in the inventory looks like a dead process.
        listed = ", ".join(sorted(map(short, refusing)))
        yield Obstacle(
            rule="ZK_SYNCED_FOLLOWERS",
            object=name,
            harm=f"the leader counts {plural(synced, 'follower')} in step, and at most {most} can be "
            f"besides {listed}, where nothing listens on the client port",
            verdict=Permission.UNKNOWN,
            instances=refusing,
            acceptable=True,
        )
    if first.pending_syncs:
        harm = f"{plural(first.pending_syncs, 'sync')} pending at the leader"
        yield from ask.obstacle("ZK_PENDING_SYNCS", name, harm, Permission.WAIT, acceptable=True)


def _proved_by_sessions(ask: Asked, first: Server) -> bool:
    """Whether all that seem in step took a session, where the leader is configured to tell no counts.

    A session is a write: the server has passed it on, and has seen its quorum commit it.
    """
    up = ask.those(Standing.IN_STEP)
    return ensemble.tells_little(first) and all(
        s.session for s in ask.state.servers or () if s.name in up and not s.apart
    )


def _own(ask: Asked) -> Iterator[Obstacle]:
    """What speaks against stopping a server because of the server itself."""
    for name in sorted(ask.those(Standing.JOINING, Standing.BEHIND)):
        joining = ask.standing[name] is Standing.JOINING
        yield Obstacle(
            rule="ZK_RECOVERING" if joining else "ZK_LAGGING",
            object=short(name),
            harm=ask.why(name) + ("" if joining else f", at most {ask.state.max_behind} are allowed"),
            verdict=Permission.WAIT,
            instances=frozenset({name}),
            acceptable=True,
            about=name,
        )


def _data(ask: Asked) -> Iterator[Obstacle]:
    """A server that has lost data is no stand-in for one that has it; it may go itself."""
    missing = znodes_missing(ask.state)
    for name, share in sorted(missing.items()):
        if share >= LOST_PERCENT:
            harm = (
                f"it is in step, and has {share:.0f} % fewer znodes than another: it has lost data, and may lead next"
            )
            own = frozenset({name})
            yield from ask.obstacle("ZK_DATA_DIFFERS", short(name), harm, Permission.REFUSE, but=own, acceptable=True)
    first = ensemble.leader(ask.state)
    for name, why in other_trees(ask.state).items():
        # Little is missing, so that it matters only who leads: all others copy from that one.
        if first and first.name != name and missing.get(name, 0) < LOST_PERCENT:
            yield Obstacle(
                rule="ZK_DATA_DIFFERS",
                object=short(name),
                harm=f"its data is not that of the others ({why}), and it may lead next",
                verdict=Permission.REFUSE,
                instances=frozenset({first.name}),
                acceptable=True,
            )


def _back(ask: Asked) -> Iterator[Obstacle]:
    """Whoever starts asks the others who leads, and needs a quorum of answers."""
    votes, silent = ask.votes, not_called(ask.state)
    up = ask.those(Standing.IN_STEP)
    for server in ask.state.servers or ():
        if server.name in up and (why := shut_out(ask.state, server)):
            yield Obstacle(
                rule="ZK_ELECTION_PORT",
                object=short(server.name),
                harm=f"it {why}it would not join again. Accept this once its zoo.cfg has its real address",
                verdict=Permission.REFUSE,
                instances=frozenset({server.name}),
                acceptable=True,
            )
    if votes is None or not silent:
        return
    for name in sorted(up):
        others = up - {name}
        if votes.quorum(others) and not votes.quorum(others - silent.keys()):
            named = ", ".join(short(n) for n in sorted(others & silent.keys()))
            yield Obstacle(
                rule="ZK_ELECTION_PORT",
                object=named,
                harm=f"nobody can call {named} at the election port: {short(name)} would not join again",
                verdict=Permission.REFUSE,
                instances=frozenset({name}),
                acceptable=True,
            )


def _full_disk(ask: Asked) -> Iterator[Obstacle]:
    """A server that starts writes a snapshot, and makes room for the next transactions, before it serves."""
    up, sizes = ask.alive, {s.name: s.data_size_bytes or 0 for s in ask.state.servers or ()}
    for files in ask.state.files or ():
        for folder in files.folders if files.name in up else ():
            # The first is dataDir, for the snapshots; with a dataLogDir the logs alone are in that.
            needed = LOG_BYTES + (sizes.get(files.name, 0) if folder is files.folders[0] else 0)
            if folder.available_bytes is not None and folder.available_bytes < needed:
                yield Obstacle(
                    rule="ZK_DATA_DISK",
                    object=f"{short(files.name)}:{folder.path}",
                    harm=f"{format_size(folder.available_bytes)} are left on its disk: it would not start again. Make "
                    "room while it runs: `bdops zk check` says how",
                    verdict=Permission.REFUSE,
                    instances=frozenset({files.name}),
                    acceptable=True,
                )


def _long_election(ask: Asked) -> Iterator[Obstacle]:
    """A follower may go: nobody else stops for it."""
    first = ensemble.leader(ask.state)
    size = first.data_size_bytes if first and first.mode == "leader" and first.version in READS_ANEW else None
    if first and size and size >= LONG_ELECTION_BYTES:
        yield Obstacle(
            rule="ZK_DATA_SIZE",
            object=short(first.name),
            harm=f"it leads, and ZooKeeper {first.version} reads all data anew before another one does: "
            f"{format_size(size)}, minutes without service. Accept this at a quiet time, or to upgrade",
            verdict=Permission.REFUSE,
            instances=frozenset({first.name}),
            acceptable=True,
        )
