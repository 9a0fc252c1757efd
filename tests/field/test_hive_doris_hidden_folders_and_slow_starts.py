"""Files that a table does not count, a BE that starts slowly or comes back under a new id, and loads that time out.

The states and the error of the unknown function are inferred. The counts of files are those of a real Hive 4.0.1.
"""

from __future__ import annotations

from dataclasses import replace
from pathlib import Path

import pytest

from bdops.components.doris.log_lines import LOG_RULES as DORIS
from bdops.components.hive.advisor.tables import overview
from bdops.components.hive.advisor.tables.facts import Part, Table
from bdops.components.hive.advisor.tables.notes import notes
from bdops.components.hive.log_lines import LOG_RULES as HIVE
from bdops.logs.matcher import LogRules
from tests.field.test_hive_doris_old_addresses_and_large_images import read, told
from tests.field.test_hive_doris_sound_disks_and_other_clients import said
from tests.field.test_hive_families import advised
from tests.support.doris.answers import Cluster

BEGINS = "I0107 20:26:00.8 35 data_dir.cpp:675] begin loading tablet from meta\n"
LOADED = "I0107 20:40:53.2 35 data_dir.cpp:714] load tablet from meta finished, loaded tablet: {}, error tablet: 0"
CANCELS = "I1114 12:41:32.4 83 fragment_mgr.cpp:516] FragmentMgr cancel worker going to cancel {}fragment b2-78"
OLD_SCHEMA = "HiveMetaException: Metastore schema version is not compatible. Hive Version: 3.1.0"
BOTH = "SELECT id FROM orders UNION ALL SELECT user_id FROM orders"


@pytest.mark.parametrize(
    ("known", "text", "words"),
    [
        # https://github.com/GoogleCloudDataproc/initialization-actions/issues/776
        (HIVE, OLD_SCHEMA, "-upgradeSchema"),
        # https://github.com/GoogleCloudDataproc/initialization-actions/pull/759
        (HIVE, "Error: FAILED: SemanticException [Error 10011]: Invalid function shop.mask_it", "RELOAD FUNCTION"),
        # https://github.com/apache/doris/issues/5267
        (DORIS, BEGINS, "a restart begins anew"),
        (DORIS, BEGINS + LOADED.format(225803), "fewer buckets"),
        # https://github.com/apache/doris/issues/2201
        (DORIS, CANCELS.format(""), "stream_load_default_timeout_second"),
        (DORIS, CANCELS.format("timeout "), "query_timeout"),
        # https://github.com/apache/doris/issues/16348
        (DORIS, "org.apache.doris.broker.hdfs.BrokerException: the fd is not owned by client null", "pings"),
        # https://github.com/apache/doris/issues/26087
        (DORIS, "current outputstream offset is 423597 not equal to request 421590, cause by: null", "fewer"),
    ],
)
def test_a_log_leads_to_the_cause(known: LogRules, text: str, words: str) -> None:
    assert words in said(known, text)


def test_a_usual_start_is_no_trouble() -> None:
    assert not said(DORIS, BEGINS + LOADED.format(2400))


@pytest.mark.parametrize("tablets", [240, 225_803])
def test_a_backend_with_very_many_tablets_may_still_be_starting(tmp_path: Path, tablets: int) -> None:
    # https://github.com/apache/doris/issues/5267
    cluster = Cluster("1.2")
    cluster.backends["be1"].runs, cluster.backends["be1"].tablets = False, tablets
    assert ("still be starting" in told(read(cluster, tmp_path), "DORIS_BE_DOWN")) == (tablets > 240)


def test_a_disk_with_little_in_tablets_leads_to_deleted_files(tmp_path: Path) -> None:
    # https://github.com/apache/doris/issues/24036
    class Holding(Cluster):
        def answer(self, *args, **more):
            rows, columns = super().answer(*args, **more)
            sizes = {"DataUsedCapacity": "400.000 GB", "OtherUsedCapacity": "1016.000 GB"}
            return [[sizes.get(name, one) for name, one in zip(columns, row, strict=True)] for row in rows], columns

    cluster = Holding("3.0")
    cluster.backends["be1"].disks = {"/data/1": 93}
    assert "lsof +L1" in told(read(cluster, tmp_path), "DORIS_DISK")


@pytest.mark.parametrize("tablets", [20, 240])
def test_a_backend_that_was_added_again_loses_its_replicas(tmp_path: Path, tablets: int) -> None:
    # https://github.com/apache/doris/pull/22700
    cluster = Cluster("3.0", wrong={"ForceRedundant": list(range(1, 100)), "ReplicaMissing": list(range(100, 220))})
    cluster.backends["be3"].tablets = tablets
    assert ("added again" in told(read(cluster, tmp_path), "DORIS_TABLETS_UNHEALTHY")) == (tablets == 20)


@pytest.mark.parametrize(
    ("select", "is_told"),
    [
        (BOTH, True),
        (f"SELECT id FROM ({BOTH}) u", True),
        (f"SELECT id FROM ({BOTH}) u GROUP BY id", False),
        (BOTH.replace(" ALL", ""), False),  # The step that drops duplicates writes all rows.
    ],
)
def test_a_union_writes_into_subfolders(select: str, is_told: bool) -> None:
    # https://github.com/trinodb/trino/issues/6485
    assert ("HIVE_UNION_SUBDIR" in " ".join(advised(f"CREATE TABLE x AS {select}").notes)) == is_told


@pytest.mark.parametrize("refused", [True, False])
def test_a_count_of_files_says_what_it_leaves_out(refused: bool) -> None:
    # https://github.com/apache/spark/pull/15819
    found = overview.Overview(unlisted=["shop.t"] if refused else [])
    for report in (overview.problems_report(found, 10), overview.tables_report(found)):
        assert (".hive-staging" in report.summary) == refused


@pytest.mark.parametrize(("on_disk", "is_told"), [((2, 6), True), ((1, 2), False), (None, False)])
def test_an_overwrite_leaves_the_old_files_of_a_transactional_table(
    on_disk: tuple[int, int] | None, is_told: bool
) -> None:
    # https://github.com/isar/hive/issues/272
    part = Part(files=1, size_bytes=2, rows=1, accurate=True, on_disk=on_disk)
    table = Table(database="shop", name="t", format="text", transactional=True, parts=(part,))
    assert ("INSERT OVERWRITE" in " ".join(notes(table))) == is_told
    assert not list(notes(replace(table, transactional=False)))


def test_a_table_with_a_note_is_not_called_free_of_problems() -> None:
    report = overview.problems_report(overview.Overview(notes=["shop.t has partitions without a folder"]), 10)
    assert report.summary.startswith("1 note to read")
    assert "no problems" not in report.tables[0].empty
