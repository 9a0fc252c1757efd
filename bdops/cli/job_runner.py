"""What the commands that change something share: the site, a plan shown and asked for, a job and how it ended."""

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
from bdops.jobs.journal import Event
from bdops.jobs.launch import Listener, Site, earlier_measurements, expiring_tickets, process_identity, run_job
from bdops.jobs.lease import require_free
from bdops.jobs.planning import Options, Part, Planned, make_plan
from bdops.jobs.state import JobState
from bdops.jobs.steps import GateRefused
from bdops.jobs.store import Job, JobStore
from bdops.jobs.unfinished import close_replaced, replaced_by, unfinished_jobs
from bdops.render.jobs import JobProgress, plan_report
from bdops.storage.directories import state_dir

if TYPE_CHECKING:
    from bdops.cli.session import Session


def store() -> JobStore:
    """This user's jobs."""
    return JobStore(state_dir())


def paused_jobs(cluster: str) -> list[str]:
    """This user's jobs of a cluster that wait to be gone on with, in words, for whoever makes a new plan."""
    return [found.words for found in unfinished_jobs(store(), cluster)]


def build_plan(session: Session, site: Site, command: str, parts: Sequence[Part], given: dict[str, Any]) -> Planned:
    """Plan, unless another job is at work: what it has in hand would be planned around, or refused without its name.

    `given` are options of the plan. Raises LeaseHeld, and what `make_plan` raises.
    """
    cluster = site.cluster
    session.doing(f"planning {command}")
    if not session.dry_run and session.take_plan is None and not given.get("beside"):
        boards = filter(None, site.boards(site.drivers))
        require_free(site.pool, cluster.name, cluster.hosts, list(boards))
    return make_plan(command, cluster.name, parts, site.pool, plan_options(session, given))


def plan_options(session: Session, given: dict[str, Any]) -> Options:
    """The plan's options: those of the command, and who asks, why, and by which inventory."""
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
    """Show a plan, ask (unless `--yes`), write it down as a job and carry it out.

    `ask` asks another question than the usual one.
    Raises what stopped it, with the exit code that says how: 1, 5, 7, 75, 130.
    """
    if session.take_plan is not None:
        session.take_plan(planned, site)
        return
    if ask:
        session.loss = session.loss or "It may give up data for good: read the note of each step."
    if not planned.plan.review:
        planned = replace(planned, plan=add_review(session, planned, site))
    session.say(f"inventory: {session.inventory().source}; cluster: {planned.plan.cluster}")
    unfinished = unfinished_jobs(store(), planned.plan.cluster)
    replaced = replaced_by(unfinished, planned.plan)
    for one in replaced:
        session.say(f"this plan includes the rest of job {one.job.id}. Starting it closes that job")
    paused = [one.words for one in unfinished if one not in replaced]
    report = plan_report(planned.plan, waits=planned.waits, accepted=planned.accepted, paused=paused)
    if session.dry_run or not planned.plan.steps:
        write_plan_files(session, planned.plan)
        if session.plan_path and limits.within_s is not None:
            session.say("the plan does not keep the window: give --within or --between to `bdops jobs start`")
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
        confirm(session, "Carry this out?")
    job = store().create(planned.plan)
    run_and_report(session, job, site, limits, replaced=[one.job for one in replaced])


def warn_expiring_tickets(session: Session, site: Site, plan: Plan, state: JobState | None = None) -> None:
    """Say whose ticket is likely to end before the job does, or before what is left of it does."""
    for text in expiring_tickets(site, plan, state or JobState(), store()):
        session.say(text)


def report_window_fit(
    session: Session, plan: Plan, window_s: float, own: dict[forecast.Kind, list[float]] | None = None
) -> None:
    """Say how much of a plan the window holds. Raises Refused when it holds nothing.

    `own`: what the job has measured itself, where the plan is its rest.
    """
    waves = len(plan.waves)
    before = earlier_measurements(store(), plan) | (own or {})
    fits = forecast.fitting(plan, before, window_s)
    window = format_duration(window_s)
    if not fits:
        first_s = forecast.needed_s(plan.waves[0], {}, before)
        raise Refused(
            f"nothing fits into the window: {window} are left, and the first wave may take {format_duration(first_s)}; "
            "nothing was done",
            hint="give it a longer window",
            code="WINDOW_TOO_SHORT",
        )
    if all(step.pauses for step in plan.steps):
        session.say(f"the job pauses at the end of the window, in {window}, and can be resumed")
    elif fits < waves:
        session.say(f"{fits} of {waves} waves fit into the window of {window}; the job pauses then, and can be resumed")
    else:
        session.say(f"all {plural(waves, 'wave')} fit into the window of {window}")


def run_and_report(session: Session, job: Job, site: Site, limits: Limits, *, replaced: Sequence[Job] = ()) -> None:
    """Carry a job out, with its progress on stderr, and say how it ended. Its start closes the `replaced` jobs."""
    session.say(f"job {job.id}; ^C pauses after the step in hand, twice leaves at once")
    plan, state = job.plan(), job.state()
    countdown = Countdown(plan, state, earlier_measurements(store(), plan))
    done = {s.id for s in plan.steps if state.step(s.id).done}
    progress = JobProgress(plan, done, verbose=session.verbose, left_s=countdown.left_s, tells_why=False)

    def event(entry: Event) -> None:
        for old in replaced if entry["event"] == "started" else ():
            close_replaced(old)
        if countdown.event(entry):
            progress.say("this takes much longer than expected: the time left is measured anew")
        progress.event(entry)

    listener = Listener(event=event, waiting=progress.waiting, say=progress.say)
    try:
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
    """Say how a run of a job ended. Raises its error, if it has one, with the way to go on."""
    state = job.state()
    if session.html:
        from bdops.cli.html_output import write_job_page

        try:
            write_job_page(session, job, state.status)
        except BdopsError as e:
            # How the job ended matters more than its page.
            session.say(f"{session.html}: {e.message}; `bdops jobs show {quote(job.id)} --html FILE` writes it")
            session.html = None
    # What is for a failure counts where it came to that.
    steps = state.counted(job.plan().steps)
    done = [s for s in steps if state.step(s.id).done]
    facts = {
        "job": job.id,
        "_done": len(done),
        "_of": len(steps),
        "_steps": [{"name": s.name, "seconds": state.step(s.id).seconds} for s in done],
        "_failed": [{"name": s.name, "why": why} for s in steps if (why := state.step(s.id).failure)],
        "settings left behind": [f"{b.object} {b.key}" for b, _ in outcome.left],
    }
    if outcome.error is None:
        session.show(Report(summary=f"{how}: {len(done)} of {len(steps)} steps", facts=facts))
        return
    error = outcome.error
    error.exit_code = outcome.exit_code
    facts = {**session.first.facts, **facts} if session.first else facts
    error.data = {name.lstrip("_"): value for name, value in facts.items()} | dict(error.data)
    if not state.is_over:
        resume = f"bdops jobs resume {quote(job.id)}"
        if isinstance(error, GateRefused) and error.overrides:
            error.hint = f"if that is acceptable: {resume} {' '.join(error.overrides)}"
        else:
            error.hint = (
                resume if not error.hint else error.hint if resume in error.hint else f"{error.hint}; then {resume}"
            )
    raise error


def _forget_what_was_typed() -> None:
    """A `y` that was typed before the plan was on the screen is no answer to it."""
    import termios

    with suppress(termios.error):
        termios.tcflush(sys.stdin, termios.TCIFLUSH)


def confirm(session: Session, question: str) -> None:
    """Ask, unless `--yes`. Raises UsageError when it is not confirmed, or nobody is there to ask."""
    if not ask_yes_no(session, question):
        raise UsageError("not confirmed: nothing was done", code="NOT_CONFIRMED")


def confirm_by_name(session: Session, warning: str, kind: str, name: str) -> None:
    """Before data is given up: have the name of the `kind` (cluster, index) typed, unless `--yes`. As `confirm`."""
    if not session.yes and _answer(f"{warning} Type the name of the {kind}: ") != name:
        raise UsageError("not confirmed: nothing was done", code="NOT_CONFIRMED")


def ask_yes_no(session: Session, question: str) -> bool:
    """The answer to a question; yes with `--yes`. Raises UsageError when nobody is there to ask."""
    return session.yes or _answer(f"{question} [y/N] ").lower() in ("y", "yes")


def _answer(prompt: str) -> str:
    if not sys.stdin.isatty():
        raise UsageError(
            "this changes something, and nobody is there to ask", hint="--yes; --dry-run shows what it does"
        )
    _forget_what_was_typed()
    print(prompt, end="", file=sys.stderr, flush=True)
    return sys.stdin.readline().strip()
