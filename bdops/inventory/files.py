"""Finds the files of an inventory."""

from __future__ import annotations

from pathlib import Path

from bdops.errors import ConfigError


def inventory_files(path: Path) -> list[Path]:
    """Return the inventory's files. Raises ConfigError if the path is missing or the directory has none."""
    try:
        if not path.is_dir():
            path.stat()
            return [path]
    except FileNotFoundError:
        raise ConfigError(
            "there is no such inventory",
            where=str(path),
            hint="name one with -i FILE, or copy inventory/three-hosts.yaml and edit it",
            code="INVENTORY_INVALID",
        ) from None
    except OSError as e:
        raise ConfigError(
            f"cannot read the inventory: {e.strerror}", where=str(path), code="INVENTORY_INVALID"
        ) from None
    try:
        files = sorted(
            file for file in path.iterdir() if file.suffix in (".yaml", ".yml") and not file.name.startswith(".")
        )
    except OSError as e:
        raise ConfigError(
            f"cannot read the inventory directory: {e.strerror}", where=str(path), code="INVENTORY_INVALID"
        ) from None
    if not files:
        raise ConfigError("the directory has no *.yaml or *.yml file", where=str(path), code="INVENTORY_INVALID")
    return files
