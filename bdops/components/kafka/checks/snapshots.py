"""Is there a snapshot of the metadata where the inventory wants some, is it whole, and has a restore proved one?"""

from __future__ import annotations

from bdops.checks.model import Check
from bdops.components.kafka.state import KafkaState
from bdops.snapshots.status import snapshot_checks

CHECKS: tuple[Check[KafkaState], ...] = snapshot_checks("kafka")
