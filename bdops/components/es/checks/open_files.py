"""Do nodes run out of file descriptors, and is that a leak? Pure."""

from __future__ import annotations

from collections import Counter
from collections.abc import Collection
from statistics import median_low

from bdops.checks.model import Finding, Limits, Severity, Verdict
from bdops.components.es.state import EsState
from bdops.core.units import format_list

_LEAK = 5
"""So many times the usual files for each shard are not explained by larger shards."""
_MANY = 200
"""A shard has some dozens of files open, as most of its others are mapped into memory."""


def open_files(state: EsState, limits: Limits) -> Verdict | None:
    """The files that each node has open, against its limit; None where no node tells."""
    assert state.servers is not None
    told = [(s, 100 * s.open_files / s.most_files) for s in state.servers if s.open_files and s.most_files]
    if not told:
        return None
    metrics = tuple(limits["open_files"].metric(round(used, 1), f"open_files {s.name}") for s, used in told)
    findings = tuple(
        Finding(
            server.instance, severity, f"{server.open_files:,} of {server.most_files:,} files open", (server.instance,)
        )
        for server, used in told
        if (severity := limits["open_files"].severity(used)) is not Severity.OK
    )
    if not findings:
        return Verdict(f"at most {max(used for _, used in told):.0f} % of the files that a node may open", (), metrics)
    full = {f.object for f in findings}
    return Verdict(
        "; ".join(f"{f.object}: {f.detail}" for f in findings),
        findings,
        metrics,
        hint=_leak(state, full) or _many(state, full),
    )


def _leak(state: EsState, full: Collection[str]) -> str | None:
    """The hint for those of these instances that have far more files open for each shard than is usual; else None."""
    shards = Counter(s.node for s in state.shards or ())
    each = [(s, s.open_files / shards[s.name]) for s in state.servers or () if s.open_files and shards[s.name]]
    usual = median_low([files for _, files in each] or [0])
    if not (leaking := [s.name for s, files in each if s.instance in full and files > _LEAK * usual]):
        return None
    return (
        f"{format_list(leaking, 4)} may leak files: other nodes need far fewer for each shard. `ls -l "
        f"/proc/PID/fd` shows "
        "what is open. Sockets: find the client that does not close them. Files of a translog: a restart of the node "
        "frees them, and an upgrade may mend it. A higher `LimitNOFILE` only wins time"
    )


def _many(state: EsState, full: Collection[str]) -> str | None:
    """The same where no other node shows what is usual: there is one, or all are alike."""
    shards = Counter(s.node for s in state.shards or ())
    told = (s for s in state.servers or () if s.instance in full and shards[s.name])
    if not (names := [s.name for s in told if (s.open_files or 0) > _MANY * shards[s.name]]):
        return None
    return (
        f"more than {_MANY} files are open for each shard on {format_list(names, 4)}: `ls -l /proc/PID/fd` "
        f"shows which. "
        "Sockets: find the client that does not close them. Segments: `POST INDEX/_forcemerge` for indices that take "
        "no more writes. Files of translogs: `POST _flush`. Versions 6.0 to 7.3 keep them, and add one at each start: "
        "once ES_STATUS is green, set `index.translog.retention.size` to `-1` and `.age` to `-1` before the flush. "
        "A higher `LimitNOFILE` for the service, and a restart, win time"
    )
