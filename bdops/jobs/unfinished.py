"""Jobs that paused, or were killed, and were neither resumed nor aborted since: what a new plan has to know of them."""

from __future__ import annotations

from collections.abc import Collection, Sequence
from contextlib import closing, suppress
from dataclasses import dataclass, replace

from bdops.core.plan import Plan
from bdops.core.units import format_list, plural
from bdops.errors import BdopsError
from bdops.jobs.journal import Journal
from bdops.jobs.launch import Site, StalePlan, require_fresh, require_same_clusters
from bdops.jobs.state import JobState
from bdops.jobs.store import Job, JobStore
from bdops.transport.services.actions import read_all_stale


@dataclass(frozen=True, slots=True, kw_only=True)
class Unfinished:
    """A job that nobody carries out now, and that is not over."""

    job: Job
    plan: Plan
    state: JobState

    @property
    def instances(self) -> frozenset[str]:
        """Those that it acts on, done or not."""
        return frozenset(s.instance for s in self.plan.steps if s.instance)

    @property
    def done(self) -> tuple[str, ...]:
        return tuple(s.instance for s in self.plan.steps if s.instance and self.state.step(s.id).done)

    @property
    def rest(self) -> Plan:
        """The plan without the steps that are done."""
        waves = (tuple(s for s in wave if not self.state.step(s.id).done) for wave in self.plan.waves)
        return replace(self.plan, waves=tuple(wave for wave in waves if wave))

    @property
    def words(self) -> str:
        """`20261201-180000-kafka-restart-1a2b3c: 1 of 4 steps done, interrupted`."""
        steps = self.state.counted(self.plan.steps)
        count = sum(self.state.step(s.id).done for s in steps)
        why = self.state.why or ("paused" if self.state.status == "paused" else "interrupted")
        return f"{self.job.id}: {count} of {plural(len(steps), 'step')} done, {why}"


def unfinished_jobs(store: JobStore, cluster: str) -> tuple[Unfinished, ...]:
    """Those of a cluster, the newest first. `bdops doctor` tells of damaged ones."""
    found = []
    for job in store.jobs():
        try:
            state = job.state()
            if state.is_over or not state.runs or (plan := job.plan()).cluster != cluster or job.is_running():
                continue
        except BdopsError:
            continue
        found.append(Unfinished(job=job, plan=plan, state=state))
    return tuple(found)


def same_work(found: Sequence[Unfinished], command: str, instances: Collection[str]) -> Unfinished | None:
    """The newest job that does the same to the same instances."""
    return next((u for u in found if u.plan.command == command and u.instances == frozenset(instances)), None)


def replaced_by(found: Sequence[Unfinished], plan: Plan) -> list[Unfinished]:
    """The jobs that have only independent steps left, all of which are in this new plan too. Pure."""
    planned = {s.name: (s.acts, s.args) for s in plan.steps}
    return [
        one
        for one in found
        if (one.plan.command, one.plan.inventory) == (plan.command, plan.inventory)
        and one.rest.steps
        and not one.state.open_loans
        and all(s.group and planned.get(s.name) == (s.acts, s.args) for s in one.rest.steps)
    ]


def close_replaced(job: Job) -> None:
    """Close a job that `replaced_by` has named, or cron leaves one more each night. One that runs by now stays."""
    with suppress(BdopsError), job.locked(), closing(Journal(job.journal_path)) as journal:
        if not job.is_over():
            journal.append("aborted", why="a newer job took over its remaining steps")


def why_anew(found: Unfinished, site: Site) -> str | None:
    """Why a job is not to be gone on with, but its work begun anew; None when it may. Raises what a host raises.

    A configuration that changed since is what the new restart is for: what is done has not read it.
    """
    try:
        require_fresh(found.plan, site)
        require_same_clusters(found.plan, site)
    except StalePlan as e:
        return e.message
    done = [i for d in site.deployments for i in d.instances if i.name in found.done and i.service and i.service.files]
    if stale := sorted(name for name, files in read_all_stale(site.pool, done).items() if files):
        return f"files of {format_list(stale, 4)} changed after it had restarted that"
    return None
