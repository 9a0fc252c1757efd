"""`hive compact` reports what Hive actually did."""

from __future__ import annotations

import shutil
from collections.abc import Callable
from concurrent.futures import ThreadPoolExecutor
from typing import Any

import pytest

from bdops.components.hive.client.server import Server, StatementFailed
from bdops.components.hive.lab import servers
from bdops.components.hive.settings import SERVER
from tests.conftest import Bdops
from tests.support.hive.lab.acid import FULL, GO, put
from tests.support.hive.lab.session import Owner, owner

__all__ = ["owner"]

pytestmark = pytest.mark.thorough

MERGE = (
    "MERGE INTO merged m USING (SELECT explode(array(1, 2, 3)) AS n) s ON id = n WHEN MATCHED AND id = 1 THEN DELETE "
    "WHEN MATCHED THEN UPDATE SET id = 7 WHEN NOT MATCHED THEN INSERT VALUES (n)"
)


def compacted(bdops: Bdops, *argv: str) -> tuple[int, str]:
    done = bdops("hive", "compact", *argv, *GO, timeout_s=300)
    bdops("jobs", "abort")
    return done.returncode, " ".join(done.stderr.split())


def test_the_deltas_of_one_write_are_merged(optional_bdops: Bdops, owner: Owner) -> None:
    owner.run(f"CREATE TABLE {owner.own('merged')} (id int) {FULL}", "INSERT OVERWRITE TABLE merged VALUES (1), (2)")
    owner.run(MERGE)
    code, output = compacted(optional_bdops, "shop.merged", "--minor")
    assert (code, "merged is compacted" in output) == (0, True), output


def test_the_deltas_of_one_write_are_held_back(
    optional_bdops: Bdops, owner: Owner, eventually: Callable[..., Any]
) -> None:
    slow = "INSERT INTO shop.held PARTITION (p=1) SELECT length(reflect('java.lang.Thread', 'sleep', 60000L + n)) "
    slow += "FROM (SELECT explode(array(0)) AS n) t"
    owner.run(f"CREATE TABLE {owner.own('held')} (id bigint) PARTITIONED BY (p int) {FULL}")
    with Server(servers.instance(owner.lab, SERVER, "node4"), timeout_s=180) as other, ThreadPoolExecutor(1) as beside:
        writing = beside.submit(other.execute, slow, deadline_s=180)
        eventually(lambda: "SHARED" in str(owner.server.execute("SHOW LOCKS held").rows), 60)
        owner.run("INSERT INTO held PARTITION (p=2) SELECT id FROM tiny UNION ALL SELECT id FROM orders WHERE id < 9")
        code, output = compacted(optional_bdops, "shop.held", "--partition", "p=2")
        assert (writing.done(), code, "none of the 2 deltas" in output) == (False, 7, True), output


def test_an_aborted_delta_that_stays_is_not_left_behind(optional_bdops: Bdops, owner: Owner) -> None:
    owner.run(f"CREATE TABLE {owner.own('undone')} (id int) {FULL}", *["INSERT INTO undone VALUES (1)"] * 2)
    # On PostgreSQL, Hive 4.0.1 cleans such a table only once.
    assert compacted(optional_bdops, "shop.undone")[0] == 0
    with pytest.raises(StatementFailed):
        owner.run(
            "INSERT INTO undone SELECT if(assert_true(n = 0) IS NULL, n, 0) FROM (SELECT explode(array(0, 1)) n) t"
        )
    folder = servers.warehouse(owner.lab) / "managed" / "shop.db" / "undone"
    shutil.copytree(min(folder.glob("base_*")), folder / "delta_0000003_0000003_0000", dirs_exist_ok=True)
    code, output = compacted(optional_bdops, "shop.undone")
    assert (code, "undone is compacted" in output) == (0, False), output


def test_old_deltas_next_to_a_merged_one_need_no_compaction(optional_bdops: Bdops, owner: Owner) -> None:
    put(owner, "kept", "insert_only", "000000_0", loads=12).unlink()
    owner.run("ALTER TABLE kept DROP PARTITION (d!='1')", "ALTER TABLE kept SET TBLPROPERTIES ('no_cleanup'='true')")
    code, output = compacted(optional_bdops, "shop.kept", "--partition", "d=1", "--minor")
    assert (code, "Its old files stay" in output) == (0, True), output
    data = optional_bdops("hive", "tables", "shop.kept", "--problems", "--files", "-o", "json").json["data"]
    assert "NOT_COMPACTED" not in [entry["rule"] for entry in data["problems"]]
    assert "files_wait_for_cleaner" in " ".join(data["notes"])


def test_loaded_files_need_a_major_compaction(optional_bdops: Bdops, owner: Owner) -> None:
    put(owner, "loaded", "default", "000000_0").unlink()
    code, output = compacted(optional_bdops, "shop.loaded", "--partition", "d=1", "--minor")
    assert (code, "without --minor" in output) == (7, True), output
    assert compacted(optional_bdops, "shop.loaded", "--partition", "d=1")[0] == 0
