"""The advice on all that was asked for: a text, a file, or the queries that run."""

from __future__ import annotations

from collections.abc import Callable, Iterator, Mapping, Sequence
from dataclasses import dataclass, replace

from bdops.checks.engine import with_step
from bdops.components.hive.advisor import growth, reading, refusals, volume
from bdops.components.hive.advisor.advise import Advice, advice
from bdops.components.hive.advisor.asked import Asked, Script
from bdops.components.hive.advisor.examine import explained, opened
from bdops.components.hive.advisor.prove import refuse_local_mode
from bdops.components.hive.advisor.running import plain, running_statements, slow_compiles, with_guess
from bdops.components.hive.advisor.script import statements
from bdops.components.hive.advisor.sql import Statement
from bdops.components.hive.advisor.versions import Change, changes
from bdops.components.hive.client.metastore import CallFailed
from bdops.components.hive.client.server import StatementFailed
from bdops.core.model import Deployment
from bdops.core.units import format_list
from bdops.errors import UsageError


@dataclass(frozen=True, slots=True, kw_only=True)
class Advised:
    """`old` is of `Asked.older`. `failed` says why a statement or a server could not be looked at, by its name.

    `unmeasured` names the statements that `pairs` and the totals do not cover.
    """

    advices: Sequence[Advice]
    old: Sequence[Advice] | None
    failed: Mapping[str, str]
    changes: Sequence[Change] = ()
    pairs: Sequence[growth.Pair] = ()
    unmeasured: Sequence[str] = ()


def advised(deployment: Deployment, asked: Asked, doing: Callable[[str], None], *, timeout_s: float) -> Advised:
    """Raises UsageError for a typed text without a SELECT, and the error of a typed statement that is the only one.

    Raises NotRun where a proof could end HiveServer2.
    """
    database = asked.database.lower()

    def of(script: Script) -> list[Statement]:
        return statements(script.text, database=database, name=script.file or "query", variables=asked.variables)

    given, failed = (of(asked.script), {}) if asked.script else running_statements(deployment, database, timeout_s)
    older = of(asked.older) if asked.older else None
    differing = [] if older is None else [*growth.only_in(given, older), *growth.only_in(older, given)]
    typed = asked.script is not None and asked.script.file is None
    slow = slow_compiles(deployment)
    with opened(deployment, timeout_s=timeout_s, deadline_s=asked.deadline_s) as hive:
        if asked.prove_within_bytes is not None and not deployment.settings.prove_in_local_mode:
            refuse_local_mode(hive)

        def one(statement: Statement, most_bytes: int | None, label: str = "") -> Advice | None:
            doing(f"looking at {label}{statement.name}")
            try:
                if why := slow.get(plain(statement.text)):
                    raise UsageError(f"bdops does not ask Hive for its plan: {why}", where=statement.name)
                found = advice(hive, statement, prove_within_bytes=most_bytes, repeats=True)
                if found and growth.is_view(statement) and statement in differing:
                    # The queries of both versions get the view that the server has.
                    each = [explained(hive, query) for query in reading.queries_of(statement)]
                    return replace(found, scanned_bytes=volume.scanned_bytes(each))
                return with_guess(found) if found and not asked.script else found
            except (UsageError, StatementFailed, CallFailed) as e:
                step = None if isinstance(e, UsageError) else refusals.next_step(e.message, statement)
                if not asked.script and "Table not found" in e.message:
                    step = f"Hive does not tell a query's database. If it is not {database}, give --database"
                if typed and len(given) == 1 and not label:
                    e.hint = e.hint or step
                    raise
                failed[label + statement.name] = with_step(e.message, step.replace("\n", " ")) if step else e.message
                return None

        advices = [found for statement in given if (found := one(statement, asked.prove_within_bytes))]
        old = None if older is None else [found for statement in older if (found := one(statement, None, "old "))]
        changed = []
        # A statement that failed is missing from its list, and the others would get the wrong partners.
        if old and not failed and asked.prove_within_bytes is not None:
            doing("running the old and the new statements")
            before, after = ([each.statement for each in some] for some in (old, advices))
            changed = list(changes(hive, before, after, asked.prove_within_bytes))
    if typed and not advices and not failed:
        hint = "give a statement that reads a table, without EXPLAIN. For the error of any other: `bdops hive log FILE`"
        raise UsageError("there is no SELECT in it", hint=hint)
    advices = list(with_withheld(advices))
    if old is not None:
        old, advices = growth.counted_once(old), growth.counted_once(advices)
    pairs = growth.pairs(old, advices) if old and not failed else []
    unmeasured = [] if older is None else growth.unmeasured(older, given, advices)
    return Advised(advices=advices, old=old, failed=failed, changes=changed, pairs=pairs, unmeasured=unmeasured)


def with_withheld(advices: Sequence[Advice]) -> Iterator[Advice]:
    """Each setting that Hive does not get is named once, at the first statement that has it. Pure."""
    told: set[str] = set()
    for result in advices:
        new = sorted(result.statement.withheld - told)
        told.update(new)
        note = f"Hive did not get the script's SET of {format_list(new, len(new))}, so the real run may differ"
        yield replace(result, notes=(*result.notes, note)) if new else result
