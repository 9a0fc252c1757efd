"""What only the NameNodes' hosts files show: who stays out of service after a restart, and when a maintenance ends."""

from __future__ import annotations

from dataclasses import replace
from functools import partial

from bdops.collect.parallel import read_all
from bdops.components.hdfs.operations.decommission.feasibility import address, spellings
from bdops.components.hdfs.operations.decommission.hosts_files import configuration, hosts_file
from bdops.components.hdfs.state import DataNodeState, HdfsState
from bdops.core.model import Deployment, Instance
from bdops.transport.hadoop.hosts_file import maintenance_expiry_times, parse_exclusions
from bdops.transport.remote_text import read_text
from bdops.transport.ssh.pool import SshPool


def with_hosts_files(state: HdfsState, deployment: Deployment, *, timeout_s: float) -> HdfsState:
    """Add `hosts_file` and `maintenance_left_s`, as far as the files are read by `timeout_s`. Never raises."""
    running = {n.instance for n in state.namenodes or () if n.state}
    namenodes = [i for i in deployment.instances if i.name in running and not i.host.ssh.none]
    with SshPool([i.host for i in deployment.instances]) as pool:

        def read(namenode: Instance) -> tuple[dict[str, str], dict[str, float]]:
            path = hosts_file(namenode, configuration(namenode)).path
            text = read_text(pool, namenode, path, timeout_s=timeout_s)
            return parse_exclusions(text, state.taken_at.timestamp()), maintenance_expiry_times(text)

        files = read_all({n.name: partial(read, n) for n in namenodes}, timeout_s=timeout_s).values
    active = (n.instance for n in state.namenodes or () if n.state == "active")
    ends: dict[str, float] = next((files[name][1] for name in active if name in files), {})

    def told(datanode: DataNodeState) -> DataNodeState:
        if not datanode.admin_state.endswith("maintenance"):
            return datanode
        end = min((ends[name] for name in spellings(state, [address(datanode)]) if name in ends), default=None)
        return replace(datanode, maintenance_left_s=end and max(0.0, end - state.taken_at.timestamp()))

    listing = (replace(n, hosts_file=files[n.instance][0]) if n.instance in files else n for n in state.namenodes or ())
    return replace(state, namenodes=tuple(listing), datanodes=state.datanodes and tuple(map(told, state.datanodes)))
