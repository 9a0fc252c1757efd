"""The speed and memory of `bdops kafka log` on a generated log with many errors, and on other shapes.

python -m benchmarks.log_reading
"""

from __future__ import annotations

import argparse
import sys
import tempfile
from pathlib import Path

from benchmarks.log_generator import SHAPES, write_log
from benchmarks.timing import BDOPS, answer_with_costs

TARGET_MB_S = 50
MAX_GROWTH = 1.25
"""The peak memory for the whole log, relative to that for a tenth of it."""


def measure(folder: Path, shape: str, megabytes: float) -> tuple[float, float]:
    """Print the costs of one log. Return its speed in MB per CPU second, and the peak memory in MiB."""
    with (log := folder / "server.log").open("w") as out:
        write_log(out, shape, size_bytes=int(megabytes * 1e6))
    costs = answer_with_costs([BDOPS, "kafka", "log", str(log), "-o", "json"], folder / "out.json")
    speed, peak_mib = megabytes / costs["cpu_s"], costs["peak_gib"] * 1024
    print(
        f"{shape:12} {megabytes:6.0f} MB {costs['cpu_s']:6.1f} s CPU {speed:6.1f} MB/s {peak_mib:5.0f} MiB", flush=True
    )
    return speed, peak_mib


def main() -> int:
    parser = argparse.ArgumentParser(description="Time `bdops kafka log` on generated logs.")
    parser.add_argument("--megabytes", type=float, default=1000, help="of the log with errors; others get a tenth")
    megabytes = parser.parse_args().megabytes
    with tempfile.TemporaryDirectory(prefix="bdops-bench-") as folder:
        small = {shape: measure(Path(folder), shape, megabytes / 10) for shape in SHAPES}
        speed, peak_mib = measure(Path(folder), "errors", megabytes)
    is_met = speed >= TARGET_MB_S and peak_mib <= MAX_GROWTH * small["errors"][1]
    print(f"at least {TARGET_MB_S} MB/s in constant memory: {'met' if is_met else 'NOT met'}")
    return 0 if is_met else 1


if __name__ == "__main__":
    sys.exit(main())
