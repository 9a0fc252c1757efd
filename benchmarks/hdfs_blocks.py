"""The DataNode safety check, the list of under-replicated blocks and `hdfs check` on large namespaces.

    python -m benchmarks.hdfs_blocks [--files 200000 1000000] [--runs 3]

It starts its own cluster for each size (see hdfs_cluster.py) and needs about 6 GB of memory. The targets:
`can-stop` answers in 5 s with the same number of RPCs at each size, and `blocks --under-replicated` takes at most a
quarter of the time of `hdfs fsck /`.
"""

from __future__ import annotations

import argparse
import json
import statistics
import sys
import tempfile
import time
from collections.abc import Sequence
from dataclasses import dataclass
from pathlib import Path

from benchmarks.hdfs_cluster import FIXED_BLOCKS, UNDER_REPLICATED, Cluster
from benchmarks.timing import BDOPS

GATE_S, FSCK_RATIO = 5.0, 0.25


@dataclass(frozen=True)
class Cost:
    """The medians of several runs of a command, and its last output."""

    wall_s: float
    namenode_cpu_s: float
    sent_bytes: float
    calls: float
    output: str


def measure(cluster: Cluster, label: str, argv: Sequence[str], runs: int) -> Cost:
    """Run a command once to warm up both sides, then measure and print its cost."""
    output = cluster.run(argv, ok=range(4))
    calls, samples = cluster.client_calls(), []
    for _ in range(runs):
        before = time.perf_counter(), cluster.namenode_cpu_s(), cluster.sent_bytes()
        output = cluster.run(argv, ok=range(4))
        after = time.perf_counter(), cluster.namenode_cpu_s(), cluster.sent_bytes()
        samples.append([new - old for new, old in zip(after, before, strict=True)])
    wall_s, cpu_s, sent = map(statistics.median, zip(*samples, strict=True))
    cost = Cost(wall_s, cpu_s, sent, (cluster.client_calls() - calls).total() / runs, output)
    print(
        f"{label:40} {wall_s:6.2f} s  NameNode: {cpu_s:5.2f} s CPU {cost.calls:6.0f} RPCs {sent / 1e6:7.2f} MB",
        flush=True,
    )
    return cost


def compare(cluster: Cluster, runs: int) -> tuple[float, list[str]]:
    """Measure all commands. Return the RPCs of the safety check, and the targets that were missed."""

    def bdops(*words: str) -> list[str]:
        return [BDOPS, "hdfs", *words, "-i", str(cluster.inventory), "-o", "json"]

    missed, gates = [], {}
    for name, blocks in (("dn1", FIXED_BLOCKS), ("dn3", cluster.files - FIXED_BLOCKS)):
        gates[name] = gate = measure(cluster, f"can-stop, {blocks:,} blocks on the node", bdops("can-stop", name), runs)
        verdict = json.loads(gate.output)["data"]["verdict"]
        if verdict != "ok" or gate.wall_s > GATE_S:
            missed.append(f"can-stop of {blocks:,} blocks: {verdict} in {gate.wall_s:.1f} s")
    measure(cluster, "check", bdops("check"), runs)
    ours = measure(cluster, "blocks --under-replicated", bdops("blocks", "--under-replicated"), runs)
    theirs = measure(cluster, "hdfs fsck /", cluster.argv("org.apache.hadoop.hdfs.tools.DFSck", "/"), runs)
    listed, ratio = len(json.loads(ours.output)["data"]["blocks"]), ours.wall_s / theirs.wall_s
    print(f"blocks --under-replicated / hdfs fsck /: {ratio:.2f} (target {FSCK_RATIO})", flush=True)
    if listed != UNDER_REPLICATED or ratio > FSCK_RATIO:
        missed.append(f"blocks --under-replicated: {listed} of {UNDER_REPLICATED} blocks, ratio {ratio:.2f}")
    missed += [f"{file} was left on the NameNode" for file in cluster.logs.glob("bdops-*")]
    return gates["dn1"].calls, missed


def main() -> int:
    parser = argparse.ArgumentParser(description=__doc__.splitlines()[0])
    parser.add_argument("--files", type=int, nargs="+", default=[200_000, 1_000_000])
    parser.add_argument("--runs", type=int, default=3)
    options = parser.parse_args()
    calls, missed = set(), []
    for files in options.files:
        print(f"{files:,} files")
        with tempfile.TemporaryDirectory(prefix="bdops-") as name, Cluster(Path(name), files).running() as cluster:
            gate_calls, misses = compare(cluster, options.runs)
        calls.add(gate_calls)
        missed += [f"{files:,} files: {miss}" for miss in misses]
    if len(calls) > 1:
        missed.append(f"the RPCs of can-stop depend on the number of files: {sorted(calls)}")
    print("\n".join(f"NOT met: {miss}" for miss in missed) or "all targets met")
    return 1 if missed else 0


if __name__ == "__main__":
    sys.exit(main())
