"""Partitions without a leader whose in-sync replicas are gone for good: led again, at a loss."""
