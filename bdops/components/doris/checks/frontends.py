"""Do the FEs keep up, have heap left, save their metadata, and take connections?"""

from __future__ import annotations

from collections.abc import Iterator, Mapping

from bdops.checks.engine import NOT_REPORTED
from bdops.checks.model import Check, Finding, Limits, Severity, Threshold, Verdict
from bdops.components.doris import facts
from bdops.components.doris.checks.common import in_lines, with_looks
from bdops.components.doris.checks.notices import of_connections
from bdops.components.doris.facts import IMAGE_PERCENT
from bdops.components.doris.state import DorisState, Frontend, FrontendMetrics, short_name
from bdops.core.units import format_list, format_size, plural

USUAL_CONNECTIONS = 1024
"""The default of `qe_max_connection`."""
STEPS = {
    "image_write": "to write an image",
    "image_push": "to send an image to another FE",
    "image_clean": "to remove old images",
    "edit_log_clean": "to remove old entries of the journal",
}
NOT_WRITTEN = (
    "the master's fe.log has the exception, near `Checkpoint`. Usual are a heap without room for the metadata twice, a "
    "full disk of `meta_dir`, and an entry that cannot be replayed.\n"
    "In the last case an FE may not start again: copy `meta_dir`, and restart none until you know"
)
ALL_AT_WORK = (
    "most of these connections run a statement, so they are no leak: queries pile up. `SHOW FULL PROCESSLIST` on that "
    "FE shows which, and `SHOW WORKLOAD GROUPS` whether they queue.\nA higher limit only lets more of them wait"
)
HIGH_PERCENT = 80
APART_PERCENT, APART_TIMES = 60, 3
"""All FEs hold the same metadata, and the master has it twice while it writes an image. These limits are a guess."""
NOT_SENT = (
    "all FEs are alive. From the master, try the `http_port` of the others, which must be the same on all, and see the "
    "room in their `meta_dir`. If one was down for a while, the count is old.\n"
    "Has the image a GiB or more? Then its download may time out, as their fe.log shows: raise "
    "`sync_image_timeout_second` on all FEs. An old release lacks that, and needs an upgrade"
)
NOT_BEGUN = (
    "no step has failed, so none may have begun: the master writes no image while its heap is over 70 % full. Look for "
    "`checkpoint` in its fe.log. It also keeps the journal for an FE that is behind"
)


def without_master(state: DorisState) -> Verdict:
    """Of a check that needs the master's metrics, where there are none."""
    master = facts.find_master(state)
    if master and master.instance:
        why = state.unread.get(f"figures/{master.instance}", "it is not the master by its own metrics")
        summary = f"not known: the metrics of the master {master.name}: {why}"
    elif master:
        summary = f"not known: the master {master.address} is not in the inventory"
    else:
        summary = f"not known: {DorisState.NO_LEADER}"
    return Verdict(summary, severity=Severity.UNKNOWN)


def _lag(state: DorisState, limits: Limits) -> Verdict | None:
    if facts.find_master(state) is None:
        return Verdict(f"not known: {DorisState.NO_LEADER}", severity=Severity.UNKNOWN)
    lags = {fe: facts.journal_lag(state, fe) for fe in state.frontends or () if fe.alive and not fe.is_master}
    if not lags:
        return None
    findings = []
    for fe, lag in lags.items():
        if lag is None:
            findings.append(Finding(fe.name, Severity.UNKNOWN, NOT_REPORTED, fe.blames))
        elif (severity := limits["behind"].severity(lag)) is not Severity.OK:
            findings.append(Finding(fe.name, severity, f"{lag:,} entries behind the master's journal", fe.blames))
    most = max(lag or 0 for lag in lags.values())
    summary = f"at most {most:,} {'entry' if most == 1 else 'entries'} behind the master's journal"
    late = [fe for fe, lag in lags.items() if lag and limits["behind"].severity(lag) is not Severity.OK]
    hint = in_lines(_why_behind(state, fe) for fe in late)
    return Verdict(summary, tuple(findings), (limits["behind"].metric(most),), hint=hint)


def _why_behind(state: DorisState, fe: Frontend) -> str | None:
    master = facts.find_master(state)
    if master and () < facts.release(fe) < facts.release(master):
        return f"{fe.name} is of an older release than the master, and may not know its entries: upgrade it"
    return None


def _heap(state: DorisState, limits: Limits) -> Verdict | None:
    heaps = {f.name: (f.old_heap, f.old_heap_max) for f in state.figures or () if f.old_heap and f.old_heap_max}
    if not heaps:
        return None
    shares = {name: 100 * used / most for name, (used, most) in heaps.items()}
    findings = tuple(
        Finding(short_name(name), severity, f"{share:.0f} % of {format_size(heaps[name][1])} hold old objects", (name,))
        for name, share in shares.items()
        if (severity := limits["old"].severity(share)) is not Severity.OK
    )
    most = round(max(shares.values()))
    high = [short_name(name) for name, share in shares.items() if share >= HIGH_PERCENT and not findings]
    look = (
        f"old objects fill over {HIGH_PERCENT} % of the heap of {format_list(high, 3)}. Does fe.gc.log show that after "
        f"collections too? Over {IMAGE_PERCENT} % the master writes no image"
    )
    looks = [look] if high else []
    if not findings:
        looks += _apart(heaps)
    master = facts.master_skipping_images(state)
    if master and not master.images_written and not findings and not high:
        looks.append(
            f"the master {short_name(master.name)} has written no image since its start, and old objects fill over "
            f"{IMAGE_PERCENT} % of its heap. While that lasts it writes no image, and the start of an FE takes ever "
            "longer. Look for `checkpoint` in its fe.log. Raise `-Xmx`, or see what `jmap -histo PID` shows"
        )
    summary = with_looks(f"old objects fill at most {most} % of their room in a heap", looks)
    return Verdict(summary, findings, (limits["old"].metric(most),))


def _apart(heaps: Mapping[str, tuple[int, int]]) -> Iterator[str]:
    """Of an FE that holds far more than each other. `heaps`: the used bytes and the room of each."""
    fullest, *others = sorted(heaps, key=lambda name: -heaps[name][0])
    used, room = heaps[fullest]
    if others and 100 * used >= APART_PERCENT * room and used >= APART_TIMES * (usual := heaps[others[0]][0]):
        yield (
            f"{short_name(fullest)} holds {format_size(used)} of old objects, and no other FE over "
            f"{format_size(usual)}. "
            "Does its fe.gc.log show that after collections too? Then it may leak, or its clients send huge "
            "statements: `jmap -histo PID` shows what it holds"
        )


def _image(state: DorisState, limits: Limits) -> Verdict:
    master = facts.master_metrics(state)
    if master is None:
        return without_master(state)
    if not master.failed:
        return Verdict(f"not known: {NOT_REPORTED}", severity=Severity.UNKNOWN)
    name, findings = short_name(master.name), []
    for step, count in master.failed.items():
        if (severity := limits["failures"].severity(count)) is not Severity.OK:
            never = step == "image_write" and master.images_written == 0
            detail = f"failed {plural(count, 'time')} {STEPS.get(step, step)} since it started"
            detail += ", and wrote none" if never else ""
            findings.append(Finding(name, Severity.CRITICAL if never else severity, detail, (master.name,)))
    failures = sum(master.failed.values())
    metrics = [limits["failures"].metric(failures)]
    summary = (
        f"{plural(master.images_written or 0, 'image')} written since the master started, {plural(failures, 'failure')}"
    )
    if (size := master.journal_bytes) is not None:
        metrics.append(limits["journal"].metric(size))
        if (severity := limits["journal"].severity(size)) is not Severity.OK:
            findings.append(Finding(name, severity, f"its journal has {format_size(size)}", (master.name,)))
    return Verdict(summary, tuple(findings), tuple(metrics), hint=_for_images(state, master))


def _old_share(figures: FrontendMetrics) -> float:
    return 100 * figures.old_heap / figures.old_heap_max if figures.old_heap and figures.old_heap_max else 0


def _for_images(state: DorisState, master: FrontendMetrics) -> str | None:
    if master.failed.get("image_write"):
        share = _old_share(master)
        heap = f"old objects fill {share:.0f} % of the master's heap, which makes that the likely cause"
        return in_lines((NOT_WRITTEN, heap if share >= IMAGE_PERCENT else None))
    if dead := [fe.name for fe in state.frontends or () if not fe.alive]:
        return f"the master keeps its journal until every FE has the image. Start {format_list(dead, 3)}, or drop it"
    if not any(master.failed.values()):
        return NOT_BEGUN
    return NOT_SENT if state.frontends and master.failed.get("image_push") else None


def _connections(state: DorisState, limits: Limits) -> Verdict:
    limit, figures = limits["used"], {figure.name: figure for figure in state.figures or ()}
    frontends = {one.name for one in state.expected or () if one.role == "fe"}
    findings, shares = [], []
    for server in (s for s in state.servers or () if s.name in frontends and s.answers is not False):
        count = figures.get(server.name, FrontendMetrics(name=server.name)).connections
        allowed = (server.settings or {}).get("qe_max_connection")
        if server.is_full:
            severity, detail = Severity.CRITICAL, f"it refuses bdops: {server.error}"
        elif count is None:
            severity, detail = Severity.UNKNOWN, state.unread.get(f"figures/{server.name}", NOT_REPORTED)
        else:
            shares.append(100 * count / int(allowed or USUAL_CONNECTIONS))
            severity, detail = limit.severity(shares[-1]), f"{count} of {allowed} connections"
            if not allowed and severity is not Severity.OK:
                severity, detail = Severity.UNKNOWN, f"{count} connections, and its limit was not read"
        if severity is not Severity.OK:
            findings.append(Finding(short_name(server.name), severity, detail, (server.name,)))
    full = {name for found in findings if found.severity is not Severity.UNKNOWN for name in found.blames}
    used = {name: figures[name].connections or 0 for name in full & figures.keys()}
    at_work = any(2 * query.running > used[query.name] > 0 for query in state.queries or () if query.name in used)
    if not shares:
        summary = "no FE tells its connections"
        return Verdict(summary, tuple(findings), severity=None if findings else Severity.UNKNOWN)
    summary = f"the busiest FE has {max(shares):.0f} % of its connections in use"
    if facts.unknown_settings(state):
        summary += f" (a limit that was not read is taken as {USUAL_CONNECTIONS})"
    summary = with_looks(summary, () if findings else of_connections(state))
    metrics = (limit.metric(round(max(shares), 1)),)
    return Verdict(summary, tuple(findings), metrics, hint=ALL_AT_WORK if at_work else None)


CHECKS = (
    Check("DORIS_FE_LAG", _lag, needs=("frontends",), thresholds=(Threshold("behind", "", facts.MAX_BEHIND, 50_000),)),
    Check(
        "DORIS_FE_IMAGE",
        _image,
        needs=("figures",),
        thresholds=(Threshold("failures", "", 1, None), Threshold("journal", "bytes", facts.LARGE_JOURNAL, None)),
    ),
    Check("DORIS_FE_HEAP", _heap, needs=("figures",), thresholds=(Threshold("old", "%", 90, None),)),
    Check(
        "DORIS_CONNECTIONS",
        _connections,
        needs=("servers",),
        uses=("figures", "queries"),
        thresholds=(Threshold("used", "%", 80, 95),),
    ),
)
