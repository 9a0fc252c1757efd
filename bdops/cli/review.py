"""Presents a plan for review: the planner's report, how to undo it, and the files of `--html` and `--plan-out`."""

from __future__ import annotations

from collections.abc import Callable, Iterable
from dataclasses import replace
from typing import TYPE_CHECKING

from bdops.core.review import Review
from bdops.errors import ExitCode, UsageError
from bdops.render.figures import save_report

if TYPE_CHECKING:
    from bdops.cli.session import Session
    from bdops.core.plan import Plan
    from bdops.core.report import Report
    from bdops.jobs.launch import Site
    from bdops.jobs.planning import Planned

_SERVICE_UNDO_NOTES = {
    "stop": "Instances that the job stopped are started again.",
    "restart": "A restart cannot be undone. An instance that the job left down is started again.",
    "start": "Instances that the job started keep running.",
}
_COMMAND_UNDO_NOTES = {
    True: "The servers are restarted with the undo command, the last one first.",
    False: "The command is not undone. An instance that the job left down is started again.",
}


def present_plan(
    session: Session,
    report: Report,
    carry_out: Callable[[], None] | None,
    *,
    consequences: Iterable[str] = (),
    pending: bool = False,
    whole: bool = False,
) -> None:
    """Show a planner's report, then call `carry_out` unless this is a dry run.

    `carry_out` is None if there is nothing to do, or if the plan came from a saved state. `consequences` describe what
    clients will notice. With `pending`, a plan that is not run exits with 6. `whole` means that the job has more steps
    than the planner's, so a dry run also shows those and their gate results.
    """
    session.review = Review(figures=save_report(report), consequences=tuple(consequences))
    if carry_out and not session.dry_run:
        # Machine-readable output has one document, which is the job's outcome.
        if session.output == "table":
            session.show(report)
        carry_out()
        return
    if carry_out and whole:
        session.show_first(report)
        carry_out()
    else:
        if carry_out and session.take_plan is None and (session.html or session.plan_path):
            session.take_plan = lambda planned, site: write_plan_files(session, add_review(session, planned, site))
            carry_out()
        session.show(report)
    if pending:
        session.exit_code = ExitCode.CHANGES_PENDING


def add_review(session: Session, planned: Planned, site: Site) -> Plan:
    """Return the plan with the review information that the operator sees."""
    from bdops.jobs import forecast
    from bdops.jobs.launch import earlier_measurements
    from bdops.jobs.saved import with_review
    from bdops.jobs.state import JobState
    from bdops.jobs.store import JobStore
    from bdops.storage.directories import state_dir

    plan = planned.plan
    before = earlier_measurements(JobStore(state_dir()), plan)
    is_measured = bool(plan.steps) and all(forecast.kind(step) in before for step in plan.steps)
    review = replace(
        session.review or Review(),
        waits=planned.waits,
        accepted=planned.accepted,
        measured_s=forecast.rest_s(plan, JobState(), before) if is_measured else None,
        way_back=_undo_notes(plan, site),
        loss=session.loss,
    )
    return with_review(plan, review)


def _undo_notes(plan: Plan, site: Site) -> tuple[str, ...]:
    """Describe what `jobs undo` does about each kind of step."""
    from bdops.core.plan import GATE, SOAK
    from bdops.core.restart_command import command_of

    if "playbook" in plan.components:
        return ("A playbook cannot be undone as a whole.",)
    notes: list[str] = []
    unknown: list[str] = []
    for step in plan.steps:
        descriptions = {**_SERVICE_UNDO_NOTES, **site.drivers[step.component].undo_notes}
        if command := command_of(step):
            descriptions["restart"] = _COMMAND_UNDO_NOTES[bool(command.undo)]
        matches = [descriptions[action] for action in step.acts if action in descriptions]
        notes += matches
        unknown += [] if matches else [action for action in step.acts if action not in (GATE, SOAK)]
    if unknown:
        notes.append(f"No undo is available for: {', '.join(dict.fromkeys(unknown))}.")
    return tuple(dict.fromkeys(notes))


def write_plan_files(session: Session, plan: Plan) -> None:
    """Write the files of `--plan-out` and `--html` for a plan that has not started. Raises OperationFailed."""
    if path := session.plan_path:
        from bdops.jobs.saved import LEAST_DIGITS, save_plan

        if "playbook" in plan.components:
            raise UsageError(
                "a playbook plans each step only when it is reached, so its plan cannot be saved",
                hint="Use --html FILE instead of --plan-out to record its steps.",
            )
        save_plan(plan, path, beside=session.plan_beside)
        session.written.add("plan")
        session.say(f"to run it: {session.start_command(plan.digest[:LEAST_DIGITS])}")
    if session.html:
        from bdops.cli.html_output import write_plan_page

        write_plan_page(session, plan)
