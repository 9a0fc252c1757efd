"""The status of a routine load, job, load or query that the user names in `bdops why`."""

from __future__ import annotations

from collections.abc import Iterable, Iterator

from bdops.checks.advice import Advice, Hint
from bdops.components.doris import facts
from bdops.components.doris.checks.jobs import describe_job, diagnose_job, job_name
from bdops.components.doris.checks.loads import describe_failures, diagnose_failures, diagnose_open_load
from bdops.components.doris.checks.resources import describe_query
from bdops.components.doris.checks.routine_loads import describe_routine_load, diagnose_routine_load, has_read_nothing
from bdops.components.doris.state import (
    DorisState,
    short_name,
)
from bdops.core.units import format_duration
from bdops.diagnosis.causes import Work


def named_work(state: DorisState, word: str) -> list[Work]:
    """Find jobs and tables by name (with or without the database), loads by label, and queries by ID."""
    return [*_routine_loads(state, word), *_jobs(state, word), *_loads(state, word), *_queries(state, word)]


def _work(name: str, status: str, advice: Iterable[Advice | Hint | None], *, healthy: bool = False) -> Work:
    hints = (str(item.render() if isinstance(item, Advice) else item) for item in advice if item)
    return Work(names=(name,), said=" ".join((f"{status.rstrip('.')}.", *hints)), is_well=healthy)


def _routine_loads(state: DorisState, word: str) -> Iterator[Work]:
    for load in state.routine_loads or ():
        if word in (load.name, load.name.partition(".")[2]):
            may_be_stuck = has_read_nothing(load) or (load.error and load.lag is None)
            healthy = not (load.paused or load.cancelled_at or load.lag or may_be_stuck)
            yield _work(
                load.name,
                f"{load.name}: {describe_routine_load(state, load)}",
                diagnose_routine_load(state, load),
                healthy=healthy,
            )


def _jobs(state: DorisState, word: str) -> Iterator[Work]:
    for job in state.jobs or ():
        if job.state and word in (job_name(job), job.name):
            yield _work(job_name(job), f"{job_name(job)}: {describe_job(state, job)}", diagnose_job(state, job))


def _loads(state: DorisState, word: str) -> Iterator[Work]:
    for commit in state.commits or ():
        if word in (commit.label, str(commit.transaction)):
            age = format_duration(facts.age_s(state, commit.committed_at))
            status = f"{commit.label} was committed {age} ago, and is not visible yet"
            yield _work(commit.label, status, [Advice("doris.loads_stuck.not_published")])
    for loads in state.loads or ():
        if (load := loads.oldest_open) and word in (load.label, str(load.transaction), loads.database):
            # A database with steady loads always has an open one.
            advice = diagnose_open_load(state, loads.database, load)
            yield _work(load.label, f"{load.label} is {load.status}", [advice], healthy=word == loads.database)
        if loads.failed and word in (loads.label, loads.database):
            yield _work(word, f"{loads.database}: {describe_failures(loads)}", [diagnose_failures(loads)])


def _queries(state: DorisState, word: str) -> Iterator[Work]:
    for fe in state.queries or ():
        if fe.longest and fe.longest.id == word:
            yield _work(
                word, f"{describe_query(fe.longest)} on {short_name(fe.name)}", [Advice("doris.queries.profile")]
            )
