"""Holds HiveServer2 sessions open until SIGTERM, for some lab faults.

Run as `python -m bdops.components.hive.lab.holder DIRECTORY LAB HOST COUNT`.
"""

from __future__ import annotations

import signal
import sys

from bdops.components.hive.client.server import Server
from bdops.components.hive.lab import servers
from bdops.components.hive.settings import SERVER
from bdops.lab.lab import Lab

if __name__ == "__main__":
    name, host, count = sys.argv[2:]
    instance = servers.instance(Lab.open(name), SERVER, host)
    held = [Server(instance, timeout_s=120) for _ in range(int(count))]
    signal.pause()
