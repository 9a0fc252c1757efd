"""What `bdops SYSTEM check` takes beyond the time that its servers need to answer, on a running lab.

    bdops lab up trino && bdops lab load trino
    python -m benchmarks.engine_check trino

The requirement is at most 0.3 s, for the whole command: the start of Python and its imports count, and are also shown
apart. The servers' time is that of the same reading in a warm process, less the CPU time that this process and its
children (psql) spend on it. So work that bdops does while a server thinks counts against bdops; on a busy machine, the
wait for a core during the reading counts for the servers.
"""

from __future__ import annotations

import argparse
import os
import resource
import subprocess
import sys
import time
from datetime import UTC, datetime

from bdops.readings.survey import Subject, observation
from bdops.registry import component
from benchmarks.timing import BDOPS, chosen_lab, cpu_s, medians, wall_s

BAR_S = 0.3
TIMEOUT_S = 30
HEALTHY_OR_NOT = (0, 1, 2)
"""Not UNKNOWN: a check that could not read is quick, and says nothing."""
# With the settings of bdops.__main__.main. A name that the check only tried is in the list too.
IMPORTS = """
import gc, os, sys
gc.set_threshold(500_000)
os.environ["PYDANTIC_DISABLE_PLUGINS"] = "1"
from bdops.late_methods import compile_late
compile_late()
for name in sys.argv[1:]:
    try:
        __import__(name)
    except ImportError:
        pass
gc.freeze()
"""


def imported_by(argv: list[str]) -> list[str]:
    """The modules that a command imports."""
    env = {**os.environ, "PYTHONPROFILEIMPORTTIME": "1"}
    said = subprocess.run(argv, env=env, capture_output=True, text=True, timeout=120).stderr
    return [line.rpartition("|")[2].strip() for line in said.splitlines() if line.startswith("import time:")][1:]


def servers_s(subject: Subject) -> float:
    """For how long a reading in this process only waits."""

    def spent_s() -> float:
        children = resource.getrusage(resource.RUSAGE_CHILDREN)
        return time.process_time() + children.ru_utime + children.ru_stime

    started, spent = time.perf_counter(), spent_s()
    observation([subject], timeout_s=TIMEOUT_S, now=datetime.now(UTC))
    return max(0.0, time.perf_counter() - started - (spent_s() - spent))


def main() -> int:
    parser = argparse.ArgumentParser(description=__doc__.splitlines()[0])
    parser.add_argument("system", choices=("yarn", "flink", "trino", "hive"))
    parser.add_argument("--runs", type=int, default=7)
    parser.add_argument("--lab", help="the lab's name (default: the one that runs)")
    asked = parser.parse_args()
    lab = chosen_lab(asked.lab)
    subject = Subject(component=component(asked.system), target=lab.deployment(asked.system))
    ours = [BDOPS, asked.system, "check", "-i", str(lab.inventory), "--timeout", f"{TIMEOUT_S}s"]
    imports = [sys.executable, "-c", IMPORTS, *imported_by(ours)]
    found = medians(
        {
            "whole": lambda: wall_s(ours, ok=HEALTHY_OR_NOT),
            "servers": lambda: servers_s(subject),
            "python": lambda: wall_s([sys.executable, "-c", "pass"]),
            "imports": lambda: wall_s(imports),
            "cpu": lambda: cpu_s(ours, ok=HEALTHY_OR_NOT),
        },
        asked.runs,
    )
    own_s = found["whole"] - found["servers"]
    for name, value in {
        f"bdops {asked.system} check": found["whole"],
        "waiting for its servers": found["servers"],
        "beyond that": own_s,
        "  the start of Python": found["python"],
        "  imports": found["imports"] - found["python"],
        "  the rest": own_s - found["imports"],
        "CPU time of the command": found["cpu"],
    }.items():
        print(f"{name:44} {value:8.3f} s")
    met, load = own_s <= BAR_S, os.getloadavg()[0]
    print(
        f"at most {BAR_S} s beyond the servers, start and imports included: {'met' if met else 'NOT met'} "
        f"(medians; load average {load:.1f} on {os.cpu_count()} cores)"
    )
    return 0 if met else 1


if __name__ == "__main__":
    sys.exit(main())
