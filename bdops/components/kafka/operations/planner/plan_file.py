"""plan.json: a plan with all that it takes to argue about it, carry it out and take it back, without the layout.

It holds the request, the figures, the bound, every broker's loads before and after, and each changed partition's old
and new replicas; the old ones are the way back. `layout_digest` tells whether a cluster is still as it was planned for.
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
from bdops.components.kafka.operations.planner.request import Asked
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
    """A partition whose list of replicas changes. Brokers are numbers; `leader` leads now, -1 for nobody."""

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
    """A plan as it was read. `brokers`: a broker's number -> its row in the file; `content`: all but the moves."""

    where: str
    content: Mapping[str, Any]
    brokers: Mapping[int, Mapping[str, Any]]
    moves: tuple[PartitionChange, ...]

    @property
    def request(self) -> Mapping[str, Any]:
        found: Mapping[str, Any] = self.content["request"]
        return found

    @property
    def figures(self) -> Mapping[str, Any]:
        found: Mapping[str, Any] = self.content["figures"]
        return found


def layout_digest(layout: Layout) -> str:
    """A digest of which replicas are where: brokers with their racks, partitions with their replicas; not of sizes."""
    digest = hashlib.sha256()
    brokers = layout.nodes
    names = [brokers.zones[r] if r >= 0 else None for r in brokers.zone]
    head = [layout.cluster, brokers.ids.tolist(), brokers.live.tolist(), names, list(layout.groups)]
    digest.update(orjson.dumps(head))
    ids = np.append(brokers.ids, np.int32(-1))
    for column in (layout.first.astype("<i8"), layout.numbers.astype("<i4"), ids[layout.copies].astype("<i4")):
        digest.update(np.ascontiguousarray(column).tobytes())
    return f"sha256:{digest.hexdigest()}"


def figures_of(found: PlanFigures) -> dict[str, Any]:
    """The figures of a plan, named as everywhere in bdops. Gaps and imbalances are fractions."""
    bound = found.solution.bound
    return {
        "moved_replicas": found.change.moved_copies,
        "moved_bytes": found.change.moved_bytes,
        "leader_changes": found.change.leader_changes,
        "lower_bound": bound.moved_bytes,
        "lower_bound_replicas": bound.moved_copies,
        "bound_why": bound.why,
        "gap": _rounded(found.gap),
        "gap_replicas": _rounded(found.gap_copies),
        "optimal": found.solution.optimal,
        "method": found.solution.method,
        "imbalance_of": found.measure,
        "imbalance_before": round(found.imbalance(after=False), 6),
        "imbalance_after": round(found.imbalance(after=True), 6),
        "imbalances": {m: [round(found.imbalance(after=a, measure=m), 6) for a in (False, True)] for m in found.before},
        "busiest_in_bytes": int(found.change.in_bytes.max(initial=0)),
        "busiest_out_bytes": int(found.change.out_bytes.max(initial=0)),
    }


def _rounded(value: float | None) -> float | None:
    return None if value is None else round(value, 6)


def request_of(found: PlanFigures) -> dict[str, Any]:
    """The request as files have it: with numbers and names, not indexes."""
    request, layout = found.request, found.layout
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


def moves_of(found: PlanFigures) -> Iterator[PartitionChange]:
    """Every partition that changes, in the layout's order."""
    for topic, number, size, leader, old, new in _changes(found):
        yield PartitionChange(
            topic=topic, partition=number, size_bytes=size, leader=leader, old=tuple(old), new=tuple(new)
        )


def _changes(found: PlanFigures) -> Iterator[tuple[str, int, int, int, list[int], list[int]]]:
    """The same as plan.json has it. A part at a time: a million of them at once take half a gigabyte."""
    layout, changed = found.layout, found.change.rows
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
            brokers(found.solution.copies[rows]),
            strict=True,
        )


def write_files(found: PlanFigures, asked: Asked, *, command: str, cordoned_dirs: Collection[int]) -> list[str]:
    """Write the files that were asked for; where they are, in words. Raises OperationFailed."""
    told = []
    if asked.layout_out:
        with write_output_file(asked.layout_out, "the layout") as file:
            write_compact(found.layout, file, cordoned_dirs)
    if asked.plan_out:
        write_plan(found, asked.plan_out, command=command)
        told.append(f"plan: {asked.plan_out}")
    if asked.reassignment_json:
        rollback = write_reassignment(found, asked.reassignment_json)
        told.append(f"reassignment: {asked.reassignment_json}; the way back: {rollback}")
    return told


def write_plan(found: PlanFigures, path: Path, *, command: str) -> None:
    """Write plan.json, one move a line. The same outcome gives the same bytes. Raises OperationFailed."""
    head = {
        "component": COMPONENT,
        "version": VERSION,
        "command": command,
        "cluster": found.layout.cluster,
        "layout_digest": layout_digest(found.layout),
        "request": request_of(found),
        "figures": figures_of(found),
        "residual": list(found.solution.residual),
        "brokers": [_broker(found, n) for n in range(len(found.layout.nodes))],
    }
    with write_output_file(path, "the plan") as file:
        file.write(orjson.dumps(head, option=orjson.OPT_INDENT_2).rstrip()[:-1].rstrip() + b',\n  "moves": [')
        for n, row in enumerate(_changes(found)):
            file.write((b",\n" if n else b"\n") + orjson.dumps(row))
        file.write(b"\n  ]\n}\n")


def write_reassignment(found: PlanFigures, path: Path) -> Path:
    """Write the plan as kafka-reassign-partitions takes it, and beside it the way back. Returns the latter's path.

    Raises OperationFailed.
    """
    rollback = path.with_name(f"{path.stem}-rollback{path.suffix or '.json'}")
    moves = list(moves_of(found))
    with write_output_file(rollback, "the way back") as back, write_output_file(path, "the reassignment") as file:
        back.write(reassignment_json((m.topic, m.partition, m.old) for m in moves))
        file.write(reassignment_json(((m.topic, m.partition, m.new) for m in moves), _directories(found)))
    return rollback


def _directories(found: PlanFigures) -> Iterator[list[str]]:
    """Of every partition that changes, each replica's log directory: `any` but for new ones among several disks."""
    known, change = found.layout.data_dirs, found.change
    chosen = new_dirs(found.layout, found.request, found.solution.copies)[change.rows]
    for replicas, dirs in zip(found.solution.copies[change.rows].tolist(), chosen.tolist(), strict=True):
        there = [d for b, d in zip(replicas, dirs, strict=False) if b >= 0]
        yield ["any" if d < 0 or known is None else known.paths[d] for d in there]


def read_plan(path: Path) -> PlanFile:
    """Read plan.json. Raises ConfigError (STATE_INVALID) naming the file and what is wrong with it."""
    where = str(path)
    try:
        content = parse_json(read_file(path, "the plan"), where, code="STATE_INVALID")
    except ValueError as e:
        raise invalid(f"the plan is not JSON: {e}", where) from None
    if isinstance(content, dict) and content.get("component") == COMPONENT:
        reject_newer_version(content.get("version"), VERSION, "the plan", where, code="STATE_INVALID")
    if not isinstance(content, dict) or content.get("component") != COMPONENT or content.get("version") != VERSION:
        raise invalid(
            "this is no plan of bdops", where, hint="bdops kafka rebalance --state FILE --plan-out plan.json makes one"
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

    good = (
        isinstance(row, list)
        and len(row) == 6
        and isinstance(row[0], str)
        and all(isinstance(v, int) for v in row[1:4])
        and numbers(row[4])
        and numbers(row[5])
    )
    if not good:
        raise invalid(
            f"at moves[{n}]: expected [topic, partition, bytes, leader, [old], [new]] of known brokers", where
        )
    topic, number, size, leader, old, new = row
    return PartitionChange(
        topic=topic, partition=number, size_bytes=size, leader=leader, old=tuple(old), new=tuple(new)
    )


def _broker(found: PlanFigures, n: int) -> dict[str, Any]:
    brokers = found.layout.nodes
    row = broker_row(found.layout, n)
    row |= {"draining": n in found.request.drain, "excluded": found.request.gives_nothing_to(n)}
    if brokers.total_bytes[n]:
        row["peak_bytes"] = int(peak_bytes(found.layout, found.change)[n])
    row["loads"] = {m: _load(found, m, n) for m in found.before}
    return row


def _load(found: PlanFigures, measure: Any, n: int) -> dict[str, float]:
    load = {
        "before": round(float(found.before[measure][n]), 3),
        "after": round(float(found.after[measure][n]), 3),
        "share": round(float(found.shares[measure][n]), 3),
    }
    if measure in found.bands:
        low, high = found.bands[measure]
        load |= {"low": int(low[n]), "high": int(high[n])}
    return load
