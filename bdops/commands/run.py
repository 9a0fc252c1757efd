"""`bdops run`: plans a playbook, shows it, confirms it, and runs it as one job."""

from __future__ import annotations

from collections.abc import Sequence
from pathlib import Path
from typing import TYPE_CHECKING, Annotated, Any

import typer

from bdops.cli import rolling
from bdops.cli.application import App, Command
from bdops.cli.session import get_session
from bdops.errors import BdopsError, ExitCode, Refused, UsageError

if TYPE_CHECKING:
    from bdops.cli.session import Session
    from bdops.commands.playbook import Commands
    from bdops.commands.playbook_preflight import Trial
    from bdops.core.model import Cluster
    from bdops.core.plan import Step, Target
    from bdops.core.playbook_step import PlaybookArguments
    from bdops.core.report import Report
    from bdops.jobs.launch import Site
    from bdops.jobs.planning import Planned
    from bdops.playbooks.model import Playbook
    from bdops.playbooks.planning import ClusterContext

app = App(help="Run a playbook as one job.")

_SUFFIXES = (".yaml", ".yml")
_ON_HOSTS = frozenset({"exec", "pull", "restart", "start", "stop"})
"""The verbs of operations that log in to the selected hosts."""


class PlaybookCommand(Command):
    """A command whose `--help` shows the playbook's own help if a playbook is named."""

    def parse_args(self, ctx: Any, args: list[str]) -> list[str]:
        words = [a for a in args if a != "--help"]
        if words and words != args and not ctx.resilient_parsing:
            given, _, _ = self.make_parser(ctx).parse_args(words)
            word = str(given.get("playbook") or "")
            from bdops.playbooks.planning import playbook_help
            from bdops.storage.resources import shipped_playbooks

            if word.endswith(_SUFFIXES) or word in shipped_playbooks():
                print(playbook_help(_load(Path(word))), end="")
                raise typer.Exit
        return super().parse_args(ctx, args)


@app.command(cls=PlaybookCommand)
def run(
    ctx: typer.Context,
    playbook: Annotated[
        Path | None,
        typer.Argument(
            metavar="[PLAYBOOK]",
            help="A file, or the name of a playbook that comes with bdops, such as nightly; without it they are "
            "listed. `bdops run PLAYBOOK --help` shows its parameters.",
        ),
    ] = None,
    extra: Annotated[
        list[str] | None,
        typer.Option("-e", "--extra", metavar="NAME=VALUE", help="A parameter of the playbook. May be repeated."),
    ] = None,
    detailed_exitcode: rolling.DetailedExitcode = False,
    accept_risk: Annotated[
        list[str] | None,
        typer.Option("--accept-risk", metavar="CODE", help="SECRET_IN_PLAN: let the job's plan store a secret."),
    ] = None,
) -> None:
    """Run a playbook as one job.

    The whole playbook is planned and shown first. It can be paused, killed and resumed.

    A dry run also tests the logins and permissions that the steps need, and exits 4 if one is missing.

    Example: bdops run nightly -e keep='7d 4w' --dry-run
    """
    session = get_session(ctx)
    if playbook is None:
        if extra or session.yes or session.dry_run:
            raise UsageError("no playbook was named", hint="List the playbooks with `bdops run`.")
        session.show(_playbook_list())
        return
    from bdops.cli.job_runner import confirm, run_and_report, store
    from bdops.cli.site import open_site
    from bdops.commands.operations import operations
    from bdops.commands.playbook import playbook_driver
    from bdops.jobs.executor import Limits
    from bdops.playbooks.planning import first_questions, plan_targets, resolve_parameters

    book = _load(playbook)
    parameters = resolve_parameters(book, extra or ())
    cluster = _one_cluster(session)
    targets = tuple(
        map(_resolve_archive_path, plan_targets(book, parameters, _surroundings(session, cluster), operations()))
    )
    _require_no_secret(targets, accept_risk or ())
    with open_site(session, cluster.name, ["playbook"], {"playbook": playbook_driver}) as site:
        playbook_runner: Any = site.drivers["playbook"]
        planned, previews = _planned(session, site, book, targets)
        if session.dry_run:
            _dry_run(session, site, planned, previews, detailed_exitcode=detailed_exitcode)
            return
        _show(session, planned, previews, ())
        questions = playbook_runner.operations.answered = first_questions(planned.plan.steps)
        confirm(session, _confirmation(questions))
        job = store().create(planned.plan)
        run_and_report(session, job, site, Limits())


def _require_no_secret(targets: Sequence[Target], accepted: Sequence[str]) -> None:
    """Raise Refused for a secret. The plan must store steps and parameters exactly, so it cannot redact them."""
    from bdops.core.loss import SECRET_IN_PLAN
    from bdops.core.redaction import redact_data

    if others := set(accepted) - {SECRET_IN_PLAN}:
        raise UsageError(
            f"--accept-risk {min(others)}: the only rule of this command is {SECRET_IN_PLAN}",
            hint="Set `accept_risk` of the step in the playbook's file",
        )
    for target in () if accepted else targets:
        if redact_data(dict(target.args)) != target.args:
            raise Refused(
                "a step or a parameter seems to have a secret, which the job's plan file would store",
                where=target.args["where"],
                hint=f"Read the secret from a file on the host, or add --accept-risk {SECRET_IN_PLAN}",
                code="SECRET_IN_PLAN",
            )


def _planned(
    session: Session, site: Site, book: Playbook, targets: tuple[Target, ...]
) -> tuple[Planned, list[tuple[Step, Planned]]]:
    """Return the playbook's plan, and a preview of each operation's plan."""
    from bdops.cli.job_runner import build_plan
    from bdops.jobs.planning import Part

    playbook_runner: Any = site.drivers["playbook"]
    part = Part(
        component="playbook",
        driver=playbook_runner,
        instances=(),
        names=(),
        targets=lambda driver, state, names: targets,
    )
    planned = build_plan(session, site, f"run {book.name}", [part], {})
    session.say(f"inventory: {session.inventory().source}; cluster: {site.cluster.name}")
    _require_known_checks(planned, site.cluster)
    previews = _previews(session, playbook_runner.operations, planned)
    return _merge_previews(session, site, planned, previews), previews


def _merge_previews(session: Session, site: Site, planned: Planned, previews: list[tuple[Step, Planned]]) -> Planned:
    """Add the consequences, losses, waits and accepted risks of the operations to the playbook's plan."""
    from dataclasses import replace

    from bdops.cli.review import add_review
    from bdops.core.review import Review
    from bdops.jobs.planning import Planned

    session.review = Review(consequences=tuple(f"{s.name}: {c}" for s, p in previews for c in p.plan.consequences))
    waits, accepted = (r for _, p in previews for r in p.waits), (r for _, p in previews for r in p.accepted)
    losses = tuple(replace(entry, step=s.id, action="operation") for s, p in previews for entry in p.plan.losses)
    planned = Planned(plan=replace(planned.plan, losses=losses), waits=tuple(waits), accepted=tuple(accepted))
    return replace(planned, plan=add_review(session, planned, site))


def _dry_run(
    session: Session, site: Site, planned: Planned, previews: list[tuple[Step, Planned]], *, detailed_exitcode: bool
) -> None:
    """Do a dry run: test the logins and permissions, show the plans, and set the exit code."""
    from bdops.cli.review import write_plan_files
    from bdops.commands.playbook_preflight import trials

    write_plan_files(session, planned.plan)
    tried = trials(session, site.cluster, planned.plan, site.pool)
    _show(session, planned, previews, tried)
    session.exit_code = ExitCode.CHANGES_PENDING if detailed_exitcode else ExitCode.OK
    if any(trial.outcome == "missing" and trial.stops for trial in tried):
        session.exit_code = ExitCode.UNREACHABLE


def _playbook_list() -> Report:
    """List the shipped playbooks, and those in ./playbooks."""
    from bdops.core.report import Column, Report, Table
    from bdops.playbooks.load import read_summary
    from bdops.storage.resources import shipped_playbooks

    files = shipped_playbooks()
    known = {file.resolve() for file in files.values()}
    files |= {str(file): file for file in sorted(Path("playbooks").glob("*.y*ml")) if file.resolve() not in known}
    rows = [{"playbook": name, "purpose": read_summary(file) or "(it has no help)"} for name, file in files.items()]
    columns = (Column("playbook"), Column("purpose", "what it does"))
    return Report(
        summary="`bdops run PLAYBOOK --help` shows its parameters and steps",
        tables=(Table(name="playbooks", columns=columns, rows=rows),),
    )


def _confirmation(questions: Sequence[str]) -> str:
    """Combine the playbook's initial questions with the confirmation, so that one answer is enough."""
    if len(questions) < 2:
        return "\n".join((*questions, "If so, run this plan?" if questions else "Run this plan?"))
    return "\n".join((*(f"- {question}" for question in questions), "If yes to all, run this plan?"))


def _resolve_archive_path(target: Target) -> Target:
    """Make a step's archive directory absolute, because a resume may run in another directory."""
    from dataclasses import replace

    from bdops.core.playbook_step import PlaybookArguments
    from bdops.core.step_arguments import step_arguments

    args = step_arguments(target, PlaybookArguments)
    if not args.archive or "archive" in args.left:
        return target
    return replace(target, args={**target.args, "archive": str(Path(args.archive).expanduser().absolute())})


def _load(path: Path) -> Playbook:
    from bdops.commands.operations import operations
    from bdops.playbooks.load import load_playbook
    from bdops.storage.resources import shipped_playbooks

    return load_playbook(shipped_playbooks().get(str(path), path), operations())


def _one_cluster(session: Session) -> Cluster:
    """Return the playbook's cluster. Raises UsageError unless exactly one is selected."""
    clusters = session.inventory().clusters
    chosen = [c for c in clusters if session.cluster in (None, c.name)]
    if len(chosen) != 1:
        names = ", ".join(c.name for c in clusters)
        what = "a playbook works on one cluster" if chosen else f"there is no cluster {session.cluster!r}"
        raise UsageError(f"{what}, and the inventory has {names}", hint="Choose one with -c CLUSTER.")
    return chosen[0]


def _surroundings(session: Session, cluster: Cluster) -> ClusterContext:
    from bdops.inventory.selectors import select, select_hosts
    from bdops.playbooks.planning import ClusterContext
    from bdops.registry import settings

    return ClusterContext(
        cluster=cluster.name,
        components=tuple(d.component for d in cluster.deployments),
        engines=tuple(d.component for d in cluster.deployments if settings(d.component).engine),
        hosts=lambda selector: [
            {"name": h.name, "address": h.address, "rack": h.rack or ""}
            for h in select_hosts(session.inventory(), selector, cluster=cluster.name)
        ],
        instances=lambda selector: [
            {
                "name": i.name,
                "host": i.host.name,
                "component": i.component,
                "process": i.process or "",
                "roles": sorted(i.roles),
            }
            for i in select(session.inventory(), selector, cluster=cluster.name)
        ],
    )


def _require_known_checks(planned: Planned, cluster: Cluster) -> None:
    """Raise ConfigError if a step waits for a check that the cluster does not have."""
    from fnmatch import fnmatchcase

    from bdops.core.playbook_step import PlaybookArguments
    from bdops.core.step_arguments import step_arguments
    from bdops.errors import ConfigError
    from bdops.registry import component

    waits = [step_arguments(s, PlaybookArguments) for s in planned.plan.steps if s.acts == ("wait-for",)]
    if not any(args.wait and args.wait.codes for args in waits):
        return
    known = [c.code for name in ("host", *(d.component for d in cluster.deployments)) for c in component(name).checks]
    for args in waits:
        for pattern in args.wait.codes if args.wait else ():
            if not any(fnmatchcase(code, pattern) for code in known):
                raise ConfigError(
                    f"wait_for.codes: no check of {cluster.name} is called {pattern}",
                    where=args.where,
                    hint="List the checks with `bdops docs checks`.",
                    code="PLAYBOOK_INVALID",
                )


def _validate_selectors(session: Session, args: PlaybookArguments) -> None:
    """Raise UsageError for a selector that is already known and matches nothing.

    Raises Unreachable if a required step needs hosts without SSH, since earlier steps would already have made changes.
    """
    from bdops.cli.host_batches import require_logins
    from bdops.inventory.selectors import select_cluster_hosts

    wait_selector = args.wait.selector if args.wait and "wait" not in args.left else None
    operation_selector = args.given.get("selector") if "given" not in args.left else None
    # A step that is planned now reports this itself.
    is_required = (args.reads or args.late) and not (args.go_on or args.when)
    on_hosts = is_required and args.do is not None and args.do.split()[-1] in _ON_HOSTS
    for selector in filter(None, (operation_selector, wait_selector)):
        hosts = select_cluster_hosts(session.inventory(), str(selector), cluster=session.cluster)
        if selector == operation_selector and on_hosts:
            require_logins([host for _, host in hosts])


def _previews(session: Session, commands: Commands, planned: Planned) -> list[tuple[Step, Planned]]:
    """Plan every operation against the current state. An error is raised with its step's name and location."""
    from bdops.core.playbook_step import PlaybookArguments
    from bdops.core.step_arguments import step_arguments

    previews: list[tuple[Step, Planned]] = []
    for step in planned.plan.steps:
        args = step_arguments(step, PlaybookArguments)
        if step.acts == ("skip",):
            continue
        taken: list[Planned] = []
        try:
            _validate_selectors(session, args)
            if step.acts == ("operation",) and not args.reads and not args.late:
                commands.call(args, None, lambda p, site, taken=taken: taken.append(p))  # type: ignore[misc]
        except BdopsError as e:
            e.message = f"{step.name}: {e.message}"
            e.where = args.where + (f" ({e.where})" if e.where else "")
            if e.hint and any(reason.override for reason in e.data.get("reasons", ())):
                e.hint += (
                    ". In a playbook, set `accept_risk` on the step. The playbook's --help shows the parameter for it"
                )
            raise
        previews += [(step, p) for p in taken]
    return previews


def _show(session: Session, planned: Planned, previews: list[tuple[Step, Planned]], tried: Sequence[Trial]) -> None:
    """Show the steps, each step's preview, and the tested logins. Machine-readable output is one document."""
    from dataclasses import asdict, replace

    from bdops.cli.job_runner import paused_jobs
    from bdops.render.plans import plan_report

    whole = plan_report(planned.plan, paused=paused_jobs(planned.plan.cluster), headline=session.output == "table")
    reports = [(step, plan_report(p.plan, waits=p.waits, accepted=p.accepted)) for step, p in previews]
    if session.output != "table":
        if session.dry_run:
            plans = [
                {
                    "step": step.id,
                    "name": step.name,
                    **{k.lstrip("_"): v for k, v in r.facts.items()},
                    **{table.name: list(table.rows) for table in r.tables},
                }
                for step, r in reports
            ]
            facts = {**whole.facts, "_plans": plans, "_logins": [asdict(trial) for trial in tried]}
            lacks = any(trial.outcome == "missing" and trial.stops for trial in tried)
            session.show(replace(whole, facts=facts, status="failed" if lacks else whole.status))
        return
    session.show(whole)
    for step, report in reports:
        print(f"\nstep {step.id}, {step.name}, as it is now:")
        session.show(report)
    if tried:
        from bdops.commands.playbook_preflight import format_trials

        print("", *format_trials(tried), sep="\n")
