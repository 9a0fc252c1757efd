"""Reroute commands for single shards: retry, cancel, and allocating a stale or empty primary."""
