"""Lag as time: how old the next record is, how fast a group reads, and when it will have caught up. Pure."""

from __future__ import annotations

from collections.abc import Mapping, Sequence
from dataclasses import dataclass, replace
from itertools import pairwise
from typing import Any

from bdops.components.kafka.facts.lag import UNCOMMITTED_S
from bdops.components.kafka.state import Group
from bdops.core.report import Column, Report, Table
from bdops.core.units import format_duration, format_list, plural

Series = Sequence[tuple[float, int]]
"""An offset at several moments (s), in their order."""

CLOCKS_APART_S = 60.0
"""A record that is further in the future than this has a time that says nothing."""
_MARKER = (
    "the end of a transaction takes an offset and is no record. Some clients never commit past it: the lag stays 1 and "
    "BEHIND grows, with nothing to read. If the producers use no transactions, one record does wait"
)


@dataclass(frozen=True, slots=True, kw_only=True)
class Pace:
    """Of a partition or a group. None is not known. `lag` is in records, `behind_s` the age of the first unread one."""

    lag: int | None
    behind_s: float | None = None
    written_per_s: float | None = None
    read_per_s: float | None = None

    @property
    def may_be_marker(self) -> bool:
        """Whether a partition rests one offset before its end. Offsets do not tell a marker from a record there."""
        is_fresh = self.behind_s is not None and self.behind_s <= UNCOMMITTED_S
        return self.lag == 1 and not (is_fresh or self.read_per_s or self.written_per_s)


def pace_of(committed: Series, ends: Series, start: int, age_s: float | None) -> Pace:
    """Of one partition. `start`: where its log begins now. `age_s`: of the first unread record, by its own time."""
    if not ends or not committed:
        return Pace(lag=None)
    lag = max(0, ends[-1][1] - max(committed[-1][1], start))
    behind_s = 0.0 if not lag else None if age_s is None or age_s < -CLOCKS_APART_S else max(0.0, age_s)
    return Pace(lag=lag, behind_s=behind_s, written_per_s=_slope(ends), read_per_s=read_per_s(committed))


def read_per_s(committed: Series) -> float | None:
    """Records a second. An offset moves in jumps, every 5 s as a rule, so that is measured from one jump to another.

    Over the whole time where there are fewer than two, or where they stopped or began within it.
    """
    jumps = [after for before, after in pairwise(committed) if after[1] != before[1]]
    if len(jumps) >= 2:
        every_s = (jumps[-1][0] - jumps[0][0]) / (len(jumps) - 1)
        if max(jumps[0][0] - committed[0][0], committed[-1][0] - jumps[-1][0]) <= 2 * every_s:
            return _slope(jumps)
    return _slope(committed)


def _slope(series: Series) -> float | None:
    span_s = series[-1][0] - series[0][0]
    return (series[-1][1] - series[0][1]) / span_s if span_s > 0 else None


def together(paces: Sequence[Pace]) -> Pace:
    """Of a group: the sums, and the oldest record. What is not known of one partition is not known of the group."""

    def of_all(name: str, combine: Any) -> Any:
        values = [getattr(p, name) for p in paces]
        return None if None in values else combine([0, *values])

    return Pace(
        lag=of_all("lag", sum),
        behind_s=of_all("behind_s", max),
        written_per_s=of_all("written_per_s", sum),
        read_per_s=of_all("read_per_s", sum),
    )


def outlook(pace: Pace, group: Group, over_s: float) -> tuple[float | None, str]:
    """In how many seconds it has caught up, if rates stay so (None: never, or not known), and that in words."""
    if pace.lag is None:
        return None, "not known: a broker does not answer"
    if not pace.lag:
        return 0.0, "caught up"
    if pace.read_per_s is None or pace.written_per_s is None:
        return None, "not measured"
    if pace.read_per_s < 0:
        return None, "went back"
    if not pace.read_per_s:
        stopped = not group.has_members and not group.assigns_itself
        return None, "stopped" if stopped else f"no commit in {format_duration(over_s)}"
    if pace.read_per_s > pace.written_per_s * 1.1 or pace.lag > pace.read_per_s * UNCOMMITTED_S:
        gain = pace.read_per_s - pace.written_per_s
        return (pace.lag / gain, "catches up") if gain > 0 else (None, "does not catch up")
    return 0.0, "keeps up"


_COLUMNS = (
    Column("lag"),
    Column("behind_s", "behind", "s"),
    Column("written_per_s", "in/s"),
    Column("read_per_s", "read/s"),
    Column("caught_up_in_s", "needs", "s"),
    Column("outlook"),
)


def lag_report(
    found: Mapping[Group, Mapping[str, Pace]],
    over_s: float,
    *,
    each_partition: bool,
    unread: Sequence[str] = (),
    uncommitted: Mapping[str, Sequence[str]] | None = None,
) -> Report:
    """One row a group, the furthest behind first; or one a partition. `unread`: whose groups are missing.

    `uncommitted`: by group, the partitions that get records and of which it has no offset, and so no lag.
    """
    rows = []
    for group, paces in found.items():
        never = (uncommitted or {}).get(group.name, ())
        if each_partition:
            for name, pace in paces.items():
                row = {"partition": name, **_row(group, pace, over_s)}
                row["outlook"] += "; perhaps only a marker is left" if pace.may_be_marker else ""
                rows.append(row)
            blank = _row(group, Pace(lag=None), over_s) | {"outlook": "not known without a commit"}
            rows += [{"partition": name, **blank} for name in never]
            continue
        row = _row(group, together(list(paces.values())), over_s)
        still = sum(bool(p.lag) and p.read_per_s == 0 and not p.may_be_marker for p in paces.values())
        if still and row["read_per_s"]:
            row["outlook"] += f"; {plural(still, 'partition')} did not move"
        if markers := sum(p.may_be_marker for p in paces.values()):
            row["outlook"] += f"; perhaps only a marker is left in {plural(markers, 'partition')}"
        if never:
            row["outlook"] += f"; {plural(len(never), 'partition')} without a commit"
        rows.append(row)
    if not each_partition:
        rows.sort(key=lambda row: (-(row["behind_s"] or 0), -(row["lag"] or 0)))
    told = [plural(len(found), "group")]
    told += [f"rates are records a second, over {format_duration(over_s)}"] if over_s and found else []
    every = [pace for paces in found.values() for pace in paces.values()]
    if timeless := sum(bool(p.lag) and p.behind_s is None and not p.may_be_marker for p in every):
        told.append(f"{plural(timeless, 'partition')} without a time: not found within --timeout, or in the future")
    told += [f"groups are not known of {format_list(unread, 3)}"] if unread else []
    lacking = unread or any((uncommitted or {}).values()) or any(row["lag"] is None for row in rows)
    first = (Column("group"), Column("partition")) if each_partition else (Column("group"),)
    return Report(
        status="warning" if lacking else "ok",
        summary="; ".join(told),
        facts={"_over_s": over_s} | ({"a marker": _MARKER} if any(p.may_be_marker for p in every) else {}),
        tables=(Table(name="partitions" if each_partition else "groups", columns=(*first, *_COLUMNS), rows=rows),),
    )


def _row(group: Group, pace: Pace, over_s: float) -> dict[str, Any]:
    in_s, words = outlook(pace, group, over_s)
    shown = replace(pace, written_per_s=_rounded(pace.written_per_s), read_per_s=_rounded(pace.read_per_s))
    return {
        "group": group.name,
        "lag": shown.lag,
        "behind_s": _rounded(shown.behind_s),
        "written_per_s": shown.written_per_s,
        "read_per_s": shown.read_per_s,
        "caught_up_in_s": _rounded(in_s),
        "outlook": words,
    }


def _rounded(value: float | None) -> float | None:
    return None if value is None else round(value) if abs(value) >= 10 else round(value, 2)
