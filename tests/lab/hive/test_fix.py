"""Repeated runs of `hive tables --fix` on a warehouse with tables that it cannot fix."""

from __future__ import annotations

from collections.abc import Iterator
from dataclasses import replace
from pathlib import Path
from types import SimpleNamespace
from typing import Any

import pytest

from bdops.components.hive.advisor.tables.fix import analyze, plan_fixes
from bdops.components.hive.advisor.tables.problems import Problem
from bdops.components.hive.lab import warehouse
from bdops.lab.lab import Lab
from tests.conftest import Bdops
from tests.support import job_control
from tests.support.hive.lab.acid import FULL, GO, put
from tests.support.hive.lab.session import Owner, owner

__all__ = ["owner"]

pytestmark = pytest.mark.thorough


@pytest.fixture(autouse=True)
def no_job_left(optional_lab: Lab, optional_bdops: Bdops) -> Iterator[None]:
    yield
    job_control.abort_open(optional_lab, optional_bdops)


def fix(bdops: Bdops, *options: str) -> Any:
    return bdops("hive", "tables", "shop.nightly_*", "--fix", *GO, "-o", "json", *options, timeout_s=400).json


def names(answer: Any, key: str) -> list[str]:
    return [entry["name"] for entry in answer["data"][key]]


def on_text(owner: Owner, folder: Path, kind: str, rows: int) -> None:
    folder.mkdir()
    (folder / "000000_0").write_text("a line of plain text\n" * rows)
    owner.run(f"CREATE EXTERNAL TABLE {owner.own(folder.name)} (s string) STORED AS {kind} LOCATION '{folder}'")


def test_a_refused_table_does_not_hold_up_the_next(optional_bdops: Bdops, owner: Owner) -> None:
    stray = put(owner, "nightly_strays", "insert_only", "000000_0", loads=14)
    put(owner, "nightly_clean", "insert_only", "000000_0", loads=12).unlink()
    done = fix(optional_bdops, "--top", "2")
    assert (names(done, "failed"), names(done, "steps")) == (["shop.nightly_strays/d=1"], ["shop.nightly_clean/d=1"])
    assert (done["errors"][0]["code"], stray.exists()) == ("HIVE_STRAY_FILES", True)


def test_a_single_delta_does_not_take_the_place_of_real_work(
    optional_bdops: Bdops, owner: Owner, tmp_path: Path
) -> None:
    (file,) = warehouse.folder(owner.lab, "tiny").glob("0*")
    (folder := tmp_path / "load").mkdir()
    for n in range(30):
        (folder / f"{n:06}_0").write_bytes(file.read_bytes())
    owner.run(
        f"CREATE TABLE {owner.own('nightly_once')} ({warehouse.COLUMNS}) {FULL}",
        f"LOAD DATA LOCAL INPATH '{folder}' INTO TABLE nightly_once",
    )
    put(owner, "nightly_often", "default", "000000_0", loads=12).unlink()
    assert names(fix(optional_bdops, "--top", "1", "--dry-run"), "waves") == ["shop.nightly_often/d=1"]
    assert "too few files" in optional_bdops("hive", "compact", "shop.nightly_once", *GO, timeout_s=300).stderr


def test_a_minor_compaction_that_hive_refuses_is_not_planned(optional_bdops: Bdops, owner: Owner) -> None:
    (file,) = warehouse.folder(owner.lab, "tiny").glob("0*")
    owner.run(
        f"CREATE TABLE {owner.own('nightly_loaded')} ({warehouse.COLUMNS}) PARTITIONED BY (p bigint) {FULL}",
        *[f"LOAD DATA LOCAL INPATH '{file}' INTO TABLE nightly_loaded PARTITION (p=1)"] * 24,
        f"LOAD DATA LOCAL INPATH '{file}' OVERWRITE INTO TABLE nightly_loaded PARTITION (p=2)",
        *["INSERT INTO nightly_loaded PARTITION (p=2) SELECT * FROM tiny"] * 12,
    )
    done = optional_bdops("hive", "tables", "shop.nightly_loaded", "--fix", *GO, timeout_s=400)
    output = " ".join((done.stdout + done.stderr).split())
    assert (done.returncode, "leaves out shop.nightly_loaded/p=1." in output) == (0, True), output
    assert "p=2 is compacted" in output
    argv = ("hive", "compact", "shop.nightly_loaded", "--partition", "p=1", "--minor", *GO)
    assert "raw format" in " ".join(optional_bdops(*argv, timeout_s=300).stderr.split())


def test_a_broken_table_does_not_hold_up_the_next(optional_bdops: Bdops, owner: Owner, tmp_path: Path) -> None:
    on_text(owner, tmp_path / "nightly_bad", "ORC", 300_000)
    on_text(owner, tmp_path / "nightly_good", "TEXTFILE", 200_000)
    without = fix(optional_bdops, "--exclude", "shop.*_BAD", "--top", "1", "--dry-run")
    assert fix(optional_bdops, "--exclude", "nightly_bad")["errors"][0]["code"] == "USAGE"
    first, second = fix(optional_bdops), fix(optional_bdops)
    assert names(first, "steps") == names(without, "waves") == ["statistics of shop.nightly_good"]
    assert "Malformed ORC" in (message := first["errors"][0]["message"])
    assert "\n" not in message
    still_open = [entry["job"] for entry in optional_bdops("jobs", "list", "--open", "-o", "json").json["data"]["jobs"]]
    assert [entry["data"]["job"] in still_open for entry in (first, second)] == [False, True]


def test_no_compaction_follows_a_failure_in_local_mode(optional_bdops: Bdops, owner: Owner, tmp_path: Path) -> None:
    on_text(owner, tmp_path / "nightly_bad", "ORC", 1000)
    owner.run("ALTER TABLE nightly_bad SET TBLPROPERTIES ('totalSize'='9000000000', 'DO_NOT_UPDATE_STATS'='true')")
    put(owner, "nightly_clean", "insert_only", "000000_0", loads=12).unlink()
    done = fix(optional_bdops, "--top", "2", "--accept-risk", "HIVE_LOCAL_TEZ")
    assert names(done, "failed") == ["statistics of shop.nightly_bad", "shop.nightly_clean/d=1"]
    assert "has just failed" in done["data"]["failed"][1]["why"]


def test_the_count_stays_right_with_text_partitions(optional_bdops: Bdops, owner: Owner, tmp_path: Path) -> None:
    (file := tmp_path / "rows").write_text("1\n2\n")
    owner.run(
        f"CREATE TABLE {owner.own('nightly_mixed')} (id int) PARTITIONED BY (p int) STORED AS TEXTFILE"
        " TBLPROPERTIES ('transactional'='true', 'transactional_properties'='insert_only')",
        "ALTER TABLE nightly_mixed ADD PARTITION (p=2)",
        f"LOAD DATA LOCAL INPATH '{file}' INTO TABLE nightly_mixed PARTITION (p=2)",
        "ALTER TABLE nightly_mixed SET FILEFORMAT PARQUET",
    )
    owner.run("SET hive.stats.autogather=false", "INSERT INTO nightly_mixed VALUES (3, 1), (4, 3)")
    done, hive = fix(optional_bdops), owner.lab.deployment("hive")
    assert owner.measured("SELECT count(*) FROM nightly_mixed").rows == ((4,),)
    good = [f"statistics of shop.nightly_mixed/p={p}" for p in (1, 3)]
    assert sorted(names(done, "steps")) == good

    # Of many partitions, the overview compares only some. The plan and the step look for themselves.
    parts = ("p=1", "p=2", "p=3")
    texts = tuple(f"ANALYZE TABLE shop.nightly_mixed PARTITION ({part}) COMPUTE STATISTICS" for part in parts)
    unseen = Problem(
        rule="NO_STATISTICS",
        table="shop.nightly_mixed",
        what="",
        remedy="",
        cost_bytes=0,
        parts=parts,
        statements=texts,
    )
    targets = plan_fixes(hive, [unseen], 1).targets
    assert [target.args["statement"] for target in targets] == [texts[0], texts[2]]
    step: Any = replace(targets[0], args={**targets[0].args, "partition": "p=2", "statement": texts[1]})
    messages: list[str] = []
    context: Any = SimpleNamespace(say=messages.append)
    analyze(hive, step, context)
    assert "not analyzed" in messages[0]


def test_unusual_tables_are_fixed_once(optional_bdops: Bdops, owner: Owner, tmp_path: Path) -> None:
    schema = '{"type":"record","name":"r","fields":[{"name":"id","type":"int"},{"name":"n","type":"null"}]}'
    columns = [f"a_column_with_a_long_name_{n}" for n in range(20)]
    (folder := tmp_path / "csv").mkdir()
    (folder / "header").write_text(",".join(columns) + "\n")
    owner.run(
        f"CREATE EXTERNAL TABLE {owner.own('nightly_header')} ({' int, '.join(columns)} int) STORED AS TEXTFILE"
        f" LOCATION '{folder}' TBLPROPERTIES ('skip.header.line.count'='1')",
        "SET hive.stats.autogather=false",
        f"CREATE EXTERNAL TABLE {owner.own('nightly_void')} STORED AS AVRO"
        f" TBLPROPERTIES ('avro.schema.literal'='{schema}')",
        "INSERT INTO nightly_void SELECT 1, NULL",
    )
    assert len(names(fix(optional_bdops), "steps")) == 2
    assert names(fix(optional_bdops, "--dry-run"), "waves") == []


@pytest.mark.parametrize(
    ("kind", "value", "key"),
    [
        ("TABLE", "struct(1)", None),
        ("EXTERNAL TABLE", "current_timestamp AS seen, struct(1)", None),
        ("TABLE", "array(1)", "IF(id % 2 = 0, 'a b', NULL)"),
        ("EXTERNAL TABLE", "map(1, 1)", "DATE '2026-01-07'"),
        ("EXTERNAL TABLE", "array(1)", "CAST(1.5 AS decimal(5, 2))"),
        ("EXTERNAL TABLE", "array(1)", "CAST('a' AS char(3))"),
        ("EXTERNAL TABLE", "array(1)", "TIMESTAMP '2026-01-07 10:00:00'"),
        ("EXTERNAL TABLE", "array(1)", "IF(id % 2 = 0, 1, NULL)"),
    ],
)
def test_columns_are_analyzed_once(optional_bdops: Bdops, owner: Owner, kind: str, value: str, key: str | None) -> None:
    rows = f"SELECT id, {value} AS extra{f', {key} AS p' if key else ''} FROM orders"
    made = f"CREATE {kind} {owner.own('nightly_nested')} {'PARTITIONED BY (p)' if key else ''} STORED AS ORC"
    owner.run(f"{made} AS {rows} WHERE false", f"INSERT INTO nightly_nested {rows}")
    count = "SELECT count(*), min(id), max(id) FROM nightly_nested"
    before = owner.server.execute(count).rows
    asked = ("hive", "tables", "shop.nightly_nested", "--problems")
    assert "--column-statistics --fix" in " ".join(optional_bdops(*asked).stdout.split())
    assert not fix(optional_bdops, "--dry-run")["data"].get("waves"), "only on request"
    assert names(fix(optional_bdops, "--column-statistics"), "steps")[0].startswith("statistics of shop.nightly_nested")
    assert "no_column_statistics" not in " ".join(optional_bdops(*asked).stdout.split())
    assert owner.server.execute(count).rows == before
    if not key:
        described = owner.server.execute("DESCRIBE FORMATTED nightly_nested").rows
        (marks,) = (str(row) for row in described if "COLUMN_STATS_ACCURATE" in str(row))
        assert ("id" in marks, "seen" in marks) == (True, False)


def twelve_loads(owner: Owner, tables: dict[str, str]) -> None:
    """`tables` has the PARTITION clause of each."""
    inserts = " ".join(f"INSERT INTO {name} {partition} SELECT id" for name, partition in tables.items())
    owner.run(*[f"FROM (SELECT 1 id) one {inserts}"] * 12)


def test_the_plan_warns_of_a_table_with_directories_for_its_skew(optional_bdops: Bdops, owner: Owner) -> None:
    owner.run(
        f"CREATE TABLE {owner.own('nightly_skewed')} (id int) SKEWED BY (id) ON (1) STORED AS DIRECTORIES "
        "STORED AS ORC TBLPROPERTIES ('transactional'='true', 'transactional_properties'='insert_only')"
    )
    assert "STORED AS DIRECTORIES" in optional_bdops("hive", "compact", "shop.nightly_skewed", "--dry-run").stdout


def test_tables_that_hive_compacts_badly_are_fixed_or_skipped(optional_bdops: Bdops, owner: Owner, eventually) -> None:
    """Hive keeps the old number of files of the first two, and fails each major compaction of the others."""
    full = "STORED AS ORC TBLPROPERTIES ('transactional'='true', 'no_auto_compaction'='true')"
    appended = full.replace(")", ", 'transactional_properties'='insert_only')")
    owner.run(
        f"CREATE TABLE {owner.own('nightly_appended')} (id int) {appended}",
        f"CREATE TABLE {owner.own('nightly_hours')} (id int) PARTITIONED BY (p string) {full}",
        f"CREATE TABLE {owner.own('nightly_long')} (id int) PARTITIONED BY (p bigint) {full}",
        f"CREATE TABLE {owner.own('nightly_both')} (id int) PARTITIONED BY (p bigint) {appended}",
        f"CREATE TABLE {owner.own('nightly_sorted')} (id int) CLUSTERED BY (id) SORTED BY (id) INTO 1 BUCKETS "
        + appended,
    )
    parts = {"appended": "", "hours": "PARTITION (p='10:00')", "long": "PARTITION (p=1)", "sorted": ""}
    parts["both"] = parts["long"]
    twelve_loads(owner, {f"nightly_{name}": part for name, part in parts.items()})
    plan = optional_bdops("hive", "compact", "shop.nightly_hours", "--partition", "p=10:00", "--dry-run")
    assert "p=10%3A00" in plan.stdout
    assert "as it has SORTED BY" in optional_bdops("hive", "compact", "shop.nightly_sorted", "--dry-run").stdout
    done = fix(optional_bdops)
    assert (len(names(done, "steps")), done["errors"]) == (4, [])

    def left() -> set[str]:
        fix(optional_bdops)  # Its ANALYZE waits for the cleaner.
        data = optional_bdops("hive", "tables", "shop.nightly_*", "--problems", "-o", "json").json
        return {entry["table"] for entry in data["data"]["problems"]}

    eventually(lambda: left() == {"shop.nightly_sorted"}, 300)
    assert [owner.measured(f"SELECT count(*) FROM nightly_{name}").rows[0][0] for name in parts] == [12] * 5
