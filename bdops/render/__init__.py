"""Renders results as tables, JSON, YAML, Nagios, Prometheus and HTML."""
