"""Asks an ensemble whether it would change its members, and has it do that."""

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
from bdops.components.zk.facts.servers import in_step
from bdops.components.zk.operations import members
from bdops.components.zk.operations.members import Change, line, reason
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
"""Versions that there never are: a configuration's is 0 or a zxid. A request with one cannot change anything."""
OFF = (
    "set `reconfigEnabled=true` in the zoo.cfg of all servers, then `bdops zk restart`. "
    f"Or do without it: {members.BY_HAND}"
)
LOGIN = (
    f"this login may not write {CONFIG_NODE}. Give the zk settings the `user` and `password` of the super user "
    "(`-Dzookeeper.DigestAuthenticationProvider.superDigest` of the servers), or `sasl` of `zookeeper.superUser`, or "
    "of somebody whom the ACL of that znode lets write"
)
_LOST = (zk.ConnectionLoss, zk.SessionExpiredError, zk.SessionMovedError, KazooTimeoutError)


@dataclass(frozen=True, slots=True)
class Reconfigurer:
    """Carries out `members.RECONFIGURE`. `read` gives a fresh state."""

    deployment: Deployment
    read: Callable[[], ZkState]
    rules: RestartRules

    def act(self) -> Action:
        return Action(self._change)

    def obstacles(self, step: Step) -> tuple[Reason, ...]:
        """By a fresh reading, and by the ensemble's own word."""
        state = self.read()
        found = tuple(members.against(state, step_arguments(step, Change)))
        if ensemble.leader(state) is None:
            return found
        try:
            with self._session(state) as client:
                return (*_refusals(client), *found)
        except BdopsError as e:
            harm = e.message + (f": {e.hint}" if e.hint else "")
            if e.code in LOGIN_FAILED:
                return (reason("ZK_MEMBERS_LOGIN", "the login", harm), *found)
            return (reason("ZK_MEMBERS_UNREAD", "a session", harm, Permission.UNKNOWN), *found)

    @contextmanager
    def _session(self, state: ZkState) -> Iterator[KazooClient]:
        """With servers in step alone: a new one that stands apart would answer for itself."""
        up = in_step(state)
        with session(
            [i for i in self.deployment.instances if i.name in up], timeout_s=request_timeout(CALL_S)
        ) as client:
            yield client

    def _change(self, step: Step, context: ActionContext) -> None:
        change, state = step_arguments(step, Change), self.read()
        if no := next((r for r in members.against(state, change) if not r.acceptable), None):
            raise OperationFailed(f"the members were not changed: {describe(no)}", code=no.rule)
        first = ensemble.leader(state)
        assert first is not None
        assert first.config_version is not None
        if first.members != change.after:
            with self._session(state) as client:
                _request(client, change, int(first.config_version, 16))
        # Here, and not by the engine's own wait: after a change of the leader all servers are away for a moment.
        until, were_up, in_a_row = monotonic() + self.rules.verify_timeout_s, in_step(state), 0
        while in_a_row < self.rules.stable_reads:
            state = self.read()
            progress = members.arrived(state, change, were_up)
            in_a_row = in_a_row + 1 if progress.done else 0
            if not progress.done and monotonic() > until:
                raise OperationFailed(
                    f"the change of the members has not arrived; still waiting for: {progress.waiting_for}",
                    hint="`bdops zk config` shows who has which members; all servers need `reconfigEnabled=true`",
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
    """What ZooKeeper would say, by two requests that fail for their versions in any case.

    It looks at `reconfigEnabled`, and at the ACL of a write, before it looks at the version (PrepRequestProcessor).
    """
    try:
        with suppress(zk.BadVersionError):
            client.reconfig_async(None, None, None, NO_CONFIG_VERSION).get(timeout=request_timeout(CALL_S))
    except (zk.ReconfigDisabledError, zk.UnimplementedError):
        yield reason("ZK_MEMBERS_OFF", "the leader", f"it takes no reconfiguration: {OFF}")
    except zk.ReconfigInProcessError:
        yield reason("ZK_MEMBERS_UNDER_WAY", "the leader", "it is changing the members", Permission.WAIT)
    except zk.NoAuthError:
        pass  # The next request tells.
    except _LOST:
        yield reason("ZK_MEMBERS_UNREAD", "a session", "it was lost", Permission.WAIT)
        return
    try:
        with suppress(zk.BadVersionError):
            client.set_async(CONFIG_NODE, b"", NO_ZNODE_VERSION).get(timeout=request_timeout(CALL_S))
    except zk.NoAuthError:
        yield reason("ZK_MEMBERS_LOGIN", "the login", LOGIN)
    except (*_LOST, zk.NoNodeError) as e:
        yield reason("ZK_MEMBERS_UNREAD", CONFIG_NODE, f"could not try it: {type(e).__name__}", Permission.UNKNOWN)


def _request(client: KazooClient, change: Change, version: int) -> None:
    """It is made only on this version of the members. Raises OperationFailed when ZooKeeper refuses."""
    joining = ",".join(map(line, change.joining)) or None
    leaving = ",".join(str(m.id) for m in change.leaving) or None
    try:
        client.reconfig_async(joining, leaving, None, version).get(timeout=request_timeout(CALL_S))
    except _LOST:
        return  # Usual where the leader changes. The servers tell whether it was made.
    except zk.ZookeeperError as e:
        hints: dict[type, str] = {
            zk.NewConfigNoQuorumError: "the leader does not count enough of the new voters in step: bdops zk status",
            zk.BadArgumentsError: "fewer than two voters need `standaloneEnabled=false`; no two members may share an "
            "address and a port. The leader's log tells which it is",
            zk.BadVersionError: "somebody else has changed the members: bdops zk config",
            zk.NoAuthError: LOGIN,
            zk.ReconfigDisabledError: OFF,
        }
        raise OperationFailed(
            f"ZooKeeper refuses the change: {type(e).__name__.removesuffix('Error')}",
            hint=hints.get(type(e), "bdops zk config"),
            code="ZK_MEMBERS_REFUSED",
        ) from None
