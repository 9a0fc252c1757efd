"""The `bdops hive tables` command, which lists table sizes and storage problems."""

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
    from bdops.components.hive.advisor.tables.overview import Overview
    from bdops.jobs.executor import Limits

Pattern = Annotated[str, typer.Argument(metavar="[NAME]", help="DATABASE or DATABASE.TABLE; both may have `*`.")]
Problems = Annotated[
    bool, typer.Option("--problems", help="Show what makes tables slow, the most costly first, and how to fix it.")
]
Files = Annotated[
    bool, typer.Option("--files", help="Also list the files of each table and its last partition. Slower.")
]
Sample = Annotated[
    bool, typer.Option("--sample", help="Like --files, and also check that the first rows match the table.")
]
ColumnStatistics = Annotated[
    bool,
    typer.Option("--column-statistics", help="Treat missing column statistics as a problem for --fix to solve."),
]
Exclude = Annotated[
    list[str] | None,
    typer.Option(
        "--exclude", metavar="NAME", help="With --fix: leave out this DATABASE.TABLE; `*` works. Can be repeated."
    ),
]
Top = Annotated[int, typer.Option("--top", min=1, help="How many problems to show or fix.")]
Fix = Annotated[
    bool, typer.Option("--fix", help="Run a job that compacts and analyzes tables where that helps. Asks first.")
]
DetailedExitcode = Annotated[
    bool,
    typer.Option("--detailed-exitcode", help="Exit 6 for a problem or a note; with --fix --dry-run, for work to do."),
]


def register(app: App) -> None:
    """Add this command to `bdops hive`."""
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
    """List table sizes, or find storage problems.

    Problems include small files, missing statistics, slow formats, overdue compaction and skew.

    Example: bdops hive tables shop --problems
    """
    from bdops.components.hive.advisor.tables import overview

    session = get_session(ctx)
    _require_valid_options(
        fix=fix,
        problems=problems,
        fix_only=within is not None or bool(between or accept_risk or exclude),
        report_only={"--detailed-exitcode": detailed_exitcode, "--column-statistics": column_statistics},
    )
    _require_table_patterns(exclude or ())
    accepted = accepted_risks(["hive"], accept_risk)
    limits = _limits(session, within, between) if fix else None
    deployment = session.deployment("hive", None)
    summary = overview.read_overview(
        deployment,
        pattern,
        session.doing,
        files=files or sample,
        sample=sample,
        columns=column_statistics,
        timeout_s=session.timeout_s,
    )
    _print_notes(session, overview.note_lines(summary, top), to_stdout=problems and not fix)
    if limits:
        _fix(session, summary, top, exclude or (), limits, accepted, detailed_exitcode=detailed_exitcode)
    else:
        session.show(overview.problems_report(summary, top) if problems else overview.tables_report(summary))
        if detailed_exitcode and (summary.problems or summary.notes) and not session.exit_code:
            session.exit_code = ExitCode.CHANGES_PENDING


def _require_valid_options(*, fix: bool, problems: bool, fix_only: bool, report_only: dict[str, bool]) -> None:
    if fix_only and not fix:
        raise UsageError(
            "--exclude, --within, --between and --accept-risk are for --fix", hint="bdops hive tables --fix"
        )
    for option, is_given in report_only.items():
        if is_given and not (fix or problems):
            raise UsageError(f"{option} is for --problems and --fix", hint="bdops hive tables --problems")


def _require_table_patterns(patterns: Sequence[str]) -> None:
    for pattern in patterns:
        if pattern.count(".") != 1 or "/" in pattern:
            raise UsageError(
                f"--exclude {pattern} is not DATABASE.TABLE", hint="--exclude shop.orders --exclude 'tmp.*'"
            )


def _print_notes(session: Session, lines: Sequence[str], *, to_stdout: bool) -> None:
    """Print notes to stdout if they are part of the answer, so that a redirected report has them."""
    from bdops.core.sanitize import sanitize
    from bdops.render.text import TextWriter

    session.doing(None)
    page = TextWriter(sys.stdout)
    for line in lines:
        if to_stdout and session.output == "table":
            page.line(sanitize(line, lines=True))
        else:
            session.say(line)


def _limits(session: Session, within_s: float | None, between: str | None) -> Limits:
    """Compute the limits before the tables are read, which can take minutes of the window."""
    from bdops.jobs.executor import Limits

    return Limits(within_s=window_seconds(session, within_s, between))


def _fix(
    session: Session,
    summary: Overview,
    top: int,
    exclude: Sequence[str],
    limits: Limits,
    accepted: tuple[str, ...],
    *,
    detailed_exitcode: bool,
) -> None:
    from bdops.components.hive.advisor.tables import fix, overview

    plan = fix.plan_fixes(session.deployment("hive", None), summary.problems, top, exclude)
    session.show_first(overview.problems_report(summary, top))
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
