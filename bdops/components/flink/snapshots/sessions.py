"""On YARN: which application a job is started in, and where bdops cannot act. Pure."""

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


def untold(state: FlinkState) -> dict[str, str]:
    """The applications in which any job may run, or soon will, each with why its jobs are not known.

    One that waits in YARN is among them: after a failure it does so too, and then recovers its jobs.
    """
    if not state.on_yarn:
        return {}
    with_jobs = {job.jobmanager for job in state.jobs or ()}
    return {
        jobmanager.name: jobmanager.error or "it has not submitted its job yet"
        for jobmanager in state.jobmanagers or ()
        if jobmanager.error or not jobmanager.setup or (jobmanager.setup.dedicated and jobmanager.name not in with_jobs)
    }


def require_told(state: FlinkState) -> None:
    """Raises StateUnknown unless the jobs of all applications are known."""
    for name, why in untold(state).items():
        raise StateUnknown(
            f"the job may run in an application whose jobs are not known: {why}",
            where=name,
            hint="try again when it runs. If it does not belong here, leave it out by `applications` of the inventory",
            code="FLINK_APPLICATION_UNREAD",
        )


def named(state: FlinkState, application: str | None) -> JobManager | None:
    return next((jobmanager for jobmanager in state.jobmanagers or () if jobmanager.name == application), None)


def require_own_port(state: FlinkState, application: str | None) -> None:
    """Raises Refused for an application that only YARN's proxy leads to."""
    if (one := named(state, application)) and one.port_shut:
        raise Refused(
            f"YARN's proxy lets no change through, and the JobManager's own port is not reached: {one.port_shut}",
            where=one.name,
            hint="run bdops on a machine that reaches the ports of YARN's containers (`rest.bind-port` of Flink)",
            code="FLINK_ONLY_BY_PROXY",
        )


def is_session(one: JobManager | None) -> bool:
    """Whether a job can be started there by REST."""
    return bool(one and one.setup and one.setup.takes_jars and not one.setup.dedicated)


def session_for(
    state: FlinkState, launch: Launch, pattern: str | None, path: str | None, among: str = "*"
) -> str | None:
    """The session that runs the job already, else the only one with a name or id like `pattern`. None off YARN.

    `path`: the state that it is to start from. `among`: `applications` of the inventory.
    Raises Refused where there is none, ConfigError where there are several.
    """
    if not state.on_yarn:
        return None
    every = [jobmanager.name for jobmanager in state.jobmanagers or () if is_session(jobmanager)]
    found = [job.jobmanager for job in facts.live_jobs(state, launch.job) if job.jobmanager in every][:1]
    found = found or [name for name in every if any(fnmatchcase(w, pattern or "*") for w in name_and_id(name))]
    if not found:
        run = run_command(launch, path, own_name(launch.job, pattern, among))
        raise Refused(
            f"no session{f' like {pattern!r}' if pattern else ''} runs on YARN, and bdops starts no application",
            where=launch.job,
            hint=f"start a session; or in application mode: `{run}`{THEN_ARGS}",
            code="FLINK_NO_SESSION",
        )
    if len(found) > 1:
        raise ConfigError(
            f"{launch.job} could start in {len(found)} sessions: {format_list(map(str, found), 4)}",
            hint="set `application` of the job in the inventory to the name or id of one",
            code="FLINK_WHICH_SESSION",
        )
    require_own_port(state, found[0])
    return found[0]


def not_in_a_session(application: str, job_id: str, folder: str, launch: Launch | None) -> Refused:
    """For the stop of a job that bdops could not start again. `launch`: what was to come after it."""
    name, id = name_and_id(application)
    stop = command("flink stop -t yarn-application", f"-Dyarn.application.id={id}", "-p", folder, job_id)
    run = f", then with the path that it prints `{run_command(launch, 'SAVEPOINT', name)}`{THEN_ARGS}" if launch else ""
    return Refused(
        "this application takes no jars, so bdops could not start the job again. Nothing was stopped",
        where=application,
        hint=f"`{stop}`{run}",
        code="FLINK_APPLICATION_MODE",
    )


def name_and_id(application: str) -> tuple[str, str]:
    """Of `billing (application_1_0007)`."""
    name, _, id = application.rpartition(" (")
    return name, id.removesuffix(")")


def own_name(job: str, pattern: str | None, among: str) -> str:
    """For a job's application in application mode. With a name that is not like `among`, bdops would not see it run."""
    name = pattern if pattern and not re.search(r"[*?[]|^application_\d", pattern) else job
    return name if fnmatchcase(name, among) else among.replace("*", name, 1).replace("*", "")


def run_command(launch: Launch, path: str | None, name: str) -> str:
    """What starts a job in application mode, as Flink 2 has it. `name`: of the application."""
    words = [f"-Dyarn.application.name={name}"]
    for option, value in (("-s", path), ("-c", launch.entry_class), ("-p", launch.parallelism)):
        words += [option, str(value)] if value else []
    return command("flink run -t yarn-application", *words, *(["-n"] if launch.drop_state else []), launch.jar)
