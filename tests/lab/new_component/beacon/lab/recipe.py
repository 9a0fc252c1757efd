"""The beacons of the lab."""

from __future__ import annotations

import sys
from collections.abc import Mapping, Sequence
from functools import partial
from pathlib import Path
from typing import Any

from bdops.components.beacon.collect import read_state
from bdops.lab.lab import Lab
from bdops.lab.model import Program, ProgressCallback
from bdops.lab.recipe import Recipe

HOSTS, PORT = ("node1", "node2", "node3"), 7070


def programs(lab: Lab) -> Sequence[Program]:
    server = str(Path(__file__).with_name("server.py"))
    return [
        Program(
            name="beacon",
            host=host,
            instance=f"beacon/{host}",
            argv=[sys.executable, server, lab.host(host).address, str(PORT)],
        )
        for host in HOSTS
    ]


def start(lab: Lab, say: ProgressCallback) -> None:
    for host in HOSTS:
        lab.start("beacon", host)
    lab.wait("the beacons to shine", partial(shine, lab), 60, of=[("beacon", host) for host in HOSTS])


def shine(lab: Lab) -> bool:
    return not read_state(lab.deployment("beacon"), timeout_s=5).dark


def inventory(lab: Lab) -> Mapping[str, Any]:
    return {"hosts": list(HOSTS), "port": PORT, "service": {"unit": "beacon"}}


RECIPE = Recipe(
    name="beacon",
    title="Beacon",
    memory_mb=50,
    ports=dict.fromkeys(HOSTS, (PORT,)),
    programs=programs,
    start=start,
    inventory=inventory,
)
