"""Checks of the age of directory snapshots and NameNode images, of their restore tests, and of the snapshot limit."""

from __future__ import annotations

from bdops.checks.model import Check, Finding, Limits, Metric, Severity, Threshold, Verdict
from bdops.components.hdfs.state import DirectorySnapshots, HdfsState, SnapshotPolicy
from bdops.core.units import plural
from bdops.snapshots.checks import AGE, RESTORE_TEST_AGE, age_limit, evaluate_restore_test_age, evaluate_snapshot_age
from bdops.snapshots.status import SnapshotStatus, age_verdict, failure_verdict, restore_test_verdict


def _configured_directories(state: HdfsState) -> list[DirectorySnapshots]:
    configured = frozenset((state.backup_policy or SnapshotPolicy()).directories)
    return [b for b in state.backups or () if b.path in configured]


def _combine(results: list[tuple[Finding, tuple[Metric, ...]]]) -> Verdict:
    return Verdict(
        "; ".join(f"{f.object}: {f.detail}" for f, _ in results),
        tuple(f for f, _ in results if f.severity is not Severity.OK),
        tuple(m for _, metrics in results for m in metrics),
    )


def check_snapshot_age(state: HdfsState, limits: Limits) -> Verdict:
    policy = state.backup_policy or SnapshotPolicy()
    limit = age_limit(limits, policy.max_age_h)
    directories = _configured_directories(state)
    if not directories:
        return Verdict("no snapshot_dirs in the inventory")
    results: list[tuple[Finding, tuple[Metric, ...]]] = []
    for snapshots in directories:
        if snapshots.limit is None:
            results.append((Finding(snapshots.path, Severity.CRITICAL, "not snapshottable"), ()))
        else:
            name = f"snapshot_age {snapshots.path}"
            results.append(
                evaluate_snapshot_age(
                    snapshots.path, snapshots.newest, snapshots.newest_at, state.taken_at, limit, name
                )
            )
    return _combine(results)


def _images(state: HdfsState) -> SnapshotStatus:
    assert state.images is not None
    return state.images


def check_image_age(state: HdfsState, limits: Limits) -> Verdict:
    none_asked = "no image_dir in the inventory"
    return age_verdict(_images(state), state.taken_at, limits, metric="image_age", none_asked=none_asked)


def check_failed(state: HdfsState, limits: Limits) -> Verdict:
    images = failure_verdict(_images(state))
    if images.severity is not None:
        return images
    gone = (
        Finding(f"{b.path}/.snapshot/{name}", Severity.WARNING, "deleted outside bdops")
        for b in _configured_directories(state)
        for name in b.gone
    )
    failed_tests = (Finding(b.path, Severity.WARNING, b.failed_drill) for b in state.backups or () if b.failed_drill)
    if findings := (*failed_tests, *gone, *images.findings):
        return Verdict("; ".join(f"{f.object}: {f.detail}" for f in findings), findings)
    return Verdict("no snapshot has failed or disappeared")


def check_restore_test_age(state: HdfsState, limits: Limits) -> Verdict:
    """Evaluate the restore tests of all directories together, and those of the images."""
    policy, directories, images = (
        state.backup_policy or SnapshotPolicy(),
        _configured_directories(state),
        _images(state),
    )
    if images.error:
        return restore_test_verdict(images, state.taken_at, limits)
    results: dict[str, Verdict] = {}
    if directories:
        proved_at = max((b.proved_at for b in directories if b.proved_at is not None), default=None)
        where = directories[0].path if len(directories) == 1 else "all directories"
        results[where] = evaluate_restore_test_age(where, proved_at, state.taken_at, limits, policy.proved_max_age_d)
    if images.folder:
        results[images.folder] = restore_test_verdict(images, state.taken_at, limits)
    if not results:
        return Verdict("no snapshot_dirs or image_dir in the inventory")
    return Verdict(
        "; ".join(f"{where}: {verdict.summary}" for where, verdict in results.items()),
        tuple(f for verdict in results.values() for f in verdict.findings),
        tuple(m for verdict in results.values() for m in verdict.metrics),
    )


def check_snapshot_limit(state: HdfsState, limits: Limits) -> Verdict:
    threshold = limits["used"]
    findings, metrics, fullest = [], [], 0.0
    for snapshots in state.backups or ():
        if not snapshots.limit:
            continue
        used = 100 * snapshots.snapshots / snapshots.limit
        fullest = max(fullest, used)
        severity = threshold.severity(used)
        if severity is not Severity.OK:
            text = f"{snapshots.snapshots:,} of at most {snapshots.limit:,} snapshots"
            findings.append(Finding(snapshots.path, severity, text))
            metrics.append(threshold.metric(round(used, 1), f"snapshots_used {snapshots.path}"))
    count = sum(1 for b in state.backups or () if b.limit)
    if findings:
        return Verdict("; ".join(f"{f.object}: {f.detail}" for f in findings), tuple(findings), tuple(metrics))
    text = f"{plural(count, 'directory', 'directories')} with snapshots, up to {fullest:.0f}% of the limit"
    return Verdict(text, metrics=(threshold.metric(round(fullest, 1)),))


CHECKS: tuple[Check[HdfsState], ...] = (
    Check("HDFS_BACKUP_AGE", check_snapshot_age, needs=("backups",), thresholds=(AGE,)),
    Check("HDFS_IMAGE_AGE", check_image_age, needs=("images",), thresholds=(AGE,)),
    Check("HDFS_BACKUP_FAILED", check_failed, needs=("backups", "images")),
    Check(
        "HDFS_BACKUP_PROVED_AGE", check_restore_test_age, needs=("backups", "images"), thresholds=(RESTORE_TEST_AGE,)
    ),
    Check(
        "HDFS_SNAPSHOT_LIMIT", check_snapshot_limit, needs=("backups",), thresholds=(Threshold("used", "%", 80, 95),)
    ),
)
