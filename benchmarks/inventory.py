"""CPU time of loading an inventory of 1,000 hosts in two clusters, and of resolving selectors in it.

python -m benchmarks.inventory [--runs 3]
"""

from __future__ import annotations

import tempfile
import time
from collections.abc import Callable
from functools import partial
from pathlib import Path
from typing import Any

from benchmarks.timing import arguments, medians

RACKS = 20
CLUSTERS = ("east", "west")
HOSTS, BROKERS, DATANODES, ES_NODES = 500, 150, 500, 250
"""Of each of the two clusters."""
SELECTORS = (None, "east/kafka", "@datanode", "h0[100-400]", "east,!east/es", "*/zk")
LOAD_BAR_S, SELECT_BAR_MS = 1.0, 50.0


def inventory() -> str:
    """Two clusters, every host on a line of its own."""
    lines = ["version: 1", "clusters:"]
    for n, cluster in enumerate(CLUSTERS):
        names = [f"h{n * HOSTS + i + 1:04d}" for i in range(HOSTS)]

        def span(first: int, count: int, names: list[str] = names) -> str:
            return f'"h[{names[first][1:]}-{names[first + count - 1][1:]}]"'

        lines += [f"  {cluster}:", "    ssh: {user: ops}", "    service: {manager: systemd, sudo: true}", "    hosts:"]
        lines += [
            f'      {name}: {{rack: {_rack(i)}, address: "{{name}}.{cluster}.example.com"}}'
            for i, name in enumerate(names)
        ]
        lines += ["    components:", "      zk:", "        service: {unit: zookeeper}", "        hosts:"]
        lines += [f"          {names[i]}: {{myid: {i + 1}, roles: participant}}" for i in range(5)]
        lines += [
            "      kafka:",
            "        service: {unit: kafka}",
            "        roles:",
            f"          controller: {{hosts: {span(0, 5)}}}",
            f"          broker: {{hosts: {span(5, BROKERS)}}}",
            "      hdfs:",
            f"        nameservice: {cluster}",
            '        service: {unit: "hadoop-hdfs-{process}"}',
            "        roles:",
            f"          namenode: {{hosts: {span(0, 2)}}}",
            f"          journalnode: {{hosts: {span(0, 3)}}}",
            f"          datanode: {{hosts: {span(0, DATANODES)}}}",
            "      es:",
            "        service: {unit: elasticsearch}",
            "        roles:",
            f"          master: {{hosts: {span(0, 3)}}}",
            f"          data: {{hosts: {span(3, ES_NODES)}}}",
        ]
    return "\n".join(lines) + "\n"


def _rack(number: int) -> str:
    return f"r{number % RACKS:02d}"


def inventory_figures(folder: Path, runs: int) -> bool:
    """CPU of loading the inventory and of each selector."""
    from bdops.inventory.load import load_inventory
    from bdops.inventory.selectors import select
    from bdops.registry import COMPONENTS, settings

    file = folder / "inventory.yaml"
    file.write_text(inventory())
    known = {name: settings(name) for name in COMPONENTS}
    loaded = load_inventory(file, known)

    def cpu_s(action: Callable[[], Any]) -> float:
        began = time.process_time()
        action()
        return time.process_time() - began

    load_s = medians({"load": lambda: cpu_s(lambda: load_inventory(file, known))}, runs)["load"]
    chosen = {s or "(everything)": len(select(loaded, s)) for s in SELECTORS}
    took = medians({s or "(everything)": partial(cpu_s, partial(select, loaded, s)) for s in SELECTORS}, runs)
    instances = chosen["(everything)"]
    print(f"inventory: {len(CLUSTERS) * HOSTS:,} hosts, {instances:,} instances: {load_s:.2f} s (bar {LOAD_BAR_S})")
    for text, seconds in took.items():
        print(f"  {text:24} {chosen[text]:6,} instances  {seconds * 1000:5.1f} ms (bar {SELECT_BAR_MS:.0f})")
    return load_s <= LOAD_BAR_S and max(took.values()) * 1000 <= SELECT_BAR_MS


def main() -> int:
    asked = arguments(__doc__ or "", runs=3, lab=False)
    with tempfile.TemporaryDirectory() as name:
        return 0 if inventory_figures(Path(name), asked.runs) else 1


if __name__ == "__main__":
    raise SystemExit(main())
