"""A playbook's side of a job: its steps are operations, each with a plan of its own, and a job within this one's lease.

The job of a step is a folder in the playbook's own (`JOB/jobs/CHILD`), written and noted in the journal (`child`)
before it begins. So a resume finds it: done, it is not done again; half done, it is resumed from its own journal.
What an operation found is kept beside it (`JOB/results/STEP.json`, redacted), for later steps and for a resume.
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
from bdops.jobs.executor import STOPPED
from bdops.jobs.launch import Listener, Site, abort_within, expiring_tickets, run_within
from bdops.jobs.losses import limit_to_preview
from bdops.jobs.planning import Planned
from bdops.jobs.run import Run
from bdops.jobs.store import Job, JobStore
from bdops.plugin.driver import Action, ActionContext, ActionTable, RestartRules, StatelessDriver
from bdops.storage.atomic import atomic_replace

ACT_TIMEOUT_S = 30 * 86400.0
SIGNAL_SLICE_S = 0.3
"""How soon a wait between two checks sees that it is to pause."""
MAX_RESULT_BYTES = 8 << 20
"""Of one operation; what is more is told, and left out."""

EFFECTS: Mapping[str, Effect] = {
    "operation": NoLoss("The operation runs as a job of its own, which measures its losses."),
    "archive": NoLoss("The archive is a new file, named after the job."),
    **dict.fromkeys(("wait-for", "approve", "say", "skip"), NoLoss("The step changes nothing.")),
}


@dataclass(frozen=True, slots=True, kw_only=True)
class Found:
    """What an operation that reads has found: JSON values, and the exit code that it would have ended with."""

    exit_code: int
    data: Mapping[str, Any]
    summary: str = ""


class Operations(Protocol):
    """What the commands of bdops do, as the playbook's job needs it; in `bdops.cli`, whose functions they are."""

    def ready(self, args: PlaybookArguments, results: Mapping[str, Any]) -> PlaybookArguments | None:
        """A step's arguments with its templates filled in; None: its condition does not hold. Raises ConfigError."""
        ...

    def call(self, args: PlaybookArguments, reason: str | None, take: Callable[[Planned, Site], None]) -> Found:
        """Call an operation. The plan of one that changes something is given to `take`, with the site open."""
        ...

    def site(self, plan: Plan) -> AbstractContextManager[Site]:
        """Open what a plan needs to be carried out."""
        ...

    def listener(self, plan: Plan, waiting: Callable[[str], None]) -> Listener:
        """Who is told how the job of a step goes."""
        ...

    def check(self, wait: Wait) -> tuple[str | None, Mapping[str, Any]]:
        """Ask the checks of a wait once: what is still worse than it allows (None: nothing), and what they say."""
        ...

    def approve(self, question: str, told_to_stop: Callable[[], bool]) -> str:
        """Who has said yes. Raises BdopsError (NOT_APPROVED) for a no, a stop, and when nobody is there to ask."""
        ...

    def archive(self, path: str, name: str, results: Mapping[str, Any]) -> str:
        """Write all results to one file of this name in a folder; a line about it. Raises BdopsError."""
        ...


class PlaybookDriver(StatelessDriver):
    """Carries out the steps of one playbook."""

    component = "playbook"
    rules = RestartRules(act_timeout_s=ACT_TIMEOUT_S, stable_reads=1)

    def __init__(self, cluster: str, operations: Operations) -> None:
        super().__init__(cluster)
        self.operations = operations
        self._run: Run | None = None

    def joined(self, run: Run) -> None:
        self._run = run

    # -- the steps -----------------------------------------------------------------------------------------

    def actions(self, step: Step) -> ActionTable:
        """Only a step's own end tells: `perform` finds out what a former run has done of it."""
        return {name: partial(Action, partial(self._carry_out_step, name), abandon=self._close_job) for name in EFFECTS}

    def effects(self) -> Mapping[str, Effect]:
        return EFFECTS

    def _carry_out_step(self, act: str, step: Step, context: ActionContext) -> None:
        """Carry out a step, or what is left of it. Raises BdopsError when it fails, LeaveNow when told to leave."""
        try:
            self._perform(step, act, context)
        except BdopsError as e:
            if e.code not in STOPPED:
                # For the steps that come after a failure.
                self._keep(step, {"failed": True, "error": e.message, "code": e.code})
            raise

    def _perform(self, step: Step, act: str, context: ActionContext) -> None:
        told = step_arguments(step, PlaybookArguments)
        args = self.operations.ready(told, self.results())
        if args is None or act == "skip":
            if args is None:
                context.say(f"skipped: not ({told.when})")
            self._keep(step, {"skipped": True, "failed": False})
        elif act == "operation":
            self._operation(step, args, context)
        elif act == "wait-for":
            assert args.wait is not None
            self._wait_for(step, args.wait, context)
        elif act == "approve":
            who = self.operations.approve(args.approve or "", lambda: self._joined.control.signals_seen > 0)
            context.say(f"approved by {who}")
            self._keep(step, {"approved_by": who, "failed": False})
        elif act == "say":
            context.say(args.say or "")
            self._keep(step, {"failed": False})
        else:
            context.say(
                self.operations.archive(args.archive or "", self._joined.job_id, self.results(registered=False))
            )
            self._keep(step, {"failed": False})

    def _close_job(self, step: Step) -> str | None:
        """Close the step's own job, if it has one that is open."""
        child = self._child(step)
        if child is None or child.is_over() or child.discard_unstarted():
            return None
        plan = child.plan()
        with self.operations.site(plan) as site:
            outcome = abort_within(child, site, self.operations.listener(plan, lambda text: None), self._joined)
        if outcome.error:
            raise outcome.error
        return f"its job {child.id} is closed"

    def results(self, *, registered: bool = True) -> dict[str, Any]:
        """What the steps have found, by the names that they register it under, or (all of it) by the steps' own.

        Of a step that was gone through, by what it was gone through for.
        """
        found: dict[str, Any] = {}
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
                found.setdefault(name, {})[args.key] = value
            else:
                found[name] = value
        return found

    @property
    def _joined(self) -> Run:
        assert self._run is not None
        return self._run

    def _operation(self, step: Step, args: PlaybookArguments, context: ActionContext) -> None:
        child = self._child(step)
        if child and not child.is_over() and not child.discard_unstarted():
            plan = child.plan()
            with self.operations.site(plan) as site:
                self._carry_out(child, site, context)
            self._keep(step, self._of_job(child))
            return
        if child and child.state().status == "done" and not self._has_left_out(step, child):
            context.say(f"its job {child.id} is done already")
            self._keep(step, self._of_job(child))
            return
        made: list[Job] = []

        def take(planned: Planned, site: Site) -> None:
            if planned.plan.steps:
                for entry in planned.plan.losses:
                    context.say(f"{entry.loss.object}: {describe_loss(entry.loss)}")
                previewed = (entry.loss for entry in self._joined.plan.losses if entry.step == step.id)
                late = step_arguments(step, PlaybookArguments).late
                made.append(self._store.create(planned.plan if late else limit_to_preview(planned.plan, previewed)))
                self._joined.note("child", step=step.id, job=made[-1].id, command=planned.plan.command)
                self._carry_out(made[-1], site, context)

        try:
            finding = self.operations.call(args, self._joined.plan.reason, take)
        except BdopsError as e:
            if not args.go_on:
                raise
            context.say(f"failed, and the playbook goes on: {e.message}")
            self._keep(step, {"failed": True, "exit_code": int(e.exit_code), "error": e.message})
            return
        failed = finding.exit_code not in args.exit_codes
        found = {"failed": failed, "exit_code": finding.exit_code, "summary": finding.summary, **finding.data}
        self._keep(step, {**found, **self._of_job(made[-1]), "failed": failed} if made else found)
        if failed and not args.go_on:
            raise OperationFailed(
                f"`{args.do}` ends with {finding.exit_code}: {finding.summary or 'no words'}",
                where=args.where,
                code="STEP_FAILED",
            )
        if finding.summary:
            context.say(finding.summary)

    def _carry_out(self, child: Job, site: Site, context: ActionContext) -> None:
        parent = self._joined
        for text in expiring_tickets(site, child.plan(), child.state(), self._store):
            context.say(text)
        listener = self.operations.listener(child.plan(), context.waiting)
        outcome = run_within(child, site, listener, parent)
        if error := outcome.error:
            if error.hint:
                # What is resumed is the playbook: its steps' jobs are not in the list.
                error.hint = error.hint.replace(child.id, parent.job_id)
            raise error

    def _wait_for(self, step: Step, wait: Wait, context: ActionContext) -> None:
        deadline = Deadline(wait.timeout_s)
        while True:
            try:
                missing, found = self.operations.check(wait)
            except BdopsError as e:
                missing, found = e.message, {}
            if missing is None:
                self._keep(step, {"failed": False, **found})
                return
            if deadline.is_over:
                raise OperationFailed(
                    f"not within {format_duration(wait.timeout_s)}: {missing}",
                    where=step_arguments(step, PlaybookArguments).where,
                    hint="bdops check",
                    code="WAITED_IN_VAIN",
                )
            if self._joined.control.signals_seen:
                raise BdopsError(f"told to pause while waiting: {missing}", code="PAUSED_ON_REQUEST")
            context.waiting(missing)
            pause = Deadline(min(wait.interval_s, deadline.left_s))
            while not (pause.is_over or self._joined.control.signals_seen):
                context.wait(min(SIGNAL_SLICE_S, pause.left_s))

    # -- folders -------------------------------------------------------------------------------------------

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
        """Whether the step failed though its job is done. Only a job of independent steps is then planned anew."""
        try:
            code = json.loads(self._result_path(step).read_text()).get("code")
        except (OSError, ValueError):
            return False
        return code == "STEP_FAILED" and all(step.group for step in child.plan().steps)

    def _of_job(self, job: Job) -> dict[str, Any]:
        state, steps = job.state(), job.plan().steps
        done = [s.name for s in steps if state.step(s.id).done]
        summary = f"{plural(len(done), 'step')} done"
        return {"failed": False, "job": job.id, "status": state.status, "done": done, "summary": summary}

    def _result_path(self, step: Step) -> Path:
        return self._folder / "results" / f"{step.id}.json"

    def _keep(self, step: Step, value: Mapping[str, Any]) -> None:
        """Write a result down, whole or not at all. Raises OperationFailed (JOURNAL_UNWRITABLE)."""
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
                f"what a step found cannot be written down: {e.strerror}",
                where=str(path),
                hint="make room, then `bdops jobs resume`",
                code="JOURNAL_UNWRITABLE",
            ) from None
