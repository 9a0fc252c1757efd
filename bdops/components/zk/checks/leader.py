"""Checks of the leader and of how closely its followers follow it."""

from __future__ import annotations

from bdops.checks.advice import Advice
from bdops.checks.model import Check, Finding, Limits, LowIsBad, Severity, Threshold, Verdict
from bdops.components.zk.checks.diagnosis import diagnose_split
from bdops.components.zk.checks.findings import server_finding, unread_finding
from bdops.components.zk.collect.parse import WRITE_LIMIT_BYTES
from bdops.components.zk.facts import ensemble
from bdops.components.zk.facts.ensemble import short_name
from bdops.components.zk.facts.servers import (
    SyncStatus,
    commits_nothing,
    down_and_waiting,
    find_server,
    sync_statuses,
    synced_servers,
    why_not_in_sync,
)
from bdops.components.zk.state import Server, ZkState, Zxid
from bdops.core.units import format_list, format_size, plural


def check_leader(state: ZkState, limits: Limits) -> Verdict:
    leaders = ensemble.leaders(state)
    if len(leaders) == 1:
        return _one_leader(state, leaders[0])
    if not leaders:
        return _unread_leader(state) or _no_leader(state)
    findings = tuple(server_finding(s.name, Severity.CRITICAL, f"mode {s.mode}, zxid {s.zxid}") for s in leaders)
    standalone = any(s.mode == "standalone" for s in leaders)
    advice = Advice("zk.config.standalone") if standalone else diagnose_split(state)
    return Verdict(f"{len(leaders)} servers claim to be the leader", findings, advice=[advice])


def _one_leader(state: ZkState, leader: Server) -> Verdict:
    name = short_name(leader.name)
    findings = tuple(
        server_finding(s.name, Severity.CRITICAL, f"follows server {s.leader_id}")
        for s in state.servers or ()
        if s.serving and None not in (s.leader_id, leader.myid) and s.leader_id != leader.myid
    )
    if findings:
        return Verdict(f"not all servers follow the leader {name}", findings)
    if commits_nothing(state):
        detail = f"no write since its election (zxid {leader.zxid}), and clients cannot open sessions"
        return Verdict(
            f"the leader {name} does not commit writes",
            (server_finding(leader.name, Severity.CRITICAL, detail),),
            advice=[Advice("zk.leader.not_committing", server=name)],
        )
    return Verdict(f"{name} runs in standalone mode" if leader.mode == "standalone" else f"{name} is the leader")


def _unread_leader(state: ZkState) -> Verdict | None:
    """Return UNKNOWN if a server that could not be queried may be the leader."""
    servers, votes = ensemble.all_servers(state), ensemble.votes(state)
    not_serving = [s for s in servers if s.serving is not True]
    followed = {s.leader_id for s in servers if s.serving and s.leader_id is not None}
    if followed and not_serving:
        names = format_list(short_name(ensemble.names_by_id(state).get(id, f"server.{id}")) for id in sorted(followed))
        return Verdict(f"could not query the leader {names}", tuple(map(unread_finding, not_serving)))
    unread = {s.name for s in servers if s.serving is None}
    if unread and (votes is None or votes.quorum(unread)):
        summary = f"the leader is unknown: could not query {format_list(map(short_name, sorted(unread)))}"
        return Verdict(summary, severity=Severity.UNKNOWN)
    return _leader_behind_followers(state)


def _leader_behind_followers(state: ZkState) -> Verdict | None:
    candidates = sorted(ensemble.possible_unread_leaders(state))
    if not candidates:
        return None
    findings = tuple(Finding(short_name(name), Severity.UNKNOWN, why_not_in_sync(state, name)) for name in candidates)
    unlisted = any(find_server(state, name) is None for name in candidates)
    advice = Advice("zk.quorum.unlisted_voters") if unlisted else None
    return Verdict("followers serve, but their leader could not be queried", findings, advice=[advice])


def _no_leader(state: ZkState) -> Verdict:
    down, _ = down_and_waiting(state)
    if down:
        finding = Finding("the leader", Severity.CRITICAL, "too few servers respond to elect one", tuple(sorted(down)))
    else:
        waiting = tuple(s.name for s in ensemble.all_servers(state) if s.name not in synced_servers(state))
        finding = Finding("the leader", Severity.CRITICAL, "the election has not succeeded", waiting)
    return Verdict("no leader: the ensemble does not serve clients", (finding,), advice=[Advice("zk.leader.none")])


def _needs_leader() -> Verdict:
    return Verdict("unknown without a leader", severity=Severity.UNKNOWN, advice=[Advice("zk.leader.required")])


def check_synced_followers(state: ZkState, limits: Limits) -> Verdict:
    leader, voters = ensemble.leader(state), ensemble.configured_members(state)
    if leader is None or voters is None:
        return _needs_leader()
    if leader.mode == "standalone":
        return Verdict("a standalone server has no followers")
    synced = ensemble.synced_voters(state)
    if synced is None and ensemble.reports_only_srvr(leader):
        synced = _followers_with_session(state, leader, voters)
    if synced is None:
        reason = leader.admin_error or leader.words_error or "zk_synced_followers is missing"
        return Verdict(f"the leader {short_name(leader.name)} reports no count: {reason}", severity=Severity.UNKNOWN)
    return _evaluate_followers(state, leader, len(voters), synced)


def _evaluate_followers(state: ZkState, leader: Server, voters: int, synced: int) -> Verdict:
    expected = voters - 1
    metrics = (LowIsBad("synced_followers", synced, warning=expected - 1),)
    missing_observers = _missing_observers(state, leader)
    if synced >= expected and not missing_observers:
        return Verdict(f"{synced} of {plural(expected, 'follower')} in sync", metrics=metrics)
    severity = Severity.CRITICAL if synced + 1 <= voters // 2 else Severity.WARNING
    findings = tuple(
        server_finding(name, severity, why_not_in_sync(state, name))
        for name, status in sync_statuses(state).items()
        if status not in (SyncStatus.IN_SYNC, SyncStatus.BEHIND)
    )
    missing = (
        f"{expected - synced} of {plural(expected, 'follower')}"
        if synced < expected
        else plural(missing_observers, "observer")
    )
    return Verdict(f"{missing} not in sync with the leader {short_name(leader.name)}", findings, metrics, severity)


def _missing_observers(state: ZkState, leader: Server) -> int:
    source = ensemble.config_source(state)
    if source is None or not source.observers_known or leader.synced_observers is None:
        return 0
    return max(0, len(ensemble.configured_members(state, "observer") or ()) - leader.synced_observers)


def _followers_with_session(state: ZkState, leader: Server, voters: frozenset[str]) -> int | None:
    """Count the followers that opened a session, which is a committed write. Return None if that is unknown."""
    followers = [s for s in state.servers or () if s.name in voters and s is not leader]
    # If no follower opens a session, they more likely reject bdops than fail.
    if any(s.serving and s.session is None for s in followers) or not any(s.session for s in followers):
        return None
    return len([s for s in followers if s.session and s.name in synced_servers(state)])


def check_pending_syncs(state: ZkState, limits: Limits) -> Verdict | None:
    leader = ensemble.leader(state)
    if leader is None:
        return _needs_leader()
    if leader.mode == "standalone":
        return Verdict("a standalone server has no pending syncs")
    if leader.pending_syncs is None:
        summary = f"the leader {short_name(leader.name)} does not report pending syncs"
        return None if ensemble.reports_only_srvr(leader) else Verdict(summary, severity=Severity.UNKNOWN)
    summary = f"{plural(leader.pending_syncs, 'sync')} pending on the leader {short_name(leader.name)}"
    return _leader_gauge(leader, limits["pending_syncs"], leader.pending_syncs, summary)


def check_zxid_lag(state: ZkState, limits: Limits) -> Verdict:
    leader = ensemble.leader(state)
    if leader is None or leader.zxid is None:
        return _needs_leader()
    limit = limits["zxid_lag"]
    findings: list[Finding] = []
    largest = 0
    for server in ensemble.all_servers(state):
        # ZK_SERVER_DOWN reports servers that are down, and ZK_LEADER a second leader.
        if server.serving is False or server.mode in ("leader", "standalone"):
            continue
        lag = ensemble.lag(server, leader)
        if lag is None:
            findings.append(unread_finding(server, "zxid"))
            continue
        largest = max(largest, lag)
        if (severity := limit.severity(lag)) is not Severity.OK:
            detail = f"{plural(lag, 'transaction')} behind: zxid {server.zxid}, the leader has {leader.zxid}"
            findings.append(server_finding(server.name, severity, detail))
    summary = f"followers are up to {plural(largest, 'transaction')} behind the leader {short_name(leader.name)}"
    return Verdict(summary, tuple(findings), (limit.metric(largest),))


def check_zxid_rollover(state: ZkState, limits: Limits) -> Verdict | None:
    leader = ensemble.leader(state)
    if leader is None or leader.zxid is None or leader.mode == "standalone":
        return None
    used = 100 * Zxid.of(leader.zxid).counter / Zxid.LAST_COUNTER
    return _leader_gauge(leader, limits["counter_used"], used, f"{used:.0f} % of this epoch's zxids are used")


def check_large_writes(state: ZkState, limits: Limits) -> Verdict | None:
    """Return None if the leader does not report its largest write (before 3.4.12), or the limit is unknown."""
    leader = ensemble.leader(state)
    if leader is None or leader.largest_write_bytes is None:
        return None
    largest, maximum = leader.largest_write_bytes, leader.write_limit_bytes or WRITE_LIMIT_BYTES
    if leader.write_limit_bytes is None and largest > maximum:
        return None  # The write succeeded, so the limit was raised to an unknown value.
    percent = 100 * largest / maximum
    summary = f"the largest write was {format_size(largest)}, {percent:.0f} % of jute.maxbuffer"
    return _leader_gauge(leader, limits["write_size"], percent, summary)


def _leader_gauge(leader: Server, limit: Threshold, value: float, summary: str) -> Verdict:
    severity = limit.severity(value)
    findings = () if severity is Severity.OK else (server_finding(leader.name, severity, summary),)
    return Verdict(summary, findings, (limit.metric(value),))


CHECKS: tuple[Check[ZkState], ...] = (
    Check("ZK_LEADER", check_leader, needs=("servers",)),
    Check("ZK_SYNCED_FOLLOWERS", check_synced_followers, needs=("servers",)),
    Check(
        "ZK_PENDING_SYNCS",
        check_pending_syncs,
        needs=("servers",),
        thresholds=(Threshold("pending_syncs", "", 10, 100),),
    ),
    Check("ZK_ZXID_LAG", check_zxid_lag, needs=("servers",), thresholds=(Threshold("zxid_lag", "", 10, 1000),)),
    Check(
        "ZK_ZXID_ROLLOVER",
        check_zxid_rollover,
        needs=("servers",),
        thresholds=(Threshold("counter_used", "%", 95, None),),
    ),
    Check(
        "ZK_LARGE_WRITES", check_large_writes, needs=("servers",), thresholds=(Threshold("write_size", "%", 80, None),)
    ),
)
