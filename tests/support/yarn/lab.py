"""Helpers that inspect the lab's YARN, independently of bdops where possible."""

from __future__ import annotations

from contextlib import suppress
from pathlib import Path

from bdops.components.yarn.lab import applications, config, servers
from bdops.core.model import Instance
from bdops.lab.lab import Lab
from bdops.lab.processes import lab_processes
from tests.conftest import Bdops

JOB_S = 600


def containers(lab: Lab) -> dict[str, set[int]]:
    """The processes of each running container, by its working folder: `node3/container_..._000002`."""
    pids: dict[str, set[int]] = {}
    for process in lab_processes(lab.folder):
        with suppress(OSError):
            folder = Path(f"/proc/{process.pid}/cwd").readlink()
            if folder.name.startswith("container_") and b"sleep 1000000" in _argv(process.pid):
                pids.setdefault(f"{folder.relative_to(lab.folder).parts[0]}/{folder.name}", set()).add(process.pid)
    return pids


def _argv(pid: int) -> bytes:
    return Path(f"/proc/{pid}/cmdline").read_bytes().replace(b"\0", b" ")


def active(lab: Lab) -> Instance:
    return servers.active(servers.managers_of(lab))


def running(lab: Lab) -> dict[str, int]:
    """How many containers YARN counts of each application that runs."""
    return {app["id"]: app["runningContainers"] for app in applications.find_applications(active(lab), "", "RUNNING")}


def excluded(lab: Lab) -> list[str]:
    """The text of each ResourceManager's exclude file."""
    return [(servers.conf_dir(lab, host) / "exclude").read_text() for host in config.MANAGERS.values()]


def node_states(bdops: Bdops) -> dict[str, str]:
    return {row["node"]: row["state"] for row in bdops("yarn", "nodes", "-o", "json").json["data"]["nodes"]}


def not_ok(bdops: Bdops) -> dict[str, str]:
    checks = bdops("yarn", "check", "-o", "json").json["data"]["checks"]
    return {r["code"]: r["severity"] for r in checks if r["severity"] != "ok"}


def done(bdops: Bdops, *argv: str) -> str:
    """Run a job that must succeed, and return its output."""
    ran = bdops(*argv, "--yes", timeout_s=JOB_S)
    assert ran.returncode == 0, ran.stdout + ran.stderr
    return ran.stdout + ran.stderr
