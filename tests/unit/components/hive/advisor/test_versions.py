"""What the proof of a person's rewrite leaves open. tests/lab/hive/test_versions.py runs such proofs."""

from __future__ import annotations

from dataclasses import replace
from typing import Any

import pytest

from bdops.components.hive.advisor import comparison, reports, versions
from bdops.components.hive.advisor.batch import BatchResult
from bdops.components.hive.advisor.plan import counters_in
from bdops.components.hive.advisor.prove import ALL_DATA, Proof
from bdops.components.hive.advisor.tables.facts import Part
from tests.support.hive.contexts import explained

PLAIN, PART = "SELECT id FROM t", "2 of 9 partitions of d.t"


@pytest.mark.parametrize(
    ("old", "new", "seen", "status", "words"),
    [
        (PLAIN, PLAIN, {}, "ok", "results equal"),
        (PLAIN, PLAIN, {"equal": None}, "unknown", "over 100,000 rows"),
        (PLAIN, PLAIN, {"is_blank": True}, "ok", "results equal"),
        (PLAIN, PLAIN, {"is_blank": True, "on": PART}, "unknown", "only NULL and 0"),
        (f"INSERT INTO a {PLAIN}", f"INSERT OVERWRITE TABLE a {PLAIN}", {}, "warning", "where or how"),
        (f"INSERT INTO a {PLAIN}", f"insert into table d.`A` {PLAIN}", {}, "ok", "results equal"),
        ("SELECT id a, code b FROM t", "SELECT id b, code a FROM t", {}, "ok", "a is now b"),
        (f"{PLAIN} ORDER BY id", f"{PLAIN} ORDER BY id DESC", {}, "ok", "order_not_compared"),
        (f"{PLAIN} ORDER BY code LIMIT 5", PLAIN, {"equal": False}, "warning", "limit_with_ties"),
    ],
)
def test_only_a_checked_change_passes(old: str, new: str, seen: dict[str, Any], status: str, words: str) -> None:
    counters = counters_in((), 0)
    proof = Proof(**{"old": counters, "new": counters, "equal": True, "result_rows": 1, "on": ALL_DATA, **seen})
    change = versions.change(explained(old).query, explained(new).query, proof)
    assert reports.report(BatchResult(analyses=[], old=[], failed={}, changes=[change])).status == status
    assert words in " ".join(line for line, _ in reports.change_lines([change]))


def test_the_newest_partitions_of_both_come_last() -> None:
    seen = explained(PLAIN)
    old, new = (
        replace(seen, tables={"d.t": replace(seen.tables["d.t"], parts=(Part(name=f"n={n}"),))}) for n in (105, 99)
    )
    assert [part.name for part in comparison.tables_of_both(old, new)["d.t"].parts] == ["n=99", "n=105"]


@pytest.mark.parametrize(
    ("total", "other", "is_lone"),
    [("min(ds)", "ds", True), ("avg(id)", "id", True), ("max(ds)", "ds", False), ("avg(id)", "avg(id) OVER ()", False)],
)
def test_a_total_of_a_part_is_not_that_of_its_table(total: str, other: str, is_lone: bool) -> None:
    old, new = explained(f"{PLAIN} WHERE ds = (SELECT {total} FROM t)"), explained(f"SELECT {other} FROM t")
    table = replace(old.tables["d.t"], keys={"ds": "string"})
    assert any(comparison.lone_totals(old, new, table)) is is_lone
