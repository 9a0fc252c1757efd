"""Finds wrong results of queries that Hive plans without its cost-based optimizer, as seen on 3.1.3 and 4.0.1.

A setting disables the optimizer. So does DISTRIBUTE BY, CLUSTER BY, LATERAL VIEW OUTER or a script, for that statement.
"""

from __future__ import annotations

from collections.abc import Collection, Iterator

from sqlglot import exp

from bdops.components.hive.advisor import indexes, lineage
from bdops.components.hive.advisor.context import INDEX_FILTER, Hazard, QueryContext
from bdops.components.hive.advisor.tables.note import Note

CBO = "hive.cbo.enable"
_CLAUSES = {
    exp.Distribute: "DISTRIBUTE BY",
    exp.Cluster: "CLUSTER BY",
    exp.Sort: "SORT BY",
    exp.Lateral: "LATERAL VIEW",
}
"""Each of these clauses disables the optimizer in Hive 3."""


def skipped_by_optimizer(ctx: QueryContext) -> str:
    """Return why the enabled optimizer skips this query, or "". Before Hive 4, EXPLAIN FORMATTED does not report it."""
    if not any(table.before_4 for table in ctx.tables.values()):
        return ctx.plan.without_cbo
    for tree in lineage.trees(ctx.query, ctx.tables):
        for node in tree.find_all(*_CLAUSES):
            if not isinstance(node.parent, exp.Window):
                return f"the statement has {_CLAUSES[type(node)]}"
    return ""


def risk(ctx: QueryContext) -> str | None:
    """Describe what can go wrong with this query while the optimizer is off."""
    by_indexes = (lost := _index_risk(ctx)) and f"{lost}, unless you also `SET {INDEX_FILTER}=false`"
    return ", and ".join(filter(None, (risk_of_subqueries(ctx), by_indexes))) or None


def risk_of_subqueries(ctx: QueryContext) -> str | None:
    """Return the part of `risk` that does not depend on column types."""
    trees = lineage.trees(ctx.query, ctx.tables)
    if any(node.find(exp.Select) for tree in trees for node in tree.find_all(exp.All, exp.Any)):
        return "its ALL or ANY can give wrong rows"
    tests = (node.this.unnest() for tree in trees for node in tree.find_all(exp.Not))
    if any(isinstance(test, exp.In) and test.args.get("query") for test in tests):
        return "its NOT IN can lose rows if either side has a NULL"
    return None


def _index_risk(ctx: QueryContext) -> str | None:
    origin = next(indexes.mistyped(ctx.query, ctx.tables), None) if ctx.uses_indexes else None
    if not origin:
        return None
    value = "a number" if origin.is_text else "a fraction"
    return f"the files' indexes can lose rows where the {origin.type} {origin.column} is compared with {value}"


def avoided(ctx: QueryContext, note: Note) -> Hazard | str:
    """Add the workaround to a note on an optimizer bug. A risky workaround is no Hazard, so `--prove` skips it."""
    return note.followed_by(f"To avoid this, first run {turned_off(ctx)}.") if risk(ctx) else Hazard(note, CBO)


def turned_off(ctx: QueryContext) -> str:
    """Return the SET that disables the optimizer, with its risk for this query."""
    return f"`SET {CBO}=false`" + (f". But with the optimizer off, {lost}" if (lost := risk(ctx)) else "")


def wrong_rows(ctx: QueryContext) -> Iterator[str]:
    """Check the subqueries of a query that is planned without the optimizer."""
    if not ctx.uses_cbo and (lost := risk_of_subqueries(ctx)):
        other = (
            "with a form that the optimizer plans"
            if skipped_by_optimizer(ctx)
            else f"with a run after `SET {CBO}=true`"
        )
        yield Note("subquery_without_optimizer", reason=_why_off(ctx), risk=lost, other=other)


def missing_rows(ctx: QueryContext) -> Iterator[Hazard]:
    """Like `wrong_rows`, but less certain: `code = 1` loses rows only if some string is, for example, '01'."""
    if not ctx.uses_cbo and (lost := _index_risk(ctx)):
        yield Hazard(Note("index_without_optimizer", reason=_why_off(ctx), risk=lost), INDEX_FILTER)


def _why_off(ctx: QueryContext) -> str:
    return skipped_by_optimizer(ctx) or f"{CBO} is false"


def cautions(ctx: QueryContext, suggested: Collection[str]) -> Iterator[str]:
    """Warn if bdops has suggested a clause that would disable the optimizer, and that is risky for this query."""
    is_old = any(table.before_4 for table in ctx.tables.values())
    disabling = _CLAUSES.values() if is_old else ("DISTRIBUTE BY", "LATERAL VIEW OUTER")
    clauses = [clause for clause in disabling if clause in suggested]
    if clauses and ctx.uses_cbo and (lost := risk(ctx)):
        yield Note("clause_disables_optimizer", clauses=" or ".join(clauses), risk=lost)
