"""`bdops es repository`: list, register and clean up snapshot repositories."""

from __future__ import annotations

from collections.abc import Callable, Collection, Sequence
from typing import TYPE_CHECKING, Annotated, Any

import typer

from bdops.cli.application import App
from bdops.cli.options import SelectorArgument
from bdops.cli.session import Session, get_session

if TYPE_CHECKING:
    from bdops.components.es.client.http import Node
    from bdops.core.plan import Target

Name = Annotated[str, typer.Argument(metavar="REPOSITORY", help="The repository's name.")]


def register(app: App) -> None:

    repositories = App(help="List, register and clean up snapshot repositories.")
    app.add_typer(repositories, name="repository")

    @repositories.command("list", reads=True)
    def list_repositories(ctx: typer.Context, selector: SelectorArgument = None) -> None:
        """List the repositories with their settings.

        Example: bdops es repository list
        """
        from bdops.cli.site import open_site
        from bdops.components.es.snapshots.registration import disabled, registered, repositories_report

        session = get_session(ctx)
        with open_site(session, session.deployment("es", selector).cluster, ["es"]) as site:
            node = site.drivers["es"].entry()  # type: ignore[attr-defined]
            session.show(repositories_report(registered(node), disabled(node)))

    @repositories.command("register")
    def register_repository(
        ctx: typer.Context,
        repository: Name,
        selector: SelectorArgument = None,
        type: Annotated[
            str, typer.Option("--type", metavar="TYPE", help="fs, s3, gcs, azure, hdfs or url (default: fs).")
        ] = "fs",
        setting: Annotated[
            list[str] | None,
            typer.Option("--setting", metavar="KEY=VALUE", help="location=/backups, bucket=es. May be repeated."),
        ] = None,
    ) -> None:
        """Register a repository, or change its settings.

        If a node cannot use it, the previous registration is restored. Registering the same settings again re-enables a
        repository that Elasticsearch has disabled.

        Example: bdops es repository register nightly --type fs --setting location=/backups/es
        """
        from bdops.components.es.snapshots.registration import definition, parse_settings, plan_registration

        wanted = definition(type, parse_settings(setting or ()))
        _run(get_session(ctx), selector, "register", lambda node: plan_registration(node, repository, wanted))

    @repositories.command("clean-up")
    def clean_up(ctx: typer.Context, repository: Name, selector: SelectorArgument = None) -> None:
        """Remove files that no snapshot references.

        Interrupted deletions leave such files behind.

        Example: bdops es repository clean-up nightly
        """
        from bdops.components.es.snapshots.registration import plan_clean_up

        _run(get_session(ctx), selector, "clean-up", lambda node: plan_clean_up(node, repository))


def _run(session: Session, selector: str | None, verb: str, targets: Callable[[Node], Sequence[Target]]) -> None:
    from bdops.cli.rolling import plan_and_run

    def driver_targets(driver: Any, state: Any, names: Collection[str]) -> Sequence[Target]:
        return targets(driver.entry())

    plan_and_run(session, "es", selector, driver_targets, command=f"es repository {verb}")
