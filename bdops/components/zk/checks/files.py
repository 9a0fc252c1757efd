"""Checks of a server's data directories: free disk space, and the removal of old snapshots and logs."""

from __future__ import annotations

from collections.abc import Sequence

from bdops.checks.advice import Advice
from bdops.checks.model import Check, Finding, Limits, Severity, Threshold, Verdict
from bdops.components.zk.checks.findings import server_finding
from bdops.components.zk.state import DataDirectory, ServerFiles, ZkState
from bdops.core.units import format_size, plural

DAY_H = 24
SAMPLE_DATA_DIR = "/tmp/zookeeper"
"""The dataDir of the sample zoo.cfg, and of Kafka's zookeeper.properties."""
DOMINANT_SHARE = 0.5
"""Files with this share of the used space are what fills a disk."""
LARGE_BYTES = 1 << 30
LARGE_SHARE = 0.25
"""Without autopurge, files of this size or share of the disk are a warning. Less will not fill a disk for years."""


def _inspected_hosts(state: ZkState) -> tuple[ServerFiles, ...] | None:
    """Leave out the servers of which the state has only a log. Return None if that leaves nothing."""
    if not state.files:
        return state.files
    return tuple(f for f in state.files if f.log is None or f.error or f.config or f.folders) or None


def _unread(files: ServerFiles) -> Finding:
    return server_finding(files.name, Severity.UNKNOWN, files.error or "its data directories were not found")


def check_data_disk(state: ZkState, limits: Limits) -> Verdict | None:
    hosts = _inspected_hosts(state)
    if hosts is None:
        return None
    limit = limits["disk_use"]
    findings: list[Finding] = []
    causes: list[Advice | None] = []
    percents: list[float] = []
    for files in hosts:
        disks = _disks(state, files)
        if not disks:
            findings.append(_unread(files))
        for mount, (directory, percent) in disks.items():
            percents.append(percent)
            if (severity := limit.severity(percent)) is not Severity.OK:
                causes.append(_diagnose_full_disk(files, mount))
                findings.append(server_finding(files.name, severity, _describe_disk(files, directory, percent)))
    volatile, volatile_advice = _volatile_directories(hosts)
    if not percents:
        return Verdict("no host reported its disk usage", (*findings, *volatile), severity=Severity.UNKNOWN)
    metrics = (limit.metric(max(percents)),)
    if volatile and not findings:
        return Verdict("ZooKeeper's data is not on persistent storage", volatile, metrics, advice=[volatile_advice])
    # If the disks are full for different reasons, only the check's general advice fits all of them.
    advice = causes[:1] if all(cause == causes[0] for cause in causes) else []
    return Verdict(
        f"the data disks are up to {max(percents):.0f} % full", (*findings, *volatile), metrics, advice=advice
    )


def _disks(state: ZkState, files: ServerFiles) -> dict[str, tuple[DataDirectory, float]]:
    """Return a data directory and the used percentage for each mount point."""
    # Without a visible process the host lists all its full disks, which need not belong to a server that serves.
    if files.error and any(s.serving and s.name == files.name for s in state.servers or ()):
        return {}
    return {d.mount or d.path: (d, 100 * (d.used_bytes or 0) / size) for d in files.folders if (size := _disk_bytes(d))}


def _disk_bytes(directory: DataDirectory) -> int | None:
    if directory.used_bytes is None or directory.available_bytes is None:
        return None
    return directory.used_bytes + directory.available_bytes


def _describe_disk(files: ServerFiles, directory: DataDirectory, percent: float) -> str:
    detail = f"the disk of {directory.path} is {percent:.0f} % full, {format_size(directory.available_bytes or 0)} free"
    return f"{detail}; {files.error}" if files.error else detail


def _diagnose_full_disk(files: ServerFiles, mount: str) -> Advice | None:
    on_disk = [d for d in files.folders if (d.mount or d.path) == mount]
    dominant_bytes = DOMINANT_SHARE * (on_disk[0].used_bytes or 0)
    if not dominant_bytes or any(d.held_bytes is None for d in files.folders):
        return None
    # All directories count: in a container each seems to have its own disk, but they may share one.
    if _stored_bytes(files.folders) < dominant_bytes:
        return Advice("zk.disk.other_files")
    purges = (files.purge_interval_h or 0) > 0 and not _autopurge_fails(files)
    return Advice("zk.disk.many_writes") if purges and _stored_bytes(on_disk) >= dominant_bytes else None


def _stored_bytes(directories: Sequence[DataDirectory]) -> int:
    return sum(directory.held_bytes or 0 for directory in directories)


def _volatile_directories(hosts: Sequence[ServerFiles]) -> tuple[tuple[Finding, ...], Advice]:
    """Find data that is lost with its container or, failing that, data in /tmp."""
    without_volume = tuple(
        server_finding(
            f.name, Severity.WARNING, f"no volume holds {' and '.join(paths)}: it is lost with the container"
        )
        for f in hosts
        if (paths := [d.path for d in f.folders if d.passing])
    )
    if without_volume:
        return without_volume, Advice("zk.disk.no_volume")
    in_tmp = tuple(
        server_finding(f.name, Severity.WARNING, "its data is in /tmp, which the system may empty")
        for f in hosts
        if any(d.path.startswith(SAMPLE_DATA_DIR) for d in f.folders)
    )
    return in_tmp, Advice("zk.disk.in_tmp")


def check_autopurge(state: ZkState, limits: Limits) -> Verdict | None:
    hosts = _inspected_hosts(state)
    if hosts is None:
        return None
    findings = tuple(filter(None, map(_autopurge_finding, hosts)))
    disabled = sum(f.purge_interval_h is not None and f.purge_interval_h <= 0 for f in hosts)
    if failing := sum(map(_autopurge_fails, hosts)):
        advice = None if disabled else Advice("zk.autopurge.not_working")
        return Verdict(f"autopurge does not remove old files on {plural(failing, 'server')}", findings, advice=[advice])
    if disabled:
        return Verdict(f"autopurge is off on {plural(disabled, 'server')}", findings)
    return Verdict("the autopurge setting is unknown" if findings else "autopurge is on", findings)


def _autopurge_finding(files: ServerFiles) -> Finding | None:
    if files.purge_interval_h is None:
        return _unread(files)
    if _autopurge_fails(files):
        detail = (
            f"{_old_snapshots(files)} snapshots are older than two days, but autopurge should keep {files.purge_keeps}"
        )
        return server_finding(files.name, Severity.WARNING, detail)
    if files.purge_interval_h > 0:
        return None
    if all(d.held_bytes is None for d in files.folders):
        return server_finding(files.name, Severity.WARNING, "snapshots and logs are never removed; size unknown")
    size = _stored_bytes(files.folders)
    if size >= LARGE_BYTES or any(map(_fills_disk, files.folders)):
        return server_finding(
            files.name, Severity.WARNING, f"snapshots and logs are never removed; {format_size(size)} so far"
        )
    return None


def _fills_disk(directory: DataDirectory) -> bool:
    """The share matters for small disks: a container's volume often has 1 GiB."""
    size = _disk_bytes(directory)
    return size is not None and directory.held_bytes is not None and directory.held_bytes >= LARGE_SHARE * size


def _old_snapshots(files: ServerFiles) -> int:
    return sum(directory.old_snapshots or 0 for directory in files.folders)


def _autopurge_fails(files: ServerFiles) -> bool:
    """Return whether a daily autopurge has left far too many old snapshots. A few extra ones may be corrupt."""
    if files.purge_keeps is None or not 0 < (files.purge_interval_h or 0) <= DAY_H:
        return False
    return (files.uptime_s or 0) >= DAY_H * 3600 and _old_snapshots(files) > 2 * max(files.purge_keeps, 3)


CHECKS: tuple[Check[ZkState], ...] = (
    Check("ZK_DATA_DISK", check_data_disk, uses=("files",), thresholds=(Threshold("disk_use", "%", 80, 90),)),
    Check("ZK_AUTOPURGE", check_autopurge, uses=("files",)),
)
