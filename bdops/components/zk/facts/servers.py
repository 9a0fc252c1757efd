"""Facts about each server's relation to the ensemble. Checks, gates and restarts share them."""

from __future__ import annotations

from collections import Counter
from collections.abc import Mapping, Sequence
from enum import Enum

from bdops.components.zk.facts import ensemble
from bdops.components.zk.state import Server, ZkState, Zxid
from bdops.core.units import plural

LOST_PERCENT = 10
"""A synced server with this much less data than another has lost data. Concurrent writes explain less."""


CALLBACK_BUG_VERSIONS = frozenset({*(f"3.5.{n}" for n in range(8)), "3.6.0"})
"""The versions that call a peer back at the address that the peer lists for itself (ZOOKEEPER-2164)."""

EMPTY_TREE_ZNODES = 5
"""The number of znodes in an empty tree (four before 3.5)."""
ENOUGH_REQUESTS = 100
"""An average over fewer requests reflects the JVM's startup more than the server."""

SLOW_MS = 500
"""A server with this average latency delays all writes once the quorum needs it."""


class SyncStatus(Enum):
    """A server's status. Only an IN_SYNC voter counts towards the quorum."""

    IN_SYNC = "in sync"
    BEHIND = "behind"
    """It is in the broadcast phase, but too far behind for its vote to help."""
    JOINING = "joining"
    """It runs, but is looking for a leader, syncing with it, or read-only."""
    OBSERVING = "observing"
    """It is an observer by its own zoo.cfg, but the others (or the inventory) count it as a voter."""
    DOWN = "down"
    """No process listens."""
    UNKNOWN = "unknown"
    """It does not respond or reports too little, so it may be in sync."""


def sync_status(server: Server, leader: Server | None, *, max_behind: int) -> SyncStatus:
    """Return a server's status, compared with the most advanced server."""
    if server.serving is not True:
        if server.serving is False and server.error_code == "ZK_REFUSED":
            return SyncStatus.DOWN
        if server.serving is False and server.error_code == "ZK_NOT_SERVING":
            return SyncStatus.JOINING
        return SyncStatus.UNKNOWN
    if server.read_only or server.mode == "read-only":
        return SyncStatus.JOINING
    if server.mode is None:
        return SyncStatus.UNKNOWN
    if server.mode == "standalone":  # Next to an ensemble, it has a separate history.
        return SyncStatus.IN_SYNC if server is leader else SyncStatus.JOINING
    if server.peer_state is not None and "broadcast" not in server.peer_state:
        return SyncStatus.JOINING
    if server is leader:
        return SyncStatus.IN_SYNC
    missing = ensemble.lag(server, leader) if leader else None
    if missing is None:
        return SyncStatus.UNKNOWN
    return SyncStatus.BEHIND if missing > max_behind else SyncStatus.IN_SYNC


def sync_statuses(state: ZkState) -> Mapping[str, SyncStatus]:
    """Return the status of every server in the state or the inventory."""
    leader = ensemble.most_advanced_server(state)
    result = {s.name: sync_status(s, leader, max_behind=state.max_behind) for s in ensemble.all_servers(state)}
    mistaken = ensemble.serving_observers(state) & (ensemble.configured_members(state) or frozenset())
    return result | dict.fromkeys(mistaken, SyncStatus.OBSERVING)


def synced_servers(state: ZkState) -> frozenset[str]:
    """Return the servers that are in sync."""
    return frozenset(name for name, status in sync_statuses(state).items() if status is SyncStatus.IN_SYNC)


def down_and_waiting(state: ZkState) -> tuple[frozenset[str], frozenset[str]]:
    """Return the voters that are down, and the servers that run and only wait for them.

    Both sets are empty while enough voters run for a quorum. A server without one then has its own problem.
    """
    votes = ensemble.votes(state)
    away = {s.name: s.error_code for s in ensemble.all_servers(state) if s.serving is False}
    waiting = frozenset(name for name, code in away.items() if code == "ZK_NOT_SERVING")
    gone = frozenset(away) - waiting
    if votes is None or votes.quorum(votes.voters - gone):
        return frozenset(), frozenset()
    return gone & votes.voters, waiting


def znodes_missing(state: ZkState) -> Mapping[str, float]:
    """Return by how many percent each synced server's tree is smaller than the largest.

    Ephemeral znodes are left out if all servers report them, because they are no data that can be lost.
    """
    up = synced_servers(state)
    servers = [s for s in state.servers or () if s.name in up and s.znodes is not None]
    known = all(s.ephemerals is not None for s in servers)
    counts = {s.name: (s.znodes or 0) - ((s.ephemerals or 0) if known else 0) for s in servers}
    most = max(counts.values(), default=0)
    zxids = [Zxid.of(s.zxid) for s in state.servers or () if s.name in counts and s.zxid]
    # This many znodes may have been created between the queries, plus one during a query.
    tolerance = 1 + (min(zxids).behind(max(zxids)) if zxids else 0)
    return {name: 100 * (most - znodes) / most if most - znodes > tolerance else 0.0 for name, znodes in counts.items()}


def diverged_trees(state: ZkState) -> Mapping[str, str]:
    """Return the servers whose znode count differs from the majority's at the same zxid, with the evidence.

    The count depends only on the writes and on the release. The collector has confirmed it with a second query.
    """
    up = synced_servers(state)
    servers = [s for s in state.servers or () if s.name in up and s.zxid and s.znodes is not None]
    result = {}
    for zxid, version in dict.fromkeys((s.zxid, s.version) for s in servers):
        znodes = {s.name: s.znodes for s in servers if (s.zxid, s.version) == (zxid, version)}
        (usual, count), *others = Counter(znodes.values()).most_common()
        if not others or _leader_lacks_config_znode(state, [s for s in servers if s.name in znodes]):
            continue
        sure = count > others[0][1]
        for name, number in znodes.items():
            if number != usual or not sure:
                result[name] = f"{number} znodes after write {zxid}" + (f", most have {usual}" if sure else "")
    return result


def _leader_lacks_config_znode(state: ZkState, servers: Sequence[Server]) -> bool:
    """Return whether the leader has exactly one persistent znode less than all others, which is harmless.

    After a full stop for an upgrade from 3.4, the snapshot has no `/zookeeper/config`. The followers recreate it at
    once, and the leader at the next election.
    """
    leader = ensemble.leader(state)
    known = all(s.ephemerals is not None for s in servers)
    persistent = {s.name: (s.znodes or 0) - ((s.ephemerals or 0) if known else 0) for s in servers}
    if leader is None or leader.name not in persistent:
        return False
    own = persistent.pop(leader.name)
    return {number - own for number in persistent.values()} == {1}


def only_ephemerals_differ(state: ZkState) -> bool:
    """Return whether the servers that differ at the same zxid differ only in ephemeral znodes.

    The majority can miss the end of a session while the leader is right (ZOOKEEPER-5010, ZOOKEEPER-4837).
    """
    others, up = diverged_trees(state), synced_servers(state)
    differing = {s.zxid for s in state.servers or () if s.name in others}
    persistent = {
        (s.zxid, s.version, None if None in (s.znodes, s.ephemerals) else (s.znodes or 0) - (s.ephemerals or 0))
        for s in state.servers or ()
        if s.name in up and s.zxid in differing
    }
    return bool(differing) and all(rest is not None for *_, rest in persistent) and len(persistent) == len(differing)


def digest_mismatches(state: ZkState) -> Mapping[str, int]:
    """Return the synced servers whose digest differs from the leader's, with the number of mismatches (ZOOKEEPER-3512).

    If all of several followers differ, the leader is returned. If the leader has mismatches itself, the counts date
    from an earlier leader, and nobody is returned: a resync could destroy the correct data.
    """
    leader, up = ensemble.leader(state), synced_servers(state)
    if leader is None or leader.digest_mismatches:
        return {}
    others = [s for s in state.servers or () if s.name in up and s is not leader]
    differing = {s.name: s.digest_mismatches for s in others if s.digest_mismatches}
    if len(differing) == len(others) > 1:
        return {leader.name: max(differing.values())}
    return differing


class ElectionPortFault(Enum):
    CLOSED = "it does not listen on its election port"
    LOOPBACK = "its election port is bound to a loopback address"


def election_port_faults(state: ZkState) -> Mapping[str, ElectionPortFault]:
    """Return the servers whose election port the others cannot reach, as far as their hosts report it.

    This stays unnoticed until a restart or election: a server joins only if a quorum responds (FastLeaderElection).
    """
    addresses = {e.name: e.address for e in state.expected or ()}
    bindings = {f.name: f.election_port for f in state.files or ()}
    # Servers on a single machine can reach each other over loopback.
    has_several_hosts = len(set(addresses.values())) > 1
    faults = {}
    for server in state.servers or ():
        binding = server.election_port or bindings.get(server.name)
        if server.mode == "standalone" or server.error_code == "ZK_REFUSED":
            continue
        is_remote = has_several_hosts and not ensemble.is_loopback(addresses.get(server.name, "localhost"))
        if binding == "not":
            faults[server.name] = ElectionPortFault.CLOSED
        elif binding == "to itself" and is_remote:
            faults[server.name] = ElectionPortFault.LOOPBACK
    return faults


def wildcard_address_fault(state: ZkState, server: Server) -> str | None:
    """Return why a voter that lists itself as `0.0.0.0` cannot rejoin after a restart, or None if it can.

    A server with a higher ID drops the connection of one with a lower ID, and calls it back at that address
    (ZOOKEEPER-2164, fixed in 3.5.8 and 3.6.1). So the versions of the higher IDs count, also during an upgrade.
    """
    voters = [m for m in server.members or () if m.role == "participant"]
    own = [m.id for m in voters if ensemble.has_wildcard_address(m)]
    if not own or own == [max(m.id for m in voters)]:
        return None
    versions = _versions_of(state, [m.id for m in voters if m.id > min(own)])
    affected = versions & CALLBACK_BUG_VERSIONS
    if not affected and (versions or server.serving):
        return None
    version = min(affected, default="3.5.0 to 3.5.7 or 3.6.0")
    return f"lists itself as 0.0.0.0, so it cannot rejoin servers that run ZooKeeper {version}"


def _versions_of(state: ZkState, ids: Sequence[int]) -> set[str]:
    """Return the versions of these members or, if none reports one, of all servers."""
    names = {ensemble.names_by_id(state).get(id) for id in ids}
    versions = {s.name: s.version for s in state.servers or () if s.version}
    return {version for name, version in versions.items() if name in names} or set(versions.values())


def slow_servers(state: ZkState) -> Mapping[str, float]:
    """Return the synced servers with a very high average latency, in ms.

    The average covers the whole uptime, so a low 99th percentile overrides it.
    """
    up = synced_servers(state)
    result = {}
    for s in state.servers or ():
        if s.name not in up or s.latency_avg_ms is None or (s.requests_received or 0) < ENOUGH_REQUESTS:
            continue
        nearly_all = [ms for ms in (s.read_latency_p99_ms, s.update_latency_p99_ms) if ms is not None]
        if s.latency_avg_ms >= SLOW_MS and (not nearly_all or max(nearly_all) >= SLOW_MS):
            result[s.name] = s.latency_avg_ms
    return result


def commits_nothing(state: ZkState) -> bool:
    """Return whether the leader's epoch has no write, although sessions were requested.

    A leader that finds another leader designated in its configuration keeps its followers but commits nothing
    (`allowedToCommit` in Leader.java). An idle ensemble also has an empty epoch, but grants sessions.
    """
    leader, up = ensemble.leader(state), synced_servers(state)
    if leader is None or leader.mode != "leader" or leader.zxid is None or Zxid.of(leader.zxid).counter:
        return False
    sessions = [s.session for s in state.servers or () if s.name in up and s.session is not None]
    return bool(sessions) and not any(sessions)


def find_server(state: ZkState, name: str) -> Server | None:

    return next((s for s in ensemble.all_servers(state) if s.name == name), None)


def why_not_in_sync(state: ZkState, name: str) -> str:
    """Describe why a server does not count as in sync."""
    server = find_server(state, name)
    if server is None:
        return "not in the inventory, so it was not queried"
    if server.error:
        return server.error
    if server.serving is not True:
        return "not read"
    if server.mode == "standalone":
        return "it runs in standalone mode, outside the ensemble"
    if server.read_only or server.mode == "read-only":
        return "read-only: it has no quorum"
    if server.peer_state is not None and "broadcast" not in server.peer_state:
        return f"its state is `{server.peer_state}`"
    if sync_statuses(state)[name] is SyncStatus.OBSERVING:
        if ensemble.config_source(state) is None:
            return "it is an observer, but a voter in the inventory"
        return "it is an observer in its own zoo.cfg, but the others count it as a voter"
    leader = ensemble.most_advanced_server(state)
    missing = ensemble.lag(server, leader) if leader else None
    if server.zxid is None and server.words_error:
        return f"its zxid is unknown: {server.words_error}"
    if leader is None or missing is None:
        return f"mode {server.mode or 'unknown'}, zxid {server.zxid or 'unknown'}: nothing to compare with"
    return f"{plural(missing, 'transaction')} behind {ensemble.short_name(leader.name)}"
