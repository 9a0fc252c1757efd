"""The list of host checks, with their thresholds."""

from __future__ import annotations

from collections.abc import Callable

from bdops.checks.model import Check, Limits, Threshold, Verdict
from bdops.components.host.checks.clock import check_clock_skew
from bdops.components.host.checks.disks import check_disk_use, check_inode_use
from bdops.components.host.checks.memory import check_heaps, check_swap
from bdops.components.host.checks.pressure import check_pressure
from bdops.components.host.checks.reachability import check_reachable
from bdops.components.host.checks.services import check_services
from bdops.components.host.state import HostState


def _host_check(
    code: str,
    evaluate: Callable[[HostState, Limits], Verdict | None],
    *thresholds: Threshold,
    needs: tuple[str, ...] = ("hosts",),
) -> Check[HostState]:
    """Return a check that does not apply if all hosts have `ssh: none`."""

    def evaluate_if_any_host(state: HostState, limits: Limits) -> Verdict | None:
        return None if state.expected == () and not state.hosts else evaluate(state, limits)

    return Check(code, evaluate_if_any_host, needs=needs, thresholds=thresholds)


CHECKS = (
    _host_check("HOST_REACHABLE", check_reachable),
    _host_check("HOST_CLOCK_SKEW", check_clock_skew, Threshold("clock_skew", "s", 0.5, 5.0)),
    _host_check("HOST_DISK_USE", check_disk_use, Threshold("disk_use", "%", 80, 90)),
    _host_check("HOST_INODE_USE", check_inode_use, Threshold("inode_use", "%", 80, 90)),
    _host_check("HOST_SWAP", check_swap, Threshold("swapped", "%", 10, None)),
    _host_check("HOST_HEAPS", check_heaps, Threshold("heaps", "%", 95, None)),
    _host_check(
        "HOST_PRESSURE",
        check_pressure,
        Threshold("cpu_waits", "%", 90, None),
        Threshold("io_waits", "%", 50, None),
        Threshold("memory_waits", "%", 10, None),
        Threshold("load", "", 5, None),
    ),
    _host_check("HOST_SERVICE", check_services, needs=("hosts", "serving")),
)
