"""What is worth a look of the applications together. None of it is an alarm."""

from __future__ import annotations

import re
from collections import Counter, defaultdict
from collections.abc import Iterator, Sequence

from bdops.components.yarn.checks.app_pending import memory
from bdops.components.yarn.checks.app_running import noticed
from bdops.components.yarn.checks.notices import look
from bdops.components.yarn.facts import LONG_RUN_S
from bdops.components.yarn.state import App, YarnState
from bdops.core.units import format_duration, format_list, plural

IDLE_SHARE = 0.25
HOUR_S = 3600
FEWEST_TWINS = 3
MANY_KILLED = 10
_SESSIONS = (
    "if they are idle sessions, end them, or let them end: tez.session.am.dag.submit.timeout.secs, "
    "hive.server2.idle.session.timeout, livy.server.session.timeout. A pool of HiveServer2 is meant to stay"
)
_GHOSTS = (
    "containers end some seconds after their application. If it lasts, does bdops's user see all applications? Then "
    "`yarn node -status NODE` and the node's page show what it holds; a failover makes YARN count anew. "
    "Without recovery it ends all applications: see YARN_RECOVERY_OFF first"
)
_TWINS = (
    "does a schedule start it anew before the last has ended, or a client that gives up without a kill? Find what "
    "holds the oldest: `bdops why APPLICATION`"
)
_SESSION_NAMES = re.compile(r"(?i)shell|zeppelin|livy|jupyter|thrift|kyuubi|session")


def of_running(state: YarnState) -> Iterator[str]:
    """Of the applications that run, and of memory that none of them has."""
    running = sorted((a for a in state.apps or () if a.state == "RUNNING"), key=lambda a: -(a.age_s or 0))
    yield from _each_kind_once(running)
    yield from _twins(running)
    if not state.totals or not (total_mb := state.totals.total_mb):
        return
    idle = [a for a in running if a.containers == 1 and not a.wants and (a.age_s or 0) >= HOUR_S]
    if (idle_mb := sum(a.used_mb or 0 for a in idle)) >= IDLE_SHARE * total_mb:
        detail = f"only masters run of these old applications, and hold {memory(idle_mb)} of {memory(total_mb)}"
        yield look(format_list((a.id for a in idle), 2), detail, _SESSIONS)
    for app in running:
        is_old_session = (app.age_s or 0) >= LONG_RUN_S and _SESSION_NAMES.search(app.name)
        if is_old_session and (app.containers or 0) > 1 and (app.used_mb or 0) >= IDLE_SHARE * total_mb:
            detail = (
                f"{app.name} of {app.user} seems to be a session, and holds {memory(app.used_mb or 0)} of "
                f"{memory(total_mb)} after {format_duration(app.age_s or 0)}"
            )
            advice = (
                "ask its owner whether it works. Spark gives idle executors back only with "
                "spark.dynamicAllocation.enabled, and those with cached data only with .cachedExecutorIdleTimeout"
            )
            yield look(app.id, detail, advice)
    if state.apps == () and state.totals.used_mb:
        yield look("the cluster", f"{memory(state.totals.used_mb)} are in use, and no application runs", _GHOSTS)


def _each_kind_once(running: Sequence[App]) -> Iterator[str]:
    """A hundred applications with the same must not hide another."""
    alike: dict[str, list[tuple[str, str]]] = defaultdict(list)
    for app in running:
        for detail, advice in noticed(app):
            alike[advice.replace(app.id, "")].append((app.id, look(app.id, detail, advice)))
    for (_, first), *others in alike.values():
        yield first + (f". The same of {format_list((name for name, _ in others), 2)}" if others else "")


def _twins(running: Sequence[App]) -> Iterator[str]:
    """Sessions and Flink's clusters have one name by default."""
    named: dict[tuple[str, str], list[App]] = defaultdict(list)
    for app in running:
        if app.name and not _SESSION_NAMES.search(app.name) and not app.name.startswith("Flink "):
            named[app.user, app.name].append(app)
    for (_, name), apps in named.items():
        oldest_s = apps[0].age_s or 0
        if len(apps) >= FEWEST_TWINS and oldest_s - (apps[-1].age_s or 0) >= HOUR_S:
            yield look(apps[0].id, f"{name} runs {len(apps)} times, the oldest for {format_duration(oldest_s)}", _TWINS)


def of_killed(killed: Sequence[App]) -> Iterator[str]:
    """Who has killed one application knows why. Many are a script's work, or a client's that gives up."""
    killers = Counter(
        m[1] for a in killed if (m := re.search(r"killed by user (\S+(?: at [\w.:]*\w)?)", a.diagnostics))
    )
    for who, count in killers.most_common(1):
        if count >= MANY_KILLED:
            advice = "if no person did that, look there for a script, or a scheduler or client with a timeout"
            yield look(who, f"it has killed {plural(count, 'application')}", advice)
