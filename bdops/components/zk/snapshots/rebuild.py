"""Rebuild an ensemble that has lost its data by installing a snapshot on every server over SSH.

ZooKeeper loads the newest snapshot in its dataDir and replays its dataLogDir. With the same single file everywhere, all
servers start with the same tree, whichever becomes leader. No client can interfere while they are down, but clients may
write as soon as they serve, so the final comparison separates such writes from errors.
"""

from __future__ import annotations

import time
from collections.abc import Callable, Iterator, Mapping, Sequence
from concurrent.futures import ThreadPoolExecutor
from contextlib import suppress
from dataclasses import dataclass, field, replace
from pathlib import Path

from bdops.collect.parallel import read_all
from bdops.components.zk.client.session import session
from bdops.components.zk.client.transfer import endpoint_of, retry_rate_limited, snapshot_stream
from bdops.components.zk.collect.collector import read_state
from bdops.components.zk.facts import ensemble
from bdops.components.zk.operations.restart import REBUILD_ACTS
from bdops.components.zk.snapshots import data_directories
from bdops.components.zk.snapshots.data_directories import DataDirectories, DirectoryContents
from bdops.components.zk.snapshots.diff import Difference, diff_trees
from bdops.components.zk.snapshots.format import SYSTEM, Damaged, Node, SnapshotReader, Summary
from bdops.components.zk.snapshots.restore import STALE_CLIENTS
from bdops.components.zk.state import Server, ZkState
from bdops.core.gate import Permission, Reason
from bdops.core.model import Deployment, Instance
from bdops.core.plan import GATE, Target
from bdops.core.shell import command
from bdops.core.step_arguments import as_json
from bdops.core.timeouts import request_timeout
from bdops.core.units import format_duration, format_list, format_size, plural
from bdops.errors import BdopsError, ConfigError, OperationFailed, Refused, StateUnknown, StepBlocked
from bdops.plugin.driver import Action, ActionContext, RestartRules
from bdops.snapshots.arguments import SnapshotArgs
from bdops.snapshots.directory import SHA256
from bdops.snapshots.record import SnapshotRecord
from bdops.transport.detached import read_detached
from bdops.transport.processes import ServiceProcess
from bdops.transport.services.actions import (
    log_tail,
    read_all_processes,
    read_process,
    run_service_action,
    settle_service_action,
)
from bdops.transport.ssh.pool import SshPool

READ_S = 20.0
RESPONSE_S = 300.0
INTERVAL_S = 0.5
MAX_LISTED = 4
EMPTY = ["zookeeper"]
"""The children of the root in an empty ensemble."""

STOP, PLACE, START, VERIFY, TIDY = REBUILD_ACTS
HAS_DATA, RUNS, UNKNOWN = "ZK_REBUILD_DATA", "ZK_REBUILD_RUNS", "ZK_REBUILD_UNKNOWN"
RULES: Mapping[str, str] = {
    HAS_DATA: "the server has znodes. Replace them with --into-place. If that is refused because the data was lost "
    "and clients have written since, stop all servers first",
    RUNS: "the server is running but not serving, and may be the only one with the data. Inspect it, then stop it",
    UNKNOWN: "it is unknown whether the server has data",
}
"""The gate rules for a rebuild. None can be overridden."""


@dataclass(frozen=True, slots=True, kw_only=True)
class ServerInspection:
    """The current state of one server. `names` lists the root's children, and `error` says why reading failed."""

    process: ServiceProcess | None = None
    serving: bool | None = None
    names: Sequence[str] | None = None
    folders: tuple[DirectoryContents, ...] = ()
    error: str | None = None

    @property
    def placed(self) -> bool:
        return bool(self.folders) and all(f.placed for f in self.folders)

    @property
    def begun(self) -> bool:
        return any(f.aside for f in self.folders)

    @property
    def has_run(self) -> bool:
        """Whether a server has run on the installed snapshot."""
        return any(f.placed and f.non_snapshots for f in self.folders)


@dataclass(frozen=True, slots=True, kw_only=True)
class RebuildArgs(SnapshotArgs):
    """The step arguments of a rebuild.

    `stamp` is part of the directory names on the hosts, `folders` has each instance's data directories, and `lasting`
    and `lasting_digest` are the snapshot's totals (see Summary).
    """

    stamp: str
    zxid: str
    sha256: str
    folders: Mapping[str, DataDirectories]
    taken_down: tuple[str, ...]
    lasting: int
    lasting_digest: str


def rebuild_targets(
    deployment: Deployment, pool: SshPool, record: SnapshotRecord, stamp: str, summary: Summary
) -> tuple[Target, ...]:
    """Plan to stop all servers, install the snapshot, start them, compare and clean up.

    Raise Refused or StateUnknown if the gate does not pass.
    """
    folders, notes = {}, []
    for instance in deployment.instances:
        directories = data_directories.find_directories(pool, instance)
        contents = data_directories.require_usable(pool, instance, directories, alone=len(deployment.instances) == 1)
        folders[instance.name] = directories
        kept = sum(f.files for f in contents)
        size = format_size(sum(f.size_bytes for f in contents))
        what = f"{plural(kept, 'file')} ({size}) of version-2 kept in bdops-aside-{stamp}" if kept else "empty"
        notes.append(f"{ensemble.short_name(instance.name)} {' and '.join(directories.each)}: {what}")
    args = RebuildArgs(
        id=record.id,
        destination=record.destination,
        stamp=stamp,
        zxid=record.state["zxid"],
        sha256=record.state[SHA256],
        folders=folders,
        taken_down=tuple(i.name for i in deployment.instances),
        lasting=summary.lasting,
        lasting_digest=f"{summary.lasting_digest:#x}",
    )
    if reasons := gate_reasons(deployment, pool, args):
        raise refusal(reasons)
    target = Target(
        name=record.id,
        acts=(GATE, STOP, PLACE, START, VERIFY),
        role="backup",
        note=f"stop all servers, install {record.state['znodes']:,} znodes, start them; " + "; ".join(notes),
        args=as_json(args),
    )
    cleanup = replace(target, name=f"{record.id} tidy", acts=(TIDY,), rank=1, note="remove temporary files")
    return target, cleanup


def refusal(reasons: Sequence[Reason]) -> BdopsError:
    """Return the error that reports the gate's reasons at planning time."""
    kind = StateUnknown if all(r.verdict is Permission.UNKNOWN for r in reasons) else Refused
    details = "; ".join(f"{', '.join(r.objects)}: {r.harm}" for r in reasons)
    error = kind(f"nothing was changed: {details}", hint="bdops zk status", code=reasons[0].rule)
    error.data = {"reasons": list(reasons)}
    return error


def gate_reasons(deployment: Deployment, pool: SshPool, args: RebuildArgs) -> tuple[Reason, ...]:
    """Return the reasons against a rebuild. Each server must be down, empty or already rebuilt."""
    state = read_state(deployment, timeout_s=request_timeout(READ_S))
    servers = inspect_servers(deployment, pool, args, state)
    violations: dict[str, list[str]] = {}
    for name, server in servers.items():
        if rule := violated_rule(server):
            violations.setdefault(rule, []).append(f"{ensemble.short_name(name)} ({_describe(server)})")
    if unlisted := ensemble.unlisted_members(state):
        violations.setdefault(UNKNOWN, []).extend(f"{s} (not in the inventory)" for s in unlisted)
    instances = tuple(i.name for i in deployment.instances)
    return tuple(
        Reason(
            rule=rule,
            verdict=Permission.UNKNOWN if rule == UNKNOWN else Permission.REFUSE,
            objects=tuple(objects),
            harm=RULES[rule],
            instances=instances,
        )
        for rule, objects in violations.items()
    )


def violated_rule(server: ServerInspection) -> str | None:
    """Return the rule that a server violates, if any."""
    if server.error is not None or server.process is None or server.process.status.state in ("unknown", "absent"):
        return UNKNOWN
    if server.placed:
        return None
    if server.process.process is None:
        return UNKNOWN if server.serving else None
    if server.serving:
        if server.names is None:
            return UNKNOWN
        return HAS_DATA if list(server.names) != EMPTY else None
    # It passed the gate earlier, and lost its quorum when the others were stopped.
    return None if server.begun else RUNS


def _describe(server: ServerInspection) -> str:
    if server.error:
        return server.error
    if server.names and list(server.names) != EMPTY:
        others = [n for n in server.names if n not in EMPTY]
        return f"{plural(len(others), 'znode')} below the root: {format_list(sorted(others), MAX_LISTED)}"
    return server.process.status.detail if server.process else "its process is unknown"


def inspect_servers(
    deployment: Deployment, pool: SshPool, args: RebuildArgs, state: ZkState
) -> dict[str, ServerInspection]:
    """Read the process, root znodes and directories of every server. Failures are returned in `error`."""
    processes = read_all_processes(pool, deployment.instances)
    servers = {s.name: s for s in state.servers or ()}

    def inspect_one(instance: Instance) -> ServerInspection:
        process = processes[instance.name]
        if isinstance(process, BdopsError):
            return ServerInspection(error=process.message)
        server = servers.get(instance.name, Server(name=instance.name))
        try:
            contents = data_directories.inspect(pool, instance, args.folders[instance.name], args.stamp)
            names = _root_children(instance) if server.serving else None
        except BdopsError as e:
            return ServerInspection(process=process, serving=server.serving, error=e.message)
        return ServerInspection(process=process, serving=server.serving, names=names, folders=contents)

    read = read_all(
        {i.name: lambda i=i: inspect_one(i) for i in deployment.instances}, timeout_s=3 * request_timeout(READ_S)
    )
    return {
        i.name: read.values.get(i.name) or ServerInspection(error=read.unread[i.name]) for i in deployment.instances
    }


def _root_children(instance: Instance) -> list[str]:
    with session([instance], timeout_s=request_timeout(READ_S) / 2) as client:
        return sorted(client.get_children("/"))


@dataclass(frozen=True, slots=True)
class Rebuild:
    """The actions of one rebuild step."""

    deployment: Deployment
    pool: SshPool
    rules: RestartRules
    args: RebuildArgs

    def action(self, name: str, file: Callable[[], Path]) -> Action:
        """Return an action by name. Each is safe to repeat. `file` returns the local path of the snapshot."""
        actions = {
            STOP: Action(lambda _, context: self._stop(context), abandon=lambda _: self._roll_back()),
            PLACE: Action(lambda _, context: self._place(file(), context)),
            START: Action(lambda _, context: self._start_all(context)),
            VERIFY: Action(lambda _, context: self._verify(file(), context)),
            TIDY: Action(lambda *_: self._clean_up(), abandon=lambda _: self._clean_up()),
        }
        return actions[name]

    def _stop(self, context: ActionContext) -> None:
        self._on_all(lambda i: data_directories.prepare(self.pool, i, self.args.folders[i.name], self.args.stamp))
        self._stop_all(context)

    def _place(self, file: Path, context: ActionContext) -> None:
        # A server may have been started in the meantime.
        if self._not_ready(_is_down):
            self._stop_all(context)
        self._place_all(file, context)

    def _clean_up(self) -> None:
        self._on_all(lambda i: data_directories.clean_up(self.pool, i, self.args.folders[i.name], self.args.stamp))

    def _on_all(self, do: Callable[[Instance], None]) -> None:
        """Run `do` for all instances in parallel. Raise the first error after all have finished."""
        with ThreadPoolExecutor(min(16, len(self.deployment.instances))) as threads:
            for done in [threads.submit(do, i) for i in self.deployment.instances]:
                done.result()

    def _stop_all(self, context: ActionContext) -> None:
        context.waiting("all servers to stop")
        self._on_all(lambda i: self._service(i, "stop", context))
        self._await(context, "stop", _is_down)

    def _start_all(self, context: ActionContext) -> None:
        context.waiting("all servers to start")
        self._on_all(lambda i: self._service(i, "start", context))
        self._await(context, "start", lambda p: p.process is not None)
        deadline = time.monotonic() + self.rules.verify_timeout_s
        while (
            why := missing_for_quorum(state := read_state(self.deployment, timeout_s=request_timeout(READ_S)))
        ) is not None:
            if time.monotonic() > deadline:
                raise self._start_failure(state, why)
            context.waiting(why)
            context.wait(INTERVAL_S)
        leader = ensemble.leader(state)
        context.say(
            f"all {plural(len(self.deployment.instances), 'server')} are serving; the leader is "
            f"{leader.name if leader else '?'}"
        )

    def _service(self, instance: Instance, verb: str, context: ActionContext) -> None:
        """Stop or start one server if necessary, after waiting for any command left by an earlier run."""
        act_id, timeout_s = f"zk-{self.args.stamp}.{verb}", self.rules.act_timeout_s
        if read_detached(self.pool, instance.host, act_id, timeout_s=request_timeout(READ_S)).state != "absent":
            settle_service_action(self.pool, instance, act_id, timeout_s=timeout_s)
        if (read_process(self.pool, instance).process is not None) == (verb == "stop"):
            run_service_action(self.pool, instance, verb, act_id, timeout_s=timeout_s, say=context.waiting)

    def _await(self, context: ActionContext, verb: str, ready: Callable[[ServiceProcess], bool]) -> None:
        deadline = time.monotonic() + self.rules.act_timeout_s
        while pending := "; ".join(f"{ensemble.short_name(n)}: {why}" for n, why in self._not_ready(ready).items()):
            if time.monotonic() > deadline:
                raise OperationFailed(f"the {verb} had no effect on {pending}", code="NOT_BACK")
            context.waiting(f"the {verb} of {pending}")
            context.wait(INTERVAL_S)

    def _not_ready(self, ready: Callable[[ServiceProcess], bool]) -> dict[str, str]:
        """Return the servers that are not ready or cannot be read, each with the reason."""
        read = read_all_processes(self.pool, self.deployment.instances)
        return {
            name: service.message if isinstance(service, BdopsError) else service.status.detail
            for name, service in read.items()
            if isinstance(service, BdopsError) or not ready(service)
        }

    def _start_failure(self, state: ZkState, why: str) -> OperationFailed:
        down = next((s.name for s in ensemble.all_servers(state) if not s.serving), self.deployment.instances[0].name)
        tail: tuple[str, ...] = ()
        with suppress(BdopsError):
            tail = log_tail(self.pool, next(i for i in self.deployment.instances if i.name == down))
        return OperationFailed(
            f"the ensemble is not serving {format_duration(self.rules.verify_timeout_s)} after its start: {why}",
            where=down,
            hint=f"The server's log ends with: {tail[-1] if tail else '(nothing)'}",
            code="NOT_BACK",
        )

    def _place_all(self, file: Path, context: ActionContext) -> None:
        args = self.args
        # Read the file once. Each host verifies its own copy.
        snapshot = data_directories.require_unchanged(file, args.sha256)
        for instance in self.deployment.instances:
            context.waiting(f"the snapshot to be written on {instance.host.name}")
            context.wait(0)
            folders = self.args.folders[instance.name]
            data_directories.install_snapshot(
                self.pool, instance, folders, self.args.stamp, snapshot, int(args.zxid, 16)
            )
            context.say(
                f"{ensemble.short_name(instance.name)}: {folders.data}/version-2 contains only {args.id}; "
                f"the old data is in {' and '.join(f'{f}/bdops-aside-{self.args.stamp}' for f in folders.each)}"
            )

    def _verify(self, file: Path, context: ActionContext) -> None:
        """Compare every server's tree with the snapshot. Raise OperationFailed if one differs."""
        wrong: dict[str, str] = {}
        newer = 0
        for instance in self.deployment.instances:
            comparison = retry_rate_limited(
                lambda i=instance: self._tree(i, file),  # type: ignore[misc]
                f"{ensemble.short_name(instance.name)} to write a snapshot",
                context,
            )
            newer = max(newer, comparison.newer)
            if why := comparison.wrong(self.args):
                wrong[instance.name] = why
        if wrong:
            raise OperationFailed(
                f"the tree differs from the snapshot: "
                f"{'; '.join(f'{ensemble.short_name(n)}: {w}' for n, w in wrong.items())}",
                where=self.deployment.name,
                hint=f"`{command('bdops zk snapshot diff', self.args.id)}` shows what differs.",
                code="RESTORE_DIFFERS",
            )
        servers = f"all {plural(len(self.deployment.instances), 'server')}"
        znodes = f"its {self.args.lasting:,} non-ephemeral znodes"
        if newer:
            context.say(f"{servers} started with {znodes}; clients have changed {plural(newer, 'znode')} since then")
        else:
            context.say(f"{servers} have {znodes}, digest {self.args.lasting_digest}")
        context.say(STALE_CLIENTS)

    def _tree(self, instance: Instance, file: Path) -> Comparison:
        try:
            with file.open("rb") as wanted, snapshot_stream(endpoint_of(instance), timeout_s=RESPONSE_S) as stream:
                return compare(SnapshotReader(wanted), SnapshotReader(stream), self._last_old_zxid())
        except Damaged as e:
            raise OperationFailed(f"the server sent an invalid snapshot: {e}", where=instance.name) from None
        except OSError as e:
            raise ConfigError(f"the snapshot cannot be read: {e.strerror or e}", where=str(file)) from None

    def _last_old_zxid(self) -> int:
        """Return the highest zxid that cannot belong to a write after the rebuild.

        An ensemble starts a new epoch, so old transactions replayed from an overlooked log directory do not count as
        new writes.
        """
        zxid = int(self.args.zxid, 16)
        return zxid if len(self.deployment.instances) == 1 else zxid | 0xFFFFFFFF

    def _roll_back(self) -> str | None:
        """Roll back unless a server has run on the snapshot, and describe the resulting state.

        Raise OperationFailed if some servers have run with the snapshot while others do not have it.
        """
        servers = inspect_servers(
            self.deployment, self.pool, self.args, read_state(self.deployment, timeout_s=request_timeout(READ_S))
        )
        unread = {n: server.error for n, server in servers.items() if not server.folders}
        if unread:
            name, why = next(iter(unread.items()))
            raise OperationFailed(
                f"the state of its data directories is unknown: {why}", where=name, code="RESTORE_UNKNOWN"
            )
        placed = [n for n, server in servers.items() if server.placed]
        live = [n for n, server in servers.items() if server.placed and (server.has_run or _runs(server))]
        if live and len(placed) < len(servers):
            raise StepBlocked(
                f"{', '.join(map(ensemble.short_name, live))} ran with the snapshot, but "
                f"{', '.join(ensemble.short_name(n) for n in servers if n not in placed)} do not have it; "
                f"the restore must be finished",
                where=self.deployment.name,
                hint="bdops jobs resume",
                code="RESTORE_HALF_DONE",
            )
        if live:
            self._clean_up()
            return (
                f"all servers have {self.args.id}, and {len(live)} of {len(servers)} have run with it; nothing "
                f"was rolled back: the old data is in bdops-aside-{self.args.stamp} in their data directories; "
                "`bdops zk status` shows their state"
            )
        self._on_all(lambda i: data_directories.roll_back(self.pool, i, self.args.folders[i.name], self.args.stamp))
        down = [ensemble.short_name(n) for n, server in servers.items() if not _runs(server)]
        return f"all data directories are unchanged; stopped: {', '.join(down) or 'none'} (bdops zk start)"


def _is_down(service: ServiceProcess) -> bool:
    return service.process is None and service.status.state in ("stopped", "failed")


def _runs(server: ServerInspection) -> bool:
    return server.process is not None and server.process.process is not None


def missing_for_quorum(state: ZkState) -> str | None:
    """Return what is missing until all servers serve under one leader, or None."""
    down = [ensemble.short_name(s.name) for s in ensemble.all_servers(state) if not s.serving or s.read_only]
    if down:
        return f"{', '.join(down)} to serve"
    return None if len(ensemble.leaders(state)) == 1 else "one leader"


@dataclass(slots=True)
class Comparison:
    """A server's tree compared with the snapshot. `newer` counts the znodes that clients have changed since."""

    summary: Summary
    newer: int = 0
    unexplained: list[str] = field(default_factory=list)

    def wrong(self, wanted: RebuildArgs) -> str | None:
        """Describe how the tree differs from the snapshot, or return None if later writes explain all differences."""
        if self.unexplained:
            return "; ".join(self.unexplained[:MAX_LISTED])
        pairs = {
            "lasting": (self.summary.lasting, wanted.lasting),
            "lasting_digest": (f"{self.summary.lasting_digest:#x}", wanted.lasting_digest),
        }
        mismatches = [
            f"{name} {actual} instead of {right}" for name, (actual, right) in pairs.items() if actual != right
        ]
        return "; ".join(mismatches) if mismatches and not self.newer else None


def compare(snapshot: SnapshotReader, server: SnapshotReader, zxid: int) -> Comparison:
    """Compare the non-ephemeral znodes of a snapshot with those of a server that started from it.

    A znode that was created or written later has an mzxid after `zxid`, and the parent of a deleted one has such a
    pzxid. An ACL change leaves no zxid, so it always counts as unexplained.
    """
    touched: set[bytes] = set()
    comparison = Comparison(server.summary)

    def watched() -> Iterator[Node]:
        for node in server:
            if node.pzxid > zxid:
                touched.add(node.path)
            if node.mzxid > zxid and not node.ephemeral and not node.path.startswith(SYSTEM):
                comparison.newer += 1
            yield node

    with diff_trees(snapshot, watched()) as both:
        for difference in both.differences():
            if not _is_newer(difference, zxid, touched):
                comparison.unexplained.append(f"{difference.path}: {difference.change}")
            elif difference.mzxid_after is None:
                comparison.newer += 1
    return comparison


def _is_newer(difference: Difference, zxid: int, touched: set[bytes]) -> bool:
    if difference.mzxid_after is not None:
        return difference.change.split() != ["acl"] and int(difference.mzxid_after, 16) > zxid
    path = difference.path.rstrip("/").encode()
    while path:
        path = path.rpartition(b"/")[0]
        if path in touched:
            return True
    return False
