"""What `bdops watch` lists of Flink, what `bdops changes` compares, and what `bdops why` says of a job. Pure."""

from __future__ import annotations

from collections.abc import Iterator
from dataclasses import replace

from bdops.checks.engine import WORTH_A_LOOK, run_checks
from bdops.checks.model import Severity
from bdops.components.flink import facts
from bdops.components.flink.checks.causes import ENDED_BY
from bdops.components.flink.checks.jobs import CHECKS as OF_JOBS
from bdops.components.flink.state import FlinkState, Job
from bdops.components.flink.views import lists
from bdops.core.units import format_duration
from bdops.diagnosis.causes import Work
from bdops.plugin.changes import Attributes, ChangeTracking
from bdops.plugin.listing import Listing, Values

SELDOM_S = 300
"""With checkpoints so far apart, a job may seem to write nothing."""


def _server(state: FlinkState, row: Values) -> list[str]:
    return [server.name for server in state.expected if facts.short(server.name) == row["server"]]


LISTS: tuple[Listing[FlinkState], ...] = (Listing("status", lists.status, servers=_server), Listing("jobs", lists.jobs))


def _traits(state: FlinkState) -> Iterator[Attributes]:
    if state.jobs is not None and not any(name.startswith("jobs/") for name in state.unread):
        yield Attributes("job", "", {job.name: job.id for job in facts.streaming(state)})


TRACES: ChangeTracking[FlinkState] = ChangeTracking(
    traits=_traits, blind="bdops does not compare Flink's configuration, or jars"
)


def work(state: FlinkState, word: str) -> list[Work]:
    """The job with this id; by a name those that are live, else the one that ended last."""
    jobs = state.jobs or ()
    last = [job for name, job in facts.last_runs(jobs).items() if name == word]
    found = []
    for job in [job for job in jobs if job.id == word] or facts.live(state, word) or last:
        is_well = job.state in ("RUNNING", "FINISHED") and not job.unread
        said = f"{job.name} ({job.id}) {facts.doing(job)}" + _more_of(job, is_well=is_well)
        if is_well and (looks := _hidden_looks(state, job)):
            said, is_well = said + looks, False
        found.append(Work(names=(job.id, job.name), said=said, is_well=is_well))
    return found


def _hidden_looks(state: FlinkState, job: Job) -> str:
    """All that is worth a look at a job, where the alarm of another job keeps some of it out of a check's summary."""
    alarms = {
        check.code for check in run_checks(OF_JOBS, state, component="flink") if check.severity is not Severity.OK
    }
    own = replace(state, jobs=tuple(one for one in state.jobs or () if one.name == job.name), declared=())
    seen = {check.code: check.summary.split(WORTH_A_LOOK)[1:] for check in run_checks(OF_JOBS, own, component="flink")}
    hidden = any(seen.get(code) for code in alarms)
    return "".join(f"; {look}" for looks in seen.values() for look in looks) if hidden else ""


def _more_of(job: Job, *, is_well: bool) -> str:
    """Why it may have ended, or what it would go back to and whether a cancel leaves that."""
    if job.state in ENDED_BY and not job.batch:
        return f": {ENDED_BY[job.state]}"
    if not is_well:
        return ": see `bdops flink jobs`"
    widest = max((vertex.parallelism for vertex in job.vertices or ()), default=None)
    said = f", with a parallelism of up to {widest}" if widest else ""
    if (found := job.checkpoints) is None or found.completed is None:
        return said
    said += f"; its last checkpoint is {format_duration(found.completed.age_s)} old"
    if found.retained is False:
        said += ", and a cancel deletes it: `bdops flink job stop` keeps its state"
    if (every_s := facts.rhythm_s(job) or 0) >= SELDOM_S:
        said += f". What it writes exactly-once shows only with a checkpoint, every {format_duration(every_s)}"
        said += " (its `min-pause` is longer than its interval)" * (found.min_pause_s > (found.interval_s or 0))
    return said
