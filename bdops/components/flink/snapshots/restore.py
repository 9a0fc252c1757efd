"""Idempotent steps that submit a job once, and verify that it restored its state."""

from __future__ import annotations

import hashlib
import re
from collections.abc import Callable, Iterable, Iterator, Mapping
from contextlib import contextmanager, suppress
from pathlib import Path
from typing import Any

from bdops.components.flink.checks.failures import describe_failure
from bdops.components.flink.client.cluster import REQUEST_TIMEOUT_S, ApplicationEnded, FlinkCluster
from bdops.components.flink.client.rest import Rejected, Rest, unreadable_jar
from bdops.components.flink.collect.parse import Json, root_cause
from bdops.components.flink.facts import describe_activity
from bdops.components.flink.gates import DRILL_COMMITS, MAX_PARALLELISM
from bdops.components.flink.settings import JobSettings
from bdops.components.flink.snapshots.arguments import Launch
from bdops.components.flink.state import DRILL_MARK, Checkpoints, Job
from bdops.core.redaction import redact_data, remember_secret
from bdops.core.shell import command
from bdops.core.units import format_list
from bdops.errors import BdopsError, ConfigError, OperationFailed, StepBlocked
from bdops.plugin.driver import ActionContext

MAX_FAILURES = 3
"""bdops stops waiting for a job that fails this often before its first checkpoint."""


class NotStarted(OperationFailed):
    """The job did not reach its first checkpoint, so its savepoint is still the newest state."""

    default_code = "FLINK_JOB_NOT_STARTED"


def sha256_of(jar: Path) -> str:
    """Raises ConfigError."""
    try:
        with jar.open("rb") as file:
            return hashlib.file_digest(file, "sha256").hexdigest()
    except OSError as e:
        raise unreadable_jar(jar, e) from None


def same_place(first: str | None, second: str | None) -> bool:
    """Whether two paths name one savepoint or checkpoint. Flink writes `file:/x` for `file:///x`."""

    def end(path: str) -> list[str]:
        return path.rstrip("/").removesuffix("/_metadata").split("/")[-2:]

    return bool(first and second and end(first) == end(second))


def remove_jars(cluster: FlinkCluster, launch: Launch) -> None:
    """Delete a launch's jar from each JobManager that responds. A restart deletes jars anyway."""
    for connect in cluster.each():
        with suppress(BdopsError), connect() as rest:
            for file in rest.get("/jars")["files"]:
                if file["name"] == _jar_name(launch):
                    rest.call("DELETE", f"/jars/{file['id']}")


def _jar_name(launch: Launch) -> str:
    return f"bdops-{launch.job_id}.jar"


@contextmanager
def _uploaded(cluster: FlinkCluster, launch: Launch, context: ActionContext) -> Iterator[tuple[Rest, str]]:
    """Upload the jar temporarily, and yield the JobManager and the jar's endpoint."""
    jar = Path(launch.jar)
    if sha256_of(jar) != launch.sha256:
        raise StepBlocked(
            "the jar has changed since the plan was made",
            where=launch.jar,
            hint="Restore the planned jar and run `bdops jobs resume`, or run `bdops jobs abort`.",
            code="FLINK_JAR_CHANGED",
        )
    context.waiting(f"the upload of {jar.name}")
    with cluster.rest(max(REQUEST_TIMEOUT_S, cluster.settings.restart.act_timeout_s)) as rest:
        try:
            yield rest, f"/jars/{rest.upload(jar, _jar_name(launch))}"
        finally:
            remove_jars(cluster, launch)


def program_args(settings: JobSettings, job: str, *, drill: bool) -> tuple[str, ...]:
    """Return the arguments of the job's `main`. Raises ConfigError for a restore test without its own."""
    args = settings.drill_args if drill else settings.args
    if args is None or (drill and args == settings.args):
        raise ConfigError(
            f"a restore test would run {job} next to the real job, and write to the same places",
            hint="Set the job's `drill_args` to arguments that differ from `args` and write nowhere that matters.",
            code="FLINK_NO_DRILL",
        )
    return args


def launch_args(jobs: Mapping[str, JobSettings], launch: Launch) -> tuple[str, ...]:
    """Resolve the plan's reference to the arguments of a job. Raises ConfigError."""
    if launch.args is not None:
        return launch.args
    if launch.job not in jobs:
        hint = "Add the job to the inventory again, then run `bdops jobs resume`"
        raise ConfigError(f"the inventory has no job {launch.job!r}", hint=hint, code="FLINK_JOB_NOT_DECLARED")
    return program_args(jobs[launch.job], launch.job, drill=launch.job_id.startswith(DRILL_MARK))


def _program(cluster: FlinkCluster, launch: Launch) -> dict[str, Any]:
    args = launch_args(cluster.settings.jobs, launch)
    for given, shown in zip(args, redact_data(args), strict=True):
        if given != shown:
            remember_secret(given)  # Flink's errors quote arguments without their option.
    return {"entryClass": launch.entry_class, "programArgsList": list(args), "parallelism": launch.parallelism}


_SINK = re.compile(r"(\[\d+]:)?Sink[:(]")
_HARMLESS_SINK = re.compile(r": Writer\)*$|Print to Std|(?i:discard|blackhole)")


def committers(nodes: Iterable[Json]) -> list[str]:
    """Return the operators of a job graph that may commit transactions.

    A SinkFunction such as FlinkKafkaProducer has no Committer, and the graph shows only its name. So each one counts,
    unless that name says that it prints or discards.
    """
    chains = (re.split(r"<br/>| -&gt; \(?|, (?=Sink)", node.get("description", "")) for node in nodes)
    names = (name.lstrip(" :+-") for chain in chains for name in chain)
    return [name for name in names if "Committer" in name or (_SINK.match(name) and not _HARMLESS_SINK.search(name))]


def _require_no_committer(rest: Rest, jar: str, program: Mapping[str, Any], launch: Launch) -> None:
    """The restored state of such a sink names the real job's transactions and unfinished files."""
    if sinks := committers(rest.call("POST", f"{jar}/plan", program)["plan"]["nodes"]):
        raise OperationFailed(
            f"the restore test was not started: {format_list(sinks, 3)} could commit or abort the real "
            f"job's transactions",
            where=launch.job,
            hint="Let `drill_args` replace that sink by a DiscardingSink named `discard`. "
            f"If the sink has another `uid` and target, add --accept-risk {DRILL_COMMITS}",
            code="FLINK_DRILL_COMMITS",
        )


def try_jar(cluster: FlinkCluster, launch: Launch, old_id: str, context: ActionContext) -> None:
    """Have Flink build the job graph of the jar that is to replace `old_id`. Raises OperationFailed."""
    hint = "Nothing was changed. Run `bdops jobs abort`, and fix the jar or the job's `args` in the inventory."
    with _uploaded(cluster, launch, context) as (rest, jar):
        try:
            plan = rest.call("POST", f"{jar}/plan", _program(cluster, launch))["plan"]
        except Rejected as e:
            if e.status == 503:
                raise
            why = f"Flink cannot build a job from the jar: {root_cause(e.response_text)}"
            raise OperationFailed(why, where=launch.jar, hint=hint, code="FLINK_JAR_REFUSED") from None
    if (name := plan["name"]) != launch.job:
        why = f"the jar's job is named {name!r}, not {launch.job!r}"
        raise OperationFailed(why, where=launch.jar, hint=hint, code="FLINK_JAR_REFUSED")
    old = cluster.call("GET", f"/jobs/{old_id}")["vertices"] if cluster.job(old_id) else ()
    if (over := over_max_parallelism(plan["nodes"], old)) and not context.accepts(MAX_PARALLELISM):
        raise StepBlocked(
            f"{launch.job} would not start again from its savepoint: {format_list(over, 3)}",
            where=old_id,
            hint="Nothing was changed. Run `bdops jobs abort`, and use a lower --parallelism. The State "
            "Processor API can raise a savepoint's max parallelism.",
            code="FLINK_MAX_PARALLELISM",
        )


def over_max_parallelism(nodes: Iterable[Json], vertices: Iterable[Json]) -> list[str]:
    """Describe the running `vertices` whose planned parallelism in `nodes` exceeds their max parallelism."""
    wanted = {node["id"]: node["parallelism"] for node in nodes}
    return [
        f"{vertex['name']} would have {wanted[vertex['id']]} subtasks, and its max parallelism is "
        f"{vertex['maxParallelism']}"
        for vertex in vertices
        if 0 < vertex.get("maxParallelism", 0) < wanted.get(vertex["id"], 0)
    ]


def submit(
    cluster: FlinkCluster, launch: Launch, path: str | None, context: ActionContext, before: Callable[[], None]
) -> None:
    """Submit the job, unless Flink already has it. `before` is called just before the submission.

    Raises NotStarted if Flink rejects the job, and Unreachable if it is unknown whether the job started.
    """
    if cluster.until(context, "Flink's response", lambda: [cluster.job(launch.job_id)])[0]:
        remove_jars(cluster, launch)
        return
    with _uploaded(cluster, launch, context) as (rest, jar):
        program = _program(cluster, launch)
        if launch.job_id.startswith(DRILL_MARK) and not context.accepts(DRILL_COMMITS):
            _require_no_committer(rest, jar, program, launch)
        body = {
            **program,
            "jobId": launch.job_id,
            "savepointPath": path,
            "allowNonRestoredState": launch.drop_state,
            # A cluster may be set to claim savepoints, and would delete this one when the job has checkpoints.
            ("claimMode" if cluster.version >= (1, 20) else "restoreMode"): "NO_CLAIM",
        }
        before()
        context.waiting(f"Flink to start {launch.job}")
        try:
            rest.call("POST", f"{jar}/run", body)
        except Rejected as e:
            # An earlier run may have submitted it already, and a job can start although its request failed.
            if (
                "DuplicateJobSubmission" in e.response_text
                or "already been submitted" in e.response_text
                or cluster.job(launch.job_id)
            ):
                return
            if e.status != 400 or "Timeout" in e.response_text:
                raise
            raise _not_started(launch, f"Flink rejected {launch.job}: {root_cause(e.response_text)}") from None


def _not_started(launch: Launch, why: str) -> NotStarted:
    unmapped = "Cannot map checkpoint/savepoint" in why
    return NotStarted(why, where=launch.job_id, hint="--drop-state discards that state" if unmapped else None)


def await_restored(cluster: FlinkCluster, launch: Launch, path: str | None, context: ActionContext) -> None:
    """Wait until all tasks run, with the state of `path`. Raises NotStarted, OperationFailed."""

    def poll() -> bool | None:
        job = _alive(cluster, launch)
        if job is None or not (job.all_tasks_running or job.ended):
            return None
        checkpoints = cluster.checkpoints(job.id)
        restored = checkpoints.restored
        # After a restart, the job reports one of its own checkpoints as restored.
        if path is None or (restored and (same_place(restored.path, path) or not restored.is_savepoint)):
            return True
        if restored or checkpoints.completed:
            raise StepBlocked(
                f"{launch.job} runs with the state of {restored.path if restored else 'nothing'}, and not of {path}",
                where=launch.job_id,
                hint="Its code may set its own savepoint path. Cancel it with `flink cancel ID`, then run `bdops "
                "jobs abort`.",
                code="FLINK_WRONG_STATE",
            )
        return None

    cluster.until(context, f"{launch.job} to run" + (" with its state" if path else ""), poll)


def await_checkpoint(cluster: FlinkCluster, launch: Launch, context: ActionContext) -> None:
    """Wait for the job's first checkpoint, if it writes any. Until then, it needs its savepoint."""
    triggered = False

    def poll() -> bool | None:
        nonlocal triggered
        job = _alive(cluster, launch)
        checkpoints = cluster.checkpoints(launch.job_id)
        if (job and job.ended) or checkpoints.interval_s is None or checkpoints.completed:
            return True
        if not triggered:
            triggered = True
            ask_for_checkpoint(cluster, launch.job_id)
        return None

    cluster.until(context, f"the first checkpoint of {launch.job}", poll)


def ask_for_checkpoint(cluster: FlinkCluster, job_id: str) -> str | None:
    """Trigger a checkpoint, and return its status endpoint. Returns None if Flink rejects that, as before 1.17."""
    try:
        return f"/jobs/{job_id}/checkpoints/" + str(
            cluster.call("POST", f"/jobs/{job_id}/checkpoints", {})["request-id"]
        )
    except Rejected:
        return None


def has_worked(checkpoints: Checkpoints) -> bool:
    """Whether a job has completed a checkpoint. After a failover, Flink reports that only as restored."""
    return bool(checkpoints.completed or (checkpoints.restored and not checkpoints.restored.is_savepoint))


def _alive(cluster: FlinkCluster, launch: Launch) -> Job | None:
    """Return the job. Raises OperationFailed if it has failed, or fails repeatedly."""
    job = cluster.job(launch.job_id)
    if job is None or job.state in ("FINISHED", "INITIALIZING"):
        return job
    failures = [failure for failure in cluster.failures(job.id) if not failure.planned]
    why = f": {describe_failure(failures[0])}" if failures else ""
    if job.ended and not has_worked(cluster.checkpoints(job.id)):
        raise _not_started(launch, f"{launch.job} is {job.state}{why}")
    if job.ended or (len(failures) >= MAX_FAILURES and not cluster.checkpoints(job.id).completed):
        raise StepBlocked(
            f"{launch.job} {describe_activity(job)}"
            + ("" if job.ended else f", and has failed {len(failures)} times")
            + why,
            where=launch.job_id,
            hint="If the cause is external, fix it and run `bdops jobs resume`. Otherwise, run `flink cancel "
            "ID`, `bdops jobs abort` and "
            f"`{command('bdops flink job start', launch.job, '--jar', 'OLD_JAR')}`.",
            code="FLINK_JOB_FAILS",
        )
    return job


def cancel(cluster: FlinkCluster, job_id: str) -> bool:
    """Cancel a job, and return whether it has ended. A job that Flink does not know has ended."""
    try:
        job = cluster.job(job_id)
    except ApplicationEnded:
        return True
    if job and not job.ended and job.state != "CANCELLING":
        cluster.call("PATCH", f"/jobs/{job_id}?mode=cancel")
    return job is None or job.ended
