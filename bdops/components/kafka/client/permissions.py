"""Whether the inventory's login may change the cluster, as a broker tells without a change (KIP-430)."""

from __future__ import annotations

import time
from contextlib import closing

from bdops.core.model import Deployment
from bdops.errors import BdopsError, StateUnknown, Unreachable

_CODES = {"Alter": 7, "AlterConfigs": 11}
"""Of org.apache.kafka.common.acl.AclOperation."""
_NEEDS = {
    **dict.fromkeys(("restart", "stop", "start", "leaders elect", "leaders balance"), ("Alter",)),
    **dict.fromkeys(("rebalance", "drain", "add", "disks", "set-replication", "decommission"), tuple(_CODES)),
}
"""What each command needs on the resource Cluster: docs/security.md."""


def lacking(command: str, allowed: frozenset[int]) -> str | None:
    """What a command needs and is not among the `allowed` operations on the cluster. Pure."""
    missing = [name for name in _NEEDS.get(command, ()) if _CODES[name] not in allowed]
    return f"the login needs the ACL {' and '.join(missing)} on Cluster" if missing else None


def missing_right(deployment: Deployment, command: str, timeout_s: float) -> str | None:
    """See Component. The ACLs of single topics and groups are not asked for."""
    from bdops.components.kafka.client.groups import allowed_on_cluster
    from bdops.components.kafka.collect.collector import connected

    if command not in _NEEDS:
        return None
    brokers = [i for i in deployment.instances if "broker" in i.roles][:3]
    error: BdopsError = Unreachable("the inventory has no broker")
    for broker in brokers:
        deadline = time.monotonic() + timeout_s / len(brokers)
        try:
            with closing(connected(broker, deadline)) as connection:
                allowed = allowed_on_cluster(connection, deadline)
        except Unreachable as e:
            error = e
            continue
        if allowed is None:
            raise StateUnknown("the broker does not tell what the login may do")
        return lacking(command, frozenset(allowed))
    raise error
