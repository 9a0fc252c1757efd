"""The window of earlier observations: a small file in the user's state folder, so that no daemon is needed.

Burrow's rules and the progress of a reassignment want several observations over time. Each live check adds
one here, and so cron makes the window. The file is bounded in age, number and bytes, and only its owner
can read it.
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
    partition_name,
    split_partition,
    within_broker,
)
from bdops.storage.atomic import atomic_replace

Offsets = Mapping[str, Mapping[str, tuple[int, int | None]]]
"""Group -> partition -> (committed offset, log end or None), as in GroupSample."""

VERSION = 1
MAX_AGE = timedelta(hours=1)
MAX_OBSERVATIONS = 60
MAX_BYTES = 16 * 1024 * 1024
"""1,200 groups of 100 partitions are 1 MB an observation."""

MIN_GAP = timedelta(seconds=10)
"""Observations closer together than this are thinned, so that checks in quick succession do not push out the window."""

_THINNED = (12.0, 6.0, 3.0, 1.5, 0.75)
"""An observation is this many times as old as the gap to its neighbour: the finest that the file has room for.
All reach back as far as MAX_AGE."""


@dataclass(frozen=True, slots=True, kw_only=True)
class Observation:
    """What one check adds: offsets and `uncommitted` as in GroupSample, copied bytes as in ReassignmentSample,
    controller as in Term.

    `line` is how the file has it, so that what was read is not written out anew.
    """

    at: datetime
    offsets: dict[str, dict[str, tuple[int, int | None]]] = field(default_factory=dict)
    copied_bytes: dict[str, int] = field(default_factory=dict)
    controller: tuple[int | None, int | None] | None = None
    uncommitted: dict[str, dict[str, int]] = field(default_factory=dict)
    line: str | None = field(default=None, compare=False, repr=False)

    @property
    def worth_knowing(self) -> dict[str, frozenset[str]]:
        """The partitions of each group whose past says anything about them."""
        late = behind(self.offsets)
        return late | {g: frozenset({*late.get(g, ()), *mine}) for g, mine in self.uncommitted.items()}


def names_by_leader(topics: Iterable[Topic], wanted: Set[str]) -> dict[int, list[str]]:
    """The wanted partitions by the broker that leads them; those without a leader are left out."""
    found: dict[int, list[str]] = defaultdict(list)
    wanted_topics = {topic for topic, _ in map(split_partition, wanted)}
    for topic in topics:
        for p in topic.partitions if topic.name in wanted_topics else ():
            name = partition_name(topic.name, p.id)
            if name in wanted and p.leader is not None:
                found[p.leader].append(name)
    return dict(found)


def without_offset(
    groups: Iterable[Group], committed: Mapping[str, Mapping[str, int]], topics: Iterable[Topic]
) -> dict[str, frozenset[str]]:
    """The partitions that groups with members have no offset of, while they have one of others of the topic.

    Members share all partitions of a topic, and most clients commit an offset only where they have read a record.
    """
    counts = {t.name: len(t.partitions) for t in topics}
    found: dict[str, frozenset[str]] = {}
    for group in groups:
        mine = committed.get(group.name, {}) if group.has_members else {}
        held = Counter([topic for topic, _ in map(split_partition, mine)])
        short = [topic for topic, count in held.items() if count < counts.get(topic, 0)]
        if short:
            names = {partition_name(topic, n) for topic in short for n in range(counts[topic])}
            found[group.name] = frozenset(names - mine.keys())
    return found


def grown(window: Sequence[Mapping[str, Mapping[str, int]]]) -> dict[str, list[str]]:
    """The partitions of each group whose log end is another one than at an earlier look, the newest look being last."""
    found = {
        group: [name for name, end in mine.items() if any(o.get(group, {}).get(name, end) < end for o in window)]
        for group, mine in window[-1].items()
    }
    return {group: names for group, names in found.items() if names}


def copied_bytes(moves: Iterable[Reassignment], log_dirs: Iterable[LogDir]) -> dict[str, int]:
    """How much the replicas that are being added hold so far, by partition; on a broker's way to another of its log
    directories, by partition and broker."""
    adding = {move.partition: move.adding for move in moves}
    copied = dict.fromkeys(adding, 0)
    for log_dir in log_dirs:
        for name in adding.keys() & log_dir.replicas.keys():
            if log_dir.broker in adding[name]:
                copied[name] += log_dir.replicas[name]
        copied |= {within_broker(name, log_dir.broker): size for name, size in log_dir.moving_in.items()}
    return copied


def may_move(groups: Iterable[Group], offsets: Offsets) -> bool:
    """Whether a second look could tell anything: some group is behind, and has consumers or may have."""
    return any(
        end is not None and end > committed
        for group in groups
        if group.has_members or group.assigns_itself
        for committed, end in offsets.get(group.name, {}).values()
    )


def history_file(cluster: str, cluster_id: str) -> Path:
    """One file a cluster; the id in its name keeps a cluster apart from one that was there before under its name."""
    base = os.environ.get("BDOPS_STATE_DIR")
    if base:
        folder = Path(base)
    else:
        from platformdirs import user_state_path

        folder = user_state_path("bdops")
    return folder / "kafka" / f"{cluster}-{cluster_id}.jsonl"


def behind(offsets: Offsets) -> dict[str, frozenset[str]]:
    """The partitions that each group is behind on, or may be."""
    found = {
        group: frozenset(name for name, (committed, end) in partitions.items() if end is None or end > committed)
        for group, partitions in offsets.items()
    }
    return {group: names for group, names in found.items() if names}


def read_history(file: Path, now: datetime, wanted: Mapping[str, Set[str]] | None = None) -> tuple[Observation, ...]:
    """The observations that are recent enough, oldest first; `wanted`: with these partitions of these groups alone.

    A line that is not one is skipped: the window is then shorter.
    """
    try:
        lines = file.read_text(encoding="utf-8", errors="replace").split("\n")
    except OSError:
        return ()
    names: dict[str, list[str]] = {}
    found = []
    for line in lines:
        try:
            found.append(_decoded(line, names, wanted))
        except (ValueError, KeyError, TypeError, AttributeError, IndexError):
            continue
    return tuple(o for o in sorted(found, key=lambda o: o.at) if now - MAX_AGE <= o.at < now)


def kept(observations: Sequence[Observation], *, fineness: float = _THINNED[0]) -> tuple[Observation, ...]:
    """Those worth keeping of an ordered sequence: the newest always, of the others fewer the older they are.

    Neighbours are at least MIN_GAP apart, and their age divided by `fineness`.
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
    """Replace the file by what is worth keeping, at most MAX_BYTES: fewer observations, over the same time.

    The file of a newer bdops is left as it is. Raises OSError.
    """
    with suppress(FileNotFoundError), file.open(errors="replace") as existing:
        if _is_newer(existing.read(100)):
            return
    lines = {o.at: o.line or _encoded(o) for o in kept(observations)}
    for fineness in _THINNED:
        chosen = [lines[o.at] for o in kept(observations, fineness=fineness) if o.at in lines]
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


def _encoded(observation: Observation) -> str:
    """A line of the file. Partitions are places in lists, by topic, and log ends are there once for all groups.

    Who has no offset has -1, as Kafka itself says it.
    """
    ends = {name: end for mine in observation.offsets.values() for name, (_, end) in mine.items() if end is not None}
    committed = {
        group: {name: offset for name, (offset, _) in mine.items()} for group, mine in observation.offsets.items()
    }
    for group, missing in observation.uncommitted.items():
        committed.setdefault(group, {}).update(dict.fromkeys(missing, _NO_OFFSET))
        ends |= missing
    content: dict[str, object] = {"version": VERSION, "at": observation.at.isoformat()}
    content |= {"committed": {group: _as_lists(mine) for group, mine in committed.items()}, "ends": _as_lists(ends)}
    content |= {"copied_bytes": observation.copied_bytes, "controller": observation.controller}
    return orjson.dumps(content).decode()


_NO_OFFSET = -1


def _as_lists(values: Mapping[str, int]) -> dict[str, list[int | None]]:
    """Return a list for each topic, indexed by partition number."""
    numbered = {topic: dict(pairs) for topic, pairs in by_topic(values).items()}
    return {topic: list(map(mine.get, range(max(mine) + 1))) for topic, mine in numbered.items()}


def _decoded(line: str, names: dict[str, list[str]], wanted: Mapping[str, Set[str]] | None) -> Observation:
    """What `_encoded` wrote. `names` holds the names of each topic's partitions once, for all groups and lines."""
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
        mine: dict[str, tuple[int, int | None]] = {}
        for topic, values in topics.items():
            known = ends.get(topic, [])
            known += [None] * (len(values) - len(known))
            of_topic = names.setdefault(topic, [])
            of_topic += [partition_name(topic, n) for n in range(len(of_topic), len(values))]
            mine.update(zip(of_topic, zip(values, known, strict=False), strict=False))
        if only is not None and not mine.keys() <= only:
            mine = {name: pair for name, pair in mine.items() if name in only}
        if any(None in values or _NO_OFFSET in values for values in topics.values()):
            if missing := {name: end for name, (at, end) in mine.items() if at == _NO_OFFSET and end is not None}:
                uncommitted[group] = missing
            mine = {name: pair for name, pair in mine.items() if pair[0] not in (None, _NO_OFFSET)}
        offsets[group] = mine
    at = datetime.fromisoformat(entry["at"])
    told = entry.get("controller")
    controller = (told[0], told[1]) if told else None
    return Observation(
        at=at,
        offsets=offsets,
        copied_bytes=entry["copied_bytes"],
        controller=controller,
        uncommitted=uncommitted,
        line=line,
    )
