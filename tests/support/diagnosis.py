from __future__ import annotations

from bdops.checks.advice import Hint
from bdops.checks.model import CheckResult, Finding, Severity
from bdops.diagnosis.causes import Explanation
from bdops.registry import COMPONENTS, causation, component

CAUSATION = causation()


CODES = [check.code for name in (*COMPONENTS, "host") for check in component(name).checks]


def result(code, *findings, severity=Severity.CRITICAL, cluster="prod", cause=None):
    """Build a check result. Each finding is (object, detail, blames)."""
    subject = f"{cluster}/{code.partition('_')[0].lower()}"
    objects = tuple(Finding(name, severity, detail, blames, cause=cause) for name, detail, blames in findings)
    checked = CheckResult(code=code, severity=severity, subject=subject, summary=f"summary of {code}", objects=objects)
    return checked.with_advice([Hint(code.lower(), f"what to do about {code}")])


LAG = result("KAFKA_GROUP_LAGGING", ("billing", "lag 300; worst orders-1: lag 300", ()), severity=Severity.WARNING)


UNDER = result(
    "KAFKA_UNDER_REPLICATED",
    *((f"orders-{i}", "2 of 3", ("prod/kafka/node3",)) for i in range(3)),
    severity=Severity.WARNING,
)


FENCED = result("KAFKA_BROKER_FENCED", ("prod/kafka/node3", "fenced", ("prod/kafka/node3",)))


DOWN = result("KAFKA_SERVER_UNREACHABLE", ("prod/kafka/node3", "refused", ("prod/kafka/node3",)))


SERVICE = result("HOST_SERVICE", ("kafka/node3", "failed", ("prod/kafka/node3",)))


DISK = result("HOST_DISK_USE", ("node3:/data", "100 % full", ("prod/node3",)))


OTHER_DISK = result("HOST_DISK_USE", ("node4:/data", "100 % full", ("prod/node4",)))


def chain(explanation: Explanation) -> list[str]:
    """The codes from the symptom to the last cause, where there is but one way."""
    assert len(explanation.because) <= 1
    return [explanation.code, *(chain(explanation.because[0]) if explanation.because else [])]
