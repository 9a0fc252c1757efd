"""Runs two queries on the same subset of the data, if that subset can show whether their results are equal."""

from __future__ import annotations

from collections.abc import Iterator
from dataclasses import replace
from itertools import chain

from sqlglot import exp

from bdops.components.hive.advisor import hazards, prove, sql
from bdops.components.hive.advisor.context import QueryContext
from bdops.components.hive.advisor.examine import Hive
from bdops.components.hive.advisor.prove import MOST_PARTITIONS, NotRun, Proof, Prover
from bdops.components.hive.advisor.tables.facts import Table


def compare(hive: Hive, old: QueryContext, new: QueryContext, most_bytes: int) -> Proof:
    """Run both queries on the same subset. Raises NotRun and StatementFailed."""
    # Check first: with the other query's partitions added, a join would not appear to multiply its rows.
    prove.refuse_unbounded(old)
    prove.refuse_unbounded(new)
    tables = tables_of_both(old, new)
    before = Prover(hive, replace(old, tables=tables), most_bytes)
    after = Prover(hive, replace(new, tables=tables), most_bytes, like=before)
    if before.cut and old.tables.keys() != new.tables.keys():
        raise NotRun(
            f"the two queries read different tables, and only part of {min(before.cut)} fits into "
            f"--read-at-most and {MOST_PARTITIONS} partitions. Restrict both to fewer partitions with a WHERE"
        )
    for name, table in before.cut.items():
        kept, then, now = (
            {part.name for part in candidate.parts} for candidate in (table, old.tables[name], new.tables[name])
        )
        if any(some and not some & kept for some in (then, now, then - now, now - then)):
            raise NotRun(
                f"the two queries read different partitions of {name}, and those that fit into --read-at-most "
                f"and {MOST_PARTITIONS} partitions would not show the difference. Restrict both to fewer "
                "partitions with a WHERE"
            )
        if _fixes_a_key(tables[name], table) and any((*hazards.rewrite_hazards(old), *hazards.rewrite_hazards(new))):
            raise NotRun(
                f"in the part of {name} that fits into --read-at-most and {MOST_PARTITIONS} partitions, a key "
                "has only one value. With totals or an anti join, Hive can then get both results wrong. "
                "Compare them on a small copy"
            )
        if total := next(chain(lone_totals(old, new, table), lone_totals(new, old, table)), None):
            raise NotRun(
                f"only one of the two queries computes {total}, which has a different value in the part of "
                f"{name} that fits into --read-at-most and {MOST_PARTITIONS} partitions. Compare them on a "
                "small copy"
            )
    proof = before.proof_of(before.answer(old.query, {}), after.answer(new.query, {}))
    if proof.equal is False and (why := prove.nondeterministic_part(old)):
        raise NotRun(f"the rows differ, as they may between two runs of the old one: compare both without {why}")
    return replace(proof, partitions=prove.hidden_gain(*map(prove.by_table, (old.tables, new.tables, before.cut))))


def tables_of_both(old: QueryContext, new: QueryContext) -> dict[str, Table]:
    """Return the tables with the partitions that either query reads, newest last."""
    tables = {**old.tables, **new.tables}
    for name in old.tables.keys() & new.tables.keys():
        parts = {part.name: part for seen in (old, new) for part in seen.tables[name].parts}
        tables[name] = replace(tables[name], parts=tuple(sorted(parts.values(), key=lambda part: part.order)))
    return tables


def _fixes_a_key(whole: Table, cut: Table) -> bool:
    def count(table: Table, place: int) -> int:
        return len({part.values[place] for part in table.parts})

    return any(count(cut, place) == 1 < count(whole, place) for place in range(len(whole.keys)))


def lone_totals(ctx: QueryContext, other: QueryContext, table: Table) -> Iterator[str]:
    """Yield the aggregates of a table that a subquery filters by, and that `other` may have replaced by a constant.

    The maximum of the first partition key is exempt, because the subset contains the newest partitions.
    """

    def key(total: exp.Expr) -> tuple[type, frozenset[str]]:
        return type(total), frozenset(node.name for node in total.find_all(exp.Column))

    known = {(exp.Max, frozenset(list(table.keys)[:1])), *map(key, other.query.tree.find_all(exp.AggFunc))}
    for total in ctx.query.tree.find_all(exp.AggFunc):
        select = total.parent_select
        if not select or not select.find_ancestor(exp.Predicate) or select.args.get("group") or key(total) in known:
            continue
        if any(sql.table_named(ctx.query, node, {table.full_name: table}) for node in select.find_all(exp.Table)):
            yield total.sql("hive")
