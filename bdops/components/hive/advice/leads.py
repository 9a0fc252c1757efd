"""What often makes a query of this shape slow. Each is a lead and no finding: only the data can tell. Pure."""

from __future__ import annotations

import re
from collections import Counter
from collections.abc import Iterator
from dataclasses import replace
from itertools import accumulate

from sqlglot import exp

from bdops.components.hive import metadata
from bdops.components.hive.advice import (
    effort,
    joins,
    lineage,
    one_task,
    partitions,
    rewrites,
    rules,
    sql,
    switches,
    writing,
)
from bdops.components.hive.advice.explained import Explained
from bdops.components.hive.advice.script import INCLUDE
from bdops.components.hive.tables import statements
from bdops.core.units import listed

SEVERAL, WIDE, MANY_STEPS, LONG_LIST = 3, 30, 15, 500
LONG_RESULT, DEEP = 10_000, 30
COLLECTING = frozenset({"collect_list", "collect_set", "percentile"})
EXPLODING = re.compile(r"(?:explode|posexplode|inline)\b", re.IGNORECASE)
ONE_ROW = re.compile(r"(?:json_tuple|parse_url_tuple)\b", re.IGNORECASE)
SLOW_THOUGH_SMALL = (
    "is it slow even on these? Then look at the start of its job: a new connection waits for a Tez session from YARN. "
    "Keep connections open, or let HiveServer2 keep sessions (`hive.server2.tez.initialize.default.sessions`)"
)
WHERE_TIME_GOES = (
    "Run it after `SET hive.tez.exec.print.summary=true`, and give its output to `bdops hive log`: that says "
    "where the time goes. Before the first task: partitions, a lock, or room in YARN (`bdops hive check`, "
    "`bdops yarn apps`). One task of a vertex: a frequent key, or a file that cannot be split. All tasks: too few of "
    "them (`tez.grouping.max-size`, `hive.exec.reducers.bytes.per.reducer`), or a function that `jstack` of one shows. "
    "After the last task: many files or partitions to move, or a client that fetches slowly"
)
VIEW = re.compile(r"(?:create\s+(?:or\s+replace\s+)?|alter\s+)view\s.*\bselect\b", re.IGNORECASE | re.DOTALL)
_WITHOUT_A_PLAN = {
    INCLUDE.pattern: "bdops does not read an included file, nor its settings. Ask about that file too",
    r"insert\s.*\bvalues\b": "each INSERT of values starts a job and leaves a file, however few its rows. Give many "
    "rows in one statement, or write a file and LOAD DATA it",
    r"load\s+data\s": "LOAD DATA puts files into a table as they are, so they must have its format and delimiter. With "
    "LOCAL, the path is on the machine of HiveServer2. Without it, the files are moved, and are gone from their old "
    "place. Never OVERWRITE from the table's own folder: Hive deletes those files first",
    r"alter\s+table\s+\S+\s+add\s+columns\b(?!.*\bcascade[\s;]*$)": "is the table partitioned? Without CASCADE, its "
    "old partitions do not get the column. It can read as NULL there, even after an INSERT OVERWRITE",
    VIEW.pattern: "a view reads nothing until a query uses it, and that query's conditions count: ask about the query",
}


def without_a_plan(text: str) -> str | None:
    """Of a view, and of a statement that reads no table and is known to be slow or to surprise."""
    text = sql.without_comments(text)
    known = (lead for form, lead in _WITHOUT_A_PLAN.items() if re.match(f"(?is){form}", text))
    return next(known, None) or metadata.why_slow(text)


def leads(seen: Explained) -> Iterator[str]:
    """Also for small tables: they may be a copy of large ones. The SELECTs of its views are looked at too."""
    if not seen.plan.scans:
        return
    if seen.plan.stops_early and not seen.query.written:
        yield from switches.of_a_look(seen)
        return
    for lead in (
        _partitions,
        switches.leads,
        switches.in_vain,
        joins.of_plan,
        one_task.leads,
        _counting,
        _length,
        _reading,
        writing.leads,
    ):
        yield from lead(seen)
    for one in (seen, *(replace(seen, query=view) for view in lineage.views(seen.query, seen.tables).values())):
        for lead in (joins.of_text, _sorts, _groups, _rows_made, _filters):
            yield from lead(one)
        yield from effort.functions(one)
        yield from effort.summaries(one)
        yield from effort.self_joins(one)
        yield from effort.merges(one)
    yield from effort.dense_files(seen)
    yield from effort.few_mappers(seen)
    yield from effort.stores(seen)


def _partitions(seen: Explained) -> Iterator[str]:
    """Where the table is too small for a finding."""
    for table in (table for table in seen.scanned if rules.reads_all(seen, table) and not rules.has_much(table)):
        if cause := partitions.why_all(seen.query, seen.tables, table):
            yield f"it reads all {len(table.parts)} partitions of {table.full_name}: {cause.why}. {cause.remedy[:-1]}"


def _sorts(seen: Explained) -> Iterator[str]:
    orders = (one.args.get("order") for one in seen.query.tree.find_all(exp.Select) if _keeps_each_row(one))
    if any(order and order.find(exp.Rand) for order in orders):
        yield (
            "ORDER BY rand() sorts in one reducer, to which each task sends up to LIMIT rows. For a sample, first keep "
            "a little more than the share you need: `WHERE rand() < 0.001` keeps one row in a thousand. "
            "TABLESAMPLE also reads less, but takes whole blocks"
        )
    elif not seen.query.written and seen.query.tree.args.get("order") and _limit_of(seen.query.tree) >= LONG_RESULT:
        yield (
            "ORDER BY adds a last step of one task, and so large a LIMIT saves little of it. Does the client need the "
            "order, and is the LIMIT ever reached? If neither, leave the ORDER BY out"
        )


def _keeps_each_row(select: exp.Select) -> bool:
    """Whether the rows that are left stay the same when a WHERE drops others."""
    merges = select.args.get("group") or select.args.get("distinct")
    return not merges and not any(one.find(exp.AggFunc, exp.Window) for one in select.selects)


def _limit_of(tree: exp.Query) -> int:
    limit = tree.args.get("limit")
    return int(limit.expression.name) if limit and limit.expression and limit.expression.is_int else 0


def _groups(seen: Explained) -> Iterator[str]:
    tree = seen.query.tree
    has_total = bool(tree.find(exp.Rollup, exp.Cube))
    large = "The grand total is a group of all rows." if has_total else "Is one group large?"
    is_spread = any("rand()" in flow.keys for flow in seen.plan.flows)
    if seen.plan.whole_distincts and not is_spread and any(map(rules.distincts_of, tree.find_all(exp.Select))):
        yield (
            f"DISTINCT aggregates send all values of a group to one reducer. {large} GROUP BY its "
            "keys and the column in a subquery, and count outside: by count(column), which skips NULL. Carry other "
            "aggregates along as sums and counts. With DISTINCTs of several columns, keep each DISTINCT outside"
        )
    elif seen.plan.whole_groups and any(flow.work == "group" for flow in seen.plan.flows) and not seen.plan.joins:
        yield "a GROUP BY shuffles each row, so a frequent key holds up one reducer. Is `hive.map.aggr` off?"
    if (
        not seen.plan.whole_distincts
        and not seen.plan.map_reduce
        and rules.distincts_of(tree) == 1
        and not tree.args.get("group")
    ):
        yield (
            "this Hive already spreads the DISTINCT over its reducers: a GROUP BY in a subquery would gain nothing. "
            "May a count be a few percent off? Hive 4's ds_hll_estimate(ds_hll_sketch(column)) shuffles no values. "
            "Cast a decimal, date or time to a string for it. Round it, and take 0 for its NULL"
        )
    if found := sql.calls(seen.query.text) & COLLECTING:
        instead = ", or take percentile_approx, which can be far off in small groups" if "percentile" in found else ""
        step = "leave out the grand total, which has all rows" if has_total else "look for a huge group"
        yield f"{listed(sorted(found))} keeps all values of a group in one task's heap: {step}{instead}"
    if any(window.args.get("partition_by") for window in tree.find_all(exp.Window)):
        first = (
            ". For only the first row of each, GROUP BY needs no sort: min(struct(...)) for ASC, max(struct(...)) "
            "for DESC. That holds if all sort columns go one way, and none is NULL. The struct may hold no map"
        )
        yield (
            "one task sorts all rows of one PARTITION BY value of a window: count the rows of each, NULL too"
            f"{first if tree.find(exp.RowNumber) else ''}"
        )
    ranks = (one for one in tree.find_all(exp.Window) if isinstance(one.this, exp.RowNumber | exp.Rank | exp.DenseRank))
    keys = [key.this for one in ranks for key in one.find_all(exp.Ordered) if key.args.get("desc")]
    if lineage.nullable(seen.query, seen.tables, keys) and "nulls" not in sql.words_of(seen.query.text):
        yield (
            "can a column be NULL by which it ranks with DESC? Hive 4 puts such rows first, and older ones last "
            "(`hive.default.nulls.last`). Write NULLS LAST or NULLS FIRST"
        )
    totals = (one for one in tree.find_all(exp.Window) if sql.adds_up(one.this) or isinstance(one.this, exp.Avg))
    frames = ((spec.args.get("start"), spec.args.get("end")) for one in totals if (spec := one.args.get("spec")))
    if any(str(start).upper() != "UNBOUNDED" == str(end).upper() for start, end in frames):
        yield (
            "a frame up to UNBOUNDED FOLLOWING may be summed anew for each row. Turn the order round for PRECEDING. "
            "With ROWS, that changes the values of ties"
        )
    ranges = (spec for spec in tree.find_all(exp.WindowSpec) if spec.text("kind").upper() == "RANGE")
    if any(spec.text(end).lstrip("0").isdecimal() for spec in ranges for end in ("start", "end")):
        yield (
            "for a RANGE with a distance, Hive searches the ends of the frame for each row, which is slow in a large "
            "window. ROWS needs no search, and gives the same only where the ORDER BY has no gaps and no ties"
        )


def _arrays_crossed(select: exp.Select) -> int:
    """An array that comes out of an earlier view is nested in it, and multiplies nothing."""
    made: set[str] = set()
    crossed = 0
    for view in select.args.get("laterals") or ():
        if EXPLODING.match(view.this.sql("hive")):
            crossed += not made & {column.name.lower() for column in view.this.find_all(exp.Column)}
            made |= {name.lower() for name in view.alias_column_names}
    return crossed


def _is_written_out(view: exp.Lateral) -> bool:
    """As `explode(array(7, 30))`, which is never empty."""
    return isinstance(view.this.this, exp.Array) and bool(view.this.this.expressions)


def _rows_made(seen: Explained) -> Iterator[str]:
    tree = seen.query.tree
    if tree.find(*sql.TOTALS):
        calls = (one for one in tree.find_all(exp.AggFunc, exp.Anonymous) if not isinstance(one, exp.Grouping))
        first = ". Aggregate in a subquery first, and sum its counts outside" * all(map(sql.adds_up, calls))
        yield f"each row is made once for each grouping set, so name only sets in use{first}"
    if (crossed := max(map(_arrays_crossed, tree.find_all(exp.Select)), default=0)) > 1:
        yield (
            f"{crossed} LATERAL VIEWs make of each row the product of their lengths, and more tasks do not mend that. "
            "Do the arrays belong together by position? Then posexplode the longest, and read the others as "
            "`array[position]`. "
            "Else explode each in a query of its own. Ask again about the new form: Hive 4.0 can drop its conditions"
        )
    elif any(not ONE_ROW.match(view.this.sql("hive")) for view in tree.find_all(exp.Lateral)):
        if not all(view.args.get("outer") or _is_written_out(view) for view in tree.find_all(exp.Lateral)):
            yield "it has a LATERAL VIEW. Without OUTER it drops a row whose array is empty or NULL"
        yield "LATERAL VIEW multiplies rows after the tasks were counted. Lower `tez.grouping.max-size` for more"
    if any(one.args.get("distinct") for one in tree.find_all(exp.Union)):
        yield "UNION shuffles all rows to drop those that are there twice. UNION ALL does not, and keeps them"
    if any(
        one.args.get("distinct") and one.this.args.get("distinct")
        for one in tree.find_all(exp.Union)
        if isinstance(one.this, exp.Union)
    ):
        yield "in a chain of UNIONs, the last drops the doubles of all. The ones before it can be UNION ALL"


def _filters(seen: Explained) -> Iterator[str]:
    """Conditions that the files' indexes cannot use, and that no rewrite is sure of."""
    indexed = {name: table for name, table in seen.tables.items() if table.format in rules.INDEXED}
    rewritten = {one.origin.column for one in rewrites.hidden_filters(seen.query, indexed) if not one.is_above}
    for scope in sql.scopes(seen.query):
        for one in sql.conditions(scope.expression.args.get("where")):
            columns = list(one.find_all(exp.Column))
            origin = sql.origin(seen.query, scope, columns[0], seen.tables) if len(columns) == 1 else None
            if not origin or origin.is_key or origin.table.format not in rules.INDEXED or origin.column in rewritten:
                continue
            if isinstance(one, exp.Like):
                yield (
                    f"LIKE is tried on each row of {origin.column}: the files' indexes skip nothing for it. They do "
                    "for `=` and ranges, so store what is searched for in a column of its own"
                )
            elif isinstance(one, exp.Predicate) and isinstance(one.this, exp.Func) and one.this.find(exp.Column):
                yield (
                    f"a function hides {origin.column} from the files' indexes: compare the bare column, if you can"
                    + ". Add `OR ... IS NULL` if rows with NULL pass now" * bool(one.find(exp.Coalesce, exp.If))
                )


def _counting(seen: Explained) -> Iterator[str]:
    table = rules.counted_whole(seen)
    if not table or table.miscounted:
        return
    if table.transactional and not table.before_4 and not all(part.accurate for part in table.parts):
        yield (
            f"it goes through all rows of {table.full_name} to count them, as its statistics are not marked as right. "
            f"Until the next UPDATE or DELETE, Hive answers at once after: {statements.count_rows(table)}"
        )


def _length(seen: Explained) -> Iterator[str]:
    values = max((len(one.expressions) for one in seen.query.tree.find_all(exp.In)), default=0)
    if values >= LONG_LIST:
        yield (
            f"an IN has {values:,} values, which Hive is slow to plan. Put them into a table, with the column's type, "
            "and write IN (SELECT ...)"
        )
    brackets = accumulate((word == "(") - (word == ")") for word in sql.words_of(seen.query.text, ""))
    if (depth := max(brackets, default=0)) >= DEEP:
        yield (
            f"its brackets are {depth} deep. Old releases take minutes to parse that (HIVE-15388), and a few hundred "
            "can overflow HiveServer2's stack. Write a chain of ORs without brackets, or as one IN"
        )
    if max(seen.plan.joins, len(seen.plan.scans)) >= MANY_STEPS:
        yield (
            f"it has {len(seen.plan.scans)} scans and {seen.plan.joins} joins. Does EXPLAIN alone take long? Then cut "
            "it into steps with temporary tables, STORED AS ORC"
        )


def _reading(seen: Explained) -> Iterator[str]:
    times = Counter(scan.table for scan in seen.plan.scans)
    for table in seen.scanned:
        named = sum(one.name.lower() == table.name for one in seen.query.tree.find_all(exp.Table))
        if (count := times[table.full_name]) > 1 and max(count, named) >= SEVERAL:
            yield (
                f"{table.full_name} is read {count} times. If each use totals other rows, take all in one pass with "
                "CASE. A WITH or a view is worked out anew for each use: put it into a temporary table, STORED AS ORC"
            )
        elif count > 1 and (reused := _reused_with(seen.query.tree, table.full_name)):
            yield (
                f"Hive does not keep the rows of WITH {reused}: it reads {table.full_name} and works them out anew for "
                "each use. If that is the costly part, put it into a temporary table, STORED AS ORC"
            )
        columns = max(scan.columns for scan in seen.plan.scans if scan.table == table.full_name)
        if columns >= max(WIDE, len(table.columns)) and table.format in rules.INDEXED and not seen.query.written:
            yield f"it reads all {columns} columns of {table.full_name}. Name those in use: the others are then skipped"
        if table.format in ("avro", "sequence") and rules.is_large(table) and 0 < 2 * columns < len(table.columns):
            yield (
                f"it needs {columns} of the {len(table.columns)} columns of {table.full_name}, whose files are stored "
                "by rows: Hive reads and unpacks all. Write a copy as ORC, which skips the others"
            )


def _reused_with(tree: exp.Query, full_name: str) -> str | None:
    """A WITH that is used more than once, where the text names this table only once, and in a WITH."""
    named = list(tree.find_all(exp.Table))
    own = [one for one in named if one.name.lower() == full_name.rpartition(".")[2]]
    if len(own) != 1 or not own[0].find_ancestor(exp.CTE):
        return None
    uses = Counter(one.name.lower() for one in named if not one.db)
    readers = {own[0].name.lower()}
    for one in tree.find_all(exp.CTE):
        if any(read.name.lower() in readers for read in one.find_all(exp.Table)):
            if uses[one.alias.lower()] > 1:
                return one.alias
            readers.add(one.alias.lower())
    return None
