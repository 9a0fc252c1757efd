"""The landmarks of Elasticsearch and OpenSearch logs. The rules are in `data/log_rules.yaml`."""

from __future__ import annotations

from bdops.logs.rules import LogRules

LOG_RULES = LogRules(
    system="es",
    start="], pid[",
    joined="node changed {previous [], current [",
    log_path_prefix="did not exit normally - check the logs at ",
)
