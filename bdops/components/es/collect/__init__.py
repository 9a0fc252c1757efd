"""Turns API responses into a state; also discovery and endpoint probes."""
