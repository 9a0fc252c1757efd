"""Rebalancing: why Elasticsearch leaves nodes unbalanced, and planning and running the moves that fix it."""
