"""The landmarks of YARN logs. The rules are in `data/log_rules.yaml`."""

from __future__ import annotations

from bdops.logs.rules import LogRules

LOG_RULES = LogRules(
    system="yarn",
    start="STARTUP_MSG: Starting",
    joined="Registered with ResourceManager as",
    stopped="RECEIVED SIGNAL 15",
    # Those of clients and masters. To a ResourceManager a failed application is no error of its own.
    failed=r".*(?:with state FAILED|Status : FAILED|Final app status: FAILED)",
)
