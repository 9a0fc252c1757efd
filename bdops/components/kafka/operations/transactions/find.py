"""Which transactions hold consumers back, and which of them hang: asked of leaders, then of all coordinators."""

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


def of_leaders(
    connections_by_id: Mapping[int, Connection],
    topics: Iterable[Topic],
    question: Callable[..., Any],
    partitions: Iterable[str],
    deadline: float,
) -> Collected:
    """Ask the leader of each partition about all that it leads, in one request."""
    tasks = {
        str(leader): partial(question, connections_by_id[leader], names, deadline)
        for leader, names in names_by_leader(topics, set(partitions)).items()
        if leader in connections_by_id
    }
    return read_all(tasks, timeout_s=max(0.0, deadline - time.monotonic()))


@dataclass(frozen=True, slots=True)
class Search:
    """One look at a cluster's transactions. `unread` fills with what was not told, under the keys of a state's."""

    connections_by_id: Mapping[int, Connection]
    topics: Sequence[Topic]
    deadline: float
    unread: dict[str, str] = field(default_factory=dict)

    def among(self, partitions: Collection[str]) -> tuple[OpenTransaction, ...]:
        """The open transactions on these partitions, whether a group reads them or not."""
        ends, stable = (
            {name: offset for part in self._ask(question, partitions).values.values() for name, offset in part.items()}
            for question in (queries.log_ends, queries.stable_offsets)
        )
        if silent := sorted(name for name in partitions if name not in ends or name not in stable):
            self.unread["transactions/leaders"] = f"no leader answers for {format_list(silent, 3)}"
        return self.holding({name: ends[name] - at for name, at in stable.items() if at < ends.get(name, 0)})

    def holding(self, held: Mapping[str, int]) -> tuple[OpenTransaction, ...]:
        """Who holds `read_committed` consumers back, by how many records of each partition."""
        if not held:
            return ()
        if not all(
            c.supports(DescribeProducersRequest) and c.supports(ListTransactionsRequest)
            for c in self.connections_by_id.values()
        ):
            self.unread["transactions"] = "brokers before Kafka 3.0 do not tell whose transactions are open"
            return ()
        producers = self.producers(held)
        wanted = {p.producer for p in producers.values()}
        tasks = {
            str(n): partial(known_transactions, connection, wanted, self.deadline)
            for n, connection in self.connections_by_id.items()
            if wanted
        }
        answers = read_all(tasks, timeout_s=max(0.0, self.deadline - time.monotonic()))
        self._note(answers)
        known: dict[int, KnownTransaction] = {k: v for part in answers.values.values() for k, v in part.items()}
        strange = {key for key, p in producers.items() if not _is_of(known.get(p.producer), p)}
        # One that has ended meanwhile is no longer there when it is looked for again.
        still = strange & self.producers({at for at, _, _ in strange}).keys() if strange else set()
        # Whose coordinator did not answer, or was not asked, may be known there: to abort it would tear it apart.
        unasked = unasked_coordinators(self.topics, self.connections_by_id) if still else {}
        self.unread.update({f"transactions/{who}": why for who, why in unasked.items()})
        hanging = set() if answers.unread or unasked else still
        return tuple(
            _described(p, held[p.partition], None if key in hanging else known[p.producer])
            for key, p in sorted(producers.items())
            if key in hanging or key not in strange
        )

    def producers(self, partitions: Iterable[str]) -> dict[tuple[str, int, int], OpenProducer]:
        """Who has a transaction open on these partitions, by partition, producer and start."""
        answers = self._ask(open_producers, partitions)
        return {(p.partition, p.producer, p.start): p for part in answers.values.values() for p in part}

    @property
    def untold(self) -> str:
        """What was not told, in words; "" when all was."""
        told = (f"{who}: {why}" if (who := key.partition("/")[2]) else why for key, why in self.unread.items())
        return "; ".join(told).replace("leaders: ", "")

    def _ask(self, question: Callable[..., Any], partitions: Iterable[str]) -> Collected:
        answers = of_leaders(self.connections_by_id, self.topics, question, partitions, self.deadline)
        self._note(answers)
        return answers

    def _note(self, answers: Collected) -> None:
        self.unread.update({f"transactions/broker {n}": why for n, why in answers.unread.items()})


def unasked_coordinators(topics: Iterable[Topic], asked: Container[int]) -> dict[str, str]:
    """Who else may know of open transactions: brokers that were not asked, and partitions that nobody leads."""
    partitions = (p for t in topics if t.name == TRANSACTIONS_TOPIC for p in t.partitions if p.leader not in asked)
    who = (f"broker {p.leader}" if p.leader is not None else f"{TRANSACTIONS_TOPIC}-{p.id}" for p in partitions)
    return dict.fromkeys(who, "it may know of open transactions, and cannot be asked")


def _is_of(known: KnownTransaction | None, producer: OpenProducer) -> bool:
    """Whether a coordinator's transaction is the one that is open on the partition, and not a later one."""
    return known is not None and producer.partition in known.partitions


def _described(producer: OpenProducer, held: int, known: KnownTransaction | None) -> OpenTransaction:
    """A transaction as the state has it; it hangs when it is not `known`."""
    return OpenTransaction(
        partition=producer.partition,
        producer=producer.producer,
        start=producer.start,
        since=datetime.fromtimestamp((known.since_ms if known else producer.last_ms) / 1000, UTC),
        held=held,
        name=known.name if known else None,
        hanging=known is None,
    )
