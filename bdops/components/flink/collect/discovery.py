"""A standalone Flink cluster as one of its JobManagers tells of it."""

from __future__ import annotations

from bdops.components.flink.client.rest import Rest
from bdops.components.flink.collect import parse
from bdops.components.flink.settings import JOBMANAGER, TASKMANAGER
from bdops.core.model import Instance
from bdops.errors import UsageError
from bdops.plugin.discovery import DiscoveredServer, Discovery, reachable_address


def discover(instance: Instance, timeout_s: float) -> Discovery:
    """That JobManager, and the hosts of the TaskManagers. Raises what it does, and UsageError where servers move."""
    with Rest.of(instance, timeout_s=timeout_s) as rest:
        entries = rest.get("/jobmanager/config")
        told = parse.taskmanagers(rest.get("/taskmanagers")["taskmanagers"], None)
    asked, values = instance.host.address, {entry["key"]: str(entry["value"]) for entry in entries}
    if values.get("execution.target", "").startswith(("yarn", "kubernetes")):
        raise UsageError(
            f"this Flink runs as {values['execution.target']}: its servers have no hosts of their own",
            where=asked,
            hint="write it by hand: `bdops docs flink` says how",
        )
    # Several TaskManagers of one host are one service.
    hosts = sorted({reachable_address((one.host,), asked) for one in told if one.host})
    servers = [
        DiscoveredServer(address=asked, roles=(JOBMANAGER,), settings={"rest_port": instance.settings.rest_port}),
        *(DiscoveredServer(address=host, roles=(TASKMANAGER,)) for host in hosts),
    ]
    notes = ["Flink's jobs are not written here: add those that must run, with their jars, below `jobs`"]
    if parse.setup(entries, {}).ha != "none":
        notes.append("Flink has HA, and no JobManager tells of the others: add them")
    return Discovery(servers=servers, notes=notes)
