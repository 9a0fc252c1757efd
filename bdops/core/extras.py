"""How to install an optional part of bdops. bdops is in no package index, so no hint may install it by name."""

from __future__ import annotations

from bdops.core.shell import command


def install_hint(extra: str) -> str:
    """Return the hint for an error about the missing `extra`."""
    install = command("pip install", f".[{extra}]")
    return f"In a clone of bdops, run `{install}`. For pipx and git URLs, see `bdops docs install`."
