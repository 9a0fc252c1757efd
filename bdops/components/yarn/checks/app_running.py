"""What an expert would notice of an application that runs, and what is lost with it. Pure."""

from __future__ import annotations

from collections.abc import Iterator

from bdops.components.yarn.facts import LONG_RUN_S, YOUNG_S
from bdops.components.yarn.state import App
from bdops.core.shell import command
from bdops.core.units import format_duration, plural

Seen = tuple[str, str]
"""What was noticed, and the next step."""

NOBODY = "dr.who"
"""The default of hadoop.http.staticuser.user: whoever asks the web port without a login."""
STRANGER = (
    f"{NOBODY} is anybody who reaches the web port without a login. If it is not yours, somebody runs commands on "
    "your nodes, often a miner.\nShut the port to strangers first. Then kill these applications, and look for their "
    "processes and crontabs on each node"
)
LOGS_LOST = ("RUNNING_WITH_FAILURE", "FAILED", "TIME_OUT")
COLLECT_LOGS = (
    "`yarn logs` may lack them. The NodeManagers' logs say why: mostly the rights (1777) or the quota of "
    "yarn.nodemanager.remote-app-log-dir, or a token that has expired"
)
MANY_PREEMPTED = 10
ENDS_SOON_S = 3600
STRAGGLES_S = 3600
_LAUNCHERS = ("oozie:launcher", "TempletonControllerJob")
_SLOW_TASK = "`mapred job -status` shows how far it is. Its page shows whether one task holds it up, and where"
_NO_MASTER = (
    "that is right for a master that runs outside YARN, and just after a failover. Else look for its id in the "
    "ResourceManager's log, before you kill it"
)
_FEW_TASKS = (
    "its page shows these tasks' counters. If they grow, one key or one file that cannot be split has most of the "
    "data. If not, the task hangs: `jstack PID` on its node"
)


def is_launcher(app: App) -> bool:
    """It only starts another application, and waits for that."""
    return app.name.startswith(_LAUNCHERS)


def noticed(app: App) -> Iterator[Seen]:
    """The gravest first."""
    name = app.name or "it"
    if app.user == NOBODY:
        yield f"{name} was submitted by {NOBODY}", STRANGER
    if app.outcome:
        yield (
            f"its master has signed off ({app.outcome}), and YARN has not stored that",
            "that takes a moment. If it lasts, the state store is slow (`bdops zk check`), and a kill hangs too",
        )
    if app.left_s is not None and app.left_s <= ENDS_SOON_S:
        extend = command("yarn application -appId", app.id, "-updateLifetime", "SECONDS")
        step = f"`{extend}`, up to maximum-application-lifetime"
        yield f"YARN kills {name} in {format_duration(app.left_s)}, at the end of its lifetime", step
    # Of other kinds YARN does not tell whether they are meant to end.
    if app.kind.upper() == "MAPREDUCE" and (app.age_s or 0) >= LONG_RUN_S:
        step = "it only waits for the job that it has started: look at that one" if is_launcher(app) else _SLOW_TASK
        yield f"{name} has run for {format_duration(app.age_s or 0)}{how_far(app)}", step
    elif _has_stragglers(app):
        tasks = plural((app.containers or 0) - 1, "task")
        yield f"{name} runs only {tasks} after {format_duration(app.age_s or 0)}{how_far(app)}", _FEW_TASKS
    if app.containers == 0 and (app.age_s or 0) >= YOUNG_S:
        yield f"{name} is RUNNING, and has no container, not even for its master", _NO_MASTER
    if app.masters_preempted:
        yield (
            f"{name} has lost its master to other queues {plural(app.masters_preempted, 'time')}",
            f"it began anew each time. Keep {app.queue} within its share, or turn preemption off for it",
        )
    if (app.preempted or 0) >= MANY_PREEMPTED:
        yield (
            f"{name} has lost {plural(app.preempted or 0, 'container')} to other queues",
            f"raise the share of {app.queue}, or turn preemption off for it",
        )
    if app.logs in LOGS_LOST:
        yield f"the logs of {name} are not all collected ({app.logs})", COLLECT_LOGS


def _has_stragglers(app: App) -> bool:
    is_job = app.kind.upper() == "MAPREDUCE" and not is_launcher(app)
    return is_job and not app.wants and app.containers in (2, 3) and (app.age_s or 0) >= STRAGGLES_S


def how_far(app: App) -> str:
    """The end of a sentence. Spark always tells 10 %, and Flink 100 %."""
    return f", {app.progress:.0f}% done" if app.progress is not None and app.kind.upper() == "MAPREDUCE" else ""


def lost_with(app: App) -> str:
    """What whoever kills it must know, as the end of a sentence; "" for nothing."""
    kind = app.kind.upper()
    if app.state != "RUNNING":
        return ". The kill needs the state store too, and may hang: `bdops zk check`" * (app.state == "NEW_SAVING")
    if is_launcher(app):
        return ". It is a launcher: the job that it has started may go on"
    if "FLINK" in kind:
        return ". Its jobs end without a savepoint: `flink stop` takes one"
    if kind == "YARN-SERVICE":
        return ". It is a service: `yarn app -stop NAME` ends it in order"
    return ". It is a session of Hive: a query that runs in it fails" if app.name.startswith("HIVE-") else ""
