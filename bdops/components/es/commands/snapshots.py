"""`bdops es snapshot`: create, compare, restore, verify and test snapshots."""

from __future__ import annotations

from datetime import UTC, datetime
from typing import Annotated

import typer

from bdops.cli.application import App
from bdops.cli.options import SelectorArgument
from bdops.cli.rolling import AcceptRisk, accepted_risks
from bdops.cli.session import get_session
from bdops.cli.snapshots import (
    Destination,
    ExitOnDifference,
    Name,
    NewestByDefault,
    Snapshots,
    show_difference,
    snapshots_app,
)

Index = Annotated[
    list[str] | None,
    typer.Option("--index", metavar="PATTERN", help="Matching indices. A leading - excludes. May be repeated."),
]


def _if_none(repository: str) -> str:
    from bdops.checks.advice import Advice

    return str(Advice("es.backup.empty_repository", repository=repository).render())


def register(app: App) -> None:

    verbs = snapshots_app(app, "es", "Elasticsearch", if_none=_if_none)

    @verbs.command()
    def create(
        ctx: typer.Context,
        selector: SelectorArgument = None,
        index: Annotated[
            list[str] | None,
            typer.Option(
                "--index",
                metavar="PATTERN",
                help="Matching indices and data streams (default: all). A leading - excludes.",
            ),
        ] = None,
        name: Name = None,
        global_state: Annotated[
            bool, typer.Option("--global-state", help="Also the cluster's settings, templates and policies.")
        ] = False,
        allow_partial: Annotated[
            bool, typer.Option("--allow-partial", help="Accept a snapshot that lacks the shards that fail.")
        ] = False,
        destination: Destination = None,
    ) -> None:
        """Take a snapshot and wait for it.

        A partial snapshot is a failure, unless --allow-partial is given.

        Example: bdops es snapshot create --index 'logs-*' --global-state
        """
        from bdops.components.es.snapshots import planning

        snapshots = Snapshots(get_session(ctx), "es", selector, destination)
        info = snapshots.request_info()
        id = planning.checked_name(name or info.dated(snapshots.deployment.cluster).lower())
        snapshots.change(
            "create",
            lambda repository: planning.create(
                repository, id, index, info, global_state=global_state, allow_partial=allow_partial
            ),
        )

    @verbs.command()
    def restore(
        ctx: typer.Context,
        snapshot: NewestByDefault = None,
        selector: SelectorArgument = None,
        index: Index = None,
        rename: Annotated[
            str | None,
            typer.Option("--rename", metavar="PREFIX", help="The prefix of the restored indices (default: restored-)."),
        ] = None,
        into_place: Annotated[
            bool, typer.Option("--into-place", help="Replace the live indices of the same names.")
        ] = False,
        global_state: Annotated[
            bool,
            typer.Option(
                "--global-state",
                help="Replace the live settings, templates, policies and pipelines. Alone, it restores no index.",
            ),
        ] = False,
        destination: Destination = None,
        accept_risk: AcceptRisk = None,
    ) -> None:
        """Restore indices from a snapshot.

        By default, they get new names and no replicas. --into-place replaces the live indices, after saving them in a
        snapshot.

        Example: bdops es snapshot restore nightly-1 --index orders --rename restored-
        """
        from bdops.components.es.snapshots import planning

        request = planning.parse_restore_request(
            snapshot, index, rename=rename, into_place=into_place, global_state=global_state
        )
        snapshots = Snapshots(get_session(ctx), "es", selector, destination)
        cluster, info = snapshots.deployment.cluster, snapshots.request_info()
        accepted = accepted_risks(["es"], accept_risk)
        snapshots.change(
            "restore",
            lambda repository: planning.restore(repository, cluster, request, info, accepted),
            accepted=accepted,
        )

    @verbs.command(reads=True)
    def diff(
        ctx: typer.Context,
        before: Annotated[str, typer.Argument(metavar="SNAPSHOT", help="The earlier snapshot, by name or part of it.")],
        after: Annotated[
            str | None, typer.Argument(metavar="[SNAPSHOT]", help="The later snapshot (default: the live cluster).")
        ] = None,
        part: Annotated[
            list[str] | None,
            typer.Option(
                "--part",
                metavar="PART",
                help="indices, settings, component_templates, index_templates, templates, policies, pipelines.",
            ),
        ] = None,
        index: Index = None,
        detailed_exitcode: ExitOnDifference = False,
        destination: Destination = None,
    ) -> None:
        """Compare two snapshots, or one with the cluster.

        Compares the indices and the global state.

        Example: bdops es snapshot diff nightly-1 --part settings --detailed-exitcode
        """
        from bdops.components.es.snapshots.difference import ALL_PARTS, report
        from bdops.components.es.snapshots.planning import sides
        from bdops.snapshots.planning import select_parts

        parts = select_parts(part, ALL_PARTS, ALL_PARTS)
        session = get_session(ctx)
        with Snapshots(session, "es", None, destination).opened() as repository:
            old, new = sides(repository, before, after, parts, index)
        show_difference(session, report(old, new, parts), detailed_exitcode=detailed_exitcode)

    @verbs.command()
    def drill(
        ctx: typer.Context,
        snapshot: NewestByDefault = None,
        selector: SelectorArgument = None,
        index: Index = None,
        destination: Destination = None,
    ) -> None:
        """Test a snapshot by restoring it temporarily.

        Compares sampled documents with the live ones, records the result, and removes the copies.

        Example: bdops es snapshot drill --index 'orders*'
        """
        from bdops.components.es.snapshots import planning

        snapshots = Snapshots(get_session(ctx), "es", selector, destination)
        snapshots.change(
            "drill", lambda repository: planning.plan_restore_test(repository, snapshot, index, datetime.now(UTC))
        )

    @verbs.command(reads=True)
    def verify(ctx: typer.Context, selector: SelectorArgument = None, destination: Destination = None) -> None:
        """Verify that all nodes can use the repository.

        Also lists its snapshots.

        Example: bdops es snapshot verify
        """
        from bdops.snapshots.reports import records_report

        session = get_session(ctx)
        with Snapshots(session, "es", selector, destination).opened() as repository:
            nodes = repository.verify()
            report = records_report(repository.records(), datetime.now(UTC), repository.destination)
        session.say(f"{repository.destination}: {len(nodes)} nodes can read and write it: {', '.join(nodes)}")
        session.show(report)
