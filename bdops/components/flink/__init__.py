"""Flink: standalone session clusters, and applications on YARN."""
