"""Compares the user's own rewrite with the statement that it replaces, for `--against` with `--prove`."""

from __future__ import annotations

from collections.abc import Iterator, Sequence
from dataclasses import dataclass
from itertools import chain

from sqlglot import exp

from bdops.components.hive.advisor import examine, prove, reading, sql, unplanned
from bdops.components.hive.advisor.comparison import compare
from bdops.components.hive.advisor.context import QueryContext
from bdops.components.hive.advisor.examine import Hive
from bdops.components.hive.advisor.growth import only_in
from bdops.components.hive.advisor.prove import NotRun, Proof
from bdops.components.hive.advisor.sql import Query, Statement
from bdops.components.hive.advisor.tables.note import Note
from bdops.components.hive.client.metastore import CallFailed
from bdops.components.hive.client.server import StatementFailed
from bdops.core.units import format_list
from bdops.errors import UsageError


@dataclass(frozen=True, slots=True, kw_only=True)
class Change:
    """The comparison of two named statements. `not_proved` is why there is no `proof`, or why it is inconclusive.

    `writes_otherwise` means that they differ in where or how rows are written, which no proof covers. `notes` name what
    else the proof leaves open.
    """

    new: str
    old: str | None = None
    proof: Proof | None = None
    not_proved: str | None = None
    writes_otherwise: bool = False
    notes: tuple[str, ...] = ()


def changes(hive: Hive, old: Sequence[Statement], new: Sequence[Statement], most_bytes: int) -> Iterator[Change]:
    """Run the statements that differ, paired in order, each within `most_bytes`. Raises Unreachable."""
    gone, added = ([*filter(_reads, only_in(*both))] for both in ((old, new), (new, old)))
    if gone and len(gone) != len(added):
        why = f"{len(gone)} old and {len(added)} new statements differ, so bdops cannot pair them: give one of each"
        yield from (Change(new=problem.name, not_proved=why) for problem in added)
        return
    for before, after in zip(gone, added, strict=False):
        try:
            was, now = _explained(hive, before), _explained(hive, after)
            proof = compare(hive, was, now, most_bytes)
        except (NotRun, StatementFailed, CallFailed, UsageError) as e:
            yield Change(new=after.name, old=before.name, not_proved=e.message)
        else:
            yield change(was.query, now.query, proof)


def change(old: Query, new: Query, proof: Proof) -> Change:
    """Describe what the proof shows about the two queries, and what it leaves open."""
    why = None
    if proof.equal is None:
        why = f"each gives over {prove.MOST_ROWS:,} rows. Compare count(*) and sum(hash(COLUMN, ...)) of both"
    elif proof.equal and not proof.is_telling:
        why = "the part that ran gave no rows, or only NULL and 0. Give both a WHERE for partitions with their rows"
    return Change(
        new=new.statement.name,
        old=old.statement.name,
        proof=proof,
        not_proved=why,
        writes_otherwise=_way_of_writing(old) != _way_of_writing(new),
        notes=tuple(_notes(old, new, proof)),
    )


def _way_of_writing(query: Query) -> tuple[str | None, str]:
    """Return the target and the normalized head. String literals keep their case, because they may be paths."""
    words = (word if word[0] in "'\"" else word.lower().strip("`") for word in sql.WORD.findall(query.head) if word)
    head = " ".join(words).replace("insert into table ", "insert into ")
    return reading.target_of(query), head.replace(f" {query.statement.database} . ", " ")


def _name(value: exp.Expr) -> str:
    return value.alias_or_name if isinstance(value, exp.Alias | exp.Column | exp.Star) else ""


def _notes(old: Query, new: Query, proof: Proof) -> Iterator[str]:
    """Rows are compared only by their values, and in any order."""
    was, now = (source.tree.args.get("order") for source in (old, new))
    if proof.equal is False and was and old.tree.args.get("limit"):
        yield Note("limit_with_ties")
    if proof.equal and was and was != now:
        yield Note("order_not_compared")
    names = [[*map(_name, query.tree.selects)] for query in (old, new)]
    renamed = [f"{a} is now {b}" for a, b in zip(*names, strict=False) if a and b and a != b]
    if proof.equal and renamed and "*" not in chain(*names) and not old.head.lower().startswith("insert"):
        yield Note("columns_renamed", columns=format_list(renamed, 3))


def _reads(statement: Statement) -> bool:
    return bool(unplanned.VIEW.match(statement.text) or reading.queries_of(statement))


def _explained(hive: Hive, statement: Statement) -> QueryContext:
    queries = reading.queries_of(statement)
    if len(queries) != 1 or queries[0].stands_for:
        raise NotRun("bdops compares only a SELECT, or the one SELECT of an INSERT or a CREATE")
    return examine.build_context(hive, queries[0])
