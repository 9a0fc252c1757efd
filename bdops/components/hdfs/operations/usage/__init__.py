"""Namespace and space usage: quotas, trash and small files."""
