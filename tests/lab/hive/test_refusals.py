"""Statements that a real Hive rejects get their cause, and compile once that is fixed."""

from __future__ import annotations

from contextlib import nullcontext
from pathlib import Path

import pytest

from bdops.components.hive.advisor.examine import Hive
from bdops.components.hive.advisor.keywords import FOREIGN_FUNCTIONS, RESERVED
from bdops.components.hive.client.server import StatementFailed
from tests.conftest import Bdops
from tests.support.hive.lab.session import Owner, advised, owner, real
from tests.support.hive.refusals import CASES, WRITES

__all__ = ["owner", "real"]

pytestmark = pytest.mark.thorough


def test_each_refusal_gets_its_cause(optional_bdops: Bdops, owner: Owner, tmp_path: Path) -> None:
    owner.undo.callback(owner.run, "USE shop", "DROP DATABASE IF EXISTS refused CASCADE")
    owner.run(
        "CREATE DATABASE refused",
        "USE refused",
        "CREATE EXTERNAL TABLE t (id int, name string, amount double, `end` string, `date` string, `_x` int) "
        "PARTITIONED BY (ds string)",
        "CREATE EXTERNAL TABLE u (id int, city string)",
        *(f"EXPLAIN {case['mended']}" for case in CASES if "mended" in case),
    )
    cases = [case for case in CASES if case["says"]]
    (file := tmp_path / "refused.sql").write_text("".join(f"{case['sql']};\n" for case in cases), encoding="utf-8")
    rows = optional_bdops("hive", "advise", "--file", str(file), "--database", "refused").stdout.splitlines()
    failed = [row for row in rows if row.startswith("refused.sql:")]
    assert [row for row, case in zip(failed, cases, strict=True) if case["says"] not in row] == []


def test_hive_rejects_the_writes_that_bdops_predicts(owner: Owner) -> None:
    owner.run(f"CREATE EXTERNAL TABLE {owner.own('t')} (id bigint, code string)")
    for text, why in WRITES.items():
        with pytest.raises(StatementFailed) if why else nullcontext():
            owner.run(f"EXPLAIN {text}")


@pytest.mark.parametrize("kind", ["", "insert_only", "default"])
def test_only_a_full_acid_table_takes_changes(real: Hive, owner: Owner, kind: str) -> None:
    properties = f"TBLPROPERTIES ('transactional'='true', 'transactional_properties'='{kind}')" if kind else ""
    owner.run(f"CREATE TABLE {owner.own('changed')} (id bigint, n int) STORED AS ORC {properties}")
    merge = "MERGE INTO changed c USING tiny t ON c.id = t.id WHEN"
    for text in (
        "UPDATE `shop`.`Changed` SET n = 1",
        "DELETE -- all of them\nFROM changed WHERE id IN (SELECT id FROM tiny)",
        f"{merge} MATCHED THEN DELETE",
        "DELETE FROM changed",
        f"{merge} NOT MATCHED THEN INSERT VALUES (t.id, 1)",
    ):
        is_refused = kind != "default" and "INSERT" not in text and text != "DELETE FROM changed"
        with pytest.raises(StatementFailed) if is_refused else nullcontext():
            owner.run(f"EXPLAIN {text}")
        assert ("Hive will refuse" in " ".join(advised(real, text, None).notes)) == is_refused, text


def test_each_reserved_word_is_refused_as_a_name(owner: Owner) -> None:
    for word in sorted(RESERVED):
        with pytest.raises(StatementFailed, match="ParseException"):
            owner.run(f"EXPLAIN SELECT 1 AS {word}, 2")


def test_hive_lacks_each_foreign_function_and_takes_the_nearest(optional_bdops: Bdops, owner: Owner) -> None:
    assert not {name for (name,) in owner.server.execute("SHOW FUNCTIONS").rows} & FOREIGN_FUNCTIONS.keys()
    days = ", ".join(f"current_date AS `{name}`" for name in ("day", "later", "earlier"))
    row = f"SELECT 1 a, 2 b, 3 c, 4 n, 'x' text, array(1) list, {days}"
    for nearest in {form for examples in FOREIGN_FUNCTIONS.values() for form in examples.split(" or ")}:
        owner.run(f"EXPLAIN SELECT {nearest} FROM ({row}) t")
    done = optional_bdops("hive", "advise", "SELECT own_udf(id), now() FROM tiny", "--database", "shop")
    assert (done.returncode, "The closest is current_timestamp" in done.stderr) == (1, True), done.stderr
