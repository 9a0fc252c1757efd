"""Compares two snapshots, or a snapshot and the cluster, by their indices and global state."""

from __future__ import annotations

from collections.abc import Mapping
from dataclasses import asdict, dataclass

from bdops.components.es.collect.global_state import PARTS, Difference, RecordedState, global_differences
from bdops.components.es.collect.snapshot_records import IndexSize
from bdops.core.report import Report
from bdops.snapshots.reports import difference_report

INDICES = "indices"
ALL_PARTS = (INDICES, *PARTS)
MERGED, MERGED_BYTES = 0.5, 1 << 20
"""A live index's size only counts as different beyond this fraction and this many bytes, because merges change it."""


@dataclass(frozen=True, slots=True, kw_only=True)
class Side:
    """One side of a comparison. If `state` is unknown, `why_not` says why.

    `without` means that it has no global state at all, and `live` that it is the cluster itself.
    """

    name: str
    indices: Mapping[str, IndexSize]
    state: RecordedState | None = None
    without: bool = False
    live: bool = False
    why_not: str = ""


def differences(before: Side, after: Side, parts: tuple[str, ...] = ALL_PARTS) -> tuple[list[Difference], list[str]]:
    """Return the differences by part and name, and what could not be compared."""
    live = before.live or after.live
    result = _index_differences(before.indices, after.indices, live=live) if INDICES in parts else []
    wanted = [part for part in PARTS if part in parts]
    if not wanted or before.without or after.without:
        return result, []
    if before.state is None or after.state is None:
        return result, [side.why_not for side in (before, after) if side.state is None]
    differ, unreadable = global_differences(before.state.state, after.state.state)
    result += [d for d in differ if d.part in wanted]
    return result, [f"{part}: reading it is not permitted" for part in unreadable if part in wanted]


def report(before: Side, after: Side, parts: tuple[str, ...] = ALL_PARTS) -> Report:
    """Report the differences. The status is unknown if something could not be compared."""
    result, not_compared = differences(before, after, parts)
    both = (before, after)
    facts = {
        "without global state": ", ".join(s.name for s in both if s.without) or None,
        "changed while it was made": ", ".join(s.name for s in both if s.state and s.state.changed) or None,
    }
    rows = [{**asdict(d), "change": d.change} for d in result]
    return difference_report(rows, (before.name, after.name), not_compared, **facts)


def _index_differences(
    before: Mapping[str, IndexSize], after: Mapping[str, IndexSize], *, live: bool
) -> list[Difference]:
    result: list[Difference] = []
    for name in sorted({*before, *after}):
        old, new = before.get(name), after.get(name)
        if old is None or new is None:
            existing = new or old
            size = existing.size_bytes if existing else None
            value = "an index" if size is None else size
            what = "" if size is None else "bytes"
            sides = (None, value) if old is None else (value, None)
            result.append(Difference(part=INDICES, name=name, what=what, before=sides[0], after=sides[1]))
            continue
        for what, a, b in (("shards", old.shards, new.shards), ("bytes", old.size_bytes, new.size_bytes)):
            if a is None or b is None or a == b:
                continue
            if not live or what == "shards" or abs(a - b) > max(MERGED * max(a, b), MERGED_BYTES):
                result.append(Difference(part=INDICES, name=name, what=what, before=a, after=b))
    return result
