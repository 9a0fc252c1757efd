"""Checks of the nodes."""

from __future__ import annotations

import re
from collections import Counter
from collections.abc import Iterator, Mapping, Sequence
from statistics import median

from bdops.checks.engine import NOT_REPORTED
from bdops.checks.model import Check, Finding, Limits, Metric, Severity, Threshold, Verdict
from bdops.components.yarn.checks.app_failures import failure_of
from bdops.components.yarn.checks.logs import why_left_out
from bdops.components.yarn.checks.node_notices import odd_labels, odd_use
from bdops.components.yarn.checks.notices import look, worth_a_look
from bdops.components.yarn.facts import (
    DRAINED,
    DRAINING,
    REGISTERED,
    YOUNG_S,
    Worker,
    host_of,
    long_runs,
    not_included,
    workers,
)
from bdops.components.yarn.log_lines import LOG_RULES
from bdops.components.yarn.state import App, NodeManager, YarnState
from bdops.core.indexes import group_by, per_state
from bdops.core.model import is_ip
from bdops.core.shell import command
from bdops.core.units import format_duration, format_list, plural
from bdops.logs.check import advice_from_logs, hint_from_logs
from bdops.logs.matcher import match_job_error

SHARE = Threshold("share", "%", 0, 30)
FEWEST_ENDED = 10
"""With fewer ended containers a share of failures says nothing."""
TIMES_THE_OTHERS = 5
NEARLY_ALL = 80
"""Percent of failed containers. Not 100: a master that fails has its other containers killed."""
SELDOM_S = 3600
"""Containers of streaming jobs never complete. Where such run, a failure in so long is no sign of a broken node."""
_DRAIN = "`bdops yarn drain NODE`, then read its log"
_NO_BETTER_NODE = (
    "no other node is known to do better, so a drain does not help. Find the first failed container in the "
    "NodeManager's log: `bdops yarn log FILE`.\nIf those of one application fail, read `yarn logs -applicationId ID`. "
    "If all do, look at JAVA_HOME, the users, container-executor and the rights of yarn.nodemanager.local-dirs"
)
_BAD_DIRS = re.compile(r"\d+/\d+ (?:local|log)-dirs")
_RELEASED = re.compile(r"exitCode: -100\b|released on a \*lost\* node")
"""YARN says so of each node that leaves with containers, also of one that is drained or unhealthy."""
_EXECUTOR_FAILED = (
    "container-executor failed, or a container ended with one of its exit codes. The NodeManager's log tells which. "
    "It stays unhealthy until `bdops yarn restart NODE`"
)
_RUNS = (
    "the NodeManager runs: does its yarn-site.xml name the ResourceManagers, and does it reach their port 8031? "
    "`bdops yarn log FILE` explains its log. Just after a failover, wait some seconds"
)
_INCLUDE = "add it there on each ResourceManager, run `yarn rmadmin -refreshNodes` once no node drains"
_NOT_OURS = (
    "was it taken away on purpose, or as a spot host? Then nothing is to mend: YARN forgets it at the next failover. "
    "If it should work, look at its host, and add it to the inventory"
)
_NOT_THE_DISKS = (
    "no folder is named. Run the node's health script there as YARN's user: the node is back when that passes. If it "
    "has none, read the NodeManager's log, then `bdops yarn restart NODE`"
)
_SCRIPT_HANGS = (
    "its health script did not end in time. Run it there as YARN's user, and see what it waits for: often a disk or a "
    "mount that hangs. The node is back when it passes"
)
_DISKS = {
    r"Read-only file system|Input/output error": (
        "the disk is broken or read-only: `dmesg -T` on the node. Mend it, or take it out of "
        "yarn.nodemanager.local-dirs and log-dirs, then `bdops yarn restart NODE`"
    ),
    r"not (?:writable|readable|executable)|Permission denied|Not a directory|Cannot create directory": (
        "a folder cannot be used. `namei -l PATH` on the node shows its owner and mode, and `findmnt -T PATH` whether "
        "its disk is mounted, and read-only. The NodeManager takes it back by itself"
    ),
    r"usable space is below|used space above|free space below|No space left": (
        "make room on those disks: from 90 % full they count as bad. `du -x` shows whether `usercache`, logs or HDFS "
        "fill them. The node takes them back within two minutes.\nDelete nothing below `appcache` of an application "
        "that runs. The limit is yarn.nodemanager.disk-health-checker.max-disk-utilization-per-disk-percentage"
    ),
}
_DISKS_UNTOLD = (
    "mostly the disks are over 90 % full: `df -h` on the node tells, and then make room. If they are not, look at the "
    "folders' owner, and at `dmesg -T`. The node takes them back by itself"
)
_NO_NODE = (
    "no NodeManager has registered. Do they run? If so, `bdops yarn log FILE` explains the log of one: it may look for "
    "the ResourceManager at 0.0.0.0, be too small, or be refused"
)
_LOCALHOST = (
    "no other host finds a node by that name, and all that have it count as one. Mend /etc/hosts so that `hostname -f` "
    "gives its real name and address, then restart the NodeManager"
)
SILENT_S = 600
"""A node looks at its disks every two minutes, and tells when it did."""


def _counted(state: YarnState) -> list[Worker]:
    """Those that should work: not who was taken out on purpose."""
    return [w for w in workers(state) if w.state != DRAINED and (w.expected or w.state != "SHUTDOWN")]


def _failed_on(state: YarnState, worker: Worker) -> list[App]:
    """The failed applications whose last master was on this node."""
    return [app for name in sorted(worker.spellings) for app in _failed_by_host(state).get(name, ())]


@per_state
def _failed_by_host(state: YarnState) -> dict[str, list[App]]:
    failed = (app for app in (state.ended.failed if state.ended else ()) if app.node)
    return group_by(failed, lambda app: str(app.node).lower())


def _took_along(state: YarnState, worker: Worker) -> str:
    """One such failure is too few for YARN_APPS_FAILING, and still what its owner asks about."""
    ids = [a.id for a in _failed_on(state, worker) if _RELEASED.search(a.diagnostics)]
    return f"; {format_list(ids, 3)} failed when it left, as the master was there" if ids else ""


def _by_share(
    limits: Limits, bad: Sequence[tuple[Worker, str]], of: int
) -> tuple[tuple[Finding, ...], tuple[Metric, ...]]:
    share = 100 * len(bad) / of if of else 0
    severity = limits["share"].severity(share)
    findings = tuple(Finding(w.name, severity, why, w.blames) for w, why in bad if severity is not Severity.OK)
    return findings, (limits["share"].metric(share), Metric("nodes", len(bad)))


def _why_lost(worker: Worker) -> str | None:
    answers = worker.own is not None and worker.own.error is None
    if worker.state in REGISTERED:
        return f"its NodeManager does not run; YARN still has it as {worker.state}" if worker.ended else None
    said = f"YARN has it as {worker.state}" if worker.state else "the ResourceManager does not know it"
    if not worker.expected:
        return f"{said}; it is not in the inventory"
    return said + (", though its NodeManager answers" if answers else "; its NodeManager does not run" * worker.ended)


def nodes_lost(state: YarnState, limits: Limits) -> Verdict:
    counted = _counted(state)
    if not counted:
        cure = "all are drained or shut down: `bdops yarn nodes`, then `bdops yarn start`" if state.nodes else _NO_NODE
        return Verdict("YARN has no node that works", severity=Severity.CRITICAL, hint=cure)
    lost = [(w, why + _took_along(state, w)) for w in counted if (why := _why_lost(w))]
    findings, metrics = _by_share(limits, lost, len(counted))
    silent = tuple(
        Finding(w.name, Severity.UNKNOWN, f"YARN has it as {w.state}, and bdops cannot ask it: {w.own.error}", w.blames)
        for w in counted
        if w.state in REGISTERED and w.own and w.own.error and not w.ended
    )
    summary = (
        f"{len(lost)} of {plural(len(counted), 'node')} lost" if lost else f"{plural(len(counted), 'node')}, none lost"
    )
    hint = _way_back(state, [w for w, _ in lost]) if lost else None
    summary += f"; {len(silent)} could not be asked" * bool(silent)
    summary += "" if lost or silent else worth_a_look(_odd(state, counted))
    return Verdict(summary, findings + silent, metrics, hint=hint)


def _odd(state: YarnState, counted: Sequence[Worker]) -> Iterator[str]:
    """What is worth a look of nodes that run, and pages nobody."""
    running = [(w.name, w.node) for w in counted if w.node and w.state == "RUNNING"]
    hosts = Counter(node.host for _, node in running)
    # A file may have a node by an address that DNS has not told in time.
    by_address = any(is_ip(name) for file in state.included or () for name in file.names)
    working = (w for w in counted if w.takes_work and w.node and (w.node.addresses or not by_address))
    if lacking := not_included(state, working):
        said = "it works, and the include file lacks it: YARN throws it out when it next reads that file"
        yield look(format_list((w.name for w in lacking), 3), said, f"If that is not meant, {_INCLUDE}")
    if new := [w.name for w in counted if w.state == "NEW"]:
        advice = "that takes a moment. If it lasts, the ResourceManager is behind or hangs: `jstack PID`"
        yield look(format_list(new, 3), "it has registered, and is still NEW: it gets no work", advice)
    for name, node in running:
        age_s = (state.taken_at - node.health_at).total_seconds() if node.health_at else 0
        if node.size_mb == 0 or node.used_cores == node.free_cores == 0:
            said = f"it offers no {'memory' if node.size_mb == 0 else 'cores'}"
            yield look(name, said, "`yarn rmadmin -updateNodeResource`, or `bdops yarn restart NODE`")
        elif len(counted) > 1 and _is_local(node.host):
            yield look(name, f"it has registered as {node.host}", _LOCALHOST)
        elif hosts[node.host] > 1:
            yield look(name, "YARN has its host twice, as for ten minutes after a restart on another port")
        elif abs(age_s) >= SILENT_S:
            said = f"its last report of health is {format_duration(abs(age_s))} {'old' if age_s > 0 else 'ahead'}"
            yield look(name, said, "Compare its clock. If that is right, its check of the disks may hang: `jstack PID`")
    versions = Counter(node.version for _, node in running if node.version)
    if len(versions) > 1:
        rarest = versions.most_common()[-1][0]
        yield look(
            format_list((name for name, node in running if node.version == rarest), 3), f"only these run {rarest}"
        )
    up_s = {w.name: (state.taken_at - w.own.started_at).total_seconds() for w in counted if w.own and w.own.started_at}
    if young := {name: age for name, age in up_s.items() if 0 <= age < YOUNG_S}:
        said = f"the NodeManager started {format_duration(min(young.values()))} ago"
        yield look(format_list(young, 3), f"{said}. If nobody did that, its log says why it ended")
    yield from odd_labels(state)
    yield from odd_use([node for _, node in running])


def _is_local(host: str) -> bool:
    return host.startswith(("localhost", "127.0.0.", "127.0.1."))


def _way_back(state: YarnState, lost: Sequence[Worker]) -> str | None:
    """What to do about lost nodes, those of the inventory first; None where the check's own text says it."""
    ours = {w.instance: w for w in lost if w.instance}
    if not ours:
        return _NOT_OURS
    running = why_left_out(state)
    local = [w for w in workers(state) if w.node and not w.expected and w.takes_work and _is_local(w.node.host)]
    if local and any(w.node is None and not w.ended for w in ours.values()):
        return f"a NodeManager has registered as {local[0].name}:\n{_LOCALHOST}"
    ids = Counter(n.node_id for n in state.nodemanagers or () if n.node_id)
    if twice := [w.own.node_id for w in ours.values() if w.own and w.own.node_id and ids[w.own.node_id] > 1]:
        return f"several NodeManagers call themselves {twice[0]}, and count as one: give each host a name of its own"
    if lacking := not_included(state, ours.values()):
        return f"the include file lacks {format_list(w.name for w in lacking)}: {_INCLUDE}, and start the NodeManager"
    return (
        hint_from_logs(state.logs, LOG_RULES, ours.keys() - running.keys())
        or advice_from_logs({name: why for name, why in running.items() if why and name in ours})
        or (_RUNS if all(w.own and w.own.error is None for w in ours.values()) else None)
        or _no_answer(state, list(ours.values()))
    )


def _no_answer(state: YarnState, lost: Sequence[Worker]) -> str | None:
    """A process that has ended refuses connections. Silence is a host, a network or a process that hangs."""
    if not all(w.own and w.own.error_kind == "silent" for w in lost):
        return None
    racks = {w.node.rack if w.node else None for w in lost}
    working = {n.rack for n in state.nodes or () if n.state == "RUNNING"}
    if len(lost) > 1 and len(racks) == 1 and all(racks) and working and not racks & working:
        return f"all nodes of the rack {racks.pop()} are silent: look at its switch and its power first"
    return "bdops gets no answer either: is its host up, and reached? If so, the NodeManager hangs: `jstack PID`"


def nodes_unhealthy(state: YarnState, limits: Limits) -> Verdict:
    counted = _counted(state)
    bad = [(w, w.node.health or "it gives no reason") for w in counted if w.node and w.state == "UNHEALTHY"]
    bad = [(w, why + _took_along(state, w)) for w, why in bad]
    summary = f"{len(bad)} of {plural(len(counted), 'node')} unhealthy"
    return Verdict(summary, *_by_share(limits, bad, len(counted)), hint=_cure([why for _, why in bad]))


def _cure(reasons: Sequence[str]) -> str | None:
    """What to do about these reports of health: each kind once."""
    return "\n".join(dict.fromkeys(map(_cure_of, reasons))) or None


def _cure_of(report: str) -> str:
    if "Container Executor reached unrecoverable" in report:
        return _EXECUTOR_FAILED
    if _BAD_DIRS.search(report):
        return "\n".join(advice for sign, advice in _DISKS.items() if re.search(sign, report)) or _DISKS_UNTOLD
    return _SCRIPT_HANGS if "health script timed out" in report else _NOT_THE_DISKS


def local_dirs(state: YarnState, limits: Limits) -> Verdict:
    findings = tuple(
        Finding(w.name, Severity.WARNING, w.node.health, w.blames)
        for w in workers(state)
        if w.node and w.state in ("RUNNING", DRAINING) and _BAD_DIRS.search(w.node.health)
    )
    if not findings:
        return Verdict("no running node reports a bad folder")
    return Verdict(
        f"{plural(len(findings), 'running node')} with a bad folder", findings, hint=_cure([f.detail for f in findings])
    )


def node_draining(state: YarnState, limits: Limits) -> Verdict:
    out = [w for w in workers(state) if w.state == DRAINING or (w.state == DRAINED and w.expected)]
    if not out:
        return Verdict("no node is draining or drained")
    findings = tuple(
        Finding(w.name, Severity.WARNING, _how_far(state, w) + _took_along(state, w), w.blames) for w in out
    )
    undrain = command("bdops yarn undrain", *(w.name for w in out[:3]))
    hint = (
        f"if they are to work again: `{undrain}`. Take those that are "
        "gone for good out of the inventory. Restart no ResourceManager while a node drains"
    )
    if any(w.state == DRAINING for w in out):
        hint += (
            "\nA drain ends with the last application that ran there, or at its timeout. `yarn rmadmin -refreshNodes` "
            "without -g ends all drains at once, and kills what is left there"
        )
    if lacking := not_included(state, out):
        hint = (
            f"the include file lacks {format_list(w.name for w in lacking)}. If that is not meant, "
            f"{_INCLUDE}.\nThen, {hint}"
        )
    return Verdict(f"taken out of service: {format_list(w.name for w in out)}", findings, hint=hint)


def _how_far(state: YarnState, worker: Worker) -> str:
    if worker.state == DRAINED or worker.node is None:
        return "it is drained, and still in the inventory: the exclude file has it, or the include file lacks it"
    if worker.node.containers == 0:
        running = sorted((a for a in state.apps or () if a.state == "RUNNING"), key=lambda a: -(a.age_s or 0))
        oldest = f" (the oldest that run: {format_list((a.id for a in running), 2)})" if running else ""
        return f"it is draining: no container is left, and YARN waits for the applications that ran there{oldest}"
    left = f": {plural(worker.node.containers, 'container')} left" if worker.node.containers else ""
    return f"it is draining{left}{long_runs(state, [worker])}"


def _completes_none(state: YarnState, instance: str) -> bool:
    """Whether a node has done no work since its start. That needs no other node to compare it with."""
    own = next(n for n in state.nodemanagers or () if n.instance == instance)
    if own.completed != 0:
        return False
    # A node of a cluster of streams may have no container for a while.
    is_at_work = state.nodes is None or any(node.containers for node in state.nodes)
    up_s = (state.taken_at - own.started_at).total_seconds() if own.started_at else 0
    return not (is_at_work and up_s > SELDOM_S * (own.failed or 0))


def node_fails_all(state: YarnState, limits: Limits) -> Verdict | None:
    answering = [n for n in state.nodemanagers or () if n.error is None]
    if not answering:
        return None
    ended = {n.instance: (n.completed or 0) + (n.failed or 0) + (n.killed or 0) for n in answering}
    shares = {n.instance: 100 * (n.failed or 0) / ended[n.instance] for n in answering if ended[n.instance]}
    findings = [
        Finding(host_of(n.instance), Severity.UNKNOWN, f"its counters: {n.untold or NOT_REPORTED}", (n.instance,))
        for n in answering
        if n.failed is None
    ]
    unknown = len(findings)
    errors: list[tuple[str, str]] = []
    for name, share in shares.items():
        severity = limits["failed"].severity(share)
        if severity is Severity.OK or ended[name] < FEWEST_ENDED:
            continue
        usual = median(other for one, other in shares.items() if one != name) if len(shares) > 1 else None
        in_vain = share >= NEARLY_ALL and _completes_none(state, name)
        if in_vain or (usual is not None and share >= TIMES_THE_OTHERS * usual):
            detail = f"{share:.0f}% of {ended[name]} containers failed since its start"
            detail += ", and none completed" if in_vain else ""
            detail += "" if usual is None else f"; on the other nodes {usual:.0f}%"
            if apps := [a for w in workers(state) if w.instance == name for a in _failed_on(state, w)]:
                detail += f"; the master of {apps[-1].id} failed there: {failure_of(apps[-1])}"
                errors.append((host_of(name), apps[-1].diagnostics))
            findings.append(Finding(host_of(name), severity, detail, (name,)))
    bad = len(findings) - unknown
    summary = (
        f"most containers fail on {plural(bad, 'node')}" if bad else "no node fails far more containers than others"
    )
    step = _NO_BETTER_NODE if bad and bad == len(shares) else _DRAIN
    named = {rule.advice: name for name, error in reversed([*errors]) if (rule := match_job_error(error, LOG_RULES))}
    hint = "\n".join((step, *(f"{name}: {advice}" for advice, name in reversed(named.items()) if advice != step)))
    hint = hint if errors or step != _DRAIN else None
    return Verdict(summary + ("" if findings else worth_a_look(_kills(answering, ended))), tuple(findings), hint=hint)


def _kills(nodes: Sequence[NodeManager], ended: Mapping[str, int]) -> Iterator[str]:
    """Masters have most of their containers killed when they are done: only a node that stands out tells."""
    shares = {n.instance: 100 * (n.killed or 0) / ended[n.instance] for n in nodes if ended[n.instance] >= FEWEST_ENDED}
    usual = median(shares.values()) if shares else 0
    for name in (name for name, share in shares.items() if share >= max(NEARLY_ALL, TIMES_THE_OTHERS * usual)):
        detail = f"{shares[name]:.0f}% of its containers were killed since its start; on the usual node {usual:.0f}%"
        yield look(host_of(name), detail, "its log says by whom: `bdops yarn log FILE`. Compare its yarn-site.xml")


CHECKS: tuple[Check[YarnState], ...] = (
    Check(
        "YARN_NODES_LOST",
        nodes_lost,
        needs=("nodes",),
        uses=("nodemanagers", "logs", "ended", "included"),
        thresholds=(SHARE,),
    ),
    Check("YARN_NODES_UNHEALTHY", nodes_unhealthy, needs=("nodes",), uses=("ended",), thresholds=(SHARE,)),
    Check("YARN_LOCAL_DIRS", local_dirs, needs=("nodes",)),
    Check("YARN_NODE_DRAINING", node_draining, needs=("nodes",), uses=("ended", "apps", "included")),
    Check(
        "YARN_NODE_FAILS_ALL",
        node_fails_all,
        needs=("nodemanagers",),
        uses=("figures", "nodes", "ended"),
        thresholds=(Threshold("failed", "%", 50, None),),
    ),
)
