"""In which order servers go, what clients notice, and when one is whole again. Pure."""

from __future__ import annotations

from collections.abc import Collection, Mapping

from bdops.components.zk.facts import ensemble
from bdops.components.zk.facts.ensemble import short
from bdops.components.zk.facts.servers import (
    CALLED_BACK,
    Standing,
    in_step,
    not_called,
    server_of,
    standings,
    why_not_in_step,
)
from bdops.components.zk.gates.rules import READS_ANEW
from bdops.components.zk.state import Server, ZkState
from bdops.core.plan import Target
from bdops.core.units import format_size, plural
from bdops.plugin.driver import DONE, Progress, pending

VERIFY_WRITE = "verify-write"
REBUILD_ACTS = ("ensemble-stop", "ensemble-place", "ensemble-start", "ensemble-verify", "ensemble-tidy")
"""The acts by which an ensemble that has lost its data is made again (`snapshot.rebuild`)."""
ACTS: Mapping[str, tuple[str, ...]] = {
    "restart": ("restart", VERIFY_WRITE),
    "stop": ("stop",),
    "start": ("start", VERIFY_WRITE),
}
MUCH_TO_READ_BYTES = 64 << 20
"""So much data takes some seconds to be read, as long as the sessions of many clients last."""
# Ranks: those that are down or silent, observers, followers, the leader.
_UNREADY, _OBSERVER, _FOLLOWER, _LEADER = range(4)


def targets(state: ZkState, instances: Collection[str], verb: str, *, verify_write: bool) -> tuple[Target, ...]:
    """The targets of `restart`, `stop` or `start`: the unready, observers, followers (lagging first), the leader.

    Unready is also who finds no leader while there is one: the others would wait for it, and it may need the restart.

    Of the followers those first that nobody can call: the others need their answer to join again.

    A server that synchronizes keeps its role's place: its gate waits for it.
    """
    acts = tuple(a for a in ACTS[verb] if verify_write or a != VERIFY_WRITE)
    standing = standings(state)
    racks = {e.name: e.rack for e in state.expected or ()}
    silent = not_called(state)
    found = []
    for name in instances:
        rank = _rank(state, name, standing.get(name))
        observer = _is_observer(state, name)
        target = Target(
            name=name,
            acts=acts,
            instance=name,
            rank=rank,
            rack=racks.get(name),
            role="observer" if observer else "voter",
            leader_last=not observer,
            note=_note(state, name, standing.get(name)),
        )
        found.append((rank, name not in silent, -_behind(state, name), name, target))
    return tuple(target for *_, target in sorted(found, key=lambda f: f[:4]))


def _rank(state: ZkState, name: str, standing: Standing | None) -> int:
    if standing in (None, Standing.DOWN, Standing.UNKNOWN) or _is_lost(state, name):
        return _UNREADY
    if _is_observer(state, name):
        return _OBSERVER
    return _LEADER if leads(state, name) else _FOLLOWER


def _is_lost(state: ZkState, name: str) -> bool:
    """Whether a server runs and serves nobody while another one leads."""
    server = server_of(state, name)
    return server is not None and server.error_code == "ZK_NOT_SERVING" and ensemble.leader(state) is not None


def _is_observer(state: ZkState, name: str) -> bool:
    server = server_of(state, name)
    if server and server.mode in ("leader", "follower", "observer"):
        return server.mode == "observer"
    configured = ensemble.configured(state, "observer") or frozenset()
    return name in configured or any(e.name == name and e.role == "observer" for e in state.expected or ())


def _behind(state: ZkState, name: str) -> int:
    first, server = ensemble.newest(state), server_of(state, name)
    return (ensemble.lag(server, first) or 0) if first and server else 0


def _note(state: ZkState, name: str, standing: Standing | None) -> str:
    if standing is Standing.IN_STEP:
        server = server_of(state, name)
        behind = _behind(state, name)
        return f"{server.mode if server else ''}{f', {behind} behind' if behind else ''}"
    return why_not_in_step(state, name)


def leads(state: ZkState, name: str) -> bool | None:
    """Whether this server leads; None where no leader is known and it may be this one."""
    server = server_of(state, name)
    if server and server.serving and server.mode:
        return server.mode in ("leader", "standalone")
    if ensemble.leader(state) or (server and server.error_code == "ZK_REFUSED"):
        return False
    return None


def down(state: ZkState) -> dict[str, str]:
    """Servers without a process that answers, and those of which that is not known, each with why.

    One that runs and does not serve (an election, a synchronisation) is not down: all of them are so for a moment
    when the leader goes. The gates count it out.
    """
    return {
        s.name: s.error or "not read"
        for s in ensemble.servers(state)
        if s.serving is None or (s.serving is False and s.error_code != "ZK_NOT_SERVING")
    }


def whole(state: ZkState, name: str) -> Progress:
    """Whether a server that was started is a full member again, by its own word and the leader's."""
    server = server_of(state, name)
    if server is None or standings(state)[name] not in (Standing.IN_STEP, Standing.OBSERVING):
        return pending(f"{short(name)} to be in step: {why_not_in_step(state, name)}")
    first = ensemble.leader(state)
    if first is None:
        return pending("a leader")
    if None not in (server.leader_id, first.myid) and server.leader_id != first.myid:
        return pending(f"{short(name)} to follow {short(first.name)}; it follows server {server.leader_id}")
    if None not in (server.config_version, first.config_version) and server.config_version != first.config_version:
        return pending(
            f"{short(name)} to have configuration version {first.config_version}; it has {server.config_version}"
        )
    return _counted(state, first)


def _counted(state: ZkState, first: Server) -> Progress:
    """Whether the leader counts as many followers in step as there seem to be."""
    followers = len(in_step(state) & (ensemble.configured(state) or frozenset())) - 1
    synced = ensemble.synced_voters(state)
    if synced is not None and synced < followers:
        return pending(
            f"the leader {short(first.name)} to count {plural(followers, 'follower')} in step; it counts {synced}"
        )
    return DONE


def consequences(state: ZkState, instances: Collection[str], verb: str) -> tuple[str, ...]:
    """What clients notice of a `restart` or `stop`, with numbers; of a `start`, nothing."""
    if verb not in ("restart", "stop"):
        return ()
    names = set(instances)
    said = []
    clients = [(s.name, s.connections) for s in ensemble.servers(state) if s.name in names and s.connections]
    if clients:
        listed = ", ".join(f"{short(name)} {count}" for name, count in sorted(clients))
        total = plural(sum(count for _, count in clients if count), "client connection")
        said.append(f"{total} will move to another server ({listed}); sessions and their ephemerals stay")
    first = ensemble.leader(state)
    if first and first.name in names:
        how = "stands alone: nothing is served until it is back" if first.mode == "standalone" else "one election"
        said.append(f"{short(first.name)} leads, and stops last: {how}; no writes meanwhile")
        said.append(_long_election(first))
        if first.mode == "leader" and first.version in CALLED_BACK:
            said.append(
                f"an election of ZooKeeper {first.version} may not end (ZOOKEEPER-2164). Restart the others then, one "
                "after the other, and upgrade"
            )
    if verb == "stop":
        said.append(_left_over(state, names))
    return tuple(s for s in said if s)


def _long_election(first: Server) -> str:
    """That clients lose their sessions, where a new leader reads all data from its disk before it serves."""
    size = first.data_size_bytes or 0
    if first.mode != "leader" or first.version not in READS_ANEW or size < MUCH_TO_READ_BYTES:
        return ""
    return (
        f"ZooKeeper {first.version} reads all data anew for that ({format_size(size)}): clients with a timeout of "
        "seconds lose their sessions, and may end themselves, as brokers do"
    )


def _left_over(state: ZkState, names: set[str]) -> str:
    votes = ensemble.votes(state)
    if votes is None or not votes.voters & names:
        return ""
    left = in_step(state) - names
    return f"then {votes.describe(left)}: {max(0, votes.spare(left))} more may fail"
