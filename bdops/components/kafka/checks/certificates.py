"""Check for expiring TLS certificates."""

from __future__ import annotations

from dataclasses import replace

from bdops.checks.advice import Advice
from bdops.checks.expiry import DAY_S, ListenerCertificate, expiry_verdict
from bdops.checks.model import Check, Limits, Threshold, Verdict
from bdops.components.kafka.state import KafkaState


def _check_certificates(state: KafkaState, limits: Limits) -> Verdict | None:
    certificates = [
        ListenerCertificate(instance=s.name, expires_at=s.certificate_until, valid_from=s.certificate_from)
        for s in state.servers or ()
        if s.certificate_until
    ]
    certificates += state.certificates or ()
    verdict = expiry_verdict(certificates, state.taken_at, limits["left"], metric="certificate_left")
    # A firewall often keeps operators off the listeners between servers, so this is no reason for an alert.
    unseen = [key.removeprefix("certificates/") for key in state.unread if key.startswith("certificates/")]
    return (
        replace(verdict, notices=[Advice("kafka.certificate.unseen", listeners=unseen)])
        if verdict and unseen
        else verdict
    )


CHECKS: tuple[Check[KafkaState], ...] = (
    Check(
        "KAFKA_CERTIFICATE",
        _check_certificates,
        needs=("servers",),
        uses=("certificates",),
        thresholds=(Threshold("left", "s", 14 * DAY_S, 3 * DAY_S, bad="below"),),
    ),
)
