"""The NameNode's block lists give the same answers as a walk. `scanned_files: 0` makes the lab count as large."""

from __future__ import annotations

from collections import Counter
from collections.abc import Callable, Iterator
from contextlib import contextmanager
from pathlib import Path
from typing import Any

import pytest
import yaml

from bdops.components.hdfs.client import metasave
from bdops.components.hdfs.client.connect import active_namenode
from bdops.components.hdfs.client.webhdfs import WebFiles
from bdops.components.hdfs.collect.collector import candidate_readings, read_state
from bdops.components.hdfs.gates.stop import READINGS, gate_facts
from bdops.components.hdfs.lab import faults
from bdops.components.hdfs.lab import servers as hdfs
from bdops.components.hdfs.snapshots import calls
from bdops.core.gate import evaluate
from bdops.core.model import Deployment
from bdops.inventory.load import load_inventory
from bdops.lab.lab import Lab
from bdops.registry import COMPONENTS, settings
from bdops.transport.hadoop.rpc import Connection
from tests.support.hdfs import trees
from tests.support.hdfs.open_files import being_written, holder

pytestmark = [pytest.mark.lab("hdfs"), pytest.mark.timeout(600)]

ROOT = "/block-lists"


@pytest.fixture
def large(lab: Lab, tmp_path: Path) -> Path:
    inventory = yaml.safe_load(lab.inventory.read_text())
    inventory["clusters"][lab.name]["components"]["hdfs"]["scanned_files"] = 0
    path = tmp_path / "inventory.yaml"
    path.write_text(yaml.safe_dump(inventory))
    return path


def deployment_in(inventory: Path) -> Deployment:
    (cluster,) = load_inventory(inventory, {name: settings(name) for name in COMPONENTS}).clusters
    return next(d for d in cluster.deployments if d.component == "hdfs")


@contextmanager
def counted_calls() -> Iterator[Counter[str]]:
    """Count this process's RPCs by method. They still reach the servers."""
    methods: Counter[str] = Counter()
    call = Connection.call

    def counting(self: Connection, protocol: Any, method: str, *args: Any, **options: Any) -> Any:
        methods[method] += 1
        return call(self, protocol, method, *args, **options)

    with pytest.MonkeyPatch.context() as patch:
        patch.setattr(Connection, "call", counting)
        yield methods


def write(lab: Lab, name: str, replication: int) -> str:
    path = f"{ROOT}/{name}"
    faults.active(lab, lambda n: calls.make_directory(n, ROOT, mode=0o755))
    WebFiles.of(lab.deployment("hdfs")).write(path, [b"x"], size_bytes=1, block_bytes=0, replication=replication)
    return path


def move_to_snapshot(lab: Lab, name: str) -> str:
    faults.active(lab, lambda n: calls.allow_snapshots(n, ROOT))
    trees.take_snapshot(lab, ROOT, "s")
    faults.active(lab, lambda n: calls.delete_path(n, f"{ROOT}/{name}"))
    return f"{ROOT}/.snapshot/s/{name}"


def focused_reasons(inventory: Path, hosts: list[str]) -> tuple[dict[str, set[str]], Counter[str]]:
    """Return the objects that forbid the stop of each DataNode by rule, and the calls that this took."""
    deployment = deployment_in(inventory)
    names = [i.name for i in deployment.instances if "datanode" in i.roles and i.host.name in hosts]
    with counted_calls() as methods:
        state = read_state(deployment, timeout_s=60, readings=READINGS | candidate_readings(names))
    objects: dict[str, set[str]] = {}
    for reason in (r for name in names for r in evaluate(gate_facts(state), [name]).reasons):
        objects.setdefault(reason.rule, set()).update(reason.objects)
    return objects, methods


def metasave_files(lab: Lab) -> list[Path]:
    return [file for host in hdfs.NAMENODES.values() for file in (hdfs.node(lab, host).folder / "tmp").glob("bdops-*")]


def test_single_replicas_are_found_without_a_walk(lab: Lab, large: Path, eventually: Callable[..., None]) -> None:
    try:
        write(lab, "deleted", 1)
        files = {move_to_snapshot(lab, "deleted"), write(lab, "closed", 1), f"{ROOT}/open"}
        with being_written(lab, f"{ROOT}/open"):
            eventually(lambda: holder(lab, f"{ROOT}/open") is not None, 60)
            reasons, methods = focused_reasons(large, list(hdfs.DATANODES))
        assert {file for file in reasons["HDFS_SINGLE_COPY"] if file.startswith(ROOT)} == files
        assert methods["getListing"] == 0
    finally:
        trees.remove(lab, ROOT)


def test_the_limits_for_several_datanodes_equal_those_of_a_walk(lab: Lab, large: Path) -> None:
    """The lab's data has files with two, three and four replicas, and erasure-coded ones."""
    deployment = deployment_in(large)
    focus = candidate_readings([i.name for i in deployment.instances])
    listed, walked = (read_state(deployment, timeout_s=60, readings=r).survey for r in (READINGS | focus, READINGS))
    assert listed
    assert walked
    assert (len(listed.datanodes or ()), walked.datanodes) == (len(hdfs.DATANODES), None)
    assert (listed.lowest_copies, listed.lowest_parity) == (walked.lowest_copies, walked.lowest_parity) == (2, 1)


def test_under_replicated_blocks_come_from_the_queues(
    bdops: Any, lab: Lab, large: Path, eventually: Callable[..., None]
) -> None:
    def listed(*options: str) -> tuple[list[tuple[Any, ...]], str]:
        done = bdops("hdfs", "blocks", "--under-replicated", "--path", ROOT, "--timeout", "60", "-o", "json", *options)
        rows = done.json["data"]["blocks"]
        return [(r["file"], r["block"], r["length_bytes"], r["wanted"]) for r in rows], done.stderr

    try:
        write(lab, "deleted", 5)
        files = [write(lab, "a b", 5), move_to_snapshot(lab, "deleted")]
        write(lab, "healthy", 2)
        eventually(lambda: faults.active(lab, lambda n: n.replicated_blocks()).low_redundancy >= 2, 60)
        rows, notes = listed("-i", str(large))
        assert "listing all files" not in notes
        assert [row[0] for row in rows] == files
        assert rows == listed()[0]
        with counted_calls() as methods:
            named = read_state(
                deployment_in(large), timeout_s=60, readings=frozenset({"replicated_blocks", "ec_groups"})
            )
        assert named.degraded_blocks
        assert {b.file for b in named.degraded_blocks.blocks} >= set(files)
        assert (methods["metaSave"], methods["getListing"]) == (1, 0)
        assert metasave_files(lab) == []
    finally:
        trees.remove(lab, ROOT)
        faults.await_healthy(lab)


@pytest.mark.thorough
def test_the_gate_learns_of_a_corrupt_replica_from_metasave(bdops: Any, lab: Lab, large: Path) -> None:
    try:
        assert bdops("lab", "fault", "hdfs-replica-corrupted", "--name", lab.name).returncode == 0
        deployment = deployment_in(large)
        names = [i.name for i in deployment.instances]
        with counted_calls() as methods:
            read_state(deployment, timeout_s=60, readings=READINGS | candidate_readings(names))
        assert (methods["metaSave"], methods["getListing"]) == (1, 0)
        with active_namenode(deployment, timeout_s=60) as active:
            corrupt = metasave.fetch(active, max_blocks=1000, timeout_s=60).corrupt
        block = int(faults.holders(lab, faults.EVERYWHERE)["node1"].removeprefix("blk_"))
        assert corrupt == {block: {f"{lab.host('node3').address}:9866"}}
        assert metasave_files(lab) == []
    finally:
        bdops("lab", "fault", "hdfs-replica-corrupted", "--heal", "--name", lab.name)


@pytest.mark.thorough
def test_a_failover_hides_no_block_from_a_restart(bdops: Any, lab: Lab, large: Path) -> None:
    try:
        path = write(lab, "closed", 1)
        host = holder(lab, path)
        assert host
        assert bdops("hdfs", "failover", "--yes").returncode == 0
        reasons, methods = focused_reasons(large, [host])
        assert path in reasons["HDFS_SINGLE_COPY"]
        assert (methods["triggerBlockReport"], methods["getListing"]) == (1, 0)
        refused = bdops("hdfs", "restart", f"{host}/datanode", "--yes", "-i", str(large))
        assert refused.returncode == 5
        assert path in refused.stderr
    finally:
        trees.remove(lab, ROOT)
    restarted = bdops("hdfs", "restart", "@datanode", "--yes", "-i", str(large))
    assert restarted.returncode == 0, restarted.stderr
