"""What the rules of `hive advise` look at, and what they find. Pure."""

from __future__ import annotations

from collections.abc import Mapping
from dataclasses import dataclass, field

from bdops.components.hive.advisor import indexes
from bdops.components.hive.advisor.plan import Plan
from bdops.components.hive.advisor.sql import Edit, Query
from bdops.components.hive.tables.facts import Table
from bdops.components.hive.tables.problems import Problem

INDEX_FILTER = "hive.optimize.index.filter"


@dataclass(frozen=True, slots=True)
class Hazard:
    """A fault of Hive that can change the rows. `switch` is a setting that avoids it when it is turned off."""

    what: str
    switch: str

    def __str__(self) -> str:
        return f"{self.what}. Run it after `SET {self.switch}=false`"


@dataclass(frozen=True, slots=True, kw_only=True)
class Explained:
    """A query with its plan and the tables that it reads. Their `parts` are those that are read.

    `target` is the table that an INSERT fills. `uses_indexes`: INDEX_FILTER is on, as by default only since Hive 4.
    `uses_cbo`: the optimizer plans it. The server is asked that only where the rows can depend on it.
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
        # The plan sees through views and aliases, but lacks the other INSERTs of its statement.
        return (*self.plan.conditions, self.query.statement.text if self.query.stands_for else "")

    @property
    def unsafe_for_indexes(self) -> list[str]:
        """The columns for which INDEX_FILTER must stay off; none where it is on."""
        if self.uses_indexes:
            return []
        mistyped = () if self.uses_cbo else indexes.mistyped(self.query, self.tables)
        nulls = indexes.skipped_nulls(self.plan.conditions, self.tables.values())
        missing = indexes.missing_columns(self._conditions, self.tables.values())
        return sorted({*self.badly_indexed, *missing, *nulls, *(one.column for one in mistyped)})

    @property
    def for_indexes(self) -> dict[str, str]:
        """The settings without which no index of a file skips a row."""
        return {} if self.uses_indexes else {INDEX_FILTER: "true"}

    @property
    def scanned(self) -> list[Table]:
        """The tables whose files are read to the end. Not so after a LIMIT, or where statistics give the answer."""
        names = set() if self.plan.stops_early else {scan.table for scan in self.plan.scans}
        return [table for name, table in self.tables.items() if name in names and table.is_countable]

    @property
    def from_statistics(self) -> bool:
        """Whether Hive has the answer without reading the files that the query asks for."""
        return self.plan.without_tasks and not self.plan.scans and any(table.parts for table in self.tables.values())

    @property
    def most_rows(self) -> int:
        """Of the largest table that it reads; Hive's guess where they were not counted."""
        return max((*(table.rows for table in self.scanned), *(scan.rows for scan in self.plan.scans)), default=0)

    @property
    def multiplied_rows(self) -> int:
        """The rows that Hive expects of a join with a key, if they are surely many times those it reads; else 0.

        Hive may take the number of values in one partition for that of all, and so expect too many.
        """
        rows, parts = self.plan.joined_rows, max((len(table.parts) for table in self.scanned), default=1)
        return rows if rows >= 10 * max(parts * self.most_rows, self.plan.cross_rows) else 0

    @property
    def size_bytes(self) -> int:
        return sum(table.size_bytes for table in self.scanned)


@dataclass(frozen=True, slots=True)
class Flaw:
    """A problem of a query. With `edits` or `settings` it has another form that gives the same rows."""

    problem: Problem
    edits: tuple[Edit, ...] = ()
    settings: Mapping[str, str] = field(default_factory=dict)

    @property
    def has_new_form(self) -> bool:
        return bool(self.edits or self.settings)
