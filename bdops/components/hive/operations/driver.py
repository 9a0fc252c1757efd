"""The job driver for Hive, which drains HiveServer2, kills queries, compacts tables and takes snapshots."""

from __future__ import annotations

import time
from collections.abc import Collection, Iterator, Mapping, Sequence
from contextlib import nullcontext, suppress
from dataclasses import replace
from functools import cache, lru_cache, partial
from types import MappingProxyType
from typing import Any

from bdops.components.hive.advisor.tables import fix, statements
from bdops.components.hive.client.discovery import delete_znode, read_discovery
from bdops.components.hive.client.server import Server as Connection
from bdops.components.hive.client.server import StatementFailed, runs_tez_itself
from bdops.components.hive.collect.collector import is_refused, names_of, read_state
from bdops.components.hive.collect.site_files import read_site_files
from bdops.components.hive.collect.web import read_web
from bdops.components.hive.facts import cluster
from bdops.components.hive.gates import compaction
from bdops.components.hive.gates.restart import LOCAL_TEZ, NO_WORKER, READINGS, UNKNOWN, gate_facts
from bdops.components.hive.operations import kill, losses, maintenance, restart
from bdops.components.hive.snapshots.repository import HiveRepository
from bdops.components.hive.state import HiveState, Server, SiteFile
from bdops.core.gate import GateFacts, Permission, Reason
from bdops.core.loss import Destroys, Effect, Loss, LossQuery, NoLoss
from bdops.core.model import Deployment, Instance
from bdops.core.plan import Step, Target
from bdops.core.shell import command
from bdops.core.step_arguments import step_arguments
from bdops.core.timeouts import request_timeout
from bdops.core.units import format_list
from bdops.errors import BdopsError, OperationFailed, StateUnknown
from bdops.jobs.drain import DRAIN_DEADLINE, RemainingWork, wait_until_drained
from bdops.plugin.driver import Action, ActionContext, ActionTable, BaseDriver, Progress
from bdops.snapshots.arguments import SnapshotArgs
from bdops.snapshots.effects import SNAPSHOT_EFFECTS
from bdops.snapshots.record import CLEAN_UP, CREATE, DELETE, MARK, RESTORE_TEST
from bdops.transport.dns import resolve_addresses
from bdops.transport.ssh.pool import SshPool

SNAPSHOT_ACTIONS = (CREATE, DELETE, MARK, RESTORE_TEST, CLEAN_UP)
ASK_S = 20.0
STATEMENT_S = 120.0
MEASURE_S = 60.0
"""The time that a plan may spend listing files. A plan can have thousands of compactions."""
SITE_FILES_S = 15.0
"""How long site files are cached. A job reads the state every few seconds, and each file takes an SSH command."""
ARRIVING_S = 5.0
"""The time that a client may need between reading ZooKeeper and opening its session."""


class HiveDriver(BaseDriver):
    """Implements `bdops.plugin.driver.Driver` for Hive."""

    component = "hive"
    undo_notes: Mapping[str, str] = MappingProxyType(
        {
            restart.DRAIN: "A HiveServer2 that has left ZooKeeper comes back only by `bdops hive restart`.",
            kill.KILL: "A killed query cannot be brought back. Check what it wrote before it is run again.",
            maintenance.COMPACT: "A compaction cannot be undone.",
            fix.ANALYZE: "The new statistics stay. They change no row.",
        }
    )

    def __init__(self, deployment: Deployment, pool: SshPool) -> None:
        self.rules = deployment.settings.restart
        self._deployment = deployment
        self._pool = pool
        self._site_files: tuple[SiteFile, ...] = ()
        self._site_files_until = 0.0
        self._has_failed = False
        self._state: HiveState | None = None
        self._measure_until = 0.0
        self._risks: dict[str, dict[str, str]] = {}
        self._instances = {i.name: i for i in deployment.instances}
        # Read once, not for each of a job's partitions.
        of_database = cache(partial(compaction.locations, deployment))
        self._aborted_writes = cache(partial(maintenance.aborted_writes, deployment))
        self._locations = lru_cache(maxsize=1)(
            lambda table: compaction.locations_for(deployment, of_database(table.partition(".")[0]), table)
        )

    def read(self, *, timeout_s: float) -> HiveState:
        if time.monotonic() >= self._site_files_until:
            self._site_files = read_site_files(self._deployment, timeout_s, self._pool)
            self._site_files_until = time.monotonic() + SITE_FILES_S
        state = read_state(self._deployment, timeout_s=timeout_s, readings=READINGS - {"site_files"})
        if any(file.path and file.error and file.name not in self.down(state) for file in self._site_files):
            self._site_files_until = 0.0  # Retry soon: one lost packet must not pause the job.
        self._state = state = replace(state, site_files=self._site_files)
        return state

    def gate(self, state: HiveState, baseline: Mapping[str, Any]) -> GateFacts:
        return gate_facts(state)

    def presumed_down(self, state: HiveState) -> Collection[str]:
        return [server.name for server in state.servers or () if server.failure == "refused"]

    def down(self, state: HiveState) -> Mapping[str, str]:
        return {s.name: s.error or s.failure for s in state.servers or () if s.failure}

    def targets(self, state: HiveState, instances: Collection[str], verb: str) -> tuple[Target, ...]:
        return restart.targets(state, instances, verb)

    def consequences(self, state: HiveState, instances: Collection[str], verb: str) -> tuple[str, ...]:
        return tuple(restart.consequences(state, instances, verb, self._deployment.settings.idle_session_s))

    def verify_started(self, state: HiveState, step: Step, action: str, baseline: Mapping[str, Any]) -> Progress:
        assert step.instance
        return restart.verify_started(state, step.instance)

    def obstacles(self, step: Step, job: Sequence[Step]) -> tuple[Reason, ...]:
        if maintenance.COMPACT not in step.acts:
            return ()
        if self._has_failed and (why := compaction.after_failure(self._deployment)):
            return (Reason(rule=LOCAL_TEZ, verdict=Permission.REFUSE, objects=(step.name,), harm=why),)
        harms = self._compaction_risks(step)
        if cluster.compaction_workers(self.read(timeout_s=request_timeout(ASK_S))) == 0:
            harms[NO_WORKER] = f"it would wait forever: `{cluster.WORKERS}` is 0 on all servers in the inventory"
        return tuple(
            Reason(rule=rule, verdict=Permission.REFUSE, objects=(step.name,), harm=harm, acceptable=True)
            for rule, harm in harms.items()
        )

    def outdated(self, state: HiveState, steps: Sequence[Step]) -> Mapping[str, Sequence[str]]:
        return fix.outdated(self._deployment, steps)

    def open_repository(self, destination: str | None) -> HiveRepository:
        return HiveRepository.of(destination or self._deployment.settings.snapshot_dir, self._deployment)

    def actions(self, step: Step) -> ActionTable:
        return {
            **{name: partial(self._snapshot_action, step, name) for name in SNAPSHOT_ACTIONS},
            restart.DRAIN: lambda: Action(
                self._drain, abandon=self._describe_abandoned_drain, undone=self._is_registered
            ),
            restart.VERIFY: lambda: Action(self._run_query),
            kill.KILL: lambda: Action(
                self._kill, lambda state, s, _: kill.killed(state, step_arguments(s, kill.Kill)), once_per_run=True
            ),
            maintenance.COMPACT: lambda: Action(
                self._run_maintenance,
                abandon=lambda s: f"Hive goes on with the compaction of {s.name}, unless it has ended",
            ),
            fix.ANALYZE: lambda: Action(self._run_maintenance),
        }

    def _snapshot_action(self, step: Step, name: str) -> Action:
        return self.open_repository(step_arguments(step, SnapshotArgs).destination).action(step, name)

    def effects(self) -> Mapping[str, Effect]:
        stop = Destroys("sessions, statements that were not drained, and compactions in progress", self._stop_losses)
        return {
            **{name: SNAPSHOT_EFFECTS[name] for name in SNAPSHOT_ACTIONS},
            restart.DRAIN: NoLoss("it keeps new clients away and waits. The stop ends what is left"),
            restart.VERIFY: NoLoss("it runs SELECT 1"),
            kill.KILL: Destroys("a query and its transaction", self._kill_losses),
            maintenance.COMPACT: Destroys("rows and files that Hive does not carry over", self._compaction_losses),
            fix.ANALYZE: NoLoss("it computes statistics from the rows, and changes no row"),
            "restart": Destroys(stop.what, self._restart_losses),
            "stop": stop,
            "start": Destroys("the result of a compaction that then runs twice", self._start_losses),
        }

    def _kill_losses(self, query: LossQuery) -> Iterator[Loss]:
        return losses.killed_query(self._recent_state(), step_arguments(query.step, kill.Kill))

    def _stop_losses(self, query: LossQuery) -> Iterator[Loss]:
        server = self._recent_server(query.step)
        yield from losses.stopped_server(self._recent_state(), server)
        if restart.DRAIN not in query.step.acts:
            yield from losses.cut_statements(server, drain_may_time_out=False)
        elif DRAIN_DEADLINE in query.accepted:
            yield from losses.cut_statements(server, drain_may_time_out=True)

    def _start_losses(self, query: LossQuery) -> Iterator[Loss]:
        return losses.started_metastore(self._recent_state(), self._recent_server(query.step))

    def _restart_losses(self, query: LossQuery) -> Iterator[Loss]:
        yield from self._stop_losses(query)
        yield from self._start_losses(query)
        yield from losses.restarted_metastore(self._recent_state(), self._recent_server(query.step))

    def _recent_server(self, step: Step) -> Server:
        return next(server for server in self._recent_state().servers or () if server.name == step.instance)

    def _compaction_losses(self, query: LossQuery) -> Iterator[Loss]:
        """Use what the step's safety check has found, or list the files while the plan's time for that lasts.

        A step that is not measured in time lists no loss, so the job refuses any loss that its safety check finds.
        """
        step = query.step
        self._measure_until = self._measure_until or time.monotonic() + request_timeout(MEASURE_S)
        if step.name not in self._risks and time.monotonic() < self._measure_until:
            self._compaction_risks(step)
        yield from losses.compacted_rows(step.name, self._risks.get(step.name, ()))
        yield from losses.aborted_deltas(
            step.name, self._aborted_writes(step_arguments(step, maintenance.Compact).table)
        )

    def _compaction_risks(self, step: Step) -> dict[str, str]:
        args = step_arguments(step, maintenance.Compact)
        try:
            self._risks[step.name] = compaction.losses(self._deployment, args, self._locations(args.table))
        except maintenance.TableGone:
            self._risks[step.name] = {}
        return dict(self._risks[step.name])

    def _recent_state(self) -> HiveState:
        """Return the state that the plan or the safety check has just read."""
        return self._state or self.read(timeout_s=request_timeout(ASK_S))

    def _drain(self, step: Step, context: ActionContext) -> None:
        """Keep new clients away, and wait for the active ones. It cannot be undone, so it does not pause."""
        instance = self._instances[step.instance or ""]
        own, alike = _znodes(instance)
        if own:
            _deregister(instance, own, context)
        elif alike and not is_refused(instance, request_timeout(ASK_S)):
            _keep_znodes(instance, alike, context)
        timeout_s = instance.settings.drain_timeout_s
        wait_until_drained(context, instance.name, lambda: _remaining_work(instance), timeout_s=timeout_s, pauses=False)

    def _is_registered(self, step: Step) -> bool:
        """Return whether the drain was undone. A deregistered server exits, and its service manager may restart it."""
        own, _ = _znodes(self._instances[step.instance or ""])
        return bool(own)

    def _describe_abandoned_drain(self, step: Step) -> str | None:
        instance = self._instances[step.instance or ""]
        try:
            out = read_discovery(instance.settings, request_timeout(ASK_S)).removable and not self._is_registered(step)
        except BdopsError:
            return f"{instance.name} may have left ZooKeeper. Run `bdops hive check`"
        closed = "Once its sessions end it closes its port, and may not exit: then add `--accept-risk SERVER_RUNS`"
        return (
            f"{instance.name} has left ZooKeeper: `{command('bdops hive restart', instance.name)}`. {closed}"
            if out
            else None
        )

    def _run_query(self, step: Step, context: ActionContext) -> None:
        with Connection(self._instances[step.instance or ""], timeout_s=request_timeout(STATEMENT_S)) as server:
            rows = server.execute("SELECT 1", deadline_s=request_timeout(STATEMENT_S)).rows
        if rows != ((1,),):
            raise OperationFailed(f"SELECT 1 returned {rows}", where=step.instance)

    def _kill(self, step: Step, context: ActionContext) -> None:
        args = step_arguments(step, kill.Kill)
        with Connection(self._instances[args.server], timeout_s=request_timeout(STATEMENT_S)) as server:
            with suppress(StatementFailed):
                if runs_tez_itself(server.execute("SET -v", deadline_s=request_timeout(ASK_S)).rows):
                    context.say(kill.IN_LOCAL_MODE)
            try:
                server.execute(f"KILL QUERY {statements.literal(args.query)}", deadline_s=request_timeout(ASK_S))
            except StatementFailed as e:
                # Hive cancels the query, then waits for its tasks and for YARN. The query list shows the outcome.
                if e.code == "HIVE_STATEMENT_LATE":
                    context.say(kill.NOT_CONFIRMED)
                    return
                if not (ended := self._ending(args)):
                    raise
                context.say(ended)

    def _ending(self, args: kill.Kill) -> str | None:
        reported = read_web(self._instances[args.server], request_timeout(ASK_S), ("queries", "history"))
        return kill.ended_by_itself(args.query, reported.get("queries"), reported.get("history", ()))

    def _run_maintenance(self, step: Step, context: ActionContext) -> None:
        try:
            if maintenance.COMPACT in step.acts:
                maintenance.compact(self._deployment, step_arguments(step, maintenance.Compact), context)
            else:
                fix.analyze(self._deployment, step, context)
        except OperationFailed:
            self._has_failed = True
            raise


def _znodes(instance: Instance) -> tuple[list[str], list[str]]:
    """Return the znodes that are certainly this server's, and those that only match its short name.

    Hive's `--deregister` is not used, because it removes all servers of a version.
    """
    discovery = read_discovery(instance.settings, request_timeout(ASK_S))
    server = Server(name=instance.name, role="hiveserver2", names=names_of(instance))
    fitting = cluster.znodes_of(server, discovery.znodes) if discovery.removable else []
    own = [znode for znode in fitting if cluster.owns_znode(server, znode, resolve_addresses)]
    return own, [znode for znode in fitting if znode not in own]


def _keep_znodes(instance: Instance, znodes: Sequence[str], context: ActionContext) -> None:
    """Raise StateUnknown, unless the user accepts the risk that new clients keep arriving."""
    names = format_list(map(cluster.address_in, znodes), 3)
    why = f"{names} in ZooKeeper may be {instance.name} or another server: that name does not resolve to its address"
    if not context.accepts(UNKNOWN):
        raise StateUnknown(
            f"{why}. The znode was not deleted",
            hint=(
                "If it is this server, set that `server_name` in the inventory. Otherwise add `--accept-risk "
                f"{UNKNOWN}`."
            ),
        )
    context.say(f"{why}. The znode stays")


def _deregister(instance: Instance, znodes: Sequence[str], context: ActionContext) -> None:
    """Delete the znodes. The server would exit at once without sessions, so hold one for clients that just found it."""
    session = None
    with suppress(BdopsError):  # A hung or full server must still be deregistered.
        session = Connection(instance, timeout_s=request_timeout(ASK_S))
    with session or nullcontext():
        for znode in znodes:
            delete_znode(instance.settings, znode, request_timeout(ASK_S))
        if session:
            context.wait(ARRIVING_S)


def _remaining_work(instance: Instance) -> RemainingWork:
    """Return the remaining sessions, read from the web port because a session of our own would count itself."""
    if is_refused(instance, request_timeout(ASK_S)):
        return RemainingWork(0)
    reported = read_web(instance, request_timeout(ASK_S), ("sessions",))
    if "sessions" in reported:
        return restart.remaining_work(reported["sessions"], instance.settings.idle_session_s)
    metrics = read_web(instance, request_timeout(ASK_S), ("metrics",)).get("metrics")
    if metrics and metrics.open_sessions is not None:
        return RemainingWork(metrics.open_sessions, f"{metrics.open_sessions} sessions, of which some may be idle")
    return RemainingWork(None, reported["web_error"])
