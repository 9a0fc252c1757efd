"""Parallel collection with deadlines, saved states, and endpoint probes."""
