"""Reads from their logs why running nodes have not joined the cluster."""

from __future__ import annotations

import re
from collections.abc import Iterator
from datetime import timedelta

from bdops.components.es.facts.nodes import is_master_eligible, node_roles, unjoined_servers
from bdops.components.es.log_lines import LOG_RULES
from bdops.components.es.state import EsState
from bdops.logs.matcher import find_rule, split_runs
from bdops.logs.rules import LogRule, text_since

JOINS_WITHIN = timedelta(minutes=2)
"""A starting node responds before it has joined the cluster."""
UNHEALTHY = "es.unhealthy"
"""This log rule keeps a node out, although it is not in the group `not_joining`."""
_NOT_CAUSES = frozenset({"es.port_scan", "es.waits_for_election", "es.no_master", "es.waits_for_master", "es.no_users"})
"""These log rules describe a port scan, or only say that the node has not joined."""
DEPOSED = "es.deposed"
"""This log rule describes a master that loses its role before it has published the election."""
_WAITING = re.compile(r"(?:master|cluster-manager) not discovered (?:yet|or elected yet).*")


def join_failures(state: EsState) -> dict[str, tuple[LogRule, str] | None]:
    """Return the matching log rule and line, or None, for each instance that runs outside the cluster.

    Only lines since the node last started or joined count. A failure to find other nodes does not count while a master
    is down, or right after the node's start.
    """
    logs = {log.name: log.lines for log in state.logs or ()}
    known_roles, outside = node_roles(state), unjoined_servers(state)
    down = [s for s in state.servers or () if s.error_kind == "unreachable" and s not in outside]
    master_down = any(is_master_eligible(known_roles.get(s.name)) for s in down)
    causes: dict[str, tuple[LogRule, str] | None] = {}
    for server in outside:
        causes[server.instance] = None
        if lines := logs.get(server.instance):
            just_started = server.started_at is not None and state.taken_at - server.started_at < JOINS_WITHIN
            text = text_since("\n".join(split_runs(lines, LOG_RULES)[-1]), LOG_RULES.joined)
            reasons = [
                candidate
                for candidate in _join_rules()
                if not (candidate.needs_peers_up and (master_down or just_started))
            ]
            causes[server.instance] = find_rule(text.split("\n"), reasons)
    return causes


def election_message(state: EsState) -> str:
    """Return the servers' message about what an election needs, or an empty string.

    Elasticsearch before 8.7 and OpenSearch have no health report, so the masters' logs are used. A master that finds a
    quorum knows more than an isolated one, which knows more than one with an empty disk.
    """
    if state.stability and state.stability.waits_for:
        return state.stability.waits_for
    newest = (_WAITING.findall(text_since(log, LOG_RULES.joined))[-1:] for log in _logs_of_masters(state))
    candidates = [line for lines in newest for line in lines]
    return min(candidates, key=lambda line: ("quorum" not in line, lacks_votes(line)), default="")


def repeated_deposal(state: EsState) -> LogRule | None:
    """Return the log rule for elections that are repeatedly won and lost, if that is still happening.

    A winner logs that it has joined before it publishes, so the rounds are counted from its start.
    """
    if lacks_votes(election_message(state)):
        return None
    rule = next(candidate for candidate in LOG_RULES.nonfatal if candidate.id == DEPOSED)
    logs = list(_logs_of_masters(state))
    often = sum(len(rule.matching_lines(log)) for log in logs) >= rule.min_count
    return rule if often and any(rule.matching_lines(text_since(log, LOG_RULES.joined)) for log in logs) else None


def _logs_of_masters(state: EsState) -> Iterator[str]:
    """Yield the log since the last start of each master-eligible node that runs outside the cluster."""
    known_roles = node_roles(state)
    masters = {s.instance for s in unjoined_servers(state) if is_master_eligible(known_roles.get(s.name))}
    return ("\n".join(split_runs(log.lines or (), LOG_RULES)[-1]) for log in state.logs or () if log.name in masters)


def _join_rules() -> list[LogRule]:
    """Return the rules that keep a node out. Its own faults come before the discovery failures that they cause."""
    candidates = (
        *LOG_RULES.group("not_joining"),
        *(candidate for candidate in LOG_RULES.nonfatal if candidate.id == UNHEALTHY),
    )
    return sorted(
        (candidate for candidate in candidates if candidate.id not in _NOT_CAUSES),
        key=lambda candidate: candidate.needs_peers_up,
    )


def lacks_votes(waits_for: str) -> bool:
    """Return whether a node reports that it cannot find enough voters."""
    return "non-quorum" in waits_for or "not a quorum" in waits_for
