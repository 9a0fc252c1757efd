"""Read the state of a lab Kafka cluster, and run one check on it."""

from __future__ import annotations

from bdops.checks.engine import run_checks
from bdops.checks.model import CheckResult
from bdops.components.kafka.component import COMPONENT
from bdops.components.kafka.state import KafkaState
from bdops.core.model import CheckOverride, Deployment


def read(deployment: Deployment, *readings: str, timeout_s: float = 5) -> KafkaState:
    return COMPONENT.read_state(deployment, timeout_s=timeout_s, readings=frozenset(readings) if readings else None)


def run_check(state: KafkaState, code: str, **limits: float) -> CheckResult:
    override = CheckOverride(limits={name: (value, None) for name, value in limits.items()})
    checks = [c for c in COMPONENT.checks if c.code == code]
    return run_checks(checks, state, component="kafka", overrides={code: override})[0]
