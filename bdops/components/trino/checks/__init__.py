"""The checks of Trino. Their texts are in checks.md."""

from __future__ import annotations

from typing import Any

from bdops.checks.model import Check, Severity
from bdops.components.trino.checks import catalogs, queries, servers
from bdops.components.trino.log_lines import LOG_RULES
from bdops.logs.check import log_check

CHECKS: tuple[Check[Any], ...] = (
    *servers.CHECKS,
    *queries.CHECKS,
    *catalogs.CHECKS,
    log_check("TRINO_SERVER_LOG", LOG_RULES, Severity.WARNING),
)
