"""Create, verify, compare, export and restore ZooKeeper snapshots."""
