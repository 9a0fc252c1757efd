"""Starting, resuming, aborting and undoing jobs: the lock, the lease, the journal, then the executor."""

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
from bdops.core.shell import quote
from bdops.core.timeouts import collection_timeout
from bdops.core.units import format_duration
from bdops.errors import BdopsError, ExitCode, OperationFailed, Refused, StateUnknown, Unreachable
from bdops.jobs import forecast
from bdops.jobs.control import Control, ControlWithin
from bdops.jobs.executor import Limits, Outcome, execute
from bdops.jobs.journal import JOURNAL_VERSION, Event, Journal
from bdops.jobs.lease import Lease, LentLease, NoLease, by_this_process
from bdops.jobs.planning import READ_TIMEOUT_S, stale_differences
from bdops.jobs.run import Run
from bdops.jobs.state import JobState, replay
from bdops.jobs.steps import abandon, settle
from bdops.jobs.store import Job, JobStore
from bdops.plugin.driver import Driver
from bdops.plugin.job_marker import JobMarker, LeaseOwner
from bdops.transport.ssh.pool import SshPool


class StalePlan(Refused):
    """The inventory, or the cluster behind it, is not the one that the plan was made for."""

    default_code = "PLAN_STALE"


@dataclass(frozen=True, slots=True, kw_only=True)
class Listener:
    """Who is told how a job goes: `event` each entry of the journal, `waiting` what a step waits for, `say` a line."""

    event: Callable[[Event], None]
    waiting: Callable[[Step, str], None]
    say: Callable[[str], None]


@dataclass(frozen=True, slots=True, kw_only=True)
class Site:
    """Where a plan is carried out: the cluster as the inventory has it, its deployments' actors, the connections."""

    cluster: Cluster
    drivers: Mapping[str, Driver[Any]]
    pool: SshPool
    alone: bool = False
    """The operator knows that nobody else works on the cluster."""
    keepers: tuple[Driver[Any], ...] = ()
    """Whose boards keep the lease of a job that may be about any component, as a playbook's; none: `actors`."""

    def lease(self, owner: LeaseOwner, components: Collection[str]) -> Lease:
        """The lease of a job that is about these components."""
        boards = self.boards(components)
        return Lease(
            self.pool,
            self.cluster.name,
            self.cluster.hosts,
            owner,
            [board for board in boards if board],
            systems=len(boards),
            alone=self.alone,
        )

    def boards(self, components: Collection[str]) -> list[JobMarker | None]:
        """The board of each system that a job on these components may be about."""
        return [actor.job_marker() for actor in self.keepers or [self.drivers[name] for name in components]]

    @property
    def deployments(self) -> tuple[Deployment, ...]:
        return tuple(d for d in self.cluster.deployments if d.component in self.drivers)

    @property
    def instances(self) -> dict[str, Instance]:
        return {i.name: i for d in self.deployments for i in d.instances}


def process_identity() -> str:
    """`ops@admin1 (pid 4711)`: this process, for people."""
    return by_this_process(getpass.getuser(), socket.gethostname(), os.getpid())


def run_job(job: Job, site: Site, listener: Listener, limits: Limits, store: JobStore) -> Outcome:
    """Carry out a job, or what is left of it.

    Raises JobRunning, LeaseHeld, StalePlan, StateUnknown, or OperationFailed when the journal cannot be
    written: in all of these nothing was changed by this run.
    """
    plan = job.plan()
    plan = replace(plan, accepted=tuple(dict.fromkeys((*plan.accepted, *limits.accepted))))
    control = Control()
    with job.locked(), control.signals(listener.say):
        require_fresh(plan, site)
        with opened(job, plan, site, listener, control) as run:
            return execute(run, limits, earlier_measurements(store, plan))


def run_within(job: Job, site: Site, listener: Listener, parent: Run) -> Outcome:
    """Carry out a job, or what is left of it, that is a step of another one: in its lease, and with its signals.

    Raises what `run_job` does.
    """
    plan = job.plan()
    plan = replace(plan, accepted=tuple(dict.fromkeys((*plan.accepted, *parent.plan.accepted))))
    control = ControlWithin(parent.control)
    with job.locked():
        require_fresh(plan, site)
        with opened(job, plan, site, listener, control, LentLease(parent.lease)) as run:
            return execute(run, Limits(), {})


def abort_within(job: Job, site: Site, listener: Listener, parent: Run) -> Outcome:
    """As `abort_job`, of a job that is a step of another one."""
    control = ControlWithin(parent.control)
    with job.locked(), opened(job, job.plan(), site, listener, control, LentLease(parent.lease)) as run:
        return _close(run)


@contextmanager
def opened(
    job: Job, plan: Plan, site: Site, listener: Listener, control: Control, lease: Lease | None = None
) -> Iterator[Run]:
    """A run of the job with its journal open and the lease taken; whoever uses it gives the lease back.

    Raises as `require_same_clusters` does.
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
    """Raises StalePlan with every difference of the inventory. To close a job none of them matters."""
    if differences := stale_differences(plan, site.deployments):
        raise StalePlan(
            f"the inventory is not the one that the plan was made for: {'; '.join(differences[:8])}"
            + (f"; and {len(differences) - 8} more" if len(differences) > 8 else ""),
            hint="`bdops jobs abort` it and plan anew, or give back the inventory that it was made with: -i FILE",
        )


def require_same_clusters(plan: Plan, site: Site) -> None:
    """Raises StalePlan when a cluster is another than the plan's, StateUnknown when its id cannot be read."""
    for component, planned in plan.identities.items():
        if planned is None:
            continue  # the plan is for what has lost its data, and maybe its id
        actor = site.drivers[component]
        found = actor.identity(actor.read(timeout_s=collection_timeout(READ_TIMEOUT_S)))
        if found is None:
            raise StateUnknown(f"the id of the {component} cluster cannot be read", code="CLUSTER_ID_UNKNOWN")
        if found != planned:
            raise StalePlan(f"the {component} cluster is {found}, and the plan was made for {planned}")


def earlier_measurements(store: JobStore, plan: Plan) -> dict[forecast.Kind, list[float]]:
    """What steps of the kinds of this plan took in the last jobs on the same cluster."""
    wanted = {forecast.kind(s) for s in plan.steps}
    found: dict[forecast.Kind, list[float]] = {}
    for job in store.jobs()[:20]:
        try:
            other = job.plan()
            if other.cluster != plan.cluster:
                continue
            for kind, seconds in forecast.measured(other.steps, job.state()).items():
                if kind in wanted:
                    found.setdefault(kind, []).extend(seconds)
        except BdopsError:
            continue  # a damaged job tells nothing
    return found


def expiring_tickets(site: Site, plan: Plan, state: JobState, store: JobStore) -> list[str]:
    """Of each ticket that is likely to end before the rest of a job does, when it does, and what helps."""
    tickets = {ticket for actor in site.drivers.values() if (ticket := actor.ticket())}
    if not tickets:
        return []
    needed_s = forecast.rest_s(plan, state, earlier_measurements(store, plan))
    return [
        f"{t.what} ends in {format_duration(t.left_s)}, and this may take {format_duration(needed_s)}: {t.remedy}. "
        "A job pauses there, and can be resumed"
        for t in tickets
        if t.left_s < needed_s
    ]


def abort_job(job: Job, site: Site, listener: Listener) -> Outcome:
    """Give back what the job borrowed, and close it. Instances stay as they are. Raises what `run_job` does."""
    plan = job.plan()
    control = Control()
    with job.locked(), control.signals(listener.say), opened(job, plan, site, listener, control) as run:
        try:
            return _close(run)
        finally:
            run.lease.drop()


def _settle_acts(run: Run, step: Step) -> None:
    """See what a step did on its host to an end, if the host is there: one that is gone for good keeps no job open."""
    try:
        if step.instance and step.instance not in run.instances:
            raise Unreachable(f"{step.instance} is not in the inventory any more")
        for act in step.acts:
            settle(run, step, act)
    except Unreachable as e:
        text = f"what it did on its host is left as it is: {e.message}; `bdops doctor` finds it when the host is back"
        run.note("said", step=step.id, text=text)


def _close(run: Run) -> Outcome:
    for step in run.plan.steps:
        if run.state.step(step.id).attempts and not run.state.step(step.id).done:
            _settle_acts(run, step)
            abandon(run, step)
    left = run.restore_all(closing=True)
    if left:
        what, why = left[0]
        error = OperationFailed(
            f"{what.object} {what.key} could not be put back: {why.message}", hint=why.hint, code="NOT_RESTORED"
        )
        run.note("paused", why=error.message, code=error.code)
        return Outcome(exit_code=ExitCode.FAILED, error=error, left=tuple(left))
    for loan in run.state.kept:
        stays = f"{loan.override.object} {loan.override.key}"
        text = f"this step is done, so its change of {stays} stays; `bdops jobs undo {quote(run.job_id)}` takes it back"
        run.note("said", step=loan.kept_by, text=text)
    run.note("aborted")
    return Outcome(exit_code=ExitCode.OK)
