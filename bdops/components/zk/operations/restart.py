"""The order of a rolling restart, its effect on clients, and when a server has recovered."""

from __future__ import annotations

from collections.abc import Collection, Mapping

from bdops.components.zk.facts import ensemble
from bdops.components.zk.facts.ensemble import short_name
from bdops.components.zk.facts.servers import (
    CALLBACK_BUG_VERSIONS,
    SyncStatus,
    election_port_faults,
    find_server,
    sync_statuses,
    synced_servers,
    why_not_in_sync,
)
from bdops.components.zk.gates.rules import RELOADING_VERSIONS
from bdops.components.zk.state import Server, ZkState
from bdops.core.plan import Target
from bdops.core.units import format_size, plural
from bdops.plugin.driver import DONE, Progress, pending

VERIFY_WRITE = "verify-write"
REBUILD_ACTS = ("ensemble-stop", "ensemble-place", "ensemble-start", "ensemble-verify", "ensemble-tidy")
"""The actions that restore an ensemble which has lost its data (`snapshots.rebuild`)."""
ACTIONS: Mapping[str, tuple[str, ...]] = {
    "restart": ("restart", VERIFY_WRITE),
    "stop": ("stop",),
    "start": ("start", VERIFY_WRITE),
}
SLOW_RELOAD_BYTES = 64 << 20
"""Loading this much data takes seconds, which is as long as many clients' session timeouts."""
# The ranks of a restart, in order.
_UNREADY, _OBSERVER, _FOLLOWER, _LEADER = range(4)


def targets(state: ZkState, instances: Collection[str], verb: str, *, verify_write: bool) -> tuple[Target, ...]:
    """Order the servers: unready ones, observers, followers, then the leader.

    A server that finds no leader although there is one is unready: it may need the restart, and would block the others.
    Among the followers, those with a closed election port go first, because the others need it to rejoin; then the
    lagging ones. A syncing server keeps its place, and its gate waits for it.
    """
    actions = tuple(a for a in ACTIONS[verb] if verify_write or a != VERIFY_WRITE)
    status = sync_statuses(state)
    racks = {e.name: e.rack for e in state.expected or ()}
    closed_ports = election_port_faults(state)
    ranked = []
    for name in instances:
        rank = _rank(state, name, status.get(name))
        observer = _is_observer(state, name)
        target = Target(
            name=name,
            acts=actions,
            instance=name,
            rank=rank,
            rack=racks.get(name),
            role="observer" if observer else "voter",
            leader_last=not observer,
            note=_note(state, name, status.get(name)),
        )
        ranked.append((rank, name not in closed_ports, -_behind(state, name), name, target))
    return tuple(target for *_, target in sorted(ranked, key=lambda f: f[:4]))


def _rank(state: ZkState, name: str, status: SyncStatus | None) -> int:
    if status in (None, SyncStatus.DOWN, SyncStatus.UNKNOWN) or _cannot_join(state, name):
        return _UNREADY
    if _is_observer(state, name):
        return _OBSERVER
    return _LEADER if leads(state, name) else _FOLLOWER


def _cannot_join(state: ZkState, name: str) -> bool:
    """Return whether the server runs without serving while another one leads."""
    server = find_server(state, name)
    return server is not None and server.error_code == "ZK_NOT_SERVING" and ensemble.leader(state) is not None


def _is_observer(state: ZkState, name: str) -> bool:
    server = find_server(state, name)
    if server and server.mode in ("leader", "follower", "observer"):
        return server.mode == "observer"
    configured = ensemble.configured_members(state, "observer") or frozenset()
    return name in configured or any(e.name == name and e.role == "observer" for e in state.expected or ())


def _behind(state: ZkState, name: str) -> int:
    leader, server = ensemble.most_advanced_server(state), find_server(state, name)
    return (ensemble.lag(server, leader) or 0) if leader and server else 0


def _note(state: ZkState, name: str, status: SyncStatus | None) -> str:
    if status is SyncStatus.IN_SYNC:
        server = find_server(state, name)
        behind = _behind(state, name)
        return f"{server.mode if server else ''}{f', {behind} behind' if behind else ''}"
    return why_not_in_sync(state, name)


def leads(state: ZkState, name: str) -> bool | None:
    """Return whether the server leads, or None if it may be the unknown leader."""
    server = find_server(state, name)
    if server and server.serving and server.mode:
        return server.mode in ("leader", "standalone")
    if ensemble.leader(state) or (server and server.error_code == "ZK_REFUSED"):
        return False
    return None


def down(state: ZkState) -> dict[str, str]:
    """Return the servers that do not respond, with the reason.

    A server in an election or a sync is not down, as all are briefly in that state when the leader stops. The gates
    handle it.
    """
    return {
        s.name: s.error or "not read"
        for s in ensemble.all_servers(state)
        if s.serving is None or (s.serving is False and s.error_code != "ZK_NOT_SERVING")
    }


def recovery_progress(state: ZkState, name: str) -> Progress:
    """Wait until a started server is a full member, according to itself and to the leader."""
    server = find_server(state, name)
    if server is None or sync_statuses(state)[name] not in (SyncStatus.IN_SYNC, SyncStatus.OBSERVING):
        return pending(f"{short_name(name)} to be in sync: {why_not_in_sync(state, name)}")
    leader = ensemble.leader(state)
    if leader is None:
        return pending("a leader")
    if None not in (server.leader_id, leader.myid) and server.leader_id != leader.myid:
        return pending(f"{short_name(name)} to follow {short_name(leader.name)}; it follows server {server.leader_id}")
    if None not in (server.config_version, leader.config_version) and server.config_version != leader.config_version:
        return pending(
            f"{short_name(name)} to have configuration version {leader.config_version}; it has {server.config_version}"
        )
    return _leader_count_progress(state, leader)


def _leader_count_progress(state: ZkState, leader: Server) -> Progress:
    """Wait until the leader counts as many synced followers as bdops sees."""
    followers = len(synced_servers(state) & (ensemble.configured_members(state) or frozenset())) - 1
    synced = ensemble.synced_voters(state)
    if synced is not None and synced < followers:
        return pending(
            f"the leader {short_name(leader.name)} to count {plural(followers, 'follower')} in sync; it counts {synced}"
        )
    return DONE


def consequences(state: ZkState, instances: Collection[str], verb: str) -> tuple[str, ...]:
    """Describe what clients will notice of a restart or stop."""
    if verb not in ("restart", "stop"):
        return ()
    names = set(instances)
    effects = []
    clients = [(s.name, s.connections) for s in ensemble.all_servers(state) if s.name in names and s.connections]
    if clients:
        listed = ", ".join(f"{short_name(name)} {count}" for name, count in sorted(clients))
        total = plural(sum(count for _, count in clients if count), "client connection")
        effects.append(f"{total} will move to another server ({listed}); sessions and their ephemerals stay")
    leader = ensemble.leader(state)
    if leader and leader.name in names:
        effect = "standalone, so nothing is served until it is back" if leader.mode == "standalone" else "one election"
        effects.append(f"{short_name(leader.name)} is the leader and stops last: {effect}; no writes meanwhile")
        effects.append(_long_election(leader))
        if leader.mode == "leader" and leader.version in CALLBACK_BUG_VERSIONS:
            effects.append(
                f"an election may never finish on ZooKeeper {leader.version} (ZOOKEEPER-2164); if so, "
                f"restart the other "
                "servers one at a time, and upgrade"
            )
    if verb == "stop":
        effects.append(_remaining_quorum(state, names))
    return tuple(s for s in effects if s)


def _long_election(leader: Server) -> str:
    """Warn of lost sessions if the new leader must reload all data before it serves."""
    size = leader.data_size_bytes or 0
    if leader.mode != "leader" or leader.version not in RELOADING_VERSIONS or size < SLOW_RELOAD_BYTES:
        return ""
    return (
        f"ZooKeeper {leader.version} reloads all data for the election ({format_size(size)}): clients with "
        f"a short timeout "
        "lose their sessions, and may exit, as Kafka brokers do"
    )


def _remaining_quorum(state: ZkState, names: set[str]) -> str:
    votes = ensemble.votes(state)
    if votes is None or not votes.voters & names:
        return ""
    left = synced_servers(state) - names
    return f"then {votes.describe(left)}: {max(0, votes.spare(left))} more may fail"
