"""Stores jobs in the user's state directory, each as a directory with its plan and journal.

Only the process that holds a job's lock may write to it. The lock is released when that process ends.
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
    """Another process is running the job."""

    exit_code = ExitCode.LEASE_HELD
    default_code = "JOB_RUNNING"


UNDOES = "undoes"
"""The key in a plan's options for the ID of the job that it undoes."""
MAX_SUGGESTIONS = 5
_LIST_HINT = "List the jobs with `bdops jobs list`."
JOURNAL = "journal.jsonl"


@dataclass(frozen=True, slots=True)
class Job:
    """A job's directory. Its name is the job ID: the creation time, the command and a random suffix."""

    folder: Path

    @property
    def id(self) -> str:
        return self.folder.name

    @property
    def journal_path(self) -> Path:
        return self.folder / JOURNAL

    def plan(self) -> Plan:
        """Load the plan. Raises ConfigError if the file is missing or invalid."""
        path = self.folder / "plan.json"
        try:
            return load_plan(path.read_text())
        except (OSError, ValueError) as e:
            raise ConfigError(f"the job's plan cannot be read: {e}", where=str(path), code="PLAN_INVALID") from None

    def state(self) -> JobState:
        """Replay the journal."""
        return replay(read_journal(self.journal_path))

    def children(self) -> list[Job]:
        """Return the child jobs of a playbook, newest first."""
        return JobStore(self.folder).jobs()

    def send_request(self, name: str, value: str) -> None:
        """Send a value to the running job, which polls it with `ActionContext.get_request`."""
        with atomic_replace(self.folder / name) as file:
            file.write(value.encode())

    def is_over(self) -> bool:
        """Return whether nothing is left to resume.

        A job with a damaged journal may have left changes, so it is not over.
        """
        try:
            return self.state().is_over
        except ConfigError:
            return False

    def discard_unstarted(self) -> bool:
        """Delete the job if it never started, and return whether it was deleted."""
        if self.journal_path.exists() and read_journal(self.journal_path):
            return False
        shutil.rmtree(self.folder, ignore_errors=True)
        return True

    def is_running(self) -> bool:
        """Return whether a live process holds the job's lock."""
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
                f"job {self.id} is being run by another process",
                hint=f"Follow it with `bdops jobs follow {quote(self.id)}`.",
            ) from None
        try:
            yield
        finally:
            lock.release()


class JobStore:
    """All jobs of this user. The directory is created with the first job."""

    def __init__(self, state_dir: Path) -> None:
        self.folder = state_dir / "jobs"

    def create(self, plan: Plan) -> Job:
        """Store a plan as a new job. Raises OperationFailed."""
        words = re.sub(r"[^a-z0-9]+", "-", plan.command.lower()).strip("-")
        name = f"{datetime.now(UTC):%Y%m%d-%H%M%S}-{words}-{secrets.token_hex(3)}"
        folder = self.folder / name
        try:
            folder.mkdir(mode=0o700, parents=True)
            with atomic_replace(folder / "plan.json") as file:
                file.write(dump_plan(plan).encode())
        except OSError as e:
            raise OperationFailed(
                f"the job cannot be stored: {e.strerror}. Nothing was done",
                where=str(folder),
                hint="Free disk space, or set BDOPS_STATE_DIR to another directory.",
                code="JOURNAL_UNWRITABLE",
            ) from None
        return Job(folder)

    def jobs(self) -> list[Job]:
        """Return all jobs, newest first."""
        if not self.folder.is_dir():
            return []
        return _newest_first(self.folder.iterdir())

    def unended(self) -> list[Job]:
        """Return the jobs that are neither done nor aborted, newest first. Every check calls this, so it is fast."""
        names = os.listdir(self.folder) if self.folder.is_dir() else []  # noqa: PTH208 (quicker)
        left = (name for name in names if last_kind(f"{self.folder}/{name}/{JOURNAL}") not in ("done", "aborted"))
        return _newest_first(self.folder / name for name in left)

    def undos(self, job: Job) -> list[Job]:
        """Return the readable jobs that were started to undo this one."""
        jobs = []
        for other in self.jobs():
            with suppress(BdopsError):
                if "-undo-" in other.id and other.plan().options.get(UNDOES) == job.id:
                    jobs.append(other)
        return jobs

    def children(self, name: str) -> list[tuple[Job, Job]]:
        """Return the child jobs whose ID equals or contains `name`, each with its parent."""
        jobs = [(child, job) for job in self.jobs() for child in job.children() if name in child.id]
        return [pair for pair in jobs if pair[0].id == name] or jobs

    def look_up(self, name: str | None, verb: str = "show") -> Job:
        """Find a job like `find`, but include child jobs. This is for read-only commands."""
        children = self.children(name) if name and not any(name in j.id for j in self.jobs()) else []
        return children[0][0] if len(children) == 1 else self.find(name, verb)

    def find(self, name: str | None, verb: str = "show") -> Job:
        """Return the job whose ID equals or contains `name`, or without a name the only resumable job.

        Unfinished jobs take precedence. Raises UsageError unless exactly one matches, with `bdops jobs VERB` as a hint.
        """
        if name:
            return self._find_by_name(name, verb)
        open_jobs = [job for job in self.jobs() if not job.is_over()]
        if len(open_jobs) == 1:
            return open_jobs[0]
        if not open_jobs:
            raise UsageError("no job is paused or interrupted", hint=_LIST_HINT, code="JOB_UNKNOWN")
        raise UsageError(f"{len(open_jobs)} jobs can be resumed", hint=_choice(open_jobs, verb), code="JOB_UNKNOWN")

    def _find_by_name(self, name: str, verb: str) -> Job:
        jobs = self.jobs()
        matches = [job for job in jobs if job.id == name] or [job for job in jobs if name in job.id]
        if len(matches) > 1:
            matches = [job for job in matches if not job.is_over()] or matches
        if len(matches) == 1:
            return matches[0]
        if matches:
            likely = [job for job in matches if "-undo-" not in job.id] or matches
            raise UsageError(f"{name!r} matches {len(matches)} jobs", hint=_choice(likely, verb), code="JOB_UNKNOWN")
        if children := self.children(name):
            child, parent = children[0]
            raise UsageError(
                f"job {child.id} is a step of job {parent.id}, and is resumed or aborted with it",
                hint=f"Run `bdops jobs {quote(verb)} {quote(parent.id)}`.",
                code="JOB_UNKNOWN",
            )
        raise UsageError(f"{name!r} matches no job", hint=_LIST_HINT, code="JOB_UNKNOWN")


def _newest_first(folders: Iterable[Path]) -> list[Job]:
    """Return the jobs that have a plan, newest first. The plan's mtime orders jobs created in the same second."""
    jobs = []
    for folder in folders:
        with suppress(FileNotFoundError, NotADirectoryError):
            jobs.append((folder.name.split("-")[:2], (folder / "plan.json").stat().st_mtime_ns, folder))
    return [Job(folder) for *_, folder in sorted(jobs, reverse=True)]


def _choice(jobs: Sequence[Job], verb: str) -> str:
    """Return a hint with one command line for each of the first jobs."""
    lines = ["Choose one (newest first):"]
    for job in jobs[:MAX_SUGGESTIONS]:
        try:
            plan, status = job.plan(), job.state().status
            description = f"{plan.cluster}, {status}: {format_list((step.name for step in plan.steps), 2)}"
        except BdopsError:
            description = "damaged"
        lines.append(f"`bdops jobs {quote(verb)} {quote(job.id)}` ({description})")
    return "\n".join([*lines, *(["`bdops jobs list` shows the older jobs"] if jobs[MAX_SUGGESTIONS:] else [])])
