"""The checks that WebHDFS requires Kerberos where RPC does, and that no certificate is about to expire."""

from __future__ import annotations

from bdops.checks.expiry import DAYS_LEFT, expiry_verdict
from bdops.checks.model import Check, Limits, Severity, Verdict
from bdops.components.hdfs.checks.common import (
    instance_finding,
)
from bdops.components.hdfs.state import (
    HdfsState,
)
from bdops.server_settings.collect import RUNNING


def check_open_web(state: HdfsState, limits: Limits) -> Verdict | None:
    probed = [n for n in state.namenodes or () if n.open_web is not None]
    if not probed:
        return None  # Without Kerberos, every port trusts the user name that a client states.
    detail = "WebHDFS accepts any user name without a Kerberos ticket"
    findings = tuple(instance_finding(n.instance, Severity.CRITICAL, detail) for n in probed if n.open_web)
    summary = "anyone who reaches a NameNode's web port is the superuser" if findings else "WebHDFS requires Kerberos"
    return Verdict(summary, findings)


def check_certificates(state: HdfsState, limits: Limits) -> Verdict | None:
    return expiry_verdict(state.certificates or (), state.taken_at, limits["days_left"])


CHECKS: tuple[Check[HdfsState], ...] = (
    Check("HDFS_WEB_OPEN", check_open_web, needs=("namenodes",)),
    Check("HDFS_CERTIFICATES", check_certificates, uses=("certificates", RUNNING), thresholds=(DAYS_LEFT,)),
)
