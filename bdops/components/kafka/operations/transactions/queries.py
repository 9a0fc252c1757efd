"""Requests about open transactions (KIP-664).

Every `deadline` is a time.monotonic() value. All functions raise Unreachable, NotAuthorised or OperationFailed.
"""

from __future__ import annotations

from collections.abc import Iterable
from dataclasses import dataclass

from kafka.protocol.admin import DescribeProducersRequest, DescribeTransactionsRequest, ListTransactionsRequest

from bdops.components.kafka.client.connection import Connection, missing_acl_error, raise_for
from bdops.components.kafka.state import by_topic, partition_name

_OPEN = frozenset({"Ongoing", "PrepareCommit", "PrepareAbort"})
"""The states of a transaction that its coordinator will complete."""
_NO_ID = "bdops-that-is-no-transaction"
_NOT_AUTHORISED = 53
_NOT_FOUND = 105
_DESCRIBE_ALL = "Describe on all transactional ids"


@dataclass(frozen=True, slots=True)
class OpenProducer:
    """A producer with an open transaction on a partition, with its start offset and the time of its last record."""

    partition: str
    producer: int
    start: int
    last_ms: int
    epoch: int
    coordinator_epoch: int


@dataclass(frozen=True, slots=True)
class KnownTransaction:
    """An open transaction as its coordinator reports it."""

    name: str
    since_ms: int
    partitions: frozenset[str]


def open_producers(connection: Connection, partitions: Iterable[str], deadline: float) -> tuple[OpenProducer, ...]:
    """Return the producers with an open transaction on partitions that the server leads. Needs Kafka 2.8 and Read."""
    entry = DescribeProducersRequest.TopicRequest
    wanted = by_topic(dict.fromkeys(partitions))
    request = DescribeProducersRequest(
        topics=[entry(name=topic, partition_indexes=[n for n, _ in numbers]) for topic, numbers in wanted.items()]
    )
    producers = []
    for topic in connection.call(request, deadline=deadline).topics:
        for p in topic.partitions:
            name = partition_name(topic.name, p.partition_index)
            raise_for(p.error_code, p.error_message, f"describe the producers of {name}", needs=f"Read on {topic.name}")
            producers += [
                OpenProducer(
                    name,
                    a.producer_id,
                    a.current_txn_start_offset,
                    a.last_timestamp,
                    a.producer_epoch,
                    a.coordinator_epoch,
                )
                for a in p.active_producers
                if a.current_txn_start_offset >= 0
            ]
    return tuple(producers)


def known_transactions(
    connection: Connection, producers: Iterable[int], deadline: float
) -> dict[int, KnownTransaction]:
    """Return these producers' open transactions that the server coordinates. Needs Kafka 3.0.

    Raises NotAuthorised if some may be hidden, because an unknown transaction would be mistaken for a hanging one.
    """
    wanted = ListTransactionsRequest(state_filters=sorted(_OPEN), producer_id_filters=sorted(producers))
    listed = connection.call(wanted, deadline=deadline)
    raise_for(listed.error_code, None, "list transactions", needs=_DESCRIBE_ALL)
    names = [t.transactional_id for t in listed.transaction_states]
    # A server silently omits unauthorized IDs, and returns an error only for one that is requested by name.
    request = DescribeTransactionsRequest(transactional_ids=[*names, _NO_ID])
    described = connection.call(request, deadline=deadline).transaction_states
    if any(t.error_code == _NOT_AUTHORISED for t in described):
        raise missing_acl_error("some transactions may be hidden", _DESCRIBE_ALL, code="KAFKA_TRANSACTIONS_HIDDEN")
    for t in described:
        # A transaction that is not found has just ended. After any other error it may still be open.
        if t.transactional_id != _NO_ID and t.error_code != _NOT_FOUND:
            raise_for(t.error_code, None, f"describe the transaction {t.transactional_id}")
    return {
        t.producer_id: KnownTransaction(
            name=t.transactional_id,
            since_ms=t.transaction_start_time_ms,
            partitions=frozenset(partition_name(topic.topic, n) for topic in t.topics for n in topic.partitions),
        )
        for t in described
        if not t.error_code and t.transaction_state in _OPEN
    }
