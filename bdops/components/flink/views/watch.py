"""The Flink tables of `bdops watch`, the attributes that `bdops changes` compares, and jobs in `bdops why`."""

from __future__ import annotations

from collections.abc import Iterator

from bdops.components.flink import facts
from bdops.components.flink.checks.jobs import diagnose_ended_job
from bdops.components.flink.state import (
    FlinkState,
    Job,
)
from bdops.components.flink.views import lists
from bdops.core.units import format_duration
from bdops.diagnosis.attributes import Attributes, ChangeTracking
from bdops.diagnosis.causes import Work
from bdops.plugin.listing import Listing, Values

LONG_PERIOD_S = 300
"""With checkpoints this far apart, a job may seem to write nothing."""


def _server(state: FlinkState, row: Values) -> list[str]:
    return [server.name for server in state.expected if facts.short_name(server.name) == row["server"]]


LISTS: tuple[Listing[FlinkState], ...] = (Listing("status", lists.status, servers=_server), Listing("jobs", lists.jobs))


def _attributes(state: FlinkState) -> Iterator[Attributes]:
    if state.jobs is not None and not facts.unread_applications(state):
        yield Attributes("job", "", {job.name: job.id for job in facts.streaming_jobs(state)})


CHANGES: ChangeTracking[FlinkState] = ChangeTracking(
    attributes=_attributes, not_compared="bdops does not compare Flink's configuration or jars"
)


def work(state: FlinkState, word: str) -> list[Work]:
    """Find the job with this ID, or else the live jobs with this name, or else the one that ended last."""
    jobs = state.jobs or ()
    ended = [job for name, job in facts.last_runs(jobs).items() if name == word]
    return [_describe(job) for job in [job for job in jobs if job.id == word] or facts.live_jobs(state, word) or ended]


def _describe(job: Job) -> Work:
    healthy = job.state in ("RUNNING", "FINISHED") and not job.unread
    text = f"{job.name} ({job.id}) {facts.describe_activity(job)}"
    if job.state in ("FINISHED", "CANCELED") and not job.batch:
        text += f". {diagnose_ended_job(job).render().sentences}"
    elif healthy:
        text = "; ".join((text, *_details(job)))
    else:
        text += "; see `bdops flink jobs`"
    return Work(names=(job.id, job.name), said=text, is_well=healthy)


def _details(job: Job) -> Iterator[str]:
    if parallelism := max((vertex.parallelism for vertex in job.vertices or ()), default=None):
        yield f"its highest parallelism is {parallelism}"
    if (checkpoints := job.checkpoints) is None or checkpoints.completed is None:
        return
    yield f"its last checkpoint is {format_duration(checkpoints.completed.age_s)} old"
    if checkpoints.retained is False:
        yield "a cancel deletes that checkpoint, while `bdops flink job stop` keeps the state"
    if (period_s := facts.checkpoint_period_s(job) or 0) >= LONG_PERIOD_S:
        yield f"exactly-once output appears only with a checkpoint, every {format_duration(period_s)}"
        if checkpoints.min_pause_s > (checkpoints.interval_s or 0):
            yield "its `min-pause` is longer than its interval"
