"""Reads the files that users name, within limits on size and nesting (docs/limits.md)."""
