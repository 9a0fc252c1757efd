"""Decommission, maintenance and recommission of DataNodes."""
