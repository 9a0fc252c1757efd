"""A delta that was copied in under a write ID that the table has used is found before a compaction loses its rows."""

from __future__ import annotations

import shutil
from collections.abc import Iterator
from pathlib import Path

import pytest

from bdops.components.hive.client.server import Server
from bdops.components.hive.lab import servers as hive
from bdops.components.hive.settings import SERVER
from bdops.lab.lab import Lab
from tests.conftest import Bdops

GO = ("--yes", "--timeout", "30s")
ACID = "STORED AS ORC TBLPROPERTIES ('transactional'='true', 'no_auto_compaction'='true')"


@pytest.fixture
def server(optional_lab: Lab) -> Iterator[Server]:
    with Server(hive.instance(optional_lab, SERVER, "node4"), timeout_s=180) as session:
        session.execute("SET hive.stats.autogather=false")
        session.execute("SET hive.query.results.cache.enabled=false")
        session.execute(f"CREATE TABLE copies (id int) PARTITIONED BY (p int) {ACID}")
        try:
            for id in (1, 2):
                session.execute(f"INSERT INTO copies PARTITION (p=1) VALUES ({id})")
            yield session
        finally:
            session.execute("DROP TABLE copies")


def folder_of(lab: Lab) -> Path:
    return hive.warehouse(lab) / "managed" / "copies" / "p=1"


def compacted(bdops: Bdops, *more: str) -> tuple[int, str]:
    done = bdops("hive", "compact", "copies", "--partition", "p=1", "--minor", *GO, *more, timeout_s=300)
    return done.returncode, done.stderr


def test_a_copy_with_the_row_ids_of_another_delta_is_refused_and_would_be_lost(
    server: Server, optional_lab: Lab, optional_bdops: Bdops
) -> None:
    first = min(folder_of(optional_lab).glob("delta_*"))
    shutil.copytree(first, first.with_name("delta_0000001_0000001_0001"))
    assert len(server.execute("SELECT id FROM copies").rows) == 3
    code, output = compacted(optional_bdops)
    assert (code, "HIVE_COPIED_DELTA" in output, "rows of another write" in " ".join(output.split())) == (
        5,
        True,
        True,
    ), output
    code, output = compacted(optional_bdops, "--accept-risk", "HIVE_COPIED_DELTA")
    assert code == 0, output
    assert len(server.execute("SELECT id FROM copies").rows) == 2


def test_own_deltas_are_compacted_and_a_copy_that_the_result_covers_is_refused(
    server: Server, optional_lab: Lab, optional_bdops: Bdops, tmp_path: Path, eventually
) -> None:
    folder = folder_of(optional_lab)
    server.execute(
        "MERGE INTO copies c USING (SELECT explode(array(2, 3)) AS id) s ON c.id = s.id "
        "WHEN MATCHED THEN UPDATE SET id = 20 WHEN NOT MATCHED THEN INSERT VALUES (s.id, 1)"
    )
    first = min(folder.glob("delta_*"))
    saved = shutil.copytree(first, tmp_path / "saved")
    code, output = compacted(optional_bdops)
    assert code == 0, output
    eventually(lambda: "ready for cleaning" not in str(server.execute("SHOW COMPACTIONS copies").rows), 90)
    assert sorted(server.execute("SELECT id FROM copies").rows) == [(1,), (3,), (20,)]
    shutil.copytree(saved, first)
    code, output = compacted(optional_bdops, "--dry-run")
    assert (code, "HIVE_COPIED_DELTA" in output, first.name in output) == (5, True, True), output
