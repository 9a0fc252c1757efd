"""A scratch folder that one user owns, locks that only wait, and replicas that are too many and stay."""

from __future__ import annotations

from dataclasses import replace
from datetime import timedelta
from pathlib import Path

import pytest

from bdops.components.doris.component import COMPONENT as DORIS
from bdops.components.doris.state import Database, DorisState
from bdops.components.doris.views.lists import tablets
from bdops.components.hive.component import COMPONENT as HIVE
from bdops.components.hive.state import Lock
from tests.field.test_hive_doris_before_an_alarm import WELL, looks
from tests.field.test_hive_doris_sound_disks_and_other_clients import said
from tests.field.test_hive_slow_queries_and_tables import notes
from tests.field.test_reports_hive_doris import result
from tests.support.doris.answers import Be, Cluster
from tests.support.doris.stand_in import served
from tests.support.hive.states import HEALTHY
from tests.unit.components.hive.advisor.tables.test_problems import table


def refused(path: str) -> str:
    error = f'AccessControlException: Permission denied: user=bob, access=WRITE, inode="{path}":ana:hdfs:drwxr-xr-x'
    return said(HIVE.messages, error)


def counting(kind: str, count: int = 2) -> DorisState:
    return replace(WELL, databases=(Database(id=1, name="shop", tablets=3200, counts={kind: count}),))


def steps(state: DorisState) -> str:
    return " ".join(str(row["step"]) for one in tablets(state).tables if one.name == "steps" for row in one.rows)


def read(cluster: Cluster, folder: Path) -> DorisState:
    with served(cluster, folder) as doris:
        return doris.state()


def test_a_table_has_too_many_partitions() -> None:
    # https://github.com/prestodb/presto/issues/2881
    assert "a coarser key" in notes(table(1200, size_bytes=289))


def test_a_lock_that_only_waits_was_left_behind() -> None:
    # https://github.com/apache/hudi/pull/3186
    left = Lock(id=76, table="shop.hudi", waits=True, heard_at=HEALTHY.taken_at - timedelta(minutes=26))
    assert "lock 76" in str(result(replace(HEALTHY, locks=(left,)), "HIVE_LOCKS"))
    error = "HoodieLockException: Unable to acquire lock, lock object LockResponse(lockid:87, state:WAITING)"
    assert "HIVE_LOCKS" in said(HIVE.messages, error)


def test_a_server_without_its_znode_may_never_end() -> None:
    # https://github.com/apache/hive/pull/2920
    assert HEALTHY.discovery
    state = replace(HEALTHY, discovery=replace(HEALTHY.discovery, znodes=HEALTHY.discovery.znodes[:1]))
    assert "never end by itself" in (result(state, "HIVE_SERVER_UNREGISTERED").hint or "")


def test_writers_of_one_partition_overlap() -> None:
    # https://github.com/pecanNBU/kownledges/issues/22
    error = (
        "LockException: Aborting [txnid:812,813] due to a write conflict on shop/orders committed by [txnid:811,812]"
    )
    assert "take turns" in said(HIVE.messages, error)


@pytest.mark.parametrize("path", ["/tmp/hive-hive", "/tmp/hive", "/tmp/hive/bob/_tez_session_dir"])
def test_the_scratch_folder_belongs_to_its_first_user(path: str) -> None:
    # https://github.com/bloomberg/chef-bach/issues/38
    assert "hive.exec.scratchdir" in refused(path)
    assert "Grant that path alone" not in refused(path)


@pytest.mark.parametrize("path", ["/user/hive/warehouse/t", "/tmp/hive_exports", "/data/tmp/hive"])
def test_other_folders_are_not_opened_to_all(path: str) -> None:
    assert "hive.exec.scratchdir" not in refused(path)


def test_the_disk_with_the_only_replicas_is_offline(tmp_path: Path) -> None:
    # https://github.com/apache/doris/issues/4328
    backends = {"be1": Be(10001, 9051, disks={"/data/1": 30, "/data/2": None})}
    state = read(Cluster("0.15", backends=backends, wrong={"Unrecoverable": [1]}), tmp_path)
    assert "Keep the disk" in (result(state, "DORIS_DISK").hint or "")


def test_a_load_names_the_be_that_failed() -> None:
    # https://github.com/apache/doris/issues/5215
    error = "Tablet [3332602] success replica num 0 is less then quorum replica num 1 while error backends 10007"
    assert "be.WARNING" in said(DORIS.messages, error)


def test_other_files_fill_a_disk(tmp_path: Path) -> None:
    # https://github.com/apache/doris/issues/9704
    cluster = Cluster("0.15")
    cluster.backends["be2"].disks["/data/1"] = 92
    state = read(cluster, tmp_path)
    disks = tuple(replace(disk, data_bytes=550 * 2**30, other_bytes=860 * 2**30) for disk in state.disks or ())
    assert "du -x" in (result(replace(state, disks=disks), "DORIS_DISK").hint or "")


def test_flink_starts_again_with_old_labels() -> None:
    # https://github.com/apache/doris/issues/17572
    error = "errCode = 2, detailMessage = Label [user_1_23] has already been used, relate to txn [50985]"
    assert "last checkpoint" in said(DORIS.messages, error)


@pytest.mark.parametrize("kind", ["Redundant", "ColocateRedundant"])
def test_a_spare_replica_is_on_a_be_that_is_gone(kind: str) -> None:
    # https://github.com/apache/doris/pull/27050
    assert "`SHOW BACKENDS` lacks" in steps(counting(kind))
    assert tablets(counting(kind)).status == "ok"


def test_other_tablets_that_only_move_have_a_step_too() -> None:
    assert "DORIS_DRAIN_STUCK" in steps(counting("ReplicaRelocating"))
    assert "bdops doris tablets" in looks(counting("Redundant", 600))
    assert not steps(WELL)
