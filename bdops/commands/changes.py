"""`bdops changes`: recent changes on one timeline."""

from __future__ import annotations

import shutil
import sys
from datetime import UTC, datetime
from typing import Annotated

import typer

from bdops.cli.application import App
from bdops.cli.options import SelectorArgument
from bdops.cli.session import get_session

app = App(help="Show recent changes on one timeline.")


@app.command(reads=True)
def changes(
    ctx: typer.Context,
    selector: SelectorArgument = None,
    since: Annotated[
        str,
        typer.Option("--since", metavar="TIME", help="Start of the period: yesterday, today, 2h, 2026-03-01T12:00."),
    ] = "24h",
) -> None:
    """Show recent changes on one timeline.

    This covers checks, jobs and who ran them, topics, indices, settings and restarts. Most of it comes from recorded
    runs (`bdops check --record`). The last lines name the sources that were unavailable.

    Example: bdops changes --since yesterday
    """
    from bdops.cli.check_history import parse_since
    from bdops.cli.timeline import timeline
    from bdops.render.timeline import timeline_lines, timeline_report

    session = get_session(ctx)
    now = datetime.now(UTC)
    begin = parse_since(since, now)
    session.doing("reading the servers, the recorded runs and the jobs")
    events = timeline(session, selector, begin, now)
    if session.output != "table" or session.columns:
        session.show(timeline_report(events))
        return
    width = shutil.get_terminal_size().columns if sys.stdout.isatty() else None
    for line in timeline_lines(events, width=width, verbose=session.verbose):
        print(line)
