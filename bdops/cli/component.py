"""The verbs that all components have: check, state save, restart, stop, start, ..."""

from __future__ import annotations

from pathlib import Path
from typing import Annotated

import typer

from bdops.cli.application import App
from bdops.cli.options import (
    NotifyOption,
    OnlyChangesOption,
    RecordOption,
    SelectorArgument,
    SinceOption,
    StatesOption,
    TextfileOption,
)
from bdops.cli.session import get_session


def component_app(component: str) -> App:
    """The application of one component, with the verbs that all components have: check, restart, stop, start, ..."""
    from bdops.cli.rolling import add_can_stop, add_verbs
    from bdops.registry import COMPONENTS, READ_ONLY

    app = App(help=f"Look after {COMPONENTS[component]}.")
    state_app = App(help="Save the state that checks, lists and planners read.")

    @app.command(
        reads=True,
        help="Run this component's checks; exits 0 ok, 1 warning, 2 critical, 3 unknown."
        f"\n\nExample: bdops {component} check prod/{component} -o nagios",
    )
    def check(
        ctx: typer.Context,
        selector: SelectorArgument = None,
        states: StatesOption = None,
        textfile: TextfileOption = None,
        record: RecordOption = False,
        since: SinceOption = None,
        only_changes: OnlyChangesOption = False,
        notify: NotifyOption = None,
    ) -> None:
        from bdops.cli.check_history import Recording
        from bdops.cli.checking import check_and_show

        recording = Recording(record, since, only_changes, tuple(notify or ()))
        check_and_show(get_session(ctx), component, selector, states, textfile, recording)

    @state_app.command(
        reads=True,
        help="Write all that the checks read to a file, for `--state FILE`."
        f"\n\nExample: bdops {component} state save now.json",
    )
    def save(
        ctx: typer.Context,
        file: Annotated[Path, typer.Argument(metavar="FILE", help="Where to write the state (JSON).")],
        selector: SelectorArgument = None,
    ) -> None:
        from bdops.collect.state_file import save_state
        from bdops.core.report import Report

        current = get_session(ctx)
        found = current.state(component, selector, None)
        save_state(found, file)
        unread = [{"reading": name, "why": why} for name, why in found.unread.items()]
        current.show(
            Report(
                summary=f"saved the state of {found.cluster}/{component} to {file}"
                + (f"; {len(unread)} readings are missing from it" if unread else ""),
                facts={"file": str(file), "_unread": unread},
            )
        )

    @app.command(
        reads=True,
        help="What the messages in a server's log mean, and what to do: for logs that bdops cannot read itself."
        f"\n\nOf a pod: kubectl logs POD --previous | bdops {component} log"
        f"\n\nExample: bdops {component} log server.log",
    )
    def log(
        ctx: typer.Context,
        file: Annotated[
            typer.FileBinaryRead,
            typer.Argument(metavar="[FILE]", help="The log of one server, plain or gzip; `-` is standard input."),
        ] = "-",  # type: ignore[assignment]
    ) -> None:
        from bdops.logs.files import read_log_lines
        from bdops.registry import component as component_of
        from bdops.render.logs import log_report

        session = get_session(ctx)
        if file.isatty():
            session.doing(None)
            session.say("paste the log here, then press Ctrl-D; or name its file")
        lines = read_log_lines(file, getattr(file, "name", "standard input"))
        session.show(log_report(lines, component_of(component).messages, lambda other: component_of(other).messages))

    app.add_typer(state_app, name="state")
    if component not in READ_ONLY:
        add_verbs(app, component, COMPONENTS[component])
    add_can_stop(app, component)
    return app
