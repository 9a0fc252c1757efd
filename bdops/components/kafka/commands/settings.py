"""The `bdops kafka settings` commands."""

from __future__ import annotations

from typing import TYPE_CHECKING

import typer

from bdops.cli.application import App
from bdops.cli.rolling import plan_and_run
from bdops.cli.session import get_session
from bdops.cli.settings import On, add_settings
from bdops.cli.settings_changes import DynamicSettings, add_change_commands

if TYPE_CHECKING:
    from bdops.core.model import Deployment
    from bdops.server_settings.store import SettingStore


def register(app: App) -> None:
    """Add the `settings` group."""
    group = add_settings(app, "kafka")
    system = DynamicSettings(
        component="kafka", open_store=_open_store, example="num.io.threads=16 --canary", own_role="broker"
    )
    add_change_commands(group, system)
    group.command("reload-tls")(reload_tls)


def _open_store(deployment: Deployment) -> SettingStore:
    from bdops.components.kafka.operations.settings.store import BrokerSettings

    return BrokerSettings(deployment)


def reload_tls(ctx: typer.Context, on: On = None) -> None:
    """Load renewed certificates without a restart.

    Replace the keystore files first, under the same paths. The brokers reload them one at a time, and each must present
    a new serial number before the next one begins. Dedicated controllers need a restart.

    Example: bdops kafka settings reload-tls --dry-run
    """
    from bdops.components.kafka.operations.settings.reload_tls import plan_reload

    session = get_session(ctx)
    deployment = session.selection("kafka", on).deployment
    plan_and_run(
        session,
        "kafka",
        on,
        lambda driver, state, names: plan_reload(deployment, names, session.say),
        command=session.command,
    )
