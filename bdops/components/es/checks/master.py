"""ES_MASTER: whether all nodes follow one responsive master, and why none is elected."""

from __future__ import annotations

import re
from collections.abc import Iterator, Mapping, Sequence
from datetime import timedelta

from bdops.checks.advice import Advice, Hint
from bdops.checks.model import Check, Finding, Limits, Metric, Severity, Verdict, worst
from bdops.components.es.checks.common import instances, server_finding
from bdops.components.es.checks.joining import election_message, lacks_votes, repeated_deposal
from bdops.components.es.facts.nodes import foreign_nodes, is_before_7, is_master_eligible, node_roles
from bdops.components.es.log_lines import LOG_RULES
from bdops.components.es.state import EsState, Server
from bdops.core.indexes import group_by
from bdops.core.quorum import majority
from bdops.core.units import format_list, plural
from bdops.logs.check import exit_hint, rule_hint

_LOOPBACK = r"(?:127\.0\.[01]\.1|\[::1\]|\[0:0:0:0:0:0:0:1\]):\d+"
_NO_SEED_HOSTS = (
    rf"using \[{_LOOPBACK}(?:, {_LOOPBACK})*\] from hosts providers and \[(?:(?!\}}, \{{).)*\] from last-known"
)
"""Without `discovery.seed_hosts`, a node only searches its own host and the nodes that it saw last."""
_STABILITY = {"yellow": Severity.WARNING, "red": Severity.CRITICAL, "unknown": Severity.UNKNOWN}


def check_master(state: EsState, limits: Limits) -> Verdict:
    followers = _followers_by_master(state)
    if not followers:
        return Verdict("unknown: no node reported its master", severity=Severity.UNKNOWN)
    masterless = instances(state, followers.pop("", ()))
    if not followers and (absent := _absent_voters(state)):
        return _lost_quorum(state, masterless, absent)
    detail = f"cannot find the elected master, {min(followers)}" if followers else "has no elected master"
    findings = (
        *(Finding(instance, Severity.CRITICAL, detail, (instance,)) for instance in masterless),
        *_evaluate_masters(state, followers),
        *_evaluate_stability(state),
    )
    metrics = (Metric("recent_masters", len(state.stability.recent_masters)),) if state.stability else ()
    if not findings:
        ((master, nodes),) = followers.items()
        return Verdict(f"{master} is the master of {plural(len(nodes), 'node')}", metrics=metrics)
    if not followers:
        reason = (state.stability and state.stability.waits_for) or "no election has been won"
        return Verdict(f"no master is elected: {reason}", findings, metrics, advice=_diagnose_election(state))
    return Verdict(_summarize_worst(findings), findings, metrics)


def _followers_by_master(state: EsState) -> dict[str, list[str]]:
    """Return the nodes that follow each master. The nodes without a master are under the empty string."""
    followers: dict[str, list[str]] = {}
    foreign = foreign_nodes(state)
    for server in state.servers or ():
        if server.master is not None and server.name not in foreign:
            followers.setdefault(server.master, []).append(server.name)
    return followers


def _evaluate_masters(state: EsState, followers: Mapping[str, Sequence[str]]) -> Iterator[Finding]:
    masters = sorted(followers)
    if len(masters) > 1:
        views = "; ".join(f"{master} (followed by {format_list(followers[master])})" for master in masters)
        yield Finding("elected master", Severity.CRITICAL, f"nodes disagree: {views}", instances(state, masters))
    unreachable = {server.name: server for server in state.servers or () if server.error_kind == "unreachable"}
    for server in (unreachable[master] for master in masters if master in unreachable):
        yield server_finding(server, Severity.CRITICAL, f"the elected master is not responding: {server.error}")


def _evaluate_stability(state: EsState) -> Iterator[Finding]:
    if (stability := state.stability) and stability.status in _STABILITY:
        recent = stability.recent_masters
        detail = f"{stability.symptom} (recent masters: {format_list(recent) or 'none'})"
        yield Finding("master stability", _STABILITY[stability.status], detail, instances(state, set(recent)))


def _summarize_worst(findings: Sequence[Finding]) -> str:
    severity = worst(finding.severity for finding in findings)
    by_detail = group_by((f for f in findings if f.severity is severity), lambda finding: finding.detail)
    return "; ".join(f"{format_list((f.object for f in group), 4)}: {detail}" for detail, group in by_detail.items())


def _master_eligible(state: EsState) -> list[Server]:
    known_roles = node_roles(state)
    return [server for server in state.servers or () if is_master_eligible(known_roles.get(server.name))]


def _absent_voters(state: EsState) -> list[str]:
    """Return the unreachable master-eligible nodes, if the election depends on them.

    The voting configuration may be smaller than the inventory, so a node's own report of missing votes also counts.
    """
    eligible = _master_eligible(state)
    absent = [server.name for server in eligible if server.error_kind == "unreachable"]
    return absent if lacks_votes(election_message(state)) or 2 * len(absent) >= len(eligible) else []


def _lost_quorum(state: EsState, masterless: Sequence[str], absent: Sequence[str]) -> Verdict:
    blames = instances(state, absent)
    return Verdict(
        f"no master is elected; master-eligible nodes that are down: {format_list(absent)}",
        tuple(Finding(instance, Severity.CRITICAL, "has no elected master", blames) for instance in masterless),
        advice=[exit_hint(state.logs, LOG_RULES, blames), Advice("es.master.voters_down", nodes=absent)],
    )


def _diagnose_election(state: EsState) -> list[Advice | Hint | None]:
    eligible = _master_eligible(state)
    if is_before_7(state):
        down = [server.name for server in eligible if server.error_kind == "unreachable"]
        return [
            Advice("es.nodes.start", nodes=down) if down else None,
            Advice("es.master.zen_minimum", majority=majority(len(eligible)), masters=len(eligible)),
        ]
    if rule := repeated_deposal(state):
        return [rule_hint(rule)]
    if _masters_lost_their_state(state, eligible) and not (state.stability and state.stability.waits_for):
        return [Advice("es.master.empty_disks")]
    return [_diagnose_formation_failure(state, election_message(state), eligible)]


def _diagnose_formation_failure(state: EsState, message: str, eligible: Sequence[Server]) -> Advice:
    """Interpret a message of Elasticsearch's `ClusterFormationFailureHelper`."""
    if re.search(r"initial_master_nodes|to bootstrap|not previously joined", message):
        return Advice("es.master.not_bootstrapped")
    if re.search(r"STALE_STATE_CONFIG|not master-eligible the last time", message):
        return Advice("es.master.roles_changed")
    discovered = message.partition("have discovered")[2].partition("discovery will continue")[0]
    if eligible and lacks_votes(message) and all(f"{{{server.name}}}" in discovered for server in eligible):
        return Advice("es.master.removed_voters")
    if re.search(_NO_SEED_HOSTS, message):
        return Advice("es.master.no_seed_hosts")
    if lacks_votes(message):
        return Advice("es.master.voters_not_found")
    if "quorum" not in message:
        return Advice("es.master.no_election")
    if node := _recently_started(state, eligible):
        return Advice("es.master.stale_node", node=node)
    return Advice("es.master.election_fails")


def _masters_lost_their_state(state: EsState, eligible: Sequence[Server]) -> bool:
    """Return whether some node reports a cluster UUID, but none of the responding master-eligible nodes does."""
    masters = [server for server in eligible if server.error is None]
    others_know = any(server.cluster_uuid for server in state.servers or () if server.error is None)
    return bool(masters) and others_know and not any(server.cluster_uuid for server in masters)


def _recently_started(state: EsState, eligible: Sequence[Server]) -> str | None:
    """Return the master-eligible node that started within a day and long after the others, which are a majority."""
    starts = sorted(((s.started_at, s.name) for s in eligible if s.started_at), reverse=True)
    if len(starts) < 3 or 2 * (len(starts) - 1) <= len(eligible):
        return None
    (last, name), (previous, _) = starts[:2]
    return name if last - previous > timedelta(minutes=5) and state.taken_at - last < timedelta(days=1) else None


CHECKS: tuple[Check[EsState], ...] = (
    Check("ES_MASTER", check_master, needs=("servers",), uses=("members", "cluster_uuid", "stability", "logs")),
)
