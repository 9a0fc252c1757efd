"""Adds the fields that newer JSON plans have to a Hive 2 plan, or to a plan that was parsed from text."""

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
from bdops.components.hive.advisor.tables.facts import Table

_USES = (
    ("Filter Operator", "predicate:"),
    ("Select Operator", "expressions:"),
    ("Reduce Output Operator", "key expressions:"),
    ("Reduce Output Operator", "value expressions:"),
)


def is_old(stages: Mapping[str, Any]) -> bool:
    """Return whether the plan's scans have only an alias, without a table name."""
    scans = list(operators(stages, "TableScan"))
    return bool(scans) and not any("table:" in scan for scan in scans)


def completed(stages: Mapping[str, Any], query: Query, tables: Mapping[str, Table]) -> Plan:
    """Complete `stages` in place and return the plan.

    For tables that share an alias, it shows only that they are read.
    """
    stored = {name for name, table in tables.items() if table.format != "view"}
    meant = defaultdict(set)
    for alias, name in _aliases(query, tables):
        if name in stored:
            meant[alias].add(name)
    for scan in list(operators(stages, "TableScan")):
        if scan.get("alias:") == "_dummy_table":  # A SELECT without FROM.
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
        join["columnExprMap:"] = {}  # A map join renumbers its columns.
    return _with_unnamed_scans(plan_of(stages), stored)


def _with_unnamed_scans(plan: Plan, stored: set[str]) -> Plan:
    named = [scan for scan in plan.scans if scan.table]
    if unnamed := [scan for scan in plan.scans if not scan.table]:
        late, left = any(scan.pruned_late for scan in unnamed), stored - {scan.table for scan in named}
        named += (Scan(table=name, column_statistics=None, pruned_late=late) for name in sorted(left))
    return replace(plan, scans=tuple(named))


def _columns(scan: Mapping[str, Any], table: Table | None) -> Collection[str]:
    """Return the columns that a scan reads. Later operators use internal names, so searching all of them is safe."""
    if not table:
        return list(next(operators(scan, "Select Operator"), {}).get("outputColumnNames:", ()))
    values = (
        str(operator.get(field)) for kind, field in _USES for operator in operators(scan, kind) if field in operator
    )
    return table.columns.keys() & re.findall(r"\w+", re.sub(f"{TYPE.pattern}|'[^']*'", "", " ".join(values)))


def _aliases(query: Query, tables: Mapping[str, Table]) -> Iterator[tuple[str, str]]:
    """Yield each alias in the query and its views, with the table's full name."""
    for select in (node for tree in lineage.trees(query, tables) for node in tree.find_all(exp.Table)):
        yield select.alias_or_name.lower(), f"{select.db or query.statement.database}.{select.name}".lower()
