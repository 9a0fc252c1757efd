"""Commands that several messages suggest."""

from __future__ import annotations

from bdops.core.shell import command


def why_command(index: str) -> str:
    return command("bdops es why", index)
