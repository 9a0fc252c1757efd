"""SQL that Hive takes, and that seldom means what it seems to. The text alone shows it. Pure."""

from __future__ import annotations

import re
from collections import Counter
from collections.abc import Iterator, Mapping
from itertools import islice

from sqlglot import exp
from sqlglot.optimizer.scope import Scope, find_all_in_scope

from bdops.components.hive.advisor import arguments, lineage, sql
from bdops.components.hive.advisor.explained import Hazard
from bdops.components.hive.tables.facts import Table
from bdops.components.hive.tables.statements import VECTORIZED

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
"""With slashes it needs all its digits: 2000/10/2 may be a division."""
_KEEPS_NULLS = "`(a <> 1 OR a IS NULL)` keeps it, and for two columns `NOT (a <=> b)`"
"""With a value for b, that one can lose them: see `indexes.skipped_nulls`."""
_SEVERAL_COLUMNS = 3
_ONE_ROW = re.compile(r"(?:json_tuple|parse_url_tuple)\b", re.IGNORECASE)


def notes(query: sql.Query) -> Iterator[str]:
    """At most one of each kind, but for odd arguments."""
    yield from _slips(query)
    yield from arguments.notes(query.text)
    yield from islice(_patterns(query), 1)
    yield from islice(_json_paths(query), 1)
    for kind in (_overflows, _nulls, _always_true, _empty_ranges, _last_values, _week_years, _seconds):
        yield from islice(kind(query.tree), 1)


def partial_order(query: sql.Query) -> Iterator[str]:
    """For a result that a client reads. With a LIMIT, Hive sorts once more in one task."""
    args = query.tree.args
    if (args.get("sort") or args.get("cluster")) and not (args.get("limit") or query.written):
        yield "SORT BY and CLUSTER BY sort only the rows of each reducer. A result that must be in order needs ORDER BY"


def unordered_lists(query: sql.Query) -> Iterator[str]:
    """Where a collected array is joined or indexed, its order shows. A window has an order of its own."""
    for one in query.tree.find_all(exp.ArrayAgg):
        if isinstance(one.parent, exp.ConcatWs | exp.Bracket):
            yield (
                "collect_list promises no order. Does the order matter? Then write "
                "sort_array(collect_list(struct(key, value))).col2, which also keeps NULL values"
            )
            return


def misread_clauses(query: sql.Query, tables: Mapping[str, Table]) -> Iterator[str]:
    """Warn of clauses that drop or misplace rows with a NULL, in the query and in its views."""
    for source in (query, *lineage.views(query, tables).values()):
        tree = source.tree
        if any(isinstance(test.parent, exp.Not) and test.args.get("query") for test in tree.find_all(exp.In)):
            yield (
                "NOT IN with a subquery gives no row at all if the subquery has a NULL. NOT EXISTS ignores those "
                "NULLs, and also keeps rows whose own value is NULL. Run bdops on that form too: Hive 4.0 loses rows "
                "of some NOT EXISTS"
            )
        if any(map(_drops_empty_arrays, tree.find_all(exp.Lateral))):
            yield "it has a LATERAL VIEW. Without OUTER it drops a row whose array is empty or NULL"
        if lineage.nullable(source, tables, _descending_ranks(tree)) and "nulls" not in sql.words_of(source.text):
            yield (
                "it ranks with DESC by a column that can be NULL. Hive 4 puts such rows first, and older releases "
                "put them last (`hive.default.nulls.last`). Write NULLS LAST or NULLS FIRST"
            )


def _drops_empty_arrays(view: exp.Lateral) -> bool:
    is_literal = isinstance(view.this.this, exp.Array) and bool(view.this.this.expressions)
    return not (view.args.get("outer") or is_literal or _ONE_ROW.match(view.this.sql("hive")))


def _descending_ranks(tree: exp.Query) -> list[exp.Expr]:
    ranks = (w for w in tree.find_all(exp.Window) if isinstance(w.this, exp.RowNumber | exp.Rank | exp.DenseRank))
    return [key.this for window in ranks for key in window.find_all(exp.Ordered) if key.args.get("desc")]


def dropped_nulls(query: sql.Query, tables: Mapping[str, Table]) -> Iterator[str]:
    """Where a sound query loses rows that have a NULL, if there are any."""
    tree, keys = query.tree, {key for table in tables.values() for key in table.keys}
    tests = [one for where in tree.find_all(exp.Where) for one in _excluding(where)]
    chosen = list(_passed_over(tree))
    columns = [one for one in (*(one for _, one in tests), *chosen) if one.name not in keys]
    nullable = set(map(id, lineage.nullable(query, tables, columns)))
    kinds = {kind for kind, one in tests if id(one) in nullable}
    if exp.EQ in kinds:
        yield f"`NOT (a = b)` drops a row whose value is NULL. {_KEEPS_NULLS}"
    if exp.Like in kinds:
        yield "NOT LIKE drops a row whose value is NULL. `(a NOT LIKE b OR a IS NULL)` keeps it"
    if exp.NEQ in kinds:
        yield f"`<>` drops a row whose value is NULL. {_KEEPS_NULLS}"
    if exp.In in kinds:
        yield "NOT IN drops a row whose value is NULL. `(a NOT IN (...) OR a IS NULL)` keeps it"
    for name in [one.sql("hive") for one in chosen if id(one) in nullable][:1]:
        yield f"a NULL in {name} passes no `<>` or NOT of a CASE or if. To let it pass, add `OR {name} IS NULL`"
    for where in tree.find_all(exp.Where):
        conditions = [condition for condition in sql.conditions(where) if isinstance(condition.this, exp.Column)]
        equals = (
            condition
            for condition in conditions
            if isinstance(condition, exp.EQ) and isinstance(condition.right, exp.Column)
        )
        # Bare names may be of several tables, as in a star join.
        alike = (
            equal
            for equal in equals
            if equal.this.table and (equal.expression.table or equal.left.name == equal.right.name)
        )
        pairs = Counter((one.this.table, one.expression.table) for one in alike)
        if max(pairs.values(), default=0) >= _SEVERAL_COLUMNS:
            yield "`=` does not match two NULLs. To compare whole rows, write `<=>` for the columns outside the key"
    for key in islice(_joined_totals(query), 1):
        yield f"{key} is NULL in rows of totals, so an inner join on it drops them. An outer join keeps them"
    counts = [one for one in tree.find_all(exp.Distinct) if isinstance(one.parent, exp.Count)]
    if several := [count for count in counts if len(count.expressions) > 1]:
        has_second = any(a != b and a.parent_select is b.parent_select for a in several for b in counts)
        yield (
            "count(DISTINCT a, b) skips a row in which either is NULL. A count over SELECT DISTINCT has it"
            + ". Beside a second count(DISTINCT), the optimizer of Hive 4.0 can count that row too" * has_second
        )


def lost_by_like(query: sql.Query, tables: Mapping[str, Table]) -> Iterator[Hazard]:
    """HIVE-29618, seen on 4.0.1 with `_` and with `\\_`. A table of text has no line break in a value."""
    columns = {name for table in tables.values() if table.format in ("orc", "parquet") for name in table.columns}
    is_off = query.statement.settings.get(VECTORIZED, "").lower() == "false"
    for one in () if is_off else query.tree.find_all(exp.Like):
        names = {column.name.lower() for column in one.this.find_all(exp.Column)}
        if one.expression.is_string and "_" in one.expression.name and names & columns:
            yield Hazard("if values have a line break, LIKE with a `_` misses them in vectorized tasks", VECTORIZED)
            return


def binary_shapes(query: sql.Query) -> Iterator[str]:
    """The functions for geometry give bytes."""
    values = () if query.written else (select.unalias() for select in query.tree.selects)
    if call := next((one for one in values if isinstance(one, exp.Anonymous) and _SHAPE.fullmatch(one.name)), None):
        yield f"{call.name} gives a shape as bytes, which a client prints as odd signs. Put ST_AsText around it"


def doubled_by_merge(query: sql.Query, tables: Mapping[str, Table]) -> Iterator[str]:
    """Of a MERGE that inserts. A key of one column is seldom NULL, and a part of a longer one often."""
    keys = {key for table in tables.values() for key in table.keys}
    for join in query.tree.args.get("joins") or () if query.head == "merge" else ():
        pairs = (
            (condition.left, condition.right)
            for condition in sql.conditions(join.args.get("on"))
            if isinstance(condition, exp.EQ)
        )
        plain = [pair for pair in pairs if all(isinstance(one, exp.Column) and one.name not in keys for one in pair)]
        if join.side == "RIGHT" and len(plain) > 1:
            yield (
                "can a column of the MERGE's ON be NULL? Such a row never matches, so each run inserts it again. "
                "Only if two NULLs mean the same row, compare by coalesce on both sides, with a value that no row has"
            )


def _passed_over(tree: exp.Expr) -> Iterator[exp.Column]:
    """The columns whose NULL misses a branch of a CASE or if that is for all other values.

    Not one that the branch gives out, that a WHERE or a join is on, or whose NULL the query asks for.
    """
    tests = tree.find_all(exp.Is, exp.Coalesce, exp.NullSafeEQ, exp.Where, exp.Join)
    meant = {one.name for test in tests for one in test.find_all(exp.Column)}
    for branch in tree.find_all(exp.If):
        given = {one.name for one in branch.args["true"].find_all(exp.Column)}
        for _, column in _excluding(branch.this):
            # Two columns that are compared have a note of their own, and `<> 0` guards a division.
            test = column.find_ancestor(exp.Predicate) or column
            is_plain = len(list(test.find_all(exp.Column))) == 1 and test.text("expression") != "0"
            if is_plain and column.name not in meant and column.name not in given:
                yield column


def _excluding(where: exp.Expr) -> Iterator[tuple[type[exp.Expr], exp.Column]]:
    """The kind and the column of each test that leaves values out, unless another test deals with its NULL."""
    asked = (
        condition
        for condition in sql.conditions(where)
        if isinstance(condition, _ASKS_FOR) and not condition.args.get("negate")
    )
    meant = {_as_stored(one.this).name for one in (*where.find_all(exp.Is), *asked)}
    for test, is_negated in _tests(where, is_negated=False):
        if not isinstance(test, (exp.EQ, exp.In, exp.Like) if is_negated else exp.NEQ):
            continue
        values = test.expressions if isinstance(test, exp.In) else [test.expression]
        column = _as_stored(test.this)
        if isinstance(column, exp.Column) and column.name not in meant and any(_as_stored(v).name for v in values):
            yield type(test), column


def _tests(condition: exp.Expr, *, is_negated: bool) -> Iterator[tuple[exp.Expr, bool]]:
    """Those that each row must pass, and whether a NOT applies to each. `NOT (a OR b)` is `NOT a AND NOT b`."""
    if isinstance(condition, exp.Where | exp.Paren | exp.Not):
        yield from _tests(condition.this, is_negated=is_negated != isinstance(condition, exp.Not))
    elif isinstance(condition, exp.Or if is_negated else exp.And):
        yield from (test for side in condition.flatten(unnest=False) for test in _tests(side, is_negated=is_negated))
    else:
        yield condition, is_negated != bool(condition.args.get("negate"))


def _as_stored(value: exp.Expr) -> exp.Expr:
    """Without the functions that only tidy a text, and leave a NULL as it is."""
    return _as_stored(value.this) if isinstance(value, exp.Lower | exp.Upper | exp.Trim) else value


def quoted_columns(query: sql.Query, tables: Mapping[str, Table]) -> Iterator[str]:
    """In Hive, double quotes make a text too. A variable's value may look like a column by chance."""
    if query.statement.variables:
        return
    names = {name for table in tables.values() for name in (*table.columns, *table.keys)}
    for test in query.tree.find_all(exp.EQ, exp.NEQ, exp.LT, exp.LTE, exp.GT, exp.GTE, exp.Between, exp.Is):
        other = test.args.get("low") or test.expression
        if test.this.is_string and test.this.name.lower() in names and (other.is_number or isinstance(other, exp.Null)):
            yield f"'{test.this.name}' is a text, and not the column. Write `{test.this.name}`, in backticks"
            return


def lost_blanks(query: sql.Query, tables: Mapping[str, Table]) -> Iterator[str]:
    """Where the padding of a CHAR would show in another database."""
    for _, select in lineage.selects(query, tables):
        calls = find_all_in_scope(select.tree, exp.Length, exp.Concat, exp.DPipe)
        origins = filter(None, (select.origin(expression) for call in calls for expression in call.iter_expressions()))
        if one := next((origin for origin in origins if re.fullmatch(r"char\((?!1\))\d+\)", origin.type)), None):
            yield (
                f"{one.column} is a {one.type}. Hive prints it with blanks at its end, but length, concat and casts "
                f"drop those. For the padded value, write rpad({one.column}, {one.type[5:-1]}, ' ')"
            )
            return


def _patterns(query: sql.Query) -> Iterator[str]:
    for call in query.tree.find_all(*_BY_PATTERN):
        pattern = call.expression
        if not pattern or not pattern.is_string:
            continue
        written = query.text[pattern.meta.get("start", 0) : pattern.meta.get("end", 0)]
        # A dot that is replaced by something masks each character, which may be meant.
        by = call.args.get("replacement")
        cuts = isinstance(call, exp.RegexpSplit) or (by is not None and by.is_string and not by.name)
        if lone := _LONE_BACKSLASH.search(written):
            yield f"Hive drops the backslash of {lone[1]} in a string. Write \\{lone[1]}, and likewise \\\\. for a dot"
        elif pattern.name in ("|", "||") or (cuts and pattern.name in (".", "$", "^")):
            plain = "".join(f"\\\\{sign}" for sign in pattern.name)
            yield f"'{pattern.name}' is read as a regular expression. For the sign itself, write '{plain}'"


def _nulls(tree: exp.Query) -> Iterator[str]:
    for null in tree.find_all(exp.Null):
        around = null.parent
        above = around.parent if around else None
        if isinstance(around, exp.EQ | exp.NEQ):
            yield "`= NULL` and `!= NULL` are never true. Write IS NULL or IS NOT NULL"
        elif isinstance(around, exp.In):
            yield "a NULL in the list of IN matches no row, and with it NOT IN keeps none. Write IS NULL or IS NOT NULL"
        elif isinstance(around, exp.If) and null is around.this and isinstance(above, exp.Case):
            yield "`CASE x WHEN NULL` never matches. Write `CASE WHEN x IS NULL`"


def _joined_totals(query: sql.Query) -> Iterator[str]:
    """Keys of inner joins that a subquery's ROLLUP, CUBE or GROUPING SETS leave out of some rows."""
    for scope in sql.scopes(query):
        joins = (one for one in scope.expression.args.get("joins") or () if not one.side and one.kind != "ANTI")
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
        one, other = either.left.unnest(), either.right.unnest()
        by_value = all(isinstance(side, exp.NEQ) and isinstance(side.right, exp.Literal) for side in (one, other))
        if by_value and one.this == other.this and one.expression.name != other.expression.name:
            yield f"`{either.sql('hive')}` is true for every value. Write AND, or NOT IN"
        for filled, unequal in ((one, other), (other, one)):
            if isinstance(unequal, exp.NEQ) and filled == unequal.this.is_(exp.null()).not_():
                yield f"beside IS NOT NULL, `OR {unequal.sql('hive')}` drops nothing. Write AND"


def _empty_ranges(tree: exp.Query) -> Iterator[str]:
    """Of numbers only: the order of texts depends on the column's type."""
    for clause in (*tree.find_all(exp.Where), *(join.args.get("on") for join in tree.find_all(exp.Join))):
        tests = [condition for condition in sql.conditions(clause) if isinstance(condition.this, exp.Column)]
        ranges = [(test.this, test.args["low"], test.args["high"]) for test in tests if isinstance(test, exp.Between)]
        for low in (test for test in tests if isinstance(test, exp.GT | exp.GTE)):
            highs = (test for test in tests if isinstance(test, exp.LT | exp.LTE) and test.this == low.this)
            ranges += ((low.this, low.expression, high.expression) for high in highs)
        for column, start, end in ranges:
            if start.is_number and end.is_number and start.to_py() > end.to_py():
                yield f"no {column.sql()} is in the range from {start.sql()} up to {end.sql()}. Are its ends swapped?"


def _last_values(tree: exp.Query) -> Iterator[str]:
    """One that skips NULLs fills gaps from the rows before, and is not among these."""
    for window in tree.find_all(exp.Window):
        may_have_frame = window.args.get("spec") or window.args.get("alias")
        if isinstance(window.this, exp.LastValue) and window.args.get("order") and not may_have_frame:
            yield (
                "last_value sees only the rows up to the current one. For the last of all, add ROWS BETWEEN UNBOUNDED "
                "PRECEDING AND UNBOUNDED FOLLOWING"
            )


def _week_years(tree: exp.Query) -> Iterator[str]:
    """weekofyear counts ISO weeks, which belong to the year of their Thursday.

    Only where both are selected. Beside more of that day, the year is the calendar's, or is corrected by hand.
    """
    for select in tree.find_all(exp.Select):
        nodes = [
            node for expression in select.expressions for node in expression.walk() if node.parent_select is select
        ]
        for day in (_day(node.this) for node in nodes if isinstance(node, exp.WeekOfYear)):
            uses = {type(_user(node)) for node in nodes if node == day}
            if uses != {exp.WeekOfYear, exp.Year}:
                continue
            yield (
                "year and weekofyear do not fit around New Year: 2018-12-31 is in week 1 of 2019. The year of the "
                f"week is year(date_add(next_day({day.sql('hive')}, 'MO'), -4))"
            )


def _seconds(tree: exp.Query) -> Iterator[str]:
    """Hive's manual: these functions take an integer as milliseconds."""
    for call in tree.find_all(exp.Anonymous):
        if call.name.lower() not in ("from_utc_timestamp", "to_utc_timestamp") or not call.expressions:
            continue
        given = call.expressions[0].unnest()
        is_other_name = isinstance(given, exp.Anonymous) and given.name.lower() == "to_unix_timestamp"
        if isinstance(given, exp.StrToUnix) or is_other_name:
            yield f"{call.name} takes the seconds of unix_timestamp for milliseconds, and gives 1970. Multiply by 1000"


def _user(value: exp.Expr) -> exp.Expr | None:
    """What takes a day, but for to_date."""
    return _user(value.parent) if isinstance(value.parent, exp.TsOrDsToDate) else value.parent


def _day(value: exp.Expr) -> exp.Expr:
    """Without to_date, which the parser also puts around the argument of some functions."""
    return _day(value.this) if isinstance(value, exp.TsOrDsToDate) and not value.args.get("format") else value


def _slips(query: sql.Query) -> Iterator[str]:
    by_position = any(
        one.this.is_int for order in query.tree.find_all(exp.Order) for one in order.find_all(exp.Ordered)
    )
    if by_position and any(not one.args.get("bucket_numerator") for one in query.tree.find_all(exp.TableSample)):
        yield "beside TABLESAMPLE, Hive can ignore a position in ORDER BY and leave the rows unsorted. Name the column"
    if day := _BARE_DAY.search(re.sub(sql.QUOTED, "''", sql.without_comments(query.text))):
        yield f"{day[0]} has no quotes, so Hive works it out as a number. Write '{day[0]}', or quote its variable"
    # CAST ... FORMAT has other letters.
    by_java = sql.calls(query.text) & set(arguments.BY_FORMAT)
    if (
        by_java
        and "format" not in sql.words_of(query.text)
        and (odd := _TIME_FORMAT.search(sql.without_comments(query.text)))
    ):
        yield (
            f"the format {odd[0]} can give wrong times: YYYY is the year of the week, DD the day of the year, and hh "
            "counts to 12. Write the letters as in 'yyyy-MM-dd HH:mm:ss'"
        )


def _json_paths(query: sql.Query) -> Iterator[str]:
    for call in query.tree.find_all(exp.Anonymous):
        for key in call.expressions[1:] if call.name.lower() == "json_tuple" else ():
            if key.is_string and key.name.startswith(("$.", "$[")):
                yield f"json_tuple takes bare keys, so {key.sql()} gives NULL. A path needs get_json_object"
    # The parser adds the missing root, so only the text shows this.
    if query.tree.find(exp.JSONExtractScalar) and (bare := _NO_ROOT.search(sql.without_comments(query.text))):
        yield f"get_json_object takes a path, so '{bare[1]}' gives NULL. Write '$.{bare[1]}'"


def _overflows(tree: exp.Query) -> Iterator[str]:
    for product in tree.find_all(exp.Mul):
        if _as_int(product.left) * _as_int(product.right) > _LARGEST_INT:
            yield f"{product.sql()} is too large for an INT, and becomes another number. Put L after its first factor"


def _as_int(value: exp.Expr) -> int:
    """Of a number, or a product of numbers, that fits an INT. Else 0."""
    value, number = value.unnest(), 0
    if isinstance(value, exp.Mul):
        number = _as_int(value.left) * _as_int(value.right)
    elif isinstance(value, exp.Literal) and not value.is_string and value.name.isdigit():
        number = int(value.name)
    return number if number <= _LARGEST_INT else 0
