"""Selects and reads the server logs that `bdops why` uses as evidence."""

from __future__ import annotations

import os
import sys
from collections import Counter
from collections.abc import Collection, Iterable, Mapping, Sequence
from dataclasses import dataclass, field
from functools import partial

from bdops.checks.common_cause import BY_LOG
from bdops.cli.session import Session
from bdops.core.model import Cluster, Instance
from bdops.core.shell import command
from bdops.core.units import format_duration, format_list, plural
from bdops.diagnosis.causes import Explanation, Problem, blamed_in, host_of
from bdops.errors import UsageError
from bdops.logs.evidence import (
    RECENT_S,
    LogEvidence,
    LogTail,
    file_evidence,
    running_server_evidence,
    stopped_server_evidence,
    without_error,
)
from bdops.logs.files import read_log_lines
from bdops.logs.matcher import was_stopped
from bdops.logs.native_stacks import describe_no_stall, parse_native_threads
from bdops.logs.rules import LogRules
from bdops.logs.search import Tail, blocks
from bdops.plugin.component import Observation
from bdops.registry import component

BLAMED_FIRST = 16
"""A finding may blame hundreds of workers, and their masters must still be read."""
MAX_FILE_LINES, MAX_FILE_CHARS = 50_000, 16 << 20
LOG_OPTION_HINT = "Pass a log with `--log [INSTANCE=]FILE`."


@dataclass(frozen=True, slots=True, kw_only=True)
class LogSurvey:
    """The evidence from logs, the logs that were `read`, and the reason for each that was not."""

    logged: tuple[LogEvidence, ...] = ()
    read: tuple[str, ...] = ()
    unread: Mapping[str, str] = field(default_factory=dict)
    notes: tuple[str, ...] = ()

    def __add__(self, other: LogSurvey) -> LogSurvey:
        return LogSurvey(
            logged=self.logged + other.logged,
            read=self.read + other.read,
            unread={**self.unread, **other.unread},
            notes=self.notes + other.notes,
        )


def evidence_from_files(arguments: Sequence[str], observation: Observation) -> LogSurvey:
    """Return the evidence in the files of `--log`. Raises UsageError for a missing file or an unclear owner."""
    result = LogSurvey()
    for argument in arguments:
        is_file = os.path.exists(argument)  # noqa: PTH110 (Path.exists raises in an unreadable directory)
        owner, _, file = ("", "", argument) if is_file or "=" not in argument else argument.partition("=")
        server, system = _resolve_owner(owner, file, observation)
        log = LogTail(server=server, system=system, lines=tuple(_read_tail(file)))
        evidence = tuple(file_evidence(log, _rules(system)))
        result += LogSurvey(logged=evidence, read=(server,), notes=() if evidence else (_no_evidence_note(file, log),))
    return result


def _no_evidence_note(file: str, log: LogTail) -> str:
    if stacks := parse_native_threads(log.lines):
        return f"{file}: {describe_no_stall(stacks)}"
    return f"{file} has no error and no known problem since the last start."


def evidence_from_hosts(
    session: Session,
    observation: Observation,
    explanations: Sequence[Explanation],
    *,
    problems: Sequence[Problem],
    meant: Collection[str],
    but: Collection[str],
) -> LogSurvey:
    """Return the evidence in the logs of the blamed servers and of those in `meant`, except those in `but`."""
    from bdops.collect.recent_logs import SERVERS, read_log_tails

    clusters = session.inventory().clusters
    blamed = blamed_in(explanations)
    serving = {name: up for system, state in observation.states.values() for name, up in system.serving(state).items()}
    reported = _rules_in_findings(problems)
    # The log check has already explained a server that is down.
    skipped = {*but, *(name for name in reported if not serving.get(name))}
    selected = {*meant, *blamed} - skipped
    wanted = [instance for instance in reading_order(_with_log_rules(clusters), blamed) if instance.name in selected]
    readable, unread = _split_readable(wanted, problems, SERVERS)
    session.doing("reading logs")
    tails = read_log_tails(readable, {cluster.name: cluster.hosts for cluster in clusters}, timeout_s=session.timeout_s)
    logs: list[LogTail] = [tails.values[instance.name] for instance in readable if instance.name in tails.values]
    evidence = tuple(item for log in logs for item in _server_evidence(log, serving, blamed, reported.get(log.server)))
    unread |= tails.unread
    return LogSurvey(logged=evidence, read=tuple(log.server for log in logs), unread=unread, notes=_notes(logs, unread))


def _rules_in_findings(problems: Sequence[Problem]) -> dict[str, str | None]:
    """Return the rule ID that a log check has reported for each instance."""
    return {name: problem.cause for problem in problems if problem.code.endswith(BY_LOG) for name in problem.blames}


def _with_log_rules(clusters: Sequence[Cluster]) -> list[Instance]:
    deployments = (deployment for cluster in clusters for deployment in cluster.deployments)
    return [instance for each in deployments if component(each.component).messages for instance in each.instances]


def _split_readable(
    instances: Sequence[Instance], problems: Sequence[Problem], limit: int
) -> tuple[list[Instance], dict[str, str]]:
    """Return the instances whose logs to read, and the reason for skipping each of the others."""
    from bdops.transport.services.actions import has_log

    unreachable = {name for problem in problems if problem.code == "HOST_REACHABLE" for name in problem.blames}
    readable: list[Instance] = []
    unread = {}
    for instance in instances:
        if host_of(instance.name) in unreachable:
            unread[instance.name] = "the host is unreachable"
        elif not has_log(instance):
            unread[instance.name] = "the host has `ssh: none`"
        elif len(readable) >= limit:
            unread[instance.name] = f"at most {limit} logs are read; use `bdops why INSTANCE` for another"
        else:
            readable.append(instance)
    return readable, unread


def reading_order(instances: Sequence[Instance], blamed: Sequence[str]) -> list[Instance]:
    """Sort instances with the blamed ones first. The others take turns by role, rare roles such as masters first."""
    sizes = Counter(map(_role_key, instances))
    turns: Counter[tuple[object, ...]] = Counter()
    first = {name: n for n, name in enumerate(blamed[:BLAMED_FIRST])}
    ranks = {}
    for instance in sorted(instances, key=lambda i: i.name not in blamed):
        kind = _role_key(instance)
        turns[kind] += 1
        ranks[instance.name] = (first.get(instance.name, BLAMED_FIRST), turns[kind], sizes[kind])
    return sorted(instances, key=lambda i: ranks[i.name])


def is_called(name: str, word: str) -> bool:
    """Return whether a word names an instance, a part of its name between slashes, or its host."""
    return f"/{word}/" in f"/{name}/" or host_of(name) == word


def _role_key(instance: Instance) -> tuple[object, ...]:
    return instance.cluster, instance.component, instance.roles


def _server_evidence(
    log: LogTail, serving: Mapping[str, bool | None], blamed: Collection[str], reported_rule: str | None
) -> list[LogEvidence]:
    rules = _rules(log.system)
    subject = "/".join(log.server.split("/")[:2])
    peers = (up for name, up in serving.items() if name.startswith(f"{subject}/") and name != log.server)
    recent = partial(running_server_evidence, log, rules, is_blamed=log.server in blamed, others_run=False not in peers)
    if serving.get(log.server) is not False:
        return [item for item in recent(serves=True) if item.rule_id is None or item.rule_id != reported_rule]
    # A server that does not serve may still be running, and keep logging why.
    evidence = stopped_server_evidence(log, rules) or ([] if was_stopped(log.lines, rules) else recent(serves=False))
    return evidence or (without_error(log, rules) if log.server in blamed else [])


def _notes(logs: Sequence[LogTail], unread: Mapping[str, str]) -> tuple[str, ...]:
    by_reason: dict[str, list[str]] = {}
    for name, reason in unread.items():
        by_reason.setdefault(reason, []).append(name)
    notes = [f"Logs not read for {format_list(names, 3)}: {reason}." for reason, names in by_reason.items()]
    if notes:
        notes[-1] += f" {LOG_OPTION_HINT}"
    read = f"Read up to the last {format_duration(RECENT_S)} of {plural(len(logs), 'log')}."
    return (read, *notes) if logs else tuple(notes)


def _resolve_owner(owner: str, file: str, observation: Observation) -> tuple[str, str]:
    """Return the instance that a log belongs to, or the file's name if only its system is known, and the system."""
    systems = {subject: system for subject, (system, _) in observation.states.items() if system.messages}
    if not systems:
        raise UsageError(
            "--log needs the state of the system that wrote the log",
            hint="To explain a log on its own, run `bdops SYSTEM log FILE`.",
        )
    label = "standard input" if file == "-" else file
    named = {system.name for subject, system in systems.items() if owner in ("", subject, system.name)}
    if len(named) == 1:
        return label, named.pop()
    servers = {
        name: each.name for subject, each in systems.items() for name in each.serving(observation.states[subject][1])
    }
    matches = [owner] if owner in servers else [name for name in servers if owner and is_called(name, owner)]
    if len(matches) == 1:
        return matches[0], servers[matches[0]]
    raise _unclear_owner(owner, file, matches, {system.name for system in systems.values()})


def _unclear_owner(owner: str, file: str, matches: Sequence[str], systems: Collection[str]) -> UsageError:
    problem = f"{owner} matches {plural(len(matches), 'server')}" if owner else f"cannot tell which server wrote {file}"
    option = command("--log", f"{matches[0] if matches else 'NAME'}={file}")
    return UsageError(problem, hint=f"Name a server or its system ({format_list(sorted(systems))}): {option}")


def _read_tail(file: str) -> Iterable[str]:
    try:
        with open(sys.stdin.fileno() if file == "-" else file, "rb", closefd=file != "-") as stream:
            end = Tail(max_lines=MAX_FILE_LINES, max_chars=MAX_FILE_CHARS)
            for block in blocks(read_log_lines(stream, file)):
                end.extend(block)
            return end.lines()
    except OSError as e:
        raise UsageError(f"cannot read {file}: {e.strerror}", hint="Use --log FILE or --log INSTANCE=FILE.") from e


def _rules(system: str) -> LogRules:
    rules = component(system).messages
    assert rules is not None
    return rules
