"""The inventory keys of beacons."""

from __future__ import annotations

from dataclasses import dataclass, field
from typing import ClassVar

from bdops.plugin.component import ComponentSettings, Role
from bdops.plugin.driver import RestartRules


@dataclass(frozen=True, slots=True, kw_only=True)
class Settings:
    """One server's settings."""

    __pydantic_config__: ClassVar = {"extra": "forbid"}

    port: int = 7070
    """The HTTP port."""
    restart: RestartRules = field(default_factory=RestartRules)
    """The timeouts of a restart."""


SETTINGS = ComponentSettings(type=Settings, roles=(Role(name="server", ports=("port",)),), shared_process=True)
