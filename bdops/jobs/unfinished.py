"""Paused and killed jobs that were neither resumed nor aborted, and how they relate to a new plan."""

from __future__ import annotations

from collections.abc import Collection, Mapping, Sequence
from contextlib import closing, suppress
from dataclasses import dataclass, replace

from bdops.core.plan import Plan
from bdops.core.restart_command import RestartCommand, command_of
from bdops.core.units import format_list, plural
from bdops.errors import BdopsError
from bdops.jobs.journal import Journal
from bdops.jobs.launch import Site, StalePlan, require_fresh, require_same_clusters
from bdops.jobs.state import JobState
from bdops.jobs.store import Job, JobStore
from bdops.transport.services.actions import read_all_stale


@dataclass(frozen=True, slots=True, kw_only=True)
class Unfinished:
    """A job that is neither running nor over."""

    job: Job
    plan: Plan
    state: JobState

    @property
    def instances(self) -> frozenset[str]:
        """The instances of all steps, finished or not."""
        return frozenset(s.instance for s in self.plan.steps if s.instance)

    @property
    def restart_commands(self) -> dict[str, RestartCommand]:
        return {s.instance: command for s in self.plan.steps if s.instance and (command := command_of(s))}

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
        """A summary such as `20261201-180000-kafka-restart-1a2b3c: 1 of 4 steps done, interrupted`."""
        steps = self.state.counted(self.plan.steps)
        count = sum(self.state.step(s.id).done for s in steps)
        why = self.state.why or ("paused" if self.state.status == "paused" else "interrupted")
        return f"{self.job.id}: {count} of {plural(len(steps), 'step')} done, {why}"


def unfinished_jobs(store: JobStore, cluster: str) -> tuple[Unfinished, ...]:
    """Return a cluster's unfinished jobs, newest first. Damaged jobs are left to `bdops doctor`."""
    jobs = []
    for job in store.jobs():
        try:
            state = job.state()
            if state.is_over or not state.runs or (plan := job.plan()).cluster != cluster or job.is_running():
                continue
        except BdopsError:
            continue
        jobs.append(Unfinished(job=job, plan=plan, state=state))
    return tuple(jobs)


def same_work(
    jobs: Sequence[Unfinished],
    command: str,
    instances: Collection[str],
    restart_commands: Mapping[str, RestartCommand] | None = None,
) -> Unfinished | None:
    """Return the newest job with the same command and instances, and the same restart command for each instance."""
    wanted = command, frozenset(instances), restart_commands or {}
    return next((u for u in jobs if (u.plan.command, u.instances, u.restart_commands) == wanted), None)


def replaced_by(jobs: Sequence[Unfinished], plan: Plan) -> list[Unfinished]:
    """Return the jobs whose remaining steps are all independent and also in the new plan."""
    planned = {s.name: (s.acts, s.args) for s in plan.steps}
    return [
        job
        for job in jobs
        if (job.plan.command, job.plan.inventory) == (plan.command, plan.inventory)
        and job.rest.steps
        and not job.state.active_overrides
        and all(s.group and planned.get(s.name) == (s.acts, s.args) for s in job.rest.steps)
    ]


def close_replaced(job: Job) -> None:
    """Abort a replaced job unless it is running, so that a nightly cron job does not accumulate them."""
    with suppress(BdopsError), job.locked(), closing(Journal(job.journal_path)) as journal:
        if not job.is_over():
            journal.append("aborted", why="a newer job took over its remaining steps")


def reason_to_replan(unfinished: Unfinished, site: Site) -> str | None:
    """Return why the job must be replanned instead of resumed, or None. Raises the errors of the hosts.

    If a configuration file has changed since, the instances that were already restarted have not loaded it.
    """
    try:
        require_fresh(unfinished.plan, site)
        require_same_clusters(unfinished.plan, site)
    except StalePlan as e:
        return e.message
    done = [
        i for d in site.deployments for i in d.instances if i.name in unfinished.done and i.service and i.service.files
    ]
    if stale := sorted(name for name, files in read_all_stale(site.pool, done).items() if files):
        return f"files of {format_list(stale, 4)} changed after their restart"
    return None
