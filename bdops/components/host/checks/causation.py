"""What the checks of hosts can explain, and what explains them."""

from __future__ import annotations

from bdops.checks.survey import Outage
from bdops.components.host.checks.definitions import NOT_SERVING
from bdops.components.host.state import HostState
from bdops.diagnosis.causes import Causation, Tier

_REACHED = {"SSH_AUTH", "HOST_KEY_UNKNOWN", "SSH_SHELL", "CONFIG_INVALID"}
"""Errors that do not say that a host is out of reach."""

CAUSATION = Causation(
    tiers={
        Tier.MACHINE: ("HOST_REACHABLE", "HOST_DISK_USE", "HOST_INODE_USE", "HOST_PRESSURE"),
        Tier.PROCESS: ("HOST_SERVICE",),
    },
    alone=frozenset({"HOST_CLOCK_SKEW", "HOST_HEAPS", "HOST_SWAP"}),
    only_critical=frozenset({"HOST_DISK_USE", "HOST_INODE_USE"}),
    repeats={"HOST_SERVICE": NOT_SERVING},
    unseen={
        "host": "not looked at on the hosts: the kernel's log (`dmesg -T`), the network between them, and how fast "
        "the disks are (`iostat -x 1`)"
    },
)


def silence(state: HostState) -> Outage | None:
    """That no host is reached, which explains all else; None when one is."""
    errors = {h.name: None if h.error_code in _REACHED else h.error for h in state.hosts or ()}
    return Outage.of(errors, "HOST_REACHABLE")
