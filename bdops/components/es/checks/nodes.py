"""Are the nodes there, who is master, and would the masters survive a loss?"""

from __future__ import annotations

from collections import defaultdict
from collections.abc import Collection
from datetime import timedelta

from bdops.checks.engine import ABSENT
from bdops.checks.model import Check, Finding, Limits, Metric, Severity, Threshold, Verdict, worst
from bdops.components.es.checks.common import instances
from bdops.components.es.checks.joining import JOINS_WITHIN, deposed, kept_out, lacks_votes, waited_for
from bdops.components.es.checks.master import (
    MINIMUM,
    busy_with_moves,
    why_busy,
    why_none,
    why_none_before_7,
    why_stuck,
    wrong_minimum,
)
from bdops.components.es.collect.overload import BUSY_TASKS, BUSY_WAIT_S
from bdops.components.es.facts.nodes import ages, before_7, elsewhere, may_lead, missing_nodes, not_joined, roles
from bdops.components.es.facts.shard_copies import unassigned_since
from bdops.components.es.log_lines import LOG_RULES
from bdops.components.es.state import NO_SECURITY, NOT_INITIALIZED, EsState
from bdops.core.indexes import group_by
from bdops.core.quorum import Quorum
from bdops.core.units import format_duration, format_list, plural
from bdops.logs.check import advice_from_logs, hint_from_logs, log_check

_RAN_LONG, _LATELY = timedelta(minutes=5), timedelta(days=1)


def _nodes(state: EsState, limits: Limits) -> Verdict:
    assert state.expected is not None
    assert state.servers is not None
    servers = {s.name: s for s in state.servers}
    missing, apart = set(missing_nodes(state)), elsewhere(state)
    findings: list[Finding] = []
    lost_with = group_by(state.shards or (), lambda shard: shard.unassigned and shard.unassigned.last_node)
    for node in state.expected:
        server = servers.get(node.name)
        error = server.error if server else None
        if node.name in missing:
            text = f"not in the cluster{f'; {error}' if error else ', although it answers'}"
            if node.name in apart:
                where = "in a cluster of its own" if server and server.master else "of a cluster that has no master"
                text = f"{where} (another `cluster_uuid`): it can never join this one as it is"
            since = unassigned_since(lost_with.get(node.name, ()))
            findings.append(Finding(node.instance, Severity.CRITICAL, text, (node.instance,), since=since))
        elif error and server:
            still = " (the cluster still counts it as a member)" if state.members is not None else ""
            severity = Severity.CRITICAL if server.error_kind == "unreachable" else Severity.UNKNOWN
            findings.append(Finding(node.instance, severity, f"{error}{still}", (node.instance,)))
        elif state.members is None:
            why = state.unread.get("members", ABSENT)
            findings.append(Finding(node.instance, Severity.UNKNOWN, f"membership not known: {why}"))
    known = {n.name for n in state.expected}
    for member in state.members or ():
        if member.name not in known:
            text = f"in the cluster, unknown to the inventory ({member.address or 'address not known'})"
            findings.append(Finding(member.name, Severity.WARNING, text))
    metrics = (Metric("nodes", len(state.members or ())), Metric("expected_nodes", len(state.expected)))
    if not findings:
        return Verdict(f"all {plural(len(state.expected), 'node')} of the inventory in the cluster", metrics=metrics)
    bad = [f.object for f in findings if f.severity is Severity.CRITICAL]
    strangers = [m.name for m in state.members or () if m.name not in known]
    parts = []
    if bad:
        parts.append(f"{len(bad)} of {plural(len(state.expected), 'node')} missing or silent: {format_list(bad)}")
    if strangers:
        parts.append(f"unknown to the inventory: {format_list(strangers)}")
    others = sum(f.severity is Severity.UNKNOWN for f in findings)
    if others:
        parts.append(f"{plural(others, 'node')} not known")
    down = {s.instance for s in state.servers or () if s.error} - {s.instance for s in not_joined(state)}
    hint = hint_from_logs(state.logs, LOG_RULES, down) or _why_apart(state, apart & missing, missing) or _start(state)
    if strangers and not bad:
        them = "it" if len(strangers) == 1 else "them"
        hint = f"add {format_list(strangers, 4)} to the inventory, or find out who started {them}"
    return Verdict("; ".join(parts), tuple(findings), metrics, hint=hint)


def _start(state: EsState) -> str | None:
    """The step for nodes whose process is down, else for those that hang or have no users; else None."""
    if down := [s.name for s in state.servers or () if s.refused]:
        return (
            f"read the last lines of the log of {format_list(down, 4)} (`journalctl -u elasticsearch`, `kubectl logs "
            "POD --previous`), mend what they name, and start it. Does its process run, and the log stand still? Then "
            "`jstack PID` shows where its start hangs. docs/checks.md has the usual reasons, at ES_NODES"
        )
    # One that answers, and not as the inventory says (TLS, another port), does not hang.
    hung = [s.name for s in state.servers or () if s.error and s.error.startswith(("no answer", "no connection"))]
    if not hung:
        waiting = [s.name for s in state.servers or () if NOT_INITIALIZED in (s.error or "")]
        return f"the process runs on {format_list(waiting, 4)}: {NO_SECURITY}" if waiting else None
    return (
        f"look at the host of {format_list(hung, 4)} before you kill anything: is the host there, the process stopped "
        "(`ps -o stat` shows T), its disk dead (`dmesg`), or does its log tell of long garbage collections?"
    )


def _too_old(state: EsState, names: Collection[str]) -> list[str]:
    """Of these nodes those that no member is as old as (`JoinTaskExecutor`, `NodeJoinExecutor`)."""
    known = ages(state)
    inside = [known[m.name] for m in state.members or () if m.name in known]
    return [name for name in sorted(names) if inside and name in known and known[name] < min(inside)]


def _why_apart(state: EsState, strange: Collection[str], missing: Collection[str]) -> str | None:
    """What to do about nodes that answer and are not in the cluster; None where there are none.

    Without a master a node shows no index. It may hold all data there is, when the masters have lost their disks.
    """
    before = state.taken_at - JOINS_WITHIN
    lost = sorted(
        s.name
        for s in state.servers or ()
        if s.name in missing and s.error is None and not s.master and (s.started_at or before) <= before
    )
    if old := _too_old(state, set(lost) - set(strange)):
        return (
            f"upgrade {format_list(old, 4)}: it is older than all nodes of the cluster, and most often "
            f"these take no older "
            "one back. What is on its disk stays"
        )
    # A node that fails its own test write is kept out of the cluster (`FsHealthService`).
    full = {s.name for s in state.servers or () if any(d.total_bytes and not d.available_bytes for d in s.disks or ())}
    if cramped := [name for name in lost if name in full and name not in strange]:
        return (
            f"the disk of {format_list(cramped, 4)} is full, and a node that cannot write stays out of the "
            f"cluster. Move "
            "old logs and heap dumps away, or enlarge the disk. Delete nothing below `path.data`"
        )
    # Nodes of another cluster need more care than their logs know of.
    if not strange and (told := advice_from_logs({name: why for name, why in kept_out(state).items() if why})):
        down = sorted(s.name for s in state.servers or () if s.refused)
        return f"start {format_list(down, 4)}; {told}" if down else told
    ours = {s.name for s in state.servers or () if s.name in lost and s.cluster_uuid and s.name not in strange}
    if state.master and lost and ours == set(lost):
        names = format_list(lost, 4)
        return (
            f"{state.master} and {names} run, and were in one cluster: see that they reach each other's port 9300, and "
            f"what the log of {names} says since the removal (`bdops es log FILE`). If they do, restart {names}: the "
            "copies on disk are used again"
        )
    if state.master and lost:
        names = format_list(lost, 4)
        why = f"{names} had other masters: "
        if not set(lost) <= set(strange):
            why = (
                f"give the log of {names} to `bdops es log FILE`: it says what keeps {names} out of the cluster. If it "
                "names another cluster UUID, "
            )
        down = sorted(s.name for s in state.servers or () if s.name in missing and s.error)
        return (
            f"{f'start {format_list(down, 4)}; ' if down else ''}{why}keep `path.data`: it may be all that "
            f"is left of the "
            "data. Start the masters with the disks that they had before. If these are gone, restore a snapshot into "
            "the new cluster, and only then empty the old disks: what was written since the snapshot is on them "
            "alone, and is lost"
        )
    if strange:
        return (
            f"these are two clusters: compare what they hold, `GET _cat/indices` on "
            f"{format_list(sorted(strange))} and on "
            f"{state.master}. Then stop the nodes of the one that nobody needs, empty their `path.data`, and start "
            "them with the others in `discovery.seed_hosts` and without `cluster.initial_master_nodes`. All indices "
            "of that cluster are lost: take a snapshot of it first"
        )
    return None


_NO_MASTER = "knows no elected master"


def _master(state: EsState, limits: Limits) -> Verdict:
    assert state.servers is not None
    views: dict[str, list[str]] = defaultdict(list)
    apart = elsewhere(state)
    for server in state.servers:
        if server.master is not None and server.name not in apart:
            views[server.master].append(server.name)
    if not views:
        return Verdict("not known: no node told who its master is", severity=Severity.UNKNOWN)
    if set(views) == {""} and (absent := _absent_masters(state)):
        return _none_elected(state, views[""], absent)
    masters = sorted(m for m in views if m)
    waits = state.stability.waits_for if state.stability else ""
    why = f"does not find {masters[0]}, which others follow" if masters else waits or "no election was won"
    # Where no node knows one, the summary says why: what a server waits for may be long.
    alone = f"{_NO_MASTER}: {why}" if masters else _NO_MASTER
    findings = [
        Finding(instance, Severity.CRITICAL, alone, (instance,)) for instance in instances(state, views.get("", ()))
    ]
    if len(masters) > 1:
        seen = "; ".join(f"{m} (seen by {format_list(views[m])})" for m in masters)
        findings.append(
            Finding("elected master", Severity.CRITICAL, f"nodes disagree: {seen}", instances(state, masters))
        )
    silent = {s.name: s for s in state.servers if s.error_kind == "unreachable"}
    for master in masters:
        if master in silent:
            who = silent[master].instance
            findings.append(
                Finding(
                    who, Severity.CRITICAL, f"is the elected master and does not answer: {silent[master].error}", (who,)
                )
            )
    stability = state.stability
    recent = stability.recent_masters if stability else ()
    if stability and stability.status in ("yellow", "red", "unknown"):
        severity = {"yellow": Severity.WARNING, "red": Severity.CRITICAL}.get(stability.status, Severity.UNKNOWN)
        past = f" (recently: {format_list(recent)})" if recent else ""
        findings.append(Finding("master stability", severity, stability.symptom + past, instances(state, set(recent))))
    metrics = (Metric("recent_masters", len(recent)),) if stability else ()
    if findings:
        most = worst(f.severity for f in findings)
        alike: dict[str, list[str]] = defaultdict(list)
        for finding in findings:
            if finding.severity is most:
                alike[finding.detail].append(finding.object)
        summary = "; ".join(f"{format_list(names, 4)}: {detail}" for detail, names in alike.items())
        if not masters:
            known = roles(state)
            voters = [s for s in state.servers if may_lead(known.get(s.name))]
            if before_7(state):
                hint = why_none_before_7([s.name for s in voters if s.error_kind == "unreachable"], len(voters))
            elif undone := deposed(state):
                why, hint = undone.meaning, undone.advice
            else:
                forgotten = _forgotten(state)
                hint = why_none(
                    waits if forgotten else waited_for(state),
                    forgotten=forgotten,
                    newest=_newest_master(state),
                    masters=[s.name for s in voters],
                )
            return Verdict(f"no master is elected: {why}", tuple(findings), metrics, hint=hint)
        return Verdict(summary, tuple(findings), metrics)
    (master,) = masters
    # Elasticsearch before 8.7 and OpenSearch have no health report.
    lately = "" if stability else "; whether it changed lately is not known"
    return Verdict(f"{master}, agreed on by {plural(len(views[master]), 'node')}{lately}", metrics=metrics)


def _forgotten(state: EsState) -> bool:
    """Whether other nodes tell of which cluster they were, and none of the masters that answer does."""
    known = roles(state)
    answer = [s for s in state.servers or () if s.error is None]
    masters = [s for s in answer if may_lead(known.get(s.name))]
    return bool(masters) and not any(s.cluster_uuid for s in masters) and any(s.cluster_uuid for s in answer)


def _newest_master(state: EsState) -> str | None:
    """The master-eligible node that was started last, if all others had run for long by then and are a majority."""
    known = roles(state)
    masters = [s for s in state.servers or () if may_lead(known.get(s.name))]
    started = sorted(((s.started_at, s.name) for s in masters if s.started_at), reverse=True)
    if len(started) < 3 or 2 * (len(started) - 1) <= len(masters):
        return None
    (last, name), (before, _) = started[:2]
    return name if last - before > _RAN_LONG and state.taken_at - last < _LATELY else None


def _absent_masters(state: EsState) -> tuple[str, ...]:
    """The master-eligible nodes of the inventory that do not answer, if the others wait for them.

    They do where they are no majority, or say so: the voting configuration may have fewer nodes than the inventory.
    """
    known = roles(state)
    masters = [s for s in state.servers or () if may_lead(known.get(s.name))]
    absent = tuple(s.name for s in masters if s.error_kind == "unreachable")
    return absent if lacks_votes(waited_for(state)) or 2 * len(absent) >= len(masters) else ()


def _none_elected(state: EsState, silent: list[str], absent: tuple[str, ...]) -> Verdict:
    """No node knows a master: to blame are not these, but those whose votes an election may want."""
    why = f"no master is elected; master-eligible and not there: {format_list(absent)}"
    return Verdict(
        why,
        tuple(Finding(i, Severity.CRITICAL, _NO_MASTER, instances(state, absent)) for i in instances(state, silent)),
        hint=hint_from_logs(state.logs, LOG_RULES, instances(state, absent))
        or f"start {format_list(absent)} with the old data directory: the election may need its vote, and a "
        f"new node has "
        "none. `elasticsearch-node unsafe-bootstrap` can lose data: use it only when nothing else is left",
    )


def _quorum(state: EsState, limits: Limits) -> Verdict:
    assert state.coordination is not None
    assert state.members is not None
    voting = state.coordination.voting
    if not voting:
        return Verdict("not known: the voting configuration is empty", severity=Severity.UNKNOWN)
    hung = {s.name for s in state.servers or () if s.error_kind == "unreachable"}
    minimum, known = state.coordination.minimum, roles(state)
    quorum = Quorum.of(voting, (m.name for m in state.members if m.name not in hung), at_least=minimum)
    lost, spare = _by_name(state, sorted(quorum.configured - quorum.caught_up)), quorum.spare
    metrics = (
        Metric("voters", len(quorum.configured)),
        Metric("voters_up", len(quorum.caught_up)),
        Metric("voters_needed", quorum.needed),
        Metric("voters_spare", spare),
    )
    blamed = instances(state, lost) or instances(state, missing_nodes(state))
    text = f"{len(quorum.caught_up)} of {plural(len(quorum.configured), 'voter')} up, {quorum.needed} needed"
    findings = []
    if spare < 0:
        findings.append(
            Finding("voting configuration", Severity.CRITICAL, f"{text}; lost: {format_list(lost)}", blamed)
        )
    elif lost:
        more = "; the next loss stops the cluster" if spare == 0 else ""
        findings.append(
            Finding("voting configuration", Severity.WARNING, f"{text}; lost: {format_list(lost)}{more}", blamed)
        )
    sure = sum(known.get(name) is not None for name in voting)
    wrong = wrong_minimum(minimum, sure, len(voting)) if minimum is not None else None
    if wrong:
        findings.append(wrong[0])
    if state.coordination.exclusions:
        names = state.coordination.exclusions
        findings.append(
            Finding(
                "voting exclusions", Severity.WARNING, f"left behind: {format_list(names)}", instances(state, names)
            )
        )
    masters = [n for n in state.expected or () if "master" in n.roles]
    outside = [n.name for n in masters if n.name not in quorum.configured and n.name not in missing_nodes(state)]
    # With an even number of masters Elasticsearch leaves one of them out of the configuration on purpose.
    if len(masters) - len(outside) >= 1 and len(outside) > (1 if len(masters) % 2 == 0 else 0) and not lost:
        findings.append(
            Finding(
                "voting configuration",
                Severity.WARNING,
                f"{format_list(outside)} master-eligible by the inventory, but without a vote",
                instances(state, outside),
            )
        )
    hint = None
    if wrong and not lost:
        hint = (
            f"`PUT _cluster/settings` with `{MINIMUM}`: {wrong[1]}, and set it so in elasticsearch.yml of all masters"
        )
    elif state.coordination.exclusions and not lost:
        hint = (
            "when no master is being taken away, give them their votes back: `DELETE "
            "_cluster/voting_config_exclusions?wait_for_removal=false`"
        )
    elif outside and not lost:
        hint = f"see that {format_list(outside)} has the role `master` in elasticsearch.yml, or correct the inventory"
    return Verdict("; ".join(f.detail for f in findings) or text, tuple(findings), metrics, hint=hint)


def _by_name(state: EsState, voters: list[str]) -> list[str]:
    """An id stands for a voter that is not in the cluster: named when it can only be a node that is missing."""
    expected = {n.name: n for n in state.expected or ()}
    ids = [v for v in voters if v not in expected]
    candidates = [
        name
        for name in missing_nodes(state)
        if name not in voters and "master" in (expected[name].roles or ("master",))
    ]
    return sorted({*voters} - {*ids} | {*candidates}) if ids and len(ids) == len(candidates) else voters


def _pending(state: EsState, limits: Limits) -> Verdict:
    assert state.pending_tasks is not None
    tasks = state.pending_tasks
    oldest_s = tasks.oldest[0].waited_ms / 1000 if tasks.oldest else 0.0
    severity = worst((limits["count"].severity(tasks.count), limits["oldest"].severity(oldest_s)))
    metrics = (limits["count"].metric(tasks.count, "pending_tasks"), limits["oldest"].metric(oldest_s, "oldest_task"))
    text = f"{plural(tasks.count, 'pending task')}"
    if tasks.oldest:
        text += f", the oldest for {format_duration(oldest_s)}: {tasks.oldest[0].source[:120]}"
    findings: tuple[Finding, ...] = ()
    if severity is not Severity.OK:
        findings = tuple(
            Finding(
                t.source[:120],
                severity,
                f"{t.priority}, waits for {format_duration(t.waited_ms / 1000)}",
                instances(state, (state.master,)),
            )
            for t in tasks.oldest[:5]
        ) or (Finding("master's queue", severity, text),)
    hint = why_stuck(tasks, state.master) or busy_with_moves(state) or why_busy(tasks.oldest)
    return Verdict(text, findings, metrics, hint=hint)


CHECKS: tuple[Check[EsState], ...] = (
    Check("ES_NODES", _nodes, needs=("expected", "servers"), uses=("members", "cluster_uuid", "master", "logs")),
    log_check("ES_SERVER_LOG", LOG_RULES, running=kept_out, uses=("servers", "members")),
    Check("ES_MASTER", _master, needs=("servers",), uses=("members", "cluster_uuid", "stability", "logs")),
    Check("ES_MASTER_QUORUM", _quorum, needs=("coordination", "members")),
    Check(
        "ES_PENDING_TASKS",
        _pending,
        needs=("pending_tasks",),
        uses=("master", "shards"),
        thresholds=(Threshold("count", "", BUSY_TASKS, 500), Threshold("oldest", "s", BUSY_WAIT_S, 60)),
    ),
)
