"""Execute a batch of moves: throttle, start, monitor and adapt, or cancel and restore."""

from __future__ import annotations

import statistics
import time
from collections.abc import Callable, Container, Mapping, Sequence
from dataclasses import dataclass, field
from functools import partial
from itertools import product
from typing import Any

from bdops.components.kafka.client import alter, queries
from bdops.components.kafka.client.connection import Connection
from bdops.components.kafka.collect.collector import read_state
from bdops.components.kafka.facts.cluster import down_brokers
from bdops.components.kafka.facts.partitions import unsafe_to_cancel
from bdops.components.kafka.operations.reassign import throttle
from bdops.components.kafka.operations.reassign.delay import WithConnection, replication_delay_s, sample_partitions
from bdops.components.kafka.operations.reassign.gate import MOVE_FIELDS
from bdops.components.kafka.operations.reassign.log_dir_choice import choose_log_dirs
from bdops.components.kafka.operations.reassign.losses import FailureMonitor
from bdops.components.kafka.operations.reassign.moves import (
    Batch,
    MoveStatus,
    PartitionMove,
    batch_moves,
    move_statuses,
    next_replicas,
    why_not_empty,
)
from bdops.components.kafka.operations.reassign.progress import BatchMonitor
from bdops.components.kafka.operations.reassign.throttle import Setting
from bdops.components.kafka.snapshots.queries import broker_configs as dynamic_broker_configs
from bdops.components.kafka.state import KafkaState
from bdops.core.model import Deployment
from bdops.core.moves import startable
from bdops.core.timeouts import request_timeout
from bdops.core.units import format_list, parse_rate, plural
from bdops.errors import BdopsError, ConfigError, OperationFailed, StateUnknown, Unreachable
from bdops.plugin.driver import ActionContext, Override

THROTTLE, MOVE, UNTHROTTLE = "throttle", "move", "unthrottle"

POLLED_FIELDS = MOVE_FIELDS - {"topic_configs", "broker_configs"}
"""The state fields that are polled while moves run."""
RATE_FIELDS = frozenset({"servers", "brokers", "broker_configs"})
READ_TIMEOUT_S = 15.0
ALTER_TIMEOUT_S = 30.0
INTERVAL_S = 1.0
ADAPT_S = 10.0
FRESH_S = 2.0
THROTTLE_REQUEST = "throttle"
"""The name of the request that `bdops jobs throttle` writes: a rate such as 80MB/s, `auto` or `none`."""

_TOPIC, _BROKER = 2, 4


@dataclass
class Reassigner:
    """Executes one cluster's moves. `ours` are the partitions that this job is known to be moving."""

    deployment: Deployment
    with_connection: WithConnection
    with_controller: Callable[[float, Callable[[Connection], Any]], Any]
    """`KafkaDriver._with_controller`, for changing the settings of a stopped broker."""
    ours: set[str] = field(default_factory=set)
    rate_bytes_per_s: int | None = None
    losses: FailureMonitor = field(default_factory=FailureMonitor)
    in_flight: tuple[float, KafkaState] | None = None
    """The time and state of the last poll of all running reassignments."""
    restored: dict[tuple[str, str], str | None] = field(default_factory=dict)
    """The broker rates that this process has restored, by object and key. A broker may still report the job's rate."""

    def read(self, readings: frozenset[str] = MOVE_FIELDS) -> KafkaState:
        return read_state(self.deployment, timeout_s=request_timeout(READ_TIMEOUT_S), readings=readings)

    def throttle(self, batch: Batch, context: ActionContext) -> None:
        """Set the throttle for these moves, recording the previous settings."""
        requested = self._requested_throttle(batch, context)
        if requested == "none":
            context.say("not throttled")
            return
        state = self.read()
        if state.topic_configs is None or state.broker_configs is None:
            raise StateUnknown("cannot read the existing throttles", where=self.deployment.name)
        moves = [status.move for status in move_statuses(state, batch_moves(batch)) if status.phase != "gone"]
        if requested == "auto":
            # Continue with the last rate that worked.
            rate = min(self.rate_bytes_per_s or throttle.START_BYTES_PER_S, self._ceiling(state, moves, context))
        else:
            rate = parse_rate(requested)
        for setting in throttle.settings(state, moves, rate):
            self.override(setting, context)
        retained = [
            f"{object}: {value} B/s"
            for object, key in _throttled(moves)
            if key in throttle.RATES and not context.override(object, key) and (broker := _broker(object)) is not None
            if (value := throttle.effective_rate(state, broker, key)) and int(value) < rate
        ]
        if retained:
            context.say(f"keeping these lower rates: {'; '.join(dict.fromkeys(retained))}")
        self.rate_bytes_per_s = rate
        context.say(f"throttle: {throttle.describe(rate)}")

    def override(self, setting: Setting, context: ActionContext) -> None:
        """Record a setting's previous value, then set it."""
        previous, broker = setting.previous, _broker(setting.object)
        if override := context.override(setting.object, setting.key):
            # The current value may come from an interrupted attempt of this job.
            previous = override.previous
        elif (setting.object, setting.key) in self.restored:
            previous = self.restored.pop((setting.object, setting.key))
        elif broker is not None and previous is not None:
            previous = self._dynamic_value(broker, setting.key)
        context.record_override(setting.object, setting.key, previous=previous, value=setting.value)
        self.set_configs(setting.object, {setting.key: setting.value})

    def _dynamic_value(self, broker: int, key: str) -> str | None:
        """Return the value that is set for this broker itself.

        An inherited one returns when the override is deleted.
        """
        deadline = time.monotonic() + request_timeout(ALTER_TIMEOUT_S)
        own = self.with_connection(deadline, lambda c: dynamic_broker_configs(c, broker, deadline), broker)
        value: str | None = own["configs"].get(key)
        return value

    def _ceiling(self, state: KafkaState, moves: Sequence[PartitionMove], context: ActionContext) -> int:
        """Return the lowest rate that others have set on the brokers of these moves. `auto` does not exceed it."""
        defaults = (state.broker_configs or {}).get("", {})
        rates = []
        for broker, key in product({b for move in moves for b in move.brokers}, throttle.RATES):
            name = f"broker {broker}"
            if override := context.override(name, key):
                rates.append(override.previous or defaults.get(key))
            elif (name, key) in self.restored:
                rates.append(self.restored[name, key] or defaults.get(key))
            else:
                rates.append(throttle.effective_rate(state, broker, key))
        return min([throttle.MAX_BYTES_PER_S, *(int(rate) for rate in rates if rate)])

    def move(self, batch: Batch, context: ActionContext, *, throttled: bool) -> None:
        """Start moves as slots become free, and poll until all are done. Raises BdopsError to pause the job."""
        moves = batch_moves(batch)
        self.ours |= set(batch.moves)
        if self.rate_bytes_per_s is None:
            self.rate_bytes_per_s = self._recorded_rate(moves, context)
        watch = BatchMonitor(moves, self.losses, batch.taken_down)
        usual: tuple[float, float | None] | None = None
        adapted_at = time.monotonic()
        ceiling = self._ceiling(self.read(RATE_FIELDS), moves, context) if throttled else throttle.MAX_BYTES_PER_S

        def next_rate(rate_bytes_per_s: int) -> tuple[int, str] | None:
            nonlocal adapted_at
            if usual is None or time.monotonic() - adapted_at < ADAPT_S:
                return None
            response_s, delay_s = self._measure_latency_s(state, moves)
            adapted_at = time.monotonic()
            signals = throttle.Signals(
                shrunk=watch.shrunk(state),
                response_s=response_s,
                usual_response_s=usual[0],
                delay_s=delay_s,
                usual_delay_s=usual[1],
            )
            rate, reason = throttle.adapt(rate_bytes_per_s, signals)
            return min(rate, ceiling), reason

        while True:
            began = time.monotonic()
            state = self.read(POLLED_FIELDS)
            statuses = watch.observe(state)
            if statuses and all(s.phase in ("done", "gone") for s in statuses):
                self.ours -= set(batch.moves)
                if gone := [s.move.partition for s in statuses if s.phase == "gone"]:
                    context.say(f"deleted during the move: {', '.join(gone)}")
                return
            if statuses:
                if throttled and usual is None and self._requested_throttle(batch, context) == "auto":
                    usual = self._measure_latency_s(state, moves)
                self._start(state, startable(statuses, slots=batch.slots), batch.one_at_a_time)
                if throttled:
                    self._adjust_throttle(batch, context, next_rate, down_brokers(state))
                context.waiting(watch.describe(statuses, self.rate_bytes_per_s))
            # Describing a large cluster's log directories is slow.
            context.wait(max(INTERVAL_S, 2 * (time.monotonic() - began)))

    def _recorded_rate(self, moves: Sequence[PartitionMove], context: ActionContext) -> int | None:
        """Return the rate that an earlier run set, according to the ledger."""
        overrides = (context.override(object, key) for object, key in _throttled(moves))
        return next(
            (
                int(override.value)
                for override in overrides
                if override and override.key in throttle.RATES and override.value
            ),
            None,
        )

    def unthrottle(self, batch: Batch, context: ActionContext) -> None:
        """Release the throttle overrides of these moves."""
        self.ours -= set(batch.moves)
        for object, key in _throttled(batch_moves(batch)):
            if context.override(object, key):
                context.release_override(object, key)

    def await_empty(self, broker: int, context: ActionContext) -> None:
        """Wait until a broker holds no replica. Raises OperationFailed on a timeout."""
        deadline = time.monotonic() + context.timeout_s
        while True:
            state = self.read(frozenset({"servers", "brokers", "topics", "log_dirs"}))
            reason = why_not_empty(state, broker)
            if reason is None:
                return
            if time.monotonic() >= deadline - 1:
                raise OperationFailed(
                    f"broker {broker} is not empty: {reason}",
                    hint="Drain it again to move topics created since the drain. A partition without another "
                    "replica needs this broker's disks, or its topic must be deleted. If a topic was "
                    "deleted while the broker was down, stop it and delete those logs by hand.",
                    code="BROKER_NOT_EMPTY",
                )
            context.waiting(f"broker {broker} to become empty: {reason}")
            context.wait(INTERVAL_S)

    def restore(self, override: Override) -> str | None:
        """Restore a throttle setting. Return the reason if its object no longer exists.

        Raises OperationFailed while running moves need the throttle.
        """
        if self.ours:
            state = self.read(frozenset({"servers", "brokers", "reassignments"}))
            if state.reassignments is None:
                raise StateUnknown("cannot read the running reassignments", where=override.object)
            if running := sorted(r.partition for r in state.reassignments if r.partition in self.ours):
                raise OperationFailed(
                    f"this job still has {plural(len(running), 'move')} under this throttle: {format_list(running, 3)}",
                    where=override.object,
                    hint="Resume the job, or abort it to cancel them.",
                    code="MOVES_UNDER_WAY",
                )
        broker, value = _broker(override.object), override.previous
        if broker is not None and override.key in throttle.RATES and value is None:
            self._require_unused(broker, override.key)
        if override.key in (throttle.LEADER_REPLICAS, throttle.FOLLOWER_REPLICAS):
            topic = override.object.removeprefix("topic ")
            deadline = time.monotonic() + request_timeout(ALTER_TIMEOUT_S)
            configs = self.with_connection(deadline, lambda c: queries.configs_of_topic(c, topic, deadline))
            if configs is None:
                return "the topic was deleted"
            value = throttle.without_entries(configs.get(override.key), override.value, override.previous)
        try:
            self.set_configs(override.object, {override.key: value})
        except BdopsError as e:
            if broker is None or (brokers := self.read(frozenset({"servers", "brokers"})).brokers) is None:
                raise
            if any(b.id == broker and not b.fenced for b in brokers):
                raise
            # If the broker ever returns, the rate is harmless without a list of throttled replicas.
            return f"the broker is down, and the controllers reject the change: {e.message}"
        if broker is not None:
            self.restored[override.object, override.key] = value
        return None

    def cancel(self, batch: Batch) -> None:
        """Cancel a batch's running moves, which restores the old replicas.

        Raises OperationFailed for moves without an old replica in sync. Those keep running.
        """
        state = self.read()
        if state.topics is None or state.reassignments is None:
            raise StateUnknown("cannot read the running reassignments", where=self.deployment.name)
        running = {s.move.partition for s in move_statuses(state, batch_moves(batch)) if s.phase == "moving"}
        running &= {r.partition for r in state.reassignments}
        retained = running & unsafe_to_cancel(state)
        running -= retained
        if running:
            deadline = time.monotonic() + request_timeout(ALTER_TIMEOUT_S)
            self.with_connection(deadline, lambda c: alter.reassign(c, dict.fromkeys(running), deadline))
        self.ours -= running
        if retained:
            raise OperationFailed(
                f"did not cancel {format_list(sorted(retained), 3)}: no old replica is in sync, and only "
                f"the new ones have the data",
                hint="Start a broker with an old replica, or let the move finish.",
                code="KAFKA_MOVE_ISR",
            )

    def _require_unused(self, broker: int, rate: str) -> None:
        """Raise if other moves depend on a broker's rate. Without it they would run at full speed."""
        # A batch releases two rates per broker, so reuse a recent state.
        if self.in_flight is None or time.monotonic() - self.in_flight[0] > FRESH_S:
            state = self.read(frozenset({"servers", "brokers", "reassignments"}))
            state = self.read(MOVE_FIELDS - {"log_dirs"}) if state.reassignments else state
            self.in_flight = time.monotonic(), state
        if running := throttle.moves_under(self.in_flight[1], broker, rate):
            raise OperationFailed(
                f"other moves need this throttle: {format_list(running, 3)}",
                where=f"broker {broker}",
                hint="Wait until `bdops kafka partitions --reassigning` is empty, then resume or abort the job.",
                code="THROTTLE_IN_USE",
            )

    def _start(self, state: KafkaState, ready: Sequence[MoveStatus], one_at_a_time: bool) -> None:
        if ready:
            wanted = {s.move.partition: next_replicas(s, one_at_a_time=one_at_a_time) for s in ready}
            deadline = time.monotonic() + request_timeout(ALTER_TIMEOUT_S)
            for broker, directories in choose_log_dirs(state, ready).items():
                self.with_connection(deadline, partial(alter.alter_dirs, wanted=directories, deadline=deadline), broker)
            self.with_connection(deadline, lambda c: alter.reassign(c, wanted, deadline))

    def _requested_throttle(self, batch: Batch, context: ActionContext) -> str:
        """Return the operator's latest throttle request, or else the plan's: `auto`, `none` or a rate."""
        return context.get_request(THROTTLE_REQUEST) or batch.throttle

    def _adjust_throttle(
        self,
        batch: Batch,
        context: ActionContext,
        next_rate: Callable[[int], tuple[int, str] | None],
        down: Container[int],
    ) -> None:
        """Adjust the throttle to the requested rate, or with `auto` to the result of `next_rate`.

        Skip `down` brokers.
        """
        requested, before = self._requested_throttle(batch, context), self.rate_bytes_per_s
        if before is None:
            if requested != "none":
                self.throttle(batch, context)
            return
        # An unreachable rate has the same effect as no throttle, and leaves the ledger unchanged.
        fixed = (
            throttle.MAX_BYTES_PER_S if requested == "none" else None if requested == "auto" else parse_rate(requested)
        )
        change = next_rate(before) if fixed is None else (fixed, "requested")
        if change is None or change[0] == before:
            return
        self.rate_bytes_per_s, reason = change
        for object, key in _throttled(batch_moves(batch)):
            if key in throttle.RATES and context.override(object, key) and _broker(object) not in down:
                self.set_configs(object, {key: str(self.rate_bytes_per_s)})
        now, then = throttle.describe(self.rate_bytes_per_s), throttle.describe(before)
        context.say(f"throttle: {now}, was {then}: {reason}")

    def _measure_latency_s(self, state: KafkaState, moves: Sequence[PartitionMove]) -> tuple[float, float | None]:
        """Measure the servers' response time (the median of three) and the replication delay."""
        times = []
        for _ in range(3):
            began = time.monotonic()
            read_state(self.deployment, timeout_s=request_timeout(READ_TIMEOUT_S), readings=frozenset({"servers"}))
            times.append(time.monotonic() - began)
        led = sample_partitions(state, (b for m in moves for b in m.brokers))
        return statistics.median(times), replication_delay_s(self.with_connection, led)

    def set_configs(self, object: str, configs: Mapping[str, str | None]) -> None:
        """Set dynamic settings, or delete those whose value is None.

        A broker's settings go to that broker or, if it is unreachable, to the active controller (KIP-919).
        """
        name = object.partition(" ")[2]
        deadline = time.monotonic() + request_timeout(ALTER_TIMEOUT_S)
        only = _broker(object)
        kind = _TOPIC if only is None else _BROKER

        def change(connection: Connection) -> None:
            alter.set_configs(connection, kind, name, configs, deadline)

        try:
            self.with_connection(deadline, change, only)
        except (Unreachable, ConfigError):
            if only is None:
                raise
            self.with_controller(deadline, change)


def _broker(object: str) -> int | None:
    """Return 3 for `broker 3`, or None for a topic."""
    kind, _, name = object.partition(" ")
    return int(name) if kind == "broker" else None


def _throttled(moves: Sequence[PartitionMove]) -> list[tuple[str, str]]:
    """Return every object and key that a throttle for these moves may override, rates first."""
    brokers = sorted({b for m in moves for b in m.brokers})
    topics = sorted({m.partition.rpartition("-")[0] for m in moves})
    return [
        *((f"broker {b}", key) for b in brokers for key in throttle.RATES),
        *((f"topic {t}", key) for t in topics for key in (throttle.LEADER_REPLICAS, throttle.FOLLOWER_REPLICAS)),
    ]
