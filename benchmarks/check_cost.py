"""What one check costs the servers of a running lab: connections, round trips, bytes and CPU time.

    bdops lab up && bdops lab load
    python -m benchmarks.check_cost [SYSTEM ...] [--lab NAME]

Round trips and bytes are counted at the client's sockets, for every protocol. Requests that are sent without waiting
for a response count as one round trip. TLS and child processes (psql) are not counted. The CPU time is that of all the
system's servers, less what they use in the same time without a check.
"""

from __future__ import annotations

import argparse
import os
import socket
import time
from collections import Counter, defaultdict
from collections.abc import Iterator, Sequence
from contextlib import contextmanager
from datetime import UTC, datetime
from pathlib import Path
from typing import Any
from unittest.mock import patch

from bdops.collect.survey import Subject, survey
from bdops.core.model import Deployment
from bdops.lab.lab import Lab
from bdops.registry import component
from benchmarks.timing import chosen_lab

TIMEOUT_S = 30
COLUMNS = ("connections", "round trips", "bytes sent", "bytes received")


@contextmanager
def counting_traffic() -> Iterator[dict[int, Counter[str]]]:
    """Count the traffic of all TCP connections that are opened in the block, by the server's port."""
    traffic: dict[int, Counter[str]] = defaultdict(Counter)

    class CountingSocket(socket.socket):
        counts: Counter[str] = Counter()  # noqa: RUF012 (for sockets that are not a client's)
        awaits_response = False

        def _count_connection(self, address: Any) -> None:
            if isinstance(address, tuple) and self.counts is CountingSocket.counts:
                self.counts = traffic[address[1]]
                self.counts["connections"] += 1

        def _count_sent(self, size: int) -> int:
            self.counts.update({"bytes sent": size, "round trips": not self.awaits_response})
            self.awaits_response = True
            return size

        def _count_received(self, size: int) -> int:
            self.counts["bytes received"] += size
            self.awaits_response = False
            return size

        def connect(self, address: Any) -> None:
            self._count_connection(address)
            super().connect(address)

        def connect_ex(self, address: Any) -> int:
            self._count_connection(address)
            return super().connect_ex(address)

        def send(self, data: Any, *flags: Any) -> int:
            return self._count_sent(super().send(data, *flags))

        def sendall(self, data: Any, *flags: Any) -> None:
            self._count_sent(len(data))
            super().sendall(data, *flags)

        def recv(self, *args: Any) -> bytes:
            data = super().recv(*args)
            self._count_received(len(data))
            return data

        def recv_into(self, *args: Any, **kwargs: Any) -> int:
            return self._count_received(super().recv_into(*args, **kwargs))

    with patch("socket.socket", CountingSocket):
        yield traffic


def run_check(deployment: Deployment) -> None:
    subject = Subject(component=component(deployment.component), target=deployment)
    survey([subject], timeout_s=TIMEOUT_S, now=datetime.now(UTC))


def cpu_s_of(pids: Sequence[int]) -> float:
    """Return the user and system time of these processes."""
    stats = (Path(f"/proc/{pid}/stat").read_text().rpartition(")")[2].split() for pid in pids)
    return sum(int(fields[11]) + int(fields[12]) for fields in stats) / os.sysconf("SC_CLK_TCK")


def servers_cpu_s(lab: Lab, system: str, runs: int) -> tuple[float, float]:
    """Return the servers' CPU time per check, and that of an idle period of the same length."""
    programs = (program for program in lab.programs if program.instance.startswith(f"{system}/"))
    pids = [pid for program in programs if (pid := lab.pid(program.name, program.host))]
    deployment = lab.deployment(system)
    began, before_s = time.monotonic(), cpu_s_of(pids)
    for _ in range(runs):
        run_check(deployment)
    after_s = cpu_s_of(pids)
    time.sleep(time.monotonic() - began)
    return (after_s - before_s) / runs, (cpu_s_of(pids) - after_s) / runs


def main() -> None:
    parser = argparse.ArgumentParser(description=__doc__, formatter_class=argparse.RawDescriptionHelpFormatter)
    parser.add_argument("systems", nargs="*", metavar="SYSTEM", help="default: all systems of the lab")
    parser.add_argument("--lab", help="the lab's name (default: the one that runs)")
    parser.add_argument("--runs", type=int, default=10)
    options = parser.parse_args()
    lab = chosen_lab(options.lab)
    print(f"{'':16}" + "".join(f"{column:>16}" for column in COLUMNS))
    for system in options.systems or lab.components:
        with counting_traffic() as traffic:
            run_check(lab.deployment(system))
        rows = {f"{system} :{port}": counts for port, counts in sorted(traffic.items())}
        for name, counts in {**rows, system: sum(traffic.values(), Counter[str]())}.items():
            print(f"{name:16}" + "".join(f"{counts[column]:16,}" for column in COLUMNS))
        busy_s, idle_s = servers_cpu_s(lab, system, options.runs)
        print(
            f"{system}: {busy_s - idle_s:.3f} s of the servers' CPU time per check, beside {idle_s:.3f} s when idle\n"
        )


if __name__ == "__main__":
    main()
