"""Are all servers there, since when, and of which release?"""

from __future__ import annotations

import re
from collections.abc import Iterator, Sequence
from dataclasses import replace
from datetime import datetime
from functools import partial

from bdops.checks.model import Check, Finding, Limits, Metric, Severity, Threshold, Verdict
from bdops.components.doris import facts
from bdops.components.doris.checks import known_bugs, notices, quorum
from bdops.components.doris.checks.common import before_a_start, in_lines, with_looks
from bdops.components.doris.log_lines import LOG_RULES
from bdops.components.doris.state import Backend, DorisState, Member, Server, short_name
from bdops.core.units import format_duration, format_list, plural

JUST_STARTED_S = 900
"""Long enough for a check that runs each five minutes to see a crash that systemd has covered up."""
NOT_LISTED = "the cluster does not list it: it was dropped, or is known by another address (`known_as`)"
COMPARE = "hold the inventory against `bdops doris status`. Never start a dropped FE with its old metadata"
TWO_ADDRESSES = (
    "is the address that the inventory lacks one of the same host? Then the server has chosen another of its "
    "addresses. One that stays goes into `known_as`. One that moves, as that of keepalived, breaks the cluster: set "
    "`priority_networks` to the host's own, with the mask /32.\n"
    "An FE's metadata hold its address: copy `meta_dir` first, and follow Doris's steps for a change of address. "
    "Drop no BE that has tablets"
)
ON_LOOPBACK = (
    "the cluster lists a loopback address, which no other host reaches. Most often `priority_networks` is missing or "
    "fits no address of that host: write it with a mask, such as 10.0.0.5/32.\n"
    "An FE's metadata hold its address, and it does not start with another: copy `meta_dir` first, and follow Doris's "
    "steps for a change of address. Drop no BE that has tablets.\n"
    "Is all of Doris meant to stay on one machine? Then put that address into `known_as`"
)
MOVED = (
    "did the dead server get a new address? One that runs is not listed. If so, give it its old address back.\n"
    "Drop no BE that has tablets, and keep its data folders. `enable_fqdn_mode` (2.0) lets a cluster use names.\n"
    "If not, read the log of the dead one, and start it"
)
WAY_BACK = (
    "from that BE, try the master's name and its `rpc_port` (9020): be.WARNING has the error. If all BEs are named, "
    "look at the master's fe.log.\n"
    "The BEs call the address that `bdops doris status -v` shows for the master. Is that of a bridge or of loopback? "
    "Then it lacks `priority_networks`. Its metadata hold the address: copy `meta_dir`, and follow Doris's steps for a "
    "change of address.\n"
    "For a minute after an election this is normal"
)
RUNS_UNHEARD = (
    "it runs, and needs no start. From the master, try its `heartbeat_port` (BE) or `rpc_port` (FE), and see that "
    "`priority_networks` gives it the address that the cluster lists. Its log has more"
)
HANGS = (
    "the master hears it, so its process runs and needs no start. Does a login hang on its own host too? If not, look "
    "for a firewall before its query port.\n"
    "Else take `jstack PID` twice before any restart: it shows who holds a lock. Look for pauses in fe.gc.log, and "
    "for a line that fills fe.log (`bdops doris log fe.log`)"
)
NEVER_HEARD = (
    "the master has never heard it. If it runs, it was added by a wrong address or port: a BE takes its "
    "`heartbeat_service_port` (9050), an FE its `edit_log_port` (9010). Else read its be.out or fe.log.\n"
    "Has it written nothing? Then its script may end too early: start it by hand with `bash -x`"
)
HEARTBEAT_ERRORS = {
    "UnknownHost|nknown host": "the master cannot resolve its name: try `getent hosts NAME` there. A pod has a name "
    "only while it exists",
    "NoRouteToHost|No route to host|connect timed out|Network is unreachable": "the master does not reach its host. Is "
    "that up, and has it still this address? Then look for a firewall before its heartbeat port",
    "Read timed out": "it takes the heartbeat's connection and does not answer, so it may stand still: look at its "
    "host's memory and disks, and take `pstack` (BE) or `jstack` (FE) before you restart it",
}
LONG_GONE = (
    "the master keeps its journal while an FE lacks the newest image, so `meta_dir/bdb` grows on the others. That can "
    "fill their disks, and break their next start.\n"
    "Start it: `bdops doris log fe.log` says why it ended. Is it gone for good? Then drop it (`ALTER SYSTEM DROP "
    "OBSERVER` or `FOLLOWER`), and never start it with its old metadata"
)
TOO_OLD = (
    "it ran an older release than the master does, and may have ended on a journal entry that it does not know. Start "
    "it with the master's release. `bdops doris log fe.log` says why it ended"
)
MASTER_FIRST = (
    "the master is of a newer release than these FEs, and they may end on its journal: upgrade them now, one by one. "
    "Begin with any that is down, and ask `bdops doris can-stop` before each other one. Do not take the master back"
)
RELEASES = ((0, 13), (0, 14), (0, 15), (1, 1), (1, 2), (2, 0), (2, 1), (3, 0))
"""Those that an upgrade should not skip, as far as the manuals name them."""
SLOW_START = (
    "does its process run? Then it may still be starting: a BE opens its ports only when it has loaded all its "
    "tablets, and with {tablets:,} that can take many minutes. Wait, as a restart begins anew. `bdops doris log "
    "be.INFO` shows whether it is at that.\n"
    "Is the process gone? `bdops doris log be.out` explains what it wrote. Then start it"
)
TOGETHER_S = 120
NOT_YET_COUNTED = ", and the master waits for its first report"
TOGETHER = (
    "they went at the same time. If nobody stopped them, one query or load may have crashed them all: look for the "
    "same `Query id` in their be.out, and find it in fe.audit.log.\n"
    "Have its owner hold it back, and start those that are down. No stack there? Then `dmesg -T` shows a kill for "
    "memory.\n"
    "Do they end again after each start? A compaction or a schema change fails alike on each replica: `bdops doris "
    "log be.out` tells that from the stack"
)
ALL_FRONTENDS = (
    "start all followers, with their metadata as it is, but none that was dropped from the cluster. Do not wait for "
    "the first: it opens no port until a majority runs.\n"
    "`bdops doris log fe.log` says why each ended. A master ends by itself once it has lost its majority, so the cause "
    "may be in the logs of the others"
)
NO_QUERY_PORT = (
    "its HTTP port answers, so its process runs and needs no start. Is `query_port` in the inventory that of its "
    "fe.conf? Then it is still starting, or its start failed halfway: read the first errors in its fe.log"
)
STOPPING = "it waits for its running queries. Stop no other BE, and do not start it until its process has ended"
NO_BACKENDS = (
    'is the cluster new? To start a BE is not enough: add each with `ALTER SYSTEM ADD BACKEND "HOST:9050"`.\n'
    "Did it have BEs? Then they were dropped, or the FE has started on an empty or wrong `meta_dir`. Add none, and "
    "keep their data folders and `cluster_id` files as they are, until the FE has its metadata again"
)
NOT_RUNNING = "Does the process of a BE that is silent run? If not, `bdops doris log be.out` says why it ended"


def _down(role: str, state: DorisState, limits: Limits) -> Verdict:
    reading, title = ("frontends", "FE") if role == "fe" else ("backends", "BE")
    members: tuple[Member, ...] | None = getattr(state, reading)
    if members is None:
        return _by_own_word(state, role, title, state.unread.get(reading, "not read"))
    strangers = facts.unlisted_instances(state, role)
    findings = [_with_loads(state, member, found) for member in members if (found := _of_member(state, member))]
    unheard = list(_without_reports(state)) if role == "be" else []
    findings += unheard
    for name in strangers:
        server = facts.find_server(state, name)
        silent = f"; it does not answer: {server.error or 'no reason'}" if server and server.answers is False else ""
        findings.append(Finding(short_name(name), Severity.WARNING, NOT_LISTED + silent, (name,)))
    up = sum(bool(facts.is_up(state, member)) for member in members)
    summary = f"{up} of {plural(len(members), title)} alive"
    if unknown := [member.address for member in members if not member.instance]:
        summary += f"; not in the inventory: {format_list(unknown, 3)}"
    if not members:
        is_down = any((server := facts.find_server(state, name)) and server.answers is False for name in strangers)
        advice = in_lines((notices.on_bridge(state), NO_BACKENDS, NOT_RUNNING * is_down)) if role == "be" else None
        return Verdict(f"the cluster has no {title}", tuple(findings), severity=Severity.CRITICAL, hint=advice)
    if role == "be" and not findings:
        summary = with_looks(summary, (*_silent_backends(state), *notices.of_backends(state)))
    only_strangers = strangers and len(findings) == len(strangers)
    hint = ON_LOOPBACK if any(address.startswith(notices.LOOPBACK) for address in unknown) else COMPARE
    if hint == COMPARE and _may_be_listed(state, members, strangers):
        hint = f"{TWO_ADDRESSES}.\nIs it another host? Then {COMPARE}"
    verdict = Verdict(summary, tuple(findings), (Metric("down", len(members) - up),))
    if unheard and len(findings) == len(unheard) + len(strangers):
        hints = in_lines((_for_reports(state), hint if strangers else None))
        return replace(verdict, summary=f"{summary}, {len(unheard)} without reports", hint=hints)
    stopping = [member for member in members if isinstance(member, Backend) and member.alive and member.stopping]
    if stopping and len(findings) == len(stopping):
        return replace(verdict, summary=f"{summary}, {len(stopping)} stopping", hint=STOPPING)
    if only_strangers:
        return replace(verdict, hint=in_lines((notices.on_bridge(state), hint)))
    if _have_moved(state, members, strangers):
        return replace(verdict, hint=MOVED)
    if role == "fe" and up == len(members) and any(_hangs(state, member) for member in members):
        return replace(verdict, hint=HANGS)
    return replace(verdict, hint=in_lines((before_a_start(state) if role == "be" else None, _of_dead(state, members))))


def _may_be_listed(state: DorisState, members: Sequence[Member], strangers: Sequence[str]) -> bool:
    """Whether a server that runs, and is not listed, can be a live member that the inventory lacks."""
    runs = any((server := facts.find_server(state, name)) and server.answers for name in strangers)
    return runs and any(member.alive and not member.instance for member in members)


def _have_moved(state: DorisState, members: Sequence[Member], strangers: Sequence[str]) -> bool:
    """Whether each dead member can be a server that runs under another address. All others must be known."""
    gone = [member for member in members if not member.alive]
    running = [name for name in strangers if (server := facts.find_server(state, name)) and server.answers]
    return 0 < len(gone) <= len(running) and gone == [member for member in members if not member.instance]


def _with_loads(state: DorisState, member: Member, found: Finding) -> Finding:
    """Doris tells only the host that leads a load, so nothing is said where any BE there may still run."""
    host = member.address.rpartition(":")[0]
    there = [be for be in state.backends or () if be.address.rpartition(":")[0] == host]
    runs = any(facts.is_up(state, be) or facts.responds(state, be) for be in there)
    if member not in there or runs or not (count := facts.coordinated_loads(state, member)):
        return found
    left = f"it left {plural(count, 'load')} open, whose labels stay taken until an abort or their timeout"
    return replace(found, detail=f"{found.detail}; {left}")


def _silent_backends(state: DorisState) -> Iterator[str]:
    """Where none answers, the port is closed to this machine."""
    answers = {be.name: facts.responds(state, be) for be in state.backends or ()}
    if any(answers.values()) and (silent := [name for name, said in answers.items() if said is False]):
        yield (
            f"{format_list(silent, 3)}: the HTTP port does not answer, though that of other BEs does. "
            f"Stream loads need it. "
            "Is no firewall between? Then the BE hangs, or all its `webserver_num_workers` are taken"
        )


def _hangs(state: DorisState, member: Member) -> bool:
    server = facts.find_server(state, member.instance)
    return bool(server and _is_late(server))


def _is_late(server: Server) -> bool:
    return server.answers is False and (server.error or "").startswith("no answer to")


def _for_reports(state: DorisState) -> str:
    return notices.piled_reports(state) or WAY_BACK


def _of_dead(state: DorisState, members: Sequence[Member]) -> str | None:
    """What to do where more is known than that a process is gone."""
    dead = [member for member in members if facts.is_up(state, member) is False]
    hints = {member.name: _of_one_dead(state, member) for member in dead}
    if not any(hints.values()):
        backends = [member.heard_at for member in dead if member in (state.backends or ())]
        tablets = max((be.tablets or 0 for be in state.backends or () if be in dead), default=0)
        slow = SLOW_START.format(tablets=tablets) if tablets >= facts.MANY_TABLETS else None
        return in_lines((TOGETHER if _at_one_time(state, backends) else None, slow)) or None
    if len({*hints.values()}) == 1:
        return in_lines(hints.values())
    return in_lines(f"{name}: {hint or 'read its be.out or fe.log, then start it'}" for name, hint in hints.items())


def _of_one_dead(state: DorisState, member: Member) -> str | None:
    error = member.error or ""
    # These errors are the server's own answer to the heartbeat.
    if known := next((one for one in LOG_RULES.group("not_joining") if one.matching_lines(error)), None):
        return known.full_advice
    known_way = next((hint for words, hint in HEARTBEAT_ERRORS.items() if re.search(words, error)), None)
    if facts.responds(state, member):
        return known_way if re.search("Read timed out|nknown ?[Hh]ost", error) else RUNS_UNHEARD
    if facts.is_long_dead(state, member):
        return in_lines((known_way, LONG_GONE))
    if not error and member in (state.frontends or ()) and (silent := _if_silent(state, member.instance)):
        return silent
    if not known_way and _is_older_than_master(state, member):
        return TOO_OLD
    has_served = member.heard_at or member.started_at or member.version
    is_new = not has_served and any(be == member and not be.tablets for be in state.backends or ())
    is_new = is_new or any(fe == member and not fe.joined for fe in state.frontends or () if facts.find_master(state))
    return known_way or (NEVER_HEARD if is_new else None)


def _if_silent(state: DorisState, name: str | None) -> str | None:
    """Of an FE that no master tells about. A process that has ended refuses a connection at once."""
    server = facts.find_server(state, name)
    if facts.find_master(state) or not server or not _is_late(server):
        return None
    if any(figure.name == name for figure in state.figures or ()):
        return f"its HTTP port answers, so its process runs and needs no start.\n{known_bugs.IF_IT_HANGS}"
    return f"see whether its host is up, and start it if its process is gone.\n{known_bugs.IF_IT_HANGS}"


def _is_older_than_master(state: DorisState, member: Member) -> bool:
    master = facts.find_master(state)
    return bool(master and member in (state.frontends or ()) and () < facts.release(member) < facts.release(master))


def _at_one_time(state: DorisState, moments: Sequence[datetime | None]) -> bool:
    ages = [facts.age_s(state, at) for at in moments if at]
    return len(ages) > 1 and max(ages) - min(ages) < TOGETHER_S


def _without_reports(state: DorisState) -> Iterator[Finding]:
    for be, silent_s in facts.overdue_reports(state):
        when = f"for {format_duration(silent_s)}" if be.has_reported else "yet"
        detail = f"alive, but the master has had no report of its tablets {when}: loads may hang"
        yield Finding(be.name, Severity.WARNING, detail, be.blames)


def _of_member(state: DorisState, member: Member) -> Finding | None:
    server, up = facts.find_server(state, member.instance), facts.is_up(state, member)
    found = partial(Finding, member.name, blames=member.blames)
    if up is None:
        why = server.error if server else "it is not in the inventory"
        return found(Severity.UNKNOWN, f"{DorisState.NO_LEADER}, and bdops cannot ask it: {why}")
    if not up:
        return found(Severity.CRITICAL, "; ".join(_signs(state, member, server)))
    if isinstance(member, Backend) and member.stopping:
        return found(Severity.WARNING, "it is in a graceful stop, and gets no more queries or loads")
    # Clients go to the FEs. A BE's HTTP port is often closed to all but the cluster.
    if server and server.answers is False and member in (state.frontends or ()):
        return found(Severity.WARNING, f"the master still hears it, but it does not answer here: {server.error}")
    return None


def _signs(state: DorisState, member: Member, server: Server | None) -> Iterator[str]:
    if not member.alive:
        since_s = (state.taken_at - member.heard_at).total_seconds() if member.heard_at else 0
        since = f" for {format_duration(since_s)}" if since_s >= 1 else ""
        yield f"no heartbeat{since}" + (f": {member.error}" if member.error else "")
    if server and server.answers:
        yield "it answers bdops, so its process runs"
    elif server and server.answers is False:
        is_same = not member.alive and bool(server.error) and str(server.error).lower() in (member.error or "").lower()
        yield "bdops gets the same" if is_same else server.error or "it does not answer"


def _by_own_word(state: DorisState, role: str, title: str, why: str) -> Verdict:
    """Without the cluster's list. A server that answers may still be no part of it."""
    names = [one.name for one in state.expected or () if one.role == role]
    silent = [s for s in state.servers or () if s.name in names and s.answers is False]
    findings = tuple(Finding(short_name(s.name), Severity.CRITICAL, s.error or "no answer", (s.name,)) for s in silent)
    up = sum(bool(s.answers) for s in state.servers or () if s.name in names)
    summary = f"{up} of {plural(len(names), title)} answer; the cluster's own list is not known: {why}"
    hints = {_if_silent(state, one.name) for one in silent if role == "fe"}
    hint = hints.pop() if len(hints) == 1 else None
    refusing = [one.name for one in silent if role == "fe" and "connection refused" in (one.error or "")]
    if running := [short_name(figure.name) for figure in state.figures or () if figure.name in refusing]:
        others = [short_name(name) for name in refusing if short_name(name) not in running]
        hint = f"{format_list(running, 3)}: {NO_QUERY_PORT}"
        hint += f".\nRead the fe.log of {format_list(others, 3)}, and start what does not run" * bool(others)
    elif names[1:] and len(refusing) == len(names):
        hint = ALL_FRONTENDS
    return Verdict(summary, findings, severity=None if findings else Severity.UNKNOWN, hint=hint)


def _restarted(state: DorisState, limits: Limits) -> Verdict:
    members: tuple[Member, ...] = (*(state.frontends or ()), *(state.backends or ()))
    ages = {m: max(0.0, (state.taken_at - m.started_at).total_seconds()) for m in members if m.alive and m.started_at}
    if not ages:
        return Verdict("not known: no server that is alive tells when it started", severity=Severity.UNKNOWN)
    notes = {be.name: NOT_YET_COUNTED for be in facts.awaiting_first_report(state) if be.has_reported is False}
    findings = tuple(
        Finding(
            member.name,
            Severity.WARNING,
            f"it started {format_duration(age_s)} ago{notes.get(member.name, '')}",
            member.blames,
        )
        for member, age_s in ages.items()
        if age_s < JUST_STARTED_S
    )
    young = [be.started_at for be in state.backends or () if ages.get(be, JUST_STARTED_S) < JUST_STARTED_S]
    hint = TOGETHER if len(young) == len(findings) and _at_one_time(state, young) else None
    summary = f"the last start of a server was {format_duration(min(ages.values()))} ago"
    return Verdict(with_looks(summary, () if findings else notices.started_alone(state, members)), findings, hint=hint)


def _versions(state: DorisState, limits: Limits) -> Verdict | None:
    members: tuple[Member, ...] = (*(state.frontends or ()), *(state.backends or ()))
    told = [member for member in members if member.alive and facts.release(member)]
    if not told:
        return None
    versions = sorted({(member.version or "").partition("-")[0] for member in told})
    summary = f"the servers run {format_list(versions)}"
    newest = max(map(facts.release, told))
    old = [member for member in told if facts.release(member) < newest]
    newest_fe = max((facts.release(m) for m in told if m in (state.frontends or ())), default=())
    is_reversed = any(facts.release(be) < newest_fe for be in state.backends or () if be in told)
    rest_s = min((facts.age_s(state, member.started_at) for member in told if member.started_at), default=0)
    master_first = any(_is_older_than_master(state, member) for member in told)
    oldest = min(map(facts.release, told))
    if skipped := [".".join(map(str, release)) for release in RELEASES if oldest < release < newest]:
        summary += f". The upgrade skips {format_list(skipped)}: Doris's manual wants one release after the other"
    severity = Severity.WARNING if is_reversed or master_first else limits["mixed"].severity(rest_s)
    if severity is Severity.OK or not old:
        mixed = [f"releases are mixed: {format_list(versions)}"] if old else notices.of_builds(told)
        return Verdict(with_looks(summary, (*mixed, *_away(members, told), *known_bugs.of_age(state))))
    others = ".".join(map(str, newest))
    findings = tuple(Finding(m.name, severity, f"it runs {m.version}, and others {others}") for m in old)
    return Verdict(summary, findings, hint=MASTER_FIRST if master_first and not is_reversed else None)


def _away(members: Sequence[Member], told: Sequence[Member]) -> Iterator[str]:
    """The master keeps the version of a dead server's last heartbeat."""
    releases = {(), *map(facts.release, told)}
    for one in [member for member in members if not member.alive and facts.release(member) not in releases][:3]:
        yield f"{one.name} is down, and last ran {one.version}, which no other server runs"


CHECKS = (
    Check("DORIS_FE_DOWN", partial(_down, "fe"), needs=("servers",), uses=("frontends",)),
    Check("DORIS_FE_QUORUM", quorum.verdict, uses=("frontends", "servers", "figures")),
    Check("DORIS_BE_DOWN", partial(_down, "be"), needs=("servers",), uses=("backends", "figures")),
    Check("DORIS_RESTARTED", _restarted, needs=("backends",), uses=("frontends",)),
    Check(
        "DORIS_VERSIONS",
        _versions,
        needs=("backends",),
        uses=("frontends",),
        thresholds=(Threshold("mixed", "s", 24 * 3600, None),),
    ),
)
