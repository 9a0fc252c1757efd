"""Runs a query in its old and new form on a subset of the data that is known to be small.

Nothing runs until Hive's own plan shows that it writes nothing and reads only files whose size was just measured.
"""

from __future__ import annotations

import re
from collections import Counter
from collections.abc import Collection, Iterable, Iterator, Mapping, Sequence
from contextlib import suppress
from dataclasses import dataclass, replace
from functools import cached_property
from typing import Any, Literal

from sqlglot import exp

from bdops.components.hive.advisor import examine, indexes, keys, lineage, lookups, reading, rules, sql
from bdops.components.hive.advisor.context import INDEX_FILTER, Issue, QueryContext
from bdops.components.hive.advisor.examine import Hive
from bdops.components.hive.advisor.plan import Counters, counters_in
from bdops.components.hive.advisor.sql import Edit, Origin, Query
from bdops.components.hive.advisor.tables import statements
from bdops.components.hive.advisor.tables.extended import on_disk_in
from bdops.components.hive.advisor.tables.facts import NULL_PARTITION, Part, Table
from bdops.components.hive.advisor.tables.problems import Problem
from bdops.components.hive.client.server import Answer, StatementFailed, runs_tez_itself
from bdops.core.units import format_size
from bdops.errors import Refused

MOST_PARTITIONS, MOST_ROWS = 32, 100_000
GAIN = 2
MEASURING = {
    "hive.tez.exec.print.summary": "true",
    "hive.server2.logging.operation.level": "PERFORMANCE",
    # HiveServer2 reports no counters when it reads the files itself.
    "hive.fetch.task.conversion": "none",
    # It would write a temporary table.
    "hive.optimize.cte.materialize.threshold": "-1",
}
RUNS_CODE = ("transform", "reflect", "reflect2", "java_method", "get_splits", "get_llap_splits", "get_sql_schema")
ALL_DATA = "all of its data"
_CHANCE = re.compile(r"\b(?:current_timestamp\b|unix_timestamp \( \)|(?:rand|uuid|collect_list|collect_set) \()")

Verdict = Literal["proved", "no gain", "results differ", "not compared"]
Partitions = Mapping[str, Collection[str]]
"""Partition names by table."""


class NotRun(Refused):
    """The query is not safe to run, or too large."""

    default_code = "HIVE_PROOF_REFUSED"


@dataclass(frozen=True, slots=True, kw_only=True)
class Proof:
    """The comparison of two runs. `equal` is None if the results are too long to compare. `on` describes the data.

    `partitions` is how many the old and new form read on all the data; it is set if the subset hides a gain. `is_blank`
    means that the old result has only NULL and 0, like a total over no rows.
    """

    old: Counters
    new: Counters
    equal: bool | None
    result_rows: int
    on: str
    partitions: tuple[int, int] | None = None
    is_blank: bool = False

    @property
    def is_telling(self) -> bool:
        """False if all rows that would differ may lie in the partitions that were left out."""
        return self.on == ALL_DATA or bool(self.result_rows and not self.is_blank)

    @property
    def gain(self) -> float | None:
        """The largest reduction in rows, bytes or tasks, as a factor. None if the log has no counters."""
        pairs = ((getattr(self.old, n), getattr(self.new, n)) for n in ("rows", "bytes", "shuffled_bytes", "tasks"))
        return max((old / max(new, 1) for old, new in pairs if old is not None and new is not None), default=None)

    @property
    def verdict(self) -> Verdict:
        if self.equal is False:
            return "results differ"
        if self.gain is not None and self.gain < GAIN:
            return "not compared" if self.partitions else "no gain"
        return "proved" if self.equal and self.gain and self.is_telling else "not compared"


def same_rows(old: Sequence[tuple[Any, ...]], new: Sequence[tuple[Any, ...]]) -> bool | None:
    """Compare rows in any order, and floats to 12 digits, because their sum depends on the order of the rows."""
    if max(len(old), len(new)) > MOST_ROWS:
        return None if min(len(old), len(new)) > MOST_ROWS else False

    def key(value: Any) -> Any:
        # In Python, True equals 1.
        return (f"{value:.12g}",) if isinstance(value, float) else (str(value),) if isinstance(value, bool) else value

    def counted(rows: Iterable[tuple[Any, ...]]) -> Counter[tuple[Any, ...]]:
        return Counter(tuple(map(key, row)) for row in rows)

    return counted(old) == counted(new)


def hidden_gain(old: Partitions, new: Partitions, run: Partitions) -> tuple[int, int] | None:
    """Return the old and new partition counts of a table that the rewrite prunes more than the subset shows."""
    for name, part in run.items():
        before, after = ({*form.get(name, ())} for form in (old, new))
        if len(before) >= GAIN * len(after) and len(before.intersection(part)) < GAIN * len(after.intersection(part)):
            return len(before), len(after)
    return None


def _names(table: Table) -> set[str]:
    return {part.name for part in table.parts}


def by_table(tables: Mapping[str, Table]) -> Partitions:
    return {name: _names(table) for name, table in tables.items()}


def restrict_to(table: Table) -> str:
    """Return a condition that selects exactly the table's `parts`."""
    each = (statements.condition(table, part) for part in table.parts)
    return " OR ".join(f"({item})" for item in each) if table.keys else "true"


def narrowing(query: Query, tables: Mapping[str, Table]) -> list[Edit]:
    """Return edits that replace each of these tables with a subquery over its `parts`."""
    edits = {}
    for source in (source for scope in sql.scopes(query) for source in scope.sources.values()):
        if isinstance(source, exp.Table) and (table := sql.table_named(query, source, tables)):
            start, end = source.parts[0].meta["start"], source.this.meta["end"] + 1
            alias = "" if source.alias else f" {statements.quoted(table.name)}"
            edits[start] = Edit(
                start, end, f"(SELECT * FROM {statements.name_of(table)} WHERE {restrict_to(table)}){alias}"
            )
    return list(edits.values())


def needs_a_run(ctx: QueryContext, findings: Iterable[Issue]) -> bool:
    return any(finding.has_new_form for finding in findings) or any(lookups.conditions(ctx)) or any(keys.shuffled(ctx))


def refuse_local_mode(hive: Hive) -> None:
    """Raise NotRun if tasks may run inside HiveServer2, because limiting their input does not limit its heap."""
    hint = "Omit --prove. If nobody depends on this Hive, set `prove_in_local_mode: true` in the inventory."
    try:
        rows = hive.run("SET -v", {}).rows
    except StatementFailed as e:
        raise NotRun(
            f"HiveServer2 does not report whether it runs queries in its own heap: {e.message}", hint=hint
        ) from e
    if runs_tez_itself(rows):
        raise NotRun(
            "Tez runs inside HiveServer2 (`tez.local.mode`), so a proof could fill its heap and crash it", hint=hint
        )


def refuse_unbounded(ctx: QueryContext) -> None:
    """Raise NotRun for a query whose work is not bounded by its input."""
    if ctx.query.unsure:
        raise NotRun(ctx.query.unsure)
    if ctx.plan.cross_rows >= rules.CROSS_ROWS:
        raise NotRun("a join without a key has no bound on its work")
    if ctx.multiplied_rows >= rules.CROSS_ROWS:
        raise NotRun("a join that multiplies its rows has no bound on its work")
    if any(makes_rows_unbounded(tree, ctx.most_rows) for tree in lineage.trees(ctx.query, ctx.tables)):
        raise NotRun("it generates rows with `space` or `repeat`, and they may be too many")


def makes_rows_unbounded(tree: exp.Expr, rows: int) -> bool:
    """Return whether `explode(split(space(n), ''))` may generate too many rows, as when `n` comes from the data.

    A single date range that ends on 9999-12-31 has three million days.
    """
    for split in tree.find_all(exp.RegexpSplit) if tree.find(exp.Explode) else ():
        for text in split.this.find_all(exp.Space, exp.Repeat):
            count = text.args.get("times") or text.this
            has_source = text.parent_select and text.parent_select.args.get("from_")
            if not count.is_int or int(count.to_py()) * (max(rows, 1) if has_source else 1) >= rules.CROSS_ROWS:
                return True
    return False


class Prover:
    """Measures one query. The constructor and all methods raise NotRun and StatementFailed.

    `like` is a prover for the same tables, whose subset of the data this one reuses.
    """

    def __init__(self, hive: Hive, ctx: QueryContext, most_bytes: int, like: Prover | None = None) -> None:
        self._hive, self._seen = hive, ctx
        self._conf = {**examine.settings_of(ctx.query), **MEASURING}
        refuse_unbounded(ctx)
        self._tables: dict[str, Table] = like._tables if like else self._bounded(most_bytes)
        self.cut = {name: t for name, t in self._tables.items() if len(t.parts) < len(ctx.tables[name].parts)}
        """The tables of which only some partitions are read."""

    @cached_property
    def _own_code(self) -> str | None:
        """The name of a script or user-defined function in the query or its views. Such code can do anything."""
        own = {row[0].rpartition(".")[2].lower() for row in self._hive.run("SHOW FUNCTIONS", {}).rows if "." in row[0]}
        text = " ".join((self._seen.query.text, *(table.view_text for table in self._seen.tables.values())))
        return min(sql.calls(text) & {*RUNS_CODE, *own}, default=None)

    def _bounded(self, most_bytes: int) -> dict[str, Table]:
        """Select the newest partitions that fit. Small tables go first, and leave their unused share to the others."""
        stored = sorted((t for t in self._seen.tables.values() if t.format != "view"), key=lambda t: t.size_bytes)
        bounded, left = {}, most_bytes
        for n, table in enumerate(stored):
            if not table.has_files:
                raise NotRun(f"the size of {table.full_name} is unknown")
            parts = tuple(self._fitting(table, left // (len(stored) - n)))
            if table.parts and not parts:
                what = f"the newest partition of {table.full_name}" if table.keys else table.full_name
                raise NotRun(f"{what} does not fit into {format_size(most_bytes)} (--read-at-most)")
            bounded[table.full_name] = replace(table, parts=parts)
            left -= bounded[table.full_name].size_bytes
        return bounded

    def _fitting(self, table: Table, left: int) -> Iterator[Part]:
        for part in [part for part in reversed(table.parts) if NULL_PARTITION not in part.values][:MOST_PARTITIONS]:
            # Statistics may be stale, so ask the file system.
            if not (counted := part.on_disk or self._files_of(table, part)):
                raise NotRun(f"HiveServer2 does not report the size of the files of {table.full_name}")
            left -= max(counted[1], part.size_bytes or 0)
            if left < 0:
                return
            yield replace(part, on_disk=counted)

    def _files_of(self, table: Table, part: Part) -> tuple[int, int] | None:
        if table.before_3:  # Hive 2 needs more than one statement for this.
            counted = self._hive.table(table.full_name, (part.name,)).parts[-1].on_disk
        else:
            self._hive.run(statements.use(table.database), {})
            counted = on_disk_in(self._hive.run(statements.show_files(table, part), {}).rows, table.name)
        self._hive.run(statements.use(self._seen.query.statement.database), {})
        return counted

    def _run(self, text: str, settings: Mapping[str, str]) -> Answer:
        """Run a query after verifying its inputs and plan. No other code runs queries."""
        conf = {**self._conf, **settings}
        for name, partitions in examine.inputs(self._hive, text, conf).items():
            if name in self._seen.tables and self._seen.tables[name].format == "view":
                continue
            if name not in self._tables or not set(partitions) <= _names(self._tables[name]):
                raise NotRun(f"bdops cannot restrict it to part of {name}, which it may read through a view")
        if (plan := examine.plan(self._hive, text, conf)).map_reduce:
            raise NotRun("it runs on MapReduce, and bdops measures only Tez")
        if plan.does_more:
            raise NotRun("its plan has steps that are not known to only read")
        return self._hive.run(text, conf, log=True, most_rows=MOST_ROWS + 1)

    def proof(self, finding: Issue) -> Proof:
        """Run the query with and without the finding's rewrite, and compare."""
        query = self._seen.query
        if finding.problem.rule == "NEWEST_BY_SUBQUERY" and any(len(t.parts) <= GAIN for t in self.cut.values()):
            raise NotRun("too few partitions fit into --read-at-most to show what skipping them saves")
        (rewritten,) = reading.queries_of(replace(query.statement, text=sql.edited(query.text, finding.edits)))
        proof = self.proof_of(self.answer(query, {}), self.answer(rewritten, finding.settings))
        if not self.cut or proof.verdict != "no gain":
            return proof
        read = examine.inputs(self._hive, rewritten.text, {**self._conf, **finding.settings})
        return replace(proof, partitions=hidden_gain(by_table(self._seen.tables), read, by_table(self.cut)))

    def answer(self, query: Query, settings: Mapping[str, str]) -> Answer:
        """Run the query, or a rewrite of it, on the subset of the data."""
        if self._own_code:
            raise NotRun(f"it runs code of its own ({self._own_code}), which could write")
        self._hive.run(statements.use(query.statement.database), {})
        return self._run(sql.edited(query.text, narrowing(query, self.cut)), settings)

    def proof_of(self, old: Answer, new: Answer) -> Proof:
        whole = self._seen.tables
        parts = (f"{len(t.parts)} of {len(whole[name].parts):,} partitions of {name}" for name, t in self.cut.items())
        return Proof(
            old=counters_in(old.log, old.seconds),
            new=counters_in(new.log, new.seconds),
            equal=same_rows(old.rows, new.rows),
            result_rows=len(old.rows),
            on=", ".join(parts) or ALL_DATA,
            is_blank=all(value in (None, 0) for row in old.rows for value in row),
        )

    def findings(self) -> Iterator[Problem | str]:
        """Yield findings and notes on file order and key frequency, which only the data shows.

        These runs count plain table columns and call no function of the query.
        """
        for origin, condition, equality in lookups.conditions(self._seen):
            table = self._tables[origin.table.full_name]
            answer = self._run(f"SELECT count(*) {_source(table, origin)} AND {condition}", self._seen.for_indexes)
            if problem := lookups.scattered(origin, equality, answer.rows[0][0], counters_in(answer.log, 0).rows or 0):
                also = (
                    ""
                    if self._seen.uses_indexes
                    else f" Its readers need `SET {INDEX_FILTER}=true`. {indexes.ONLY_HERE}"
                )
                yield replace(problem, remedy=problem.remedy + also)
        yield from filter(None, self._key_findings())

    def first_rows(self, origin: Origin, values: str, count: int) -> Sequence[tuple[Any, ...]]:
        """Select these values from the first rows in which a string column is not empty."""
        source = _source(self._tables[origin.table.full_name], origin)
        return self._run(
            f"SELECT {values} {source} AND {statements.quoted(origin.column)} <> '' LIMIT {count}", {}
        ).rows

    def _key_findings(self) -> Iterator[Problem | str | None]:
        counted = [(key, self.counted(key)) for key in keys.shuffled(self._seen)]
        paired = []
        for key, (most, rows, values) in counted:
            yield (skewed := keys.skewed(key, most, rows, values)) or keys.spread(key, most, rows, values)
            if skewed or not key.meets or most < keys.FREQUENT_ROWS or (key.meets, key) in paired:
                continue
            paired.append((key, key.meets))
            other = next((counts for part, counts in counted if part == key.meets), None) or self.counted(key.meets)
            is_reported = any(part == key.meets and keys.skewed(part, *counts) for part, counts in counted)
            if most * other[0] >= rules.MULTIPLIED_ROWS and not is_reported:
                yield keys.multiplied(key, *self._pairs(key, key.meets))

    def counted(self, key: keys.Key) -> tuple[int, int, int]:
        """Return the rows of the most frequent value, the total rows, and the number of values."""
        counts = self._counts(key, with_values=False)
        ((most, rows, values),) = self._run(f"SELECT max(n), sum(n), count(*) FROM ({counts}) counts", {}).rows
        return most or 0, rows or 0, values

    def _pairs(self, key: keys.Key, other: keys.Key) -> tuple[int, int]:
        """Return the rows that the join produces for its worst value and in total. Only the counts are joined."""
        a, b = (self._counts(side, with_values=True) for side in (key, other))
        on = " AND ".join(f"a.k{n} = b.k{n}" for n in range(len(key.columns)))
        ((most, pairs),) = self._run(
            f"SELECT max(a.n * b.n), sum(a.n * b.n) FROM ({a}) a JOIN ({b}) b ON {on}", {}
        ).rows
        return most or 0, pairs or 0

    def _counts(self, key: keys.Key, *, with_values: bool) -> str:
        names = [statements.quoted(column.column) for column in key.columns]
        names = [f"cast({name} AS double)" for name in names] if key.as_double else names
        known = () if key.with_nulls else (f"{name} IS NOT NULL" for name in names)
        source = _source(self._tables[key.table.full_name], key.columns[0])
        source = " AND ".join((source, *known, *(f"({condition})" for condition in key.conditions)))
        values = "".join(f", {name} k{n}" for n, name in enumerate(names) if with_values)
        return f"SELECT count(*) n{values} {source} GROUP BY {', '.join(names)}"


def nondeterministic_part(ctx: QueryContext) -> str | None:
    """Name the part of a query or its views that can give a different result on each run."""
    texts = (ctx.query.text, *(table.view_text for table in ctx.tables.values()))
    words = (word.strip("`") for text in texts for word in sql.words_of(text) if word[0] not in "'\"")
    if match := _CHANCE.search(" ".join(words)):
        return match[0].split()[0]
    trees = lineage.trees(ctx.query, ctx.tables)
    limited = (node for tree in trees for node in tree.find_all(exp.Query) if node.args.get("limit"))
    return "a LIMIT that has no ORDER BY" if any(not candidate.args.get("order") for candidate in limited) else None


def _source(table: Table, origin: Origin) -> str:
    return f"FROM {statements.name_of(table)} {statements.quoted(origin.alias)} WHERE ({restrict_to(table)})"


def repeated_keys(hive: Hive, ctx: QueryContext, most_bytes: int) -> Iterator[str]:
    """Yield notes on duplicate lookup keys. A table that exceeds `most_bytes` is skipped."""
    for key in keys.looked_up(ctx):
        with suppress(NotRun, StatementFailed):
            prover = Prover(hive, replace(ctx, tables={key.table.full_name: key.table}), most_bytes)
            yield from keys.repeated(key, *prover.counted(key))
