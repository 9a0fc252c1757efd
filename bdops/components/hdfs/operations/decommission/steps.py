"""DataNodes leave for good, and come back: the steps of a job, their acts, and when they are done."""

from __future__ import annotations

import json
import time
from collections.abc import Callable, Collection, Mapping, Sequence
from dataclasses import dataclass
from datetime import UTC, datetime
from functools import partial

from bdops.checks.advice import render_all
from bdops.components.hdfs.client.connect import written_in
from bdops.components.hdfs.collect.collector import read_exactly
from bdops.components.hdfs.facts.status import HdfsView
from bdops.components.hdfs.operations.decommission import replication
from bdops.components.hdfs.operations.decommission.feasibility import (
    address,
    known,
    obstacles,
    spellings,
    written_there_alone,
)
from bdops.components.hdfs.operations.decommission.hosts_files import KEY, OBJECT, HostsFile, HostsFiles
from bdops.components.hdfs.operations.decommission.replication import Fewer
from bdops.components.hdfs.operations.decommission.stalls import diagnose_leaving
from bdops.components.hdfs.operations.decommission.streams import Streams
from bdops.components.hdfs.state import BlockState, DataNodeState, HdfsState, datanode_at, instance_of
from bdops.core.gate import Permission, Reason, describe
from bdops.core.model import Deployment
from bdops.core.plan import EMPTY, GATE, Step, Target, not_undone
from bdops.core.rate import Rate
from bdops.core.step_arguments import as_json, step_arguments
from bdops.core.timeouts import request_timeout
from bdops.core.units import format_duration, format_list, format_size, plural
from bdops.errors import BdopsError, OperationFailed, Refused, StateUnknown, Unreachable, UsageError
from bdops.jobs.progress_timeout import ProgressTimeout
from bdops.plugin.driver import Action, ActionContext
from bdops.transport.hadoop.hosts_file import add_exclusions
from bdops.transport.ssh.pool import SshPool

DECOMMISSION, MAINTENANCE, RECOMMISSION = "decommission", "maintenance", "recommission"
ACTS = (DECOMMISSION, MAINTENANCE, RECOMMISSION, EMPTY)
TAKEN_OUT = frozenset({DECOMMISSION, MAINTENANCE})
WATCHED = frozenset({"datanodes", "pending"})
READ_S = 6.0
INTERVAL_S = 2.0
STALLED_S = 600.0
"""So long no block less is left to copy, and none is being copied. The NameNode looks every 30 s
(dfs.namenode.decommission.interval), and gives a copy that failed up five minutes later."""
PATIENT_S = 3600.0
"""For a NameNode that starts again, or is busy with other blocks. A pause would take the decommission back."""


@dataclass(frozen=True, slots=True, kw_only=True)
class Leaving:
    """What a step is told: the DataNodes that are to leave, or to serve again, by address and port.

    `for_s`: for how long; None: for good. `forgotten`: those of them that do not run, and that the NameNode has not
    seen since its start. `taken_down`: the instances that are stopped afterwards. `streams`: how many blocks a
    DataNode may send at once meanwhile; None: as it is. `fewer`: the files that get fewer copies first, or theirs back.
    `already`: those whose decommission had begun before.
    """

    datanodes: tuple[str, ...]
    for_s: float | None = None
    forgotten: tuple[str, ...] = ()
    taken_down: tuple[str, ...] = ()
    streams: int | None = None
    fewer: Fewer | None = None
    already: tuple[str, ...] = ()


def targets(
    state: HdfsState,
    instances: Collection[str],
    act: str,
    for_s: float | None = None,
    streams: int | None = None,
    fewer: Fewer | None = None,
) -> tuple[Target, ...]:
    """An act for the DataNodes among these instances: one target for all of them. `for_s` is for MAINTENANCE.

    Raises UsageError when there is none, Refused for one that may run and that the NameNode does not know,
    StateUnknown when no active NameNode tells whom it knows.
    """
    wanted = {e.name: f"{e.address}:{e.port}" for e in state.expected_of("datanode") if e.name in instances}
    if not wanted:
        raise UsageError("no DataNode is among these instances", hint="bdops hdfs datanodes")
    if state.datanodes is None:
        why = state.unread.get("datanodes", "no answer")
        raise StateUnknown(f"which DataNodes the NameNode has is not known: {why}", hint="bdops hdfs status")
    there = {e.name: address(d) for d in state.datanodes if (e := instance_of(state, d)) and e.name in wanted}
    view, unknown = HdfsView(state), wanted.keys() - there.keys()
    ended = {p.instance for p in view.probes.values() if p.error_kind in ("not_running", "silent")}
    forgotten = (unknown & ended) - view.elsewhere.keys() if act == DECOMMISSION else set()
    if act != RECOMMISSION and (doubtful := sorted(unknown - forgotten)):
        raise Refused(
            f"the NameNode does not know {format_list(doubtful)}", hint="bdops hdfs check", code="HDFS_DATANODE_MISSING"
        )
    wish = Leaving(
        datanodes=tuple(sorted({**wanted, **there}.values())),
        for_s=for_s,
        streams=streams,
        fewer=fewer,
        forgotten=tuple(sorted(wanted[name] for name in forgotten)),
        already=_leaving_for_good(state, there.values()),
    )
    return (_target(state, wish, act),)


def way_back(state: HdfsState, steps: Sequence[Step]) -> tuple[Target, ...]:
    """Let those serve again that these steps have taken out."""
    those = [step for step in steps if TAKEN_OUT.intersection(step.acts)]
    wishes = [step_arguments(step, Leaving) for step in those]
    others = {d for wish in wishes for d in _not_ours(state, wish)}
    gone = tuple(sorted({d for wish in wishes for d in wish.datanodes} - others))
    fewer = next((wish.fewer for wish in wishes if wish.fewer), None)
    back = (_target(state, Leaving(datanodes=gone, fewer=fewer), RECOMMISSION),) if gone else ()
    names = [datanode_at(state, d) or d for d in others]
    return (
        *back,
        *not_undone(names, "this job has not begun that decommission. `bdops hdfs recommission` ends it"),
        *not_undone(fewer.files if fewer and not gone else (), "the number of copies, as no DataNode comes back"),
    )


def _not_ours(state: HdfsState, wish: Leaving) -> Collection[str]:
    """Those that are out by another's decommission: one from before the plan, or one after our maintenance."""
    if wish.for_s is not None:
        return _leaving_for_good(state, wish.datanodes)
    return [one for one in wish.already if not in_service(state, [one])]


def _leaving_for_good(state: HdfsState, datanodes: Collection[str]) -> tuple[str, ...]:
    return tuple(
        address(d) for d in _records(state, datanodes) if d.admin_state in ("decommissioning", "decommissioned")
    )


def _target(state: HdfsState, wish: Leaving, act: str) -> Target:
    datanodes = wish.datanodes
    live = [d for d in _records(state, datanodes) if d.live]
    to_copy = sum(d.used_bytes for d in live if d.admin_state != "decommissioned")
    notes = {
        DECOMMISSION: f"{format_size(to_copy)} to copy" if live else "dead: HDFS makes new copies from the others",
        MAINTENANCE: f"for {format_duration(wish.for_s or 0)}; blocks that no other DataNode has are copied first",
        RECOMMISSION: "new blocks may come",
    }
    more = [f"{plural(wish.streams, 'stream')} a DataNode meanwhile"] if wish.streams else []
    if wish.fewer:
        copies = "their former copies" if act == RECOMMISSION else f"{wish.fewer.copies} copies"
        more.append(f"{copies} for {plural(len(wish.fewer.files), 'file')}: {format_list(list(wish.fewer.files), 3)}")
    return Target(
        name=f"{act} {','.join(sorted(datanode_at(state, d) or d for d in datanodes))}",
        acts=(act,) if act == RECOMMISSION else (GATE, act),
        role=act,
        note="; ".join((notes[act], *more)),
        args=as_json(wish),
    )


@dataclass(frozen=True, slots=True)
class Leaver:
    """Carries out the acts, in all nameservices that have the same DataNodes.

    `whole` brings a state with all that gates look at, `each` those of the nameservices with what is watched, `written`
    the blocks that are being written in each. `set_copies` gives files (by path) so many copies.
    """

    files: HostsFiles
    whole: Callable[[], HdfsState]
    each: Callable[[], Sequence[HdfsState]]
    written: Callable[[], Sequence[Collection[BlockState] | None]]
    set_copies: Callable[[Mapping[str, int]], None] = lambda files: None

    @property
    def streams(self) -> Streams:
        return Streams(self.files.pool, self.files.namenodes)

    @classmethod
    def of(cls, deployment: Deployment, pool: SshPool, whole: Callable[[], HdfsState]) -> Leaver:
        """That of a nameservice and those beside it."""
        services = (deployment, *deployment.beside)
        return cls(
            files=HostsFiles(pool, [i for d in services for i in d.instances if "namenode" in i.roles]),
            whole=whole,
            each=lambda: [read_exactly(d, WATCHED, timeout_s=request_timeout(READ_S)) for d in services],
            written=lambda: [written_in(d, timeout_s=READ_S) for d in services],
            set_copies=partial(replication.set_copies, deployment),
        )

    def obstacles(self, wish: Leaving) -> tuple[Reason, ...]:
        """Why they must not leave now. Raises Refused where the NameNodes have no hosts file, and what these raise."""
        files = self.files.found(for_a_while=wish.for_s is not None)
        for file in files:
            self.files.out_of_service(file)
        copies = max(file.copies for file in files) if wish.for_s is None else None
        state = replication.lowered(self.whole(), wish.datanodes, wish.fewer)
        both = zip((state, *state.beside), self.written(), strict=True)
        found = (r for s, written in both for r in obstacles(s, wish.datanodes, copies=copies, written=written))
        return (*found, *(self.streams.obstacles() if wish.streams else ()))

    def act(self, name: str) -> Action:
        """One of ACTS."""
        return Action({RECOMMISSION: self._recommission, EMPTY: self._await_empty}.get(name, self._take_out))

    def _take_out(self, step: Step, context: ActionContext) -> None:
        """Write the DataNodes into all hosts files, and wait until HDFS lets them go. Their entries are borrowed until
        then, and stay after."""
        wish = step_arguments(step, Leaving)
        until = None if wish.for_s is None else time.time() + wish.for_s
        if wish.streams:
            self.streams.record_override(wish.streams, context)
        if wish.fewer:
            former = json.dumps(wish.fewer.files)
            context.record_override(replication.OBJECT, replication.KEY, previous=former, value=str(wish.fewer.copies))
            self.set_copies(dict.fromkeys(wish.fewer.files, wish.fewer.copies))
        files = self.files.found(for_a_while=until is not None)
        absent = [(f, sorted(set(wish.datanodes) - self.files.out_of_service(f).keys())) for f in files]
        if ours := {f.namenode.name: (f.path, names) for f, names in absent if names}:
            context.record_override(OBJECT, KEY, previous=None, value=json.dumps(ours))
        for file, names in absent:
            # Who rests already gets a new end.
            if new := names if until is None else wish.datanodes:
                self._write(file, new, until)
        self.files.refresh(wish.datanodes, out=True)
        until = self._await_gone(wish, context, until)
        context.keep(OBJECT, KEY)
        if wish.fewer:
            context.keep(replication.OBJECT, replication.KEY)
        if wish.streams:
            self.streams.release_override(context)
        if until is not None:
            context.say(
                f"in maintenance until {datetime.fromtimestamp(until, UTC).astimezone():%d %b %H:%M}. If they are down "
                "then, HDFS copies all their blocks anew: ask for it again before that, with a new --for"
            )

    def _write(self, file: HostsFile, datanodes: Collection[str], until: float | None) -> None:
        state = self.whole() if file.combined else None
        aliases = {datanode: spellings(state, [datanode]) for datanode in datanodes} if state else {}
        change = partial(add_exclusions, datanodes=datanodes, combined=file.combined, until=until, aliases=aliases)
        self.files.change(file, change)

    def _await_empty(self, step: Step, context: ActionContext) -> None:
        """Wait until no block is being written on the DataNodes: HDFS calls them decommissioned before that.

        Raises OperationFailed when a writer keeps its block open for long.
        """
        datanodes = frozenset(step_arguments(step, Leaving).datanodes)
        pace = Rate(STALLED_S)
        while True:
            try:
                # What cannot be told was accepted at the gate.
                files = [b.file for some in self.written() for b in some or () if datanodes.intersection(b.locations)]
            except (StateUnknown, Unreachable) as e:  # a failover
                if pace.is_stalled(-1):
                    raise
                context.waiting(f"the NameNodes to tell what is being written: {e.message}")
            else:
                if not files:
                    return
                if pace.is_stalled(len(files)):
                    raise OperationFailed(
                        f"after {format_duration(STALLED_S)} files are still being written there: {format_list(files)}",
                        hint="let their writers close them; `hdfs debug recoverLease -path FILE` where a writer is "
                        "gone. Or stop it now with `bdops hdfs stop`: the writers go on with their other DataNodes",
                        code="HDFS_DATANODE_NOT_EMPTY",
                    )
                context.waiting(f"writers to finish {plural(len(files), 'block')} there: {format_list(files, 3)}")
            context.pause_if_due()
            context.wait(INTERVAL_S)

    def _recommission(self, step: Step, context: ActionContext) -> None:
        wish = step_arguments(step, Leaving)
        datanodes, states = wish.datanodes, self.each()
        if wish.fewer:
            self.set_copies(wish.fewer.files)
        try:
            self.files.readmit([frozenset[str]().union(*(spellings(s, [d]) for s in states)) for d in datanodes])
        except Refused:  # there is no hosts file that bdops may change
            if not all(in_service(state, datanodes) for state in states):
                raise
            context.say("they serve already: nothing to do")
            return
        self.files.refresh(datanodes, out=False)

    def _await_gone(self, wish: Leaving, context: ActionContext, until: float | None) -> float | None:
        """Returns when a maintenance ends. Raises OperationFailed when nothing has got on for a while, with why."""
        datanodes, wanted = wish.datanodes, "decommissioned" if wish.for_s is None else "in_maintenance"
        pace, own = Rate(STALLED_S), Rate(PATIENT_S)
        sight = ProgressTimeout("the state of the DataNodes", PATIENT_S)
        while True:
            until = self._extended(wish, until, used=0.5)
            states = self.each()
            waiting = [why for state in states if (why := still(state, datanodes, wanted, wish.forgotten))]
            unread = next((s.unread.get("datanodes", "no answer") for s in states if s.datanodes is None), None)
            left = sum(blocks_left(state, datanodes) for state in states)
            if not waiting:
                try:
                    self._require_no_writer(states, datanodes)
                except (StateUnknown, Unreachable) as e:  # a failover
                    waiting, unread = [f"the NameNodes to tell what is being written: {e.message}"], e.message
                else:
                    return self._extended(wish, until, used=0.01)
            elif pace.is_stalled(left, at_work=bool(unread) or any(map(_is_copying, states))):
                raise self._stalled(wish, waiting[0], self.obstacles(wish), STALLED_S)
            elif own.is_stalled(left, at_work=bool(unread)):
                self._require_a_way(wish, waiting[0], context)
                own = Rate(PATIENT_S)
            sight.require(unread)
            context.waiting("; ".join(waiting) + pace.words)
            context.pause_if_due()
            context.wait(INTERVAL_S)

    def _extended(self, wish: Leaving, until: float | None, *, used: float) -> float | None:
        """The end of a maintenance; a new one where the copying before it has `used` such a part of its time."""
        if until is None or wish.for_s is None or until - time.time() > (1 - used) * wish.for_s:
            return until
        until = time.time() + wish.for_s
        for file in self.files.found(for_a_while=True):
            self._write(file, wish.datanodes, until)
        self.files.refresh(wish.datanodes, out=True)
        return until

    def _require_a_way(self, wish: Leaving, waiting: str, context: ActionContext) -> None:
        """A busy cluster always copies some block. Ours may only wait for their turn, unless a rule forbids them."""
        try:
            found = [r for r in self.obstacles(wish) if r.verdict is Permission.REFUSE and not context.accepts(r.rule)]
        except BdopsError:  # It is asked again in an hour, and must not end a decommission that may be sound.
            found = []
        if found:
            raise self._stalled(wish, waiting, found, PATIENT_S)
        context.say(
            f"HDFS copies other blocks, but for {format_duration(PATIENT_S)} the job has waited for {waiting}. "
            "It waits on: `bdops hdfs check` may tell why"
        )

    def _stalled(self, wish: Leaving, waiting: str, reasons: Sequence[Reason], for_s: float) -> OperationFailed:
        whys = "; ".join(map(describe, reasons)) or "no rule that bdops knows forbids it"
        state = self.whole()
        return OperationFailed(
            f"none of their blocks was copied for {format_duration(for_s)}; it waits for {waiting}: {whys}",
            hint="\n".join(map(str, render_all(diagnose_leaving(state, _records(state, wish.datanodes)))))
            or "bdops hdfs check",
            code="HDFS_DECOMMISSION_STALLED",
        )

    def _require_no_writer(self, states: Sequence[HdfsState], datanodes: Collection[str]) -> None:
        """Raises OperationFailed where a writer could not close its file: it can when the DataNodes serve again."""
        both = zip(states, self.written(), strict=True)
        # What cannot be told was accepted at the gate.
        files = [b.file for state, blocks in both for b in written_there_alone(state, datanodes, blocks or ())]
        if files:
            raise OperationFailed(
                f"{format_list(files, 3)}: being written, and no DataNode that stays has it: its writer "
                f"could not close it",
                hint="the DataNodes serve again; the job waits for the writer when it is resumed",
                code="HDFS_LEAVE_WRITTEN",
            )


def _is_copying(state: HdfsState) -> bool:
    return bool(state.pending and state.pending.reconstruction)


def in_service(state: HdfsState, datanodes: Collection[str]) -> bool:
    """Whether the NameNode knows all of these DataNodes, and has none of them as leaving or gone."""
    return set(datanodes) <= {address(d) for d in _records(state, datanodes) if d.admin_state == "normal"}


def blocks_left(state: HdfsState, datanodes: Collection[str]) -> int:
    """How many blocks are still to be copied off DataNodes, as far as the NameNode has looked."""
    return sum((d.leaving.low_redundancy or 0) for d in _records(state, datanodes) if d.leaving)


def still(
    state: HdfsState, datanodes: Collection[str], wanted: str = "decommissioned", forgotten: Collection[str] = ()
) -> str | None:
    """What a nameservice is waited for; None: it says that all of them are as they are wanted.

    It need not know those that are `forgotten`.
    """
    if state.datanodes is None or not any(n.state == "active" for n in state.namenodes or ()):
        return f"an active NameNode of {state.nameservice} to tell how far it is"
    records = _records(state, datanodes)
    if unknown := known(state, datanodes) - {*map(address, records), *forgotten}:
        return f"{format_list(sorted(unknown))} to be known to its NameNode"
    leaving = [d for d in records if d.admin_state != wanted]
    if not leaving:
        return None
    if back := [d for d in leaving if d.admin_state == "normal"]:
        return f"{format_list(d.name for d in back)} to leave: it serves again, as somebody has changed the hosts file"
    if down := [d for d in leaving if not d.live]:
        return f"{format_list(d.name for d in down)} to be back: it went down with blocks that are still to be copied"
    left = blocks_left(state, datanodes)
    if not left:
        return f"the NameNode to look at the blocks of {format_list(d.name for d in leaving)}"
    there = sum(d.blocks for d in leaving)  # Hadoop 2 does not tell
    size = f", about {format_size(sum(d.used_bytes for d in leaving) / there * left)}" if there else ""
    return f"{plural(left, 'block')} to be copied{size}"


def _records(state: HdfsState, datanodes: Collection[str]) -> list[DataNodeState]:
    return [d for d in state.datanodes or () if address(d) in datanodes]
