"""Checks of each server: is it up, can it be asked, is it configured as the others and the inventory say."""

from __future__ import annotations

from collections import Counter
from collections.abc import Iterable

from bdops.checks.engine import WORTH_A_LOOK
from bdops.checks.model import Check, Finding, Limits, Metric, Severity, Verdict
from bdops.components.zk.checks.diagnosis import (
    KEEP_TREES,
    NOT_WHITELISTED,
    OBSERVES,
    apart,
    hint_of_silence,
    left_behind,
    members_untold,
    nobody_serves,
    port_closed,
    same_id,
    searching,
)
from bdops.components.zk.checks.logs import hint_by_logs
from bdops.components.zk.facts import ensemble
from bdops.components.zk.facts.ensemble import short
from bdops.components.zk.facts.servers import Standing, gone_for_others, shut_out, standings
from bdops.components.zk.state import Member, Server, ZkState
from bdops.core.shell import command
from bdops.core.units import format_list, plural

WRONG_ID = (
    "Each server must run with the N of its own `server.N` line. Give the servers named their own disks back, or write "
    "the right number to `myid` in their dataDir, and restart them. Delete nothing"
)
REAL_ADDRESS = (
    "Give each server its real address in its own `server.N` line, with `quorumListenOnAllIPs=true` where it listened "
    "on all, and restart those that do not join. Or upgrade ZooKeeper"
)


def _server_down(state: ZkState, limits: Limits) -> Verdict:
    findings = []
    everyone = ensemble.servers(state)
    _, waiting = gone_for_others(state)
    for s in everyone:
        if s.name in waiting:
            continue  # It runs, and needs no start: ZK_QUORUM has it.
        if s.serving is False:
            runs = ", and its process runs: is that client port in its zoo.cfg?" if port_closed(state, [s.name]) else ""
            findings.append(Finding(short(s.name), Severity.CRITICAL, (s.error or "not serving") + runs, (s.name,)))
        elif s.serving is None:
            findings.append(Finding(short(s.name), Severity.UNKNOWN, s.error or "not read", (s.name,)))
        elif s.read_only:
            detail = "serves read-only: it has lost the quorum"
            findings.append(Finding(short(s.name), Severity.CRITICAL, detail, (s.name,)))
    serving = sum(1 for s in everyone if s.serving)
    summary = f"{serving} of {plural(len(everyone), 'server')} serving"
    down = [s for s in everyone if s.serving is False]
    gone = [s for s in down if s.error_code != "ZK_NOT_SERVING"]
    hint = same_id(state) or hint_by_logs(state, (s.name for s in down))
    if not down:
        hint = _closed(everyone)
    elif hint is None and not gone:
        hint = searching(state)
    elif hint is None:
        names = {s.name for s in gone}
        hint = port_closed(state, names) or hint_of_silence(state, names)
    return Verdict(summary, tuple(findings), (Metric("servers_serving", serving),), hint=hint)


def _closed(servers: Iterable[Server]) -> str | None:
    """What to do where the servers that tell nothing are closed to bdops, which need not be a fault."""
    untold = [s for s in servers if s.serving is None]
    return NOT_WHITELISTED if untold and all(s.error_code == "ZK_WORD_NOT_WHITELISTED" for s in untold) else None


def _interfaces(state: ZkState, limits: Limits) -> Verdict:
    findings = []
    asked = [s for s in ensemble.servers(state) if s.serving]
    known = all(s.members or s.mode == "standalone" for s in asked)
    # What is off on all of them is off on purpose; on some it is a mistake, or a fault.
    by_design = {kind for kind in ("admin", "words") if known and all(kind in s.closed for s in asked)}
    for s in asked:
        for key, kind, error in (("admin", "AdminServer", s.admin_error), ("words", "4-letter words", s.words_error)):
            # What its words did not tell was looked for in a file: that is ZK_CONFIG's.
            if error and key not in by_design and not (key == "words" and s.changed_file):
                findings.append(Finding(short(s.name), Severity.WARNING, f"{kind}: {error}", (s.name,)))
    unknown = [s for s in ensemble.servers(state) if s.serving is None]
    findings += [Finding(short(s.name), Severity.UNKNOWN, s.error or "not read", (s.name,)) for s in unknown]
    if not findings and len(by_design) == 2:
        return Verdict(f"{plural(len(asked), 'server')} with `srvr` alone: checks that need more are left out")
    if not findings:
        return Verdict(f"all interfaces of {plural(len(asked), 'server')} answer")
    summary = f"{plural(len(findings), 'interface')} without an answer"
    return Verdict(summary, tuple(findings), hint=_closed(ensemble.servers(state)))


def _config(state: ZkState, limits: Limits) -> Verdict:
    findings: list[Finding] = []
    copy = ensemble.reference(state)
    asked = [s for s in ensemble.servers(state) if s.serving is not False or s.members]
    if copy is None or copy.members is None:
        alone = [s for s in asked if s.mode == "standalone"]
        if not alone:
            hint = members_untold(state) if any(s.serving for s in asked) else nobody_serves(state)
            return Verdict("no server told its configuration", severity=Severity.UNKNOWN, hint=hint)
        if len(ensemble.servers(state)) == 1:
            return Verdict("a server that stands alone has no membership")
        findings = [f for s in alone for f in _copy_differs(s, s)]
        return Verdict("no ensemble: no server has the others in its zoo.cfg", tuple(findings), hint=KEEP_TREES)
    for s in asked:
        findings += _copy_differs(s, copy)
    findings += _against_inventory(state, copy)
    findings += (misplaced := _misplaced(state))
    shut_out = [f for s in asked if (f := _shut_out(state, s))]
    findings += shut_out
    hints = (
        (KEEP_TREES, any(s.mode == "standalone" for s in asked)),
        (apart(state), True),
        (OBSERVES, Standing.OBSERVING in standings(state).values()),
        (same_id(state), True),
        (WRONG_ID, misplaced),
        (REAL_ADDRESS, shut_out),
        (_resizing(state, copy), True),
        (". ".join(filter(None, (left_behind(state), _voteless(state)))), True),
        (members_untold(state), any(s.changed_file and s.serving for s in asked)),
    )
    version = f"version {copy.config_version}" if copy.config_version else "version not told (word conf)"
    if not findings:
        summary = f"{plural(len(copy.members), 'member')}, {version}, equal on all and in the inventory"
        removed = f"{WORTH_A_LOOK}{format_list(map(short, state.removed))} left the ensemble, but not yet the inventory"
        return Verdict(summary + (removed if state.removed else ""))
    return Verdict(
        f"{plural(len(findings), 'difference')} from {short(copy.name)}'s configuration, {version}",
        tuple(findings),
        hint=next((text for text, there in hints if text and there), None),
    )


def _resizing(state: ZkState, copy: Server) -> str | None:
    """What to do where some servers have a longer or a shorter list of the same voters than the leader."""
    newer = [s for s in state.servers or () if s.serving and ensemble.resized(s, copy)]
    if not newer:
        return None
    old = [s.name for s in state.servers or () if s.members and ensemble.same_voters(s, copy)]
    names = ensemble.ids(state)
    stay = {names.get(m.id) for m in newer[0].members or ()}
    if stay.intersection(old) <= ensemble.may_take_over(state, newer[0], copy):
        return (
            "Write the same `server.N` lines into the zoo.cfg of all servers. Then restart those that still have the "
            f"older ones, one after the other, the leader last: {', '.join(map(short, old))}"
        )
    return (
        "Add or take away one voter at a time: with two at once the servers with the older `server.N` lines and those "
        "with the newer ones can each elect a leader. Change one line in the zoo.cfg of all, restart them one after "
        "the other, the leader last, and go on with the next line"
    )


def _voteless(state: ZkState) -> str | None:
    """What to do where servers of the inventory run, and the ensemble was never told to count their votes."""
    found = ensemble.voteless(state)
    if not found:
        return None
    # Lists that differ by two voters can each elect a leader (`ensemble.may_take_over`).
    each = ", one server at a time" if len(found) > 1 else ""
    return (
        f"Give {format_list(map(short, found))} a vote{each}: see that it runs, then "
        f"`{command('bdops zk members add', short(found[0]))}`, where `reconfigEnabled=true`. "
        "Else write its line `server.N=HOST:2888:3888` into the "
        "zoo.cfg of all, and restart them one after the other, the leader last (`bdops zk restart`)"
    )


def _misplaced(state: ZkState) -> list[Finding]:
    """Those with the id of another server: the others call each where its line says, and find another one there."""
    ids = {s.name: s.myid for s in state.servers or ()}
    claims = Counter(ids.values())  # Those that share one are told as such.
    serving = {s.name for s in state.servers or () if s.serving}
    return [
        Finding(
            short(name),
            Severity.WARNING if name in serving else Severity.CRITICAL,
            f"runs with id {ids[name]}, and server.{ids[name]} is {short(other)}",
            (name,),
        )
        for name, other in ensemble.misplaced(state).items()
        if claims[ids[name]] == 1
    ]


def _shut_out(state: ZkState, server: Server) -> Finding | None:
    """A voter that the others call back at `0.0.0.0`."""
    why = shut_out(state, server)
    if why is None:
        return None
    severity = Severity.WARNING if server.serving else Severity.CRITICAL
    detail = why + ("it does not join again after a restart" if server.serving else "the others never reach it")
    return Finding(short(server.name), severity, detail, (server.name,))


def _copy_differs(server: Server, copy: Server) -> list[Finding]:
    """What is different in this server's copy of the membership: other voters are grave, an old version is not yet."""
    name = short(server.name)
    if server.mode == "standalone":
        return [Finding(name, Severity.CRITICAL, "stands alone, outside any ensemble", (server.name,))]
    if server.members is None or copy.members is None:
        why = server.error or server.session_error or server.words_error or "its configuration was not read"
        return [Finding(name, Severity.UNKNOWN, why, (server.name,))]
    if not ensemble.same_voters(server, copy):
        detail = f"has other voters: {_listed(server.members)}, where {short(copy.name)} has {_listed(copy.members)}"
        return [Finding(name, Severity.CRITICAL, detail, (server.name,))]
    if None not in (server.config_version, copy.config_version) and server.config_version != copy.config_version:
        detail = f"configuration version {server.config_version}, {short(copy.name)} has {copy.config_version}"
        return [Finding(name, Severity.WARNING, detail, (server.name,))]
    return []


def _listed(members: tuple[Member, ...]) -> str:
    return " ".join(f"{m.id}={m.address}" for m in members if m.role == "participant")


def _against_inventory(state: ZkState, copy: Server) -> list[Finding]:
    if state.expected is None or copy.members is None:
        return []
    findings: list[Finding] = []
    names = ensemble.ids(state)
    expected = {e.name: e for e in state.expected}
    members = {names.get(m.id, f"server.{m.id}"): m for m in copy.members}
    unplaced = ensemble.unplaced(state)
    left = " or ".join(name for name in members if name not in expected)
    for name in unplaced:
        detail = f"it takes part as {left}, and nothing tells which it is: set `myid` in the inventory"
        findings.append(Finding(short(name), Severity.UNKNOWN, detail, (name,)))
    for name, member in members.items():
        known = expected.get(name)
        if known is None and unplaced:
            continue
        if known is None:
            detail = f"in the configuration ({member.address or member.client}), not in the inventory"
            findings.append(Finding(name, Severity.WARNING, detail))
        elif member.role != known.role:
            detail = f"{member.role} in the configuration, {known.role} in the inventory"
            findings.append(Finding(short(name), Severity.WARNING, detail, (name,)))
    observing = ensemble.observing(state)
    for e in state.expected:
        if e.name in members or e.name in unplaced:
            continue
        if e.role != "observer":
            detail = "in the inventory, not in the configuration: it has no vote"
            findings.append(Finding(short(e.name), Severity.CRITICAL, detail, (e.name,)))
        elif copy.observers_known and e.name not in observing:
            detail = "an observer in the inventory, and not in the configuration"
            findings.append(Finding(short(e.name), Severity.WARNING, detail, (e.name,)))
    own_ids = {s.name: s.myid for s in state.servers or () if s.myid is not None}
    for e in state.expected:
        own = own_ids.get(e.name)
        if e.myid is not None and own is not None and own != e.myid:
            detail = f"its id is {own}, {e.myid} in the inventory"
            findings.append(Finding(short(e.name), Severity.WARNING, detail, (e.name,)))
    for number, count in Counter(own_ids.values()).items():
        if count > 1:
            same = sorted(n for n, i in own_ids.items() if i == number)
            detail = f"shares id {number} with {', '.join(map(short, same[1:]))}"
            findings.append(Finding(short(same[0]), Severity.CRITICAL, detail, tuple(same)))
    return findings


def _version_skew(state: ZkState, limits: Limits) -> Verdict:
    versions = {s.name: s.version for s in state.servers or () if s.version}
    if not versions:
        return Verdict("no server told its version", severity=Severity.UNKNOWN, hint=nobody_serves(state))
    usual = Counter(versions.values()).most_common(1)[0][0]
    findings = tuple(
        Finding(short(n), Severity.WARNING, f"{v}, most have {usual}", (n,)) for n, v in versions.items() if v != usual
    )
    return Verdict(
        f"version {', '.join(sorted(set(versions.values())))}", findings, hint=_held_up(state) if findings else None
    )


def _held_up(state: ZkState) -> str | None:
    """What to do while a server is out. One that cannot join with the new version tells no version at all."""
    out = {name: where for name, where in standings(state).items() if where is not Standing.IN_STEP}
    if not out:
        return None
    told = format_list((f"{short(name)} ({where.value})" for name, where in out.items()), 4)
    return (
        f"restart no other server yet. First these must be in step: {told}. If that lasts, "
        f"`{command('bdops logs', next(iter(out)))}` says why: "
        "the next server may fail in the same way, and its vote is lost"
    )


MENDED_IN = {
    **{f"3.5.{n}": ("3.5.10", "ZOOKEEPER-3642") for n in range(10)},
    **{f"3.6.{n}": ("3.6.3", "ZOOKEEPER-3642") for n in range(3)},
    **dict.fromkeys(("3.9.0", "3.9.1"), ("3.9.4", "ZOOKEEPER-4785")),
    "3.9.2": ("3.9.4", "ZOOKEEPER-4712"),
    "3.9.3": ("3.9.4", "ZOOKEEPER-4925"),
}
"""Releases in which a server that joins, and is restarted or leads later, may lose writes that were confirmed."""


def _release(state: ZkState, limits: Limits) -> Verdict | None:
    """None where no server tells its version."""
    versions = {s.name: s.version for s in state.servers or () if s.version}
    if not versions:
        return None
    findings = tuple(
        Finding(short(name), Severity.WARNING, f"{version} may lose writes ({number}): upgrade it to {mended}", (name,))
        for name, version in versions.items()
        if version in MENDED_IN
        for mended, number in [MENDED_IN[version]]
    )
    return Verdict(
        f"{len(findings)} of {plural(len(versions), 'server')} may lose writes by a fault of its release", findings
    )


CHECKS: tuple[Check[ZkState], ...] = (
    Check("ZK_SERVER_DOWN", _server_down, needs=("servers",), uses=("files",)),
    Check("ZK_INTERFACES", _interfaces, needs=("servers",)),
    Check("ZK_CONFIG", _config, needs=("servers",)),
    Check("ZK_VERSION_SKEW", _version_skew, needs=("servers",)),
    Check("ZK_RELEASE", _release, needs=("servers",)),
)
