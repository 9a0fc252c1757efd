"""The Flink checks: pure functions of the state. Their pages are in data/checks.md."""

from __future__ import annotations

from bdops.components.flink.checks import backpressure, checkpoints, jobs, restarts, savepoints, servers

CHECKS = (
    *servers.CHECKS,
    jobs.MISSING,
    jobs.FAILED,
    restarts.RESTARTING,
    jobs.NOT_RESTORED,
    *checkpoints.CHECKS,
    backpressure.BACKPRESSURE,
    *savepoints.CHECKS,
)
