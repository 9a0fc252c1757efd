"""`bdops es snapshot`: how snapshots of Elasticsearch are made, compared, restored, verified and proved."""

from __future__ import annotations

from datetime import UTC, datetime
from typing import Annotated

import typer

from bdops.checks.advice import Advice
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
    typer.Option("--index", metavar="PATTERN", help="Indices like this. -x* leaves some out. May be repeated."),
]


def _if_none(repository: str) -> str:
    return str(Advice("es.backup.empty_repository", repository=repository).render())


def register(app: App) -> None:
    """Give `bdops es` its snapshots."""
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
                help="Indices and data streams like this (default: all). -x* leaves some out.",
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
        """Take a snapshot and wait for it. A partial one is a failure, unless that is allowed.

        Example: bdops es snapshot create --index 'logs-*' --global-state
        """
        from bdops.components.es.snapshots import planning

        snapshots = Snapshots(get_session(ctx), "es", selector, destination)
        asked = snapshots.occasion()
        id = planning.checked_name(name or asked.dated(snapshots.deployment.cluster).lower())
        snapshots.change(
            "create",
            lambda vault: planning.create(
                vault, id, index, asked, global_state=global_state, allow_partial=allow_partial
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
            typer.Option(
                "--rename", metavar="PREFIX", help="Put this before the names of what is restored (default: restored-)."
            ),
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
        """Restore indices of a snapshot beside those that live, under other names, without replicas.

        With --into-place over them: what lives there is kept as a snapshot first.

        Example: bdops es snapshot restore nightly-1 --index orders --rename restored-
        """
        from bdops.components.es.snapshots import planning

        wish = planning.wish_of(snapshot, index, rename=rename, into_place=into_place, global_state=global_state)
        snapshots = Snapshots(get_session(ctx), "es", selector, destination)
        cluster, asked = snapshots.deployment.cluster, snapshots.occasion()
        accepted = accepted_risks(["es"], accept_risk)
        snapshots.change(
            "restore", lambda vault: planning.restore(vault, cluster, wish, asked, accepted), accepted=accepted
        )

    @verbs.command(reads=True)
    def diff(
        ctx: typer.Context,
        before: Annotated[str, typer.Argument(metavar="SNAPSHOT", help="The earlier one: its name, or a part of it.")],
        after: Annotated[
            str | None, typer.Argument(metavar="[SNAPSHOT]", help="The later one (default: the cluster as it is now).")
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
        """What differs between two snapshots, or between one and the cluster: indices, and the global state.

        Example: bdops es snapshot diff nightly-1 --part settings --detailed-exitcode
        """
        from bdops.components.es.snapshots.difference import ALL_PARTS, report
        from bdops.components.es.snapshots.planning import sides
        from bdops.snapshots.planning import select_parts

        parts = select_parts(part, ALL_PARTS, ALL_PARTS)
        session = get_session(ctx)
        with Snapshots(session, "es", None, destination).opened() as vault:
            old, new = sides(vault, before, after, parts, index)
        show_difference(session, report(old, new, parts), detailed_exitcode=detailed_exitcode)

    @verbs.command()
    def drill(
        ctx: typer.Context,
        snapshot: NewestByDefault = None,
        selector: SelectorArgument = None,
        index: Index = None,
        destination: Destination = None,
    ) -> None:
        """Prove a snapshot: restore it beside what lives, compare documents, note the proof, clean up.

        Example: bdops es snapshot drill --index 'orders*'
        """
        from bdops.components.es.snapshots import planning

        snapshots = Snapshots(get_session(ctx), "es", selector, destination)
        snapshots.change("drill", lambda vault: planning.drill(vault, snapshot, index, datetime.now(UTC)))

    @verbs.command(reads=True)
    def verify(ctx: typer.Context, selector: SelectorArgument = None, destination: Destination = None) -> None:
        """Whether all nodes can read and write the repository, and how its snapshots stand.

        Example: bdops es snapshot verify
        """
        from bdops.snapshots.reports import records_report

        session = get_session(ctx)
        with Snapshots(session, "es", selector, destination).opened() as vault:
            nodes = vault.verify()
            report = records_report(vault.records(), datetime.now(UTC), vault.destination)
        session.say(f"{vault.destination}: {len(nodes)} nodes can read and write it: {', '.join(nodes)}")
        session.show(report)
