"""Replicas that the NameNode's counters omit: those of open files, and of files that only a snapshot has."""

from __future__ import annotations

from typing import Any

from bdops.components.hdfs.client.webhdfs import WebFiles
from bdops.components.hdfs.collect.collector import read_state
from bdops.components.hdfs.gates.federation import unknown_block_pools
from bdops.components.hdfs.lab.faults import active
from bdops.components.hdfs.snapshots import calls
from tests.support.hdfs import trees
from tests.support.hdfs.open_files import being_written, holder


def single_copies(bdops: Any, host: str) -> list[str]:
    """Return the files that forbid stopping a DataNode."""
    answer = bdops("hdfs", "can-stop", f"{host}/datanode", "-o", "json").json["data"]
    return [o for r in answer["reasons"] if r["rule"] == "HDFS_SINGLE_COPY" for o in r["objects"]]


def test_the_only_copy_of_a_file_that_is_being_written_is_seen(bdops, lab, eventually) -> None:
    path = "/open-one-copy"
    try:
        with being_written(lab, path):
            eventually(lambda: holder(lab, path) is not None, 60)
            host = holder(lab, path)
            assert host is not None
            assert path in single_copies(bdops, host)
    finally:
        trees.remove(lab, path)


def test_the_only_copy_of_a_file_that_only_a_snapshot_has_is_seen(bdops, lab) -> None:
    root, path = "/kept", "/kept/y2025/report"
    try:
        active(lab, lambda n: calls.make_directory(n, "/kept/y2025", mode=0o755))
        WebFiles.of(lab.deployment("hdfs")).write(path, [b"x"], size_bytes=1, block_bytes=0, replication=1)
        host = holder(lab, path)
        assert host is not None
        active(lab, lambda n: calls.allow_snapshots(n, root))
        trees.take_snapshot(lab, root, "y2025")
        trees.take_snapshot(lab, root, "later")
        active(lab, lambda n: calls.delete_path(n, "/kept/y2025"))
        held = "/kept/.snapshot/later/y2025/report"
        assert held in single_copies(bdops, host)
        listed = bdops("hdfs", "blocks", "--path", root, "-o", "json").json["data"]["blocks"]
        assert [r["file"] for r in listed] == [held]
    finally:
        trees.remove(lab, root)


def test_the_datanodes_have_the_block_pool_of_their_nameservice_alone(lab) -> None:
    state = read_state(lab.deployment("hdfs"), timeout_s=20, readings=frozenset({"block_pools"}))
    assert {p.id for p in state.block_pools or ()} == {n.block_pool for n in state.namenodes or ()}
    assert unknown_block_pools(state) == ()
