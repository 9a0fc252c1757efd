"""Which Trino checks explain which, and which checks of other components explain them."""

from __future__ import annotations

from bdops.components.trino.checks.catalogs import SLOW_METASTORE
from bdops.diagnosis.causes import Causation, ExternalDependency, Tier

_METASTORE = ("HIVE_METASTORE_DOWN", "HIVE_METASTORE_SLOW", "HIVE_DATABASE")

CAUSATION = Causation(
    tiers={
        Tier.RESOURCES: ("TRINO_HEAP",),
        Tier.STORAGE: ("TRINO_CATALOG",),
        Tier.SETTINGS: ("TRINO_VERSION_SKEW", "TRINO_QUERY_RUNAWAY"),
        Tier.LOG: ("TRINO_SERVER_LOG",),
        Tier.PROCESS: ("TRINO_NODE_DRAINING",),
        Tier.SERVER: ("TRINO_COORDINATOR",),
        Tier.MEMBERSHIP: ("TRINO_WORKERS",),
        Tier.SERVICE: ("TRINO_MEMORY",),
        Tier.CLIENTS: ("TRINO_QUEUED", "TRINO_FAILURES"),
    },
    together=frozenset({"TRINO_WORKERS"}),
    keeps_servers_out=frozenset({"TRINO_VERSION_SKEW"}),
    same_object={
        "TRINO_QUERY_RUNAWAY": ("TRINO_CATALOG",),
        "TRINO_NODE_DRAINING": ("TRINO_QUERY_RUNAWAY",),
        "TRINO_MEMORY": ("TRINO_QUERY_RUNAWAY",),
        "TRINO_QUEUED": ("TRINO_QUERY_RUNAWAY", "TRINO_CATALOG"),
        "TRINO_FAILURES": ("TRINO_CATALOG",),
    },
    cluster_wide={"TRINO_QUEUED": ("TRINO_MEMORY", "TRINO_HEAP")},
    used=dict.fromkeys(
        ("TRINO_FAILURES", "TRINO_CATALOG"),
        (
            ExternalDependency(("HDFS_SAFE_MODE",), sign="SafeModeException|safe mode"),
            ExternalDependency(("HDFS_MISSING_BLOCKS",), sign="BlockMissingException|Could not obtain block"),
            ExternalDependency(("HDFS_ACTIVE_NAMENODE",), sign="StandbyException|in state standby|hdfs://"),
            ExternalDependency(_METASTORE, sign="HIVE_METASTORE_ERROR|Hive metastore|MetaException"),
            ExternalDependency(_METASTORE, sign=SLOW_METASTORE),
        ),
    ),
    defers_to={"trino.unknown.no_coordinator": "TRINO_COORDINATOR", "trino.unknown.no_workers": "TRINO_WORKERS"},
    unseen={
        "trino": "Not checked in Trino: single queries (`bdops trino failures`, `bdops why QUERY`), client logins, "
        "proxies, disks and the network. If all queries are slow, see `bdops docs TRINO_QUERY_RUNAWAY`."
    },
)
