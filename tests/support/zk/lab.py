"""Helpers for tests against the lab's ZooKeeper ensemble."""

from __future__ import annotations

import subprocess
from collections.abc import Callable, Iterator
from contextlib import contextmanager
from pathlib import Path
from typing import Any

import yaml

from bdops.components.zk.lab import servers as zk
from bdops.lab.lab import Lab

RISK = ("--accept-risk", "ZK_MEMBERS_NO_SPARE")


def leader(lab: Lab) -> str:
    return next(host for host in zk.HOSTS if zk.field(lab, host, "Mode") == "leader")


def inventory_with(lab: Lab, folder: Path, change: Callable[[dict[str, Any]], object]) -> str:
    content = yaml.safe_load(lab.inventory.read_text())
    change(content["clusters"][lab.name]["components"]["zk"])
    (folder / "inventory.yaml").write_text(yaml.safe_dump(content))
    return str(folder / "inventory.yaml")


@contextmanager
def new_server(lab: Lab, folder: Path, myid: int, role: str = "participant") -> Iterator[None]:
    """Run a new server without data on node4."""
    address = lab.host("node4").address
    folder.mkdir()
    (folder / "myid").write_text(f"{myid}\n")
    lines = zk.dynamic_config(lab).splitlines()
    lines += [f"server.{myid}={address}:{zk.PEER_PORT}:{zk.ELECTION_PORT}:{role};{address}:{zk.CLIENT_PORT}"]
    lines += [f"dataDir={folder}", f"admin.serverAddress={address}", f"admin.serverPort={zk.ADMIN_PORT}"]
    lines += ["tickTime=1000", "initLimit=15", "syncLimit=6", "reconfigEnabled=true", "4lw.commands.whitelist=*"]
    (folder / "zoo.cfg").write_text("\n".join(lines))
    argv = [*zk.programs(lab)[0].argv[:-1], str(folder / "zoo.cfg")]
    with (folder / "log").open("w") as log, subprocess.Popen(argv, stdout=log, stderr=log) as process:
        try:
            yield
        finally:
            process.kill()
