"""What is asked of Kafka servers about transactions that hold consumers back (KIP-664).

`deadline` is of time.monotonic() everywhere. All raise Unreachable, NotAuthorised or OperationFailed.
"""

from __future__ import annotations

from collections.abc import Iterable
from dataclasses import dataclass

from kafka.protocol.admin import DescribeProducersRequest, DescribeTransactionsRequest, ListTransactionsRequest

from bdops.components.kafka.client.connection import Connection, missing_acl_error, raise_for
from bdops.components.kafka.state import by_topic, partition_name

_OPEN = frozenset({"Ongoing", "PrepareCommit", "PrepareAbort"})
"""States of a transaction that its coordinator will bring to an end."""
_NO_ID = "bdops-that-is-no-transaction"
_NOT_AUTHORISED = 53
_NOT_FOUND = 105
_DESCRIBE_ALL = "Describe on all transactional ids"


@dataclass(frozen=True, slots=True)
class OpenProducer:
    """A producer with an open transaction on a partition: where that begins, and the time of its last record."""

    partition: str
    producer: int
    start: int
    last_ms: int
    epoch: int
    coordinator_epoch: int


@dataclass(frozen=True, slots=True)
class KnownTransaction:
    """An open transaction as its coordinator has it."""

    name: str
    since_ms: int
    partitions: frozenset[str]


def open_producers(connection: Connection, partitions: Iterable[str], deadline: float) -> tuple[OpenProducer, ...]:
    """Who has a transaction open on partitions that the server leads. Needs Kafka 2.8, and Read on the topics."""
    entry = DescribeProducersRequest.TopicRequest
    wanted = by_topic(dict.fromkeys(partitions))
    request = DescribeProducersRequest(
        topics=[entry(name=topic, partition_indexes=[n for n, _ in numbers]) for topic, numbers in wanted.items()]
    )
    found = []
    for topic in connection.call(request, deadline=deadline).topics:
        for p in topic.partitions:
            name = partition_name(topic.name, p.partition_index)
            raise_for(p.error_code, p.error_message, f"describe the producers of {name}", needs=f"Read on {topic.name}")
            found += [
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
    return tuple(found)


def known_transactions(
    connection: Connection, producers: Iterable[int], deadline: float
) -> dict[int, KnownTransaction]:
    """The open transactions of these producers of which the server is the coordinator. Needs Kafka 3.0.

    Raises NotAuthorised when some may be hidden from us: who is not known here is taken for one that hangs.
    """
    wanted = ListTransactionsRequest(state_filters=sorted(_OPEN), producer_id_filters=sorted(producers))
    listed = connection.call(wanted, deadline=deadline)
    raise_for(listed.error_code, None, "list transactions", needs=_DESCRIBE_ALL)
    names = [t.transactional_id for t in listed.transaction_states]
    # A server leaves out what the user may not see, without a word: only of an id that is named does it say so.
    request = DescribeTransactionsRequest(transactional_ids=[*names, _NO_ID])
    described = connection.call(request, deadline=deadline).transaction_states
    if any(t.error_code == _NOT_AUTHORISED for t in described):
        raise missing_acl_error("transactions may be hidden from us", _DESCRIBE_ALL, code="KAFKA_TRANSACTIONS_HIDDEN")
    for t in described:
        # One that is not found has ended since. After any other error it may still be open.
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
