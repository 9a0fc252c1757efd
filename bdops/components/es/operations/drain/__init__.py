"""Emptying nodes: what it takes, and whether it can end at all; the exclusion that does it, and its end."""
