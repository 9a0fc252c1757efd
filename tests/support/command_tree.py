"""Walks the tree of bdops commands."""

from __future__ import annotations

from collections.abc import Iterator
from typing import Any

from bdops.commands.root import root_command


def walk_commands(name: str) -> Iterator[tuple[str, Any]]:
    """Yield a top-level command and all groups and commands below it, each with its command line."""
    yield from _walk(f"bdops {name}", root_command().get_command(None, name))


def _walk(path: str, command: Any) -> Iterator[tuple[str, Any]]:
    yield path, command
    for name, subcommand in getattr(command, "commands", {}).items():
        yield from _walk(path if name == command.name else f"{path} {name}", subcommand)
