"""Find open transactions on the partition leaders, and check with all coordinators which of them hang."""

from __future__ import annotations

import time
from collections.abc import Callable, Collection, Container, Iterable, Mapping, Sequence
from dataclasses import dataclass, field
from datetime import UTC, datetime
from functools import partial
from typing import Any

from kafka.protocol.admin import DescribeProducersRequest, ListTransactionsRequest

from bdops.collect.parallel import Collected, read_all
from bdops.components.kafka.client import queries
from bdops.components.kafka.client.connection import Connection
from bdops.components.kafka.collect.history import names_by_leader
from bdops.components.kafka.operations.transactions.queries import (
    KnownTransaction,
    OpenProducer,
    known_transactions,
    open_producers,
)
from bdops.components.kafka.state import TRANSACTIONS_TOPIC, OpenTransaction, Topic
from bdops.core.units import format_list


def query_leaders(
    connections_by_id: Mapping[int, Connection],
    topics: Iterable[Topic],
    request: Callable[..., Any],
    partitions: Iterable[str],
    deadline: float,
) -> Collected:
    """Send each leader one request about all the given partitions that it leads."""
    tasks = {
        str(leader): partial(request, connections_by_id[leader], names, deadline)
        for leader, names in names_by_leader(topics, set(partitions)).items()
        if leader in connections_by_id
    }
    return read_all(tasks, timeout_s=max(0.0, deadline - time.monotonic()))


@dataclass(frozen=True, slots=True)
class Search:
    """One search for open transactions. Errors go to `unread`, under the same keys as in a state."""

    connections_by_id: Mapping[int, Connection]
    topics: Sequence[Topic]
    deadline: float
    unread: dict[str, str] = field(default_factory=dict)

    def among(self, partitions: Collection[str]) -> tuple[OpenTransaction, ...]:
        """Return the open transactions on these partitions, whether or not a group reads them."""
        ends, stable = (
            {
                name: offset
                for part in self._query_leaders(request, partitions).values.values()
                for name, offset in part.items()
            }
            for request in (queries.log_ends, queries.stable_offsets)
        )
        if missing := sorted(name for name in partitions if name not in ends or name not in stable):
            self.unread["transactions/leaders"] = f"no leader responds for {format_list(missing, 3)}"
        return self.blocking({name: ends[name] - at for name, at in stable.items() if at < ends.get(name, 0)})

    def blocking(self, held: Mapping[str, int]) -> tuple[OpenTransaction, ...]:
        """Return the transactions that block consumers. `held` is the number of blocked records by partition."""
        if not held:
            return ()
        requests = (DescribeProducersRequest, ListTransactionsRequest)
        if not all(c.supports(request) for c in self.connections_by_id.values() for request in requests):
            self.unread["transactions"] = "brokers before Kafka 3.0 do not report open transactions"
            return ()
        producers = self.producers(held)
        known, is_complete = self._known_transactions({p.producer for p in producers.values()})
        unknown = {key for key, p in producers.items() if not _matches(known.get(p.producer), p)}
        confirmed = self._confirm_hanging(unknown)
        hanging = confirmed if is_complete else set()
        return tuple(
            _open_transaction(p, held[p.partition], None if key in hanging else known[p.producer])
            for key, p in sorted(producers.items())
            if key in hanging or key not in unknown
        )

    def _known_transactions(self, producers: set[int]) -> tuple[dict[int, KnownTransaction], bool]:
        """Return the coordinators' open transactions by producer, and whether all of them responded."""
        tasks = {
            str(n): partial(known_transactions, connection, producers, self.deadline)
            for n, connection in self.connections_by_id.items()
            if producers
        }
        results = read_all(tasks, timeout_s=max(0.0, self.deadline - time.monotonic()))
        self._note(results)
        return {k: v for part in results.values.values() for k, v in part.items()}, not results.unread

    def _confirm_hanging(self, unknown: set[tuple[str, int, int]]) -> set[tuple[str, int, int]]:
        """Return those transactions that are still open, provided that every coordinator could be queried."""
        # A transaction that has just ended is gone on the second look.
        still_open = unknown & self.producers({at for at, _, _ in unknown}).keys() if unknown else set()
        # An unreachable coordinator may know the transaction, and an abort would then break its atomicity.
        unreachable = unreachable_coordinators(self.topics, self.connections_by_id) if still_open else {}
        self.unread.update({f"transactions/{name}": reason for name, reason in unreachable.items()})
        return set() if unreachable else still_open

    def producers(self, partitions: Iterable[str]) -> dict[tuple[str, int, int], OpenProducer]:
        """Return the producers with an open transaction, by partition, producer ID and start offset."""
        results = self._query_leaders(open_producers, partitions)
        return {(p.partition, p.producer, p.start): p for part in results.values.values() for p in part}

    @property
    def error_text(self) -> str:
        """All errors as one text, which is empty if the search was complete."""
        sources = {key: key.partition("/")[2] for key in self.unread}
        return "; ".join(
            error if sources[key] in ("", "leaders") else f"{sources[key]}: {error}"
            for key, error in self.unread.items()
        )

    def _query_leaders(self, request: Callable[..., Any], partitions: Iterable[str]) -> Collected:
        results = query_leaders(self.connections_by_id, self.topics, request, partitions, self.deadline)
        self._note(results)
        return results

    def _note(self, results: Collected) -> None:
        self.unread.update({f"transactions/broker {n}": error for n, error in results.unread.items()})


def unreachable_coordinators(topics: Iterable[Topic], connected: Container[int]) -> dict[str, str]:
    """Return the coordinators that could not be queried: brokers without a connection, and offline partitions."""
    partitions = (p for t in topics if t.name == TRANSACTIONS_TOPIC for p in t.partitions if p.leader not in connected)
    names = (f"broker {p.leader}" if p.leader is not None else f"{TRANSACTIONS_TOPIC}-{p.id}" for p in partitions)
    return dict.fromkeys(names, "it may know open transactions, but cannot be queried")


def _matches(known: KnownTransaction | None, producer: OpenProducer) -> bool:
    """Return whether a coordinator's transaction is the one that is open on the partition, and not a later one."""
    return known is not None and producer.partition in known.partitions


def _open_transaction(producer: OpenProducer, held: int, known: KnownTransaction | None) -> OpenTransaction:
    """Build the state object for a transaction. It is hanging unless it is `known`."""
    return OpenTransaction(
        partition=producer.partition,
        producer=producer.producer,
        start=producer.start,
        since=datetime.fromtimestamp((known.since_ms if known else producer.last_ms) / 1000, UTC),
        held=held,
        name=known.name if known else None,
        hanging=known is None,
    )
