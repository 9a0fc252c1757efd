"""Slow queries and costly tables from public reports, with answers recorded from Hive 4.0.1."""

from __future__ import annotations

from dataclasses import replace

import pytest

from bdops.components.hive.advisor.tables.facts import Part, Table
from bdops.components.hive.advisor.tables.problems import MIB
from tests.support.hive.recorded import Recorded, load, printed
from tests.support.hive.states import DATA
from tests.support.hive.tables import notes, seen, table

FILE = DATA / "slow-queries-4.0.1.json.gz"
BY_USER = "SELECT o.order_id, c.total FROM dd o {} JOIN cc c ON o.user_id = c.user_id AND "
IN_ON = "keeps all rows of"
NULL_KEYS = "SELECT a.id, a.col1, b.col2 FROM a LEFT JOIN b ON a.uid = b.id"
EXPECTED = {
    # http://hk.javashuo.com/article/p-ncdsehws-ve.html
    BY_USER.format("LEFT") + "o.dt = '20140212' AND c.dt = '20140211'": f"a LEFT JOIN {IN_ON} o",
    BY_USER.format("RIGHT") + "o.dt = '20140212' AND c.dt = '20140211'": f"a RIGHT JOIN {IN_ON} c",
    BY_USER.format("FULL") + "o.dt BETWEEN '20140211' AND '20140212'": "in a subquery",
    # https://qnetconfluence.cms.gov/display/DATA/How+to+use+Partition+Pruning+in+your+Hive+Queries
    "SELECT order_id FROM dd WHERE dt IN (SELECT dt FROM days)": "dynamic_pruning",
    # https://community.cloudera.com/t5/Support-Questions/The-best-approach-to-the-thousands-of-small-partitions/m-p/134259
    "SELECT max(v) FROM hist WHERE day BETWEEN '2010-01-01' AND '2010-04-30'": "a coarser key",
    "SELECT max(v) FROM hist WHERE day BETWEEN '2010-01-01' AND '2010-01-03'": "NOSCAN",
    # https://geekdaxue.co/read/cuteximi@base/tybo1o
    "SELECT f.id, c.name FROM fin f LEFT JOIN city c ON f.cityid = c.city_id": "join_as_doubles",
    # https://luminousmen.com/post/get-hive-count-in-seconds/
    "SELECT count(*) FROM ext": "COUNT_BY_SCAN",
}
GOOD = (
    BY_USER.format("LEFT") + "c.dt = '20140211' WHERE o.dt = '20140212'",
    BY_USER.format("LEFT") + "c.dt = '20140211' AND o.dt = '20140212' WHERE o.dt IN ('20140212', '20140213')",
    BY_USER.format("INNER") + "c.dt = '20140211' AND o.dt = '20140212'",
    BY_USER.format("LEFT") + "c.dt = o.dt WHERE o.dt = '20140212'",
    "SELECT a.col1, b.col2, c.col3 FROM a FULL JOIN b ON a.id = b.id FULL JOIN c ON a.id = c.id",
    "SELECT i.id FROM ips i JOIN ranges r ON i.id = r.start_ip AND i.ip BETWEEN r.start_ip AND r.end_ip",
    "SELECT * FROM a ORDER BY id LIMIT 10",
)


def advice_text(text: str, within_bytes: int | None = None) -> str:
    hive = Recorded(load(FILE))
    return printed(hive, text, within_bytes=within_bytes)


def last_counted(subject: Table, files: int, size_bytes: int) -> Table:
    return replace(subject, parts=(*subject.parts[:-1], replace(subject.parts[-1], on_disk=(files, size_bytes))))


@pytest.mark.parametrize("text", EXPECTED)
def test_a_slow_query_gets_its_cause(text: str) -> None:
    assert EXPECTED[text] in advice_text(text)


def test_a_run_finds_the_null_keys() -> None:
    assert "SKEWED_KEY told.a: 80%" in advice_text(NULL_KEYS, 1 << 30)


@pytest.mark.parametrize("text", GOOD)
def test_a_good_query_of_the_same_shape_gets_no_advice(text: str) -> None:
    assert not [item for item in (IN_ON, "gain:", "NOSCAN") if item in advice_text(text)]


def test_partitions_added_over_existing_files_are_not_treated_as_empty() -> None:
    added = table(3710, format="text", files=0, size_bytes=0, rows=0)
    assert [seen(added).rows[0][name] for name in ("files", "bytes", "rows")] == [None, None, None]
    assert "ANALYZE TABLE `d`.`t` COMPUTE STATISTICS NOSCAN" in notes(added)
    assert "a coarser key" in notes(last_counted(added, 1, 25_000))


def test_thousands_of_tiny_partitions_are_named() -> None:
    assert "3,710 partitions of about 1.0 MiB" in notes(table(3710, size_bytes=MIB))


def test_a_table_that_hive_never_compacts_is_named() -> None:
    # https://github.com/qubole/spark-acid/issues/42
    streamed = table(files=14, size_bytes=9000, transactional=True)
    assert [problem.rule for problem in seen(streamed).problems] == ["NOT_COMPACTED"]
    assert not notes(streamed)
    assert "no_auto_compaction" in notes(replace(streamed, auto_compaction=False))


@pytest.mark.parametrize(
    "sound",
    [
        table(3710),
        table(500, size_bytes=MIB),
        table(0),
        replace(table(transactional=True), auto_compaction=False),
        table(30, files=0, size_bytes=0, rows=0, transactional=True),
        last_counted(table(30, files=0, size_bytes=0, rows=0), 0, 0),
        replace(table(30), parts=(*table(29).parts, Part(name="ds=29", files=0, size_bytes=0, rows=0, accurate=True))),
    ],
)
def test_a_healthy_table_gets_no_note(sound: Table) -> None:
    assert not notes(sound)
