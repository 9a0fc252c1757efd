"""Settings of a whole cluster that acts borrow."""

from __future__ import annotations

from collections.abc import Callable

from bdops.components.es.facts.stale_settings import CLUSTER
from bdops.components.es.state import ClusterSettings
from bdops.plugin.driver import ActionContext

Change = Callable[[str, str, str | None, float], None]
"""Sets a setting of the cluster: level, name, value, seconds."""


def level_of(settings: ClusterSettings, name: str) -> str:
    """Where a setting is to be changed: a transient value, where there is one, goes before the persistent one."""
    return "transient" if name in settings.transient else "persistent"


def lend(context: ActionContext, settings: ClusterSettings, name: str, value: str | None, change: Change) -> str:
    """Set a setting of the cluster, with what it was in the ledger before; returns its key there."""
    level = level_of(settings, name)
    key = f"{level}/{name}"
    loan = context.override(CLUSTER, key)
    # What is set may be ours, of an attempt that was cut off: the ledger knows what was there before.
    previous = loan.previous if loan else getattr(settings, level).get(name)
    context.record_override(CLUSTER, key, previous=previous, value=value)
    change(level, name, value, context.timeout_s)
    return key
