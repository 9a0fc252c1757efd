"""What a statement of several INSERTs reads. That can be far more than each of them would alone.

Hive plans their FROM once. Conditions of the INSERTs skip partitions only if that is a plain table: they get through
no join, subquery, view or LATERAL VIEW (HIVE-3104). So Hive is asked about that FROM alone: an
EXPLAIN of the statement itself would leave traces.

On a plain table, Hive picks the partitions by those INSERTs that have a WHERE. One without then loses rows.
The plans of 2.3, 3.1 and 4.0 show both.
"""

from __future__ import annotations

from collections import defaultdict
from collections.abc import Iterator, Mapping, Sequence
from dataclasses import dataclass

from sqlglot import exp

from bdops.components.hive.advisor import examine, reading, rules, sql
from bdops.components.hive.advisor.examine import Hive
from bdops.components.hive.advisor.explained import Explained
from bdops.components.hive.advisor.sql import Query
from bdops.components.hive.client.server import StatementFailed
from bdops.components.hive.tables import statements
from bdops.components.hive.tables.facts import Table
from bdops.components.hive.tables.problems import Problem
from bdops.core.units import format_list, format_size
from bdops.errors import UsageError

PUSHDOWN, SHARED_GROUPS = "hive.optimize.ppd", "hive.multigroupby.singlereducer"
WHY = "a condition in an INSERT gets through no join, subquery, view or LATERAL VIEW of the FROM that they share"
REMEDY = (
    "Make the whole FROM a subquery, and give that the WHEREs of all INSERTs, joined by OR: "
    "`FROM (SELECT ... FROM ... WHERE (first) OR (second)) name`. Keep them in the INSERTs too."
)


@dataclass(frozen=True, slots=True, kw_only=True)
class Together:
    """`wider` are the tables of which more is read than the INSERTs need, with all the parts that are read.

    `losses` say which rows an INSERT will lack.
    """

    wider: tuple[Table, ...] = ()
    problems: tuple[Problem, ...] = ()
    notes: tuple[str, ...] = ()
    losses: tuple[str, ...] = ()
    is_known: bool = True


def together(hive: Hive, each: Sequence[Explained]) -> Together:
    """Hive is asked only where the INSERTs alone would skip partitions. Raises Unreachable."""
    needed: dict[str, set[str]] = defaultdict(set)
    tables = {name: table for seen in each for name, table in seen.tables.items()}
    for name, table in (pair for seen in each for pair in seen.tables.items()):
        needed[name].update(part.name for part in table.parts)
    pruned = [name for name, table in tables.items() if len(needed[name]) < len(table.partitions)]
    if not each[1:]:
        return Together()
    try:
        source = reading.shared_source(each[0].query.statement)
        if plain := _plain_table(source, tables):
            return Together(losses=tuple(_losses(hive, each, plain)))
        if not pruned:
            return Together()
        hive.run(statements.use(source.statement.database), {})
        _, read = examine.taken(hive, source, examine.settings_of(source))
    except (StatementFailed, UsageError) as e:
        if not pruned:
            return Together()
        note = f"it may read all partitions of {pruned[0]}: {WHY}. Hive has no plan of that FROM: {e.message}"
        return Together(notes=(note,), is_known=False)
    wider = tuple(hive.table(name, read[name]) for name in pruned if set(read.get(name, ())) - needed[name])
    found = [(table, _problem(table, needed[table.full_name])) for table in wider]
    grave = [one for table, one in found if rules.has_much(table) and 2 * one.cost_bytes >= table.size_bytes]
    notes = (f"{one.table}: {one.what}. {one.remedy[:-1]}" for _, one in found if one not in grave)
    return Together(wider=wider, problems=tuple(grave), notes=tuple(notes))


def _plain_table(source: Query, tables: Mapping[str, Table]) -> Table | None:
    tree = source.tree
    named = getattr(tree.args.get("from_"), "this", None)
    if tree.args.get("joins") or tree.args.get("laterals") or not isinstance(named, exp.Table):
        return None
    is_a_with = not named.db and named.name in {cte.alias for cte in tree.ctes}
    table = None if is_a_with else sql.table_named(source, named, tables)
    return table if table and table.format != "view" else None


def _has_a_filter(seen: Explained) -> bool:
    where = seen.query.tree.args.get("where")
    return bool(where and where.find(exp.Column))


def _grouping(seen: Explained) -> frozenset[str] | None:
    """INSERTs with the same one share a step, and Hive tests their conditions after that. None: it has no groups."""
    tree = seen.query.tree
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


def _losses(hive: Hive, each: Sequence[Explained], table: Table) -> Iterator[str]:
    is_parsed = all(seen.query.tree.selects for seen in each)
    settings = each[0].query.statement.settings
    if not is_parsed or settings.get(PUSHDOWN, "").lower() == "false":
        return

    def parts(seen: Explained) -> set[str]:
        return {part.name for part in getattr(seen.tables.get(table.full_name), "parts", ())}

    whole = {n: _grouping(seen) for n, seen in enumerate(each, 1) if parts(seen) and not _has_a_filter(seen)}
    shared = set(whole.values()) - {None}
    if shared and examine.setting(hive, settings, SHARED_GROUPS).lower() == "false":
        shared = set()
    picking = [seen for seen in each if _has_a_filter(seen) and _grouping(seen) not in shared]
    picked = {name for seen in picking for name in parts(seen)}
    if whole and picking and len(picked) < len(table.partitions):
        yield (
            f"INSERT {format_list(map(str, whole))} has no WHERE, and may get the rows of only {len(picked):,} of the "
            f"{len(table.partitions):,} partitions of {table.full_name}: Hive picks them by the other INSERTs. "
            f"Run it as a statement of its own, or all after `SET {PUSHDOWN}=false`"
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
