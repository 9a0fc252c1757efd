"""Tests the workaround for a hazard by running the query with and without its SET."""

from __future__ import annotations

from dataclasses import dataclass, replace
from textwrap import shorten

from sqlglot import exp

from bdops.components.hive.advisor import comparison, examine, lineage, prove
from bdops.components.hive.advisor.context import QueryContext
from bdops.components.hive.advisor.examine import Hive
from bdops.components.hive.advisor.prove import NotRun
from bdops.components.hive.client.server import StatementFailed
from bdops.core.units import plural


@dataclass(frozen=True, slots=True)
class Outcome:
    """`is_shown` means that the SET changed the result, and nothing else can have."""

    text: str
    is_shown: bool = False


def outcome(hive: Hive, ctx: QueryContext, switch: str, most_bytes: int) -> Outcome:
    """Test whether turning the setting off changes the result, reading at most `most_bytes` per run."""
    if why := prove.nondeterministic_part(ctx):
        return Outcome(f"bdops did not try that, because {why} can change the rows too.")
    statement = ctx.query.statement
    query = replace(ctx.query, statement=replace(statement, settings={**statement.settings, switch: "false"}))
    try:
        # The other plan may multiply rows although this one does not, so it is checked before it runs.
        proof = comparison.compare(hive, ctx, examine.build_context(hive, query), most_bytes)
        is_steady = proof.equal is False and comparison.compare(hive, ctx, ctx, most_bytes).equal
    except NotRun as e:
        return Outcome(f"bdops did not try that: {e.message}.")
    except StatementFailed as e:
        return Outcome(f"bdops could not test that: {shorten(e.message, 200, placeholder=' ...')}")
    if proof.equal is None:
        return Outcome("bdops tried that, but the results are too long to compare.")
    if proof.equal:
        rows = plural(proof.result_rows, "row")
        return Outcome(f"On {proof.on}, that SET changed nothing ({rows}). Other data may differ.")
    if not is_steady:
        return Outcome("bdops tried that, but the rows differ from run to run anyway.")
    if any(tree.find(exp.Window, exp.Limit) for tree in lineage.trees(ctx.query, ctx.tables)):
        return Outcome(f"On {proof.on}, that SET gave other rows. Ties in a window or before a LIMIT can do that too.")
    return Outcome(f"On {proof.on}, that SET gave other rows, while two runs without it agreed.", is_shown=True)
