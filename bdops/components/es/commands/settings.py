"""`bdops es settings`."""

from __future__ import annotations

from typing import TYPE_CHECKING

from bdops.cli.application import App
from bdops.cli.settings import add_settings
from bdops.cli.settings_changes import DynamicSettings, add_change_commands

if TYPE_CHECKING:
    from bdops.core.model import Deployment
    from bdops.server_settings.store import SettingStore


def _open_store(deployment: Deployment) -> SettingStore:
    from bdops.components.es.operations.driver import EsDriver

    return EsDriver(deployment).setting_store()


def register(app: App) -> None:
    system = DynamicSettings(component="es", open_store=_open_store, example="indices.recovery.max_bytes_per_sec=100mb")
    add_change_commands(add_settings(app, "es"), system)
