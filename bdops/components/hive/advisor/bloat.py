"""Detects queries that expand so much in Hive's compiler that even EXPLAIN can block or crash HiveServer2.

Hive inlines every use of a CTE, a view or a computed subquery column, and nesting multiplies them (HIVE-28264). SQL
that sqlglot cannot parse is not detected.
"""

from __future__ import annotations

from collections import Counter
from collections.abc import Callable, Iterator, Mapping
from dataclasses import dataclass, field
from functools import partial

from sqlglot import exp

from bdops.components.hive.advisor.sql import Query, tree_of

MOST_TERMS, MOST_SCANS = 20_000, 500
"""Hive 3.1.3 compiles 16,000 terms in 4 s. Hive 4.0.1 takes 4 s for 128 scans, and 16 s for 256."""
_STEPS = "Split it into steps with temporary tables, STORED AS ORC."


@dataclass(frozen=True, slots=True, kw_only=True)
class _Size:
    """The size of a fully inlined query.

    `terms` counts the table columns inside each output column. `tested` is the most terms that any one condition gains.
    """

    scans: int = 1
    terms: Counter[str] = field(default_factory=Counter)
    tested: int = 0


_Named = Callable[[exp.Table], _Size]


def why_not_sent(query: Query, view_text: Callable[[str], str]) -> str | None:
    """Return why the inlined query is too large to send to Hive, and what to do. None if it is safe."""
    known: dict[str, _Size] = {}

    def named(database: str, table: exp.Table) -> _Size:
        if (name := f"{table.db or database}.{table.name}") not in known:
            known[name] = _Size()  # Views created by other programs may refer to each other.
            if tree := tree_of(view_text(name)):
                known[name] = _size(tree, {}, partial(named, table.db or database))
        return known[name]

    size = _size(query.tree, {}, partial(named, query.statement.database))
    if (most := max((size.tested, *size.terms.values()))) >= MOST_TERMS:
        return (
            f"its subqueries or views repeat their columns, so Hive expands one expression to {most:,} terms. "
            f"That can fill HiveServer2's heap, especially before Hive 4.0.1 (HIVE-28264). {_STEPS}"
        )
    if size.scans >= MOST_SCANS:
        return (
            f"it has {size.scans:,} scans, counting each use of a CTE or view, and would block the compiler. {_STEPS}"
        )
    return None


def _size(node: exp.Expr, withs: Mapping[str, _Size], named: _Named) -> _Size:
    withs = dict(withs)
    for cte in getattr(node, "ctes", ()):
        size = _size(cte.this, withs, named)
        renamed = zip(cte.alias_column_names, getattr(cte.this, "named_selects", ()), strict=False)
        terms = Counter({**size.terms, **{new: size.terms[old] for new, old in renamed}})
        withs[cte.alias] = _Size(scans=size.scans, terms=terms, tested=size.tested)
    if isinstance(node, exp.Subquery):
        # sqlglot attaches parenthesized joins to their first table.
        joins = () if isinstance(node.this, exp.Select) else node.this.args.get("joins") or ()
        return _together([_size(clause.this, withs, named) for clause in (node, *joins)])
    if isinstance(node, exp.SetOperation):
        return _together([_size(side, withs, named) for side in _sides(node)])
    if isinstance(node, exp.Select):
        return _select_size(node, withs, named)
    if not isinstance(node, exp.Table):
        return _Size()
    return withs[node.name] if not node.db and node.name in withs else named(node)


def _sides(union: exp.Expr) -> Iterator[exp.Expr]:
    """Yield the branches of a union without recursion, because it may have hundreds."""
    while isinstance(union, exp.SetOperation):
        yield union.right
        union = union.left
    yield union


def _together(sizes: list[_Size]) -> _Size:
    terms = Counter[str]()
    for size in sizes:
        terms |= size.terms
    return _Size(scans=sum(size.scans for size in sizes), terms=terms, tested=max((s.tested for s in sizes), default=0))


def _own(node: exp.Expr) -> Iterator[exp.Expr]:
    """Yield the node's descendants without entering its subqueries."""
    return node.walk(prune=lambda child: isinstance(child, exp.Query))


def _select_size(select: exp.Select, withs: Mapping[str, _Size], named: _Named) -> _Size:
    joins = select.args.get("joins") or ()
    sources = [clause.this for clause in (select.args.get("from_"), *joins) if clause]
    below = [(source.alias_or_name, _size(source, withs, named)) for source in sources]
    conditions = [clause for clause in (select.args.get("where"), *(join.args.get("on") for join in joins)) if clause]
    parts = (part for item in (*select.selects, *conditions) for part in _own(item))
    subqueries = (_size(part, withs, named) for part in parts if isinstance(part, exp.Query))
    inner = _together([*(size for _, size in below), *subqueries])
    gained = (sum(n - 1 for n in _terms_in(condition, below)) for condition in conditions)
    return _Size(scans=inner.scans, terms=_selected_terms(select, below), tested=max((inner.tested, *gained)))


def _terms_in(expression: exp.Expr, sources: list[tuple[str, _Size]]) -> list[int]:
    """Return the number of terms that each column of an expression expands to."""
    columns = (node for node in _own(expression) if isinstance(node, exp.Column))
    return [max((1, *(size.terms[c.name] for name, size in sources if c.table in ("", name)))) for c in columns]


def _selected_terms(select: exp.Select, sources: list[tuple[str, _Size]]) -> Counter[str]:
    terms = Counter[str]()
    for item in select.selects:
        if item.is_star:
            terms |= _together([size for _, size in sources]).terms
        elif not any(isinstance(part, exp.AggFunc | exp.Window) for part in _own(item)):  # Hive does not inline these.
            terms[item.alias_or_name] = sum(_terms_in(item, sources))
    return terms
