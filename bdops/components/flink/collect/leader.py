"""Finds the leading JobManager in ZooKeeper. Flink hides it, because a standby forwards every request."""

from __future__ import annotations

import re
from collections.abc import Sequence

from bdops.components.flink.state import JobManager
from bdops.errors import StateUnknown
from bdops.transport.zookeeper import zookeeper_client

ZNODES = ("leader/dispatcher/connection_info", "leader/dispatcher_lock")
"""The paths under the cluster's znode, from Flink 1.14 and before it."""


def leader_of(jobmanagers: Sequence[JobManager], *, timeout_s: float) -> str:
    """Return the leader's instance name. Raises StateUnknown."""
    by_address = {jobmanager.setup.rpc_address: jobmanager for jobmanager in jobmanagers if jobmanager.setup}
    setup = next((candidate.setup for candidate in by_address.values()), None)
    if setup is None:
        raise StateUnknown("no JobManager reports its configuration")
    if len(jobmanagers) == 1:
        return jobmanagers[0].name
    if setup.ha != "zookeeper" or setup.ha_place is None:
        raise StateUnknown("bdops can find the leader only in ZooKeeper, which this cluster does not use")
    address = address_in(_znode(setup.ha_place, timeout_s))
    if address not in by_address:
        raise StateUnknown(f"the leader is {address or 'not named'}, which is not a responding JobManager")
    return by_address[address].name


def address_in(data: bytes) -> str | None:
    """Return `node1:6123` from a znode that contains `pekko.tcp://flink@node1:6123/user/rpc/dispatcher_0`."""
    match = re.search(rb"://flink@([\w.:\[\]-]+:\d+)/", data)
    return match[1].decode() if match else None


def _znode(place: str, timeout_s: float) -> bytes:
    from kazoo.exceptions import KazooException, NoNodeError
    from kazoo.handlers.threading import KazooTimeoutError

    servers, _, path = place.partition("/")
    client = zookeeper_client(servers, timeout_s=timeout_s)
    try:
        client.start(timeout=timeout_s)
        for znode in ZNODES:
            try:
                return bytes(client.get(f"/{path}/{znode}")[0] or b"")
            except NoNodeError:
                continue
        return b""
    except (KazooException, KazooTimeoutError) as e:
        raise StateUnknown(
            f"could not read the leader from ZooKeeper: {str(e) or type(e).__name__}", where=servers
        ) from None
    finally:
        client.stop()
        client.close()
