"""The step that evens out the volumes of DataNodes: all of them at once, each one move after the other."""

from __future__ import annotations

import time
from collections.abc import Callable, Collection, Mapping
from dataclasses import dataclass, field
from datetime import UTC, datetime
from functools import partial
from typing import TypeVar

from bdops.collect.parallel import Collected, read_all
from bdops.components.hdfs.client.disk_balancer import CALL_S, CANCEL_S, Mover, Work, mover, why_none
from bdops.components.hdfs.operations.disks.moves import moves, planned, serving, words
from bdops.components.hdfs.operations.disks.rules import kept_for_rollback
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
EVEN = "even-volumes"
OBJECT, KEY = "disk balancers", "plan"
"""In the ledger, so that every pause cancels what is under way. The value is the name of our plans."""
AT_ONCE = 64
INTERVAL_S = 2.0
AWAY_S = 300.0
"""So long a DataNode may not answer, as for a restart, before the others go on without it."""


@dataclass(frozen=True, slots=True, kw_only=True)
class Evening:
    """What a step is told. `name`: by it our plans are told from those of others. `pauses`: see core.plan.PAUSES."""

    datanodes: tuple[str, ...]
    threshold: float
    bytes_per_s: int
    name: str
    pauses: bool = True


def targets(state: HdfsState, names: Collection[str], threshold: float, rate: int) -> tuple[Target, ...]:
    """One for all DataNodes that have something to move; none where there is none. Raises StateUnknown."""
    plan = planned(serving(state, names), threshold)
    if not plan:
        return ()
    name = f"bdops-{datetime.now(UTC):%Y%m%d-%H%M%S}"
    args = as_json(Evening(datanodes=tuple(sorted(plan)), threshold=threshold, bytes_per_s=rate, name=name))
    note = f"{words(plan, rate)}: {format_list(sorted(plan), 3)}"
    return (Target(name=f"{state.cluster}/hdfs volumes", acts=(GATE, EVEN), role=EVEN, note=note, args=args),)


@dataclass(slots=True)
class Course:
    """What a run knows of one DataNode. `started`: this run has given it a move. Times are time.monotonic()."""

    started: bool = False
    idle_since: float | None = None
    heard_at: float = field(default_factory=time.monotonic)

    def next_step(self, args: Evening, datanode: DataNodeState, work: Work, read_at: float) -> str:
        """`wait`, `start` or `done`, by a state read at a moment. Raises ValueError with why it cannot go on."""
        self.heard_at = read_at
        if work.running:
            if work.name != args.name:
                raise ValueError(f"somebody else's plan is running: {work.name}")
            self.idle_since = None
            return "wait"
        # The NameNode has the new numbers with the next heartbeat.
        self.idle_since = self.idle_since or read_at
        if read_at - self.idle_since <= (datanode.contact_age_s or 0.0) + INTERVAL_S / 2:
            return "wait"
        if not moves(datanode, args.threshold):
            return "done"
        if self.started and work.name == args.name and not work.copied_bytes:
            raise ValueError(f"it has moved nothing: {work.error or 'is the volume that takes the blocks full?'}")
        self.started, self.idle_since = True, None
        return "start"


@dataclass(frozen=True, slots=True)
class Evener:
    """`instances` are the nameservice's by their names, `read` brings its DataNodes."""

    instances: Mapping[str, Instance]
    read: Callable[[], HdfsState]

    def paths(self, names: Collection[str]) -> dict[str, str]:
        """The folders of volumes by their ids, as far as these DataNodes tell them."""
        return {uuid: path for some in self._ask(names, Mover.paths).values.values() for uuid, path in some.items()}

    def obstacles(self, step: Step) -> tuple[Reason, ...]:
        """An upgrade, and disk balancers that are off or busy. The act tells of a DataNode that does not answer."""
        args = step_arguments(step, Evening)

        def why_not(client: Mover) -> tuple[str, str] | None:
            try:
                work = client.work()
            except RemoteError as e:
                return "HDFS_DISKS_OFF", why_none(e) or e.message
            if work.running and work.name != args.name:
                return "HDFS_DISKS_FOREIGN", f"its disk balancer runs {work.name}: see `hdfs diskbalancer -query HOST`"
            return None

        alike: dict[tuple[str, str], list[str]] = {}
        for name, why in sorted(self._ask(args.datanodes, why_not).values.items()):
            if why:
                alike.setdefault(why, []).append(name)
        return tuple(kept_for_rollback(self.read())) + tuple(
            Reason(rule=rule, verdict=Permission.REFUSE, objects=tuple(names), harm=harm)
            for (rule, harm), names in alike.items()
        )

    def act(self) -> Action:
        """EVEN. It pauses at any moment, and goes on from how full the volumes are then."""
        return Action(self._even)

    def cancel(self, override: Override) -> str | None:
        """Cancel the plans that the ledger names. Returns who could not be asked: a plan ends with its DataNode."""

        def cancel(client: Mover) -> None:
            try:
                work = client.work()
            except RemoteError as e:
                if why_none(e):
                    return
                raise
            if work.running and work.name == override.value:
                client.cancel(work)

        names = [name for name, i in self.instances.items() if "datanode" in i.roles]
        silent = self._ask(names, cancel, CANCEL_S).unread
        return f"{format_list(sorted(silent), 3)} did not answer; a move there ends by itself" if silent else None

    def _even(self, step: Step, context: ActionContext) -> None:
        """Raises OperationFailed, when all others are even, for those that cannot go on."""
        args = step_arguments(step, Evening)
        context.record_override(OBJECT, KEY, previous=None, value=args.name)
        left = {name: Course() for name in args.datanodes}
        failed: dict[str, str] = {}
        pace = Rate(stalled_s=0)
        while left:
            context.pause_if_due()
            read_at = time.monotonic()
            state = self.read()
            records = serving(state, left) if state.datanodes is not None else {}
            works = self._ask(left, Mover.work)
            for name, course in tuple(left.items()):
                try:
                    if name in records and name in works.values:
                        if self._go_on(args, name, course, records[name], works.values[name], read_at):
                            continue
                    elif read_at - course.heard_at < AWAY_S:
                        continue
                    else:
                        failed[name] = works.unread.get(name) or "the NameNode does not say that it is live"
                except (ValueError, BdopsError) as e:
                    failed[name] = e.message if isinstance(e, BdopsError) else str(e)
                del left[name]
            # To the average, where a move in hand goes, and not to the threshold.
            rest = sum(m.bytes for d in records.values() for m in moves(d, 0))
            pace.is_stalled(rest)
            context.waiting(f"{plural(len(left), 'DataNode')} to move at most {format_size(rest)}{pace.words}")
            context.wait(max(INTERVAL_S, 2 * (time.monotonic() - read_at)) if left else 0)
        context.release_override(OBJECT, KEY)
        if failed:
            raise OperationFailed(
                "not even yet: " + format_list([f"{name}: {why}" for name, why in sorted(failed.items())], 3),
                hint="see the DataNode's log. A larger --threshold helps where whole blocks do not fit",
                code="HDFS_DISKS_FAILED",
            )

    def _go_on(
        self, args: Evening, name: str, course: Course, datanode: DataNodeState, work: Work, read_at: float
    ) -> bool:
        """Give a DataNode its next move, if that is due. False: it is even."""
        what = course.next_step(args, datanode, work, read_at)
        if what == "start":
            with mover(self.instances[name]) as client:
                client.start(args.name, datanode.uuid or "", moves(datanode, args.threshold)[0], args.bytes_per_s)
        return what != "done"

    def _ask(self, names: Collection[str], call: Callable[[Mover], T], timeout_s: float = CALL_S) -> Collected:
        def ask(name: str) -> T:
            with mover(self.instances[name]) as client:
                return call(client)

        tasks = {name: partial(ask, name) for name in names}
        return read_all(tasks, timeout_s=timeout_s + len(tasks) / AT_ONCE, at_once=AT_ONCE)
