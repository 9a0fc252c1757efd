"""HDFS's balancer, run on a host of the cluster: started or adopted, followed, its exit told in words, ended.

It gives up with a number alone (ExitStatus), and after a crash it is locked out by its own file for a minute. Its run
is in the ledger, so that it ends with every pause: it must not go on with a bandwidth that was put back.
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
from bdops.components.hdfs.operations.rebalance.bandwidth import Bandwidth, Wanted
from bdops.components.hdfs.operations.rebalance.imbalance import LOCK, Aim, arrived, obstacles, uneven, why_it_stays
from bdops.components.hdfs.operations.rebalance.report import time_words, words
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
"""In the ledger. The value is `HOST ACT`."""
READINGS = frozenset({"datanodes", "pending", "replicated_blocks", "ec_groups", "rolling_upgrade"})
MAIN = "org.apache.hadoop.hdfs.server.balancer.Balancer"
NOTHING_MOVED = (253, 254)
"""NO_MOVE_PROGRESS (-3), NO_MOVE_BLOCK (-2)."""
ANOTHER = "Another Balancer is running"
OWN_LOCK = "hdfs.own_lock"
"""The key in `logs.yaml`. It takes one lock for each name of a NameNode, also where two names mean one."""
RECOVERING = "RecoveryInProgressException"
"""The first balancer that comes after the lease has ended has the NameNode close the file, and fails all the same."""
KILLED = (None, 137)
"""By SIGKILL, as for lack of memory, or with its host. Who ends it with SIGTERM wants it to end."""
LOCKED_S = 120.0
"""The lease of the file by which balancers know of each other ends a minute after a crash (/system/balancer.id)."""
CALL_S = 20.0
LOOK_EVERY_S = 2.0
BLIND_S = 120.0
"""So long no NameNode may tell how full the DataNodes are, as during a failover."""
SETTLE_S = 60.0
"""So long at most the copies that were moved are waited for to be deleted where they were."""
DISAGREEMENTS = 3
"""So often the balancer may be killed, or call a cluster even that is not: clients write and delete meanwhile."""


@dataclass(frozen=True, slots=True, kw_only=True)
class Balancing:
    """What a step is told. `act`: the name of the balancer's run on its host.

    `locked`: another balancer had the lock when the plan was made. `pauses`: see core.plan.PAUSES.
    """

    aim: Aim
    act: str
    bandwidth: Wanted = None
    locked: bool = False
    pauses: bool = True


def argv(program: str, user: str, state: HdfsState, aim: Aim, *, small_blocks: bool) -> tuple[str, ...]:
    """Its command. Pure. Without `small_blocks` it leaves out those below 10 MB: they take long, and help little."""

    def only(option: str, names: Collection[str]) -> tuple[str, ...]:
        places = sorted({f"{d.address}:{d.port}" for d in state.datanodes or () if name_of(state, d) in names})
        return (option, ",".join(places)) if names else ()

    smallest = ("-D", "dfs.balancer.getBlocks.min-block-size=1") if small_blocks else ()
    options = ("-threshold", f"{aim.threshold:g}", *only("-source", aim.sources), *only("-target", aim.targets))
    return ("env", f"HADOOP_USER_NAME={user}", program, MAIN, *smallest, *options)


def require_possible(state: HdfsState, aim: Aim) -> None:
    """Raises Refused where DataNodes are named that cannot take part, or by an option that the balancer lacks."""
    for option, names, since in (("--source", aim.sources, "2.8"), ("--target", aim.targets, "3.5")):
        if names and not at_least(version := active_version(state), since):
            raise Refused(
                f"{option} needs Hadoop {since}, and this is {version or 'of a version that is not told'}",
                hint=f"leave {option} out",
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
    """That of a nameservice. `read` brings READINGS."""

    pool: SshPool
    deployment: Deployment
    read: Callable[[], HdfsState]

    def targets(self, state: HdfsState, aim: Aim, wanted: Wanted, bytes_per_s: int | None) -> tuple[Target, ...]:
        """One run; none where nothing is to be moved. The time is told for `bytes_per_s`.

        Raises what `uneven` and `require_possible` do, and ConfigError when no host has Hadoop's program.
        """
        found = uneven(state, aim)
        require_possible(state, aim)
        if not found.beyond:
            return ()
        host, program = self._find_host()
        act = f"hdfs-balancer-{datetime.now(UTC):%Y%m%d-%H%M%S}"
        return (
            Target(
                name=f"{state.cluster}/hdfs balance",
                acts=(GATE, BALANCE),
                role=BALANCE,
                note=f"{words(found)}; {time_words(found, bytes_per_s)}; by {program} on {host.name}",
                args=as_json(Balancing(aim=aim, act=act, bandwidth=wanted, locked=self._is_locked())),
            ),
        )

    def obstacles(self, step: Step) -> tuple[Reason, ...]:
        """Why it must not run now. A lock that came after the plan may be ours: the balancer itself finds that out."""
        args = step_arguments(step, Balancing)
        return tuple(obstacles(self.read(), args.aim, locked=args.locked and self._is_locked()))

    def act(self) -> Action:
        """BALANCE. It pauses at any moment. A job that was killed adopts the balancer that it has left."""
        return Action(self._balance)

    def end(self, override: Override) -> str | None:
        """End the run that the ledger names. Returns why that cannot be done any more."""
        name, _, act = (override.value or "").rpartition(" ")
        host = self._host(name)
        if host is None:
            return f"the inventory has no host {name} any more"
        try:
            cancel_detached(self.pool, host, act, timeout_s=CALL_S)
        except Unreachable as e:
            return f"{name} does not answer ({e.message}); if it is still up, its balancer ends when all is even"
        return None

    def _is_locked(self) -> bool:
        with nameservice(self.deployment, timeout_s=CALL_S) as client:
            return client.on_active(lambda n: n.is_open(LOCK))

    def _host(self, name: str) -> Host | None:
        return next((i.host for i in self.deployment.instances if i.host.name == name), None)

    def _find_host(self) -> tuple[Host, str]:
        host, program = find_host(self.deployment, self.pool)
        if host is None:
            raise ConfigError(f"the balancer cannot run: {program}", hint="hadoop_command of hdfs in the inventory")
        return host, program

    def _balance(self, step: Step, context: ActionContext) -> None:
        """Run it until the NameNode's own numbers say that all is even. Raises OperationFailed with the reason."""
        args = step_arguments(step, Balancing)
        rate = Bandwidth(self.deployment, args.bandwidth)
        state = self._state(context)
        small_blocks = uneven(state, args.aim).small_blocks
        locked_until, disagreements = None, 0
        while uneven(state, args.aim).beyond:
            ended = self._run(args, state, context, rate, small_blocks=small_blocks)
            context.release_override(OBJECT, KEY)
            if ANOTHER in ended.output or RECOVERING in ended.output:
                locked_until = locked_until or time.monotonic() + LOCKED_S
                if time.monotonic() > locked_until:
                    raise failure(state, args.aim, ended)
                context.waiting("another balancer to end, or its lock, which lasts a minute after a crash")
                context.wait(5 * LOOK_EVERY_S)
                state = self._state(context)
                continue
            locked_until, state = None, self._settled(context)
            if not uneven(state, args.aim).beyond or ended.state == "running":
                continue
            disagreements += ended.exit_status in (0, *KILLED)
            if ended.exit_status in NOTHING_MOVED and not small_blocks:
                small_blocks = True
                context.say("no block of 10 MB or more can be moved: smaller ones count now")
            elif ended.exit_status in (0, *KILLED) and disagreements < DISAGREEMENTS:
                context.say("the balancer has ended, and the DataNodes are not even yet: it is started again")
            else:
                raise failure(state, args.aim, ended)
        context.release_override(OBJECT, KEY)
        context.release_override(bandwidth.OBJECT, bandwidth.KEY)

    def _run(
        self, args: Balancing, state: HdfsState, context: ActionContext, rate: Bandwidth, *, small_blocks: bool
    ) -> DetachedState:
        """One run of the program, or the rest of one that a killed job has left: until it ends, or all is even.

        Left alone it goes on to the average, and moves more than was asked for. Where its host is lost, so is the run.
        """
        loan = context.override(OBJECT, KEY)
        host = self._host((loan.value or "").rpartition(" ")[0]) if loan else None
        if host is None:
            context.release_override(OBJECT, KEY)
            host, program = self._find_host()
            command = argv(program, self.deployment.settings.user, state, args.aim, small_blocks=small_blocks)
            context.record_override(OBJECT, KEY, previous=None, value=f"{host.name} {args.act}")
            # Borrowed second, it is put back second: when the balancer has ended.
            rate.keep(state, context)
            start_detached(self.pool, host, args.act, command, timeout_s=CALL_S)
        pace, before = Rate(stalled_s=0), state
        while True:
            try:
                now = wait_detached(self.pool, host, args.act, timeout_s=LOOK_EVERY_S, poll_s=LOOK_EVERY_S / 2)
            except Unreachable as e:
                context.say(f"{host.name} does not answer: {e.message}")
                return DetachedState(state="lost", started=True)
            began = time.monotonic()
            state = self._state(context)
            took_s = time.monotonic() - began
            found = uneven(arrived(state, before), args.aim)
            if now.state != "running" or not found.beyond:
                return now
            with suppress(StateUnknown, Unreachable):  # a failover: the next look sets it
                rate.keep(state, context)
            pace.is_stalled(found.to_move_bytes)
            context.waiting(f"the balancer on {host.name}: {words(found)}{pace.words}")
            # The report of thousands of DataNodes keeps the NameNode busy.
            context.wait(min(bandwidth.AGAIN_S, 5 * took_s))

    def _state(self, context: ActionContext) -> HdfsState:
        """One with the DataNodes. Raises StateUnknown when they cannot be read for long, and when a pause is due."""
        sight = ProgressTimeout("the DataNodes", BLIND_S)
        while True:
            context.pause_if_due()
            state = self.read()
            if state.datanodes is not None:
                return state
            why = state.unread.get("datanodes", "no answer")
            sight.require(why)
            context.waiting(f"an active NameNode to tell how full the DataNodes are: {why}")
            context.wait(LOOK_EVERY_S)

    def _settled(self, context: ActionContext) -> HdfsState:
        """A state in which what was moved counts once: the old copies are deleted, and the DataNodes have said so."""
        until, deleted_at = time.monotonic() + SETTLE_S, None
        while True:
            state = self._state(context)
            now = time.monotonic()
            if deleted_at is None and not (state.pending and state.pending.deletion):
                deleted_at = now
            # One heartbeat brings the order to delete, and the next one the new numbers.
            oldest_s = max((d.contact_age_s or 0.0 for d in state.datanodes or () if d.live), default=0.0)
            if now > until or (deleted_at is not None and now - deleted_at > oldest_s + LOOK_EVERY_S):
                return state
            context.waiting("the DataNodes to delete what was moved away, and to tell how full they are")
            context.wait(LOOK_EVERY_S / 2)


def failure(state: HdfsState, aim: Aim, ended: DetachedState) -> OperationFailed:
    """Why the balancer has ended before all is even, in words. Pure."""
    found = uneven(state, aim)
    lines = [line for line in ended.output.splitlines() if line.strip() and not line.lstrip().startswith("at ")]
    why = next((line for line in reversed(lines) if "Exception" in line), " | ".join(lines[-3:])) or "no words"
    hint = None
    if own := find_rule(lines, [t for t in LOG_RULES.nonfatal if t.id == OWN_LOCK]):
        why, hint = own[0].meaning, own[0].advice
    elif ANOTHER in ended.output:
        why = "another balancer is running, or somebody's mover"
        hint = f"`hdfs dfs -cat {LOCK}` names its host; let it finish"
    elif ended.exit_status in NOTHING_MOVED:
        why = f"it can move nothing more, and there is still {words(found)}"
        hint = why_it_stays(state, found.over)
    elif ended.exit_status == 0:
        why = f"it calls the cluster even, and by the NameNode there is still {words(found)}"
        hint = "has that host another Hadoop or configuration than the NameNodes? Else ask for a larger --threshold"
    how = "was killed, or lost with its host" if ended.exit_status in KILLED else f"exits {ended.exit_status}"
    return OperationFailed(f"the balancer {how}: {why}", hint=hint, code="HDFS_BALANCER_FAILED")
