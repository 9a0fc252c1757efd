"""`bdops hive tables`: how large the tables are, and what is wrong with how they are stored."""

from __future__ import annotations

import sys
from collections.abc import Sequence
from typing import TYPE_CHECKING, Annotated

import typer

from bdops.cli.application import App
from bdops.cli.rolling import AcceptRisk, Between, Within, accepted_risks, plan_and_run, window_seconds
from bdops.cli.session import get_session
from bdops.errors import ExitCode, UsageError

if TYPE_CHECKING:
    from bdops.cli.session import Session
    from bdops.components.hive.tables.overview import Overview
    from bdops.jobs.executor import Limits

Pattern = Annotated[str, typer.Argument(metavar="[NAME]", help="DATABASE or DATABASE.TABLE; both may have `*`.")]
Problems = Annotated[
    bool, typer.Option("--problems", help="Show what makes tables slow, the most costly first, and what mends it.")
]
Files = Annotated[
    bool, typer.Option("--files", help="Also look into the folders of each table and its last partition. Slower.")
]
Sample = Annotated[
    bool, typer.Option("--sample", help="As --files, and read the first rows: do the files fit their table?")
]
ColumnStatistics = Annotated[
    bool,
    typer.Option("--column-statistics", help="Take missing statistics of columns as a problem, which --fix mends."),
]
Exclude = Annotated[
    list[str] | None,
    typer.Option(
        "--exclude", metavar="NAME", help="With --fix: leave out this DATABASE.TABLE; `*` works. Can be repeated."
    ),
]
Top = Annotated[int, typer.Option("--top", min=1, help="How many problems are shown, or mended.")]
Fix = Annotated[
    bool, typer.Option("--fix", help="Compact and analyze where that mends a problem, as a job. It asks first.")
]
DetailedExitcode = Annotated[
    bool,
    typer.Option("--detailed-exitcode", help="Exit 6 for a problem or a note; with --fix --dry-run, for work to do."),
]


def register(app: App) -> None:
    """Give `bdops hive` this command."""
    app.command()(tables)


def tables(
    ctx: typer.Context,
    pattern: Pattern = "*",
    problems: Problems = False,
    files: Files = False,
    sample: Sample = False,
    column_statistics: ColumnStatistics = False,
    top: Top = 20,
    fix: Fix = False,
    exclude: Exclude = None,
    within: Within = None,
    between: Between = None,
    accept_risk: AcceptRisk = None,
    detailed_exitcode: DetailedExitcode = False,
) -> None:
    """List tables with their sizes, or their problems: small files, statistics, formats, compaction, skew.

    Example: bdops hive tables shop --problems
    """
    from bdops.components.hive.tables import overview

    session = get_session(ctx)
    if not fix and (within is not None or between or accept_risk or exclude):
        raise UsageError(
            "--exclude, --within, --between and --accept-risk are for --fix", hint="bdops hive tables --fix"
        )
    if detailed_exitcode and not (fix or problems):
        raise UsageError("--detailed-exitcode is for --problems and --fix", hint="bdops hive tables --problems")
    if column_statistics and not (fix or problems):
        raise UsageError("--column-statistics is for --problems and --fix", hint="bdops hive tables --problems")
    if odd := [one for one in exclude or () if one.count(".") != 1 or "/" in one]:
        raise UsageError(f"--exclude {odd[0]} is not DATABASE.TABLE", hint="--exclude shop.orders --exclude 'tmp.*'")
    accepted = accepted_risks(["hive"], accept_risk)
    limits = _limits(session, within, between) if fix else None
    deployment = session.deployment("hive", None)
    found = overview.read_overview(
        deployment,
        pattern,
        session.doing,
        files=files or sample,
        sample=sample,
        columns=column_statistics,
        timeout_s=session.timeout_s,
    )
    _tell_notes(session, overview.note_lines(found, top), are_the_answer=problems and not fix)
    if limits:
        _fix(session, found, top, exclude or (), limits, accepted, detailed_exitcode=detailed_exitcode)
    else:
        session.show(overview.problems_report(found, top) if problems else overview.tables_report(found))
        if detailed_exitcode and (found.problems or found.notes) and not session.exit_code:
            session.exit_code = ExitCode.CHANGES_PENDING


def _tell_notes(session: Session, lines: Sequence[str], *, are_the_answer: bool) -> None:
    """A report that is sent to a file must have them. JSON and YAML have them as `notes`."""
    from bdops.core.sanitize import sanitize
    from bdops.render.text import TextWriter

    session.doing(None)
    page = TextWriter(sys.stdout)
    for line in lines:
        if are_the_answer and session.output == "table":
            page.line(sanitize(line, lines=True))
        else:
            session.say(line)


def _limits(session: Session, within_s: float | None, between: str | None) -> Limits:
    """Made before the tables are read, as that can take minutes of the window."""
    from bdops.jobs.executor import Limits

    return Limits(within_s=window_seconds(session, within_s, between))


def _fix(
    session: Session,
    found: Overview,
    top: int,
    exclude: Sequence[str],
    limits: Limits,
    accepted: tuple[str, ...],
    *,
    detailed_exitcode: bool,
) -> None:
    from bdops.components.hive.tables import fix, overview

    plan = fix.planned(session.deployment("hive", None), found.problems, top, exclude)
    session.show_first(overview.problems_report(found, top))
    for note in plan.notes:
        session.say(note)
    plan_and_run(
        session,
        "hive",
        None,
        lambda *_: plan.targets,
        command=session.command,
        options={"accepted": accepted},
        limits=limits,
        detailed_exitcode=detailed_exitcode,
    )
