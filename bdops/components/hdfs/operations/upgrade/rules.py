"""The safety rules that only `upgrade finalize` has."""

from __future__ import annotations

from collections.abc import Mapping

RULES: Mapping[str, str] = {
    "HDFS_MIXED_VERSIONS": "the NameNodes and DataNodes do not all run one version, so an upgrade is unfinished",
    "HDFS_UPGRADE_DEAD": "an upgrade would be finalized while DataNodes are dead, and may have the old version",
}
