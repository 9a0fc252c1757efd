"""Notices about running and killed applications. None of them changes a severity."""

from __future__ import annotations

import re
from collections import Counter
from collections.abc import Iterator, Sequence

from bdops.checks.advice import Advice
from bdops.components.yarn.facts import ANONYMOUS_USER, LOGS_LOST, LONG_RUN_S, RECENT_START_S, is_launcher, is_mapreduce
from bdops.components.yarn.state import App, YarnState
from bdops.core.indexes import group_by

HOUR_S = 3600
IDLE_SHARE = 0.25
MIN_DUPLICATES = 3
MANY_KILLED = 10
MANY_PREEMPTED = 10
_SESSION_NAMES = re.compile(r"(?i)shell|zeppelin|livy|jupyter|thrift|kyuubi|session")


def running_app_notices(state: YarnState) -> list[Advice]:
    """Return one notice of each kind, for the oldest application that it applies to."""
    running = sorted((a for a in state.apps or () if a.state == "RUNNING"), key=lambda a: -(a.age_s or 0))
    notices = [notice for app in running for notice in (*_lifecycle_notices(app), *_progress_notices(app))]
    notices += [*_duplicates(running), *_idle_memory(state, running)]
    return [same_kind[0] for same_kind in group_by(notices, lambda notice: notice.id).values()]


def _lifecycle_notices(app: App) -> Iterator[Advice]:
    if app.user == ANONYMOUS_USER:
        yield Advice("yarn.app.anonymous", app=app.id)
    if app.outcome:
        yield Advice("yarn.app.result_not_stored", app=app.id, outcome=app.outcome)
    if app.left_s is not None and app.left_s <= HOUR_S:
        yield Advice("yarn.app.lifetime_ends", app=app.id, left=app.left_s)
    if app.containers == 0 and (app.age_s or 0) >= RECENT_START_S:
        yield Advice("yarn.app.no_master", app=app.id)
    if app.masters_preempted:
        yield Advice("yarn.app.master_preempted", app=app.id, count=app.masters_preempted, queue=app.queue)
    if (app.preempted or 0) >= MANY_PREEMPTED:
        yield Advice("yarn.app.preempted", app=app.id, count=app.preempted, queue=app.queue)
    if app.logs in LOGS_LOST:
        yield Advice("yarn.app.log_aggregation_failed", apps=[app.id])


def _progress_notices(app: App) -> Iterator[Advice]:
    """Only MapReduce jobs are known to be meant to finish."""
    if not is_mapreduce(app) or is_launcher(app):
        return
    if (app.age_s or 0) >= LONG_RUN_S:
        yield Advice("yarn.app.long_job", app=app.id, age=app.age_s)
    elif (app.age_s or 0) >= HOUR_S and app.containers in (2, 3) and not app.wants:
        yield Advice("yarn.app.stragglers", app=app.id, tasks=(app.containers or 0) - 1, age=app.age_s)


def _duplicates(running: Sequence[App]) -> Iterator[Advice]:
    """Sessions and Flink clusters are skipped, because they share a default name."""
    jobs = (a for a in running if a.name and not _SESSION_NAMES.search(a.name) and not a.name.startswith("Flink "))
    for apps in group_by(jobs, lambda app: (app.user, app.name)).values():
        oldest_s = apps[0].age_s or 0
        if len(apps) >= MIN_DUPLICATES and oldest_s - (apps[-1].age_s or 0) >= HOUR_S:
            yield Advice("yarn.app.duplicates", app=apps[0].id, name=apps[0].name, count=len(apps), age=oldest_s)


def _idle_memory(state: YarnState, running: Sequence[App]) -> Iterator[Advice]:
    if not state.totals or not state.totals.total_mb:
        return
    limit_mb = IDLE_SHARE * state.totals.total_mb
    idle = [a for a in running if a.containers == 1 and not a.wants and (a.age_s or 0) >= HOUR_S]
    if (idle_mb := sum(a.used_mb or 0 for a in idle)) >= limit_mb:
        yield Advice("yarn.app.idle_masters", apps=[a.id for a in idle], memory=idle_mb << 20)
    for app in filter(_is_old_session, running):
        if app.used_mb and app.used_mb >= limit_mb:
            yield Advice("yarn.app.large_session", app=app.id, user=app.user, memory=app.used_mb << 20)
    if state.apps == () and state.totals.used_mb:
        yield Advice("yarn.app.orphaned_memory", memory=state.totals.used_mb << 20)


def _is_old_session(app: App) -> bool:
    return (app.age_s or 0) >= LONG_RUN_S and (app.containers or 0) > 1 and bool(_SESSION_NAMES.search(app.name))


def mass_kill_notice(killed: Sequence[App]) -> Advice | None:
    """Many kills by one user point to a script, or to a client with a timeout."""
    matches = (re.search(r"killed by user (\S+(?: at [\w.:]*\w)?)", app.diagnostics) for app in killed)
    for user, count in Counter(match[1] for match in matches if match).most_common(1):
        if count >= MANY_KILLED:
            return Advice("yarn.app.mass_kill", user=user, count=count)
    return None
