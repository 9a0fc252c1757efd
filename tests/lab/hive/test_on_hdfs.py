"""Tables on a real HDFS, which has several addresses and quotas, and can be out of reach."""

from __future__ import annotations

import re

import pytest

from bdops.components.hive.lab.servers import WAREHOUSE_URI
from bdops.lab.lab import Lab
from tests.conftest import Bdops
from tests.support.hive.lab.hdfs_cases import (
    Far,
    far,
    hadoop,
    on_standby,
    tables,
    test_a_directory_that_hive_may_not_read_is_not_empty,
    test_a_healthy_table_has_no_note_and_is_compacted,
    test_a_standby_namenode_is_not_a_deleted_directory,
    test_advice_counts_no_staging_files,
    two_deltas,
)

__all__ = [
    "far",
    "test_a_directory_that_hive_may_not_read_is_not_empty",
    "test_a_healthy_table_has_no_note_and_is_compacted",
    "test_a_standby_namenode_is_not_a_deleted_directory",
    "test_advice_counts_no_staging_files",
]

pytestmark = [pytest.mark.lab("hive", "hdfs"), pytest.mark.thorough]

ADMIN = "org.apache.hadoop.hdfs.tools.DFSAdmin"


def test_a_directory_is_shared_through_another_address(optional_bdops: Bdops, far: Far) -> None:
    argv = two_deltas(far)
    far.run(
        "CREATE EXTERNAL TABLE u (id int) PARTITIONED BY (p int)",
        f"ALTER TABLE u ADD PARTITION (p=1) LOCATION '{far.web}/m/t/p=1'",
    )
    done = optional_bdops(*argv, "--dry-run")
    assert (done.returncode, "far.u/p=1, if hdfs:" in done.stderr) == (5, True), done.stderr
    assert "A DROP, a TRUNCATE" in tables(optional_bdops).stdout


def test_msck_is_not_advised_for_a_directory_that_is_read_by_another_address(optional_bdops: Bdops, far: Far) -> None:
    far.run(
        "CREATE EXTERNAL TABLE t (id int) PARTITIONED BY (p string)",
        "INSERT INTO t VALUES (1, 'b')",
        "ALTER TABLE t DROP PARTITION (p='b')",
        f"ALTER TABLE t ADD PARTITION (p='a') LOCATION '{far.web}/e/t/p=b'",
    )
    output = tables(optional_bdops).stdout
    assert ("partition_may_overlap" in output, "MSCK REPAIR" in output) == (True, False), output
    assert far.run("MSCK REPAIR TABLE t", "SELECT id FROM t") == [1, 1]


def test_a_partition_out_of_reach_does_not_hide_the_others(optional_bdops: Bdops, optional_lab: Lab, far: Far) -> None:
    home = f"{WAREHOUSE_URI}/near"
    far.run(
        f"CREATE EXTERNAL TABLE u (id int) PARTITIONED BY (p int) LOCATION '{home}' "
        "TBLPROPERTIES ('external.table.purge'='true')",
        "SET hive.stats.autogather=false",
        "INSERT INTO u VALUES (1, 2)",
        *(f"ALTER TABLE u ADD PARTITION (p={p}) LOCATION '{far.rpc}/e/u{p}'" for p in (0, 1)),
        f"dfs -cp {home}/p=2 {home}/p=3",
    )
    assert "without a directory" not in tables(optional_bdops).stdout
    far.run(f"ALTER TABLE u ADD PARTITION (p=9) LOCATION '{far.rpc}/e/u9'")
    with on_standby(optional_lab):
        fixed = optional_bdops("hive", "tables", "far", "--fix", "--sample", "--yes", timeout_s=300)
    assert (fixed.returncode, "without a directory" in fixed.stderr) == (3, False), fixed.stderr
    assert "1 directory without a partition" in fixed.stderr
    assert "numRows=1" in str(far.server.execute("DESCRIBE EXTENDED u PARTITION (p=2)").rows)


@pytest.mark.parametrize(
    ("fault", "cure", "text"),
    [
        ("-setSpaceQuota 100k /far", "-clrSpaceQuota /far", "full block"),
        ("-safemode enter", "-safemode leave", "safe mode"),
    ],
)
def test_a_compaction_that_hdfs_refuses(
    optional_bdops: Bdops, optional_lab: Lab, far: Far, fault: str, cure: str, text: str
) -> None:
    argv = two_deltas(far)
    hadoop(optional_lab, ADMIN, *fault.split())
    try:
        failed = optional_bdops(*argv, timeout_s=300)
    finally:
        hadoop(optional_lab, ADMIN, *cure.split())
    job = re.findall(r"jobs resume ([\w-]+)", failed.stderr)[0]
    assert optional_bdops("jobs", "resume", job, "--yes", timeout_s=300).returncode == 0
    assert text in failed.stderr
    assert far.run("SELECT id FROM t") == [1, 1]
