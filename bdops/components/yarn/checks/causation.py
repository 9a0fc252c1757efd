"""Which findings of YARN can cause which others."""

from __future__ import annotations

from bdops.diagnosis.causes import Causation, ExternalDependency, Tier

_NODE_FAILURES = ("YARN_NODES_LOST", "YARN_NODES_UNHEALTHY")

CAUSATION = Causation(
    tiers={
        Tier.RESOURCES: ("YARN_RM_LOAD",),
        Tier.STORAGE: ("YARN_LOCAL_DIRS",),
        Tier.LOG: ("YARN_SERVER_LOG",),
        Tier.SERVER: ("YARN_RM_DOWN", "YARN_NODE_FAILS_ALL"),
        Tier.MEMBERSHIP: _NODE_FAILURES,
        Tier.LEADER: ("YARN_RM_ACTIVE",),
        Tier.SERVICE: ("YARN_APPS_WAITING", "YARN_APPS_STARVED", "YARN_APPS_FAILING", "YARN_APPS_RESTARTING"),
        Tier.CLIENTS: ("YARN_PENDING",),
    },
    alone=frozenset({"YARN_NODE_DRAINING", "YARN_RECOVERY_OFF"}),
    only_critical=frozenset({"YARN_RM_LOAD"}),
    together=frozenset({*_NODE_FAILURES, "YARN_LOCAL_DIRS"}),
    same_object={"YARN_PENDING": ("YARN_APPS_WAITING",)},
    cluster_wide={
        "YARN_APPS_WAITING": _NODE_FAILURES,
        "YARN_APPS_STARVED": _NODE_FAILURES,
        "YARN_PENDING": _NODE_FAILURES,
    },
    used={
        "YARN_RM_ACTIVE": (ExternalDependency(("ZK_QUORUM",)),),
        "YARN_APPS_WAITING": (ExternalDependency(("ZK_QUORUM",), sign="yarn.pending.state_store"),),
        "YARN_APPS_FAILING": (
            ExternalDependency(("HDFS_SAFE_MODE",), sign="SafeModeException|safe mode"),
            ExternalDependency(("HDFS_MISSING_BLOCKS",), sign="BlockMissingException|Could not obtain block"),
            ExternalDependency(("HDFS_QUOTA",), sign="QuotaExceededException"),
        ),
    },
    never_planned=frozenset({"YARN_RM_ACTIVE"}),
    unseen={
        "yarn": "Not checked in YARN: older applications, the work inside containers, rejected submissions, and the "
        "timeline and history servers. For one application, run `bdops why APPLICATION`."
    },
)
