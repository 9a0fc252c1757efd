"""The check of who is let in beside Kerberos."""

from __future__ import annotations

from bdops.checks.model import Check, Finding, Limits, Severity, Verdict
from bdops.components.hdfs.state import HdfsState


def _open_web(state: HdfsState, limits: Limits) -> Verdict | None:
    """By one question without a ticket, which a NameNode must refuse."""
    told = [n for n in state.namenodes or () if n.open_web is not None]
    if not told:
        return None  # without Kerberos everybody states a name, everywhere
    findings = tuple(
        Finding(
            n.instance,
            Severity.CRITICAL,
            "WebHDFS takes the name that a caller states, without a ticket",
            (n.instance,),
        )
        for n in told
        if n.open_web
    )
    return Verdict(
        "whoever reaches a NameNode's web port is the superuser" if findings else "nobody is let in without a ticket",
        findings,
    )


CHECKS: tuple[Check[HdfsState], ...] = (Check("HDFS_WEB_OPEN", _open_web, needs=("namenodes",)),)
