"""Read and write plan.json, which has everything needed to review, run and undo a plan without the layout.

It holds the request, the figures, the lower bound, each broker's loads, and the old and new replicas of each changed
partition. `layout_digest` shows whether the cluster still matches the plan.
"""

from __future__ import annotations

import hashlib
from collections.abc import Collection, Iterator, Mapping
from dataclasses import dataclass
from pathlib import Path
from typing import Any

import numpy as np
import orjson
from numpy.typing import NDArray

from bdops.components.kafka.operations.planner.assembly import invalid
from bdops.components.kafka.operations.planner.compact import broker_row, write_compact
from bdops.components.kafka.operations.planner.request import PlanOptions
from bdops.components.kafka.operations.planner.tool_formats import reassignment_json
from bdops.placement.capacity import new_dirs
from bdops.placement.figures import PlanFigures, peak_bytes
from bdops.placement.model import Layout
from bdops.storage.atomic import write_output_file
from bdops.user_files.reading import parse_json, read_file, reject_newer_version

COMPONENT = "kafka-plan"
VERSION = 1


@dataclass(frozen=True, slots=True, kw_only=True)
class PartitionChange:
    """A partition whose replica list changes. `leader` is the current leader's ID, or -1."""

    topic: str
    partition: int
    size_bytes: int
    leader: int
    old: tuple[int, ...]
    new: tuple[int, ...]

    @property
    def added(self) -> tuple[int, ...]:
        return tuple(b for b in self.new if b not in self.old)

    @property
    def removed(self) -> tuple[int, ...]:
        return tuple(b for b in self.old if b not in self.new)


@dataclass(frozen=True, slots=True, kw_only=True)
class PlanFile:
    """A parsed plan. `brokers` has each broker's entry by ID, and `content` everything except the moves."""

    where: str
    content: Mapping[str, Any]
    brokers: Mapping[int, Mapping[str, Any]]
    moves: tuple[PartitionChange, ...]

    @property
    def request(self) -> Mapping[str, Any]:
        section: Mapping[str, Any] = self.content["request"]
        return section

    @property
    def figures(self) -> Mapping[str, Any]:
        section: Mapping[str, Any] = self.content["figures"]
        return section


def layout_digest(layout: Layout) -> str:
    """Return a digest of the brokers, racks and replica assignments. Sizes are not included."""
    digest = hashlib.sha256()
    brokers = layout.nodes
    names = [brokers.zones[r] if r >= 0 else None for r in brokers.zone]
    head = [layout.cluster, brokers.ids.tolist(), brokers.live.tolist(), names, list(layout.groups)]
    digest.update(orjson.dumps(head))
    ids = np.append(brokers.ids, np.int32(-1))
    for column in (layout.first.astype("<i8"), layout.numbers.astype("<i4"), ids[layout.copies].astype("<i4")):
        digest.update(np.ascontiguousarray(column).tobytes())
    return f"sha256:{digest.hexdigest()}"


def figures_to_json(plan: PlanFigures) -> dict[str, Any]:
    """Return a plan's figures under their JSON keys. Gaps and imbalances are fractions."""
    bound = plan.solution.bound
    return {
        "moved_replicas": plan.change.moved_copies,
        "moved_bytes": plan.change.moved_bytes,
        "leader_changes": plan.change.leader_changes,
        "lower_bound": bound.moved_bytes,
        "lower_bound_replicas": bound.moved_copies,
        "bound_why": bound.why,
        "gap": _rounded(plan.gap),
        "gap_replicas": _rounded(plan.gap_copies),
        "optimal": plan.solution.optimal,
        "method": plan.solution.method,
        "imbalance_of": plan.measure,
        "imbalance_before": round(plan.imbalance(after=False), 6),
        "imbalance_after": round(plan.imbalance(after=True), 6),
        "imbalances": {m: [round(plan.imbalance(after=a, measure=m), 6) for a in (False, True)] for m in plan.before},
        "busiest_in_bytes": int(plan.change.in_bytes.max(initial=0)),
        "busiest_out_bytes": int(plan.change.out_bytes.max(initial=0)),
    }


def _rounded(value: float | None) -> float | None:
    return None if value is None else round(value, 6)


def request_to_json(plan: PlanFigures) -> dict[str, Any]:
    """Return the request with IDs and names instead of indexes."""
    request, layout = plan.request, plan.layout
    return {
        "balance": list(request.balance),
        "tolerance": {m: request.tolerance[m] for m in request.balance},
        "drain": [int(layout.nodes.ids[b]) for b in sorted(request.drain)],
        "exclude": [int(layout.nodes.ids[b]) for b in sorted(request.exclude)],
        "factors": {layout.groups[t]: f for t, f in sorted(request.factors.items())},
        "pinned_partitions": 0 if request.pinned is None else int(request.pinned.sum()),
        "watermark": request.watermark,
        "max_moves": request.max_moves,
        "max_move_bytes": request.max_move_bytes,
        "topic_spread": request.group_spread,
        "survive_loss": request.survive_loss,
        "repair_racks": request.repair_zones,
        "to": [int(layout.nodes.ids[b]) for b in sorted(request.to)],
    }


def partition_changes(plan: PlanFigures) -> Iterator[PartitionChange]:
    """Yield every changed partition, in the layout's order."""
    for topic, number, size, leader, old, new in _changes(plan):
        yield PartitionChange(
            topic=topic, partition=number, size_bytes=size, leader=leader, old=tuple(old), new=tuple(new)
        )


def _changes(plan: PlanFigures) -> Iterator[tuple[str, int, int, int, list[int], list[int]]]:
    """Yield the changes as plan.json stores them, in chunks: a million at once would take half a gigabyte."""
    layout, changed = plan.layout, plan.change.rows
    ids = np.append(layout.nodes.ids, np.int32(-1))

    def brokers(replicas: NDArray[np.int16]) -> list[list[int]]:
        return [[b for b in row if b >= 0] if -1 in row else row for row in ids[replicas].tolist()]

    for rows in np.array_split(changed, len(changed) // 10_000 + 1):
        topics = np.searchsorted(layout.first, rows, side="right") - 1
        yield from zip(
            [layout.groups[topic] for topic in topics.tolist()],
            layout.numbers[rows].tolist(),
            layout.size_bytes[rows].tolist(),
            ids[layout.leader[rows]].tolist(),
            brokers(layout.copies[rows]),
            brokers(plan.solution.copies[rows]),
            strict=True,
        )


def write_files(plan: PlanFigures, options: PlanOptions, *, command: str, cordoned_dirs: Collection[int]) -> list[str]:
    """Write the requested files, and return a message for each. Raises OperationFailed."""
    messages = []
    if options.layout_out:
        with write_output_file(options.layout_out, "the layout") as file:
            write_compact(plan.layout, file, cordoned_dirs)
    if options.plan_out:
        write_plan(plan, options.plan_out, command=command)
        messages.append(f"plan: {options.plan_out}")
    if options.reassignment_json:
        rollback = write_reassignment(plan, options.reassignment_json)
        messages.append(f"reassignment: {options.reassignment_json}; rollback: {rollback}")
    return messages


def write_plan(plan: PlanFigures, path: Path, *, command: str) -> None:
    """Write plan.json deterministically, one move per line. Raises OperationFailed."""
    head = {
        "component": COMPONENT,
        "version": VERSION,
        "command": command,
        "cluster": plan.layout.cluster,
        "layout_digest": layout_digest(plan.layout),
        "request": request_to_json(plan),
        "figures": figures_to_json(plan),
        "residual": list(plan.solution.residual),
        "brokers": [_broker(plan, n) for n in range(len(plan.layout.nodes))],
    }
    with write_output_file(path, "the plan") as file:
        file.write(orjson.dumps(head, option=orjson.OPT_INDENT_2).rstrip()[:-1].rstrip() + b',\n  "moves": [')
        for n, row in enumerate(_changes(plan)):
            file.write((b",\n" if n else b"\n") + orjson.dumps(row))
        file.write(b"\n  ]\n}\n")


def write_reassignment(plan: PlanFigures, path: Path) -> Path:
    """Write the plan and its rollback for kafka-reassign-partitions.

    Return the rollback's path. Raises OperationFailed.
    """
    rollback = path.with_name(f"{path.stem}-rollback{path.suffix or '.json'}")
    moves = list(partition_changes(plan))
    with write_output_file(rollback, "the rollback") as back, write_output_file(path, "the reassignment") as file:
        back.write(reassignment_json((m.topic, m.partition, m.old) for m in moves))
        file.write(reassignment_json(((m.topic, m.partition, m.new) for m in moves), _directories(plan)))
    return rollback


def _directories(plan: PlanFigures) -> Iterator[list[str]]:
    """Yield the log directories of each changed partition. They are `any`, except for new replicas on JBOD brokers."""
    data_dirs, change = plan.layout.data_dirs, plan.change
    chosen = new_dirs(plan.layout, plan.request, plan.solution.copies)[change.rows]
    for replicas, dirs in zip(plan.solution.copies[change.rows].tolist(), chosen.tolist(), strict=True):
        present = [d for b, d in zip(replicas, dirs, strict=False) if b >= 0]
        yield ["any" if d < 0 or data_dirs is None else data_dirs.paths[d] for d in present]


def read_plan(path: Path) -> PlanFile:
    """Read plan.json. Raises ConfigError (STATE_INVALID)."""
    where = str(path)
    try:
        content = parse_json(read_file(path, "the plan"), where, code="STATE_INVALID")
    except ValueError as e:
        raise invalid(f"the plan is not JSON: {e}", where) from None
    if isinstance(content, dict) and content.get("component") == COMPONENT:
        reject_newer_version(content.get("version"), VERSION, "the plan", where, code="STATE_INVALID")
    if not isinstance(content, dict) or content.get("component") != COMPONENT or content.get("version") != VERSION:
        raise invalid(
            "this is not a bdops plan",
            where,
            hint="Create one with `bdops kafka rebalance --dry-run --plan-out plan.json`.",
        )
    for key, kind in (("request", dict), ("figures", dict), ("brokers", list), ("moves", list)):
        if not isinstance(content.get(key), kind):
            raise invalid(f"the plan has no {key}", where)
    brokers = {}
    for n, row in enumerate(content["brokers"]):
        if not isinstance(row, dict) or not isinstance(row.get("id"), int) or not isinstance(row.get("loads"), dict):
            raise invalid(f"at brokers[{n}]: expected an object with id and loads", where)
        brokers[row["id"]] = row
    moves = tuple(_move(row, n, brokers, where) for n, row in enumerate(content.pop("moves")))
    return PlanFile(where=where, content=content, brokers=brokers, moves=moves)


def _move(row: Any, n: int, brokers: Mapping[int, Any], where: str) -> PartitionChange:
    def numbers(value: Any) -> bool:
        return isinstance(value, list) and all(isinstance(b, int) and b in brokers for b in value)

    is_valid = (
        isinstance(row, list)
        and len(row) == 6
        and isinstance(row[0], str)
        and all(isinstance(v, int) for v in row[1:4])
        and numbers(row[4])
        and numbers(row[5])
    )
    if not is_valid:
        raise invalid(
            f"at moves[{n}]: expected [topic, partition, bytes, leader, [old], [new]] of known brokers", where
        )
    topic, number, size, leader, old, new = row
    return PartitionChange(
        topic=topic, partition=number, size_bytes=size, leader=leader, old=tuple(old), new=tuple(new)
    )


def _broker(plan: PlanFigures, n: int) -> dict[str, Any]:
    brokers = plan.layout.nodes
    row = broker_row(plan.layout, n)
    row |= {"draining": n in plan.request.drain, "excluded": plan.request.gives_nothing_to(n)}
    if brokers.total_bytes[n]:
        row["peak_bytes"] = int(peak_bytes(plan.layout, plan.change)[n])
    row["loads"] = {m: _load(plan, m, n) for m in plan.before}
    return row


def _load(plan: PlanFigures, measure: Any, n: int) -> dict[str, float]:
    load = {
        "before": round(float(plan.before[measure][n]), 3),
        "after": round(float(plan.after[measure][n]), 3),
        "share": round(float(plan.shares[measure][n]), 3),
    }
    if measure in plan.bands:
        low, high = plan.bands[measure]
        load |= {"low": int(low[n]), "high": int(high[n])}
    return load
