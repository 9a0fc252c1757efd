"""Tests of tables on HDFS that run against several Hive versions."""

from __future__ import annotations

import os
import subprocess
from collections.abc import Iterator
from contextlib import contextmanager
from dataclasses import dataclass

import pytest

from bdops.components.hdfs.lab import faults, servers
from bdops.components.hive.client.server import Server
from bdops.components.hive.lab.servers import WAREHOUSE_URI, instance
from bdops.components.hive.settings import SERVER
from bdops.lab.lab import Lab
from tests.conftest import Bdops, Ran
from tests.support.hive.lab.acid import FULL

HA_ADMIN = "org.apache.hadoop.hdfs.tools.DFSHAAdmin"


@dataclass(frozen=True, slots=True)
class Far:
    """The database `far`. `rpc` and `web` are its folder by two addresses."""

    server: Server
    rpc: str
    web: str

    def run(self, *statements: str) -> list[int]:
        """The first column of the last one."""
        return [row[0] for row in [self.server.execute(statement, deadline_s=300) for statement in statements][-1].rows]


def hadoop(lab: Lab, *words: str) -> str:
    argv = (servers.program_file(lab, "node3"), *words)
    return subprocess.check_output(argv, env=os.environ | servers.ENV, text=True, timeout=120)


@pytest.fixture
def far(optional_lab: Lab) -> Iterator[Far]:
    lab = optional_lab
    active = lab.host(faults.active_host(lab)).address
    hadoop(lab, "fs", "-Dfs.permissions.umask-mode=000", "-mkdir", "/far")
    with Server(instance(lab, SERVER, "node3"), timeout_s=300) as server:
        remote = Far(server, f"hdfs://{active}/far", f"webhdfs://{active}:9870/far")
        where = "LOCATION" if lab.release("hive").name < "4" else f"LOCATION '{remote.rpc}/e' MANAGEDLOCATION"
        remote.run(f"CREATE DATABASE far {where} '{remote.rpc}/m'", "USE far")
        yield remote
        remote.run("USE default", "DROP DATABASE far CASCADE")
    hadoop(lab, "fs", "-rm", "-r", "-skipTrash", "/far")


def tables(bdops: Bdops) -> Ran:
    return bdops("hive", "tables", "far", "--problems", "--files", timeout_s=300)


def two_deltas(far: Far) -> tuple[str, ...]:
    """The command that compacts them."""
    far.run(
        f"CREATE TABLE t (id int) PARTITIONED BY (p int) CLUSTERED BY (id) INTO 1 BUCKETS {FULL}",
        *["INSERT INTO t PARTITION (p=1) VALUES (1)"] * 2,
    )
    return ("hive", "compact", "far.t", "--partition", "p=1", "--yes")


def test_a_healthy_table_has_no_note_and_is_compacted(optional_bdops: Bdops, far: Far) -> None:
    argv = two_deltas(far)
    listed = tables(optional_bdops)
    assert (listed.returncode, "note:" in listed.stdout) == (0, False), listed.stdout
    assert optional_bdops(*argv, timeout_s=300).returncode == 0
    assert far.run("SELECT id FROM t") == [1, 1]


@contextmanager
def on_standby(lab: Lab) -> Iterator[None]:
    active = faults.active_host(lab)
    first, second = sorted(servers.NAMENODES, key=lambda id: servers.NAMENODES[id] != active)
    hadoop(lab, HA_ADMIN, "-failover", first, second)
    try:
        yield
    finally:
        hadoop(lab, HA_ADMIN, "-failover", second, first)


def test_a_standby_namenode_is_not_a_deleted_directory(optional_bdops: Bdops, optional_lab: Lab, far: Far) -> None:
    argv = two_deltas(far)
    far.run(
        f"CREATE EXTERNAL TABLE u (id int) PARTITIONED BY (p int) LOCATION '{WAREHOUSE_URI}/far'",
        f"ALTER TABLE u ADD PARTITION (p=1) LOCATION '{far.rpc}/e/u'",
    )
    with on_standby(optional_lab):
        fix = ("hive", "tables", "far", "--fix", "--files", "--yes", "-o", "json")
        listed, fixed, refused = tables(optional_bdops), optional_bdops(*fix), optional_bdops(*argv, "--dry-run")
    assert (listed.returncode, fixed.returncode, refused.returncode) == (3, 3, 5)
    assert all(
        "on standby" in text and "is gone" not in text for text in (listed.stdout, refused.stdout + refused.stderr)
    )
    assert "drop the partition" not in listed.stdout
    far.run(f"dfs -rm -r -skipTrash {far.rpc}/m/t/p=1")
    assert "far.t p=1 is gone" in tables(optional_bdops).stdout


@pytest.mark.parametrize("in_subfolder", [False, True])
def test_advice_counts_no_staging_files(optional_bdops: Bdops, far: Far, in_subfolder: bool) -> None:
    folder = f"{far.rpc}/e/t"
    far.run(
        f"CREATE EXTERNAL TABLE t (id int) LOCATION '{far.rpc}/e/t'",
        "INSERT INTO t VALUES (1)",
        f"dfs -mkdir {folder}/.hive-staging_1",
        f"dfs -cp {folder}/000000_0 {folder}/.hive-staging_1",
    )
    if in_subfolder:
        far.run(f"dfs -mkdir {folder}/a", f"dfs -mv {folder}/000000_0 {folder}/a")
    assert "1 file," in optional_bdops("hive", "advise", "SELECT * FROM far.t").stdout


def test_a_directory_that_hive_may_not_read_is_not_empty(optional_bdops: Bdops, far: Far) -> None:
    far.run(f"CREATE EXTERNAL TABLE t (id int) LOCATION '{far.rpc}/e/t'")
    assert "external_table_without_files" in tables(optional_bdops).stdout
    far.run("INSERT INTO t VALUES (1)", f"dfs -chmod 300 {far.rpc}/e/t")
    output = tables(optional_bdops).stdout
    far.run(f"dfs -chmod 755 {far.rpc}/e/t")
    assert ("cannot read it" in output, "external_table_without_files" in output) == (True, False)
