"""Find a component's lab recipe and its releases by name."""

from __future__ import annotations

from collections.abc import Sequence
from importlib import import_module
from typing import Any

from bdops.errors import UsageError
from bdops.lab.model import Release


def load_recipe(component: str) -> Any:
    """Import a component's `Recipe`. The result is untyped so that `Lab`, which recipes refer to, can call this."""
    return import_module(f"bdops.components.{component}.lab.recipe").RECIPE


def select_release(component: str, releases: Sequence[Release], name: str | None) -> Release:
    """Return the release of this name, or the first one without a name. Raises UsageError for an unknown name."""
    if name is None:
        return releases[0]
    for release in releases:
        if release.name == name:
            return release
    choices = ", ".join(f"{component}={release.name}" for release in releases)
    raise UsageError(f"the lab has no {component} {name}", hint=f"choose from {choices}")
