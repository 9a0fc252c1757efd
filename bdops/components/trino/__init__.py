"""Trino: one coordinator, and interchangeable workers."""
