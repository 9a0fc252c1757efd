"""`bdops hdfs rebalance` beside HDFS's balancer run by hand, on a running lab, which loses all its files. Needs root.

    bdops lab up hdfs
    python -m benchmarks.hdfs_rebalance

Three DataNodes with disks of 400 MB have the files, a fourth is empty; each run gets them anew. The requirements: the
planned bytes are within 2 % of the Balancer's own first figure, and the planned time within 30 % of what it takes.
"""

from __future__ import annotations

import re
import subprocess
import sys
import time

from bdops.components.hdfs.lab import config
from bdops.components.hdfs.lab import servers as hdfs
from bdops.components.hdfs.operations.rebalance.balancer import balancer_command
from bdops.components.hdfs.operations.rebalance.imbalance import BalanceGoal, measure_imbalance
from bdops.lab.lab import Lab
from benchmarks.timing import BDOPS, arguments, chosen_lab
from tests.support.hdfs import disks

AIM = BalanceGoal(threshold=5)
FILES = 20
RATE = 1 << 20
MIB = 2**20


def measure(lab: Lab, who: str, *, by_hand: bool, small_blocks: bool = True) -> bool:
    """Print a row, and return whether the requirements are met."""
    disks.make_uneven(lab, FILES)
    usual, state = disks.bandwidth(lab, "node4"), disks.state(lab)
    planned, before = measure_imbalance(state, AIM), disks.live(lab)["node4"].used_bytes
    command = [BDOPS, "hdfs", "rebalance", "-i", str(lab.inventory), "--yes", "--threshold=5", f"--bandwidth={RATE}B/s"]
    if by_hand:
        disks.set_bandwidth(lab, RATE)
        command = list(
            balancer_command(str(hdfs.program_file(lab, "node3")), config.USER, state, AIM, small_blocks=small_blocks)
        )
    began = time.monotonic()
    done = subprocess.run(command, capture_output=True, text=True, timeout=1800, check=False)
    took_s, planned_s = time.monotonic() - began, planned.seconds(RATE)
    disks.set_bandwidth(lab, usual)
    moved = disks.live(lab)["node4"].used_bytes - before
    own = re.search(r"Need to move ([\d.]+) MB", done.stdout)
    off = planned.to_move_bytes / MIB / float(own[1]) - 1 if own else planned_s / took_s - 1
    print(
        f"| {who} | {done.returncode} | {planned.to_move_bytes / MIB:.2f} MiB | {f'{own[1]} MiB' if own else '-'}"
        f" | {moved / MIB:.0f} MiB | {'-' if by_hand else f'{planned_s:.0f} s'} | {took_s:.0f} s | {off:+.1%} |",
        flush=True,
    )
    return (own is not None and abs(off) <= 0.02) if by_hand else (done.returncode == 0 and abs(off) <= 0.3)


def main() -> int:
    asked = arguments(__doc__, runs=2)
    lab = chosen_lab(asked.lab)
    disks.make_small(lab)
    print("| who | exit | planned | the Balancer's figure | moved | planned time | took | the plan is off by |")
    print("| --- | --- | --- | --- | --- | --- | --- | --- |")
    met = [measure(lab, "by hand, as it comes", by_hand=True, small_blocks=False)]
    for _ in range(asked.runs):
        met.append(measure(lab, "by hand, with min-block-size=1", by_hand=True))
        met.append(measure(lab, "bdops hdfs rebalance", by_hand=False))
    print("met" if all(met) else "missed")
    return 0 if all(met) else 1


if __name__ == "__main__":
    sys.exit(main())
