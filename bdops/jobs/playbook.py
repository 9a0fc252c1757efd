"""Runs the steps of a playbook. Each operation becomes a child job under the playbook's lease.

A child job is stored in `JOB/jobs/CHILD` and journaled before it starts, so a resume skips it if it is done and
continues it otherwise. Each step's redacted result is stored in `JOB/results/STEP.json` for later steps.
"""

from __future__ import annotations

import json
from collections.abc import Callable, Mapping
from contextlib import AbstractContextManager
from dataclasses import dataclass
from functools import partial
from pathlib import Path
from typing import Any, Protocol

from bdops.core.loss import Effect, NoLoss, describe_loss
from bdops.core.plan import Plan, Step
from bdops.core.playbook_step import PlaybookArguments, Wait
from bdops.core.redaction import redact_data
from bdops.core.step_arguments import step_arguments
from bdops.core.units import format_duration, plural
from bdops.errors import BdopsError, OperationFailed
from bdops.jobs.control import Deadline
from bdops.jobs.executor import HALTING_CODES
from bdops.jobs.launch import Listener, Site, abort_child_job, expiring_tickets, run_child_job
from bdops.jobs.losses import limit_to_preview
from bdops.jobs.planning import Planned
from bdops.jobs.run import Run
from bdops.jobs.store import Job, JobStore
from bdops.plugin.driver import Action, ActionContext, ActionTable, RestartRules, StatelessDriver
from bdops.storage.atomic import atomic_replace

ACTION_TIMEOUT_S = 30 * 86400.0
SIGNAL_SLICE_S = 0.3
"""How often a wait between two checks looks for a pause request."""
MAX_RESULT_BYTES = 8 << 20
"""The size limit of a step's result. Beyond it, large values are dropped and listed under `left_out`."""

EFFECTS: Mapping[str, Effect] = {
    "operation": NoLoss("The operation runs as a job of its own, which measures its losses."),
    "archive": NoLoss("The archive is a new file, named after the job."),
    **dict.fromkeys(("wait-for", "approve", "say", "skip"), NoLoss("The step changes nothing.")),
}


@dataclass(frozen=True, slots=True, kw_only=True)
class OperationResult:
    """The result of a read-only operation: its exit code and its data as JSON values."""

    exit_code: int
    data: Mapping[str, Any]
    summary: str = ""


class Operations(Protocol):
    """The bdops commands as the playbook driver uses them. `bdops.commands.playbook` implements this."""

    def ready(self, args: PlaybookArguments, results: Mapping[str, Any]) -> PlaybookArguments | None:
        """Render a step's templates. Return None if its condition is false. Raises ConfigError."""
        ...

    def call(
        self, args: PlaybookArguments, reason: str | None, take: Callable[[Planned, Site], None]
    ) -> OperationResult:
        """Call an operation. One that makes changes passes its plan and its open site to `take`."""
        ...

    def site(self, plan: Plan) -> AbstractContextManager[Site]:
        """Open the site that a plan runs on."""
        ...

    def listener(self, plan: Plan, waiting: Callable[[str], None]) -> Listener:
        """Return the progress callbacks for a child job."""
        ...

    def check(self, wait: Wait) -> tuple[str | None, Mapping[str, Any]]:
        """Run a wait's checks once. Return the unmet condition (None if it is met) and the check results."""
        ...

    def approve(self, question: str, stop_requested: Callable[[], bool]) -> str:
        """Return who approved. Raises BdopsError (NOT_APPROVED) on a refusal, on a signal, or without a terminal."""
        ...

    def archive(self, path: str, name: str, results: Mapping[str, Any]) -> str:
        """Write all results to one file in the directory `path`, and return a summary. Raises BdopsError."""
        ...


class PlaybookDriver(StatelessDriver):
    """Runs the steps of one playbook."""

    component = "playbook"
    rules = RestartRules(act_timeout_s=ACTION_TIMEOUT_S, stable_reads=1)

    def __init__(self, cluster: str, operations: Operations) -> None:
        super().__init__(cluster)
        self.operations = operations
        self._run: Run | None = None

    def joined(self, run: Run) -> None:
        self._run = run

    def actions(self, step: Step) -> ActionTable:
        """Return actions without a progress probe. `perform` itself detects what an earlier run has done."""
        return {name: partial(Action, partial(self._run_step, name), abandon=self._close_job) for name in EFFECTS}

    def effects(self) -> Mapping[str, Effect]:
        return EFFECTS

    def _run_step(self, action: str, step: Step, context: ActionContext) -> None:
        """Run or resume a step. Raises BdopsError on failure."""
        try:
            self._perform(step, action, context)
        except BdopsError as e:
            if e.code not in HALTING_CODES:
                # The failure handlers read this result.
                self._store_result(step, {"failed": True, "error": e.message, "code": e.code})
            raise

    def _perform(self, step: Step, action: str, context: ActionContext) -> None:
        planned = step_arguments(step, PlaybookArguments)
        args = self.operations.ready(planned, self.results())
        if args is None or action == "skip":
            if args is None:
                context.say(f"skipped: not ({planned.when})")
            self._store_result(step, {"skipped": True, "failed": False})
        elif action == "operation":
            self._operation(step, args, context)
        elif action == "wait-for":
            assert args.wait is not None
            self._wait_for(step, args.wait, context)
        elif action == "approve":
            who = self.operations.approve(args.approve or "", lambda: self._joined.control.signals_seen > 0)
            context.say(f"approved by {who}")
            self._store_result(step, {"approved_by": who, "failed": False})
        elif action == "say":
            context.say(args.say or "")
            self._store_result(step, {"failed": False})
        else:
            context.say(
                self.operations.archive(args.archive or "", self._joined.job_id, self.results(registered=False))
            )
            self._store_result(step, {"failed": False})

    def _close_job(self, step: Step) -> str | None:
        """Abort the step's child job if it is unfinished."""
        child = self._child(step)
        if child is None or child.is_over() or child.discard_unstarted():
            return None
        plan = child.plan()
        with self.operations.site(plan) as site:
            outcome = abort_child_job(child, site, self.operations.listener(plan, lambda text: None), self._joined)
        if outcome.error:
            raise outcome.error
        return f"its job {child.id} is closed"

    def results(self, *, registered: bool = True) -> dict[str, Any]:
        """Return the step results by `register` name, or all of them by step name.

        The registered results of a loop are keyed by item.
        """
        results: dict[str, Any] = {}
        for step in self._joined.plan.steps:
            path = self._result_path(step)
            if not path.exists():
                continue
            args = step_arguments(step, PlaybookArguments)
            name = args.register if registered else f"{step.id}-{step.name}"
            if not name:
                continue
            value = json.loads(path.read_text())
            if registered and args.key is not None:
                results.setdefault(name, {})[args.key] = value
            else:
                results[name] = value
        return results

    @property
    def _joined(self) -> Run:
        assert self._run is not None
        return self._run

    def _operation(self, step: Step, args: PlaybookArguments, context: ActionContext) -> None:
        child = self._child(step)
        if child and not child.is_over() and not child.discard_unstarted():
            plan = child.plan()
            with self.operations.site(plan) as site:
                self._run_child(child, site, context)
            self._store_result(step, self._job_result(child))
            return
        if child and child.state().status == "done" and not self._has_left_out(step, child):
            context.say(f"its job {child.id} is already done")
            self._store_result(step, self._job_result(child))
            return
        created: list[Job] = []

        def take(planned: Planned, site: Site) -> None:
            if planned.plan.steps:
                for entry in planned.plan.losses:
                    context.say(f"{entry.loss.object}: {describe_loss(entry.loss)}")
                previewed = (entry.loss for entry in self._joined.plan.losses if entry.step == step.id)
                late = step_arguments(step, PlaybookArguments).late
                created.append(self._store.create(planned.plan if late else limit_to_preview(planned.plan, previewed)))
                self._joined.note("child", step=step.id, job=created[-1].id, command=planned.plan.command)
                self._run_child(created[-1], site, context)

        try:
            outcome = self.operations.call(args, self._joined.plan.reason, take)
        except BdopsError as e:
            if not args.go_on:
                raise
            context.say(f"failed, and the playbook continues: {e.message}")
            self._store_result(step, {"failed": True, "exit_code": int(e.exit_code), "error": e.message})
            return
        failed = outcome.exit_code not in args.exit_codes
        result = {"failed": failed, "exit_code": outcome.exit_code, "summary": outcome.summary, **outcome.data}
        self._store_result(step, {**result, **self._job_result(created[-1]), "failed": failed} if created else result)
        if failed and not args.go_on:
            raise OperationFailed(
                f"`{args.do}` exited with {outcome.exit_code}: {outcome.summary or 'no output'}",
                where=args.where,
                code="STEP_FAILED",
            )
        if outcome.summary:
            context.say(outcome.summary)

    def _run_child(self, child: Job, site: Site, context: ActionContext) -> None:
        parent = self._joined
        for text in expiring_tickets(site, child.plan(), child.state(), self._store):
            context.say(text)
        listener = self.operations.listener(child.plan(), context.waiting)
        outcome = run_child_job(child, site, listener, parent)
        if error := outcome.error:
            if error.hint:
                # The operator resumes the playbook, not its child job.
                error.hint = error.hint.replace(child.id, parent.job_id)
            raise error

    def _wait_for(self, step: Step, wait: Wait, context: ActionContext) -> None:
        deadline = Deadline(wait.timeout_s)
        while True:
            try:
                missing, result = self.operations.check(wait)
            except BdopsError as e:
                missing, result = e.message, {}
            if missing is None:
                self._store_result(step, {"failed": False, **result})
                return
            if deadline.is_over:
                raise OperationFailed(
                    f"timed out after {format_duration(wait.timeout_s)}: {missing}",
                    where=step_arguments(step, PlaybookArguments).where,
                    hint="See the details with `bdops check`.",
                    code="WAITED_IN_VAIN",
                )
            if self._joined.control.signals_seen:
                raise BdopsError(f"paused on request while waiting: {missing}", code="PAUSED_ON_REQUEST")
            context.waiting(f"the checks: {missing}")
            pause = Deadline(min(wait.interval_s, deadline.left_s))
            while not (pause.is_over or self._joined.control.signals_seen):
                context.wait(min(SIGNAL_SLICE_S, pause.left_s))

    @property
    def _folder(self) -> Path:
        return self._joined.journal.path.parent

    @property
    def _store(self) -> JobStore:
        return JobStore(self._folder)

    def _child(self, step: Step) -> Job | None:
        id = self._joined.state.step(step.id).child
        return Job(self._store.folder / id) if id else None

    def _has_left_out(self, step: Step, child: Job) -> bool:
        """Return whether the step failed although its job is done. Only independent steps are then replanned."""
        try:
            code = json.loads(self._result_path(step).read_text()).get("code")
        except (OSError, ValueError):
            return False
        return code == "STEP_FAILED" and all(step.group for step in child.plan().steps)

    def _job_result(self, job: Job) -> dict[str, Any]:
        state, steps = job.state(), job.plan().steps
        done = [s.name for s in steps if state.step(s.id).done]
        summary = f"{plural(len(done), 'step')} done"
        return {"failed": False, "job": job.id, "status": state.status, "done": done, "summary": summary}

    def _result_path(self, step: Step) -> Path:
        return self._folder / "results" / f"{step.id}.json"

    def _store_result(self, step: Step, value: Mapping[str, Any]) -> None:
        """Store a step's result atomically. Raises OperationFailed (JOURNAL_UNWRITABLE)."""
        value = redact_data(value)
        text = json.dumps(value, ensure_ascii=False)
        if len(text.encode()) > MAX_RESULT_BYTES:
            kept = {k: v for k, v in value.items() if isinstance(v, bool | int | float) or len(json.dumps(v)) < 4096}
            text = json.dumps({**kept, "left_out": sorted(value.keys() - kept.keys())}, ensure_ascii=False)
        path = self._result_path(step)
        try:
            path.parent.mkdir(mode=0o700, exist_ok=True)
            with atomic_replace(path) as file:
                file.write(text.encode())
        except OSError as e:
            raise OperationFailed(
                f"the step's result cannot be written: {e.strerror}",
                where=str(path),
                hint="Free disk space, then run `bdops jobs resume`.",
                code="JOURNAL_UNWRITABLE",
            ) from None
