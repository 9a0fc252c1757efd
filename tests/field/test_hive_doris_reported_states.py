"""Clusters and tables from public reports."""

from __future__ import annotations

from dataclasses import replace
from pathlib import Path

import pytest

from bdops.checks.common_cause import Place, common_cause
from bdops.components.hive.advisor.tables import deltas, folders, listing
from bdops.components.hive.advisor.tables.definition import PLAIN_SERDE
from bdops.components.hive.advisor.tables.facts import Part, Table
from bdops.components.hive.advisor.tables.notes import called_empty, notes
from bdops.components.hive.advisor.tables.problems import text_format
from bdops.components.hive.state import Heap, Process
from tests.field.test_doris_families import routine, seen
from tests.field.test_hive_doris_hung_workers_and_untold_limits import read
from tests.field.test_reports_hive_doris import result
from tests.support.doris.answers import Cluster
from tests.support.hive.states import HEALTHY, M1, M2, S3, changed


@pytest.mark.parametrize(("elsewhere", "is_the_rack"), [(S3, False), ("lab/hive/node9/metastore", True)])
def test_a_fault_of_all_metastores_is_not_one_of_their_rack(elsewhere: str, is_the_rack: bool) -> None:
    # https://github.com/nexr/RHive/issues/20
    state = changed(changed(HEALTHY, M1, failure="silent", error="no answer"), M2, failure="silent", error="no answer")
    racks = {M1: "r1", M2: "r1", elsewhere.replace("lab", M1.split("/")[0]): "r2"}
    places = {name: Place(f"lab/{name.split('/')[2]}", f"lab/rack:{rack}") for name, rack in racks.items()}
    assert bool(common_cause([result(state, "HIVE_METASTORE_DOWN")], places)) is is_the_rack


def test_one_of_three_backends_cannot_leave(tmp_path: Path) -> None:
    # https://github.com/apache/doris/issues/24
    cluster = Cluster("0.15", tables={"orders": (3, ("be1", "be2", "be3"))}, wrong={"ReplicaRelocating": [500]})
    del cluster.backends["be4"]
    cluster.backends["be3"].draining = True
    assert "too few for the 3 replicas" in result(read(cluster, tmp_path), "DORIS_DRAIN_STUCK").objects[0].detail


def test_an_old_partition_keeps_the_old_type() -> None:
    # https://github.com/prestodb/presto/issues/15627
    table = Table(database="d", name="t", format="orc", columns={"a": "bigint"}, other_columns={"d=1": {"a": "int"}})
    assert "a is int there, and bigint in the table" in " ".join(notes(table))


@pytest.mark.parametrize(("down", "first"), [((S3, M1, M2), True), ((S3, M1), False), ((S3,), False)])
def test_a_hiveserver2_does_not_start_without_a_metastore(down: tuple[str, ...], first: bool) -> None:
    state = HEALTHY
    for name in down:
        state = changed(state, name, failure="refused", error="connection refused")
    hint = result(state, "HIVE_SERVER_DOWN").hint or ""
    assert (hint.startswith("Mend its metastore first"), "bdops hive log" in hint) == (first, True)


@pytest.mark.parametrize(("on_disk", "is_told"), [(None, True), ((0, 0), False)])
def test_a_table_that_is_called_empty_may_not_be(on_disk: tuple[int, int] | None, is_told: bool) -> None:
    # https://github.com/alibaba/DataX/issues/723
    part = Part(files=0, size_bytes=0, rows=0, accurate=True, on_disk=on_disk)
    assert ("--files" in " ".join(called_empty(Table(database="d", name="t", format="text", parts=(part,))))) is is_told


@pytest.mark.parametrize(("name", "is_told"), [("datax__a1", True), ("000000_0_copy_1", False), ("_metadata", False)])
def test_a_file_that_was_put_into_a_transactional_table(name: str, is_told: bool) -> None:
    table = Table(database="d", name="t", format="text", transactional=True)
    folder = listing.Folder(location="/t", entries=(listing.Entry(name=name, size_bytes=9),))
    assert any(folders.notes(table, None, folder)) is is_told


@pytest.mark.parametrize(
    ("insert_only", "own", "strays"),
    [(True, "delta_1_1", ["000000_0"]), (False, "base_1_v2", ["000000_0"]), (False, "delete_delta_1_1", [])],
)
def test_which_files_a_compaction_would_lose(insert_only: bool, own: str, strays: list[str]) -> None:
    # https://51cto.com/article/708739.html
    table = Table(database="d", name="t", format="orc", transactional=True, insert_only=insert_only)
    entries = (listing.Entry(name=own, is_folder=True), listing.Entry(name="000000_0", size_bytes=9))
    assert deltas.stray_files(table, listing.Folder(location="/t", entries=entries)) == strays


@pytest.mark.parametrize(("lag", "committed", "is_told"), [(-98, 0, True), (-98, 500, False), (-1, 0, False)])
def test_a_routine_load_waits_past_the_end_of_its_topic(
    tmp_path: Path, lag: int, committed: int, is_told: bool
) -> None:
    # https://github.com/apache/doris/pull/30136
    job = routine("RUNNING", Lag=f'{{"0":{lag}}}', Statistic=f'{{"committedTaskNum":{committed}}}')
    assert ("past the end of partition 0" in result(seen(tmp_path, job), "DORIS_ROUTINE_LOADS").summary) is is_told


@pytest.mark.parametrize(("uptime_s", "is_told"), [(120, True), (90_000, False)])
def test_a_hiveserver2_was_started_before_its_metastore(uptime_s: float, is_told: bool) -> None:
    # https://github.com/bloomberg/chef-bach/issues/34
    state = changed(HEALTHY, S3, failure="refused", error="connection refused")
    state = replace(state, processes=(Process(name=M1, heap=Heap(uptime_s=uptime_s)),))
    assert ("started before its metastore" in (result(state, "HIVE_SERVER_DOWN").hint or "")) is is_told


def test_the_text_for_null_was_changed_under_old_rows() -> None:
    # https://blog.csdn.net/zreodown/article/details/15506631
    table = Table(database="d", name="t", format="text", serde=PLAIN_SERDE, options={"serialization.null.format": ""})
    assert "IS NULL does not find" in " ".join(notes(table))


@pytest.mark.parametrize("files", [3, 4, 5])
def test_fewer_or_more_files_than_buckets(files: int) -> None:
    # https://github.com/prestodb/presto/issues/10301, https://github.com/starburstdata/facebook-presto/issues/41
    table = Table(database="d", name="t", format="orc", buckets=4, bucket_columns=("id",))
    last = listing.Folder(
        location="/t", entries=tuple(listing.Entry(name=f"00000{n}_0", size_bytes=9) for n in range(files))
    )
    said = " ".join(folders.notes(table, None, last))
    assert ("empty bucket" in said, "can miss rows" in said) == (files < 4, files > 4)


def test_a_copy_of_text_keeps_its_split_rows() -> None:
    # https://github.com/alibaba/DataX/issues/776
    (problem,) = text_format(Table(database="d", name="t", format="text", parts=(Part(files=1, size_bytes=1 << 25),)))
    assert "line break" in problem.remedy
