"""Find the timestamp of the record at an offset, for many partitions at once.

Brokers answer ListOffsets (time to offset) cheaply from an index, while the reverse lookup would mean fetching records.
So this module searches over time until ListOffsets returns the wanted offset.
"""

from __future__ import annotations

from collections import Counter
from collections.abc import Callable, Iterable, Mapping
from dataclasses import dataclass

OffsetLookup = Callable[[Mapping[str, int]], Mapping[str, tuple[int, int]]]
"""Maps each partition's time (ms) to the (offset, timestamp) of its first record at or after that time.

Partitions with only older records, or without a response, are omitted.
"""

EARLIEST_MS = 0


@dataclass
class _Range:
    """A search interval. `low_ms` resolves to `low_at` (at or before the offset), `high_ms` to `high_at` (after it)."""

    low_ms: int
    low_at: int
    high_ms: int
    high_at: int


def split_into_batches(positions: Iterable[tuple[str, int]]) -> list[dict[str, int]]:
    """Split (partition, offset) pairs into batches with at most one offset per partition."""
    batches: list[dict[str, int]] = []
    taken: Counter[str] = Counter()
    for name, offset in positions:
        if taken[name] == len(batches):
            batches.append({})
        batches[taken[name]][name] = offset
        taken[name] += 1
    return batches


def find_timestamps(
    offsets: Mapping[str, int], last: Mapping[str, tuple[int, int]], look_up: OffsetLookup, rounds: int
) -> dict[str, int]:
    """Return the timestamp (ms) of the record at each offset, for those found within `rounds` requests.

    The offsets must be below the log ends. `last` has each partition's record with the largest timestamp, as (offset,
    timestamp). A consumer that seeks to a returned timestamp starts at or before the offset.
    """
    timestamps: dict[str, int] = {}
    ranges: dict[str, _Range] = {}
    first = look_up(dict.fromkeys((p for p in offsets if p in last), EARLIEST_MS))
    for name, (at, timestamp) in first.items():
        last_at, last_ms = last[name]
        if offsets[name] <= at:
            timestamps[name] = timestamp
        elif offsets[name] >= last_at or timestamp == last_ms:
            timestamps[name] = last_ms
        else:
            ranges[name] = _Range(timestamp, at, last_ms + 1, last_at)
    for number in range(rounds):
        if not ranges:
            break
        probes = {name: _probe(r, offsets[name], halve=number % 2 == 1) for name, r in ranges.items()}
        answers = look_up(probes)
        for name, probe in probes.items():
            if name not in answers:
                del ranges[name]
                continue
            at, timestamp = answers[name]
            interval = ranges[name]
            if at == offsets[name]:
                timestamps[name] = timestamp
                del ranges[name]
                continue
            if at < offsets[name]:
                interval.low_ms, interval.low_at = max(timestamp, probe), at
            else:
                interval.high_ms, interval.high_at = probe, at
            if interval.high_ms - interval.low_ms <= 1:
                # Several records share this timestamp, and the wanted one is not the first of them.
                timestamps[name] = interval.low_ms
                del ranges[name]
    return timestamps


def _probe(interval: _Range, offset: int, *, halve: bool) -> int:
    """Return a time strictly inside the interval, by interpolation or by bisection."""
    span_ms = interval.high_ms - interval.low_ms
    share = (
        0.5
        if halve or interval.high_at <= interval.low_at
        else (offset - interval.low_at) / (interval.high_at - interval.low_at)
    )
    return interval.low_ms + min(max(1, int(span_ms * share)), max(1, span_ms - 1))
