"""The shared snapshot checks, for ZooKeeper."""

from __future__ import annotations

from bdops.checks.model import Check
from bdops.components.zk.state import ZkState
from bdops.snapshots.status import snapshot_checks

CHECKS: tuple[Check[ZkState], ...] = snapshot_checks("zk")
