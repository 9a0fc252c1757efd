"""What the checks of Doris can explain, and what explains them."""

from __future__ import annotations

from bdops.diagnosis.causes import Causation, ExternalDependency, Tier

_UNSEEN = """not looked at in Doris:
- Errors of clients and of catalogs: give them to `bdops doris log`.
- Who has the memory of a BE: `Process Memory Summary` in be.INFO.
- The texts of queries: `SHOW PROCESSLIST` on each FE has those that run, fe.audit.log slow and failed ones.
- Loads that failed earlier: `SHOW LOAD`.
- Ever more tablets? `SHOW CATALOG RECYCLE BIN` has those of dropped tables.
- Does a catalog lack a new table or new rows? Doris caches them: `REFRESH CATALOG name`.
- Is a dynamic partition missing? The scheduler can skip a table without an error: add it by hand.
- Do queries hang on BEs that are alive? Give the output of `pstack PID` to `bdops doris log`. The BE stands still \
while that runs, which can take minutes.
- Is a BE's CPU busy? `top -H -p PID` names its threads. Open loads can cause that without any rows, as those of an \
idle Flink job since 2.1: pause the writer to see.
- Are queries slow since an upgrade? Compare the old and new defaults in a BE's `/varz`: 1.2.4 has \
`disable_storage_page_cache` on, and 1.2.1 not.
- Slow only the first time after a start? An FE first loads a table's statistics, and a BE's caches are empty.
- Is a client cut off in long statements? Try it straight at an FE: a load balancer or a firewall ends silent \
connections."""

CAUSATION = Causation(
    tiers={
        Tier.RESOURCES: ("DORIS_DISK", "DORIS_FE_HEAP", "DORIS_BE_MEMORY", "DORIS_OPEN_FILES"),
        Tier.SETTINGS: ("DORIS_SETTINGS_LEFT",),
        Tier.PROCESS: ("DORIS_RESTARTED",),
        Tier.SERVER: ("DORIS_FE_DOWN", "DORIS_BE_DOWN"),
        Tier.QUORUM: ("DORIS_FE_QUORUM",),
        Tier.FOLLOWERS: ("DORIS_FE_LAG", "DORIS_FE_IMAGE"),
        Tier.REDUNDANCY: ("DORIS_TABLETS_UNHEALTHY", "DORIS_COMPACTION", "DORIS_TABLET_COUNTS"),
        Tier.DATA: ("DORIS_LOADS_STUCK",),
        Tier.SERVICE: ("DORIS_DRAIN_STUCK", "DORIS_JOBS"),
        Tier.CLIENTS: ("DORIS_LOADS_FAILING",),
    },
    same_object=dict.fromkeys(
        ("DORIS_TABLETS_UNHEALTHY", "DORIS_TABLET_COUNTS", "DORIS_DRAIN_STUCK"), ("DORIS_SETTINGS_LEFT",)
    ),
    cluster_wide={
        # The master sends each image to all FEs, and keeps the journal until all have it.
        "DORIS_FE_IMAGE": ("DORIS_FE_DOWN",),
        "DORIS_TABLETS_UNHEALTHY": ("DORIS_DISK",),
        "DORIS_DRAIN_STUCK": ("DORIS_BE_DOWN", "DORIS_DISK"),
    },
    used={
        "DORIS_LOADS_FAILING": (
            ExternalDependency(("DORIS_COMPACTION",), sign="-235|version count"),
            ExternalDependency(("DORIS_DISK",), sign="capacity limit|limit usage|No space left"),
            ExternalDependency(("DORIS_OPEN_FILES",), sign="Too many open files"),
            ExternalDependency(("DORIS_BE_MEMORY",), sign="MEM_LIMIT_EXCEEDED|MEM_ALLOC_FAILED|process memory"),
        ),
    },
    alone=frozenset(
        {
            "DORIS_VERSIONS",
            "DORIS_BACKUP_AGE",
            "DORIS_CONNECTIONS",
            "DORIS_QUOTA",
            "DORIS_ROUTINE_LOADS",
            "DORIS_LONG_QUERIES",
        }
    ),
    only_critical=frozenset({"DORIS_DISK", "DORIS_OPEN_FILES"}),
    unseen={"doris": _UNSEEN},
)
