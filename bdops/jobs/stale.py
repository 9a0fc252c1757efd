"""What jobs, or anyone, left behind on a cluster: settings, leases, acts on hosts, and jobs that were never ended."""

from __future__ import annotations

import json
import re
from collections.abc import Mapping, Sequence
from concurrent.futures import ThreadPoolExecutor
from dataclasses import dataclass
from datetime import UTC, datetime
from pathlib import Path

from bdops.core.model import Host
from bdops.core.timeouts import collection_timeout
from bdops.errors import BdopsError
from bdops.jobs.launch import Site
from bdops.jobs.lease import TTL_S, Held, lease_hosts, read_leases
from bdops.jobs.store import Job, JobStore
from bdops.plugin.driver import StaleSetting
from bdops.storage.atomic import write_output_file
from bdops.transport.detached import forget_detached, read_detached
from bdops.transport.ssh.pool import SshPool

READ_TIMEOUT_S = 15.0
FOREIGN_SETTING = "FOREIGN_SETTING"
"""The risk of removing a setting that no job of this user has made."""


@dataclass(frozen=True, slots=True, kw_only=True)
class ActionDirectory:
    """A folder of a detached act on a host. `running`: its command is alive."""

    host: str
    id: str
    running: bool

    @property
    def job(self) -> str | None:
        """The ID of the job that the directory is named after, if any."""
        named = re.match(r"(\d{8}-\d{6}-[^.]+)\.", self.id)
        return named[1] if named else None


@dataclass(frozen=True, slots=True, kw_only=True)
class StaleState:
    """All that was found. `lent` has, by (component, object, key), the job whose ledger says that it borrowed it.

    `kept` has in the same way the newest job that has given it its present value for good. `tunings` are no findings.
    """

    stale_settings: tuple[StaleSetting, ...]
    lent: Mapping[tuple[str, str, str], str]
    kept: Mapping[tuple[str, str, str], str]
    tunings: tuple[StaleSetting, ...]
    leases: tuple[Held, ...]
    acts: tuple[ActionDirectory, ...]
    open_jobs: tuple[Job, ...]
    is_over: Mapping[str, bool]
    """By the ID of each job of this user, in any cluster. The job of a playbook's step counts as the playbook does."""
    unread: Mapping[str, str]

    @property
    def live_lease(self) -> Held | None:
        return next((h for h in self.leases if h.left_s > 0), None)

    @property
    def found(self) -> bool:
        """Whether anything was left behind. A lease that has run out harms nobody."""
        return bool(self.stale_settings or self.acts or self.open_jobs or self.live_lease)

    @property
    def fixable(self) -> list[StaleSetting]:
        """The settings that nothing seems to use. A job restores its own, so somebody else has set all of these."""
        return [x for x in self.stale_settings if x.fixable and (x.component, x.object, x.key) not in self.lent]

    @property
    def idle(self) -> list[ActionDirectory]:
        """The directories of actions that have ended. An open job needs its own, or a resume would run them again."""
        return [a for a in self.acts if not a.running and (self.is_over.get(a.job) if a.job else not self.open_jobs)]

    @property
    def foreign(self) -> list[ActionDirectory]:
        """The directories of ended actions of other users' jobs, which may only be paused."""
        return [a for a in self.acts if not a.running and a.job and a.job not in self.is_over]


def find_stale_state(site: Site, store: JobStore) -> StaleState:
    """Look everywhere. What cannot be read is in `unread` with the reason."""
    unread: dict[str, str] = {}
    leftovers: list[StaleSetting] = []
    for name, actor in site.drivers.items():
        state = actor.read(timeout_s=collection_timeout(READ_TIMEOUT_S))
        unread |= {f"{name}: {what}": why for what, why in state.unread.items()}
        leftovers += actor.stale_settings(state)
    leases = read_leases(site.pool, site.cluster.name, site.cluster.hosts)
    unread |= {f"lease ({e.where})": e.message for e in leases if isinstance(e, BdopsError)}
    found_leases = [h for h in leases if isinstance(h, Held)] or _on_boards(site, unread)
    acts: list[ActionDirectory] = []
    hosts = [h for h in site.cluster.hosts if not h.ssh.none]
    with ThreadPoolExecutor(min(32, max(1, len(hosts)))) as threads:
        for host, found in zip(hosts, threads.map(lambda h: _acts_on(site.pool, h), hosts), strict=True):
            if isinstance(found, BdopsError):
                unread[f"acts on {host.name}"] = found.message
            else:
                acts += found
    open_jobs: list[Job] = []
    lent: dict[tuple[str, str, str], str] = {}
    values = {(x.component, x.object, x.key): x.value for x in leftovers}
    kept: dict[tuple[str, str, str], str] = {}
    for job in store.jobs():
        try:
            state = job.state()
            for b in (loan.override for loan in state.kept):
                key = b.component, b.object, b.key
                if b.value and values.get(key) == b.value and _has_set_it(job, site):
                    kept.setdefault(key, job.id)
            if state.is_over or job.plan().cluster != site.cluster.name:
                continue
        except BdopsError as e:
            unread[f"job {job.id}"] = e.message
            continue
        open_jobs.append(job)
        loans = [*state.open_loans]
        for child in job.children():
            try:
                loans += child.state().open_loans
            except BdopsError as e:
                unread[f"job {child.id} of {job.id}"] = e.message
        lent |= {(x.override.component, x.override.object, x.override.key): job.id for x in loans}
    return StaleState(
        stale_settings=tuple(x for x in leftovers if not x.tuning),
        lent=lent,
        kept=kept,
        tunings=tuple(x for x in leftovers if x.tuning and (x.component, x.object, x.key) in kept),
        leases=tuple(found_leases),
        acts=tuple(acts),
        open_jobs=tuple(open_jobs),
        is_over={job.id: parent.is_over() for parent in store.jobs() if acts for job in (parent, *parent.children())},
        unread=unread,
    )


def _has_set_it(job: Job, site: Site) -> bool:
    """Whether what a job has kept is its own doing here: an undo only puts back what somebody else had set."""
    plan = job.plan()
    return plan.cluster == site.cluster.name and not plan.command.startswith("undo ")


def _on_boards(site: Site, unread: dict[str, str]) -> list[Held]:
    """Who has the cluster in hand by its systems' own word: hosts that take no logins keep no lease."""
    if lease_hosts(site.cluster.hosts):
        return []
    found = []
    for name, actor in site.drivers.items():
        board = actor.job_marker()
        try:
            owner = board.holder() if board else None
        except BdopsError as e:
            unread[f"lease ({name})"] = e.message
            continue
        if owner:
            found.append(Held(host=name, owner=owner, left_s=TTL_S))
    return found


def save_settings(folder: Path, cluster: str, settings: Sequence[StaleSetting]) -> Path:
    """Write settings that are about to be removed to a new file, and return its path. Raises OperationFailed."""
    path = folder / f"{datetime.now(UTC):%Y%m%d-%H%M%S-%f}.json"
    values = [{"component": x.component, "object": x.object, "key": x.key, "value": x.value} for x in settings]
    with write_output_file(path, "the former settings") as file:
        file.write(json.dumps({"version": 1, "cluster": cluster, "settings": values}, indent=1).encode())
    return path


def remove(site: Site, acts: Sequence[ActionDirectory], chosen: Sequence[StaleSetting]) -> list[tuple[str, BdopsError]]:
    """Clear leftovers, and the folders of acts that have ended. Returns what could not be removed, and why."""
    failed: list[tuple[str, BdopsError]] = []
    for leftover in chosen:
        try:
            site.drivers[leftover.component].clear(leftover)
        except BdopsError as e:
            failed.append((f"{leftover.object} {leftover.key}", e))
    hosts = {h.name: h for h in site.cluster.hosts}
    for act in acts:
        try:
            forget_detached(site.pool, hosts[act.host], act.id, timeout_s=READ_TIMEOUT_S)
        except BdopsError as e:
            failed.append((f"{act.host}: {act.id}", e))
    return failed


def _acts_on(pool: SshPool, host: Host) -> list[ActionDirectory] | BdopsError:
    listing = ("sh", "-c", 'echo acts $(cd "$1/acts" 2>/dev/null && ls)', "sh", host.work_dir)
    try:
        names = pool.run(host, listing, timeout_s=READ_TIMEOUT_S).last_line.split()[1:]
        return [
            ActionDirectory(
                host=host.name, id=n, running=read_detached(pool, host, n, timeout_s=READ_TIMEOUT_S).state == "running"
            )
            for n in names
        ]
    except BdopsError as e:
        return e
