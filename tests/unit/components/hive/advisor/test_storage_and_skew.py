"""Tables that take too much room, and queries that wait for one key, each built small on a real Hive 4.0.1.

The data file has what that Hive answered.
"""

from __future__ import annotations

from dataclasses import replace
from functools import cache

import pytest

from bdops.components.hive.advisor import reports
from bdops.components.hive.advisor.advise import analyze
from bdops.components.hive.advisor.script import statements
from bdops.components.hive.advisor.tables.facts import Table
from bdops.components.hive.advisor.tables.problems import MIB
from bdops.components.hive.advisor.tables.statements import copy
from tests.support.hive.recorded import Recorded, load
from tests.support.hive.states import DATA
from tests.support.hive.tables import notes, table

FILE = DATA / "room-and-keys-4.0.1.json.gz"
TEXT_KEY = "SELECT t1.id, t2.sname, t3.uname FROM t1 LEFT JOIN t2 ON t1.sid = t2.sid LEFT JOIN t3 ON t1.uid = t3.uid"
EXPECTED = {
    # http://ddrv.cn/a/246884
    TEXT_KEY: "join_as_doubles",
    # https://bigpicture.pl/blog/2015/06/hive-partition-filtering/ (Hive 4 no longer has this trouble)
    "SELECT count(*) FROM yesterday_pageviews": "in 1 of 12 partitions",
    # https://dennyglee.com/2013/04/26/optimizing-joins-running-on-hdinsight-hive-on-azure-at-gfs/
    "SELECT f.cola, f.colb, d.coln FROM fact_new f LEFT JOIN dim_new d "
    "ON d.colc = f.colc AND d.cold = f.cold AND d.cole = f.cole": "NEARLY_BROADCAST",
    # https://recruit.gmo.jp/engineer/jisedai/blog/hive-on-tez-hdp232/
    "SELECT z.mid, z.aid, z.count_date FROM z_count z JOIN (SELECT mid, aid, max(count_date) newest FROM z_count "
    "WHERE count_month IN (201511, 201512) GROUP BY mid, aid) n "
    "ON z.mid = n.mid AND z.aid = n.aid AND z.count_date = n.newest": "z has no condition on count_month",
}
PROVED = {
    # http://architects.dzone.com/articles/limiting-joins-apache-hive
    "SELECT a.v, b.w FROM people a JOIN places b ON a.k = b.k": "SKEWED_KEY told.people: 50%",
    TEXT_KEY: "SKEWED_KEY told.t1: 80% of the rows have the same uid as a double",
}
NOT_SKEWED = (
    TEXT_KEY.replace("LEFT JOIN t2", "JOIN t2"),
    "SELECT max(t1.id), max(t3.uname) FROM t1 JOIN t3 ON t1.uid = t3.uid",
)
HARDLY = "hardly compressed"
TABLES = {
    # https://adirmashiach.medium.com/partition-management-in-hadoop-9ec2a6b2e9f0
    "hourly": "a coarser key",
    # https://tagomoris.hatenablog.com/entry/20120502/1335946100
    "daily_part": "compress.type=BLOCK",
    # https://whosebug.com/question/6213493
    "traffic": "dt=2 takes 11 times the space of dt=1",
    "pq": "parquet.compression",
    "orc_plain": "orc.compress",
}
GOOD_TABLES = ("pqz", "by_block", "t3", "z_count")


@cache
def hive() -> Recorded:
    return Recorded(load(FILE))


def advice_text(text: str, within_bytes: int | None = None) -> str:
    *_, statement = statements(text, database="told", name="q", variables={})
    analysis = analyze(hive(), statement, prove_within_bytes=within_bytes)
    assert analysis
    assert not analysis.not_proved
    return "\n".join(line for line, _ in reports.lines(analysis))


def stored(name: str) -> Table:
    return hive().table(f"told.{name}", ("all",))


@pytest.mark.parametrize("text", EXPECTED)
def test_a_query_gets_its_cause(text: str) -> None:
    assert EXPECTED[text] in advice_text(text)


@pytest.mark.parametrize("text", PROVED)
def test_a_frequent_key_is_counted_as_the_join_sees_it(text: str) -> None:
    assert PROVED[text] in advice_text(text, 1 << 30)


@pytest.mark.parametrize("text", NOT_SKEWED)
def test_rows_that_may_not_reach_the_shuffle_are_not_skew(text: str) -> None:
    assert "SKEWED_KEY" not in advice_text(text, 1 << 30)


@pytest.mark.parametrize("name", TABLES)
def test_a_costly_table_gets_its_cause(name: str) -> None:
    assert TABLES[name] in notes(stored(name))


@pytest.mark.parametrize("name", GOOD_TABLES)
def test_a_well_packed_table_gets_no_note(name: str) -> None:
    assert not notes(stored(name))


def test_longer_rows_or_old_statistics_are_not_wasted_space() -> None:
    traffic = stored("traffic")
    small, large = traffic.parts
    for other in (replace(large, raw_bytes=11 * (large.raw_bytes or 0)), replace(large, accurate=False)):
        assert not notes(replace(traffic, parts=(small, other)))


@pytest.mark.parametrize("raw_bytes", [None, 0, 1000, 20 * MIB])
def test_an_implausible_parquet_raw_size_is_ignored(raw_bytes: int | None) -> None:
    assert HARDLY not in notes(table(format="parquet", raw_bytes=raw_bytes))


@pytest.mark.parametrize(("name", "codec"), [("pq", "SNAPPY"), ("pqz", "GZIP")])
def test_a_copy_as_parquet_is_compressed(name: str, codec: str) -> None:
    assert f"STORED AS PARQUET TBLPROPERTIES ('parquet.compression'='{codec}')" in copy(stored(name))[-1]
