"""Names that clients choose stay data in the commands and statements suggested for Hive, Flink, Trino and Doris."""

from __future__ import annotations

import re
import subprocess
from dataclasses import replace
from pathlib import Path

import pytest
import sqlglot
from sqlglot import exp

from bdops.components.doris.checks.loads import still_open
from bdops.components.doris.client.quoting import identifier
from bdops.components.doris.state import DorisState, OpenLoad
from bdops.components.flink.snapshots.arguments import Saving
from bdops.components.flink.snapshots.create import Request
from bdops.components.hive.facts.waits import show_locks
from bdops.components.hive.state import ZooKeeperLock
from bdops.components.trino.state import Query
from bdops.components.trino.views.watch import work
from tests.support.trino.builders import NOW, state_of

NAMES = ["a$(touch X); <b>", "a`touch X`'; DROP TABLE t; -- \\"]


def arguments(text: str, start: str, folder: Path) -> list[str]:
    """Run the suggested command in a shell, with a function in place of bdops."""
    (line,) = re.findall(f"`({start} [^`]*)`", text)
    script = f"bdops() {{ printf '%s\\0' \"$@\"; }}; {line}"
    printed = subprocess.run(["bash", "-c", script], cwd=folder, capture_output=True, text=True, check=True).stdout
    assert list(folder.iterdir()) == []
    return printed.split("\0")[:-1]


@pytest.mark.parametrize("name", NAMES)
def test_a_flink_job_name_is_one_argument(name: str, tmp_path: Path) -> None:
    saving = Saving(id="s", destination="/list", job=name, job_id="1", folder="/sp", request="")
    hint = Request(None, saving, stop=True)._forgotten().hint  # type: ignore[arg-type]
    assert arguments(str(hint), "bdops flink", tmp_path) == ["flink", "job", "start", name, "--from", "PATH"]


@pytest.mark.parametrize("name", NAMES)
def test_a_trino_query_id_is_one_argument(name: str, tmp_path: Path) -> None:
    state = replace(state_of("active"), queries=(Query(id=name, state="RUNNING", user="etl"),))
    (found,) = work(state, "etl")
    assert arguments(found.said, "bdops why", tmp_path) == ["why", name]


@pytest.mark.parametrize("name", NAMES)
def test_table_names_are_identifiers(name: str) -> None:
    in_hive = show_locks(ZooKeeperLock(table=f"shop.{name}", znode="/locks/shop/t/LOCK-SHARED-1", acquired_at=NOW))
    for dialect, written in (("doris", identifier(f"shop.{name}")), ("hive", in_hive[11:].removesuffix(" EXTENDED"))):
        table = exp.to_table(written, dialect=dialect)
        assert (table.db, table.name) == ("shop", name)


@pytest.mark.parametrize("name", NAMES)
def test_a_doris_label_is_one_string(name: str) -> None:
    load = OpenLoad(label=name, transaction=1, status="PREPARE", began_at=NOW)
    (condition,) = re.findall(r"WHERE (.*)` names the", still_open(DorisState(cluster="c", taken_at=NOW), "shop", load))
    assert sqlglot.parse_one(condition, dialect="doris").expression.name == name
