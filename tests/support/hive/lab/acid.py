"""Builds and reads transactional tables on a real Hive."""

from __future__ import annotations

import shutil
from pathlib import Path
from typing import Any

from bdops.components.hive.lab import servers, warehouse
from tests.support.hive.lab.session import Owner


def fetched(owner: Owner, table: str) -> list[tuple[Any, ...]]:
    """The rows as HiveServer2 reads them without a job."""
    return sorted(owner.server.execute(f"SELECT * FROM {table}").rows, key=str)


GO = ("--yes", "--timeout", "30s")


def put(owner: Owner, name: str, kind: str, path: str, *, base: bool = False, loads: int = 2) -> Path:
    """A file of 1,000 rows that is copied into the partition d=1 of a new table. Each load has as many."""
    (file,) = warehouse.folder(owner.lab, "tiny").glob("0*")
    properties = f"'transactional'='true', 'transactional_properties'='{kind}', 'no_auto_compaction'='true'"
    owner.run(
        f"CREATE TABLE {owner.own(name)} ({warehouse.COLUMNS}) PARTITIONED BY (d string) STORED AS ORC"
        f" TBLPROPERTIES ({properties})",
        *[f"LOAD DATA LOCAL INPATH '{file}' {'OVERWRITE' * base} INTO TABLE {name} PARTITION (d='1')"] * loads,
        f"ALTER TABLE {name} ADD PARTITION (d='2') PARTITION (d='a}}b')",
    )
    stray = servers.warehouse(owner.lab) / "managed" / "shop.db" / name / "d=1" / path
    stray.parent.mkdir(exist_ok=True)
    return shutil.copyfile(file, stray)


FULL = "STORED AS ORC TBLPROPERTIES ('transactional'='true', 'no_auto_compaction'='true')"


TEXT = "STORED AS TEXTFILE TBLPROPERTIES ('transactional'='true', 'transactional_properties'='insert_only')"


def filled(owner: Owner, key: str, value: str, stored: str = FULL) -> tuple[str, ...]:
    """The command that compacts the one partition of a new table, which has two rows."""
    owner.run(
        f"CREATE TABLE {owner.own('keyed')} (id int) PARTITIONED BY (p {key}) {stored}",
        *[f"INSERT INTO keyed VALUES (1, {value})"] * 2,
    )
    ((partition,),) = owner.server.execute("SHOW PARTITIONS keyed").rows
    return ("hive", "compact", "shop.keyed", "--partition", partition, *GO)
