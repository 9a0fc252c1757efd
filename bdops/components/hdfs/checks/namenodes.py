"""Checks of the NameNodes and their failover controllers."""

from __future__ import annotations

from math import inf

from bdops.checks.engine import NOT_REPORTED
from bdops.checks.model import Check, Finding, Limits, Metric, Severity, Threshold, Verdict
from bdops.components.hdfs.checks.logs import by_logs
from bdops.components.hdfs.checks.namenode_advice import (
    CHECKPOINT_NOW,
    RESTORE,
    WHO_ASKS,
    for_checkpoints,
    for_down,
    for_queue,
    of_two_active,
    without_active,
)
from bdops.components.hdfs.facts.safe_mode import one_line, safe_mode_of
from bdops.components.hdfs.facts.status import HdfsView, severity_of
from bdops.components.hdfs.settings import HdfsRules
from bdops.components.hdfs.state import HdfsState, NameNodeState
from bdops.core.units import format_duration, format_size, plural

UNTOLD = (
    "`hdfs dfsadmin -fs hdfs://STANDBY:8020 -report` shows whom it knows; the log of a DataNode that is not there says "
    "why, and a restart of that DataNode registers it"
)

NO_EDITS = (
    "do not restart or stop the active NameNode. The log of the standby says why it cannot read them "
    "(`EditLogTailer`): it does not reach the JournalNodes, or a shared folder is not mounted there. If that is "
    "mended, and it still reads none: restart the standby"
)
OBSERVER = (
    "see that dfs.ha.tail-edits.in-progress is true on all NameNodes and JournalNodes: without it an observer gets "
    "edits every two minutes alone. If it is: it is too busy, see HDFS_RPC_QUEUE, or a JournalNode is slow, see "
    "HDFS_JOURNAL_LAG. If reads fail meanwhile, restart it: clients ask another one until it has read the edits"
)

KEPT_EDITS = 2_000_000
"""Edits are kept from a million before the last image but one (dfs.namenode.num.extra.edits.retained), and an image is
made with every million (dfs.namenode.checkpoint.txns)."""
TOO_OLD = (
    "it serves; do not just restart it. Stop it, run `hdfs namenode -bootstrapStandby` on its host, which gets it a "
    "new image, then start it; but not while a rolling upgrade is under way. The log of the standby that makes the "
    "checkpoints says why it got none: `TransferFsImage`"
)
NONE_ANSWERS = "see HDFS_NAMENODE_DOWN"
PAUSES_OF_START = 5
"""So many long pauses the loading of a large image may have."""
WAIT_FOR_IT = "wait, and do not restart it: it would begin to load anew"


def _nodes(state: HdfsState) -> tuple[NameNodeState, ...]:
    return state.namenodes or ()


def _active(state: HdfsState) -> list[NameNodeState]:
    return [n for n in _nodes(state) if n.state == "active"]


def _started(state: HdfsState) -> list[NameNodeState]:
    """Those that answer and have loaded their image: of the others HDFS_NAMENODE_DOWN speaks."""
    return [n for n in _nodes(state) if not n.error and n.state != "initializing"]


def _unknown(node: NameNodeState, what: str) -> Finding:
    reason = node.error or node.http_error or NOT_REPORTED
    return Finding(node.instance, Severity.UNKNOWN, f"{what} is not known: {reason}", (node.instance,))


def _namenode_down(state: HdfsState, limits: Limits) -> Verdict:
    nodes = _nodes(state)
    if not nodes:
        return Verdict("the inventory has no NameNode", severity=Severity.UNKNOWN)
    # With an active one and a standby left the next failure stops nothing.
    spare = bool(_active(state)) and any(n.state == "standby" and not n.safe_mode for n in nodes)
    findings = []
    for n in nodes:
        if n.error:
            severity = Severity.WARNING if spare else Severity.CRITICAL
            findings.append(Finding(n.instance, severity_of(n, severity), n.error, (n.instance,)))
        elif n.state == "initializing":
            detail = "it is still starting" + (f": {n.not_ready_reason}" if n.not_ready_reason else "")
            findings.append(Finding(n.instance, Severity.WARNING, detail, (n.instance,)))
    up = sum(1 for n in nodes if n.state and n.state != "initializing")
    return Verdict(
        f"{up} of {plural(len(nodes), 'NameNode')} answer",
        tuple(findings),
        (Metric("namenodes_up", up), Metric("namenodes", len(nodes))),
        hint=_for_down(state) if any(n.error for n in nodes) else WAIT_FOR_IT,
    )


def _for_down(state: HdfsState) -> str | None:
    told = by_logs(state, (n.instance for n in _nodes(state) if n.error))
    if told and state.rolling_upgrade and state.rolling_upgrade.under_way:
        # HDFS-17396, as in for_down.
        return f"{told}. A rolling upgrade is under way: start it with `-rollingUpgrade started`, never without"
    return told or for_down(state)


def _one_active(state: HdfsState, limits: Limits) -> Verdict:
    nodes, active = _nodes(state), _active(state)
    metrics = (Metric("active", len(active)),)
    if len(active) == 1:
        return Verdict(f"{active[0].instance} is active", (), metrics)
    said = ", ".join(f"{n.instance} is {n.state or 'unreachable'}" for n in nodes) or "the inventory has none"
    if active:
        findings = tuple(
            Finding(n.instance, Severity.CRITICAL, "says that it is active, as another does", (n.instance,))
            for n in active
        )
        summary = f"{len(active)} NameNodes say that they are active: {said}"
        return Verdict(summary, findings, metrics, hint=of_two_active(state))
    findings = tuple(
        Finding(n.instance, severity_of(n, Severity.CRITICAL), n.state or n.error or "unknown", (n.instance,))
        for n in nodes
        if n.state != "observer"
    )
    if any(n.error_kind == "refused" for n in nodes):
        of_refused = tuple(f for f in findings if f.severity is Severity.UNKNOWN)
        return Verdict("which NameNode is active is not known", of_refused, severity=Severity.UNKNOWN)
    summary = f"no NameNode is active: {said}"
    # JournalNodes that are down come first, whatever the NameNodes' logs say.
    ended = all(n.error_kind == "not_running" for n in nodes) and not any(j.error for j in state.journalnodes or ())
    hint = (by_logs(state, (n.instance for n in nodes)) if ended else None) or without_active(state)
    return Verdict(summary, findings, metrics, severity=Severity.CRITICAL, hint=hint)


def _safe_mode(state: HdfsState, limits: Limits) -> Verdict:
    findings = []
    advice: dict[str, None] = {}
    view = HdfsView(state)
    answering = _started(state)
    for n in answering:
        if held := safe_mode_of(view, n):
            severity = Severity.CRITICAL if n.state == "active" else Severity.WARNING
            detail = f"{n.state}, in safe mode: {held.detail.rstrip('.')}"
            findings.append(Finding(n.instance, severity, detail, held.waits_for or (n.instance,)))
            advice[held.advice] = None
        elif n.safe_mode is None:
            findings.append(_unknown(n, "whether it is in safe mode"))
    if not answering:
        return Verdict("no NameNode answers", severity=Severity.UNKNOWN, hint=NONE_ANSWERS)
    count = sum(1 for n in answering if n.safe_mode)
    return Verdict(
        f"{plural(count, 'NameNode')} in safe mode",
        tuple(findings),
        (Metric("in_safe_mode", count),),
        hint="; ".join(advice) or None,
    )


def _standby_lag(state: HdfsState, limits: Limits) -> Verdict:
    standbys = [n for n in _nodes(state) if n.state in ("standby", "observer")]
    known = max((n.reported_datanodes or 0 for n in _active(state)), default=0)
    written = max((n.last_txid for n in _active(state) if n.last_txid is not None), default=None)
    findings, lags = [], []
    hint = None
    unread = limits["edits_age"]
    unread_s = min((s for s in (unread.warning, unread.critical) if s is not None), default=inf)
    view = HdfsView(state, HdfsRules(standby_edits_age_s=unread_s))
    for n in standbys:
        if foreign := view.why_foreign(n.instance):
            findings.append(Finding(n.instance, Severity.CRITICAL, foreign, (n.instance,)))
            hint = (
                "only if the active NameNode has your files: stop this one, copy its name directories, then "
                "`hdfs namenode -bootstrapStandby` on its host, which erases its own namespace"
            )
            continue
        if not n.safe_mode and n.ready is False:
            reason = one_line(n.not_ready_reason) or "it does not say why"
            findings.append(Finding(n.instance, Severity.WARNING, f"could not take over: {reason}", (n.instance,)))
        elif not n.safe_mode and n.reported_datanodes is not None and n.reported_datanodes < known:
            detail = (
                f"{plural(n.reported_datanodes, 'DataNode')} told it of their blocks, and {known} told the active "
                "NameNode: after a failover the blocks of the others would be missing"
            )
            findings.append(Finding(n.instance, Severity.WARNING, detail, (n.instance,)))
            hint = "if it did not start just now: " + UNTOLD
        if stuck := view.why_reads_nothing(n.instance):
            findings.append(Finding(n.instance, unread.severity(n.edits_age_s or 0), stuck, (n.instance,)))
            hint = NO_EDITS
        if n.last_txid is None:
            findings.append(_unknown(n, "its last transaction"))
        elif written is not None:
            lag = max(0, written - n.last_txid)
            lags.append(lag)
            severity = limits["transactions"].severity(lag)
            detail = f"{plural(lag, 'transaction')} behind the active NameNode"
            if n.state == "observer" and severity is Severity.OK:
                severity = limits["observer"].severity(lag)
                detail += ": it refuses to read for clients that know of newer ones"
                hint = hint or (OBSERVER if severity is not Severity.OK else None)
            if severity is not Severity.OK:
                findings.append(Finding(n.instance, severity, detail, (n.instance,)))
    if not standbys:
        return Verdict("no standby answers")
    if written is None:
        why = state.NO_LEADER if not _active(state) else "the active NameNode's last transaction is not known"
        return Verdict(f"not known: {why}", tuple(findings), severity=Severity.UNKNOWN)
    worst_lag = max(lags, default=0)
    metrics = (limits["transactions"].metric(worst_lag),)
    return Verdict(f"the standby is {plural(worst_lag, 'transaction')} behind", tuple(findings), metrics, hint=hint)


def _checkpoint(state: HdfsState, limits: Limits) -> Verdict:
    threshold = limits["age"]
    nodes = _active(state) or [n for n in _nodes(state) if n.state]
    known = [n for n in nodes if n.checkpoint_at]
    if not known:
        return Verdict(
            "the age of the newest checkpoint is not known",
            tuple(_unknown(n, "it") for n in _nodes(state)),
            severity=Severity.UNKNOWN,
        )
    newest = max(known, key=lambda n: n.checkpoint_at or state.taken_at)
    assert newest.checkpoint_at is not None
    age_s = max(0.0, (state.taken_at - newest.checkpoint_at).total_seconds())
    behind = None
    if newest.last_txid is not None and newest.checkpoint_txid is not None:
        behind = max(0, newest.last_txid - newest.checkpoint_txid)
    severity = threshold.severity(age_s)
    detail = f"newest checkpoint {format_duration(age_s)} old"
    if behind is not None:
        detail += f", {plural(behind, 'transaction')} since"
    # The standby makes checkpoints: while it is down the active's image grows old.
    blames = tuple(n.instance for n in _nodes(state) if n.state != "active") or (newest.instance,)
    findings = () if severity is Severity.OK else (Finding(newest.instance, severity, detail, blames),)
    metrics = [threshold.metric(age_s, "checkpoint_age")]
    if behind is not None:
        metrics.append(Metric("transactions_since_checkpoint", behind))
    left = _without_edits(state, newest, threshold)
    hint = for_checkpoints(state, behind) if findings or not left else TOO_OLD
    return Verdict(detail, (*findings, *left), tuple(metrics), hint=hint)


def _without_edits(state: HdfsState, newest: NameNodeState, age: Threshold) -> tuple[Finding, ...]:
    """NameNodes whose own image is so old that the edits after it are deleted: they run, and would not start again.

    With several standbys and observers one of them may get no image for long (HDFS-17821). Where much is written, or
    dfs.namenode.checkpoint.txns is high, the next image has many more transactions: one that lacks that alone is well.
    """
    told = [
        (n, (newest.checkpoint_txid or 0) - n.checkpoint_txid)
        for n in _nodes(state)
        if n.checkpoint_txid and not _nearly_as_new(n, newest, age)
    ]
    return tuple(
        Finding(
            n.instance,
            Severity.WARNING,
            f"its own image is {older} transactions older than that of {newest.instance}: the edits that it needs at "
            "its next start may be deleted",
            (n.instance,),
        )
        for n, older in told
        if older > KEPT_EDITS
    )


def _nearly_as_new(node: NameNodeState, newest: NameNodeState, age: Threshold) -> bool:
    """Whether an image was made so shortly before the newest one that no edits after it can be gone."""
    if node.checkpoint_at is None or newest.checkpoint_at is None:
        return False
    return age.severity((newest.checkpoint_at - node.checkpoint_at).total_seconds()) is Severity.OK


def _heap(state: HdfsState, limits: Limits) -> Verdict:
    findings, metrics, shares = [], [], []
    for n in _nodes(state):
        if n.error:
            continue  # HDFS_NAMENODE_DOWN says so
        if n.heap_used_bytes is None or not n.heap_max_bytes:
            findings.append(_unknown(n, "its heap"))
            continue
        share = 100 * n.heap_used_bytes / n.heap_max_bytes
        shares.append(share)
        metrics.append(limits["used"].metric(round(share, 1), f"heap_used_{n.instance.split('/')[2]}"))
        severity = limits["used"].severity(share)
        if severity is not Severity.OK:
            detail = f"{share:.0f}% of {format_size(n.heap_max_bytes)} heap in use"
            findings.append(Finding(n.instance, severity, detail, (n.instance,)))
    if not shares and not findings:
        return Verdict("no NameNode answers", severity=Severity.UNKNOWN, hint=NONE_ANSWERS)
    summary = f"heap in use: {max(shares):.0f}% at most" if shares else "how much heap is in use is not known"
    return Verdict(summary, tuple(findings), tuple(metrics))


def _pauses(state: HdfsState, limits: Limits) -> Verdict | None:
    """How often NameNodes stand still: counted since their start, which has some pauses of its own."""
    told = [(n, n.long_pauses, n.started_at) for n in _started(state) if n.long_pauses is not None and n.started_at]
    if not told:
        return None  # saved before this was read; what cannot be asked is HDFS_NAMENODE_HEAP's
    findings, worst = [], 0.0
    for n, pauses, started in told:
        days = max(1.0, (state.taken_at - started).total_seconds() / 86400)
        rate = max(0, pauses - PAUSES_OF_START) / days
        worst = max(worst, rate)
        severity = limits["per_day"].severity(rate)
        if severity is not Severity.OK:
            detail = f"stood still {pauses} times for ten seconds or longer in {days:.0f} days"
            if n.state_since:
                detail += f"; {n.state} for {format_duration((state.taken_at - n.state_since).total_seconds())}"
            findings.append(Finding(n.instance, severity, detail, (n.instance,)))
    summary = f"{plural(len(findings), 'NameNode')} with long pauses"
    return Verdict(summary, tuple(findings), (limits["per_day"].metric(round(worst, 2)),))


def _rpc_queue(state: HdfsState, limits: Limits) -> Verdict:
    findings, metrics, waits = [], [], []
    for n in _started(state):
        if n.rpc_wait_ms is None:
            findings.append(_unknown(n, "how long calls wait"))
            continue
        wait_s = n.rpc_wait_ms / 1000
        waits.append(wait_s)
        metrics.append(limits["wait"].metric(wait_s, f"rpc_wait_{n.instance.split('/')[2]}"))
        severity = limits["wait"].severity(wait_s)
        if severity is not Severity.OK:
            waiting = f", and {n.rpc_waiting} wait now" if n.rpc_waiting is not None else ""
            detail = f"calls wait {format_duration(wait_s)} for their turn{waiting}"
            findings.append(Finding(n.instance, severity, detail, (n.instance,)))
    if not waits and not findings:
        return Verdict("no NameNode answers", severity=Severity.UNKNOWN, hint=NONE_ANSWERS)
    summary = f"calls wait {max(waits):.3g} s for their turn" if waits else "how long calls wait is not known"
    slow = {f.object for f in findings if f.severity is not Severity.UNKNOWN}
    return Verdict(summary, tuple(findings), tuple(metrics), hint=for_queue(state, slow))


def _name_dirs(state: HdfsState, limits: Limits) -> Verdict:
    findings = []
    for n in _started(state):
        if n.failed_name_dirs is None:
            findings.append(_unknown(n, "the state of its name directories"))
        findings += [
            Finding(f"{n.instance} {path}", Severity.CRITICAL, "given up for image and edits", (n.instance,))
            for path in n.failed_name_dirs or ()
        ]
    failed = sum(len(n.failed_name_dirs or ()) for n in _nodes(state))
    return Verdict(f"{plural(failed, 'failed name directory', 'failed name directories')}", tuple(findings))


def _zkfc(state: HdfsState, limits: Limits) -> Verdict:
    controllers = state.zkfcs or ()
    down = [z for z in controllers if z.error]
    severity = Severity.CRITICAL if len(down) == len(controllers) else Severity.WARNING
    findings = tuple(Finding(z.instance, severity_of(z, severity), z.error or "", (z.instance,)) for z in down)
    if not controllers:
        return Verdict("no failover controllers in the inventory")
    return Verdict(
        f"{len(controllers) - len(down)} of {plural(len(controllers), 'failover controller')} answer",
        findings,
        hint=by_logs(state, (z.instance for z in down if z.error_kind != "refused")),
    )


CHECKS: tuple[Check[HdfsState], ...] = (
    Check("HDFS_ACTIVE_NAMENODE", _one_active, needs=("namenodes",), uses=("zkfcs", "journalnodes", "logs")),
    Check("HDFS_NAMENODE_DOWN", _namenode_down, needs=("namenodes",), uses=("rolling_upgrade", "logs")),
    Check(
        "HDFS_SAFE_MODE",
        _safe_mode,
        needs=("namenodes",),
        uses=("datanodes", "replicated_blocks", "zkfcs", "journalnodes"),
    ),
    Check(
        "HDFS_STANDBY_LAG",
        _standby_lag,
        needs=("namenodes",),
        thresholds=(
            Threshold("transactions", "", 1_000_000, 10_000_000),
            # GlobalStateIdContext.receiveRequestState: 20 s of 10,000 transactions each, and 80% of these.
            Threshold("observer", "", 160_000, None),
            Threshold("edits_age", "s", HdfsRules().standby_edits_age_s, None),
        ),
        words={"untold": UNTOLD},
    ),
    Check("HDFS_ZKFC_DOWN", _zkfc, needs=("zkfcs",), uses=("logs",)),
    Check(
        "HDFS_CHECKPOINT_AGE",
        _checkpoint,
        words={"checkpoint_now": CHECKPOINT_NOW},
        needs=("namenodes",),
        # dfs.namenode.checkpoint.period is an hour.
        thresholds=(Threshold("age", "s", 3 * 3600, 12 * 3600),),
    ),
    Check("HDFS_NAMENODE_HEAP", _heap, needs=("namenodes",), thresholds=(Threshold("used", "%", 90, 97),)),
    Check("HDFS_NAMENODE_PAUSES", _pauses, needs=("namenodes",), thresholds=(Threshold("per_day", "", 0.3, None),)),
    Check(
        "HDFS_RPC_QUEUE",
        _rpc_queue,
        needs=("namenodes",),
        uses=("journal_streams",),
        thresholds=(Threshold("wait", "s", 1, 10),),
        words={"who_asks": WHO_ASKS},
    ),
    Check(
        "HDFS_NAME_DIR_FAILED",
        _name_dirs,
        needs=("namenodes",),
        words={"restore": RESTORE, "checkpoint_now": CHECKPOINT_NOW},
    ),
)
