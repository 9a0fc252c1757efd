"""Unclean elections for offline partitions whose in-sync replicas are permanently lost."""
