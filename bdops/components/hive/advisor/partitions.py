"""Explains why a query reads all partitions of a table, or none. The plan shows that it does; the text shows why."""

from __future__ import annotations

from collections.abc import Iterable, Iterator, Mapping
from dataclasses import dataclass
from urllib.parse import unquote

from sqlglot import exp
from sqlglot.optimizer.scope import Scope

from bdops.components.hive.advisor import lineage, sql
from bdops.components.hive.advisor.plan import Scan
from bdops.components.hive.advisor.sql import Query
from bdops.components.hive.advisor.tables import statements
from bdops.components.hive.advisor.tables.facts import NULL_PARTITION, Part, Table
from bdops.components.hive.advisor.tables.note import Note

_TIME_WORDS = ("time", "date", "_at", "_ts")


@dataclass(frozen=True, slots=True)
class Cause:
    why: str
    remedy: str


@dataclass(frozen=True, slots=True)
class _Use:
    """One use of a table in a SELECT, with that SELECT's conditions on its partition keys and on its other columns."""

    scope: Scope
    alias: str
    on_keys: tuple[exp.Expr, ...]
    on_columns: tuple[exp.Expr, ...]


def _uses(query: Query, tables: Mapping[str, Table], table: Table) -> Iterator[_Use]:
    for scope in sql.scopes(query):
        select = scope.expression
        clauses = (select.args.get("where"), *(join.args.get("on") for join in select.args.get("joins") or ()))
        for alias in (a for a, source in scope.sources.items() if sql.table_named(query, source, tables) is table):
            on_keys: list[exp.Expr] = []
            on_columns: list[exp.Expr] = []
            for term in (condition for clause in clauses for condition in sql.conditions(clause)):
                columns = (column for column in term.find_all(exp.Column) if column.parent_select is select)
                own = [o for c in columns if (o := sql.origin(query, scope, c, tables)) and o.alias == alias]
                if any(origin.is_key for origin in own):
                    on_keys.append(term)
                elif own:
                    on_columns.append(term)
            yield _Use(scope, alias, tuple(on_keys), tuple(on_columns))


def uses_of_all(query: Query, tables: Mapping[str, Table], table: Table) -> list[str]:
    """Return the aliases under which the query reads rows of the table without a condition on a partition key."""

    def wants_values(select: exp.Expr) -> bool:
        columns = {column.name for column in select.find_all(exp.Column)}
        return (
            bool(columns) and columns <= set(table.keys) and isinstance(select, exp.Select) and _asks_for_values(select)
        )

    return [
        candidate.alias
        for candidate in _uses(query, tables, table)
        if not (candidate.on_keys or wants_values(candidate.scope.expression))
    ]


def _named_keys(query: Query, tables: Mapping[str, Table], table: Table) -> Iterator[tuple[exp.Column, Table]]:
    """Yield the WHERE columns named like the table's partition keys, each with its table (this one if uncertain)."""
    selects = lineage.by_tree(query, tables)
    for where in query.tree.find_all(exp.Where):
        for column in (node for node in where.find_all(exp.Column) if node.name in table.keys):
            origin = select.origin(column) if (select := selects.get(id(column.parent_select))) else None
            yield column, origin.table if origin and origin.table.format != "view" else table


def why_all(query: Query, tables: Mapping[str, Table], table: Table) -> Cause | None:
    """Return why the query reads all partitions, or None if it simply asks for all."""
    uses = list(_uses(query, tables, table))
    unfiltered = [use for use in uses if not use.on_keys]
    return (
        _only_key_values(query, table)
        or _unfiltered_use(query, tables, table, uses)
        or _ineffective_condition(query, tables, table, uses)
        or (_condition_elsewhere(query, tables, table, uses) if unfiltered or not uses else None)
        or _by_time(unfiltered, table)
        or next(filter(None, (_first_by_key(use, table) for use in unfiltered)), None)
    )


def _only_key_values(query: Query, table: Table) -> Cause | None:
    named = {column.name for column in query.tree.find_all(exp.Column)}
    if not (named and named <= set(table.keys) and _asks_for_values(query.tree)):
        return None
    return Cause(
        "it asks only for the values of partition keys, and opens the files for that",
        f"SHOW PARTITIONS {statements.name_of(table)} queries only the metastore. This query reads no file after "
        "`SET hive.optimize.metadataonly=true`. Both count empty partitions too.",
    )


def _unfiltered_use(query: Query, tables: Mapping[str, Table], table: Table, uses: list[_Use]) -> Cause | None:
    keys, unfiltered = " or ".join(table.keys), sum(not use.on_keys for use in uses)
    for_rows = uses_of_all(query, tables, table)
    if for_rows and unfiltered < len(uses):
        return Cause(
            f"it names the table {len(uses)} times, and {for_rows[0]} has no condition on {keys}",
            "Each use of a table needs its own condition. If this one needs only some partitions, add one, in the "
            "ON if an outer join adds its rows. That can change the result.",
        )
    if len(for_rows) < unfiltered:
        return Cause(
            f"a subquery opens each to find values of {keys}",
            f"Take them from SHOW PARTITIONS {statements.name_of(table)}, and write them into the query. "
            "It lists empty ones too, sorts them as text, and shows `:` as %3A.",
        )
    return None


def _ineffective_condition(query: Query, tables: Mapping[str, Table], table: Table, uses: list[_Use]) -> Cause | None:
    conditions = [(use, condition) for use in uses for condition in use.on_keys]
    misplaced = next(filter(None, (_in_vain(use, condition, table) for use, condition in conditions)), None)
    if cause := misplaced or _behind_chance(query, tables, table, uses):
        return cause
    plain = next((condition for use, condition in conditions if not _is_foreign(use, condition)), None)
    return _keeps_all(plain, table) if plain and len(uses) == 1 else None


def _condition_elsewhere(query: Query, tables: Mapping[str, Table], table: Table, uses: list[_Use]) -> Cause | None:
    keys, named_keys = " or ".join(table.keys), list(_named_keys(query, tables, table))
    own = [column for column, owner in named_keys if owner.full_name == table.full_name]
    if any(isinstance(column.parent, exp.Predicate) and column.parent.find(exp.Select) for column in own):
        return Cause(
            f"a subquery gives the value of {keys}, and Hive picks the partitions before it runs that",
            "Run the subquery first, and put its result into the query as a constant.",
        )
    if own:
        views = [name for name, other in tables.items() if other.format == "view"]
        inside = f"the view {views[0]}" if views and not uses else "its subquery or join"
        return Cause(
            f"the condition on {keys} does not get through {inside} to the table",
            "Hive does not push a condition past a LIMIT, a window that is not partitioned by that key, or a "
            "computed column. Put it next to the table. That can change the result.",
        )
    if not named_keys:
        return None
    column, other = named_keys[0]
    return Cause(
        f"the condition on {column.name} is on {other.full_name}, and this table has none",
        "If this table needs only some partitions, give it its own condition. That can change the result.",
    )


def _behind_chance(query: Query, tables: Mapping[str, Table], table: Table, uses: list[_Use]) -> Cause | None:
    """Hive does not split a WHERE with rand(): it stays above a join, LATERAL VIEW or subquery (HIVE-1986)."""
    selects = list(query.tree.find_all(exp.Select))
    if any(map(_blocks_pushdown, selects)):
        return None
    drawn = {item.alias for select in selects for item in select.selects if item.alias and item.find(exp.Rand)}
    for column, origin in _named_keys(query, tables, table):
        select, where = column.parent_select, column.find_ancestor(exp.Where)
        if not (select and where) or where.find(exp.Select) or origin.full_name != table.full_name:
            continue
        is_on_table = any(use.scope.expression is select for use in uses)
        is_above = not is_on_table or select.args.get("joins") or select.args.get("laterals")
        if is_above and (where.find(exp.Rand) or drawn & {node.name for node in where.find_all(exp.Column)}):
            return Cause(
                f"its WHERE depends on rand(), which can keep the condition on {column.name} from the table",
                f"Put that condition next to the table, without rand(): `(SELECT * FROM {table.name} WHERE ...)`. "
                "With an outer join that can change the result. If it still reads all, the condition excludes none.",
            )
    return None


def _blocks_pushdown(select: exp.Select) -> bool:
    return bool(select.find(exp.Window) or (select.args.get("limit") and select.parent_select))


def _first_by_key(use: _Use, table: Table) -> Cause | None:
    args = use.scope.expression.args
    if not (args.get("order") and args.get("limit")) or args.get("joins") or use.scope.find(exp.Window, exp.AggFunc):
        return None
    first = args["order"].expressions[0]
    renamed = {item.alias for item in args["expressions"]}
    is_own = isinstance(first.this, exp.Column) and first.this.table in ("", use.alias)
    if not is_own or first.name not in table.keys or first.name in renamed:
        return None
    return Cause(
        f"ORDER BY {first.name} with a LIMIT does not stop after the first partitions",
        f"Add `{first.name} {'>=' if first.args.get('desc') else '<='}` a value from SHOW PARTITIONS. Widen it if "
        "fewer rows come than the LIMIT. It can leave out rows whose key is NULL.",
    )


def _asks_for_values(tree: exp.Query) -> bool:
    """Return whether the result is independent of how many rows have each value."""
    aggregates = list(tree.find_all(exp.AggFunc))
    plain = all(isinstance(aggregate, exp.Max | exp.Min) or aggregate.find(exp.Distinct) for aggregate in aggregates)
    return plain and not tree.find(exp.Star) and bool(aggregates or tree.args.get("distinct") or tree.args.get("group"))


def _by_time(bare: list[_Use], table: Table) -> Cause | None:
    keys = ", ".join(table.keys)
    for condition in (
        candidate for use in bare for candidate in use.on_columns if not candidate.find_ancestor(exp.Join)
    ):
        for name in (column.name for column in condition.find_all(exp.Column)):
            if table.columns.get(name, "").startswith(("timestamp", "date")) or name.endswith(_TIME_WORDS):
                return Cause(
                    f"its condition is on {name}, and the partitions are by {keys}",
                    f"Hive does not know that one follows from the other. If it does, add a range on {keys}, "
                    "written as the partitions are. Include both ends, even if only a part of them is wanted. "
                    "Widen it for late rows and time zones. Of several keys, compare the whole date and not each part.",
                )
    return None


def _is_foreign(use: _Use, condition: exp.Expr) -> bool:
    """Return whether the condition has a subquery, or a column of another table."""
    others = (column.table not in ("", use.alias) for column in condition.find_all(exp.Column))
    return condition.find(exp.Select) is not None or any(others)


def _key_in(condition: exp.Expr, table: Table) -> str:
    return next(column.name for column in condition.find_all(exp.Column) if column.name in table.keys)


def _in_vain(use: _Use, condition: exp.Expr, table: Table) -> Cause | None:
    """Return why this condition on a partition key cannot prune, if its position or form is the reason."""
    key, is_foreign = _key_in(condition, table), _is_foreign(use, condition)
    has_other_column = any(column.name not in table.keys for column in condition.find_all(exp.Column))
    clause = condition.find_ancestor(exp.Join, exp.Select)
    own_side = "RIGHT" if clause and use.alias == clause.alias_or_name else "LEFT"
    if isinstance(clause, exp.Join) and sql.kept_side(clause) in ("FULL", own_side):
        return None if is_foreign else _in_outer_join(use, clause, key)
    if condition.find(exp.Or) and has_other_column:
        return Cause(
            f"an OR joins {key} with another column",
            f"Give each side of the OR a condition on {key}, or add one with AND. That can change the result.",
        )
    if isinstance(clause, exp.Select) and (cause := _after_outer_join(use, condition, key)):
        return cause
    if is_foreign:
        return _from_other_table(condition, key)
    if condition.find(exp.Rand) or has_other_column:
        return Cause(
            f"the condition on {key} has a part that differs from row to row",
            f"Add one with AND that has only {key} and values.",
        )
    return None


def _in_outer_join(use: _Use, join: exp.Join, key: str) -> Cause:
    # A WHERE would also drop the rows in which another outer join has made this table NULL.
    others = (other for other in use.scope.expression.args["joins"] if other is not join and other.side)
    is_optional = any(other.side != "LEFT" or other.alias_or_name == use.alias for other in others)
    where = "a subquery" if join.side == "FULL" or is_optional else "WHERE"
    return Cause(
        f"the condition on {use.alias}.{key} is in the ON, where it skips no partition: "
        f"a {join.side} JOIN keeps all rows of {use.alias}",
        f"If the other rows are not wanted, put it in {where}.",
    )


def _after_outer_join(use: _Use, condition: exp.Expr, key: str) -> Cause | None:
    joins = use.scope.expression.args.get("joins") or ()
    is_not_null = isinstance(condition, exp.Not) and isinstance(condition.this.unnest(), exp.Is)
    keeps_nulls = condition.find(exp.Is, exp.Coalesce) and not is_not_null
    if not keeps_nulls or not any(join.alias_or_name == use.alias and sql.kept_side(join) for join in joins):
        return None
    if isinstance(condition, exp.Is):
        return Cause(
            f"it looks for rows without a match in any partition of {use.alias}",
            f"If only some count, add a condition on {key} to the ON. That can change the result.",
        )
    return Cause(
        f"the condition on {use.alias}.{key} is in the WHERE and keeps NULLs, so it is applied after the join",
        "Put it into the ON, or into a subquery. That can change the result.",
    )


def _from_other_table(condition: exp.Expr, key: str) -> Cause | None:
    if isinstance(condition, exp.EQ) and all(isinstance(side, exp.Column) for side in condition.iter_expressions()):
        return None  # For a join on the partition key, Hive prunes at run time.
    return Cause(
        f"the values for {key} come from another table, and Hive does not know them when it plans",
        "Query them first, and write them into the query as constants.",
    )


def _keeps_all(condition: exp.Expr, table: Table) -> Cause:
    key = _key_in(condition, table)
    numbers = [
        expression
        for expression in condition.iter_expressions()
        if isinstance(expression, exp.Literal) and not expression.is_string
    ]
    if numbers and isinstance(condition.this, exp.Column) and table.keys[key].startswith(("string", "varchar")):
        return Cause(f"the text {key} is compared with the number {numbers[0].name}", f"{_as_written(table)}.")
    # Hive has no to_char, so one that it accepts is user-defined.
    own = list(condition.find_all(exp.Anonymous, exp.ToChar))
    if any(candidate.find(exp.Column) for candidate in own):
        return Cause(
            f"{key} stands inside a function, and no partition is ruled out",
            f"Hive skips none by a function that is not deterministic: compare {key} itself. {_as_written(table)}.",
        )
    computed = bool(own or condition.find(exp.Rand) or "UNIX_TIMESTAMP()" in condition.sql("hive"))
    why = " Hive skips none by a function that is not deterministic: SELECT its value first, and write that." * computed
    return Cause(
        f"the condition on {key} rules out none of them", f"Check whether that is intended.{why} {_as_written(table)}."
    )


def _as_written(table: Table) -> str:
    filled = [name for name in table.partitions if NULL_PARTITION not in name] or table.partitions
    ends = (end(filled, key=lambda name: Part(name=name).order) for end in (min, max))
    first, last = (unquote(name) if unquote(name).isprintable() else name for name in ends)
    types = ", ".join(f"{key} is of type {kind}" for key, kind in table.keys.items())
    names = first if first == last else f"from {first} to {last}"
    return f"Write the values as the partitions have them: {names}, where {types}"


def why_none(table: Table, scans: Iterable[Scan]) -> str:
    """Explain why a query reads no partition. Hive keeps the scan if the only reason is that none matches."""
    name, repair = table.full_name, statements.add_folders(table)
    if not any(scan.table in (name, "") for scan in scans):
        return Note("no_rows_needed", table=name)
    unregistered = Note("directories_not_added", repair=repair)
    if table.partitions:
        return Note("no_partition_matches", table=name, examples=_as_written(table)).followed_by(unregistered)
    return Note("no_partitions", table=name).followed_by(unregistered)
