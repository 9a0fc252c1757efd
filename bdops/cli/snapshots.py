"""`bdops COMPONENT snapshot`: the commands that all components share, and the helpers for their own commands."""

from __future__ import annotations

from collections.abc import Callable, Collection, Iterator, Sequence
from contextlib import contextmanager
from dataclasses import dataclass
from datetime import UTC, datetime
from typing import TYPE_CHECKING, Annotated, Any

import typer

from bdops.cli.application import App
from bdops.cli.options import SelectorArgument, parse_option, parse_time
from bdops.cli.rolling import AcceptRisk, accepted_risks, plan_and_run
from bdops.cli.session import Session, get_session
from bdops.errors import ExitCode, UsageError

if TYPE_CHECKING:
    from bdops.core.model import Deployment
    from bdops.core.plan import Target
    from bdops.core.report import Report
    from bdops.jobs.launch import Site
    from bdops.snapshots.planning import Proposal, RequestInfo
    from bdops.snapshots.record import Repository

    Verifier = Callable[[Any, str | None], Report]

Name = Annotated[str | None, typer.Option("--name", help="The snapshot's name (default: the cluster and the time).")]
Destination = Annotated[
    str | None,
    typer.Option("--destination", "--repository", metavar="NAME", help="The repository or directory of the snapshots."),
]
SnapshotArgument = Annotated[
    str, typer.Argument(metavar="SNAPSHOT", help="The snapshot's name, or a unique part of it.")
]
NewestByDefault = Annotated[
    str | None,
    typer.Argument(
        metavar="[SNAPSHOT]", help="The snapshot's name, or a unique part of it (default: the newest good one)."
    ),
]
AllByDefault = Annotated[
    str | None, typer.Argument(metavar="[SNAPSHOT]", help="The snapshot's name, or a unique part of it (default: all).")
]
Match = Annotated[
    str | None, typer.Option("--match", metavar="PATTERN", help="Only snapshots with a name like this: 'nightly-*'.")
]
ExitOnDifference = Annotated[bool, typer.Option("--detailed-exitcode", help="Exit 6 when something differs.")]


@dataclass(frozen=True, slots=True)
class Snapshots:
    """The snapshots that a command concerns: those of one deployment in one destination."""

    session: Session
    component: str
    selector: str | None = None
    destination: str | None = None

    @property
    def deployment(self) -> Deployment:
        return self.session.deployment(self.component, self.selector)

    def request_info(self) -> RequestInfo:
        """Return the current user, the reason and the time."""
        from bdops.core.redaction import redact
        from bdops.jobs.launch import process_identity
        from bdops.snapshots.planning import RequestInfo

        reason = self.session.reason
        return RequestInfo(process_identity(), reason and redact(reason), datetime.now(UTC))

    @contextmanager
    def site(self) -> Iterator[Site]:
        """Open the cluster with the component's driver."""
        from bdops.cli.site import open_site

        with open_site(self.session, self.deployment.cluster, [self.component]) as site:
            yield site

    @contextmanager
    def opened(self) -> Iterator[Any]:
        """Open the component's repository for reading."""
        with self.site() as site:
            yield self.open_repository(site.drivers[self.component])

    def show(self, report: Callable[[Any], Report]) -> None:
        """Show the report that `report` builds from the repository."""
        with self.opened() as repository:
            self.session.show(report(repository))

    def open_repository(self, driver: Any) -> Any:
        return driver.open_repository(self.destination)

    def change(
        self,
        verb: str,
        plan: Callable[[Any], Proposal],
        *,
        detailed_exitcode: bool = False,
        accepted: tuple[str, ...] = (),
    ) -> None:
        """Run the job that `plan` builds from the repository."""

        def plan_from_driver(driver: Any, state: Any) -> Proposal:
            return plan(self.open_repository(driver))

        self.carry_out(verb, plan_from_driver, detailed_exitcode=detailed_exitcode, accepted=accepted)

    def carry_out(
        self,
        verb: str,
        plan: Callable[[Any, Any], Proposal],
        *,
        nameless: bool = False,
        site: Site | None = None,
        accepted: tuple[str, ...] = (),
        detailed_exitcode: bool = False,
    ) -> None:
        """Run the job that `plan` builds from the driver and the cluster's state.

        `nameless` is for a cluster that cannot report its identity. `site` is the cluster, if it is already open.
        """

        def targets(driver: Any, state: Any, names: Collection[str]) -> Sequence[Target]:
            planned = plan(driver, state)
            for note in planned.notes:
                self.session.say(f"note: {note}")
            if planned.replaces:
                type_name(self.session, self.deployment.cluster, planned.replaces)
            return planned.targets

        plan_and_run(
            self.session,
            self.component,
            self.selector,
            targets,
            command=f"{self.component} snapshot {verb}",
            options={"accepted": accepted},
            nameless=nameless,
            site=site,
            detailed_exitcode=detailed_exitcode,
        )


def type_name(session: Session, cluster: str, what: str) -> None:
    """Have the user type the cluster's name before data is replaced, unless `--yes` is given. Raises UsageError."""
    import sys

    from bdops.cli.job_runner import confirm_by_name

    session.loss = f"This replaces {what}."
    if not session.dry_run and sys.stdin.isatty():
        confirm_by_name(session, session.loss, "cluster", cluster)


def show_difference(session: Session, report: Report, *, detailed_exitcode: bool) -> None:
    """Show the differences. With `detailed_exitcode`, exit 6 if there are any and everything was compared."""
    session.show(report)
    if detailed_exitcode and report.status == "ok" and report.tables[0].rows:
        session.exit_code = ExitCode.CHANGES_PENDING


def verify_command(verbs: App, component: str) -> Callable[[Verifier], Verifier]:
    """Return a decorator that adds `verify` for snapshot files. Its function checks one snapshot, or all for None."""

    def register(report: Verifier) -> Verifier:
        @verbs.command(
            reads=True,
            help="Verify that snapshots are intact.\n\nA damaged snapshot no longer counts as good, and the exit code "
            f"is 1.\n\nExample: bdops {component} snapshot verify",
        )
        def verify(
            ctx: typer.Context,
            snapshot: AllByDefault = None,
            selector: SelectorArgument = None,
            destination: Destination = None,
        ) -> None:
            snapshots = Snapshots(get_session(ctx), component, selector, destination)
            snapshots.show(lambda repository: report(repository, snapshot))

        return report

    return register


def snapshots_app(
    app: App, component: str, title: str, word: str = "snapshot", *, if_none: Callable[[str], str] | None = None
) -> App:
    """Add the `snapshot` group with the shared commands, and return it for the component's own commands.

    `word` is the system's own term for a snapshot. `if_none` explains an empty destination for `list`.
    """
    verbs = App(help=f"Manage {title} {word}s.")
    app.add_typer(verbs, name=word)

    @verbs.command(
        "list",
        reads=True,
        help=f"List {word}s with their status, holds and tests.\n\nExample: bdops {component} {word} list",
    )
    def list_snapshots(
        ctx: typer.Context,
        selector: SelectorArgument = None,
        match: Match = None,
        older_than: Annotated[
            float | None,
            typer.Option(
                "--older-than", metavar="TIME", parser=parse_time, help="Only snapshots older than this: 30d."
            ),
        ] = None,
        newer_than: Annotated[
            float | None,
            typer.Option(
                "--newer-than", metavar="TIME", parser=parse_time, help="Only snapshots newer than this: 36h."
            ),
        ] = None,
        destination: Destination = None,
    ) -> None:
        from bdops.snapshots.planning import named, of_age
        from bdops.snapshots.reports import records_report

        def report(repository: Repository) -> Report:
            now, records = datetime.now(UTC), repository.records()
            if if_none and not records:
                for line in f"{repository.destination} lists nothing: {if_none(repository.destination)}".splitlines():
                    get_session(ctx).say(line)
            return records_report(
                of_age(named(records, match), now, older_than, newer_than), now, repository.destination
            )

        Snapshots(get_session(ctx), component, selector, destination).show(report)

    @verbs.command(
        reads=True,
        help=f"Show the details of one {word}.\n\nExample: bdops {component} {word} show nightly-1",
    )
    def show(
        ctx: typer.Context,
        snapshot: SnapshotArgument,
        selector: SelectorArgument = None,
        destination: Destination = None,
    ) -> None:
        from bdops.snapshots.reports import record_report
        from bdops.snapshots.targets import find_record

        snapshots = Snapshots(get_session(ctx), component, selector, destination)
        snapshots.show(lambda repository: record_report(find_record(repository.records(), snapshot)))

    @verbs.command(
        help=f"Delete the {word}s that no rule keeps.\n\nThe plan shows why each one is kept or deleted. The "
        f"newest good copy "
        "of anything is never deleted. Those that bdops did not make are ignored, unless --match selects them."
        f"\n\nExample: bdops {component} {word} prune --keep '24h 7d 4w 12m' --min-good 3 --dry-run"
    )
    def prune(
        ctx: typer.Context,
        keep: Annotated[
            str,
            typer.Option(
                "--keep",
                metavar="RULE",
                help="Keep one snapshot for each of the last 24 hours, 7 days, 4 weeks, 12 months: '24h 7d 4w 12m'.",
            ),
        ],
        min_good: Annotated[
            int, typer.Option("--min-good", min=1, help="Always keep at least this many good snapshots.")
        ] = 3,
        match: Annotated[
            str | None,
            typer.Option(
                "--match", metavar="PATTERN", help="Only snapshots with a name like this, also those that others made."
            ),
        ] = None,
        forget_deleted: Annotated[
            bool,
            typer.Option("--forget-deleted", help="Also delete the last copies of objects that no longer exist."),
        ] = False,
        ignore_losses: Annotated[
            list[str] | None,
            typer.Option(
                "--ignore-losses",
                metavar="PATTERN",
                help="Keep no snapshot because a matching object shrank or was recreated: 'directory tmp'.",
            ),
        ] = None,
        accept_risk: AcceptRisk = None,
        selector: SelectorArgument = None,
        destination: Destination = None,
    ) -> None:
        from bdops.cli.review import present_plan
        from bdops.snapshots.confirmation import UNCONFIRMED
        from bdops.snapshots.planning import plan_prune
        from bdops.snapshots.reports import pruning_report
        from bdops.snapshots.retention import parse_keep

        rule = parse_option("--keep", keep, parse_keep, hint="--keep '24h 7d 4w 12m'")
        session = get_session(ctx)
        accepted = accepted_risks([component], accept_risk)
        snapshots = Snapshots(session, component, selector, destination)
        with snapshots.site() as site:
            repository: Repository = snapshots.open_repository(site.drivers[component])
            planned = plan_prune(
                repository,
                site.cluster.name,
                rule,
                min_good=min_good,
                match=match,
                forget_deleted=forget_deleted,
                ignore_losses=ignore_losses or (),
                accept_unconfirmed=UNCONFIRMED in accepted,
            )

            def delete() -> None:
                snapshots.carry_out(
                    "prune",
                    lambda driver, state: planned.proposal(repository.destination),
                    site=site,
                    accepted=accepted,
                )

            present_plan(session, pruning_report(planned), delete if planned.going else None)

    @verbs.command(
        help=f"Protect a {word} from pruning until its release."
        f"\n\nExample: bdops {component} {word} hold nightly-1 --reason 'audit 2026'"
    )
    def hold(
        ctx: typer.Context,
        snapshot: SnapshotArgument,
        selector: SelectorArgument = None,
        destination: Destination = None,
    ) -> None:
        from bdops.snapshots.planning import plan_hold

        session = get_session(ctx)
        if not session.reason:
            raise UsageError("a hold needs a reason", hint="Add one, such as --reason 'audit 2026'.")
        snapshots = Snapshots(session, component, selector, destination)
        snapshots.change("hold", lambda repository: plan_hold(repository, snapshot, snapshots.request_info().reason))

    @verbs.command(help=f"Release a {word} from its holds.\n\nExample: bdops {component} {word} release nightly-1")
    def release(
        ctx: typer.Context,
        snapshot: SnapshotArgument,
        selector: SelectorArgument = None,
        destination: Destination = None,
    ) -> None:
        from bdops.snapshots.planning import plan_hold

        snapshots = Snapshots(get_session(ctx), component, selector, destination)
        snapshots.change("release", lambda repository: plan_hold(repository, snapshot, None))

    return verbs
