"""Bucket tests that run against several Hive versions."""

from __future__ import annotations

import pytest

from tests.conftest import Bdops
from tests.support.hive.lab.session import Owner

ROWS = "SELECT i, concat('n', i) FROM (SELECT posexplode(split(space(59), ' ')) AS (i, x)) a"


PLAIN = "'transactional'='false'"


FULL = "'transactional'='true', 'no_auto_compaction'='true'"


MISPLACED, SURPLUS = "in the file of another bucket", "and files of more"


def create(owner: Owner, name: str, properties: str = "", *, by: str = "id", buckets: int = 4) -> None:
    owner.run(
        f"CREATE TABLE {owner.own(name)} (id int, name string) CLUSTERED BY ({by}) INTO {buckets} BUCKETS "
        f"STORED AS ORC TBLPROPERTIES ({properties or PLAIN})"
    )


def noted(bdops: Bdops, name: str, how: str = "--sample") -> str:
    notes = bdops("hive", "tables", f"shop.{name}", "--problems", how, "-o", "json").json["data"]["notes"]
    return " ".join(note for note in notes if "bucket" in note)


@pytest.mark.parametrize(
    ("properties", "altered", "words"),
    [
        ("", "(id, name) INTO 8", MISPLACED),
        ("", "(id) INTO 4", MISPLACED),
        (FULL, "(id, name) INTO 2", SURPLUS),
    ],
    ids=["more", "other columns", "fewer"],
)
def test_altered_buckets_are_noted(
    optional_bdops: Bdops, owner: Owner, properties: str, altered: str, words: str
) -> None:
    create(owner, "altered", properties, by="id, name")
    owner.run(f"INSERT INTO altered {ROWS}")
    assert not noted(optional_bdops, "altered")
    owner.run(f"ALTER TABLE altered CLUSTERED BY {altered} BUCKETS")
    assert words in noted(optional_bdops, "altered")
