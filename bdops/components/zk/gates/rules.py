"""The safety checks for stopping ZooKeeper servers.

They follow the Administrator's Guide ("Rolling restart", "Dynamic Reconfiguration"), and these principles:

- Stopping a server that has no process costs nothing.
- A server that is down, joining or too far behind does not count towards the quorum.
- A server of unknown status may hold the quorum, so no other server stops unless that risk is accepted.
- The quorum is a majority of the voters in the ensemble's own configuration.
"""

from __future__ import annotations

from collections.abc import Iterator, Mapping
from typing import Any

from bdops.components.zk.checks.diagnosis import diagnose_split
from bdops.components.zk.facts import ensemble
from bdops.components.zk.facts.ensemble import short_name
from bdops.components.zk.facts.servers import (
    LOST_PERCENT,
    SyncStatus,
    diverged_trees,
    election_port_faults,
    wildcard_address_fault,
    znodes_missing,
)
from bdops.components.zk.gates.budgets import EnsembleView, latency_budgets, observer_budgets, quorum_budgets
from bdops.components.zk.state import Server, ZkState
from bdops.core.gate import GateFacts, Obstacle, Permission
from bdops.core.units import format_size, plural

RELOADING_VERSIONS = frozenset({*(f"3.4.{n}" for n in range(10)), *(f"3.5.{n}" for n in range(3))})
"""The releases in which every server reloads its data from disk after an election (ZOOKEEPER-2678)."""
LONG_ELECTION_BYTES = 1 << 30
"""Loading this much data takes most of a minute."""
LOG_BYTES = 64 << 20
"""The default `preAllocSize`, which a server allocates at once for its transaction log."""

RULES: Mapping[str, str] = {
    "ZK_STATE_UNREAD": "no server could be queried",
    "ZK_UNREAD": "a server does not respond or reports too little, and may be needed for the quorum",
    "ZK_STRANGER": "a member of the ensemble is not in the inventory, so it was not queried",
    "ZK_WEIGHTED": "the configuration has groups or weights that are not reported, so the quorum is unknown",
    "ZK_CONFIG_UNREAD": "a server does not report its configuration or its version (the `conf` command)",
    "ZK_CONFIG_DIFFERS": "a server has other members than the leader",
    "ZK_CONFIG_VERSION": "a server has another version of the same members, so a reconfiguration is in progress",
    "ZK_LEADER": "there is not exactly one leader, or not all followers follow it",
    "ZK_LEADER_UNTOLD": "the leader does not report `synced_followers` or `pending_syncs`",
    "ZK_SYNCED_FOLLOWERS": "the leader counts fewer synced followers than bdops sees, or more than are running",
    "ZK_PENDING_SYNCS": "sync requests are pending on the leader",
    "ZK_RECOVERING": "the server is looking for a leader or syncing with it, and should not be interrupted",
    "ZK_LAGGING": "the server is more than `restart.max_behind` transactions behind",
    "ZK_DATA_DIFFERS": "a synced server has lost data or has diverged, and may become the leader",
    "ZK_ELECTION_PORT": "the server could not rejoin, because of closed election ports or its wildcard address",
    "ZK_LATENCY": "the quorum would depend on a very slow server, or all servers are already overloaded",
    "ZK_DATA_DISK": "its disk has no space for a snapshot and a new log, so it would not start again",
    "ZK_DATA_SIZE": "this release reloads its large data set during the election, which causes minutes of outage",
    "ZK_QUORUM": "too few synced voters would be left",
    "ZK_NO_SPARE": "all voters are in sync, but the quorum needs this one (one or two voters, or weights)",
    "ZK_OBSERVERS": "all observers would be down, so clients that use only observers would have no server",
}


def gate_facts(state: ZkState, baseline: Mapping[str, Any] | None = None) -> GateFacts:
    """Return what blocks each server. `baseline` is ignored, because an old problem counts like a new one."""
    view = EnsembleView(state)
    if not state.servers:
        harm = "no server could be queried: " + (
            "; ".join(f"{k}: {v}" for k, v in list(state.unread.items())[:3]) or "no data"
        )
        unread = Obstacle(rule="ZK_STATE_UNREAD", object=state.cluster, harm=harm, verdict=Permission.UNKNOWN)
        return GateFacts(names=view.names, obstacles=(unread,))
    return GateFacts(
        names=view.names,
        budgets=(*quorum_budgets(view), *latency_budgets(view), *observer_budgets(view)),
        obstacles=(
            *_unread(view),
            *_membership(view),
            *_leader(view),
            *_leader_counts(view),
            *_recovering(view),
            *_diverged_data(view),
            *_cannot_rejoin(view),
            *_full_disk(view),
            *_long_election(view),
        ),
    )


def _unread(view: EnsembleView) -> Iterator[Obstacle]:
    for name in sorted(view.with_status(SyncStatus.UNKNOWN)):
        yield from view.obstacle(
            "ZK_UNREAD",
            short_name(name),
            f"its status is unknown: {view.why(name)}; if accepted, it counts as down",
            Permission.UNKNOWN,
            but=frozenset({name}),
            acceptable=True,
            about=name,
        )
    for name in sorted(view.voters - view.names):
        harm = "a member that is not in the inventory, so it was not queried; if accepted, it counts as down"
        yield from view.obstacle("ZK_STRANGER", name, harm, Permission.UNKNOWN, acceptable=True)


def _membership(view: EnsembleView) -> Iterator[Obstacle]:
    for server in view.state.servers or ():
        if not server.serving or server.mode == "standalone":
            continue
        if server.weighted and any(m.weight is None for m in server.members or () if m.role == "participant"):
            harm = "its groups or weights are not reported; if accepted, each voter counts as one"
            yield from view.obstacle("ZK_WEIGHTED", short_name(server.name), harm, Permission.UNKNOWN, acceptable=True)
        yield from _configuration(view, server)


def _configuration(view: EnsembleView, server: Server) -> Iterator[Obstacle]:
    source, name, own = ensemble.config_source(view.state), short_name(server.name), frozenset({server.name})
    error = server.session_error or server.words_error
    if server.members is None or source is None or source.members is None:
        why = error or server.admin_error or "it is missing from the state"
        harm = f"its configuration is unknown: {why}; if accepted, the inventory's voters count"
        harm += ", but it may know more" if server.changed_file else ""
        yield from view.obstacle("ZK_CONFIG_UNREAD", name, harm, Permission.UNKNOWN, acceptable=True)
    elif not ensemble.same_voters(server, source):
        voters, expected = ensemble.describe_members(server.members), ensemble.describe_members(source.members)
        harm = f"its voters are {voters}, but {short_name(source.name)} has {expected}"
        # A server needs a restart to load a corrected file, so it does not block itself.
        own |= ensemble.restartable_with_new_voters(view.state, server, source)
        yield from view.obstacle("ZK_CONFIG_DIFFERS", name, harm, Permission.REFUSE, but=own, acceptable=True)
    elif server.config_version is None or server.weighted is None:
        harm = f"the version of its configuration is unknown: {error or 'the conf command was not sent'}"
        yield from view.obstacle("ZK_CONFIG_UNREAD", name, harm, Permission.UNKNOWN, acceptable=True)
    elif source.config_version is not None and server.config_version != source.config_version:
        harm = (
            f"configuration version {server.config_version}, but {short_name(source.name)} has {source.config_version}"
        )
        yield from view.obstacle("ZK_CONFIG_VERSION", name, harm, Permission.WAIT, but=own, acceptable=True)


def _leader(view: EnsembleView) -> Iterator[Obstacle]:
    leaders = ensemble.leaders(view.state)
    if not leaders:
        unreachable = view.with_status(SyncStatus.UNKNOWN) | ensemble.possible_unread_leaders(view.state)
        harm = "there is no leader: an election is running, or too few voters are up"
        if unreachable:
            harm = f"no responding server leads; the leader may be {' or '.join(sorted(map(short_name, unreachable)))}"
        verdict = Permission.UNKNOWN if unreachable else Permission.WAIT
        if view.nothing_served:
            harm += ". If that lasts and the logs show no cause, accept the risk and restart the servers one at a time"
        yield from view.obstacle("ZK_LEADER", "the leader", harm, verdict, acceptable=view.nothing_served)
    elif len(leaders) > 1:
        named = ", ".join(f"{short_name(s.name)} ({s.mode}, zxid {s.zxid or 'unknown'})" for s in leaders)
        alone = any(s.mode == "standalone" for s in leaders)
        verdict = Permission.REFUSE if alone or diagnose_split(view.state) else Permission.WAIT
        yield from view.obstacle("ZK_LEADER", "the leader", f"{len(leaders)} servers lead: {named}", verdict)
    else:
        leader = leaders[0]
        for server in view.state.servers or ():
            if server.serving and None not in (server.leader_id, leader.myid) and server.leader_id != leader.myid:
                harm = (
                    f"it follows server {server.leader_id}, and {short_name(leader.name)} (server {leader.myid}) leads"
                )
                yield from view.obstacle("ZK_LEADER", short_name(server.name), harm, Permission.WAIT)


def _leader_counts(view: EnsembleView) -> Iterator[Obstacle]:
    leader = ensemble.leader(view.state)
    if leader is None or leader.mode != "leader":
        return
    name = short_name(leader.name)
    missing = [k for k in ("synced_followers", "pending_syncs") if getattr(leader, k) is None]
    if missing and not _verified_by_sessions(view, leader):
        why = leader.admin_error or leader.words_error or "its response lacks these keys"
        if leader.apart:
            why = "it serves no clients (leaderServes=no)"
        harm = f"the leader does not report {' and '.join(missing)}: {why}"
        yield from view.obstacle("ZK_LEADER_UNTOLD", name, harm, Permission.UNKNOWN, acceptable=True)
    synced = ensemble.synced_voters(view.state)
    seen = len(view.voters & view.with_status(SyncStatus.IN_SYNC)) - 1
    if synced is not None and synced < seen:
        harm = f"the leader counts {plural(synced, 'follower')} in sync, but bdops sees {seen}"
        yield from view.obstacle("ZK_SYNCED_FOLLOWERS", name, harm, Permission.WAIT, acceptable=True)
    refusing = view.voters & view.with_status(SyncStatus.DOWN)
    most = len(view.voters - refusing) - 1
    if refusing and synced is not None and synced > most:
        # A wrong client port in the inventory looks like a dead process.
        listed = ", ".join(sorted(map(short_name, refusing)))
        yield Obstacle(
            rule="ZK_SYNCED_FOLLOWERS",
            object=name,
            harm=f"the leader counts {plural(synced, 'follower')} in sync, but at most {most} can be "
            f"besides {listed}, where nothing listens on the client port",
            verdict=Permission.UNKNOWN,
            instances=refusing,
            acceptable=True,
        )
    if leader.pending_syncs:
        harm = f"{plural(leader.pending_syncs, 'sync')} pending at the leader"
        yield from view.obstacle("ZK_PENDING_SYNCS", name, harm, Permission.WAIT, acceptable=True)


def _verified_by_sessions(view: EnsembleView, leader: Server) -> bool:
    """Return whether all synced servers opened a session, if the leader is configured to report no counts.

    Opening a session is a write, so the server has forwarded it and seen the quorum commit it.
    """
    up = view.with_status(SyncStatus.IN_SYNC)
    return ensemble.reports_only_srvr(leader) and all(
        s.session for s in view.state.servers or () if s.name in up and not s.apart
    )


def _recovering(view: EnsembleView) -> Iterator[Obstacle]:
    """Block a server that is itself recovering or lagging."""
    for name in sorted(view.with_status(SyncStatus.JOINING, SyncStatus.BEHIND)):
        joining = view.statuses[name] is SyncStatus.JOINING
        yield Obstacle(
            rule="ZK_RECOVERING" if joining else "ZK_LAGGING",
            object=short_name(name),
            harm=view.why(name) + ("" if joining else f", at most {view.state.max_behind} are allowed"),
            verdict=Permission.WAIT,
            instances=frozenset({name}),
            acceptable=True,
            about=name,
        )


def _diverged_data(view: EnsembleView) -> Iterator[Obstacle]:
    """A server that has lost data cannot replace one that has it. It may be stopped itself."""
    missing = znodes_missing(view.state)
    for name, share in sorted(missing.items()):
        if share >= LOST_PERCENT:
            harm = (
                f"it is in sync, but has {share:.0f} % fewer znodes than another: it has lost data, and may lead next"
            )
            own = frozenset({name})
            yield from view.obstacle(
                "ZK_DATA_DIFFERS", short_name(name), harm, Permission.REFUSE, but=own, acceptable=True
            )
    leader = ensemble.leader(view.state)
    for name, why in diverged_trees(view.state).items():
        # Little is missing, so it matters only if this server becomes the leader, which the others copy.
        if leader and leader.name != name and missing.get(name, 0) < LOST_PERCENT:
            yield Obstacle(
                rule="ZK_DATA_DIFFERS",
                object=short_name(name),
                harm=f"its data has diverged ({why}), and it may lead next",
                verdict=Permission.REFUSE,
                instances=frozenset({leader.name}),
                acceptable=True,
            )


def _cannot_rejoin(view: EnsembleView) -> Iterator[Obstacle]:
    """A starting server needs a quorum of responses on the election port to find the leader."""
    votes, unreachable = view.votes, election_port_faults(view.state)
    up = view.with_status(SyncStatus.IN_SYNC)
    for server in view.state.servers or ():
        if server.name in up and (why := wildcard_address_fault(view.state, server)):
            yield Obstacle(
                rule="ZK_ELECTION_PORT",
                object=short_name(server.name),
                harm=f"it {why}. Accept the risk once its zoo.cfg has its real address",
                verdict=Permission.REFUSE,
                instances=frozenset({server.name}),
                acceptable=True,
            )
    if votes is None or not unreachable:
        return
    for name in sorted(up):
        others = up - {name}
        if votes.quorum(others) and not votes.quorum(others - unreachable.keys()):
            named = ", ".join(short_name(n) for n in sorted(others & unreachable.keys()))
            yield Obstacle(
                rule="ZK_ELECTION_PORT",
                object=named,
                harm=f"the election port of {named} is unreachable, so {short_name(name)} could not rejoin",
                verdict=Permission.REFUSE,
                instances=frozenset({name}),
                acceptable=True,
            )


def _full_disk(view: EnsembleView) -> Iterator[Obstacle]:
    """A starting server writes a snapshot and preallocates its log before it serves."""
    up, sizes = view.alive, {s.name: s.data_size_bytes or 0 for s in view.state.servers or ()}
    for files in view.state.files or ():
        for directory in files.folders if files.name in up else ():
            # The first directory is dataDir, which holds the snapshots.
            needed = LOG_BYTES + (sizes.get(files.name, 0) if directory is files.folders[0] else 0)
            if directory.available_bytes is not None and directory.available_bytes < needed:
                yield Obstacle(
                    rule="ZK_DATA_DISK",
                    object=f"{short_name(files.name)}:{directory.path}",
                    harm=f"only {format_size(directory.available_bytes)} are free on its disk, so it would not "
                    f"start again; "
                    "free space first (see `bdops docs ZK_DATA_DISK`)",
                    verdict=Permission.REFUSE,
                    instances=frozenset({files.name}),
                    acceptable=True,
                )


def _long_election(view: EnsembleView) -> Iterator[Obstacle]:
    """Only the leader is blocked, because stopping a follower causes no election."""
    leader = ensemble.leader(view.state)
    size = (
        leader.data_size_bytes if leader and leader.mode == "leader" and leader.version in RELOADING_VERSIONS else None
    )
    if leader and size and size >= LONG_ELECTION_BYTES:
        yield Obstacle(
            rule="ZK_DATA_SIZE",
            object=short_name(leader.name),
            harm=f"it is the leader, and ZooKeeper {leader.version} reloads all {format_size(size)} of data during the "
            "election, which takes minutes; accept the risk at a quiet time",
            verdict=Permission.REFUSE,
            instances=frozenset({leader.name}),
            acceptable=True,
        )
