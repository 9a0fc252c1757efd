"""Reassignments: batches, progress, slots, throttles, the gate and undo."""

from __future__ import annotations

from collections import Counter
from contextlib import nullcontext
from dataclasses import replace
from datetime import UTC, datetime
from types import SimpleNamespace
from typing import Any

import pytest
from hypothesis import given
from hypothesis import strategies as st

from bdops.components.kafka.operations.reassign import dirs, throttle
from bdops.components.kafka.operations.reassign.delay import sample_partitions
from bdops.components.kafka.operations.reassign.dirs import (
    DirBatch,
    DirMove,
    dir_phases,
    dir_progress,
    dir_targets,
    undo_dir_moves,
)
from bdops.components.kafka.operations.reassign.gate import RULES, obstacles
from bdops.components.kafka.operations.reassign.losses import FailureMonitor
from bdops.components.kafka.operations.reassign.moves import Batch, PartitionMove, move_statuses, next_replicas
from bdops.components.kafka.operations.reassign.outdated import outdated_dirs, outdated_moves
from bdops.components.kafka.operations.reassign.targets import MoveLimits, batch_progress, move_targets, undo_moves
from bdops.components.kafka.state import Broker, KafkaState, LogDir, Partition, Reassignment, Server, Topic
from bdops.core.moves import batches, startable
from bdops.core.step_arguments import step_arguments
from bdops.errors import OperationFailed, StateUnknown
from tests.support.es import driver
from tests.support.kafka.steps import step_of

BROKERS = range(1, 7)
replica_sets = st.lists(st.sampled_from(BROKERS), min_size=1, max_size=4, unique=True).map(tuple)
moves = st.lists(st.tuples(replica_sets, replica_sets, st.integers(0, 10**12)), max_size=40).map(
    lambda drawn: [
        PartitionMove(partition=f"t-{n}", old=old, new=new, size_bytes=size) for n, (old, new, size) in enumerate(drawn)
    ]
)


def state(**changes: Any) -> KafkaState:
    """Four brokers, topic t with partition 0 on 1, 2, 3; nothing in flight, nothing set."""
    whole = KafkaState(
        cluster="prod",
        taken_at=datetime(2026, 12, 1, tzinfo=UTC),
        brokers=tuple(Broker(id=n) for n in (1, 2, 3, 4)),
        topics=(Topic(name="t", partitions=(Partition(id=0, leader=1, replicas=(1, 2, 3), isr=(1, 2, 3)),)),),
        topic_configs={"t": {"min.insync.replicas": "2"}},
        broker_configs={},
        reassignments=(),
        log_dirs=tuple(
            LogDir(broker=n, path="/d", total_bytes=1000, usable_bytes=500, replicas={"t-0": 100} if n < 4 else {})
            for n in (1, 2, 3, 4)
        ),
    )
    return replace(whole, **changes)


MOVE = PartitionMove(partition="t-0", old=(1, 2, 3), new=(4, 2, 3), size_bytes=100)


def at(replicas: tuple[int, ...], isr: tuple[int, ...] | None = None) -> tuple[Topic, ...]:
    kept = Partition(id=0, leader=replicas[0], replicas=replicas, isr=replicas if isr is None else isr)
    return (Topic(name="t", partitions=(kept,)),)


@given(moves, st.integers(1, 10**12), st.integers(1, 10))
def test_batches_hold_every_move_once_within_their_limits(result: list[PartitionMove], size: int, count: int) -> None:
    cut = batches(result, max_bytes=size, max_moves=count)
    assert sorted(m.partition for b in cut for m in b) == sorted(m.partition for m in result)
    for batch in cut:
        assert len(batch) <= count
        assert len(batch) == 1 or sum(m.copied_bytes for m in batch) <= size
    assert cut == batches(list(reversed(result)), max_bytes=size, max_moves=count), (
        "the order of the input is no matter"
    )


@pytest.mark.parametrize(
    ("replicas", "flying", "phase"),
    [
        ((1, 2, 3), None, "waiting"),
        ((4, 2, 3), None, "done"),
        ((2, 4, 3), None, "waiting"),
        ((4, 2, 3, 1), ((4,), (1,)), "moving"),
        ((1, 2, 5), None, "foreign"),
        ((5, 2, 3, 1), ((5,), (1,)), "foreign"),
        ((1, 2, 3, 4), ((4,), ()), "moving"),
        ((1, 2), None, "foreign"),
    ],
)
def test_move_progress_is_derived_from_the_replicas(
    replicas: tuple[int, ...], flying: tuple[tuple[int, ...], tuple[int, ...]] | None, phase: str
) -> None:
    inflight = (Reassignment(partition="t-0", adding=flying[0], removing=flying[1]),) if flying else ()
    (status,) = move_statuses(state(topics=at(replicas), reassignments=inflight), [MOVE])
    assert status.phase == phase


def test_a_deleted_partition_is_gone_and_holds_nothing_up() -> None:
    (status,) = move_statuses(state(topics=()), [MOVE])
    assert status.phase == "gone"
    assert batch_progress(
        state(topics=()), step_arguments(step_of(move_targets("prod", [MOVE], MoveLimits())[0]), Batch)
    ).done


@given(replica_sets, replica_sets)
def test_one_at_a_time_every_step_exchanges_one_replica_and_it_ends(old: tuple[int, ...], new: tuple[int, ...]) -> None:
    move = PartitionMove(partition="t-0", old=old, new=new, size_bytes=1)
    now = old
    for _ in range(10):
        (status,) = move_statuses(state(topics=at(now)), [move])
        if status.phase == "done":
            break
        assert status.phase == "waiting"
        then = next_replicas(status, one_at_a_time=True)
        assert len(set(then)) == len(then)
        assert len(set(then) - set(now)) <= 1
        assert len(set(now) - set(then)) <= 1
        now = then
    assert now == new


@given(moves, st.integers(1, 5))
def test_no_broker_takes_or_gives_more_than_its_slots(result: list[PartitionMove], slots: int) -> None:
    partitions = tuple(Partition(id=n, leader=m.old[0], replicas=m.old, isr=m.old) for n, m in enumerate(result))
    ready = startable(move_statuses(state(topics=(Topic(name="t", partitions=partitions),)), result), slots=slots)
    taking = Counter(b for s in ready for b in s.move.added)
    assert max(taking.values(), default=0) <= slots
    giving = Counter(s.leader for s in ready for _ in s.move.added)
    alone = Counter(s.leader for s in ready if s.move.added)
    assert all(count <= slots or alone[broker] == 1 for broker, count in giving.items())
    assert ready or all(m.old == m.new for m in result), "something always begins"


entries = st.sets(st.tuples(st.integers(0, 20), st.integers(1, 9)).map(lambda e: f"{e[0]}:{e[1]}"), max_size=8)


@given(st.none() | entries.map(lambda e: ",".join(sorted(e)) or None), entries, entries)
def test_a_list_of_throttled_replicas_is_put_back_whatever_others_added(
    previous: str | None, ours: set[str], theirs: set[str]
) -> None:
    value = throttle.with_entries(previous, ours)
    assert set((value or "").split(",")) - {""} == set((previous or "").split(",")) - {""} | ours
    assert throttle.without_entries(value, value, previous) == previous
    changed = throttle.with_entries(value, theirs)
    back = set((throttle.without_entries(changed, value, previous) or "").split(",")) - {""}
    assert back == (set((previous or "").split(",")) | (theirs - ours)) - {""} or changed == value


def test_everything_throttled_stays_so() -> None:
    assert throttle.with_entries("*", {"0:1"}) == "*"
    assert throttle.without_entries("*", "0:1", None) == "*"


def test_a_star_stays_and_a_default_rate_is_overridden() -> None:
    result = throttle.settings(state(), [MOVE], 10)
    assert {(s.object, s.key.split(".")[0], s.previous, s.value) for s in result} == {
        ("topic t", "leader", None, "0:1,0:2,0:3"),
        ("topic t", "follower", None, "0:4"),
        ("broker 1", "leader", None, "10"),
        ("broker 2", "leader", None, "10"),
        ("broker 3", "leader", None, "10"),
        ("broker 4", "follower", None, "10"),
    }
    theirs = state(
        topic_configs={"t": {throttle.LEADER_REPLICAS: "*"}}, broker_configs={"": {throttle.FOLLOWER_RATE: "7"}}
    )
    assert {(s.object, s.key) for s in throttle.settings(theirs, [MOVE], 10)} == {
        ("topic t", throttle.FOLLOWER_REPLICAS),
        *((f"broker {b}", throttle.LEADER_RATE) for b in (1, 2, 3)),
        ("broker 4", throttle.FOLLOWER_RATE),
    }
    reordered = replace(MOVE, new=(2, 1, 3))
    assert throttle.settings(state(), [reordered], 10) == ()


def test_the_rate_grows_by_steps_and_is_halved_on_overload() -> None:
    fine = throttle.Signals(response_s=0.01, usual_response_s=0.01)
    assert throttle.adapt(20_000_000, fine)[0] == 30_000_000
    assert throttle.adapt(throttle.MAX_BYTES_PER_S, fine)[0] == throttle.MAX_BYTES_PER_S
    for signals, evidence in (
        (throttle.Signals(shrunk=("t-1",)), "t-1"),
        (throttle.Signals(response_s=0.4, usual_response_s=0.1), "brokers respond in 400 ms"),
        (throttle.Signals(delay_s=0.7, usual_delay_s=0.2), "replication delays"),
        (throttle.Signals(delay_s=0.7), "replication delays"),
    ):
        rate, why = throttle.adapt(20_000_000, signals)
        assert rate == 10_000_000
        assert evidence in why
        assert throttle.adapt(throttle.MIN_BYTES_PER_S, signals)[0] == throttle.MIN_BYTES_PER_S
    assert throttle.adapt(20_000_000, throttle.Signals(response_s=0.04, usual_response_s=0.001))[0] == 30_000_000
    assert throttle.adapt(20_000_000, throttle.Signals(delay_s=0.5, usual_delay_s=0.2))[0] == 30_000_000


def test_replication_delay_is_sampled_evenly_on_replicated_partitions() -> None:
    many = tuple(Partition(id=n, leader=1 + n % 3, replicas=(1, 2, 3), isr=(1, 2, 3)) for n in range(900))
    alone = Partition(id=900, leader=1, replicas=(1, 2, 3), isr=(1,))
    result = sample_partitions(state(topics=(Topic(name="t", partitions=(*many, alone)),)), [1, 2, 1, 4])
    assert set(result) == {1, 2}
    assert all(len(set(names)) == 100 for names in result.values())
    assert "t-900" not in result[1]
    assert {int(n[2:]) // 300 for n in result[2]} == {0, 1, 2}


FULL = tuple(LogDir(broker=n, path="/d", total_bytes=1000, usable_bytes=200, replicas={}) for n in (1, 2, 3, 4))
BEGUN = tuple(LogDir(broker=n, path="/d", total_bytes=1000, usable_bytes=200, replicas={"t-0": 90}) for n in (1, 4))


@pytest.mark.parametrize(
    ("changes", "rule", "verdict", "object"),
    [
        ({}, None, None, None),
        ({"log_dirs": None}, "KAFKA_MOVE_UNREAD", "unknown", "log_dirs"),
        ({"brokers": tuple(Broker(id=n) for n in (1, 2, 3))}, "KAFKA_MOVE_BROKER", "wait", "broker 4"),
        ({"brokers": (*(Broker(id=n) for n in (2, 3, 4)), Broker(id=1, fenced=True))}, None, None, None),
        ({"topics": at((1, 2, 5))}, "KAFKA_MOVE_FOREIGN", "refuse", "t-0"),
        ({"topics": at((1, 2, 3), (1,))}, "KAFKA_MOVE_ISR", "wait", "t-0"),
        (
            {
                "topics": at((4, 2, 3, 1), (1, 2, 3)),
                "reassignments": (Reassignment(partition="t-0", adding=(4,), removing=(1,)),),
            },
            None,
            None,
            None,
        ),
        (
            {"topics": (*at((1, 2, 3)), Topic(name="u", partitions=(Partition(id=0, replicas=(1, 2), isr=(1,)),)))},
            "KAFKA_MOVE_ISR",
            "wait",
            "u-0",
        ),
        ({"log_dirs": FULL}, "KAFKA_MOVE_DISK", "refuse", "broker 4"),
        ({"log_dirs": BEGUN}, None, None, None),
        ({"topics": at((4, 2, 3)), "log_dirs": FULL}, None, None, None),
    ],
)
def test_the_gate_names_each_obstacle(
    changes: dict[str, Any], rule: str | None, verdict: str | None, object: str | None
) -> None:
    blockers = obstacles(state(**changes), [MOVE], watermark=0.85)
    assert [(r.rule, r.verdict.value, r.objects[0]) for r in blockers] == ([(rule, verdict, object)] if rule else [])


def test_every_rule_of_the_gate_is_documented() -> None:
    from pathlib import Path

    page = (Path(__file__).parents[5] / "docs/moves.md").read_text()
    assert [rule for rule in RULES if f"| `{rule}` |" not in page] == []


def test_targets_come_in_batches_and_the_rollback_undoes_them() -> None:
    reordered = PartitionMove(partition="t-1", old=(1, 2), new=(2, 1), size_bytes=5)
    targets = move_targets("prod", [MOVE, reordered], MoveLimits(batch_moves=1))
    assert [t.acts for t in targets] == [("gate", "throttle", "move", "unthrottle"), ("gate", "move"), ("elect",)]
    assert targets[-1].args["partitions"] == ["t-0", "t-1"]
    steps = [step_of(t) for t in targets]
    topics = (
        Topic(
            name="t",
            partitions=(Partition(id=0, replicas=(4, 2, 3), isr=(4,)), Partition(id=1, replicas=(1, 2), isr=(1,))),
        ),
    )
    back = undo_moves(state(topics=topics), steps)
    assert [t.args["moves"] for t in back if "moves" in t.args] == [
        {"t-0": {"old": [4, 2, 3], "new": [1, 2, 3], "bytes": 100}}
    ]
    assert undo_moves(state(topics=at((1, 2, 3))), steps) == ()


def directories(current: dict[str, str], future: dict[str, str]) -> tuple[LogDir, ...]:
    return tuple(
        LogDir(
            broker=1,
            path=path,
            replicas={p: 1 for p, at in current.items() if at == path},
            moving_in={p: 1 for p, at in future.items() if at == path},
        )
        for path in ("/a", "/b")
    )


@pytest.mark.parametrize(
    ("current", "future", "phase"),
    [
        ({"t-0": "/a"}, {}, "waiting"),
        ({"t-0": "/a"}, {"t-0": "/b"}, "moving"),
        ({"t-0": "/b"}, {}, "done"),
        ({"t-0": "/b"}, {"t-0": "/a"}, "moving"),
        ({}, {}, "gone"),
    ],
)
def test_directory_move_progress_is_derived_from_their_replicas(
    current: dict[str, str], future: dict[str, str], phase: str
) -> None:
    move = DirMove(partition="t-0", broker=1, source="/a", target="/b", size_bytes=1)
    (target,) = dir_targets("prod", [move], throttle="1MB/s", slots=1)
    cluster_state = state(log_dirs=directories(current, future))
    batch = step_arguments(step_of(target), DirBatch)
    assert dir_phases(cluster_state, batch) == {"t-0": phase}
    assert dir_progress(cluster_state, batch).done == (phase in ("done", "gone"))
    back = undo_dir_moves(cluster_state, [step_of(target)])
    assert [t.args["dirs"] for t in back] == (
        [{"t-0": {"source": "/b", "target": "/a", "bytes": 1}}] if phase == "done" else []
    )


def test_directories_that_are_not_known_are_not_mistaken_for_done() -> None:
    with pytest.raises(StateUnknown):
        dir_phases(state(log_dirs=None), DirBatch(broker=1, throttle="none", slots=1, dirs={}))


def sized(size_bytes: int) -> tuple[LogDir, ...]:
    return (LogDir(broker=1, path="/d", replicas={"t-0": size_bytes}), LogDir(broker=1, path="/e", replicas={}))


@pytest.mark.parametrize(
    ("changes", "expected"),
    [
        ({}, None),
        ({"log_dirs": sized(10**6)}, None),
        ({"log_dirs": sized(2 << 30)}, "the moves copy 2.0 GiB now, but the plan expected 100 B"),
        ({"topics": ()}, "t-0 was deleted"),
        ({"topics": at((2, 1, 3))}, "t-0 has the replicas [2, 1, 3] instead of [1, 2, 3]"),
        ({"topics": at((4, 2, 3))}, "t-0 has the replicas [4, 2, 3] instead of [1, 2, 3]"),
        (
            {"topics": (*at((1, 2, 3)), replace(at((1,))[0], name="new"))},
            "broker 1 is to be drained, but has 1 new replica: new-0",
        ),
        ({"reassignments": None}, "the replica assignments cannot be read"),
    ],
)
def test_saved_moves_are_compared_with_the_cluster(changes: dict[str, Any], expected: str | None) -> None:
    assert list(outdated_moves(state(**changes), [MOVE], {1})) == ([expected] if expected else [])


def test_saved_moves_between_directories_are_compared_with_the_cluster() -> None:
    def outdated(source: str, target: str) -> list[str]:
        move = DirMove(partition="t-0", broker=1, source=source, target=target, size_bytes=100)
        (item,) = dir_targets("prod", [move], throttle="none", slots=1)
        return list(outdated_dirs(state(log_dirs=sized(100)), step_arguments(item, DirBatch)))

    assert outdated("/d", "/e") == []
    assert outdated("/e", "/d") == ["t-0 is no longer in /e of broker 1"]
    assert outdated("/d", "/gone") == ["/gone of broker 1 cannot be read"]


@pytest.mark.parametrize(
    ("old", "new", "why"),
    [
        ((1, 2), (3, 2), "the replicas have changed"),
        ((1,), (3, 2, 1), "min.insync.replicas"),
        ((1, 2), (3, 2, 1), None),
    ],
)
def test_an_undo_drops_no_replica_that_is_needed(old: tuple[int, ...], new: tuple[int, ...], why: str | None) -> None:
    steps = [step_of(t) for t in move_targets("prod", [replace(MOVE, old=old, new=new)], MoveLimits())]
    back = undo_moves(state(topics=at((3, 2, 1)), servers=(Server(name="node1", release="3.6"),)), steps)
    assert any(target.acts for target in back) == (why is None)
    assert (why or "") in str(back[-1].note)


def test_a_resumed_move_drops_no_replica_that_somebody_has_added() -> None:
    (reason,) = obstacles(state(topics=at((1, 2, 3))), [replace(MOVE, old=(1, 2), new=(3, 2))], watermark=0.85)
    assert "would drop it" in reason.harm


TO_B = DirBatch(broker=1, throttle="none", slots=1, dirs={"t-0": dirs.StoredDirMove(source="/a", target="/b", bytes=1)})


def test_a_replica_on_a_failed_disk_is_not_mistaken_for_deleted() -> None:
    failed, other = LogDir(broker=1, path="/a", error="KAFKA_STORAGE_ERROR"), LogDir(broker=1, path="/b")
    with pytest.raises(OperationFailed, match="went offline: /a"):
        dir_progress(state(log_dirs=(failed, other)), TO_B)
    assert dir_progress(state(log_dirs=(failed, replace(other, replicas={"t-0": 1}))), TO_B).done
    assert dir_progress(state(log_dirs=(replace(failed, broker=2), other)), TO_B).done


@pytest.mark.parametrize(("written", "stalls"), [(0, False), (9, False), (11, True)])
def test_a_long_copy_has_not_stalled_while_it_catches_up(
    monkeypatch: pytest.MonkeyPatch, written: int, stalls: bool
) -> None:
    def after(n: int) -> tuple[LogDir, ...]:
        source = LogDir(broker=1, path="/a", replicas={"t-0": 100 + n * written})
        return source, LogDir(broker=1, path="/b", moving_in={"t-0": n * 10})

    monkeypatch.setattr(dirs, "STALLED_S", 0.0)
    readings = iter([*map(after, range(4)), directories({"t-0": "/b"}, {})])
    cluster: Any = SimpleNamespace(read=lambda _: state(log_dirs=next(readings)), losses=FailureMonitor())
    with pytest.raises(OperationFailed, match="t-0") if stalls else nullcontext():
        dirs._move(cluster, TO_B, driver.context([]))
