"""Committed offsets of consumer groups, set on purpose."""
