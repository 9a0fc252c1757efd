"""What a plan is reviewed by: a planner's figures, the way back, and the files of `--html` and `--plan-out`."""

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

_SERVICES = {
    "stop": "What the job stopped is started again.",
    "restart": "A restart cannot be taken back. An instance that the job left down is started again.",
    "start": "What the job started stays up.",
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
    """Show what a planner has found, then carry it out, unless this is a dry run.

    `carry_out` is None where nothing is to be done, or a saved state was planned from. `consequences`: what clients
    will notice. `pending`: exit with 6 where it is not carried out. `whole`: the job has more steps than the
    planner's, so a dry run shows them too, and what their gates say. Raises what `carry_out` raises.
    """
    session.review = Review(figures=save_report(report), consequences=tuple(consequences))
    if carry_out and not session.dry_run:
        # What a job answers in the end is the one answer that a program gets.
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
    """The plan with all in it that a person is told of it."""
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
        way_back=_way_back(plan, site),
        loss=session.loss,
    )
    return with_review(plan, review)


def _way_back(plan: Plan, site: Site) -> tuple[str, ...]:
    """What `jobs undo` does about each kind of step."""
    from bdops.core.plan import GATE

    if "playbook" in plan.components:
        return ("A playbook is not taken back as a whole.",)
    told: list[str] = []
    unknown: list[str] = []
    for step in plan.steps:
        words = {**_SERVICES, **site.drivers[step.component].way_back}
        found = [words[act] for act in step.acts if act in words]
        told += found
        unknown += [] if found else [act for act in step.acts if act != GATE]
    if unknown:
        told.append(f"No way back is known for: {', '.join(dict.fromkeys(unknown))}.")
    return tuple(dict.fromkeys(told))


def write_plan_files(session: Session, plan: Plan) -> None:
    """Write the files that were asked for, of a plan that is not begun. Raises OperationFailed, UsageError."""
    if path := session.plan_path:
        from bdops.jobs.saved import LEAST_DIGITS, save_plan

        if "playbook" in plan.components:
            raise UsageError(
                "a playbook plans each step when its turn comes, so its plan cannot be saved",
                hint="leave --plan-out out; --html FILE shows its steps",
            )
        save_plan(plan, path, beside=session.plan_beside)
        session.written.add("plan")
        session.say(f"to carry it out: {session.start_command(plan.digest[:LEAST_DIGITS])}")
    if session.html:
        from bdops.cli.html_output import write_plan_page

        write_plan_page(session, plan)
