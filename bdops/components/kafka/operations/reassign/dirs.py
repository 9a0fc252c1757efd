"""Moves between the log directories of one broker (KIP-113): begun, watched, cancelled, taken back.

A broker copies to a future replica beside the current one and exchanges them when it has caught up: what the
directories hold tells all that a resume needs.
"""

from __future__ import annotations

import time
from collections.abc import Iterable, Mapping, Sequence
from dataclasses import dataclass
from typing import Literal

from bdops.components.kafka.client import alter
from bdops.components.kafka.operations.reassign.execute import ALTER_TIMEOUT_S, INTERVAL_S, Reassigner
from bdops.components.kafka.operations.reassign.losses import dir_lost
from bdops.components.kafka.operations.reassign.progress import STALLED_S
from bdops.components.kafka.operations.reassign.throttle import DIRS_RATE, Setting, foreign_rate
from bdops.components.kafka.state import KafkaState
from bdops.core.plan import Step, Target
from bdops.core.rate import Rate
from bdops.core.step_arguments import as_json, step_arguments
from bdops.core.timeouts import request_timeout
from bdops.core.units import format_duration, format_list, format_size, parse_rate, plural
from bdops.errors import OperationFailed, StateUnknown
from bdops.plugin.driver import DONE, Action, ActionContext, Progress, pending

THROTTLE_DIRS, MOVE_DIRS, UNTHROTTLE_DIRS = "throttle-dirs", "move-dirs", "unthrottle-dirs"
ACTS = (THROTTLE_DIRS, MOVE_DIRS, UNTHROTTLE_DIRS)
READINGS = frozenset({"servers", "brokers", "log_dirs", "broker_configs"})

Phase = Literal["done", "moving", "waiting", "gone"]


@dataclass(frozen=True, slots=True, kw_only=True)
class DirMove:
    """A replica of a broker, from one of its directories to another."""

    partition: str
    broker: int
    source: str
    target: str
    size_bytes: int


@dataclass(frozen=True, slots=True, kw_only=True)
class Places:
    """What a plan keeps of such a move."""

    source: str
    target: str
    bytes: int


@dataclass(frozen=True, slots=True, kw_only=True)
class DirBatch:
    """What a step is told that moves replicas between the directories of a broker: where, by partition."""

    broker: int
    throttle: str
    slots: int
    dirs: Mapping[str, Places]


def dir_targets(cluster: str, moves: Iterable[DirMove], *, throttle: str, slots: int) -> tuple[Target, ...]:
    """One target a broker, all of which may go on at the same time: they copy within themselves."""
    by_broker: dict[int, list[DirMove]] = {}
    for move in moves:
        by_broker.setdefault(move.broker, []).append(move)
    limited = throttle not in ("auto", "none")
    return tuple(
        Target(
            name=f"{cluster}/kafka broker {broker} directories",
            acts=ACTS if limited else (MOVE_DIRS,),
            rank=number,
            role="directories",
            note=f"{plural(len(mine), 'replica')}, {format_size(sum(m.size_bytes for m in mine))}",
            args=as_json(
                DirBatch(
                    broker=broker,
                    throttle=throttle,
                    slots=slots,
                    dirs={m.partition: Places(source=m.source, target=m.target, bytes=m.size_bytes) for m in mine},
                )
            ),
        )
        for number, (broker, mine) in enumerate(sorted(by_broker.items()), 1)
    )


def dir_phases(state: KafkaState, batch: DirBatch) -> dict[str, Phase]:
    """How far each move has come. Raises StateUnknown when the broker's directories are not known."""
    mine = [d for d in state.log_dirs or () if d.broker == batch.broker]
    if not mine:
        why = state.unread.get("log_dirs") or next((w for k, w in state.unread.items() if "log_dirs" in k), "not read")
        raise StateUnknown(f"the log directories of broker {batch.broker} are not known: {why}", where=state.cluster)
    current = {p: d.path for d in mine for p in d.replicas}
    future = {p: d.path for d in mine for p in d.moving_in}
    found: dict[str, Phase] = {}
    for partition, move in batch.dirs.items():
        if partition not in current:
            found[partition] = "gone"
        elif partition in future:
            found[partition] = "moving"
        else:
            found[partition] = "done" if current[partition] == move.target else "waiting"
    return found


def dir_progress(state: KafkaState, batch: DirBatch) -> Progress:
    """Whether all moves are done. Raises OperationFailed for one whose disk has failed."""
    left = _left(state, batch, dir_phases(state, batch))
    return pending(f"{plural(len(left), 'replica')} to change directory: {format_list(left, 3)}") if left else DONE


def _left(state: KafkaState, batch: DirBatch, phases: Mapping[str, Phase]) -> list[str]:
    """An offline directory lists no replicas, so they look as if they were deleted."""
    undone = [batch.dirs[partition] for partition, phase in phases.items() if phase != "done"]
    paths = {path for move in undone for path in (move.source, move.target)}
    if lost := [d for d in state.log_dirs or () if d.error and d.broker == batch.broker and d.path in paths]:
        raise dir_lost(state, lost, ())
    return [partition for partition, phase in phases.items() if phase in ("moving", "waiting")]


def dirs_back(state: KafkaState, steps: Sequence[Step]) -> tuple[Target, ...]:
    """Targets that take back what steps have moved between directories."""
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


def dirs_act(reassigner: Reassigner, name: str) -> Action:
    """One of ACTS."""
    acts = {
        THROTTLE_DIRS: Action(lambda step, context: _throttle(reassigner, _batch(step), context)),
        MOVE_DIRS: Action(
            lambda step, context: _move(reassigner, _batch(step), context),
            lambda state, step, baseline: dir_progress(reassigner.read(READINGS), _batch(step)),
            abandon=lambda step: _cancel(reassigner, _batch(step)),
        ),
        UNTHROTTLE_DIRS: Action(lambda step, context: _unthrottle(_batch(step), context)),
    }
    return acts[name]


def _batch(step: Step) -> DirBatch:
    return step_arguments(step, DirBatch)


def _throttle(reassigner: Reassigner, batch: DirBatch, context: ActionContext) -> None:
    state = reassigner.read(READINGS)
    previous, rate = foreign_rate(state, batch.broker, DIRS_RATE), str(parse_rate(batch.throttle))
    reassigner.override(Setting(object=f"broker {batch.broker}", key=DIRS_RATE, previous=previous, value=rate), context)


def _unthrottle(batch: DirBatch, context: ActionContext) -> None:
    object = f"broker {batch.broker}"
    if context.override(object, DIRS_RATE):
        context.release_override(object, DIRS_RATE)


def _move(reassigner: Reassigner, batch: DirBatch, context: ActionContext) -> None:
    pace, least = Rate(STALLED_S), dict[str, int]()
    while True:
        state = reassigner.read(READINGS)
        reassigner.losses.look(state)
        phases = dir_phases(state, batch)
        if not (left := _left(state, batch, phases)):
            return
        moving = [p for p in left if phases[p] == "moving"]
        # That a copy grows is not enough: one that is slower than its producers never ends.
        behind = _behind_bytes(state, batch.broker, moving)
        closer = {p: size for p, size in behind.items() if p not in least or size < least[p]}
        least |= closer
        if pace.is_stalled(len(left), at_work=bool(closer)):
            raise OperationFailed(
                f"no move between directories has made progress for {format_duration(STALLED_S)}: "
                f"{format_list(left, 4)}",
                hint="bdops kafka log-dirs",
                code="MOVES_STALLED",
            )
        ready = [p for p, phase in phases.items() if phase == "waiting"][: max(0, batch.slots - len(moving))]
        if ready:
            _alter(reassigner, batch, {p: batch.dirs[p].target for p in ready})
        context.waiting(f"{len(phases) - len(left)} of {plural(len(phases), 'replica')} have changed directory")
        context.wait(INTERVAL_S)


def _behind_bytes(state: KafkaState, broker: int, partitions: Iterable[str]) -> dict[str, int]:
    mine = [d for d in state.log_dirs or () if d.broker == broker]
    return {p: sum(d.replicas.get(p, 0) - d.moving_in.get(p, 0) for d in mine) for p in partitions}


def _cancel(reassigner: Reassigner, batch: DirBatch) -> None:
    """Cancel what is in flight of it: to be where it is is what those replicas are asked for."""
    phases = dir_phases(reassigner.read(READINGS), batch)
    back = {p: batch.dirs[p].source for p, phase in phases.items() if phase == "moving"}
    if back:
        _alter(reassigner, batch, back)


def _alter(reassigner: Reassigner, batch: DirBatch, wanted: Mapping[str, str]) -> None:
    deadline = time.monotonic() + request_timeout(ALTER_TIMEOUT_S)
    reassigner.with_connection(deadline, lambda c: alter.alter_dirs(c, wanted, deadline), batch.broker)
