"""Moves between the log directories of one broker (KIP-113).

The broker copies to a future replica and swaps the two when it has caught up. The directories' contents therefore show
everything that a resumed job needs.
"""

from __future__ import annotations

import time
from collections.abc import Iterable, Mapping, Sequence
from dataclasses import dataclass
from typing import Literal

from bdops.components.kafka.client import alter
from bdops.components.kafka.operations.reassign.execute import ALTER_TIMEOUT_S, INTERVAL_S, Reassigner
from bdops.components.kafka.operations.reassign.losses import log_dir_error
from bdops.components.kafka.operations.reassign.progress import STALLED_S
from bdops.components.kafka.operations.reassign.throttle import DIRS_RATE, Setting, effective_rate
from bdops.components.kafka.state import KafkaState
from bdops.core.plan import Step, Target
from bdops.core.rate import Rate
from bdops.core.step_arguments import as_json, step_arguments
from bdops.core.timeouts import request_timeout
from bdops.core.units import format_duration, format_list, format_size, parse_rate, plural
from bdops.errors import OperationFailed, StateUnknown
from bdops.plugin.driver import DONE, Action, ActionContext, Progress, pending

THROTTLE_DIRS, MOVE_DIRS, UNTHROTTLE_DIRS = "throttle-dirs", "move-dirs", "unthrottle-dirs"
ACTIONS = (THROTTLE_DIRS, MOVE_DIRS, UNTHROTTLE_DIRS)
DIR_FIELDS = frozenset({"servers", "brokers", "log_dirs", "broker_configs"})

Phase = Literal["done", "moving", "waiting", "gone"]


@dataclass(frozen=True, slots=True, kw_only=True)
class DirMove:
    """The move of a replica between two directories of its broker."""

    partition: str
    broker: int
    source: str
    target: str
    size_bytes: int


@dataclass(frozen=True, slots=True, kw_only=True)
class StoredDirMove:
    """A directory move as a plan stores it."""

    source: str
    target: str
    bytes: int


@dataclass(frozen=True, slots=True, kw_only=True)
class DirBatch:
    """The arguments of a step that moves replicas between one broker's directories."""

    broker: int
    throttle: str
    slots: int
    dirs: Mapping[str, StoredDirMove]


def dir_targets(cluster: str, moves: Iterable[DirMove], *, throttle: str, slots: int) -> tuple[Target, ...]:
    """Return one target per broker. They can run concurrently, because each broker copies locally."""
    by_broker: dict[int, list[DirMove]] = {}
    for move in moves:
        by_broker.setdefault(move.broker, []).append(move)
    limited = throttle not in ("auto", "none")
    return tuple(
        Target(
            name=f"{cluster}/kafka broker {broker} directories",
            acts=ACTIONS if limited else (MOVE_DIRS,),
            rank=rank,
            role="directories",
            note=f"{plural(len(own), 'replica')}, {format_size(sum(m.size_bytes for m in own))}",
            args=as_json(
                DirBatch(
                    broker=broker,
                    throttle=throttle,
                    slots=slots,
                    dirs={
                        m.partition: StoredDirMove(source=m.source, target=m.target, bytes=m.size_bytes) for m in own
                    },
                )
            ),
        )
        for rank, (broker, own) in enumerate(sorted(by_broker.items()), 1)
    )


def dir_phases(state: KafkaState, batch: DirBatch) -> dict[str, Phase]:
    """Return the phase of each move. Raises StateUnknown if the broker's directories cannot be read."""
    log_dirs = [d for d in state.log_dirs or () if d.broker == batch.broker]
    if not log_dirs:
        reason = state.unread.get("log_dirs") or next(
            (w for k, w in state.unread.items() if "log_dirs" in k), "not read"
        )
        raise StateUnknown(f"the log directories of broker {batch.broker} are unknown: {reason}", where=state.cluster)
    current = {p: d.path for d in log_dirs for p in d.replicas}
    future = {p: d.path for d in log_dirs for p in d.moving_in}
    phases: dict[str, Phase] = {}
    for partition, move in batch.dirs.items():
        if partition not in current:
            phases[partition] = "gone"
        elif partition in future:
            phases[partition] = "moving"
        else:
            phases[partition] = "done" if current[partition] == move.target else "waiting"
    return phases


def dir_progress(state: KafkaState, batch: DirBatch) -> Progress:
    """Return whether all moves are done. Raises OperationFailed if a disk has failed."""
    remaining = _unfinished(state, batch, dir_phases(state, batch))
    return (
        pending(f"{plural(len(remaining), 'replica')} to change directory: {format_list(remaining, 3)}")
        if remaining
        else DONE
    )


def _unfinished(state: KafkaState, batch: DirBatch, phases: Mapping[str, Phase]) -> list[str]:
    """Return the unfinished moves. An offline directory raises, because its replicas would appear to be deleted."""
    undone = [batch.dirs[partition] for partition, phase in phases.items() if phase != "done"]
    paths = {path for move in undone for path in (move.source, move.target)}
    if lost := [d for d in state.log_dirs or () if d.error and d.broker == batch.broker and d.path in paths]:
        raise log_dir_error(state, lost, ())
    return [partition for partition, phase in phases.items() if phase in ("moving", "waiting")]


def undo_dir_moves(state: KafkaState, steps: Sequence[Step]) -> tuple[Target, ...]:
    """Plan the undo of these steps' directory moves."""
    back = []
    throttle, slots = "none", 5
    for step in steps:
        if MOVE_DIRS not in step.acts:
            continue
        batch = step_arguments(step, DirBatch)
        throttle, slots = batch.throttle, batch.slots
        for partition, phase in dir_phases(state, batch).items():
            move = batch.dirs[partition]
            if phase == "done":
                back.append(
                    DirMove(
                        partition=partition,
                        broker=batch.broker,
                        source=move.target,
                        target=move.source,
                        size_bytes=move.bytes,
                    )
                )
    return dir_targets(state.cluster, back, throttle=throttle, slots=slots)


def dir_action(reassigner: Reassigner, name: str) -> Action:
    """Return the action with this name."""
    actions = {
        THROTTLE_DIRS: Action(lambda step, context: _throttle(reassigner, _batch(step), context)),
        MOVE_DIRS: Action(
            lambda step, context: _move(reassigner, _batch(step), context),
            lambda state, step, baseline: dir_progress(reassigner.read(DIR_FIELDS), _batch(step)),
            abandon=lambda step: _cancel(reassigner, _batch(step)),
        ),
        UNTHROTTLE_DIRS: Action(lambda step, context: _unthrottle(_batch(step), context)),
    }
    return actions[name]


def _batch(step: Step) -> DirBatch:
    return step_arguments(step, DirBatch)


def _throttle(reassigner: Reassigner, batch: DirBatch, context: ActionContext) -> None:
    state = reassigner.read(DIR_FIELDS)
    previous, rate = effective_rate(state, batch.broker, DIRS_RATE), str(parse_rate(batch.throttle))
    reassigner.override(Setting(object=f"broker {batch.broker}", key=DIRS_RATE, previous=previous, value=rate), context)


def _unthrottle(batch: DirBatch, context: ActionContext) -> None:
    object = f"broker {batch.broker}"
    if context.override(object, DIRS_RATE):
        context.release_override(object, DIRS_RATE)


def _move(reassigner: Reassigner, batch: DirBatch, context: ActionContext) -> None:
    rate, smallest_gap = Rate(STALLED_S), dict[str, int]()
    while True:
        state = reassigner.read(DIR_FIELDS)
        reassigner.losses.observe(state)
        phases = dir_phases(state, batch)
        if not (remaining := _unfinished(state, batch, phases)):
            return
        moving = [p for p in remaining if phases[p] == "moving"]
        # Growth is not progress: a copy that is slower than its producers never finishes.
        behind = _behind_bytes(state, batch.broker, moving)
        closer = {p: size for p, size in behind.items() if p not in smallest_gap or size < smallest_gap[p]}
        smallest_gap |= closer
        if rate.is_stalled(len(remaining), at_work=bool(closer)):
            raise OperationFailed(
                f"no move between directories has made progress for {format_duration(STALLED_S)}: "
                f"{format_list(remaining, 4)}",
                hint="bdops kafka log-dirs",
                code="MOVES_STALLED",
            )
        ready = [p for p, phase in phases.items() if phase == "waiting"][: max(0, batch.slots - len(moving))]
        if ready:
            _alter(reassigner, batch, {p: batch.dirs[p].target for p in ready})
        context.waiting(f"{len(remaining)} of {plural(len(phases), 'replica')} to change directory")
        context.wait(INTERVAL_S)


def _behind_bytes(state: KafkaState, broker: int, partitions: Iterable[str]) -> dict[str, int]:
    log_dirs = [d for d in state.log_dirs or () if d.broker == broker]
    return {p: sum(d.replicas.get(p, 0) - d.moving_in.get(p, 0) for d in log_dirs) for p in partitions}


def _cancel(reassigner: Reassigner, batch: DirBatch) -> None:
    """Cancel the running moves by requesting each replica's current directory."""
    phases = dir_phases(reassigner.read(DIR_FIELDS), batch)
    back = {p: batch.dirs[p].source for p, phase in phases.items() if phase == "moving"}
    if back:
        _alter(reassigner, batch, back)


def _alter(reassigner: Reassigner, batch: DirBatch, wanted: Mapping[str, str]) -> None:
    deadline = time.monotonic() + request_timeout(ALTER_TIMEOUT_S)
    reassigner.with_connection(deadline, lambda c: alter.alter_dirs(c, wanted, deadline), batch.broker)
