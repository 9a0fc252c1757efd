"""Is there a snapshot of what the inventory wants kept, an image of the NameNode, and a proof that one restores?"""

from __future__ import annotations

from bdops.checks.model import Check, Finding, Limits, Metric, Severity, Threshold, Verdict
from bdops.components.hdfs.state import DirectorySnapshots, HdfsState, SnapshotsWanted
from bdops.core.units import plural
from bdops.snapshots.checks import AGE, RESTORE_TEST_AGE, age_limit, evaluate_restore_test_age, evaluate_snapshot_age
from bdops.snapshots.status import SnapshotStatus, age_verdict, failure_verdict, restore_test_verdict


def _wanted(state: HdfsState) -> list[DirectorySnapshots]:
    asked = frozenset((state.backup_policy or SnapshotsWanted()).directories)
    return [b for b in state.backups or () if b.path in asked]


def _verdict(found: list[tuple[Finding, tuple[Metric, ...]]]) -> Verdict:
    return Verdict(
        "; ".join(f"{f.object}: {f.detail}" for f, _ in found),
        tuple(f for f, _ in found if f.severity is not Severity.OK),
        tuple(m for _, metrics in found for m in metrics),
    )


def _age(state: HdfsState, limits: Limits) -> Verdict:
    policy = state.backup_policy or SnapshotsWanted()
    limit = age_limit(limits, policy.max_age_h)
    wanted = _wanted(state)
    if not wanted:
        return Verdict("the inventory asks for snapshots of no directory (snapshot_dirs)")
    found: list[tuple[Finding, tuple[Metric, ...]]] = []
    for snapshots in wanted:
        if snapshots.limit is None:
            found.append((Finding(snapshots.path, Severity.CRITICAL, "no snapshots may be made of it"), ()))
        else:
            name = f"snapshot_age {snapshots.path}"
            found.append(
                evaluate_snapshot_age(
                    snapshots.path, snapshots.newest, snapshots.newest_at, state.taken_at, limit, name
                )
            )
    return _verdict(found)


def _images(state: HdfsState) -> SnapshotStatus:
    assert state.images is not None
    return state.images


def _image_age(state: HdfsState, limits: Limits) -> Verdict:
    none_asked = "the inventory asks for no images of the NameNode (image_dir)"
    return age_verdict(_images(state), state.taken_at, limits, metric="image_age", none_asked=none_asked)


def _failed(state: HdfsState, limits: Limits) -> Verdict:
    images = failure_verdict(_images(state))
    if images.severity is not None:
        return images
    gone = (
        Finding(f"{b.path}/.snapshot/{name}", Severity.WARNING, "somebody else has deleted it")
        for b in _wanted(state)
        for name in b.gone
    )
    drills = (Finding(b.path, Severity.WARNING, b.failed_drill) for b in state.backups or () if b.failed_drill)
    if findings := (*drills, *gone, *images.findings):
        return Verdict("; ".join(f"{f.object}: {f.detail}" for f in findings), findings)
    return Verdict("no snapshot has failed, or gone unasked")


def _proved(state: HdfsState, limits: Limits) -> Verdict:
    """Of the directories together, and of the images."""
    policy, wanted, images = state.backup_policy or SnapshotsWanted(), _wanted(state), _images(state)
    if images.error:
        return restore_test_verdict(images, state.taken_at, limits)
    found: dict[str, Verdict] = {}
    if wanted:
        proved_at = max((b.proved_at for b in wanted if b.proved_at is not None), default=None)
        where = wanted[0].path if len(wanted) == 1 else "all directories"
        found[where] = evaluate_restore_test_age(where, proved_at, state.taken_at, limits, policy.proved_max_age_d)
    if images.folder:
        found[images.folder] = restore_test_verdict(images, state.taken_at, limits)
    if not found:
        return Verdict("the inventory asks for no snapshots (snapshot_dirs, image_dir)")
    return Verdict(
        "; ".join(f"{where}: {verdict.summary}" for where, verdict in found.items()),
        tuple(f for verdict in found.values() for f in verdict.findings),
        tuple(m for verdict in found.values() for m in verdict.metrics),
    )


def _snapshot_limit(state: HdfsState, limits: Limits) -> Verdict:
    threshold = limits["used"]
    findings, metrics, fullest = [], [], 0.0
    for snapshots in state.backups or ():
        if not snapshots.limit:
            continue
        used = 100 * snapshots.snapshots / snapshots.limit
        fullest = max(fullest, used)
        severity = threshold.severity(used)
        if severity is not Severity.OK:
            text = f"{snapshots.snapshots:,} snapshots of {snapshots.limit:,} that it may have"
            findings.append(Finding(snapshots.path, severity, text))
            metrics.append(threshold.metric(round(used, 1), f"snapshots_used {snapshots.path}"))
    count = sum(1 for b in state.backups or () if b.limit)
    if findings:
        return Verdict("; ".join(f"{f.object}: {f.detail}" for f in findings), tuple(findings), tuple(metrics))
    text = f"{plural(count, 'directory', 'directories')} with snapshots, {fullest:.0f} % full at the most"
    return Verdict(text, metrics=(threshold.metric(round(fullest, 1)),))


CHECKS: tuple[Check[HdfsState], ...] = (
    Check("HDFS_BACKUP_AGE", _age, needs=("backups",), thresholds=(AGE,)),
    Check("HDFS_IMAGE_AGE", _image_age, needs=("images",), thresholds=(AGE,)),
    Check("HDFS_BACKUP_FAILED", _failed, needs=("backups", "images")),
    Check("HDFS_BACKUP_PROVED_AGE", _proved, needs=("backups", "images"), thresholds=(RESTORE_TEST_AGE,)),
    Check("HDFS_SNAPSHOT_LIMIT", _snapshot_limit, needs=("backups",), thresholds=(Threshold("used", "%", 80, 95),)),
)
