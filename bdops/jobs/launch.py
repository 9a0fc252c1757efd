"""Starts, resumes and aborts jobs: takes the lock and the lease, opens the journal, and calls the executor."""

from __future__ import annotations

import getpass
import os
import socket
from collections.abc import Callable, Collection, Iterator, Mapping
from contextlib import contextmanager
from dataclasses import dataclass, replace
from typing import Any

from bdops.core.model import Cluster, Deployment, Instance
from bdops.core.plan import Plan, Step
from bdops.core.restart_command import command_of, shown_actions
from bdops.core.shell import quote
from bdops.core.timeouts import collection_timeout
from bdops.core.units import format_duration
from bdops.errors import BdopsError, ExitCode, OperationFailed, Refused, StateUnknown, Unreachable
from bdops.jobs import commands, forecast
from bdops.jobs.actions import abandon, settle
from bdops.jobs.control import ChildControl, Control
from bdops.jobs.executor import Limits, Outcome, execute
from bdops.jobs.hooks import HOOK
from bdops.jobs.journal import JOURNAL_VERSION, Event, Journal
from bdops.jobs.lease import InheritedLease, Lease, NoLease, format_owner
from bdops.jobs.planning import READ_TIMEOUT_S, stale_differences
from bdops.jobs.run import Run
from bdops.jobs.state import JobState, replay
from bdops.jobs.store import Job, JobStore
from bdops.plugin.driver import Driver
from bdops.plugin.job_marker import JobMarker, LeaseOwner
from bdops.transport.ssh.pool import SshPool


class StalePlan(Refused):
    """The inventory or the cluster differs from the one that the plan was made for."""

    default_code = "PLAN_STALE"


@dataclass(frozen=True, slots=True, kw_only=True)
class Listener:
    """The callbacks for a job's progress: each journal `event`, what a step is `waiting` for, and other lines."""

    event: Callable[[Event], None]
    waiting: Callable[[Step, str], None]
    say: Callable[[str], None]


@dataclass(frozen=True, slots=True, kw_only=True)
class Site:
    """The cluster that a plan runs on, with its drivers and SSH connections."""

    cluster: Cluster
    drivers: Mapping[str, Driver[Any]]
    pool: SshPool
    alone: bool = False
    """Whether the operator has asserted that no other job is running on the cluster."""
    keepers: tuple[Driver[Any], ...] = ()
    """The drivers whose markers hold the lease of a job that may touch any component. Defaults to `drivers`."""

    def lease(self, owner: LeaseOwner, components: Collection[str]) -> Lease:
        """Return the lease for a job on these components."""
        markers = self.job_markers(components)
        return Lease(
            self.pool,
            self.cluster.name,
            self.cluster.hosts,
            owner,
            [marker for marker in markers if marker],
            systems=len(markers),
            alone=self.alone,
        )

    def job_markers(self, components: Collection[str]) -> list[JobMarker | None]:
        """Return the marker of each system that a job on these components may touch."""
        return [driver.job_marker() for driver in self.keepers or [self.drivers[name] for name in components]]

    @property
    def deployments(self) -> tuple[Deployment, ...]:
        return tuple(d for d in self.cluster.deployments if d.component in self.drivers)

    @property
    def instances(self) -> dict[str, Instance]:
        return {i.name: i for d in self.deployments for i in d.instances}


def process_identity() -> str:
    """Describe this process, as in `ops@admin1 (pid 4711)`."""
    return format_owner(getpass.getuser(), socket.gethostname(), os.getpid())


def run_job(job: Job, site: Site, listener: Listener, limits: Limits, store: JobStore) -> Outcome:
    """Run a job, or resume it.

    Raises JobRunning, LeaseHeld, StalePlan, StateUnknown, or OperationFailed if the journal cannot be written. In all
    these cases this run has changed nothing.
    """
    plan = job.plan()
    plan = replace(plan, accepted=tuple(dict.fromkeys((*plan.accepted, *limits.accepted))))
    control = Control()
    with job.locked(), control.signals(listener.say):
        require_fresh(plan, site)
        with open_run(job, plan, site, listener, control) as run:
            return execute(run, limits, earlier_measurements(store, plan))


def run_child_job(job: Job, site: Site, listener: Listener, parent: Run) -> Outcome:
    """Run or resume a child job under its parent's lease and signal handlers. Raises like `run_job`."""
    plan = job.plan()
    plan = replace(plan, accepted=tuple(dict.fromkeys((*plan.accepted, *parent.plan.accepted))))
    control = ChildControl(parent.control)
    with job.locked():
        require_fresh(plan, site)
        with open_run(job, plan, site, listener, control, InheritedLease(parent.lease)) as run:
            return execute(run, Limits(), {})


def abort_child_job(job: Job, site: Site, listener: Listener, parent: Run) -> Outcome:
    """Abort a child job, like `abort_job`."""
    control = ChildControl(parent.control)
    with job.locked(), open_run(job, job.plan(), site, listener, control, InheritedLease(parent.lease)) as run:
        return _close(run)


@contextmanager
def open_run(
    job: Job, plan: Plan, site: Site, listener: Listener, control: Control, lease: Lease | None = None
) -> Iterator[Run]:
    """Open the journal and take the lease. The caller must drop the lease.

    Raises the errors of `require_same_clusters`.
    """
    require_same_clusters(plan, site)
    by = process_identity()
    journal = Journal(job.journal_path, listener.event)
    try:
        owner = LeaseOwner(job=job.id, command=plan.command, by=by)
        if plan.options.get("beside"):
            lease = NoLease(plan.cluster, owner)
        lease = lease or site.lease(owner, sorted({step.component for step in plan.steps}))
        lease.take()
        try:
            run = Run(
                job_id=job.id,
                plan=plan,
                journal=journal,
                state=replay(journal.events),
                lease=lease,
                pool=site.pool,
                drivers=site.drivers,
                instances=site.instances,
                control=control,
                deployments={d.component: d for d in site.deployments},
                waiting=listener.waiting,
            )
            run.note("started", by=by, plan=plan.digest, version=JOURNAL_VERSION)
        except BaseException:
            lease.drop()
            raise
        yield run
    finally:
        journal.close()


def require_fresh(plan: Plan, site: Site) -> None:
    """Raise StalePlan if the inventory has changed since planning. Aborting a job does not need this."""
    if differences := stale_differences(plan, site.deployments):
        raise StalePlan(
            f"the inventory has changed since the plan was made: {'; '.join(differences[:8])}"
            + (f"; and {len(differences) - 8} more" if len(differences) > 8 else ""),
            hint="Pass the original inventory with -i FILE, or run `bdops jobs abort` and plan again.",
        )


def require_same_clusters(plan: Plan, site: Site) -> None:
    """Raise StalePlan if a cluster ID differs from the plan's, or StateUnknown if it cannot be read."""
    for component, planned in plan.identities.items():
        if planned is None:
            continue  # The plan is for a cluster that has lost its data, and possibly its ID.
        driver = site.drivers[component]
        actual = driver.identity(driver.read(timeout_s=collection_timeout(READ_TIMEOUT_S)))
        if actual is None:
            raise StateUnknown(f"the ID of the {component} cluster cannot be read", code="CLUSTER_ID_UNKNOWN")
        if actual != planned:
            raise StalePlan(f"the {component} cluster is {actual}, and the plan was made for {planned}")


def earlier_measurements(store: JobStore, plan: Plan) -> dict[forecast.Kind, list[float]]:
    """Return the durations of this plan's kinds of steps in recent jobs on the same cluster."""
    wanted = {forecast.kind(s) for s in plan.steps}
    durations: dict[forecast.Kind, list[float]] = {}
    for job in store.jobs()[:20]:
        try:
            other = job.plan()
            if other.cluster != plan.cluster:
                continue
            for kind, seconds in forecast.measured(other.steps, job.state()).items():
                if kind in wanted:
                    durations.setdefault(kind, []).extend(seconds)
        except BdopsError:
            continue  # A damaged job has no usable measurements.
    return durations


def expiring_tickets(site: Site, plan: Plan, state: JobState, store: JobStore) -> list[str]:
    """Return a warning for each ticket that is likely to expire before the job ends."""
    tickets = {ticket for driver in site.drivers.values() if (ticket := driver.ticket())}
    if not tickets:
        return []
    needed_s = forecast.rest_s(plan, state, earlier_measurements(store, plan))
    return [
        f"{t.what} expires in {format_duration(t.left_s)}, and this may take {format_duration(needed_s)}: {t.remedy}. "
        "The job then pauses, and can be resumed"
        for t in tickets
        if t.left_s < needed_s
    ]


def abort_job(job: Job, site: Site, listener: Listener) -> Outcome:
    """Restore the job's overrides and close it, leaving instances as they are. Raises like `run_job`."""
    plan = job.plan()
    control = Control()
    with job.locked(), control.signals(listener.say), open_run(job, plan, site, listener, control) as run:
        try:
            return _close(run)
        finally:
            run.lease.drop()


def _settle_actions(run: Run, step: Step) -> None:
    """Wait for a step's commands on its host. An unreachable host must not keep the job open."""
    try:
        if step.instance and step.instance not in run.instances:
            raise Unreachable(f"{step.instance} is no longer in the inventory")
        for action in shown_actions(step):
            settle(run, step, action)
        if command_of(step):
            commands.settle(run, step)
    except Unreachable as e:
        text = f"could not clean up the host: {e.message}. Run `bdops doctor` when the host is back"
        run.note("said", step=step.id, text=text)


def _close(run: Run) -> Outcome:
    for step in run.plan.steps:
        if run.state.step(step.id).attempts and not run.state.step(step.id).done:
            _settle_actions(run, step)
            abandon(run, step)
    left = run.restore_all(closing=True)
    if left:
        override, cause = left[0]
        error = OperationFailed(
            f"{override.object} {override.key} could not be restored: {cause.message}",
            hint=cause.hint,
            code="NOT_RESTORED",
        )
        run.note("paused", why=error.message, code=error.code)
        return Outcome(exit_code=ExitCode.FAILED, error=error, left=tuple(left))
    for entry in (entry for entry in run.state.kept if entry.override.key != HOOK):
        setting = f"{entry.override.object} {entry.override.key}"
        text = (
            f"this step is done, so its change of {setting} stays. Revert it with `bdops jobs undo {quote(run.job_id)}`"
        )
        run.note("said", step=entry.kept_by, text=text)
    run.note("aborted")
    return Outcome(exit_code=ExitCode.OK)
