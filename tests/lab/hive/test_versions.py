"""A person's own rewrite against the old statement, and the progress of a slow one. `-s` prints the counters."""

from __future__ import annotations

from collections.abc import Callable
from pathlib import Path
from typing import Any

import pytest

from bdops.components.hive.advisor.examine import Hive
from bdops.components.hive.lab import warehouse
from tests.conftest import Bdops
from tests.support.hive.lab.session import Owner, advised, owner, problem_of, real

__all__ = ["owner", "real"]

pytestmark = pytest.mark.thorough

Against = Callable[..., tuple[int, dict[str, Any]]]
SUM = "SELECT sum(amount) FROM events"


@pytest.fixture
def against(optional_bdops: Bdops, tmp_path: Path) -> Against:
    def run(old: str, new: str, *more: str) -> tuple[int, dict[str, Any]]:
        (file := tmp_path / "old.sql").write_text(old)
        how = ("--against", str(file), "--prove", "--database", "shop", "--detailed-exitcode", "-o", "json")
        done = optional_bdops("hive", "advise", new, *how, *more, timeout_s=600)
        (change,) = done.json["data"]["changes"]
        print(change)
        return done.returncode, change

    return run


def test_both_read_the_same_part_of_a_large_table(against: Against) -> None:
    old, new = f"{SUM} WHERE ds = (SELECT max(ds) FROM events)", f"{SUM} WHERE ds = '2026-01-30'"
    code, change = against(old, new, "--read-at-most", "1MiB")
    assert (code, change["proof"]["verdict"]) == (0, "proved")
    assert "of 30 partitions" in change["proof"]["on"]


def test_a_gain_outside_of_the_part_that_is_run_is_not_denied(against: Against, owner: Owner) -> None:
    """Of 100 partitions the new one reads 30. Only the newest 32 are run."""
    table = owner.own("by_number")
    owner.run(
        f"CREATE EXTERNAL TABLE {table} (id int) PARTITIONED BY (n int) STORED AS ORC "
        "TBLPROPERTIES ('external.table.purge'='true')",
        f"INSERT INTO {table} SELECT i, i + 100 FROM (SELECT posexplode(split(space(99), ' ')) AS (i, x)) t",
    )
    code, change = against(f"SELECT id FROM {table} WHERE id >= 70", f"SELECT id FROM {table} WHERE n >= 170")
    assert (code, change["proof"]["equal"]) == (0, True)
    assert (change["proof"]["verdict"], change["proof"]["partitions"]) == ("not compared", [100, 30])


def test_the_newest_partitions_of_a_number_are_its_largest(against: Against, owner: Owner) -> None:
    table = owner.own("by_batch")
    owner.run(
        f"CREATE EXTERNAL TABLE {table} (id int) PARTITIONED BY (n int) STORED AS ORC "
        "TBLPROPERTIES ('external.table.purge'='true')",
        f"INSERT INTO {table} SELECT i, i + 61 FROM (SELECT posexplode(split(space(44), ' ')) AS (i, x)) t",
    )
    code, change = against(f"SELECT sum(id) FROM {table}", f"SELECT sum(if(n >= 100, 0, id)) FROM {table}")
    assert (code, change["proof"]["verdict"]) == (6, "results differ")
    code, change = against(*(f"SELECT sum(id) FROM {table} WHERE id = {n}" for n in (5, 6)))
    assert (code, "only NULL and 0" in change["not_proved"]) == (3, True)


def test_a_subquery_above_a_view_is_named_as_the_cause(real: Hive, owner: Owner) -> None:
    owner.undo.callback(owner.run, "DROP VIEW IF EXISTS all_events")
    owner.run("CREATE VIEW all_events AS SELECT * FROM events")
    text = "SELECT sum(amount) FROM all_events WHERE ds = (SELECT max(ds) FROM all_events)"
    assert any("a subquery gives the value" in tip.problem.what for tip in advised(real, text, None).suggestions)


def test_other_rows_fail_a_merge_request(against: Against) -> None:
    code, change = against(f"{SUM} WHERE ds = '2026-01-07'", f"{SUM} WHERE ds = '2026-01-08'")
    assert (code, change["proof"]["verdict"]) == (6, "results differ")


@pytest.mark.parametrize(
    ("old", "new", "words"),
    [
        (SUM, "SELECT sum(amount) FROM tiny", "different tables"),
        ("SELECT id FROM tiny", "SELECT reflect('java.lang.Math', 'abs', id) FROM tiny", "code of its own"),
        ("DELETE FROM accounts WHERE id = 1", "DELETE FROM accounts WHERE id = 2", "only a SELECT"),
        (f"{SUM} WHERE ds = (SELECT min(ds) FROM events)", f"{SUM} WHERE ds = '2026-01-28'", "asks for MIN(ds)"),
        ("SELECT id FROM tiny; SELECT code FROM tiny", "SELECT amount FROM tiny", "cannot pair"),
    ],
)
def test_what_cannot_be_compared_is_unknown(against: Against, old: str, new: str, words: str) -> None:
    code, change = against(old, new, "--read-at-most", "1MiB")
    assert (code, change["proof"]) == (3, None)
    assert words in change["not_proved"]


def test_an_insert_writes_nothing(against: Against, owner: Owner) -> None:
    owner.run(f"CREATE EXTERNAL TABLE {owner.own('kept')} (id bigint)")
    _, change = against("INSERT INTO kept SELECT id FROM tiny", "INSERT INTO kept SELECT DISTINCT id FROM tiny")
    assert change["proof"]["equal"]
    assert owner.server.execute("SELECT id FROM kept").rows == ()


def test_separating_nulls_from_a_join_halves_its_bytes_if_most_keys_are_null(
    against: Against, real: Hive, owner: Owner
) -> None:
    made = "SELECT if(id % 10 = 0, id, NULL) ref, concat(code, md5(code), sha1(code)) code FROM orders"
    owner.run(f"CREATE EXTERNAL TABLE {owner.own('guests')} STORED AS ORC AS {made}")
    joined = "FROM guests a LEFT JOIN orders b ON a.ref = b.id"
    assert problem_of(real, "SKEWED_KEY", old := f"SELECT max(a.code), max(b.code) {joined}")
    new = (
        f"SELECT max(x), max(y) FROM (SELECT a.code x, b.code y {joined} WHERE a.ref IS NOT NULL"
        " UNION ALL SELECT code x, NULL y FROM guests WHERE ref IS NULL) joined"
    )
    assert against(old, new)[1]["proof"]["verdict"] == "proved"


def test_a_merged_copy_halves_the_bytes_of_files_with_few_rows(against: Against, real: Hive, owner: Owner) -> None:
    """Each file has ten rows of its own, as a writer leaves them that commits every few seconds."""
    owner.own("drops_new")
    owner.run(f"CREATE EXTERNAL TABLE {owner.own('drops')} ({warehouse.COLUMNS}) STORED AS ORC")
    for n, file in enumerate(owner.files_of_ten_rows(150)):
        file.rename(warehouse.folder(owner.lab, "drops") / f"{n:06}_0")
    old = "SELECT country, sum(amount), max(code) FROM drops GROUP BY country"
    owner.run(*problem_of(real, "SMALL_FILES", old).statements)
    assert against(old, old.replace("drops", "drops_new"))[1]["proof"]["verdict"] == "proved"


def test_the_log_of_a_slow_statement_names_its_one_task(optional_bdops: Bdops, owner: Owner, tmp_path: Path) -> None:
    slow = owner.measured("SELECT count(reflect('java.lang.Thread', 'sleep', 70L + id % 2)) FROM tiny")
    (file := tmp_path / "beeline.out").write_text("\n".join(slow.log))
    (row,) = optional_bdops("hive", "log", str(file), "-o", "json").json["data"]["messages"]
    assert "Map 1 worked with only 1 task" in row["means"]


ALL = "SELECT id FROM events"
DAY, NEXT_DAY = (f"{ALL} WHERE ds = '2026-01-0{day}'" for day in (7, 8))
STAGED = "CREATE TEMPORARY TABLE s AS SELECT user_id, count(*) n FROM events GROUP BY user_id; SELECT"
JOINED = f"{STAGED} country, sum(n) FROM s JOIN events e ON e.user_id = s.user_id"
BY_ID, BY_COUNTRY = "SELECT id FROM orders WHERE id = 7", "SELECT country, sum(amount) s FROM orders GROUP BY country"


@pytest.mark.parametrize(
    ("old", "new", "code", "times"),
    [
        (DAY, f"{ALL} LIMIT 1000000", 6, 30),
        (DAY, f"{ALL} LIMIT 50000", 6, 5),
        (f"{DAY} LIMIT 50000", DAY, 0, 1),
        (f"{ALL} LIMIT 10", f"{ALL} LIMIT 100", 0, 0),
        (f"{BY_ID}; {DAY}", f"{BY_ID}; {ALL} WHERE ds <= '2026-01-10'", 6, 10),
        (f"ALTER VIEW v AS {DAY}", f"ALTER VIEW v AS {ALL}", 6, 30),
        (BY_ID, f"{BY_ID} UNION ALL SELECT max(user_id) FROM orders WHERE amount > 3", 6, 2),
        (f"{DAY} OR ds = '2026-01-08'", f"{DAY} UNION ALL {NEXT_DAY}", 0, 1),
        (BY_COUNTRY, f"CREATE TEMPORARY TABLE tmp AS {BY_COUNTRY}; SELECT * FROM tmp", 0, 1),
        (f"{ALL} WHERE id > 5", f"{ALL} WHERE id > 6", 0, 1),
        (f"{ALL} WHERE id > 5 AND ds < '2026-01-25'", f"{ALL} WHERE id > 5", 6, 1.25),
        (f"{JOINED} WHERE ds = '2026-01-07' GROUP BY country", f"{JOINED} GROUP BY country", 6, 30),
        (f"{STAGED} sum(n) AS total FROM s", f"{STAGED} sum(n) AS events FROM s", 0, 1),
        (f"{STAGED} n FROM s", f"{STAGED} n FROM s WHERE n IN (SELECT id FROM tiny)", 0, 1),
        (f"{ALL} WHERE id > 5", f"CREATE TEMPORARY TABLE s AS {ALL} WHERE id > 5; SELECT max(id) FROM s", 0, 1),
        (f"INSERT INTO a {DAY}; INSERT INTO b {ALL}", f"INSERT INTO a {ALL}", 6, 30),
    ],
)
def test_a_merge_request_fails_for_what_it_makes_worse(
    optional_bdops: Bdops, tmp_path: Path, old: str, new: str, code: int, times: float
) -> None:
    (file := tmp_path / "old.sql").write_text(old)
    how = ("--against", str(file), "--database", "shop", "--detailed-exitcode", "-o", "json")
    done = optional_bdops("hive", "advise", new, *how, timeout_s=300)
    most = max(pair["times_as_much"] or 0 for pair in done.json["data"]["pairs"])
    assert (done.returncode, most) == (code, pytest.approx(times, rel=0.1)), done.stdout


def test_a_running_count_of_distinct_values_is_a_sum_of_first_days(against: Against, real: Hive) -> None:
    window = "count(DISTINCT amount) OVER (ORDER BY ds)"
    assert "where each value comes first" in problem_of(real, "WINDOW_OF_ALL", f"SELECT {window} FROM events").remedy
    rows = "FROM events WHERE ds <= '2026-01-03'"
    first = f"SELECT min(ds) ds, 1 n {rows} AND amount IS NOT NULL GROUP BY amount"
    first += f" UNION ALL SELECT DISTINCT ds, 0 n {rows}"
    new = f"SELECT ds, sum(n) OVER (ORDER BY ds) FROM (SELECT ds, sum(n) n FROM ({first}) f GROUP BY ds) d"
    _, change = against(f"SELECT DISTINCT ds, n FROM (SELECT ds, {window} n {rows}) w", new)
    assert change["proof"]["equal"]
