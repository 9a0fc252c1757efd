"""The CPU time that one `es check` and one poll of a rolling restart cost the elected master, with 1,000 indices.

    python -m benchmarks.es_check [--lab NAME]

It starts a lab of three nodes, in which the master also holds a third of the shards. The CPU time is the process's,
less what the process uses in an idle period of the same length.
"""

from __future__ import annotations

import json
import os
import statistics
import sys
import tempfile
import time
from collections import Counter
from collections.abc import Callable, Iterator
from contextlib import closing, contextmanager, nullcontext
from functools import partial
from pathlib import Path

from bdops.components.es.collect.cluster_state import (
    STATE_PARAMS,
    STATE_PATH,
    VERSION_PARAMS,
    VERSION_PATH,
    state_version,
)
from bdops.components.es.lab.api import any_node, node_of
from bdops.components.es.lab.servers import HOSTS, PROGRAM
from bdops.components.es.operations.driver import EsDriver
from bdops.lab import operations
from bdops.lab.lab import Lab
from benchmarks.check_cost import counting_traffic, cpu_s_of, run_check
from benchmarks.timing import arguments

INDICES, FIELDS, BATCH = 1_000, 20, 100
TARGET_S = 0.1
CALL_S = 600
CHECK = "es check"


@contextmanager
def own_lab() -> Iterator[Lab]:
    """Start a lab in a temporary directory, and remove it afterwards."""
    with tempfile.TemporaryDirectory(prefix="bdops-bench-", dir="/tmp") as folder:
        os.environ["BDOPS_STATE_DIR"] = folder
        Path(folder).chmod(0o755)  # Elasticsearch does not run as root.
        try:
            yield operations.up("esbench", ["es"], say=print).lab
        finally:
            operations.down("esbench", destroy=True, say=print)


def create_indices(lab: Lab) -> None:
    """Create the indices by writing to them, because the master then creates a whole batch in one update."""
    node = any_node(lab)
    types = ("keyword", "long", "date", "text")
    template = {
        "settings": {"number_of_shards": 1, "number_of_replicas": 0},
        "mappings": {"properties": {f"field{n}": {"type": types[n % len(types)]} for n in range(FIELDS)}},
    }
    node.put("_index_template/bench", {"index_patterns": ["bench-*"], "template": template}, timeout_s=CALL_S)
    existing = node.get("_cluster/health", timeout_s=CALL_S)["active_primary_shards"]
    for first in range(existing, INDICES, BATCH):
        actions = (json.dumps({"index": {"_index": f"bench-{n:04d}"}}) for n in range(first, first + BATCH))
        body = "".join(f'{action}\n{{"field0": "x"}}\n' for action in actions)
        if node.post("_bulk", body, {"timeout": "9m"}, timeout_s=CALL_S)["errors"]:
            raise SystemExit("Elasticsearch did not create all indices.")
    node.post("_flush", timeout_s=CALL_S)
    settled = {"wait_for_status": "green", "wait_for_no_relocating_shards": "true", "timeout": "9m"}
    node.get("_cluster/health", settled, timeout_s=CALL_S)


def cpu_per_run_s(action: Callable[[], object], pids: dict[str, int], runs: int) -> dict[str, float]:
    """Return the median CPU time of one run on each node. The first run is not counted."""

    def used_s(during: Callable[[], object]) -> dict[str, float]:
        before = {host: cpu_s_of([pid]) for host, pid in pids.items()}
        during()
        return {host: cpu_s_of([pid]) - before[host] for host, pid in pids.items()}

    action()
    began = time.monotonic()
    samples = [used_s(action) for _ in range(runs)]
    idle = used_s(partial(time.sleep, time.monotonic() - began))
    return {host: statistics.median(sample[host] for sample in samples) - idle[host] / runs for host in pids}


def measure(lab: Lab, runs: int) -> float:
    """Print the costs, and return the master's CPU time for one check."""
    master = str(state_version(any_node(lab).get(VERSION_PATH, VERSION_PARAMS, timeout_s=CALL_S)).master_name)
    pids = {host: pid for host in HOSTS if (pid := lab.pid(PROGRAM, host))}
    deployment, masters_s = lab.deployment("es"), {}
    print(f"{'':36}{'master CPU':>12}{'all nodes':>12}{'requests':>10}{'bytes':>12}")
    with counting_traffic() as traffic, closing(EsDriver(deployment)) as driver:
        actions: dict[str, Callable[[], object]] = {
            "cluster state, asked of the master": partial(
                node_of(lab, master).get, STATE_PATH, STATE_PARAMS, timeout_s=CALL_S
            ),
            CHECK: partial(run_check, deployment),
            "poll, state unchanged": partial(driver.read, timeout_s=CALL_S),
        }
        for name, action in actions.items():
            cpu_s = cpu_per_run_s(action, pids, runs)
            before = sum(traffic.values(), Counter[str]())
            action()
            counts = sum(traffic.values(), Counter[str]()) - before
            masters_s[name] = cpu_s[master]
            times = f"{cpu_s[master]:10.3f} s{sum(cpu_s.values()):10.3f} s"
            print(f"{name:36}{times}{counts['round trips']:10}{counts['bytes received']:12,}", flush=True)
    return masters_s[CHECK]


def main() -> int:
    options = arguments(__doc__, runs=9)
    with nullcontext(Lab.open(options.lab)) if options.lab else own_lab() as lab:
        create_indices(lab)
        master_s = measure(lab, options.runs)
    print(f"The master's CPU time for one check is at most {TARGET_S} s: {'met' if master_s <= TARGET_S else 'MISSED'}")
    return int(master_s > TARGET_S)


if __name__ == "__main__":
    sys.exit(main())
