"""Seeded generators of large states, one module per system.

A module defines:

- `generate(scale: float, seed: int, shape: str)`, which returns the system's state. Scale 1 is a usual production
  cluster. The tests use 0.02, so counts need a lower bound.
- `SHAPES`, the names that `shape` accepts. The first is the default.
- Optionally `COMMANDS`, the command lines that `benchmarks.growth` cannot derive from the command-line interface:
  those with arguments, and dry runs. They omit the system and `--state`, as in `"rebalance --dry-run"`.
"""

from __future__ import annotations

import hashlib
from dataclasses import replace
from datetime import UTC, datetime
from importlib import import_module
from pathlib import Path
from pkgutil import iter_modules
from types import ModuleType
from typing import Any

from bdops.collect.survey import state_locations
from bdops.core.server_settings import ServerSettings, Setting, SettingsFile
from bdops.registry import COMPONENTS

NOW = datetime(2026, 11, 26, 12, tzinfo=UTC)


def systems() -> list[str]:
    """Return the systems that have a generator."""
    modules = {module.name for module in iter_modules(__path__)}
    return [name for name in COMPONENTS if name in modules]


def generator(system: str) -> ModuleType:
    """Return the module that generates the states of a system."""
    return import_module(f"{__name__}.{system}")


def with_settings(state: Any) -> Any:
    """Return the state with 40 settings on each server, if its system has settings. The last server has drifted."""
    if not hasattr(state, "server_settings"):
        return state
    names = list(state_locations(state))
    values = {name: {f"key.{n}": str(n + (name == names[-1] and n == 0)) for n in range(40)} for name in names}
    servers = (
        ServerSettings(name=name, settings={key: Setting(value=value, kind="file") for key, value in entries.items()})
        for name, entries in values.items()
    )
    files = (SettingsFile(name=name, path="/etc/server.conf", entries=values[names[0]]) for name in names)
    return replace(state, server_settings=tuple(servers), settings_files=tuple(files))


def scaled(usual: int, scale: float, *, at_least: int = 1) -> int:
    """Return the count at this scale."""
    return max(at_least, round(usual * scale))


def state_path(directory: Path, system: str, scale: float, seed: int, shape: str) -> Path:
    """Return the file that caches a state. Its name changes with the generator and with the state's definition."""
    sources = (generator(system), import_module(f"bdops.components.{system}.state"))
    digest = hashlib.sha256(b"".join(Path(str(module.__file__)).read_bytes() for module in sources)).hexdigest()
    return directory / f"{system}-{shape}-x{scale:g}-seed{seed}-{digest[:8]}.json"
