"""Queries Hive about a statement without running it."""

from __future__ import annotations

import json
from collections.abc import Iterator, Mapping
from contextlib import contextmanager, suppress
from dataclasses import dataclass, replace
from typing import Protocol

from sqlglot import exp

from bdops.components.hive.advisor import (
    bloat,
    hazards,
    old_plan,
    one_task,
    plan_hazards,
    reading,
    rewrites,
    rules,
    switches,
    text_plan,
)
from bdops.components.hive.advisor.context import INDEX_FILTER, Issue, QueryContext
from bdops.components.hive.advisor.optimizer import CBO, skipped_by_optimizer
from bdops.components.hive.advisor.plan import Plan, inputs_in, plan_of, without_cbo
from bdops.components.hive.advisor.rules import BROADCAST_LIMIT, has_guessed_sizes
from bdops.components.hive.advisor.sql import Origin, Query, edited, only_limits, placed, unplaced
from bdops.components.hive.advisor.tables import catalog, collect, statements
from bdops.components.hive.advisor.tables.facts import Table
from bdops.components.hive.advisor.tables.problems import MIB, is_outgrown
from bdops.components.hive.advisor.tables.serde_options import BY_POSITION
from bdops.components.hive.advisor.text_plan import AS_TEXT
from bdops.components.hive.client.metastore import CallFailed, Metastore, any_metastore
from bdops.components.hive.client.server import Answer, Server, StatementFailed
from bdops.components.hive.client.sessions import free_server
from bdops.components.hive.settings import METASTORE, SERVER, with_role
from bdops.core.model import Deployment
from bdops.errors import Unreachable, UsageError

EMPTY_PARTITIONS = 3
"""bdops gives up looking for the newest non-empty partition after this many."""
_NO_COLUMN = "[Error 10004]"
MOST_FORMS = 40
CACHE = "hive.query.results.cache.enabled"
ENGINE = "hive.execution.engine"
HIGHER_LIMIT = 4
MAY_BE_THE_CAUSE = (
    "Hive was compiling this statement, which may have filled its heap or blocked it. Run `bdops why` before you retry"
)
FEWER_SENT = 3
"""A broadcast must shuffle this many times fewer bytes by Hive's estimate, which is somewhat optimistic."""


class NeedsScriptTable(StatementFailed):
    """The statement reads a table that an earlier statement of the script creates."""


class SubstituteFailed(StatementFailed):
    """Hive also rejected the substitute for a missing table or function, so the error's position does not apply."""


class Hive(Protocol):
    """The part of Hive that the advisor uses. All methods raise BdopsError."""

    def run(self, sql: str, conf: Mapping[str, str], *, log: bool = False, most_rows: int | None = None) -> Answer: ...

    def table(self, name: str, partitions: tuple[str, ...]) -> Table:
        """Return `database.table` with the statistics of these partitions. This may change the current database."""
        ...

    def view_text(self, name: str) -> str:
        """Return the SELECT of the view `database.name`, or "" for a table and for an unknown name."""
        ...


@dataclass(frozen=True, slots=True)
class Servers:
    """The `Hive` protocol on real servers. A statement is cancelled after `deadline_s`."""

    server: Server
    metastore: Metastore
    deadline_s: float

    def run(self, sql: str, conf: Mapping[str, str], *, log: bool = False, most_rows: int | None = None) -> Answer:
        try:
            return self.server.execute(sql, conf=conf, log=log, most_rows=most_rows, deadline_s=self.deadline_s)
        except StatementFailed as e:
            # Hive 3's authorization forbids this setting. A plan does not need it, but a measurement does.
            if not (CACHE in conf and sql.startswith("EXPLAIN ") and "statement specific settings" in e.message):
                raise
        return self.run(sql, {key: value for key, value in conf.items() if key != CACHE})

    def table(self, name: str, partitions: tuple[str, ...]) -> Table:
        database, _, short = name.partition(".")
        table = next(
            catalog.tables(self.metastore, database, [short]), Table(database=database, name=short, format="other")
        )
        return collect.with_read_files(
            self.server, catalog.with_parts(self.metastore, table, partitions, catalog.COMPARED_FOR_A_QUERY)
        )

    def view_text(self, name: str) -> str:
        database, _, short = name.partition(".")
        try:
            reported = self.metastore.tables(database, [short])
        except CallFailed:
            return ""  # Hive reports the problem when it compiles the query.
        return next((item.viewExpandedText or "" for item in reported if item.tableType == "VIRTUAL_VIEW"), "")


@contextmanager
def open_hive(deployment: Deployment, *, timeout_s: float, deadline_s: float) -> Iterator[Hive]:
    """Open a session and a metastore connection. Raises Unreachable, NotAuthorised and ConfigError."""
    timeout_s = max(timeout_s, collect.ANSWER_S)
    with (
        free_server(with_role(deployment, SERVER), timeout_s=timeout_s) as server,
        any_metastore(with_role(deployment, METASTORE), timeout_s=timeout_s) as metastore,
    ):
        yield Servers(server, metastore, deadline_s)


def settings_of(query: Query) -> dict[str, str]:
    # A cached result has no plan and no counters.
    scanning = {switches.BY_STATISTICS: "false"} if query.must_scan else {}
    return {**query.statement.settings, CACHE: "false", **scanning}


def _explain_lines(hive: Hive, how: str, text: str, conf: Mapping[str, str]) -> list[str]:
    before = " ".join(("EXPLAIN", *how.split(), ""))
    try:
        return [row[0] or "" for row in hive.run(before + text, conf).rows]
    except StatementFailed as e:
        e.message = placed(e.message, text, len(before))
        raise
    except Unreachable as e:
        e.hint = f"{MAY_BE_THE_CAUSE}. {e.hint}" if e.hint else MAY_BE_THE_CAUSE
        raise


def _formatted(hive: Hive, how: str, text: str, conf: Mapping[str, str]) -> str | None:
    """Run EXPLAIN FORMATTED. Return None if only the plain EXPLAIN shows the real plan (see `text_plan`)."""
    try:
        message = "".join(_explain_lines(hive, f"FORMATTED {how}", text, conf))
    except StatementFailed as e:
        if e.code == "HIVE_STATEMENT_LATE":
            raise
        return None  # Some queries need the optimizer. If the query is invalid, the plain EXPLAIN reports that.
    if '"cboInfo":"Plan not optimized by CBO."' in message:  # Hive also reports this if it has proved the result empty.
        with suppress(StatementFailed):
            if "Plan optimized by CBO." in _explain_lines(hive, "", text, {**conf, "hive.explain.user": "true"}):
                return None
    return None if '"cboInfo":"Plan not optimized by CBO due to missing statistics' in message else message


def _unexpected_plan(error: Exception) -> StatementFailed:
    return StatementFailed(f"bdops cannot parse the output of EXPLAIN: {error!r}", code="HIVE_PLAN_UNKNOWN")


def inputs(hive: Hive, text: str, conf: Mapping[str, str]) -> dict[str, tuple[str, ...]]:
    """Return the tables and partitions that a SELECT would read. Raises StatementFailed."""
    try:
        return inputs_in("".join(_explain_lines(hive, "DEPENDENCY", text, conf)))
    except (ValueError, KeyError) as e:
        raise _unexpected_plan(e) from None


def plan(hive: Hive, text: str, conf: Mapping[str, str], of: tuple[Query, Mapping[str, Table]] | None = None) -> Plan:
    """Return the plan of a SELECT. On Hive 2, scans get table names only if `of` is given. Raises StatementFailed."""
    try:
        message = json.loads(_formatted(hive, "", text, conf) or "{}")
        stages = (
            message["STAGE PLANS"] if message else text_plan.stages(_explain_lines(hive, "", text, {**conf, **AS_TEXT}))
        )
        reported = old_plan.completed(stages, *of) if of and old_plan.is_old(stages) else plan_of(stages)
        return replace(reported, without_cbo=without_cbo(message.get("cboInfo", "")))
    except (ValueError, KeyError) as e:
        raise _unexpected_plan(e) from None


def build_context(hive: Hive, query: Query) -> QueryContext:
    """Collect the plan and tables of a query. Raises StatementFailed if Hive rejects it."""
    hive.run(statements.use(query.statement.database), {})
    conf = settings_of(query)
    query, read = taken(hive, query, conf)
    query = reading.with_recreated_tables(query, read)
    tables = {name: hive.table(name, parts) for name, parts in read.items()}
    if conf.get(BY_POSITION, "").lower() == "true":
        tables = {
            name: replace(details, options={**details.options, BY_POSITION: "true"}) for name, details in tables.items()
        }
    target = _target(hive, query)
    hive.run(statements.use(query.statement.database), {})
    is_old = any(table.before_4 for table in tables.values())
    indexes = setting(hive, conf, INDEX_FILTER) if is_old else conf.get(INDEX_FILTER, "")
    reported = _sorted_apart(query, plan(hive, query.text, conf, (query, tables)))
    if (
        query.fills_a_table
        and not query.must_scan
        and QueryContext(query=query, plan=reported, tables=tables).from_statistics
    ):
        return build_context(hive, replace(query, must_scan=True))
    if query.written and reported.without_tasks:  # An INSERT has tasks even if its SELECT alone has none.
        reported = replace(reported, map_reduce=setting(hive, conf, ENGINE).lower() == "mr")
    if reported.stops_early and only_limits(query.tree) and _is_within(reported.limit, tables):
        reported = replace(reported, stops_early=False)
    seen = QueryContext(
        query=query, plan=reported, tables=tables, target=target, uses_indexes=indexes.lower() != "false"
    )
    if skipped_by_optimizer(seen):
        seen = replace(seen, uses_cbo=False)
    elif hazards.depends_on_cbo(seen):
        seen = replace(seen, uses_cbo=setting(hive, conf, CBO).lower() != "false")
    return replace(seen, plan=replace(reported, wrong_decimals=_wrong_decimals(hive, seen, query.text, conf)))


def _is_within(limit: int, tables: Mapping[str, Table]) -> bool:
    """Return whether a large LIMIT, such as one that a client adds as a safeguard, is never reached."""
    parts = ((table, part) for table in tables.values() for part in table.parts)
    is_counted = not any(table.uncounted(part) or is_outgrown(table, part) for table, part in parts)
    is_counted = is_counted and not any(table.doubted or table.format == "view" for table in tables.values())
    return is_counted and rules.MANY_ROWS <= sum(table.rows for table in tables.values()) <= limit


def _wrong_decimals(hive: Hive, ctx: QueryContext, text: str, conf: Mapping[str, str]) -> bool | None:
    if not plan_hazards.uses_decimals(ctx) or any(table.before_3 for table in ctx.tables.values()):
        return False  # Hive 2 has no short decimals.
    if ctx.query.written:  # An INSERT has tasks even if its SELECT alone has none.
        conf = {**conf, "hive.fetch.task.conversion": "none"}
    try:
        asked = ("VECTORIZATION EXPRESSION", reading.with_values(ctx.query, text))
        message = _formatted(hive, *asked, conf) or "\n".join(_explain_lines(hive, *asked, {**conf, **AS_TEXT}))
    except (StatementFailed, UsageError):
        return None
    return plan_hazards.wrong_decimals(message)


def _other_plan(hive: Hive, ctx: QueryContext, text: str, settings: Mapping[str, str]) -> Plan:
    """Return the plan of a rewritten form of the query."""
    conf = {**settings_of(ctx.query), **settings}
    reported = _sorted_apart(ctx.query, plan(hive, text, conf, (ctx.query, ctx.tables)))
    return replace(reported, wrong_decimals=_wrong_decimals(hive, ctx, text, conf))


def setting(hive: Hive, conf: Mapping[str, str], key: str) -> str:
    """Return the script's value of a setting, or else the server's."""
    return conf.get(key) or "".join(row[0] for row in hive.run(f"SET {key}", {}).rows).partition("=")[2]


def _sorted_apart(query: Query, reported: Plan) -> Plan:
    """Correct the plan of a lone SORT BY. EXPLAIN shows it like an ORDER BY, but Hive uses several reducers."""
    clauses = query.tree.find_all(exp.Order, exp.Limit, exp.Distribute, exp.Cluster)
    if {type(clause) for clause in clauses if not isinstance(clause.parent, exp.Window)} != {exp.Sort}:
        return reported
    flows = (replace(f, kind="shuffle") if (f.kind, f.work) == ("one task", "sort") else f for f in reported.flows)
    return replace(reported, flows=tuple(flows))


def _target(hive: Hive, query: Query) -> Table | None:
    try:
        return hive.table(name, ()) if (name := reading.target_of(query)) else None
    except CallFailed:
        return None  # The script may create the database first.


def taken(hive: Hive, query: Query, conf: Mapping[str, str]) -> tuple[Query, dict[str, tuple[str, ...]]]:
    """Return the query in a form that Hive accepts, with its inputs.

    Raises Hive's error for the original query, and UsageError for a query that could crash the server.
    """
    forms = [query]
    errors: list[StatementFailed] = []
    while forms and len(errors) < MOST_FORMS:
        form = forms.pop(0)
        if why := bloat.why_not_sent(form, hive.view_text):
            raise UsageError(f"bdops does not request its plan: {why}", where=query.statement.name)
        try:
            return form, inputs(hive, form.text, conf)
        except StatementFailed as e:
            if reading.foreign_function(query.statement, e.message):
                raise
            errors.append(e)
            forms[:0] = reading.stand_ins(form, e.message)
            if _NO_COLUMN in e.message:
                break  # No other substitute fixes this, and each failed EXPLAIN is an aborted transaction.
    last = unplaced(errors[-1].message) if errors[1:] else errors[0].message
    if name := reading.made_by_script(query, errors[0].message):
        raise NeedsScriptTable(f"it reads {name}, which the script creates, and bdops creates nothing: {last}")
    if errors[1:] and _NO_COLUMN in errors[-1].message:
        raise SubstituteFailed(f"{errors[0].message}. With a substitute for that: {last}", where=errors[0].where)
    raise errors[0]


def findings(hive: Hive, ctx: QueryContext) -> list[Issue]:
    """Return all findings that do not need the query to run."""
    changed = ctx.query.statement.changed  # The newest partition of these tables is not known yet.
    newest = (
        rules.newest_finding(
            subquery,
            None if subquery.is_narrowed or subquery.asked.table.name in changed else _largest(hive, subquery.asked),
        )
        for subquery in rules.newest_subqueries(ctx)
    )
    issues = (
        *(_with_implied_keys(hive, ctx, finding) for finding in rules.findings(ctx)),
        *one_task.findings(ctx),
        *newest,
        *_broadcast(hive, ctx),
        *_switched_off(hive, ctx),
    )
    return [
        rules.with_text(ctx.query, _checked(hive, ctx, candidate)) for candidate in hazards.guarded(ctx, list(issues))
    ]


def _with_implied_keys(hive: Hive, ctx: QueryContext, issue: Issue) -> Issue:
    """Turn ALL_PARTITIONS into OR_OVER_JOIN if Hive confirms that the rewrite reads at most half of them."""
    if issue.problem.rule != "ALL_PARTITIONS" or ctx.query.stands_for:
        return issue
    name = issue.problem.table
    for implied in (
        candidate
        for candidate in rewrites.implied_keys(ctx.query, ctx.tables)
        if candidate.origin.table.full_name == name
    ):
        with suppress(StatementFailed):
            left = inputs(hive, edited(ctx.query.text, (implied.edit,)), settings_of(ctx.query)).get(name, ())
            if 2 * len(left) <= len(implied.origin.table.parts):
                remedy = (
                    "Each side of the OR names partitions. Repeat those conditions separately, and Hive reads "
                    f"{len(left)}."
                )
                return Issue(replace(issue.problem, rule="OR_OVER_JOIN", remedy=remedy), (implied.edit,))
    return issue


def _checked(hive: Hive, ctx: QueryContext, issue: Issue) -> Issue:
    """Drop the finding's rewrite if the plan of that rewrite can return wrong rows."""
    if not issue.has_new_form or not plan_hazards.are_possible(ctx):
        return issue
    try:
        other = _other_plan(hive, ctx, edited(ctx.query.text, issue.edits), issue.settings)
    except StatementFailed as e:
        return hazards.held(
            issue, f"Hive returned no plan for the rewrite: {e.message}. Compare the rows of both forms."
        )
    why = " ".join(f"In the rewrite: {hazard}" for hazard in plan_hazards.rewrite_notes(ctx, other))
    return hazards.held(issue, why) if why else issue


def _switched_off(hive: Hive, ctx: QueryContext) -> Iterator[Issue]:
    """Report a disabled optimization only if Hive's own plan is better with it enabled."""
    for key in switches.switched_off(ctx) if any(map(rules.is_large, ctx.scanned)) else ():
        other = _other_plan(hive, ctx, ctx.query.text, {key: "true"})
        is_better = any(then * 2 <= now > 0 for now, then in zip(_costs(ctx.plan), _costs(other), strict=True))
        if key.startswith("hive.auto.convert.join") and has_guessed_sizes(ctx):
            continue
        if is_better and not hazards.needs_off(ctx, key, other) and not any(plan_hazards.rewrite_notes(ctx, other)):
            yield switches.finding(ctx, key)


def _costs(candidate: Plan) -> tuple[int, ...]:
    return (
        candidate.sent_bytes,
        candidate.shuffle_joins,
        sum(flow.rows for flow in candidate.flows if flow.kind == "one task"),
        sum(scan.rows for scan in candidate.scans if not scan.pruned_late),
    )


def _largest(hive: Hive, key: Origin) -> str | None:
    """Return the current `max(key)`. Reads one row, because statistics do not prove that a partition has rows."""
    for value in rewrites.values_downwards(key)[:EMPTY_PARTITIONS] if key.table.has_files else ():
        where = f"{statements.quoted(key.column)} = {value}"
        if hive.run(f"SELECT 1 FROM {statements.name_of(key.table)} WHERE {where} LIMIT 1", {}).rows:
            return value
    return None


def _broadcast(hive: Hive, ctx: QueryContext) -> Iterator[Issue]:
    """Check whether a higher broadcast limit changes Hive's plan. The usual ceiling is a third of a container."""
    is_product = ctx.plan.cross_rows >= rules.CROSS_ROWS  # A broadcast does not reduce a cross product.
    is_large = any(map(rules.is_large, ctx.scanned))
    if is_product or not ctx.plan.shuffle_joins or not is_large or has_guessed_sizes(ctx):
        return
    conf = settings_of(ctx.query)

    def number(key: str) -> int:
        value = setting(hive, conf, key)
        return int(value) if value.isdecimal() else 0

    limit, container_mb = (
        number(BROADCAST_LIMIT),
        number("hive.tez.container.size") or number("mapreduce.map.memory.mb"),
    )
    higher = min(limit * HIGHER_LIMIT, container_mb * MIB // 3)
    if higher > limit:
        other = plan(hive, ctx.query.text, {**conf, BROADCAST_LIMIT: str(higher)}, (ctx.query, ctx.tables))
        if other.shuffle_joins < ctx.plan.shuffle_joins and other.sent_bytes * FEWER_SENT <= ctx.plan.sent_bytes:
            yield rules.broadcast_finding(ctx, limit, higher)
