"""Parses Hive's description of a query: its inputs, its plan, and the counters in its log."""

from __future__ import annotations

import json
import re
from collections.abc import Iterable, Iterator, Mapping
from dataclasses import dataclass, replace
from typing import Any, Literal

_STATISTICS = re.compile(r"Num rows: (\d+) Data size: (\d+) Basic stats: \w+ Column stats: (\w+)")
TYPE = re.compile(r" \(type: [^()]*(?:\([^()]*\)[^()]*)*\)")
SCALE = re.compile(r"decimal\(\d+,(\d+)\)")
_INNER_NAME = re.compile(r"(?:\w+[.:])?(?:_col|reducesinkkey)\d+")
_CONSTANT = re.compile(r"|\d+L?|'[^']*'|null|true")
_GUESSED = re.compile(r"\b(?!in_bloom_filter|DynamicValue)\w+\(| (?:r?like|regexp) ")
"""Matches a function or pattern in a condition. Statistics cannot predict how many rows those keep."""
_COUNTER = re.compile(r"\s(\w+): (\d+)\s*$")


@dataclass(frozen=True, slots=True, kw_only=True)
class Scan:
    """One scan of a table.

    `pruned_late` means that another table selects its partitions at run time, `broadcast` that its rows go to every
    task of a join, and `row_by_row` that its tasks are not vectorized. `rows` is Hive's estimate, `columns` the number
    of columns read, and `filter` the conditions that Hive pushes down to it.
    """

    table: str
    column_statistics: bool | None
    pruned_late: bool
    broadcast: bool = False
    row_by_row: bool = False
    rows: int = 0
    columns: int = 0
    filter: str = ""


Kind = Literal["shuffle", "broadcast", "one task", "cross"]


@dataclass(frozen=True, slots=True, kw_only=True)
class Flow:
    """The rows that one vertex sends to another, as Hive estimates them. `tables` are those that the source reads.

    `keys` is empty if the plan has only internal names for them. `counted` means that `rows` is based on statistics.
    `work` is what the target does: `join`, `window`, `group` or `sort`. Each task sends at most `limit` rows.
    `first_rows` means that each task keeps only its top rows, which the estimates do not show.
    """

    source: str
    target: str
    kind: Kind
    tables: tuple[str, ...]
    keys: str
    rows: int
    size_bytes: int
    counted: bool
    work: str
    limit: int | None
    first_rows: bool = False


@dataclass(frozen=True, slots=True, kw_only=True)
class Plan:
    """What the rules need from a query plan. Row counts and sizes are Hive's estimates."""

    scans: tuple[Scan, ...] = ()
    stops_early: bool = False
    """The query ends after its first rows."""
    joins: int = 0
    shuffle_joins: int = 0
    cross_rows: int = 0
    """The rows of the largest join without a key."""
    result_rows: int = 0
    sent_bytes: int = 0
    does_more: bool = False
    """Some stage is neither Tez nor a fetch."""
    flows: tuple[Flow, ...] = ()
    joined_rows: int = 0
    """The rows of the largest join whose keys have statistics."""
    whole_distincts: bool = False
    """A reducer gets all values of a group, as for a DISTINCT aggregate."""
    whole_groups: bool = False
    """A reducer gets all rows of a group."""
    guessed: bool = False
    """The query filters or groups by a computed value, so far fewer rows may remain than estimated."""
    first_rows: bool = False
    """Tasks keep only the top rows of each key before they send them."""
    map_reduce: bool = False
    without_tasks: bool = False
    anti_joins: bool = False
    bucket_joins: tuple[tuple[str, tuple[str, ...]], ...] = ()
    """Each table that is joined bucket by bucket, with its keys in the join's order."""
    wrong_decimals: bool | None = False
    """The result of `plan_hazards.wrong_decimals`, or None if Hive did not report the vectorization."""
    key_scale: int = 0
    """The largest decimal scale of a key of a vectorized broadcast join."""
    conditions: tuple[str, ...] = ()
    limit: int = 0
    without_cbo: str = ""
    """Why the enabled cost-based optimizer did not plan the query."""


@dataclass(frozen=True, slots=True, kw_only=True)
class Counters:
    """The work of one run. `bytes` is the size of the opened files. None means that the log does not report it."""

    rows: int | None = None
    bytes: int | None = None
    files: int | None = None
    shuffled_bytes: int | None = None
    tasks: int | None = None
    seconds: float = 0.0


def inputs_in(dependency: str) -> dict[str, tuple[str, ...]]:
    """Parse EXPLAIN DEPENDENCY into each `database.table` and the partitions read from it. Raises ValueError."""
    text = json.loads(dependency)
    by_name: dict[str, list[str]] = {entry["tablename"].replace("@", "."): [] for entry in text["input_tables"]}
    for entry in text["input_partitions"]:
        database, table, partition = entry["partitionName"].split("@", 2)
        by_name.setdefault(f"{database}.{table}", []).append(partition)
    return {name: tuple(sorted(set(parts))) for name, parts in by_name.items() if not name.startswith("_dummy_")}


def without_cbo(info: str) -> str:
    """Return `Plan.without_cbo` from the `cboInfo` of EXPLAIN FORMATTED."""
    if not info.startswith("Plan not optimized by CBO"):
        return ""
    return info.partition(" because ")[2].rstrip(".") or "HiveServer2's log says why"


def plan_of(stages: Mapping[str, Any]) -> Plan:
    """Parse the STAGE PLANS of EXPLAIN FORMATTED."""
    kinds = {kind for stage in stages.values() for kind in stage}
    tez_stages = list(operators(stages, "Tez"))
    vertices = {name: vertex for tez in tez_stages for name, vertex in tez.get("Vertices:", {}).items()}
    edges = [edge for tez in tez_stages for _, edge in _edges(tez)]
    flows = tuple(flow for tez in tez_stages for flow in _flows(tez))
    conditions = tuple(TYPE.sub("", node.get("predicate:", "")) for node in operators(stages, "Filter Operator"))
    plan = Plan(
        scans=tuple(_scans(stages, vertices, edges)),
        stops_early=_stops_early(vertices or stages),
        result_rows=max(map(_rows, operators(stages, "File Output Operator")), default=0),
        does_more=not kinds <= {"Tez", "Fetch Operator"},
        flows=flows,
        guessed=any(map(_GUESSED.search, conditions)) or any(f.work == "group" and "(" in f.keys for f in flows),
        map_reduce="Map Reduce" in kinds,
        without_tasks=kinds == {"Fetch Operator"},
        bucket_joins=tuple(_bucket_joins(vertices, edges)),
        key_scale=max(map(_key_scale, vertices.values()), default=0),
        conditions=conditions,
        limit=max(map(_limit, operators(stages, "Limit")), default=0),
    )
    return _with_shuffles(_with_joins(plan, stages), stages)


def _edges(tez: Mapping[str, Any]) -> Iterator[tuple[str, Mapping[str, Any]]]:
    """Yield each edge with the name of its target vertex."""
    for target, edges in tez.get("Edges:", {}).items():
        yield from ((target, edge) for edge in (edges if isinstance(edges, list) else [edges]))


def _scans(
    stages: Mapping[str, Any], vertices: Mapping[str, Any], edges: Iterable[Mapping[str, Any]]
) -> Iterator[Scan]:
    pruned_late = {event.get("Target Vertex:") for event in operators(stages, "Dynamic Partitioning Event Operator")}
    broadcast = {edge.get("parent") for edge in edges if edge.get("type") == "BROADCAST_EDGE"}
    for name, vertex in (vertices or {"": stages}).items():
        for scan in operators(vertex, "TableScan"):
            yield Scan(
                table=_table(scan),
                column_statistics=statistics[3] != "NONE" if (statistics := _statistics(scan)) else None,
                pruned_late=name in pruned_late,
                broadcast=name in broadcast,
                row_by_row=bool(name) and "vectorized" not in vertex.get("Execution mode:", ""),
                rows=_rows(scan),
                columns=len(scan.get("columns:", ())),
                filter=TYPE.sub("", scan.get("filterExpr:", "")),
            )


def _with_joins(plan: Plan, stages: Mapping[str, Any]) -> Plan:
    # Tez calls a shuffle join "Merge Join Operator", and MapReduce "Join Operator".
    shuffled = [*operators(stages, "Merge Join Operator"), *operators(stages, "Join Operator")]
    joins = [*shuffled, *operators(stages, "Map Join Operator")]
    keyless = [join for join in joins if not any(join.get("keys:", {}).values())]
    return replace(
        plan,
        joins=len(joins),
        shuffle_joins=len(shuffled),
        cross_rows=max(map(_rows, keyless), default=0),
        joined_rows=max((_rows(join) for join in joins if join not in keyless and _counted(join)), default=0),
        anti_joins=any("Anti Join" in str(join.get("condition map:")) for join in joins),
    )


def _with_shuffles(plan: Plan, stages: Mapping[str, Any]) -> Plan:
    sinks, groups = list(operators(stages, "Reduce Output Operator")), list(operators(stages, "Group By Operator"))
    has_distinct = any("(DISTINCT " in call for group in groups for call in group.get("aggregations:", ()))
    has_top_n = any("TopN Hash Memory Usage:" in sink for sink in sinks)
    return replace(
        plan,
        sent_bytes=sum(int(statistics[2]) for statistics in map(_statistics, sinks) if statistics),
        whole_distincts=has_distinct or any(map(_by_a_part, sinks)),
        whole_groups={group.get("mode:") for group in groups} == {"complete"},
        first_rows=has_top_n or any(operators(stages, "Top N Key Operator")),
    )


def _limit(operator: Mapping[str, Any]) -> int:
    return int(operator.get("Number of rows:", 0)) + int(operator.get("Offset of rows:", 0))


def _key_scale(vertex: Mapping[str, Any]) -> int:
    joins = operators(vertex, "Map Join Operator") if "vectorized" in vertex.get("Execution mode:", "") else ()
    return max((int(scale) for join in joins for scale in SCALE.findall(str(join.get("keys:")))), default=0)


def _bucket_joins(
    vertices: Mapping[str, Any], edges: Iterable[Mapping[str, str]]
) -> Iterator[tuple[str, tuple[str, ...]]]:
    by_bucket = {edge.get("parent") for edge in edges if edge.get("type") == "CUSTOM_EDGE"}
    for scan in operators(vertices, "TableScan") if by_bucket else ():
        for join, names in _with_names(scan, "Map Join Operator", {}):
            sent = join.get("input vertices:", {})
            for side, keys in join.get("keys:", {}).items():
                if side not in sent and by_bucket.intersection(sent.values()):
                    # Each earlier join prefixes a name with the number of its side.
                    yield _table(scan), tuple(entry.rpartition(":")[2] for entry in _named(keys, names).split(", "))


def _by_a_part(sink: Mapping[str, Any]) -> bool:
    """Return whether rows are partitioned by only some of their sort keys."""
    return sink.get("Map-reduce partition columns:") not in (None, sink.get("key expressions:"))


def _table(scan: Mapping[str, Any]) -> str:
    return f"{scan.get('database:')}.{scan['table:']}" if "table:" in scan else ""


def _flows(tez: Mapping[str, Any]) -> Iterator[Flow]:
    vertices = tez.get("Vertices:", {})
    edges = {(edge.get("parent"), target): edge.get("type") for target, edge in _edges(tez)}
    for name, vertex in vertices.items():
        # The rows of a UNION branch leave through the union's edge.
        parents = [name, *(union for (union, side), kind in edges.items() if side == name and kind == "CONTAINS")]
        targets = {target for (parent, target), kind in edges.items() if parent in parents and kind != "CONTAINS"}
        topped = list(operators(list(operators(vertex, "Top N Key Operator")), "Reduce Output Operator"))
        for sink, names in _with_names(vertex, "Reduce Output Operator", {}):
            # Hive 2 does not name the target.
            target = sink.get("outputname:", min(targets) if len(targets) == 1 else "")
            edge = next((edges[parent, target] for parent in parents if (parent, target) in edges), None)
            if not edge or not (text := _statistics(sink)):
                continue
            keys = _named(sink.get("Map-reduce partition columns:", ""), names)
            reducer = vertices.get(target, {})
            limits = map(_limit, operators(reducer, "Limit"))
            grouped = any(operators(vertex, "Group By Operator")) or not any(operators(vertex, "TableScan"))
            yield Flow(
                source=name,
                target=target,
                kind=_kind(edge, keys),
                tables=tuple(dict.fromkeys(filter(None, map(_table, operators(vertex, "TableScan"))))),
                keys="" if _INNER_NAME.search(keys) else keys,
                rows=int(text[1]),
                size_bytes=int(text[2]),
                counted=_counted(sink) or not grouped,
                work=_work(reducer),
                limit=next(limits, None),
                first_rows="TopN Hash Memory Usage:" in sink or sink in topped,
            )


def _work(reducer: Mapping[str, Any]) -> str:
    """Return the reducer's main work. Operators after a LIMIT do not count, because they get few rows."""
    limits = list(operators(reducer, "Limit"))[:1]
    for kind, work in {"Merge Join Operator": "join", "PTF Operator": "window", "Group By Operator": "group"}.items():
        if len(list(operators(reducer, kind))) > len(list(operators(limits, kind))):
            return work
    return "sort"


def _kind(edge: str, keys: str) -> Kind:
    if edge == "BROADCAST_EDGE":
        return "broadcast"
    if edge == "XPROD_EDGE":
        return "cross"
    return "one task" if _CONSTANT.fullmatch(keys) else "shuffle"


def _with_names(
    tree: Any, kind: str, names: Mapping[str, str]
) -> Iterator[tuple[Mapping[str, Any], Mapping[str, str]]]:
    """Yield each operator of a kind, with the meaning that internal names such as `_col0` have there."""
    if isinstance(tree, list):
        for item in tree:
            yield from _with_names(item, kind, names)
    elif isinstance(tree, dict):
        if "columnExprMap:" in tree:
            names = {name: _named(text, names) for name, text in tree["columnExprMap:"].items()}
        for key, value in tree.items():
            if key == kind:
                yield value, names
            yield from _with_names(value, kind, names)


def _named(text: str, names: Mapping[str, str]) -> str:
    return _INNER_NAME.sub(lambda name: names.get(name[0], name[0]), TYPE.sub("", text))


def _counted(operator: Mapping[str, Any]) -> bool:
    return (text := _statistics(operator)) is not None and text[3] == "COMPLETE"


def _stops_early(plan: Mapping[str, Any]) -> bool:
    """Return whether every scan leads directly to a LIMIT, with no filter, grouping or join in between."""
    scans = list(operators(plan, "TableScan"))
    busy = ("Filter Operator", "Group By Operator", "Top N Key Operator", "Map Join Operator")
    return bool(scans) and all(
        any(operators(s, "Limit")) and not any(x for k in busy for x in operators(s, k)) for s in scans
    )


def operators(tree: Any, kind: str) -> Iterator[dict[str, Any]]:
    """Yield each operator of a kind, at any depth."""
    if isinstance(tree, list):
        for item in tree:
            yield from operators(item, kind)
    elif isinstance(tree, dict):
        for key, value in tree.items():
            if key == kind and isinstance(value, dict):
                yield value
            yield from operators(value, kind)


def _statistics(operator: Mapping[str, Any]) -> re.Match[str] | None:
    return _STATISTICS.search(operator.get("Statistics:", ""))


def _rows(operator: Mapping[str, Any]) -> int:
    return int(text[1]) if (text := _statistics(operator)) else 0


def counters_in(log: Iterable[str], seconds: float) -> Counters:
    """Parse the log of a statement that ran with `hive.tez.exec.print.summary`."""
    text: dict[str, int] = {}
    for line in log:
        # The totals come first. The per-vertex counters have the same names.
        if counter := _COUNTER.search(line):
            text.setdefault(counter[1], int(counter[2]))

    def total(pattern: str) -> int | None:
        counters = [value for name, value in text.items() if re.fullmatch(pattern, name)]
        return sum(counters) if counters else None

    tasks = total("TOTAL_LAUNCHED_TASKS")
    if tasks is None:
        return Counters(seconds=seconds)
    return Counters(
        rows=total(r"RECORDS_IN_\w+"),
        bytes=total("INPUT_SPLIT_LENGTH_BYTES"),
        files=total(r"INPUT_FILES_\w+"),
        shuffled_bytes=total("SHUFFLE_BYTES") or 0,
        tasks=tasks,
        seconds=seconds,
    )
