"""Checks writing statements for errors that Hive will reject, and for lost or damaged rows."""

from __future__ import annotations

import re
from collections.abc import Iterable, Iterator
from itertools import combinations

from sqlglot import exp

from bdops.components.hive.advisor import reading, sql
from bdops.components.hive.advisor.context import QueryContext
from bdops.components.hive.advisor.tables.facts import Table
from bdops.components.hive.advisor.tables.note import Note
from bdops.core.units import format_list, plural

_CREATE = re.compile(r"create (?:(?:or replace|temporary|external|transactional) )*table ")
MAKES_TEXT = re.compile(
    r"create\s+(?:(?:temporary|external)\s+)*table\b(?!.*\bstored\s+(?:by|as\s+(?!\s|textfile)))",
    re.IGNORECASE | re.DOTALL,
)
_CHANGE = re.compile(r"\s*(?:update|delete\s+from|merge\s+into)\s+(?:(\w+)\.)?(\w+)")


def _ends_in_union(node: exp.Expr | None) -> bool:
    """Return whether the branches of a UNION ALL write the result directly, with no step that merges them."""
    joining = ("distinct", "group", "joins", "order", "distribute", "cluster", "limit")
    if node is None or any(node.args.get(key) for key in joining):
        return False
    if isinstance(node, exp.Select):
        source = next((expression for expression in node.iter_expressions() if isinstance(expression, exp.From)), None)
        return not any(select.find(exp.AggFunc, exp.Window) for select in node.selects) and _ends_in_union(source)
    return _ends_in_union(node.this) if isinstance(node, exp.From | exp.Subquery) else isinstance(node, exp.Union)


def union_subfolders(ctx: QueryContext) -> Iterator[str]:
    """Warn if the statement's own UNION ALL writes into subdirectories."""
    if ctx.query.written and _ends_in_union(ctx.query.tree):
        yield from subfolders(ctx)


def subfolders(ctx: QueryContext) -> Iterator[str]:
    """Check a statement that has a UNION ALL, or for which bdops suggests one."""
    if ctx.query.writes_ungathered and (not ctx.target or (ctx.target.has_files and not ctx.target.transactional)):
        yield Note("union_writes_subdirectories")


def kept_by_overwrite(ctx: QueryContext) -> Iterator[str]:
    """Check an INSERT OVERWRITE whose partition is dynamic although the SELECT has constants for it."""
    head, tree = ctx.query.head.lower(), ctx.query.tree
    if not ctx.target or not re.search(r"\boverwrite\s+table\b", head) or not isinstance(tree, exp.Select):
        return
    dynamic = len(ctx.target.keys.keys() - reading.static_keys(ctx.query))
    # A SELECT that cannot be parsed has no columns.
    if 0 < dynamic == sum(isinstance(select.unalias(), exp.Literal) for select in tree.selects[-dynamic:]):
        yield Note("dynamic_overwrite_keeps_rows")


def columns_to_fill(query: sql.Query, target: Table) -> tuple[dict[str, str], str]:
    """Return the names and types that an INSERT's SELECT must produce, and a description of where their order is
    defined.
    """
    fixed, head = reading.static_keys(query), query.head.lower().replace("`", "")
    wanted = {**target.columns, **{key: kind for key, kind in target.keys.items() if key not in fixed}}
    if named := re.search(r"\(([^)]*)\)\s*$", re.sub(r"\bpartition\s*\(", "", head)):
        return {name: wanted.get(name, "") for name in map(str.strip, named[1].split(","))}, "its list of columns"
    return wanted, target.full_name + (", with its partition keys last" if target.keys.keys() - fixed else "")


def refusals(ctx: QueryContext) -> Iterator[str]:
    """Yield at most one reason why Hive will reject a writing statement. bdops never sends it to EXPLAIN."""
    if why := next(_target_refusals(ctx), None) or _change_refusal(ctx):
        yield Note("statement_rejected", verb=ctx.query.head.split()[0].upper(), why=why)
    else:
        yield from _column_refusals(ctx)


def _change_refusal(ctx: QueryContext) -> str | None:
    """Check UPDATE, DELETE and MERGE. Tables with a storage handler have their own rules."""
    statement = ctx.query.statement
    words = " ".join(sql.words_of(statement.text))
    if ctx.query.head == "merge" and "when matched" not in words:  # This is only an INSERT.
        return None
    if ctx.query.head == "delete" and not ctx.query.tree.args.get("where"):  # Hive 4 turns this into a TRUNCATE.
        return None
    named = _CHANGE.match(sql.without_comments(statement.text).lower().replace("`", ""))
    table = ctx.tables.get(f"{named[1] or statement.database}.{named[2]}") if named else None
    if not table or not table.has_files or table.is_full_acid or table.name in statement.changed:
        return None
    kind = "is insert-only" if table.insert_only else "is not transactional"
    return f"{table.full_name} {kind}. Copy it into a managed ORC table with 'transactional'='true', and change that"


def _target_refusals(ctx: QueryContext) -> Iterator[str]:
    query, target = ctx.query, ctx.target
    head = " ".join(sql.words_of(query.head))
    if re.match(r"insert overwrite (?!table |local |directory )", head):
        yield "OVERWRITE needs the word TABLE after it"
    if re.match(r"insert .* insert (?:into|overwrite) ", re.sub(sql.QUOTED, "", head)):
        yield "another INSERT comes before its SELECT. A SELECT or a semicolon may be missing"
    if head and (sql.words_of(query.statement.text)[0], sql.words_of(query.text)[0]) == ("insert", "with"):
        yield "its WITH must come before the INSERT"
    if target and target.has_files and target.name not in query.statement.changed:
        keys = f"Its keys are {format_list(target.keys, 5)}" if target.keys else "It has no partitions"
        for name in reading.partition_clause(query).keys() - target.keys.keys():
            yield f"{name} is no partition key of {target.full_name}. {keys}"
    if _CREATE.match(head):
        if not head.endswith(" as"):
            yield "AS is missing before its SELECT"
        is_new = not any(table.before_4 for table in ctx.tables.values())  # Older versions are untested.
        if is_new and " if not exists " not in head and (twice := next(_named_twice(query.tree), None)):
            yield f"two of its columns are called {twice}. List the columns, and give one an alias"


def _named_twice(tree: exp.Query) -> Iterator[str]:
    """Yield duplicate output names. Hive renames a column that is selected twice, but not columns of two tables."""
    if not isinstance(tree, exp.Select):
        return
    columns = [select for select in tree.selects if isinstance(select, exp.Column) and not select.is_star]
    pairs = [*combinations(columns, 2)]
    if any(isinstance(select, exp.Star) for select in tree.selects):
        pairs += _joined_columns(tree)
    sources = {node.this.alias_or_name for node in tree.iter_expressions() if isinstance(node, exp.From | exp.Join)}
    yield from (a.name for a, b in pairs if a.name == b.name and len({a.table, b.table} & sources) == 2)


def _joined_columns(tree: exp.Select) -> Iterator[tuple[exp.Column, exp.Column]]:
    joins = (join for join in tree.args.get("joins") or () if join.kind not in ("SEMI", "ANTI"))
    for test in (condition for join in joins for condition in sql.conditions(join.args.get("on"))):
        if isinstance(test, exp.EQ) and isinstance(test.left, exp.Column) and isinstance(test.right, exp.Column):
            yield test.left, test.right


def _column_refusals(ctx: QueryContext) -> Iterator[str]:
    """Check an INSERT against its target's columns, if the metastore certainly has them."""
    query, target = ctx.query, ctx.target
    if not target or not target.has_files or target.may_lose_types or target.spark_format:
        return
    if target.name in query.statement.changed:
        return
    values = [select.unalias() for select in query.tree.selects]
    # These can expand to several columns. So can a lone function, and a pattern in backticks.
    is_open = any(
        value.is_star or (isinstance(value, exp.Column) and not re.fullmatch(r"\w+", value.name)) for value in values
    )
    if is_open or not values or (len(values) == 1 and not isinstance(values[0], exp.Column | exp.Literal | exp.Null)):
        return
    wanted, order = columns_to_fill(query, target)
    if len(values) != len(wanted):
        given = plural(len(values), "column")
        yield Note("insert_column_count", given=given, wanted=len(wanted), order=order)
    elif isinstance(query.tree, exp.Select):
        for value, (name, kind) in zip(values, wanted.items(), strict=True):
            if isinstance(value, exp.Null) and "<" in kind:
                quoted = re.sub(r"(\w+):", r"`\1`:", kind)  # A field name may be a reserved word.
                yield Note("insert_untyped_null", name=name, type=quoted)
                return


def split_rows(query: sql.Query, scanned: Iterable[Table], target: Table | None) -> Iterator[str]:
    """Warn if strings are copied into a text table from a format that can hold any character."""
    if not (target.format == "text" if target else MAKES_TEXT.match(query.head)):
        return
    if target and not any(re.search("string|char|binary", kind) for kind in target.columns.values()):
        return
    named = {column.name for column in query.tree.find_all(exp.Column)}

    def may_give_a_string(table: Table) -> bool:
        others = {name for name, kind in table.columns.items() if not re.search("string|char", kind)}
        reads_only_others = named and named <= {*others, *table.keys} and not query.tree.find(exp.Star)
        is_direct = table.name in {node.name for node in query.tree.find_all(exp.Table)}
        return len(others) < len(table.columns) and not (reads_only_others and is_direct)

    names = [table.full_name for table in scanned if table.format != "text" and may_give_a_string(table)]
    if names:
        where = f"{target.full_name} is stored as text" if target else "The new table is stored as text by default"
        yield Note("text_target_splits_rows", where=where, tables=format_list(names, 3))
