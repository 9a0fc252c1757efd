"""Describes how host findings can cause other findings."""

from __future__ import annotations

from bdops.checks.outage import Outage
from bdops.components.host.checks.services import NOT_SERVING
from bdops.components.host.state import HostState
from bdops.diagnosis.causes import Causation, Tier

_REACHED = {"SSH_AUTH", "HOST_KEY_UNKNOWN", "SSH_SHELL", "CONFIG_INVALID"}
"""Errors that come from a host that responds."""

CAUSATION = Causation(
    tiers={
        Tier.MACHINE: ("HOST_REACHABLE", "HOST_DISK_USE", "HOST_INODE_USE", "HOST_PRESSURE"),
        Tier.PROCESS: ("HOST_SERVICE",),
    },
    alone=frozenset({"HOST_CLOCK_SKEW", "HOST_HEAPS", "HOST_SWAP"}),
    only_critical=frozenset({"HOST_DISK_USE", "HOST_INODE_USE"}),
    repeats={"HOST_SERVICE": NOT_SERVING},
    never_planned=frozenset({"HOST_DISK_USE", "HOST_INODE_USE"}),
    unseen={
        "host": "not checked on the hosts: the kernel log (`dmesg -T`), the network between them, and "
        "disk speed (`iostat -x 1`)"
    },
)


def find_outage(state: HostState) -> Outage | None:
    """Return an outage if no host can be reached, which explains all other findings."""
    errors = {h.name: None if h.error_code in _REACHED else h.error for h in state.hosts or ()}
    return Outage.of(errors, "HOST_REACHABLE")
