"""Open transactions as a list, and the abort of those that hang: its plan and its gate. Pure."""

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
LONGEST_S = 900
"""No transaction lasts longer, unless transaction.max.timeout.ms was raised. Kafka's own tool waits as long."""


@dataclass(frozen=True, slots=True, kw_only=True)
class Abort:
    """What a step is told: the transaction of this producer that begins at this offset, and no later one."""

    partition: str
    producer: int
    start: int

    def among(self, found: Sequence[OpenTransaction]) -> OpenTransaction | None:
        mine = (self.partition, self.producer, self.start)
        return next((t for t in found if (t.partition, t.producer, t.start) == mine), None)


def transactions_report(
    found: Sequence[OpenTransaction], looked_at: int, untold: str, now: datetime, override: CheckOverride | None = None
) -> Report:
    """One row a transaction and partition; those that hang first, then the oldest. `looked_at` counts partitions.

    It warns of an open one from the same age as KAFKA_TRANSACTION_OPEN, of which the inventory says `override`.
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
        for t in sorted(found, key=lambda t: (not t.hanging, t.since))
    ]
    hanging = sum(t.hanging for t in found)
    summary = f"{len(found) - hanging} open and {hanging} hanging on {plural(looked_at, 'partition')}"
    if untold:
        summary += f"; there may be more: {untold}"
    limit = effective_thresholds(TRANSACTION_OPEN, override)["open"]
    ages = ((t.name, (now - t.since).total_seconds()) for t in found if not t.hanging)
    late = [(name, age_s) for name, age_s in ages if limit.severity(age_s) is not Severity.OK]
    if late:
        name, age_s = max(late, key=lambda one: one[1])
        summary += (
            f"; {name} has been open for {format_duration(age_s)}, and read_committed consumers wait for it: look at "
            "its producer. It ends when that commits or starts again, or after its transaction.timeout.ms"
        )
    if hanging:
        summary += f"; next: {command('bdops kafka transactions abort', rows[0]['partition'], '--dry-run')}"
    return Report(
        status="unknown" if untold else "warning" if hanging or late else "ok",
        summary=summary,
        tables=(Table(name="transactions", columns=columns, rows=rows, empty=""),),
    )


def abort_targets(
    partitions: Sequence[str], producer: int | None, found: Sequence[OpenTransaction], untold: str
) -> tuple[Target, ...]:
    """One target for each hanging transaction on these partitions, or for those of one producer.

    Where none hangs the open ones are planned, for the gate to say why not. Raises StateUnknown, and UsageError for a
    producer that has none there.
    """
    if untold:
        raise StateUnknown(f"whether a transaction hangs is not known: {untold}", hint="bdops kafka status")
    targets = []
    for partition in partitions:
        here = [t for t in found if t.partition == partition and producer in (None, t.producer)]
        if producer is not None and not here:
            raise UsageError(
                f"--producer {producer}: it has no open transaction on {partition}", hint="bdops kafka transactions"
            )
        targets += [_target(t) for t in [t for t in here if t.hanging] or here]
    return tuple(targets)


def _target(t: OpenTransaction) -> Target:
    if split_partition(t.partition)[0] == OFFSETS_TOPIC:
        loss = "The offsets that it has committed here are dropped: those groups read some records again"
    else:
        loss = (
            f"read_committed consumers never get what it wrote here from offset {t.start} on, even if it was committed "
            f"on other partitions. It holds {plural(t.held, 'record')} back, its own among them"
        )
    return Target(
        name=f"{t.partition} producer {t.producer}",
        acts=(GATE, ABORT),
        role="transaction",
        note=loss,
        args=as_json(Abort(partition=t.partition, producer=t.producer, start=t.start)),
    )


def against_abort(abort: Abort, found: Sequence[OpenTransaction], untold: str, now: datetime) -> Iterator[Reason]:
    """Why it must not be aborted now. Nothing speaks against one that has ended."""
    what = (f"{abort.partition} producer {abort.producer}",)
    t = abort.among(found)
    if untold:
        yield Reason(rule="KAFKA_TRANSACTION_ALIVE", verdict=Permission.UNKNOWN, objects=what, harm=untold)
    elif t is not None and not t.hanging:
        harm = f"it does not hang: its coordinator knows it as {t.name}, and ends it after transaction.timeout.ms"
        yield Reason(rule="KAFKA_TRANSACTION_ALIVE", verdict=Permission.REFUSE, objects=what, harm=harm)
    elif t is not None and (age_s := (now - t.since).total_seconds()) < LONGEST_S:
        harm = f"its last record is only {format_duration(max(0, age_s))} old: its producer may still run"
        yield Reason(
            rule="KAFKA_TRANSACTION_YOUNG", verdict=Permission.REFUSE, objects=what, harm=harm, acceptable=True
        )
