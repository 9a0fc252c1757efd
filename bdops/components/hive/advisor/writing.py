"""Statements that write: which of them Hive refuses, and which lose or damage rows. Pure."""

from __future__ import annotations

import re
from collections.abc import Iterable, Iterator, Sequence
from itertools import combinations

from sqlglot import exp

from bdops.components.hive.advisor import reading, sql
from bdops.components.hive.advisor.explained import Explained
from bdops.components.hive.tables.facts import Table
from bdops.core.units import format_list, plural

_CREATE = re.compile(r"create (?:(?:or replace|temporary|external|transactional) )*table ")
MAKES_TEXT = re.compile(
    r"create\s+(?:(?:temporary|external)\s+)*table\b(?!.*\bstored\s+(?:by|as\s+(?!\s|textfile)))",
    re.IGNORECASE | re.DOTALL,
)
_CHANGE = re.compile(r"\s*(?:update|delete\s+from|merge\s+into)\s+(?:(\w+)\.)?(\w+)")


def _ends_in_union(node: exp.Expr | None) -> bool:
    """Whether the branches of a UNION ALL write the result themselves, with no step that brings them together."""
    joining = ("distinct", "group", "joins", "order", "distribute", "cluster", "limit")
    if node is None or any(node.args.get(key) for key in joining):
        return False
    if isinstance(node, exp.Select):
        source = next((expression for expression in node.iter_expressions() if isinstance(expression, exp.From)), None)
        return not any(select.find(exp.AggFunc, exp.Window) for select in node.selects) and _ends_in_union(source)
    return _ends_in_union(node.this) if isinstance(node, exp.From | exp.Subquery) else isinstance(node, exp.Union)


def union_subfolders(seen: Explained) -> Iterator[str]:
    """Warn if the statement's own UNION ALL writes into subdirectories."""
    if seen.query.written and _ends_in_union(seen.query.tree):
        yield from subfolders(seen)


def subfolders(seen: Explained) -> Iterator[str]:
    """For a statement that has a UNION ALL, or is advised one."""
    if seen.query.writes_ungathered and (not seen.target or (seen.target.has_files and not seen.target.transactional)):
        yield (
            "on Tez, each branch of a UNION ALL can write into a subfolder of its own (HIVE_UNION_SUBDIR_1), unless "
            "the table is transactional. Other engines may miss those rows without an error, Spark too. "
            "Trino needs `hive.recursive-directories=true`"
        )


def kept_by_overwrite(seen: Explained) -> Iterator[str]:
    """Of an INSERT OVERWRITE whose partition is dynamic, though the SELECT has constants for it."""
    head, tree = seen.query.head.lower(), seen.query.tree
    if not seen.target or not re.search(r"\boverwrite\s+table\b", head) or not isinstance(tree, exp.Select):
        return
    dynamic = len(seen.target.keys.keys() - reading.static_keys(seen.query))
    # A SELECT that cannot be parsed has no columns.
    if 0 < dynamic == sum(isinstance(select.unalias(), exp.Literal) for select in tree.selects[-dynamic:]):
        yield (
            "if its SELECT finds no rows, the partition keeps its old ones. Should it be empty then? Move the "
            "constants from the SELECT into `PARTITION (key='value')`"
        )


def columns_to_fill(query: sql.Query, target: Table) -> tuple[dict[str, str], str]:
    """The names and types that the SELECT of an INSERT must give, and in words where their order is from."""
    fixed, head = reading.static_keys(query), query.head.lower().replace("`", "")
    wanted = {**target.columns, **{key: kind for key, kind in target.keys.items() if key not in fixed}}
    if named := re.search(r"\(([^)]*)\)\s*$", re.sub(r"\bpartition\s*\(", "", head)):
        return {name: wanted.get(name, "") for name in map(str.strip, named[1].split(","))}, "its list of columns"
    return wanted, target.full_name + (", with its partition keys last" if target.keys.keys() - fixed else "")


def refusals(seen: Explained) -> Iterator[str]:
    """Why Hive will not take a statement that writes, which gets no EXPLAIN here. One reason at most."""
    if why := next(_of_head(seen), None) or _of_change(seen):
        yield f"Hive will refuse this {seen.query.head.split()[0].upper()}: {why}"
    else:
        yield from _of_columns(seen)


def _of_change(seen: Explained) -> str | None:
    """Of UPDATE, DELETE and MERGE. A storage handler decides for itself."""
    statement = seen.query.statement
    words = " ".join(sql.words_of(statement.text))
    if seen.query.head == "merge" and "when matched" not in words:  # That is only an INSERT.
        return None
    if seen.query.head == "delete" and not seen.query.tree.args.get("where"):  # Hive 4 makes a TRUNCATE of that.
        return None
    named = _CHANGE.match(sql.without_comments(statement.text).lower().replace("`", ""))
    table = seen.tables.get(f"{named[1] or statement.database}.{named[2]}") if named else None
    if not table or not table.has_files or table.is_full_acid or table.name in statement.changed:
        return None
    kind = "is insert-only" if table.insert_only else "is not transactional"
    return f"{table.full_name} {kind}. Copy it into a managed ORC table with 'transactional'='true', and change that"


def _of_head(seen: Explained) -> Iterator[str]:
    query, target = seen.query, seen.target
    head = " ".join(sql.words_of(query.head))
    if re.match(r"insert overwrite (?!table |local |directory )", head):
        yield "OVERWRITE needs the word TABLE after it"
    if re.match(r"insert .* insert (?:into|overwrite) ", re.sub(sql.QUOTED, "", head)):
        yield "another INSERT comes before its SELECT. Is a SELECT or a semicolon missing?"
    if head and (sql.words_of(query.statement.text)[0], sql.words_of(query.text)[0]) == ("insert", "with"):
        yield "its WITH must come before the INSERT"
    if target and target.has_files and target.name not in query.statement.changed:
        keys = f"Its keys are {format_list(target.keys, 5)}" if target.keys else "It has no partitions"
        for name in reading.partition_clause(query).keys() - target.keys.keys():
            yield f"{name} is no partition key of {target.full_name}. {keys}"
    if _CREATE.match(head):
        if not head.endswith(" as"):
            yield "AS is missing before its SELECT"
        is_new = not any(table.before_4 for table in seen.tables.values())  # Not tried on older ones.
        if is_new and " if not exists " not in head and (twice := next(_named_twice(query.tree), None)):
            yield f"two of its columns are called {twice}. List the columns, and give one an alias"


def _named_twice(tree: exp.Query) -> Iterator[str]:
    """Hive renames one column that is selected twice, and not those of two tables."""
    if not isinstance(tree, exp.Select):
        return
    columns = [select for select in tree.selects if isinstance(select, exp.Column) and not select.is_star]
    pairs: list[Sequence[exp.Expr]] = [*combinations(columns, 2)]
    if any(isinstance(select, exp.Star) for select in tree.selects):
        joins = (one for one in tree.args.get("joins") or () if one.kind not in ("SEMI", "ANTI"))
        tests = (condition for join in joins for condition in sql.conditions(join.args.get("on")))
        pairs += ((test.left, test.right) for test in tests if isinstance(test, exp.EQ))
    sources = {
        expression.this.alias_or_name
        for expression in tree.iter_expressions()
        if isinstance(expression, exp.From | exp.Join)
    }
    for a, b in pairs:
        if (
            isinstance(a, exp.Column)
            and isinstance(b, exp.Column)
            and a.name == b.name
            and len({a.table, b.table} & sources) == 2
        ):
            yield a.name


def _of_columns(seen: Explained) -> Iterator[str]:
    """Only where the metastore surely has them."""
    query, target = seen.query, seen.target
    if not target or not target.has_files or target.may_lose_types or target.spark_format:
        return
    if target.name in query.statement.changed:
        return
    values = [select.unalias() for select in query.tree.selects]
    # These can stand for several columns. So can a lone function, and a pattern in backticks.
    is_open = any(one.is_star or (isinstance(one, exp.Column) and not re.fullmatch(r"\w+", one.name)) for one in values)
    if is_open or not values or (len(values) == 1 and not isinstance(values[0], exp.Column | exp.Literal | exp.Null)):
        return
    wanted, order = columns_to_fill(query, target)
    if len(values) != len(wanted):
        given = plural(len(values), "column")
        yield f"Hive will refuse this INSERT: its SELECT has {given}, not the {len(wanted)} of {order}"
    elif isinstance(query.tree, exp.Select):
        for value, (name, kind) in zip(values, wanted.items(), strict=True):
            if isinstance(value, exp.Null) and "<" in kind:
                quoted = re.sub(r"(\w+):", r"`\1`:", kind)  # The name of a field may be a reserved word.
                yield (
                    f"Hive will refuse this INSERT: a bare NULL does not fit {name}. Write CAST(NULL AS {quoted}). "
                    "Where Hive lacks that cast, write `if(false, a value of that type, NULL)`"
                )
                return


def split_rows(query: sql.Query, scanned: Iterable[Table], target: Table | None) -> Iterator[str]:
    """Where strings go into a text table from a format that can hold any character. Not about speed."""
    if not (target.format == "text" if target else MAKES_TEXT.match(query.head)):
        return
    if target and not any(re.search("string|char|binary", kind) for kind in target.columns.values()):
        return
    named = {column.name for column in query.tree.find_all(exp.Column)}

    def may_give_a_string(table: Table) -> bool:
        others = {name for name, kind in table.columns.items() if not re.search("string|char", kind)}
        reads_only_others = named and named <= {*others, *table.keys} and not query.tree.find(exp.Star)
        is_direct = table.name in {one.name for one in query.tree.find_all(exp.Table)}
        return len(others) < len(table.columns) and not (reads_only_others and is_direct)

    names = [table.full_name for table in scanned if table.format != "text" and may_give_a_string(table)]
    if names:
        where = f"{target.full_name} is text" if target else "is the new table text, as by Hive's default? Then beware"
        yield (
            f"{where}: a line break in a string of {format_list(names, 3)} can split its row, and a "
            f"delimiter can shift its "
            "columns, without an error. Take these out by regexp_replace, or write ORC or Parquet"
        )
