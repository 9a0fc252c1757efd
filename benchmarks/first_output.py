"""How long a terminal stays empty after Enter, for the commands that are used most, on a running lab.

    bdops lab up && bdops lab load
    python -m benchmarks.first_output

The requirement is at most half a second.
"""

from __future__ import annotations

import os
import sys
import time
from functools import partial

import pexpect

from benchmarks.timing import BDOPS, arguments, chosen_lab, medians

BAR_S = 0.5
COMMANDS = (
    "--help",
    "check",
    "why",
    "kafka status",
    "kafka lag --over 0",
    "hdfs status",
    "es status",
    "zk status",
    "kafka restart --dry-run",
    "kafka rebalance --dry-run",
    "jobs list",
)


def empty_s(command: str, inventory: str) -> float:
    """Seconds until the first letter. The command runs to its end."""
    env = {**os.environ, "TERM": "xterm", "BDOPS_INVENTORY": inventory}
    began = time.perf_counter()
    child = pexpect.spawn(BDOPS, command.split(), env=env, timeout=120)
    child.expect(r"[A-Za-z]{3}")
    took = time.perf_counter() - began
    child.expect(pexpect.EOF)
    child.close()
    return took


def main() -> int:
    asked = arguments(__doc__, runs=3)
    inventory = str(chosen_lab(asked.lab).inventory)
    found = medians({command: partial(empty_s, command, inventory) for command in COMMANDS}, asked.runs)
    for command, seconds in found.items():
        print(f"bdops {command:28} {seconds:5.2f} s")
    met = max(found.values()) <= BAR_S
    print(f"at most {BAR_S} s: {'met' if met else 'NOT met'} (medians; load average {os.getloadavg()[0]:.1f})")
    return 0 if met else 1


if __name__ == "__main__":
    sys.exit(main())
