"""What a server's own log says of why it does not serve, or refuses its clients."""

from __future__ import annotations

import re
from collections.abc import Iterable, Sequence
from dataclasses import replace

from bdops.checks.model import Check, Limits, Severity, Verdict
from bdops.components.zk.checks.diagnosis import same_id
from bdops.components.zk.facts import ensemble
from bdops.components.zk.facts.servers import NEW_TREE, Standing, standings
from bdops.components.zk.log_lines import LOG_RULES
from bdops.components.zk.state import Server, ZkState, Zxid
from bdops.core.units import plural
from bdops.logs.check import LogCause, advice_for_each, advice_from_logs, log_finding
from bdops.logs.matcher import find_rule
from bdops.logs.rules import LogRule


def told_by_logs(state: ZkState, *, causes_only: bool = False) -> LogCause:
    """What is wrong with each server by its own log, those first that do not start; only of those whose log tells.

    The advice is for the ensemble as it is: only where the others are a quorum may a server lose its data.
    causes_only: leave out what a server without an answer refuses or suffers, which need not be why it gives none.
    """
    logs = {f.name: f.log for f in state.files or () if f.log}
    where = standings(state)
    one_is_down = any(s.serving is False and s.error_code != "ZK_NOT_SERVING" for s in state.servers or ())
    found = {}
    for server in state.servers or ():
        troubles = [t for t in _expected(server, where[server.name]) if not (t.needs_peers_up and one_is_down)]
        if not causes_only and not server.serving and where[server.name] is Standing.UNKNOWN:
            troubles += LOG_RULES.group("rejecting")
        lines = [line for line in logs.get(server.name, ()) if not _caught_up(server, line)]
        if known := find_rule(lines, troubles):
            trouble, line = known
            found[server.name] = replace(trouble, advice=_advice(state, server.name, trouble)), line
    return dict(sorted(found.items(), key=lambda item: where[item[0]] is not Standing.DOWN))


def hint_by_logs(state: ZkState, names: Iterable[str]) -> str | None:
    """What to do about the first of these servers whose log tells why it does not serve, and others with the same."""
    wanted = set(names)
    told = told_by_logs(state, causes_only=True)
    return advice_from_logs({name: found for name, found in told.items() if name in wanted})


def _expected(server: Server, where: Standing) -> Sequence[LogRule]:
    """What may be wrong with a server in this state: what a log says of a fault that is over is no news."""
    known = LOG_RULES.groups
    if server.serving and where in (Standing.IN_STEP, Standing.BEHIND):
        return known["rejecting"]
    if where is Standing.DOWN:
        return known["fatal"]
    if server.serving is False and where is Standing.UNKNOWN:  # silent: its port may be somebody else's
        return (*known["fatal"], *known["not_joining"])
    return known["not_joining"] if server.serving is False or where is Standing.JOINING else ()


def _advice(state: ZkState, name: str, trouble: LogRule) -> str:
    where, first = standings(state), ensemble.leader(state)
    if trouble.advice_without_quorum is None:
        return trouble.advice
    if len(where) == 1:
        return trouble.advice_without_quorum
    if first and first.mode == "standalone":
        return f"The others stand alone, with data of their own. {trouble.advice_without_quorum}"
    up = {n for n, standing in where.items() if standing is Standing.IN_STEP} - {name}
    unread = {n for n, standing in where.items() if standing is Standing.UNKNOWN} - {name}
    votes = ensemble.votes(state)
    if votes and votes.quorum(up):
        if first and first.znodes is not None and first.znodes <= NEW_TREE:
            warning = "The others are a quorum with no data in it: this server may have the only copy."
            return f"{warning} {trouble.advice_without_quorum}"
        return f"The others are a quorum without it. {trouble.advice}"
    if unread and (votes is None or votes.quorum(up | unread)):
        return trouble.full_advice
    return f"The others are no quorum without it. {trouble.advice_without_quorum}"


def _caught_up(server: Server, line: str) -> bool:
    """Whether a client was refused for a write that the server has by now: it was a moment behind."""
    seen = re.search(r"has seen zxid (0x[0-9a-f]+)", line)
    return bool(seen and server.zxid and Zxid.of(server.zxid) >= Zxid.of(seen[1]))


def _logs(state: ZkState, limits: Limits) -> Verdict | None:
    """None where no log was found: the hosts are not ours to ask, or it is not where one is looked for."""
    read = [f.name for f in state.files or () if f.log is not None]
    if not read:
        return None
    told = told_by_logs(state)
    down = {s.name for s in state.servers or () if s.serving is False}
    findings = tuple(
        log_finding(name, Severity.CRITICAL if name in down else Severity.WARNING, *found)
        for name, found in told.items()
    )
    if not findings:
        return Verdict(f"the logs of {plural(len(read), 'server')} tell of no known trouble")
    hint = same_id(state) or advice_for_each(told)
    return Verdict(f"{plural(len(findings), 'server')} in trouble, by the log", findings, hint=hint)


CHECKS: tuple[Check[ZkState], ...] = (Check("ZK_SERVER_LOG", _logs, uses=("servers", "files")),)
