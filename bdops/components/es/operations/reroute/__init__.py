"""Orders about single shards, as `_cluster/reroute` takes them: try again, cancel, take a stale or an empty primary."""
