"""`bdops cron`: installs, prints and removes blocks in this user's crontab."""

from __future__ import annotations

import os
from collections.abc import Iterator
from contextlib import contextmanager
from pathlib import Path
from typing import TYPE_CHECKING, Annotated

import typer

from bdops.cli.application import App
from bdops.cli.options import parse_time
from bdops.cli.session import get_session
from bdops.errors import ConfigError, UsageError

if TYPE_CHECKING:
    from bdops.cli.session import Session
    from bdops.core.crontab import CronJob

app = App(help="Schedule checks and other commands with cron.")

CHECK = ("check", "--record", "--only-changes")
"""The default command."""
DEFAULT_EVERY_S = 300.0
DEFAULT_JITTER_S = 30
DAILY_LIMIT_S = 6 * 3600
LONGEST_LIMIT_S = 24 * 3600

CommandArgument = Annotated[
    list[str] | None,
    typer.Argument(
        metavar="[-- COMMAND...]", help="The command to run, without `bdops` (default: check --record --only-changes)."
    ),
]
NameOption = Annotated[str, typer.Option("--name", metavar="NAME", help="The name of the crontab block.")]
NewNameOption = Annotated[
    str | None,
    typer.Option("--name", metavar="NAME", help="The block to add or replace (default: a name from the command)."),
]
EveryOption = Annotated[
    float | None,
    typer.Option("--every", metavar="TIME", parser=parse_time, help="The interval between runs (default: 5m)."),
]
AtOption = Annotated[
    str | None, typer.Option("--at", metavar="TIME", help="Run daily (03:10) or weekly ('sun 03:10').")
]
LimitOption = Annotated[
    float | None,
    typer.Option(
        "--limit",
        metavar="TIME",
        parser=parse_time,
        help="Stop a run after this time (default: when the next one is due, or 6h).",
    ),
]
JitterOption = Annotated[
    float,
    typer.Option(
        "--jitter",
        metavar="TIME",
        parser=parse_time,
        help="Delay each run by up to this time. The delay is fixed per machine (default: 30s).",
        show_default=False,
    ),
]


@app.command("print", reads=True)
def print_(
    ctx: typer.Context,
    command: CommandArgument = None,
    name: NewNameOption = None,
    every: EveryOption = None,
    at: AtOption = None,
    limit: LimitOption = None,
    jitter: JitterOption = float(DEFAULT_JITTER_S),
) -> None:
    """Print a crontab block without installing it.

    Example: bdops cron print --every 10m -- check prod/kafka --record --only-changes
    """
    from bdops.core.crontab import block
    from bdops.core.report import Report

    session = get_session(ctx)
    job = _job(session, command, name, every, at, limit, jitter)
    if session.output == "table":
        print(block(job.name, job.line()), end="")
    else:
        session.show(Report(facts=_facts(job)))


@app.command()
def install(
    ctx: typer.Context,
    command: CommandArgument = None,
    name: NewNameOption = None,
    every: EveryOption = None,
    at: AtOption = None,
    limit: LimitOption = None,
    jitter: JitterOption = float(DEFAULT_JITTER_S),
) -> None:
    """Add a scheduled command to this user's crontab.

    Shows the diff and asks first. Other crontab entries are not changed.

    A lock prevents overlapping runs, and each run has a time limit. A run prints output, which cron mails, only if
    there is something to report.

    Example: bdops cron install --every 5m -- check prod --record --only-changes
    """
    from bdops.core.crontab import free_name, with_block
    from bdops.transport.crontab import read_crontab

    session = get_session(ctx)
    job = _job(session, command, name, every, at, limit, jitter)
    before = read_crontab()
    with _readable_blocks():
        if name is None:
            job = _job(session, command, free_name(before, job), every, at, limit, jitter)
        after = with_block(before, job.name, job.line())
    _change(session, before, after, "installed", _facts(job))


@app.command()
def remove(ctx: typer.Context, name: NameOption = "check") -> None:
    """Remove a block from this user's crontab.

    Other crontab entries are not changed.

    Example: bdops cron remove --name snapshot
    """
    from bdops.core.crontab import blocks, without_block
    from bdops.transport.crontab import read_crontab

    before = read_crontab()
    with _readable_blocks():
        names = blocks(before)
    if name not in names:
        raise UsageError(
            f"the crontab has no bdops block {name!r}",
            hint=f"Its blocks are: {', '.join(names)}" if names else "It has no bdops blocks.",
        )
    _change(get_session(ctx), before, without_block(before, name), "removed", {"name": name})


@contextmanager
def _readable_blocks() -> Iterator[None]:
    from bdops.core.crontab import BadCrontab

    try:
        yield
    except BadCrontab as e:
        raise ConfigError(
            f"the bdops blocks in the crontab are damaged: {e}",
            where="crontab -l",
            hint="Repair them with `crontab -e`.",
        ) from None


def _change(session: Session, before: str, after: str, word: str, facts: dict[str, object]) -> None:
    from difflib import unified_diff

    from bdops.cli.job_runner import confirm
    from bdops.core.report import Report
    from bdops.transport.crontab import write_crontab

    if after == before:
        session.show(Report(summary="already installed: nothing to do", facts={**facts, "_changed": False}))
        return
    difference = list(unified_diff(_shown(before), _shown(after), "before", "after", lineterm="", n=1))
    facts = {**facts, "_difference": difference}
    if session.output == "table":
        print("\n".join(difference))
    if session.dry_run:
        session.show(Report(summary="nothing was changed", facts={**facts, "_changed": False}))
        return
    confirm(session, "Change the crontab?")
    write_crontab(after, before)
    session.show(Report(summary=word, facts={**facts, "_changed": True}))


def _shown(text: str) -> list[str]:
    """Return the lines for a diff. Other entries may contain secrets, control characters and any encoding."""
    from bdops.core.redaction import redact
    from bdops.core.sanitize import sanitize

    return [sanitize(redact(line)) for line in text.removesuffix("\n").split("\n")] if text else []


def _facts(job: CronJob) -> dict[str, object]:
    return {"name": job.name, "schedule": job.schedule, "_command": list(job.argv), "_line": job.line()}


def _job(
    session: Session,
    command: list[str] | None,
    name: str | None,
    every_s: float | None,
    at: str | None,
    limit_s: float | None,
    jitter_s: float,
) -> CronJob:
    """Build the cron job for a command line. Raises UsageError, or ConfigError for an invalid inventory."""
    import platform

    from bdops.commands.root import require_command
    from bdops.core.crontab import NAME, BadCrontab, CronJob, daily, default_name, delay, every
    from bdops.storage.directories import private_folder, state_dir

    words = tuple(command or CHECK)
    name = default_name(words) if name is None else name
    if not NAME.fullmatch(name):
        raise UsageError(f"{name!r} is not a valid block name", hint="Use lower-case letters, digits, - and _.")
    if every_s is not None and at is not None:
        raise UsageError("--every and --at cannot be combined")
    require_command(words[0])
    session.inventory()
    key = f"{platform.node()} {os.getuid()} {name}"
    interval_s = DEFAULT_EVERY_S if every_s is None else every_s
    try:
        schedule = daily(at) if at else every(interval_s, key)
    except BadCrontab as e:
        raise UsageError(str(e)) from None
    delay_s = delay(key, int(min(jitter_s, 3600 if at else interval_s / 2)))
    longest_s = DAILY_LIMIT_S if at else interval_s - delay_s - 5
    if limit_s is not None and not 1 <= limit_s <= LONGEST_LIMIT_S:
        raise UsageError(f"--limit {limit_s:g} s: expected a time from 1s to 24h")
    job = CronJob(
        name=name,
        schedule=schedule,
        argv=(_program(), *_common(session, words), *words),
        lock_file=str(private_folder(state_dir() / "cron") / f"{name}.lock"),
        limit_s=int(limit_s or longest_s),
        delay_s=delay_s,
        mails_all_output="--only-changes" in words,
        environment={k: os.environ[k] for k in ("BDOPS_STATE_DIR",) if k in os.environ},
    )
    try:
        job.line()
    except BadCrontab as e:
        raise UsageError(str(e)) from None
    return job


def _program() -> str:
    """Return the absolute path of bdops, because cron's PATH is short."""
    import shutil
    import sys

    called = Path(sys.argv[0])
    if (called.name == "bdops" or called.suffix == ".pyz") and (path := shutil.which(sys.argv[0])):
        return str(Path(path).absolute())
    beside = Path(sys.executable).with_name("bdops")
    if beside.exists():
        return str(beside)
    raise ConfigError("cannot locate the bdops executable", hint="Call it by its path: /path/to/bdops cron ...")


def _common(session: Session, words: tuple[str, ...]) -> list[str]:
    """Return this command line's inventory (as an absolute path), cluster and timeout, for the scheduled command."""
    from bdops.inventory.origins import LoadedInventory

    loaded: LoadedInventory = session.inventory()
    common = []
    if not {"-i", "--inventory"}.intersection(words) and (session.inventory_path or os.environ.get("BDOPS_INVENTORY")):
        common += ["-i", str(Path(loaded.source).absolute())]
    if session.cluster and not {"-c", "--cluster"}.intersection(words):
        common += ["-c", session.cluster]
    if "timeout_s" in session.given and "--timeout" not in words:
        common += ["--timeout", f"{session.timeout_s:g}s"]
    return common
