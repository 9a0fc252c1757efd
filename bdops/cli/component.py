"""The commands that all components have: check, state save, log, restart, stop, start and can-stop."""

from __future__ import annotations

from collections.abc import Callable
from pathlib import Path
from typing import TYPE_CHECKING, Annotated, Any, Concatenate, ParamSpec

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

if TYPE_CHECKING:
    from bdops.core.report import Report

Options = ParamSpec("Options")


def show_report(
    ctx: typer.Context,
    component: str,
    selector: str | None,
    state_file: Path | None,
    fields: frozenset[str] | None,
    view: Callable[Concatenate[Any, Options], Report],
    /,
    *args: Options.args,
    **options: Options.kwargs,
) -> None:
    """Collect these fields of a component's state, or load the state file, and show `view(state, ...)`."""
    session = get_session(ctx)
    session.show(view(session.state(component, selector, state_file, fields), *args, **options))


def component_app(component: str) -> App:
    """Return a component's application with the shared commands."""
    from bdops.cli.rolling import add_can_stop, add_verbs
    from bdops.registry import COMPONENTS, READ_ONLY

    app = App(help=f"Operate {COMPONENTS[component]}.")
    state_app = App(help="Save the cluster state for offline use.")

    @app.command(
        reads=True,
        help="Run the health checks.\n\nExits 0 for OK, 1 for warning, 2 for critical and 3 for unknown."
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
        help="Save the cluster state to a file.\n\nChecks, lists and planners read it with `--state FILE`."
        f"\n\nExample: bdops {component} state save now.json",
    )
    def save(
        ctx: typer.Context,
        file: Annotated[Path, typer.Argument(metavar="FILE", help="The JSON file to write.")],
        selector: SelectorArgument = None,
    ) -> None:
        from bdops.collect.state_file import save_state
        from bdops.core.report import Report

        session = get_session(ctx)
        state = session.state(component, selector, None)
        save_state(state, file)
        unread = [{"reading": name, "why": why} for name, why in state.unread.items()]
        session.show(
            Report(
                summary=f"saved the state of {state.cluster}/{component} to {file}"
                + (f"; {len(unread)} of its fields could not be collected" if unread else ""),
                facts={"file": str(file), "_unread": unread},
            )
        )

    @app.command(
        reads=True,
        help="Explain the errors in a log file.\n\nUse this for logs that bdops cannot fetch over SSH."
        f"\n\nFor a pod: kubectl logs POD --previous | bdops {component} log"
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
            session.say("Paste the log and press Ctrl-D, or pass a file name.")
        lines = read_log_lines(file, getattr(file, "name", "standard input"))
        session.show(log_report(lines, component_of(component).messages, lambda other: component_of(other).messages))

    app.add_typer(state_app, name="state")
    if component not in READ_ONLY:
        add_verbs(app, component, COMPONENTS[component])
    add_can_stop(app, component)
    return app
