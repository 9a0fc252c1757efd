"""A lab whose inventory has `ssh: none`, and whose servers look like containers or pods."""

from __future__ import annotations

import json
import os
import shlex
import sys
from dataclasses import dataclass
from pathlib import Path
from typing import Any

import yaml

from bdops.lab.lab import Lab
from tests.support import container_tools
from tests.support.container_tools import CONTEXT, NAMESPACE, Server

NAME = "{component}-{host}"
# Prints the start time of a running container, and fails if `docker` does.
_STARTED_AT = (
    """json=$(docker container inspect '--format={{json .}}' -- "$0") && echo "$json" | sed -n 's/.*At": "//p'"""
)
SERVICES: dict[str, dict[str, Any]] = {
    "docker": {"manager": "docker", "container": NAME},
    "kubernetes": {"manager": "kubernetes", "pod": NAME, "namespace": NAMESPACE, "context": CONTEXT},
    "commands": {
        "manager": "commands",
        "run_on": "here",
        # It returns before the server has stopped, as the client of a cloud API does.
        "restart": ["sh", "-c", '(sleep 3; docker container restart -t 90 -- "$0") &', NAME],
        "identity": ["sh", "-c", _STARTED_AT, NAME],
        "logs": ["docker", "container", "logs", "--tail=1000", "--", NAME],
    },
}


@dataclass(frozen=True)
class Containers:
    """The stand-ins' servers by host, and the environment in which bdops uses them."""

    servers: dict[str, Server]
    env: dict[str, str]

    def acts(self) -> dict[str, list[str]]:
        """Return what the stand-ins were asked to do to each server."""
        return {host: (server.directory / "acts").read_text().split() for host, server in self.servers.items()}


def in_containers(lab: Lab, component: str, manager: str, directory: Path) -> Containers:
    """Write the stand-ins, and an inventory with one component of the lab."""
    servers = {}
    for instance in lab.deployment(component).instances:
        assert instance.service is not None
        host, program = lab.host(instance.host.name), instance.service.unit
        (folder := directory / f"{component}-{host.name}").mkdir()
        spec = {"socket": str(host.socket), "program": program, "log": str(host.logs / f"{program}.log")}
        (folder / "server.json").write_text(json.dumps(spec))
        (folder / "acts").touch()
        servers[host.name] = Server(folder)
        servers[host.name].create_pod()
    for tool in ("docker", "kubectl"):
        argv = (sys.executable, "-I", "-S", container_tools.__file__, str(directory), tool)
        install(directory, tool, f'exec {shlex.join(argv)} "$@"')
    data = _without(yaml.safe_load(lab.inventory.read_text()), "service", "ssh")
    cluster = data["clusters"][lab.name]
    cluster |= {
        "ssh": "none",
        "service": SERVICES[manager],
        "components": {component: cluster["components"][component]},
    }
    (inventory := directory / "inventory.yaml").write_text(yaml.safe_dump(data))
    return Containers(servers, {"BDOPS_INVENTORY": str(inventory), "PATH": f"{directory}:{os.environ['PATH']}"})


def install(directory: Path, name: str, script: str) -> None:
    """Write a shell script as a program."""
    (directory / name).write_text(f"#!/bin/sh\n{script}\n")
    (directory / name).chmod(0o755)


def ssh_logins(lab: Lab, hosts: list[str]) -> int:
    """Return how many logins the hosts' sshd have accepted."""
    return sum((lab.host(host).logs / "sshd.log").read_text().count("Accepted ") for host in hosts)


def _without(data: Any, *keys: str) -> Any:
    if not isinstance(data, dict):
        return data
    return {key: _without(value, *keys) for key, value in data.items() if key not in keys}
