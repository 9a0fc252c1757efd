"""Which Doris findings can cause which others."""

from __future__ import annotations

from bdops.diagnosis.causes import Causation, ExternalDependency, Tier

_UNSEEN = (
    "Not checked in Doris: errors of clients and catalogs, the text of queries, loads that failed more than 15 minutes "
    "ago, and the CPU of the BEs. `bdops doris log FILE` explains an error or a thread dump."
)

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
