"""Reads what Hive says of a query: what it would read, its plan, and the counters in its log. Pure."""

from __future__ import annotations

import json
import re
from collections.abc import Iterable, Iterator, Mapping
from dataclasses import dataclass
from typing import Any, Literal

_STATISTICS = re.compile(r"Num rows: (\d+) Data size: (\d+) Basic stats: \w+ Column stats: (\w+)")
TYPE = re.compile(r" \(type: [^()]*(?:\([^()]*\)[^()]*)*\)")
SCALE = re.compile(r"decimal\(\d+,(\d+)\)")
_INNER_NAME = re.compile(r"(?:\w+[.:])?(?:_col|reducesinkkey)\d+")
_CONSTANT = re.compile(r"|\d+L?|'[^']*'|null|true")
_GUESSED = re.compile(r"\b(?!in_bloom_filter|DynamicValue)\w+\(| (?:r?like|regexp) ")
"""In a condition: no statistics tell how many rows a function or a pattern keeps."""
_COUNTER = re.compile(r"\s(\w+): (\d+)\s*$")


@dataclass(frozen=True, slots=True, kw_only=True)
class Scan:
    """One reading of a table. `pruned_late`: its partitions are chosen while the query runs, by another table.

    `broadcast`: its rows are sent to each task of a join. `row_by_row`: its tasks are not vectorized. `rows` are those
    that Hive expects, and `columns` is the number that is read. `filter`: the conditions that Hive takes to it.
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
    """The rows that one vertex sends to another, as Hive expects them. `tables` are those that the source reads.

    `keys` is empty where the plan has only inner names for them. `counted`: the rows are not a mere guess.
    `work`: what the target does with them: `join`, `window`, `group` or `sort`. `limit`: each task sends only so many.
    `first_rows`: each task drops all but its first rows before it sends them, which the numbers do not show.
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
    """`stops_early`: it ends after the first rows. `shuffle_joins` and `joins` count joins. `cross_rows` are the rows
    that Hive expects of the largest join without a key, `result_rows` those of the result, `sent_bytes` what
    goes from one task to another.
    `does_more`: it has a stage that is neither Tez nor the fetching of rows. `joined_rows` are those of the largest
    join with a key, where Hive knows the keys' statistics. `whole_distincts`: a reducer gets all values of a group,
    as for a DISTINCT aggregate. `whole_groups`: it gets all rows of a group. `guessed`: it filters or groups by
    something computed, so far fewer rows may be left than Hive expects. `first_rows`: tasks drop all but the
    first rows of a key before they send them. `anti_joins`: a join keeps only the rows without a match.
    `bucket_joins`: each table that is joined bucket by bucket, with its keys in the join's order.
    `wrong_decimals`: as by `plan_hazards`; None where Hive did not tell. `key_scale`: the most decimal places in a key
    of a vectorized broadcast join. `conditions` are those of its filters. `limit`: the rows of its largest LIMIT.
    `without_cbo`: why the cost-based optimizer is on, and has not planned it.
    """

    scans: tuple[Scan, ...] = ()
    stops_early: bool = False
    joins: int = 0
    shuffle_joins: int = 0
    cross_rows: int = 0
    result_rows: int = 0
    sent_bytes: int = 0
    does_more: bool = False
    flows: tuple[Flow, ...] = ()
    joined_rows: int = 0
    whole_distincts: bool = False
    whole_groups: bool = False
    guessed: bool = False
    first_rows: bool = False
    map_reduce: bool = False
    without_tasks: bool = False
    anti_joins: bool = False
    bucket_joins: tuple[tuple[str, tuple[str, ...]], ...] = ()
    wrong_decimals: bool | None = False
    key_scale: int = 0
    conditions: tuple[str, ...] = ()
    limit: int = 0
    without_cbo: str = ""


@dataclass(frozen=True, slots=True, kw_only=True)
class Counters:
    """The work of one run. `bytes` is the size of the files that were opened. None: the log does not tell."""

    rows: int | None = None
    bytes: int | None = None
    files: int | None = None
    shuffled_bytes: int | None = None
    tasks: int | None = None
    seconds: float = 0.0


def inputs_in(dependency: str) -> dict[str, tuple[str, ...]]:
    """Of EXPLAIN DEPENDENCY: each table as `database.table`, with the partitions that are read. Raises ValueError."""
    said = json.loads(dependency)
    found: dict[str, list[str]] = {one["tablename"].replace("@", "."): [] for one in said["input_tables"]}
    for one in said["input_partitions"]:
        database, table, partition = one["partitionName"].split("@", 2)
        found.setdefault(f"{database}.{table}", []).append(partition)
    return {name: tuple(sorted(set(parts))) for name, parts in found.items() if not name.startswith("_dummy_")}


def without_cbo(info: str) -> str:
    """As of a Plan, from the `cboInfo` of EXPLAIN FORMATTED."""
    if not info.startswith("Plan not optimized by CBO"):
        return ""
    return info.partition(" because ")[2].rstrip(".") or "HiveServer2's log says why"


def plan_of(stages: Mapping[str, Any]) -> Plan:
    """Of the STAGE PLANS of EXPLAIN FORMATTED."""
    kinds = {kind for stage in stages.values() for kind in stage}
    vertices = {name: one for tez in operators(stages, "Tez") for name, one in tez.get("Vertices:", {}).items()}
    late = {event.get("Target Vertex:") for event in operators(stages, "Dynamic Partitioning Event Operator")}
    shuffled = [
        *operators(stages, "Merge Join Operator"),
        *operators(stages, "Join Operator"),
    ]  # Tez's, and MapReduce's
    broadcast = list(operators(stages, "Map Join Operator"))
    keyless = [join for join in (*shuffled, *broadcast) if not any(join.get("keys:", {}).values())]
    edges = [one for tez in operators(stages, "Tez") for one in tez.get("Edges:", {}).values()]
    edges = [edge for one in edges for edge in (one if isinstance(one, list) else [one])]
    to_all = {edge.get("parent") for edge in edges if edge.get("type") == "BROADCAST_EDGE"}
    keyed = [join for join in (*shuffled, *broadcast) if join not in keyless]
    groups = list(operators(stages, "Group By Operator"))
    flows = tuple(flow for tez in operators(stages, "Tez") for flow in _flows(tez))
    conditions = tuple(
        TYPE.sub("", operator.get("predicate:", "")) for operator in operators(stages, "Filter Operator")
    )
    return Plan(
        scans=tuple(
            Scan(
                table=_table(scan),
                column_statistics=said[3] != "NONE" if (said := _statistics(scan)) else None,
                pruned_late=name in late,
                broadcast=name in to_all,
                row_by_row=bool(name) and "vectorized" not in vertex.get("Execution mode:", ""),
                rows=_rows(scan),
                columns=len(scan.get("columns:", ())),
                filter=TYPE.sub("", scan.get("filterExpr:", "")),
            )
            for name, vertex in (vertices or {"": stages}).items()
            for scan in operators(vertex, "TableScan")
        ),
        stops_early=_stops_early(vertices or stages),
        joins=len(shuffled) + len(broadcast),
        shuffle_joins=len(shuffled),
        cross_rows=max(map(_rows, keyless), default=0),
        result_rows=max(map(_rows, operators(stages, "File Output Operator")), default=0),
        sent_bytes=sum(int(said[2]) for said in map(_statistics, operators(stages, "Reduce Output Operator")) if said),
        does_more=not kinds <= {"Tez", "Fetch Operator"},
        flows=flows,
        joined_rows=max((_rows(join) for join in keyed if _counted(join)), default=0),
        whole_distincts=any("(DISTINCT " in one for group in groups for one in group.get("aggregations:", ()))
        or any(map(_by_a_part, operators(stages, "Reduce Output Operator"))),
        whole_groups={group.get("mode:") for group in groups} == {"complete"},
        guessed=any(map(_GUESSED.search, conditions)) or any(f.work == "group" and "(" in f.keys for f in flows),
        first_rows=any(operators(stages, "Top N Key Operator"))
        or any("TopN Hash Memory Usage:" in operator for operator in operators(stages, "Reduce Output Operator")),
        map_reduce="Map Reduce" in kinds,
        anti_joins=any("Anti Join" in str(one.get("condition map:")) for one in (*shuffled, *broadcast)),
        without_tasks=kinds == {"Fetch Operator"},
        bucket_joins=tuple(_bucket_joins(vertices, edges)),
        key_scale=max(map(_key_scale, vertices.values()), default=0),
        conditions=conditions,
        limit=max(map(_limit, operators(stages, "Limit")), default=0),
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
                    # Each earlier join puts the number of a side before a name.
                    yield _table(scan), tuple(one.rpartition(":")[2] for one in _named(keys, names).split(", "))


def _by_a_part(sink: Mapping[str, Any]) -> bool:
    """Whether rows go to their reducer by only some of the keys that they are sorted by."""
    return sink.get("Map-reduce partition columns:") not in (None, sink.get("key expressions:"))


def _table(scan: Mapping[str, Any]) -> str:
    return f"{scan.get('database:')}.{scan['table:']}" if "table:" in scan else ""


def _flows(tez: Mapping[str, Any]) -> Iterator[Flow]:
    vertices = tez.get("Vertices:", {})
    edges = {
        (edge.get("parent"), target): edge.get("type")
        for target, some in tez.get("Edges:", {}).items()
        for edge in (some if isinstance(some, list) else [some])
    }
    for name, vertex in vertices.items():
        # The rows of a side of a UNION leave by the edge of the union.
        parents = [name, *(union for (union, side), kind in edges.items() if side == name and kind == "CONTAINS")]
        targets = {target for (parent, target), kind in edges.items() if parent in parents and kind != "CONTAINS"}
        topped = list(operators(list(operators(vertex, "Top N Key Operator")), "Reduce Output Operator"))
        for sink, names in _with_names(vertex, "Reduce Output Operator", {}):
            target = sink.get("outputname:", min(targets) if len(targets) == 1 else "")  # Hive 2 names none.
            edge = next((edges[parent, target] for parent in parents if (parent, target) in edges), None)
            if not edge or not (said := _statistics(sink)):
                continue
            keys = _named(sink.get("Map-reduce partition columns:", ""), names)
            reducer = vertices.get(target, {})
            limits = (
                int(operator["Number of rows:"]) + int(operator.get("Offset of rows:", 0))
                for operator in operators(reducer, "Limit")
            )
            grouped = any(operators(vertex, "Group By Operator")) or not any(operators(vertex, "TableScan"))
            yield Flow(
                source=name,
                target=target,
                kind=_kind(edge, keys),
                tables=tuple(dict.fromkeys(filter(None, map(_table, operators(vertex, "TableScan"))))),
                keys="" if _INNER_NAME.search(keys) else keys,
                rows=int(said[1]),
                size_bytes=int(said[2]),
                counted=_counted(sink) or not grouped,
                work=_work(reducer),
                limit=next(limits, None),
                first_rows="TopN Hash Memory Usage:" in sink or sink in topped,
            )


def _work(reducer: Mapping[str, Any]) -> str:
    """What comes after a LIMIT gets only the rows that this keeps."""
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
    """Each operator of a kind, with what the inner names such as `_col0` stand for there."""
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
    return (said := _statistics(operator)) is not None and said[3] == "COMPLETE"


def _stops_early(plan: Mapping[str, Any]) -> bool:
    """Whether each scan leads straight to a LIMIT, with no filter, grouping or join on the way."""
    scans = list(operators(plan, "TableScan"))
    busy = ("Filter Operator", "Group By Operator", "Top N Key Operator", "Map Join Operator")
    return bool(scans) and all(
        any(operators(s, "Limit")) and not any(x for k in busy for x in operators(s, k)) for s in scans
    )


def operators(tree: Any, kind: str) -> Iterator[dict[str, Any]]:
    """Each operator of a kind, however deep."""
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
    return int(said[1]) if (said := _statistics(operator)) else 0


def counters_in(log: Iterable[str], seconds: float) -> Counters:
    """Of the log of a statement that ran with `hive.tez.exec.print.summary`."""
    said: dict[str, int] = {}
    for line in log:
        # The sums come first; those of each vertex have the same names.
        if counter := _COUNTER.search(line):
            said.setdefault(counter[1], int(counter[2]))

    def total(pattern: str) -> int | None:
        found = [value for name, value in said.items() if re.fullmatch(pattern, name)]
        return sum(found) if found else None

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
