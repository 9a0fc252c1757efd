"""Draining nodes: the exclusion that empties them, its preview, and the stop that can follow."""
