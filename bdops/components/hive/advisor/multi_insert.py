"""Finds what a multi-table INSERT reads, which can be far more than its INSERTs would read separately.

Hive plans the shared FROM once. The INSERTs' conditions prune partitions only if that is a plain table: they are not
pushed through a join, subquery, view or LATERAL VIEW (HIVE-3104). bdops explains the FROM alone, because an EXPLAIN of
the whole statement would leave traces.

On a plain table, Hive selects partitions by the INSERTs that have a WHERE, so an INSERT without one loses rows. Hive
2.3, 3.1 and 4.0 show both behaviors.
"""

from __future__ import annotations

from collections import defaultdict
from collections.abc import Iterator, Mapping, Sequence
from dataclasses import dataclass

from sqlglot import exp

from bdops.components.hive.advisor import examine, reading, rules, sql
from bdops.components.hive.advisor.context import QueryContext
from bdops.components.hive.advisor.examine import Hive
from bdops.components.hive.advisor.sql import Query
from bdops.components.hive.advisor.tables import statements
from bdops.components.hive.advisor.tables.facts import Table
from bdops.components.hive.advisor.tables.note import Note
from bdops.components.hive.advisor.tables.problems import Problem
from bdops.components.hive.client.server import StatementFailed
from bdops.core.units import format_list, format_size
from bdops.errors import UsageError

PUSHDOWN, SHARED_GROUPS = "hive.optimize.ppd", "hive.multigroupby.singlereducer"
WHY = "a condition in an INSERT is not pushed through a join, subquery, view or LATERAL VIEW in the shared FROM"
REMEDY = (
    "Make the whole FROM a subquery that has the conditions of all INSERTs, joined by OR: `FROM (SELECT ... "
    "FROM ... WHERE (first) OR (second)) name`. Keep them in the INSERTs too."
)


@dataclass(frozen=True, slots=True, kw_only=True)
class CombinedInserts:
    """`wider` has the tables that are read beyond what the INSERTs need. `losses` has notes on lost rows."""

    wider: tuple[Table, ...] = ()
    problems: tuple[Problem, ...] = ()
    notes: tuple[str, ...] = ()
    losses: tuple[str, ...] = ()
    is_known: bool = True


def combine_inserts(hive: Hive, each: Sequence[QueryContext]) -> CombinedInserts:
    """Analyze the shared FROM. Hive is queried only if separate INSERTs would skip partitions. Raises Unreachable."""
    if not each[1:]:
        return CombinedInserts()
    needed: dict[str, set[str]] = defaultdict(set)
    tables = {name: table for seen in each for name, table in seen.tables.items()}
    for name, table in (pair for seen in each for pair in seen.tables.items()):
        needed[name].update(part.name for part in table.parts)
    pruned = [name for name, table in tables.items() if len(needed[name]) < len(table.partitions)]
    try:
        source = reading.shared_source(each[0].query.statement)
        if plain := _plain_table(source, tables):
            return CombinedInserts(losses=tuple(_losses(hive, each, plain)))
        if not pruned:
            return CombinedInserts()
        hive.run(statements.use(source.statement.database), {})
        _, read = examine.taken(hive, source, examine.settings_of(source))
    except (StatementFailed, UsageError) as e:
        if not pruned:
            return CombinedInserts()
        note = Note("shared_from_unknown", table=pruned[0], error=e.message)
        return CombinedInserts(notes=(note,), is_known=False)
    return _excess([hive.table(name, read[name]) for name in pruned if set(read.get(name, ())) - needed[name]], needed)


def _excess(wider: Sequence[Table], needed: Mapping[str, set[str]]) -> CombinedInserts:
    problems, notes = [], []
    for table in wider:
        problem = _problem(table, needed[table.full_name])
        if rules.has_much(table) and 2 * problem.cost_bytes >= table.size_bytes:
            problems.append(problem)
        else:
            notes.append(Note("shared_from_reads_more", table=problem.table, what=problem.what, remedy=problem.remedy))
    return CombinedInserts(wider=tuple(wider), problems=tuple(problems), notes=tuple(notes))


def _plain_table(source: Query, tables: Mapping[str, Table]) -> Table | None:
    tree = source.tree
    named = getattr(tree.args.get("from_"), "this", None)
    if tree.args.get("joins") or tree.args.get("laterals") or not isinstance(named, exp.Table):
        return None
    is_a_with = not named.db and named.name in {cte.alias for cte in tree.ctes}
    table = None if is_a_with else sql.table_named(source, named, tables)
    return table if table and table.format != "view" else None


def _has_a_filter(ctx: QueryContext) -> bool:
    where = ctx.query.tree.args.get("where")
    return bool(where and where.find(exp.Column))


def _grouping(ctx: QueryContext) -> frozenset[str] | None:
    """Return the INSERT's group keys, if any. INSERTs with equal keys share a step that precedes their conditions."""
    tree = ctx.query.tree
    if group := tree.args.get("group"):
        return frozenset(
            expression.name if isinstance(expression, exp.Column) else expression.sql()
            for expression in group.expressions
        )
    return (
        frozenset()
        if any(select.find(exp.AggFunc) and not select.find(exp.Window) for select in tree.selects)
        else None
    )


def _losses(hive: Hive, each: Sequence[QueryContext], table: Table) -> Iterator[str]:
    is_parsed = all(ctx.query.tree.selects for ctx in each)
    settings = each[0].query.statement.settings
    if not is_parsed or settings.get(PUSHDOWN, "").lower() == "false":
        return

    def parts(ctx: QueryContext) -> set[str]:
        return {part.name for part in getattr(ctx.tables.get(table.full_name), "parts", ())}

    whole = {n: _grouping(ctx) for n, ctx in enumerate(each, 1) if parts(ctx) and not _has_a_filter(ctx)}
    shared = set(whole.values()) - {None}
    if shared and examine.setting(hive, settings, SHARED_GROUPS).lower() == "false":
        shared = set()
    picking = [ctx for ctx in each if _has_a_filter(ctx) and _grouping(ctx) not in shared]
    picked = {name for ctx in picking for name in parts(ctx)}
    if whole and picking and len(picked) < len(table.partitions):
        yield Note(
            "insert_without_where_loses_rows",
            inserts=format_list(map(str, whole)),
            picked=len(picked),
            total=len(table.partitions),
            table=table.full_name,
        )


def _problem(table: Table, needed: set[str]) -> Problem:
    return Problem(
        rule="SHARED_FROM",
        table=table.full_name,
        what=f"it reads {len(table.parts):,} partitions, {format_size(table.size_bytes)}, and its INSERTs need "
        f"{len(needed):,}: {WHY}",
        remedy=REMEDY,
        cost_bytes=sum(part.known_bytes for part in table.parts if part.name not in needed),
    )
