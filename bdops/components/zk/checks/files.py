"""Checks of what a server writes on its host: is there room for it, and does anybody remove the old files."""

from __future__ import annotations

from collections.abc import Iterator

from bdops.checks.model import Check, Finding, Limits, Severity, Threshold, Verdict
from bdops.components.zk.facts.ensemble import short
from bdops.components.zk.state import DataFolder, ServerFiles, ZkState
from bdops.core.units import format_size, plural

DAY_H = 24

SAMPLE_FOLDER = "/tmp/zookeeper"
"""dataDir of the sample zoo.cfg, and of Kafka's own zookeeper.properties."""
MOVE_DATA = (
    "The system may empty /tmp: at its start, or of files older than ten days. One server after the other, when "
    "`bdops zk can-stop` agrees: stop it, "
    "copy its dataDir with `myid` to a folder outside /tmp, name that in zoo.cfg, and start it"
)

ON_A_VOLUME = (
    "Give dataDir, and dataLogDir where there is one, a volume: `persistence.enabled` in a Helm chart, `-v` with "
    "Docker. Take a snapshot first (`bdops zk snapshot create`), then replace one server after the other: it copies "
    "all from the leader. Ask `bdops zk can-stop` before each: two empty servers can erase the third. "
    "A server that stands alone loses its data: copy its folders to the volume before"
)
"""What to do where the data of containers are not kept."""

NOT_DONE = (
    "Look for `Purge task` in the log of the server named. Is it not there? Then zoo.cfg was changed after the start: "
    "`bdops zk restart`. ZooKeeper 3.4.11 looks in the wrong folder: upgrade it. Is it there, with an error? Give the "
    "files of `version-2` back to the service's user"
)
"""What to do where autopurge is set, and removes nothing."""

MANY_WRITES = (
    "Give the disk more room, or move the *oldest* files of `version-2` to another disk. Delete none yet. Leave the "
    "newest whole snapshot, the log before it, and all later files.\nAutopurge is "
    "on, and what it keeps fills the disk: set `autopurge.purgeInterval=1`. Are most of these files snapshots? Then "
    "raise `snapCount` too (100000 unless it is set). `bdops zk tree --depth 2` shows how large the data is"
)
"""What to do where a disk is full all the same."""
OTHER_FILES = (
    "Most of what fills the disk is not in the folders of ZooKeeper: `du -xsh MOUNT/*` shows what is. Make room there, "
    "and leave `version-2` as it is. Then give dataDir and dataLogDir a disk of their own"
)
MOST = 0.5
"""Such a share of what is on a disk, or more, is what fills it."""

LARGE_BYTES = 1 << 30
LARGE_SHARE = 0.25
"""So much in the folders of a server that removes nothing, or such a share of their disk, is worth a word; less fills
no disk for years."""


def _unread(files: ServerFiles) -> Finding:
    return Finding(short(files.name), Severity.UNKNOWN, files.error or "its folders were not found", (files.name,))


def _asked(state: ZkState) -> tuple[ServerFiles, ...] | None:
    """Without those of which somebody wrote down the log alone; None where that is all, or no host was asked."""
    if not state.files:
        return state.files
    return tuple(f for f in state.files if f.log is None or f.error or f.config or f.folders) or None


def _data_disk(state: ZkState, limits: Limits) -> Verdict | None:
    asked = _asked(state)
    if asked is None:
        return None
    findings: list[Finding] = []
    hints: set[str | None] = set()
    seen: list[float] = []
    serving = {s.name for s in state.servers or () if s.serving}
    for files in asked:
        # One that serves has a process, if not one that we may see: the host's full disks need not be its own.
        folders = () if files.error and files.name in serving else files.folders
        shares = {f.mount or f.path: (f, share) for f in folders if (share := _used(f)) is not None}
        if not shares:
            findings.append(_unread(files))
        for mount, (folder, share) in shares.items():
            seen.append(share)
            if (severity := limits["disk_use"].severity(share)) is not Severity.OK:
                hints.add(_room(files, mount))
                left = format_size(folder.available_bytes or 0)
                holds = f", with {folder.path}," if folder.path != mount else ""
                detail = f"{mount}{holds} is {share:.0f} % full, {left} left"
                detail += f"; {files.error}" if files.error else ""
                findings.append(Finding(short(files.name), severity, detail, (files.name,)))
    lost = [_in_tmp(f) for f in asked if any(d.path.startswith(SAMPLE_FOLDER) for d in f.folders)]
    passing = [_on_no_volume(f, paths) for f in asked if (paths := [d.path for d in f.folders if d.passing])]
    # Where the disks are full of different things, the check's own advice holds for all.
    hint = hints.pop() if len(hints) == 1 else None
    if not findings:
        hint = ON_A_VOLUME if passing else MOVE_DATA if lost else None
    findings += passing or lost
    if not seen:
        return Verdict("no host told how full the disks are", tuple(findings), severity=Severity.UNKNOWN)
    return Verdict(
        f"at most {max(seen):.0f} % full", tuple(findings), (limits["disk_use"].metric(max(seen)),), hint=hint
    )


def _room(files: ServerFiles, mount: str) -> str | None:
    """What to do about a full disk, where it is known what fills it."""
    folders = [f for f in files.folders if (f.mount or f.path) == mount]
    most = MOST * (folders[0].used_bytes or 0)
    if not most or any(f.held_bytes is None for f in files.folders):
        return None
    # All folders: those of a container seem to have a disk each, and may share one.
    if sum(f.held_bytes or 0 for f in files.folders) < most:
        return OTHER_FILES
    purges = (files.purge_interval_h or 0) > 0 and not _purges_nothing(files)
    return MANY_WRITES if purges and sum(f.held_bytes or 0 for f in folders) >= most else None


def _on_no_volume(files: ServerFiles, folders: list[str]) -> Finding:
    detail = f"{' and '.join(folders)} is on no volume: it is lost with the container"
    return Finding(short(files.name), Severity.WARNING, detail, (files.name,))


def _in_tmp(files: ServerFiles) -> Finding:
    return Finding(short(files.name), Severity.WARNING, "its data is in /tmp, which the system empties", (files.name,))


def _used(folder: DataFolder) -> float | None:
    if folder.used_bytes is None or folder.available_bytes is None:
        return None
    whole = folder.used_bytes + folder.available_bytes
    return 100 * folder.used_bytes / whole if whole else None


def _fills(folder: DataFolder) -> bool:
    """Whether its files are much of their disk, however small that is: a container's volume often has 1 GiB."""
    if None in (folder.held_bytes, folder.used_bytes, folder.available_bytes):
        return False
    return (folder.held_bytes or 0) >= LARGE_SHARE * ((folder.used_bytes or 0) + (folder.available_bytes or 0))


def _autopurge(state: ZkState, limits: Limits) -> Verdict | None:
    asked = _asked(state)
    if asked is None:
        return None
    findings = tuple(_not_purged(asked))
    off = sum(1 for f in asked if f.purge_interval_h is not None and f.purge_interval_h <= 0)
    if idle := sum(1 for f in asked if _purges_nothing(f)):
        hint = None if off else NOT_DONE
        return Verdict(f"{plural(idle, 'server')} with autopurge, and with old files all the same", findings, hint=hint)
    if not off and findings:
        return Verdict("whether old files are removed is not known", findings)
    return Verdict(f"{plural(off, 'server')} without autopurge", findings)


def _not_purged(files: tuple[ServerFiles, ...]) -> Iterator[Finding]:
    for f in files:
        held = [folder.held_bytes for folder in f.folders if folder.held_bytes is not None]
        large = sum(held) >= LARGE_BYTES or any(_fills(folder) for folder in f.folders)
        if f.purge_interval_h is None:
            yield _unread(f)
        elif f.purge_interval_h <= 0 and (not held or large):
            size = f"{format_size(sum(held))} so far" if held else "how much there is was not told"
            detail = f"snapshots and logs are never removed, {size}"
            yield Finding(short(f.name), Severity.WARNING, detail, (f.name,))
        elif _purges_nothing(f):
            detail = f"{_old(f)} snapshots are older than two days, and autopurge is to keep {f.purge_keeps}"
            yield Finding(short(f.name), Severity.WARNING, detail, (f.name,))


def _old(files: ServerFiles) -> int:
    return sum(folder.old_snapshots or 0 for folder in files.folders)


def _purges_nothing(files: ServerFiles) -> bool:
    """Whether many more old snapshots are there than a server keeps that removes some every day.

    The first time is right after its start. A few more may be there: broken ones are not counted.
    """
    if files.purge_keeps is None or not 0 < (files.purge_interval_h or 0) <= DAY_H:
        return False
    return (files.uptime_s or 0) >= DAY_H * 3600 and _old(files) > 2 * max(files.purge_keeps, 3)


CHECKS: tuple[Check[ZkState], ...] = (
    Check("ZK_DATA_DISK", _data_disk, uses=("files",), thresholds=(Threshold("disk_use", "%", 80, 90),)),
    Check("ZK_AUTOPURGE", _autopurge, uses=("files",)),
)
