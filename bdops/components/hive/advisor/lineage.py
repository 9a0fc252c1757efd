"""Traces columns through subqueries, CTEs and views.

Lineage gives a column's type, not its rows: an outer join or a LIMIT may lie between a column and its table. A rewrite
that depends on the rows must use `sql.origin`.
"""

from __future__ import annotations

from collections.abc import Callable, Iterable, Iterator, Mapping, Sequence
from dataclasses import dataclass, replace
from functools import cached_property, lru_cache

from sqlglot import exp
from sqlglot.optimizer.scope import Scope

from bdops.components.hive.advisor import sql
from bdops.components.hive.advisor.sql import Origin, Query
from bdops.components.hive.advisor.tables.facts import Table

_NUMBERING = (exp.Count, exp.RowNumber, exp.Rank, exp.DenseRank)


@dataclass(frozen=True, slots=True)
class Column:
    """What is known about an output column. `origin` is the table column that it passes on unchanged.

    `sides` has an ID for each LATERAL VIEW that it is computed from, and one for the source of such a view. It is empty
    if Hive cannot push a condition on the column down to a LATERAL VIEW. `is_fixed` means that a WHERE fixes it to one
    value. `not_null` means that it is never NULL. `values` are the expressions that its subquery or view selects for
    it, one per branch.
    """

    origin: Origin | None = None
    sides: frozenset[int] = frozenset()
    is_fixed: bool = False
    not_null: bool = False
    values: tuple[exp.Expr, ...] = ()


@dataclass(frozen=True)
class Select:
    """One SELECT with the columns of its `sources`, by alias and name. An unknown source has no columns."""

    tree: exp.Expr
    sources: Mapping[str, Mapping[str, Column]]

    def alias_of(self, node: exp.Expr) -> str:
        """Return the alias of the source that has this plain column, or "" if that is uncertain."""
        if not isinstance(node, exp.Column) or node.db or sql.is_of_both_sides(self.tree, node):
            return ""
        if node.table:
            return node.table if node.table in self.sources else ""
        candidates = [alias for alias, columns in self.sources.items() if node.name in columns]
        return candidates[0] if len(candidates) == 1 else ""

    def origin(self, node: exp.Expr) -> Origin | None:
        """Return the origin of a plain column that comes unchanged from a table."""
        return self._column(node).origin

    def values(self, node: exp.Expr) -> tuple[exp.Expr, ...]:
        """Return the column's `values`, or none if an outer join can replace them with NULL."""
        return () if self.alias_of(node) in self.optional else self._column(node).values

    @cached_property
    def optional(self) -> dict[str, str]:
        """The sources that an outer join can make NULL, each with the side of that join."""
        sides: dict[str, str] = {}
        before = [
            expression.alias_or_name for expression in self.tree.iter_expressions() if isinstance(expression, exp.From)
        ]
        before += (view.alias for view in self.tree.args.get("laterals") or ())
        for join in self.tree.args.get("joins") or ():
            own, side = [join.alias_or_name], sql.kept_side(join)
            sides |= dict.fromkeys({"LEFT": own, "RIGHT": before, "FULL": before + own}.get(side, ()), side)
            before += own
        return sides

    def is_fixed(self, node: exp.Expr) -> bool:
        """Return whether this WHERE, or one in a subquery, fixes the column to one value."""
        own = (column for column in sql.fixed_columns(self.tree.args.get("where")) if column.name == node.name)
        return self._column(node).is_fixed or any(
            self.alias_of(candidate) == self.alias_of(node) != "" for candidate in own
        )

    def not_null(self, node: exp.Expr) -> bool:
        """Return whether the expression is certainly never NULL."""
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
        """Whether some rows are totals. `GROUP BY ()` is a total too."""
        group = self.tree.args.get("group")
        return bool(group and group.find(*sql.TOTALS, exp.Tuple))

    def sides(self, node: exp.Expr) -> frozenset[int]:
        """Return the `Column.sides` of any expression."""
        if node.find(exp.AggFunc, exp.Window, exp.Select):
            return frozenset()
        columns = [self._whole(function) for function in node.find_all(exp.Column)]
        joined = set(map(self.alias_of, columns)) - {lateral.alias for lateral in self.tree.args.get("laterals") or ()}
        each = [self._column(column).sides for column in columns]
        return frozenset().union(*each) if all(each) and len(joined) <= 1 else frozenset()

    def result(self) -> list[tuple[str, Column]]:
        """Return the output columns with each `*` expanded, or none if one cannot be expanded."""
        outputs: list[tuple[str, Column]] = []
        merges = any(join.args.get("using") for join in self.tree.args.get("joins") or ())
        for expression in self.tree.expressions:
            if not expression.is_star:
                value = expression.unalias()
                column = Column(self.origin(value), self.sides(expression), self.is_fixed(value), self.not_null(value))
                outputs.append((name_of(expression), replace(column, values=(value,))))
                continue
            for alias in [expression.table] if isinstance(expression, exp.Column) else self.sources:
                if merges or not self.sources.get(alias):
                    return []
                fixed = {c.name for c in sql.fixed_columns(self.tree.args.get("where")) if self.alias_of(c) == alias}
                for name, own in self.sources[alias].items():
                    not_null = own.not_null and self.not_null(exp.column(name, alias))
                    values = own.values and self.values(exp.column(name, alias))
                    is_fixed = own.is_fixed or name in fixed
                    outputs.append((name, replace(own, is_fixed=is_fixed, not_null=not_null, values=values)))
        return [(k, replace(v, sides=frozenset())) for k, v in outputs] if self.tree.args.get("limit") else outputs

    def _column(self, node: exp.Expr) -> Column:
        return self.sources.get(self.alias_of(node), {}).get(node.name, Column())

    def _whole(self, column: exp.Column) -> exp.Column:
        """Return the struct that contains a field (`t.a` for `t.a.b`), or else the column itself."""
        first, *rest = (part.name for part in column.parts)
        return exp.column(rest[0], first) if rest and first in self.sources else exp.column(first)


Selects = Mapping[int, Select]
"""Maps the `id()` of each SELECT's tree to its lineage."""


def name_of(column: exp.Expr) -> str:
    """Return the name of a selected column, or "" if Hive generates one."""
    return column.alias_or_name if isinstance(column, exp.Alias | exp.Column) else ""


@lru_cache(maxsize=64)
def _view_tree(name: str, text: str) -> exp.Expr | None:
    """Parse a view once. Nodes are compared by identity, so each view name needs its own tree."""
    return sql.tree_of(text)


def views(query: Query, tables: Mapping[str, Table]) -> dict[str, Query]:
    """Return the SELECT of each view that the query reads, by the view's full name."""
    by_name = {}
    for name, table in tables.items():
        if table.format == "view" and isinstance(tree := _view_tree(name, table.view_text), exp.Query):
            statement = replace(query.statement, text=table.view_text)
            by_name[name] = Query(statement=statement, text=statement.text, tree=tree)
    return by_name


def trees(query: Query, tables: Mapping[str, Table]) -> list[exp.Query]:
    """Return the trees of the query and its views."""
    return [source.tree for source in (query, *views(query, tables).values())]


def selects(query: Query, tables: Mapping[str, Table], *, in_views: bool = False) -> Iterator[tuple[Scope, Select]]:
    """Yield each SELECT of the query, and with `in_views` each SELECT of its views."""
    resolver = _Resolver(query, tables)
    return (
        (scope, resolver.select(scope)) for scope in (resolver.scopes.values() if in_views else resolver.own_scopes)
    )


class _Resolver:
    """Resolves the columns of each subquery and view of a query once."""

    def __init__(self, query: Query, tables: Mapping[str, Table]) -> None:
        self._query, self._tables, self._views = query, tables, views(query, tables)
        self._results: dict[int, dict[str, Column]] = {}
        self.own_scopes = sql.scopes(query)
        view_scopes = (scope for view in self._views.values() for scope in sql.scopes(view))
        self.scopes = {id(scope.expression): scope for scope in (*self.own_scopes, *view_scopes)}

    def select(self, scope: Scope) -> Select:
        args, sources = scope.expression.args, dict[str, dict[str, Column]]()
        for node in filter(None, (args.get("from_"), *(args.get("laterals") or ()), *(args.get("joins") or ()))):
            alias, side = node.alias_or_name, frozenset({id(node)})
            if isinstance(node, exp.Lateral):
                sources[alias] = sources.get(alias, {}) | dict.fromkeys(node.alias_column_names, Column(sides=side))
            elif alias not in scope.semi_or_anti_join_tables:
                sources[alias] = self._columns(scope.sources.get(alias), alias)
            if isinstance(node, exp.From) and args.get("laterals"):
                sources[alias] = {name: replace(c, sides=c.sides or side) for name, c in sources[alias].items()}
        return Select(scope.expression, sources)

    def _columns(self, source: object, alias: str) -> dict[str, Column]:
        if table := sql.table_named(self._query, source, self._tables):
            own = {name: Column(Origin(table, alias, name)) for name in (*table.columns, *table.keys)}
            below = self._result(self._views[table.full_name].tree) if table.full_name in self._views else {}
            # The metastore also has the types of a view's computed columns.
            return own | {k: replace(v, origin=v.origin or own[k].origin) for k, v in below.items() if k in own}
        return self._result(source.expression) if isinstance(source, Scope) and not source.outer_columns else {}

    def _result(self, tree: exp.Expr) -> dict[str, Column]:
        if id(tree) not in self._results:
            scopes = (self.scopes.get(id(branch)) for branch in _branches(tree))
            columns = _united([self.select(scope).result() if scope else [] for scope in scopes])
            self._results[id(tree)] = {name or f"_c{n}": column for n, (name, column) in enumerate(columns)}
        return self._results[id(tree)]


def by_tree(query: Query, tables: Mapping[str, Table]) -> Selects:
    """Return the lineage of each SELECT in the query and its views."""
    return {id(select.tree): select for _, select in selects(query, tables, in_views=True)}


def selected(value: exp.Expr, known: Selects) -> tuple[exp.Expr, ...]:
    """Return the `values` of a column in any SELECT, or none for other expressions."""
    select = known.get(id(value.parent_select)) if isinstance(value, exp.Column) else None
    return select.values(value) if select else ()


def followed(
    values: Iterable[exp.Expr], known: Selects, parts: Callable[[exp.Expr], Iterable[exp.Expr]] = lambda _: ()
) -> Iterator[exp.Expr]:
    """Yield the values, what their subqueries and views select for them, and the `parts` of all these, once each."""
    left, done = list(values)[::-1], set()
    while left:
        if id(step := left.pop().unnest()) not in done:
            done.add(id(step))
            yield step
            left += selected(step, known) or parts(step)


def nullable(query: Query, tables: Mapping[str, Table], nodes: Sequence[exp.Expr]) -> list[exp.Expr]:
    """Return those of the query's expressions that may be NULL."""
    by_id = {id(select.tree): select for _, select in selects(query, tables)} if nodes else {}
    return [node for node in nodes if not ((select := by_id.get(id(node.parent_select))) and select.not_null(node))]


def _branches(tree: exp.Expr) -> Iterator[exp.Expr]:
    """Yield the branches of a UNION in order, or else the tree itself. Generated SQL has too many for recursion."""
    left = [tree]
    while left:
        if isinstance(node := left.pop().unnest(), exp.SetOperation):
            left += (node.right, node.left)
        else:
            yield node


def _united(branches: list[list[tuple[str, Column]]]) -> list[tuple[str, Column]]:
    """Merge UNION branches. A UNION takes its names from the first, may widen types, and pushes conditions to all."""
    first, *others = branches
    if not others:
        return first
    known = [branch for branch in branches if len(branch) == len(first)]
    split = max(known, key=lambda item: len({side for _, column in item for side in column.sides}))
    return [
        (
            name,
            Column(
                sides=split[n][1].sides, values=tuple(value for candidate in known for value in candidate[n][1].values)
            ),
        )
        for n, (name, _) in enumerate(first)
    ]
