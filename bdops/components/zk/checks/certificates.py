"""ZK_CERTIFICATES: no TLS listener's certificate is about to expire."""

from __future__ import annotations

from bdops.checks.expiry import DAYS_LEFT, expiry_verdict
from bdops.checks.model import Check, Limits, Verdict
from bdops.components.zk.state import ZkState
from bdops.server_settings.collect import FILES, RUNNING


def check_certificates(state: ZkState, limits: Limits) -> Verdict | None:
    return expiry_verdict(state.certificates or (), state.taken_at, limits["days_left"])


CHECKS: tuple[Check[ZkState], ...] = (
    Check("ZK_CERTIFICATES", check_certificates, uses=("certificates", RUNNING, FILES), thresholds=(DAYS_LEFT,)),
)
