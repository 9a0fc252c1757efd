"""The available recipes, their releases, and their start order."""

from __future__ import annotations

from collections.abc import Iterable, Mapping
from importlib.util import find_spec
from typing import cast

from bdops.errors import UsageError
from bdops.lab.model import Release
from bdops.lab.recipe import Recipe
from bdops.lab.releases import load_recipe, select_release
from bdops.registry import COMPONENTS


def available() -> list[str]:
    """Return the components that have a recipe."""
    return [name for name in COMPONENTS if find_spec(f"bdops.components.{name}.lab")]


def default_components() -> list[str]:
    """Return the components that a plain `lab up` starts."""
    return [name for name in available() if not recipe(name).optional]


def recipe(name: str) -> Recipe:

    return cast(Recipe, load_recipe(name))


def release(component: str, name: str | None = None) -> Release:
    """Return a component's release by name, or its default release. Raises UsageError for an unknown name."""
    return select_release(component, recipe(component).releases, name)


def securable() -> list[str]:
    """Return the components that support `lab up --secure`."""
    return [name for name in available() if release(name).securable]


def resolve_releases(words: Iterable[str], existing: Mapping[str, str] | None = None) -> dict[str, Release]:
    """Return the releases for arguments such as `kafka=3.9-zk`, with their requirements, in start order.

    `existing` has the releases that the lab already runs, which cannot change. Raises UsageError for an unknown
    component or release, and for a change of release.
    """
    named = dict(_parse_argument(word) for word in words) or dict.fromkeys(default_components())
    ordered: dict[str, Release] = {}

    def add(component: str) -> None:
        if component not in available():
            reason = (
                f"the lab cannot run {component}" if component in COMPONENTS else f"{component!r} is not a component"
            )
            raise UsageError(reason, hint=f"choose from {', '.join(available())}")
        if component in ordered:
            return
        current, requested = (existing or {}).get(component), named.get(component)
        if current is not None and requested not in (None, current):
            raise UsageError(
                f"the lab has {component} {current}, and keeps it at every `lab up`",
                hint=f"upgrade a host with `bdops lab install HOST {component}={requested}`, "
                f"or start another lab: bdops lab up {component}={requested} --name NAME",
            )
        selected = release(component, current or requested)
        for required in selected.requires:
            add(required)
        ordered[component] = selected

    for component in named:
        add(component)
    return ordered


def _parse_argument(word: str) -> tuple[str, str | None]:
    component, _, name = word.partition("=")
    return component, name or None
