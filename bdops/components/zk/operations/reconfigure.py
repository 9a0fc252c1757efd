"""Tests whether an ensemble would accept a change of its members, and sends the change."""

from __future__ import annotations

from collections.abc import Callable, Iterator
from contextlib import contextmanager, suppress
from dataclasses import dataclass
from time import monotonic
from typing import TYPE_CHECKING

from kazoo import exceptions as zk
from kazoo.handlers.threading import KazooTimeoutError

from bdops.components.zk.client.session import CONFIG_NODE, LOGIN_FAILED, session
from bdops.components.zk.collect.removed_members import record_removed
from bdops.components.zk.facts import ensemble
from bdops.components.zk.facts.servers import synced_servers
from bdops.components.zk.operations import members
from bdops.components.zk.operations.members import Change, config_line, reason
from bdops.components.zk.state import ZkState
from bdops.core.gate import Permission, Reason, describe
from bdops.core.model import Deployment
from bdops.core.plan import Step
from bdops.core.step_arguments import step_arguments
from bdops.core.timeouts import request_timeout
from bdops.errors import BdopsError, OperationFailed
from bdops.plugin.driver import Action, ActionContext, RestartRules

if TYPE_CHECKING:
    from kazoo.client import KazooClient

CALL_S = 20.0
NO_CONFIG_VERSION, NO_ZNODE_VERSION = 1, 2**31 - 2
"""Versions that never exist, so a request with one changes nothing. A configuration's version is 0 or a zxid."""
DISABLED_HINT = "Set `reconfigEnabled=true` in every zoo.cfg, then run `bdops zk restart`."
PERMISSION_HINT = (
    f"This user may not write {CONFIG_NODE}. In the inventory, use the super user (the servers' `superDigest`, or "
    "`zookeeper.superUser` for `sasl`) or a user that the znode's ACL allows."
)
_LOST = (zk.ConnectionLoss, zk.SessionExpiredError, zk.SessionMovedError, KazooTimeoutError)


@dataclass(frozen=True, slots=True)
class Reconfigurer:
    """Runs `members.RECONFIGURE`. `read` returns a fresh state."""

    deployment: Deployment
    read: Callable[[], ZkState]
    rules: RestartRules

    def action(self) -> Action:
        return Action(self._change)

    def obstacles(self, step: Step) -> tuple[Reason, ...]:
        """Combine the obstacles in a fresh state with what the ensemble itself would refuse."""
        state = self.read()
        reasons = tuple(members.change_obstacles(state, step_arguments(step, Change)))
        if ensemble.leader(state) is None:
            return reasons
        try:
            with self._session(state) as client:
                return (*_refusals(client), *reasons)
        except BdopsError as e:
            harm = e.message + (f": {e.hint}" if e.hint else "")
            if e.code in LOGIN_FAILED:
                return (reason("ZK_MEMBERS_LOGIN", "the credentials", harm), *reasons)
            return (reason("ZK_MEMBERS_UNREAD", "a session", harm, Permission.UNKNOWN), *reasons)

    @contextmanager
    def _session(self, state: ZkState) -> Iterator[KazooClient]:
        """Connect only to synced servers, because a new standalone server would respond for itself."""
        up = synced_servers(state)
        with session(
            [i for i in self.deployment.instances if i.name in up], timeout_s=request_timeout(CALL_S)
        ) as client:
            yield client

    def _change(self, step: Step, context: ActionContext) -> None:
        change, state = step_arguments(step, Change), self.read()
        if obstacle := next((r for r in members.change_obstacles(state, change) if not r.acceptable), None):
            raise OperationFailed(f"the members were not changed: {describe(obstacle)}", code=obstacle.rule)
        leader = ensemble.leader(state)
        assert leader is not None
        assert leader.config_version is not None
        if leader.members != change.after:
            with self._session(state) as client:
                _request(client, change, int(leader.config_version, 16))
        # The engine's own wait does not fit, because all servers are briefly unavailable if the leader changes.
        until, were_up, in_a_row = monotonic() + self.rules.verify_timeout_s, synced_servers(state), 0
        while in_a_row < self.rules.stable_reads:
            state = self.read()
            progress = members.change_progress(state, change, were_up)
            in_a_row = in_a_row + 1 if progress.done else 0
            if not progress.done and monotonic() > until:
                raise OperationFailed(
                    f"the change of the members has not propagated; still waiting for: {progress.waiting_for}",
                    hint="Check that all servers have `reconfigEnabled=true`, and compare them with `bdops zk config`.",
                    code="ZK_MEMBERS_NOT_ARRIVED",
                )
            if not progress.done:
                context.waiting(progress.waiting_for)
            context.wait(self.rules.interval_s)
        try:
            record_removed(state, step.taken_down)
        except OSError as e:
            context.say(f"the members were changed, but the checks will still report the removed server: {e}")


def _refusals(client: KazooClient) -> Iterator[Reason]:
    """Find out what ZooKeeper would refuse, with two requests that always fail on their version.

    It checks `reconfigEnabled` and the ACL before the version (PrepRequestProcessor).
    """
    try:
        with suppress(zk.BadVersionError):
            client.reconfig_async(None, None, None, NO_CONFIG_VERSION).get(timeout=request_timeout(CALL_S))
    except (zk.ReconfigDisabledError, zk.UnimplementedError):
        yield reason("ZK_MEMBERS_OFF", "the leader", f"reconfiguration is disabled. {DISABLED_HINT}")
    except zk.ReconfigInProcessError:
        yield reason("ZK_MEMBERS_UNDER_WAY", "the leader", "it is changing the members", Permission.WAIT)
    except zk.NoAuthError:
        pass  # The next request reports this.
    except _LOST:
        yield reason("ZK_MEMBERS_UNREAD", "a session", "it was lost", Permission.WAIT)
        return
    try:
        with suppress(zk.BadVersionError):
            client.set_async(CONFIG_NODE, b"", NO_ZNODE_VERSION).get(timeout=request_timeout(CALL_S))
    except zk.NoAuthError:
        yield reason("ZK_MEMBERS_LOGIN", "the credentials", PERMISSION_HINT)
    except (*_LOST, zk.NoNodeError) as e:
        yield reason("ZK_MEMBERS_UNREAD", CONFIG_NODE, f"could not try it: {type(e).__name__}", Permission.UNKNOWN)


def _request(client: KazooClient, change: Change, version: int) -> None:
    """Send the change, conditional on this version. Raises OperationFailed if ZooKeeper refuses it."""
    joining = ",".join(map(config_line, change.joining)) or None
    leaving = ",".join(str(m.id) for m in change.leaving) or None
    try:
        client.reconfig_async(joining, leaving, None, version).get(timeout=request_timeout(CALL_S))
    except _LOST:
        return  # This is normal if the leader changes. The next poll shows whether it was applied.
    except zk.ZookeeperError as e:
        hints: dict[type, str] = {
            zk.NewConfigNoQuorumError: "Too few of the new voters are in sync. See `bdops zk status`.",
            zk.BadArgumentsError: "Fewer than two voters need `standaloneEnabled=false`, and no two members may share "
            "an "
            "address and port. The leader's log shows which applies.",
            zk.BadVersionError: "Somebody else has changed the members. See `bdops zk config`.",
            zk.NoAuthError: PERMISSION_HINT,
            zk.ReconfigDisabledError: DISABLED_HINT,
        }
        raise OperationFailed(
            f"ZooKeeper refuses the change: {type(e).__name__.removesuffix('Error')}",
            hint=hints.get(type(e), "bdops zk config"),
            code="ZK_MEMBERS_REFUSED",
        ) from None
