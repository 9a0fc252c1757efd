"""Finds what was left behind on a cluster: settings, leases, action directories and unfinished jobs."""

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
from bdops.plugin.driver import Override, StaleSetting
from bdops.storage.atomic import write_output_file
from bdops.transport.detached import forget_detached, read_detached
from bdops.transport.ssh.pool import SshPool

READ_TIMEOUT_S = 15.0
FOREIGN_SETTING = "FOREIGN_SETTING"
"""The risk of removing a setting that no job of this user has made."""


@dataclass(frozen=True, slots=True, kw_only=True)
class ActionDirectory:
    """The directory of a detached action on a host. `running` means that its command is alive."""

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
    """Everything that was left behind.

    `overridden_by` maps (component, object, key) to the job that still overrides that setting. `kept` maps it to the
    newest job that set its current value permanently. `tunings` are informational. `unread` has the errors by source.
    """

    stale_settings: tuple[StaleSetting, ...]
    overridden_by: Mapping[tuple[str, str, str], str]
    kept: Mapping[tuple[str, str, str], str]
    tunings: tuple[StaleSetting, ...]
    leases: tuple[Held, ...]
    directories: tuple[ActionDirectory, ...]
    open_jobs: tuple[Job, ...]
    is_over: Mapping[str, bool]
    """By the ID of each job of this user, in any cluster. The job of a playbook's step counts as the playbook does."""
    unread: Mapping[str, str]

    @property
    def live_lease(self) -> Held | None:
        return next((h for h in self.leases if h.left_s > 0), None)

    @property
    def is_stale(self) -> bool:
        """Whether anything was left behind. An expired lease is harmless and does not count."""
        return bool(self.stale_settings or self.directories or self.open_jobs or self.live_lease)

    @property
    def fixable(self) -> list[StaleSetting]:
        """The settings that appear unused. A job restores its own, so all of these were set by others."""
        return [
            x for x in self.stale_settings if x.fixable and (x.component, x.object, x.key) not in self.overridden_by
        ]

    @property
    def idle(self) -> list[ActionDirectory]:
        """The directories of actions that have ended. An open job needs its own, or a resume would run them again."""
        return [
            a for a in self.directories if not a.running and (self.is_over.get(a.job) if a.job else not self.open_jobs)
        ]

    @property
    def foreign(self) -> list[ActionDirectory]:
        """The directories of ended actions of other users' jobs, which may only be paused."""
        return [a for a in self.directories if not a.running and a.job and a.job not in self.is_over]


def find_stale_state(site: Site, store: JobStore) -> StaleState:
    """Inspect the servers, the hosts and this user's jobs. Errors are collected in `unread`."""
    errors: dict[str, str] = {}
    settings = _read_settings(site, errors)
    leases = read_leases(site.pool, site.cluster.name, site.cluster.hosts)
    errors |= {f"lease ({e.where})": e.message for e in leases if isinstance(e, BdopsError)}
    held = [lease for lease in leases if isinstance(lease, Held)] or _read_markers(site, errors)
    directories = _read_directories(site, errors)
    open_jobs, overridden, kept = _read_jobs(site, store, {_key(s): s.value for s in settings}, errors)
    parents = store.jobs() if directories else []
    return StaleState(
        stale_settings=tuple(s for s in settings if not s.tuning),
        overridden_by=overridden,
        kept=kept,
        tunings=tuple(s for s in settings if s.tuning and _key(s) in kept),
        leases=tuple(held),
        directories=tuple(directories),
        open_jobs=tuple(open_jobs),
        is_over={job.id: parent.is_over() for parent in parents for job in (parent, *parent.children())},
        unread=errors,
    )


SettingKey = tuple[str, str, str]


def _key(setting: StaleSetting | Override) -> SettingKey:
    return setting.component, setting.object, setting.key


def _read_settings(site: Site, errors: dict[str, str]) -> list[StaleSetting]:
    settings: list[StaleSetting] = []
    for name, driver in site.drivers.items():
        state = driver.read(timeout_s=collection_timeout(READ_TIMEOUT_S))
        errors |= {f"{name}: {source}": reason for source, reason in state.unread.items()}
        settings += driver.stale_settings(state)
    return settings


def _read_directories(site: Site, errors: dict[str, str]) -> list[ActionDirectory]:
    directories: list[ActionDirectory] = []
    hosts = [host for host in site.cluster.hosts if not host.ssh.none]
    with ThreadPoolExecutor(min(32, max(1, len(hosts)))) as threads:
        for host, result in zip(
            hosts, threads.map(lambda host: _list_directories(site.pool, host), hosts), strict=True
        ):
            if isinstance(result, BdopsError):
                errors[f"actions on {host.name}"] = result.message
            else:
                directories += result
    return directories


def _read_jobs(
    site: Site, store: JobStore, values: Mapping[SettingKey, str], errors: dict[str, str]
) -> tuple[list[Job], dict[SettingKey, str], dict[SettingKey, str]]:
    """Return the unfinished jobs, the settings that they override, and the current `values` that jobs have kept."""
    open_jobs: list[Job] = []
    overridden: dict[SettingKey, str] = {}
    kept: dict[SettingKey, str] = {}
    for job in store.jobs():
        try:
            state = job.state()
            for override in (entry.override for entry in state.kept):
                if override.value and values.get(_key(override)) == override.value and _is_author(job, site):
                    kept.setdefault(_key(override), job.id)
            if state.is_over or job.plan().cluster != site.cluster.name:
                continue
        except BdopsError as e:
            errors[f"job {job.id}"] = e.message
            continue
        open_jobs.append(job)
        entries = [*state.active_overrides]
        for child in job.children():
            try:
                entries += child.state().active_overrides
            except BdopsError as e:
                errors[f"job {child.id} of {job.id}"] = e.message
        overridden |= {_key(entry.override): job.id for entry in entries}
    return open_jobs, overridden, kept


def _is_author(job: Job, site: Site) -> bool:
    """Return whether the job chose its kept values on this cluster. An undo only restores earlier values."""
    plan = job.plan()
    return plan.cluster == site.cluster.name and not plan.command.startswith("undo ")


def _read_markers(site: Site, errors: dict[str, str]) -> list[Held]:
    """Return the owners recorded in the job markers, for a cluster whose hosts have no SSH and so no lease files."""
    if lease_hosts(site.cluster.hosts):
        return []
    held = []
    for name, driver in site.drivers.items():
        marker = driver.job_marker()
        try:
            owner = marker.holder() if marker else None
        except BdopsError as e:
            errors[f"lease ({name})"] = e.message
            continue
        if owner:
            held.append(Held(host=name, owner=owner, left_s=TTL_S))
    return held


def save_settings(folder: Path, cluster: str, settings: Sequence[StaleSetting]) -> Path:
    """Write settings that are about to be removed to a new file, and return its path. Raises OperationFailed."""
    path = folder / f"{datetime.now(UTC):%Y%m%d-%H%M%S-%f}.json"
    values = [{"component": x.component, "object": x.object, "key": x.key, "value": x.value} for x in settings]
    with write_output_file(path, "the previous settings") as file:
        file.write(json.dumps({"version": 1, "cluster": cluster, "settings": values}, indent=1).encode())
    return path


def remove(
    site: Site, directories: Sequence[ActionDirectory], chosen: Sequence[StaleSetting]
) -> list[tuple[str, BdopsError]]:
    """Clear stale settings and the directories of ended actions. Return the failures."""
    failed: list[tuple[str, BdopsError]] = []
    for setting in chosen:
        try:
            site.drivers[setting.component].clear(setting)
        except BdopsError as e:
            failed.append((f"{setting.object} {setting.key}", e))
    hosts = {h.name: h for h in site.cluster.hosts}
    for directory in directories:
        try:
            forget_detached(site.pool, hosts[directory.host], directory.id, timeout_s=READ_TIMEOUT_S)
        except BdopsError as e:
            failed.append((f"{directory.host}: {directory.id}", e))
    return failed


def _list_directories(pool: SshPool, host: Host) -> list[ActionDirectory] | BdopsError:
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
