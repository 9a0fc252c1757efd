"""Discovers a standalone Flink cluster from one JobManager."""

from __future__ import annotations

from bdops.components.flink.client.rest import Rest
from bdops.components.flink.collect import parse
from bdops.components.flink.settings import JOBMANAGER, TASKMANAGER
from bdops.core.model import Instance
from bdops.errors import UsageError
from bdops.plugin.discovery import DiscoveredServer, Discovery, reachable_address


def discover(instance: Instance, timeout_s: float) -> Discovery:
    """Return this JobManager and the TaskManagers' hosts. Raises UsageError if the servers have no fixed hosts."""
    with Rest.of(instance, timeout_s=timeout_s) as rest:
        entries = rest.get("/jobmanager/config")
        taskmanagers = parse.taskmanagers(rest.get("/taskmanagers")["taskmanagers"], None)
    address, values = instance.host.address, {entry["key"]: str(entry["value"]) for entry in entries}
    if values.get("execution.target", "").startswith(("yarn", "kubernetes")):
        raise UsageError(
            f"this Flink runs as {values['execution.target']}, so its servers have no fixed hosts",
            where=address,
            hint="Write the inventory manually, as described in `bdops docs flink`.",
        )
    # Several TaskManagers of one host are one service.
    hosts = sorted(
        {reachable_address((taskmanager.host,), address) for taskmanager in taskmanagers if taskmanager.host}
    )
    servers = [
        DiscoveredServer(address=address, roles=(JOBMANAGER,), settings={"rest_port": instance.settings.rest_port}),
        *(DiscoveredServer(address=host, roles=(TASKMANAGER,)) for host in hosts),
    ]
    notes = ["Flink's jobs are not discovered. Add those that must run, with their jars, under `jobs`"]
    if parse.setup(entries, {}).ha != "none":
        notes.append("Flink has HA, but a JobManager does not report the others. Add them")
    return Discovery(servers=servers, notes=notes)
