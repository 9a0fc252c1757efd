"""Resumes a paused restart when the same restart is requested again."""

from __future__ import annotations

from collections.abc import Collection, Mapping
from dataclasses import replace
from typing import TYPE_CHECKING

from bdops.cli.job_runner import ask_yes_no, report_window_fit, run_and_report, store, warn_expiring_tickets
from bdops.core.shell import quote
from bdops.errors import ExitCode
from bdops.jobs.executor import Limits
from bdops.jobs.forecast import measured
from bdops.jobs.launch import Site
from bdops.jobs.unfinished import Unfinished, reason_to_replan, same_work, unfinished_jobs
from bdops.render.plans import plan_report

if TYPE_CHECKING:
    from bdops.cli.session import Session
    from bdops.core.restart_command import RestartCommand


def resume_if_paused(
    session: Session,
    site: Site,
    command: str,
    instances: Collection[str],
    limits: Limits,
    *,
    detailed_exitcode: bool = False,
    commands: Mapping[str, RestartCommand] | None = None,
) -> bool:
    """Offer to resume a paused job with the same work, and run it. Return False if there is none or it is declined.

    `--yes` resumes. Raises the errors of `run_and_report`.
    """
    paused = same_work(unfinished_jobs(store(), site.cluster.name), command, instances, commands)
    return paused is not None and resume_job(session, site, paused, limits, detailed_exitcode=detailed_exitcode)


def resume_job(
    session: Session, site: Site, paused: Unfinished, limits: Limits, *, detailed_exitcode: bool = False
) -> bool:
    """Offer to resume this job, like `resume_if_paused`."""
    if session.take_plan is not None:
        return False
    if reason := reason_to_replan(paused, site):
        session.say(f"job {paused.job.id} cannot be resumed: {reason}")
        return False
    session.say(f"this resumes job {paused.words}. To start over, run `bdops jobs abort {quote(paused.job.id)}`")
    report = plan_report(paused.rest)
    if session.dry_run or session.output == "table":
        session.show(replace(report, facts={"job": paused.job.id, **report.facts}))
    if session.dry_run:
        if detailed_exitcode:
            session.exit_code = ExitCode.CHANGES_PENDING
        return True
    warn_expiring_tickets(session, site, paused.rest)
    if limits.left_s is not None and paused.rest.waves:
        report_window_fit(session, paused.rest, limits.left_s, measured(paused.plan.steps, paused.state))
    if not ask_yes_no(session, "Resume this job?"):
        return False
    run_and_report(session, paused.job, site, limits)
    return True
