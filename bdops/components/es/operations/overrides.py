"""Changes cluster settings temporarily, with the previous value recorded in the ledger."""

from __future__ import annotations

from collections.abc import Callable

from bdops.components.es.facts.stale_settings import CLUSTER
from bdops.components.es.state import ClusterSettings
from bdops.plugin.driver import ActionContext

Change = Callable[[str, str, str | None, float], None]
"""Changes a cluster setting. The arguments are level, name, value and timeout."""


def setting_level(settings: ClusterSettings, name: str) -> str:
    """Return the level at which to change a setting. A transient value overrides the persistent one."""
    return "transient" if name in settings.transient else "persistent"


def override_setting(
    context: ActionContext, settings: ClusterSettings, name: str, value: str | None, change: Change
) -> str:
    """Record a setting's previous value in the ledger, change it, and return its ledger key."""
    level = setting_level(settings, name)
    key = f"{level}/{name}"
    existing = context.override(CLUSTER, key)
    # The current value may be from an interrupted attempt. The ledger knows the original one.
    previous = existing.previous if existing else getattr(settings, level).get(name)
    context.record_override(CLUSTER, key, previous=previous, value=value)
    change(level, name, value, context.timeout_s)
    return key
