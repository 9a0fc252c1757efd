"""ES_LICENSE and ES_CERTIFICATES: the time until the license and the certificates expire."""

from __future__ import annotations

from dataclasses import replace

from bdops.checks.advice import Advice
from bdops.checks.expiry import DAY_S, DAYS_LEFT, ListenerCertificate, expiry_verdict
from bdops.checks.model import Check, Finding, Limits, Severity, Verdict
from bdops.components.es.state import EsState
from bdops.core.units import format_duration


def check_license(state: EsState, limits: Limits) -> Verdict | None:
    assert state.license is not None
    kind, status, expires_at = state.license.type, state.license.status, state.license.expires_at
    if kind is None:
        return None
    if expires_at is None and status == "active":
        return Verdict(f"the {kind} license does not expire")
    left_s = (expires_at - state.taken_at).total_seconds() if expires_at else 0.0
    metrics = (limits["days_left"].metric(round(left_s / DAY_S, 1)),)
    if status != "active" or left_s <= 0:
        severity = Severity.CRITICAL
        summary = (
            f"the {kind} license is {'expired' if status == 'active' else status}: health, statistics and paid "
            f"features are refused"
        )
    else:
        severity = limits["days_left"].severity(left_s / DAY_S)
        summary = f"the {kind} license expires in {format_duration(left_s)}, on {expires_at:%Y-%m-%d}"
    return Verdict(summary, () if severity is Severity.OK else (Finding(kind, severity, summary),), metrics)


def check_certificates(state: EsState, limits: Limits) -> Verdict | None:
    assert state.servers is not None
    names = {server.instance: server.name for server in state.servers}
    certificates = [
        ListenerCertificate(instance=server.instance, listener=certificate.path, expires_at=certificate.expires_at)
        for server in state.servers
        for certificate in server.certificates or ()
    ]
    certificates += state.certificates or ()
    verdict = expiry_verdict(
        certificates, state.taken_at, limits["days_left"], name=lambda c: f"{names[c.instance]}:{c.listener}"
    )
    ports = [key.partition("/")[2] for key in state.unread if key.startswith("certificates/")]
    return replace(verdict, notices=[Advice("es.certificates.unread", ports=ports)]) if verdict and ports else verdict


CHECKS: tuple[Check[EsState], ...] = (
    Check("ES_LICENSE", check_license, needs=("license",), thresholds=(DAYS_LEFT,)),
    Check("ES_CERTIFICATES", check_certificates, needs=("servers",), uses=("certificates",), thresholds=(DAYS_LEFT,)),
)
