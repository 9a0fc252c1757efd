"""Is there a snapshot where the inventory wants some, is it whole, and has a restore proved one?"""

from __future__ import annotations

from bdops.checks.model import Check
from bdops.components.zk.state import ZkState
from bdops.snapshots.status import snapshot_checks

CHECKS: tuple[Check[ZkState], ...] = snapshot_checks("zk")
