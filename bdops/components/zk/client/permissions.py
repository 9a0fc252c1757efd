"""Tests, without changing anything, whether the inventory's user may restart servers and take snapshots."""

from __future__ import annotations

from bdops.components.zk.client.probe import may_create
from bdops.components.zk.collect.collector import read_state
from bdops.components.zk.settings import Settings
from bdops.core.model import Deployment


def missing_permission(deployment: Deployment, command: str, timeout_s: float) -> str | None:
    """Return the permission that a command lacks. Of those that a snapshot needs, only CREATE is tested."""
    settings: Settings = deployment.settings
    if command in ("restart", "start") and settings.restart.verify_write:
        under = settings.restart.probe_under
        if not may_create(deployment.instances, under=under, timeout_s=timeout_s):
            return f"the user needs CREATE on {under}, where each restarted server is tested (`restart.probe_under`)"
    # With `sasl`, and from servers that send no snapshots, the files are copied by SSH instead.
    if command == "snapshot create" and settings.sasl is None and _sends_snapshots(deployment, timeout_s):
        if settings.user is None or settings.password is None:
            return "the AdminServer needs credentials for a snapshot; set `user` and `password` of zk in the inventory"
        if not may_create(deployment.instances, under="/", timeout_s=timeout_s):
            return f"the user {settings.user} needs all permissions on the root znode, and a correct password"
    return None


def _sends_snapshots(deployment: Deployment, timeout_s: float) -> bool:
    from bdops.components.zk.snapshots.server_files import sends_snapshots

    servers = read_state(deployment, timeout_s=timeout_s).servers or ()
    return any(server.serving and sends_snapshots(server.version, deployment.settings) for server in servers)
