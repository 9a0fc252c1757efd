"""bdops doctor: what jobs, or anyone, left behind, and putting it right; and whether bdops gets in everywhere."""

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

app = App(cls=OwnCommandGroup, help="Find and remove what jobs, or anyone, left behind.")


@app.command()
def doctor(
    ctx: typer.Context,
    selector: SelectorArgument = None,
    fix: Annotated[bool, typer.Option("--fix", help="Remove what is not in use. Asks first.")] = False,
    accept_risk: Annotated[
        list[str] | None,
        typer.Option(
            "--accept-risk", metavar="CODE", help="FOREIGN_SETTING: with --yes, remove what is not from your own jobs."
        ),
    ] = None,
) -> None:
    """Temporary settings, leases, acts on hosts and jobs that were never ended; exits 6 when it finds any.

    `bdops doctor connect` is another command: it tries every way into the servers.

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
        remains = find_stale_state(site, store())
        session.show(report(remains, clusters[0]))
        for name in sorted(READ_ONLY.intersection(components)):
            session.say(f"{clusters[0]}/{name} was left out: `bdops {quote(name)} doctor` looks at it")
        if fix and not session.dry_run and (remains.fixable or remains.idle or remains.foreign):
            remains = _fix(session, site, remains, accepted=bool(accept_risk))
        pending = ExitCode.CHANGES_PENDING if remains.found else ExitCode.OK
        session.exit_code = ExitCode.CONFIG if remains.unread else pending


def _fix(session: Session, site: Site, shown: StaleState, *, accepted: bool) -> StaleState:
    """Ask, remove what was shown and is still unused, and return what is left. Raises BdopsError."""
    from bdops.cli.job_runner import confirm, store
    from bdops.errors import BdopsError, Refused
    from bdops.jobs.stale import FOREIGN_SETTING, find_stale_state, remove, save_settings
    from bdops.storage.directories import private_folder, state_dir

    _require_no_job(shown)
    # A person at the prompt consents to these very settings. `--yes` was typed without seeing them.
    consents = accepted or not session.yes
    allowed = shown.fixable if consents else []
    folders = shown.idle + (shown.foreign if consents else [])
    for x in allowed:
        session.say(f"bdops did not set this, and will remove it: {x.component} {x.object}: {x.key} = {x.value}")
    confirm(session, f"Remove {len(allowed)} settings and {len(folders)} directories of ended actions?")
    now = find_stale_state(site, store())
    _require_no_job(now)
    chosen = [x for x in now.fixable if x in allowed]
    if chosen:
        path = save_settings(private_folder(state_dir() / "doctor"), site.cluster.name, chosen)
        session.say(f"the former values are in {path}")
    removable = [act for act in now.idle + now.foreign if act in folders]
    failed = remove(site, removable, chosen)
    for name, why in failed:
        session.say(f"bdops: {name}: {why.message}")
    if failed:
        raise BdopsError(f"{len(failed)} could not be removed", code="NOT_REMOVED")
    session.say(f"removed {len(chosen)} settings and {len(removable)} directories of ended actions")
    if shown.fixable and not allowed:
        raise Refused(
            f"{len(shown.fixable)} settings were not removed, because bdops did not set them",
            hint=f"If nobody needs them, add --accept-risk {FOREIGN_SETTING}",
            code="FOREIGN_SETTING",
        )
    return replace(
        now,
        stale_settings=tuple(x for x in now.stale_settings if x not in chosen),
        acts=tuple(act for act in now.acts if act not in removable),
    )


def _require_no_job(remains: StaleState) -> None:
    from bdops.jobs.lease import LeaseHeld

    if live := remains.live_lease:
        raise LeaseHeld(
            f"job {live.owner.job} of {live.owner.by} is at work on this cluster: what is set may be its own",
            hint="wait for it to end",
        )


@app.command(reads=True)
def connect(ctx: typer.Context, selector: SelectorArgument = None) -> None:
    """Try every way into each server, and say which line of the inventory to change; exits 4 when one is shut.

    SSH, and the ports by which bdops asks and changes: who answers there, TLS, the login. -v shows each server.

    Example: bdops doctor connect prod/kafka
    """
    from bdops.cli.endpoints import visits
    from bdops.core.report import Column, Report, Table
    from bdops.errors import ExitCode
    from bdops.render.endpoints import show_doors, summary

    session = get_session(ctx)
    found = visits(session, selector)
    shut = any(visit.state == "shut" for visit in found)
    if session.output == "table" and not session.columns:
        show_doors(found, verbose=session.verbose)
    else:
        columns = tuple(map(Column, ("server", "door", "port", "state", "login", "said", "change")))
        rows = ({**asdict(visit), "server": visit.name} for visit in found)
        table = Table(name="doors", columns=columns, rows=rows)
        session.show(Report(status="failed" if shut else "ok", summary=summary(found), tables=(table,)))
    session.exit_code = ExitCode.UNREACHABLE if shut else ExitCode.OK


def report(remains: StaleState, cluster: str) -> Report:
    """One row per thing that was found, with the way to put it right."""
    from bdops.core.report import Column, Report, Table

    rows: list[dict[str, Any]] = []
    for x in (*remains.stale_settings, *remains.tunings):
        job, kept = (by.get((x.component, x.object, x.key)) for by in (remains.lent, remains.kept))
        remedy = "bdops doctor --fix" if x.fixable else "by hand: it may be meant"
        if job:
            remedy = f"bdops jobs abort {quote(job)}"
        if kept and not job and not x.fixable:
            remedy = f"it is meant; `bdops jobs undo {quote(kept)}` takes it back"
        what, kind = f"{x.component} {x.object}: {x.key} = {x.value}", "kept" if x.tuning else "setting"
        rows.append({"kind": kind, "what": what, "harm": x.harm, "whose": job or kept, "remedy": remedy})
    for h in remains.leases:
        how = f"runs another {h.left_s} s" if h.left_s > 0 else "has run out"
        rows.append({"kind": "lease", "what": f"{h.host}: {how}", "whose": f"{h.owner.job}, {h.owner.by}"})
    remedies = dict.fromkeys(remains.idle, "bdops doctor --fix") | dict.fromkeys(
        remains.foreign, "Ask the job's owner. If it is over: bdops doctor --fix --accept-risk FOREIGN_SETTING"
    )
    for a in remains.acts:
        remedy = "wait for it" if a.running else remedies.get(a, "resume or abort its job")
        rows.append({"kind": "act", "what": f"{a.host}: {a.id}", "remedy": remedy})
    for j in remains.open_jobs:
        harm = j.state().why or "what it has started may still run, until it is resumed or aborted"
        rows.append({"kind": "job", "what": j.id, "harm": harm, "remedy": f"bdops jobs resume {quote(j.id)}"})
    rows += [{"kind": "unread", "what": what, "harm": why} for what, why in remains.unread.items()]
    columns = (Column("kind"), Column("what"), Column("harm"), Column("whose"), Column("remedy"))
    found = len(rows) - len(remains.tunings)
    status = "unknown" if remains.unread else "warning" if found else "ok"
    return Report(
        status=status,  # type: ignore[arg-type]
        summary=f"{cluster}: {found} found" if found else f"{cluster}: nothing left behind",
        tables=(Table(name="remains", columns=columns, rows=rows, empty="nothing left behind"),),
    )
