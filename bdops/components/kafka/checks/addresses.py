"""Addresses: do those that brokers advertise lead clients to them?"""

from __future__ import annotations

from collections import defaultdict
from collections.abc import Iterator
from ipaddress import ip_address

from bdops.checks.model import Check, Finding, Limits, Severity, Verdict
from bdops.components.kafka.facts.cluster import blamed_instances, broker_labels, instance_names
from bdops.components.kafka.state import KafkaState
from bdops.core.units import plural


def _is_own_host(host: str) -> bool:
    """Whether a name or an address means whoever uses it: `localhost`, 127.0.0.1, 0.0.0.0."""
    try:
        address = ip_address(host)
    except ValueError:
        return host.rstrip(".") == "localhost"
    return address.is_loopback or address.is_unspecified


def _shared(state: KafkaState, names: dict[int, str]) -> Iterator[Finding]:
    """Brokers at one address. With ZooKeeper the second does not start (KAFKA-6394); with KRaft nobody minds."""
    at: dict[tuple[str, int | None], list[int]] = defaultdict(list)
    for b in state.brokers or ():
        if b.host and not b.fenced:
            at[b.host, b.port].append(b.id)
    for (host, port), brokers in at.items():
        if len(brokers) > 1:
            detail = f"brokers {broker_labels(brokers, names)} advertise it: who wants one of them gets any"
            yield Finding(f"{host}:{port}", Severity.CRITICAL, detail, blamed_instances(brokers, names))


def _own_hosts(state: KafkaState, names: dict[int, str]) -> Iterator[Finding]:
    """Brokers that send clients to the clients' own hosts. Where the inventory does so too, all are on one host."""
    reached = {s.name: s.address or s.host for s in state.expected or ()}
    for b in state.brokers or ():
        address = reached.get(names.get(b.id, ""))
        if b.host and address and _is_own_host(b.host) and not _is_own_host(address):
            detail = f"advertises {b.host}:{b.port}, and is at {address}: clients on other hosts do not reach it"
            yield Finding(names[b.id], Severity.WARNING, detail, (names[b.id],))


def _judge_addresses(state: KafkaState, limits: Limits) -> Verdict:
    names = instance_names(state)
    findings = (*_shared(state, names), *_own_hosts(state, names))
    summary = (
        f"{plural(len(findings), 'advertised address', 'advertised addresses')} that clients cannot use"
        if findings
        else "each broker advertises an address of its own"
    )
    return Verdict(summary, findings)


CHECKS: tuple[Check[KafkaState], ...] = (Check("KAFKA_ADVERTISED_ADDRESS", _judge_addresses, needs=("brokers",)),)
