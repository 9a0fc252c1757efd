"""Suggested commands that several hints share. Pure."""

from __future__ import annotations

from bdops.core.shell import command


def why_command(index: str) -> str:
    return command("bdops es why", index)


def cancel_command(index: str, shard: int, node: str | None = None) -> str:
    return command("bdops es reroute cancel", index, shard, *(("--node", node) if node else ()))
