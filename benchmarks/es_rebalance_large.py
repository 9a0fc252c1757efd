"""The CPU time of `es rebalance --dry-run` for 300 nodes and 100,000 shards, from the state file to the report.

    python -m benchmarks.es_rebalance_large [SHAPE ...]

Each plan must also move at most 5 % more bytes than the proven lower bound.
"""

from __future__ import annotations

import argparse
import sys
import tempfile
from pathlib import Path

from bdops.collect.state_file import save_state
from benchmarks.states import es
from benchmarks.timing import BDOPS, answer_with_costs

SCALE, SEED = 10, 1
TARGET_S, MAX_GAP = 10.0, 0.05


def meets_targets(shape: str, folder: Path) -> bool:
    """Plan for one shape of cluster, and print the result."""
    state = folder / "state.json"
    save_state(es.generate(SCALE, SEED, shape), state)
    argv = [BDOPS, "es", "rebalance", "--dry-run", "--state", str(state), "-o", "json"]
    plan = answer_with_costs(argv, folder / "plan.json")
    met = bool(plan["cpu_s"] <= TARGET_S and (plan["gap"] or 0) <= MAX_GAP)
    print(
        f"{shape}: {plan['cpu_s']:.1f} s of CPU (target {TARGET_S:g} s); moves {plan['to move']}, "
        f"{plan['gap'] or 0:.1%} above the bound: {'met' if met else 'MISSED'}"
    )
    return met


def main() -> int:
    parser = argparse.ArgumentParser(description=__doc__, formatter_class=argparse.RawDescriptionHelpFormatter)
    parser.add_argument("shapes", nargs="*", default=["usual", "random"], metavar="SHAPE", help=", ".join(es.SHAPES))
    with tempfile.TemporaryDirectory() as folder:
        results = [meets_targets(shape, Path(folder)) for shape in parser.parse_args().shapes]
    return int(not all(results))


if __name__ == "__main__":
    sys.exit(main())
