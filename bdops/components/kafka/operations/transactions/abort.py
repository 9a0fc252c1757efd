"""List open transactions, and abort one by writing a marker to the partition's leader."""

from __future__ import annotations

import time
from collections.abc import Sequence
from datetime import UTC, datetime
from typing import TYPE_CHECKING

from kafka.protocol.admin import ListTransactionsRequest
from kafka.protocol.producer import WriteTxnMarkersRequest

from bdops.components.kafka.checks.groups import TRANSACTION_OPEN
from bdops.components.kafka.client import queries
from bdops.components.kafka.client.connection import Connection, raise_for
from bdops.components.kafka.collect.history import names_by_leader
from bdops.components.kafka.facts.leaders import named_partitions
from bdops.components.kafka.operations.transactions.find import Search
from bdops.components.kafka.operations.transactions.plan import (
    Abort,
    abort_obstacles,
    abort_targets,
    transactions_report,
)
from bdops.components.kafka.snapshots.collect import Brokers, opened_brokers
from bdops.components.kafka.state import partition_name, split_partition
from bdops.core.patterns import matcher
from bdops.core.step_arguments import step_arguments
from bdops.core.timeouts import request_timeout
from bdops.errors import OperationFailed, StateUnknown, UsageError

if TYPE_CHECKING:
    from bdops.components.kafka.operations.transactions.queries import OpenProducer
    from bdops.core.gate import Reason
    from bdops.core.model import Deployment
    from bdops.core.plan import Step, Target
    from bdops.core.report import Report
    from bdops.plugin.driver import ActionContext

TIMEOUT_S = 30.0
PAUSE_S = 0.3


def transactions(deployment: Deployment, pattern: str | None, timeout_s: float) -> Report:
    """List the open transactions on the matching topics, or on all. Raises UsageError if no topic matches."""
    with opened_brokers(deployment, timeout_s) as brokers:
        search = _search(brokers, timeout_s)
        is_selected = matcher(pattern, (t.name for t in search.topics))
        names = [partition_name(t.name, p.id) for t in search.topics if is_selected(t.name) for p in t.partitions]
        if pattern and not names:
            raise UsageError(f"--topic {pattern}: there is no such topic", hint="bdops kafka topics")
        open_transactions = search.among(names)
    override = deployment.checks.get(TRANSACTION_OPEN.code)
    return transactions_report(open_transactions, len(names), search.error_text, datetime.now(UTC), override)


def plan_abort(deployment: Deployment, partitions: Sequence[str], producer: int | None) -> tuple[Target, ...]:
    """Plan the aborts. Raises UsageError, StateUnknown, or Refused if the brokers are too old."""
    with opened_brokers(deployment, TIMEOUT_S) as brokers:
        brokers.require(ListTransactionsRequest, "to abort a transaction", since="3.0")
        brokers.require(WriteTxnMarkersRequest, "to abort a transaction", since="3.0")
        search = _search(brokers, request_timeout(TIMEOUT_S))
        names = list(named_partitions(search.topics, partitions))
        return abort_targets(names, producer, search.among(names), search.error_text)


def obstacles(deployment: Deployment, steps: Sequence[Step]) -> tuple[Reason, ...]:
    """Check with all coordinators that the transactions are still hanging."""
    aborts = [step_arguments(step, Abort) for step in steps]
    with opened_brokers(deployment, TIMEOUT_S) as brokers:
        search = _search(brokers, request_timeout(TIMEOUT_S))
        open_transactions = search.among({a.partition for a in aborts if _exists(search, a.partition)})
    return tuple(
        reason for a in aborts for reason in abort_obstacles(a, open_transactions, search.error_text, datetime.now(UTC))
    )


def abort(deployment: Deployment, step: Step, context: ActionContext) -> None:
    """Write the marker, and wait until the transaction is gone. Raises StateUnknown, OperationFailed, NotAuthorised."""
    args = step_arguments(step, Abort)
    with opened_brokers(deployment, TIMEOUT_S) as brokers:
        written = False
        deadline = time.monotonic() + min(request_timeout(TIMEOUT_S), context.timeout_s)
        while True:
            search = _search(brokers, request_timeout(TIMEOUT_S))
            if not _exists(search, args.partition):
                context.say(f"{args.partition} was deleted after planning")
                return
            leader = next(iter(names_by_leader(search.topics, {args.partition})), None)
            producer = search.producers([args.partition]).get((args.partition, args.producer, args.start))
            if leader is None or leader not in brokers.connections or search.error_text:
                reason = search.error_text or "its leader does not respond"
                raise StateUnknown(f"the transactions of {args.partition}: {reason}", hint="bdops kafka status")
            if producer is None:
                return
            if time.monotonic() > deadline:
                raise OperationFailed(f"the transaction of {step.name} is still open", code="ACT_TIMEOUT")
            if not written:
                _write_abort(brokers.connections[leader], producer, deadline)
                written = True
            context.wait(PAUSE_S)


def _search(brokers: Brokers, timeout_s: float) -> Search:
    deadline = time.monotonic() + timeout_s
    return Search(brokers.connections, brokers.any(queries.describe_topics, deadline), deadline)


def _exists(search: Search, partition: str) -> bool:
    topic, number = split_partition(partition)
    return any(t.name == topic and number < len(t.partitions) for t in search.topics)


def _write_abort(connection: Connection, producer: OpenProducer, deadline: float) -> None:
    """Write the marker with the partition's epochs, so that a newer producer or coordinator fences it."""
    topic, number = split_partition(producer.partition)
    entry = WriteTxnMarkersRequest.WritableTxnMarker
    marker = entry(
        producer_id=producer.producer,
        producer_epoch=producer.epoch,
        transaction_result=False,
        topics=[entry.WritableTxnMarkerTopic(name=topic, partition_indexes=[number])],
        # It is -1 until a coordinator has written a marker for this producer.
        coordinator_epoch=max(0, producer.coordinator_epoch),
    )
    response = connection.call(WriteTxnMarkersRequest(markers=[marker]), deadline=deadline)
    for p in (p for m in response.markers for t in m.topics for p in t.partitions):
        action = f"abort the transaction of producer {producer.producer} on {producer.partition}"
        raise_for(p.error_code, None, action, needs="Alter on the cluster, or with older brokers ClusterAction")
