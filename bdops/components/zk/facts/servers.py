"""How each server stands towards the ensemble: what gates, order and verification have in common. Pure."""

from __future__ import annotations

from collections import Counter
from collections.abc import Mapping, Sequence
from enum import Enum

from bdops.components.zk.facts import ensemble
from bdops.components.zk.state import Server, ZkState, Zxid
from bdops.core.units import plural

LOST_PERCENT = 10
"""A server in step that has so much less than another has lost data; by less they differ while clients write."""


CALLED_BACK = frozenset({*(f"3.5.{n}" for n in range(8)), "3.6.0"})
"""Versions in which a server calls another one back at the address that this one has for itself."""

NEW_TREE = 5
"""ZooKeeper makes so many znodes itself (four before 3.5). HDFS's failover controllers add no more than four."""
ENOUGH_REQUESTS = 100
"""Averages of fewer requests than this say more about the start of the JVM than about the server."""

SLOW_MS = 500
"""A server that takes so long for an answer holds up all writes, once the quorum needs it."""

DEAF = "it does not listen on its election port"
HEARS_ITSELF = "it listens on its election port for its own host alone"


class Standing(Enum):
    """Where a server is. Of a voter only IN_STEP counts towards the quorum."""

    IN_STEP = "in step"
    BEHIND = "behind"
    """It takes part in the broadcast, and has too many transactions to catch up with for its vote to help."""
    JOINING = "joining"
    """It runs, and looks for a leader, synchronises with it, or serves read-only: it recovers, or waits for others."""
    OBSERVING = "observing"
    """It serves, and never votes, and the others count it as a voter (`peerType=observer` in its own file alone). Where
    no server tells who votes, the inventory does."""
    DOWN = "down"
    """No process listens."""
    UNKNOWN = "unknown"
    """Silent, or it does not tell enough; it may be in step for all that is known."""


def standing(server: Server, first: Server | None, *, max_behind: int) -> Standing:
    """Of one server, compared with `first` (`ensemble.newest`)."""
    if server.serving is not True:
        if server.serving is False and server.error_code == "ZK_REFUSED":
            return Standing.DOWN
        if server.serving is False and server.error_code == "ZK_NOT_SERVING":
            return Standing.JOINING
        return Standing.UNKNOWN
    if server.read_only or server.mode == "read-only":
        return Standing.JOINING
    if server.mode is None:
        return Standing.UNKNOWN
    if server.mode == "standalone":  # Beside an ensemble it has a history of its own, and no place in the other one.
        return Standing.IN_STEP if server is first else Standing.JOINING
    if server.peer_state is not None and "broadcast" not in server.peer_state:
        return Standing.JOINING
    if server is first:
        return Standing.IN_STEP
    missing = ensemble.lag(server, first) if first else None
    if missing is None:
        return Standing.UNKNOWN
    return Standing.BEHIND if missing > max_behind else Standing.IN_STEP


def standings(state: ZkState) -> Mapping[str, Standing]:
    """Of every server that was looked at or should have been, by instance name."""
    first = ensemble.newest(state)
    found = {s.name: standing(s, first, max_behind=state.max_behind) for s in ensemble.servers(state)}
    mistaken = ensemble.observing(state) & (ensemble.configured(state) or frozenset())
    return found | dict.fromkeys(mistaken, Standing.OBSERVING)


def in_step(state: ZkState) -> frozenset[str]:
    """The names of the servers that are in step: status, checks, gates and plans all count these."""
    return frozenset(name for name, where in standings(state).items() if where is Standing.IN_STEP)


def gone_for_others(state: ZkState) -> tuple[frozenset[str], frozenset[str]]:
    """The voters without a process that serves, and those that run and only wait for them: too few are left.

    Both are empty while enough run for a quorum: then each that finds none has a trouble of its own.
    """
    votes = ensemble.votes(state)
    away = {s.name: s.error_code for s in ensemble.servers(state) if s.serving is False}
    waiting = frozenset(name for name, code in away.items() if code == "ZK_NOT_SERVING")
    gone = frozenset(away) - waiting
    if votes is None or votes.quorum(votes.voters - gone):
        return frozenset(), frozenset()
    return gone & votes.voters, waiting


def znodes_missing(state: ZkState) -> Mapping[str, float]:
    """How much smaller the tree of each server in step is than the largest, in percent; only of those that tell.

    Without ephemeral znodes where all tell these: they come and go with their sessions, and are no data to lose.
    """
    up = in_step(state)
    having = [s for s in state.servers or () if s.name in up and s.znodes is not None]
    known = all(s.ephemerals is not None for s in having)
    told = {s.name: (s.znodes or 0) - ((s.ephemerals or 0) if known else 0) for s in having}
    most = max(told.values(), default=0)
    zxids = [Zxid.of(s.zxid) for s in state.servers or () if s.name in told and s.zxid]
    # So many may have been made between the readings, and one more while a server was read.
    meanwhile = 1 + (min(zxids).behind(max(zxids)) if zxids else 0)
    return {name: 100 * (most - znodes) / most if most - znodes > meanwhile else 0.0 for name, znodes in told.items()}


def other_trees(state: ZkState) -> Mapping[str, str]:
    """Servers with another number of znodes than most have after the very same write, with what they have.

    The number depends on the writes alone, and on the release: 3.5 has a znode more than 3.4. It was read twice.
    """
    up = in_step(state)
    told = [s for s in state.servers or () if s.name in up and s.zxid and s.znodes is not None]
    found = {}
    for zxid, version in dict.fromkeys((s.zxid, s.version) for s in told):
        znodes = {s.name: s.znodes for s in told if (s.zxid, s.version) == (zxid, version)}
        (usual, count), *others = Counter(znodes.values()).most_common()
        if not others or _without_config_znode(state, [s for s in told if s.name in znodes]):
            continue
        sure = count > others[0][1]
        for name, number in znodes.items():
            if number != usual or not sure:
                found[name] = f"{number} znodes after write {zxid}" + (f", most have {usual}" if sure else "")
    return found


def _without_config_znode(state: ZkState, alike: Sequence[Server]) -> bool:
    """Whether the leader has one lasting znode less than each of the others, which all have the same number.

    It is whole. Where all servers are stopped for an upgrade from 3.4, the snapshot that they load has no
    `/zookeeper/config`: the followers make it again, and the leader does at the next election.
    """
    first = ensemble.leader(state)
    known = all(s.ephemerals is not None for s in alike)
    lasting = {s.name: (s.znodes or 0) - ((s.ephemerals or 0) if known else 0) for s in alike}
    if first is None or first.name not in lasting:
        return False
    own = lasting.pop(first.name)
    return {number - own for number in lasting.values()} == {1}


def ephemerals_alone(state: ZkState) -> bool:
    """Whether servers that differ after the same write do so in ephemeral znodes alone.

    The end of a session may be missed by most of them, and the leader be right (ZOOKEEPER-5010, ZOOKEEPER-4837).
    """
    others, up = other_trees(state), in_step(state)
    odd = {s.zxid for s in state.servers or () if s.name in others}
    lasting = {
        (s.zxid, s.version, None if None in (s.znodes, s.ephemerals) else (s.znodes or 0) - (s.ephemerals or 0))
        for s in state.servers or ()
        if s.name in up and s.zxid in odd
    }
    return bool(odd) and all(rest is not None for *_, rest in lasting) and len(lasting) == len(odd)


def other_digests(state: ZkState) -> Mapping[str, int]:
    """Servers in step whose tree is not the leader's, with the number of transactions that showed it.

    Each compares its tree with the digest that the leader sends along (ZOOKEEPER-3512, from 3.6 on). Where all
    of several followers differ, the leader does. None is named where the leader has counted some itself: the counts are
    from the time of another leader then, and the server named would lose its data, which may be the right ones.
    """
    first, up = ensemble.leader(state), in_step(state)
    if first is None or first.digest_mismatches:
        return {}
    others = [s for s in state.servers or () if s.name in up and s is not first]
    odd = {s.name: s.digest_mismatches for s in others if s.digest_mismatches}
    if len(odd) == len(others) > 1:
        return {first.name: max(odd.values())}
    return odd


def not_called(state: ZkState) -> Mapping[str, str]:
    """Servers that the others cannot call at their election port, with the reason; only of those whose host tells.

    All goes well until one is restarted, or the leader is lost: a server joins only when it hears from a quorum who
    leads (FastLeaderElection).
    """
    addresses = {e.name: e.address for e in state.expected or ()}
    told = {f.name: f.election_port for f in state.files or ()}
    # Those of a lab on one machine call each other there.
    apart = len(set(addresses.values())) > 1
    found = {}
    for server in state.servers or ():
        where = server.election_port or told.get(server.name)
        if server.mode == "standalone" or server.error_code == "ZK_REFUSED":
            continue
        if where == "not":
            found[server.name] = DEAF
        elif where == "to itself" and apart and not ensemble.is_loopback(addresses.get(server.name, "localhost")):
            found[server.name] = HEARS_ITSELF
    return found


def shut_out(state: ZkState, server: Server) -> str | None:
    """Why a voter does not join again after a restart: it calls itself `0.0.0.0`, and the others call it back there.

    A server with a higher id drops the connection of one with a lower id and makes its own (ZOOKEEPER-2164, mended in
    3.5.8 and 3.6.1): the lower one never joins. So it is their version that counts, also in the midst of an upgrade.
    """
    voters = [m for m in server.members or () if m.role == "participant"]
    own = [m.id for m in voters if ensemble.anywhere(m)]
    if not own or own == [max(m.id for m in voters)]:
        return None
    names = ensemble.ids(state)
    higher = {names.get(m.id) for m in voters if m.id > min(own)}
    told = {s.name: s.version for s in state.servers or () if s.version}
    versions = {v for name, v in told.items() if name in higher} or set(told.values())
    old = versions & CALLED_BACK
    if not old and (versions or server.serving):
        return None
    return f"has itself as 0.0.0.0: with ZooKeeper {min(old, default='3.5.0 to 3.5.7 and 3.6.0')} "


def slow(state: ZkState) -> Mapping[str, float]:
    """Servers in step that take very long for an answer, with the average in ms.

    It is that since their start: where nearly all answers are known to be quick, a few alone were slow.
    """
    up = in_step(state)
    found = {}
    for s in state.servers or ():
        if s.name not in up or s.latency_avg_ms is None or (s.requests_received or 0) < ENOUGH_REQUESTS:
            continue
        nearly_all = [ms for ms in (s.read_latency_p99_ms, s.update_latency_p99_ms) if ms is not None]
        if s.latency_avg_ms >= SLOW_MS and (not nearly_all or max(nearly_all) >= SLOW_MS):
            found[s.name] = s.latency_avg_ms
    return found


def commits_nothing(state: ZkState) -> bool:
    """Whether somebody leads and its epoch has no write, not even that of a session that was asked for.

    A leader that finds another one named in its configuration keeps its followers, and commits nothing (Leader.java,
    `allowedToCommit`). After an election without clients the epoch is empty too: then the session is had.
    """
    first, up = ensemble.leader(state), in_step(state)
    if first is None or first.mode != "leader" or first.zxid is None or Zxid.of(first.zxid).counter:
        return False
    asked = [s.session for s in state.servers or () if s.name in up and s.session is not None]
    return bool(asked) and not any(asked)


def server_of(state: ZkState, name: str) -> Server | None:
    """The server of this instance name, as it was read."""
    return next((s for s in ensemble.servers(state) if s.name == name), None)


def why_not_in_step(state: ZkState, name: str) -> str:
    """In words with numbers, what keeps a server from counting: for reasons and for what is waited for."""
    server = server_of(state, name)
    if server is None:
        return "a member that the inventory does not have: it was not read"
    if server.error:
        return server.error
    if server.serving is not True:
        return "not read"
    if server.mode == "standalone":
        return "it stands alone, outside the ensemble"
    if server.read_only or server.mode == "read-only":
        return "serves read-only: it has no quorum"
    if server.peer_state is not None and "broadcast" not in server.peer_state:
        return f"its state is `{server.peer_state}`"
    if standings(state)[name] is Standing.OBSERVING:
        if ensemble.reference(state) is None:
            return "it is an observer, and a voter by the inventory"
        return "it is an observer by its own zoo.cfg, and a voter by that of the others, who wait for its vote"
    first = ensemble.newest(state)
    missing = ensemble.lag(server, first) if first else None
    if server.zxid is None and server.words_error:
        return f"how far it is, is not known: {server.words_error}"
    if first is None or missing is None:
        return f"mode {server.mode or 'unknown'}, zxid {server.zxid or 'unknown'}: nothing to compare with"
    return f"{plural(missing, 'transaction')} behind {ensemble.short(first.name)}"
