"""The history of samples, stored in a small private file in the state directory.

Burrow's rules and reassignment progress need several samples over time. Each live check adds one, so cron builds the
window without a daemon. The file is bounded in age, sample count and size.
"""

from __future__ import annotations

import os
import re
from collections import Counter, defaultdict
from collections.abc import Iterable, Mapping, Sequence, Set
from contextlib import suppress
from dataclasses import dataclass, field
from datetime import datetime, timedelta
from pathlib import Path

import orjson

from bdops.components.kafka.state import (
    Group,
    LogDir,
    Reassignment,
    Topic,
    by_topic,
    log_dir_move_key,
    partition_name,
    split_partition,
)
from bdops.storage.atomic import atomic_replace

Offsets = Mapping[str, Mapping[str, tuple[int, int | None]]]
"""Group -> partition -> (committed offset, log end or None), as in GroupSample."""

VERSION = 1
MAX_AGE = timedelta(hours=1)
MAX_OBSERVATIONS = 60
MAX_BYTES = 16 * 1024 * 1024
"""A sample of 1,200 groups with 100 partitions each takes 1 MB."""

MIN_GAP = timedelta(seconds=10)
"""Closer samples are dropped, so that checks in quick succession do not push out the window."""

_FINENESS = (12.0, 6.0, 3.0, 1.5, 0.75)
"""The ratios of a sample's age to its gap from the next. The finest that fits the file is used; all span MAX_AGE."""


@dataclass(frozen=True, slots=True, kw_only=True)
class Observation:
    """One stored sample, with the data of a GroupSample, a ReassignmentSample and a Term.

    `line` caches its encoded form, so that it is not encoded again.
    """

    at: datetime
    offsets: dict[str, dict[str, tuple[int, int | None]]] = field(default_factory=dict)
    copied_bytes: dict[str, int] = field(default_factory=dict)
    controller: tuple[int | None, int | None] | None = None
    uncommitted: dict[str, dict[str, int]] = field(default_factory=dict)
    line: str | None = field(default=None, compare=False, repr=False)

    @property
    def relevant_partitions(self) -> dict[str, frozenset[str]]:
        """The partitions of each group whose history is needed."""
        lagging = lagging_partitions(self.offsets)
        return lagging | {g: frozenset({*lagging.get(g, ()), *entries}) for g, entries in self.uncommitted.items()}


def names_by_leader(topics: Iterable[Topic], wanted: Set[str]) -> dict[int, list[str]]:
    """Group the wanted partitions by leader. Offline partitions are omitted."""
    result: dict[int, list[str]] = defaultdict(list)
    wanted_topics = {topic for topic, _ in map(split_partition, wanted)}
    for topic in topics:
        for p in topic.partitions if topic.name in wanted_topics else ():
            name = partition_name(topic.name, p.id)
            if name in wanted and p.leader is not None:
                result[p.leader].append(name)
    return dict(result)


def without_offset(
    groups: Iterable[Group], committed: Mapping[str, Mapping[str, int]], topics: Iterable[Topic]
) -> dict[str, frozenset[str]]:
    """Return the partitions for which an active group has no offset, although it has one for others of the topic.

    Members share all partitions of a topic, and most clients commit an offset only after reading a record.
    """
    counts = {t.name: len(t.partitions) for t in topics}
    result: dict[str, frozenset[str]] = {}
    for group in groups:
        offsets = committed.get(group.name, {}) if group.has_members else {}
        committed_counts = Counter([topic for topic, _ in map(split_partition, offsets)])
        incomplete = [topic for topic, count in committed_counts.items() if count < counts.get(topic, 0)]
        if incomplete:
            names = {partition_name(topic, n) for topic in incomplete for n in range(counts[topic])}
            result[group.name] = frozenset(names - offsets.keys())
    return result


def growing_partitions(window: Sequence[Mapping[str, Mapping[str, int]]]) -> dict[str, list[str]]:
    """Return the partitions of each group whose log end has advanced within the window (newest sample last)."""
    result = {
        group: [name for name, end in entries.items() if any(o.get(group, {}).get(name, end) < end for o in window)]
        for group, entries in window[-1].items()
    }
    return {group: names for group, names in result.items() if names}


def copied_bytes(moves: Iterable[Reassignment], log_dirs: Iterable[LogDir]) -> dict[str, int]:
    """Return the current size of the replicas that are being added, and of future replicas."""
    adding = {move.partition: move.adding for move in moves}
    copied = dict.fromkeys(adding, 0)
    for log_dir in log_dirs:
        for name in adding.keys() & log_dir.replicas.keys():
            if log_dir.broker in adding[name]:
                copied[name] += log_dir.replicas[name]
        copied |= {log_dir_move_key(name, log_dir.broker): size for name, size in log_dir.moving_in.items()}
    return copied


def may_progress(groups: Iterable[Group], offsets: Offsets) -> bool:
    """Return whether a second sample could show progress, because a group with lag has or may have consumers."""
    return any(
        end is not None and end > committed
        for group in groups
        if group.has_members or group.is_self_assigned
        for committed, end in offsets.get(group.name, {}).values()
    )


def history_file(cluster: str, cluster_id: str) -> Path:
    """Return a cluster's history file. The cluster ID separates it from an earlier cluster with the same name."""
    base = os.environ.get("BDOPS_STATE_DIR")
    if base:
        directory = Path(base)
    else:
        from platformdirs import user_state_path

        directory = user_state_path("bdops")
    return directory / "kafka" / f"{cluster}-{cluster_id}.jsonl"


def lagging_partitions(offsets: Offsets) -> dict[str, frozenset[str]]:
    """Return the partitions on which each group has lag, or may have."""
    result = {
        group: frozenset(name for name, (committed, end) in partitions.items() if end is None or end > committed)
        for group, partitions in offsets.items()
    }
    return {group: names for group, names in result.items() if names}


def read_history(file: Path, now: datetime, wanted: Mapping[str, Set[str]] | None = None) -> tuple[Observation, ...]:
    """Return the recent samples, oldest first, optionally only for the `wanted` partitions of each group.

    Invalid lines are skipped.
    """
    try:
        lines = file.read_text(encoding="utf-8", errors="replace").split("\n")
    except OSError:
        return ()
    names: dict[str, list[str]] = {}
    observations = []
    for line in lines:
        try:
            observations.append(_decode(line, names, wanted))
        except (ValueError, KeyError, TypeError, AttributeError, IndexError):
            continue
    return tuple(o for o in sorted(observations, key=lambda o: o.at) if now - MAX_AGE <= o.at < now)


def thin_out(observations: Sequence[Observation], *, fineness: float = _FINENESS[0]) -> tuple[Observation, ...]:
    """Thin out ordered samples. The newest is always kept, and older ones are increasingly far apart.

    The gap between two is at least MIN_GAP, and at least their age divided by `fineness`.
    """
    if not observations:
        return ()
    now = observations[-1].at
    chosen: list[Observation] = []
    for observation in observations[:-1]:
        if not chosen or observation.at - chosen[-1].at >= max(MIN_GAP, (now - observation.at) / fineness):
            chosen.append(observation)
    return (*chosen, observations[-1])[-MAX_OBSERVATIONS:]


def write_history(file: Path, observations: Sequence[Observation]) -> None:
    """Replace the file with the samples, thinned to fit MAX_BYTES. A newer format is left untouched. Raises OSError."""
    with suppress(FileNotFoundError), file.open(errors="replace") as existing:
        if _is_newer(existing.read(100)):
            return
    lines = {o.at: o.line or _encode(o) for o in thin_out(observations)}
    for fineness in _FINENESS:
        chosen = [lines[o.at] for o in thin_out(observations, fineness=fineness) if o.at in lines]
        if sum(len(line) + 1 for line in chosen) <= MAX_BYTES:
            break
    while len(chosen) > 1 and sum(len(line) + 1 for line in chosen) > MAX_BYTES:
        chosen.pop(0)
    file.parent.mkdir(parents=True, exist_ok=True, mode=0o700)
    with atomic_replace(file) as out:
        out.writelines(f"{line}\n".encode() for line in chosen)


def _is_newer(line: str) -> bool:
    """A line begins with its format version. A line without one has version 1."""
    version = re.match(r'\{"version":(\d{1,9})', line)
    return version is not None and int(version[1]) > VERSION


def _encode(observation: Observation) -> str:
    """Encode a sample as one line. Offsets are lists by topic, log ends are stored once, and -1 means no offset."""
    ends = {
        name: end for entries in observation.offsets.values() for name, (_, end) in entries.items() if end is not None
    }
    committed = {
        group: {name: offset for name, (offset, _) in entries.items()} for group, entries in observation.offsets.items()
    }
    for group, missing in observation.uncommitted.items():
        committed.setdefault(group, {}).update(dict.fromkeys(missing, _NO_OFFSET))
        ends |= missing
    content: dict[str, object] = {"version": VERSION, "at": observation.at.isoformat()}
    content |= {
        "committed": {group: _as_lists(entries) for group, entries in committed.items()},
        "ends": _as_lists(ends),
    }
    content |= {"copied_bytes": observation.copied_bytes, "controller": observation.controller}
    return orjson.dumps(content).decode()


_NO_OFFSET = -1


def _as_lists(values: Mapping[str, int]) -> dict[str, list[int | None]]:
    """Return a list for each topic, indexed by partition number."""
    numbered = {topic: dict(pairs) for topic, pairs in by_topic(values).items()}
    return {topic: list(map(entries.get, range(max(entries) + 1))) for topic, entries in numbered.items()}


def _decode(line: str, names: dict[str, list[str]], wanted: Mapping[str, Set[str]] | None) -> Observation:
    """Decode a line. `names` caches each topic's partition names across groups and lines."""
    if _is_newer(line):
        raise ValueError("a line of a newer format")
    entry = orjson.loads(line)
    ends: dict[str, list[int | None]] = entry["ends"]
    offsets: dict[str, dict[str, tuple[int, int | None]]] = {}
    uncommitted: dict[str, dict[str, int]] = {}
    for group, topics in entry["committed"].items():
        only = None if wanted is None else wanted.get(group)
        if wanted is not None and not only:
            continue
        pairs = _offset_pairs(topics, ends, names, only)
        if any(None in values or _NO_OFFSET in values for values in topics.values()):
            if missing := {name: end for name, (at, end) in pairs.items() if at == _NO_OFFSET and end is not None}:
                uncommitted[group] = missing
            pairs = {name: pair for name, pair in pairs.items() if pair[0] not in (None, _NO_OFFSET)}
        offsets[group] = pairs
    controller = entry.get("controller")
    return Observation(
        at=datetime.fromisoformat(entry["at"]),
        offsets=offsets,
        copied_bytes=entry["copied_bytes"],
        controller=(controller[0], controller[1]) if controller else None,
        uncommitted=uncommitted,
        line=line,
    )


def _offset_pairs(
    committed: Mapping[str, list[int]],
    ends: Mapping[str, list[int | None]],
    names: dict[str, list[str]],
    only: Set[str] | None,
) -> dict[str, tuple[int, int | None]]:
    """Pair a group's committed offsets with the log ends, by partition name."""
    pairs: dict[str, tuple[int, int | None]] = {}
    for topic, values in committed.items():
        topic_ends = ends.get(topic, [])
        topic_ends += [None] * (len(values) - len(topic_ends))
        partitions = names.setdefault(topic, [])
        partitions += [partition_name(topic, n) for n in range(len(partitions), len(values))]
        pairs.update(zip(partitions, zip(values, topic_ends, strict=False), strict=False))
    if only is None or pairs.keys() <= only:
        return pairs
    return {name: pair for name, pair in pairs.items() if name in only}
