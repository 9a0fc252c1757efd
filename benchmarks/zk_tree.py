"""`bdops zk tree` against `zkCli ls -R` at 300,000 znodes, and the cost of one `zk check`.

    python -m benchmarks.zk_tree

The check is measured twice: on that tree alone, and with many connections and watches added.
"""

from __future__ import annotations

import argparse
import os
import subprocess
import sys
import tempfile
import time
from collections import Counter
from collections.abc import Sequence
from contextlib import ExitStack

from bdops.components.zk.client.session import session
from bdops.components.zk.lab import servers as zk
from bdops.lab import operations
from bdops.lab.lab import Lab
from benchmarks.check_cost import counting_traffic, cpu_s_of, run_check, servers_cpu_s
from benchmarks.timing import BDOPS

TARGET = 0.25
HEAP_MB = 400
GROUP = 1000
CONNECTIONS, WATCHES = 100, 10_000
CHECKS = 5


def fill(lab: Lab, znodes: int) -> None:
    """Create groups of znodes with 100 bytes each."""
    with session(lab.deployment("zk").instances, timeout_s=60) as client:
        client.create("/bench")
        for group in range(znodes // GROUP):
            transaction = client.transaction()
            transaction.create(f"/bench/g{group:04}")
            for number in range(GROUP - 1):
                transaction.create(f"/bench/g{group:04}/n{number:04}", b"x" * 100)
            transaction.commit()


def server_cpu_s(lab: Lab) -> float:
    """Return the CPU time that all servers of the lab have used."""
    return cpu_s_of([pid for host in zk.HOSTS if (pid := lab.pid(zk.PROGRAM, host))])


def measure_listing(lab: Lab, name: str, argv: Sequence[str]) -> tuple[float, set[str]]:
    """Print the costs of a listing, and return its wall time and its paths."""
    with tempfile.TemporaryFile("w+") as out:
        server_s, client_s, started = server_cpu_s(lab), sum(os.times()[2:4]), time.perf_counter()
        subprocess.run(argv, stdout=out, stderr=subprocess.DEVNULL, check=True)
        wall_s = time.perf_counter() - started
        out.seek(0)
        paths = {line.split()[0] for line in out if line.startswith("/")}
    cpu = f"client CPU {sum(os.times()[2:4]) - client_s:.1f} s, server CPU {server_cpu_s(lab) - server_s:.1f} s"
    print(f"{name}: {len(paths):,} znodes in {wall_s:.1f} s; {cpu}; load {os.getloadavg()[0]:.1f}", flush=True)
    return wall_s, paths


def compare_listings(lab: Lab) -> bool:
    """Run both listings against the same server, and return whether the target is met."""
    server = f"{lab.host(zk.HOSTS[0]).address}:{zk.CLIENT_PORT}"
    zk_cli = ["java", "-cp", lab.class_path("zk"), "org.apache.zookeeper.ZooKeeperMain", "-server", server]
    ours_s, ours = measure_listing(lab, "bdops zk tree", [BDOPS, "zk", "tree"])
    theirs_s, theirs = measure_listing(lab, "zkCli ls -R /", [*zk_cli, "ls", "-R", "/"])
    print(f"ratio {ours_s / theirs_s:.2f}, target at most {TARGET}; same paths: {ours == theirs}", flush=True)
    return ours == theirs and ours_s <= TARGET * theirs_s


def measure_check(lab: Lab, case: str) -> None:
    """Print the traffic and the servers' CPU time for one check."""
    with counting_traffic() as traffic:
        run_check(lab.deployment("zk"))
    counts = ", ".join(f"{count:,} {name}" for name, count in sum(traffic.values(), Counter[str]()).items())
    busy_s, idle_s = servers_cpu_s(lab, "zk", CHECKS)
    print(f"zk check, {case}: {counts}; server CPU {busy_s:.3f} s ({idle_s:.3f} s when idle)", flush=True)


def add_clients(lab: Lab, stack: ExitStack) -> None:
    """Open sessions with watches, which last until the stack is closed."""
    for number in range(CONNECTIONS):
        client = stack.enter_context(session(lab.deployment("zk").instances, timeout_s=20))
        paths = (f"/bench/g0000/watched-{number}-{n}" for n in range(WATCHES // CONNECTIONS))
        for response in [client.exists_async(path, watch=lambda event: None) for path in paths]:
            response.get(timeout=60)


def main() -> int:
    parser = argparse.ArgumentParser(description="Compare `zk tree` with `zkCli ls -R`.")
    parser.add_argument("--znodes", type=int, default=300_000)
    znodes = parser.parse_args().znodes
    zk.HEAP_MB = HEAP_MB
    with tempfile.TemporaryDirectory(prefix="bdops-bench-", dir="/tmp") as folder, ExitStack() as stack:
        os.environ["BDOPS_STATE_DIR"] = folder
        os.environ.pop("BDOPS_INVENTORY", None)
        stack.callback(operations.down, "zkbench", destroy=True, say=print)
        operations.up("zkbench", ["zk"], say=print)
        lab = Lab.open("zkbench")
        fill(lab, znodes)
        is_met = compare_listings(lab)
        measure_check(lab, f"{znodes:,} znodes")
        add_clients(lab, stack)
        measure_check(lab, f"also {CONNECTIONS} connections and {WATCHES:,} watches")
    return 0 if is_met else 1


if __name__ == "__main__":
    sys.exit(main())
