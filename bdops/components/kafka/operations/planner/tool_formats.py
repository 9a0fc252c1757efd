"""The formats of Kafka's own tools: kafka-reassign-partitions JSON and `kafka-topics --describe` output.

Neither has sizes or racks. Every replica gets the size 1, and the brokers are those that occur.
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
    late_column,
)

NO_SIZES = "this file has no sizes, so all replicas count as equal"
NO_RACKS = "this file has no racks, so they are ignored unless you add --racks FILE"

_CURRENT = "Current partition replica assignment"


def read_describe(text: str, where: str) -> Source:
    """Read the output of `kafka-topics --describe`. Raises ConfigError."""
    output = parse_describe_output(text, where)
    if output.partial:
        raise invalid(output.partial, where, hint=WHOLE_OUTPUT)
    source = _source(output.topics, where)
    down = output.down()
    names = ", ".join(map(str, sorted(down)))
    return replace(
        source,
        warnings=(
            *source.warnings,
            *([f"treated as down, because they are in no ISR: broker {names}"] if down else []),
        ),
        brokers=[replace(b, live=b.id not in down) for b in source.brokers],
        topics=[replace(t, min_in_sync=output.min_in_sync.get(t.name, 0)) for t in source.topics],
    )


def generated_json(text: str) -> str | None:
    """Extract the current assignment from the output of `kafka-reassign-partitions --generate`, or return None."""
    lines = iter(text.splitlines())
    for line in lines:
        if line.strip().startswith(_CURRENT):
            return next((x for x in lines if x.strip()), "")
    return None


def read_reassignment(content: Mapping[str, Any], where: str) -> Source:
    """Read a parsed reassignment file. Raises ConfigError."""

    def wrong(path: str, problem: str) -> Exception:
        return invalid(f"at {path}: {problem}", where, hint="the format is that of kafka-reassign-partitions")

    # Kafka's own tool defaults to version 1.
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
            raise wrong(f"{path}.replicas", f"expected a list of broker IDs, found {str(replicas)[:40]}")
        if len(set(replicas)) < len(replicas):
            raise wrong(f"{path}.replicas", f"a broker is listed twice: {str(replicas)[:40]}")
        log_dirs = row.get("log_dirs")
        if log_dirs is not None and (not isinstance(log_dirs, list) or len(log_dirs) != len(replicas)):
            raise wrong(f"{path}.log_dirs", f"expected one for each of the {len(replicas)} replicas")
        # The file has no leaders, so assume the preferred ones.
        topics[topic].append(Row(number=number, leader=replicas[0], replicas=replicas))  # type: ignore[arg-type]
    return _source(topics, where)


def reassignment_json(
    rows: Iterable[tuple[str, int, Sequence[int]]], log_dirs: Iterable[Sequence[str]] = repeat(())
) -> bytes:
    """Encode (topic, partition, broker IDs) rows for `kafka-reassign-partitions --execute`.

    `log_dirs` has a directory for each replica of each row. Without it the brokers choose.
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
        late=late_column([row.replicas for row in rows], in_sync, [row.offline for row in rows]),
    )
