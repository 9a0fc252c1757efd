"""Causes that several checks share: why servers do not serve, or do not form one ensemble."""

from __future__ import annotations

from collections.abc import Collection
from itertools import combinations

from bdops.checks.advice import Advice
from bdops.components.zk.facts import ensemble
from bdops.components.zk.facts.ensemble import short_name
from bdops.components.zk.facts.servers import EMPTY_TREE_ZNODES, find_server, synced_servers
from bdops.components.zk.state import Server, ZkState
from bdops.core.quorum import majority

LARGE_TREE_BYTES = 100 << 20
LARGE_TREE_ZNODES = 1_000_000
"""A server may need longer than `initLimit` (usually 20 seconds) to copy and load a tree of this size."""
STARTUP_S = 120


def diagnose_not_joining(state: ZkState) -> list[Advice]:
    """Explain servers that run but have not found a quorum."""
    if outdated := [s for s in state.servers or () if s.changed_file]:
        names = [short_name(s.name) for s in outdated]
        return [Advice("zk.config.restart_pending", servers=names, file=outdated[0].changed_file)]
    leader = ensemble.leader(state)
    advice = [Advice("zk.server.not_joining")]
    if leader and leader.mode == "leader" and leader.znodes is not None and leader.znodes <= EMPTY_TREE_ZNODES:
        return [Advice("zk.server.empty_leader"), *advice]
    if any(map(_has_large_tree, state.servers or ())):
        return [*advice, Advice("zk.server.init_limit")]
    if _all_lack_quorum(state):
        return [*advice, Advice("zk.server.restart_all")]
    return [*advice, Advice("zk.server.restart_idle")] if leader else advice


def _has_large_tree(server: Server) -> bool:
    return (server.data_size_bytes or 0) >= LARGE_TREE_BYTES or (server.znodes or 0) >= LARGE_TREE_ZNODES


def _all_lack_quorum(state: ZkState) -> bool:
    """Members outside the inventory count too, because they may be serving."""
    electing = {s.name for s in state.servers or () if s.error_code == "ZK_NOT_SERVING"}
    members = {s.name for s in ensemble.all_servers(state)} | (ensemble.configured_members(state) or set())
    return bool(electing) and electing >= members


def diagnose_unknown_members(state: ZkState) -> Advice:
    """Explain why servers respond but none reports the ensemble's members."""
    servers = state.servers or ()
    if outdated := [s for s in servers if s.changed_file]:
        names = [short_name(s.name) for s in outdated]
        return Advice("zk.config.file_changed", servers=names, file=outdated[0].changed_file)
    if error := next((s.session_error for s in servers if s.session_error), None):
        return Advice("zk.config.not_authenticated", error=error)
    if any("words" in s.closed for s in servers):
        return Advice("zk.interfaces.not_whitelisted")
    return Advice("zk.config.members_not_reported")


def diagnose_unreachable(state: ZkState, names: Collection[str]) -> Advice | None:
    """Explain servers that all hang, or all lack a pod. Return None if they just need to be started."""
    codes = {server.error_code if (server := find_server(state, name)) else None for name in names}
    if codes == {"ZK_NO_POD"}:
        return Advice("zk.server.no_pod")
    if codes != {"ZK_SILENT"}:
        return None
    if len(names) > 1:
        return Advice("zk.server.overloaded", servers=sorted(map(short_name, names)))
    (name,) = names
    return Advice("zk.server.hung", server=short_name(name), instance=name)


def diagnose_closed_port(state: ZkState, names: Collection[str]) -> Advice | None:
    """Explain servers that all refuse clients although their processes have run for minutes."""
    # A host reports the log and the election port only for a process that it has identified as the server.
    identified = [f for f in state.files or () if f.log is not None or f.election_port]
    running = {f.name for f in identified if (f.uptime_s or 0) >= STARTUP_S}
    refusing = {s.name for s in state.servers or () if s.error_code == "ZK_REFUSED"}
    if names and set(names) <= running & refusing:
        return Advice("zk.server.client_port_closed", servers=sorted(map(short_name, names)))
    return None


def diagnose_stale_voters(state: ZkState) -> Advice | None:
    """Explain voters that are not in the inventory and do not follow the leader."""
    source, synced, names = ensemble.config_source(state), ensemble.synced_voters(state), ensemble.names_by_id(state)
    if source is None or synced is None or ensemble.unidentified_servers(state):
        return None
    stale = [m.id for m in source.members or () if m.role == "participant" and m.id not in names]
    if not stale or synced >= len(synced_servers(state).intersection(ensemble.configured_members(state) or ())):
        return None
    return Advice("zk.config.stale_voters", members=[f"server.{id}" for id in stale], id=stale[0])


def diagnose_duplicate_id(state: ZkState) -> Advice | None:
    """Explain a server that does not serve and shares its ID. Its log misleads: it blames addresses and ports."""
    members = [s for s in state.servers or () if s.myid is not None and s.mode != "standalone"]
    for server in members:
        names = [short_name(s.name) for s in members if s.myid == server.myid]
        if len(names) > 1 and server.serving is False:
            return Advice("zk.config.duplicate_id", servers=names, id=server.myid)
    return None


def diagnose_outage(state: ZkState) -> Advice | None:
    """Explain a missing metric by the fact that no server serves."""
    return Advice("zk.server.none_serving") if all(s.serving is False for s in ensemble.all_servers(state)) else None


def diagnose_split(state: ZkState) -> Advice | None:
    """Explain leaders of two ensembles. Return None for an old leader that has not yet noticed its successor."""
    leaders = [s for s in ensemble.leaders(state) if s.members]
    pairs = [(a, b) for a, b in combinations(leaders, 2) if not ensemble.same_voters(a, b)]
    related = [pair for pair in pairs if ensemble.share_a_host(*pair)]
    if pairs and not related:
        return Advice("zk.leader.unrelated_ensembles")
    return Advice("zk.leader.split_brain") if any(_both_have_quorum(state, *pair) for pair in related) else None


def _both_have_quorum(state: ZkState, first: Server, second: Server) -> bool:
    """Return whether enough servers run for both to keep leading.

    Different member lists do not prove that: they also differ while voters are added.
    """
    voters = [ensemble.voter_ids(first), ensemble.voter_ids(second)]
    running = [s for s in ensemble.all_servers(state) if s.serving is not False and s.mode != "observer"]
    unread = set.union(*voters) - ensemble.names_by_id(state).keys()
    return len(running) + len(unread) >= sum(majority(len(ids)) for ids in voters)


def diagnose_missing_votes(state: ZkState) -> Advice | None:
    """Explain servers that are voters in the inventory but not in the ensemble's configuration."""
    names = [short_name(name) for name in ensemble.servers_without_vote(state)]
    return Advice("zk.config.no_vote", servers=names, first=names[0]) if names else None
