"""Plans of reassignments: each case in a fresh process from the layout's file to plan.json, replayed by the checker.

`python -m benchmarks.rebalance [--only NAME] [--no-check]` prints, for each case, wall and CPU time, peak memory, what
moves, the gap to the proven bound, and whether the bar is met. The layouts come from
`rebalance_generator.py` with a fixed seed. What stands beside it is in `rebalance_generate.py`.
"""

from __future__ import annotations

import argparse
import json
import sys
import tempfile
from collections.abc import Sequence
from dataclasses import dataclass, field, replace
from pathlib import Path
from typing import Any

import numpy as np

from bdops.components.kafka.operations.planner.compact import write_compact
from bdops.placement.model import Layout
from benchmarks import rebalance_generator as generator
from benchmarks.timing import BDOPS, answer_with_costs

ROOT = Path(__file__).parents[1]
BYTES = ("--balance", "bytes,count,leaders", "--tolerance", "bytes=5%,count=10%,leaders=10%")


@dataclass(frozen=True, slots=True, kw_only=True)
class Case:
    """One layout and one command. A bar is None where the figure is only reported."""

    name: str
    brokers: int
    racks: int | Sequence[int]
    replicas: int
    command: Sequence[str]
    options: dict[str, Any] = field(default_factory=dict)
    most_s: float | None = None
    most_gap: float | None = None
    most_gib: float | None = None
    optimal: bool = False
    sizes: bool = True


CASES = (
    Case(
        name="counts to +-1, least bytes", brokers=40, racks=10, replicas=50_001,
        command=("rebalance", "--balance", "count"), most_s=3, optimal=True,
    ),
    Case(
        name="counts to +-1, fewest moves", brokers=40, racks=10, replicas=50_001, sizes=False,
        command=("rebalance", "--balance", "count"), most_s=3, optimal=True,
    ),
    Case(
        name="counts to +-1, 100 brokers", brokers=100, racks=10, replicas=200_000,
        command=("rebalance", "--balance", "count"), most_s=20, most_gib=1.5, optimal=True,
    ),
    Case(
        name="bytes, racks 34/33/33, repaired", brokers=100, racks=(34, 33, 33), replicas=60_000,
        command=("rebalance", "--balance", "bytes", "--tolerance", "5%", "--repair-racks"), most_s=2, most_gap=0.005,
    ),
    Case(
        name="bytes, racks 34/33/33", brokers=100, racks=(34, 33, 33), replicas=60_000,
        command=("rebalance", "--balance", "bytes", "--tolerance", "5%"), most_s=2, most_gap=0.005,
    ),
    Case(
        name="bytes, counts, leaders, 1.3 M", brokers=270, racks=6, replicas=1_300_000,
        command=("rebalance", *BYTES), most_s=15, most_gap=0.005, most_gib=1.5,
    ),
    Case(
        name="the same, racks 90/60/60/60", brokers=270, racks=(90, 60, 60, 60), replicas=1_300_000,
        command=("rebalance", *BYTES), most_s=30, most_gap=0.03,
    ),
    Case(
        name="bytes, counts, leaders, 2.8 M", brokers=215, racks=5, replicas=2_800_000,
        command=("rebalance", *BYTES), most_s=30, most_gap=0.005, most_gib=3,
    ),
    Case(
        name="bytes, counts, leaders, 10 M", brokers=1000, racks=10, replicas=10_000_000,
        command=("rebalance", *BYTES), most_s=60, most_gap=0.005, most_gib=2,
    ),
    Case(
        name="the same, 2 M", brokers=1000, racks=10, replicas=2_000_000,
        command=("rebalance", *BYTES), most_s=30, most_gap=0.005,
    ),
    Case(
        name="drain 10 of 270", brokers=270, racks=6, replicas=1_300_000,
        command=("drain", "11-20", *BYTES),
    ),
    Case(
        name="add 20 to 250", brokers=250, racks=5, replicas=1_200_000,
        command=("add", "251-270", "--racks", "{racks}", *BYTES),
    ),
    Case(
        name="RF 2 -> 3 of a tenth", brokers=270, racks=6, replicas=870_000, options={"factors": {2: 1.0}},
        command=("set-replication", "3", "--topic", "topic-*7"),
    ),
    Case(
        name="mixed RF 1 to 4", brokers=270, racks=6, replicas=1_300_000, options={"factors": generator.MIXED},
        command=("rebalance", *BYTES),
    ),
    Case(
        name="two log dirs per broker", brokers=270, racks=6, replicas=1_300_000, options={"dirs": 2},
        command=("disks", "--tolerance", "5%"),
    ),
)  # fmt: skip


def layout_of(case: Case) -> Layout:
    """The case's layout; where sizes are not to matter every replica is of one byte, and no disk is known."""
    made = generator.layout(case.brokers, case.racks, case.replicas, seed=1, **case.options)
    if case.sizes:
        return made
    none = np.zeros(len(made.nodes), dtype=np.int64)
    return replace(
        made,
        size_bytes=np.ones(len(made), dtype=np.int64),
        nodes=replace(made.nodes, total_bytes=none, usable_bytes=none),
    )


def run(case: Case, folder: Path) -> dict[str, Any]:
    """Write the layout, plan in a process of its own, and return the figures with times and memory."""
    state, plan, racks = folder / "layout.json", folder / "plan.json", folder / "racks.json"
    made = layout_of(case)
    with state.open("wb") as file:
        write_compact(made, file)
    names = made.nodes.zones
    racks.write_text(json.dumps({str(n): names[n % len(names)] for n in range(251, 271)}))
    del made
    words = [word.format(racks=racks) for word in case.command]
    argv = [BDOPS, "kafka", *words, "--state", str(state), "-o", "json"]
    if case.command[0] != "disks":
        argv += ["--plan-out", str(plan)]
    return answer_with_costs(argv, folder / "out.json")


def checked(folder: Path, command: Sequence[str]) -> list[str]:
    """What the checker says of the plan; brokers that a command adds are added to the layout first."""
    from tests.support.plan_checker import matching, problems

    layout = json.loads((folder / "layout.json").read_bytes())
    if command[0] == "add":
        racks = json.loads((folder / "racks.json").read_bytes())
        layout["brokers"] += [{"id": int(n), "rack": rack} for n, rack in racks.items()]
    topics = [command[n + 1] for n, word in enumerate(command) if word == "--topic"]
    return problems(layout, json.loads((folder / "plan.json").read_bytes()), touched=matching(topics))


def misses(case: Case, figures: dict[str, Any]) -> list[str]:
    """The bars that are not met."""
    gap = figures["gap"]
    bars = (
        ("time", case.most_s, figures["wall_s"]),
        ("memory", case.most_gib, figures["peak_gib"]),
        ("gap", case.most_gap, np.inf if gap is None else gap),
    )
    missed = [name for name, bar, value in bars if bar is not None and value > bar]
    return missed + (["not proved optimal"] if case.optimal and not figures["optimal"] else [])


def main() -> int:
    parser = argparse.ArgumentParser(description=(__doc__ or "").splitlines()[0])
    parser.add_argument("--only", help="cases whose name has this in it")
    parser.add_argument("--no-check", action="store_true", help="do not replay the plans")
    asked = parser.parse_args()
    failed = 0
    print("| case | wall | CPU | peak | moves | bytes moved | gap | unevenness | bars | checker |")
    print("| --- | --- | --- | --- | --- | --- | --- | --- | --- | --- |")
    for case in CASES:
        if asked.only and asked.only not in case.name:
            continue
        with tempfile.TemporaryDirectory() as name:
            folder = Path(name)
            figures = run(case, folder)
            replayed = not asked.no_check and case.command[0] != "disks"
            wrong = checked(folder, case.command) if replayed else []
        missed = misses(case, figures)
        has_bar = case.most_s is not None
        gap = "-" if figures["gap"] is None else f"{figures['gap']:.2%}" + (" (proved)" if figures["optimal"] else "")
        print(
            f"| {case.name} | {figures['wall_s']:.1f} s | {figures['cpu_s']:.1f} s | {figures['peak_gib']:.2f} GiB"
            f" | {figures['moved_replicas']:,} | {figures['moved_bytes'] / 1e12:.2f} TB | {gap}"
            f" | {figures['imbalance_before']:.1%} -> {figures['imbalance_after']:.1%}"
            f" | {'missed: ' + ', '.join(missed) if missed else 'met' if has_bar else '-'}"
            f" | {'; '.join(wrong[:3]) or ('good' if replayed else 'not asked')} |",
            flush=True,
        )
        for text in figures["residual"][:4]:
            print(f"  {text}", file=sys.stderr)
        failed += bool(missed or wrong)
    return int(failed > 0)


if __name__ == "__main__":
    sys.exit(main())
