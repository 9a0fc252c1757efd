"""Validate the columns from any input format and assemble them into a Layout.

Each reader handles its own syntax. The rules for a valid layout (known brokers, distinct replicas, no negative sizes)
are checked here, and errors name the file, topic and partition.
"""

from __future__ import annotations

from collections.abc import Mapping, Sequence
from dataclasses import dataclass, replace
from itertools import pairwise
from typing import Any

import numpy as np
from numpy.typing import NDArray

from bdops.errors import ConfigError
from bdops.placement.model import DataDirs, Layout, NodeColumns, Terms
from bdops.placement.rows import any_in, count_in

NONE = -1
MAX_BROKERS = 2**15 - 1
"""Broker indexes are int16."""
MAX_WIDTH = 2**10
MAX_TOTAL_BYTES = 2**62
"""Sums of sizes are int64."""
TERMS = Terms(
    node="broker",
    nodes="brokers",
    copies="replicas",
    row="partition",
    rows="partitions",
    group="topic",
    groups="topics",
    zone="rack",
    zones="racks",
)


def invalid(message: str, where: str, hint: str | None = None) -> ConfigError:
    """Return the error for an invalid input file."""
    return ConfigError(message, where=where, hint=hint, code="STATE_INVALID")


@dataclass(frozen=True, slots=True, kw_only=True)
class BrokerRow:
    """A broker in the input. Sizes are 0 if unknown."""

    id: int
    rack: str | None = None
    update_domain: str | None = None
    live: bool = True
    total_bytes: int = 0
    usable_bytes: int = 0


@dataclass(frozen=True, slots=True, kw_only=True)
class LogDirRow:
    """A log directory in the input. Directories with the same `volume` share a disk."""

    broker: int
    path: str
    total_bytes: int = 0
    usable_bytes: int = 0
    offline: bool = False
    volume: int | None = None
    """None means a separate disk."""
    cordoned: bool = False


@dataclass(frozen=True, slots=True, kw_only=True)
class TopicColumns:
    """A topic's partitions. `replicas` [partitions, width] and `leaders` hold broker IDs, with -1 for none."""

    name: str
    numbers: NDArray[np.int64]
    replicas: NDArray[np.int64]
    leaders: NDArray[np.int64]
    size_bytes: NDArray[np.int64]
    bytes_in: NDArray[np.float64] | None = None
    dirs: NDArray[np.int64] | None = None
    busy: NDArray[np.bool_] | None = None
    late: NDArray[np.int64] | None = None
    """[partitions, width]: 0 for a replica in sync, 1 for one that is not, 2 for one that is offline."""
    min_in_sync: int = 0
    """The topic's min.insync.replicas, or 0 if unknown."""


@dataclass(frozen=True, slots=True, kw_only=True)
class Source:
    """The unvalidated content of an input."""

    where: str
    brokers: Sequence[BrokerRow]
    topics: Sequence[TopicColumns]
    log_dirs: Sequence[LogDirRow] = ()
    cluster: str = ""
    warnings: tuple[str, ...] = ()


def late_column(
    replicas: Sequence[Sequence[int]], in_sync: Sequence[Sequence[int]], offline: Sequence[Sequence[int]]
) -> NDArray[np.int64] | None:
    """Build a topic's `late` column, or return None if every replica is in sync."""
    late: NDArray[np.int64] | None = None
    for n, (row, isr, lost) in enumerate(zip(replicas, in_sync, offline, strict=True)):
        if lost or len(isr) < len(row):
            if late is None:
                late = np.zeros((len(replicas), max(map(len, replicas))), dtype=np.int64)
            late[n, : len(row)] = [2 if broker in lost else int(broker not in isr) for broker in row]
    return late


def assemble(source: Source) -> Layout:
    """Build the layout. Raises ConfigError (STATE_INVALID)."""
    where = source.where
    brokers = _brokers(source.brokers, where)
    topics = sorted((t for t in source.topics if len(t.numbers)), key=lambda t: t.name)
    for before, after in pairwise(topics):
        if before.name == after.name:
            raise invalid(f"topic {after.name} is listed twice", where)
    width = max([1, *(t.replicas.shape[1] for t in topics)])
    if width > MAX_WIDTH:
        raise invalid(f"a partition has {width} replicas; at most {MAX_WIDTH} can be planned", where)
    first = np.zeros(len(topics) + 1, dtype=np.int64)
    np.cumsum([len(t.numbers) for t in topics], out=first[1:])
    ordered = _sort_topics(topics, first, where)
    names = [t.name for t in topics]

    def column(name: str, dtype: Any) -> NDArray[Any]:
        parts = [getattr(t, name) for t in ordered]
        return np.concatenate(parts).astype(dtype) if parts else np.zeros(0, dtype)

    def wide(name: str) -> NDArray[np.int64]:
        out = np.full((int(first[-1]), width), NONE, dtype=np.int64)
        for topic, start in zip(ordered, first, strict=False):
            part = getattr(topic, name)
            out[start : start + len(part), : part.shape[1]] = part
        return out

    def partition(row: int) -> str:
        topic = int(np.searchsorted(first, row, side="right")) - 1
        return f"{names[topic]}-{ordered[topic].numbers[row - first[topic]]}"

    numbers = wide("replicas")
    _check_rows(numbers, where, partition)
    replicas = _indexes(numbers, brokers.ids, "replica", where, partition)
    leader = _indexes(column("leaders", np.int64)[:, None], brokers.ids, "leader", where, partition)[:, 0]
    foreign_leader = (leader != NONE) & ~any_in(replicas == leader[:, None])
    if foreign_leader.any():
        row = int(foreign_leader.argmax())
        raise invalid(f"{partition(row)}: its leader {brokers.ids[leader[row]]} is not one of its replicas", where)
    sizes = column("size_bytes", np.int64)
    if (sizes < 0).any():
        row = int((sizes < 0).argmax())
        raise invalid(f"{partition(row)}: its size is negative ({sizes[row]})", where)
    if float((sizes.astype(np.float64) * count_in(replicas != NONE)).sum()) >= MAX_TOTAL_BYTES:
        raise invalid("the sizes add up to more than 4 EiB", where)
    log_dirs = _log_dirs(source.log_dirs, brokers, where)
    return Layout(
        nodes=brokers,
        groups=tuple(names),
        first=first,
        numbers=column("numbers", np.int32),
        copies=replicas,
        leader=leader,
        size_bytes=sizes,
        bytes_in=_rates(ordered, first, where, partition),
        busy=_optional(ordered, "busy", np.bool_),
        data_dirs=log_dirs,
        dirs=_dirs(ordered, wide, replicas, log_dirs, where, partition),
        late=_late(ordered, replicas),
        min_in_sync=np.array([t.min_in_sync for t in ordered], dtype=np.int64),
        cluster=source.cluster,
        words=TERMS,
    )


def _brokers(rows: Sequence[BrokerRow], where: str) -> NodeColumns:
    rows = sorted(rows, key=lambda b: b.id)
    if len(rows) > MAX_BROKERS:
        raise invalid(f"{len(rows)} brokers; at most {MAX_BROKERS} can be planned", where)
    for before, after in pairwise(rows):
        if before.id == after.id:
            raise invalid(f"broker {after.id} is listed twice", where)
    for row in rows:
        if not 0 <= row.id < 2**31:
            raise invalid(f"broker {row.id}: invalid broker ID", where)
        if row.total_bytes < 0 or row.usable_bytes < 0 or row.total_bytes >= MAX_TOTAL_BYTES:
            raise invalid(f"broker {row.id}: its disk has {row.total_bytes} bytes, {row.usable_bytes} usable", where)
    racks = sorted({b.rack for b in rows if b.rack is not None})
    domains = sorted({b.update_domain for b in rows if b.update_domain is not None})
    return NodeColumns(
        ids=np.array([b.id for b in rows], dtype=np.int32),
        live=np.array([b.live for b in rows], dtype=np.bool_),
        zone=_codes([b.rack for b in rows], racks),
        update_domain=_codes([b.update_domain for b in rows], domains),
        total_bytes=np.array([b.total_bytes for b in rows], dtype=np.int64),
        usable_bytes=np.array([min(b.usable_bytes, b.total_bytes) for b in rows], dtype=np.int64),
        zones=tuple(racks),
        update_domains=tuple(domains),
    )


def _codes(values: Sequence[str | None], known: Sequence[str]) -> NDArray[np.int16]:
    index: Mapping[str | None, int] = {value: n for n, value in enumerate(known)}
    return np.array([index.get(value, NONE) for value in values], dtype=np.int16)


def _log_dirs(rows: Sequence[LogDirRow], brokers: NodeColumns, where: str) -> DataDirs | None:
    if not rows:
        return None
    index = {int(number): n for n, number in enumerate(brokers.ids)}
    for row in rows:
        if row.broker not in index:
            raise invalid(f"log directory {row.path}: there is no broker {row.broker}", where)
        if row.total_bytes < 0 or row.usable_bytes < 0 or row.total_bytes >= MAX_TOTAL_BYTES:
            raise invalid(f"log directory {row.path} of broker {row.broker}: its volume's size is negative", where)
    return DataDirs(
        node=np.array([index[r.broker] for r in rows], dtype=np.int16),
        paths=tuple(r.path for r in rows),
        total_bytes=np.array([r.total_bytes for r in rows], dtype=np.int64),
        usable_bytes=np.array([min(r.usable_bytes, r.total_bytes) for r in rows], dtype=np.int64),
        offline=np.array([r.offline for r in rows], dtype=np.bool_),
        volume=_volumes(rows),
    )


def _volumes(rows: Sequence[LogDirRow]) -> NDArray[np.int32]:
    """Number the volumes from 0. Directories that are offline or of unknown size get -1."""
    keys = [(row.broker, -1 - n if row.volume is None else row.volume) for n, row in enumerate(rows)]
    number = {key: n for n, key in enumerate(dict.fromkeys(keys))}
    known = [row.total_bytes > 0 and not row.offline for row in rows]
    return np.array([number[key] if k else NONE for key, k in zip(keys, known, strict=True)], dtype=np.int32)


def _sort_topics(topics: Sequence[TopicColumns], first: NDArray[np.int64], where: str) -> list[TopicColumns]:
    """Sort each topic's partitions. One vectorized test skips the topics that are already numbered 0, 1, 2, ..."""
    ordered = list(topics)
    if topics:
        topic = np.repeat(np.arange(len(topics)), np.diff(first))
        misplaced = np.concatenate([t.numbers for t in topics]) != np.arange(len(topic)) - first[topic]
        for n in np.unique(topic[misplaced]).tolist():
            ordered[n] = _sort_partitions(topics[n], where)
    return ordered


def _sort_partitions(topic: TopicColumns, where: str) -> TopicColumns:
    numbers = topic.numbers
    if (numbers < 0).any() or (numbers >= 2**31).any():
        raise invalid(f"topic {topic.name}: a partition's number is negative or too large", where)
    if len(numbers) < 2 or (np.diff(numbers) > 0).all():
        return topic
    order = np.argsort(numbers, kind="stable")
    twice = np.flatnonzero(np.diff(numbers[order]) == 0)
    if len(twice):
        raise invalid(f"{topic.name}-{numbers[order][twice[0]]} is listed twice", where)

    def sorted_(column: NDArray[Any] | None) -> NDArray[Any] | None:
        return None if column is None else column[order]

    return replace(
        topic,
        numbers=numbers[order],
        replicas=topic.replicas[order],
        leaders=topic.leaders[order],
        size_bytes=topic.size_bytes[order],
        bytes_in=sorted_(topic.bytes_in),
        dirs=sorted_(topic.dirs),
        busy=sorted_(topic.busy),
        late=sorted_(topic.late),
    )


def _check_rows(replicas: NDArray[np.int64], where: str, partition: Any) -> None:
    """Raise ConfigError unless each row has replicas, without gaps or duplicates."""
    present = replicas != NONE
    empty = ~present[:, :1].all(axis=1)
    if empty.any():
        raise invalid(f"{partition(int(empty.argmax()))}: it has no replicas, or a gap before them", where)
    gap = any_in(present[:, 1:] & ~present[:, :-1])
    if gap.any():
        raise invalid(f"{partition(int(gap.argmax()))}: there is a gap among its replicas", where)
    ordered = np.sort(replicas, axis=1)
    twice = any_in((ordered[:, 1:] == ordered[:, :-1]) & (ordered[:, 1:] != NONE))
    if twice.any():
        row = int(twice.argmax())
        listed = ",".join(str(b) for b in replicas[row] if b != NONE)
        raise invalid(f"{partition(row)}: a broker is listed twice among its replicas: {listed}", where)


def _indexes(
    numbers: NDArray[np.int64], ids: NDArray[np.int32], role: str, where: str, partition: Any
) -> NDArray[np.int16]:
    """Convert broker IDs to indexes, keeping -1."""
    if not len(ids):
        if numbers.size:
            raise invalid(f"{partition(0)}: the file has no brokers", where)
        return numbers.astype(np.int16)
    indexes = np.searchsorted(ids, numbers).clip(max=len(ids) - 1)
    unknown = (numbers != NONE) & (ids[indexes] != numbers)
    if unknown.any():
        row, place = np.argwhere(unknown)[0]
        raise invalid(f"{partition(int(row))}: there is no broker {numbers[row, place]}, its {role}", where)
    indexes[numbers == NONE] = NONE
    return indexes.astype(np.int16)


def _optional(topics: Sequence[TopicColumns], name: str, dtype: Any) -> NDArray[Any] | None:
    """Concatenate an optional column, with zeros for topics that lack it. Return None if all do."""
    if all(getattr(t, name) is None for t in topics):
        return None
    parts = [getattr(t, name) for t in topics]
    return np.concatenate(
        [np.zeros(len(t.numbers), dtype) if p is None else p for t, p in zip(topics, parts, strict=True)]
    ).astype(dtype)


def _rates(
    topics: Sequence[TopicColumns], first: NDArray[np.int64], where: str, partition: Any
) -> NDArray[np.float64] | None:
    rates: NDArray[np.float64] | None = _optional(topics, "bytes_in", np.float64)
    if rates is not None and (bad := ~(np.isfinite(rates) & (rates >= 0) & (rates < MAX_TOTAL_BYTES))).any():
        row = int(bad.argmax())
        raise invalid(f"{partition(row)}: its rate is {rates[row]} bytes per second", where)
    return rates


def _late(topics: Sequence[TopicColumns], replicas: NDArray[np.int16]) -> NDArray[np.int8] | None:
    if all(t.late is None for t in topics):
        return None
    late, start = np.zeros(replicas.shape, dtype=np.int8), 0
    for topic in topics:
        if topic.late is not None:
            late[start : start + len(topic.late), : topic.late.shape[1]] = topic.late
        start += len(topic.numbers)
    return np.where(replicas == NONE, np.int8(0), late)


def _dirs(
    topics: Sequence[TopicColumns],
    wide: Any,
    replicas: NDArray[np.int16],
    log_dirs: DataDirs | None,
    where: str,
    partition: Any,
) -> NDArray[np.int32] | None:
    if log_dirs is None or all(t.dirs is None for t in topics):
        return None
    if any(t.dirs is None for t in topics):
        missing = next(t.name for t in topics if t.dirs is None)
        raise invalid(f"topic {missing} has no log directories, but other topics do", where)
    dirs = wide("dirs")
    out = (dirs < NONE) | (dirs >= len(log_dirs)) | ((dirs != NONE) & (replicas == NONE))
    if out.any():
        row, place = np.argwhere(out)[0]
        raise invalid(f"{partition(int(row))}: there is no log directory {dirs[row, place]}", where)
    foreign = (dirs != NONE) & (log_dirs.node[dirs.clip(min=0)] != replicas)
    if foreign.any():
        row, place = np.argwhere(foreign)[0]
        raise invalid(f"{partition(int(row))}: log directory {dirs[row, place]} belongs to another broker", where)
    return dirs.astype(np.int32)
