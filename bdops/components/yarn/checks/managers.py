"""Checks of the ResourceManagers, and of the work that a restart of any server would lose."""

from __future__ import annotations

from collections.abc import Iterator, Sequence

from bdops.checks.advice import Advice, Hint
from bdops.checks.model import Check, Finding, Limits, Severity, Threshold, Verdict, worst
from bdops.components.yarn.checks.logs import idle_server_causes
from bdops.components.yarn.facts import (
    MANY_EVENTS,
    RECENT_START_S,
    active_managers,
    failover_obstacle,
    has_manual_failover,
    missing_recovery_settings,
    servers,
    short_name,
)
from bdops.components.yarn.log_lines import LOG_RULES
from bdops.components.yarn.state import Manager, YarnState
from bdops.core.units import format_list, plural
from bdops.logs.check import exit_hint, log_hints

LOW_HEAP_PERCENT = 60
_LOAD_DETAILS = {
    "heap": "the heap is {:.0f}% full",
    "gc": "garbage collection takes {:.0f} s per minute",
    "events": "{:.0f} events are queued",
}


def _finding(instance: str, severity: Severity, detail: str) -> Finding:
    return Finding(short_name(instance), severity, detail, (instance,))


def _diagnose_hang(managers: Sequence[Manager]) -> Advice | None:
    return Advice("yarn.rm.not_responding") if {m.error_kind for m in managers if m.error} == {"silent"} else None


def check_rm_down(state: YarnState, limits: Limits) -> Verdict:
    managers = state.managers or ()
    down = [m for m in managers if m.error]
    if not down:
        summary = f"{len(managers)} of {plural(len(managers), 'ResourceManager')} responding"
        return Verdict(summary, notices=list(_recent_changes(state, managers)))
    severity = Severity.WARNING if len(managers) - len(down) >= 2 else Severity.CRITICAL
    findings = tuple(
        _finding(m.instance, Severity.UNKNOWN if m.error_kind == "refused" else severity, str(m.error)) for m in down
    )
    advice = exit_hint(state.logs, LOG_RULES, [m.instance for m in down]) or _diagnose_hang(managers)
    summary = (
        f"{len(down)} of {plural(len(managers), 'ResourceManager')} not responding: "
        f"{format_list(f.object for f in findings)}"
    )
    return Verdict(summary, findings, advice=[advice])


def _recent_changes(state: YarnState, managers: Sequence[Manager]) -> Iterator[Advice]:
    """A completed restart or failover leaves no other trace, and neither does an unfinished upgrade."""
    uptimes = {
        short_name(m.instance): (state.taken_at - m.started_at).total_seconds() for m in managers if m.started_at
    }
    if young := {name: age for name, age in uptimes.items() if 0 <= age < RECENT_START_S}:
        yield Advice("yarn.rm.restarted", servers=list(young), age=min(young.values()))
    if len(versions := {m.version for m in managers if m.version}) > 1:
        yield Advice("yarn.rm.version_skew", versions=sorted(versions))


def check_rm_active(state: YarnState, limits: Limits) -> Verdict:
    managers, active = state.managers or (), active_managers(state)
    if len(active) > 1:
        names = tuple(m.instance for m in active)
        finding = Finding(
            f"{state.cluster}/yarn", Severity.CRITICAL, f"{format_list(map(short_name, names))} are active", names
        )
        return Verdict(f"{len(active)} ResourceManagers are active", (finding,), advice=[Advice("yarn.rm.two_active")])
    if active:
        return _evaluate_standbys(active[0], managers)
    if unread := [m for m in managers if m.error_kind == "refused"]:
        findings = tuple(_finding(m.instance, Severity.UNKNOWN, str(m.error)) for m in unread)
        return Verdict("the active ResourceManager is unknown", findings)
    if not managers:
        advice = Advice("yarn.rm.none_listed")
        return Verdict("the inventory has no ResourceManager", severity=Severity.UNKNOWN, advice=[advice])
    return _none_active(state, managers)


def _evaluate_standbys(active: Manager, managers: Sequence[Manager]) -> Verdict:
    unready = {m.instance: m for m in managers if m.ha_state == "standby" and failover_obstacle(m)}
    if not unready:
        return Verdict(f"{short_name(active.instance)} is active")
    findings = tuple(_finding(name, Severity.WARNING, str(failover_obstacle(m))) for name, m in unready.items())
    is_manual = all(map(has_manual_failover, unready.values()))
    advice = Advice("yarn.rm.manual_failover") if is_manual else Advice("yarn.rm.no_zookeeper")
    return Verdict(f"{format_list(map(short_name, unready))} would not take over", findings, advice=[advice])


def _none_active(state: YarnState, managers: Sequence[Manager]) -> Verdict:
    detail = "; ".join(f"{short_name(m.instance)}: {_describe(m)}" for m in managers)
    advice: Advice | Hint | None
    if all(m.error for m in managers):
        blames, advice = tuple(m.instance for m in managers), _diagnose_hang(managers) or Advice("yarn.rm.all_down")
    else:
        # A ResourceManager that is down does not explain this, because the standby should have taken over.
        candidates = {m.instance for m in managers if failover_obstacle(m) is None or has_manual_failover(m)}
        causes = {name: cause for name, cause in idle_server_causes(state).items() if cause and name in candidates}
        blames, advice = tuple(causes), next(iter(log_hints(causes)), None) or _diagnose_election(managers)
    finding = Finding(f"{state.cluster}/yarn", Severity.CRITICAL, detail, blames)
    return Verdict("no ResourceManager is active", (finding,), advice=[advice])


def _diagnose_election(managers: Sequence[Manager]) -> Advice | None:
    if any(m.ha_state in ("initializing", "stopping") for m in managers):
        return Advice("yarn.rm.starting")
    if any(m.error or m.ha_state != "standby" for m in managers):
        return None
    if all(map(has_manual_failover, managers)):
        return Advice("yarn.rm.activate_by_hand")
    connected = all(m.zookeeper == "CONNECTED" or (m.zookeeper or "").endswith("true") for m in managers)
    return Advice("yarn.rm.election_stuck") if connected else None


def _describe(manager: Manager) -> str:
    if manager.error:
        return "not responding"
    obstacle = failover_obstacle(manager) if manager.ha_state == "standby" else None
    return f"{manager.ha_state}, {obstacle}" if obstacle else str(manager.ha_state)


def check_rm_load(state: YarnState, limits: Limits) -> Verdict | None:
    managers = [m for m in state.managers or () if m.error is None]
    if not managers:
        return None
    findings: list[Finding] = []
    peaks: dict[str, float] = {}
    for manager in managers:
        load = _measure_load(state, manager)
        peaks |= {name: max(value, peaks.get(name, 0)) for name, value in load.items()}
        findings += _load_findings(manager, load, limits)
    exceeded = [name for name, value in peaks.items() if limits[name].severity(value) is not Severity.OK]
    described = "; ".join(_LOAD_DETAILS[name].format(peaks[name]) for name in exceeded or peaks.keys() & {"heap"})
    metrics = tuple(limits[name].metric(value) for name, value in peaks.items())
    advice = _diagnose_load(exceeded, peaks.get("heap", 100))
    return Verdict(described or "the heap usage is unknown", tuple(findings), metrics, advice=[advice])


def _measure_load(state: YarnState, manager: Manager) -> dict[str, float]:
    events = state.totals.events if state.totals and manager.ha_state == "active" else None
    load = {"heap": manager.heap_percent, "gc": manager.gc_s_per_min, "events": events}
    return {name: value for name, value in load.items() if value is not None}


def _load_findings(manager: Manager, load: dict[str, float], limits: Limits) -> Iterator[Finding]:
    if "heap" not in load:
        yield _finding(manager.instance, Severity.UNKNOWN, f"heap usage: {manager.untold or 'not reported'}")
    severities = {name: limits[name].severity(value) for name, value in load.items()}
    if details := [_LOAD_DETAILS[name].format(load[name]) for name in load if severities[name] is not Severity.OK]:
        yield _finding(manager.instance, worst(severities.values()), "; ".join(details))


def _diagnose_load(exceeded: list[str], heap_percent: float) -> Advice | None:
    if exceeded == ["events"]:
        return Advice("yarn.rm.event_backlog")
    return Advice("yarn.rm.gc_with_free_heap") if exceeded == ["gc"] and heap_percent < LOW_HEAP_PERCENT else None


def check_recovery_off(state: YarnState, limits: Limits) -> Verdict | None:
    responding = [server for server in servers(state) if server.error is None]
    if not responding:
        return None
    findings = []
    for server in responding:
        if (missing := missing_recovery_settings(server, len(state.managers or ()))) is None:
            findings.append(_finding(server.instance, Severity.UNKNOWN, f"settings: {server.untold or 'not reported'}"))
        elif missing:
            work = "all applications" if isinstance(server, Manager) else "its containers"
            detail = f"a restart would kill {work}; it needs {', '.join(missing)}"
            findings.append(_finding(server.instance, Severity.WARNING, detail))
    if unsafe := sum(finding.severity is Severity.WARNING for finding in findings):
        return Verdict(f"a restart of {plural(unsafe, 'server')} would kill running work", tuple(findings))
    summary = (
        f"work-preserving restart is on for {len(responding) - len(findings)} of {plural(len(responding), 'server')}"
    )
    return Verdict(summary, tuple(findings))


CHECKS: tuple[Check[YarnState], ...] = (
    Check("YARN_RM_DOWN", check_rm_down, needs=("managers",), uses=("logs",)),
    Check("YARN_RM_ACTIVE", check_rm_active, needs=("managers",), uses=("logs",)),
    Check(
        "YARN_RM_LOAD",
        check_rm_load,
        needs=("managers",),
        uses=("totals", "figures"),
        thresholds=(
            Threshold("heap", "%", 80, 95),
            Threshold("gc", "s", 12, None),
            Threshold("events", "", MANY_EVENTS, 100_000),
        ),
    ),
    Check("YARN_RECOVERY_OFF", check_recovery_off, needs=("managers",), uses=("nodemanagers", "settings")),
)
