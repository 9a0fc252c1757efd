"""Where a column comes from, through subqueries, WITH and views. Pure.

It tells a column's type, not its rows: an outer join or a LIMIT may lie between a column and its table.
A rewrite that depends on the rows needs `sql.origin`.
"""

from __future__ import annotations

from collections.abc import Callable, Iterable, Iterator, Mapping, Sequence
from dataclasses import dataclass, replace
from functools import cached_property, lru_cache

from sqlglot import exp
from sqlglot.optimizer.scope import Scope

from bdops.components.hive.advisor import sql
from bdops.components.hive.advisor.sql import Origin, Query
from bdops.components.hive.tables.facts import Table

_NUMBERING = (exp.Count, exp.RowNumber, exp.Rank, exp.DenseRank)


@dataclass(frozen=True, slots=True)
class Column:
    """`origin`: the table's column that it passes on unchanged.

    `sides` has a number for each LATERAL VIEW that it is computed from, and one for what such a view follows. It is
    empty where Hive cannot take a condition on it down to a LATERAL VIEW. `is_fixed`: a WHERE holds it to one value.
    `not_null`: it is surely never NULL. `values`: what its subquery or view selects for it, one for each branch.
    """

    origin: Origin | None = None
    sides: frozenset[int] = frozenset()
    is_fixed: bool = False
    not_null: bool = False
    values: tuple[exp.Expr, ...] = ()


@dataclass(frozen=True)
class Select:
    """One SELECT with the columns of its `sources`, by alias and name. A source that is not known has none."""

    tree: exp.Expr
    sources: Mapping[str, Mapping[str, Column]]

    def alias_of(self, node: exp.Expr) -> str:
        """Of the source that has this plain column; "" where that is not sure."""
        if not isinstance(node, exp.Column) or node.db or sql.is_of_both_sides(self.tree, node):
            return ""
        if node.table:
            return node.table if node.table in self.sources else ""
        found = [alias for alias, columns in self.sources.items() if node.name in columns]
        return found[0] if len(found) == 1 else ""

    def origin(self, node: exp.Expr) -> Origin | None:
        """Of a plain column that comes unchanged from a table; else None."""
        return self._column(node).origin

    def values(self, node: exp.Expr) -> tuple[exp.Expr, ...]:
        """As of a Column. None where an outer join can put NULL in their place."""
        return () if self.alias_of(node) in self.optional else self._column(node).values

    @cached_property
    def optional(self) -> dict[str, str]:
        """The sources that an outer join can leave NULL, each with the side of that join."""
        found: dict[str, str] = {}
        before = [
            expression.alias_or_name for expression in self.tree.iter_expressions() if isinstance(expression, exp.From)
        ]
        before += (view.alias for view in self.tree.args.get("laterals") or ())
        for join in self.tree.args.get("joins") or ():
            own, side = [join.alias_or_name], sql.kept_side(join)
            found |= dict.fromkeys({"LEFT": own, "RIGHT": before, "FULL": before + own}.get(side, ()), side)
            before += own
        return found

    def is_fixed(self, node: exp.Expr) -> bool:
        """As of a Column, by its own WHERE too."""
        own = (column for column in sql.fixed_columns(self.tree.args.get("where")) if column.name == node.name)
        return self._column(node).is_fixed or any(self.alias_of(one) == self.alias_of(node) != "" for one in own)

    def not_null(self, node: exp.Expr) -> bool:
        """As of a Column, for any expression."""
        node, args = node.unnest(), self.tree.args
        if isinstance(node.this if isinstance(node, exp.Window) else node, _NUMBERING):
            return True
        if self._has_totals:
            return False
        if isinstance(node, exp.Coalesce) or (isinstance(node, exp.Sum | exp.Min | exp.Max) and args.get("group")):
            return any(map(self.not_null, node.iter_expressions()))
        if not isinstance(node, exp.Column):
            return isinstance(node, exp.Literal) or node.is_number
        is_inherited = self._column(node).not_null and not any(map(sql.kept_side, args.get("joins") or ()))
        return is_inherited or node in self._tested_for_null

    @cached_property
    def _tested_for_null(self) -> set[exp.Expr]:
        tests = (
            condition.this
            for condition in sql.conditions(self.tree.args.get("where"))
            if isinstance(condition, exp.Not)
        )
        return {test.this for test in tests if isinstance(test, exp.Is) and isinstance(test.expression, exp.Null)}

    @cached_property
    def _has_totals(self) -> bool:
        """`GROUP BY ()` is a total too."""
        group = self.tree.args.get("group")
        return bool(group and group.find(*sql.TOTALS, exp.Tuple))

    def sides(self, node: exp.Expr) -> frozenset[int]:
        """As of a Column, for any expression."""
        if node.find(exp.AggFunc, exp.Window, exp.Select):
            return frozenset()
        columns = [self._whole(one) for one in node.find_all(exp.Column)]
        joined = set(map(self.alias_of, columns)) - {one.alias for one in self.tree.args.get("laterals") or ()}
        each = [self._column(column).sides for column in columns]
        return frozenset().union(*each) if all(each) and len(joined) <= 1 else frozenset()

    def result(self) -> list[tuple[str, Column]]:
        """Its columns with each `*` written out; none if one cannot be."""
        found: list[tuple[str, Column]] = []
        merges = any(join.args.get("using") for join in self.tree.args.get("joins") or ())
        for expression in self.tree.expressions:
            if not expression.is_star:
                value = expression.unalias()
                column = Column(self.origin(value), self.sides(expression), self.is_fixed(value), self.not_null(value))
                found.append((name_of(expression), replace(column, values=(value,))))
                continue
            for alias in [expression.table] if isinstance(expression, exp.Column) else self.sources:
                if merges or not self.sources.get(alias):
                    return []
                fixed = {c.name for c in sql.fixed_columns(self.tree.args.get("where")) if self.alias_of(c) == alias}
                for name, own in self.sources[alias].items():
                    not_null = own.not_null and self.not_null(exp.column(name, alias))
                    values = own.values and self.values(exp.column(name, alias))
                    is_fixed = own.is_fixed or name in fixed
                    found.append((name, replace(own, is_fixed=is_fixed, not_null=not_null, values=values)))
        return [(k, replace(v, sides=frozenset())) for k, v in found] if self.tree.args.get("limit") else found

    def _column(self, node: exp.Expr) -> Column:
        return self.sources.get(self.alias_of(node), {}).get(node.name, Column())

    def _whole(self, column: exp.Column) -> exp.Column:
        """The struct of which it is a field, as `t.a` of `t.a.b`; else the column itself."""
        first, *rest = (part.name for part in column.parts)
        return exp.column(rest[0], first) if rest and first in self.sources else exp.column(first)


Selects = Mapping[int, Select]
"""By the id of their tree."""


def name_of(column: exp.Expr) -> str:
    """Of a column of a SELECT; "" where Hive makes one up."""
    return column.alias_or_name if isinstance(column, exp.Alias | exp.Column) else ""


@lru_cache(maxsize=64)
def _view_tree(name: str, text: str) -> exp.Expr | None:
    """Many rules ask for it. Nodes are told apart by their identity, so each name has a tree of its own."""
    return sql.tree_of(text)


def views(query: Query, tables: Mapping[str, Table]) -> dict[str, Query]:
    """By its full name, the SELECT of each view that the query reads."""
    found = {}
    for name, table in tables.items():
        if table.format == "view" and isinstance(tree := _view_tree(name, table.view_text), exp.Query):
            statement = replace(query.statement, text=table.view_text)
            found[name] = Query(statement=statement, text=statement.text, tree=tree)
    return found


def trees(query: Query, tables: Mapping[str, Table]) -> list[exp.Query]:
    """Of the query and of its views."""
    return [one.tree for one in (query, *views(query, tables).values())]


def selects(query: Query, tables: Mapping[str, Table], *, in_views: bool = False) -> Iterator[tuple[Scope, Select]]:
    """Each SELECT of the query; with `in_views`, of its views too. Each subquery and view is worked out once."""
    viewed = views(query, tables)
    own_scopes, view_scopes = sql.scopes(query), [scope for view in viewed.values() for scope in sql.scopes(view)]
    scopes = {id(scope.expression): scope for scope in (*own_scopes, *view_scopes)}
    results: dict[int, dict[str, Column]] = {}

    def columns(source: object, alias: str) -> dict[str, Column]:
        if table := sql.table_named(query, source, tables):
            own = {name: Column(Origin(table, alias, name)) for name in (*table.columns, *table.keys)}
            below = result(viewed[table.full_name].tree) if table.full_name in viewed else {}
            # A view tells the types of its computed columns too.
            return own | {k: replace(v, origin=v.origin or own[k].origin) for k, v in below.items() if k in own}
        return result(source.expression) if isinstance(source, Scope) and not source.outer_columns else {}

    def result(tree: exp.Expr) -> dict[str, Column]:
        if id(tree) not in results:
            each = [select(scopes[id(branch)]).result() if id(branch) in scopes else [] for branch in _branches(tree)]
            results[id(tree)] = {name or f"_c{n}": one for n, (name, one) in enumerate(_united(each))}
        return results[id(tree)]

    def select(scope: Scope) -> Select:
        args, sources = scope.expression.args, dict[str, dict[str, Column]]()
        for node in filter(None, (args.get("from_"), *(args.get("laterals") or ()), *(args.get("joins") or ()))):
            alias, side = node.alias_or_name, frozenset({id(node)})
            if isinstance(node, exp.Lateral):
                sources[alias] = sources.get(alias, {}) | dict.fromkeys(node.alias_column_names, Column(sides=side))
            elif alias not in scope.semi_or_anti_join_tables:
                sources[alias] = columns(scope.sources.get(alias), alias)
            if isinstance(node, exp.From) and args.get("laterals"):
                sources[alias] = {name: replace(one, sides=one.sides or side) for name, one in sources[alias].items()}
        return Select(scope.expression, sources)

    return ((scope, select(scope)) for scope in (scopes.values() if in_views else own_scopes))


def by_tree(query: Query, tables: Mapping[str, Table]) -> Selects:
    """Of the query and of its views."""
    return {id(select.tree): select for _, select in selects(query, tables, in_views=True)}


def selected(value: exp.Expr, known: Selects) -> tuple[exp.Expr, ...]:
    """The `values` of a column in any SELECT; none for another expression."""
    select = known.get(id(value.parent_select)) if isinstance(value, exp.Column) else None
    return select.values(value) if select else ()


def followed(
    values: Iterable[exp.Expr], known: Selects, parts: Callable[[exp.Expr], Iterable[exp.Expr]] = lambda _: ()
) -> Iterator[exp.Expr]:
    """Each once: the values, what their subqueries and views select for them, and the `parts` of all these."""
    left, done = list(values)[::-1], set()
    while left:
        if id(step := left.pop().unnest()) not in done:
            done.add(id(step))
            yield step
            left += selected(step, known) or parts(step)


def nullable(query: Query, tables: Mapping[str, Table], nodes: Sequence[exp.Expr]) -> list[exp.Expr]:
    """Those of these expressions of the query that may be NULL."""
    found = {id(select.tree): select for _, select in selects(query, tables)} if nodes else {}
    return [node for node in nodes if not ((select := found.get(id(node.parent_select))) and select.not_null(node))]


def _branches(tree: exp.Expr) -> Iterator[exp.Expr]:
    """Of a UNION, in their order; else the tree itself. No recursion: generated SQL has hundreds."""
    left = [tree]
    while left:
        if isinstance(one := left.pop().unnest(), exp.SetOperation):
            left += (one.right, one.left)
        else:
            yield one


def _united(branches: list[list[tuple[str, Column]]]) -> list[tuple[str, Column]]:
    """A UNION has the names of its first branch, and may widen types. A condition on it goes to each branch."""
    first, *others = branches
    if not others:
        return first
    known = [branch for branch in branches if len(branch) == len(first)]
    split = max(known, key=lambda one: len({side for _, column in one for side in column.sides}))
    return [
        (name, Column(sides=split[n][1].sides, values=tuple(value for one in known for value in one[n][1].values)))
        for n, (name, _) in enumerate(first)
    ]
