"""Kafka's checks. Pure: they see a KafkaState and nothing else."""

from __future__ import annotations

from bdops.components.kafka.checks.addresses import CHECKS as ADDRESSES
from bdops.components.kafka.checks.balance import CHECKS as BALANCE
from bdops.components.kafka.checks.configuration import CHECKS as CONFIGURATION
from bdops.components.kafka.checks.disks import CHECKS as DISKS
from bdops.components.kafka.checks.groups import CHECKS as GROUPS
from bdops.components.kafka.checks.logs import CHECKS as LOGS
from bdops.components.kafka.checks.partial import unknown_if_partial
from bdops.components.kafka.checks.partitions import CHECKS as PARTITIONS
from bdops.components.kafka.checks.quorum import CHECKS as QUORUM
from bdops.components.kafka.checks.racks import CHECKS as RACKS
from bdops.components.kafka.checks.reassignments import CHECKS as MOVES
from bdops.components.kafka.checks.servers import CHECKS as SERVERS
from bdops.components.kafka.checks.snapshots import CHECKS as SNAPSHOTS
from bdops.components.kafka.checks.versions import CHECKS as VERSIONS

_CHECKS = (
    *SERVERS,
    *QUORUM,
    *VERSIONS,
    *ADDRESSES,
    *PARTITIONS,
    *MOVES,
    *DISKS,
    *LOGS,
    *BALANCE,
    *RACKS,
    *CONFIGURATION,
    *GROUPS,
    *SNAPSHOTS,
)
CHECKS = tuple(map(unknown_if_partial, _CHECKS))
