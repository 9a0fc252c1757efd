"""Declares which Hive checks can explain which others, for `bdops why`."""

from __future__ import annotations

from bdops.diagnosis.causes import Causation, ExternalDependency, Tier

_UNSEEN = """not checked in Hive:
- Client errors, older logs and the progress of a slow statement: pass them to `bdops hive log FILE`.
- Individual failures: `bdops hive queries --ended`.
- Slow SQL: `bdops hive queries` and `bdops hive advise`. For slow DDL, count the partitions.
- Tables and their files: `bdops hive tables --problems --files`.
- Many short statements in the metastore database: `SHOW FULL PROCESSLIST` or `pg_stat_activity`.
- Clients that are cut off in long statements: a load balancer or firewall may close idle connections.
- YARN applications that outlive their query: an open session keeps them (`bdops hive sessions`).
- Tables that are never compacted: check `no_auto_compaction` and `metastore.compactor.fetch.size`.
- A full /tmp: remove `_resources` directories and `.pipeout` files, but only those of sessions that have ended.
- Missing rows: partitions written outside Hive need `MSCK REPAIR TABLE`. If the metastore database was restored, \
stop all writes and read `bdops docs hive`."""

_NAMED_IN_ERRORS = (
    ExternalDependency(("HDFS_SAFE_MODE",), sign="SafeModeException|safe mode"),
    ExternalDependency(("HDFS_MISSING_BLOCKS",), sign="BlockMissingException|Could not obtain block"),
    ExternalDependency(("HDFS_ACTIVE_NAMENODE",), sign="StandbyException|in state standby"),
    ExternalDependency(
        ("HIVE_METASTORE_DOWN", "HIVE_DATABASE"), sign="MetaException|MetaStoreClient|TTransportException|LockException"
    ),
)

CAUSATION = Causation(
    tiers={
        Tier.RESOURCES: ("HIVE_SESSIONS", "HIVE_HEAP", "HIVE_OPEN_FILES"),
        Tier.STORAGE: ("HIVE_DATABASE",),
        Tier.SERVER: ("HIVE_METASTORE_DOWN",),
        Tier.MEMBERSHIP: ("HIVE_SERVER_DOWN",),
        Tier.QUORUM: ("HIVE_SERVER_UNREGISTERED",),
        Tier.LEADER: ("HIVE_COMPACTOR", "HIVE_OPEN_TXN_AGE"),
        Tier.REDUNDANCY: ("HIVE_COMPACTION_AGE", "HIVE_COMPACTION_FAILED", "HIVE_CLEANING_AGE"),
        Tier.DATA: ("HIVE_TXN_TABLES", "HIVE_LOCKS", "HIVE_SERVERS_DIFFER"),
        Tier.SERVICE: ("HIVE_METASTORE_SLOW",),
        Tier.CLIENTS: ("HIVE_COMPILE_QUEUE", "HIVE_QUERY_AGE", "HIVE_QUERIES_FAILING"),
    },
    alone=frozenset({"HIVE_NEXT_START", "HIVE_BACKUP_AGE", "HIVE_BACKUP_FAILED", "HIVE_BACKUP_PROVED_AGE"}),
    cluster_wide={
        "HIVE_METASTORE_DOWN": ("HIVE_DATABASE",),
        "HIVE_METASTORE_SLOW": ("HIVE_DATABASE", "HIVE_TXN_TABLES"),
        "HIVE_COMPILE_QUEUE": ("HIVE_METASTORE_SLOW", "HIVE_DATABASE"),
        "HIVE_QUERY_AGE": ("HIVE_METASTORE_SLOW", "HIVE_DATABASE"),
        "HIVE_COMPACTION_AGE": ("HIVE_COMPACTOR",),
        "HIVE_CLEANING_AGE": ("HIVE_OPEN_TXN_AGE",),
        "HIVE_TXN_TABLES": ("HIVE_OPEN_TXN_AGE", "HIVE_COMPACTOR", "HIVE_COMPACTION_FAILED", "HIVE_COMPACTION_AGE"),
    },
    used={
        "HIVE_QUERIES_FAILING": (
            ExternalDependency(("HIVE_LOCKS",), sign="Locks on the underlying objects|Lock acquisition"),
            ExternalDependency(("ZK_QUORUM", "ZK_CLIENT_CONNECTIONS"), sign="KeeperErrorCode = ConnectionLoss"),
            *_NAMED_IN_ERRORS,
            ExternalDependency(
                ("HIVE_DATABASE",), sign="communicating with the metastore|duplicate key value|Duplicate entry"
            ),
            ExternalDependency(("HIVE_SERVERS_DIFFER",), sign="non-ACID transaction manager"),
            ExternalDependency(
                ("YARN_APPS_WAITING", "YARN_APPS_FAILING", "YARN_RM_ACTIVE"), sign="YarnException|SessionNotRunning"
            ),
            ExternalDependency(("HIVE_HEAP",), sign="^(?!.*(?:Vertex|return code 2)).*OutOfMemoryError"),
            ExternalDependency(("HIVE_OPEN_FILES",), sign="Too many open files"),
            ExternalDependency(("HIVE_METASTORE_SLOW",), sign="Read timed out|Timeout when executing method"),
        ),
        "HIVE_QUERY_AGE": (ExternalDependency(("HIVE_LOCKS",), named=True, sign="^hive.query.waits_for_lock"),),
        "HIVE_COMPACTION_FAILED": _NAMED_IN_ERRORS[:3],
        "HIVE_CLEANING_AGE": (ExternalDependency(("HIVE_COMPACTOR",), sign="^hive.cleaner.off"),),
        "HIVE_SERVER_DOWN": (
            *_NAMED_IN_ERRORS[:3],
            ExternalDependency(("HIVE_METASTORE_SLOW",), sign="^hive.server.waits_for_metastore"),
        ),
        "HIVE_SERVER_UNREGISTERED": (ExternalDependency(("ZK_QUORUM",)),),
    },
    only_critical=frozenset({"HIVE_SESSIONS", "HIVE_HEAP", "HIVE_OPEN_FILES"}),
    any_severity=frozenset({"HIVE_DATABASE", "HIVE_METASTORE_SLOW", "HIVE_OPEN_TXN_AGE", "HIVE_TXN_TABLES"}),
    unseen={"hive": _UNSEEN},
)
