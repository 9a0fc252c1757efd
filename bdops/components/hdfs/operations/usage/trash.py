"""Find the trash directories, and their owners, sizes and ages.

A client moves deleted files to `Current` in its user's trash. The NameNode periodically renames that to a timestamp (a
checkpoint), and deletes old checkpoints (TrashPolicyDefault). Files keep their own dates, so only a checkpoint's name
shows when they were deleted.
"""

from __future__ import annotations

import re
from collections.abc import Iterable, Iterator, Sequence
from contextlib import suppress
from dataclasses import dataclass, replace
from datetime import UTC, datetime, timedelta, timezone, tzinfo
from typing import Any

from bdops.components.hdfs.operations.usage.throttle import NO_TIME, ThrottledNameNode
from bdops.components.hdfs.snapshots.calls import SnapshotRoot, snapshot_roots
from bdops.components.hdfs.state import QuotaUse
from bdops.core.model import Deployment
from bdops.core.report import Column, Report, Table
from bdops.core.times import java_zone
from bdops.core.units import format_duration, format_list, format_size, plural
from bdops.errors import BdopsError, NotAuthorised
from bdops.transport.hadoop import connections

TRASH, CURRENT = ".Trash", "Current"
NAME_FORMAT = "%y%m%d%H%M%S"
_CHECKPOINT = re.compile(r"(\d{10})(\d\d)?(?:-\d+)?")
"""Old versions wrote no seconds. A second checkpoint within one second gets a suffix."""
LATEST_ZONE = timezone(timedelta(hours=-12))
"""This zone is assumed if the NameNode's is unknown, so that no checkpoint seems older than it is."""


@dataclass(frozen=True, slots=True, kw_only=True)
class TrashSettings:
    """The NameNode's settings. `interval_s` is how long it keeps checkpoints: 0 for forever, None if unknown."""

    homes: str = "/user"
    interval_s: float | None = None
    zone: tzinfo | None = None


@dataclass(frozen=True, slots=True, kw_only=True)
class Checkpoint:
    """`Current`, or a checkpoint with its creation time. `names` and `space_bytes` are None until they are counted."""

    path: str
    inode: int
    made_at: datetime | None = None
    names: int | None = None
    space_bytes: int | None = None


@dataclass(frozen=True, slots=True, kw_only=True)
class Trash:
    """One trash directory of one user. `in_snapshots` means that snapshots of a parent may keep its blocks.

    `strange` has the entries that are neither `Current` nor a checkpoint. `unknown` is the reason why it is not fully
    counted.
    """

    user: str
    path: str
    checkpoints: tuple[Checkpoint, ...] = ()
    in_snapshots: bool = False
    other_entries: tuple[str, ...] = ()
    unknown: str | None = None


def read_settings(deployment: Deployment, *, timeout_s: float) -> TrashSettings:
    """Return the settings from the first NameNode whose web server responds."""
    settings = TrashSettings()
    for instance in (i for i in deployment.instances if "namenode" in i.roles):
        with suppress(BdopsError, ValueError), connections.web(instance, timeout_s=timeout_s) as server:
            values = server.configuration()
            interval_s = 60 * float(values.get("fs.trash.interval", 0))
            settings = TrashSettings(homes=values.get("dfs.user.home.dir.prefix", "/user"), interval_s=interval_s)
            java = server.bean("java.lang:type=Runtime")[0].get("SystemProperties", ())
            return replace(
                settings, zone=java_zone(next((p["value"] for p in java if p["key"] == "user.timezone"), ""))
            )
    return settings


def clock_readings(throttled: ThrottledNameNode) -> tuple[datetime, ...]:
    """Return this machine's time, and the NameNode's time of the latest heartbeat if a DataNode is live.

    Ages count from the earlier one, so that one clock that is ahead cannot make a checkpoint due.
    """
    heartbeat_ms = max((r.last_contact_ms for r in throttled.call(lambda n: n.datanode_reports("live"))), default=0)
    return (datetime.now(UTC), *([datetime.fromtimestamp(heartbeat_ms / 1000, UTC)] if heartbeat_ms else ()))


def checkpoint_time(name: str, zone: tzinfo | None) -> datetime | None:
    """Return the creation time in a checkpoint's name, or None for any other name."""
    if match := _CHECKPOINT.fullmatch(name):
        with suppress(ValueError):
            return datetime.strptime(match[1] + (match[2] or "00"), NAME_FORMAT).replace(tzinfo=zone or LATEST_ZONE)
    return None


def read_trash(
    throttled: ThrottledNameNode, settings: TrashSettings, users: Sequence[str], zones: Sequence[str]
) -> list[Trash]:
    """Return the non-empty trash directories of these users (default: all), not yet counted.

    They are in the home directories, and in `.Trash/USER` of encryption `zones` and snapshottable directories.
    """
    roots = throttled.call(snapshot_roots)
    homes = [f"{settings.homes}/{user}" for user in users] or throttled.directories(f"{settings.homes}/*")
    owners = {f"{home}/{TRASH}": home.rpartition("/")[2] for home in homes}
    trashes = []
    for shared in dict.fromkeys(f"{top.rstrip('/')}/{TRASH}" for top in (*zones, *(r.path for r in roots))):
        try:
            owners |= _user_directories(throttled, shared, users)
        except NotAuthorised as e:
            trashes.append(Trash(user="?", path=shared, unknown=e.message))
    trashes += [_trash(throttled, user, path, settings.zone, roots) for path, user in owners.items()]
    trashes = [replace(t, other_entries=tuple(p for p in t.other_entries if p not in owners)) for t in trashes]
    return [trash for trash in trashes if trash.checkpoints or trash.other_entries or trash.unknown]


def _user_directories(throttled: ThrottledNameNode, shared: str, users: Sequence[str]) -> dict[str, str]:
    """Map the directories in a shared trash to their users. In a home directory, checkpoints lie beside them."""
    names = {path: path.rpartition("/")[2] for path, entry in throttled.entries(shared) if entry.kind == "dir"}
    return {
        p: n for p, n in names.items() if n != CURRENT and not checkpoint_time(n, UTC) and (n in users or not users)
    }


def _trash(
    throttled: ThrottledNameNode, user: str, path: str, zone: tzinfo | None, roots: Iterable[SnapshotRoot]
) -> Trash:
    if throttled.is_over:
        return Trash(user=user, path=path, unknown=NO_TIME)
    heaps, strange = [], []
    try:
        for inner, entry in throttled.entries(path):
            name = inner.rpartition("/")[2]
            if entry.kind == "dir" and (name == CURRENT or checkpoint_time(name, zone)):
                heaps.append(Checkpoint(path=inner, inode=entry.inode, made_at=checkpoint_time(name, zone)))
            else:
                strange.append(inner)
    except NotAuthorised as e:
        return Trash(user=user, path=path, unknown=e.message)
    in_snapshot = any(r.snapshots and path.startswith(f"{r.path.rstrip('/')}/") for r in roots)
    return Trash(user=user, path=path, checkpoints=tuple(heaps), in_snapshots=in_snapshot, other_entries=tuple(strange))


def count_trash(throttled: ThrottledNameNode, trash: Trash) -> Trash:
    """Count the trash's directories until the time is up. Those that were deleted meanwhile are left out."""
    heaps, unknown = [], trash.unknown
    for heap in trash.checkpoints:
        use = throttled.count(heap.path)
        if isinstance(use, QuotaUse):
            heaps.append(replace(heap, names=use.names, space_bytes=use.space_bytes))
        elif use is not None:
            heaps.append(heap)
            unknown = use
    return replace(trash, checkpoints=tuple(heaps), unknown=unknown)


def describe_amount(checkpoints: Sequence[Checkpoint]) -> str:
    """Describe the total size, as in `1.5 GiB including replicas, 1,200 names`."""
    least = "at least " if any(heap.names is None for heap in checkpoints) else ""
    space = format_size(sum(heap.space_bytes or 0 for heap in checkpoints))
    return f"{least}{space} including replicas, {sum(heap.names or 0 for heap in checkpoints):,} names"


_COLUMNS = (
    Column("user"),
    Column("space_bytes", "space", "bytes"),
    Column("names"),
    Column("current_bytes", "in Current", "bytes"),
    Column("checkpoints"),
    Column("oldest_s", "oldest", "s"),
    Column("path"),
)


def trash_list(trashes: Sequence[Trash], settings: TrashSettings, now: datetime) -> Report:
    """List each trash, the largest first, and whether the NameNode empties them."""
    rows = sorted((_row(trash, now) for trash in trashes), key=lambda row: -(row["space_bytes"] or 0))
    emptied = "unknown"
    if settings.interval_s is not None:
        emptied = f"after {format_duration(settings.interval_s)}" if settings.interval_s else "never"
    return Report(
        status="unknown" if any(trash.unknown for trash in trashes) else "ok",
        summary=f"{plural(len(trashes), 'trash directory', 'trash directories')}: "
        f"{describe_amount([heap for trash in trashes for heap in trash.checkpoints])}",
        facts={"the NameNode empties it": f"{emptied} (fs.trash.interval)", **dict(remarks(trashes))},
        tables=(Table(name="trash", columns=_COLUMNS, rows=rows, empty=""),),
    )


def remarks(trashes: Sequence[Trash]) -> Iterator[tuple[str, str]]:
    """Yield a title and a text for each caveat of the figures."""
    if unknown := [trash for trash in trashes if trash.unknown]:
        yield "not known", f"{format_list((trash.path for trash in unknown), 3)}: {unknown[0].unknown}"
    if strange := [path for trash in trashes for path in trash.other_entries]:
        yield "not counted, never deleted", f"{format_list(strange, 3)}: not a checkpoint"
    if in_snapshot := [trash.path for trash in trashes if trash.in_snapshots and trash.checkpoints]:
        yield "snapshots may keep the space", format_list(in_snapshot, 3)


def _row(trash: Trash, now: datetime) -> dict[str, Any]:
    dates = [heap.made_at for heap in trash.checkpoints if heap.made_at]
    row = {
        "user": trash.user,
        "path": trash.path,
        "checkpoints": len(dates) if trash.checkpoints or not trash.unknown else None,
    }
    known = not trash.unknown
    return row | {
        "space_bytes": sum(h.space_bytes or 0 for h in trash.checkpoints) if known else None,
        "names": sum(h.names or 0 for h in trash.checkpoints) if known else None,
        "current_bytes": sum(h.space_bytes or 0 for h in trash.checkpoints if h.made_at is None) if known else None,
        "oldest_s": max(0, round((now - min(dates)).total_seconds())) if dates else None,
    }
