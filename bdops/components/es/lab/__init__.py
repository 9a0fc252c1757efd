"""Elasticsearch and OpenSearch in the lab."""
