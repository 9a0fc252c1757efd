"""On YARN: which application a job starts in, and where bdops cannot make changes."""

from __future__ import annotations

import re
from fnmatch import fnmatchcase

from bdops.components.flink import facts
from bdops.components.flink.snapshots.arguments import Launch
from bdops.components.flink.state import FlinkState, JobManager
from bdops.core.shell import command
from bdops.core.units import format_list
from bdops.errors import ConfigError, Refused, StateUnknown

THEN_ARGS = ", followed by the job's arguments from the inventory"
"""They may hold passwords, so no hint prints them."""


def unknown_applications(state: FlinkState) -> dict[str, str]:
    """Return the applications whose jobs are unknown, each with the reason.

    That includes an application that waits in YARN, since it may be recovering its jobs after a failure.
    """
    if not state.on_yarn:
        return {}
    with_jobs = {job.jobmanager for job in state.jobs or ()}
    return {
        jobmanager.name: jobmanager.error or "it has not submitted its job yet"
        for jobmanager in state.jobmanagers or ()
        if jobmanager.error or not jobmanager.setup or (jobmanager.setup.dedicated and jobmanager.name not in with_jobs)
    }


def require_jobs_known(state: FlinkState) -> None:
    """Raises StateUnknown unless the jobs of all applications are known."""
    for name, why in unknown_applications(state).items():
        raise StateUnknown(
            f"the job may be running in an application whose jobs are unknown: {why}",
            where=name,
            hint="Try again when it is running. If it belongs elsewhere, exclude it with `applications` in the "
            "inventory.",
            code="FLINK_APPLICATION_UNREAD",
        )


def named(state: FlinkState, application: str | None) -> JobManager | None:
    return next((jobmanager for jobmanager in state.jobmanagers or () if jobmanager.name == application), None)


def require_own_port(state: FlinkState, application: str | None) -> None:
    """Raises Refused for an application that is reachable only through YARN's proxy."""
    if (jobmanager := named(state, application)) and jobmanager.port_shut:
        raise Refused(
            f"YARN's proxy allows no changes, and the JobManager's own port is unreachable: {jobmanager.port_shut}",
            where=jobmanager.name,
            hint="Run bdops on a machine that reaches the ports of YARN's containers (Flink's `rest.bind-port`).",
            code="FLINK_ONLY_BY_PROXY",
        )


def is_session(jobmanager: JobManager | None) -> bool:
    """Whether jobs can be submitted to this JobManager through REST."""
    return bool(jobmanager and jobmanager.setup and jobmanager.setup.takes_jars and not jobmanager.setup.dedicated)


def session_for(
    state: FlinkState, launch: Launch, pattern: str | None, path: str | None, among: str = "*"
) -> str | None:
    """Return the session that already runs the job, or else the only one whose name or ID matches `pattern`.

    `path` is the state to start from, and `among` the inventory's `applications`. Returns None outside YARN. Raises
    Refused if there is no session, and ConfigError if there are several.
    """
    if not state.on_yarn:
        return None
    sessions = [jobmanager.name for jobmanager in state.jobmanagers or () if is_session(jobmanager)]
    candidates = [job.jobmanager for job in facts.live_jobs(state, launch.job) if job.jobmanager in sessions][:1]
    candidates = candidates or [
        name for name in sessions if any(fnmatchcase(w, pattern or "*") for w in name_and_id(name))
    ]
    if not candidates:
        run = run_command(launch, path, own_name(launch.job, pattern, among))
        raise Refused(
            f"no session{f' like {pattern!r}' if pattern else ''} runs on YARN, and bdops starts no application",
            where=launch.job,
            hint=f"Start a session, or use application mode with `{run}`{THEN_ARGS}.",
            code="FLINK_NO_SESSION",
        )
    if len(candidates) > 1:
        raise ConfigError(
            f"{launch.job} could start in {len(candidates)} sessions: {format_list(map(str, candidates), 4)}",
            hint="Set the job's `application` in the inventory to the name or ID of one session.",
            code="FLINK_WHICH_SESSION",
        )
    require_own_port(state, candidates[0])
    return candidates[0]


def not_in_a_session(application: str, job_id: str, folder: str, launch: Launch | None) -> Refused:
    """Return the error for stopping a job that bdops could not start again. `launch` is the planned start."""
    name, id = name_and_id(application)
    stop = command("flink stop -t yarn-application", f"-Dyarn.application.id={id}", "-p", folder, job_id)
    run = f", then with the path that it prints `{run_command(launch, 'SAVEPOINT', name)}`{THEN_ARGS}" if launch else ""
    return Refused(
        "this application accepts no jars, so bdops could not start the job again. Nothing was stopped",
        where=application,
        hint=f"`{stop}`{run}",
        code="FLINK_APPLICATION_MODE",
    )


def name_and_id(application: str) -> tuple[str, str]:
    """Split `billing (application_1_0007)` into its name and ID."""
    name, _, id = application.rpartition(" (")
    return name, id.removesuffix(")")


def own_name(job: str, pattern: str | None, among: str) -> str:
    """Return a name for a job's application that matches `among`, so that bdops sees it."""
    name = pattern if pattern and not re.search(r"[*?[]|^application_\d", pattern) else job
    return name if fnmatchcase(name, among) else among.replace("*", name, 1).replace("*", "")


def run_command(launch: Launch, path: str | None, name: str) -> str:
    """Return the Flink 2 command that starts a job in an application with this name."""
    options = [f"-Dyarn.application.name={name}"]
    for option, value in (("-s", path), ("-c", launch.entry_class), ("-p", launch.parallelism)):
        options += [option, str(value)] if value else []
    return command("flink run -t yarn-application", *options, *(["-n"] if launch.drop_state else []), launch.jar)
