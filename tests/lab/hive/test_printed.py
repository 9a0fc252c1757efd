"""The statements that bdops prints for odd tables, run as they are printed."""

from __future__ import annotations

import re
from contextlib import nullcontext
from pathlib import Path

import pytest

from bdops.components.hive.advisor.examine import Hive
from bdops.components.hive.advisor.tables.problems import with_reason
from bdops.components.hive.advisor.tables.statements import copy
from bdops.components.hive.client.server import StatementFailed
from tests.conftest import Bdops
from tests.support.hive.lab.notes import table_notes
from tests.support.hive.lab.session import Owner, advised, owner, real

__all__ = ["owner", "real"]

pytestmark = pytest.mark.thorough

JSON = "ROW FORMAT SERDE 'org.apache.hadoop.hive.serde2.JsonSerDe' STORED AS TEXTFILE"
LARGE = "ALTER TABLE printed PARTITION (ds='d0') UPDATE STATISTICS SET ('numRows'='200000')"


def numbers(count: int) -> str:
    return f"(SELECT posexplode(split(space({count - 1}), ' ')) AS (n, blank)) numbers"


@pytest.mark.parametrize("kind", ["date", "timestamp"])
def test_the_copy_for_a_lookup_finds_an_old_date(real: Hive, owner: Owner, kind: str) -> None:
    day = "if(n = 77, DATE '0001-01-01', date_add('1990-01-01', cast(pmod(n * 7919L, 120011) AS int)))"
    rows = f"SELECT n, cast({day} AS {kind}) dt FROM {numbers(120_000)}"
    owner.run(f"CREATE EXTERNAL TABLE {owner.own('printed')} STORED AS ORC AS {rows}")
    owner.own("printed_new")
    (suggestion,) = advised(real, "SELECT n FROM printed WHERE dt = '2026-01-05'").suggestions
    owner.run(*suggestion.problem.statements)
    assert owner.measured("SELECT n FROM printed_new WHERE dt = '0001-01-01'").rows == ((77,),)
    assert not advised(real, "SELECT n FROM printed_new WHERE dt = '2026-01-05'").suggestions


@pytest.mark.parametrize(
    ("columns", "values", "changes", "condition", "is_rewritten"),
    [
        ("x int) STORED AS ORC", "n", (), "ds = 'd1' OR x = 25", True),
        ("x double) STORED AS ORC", "if(n < 10, cast('NaN' AS double), n)", (), "ds = 'd1' OR x = 25", False),
        ("x struct<Up:int>) STORED AS ORC", "named_struct('Up', n)", (), "ds = 'd1' OR id = 25", False),
        ("x varchar(4)) STORED AS ORC", "concat('a', n)", (), "ds = 'd1' OR x = 'a25'", True),
        (
            "x string) STORED AS ORC",
            "concat('abc', n)",
            ("CHANGE x x varchar(3) CASCADE",),
            "ds = 'd1' OR x = 'abc'",
            False,
        ),
        (
            "x string) STORED AS PARQUET",
            "concat(n, '  ')",
            ("CHANGE x x char(5) CASCADE",),
            "ds = 'd1' OR x = '25'",
            False,
        ),
        ("x date) STORED AS ORC", "date_add('0001-01-01', n)", (), "ds = 'd1' OR x = '1-01-01'", False),
        ("x int) STORED AS PARQUET", "n + 100", (), "cast(x AS string) = '103'", True),
        (
            "x int) STORED AS PARQUET",
            "n + 100",
            ("SET TBLPROPERTIES ('parquet.column.index.access'='true')", "REPLACE COLUMNS (x int, id int) CASCADE"),
            "cast(x AS string) = '3'",
            False,
        ),
    ],
)
def test_a_rewrite_keeps_the_rows(
    real: Hive, owner: Owner, columns: str, values: str, changes: tuple[str, ...], condition: str, is_rewritten: bool
) -> None:
    declared = columns.replace(") STORED", ") PARTITIONED BY (ds string) STORED")
    owner.run(
        f"CREATE EXTERNAL TABLE {owner.own('printed')} (id int, {declared}",
        f"INSERT INTO printed SELECT n, {values}, concat('d', n % 10) FROM {numbers(30)}",
        *(f"ALTER TABLE printed {change}" for change in changes),
        LARGE,
    )
    text = f"SELECT * FROM printed WHERE {condition}"
    forms = [tip.problem.statements[-1] for tip in advised(real, text, None).suggestions if tip.problem.statements]
    forms = [form for form in forms if form.startswith("SELECT")]
    assert [sorted(owner.measured(form).rows) for form in forms] == [sorted(owner.measured(text).rows)] * is_rewritten


def output_of(bdops: Bdops, *argv: str) -> str:
    done = bdops("hive", *argv, "--timeout", "60s", timeout_s=300)
    return " ".join((done.stdout + done.stderr).split())


@pytest.mark.parametrize(
    ("kind", "stored", "setting", "condition", "rule", "is_advised"),
    [
        ("int", "ORC", "hive.optimize.index.filter=false", "x = 119000", "SWITCHED_OFF", True),
        ("double", "ORC", "hive.optimize.index.filter=false", "x = 119000", "SWITCHED_OFF", False),
        ("int", "PARQUET", "parquet.column.index.access=false", "x + 1 = 2", "HIDDEN_FILTER", True),
        ("int", "PARQUET", "parquet.column.index.access=true", "x + 1 = 2", "HIDDEN_FILTER", False),
    ],
)
def test_the_settings_of_a_script_decide_whether_an_index_is_safe(
    optional_bdops: Bdops,
    owner: Owner,
    kind: str,
    stored: str,
    setting: str,
    condition: str,
    rule: str,
    is_advised: bool,
) -> None:
    rows = f"SELECT n, cast(n AS {kind}) x FROM {numbers(120_000)}"
    owner.run(f"CREATE EXTERNAL TABLE {owner.own('printed')} STORED AS {stored} AS {rows}")
    text = f"SET {setting}; SELECT n FROM shop.printed WHERE {condition}"
    answer = output_of(optional_bdops, "advise", text, *["--prove"] * (stored == "ORC"))
    assert (rule in answer) == is_advised, answer


def test_the_advice_to_keep_nulls_keeps_them(optional_bdops: Bdops, owner: Owner) -> None:
    owner.run(
        f"CREATE EXTERNAL TABLE {owner.own('printed')} (id int, a int) STORED AS ORC",
        *(f"INSERT INTO printed VALUES {rows}" for rows in ("(1, NULL)", "(2, 1), (3, 2)")),
    )
    text = "SELECT id FROM shop.printed WHERE "
    assert (safe := "(a <> 1 OR a IS NULL)") in output_of(optional_bdops, "advise", text + "a <> 1")
    assert sorted(owner.server.execute(text + safe).rows) == [(1,), (3,)]
    for lossy in ("NOT (a <=> 1)", "a IS DISTINCT FROM 1", "(1 <=> a) = false"):
        assert owner.server.execute(text + lossy).rows == ((3,),)
        assert "always NULL" in output_of(optional_bdops, "advise", text + lossy)
    for right in ("NOT (a <=> id)", "NOT (a <=> 1) OR a IS NULL", "NOT (a <=> NULL)"):
        assert "always NULL" not in output_of(optional_bdops, "advise", text + right)


def test_an_index_of_another_column_is_noted(optional_bdops: Bdops, owner: Owner) -> None:
    owner.run(
        f"CREATE EXTERNAL TABLE {owner.own('printed')} STORED AS PARQUET AS SELECT 1 a, 2 b",
        "ALTER TABLE printed SET TBLPROPERTIES ('parquet.column.index.access'='true')",
        "ALTER TABLE printed REPLACE COLUMNS (b int, a int)",
    )
    text = "SELECT * FROM shop.printed WHERE b = 1"
    assert "read by position" in output_of(optional_bdops, "advise", text)
    rows = [owner.server.execute(text, conf={"hive.optimize.index.filter": on}).rows for on in ("true", "false")]
    assert rows == [(), ((1, 2),)]


@pytest.mark.parametrize(
    ("key", "value", "fails"),
    [
        ("string", "10:00", True),
        ("string", "[y]", True),
        ("string", "a=b", True),
        ("string", "", True),
        ("int", "abc", True),
        ("int", "20260101120000", True),
        ("tinyint", "300", False),
        ("decimal(5,2)", "abc", True),
        ("string", "a, (b)", False),
        ("int", "-2", False),
    ],
)
def test_the_note_predicts_whether_msck_fails(
    optional_bdops: Bdops, owner: Owner, tmp_path: Path, key: str, value: str, fails: bool
) -> None:
    for item in ("1", value):
        (tmp_path / "t" / f"k={item}").mkdir(parents=True)
    owner.run(f"CREATE EXTERNAL TABLE {owner.own('printed')} (id int) PARTITIONED BY (k {key}) LOCATION '{tmp_path}/t'")
    assert ("MSCK fails on" in output_of(optional_bdops, "tables", "shop.printed", "--problems", "--files")) == fails
    with pytest.raises(StatementFailed) if fails else nullcontext():
        owner.run("MSCK REPAIR TABLE printed")


@pytest.mark.parametrize(
    ("stray", "text"),
    [
        ("a=1/rows", "1 file beside its partitions, which no query reads: a=1/rows."),
        ("a=1/b=1/rows", "1 file beside its partitions, which no query reads: a=1/b=1/rows."),
        ("a=1/x=1/", "not named as a=.../b=.../c=...: a=1/x=1."),
        ("a=1/b=2/", ""),
        ("a=2/", ""),
        ("rows", ""),
        ("a=1/_SUCCESS", None),
    ],
)
def test_files_between_partition_levels_are_reported(
    optional_bdops: Bdops, owner: Owner, tmp_path: Path, stray: str, text: str | None
) -> None:
    (tmp_path / "a=1/b=1/c=1").mkdir(parents=True)
    (tmp_path / stray).mkdir() if stray.endswith("/") else (tmp_path / stray).write_text("1\n")
    keys = "PARTITIONED BY (a int, b int, c int)"
    owner.run(f"CREATE EXTERNAL TABLE {owner.own('printed')} (id int) {keys} LOCATION '{tmp_path}'")
    answer = output_of(optional_bdops, "tables", "shop.printed", "--problems", "--files")
    assert (text or "") in answer
    assert (f"MSCK fails on {stray.rstrip('/')}." in answer) == (text is not None), answer
    if text is not None:
        with pytest.raises(StatementFailed):
            owner.run("MSCK REPAIR TABLE printed")
        owner.run(*re.findall(r"`(SET hive.msck[^`]*)`", answer))
    owner.run("MSCK REPAIR TABLE printed")
    assert owner.server.execute("SHOW PARTITIONS printed").rows == (("a=1/b=1/c=1",),)


def test_a_file_that_a_partition_reads_is_not_a_stray(optional_bdops: Bdops, owner: Owner, tmp_path: Path) -> None:
    (tmp_path / "a=1").mkdir()
    (tmp_path / "a=1/rows").write_text("1\n")
    owner.run(
        f"CREATE EXTERNAL TABLE {owner.own('printed')} (id int) PARTITIONED BY (a int, b int) LOCATION '{tmp_path}'",
        f"ALTER TABLE printed ADD PARTITION (a=1, b=1) LOCATION '{tmp_path}/a=1' PARTITION (a=2, b=1)",
    )
    assert "no query reads" not in output_of(optional_bdops, "tables", "shop.printed", "--problems", "--files")


def test_a_load_from_the_tables_own_directory_loses_it(optional_bdops: Bdops, owner: Owner, tmp_path: Path) -> None:
    (folder := tmp_path / "t").mkdir()
    for name in ("new", "old"):
        (folder / name).write_text("1\n")
    owner.run(f"CREATE EXTERNAL TABLE {owner.own('printed')} (id int) LOCATION '{folder}'")
    load = f"LOAD DATA INPATH '{folder}/new' OVERWRITE INTO TABLE shop.printed"
    assert "Never OVERWRITE from the table's own directory" in output_of(optional_bdops, "advise", load)
    with pytest.raises(StatementFailed) as failed:
        owner.run(load)
    assert not list(folder.iterdir())
    (log := tmp_path / "error.txt").write_text(failed.value.message)
    assert "deleted the file" in output_of(optional_bdops, "log", str(log))


def test_no_alter_is_printed_for_a_partition_without_a_name(
    optional_bdops: Bdops, owner: Owner, tmp_path: Path
) -> None:
    (tmp_path / "t" / "k=a").mkdir(parents=True)
    owner.run(
        f"CREATE EXTERNAL TABLE {owner.own('printed')} (id int) PARTITIONED BY (k char(3)) LOCATION '{tmp_path}/t'",
        "MSCK REPAIR TABLE printed",
        "ALTER TABLE printed ADD COLUMNS (s string)",
    )
    (note,) = (note for note in table_notes(optional_bdops, "printed") if "other columns" in note)
    assert ("ADD COLUMNS" in note, "new external table" in note) == (False, True)


@pytest.mark.parametrize(("stored", "wrong"), [(JSON, "PARQUET"), (JSON, "ORC"), ("STORED AS PARQUET", "ORC")])
def test_a_partition_gets_the_format_of_its_files_again(
    optional_bdops: Bdops, owner: Owner, stored: str, wrong: str
) -> None:
    owner.run(
        f"CREATE EXTERNAL TABLE {owner.own('printed')} (id int, s string) PARTITIONED BY (k string) {stored}",
        "INSERT INTO printed PARTITION (k='a') VALUES (1, 'x')",
        f"ALTER TABLE printed PARTITION (k='a') SET FILEFORMAT {wrong}",
    )
    (note,) = (note for note in table_notes(optional_bdops, "printed") if "already: " in note)
    owner.run(*note.partition("already: ")[2].split("; "))
    assert owner.server.execute("SELECT * FROM printed").rows == ((1, "x", "a"),)
    assert table_notes(optional_bdops, "printed") == []


def test_a_copy_is_not_placed_inside_another_table(real: Hive, owner: Owner) -> None:
    for name in ("`printed/x`", "`printed/x_new`"):
        owner.undo.callback(owner.run, f"DROP TABLE IF EXISTS {name}")
        owner.undo.callback(owner.run, f"ALTER TABLE {name} SET TBLPROPERTIES ('external.table.purge'='true')")
    owner.run(
        *(
            f"CREATE EXTERNAL TABLE {name} STORED AS ORC AS SELECT 1 id"
            for name in (owner.own("printed"), "`printed/x`")
        )
    )
    owner.run(*copy(real.table("shop.printed/x", ())))
    assert owner.measured("SELECT id FROM printed").rows == owner.measured("SELECT id FROM `printed/x_new`").rows


@pytest.mark.parametrize(("column", "words"), [("`a,b` int", "prints no copy"), ("s struct<userId:int>", "lower case")])
def test_the_remedy_names_fields_that_a_copy_renames(real: Hive, owner: Owner, column: str, words: str) -> None:
    owner.run(f"CREATE EXTERNAL TABLE {owner.own('printed')} ({column})")
    assert words in with_reason("Write a copy.", real.table("shop.printed", ()))
