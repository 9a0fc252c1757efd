"""Checks of applications that are pending, starved, restarting or failing."""

from __future__ import annotations

import re
from collections import Counter, defaultdict
from collections.abc import Iterator, Sequence
from datetime import timedelta

from bdops.checks.advice import Advice, Hint
from bdops.checks.model import Check, Finding, Limits, Severity, Threshold, Verdict, worst
from bdops.components.yarn.checks.app_failures import advise_failure, failure_cause
from bdops.components.yarn.checks.app_notices import mass_kill_notice, running_app_notices
from bdops.components.yarn.checks.app_pending import (
    PERMANENT,
    PendingAnalysis,
    Reason,
    describe_size,
    pending_apps,
    waited_s,
)
from bdops.components.yarn.checks.pending_advice import advise_app
from bdops.components.yarn.facts import LONG_RUN_S, workers
from bdops.components.yarn.log_lines import LOG_RULES
from bdops.components.yarn.state import App, ContainerRequest, EndedApps, YarnState
from bdops.core.indexes import group_by
from bdops.core.units import format_duration, format_list, plural
from bdops.logs.matcher import match_job_error

PENDING_AFTER_S = 30.0
"""An application counts as pending after this time, so that a burst which is served at once does not."""
MIN_FAILURES = 10
"""With fewer failures, their share means nothing."""
MIN_SAME_CAUSE = 3
"""This many failures with one known cause, or of different users, are enough. A quiet cluster never has ten."""
MAX_CAUSES = 5
MAX_NOTICES = 3
UNACCEPTED_FACTOR = 5
"""Accepting an application needs no resources and takes a moment, so waiting for it counts this many times."""


def _weighted_wait_s(app: App) -> float:
    return (waited_s(app) or 0) * (1 if app.state == "ACCEPTED" else UNACCEPTED_FACTOR)


def _blocked_apps(analysis: PendingAnalysis) -> list[App]:
    """YARN does not report how long an application has waited since a failover, and gives its master ten minutes."""
    return [app for app in pending_apps(analysis.state) if analysis.app_reason(app) is not Reason.RECOVERED]


def check_apps_waiting(state: YarnState, limits: Limits) -> Verdict:
    analysis, limit = PendingAnalysis(state), limits["waited"]
    apps = _blocked_apps(analysis)
    longest_s = (waited_s(apps[0]) or 0) if apps else 0
    metrics = (limit.metric(longest_s),)
    summary = f"{plural(len(apps), 'application')} waiting to start, for up to {format_duration(longest_s)}"
    late = (app for app in apps if limit.severity(_weighted_wait_s(app)) is not Severity.OK)
    groups = list(group_by(late, lambda app: (app.queue, analysis.describe(app))).values())
    if not groups:
        notices = _pending_notices(analysis)
        return Verdict(summary if apps else "no application is waiting", metrics=metrics, notices=notices)
    by_reason = {analysis.app_reason(group[0]): group[0] for group in reversed(groups)}
    first, *others = sorted(by_reason.values(), key=lambda app: -_weighted_wait_s(app))[:MAX_CAUSES]
    advice = [*advise_app(analysis, first), *(advise_app(analysis, app)[0] for app in others)]
    return Verdict(summary, tuple(_waiting_finding(analysis, limit, group) for group in groups), metrics, advice=advice)


def _waiting_finding(analysis: PendingAnalysis, limit: Threshold, apps: Sequence[App]) -> Finding:
    first, wait_s = apps[0], waited_s(apps[0]) or 0
    on_node = analysis.app_reason(first) in (Reason.LAUNCHING, Reason.STARTING)
    return Finding(
        first.queue,
        limit.severity(_weighted_wait_s(first)),
        f"{analysis.describe(first)}: {format_list((a.id for a in apps), 2)}, for up to {format_duration(wait_s)}",
        _common_node(analysis.state, apps) if on_node else (),
        since=analysis.state.taken_at - timedelta(seconds=wait_s) if wait_s else None,
        cause=advise_app(analysis, first)[0].id,
    )


def _pending_notices(analysis: PendingAnalysis) -> list[Advice]:
    apps = (app for app in pending_apps(analysis.state) if (waited_s(app) or 0) >= PENDING_AFTER_S)
    groups = group_by(apps, lambda app: (app.queue, analysis.app_reason(app)))
    return [
        Advice("yarn.app.waiting", app=app.id, queue=app.queue, reason=analysis.describe(app))
        for app, *_ in list(groups.values())[:MAX_NOTICES]
    ]


def check_pending(state: YarnState, limits: Limits) -> Verdict:
    analysis = PendingAnalysis(state)
    apps = [app for app in _blocked_apps(analysis) if (waited_s(app) or 0) >= PENDING_AFTER_S]
    severity, metrics = limits["apps"].severity(len(apps)), (limits["apps"].metric(len(apps)),)
    summary = f"{plural(len(apps), 'application')} waiting for more than {format_duration(PENDING_AFTER_S)}"
    if severity is Severity.OK or not apps:
        return Verdict(summary, metrics=metrics)
    findings = tuple(
        Finding(queue, severity, f"{plural(count, 'application')} waiting")
        for queue, count in Counter(app.queue for app in apps).most_common()
    )
    most_common = max(group_by(apps, analysis.app_reason).values(), key=len)
    return Verdict(summary, findings, metrics, advice=advise_app(analysis, most_common[0]))


def _without_details(state: YarnState) -> Verdict | None:
    """Return UNKNOWN if the requests about single applications were skipped."""
    if reason := state.unread.get(YarnState.APP_DETAILS):
        return Verdict(f"unknown: {reason}", severity=Severity.UNKNOWN, advice=[Advice("yarn.app.details_skipped")])
    return None


def check_apps_starved(state: YarnState, limits: Limits) -> Verdict:
    analysis = PendingAnalysis(state)
    findings: list[Finding] = []
    advice: list[Advice] = []
    notices: list[Advice] = []
    for app, request, reason in _open_requests(analysis):
        # Every large job on a busy cluster waits for more containers.
        is_stuck = (app.containers or 0) <= 1 or reason is Reason.TOO_LARGE
        severity = limits["age"].severity(app.age_s or 0) if is_stuck else Severity.OK
        if severity is Severity.OK:
            notices.append(Advice("yarn.app.wants_containers", app=app.id, count=request.count, reason=reason.value))
        else:
            findings.append(Finding(app.id, severity, _describe_request(app, request, reason)))
            advice = advice or advise_app(analysis, app, request)
    if findings:
        return Verdict(
            f"{plural(len(findings), 'running application')} without containers", tuple(findings), advice=advice
        )
    notices = running_app_notices(state) + [*notices, *_queue_notices(analysis)][:MAX_NOTICES]
    return _without_details(state) or Verdict("no application is starved of containers", notices=notices)


def _open_requests(analysis: PendingAnalysis) -> Iterator[tuple[App, ContainerRequest, Reason]]:
    """Yield one request of each running application, preferring one that can never be granted."""
    for app in analysis.state.apps or ():
        if app.wants and app.state == "RUNNING":
            request = next((r for r in app.wants if analysis.request_reason(app, r) in PERMANENT), app.wants[0])
            yield app, request, analysis.request_reason(app, request)


def _describe_request(app: App, request: ContainerRequest, reason: Reason) -> str:
    label = f" with the label {request.label}" if request.label else ""
    return (
        f"{app.name} has {plural(app.containers or 0, 'container')} after {format_duration(app.age_s or 0)}, and waits "
        f"for {request.count} more of {describe_size(request)}{label}: {reason.value}"
    )


def _queue_notices(analysis: PendingAnalysis) -> Iterator[Advice]:
    for queue in analysis.state.queues or ():
        if queue.state in ("STOPPED", "DRAINING"):
            yield Advice("yarn.queue.stopped", queue=queue.path)
        elif queue.pending and (reason := analysis.queue_reason(queue)):
            yield Advice("yarn.queue.at_limit", queue=queue.path, count=queue.pending, reason=reason.value)


def check_apps_restarting(state: YarnState, limits: Limits) -> Verdict:
    limit = limits["restarts"]
    apps = sorted(filter(_has_restarted, state.apps or ()), key=lambda app: -(app.restarts or 0))
    findings = tuple(
        Finding(app.id, severity, f"the master of {app.name} restarted {plural(app.restarts or 0, 'time')} in an hour")
        for app in apps
        if (severity := limit.severity(app.restarts or 0)) is not Severity.OK
    )
    metrics = (limit.metric(max((app.restarts or 0 for app in apps), default=0)),)
    advice = [Advice("yarn.app.restarted", app=app.id) for app in apps[:MAX_NOTICES]]
    if findings:
        return Verdict(
            f"{plural(len(findings), 'application')} in a restart loop", findings, metrics, advice=advice[:1]
        )
    return _without_details(state) or Verdict("no application is in a restart loop", metrics=metrics, notices=advice)


def _has_restarted(app: App) -> bool:
    """Most applications have no restart count. A second attempt is normal for a stream that has run for weeks."""
    return bool(app.restarts) or ((app.attempt or 1) > 1 and (app.age_s or 0) < LONG_RUN_S)


def check_apps_failing(state: YarnState, limits: Limits) -> Verdict:
    ended = state.ended
    assert ended is not None
    severity = _failure_severity(ended, limits)
    # An application that ran very long is a stream or a service. No share of failures shows that it is gone.
    reported = (
        a
        for a in ended.failed
        if severity is not Severity.OK or limits["ran_for"].severity(a.age_s or 0) is not Severity.OK
    )
    groups = sorted(group_by(reported, failure_cause).values(), key=lambda apps: -len(apps))[:MAX_CAUSES]
    total = f"more than {ended.count} applications" if ended.cut else plural(ended.count, "application")
    summary = f"{len(ended.failed)} of {total} failed in the last {format_duration(ended.window_s)}"
    metrics = (limits["failed"].metric(len(ended.failed)),)
    if not groups:
        return Verdict(summary, metrics=metrics, notices=_failure_notices(ended))
    findings = tuple(_failure_finding(state, apps, severity, limits["ran_for"]) for apps in groups)
    return Verdict(summary, findings, metrics, advice=_distinct_advice([apps[-1] for apps in groups]))


def _failure_severity(ended: EndedApps, limits: Limits) -> Severity:
    percent = 100 * len(ended.failed) / ended.count if ended.count else 0
    by_share = limits["share"].severity(percent) if _is_significant(ended.failed) else Severity.OK
    return worst((limits["failed"].severity(len(ended.failed)), by_share))


def _is_significant(failed: Sequence[App]) -> bool:
    if len(failed) >= MIN_FAILURES:
        return True
    rules = Counter(filter(None, (match_job_error(app.diagnostics, LOG_RULES) for app in failed)))
    users: dict[str, set[str]] = defaultdict(set)
    for app in failed:
        # A bare exit code is no common cause: any bug in a program ends with one.
        if re.search(r"\w(?:Exception|Error): ", cause := failure_cause(app)):
            users[cause].add(app.user)
    return any(count >= MIN_SAME_CAUSE for count in (*rules.values(), *map(len, users.values())))


def _failure_finding(state: YarnState, apps: Sequence[App], severity: Severity, ran_for: Threshold) -> Finding:
    """The finding is named after the users, because application IDs change from run to run."""
    detail = f"{plural(len(apps), 'application')}, such as {apps[-1].id}: {failure_cause(apps[-1])}"
    oldest = max(apps, key=lambda app: app.age_s or 0)
    if (by_age := ran_for.severity(oldest.age_s or 0)) is not Severity.OK:
        detail += f"; {oldest.name or oldest.id} had run for {format_duration(oldest.age_s or 0)}"
    blames = _common_node(state, apps) if len(apps) > 2 else ()
    return Finding(format_list(sorted({app.user for app in apps}), 3), worst((severity, by_age)), detail, blames)


def _distinct_advice(apps: Sequence[App]) -> list[Advice | Hint]:
    advice = (advice for app in apps for advice in advise_failure(app))
    return [same[0] for same in group_by(advice, lambda advice: advice.id).values()]


def _failure_notices(ended: EndedApps) -> list[Advice | None]:
    # A user who kills an application knows why, so only kills with a known error count.
    killed = [app for app in ended.killed or () if match_job_error(app.diagnostics, LOG_RULES)]
    by_cause = {failure_cause(app).rstrip("."): app for app in (*ended.failed, *killed)}
    notices = [Advice("yarn.app.failed", app=app.id, error=error) for error, app in reversed(by_cause.items())]
    lost_logs = Advice("yarn.app.log_aggregation_failed", apps=ended.without_logs) if ended.without_logs else None
    return [*notices[:MAX_NOTICES], mass_kill_notice(ended.killed or ()), lost_logs]


def _common_node(state: YarnState, apps: Sequence[App]) -> tuple[str, ...]:
    """Return the NodeManager that ran the masters of all these applications, if there is one."""
    hosts = {app.node for app in apps}
    return next((w.blames for w in workers(state) if w.node and hosts == {w.node.host}), ())


CHECKS: tuple[Check[YarnState], ...] = (
    Check(
        "YARN_APPS_WAITING",
        check_apps_waiting,
        needs=("apps",),
        uses=("queues", "nodes"),
        thresholds=(Threshold("waited", "s", 600, 3600),),
    ),
    Check(
        "YARN_APPS_STARVED",
        check_apps_starved,
        needs=("apps",),
        uses=("queues", "nodes", "totals"),
        thresholds=(Threshold("age", "s", 600, None),),
    ),
    Check(
        "YARN_PENDING",
        check_pending,
        needs=("apps",),
        uses=("queues", "nodes"),
        thresholds=(Threshold("apps", "", 60, None),),
    ),
    Check(
        "YARN_APPS_RESTARTING", check_apps_restarting, needs=("apps",), thresholds=(Threshold("restarts", "", 3, None),)
    ),
    Check(
        "YARN_APPS_FAILING",
        check_apps_failing,
        needs=("ended",),
        uses=("nodes",),
        thresholds=(
            Threshold("failed", "", 50, None),
            Threshold("share", "%", 50, None),
            Threshold("ran_for", "s", 86400, None),
        ),
    ),
)
