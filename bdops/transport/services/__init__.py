"""Queries and controls services through systemd, supervisord or plain commands."""
