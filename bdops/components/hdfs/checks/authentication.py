"""The check that WebHDFS requires Kerberos where RPC does."""

from __future__ import annotations

from bdops.checks.model import Check, Limits, Severity, Verdict
from bdops.components.hdfs.checks.common import (
    instance_finding,
)
from bdops.components.hdfs.state import (
    HdfsState,
)


def check_open_web(state: HdfsState, limits: Limits) -> Verdict | None:
    probed = [n for n in state.namenodes or () if n.open_web is not None]
    if not probed:
        return None  # Without Kerberos, every port trusts the user name that a client states.
    detail = "WebHDFS accepts any user name without a Kerberos ticket"
    findings = tuple(instance_finding(n.instance, Severity.CRITICAL, detail) for n in probed if n.open_web)
    summary = "anyone who reaches a NameNode's web port is the superuser" if findings else "WebHDFS requires Kerberos"
    return Verdict(summary, findings)


CHECKS: tuple[Check[HdfsState], ...] = (Check("HDFS_WEB_OPEN", check_open_web, needs=("namenodes",)),)
