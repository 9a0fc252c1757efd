"""Creating, listing, pruning, restoring and testing Elasticsearch snapshots."""
