"""Whether all NameNodes, and their hosts files, agree on which DataNodes are out of service.

A NameNode keeps that state only in memory, and rebuilds it from its hosts file when it starts.
"""

from __future__ import annotations

from collections.abc import Collection, Iterator

from bdops.components.hdfs.operations.decommission.feasibility import hosts_file_names
from bdops.components.hdfs.state import HdfsState, NameNodeState, datanode_at
from bdops.core.units import format_list


def conflicts(state: HdfsState) -> dict[str, str]:
    """Describe, by `host:port`, each DataNode that is out of service for some NameNodes or hosts files only."""
    namenodes = state.namenodes or ()
    views = {n.instance: set(n.out_of_service) for n in namenodes if n.out_of_service is not None}
    live = {f"{d.address}:{d.port}" for d in state.datanodes or () if d.live}
    descriptions = {
        a: f"is missing from the hosts file of {n.instance}" for n in namenodes for a in _unlisted(state, n)
    }
    for address in {address for view in views.values() for address in view}:
        out = [name for name, view in views.items() if address in view]
        if serving := [name for name in views if name not in out]:
            descriptions[address] = f"is out of service on {format_list(out)}, but in service on {format_list(serving)}"
    # A NameNode does not know a DataNode that was stopped before its own start.
    return {address: descriptions[address] for address in sorted(live & descriptions.keys())}


def restart_warnings(state: HdfsState, instances: Collection[str]) -> Iterator[str]:
    """Warn about each of these NameNodes whose hosts file lacks a DataNode that is out of service."""
    for namenode in (n for n in state.namenodes or () if n.instance in instances):
        if names := [datanode_at(state, address) or address for address in _unlisted(state, namenode)]:
            yield (
                f"WARNING: the hosts file of {namenode.instance} does not list {format_list(names)}. When "
                f"that NameNode "
                "starts, it forgets the decommission or maintenance. Repeat that command first"
            )


def is_excluded(state: HdfsState, address: str) -> bool:
    """Return whether the active NameNode's hosts file lists the DataNode (`host:port`) as decommissioned."""
    names = hosts_file_names(state, [address])
    files = (n.hosts_file or {} for n in state.namenodes or () if n.state == "active")
    return any(file.get(name) == "DECOMMISSIONED" for file in files for name in names)


def _unlisted(state: HdfsState, namenode: NameNodeState) -> list[str]:
    if namenode.hosts_file is None:
        return []
    return [a for a in namenode.out_of_service or () if hosts_file_names(state, [a]).isdisjoint(namenode.hosts_file)]
