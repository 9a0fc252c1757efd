"""The `settings` commands that all systems share."""

from __future__ import annotations

from typing import Annotated

import typer

from bdops.cli.application import App, OwnCommandGroup
from bdops.cli.options import StateOption
from bdops.cli.session import get_session

On = Annotated[
    str | None, typer.Option("--on", metavar="SELECTOR", help="Only these servers: node[2-4], rack:r1, @role.")
]


def add_settings(app: App, component: str) -> App:
    """Add the `settings` group to a component's application, and return the group for further commands."""
    group = App(cls=OwnCommandGroup, help="Show, compare and change the servers' settings.")

    @group.command(
        reads=True,
        help="Show the settings that the servers run with.\n\nLists each key that is not at its default, with its "
        "source, and the value in the server's file where that differs. Exits 3 if a server or a file cannot be read."
        f"\n\nExample: bdops {component} settings --differing",
    )
    def settings(
        ctx: typer.Context,
        keys: Annotated[
            list[str] | None,
            typer.Argument(metavar="[KEY]...", help="Only these keys or patterns, also if they have their default."),
        ] = None,
        differing: Annotated[
            bool, typer.Option("--differing", help="Only keys on which servers of one role disagree.")
        ] = False,
        pending: Annotated[
            bool, typer.Option("--pending", help="Only keys whose value in the file is not the running one.")
        ] = False,
        on: On = None,
        state: StateOption = None,
    ) -> None:
        from bdops.errors import StateUnknown
        from bdops.registry import component as component_of
        from bdops.server_settings.collect import read_settings
        from bdops.server_settings.views import settings_report

        session, support, patterns = get_session(ctx), component_of(component).server_settings, tuple(keys or ())
        assert support is not None
        if state:
            saved = session.state(component, None, state)
            servers, files = saved.server_settings, saved.settings_files
            if servers is None or (pending and files is None):
                hint = f"Save a new one with `bdops {component} state save FILE`."
                raise StateUnknown("the state file has no settings", where=str(state), hint=hint)
        else:
            selection = session.selection(component, on)
            names = set(selection.names)
            session.doing(f"reading the settings of {selection.deployment.name}")
            servers, files = read_settings(
                support,
                selection.deployment,
                session.timeout_s,
                files=pending or not differing,
                instances=[instance for instance in selection.deployment.instances if instance.name in names],
                keys=patterns,
            )
        session.show(settings_report(support, servers, files, keys=patterns, differing=differing, pending=pending))

    app.add_typer(group, name="settings")
    return group
