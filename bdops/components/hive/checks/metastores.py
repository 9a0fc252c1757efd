"""Pairs each metastore with the process data that its host reported over SSH.

Missing process data appears in the summary but makes no check UNKNOWN, because many sites give bdops no SSH access.
"""

from __future__ import annotations

from collections.abc import Iterator

from bdops.components.hive.facts import cluster
from bdops.components.hive.settings import METASTORE
from bdops.components.hive.state import HiveState, Process, Server
from bdops.core.units import format_list


def metastore_processes(state: HiveState) -> list[tuple[Server, Process]]:
    metastores = cluster.servers(state, METASTORE)
    if state.processes is None:
        reason = state.unread.get("processes", "not in the state")
        processes = {m.name: Process(name=m.name, error=reason) for m in metastores}
    else:
        processes = {process.name: process for process in state.processes}
    return [(m, processes[m.name]) for m in metastores if m.failure != "refused" and m.name in processes]


def not_read(metric: str, missing: list[tuple[Server, Process]]) -> Iterator[str]:
    """Yield the part of a summary that names the metastores whose metric could not be read."""
    if missing:
        yield f"{metric} of {format_list((m.short for m, _ in missing), 3)} not read ({missing[0][1].error})"
