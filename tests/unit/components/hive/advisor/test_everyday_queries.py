"""Everyday troubles of queries, tables and slow runs. The cases are typical, and not from one source.

The answers are those of Hive 4.0.1. In `log`, 70 % of the devices are '' and half of the users NULL. `dim` is unique,
`dup` has 100 keys twice, and `snap` has all its users in each of three partitions.
"""

from __future__ import annotations

from dataclasses import replace

import pytest

from bdops.components.hive.advisor import reports, script, versions
from bdops.components.hive.advisor.advise import analyze
from bdops.components.hive.advisor.examine import Hive
from bdops.components.hive.advisor.tables import definition, folders
from bdops.components.hive.advisor.tables.facts import Part, Table
from bdops.components.hive.advisor.tables.listing import Entry, Folder
from tests.support.hive import recorded
from tests.support.hive.states import DATA
from tests.support.hive.tables import TEXT
from tests.support.hive.timelines import describe_timeline

FILE = DATA / "everyday-queries-4.0.1.json.gz"
EXPECTED = [
    (
        (
            "select max(b.name) from (select device, amount from log where status<3) a left join dim b on "
            "a.device=b.device"
        ),
        "73% of the rows have the same device",
    ),
    (
        (
            "with a as (select * from shop.orders where amount is not null) select max(b.name) from a left join "
            "dim b on a.user_id=b.id"
        ),
        "SKEWED_KEY",
    ),
    (
        (
            "select max(p) from (select lag(ts) over (partition by user_id order by ts) p from log where country "
            "in ('cn','de1')) t"
        ),
        "one task sorts them all",
    ),
    (
        ("insert overwrite table dst partition(ds) select id,user_id,amount,country from log distribute by country"),
        "80% of the rows",
    ),
    ("select sum(a.amount), count(b.name) from log a left join dup b on a.amount=b.k", "100 of 1,000 rows"),
    ("select a.id,b.name from log a left join snap b on a.user_id=b.user_id where b.ds='2026-01-03'", "inner join"),
    ("select a.id,b.name from log a left join snap b on a.user_id=b.user_id", "one of the 3 partitions"),
    ("select id from dim where id not in (select user_id from log)", "not_in_subquery_with_null"),
    ("insert overwrite table flat select id, amount, user_id from log", "amount into user_id"),
    ("insert overwrite table narrow select id, fee, code from log", "become NULL"),
    ("select sum(amount) from shop.events where ds>='2026-01-02' and ds<='20260105'", "partition_date_format"),
    ("select count(*) from months where m>='9'", "'10' falls"),
    ("select count(*) from log where user_id != null", "never true"),
    ("select nid,t from ids lateral view explode(tags) x as t", "lateral_view_drops_rows"),
    (
        "select date_format(ts,'YYYY-MM-dd') d,count(*) from log group by date_format(ts,'YYYY-MM-dd')",
        "year of the week",
    ),
    ("select id,user_id,amount from log union all select id,amount,user_id from shop.orders", "amount below user_id"),
    ("select a.id,b.name from log a left join dim b on a.id=b.id and a.status=1", "on_keeps_outer_rows"),
]
UNEXPECTED = [
    ("insert overwrite table flat select id,user_id,amount from log distribute by rand()", "ORDER BY"),
    (
        "select country,status,amount,count(distinct code) from log group by country,status,amount with cube",
        "to the client",
    ),
    ("select count(*) from log a join dim b on a.id=b.id or a.code=b.device", "key is frequent"),
    ("select max(c.name) from log a left join dup b on a.id=b.k left join dim c on b.name=c.device", "is small"),
    ("select max(b.name) from log a left join dim b on a.user_id=b.id where a.user_id is not null", "is small"),
    ("insert overwrite table dst partition(ds='1') select id,user_id,amount from log where status=1", "position"),
    ("select max(b.name) from (select * from log where device<>'') a left join dim b on a.device=b.device", "SKEWED"),
    (
        (
            "select max(name) from (select a.device,b.name from log a left join dim b on a.device=b.device) t "
            "where device<>''"
        ),
        "SKEWED",
    ),
    (
        (
            "select max(b.name),max(c.name) from log a left join snap b on a.user_id=b.user_id and "
            "b.ds='2026-01-01' left join snap c on a.user_id=c.user_id and c.ds='2026-01-02'"
        ),
        "join_key_not_unique",
    ),
    ("select count(*) from log a left join dup b on a.id=b.k where b.k is null", "inner join"),
    (
        (
            "select max(b.name) from log a left join dim b on a.device=b.device where "
            "reflect('java.lang.Math','abs',a.id)>'0'"
        ),
        "SKEWED",
    ),
    ("insert into flat (id,amount,user_id) select id,amount,user_id from log", "position"),
]
SUM = "select sum(amount) from shop.events"
REWRITES = [
    (SUM, f"{SUM} where ds > '2026-01-20'", 1, "would not show the difference"),
    ("select max(k), current_timestamp from dup", "select max(k), current_timestamp() from dup", 1, "between two runs"),
    ("select max(ts) from log where id=5", "select max(ts) from log where id+0*amount=5", 99, "30.0 times more rows"),
    ("select max(k) from dup", "select max(k+0) from dup; msck repair table two", 1, "results equal"),
]


@pytest.fixture(scope="module")
def hive() -> Hive:
    return recorded.Recorded(recorded.load(FILE))


def printed(hive: Hive, text: str) -> str:
    (statement,) = script.statements(text, database="sweep", name="q")
    analysis = analyze(hive, statement, prove_within_bytes=1 << 30, repeats=True)
    assert analysis
    return "\n".join(line for line, _ in reports.lines(analysis))


@pytest.mark.parametrize(("text", "words"), EXPECTED)
def test_the_cause_is_named(hive: Hive, text: str, words: str) -> None:
    assert words in printed(hive, text)


@pytest.mark.parametrize(("text", "words"), UNEXPECTED)
def test_unknown_facts_are_not_claimed(hive: Hive, text: str, words: str) -> None:
    assert words not in printed(hive, text)


@pytest.mark.parametrize(("old", "new", "mib", "words"), REWRITES)
def test_a_rewrite(hive: Hive, old: str, new: str, mib: int, words: str) -> None:
    before, after = (script.statements(text, database="sweep", name="q") for text in (old, new))
    lines = reports.change_lines(list(versions.changes(hive, before, after, mib << 20)))
    assert words in " ".join(line for line, _ in lines)


@pytest.mark.parametrize(
    ("table", "names", "words"),
    [
        (TEXT, "day.csv day_copy_1.csv", "rows twice"),
        (TEXT, "_day.csv", "no query reads"),
        (TEXT, "day.lzo", "LZO file alone"),
        (TEXT, "day.zip", "archive_files"),
        (TEXT, "part-0.snappy.parquet", "files_of_other_format"),
        (replace(TEXT, columns={"a": "int", "b": "int"}), "day.csv", "field.delim"),
        (replace(TEXT, bucket_columns=("a",)), "day", "buckets"),
        (replace(TEXT, buckets=2, bucket_columns=("a",)), "000000_0 000001_0 _SUCCESS .day.csv.crc", ""),
        (replace(TEXT, columns={"a": "int"}, serde="OpenCSVSerde"), "", "as text"),
        (replace(TEXT, keys={"k": "string"}, partitions=("k=27%22",)), "", ""),
        (replace(TEXT, other_storage={"k=1": replace(TEXT.storage, location="s3a://cold/t/k=1")}), "", ""),
        (replace(TEXT, external=True, other_storage={"k=1": replace(TEXT.storage, location="hdfs://new/1")}), "", ""),
    ],
)
def test_a_table_and_its_files(table: Table, names: str, words: str) -> None:
    folder = Folder(location="/t", entries=tuple(Entry(name=name, size_bytes=1 << 30) for name in names.split()))
    output = " ".join((*definition.notes(table), *folders.notes(table, None, folder)))
    assert words in output if words else not output


def test_a_new_hour_of_a_known_day() -> None:
    table = replace(TEXT, keys={"d": "int", "h": "int"}, partitions=("d=1/h=1",), parts=(Part(name="d=1/h=1"),))
    top = Folder(location="/t", entries=(Entry(name="d=1", is_folder=True),))
    hours = [Entry(name=f"d=1/h={n}", is_folder=True) for n in (1, 2)]
    assert "reads: d=1/h=2." in next(folders.nested(table, top, hours))
    assert "d=1/h=1. Their files were deleted" in " ".join(folders.nested(table, top, hours[1:]))


def reducing(*percents: int) -> list[str]:
    return [f"Stage-1 map = 100%,  reduce = {percent}%" for percent in percents]


@pytest.mark.parametrize(
    ("progress", "words"),
    [
        (reducing(89, 89, 89, 89), "stood at reduce = 89%"),
        (reducing(100, 100, 100), "last reducers"),
        (reducing(80, 40, 78, 45), "fell back 2 times"),
        (reducing(5, 15, 30, 60, 100), ""),
        (["Query ID = a", *reducing(50, 100), "Completed executing command; Time taken: 3720.2"], "1 h went by"),
        (["Stage-0_0: 120/120 Finished\tStage-1_0: 1008(+1)/1009"] * 2, "Stage-1_0 waited for the last"),
        (["End of local task; Time Taken: 840.2 sec."], "map join"),
        (["Map 1: 4/4\tReducer 2: 17(+3)/20"] * 4, "the last 3"),
        (["Map 1: 0/80\tReducer 2: 0(+1)/1"] * 2, "none ran"),
        (["Map 1: 9/9\tReducer 10: 0(+1)/1\tReducer 2: 0(+200)/900"] * 2, ""),
        (["Map 1: -/-\tMap 3: 5/5\tReducer 2: 4/4"] * 2, ""),
        (["Map 1: 0/" + "9" * 5000, "Map 1" + " " * 30_000, "Map 1 " * 5000] * 9, ""),
    ],
)
def test_progress_every_two_minutes(progress: list[str], words: str) -> None:
    output = describe_timeline([f"2026-03-01 10:{2 * n:02}:00,101 {line}" for n, line in enumerate(progress)])
    assert words in output if words else not output
