"""Rules that find what makes a query slow, from its plan and its tables."""

from __future__ import annotations

import re
from collections.abc import Iterator, Sequence
from dataclasses import replace

from sqlglot import exp

from bdops.components.hive.advisor import indexes, partitions, rewrites, sql
from bdops.components.hive.advisor.context import INDEX_FILTER, Issue, QueryContext
from bdops.components.hive.advisor.plan import Flow
from bdops.components.hive.advisor.rewrites import Newest
from bdops.components.hive.advisor.sql import Edit, Query
from bdops.components.hive.advisor.tables import problems, statements
from bdops.components.hive.advisor.tables.facts import Table
from bdops.components.hive.advisor.tables.problems import MIB, Problem, is_outgrown
from bdops.core.units import format_size

BUCKETS_MAY_DIFFER = (
    "Bucket pruning misses rows if the bucket count or column type was altered, or another program wrote the files"
)
MANY_ROWS, MANY_BYTES = 100_000, 64 * MIB
"""Below both limits, a query's startup takes longer than its work."""
UNCOUNTED_BYTES = 4 * MIB
"""This many bytes usually hold MANY_ROWS."""
SEVERAL_PARTITIONS, SLOW_TO_PLAN = 10, 1000
CROSS_ROWS, MULTIPLIED_ROWS = 100_000_000, 10_000_000
SEVERAL_DISTINCTS = 3
ROW_BYTES = 8
"""The minimum cost of generating or sorting a row."""
INDEXED = ("orc", "parquet")
BROADCAST_LIMIT = "hive.auto.convert.join.noconditionaltask.size"
_NO_UNION = (
    " That needs a UNION ALL, which changes how rows are written and which Hive rejects in some INSERTs. So "
    "bdops does not write it here. Analyze the SELECT alone, and write from a temporary table of its rows, "
    "STORED AS ORC."
)
_JOIN_BY_OR = (
    "Hive cannot join by an OR. Join once for each side of it, and combine the results with UNION ALL. "
    "Keep the pairs of the first side out of the second with `NOT coalesce(first, false)`. "
    "For an outer join, add the rows that match neither."
)
_JOIN_BY_SEARCH = (
    "Hive cannot join by a search in a string or an array. Split that into words, items or prefixes "
    "(LATERAL VIEW explode), and join these by `=`. That finds only whole ones, and can return a row "
    "several times, so keep each pair once. For an outer join, add the rows without a match afterwards."
)
_SPATIAL_JOIN = (
    "Hive has no spatial index. Give each point its cell of a grid, repeat each shape for the cells that "
    "it touches, and join by the cell AND the condition. If neither side is a point, a pair can meet in "
    "several cells, so keep each pair of ids once, before any count or sum."
)


def is_large(table: Table) -> bool:
    return table.rows >= MANY_ROWS or table.size_bytes >= (MANY_BYTES if table.rows else UNCOUNTED_BYTES)


def is_export(ctx: QueryContext) -> bool:
    """Return whether HiveServer2 itself streams all rows and columns of a large table to the client."""
    tree = ctx.query.tree
    if not ctx.plan.without_tasks or ctx.query.written or not isinstance(tree, exp.Select) or not tree.is_star:
        return False
    # A view or subquery may select only some rows and columns.
    if tree.find(exp.Where, exp.Limit, exp.TableSample, exp.Subquery, exp.With):
        return False
    named = {table.name.lower() for table in tree.find_all(exp.Table)}
    return any(table.name in named and is_large(table) for table in ctx.scanned)


def findings(ctx: QueryContext) -> Iterator[Issue]:
    """Apply the rules that need no further request to Hive."""
    yield from _hidden_filters(ctx)
    yield from _all_partitions(ctx)
    for rule in (_storage, _statistics, _count_by_scan, _cross_product, _multiplied, _distincts, _map_reduce):
        yield from map(Issue, rule(ctx))


def _storage(ctx: QueryContext) -> Iterator[Problem]:
    for table in ctx.scanned:
        yield from problems.small_files(table)
        yield from problems.not_compacted(table)
        if not is_export(ctx):  # An export reads all columns and sends all rows in any format.
            yield from problems.text_format(table, is_json=_parses_json(ctx, table))
        if len(table.parts) >= SLOW_TO_PLAN:
            yield from problems.many_partitions(table)


def _parses_json(ctx: QueryContext, table: Table) -> bool:
    """Return whether the query extracts fields from JSON documents that are the table's only column."""
    parsed = sql.calls(ctx.query.statement.text) & {"get_json_object", "json_tuple"}
    return bool(parsed) and len(table.columns) == 1 == len(ctx.scanned) and not ctx.query.written


def reads_all(ctx: QueryContext, table: Table) -> bool:
    """Decide by the plan, not the text: Hive prunes partitions through almost any function of their key."""
    pruned = all(scan.pruned_late for scan in ctx.plan.scans if scan.table == table.full_name)
    listed_only = ctx.query.statement.settings.get("hive.optimize.metadataonly", "").lower() == "true" and not any(
        scan.columns for scan in ctx.plan.scans
    )
    return not pruned and not listed_only and len(table.parts) == len(table.partitions) > 1


def has_much(table: Table) -> bool:
    """Return whether reading all partitions of the table is worth a finding."""
    return len(table.parts) >= SEVERAL_PARTITIONS and is_large(table)


def _all_partitions(ctx: QueryContext) -> Iterator[Issue]:
    if ctx.query.statement.settings.get("hive.optimize.ppd") == "false" and ctx.query.tree.find(exp.Where):
        return  # No condition prunes in this case, and SWITCHED_OFF reports that.
    reported = {newest.filtered.full_name for newest in newest_subqueries(ctx)}
    # A subquery cannot replace the table of an UPDATE, or a FROM that other INSERTs share.
    ors = () if ctx.query.stands_for else rewrites.split_ors(ctx.query, ctx.tables)
    splits = {term.origin.table.full_name: term for term in ors if not term.origin.is_bucket}
    for table in ctx.scanned:
        if not reads_all(ctx, table) or not has_much(table) or table.full_name in reported:
            continue
        cause = partitions.why_all(ctx.query, ctx.tables, table)
        why = f": {cause.why}" if cause else ""
        where = " to the ON" if ctx.query.head == "merge" else ""
        problem = Problem(
            rule="ALL_PARTITIONS",
            table=table.full_name,
            what=f"it reads all {len(table.parts):,} partitions, {format_size(table.size_bytes)}{why}",
            remedy=cause.remedy
            if cause
            else f"If it needs only some, add a condition on {' or '.join(table.keys)}{where} with AND. "
            "That can change the result, so bdops does not write it.",
            cost_bytes=table.size_bytes // 2,
        )
        if table.format in INDEXED and not ctx.unsafe_for_indexes and (split := splits.get(table.full_name)):
            remedy = f"Read each side of the OR separately, so that the file indexes see {split.origin.column}."
            problem = replace(problem, rule="OR_OVER_PARTITIONS", remedy=remedy)
            if ctx.query.writes_ungathered:
                yield Issue(replace(problem, remedy=remedy + _NO_UNION, suggests=("UNION ALL",)))
            else:
                yield Issue(problem, (split.edit,), ctx.for_indexes)
        else:
            yield Issue(problem)


def newest_subqueries(ctx: QueryContext) -> list[Newest]:
    if re.search(r"(?i)\b(?:materialized\s+view|scheduled\s+query)\b", ctx.query.head):
        return []  # Hive stores and reruns their text, so a constant would become stale.
    subqueries = rewrites.newest_by_subquery(ctx.query, ctx.tables)
    large = (
        candidate for candidate in subqueries if len(candidate.filtered.parts) > 1 and is_large(candidate.filtered)
    )
    return [candidate for candidate in large if not partitions.uses_of_all(ctx.query, ctx.tables, candidate.filtered)]


def newest_finding(newest: Newest, value: str | None) -> Issue:
    """`value` is the largest key that has rows, as a literal, or None if unknown."""
    table, which = newest.filtered, "bdops could not determine which that is."
    if newest.is_narrowed:
        which = "It must fit the subquery's WHERE. SHOW PARTITIONS lists the values, also those without rows."
    elif value:
        which = f"That is {value} until the next one comes."
    problem = Problem(
        rule="NEWEST_BY_SUBQUERY",
        table=table.full_name,
        what=f"it reads {len(table.parts):,} partitions, {format_size(table.size_bytes)}, to use the newest",
        remedy=f"Have the caller insert the newest {newest.asked.column} that has rows. {which}",
        cost_bytes=table.size_bytes - table.size_bytes // len(table.parts),
    )
    if newest.is_narrowed or not value:
        return Issue(problem)
    return Issue(problem, (Edit(newest.start, newest.end, f"({value})" if newest.is_list else value),))


def _hidden_filters(ctx: QueryContext) -> Iterator[Issue]:
    for hidden in rewrites.hidden_filters(ctx.query, ctx.tables):
        table, edit = hidden.origin.table, hidden.edit
        may_skip = table.format in INDEXED and not ctx.unsafe_for_indexes
        if may_skip and is_large(table) and hidden.reaches(ctx.plan.scans):
            problem = Problem(
                rule="HIDDEN_FILTER",
                table=table.full_name,
                what=f"{ctx.query.text[edit.start : edit.end]} hides {hidden.origin.column} from the files' indexes",
                remedy=f"Write {edit.text}.",
                cost_bytes=table.size_bytes * 9 // 10,
            )
            if hidden.origin.is_bucket:
                yield Issue(
                    replace(
                        problem,
                        remedy=f"Try {edit.text}, and compare by `--against` with `--prove`. {BUCKETS_MAY_DIFFER}.",
                    )
                )
            else:
                yield Issue(problem, (edit,), ctx.for_indexes)


def _statistics(ctx: QueryContext) -> Iterator[Problem]:
    """Statistics matter only for joins, and not for the side of a broadcast join that stays in place."""
    if ctx.from_statistics:
        yield from (problem for table in ctx.tables.values() for problem in problems.stale_statistics(table))
    broadcast = {scan.table for scan in ctx.plan.scans if scan.broadcast and ctx.plan.joins}
    for table in (table for table in ctx.scanned if ctx.plan.shuffle_joins or table.full_name in broadcast):
        basic = [*problems.stale_statistics(table), *problems.no_statistics(table)]
        yield from basic[:1] if basic and table.size_bytes >= MIB else _column_statistics(ctx, table)


def _column_statistics(ctx: QueryContext, table: Table) -> Iterator[Problem]:
    # Before Hive 4, plans show no column statistics by default (`hive.stats.fetch.column.stats`).
    if not is_large(table) or table.before_4 or not (parts := list(problems.analyzable(table))):
        return
    if statements.unshared_columns(table) and all(part.columns_counted for part in parts):
        return  # The query may read only columns that bdops' ANALYZE has to omit.
    if any(scan.column_statistics is False for scan in ctx.plan.scans if scan.table == table.full_name):
        yield problems.to_analyze(table, parts, "NO_STATISTICS", "its columns have no statistics")


def counted_whole(ctx: QueryContext) -> Table | None:
    """Return the table of a plain `SELECT count(*) FROM table`, if Hive reads its files for that."""
    tree = ctx.query.tree
    if not isinstance(tree, exp.Select) or any(
        tree.args.get(clause) for clause in ("where", "group", "joins", "laterals")
    ):
        return None
    counts = bool(tree.expressions) and all(
        isinstance(c := expression.unalias(), exp.Count) and isinstance(c.this, exp.Star | exp.Literal)
        for expression in tree.expressions
    )
    table = sql.table_named(ctx.query, tree.args["from_"].this, ctx.tables) if tree.args.get("from_") else None
    return table if counts and table and table in ctx.scanned and table.has_files else None


def _count_by_scan(ctx: QueryContext) -> Iterator[Problem]:
    if (table := counted_whole(ctx)) and is_large(table) and not (table.transactional or ctx.query.fills_a_table):
        if table.counts_by_statistics:
            yield from (*problems.no_statistics(table), *problems.stale_statistics(table))
            return
        managed = "If only Hive writes to it, make it a managed table: Hive then answers from its statistics."
        shared = any(problems.is_outgrown(table, part) for part in table.parts)
        yield Problem(
            rule="COUNT_BY_SCAN",
            table=table.full_name,
            what="it goes through all rows to count them: Hive does not trust the statistics of an external table",
            remedy="Another program seems to write its files, so it must stay external. Keep the count in that program."
            if shared
            else problems.with_reason(managed, table),
            cost_bytes=table.size_bytes // 10,
            statements=() if shared else statements.copy(table, managed=True),
        )


def distincts_of(select: exp.Expr) -> int:
    """Count the different DISTINCT aggregates of this SELECT, excluding its subqueries."""
    distincts = (node for column in select.expressions for node in column.find_all(exp.Distinct))
    return len(
        {
            candidate.sql().lower()
            for candidate in distincts
            if _is_of_a_group(candidate) and candidate.parent_select is select
        }
    )


def _is_of_a_group(distinct: exp.Distinct) -> bool:
    return isinstance(call := distinct.parent, exp.AggFunc) and not isinstance(call.parent, exp.Window)


def are_few(flows: Sequence[Flow]) -> bool:
    """Return whether statistics show that none of the flows has many rows."""
    return bool(flows) and all(flow.counted and flow.rows < MANY_ROWS for flow in flows)


def _distincts(ctx: QueryContext) -> Iterator[Problem]:
    kinds = max(map(distincts_of, ctx.query.tree.find_all(exp.Select)), default=0)
    asked = {node.name for where in ctx.query.tree.find_all(exp.Where) for node in where.find_all(exp.Column)}
    is_narrow = any(asked & table.columns.keys() for table in ctx.scanned) and are_few(ctx.plan.flows)
    if kinds >= SEVERAL_DISTINCTS and not is_narrow and any(map(is_large, ctx.scanned)):
        yield Problem(
            rule="MANY_DISTINCTS",
            table=names_of(ctx.scanned),
            what=f"it has {kinds} different DISTINCT aggregates: each row may be shuffled once for each of them",
            remedy=(
                "If they are on one column, GROUP BY it in a subquery, with a flag for each condition, and count "
                "the flags outside."
            ),
            cost_bytes=ctx.size_bytes // 2,
        )


def _cross_product(ctx: QueryContext) -> Iterator[Problem]:
    rows = ctx.plan.cross_rows
    # A join with a single row, such as an average, has no key either.
    if rows >= CROSS_ROWS and rows >= 10 * max((table.rows for table in ctx.scanned), default=0):
        remedy, suggests = key_for_join(ctx)
        yield Problem(
            rule="CROSS_PRODUCT",
            table=names_of(ctx.scanned),
            what=f"a join has no key, so each row meets each other: Hive expects {rows:,} pairs",
            remedy=remedy,
            suggests=suggests,
            cost_bytes=rows * ROW_BYTES,
        )


def key_for_join(ctx: QueryContext) -> tuple[str, tuple[str, ...]]:
    """Return how a join without a key can get one, and the clauses that this adds."""
    clauses = (*(join.args.get("on") for join in ctx.query.tree.find_all(exp.Join)), ctx.query.tree.args.get("where"))
    conditions = (condition for clause in clauses for condition in sql.conditions(clause))
    across = [test for test in conditions if len({column.table for column in test.find_all(exp.Column)}) > 1]
    for test in across:
        if isinstance(test, exp.Or):
            return _JOIN_BY_OR, ("UNION ALL",)
        if _finds_in_text(test):
            return _JOIN_BY_SEARCH, ("LATERAL VIEW",)
        if re.search(r"(?i)\bst_\w+\(", test.sql()):
            return _SPATIAL_JOIN, ()
    if across and all(isinstance(test, exp.Between | exp.LT | exp.LTE | exp.GT | exp.GTE) for test in across):
        return "Hive cannot join by `<` or BETWEEN. Add an `=` that holds for all pairs, such as the same day.", ()
    return "A condition may be missing. Hive can join by `a.x = b.x`, but not by OR, LIKE, `<` or a constant key.", ()


def _finds_in_text(condition: exp.Expr) -> bool:
    """Return whether the condition searches a string or array. NOT LIKE and `instr(...) = 0` do not count."""
    search = condition.find(exp.Like, exp.RegexpLike, exp.StrPosition, exp.ArrayContains)
    is_zero = isinstance(condition, exp.EQ) and any(
        expression.name == "0" for expression in condition.iter_expressions()
    )
    return search is not None and not (search.args.get("negate") or condition.find(exp.Not) or is_zero)


def _multiplied(ctx: QueryContext) -> Iterator[Problem]:
    if (rows := ctx.multiplied_rows) >= MULTIPLIED_ROWS:
        yield Problem(
            rule="JOIN_MULTIPLIES",
            table=names_of(ctx.scanned),
            what=f"the key of a join has the same values many times on both sides: Hive expects {rows:,} pairs of at "
            f"most {ctx.most_rows:,} rows",
            remedy=(
                "A column of the key may be missing. Otherwise make one side unique first (GROUP BY, or LEFT SEMI "
                "JOIN for an inner join). That changes counts and sums, unless that side carries its count along. "
                "A further condition such as `<` is tested on each pair; a window can often do that without a "
                "join. If the key is in fact unique, ANALYZE both tables (FOR COLUMNS since Hive 4)."
            ),
            cost_bytes=rows * ROW_BYTES,
        )


def _map_reduce(ctx: QueryContext) -> Iterator[Problem]:
    if ctx.plan.map_reduce:
        yield Problem(
            rule="MAP_REDUCE",
            table=names_of(ctx.scanned),
            what="it runs on MapReduce, which starts a job for each step and writes the rows to disk between them",
            remedy="Run it on Tez: `SET hive.execution.engine=tez`. bdops then sees more of its plan, too. "
            "Without Tez, `SET hive.exec.parallel=true` runs independent steps side by side.",
            cost_bytes=ctx.size_bytes,
        )


def broadcast_finding(ctx: QueryContext, limit: int, higher: int) -> Issue:
    """Return the finding for a query that has fewer shuffle joins with the `higher` limit, in bytes."""
    problem = Problem(
        rule="NEARLY_BROADCAST",
        table=names_of(ctx.scanned),
        what=f"both sides of a join are shuffled: the smaller one is just over the limit of {format_size(limit)}",
        remedy=f"Raise `{BROADCAST_LIMIT}` for this query. Each task then needs up to {format_size(higher)} for that "
        "table. Compare the rows once: Hive gets some broadcast joins wrong.",
        cost_bytes=ctx.size_bytes // 2,
    )
    return Issue(problem, settings={BROADCAST_LIMIT: str(higher)})


def with_text(query: Query, finding: Issue) -> Issue:
    """Add the rewritten statement to a finding. A substitute query that bdops generated is never shown."""
    if not finding.has_new_form:
        return finding
    problem, settings = finding.problem, tuple(f"SET {key}={value}" for key, value in finding.settings.items())
    text = () if query.stands_for else (sql.edited(query.statement.text, finding.edits),)
    if INDEX_FILTER in finding.settings:
        problem = replace(problem, remedy=f"{problem.remedy} {indexes.ONLY_HERE}")
    if names := query.statement.variables:
        named = " and ".join(f"${{{name}}}" for name in names)
        values = f"value that {named} has" if len(names) == 1 else f"values that {named} have"
        problem = replace(problem, remedy=f"{problem.remedy} This is written only for the {values} now.")
    return replace(finding, problem=replace(problem, statements=(*settings, *text)))


def names_of(tables: Sequence[Table]) -> str:
    return ", ".join(sorted(table.full_name for table in tables))


def has_guessed_sizes(ctx: QueryContext) -> bool:
    """Without an accurate row count, Hive can underestimate a table forty times, which no task's heap can hold."""
    return any(table.uncounted(part) or is_outgrown(table, part) for table in ctx.scanned for part in table.parts)
