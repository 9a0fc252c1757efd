"""The check of the quotas of the directories that the inventory names."""

from __future__ import annotations

from bdops.checks.model import Check, Finding, Limits, Severity, Threshold, Verdict
from bdops.components.hdfs.state import HdfsState, QuotaUse
from bdops.core.units import format_size, plural


def shares(use: QuotaUse) -> list[tuple[float, str]]:
    """Percent of each quota that is used, and in words. A quota of 0 is full."""
    found = []
    if use.names_quota is not None:
        share = 100 * use.names / use.names_quota if use.names_quota else 100.0
        found.append((share, f"{use.names} of {use.names_quota} names"))
    if use.space_quota_bytes is not None:
        share = 100 * use.space_bytes / use.space_quota_bytes if use.space_quota_bytes else 100.0
        found.append(
            (share, f"{format_size(use.space_bytes)} of {format_size(use.space_quota_bytes)}, with all copies")
        )
    return found


def no_room(use: QuotaUse) -> str | None:
    """Why a directory takes no new file, however small; None when it does, or when that is not known.

    HDFS charges a whole block with all its copies before the first byte is written (HDFS Quotas Guide).
    """
    if use.space_quota_bytes is None or use.block_bytes is None:
        return None
    if use.space_quota_bytes - use.space_bytes >= use.block_bytes:
        return None
    return (
        f"even a small file needs {format_size(use.block_bytes)} of free quota, "
        "with the default block size and replication"
    )


def _quotas(state: HdfsState, limits: Limits) -> Verdict | None:
    if state.quotas is None:
        why = state.unread.get("quotas")
        return Verdict(f"not known: {why}", severity=Severity.UNKNOWN) if why else None
    if not state.quotas:
        return None
    findings, most = [], 0.0
    for use in state.quotas:
        used = shares(use)
        if not used:
            findings.append(Finding(use.path, Severity.WARNING, "has no quota: take it out of quota_dirs"))
        if why := no_room(use):
            findings.append(Finding(use.path, Severity.WARNING, f"has no room for a block: {why}"))
        for share, words in used:
            most = max(most, share)
            severity = limits["used"].severity(share)
            if severity is not Severity.OK:
                findings.append(Finding(use.path, severity, f"{share:.0f}% of its quota used: {words}"))
    summary = f"at most {most:.0f}% used of the quotas of {plural(len(state.quotas), 'directory', 'directories')}"
    return Verdict(summary, tuple(findings), (limits["used"].metric(round(most, 1)),))


CHECKS: tuple[Check[HdfsState], ...] = (
    Check("HDFS_QUOTA", _quotas, uses=("quotas",), thresholds=(Threshold("used", "%", 90, 98),)),
)
