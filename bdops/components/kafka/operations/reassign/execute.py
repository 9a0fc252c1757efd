"""Carries out the moves of a step against the cluster: throttle, begin, watch, adapt; cancel and put back."""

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
from bdops.components.kafka.operations.reassign.delay import WithConnection, led_by, replication_delay_s
from bdops.components.kafka.operations.reassign.gate import READINGS
from bdops.components.kafka.operations.reassign.log_dir_choice import places
from bdops.components.kafka.operations.reassign.losses import Losses
from bdops.components.kafka.operations.reassign.moves import (
    Batch,
    PartitionMove,
    Stand,
    moves_of,
    next_replicas,
    stands,
    still_held,
)
from bdops.components.kafka.operations.reassign.progress import Watch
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

WATCHED = READINGS - {"topic_configs", "broker_configs"}
"""What is read again and again while moves go on."""
RATE_READINGS = frozenset({"servers", "brokers", "broker_configs"})
READ_TIMEOUT_S = 15.0
ALTER_TIMEOUT_S = 30.0
INTERVAL_S = 1.0
ADAPT_S = 10.0
FRESH_S = 2.0
WISH = "throttle"
"""What `bdops jobs throttle` leaves in the job's folder: a rate such as 80MB/s, `auto` or `none`."""

_TOPIC, _BROKER = 2, 4


@dataclass
class Reassigner:
    """One cluster's moves. `ours` are the partitions that this process knows to be in flight for the job."""

    deployment: Deployment
    with_connection: WithConnection
    with_controller: Callable[[float, Callable[[Connection], Any]], Any]
    """`KafkaActor._with_controller(deadline, call)`: for what a broker would have to be asked that is down."""
    ours: set[str] = field(default_factory=set)
    rate_bytes_per_s: int | None = None
    losses: Losses = field(default_factory=Losses)
    in_flight: tuple[float, KafkaState] | None = None
    """When the moves of all were last read, and that state."""
    restored: dict[tuple[str, str], str | None] = field(default_factory=dict)
    """The broker rates that this process has put back, by object and key. A broker may still report the job's rate."""

    def read(self, readings: frozenset[str] = READINGS) -> KafkaState:
        return read_state(self.deployment, timeout_s=request_timeout(READ_TIMEOUT_S), readings=readings)

    # -- acts --------------------------------------------------------------------------------------------------

    def throttle(self, batch: Batch, context: ActionContext) -> None:
        """Borrow what the throttle of these moves sets, and set it."""
        wish = self._wish(batch, context)
        if wish == "none":
            context.say("not throttled")
            return
        state = self.read()
        if state.topic_configs is None or state.broker_configs is None:
            raise StateUnknown("whether throttles are set already cannot be read", where=self.deployment.name)
        moves = [stand.move for stand in stands(state, moves_of(batch)) if stand.phase != "gone"]
        if wish == "auto":
            # The rate that has proved good so far.
            rate = min(self.rate_bytes_per_s or throttle.START_BYTES_PER_S, self._ceiling(state, moves, context))
        else:
            rate = parse_rate(wish)
        for setting in throttle.settings(state, moves, rate):
            self.override(setting, context)
        kept = [
            f"{object}: {value} B/s"
            for object, key in _throttled(moves)
            if key in throttle.RATES and not context.override(object, key) and (broker := _broker(object)) is not None
            if (value := throttle.foreign_rate(state, broker, key)) and int(value) < rate
        ]
        if kept:
            context.say(f"lower rates that stay as they are: {'; '.join(dict.fromkeys(kept))}")
        self.rate_bytes_per_s = rate
        context.say(f"throttle: {throttle.words(rate)}")

    def override(self, setting: Setting, context: ActionContext) -> None:
        """Record what a setting was, then set it."""
        previous, broker = setting.previous, _broker(setting.object)
        if loan := context.override(setting.object, setting.key):
            # The value in force may be ours, from an attempt that was cut off.
            previous = loan.previous
        elif (setting.object, setting.key) in self.restored:
            previous = self.restored.pop((setting.object, setting.key))
        elif broker is not None and previous is not None:
            previous = self._dynamic_value(broker, setting.key)
        context.record_override(setting.object, setting.key, previous=previous, value=setting.value)
        self.set_configs(setting.object, {setting.key: setting.value})

    def _dynamic_value(self, broker: int, key: str) -> str | None:
        """Return the value that is set for this broker itself. An inherited one returns when ours is deleted."""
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
            if loan := context.override(name, key):
                rates.append(loan.previous or defaults.get(key))
            elif (name, key) in self.restored:
                rates.append(self.restored[name, key] or defaults.get(key))
            else:
                rates.append(throttle.foreign_rate(state, broker, key))
        return min([throttle.MAX_BYTES_PER_S, *(int(rate) for rate in rates if rate)])

    def move(self, batch: Batch, context: ActionContext, *, throttled: bool) -> None:
        """Begin what waits, as the slots allow, and watch until all has come. Raises BdopsError to pause the job."""
        moves = moves_of(batch)
        self.ours |= set(batch.moves)
        if self.rate_bytes_per_s is None:
            self.rate_bytes_per_s = self._lent_rate(moves, context)
        watch = Watch(moves, self.losses, batch.taken_down)
        usual: tuple[float, float | None] | None = None
        adapted_at = time.monotonic()
        ceiling = self._ceiling(self.read(RATE_READINGS), moves, context) if throttled else throttle.MAX_BYTES_PER_S

        def next_rate(rate_bytes_per_s: int) -> tuple[int, str] | None:
            nonlocal adapted_at
            if usual is None or time.monotonic() - adapted_at < ADAPT_S:
                return None
            answer_s, delay_s = self._times_s(state, moves)
            adapted_at = time.monotonic()
            signals = throttle.Signals(
                shrunk=watch.shrunk(state),
                answer_s=answer_s,
                usual_answer_s=usual[0],
                delay_s=delay_s,
                usual_delay_s=usual[1],
            )
            rate, why = throttle.adapt(rate_bytes_per_s, signals)
            return min(rate, ceiling), why

        while True:
            began = time.monotonic()
            state = self.read(WATCHED)
            found = watch.look(state)
            if found and all(s.phase in ("done", "gone") for s in found):
                self.ours -= set(batch.moves)
                if gone := [s.move.partition for s in found if s.phase == "gone"]:
                    context.say(f"deleted meanwhile: {', '.join(gone)}")
                return
            if found:
                if throttled and usual is None and self._wish(batch, context) == "auto":
                    usual = self._times_s(state, moves)
                self._begin(state, startable(found, slots=batch.slots), batch.one_at_a_time)
                if throttled:
                    self._steer(batch, context, next_rate, down_brokers(state))
                context.waiting(watch.words(found, self.rate_bytes_per_s))
            # A large cluster's log directories take a while to tell.
            context.wait(max(INTERVAL_S, 2 * (time.monotonic() - began)))

    def _lent_rate(self, moves: Sequence[PartitionMove], context: ActionContext) -> int | None:
        """The rate that a former run has set, by the ledger."""
        loans = (context.override(object, key) for object, key in _throttled(moves))
        return next((int(x.value) for x in loans if x and x.key in throttle.RATES and x.value), None)

    def unthrottle(self, batch: Batch, context: ActionContext) -> None:
        """Give back what the throttle of these moves has set."""
        self.ours -= set(batch.moves)
        for object, key in _throttled(moves_of(batch)):
            if context.override(object, key):
                context.release_override(object, key)

    def await_empty(self, broker: int, context: ActionContext) -> None:
        """Wait until a broker holds no replica. Raises OperationFailed when some stay there."""
        deadline = time.monotonic() + context.timeout_s
        while True:
            state = self.read(frozenset({"servers", "brokers", "topics", "log_dirs"}))
            why = still_held(state, broker)
            if why is None:
                return
            if time.monotonic() >= deadline - 1:
                raise OperationFailed(
                    f"broker {broker} is not empty: {why}",
                    hint="topics made since the drain have to be moved as well: drain it again. A partition without "
                    "another copy comes back with the broker's disks alone; without them, delete its topic. Logs of a "
                    "topic that was deleted while the broker was down: stop it, and delete them by hand",
                    code="BROKER_NOT_EMPTY",
                )
            context.waiting(why)
            context.wait(INTERVAL_S)

    # -- outside of a step -------------------------------------------------------------------------------------

    def restore(self, override: Override) -> str | None:
        """Put a throttle's setting back. Raises OperationFailed while moves go on under it.

        Returns what is gone for good, and the setting with it.
        """
        if self.ours:
            state = self.read(frozenset({"servers", "brokers", "reassignments"}))
            if state.reassignments is None:
                raise StateUnknown("what is in flight cannot be read", where=override.object)
            if flying := sorted(r.partition for r in state.reassignments if r.partition in self.ours):
                raise OperationFailed(
                    f"{plural(len(flying), 'move')} of ours go on under it: {format_list(flying, 3)}",
                    where=override.object,
                    hint="resume the job, or abort it, which cancels them",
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
            # Without a list of replicas the rate slows nothing down, should the broker ever come back.
            return f"the broker is down, and the controllers do not take it either: {e.message}"
        if broker is not None:
            self.restored[override.object, override.key] = value
        return None

    def cancel(self, batch: Batch) -> None:
        """Cancel what is in flight of a batch: those partitions go back to the replicas that they had.

        Raises OperationFailed where none of those is in sync: such moves go on.
        """
        state = self.read()
        if state.topics is None or state.reassignments is None:
            raise StateUnknown("what is in flight cannot be read", where=self.deployment.name)
        flying = {s.move.partition for s in stands(state, moves_of(batch)) if s.phase == "moving"}
        flying &= {r.partition for r in state.reassignments}
        kept = flying & unsafe_to_cancel(state)
        flying -= kept
        if flying:
            deadline = time.monotonic() + request_timeout(ALTER_TIMEOUT_S)
            self.with_connection(deadline, lambda c: alter.reassign(c, dict.fromkeys(flying), deadline))
        self.ours -= flying
        if kept:
            raise OperationFailed(
                f"not cancelled: {format_list(sorted(kept), 3)}: no old replica is in sync, and only new "
                f"ones have the data",
                hint="start a broker with an old replica, or let the move end",
                code="KAFKA_MOVE_ISR",
            )

    # -- parts -------------------------------------------------------------------------------------------------

    def _require_unused(self, broker: int, rate: str) -> None:
        """A broker has one rate for all moves. Without it, those of somebody else would run at full speed."""
        # A batch gives back two rates for each broker: one reading serves many.
        if self.in_flight is None or time.monotonic() - self.in_flight[0] > FRESH_S:
            state = self.read(frozenset({"servers", "brokers", "reassignments"}))
            state = self.read(READINGS - {"log_dirs"}) if state.reassignments else state
            self.in_flight = time.monotonic(), state
        if flying := throttle.moves_under(self.in_flight[1], broker, rate):
            raise OperationFailed(
                f"other moves need this throttle: {format_list(flying, 3)}",
                where=f"broker {broker}",
                hint="resume or abort the job when they have ended or are cancelled: "
                "`bdops kafka partitions --reassigning`",
                code="THROTTLE_IN_USE",
            )

    def _begin(self, state: KafkaState, ready: Sequence[Stand], one_at_a_time: bool) -> None:
        if ready:
            wanted = {s.move.partition: next_replicas(s, one_at_a_time=one_at_a_time) for s in ready}
            deadline = time.monotonic() + request_timeout(ALTER_TIMEOUT_S)
            for broker, directories in places(state, ready).items():
                self.with_connection(deadline, partial(alter.alter_dirs, wanted=directories, deadline=deadline), broker)
            self.with_connection(deadline, lambda c: alter.reassign(c, wanted, deadline))

    def _wish(self, batch: Batch, context: ActionContext) -> str:
        """What the operator has asked for since, else the plan's: `auto`, `none` or a rate."""
        return context.get_request(WISH) or batch.throttle

    def _steer(
        self,
        batch: Batch,
        context: ActionContext,
        next_rate: Callable[[int], tuple[int, str] | None],
        down: Container[int],
    ) -> None:
        """Bring the throttle to what is wished for; for `auto` to what `next_rate` makes of the present one.

        Brokers that went `down` meanwhile are left alone.
        """
        wish, before = self._wish(batch, context), self.rate_bytes_per_s
        if before is None:
            if wish != "none":
                self.throttle(batch, context)
            return
        # Not throttled at all any more is as good as a rate that nobody reaches: what was set is in the ledger.
        asked = throttle.MAX_BYTES_PER_S if wish == "none" else None if wish == "auto" else parse_rate(wish)
        found = next_rate(before) if asked is None else (asked, "asked for")
        if found is None or found[0] == before:
            return
        self.rate_bytes_per_s, why = found
        for object, key in _throttled(moves_of(batch)):
            if key in throttle.RATES and context.override(object, key) and _broker(object) not in down:
                self.set_configs(object, {key: str(self.rate_bytes_per_s)})
        now, then = throttle.words(self.rate_bytes_per_s), throttle.words(before)
        context.say(f"throttle: {now}, was {then}: {why}")

    def _times_s(self, state: KafkaState, moves: Sequence[PartitionMove]) -> tuple[float, float | None]:
        """How long the servers take to answer a small question (the median of three), and records to be replicated."""
        times = []
        for _ in range(3):
            began = time.monotonic()
            read_state(self.deployment, timeout_s=request_timeout(READ_TIMEOUT_S), readings=frozenset({"servers"}))
            times.append(time.monotonic() - began)
        led = led_by(state, (b for m in moves for b in m.brokers))
        return statistics.median(times), replication_delay_s(self.with_connection, led)

    def set_configs(self, object: str, configs: Mapping[str, str | None]) -> None:
        """Set or (None) delete dynamic configurations.

        Of all brokers that one alone takes its own; where it cannot be reached the active controller does (KIP-919).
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
    """The number of `broker 3`; None for a topic."""
    kind, _, name = object.partition(" ")
    return int(name) if kind == "broker" else None


def _throttled(moves: Sequence[PartitionMove]) -> list[tuple[str, str]]:
    """Every object and key that a throttle of these moves may have borrowed; the rates first."""
    brokers = sorted({b for m in moves for b in m.brokers})
    topics = sorted({m.partition.rpartition("-")[0] for m in moves})
    return [
        *((f"broker {b}", key) for b in brokers for key in throttle.RATES),
        *((f"topic {t}", key) for t in topics for key in (throttle.LEADER_REPLICAS, throttle.FOLLOWER_REPLICAS)),
    ]
