"""The list of open transactions, and the plan and gate for aborting those that hang."""

from __future__ import annotations

from collections.abc import Iterator, Sequence
from dataclasses import dataclass
from datetime import datetime

from bdops.checks.engine import CheckOverride, effective_thresholds
from bdops.checks.model import Severity
from bdops.components.kafka.checks.groups import TRANSACTION_OPEN
from bdops.components.kafka.state import OFFSETS_TOPIC, OpenTransaction, split_partition
from bdops.core.gate import Permission, Reason
from bdops.core.plan import GATE, Target
from bdops.core.report import Column, Report, Table
from bdops.core.shell import command
from bdops.core.step_arguments import as_json
from bdops.core.units import format_duration, plural
from bdops.errors import StateUnknown, UsageError

ABORT = "abort-transaction"
MAX_TRANSACTION_S = 900
"""The default transaction.max.timeout.ms. Kafka's own tool waits equally long."""


@dataclass(frozen=True, slots=True, kw_only=True)
class Abort:
    """The arguments of an abort step. The start offset distinguishes it from the producer's later transactions."""

    partition: str
    producer: int
    start: int

    def among(self, transactions: Sequence[OpenTransaction]) -> OpenTransaction | None:
        key = (self.partition, self.producer, self.start)
        return next((t for t in transactions if (t.partition, t.producer, t.start) == key), None)


def transactions_report(
    transactions: Sequence[OpenTransaction],
    partition_count: int,
    error_text: str,
    now: datetime,
    override: CheckOverride | None = None,
) -> Report:
    """Return one row per transaction and partition, hanging ones first and then the oldest.

    The report warns at the same age as KAFKA_TRANSACTION_OPEN, including the inventory's `override`.
    """
    columns = (
        Column("partition"),
        Column("state"),
        Column("producer"),
        Column("name", "transactional id"),
        Column("age_s", "age", "s"),
        Column("start", "offset"),
        Column("held", "held back"),
    )
    rows = [
        {
            "partition": t.partition,
            "state": "hanging" if t.hanging else "open",
            "producer": t.producer,
            "name": t.name,
            "age_s": max(0, round((now - t.since).total_seconds())),
            "start": t.start,
            "held": t.held,
        }
        for t in sorted(transactions, key=lambda t: (not t.hanging, t.since))
    ]
    hanging = sum(t.hanging for t in transactions)
    summary = f"{len(transactions) - hanging} open and {hanging} hanging on {plural(partition_count, 'partition')}"
    if error_text:
        summary += f"; there may be more: {error_text}"
    limit = effective_thresholds(TRANSACTION_OPEN, override)["open"]
    ages = ((t.name, (now - t.since).total_seconds()) for t in transactions if not t.hanging)
    overdue = [(name, age_s) for name, age_s in ages if limit.severity(age_s) is not Severity.OK]
    if overdue:
        name, age_s = max(overdue, key=lambda entry: entry[1])
        summary += (
            f"; {name} has been open for {format_duration(age_s)} and blocks read_committed consumers: check "
            f"its producer. It ends when the producer commits or restarts, or after transaction.timeout.ms"
        )
    if hanging:
        summary += f"; next: {command('bdops kafka transactions abort', rows[0]['partition'], '--dry-run')}"
    return Report(
        status="unknown" if error_text else "warning" if hanging or overdue else "ok",
        summary=summary,
        tables=(Table(name="transactions", columns=columns, rows=rows, empty=""),),
    )


def abort_targets(
    partitions: Sequence[str], producer: int | None, transactions: Sequence[OpenTransaction], error_text: str
) -> tuple[Target, ...]:
    """Return a target for each hanging transaction on these partitions, optionally of one producer.

    If none hangs, the open ones are planned so that the gate explains the refusal. Raises StateUnknown or UsageError.
    """
    if error_text:
        raise StateUnknown(f"unknown whether a transaction is hanging: {error_text}", hint="bdops kafka status")
    targets = []
    for partition in partitions:
        matching = [t for t in transactions if t.partition == partition and producer in (None, t.producer)]
        if producer is not None and not matching:
            raise UsageError(
                f"--producer {producer}: it has no open transaction on {partition}", hint="bdops kafka transactions"
            )
        targets += [_target(t) for t in [t for t in matching if t.hanging] or matching]
    return tuple(targets)


def _target(t: OpenTransaction) -> Target:
    if split_partition(t.partition)[0] == OFFSETS_TOPIC:
        loss = "The offsets that it committed here are dropped, so those groups reread some records"
    else:
        loss = (
            f"read_committed consumers will never see what it wrote here from offset {t.start} on, even if it "
            f"was committed on other partitions. It blocks {plural(t.held, 'record')}, including its own"
        )
    return Target(
        name=f"{t.partition} producer {t.producer}",
        acts=(GATE, ABORT),
        role="transaction",
        note=loss,
        args=as_json(Abort(partition=t.partition, producer=t.producer, start=t.start)),
    )


def abort_obstacles(
    abort: Abort, transactions: Sequence[OpenTransaction], error_text: str, now: datetime
) -> Iterator[Reason]:
    """Yield the reasons against an abort. There are none if the transaction has ended."""
    objects = (f"{abort.partition} producer {abort.producer}",)
    t = abort.among(transactions)
    if error_text:
        yield Reason(rule="KAFKA_TRANSACTION_ALIVE", verdict=Permission.UNKNOWN, objects=objects, harm=error_text)
    elif t is not None and not t.hanging:
        harm = f"it is not hanging: its coordinator knows it as {t.name}, and ends it after transaction.timeout.ms"
        yield Reason(rule="KAFKA_TRANSACTION_ALIVE", verdict=Permission.REFUSE, objects=objects, harm=harm)
    elif t is not None and (age_s := (now - t.since).total_seconds()) < MAX_TRANSACTION_S:
        harm = f"its last record is only {format_duration(max(0, age_s))} old: its producer may still run"
        yield Reason(
            rule="KAFKA_TRANSACTION_YOUNG", verdict=Permission.REFUSE, objects=objects, harm=harm, acceptable=True
        )
