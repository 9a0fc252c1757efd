"""The logs that `bdops why` looks into: whose, in which order, and what it says of those that it has not read."""

from __future__ import annotations

import os
import sys
from collections import Counter
from collections.abc import Collection, Iterable, Mapping, Sequence
from dataclasses import dataclass, field
from functools import partial

from bdops.checks.common_cause import BY_LOG
from bdops.cli.session import Session
from bdops.core.model import Instance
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
"""A finding may blame hundreds of workers. Their masters are read all the same."""
BROUGHT_LINES, BROUGHT_CHARS = 50_000, 16 << 20
BY_HAND = "`--log [INSTANCE=]FILE` takes one by hand"


@dataclass(frozen=True, slots=True, kw_only=True)
class Looked:
    """What logs have told, which were `read`, and why each of the others was not. `notes` say that to people."""

    logged: tuple[LogEvidence, ...] = ()
    read: tuple[str, ...] = ()
    unread: Mapping[str, str] = field(default_factory=dict)
    notes: tuple[str, ...] = ()

    def __add__(self, other: Looked) -> Looked:
        return Looked(
            logged=self.logged + other.logged,
            read=self.read + other.read,
            unread={**self.unread, **other.unread},
            notes=self.notes + other.notes,
        )


def by_hand(given: Sequence[str], seen: Observation) -> Looked:
    """What the files of `--log` tell. Raises UsageError for one that is not there, or whose it is not known."""
    looked = Looked()
    for text in given:
        is_file = os.path.exists(text)  # noqa: PTH110 (that of Path raises, as in a folder that may not be read)
        whose, _, file = ("", "", text) if is_file or "=" not in text else text.partition("=")
        server, system = _owner(whose, file, seen)
        log = LogTail(server=server, system=system, lines=tuple(_lines_of(file)))
        logged = tuple(file_evidence(log, _messages(system)))
        looked += Looked(logged=logged, read=(server,), notes=() if logged else (_without_message(file, log),))
    return looked


def _without_message(file: str, log: LogTail) -> str:
    if stacks := parse_native_threads(log.lines):
        return f"{file}: {describe_no_stall(stacks)}"
    return f"in {file} bdops finds no error since the last start, and no harm that it knows"


def from_hosts(
    session: Session,
    seen: Observation,
    explained: Sequence[Explanation],
    *,
    problems: Sequence[Problem],
    meant: Collection[str],
    but: Collection[str],
) -> Looked:
    """What the logs tell of the servers that the explanation blames, and of those that are `meant`. Never raises.

    `problems` are all that the checks have found. The logs of `but` are at hand already.
    """
    from bdops.collect.recent_logs import SERVERS, read_log_tails

    clusters = session.inventory().clusters
    blamed = blamed_in(explained)
    told = {name: p.detail for p in problems if p.code.endswith(BY_LOG) for name in p.blames}
    away = {name for p in problems if p.code == "HOST_REACHABLE" for name in p.blames}
    serving = {name: does for one, state in seen.states.values() for name, does in one.serving(state).items()}
    every = [i for c in clusters for d in c.deployments if component(d.component).messages for i in d.instances]
    wanted = [
        i
        for i in in_order(every, blamed)
        if (i.name in meant or i.name in blamed) and i.name not in but
        if i.name not in told or serving.get(i.name)
    ]
    unread = {i.name: "no login on the host (`ssh: none`)" for i in wanted if i.host.ssh.none}
    unread |= {i.name: "the host is not reached" for i in wanted if host_of(i.name) in away}
    asked = [i for i in wanted if i.name not in unread]
    unread |= {i.name: f"{SERVERS} are read at the most; `bdops why INSTANCE` reads another" for i in asked[SERVERS:]}
    session.doing("reading logs")
    ends = read_log_tails(asked[:SERVERS], {c.name: c.hosts for c in clusters}, timeout_s=session.timeout_s)
    logs: list[LogTail] = [ends.values[i.name] for i in asked if i.name in ends.values]
    logged = [one for log in logs for one in _told_by(log, serving, blamed)]
    logged = [one for one in logged if not (one.means and one.means in told.get(one.servers[0], ""))]
    unread |= ends.unread
    return Looked(
        logged=tuple(logged), read=tuple(log.server for log in logs), unread=unread, notes=_notes(logs, unread)
    )


def in_order(instances: Sequence[Instance], blamed: Sequence[str]) -> list[Instance]:
    """The blamed ones first. Then one of each role in turn, the rarest roles first: masters are few."""
    sizes = Counter(map(_kind, instances))
    turns: Counter[tuple[object, ...]] = Counter()
    first = {name: n for n, name in enumerate(blamed[:BLAMED_FIRST])}
    ranks = {}
    for instance in sorted(instances, key=lambda i: i.name not in blamed):
        kind = _kind(instance)
        turns[kind] += 1
        ranks[instance.name] = (first.get(instance.name, BLAMED_FIRST), turns[kind], sizes[kind])
    return sorted(instances, key=lambda i: ranks[i.name])


def is_called(name: str, word: str) -> bool:
    """Whether a word means this instance: its name, a part of that between slashes, or its host."""
    return f"/{word}/" in f"/{name}/" or host_of(name) == word


def _kind(instance: Instance) -> tuple[object, ...]:
    return instance.cluster, instance.component, instance.roles


def _told_by(log: LogTail, serving: Mapping[str, bool | None], blamed: Collection[str]) -> list[LogEvidence]:
    known = _messages(log.system)
    subject = "/".join(log.server.split("/")[:2])
    others = (does for name, does in serving.items() if name.startswith(f"{subject}/") and name != log.server)
    lately = partial(
        running_server_evidence, log, known, is_blamed=log.server in blamed, others_run=False not in others
    )
    if serving.get(log.server) is not False:
        return lately(serves=True)
    # One that does not serve may run all the same, and say all the time why.
    found = stopped_server_evidence(log, known) or ([] if was_stopped(log.lines, known) else lately(serves=False))
    return found or (without_error(log, known) if log.server in blamed else [])


def _notes(logs: Sequence[LogTail], unread: Mapping[str, str]) -> tuple[str, ...]:
    by_reason: dict[str, list[str]] = {}
    for name, reason in unread.items():
        by_reason.setdefault(reason, []).append(name)
    notes = [f"logs not read of {format_list(names, 3)}: {reason}" for reason, names in by_reason.items()]
    if notes:
        notes[-1] += f". {BY_HAND}"
    read = f"logs read: the end of {plural(len(logs), 'log')}, {format_duration(RECENT_S)} back at the most"
    return (read, *notes) if logs else tuple(notes)


def _owner(whose: str, file: str, seen: Observation) -> tuple[str, str]:
    """The instance whose log it is (the file's name, where that is not said), and its system."""
    systems = {subject: one for subject, (one, _) in seen.states.items() if one.messages}
    if not systems:
        raise UsageError("--log needs the state of a system whose log it is", hint="or: bdops SYSTEM log FILE")
    label = "standard input" if file == "-" else file
    named = {one.name for subject, one in systems.items() if whose in ("", subject, one.name)}
    if len(named) == 1:
        return label, named.pop()
    servers = {name: one.name for subject, one in systems.items() for name in one.serving(seen.states[subject][1])}
    found = [name for name in servers if whose and is_called(name, whose)]
    if len(found) == 1 or whose in servers:
        return (whose, servers[whose]) if whose in servers else (found[0], servers[found[0]])
    said = f"{whose} names {plural(len(found), 'server')}" if whose else f"whose log is {label}?"
    names = format_list(sorted({system.name for system in systems.values()}))
    option = command("--log", f"{found[0] if found else 'NAME'}={file}")
    hint = f"name a server or its system ({names}): {option}"
    raise UsageError(said, hint=hint)


def _lines_of(file: str) -> Iterable[str]:
    try:
        with open(sys.stdin.fileno() if file == "-" else file, "rb", closefd=file != "-") as stream:
            end = Tail(max_lines=BROUGHT_LINES, max_chars=BROUGHT_CHARS)
            for block in blocks(read_log_lines(stream, file)):
                end.extend(block)
            return end.lines()
    except OSError as e:
        raise UsageError(f"cannot read {file}: {e.strerror}", hint="--log takes FILE, or INSTANCE=FILE") from e


def _messages(system: str) -> LogRules:
    known = component(system).messages
    assert known is not None
    return known
