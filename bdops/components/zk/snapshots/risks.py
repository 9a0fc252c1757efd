"""The risks of ZooKeeper snapshots and imports that `--accept-risk` can accept."""

IMPORT_NOT_SAVED = "ZK_IMPORT_NOT_SAVED"
REPLAYS_LOG = "ZK_SNAPSHOT_REPLAYS_LOG"
RULES = {
    IMPORT_NOT_SAVED: "an import overwrites znodes without taking a snapshot first",
    REPLAYS_LOG: "ZooKeeper 3.9.0 to 3.9.3 can apply uncommitted transactions to its tree when it sends a snapshot",
}
