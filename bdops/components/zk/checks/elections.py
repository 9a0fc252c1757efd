"""Whether the servers can call each other, which nobody needs until one is restarted."""

from __future__ import annotations

from bdops.checks.model import Check, Finding, Limits, Severity, Verdict
from bdops.components.zk.checks.logs import hint_by_logs
from bdops.components.zk.facts import ensemble
from bdops.components.zk.facts.ensemble import short
from bdops.components.zk.facts.servers import HEARS_ITSELF, in_step, not_called
from bdops.components.zk.state import ZkState
from bdops.core.units import plural

OWN_HOST = (
    "On its own host the name in its `server.N` line means 127.0.0.1 or 127.0.1.1. Give it the host's real address in "
    "/etc/hosts, or set `quorumListenOnAllIPs=true` in its zoo.cfg, and restart it after `bdops zk can-stop`"
)
THESE_FIRST = (
    "Restart the servers named before any other, one after the other: `bdops zk restart NODE`. Another one that stops "
    "before that may not join again"
)
NONE_SERVES = "Nothing is served now. Restart the servers named on their hosts, one right after the other"
TOO_MANY = (
    "Restart no server for now: it would not join again, as too few can answer it. Choose a quiet time, and restart "
    "the servers named on their hosts, one right after the other, without waiting until each has joined, the leader "
    "last. Once most of them are back they elect a leader. Nothing is served for some seconds, and nothing is lost"
)


def _election_port(state: ZkState, limits: Limits) -> Verdict | None:
    """None where no host told."""
    told = {f.name for f in state.files or () if f.election_port}
    told |= {s.name for s in state.servers or () if s.election_port}
    if not told:
        return None
    silent = not_called(state)
    findings = tuple(Finding(short(name), Severity.WARNING, why, (name,)) for name, why in silent.items())
    if not findings:
        return Verdict(f"{plural(len(told), 'server')} can be called by the others")
    return Verdict(f"{plural(len(findings), 'server')} that the others cannot call", findings, hint=_hint(state))


def _hint(state: ZkState) -> str:
    silent, votes = not_called(state), ensemble.votes(state)
    up = in_step(state)
    if set(silent.values()) == {HEARS_ITSELF}:
        return OWN_HOST
    if all(s.serving is False for s in ensemble.servers(state)):
        return hint_by_logs(state, silent) or NONE_SERVES
    joins = votes is None or any(votes.quorum(up - silent.keys() - {name}) for name in silent)
    return THESE_FIRST if joins else TOO_MANY


CHECKS: tuple[Check[ZkState], ...] = (Check("ZK_ELECTION_PORT", _election_port, uses=("servers", "files")),)
