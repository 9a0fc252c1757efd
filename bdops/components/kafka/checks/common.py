"""Helpers that several Kafka checks share."""

from __future__ import annotations

from collections.abc import Iterable

from bdops.checks.model import Finding, Severity
from bdops.components.kafka.facts.cluster import broker_label, instance_names, short_name
from bdops.components.kafka.state import OFFSETS_TOPIC, SHARE_STATE_TOPIC, TRANSACTIONS_TOPIC, KafkaState, Topic
from bdops.core.units import plural

_IMPACT = {
    OFFSETS_TOPIC: "its consumer groups cannot join or commit",
    TRANSACTIONS_TOPIC: "its transactional producers fail",
    SHARE_STATE_TOPIC: "its share groups cannot acknowledge records",
}


def impact_note(topic: Topic) -> str:
    """Return a suffix that says what else fails when a partition of an internal topic rejects writes."""
    return f"; {_IMPACT[topic.name]}" if topic.name in _IMPACT else ""


def format_count_of_total(count: int, total: int, noun: str, nouns: str | None = None) -> str:
    """Return the subject and verb of a summary: `1 of 4 brokers is`, `2 of 4 brokers are`."""
    return f"{count} of {plural(total, noun, nouns)} {'is' if count == 1 else 'are'}"


def labels(state: KafkaState, brokers: Iterable[int]) -> list[str]:
    """Return the sorted labels of brokers, for an advice entry."""
    names = instance_names(state)
    return [broker_label(b, names) for b in sorted(brokers)]


def bootstrap_server(state: KafkaState) -> str:
    """Return an address for the `--bootstrap-server` option of Kafka's own tools."""
    down = {s.name for s in state.servers or () if s.error}
    brokers = (s for s in state.expected or () if "broker" in s.roles and s.name not in down)
    return next((f"{s.address or s.host}:{s.port}" for s in brokers), "BROKER:9092")


def missing_servers_note(state: KafkaState, field: str) -> str:
    """Return a suffix that names the servers that a comparison had to leave out: `; no data from node2`."""
    missing = [short_name(key) for key in state.unread if key.startswith(f"{field}/")]
    return f"; no data from {', '.join(missing)}" if missing else ""


def unavailable_findings(state: KafkaState, field: str) -> tuple[Finding, ...]:
    """Return an UNKNOWN finding for each server whose part of a state field could not be collected."""
    prefix = f"{field}/"
    errors = {key.removeprefix(prefix): error for key, error in state.unread.items() if key.startswith(prefix)}
    names = {f"broker {n}": name for n, name in instance_names(state).items()} if errors else {}
    return tuple(
        Finding(server, Severity.UNKNOWN, f"unknown: {error}", (names.get(server, server),))
        for server, error in errors.items()
    )
