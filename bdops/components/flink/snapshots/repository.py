"""The savepoints of one cluster, and the actions that create, restore, test and delete them."""

from __future__ import annotations

import time
from collections.abc import Iterable, Mapping, Sequence
from contextlib import suppress
from dataclasses import dataclass, replace
from datetime import UTC, datetime
from functools import partial
from pathlib import Path

from bdops.components.flink.client.cluster import POLL_S, ApplicationEnded, FlinkCluster
from bdops.components.flink.snapshots import restore
from bdops.components.flink.snapshots.arguments import START, STOP, TRY_JAR, Launch, Saving, Starting
from bdops.components.flink.snapshots.catalog import (
    BESIDE,
    FINAL,
    JOB,
    JOB_ID,
    PARALLELISM,
    PATH,
    STARTED_AS,
    STARTED_AT,
    of_job,
)
from bdops.components.flink.snapshots.create import Request, dispose
from bdops.components.flink.snapshots.presence import require_present
from bdops.components.flink.snapshots.selection import own_path, run_ids, why_needed
from bdops.components.flink.state import Job
from bdops.core.model import Deployment
from bdops.core.plan import Step, Target
from bdops.core.shell import command
from bdops.core.step_arguments import step_arguments
from bdops.core.units import format_list
from bdops.errors import BdopsError, OperationFailed, StepBlocked
from bdops.plugin.driver import Action, ActionContext
from bdops.snapshots.arguments import DeleteArgs
from bdops.snapshots.confirmation import confirm_deletion
from bdops.snapshots.directory import SnapshotDirectory
from bdops.snapshots.locations import default_directory
from bdops.snapshots.loss_detection import Measurement, Measurements
from bdops.snapshots.record import (
    CLEAN_UP,
    COMPARE,
    CREATE,
    DELETE,
    RESTORE_TEST,
    Reliance,
    SnapshotRecord,
    content_of,
    snapshot_action,
)
from bdops.snapshots.restore_tests import recording_failures

SIZE_S = 4.0
REMEMBERED_S = 600.0
"""A job that is unknown this soon after its submission has not started. Later, it may have run and been forgotten."""


@dataclass(frozen=True, slots=True)
class SavepointRepository:
    """`files` is the list of savepoints. The savepoints themselves stay where Flink wrote them."""

    files: SnapshotDirectory
    cluster: FlinkCluster
    neighbours: Sequence[Deployment] = ()

    @classmethod
    def of(
        cls, folder: str | None, cluster: FlinkCluster, neighbours: Sequence[Deployment] = ()
    ) -> SavepointRepository:
        name, given = cluster.deployment.cluster, folder or cluster.settings.snapshot_dir
        where = Path(given).expanduser().absolute() if given else default_directory(name, "flink")
        return cls(SnapshotDirectory(where, "flink", name), cluster, neighbours)

    @property
    def destination(self) -> str:
        return str(self.files.folder)

    def records(self) -> tuple[SnapshotRecord, ...]:
        """Return the records, each with why it is needed. All are needed if Flink cannot be queried."""
        records = self.files.records()
        jobs: list[Job] | None = None
        with suppress(BdopsError):
            # Read all jobs, since one may have started from another job's savepoint.
            jobs = self._with_checkpoints(job for job in self.cluster.jobs() if not job.ended) if records else []
        return tuple(replace(record, needed=why_needed(record, records, jobs)) for record in records)

    def ended_runs(self, name: str) -> list[Job]:
        """Return the ended jobs with this name, including their checkpoints."""
        return self._with_checkpoints(job for job in self.cluster.jobs() if job.name == name and job.ended)

    def _with_checkpoints(self, jobs: Iterable[Job]) -> list[Job]:
        return [replace(job, checkpoints=self.cluster.at(job.jobmanager).checkpoints(job.id)) for job in jobs]

    def gone(self, records: Sequence[SnapshotRecord]) -> Mapping[str, bool]:
        existing = {*self.cluster.settings.jobs, *(job.name for job in self.cluster.jobs() if not job.ended)}
        return dict.fromkeys(content_of(records) - existing, True)

    def census(self, records: Sequence[SnapshotRecord]) -> Mapping[str, Measurements]:
        def size_of(record: SnapshotRecord) -> Measurement:
            job = record.state.get(JOB)
            return Measurement(f"the state of {job}", "bytes", record.size_bytes, part=True, rough=True, thing=job)

        return {record.id: Measurements((size_of(record),)) for record in records}

    def confirm(self, record: SnapshotRecord) -> None:
        require_present(record.state[PATH], self.cluster.deployment, self.neighbours)

    def restore_tests(self, reliances: Sequence[Reliance], at: datetime) -> Sequence[Target]:
        return ()

    def mark(self, id: str, mark: Mapping[str, str]) -> None:
        self.files.mark(id, mark)

    def deletion_order_constraint(self) -> str | None:
        return None

    def action(self, step: Step, name: str) -> Action:
        """Except for creation and deletion, each action checks for itself what is already done."""
        actions = {
            CREATE: self.files.creation(partial(self._save, stop=False)),
            DELETE: self.files.deletion(self._delete),
            TRY_JAR: snapshot_action(self._try_jar, abandon=self._remove_tried_jar),
            STOP: snapshot_action(partial(self._save, stop=True), abandon=self._after_stop),
            START: snapshot_action(self._start, abandon=self._after_start),
            RESTORE_TEST: recording_failures(Action(self._start_drill), self.mark, self._remove_drill),
            COMPARE: recording_failures(Action(self._compare), self.mark, self._remove_drill),
            CLEAN_UP: snapshot_action(self._end_drill, abandon=self._drop_drill),
        }
        return actions.get(name) or self.files.action(name)

    def _save(self, step: Step, context: ActionContext, *, stop: bool) -> None:
        saving = step_arguments(step, Saving)
        if self.files.created(saving.id).done:
            return

        def make(pending: SnapshotRecord) -> SnapshotRecord:
            began = time.monotonic()
            path = Request(self.cluster.at(saving.application), saving, stop=stop).wait(context)
            context.say(f"{saving.job} {'has stopped with' if stop else 'has written'} {path}")
            state = {**pending.state, PATH: path, FINAL: stop and saving.last}
            state |= {BESIDE: list(saving.beside)} if stop and saving.beside else {}
            took_s = round(time.monotonic() - began, 1)
            size = None if stop else self._size_of(saving, path)  # A stopped job must not wait for that.
            return replace(
                pending, status="complete", what=(saving.job,), duration_s=took_s, size_bytes=size, state=state
            )

        state = {JOB: saving.job, JOB_ID: saving.job_id, PARALLELISM: saving.parallelism}
        self.files.create(saving, make, state=state)

    def _size_of(self, saving: Saving, path: str) -> int | None:
        """Return the size of a new savepoint. Flink caches its statistics, so they may show it only seconds later."""
        deadline = time.monotonic() + SIZE_S
        with suppress(BdopsError):
            while time.monotonic() < deadline:
                saved = self.cluster.at(saving.application).checkpoints(saving.job_id).savepoint
                if saved and restore.same_place(saved.path, path):
                    return saved.size_bytes
                time.sleep(POLL_S)
        return None

    def _after_stop(self, step: Step) -> str:
        """A requested stop cannot be undone."""
        saving = step_arguments(step, Saving)
        if self._live(saving.application, saving.job_id):
            return f"{saving.job} is still running, but may yet stop. Check it with `bdops flink jobs`"
        return _not_running(saving.job)

    def _live(self, application: str | None, id: str) -> Job | None:
        with suppress(ApplicationEnded):
            job = self.cluster.at(application).job(id)
            return job if job and not job.ended else None
        return None

    def _of(self, launch: Launch) -> FlinkCluster:
        return self.cluster.at(launch.application)

    def _delete(self, step: Step, context: ActionContext) -> None:
        planned = step_arguments(step, DeleteArgs)
        record = confirm_deletion(self, planned, context, free="abort this job, and prune again")
        if record and (path := own_path(record, self.files.records())):
            # On YARN, prefer the job's own application, whose user may delete the savepoint.
            near = (j.jobmanager for j in self.cluster.jobs() if j.name == record.state.get(JOB))
            dispose(self.cluster.at(next(near, None)), path, context)
        self.files.remove(planned.id)

    def _try_jar(self, step: Step, context: ActionContext) -> None:
        saving = step_arguments(step, Saving)
        assert saving.then is not None
        restore.try_jar(self._of(saving.then), saving.then, saving.job_id, context)

    def _remove_tried_jar(self, step: Step) -> None:
        if launch := step_arguments(step, Saving).then:
            restore.remove_jars(self._of(launch), launch)

    def _path(self, starting: Starting) -> str | None:
        """Prefer the plan's path, which may be a copy of a listed savepoint."""
        return starting.path or (self.files.existing(starting.id).state[PATH] if starting.id else None)

    def _start(self, step: Step, context: ActionContext) -> None:
        starting = step_arguments(step, Starting)
        launch, path = starting.launch, self._path(starting)
        cluster = self._of(launch)
        try:
            restore.submit(cluster, launch, path, context, before=partial(self._note_start, starting))
            restore.await_restored(cluster, launch, path, context)
            restore.await_checkpoint(cluster, launch, context)
        except restore.NotStarted as e:
            self._forget_start(starting)
            again = f"`{command('bdops flink job start', launch.job, '--jar', 'JAR')}`, with the old or a fixed jar"
            e.hint = f"No state is lost. Run `bdops jobs abort`, then {again}" + (f". {e.hint}" if e.hint else "")
            e.hint += self._failover_warning(launch)
            raise
        context.say(f"{launch.job} runs as {launch.job_id}" + (f", from {path}" if path else ", without state"))

    def _failover_warning(self, launch: Launch) -> str:
        """Return the warning that follows a failed start. See the check FLINK_FAILOVER."""
        harm = ". Also run `bdops flink check`, because on Flink 2.3 such a job can block a failover"
        return harm if self._of(launch).version >= (2, 3) else ""

    def _note_start(self, starting: Starting) -> None:
        """Raises OperationFailed if the job has run since planning, or may have run and been forgotten."""
        launch, now = starting.launch, datetime.now(UTC)
        records = self.files.records()
        runs = run_ids(records, self.cluster.jobs(), launch.job, own=launch.job_id)
        if since := [id for id in runs if id not in starting.known]:
            raise StepBlocked(
                f"{launch.job} has run as {format_list(since, 3)} since the plan was made, and may have newer state",
                where=launch.job,
                hint=f"Run `bdops jobs abort`, then `{command('bdops flink job start', launch.job)}`",
                code="FLINK_JOB_REPLACED",
            )
        # The job resumes from other state, so earlier final savepoints are no longer its newest state.
        for other in of_job(records, launch.job):
            if other.id != starting.id and other.state.get(FINAL) and not other.state.get(STARTED_AS):
                self.files.write(replace(other, state={**other.state, FINAL: False}))
        if starting.id is None:
            return
        record = self.files.existing(starting.id)
        state = record.state
        if state.get(STARTED_AS) == launch.job_id:
            if (now - datetime.fromisoformat(state[STARTED_AT])).total_seconds() < REMEMBERED_S:
                return
            raise StepBlocked(
                f"{launch.job} was submitted at {state[STARTED_AT]}, but Flink does not know it. It may have run",
                where=launch.job_id,
                hint="Search the JobManager's log for that ID. Then run `bdops jobs abort` and `bdops flink job "
                "start`.",
                code="FLINK_JOB_FORGOTTEN",
            )
        noted = {STARTED_AS: launch.job_id, STARTED_AT: now.isoformat(timespec="seconds")}
        self.files.write(replace(record, state={**state, **noted}))

    def _forget_start(self, starting: Starting) -> None:
        """Make the savepoint the newest state again, if it was that before."""
        record = self.files.find(starting.id) if starting.id and not starting.older else None
        if record and record.state.get(STARTED_AS) == starting.launch.job_id:
            state = {key: value for key, value in record.state.items() if key not in (STARTED_AS, STARTED_AT)}
            self.files.write(replace(record, state=state))

    def _after_start(self, step: Step) -> str:
        launch = step_arguments(step, Starting).launch
        restore.remove_jars(self._of(launch), launch)
        if job := self._live(launch.application, launch.job_id):
            return f"{launch.job} is {job.state} as {job.id}, and is left unchanged"
        return _not_running(launch.job)

    def _start_drill(self, step: Step, context: ActionContext) -> None:
        starting = step_arguments(step, Starting)
        restore.submit(self._of(starting.launch), starting.launch, self._path(starting), context, before=lambda: None)

    def _compare(self, step: Step, context: ActionContext) -> None:
        starting = step_arguments(step, Starting)
        try:
            restore.await_restored(self._of(starting.launch), starting.launch, self._path(starting), context)
        except OperationFailed as e:
            e.message, e.hint = (
                f"the restore test of {starting.id} failed: {e.message}",
                self._failover_warning(starting.launch).lstrip(". "),
            )
            raise

    def _remove_drill(self, step: Step, context: ActionContext) -> None:
        self._drop_drill(step)
        self._end_drill(step, context)

    def _end_drill(self, step: Step, context: ActionContext) -> None:
        launch = step_arguments(step, Starting).launch
        cluster = self._of(launch)
        cluster.until(
            context, "the end of the restore test's job", lambda: restore.cancel(cluster, launch.job_id) or None
        )

    def _drop_drill(self, step: Step) -> None:
        launch = step_arguments(step, Starting).launch
        restore.remove_jars(self._of(launch), launch)
        restore.cancel(self._of(launch), launch.job_id)


def _not_running(job: str) -> str:
    return f"{job} is not running. `{command('bdops flink job start', job)}` resumes it from its newest state"
