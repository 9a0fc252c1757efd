"""Explain from plan.json why a replica leaves one broker and goes to another."""

from __future__ import annotations

from collections import Counter
from collections.abc import Iterator, Mapping, Sequence
from typing import Any

import numpy as np

from bdops.components.kafka.operations.planner.plan_file import PartitionChange, PlanFile
from bdops.components.kafka.state import split_partition
from bdops.core.report import Column, Report, Table
from bdops.core.units import format_size, plural
from bdops.errors import UsageError
from bdops.placement.domains import domain_cap

_NOUNS = {"count": "replicas", "bytes": "bytes", "leaders": "leaders", "bytes-in": "bytes per second"}


def explain(plan: PlanFile, partition: str) -> Report:
    """Return one row for each replica that leaves, arrives or becomes leader. Raises UsageError for an invalid name."""
    try:
        topic, number = split_partition(partition)
    except ValueError:
        raise UsageError(f"{partition!r} is not a partition", hint="Use TOPIC-PARTITION, such as orders-3.") from None
    move = next((m for m in plan.moves if m.partition == number and m.topic == topic), None)
    if move is None:
        return Report(
            summary=f"{partition} is not in the plan: its replicas and preferred leader do not change",
            facts={"partition": partition, "_changes": False},
        )
    rows = list(_rows(plan, move))
    size = "unknown" if all(m.size_bytes == 1 for m in plan.moves) else format_size(move.size_bytes)
    facts = {
        "partition": partition,
        "size": size,
        "_size_bytes": move.size_bytes,
        "_changes": True,
        "before": list(move.old),
        "after": list(move.new),
    }
    columns = (Column("change"), Column("why"))
    return Report(
        summary=f"{partition}: {plural(len(move.added), 'replica')} to copy; size of each: {size}",
        facts=facts,
        tables=(Table(name="reasons", columns=columns, rows=rows),),
    )


def _rows(plan: PlanFile, move: PartitionChange) -> Iterator[dict[str, Any]]:
    """Yield the changes of a partition, pairing each added replica with a removed one."""
    removed, added = list(move.removed), list(move.added)
    for source, target in zip(removed, added, strict=False):
        yield {
            "change": f"broker {source} -> broker {target}",
            "why": f"{_source_reason(plan, move, source)}; {_target_reason(plan, move, target)}",
            "from": source,
            "to": target,
        }
    for target in added[len(removed) :]:
        yield {
            "change": f"-> broker {target}",
            "why": f"{_factor(move)}; {_target_reason(plan, move, target)}",
            "from": None,
            "to": target,
        }
    for source in removed[len(added) :]:
        reason = _forced_reason(plan, move, source) or _source_load(plan, source)
        yield {"change": f"broker {source} ->", "why": f"{_factor(move)}; {reason}", "from": source, "to": None}
    leader = move.leader if move.leader >= 0 else move.old[0]
    if move.new[0] != leader:
        yield {
            "change": f"leader {leader} -> {move.new[0]}",
            "why": _leader_reason(plan, move, leader),
            "from": leader,
            "to": move.new[0],
        }
    elif not removed and not added:
        yield {
            "change": f"order {list(move.old)} -> {list(move.new)}",
            "why": f"broker {leader} leads now and becomes the preferred leader",
            "from": None,
            "to": None,
        }


def _factor(move: PartitionChange) -> str:
    return f"the replication factor goes from {len(move.old)} to {len(move.new)}"


def _source_reason(plan: PlanFile, move: PartitionChange, broker: int) -> str:
    return _forced_reason(plan, move, broker) or _source_load(plan, broker)


def _forced_reason(plan: PlanFile, move: PartitionChange, broker: int) -> str | None:
    """Return the reason that forces a replica to leave: a drained or dead broker, or too many replicas in a rack."""
    row = plan.brokers[broker]
    if row.get("draining"):
        return f"broker {broker} is being drained"
    if not row.get("live", True):
        return f"broker {broker} is down"
    for level, noun in (("rack", "rack"), ("update_domain", "update domain")):
        domain = row.get(level)
        if domain is None:
            continue
        in_domain = sum(plan.brokers[b].get(level) == domain for b in move.old)
        cap = _cap(plan, level, len(move.new))
        if in_domain > cap:
            return f"{in_domain} of its replicas are in {noun} {domain}, and the limit is {cap}"
    return None


def _cap(plan: PlanFile, level: str, factor: int) -> int:
    """Return the replica limit per domain, given the brokers that may receive replicas."""
    receiving = [b for b in plan.brokers.values() if b.get("live", True) and not (b["draining"] or b["excluded"])]
    sizes = Counter(b[level] if b.get(level) is not None else f"broker {b['id']}" for b in receiving)
    return domain_cap(factor, np.array(list(sizes.values()), dtype=np.int64))


def _measures(plan: PlanFile) -> Sequence[str]:
    return [m for m in plan.request.get("balance", []) if m != "leaders"]


def _source_load(plan: PlanFile, broker: int) -> str:
    """Describe the load of the source broker."""
    for measure in _measures(plan):
        load = plan.brokers[broker]["loads"][measure]
        if load["before"] > load["high"]:
            over, limit = _amount(measure, load["before"] - load["high"]), _amount(measure, load["high"])
            return (
                f"broker {broker} has {_amount(measure, load['before'])}, {over} over its band (at most {limit},"
                f" its share is {_amount(measure, load['share'])})"
            )
    for measure in _measures(plan) or ["count"]:
        load = plan.brokers[broker]["loads"][measure]
        if load["before"] > load["share"]:
            return (
                f"broker {broker} has {_amount(measure, load['before'])}, more than its share of "
                f"{_amount(measure, load['share'])}, while others have less"
            )
    return f"broker {broker} exchanges it for a replica that fits nowhere else"


def _target_reason(plan: PlanFile, move: PartitionChange, broker: int) -> str:
    """Describe the load, rack and disk of the target broker."""
    row = plan.brokers[broker]
    reasons = []
    for measure in _measures(plan) or ["count"]:
        load = row["loads"][measure]
        current = f"broker {broker} has {_amount(measure, load['before'])}"
        if "low" in load and load["before"] < load["low"]:
            reasons.append(f"{current}, {_amount(measure, load['low'] - load['before'])} below its band")
            break
        if load["before"] < load["share"]:
            reasons.append(f"{current}, less than its share of {_amount(measure, load['share'])}")
            break
    if not reasons:
        measure = (*_measures(plan), "count")[0]
        reasons.append(f"broker {broker} has capacity: it ends with {_amount(measure, row['loads'][measure]['after'])}")
    rack = row.get("rack")
    if rack is not None:
        others = sum(plan.brokers[b].get("rack") == rack for b in move.new if b != broker)
        reasons.append(f"its rack {rack} has {plural(others, 'other replica') if others else 'no other replica'}")
    if row.get("total_bytes"):
        peak, watermark = row["peak_bytes"] / row["total_bytes"], plan.request.get("watermark", 1.0)
        reasons.append(f"its disks are {peak:.0%} full at the peak (watermark {watermark:.0%})")
    return ", ".join(reasons)


def _leader_reason(plan: PlanFile, move: PartitionChange, leader: int) -> str:
    if leader not in move.new:
        return f"broker {leader} no longer has a replica"
    row = plan.brokers[leader]
    if not row.get("live", True):
        return f"broker {leader} is dead"
    load = row["loads"]["leaders"]
    return f"broker {leader} leads {_leaders(load)}, broker {move.new[0]} {_leaders(_load(plan, move.new[0]))}"


def _load(plan: PlanFile, broker: int) -> Mapping[str, Any]:
    load: Mapping[str, Any] = plan.brokers[broker]["loads"]["leaders"]
    return load


def _leaders(load: Mapping[str, Any]) -> str:
    return f"{load['before']:g} and then {load['after']:g} (share {load['share']:.1f})"


def _amount(measure: str, value: float) -> str:
    if measure.startswith("bytes"):
        return format_size(value)
    number, noun = f"{value:.1f}".removesuffix(".0"), _NOUNS[measure]
    return f"{number} {noun.removesuffix('s') if number == '1' else noun}"
