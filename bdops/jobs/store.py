"""Where jobs are kept: a folder each, with the plan and the journal, in the user's state folder.

Only the process that holds a job's lock may write to it: the lock goes with the process, however that ends.
"""

from __future__ import annotations

import os
import re
import secrets
import shutil
from collections.abc import Iterable, Iterator, Sequence
from contextlib import contextmanager, suppress
from dataclasses import dataclass
from datetime import UTC, datetime
from pathlib import Path

from bdops.core.plan import Plan, dump_plan, load_plan
from bdops.core.shell import quote
from bdops.core.units import format_list
from bdops.errors import BdopsError, ConfigError, ExitCode, OperationFailed, UsageError
from bdops.jobs.journal import last_kind, read_journal
from bdops.jobs.state import JobState, replay
from bdops.storage.atomic import atomic_replace


class JobRunning(BdopsError):
    """Another process carries the job out."""

    exit_code = ExitCode.LEASE_HELD
    default_code = "JOB_RUNNING"


UNDOES = "undoes"
"""In the options of a plan: the id of the job that it takes back."""
OFFERED = 5
JOURNAL = "journal.jsonl"


@dataclass(frozen=True, slots=True)
class Job:
    """A job's folder. Its name is its id: when it was made, what it does, and a random end."""

    folder: Path

    @property
    def id(self) -> str:
        return self.folder.name

    @property
    def journal_path(self) -> Path:
        return self.folder / JOURNAL

    def plan(self) -> Plan:
        """Raises ConfigError when the file is missing or is no plan."""
        path = self.folder / "plan.json"
        try:
            return load_plan(path.read_text())
        except (OSError, ValueError) as e:
            raise ConfigError(f"the job's plan cannot be read: {e}", where=str(path), code="PLAN_INVALID") from None

    def state(self) -> JobState:
        """What the journal says now."""
        return replay(read_journal(self.journal_path))

    def children(self) -> list[Job]:
        """The jobs that steps of this one are (a playbook's), the newest first."""
        return JobStore(self.folder).jobs()

    def leave_wish(self, name: str, value: str) -> None:
        """Ask something of the job, whoever carries it out: it looks for `core.actor.ActContext.wish` now and then."""
        with atomic_replace(self.folder / name) as file:
            file.write(value.encode())

    def is_over(self) -> bool:
        """Whether nothing is left to resume. One whose journal is damaged is not over: nobody knows what it left."""
        try:
            return self.state().is_over
        except ConfigError:
            return False

    def discard_unstarted(self) -> bool:
        """Remove the folder of a job that was never begun; False when it was."""
        if self.journal_path.exists() and read_journal(self.journal_path):
            return False
        shutil.rmtree(self.folder, ignore_errors=True)
        return True

    def is_running(self) -> bool:
        """Whether a live process holds the job's lock."""
        try:
            with self.locked():
                return False
        except JobRunning:
            return True

    @contextmanager
    def locked(self) -> Iterator[None]:
        """Hold the job's lock. Raises JobRunning when another process does."""
        from filelock import FileLock, Timeout

        lock = FileLock(self.folder / "lock", mode=0o600)
        try:
            lock.acquire(timeout=0)
        except Timeout:
            raise JobRunning(
                f"job {self.id} is being carried out by another process", hint=f"bdops jobs follow {quote(self.id)}"
            ) from None
        try:
            yield
        finally:
            lock.release()


class JobStore:
    """All jobs of this user, in a folder made at the first job."""

    def __init__(self, state_dir: Path) -> None:
        self.folder = state_dir / "jobs"

    def create(self, plan: Plan) -> Job:
        """Write a plan down as a new job. Raises OperationFailed when that fails."""
        words = re.sub(r"[^a-z0-9]+", "-", plan.command.lower()).strip("-")
        name = f"{datetime.now(UTC):%Y%m%d-%H%M%S}-{words}-{secrets.token_hex(3)}"
        folder = self.folder / name
        try:
            folder.mkdir(mode=0o700, parents=True)
            with atomic_replace(folder / "plan.json") as file:
                file.write(dump_plan(plan).encode())
        except OSError as e:
            raise OperationFailed(
                f"the job cannot be written down: {e.strerror}; nothing was done",
                where=str(folder),
                hint="make room, or set BDOPS_STATE_DIR to another folder",
                code="JOURNAL_UNWRITABLE",
            ) from None
        return Job(folder)

    def jobs(self) -> list[Job]:
        """The newest first."""
        if not self.folder.is_dir():
            return []
        return _newest_first(self.folder.iterdir())

    def unended(self) -> list[Job]:
        """Those whose last event is no end, the newest first. Every check asks this of all jobs that ever ran."""
        names = os.listdir(self.folder) if self.folder.is_dir() else []  # noqa: PTH208 (quicker)
        left = (name for name in names if last_kind(f"{self.folder}/{name}/{JOURNAL}") not in ("done", "aborted"))
        return _newest_first(self.folder / name for name in left)

    def undos(self, job: Job) -> list[Job]:
        """The jobs that were begun to take this one back. A damaged one tells nothing, and is left out."""
        found = []
        for other in self.jobs():
            with suppress(BdopsError):
                if "-undo-" in other.id and other.plan().options.get(UNDOES) == job.id:
                    found.append(other)
        return found

    def children(self, name: str) -> list[tuple[Job, Job]]:
        """The jobs of steps (a playbook's) with that id, or that in it, each with the job whose step it is."""
        found = [(child, job) for job in self.jobs() for child in job.children() if name in child.id]
        return [pair for pair in found if pair[0].id == name] or found

    def look_up(self, name: str | None, verb: str = "show") -> Job:
        """As `find`, for whoever only looks: the job of a step too."""
        children = self.children(name) if name and not any(name in j.id for j in self.jobs()) else []
        return children[0][0] if len(children) == 1 else self.find(name, verb)

    def find(self, name: str | None, verb: str = "show") -> Job:
        """A job by its id or an unambiguous part of it; without one, the only job that can be resumed.

        Among several with that part it is the one that is not over. Raises UsageError when none or several match;
        its hint has the command `bdops jobs VERB` for each of the newest.
        """
        jobs = self.jobs()
        if name:
            found = [j for j in jobs if j.id == name] or [j for j in jobs if name in j.id]
            if len(found) > 1:
                found = [j for j in found if not j.is_over()] or found
            if len(found) == 1:
                return found[0]
            if not found and (steps := self.children(name)):
                child, parent = steps[0]
                raise UsageError(
                    f"job {child.id} is a step of job {parent.id}, and goes on, or ends, with that one",
                    hint=f"bdops jobs show {quote(child.id)}, or the same with {parent.id}",
                    code="JOB_UNKNOWN",
                )
            if not found:
                raise UsageError(f"{name!r} names no job", hint="bdops jobs list", code="JOB_UNKNOWN")
            meant = [j for j in found if "-undo-" not in j.id] or found
            raise UsageError(f"{name!r} names {len(found)} jobs", hint=_choice(meant, verb), code="JOB_UNKNOWN")
        open_jobs = [j for j in jobs if not j.is_over()]
        if len(open_jobs) == 1:
            return open_jobs[0]
        if not open_jobs:
            raise UsageError("no job is paused or interrupted", hint="bdops jobs list", code="JOB_UNKNOWN")
        raise UsageError(f"{len(open_jobs)} jobs can be resumed", hint=_choice(open_jobs, verb), code="JOB_UNKNOWN")


def _newest_first(folders: Iterable[Path]) -> list[Job]:
    """Those with a plan. An id has only the second, and two quick jobs can share that."""
    found = []
    for folder in folders:
        with suppress(FileNotFoundError, NotADirectoryError):
            found.append((folder.name.split("-")[:2], (folder / "plan.json").stat().st_mtime_ns, folder))
    return [Job(folder) for *_, folder in sorted(found, reverse=True)]


def _choice(jobs: Sequence[Job], verb: str) -> str:
    """The command for each of the first jobs, a line each, with what tells them apart."""
    lines = ["name one, the newest first:"]
    for job in jobs[:OFFERED]:
        try:
            plan, status = job.plan(), job.state().status
            told = f"{plan.cluster}, {status}: {format_list((step.name for step in plan.steps), 2)}"
        except BdopsError:
            told = "damaged"
        lines.append(f"`bdops jobs {quote(verb)} {quote(job.id)}` ({told})")
    return "\n".join([*lines, *(["`bdops jobs list` has the older ones"] if jobs[OFFERED:] else [])])
