"""Replace the tree of a running ensemble by sending one snapshot to every server while no client is connected.

Each server is restored separately and nothing blocks clients meanwhile (ZooKeeper Administrator's Guide, "restore"), so
a write in between would reach only some servers. The restore therefore does not start while a client is connected, and
afterwards reads back every server's tree and compares it with the file.

The restored tree lasts only until the next election: `restoreFromSnapshot` replaces the database of the current leader
or follower, while the quorum peer keeps the old one (ZooKeeper 3.9.5). Only a restart loads the new tree for good, from
the snapshot that the server was made to write. So the job restarts every server, the leader last.
"""

from __future__ import annotations

import time
from collections.abc import Mapping, Sequence
from dataclasses import dataclass
from functools import partial
from pathlib import Path
from typing import Any

from bdops.collect.parallel import read_all
from bdops.components.zk.client.admin import AdminServer
from bdops.components.zk.client.session import session
from bdops.components.zk.client.transfer import endpoint_of, post_restore, retry_rate_limited, snapshot_stream
from bdops.components.zk.collect.collector import read_state
from bdops.components.zk.facts import ensemble
from bdops.components.zk.snapshots.format import Damaged, Summary, summarize
from bdops.components.zk.state import ZkState
from bdops.core.gate import Permission, Reason
from bdops.core.model import Deployment, Instance
from bdops.core.shell import command
from bdops.core.timeouts import request_timeout
from bdops.core.units import format_list, plural
from bdops.errors import BdopsError, ConfigError, OperationFailed, StepBlocked, Unreachable
from bdops.plugin.driver import ActionContext
from bdops.snapshots.arguments import CreateArgs, DatedArgs

READ_S = 20.0
RESPONSE_S = 300.0
ATTEMPTS = 3
STALE_CLIENTS = (
    "restart every client that was running before the restore: a client that has seen later transactions is refused "
    "permanently, and the server logs `has seen zxid`"
)
"""The warning for servers whose zxids restart from a snapshot's (ZooKeeperServer.processConnectRequest)."""
SERVERS, CLIENTS, YOUNGER = "ZK_RESTORE_SERVERS", "ZK_RESTORE_CLIENTS", "ZK_RESTORE_YOUNGER"
RULES: Mapping[str, str] = {
    SERVERS: "not every server is serving, and a server that is down would return with the old tree. "
    "If the ensemble has lost its data, restore with --empty-ensemble",
    YOUNGER: "the ensemble's zxid is below the snapshot's, so it has lost its data. Restore with --empty-ensemble",
    CLIENTS: "clients are or may be connected, and their writes during the restore would reach only some servers",
}
"""The gate rules for a restore. None can be overridden, because the servers would diverge."""


@dataclass(frozen=True, slots=True, kw_only=True)
class RestoreArgs(DatedArgs):
    """The step arguments of a restore. The gate uses `restored_zxid`, the snapshot's last transaction.

    `before` is the held snapshot that the job takes of the current tree.
    """

    restored_zxid: str
    before: str | None = None


@dataclass(frozen=True, slots=True, kw_only=True)
class PreRestoreArgs(CreateArgs):
    """The arguments of the step that saves the current tree. It passes the same gate as the restore."""

    restored_zxid: str


def gate_reasons(deployment: Deployment, zxid: str) -> tuple[Reason, ...]:
    """Read the ensemble and return the reasons against restoring a snapshot that ends at `zxid`."""
    state = read_state(deployment, timeout_s=request_timeout(READ_S))
    down = [s.name for s in ensemble.all_servers(state) if not s.serving]
    unlisted = ensemble.unlisted_members(state)
    reasons = []
    if down or unlisted or not state.servers:
        reasons.append(_reason(SERVERS, Permission.REFUSE, [*down, *unlisted], deployment))
    newest = max((int(s.zxid, 16) for s in state.servers or () if s.zxid), default=None)
    if newest is not None and newest < int(zxid, 16):
        reasons.append(_reason(YOUNGER, Permission.REFUSE, [f"{newest:#x}, before {zxid}"], deployment))
    clients, unread = connected_clients(deployment)
    if unread:
        reasons.append(_reason(CLIENTS, Permission.UNKNOWN, [f"{n}: {why}" for n, why in unread.items()], deployment))
    if clients:
        reasons.append(_reason(CLIENTS, Permission.WAIT, clients, deployment))
    return tuple(reasons)


def _reason(rule: str, verdict: Permission, objects: Sequence[str], deployment: Deployment) -> Reason:
    instances = tuple(i.name for i in deployment.instances)
    return Reason(rule=rule, verdict=verdict, objects=tuple(objects), harm=RULES[rule], instances=instances)


def connected_clients(deployment: Deployment) -> tuple[list[str], dict[str, str]]:
    """Return the connected clients with their servers, and the errors of the servers that could not be read."""
    read = read_all({i.name: partial(_clients_of, i) for i in deployment.instances}, timeout_s=request_timeout(READ_S))
    clients = [f"{c} at {ensemble.short_name(name)}" for name, addresses in read.values.items() for c in addresses]
    return sorted(clients), dict(read.unread)


def _clients_of(instance: Instance) -> list[str]:
    endpoint = endpoint_of(instance)
    with AdminServer(endpoint.address, endpoint.path, timeout_s=request_timeout(READ_S) / 2, tls=endpoint.tls) as admin:
        return parse_clients(admin.ask("connections"))


def parse_clients(response: Mapping[str, Any]) -> list[str]:
    """Return the clients' addresses from the AdminServer's `connections` response."""
    both = [*(response.get("connections") or ()), *(response.get("secure_connections") or ())]
    return [str(c.get("remote_socket_address", "?")).lstrip("/") for c in both]


def restore(deployment: Deployment, file: Path, context: ActionContext) -> None:
    """Send the file to every server, the leader last, until all of them have its tree.

    A server whose last transaction is the snapshot's already has that tree, so a resumed job skips it.
    """
    wanted = _summary(file)
    if wanted.last_zxid is None:
        raise OperationFailed(
            "the snapshot does not contain its last zxid, which ZooKeeper needs for a restore",
            where=str(file),
            code="ZK_OLD",
        )
    wrong: dict[str, str] = {}
    for attempt in range(ATTEMPTS):
        state = read_state(deployment, timeout_s=request_timeout(READ_S))
        servers = _last_zxids(state)
        for instance in _leader_last(deployment, state):
            if servers[instance.name] == wanted.last_zxid and not attempt:
                continue
            _post(instance, file, context)
            context.say(f"{ensemble.short_name(instance.name)} has loaded {file.stem}")
        _new_transaction(deployment, wanted.last_zxid, context)
        trees = {i.name: _tree(i, context) for i in deployment.instances}
        wrong = differing(wanted, trees)
        if not wrong:
            context.say(
                f"all {plural(len(trees), 'server')} have its {wanted.lasting:,} non-ephemeral znodes, "
                f"digest {wanted.lasting_digest:#x}, and each has written it to its own disk"
            )
            return
        context.say(f"the trees differ: {'; '.join(f'{ensemble.short_name(n)}: {w}' for n, w in wrong.items())}")
        require_no_clients(deployment)
    raise OperationFailed(
        f"the servers do not have the snapshot's tree: {'; '.join(wrong.values())}",
        where=deployment.name,
        code="RESTORE_DIFFERS",
    )


def require_no_clients(deployment: Deployment) -> None:
    """Raise OperationFailed if a client has connected since the gate passed."""
    if clients := connected_clients(deployment)[0]:
        raise OperationFailed(
            f"clients reconnected before all servers were restored: {format_list(clients, 4)}",
            where=deployment.name,
            hint="Stop the clients or block them with a firewall. The servers may have different trees.",
            code="RESTORE_DISTURBED",
        )


def compare(deployment: Deployment, file: Path, context: ActionContext) -> None:
    """Check after the restarts that every server has loaded the snapshot's tree from its own disk."""
    wrong = differing(_summary(file), {i.name: _tree(i, context) for i in deployment.instances})
    details = "; ".join(f"{ensemble.short_name(n)}: {w}" for n, w in wrong.items())
    if not wrong:
        context.say(f"{plural(len(deployment.instances), 'server')} restarted with the snapshot's tree")
        if len(deployment.instances) == 1:  # An ensemble starts a new, higher epoch.
            context.say(STALE_CLIENTS)
    elif clients := connected_clients(deployment)[0]:
        context.say(f"clients have reconnected ({format_list(clients, 4)}) and are writing: {details}")
    else:
        raise StepBlocked(
            f"the tree differs from the snapshot after the restart: {details}",
            where=deployment.name,
            hint=f"`{command('bdops zk snapshot diff', file.stem)}` shows what differs. Abort, and restore again.",
            code="RESTORE_DIFFERS",
        )


def partly_restored(deployment: Deployment, file: Path) -> str | None:
    """Return the servers that have the snapshot's tree if others do not, or else None.

    This compares trees, because the last zxid changes with the first transaction after a restore. Raise OperationFailed
    if a server cannot be read.
    """
    wanted, trees = _summary(file), {}
    for instance in deployment.instances:
        try:
            with snapshot_stream(endpoint_of(instance), timeout_s=RESPONSE_S) as stream:
                trees[instance.name] = summarize(stream)
        except (BdopsError, Damaged) as e:
            raise StepBlocked(
                f"its tree cannot be read: {e}",
                where=instance.name,
                hint="Run `bdops jobs resume`, or abort again in a few minutes: servers limit how often they snapshot.",
                code="RESTORE_UNKNOWN",
            ) from None
    others = differing(wanted, trees)
    restored = [name for name in trees if name not in others]
    return ", ".join(restored) if restored and others else None


def _summary(file: Path) -> Summary:
    """Return the summary of a snapshot file. Raise OperationFailed if it is damaged."""
    try:
        with file.open("rb") as source:
            return summarize(source)
    except Damaged as e:
        raise OperationFailed(f"the snapshot is damaged: {e}", where=str(file), code="BACKUP_DAMAGED") from None
    except OSError as e:
        raise ConfigError(f"the snapshot cannot be read: {e.strerror or e}", where=str(file)) from None


def differing(wanted: Summary, trees: Mapping[str, Summary]) -> dict[str, str]:
    """Describe the servers whose non-ephemeral znodes differ from the snapshot's."""
    return {
        name: f"{tree.lasting:,} non-ephemeral znodes, digest {tree.lasting_digest:#x}; "
        f"expected {wanted.lasting:,}, {wanted.lasting_digest:#x}"
        for name, tree in trees.items()
        if (tree.lasting, tree.lasting_digest) != (wanted.lasting, wanted.lasting_digest)
    }


def _last_zxids(state: ZkState) -> dict[str, int]:
    """Return every server's last zxid. Raise Unreachable if one is not serving."""
    for server in ensemble.all_servers(state):
        if not server.serving or server.zxid is None:
            raise Unreachable(f"it is not serving: {server.error}", where=server.name, code=SERVERS)
    return {s.name: int(s.zxid or "0", 16) for s in state.servers or ()}


def _leader_last(deployment: Deployment, state: ZkState) -> list[Instance]:
    """Order the leader last. It expires sessions, and cannot expire the snapshot's while it has the old ones."""
    leader = ensemble.leader(state)
    return sorted(deployment.instances, key=lambda i: leader is not None and i.name == leader.name)


def _post(instance: Instance, file: Path, context: ActionContext) -> None:
    def post() -> None:
        with file.open("rb") as source:
            post_restore(endpoint_of(instance), source, file.stat().st_size, timeout_s=RESPONSE_S)

    retry_rate_limited(post, f"{ensemble.short_name(instance.name)} to accept another restore", context)


def _new_transaction(deployment: Deployment, zxid: int, context: ActionContext) -> None:
    """Commit a transaction on all servers, so that their next snapshots are newer than the old ones."""
    with session(deployment.instances, timeout_s=request_timeout(READ_S)):
        pass
    deadline = time.monotonic() + request_timeout(READ_S)
    while behind := [
        n for n, z in _last_zxids(read_state(deployment, timeout_s=request_timeout(READ_S))).items() if z <= zxid
    ]:
        if time.monotonic() > deadline:
            raise OperationFailed(
                "a new transaction did not reach the server", where=", ".join(behind), code="RESTORE_DIFFERS"
            )
        context.wait(0.2)


def _tree(instance: Instance, context: ActionContext) -> Summary:
    """Read a server's tree. The server writes it to its own disk first, which makes the restore survive a restart."""

    def read() -> Summary:
        with snapshot_stream(endpoint_of(instance), timeout_s=RESPONSE_S) as stream:
            return summarize(stream)

    try:
        return retry_rate_limited(read, f"{ensemble.short_name(instance.name)} to write a snapshot", context)
    except Damaged as e:
        raise OperationFailed(f"the server sent an invalid snapshot: {e}", where=instance.name) from None
