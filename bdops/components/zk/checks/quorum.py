"""Checks of the ensemble as a whole: does it have a quorum, one leader, and followers that follow."""

from __future__ import annotations

from bdops.checks.model import Check, Finding, Limits, LowIsBad, Metric, Severity, Threshold, Verdict
from bdops.components.zk.checks.diagnosis import (
    KEEP_TREES,
    OBSERVES,
    PODS,
    apart,
    hint_of_silence,
    left_behind,
    members_untold,
    port_closed,
    same_id,
    searching,
)
from bdops.components.zk.checks.logs import hint_by_logs
from bdops.components.zk.facts import ensemble
from bdops.components.zk.facts.ensemble import short
from bdops.components.zk.facts.servers import (
    Standing,
    commits_nothing,
    gone_for_others,
    in_step,
    server_of,
    standings,
    why_not_in_step,
)
from bdops.components.zk.facts.votes import Votes
from bdops.components.zk.state import Server, ZkState, Zxid
from bdops.core.quorum import majority
from bdops.core.shell import command
from bdops.core.units import plural

GROW = (
    "No server is missing. One or two voters have no spare by design: mute this with a reason, or grow to 3. Then "
    "start an old one first, together with one new one: new ones alone are a quorum without data, and the old one "
    "loses its own"
)
WAIT = (
    "The servers named run, and copy what they miss from the leader. Wait, and stop no other one meanwhile. Does it "
    "take longer than some minutes? Look at their logs and disks: `bdops zk log FILE`"
)
START = "Start the servers named here, one at a time, before anything else is stopped"
FOR_GOOD = (
    "Are too many gone for good, with their disks? Then stop those that are left, and copy the dataDir of each. Take "
    "the `server.N` lines of the lost ones out of their zoo.cfg, or out of the file that `dynamicConfigFile` in it "
    "names, and start them together. The last writes may be lost. Never start a lost one again with its old data"
)
ENOUGH_RUN = (
    "Enough servers run for a quorum, and have none yet. Start the others too. Does one accept connections, and not "
    "answer? Then end its process first: the others may wait for it. If that does not help, look for `Cannot open "
    "channel` in the logs: `bdops zk log FILE` says what it means"
)
SPREAD = (
    "Whatever stops that host stops the ensemble. Move the servers to hosts of their own, one at a time: stop it, copy "
    "its dataDir and dataLogDir, correct its `server.N` line on all, and start it there"
)
OF_TWO = "Then add a third voter: of two none may be missing"
ADD_THEM = (
    "Add the servers named to the inventory, each with an address of its own: behind one address for all of them "
    "(a Kubernetes Service, a load balancer) bdops sees one, and not always the same"
)
WEIGHTS_UNTOLD = (
    "The configuration has groups or weights, and does not tell which. Read `group.N` and `weight.N` in zoo.cfg before "
    "you stop a server. If all votes count alike, `--accept-risk ZK_WEIGHTED` lets `can-stop` and a restart go on"
)
LEADER_FIRST = "See ZK_LEADER first: without a leader there is nothing to compare with"


def _quorum(state: ZkState, limits: Limits) -> Verdict:
    found = ensemble.leaders(state)
    if len(found) > 1 and all(s.mode == "standalone" for s in found):
        summary = f"no quorum: {len(found)} servers each stand alone"
        return Verdict(summary, severity=Severity.CRITICAL, hint=KEEP_TREES)
    votes = ensemble.votes(state)
    if votes is None:
        return Verdict("the voters are not known: no server told the configuration", severity=Severity.UNKNOWN)
    up = votes.voters & in_step(state)
    missing = sorted(votes.voters - up)
    untold = [name for name in missing if _untold(state, name)]
    severity = _quorum_severity(votes, up, untold)
    first, copy = ensemble.leader(state), ensemble.reference(state)
    others = bool(first and first.changed_file and copy is not first and copy is not None)
    if others and severity is Severity.OK:
        severity = Severity.UNKNOWN
    away, waiting = gone_for_others(state)
    findings = tuple(
        Finding(
            short(name),
            Severity.UNKNOWN if name in untold else max(severity, Severity.WARNING, key=lambda x: x.rank),
            "it runs, and waits for the others" if name in waiting else why_not_in_step(state, name),
            tuple(sorted(away)) if name in waiting else (name,) if server_of(state, name) else (),
        )
        for name in missing
    )
    needed = majority(len(votes.voters)) if votes.alike else None
    metrics = (
        Metric("voters_configured", len(votes.voters)),
        LowIsBad("voters_caught_up", len(up), warning=needed, critical=needed and needed - 1),
    )
    hint = apart(state) or same_id(state) or hint_by_logs(state, missing) or port_closed(state, missing)
    if hint is None and copy and missing and all(standings(state).get(n) is Standing.OBSERVING for n in missing):
        hint = OBSERVES
    if hint is None and missing and all(_without_quorum(state, name) for name in missing):
        hint = searching(state)
    elif hint is None and missing and all(_catches_up(state, name) for name in missing):
        hint = WAIT
    elif hint is None and missing and severity is Severity.CRITICAL:
        gone = {name for name in missing if not (_without_quorum(state, name) or _catches_up(state, name))}
        start = hint_of_silence(state, gone) or START
        enough = votes.quorum(votes.voters - gone)
        hint = ENOUGH_RUN if enough else start if start == PODS else f"{start}. {FOR_GOOD}"
    elif hint is None and untold and all(server_of(state, name) is None for name in untold) and not votes.quorum(up):
        # One that serves has a quorum: then nobody is gone.
        hint = ADD_THEM if up else f"{ADD_THEM}. {FOR_GOOD}"
    elif hint is None and missing and all(server_of(state, name) is None for name in missing):
        hint = left_behind(state)
    if len(votes.voters) == 2 and votes.alike and severity is Severity.CRITICAL:
        hint = f"{hint or START}. {OF_TWO}"
    counts = votes.describe(up)
    if severity is Severity.UNKNOWN and untold:
        claimed = _claimed_by_leader(state)
        said = f"; the leader counts {claimed} with itself" if claimed else ""
        counts += f", and {len(untold)} could not be read{said}"
    elif severity is Severity.UNKNOWN and ensemble.reference(state) is None:
        counts = (
            f"{len(up)} of {plural(len(votes.voters), 'server')} of the inventory in step; no server tells who votes"
        )
        hint = hint or members_untold(state)
    elif others and severity is Severity.UNKNOWN:
        counts += f" by the zoo.cfg of {short(copy.name) if copy else ''}; the leader may count other voters"
        hint = hint or members_untold(state)
    elif severity is Severity.UNKNOWN:
        counts += " if all votes count alike; whether they do is not told"
        hint = hint or (WEIGHTS_UNTOLD if ensemble.weights_untold(state) else members_untold(state))
    elif severity is Severity.CRITICAL:
        counts = f"{'too few' if ensemble.leader(state) else 'quorum lost'}: {counts}"
    elif severity is Severity.WARNING:
        counts = f"no spare: {counts}; the next stop loses the quorum"
    elif crowded := _crowded(state, votes, up):
        host, there = crowded
        counts = f"no spare: {counts}, and {there} of the voters are on one host, {host}"
        severity, hint = Severity.WARNING, SPREAD
    else:
        counts += f", any {votes.spare(up)} of them may fail{_but_no_rack(state, votes, up)}"
    if not missing and votes.alike and severity is Severity.WARNING and hint is not SPREAD:
        voteless = ", ".join(map(short, ensemble.voteless(state)))
        grow = f"{voteless}: in the inventory, and without a vote. See ZK_CONFIG" if voteless else GROW
        hint = KEEP_TREES if len(ensemble.leaders(state)) > 1 else grow
    return Verdict(counts, findings, metrics, severity, hint)


def _crowded(state: ZkState, votes: Votes, up: frozenset[str]) -> tuple[str, int] | None:
    """A host whose loss alone is an outage, as it has several voters, and how many."""
    hosts = ensemble.on_one_host(state).items()
    return next(((host, len(there & votes.voters)) for host, there in hosts if not votes.quorum(up - there)), None)


def _but_no_rack(state: ZkState, votes: Votes, up: frozenset[str]) -> str:
    """The racks whose loss alone is an outage. No fault: where there are two racks, one of them always is."""
    racks = {e.rack for e in state.expected or () if e.rack}
    members = {rack: {e.name for e in state.expected or () if e.rack == rack} for rack in racks}
    alone = sorted(rack for rack, names in members.items() if not votes.quorum(up - names))
    return f", but not all of rack {' or '.join(alone)}" if alone else ""


def _without_quorum(state: ZkState, name: str) -> bool:
    server = server_of(state, name)
    return server is not None and (server.error_code == "ZK_NOT_SERVING" or server.read_only is True)


def _catches_up(state: ZkState, name: str) -> bool:
    server = server_of(state, name)
    following = server is not None and server.mode in ("follower", "observer") and not server.read_only
    return following and standings(state)[name] in (Standing.JOINING, Standing.BEHIND)


def _untold(state: ZkState, name: str) -> bool:
    """Whether this server may be in step for all that is known: nobody answered, or nothing that tells."""
    server = server_of(state, name)
    return server is None or (server.serving is not False and standings(state)[name] is Standing.UNKNOWN)


def _quorum_severity(votes: Votes, up: frozenset[str], untold: list[str]) -> Severity:
    if not votes.quorum(up):
        return Severity.UNKNOWN if votes.quorum(up | set(untold)) else Severity.CRITICAL
    if not votes.told:
        return Severity.UNKNOWN
    return Severity.OK if votes.spare(up) else Severity.WARNING


def _claimed_by_leader(state: ZkState) -> int | None:
    synced = ensemble.synced_voters(state)
    return None if synced is None else synced + 1


def _leader(state: ZkState, limits: Limits) -> Verdict:
    found = ensemble.leaders(state)
    if len(found) == 1:
        others = [
            Finding(short(s.name), Severity.CRITICAL, f"follows server {s.leader_id}", (s.name,))
            for s in state.servers or ()
            if s.serving and None not in (s.leader_id, found[0].myid) and s.leader_id != found[0].myid
        ]
        name = short(found[0].name)
        if others:
            return Verdict(f"{name} leads, but not everyone follows it", tuple(others))
        if commits_nothing(state):
            detail = f"nothing was written since its election (zxid {found[0].zxid}), and no client gets a session"
            finding = Finding(name, Severity.CRITICAL, detail, (found[0].name,))
            hint = f"Restart the leader alone, so that another is elected: `{command('bdops zk restart', name)}`"
            return Verdict(f"{name} leads and commits nothing", (finding,), hint=hint)
        return Verdict(f"{name} {'stands alone' if found[0].mode == 'standalone' else 'leads'}")
    if len(found) > 1:
        findings = tuple(
            Finding(
                short(s.name),
                Severity.CRITICAL,
                f"{'stands alone' if s.mode == 'standalone' else 'says it leads'}, zxid {s.zxid}",
                (s.name,),
            )
            for s in found
        )
        alone = any(s.mode == "standalone" for s in found)
        what_to_do = KEEP_TREES if alone else apart(state)
        return Verdict(f"{len(found)} servers say that they lead", findings, hint=what_to_do)
    unread = [s for s in ensemble.servers(state) if s.serving is not True]
    followed = {s.leader_id for s in state.servers or () if s.serving and s.leader_id is not None}
    if followed and unread:
        names = ", ".join(short(ensemble.ids(state).get(i, f"server.{i}")) for i in sorted(followed))
        findings = tuple(Finding(short(s.name), Severity.UNKNOWN, s.error or "not read", (s.name,)) for s in unread)
        return Verdict(f"the followers follow {names}, which could not be read", findings)
    untold = {s.name for s in ensemble.servers(state) if s.serving is None}
    votes = ensemble.votes(state)
    if untold and (votes is None or votes.quorum(untold)):
        few = len(untold) < len(ensemble.servers(state))
        named = ", ".join(map(short, sorted(untold)))
        what = f"whether one of {named} leads is not known" if few else "no server could be read"
        return Verdict(what, severity=Severity.UNKNOWN)
    if unseen := sorted(ensemble.may_lead_unseen(state)):
        findings = tuple(Finding(short(n), Severity.UNKNOWN, why_not_in_step(state, n)) for n in unseen)
        strangers = any(server_of(state, name) is None for name in unseen)
        summary = "a server that was not read leads: there are followers that serve"
        return Verdict(summary, findings, hint=ADD_THEM if strangers else None)
    gone, _ = gone_for_others(state)
    none = "no server leads: the ensemble does not serve"
    if not gone:
        waiting = tuple(s.name for s in ensemble.servers(state) if s.name not in in_step(state))
        finding = Finding("the leader", Severity.CRITICAL, "the servers have elected none", waiting)
        return Verdict(none, (finding,), hint="See ZK_QUORUM first: it says what to do about the servers that wait")
    named = ", ".join(map(short, sorted(gone)))
    finding = Finding("the leader", Severity.CRITICAL, "too few servers answer to elect one", tuple(sorted(gone)))
    return Verdict(none, (finding,), hint=f"See ZK_QUORUM first: it says what to do about {named}")


def _synced_followers(state: ZkState, limits: Limits) -> Verdict:
    first = ensemble.leader(state)
    voters = ensemble.configured(state)
    if first is None or voters is None:
        return Verdict("no leader to ask", severity=Severity.UNKNOWN, hint=LEADER_FIRST)
    if first.mode == "standalone":
        return Verdict("a server that stands alone has no followers")
    synced = ensemble.synced_voters(state)
    if synced is None and ensemble.tells_little(first):
        synced = _by_sessions(state, first, voters)
    if synced is None:
        return Verdict(
            f"the leader {short(first.name)} did not tell: {first.admin_error or first.words_error or 'key missing'}",
            severity=Severity.UNKNOWN,
        )
    expected = len(voters) - 1
    observers = ensemble.configured(state, "observer") or frozenset()
    copy = ensemble.reference(state)
    told = first.synced_observers if copy and copy.observers_known else None
    counts = f"{synced} of {plural(expected, 'follower')} synced"
    if (extra := (first.synced_followers or synced) - synced) > 0:
        counts += f", {extra} without a vote"
    metrics = (LowIsBad("synced_followers", synced, warning=expected - 1),)
    if observers and told is not None:
        counts += f", {told} of {plural(len(observers), 'observer')}"
    short_of = synced < expected or (told is not None and told < len(observers))
    if not short_of:
        return Verdict(counts, metrics=metrics)
    standing = standings(state)
    away = [s for s in ensemble.servers(state) if standing[s.name] not in (Standing.IN_STEP, Standing.BEHIND)]
    severity = Severity.CRITICAL if synced + 1 <= len(voters) // 2 else Severity.WARNING
    findings = tuple(Finding(short(s.name), severity, why_not_in_step(state, s.name), (s.name,)) for s in away)
    return Verdict(f"{counts}, by the leader {short(first.name)}", findings, metrics, severity)


def _by_sessions(state: ZkState, first: Server, voters: frozenset[str]) -> int | None:
    """Followers that took a session, which is a write that their quorum commits; None where one was not asked."""
    others = [s for s in state.servers or () if s.name in voters and s is not first]
    # Where bdops gets none anywhere, and followers follow, it is more likely that they are closed to it.
    if any(s.serving and s.session is None for s in others) or not any(s.session for s in others):
        return None
    return len([s for s in others if s.session and s.name in in_step(state)])


def _pending_syncs(state: ZkState, limits: Limits) -> Verdict | None:
    first = ensemble.leader(state)
    if first is None:
        return Verdict("no leader to ask", severity=Severity.UNKNOWN, hint=LEADER_FIRST)
    if first.mode == "standalone":
        return Verdict("a server that stands alone has no syncs")
    if first.pending_syncs is None and ensemble.tells_little(first):
        return None
    if first.pending_syncs is None:
        return Verdict(f"the leader {short(first.name)} did not tell: missing is not zero", severity=Severity.UNKNOWN)
    limit = limits["pending_syncs"]
    severity = limit.severity(first.pending_syncs)
    summary = f"{plural(first.pending_syncs, 'sync')} pending at the leader {short(first.name)}"
    findings = (Finding(short(first.name), severity, summary, (first.name,)),) if severity is not Severity.OK else ()
    return Verdict(summary, findings, (limit.metric(first.pending_syncs),))


def _zxid_lag(state: ZkState, limits: Limits) -> Verdict:
    first = ensemble.leader(state)
    if first is None or first.zxid is None:
        return Verdict("no leader to compare with", severity=Severity.UNKNOWN, hint=LEADER_FIRST)
    limit = limits["zxid_lag"]
    findings: list[Finding] = []
    worst = 0
    for server in ensemble.servers(state):
        # Servers that are down are ZK_SERVER_DOWN's, and a second leader is ZK_LEADER's.
        if server.serving is False or server.mode in ("leader", "standalone"):
            continue
        missing = ensemble.lag(server, first)
        if missing is None:
            why = server.error or "its zxid was not read"
            findings.append(Finding(short(server.name), Severity.UNKNOWN, why, (server.name,)))
            continue
        worst = max(worst, missing)
        if (severity := limit.severity(missing)) is not Severity.OK:
            detail = f"{plural(missing, 'transaction')} behind: {server.zxid} where the leader has {first.zxid}"
            findings.append(Finding(short(server.name), severity, detail, (server.name,)))
    summary = f"at most {plural(worst, 'transaction')} behind {short(first.name)}"
    return Verdict(summary, tuple(findings), (limit.metric(worst),))


def _rollover(state: ZkState, limits: Limits) -> Verdict | None:
    """None where no leader is known: ZK_LEADER says so. One that stands alone has no election."""
    first = ensemble.leader(state)
    if first is None or first.zxid is None or first.mode == "standalone":
        return None
    limit = limits["counter_used"]
    used = 100 * Zxid.of(first.zxid).counter / Zxid.LAST_COUNTER
    severity = limit.severity(used)
    summary = f"{used:.0f} % of the transactions of this epoch used"
    detail = f"{summary}; after the last one {short(first.name)} steps down"
    findings = (Finding(short(first.name), severity, detail, (first.name,)),) if severity is not Severity.OK else ()
    return Verdict(summary, findings, (limit.metric(used),))


CHECKS: tuple[Check[ZkState], ...] = (
    Check("ZK_QUORUM", _quorum, needs=("servers",), uses=("files",), words={"start": START}),
    Check("ZK_LEADER", _leader, needs=("servers",)),
    Check("ZK_SYNCED_FOLLOWERS", _synced_followers, needs=("servers",)),
    Check(
        "ZK_PENDING_SYNCS", _pending_syncs, needs=("servers",), thresholds=(Threshold("pending_syncs", "", 10, 100),)
    ),
    Check("ZK_ZXID_LAG", _zxid_lag, needs=("servers",), thresholds=(Threshold("zxid_lag", "", 10, 1000),)),
    Check("ZK_ZXID_ROLLOVER", _rollover, needs=("servers",), thresholds=(Threshold("counter_used", "%", 95, None),)),
)
