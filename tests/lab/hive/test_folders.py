"""What `hive tables --files` finds in the folders of a real Hive, and that its notes are true."""

from __future__ import annotations

import json
import shutil

import pytest

from bdops.components.hive.advisor.tables.extended import location_in
from bdops.components.hive.advisor.tables.facts import Table
from bdops.components.hive.advisor.tables.statements import copy
from bdops.components.hive.client.server import StatementFailed
from bdops.components.hive.lab import warehouse
from tests.conftest import Bdops
from tests.support.hive.lab.notes import noted
from tests.support.hive.lab.session import Owner, owner

__all__ = ["owner"]

pytestmark = pytest.mark.thorough


def test_the_lab_warehouse_has_no_stray_files(optional_bdops: Bdops) -> None:
    output = noted(optional_bdops, "shop")
    assert "folder" not in output
    assert "unfinished" not in output


def test_a_union_leaves_subdirectories_and_a_copy_has_none(optional_bdops: Bdops, owner: Owner) -> None:
    name, _ = owner.own("both_sides"), owner.own("both_sides_new")
    owner.run(f"CREATE EXTERNAL TABLE {name} STORED AS ORC AS SELECT id FROM tiny UNION ALL SELECT user_id FROM tiny")
    assert "HIVE_UNION_SUBDIR_1, HIVE_UNION_SUBDIR_2" in noted(optional_bdops, f"shop.{name}")
    owner.run(*copy(Table(database="shop", name=name, format="orc")))
    assert not noted(optional_bdops, f"shop.{name}_new")


def test_all_keys_are_compared(optional_bdops: Bdops, owner: Owner) -> None:
    """https://github.com/trinodb/trino/issues/620"""
    name = owner.own("two_keys")
    each = " ".join(f"PARTITION (s='{s}', d='{d}')" for s in "ab" for d in ("1", "2:00"))
    owner.run(
        f"CREATE EXTERNAL TABLE {name} (id int) PARTITIONED BY (s string, d string)", f"ALTER TABLE {name} ADD {each}"
    )
    assert "folder" not in noted(optional_bdops, f"shop.{name}")
    folder = warehouse.folder(owner.lab, name) / "s=a"
    (folder / "d=1").rename(folder / "d=3")
    output = noted(optional_bdops, f"shop.{name}")
    assert "s=a/d=1. Their files were deleted" in output
    assert "no query reads: s=a/d=3." in output


def test_directories_and_partitions_are_compared(optional_bdops: Bdops, owner: Owner) -> None:
    name = owner.own("by_hand")
    owner.run(
        f"CREATE EXTERNAL TABLE {name} (id int) PARTITIONED BY (ds string)",
        f"ALTER TABLE {name} ADD PARTITION (ds='1') PARTITION (ds='2:00')",
    )
    folder = warehouse.folder(owner.lab, name)
    assert "folder" not in noted(optional_bdops, f"shop.{name}")

    shutil.rmtree(folder / "ds=1")
    for path in ("ds=3/a", "stray", "ds=2%3A00/b.tmp", ".hive-staging_hive_1/-ext-10000/c", "_temporary/0/d"):
        (folder / path).parent.mkdir(parents=True, exist_ok=True)
        (folder / path).write_text("7\n" * 512)
    output = noted(optional_bdops, f"shop.{name}")
    assert "2 unfinished writes with 2" in output
    assert "without a partition, which no query reads: ds=3" in output
    assert f"/{name}: ds=1. Their files were deleted" in output
    assert "beside its partitions, which no query reads: stray" in output
    assert "still written: b.tmp" in output
    assert owner.measured(f"SELECT count(id) FROM {name} WHERE ds > '1'").rows == ((512,),)

    (folder / "stray").unlink()
    assert (described := f"DESCRIBE FORMATTED `shop`.`{name}` PARTITION (`ds`='1')") in output
    assert f"/{name}/ds=1" in str(owner.server.execute(described).rows)

    (folder / "old").mkdir()
    assert "do not begin with `ds=`: old" in noted(optional_bdops, f"shop.{name}")
    with pytest.raises(StatementFailed):
        owner.run(f"MSCK REPAIR TABLE {name}")


def test_a_directory_that_is_gone_is_not_called_empty(optional_bdops: Bdops, owner: Owner) -> None:
    name = owner.own("moved")
    owner.run(f"CREATE EXTERNAL TABLE {name} (id int)")
    warehouse.folder(owner.lab, name).rmdir()
    assert "is gone, or HiveServer2 cannot read it" in noted(optional_bdops, f"shop.{name}")


def test_small_files_in_one_base_wait_for_no_compaction(optional_bdops: Bdops, owner: Owner) -> None:
    name = owner.own("many_writers")
    owner.run(
        f"CREATE TABLE {name} (id bigint) STORED AS ORC TBLPROPERTIES ('transactional'='true')",
        "SET mapreduce.job.reduces=14",
        f"INSERT OVERWRITE TABLE {name} SELECT id FROM tiny DISTRIBUTE BY id",
    )

    def rules() -> list[str]:
        done = optional_bdops("hive", "tables", f"shop.{name}", "--problems", "--files", "-o", "json")
        return [entry["rule"] for entry in json.loads(done.stdout)["data"]["problems"]]

    assert "NOT_COMPACTED" not in rules()
    assert "many small files, and no deltas" in noted(optional_bdops, f"shop.{name}")
    owner.run(f"INSERT INTO {name} VALUES (1)")
    assert "NOT_COMPACTED" in rules()


def test_no_analyze_is_offered_for_a_partition_without_a_directory(optional_bdops: Bdops, owner: Owner) -> None:
    owner.run(
        f"CREATE EXTERNAL TABLE {owner.own('holed')} (id int) PARTITIONED BY (p int)",
        "ALTER TABLE holed ADD PARTITION (p=1) LOCATION 'one'",
        "INSERT INTO holed VALUES (1, 2)",
    )
    shutil.rmtree(warehouse.folder(owner.lab, "holed") / "one")
    done = optional_bdops("hive", "tables", "shop.holed", "--problems", "--files")
    assert ("without a directory" in done.stdout + done.stderr, "ANALYZE" in done.stdout) == (True, False)


@pytest.mark.parametrize("path", ["p=2/00", "p=1_v2", ""])
def test_what_a_partition_reads_is_not_called_unread(optional_bdops: Bdops, owner: Owner, path: str) -> None:
    folder = warehouse.folder(owner.lab, owner.own("placed"))
    owner.run("CREATE EXTERNAL TABLE placed (id int) PARTITIONED BY (p string)", "INSERT INTO placed VALUES (1, '1')")
    (folder / path).mkdir(parents=True, exist_ok=True)
    (folder / path / "new").write_text("7\n")
    home = location_in(owner.server.execute("SHOW TABLE EXTENDED LIKE 'placed'").rows, "placed")
    owner.run(f"ALTER TABLE placed PARTITION (p='1') SET LOCATION '{home}/{path}'")
    assert (7,) in owner.server.execute("SELECT id FROM placed").rows
    assert f"no query reads: {path.partition('/')[0] or 'new'}" not in noted(optional_bdops, "shop.placed")


@pytest.mark.parametrize(("name", "asks"), [("rows.csv", False), ("rows.gz", True)])
def test_gzip_is_not_mentioned_if_the_files_were_listed(
    optional_bdops: Bdops, owner: Owner, name: str, asks: bool
) -> None:
    owner.run(f"CREATE EXTERNAL TABLE {owner.own('texts')} (s string)")
    (warehouse.folder(owner.lab, "texts") / name).write_text("a line of text\n" * 800_000)
    output = optional_bdops("hive", "tables", "shop.texts", "--problems", "--files", "-o", "json").stdout
    assert "TEXT_FORMAT" in output
    assert ("If the files are gzip" in output) is asks
