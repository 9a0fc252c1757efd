"""`bdops hdfs quotas`, `small-files` and `trash`: what takes the names and the room."""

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
    from bdops.components.hdfs.operations.usage.throttle import Gentle
    from bdops.components.hdfs.state import QuotaUse

FOR_S = 300.0
TELL_EVERY_S = 10.0

For = Annotated[
    float,
    typer.Option(
        "--for", metavar="TIME", parser=parse_time, help="Stop counting after this time, and show what is known."
    ),
]
Users = Annotated[list[str] | None, typer.Argument(metavar="[USER]...", help="Whose trash (default: everybody's).")]
Zones = Annotated[
    list[str] | None,
    typer.Option("--zone", metavar="PATH", help="Also the trash of this encryption zone. May be repeated."),
]


def register(app: App) -> None:
    """Give `bdops hdfs` these commands."""
    app.command(reads=True)(quotas)
    app.command("small-files", reads=True)(small_files)
    trash = App(help="The trash: whose it is and how large; empty it by age.")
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
        float, typer.Option("--over", metavar="PERCENT", min=0, help="Only those that have used this much: 80.")
    ] = 0,
    for_s: For = FOR_S,
) -> None:
    """How much directories have used of their quotas, the fullest first. One without a quota has to be counted.

    Example: bdops hdfs quotas '/user/*' '/data/*' --over 80
    """
    from bdops.components.hdfs.operations.usage.quotas import quota_list

    session = get_session(ctx)
    watched = session.deployment("hdfs", None).settings.quota_dirs
    if not paths and not watched:
        raise UsageError(
            "which directories? HDFS has no list of those with a quota",
            hint="bdops hdfs quotas '/user/*', or `quota_dirs` of hdfs in the inventory",
        )
    counted: dict[str, QuotaUse | str] = {}
    with _gently(session, for_s) as gentle:
        for pattern in paths or watched:
            found = {p: use for p in gentle.directories(_absolute(pattern)) if (use := gentle.count(p)) is not None}
            counted |= found or {pattern: "there is no such directory"}
    session.show(quota_list(counted, {path.rstrip("/") or "/" for path in watched}, over_percent=over))


def small_files(
    ctx: typer.Context,
    path: Annotated[str, typer.Argument(metavar="[PATH]", help="Below this directory.")] = "/",
    smaller_than: Annotated[str, typer.Option("--smaller-than", metavar="SIZE", help="What is small.")] = "1MiB",
    depth: Annotated[int, typer.Option("--depth", min=0, help="Add up by the folders this many levels below.")] = 2,
    top: Annotated[int, typer.Option("--top", min=1, help="How many folders to show.")] = 20,
    for_s: For = FOR_S,
) -> None:
    """The folders with the most small files. Lists a page at a time, with rests, so that clients do not notice.

    Example: bdops hdfs small-files /warehouse --depth 2
    """
    from bdops.components.hdfs.operations.usage import small_files as counting

    session, small_bytes = get_session(ctx), parse_option("--smaller-than", smaller_than, parse_size)
    told_at = time.monotonic()

    def tell(seen: int) -> None:
        nonlocal told_at
        if time.monotonic() - told_at > TELL_EVERY_S:
            told_at = time.monotonic()
            session.say(f"{seen:,} files so far")

    with _gently(session, for_s) as gentle:
        top_folder = _directory(gentle, path)
        folders = counting.count_files(gentle, top_folder, depth=depth, small_bytes=small_bytes, tell=tell)
    session.show(counting.small_files(folders, small_bytes=small_bytes, top=top))


def list_trash(ctx: typer.Context, users: Users = None, zones: Zones = None, for_s: For = FOR_S) -> None:
    """Whose trash takes how much room, how old it is, and whether the NameNode empties it.

    Example: bdops hdfs trash list
    """
    from bdops.components.hdfs.operations.usage import trash

    session = get_session(ctx)
    settings = trash.read_settings(session.deployment("hdfs", None), timeout_s=session.timeout_s)
    with _gently(session, for_s) as gentle:
        found = trash.read_trash(gentle, settings, _users(users), [_directory(gentle, zone) for zone in zones or ()])
        found = [trash.counted(gentle, one) for one in found]
    session.show(trash.trash_list(found, settings, datetime.now(UTC)))


def empty_trash(
    ctx: typer.Context,
    older_than: Annotated[
        str, typer.Option("--older-than", metavar="TIME", help="Delete the checkpoints older than this: 7d.")
    ],
    users: Users = None,
    zones: Zones = None,
    checkpoint: Annotated[
        bool, typer.Option("--checkpoint", help="Also make a checkpoint of Current, so that a later run knows its age.")
    ] = False,
    current: Annotated[
        bool, typer.Option("--current", help="Also delete Current, with what was deleted a moment ago.")
    ] = False,
    for_s: For = FOR_S,
    detailed_exitcode: DetailedExitcode = False,
    accept_risk: AcceptRisk = None,
) -> None:
    """Delete old checkpoints of the trash for good, large ones piece by piece.

    Example: bdops hdfs trash empty --older-than 7d --dry-run
    """
    from bdops.cli.job_runner import confirm
    from bdops.cli.site import open_site
    from bdops.components.hdfs.operations.usage import empty_trash, trash

    session, older_than_s = get_session(ctx), parse_option("--older-than", older_than, parse_age)
    if checkpoint and current:
        raise UsageError("--checkpoint keeps Current, and --current deletes it", hint="give one of them")
    deployment, now = session.deployment("hdfs", None), datetime.now(UTC)
    settings = trash.read_settings(deployment, timeout_s=session.timeout_s)
    with _gently(session, for_s) as gentle:
        found = trash.read_trash(gentle, settings, _users(users), [_directory(gentle, zone) for zone in zones or ()])
        earliest = min(trash.clock_readings(gentle))
        due = (empty_trash.due(t, earliest, older_than_s=older_than_s, current=current) for t in found)
        going = [trash.counted(gentle, t) for t in due]
    targets = empty_trash.targets(found, going, now, checkpoint=checkpoint)
    for line in empty_trash.notes(found, going, settings, leaves_current=not checkpoint and not current):
        session.say(line)
    with open_site(session, deployment.cluster, ["hdfs"]) as site:
        site.drivers["hdfs"].limit_reads({act for target in targets for act in target.acts})
        plan_and_run(
            session,
            "hdfs",
            None,
            lambda *_: targets,
            command=session.command,
            options={"mode": "serial", "accepted": accepted_risks(["hdfs"], accept_risk)},
            site=site,
            detailed_exitcode=detailed_exitcode,
            ask=partial(confirm, session, "This cannot be undone. Carry it out?"),
        )
    if any(t.unknown and not t.heaps for t in found):
        session.exit_code = ExitCode.CONFIG  # cron is to hear of trash that was not looked at


@contextmanager
def _gently(session: Session, for_s: float) -> Iterator[Gentle]:
    from bdops.components.hdfs.client.connect import nameservice
    from bdops.components.hdfs.operations.usage.throttle import CALL_S, Gentle

    deployment = session.deployment("hdfs", None)
    # A NameNode that hangs is not waited for as long as a count is.
    with nameservice(deployment, timeout_s=session.timeout_s) as client:
        active = client.active()
    with nameservice(deployment, timeout_s=max(CALL_S, session.timeout_s)) as client:
        yield Gentle(client.namenodes[active], until=time.monotonic() + for_s)


def _absolute(path: str) -> str:
    if not path.startswith("/"):
        raise UsageError(f"{path}: a path has to begin with /")
    return "/" + path.strip("/")


def _directory(gentle: Gentle, path: str) -> str:
    entry = gentle.entry(_absolute(path))
    if entry is None or entry.kind != "dir":
        raise ConfigError(f"there is no directory {path}", code="HDFS_NO_SUCH_PATH")
    return _absolute(path)


def _users(users: list[str] | None) -> list[str]:
    if wrong := [user for user in users or () if "/" in user or user in ("", ".", "..")]:
        raise UsageError(f"{wrong[0]!r} is no name of a user", hint="`bdops hdfs trash list` shows them")
    return users or []
