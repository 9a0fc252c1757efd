"""Fixtures, helpers and shared cases for the tests against a real Hive."""
