"""`bdops why`: traces a symptom to its cause, across components."""

from __future__ import annotations

import sys
from pathlib import Path
from typing import Annotated

import typer

from bdops.cli.application import App
from bdops.cli.options import StatesOption
from bdops.cli.session import get_session
from bdops.errors import UsageError

OUTPUTS = ("table", "json", "yaml")

app = App(help="Find the cause of a problem.")


@app.command(reads=True)
def why(
    ctx: typer.Context,
    target: Annotated[
        str | None,
        typer.Argument(
            metavar="[TARGET]",
            help="A cluster, cluster/component, a check's code, a host, an instance, or an object such "
            "as a partition, a group, an index, an application, a job or a query (default: everything).",
        ),
    ] = None,
    states: StatesOption = None,
    logs: Annotated[
        list[Path] | None,
        typer.Option(
            "--log", metavar="[INSTANCE=]FILE", help="Also read this log of a server or a system. May be repeated."
        ),
    ] = None,
    no_logs: Annotated[bool, typer.Option("--no-logs", help="Do not read the server logs.")] = False,
) -> None:
    """Find the cause of a problem.

    Runs all checks, including those of the clusters that a cluster `uses`, and links related findings across
    components. It then reads the recent server logs over SSH. Log messages are shown as evidence, and do not change the
    status.

    Example: bdops why KAFKA_GROUP_LAGGING -c prod
    """
    from bdops.cli.why import diagnose
    from bdops.render.why import why_report, write_why

    session = get_session(ctx)
    if session.output not in OUTPUTS:
        raise UsageError(f"-o {session.output} is not supported here", hint=f"Choose one of {', '.join(OUTPUTS)}.")
    survey, answer = diagnose(session, target, states=states or (), logs=logs or (), no_logs=no_logs)
    if session.html:
        from bdops.cli.html_output import write_check_page

        subjects = {result.subject for result in survey.results}
        write_check_page(session, survey, subjects, explained=answer.explanations, target=target, logged=answer.logged)
    if session.output == "table":
        write_why(answer, verbose=session.verbose, stream=sys.stdout)
    session.show(why_report(answer))
