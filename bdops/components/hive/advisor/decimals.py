"""Notes on decimals that lose digits without an error. Pure."""

from __future__ import annotations

import re
from collections.abc import Iterator
from itertools import islice, permutations

from sqlglot import exp
from sqlglot.optimizer.scope import Scope, find_all_in_scope

from bdops.components.hive.advisor import sql
from bdops.components.hive.advisor.lineage import Select

_MOST_DIGITS, _LEAST_PLACES = 38, 6
_DIGITS = {"tinyint": 3, "smallint": 5, "int": 10, "bigint": 19}
_BARE_DIGITS = _ADDED_BY_SUM = 10
_MOST_NOTES = 3
_HUNDREDS = re.compile(r"-?10*(?:\.0*)?")
_DEEPEST = 20
"""Generated SQL adds hundreds of terms, and each is one level."""

Size = tuple[int, int]
"""Precision and scale."""


def notes(scope: Scope, select: Select) -> Iterator[str]:
    """Of the casts, products and quotients of one SELECT."""
    yield from _bare(scope, select)
    yield from islice(_narrowed(scope, select), 1)
    yield from islice(_products(scope, select), _MOST_NOTES)
    yield from islice(_divided_first(scope, select), 1)
    yield from islice(_multiplied_texts(select), 1)
    yield from islice(_widened_floats(select), 1)
    yield from islice(_rounded_first(select), 1)


def _bare(scope: Scope, select: Select) -> Iterator[str]:
    for one in scope.find_all(exp.Cast):
        if not one.to.is_type("decimal") or one.to.expressions or _is_a_count(one.this):
            continue
        digits, places = size(select, one.this) or (_MOST_DIGITS, 0)
        if digits > _BARE_DIGITS or places:
            yield (
                "a bare DECIMAL rounds fractions away, and gives NULL beyond 10 digits. Give it a size: DECIMAL(18,4) "
                "has 14 digits before the point, and a BIGINT can need 19"
            )


def _narrowed(scope: Scope, select: Select) -> Iterator[str]:
    """Only of columns, and to few digits: computed types are far wider than their values, and so are many columns."""
    for one in scope.find_all(exp.Cast):
        own = select.origin(one.this) if one.to.expressions else None
        has, room = _declared(own.type) if own else None, size(select, one)
        if (
            own
            and own.type.startswith("decimal")
            and has
            and room
            and room[0] - room[1] < min(has[0] - has[1], _BARE_DIGITS)
        ):
            yield (
                f"`{one.sql('hive')}` gives NULL for a value of {10 ** (room[0] - room[1]):,} or more, which the "
                f"{own.type} can hold. Widen it, unless all values fit"
            )


def _is_a_count(node: exp.Expr) -> bool:
    """Of rows or of days."""
    if isinstance(node := node.unnest(), exp.Sum):
        return all(choice.sql() in ("0", "1", "NULL") for choice in sql.choices(node.this))
    return isinstance(node, exp.Null | exp.Count | exp.DateDiff)


def _products(scope: Scope, select: Select) -> Iterator[str]:
    for one in scope.find_all(exp.Mul):
        left, right = size(select, one.left), size(select, one.right)
        if not left or not right:
            continue
        kept, had = _product(left, right)[1], max(left[1], right[1])
        if kept < had and all(kept < wanted for wanted in _wanted_places(one)):
            whole = _whole_product(select, one)
            digits = [str(sized[0]) for factor in _factors(whole) if (sized := size(select, factor))]
            of = "" if whole is one else f" of `{whole.sql('hive')}`"
            # Each multiplication adds a digit.
            room = _MOST_DIGITS - (len(digits) - 1)
            yield (
                f"`{one.sql('hive')}` keeps {kept} of {had} decimal places, as a product has {_MOST_DIGITS} digits at "
                f"most. Do you need all? The factors{of} have {' + '.join(digits)} digits. Cast them to smaller "
                f"DECIMALs, whose digits add up to {room} at most. A value that does not fit becomes NULL"
            )


def _whole_product(select: Select, node: exp.Expr) -> exp.Expr:
    """The product that this one is a factor of, as far as its size is known."""
    while isinstance(around := node.parent, exp.Mul | exp.Paren) and size(select, around):
        node = around
    return node.unnest()


def _factors(node: exp.Expr) -> list[exp.Expr]:
    node = node.unnest()
    return [*_factors(node.left), *_factors(node.right)] if isinstance(node, exp.Mul) else [node]


def _divided_first(scope: Scope, select: Select) -> Iterator[str]:
    """Not of a percentage, nor where the result is rounded. Nor of two integers: their product could overflow."""
    for one in scope.find_all(exp.Mul):
        quotient, factor = one.left.unnest(), one.right.unnest()
        if not isinstance(quotient, exp.Div) or _divides_evenly(quotient.right) or _HUNDREDS.fullmatch(factor.sql()):
            continue
        dividend, divisor, by = (size(select, node) for node in (quotient.left, quotient.right, factor))
        rounds = isinstance(one.find_ancestor(exp.Round, exp.Floor, exp.Ceil), exp.Round)
        is_rounded = any(places < _LEAST_PLACES and (places or rounds) for places in islice(_wanted_places(one), 1))
        if dividend and divisor and by and dividend[1] and not is_rounded:
            yield (
                f"`{one.sql('hive')}` rounds the quotient, and multiplies that error: 100.00 / 12 * 6 gives 49.999998. "
                "Multiply first, and divide last"
            )


def _multiplied_texts(select: Select) -> Iterator[str]:
    """Only among the selected values. A whole number as the factor mostly changes a unit, and does no harm.

    Cents are the exception: a cast to an integer cuts 1998.99... to 1998.
    """
    for one in (one for value in select.tree.expressions for one in find_all_in_scope(value, exp.Mul)):
        factors = _factors(one)
        text = next((own for own in map(select.origin, factors) if own and own.is_text), None)
        others = [factor for factor in factors if not factor.is_int]
        is_cut = isinstance(one.parent, exp.Cast) and one.parent.to.is_type(*exp.DataType.INTEGER_TYPES)
        makes_cents = is_cut and any(factor.sql() == "100" for factor in factors)
        if text and (others[1:] or makes_cents) and not one.find_ancestor(exp.Predicate):
            yield (
                f"{text.column} is a text, so Hive works out `{one.sql('hive')}` in doubles. For example, "
                "'19.99' * 100 is just below 1999. Must it be exact? Cast each factor to a DECIMAL with enough places"
            )


def _widened_floats(select: Select) -> Iterator[str]:
    """Only where the result is selected as it is. Hive divides, sums and averages in doubles."""
    for value in (expression.unalias().unnest() for expression in select.tree.expressions):
        parts = value.iter_expressions() if isinstance(value, exp.Div | exp.Sum | exp.Avg) else ()
        for own in (own for own in map(select.origin, parts) if own and own.type == "float"):
            yield (
                f"{own.column} is a FLOAT, which has about 7 digits, and `{value.sql('hive')}` shows more: 128.2 / 10 "
                "gives 12.8199997. Must it be exact? Then cast the column to a DECIMAL with its places"
            )


def _rounded_first(select: Select) -> Iterator[str]:
    """A percentage that is selected as it is, or as a text."""
    for one in (one for value in select.tree.expressions for one in find_all_in_scope(value, exp.Mul)):
        around = one.find_ancestor(exp.Round, exp.Floor, exp.Ceil, exp.Cast, exp.NumberToStr, exp.Predicate, exp.Select)
        if around is not select.tree and not (isinstance(around, exp.Cast) and around.is_type("text", "varchar")):
            continue
        for rounded, factor in permutations((one.left.unnest(), one.right.unnest())):
            places = rounded.args.get("decimals") if isinstance(rounded, exp.Round) else None
            if places and places.name != "0" and factor.name in ("100", "1000") and _is_double(select, rounded.this):
                yield (
                    f"`{one.sql('hive')}` multiplies a double that is already rounded: round(4 / 3, 4) * 100 gives "
                    "133.32999999999998. Multiply first, and round last"
                )


def _is_double(select: Select, node: exp.Expr) -> bool:
    """Whether it is surely a quotient of integers or doubles."""

    def is_binary(value: exp.Expr) -> bool:
        value = value.unnest()
        if isinstance(value, exp.Sum | exp.Add | exp.Sub):
            return _is_a_count(value) or all(map(is_binary, value.iter_expressions()))
        own = select.origin(value)
        return value.is_int or _is_a_count(value) or bool(own and (own.is_integer or own.type == "double"))

    return isinstance(node := node.unnest(), exp.Div) and is_binary(node.left) and is_binary(node.right)


def _divides_evenly(divisor: exp.Expr) -> bool:
    """Whether it is a number such as 4, 0.5 or 100, by which each quotient ends."""
    divisor = divisor.unnest()
    divisor = divisor.this if isinstance(divisor, exp.Cast) else divisor
    digits = divisor.name.replace(".", "") if isinstance(divisor, exp.Literal) else ""
    return digits.isdecimal() and int(digits) > 0 and 10**_MOST_DIGITS % int(digits) == 0


def _wanted_places(node: exp.Expr) -> Iterator[int]:
    """A cast or a round of the result brings no place back, but may show that few are needed."""
    while around := node.find_ancestor(exp.Round, exp.Floor, exp.Ceil, exp.Cast):
        node = around
        if not isinstance(around, exp.Cast):
            places = around.args.get("decimals")
            yield int(places.to_py()) if places and places.is_int else 0
        elif sized := _declared(around.to.sql("hive").lower()):
            yield sized[1]


def _fitted(before: int, places: int) -> Size:
    """Beyond 38 digits, Hive gives up places for the digits before the point (HIVE-15331)."""
    return min(before + places, _MOST_DIGITS), min(places, max(_MOST_DIGITS - before, _LEAST_PLACES))


def _product(left: Size, right: Size) -> Size:
    return _fitted(left[0] - left[1] + right[0] - right[1] + 1, left[1] + right[1])


def _declared(kind: str) -> Size | None:
    if sized := re.fullmatch(r"decimal(?:\((\d+)(?:, ?(\d+))?\))?", kind):
        return int(sized[1] or _BARE_DIGITS), int(sized[2] or 0)
    return (_DIGITS[kind], 0) if kind in _DIGITS else None


def size(select: Select, node: exp.Expr, depth: int = 0) -> Size | None:
    """Of an expression as a decimal; None where that is not known."""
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
    # Hive 4.0.1 takes the 0 of coalesce(x, 0) for a whole INT only where that is a factor.
    as_int = is_choice and isinstance(node.parent, exp.Mul)
    each = [
        _declared("int") if as_int and expression.is_int else size(select, expression, depth)
        for expression in node.iter_expressions()
    ]
    sizes = [one for one in each if one]
    if None in each or not (places := max(size[1] for size in sizes)):  # Integers stay integers.
        return None
    before = max(digits - scale for digits, scale in sizes)
    if isinstance(node, exp.Sum):
        return min(before + places + _ADDED_BY_SUM, _MOST_DIGITS), places
    if is_choice:
        return (before + places, places) if before + places <= _MOST_DIGITS else None
    return _product(*sizes) if isinstance(node, exp.Mul) else _fitted(before + 1, places)
