"""Web pages, plans, statements and folders of Hive 2 and 3. tests/lab/hive has the real servers."""

from __future__ import annotations

from dataclasses import replace
from datetime import UTC
from pathlib import Path

import pytest

from bdops.components.hive.advisor import old_plan, reading
from bdops.components.hive.advisor.sql import Statement
from bdops.components.hive.advisor.tables import compaction, deltas, fix, listing, problems, statements
from bdops.components.hive.advisor.tables.facts import Part, Table
from bdops.components.hive.advisor.tables.listing import Entry, Folder
from bdops.components.hive.client import html_status
from bdops.components.hive.collect import parse
from bdops.components.hive.snapshots.restore_test import javac_for
from bdops.errors import ConfigError

OPEN = b"""<section><h2>Open Queries</h2><table><tr><th>Query</th><th>Execution Engine</th><th>Drilldown Link</th></tr>
<tr><td>SELECT &#039;&lt;b&gt;&#039;</td><td>tez
<td> <a href= /query_page?operationId=7>Drilldown</a> </td></tr>"""
TABLE = Table(database="d", name="t", format="orc", columns={"id": "int"}, database_location="hdfs:/d", before_4=True)


def test_a_cell_without_an_end_is_read() -> None:
    (row,) = html_status.tables(OPEN + b"<tr><td>Total number of queries: 1</td></tr></table>")["queries"]
    assert list(row.values()) == ["SELECT '<b>'", "tez", "/query_page?operationId=7"]


def test_a_truncated_page_is_not_a_shorter_list() -> None:
    with pytest.raises(ValueError, match="cut short"):
        html_status.tables(OPEN)


@pytest.mark.parametrize(
    ("text", "zone", "hour"),
    [
        ("Tue Dec 29 12:00:00 CST 2026", "Asia/Shanghai", 4),
        ("Tue Dec 29 12:00:00 CST 2026", "America/Chicago", 18),
        ("Wed Jul 29 12:00:00 PDT 2026", "PST", 19),
        ("Tue Dec 29 12:00:00 GMT+08:00 2026", "GMT+8", 4),
        ("Tue Dec 29 12:00:00 GMT-03:00 2026", "GMT-03:00", 15),
        ("Sun Oct 25 02:30:00 CEST 2026", "Europe/Berlin", 0),
        ("Sun Oct 25 02:30:00 CET 2026", "Europe/Berlin", 1),
    ],
)
def test_a_time_is_of_the_zone_of_the_server(text: str, zone: str, hour: int) -> None:
    assert html_status.parse_timestamp(text, html_status.zone_named(zone)).astimezone(UTC).hour == hour


def test_only_a_transactional_table_gets_statistics_of_columns() -> None:
    assert "FOR COLUMNS" not in statements.analyze(TABLE, Part())
    assert "FOR COLUMNS" in statements.analyze(replace(TABLE, transactional=True), Part())


def test_a_copy_is_external_by_its_property_or_has_a_directory_of_its_own() -> None:
    create = statements.copy(TABLE)[-1]
    assert create.startswith("CREATE TABLE")
    assert "'EXTERNAL'='TRUE'" in create
    assert "t_new_${hiveconf:hive.query.id}'" in statements.copy(replace(TABLE, keys={"ds": "string"}))[-2]


def folder(names: str) -> Folder:
    return Folder(location="", entries=tuple(Entry(name=name, is_folder=True) for name in names.split()))


@pytest.mark.parametrize(
    ("more", "merged", "left"),
    [
        ("", False, 3),
        ("delta_4_4_0", False, 4),
        ("delta_3_3_1", False, 4),
        ("base_3", True, 0),
        ("delta_2_3", True, 1),
        ("base_2", True, 2),
        ("delta_3_3_v9 delete_delta_3_3_v9", True, 3),
    ],
)
def test_a_new_write_is_not_a_merge(more: str, merged: bool, left: int) -> None:
    before = "base_1 delta_2_2_0 delta_3_3_0 delete_delta_3_3_0"
    after = folder(f"{before} {more}")
    assert (compaction.has_merged(folder(before), after), len(after.unmerged)) == (merged, left)


@pytest.mark.parametrize(
    ("names", "before_3", "is_lost"),
    [
        ("000000_0 000000_0_copy_1", True, True),
        ("000000_0 000001_0 delta_2_2", True, False),
        ("000000_0 000000_0_copy_1", False, False),
        ("000000_0 000000_0_copy_1 base_5", True, False),
    ],
)
def test_hive_2_keeps_one_original_file_of_a_bucket(names: str, before_3: bool, is_lost: bool) -> None:
    assert bool(deltas.lost_originals(replace(TABLE, before_3=before_3), folder(names))) == is_lost


@pytest.mark.parametrize(
    ("major", "external", "is_left"), [(2, True, True), (3, False, True), (3, True, False), (4, True, False)]
)
def test_fix_leaves_statistics_that_could_spoil_a_count(major: int, external: bool, is_left: bool) -> None:
    table = replace(TABLE, before_3=major < 3, before_4=major < 4, external=external, parts=(Part(size_bytes=9),))
    assert any("does not analyze d.t" in line for line in fix.left_alone(problems.problems(table), 9)) == is_left


def test_counts_of_other_directories_are_left_out() -> None:
    rows = [(f"   1   2   30 hdfs:/d/{path}",) for path in ("t/delta_1_1", "t/delta_2_2", "t2/a")]
    assert (listing.counts_in(rows, "hdfs:/d/t"), listing.counts_in(rows, "hdfs:/d/u")) == ((4, 60), None)


@pytest.mark.parametrize(("alias", "rows"), [("b", [7, 7]), ("a", [0, 0])])
def test_a_shared_alias_gives_its_rows_to_no_table(alias: str, rows: list[int]) -> None:
    text = f"SELECT id FROM t a UNION ALL SELECT id FROM u {alias}"
    (query,) = reading.queries_of(Statement(name="q", text=text, database="d"))
    size = "Num rows: 7 Data size: 70 Basic stats: COMPLETE Column stats: NONE"
    stages = {
        "Stage-1": {"Map Reduce": [{"TableScan": {"alias:": form, "Statistics:": size}} for form in ("a", alias)]}
    }
    plan = old_plan.completed(stages, query, {"d.t": TABLE, "d.u": replace(TABLE, name="u")})
    assert [(scan.table, scan.rows) for scan in plan.scans] == list(zip(("d.t", "d.u"), rows, strict=True))


def test_no_old_metastore_is_started_without_its_launcher(tmp_path: Path) -> None:
    assert javac_for(str(tmp_path / "bin/java"), "4.0.0") is None
    with pytest.raises(ConfigError, match="all addresses"):
        javac_for(str(tmp_path / "bin/java"), "3.1.0")


@pytest.mark.parametrize(
    ("acl", "user", "is_in"),
    [("hive,ops", "ops", True), ("hive, ops", "ops", False), ("*", "ops", True), ("*", None, False), ("", "", False)],
)
def test_who_sees_the_whole_page(acl: str, user: str | None, is_in: bool) -> None:
    assert html_status.is_in(acl, user) == is_in


def test_the_first_failure_is_not_sixty() -> None:
    meter = {"name": "metrics:name=hs2_failed_queries", "Count": 1, "FiveMinuteRate": 0.2}
    assert parse.metrics({"beans": [meter]}).failed == 1
