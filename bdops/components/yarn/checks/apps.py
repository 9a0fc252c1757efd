"""Checks of the applications."""

from __future__ import annotations

import re
from collections import Counter, defaultdict
from collections.abc import Iterator, Mapping, Sequence
from datetime import timedelta

from bdops.checks.model import Check, Finding, Limits, Severity, Threshold, Verdict, worst
from bdops.components.yarn.checks.app_failures import advice_for, failure_of
from bdops.components.yarn.checks.app_notices import of_killed, of_running
from bdops.components.yarn.checks.app_pending import (
    LASTING,
    LAUNCHING,
    RECOVERED,
    STARTING,
    TOO_LARGE,
    Reasons,
    Why,
    apps_by_queue,
    names_of,
    size_of,
    waited_s,
    waiting,
)
from bdops.components.yarn.checks.app_running import COLLECT_LOGS
from bdops.components.yarn.checks.notices import look, one_line, worth_a_look
from bdops.components.yarn.facts import LONG_RUN_S, workers
from bdops.components.yarn.log_lines import LOG_RULES
from bdops.components.yarn.state import App, Queue, YarnState
from bdops.core.shell import command
from bdops.core.units import format_duration, format_list, plural
from bdops.logs.matcher import match_job_error

HELD_S = 30.0
"""An application counts as pending after so long: a burst that is served at once does not."""
FEWEST_FAILED = 10
"""With fewer failures their share says nothing."""
FEWEST_ALIKE = 3
"""So many are enough with one cause that bdops knows, or that so many users share: a quiet cluster never has ten."""
SHOWN_CAUSES = 5
SOONER = 5
"""Before it is accepted an application waits for no room: that takes a moment, and counts so many times."""
MANY_WANTED = 100
ASKED_FOR = "/ws/v1/cluster/apps/ID shows the size, label and hosts that an application asks for"


def _weight_s(app: App) -> float:
    return (waited_s(app) or 0) * (1 if app.state == "ACCEPTED" else SOONER)


def apps_waiting(state: YarnState, limits: Limits) -> Verdict:
    reasons, limit = Reasons(state), limits["waited"]
    # How long one has waited since a failover is not told, and YARN gives its master ten minutes.
    held = [a for a in waiting(state) if reasons.of(a) is not RECOVERED]
    longest_s = (waited_s(held[0]) or 0) if held else 0
    groups: dict[tuple[str, str], list[App]] = defaultdict(list)
    for app in held:
        if limit.severity(_weight_s(app)) is not Severity.OK:
            groups[app.queue, reasons.words(app)].append(app)
    findings = tuple(
        Finding(
            queue,
            limit.severity(_weight_s(apps[0])),
            f"{why}: {format_list((a.id for a in apps), 2)}, for up to {format_duration(waited_s(apps[0]) or 0)}",
            _their_node(state, apps) if reasons.of(apps[0]) in (LAUNCHING, STARTING) else (),
            since=state.taken_at - timedelta(seconds=waited) if (waited := waited_s(apps[0])) else None,
        )
        for (queue, why), apps in groups.items()
    )
    summary = f"{plural(len(held), 'application')} waiting, the first for {format_duration(longest_s)}"
    metrics = (limit.metric(longest_s),)
    if findings:
        # Each reason has its own cure.
        firsts = {reasons.of(apps[0]): apps[0] for apps in reversed(groups.values())}
        first, *others = sorted(firsts.values(), key=lambda app: -_weight_s(app))[:SHOWN_CAUSES]
        lines = (f"{app.queue}: {reasons.remedy(app).splitlines()[0]}" for app in others)
        return Verdict(summary, findings, metrics, hint="\n".join((reasons.remedy(first), *lines)))
    young: dict[tuple[str, Why], App] = {}
    for app in (a for a in waiting(state) if (waited_s(a) or 0) >= HELD_S):
        young.setdefault((app.queue, reasons.of(app)), app)
    looks = (look(a.id, f"it waits in {a.queue}: {reasons.words(a)}", reasons.remedy(a)) for a in young.values())
    return Verdict((summary if held else "no application waits") + worth_a_look(looks), metrics=metrics)


def _without_details(state: YarnState) -> Verdict | None:
    """Return UNKNOWN if the requests about single applications were skipped."""
    why = state.unread.get(YarnState.APP_DETAILS)
    return Verdict(f"not known: {why}", severity=Severity.UNKNOWN, hint="run the check again later") if why else None


def apps_starved(state: YarnState, limits: Limits) -> Verdict:
    reasons, findings, hint = Reasons(state), [], None
    looks = []
    for app in state.apps or ():
        if not app.wants or app.state != "RUNNING":
            continue
        want = next((want for want in app.wants if reasons.of_want(app, want) in LASTING), app.wants[0])
        why, is_alone = reasons.of_want(app, want), (app.containers or 0) <= 1
        label = f" with the label {want.label}" if want.label else ""
        has = "only its master" if is_alone else plural(app.containers or 0, "container")
        detail = (
            f"{app.name} has {has} after {format_duration(app.age_s or 0)}, and waits for "
            f"{plural(want.count, 'container')} of {size_of(want)}{label}: {why.limit}"
        )
        # Each large job of a busy cluster waits for more containers.
        severity = limits["age"].severity(app.age_s or 0) if is_alone or why is TOO_LARGE else Severity.OK
        if severity is Severity.OK:
            looks.append(look(app.id, detail, reasons.remedy(app, want)))
        else:
            findings.append(Finding(app.id, severity, detail))
            hint = hint or reasons.remedy(app, want)
    if findings:
        return Verdict(f"{plural(len(findings), 'application')} running without containers", tuple(findings), hint=hint)
    if unknown := _without_details(state):
        return unknown
    # In a busy cluster many wait for more: these must not hide what is rare.
    rare = worth_a_look(of_running(state))
    return Verdict("no master has long waited alone" + rare + worth_a_look((*looks, *_held_back(state, reasons))))


def _held_back(state: YarnState, reasons: Reasons) -> Iterator[str]:
    """Why applications that run may be slow, and why none can be submitted."""
    for queue in state.queues or ():
        if queue.state in ("STOPPED", "DRAINING"):
            advice = f"if that is not meant, set yarn.scheduler.capacity.{queue.path}.state to RUNNING"
            yield look(queue.path, "it is stopped, and takes no new application", advice)
        elif queue.pending and (why := reasons.of_queue(queue)):
            detail = f"it waits for {plural(queue.pending, 'container')}: {why.limit}"
            yield look(queue.path, detail, reasons.remedy_of_queue(queue, why))
        elif (queue.pending or 0) >= MANY_WANTED and _is_half_free(state) and not _is_told(state, queue):
            detail = f"it waits for {plural(queue.pending or 0, 'container')}, and half of the memory is free"
            yield look(queue.path, detail, f"right for a job that has just begun. If it lasts: {ASKED_FOR}")


def _is_half_free(state: YarnState) -> bool:
    totals = state.totals
    return totals is not None and totals.used_mb is not None and 2 * totals.used_mb <= (totals.total_mb or -1)


def _is_told(state: YarnState, queue: Queue) -> bool:
    """Whether it is known what one of its applications waits for: that says more."""
    return any(app.wants for name in names_of(queue) for app in apps_by_queue(state).get(name, ()))


def pending(state: YarnState, limits: Limits) -> Verdict:
    reasons = Reasons(state)
    held = [a for a in waiting(state) if (waited_s(a) or 0) >= HELD_S and reasons.of(a) is not RECOVERED]
    severity = limits["apps"].severity(len(held))
    findings = tuple(
        Finding(queue, severity, f"{plural(count, 'application')} waiting")
        for queue, count in Counter(a.queue for a in held).most_common()
        if severity is not Severity.OK
    )
    summary = f"{plural(len(held), 'application')} waiting for more than {format_duration(HELD_S)}"
    hint = None
    if findings:
        ((why, count),) = Counter(map(reasons.of, held)).most_common(1)
        hint = f"{count} of them: {why.limit}\n{reasons.remedy(next(a for a in held if reasons.of(a) is why))}"
    return Verdict(summary, findings, (limits["apps"].metric(len(held)),), hint=hint)


def _began_anew(app: App) -> bool:
    """The attempts of most are not asked for. In a stream of weeks a second one is no news."""
    return bool(app.restarts) or ((app.attempt or 1) > 1 and (app.age_s or 0) < LONG_RUN_S)


def apps_restarting(state: YarnState, limits: Limits) -> Verdict:
    limit = limits["restarts"]
    again = sorted(filter(_began_anew, state.apps or ()), key=lambda a: -(a.restarts or 0))
    findings = tuple(
        Finding(a.id, severity, f"the master of {a.name} was started anew {plural(a.restarts or 0, 'time')} in an hour")
        for a in again
        if (severity := limit.severity(a.restarts or 0)) is not Severity.OK
    )
    summary = f"{plural(len(findings), 'application')} starting again and again"
    most = max((a.restarts or 0 for a in again), default=0)
    if findings:
        return Verdict(summary, findings, (limit.metric(most),))
    if unknown := _without_details(state):
        return unknown
    looks = (
        look(
            a.id,
            f"the master of {a.name} was started anew",
            f"`{command('yarn logs -applicationId', a.id, '-am', 'ALL')}` says why",
        )
        for a in again
    )
    return Verdict("no application starts again and again" + worth_a_look(looks), metrics=(limit.metric(most),))


def apps_failing(state: YarnState, limits: Limits) -> Verdict:
    assert state.ended is not None
    failed, count = state.ended.failed, state.ended.count
    share = 100 * len(failed) / count if count else 0
    by_share = limits["share"].severity(share) if _are_many(failed) else Severity.OK
    severity = worst((limits["failed"].severity(len(failed)), by_share))
    # What has run for so long is a stream or a service: no share of failures shows that it is gone.
    by_age = {app.id: limits["ran_for"].severity(app.age_s or 0) for app in failed}
    groups: dict[str, list[App]] = defaultdict(list)
    for app in failed:
        if severity is not Severity.OK or by_age[app.id] is not Severity.OK:
            groups[failure_of(app)].append(app)
    most = sorted(groups.items(), key=lambda group: -len(group[1]))[:SHOWN_CAUSES]
    summary = f"{len(failed)} of {plural(count, 'application')} failed in {format_duration(state.ended.window_s)}"
    summary += "; more have ended than were read" * state.ended.cut
    metrics = (limits["failed"].metric(len(failed)),)
    if most:
        findings = tuple(_failure(state, severity, cause, apps, by_age) for cause, apps in most)
        return Verdict(summary, findings, metrics, hint=_advice([apps[-1] for _, apps in most]))
    # Who has killed an application knows why.
    killed = [a for a in state.ended.killed or () if match_job_error(a.diagnostics, LOG_RULES)]
    single = {failure_of(a).rstrip("."): a for a in (*failed, *killed)}
    looks = [look(a.id, cause, advice_for(a)) for cause, a in reversed(single.items())]
    looks += of_killed(state.ended.killed or ())
    if state.ended.without_logs:
        looks.append(look(format_list(state.ended.without_logs, 2), "its logs could not be collected", COLLECT_LOGS))
    if state.ended.killed:
        summary += f", and {len(state.ended.killed)} killed"
    summary += " (`bdops yarn apps --failed`)" * bool(failed or state.ended.killed)
    return Verdict(summary + worth_a_look(looks), metrics=metrics)


def _are_many(failed: Sequence[App]) -> bool:
    if len(failed) >= FEWEST_FAILED:
        return True
    known = Counter(filter(None, (match_job_error(app.diagnostics, LOG_RULES) for app in failed)))
    users: dict[str, set[str]] = defaultdict(set)
    for app in failed:
        # An exit code alone is what any mistake in a program ends with.
        if re.search(r"\w(?:Exception|Error): ", cause := failure_of(app)):
            users[cause].add(app.user)
    return any(count >= FEWEST_ALIKE for count in (*known.values(), *map(len, users.values())))


def _their_node(state: YarnState, apps: Sequence[App]) -> tuple[str, ...]:
    """The NodeManager that has the masters of all of them, if one has."""
    hosts = {a.node for a in apps}
    return next((w.blames for w in workers(state) if w.node and hosts == {w.node.host}), ())


def _advice(apps: Sequence[App]) -> str:
    """For one application of each cause, the most common first."""
    named: dict[str, App] = {}
    for app in apps:
        named.setdefault(advice_for(app).replace(app.id, ""), app)
    first, *others = named.values()
    return "\n".join((advice_for(first), *(f"{app.id}: {one_line(advice_for(app))}" for app in others)))


def _failure(
    state: YarnState, severity: Severity, cause: str, apps: list[App], by_age: Mapping[str, Severity]
) -> Finding:
    """It is named by the users, which stay the same from run to run. A node is blamed where all masters were on it."""
    detail = f"{plural(len(apps), 'application')}, such as {apps[-1].id}: {cause}"
    oldest = max(apps, key=lambda app: app.age_s or 0)
    if by_age[oldest.id] is not Severity.OK:
        detail += f"; {oldest.name or oldest.id} had run for {format_duration(oldest.age_s or 0)}"
    blames = _their_node(state, apps) if len(apps) > 2 else ()
    return Finding(format_list(sorted({a.user for a in apps}), 3), worst((severity, by_age[oldest.id])), detail, blames)


CHECKS: tuple[Check[YarnState], ...] = (
    Check(
        "YARN_APPS_WAITING",
        apps_waiting,
        needs=("apps",),
        uses=("queues", "nodes"),
        thresholds=(Threshold("waited", "s", 600, 3600),),
    ),
    Check(
        "YARN_APPS_STARVED",
        apps_starved,
        needs=("apps",),
        uses=("queues", "nodes", "totals"),
        thresholds=(Threshold("age", "s", 600, None),),
    ),
    Check(
        "YARN_PENDING",
        pending,
        needs=("apps",),
        uses=("queues", "nodes"),
        thresholds=(Threshold("apps", "", 60, None),),
    ),
    Check("YARN_APPS_RESTARTING", apps_restarting, needs=("apps",), thresholds=(Threshold("restarts", "", 3, None),)),
    Check(
        "YARN_APPS_FAILING",
        apps_failing,
        needs=("ended",),
        uses=("nodes",),
        thresholds=(
            Threshold("failed", "", 50, None),
            Threshold("share", "%", 50, None),
            Threshold("ran_for", "s", 86400, None),
        ),
    ),
)
