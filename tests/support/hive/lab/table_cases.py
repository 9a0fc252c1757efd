"""Table tests that run against several Hive versions."""

from __future__ import annotations

import shutil

import pytest

from bdops.components.hive.advisor.examine import Hive
from bdops.components.hive.advisor.tables import catalog
from bdops.components.hive.lab import servers, warehouse
from tests.conftest import Bdops
from tests.support.hive.lab.acid import FULL, GO
from tests.support.hive.lab.session import Owner


def made(owner: Owner, definition: str, *folders: str) -> None:
    """The text table `odd`, with a row in each of these folders."""
    owner.run(f"CREATE EXTERNAL TABLE {owner.own('odd')} {definition}")
    for number, name in enumerate(folders):
        (folder := warehouse.folder(owner.lab, "odd") / name).mkdir(parents=True, exist_ok=True)
        (folder / "rows").write_text(f"{number}\n")


@pytest.mark.parametrize("folder", ["odd/m=2", "odd/m=2/in", "odd_beside", "apart"])
def test_a_shared_directory_is_seen_in_any_partition(owner: Owner, real: Hive, folder: str) -> None:
    made(owner, "(id int) PARTITIONED BY (m int)")
    table = real.table("shop.odd", ())
    inner = f"{table.database_location}/{folder}"
    owner.run(
        f"ALTER TABLE odd ADD PARTITION (m=1) PARTITION (m=2) LOCATION '{inner.removesuffix('/in')}'"
        f" PARTITION (m=3) LOCATION '{inner}' PARTITION (m=20)"
    )
    table = catalog.with_parts(real.metastore, table, compared=2)
    assert (table.sharing, table.partly_compared) == (("m=2", "m=3"), True)


def test_one_delta_of_each_kind_is_too_few_for_a_minor_compaction(optional_bdops: Bdops, owner: Owner) -> None:
    owner.run(f"CREATE TABLE {owner.own('pair')} (id int) {FULL}", "INSERT INTO pair VALUES (1), (2)")
    owner.run("DELETE FROM pair WHERE id = 1")
    done = optional_bdops("hive", "compact", "shop.pair", "--minor", *GO, timeout_s=300)
    optional_bdops("jobs", "abort")
    assert done.returncode == 0, done.stderr


def test_a_delta_that_the_metastore_does_not_know_is_seen(optional_bdops: Bdops, owner: Owner) -> None:
    owner.run(f"CREATE TABLE {owner.own('ahead')} (id int) {FULL}", *["INSERT INTO ahead VALUES (1)"] * 2)
    look, compact = ("hive", "tables", "shop.ahead", "--problems", "--files"), ("hive", "compact", "shop.ahead", *GO)
    assert "unknown_write_ids" not in optional_bdops(*look, "-o", "json").stdout
    assert optional_bdops(*compact, "--dry-run").returncode == 0
    first = min(servers.warehouse(owner.lab).glob("*/shop.db/ahead/delta_*"))
    shutil.copytree(first, first.with_name("delta_0000003_0000003_0000"))
    assert len(owner.server.execute("SELECT id FROM ahead").rows) == 2
    assert "write id in the metastore is 2" in optional_bdops(*look, "-o", "json").stdout
    done = optional_bdops(*compact, "--dry-run")
    assert (done.returncode, "HIVE_UNKNOWN_WRITES" in done.stderr) == (5, True), done.stderr
