"""Check whether the user may change the cluster, without changing it (KIP-430)."""

from __future__ import annotations

import time
from contextlib import closing

from bdops.core.model import Deployment
from bdops.errors import BdopsError, StateUnknown, Unreachable

_CODES = {"Alter": 7, "AlterConfigs": 11}
"""The codes of org.apache.kafka.common.acl.AclOperation."""
_NEEDS = {
    **dict.fromkeys(("restart", "stop", "start", "leaders elect", "leaders balance"), ("Alter",)),
    **dict.fromkeys(("voters add", "voters remove", "voters replace"), ("Alter",)),
    **dict.fromkeys(("rebalance", "drain", "add", "disks", "set-replication", "decommission"), tuple(_CODES)),
}
"""The operations that each command needs on the Cluster resource."""


def missing_acls(command: str, allowed: frozenset[int]) -> str | None:
    """Describe the ACLs that a command needs beyond the `allowed` operations."""
    missing = [name for name in _NEEDS.get(command, ()) if _CODES[name] not in allowed]
    return f"the user needs the ACL {' and '.join(missing)} on Cluster" if missing else None


def missing_permission(deployment: Deployment, command: str, timeout_s: float) -> str | None:
    """Describe the cluster ACLs that the user lacks for a command. Topic and group ACLs are not checked."""
    from bdops.components.kafka.client.groups import allowed_on_cluster
    from bdops.components.kafka.collect.collector import connect_instance

    if command not in _NEEDS:
        return None
    brokers = [i for i in deployment.instances if "broker" in i.roles][:3]
    error: BdopsError = Unreachable("the inventory has no broker")
    for broker in brokers:
        deadline = time.monotonic() + timeout_s / len(brokers)
        try:
            with closing(connect_instance(broker, deadline)) as connection:
                allowed = allowed_on_cluster(connection, deadline)
        except Unreachable as e:
            error = e
            continue
        if allowed is None:
            raise StateUnknown("the broker does not report the user's permissions")
        return missing_acls(command, frozenset(allowed))
    raise error
