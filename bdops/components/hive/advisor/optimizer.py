"""Wrong rows of a query that Hive plans without its cost-based optimizer. Seen on Hive 3.1.3 and 4.0.1. Pure.

A setting turns it off. So does a DISTRIBUTE BY, a CLUSTER BY, a LATERAL VIEW OUTER or a script, for its statement.
"""

from __future__ import annotations

from collections.abc import Iterable, Iterator

from sqlglot import exp

from bdops.components.hive.advisor import indexes, lineage
from bdops.components.hive.advisor.explained import INDEX_FILTER, Explained, Hazard

CBO = "hive.cbo.enable"
_CLAUSES = {
    exp.Distribute: "DISTRIBUTE BY",
    exp.Cluster: "CLUSTER BY",
    exp.Sort: "SORT BY",
    exp.Lateral: "LATERAL VIEW",
}
"""Each turns it off in Hive 3."""


def passed_over(seen: Explained) -> str:
    """Why the optimizer is on, and does not plan it; else "". Before Hive 4, EXPLAIN FORMATTED does not tell that."""
    if not any(table.before_4 for table in seen.tables.values()):
        return seen.plan.without_cbo
    for tree in lineage.trees(seen.query, seen.tables):
        for one in tree.find_all(*_CLAUSES):
            if not isinstance(one.parent, exp.Window):
                return f"the statement has {_CLAUSES[type(one)]}"
    return ""


def risk(seen: Explained) -> str | None:
    """What can go wrong with this query while the optimizer is off."""
    by_indexes = (lost := _of_indexes(seen)) and f"{lost}, unless you also `SET {INDEX_FILTER}=false`"
    return ", and ".join(filter(None, (risk_of_subqueries(seen), by_indexes))) or None


def risk_of_subqueries(seen: Explained) -> str | None:
    """The part of `risk` that needs no look at the types of columns."""
    trees = lineage.trees(seen.query, seen.tables)
    if any(one.find(exp.Select) for tree in trees for one in tree.find_all(exp.All, exp.Any)):
        return "its ALL or ANY can give wrong rows"
    tests = (one.this.unnest() for tree in trees for one in tree.find_all(exp.Not))
    if any(isinstance(test, exp.In) and test.args.get("query") for test in tests):
        return "its NOT IN can lose rows if either side has a NULL"
    return None


def _of_indexes(seen: Explained) -> str | None:
    origin = next(indexes.mistyped(seen.query, seen.tables), None) if seen.uses_indexes else None
    if not origin:
        return None
    value = "a number" if origin.is_text else "a fraction"
    return f"the files' indexes can lose rows where the {origin.type} {origin.column} is compared with {value}"


def avoided(seen: Explained, what: str) -> Hazard | str:
    """For a fault of the optimizer. A plain note where its SET has a risk for this query, so that no proof tries it."""
    return f"{what}. Run it after {turned_off(seen)}" if risk(seen) else Hazard(what, CBO)


def turned_off(seen: Explained) -> str:
    """The SET that turns the optimizer off, and its risk for this query."""
    return f"`SET {CBO}=false`" + (f". But with the optimizer off, {lost}" if (lost := risk(seen)) else "")


def wrong_rows(seen: Explained) -> Iterator[str]:
    """A note for a query that is planned without the optimizer."""
    if not seen.uses_cbo and (lost := risk_of_subqueries(seen)):
        other = "of a form that the optimizer plans" if passed_over(seen) else f"after `SET {CBO}=true`"
        yield f"{_why_off(seen)}, and then {lost}. Compare the rows with those {other}"


def missing_rows(seen: Explained) -> Iterator[Hazard]:
    """As `wrong_rows`. It is less sure: with `code = 1`, all depends on whether a text is '01'."""
    if not seen.uses_cbo and (lost := _of_indexes(seen)):
        yield Hazard(f"{_why_off(seen)}, and then {lost}", INDEX_FILTER)


def _why_off(seen: Explained) -> str:
    return f"Hive plans it without its optimizer ({passed_over(seen) or f'{CBO} is false'})"


def cautions(seen: Explained, advice: Iterable[str]) -> Iterator[str]:
    """A note for a query that is advised a clause which turns the optimizer off."""
    is_old, said = any(table.before_4 for table in seen.tables.values()), " ".join(advice)
    clauses = [one for one in (_CLAUSES.values() if is_old else ("DISTRIBUTE BY", "LATERAL VIEW OUTER")) if one in said]
    if clauses and seen.uses_cbo and (lost := risk(seen)):
        yield f"before you add a {' or '.join(clauses)}: that turns Hive's optimizer off, and then {lost}"
