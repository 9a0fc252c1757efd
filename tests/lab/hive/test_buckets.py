"""Rows that are not in the bucket in which Hive looks for them."""

from __future__ import annotations

import shutil

import pytest

from bdops.components.hive.lab import warehouse
from tests.conftest import Bdops
from tests.support.hive.lab.bucket_cases import FULL, MISPLACED, ROWS, create, noted, test_altered_buckets_are_noted
from tests.support.hive.lab.session import Owner, owner

__all__ = ["owner", "test_altered_buckets_are_noted"]

pytestmark = pytest.mark.thorough


def found_by_lookups(owner: Owner, name: str) -> int:
    return sum(owner.measured(f"SELECT count(name) FROM {name} WHERE id = {id}").rows[0][0] for id in range(2, 6))


@pytest.mark.parametrize("properties", [FULL, f"{FULL}, 'transactional_properties'='insert_only'"])
def test_the_rows_are_really_missed_and_a_copy_has_them(optional_bdops: Bdops, owner: Owner, properties: str) -> None:
    create(owner, "raised", properties, buckets=2)
    owner.run(f"INSERT INTO raised {ROWS}", "ALTER TABLE raised CLUSTERED BY (id) INTO 4 BUCKETS")
    assert found_by_lookups(owner, "raised") < 4
    assert MISPLACED in noted(optional_bdops, "raised")
    create(owner, "anew", properties)
    owner.run("INSERT INTO anew SELECT * FROM raised")
    assert (found_by_lookups(owner, "anew"), noted(optional_bdops, "anew")) == (4, "")


def test_files_with_the_hive_2_hash_fit_only_a_table_that_declares_it(optional_bdops: Bdops, owner: Owner) -> None:
    create(owner, "of_two", "'bucketing_version'='1'")
    create(owner, "of_four")
    owner.run(f"INSERT INTO of_two {ROWS}")
    assert (found_by_lookups(owner, "of_two"), noted(optional_bdops, "of_two")) == (4, "")
    shutil.copytree(warehouse.folder(owner.lab, "of_two"), warehouse.folder(owner.lab, "of_four"), dirs_exist_ok=True)
    assert found_by_lookups(owner, "of_four") < 4
    assert "Files of Hive 2" in noted(optional_bdops, "of_four")


def test_deletes_are_warned_of_before_and_after(optional_bdops: Bdops, owner: Owner) -> None:
    create(owner, "lowered", FULL)
    owner.run(f"INSERT INTO lowered {ROWS}", "ALTER TABLE lowered CLUSTERED BY (id) INTO 2 BUCKETS")
    output = noted(optional_bdops, "lowered", "--files")
    assert ("Run no UPDATE" in output, "--minor" in output) == (True, False)
    owner.run("DELETE FROM lowered WHERE id < 9")
    assert "`bdops hive compact shop.lowered --minor`" in noted(optional_bdops, "lowered")
    compact = ("hive", "compact", "shop.lowered", "--minor", "--yes", "--timeout", "30s")
    assert "too few files" in optional_bdops(*compact, timeout_s=300).stderr
    owner.run(*["INSERT INTO lowered VALUES (-1, 'marked')"] * 2)
    assert "is compacted" in optional_bdops(*compact, timeout_s=300).stderr
    assert "--minor" not in noted(optional_bdops, "lowered", "--files")
    create(owner, "anew", FULL)
    owner.run("INSERT INTO anew SELECT * FROM lowered WHERE name != 'marked'")
    assert owner.measured("SELECT min(id + 0), count(id + 1) FROM anew").rows == ((9, 51),)


def test_files_that_an_overwrite_has_replaced_do_not_count(optional_bdops: Bdops, owner: Owner) -> None:
    create(owner, "lowered", FULL)
    owner.run(f"INSERT INTO lowered {ROWS}", "DELETE FROM lowered WHERE id < 9")
    owner.run("ALTER TABLE lowered CLUSTERED BY (id) INTO 2 BUCKETS", f"INSERT OVERWRITE TABLE lowered {ROWS}")
    assert not noted(optional_bdops, "lowered")


@pytest.mark.parametrize(
    ("kind", "stored", "value"),
    [
        ("binary", "STORED AS ORC", "cast(string(i) AS binary)"),
        ("string", "TBLPROPERTIES ('serialization.null.format'='')", "if(i < 9, '', string(i))"),
    ],
)
def test_a_value_with_another_hash_is_not_checked(
    optional_bdops: Bdops, owner: Owner, kind: str, stored: str, value: str
) -> None:
    owner.run(
        f"CREATE EXTERNAL TABLE {owner.own('sound')} (k {kind}, i int) CLUSTERED BY (k) INTO 4 BUCKETS {stored}",
        f"INSERT INTO sound SELECT {value}, i FROM ({ROWS}) r",
    )
    assert not noted(optional_bdops, "sound")


def test_an_older_partition_has_no_empty_buckets(optional_bdops: Bdops, owner: Owner) -> None:
    # https://github.com/trinodb/trino/issues/6434
    owner.run(
        f"CREATE EXTERNAL TABLE {owner.own('parted')} (id int, name string) PARTITIONED BY (d string) "
        "CLUSTERED BY (id) INTO 2 BUCKETS STORED AS ORC",
        f"INSERT INTO parted PARTITION (d='a') {ROWS}",
        "ALTER TABLE parted CLUSTERED BY (id) INTO 4 BUCKETS",
    )
    output = noted(optional_bdops, "parted")
    assert ("partition_buckets_differ" in output, "fewer_files_than_buckets" in output) == (True, False)


def test_an_older_partition_is_read_whole_but_must_get_no_deletes(optional_bdops: Bdops, owner: Owner) -> None:
    owner.run(
        f"CREATE TABLE {owner.own('parted')} (id int, name string) PARTITIONED BY (d string) "
        f"CLUSTERED BY (id) INTO 4 BUCKETS STORED AS ORC TBLPROPERTIES ({FULL})",
        f"INSERT INTO parted PARTITION (d='a') {ROWS}",
        "ALTER TABLE parted CLUSTERED BY (id) INTO 2 BUCKETS",
    )
    output = noted(optional_bdops, "parted")
    assert (found_by_lookups(owner, "parted"), "miss rows" in output, "Run no UPDATE" in output) == (4, False, True)
