"""The check of TLS certificate expiry, for the listeners of any system."""

from __future__ import annotations

from collections.abc import Callable, Sequence
from dataclasses import dataclass
from datetime import datetime
from typing import ClassVar

from bdops.checks.model import Finding, Severity, Threshold, Verdict
from bdops.core.units import format_duration, format_list, plural

DAY_S = 86400
DAYS_LEFT = Threshold("days_left", "", 14, 3, bad="below")
_RENEWAL_SHARE = 0.25
"""Automatic renewal happens when a third of a certificate's lifetime remains, so a quarter means that it failed."""


@dataclass(frozen=True, slots=True, kw_only=True)
class ListenerCertificate:
    """The certificate that an instance presents on one listener. This is part of saved states.

    `listener` is empty for the one that bdops itself uses. `serial` is hexadecimal.
    """

    __pydantic_config__: ClassVar = {"extra": "forbid"}

    instance: str
    listener: str = ""
    expires_at: datetime
    valid_from: datetime | None = None
    serial: str | None = None


def _object_name(certificate: ListenerCertificate) -> str:
    return ":".join(filter(None, (certificate.instance, certificate.listener)))


def expiry_verdict(
    certificates: Sequence[ListenerCertificate],
    now: datetime,
    limit: Threshold,
    *,
    metric: str | None = None,
    name: Callable[[ListenerCertificate], str] = _object_name,
) -> Verdict | None:
    """Return the verdict on these certificates, or None without any. `limit` is in days, unless its unit is `s`."""
    if not certificates:
        return None
    unit_s = 1 if limit.unit == "s" else DAY_S
    findings = []
    for certificate in certificates:
        left_s = (certificate.expires_at - now).total_seconds()
        severity = limit.severity(left_s / unit_s)
        if severity is not Severity.OK and _is_due(certificate, now):
            when = f"expires in {format_duration(left_s)}," if left_s > 0 else "expired"
            detail = f"{when} on {certificate.expires_at:%Y-%m-%d}"
            findings.append(Finding(name(certificate), severity, detail, (certificate.instance,)))
    first = min(certificate.expires_at for certificate in certificates)
    left = (first - now).total_seconds() / unit_s
    summary = (
        format_list((f"certificate {finding.object} {finding.detail}" for finding in findings), 3)
        if findings
        else f"the first of {plural(len(certificates), 'certificate')} expires on {first:%Y-%m-%d}"
    )
    return Verdict(summary, tuple(findings), (limit.metric(round(left) if unit_s == 1 else round(left, 1), metric),))


def _is_due(certificate: ListenerCertificate, now: datetime) -> bool:
    """Return False for a short-lived certificate whose automatic renewal is still to come."""
    if certificate.valid_from is None:
        return True
    return certificate.expires_at - now < (certificate.expires_at - certificate.valid_from) * _RENEWAL_SHARE
