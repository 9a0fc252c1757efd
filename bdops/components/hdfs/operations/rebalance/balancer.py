"""Run the HDFS balancer on a cluster host: start or adopt it, follow it, explain its exit status, and stop it.

The balancer reports failure only as a number (ExitStatus), and after a crash its own lock file blocks it for a minute.
The run is recorded in the ledger so that every pause stops it, because it must not continue after the bandwidth is
restored.
"""

from __future__ import annotations

import time
from collections.abc import Callable, Collection
from contextlib import suppress
from dataclasses import dataclass
from datetime import UTC, datetime

from bdops.components.hdfs.client.connect import nameservice
from bdops.components.hdfs.facts.nodes import active_version
from bdops.components.hdfs.facts.versions import at_least
from bdops.components.hdfs.log_lines import LOG_RULES
from bdops.components.hdfs.operations.rebalance import bandwidth
from bdops.components.hdfs.operations.rebalance.bandwidth import Bandwidth, RequestedBandwidth
from bdops.components.hdfs.operations.rebalance.imbalance import (
    LOCK,
    BalanceGoal,
    explain_no_progress,
    measure_imbalance,
    obstacles,
    without_blocks_in_transit,
)
from bdops.components.hdfs.operations.rebalance.report import describe_duration, describe_imbalance
from bdops.components.hdfs.snapshots.hadoop_command import find_host
from bdops.components.hdfs.state import HdfsState, name_of
from bdops.core.gate import Reason
from bdops.core.model import Deployment, Host
from bdops.core.plan import GATE, Step, Target
from bdops.core.rate import Rate
from bdops.core.step_arguments import as_json, step_arguments
from bdops.core.units import format_list
from bdops.errors import ConfigError, OperationFailed, Refused, StateUnknown, Unreachable
from bdops.jobs.progress_timeout import ProgressTimeout
from bdops.logs.matcher import find_rule
from bdops.plugin.driver import Action, ActionContext, Override
from bdops.transport.detached import DetachedState, cancel_detached, start_detached, wait_detached
from bdops.transport.ssh.pool import SshPool

BALANCE = "balance"
OBJECT, KEY = "balancer", "run"
"""The ledger value is `HOST RUN_NAME`."""
READINGS = frozenset({"datanodes", "pending", "replicated_blocks", "ec_groups", "rolling_upgrade"})
MAIN = "org.apache.hadoop.hdfs.server.balancer.Balancer"
NOTHING_MOVED = (253, 254)
"""These are the exit statuses NO_MOVE_PROGRESS (-3) and NO_MOVE_BLOCK (-2)."""
ANOTHER_BALANCER = "Another Balancer is running"
OWN_LOCK = "hdfs.own_lock"
"""This log rule matches a balancer that locks itself out because two names refer to one NameNode."""
RECOVERING = "RecoveryInProgressException"
"""The first balancer after the lease expires triggers lease recovery, and fails with this exception."""
KILLED = (None, 137)
"""These statuses mean SIGKILL or the loss of the host. SIGTERM is a deliberate stop, and is not retried."""
LOCKED_S = 120.0
"""The lease on /system/balancer.id expires a minute after a crash."""
CALL_S = 20.0
POLL_INTERVAL_S = 2.0
UNREADABLE_LIMIT_S = 120.0
"""The DataNode usage may be unreadable for this long, as during a failover."""
SETTLE_S = 60.0
"""The job waits at most this long for the old replicas of moved blocks to be deleted."""
MAX_EARLY_EXITS = 3
"""The balancer may be killed, or exit too early because clients write meanwhile, this many times."""


@dataclass(frozen=True, slots=True, kw_only=True)
class BalancerArgs:
    """The stored arguments of a step. `act` names the balancer's run on its host.

    `locked` means that another balancer held the lock at planning time. For `pauses`, see core.plan.PAUSES.
    """

    aim: BalanceGoal
    act: str
    bandwidth: RequestedBandwidth = None
    locked: bool = False
    pauses: bool = True


def balancer_command(
    program: str, user: str, state: HdfsState, aim: BalanceGoal, *, small_blocks: bool
) -> tuple[str, ...]:
    """Return the balancer's command. Without `small_blocks`, it skips blocks below 10 MB, which are slow to move."""

    def only(option: str, names: Collection[str]) -> tuple[str, ...]:
        addresses = sorted({f"{d.address}:{d.port}" for d in state.datanodes or () if name_of(state, d) in names})
        return (option, ",".join(addresses)) if names else ()

    smallest = ("-D", "dfs.balancer.getBlocks.min-block-size=1") if small_blocks else ()
    options = ("-threshold", f"{aim.threshold:g}", *only("-source", aim.sources), *only("-target", aim.targets))
    return ("env", f"HADOOP_USER_NAME={user}", program, MAIN, *smallest, *options)


def require_possible(state: HdfsState, aim: BalanceGoal) -> None:
    """Raise Refused if a selected DataNode cannot take part, or if this balancer version lacks the option."""
    for option, names, since in (("--source", aim.sources, "2.8"), ("--target", aim.targets, "3.5")):
        if names and not at_least(version := active_version(state), since):
            raise Refused(
                f"{option} needs Hadoop {since}, but the version is {version or 'unknown'}",
                hint=f"Omit {option}.",
                code="HDFS_TOO_OLD",
            )
    serving = {name_of(state, d) for d in state.datanodes or () if d.live and d.admin_state == "normal"}
    if absent := sorted({*aim.sources, *aim.targets} - serving):
        raise Refused(
            f"not live, or not in service: {format_list(absent)}",
            hint="bdops hdfs datanodes",
            code="HDFS_DATANODE_MISSING",
        )


@dataclass(frozen=True, slots=True)
class Balancer:
    """The balancer of one nameservice. `read` collects the READINGS."""

    pool: SshPool
    deployment: Deployment
    read: Callable[[], HdfsState]

    def targets(
        self, state: HdfsState, aim: BalanceGoal, wanted: RequestedBandwidth, bytes_per_s: int | None
    ) -> tuple[Target, ...]:
        """Return one run, or none if the cluster is balanced. The duration is estimated for `bytes_per_s`.

        Raises ConfigError when no host has the `hadoop` program.
        """
        imbalance = measure_imbalance(state, aim)
        require_possible(state, aim)
        if not imbalance.beyond:
            return ()
        host, program = self._find_host()
        run_name = f"hdfs-balancer-{datetime.now(UTC):%Y%m%d-%H%M%S}"
        return (
            Target(
                name=f"{state.cluster}/hdfs balance",
                acts=(GATE, BALANCE),
                role=BALANCE,
                note=f"{describe_imbalance(imbalance)}; {describe_duration(imbalance, bytes_per_s)}; runs "
                f"{program} on {host.name}",
                args=as_json(BalancerArgs(aim=aim, act=run_name, bandwidth=wanted, locked=self._is_locked())),
            ),
        )

    def obstacles(self, step: Step) -> tuple[Reason, ...]:
        """Return the reasons not to run now.

        A lock that appeared after the plan may be ours, so it is left to the balancer.
        """
        args = step_arguments(step, BalancerArgs)
        return tuple(obstacles(self.read(), args.aim, locked=args.locked and self._is_locked()))

    def action(self) -> Action:
        """Return the action. It can pause at any time, and a resumed job adopts a balancer that is still running."""
        return Action(self._balance)

    def end(self, override: Override) -> str | None:
        """Stop the run that the ledger names. Return the reason if that is no longer possible."""
        name, _, run_name = (override.value or "").rpartition(" ")
        host = self._host(name)
        if host is None:
            return f"{name} is no longer in the inventory"
        try:
            cancel_detached(self.pool, host, run_name, timeout_s=CALL_S)
        except Unreachable as e:
            return (
                f"{name} does not respond ({e.message}); if it is still up, its balancer exits when the "
                f"cluster is balanced"
            )
        return None

    def _is_locked(self) -> bool:
        with nameservice(self.deployment, timeout_s=CALL_S) as client:
            return client.on_active(lambda n: n.is_open(LOCK))

    def _host(self, name: str) -> Host | None:
        return next((i.host for i in self.deployment.instances if i.host.name == name), None)

    def _find_host(self) -> tuple[Host, str]:
        host, program = find_host(self.deployment, self.pool)
        if host is None:
            raise ConfigError(
                f"the balancer cannot run: {program}", hint="Set hadoop_command of hdfs in the inventory."
            )
        return host, program

    def _balance(self, step: Step, context: ActionContext) -> None:
        """Run the balancer until the NameNode's figures are within the threshold.

        Raises OperationFailed with the reason.
        """
        args = step_arguments(step, BalancerArgs)
        rate = Bandwidth(self.deployment, args.bandwidth)
        state = self._state(context)
        small_blocks = measure_imbalance(state, args.aim).small_blocks
        locked_until, early_exits = None, 0
        while measure_imbalance(state, args.aim).beyond:
            result = self._run(args, state, context, rate, small_blocks=small_blocks)
            context.release_override(OBJECT, KEY)
            if ANOTHER_BALANCER in result.output or RECOVERING in result.output:
                locked_until = locked_until or time.monotonic() + LOCKED_S
                if time.monotonic() > locked_until:
                    raise balancer_error(state, args.aim, result)
                context.waiting("another balancer to finish, or for its lock to expire a minute after a crash")
                context.wait(5 * POLL_INTERVAL_S)
                state = self._state(context)
                continue
            locked_until, state = None, self._settled(context)
            if not measure_imbalance(state, args.aim).beyond or result.state == "running":
                continue
            early_exits += result.exit_status in (0, *KILLED)
            if result.exit_status in NOTHING_MOVED and not small_blocks:
                small_blocks = True
                context.say("no block of 10 MB or more can be moved, so smaller blocks are moved too")
            elif result.exit_status in (0, *KILLED) and early_exits < MAX_EARLY_EXITS:
                context.say("the balancer exited before the DataNodes were balanced; starting it again")
            else:
                raise balancer_error(state, args.aim, result)
        context.release_override(OBJECT, KEY)
        context.release_override(bandwidth.OBJECT, bandwidth.KEY)

    def _run(
        self, args: BalancerArgs, state: HdfsState, context: ActionContext, rate: Bandwidth, *, small_blocks: bool
    ) -> DetachedState:
        """Start or adopt one run, and follow it until it exits, its host is lost, or the cluster is balanced.

        Left alone, the balancer continues toward the average and moves more than was requested.
        """
        recorded = context.override(OBJECT, KEY)
        host = self._host((recorded.value or "").rpartition(" ")[0]) if recorded else None
        if host is None:
            context.release_override(OBJECT, KEY)
            host, program = self._find_host()
            command = balancer_command(
                program, self.deployment.settings.user, state, args.aim, small_blocks=small_blocks
            )
            context.record_override(OBJECT, KEY, previous=None, value=f"{host.name} {args.act}")
            # The bandwidth is overridden second, so it is restored only after the balancer has stopped.
            rate.keep(state, context)
            start_detached(self.pool, host, args.act, command, timeout_s=CALL_S)
        progress, before = Rate(stalled_s=0), state
        while True:
            try:
                now = wait_detached(self.pool, host, args.act, timeout_s=POLL_INTERVAL_S, poll_s=POLL_INTERVAL_S / 2)
            except Unreachable as e:
                context.say(f"{host.name} does not respond: {e.message}")
                return DetachedState(state="lost", started=True)
            began = time.monotonic()
            state = self._state(context)
            took_s = time.monotonic() - began
            imbalance = measure_imbalance(without_blocks_in_transit(state, before), args.aim)
            if now.state != "running" or not imbalance.beyond:
                return now
            with suppress(StateUnknown, Unreachable):  # After a failover, the next poll sets it.
                rate.keep(state, context)
            progress.is_stalled(imbalance.to_move_bytes)
            context.waiting(f"the balancer on {host.name}: {describe_imbalance(imbalance)}{progress.words}")
            # A report of thousands of DataNodes is expensive for the NameNode.
            context.wait(min(bandwidth.REAPPLY_S, 5 * took_s))

    def _state(self, context: ActionContext) -> HdfsState:
        """Return a state with the DataNodes. Raises StateUnknown if they stay unreadable. The job may pause here."""
        timeout = ProgressTimeout("the DataNodes", UNREADABLE_LIMIT_S)
        while True:
            context.pause_if_due()
            state = self.read()
            if state.datanodes is not None:
                return state
            why = state.unread.get("datanodes", "no response")
            timeout.record(why)
            context.waiting(f"an active NameNode to report the DataNode usage: {why}")
            context.wait(POLL_INTERVAL_S)

    def _settled(self, context: ActionContext) -> HdfsState:
        """Return a state in which the old replicas of moved blocks are deleted, so that the blocks count once."""
        until, deleted_at = time.monotonic() + SETTLE_S, None
        while True:
            state = self._state(context)
            now = time.monotonic()
            if deleted_at is None and not (state.pending and state.pending.deletion):
                deleted_at = now
            # One heartbeat delivers the delete command, and the next one reports the new usage.
            oldest_s = max((d.contact_age_s or 0.0 for d in state.datanodes or () if d.live), default=0.0)
            if now > until or (deleted_at is not None and now - deleted_at > oldest_s + POLL_INTERVAL_S):
                return state
            context.waiting("the DataNodes to delete the moved blocks and report their usage")
            context.wait(POLL_INTERVAL_S / 2)


def balancer_error(state: HdfsState, aim: BalanceGoal, result: DetachedState) -> OperationFailed:
    """Return the error that explains why the balancer exited before the cluster was balanced."""
    imbalance = measure_imbalance(state, aim)
    lines = [line for line in result.output.splitlines() if line.strip() and not line.lstrip().startswith("at ")]
    why = next((line for line in reversed(lines) if "Exception" in line), " | ".join(lines[-3:])) or "no output"
    hint = None
    if own_lock := find_rule(lines, [t for t in LOG_RULES.nonfatal if t.id == OWN_LOCK]):
        why, hint = own_lock[0].meaning, own_lock[0].advice
    elif ANOTHER_BALANCER in result.output:
        why = "another balancer or mover is running"
        hint = f"Let it finish. `hdfs dfs -cat {LOCK}` shows its host."
    elif result.exit_status in NOTHING_MOVED:
        why = f"it can move nothing more, but there is still {describe_imbalance(imbalance)}"
        hint = explain_no_progress(state, imbalance.over)
    elif result.exit_status == 0:
        why = f"it considers the cluster balanced, but the NameNode's figures show {describe_imbalance(imbalance)}"
        hint = "Check that its host has the NameNodes' Hadoop version and configuration. Otherwise raise --threshold."
    how = (
        "was killed, or lost with its host"
        if result.exit_status in KILLED
        else f"exited with status {result.exit_status}"
    )
    return OperationFailed(f"the balancer {how}: {why}", hint=hint, code="HDFS_BALANCER_FAILED")
