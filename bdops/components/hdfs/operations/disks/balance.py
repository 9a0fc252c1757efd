"""The step that runs the disk balancer: on all DataNodes in parallel, and one move at a time on each."""

from __future__ import annotations

import time
from collections.abc import Callable, Collection, Mapping
from dataclasses import dataclass, field
from datetime import UTC, datetime
from functools import partial
from typing import TypeVar

from bdops.collect.parallel import Collected, read_all
from bdops.components.hdfs.client.disk_balancer import (
    CALL_S,
    CANCEL_S,
    DiskBalancerClient,
    PlanStatus,
    open_disk_balancer,
    why_unavailable,
)
from bdops.components.hdfs.operations.disks.moves import describe_plan, plan_all, plan_moves, selected_datanodes
from bdops.components.hdfs.operations.disks.rules import upgrade_obstacles
from bdops.components.hdfs.state import DataNodeState, HdfsState
from bdops.core.gate import Permission, Reason
from bdops.core.model import Instance
from bdops.core.plan import GATE, Step, Target
from bdops.core.rate import Rate
from bdops.core.step_arguments import as_json, step_arguments
from bdops.core.units import format_list, format_size, plural
from bdops.errors import BdopsError, OperationFailed
from bdops.plugin.driver import Action, ActionContext, Override
from bdops.transport.hadoop.rpc import RemoteError

T = TypeVar("T")
BALANCE_VOLUMES = "even-volumes"
OBJECT, KEY = "disk balancers", "plan"
"""The ledger has the name of our plans, so that every pause cancels them."""
PARALLELISM = 64
INTERVAL_S = 2.0
UNREACHABLE_LIMIT_S = 300.0
"""A DataNode may be unreachable for this long, as during a restart, before the others continue without it."""


@dataclass(frozen=True, slots=True, kw_only=True)
class DiskBalanceArgs:
    """The stored arguments of a step.

    `name` distinguishes our plans from others. For `pauses`, see core.plan.PAUSES.
    """

    datanodes: tuple[str, ...]
    threshold: float
    bytes_per_s: int
    name: str
    pauses: bool = True


def targets(state: HdfsState, names: Collection[str], threshold: float, rate: int) -> tuple[Target, ...]:
    """Return one target for all DataNodes that have something to move, or none. Raises StateUnknown."""
    plan = plan_all(selected_datanodes(state, names), threshold)
    if not plan:
        return ()
    name = f"bdops-{datetime.now(UTC):%Y%m%d-%H%M%S}"
    args = as_json(DiskBalanceArgs(datanodes=tuple(sorted(plan)), threshold=threshold, bytes_per_s=rate, name=name))
    note = f"{describe_plan(plan, rate)}: {format_list(sorted(plan), 3)}"
    return (
        Target(
            name=f"{state.cluster}/hdfs volumes",
            acts=(GATE, BALANCE_VOLUMES),
            role=BALANCE_VOLUMES,
            note=note,
            args=args,
        ),
    )


@dataclass(slots=True)
class NodeProgress:
    """The progress of one DataNode. `started` means that this run has given it a move. Times are monotonic."""

    started: bool = False
    idle_since: float | None = None
    heard_at: float = field(default_factory=time.monotonic)

    def next_step(self, args: DiskBalanceArgs, datanode: DataNodeState, work: PlanStatus, read_at: float) -> str:
        """Return `wait`, `start` or `done` for a state collected at `read_at`.

        Raises ValueError if it cannot continue.
        """
        self.heard_at = read_at
        if work.running:
            if work.name != args.name:
                raise ValueError(f"another plan is running: {work.name}")
            self.idle_since = None
            return "wait"
        # The NameNode has the new usage only after the next heartbeat.
        self.idle_since = self.idle_since or read_at
        if read_at - self.idle_since <= (datanode.contact_age_s or 0.0) + INTERVAL_S / 2:
            return "wait"
        if not plan_moves(datanode, args.threshold):
            return "done"
        if self.started and work.name == args.name and not work.copied_bytes:
            raise ValueError(f"it has moved nothing: {work.error or 'the target volume may be full'}")
        self.started, self.idle_since = True, None
        return "start"


@dataclass(frozen=True, slots=True)
class DiskBalancer:
    """Runs the disk balancers of the `instances`. `read` collects the DataNodes."""

    instances: Mapping[str, Instance]
    read: Callable[[], HdfsState]

    def paths(self, names: Collection[str]) -> dict[str, str]:
        """Return the directory of each volume by its ID, for the DataNodes that respond."""
        return {
            uuid: path
            for paths in self._query_all(names, DiskBalancerClient.paths).values.values()
            for uuid, path in paths.items()
        }

    def obstacles(self, step: Step) -> tuple[Reason, ...]:
        """Report an unfinalized upgrade, and disk balancers that are disabled or busy.

        The action reports unreachable ones.
        """
        args = step_arguments(step, DiskBalanceArgs)

        def why_not(client: DiskBalancerClient) -> tuple[str, str] | None:
            try:
                work = client.work()
            except RemoteError as e:
                return "HDFS_DISKS_OFF", why_unavailable(e) or e.message
            if work.running and work.name != args.name:
                return (
                    "HDFS_DISKS_FOREIGN",
                    f"its disk balancer is running {work.name}. See `hdfs diskbalancer -query HOST`",
                )
            return None

        by_reason: dict[tuple[str, str], list[str]] = {}
        for name, why in sorted(self._query_all(args.datanodes, why_not).values.items()):
            if why:
                by_reason.setdefault(why, []).append(name)
        return tuple(upgrade_obstacles(self.read())) + tuple(
            Reason(rule=rule, verdict=Permission.REFUSE, objects=tuple(names), harm=harm)
            for (rule, harm), names in by_reason.items()
        )

    def action(self) -> Action:
        """Return the action. It can pause at any time, and resumes from the volumes' current usage."""
        return Action(self._balance)

    def cancel(self, override: Override) -> str | None:
        """Cancel the plans that the ledger names. Return a note about DataNodes that did not respond."""

        def cancel(client: DiskBalancerClient) -> None:
            try:
                work = client.work()
            except RemoteError as e:
                if why_unavailable(e):
                    return
                raise
            if work.running and work.name == override.value:
                client.cancel(work)

        names = [name for name, i in self.instances.items() if "datanode" in i.roles]
        unreachable = self._query_all(names, cancel, CANCEL_S).unread
        return (
            f"{format_list(sorted(unreachable), 3)} did not respond; a move there ends automatically"
            if unreachable
            else None
        )

    def _balance(self, step: Step, context: ActionContext) -> None:
        """Balance all DataNodes that can be balanced, then raise OperationFailed for the others."""
        args = step_arguments(step, DiskBalanceArgs)
        context.record_override(OBJECT, KEY, previous=None, value=args.name)
        left = {name: NodeProgress() for name in args.datanodes}
        failed: dict[str, str] = {}
        progress = Rate(stalled_s=0)
        while left:
            context.pause_if_due()
            read_at = time.monotonic()
            state = self.read()
            records = selected_datanodes(state, left) if state.datanodes is not None else {}
            works = self._query_all(left, DiskBalancerClient.work)
            for name, node_progress in tuple(left.items()):
                try:
                    if name in records and name in works.values:
                        if self._advance(args, name, node_progress, records[name], works.values[name], read_at):
                            continue
                    elif read_at - node_progress.heard_at < UNREACHABLE_LIMIT_S:
                        continue
                    else:
                        failed[name] = works.unread.get(name) or "the NameNode does not list it as live"
                except (ValueError, BdopsError) as e:
                    failed[name] = e.message if isinstance(e, BdopsError) else str(e)
                del left[name]
            # A move in progress continues to the average, not just to the threshold.
            rest = sum(m.bytes for d in records.values() for m in plan_moves(d, 0))
            progress.is_stalled(rest)
            context.waiting(f"{plural(len(left), 'DataNode')} to move at most {format_size(rest)}{progress.words}")
            context.wait(max(INTERVAL_S, 2 * (time.monotonic() - read_at)) if left else 0)
        context.release_override(OBJECT, KEY)
        if failed:
            raise OperationFailed(
                "still unbalanced: " + format_list([f"{name}: {why}" for name, why in sorted(failed.items())], 3),
                hint="Read the DataNode log. A larger --threshold helps if whole blocks do not fit.",
                code="HDFS_DISKS_FAILED",
            )

    def _advance(
        self,
        args: DiskBalanceArgs,
        name: str,
        node_progress: NodeProgress,
        datanode: DataNodeState,
        work: PlanStatus,
        read_at: float,
    ) -> bool:
        """Start a DataNode's next move if it is due. Return False when the DataNode is balanced."""
        decision = node_progress.next_step(args, datanode, work, read_at)
        if decision == "start":
            with open_disk_balancer(self.instances[name]) as client:
                client.start(args.name, datanode.uuid or "", plan_moves(datanode, args.threshold)[0], args.bytes_per_s)
        return decision != "done"

    def _query_all(
        self, names: Collection[str], call: Callable[[DiskBalancerClient], T], timeout_s: float = CALL_S
    ) -> Collected:
        def query(name: str) -> T:
            with open_disk_balancer(self.instances[name]) as client:
                return call(client)

        tasks = {name: partial(query, name) for name in names}
        return read_all(tasks, timeout_s=timeout_s + len(tasks) / PARALLELISM, at_once=PARALLELISM)
