"""Finds decimal arithmetic that silently loses digits."""

from __future__ import annotations

import re
from collections.abc import Iterator
from itertools import islice, permutations

from sqlglot import exp
from sqlglot.optimizer.scope import Scope, find_all_in_scope

from bdops.components.hive.advisor import sql
from bdops.components.hive.advisor.lineage import Select
from bdops.components.hive.advisor.tables.note import Note

_MOST_DIGITS, _LEAST_PLACES = 38, 6
_DIGITS = {"tinyint": 3, "smallint": 5, "int": 10, "bigint": 19}
_BARE_DIGITS = _ADDED_BY_SUM = 10
_MOST_NOTES = 3
_HUNDREDS = re.compile(r"-?10*(?:\.0*)?")
_DEEPEST = 20
"""Limits recursion: generated SQL can add hundreds of terms, and each is one level."""

Size = tuple[int, int]
"""A decimal's precision and scale."""


def notes(scope: Scope, select: Select) -> Iterator[str]:
    """Check the casts, products and quotients of one SELECT."""
    yield from _bare(scope, select)
    yield from islice(_narrowed(scope, select), 1)
    yield from islice(_products(scope, select), _MOST_NOTES)
    yield from islice(_divided_first(scope, select), 1)
    yield from islice(_multiplied_texts(select), 1)
    yield from islice(_widened_floats(select), 1)
    yield from islice(_rounded_first(select), 1)


def _bare(scope: Scope, select: Select) -> Iterator[str]:
    for node in scope.find_all(exp.Cast):
        if not node.to.is_type("decimal") or node.to.expressions or _is_a_count(node.this):
            continue
        digits, places = size(select, node.this) or (_MOST_DIGITS, 0)
        if digits > _BARE_DIGITS or places:
            yield Note("decimal_without_size")


def _narrowed(scope: Scope, select: Select) -> Iterator[str]:
    """Check only casts of columns to few digits. Computed types, and many columns, are far wider than their values."""
    for node in scope.find_all(exp.Cast):
        own = select.origin(node.this) if node.to.expressions else None
        has, room = _declared(own.type) if own else None, size(select, node)
        if (
            own
            and own.type.startswith("decimal")
            and has
            and room
            and room[0] - room[1] < min(has[0] - has[1], _BARE_DIGITS)
        ):
            yield Note("decimal_cast_overflow", cast=node.sql("hive"), limit=10 ** (room[0] - room[1]), type=own.type)


def _is_a_count(node: exp.Expr) -> bool:
    """Return whether the node counts rows or days."""
    if isinstance(node := node.unnest(), exp.Sum):
        return all(choice.sql() in ("0", "1", "NULL") for choice in sql.choices(node.this))
    return isinstance(node, exp.Null | exp.Count | exp.DateDiff)


def _products(scope: Scope, select: Select) -> Iterator[str]:
    for node in scope.find_all(exp.Mul):
        left, right = size(select, node.left), size(select, node.right)
        if not left or not right:
            continue
        kept, had = _product(left, right)[1], max(left[1], right[1])
        if kept < had and all(kept < wanted for wanted in _wanted_places(node)):
            whole = _whole_product(select, node)
            digits = [str(sized[0]) for factor in _factors(whole) if (sized := size(select, factor))]
            of = "" if whole is node else f" of `{whole.sql('hive')}`"
            # Each multiplication adds a digit.
            room = _MOST_DIGITS - (len(digits) - 1)
            yield Note(
                "decimal_product_loses_scale",
                product=node.sql("hive"),
                kept=kept,
                had=had,
                of=of,
                digits=" + ".join(digits),
                room=room,
            )


def _whole_product(select: Select, node: exp.Expr) -> exp.Expr:
    """Return the outermost product of known size that has this node as a factor."""
    while isinstance(around := node.parent, exp.Mul | exp.Paren) and size(select, around):
        node = around
    return node.unnest()


def _factors(node: exp.Expr) -> list[exp.Expr]:
    node = node.unnest()
    return [*_factors(node.left), *_factors(node.right)] if isinstance(node, exp.Mul) else [node]


def _divided_first(scope: Scope, select: Select) -> Iterator[str]:
    """Skip percentages, rounded results, and quotients of two integers, whose product could overflow."""
    for product in scope.find_all(exp.Mul):
        quotient, factor = product.left.unnest(), product.right.unnest()
        if not isinstance(quotient, exp.Div) or _divides_evenly(quotient.right) or _HUNDREDS.fullmatch(factor.sql()):
            continue
        dividend, divisor, by = (size(select, node) for node in (quotient.left, quotient.right, factor))
        rounds = isinstance(product.find_ancestor(exp.Round, exp.Floor, exp.Ceil), exp.Round)
        is_rounded = any(places < _LEAST_PLACES and (places or rounds) for places in islice(_wanted_places(product), 1))
        if dividend and divisor and by and dividend[1] and not is_rounded:
            yield Note("division_before_multiplication", product=product.sql("hive"))


def _multiplied_texts(select: Select) -> Iterator[str]:
    """Check only selected values. An integer factor usually just converts a unit, which is harmless.

    Cents are the exception: a cast to an integer truncates 1998.99... to 1998.
    """
    for product in (node for value in select.tree.expressions for node in find_all_in_scope(value, exp.Mul)):
        factors = _factors(product)
        text = next((own for own in map(select.origin, factors) if own and own.is_text), None)
        others = [factor for factor in factors if not factor.is_int]
        is_cut = isinstance(product.parent, exp.Cast) and product.parent.to.is_type(*exp.DataType.INTEGER_TYPES)
        makes_cents = is_cut and any(factor.sql() == "100" for factor in factors)
        if text and (others[1:] or makes_cents) and not product.find_ancestor(exp.Predicate):
            yield Note("string_arithmetic", column=text.column, product=product.sql("hive"))


def _widened_floats(select: Select) -> Iterator[str]:
    """Check only results that are selected unchanged. Hive divides, sums and averages in doubles."""
    for value in (expression.unalias().unnest() for expression in select.tree.expressions):
        parts = value.iter_expressions() if isinstance(value, exp.Div | exp.Sum | exp.Avg) else ()
        for own in (own for own in map(select.origin, parts) if own and own.type == "float"):
            yield Note("float_widened", column=own.column, value=value.sql("hive"))


def _rounded_first(select: Select) -> Iterator[str]:
    """Check percentages that are selected unchanged or as a string."""
    for product in (node for value in select.tree.expressions for node in find_all_in_scope(value, exp.Mul)):
        around = product.find_ancestor(
            exp.Round, exp.Floor, exp.Ceil, exp.Cast, exp.NumberToStr, exp.Predicate, exp.Select
        )
        if around is not select.tree and not (isinstance(around, exp.Cast) and around.is_type("text", "varchar")):
            continue
        for rounded, factor in permutations((product.left.unnest(), product.right.unnest())):
            places = rounded.args.get("decimals") if isinstance(rounded, exp.Round) else None
            if places and places.name != "0" and factor.name in ("100", "1000") and _is_double(select, rounded.this):
                yield Note("round_before_multiplication", product=product.sql("hive"))


def _is_double(select: Select, node: exp.Expr) -> bool:
    """Return whether the node is certainly a quotient of integers or doubles."""

    def is_binary(value: exp.Expr) -> bool:
        value = value.unnest()
        if isinstance(value, exp.Sum | exp.Add | exp.Sub):
            return _is_a_count(value) or all(map(is_binary, value.iter_expressions()))
        own = select.origin(value)
        return value.is_int or _is_a_count(value) or bool(own and (own.is_integer or own.type == "double"))

    return isinstance(node := node.unnest(), exp.Div) and is_binary(node.left) and is_binary(node.right)


def _divides_evenly(divisor: exp.Expr) -> bool:
    """Return whether every quotient by this constant is a finite decimal, as for 4, 0.5 or 100."""
    divisor = divisor.unnest()
    divisor = divisor.this if isinstance(divisor, exp.Cast) else divisor
    digits = divisor.name.replace(".", "") if isinstance(divisor, exp.Literal) else ""
    return digits.isdecimal() and int(digits) > 0 and 10**_MOST_DIGITS % int(digits) == 0


def _wanted_places(node: exp.Expr) -> Iterator[int]:
    """Yield the scale of each enclosing cast or round. They restore no digits, but show how many are needed."""
    while around := node.find_ancestor(exp.Round, exp.Floor, exp.Ceil, exp.Cast):
        node = around
        if not isinstance(around, exp.Cast):
            places = around.args.get("decimals")
            yield int(places.to_py()) if places and places.is_int else 0
        elif sized := _declared(around.to.sql("hive").lower()):
            yield sized[1]


def _fitted(before: int, places: int) -> Size:
    """Beyond 38 digits, Hive sacrifices decimal places to keep the integer digits (HIVE-15331)."""
    return min(before + places, _MOST_DIGITS), min(places, max(_MOST_DIGITS - before, _LEAST_PLACES))


def _product(left: Size, right: Size) -> Size:
    return _fitted(left[0] - left[1] + right[0] - right[1] + 1, left[1] + right[1])


def _declared(kind: str) -> Size | None:
    if sized := re.fullmatch(r"decimal(?:\((\d+)(?:, ?(\d+))?\))?", kind):
        return int(sized[1] or _BARE_DIGITS), int(sized[2] or 0)
    return (_DIGITS[kind], 0) if kind in _DIGITS else None


def size(select: Select, node: exp.Expr, depth: int = 0) -> Size | None:
    """Return the precision and scale of an expression, or None if unknown."""
    node = node.unnest()
    if node.is_number and (number := re.fullmatch(r"-?0*(\d*)\.?(\d*?)0*", node.sql())):
        return len(number[1] + number[2]) or 1, len(number[2])
    if isinstance(node, exp.Cast):
        return _declared(node.to.sql("hive").lower())
    if isinstance(node, exp.Sum | exp.Mul | exp.Add | exp.Sub | exp.Coalesce) and depth < _DEEPEST:
        return _computed(select, node, depth + 1)
    return _declared(own.type) if (own := select.origin(node)) else None


def _computed(select: Select, node: exp.Expr, depth: int) -> Size | None:
    is_choice = isinstance(node, exp.Coalesce)
    # Hive 4.0.1 treats the 0 in coalesce(x, 0) as a full INT only when the coalesce is a factor.
    as_int = is_choice and isinstance(node.parent, exp.Mul)
    each = [
        _declared("int") if as_int and expression.is_int else size(select, expression, depth)
        for expression in node.iter_expressions()
    ]
    sizes = [item for item in each if item]
    if None in each or not (places := max(size[1] for size in sizes)):  # Integers stay integers.
        return None
    before = max(digits - scale for digits, scale in sizes)
    if isinstance(node, exp.Sum):
        return min(before + places + _ADDED_BY_SUM, _MOST_DIGITS), places
    if is_choice:
        return (before + places, places) if before + places <= _MOST_DIGITS else None
    return _product(*sizes) if isinstance(node, exp.Mul) else _fitted(before + 1, places)
