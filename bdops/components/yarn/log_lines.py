"""The landmarks of YARN logs. The rules are in `data/log_rules.yaml`."""

from __future__ import annotations

from bdops.logs.rules import LogRules

LOG_RULES = LogRules(
    system="yarn",
    start="STARTUP_MSG: Starting",
    joined="Registered with ResourceManager as",
    stopped="RECEIVED SIGNAL 15",
    # Logged by clients and ApplicationMasters. A failed application is not an error of the ResourceManager.
    failed=r".*(?:with state FAILED|Status : FAILED|Final app status: FAILED)",
)
