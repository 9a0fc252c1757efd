"""HOST_DISK_USE and HOST_INODE_USE: the file systems under the data and log directories."""

from __future__ import annotations

from collections.abc import Iterator, Sequence
from dataclasses import dataclass

from bdops.checks.advice import Advice
from bdops.checks.model import Finding, Limits, Metric, Severity, Threshold, Verdict
from bdops.components.host.checks.common import NO_HOST_READ, blame, object_names, reached_hosts, worst_findings
from bdops.components.host.state import DataDir, ExpectedHost, HostState, ObservedHost
from bdops.core.units import format_size, plural

MISSING = "host.disk.directory_missing"
HUNG = "host.disk.hung"
READ_ONLY = "host.disk.read_only"
FULL = "host.disk.full"
INODES_FULL = "host.disk.inodes_full"
NOT_REPORTED = "host.disk.not_reported"

_HEADLINES = {
    MISSING: "a data directory is missing",
    HUNG: "a file system does not respond",
    READ_ONLY: "a file system is read-only",
    FULL: "disk space is low",
    INODES_FULL: "inodes are running out",
    NOT_REPORTED: "the usage is unknown",
}


@dataclass(frozen=True, slots=True)
class _Volume:
    """The data directories of a host that are on one file system, or one directory that does not exist."""

    state: HostState
    host: ObservedHost
    place: str
    directories: Sequence[DataDir]

    @property
    def name(self) -> str:
        return f"{self.host.name}:{self.place}"

    @property
    def usage(self) -> DataDir:
        return self.directories[0]

    @property
    def has_failed(self) -> bool:
        return self.usage.stuck != self.usage.read_only

    def finding(self, severity: Severity, detail: str, cause: str) -> Finding:
        """Return a finding that does not explain instances whose directories are all elsewhere."""
        paths = [directory.path for directory in self.directories]
        expected = _expected(self.state, self.host)
        # Every process uses the root file system.
        instances = expected.instance_dirs if expected and self.place != "/" else {}
        unaffected = tuple(name for name, own in instances.items() if set(paths).isdisjoint(own))
        detail = f"{detail}; data: {', '.join(paths)}" if self.usage.exists else detail
        return Finding(self.name, severity, detail, blame(self.state, self.host), unaffected=unaffected, cause=cause)


def check_disk_use(state: HostState, limits: Limits) -> Verdict | None:
    volumes = list(_volumes(state))
    percents = {
        volume.name: _percent(volume.usage.used_bytes, volume.usage.available_bytes)
        for volume in volumes
        if volume.usage.exists and not volume.has_failed
    }
    findings = list(_unreported_directories(state))
    for volume in volumes:
        if volume.name not in percents:
            findings.append(_failure(volume))
            continue
        usage = volume.usage
        detail = f"full, {format_size(usage.available_bytes or 0)} of {format_size(usage.size_bytes or 0)} free"
        findings += _usage_findings(volume, percents[volume.name], limits["disk_use"], detail, FULL)
    return _verdict(state, findings, volumes, percents, limits["disk_use"], "disk")


def check_inode_use(state: HostState, limits: Limits) -> Verdict | None:
    volumes = list(_volumes(state))
    working = [volume for volume in volumes if volume.usage.exists and not volume.has_failed]
    percents = {volume.name: _inode_percent(volume.usage) for volume in working}
    findings = list(_unreported_directories(state))
    for volume in working:
        usage = volume.usage
        detail = f"of inodes used, {(usage.inodes or 0) - (usage.inodes_used or 0)} of {usage.inodes} free"
        findings += _usage_findings(volume, percents[volume.name], limits["inode_use"], detail, INODES_FULL)
    return _verdict(state, findings, volumes, percents, limits["inode_use"], "inode")


def _volumes(state: HostState) -> Iterator[_Volume]:
    for host in reached_hosts(state):
        by_mount: dict[str, list[DataDir]] = {}
        for directory in host.data_dirs or ():
            if directory.exists:
                by_mount.setdefault(directory.mount or directory.path, []).append(directory)
            else:
                yield _Volume(state, host, directory.path, [directory])
        yield from (_Volume(state, host, mount, directories) for mount, directories in by_mount.items())


def _expected(state: HostState, host: ObservedHost) -> ExpectedHost | None:
    return next((expected for expected in state.expected or () if expected.name == host.name), None)


def _unreported_directories(state: HostState) -> Iterator[Finding]:
    expected = {host.name: host.data_dirs for host in state.expected or ()}
    for host in reached_hosts(state):
        reported = {directory.path for directory in host.data_dirs or ()}
        for path in expected.get(host.name, ()):
            if path not in reported:
                name = f"{host.name}:{path}"
                yield Finding(name, Severity.UNKNOWN, "not reported", blame(state, host), cause=NOT_REPORTED)


def _percent(used: int | None, free: int | None) -> float | None:
    """Return the usage as `df` computes it, without the space that is reserved for root."""
    if used is None or free is None:
        return None
    return 100 * used / (used + free) if used + free else 100.0


def _inode_percent(usage: DataDir) -> float | None:
    if usage.inodes is None:
        # Some file systems, such as btrfs, create inodes on demand.
        return 0.0 if usage.mount else None
    return None if usage.inodes_used is None else _percent(usage.inodes_used, usage.inodes - usage.inodes_used)


def _failure(volume: _Volume) -> Finding:
    if not volume.usage.exists:
        return volume.finding(Severity.CRITICAL, "no such directory, or the SSH user cannot see it", MISSING)
    if volume.usage.stuck:
        return volume.finding(Severity.CRITICAL, "`df` hangs, so the disk or file server does not respond", HUNG)
    return volume.finding(Severity.CRITICAL, "mounted read-only", READ_ONLY)


def _usage_findings(
    volume: _Volume, percent: float | None, threshold: Threshold, detail: str, cause: str
) -> list[Finding]:
    if percent is None:
        blames = blame(volume.state, volume.host)
        return [Finding(volume.name, Severity.UNKNOWN, "`df` returned no usage", blames, cause=NOT_REPORTED)]
    severity = threshold.severity(percent)
    return [] if severity is Severity.OK else [volume.finding(severity, f"{percent:.0f}% {detail}", cause)]


def _verdict(
    state: HostState,
    findings: Sequence[Finding],
    volumes: Sequence[_Volume],
    percents: dict[str, float | None],
    threshold: Threshold,
    noun: str,
) -> Verdict | None:
    filesystems = sum(volume.usage.exists for volume in volumes)
    if not filesystems and not findings:
        return None if reached_hosts(state) else NO_HOST_READ
    known = {name: percent for name, percent in percents.items() if percent is not None}
    highest = max(known.values(), default=0.0)
    # Each file system has its own metric, because the fullest one may change between samples.
    metrics: list[Metric] = [threshold.metric(round(value, 2), f"{threshold.name} {n}") for n, value in known.items()]
    summary = _headline(findings) or f"{noun} usage is at most {highest:.0f}% on {plural(filesystems, 'file system')}"
    return Verdict(summary, tuple(findings), (threshold.metric(highest), *metrics), advice=[_diagnose(findings)])


def _headline(findings: Sequence[Finding]) -> str:
    if not (bad := worst_findings(findings)):
        return ""
    cause = bad[0].cause or NOT_REPORTED
    return f"{_HEADLINES[cause]}: {object_names([finding for finding in bad if finding.cause == cause])}"


def _diagnose(findings: Sequence[Finding]) -> Advice | None:
    cause = next((finding.cause for finding in worst_findings(findings)), None)
    if cause == MISSING:
        return Advice("host.disk.directory_missing")
    if cause == READ_ONLY:
        return Advice("host.disk.read_only")
    return Advice("host.disk.hung") if cause == HUNG else None
