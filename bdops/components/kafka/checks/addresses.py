"""Check that clients can use the addresses that brokers advertise."""

from __future__ import annotations

from collections import defaultdict
from collections.abc import Iterator
from ipaddress import ip_address

from bdops.checks.model import Check, Finding, Limits, Severity, Verdict
from bdops.components.kafka.facts.cluster import blamed_instances, broker_labels, instance_names
from bdops.components.kafka.state import KafkaState
from bdops.core.units import plural


def _is_local(host: str) -> bool:
    """Return whether an address refers to the client's own host: `localhost`, 127.0.0.1 or 0.0.0.0."""
    try:
        address = ip_address(host)
    except ValueError:
        return host.rstrip(".") == "localhost"
    return address.is_loopback or address.is_unspecified


def _duplicate_addresses(state: KafkaState) -> Iterator[Finding]:
    """Find brokers with the same address. KRaft allows it; with ZooKeeper the second fails to start (KAFKA-6394)."""
    names = instance_names(state)
    by_address: dict[tuple[str, int | None], list[int]] = defaultdict(list)
    for b in state.brokers or ():
        if b.host and not b.fenced:
            by_address[b.host, b.port].append(b.id)
    for (host, port), brokers in by_address.items():
        if len(brokers) > 1:
            detail = f"advertised by brokers {broker_labels(brokers, names)}, so clients reach the wrong one"
            yield Finding(f"{host}:{port}", Severity.CRITICAL, detail, blamed_instances(brokers, names))


def _local_addresses(state: KafkaState) -> Iterator[Finding]:
    """Find brokers that advertise localhost, unless the inventory reaches them there too."""
    names = instance_names(state)
    addresses = {s.name: s.address or s.host for s in state.expected or ()}
    for b in state.brokers or ():
        address = addresses.get(names.get(b.id, ""))
        if b.host and address and _is_local(b.host) and not _is_local(address):
            detail = f"advertises {b.host}:{b.port} instead of {address}, so remote clients cannot reach it"
            yield Finding(names[b.id], Severity.WARNING, detail, (names[b.id],))


def _check_addresses(state: KafkaState, limits: Limits) -> Verdict:
    findings = (*_duplicate_addresses(state), *_local_addresses(state))
    if not findings:
        return Verdict("each broker advertises its own address")
    return Verdict(
        f"clients cannot use {plural(len(findings), 'advertised address', 'advertised addresses')}", findings
    )


CHECKS: tuple[Check[KafkaState], ...] = (Check("KAFKA_ADVERTISED_ADDRESS", _check_addresses, needs=("brokers",)),)
