"""`bdops doctor`: finds and removes what was left behind on a cluster, and tests connections."""

from __future__ import annotations

from dataclasses import asdict, replace
from typing import TYPE_CHECKING, Annotated, Any

import typer

from bdops.cli.application import App, OwnCommandGroup
from bdops.cli.options import SelectorArgument
from bdops.cli.session import get_session
from bdops.core.shell import quote

if TYPE_CHECKING:
    from bdops.cli.session import Session
    from bdops.core.report import Report
    from bdops.jobs.launch import Site
    from bdops.jobs.stale import StaleState
    from bdops.plugin.driver import StaleSetting

app = App(cls=OwnCommandGroup, help="Test connections, or clean up after interrupted jobs.")


@app.command()
def doctor(
    ctx: typer.Context,
    selector: SelectorArgument = None,
    fix: Annotated[bool, typer.Option("--fix", help="Remove what is not in use. Asks first.")] = False,
    accept_risk: Annotated[
        list[str] | None,
        typer.Option(
            "--accept-risk",
            metavar="CODE",
            help="FOREIGN_SETTING: with --yes, also remove what your own jobs did not create.",
        ),
    ] = None,
) -> None:
    """Find and clean up what jobs have left behind.

    Lists temporary settings, leases, action directories on hosts, and unfinished jobs. Exits 6 if there are any.

    To test the connections to the servers, run `bdops doctor connect`.

    Example: bdops doctor --fix --dry-run
    """
    from bdops.cli.job_runner import store
    from bdops.cli.site import open_site
    from bdops.errors import ExitCode, UsageError
    from bdops.jobs.stale import FOREIGN_SETTING, find_stale_state
    from bdops.registry import READ_ONLY

    session = get_session(ctx)
    if unknown := set(accept_risk or ()) - {FOREIGN_SETTING}:
        raise UsageError(f"--accept-risk {min(unknown)}: the only rule of this command is {FOREIGN_SETTING}")
    selections = session.selections(None, selector)
    clusters = list(dict.fromkeys(s.deployment.cluster for s in selections))
    if len(clusters) != 1:
        raise UsageError(f"this command takes one cluster at a time, and these match: {', '.join(clusters)}")
    components = [s.deployment.component for s in selections if s.deployment.cluster == clusters[0]]
    with open_site(session, clusters[0], components) as site:
        stale = find_stale_state(site, store())
        session.show(report(stale, clusters[0]))
        for name in sorted(READ_ONLY.intersection(components)):
            session.say(f"{clusters[0]}/{name} was skipped. Use `bdops {quote(name)} doctor`")
        if fix and not session.dry_run and (stale.fixable or stale.idle or stale.foreign):
            stale = _fix(session, site, stale, accepted=bool(accept_risk))
        pending = ExitCode.CHANGES_PENDING if stale.is_stale else ExitCode.OK
        session.exit_code = ExitCode.CONFIG if stale.unread else pending


def _fix(session: Session, site: Site, shown: StaleState, *, accepted: bool) -> StaleState:
    """Confirm, then remove what was shown and is still unused. Return what remains. Raises BdopsError."""
    from bdops.cli.job_runner import confirm, store
    from bdops.errors import BdopsError, Refused
    from bdops.jobs.stale import FOREIGN_SETTING, find_stale_state, remove, save_settings
    from bdops.storage.directories import private_folder, state_dir

    _require_no_job(shown)
    # Confirming at the prompt covers exactly these settings, but `--yes` was typed without seeing them.
    consents = accepted or not session.yes
    allowed = shown.fixable if consents else []
    directories = shown.idle + (shown.foreign if consents else [])
    for setting in allowed:
        session.say(
            f"bdops did not set this, and will remove it: {setting.component} {setting.object}: "
            f"{setting.key} = {setting.value}"
        )
    confirm(session, f"Remove {len(allowed)} settings and {len(directories)} directories of ended actions?")
    now = find_stale_state(site, store())
    _require_no_job(now)
    chosen = [setting for setting in now.fixable if setting in allowed]
    if chosen:
        path = save_settings(private_folder(state_dir() / "doctor"), site.cluster.name, chosen)
        session.say(f"the previous values are in {path}")
    removable = [directory for directory in now.idle + now.foreign if directory in directories]
    failed = remove(site, removable, chosen)
    for name, error in failed:
        session.say(f"bdops: {name}: {error.message}")
    if failed:
        raise BdopsError(f"{len(failed)} could not be removed", code="NOT_REMOVED")
    session.say(f"removed {len(chosen)} settings and {len(removable)} directories of ended actions")
    if shown.fixable and not allowed:
        raise Refused(
            f"{len(shown.fixable)} settings were not removed, because bdops did not set them",
            hint=f"If they are not needed, add --accept-risk {FOREIGN_SETTING}",
            code="FOREIGN_SETTING",
        )
    return replace(
        now,
        stale_settings=tuple(setting for setting in now.stale_settings if setting not in chosen),
        directories=tuple(directory for directory in now.directories if directory not in removable),
    )


def _require_no_job(stale: StaleState) -> None:
    from bdops.jobs.lease import LeaseHeld

    if live := stale.live_lease:
        raise LeaseHeld(
            f"job {live.owner.job} of {live.owner.by} is running on this cluster, and may need these settings",
            hint="Wait for that job to end.",
        )


@app.command(reads=True)
def connect(ctx: typer.Context, selector: SelectorArgument = None) -> None:
    """Test the connection to every server.

    Tests SSH and each API port: which service responds, TLS, and authentication. For each failure it shows the
    inventory line to change, and it exits 4. -v lists each server.

    Example: bdops doctor connect prod/kafka
    """
    from bdops.cli.endpoints import probe_selection
    from bdops.core.report import Column, Report, Table
    from bdops.errors import ExitCode
    from bdops.render.endpoints import show_endpoints, summary

    session = get_session(ctx)
    results = probe_selection(session, selector)
    failed = any(result.state == "shut" for result in results)
    if session.output == "table" and not session.columns:
        show_endpoints(results, verbose=session.verbose)
    else:
        columns = tuple(map(Column, ("server", "door", "port", "state", "login", "said", "change")))
        rows = ({**asdict(result), "server": result.name} for result in results)
        table = Table(name="doors", columns=columns, rows=rows)
        session.show(Report(status="failed" if failed else "ok", summary=summary(results), tables=(table,)))
    session.exit_code = ExitCode.UNREACHABLE if failed else ExitCode.OK


def report(stale: StaleState, cluster: str) -> Report:
    """Return one row per finding, with its remedy."""
    from bdops.core.report import Column, Report, Table

    rows = [_setting_row(setting, stale) for setting in (*stale.stale_settings, *stale.tunings)]
    for lease in stale.leases:
        expiry = f"expires in {lease.left_s} s" if lease.left_s > 0 else "expired"
        rows.append(
            {"kind": "lease", "what": f"{lease.host}: {expiry}", "whose": f"{lease.owner.job}, {lease.owner.by}"}
        )
    remedies = dict.fromkeys(stale.idle, "bdops doctor --fix") | dict.fromkeys(
        stale.foreign, "Ask the job's owner. If it is over: bdops doctor --fix --accept-risk FOREIGN_SETTING"
    )
    for directory in stale.directories:
        remedy = "wait for it" if directory.running else remedies.get(directory, "resume or abort its job")
        rows.append({"kind": "act", "what": f"{directory.host}: {directory.id}", "remedy": remedy})
    for job in stale.open_jobs:
        harm = job.state().why or "work that it started may keep running until it is resumed or aborted"
        rows.append({"kind": "job", "what": job.id, "harm": harm, "remedy": f"bdops jobs resume {quote(job.id)}"})
    rows += [{"kind": "unread", "what": source, "harm": error} for source, error in stale.unread.items()]
    columns = (Column("kind"), Column("what"), Column("harm"), Column("whose"), Column("remedy"))
    count = len(rows) - len(stale.tunings)
    return Report(
        status="unknown" if stale.unread else "warning" if count else "ok",
        summary=f"{cluster}: {count} found" if count else f"{cluster}: nothing left behind",
        tables=(Table(name="remains", columns=columns, rows=rows, empty="nothing left behind"),),
    )


def _setting_row(setting: StaleSetting, stale: StaleState) -> dict[str, Any]:
    key = setting.component, setting.object, setting.key
    overridden_by, kept_by = stale.overridden_by.get(key), stale.kept.get(key)
    if overridden_by:
        remedy = f"bdops jobs abort {quote(overridden_by)}"
    elif setting.fixable:
        remedy = "bdops doctor --fix"
    elif kept_by:
        remedy = f"it is intentional; `bdops jobs undo {quote(kept_by)}` reverts it"
    else:
        remedy = "remove it by hand, unless it is intentional"
    return {
        "kind": "kept" if setting.tuning else "setting",
        "what": f"{setting.component} {setting.object}: {setting.key} = {setting.value}",
        "harm": setting.harm,
        "whose": overridden_by or kept_by,
        "remedy": remedy,
    }
