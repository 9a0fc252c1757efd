"""The commands `bdops hdfs quotas`, `small-files` and `trash`."""

from __future__ import annotations

import time
from collections.abc import Iterator
from contextlib import contextmanager
from datetime import UTC, datetime
from functools import partial
from typing import TYPE_CHECKING, Annotated

import typer

from bdops.cli.application import App
from bdops.cli.options import parse_option, parse_time
from bdops.cli.rolling import AcceptRisk, DetailedExitcode, accepted_risks, plan_and_run
from bdops.cli.session import get_session
from bdops.core.units import parse_age, parse_size
from bdops.errors import ConfigError, ExitCode, UsageError

if TYPE_CHECKING:
    from bdops.cli.session import Session
    from bdops.components.hdfs.operations.usage.throttle import ThrottledNameNode
    from bdops.components.hdfs.state import QuotaUse

DEFAULT_DURATION_S = 300.0
PROGRESS_INTERVAL_S = 10.0

DurationOption = Annotated[
    float,
    typer.Option(
        "--for", metavar="TIME", parser=parse_time, help="Stop counting after this time, and show the partial result."
    ),
]
Users = Annotated[
    list[str] | None, typer.Argument(metavar="[USER]...", help="The owners of the trash (default: all users).")
]
Zones = Annotated[
    list[str] | None,
    typer.Option("--zone", metavar="PATH", help="Include the trash of this encryption zone. May be repeated."),
]


def register(app: App) -> None:
    app.command(reads=True)(quotas)
    app.command("small-files", reads=True)(small_files)
    trash = App(help="List or empty the trash.")
    app.add_typer(trash, name="trash")
    trash.command("list", reads=True)(list_trash)
    trash.command("empty")(empty_trash)


def quotas(
    ctx: typer.Context,
    paths: Annotated[
        list[str] | None,
        typer.Argument(metavar="[PATH]...", help="Directories, or patterns such as '/user/*' (default: quota_dirs)."),
    ] = None,
    over: Annotated[
        float, typer.Option("--over", metavar="PERCENT", min=0, help="Only directories with at least this usage.")
    ] = 0,
    for_s: DurationOption = DEFAULT_DURATION_S,
) -> None:
    """List the quota usage of directories.

    The fullest come first. For a directory without a quota, the NameNode must count all files.

    Example: bdops hdfs quotas '/user/*' '/data/*' --over 80
    """
    from bdops.components.hdfs.operations.usage.quotas import quota_list

    session = get_session(ctx)
    watched = session.deployment("hdfs", None).settings.quota_dirs
    if not paths and not watched:
        raise UsageError(
            "no directories given, and HDFS has no list of those with a quota",
            hint="Set quota_dirs of hdfs in the inventory, or name them: `bdops hdfs quotas '/user/*'`.",
        )
    counted: dict[str, QuotaUse | str] = {}
    with _throttled_namenode(session, for_s) as gentle:
        for pattern in paths or watched:
            matches = {p: use for p in gentle.directories(_absolute(pattern)) if (use := gentle.count(p)) is not None}
            counted |= matches or {pattern: "no such directory"}
    session.show(quota_list(counted, {path.rstrip("/") or "/" for path in watched}, over_percent=over))


def small_files(
    ctx: typer.Context,
    path: Annotated[str, typer.Argument(metavar="[PATH]", help="Below this directory.")] = "/",
    smaller_than: Annotated[
        str, typer.Option("--smaller-than", metavar="SIZE", help="The size below which a file is small.")
    ] = "1MiB",
    depth: Annotated[int, typer.Option("--depth", min=0, help="Group by the directories this many levels below.")] = 2,
    top: Annotated[int, typer.Option("--top", min=1, help="How many directories to show.")] = 20,
    for_s: DurationOption = DEFAULT_DURATION_S,
) -> None:
    """Find the directories with the most small files.

    The scan pauses between calls, so that clients do not notice it.

    Example: bdops hdfs small-files /warehouse --depth 2
    """
    from bdops.components.hdfs.operations.usage import small_files as counting

    session, small_bytes = get_session(ctx), parse_option("--smaller-than", smaller_than, parse_size)
    reported_at = time.monotonic()

    def report_progress(seen: int) -> None:
        nonlocal reported_at
        if time.monotonic() - reported_at > PROGRESS_INTERVAL_S:
            reported_at = time.monotonic()
            session.say(f"{seen:,} files so far")

    with _throttled_namenode(session, for_s) as gentle:
        top_folder = _directory(gentle, path)
        folders = counting.count_files(
            gentle, top_folder, depth=depth, small_bytes=small_bytes, on_progress=report_progress
        )
    session.show(counting.small_files_report(folders, small_bytes=small_bytes, top=top))


def list_trash(
    ctx: typer.Context, users: Users = None, zones: Zones = None, for_s: DurationOption = DEFAULT_DURATION_S
) -> None:
    """List the size and age of each user's trash.

    Example: bdops hdfs trash list
    """
    from bdops.components.hdfs.operations.usage import trash

    session = get_session(ctx)
    settings = trash.read_settings(session.deployment("hdfs", None), timeout_s=session.timeout_s)
    with _throttled_namenode(session, for_s) as gentle:
        trashes = trash.read_trash(gentle, settings, _users(users), [_directory(gentle, zone) for zone in zones or ()])
        trashes = [trash.count_trash(gentle, entry) for entry in trashes]
    session.show(trash.trash_list(trashes, settings, datetime.now(UTC)))


def empty_trash(
    ctx: typer.Context,
    older_than: Annotated[
        str, typer.Option("--older-than", metavar="TIME", help="Delete checkpoints older than this, such as 7d.")
    ],
    users: Users = None,
    zones: Zones = None,
    checkpoint: Annotated[
        bool, typer.Option("--checkpoint", help="Also make a checkpoint of Current, so that a later run knows its age.")
    ] = False,
    current: Annotated[
        bool, typer.Option("--current", help="Also delete Current, including files that were just deleted.")
    ] = False,
    for_s: DurationOption = DEFAULT_DURATION_S,
    detailed_exitcode: DetailedExitcode = False,
    accept_risk: AcceptRisk = None,
) -> None:
    """Delete old trash checkpoints permanently.

    Large checkpoints are deleted in batches.

    Example: bdops hdfs trash empty --older-than 7d --dry-run
    """
    from bdops.cli.job_runner import confirm
    from bdops.cli.site import open_site
    from bdops.components.hdfs.operations.usage import empty_trash, trash

    session, older_than_s = get_session(ctx), parse_option("--older-than", older_than, parse_age)
    if checkpoint and current:
        raise UsageError("--checkpoint keeps Current, and --current deletes it", hint="Use only one of them.")
    deployment, now = session.deployment("hdfs", None), datetime.now(UTC)
    settings = trash.read_settings(deployment, timeout_s=session.timeout_s)
    with _throttled_namenode(session, for_s) as gentle:
        trashes = trash.read_trash(gentle, settings, _users(users), [_directory(gentle, zone) for zone in zones or ()])
        earliest = min(trash.clock_readings(gentle))
        due = (empty_trash.select_due(t, earliest, older_than_s=older_than_s, current=current) for t in trashes)
        expiring = [trash.count_trash(gentle, t) for t in due]
    targets = empty_trash.targets(trashes, expiring, now, checkpoint=checkpoint)
    for line in empty_trash.notes(trashes, expiring, settings, leaves_current=not checkpoint and not current):
        session.say(line)
    with open_site(session, deployment.cluster, ["hdfs"]) as site:
        site.drivers["hdfs"].limit_reads({action for target in targets for action in target.acts})
        plan_and_run(
            session,
            "hdfs",
            None,
            lambda *_: targets,
            command=session.command,
            options={"mode": "serial", "accepted": accepted_risks(["hdfs"], accept_risk)},
            site=site,
            detailed_exitcode=detailed_exitcode,
            ask=partial(confirm, session, "This cannot be undone. Continue?"),
        )
    if any(t.unknown and not t.checkpoints for t in trashes):
        session.exit_code = ExitCode.CONFIG  # Let cron report trash that could not be read.


@contextmanager
def _throttled_namenode(session: Session, for_s: float) -> Iterator[ThrottledNameNode]:
    from bdops.components.hdfs.client.connect import nameservice
    from bdops.components.hdfs.operations.usage.throttle import CALL_S, ThrottledNameNode

    deployment = session.deployment("hdfs", None)
    # Find the active NameNode with the short timeout, so that a hung one does not cost the long one.
    with nameservice(deployment, timeout_s=session.timeout_s) as client:
        active = client.active()
    with nameservice(deployment, timeout_s=max(CALL_S, session.timeout_s)) as client:
        yield ThrottledNameNode(client.namenodes[active], until=time.monotonic() + for_s)


def _absolute(path: str) -> str:
    if not path.startswith("/"):
        raise UsageError(f"{path}: a path must begin with /")
    return "/" + path.strip("/")


def _directory(throttled: ThrottledNameNode, path: str) -> str:
    entry = throttled.entry(_absolute(path))
    if entry is None or entry.kind != "dir":
        raise ConfigError(f"there is no directory {path}", code="HDFS_NO_SUCH_PATH")
    return _absolute(path)


def _users(users: list[str] | None) -> list[str]:
    if wrong := [user for user in users or () if "/" in user or user in ("", ".", "..")]:
        raise UsageError(f"{wrong[0]!r} is not a user name", hint="bdops hdfs trash list")
    return users or []
