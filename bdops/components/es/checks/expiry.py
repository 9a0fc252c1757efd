"""ES_LICENSE and ES_CERTIFICATES: the time until the license and the certificates expire."""

from __future__ import annotations

from bdops.checks.model import Check, Finding, Limits, Severity, Threshold, Verdict
from bdops.components.es.state import EsState
from bdops.core.units import format_duration, format_list, plural

DAY_S = 86400
_DAYS_LEFT = Threshold("days_left", "", 14, 3, bad="below")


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
    certificates = [(server, certificate) for server in state.servers for certificate in server.certificates or ()]
    if not certificates:
        return None
    findings = []
    for server, certificate in certificates:
        left_s = (certificate.expires_at - state.taken_at).total_seconds()
        if (severity := limits["days_left"].severity(left_s / DAY_S)) is not Severity.OK:
            when = f"expires in {format_duration(left_s)}," if left_s > 0 else "expired"
            detail = f"{when} on {certificate.expires_at:%Y-%m-%d}"
            findings.append(Finding(f"{server.name}:{certificate.path}", severity, detail, (server.instance,)))
    first = min(certificate.expires_at for _, certificate in certificates)
    metrics = (limits["days_left"].metric(round((first - state.taken_at).total_seconds() / DAY_S, 1)),)
    if not findings:
        return Verdict(
            f"the first of {plural(len(certificates), 'certificate')} expires on {first:%Y-%m-%d}", (), metrics
        )
    return Verdict(format_list((f"certificate {f.object} {f.detail}" for f in findings), 3), tuple(findings), metrics)


CHECKS: tuple[Check[EsState], ...] = (
    Check("ES_LICENSE", check_license, needs=("license",), thresholds=(_DAYS_LEFT,)),
    Check("ES_CERTIFICATES", check_certificates, needs=("servers",), thresholds=(_DAYS_LEFT,)),
)
