"""Why a query reads all partitions of a table, or none. The plan says that it does, and the text says why. Pure."""

from __future__ import annotations

from collections.abc import Iterable, Iterator, Mapping
from dataclasses import dataclass
from urllib.parse import unquote

from sqlglot import exp
from sqlglot.optimizer.scope import Scope

from bdops.components.hive.advisor import lineage, sql
from bdops.components.hive.advisor.plan import Scan
from bdops.components.hive.advisor.sql import Query
from bdops.components.hive.tables import statements
from bdops.components.hive.tables.facts import NULL_PARTITION, Part, Table

_TIME_WORDS = ("time", "date", "_at", "_ts")


@dataclass(frozen=True, slots=True)
class Cause:
    why: str
    remedy: str


@dataclass(frozen=True, slots=True)
class _Use:
    """A table in one SELECT, with the conditions of that which name a partition key of it, and those which do not."""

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
            for one in (condition for clause in clauses for condition in sql.conditions(clause)):
                columns = (column for column in one.find_all(exp.Column) if column.parent_select is select)
                own = [o for c in columns if (o := sql.origin(query, scope, c, tables)) and o.alias == alias]
                if any(origin.is_key for origin in own):
                    on_keys.append(one)
                elif own:
                    on_columns.append(one)
            yield _Use(scope, alias, tuple(on_keys), tuple(on_columns))


def uses_of_all(query: Query, tables: Mapping[str, Table], table: Table) -> list[str]:
    """The aliases under which a query wants rows of a table, with no condition on a key."""

    def wants_values(select: exp.Expr) -> bool:
        columns = {column.name for column in select.find_all(exp.Column)}
        return (
            bool(columns) and columns <= set(table.keys) and isinstance(select, exp.Select) and _asks_for_values(select)
        )

    return [one.alias for one in _uses(query, tables, table) if not (one.on_keys or wants_values(one.scope.expression))]


def _named_keys(query: Query, tables: Mapping[str, Table], table: Table) -> Iterator[tuple[exp.Column, Table]]:
    """The columns of a WHERE that are named like its keys, each with its table; this one where that is unsure."""
    selects = lineage.by_tree(query, tables)
    for where in query.tree.find_all(exp.Where):
        for column in (one for one in where.find_all(exp.Column) if one.name in table.keys):
            origin = select.origin(column) if (select := selects.get(id(column.parent_select))) else None
            yield column, origin.table if origin and origin.table.format != "view" else table


def why_all(query: Query, tables: Mapping[str, Table], table: Table) -> Cause | None:
    """None where the query just asks for all."""
    uses = list(_uses(query, tables, table))
    keys = " or ".join(table.keys)
    named = {column.name for column in query.tree.find_all(exp.Column)}
    if named and named <= set(table.keys) and _asks_for_values(query.tree):
        return Cause(
            "it asks only for the values of partition keys, and opens the files for that",
            f"SHOW PARTITIONS {statements.name_of(table)} asks the metastore alone. This query reads no file after "
            "`SET hive.optimize.metadataonly=true`. Both count empty partitions too.",
        )
    bare = [use for use in uses if not use.on_keys]
    for_rows = uses_of_all(query, tables, table)
    if len(for_rows) < len(bare) and not (for_rows and len(bare) < len(uses)):
        return Cause(
            f"a subquery opens each to find values of {keys}",
            f"Take them from SHOW PARTITIONS {statements.name_of(table)}, and write them into the query. "
            "It lists empty ones too, sorts them as text, and shows `:` as %3A.",
        )
    if for_rows and len(bare) < len(uses):
        return Cause(
            f"it names the table {len(uses)} times, and {for_rows[0]} has no condition on {keys}",
            "Each use of a table needs its own. Does it need only some? Then give it one: in the ON where an "
            "outer join adds its rows. That can change the result.",
        )
    for use in uses:
        if cause := next(filter(None, (_in_vain(use, one, table) for one in use.on_keys)), None):
            return cause
    if cause := _behind_chance(query, tables, table, uses):
        return cause
    plain = (one for use in uses for one in use.on_keys if not _is_foreign(use, one))
    if len(uses) == 1 and (condition := next(plain, None)):
        return _keeps_all(condition, table)
    named_keys = list(_named_keys(query, tables, table)) if bare or not uses else []
    asked = [column for column, its in named_keys if its.full_name == table.full_name]
    if any(isinstance(one.parent, exp.Predicate) and one.parent.find(exp.Select) for one in asked):
        return Cause(
            f"a subquery gives the value of {keys}, and Hive picks the partitions before it runs that",
            "Run the subquery first, and put its result into the query as a constant.",
        )
    if asked:
        views = [name for name, one in tables.items() if one.format == "view"]
        inside = f"the view {views[0]}" if views and not uses else "its subquery or join"
        return Cause(
            f"the condition on {keys} does not get through {inside} to the table",
            "Hive takes none past a LIMIT, a window that is not partitioned by that key, or a computed column. "
            "Put it next to the table; that can change the result.",
        )
    if named_keys:
        column, other = named_keys[0]
        return Cause(
            f"the condition on {column.name} is on {other.full_name}, and this table has none",
            "Is that meant? If it needs only some partitions, give it its own. That can change the result.",
        )
    return _by_time(bare, table) or next(filter(None, (_first_by_key(use, table) for use in bare)), None)


def _behind_chance(query: Query, tables: Mapping[str, Table], table: Table, uses: list[_Use]) -> Cause | None:
    """A WHERE with rand() is not split: it stays above a join, a LATERAL VIEW or a subquery (HIVE-1986)."""
    selects = list(query.tree.find_all(exp.Select))
    if any(select.find(exp.Window) or (select.args.get("limit") and select.parent_select) for select in selects):
        return None  # These hold a condition back by themselves.
    drawn = {one.alias for select in selects for one in select.selects if one.alias and one.find(exp.Rand)}
    for column, its in _named_keys(query, tables, table):
        select, where = column.parent_select, column.find_ancestor(exp.Where)
        if not (select and where) or where.find(exp.Select) or its.full_name != table.full_name:
            continue
        is_on_table = any(use.scope.expression is select for use in uses)
        is_above = not is_on_table or select.args.get("joins") or select.args.get("laterals")
        if is_above and (where.find(exp.Rand) or drawn & {one.name for one in where.find_all(exp.Column)}):
            return Cause(
                f"its WHERE depends on rand(), which can keep the condition on {column.name} from the table",
                f"Put that condition next to the table, without rand(): `(SELECT * FROM {table.name} WHERE ...)`. "
                "With an outer join that can change the result. Does it still read all? Then it rules out none.",
            )
    return None


def _first_by_key(use: _Use, table: Table) -> Cause | None:
    args = use.scope.expression.args
    if not (args.get("order") and args.get("limit")) or args.get("joins") or use.scope.find(exp.Window, exp.AggFunc):
        return None
    first = args["order"].expressions[0]
    renamed = {one.alias for one in args["expressions"]}
    is_own = isinstance(first.this, exp.Column) and first.this.table in ("", use.alias)
    if not is_own or first.name not in table.keys or first.name in renamed:
        return None
    return Cause(
        f"ORDER BY {first.name} with a LIMIT does not stop after the first partitions",
        f"Add `{first.name} {'>=' if first.args.get('desc') else '<='}` a value from SHOW PARTITIONS. Widen it if "
        "fewer rows come than the LIMIT. It can leave out rows whose key is NULL.",
    )


def _asks_for_values(tree: exp.Query) -> bool:
    """Whether it is all the same how many rows have a value."""
    aggregates = list(tree.find_all(exp.AggFunc))
    plain = all(isinstance(aggregate, exp.Max | exp.Min) or aggregate.find(exp.Distinct) for aggregate in aggregates)
    return plain and not tree.find(exp.Star) and bool(aggregates or tree.args.get("distinct") or tree.args.get("group"))


def _by_time(bare: list[_Use], table: Table) -> Cause | None:
    keys = ", ".join(table.keys)
    for one in (one for use in bare for one in use.on_columns if not one.find_ancestor(exp.Join)):
        for name in (column.name for column in one.find_all(exp.Column)):
            if table.columns.get(name, "").startswith(("timestamp", "date")) or name.endswith(_TIME_WORDS):
                return Cause(
                    f"its condition is on {name}, and the partitions are by {keys}",
                    f"Hive does not know that one follows from the other. If it does, add a range on {keys}, "
                    "written as the partitions are. Include both ends, even if only a part of them is wanted. "
                    "Widen it for late rows and time zones. Of several keys, compare the whole date and not each part.",
                )
    return None


def _is_foreign(use: _Use, condition: exp.Expr) -> bool:
    """Whether it has a subquery, or a column of another table."""
    others = (column.table not in ("", use.alias) for column in condition.find_all(exp.Column))
    return condition.find(exp.Select) is not None or any(others)


def _key_in(condition: exp.Expr, table: Table) -> str:
    return next(column.name for column in condition.find_all(exp.Column) if column.name in table.keys)


def _in_vain(use: _Use, condition: exp.Expr, table: Table) -> Cause | None:
    """Why this condition on a key cannot skip anything, if its place or its form is the reason."""
    columns = list(condition.find_all(exp.Column))
    key, foreign = _key_in(condition, table), _is_foreign(use, condition)
    join = condition.find_ancestor(exp.Join, exp.Select)
    own_side = "RIGHT" if join and use.alias == join.alias_or_name else "LEFT"
    if isinstance(join, exp.Join) and sql.kept_side(join) in ("FULL", own_side):
        # A WHERE would also drop the rows that another outer join has filled with NULLs for it.
        others = (one for one in use.scope.expression.args["joins"] if one is not join and one.side)
        is_optional = any(other.side != "LEFT" or other.alias_or_name == use.alias for other in others)
        where = "a subquery" if join.side == "FULL" or is_optional else "WHERE"
        stands = f"the condition on {use.alias}.{key} stands in ON, where it skips no partition"
        kept = Cause(
            f"{stands}: a {join.side} JOIN keeps all rows of {use.alias}",
            f"If the other rows are not wanted, put it in {where}.",
        )
        return None if foreign else kept
    if condition.find(exp.Or) and any(column.name not in table.keys for column in columns):
        return Cause(
            f"an OR joins {key} with another column",
            f"Give each side of the OR a condition on {key}, or add one with AND. That can change the result.",
        )
    outer = (
        one
        for one in use.scope.expression.args.get("joins") or ()
        if one.alias_or_name == use.alias and sql.kept_side(one)
    )
    is_not_null = isinstance(condition, exp.Not) and isinstance(condition.this.unnest(), exp.Is)
    keeps_nulls = condition.find(exp.Is, exp.Coalesce) and not is_not_null
    if isinstance(join, exp.Select) and keeps_nulls and next(outer, None):
        if isinstance(condition, exp.Is):
            return Cause(
                f"it looks for rows without a match in any partition of {use.alias}",
                f"If only some count, add a condition on {key} to the ON. That can change the result.",
            )
        return Cause(
            f"the condition on {use.alias}.{key} stands in WHERE and keeps NULLs, so it is applied after the join",
            "Put it into the ON, or into a subquery. That can change the result.",
        )
    if (
        foreign
        and isinstance(condition, exp.EQ)
        and all(isinstance(x, exp.Column) for x in condition.iter_expressions())
    ):
        return None  # A join by the key, by which Hive skips what it can while it runs.
    if foreign:
        return Cause(
            f"the values for {key} come from another table, and Hive does not know them when it plans",
            "Ask for them first, and write them into the query as values.",
        )
    if condition.find(exp.Rand) or any(column.name not in table.keys for column in columns):
        return Cause(
            f"the condition on {key} has a part that differs from row to row",
            f"Add one with AND that has only {key} and values.",
        )
    return None


def _keeps_all(condition: exp.Expr, table: Table) -> Cause:
    key = _key_in(condition, table)
    numbers = [
        expression
        for expression in condition.iter_expressions()
        if isinstance(expression, exp.Literal) and not expression.is_string
    ]
    if numbers and isinstance(condition.this, exp.Column) and table.keys[key].startswith(("string", "varchar")):
        return Cause(f"the text {key} is compared with the number {numbers[0].name}", f"{_as_written(table)}.")
    # Hive has no to_char, so one that it takes is somebody's own.
    own = list(condition.find_all(exp.Anonymous, exp.ToChar))
    if any(one.find(exp.Column) for one in own):
        return Cause(
            f"{key} stands inside a function, and no partition is ruled out",
            f"Hive skips none by a function that is not deterministic: compare {key} itself. {_as_written(table)}.",
        )
    computed = bool(own or condition.find(exp.Rand) or "UNIX_TIMESTAMP()" in condition.sql("hive"))
    why = " Hive skips none by a function that is not deterministic: SELECT its value first, and write that." * computed
    return Cause(f"the condition on {key} rules out none of them", f"Was that meant?{why} {_as_written(table)}.")


def _as_written(table: Table) -> str:
    filled = [name for name in table.partitions if NULL_PARTITION not in name] or table.partitions
    ends = (end(filled, key=lambda name: Part(name=name).order) for end in (min, max))
    first, last = (unquote(name) if unquote(name).isprintable() else name for name in ends)
    types = ", ".join(f"{key} is of type {kind}" for key, kind in table.keys.items())
    names = first if first == last else f"from {first} to {last}"
    return f"Write the values as the partitions have them: {names}, where {types}"


def why_none(table: Table, scans: Iterable[Scan]) -> str:
    """For a table with keys, of which a query reads no partition. Hive keeps its scan if only no partition fits."""
    if not any(scan.table in (table.full_name, "") for scan in scans):
        return f"Hive needs no row of {table.full_name}, as with LIMIT 0 or a condition that is never true"
    found = f"no partition of {table.full_name} fits. {_as_written(table)}" if table.partitions else None
    return (
        f"{found or f'{table.full_name} has no partitions'}. Folders that another program wrote are not read until "
        f"they are added: {statements.add_folders(table)}. One without `KEY=` needs ADD PARTITION with its LOCATION"
    )
