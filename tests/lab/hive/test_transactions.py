"""bdops reports real transactions and compactions correctly."""

from __future__ import annotations

import re
import shutil
from collections.abc import Callable
from concurrent.futures import ThreadPoolExecutor
from pathlib import Path
from types import SimpleNamespace
from typing import Any

import pytest

from bdops.components.hive.advisor.tables import fix
from bdops.components.hive.checks.acid import diagnose_transaction
from bdops.components.hive.checks.statements import diagnose_lock_wait
from bdops.components.hive.client.metastore import Metastore
from bdops.components.hive.client.server import Server
from bdops.components.hive.collect.collector import read_state
from bdops.components.hive.lab import servers
from bdops.components.hive.operations import maintenance
from bdops.components.hive.settings import METASTORE, SERVER
from bdops.components.hive.state import HiveState
from bdops.core.step_arguments import step_arguments
from bdops.errors import OperationFailed, StillRunning
from tests.conftest import Bdops
from tests.support.hive.lab.acid import FULL, GO, TEXT, fetched, filled, put
from tests.support.hive.lab.session import Owner, owner
from tests.support.hive.lab.table_cases import test_a_delta_that_the_metastore_does_not_know_is_seen
from tests.support.job_control import newest_plan
from tests.support.plan_files import saved

__all__ = ["owner", "test_a_delta_that_the_metastore_does_not_know_is_seen"]

pytestmark = pytest.mark.thorough

NO_CLEANER = "SET TBLPROPERTIES ('no_cleanup'='true')"


def test_the_holder_of_a_lock_is_named_and_not_who_waits(owner: Owner, eventually: Callable[..., Any]) -> None:
    def with_lock(*, waiting: bool) -> HiveState | None:
        state = read_state(owner.lab.deployment("hive"), timeout_s=30)
        return state if any(lock.table == "shop.held" and lock.waits == waiting for lock in state.locks or ()) else None

    owner.run(f"CREATE TABLE {owner.own('held')} (id int, s string) {FULL}", "INSERT INTO held VALUES (1, 'a')")
    slow = "INSERT OVERWRITE TABLE shop.held SELECT id, reflect('java.lang.Thread','sleep',30000L+id) FROM shop.held"
    with Server(servers.instance(owner.lab, SERVER, "node4"), timeout_s=300) as other, ThreadPoolExecutor(2) as beside:
        beside.submit(other.execute, slow, deadline_s=200)
        eventually(lambda: with_lock(waiting=False), 60)
        beside.submit(owner.run, "INSERT INTO held VALUES (2, 'b')")
        eventually(lambda: with_lock(waiting=True), 60)
        state = eventually(lambda: with_lock(waiting=True), 10)  # The first may have read the queries too early.
    running = [
        query for server in state.servers for query in server.queries or () if query.runs and "held" in query.sql
    ]
    waiter, holder = sorted(running, key=lambda query: query.sql)
    (lock,) = (lock for lock in state.locks if lock.table == "shop.held" and not lock.waits)
    (transaction,) = (item for item in state.transactions.oldest if item.id == lock.transaction)
    assert f"kill {holder.id}" in str(diagnose_transaction(state, transaction)[0].render().command)
    waiting = diagnose_lock_wait(state, waiter)
    assert waiting
    assert holder.id in waiting.render().text
    assert diagnose_lock_wait(state, holder) is None


@pytest.mark.parametrize("endings", [("",), ("_v0000001", "_v0000002")])
def test_two_directories_for_one_write_are_not_compacted(
    optional_bdops: Bdops, owner: Owner, endings: tuple[str, ...]
) -> None:
    argv = filled(owner, "int", "1")
    first = min(servers.warehouse(owner.lab).glob("managed/shop.db/keyed/*/delta_*"))
    for ending in endings:
        shutil.copytree(first, first.with_name(first.name.rpartition("_")[0] + ending))
    done = optional_bdops(*argv, "--dry-run")
    assert (done.returncode, "HIVE_DOUBLED_WRITES" in done.stderr) == (5, True), done.stderr


def test_an_unknown_delta_is_seen_in_a_partition_with_its_own_location(optional_bdops: Bdops, owner: Owner) -> None:
    owner.run(f"CREATE TABLE {owner.own('apart')} (id int) PARTITIONED BY (p int) {FULL}")
    owner.run(*(f"INSERT INTO apart PARTITION (p={p}) VALUES (1)" for p in (1, 2)))
    (usual,) = servers.warehouse(owner.lab).glob("*/shop.db/apart/p=1")
    own = shutil.copytree(usual, usual.with_name("own"))
    described = owner.server.execute("DESCRIBE FORMATTED apart").rows
    (top,) = (row[1] for row in described if row[0].startswith("Location"))
    owner.run(f"ALTER TABLE apart PARTITION (p=1) SET LOCATION '{top}/own'")
    look = ("hive", "tables", "shop.apart", "--problems", "--files", "-o", "json")
    assert "unknown_write_ids" not in optional_bdops(*look).stdout
    first = min(own.glob("delta_*"))
    shutil.copytree(first, first.with_name("delta_0000009_0000009_0000"))
    assert "unknown_write_ids" in optional_bdops(*look).stdout
    for p in range(3, 9):
        owner.run(f"ALTER TABLE apart ADD PARTITION (p={p})")
        own.with_name(f"p={p}").rename(own.with_name(f"own{p}"))
        owner.run(f"ALTER TABLE apart PARTITION (p={p}) SET LOCATION '{top}/own{p}'")
    output = optional_bdops(*look).stdout
    assert ("not all partitions of shop.apart" in output, "was not listed" in output) == (True, False)


def test_the_note_brings_back_the_rows_of_a_copied_table(optional_bdops: Bdops, owner: Owner) -> None:
    owner.run(*(f"CREATE TABLE {owner.own(name)} (id int) {FULL}" for name in ("origin", "copied")))
    owner.run(*["INSERT INTO origin VALUES (1)"] * 2)
    origin = servers.warehouse(owner.lab) / "managed/shop.db/origin"
    shutil.copytree(origin, origin.with_name("copied"), dirs_exist_ok=True)
    look = ("hive", "tables", "shop.copied", "--problems", "--files", "-o", "json")
    (repair,) = re.findall(r"run (MSCK [^,]+), and then ANALYZE", optional_bdops(*look).stdout)
    owner.run(repair, "ANALYZE TABLE copied COMPUTE STATISTICS")
    assert owner.server.execute("SELECT count(*) FROM copied").rows == ((2,),)
    assert "unknown_write_ids" not in optional_bdops(*look).stdout


def test_a_minor_compaction_does_not_pass_for_a_major_one(optional_bdops: Bdops, owner: Owner) -> None:
    """On PostgreSQL, Hive 4.0.1 leaves each compaction of a table without partitions `ready for cleaning`."""
    owner.run(f"CREATE TABLE {owner.own('whole')} (id int) {FULL}", *["INSERT INTO whole VALUES (1)"] * 2)
    argv = ("hive", "compact", "shop.whole", *GO)
    assert optional_bdops(*argv, "--minor", timeout_s=300).returncode == 0
    done = optional_bdops(*argv, timeout_s=300)
    assert (done.returncode != 0, "no major compaction" in done.stderr) == (True, True), done.stderr
    owner.run("INSERT INTO whole VALUES (2)")
    done = optional_bdops("jobs", "resume", job_in(done.stderr), "--yes", timeout_s=300)
    assert done.returncode == 0, done.stderr
    assert [*servers.warehouse(owner.lab).glob("managed/shop.db/whole/base_*")]


def test_files_that_wait_for_the_cleaner_are_not_compacted_again(optional_bdops: Bdops, owner: Owner) -> None:
    put(owner, "uncleaned", "default", "000000_0", loads=12).unlink()
    owner.run("ALTER TABLE uncleaned DROP PARTITION (d!='1')", f"ALTER TABLE uncleaned {NO_CLEANER}")
    assert optional_bdops("hive", "compact", "shop.uncleaned", "--partition", "d=1", *GO, timeout_s=300).returncode == 0
    data = optional_bdops("hive", "tables", "shop.uncleaned", "--problems", "--files", "-o", "json").json["data"]
    assert "NOT_COMPACTED" not in [entry["rule"] for entry in data["problems"]]
    (note,) = data["notes"]
    assert "files_wait_for_cleaner" in note


@pytest.mark.parametrize("of_partition", [False, True])
def test_a_compaction_that_only_the_cleaner_refuses_has_not_failed(
    owner: Owner, eventually: Callable[..., Any], of_partition: bool
) -> None:
    def until_refused(seconds: float) -> None:
        eventually(lambda: ("shop.unswept", "refused") in states(), 120)

    def states() -> list[tuple[str, str]]:
        return [
            (compaction.table, compaction.state)
            for compaction in read_state(deployment, timeout_s=30).compactions or ()
        ]

    deployment, messages = owner.lab.deployment("hive"), list[str]()
    owner.run(f"CREATE TABLE {owner.own('unswept')} (id int) PARTITIONED BY (unswept int) {FULL}")
    owner.run(*["INSERT INTO unswept VALUES (1, 1)"] * 2)
    if of_partition:  # Only the metastore's API can set it.
        row = """SELECT "PART_ID", 'no_cleanup', 'true' FROM "PARTITIONS" WHERE "PART_NAME" = 'unswept=1'"""
        servers.sql(owner.lab, f'INSERT INTO "PARTITION_PARAMS" {row}')
    else:
        owner.run(f"ALTER TABLE unswept {NO_CLEANER}")
    context: Any = SimpleNamespace(wait=until_refused, say=messages.append, waiting=print, pause_if_due=lambda: None)
    maintenance.compact(deployment, maintenance.Compact(table="shop.unswept", partition="unswept=1"), context)
    assert "is compacted" in messages[-1]
    assert [*servers.warehouse(owner.lab).glob("managed/shop.db/unswept/*/base_*")]


def test_a_failed_query_of_the_worker_is_not_blamed_on_locks(optional_bdops: Bdops, owner: Owner) -> None:
    argv = filled(owner, "bigint", "20260301")
    done = optional_bdops(*argv, timeout_s=300)
    assert optional_bdops("jobs", "abort", job_in(done.stderr), "--yes").returncode == 0
    assert ("BIGINT" in done.stderr, "schematool" in done.stderr) == (True, False), done.stderr
    assert optional_bdops(*argv, "--minor", timeout_s=300).returncode == 0
    assert owner.measured("SELECT count(id + 1) FROM keyed").rows == ((2,),)


def job_in(output: str) -> str:
    return re.findall(r"\d{8}-\d{6}-hive-compact-\w+", output)[-1]


def notes_on(bdops: Bdops, table: str) -> str:
    return " ".join(
        bdops("hive", "tables", f"shop.{table}", "--problems", "--files", "-o", "json").json["data"]["notes"]
    )


@pytest.mark.parametrize("kind", [FULL, TEXT.replace("TEXTFILE", "ORC")], ids=["full", "insert-only"])
def test_files_come_back_after_a_compaction_only_through_another_table(
    optional_bdops: Bdops, owner: Owner, tmp_path: Path, kind: str
) -> None:
    home = servers.warehouse(owner.lab) / "managed/shop.db"
    owner.run(
        f"CREATE TABLE {owner.own('lost')} (id int) PARTITIONED BY (p int) {kind}", "INSERT INTO lost VALUES (1, 1)"
    )
    saved = shutil.move(home / "lost/p=1", tmp_path)
    assert notes_on(optional_bdops, "lost").count("do not move them") == 2  # --top may hide either note

    owner.run("INSERT INTO lost VALUES (2, 1)", "INSERT INTO lost VALUES (3, 1)")
    assert optional_bdops("hive", "compact", "shop.lost", "--partition", "p=1", *GO, timeout_s=300).returncode == 0
    shutil.copytree(saved, home / "lost/p=1", dirs_exist_ok=True)
    assert fetched(owner, "lost") == [(2, 1), (3, 1)]

    owner.run(f"CREATE TABLE {owner.own('found')} (id int) {kind}")
    shutil.copytree(saved, home / "found", dirs_exist_ok=True)
    owner.run("MSCK REPAIR TABLE found", "INSERT INTO lost SELECT id, 1 FROM found")
    assert fetched(owner, "lost") == [(1, 1), (2, 1), (3, 1)]


def test_an_update_while_files_are_lost_doubles_a_row(optional_bdops: Bdops, owner: Owner, tmp_path: Path) -> None:
    home = servers.warehouse(owner.lab) / "managed/shop.db/lost"
    owner.run(f"CREATE TABLE {owner.own('lost')} (id int, v int) {FULL}", "INSERT INTO lost VALUES (1, 0)")
    owner.run("UPDATE lost SET v = 1")
    saved = [shutil.move(path, tmp_path) for path in home.glob("*delta_0000002*")]
    assert "Stop its writers first" in notes_on(optional_bdops, "lost")
    owner.run("UPDATE lost SET v = v + 10")
    for path in saved:
        shutil.move(path, home)
    assert fetched(owner, "lost") == [(1, 1), (1, 10)]


def test_a_table_that_was_altered_after_the_plan_is_not_compacted(
    optional_bdops: Bdops, owner: Owner, tmp_path: Path
) -> None:
    owner.run(f"CREATE TABLE {owner.own('cut')} (s string) {FULL}", *["INSERT INTO cut VALUES ('abcdef')"] * 2)
    deployment = owner.lab.deployment("hive")
    start = saved(optional_bdops, tmp_path, "hive", "compact", "shop.cut")
    (target,) = maintenance.plan_compaction(deployment, "shop.cut", (), minor=False)
    owner.run("ALTER TABLE cut CHANGE s s varchar(2)")
    done = optional_bdops(*start, timeout_s=300)
    assert (done.returncode, "altered or replaced" in done.stderr) == (5, True), done.stderr
    resumed: Any = SimpleNamespace()
    with pytest.raises(OperationFailed, match="altered or replaced"):
        maintenance.compact(deployment, step_arguments(target, maintenance.Compact), resumed)
    owner.run("ALTER TABLE cut CHANGE s s string")
    assert fetched(owner, "cut") == [("abcdef",)] * 2


def test_a_saved_analyze_outlasts_a_write_and_passes_over_a_dropped_table(
    optional_bdops: Bdops, owner: Owner, tmp_path: Path
) -> None:
    owner.run(
        "SET hive.stats.autogather=false",
        f"CREATE EXTERNAL TABLE {owner.own('bare')} (id int) STORED AS ORC",
        "INSERT INTO bare VALUES (1)",
    )
    start = saved(optional_bdops, tmp_path, "hive", "tables", "shop.bare", "--fix", "--files")
    owner.run("INSERT INTO bare VALUES (2)")
    done = optional_bdops(*start, timeout_s=300)
    assert (done.returncode, "not analyzed" in done.stdout + done.stderr) == (0, False), done.stderr

    owner.run("DROP TABLE bare")
    messages: list[str] = []
    resumed: Any = SimpleNamespace(say=messages.append)
    fix.analyze(owner.lab.deployment("hive"), newest_plan(owner.lab).steps[0], resumed)
    assert "dropped or renamed" in messages[0]


def test_an_unknown_column_ends_the_search_for_substitutes(optional_bdops: Bdops, owner: Owner) -> None:
    with Metastore(servers.instance(owner.lab, METASTORE, servers.HOSTS[METASTORE][0]), timeout_s=60) as metastore:
        before = metastore.newest_transaction()
        done = optional_bdops("hive", "advise", "SELECT f1(id), f2(id), f3(id), f4(id), nope FROM shop.orders")
        assert metastore.newest_transaction() - before < 15
    assert "'nope'" in done.stderr


def test_a_compaction_in_a_pool_without_workers_is_not_waited_for(
    owner: Owner, monkeypatch: pytest.MonkeyPatch
) -> None:
    owner.run(f"CREATE TABLE {owner.own('pooled')} (id int) {FULL}", *["INSERT INTO pooled VALUES (1)"] * 2)
    owner.run("ALTER TABLE pooled COMPACT 'major' POOL 'nobody'")
    monkeypatch.setattr(maintenance, "QUEUE_EVERY_S", 0.0)
    monkeypatch.setattr(maintenance, "UNTAKEN_S", 0.0)
    looks = iter(range(5))
    context: Any = SimpleNamespace(say=print, waiting=print, pause_if_due=lambda: None, wait=lambda _: next(looks))
    with pytest.raises(StillRunning, match="no worker has taken") as failed:
        maintenance.compact(owner.lab.deployment("hive"), maintenance.Compact(table="shop.pooled"), context)
    assert "worker.nobody.threads" in str(failed.value.hint)


def test_markers_are_not_counted_as_small_files(optional_bdops: Bdops, owner: Owner) -> None:
    table = f"shop.{owner.own('marked')}"
    owner.run(f"CREATE TABLE {table} (id int) {FULL}")
    for wanted in ([], ["12 small files wait for a compaction"]):
        owner.run(*[f"INSERT INTO {table} VALUES (1)"] * 6)
        data = optional_bdops("hive", "tables", table, "--problems", "--files", "-o", "json").json["data"]["problems"]
        assert [entry["what"] for entry in data if entry["rule"] == "NOT_COMPACTED"] == wanted
