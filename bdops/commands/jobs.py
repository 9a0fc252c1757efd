"""`bdops jobs`: lists, resumes, aborts and undoes jobs."""

from __future__ import annotations

import time
from contextlib import closing
from dataclasses import replace
from datetime import UTC, datetime
from pathlib import Path
from typing import TYPE_CHECKING, Annotated, Any

import typer

from bdops.cli import rolling
from bdops.cli.application import App
from bdops.cli.options import parse_throttle
from bdops.cli.session import get_session
from bdops.core.shell import quote
from bdops.errors import BdopsError

if TYPE_CHECKING:
    from bdops.cli.session import Session
    from bdops.core.plan import Plan, Target
    from bdops.core.report import Table
    from bdops.jobs.state import JobState
    from bdops.jobs.store import Job

app = App(help="List, resume, abort or undo jobs.")

JobArgument = Annotated[
    str | None, typer.Argument(metavar="[JOB]", help="The job ID, or a part of it (default: the only open job).")
]
JOB = Annotated[str, typer.Argument(metavar="JOB", help="The job ID, or a part of it.")]


def _status(job: Job) -> tuple[str, Any]:
    """Return a job's displayed status and its state. A running job that holds no lock was interrupted."""
    state = job.state()
    if state.status != "running" or job.is_running():
        return state.status, state
    state = job.state()  # The job may have ended since the first read.
    return ("interrupted" if state.status == "running" else state.status), state


@app.command("list", reads=True)
def list_jobs(
    ctx: typer.Context,
    open_only: Annotated[bool, typer.Option("--open", help="List only running and resumable jobs.")] = False,
) -> None:
    """List this user's jobs, newest first.

    Example: bdops jobs list --open
    """
    from bdops.cli.job_runner import store
    from bdops.core.report import Column, Report, Table

    rows = (_row(job) for job in store().jobs() if not (open_only and job.is_over()))
    columns = (
        Column("job"), Column("status"), Column("command", minor=True), Column("cluster", minor=True),
        Column("done"), Column("made_at"), Column("by", wide=True), Column("borrowed", wide=True), Column("why"),
    )  # fmt: skip
    get_session(ctx).show(Report(tables=(Table(name="jobs", columns=columns, rows=rows, empty="no jobs"),)))


def _row(job: Job) -> dict[str, Any]:
    """Return a job's row in the list, even if the job is damaged."""
    try:
        status, state = _status(job)
        plan = job.plan()
    except BdopsError as e:
        return {"job": job.id, "status": "damaged", "why": f"{e.where}: {e.message}"}
    steps = state.counted(plan.steps)
    return {
        "job": job.id,
        "status": status,
        "command": plan.command,
        "cluster": plan.cluster,
        "done": f"{sum(state.step(s.id).done for s in steps)}/{len(steps)}",
        "made_at": plan.made_at,
        "by": plan.by,
        "why": state.why,
        "borrowed": len(state.active_overrides),
    }


@app.command(reads=True)
def show(ctx: typer.Context, job: JobArgument = None) -> None:
    """Show a job's plan and progress.

    Includes the settings that the job has changed temporarily, and the reason why it paused.

    Example: bdops jobs show
    """
    from bdops.cli.job_runner import store
    from bdops.core.report import Report

    selected = store().look_up(job)
    status, state = _status(selected)
    plan = selected.plan()
    session = get_session(ctx)
    if session.html:
        from bdops.cli.html_output import write_job_page

        write_job_page(session, selected, status)
    facts = {"job": selected.id, "status": status, "command": plan.command, "cluster": plan.cluster, "why": state.why}
    session.show(Report(facts={**facts, "runs": state.runs, "reason": plan.reason}, tables=_tables(plan, state)))


def _tables(plan: Plan, state: JobState) -> tuple[Table, ...]:
    """Return the tables of a job's steps and overrides."""
    from bdops.core.report import Column, Table

    rows = [
        {
            "wave": number,
            "name": s.name,
            "acts": " > ".join(s.acts),
            "status": "done" if (at := state.step(s.id)).done else "begun" if at.started else "to do",
            "verified": sorted(at.verified),
            "seconds": at.seconds,
            "failure": at.failure,
            "job": at.child,
        }
        for number, wave in enumerate(plan.waves, start=1)
        for s in wave
    ]
    overrides = [
        {
            "object": entry.override.object,
            "key": entry.override.key,
            "previous": entry.override.previous,
            "restored": entry.restored,
        }
        for entry in state.ledger.values()
    ]
    columns = (
        Column("wave"), Column("name"), Column("acts", "actions"), Column("status"), Column("verified", wide=True),
        Column("seconds", unit="s"), Column("failure"), Column("job", wide=True),
    )  # fmt: skip
    ledger = (Column("object"), Column("key"), Column("previous"), Column("restored"))
    tables = [Table(name="steps", columns=columns, rows=rows)]
    if overrides:
        tables.append(Table(name="ledger", columns=ledger, rows=overrides, title="temporary settings"))
    return tuple(tables)


@app.command(reads=True)
def follow(ctx: typer.Context, job: JobArgument = None) -> None:
    """Follow a job until it ends or pauses.

    Example: bdops jobs follow
    """
    from bdops.cli.job_runner import store
    from bdops.jobs.journal import read_journal
    from bdops.render.jobs import Indented, JobProgress

    selected = store().look_up(job, "follow")
    session = get_session(ctx)
    progress = JobProgress(selected.plan(), (), verbose=session.verbose)
    followed = {selected.id: (selected, progress)}
    seen: dict[str, int] = {}
    while True:
        running = selected.is_running()
        for child in reversed(selected.children()):
            if child.id not in followed:
                within = JobProgress(child.plan(), (), Indented(), verbose=session.verbose, show_reason=False)
                followed[child.id] = child, within
        for id, (member, shown) in followed.items():
            events = read_journal(member.journal_path)
            for event in events[seen.get(id, 0) :]:
                shown.event(event)
            seen[id] = len(events)
        if not running:
            break
        time.sleep(0.3)
    progress.close()
    session.say(f"{selected.id}: {_status(selected)[0]}")


@app.command()
def start(
    ctx: typer.Context,
    file: Annotated[Path, typer.Argument(metavar="PLAN", help="A file that --dry-run --plan-out wrote.")],
    digest: Annotated[
        str | None,
        typer.Option("--digest", metavar="DIGEST", help="The reviewed plan's digest, or its first 12 characters."),
    ] = None,
    stop_after: rolling.StopAfter = None,
    within: rolling.Within = None,
    between: rolling.Between = None,
    accept_risk: rolling.AcceptRisk = None,
) -> None:
    """Run a saved plan.

    The plan must match the reviewed digest, and the cluster must not have changed since it was made. With --dry-run,
    this only verifies both.

    Example: bdops jobs start plan.json --digest 3f9a1c07be52
    """
    from bdops.cli.job_runner import confirm_by_name, run_planned, store
    from bdops.commands.playbook import playbook_site
    from bdops.errors import UsageError
    from bdops.jobs.executor import Limits
    from bdops.jobs.planning import Planned
    from bdops.jobs.saved import UNCHECKED, assign_to_caller, get_review, load_startable, require_own_risks, revalidate

    session = get_session(ctx)
    risks = set(accept_risk or ())
    require_own_risks(risks)
    if session.plan_path:
        raise UsageError("this plan is already saved", hint="Remove --plan-out.")
    saved = load_startable(file, digest, store(), risks, datetime.now(UTC))
    limits = Limits(stop_after=stop_after, within_s=rolling.window_seconds(session, within, between))
    with playbook_site(session, _adopt_inventory(session, saved)) as site:
        plan = revalidate(saved, site, unchecked=UNCHECKED in risks)
        session.say(f"the plan of {saved.made_at} by {saved.by} is still valid. Its digest is {saved.digest}")
        plan = assign_to_caller(plan, saved, reason=session.reason, inventory=str(session.inventory().source))
        review = get_review(saved)
        ask = (lambda: confirm_by_name(session, str(review.loss), "cluster", plan.cluster)) if review.loss else None
        run_planned(session, Planned(plan=plan, waits=review.waits, accepted=review.accepted), site, limits, ask=ask)


@app.command(at_once=True)
def resume(
    ctx: typer.Context,
    job: JobArgument = None,
    stop_after: rolling.StopAfter = None,
    within: rolling.Within = None,
    between: rolling.Between = None,
    accept_risk: rolling.AcceptRisk = None,
) -> None:
    """Resume a paused or killed job.

    The job continues from the servers' current state.

    Example: bdops jobs resume
    """
    from bdops.cli.job_runner import run_and_report, store, warn_expiring_tickets
    from bdops.commands.playbook import playbook_site
    from bdops.core.loss import LOSS_RULES
    from bdops.errors import UsageError
    from bdops.jobs.executor import Limits

    session = get_session(ctx)
    selected = store().find(job, "resume")
    state = selected.state()
    if state.is_over:
        raise UsageError(f"job {selected.id} is {state.status}: there is nothing to resume")
    plan = _adopt_inventory(session, selected.plan())
    within_s = rolling.window_seconds(session, within, between)
    if within_s is not None and "playbook" in plan.components:
        raise UsageError(
            "a playbook cannot have a time window, because the duration of its steps is unknown",
            hint="Use --stop-after instead.",
        )
    if "playbook" in plan.components and set(accept_risk or ()) - LOSS_RULES.keys():
        raise UsageError(
            "--accept-risk does not apply to a playbook", hint="Set `accept_risk` on the step in the playbook file."
        )
    accepted = rolling.accepted_risks([name for name in plan.components if name != "playbook"], accept_risk)
    limits = Limits(stop_after=stop_after, within_s=within_s, accepted=accepted)
    with playbook_site(session, plan) as site:
        warn_expiring_tickets(session, site, plan, state)
        run_and_report(session, selected, site, limits)


@app.command(at_once=True)
def throttle(
    ctx: typer.Context,
    job: JOB,
    rate: Annotated[
        str, typer.Argument(callback=parse_throttle, metavar="RATE", help="The rate per broker: 80MB/s, auto or none.")
    ],
) -> None:
    """Change the copy rate of a job that moves data.

    This works while the job is running, or before it is resumed.

    Example: bdops jobs throttle kafka-rebalance 80MB/s
    """
    from bdops.cli.job_runner import store
    from bdops.core.report import Report
    from bdops.errors import UsageError

    selected = store().find(job, "throttle")
    state = selected.state()
    if state.is_over:
        raise UsageError(f"job {selected.id} is already {state.status}")
    moving = [
        j
        for j in (selected, *selected.children())
        if not j.is_over() and any("throttle" in step.acts for step in j.plan().steps)
    ]
    if not moving:
        raise UsageError(f"job {selected.id} has no data move to throttle")
    moving[0].send_request("throttle", rate)
    get_session(ctx).show(Report(summary=f"requested throttle: {rate}", facts={"job": selected.id}))


@app.command(at_once=True)
def abort(ctx: typer.Context, job: JobArgument = None) -> None:
    """Abort a job and restore its temporary settings.

    Instances stay as they are. The job cannot be resumed afterwards.

    Example: bdops jobs abort
    """
    _close_job(get_session(ctx), job)


@app.command()
def undo(ctx: typer.Context, job: JOB, accept_risk: rolling.AcceptRisk = None) -> None:
    """Undo a job.

    Aborts the job if it is unfinished, reverts its settings, starts what it stopped, and moves replicas back. A
    restart with `--run` is undone with its `--undo` command.

    Example: bdops jobs undo 20261201-180000-kafka-stop
    """
    from bdops.cli.job_runner import build_plan, confirm, run_planned, store
    from bdops.commands.playbook import playbook_site
    from bdops.core.report import Report
    from bdops.errors import Refused, UsageError
    from bdops.jobs.executor import Limits
    from bdops.jobs.store import UNDOES
    from bdops.jobs.undo import commanded_steps, require_undoable, undoing_parts

    session = get_session(ctx)
    selected = store().find(job, "undo")
    if "playbook" in selected.plan().components:
        hint = f"Undo its steps one by one. `bdops jobs show {quote(selected.id)} -v` lists their jobs."
        raise UsageError("a playbook cannot be undone as a whole", hint=hint)
    accepted = rolling.accepted_risks(selected.plan().components, accept_risk)
    if commanded_steps(selected.plan(), selected.state()):
        # A refusal must come before the job is closed, or it could be neither undone nor resumed.
        with playbook_site(session, _adopt_inventory(session, selected.plan())) as site:
            require_undoable(selected.plan(), selected.state(), site)
    if not selected.state().is_over and session.dry_run:
        session.say(
            f"job {selected.id} is open: it would be closed first, and its temporary settings would be restored"
        )
    elif not selected.state().is_over:
        confirm(session, f"Job {selected.id} is open. Close it, so that it cannot be resumed, and plan its undo?")
        _close_job(session, selected.id, quiet=True)
    plan = _adopt_inventory(session, selected.plan())
    with playbook_site(session, plan) as site:
        staying: list[Target] = []
        parts = undoing_parts(plan, selected.state(), site, staying.append)
        planned = build_plan(session, site, f"undo {plan.command}", parts, {"accepted": accepted})
        left = [f"not undone: {target.name}: {target.note}" for target in staying]
        if left and not planned.plan.steps:
            raise Refused(
                f"this job cannot be undone now; {'; '.join(left)}",
                hint=f"See what it changed with `bdops jobs show {quote(selected.id)} -v`.",
                code="UNDO_UNSAFE",
            )
        for line in left if session.output != "table" else ():  # A table shows them with the plan.
            session.say(line)
        if rows := [{"name": name, "why": target.note} for target in staying for name in target.args["names"]]:
            session.show_first(Report(status="failed", summary="only a part can be undone", facts={"_left_out": rows}))
        if not planned.plan.steps:
            session.show(Report(summary="nothing else to undo", facts={"job": selected.id}))
            return
        for earlier in store().undos(selected):
            session.say(f"this job was undone before, by {earlier.id}. Doing it again may also revert later changes")
        plan = replace(
            planned.plan,
            options={**planned.plan.options, UNDOES: selected.id},
            consequences=(*planned.plan.consequences, *left),
        )
        run_planned(session, replace(planned, plan=plan), site, Limits())


def _adopt_inventory(session: Session, plan: Plan) -> Plan:
    """Default the session's inventory to the plan's, and return the plan.

    Raises UsageError if `-c` names a different cluster.
    """
    import os

    from bdops.errors import UsageError

    if session.cluster not in (None, plan.cluster):
        raise UsageError(
            f"-c {session.cluster}: this plan is for the cluster {plan.cluster}. Nothing was done",
            hint=f"Choose a plan or a job of {session.cluster}. List the jobs with `bdops jobs list`.",
        )
    if session.inventory_path is None and not os.environ.get("BDOPS_INVENTORY") and plan.options.get("inventory"):
        session.inventory_path = Path(plan.options["inventory"])
    return plan


def _close_job(session: Session, name: str | None, *, quiet: bool = False) -> None:
    from bdops.cli.job_runner import report_outcome, store
    from bdops.commands.playbook import playbook_site
    from bdops.errors import UsageError
    from bdops.jobs.launch import Listener, abort_job
    from bdops.render.jobs import JobProgress

    selected = store().find(name, "abort")
    state = selected.state()
    if state.is_over:
        raise UsageError(f"job {selected.id} is already {state.status}")
    plan = _adopt_inventory(session, selected.plan())
    with playbook_site(session, plan) as site:
        progress = JobProgress(plan, (), verbose=session.verbose, show_reason=False)
        listener = Listener(event=progress.event, waiting=progress.waiting, say=progress.say)
        with closing(progress):
            outcome = abort_job(selected, site, listener)
    if not quiet or outcome.error:
        report_outcome(session, selected, outcome, "aborted")
