"""A restart that is asked for again goes on where the last one paused."""

from __future__ import annotations

from collections.abc import Collection
from dataclasses import replace
from typing import TYPE_CHECKING

from bdops.cli.job_runner import ask_yes_no, report_window_fit, run_and_report, store, warn_expiring_tickets
from bdops.core.shell import quote
from bdops.errors import ExitCode
from bdops.jobs.executor import Limits
from bdops.jobs.forecast import measured
from bdops.jobs.launch import Site
from bdops.jobs.unfinished import reason_to_replan, same_work, unfinished_jobs
from bdops.render.jobs import plan_report

if TYPE_CHECKING:
    from bdops.cli.session import Session


def resume_if_paused(
    session: Session,
    site: Site,
    command: str,
    instances: Collection[str],
    limits: Limits,
    *,
    detailed_exitcode: bool = False,
) -> bool:
    """Offer to go on with the job that does the same and paused, and do so. False: there is none, or it is not wanted.

    `--yes` goes on. Raises what carrying out a job raises.
    """
    if session.take_plan is not None:
        return False
    found = same_work(unfinished_jobs(store(), site.cluster.name), command, instances)
    if found is None:
        return False
    if why := reason_to_replan(found, site):
        session.say(f"job {found.job.id} is not gone on with: {why}")
        return False
    session.say(f"this goes on with job {found.words}; to begin anew: bdops jobs abort {quote(found.job.id)}")
    report = plan_report(found.rest)
    if session.dry_run or session.output == "table":
        session.show(replace(report, facts={"job": found.job.id, **report.facts}))
    if session.dry_run:
        if detailed_exitcode:
            session.exit_code = ExitCode.CHANGES_PENDING
        return True
    warn_expiring_tickets(session, site, found.rest)
    if limits.left_s is not None and found.rest.waves:
        report_window_fit(session, found.rest, limits.left_s, measured(found.plan.steps, found.state))
    if not ask_yes_no(session, "Go on with it?"):
        return False
    run_and_report(session, found.job, site, limits)
    return True
