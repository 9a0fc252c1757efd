"""The formats of Kafka's own tools: the JSON of kafka-reassign-partitions, the text of `kafka-topics --describe`.

Neither has sizes or racks: every replica counts as 1, and the brokers are those that occur.
"""

from __future__ import annotations

from collections import defaultdict
from collections.abc import Iterable, Mapping, Sequence
from dataclasses import replace
from itertools import repeat
from typing import Any

import numpy as np
import orjson

from bdops.components.kafka.collect.describe_output import WHOLE_OUTPUT, Row, parse_describe_output
from bdops.components.kafka.operations.planner.assembly import (
    MAX_WIDTH,
    NONE,
    BrokerRow,
    Source,
    TopicColumns,
    invalid,
    late_of,
)

NO_SIZES = "this file has no sizes: every replica counts as 1 byte"
NO_RACKS = "this file has no racks: give them with --racks FILE, else none are taken into account"

_CURRENT = "Current partition replica assignment"


def read_describe(text: str, where: str) -> Source:
    """The partitions of `kafka-topics --describe`. Raises ConfigError naming the line."""
    found = parse_describe_output(text, where)
    if found.partial:
        raise invalid(found.partial, where, hint=WHOLE_OUTPUT)
    source = _source(found.topics, where)
    down = found.down()
    names = ", ".join(map(str, sorted(down)))
    return replace(
        source,
        warnings=(
            *source.warnings,
            *([f"treated as down, as they lead nothing and are in sync nowhere: broker {names}"] if down else []),
        ),
        brokers=[replace(b, live=b.id not in down) for b in source.brokers],
        topics=[replace(t, min_in_sync=found.min_in_sync.get(t.name, 0)) for t in source.topics],
    )


def generated_json(text: str) -> str | None:
    """The current assignment in what `kafka-reassign-partitions --generate` prints, None when it is not that."""
    lines = iter(text.splitlines())
    for line in lines:
        if line.strip().startswith(_CURRENT):
            return next((x for x in lines if x.strip()), "")
    return None


def read_reassignment(content: Mapping[str, Any], where: str) -> Source:
    """The partitions of a parsed reassignment file. Raises ConfigError naming the path in it."""

    def wrong(path: str, what: str) -> Exception:
        return invalid(f"at {path}: {what}", where, hint="the format is that of kafka-reassign-partitions")

    # Kafka's own tool takes 1 where there is none.
    if content.get("version", 1) != 1:
        raise wrong("version", f"expected 1, found {str(content.get('version'))[:40]}")
    rows = content.get("partitions")
    if not isinstance(rows, list):
        raise wrong("partitions", "expected a list")
    topics: dict[str, list[Row]] = defaultdict(list)
    for n, row in enumerate(rows):
        path = f"partitions[{n}]"
        if not isinstance(row, dict):
            raise wrong(path, "expected an object with topic, partition and replicas")
        if unknown := sorted(set(row) - {"topic", "partition", "replicas", "log_dirs"}):
            raise wrong(path, f"unknown key {unknown[0]!r}")
        topic, number, replicas = row.get("topic"), row.get("partition"), row.get("replicas")
        if not isinstance(topic, str) or not topic:
            raise wrong(f"{path}.topic", "expected a topic's name")
        if not _is_number(number):
            raise wrong(f"{path}.partition", f"expected a number, found {str(number)[:40]}")
        if not isinstance(replicas, list) or not replicas or not all(map(_is_number, replicas)):
            raise wrong(f"{path}.replicas", f"expected a list of broker numbers, found {str(replicas)[:40]}")
        if len(set(replicas)) < len(replicas):
            raise wrong(f"{path}.replicas", f"a broker is there twice, which is one copy: {str(replicas)[:40]}")
        log_dirs = row.get("log_dirs")
        if log_dirs is not None and (not isinstance(log_dirs, list) or len(log_dirs) != len(replicas)):
            raise wrong(f"{path}.log_dirs", f"expected one for each of the {len(replicas)} replicas")
        # The file tells no leaders: the preferred one is taken to lead.
        topics[topic].append(Row(number=number, leader=replicas[0], replicas=replicas))  # type: ignore[arg-type]
    return _source(topics, where)


def reassignment_json(
    rows: Iterable[tuple[str, int, Sequence[int]]], log_dirs: Iterable[Sequence[str]] = repeat(())
) -> bytes:
    """The file that `kafka-reassign-partitions --execute` takes, of (topic, partition, broker numbers).

    `log_dirs` has a directory for each replica of a row; without them the brokers choose.
    """
    parts = [
        orjson.dumps(
            {
                "topic": topic,
                "partition": number,
                "replicas": list(replicas),
                "log_dirs": list(dirs) or ["any"] * len(replicas),
            }
        )
        for (topic, number, replicas), dirs in zip(rows, log_dirs, strict=False)
    ]
    return b'{"version":1,"partitions":[\n' + b",\n".join(parts) + b"\n]}\n"


def _is_number(value: Any) -> bool:
    return isinstance(value, int) and not isinstance(value, bool) and 0 <= value < 2**31


def _source(topics: Mapping[str, Sequence[Row]], where: str) -> Source:
    brokers = sorted({b for rows in topics.values() for row in rows for b in row.replicas})
    return Source(
        where=where,
        brokers=[BrokerRow(id=b) for b in brokers],
        topics=[_columns(name, rows, where) for name, rows in topics.items()],
        warnings=(NO_SIZES, NO_RACKS),
    )


def _columns(name: str, rows: Sequence[Row], where: str) -> TopicColumns:
    width = max(len(row.replicas) for row in rows)
    if width > MAX_WIDTH:
        raise invalid(f"topic {name}: a partition has {width} replicas", where)
    replicas = np.full((len(rows), width), NONE, dtype=np.int64)
    for n, row in enumerate(rows):
        replicas[n, : len(row.replicas)] = row.replicas
    moving = np.array([row.moving for row in rows])
    in_sync = [row.replicas if row.in_sync is None else row.in_sync for row in rows]
    return TopicColumns(
        name=name,
        numbers=np.array([row.number for row in rows], dtype=np.int64),
        replicas=replicas,
        leaders=np.array([row.leader for row in rows], dtype=np.int64),
        size_bytes=np.ones(len(rows), dtype=np.int64),
        busy=moving if moving.any() else None,
        late=late_of([row.replicas for row in rows], in_sync, [row.offline for row in rows]),
    )
