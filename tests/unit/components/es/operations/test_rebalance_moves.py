"""Shard moves: progress, the gate, undo and requests."""

from __future__ import annotations

from collections.abc import Mapping, Sequence
from dataclasses import replace
from typing import Any

import pytest

from bdops.components.es.collect.recoveries import Arrival, Meter
from bdops.components.es.facts.stale_settings import THRESHOLD
from bdops.components.es.operations.rebalance import execute
from bdops.components.es.operations.rebalance.execute import Mover
from bdops.components.es.operations.rebalance.moves import (
    BATCH_MOVES,
    MOVE,
    RULES,
    SET_THRESHOLD,
    Batch,
    ShardMove,
    Threshold,
    move_obstacles,
    move_progress,
    outdated,
    targets,
    undo_targets,
)
from bdops.components.es.state import ClusterSettings, EsState, RunningSnapshot, Shard, ShardSize, Unassigned
from bdops.core.plan import Step, Target
from bdops.core.step_arguments import as_json, step_arguments
from bdops.errors import OperationFailed, StateUnknown
from bdops.jobs import progress_timeout
from tests.support.es.driver import context
from tests.support.es.states import WATERMARKS, cluster, copies

MOVED = ShardMove(index="logs", shard=0, source="node1", target="node3", size_bytes=100)
WAITING = copies("logs", 0, ["node1", "node2"])
MOVING = copies("logs", 0, ["node1", "node2"], state="RELOCATING", relocating_to="node3")
DONE = copies("logs", 0, ["node3", "node2"])
THEIRS = copies("other", 0, ["node1"], state="RELOCATING", relocating_to="node2")


def snapshot_of(name: str, node: str) -> RunningSnapshot:
    return RunningSnapshot(repository="r", name="s", writing={node: (name,)})


def step_of(target: Target) -> Step:
    return Step(id=target.name, component="es", name=target.name, acts=target.acts, args=target.args)


@pytest.mark.parametrize(
    ("shards", "phase"),
    [
        (WAITING, "waiting"),
        (MOVING, "moving"),
        (DONE, "done"),
        (copies("logs", 0, ["node1", "node2"], state="RELOCATING", relocating_to="node4"), "elsewhere"),
        (copies("logs", 0, ["node1", "node3"]), "elsewhere"),
        ([], "elsewhere"),
    ],
    ids=["waiting", "moving", "done", "moved by others", "another copy came", "deleted"],
)
def test_move_progress_is_derived_from_shard_locations(shards: Sequence[Shard], phase: str) -> None:
    (stand,) = move_progress(cluster(shards=shards), [MOVED])
    assert stand.phase == phase


GATES: dict[str, tuple[EsState, set[str]]] = {
    "nothing speaks against it": (cluster(shards=WAITING), set()),
    "it is on its way already": (cluster(shards=MOVING), set()),
    "it is done, whatever else is wrong": (cluster(shards=[*DONE, *THEIRS]), set()),
    "shards are not known": (replace(cluster(), shards=None), {"ES_MOVE_READING"}),
    "a primary is lost": (cluster(shards=[*WAITING, *copies("lost", 0, [None])]), {"ES_MOVE_RED"}),
    "its other copy is lost": (cluster(shards=copies("logs", 0, ["node1", None])), {"ES_MOVE_LAST_COPY"}),
    "it never had another copy": (cluster(shards=copies("logs", 0, ["node1"])), set()),
    "others move shards": (cluster(shards=[*WAITING, *THEIRS]), {"ES_MOVE_FOREIGN"}),
    "a snapshot is written of it": (
        cluster(shards=WAITING, running_snapshots=(snapshot_of("logs[0]", "node1"),)),
        {"ES_MOVE_SNAPSHOT"},
    ),
    "a snapshot is written of the other copy": (
        cluster(shards=WAITING, running_snapshots=(snapshot_of("logs[0]", "node2"),)),
        set(),
    ),
}


@pytest.mark.parametrize("case", GATES)
def test_the_gate_of_a_batch(case: str) -> None:
    state, rules = GATES[case]
    assert {reason.rule for reason in move_obstacles(state, [MOVED], [MOVED])} == rules


def test_only_a_growing_node_needs_room_for_all_incoming_shards() -> None:
    # 1,000 bytes, 900 of them free, 150 to be kept free.
    large = replace(MOVED, size_bytes=751)
    reasons = move_obstacles(cluster(shards=WAITING), [large], [large])
    assert [(reason.rule, reason.objects) for reason in reasons] == [("ES_MOVE_WATERMARK", ("node3",))]
    back = ShardMove(index="large", shard=0, source="node3", target="node1", size_bytes=751)
    shards = [*WAITING, *copies("large", 0, ["node3"])]
    assert move_obstacles(cluster(shards=shards), [large, back], [large, back]) == ()


def test_every_rule_of_the_gate_is_shown_by_a_case() -> None:
    assert {rule for _, rules in GATES.values() for rule in rules} | {"ES_MOVE_WATERMARK", "ES_MOVE_UNDONE"} == set(
        RULES
    )


def test_large_moves_run_first_and_moves_undone_during_a_pause_are_repeated() -> None:
    many = [replace(MOVED, shard=n, size_bytes=n) for n in range(BATCH_MOVES + 1)]
    first, second, again = targets("prod", many, slots=2)
    sizes = [[move.size_bytes for move in step_arguments(t, Batch).moves] for t in (first, second)]
    assert min(sizes[0]) >= max(sizes[1])
    assert set(step_arguments(again, Batch).moves) == set(many)
    assert len(targets("prod", many[:1], slots=2)) == 1


def test_undo_reverses_completed_moves_and_restores_the_threshold() -> None:
    other = replace(MOVED, index="other")
    raised = Threshold(value="2", previous=None)
    steps = [step_of(target) for target in targets("prod", [MOVED, other], slots=3, threshold=raised)]
    shards = [*DONE, *copies("other", 0, ["node1", "node2"])]
    moves, threshold = undo_targets(cluster(shards=shards), steps)
    assert step_arguments(moves, Batch) == Batch(moves=(MOVED.back,), slots=3)
    assert step_arguments(threshold, Threshold) == Threshold(value=None, previous="2")


class Cluster:
    """Gives one reading after the other, the last one for ever, and notes what is asked for."""

    def __init__(self, *readings: EsState, refuses: Mapping[ShardMove, str] | None = None) -> None:
        self.readings, self.refuses = list(readings), refuses or {}
        self.begun: list[ShardMove] = []
        self.cancelled: list[ShardMove] = []
        self.changes: list[tuple[str, str | None]] = []
        self.said: list[str] = []

    def read(self) -> EsState:
        return self.readings.pop(0) if len(self.readings) > 1 else self.readings[0]

    def begin(self, moves: Sequence[ShardMove]) -> Mapping[ShardMove, str]:
        self.begun += [move for move in moves if move not in self.refuses]
        return {move: self.refuses[move] for move in moves if move in self.refuses}

    def carry_out(self, action: str, arguments: Any) -> None:
        change = lambda level, name, value, timeout_s: self.changes.append((name, value))  # noqa: E731
        step = Step(id="1", component="es", name="x", acts=(action,), args=as_json(arguments))
        mover = Mover(self.read, self.begin, self.cancelled.extend, change, lambda indices: {})
        mover.action(action).perform(step, context(self.said))


def test_the_balancer_is_off_before_the_first_shard_moves() -> None:
    fake = Cluster(cluster(), *[cluster(shards=shards) for shards in (WAITING, MOVING, DONE)])
    fake.carry_out(MOVE, Batch(moves=(MOVED,), slots=1))
    assert fake.changes == [("cluster.routing.rebalance.enable", "none")]
    assert fake.begun == [MOVED]


def test_no_more_shards_begin_than_there_are_slots() -> None:
    both = (MOVED, replace(MOVED, index="more", source="node2"))
    waiting = [*WAITING, *copies("more", 0, ["node2"])]
    ended = [*DONE, *copies("more", 0, ["node3"])]
    fake = Cluster(cluster(), cluster(shards=waiting), cluster(shards=ended))
    fake.carry_out(MOVE, Batch(moves=both, slots=1))
    assert fake.begun == [MOVED]


def test_a_shard_does_not_move_until_its_snapshot_ends() -> None:
    held = cluster(shards=WAITING, running_snapshots=(snapshot_of("logs[0]", "node1"),))
    fake = Cluster(cluster(), held, held, cluster(shards=DONE))
    fake.carry_out(MOVE, Batch(moves=(MOVED,), slots=1))
    assert not fake.begun


def test_a_persistent_refusal_fails_the_step_with_the_rule(monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.setattr(execute, "STALLED_S", 0.0)
    fake = Cluster(cluster(shards=WAITING), refuses={MOVED: "filter: no"})
    with pytest.raises(OperationFailed, match=r"logs\[0\] to node3: filter: no"):
        fake.carry_out(MOVE, Batch(moves=(MOVED,), slots=1))


def test_a_missing_node_does_not_block_moves_between_other_nodes(monkeypatch: pytest.MonkeyPatch) -> None:
    """Elasticsearch answers 400 to the whole request: `failed to resolve [node9], no matching nodes`."""
    monkeypatch.setattr(execute, "STALLED_S", 0.0)
    lost = replace(MOVED, index="more", source="node2", target="node9")
    more = copies("more", 0, ["node2"])
    fake = Cluster(cluster(), cluster(shards=[*WAITING, *more]), cluster(shards=[*DONE, *more]))
    with pytest.raises(OperationFailed, match="node9 is not in the cluster"):
        fake.carry_out(MOVE, Batch(moves=(lost, MOVED), slots=2))
    assert fake.begun == [MOVED]


@pytest.mark.parametrize(("now", "changed"), [(None, True), ("2", True), ("7", False)])
def test_a_threshold_that_somebody_else_has_set_meanwhile_stays(now: str | None, changed: bool) -> None:
    set_now = {THRESHOLD: now} if now else {}
    fake = Cluster(cluster(settings=ClusterSettings(defaults=WATERMARKS, persistent=set_now)))
    fake.carry_out(SET_THRESHOLD, Threshold(value="2", previous=None))
    assert fake.changes == ([(THRESHOLD, "2")] if changed else [])
    assert bool(fake.said) is not changed


def test_a_plan_that_elasticsearch_would_undo_is_refused_unless_the_threshold_is_high_enough() -> None:
    first, *later = targets("prod", [replace(MOVED, shard=n) for n in range(BATCH_MOVES + 1)], slots=1, stays_from=2.5)
    assert [step_arguments(t, Batch).stays_from for t in (first, *later)] == [2.5, None, None]
    (reason,) = move_obstacles(cluster(shards=WAITING), [MOVED], [MOVED], stays_from=2.5)
    assert (reason.rule, reason.acceptable) == ("ES_MOVE_UNDONE", True)
    raised = ClusterSettings(defaults=WATERMARKS, persistent={THRESHOLD: "2.5"})
    assert move_obstacles(cluster(shards=WAITING, settings=raised), [MOVED], [MOVED], stays_from=2.5) == ()


def test_a_copy_lost_with_its_node_is_not_treated_as_deleted(monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.setattr(execute, "STALLED_S", 0.0)
    fake = Cluster(cluster(["node2", "node3"], copies("logs", 0, ["node2", None])))
    with pytest.raises(OperationFailed, match="node1 is not in the cluster"):
        fake.carry_out(MOVE, Batch(moves=(MOVED,), slots=1))
    assert not fake.begun


def test_a_shard_does_not_move_while_a_copy_of_it_is_being_built(monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.setattr(execute, "STALLED_S", 0.0)
    building = cluster(shards=[WAITING[0], replace(WAITING[1], state="INITIALIZING")])
    fake = Cluster(cluster(), building, building, building, cluster(shards=DONE))
    fake.carry_out(MOVE, Batch(moves=(MOVED,), slots=1))
    assert not fake.begun


def test_transferred_bytes_count_when_the_next_response_is_missing() -> None:
    answers: list[dict[Arrival, int]] = [{}, {("logs", 0, "node3"): 40}]
    meter = Meter(lambda indices: answers.pop())
    left: list[tuple[Arrival, int]] = [(("logs", 0, "node3"), 100), (("logs", 1, None), 7)]
    assert [meter.left_bytes(left), meter.left_bytes(left)] == [67, 67]


def test_saved_moves_are_validated_against_the_cluster() -> None:
    steps = [step_of(t) for t in targets("prod", [MOVED], slots=1, threshold=Threshold(value="2", previous=None))]

    def words(shards: Sequence[Shard], **changes: Any) -> list[str]:
        now = replace(cluster(), **{"shards": tuple(shards), "settings": ClusterSettings(), **changes})
        return [text for texts in outdated(now, steps).values() for text in texts]

    assert words(WAITING) == []
    for shards in (MOVING, DONE, []):
        assert words(shards) == ["logs[0] can no longer move from node1 to node3: its copies have changed"]
    large = ShardSize(index="logs", shard=0, node="node1", docs=1, store_bytes=2 << 30)
    assert words(WAITING, sizes=(large,)) == ["the moves copy 2.0 GiB now, but the plan expected 100 B"]
    assert words(WAITING, settings=ClusterSettings(persistent={THRESHOLD: "3"})) == [f"{THRESHOLD} is 3 now"]


def test_a_primary_that_failed_is_not_taken_for_deleted() -> None:
    failed = replace(copies("logs", 0, [None])[0], unassigned=Unassigned(reason="ALLOCATION_FAILED"))
    with pytest.raises(OperationFailed, match="is unassigned now"):
        Cluster(cluster(shards=[failed])).carry_out(MOVE, Batch(moves=(MOVED,), slots=1))
    Cluster(cluster(shards=[replace(failed, index="other")])).carry_out(MOVE, Batch(moves=(MOVED,), slots=1))


def test_moves_time_out_when_no_master_responds(monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.setattr(progress_timeout, "PROGRESS_TIMEOUT_S", 0.0)
    blind = replace(cluster(), shards=None, unread={"shards": "no master"})
    fake = Cluster(cluster(), *[blind] * 5, cluster(shards=DONE))
    with pytest.raises(StateUnknown, match="no master"):
        fake.carry_out(MOVE, Batch(moves=(MOVED,), slots=1))
