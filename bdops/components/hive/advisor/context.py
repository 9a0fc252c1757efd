"""The input and output types of the `hive advise` rules."""

from __future__ import annotations

from collections.abc import Mapping
from dataclasses import dataclass, field

from bdops.components.hive.advisor import indexes
from bdops.components.hive.advisor.plan import Plan
from bdops.components.hive.advisor.sql import Edit, Query
from bdops.components.hive.advisor.tables.facts import Table
from bdops.components.hive.advisor.tables.problems import Problem

INDEX_FILTER = "hive.optimize.index.filter"


@dataclass(frozen=True, slots=True)
class Hazard:
    """A Hive bug that can change a query's result. Turning the setting `switch` off avoids it."""

    what: str
    switch: str

    def __str__(self) -> str:
        return f"{self.what} To avoid this, first run `SET {self.switch}=false`."


@dataclass(frozen=True, slots=True, kw_only=True)
class QueryContext:
    """A query with its plan and the tables that it reads. Each table's `parts` are the partitions that are read.

    `target` is the table that an INSERT fills. `uses_indexes` means that INDEX_FILTER is on, the default since Hive 4.
    `uses_cbo` means that the cost-based optimizer plans the query; it is queried only if the result can depend on it.
    """

    query: Query
    plan: Plan
    tables: Mapping[str, Table]
    target: Table | None = None
    uses_indexes: bool = True
    uses_cbo: bool = True

    @property
    def badly_indexed(self) -> list[str]:
        """The columns whose conditions can lose rows with INDEX_FILTER."""
        return sorted(set(indexes.unsafe_columns(self._conditions, self.tables.values())))

    @property
    def _conditions(self) -> tuple[str, ...]:
        # The plan resolves views and aliases, but omits the statement's other INSERTs.
        return (*self.plan.conditions, self.query.statement.text if self.query.stands_for else "")

    @property
    def unsafe_for_indexes(self) -> list[str]:
        """The columns that require INDEX_FILTER to stay off. Empty if it is already on."""
        if self.uses_indexes:
            return []
        mistyped = () if self.uses_cbo else indexes.mistyped(self.query, self.tables)
        nulls = indexes.skipped_nulls(self.plan.conditions, self.tables.values())
        missing = indexes.missing_columns(self._conditions, self.tables.values())
        return sorted({*self.badly_indexed, *missing, *nulls, *(origin.column for origin in mistyped)})

    @property
    def for_indexes(self) -> dict[str, str]:
        """The settings that Hive needs in order to skip rows by file indexes."""
        return {} if self.uses_indexes else {INDEX_FILTER: "true"}

    @property
    def scanned(self) -> list[Table]:
        """The tables that are read completely, unlike after a LIMIT or when statistics answer the query."""
        names = set() if self.plan.stops_early else {scan.table for scan in self.plan.scans}
        return [table for name, table in self.tables.items() if name in names and table.is_countable]

    @property
    def from_statistics(self) -> bool:
        """Whether Hive answers the query from statistics, without reading files."""
        return self.plan.without_tasks and not self.plan.scans and any(table.parts for table in self.tables.values())

    @property
    def most_rows(self) -> int:
        """The row count of the largest table that is read, or Hive's estimate if it was not counted."""
        return max((*(table.rows for table in self.scanned), *(scan.rows for scan in self.plan.scans)), default=0)

    @property
    def multiplied_rows(self) -> int:
        """Hive's row estimate for a keyed join if that certainly far exceeds the input, otherwise 0.

        Hive may apply one partition's distinct count to all partitions, and so overestimate.
        """
        rows, parts = self.plan.joined_rows, max((len(table.parts) for table in self.scanned), default=1)
        return rows if rows >= 10 * max(parts * self.most_rows, self.plan.cross_rows) else 0

    @property
    def size_bytes(self) -> int:
        return sum(table.size_bytes for table in self.scanned)


@dataclass(frozen=True, slots=True)
class Issue:
    """A problem with a query. `edits` and `settings` describe a rewrite that returns the same rows."""

    problem: Problem
    edits: tuple[Edit, ...] = ()
    settings: Mapping[str, str] = field(default_factory=dict)

    @property
    def has_new_form(self) -> bool:
        return bool(self.edits or self.settings)
