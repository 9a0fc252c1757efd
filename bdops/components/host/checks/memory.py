"""HOST_SWAP and HOST_HEAPS: whether the Java processes of a host fit into its memory."""

from __future__ import annotations

from collections.abc import Iterator

from bdops.checks.model import Finding, Limits, Severity, Verdict
from bdops.components.host.checks.common import blame, object_names, reached_hosts
from bdops.components.host.state import HostState, ObservedHost
from bdops.core.units import format_size

MIN_SWAPPED_BYTES = 512 << 20
"""A JVM has about this much memory that it never touches after startup."""


def check_swap(state: HostState, limits: Limits) -> Verdict | None:
    threshold = limits["swapped"]
    percents = {host: _swapped_percent(host) for host in reached_hosts(state) if host.java_bytes}
    if not percents:
        return None
    findings = tuple(
        Finding(host.name, severity, f"{format_size(swapped)} of Java memory is in swap", blame(state, host))
        for host, percent in percents.items()
        if (swapped := host.swapped_bytes or 0) >= MIN_SWAPPED_BYTES
        and (severity := threshold.severity(percent)) is not Severity.OK
    )
    highest = max(percents.values())
    summary = f"at most {highest:.0f}% of Java memory is in swap"
    if findings:
        summary = f"Java processes are swapped out on {object_names(findings)}"
    return Verdict(summary, findings, (threshold.metric(highest),))


def check_heaps(state: HostState, limits: Limits) -> Verdict | None:
    shares = [(host, *share) for host in reached_hosts(state) for share in _heap_shares(host)]
    if not shares:
        return None
    findings = tuple(
        Finding(host.name, Severity.WARNING, detail, blame(state, host))
        for host, percent, detail in shares
        if limits["heaps"].severity(percent) is not Severity.OK
    )
    if findings:
        return Verdict(f"Java heaps do not fit into memory on {object_names(findings)}", findings)
    return Verdict(f"heaps can use at most {max(percent for _, percent, _ in shares):.0f}% of the available memory")


def _swapped_percent(host: ObservedHost) -> float:
    swapped = host.swapped_bytes or 0
    return 100 * swapped / (swapped + (host.java_bytes or 0))


def _heap_shares(host: ObservedHost) -> Iterator[tuple[float, str]]:
    """Yield each heap in percent of its cgroup's limit, then all heaps in percent of the host's memory."""
    memory = host.memory_bytes or 0
    for heap in host.heaps:
        # A cgroup without a limit reports the host's memory, or a huge number.
        if heap.limit_bytes and heap.limit_bytes < memory:
            size, limit = format_size(heap.most_bytes), format_size(heap.limit_bytes)
            detail = f"the heap of {heap.name} can grow to {size}, but its container or service is killed at {limit}"
            yield 100 * heap.most_bytes / heap.limit_bytes, detail
    if host.heaps and memory:
        total = sum(heap.most_bytes for heap in host.heaps)
        names = ", ".join(sorted({heap.name for heap in host.heaps}))
        detail = f"the heaps of {names} can grow to {format_size(total)}, but the host has {format_size(memory)}"
        yield 100 * total / memory, detail
