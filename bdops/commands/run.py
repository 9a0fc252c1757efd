"""`bdops run`: a playbook, planned whole, shown, asked for, and carried out as one job."""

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
    from bdops.playbooks.planning import Surroundings

app = App(help="Run a playbook: operations, one after the other, as one job.")

_SUFFIXES = (".yaml", ".yml")
_ON_HOSTS = frozenset({"exec", "pull", "restart", "start", "stop"})
"""The last words of operations that log in to the hosts of their selector."""


class PlaybookCommand(Command):
    """`--help` beside a playbook is that playbook's."""

    def parse_args(self, ctx: Any, args: list[str]) -> list[str]:
        words = [a for a in args if a != "--help"]
        if words and words != args and not ctx.resilient_parsing:
            given, _, _ = self.make_parser(ctx).parse_args(words)
            word = str(given.get("playbook") or "")
            from bdops.playbooks.planning import help_of
            from bdops.storage.resources import shipped_playbooks

            if word.endswith(_SUFFIXES) or word in shipped_playbooks():
                print(help_of(_loaded(Path(word))), end="")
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
    """Run a playbook: it is planned whole and shown first, journaled, and can be paused, killed and resumed.

    A dry run also tries the logins and rights that the steps need, and exits 4 when one is missing.

    Example: bdops run nightly -e keep='7d 4w' --dry-run
    """
    session = get_session(ctx)
    if playbook is None:
        if extra or session.yes or session.dry_run:
            raise UsageError("which playbook?", hint="`bdops run` alone lists them")
        session.show(_catalogue())
        return
    from bdops.cli.job_runner import confirm, run_and_report, store
    from bdops.cli.site import open_site
    from bdops.commands.operations import operations
    from bdops.commands.playbook import playbook_driver
    from bdops.jobs.executor import Limits
    from bdops.playbooks.planning import first_questions, parameters_of, targets_of

    book = _loaded(playbook)
    parameters = parameters_of(book, extra or ())
    cluster = _one_cluster(session)
    targets = tuple(map(_found_again, targets_of(book, parameters, _surroundings(session, cluster), operations())))
    _require_no_secret(targets, accept_risk or ())
    with open_site(session, cluster.name, ["playbook"], {"playbook": playbook_driver}) as site:
        actor: Any = site.drivers["playbook"]
        planned, previews = _planned(session, site, book, targets)
        if session.dry_run:
            _rehearse(session, site, planned, previews, detailed_exitcode=detailed_exitcode)
            return
        _show(session, planned, previews, ())
        questions = actor.operations.answered = first_questions(planned.plan.steps)
        confirm(session, _one_question(questions))
        job = store().create(planned.plan)
        run_and_report(session, job, site, Limits())


def _require_no_secret(targets: Sequence[Target], accepted: Sequence[str]) -> None:
    """Raises Refused. The plan must store steps and parameters exactly, so they cannot be redacted."""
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
    """The playbook's plan, and those of its operations as they would be now."""
    from bdops.cli.job_runner import build_plan
    from bdops.jobs.planning import Part

    actor: Any = site.drivers["playbook"]
    part = Part(
        component="playbook", driver=actor, instances=(), names=(), targets=lambda driver, state, names: targets
    )
    planned = build_plan(session, site, f"run {book.name}", [part], {})
    session.say(f"inventory: {session.inventory().source}; cluster: {site.cluster.name}")
    _require_known_checks(planned, site.cluster)
    previews = _previews(session, actor.operations, planned)
    return _with_review(session, site, planned, previews), previews


def _with_review(session: Session, site: Site, planned: Planned, previews: list[tuple[Step, Planned]]) -> Planned:
    """The playbook's plan, with the consequences, losses, waits and accepted risks of its operations."""
    from dataclasses import replace

    from bdops.cli.review import add_review
    from bdops.core.review import Review
    from bdops.jobs.planning import Planned

    session.review = Review(consequences=tuple(f"{s.name}: {c}" for s, p in previews for c in p.plan.consequences))
    waits, accepted = (r for _, p in previews for r in p.waits), (r for _, p in previews for r in p.accepted)
    losses = tuple(replace(entry, step=s.id, action="operation") for s, p in previews for entry in p.plan.losses)
    planned = Planned(plan=replace(planned.plan, losses=losses), waits=tuple(waits), accepted=tuple(accepted))
    return replace(planned, plan=add_review(session, planned, site))


def _rehearse(
    session: Session, site: Site, planned: Planned, previews: list[tuple[Step, Planned]], *, detailed_exitcode: bool
) -> None:
    """The dry run: try the logins and rights, show all, and set the exit code."""
    from bdops.cli.review import write_plan_files
    from bdops.commands.playbook_preflight import trials

    write_plan_files(session, planned.plan)
    tried = trials(session, site.cluster, planned.plan, site.pool)
    _show(session, planned, previews, tried)
    session.exit_code = ExitCode.CHANGES_PENDING if detailed_exitcode else ExitCode.OK
    if any(trial.outcome == "missing" and trial.stops for trial in tried):
        session.exit_code = ExitCode.UNREACHABLE


def _catalogue() -> Report:
    """A line for each playbook: those that come with bdops, and those in the folder `playbooks` here."""
    from bdops.core.report import Column, Report, Table
    from bdops.playbooks.load import purpose_of
    from bdops.storage.resources import shipped_playbooks

    files = shipped_playbooks()
    known = {file.resolve() for file in files.values()}
    files |= {str(file): file for file in sorted(Path("playbooks").glob("*.y*ml")) if file.resolve() not in known}
    rows = [{"playbook": name, "purpose": purpose_of(file) or "(it has no help)"} for name, file in files.items()]
    columns = (Column("playbook"), Column("purpose", "what it does"))
    return Report(
        summary="`bdops run PLAYBOOK --help` shows its parameters and steps",
        tables=(Table(name="playbooks", columns=columns, rows=rows),),
    )


def _one_question(questions: Sequence[str]) -> str:
    """The playbook's own first questions and ours, so that one answer is enough."""
    if len(questions) < 2:
        return "\n".join((*questions, "If so, carry this out?" if questions else "Carry this out?"))
    return "\n".join((*(f"- {question}" for question in questions), "If yes to all, carry this out?"))


def _found_again(target: Target) -> Target:
    """The step with its folder of this machine as it is from anywhere: a resume may come from another one."""
    from dataclasses import replace

    from bdops.core.playbook_step import PlaybookArguments
    from bdops.core.step_arguments import step_arguments

    told = step_arguments(target, PlaybookArguments)
    if not told.archive or "archive" in told.left:
        return target
    return replace(target, args={**target.args, "archive": str(Path(told.archive).expanduser().absolute())})


def _loaded(path: Path) -> Playbook:
    from bdops.commands.operations import operations
    from bdops.playbooks.load import load_playbook
    from bdops.storage.resources import shipped_playbooks

    return load_playbook(shipped_playbooks().get(str(path), path), operations())


def _one_cluster(session: Session) -> Cluster:
    """The cluster that the playbook works on. Raises UsageError when several are there and none is named."""
    clusters = session.inventory().clusters
    chosen = [c for c in clusters if session.cluster in (None, c.name)]
    if len(chosen) != 1:
        names = ", ".join(c.name for c in clusters)
        what = "a playbook works on one cluster" if chosen else f"there is no cluster {session.cluster!r}"
        raise UsageError(f"{what}, and the inventory has {names}", hint="name one: -c CLUSTER")
    return chosen[0]


def _surroundings(session: Session, cluster: Cluster) -> Surroundings:
    from bdops.inventory.selectors import select, select_hosts
    from bdops.playbooks.planning import Surroundings
    from bdops.registry import settings

    return Surroundings(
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
    """Raise ConfigError for a wait for checks that the cluster does not have: it would wait in vain."""
    from fnmatch import fnmatchcase

    from bdops.core.playbook_step import PlaybookArguments
    from bdops.core.step_arguments import step_arguments
    from bdops.errors import ConfigError
    from bdops.registry import component

    waits = [step_arguments(s, PlaybookArguments) for s in planned.plan.steps if s.acts == ("wait-for",)]
    if not any(told.wait and told.wait.codes for told in waits):
        return
    known = [c.code for name in ("host", *(d.component for d in cluster.deployments)) for c in component(name).checks]
    for told in waits:
        for pattern in told.wait.codes if told.wait else ():
            if not any(fnmatchcase(code, pattern) for code in known):
                raise ConfigError(
                    f"wait_for.codes: no check of {cluster.name} is called {pattern}",
                    where=told.where,
                    hint="docs/checks.md lists them",
                    code="PLAYBOOK_INVALID",
                )


def _require_something(session: Session, told: PlaybookArguments) -> None:
    """Raise UsageError for a selector that is known now, and names nothing.

    Raises Unreachable where a step that must not fail needs hosts that take no logins: steps before it change things.
    """
    from bdops.cli.host_batches import require_logins
    from bdops.inventory.selectors import select_cluster_hosts

    of_wait = told.wait.selector if told.wait and "wait" not in told.left else None
    of_operation = told.given.get("selector") if "given" not in told.left else None
    # What is planned now says so itself.
    surely = (told.reads or told.late) and not (told.go_on or told.when)
    on_hosts = surely and told.do is not None and told.do.split()[-1] in _ON_HOSTS
    for selector in filter(None, (of_operation, of_wait)):
        found = select_cluster_hosts(session.inventory(), str(selector), cluster=session.cluster)
        if selector == of_operation and on_hosts:
            require_logins([host for _, host in found])


def _previews(session: Session, commands: Commands, planned: Planned) -> list[tuple[Step, Planned]]:
    """The plan of every operation as it is now. Raises what speaks against one, with the step it is of."""
    from bdops.core.playbook_step import PlaybookArguments
    from bdops.core.step_arguments import step_arguments

    found: list[tuple[Step, Planned]] = []
    for step in planned.plan.steps:
        told = step_arguments(step, PlaybookArguments)
        if step.acts == ("skip",):
            continue
        taken: list[Planned] = []
        try:
            _require_something(session, told)
            if step.acts == ("operation",) and not told.reads and not told.late:
                commands.call(told, None, lambda p, site, taken=taken: taken.append(p))  # type: ignore[misc]
        except BdopsError as e:
            e.message = f"{step.name}: {e.message}"
            e.where = told.where + (f" ({e.where})" if e.where else "")
            if e.hint and "--accept-risk" in e.hint:
                e.hint += ". In a playbook that is `accept_risk` of the step: its --help shows a parameter that sets it"
            raise
        found += [(step, p) for p in taken]
    return found


def _show(session: Session, planned: Planned, previews: list[tuple[Step, Planned]], tried: Sequence[Trial]) -> None:
    """The steps, the plan of each as it is now, and the logins that were tried; for a program one answer with all."""
    from dataclasses import asdict, replace

    from bdops.cli.job_runner import paused_jobs
    from bdops.render.jobs import plan_report

    whole = plan_report(planned.plan, paused=paused_jobs(planned.plan.cluster))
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
        from bdops.commands.playbook_preflight import lines_of

        print("", *lines_of(tried), sep="\n")
