"""The check of the quotas of the directories that the inventory names."""

from __future__ import annotations

from bdops.checks.model import Check, Finding, Limits, Severity, Threshold, Verdict
from bdops.components.hdfs.state import (
    HdfsState,
    QuotaUse,
)
from bdops.core.units import format_size, plural


def quota_usage(quota: QuotaUse) -> list[tuple[float, str]]:
    """Return the percentage used and a description for each quota that is set. A quota of 0 is full."""
    usage = []
    if quota.names_quota is not None:
        percent = 100 * quota.names / quota.names_quota if quota.names_quota else 100.0
        usage.append((percent, f"{quota.names} of {quota.names_quota} names"))
    if quota.space_quota_bytes is not None:
        percent = 100 * quota.space_bytes / quota.space_quota_bytes if quota.space_quota_bytes else 100.0
        usage.append(
            (percent, f"{format_size(quota.space_bytes)} of {format_size(quota.space_quota_bytes)}, including replicas")
        )
    return usage


def why_unwritable(quota: QuotaUse) -> str | None:
    """Explain why the directory accepts no new file, however small.

    HDFS charges a full block with all its replicas before the first byte is written (HDFS Quotas Guide).
    """
    if quota.space_quota_bytes is None or quota.block_bytes is None:
        return None
    if quota.space_quota_bytes - quota.space_bytes >= quota.block_bytes:
        return None
    return (
        f"even a small file needs {format_size(quota.block_bytes)} of free quota, with the default block size "
        f"and replication"
    )


def check_quotas(state: HdfsState, limits: Limits) -> Verdict | None:
    if state.quotas is None:
        reason = state.unread.get("quotas")
        return Verdict(f"unknown: {reason}", severity=Severity.UNKNOWN) if reason else None
    if not state.quotas:
        return None
    findings, highest = [], 0.0
    for quota in state.quotas:
        usage = quota_usage(quota)
        if not usage:
            findings.append(Finding(quota.path, Severity.WARNING, "listed in quota_dirs, but has no quota"))
        if reason := why_unwritable(quota):
            findings.append(Finding(quota.path, Severity.WARNING, f"no quota left for a block: {reason}"))
        for percent, description in usage:
            highest = max(highest, percent)
            if (severity := limits["used"].severity(percent)) is not Severity.OK:
                findings.append(Finding(quota.path, severity, f"{percent:.0f}% of its quota used: {description}"))
    summary = f"the quotas of {plural(len(state.quotas), 'directory', 'directories')} are up to {highest:.0f}% used"
    return Verdict(summary, tuple(findings), (limits["used"].metric(round(highest, 1)),))


CHECKS: tuple[Check[HdfsState], ...] = (
    Check("HDFS_QUOTA", check_quotas, uses=("quotas",), thresholds=(Threshold("used", "%", 90, 98),)),
)
