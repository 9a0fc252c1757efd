"""Which findings of ZooKeeper can cause which others."""

from __future__ import annotations

from bdops.checks.outage import Outage
from bdops.components.zk.state import ZkState
from bdops.diagnosis.causes import Causation, Tier

_NOT_REACHED = {"ZK_REFUSED", "ZK_CONNECT_TIMEOUT", "ZK_NO_ROUTE", "ZK_NO_NAME", "ZK_NO_POD", "ZK_SILENT"}

CAUSATION = Causation(
    tiers={
        Tier.RESOURCES: ("ZK_FILE_DESCRIPTORS", "ZK_DATA_SIZE", "ZK_DATA_DISK"),
        Tier.LOG: ("ZK_SERVER_LOG",),
        Tier.SERVER: ("ZK_SERVER_DOWN",),
        Tier.MEMBERSHIP: ("ZK_LATENCY", "ZK_OUTSTANDING_REQUESTS"),
        Tier.QUORUM: ("ZK_QUORUM",),
        Tier.LEADER: ("ZK_LEADER", "ZK_SYNCED_FOLLOWERS"),
        Tier.FOLLOWERS: ("ZK_ZXID_LAG", "ZK_PENDING_SYNCS"),
    },
    same_place={"ZK_LEADER": ("ZK_QUORUM",)},
    alone=frozenset(
        {
            "ZK_AUTOPURGE",
            "ZK_BACKUP_AGE",
            "ZK_BACKUP_FAILED",
            "ZK_BACKUP_PROVED_AGE",
            "ZK_CERTIFICATES",
            "ZK_CLIENT_CONNECTIONS",
            "ZK_CONFIG",
            "ZK_DATA_DIFFERS",
            "ZK_DATA_LOST",
            "ZK_ELECTIONS",
            "ZK_ELECTION_PORT",
            "ZK_INTERFACES",
            "ZK_LARGE_WRITES",
            "ZK_RELEASE",
            "ZK_RESTART_PENDING",
            "ZK_SETTINGS",
            "ZK_SETTINGS_DIFFER",
            "ZK_VERSION_SKEW",
            "ZK_WATCHES",
            "ZK_ZXID_ROLLOVER",
        }
    ),
    only_critical=frozenset(
        {
            "ZK_DATA_DISK",
            "ZK_DATA_SIZE",
            "ZK_FILE_DESCRIPTORS",
            "ZK_LATENCY",
            "ZK_OUTSTANDING_REQUESTS",
            "ZK_SERVER_LOG",
        }
    ),
    never_planned=frozenset({"ZK_QUORUM", "ZK_LEADER", "ZK_DATA_DISK", "ZK_DATA_LOST"}),
    unseen={
        "zk": "Not checked in ZooKeeper: single znodes, their ACLs, and the clients. `bdops zk log FILE` also explains "
        "client logs."
    },
)


def silence(state: ZkState) -> Outage | None:
    """Return the outage if no server can be reached, which explains all other findings."""
    errors = {s.name: s.error if s.error_code in _NOT_REACHED else None for s in state.servers or ()}
    return Outage.of(errors, "ZK_SERVER_DOWN", "ZK_QUORUM", "ZK_LEADER")
