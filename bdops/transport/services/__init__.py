"""Queries and controls services through systemd, supervisord, Docker, Kubernetes or plain commands."""
