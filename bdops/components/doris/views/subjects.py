"""How a routine load, a job, a load or a query stands that somebody names to `bdops why`. Pure."""

from __future__ import annotations

from collections.abc import Iterator

from bdops.checks.engine import with_step
from bdops.components.doris import facts
from bdops.components.doris.checks.common import for_failure, in_one_line
from bdops.components.doris.checks.jobs import described
from bdops.components.doris.checks.loads import UNKNOWN_FAILURE, how_it_reads, stays_at_the_end, still_open
from bdops.components.doris.checks.resources import IF_ONE_IS_SLOW, IF_SLOW, runs
from bdops.components.doris.state import DorisState, short_name
from bdops.core.units import format_duration, plural
from bdops.diagnosis.causes import Work


def named_work(state: DorisState, word: str) -> list[Work]:
    """Jobs and tables go by their names, with or without the database; loads by their labels; queries by their ids."""
    return [*_jobs(state, word), *_loads(state, word), *_queries(state, word)]


def _troubled(names: tuple[str, ...], said: str) -> Work:
    return Work(names=names, said=in_one_line(said), is_well=False)


def _jobs(state: DorisState, word: str) -> Iterator[Work]:
    for load in state.routine_loads or ():
        if word in (load.name, load.name.partition(".")[2]):
            is_well = not (load.paused or load.cancelled_at or load.lag or stays_at_the_end(load))
            may_be_stuck = bool(load.error) and load.lag is None
            yield Work(names=(load.name,), said=how_it_reads(state, load), is_well=is_well and not may_be_stuck)
    for job in state.jobs or ():
        if job.state and word in (name := f"{job.database}.{job.name}", job.name):
            yield _troubled((name,), described(state, job))


def _loads(state: DorisState, word: str) -> Iterator[Work]:
    for commit in state.commits or ():
        if word in (commit.label, str(commit.transaction)):
            age = format_duration(facts.age_s(state, commit.committed_at))
            said = f"{commit.label} was committed {age} ago, and is not yet visible. Do not load its rows again"
            yield _troubled((commit.label,), said)
    for loads in state.loads or ():
        if (one := loads.oldest_open) and word in (one.label, str(one.transaction), loads.database):
            # A database with steady loads always has one open.
            said = in_one_line(still_open(state, loads.database, one))
            yield Work(names=(one.label,), said=said, is_well=word == loads.database)
        if loads.failed and word in (loads.label, loads.database):
            said = f"{plural(loads.failed, 'load')} of {loads.database} failed, such as {loads.label}: {loads.reason}"
            yield _troubled((word,), with_step(said, for_failure(loads.reason, otherwise=UNKNOWN_FAILURE)))


def _queries(state: DorisState, word: str) -> Iterator[Work]:
    for query in state.queries or ():
        if query.longest and query.longest.id == word:
            said = f"{runs(query.longest)} on {short_name(query.name)}"
            yield _troubled((word,), with_step(said, f"{IF_SLOW}. {IF_ONE_IS_SLOW}"))
