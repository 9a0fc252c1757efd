"""Restores inside the cluster: the missing paths, the commands and the steps."""

from __future__ import annotations

from collections.abc import Iterator
from datetime import UTC, datetime
from typing import Any

import pytest
from hypothesis import given
from hypothesis import strategies as st

from bdops.components.hdfs.snapshots import missing as module
from bdops.components.hdfs.snapshots.calls import Entry
from bdops.components.hdfs.snapshots.copying import ACTIONS, BATCH_ITEMS, Item, copy_targets, plan_batches
from bdops.components.hdfs.snapshots.hadoop_command import copy_argv
from bdops.components.hdfs.snapshots.missing import Entries, find_missing
from bdops.errors import UsageError
from bdops.snapshots.record import SnapshotRecord

Tree = dict[str, Any]
"""A directory maps each name to a file's size or to a subdirectory."""
NAMES = st.sampled_from(["a", "b", "ab", "A", "\u00e9", "z" * 3])
TREES = st.recursive(
    st.dictionaries(NAMES, st.integers(0, 3), max_size=4),
    lambda inner: st.dictionaries(NAMES, st.one_of(st.integers(0, 3), inner), max_size=4),
    max_leaves=12,
)


def entry(kind: str, size: int = 0) -> Entry:
    return Entry(kind=kind, inode=1, size_bytes=size, modified_ms=7, block_bytes=0, replication=3)


def listing(tree: Tree) -> Entries:
    def entries(folder: str) -> Iterator[tuple[bytes, Entry]]:
        here: Any = tree
        for part in filter(None, folder.split("/")):
            here = here.get(part, {}) if isinstance(here, dict) else {}
        for name in sorted(here, key=str.encode):
            child = here[name]
            yield name.encode(), entry("dir") if isinstance(child, dict) else entry("file", child)

    return entries


def expected(ours: Tree, theirs: Tree, above: str = "") -> tuple[set[str], set[str]]:
    """Return the topmost missing paths and the differing ones, by plain recursion."""
    lost, differ = set[str](), set[str]()
    for name, child in ours.items():
        path = f"{above}/{name}".lstrip("/")
        if name not in theirs:
            lost.add(path)
        elif isinstance(child, dict) and isinstance(theirs[name], dict):
            more = expected(child, theirs[name], path)
            lost, differ = lost | more[0], differ | more[1]
        elif child != theirs[name]:
            differ.add(path)
    return lost, differ


@given(TREES, TREES)
def test_missing_and_differing_paths_match_a_recursive_comparison(ours: Tree, theirs: Tree) -> None:
    result = find_missing(listing(ours), listing(theirs))
    lost, differ = expected(ours, theirs)
    assert {p for p, _ in result.lost} == lost
    assert set(result.named) == differ
    assert result.differing == len(differ)


def test_a_file_that_differs_is_found_where_it_is_named_and_a_directory_is_not() -> None:
    result = find_missing(listing({"a": 1, "b": 1, "d": {}}), listing({"a": 2, "b": 2, "d": 1}), frozenset({"a", "d"}))
    assert set(result.wanted) == {"a"}
    assert result.named == ["b", "d"]


def test_too_many_missing_paths_are_refused(monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.setattr(module, "MAX_MISSING", 3)
    with pytest.raises(UsageError, match="missing"):
        find_missing(listing({str(n): 1 for n in range(4)}), listing({}))
    assert len(find_missing(listing({str(n): 1 for n in range(3)}), listing({})).lost) == 3


@given(st.lists(st.tuples(st.sampled_from(["/a", "/b"]), st.text("xyz", min_size=1, max_size=9)), max_size=500))
def test_batches_lose_nothing_and_are_no_longer_than_a_command_line(wanted: list[tuple[str, str]]) -> None:
    items = [(folder, Item(source=f"/s{folder}/{name}", name=name)) for folder, name in wanted]
    batches = plan_batches(items)
    assert sorted((b.folder, i.name) for b in batches for i in b.items) == sorted(wanted)
    assert all(1 <= len(b.items) <= BATCH_ITEMS for b in batches)
    long = [("/a", Item(source="/" + "x" * 20_000, name=str(n))) for n in range(5)]
    assert [len(b.items) for b in plan_batches(long)] == [2, 2, 1]


def test_paths_are_passed_literally_and_large_copies_use_distcp() -> None:
    child = copy_argv("/opt/hadoop", "hdfs", "prod", ["/d/.snapshot/s/a[1]*"], "/d/stage", size_bytes=5)
    assert child == (
        "env", "HADOOP_USER_NAME=hdfs", "/opt/hadoop", "fs", "-cp", "-ptopax", r"hdfs://prod/d/.snapshot/s/a\[1\]\*",
        "hdfs://prod/d/stage",
    )  # fmt: skip
    large = copy_argv("hadoop", "hdfs", "prod", ["/a[1]"], "/b[2]", size_bytes=10**12)
    assert large[3] == "distcp"
    assert large[-2:] == (r"hdfs://prod/a\[1\]", "hdfs://prod/b[2]"), "distcp takes its target as it is"


def test_each_batch_is_a_step_with_its_own_staging_directory() -> None:
    batches = plan_batches(
        [("/a", Item(source="/s/x", name="x")), ("/b", Item(source="/s/y", name="y", overwrite=True))]
    )
    record = SnapshotRecord(id="one", destination="/s", what=(), taken_at=datetime.now(UTC), status="complete")
    targets = copy_targets(
        record, batches, [1, 2], [None, "/b"], stamp="T", host="node4", program="hadoop", checksums=None
    )
    assert [t.acts for t in targets] == [ACTIONS, ACTIONS]
    assert len({t.name for t in targets}) == len({t.args["stage"] for t in targets}) == 2
    assert targets[1].args["items"] == [{"source": "/s/y", "name": "y", "overwrite": True, "replaces": None}]
    assert "/s/y -> /b/y" in targets[1].note
    assert targets[1].args["made"] == "/b"
