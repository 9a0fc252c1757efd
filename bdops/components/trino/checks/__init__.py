"""The Trino checks: pure functions of the state. Their pages are in data/checks.md."""

from __future__ import annotations

from typing import Any

from bdops.checks.model import Check, Severity
from bdops.components.trino.checks import catalogs, failures, memory, queries, resource_groups, servers
from bdops.components.trino.log_lines import LOG_RULES
from bdops.logs.check import log_check

CHECKS: tuple[Check[Any], ...] = (
    *servers.CHECKS,
    *memory.CHECKS,
    servers.VERSION_SKEW,
    resource_groups.QUEUED,
    queries.RUNAWAY,
    failures.FAILURES,
    catalogs.CATALOG,
    log_check("TRINO_SERVER_LOG", LOG_RULES, Severity.WARNING),
)
