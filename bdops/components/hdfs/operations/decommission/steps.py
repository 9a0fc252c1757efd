"""The job steps and actions that decommission DataNodes, put them into maintenance, and recommission them."""

from __future__ import annotations

import json
import time
from collections.abc import Callable, Collection, Mapping, Sequence
from dataclasses import dataclass
from datetime import UTC, datetime
from functools import partial

from bdops.checks.advice import render_all
from bdops.components.hdfs.client.connect import read_open_blocks
from bdops.components.hdfs.collect.collector import read_exactly
from bdops.components.hdfs.facts.nodes import active_namenodes
from bdops.components.hdfs.facts.status import HdfsView
from bdops.components.hdfs.operations.decommission import replication
from bdops.components.hdfs.operations.decommission.feasibility import (
    address,
    hosts_file_names,
    known_addresses,
    obstacles,
    open_blocks_only_on,
)
from bdops.components.hdfs.operations.decommission.hosts_files import KEY, OBJECT, HostsFile, HostsFiles
from bdops.components.hdfs.operations.decommission.replication import ReplicationChange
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
ACTIONS = (DECOMMISSION, MAINTENANCE, RECOMMISSION, EMPTY)
REMOVALS = frozenset({DECOMMISSION, MAINTENANCE})
WATCHED = frozenset({"datanodes", "pending"})
READ_S = 6.0
INTERVAL_S = 2.0
STALLED_S = 600.0
"""A decommission has stalled when no block is replicated for this long.

The NameNode scans every 30 s (dfs.namenode.decommission.interval), and retries a failed replication after five minutes.
"""
LONG_WAIT_S = 3600.0
"""The job waits this long for a NameNode that restarts or is busy with other blocks, because a pause would undo the
decommission.
"""


@dataclass(frozen=True, slots=True, kw_only=True)
class DecommissionArgs:
    """The stored arguments of a step. `datanodes` are the addresses (host:port) that leave or return.

    `for_s` is the duration of a maintenance, or None for a decommission. `forgotten` are stopped DataNodes that the
    NameNode has not seen since its start. `taken_down` are the instances to stop afterwards. `streams` is a temporary
    limit of replication streams per DataNode. `fewer` has the files whose replication factor is lowered first, or
    restored. `already` are the DataNodes whose decommission began before the job.
    """

    datanodes: tuple[str, ...]
    for_s: float | None = None
    forgotten: tuple[str, ...] = ()
    taken_down: tuple[str, ...] = ()
    streams: int | None = None
    fewer: ReplicationChange | None = None
    already: tuple[str, ...] = ()


def targets(
    state: HdfsState,
    instances: Collection[str],
    action: str,
    for_s: float | None = None,
    streams: int | None = None,
    fewer: ReplicationChange | None = None,
) -> tuple[Target, ...]:
    """Return one target for all DataNodes among these instances. `for_s` applies to MAINTENANCE.

    Raises UsageError when there is no DataNode, Refused when the NameNode does not know one that may be running, and
    StateUnknown when no NameNode is active.
    """
    wanted = {e.name: f"{e.address}:{e.port}" for e in state.expected_of("datanode") if e.name in instances}
    if not wanted:
        raise UsageError("the selection contains no DataNode", hint="bdops hdfs datanodes")
    if state.datanodes is None:
        why = state.unread.get("datanodes", "no response")
        raise StateUnknown(f"the NameNode's list of DataNodes is unknown: {why}", hint="bdops hdfs status")
    registered = {e.name: address(d) for d in state.datanodes if (e := instance_of(state, d)) and e.name in wanted}
    view, unknown = HdfsView(state), wanted.keys() - registered.keys()
    stopped = {p.instance for p in view.probes.values() if p.error_kind in ("not_running", "silent")}
    forgotten = (unknown & stopped) - view.on_other_port.keys() if action == DECOMMISSION else set()
    if action != RECOMMISSION and (doubtful := sorted(unknown - forgotten)):
        raise Refused(
            f"the NameNode does not know {format_list(doubtful)}", hint="bdops hdfs check", code="HDFS_DATANODE_MISSING"
        )
    request = DecommissionArgs(
        datanodes=tuple(sorted({**wanted, **registered}.values())),
        for_s=for_s,
        streams=streams,
        fewer=fewer,
        forgotten=tuple(sorted(wanted[name] for name in forgotten)),
        already=_decommissioning(state, registered.values()),
    )
    return (_target(state, request, action),)


def undo_targets(state: HdfsState, steps: Sequence[Step]) -> tuple[Target, ...]:
    """Return the targets that recommission the DataNodes which these steps took out of service."""
    matching = [step for step in steps if REMOVALS.intersection(step.acts)]
    requests = [step_arguments(step, DecommissionArgs) for step in matching]
    others = {d for request in requests for d in _decommissioned_by_others(state, request)}
    gone = tuple(sorted({d for request in requests for d in request.datanodes} - others))
    fewer = next((request.fewer for request in requests if request.fewer), None)
    back = (_target(state, DecommissionArgs(datanodes=gone, fewer=fewer), RECOMMISSION),) if gone else ()
    names = [datanode_at(state, d) or d for d in others]
    return (
        *back,
        *not_undone(names, "this job did not start that decommission. `bdops hdfs recommission` cancels it"),
        *not_undone(fewer.files if fewer and not gone else (), "the replication factor, because no DataNode returns"),
    )


def _decommissioned_by_others(state: HdfsState, request: DecommissionArgs) -> Collection[str]:
    """Return the DataNodes that somebody else decommissioned, before the plan or after our maintenance."""
    if request.for_s is not None:
        return _decommissioning(state, request.datanodes)
    return [datanode for datanode in request.already if not in_service(state, [datanode])]


def _decommissioning(state: HdfsState, datanodes: Collection[str]) -> tuple[str, ...]:
    return tuple(
        address(d) for d in _records(state, datanodes) if d.admin_state in ("decommissioning", "decommissioned")
    )


def _target(state: HdfsState, request: DecommissionArgs, action: str) -> Target:
    datanodes = request.datanodes
    live = [d for d in _records(state, datanodes) if d.live]
    to_copy = sum(d.used_bytes for d in live if d.admin_state != "decommissioned")
    notes = {
        DECOMMISSION: f"{format_size(to_copy)} to copy"
        if live
        else "dead, so HDFS re-replicates from the other replicas",
        MAINTENANCE: f"for {format_duration(request.for_s or 0)}; blocks that no other DataNode has are copied first",
        RECOMMISSION: "receives new blocks again",
    }
    more = [f"{plural(request.streams, 'stream')} per DataNode meanwhile"] if request.streams else []
    if request.fewer:
        copies = (
            "the previous replication factor"
            if action == RECOMMISSION
            else f"replication factor {request.fewer.copies}"
        )
        more.append(
            f"{copies} for {plural(len(request.fewer.files), 'file')}: {format_list(list(request.fewer.files), 3)}"
        )
    return Target(
        name=f"{action} {','.join(sorted(datanode_at(state, d) or d for d in datanodes))}",
        acts=(action,) if action == RECOMMISSION else (GATE, action),
        role=action,
        note="; ".join((notes[action], *more)),
        args=as_json(request),
    )


@dataclass(frozen=True, slots=True)
class Decommissioner:
    """Performs the actions in all nameservices that share the DataNodes.

    `whole` collects everything that the safety checks need. `each` collects the WATCHED fields of each nameservice, and
    `written` its open blocks. `set_copies` sets replication factors by path.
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
    def of(cls, deployment: Deployment, pool: SshPool, whole: Callable[[], HdfsState]) -> Decommissioner:
        services = (deployment, *deployment.beside)
        return cls(
            files=HostsFiles(pool, [i for d in services for i in d.instances if "namenode" in i.roles]),
            whole=whole,
            each=lambda: [read_exactly(d, WATCHED, timeout_s=request_timeout(READ_S)) for d in services],
            written=lambda: [read_open_blocks(d, timeout_s=READ_S) for d in services],
            set_copies=partial(replication.set_replication, deployment),
        )

    def obstacles(self, request: DecommissionArgs) -> tuple[Reason, ...]:
        """Return the reasons why the DataNodes must not leave now.

        Raises Refused if the NameNodes have no hosts file.
        """
        files = self.files.locate(for_maintenance=request.for_s is not None)
        for file in files:
            self.files.out_of_service(file)
        copies = max(file.copies for file in files) if request.for_s is None else None
        state = replication.after_replication_change(self.whole(), request.datanodes, request.fewer)
        both = zip((state, *state.beside), self.written(), strict=True)
        reasons = (r for s, written in both for r in obstacles(s, request.datanodes, copies=copies, written=written))
        return (*reasons, *(self.streams.obstacles() if request.streams else ()))

    def action(self, name: str) -> Action:
        return Action({RECOMMISSION: self._recommission, EMPTY: self._await_empty}.get(name, self._remove_from_service))

    def _remove_from_service(self, step: Step, context: ActionContext) -> None:
        """Add the DataNodes to all hosts files, and wait until HDFS releases them.

        Until then a pause removes the entries.
        """
        request = step_arguments(step, DecommissionArgs)
        until = None if request.for_s is None else time.time() + request.for_s
        if request.streams:
            self.streams.record_override(request.streams, context)
        if request.fewer:
            former = json.dumps(request.fewer.files)
            context.record_override(
                replication.OBJECT, replication.KEY, previous=former, value=str(request.fewer.copies)
            )
            self.set_copies(dict.fromkeys(request.fewer.files, request.fewer.copies))
        files = self.files.locate(for_maintenance=until is not None)
        absent = [(f, sorted(set(request.datanodes) - self.files.out_of_service(f).keys())) for f in files]
        if ours := {f.namenode.name: (f.path, names) for f, names in absent if names}:
            context.record_override(OBJECT, KEY, previous=None, value=json.dumps(ours))
        for file, names in absent:
            # A DataNode that is already in maintenance gets the new expiry time.
            if new := names if until is None else request.datanodes:
                self._write(file, new, until)
        self.files.refresh(request.datanodes, out=True)
        until = self._await_release(request, context, until)
        context.keep(OBJECT, KEY)
        if request.fewer:
            context.keep(replication.OBJECT, replication.KEY)
        if request.streams:
            self.streams.release_override(context)
        if until is not None:
            context.say(
                f"in maintenance until {datetime.fromtimestamp(until, UTC).astimezone():%d %b %H:%M}. If "
                f"they are still down then, HDFS re-replicates all their blocks. Repeat the command to extend it"
            )

    def _write(self, file: HostsFile, datanodes: Collection[str], until: float | None) -> None:
        state = self.whole() if file.combined else None
        aliases = {datanode: hosts_file_names(state, [datanode]) for datanode in datanodes} if state else {}
        change = partial(add_exclusions, datanodes=datanodes, combined=file.combined, until=until, aliases=aliases)
        self.files.change(file, change)

    def _await_empty(self, step: Step, context: ActionContext) -> None:
        """Wait until no block is being written to the DataNodes, which HDFS does not wait for.

        Raises OperationFailed when a writer keeps its block open for too long.
        """
        datanodes = frozenset(step_arguments(step, DecommissionArgs).datanodes)
        progress = Rate(STALLED_S)
        while True:
            try:
                # If the open files are unknown, the user has accepted that risk.
                files = [
                    b.file for blocks in self.written() for b in blocks or () if datanodes.intersection(b.locations)
                ]
            except (StateUnknown, Unreachable) as e:  # A failover is in progress.
                if progress.is_stalled(-1):
                    raise
                context.waiting(f"the NameNodes to list the open files: {e.message}")
            else:
                if not files:
                    return
                if progress.is_stalled(len(files)):
                    raise OperationFailed(
                        f"after {format_duration(STALLED_S)} files are still being written there: {format_list(files)}",
                        hint="Close the files, or run `hdfs debug recoverLease -path FILE` if a writer is gone. "
                        "Or stop the DataNode now with `bdops hdfs stop`; the writers use their other DataNodes.",
                        code="HDFS_DATANODE_NOT_EMPTY",
                    )
                context.waiting(f"writers to finish {plural(len(files), 'block')} there: {format_list(files, 3)}")
            context.pause_if_due()
            context.wait(INTERVAL_S)

    def _recommission(self, step: Step, context: ActionContext) -> None:
        request = step_arguments(step, DecommissionArgs)
        datanodes, states = request.datanodes, self.each()
        if request.fewer:
            self.set_copies(request.fewer.files)
        try:
            self.files.readmit([frozenset[str]().union(*(hosts_file_names(s, [d]) for s in states)) for d in datanodes])
        except Refused:  # There is no hosts file that bdops may change.
            if not all(in_service(state, datanodes) for state in states):
                raise
            context.say("the DataNodes are already in service; nothing to do")
            return
        self.files.refresh(datanodes, out=False)

    def _await_release(self, request: DecommissionArgs, context: ActionContext, until: float | None) -> float | None:
        """Wait until HDFS releases the DataNodes, and return the end of a maintenance.

        Raises OperationFailed on a stall.
        """
        datanodes, wanted = request.datanodes, "decommissioned" if request.for_s is None else "in_maintenance"
        progress, own_progress = Rate(STALLED_S), Rate(LONG_WAIT_S)
        timeout = ProgressTimeout("the state of the DataNodes", LONG_WAIT_S)
        while True:
            until = self._renew_maintenance(request, until, used=0.5)
            states = self.each()
            waiting = [why for state in states if (why := describe_wait(state, datanodes, wanted, request.forgotten))]
            unread = next((s.unread.get("datanodes", "no response") for s in states if s.datanodes is None), None)
            left = sum(blocks_left(state, datanodes) for state in states)
            if not waiting:
                try:
                    self._require_no_writer(states, datanodes)
                except (StateUnknown, Unreachable) as e:  # A failover is in progress.
                    waiting, unread = [f"the NameNodes to list the open files: {e.message}"], e.message
                else:
                    return self._renew_maintenance(request, until, used=0.01)
            elif progress.is_stalled(left, at_work=bool(unread) or any(map(_is_replicating, states))):
                raise self._stalled(request, waiting[0], self.obstacles(request), STALLED_S)
            elif own_progress.is_stalled(left, at_work=bool(unread)):
                self._require_feasible(request, waiting[0], context)
                own_progress = Rate(LONG_WAIT_S)
            timeout.record(unread)
            context.waiting("; ".join(waiting) + progress.words)
            context.pause_if_due()
            context.wait(INTERVAL_S)

    def _renew_maintenance(self, request: DecommissionArgs, until: float | None, *, used: float) -> float | None:
        """Return the end of the maintenance, renewed if the fraction `used` of its duration has passed."""
        if until is None or request.for_s is None or until - time.time() > (1 - used) * request.for_s:
            return until
        until = time.time() + request.for_s
        for file in self.files.locate(for_maintenance=True):
            self._write(file, request.datanodes, until)
        self.files.refresh(request.datanodes, out=True)
        return until

    def _require_feasible(self, request: DecommissionArgs, waiting: str, context: ActionContext) -> None:
        """Fail only if a safety check explains the lack of progress.

        On a busy cluster, our blocks may just be queued.
        """
        try:
            reasons = [
                r for r in self.obstacles(request) if r.verdict is Permission.REFUSE and not context.accepts(r.rule)
            ]
        except BdopsError:  # This is retried in an hour, and must not abort a sound decommission.
            reasons = []
        if reasons:
            raise self._stalled(request, waiting, reasons, LONG_WAIT_S)
        context.say(
            f"HDFS is replicating other blocks, but the job has waited {format_duration(LONG_WAIT_S)} for "
            f"{waiting}. It keeps waiting; see `bdops hdfs check`"
        )

    def _stalled(
        self, request: DecommissionArgs, waiting: str, reasons: Sequence[Reason], for_s: float
    ) -> OperationFailed:
        causes = "; ".join(map(describe, reasons)) or "no known cause"
        state = self.whole()
        return OperationFailed(
            f"no block was replicated for {format_duration(for_s)} while waiting for {waiting}: {causes}",
            hint="\n".join(map(str, render_all(diagnose_leaving(state, _records(state, request.datanodes)))))
            or "bdops hdfs check",
            code="HDFS_DECOMMISSION_STALLED",
        )

    def _require_no_writer(self, states: Sequence[HdfsState], datanodes: Collection[str]) -> None:
        """Raise OperationFailed if a writer could not close its file. It can once the DataNodes are back in service."""
        both = zip(states, self.written(), strict=True)
        # If the open files are unknown, the user has accepted that risk.
        files = [b.file for state, blocks in both for b in open_blocks_only_on(state, datanodes, blocks or ())]
        if files:
            raise OperationFailed(
                f"{format_list(files, 3)}: being written only to leaving DataNodes, so its writer could not close it",
                hint="The DataNodes are back in service. When you resume the job, it waits for the writer.",
                code="HDFS_LEAVE_WRITTEN",
            )


def _is_replicating(state: HdfsState) -> bool:
    return bool(state.pending and state.pending.reconstruction)


def in_service(state: HdfsState, datanodes: Collection[str]) -> bool:
    """Return whether the NameNode lists all of these DataNodes as in service."""
    return set(datanodes) <= {address(d) for d in _records(state, datanodes) if d.admin_state == "normal"}


def blocks_left(state: HdfsState, datanodes: Collection[str]) -> int:
    """Return how many blocks are left to replicate, as far as the NameNode has scanned."""
    return sum((d.leaving.low_redundancy or 0) for d in _records(state, datanodes) if d.leaving)


def describe_wait(
    state: HdfsState, datanodes: Collection[str], wanted: str = "decommissioned", forgotten: Collection[str] = ()
) -> str | None:
    """Describe what the job waits for, or return None if all but `forgotten` DataNodes are as `wanted`."""
    if state.datanodes is None or not active_namenodes(state):
        return f"an active NameNode of {state.nameservice} to report the progress"
    records = _records(state, datanodes)
    if unknown := known_addresses(state, datanodes) - {*map(address, records), *forgotten}:
        return f"{format_list(sorted(unknown))} to be known to its NameNode"
    leaving = [d for d in records if d.admin_state != wanted]
    return _describe_leaving(leaving, blocks_left(state, datanodes)) if leaving else None


def _describe_leaving(leaving: Sequence[DataNodeState], left: int) -> str:
    if back := [d.name for d in leaving if d.admin_state == "normal"]:
        return f"{format_list(back)} to leave: it is in service again, because somebody changed the hosts file"
    if down := [d.name for d in leaving if not d.live]:
        return f"{format_list(down)} to come back: it went down with blocks left to replicate"
    if not left:
        return f"the NameNode to scan the blocks of {format_list(d.name for d in leaving)}"
    blocks = sum(d.blocks for d in leaving)  # Hadoop 2 reports 0.
    size = f", about {format_size(sum(d.used_bytes for d in leaving) / blocks * left)}" if blocks else ""
    return f"{plural(left, 'block')} to be replicated{size}"


def _records(state: HdfsState, datanodes: Collection[str]) -> list[DataNodeState]:
    return [d for d in state.datanodes or () if address(d) in datanodes]
