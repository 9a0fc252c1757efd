"""Read a lab DataNode's admin state from both NameNodes."""

from __future__ import annotations

from bdops.components.hdfs.lab import servers as hdfs
from bdops.lab.lab import Lab


def await_state(lab: Lab, host: str, wanted: str) -> None:
    """Wait until both NameNodes report the admin state. The standby follows a little later."""
    lab.wait(f"{host} to be {wanted}", lambda: states(lab, host) == {wanted}, 90)


def states(lab: Lab, host: str) -> set[str]:
    """Return the admin states that the NameNodes report for a DataNode."""
    admin_states = set()
    for nn in hdfs.NAMENODES:
        with hdfs.namenode(lab, nn).connection as connection:
            reports = hdfs.NameNode(connection).datanode_reports()
        admin_states |= {d.admin_state for d in reports if d.address == lab.host(host).address}
    return admin_states
