"""Snapshots of Kafka's metadata: creating, comparing, restoring and test-restoring them."""
