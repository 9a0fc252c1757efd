"""The ZooKeeper component."""
