"""What the checks of YARN can explain, and what explains them."""

from __future__ import annotations

from bdops.diagnosis.causes import Causation, ExternalDependency, Tier

_NO_ROOM = ("YARN_NODES_LOST", "YARN_NODES_UNHEALTHY")

CAUSATION = Causation(
    tiers={
        Tier.RESOURCES: ("YARN_RM_LOAD",),
        Tier.STORAGE: ("YARN_LOCAL_DIRS",),
        Tier.LOG: ("YARN_SERVER_LOG",),
        Tier.SERVER: ("YARN_RM_DOWN", "YARN_NODE_FAILS_ALL"),
        Tier.MEMBERSHIP: _NO_ROOM,
        Tier.LEADER: ("YARN_RM_ACTIVE",),
        Tier.SERVICE: ("YARN_APPS_WAITING", "YARN_APPS_STARVED", "YARN_APPS_FAILING", "YARN_APPS_RESTARTING"),
        Tier.CLIENTS: ("YARN_PENDING",),
    },
    alone=frozenset({"YARN_NODE_DRAINING", "YARN_RECOVERY_OFF"}),
    only_critical=frozenset({"YARN_RM_LOAD"}),
    together=frozenset({*_NO_ROOM, "YARN_LOCAL_DIRS"}),
    same_object={"YARN_PENDING": ("YARN_APPS_WAITING",)},
    cluster_wide={"YARN_APPS_WAITING": _NO_ROOM, "YARN_APPS_STARVED": _NO_ROOM, "YARN_PENDING": _NO_ROOM},
    used={
        "YARN_RM_ACTIVE": (ExternalDependency(("ZK_QUORUM",)),),
        "YARN_APPS_WAITING": (ExternalDependency(("ZK_QUORUM",), sign="has not stored it"),),
        "YARN_APPS_FAILING": (
            ExternalDependency(("HDFS_SAFE_MODE",), sign="SafeModeException|safe mode"),
            ExternalDependency(("HDFS_MISSING_BLOCKS",), sign="BlockMissingException|Could not obtain block"),
            ExternalDependency(("HDFS_QUOTA",), sign="QuotaExceededException"),
        ),
    },
    unseen={
        "yarn": "not looked at in YARN: applications that ended before the last minutes (`yarn application -status "
        "ID`), what one does in its containers (`yarn logs -applicationId ID`), and the timeline and history servers. "
        "`bdops yarn apps --failed` has those that have just failed or were killed. Slow or hanging: `bdops why "
        "APPLICATION`, then its own page. A submit that is refused leaves no trace: `bdops yarn log FILE` explains the "
        "client's error. A kill that hangs waits for the state store: `bdops zk check`"
    },
)
