"""The check that each system has of the logs of its servers that do not serve: why they ended, and what to do. Pure."""

from __future__ import annotations

from collections.abc import Callable, Collection, Iterator, Mapping, Sequence
from typing import Any

from bdops.checks.model import Check, Finding, Limits, Severity, Verdict
from bdops.core.units import format_list, plural
from bdops.logs.matcher import UNKNOWN, LogRule, LogRules, ServerLog, find_exit_cause, interpret_unknown_error

Logs = Sequence[ServerLog]
LogCause = Mapping[str, tuple[LogRule, str]]
"""What is wrong with servers by their own logs, each by its name, with the line that tells it."""


def hint_from_logs(logs: Logs | None, known: LogRules, down: Collection[str]) -> str | None:
    """What to do about the first of these servers whose log tells why it ended, and about others with the same."""
    return advice_from_logs(
        {
            log.name: found
            for log in logs or ()
            if log.name in down and (found := find_exit_cause(log.lines or (), known))
        },
        known,
    )


def advice_from_logs(told: LogCause, known: LogRules | None = None) -> str | None:
    """What to do about the first of these servers, and about others with the same; None for none."""
    return next(_addressed(told, known), None)


def advice_for_each(told: LogCause, known: LogRules | None = None) -> str:
    """What to do about each of these servers: a line for those with the same advice."""
    return "\n".join(_addressed(told, known))


def hint_about(hint: str, servers: Collection[str], *, logged: Collection[str]) -> str:
    """A check's hint without the advice that is for other servers than these; `logged` are those whose logs tell."""
    own, known = set(map(_short, servers)), set(map(_short, logged))
    lines = [(line, set(line.partition(": ")[0].split(", "))) for line in hint.split("\n")]
    foreign = {line: names for line, names in lines if own and names <= known - own}
    kept = [line for line, _ in lines if line not in foreign]
    if foreign and not any(names <= known and names & own for _, names in lines):
        others = format_list(sorted(set().union(*foreign.values())))
        kept.insert(0, f"read its own log: bdops has found a cause only in that of {others}, and it may be another one")
    return "\n".join(kept)


def _addressed(told: LogCause, known: LogRules | None) -> Iterator[str]:
    names: dict[str, list[str]] = {}
    for name, (trouble, line) in told.items():
        read = (
            interpret_unknown_error(line, known, system=trouble.system).sentences
            if trouble.key == UNKNOWN or trouble.wraps
            else ()
        )
        for advice in (trouble.advice, *read):
            names.setdefault(advice, []).append(_short(name))
    return (f"{', '.join(servers)}: {advice}" for advice, servers in names.items())


def log_finding(name: str, severity: Severity, trouble: LogRule, line: str) -> Finding:
    """What the log of one server tells."""
    return Finding(_short(name), severity, f"{trouble.means}: `{line}`", (name,))


def log_check(
    code: str,
    known: LogRules,
    severity: Severity = Severity.CRITICAL,
    *,
    running: Callable[[Any], Mapping[str, tuple[LogRule, str] | None]] = lambda state: {},
    uses: tuple[str, ...] = (),
) -> Check[Any]:
    """A check of the state's `logs`. It is left out where there are none: nothing is down, or no host may be asked.

    severity: how grave one server's end is. Where one may be missing, that is for other checks to say.
    running: of a state the servers that run outside their cluster, each with the reason that its log tells, if any.
    uses: the readings that this needs.
    """

    def judge(state: Any, limits: Limits) -> Verdict | None:
        read = [log for log in state.logs or () if log.lines is not None]
        if not read:
            return None
        out = running(state)
        why = {log.name: out[log.name] if log.name in out else find_exit_cause(log.lines or (), known) for log in read}
        told = {name: found for name, found in why.items() if found}
        ways = ("out of the cluster" if name in out else "down" for name in told or why)
        how = " or ".join(sorted(set(ways)))
        if not told:
            return Verdict(f"{plural(len(read), 'server')} {how}, and no log tells why in words that bdops knows")
        findings = tuple(log_finding(name, severity, *found) for name, found in told.items())
        summary = f"{plural(len(findings), 'server')} {how} for a reason that the log tells"
        return Verdict(summary, findings, hint=advice_for_each(told, known))

    return Check(code, judge, uses=("logs", *uses))


def _short(name: str) -> str:
    """`node3/datanode` of `prod/hdfs/node3/datanode`."""
    return "/".join(name.split("/")[2:]) or name
