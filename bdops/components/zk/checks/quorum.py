"""ZK_QUORUM: the ensemble has a quorum, and keeps it if one more voter fails."""

from __future__ import annotations

from dataclasses import dataclass

from bdops.checks.advice import Advice, Hint
from bdops.checks.model import Check, Finding, Limits, LowIsBad, Metric, Severity, Verdict, worst
from bdops.components.zk.checks import diagnosis
from bdops.components.zk.checks.logs import hint_from_logs
from bdops.components.zk.facts import ensemble
from bdops.components.zk.facts.ensemble import short_name
from bdops.components.zk.facts.servers import (
    SyncStatus,
    down_and_waiting,
    find_server,
    sync_statuses,
    synced_servers,
    why_not_in_sync,
)
from bdops.components.zk.facts.votes import Votes
from bdops.components.zk.state import ZkState
from bdops.core.quorum import majority
from bdops.core.units import format_list, plural


@dataclass(frozen=True, slots=True, kw_only=True)
class Quorum:
    """The voters by status. `unread` are those among the `missing` that may be in sync.

    `leader_may_differ` means that the voters come from a follower's zoo.cfg, and the leader runs with an older file.
    """

    votes: Votes
    in_sync: frozenset[str]
    missing: list[str]
    unread: list[str]
    leader_may_differ: bool

    @property
    def severity(self) -> Severity:
        if not self.votes.quorum(self.in_sync):
            return Severity.UNKNOWN if self.votes.quorum(self.in_sync.union(self.unread)) else Severity.CRITICAL
        if not self.votes.is_known:
            return Severity.UNKNOWN
        if not self.votes.spare(self.in_sync):
            return Severity.WARNING
        return Severity.UNKNOWN if self.leader_may_differ else Severity.OK


def check_quorum(state: ZkState, limits: Limits) -> Verdict:
    leaders = ensemble.leaders(state)
    if len(leaders) > 1 and all(s.mode == "standalone" for s in leaders):
        summary = f"no quorum: {len(leaders)} servers run in standalone mode"
        return Verdict(summary, severity=Severity.CRITICAL, advice=[Advice("zk.config.standalone")])
    votes = ensemble.votes(state)
    if votes is None:
        return Verdict("the voters are unknown: no server reported its configuration", severity=Severity.UNKNOWN)
    quorum = _measure(state, votes)
    findings, metrics = _findings(state, quorum), _metrics(quorum)
    if quorum.severity is Severity.OK and (shared := _host_with_quorum(state, quorum)):
        host, count = shared
        summary = f"{count} voters run on {host}, so the failure of that host loses the quorum"
        return Verdict(summary, findings, metrics, Severity.WARNING, advice=[Advice("zk.quorum.one_host", host=host)])
    return Verdict(_summary(state, quorum), findings, metrics, quorum.severity, advice=_diagnose(state, quorum))


def _measure(state: ZkState, votes: Votes) -> Quorum:
    in_sync = votes.voters & synced_servers(state)
    missing = sorted(votes.voters - in_sync)
    leader, source = ensemble.leader(state), ensemble.config_source(state)
    return Quorum(
        votes=votes,
        in_sync=in_sync,
        missing=missing,
        unread=[name for name in missing if _may_be_in_sync(state, name)],
        leader_may_differ=bool(leader and leader.changed_file and source is not leader and source is not None),
    )


def _may_be_in_sync(state: ZkState, name: str) -> bool:
    server = find_server(state, name)
    return server is None or (server.serving is not False and sync_statuses(state)[name] is SyncStatus.UNKNOWN)


def _findings(state: ZkState, quorum: Quorum) -> tuple[Finding, ...]:
    down, waiting = down_and_waiting(state)
    findings = []
    for name in quorum.missing:
        severity = Severity.UNKNOWN if name in quorum.unread else worst((quorum.severity, Severity.WARNING))
        if name in waiting:
            findings.append(Finding(short_name(name), severity, "running, waiting for a quorum", tuple(sorted(down))))
        else:
            blames = (name,) if find_server(state, name) else ()
            findings.append(Finding(short_name(name), severity, why_not_in_sync(state, name), blames))
    return tuple(findings)


def _metrics(quorum: Quorum) -> tuple[Metric, ...]:
    voters = len(quorum.votes.voters)
    needed = majority(voters) if quorum.votes.is_uniform else None
    return (
        Metric("voters_configured", voters),
        LowIsBad("voters_caught_up", len(quorum.in_sync), warning=needed, critical=needed and needed - 1),
    )


def _host_with_quorum(state: ZkState, quorum: Quorum) -> tuple[str, int] | None:
    """Return a host whose failure alone loses the quorum, and its number of voters."""
    for host, names in ensemble.shared_hosts(state).items():
        if not quorum.votes.quorum(quorum.in_sync - names):
            return host, len(names & quorum.votes.voters)
    return None


def _racks_with_quorum(state: ZkState, quorum: Quorum) -> list[str]:
    """Return the racks whose failure alone loses the quorum. This is no warning, as one of two racks always does."""
    expected = state.expected or ()
    members = {rack: {e.name for e in expected if e.rack == rack} for rack in {e.rack for e in expected if e.rack}}
    return sorted(rack for rack, names in members.items() if not quorum.votes.quorum(quorum.in_sync - names))


def _summary(state: ZkState, quorum: Quorum) -> str:
    counts = quorum.votes.describe(quorum.in_sync)
    if quorum.severity is Severity.UNKNOWN:
        return _unknown_summary(state, quorum, counts)
    if quorum.severity is Severity.CRITICAL:
        return f"quorum at risk: only {counts}" if ensemble.leader(state) else f"quorum lost: {counts}"
    if quorum.severity is Severity.WARNING:
        return f"one more failure loses the quorum: {counts}"
    summary = f"{counts}, any {quorum.votes.spare(quorum.in_sync)} may fail"
    racks = _racks_with_quorum(state, quorum)
    return f"{summary}, but not all of rack {' or '.join(racks)}" if racks else summary


def _unknown_summary(state: ZkState, quorum: Quorum, counts: str) -> str:
    source, synced = ensemble.config_source(state), ensemble.synced_voters(state)
    if quorum.unread:
        summary = f"could not query {format_list(map(short_name, quorum.unread))}: {counts}"
        return summary if synced is None else f"{summary}; the leader counts {synced + 1} including itself"
    if source is None:
        servers = plural(len(quorum.votes.voters), "server")
        return f"no server reports the voters; {len(quorum.in_sync)} of {servers} in the inventory are in sync"
    if quorum.leader_may_differ:
        return f"the leader may count other voters than the zoo.cfg of {short_name(source.name)}: {counts}"
    return f"the vote weights are unknown; with equal weights, {counts}"


def _diagnose(state: ZkState, quorum: Quorum) -> list[Advice | Hint | None]:
    votes, severity = quorum.votes, quorum.severity
    if severity is Severity.WARNING and votes.is_uniform and not quorum.missing:
        return [_diagnose_small_ensemble(state)]
    cause = (
        diagnosis.diagnose_split(state)
        or diagnosis.diagnose_duplicate_id(state)
        or hint_from_logs(state, quorum.missing)
        or diagnosis.diagnose_closed_port(state, quorum.missing)
    )
    advice: list[Advice | Hint | None] = [cause] if cause else [*_diagnose_missing(state, quorum)]
    if severity is Severity.CRITICAL and votes.is_uniform and len(votes.voters) == 2:
        advice.append(Advice("zk.quorum.two_voters"))
    if severity is Severity.UNKNOWN and not quorum.unread and not any(advice):
        has_weights = ensemble.has_unknown_weights(state) and not quorum.leader_may_differ
        return [Advice("zk.quorum.weights_unknown") if has_weights else diagnosis.diagnose_unknown_members(state)]
    return advice


def _diagnose_small_ensemble(state: ZkState) -> Advice:
    if len(ensemble.leaders(state)) > 1:
        return Advice("zk.config.standalone")
    return diagnosis.diagnose_missing_votes(state) or Advice("zk.quorum.too_small")


def _diagnose_missing(state: ZkState, quorum: Quorum) -> list[Advice | None]:
    missing, statuses = set(quorum.missing), sync_statuses(state)
    if not missing:
        return []
    if ensemble.config_source(state) and all(statuses.get(name) is SyncStatus.OBSERVING for name in missing):
        return [Advice("zk.config.observer_counted_as_voter")]
    electing = {name for name in missing if _lacks_quorum(state, name)}
    syncing = {name for name in missing if _is_syncing(state, name)}
    if electing == missing:
        return [*diagnosis.diagnose_not_joining(state)]
    if syncing == missing:
        return [Advice("zk.quorum.syncing", servers=sorted(map(short_name, syncing)))]
    if quorum.severity is Severity.CRITICAL:
        return _diagnose_lost_quorum(state, quorum.votes, missing - electing - syncing)
    return _diagnose_unlisted_voters(state, quorum)


def _diagnose_lost_quorum(state: ZkState, votes: Votes, down: set[str]) -> list[Advice | None]:
    if votes.quorum(votes.voters - down):
        return [Advice("zk.quorum.no_election")]
    cause = diagnosis.diagnose_unreachable(state, down) or Advice(
        "zk.quorum.start", servers=sorted(map(short_name, down))
    )
    return [cause] if cause.id == "zk.server.no_pod" else [cause, Advice("zk.quorum.lost_permanently")]


def _diagnose_unlisted_voters(state: ZkState, quorum: Quorum) -> list[Advice | None]:
    """Explain missing voters that the inventory does not list."""
    unlisted = {name for name in quorum.missing if find_server(state, name) is None}
    if unlisted and unlisted.issuperset(quorum.unread) and not quorum.votes.quorum(quorum.in_sync):
        # A server that serves has a quorum, so then the others are not lost.
        return [Advice("zk.quorum.unlisted_voters"), None if quorum.in_sync else Advice("zk.quorum.lost_permanently")]
    if unlisted.issuperset(quorum.missing):
        return [diagnosis.diagnose_stale_voters(state)]
    return [diagnosis.diagnose_unreachable(state, quorum.missing)]


def _lacks_quorum(state: ZkState, name: str) -> bool:
    server = find_server(state, name)
    return server is not None and (server.error_code == "ZK_NOT_SERVING" or server.read_only is True)


def _is_syncing(state: ZkState, name: str) -> bool:
    server = find_server(state, name)
    follows = server is not None and server.mode in ("follower", "observer") and not server.read_only
    return follows and sync_statuses(state)[name] in (SyncStatus.JOINING, SyncStatus.BEHIND)


CHECKS: tuple[Check[ZkState], ...] = (Check("ZK_QUORUM", check_quorum, needs=("servers",), uses=("files",)),)
