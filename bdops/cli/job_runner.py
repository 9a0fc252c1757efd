"""The common flow of commands that make changes: show the plan, confirm, run the job, and report the outcome."""

from __future__ import annotations

import sys
from collections.abc import Callable, Sequence
from contextlib import suppress
from dataclasses import fields, replace
from typing import TYPE_CHECKING, Any

from bdops.cli.review import add_review, write_plan_files
from bdops.core.plan import Plan
from bdops.core.report import Report
from bdops.core.shell import quote
from bdops.core.units import format_duration, plural
from bdops.errors import BdopsError, ExitCode, Refused, UsageError
from bdops.jobs import forecast
from bdops.jobs.countdown import Countdown
from bdops.jobs.executor import Limits, Outcome
from bdops.jobs.gating import GateRefused
from bdops.jobs.journal import Event
from bdops.jobs.launch import Listener, Site, earlier_measurements, expiring_tickets, process_identity, run_job
from bdops.jobs.lease import require_free
from bdops.jobs.planning import Options, Part, Planned, make_plan
from bdops.jobs.soak import with_check_baseline
from bdops.jobs.state import JobState
from bdops.jobs.store import Job, JobStore
from bdops.jobs.unfinished import close_replaced, replaced_by, unfinished_jobs
from bdops.render.jobs import JobProgress
from bdops.render.plans import plan_report
from bdops.storage.directories import state_dir
from bdops.upgrades.actions import recheck_rollback

if TYPE_CHECKING:
    from bdops.cli.session import Session


def store() -> JobStore:
    """Return this user's job store."""
    return JobStore(state_dir())


def paused_jobs(cluster: str) -> list[str]:
    """Describe this user's unfinished jobs on a cluster."""
    return [job.words for job in unfinished_jobs(store(), cluster)]


def build_plan(session: Session, site: Site, command: str, parts: Sequence[Part], given: dict[str, Any]) -> Planned:
    """Build a plan with the options `given`. Raises LeaseHeld, and the errors of `make_plan`.

    The lease is checked first. Otherwise another job's changes would distort the plan, or cause a confusing refusal.
    """
    cluster = site.cluster
    session.doing(f"planning {command}")
    if not session.dry_run and session.take_plan is None and not given.get("beside"):
        markers = filter(None, site.job_markers(site.drivers))
        require_free(site.pool, cluster.name, cluster.hosts, list(markers))
    planned = make_plan(command, cluster.name, parts, site.pool, plan_options(session, given))
    return replace(planned, plan=with_check_baseline(planned.plan, site.deployments))


def plan_options(session: Session, given: dict[str, Any]) -> Options:
    """Combine a command's options with the user, the reason and the inventory."""
    known = {f.name for f in fields(Options)}
    assert set(given) <= known, given
    return Options(**given, reason=session.reason, by=process_identity(), inventory=str(session.inventory().source))


def run_planned(
    session: Session,
    planned: Planned,
    site: Site,
    limits: Limits,
    *,
    detailed_exitcode: bool = False,
    ask: Callable[[], None] | None = None,
) -> None:
    """Show a plan, confirm it unless `--yes` is given, store it as a job, and run it.

    `ask` replaces the usual confirmation. Raises the error that stopped the job, with the exit code 1, 5, 7, 75 or 130.
    """
    if session.take_plan is not None:
        session.take_plan(planned, site)
        return
    if ask:
        session.loss = session.loss or "This may destroy data permanently. Read the note of each step."
    if not planned.plan.review:
        planned = replace(planned, plan=add_review(session, planned, site))
    session.say(f"inventory: {session.inventory().source}; cluster: {planned.plan.cluster}")
    unfinished = unfinished_jobs(store(), planned.plan.cluster)
    replaced = replaced_by(unfinished, planned.plan)
    for other in replaced:
        session.say(f"this plan includes the rest of job {other.job.id}. Starting it closes that job")
    paused = [other.words for other in unfinished if other not in replaced]
    report = plan_report(
        planned.plan, waits=planned.waits, accepted=planned.accepted, paused=paused, headline=session.output == "table"
    )
    if session.dry_run or not planned.plan.steps:
        write_plan_files(session, planned.plan)
        if session.plan_path and limits.within_s is not None:
            session.say("the saved plan does not include the window: pass --within or --between to `bdops jobs start`")
        session.show(report)
        if detailed_exitcode and planned.plan.steps and not session.exit_code:
            session.exit_code = ExitCode.CHANGES_PENDING
        return
    if session.output == "table":
        session.show(report)
    warn_expiring_tickets(session, site, planned.plan)
    if limits.left_s is not None:
        report_window_fit(session, planned.plan, limits.left_s)
    if ask:
        ask()
    else:
        confirm(session, "Run this plan?")
    job = store().create(planned.plan)
    run_and_report(session, job, site, limits, replaced=[other.job for other in replaced])


def warn_expiring_tickets(session: Session, site: Site, plan: Plan, state: JobState | None = None) -> None:
    """Warn about tickets that are likely to expire before the rest of the job ends."""
    for text in expiring_tickets(site, plan, state or JobState(), store()):
        session.say(text)


def report_window_fit(
    session: Session, plan: Plan, window_s: float, own: dict[forecast.Kind, list[float]] | None = None
) -> None:
    """Report how much of a plan fits the time window. Raises Refused if nothing fits.

    `own` has the job's own measurements, if the plan is the rest of a paused job.
    """
    waves = len(plan.waves)
    before = earlier_measurements(store(), plan) | (own or {})
    fits = forecast.fitting(plan, before, window_s)
    window = format_duration(window_s)
    if not fits:
        first_s = forecast.unit_needed_s(forecast.first_unit(plan.waves), {}, before)
        raise Refused(
            f"nothing fits into the window: {window} are left, and the first wave may take {format_duration(first_s)}; "
            "nothing was done",
            hint="Choose a longer window.",
            code="WINDOW_TOO_SHORT",
        )
    if all(step.pauses for step in plan.steps):
        session.say(f"the job pauses at the end of the window, in {window}, and can be resumed")
    elif fits < waves:
        session.say(f"{fits} of {waves} waves fit into the window of {window}; the job pauses then, and can be resumed")
    else:
        session.say(f"all {plural(waves, 'wave')} fit into the window of {window}")


def run_and_report(session: Session, job: Job, site: Site, limits: Limits, *, replaced: Sequence[Job] = ()) -> None:
    """Run a job with progress on stderr, and report the outcome. Its start aborts the `replaced` jobs."""
    session.say(f"job {job.id}. Press Ctrl-C to pause after the current step, or twice to exit now.")
    plan, state = job.plan(), job.state()
    countdown = Countdown(plan, state, earlier_measurements(store(), plan))
    done = {s.id for s in plan.steps if state.step(s.id).done}
    progress = JobProgress(plan, done, verbose=session.verbose, left_s=countdown.left_s, show_reason=False)

    def event(entry: Event) -> None:
        for old in replaced if entry["event"] == "started" else ():
            close_replaced(old)
        if countdown.event(entry):
            progress.say("this is taking much longer than expected, so the remaining time was estimated again")
        progress.event(entry)

    listener = Listener(event=event, waiting=progress.waiting, say=progress.say)
    try:
        recheck_rollback(site.drivers, [step for step in plan.steps if step.id not in done])
        outcome = run_job(job, site, listener, limits, store())
    except BdopsError as e:
        if not job.discard_unstarted():
            e.data = {**e.data, "job": job.id}
            e.hint = e.hint or f"bdops jobs resume {quote(job.id)}"
        raise
    finally:
        progress.close()
    report_outcome(session, job, outcome, "done")


def report_outcome(session: Session, job: Job, outcome: Outcome, how: str) -> None:
    """Report how a run ended. If it failed, raise its error with the command to resume."""
    state = job.state()
    if session.html:
        from bdops.cli.html_output import write_job_page

        try:
            write_job_page(session, job, state.status)
        except BdopsError as e:
            # The job's outcome matters more than its page.
            session.say(f"{session.html}: {e.message}; `bdops jobs show {quote(job.id)} --html FILE` writes it")
            session.html = None
    steps = state.counted(job.plan().steps)
    done = [s for s in steps if state.step(s.id).done]
    facts = {
        "job": job.id,
        "_done": len(done),
        "_of": len(steps),
        "_steps": [{"name": s.name, "seconds": state.step(s.id).seconds} for s in done],
        "_failed": [{"name": s.name, "why": why} for s in steps if (why := state.step(s.id).failure)],
        "settings left behind": [f"{override.object} {override.key}" for override, _ in outcome.left],
    }
    if outcome.error is None:
        session.show(Report(summary=f"{how}: {len(done)} of {len(steps)} steps", facts=facts))
        return
    error = outcome.error
    error.exit_code = outcome.exit_code
    facts = {**session.first.facts, **facts} if session.first else facts
    error.data = {name.lstrip("_"): value for name, value in facts.items()} | dict(error.data)
    if not state.is_over:
        _add_resume_hint(error, job)
    raise error


def _add_resume_hint(error: BdopsError, job: Job) -> None:
    resume = f"bdops jobs resume {quote(job.id)}"
    if isinstance(error, GateRefused) and error.overrides:
        error.hint = f"To accept this risk, run `{resume} {' '.join(error.overrides)}`."
    elif error.hint:
        error.add_next_step(f"Then run `{resume}`.", unless=resume)
    else:
        error.hint = resume


def _discard_typeahead() -> None:
    """Discard pending input, so that a `y` typed before the plan appeared does not confirm it."""
    import termios

    with suppress(termios.error):
        termios.tcflush(sys.stdin, termios.TCIFLUSH)


def confirm(session: Session, question: str) -> None:
    """Ask for confirmation unless `--yes` is given. Raises UsageError on a refusal, or without a terminal."""
    if not ask_yes_no(session, question):
        raise UsageError("not confirmed: nothing was done", code="NOT_CONFIRMED")


def confirm_by_name(session: Session, warning: str, kind: str, name: str) -> None:
    """Confirm a data loss by having the user type the name of the cluster or index. Raises like `confirm`."""
    if not session.yes and _prompt(f"{warning} Type the name of the {kind}: ") != name:
        raise UsageError("not confirmed: nothing was done", code="NOT_CONFIRMED")


def ask_yes_no(session: Session, question: str) -> bool:
    """Return the user's answer, or True with `--yes`. Raises UsageError without a terminal."""
    return session.yes or _prompt(f"{question} [y/N] ").lower() in ("y", "yes")


def _prompt(prompt: str) -> str:
    if not sys.stdin.isatty():
        raise UsageError(
            "this change needs confirmation, and there is no terminal",
            hint="Add --yes to confirm, or --dry-run to preview.",
        )
    _discard_typeahead()
    print(prompt, end="", file=sys.stderr, flush=True)
    return sys.stdin.readline().strip()
