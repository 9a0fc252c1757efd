"""Compare `bdops kafka check` and `kafka groups` with Kafka's own tools, at 10,000 partitions and 500 groups.

    python -m benchmarks.kafka_check

The script starts its own lab and removes it afterwards. It also counts the requests, bytes and server CPU of one check.
"""

from __future__ import annotations

import argparse
import os
import sys
import tempfile
import time
from collections import Counter
from collections.abc import Iterator
from contextlib import contextmanager, suppress
from pathlib import Path
from typing import Any
from unittest.mock import patch

from bdops.components.kafka.client.connection import Connection
from bdops.components.kafka.collect.collector import read_state
from bdops.components.kafka.lab import servers
from bdops.lab import operations
from bdops.lab.lab import Lab
from benchmarks.kafka_load import fill
from benchmarks.timing import BDOPS, against, medians, wall_s

CHECK_TARGET = 0.5
GROUPS_TARGET = 0.05
HEAP_MB = 1024
BROKER_SETTINGS = """\
replica.lag.time.max.ms=120000
replica.fetch.wait.max.ms=5000
replica.high.watermark.checkpoint.interval.ms=600000
leader.imbalance.check.interval.seconds=300
broker.heartbeat.interval.ms=2000
broker.session.timeout.ms=600000
controller.quorum.fetch.timeout.ms=30000
offsets.commit.timeout.ms=60000
"""
"""Four idle brokers of this size must leave the machine's cores to the tools, and must not lose each other."""
CPU_READS = 10


@contextmanager
def own_lab(name: str) -> Iterator[Lab]:
    """Start brokers for 7,500 replicas each, and remove the lab afterwards.

    Each has one log directory: with several, Kafka counts all logs before it creates another.
    """
    properties, data_dirs = servers.server_properties, servers.data_dirs
    with patch.multiple(
        servers,
        HEAP_MB=HEAP_MB,
        server_properties=lambda lab, host: properties(lab, host) + BROKER_SETTINGS,
        data_dirs=lambda lab, host: data_dirs(lab, host)[:1],
    ):
        try:
            yield operations.up(name, ["kafka"], say=print).lab
        finally:
            operations.down(name, destroy=True, say=print)


def stock_tool(lab: Lab, main: str, *args: str) -> list[str]:
    """Return the command of a tool as bin/kafka-run-class.sh starts it."""
    java = ["java", "-Xmx256M", "-cp", lab.class_path("kafka"), f"org.apache.kafka.tools.{main}"]
    return [*java, "--bootstrap-server", f"{lab.host('node1').address}:{servers.PORT}", *args]


def compare(lab: Lab, verb: str, tool: str, argv: list[str], *, target: float, runs: int) -> int:
    """Time a bdops command and a stock tool in turns. Return 0 if the target is met."""
    name, ours = f"bdops kafka {verb}", [BDOPS, "kafka", verb, "-i", str(lab.inventory)]
    times = medians({tool: lambda: wall_s(argv), name: lambda: wall_s(ours, ok=(0, 1, 2))}, runs)
    return against(times, ours=[name], theirs=tool, bar=target)


def compare_check(lab: Lab, runs: int) -> int:
    argv = stock_tool(lab, "TopicCommand", "--describe", "--under-replicated-partitions")
    return compare(lab, "check", "kafka-topics --under-replicated-partitions", argv, target=CHECK_TARGET, runs=runs)


def compare_groups(lab: Lab, runs: int) -> int:
    argv = stock_tool(lab, "consumer.group.ConsumerGroupCommand", "--describe", "--all-groups", "--timeout", "60000")
    return compare(lab, "groups", "kafka-consumer-groups --all-groups", argv, target=GROUPS_TARGET, runs=runs)


def print_traffic(lab: Lab) -> None:
    """Print the requests and bytes of one check, by type of request."""
    exchanges: list[tuple[str, int, int]] = []
    decode = Connection._decode

    def counting(connection: Connection, request: Any, version: int, frame: bytes) -> Any:
        sent = len(request.encode(version=version, header=True, framed=True))
        exchanges.append((type(request).__name__.removesuffix("Request"), sent, len(frame) + 4))
        return decode(connection, request, version, frame)

    with patch.object(Connection, "_decode", counting):
        read_state(lab.deployment("kafka"), timeout_s=60)
    print(f"{'one check':30}{'requests':>10}{'sent':>12}{'received':>12}")
    for kind in (*sorted({name for name, _, _ in exchanges}), "all"):
        rows = [row for row in exchanges if kind in (row[0], "all")]
        print(f"{kind:30}{len(rows):10}{sum(row[1] for row in rows):12,}{sum(row[2] for row in rows):12,}")


def server_cpu_s(lab: Lab) -> Counter[str]:
    """Return the CPU time of the controllers' own threads, and of all other threads of the servers."""
    used: Counter[str] = Counter()
    for host in servers.HOSTS:
        for thread in Path(f"/proc/{lab.pid(servers.PROGRAM, host)}/task").iterdir():
            with suppress(FileNotFoundError, ProcessLookupError):
                name = (thread / "comm").read_text()
                role = "controllers" if "quorum-control" in name or "raft" in name else "brokers"
                used[role] += int((thread / "schedstat").read_text().split()[0]) / 1e9  # type: ignore[assignment]
    return used


def print_server_cpu(lab: Lab) -> None:
    """Print the servers' CPU time for one check, less what they use in an equally long idle time."""
    deployment = lab.deployment("kafka")
    before, started = server_cpu_s(lab), time.monotonic()
    for _ in range(CPU_READS):
        read_state(deployment, timeout_s=60)
    after = server_cpu_s(lab)
    time.sleep(time.monotonic() - started)
    idle = server_cpu_s(lab)
    for role in ("brokers", "controllers"):
        busy_s, idle_s = (after[role] - before[role]) / CPU_READS, (idle[role] - after[role]) / CPU_READS
        print(f"CPU of all {role} for one check: {busy_s - idle_s:.3f} s (and {idle_s:.3f} s when idle)")


def main() -> int:
    parser = argparse.ArgumentParser(description=__doc__.splitlines()[0])
    parser.add_argument("--runs", type=int, default=7)
    options = parser.parse_args()
    with tempfile.TemporaryDirectory(prefix="bdops-bench-", dir="/tmp") as folder:
        os.environ["BDOPS_STATE_DIR"] = folder
        with own_lab("kafkabench") as lab:
            fill(lab)
            missed = compare_check(lab, options.runs) | compare_groups(lab, 1)
            print_traffic(lab)
            print_server_cpu(lab)
    return missed


if __name__ == "__main__":
    sys.exit(main())
