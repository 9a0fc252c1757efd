"""The lists of DataNodes, quotas and small files."""

from __future__ import annotations

from dataclasses import replace
from types import SimpleNamespace
from typing import Any

import pytest

from bdops.components.hdfs.operations.usage.quotas import quota_list
from bdops.components.hdfs.operations.usage.small_files import count_files, small_files_report
from bdops.components.hdfs.snapshots.calls import Entry
from bdops.components.hdfs.state import QuotaUse, VolumeState
from bdops.components.hdfs.views.lists import BlockFilter, blocks, datanodes
from tests.support.hdfs.states import healthy, volume, with_datanode

MB = 1 << 20


@pytest.mark.parametrize(
    ("volumes", "expected"),
    [
        ((volume(78), volume(78), volume(2)), "2-78%"),
        ((volume(50), volume(50)), "50%"),
        ((volume(10, kind="SSD"), volume(60), volume(70)), "DISK 60-70%, SSD 10%"),
        ((volume(50), replace(volume(0), failed=True), volume(0, kind="RAM_DISK"), volume(0, 0)), "50%"),
        ((), None),
    ],
)
def test_the_usage_range_of_volumes(volumes: tuple[VolumeState, ...], expected: str | None) -> None:
    first, *_ = datanodes(with_datanode(healthy(), 1, volumes=volumes)).tables[0].rows
    assert first["volume_use"] == expected


def test_a_quota_without_space_for_one_block_is_listed_below_the_threshold() -> None:
    use = QuotaUse(path="/etl", names=15, space_bytes=744 * MB, space_quota_bytes=1024 * MB, block_bytes=384 * MB)
    assert [row["path"] for row in quota_list({"/etl": use}, ["/etl"], over_percent=80).tables[0].rows] == ["/etl"]


def test_small_files_and_empty_directories_are_summed_by_directory() -> None:
    directory = Entry(kind="dir", inode=1, size_bytes=0, modified_ms=0, block_bytes=0, replication=0)
    small, large = (replace(directory, kind="file", size_bytes=size) for size in (3, 2 * MB))
    tree = {
        "/": {b"a": directory, b"b": directory, b"tmp": directory},
        "/a": {b"p": small, b"q": large},
        "/b": {b"day=1": directory},
        "/b/day=1": {b"p": small, b"q": small},
        "/tmp": {str(n).encode(): directory for n in range(9)},
    }
    namenode: Any = SimpleNamespace(is_over=False, page=lambda path, _: (tree.get(path, {}), False))
    counts = count_files(namenode, "/", depth=1, small_bytes=MB, on_progress=print)
    rows = small_files_report(counts, small_bytes=MB, top=5).tables[0].rows
    assert [(r["path"], r["small"], r["empty_directories"]) for r in rows] == [
        ("/tmp", 0, 9),
        ("/b", 2, 0),
        ("/a", 1, 0),
    ]


def test_an_empty_block_list_names_its_filter() -> None:
    filters = (BlockFilter(), BlockFilter(under_replicated=True), BlockFilter(missing=True, corrupt=True))
    messages = [blocks((), only).tables[0].empty for only in filters]
    assert messages == ["no blocks", "no under-replicated blocks", "no missing or corrupt blocks"]
