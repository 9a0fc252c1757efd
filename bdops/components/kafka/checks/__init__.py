"""The Kafka checks, in the order in which they are reported."""

from __future__ import annotations

from bdops.components.kafka.checks import (
    addresses,
    balance,
    certificates,
    configuration,
    disks,
    groups,
    logs,
    partitions,
    quorum,
    racks,
    reassignments,
    servers,
    versions,
)
from bdops.components.kafka.checks.partial import unknown_if_partial
from bdops.components.kafka.collect.server_settings import SUPPORT
from bdops.server_settings.checks import settings_checks
from bdops.snapshots.status import snapshot_checks

_MODULES = (
    servers,
    quorum,
    versions,
    certificates,
    addresses,
    partitions,
    reassignments,
    disks,
    logs,
    balance,
    racks,
    configuration,
    groups,
)
CHECKS = (
    *(unknown_if_partial(check) for module in _MODULES for check in module.CHECKS),
    *settings_checks("kafka", SUPPORT),
    *snapshot_checks("kafka"),
)
