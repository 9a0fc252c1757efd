"""Build a layout from a live or saved state.

A saved state's partitions are read from the JSON as columns, because building a million objects would take longer than
planning. The rest of the file is validated as usual.
"""

from __future__ import annotations

from collections.abc import Iterable, Iterator, Mapping, Sequence
from dataclasses import dataclass, fields, replace
from itertools import repeat
from pathlib import Path
from typing import Any

import numpy as np
from numpy.typing import NDArray

from bdops.components.kafka.facts.cluster import min_isr
from bdops.components.kafka.facts.replicas import CONSTRAINTS
from bdops.components.kafka.facts.volumes import PendingReplica, Volume, incomplete_replicas, volumes
from bdops.components.kafka.operations.planner.assembly import (
    MAX_TOTAL_BYTES,
    MAX_WIDTH,
    NONE,
    BrokerRow,
    LogDirRow,
    Source,
    TopicColumns,
    invalid,
    late_column,
)
from bdops.components.kafka.state import KafkaState, LogDir, Partition, Reassignment, Topic, partition_name
from bdops.components.kafka.views.lists import missing_field_hint
from bdops.core.units import format_list, plural
from bdops.errors import StateUnknown

PLANNER_FIELDS = frozenset({"servers", "brokers", "topics", "topic_configs", "reassignments", "log_dirs"})
"""The state fields that the planner needs."""

_TOPIC = {field.name for field in fields(Topic)}
_PARTITION = {field.name for field in fields(Partition)}
_NEEDED = {"id", "replicas", "isr"}


@dataclass(frozen=True, slots=True, kw_only=True)
class _Rows:
    """One topic's partitions as lists, in the state's order."""

    name: str
    numbers: Sequence[int]
    leaders: Sequence[int | None]
    replicas: Sequence[Sequence[int]]
    in_sync: Sequence[Sequence[int]]
    offline: Sequence[Sequence[int]]
    where: str
    """The topic's location in the file."""


def source_from_state(state: KafkaState) -> Source:
    """Convert a state to the input of `assembly.assemble`.

    A partition's size is that of its leader's log, or else of its largest replica. Unregistered brokers with replicas
    count as dead. Raises StateUnknown without brokers or topics.
    """
    topics = None if state.topics is None else [_topic_rows(t) for t in state.topics if t.partitions]
    held = [d.replicas for d in state.log_dirs or ()]
    return _source(state, topics, held, f"{state.cluster}/kafka")


def source_from_file(content: dict[str, Any], path: Path) -> tuple[Source, KafkaState]:
    """Convert a parsed state file, and also return the state without its partitions.

    Raises ConfigError or StateUnknown.
    """
    from bdops.collect.state_file import parse_state

    where = str(path)
    topics = content.get("topics")
    dirs = content.get("log_dirs")
    rest = dict(content)
    if topics is not None:
        rest["topics"] = []
    held: list[Mapping[str, int]] = []
    if isinstance(dirs, list):
        rest["log_dirs"] = [{**d, "replicas": {}} if isinstance(d, dict) else d for d in dirs]
    state: KafkaState = parse_state(rest, path, {"kafka": KafkaState})
    for n, log_dir in enumerate(dirs or ()):
        held.append(_sizes(log_dir.get("replicas", {}), f"log_dirs[{n}].replicas", where))
    rows = None
    if topics is not None:
        if not isinstance(topics, list):
            raise invalid("at topics: expected a list", where)
        rows = [r for n, t in enumerate(topics) if (r := _topic_rows_from_json(t, f"topics[{n}]", where)) is not None]
    return _source(state, rows, held, where), state


def _topic_rows(topic: Topic) -> _Rows:
    return _Rows(
        name=topic.name,
        numbers=[p.id for p in topic.partitions],
        leaders=[p.leader for p in topic.partitions],
        replicas=[p.replicas for p in topic.partitions],
        in_sync=[p.isr for p in topic.partitions],
        offline=[p.offline for p in topic.partitions],
        where=f"topic {topic.name}",
    )


def _topic_rows_from_json(topic: Any, path: str, where: str) -> _Rows | None:
    if not isinstance(topic, dict) or not isinstance(topic.get("name"), str) or not topic.keys() <= _TOPIC:
        raise invalid(f"at {path}: expected an object with only name, partitions and internal", where)
    partitions = topic.get("partitions")
    if not isinstance(partitions, list):
        raise invalid(f"at {path}.partitions: expected a list", where)
    for n, partition in enumerate(partitions):
        if not isinstance(partition, dict) or not _NEEDED <= partition.keys() <= _PARTITION:
            raise invalid(
                f"at {path}.partitions[{n}]: expected an object with only {', '.join(sorted(_PARTITION))}", where
            )
        if not isinstance(partition["replicas"], list) or not partition["replicas"]:
            raise invalid(f"at {path}.partitions[{n}].replicas: expected a list of brokers", where)
        for key in ("isr", "offline"):
            if not isinstance(partition.get(key, []), list):
                raise invalid(f"at {path}.partitions[{n}].{key}: expected a list of brokers", where)
    if not partitions:
        return None
    return _Rows(
        name=topic["name"],
        numbers=[p["id"] for p in partitions],
        leaders=[p.get("leader") for p in partitions],
        replicas=[p["replicas"] for p in partitions],
        in_sync=[p["isr"] for p in partitions],
        offline=[p.get("offline", ()) for p in partitions],
        where=path,
    )


def _sizes(replicas: Any, path: str, where: str) -> Mapping[str, int]:
    if not isinstance(replicas, dict):
        raise invalid(f"at {path}: expected partitions with their sizes", where)
    for name, size in replicas.items():
        if type(size) is not int or not 0 <= size < MAX_TOTAL_BYTES:
            raise invalid(f"at {path}.{name}: expected a size in bytes, found {str(size)[:40]}", where)
    return replicas


def _source(state: KafkaState, topics: Sequence[_Rows] | None, held: Sequence[Mapping[str, int]], where: str) -> Source:
    for name, value in (("brokers", state.brokers), ("topics", topics)):
        if value is None:
            raise StateUnknown(
                f"{name} of {state.cluster}/kafka: {state.unread.get(name, 'absent from the state')}",
                where=where,
                hint=missing_field_hint(state, name),
            )
    assert topics is not None
    dirs = list(state.log_dirs or ())
    columns = [replace(_columns(t, where), min_in_sync=min_isr(state, t.name) or 0) for t in topics]
    busy = {r.partition for r in state.reassignments or ()}
    missing: list[str] = []
    if state.log_dirs is not None:
        columns = _with_sizes(columns, dirs, held, missing)
    if busy:
        columns = [_with_busy(t, busy) for t in columns]
    disks = volumes(dirs, held, _pending_replicas(topics, columns, state.reassignments or ()))
    disk_of = {place: number for number, disk in enumerate(disks) for place in disk.dirs}
    return Source(
        where=where,
        brokers=_brokers(state, columns, disks),
        topics=columns,
        log_dirs=[
            LogDirRow(
                broker=d.broker,
                path=d.path,
                total_bytes=disks[disk_of[n]].total_bytes if n in disk_of else 0,
                usable_bytes=max(0, disks[disk_of[n]].usable_bytes) if n in disk_of else 0,
                offline=d.error is not None,
                volume=disk_of.get(n),
                cordoned=d.cordoned,
            )
            for n, d in enumerate(dirs)
        ],
        cluster=state.cluster,
        warnings=_warnings(state, missing, disks),
    )


def _pending_replicas(
    topics: Sequence[_Rows], columns: Sequence[TopicColumns], running: Iterable[Reassignment]
) -> Iterator[PendingReplica]:
    """Yield the replicas that are out of sync or being added, with their final sizes."""
    adding = {r.partition: r.adding for r in running}
    for rows, topic in zip(topics, columns, strict=True):
        for n, (replicas, in_sync) in enumerate(zip(rows.replicas, rows.in_sync, strict=True)):
            if len(in_sync) < len(replicas) or adding:
                name = partition_name(rows.name, rows.numbers[n])
                for broker in incomplete_replicas(replicas, in_sync, adding.get(name, ())):
                    yield PendingReplica(partition=name, broker=broker, size_bytes=int(topic.size_bytes[n]))


def _columns(rows: _Rows, where: str) -> TopicColumns:
    """Build a topic's columns, with every size set to 1."""
    count = len(rows.numbers)
    width = max(map(len, rows.replicas))
    if width > MAX_WIDTH:
        raise invalid(f"at {rows.where}: a partition has {width} replicas", where)
    replicas: Sequence[Sequence[int]] = rows.replicas
    if min(map(len, replicas)) < width:
        replicas = [[*r, *[NONE] * (width - len(r))] for r in replicas]
    leaders = [NONE if leader is None else leader for leader in rows.leaders]
    return TopicColumns(
        name=rows.name,
        numbers=_integers(rows.numbers, rows, "id", where),
        replicas=_integers(replicas, rows, "replicas", where).reshape(count, width),
        leaders=_integers(leaders, rows, "leader", where),
        size_bytes=np.ones(count, dtype=np.int64),
        late=late_column(rows.replicas, rows.in_sync, rows.offline),
    )


def _integers(values: Sequence[Any], rows: _Rows, key: str, where: str) -> NDArray[np.int64]:
    try:
        array = np.array(values)
    except (ValueError, OverflowError, TypeError):
        array = np.array(None)
    if array.dtype.kind != "i":
        raise invalid(f"at {rows.where} ({rows.name}): every {key} must be an integer", where)
    return array.astype(np.int64)


def _with_sizes(
    topics: Sequence[TopicColumns], dirs: Sequence[LogDir], held: Sequence[Mapping[str, int]], missing: list[str]
) -> list[TopicColumns]:
    """Add the replicas' sizes and directories. Partitions without any known replica are appended to `missing`."""
    names = [partition_name(t.name, n) for t in topics for n in t.numbers.tolist()]
    row_of = {name: row for row, name in enumerate(names)}
    width = max((t.replicas.shape[1] for t in topics), default=1)
    first = np.cumsum([0, *(len(t.numbers) for t in topics)])
    replicas = np.full((len(names), width), NONE, dtype=np.int64)
    for topic, start in zip(topics, first, strict=False):
        replicas[start : start + len(topic.numbers), : topic.replicas.shape[1]] = topic.replicas
    leaders = np.concatenate([t.leaders for t in topics]) if topics else np.zeros(0, dtype=np.int64)
    at = np.full(replicas.shape, NONE, dtype=np.int64)
    leading = np.full(len(names), -1, dtype=np.int64)
    largest = np.full(len(names), -1, dtype=np.int64)
    for index, (log_dir, content) in enumerate(zip(dirs, held, strict=True)):
        rows = np.fromiter(map(row_of.get, content, repeat(-1)), dtype=np.int64, count=len(content))
        sizes = np.fromiter(content.values(), dtype=np.int64, count=len(content))
        known = rows >= 0
        rows, sizes = rows[known], sizes[known]
        row, column = np.nonzero(replicas[rows] == log_dir.broker)
        rows, sizes = rows[row], sizes[row]
        at[rows, column] = index
        np.maximum.at(largest, rows, sizes)
        own = leaders[rows] == log_dir.broker
        leading[rows[own]] = sizes[own]
    missing += [names[row] for row in np.flatnonzero(largest < 0)]
    sizes = np.where(leading >= 0, leading, np.maximum(largest, 0))
    return [
        replace(
            t,
            size_bytes=sizes[start : start + len(t.numbers)],
            dirs=at[start : start + len(t.numbers), : t.replicas.shape[1]],
        )
        for t, start in zip(topics, first, strict=False)
    ]


def _with_busy(topic: TopicColumns, busy: set[str]) -> TopicColumns:
    return replace(topic, busy=np.array([partition_name(topic.name, n) in busy for n in topic.numbers.tolist()]))


def _brokers(state: KafkaState, topics: Iterable[TopicColumns], disks: Sequence[Volume]) -> list[BrokerRow]:
    racks = {e.node_id: e.rack for e in state.expected or () if e.node_id is not None}
    rows = {}
    for broker in state.brokers or ():
        own = [d for d in disks if d.broker == broker.id]
        rows[broker.id] = BrokerRow(
            id=broker.id,
            rack=broker.rack or racks.get(broker.id),
            live=not broker.fenced,
            total_bytes=sum(d.total_bytes for d in own),
            usable_bytes=sum(max(0, d.usable_bytes) for d in own),
        )
    held = {d.broker for d in state.log_dirs or ()}
    for topic in topics:
        held.update(np.unique(topic.replicas).tolist())
    for number in sorted(held - set(rows) - {NONE}):
        rows[number] = BrokerRow(id=number, rack=racks.get(number), live=False)
    return list(rows.values())


def _warnings(state: KafkaState, missing: Sequence[str], disks: Sequence[Volume]) -> tuple[str, ...]:
    return (*_size_warnings(state, missing, disks), *_placement_warnings(state), *_reassignment_warnings(state))


def _size_warnings(state: KafkaState, missing: Sequence[str], disks: Sequence[Volume]) -> Iterator[str]:
    if state.log_dirs is None:
        reason = state.unread.get("log_dirs", "absent from the state")
        yield f"sizes are unknown (log_dirs: {reason}), so all replicas count as equal"
        return
    if guessed := dict.fromkeys(str(d.broker) for d in disks if d.guessed):
        yield f"empty log directories of equal size count as separate disks: broker {format_list(guessed, 5)}"
    if missing:
        yield f"the sizes of {plural(len(missing), 'partition')} are unknown and count as 0: {format_list(missing, 3)}"
    sized = {d.broker for d in disks if d.total_bytes}
    if unsized := [str(b.id) for b in state.brokers or () if not b.fenced and b.id not in sized]:
        yield (
            f"free space is not checked on broker {format_list(unsized, 5)}: Kafka reports disk sizes only "
            f"since 3.3. Run `df` there"
        )


def _placement_warnings(state: KafkaState) -> Iterator[str]:
    rackless = {b.id for b in state.brokers or () if not b.rack and not b.unlisted}
    assumed = [f"{e.node_id} ({e.rack})" for e in state.expected or () if e.rack and e.node_id in rackless]
    if assumed and len(rackless) < len(state.brokers or ()):
        yield f"no rack is configured on broker {format_list(assumed, 5)}: the plan uses the inventory's rack"
    if constrained := [name for name, values in (state.topic_configs or {}).items() if values.get(CONSTRAINTS)]:
        yield (
            f"{format_list(constrained, 3)}: Confluent Server rejects moves that violate their placement constraints, "
            "which this plan ignores. Leave these topics to its own rebalancer"
        )


def _reassignment_warnings(state: KafkaState) -> Iterator[str]:
    if state.reassignments is None:
        yield f"running reassignments are unknown ({state.unread.get('reassignments', 'absent from the state')})"
    elif moving := [r.partition for r in state.reassignments]:
        yield (
            f"{plural(len(moving), 'partition is', 'partitions are')} being moved now ({format_list(moving, 3)}): "
            "the plan counts both old and new replicas, and does not change them"
        )
