"""Finds SQL that Hive accepts but that rarely means what it appears to. These checks need no plan."""

from __future__ import annotations

import re
from collections import Counter
from collections.abc import Iterator, Mapping
from itertools import islice

from sqlglot import exp
from sqlglot.optimizer.scope import Scope, find_all_in_scope

from bdops.components.hive.advisor import arguments, lineage, sql
from bdops.components.hive.advisor.context import Hazard
from bdops.components.hive.advisor.tables.facts import Table
from bdops.components.hive.advisor.tables.note import Note
from bdops.components.hive.advisor.tables.statements import VECTORIZED

_LARGEST_INT = 2**31 - 1
_TIME_FORMAT = re.compile(
    r"""['"](?:YYYY[-/]?[Mm]{2}|yyyy[-/]?mm|yyyy[-/]?MM[-/]?(?:DD|dd ?(?:hh|HH:?MM)))[-/: dDhHmMsS.]*['"]"""
)
_LONE_BACKSLASH = re.compile(r"(?<!\\)(?:\\\\)*(\\[dDsSwW])")
_NO_ROOT = re.compile(r"""\bget_json_object\s*\(\s*[\w.`]+\s*,\s*['"](\w[\w.]*)['"]\s*\)""", re.IGNORECASE)
_BY_PATTERN = (exp.RegexpSplit, exp.RegexpReplace, exp.RegexpExtract, exp.RegexpLike)
_ASKS_FOR = (exp.Like, exp.RegexpLike, exp.In, exp.Between)
_SHAPE = re.compile(
    r"(?i)st_(?:\w*(?:envelope|union|convexhull|polygon|linestring)|geomfrom\w+|buffer|centroid|setsrid)"
)
_BARE_DAY = re.compile(r"(?<![\w.])(?:19|20)\d\d(?:-[01]?\d-[0-3]?\d|/[01]\d/[0-3]\d)(?![\w.])")
"""A date with slashes must have all its digits, because 2000/10/2 may be a division."""
_SEVERAL_COLUMNS = 3
_ONE_ROW = re.compile(r"(?:json_tuple|parse_url_tuple)\b", re.IGNORECASE)


def notes(query: sql.Query) -> Iterator[str]:
    """Yield at most one note of each kind, except for invalid arguments."""
    yield from _slips(query)
    yield from arguments.notes(query.text)
    yield from islice(_patterns(query), 1)
    yield from islice(_json_paths(query), 1)
    for kind in (_overflows, _nulls, _always_true, _empty_ranges, _last_values, _week_years, _seconds):
        yield from islice(kind(query.tree), 1)


def partial_order(query: sql.Query) -> Iterator[str]:
    """Check a result that a client reads. With a LIMIT, Hive sorts again in a single task."""
    args = query.tree.args
    if (args.get("sort") or args.get("cluster")) and not (args.get("limit") or query.written):
        yield Note("sort_by_partial_order")


def unordered_lists(query: sql.Query) -> Iterator[str]:
    """The order of a collected array matters if it is concatenated or indexed. A window defines its own order."""
    for node in query.tree.find_all(exp.ArrayAgg):
        if isinstance(node.parent, exp.ConcatWs | exp.Bracket):
            yield Note("collect_list_unordered")
            return


def misread_clauses(query: sql.Query, tables: Mapping[str, Table]) -> Iterator[str]:
    """Warn of clauses that drop or misplace rows with a NULL, in the query and in its views."""
    for source in (query, *lineage.views(query, tables).values()):
        tree = source.tree
        if any(isinstance(test.parent, exp.Not) and test.args.get("query") for test in tree.find_all(exp.In)):
            yield Note("not_in_subquery_with_null")
        if any(map(_drops_empty_arrays, tree.find_all(exp.Lateral))):
            yield Note("lateral_view_drops_rows")
        if lineage.nullable(source, tables, _descending_ranks(tree)) and "nulls" not in sql.words_of(source.text):
            yield Note("rank_desc_nulls")


def _drops_empty_arrays(view: exp.Lateral) -> bool:
    is_literal = isinstance(view.this.this, exp.Array) and bool(view.this.this.expressions)
    return not (view.args.get("outer") or is_literal or _ONE_ROW.match(view.this.sql("hive")))


def _descending_ranks(tree: exp.Query) -> list[exp.Expr]:
    ranks = (w for w in tree.find_all(exp.Window) if isinstance(w.this, exp.RowNumber | exp.Rank | exp.DenseRank))
    return [key.this for window in ranks for key in window.find_all(exp.Ordered) if key.args.get("desc")]


def dropped_nulls(query: sql.Query, tables: Mapping[str, Table]) -> Iterator[str]:
    """Warn where a valid query drops rows that have a NULL."""
    yield from _negated_tests(query, tables)
    if any(map(_compares_whole_rows, query.tree.find_all(exp.Where))):
        yield Note("equals_skips_nulls")
    for key in islice(_joined_totals(query), 1):
        yield Note("join_drops_totals", key=key)
    yield from _multi_column_counts(query.tree)


def _negated_tests(query: sql.Query, tables: Mapping[str, Table]) -> Iterator[str]:
    keys = {key for table in tables.values() for key in table.keys}
    tests = [test for where in query.tree.find_all(exp.Where) for test in _excluding(where)]
    in_branches = list(_passed_over(query.tree))
    columns = [column for column in (*(column for _, column in tests), *in_branches) if column.name not in keys]
    nullable = set(map(id, lineage.nullable(query, tables, columns)))
    kinds = {kind for kind, column in tests if id(column) in nullable}
    # `NOT (a <=> b)` is suggested only for two columns. With a constant it can lose rows: `indexes.skipped_nulls`.
    if exp.EQ in kinds:
        yield Note("not_equals_drops_null")
    if exp.Like in kinds:
        yield Note("not_like_drops_null")
    if exp.NEQ in kinds:
        yield Note("inequality_drops_null")
    if exp.In in kinds:
        yield Note("not_in_drops_null")
    for name in [column.sql("hive") for column in in_branches if id(column) in nullable][:1]:
        yield Note("case_skips_null", name=name)


def _compares_whole_rows(where: exp.Where) -> bool:
    pairs = Counter[tuple[str, str]]()
    for test in sql.conditions(where):
        left, right = test.this, test.expression
        is_column_pair = isinstance(test, exp.EQ) and isinstance(left, exp.Column) and isinstance(right, exp.Column)
        # Unqualified names may belong to several tables, as in a star join.
        if is_column_pair and left.table and (right.table or left.name == right.name):
            pairs[left.table, right.table] += 1
    return max(pairs.values(), default=0) >= _SEVERAL_COLUMNS


def _multi_column_counts(tree: exp.Query) -> Iterator[str]:
    counts = [distinct for distinct in tree.find_all(exp.Distinct) if isinstance(distinct.parent, exp.Count)]
    if several := [count for count in counts if len(count.expressions) > 1]:
        yield Note("count_distinct_skips_null")
        if any(a != b and a.parent_select is b.parent_select for a in several for b in counts):
            yield Note("second_count_distinct")


def lost_by_like(query: sql.Query, tables: Mapping[str, Table]) -> Iterator[Hazard]:
    """Check for HIVE-29618, seen on 4.0.1 with `_` and with `\\_`. Values in a text table have no line breaks."""
    columns = {name for table in tables.values() if table.format in ("orc", "parquet") for name in table.columns}
    is_off = query.statement.settings.get(VECTORIZED, "").lower() == "false"
    for node in () if is_off else query.tree.find_all(exp.Like):
        names = {column.name.lower() for column in node.this.find_all(exp.Column)}
        if node.expression.is_string and "_" in node.expression.name and names & columns:
            yield Hazard(Note("like_misses_line_breaks"), VECTORIZED)
            return


def binary_shapes(query: sql.Query) -> Iterator[str]:
    """Geometry functions return binary values."""
    values = () if query.written else (select.unalias() for select in query.tree.selects)
    if call := next(
        (value for value in values if isinstance(value, exp.Anonymous) and _SHAPE.fullmatch(value.name)), None
    ):
        yield Note("binary_geometry", function=call.name)


def doubled_by_merge(query: sql.Query, tables: Mapping[str, Table]) -> Iterator[str]:
    """Check a MERGE that inserts. A single-column key is rarely NULL, but part of a composite key often is."""
    keys = {key for table in tables.values() for key in table.keys}
    for join in query.tree.args.get("joins") or () if query.head == "merge" else ():
        pairs = (
            (condition.left, condition.right)
            for condition in sql.conditions(join.args.get("on"))
            if isinstance(condition, exp.EQ)
        )
        plain = [
            pair
            for pair in pairs
            if all(isinstance(candidate, exp.Column) and candidate.name not in keys for candidate in pair)
        ]
        if join.side == "RIGHT" and len(plain) > 1:
            yield Note("merge_reinserts_null_keys")


def _passed_over(tree: exp.Expr) -> Iterator[exp.Column]:
    """Yield the columns whose NULL misses a catch-all branch of a CASE or if.

    Columns are skipped if the branch returns them, a WHERE or join uses them, or the query tests them for NULL.
    """
    tests = tree.find_all(exp.Is, exp.Coalesce, exp.NullSafeEQ, exp.Where, exp.Join)
    meant = {node.name for test in tests for node in test.find_all(exp.Column)}
    for branch in tree.find_all(exp.If):
        given = {node.name for node in branch.args["true"].find_all(exp.Column)}
        for _, column in _excluding(branch.this):
            # A comparison of two columns has its own note, and `<> 0` guards a division.
            test = column.find_ancestor(exp.Predicate) or column
            is_plain = len(list(test.find_all(exp.Column))) == 1 and test.text("expression") != "0"
            if is_plain and column.name not in meant and column.name not in given:
                yield column


def _excluding(where: exp.Expr) -> Iterator[tuple[type[exp.Expr], exp.Column]]:
    """Yield the kind and column of each test that excludes values, unless another test handles that column's NULL."""
    asked = (
        condition
        for condition in sql.conditions(where)
        if isinstance(condition, _ASKS_FOR) and not condition.args.get("negate")
    )
    meant = {_as_stored(node.this).name for node in (*where.find_all(exp.Is), *asked)}
    for test, is_negated in _tests(where, is_negated=False):
        if not isinstance(test, (exp.EQ, exp.In, exp.Like) if is_negated else exp.NEQ):
            continue
        values = test.expressions if isinstance(test, exp.In) else [test.expression]
        column = _as_stored(test.this)
        if isinstance(column, exp.Column) and column.name not in meant and any(_as_stored(v).name for v in values):
            yield type(test), column


def _tests(condition: exp.Expr, *, is_negated: bool) -> Iterator[tuple[exp.Expr, bool]]:
    """Yield the tests that each row must pass, and whether each is negated. `NOT (a OR b)` is `NOT a AND NOT b`."""
    if isinstance(condition, exp.Where | exp.Paren | exp.Not):
        yield from _tests(condition.this, is_negated=is_negated != isinstance(condition, exp.Not))
    elif isinstance(condition, exp.Or if is_negated else exp.And):
        yield from (test for side in condition.flatten(unnest=False) for test in _tests(side, is_negated=is_negated))
    else:
        yield condition, is_negated != bool(condition.args.get("negate"))


def _as_stored(value: exp.Expr) -> exp.Expr:
    """Strip the functions that only normalize a string and preserve NULL."""
    return _as_stored(value.this) if isinstance(value, exp.Lower | exp.Upper | exp.Trim) else value


def quoted_columns(query: sql.Query, tables: Mapping[str, Table]) -> Iterator[str]:
    """In Hive, double quotes also delimit a string. A variable's value may look like a column by chance."""
    if query.statement.variables:
        return
    names = {name for table in tables.values() for name in (*table.columns, *table.keys)}
    for test in query.tree.find_all(exp.EQ, exp.NEQ, exp.LT, exp.LTE, exp.GT, exp.GTE, exp.Between, exp.Is):
        other = test.args.get("low") or test.expression
        if test.this.is_string and test.this.name.lower() in names and (other.is_number or isinstance(other, exp.Null)):
            yield Note("quoted_column_is_string", name=test.this.name)
            return


def lost_blanks(query: sql.Query, tables: Mapping[str, Table]) -> Iterator[str]:
    """Warn where other databases would keep the padding of a CHAR."""
    for _, select in lineage.selects(query, tables):
        calls = find_all_in_scope(select.tree, exp.Length, exp.Concat, exp.DPipe)
        origins = filter(None, (select.origin(expression) for call in calls for expression in call.iter_expressions()))
        if item := next((origin for origin in origins if re.fullmatch(r"char\((?!1\))\d+\)", origin.type)), None):
            yield Note("char_padding_dropped", column=item.column, type=item.type, length=item.type[5:-1])
            return


def _patterns(query: sql.Query) -> Iterator[str]:
    for call in query.tree.find_all(*_BY_PATTERN):
        pattern = call.expression
        if not pattern or not pattern.is_string:
            continue
        written = query.text[pattern.meta.get("start", 0) : pattern.meta.get("end", 0)]
        # Replacing "." with something masks every character, which may be intended.
        by = call.args.get("replacement")
        cuts = isinstance(call, exp.RegexpSplit) or (by is not None and by.is_string and not by.name)
        if lone := _LONE_BACKSLASH.search(written):
            yield Note("regex_single_backslash", escape=lone[1])
        elif pattern.name in ("|", "||") or (cuts and pattern.name in (".", "$", "^")):
            plain = "".join(f"\\\\{sign}" for sign in pattern.name)
            yield Note("regex_metacharacter", pattern=pattern.name, plain=plain)


def _nulls(tree: exp.Query) -> Iterator[str]:
    for null in tree.find_all(exp.Null):
        around = null.parent
        above = around.parent if around else None
        if isinstance(around, exp.EQ | exp.NEQ):
            yield Note("equals_null")
        elif isinstance(around, exp.In):
            yield Note("null_in_list")
        elif isinstance(around, exp.If) and null is around.this and isinstance(above, exp.Case):
            yield Note("case_when_null")


def _joined_totals(query: sql.Query) -> Iterator[str]:
    """Yield the inner join keys that a subquery's ROLLUP, CUBE or GROUPING SETS leaves NULL in some rows."""
    for scope in sql.scopes(query):
        joins = (join for join in scope.expression.args.get("joins") or () if not join.side and join.kind != "ANTI")
        equals = (
            condition
            for join in joins
            for condition in sql.conditions(join.args.get("on"))
            if isinstance(condition, exp.EQ)
        )
        for key in (side for equal in equals for side in (equal.left, equal.right) if isinstance(side, exp.Column)):
            source = scope.sources.get(key.table)
            if not isinstance(source, Scope) or not (group := source.expression.args.get("group")):
                continue
            for value in (
                expression.unalias()
                for expression in source.expression.expressions
                if expression.alias_or_name == key.name
            ):
                if sql.is_null_in_totals(group, value, lambda node: node.walk()):
                    yield key.sql()


def _always_true(tree: exp.Query) -> Iterator[str]:
    for either in tree.find_all(exp.Or):
        first, other = either.left.unnest(), either.right.unnest()
        by_value = all(isinstance(side, exp.NEQ) and isinstance(side.right, exp.Literal) for side in (first, other))
        if by_value and first.this == other.this and first.expression.name != other.expression.name:
            yield Note("or_always_true", condition=either.sql("hive"))
        for filled, unequal in ((first, other), (other, first)):
            if isinstance(unequal, exp.NEQ) and filled == unequal.this.is_(exp.null()).not_():
                yield Note("or_with_not_null", condition=unequal.sql("hive"))


def _empty_ranges(tree: exp.Query) -> Iterator[str]:
    """Check only numeric ranges, because the order of strings depends on the column's type."""
    for clause in (*tree.find_all(exp.Where), *(join.args.get("on") for join in tree.find_all(exp.Join))):
        tests = [condition for condition in sql.conditions(clause) if isinstance(condition.this, exp.Column)]
        ranges = [(test.this, test.args["low"], test.args["high"]) for test in tests if isinstance(test, exp.Between)]
        for low in (test for test in tests if isinstance(test, exp.GT | exp.GTE)):
            highs = (test for test in tests if isinstance(test, exp.LT | exp.LTE) and test.this == low.this)
            ranges += ((low.this, low.expression, high.expression) for high in highs)
        for column, start, end in ranges:
            if start.is_number and end.is_number and start.to_py() > end.to_py():
                yield Note("empty_range", column=column.sql(), start=start.sql(), end=end.sql())


def _last_values(tree: exp.Query) -> Iterator[str]:
    """A last_value that ignores NULLs is skipped, because it fills gaps from earlier rows on purpose."""
    for window in tree.find_all(exp.Window):
        may_have_frame = window.args.get("spec") or window.args.get("alias")
        if isinstance(window.this, exp.LastValue) and window.args.get("order") and not may_have_frame:
            yield Note("last_value_default_frame")


def _week_years(tree: exp.Query) -> Iterator[str]:
    """weekofyear counts ISO weeks, which belong to the year of their Thursday.

    This applies only if just these two are selected. With other parts of the date, the calendar year is probably
    intended.
    """
    for select in tree.find_all(exp.Select):
        nodes = [
            node for expression in select.expressions for node in expression.walk() if node.parent_select is select
        ]
        for day in (_day(node.this) for node in nodes if isinstance(node, exp.WeekOfYear)):
            uses = {type(_user(node)) for node in nodes if node == day}
            if uses != {exp.WeekOfYear, exp.Year}:
                continue
            yield Note("iso_week_year", day=day.sql("hive"))


def _seconds(tree: exp.Query) -> Iterator[str]:
    """According to the Hive manual, these functions treat an integer as milliseconds."""
    for call in tree.find_all(exp.Anonymous):
        if call.name.lower() not in ("from_utc_timestamp", "to_utc_timestamp") or not call.expressions:
            continue
        given = call.expressions[0].unnest()
        is_other_name = isinstance(given, exp.Anonymous) and given.name.lower() == "to_unix_timestamp"
        if isinstance(given, exp.StrToUnix) or is_other_name:
            yield Note("seconds_as_milliseconds", function=call.name)


def _user(value: exp.Expr) -> exp.Expr | None:
    """Return the function that consumes a date, looking through to_date."""
    return _user(value.parent) if isinstance(value.parent, exp.TsOrDsToDate) else value.parent


def _day(value: exp.Expr) -> exp.Expr:
    """Strip to_date, which the parser also puts around the arguments of some functions."""
    return _day(value.this) if isinstance(value, exp.TsOrDsToDate) and not value.args.get("format") else value


def _slips(query: sql.Query) -> Iterator[str]:
    by_position = any(
        node.this.is_int for order in query.tree.find_all(exp.Order) for node in order.find_all(exp.Ordered)
    )
    if by_position and any(not node.args.get("bucket_numerator") for node in query.tree.find_all(exp.TableSample)):
        yield Note("tablesample_ignores_position")
    if day := _BARE_DAY.search(re.sub(sql.QUOTED, "''", sql.without_comments(query.text))):
        yield Note("unquoted_date", day=day[0])
    # CAST ... FORMAT uses other pattern letters.
    by_java = sql.calls(query.text) & set(arguments.BY_FORMAT)
    if (
        by_java
        and "format" not in sql.words_of(query.text)
        and (odd := _TIME_FORMAT.search(sql.without_comments(query.text)))
    ):
        yield Note("date_pattern_letters", format=odd[0])


def _json_paths(query: sql.Query) -> Iterator[str]:
    for call in query.tree.find_all(exp.Anonymous):
        for key in call.expressions[1:] if call.name.lower() == "json_tuple" else ():
            if key.is_string and key.name.startswith(("$.", "$[")):
                yield Note("json_tuple_with_path", key=key.sql())
    # The parser adds the missing root, so only the text shows this.
    if query.tree.find(exp.JSONExtractScalar) and (bare := _NO_ROOT.search(sql.without_comments(query.text))):
        yield Note("json_path_without_root", key=bare[1])


def _overflows(tree: exp.Query) -> Iterator[str]:
    for product in tree.find_all(exp.Mul):
        if _as_int(product.left) * _as_int(product.right) > _LARGEST_INT:
            yield Note("int_overflow", product=product.sql())


def _as_int(value: exp.Expr) -> int:
    """Return the value of a number or product that fits an INT, otherwise 0."""
    value, number = value.unnest(), 0
    if isinstance(value, exp.Mul):
        number = _as_int(value.left) * _as_int(value.right)
    elif isinstance(value, exp.Literal) and not value.is_string and value.name.isdigit():
        number = int(value.name)
    return number if number <= _LARGEST_INT else 0
