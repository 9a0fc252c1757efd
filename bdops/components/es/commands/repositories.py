"""`bdops es repository`: where snapshots of Elasticsearch go."""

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

Name = Annotated[str, typer.Argument(metavar="REPOSITORY", help="Its name.")]


def register(app: App) -> None:
    """Give `bdops es` its repositories."""
    repositories = App(help="Where snapshots go: registered for all nodes, verified, cleaned up.")
    app.add_typer(repositories, name="repository")

    @repositories.command("list", reads=True)
    def list_repositories(ctx: typer.Context, selector: SelectorArgument = None) -> None:
        """Every repository that is registered, with its type and settings.

        Example: bdops es repository list
        """
        from bdops.cli.site import open_site
        from bdops.components.es.snapshots.registration import disabled, listed, registered

        session = get_session(ctx)
        with open_site(session, session.deployment("es", selector).cluster, ["es"]) as site:
            node = site.drivers["es"].entry()  # type: ignore[attr-defined]
            session.show(listed(registered(node), disabled(node)))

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
        """Register a repository, or change one: all nodes must be able to use it, or it is as it was before.

        With the settings that it has, one that Elasticsearch has disabled is used again.

        Example: bdops es repository register nightly --type fs --setting location=/backups/es
        """
        from bdops.components.es.snapshots.registration import definition, registering, settings_of

        wanted = definition(type, settings_of(setting or ()))
        _carry_out(get_session(ctx), selector, "register", lambda node: registering(node, repository, wanted))

    @repositories.command("clean-up")
    def clean_up(ctx: typer.Context, repository: Name, selector: SelectorArgument = None) -> None:
        """Remove files of a repository that no snapshot needs: what deletions that were cut off have left.

        Example: bdops es repository clean-up nightly
        """
        from bdops.components.es.snapshots.registration import cleaning_up

        _carry_out(get_session(ctx), selector, "clean-up", lambda node: cleaning_up(node, repository))


def _carry_out(session: Session, selector: str | None, verb: str, targets: Callable[[Node], Sequence[Target]]) -> None:
    from bdops.cli.rolling import plan_and_run

    def of_actor(driver: Any, state: Any, names: Collection[str]) -> Sequence[Target]:
        return targets(driver.entry())

    plan_and_run(session, "es", selector, of_actor, command=f"es repository {verb}")
