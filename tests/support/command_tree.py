"""Walks the tree of bdops commands, and validates command lines against it."""

from __future__ import annotations

import json
import re
import shlex
from collections.abc import Iterator
from functools import cache
from typing import Any

from bdops.cli.completion import TREE
from bdops.commands.root import COMMANDS, root_command


def walk_commands(name: str) -> Iterator[tuple[str, Any]]:
    """Yield a top-level command and all groups and commands below it, each with its command line."""
    yield from _walk(f"bdops {name}", root_command().get_command(None, name))


def _walk(path: str, command: Any) -> Iterator[tuple[str, Any]]:
    yield path, command
    for name, subcommand in getattr(command, "commands", {}).items():
        yield from _walk(path if name == command.name else f"{path} {name}", subcommand)


_TREE = json.loads(TREE.read_text())


PLACEHOLDERS = {"...": "kafka", "COMPONENT": "kafka", "COMMAND": "check"}


def complaint(line: str) -> str | None:
    """Return the problem with a documented command, or None. A group may be named without a subcommand."""
    first, *rest = re.split(r" #| [>|] | && ", line)[0].strip().removeprefix("bdops ").split(" -- ")
    # Only `cron` has a bdops command after `--`.
    for call in [first, *rest] if first.startswith("cron ") else [first]:
        words = iter(shlex.split(call))
        node, options = _TREE, _TREE["common"]
        for word in words:
            if word.startswith("-") and not re.match(r"-\d", word):
                name, equals, _ = word.partition("=")
                if name not in options:
                    return f"{line}: {name}"
                if options[name][0] is not None and not equals:
                    next(words, None)
            elif "commands" in node:
                word = PLACEHOLDERS.get(word, word).partition("|")[0]
                if word not in node["commands"]:
                    if "arguments" in node:
                        break  # a group that is a command too
                    return f"{line}: {word}"
                node = node["commands"][word]
                options = _TREE["common"] | node.get("options", {})
    return None


@cache
def leaf_commands() -> dict[str, Any]:
    """Return every command that is not a group, by its command line."""
    commands = (entry for name in COMMANDS for entry in walk_commands(name))
    return {path: command for path, command in commands if not hasattr(command, "commands")}
