"""The `bdops hive advise` command, which analyzes slow queries."""

from __future__ import annotations

import sys
from pathlib import Path
from typing import TYPE_CHECKING, Annotated

import typer

from bdops.cli.application import App
from bdops.cli.options import parse_option, parse_time
from bdops.cli.session import get_session
from bdops.core.units import parse_size
from bdops.errors import ConfigError, ExitCode, UsageError

if TYPE_CHECKING:
    from bdops.cli.session import Session
    from bdops.components.hive.advisor.batch import BatchResult
    from bdops.components.hive.advisor.request import Request, Script

Sql = Annotated[str | None, typer.Argument(metavar="[SQL]", help="One statement, or several with `;`.")]
File = Annotated[
    Path | None, typer.Option("--file", metavar="FILE", help="Read the statements from a file; - is stdin.")
]
Running = Annotated[bool, typer.Option("--running", help="Analyze the queries that are running now (Hive 4).")]
Database = Annotated[str, typer.Option("--database", metavar="NAME", help="The database of unqualified table names.")]
Variables = Annotated[
    list[str] | None,
    typer.Option("--hivevar", metavar="NAME=VALUE", help="The value of ${NAME}, with any prefix. Can be repeated."),
]
Prove = Annotated[
    bool, typer.Option("--prove", help="Run the old and the new form on a small part of the data, and compare.")
]
ReadAtMost = Annotated[
    str, typer.Option("--read-at-most", metavar="SIZE", help="With --prove: the most data that one run may scan.")
]
CancelAfter = Annotated[
    float, typer.Option("--cancel-after", metavar="TIME", parser=parse_time, help="The time limit for one statement.")
]
Against = Annotated[
    Path | None,
    typer.Option(
        "--against",
        metavar="FILE",
        help="An older version of the script. Reports how much more is read. With --prove, runs and compares both.",
    ),
]
DetailedExitcode = Annotated[bool, typer.Option("--detailed-exitcode", help="Exit 6 when there is a finding.")]


def register(app: App) -> None:
    """Add this command to `bdops hive`."""
    app.command(reads=True)(advise)


def advise(
    ctx: typer.Context,
    sql: Sql = None,
    file: File = None,
    running: Running = False,
    database: Database = "default",
    hivevar: Variables = None,
    prove: Prove = False,
    read_at_most: ReadAtMost = "1GiB",
    cancel_after: CancelAfter = 600.0,
    against: Against = None,
    detailed_exitcode: DetailedExitcode = False,
) -> None:
    """Find out why a query is slow, and suggest fixes.

    Nothing is changed, and only --prove runs the query. Hive compiles it several times, so a statement that is too
    large for the compiler can harm a HiveServer2.

    Example: bdops hive advise "SELECT * FROM shop.orders WHERE id + 1 = 7" --prove
    """
    from bdops.components.hive.advisor.request import Request, Script

    session = get_session(ctx)
    if (sql is not None) + (file is not None) + running != 1:
        raise UsageError("give one of these: a statement, --file or --running", hint="bdops hive advise --help")
    if prove and session.dry_run:
        raise UsageError("--prove runs the query, and --dry-run forbids that", hint="leave one of them out")
    most_bytes = parse_option("--read-at-most", read_at_most, parse_size)
    script = _script(file) if sql is None else Script(sql)
    request = Request(
        script, _script(against), database, most_bytes if prove else None, cancel_after, _variables(hivevar)
    )
    _show(session, _advised(session, request), detailed_exitcode=detailed_exitcode)


def _variables(pairs: list[str] | None) -> dict[str, str]:
    if odd := next((pair for pair in pairs or () if "=" not in pair[1:]), None):
        raise UsageError(f"--hivevar {odd} has no name or no value", hint="write it as --hivevar day=2026-01-07")
    return {name: value for name, _, value in (pair.partition("=") for pair in pairs or ())}


def _script(path: Path | None) -> Script | None:
    from bdops.components.hive.advisor.request import Script
    from bdops.user_files.reading import read_utf_8

    if path is None:
        return None
    try:
        return Script(sys.stdin.read() if str(path) == "-" else read_utf_8(path, "the file"), path.name)
    except (ConfigError, UnicodeError) as e:
        why = e.message if isinstance(e, ConfigError) else "the input is not UTF-8"
        raise UsageError(why, where=str(path), hint="name a file of SQL") from None


def _advised(session: Session, request: Request) -> BatchResult:
    from bdops.components.hive.client.transport import require_extra

    deployment = session.deployment("hive", None)
    require_extra()  # before sqlglot is imported
    from bdops.components.hive.advisor.batch import analyze_batch

    return analyze_batch(deployment, request, session.doing, timeout_s=session.timeout_s)


def _show(session: Session, batch: BatchResult, *, detailed_exitcode: bool) -> None:
    """Print the findings as lines before the report. JSON and YAML have them as tables in it."""
    from dataclasses import replace

    from bdops.components.hive.advisor import reports
    from bdops.core.redaction import Verbatim
    from bdops.core.sanitize import escaped, sanitize
    from bdops.render.text import TextWriter

    report = reports.report(batch)
    if session.output == "table":
        session.doing(None)
        page = TextWriter(sys.stdout)
        for line, is_sql in (*reports.lines(*batch.analyses), *reports.change_lines(batch.changes)):
            if is_sql:
                print(Verbatim(escaped(line, lines=True)))  # The user runs this text, so no literal may be hidden.
            else:
                page.line(sanitize(line, lines=True))
        if batch.old is None and any(advice.suggestions or advice.may_be_wrong for advice in batch.analyses):
            page.line(reports.NOT_PROVED)
        report = replace(report, tables=report.tables[-1:] if batch.failed else ())
    session.show(report)
    if detailed_exitcode and report.status == "warning" and not session.exit_code:
        session.exit_code = ExitCode.CHANGES_PENDING
