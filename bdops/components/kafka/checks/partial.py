"""Checks on a state that has only some of the partitions, such as filtered output of `kafka-topics --describe`."""

from __future__ import annotations

from dataclasses import replace

from bdops.checks.advice import Advice
from bdops.checks.model import Check, Limits, Severity, Verdict, worst
from bdops.components.kafka.state import PARTIAL_TOPICS, KafkaState


def unknown_if_partial(check: Check[KafkaState]) -> Check[KafkaState]:
    """Wrap a check so that it reports problems in the listed partitions, but is never OK for the whole cluster."""

    def evaluate(state: KafkaState, limits: Limits) -> Verdict | None:
        verdict = check.evaluate(state, limits)
        if verdict is None or PARTIAL_TOPICS not in state.unread:
            return verdict
        if (verdict.severity or worst(f.severity for f in verdict.findings)) is Severity.OK:
            return Verdict(
                state.unread[PARTIAL_TOPICS], severity=Severity.UNKNOWN, advice=[Advice("kafka.input.partial")]
            )
        return replace(verdict, summary=f"among the listed partitions only: {verdict.summary}")

    return replace(check, evaluate=evaluate) if "topics" in check.needs else check
