"""The steps in docs/hive.md for restoring the metastore's database and repairing tables afterwards."""

from __future__ import annotations

import shutil
from collections.abc import Callable
from pathlib import Path
from typing import Any

import pytest

from bdops.components.hive.client import database
from bdops.components.hive.lab import servers
from bdops.components.hive.settings import METASTORE
from bdops.lab.lab import Lab
from tests.conftest import Bdops
from tests.support.hive.lab.acid import FULL, GO
from tests.support.hive.lab.database import URL, ids, restart_with
from tests.support.hive.lab.job_cases import PATIENT
from tests.support.hive.lab.notes import noted

pytestmark = pytest.mark.thorough

UNUSED = "nobody is connected"
SWAP = ("DROP TABLE back.report", "ALTER TABLE back.draft RENAME TO back.report")
NEW = f"CREATE TABLE back.fresh (id int) {FULL}"
NO_HOUSEKEEPING = {
    "hive.compactor.worker.threads": "0",
    "hive.compactor.initiator.on": "false",
    "metastore.compactor.cleaner.on": "false",
    "metastore.housekeeping.threads.on": "false",
}


def test_what_was_written_since_the_dump_is_found(
    optional_lab: Lab, optional_bdops: Bdops, tmp_path: Path, eventually: Callable[..., Any]
) -> None:
    def compact(name: str) -> None:
        done = bdops("hive", "compact", f"back.{name}", *GO, timeout_s=300)
        assert done.returncode == 0, done.stdout + done.stderr
        eventually(lambda: not [*tables.glob(f"{name}/delta_*")], 120)

    lab, bdops = optional_lab, optional_bdops
    tables = servers.warehouse(lab) / "managed/back.db"
    restored = {URL: f"{servers.site(lab, METASTORE, 'node1')[URL]}_restored"}
    snapshot = ("hive", "snapshot", "create", "--destination", str(tmp_path), "--yes", *PATIENT)
    ids(
        lab,
        "CREATE DATABASE back",
        f"CREATE TABLE back.acid (id int) {FULL}",
        "CREATE EXTERNAL TABLE back.days (id int) PARTITIONED BY (d int)",
        "INSERT INTO back.acid VALUES (1)",
        f"CREATE TABLE back.months (id int) PARTITIONED BY (m int) {FULL}",
        "INSERT INTO back.months VALUES (1, 1), (2, 2)",
        f"CREATE TABLE back.report {FULL} AS SELECT 3 AS id",
        f"CREATE TABLE back.draft {FULL} AS SELECT 4 AS id",
        f"CREATE TABLE back.packed {FULL} AS SELECT 7 AS id",
        "INSERT INTO back.packed VALUES (8)",
    )
    try:
        assert UNUSED not in bdops("hive", "check", *PATIENT).stdout
        made = bdops(*snapshot, "--name", "one", timeout_s=600)
        assert (made.returncode, UNUSED in made.stdout + made.stderr) == (0, False)
        ids(lab, "INSERT INTO back.acid VALUES (2)", "INSERT INTO back.days VALUES (2, 2)")
        ids(lab, "DELETE FROM back.months WHERE m = 1", *SWAP, NEW, "INSERT INTO back.fresh VALUES (5)")
        shutil.copytree(tables / "packed", tmp_path / "as-dumped")
        compact("packed")
        servers.sql(lab, "CREATE DATABASE metastore_restored", "postgres")
        restore = ["--no-owner", "--dbname", "metastore_restored", str(tmp_path / "one.pgdump")]
        database.run(servers.database_of(lab), "pg_restore", restore, timeout_s=600)
        restart_with(lab, NO_HOUSEKEEPING | restored)

        assert ids(lab, "SELECT id FROM back.acid") == [1]
        output = noted(bdops, "back")
        assert "back.acid has delta_0000002_0000002_0000" in output
        assert "no query reads: d=2" in output
        assert "back.months has m=1/delete_delta_0000002" in output
        assert ids(lab, "SELECT id FROM back.packed") == []
        assert "back.packed has base_0000002_v" in output
        assert UNUSED in bdops("hive", "check", *PATIENT).stdout
        made = bdops(*snapshot, "--name", "two", timeout_s=600)
        assert UNUSED in made.stdout + made.stderr
        assert ids(lab, "MSCK REPAIR TABLE back.days", "SELECT id FROM back.days") == [2]
        (newer,) = servers.warehouse(lab).glob("managed/back.db/acid/delta_0000002_*")
        shutil.move(newer, tmp_path)
        assert ids(lab, "INSERT INTO back.acid VALUES (2)", "SELECT id FROM back.acid") == [1, 2]

        (tables / "report").rename(tables / "draft")
        assert ids(lab, *SWAP, "SELECT id FROM back.report") == [4]
        shutil.move(tables / "fresh", tmp_path)
        ids(lab, NEW)
        shutil.copytree(tmp_path / "fresh", tables / "fresh", dirs_exist_ok=True)
        repair = ("MSCK REPAIR TABLE back.fresh", "INSERT INTO back.fresh VALUES (6)")
        assert ids(lab, *repair, "SELECT id FROM back.fresh") == [5, 6]
        shutil.move(tables / "packed", tmp_path)
        shutil.copytree(tmp_path / "as-dumped", tables / "packed")

        restart_with(lab, restored | {"metastore.housekeeping.threads.on": "true"})
        for name, rows in {"acid": [1, 2], "fresh": [5, 6], "packed": [7, 8]}.items():
            compact(name)
            assert ids(lab, f"SELECT id FROM back.{name}") == rows
    finally:
        restart_with(lab, {})
        servers.sql(lab, "DROP DATABASE IF EXISTS metastore_restored", "postgres")
        ids(lab, "DROP DATABASE back CASCADE")
