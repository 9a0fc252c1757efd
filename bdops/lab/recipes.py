"""The recipes that there are, their releases, and in which order they may start."""

from __future__ import annotations

from collections.abc import Iterable, Mapping
from importlib import import_module
from importlib.util import find_spec
from typing import cast

from bdops.errors import UsageError
from bdops.lab.model import Release
from bdops.lab.recipe import Recipe
from bdops.registry import COMPONENTS


def available() -> list[str]:
    """The components that have a recipe."""
    return [name for name in COMPONENTS if find_spec(f"bdops.components.{name}.lab")]


def default_components() -> list[str]:
    """The components of a plain `lab up`."""
    return [name for name in available() if not recipe(name).optional]


def recipe(name: str) -> Recipe:
    """The recipe of one component."""
    return cast(Recipe, import_module(f"bdops.components.{name}.lab.recipe").RECIPE)


def release(component: str, name: str | None = None) -> Release:
    """A component's release of this name, else the first one. Raises UsageError when there is none of that name."""
    known = recipe(component).releases
    if name is None:
        return known[0]
    for one in known:
        if one.name == name:
            return one
    raise UsageError(
        f"the lab has no {component} {name}", hint=f"choose from {', '.join(f'{component}={r.name}' for r in known)}"
    )


def securable() -> list[str]:
    """The components of which a lab can be secured."""
    return [name for name in available() if release(name).securable]


def resolve_releases(words: Iterable[str], there: Mapping[str, str] | None = None) -> dict[str, Release]:
    """The components of these words (`kafka`, `kafka=3.9-zk`; none: the usual) and what they require, in order.

    Those that a lab has already keep their releases, which are `there` by component. Raises UsageError for what is no
    component, no release, or another release than the lab has.
    """
    named = dict(_named(word) for word in words) or dict.fromkeys(default_components())
    ordered: dict[str, Release] = {}

    def add(component: str) -> None:
        if component not in available():
            why = f"the lab cannot run {component}" if component in COMPONENTS else f"{component!r} is not a component"
            raise UsageError(why, hint=f"choose from {', '.join(available())}")
        if component in ordered:
            return
        has, asked = (there or {}).get(component), named.get(component)
        if has is not None and asked not in (None, has):
            raise UsageError(
                f"the lab has {component} {has}, and keeps it to its end",
                hint=f"start another lab beside it: bdops lab up {component}={asked} --name NAME",
            )
        found = release(component, has or asked)
        for required in found.requires:
            add(required)
        ordered[component] = found

    for component in named:
        add(component)
    return ordered


def _named(word: str) -> tuple[str, str | None]:
    component, _, name = word.partition("=")
    return component, name or None
