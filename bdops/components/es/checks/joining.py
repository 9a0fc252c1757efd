"""Why nodes that run are not in the cluster, by their own logs. Pure."""

from __future__ import annotations

import re
from collections.abc import Iterator
from datetime import timedelta

from bdops.components.es.facts.nodes import may_lead, not_joined, roles
from bdops.components.es.log_lines import LOG_RULES
from bdops.components.es.state import EsState
from bdops.logs.matcher import find_rule, split_runs
from bdops.logs.rules import LogRule, text_since

JOINS_WITHIN = timedelta(minutes=2)
"""A node that has just been started answers before it is in the cluster."""
UNHEALTHY = "es.unhealthy"
"""The key in `logs.yaml` of the message that keeps a node out, though it is not in the list `not_joining`."""
NO_REASON = frozenset({"es.port_scan", "es.waits_for_election", "es.no_master", "es.waits_for_master", "es.no_users"})
"""The keys of the messages that tell of a scan of ports, or only that the node is out."""
DEPOSED = "es.deposed"
"""The key of the message of a master that is elected, and is none any more when it tells the others."""
_WAITING = re.compile(r"(?:master|cluster-manager) not discovered (?:yet|or elected yet).*")


def kept_out(state: EsState) -> dict[str, tuple[LogRule, str] | None]:
    """By instance, for each node that runs outside the cluster: the reason and its line; None where no log tells one.

    What a node wrote before it last started or joined is over. That it misses others says nothing while a master is
    down, or right after its start.
    """
    logs = {log.name: log.lines for log in state.logs or ()}
    known, out = roles(state), not_joined(state)
    down = [s for s in state.servers or () if s.error_kind == "unreachable" and s not in out]
    master_down = any(may_lead(known.get(s.name)) for s in down)
    found: dict[str, tuple[LogRule, str] | None] = {}
    for server in out:
        found[server.instance] = None
        if lines := logs.get(server.instance):
            young = server.started_at is not None and state.taken_at - server.started_at < JOINS_WITHIN
            text = text_since("\n".join(split_runs(lines, LOG_RULES)[-1]), LOG_RULES.joined)
            reasons = [t for t in _reasons() if not (t.needs_peers_up and (master_down or young))]
            found[server.instance] = find_rule(text.split("\n"), reasons)
    return found


def waited_for(state: EsState) -> str:
    """What an election needs, by the health report, else by the masters' logs; empty where neither tells.

    Elasticsearch before 8.7 and OpenSearch have no such report. A master that finds a quorum knows more than one that
    is cut off, and that one more than one with a new disk, which speaks of no quorum.
    """
    if state.stability and state.stability.waits_for:
        return state.stability.waits_for
    newest = (_WAITING.findall(text_since(log, LOG_RULES.joined))[-1:] for log in _logs_of_masters(state))
    told = [line for lines in newest for line in lines]
    return min(told, key=lambda line: ("quorum" not in line, lacks_votes(line)), default="")


def deposed(state: EsState) -> LogRule | None:
    """The message for elections that are won and undone again and again, if that goes on; else None.

    A winner writes that it has joined before it tells the others, so the rounds are counted from its start.
    """
    if lacks_votes(waited_for(state)):
        return None
    trouble = next(t for t in LOG_RULES.nonfatal if t.id == DEPOSED)
    logs = list(_logs_of_masters(state))
    often = sum(len(trouble.matching_lines(log)) for log in logs) >= trouble.min_count
    return trouble if often and any(trouble.matching_lines(text_since(log, LOG_RULES.joined)) for log in logs) else None


def _logs_of_masters(state: EsState) -> Iterator[str]:
    """What each master-eligible node that runs outside the cluster wrote since its start."""
    known = roles(state)
    masters = {s.instance for s in not_joined(state) if may_lead(known.get(s.name))}
    return ("\n".join(split_runs(log.lines or (), LOG_RULES)[-1]) for log in state.logs or () if log.name in masters)


def _reasons() -> list[LogRule]:
    """What can keep a node out; its own faults before those of finding others, which follow from them."""
    told = (*LOG_RULES.group("not_joining"), *(t for t in LOG_RULES.nonfatal if t.id == UNHEALTHY))
    return sorted((t for t in told if t.id not in NO_REASON), key=lambda t: t.needs_peers_up)


def lacks_votes(waits_for: str) -> bool:
    """Whether a node without a master waits for the votes of others that it does not find."""
    return "non-quorum" in waits_for or "not a quorum" in waits_for
