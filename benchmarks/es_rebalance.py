"""Plans that even out Elasticsearch's disks, beside a script that swaps shards and Elasticsearch's own balancer.

`python -m benchmarks.es_rebalance [--only NAME] [--no-balancer]`. bdops plans each case in a fresh process, from the
state's file to the report. Its bars: never more bytes than the swap script, and an empty second plan; on the first case
also 2 s and 5 % over the proven bound. The balancer is Elasticsearch's own code without a cluster, and takes minutes.
"""

from __future__ import annotations

import argparse
import os
import sys
import tempfile
from collections import Counter
from collections.abc import Mapping, Sequence
from pathlib import Path
from typing import Any

from bdops.collect.state_file import save_state
from bdops.components.es.lab.servers import home
from bdops.components.es.operations.rebalance.goals import Goal
from bdops.components.es.operations.rebalance.moves import ShardMove
from bdops.components.es.operations.rebalance.plan import plan_rebalance
from bdops.components.es.operations.rebalance.weights import BALANCE
from bdops.components.es.state import EsState
from bdops.lab.lab import Lab
from bdops.lab.store import LabRecord
from benchmarks.timing import BDOPS, answer_with_costs
from tests.support.es.clusters import after, cluster
from tests.support.es.peers import Balancer, swaps

MAIN = "200 nodes, 20,000 copies"
MOST_S, MOST_GAP = 2.0, 0.05
CASES: Mapping[str, Mapping[str, Any]] = {
    MAIN: {},
    "the same, zones 90/70/40": {"zones": (90, 70, 40)},
    "the same, three copies of each": {"replicas": 2, "seed": 2},
    "the same, 30 % of the disks twice as large": {"larger": 0.3, "seed": 3},
    "30 nodes, 3,000 copies": {"zones": (10, 10, 10), "copies": 3_000},
}
SETTINGS: Mapping[str, Mapping[str, str]] = {
    "Elasticsearch, defaults": {},
    "Elasticsearch, `disk_usage` x 10": {f"{BALANCE}disk_usage": "2e-10"},
}
RUNS = 3


def timed(state: EsState, folder: Path) -> dict[str, Any]:
    """What the command answers, with its costs: the run in the middle by CPU time."""
    save_state(state, folder / "state.json")
    argv = [BDOPS, "es", "rebalance", "--state", str(folder / "state.json"), "-o", "json"]
    runs = [answer_with_costs(argv, folder / "out.json") for _ in range(RUNS)]
    return sorted(runs, key=lambda run: run["cpu_s"])[RUNS // 2]


def size_of(moves: Sequence[ShardMove]) -> int:
    return sum(move.size_bytes for move in moves)


def outcome(state: EsState, moves: Sequence[ShardMove]) -> str:
    """Cells of the table: what moves, how full the disks are afterwards, and how many copies the nodes have."""
    done = after(state, moves)
    full = [1 - disk.available_bytes / disk.total_bytes for s in done.servers or () for disk in s.disks or ()]
    held = Counter(shard.node for shard in done.shards or ()).values()
    return (
        f"{len(moves):,} | {size_of(moves) / 1e12:.2f} TB | {100 * min(full):.1f} to {100 * max(full):.1f} %"
        f" | {min(held)} to {max(held)}"
    )


def compare(name: str, folder: Path, balancer: Balancer | None) -> list[str]:
    """Print the rows of a case; returns the bars that are not met."""
    state = cluster(**CASES[name])
    timing, ours, swapped = timed(state, folder), plan_rebalance(state, Goal()).moves, swaps(state)
    bars = {
        "bytes": timing["moved_bytes"] <= size_of(swapped),
        "second plan": not plan_rebalance(after(state, ours), Goal()).moves,
        "time": name != MAIN or timing["cpu_s"] <= MOST_S,
        "gap": name != MAIN or (timing["gap"] is not None and timing["gap"] <= MOST_GAP),
    }
    missed = [bar for bar, met in bars.items() if not met]
    gap = "-" if timing["gap"] is None else f"{timing['gap']:.1%}"
    print(f"| {name} | nobody | {outcome(state, ())} | |")
    print(
        f"| | bdops | {outcome(state, ours)} | {timing['wall_s']:.1f} s, {timing['cpu_s']:.1f} s of CPU,"
        f" {timing['peak_gib']:.2f} GiB, {gap} over the bound, left alone from {timing['left_alone_from']:.2f};"
        f" {'missed: ' + ', '.join(missed) if missed else 'met'} |"
    )
    print(f"| | swap script | {outcome(state, swapped)} | |", flush=True)
    if balancer:
        for who, settings in SETTINGS.items():
            print(f"| | {who} | {outcome(state, balancer.moves(state, settings))} | |", flush=True)
    return missed


def main() -> int:
    parser = argparse.ArgumentParser(description=(__doc__ or "").splitlines()[0])
    parser.add_argument("--only", default="", help="cases whose name has this in it")
    parser.add_argument("--no-balancer", action="store_true", help="without Elasticsearch's own balancer, and Java")
    asked = parser.parse_args()
    with tempfile.TemporaryDirectory() as name:
        # A lab that is never started: it fetches the distribution.
        lab = Lab(LabRecord(name="benchmark", network=1, components=("es",), up=False))
        balancer = None if asked.no_balancer else Balancer(home(lab), Path(name))
        print("| case | who | copies moved | bytes moved | disks | copies a node | |")
        print("| --- | --- | --- | --- | --- | --- | --- |")
        missed = [bar for case in CASES if asked.only in case for bar in compare(case, Path(name), balancer)]
    print(f"load average {os.getloadavg()[0]:.1f} on {os.cpu_count()} cores")
    return int(bool(missed))


if __name__ == "__main__":
    sys.exit(main())
