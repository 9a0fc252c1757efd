"""Read what only the hosts files show: which DataNodes stay excluded after a restart, and when a maintenance ends."""

from __future__ import annotations

from dataclasses import replace
from functools import partial

from bdops.collect.parallel import read_all
from bdops.components.hdfs.facts.nodes import active_namenodes
from bdops.components.hdfs.operations.decommission.feasibility import address, hosts_file_names
from bdops.components.hdfs.operations.decommission.hosts_files import configuration, hosts_file
from bdops.components.hdfs.state import DataNodeState, HdfsState
from bdops.core.model import Deployment, Instance
from bdops.transport.hadoop.hosts_file import maintenance_expiry_times, parse_exclusions
from bdops.transport.remote_text import read_text
from bdops.transport.ssh.pool import SshPool


def add_hosts_files(state: HdfsState, deployment: Deployment, *, timeout_s: float) -> HdfsState:
    """Add `hosts_file` and `maintenance_left_s` from the files that can be read in time. This never raises."""
    running = {n.instance for n in state.namenodes or () if n.state}
    namenodes = [i for i in deployment.instances if i.name in running and not i.host.ssh.none]
    with SshPool([i.host for i in deployment.instances]) as pool:

        def read(namenode: Instance) -> tuple[dict[str, str], dict[str, float]]:
            path = hosts_file(namenode, configuration(namenode)).path
            text = read_text(pool, namenode, path, timeout_s=timeout_s)
            return parse_exclusions(text, state.taken_at.timestamp()), maintenance_expiry_times(text)

        files = read_all({n.name: partial(read, n) for n in namenodes}, timeout_s=timeout_s).values
    expiry: dict[str, float] = next((files[n.instance][1] for n in active_namenodes(state) if n.instance in files), {})
    return replace(
        state,
        namenodes=tuple(
            replace(n, hosts_file=files[n.instance][0]) if n.instance in files else n for n in state.namenodes or ()
        ),
        datanodes=state.datanodes and tuple(_add_time_left(state, d, expiry) for d in state.datanodes),
    )


def _add_time_left(state: HdfsState, datanode: DataNodeState, expiry: dict[str, float]) -> DataNodeState:
    if not datanode.admin_state.endswith("maintenance"):
        return datanode
    end = min((expiry[name] for name in hosts_file_names(state, [address(datanode)]) if name in expiry), default=None)
    return replace(datanode, maintenance_left_s=end and max(0.0, end - state.taken_at.timestamp()))
