"""Fills into a plan of Hive 2, or one that was read from text, what the JSON of later versions tells. Pure."""

from __future__ import annotations

import re
from collections import defaultdict
from collections.abc import Collection, Iterator, Mapping
from dataclasses import replace
from typing import Any

from sqlglot import exp

from bdops.components.hive.advisor import lineage
from bdops.components.hive.advisor.plan import TYPE, Plan, Scan, operators, plan_of
from bdops.components.hive.advisor.sql import Query
from bdops.components.hive.tables.facts import Table

_USES = (
    ("Filter Operator", "predicate:"),
    ("Select Operator", "expressions:"),
    ("Reduce Output Operator", "key expressions:"),
    ("Reduce Output Operator", "value expressions:"),
)


def is_old(stages: Mapping[str, Any]) -> bool:
    """Whether its scans have only an alias."""
    scans = list(operators(stages, "TableScan"))
    return bool(scans) and not any("table:" in scan for scan in scans)


def completed(stages: Mapping[str, Any], query: Query, tables: Mapping[str, Table]) -> Plan:
    """Changes `stages`. Of tables that share an alias, the plan then tells only that they are read."""
    stored = {name for name, table in tables.items() if table.format != "view"}
    meant = defaultdict(set)
    for alias, name in _aliases(query, tables):
        if name in stored:
            meant[alias].add(name)
    for scan in list(operators(stages, "TableScan")):
        if scan.get("alias:") == "_dummy_table":  # Of a SELECT without FROM.
            scan["database:"], scan["table:"] = "_dummy_database", "_dummy_table"
        elif len(names := meant[scan.get("alias:", "").lower()] or stored) == 1:
            scan["database:"], _, scan["table:"] = min(names).partition(".")
        scan["columns:"] = _columns(scan, tables.get(f"{scan.get('database:')}.{scan.get('table:')}"))
        if isinstance(below := scan.get("children"), dict):
            scan.setdefault("filterExpr:", below.get("Filter Operator", {}).get("predicate:", ""))
    for kind, field in (("Select Operator", "expressions:"), ("Group By Operator", "keys:")):
        for operator in list(operators(stages, kind)):
            values = re.split(f"{TYPE.pattern}(?:, )?", operator.get(field, ""))[:-1]
            operator["columnExprMap:"] = dict(zip(operator.get("outputColumnNames:", ()), values, strict=False))
    for join in list(operators(stages, "Map Join Operator")):
        join["columnExprMap:"] = {}  # It numbers its columns anew.
    plan = plan_of(stages)
    named = [scan for scan in plan.scans if scan.table]
    if unnamed := [scan for scan in plan.scans if not scan.table]:
        late, left = any(scan.pruned_late for scan in unnamed), stored - {scan.table for scan in named}
        named += (Scan(table=name, column_statistics=None, pruned_late=late) for name in sorted(left))
    return replace(plan, scans=tuple(named))


def _columns(scan: Mapping[str, Any], table: Table | None) -> Collection[str]:
    """Those that it reads. After the first SELECT they have inner names, so all operators can be asked."""
    if not table:
        return list(next(operators(scan, "Select Operator"), {}).get("outputColumnNames:", ()))
    values = (
        str(operator.get(field)) for kind, field in _USES for operator in operators(scan, kind) if field in operator
    )
    return table.columns.keys() & re.findall(r"\w+", re.sub(f"{TYPE.pattern}|'[^']*'", "", " ".join(values)))


def _aliases(query: Query, tables: Mapping[str, Table]) -> Iterator[tuple[str, str]]:
    """Of the query and of its views, each with the table's full name."""
    for one in (one for tree in lineage.trees(query, tables) for one in tree.find_all(exp.Table)):
        yield one.alias_or_name.lower(), f"{one.db or query.statement.database}.{one.name}".lower()
