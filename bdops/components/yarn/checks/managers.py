"""Checks of the ResourceManagers, and of what a restart of any server would cost."""

from __future__ import annotations

from collections.abc import Iterator, Sequence

from bdops.checks.engine import NOT_REPORTED
from bdops.checks.model import Check, Finding, Limits, Severity, Threshold, Verdict, worst
from bdops.components.yarn.checks.logs import why_left_out
from bdops.components.yarn.checks.notices import look, worth_a_look
from bdops.components.yarn.facts import BY_HAND, MANY_EVENTS, YOUNG_S, actives, lacks, servers, short, why_no_heir
from bdops.components.yarn.log_lines import LOG_RULES
from bdops.components.yarn.state import Manager, YarnState
from bdops.core.units import format_duration, format_list, plural
from bdops.logs.check import advice_from_logs, hint_from_logs

HANGS = (
    "is its host up, and its port open? If its process runs, it hangs: save `jstack PID`, look for long garbage "
    "collections in its log, then restart it.\n"
    "Unless another is active or recovery is on, that ends all applications"
)
ONLY_EVENTS = (
    "restart no more NodeManagers until the number falls: each reports all its applications when it registers.\n"
    "If none has restarted, the state store (`bdops zk check`) or a timeline server is slow: `jstack PID` shows what "
    "the event dispatcher waits for"
)
ONLY_GC = (
    "its heap has room, so more of it may not help. `jstat -gcutil PID 1000` shows whether young or full collections "
    "take the time.\nA small young generation, a host that swaps, and clients that list all applications do this"
)
TWO_ACTIVE = (
    "compare yarn.resourcemanager.cluster-id, .ha.enabled and the address of ZooKeeper on both. If these agree, one "
    "has not noticed that it lost the election. Stop the one without nodes"
)
NO_ELECTION = (
    "`bdops zk check`. If ZooKeeper is well, try its port from that host, and read that ResourceManager's log: `bdops "
    "yarn log FILE`. Restart it if it does not connect again"
)
NO_FAILOVER = (
    "set yarn.resourcemanager.ha.automatic-failover.enabled, or be ready for `yarn rmadmin -transitionToActive`"
)
STILL_STARTING = (
    "it is still starting or stopping. Many stored applications, or tokens that cannot be renewed, make a start slow: "
    "its log and `jstack PID` show what it does. A restart begins that anew"
)
ROOMY_PERCENT = 60


def _finding(instance: str, severity: Severity, detail: str) -> Finding:
    return Finding(short(instance), severity, detail, (instance,))


def _hangs(managers: Sequence[Manager]) -> str | None:
    """The hint where each that does not answer is silent."""
    return HANGS if {m.error_kind for m in managers if m.error} == {"silent"} else None


def rm_down(state: YarnState, limits: Limits) -> Verdict:
    managers = state.managers or ()
    answering = [m for m in managers if m.error is None]
    grave = Severity.WARNING if len(answering) >= 2 else Severity.CRITICAL
    findings = tuple(
        _finding(m.instance, Severity.UNKNOWN if m.error_kind == "refused" else grave, m.error)
        for m in managers
        if m.error
    )
    hint = hint_from_logs(state.logs, LOG_RULES, [m.instance for m in managers if m.error]) or _hangs(managers)
    summary = f"{len(answering)} of {plural(len(managers), 'ResourceManager')} answer"
    return Verdict(summary if findings else summary + worth_a_look(_changed(state, answering)), findings, hint=hint)


def _changed(state: YarnState, managers: Sequence[Manager]) -> Iterator[str]:
    """A restart or a failover that is over leaves no other trace; nor does half an upgrade."""
    up_s = {short(m.instance): (state.taken_at - m.started_at).total_seconds() for m in managers if m.started_at}
    if young := {name: age for name, age in up_s.items() if 0 <= age < YOUNG_S}:
        said = f"started or changed its role {format_duration(min(young.values()))} ago"
        yield look(format_list(young), f"{said}. If nobody did that, its log says why")
    if len({m.version for m in managers if m.version}) > 1:
        versions = format_list(f"{short(m.instance)} {m.version}" for m in managers if m.version)
        advice = "finish the upgrade: the older one may not load what the newer has stored"
        yield look("the ResourceManagers", f"their versions differ ({versions})", advice)


def rm_active(state: YarnState, limits: Limits) -> Verdict:
    managers, active = state.managers or (), actives(state)
    subject = f"{state.cluster}/yarn"
    if len(active) > 1:
        names = tuple(m.instance for m in active)
        detail = f"{format_list(map(short, names))} all say that they are active"
        both = Finding(subject, Severity.CRITICAL, detail, names)
        return Verdict(f"{len(active)} ResourceManagers are active", (both,), hint=TWO_ACTIVE)
    if active:
        unable = [(m, why) for m in managers if m.ha_state == "standby" and (why := why_no_heir(m))]
        findings = tuple(_finding(m.instance, Severity.WARNING, f"it would not take over: {why}") for m, why in unable)
        cure = NO_FAILOVER if all(why == BY_HAND for _, why in unable) else NO_ELECTION
        return Verdict(f"{short(active[0].instance)} is active", findings, hint=cure)
    if doubtful := [m for m in managers if m.error_kind == "refused"]:
        findings = tuple(_finding(m.instance, Severity.UNKNOWN, str(m.error)) for m in doubtful)
        return Verdict("not known: no ResourceManager that bdops could ask is active", findings)
    if not managers:
        return Verdict("the inventory has no ResourceManager", severity=Severity.UNKNOWN, hint="name their hosts there")
    detail = "; ".join(f"{short(m.instance)}: {_how(m)}" for m in managers)
    # With a standby there, one that is down does not explain it: the standby should have taken over.
    electing = {m.instance for m in managers if why_no_heir(m) in (None, BY_HAND)}
    told = {name: why for name, why in why_left_out(state).items() if why and name in electing}
    blames = tuple(m.instance for m in managers) if all(m.error for m in managers) else tuple(told)
    hint = advice_from_logs(told) or _elect(managers)
    if all(m.error for m in managers):
        hint = _hangs(managers) or "none answers, so none can be elected: see YARN_RM_DOWN"
    return Verdict(YarnState.NO_LEADER, (Finding(subject, Severity.CRITICAL, detail, blames),), hint=hint)


def _elect(managers: Sequence[Manager]) -> str | None:
    """What to do where all are standbys, and say that ZooKeeper is not the reason."""
    if any(m.ha_state in ("initializing", "stopping") for m in managers):
        return STILL_STARTING
    if any(m.error or m.ha_state != "standby" for m in managers):
        return None
    if all(why_no_heir(m) == BY_HAND for m in managers):
        return "nothing elects one: `yarn rmadmin -transitionToActive ID`, with an id of yarn.resourcemanager.ha.rm-ids"
    if all(m.zookeeper == "CONNECTED" or (m.zookeeper or "").endswith("true") for m in managers):
        # YARN-11870: `-transitionToStandby --forcemanual` does not leave the election.
        return (
            "all reach ZooKeeper. `bdops yarn log FILE` tells whether they fail to become active. If none tries, one "
            "that was made a standby by hand still holds the lock: restart that one"
        )
    return None


def _how(manager: Manager) -> str:
    if manager.error:
        return "does not answer"
    why = why_no_heir(manager) if manager.ha_state == "standby" else None
    return f"{manager.ha_state}, {why}" if why else str(manager.ha_state)


def rm_load(state: YarnState, limits: Limits) -> Verdict | None:
    answering = [m for m in state.managers or () if m.error is None]
    if not answering:
        return None
    findings, most, high = [], dict[str, float](), set[str]()
    for m in answering:
        events = state.totals.events if state.totals and m.ha_state == "active" else None
        if m.heap_percent is None:
            findings.append(_finding(m.instance, Severity.UNKNOWN, f"its heap: {m.untold or NOT_REPORTED}"))
        over: dict[str, Severity] = {}
        for name, value, words in (
            ("heap", m.heap_percent, "its heap is {:.0f}% full"),
            ("gc", m.gc_s_per_min, "it collects garbage for {:.0f} s a minute"),
            ("events", events, "{:.0f} events wait to be handled"),
        ):
            if value is not None:
                most[name] = max(value, most.get(name, 0))
                if (severity := limits[name].severity(value)) is not Severity.OK:
                    over[words.format(value)] = severity
                    high.add(name)
        if over:
            findings.append(_finding(m.instance, worst(over.values()), "; ".join(over)))
    summary = f"the fullest heap is at {most['heap']:.0f}%" if "heap" in most else "no heap is known"
    metrics = tuple(limits[name].metric(value) for name, value in most.items())
    has_room = high == {"gc"} and most.get("heap", 100) < ROOMY_PERCENT
    hint = ONLY_EVENTS if high == {"events"} else ONLY_GC if has_room else None
    return Verdict(summary, tuple(findings), metrics, hint=hint)


def recovery_off(state: YarnState, limits: Limits) -> Verdict | None:
    answering = [s for s in servers(state) if s.error is None]
    if not answering:
        return None
    findings, off = [], 0
    for server in answering:
        if (lacking := lacks(server, len(state.managers or ()))) is None:
            findings.append(
                _finding(server.instance, Severity.UNKNOWN, f"its settings: {server.untold or NOT_REPORTED}")
            )
        elif lacking:
            off += 1
            what = "all applications" if isinstance(server, Manager) else "its containers"
            detail = f"a restart would end {what}: it needs {', '.join(lacking)}"
            findings.append(_finding(server.instance, Severity.WARNING, detail))
    summary = f"{len(answering) - len(findings)} of {plural(len(answering), 'server')} keep their work over a restart"
    return Verdict(f"a restart of {plural(off, 'server')} would end running work" if off else summary, tuple(findings))


CHECKS: tuple[Check[YarnState], ...] = (
    Check("YARN_RM_DOWN", rm_down, needs=("managers",), uses=("logs",)),
    Check("YARN_RM_ACTIVE", rm_active, needs=("managers",), uses=("logs",)),
    Check(
        "YARN_RM_LOAD",
        rm_load,
        needs=("managers",),
        uses=("totals", "figures"),
        thresholds=(
            Threshold("heap", "%", 80, 95),
            Threshold("gc", "s", 12, None),
            Threshold("events", "", MANY_EVENTS, 100_000),
        ),
    ),
    Check("YARN_RECOVERY_OFF", recovery_off, needs=("managers",), uses=("nodemanagers", "settings")),
)
