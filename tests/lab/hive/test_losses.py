"""Some compactions and copies of Hive lose data. bdops asks for none of them."""

from __future__ import annotations

import shutil
from collections.abc import Callable
from concurrent.futures import ThreadPoolExecutor
from pathlib import Path
from typing import Any

import pytest

from bdops.components.hive.advisor.examine import Hive
from bdops.components.hive.advisor.tables.catalog import locations
from bdops.components.hive.advisor.tables.statements import copy
from bdops.components.hive.client.server import Server, StatementFailed
from bdops.components.hive.lab import servers, warehouse
from bdops.components.hive.settings import SERVER
from tests.conftest import Bdops
from tests.support.hive.lab.acid import FULL, GO, TEXT, fetched, filled, put
from tests.support.hive.lab.session import Owner, owner, problem_of, real
from tests.support.hive.lab.table_cases import test_one_delta_of_each_kind_is_too_few_for_a_minor_compaction
from tests.support.hive.queries import BAD
from tests.support.plan_files import UNCHECKED, saved

__all__ = ["owner", "real", "test_one_delta_of_each_kind_is_too_few_for_a_minor_compaction"]

pytestmark = pytest.mark.thorough


@pytest.mark.parametrize(
    ("kind", "path", "base", "how"),
    [
        # https://51cto.com/article/708739.html, with a transactional table
        ("insert_only", "ids.orc", False, ()),
        ("insert_only", "more/000000_0", False, ()),
        ("insert_only", "000000_0", True, ("--minor",)),
        ("default", "000000_0", True, ()),
    ],
)
def test_a_compaction_is_refused(
    optional_bdops: Bdops, owner: Owner, kind: str, path: str, base: bool, how: tuple[str, ...]
) -> None:
    put(owner, "strays", kind, path, base=base)
    done = optional_bdops("hive", "compact", "shop.strays", "--partition", "d=1", *how, *GO, timeout_s=300)
    assert (done.returncode, "HIVE_STRAY_FILES" in done.stderr) == (5, True), done.stderr
    assert path.partition("/")[0] in done.stderr


def test_fix_is_refused_too_and_the_risk_is_real(
    optional_bdops: Bdops, owner: Owner, eventually: Callable[..., Any]
) -> None:
    stray = put(owner, "risked", "insert_only", "000000_0", loads=12)
    argv = ("hive", "tables", "shop.risked", "--fix", "--top", "1", *GO)
    assert optional_bdops(*argv, timeout_s=300).returncode == 5
    done = optional_bdops(*argv, "--accept-risk", "HIVE_STRAY_FILES", timeout_s=300)
    assert done.returncode == 0, done.stderr
    eventually(lambda: not stray.exists(), 300)
    assert owner.measured("SELECT count(id + 1) FROM risked").rows == ((12_000,),)


def test_the_files_of_a_converted_table_are_merged(optional_bdops: Bdops, owner: Owner) -> None:
    put(owner, "converted", "default", "000000_0")
    done = optional_bdops("hive", "compact", "shop.converted", "--partition", "d=1", *GO, timeout_s=300)
    assert done.returncode == 0, done.stderr
    assert owner.measured("SELECT count(id + 1) FROM converted").rows == ((3000,),)


def test_a_directory_that_cannot_be_listed_is_not_called_clean(optional_bdops: Bdops, owner: Owner) -> None:
    put(owner, "unlisted", "default", "000000_0")
    argv = ("hive", "compact", "shop.unlisted", "--partition", "d=a}b", "--dry-run", *GO)
    done = optional_bdops(*argv)
    assert (done.returncode, "HIVE_FOLDER_UNKNOWN" in done.stderr) == (5, True), done.stderr
    assert optional_bdops(*argv, "--accept-risk", "HIVE_FOLDER_UNKNOWN").returncode == 0


@pytest.mark.parametrize(
    ("path", "value"), [("ids.orc", "'a--b'"), ("000000_0", "'a '"), ("more/000000_0", "'Seattle, WA'")]
)
def test_a_foreign_file_inside_a_delta_is_seen(optional_bdops: Bdops, owner: Owner, path: str, value: str) -> None:
    argv = (*filled(owner, "string", value), "--dry-run")
    assert optional_bdops(*argv).returncode == 0
    stray = min(servers.warehouse(owner.lab).glob("managed/shop.db/keyed/*/delta_*")) / path
    stray.parent.mkdir(exist_ok=True)
    shutil.copyfile(next(warehouse.folder(owner.lab, "tiny").glob("0*")), stray)
    done = optional_bdops(*argv)
    assert (done.returncode, "HIVE_STRAY_FILES" in done.stderr, path in done.stderr) == (5, True, True), done.stderr


@pytest.mark.parametrize(
    ("key", "value", "stored", "change", "rule"),
    [
        ("int", "NULL", FULL, "", "HIVE_ROWS_LOST"),
        ("string", r"'a\\b'", FULL, "", "HIVE_ROWS_LOST"),
        ("int", "1", TEXT, "SET SERDEPROPERTIES ('field.delim'='|')", "HIVE_ROWS_LOST"),
        ("int", "1", TEXT, "SET TBLPROPERTIES ('skip.header.line.count'='1')", "HIVE_ROWS_LOST"),
        ("int", "1", TEXT, "SET SERDEPROPERTIES ('serialization.null.format'='')", "HIVE_ROWS_LOST"),
        ("int", "1", FULL, "CHANGE id id varchar(1)", "HIVE_FIELDS_LOST"),
        *(
            ("int", "1", TEXT.replace("TEXTFILE", kind), "", "HIVE_FIELDS_LOST")
            for kind in ("TEXTFILE", "SEQUENCEFILE", "AVRO", "PARQUET")
        ),
    ],
)
def test_a_compaction_that_changes_rows_is_refused(
    optional_bdops: Bdops, owner: Owner, key: str, value: str, stored: str, change: str, rule: str
) -> None:
    argv = filled(owner, key, value, stored)
    if change:
        owner.run(f"ALTER TABLE keyed {change}")
    done = optional_bdops(*argv, "--dry-run")
    assert (done.returncode, rule in done.stderr) == (5, True), done.stderr


@pytest.mark.parametrize(
    ("key", "value"),
    [
        *(("string", "NULL"), ("string", "'a/b:c'"), ("varchar(9)", "'a'"), ("char(4)", "'a'"), ("int", "-7")),
        *(("date", "'2026-01-07'"), ("timestamp", "'2026-01-07 01:02:03.5'")),
        *(("float", "0.1"), ("double", "0.1"), ("boolean", "false"), ("string", "'New York'")),
        *(("string", f"'{text}'") for text in ("Seattle, WA", "a;b", "(R&D)", "a--b", "नमस्ते", "a  $b`|<~!> ")),
    ],
)
def test_a_compaction_that_is_allowed_keeps_the_rows(
    optional_bdops: Bdops, owner: Owner, eventually: Callable[..., Any], key: str, value: str
) -> None:
    done = optional_bdops(*filled(owner, key, value), timeout_s=300)
    assert done.returncode == 0, done.stderr
    # Until the cleaner has run, a query may still read the old files.
    eventually(lambda: not any(servers.warehouse(owner.lab).glob("managed/shop.db/keyed/*/delta_*")), 120)
    assert owner.measured("SELECT count(id + 1) FROM keyed").rows == ((2,),)


@pytest.mark.parametrize(("key", "value"), [("int", "NULL"), ("string", r"'a\\b'")])
def test_a_minor_compaction_keeps_what_a_major_one_loses(
    optional_bdops: Bdops, owner: Owner, eventually: Callable[..., Any], key: str, value: str
) -> None:
    done = optional_bdops(*filled(owner, key, value), "--minor", timeout_s=300)
    assert done.returncode == 0, done.stderr
    eventually(lambda: len([*servers.warehouse(owner.lab).glob("managed/shop.db/keyed/*/delta_*")]) == 1, 120)
    assert owner.measured("SELECT count(id + 1) FROM keyed").rows == ((2,),)


@pytest.mark.parametrize(
    ("key", "first", "other"), [("double", "1.0", "1"), ("boolean", "true", "yes"), ("int", "1", "01")]
)
def test_a_compaction_that_doubles_rows_is_refused(
    optional_bdops: Bdops, owner: Owner, key: str, first: str, other: str
) -> None:
    owner.run(
        f"CREATE TABLE {owner.own('twins')} (id int) PARTITIONED BY (p string, q double) {FULL}",
        *(f"INSERT INTO twins VALUES (1, '{value}', 1.5)" for value in (first, first, other)),
        f"ALTER TABLE twins PARTITION COLUMN (p {key})",
    )
    argv = ("hive", "compact", "shop.twins", "--partition", f"p={first}/q=1.5", *GO)
    done = optional_bdops(*argv, "--dry-run")
    assert (done.returncode, "there twice" in done.stderr) == (5, True), done.stderr
    assert optional_bdops(*argv, "--accept-risk", "HIVE_ROWS_LOST", timeout_s=300).returncode == 0
    assert owner.measured("SELECT count(id + 1) FROM twins").rows == ((4,),)


def test_a_partition_that_is_dropped_after_the_plan_is_called_gone(
    optional_bdops: Bdops, owner: Owner, tmp_path: Path
) -> None:
    start = saved(optional_bdops, tmp_path, *filled(owner, "int", "1")[: -len(GO)])
    owner.run("ALTER TABLE keyed DROP PARTITION (p=1)")
    try:
        done = optional_bdops(*start, *UNCHECKED, timeout_s=300)
        assert (done.returncode, "the partition p=1 is gone" in done.stderr) == (0, True), done.stderr
    finally:
        optional_bdops("jobs", "abort")


@pytest.mark.parametrize(("earlier", "code", "words"), [(0, 7, "none of the 2 deltas"), (2, 0, "except for 2 deltas")])
def test_deltas_behind_an_open_write_are_not_called_compacted(
    optional_bdops: Bdops, owner: Owner, eventually: Callable[..., Any], earlier: int, code: int, words: str
) -> None:
    insert = "INSERT INTO behind VALUES (1)"
    slow = "INSERT INTO shop.behind SELECT length(reflect('java.lang.Thread', 'sleep', 60000L + n)) "
    slow += "FROM (SELECT explode(array(0)) AS n) t"
    owner.run(f"CREATE TABLE {owner.own('behind')} (id int) {FULL}", *[insert] * earlier)
    with Server(servers.instance(owner.lab, SERVER, "node4"), timeout_s=180) as other, ThreadPoolExecutor(1) as beside:
        writing = beside.submit(other.execute, slow, deadline_s=180)
        eventually(lambda: "SHARED" in str(owner.server.execute("SHOW LOCKS behind").rows), 60)
        owner.run(insert, insert)
        done = optional_bdops("hive", "compact", "shop.behind", *GO, timeout_s=300)
        was_open = not writing.done()
    optional_bdops("jobs", "abort")
    assert (was_open, done.returncode, words in done.stderr) == (True, code, True), done.stderr


@pytest.mark.parametrize(("is_held", "code", "words"), [(True, 7, "merged none of"), (False, 0, "nothing to merge")])
def test_cleaning_an_aborted_delta_is_not_a_compaction(
    optional_bdops: Bdops, owner: Owner, eventually: Callable[..., Any], is_held: bool, code: int, words: str
) -> None:
    rows = "INSERT INTO shop.aborted SELECT {} FROM (SELECT explode(array(0, 1)) AS n) t".format
    slow = rows("length(reflect('java.lang.Thread', 'sleep', 90000L * n))")
    owner.run(f"CREATE TABLE {owner.own('aborted')} (id int) {FULL}", rows("n"))
    with pytest.raises(StatementFailed):
        owner.run(rows("if(assert_true(n = 0) IS NULL, n, 0)"))
    folder = servers.warehouse(owner.lab) / "managed" / "shop.db" / "aborted"
    # Hive has removed its files, as it cannot after a crash.
    shutil.copytree(min(folder.glob("delta_*")), folder / "delta_0000002_0000002_0000", dirs_exist_ok=True)
    with Server(servers.instance(owner.lab, SERVER, "node4"), timeout_s=180) as other, ThreadPoolExecutor(1) as beside:
        if is_held:
            beside.submit(other.execute, slow, deadline_s=180)
            eventually(lambda: "SHARED" in str(owner.server.execute("SHOW LOCKS aborted").rows), 60)
            owner.run(rows("n"), rows("n"))
        done = optional_bdops("hive", "compact", "shop.aborted", *GO, timeout_s=300)
    optional_bdops("jobs", "abort")
    assert (done.returncode, words in done.stderr) == (code, True), done.stderr


def test_a_minor_compaction_repairs_deletes_after_fewer_buckets(
    optional_bdops: Bdops, owner: Owner, tmp_path: Path
) -> None:
    rows = "INSERT INTO fewer SELECT {} + n FROM (SELECT explode(array(1, 2, 3, 4, 5, 6)) AS n) t".format
    owner.run(f"CREATE TABLE {owner.own('fewer')} (id int) CLUSTERED BY (id) INTO 4 BUCKETS {FULL}", rows(0), rows(6))
    owner.run("ALTER TABLE fewer CLUSTERED BY (id) INTO 2 BUCKETS", "DELETE FROM fewer WHERE id <= 8")
    with pytest.raises(StatementFailed) as failed:
        owner.measured("SELECT count(id + 1) FROM fewer")
    (log := tmp_path / "error").write_text(str(failed.value))
    assert "TABLE --minor" in " ".join(optional_bdops("hive", "log", str(log)).stdout.split())
    assert optional_bdops("hive", "compact", "shop.fewer", "--minor", *GO, timeout_s=300).returncode == 0
    assert owner.measured("SELECT count(id + 1) FROM fewer").rows == ((4,),)


def test_a_copy_does_not_replace_the_files_of_an_earlier_one(real: Hive, owner: Owner) -> None:
    name, new, live = map(owner.own, ("copied", "copied_new", "copied_live"))
    owner.run(f"CREATE EXTERNAL TABLE {name} AS SELECT 1 id")
    statements = copy(real.table(f"shop.{name}", ()))
    owner.run(*statements, f"ALTER TABLE {new} RENAME TO {live}", f"INSERT INTO {live} VALUES (2)")
    with pytest.raises(StatementFailed, match="non-empty directory"):
        owner.run(*statements)
    assert len(owner.measured(f"SELECT id FROM {live}").rows) == 2


def test_no_compaction_runs_inside_hiveserver2_unless_that_is_allowed(
    optional_bdops: Bdops, owner: Owner, tmp_path: Path
) -> None:
    inventory = owner.lab.inventory.read_text().replace("compact_in_local_mode: true", "compact_in_local_mode: false")
    (file := tmp_path / "inventory.yaml").write_text(inventory)
    argv = (*filled(owner, "int", "1"), "--dry-run")
    done = optional_bdops(*argv, BDOPS_INVENTORY=str(file))
    assert (done.returncode, "Tez runs inside" in done.stderr) == (5, True), done.stderr
    assert optional_bdops(*argv, "--accept-risk", "HIVE_LOCAL_TEZ", BDOPS_INVENTORY=str(file)).returncode == 0


def test_a_condition_on_a_bucket_column_is_not_rewritten(real: Hive, owner: Owner) -> None:
    owner.run(
        f"CREATE EXTERNAL TABLE {owner.own('widened')} (id int) CLUSTERED BY (id) INTO 4 BUCKETS STORED AS ORC",
        "INSERT INTO widened SELECT id FROM orders",
        "ALTER TABLE widened CHANGE id id bigint",
    )
    old, new = (f"SELECT count(*) FROM widened WHERE {form}" for form in ("cast(id AS string) = '3'", "id = 3"))
    assert owner.measured(old).rows != owner.measured(new).rows
    problem = problem_of(real, "HIDDEN_FILTER", old)
    assert (problem.statements, "misses rows" in problem.remedy) == ((), True)


def test_a_proof_reports_that_it_does_not_cover_the_write(optional_bdops: Bdops, tmp_path: Path) -> None:
    (old := tmp_path / "old.sql").write_text("INSERT INTO shop.tiny SELECT * FROM shop.tiny")
    new = old.read_text().replace("INTO", "OVERWRITE TABLE")
    done = optional_bdops("hive", "advise", new, "--against", str(old), "--prove", timeout_s=300)
    assert "Only their SELECTs were compared" in done.stdout, done.stderr


def test_the_newest_partition_is_not_filled_in_after_a_write(optional_bdops: Bdops) -> None:
    script = f"ALTER TABLE events ADD PARTITION (ds='9'); {BAD['NEWEST_BY_SUBQUERY']}"
    done = optional_bdops("hive", "advise", script, "--database", "shop", timeout_s=300)
    assert "could not determine which that is" in done.stdout, done.stdout + done.stderr


@pytest.mark.parametrize(("below", "code"), [("", 5), ("/p=1", 5), ("/p=10", 0), ("_2", 0)])
def test_a_directory_that_another_table_uses_is_not_compacted(
    optional_bdops: Bdops, owner: Owner, below: str, code: int
) -> None:
    argv = filled(owner, "int", "1")
    folder = f"{servers.WAREHOUSE_URI}/managed/shop.db/keyed"
    stored = FULL.replace("TBLPROPERTIES", f"LOCATION '{folder}{below}' TBLPROPERTIES")
    owner.run(f"CREATE TABLE {owner.own('sharer')} (id int) {stored}")
    done = optional_bdops(*argv, "--dry-run")
    assert (done.returncode, "shop.sharer" in done.stderr) == (code, bool(code)), done.stderr


def test_unread_tables_are_reported(real: Hive) -> None:
    assert not locations(real.metastore, "shop").unread
    some = locations(real.metastore, "shop", at_most=2, parts=0)
    assert (len(some.folders), some.unread["shop"]) == (2, "bdops reads 2 tables at most")


@pytest.mark.parametrize("new", ["double", "decimal(12,2)", "varchar(11)"])
def test_a_column_that_was_widened_keeps_its_values(
    optional_bdops: Bdops, owner: Owner, eventually: Callable[..., Any], new: str
) -> None:
    argv = filled(owner, "int", "1")
    owner.run("INSERT INTO keyed VALUES (-2147483647, 1)", f"ALTER TABLE keyed CHANGE id id {new}")
    done = optional_bdops(*argv, timeout_s=300)
    assert done.returncode == 0, done.stderr
    eventually(lambda: not any(servers.warehouse(owner.lab).glob("managed/shop.db/keyed/*/delta_*")), 120)
    assert owner.measured("SELECT sum(cast(id AS bigint)) FROM keyed").rows == ((-2147483645,),)


@pytest.mark.parametrize(
    ("kind", "stored", "value"),
    [
        ("map<string,int>", TEXT.replace("TEXTFILE", "PARQUET"), "map('k', if(i = 1, NULL, i))"),
        ("string", f"{TEXT[:-1]}, 'serialization.encoding'='ISO-8859-1')", "'Müller'"),
        ("string", f"ROW FORMAT SERDE 'org.apache.hadoop.hive.serde2.OpenCSVSerde' {TEXT}", r"'a\\\\b'"),
    ],
    ids=["nested", "charset", "csv"],
)
def test_valid_values_that_a_compaction_changes(
    optional_bdops: Bdops, owner: Owner, kind: str, stored: str, value: str
) -> None:
    owner.run(
        f"CREATE TABLE {owner.own('changed')} (v {kind}) {stored}",
        *[f"INSERT INTO changed SELECT {value} FROM (SELECT explode(array(1, 2)) i) t"] * 2,
    )
    before = set(fetched(owner, "changed"))
    argv = ("hive", "compact", "shop.changed", *GO, "--accept-risk", "HIVE_FIELDS_LOST")
    assert optional_bdops(*argv).returncode == 5
    done = optional_bdops(*argv, "--accept-risk", "HIVE_ROWS_LOST", timeout_s=300)
    assert done.returncode == 0, done.stderr
    assert set(fetched(owner, "changed")) != before


@pytest.mark.parametrize("table", ["keyed", "guest", "reader"])
def test_a_partition_around_the_directory_would_lose_its_rows(
    optional_bdops: Bdops, owner: Owner, real: Hive, table: str
) -> None:
    argv = filled(owner, "int", "1")
    home = real.table("shop.keyed", ()).location
    owner.run(
        f"CREATE TABLE {owner.own('guest')} (id int) PARTITIONED BY (p int) {FULL}",
        f"CREATE EXTERNAL TABLE {owner.own('reader')} (id int) PARTITIONED BY (p int)",
        f"ALTER TABLE {table} ADD PARTITION (p=2)",
    )
    assert optional_bdops(*argv, "--dry-run").returncode == 0
    owner.run(f"ALTER TABLE {table} PARTITION (p=2) SET LOCATION '{home}'")
    for how in ((), ("--minor",)):
        done = optional_bdops(*argv, *how, "--dry-run")
        assert (done.returncode, "HIVE_SHARED_FOLDER" in done.stderr) == (5, True), done.stderr
    assert "partitions at most" in locations(real.metastore, "shop", parts=1).unread["shop"]
    if table == "keyed":
        owner.run("INSERT INTO keyed PARTITION (p=2) VALUES (7)", "INSERT INTO keyed PARTITION (p=1) VALUES (1)")
        assert (7, 2) in fetched(owner, table)
        assert optional_bdops(*argv, "--accept-risk", "HIVE_SHARED_FOLDER", timeout_s=300).returncode == 0
        assert (7, 2) not in fetched(owner, table)


@pytest.mark.parametrize("stored", [FULL, TEXT], ids=["full", "insert-only"])
def test_the_way_out_of_two_deltas_for_one_write(optional_bdops: Bdops, owner: Owner, stored: str) -> None:
    owner.run(f"CREATE TABLE {owner.own('twins')} (id int) PARTITIONED BY (p int) {stored}")
    owner.run("INSERT INTO twins VALUES (1, 1), (2, 2)")
    (delta,) = servers.warehouse(owner.lab).glob("managed/shop.db/twins/p=2/delta_*")
    first, second = (delta.with_name(f"delta_0000001_0000001_v000000{n}") for n in (1, 2))
    shutil.copytree(delta.rename(first), second)
    assert fetched(owner, "twins") == [(1, 1), (2, 2), (2, 2)]
    data = optional_bdops("hive", "tables", "shop.twins", "--problems", "--files", "-o", "json").json["data"]
    (note,) = (note for note in data["notes"] if "duplicate_compaction" in note)
    if stored == FULL:
        assert [row[0] for row in owner.measured(note.rpartition(": ")[2]).rows] == [2]
        number = note[note.index("row_number()") : note.rindex(": ")]
        once = f"SELECT id FROM (SELECT id, {number} n FROM twins) t WHERE n = 1"
    else:
        assert "INPUT__FILE__NAME" in note
        once = f"SELECT id FROM twins WHERE INPUT__FILE__NAME NOT LIKE '%{second.name}%'"
    assert sorted(owner.measured(once).rows) == [(1,), (2,)]


def test_a_moved_partition_loses_its_updates(optional_bdops: Bdops, owner: Owner, real: Hive) -> None:
    argv = (*filled(owner, "int", "1"), "--dry-run")
    usual = servers.warehouse(owner.lab) / "managed/shop.db/keyed/p=1"
    usual.rename(usual.with_name("moved"))
    home = real.table("shop.keyed", ()).location
    owner.run(f"ALTER TABLE keyed PARTITION (p=1) SET LOCATION '{home}/moved'", "UPDATE keyed SET id = 7")
    assert fetched(owner, "keyed") == [(1, 1)] * 2
    data = optional_bdops("hive", "tables", "shop.keyed", "--problems", "-o", "json").json["data"]
    (note,) = (note for note in data["notes"] if "can be lost in p=1" in note)
    done = optional_bdops(*argv, "--minor")
    assert (done.returncode, "HIVE_ROWS_LOST" in done.stderr) == (5, True), done.stderr
    owner.run(note.split("`")[1], "UPDATE keyed SET id = 7", "RESET hive.acid.direct.insert.enabled")
    assert fetched(owner, "keyed") == [(7, 1)] * 2
