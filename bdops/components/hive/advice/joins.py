"""Leads on joins, as those of `leads.py`. Pure."""

from __future__ import annotations

import re
from collections.abc import Iterator, Sequence
from itertools import permutations, takewhile

from sqlglot import exp
from sqlglot.optimizer.scope import Scope

from bdops.components.hive.advice import rules, sql
from bdops.components.hive.advice.explained import Explained
from bdops.components.hive.advice.plan import Flow
from bdops.components.hive.advice.rules import BROADCAST_LIMIT, has_guessed_sizes
from bdops.components.hive.tables.problems import MIB
from bdops.core.units import format_size, listed

SMALL_SIDE_BYTES = 10_000_000
"""Hive's default for BROADCAST_LIMIT."""
LARGE_BROADCAST_BYTES, MOST_BROADCAST_BYTES = 64 * MIB, 256 * MIB
FEW_ROWS, MANY_TIMES = 10, 10
BOTH_SHUFFLED = "both sides of the join are shuffled"
FREQUENT_KEY = (
    "a join is shuffled. Does one reducer run far longer than most? Then one key is frequent, often NULL or "
    "'': count the rows of each key on both sides, and join that one apart. Take the rest by "
    "`NOT (key <=> value)`: `<>` loses NULLs. A key that is frequent on both sides multiplies the rows"
)


def of_plan(seen: Explained) -> Iterator[str]:
    """By what is shuffled and broadcast."""
    yield from _grouped_late(seen)
    yield from _smaller_side(seen)
    yield from _join_sides(seen)
    yield from _buckets(seen)


def of_text(seen: Explained) -> Iterator[str]:
    """By how they are written, in the query or in one of its views."""
    for lead in (_full_joins, _range_joins, _joins):
        yield from lead(seen)


def _full_joins(seen: Explained) -> Iterator[str]:
    for scope in sql.scopes(seen.query):
        joins = scope.expression.args.get("joins") or ()
        leading = list(takewhile(lambda join: join.side == "FULL" and join.args.get("on"), joins))
        if seen.plan.shuffle_joins > 1 and len(leading) > 1 and _have_one_key(leading):
            yield (
                "FULL JOINs on a computed key run one after the other, and each shuffles all rows so far again. "
                "If each key is once in each table and never NULL, UNION ALL of the tables with one GROUP BY does it "
                "in one step"
            )


def _have_one_key(joins: Sequence[exp.Join]) -> bool:
    """Whether each later join compares a column with a choice among the key's columns of all tables before it."""
    keys: set[frozenset[exp.Expr]] = set()
    for join in joins:
        own = set()
        for one in sql.conditions(join.args["on"]):
            if not isinstance(one, exp.EQ | exp.NullSafeEQ):
                return False
            sides = [frozenset(sql.choices(side)) for side in (one.left, one.right)]
            tests = (choice.this.find(exp.Is) for choice in one.find_all(exp.If))
            is_by_null = all(test and test.this in sides[0] | sides[1] for test in tests)
            if keys and (keys.isdisjoint(sides) or not is_by_null):
                return False
            own.add(sides[0] | sides[1])
        if keys and len(own) != len(keys):
            return False
        keys = own
    return True


def _range_joins(seen: Explained) -> Iterator[str]:
    by_range = [one for one in sql.scopes(seen.query) if _has_range(seen, one)]
    adds_up = any(one.find(exp.AggFunc) or not one.is_root for one in by_range)
    if seen.plan.cross_rows > seen.most_rows and by_range:
        yield (
            "a join by a range can get a key. Cut the values into slots about as wide as a usual range, repeat each "
            "range for each slot that it touches (LATERAL VIEW posexplode), and join by `floor(value / width) = slot` "
            "AND the range. Of a date, take datediff first. Is an end open, as NULL or 9999-12-31? Make slots only "
            "between the smallest and the largest value. "
            "Must all ranges be kept? Join inner, and then add the ranges without a match"
        )
    elif not seen.plan.joined_rows and len(seen.tables) == 1 and seen.plan.joins and by_range and adds_up:
        yield (
            "it joins a table with itself by a range, which Hive tries on each pair of rows with the same key. "
            "Is that for a rolling sum or average? A window with RANGE BETWEEN needs no join, and gives one row for "
            "each of the table's. Order it by a DATE or a number, and end it at the CURRENT ROW: Hive gets some other "
            "frames wrong"
        )


def _has_range(seen: Explained, scope: Scope) -> bool:
    """Whether a column is held between two columns of another table."""
    select = scope.expression
    clauses = (select.args.get("where"), *(join.args.get("on") for join in select.args.get("joins") or ()))
    pairs: list[tuple[exp.Expr, exp.Expr]] = []
    for one in (one for clause in clauses for one in sql.conditions(clause)):
        if isinstance(one, exp.Between):
            pairs += [(one.args["low"], one.this), (one.this, one.args["high"])]
        elif isinstance(one, exp.LT | exp.LTE):
            pairs.append((one.this, one.expression))
        elif isinstance(one, exp.GT | exp.GTE):
            pairs.append((one.expression, one.this))

    def aliases(node: exp.Expr) -> set[str]:
        origins = ((one, sql.origin(seen.query, scope, one, seen.tables)) for one in node.find_all(exp.Column))
        return {origin.alias if origin else one.table for one, origin in origins}

    across = [(low, high) for low, high in pairs if aliases(low) and aliases(high) and aliases(low) != aliases(high)]
    return bool({low for low, _ in across} & {high for _, high in across})


def _shuffled_sides(seen: Explained) -> list[Flow]:
    return [flow for flow in seen.plan.flows if (flow.kind, flow.work) == ("shuffle", "join")]


def _are_inner(tree: exp.Expr) -> bool:
    return all(not join.side and join.kind in ("", "INNER") for join in tree.find_all(exp.Join))


def _grouped_late(seen: Explained) -> Iterator[str]:
    """Hive's own `hive.transpose.aggr.join` is off by default. With an outer join, the parts would not add up."""
    tree, calls = seen.query.tree, list(seen.query.tree.find_all(exp.AggFunc))
    sides, groups = _shuffled_sides(seen), [flow for flow in seen.plan.flows if flow.work == "group"]
    # A function that sqlglot does not know may be an aggregate.
    is_plain = _are_inner(tree) and not tree.find(exp.Anonymous, exp.Window) and len(seen.plan.scans) > 1
    if not (is_plain and sides and len(groups) == 1 and calls and all(map(sql.adds_up, calls))):
        return
    large, small = (pick(sides, key=lambda flow: flow.rows) for pick in (max, min))
    is_after = groups[0].source in {flow.target for flow in sides} and groups[0].target not in {f.source for f in sides}
    if is_after and large.rows >= max(rules.MANY_ROWS, MANY_TIMES * small.rows, MANY_TIMES * groups[0].rows):
        yield (
            f"it shuffles {large.rows:,} rows for a join, and groups them only afterwards. Do many share a key, and do "
            "all aggregates take that side's columns? Then GROUP BY its join key first, in a subquery, with its other "
            "columns that are joined or grouped by. Its own conditions go inside. Outside, take the sum of the sums "
            "and of the counts, the min of the mins, and the max of the maxes. A sum of no counts is NULL, not 0"
        )


def _smaller_side(seen: Explained) -> Iterator[str]:
    """Of one inner join of two counted tables. With a large gain, `examine` makes a finding of it."""
    plan, settings = seen.plan, seen.query.statement.settings
    sides = sorted(_shuffled_sides(seen), key=lambda flow: flow.size_bytes)
    if not (_are_inner(seen.query.tree) and plan.joins == 1 and len(sides) == 2) or has_guessed_sizes(seen):
        return
    small, large = sides
    is_sure = all(flow.counted and flow.tables for flow in sides) and not (plan.guessed or plan.anti_joins)
    is_off = any(key.startswith("hive.auto.convert.join") and said.lower() == "false" for key, said in settings.items())
    limit = int(own) if (own := settings.get(BROADCAST_LIMIT, "")).isdecimal() else SMALL_SIDE_BYTES
    if is_sure and not is_off and limit < small.size_bytes <= MOST_BROADCAST_BYTES and large.rows >= rules.MANY_ROWS:
        yield (
            f"{BOTH_SHUFFLED}. The smaller is {listed(small.tables)}, {format_size(small.size_bytes)} by Hive's count. "
            f"Is that over `{BROADCAST_LIMIT}`, and under a third of `hive.tez.container.size`? Then raise that limit "
            "for this query, so that Hive broadcasts it. Compare the rows once: Hive gets some broadcast joins wrong"
        )


def _join_sides(seen: Explained) -> Iterator[str]:
    plan = seen.plan
    if 2 * seen.most_rows < plan.cross_rows < rules.CROSS_ROWS:
        yield f"a join has no key, so each row meets each other. {rules.key_for_join(seen)[:-1]}"
    if few := [flow.rows for flow in plan.flows if flow.kind == "cross" and 1 < flow.rows <= FEW_ROWS]:
        yield (
            f"Hive expects {min(few)} rows on one side of a cross join, and shuffles both sides. It broadcasts one "
            "only up to `hive.xprod.mapjoin.small.table.rows`. If that side is really so small, try a higher value"
        )
    if 0 < seen.multiplied_rows < rules.MULTIPLIED_ROWS:
        yield f"Hive expects {plan.joined_rows:,} rows of a join, as its key is unique on neither side"
    keyless = {flow.target for flow in plan.flows if flow.work == "join" and flow.kind in ("cross", "one task")}
    if plan.shuffle_joins > len(keyless):
        yield FREQUENT_KEY
    if seen.query.head != "merge":  # Its target cannot be a subquery.
        yield from _small_kept_sides(seen)
    sent = {name: flow.size_bytes for flow in plan.flows if flow.kind == "broadcast" for name in flow.tables}
    for table in (table for table in seen.scanned if plan.joins and table.full_name in sent):
        if max(table.size_bytes, sent[table.full_name]) >= LARGE_BROADCAST_BYTES:
            yield (
                f"{table.full_name} has {format_size(table.size_bytes)} in files. What is kept of it goes into "
                f"each task's heap, unpacked. Do tasks stall or run out of memory? Lower `{BROADCAST_LIMIT}`"
            )


def _small_kept_sides(seen: Explained) -> Iterator[str]:
    sides = _shuffled_sides(seen)
    tree = seen.query.tree
    for small, large in permutations(sides, 2):
        # Few bytes may be many narrow rows. After an earlier join, Hive's guess of the rows can be far too low.
        guessed = seen.plan.joins > 1 and any(rules.is_large(t) for t in seen.scanned if t.full_name in small.tables)
        is_small = small.size_bytes < min(SMALL_SIDE_BYTES, large.size_bytes / 10) and large.rows > 5 * small.rows
        if is_small and not guessed and small.target == large.target and keeps_only(tree, small.tables, large.tables):
            yield (
                f"{listed(small.tables)} is small, and yet {listed(large.tables)} is shuffled: Hive does not broadcast "
                "a side of which an outer join keeps all rows. First cut the large side down to the small one's keys "
                "by LEFT SEMI JOIN, with the same comparison"
            )


def keeps_only(tree: exp.Expr, kept: Sequence[str], other: Sequence[str]) -> bool:
    """Whether a join surely keeps all rows of `kept`, and of `other` only those that match. Both are full names."""

    def has(side: exp.Expr, tables: Sequence[str]) -> bool:
        names = {name.partition(".")[2] for name in tables}
        named = [one for one in tree.find_all(exp.Table) if one.name.lower() in names]
        return len(named) == 1 and any(one is named[0] for one in side.find_all(exp.Table))

    for start in tree.find_all(exp.From):
        # A later join may be by the key of any table before it.
        for join in (start.parent.args.get("joins") or ())[:1] if start.parent else ():
            whole, matched = (start.this, join.this) if join.side == "LEFT" else (join.this, start.this)
            if sql.kept_side(join) in ("LEFT", "RIGHT") and has(whole, kept) and has(matched, other):
                return True
    return False


def _buckets(seen: Explained) -> Iterator[str]:
    bucketed = [table for table in seen.scanned if table.bucket_columns]
    shuffled = {name for flow in seen.plan.flows if flow.work == "join" for name in flow.tables}
    if unused := [table for table in bucketed if table.full_name in shuffled]:
        how = listed(
            [f"{table.full_name} has {table.buckets} by {', '.join(table.bucket_columns)}" for table in unused]
        )
        yield (
            f"a join is shuffled in spite of buckets ({how}). They save that only if the join is by just these "
            "columns, one number is a multiple of the other, and a bucket fits into memory or both sides are sorted"
        )
    asked = {one.this.name for where in seen.query.tree.find_all(exp.Where) for one in where.find_all(exp.EQ, exp.In)}
    if seen.query.statement.settings.get("hive.tez.bucket.pruning", "").lower() != "true":
        for table in (table for table in bucketed if set(table.bucket_columns) <= asked):
            yield (
                f"a condition on the bucket column of {table.full_name} skips buckets only in Tez tasks, and with "
                f"`SET hive.tez.bucket.pruning=true`. {rules.BUCKETS_MAY_DIFFER}"
            )


def _joins(seen: Explained) -> Iterator[str]:
    tree = seen.query.tree
    if seen.plan.shuffle_joins and re.search(r"/\*\s*\+\s*mapjoin", seen.query.text, re.IGNORECASE):
        yield f"a join is shuffled in spite of the hint MAPJOIN. Hive goes by statistics and by `{BROADCAST_LIMIT}`"
    if any(isinstance(one.parent, exp.Not) and one.args.get("query") for one in tree.find_all(exp.In)):
        yield (
            "NOT IN with a subquery gives no row at all if that has one NULL, and takes a further join to look for it. "
            "NOT EXISTS saves that join, and ignores those NULLs. It also keeps rows whose own value is NULL. "
            "Ask again about that form: Hive 4.0 loses rows of some NOT EXISTS"
        )
    for select in tree.find_all(exp.Select) if seen.plan.shuffle_joins else ():
        optional: set[str] = set()
        for join in (one for one in select.args.get("joins") or () if sql.kept_side(one) == "LEFT"):
            on = list(sql.conditions(join.args.get("on")))
            by = [c for one in on for c in one.find_all(exp.Column) if c.table != join.alias_or_name]
            # Inside a function such as coalesce, a NULL can become a key that matches.
            if (
                len({c.table for c in by}) == 1
                and by[0].table in optional
                and (key := next((c for c in by if isinstance(c.parent, exp.EQ) and c.parent in on), None))
                and _shuffles_by(seen, join)
            ):
                yield (
                    f"{key.table}.{key.name} is NULL in each row that its LEFT JOIN does not match, and the next "
                    f"join can send all those to one task. No count of a table shows that. Join {key.table} with "
                    f"{join.alias_or_name} first, in a subquery, also by LEFT JOIN"
                )
            optional.add(join.alias_or_name)


def _shuffles_by(seen: Explained, join: exp.Join) -> bool:
    names = {one.name for one in join.this.find_all(exp.Table)}
    return any(table.partition(".")[2] in names for flow in _shuffled_sides(seen) for table in flow.tables)
