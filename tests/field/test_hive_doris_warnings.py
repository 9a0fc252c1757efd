"""Steps for an error that would do harm if they came without their warning. The lines are typical ones."""

from __future__ import annotations

import pytest

from bdops.components.doris.log_lines import LOG_RULES as DORIS
from bdops.components.hive.checks.verdicts import hint_for
from bdops.components.hive.log_lines import LOG_RULES as HIVE
from bdops.logs.matcher import LogRules
from bdops.render.logs import log_report


def said(text: str, known: LogRules) -> str:
    return " ".join(str(row["advice"]) for row in log_report(text.splitlines(), known).tables[0].rows)


@pytest.mark.parametrize("between", [" ", "\nCaused by: java.sql.SQLException: "])
@pytest.mark.parametrize(("task", "has_written"), [("StatsTask", True), ("MoveTask", True), ("DDLTask", False)])
def test_a_known_cause_does_not_hide_that_the_rows_are_written(task: str, has_written: bool, between: str) -> None:
    error = f"ERROR FAILED: Execution Error, return code 1 from {task}.{between}Deadlock found when trying to get lock"
    assert ["rows may be in" in str(one) for one in (said(error, HIVE), hint_for(error))] == [has_written] * 2


@pytest.mark.parametrize(
    ("error", "warning"),
    [
        ("Row is not a valid JSON Object", "Without the word EXTERNAL"),
        ("Unsafe compares between different types are disabled for safety reasons", "count as equal"),
        ("Order by-s without limit are disabled for safety reasons", "Add no LIMIT"),
        ("Failed to validate proxy privilege of ann for hive", "trusted service"),
        ("Filtering is supported only on partition keys of type string", "leading zeros"),
        ("Attempt to do update or delete on table t that is not transactional", "WHERE p=1"),
        ("Decimal precision out of allowed range [1,38]", "becomes NULL"),
        # https://github.com/apache/hive/pull/3828
        ("Failed to run INSERT into table d_tmp_compactor_t select row from t", "named like a keyword"),
    ],
)
def test_hive(error: str, warning: str) -> None:
    assert warning in said(error, HIVE)


@pytest.mark.parametrize(
    ("error", "warning"),
    [
        ("load by MERGE or DELETE is only supported in unique tables", "one more row"),
        ("Can not modify distribution column[id]", "stays with the old table"),
        ("Table t already exist but with different schema", "not restored"),
        ("Where clause only supports compound predicate", "share keys"),
        ("Kafka offset fallback. partition: 0", "gets later"),
    ],
)
def test_doris(error: str, warning: str) -> None:
    assert warning in said(error, DORIS)
