"""The report of `bdops kafka lag`: lag as time, consumption rates, and the time to catch up."""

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
"""Pairs of time (s) and offset, in order."""

MAX_CLOCK_SKEW_S = 60.0
"""A timestamp that is further in the future than this is ignored."""
_MARKER = (
    "A transaction marker takes an offset but is not a record. Some clients never commit past it, so the lag "
    "stays 1 and BEHIND grows. Without transactions, one record is really waiting."
)


@dataclass(frozen=True, slots=True, kw_only=True)
class LagRate:
    """The lag and rates of a partition or group.

    `behind_s` is the age of the first unread record. None means unknown.
    """

    lag: int | None
    behind_s: float | None = None
    written_per_s: float | None = None
    read_per_s: float | None = None

    @property
    def may_be_marker(self) -> bool:
        """Whether a partition rests one offset before its end, which may be a transaction marker."""
        is_fresh = self.behind_s is not None and self.behind_s <= UNCOMMITTED_S
        return self.lag == 1 and not (is_fresh or self.read_per_s or self.written_per_s)


def partition_rate(committed: Series, ends: Series, start: int, age_s: float | None) -> LagRate:
    """Compute a partition's rates. `start` is its log start offset, and `age_s` the age of the first unread record."""
    if not ends or not committed:
        return LagRate(lag=None)
    lag = max(0, ends[-1][1] - max(committed[-1][1], start))
    behind_s = 0.0 if not lag else None if age_s is None or age_s < -MAX_CLOCK_SKEW_S else max(0.0, age_s)
    return LagRate(lag=lag, behind_s=behind_s, written_per_s=_slope(ends), read_per_s=read_per_s(committed))


def read_per_s(committed: Series) -> float | None:
    """Return the records consumed per second.

    Offsets advance in commits, usually every 5 s, so this measures from the first commit to the last. It uses the whole
    period if there are fewer than two commits, or if they started or stopped within it.
    """
    commits = [after for before, after in pairwise(committed) if after[1] != before[1]]
    if len(commits) >= 2:
        every_s = (commits[-1][0] - commits[0][0]) / (len(commits) - 1)
        if max(commits[0][0] - committed[0][0], committed[-1][0] - commits[-1][0]) <= 2 * every_s:
            return _slope(commits)
    return _slope(committed)


def _slope(series: Series) -> float | None:
    span_s = series[-1][0] - series[0][0]
    return (series[-1][1] - series[0][1]) / span_s if span_s > 0 else None


def group_rate(rates: Sequence[LagRate]) -> LagRate:
    """Combine the partitions of a group. A value that is unknown for one partition is unknown for the group."""

    def combined(name: str, combine: Any) -> Any:
        values = [getattr(p, name) for p in rates]
        return None if None in values else combine([0, *values])

    return LagRate(
        lag=combined("lag", sum),
        behind_s=combined("behind_s", max),
        written_per_s=combined("written_per_s", sum),
        read_per_s=combined("read_per_s", sum),
    )


def estimate_catch_up(rate: LagRate, group: Group, over_s: float) -> tuple[float | None, str]:
    """Return the seconds until a group catches up at these rates (None: never or unknown), and a description."""
    if rate.lag is None:
        return None, "unknown: a broker does not respond"
    if not rate.lag:
        return 0.0, "caught up"
    if rate.read_per_s is None or rate.written_per_s is None:
        return None, "not measured"
    if rate.read_per_s < 0:
        return None, "went back"
    if not rate.read_per_s:
        stopped = not group.has_members and not group.is_self_assigned
        return None, "stopped" if stopped else f"no commit in {format_duration(over_s)}"
    if rate.read_per_s > rate.written_per_s * 1.1 or rate.lag > rate.read_per_s * UNCOMMITTED_S:
        gain = rate.read_per_s - rate.written_per_s
        return (rate.lag / gain, "catches up") if gain > 0 else (None, "does not catch up")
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
    groups: Mapping[Group, Mapping[str, LagRate]],
    over_s: float,
    *,
    each_partition: bool,
    unread: Sequence[str] = (),
    uncommitted: Mapping[str, Sequence[str]] | None = None,
) -> Report:
    """Return one row per group, the furthest behind first, or one row per partition.

    `unread` names the brokers whose groups are missing. `uncommitted` has each group's partitions without an offset.
    """
    uncommitted = uncommitted or {}
    if each_partition:
        rows = [
            row for g, rates in groups.items() for row in _partition_rows(g, rates, uncommitted.get(g.name, ()), over_s)
        ]
    else:
        rows = [_group_row(g, list(rates.values()), uncommitted.get(g.name, ()), over_s) for g, rates in groups.items()]
        rows.sort(key=lambda row: (-(row["behind_s"] or 0), -(row["lag"] or 0)))
    partitions = [rate for rates in groups.values() for rate in rates.values()]
    is_incomplete = unread or any(uncommitted.values()) or any(row["lag"] is None for row in rows)
    first = (Column("group"), Column("partition")) if each_partition else (Column("group"),)
    return Report(
        status="warning" if is_incomplete else "ok",
        summary=_summary(len(groups), partitions, over_s, unread),
        facts={"_over_s": over_s} | ({"a marker": _MARKER} if any(p.may_be_marker for p in partitions) else {}),
        tables=(Table(name="partitions" if each_partition else "groups", columns=(*first, *_COLUMNS), rows=rows),),
    )


def _summary(groups: int, partitions: Sequence[LagRate], over_s: float, unread: Sequence[str]) -> str:
    parts = [plural(groups, "group")]
    if over_s and groups:
        parts.append(f"rates are records per second over {format_duration(over_s)}")
    if undated := sum(bool(p.lag) and p.behind_s is None and not p.may_be_marker for p in partitions):
        parts.append(f"{plural(undated, 'partition')} without a time: not found within --timeout, or in the future")
    if unread:
        parts.append(f"no groups from {format_list(unread, 3)}")
    return "; ".join(parts)


def _partition_rows(
    group: Group, rates: Mapping[str, LagRate], uncommitted: Sequence[str], over_s: float
) -> list[dict[str, Any]]:
    rows = []
    for name, rate in rates.items():
        row = {"partition": name, **_row(group, rate, over_s)}
        row["outlook"] += "; perhaps only a marker is left" if rate.may_be_marker else ""
        rows.append(row)
    blank = _row(group, LagRate(lag=None), over_s) | {"outlook": "unknown without a commit"}
    return rows + [{"partition": name, **blank} for name in uncommitted]


def _group_row(group: Group, rates: Sequence[LagRate], uncommitted: Sequence[str], over_s: float) -> dict[str, Any]:
    row = _row(group, group_rate(rates), over_s)
    stalled = sum(bool(p.lag) and p.read_per_s == 0 and not p.may_be_marker for p in rates)
    if stalled and row["read_per_s"]:
        row["outlook"] += f"; {plural(stalled, 'partition')} did not move"
    if markers := sum(p.may_be_marker for p in rates):
        row["outlook"] += f"; perhaps only a marker is left in {plural(markers, 'partition')}"
    if uncommitted:
        row["outlook"] += f"; {plural(len(uncommitted), 'partition')} without a commit"
    return row


def _row(group: Group, rate: LagRate, over_s: float) -> dict[str, Any]:
    in_s, description = estimate_catch_up(rate, group, over_s)
    shown = replace(rate, written_per_s=_rounded(rate.written_per_s), read_per_s=_rounded(rate.read_per_s))
    return {
        "group": group.name,
        "lag": shown.lag,
        "behind_s": _rounded(shown.behind_s),
        "written_per_s": shown.written_per_s,
        "read_per_s": shown.read_per_s,
        "caught_up_in_s": _rounded(in_s),
        "outlook": description,
    }


def _rounded(value: float | None) -> float | None:
    return None if value is None else round(value) if abs(value) >= 10 else round(value, 2)
