"""The inventory levels that apply to one instance, and how they are merged."""

from __future__ import annotations

import dataclasses
import re
from collections.abc import Callable, Mapping, Sequence
from dataclasses import dataclass
from typing import Any

from pydantic import BaseModel

from bdops.core.model import Host
from bdops.inventory import documents
from bdops.inventory.origins import Layer
from bdops.inventory.placement import Path, Scope
from bdops.inventory.problems import spelling_hint

_COMMANDS = ("start", "start_upgraded", "stop", "restart", "status", "pid", "identity", "logs")
FILLED = ("unit", "config", "files", "container", "pod", "namespace", "context", *_COMMANDS)
"""The service fields in which placeholders such as {host} are substituted."""

_PLACEHOLDER = re.compile(r"\{([^{}]*)\}")
_TEMPLATE = re.compile(r"\{\{[^{}]*\}\}|\$\{\w+\}|\{[^{}]*[.\"$][^{}]*\}")
"""Braces that belong to another program: a Go template, a shell variable, or JSONPath."""


@dataclass(frozen=True, slots=True)
class Level:
    """One section of the file, with its display name, path and values."""

    name: str
    path: Path
    settings: Mapping[str, Any]
    service: documents.ServiceDoc
    vars: Mapping[str, Any]

    def settings_layer(self) -> Layer:
        return Layer(self.name, self.settings, self.path)

    def service_layer(self, fill: Callable[[str, Path], str] | None = None) -> Layer:
        """Return the level's service settings, with placeholders substituted by `fill`."""
        path = (*self.path, "service")
        values = set_fields(self.service)
        if fill:
            values |= {key: _filled(values[key], (*path, key), fill) for key in FILLED if key in values}
        return Layer(self.name, values, path)

    def vars_layer(self) -> Layer:
        return Layer(self.name, self.vars, (*self.path, "vars"))


def cluster_level(scope: Scope) -> Level:
    """Return the cluster's level, which applies to all its instances."""
    return Level(f"cluster {scope.name}", scope.path, {}, scope.doc.service, scope.doc.vars)


def host_level(scope: Scope, host: Host) -> Level:
    """Return a host's level, which applies to all instances on it."""
    key, section = scope.sections[host.name]
    return Level(f"host {key}", (*scope.path, "hosts", key), {}, section.service, section.vars)


def filler(scope: Scope, words: Mapping[str, str]) -> Callable[[str, Path], str]:
    """Return a function that substitutes placeholders, and reports an unknown one at the given path."""

    def fill(text: str, path: Path) -> str:
        def word(match: re.Match[str]) -> str:
            is_foreign = any(each.start() <= match.start() < each.end() for each in _TEMPLATE.finditer(text))
            if match[1] not in words and not (is_foreign and path[-1] in _COMMANDS):
                hint = spelling_hint(match[1], words, "known words")
                scope.problems.add(path, f"{match[0]} cannot be filled in", hint=hint)
            return words.get(match[1], match[0])

        return _PLACEHOLDER.sub(word, text)

    return fill


def _filled(value: Any, path: Path, fill: Callable[[str, Path], str]) -> Any:
    return fill(value, path) if isinstance(value, str) else tuple(fill(each, path) for each in value)


def merge_layers(layers: Sequence[Layer]) -> dict[str, Any]:
    """Merge the layers' values. Later layers override earlier ones."""
    merged: dict[str, Any] = {}
    for layer in layers:
        merged |= layer.values
    return merged


def set_fields(section: BaseModel, only: Sequence[str] | None = None) -> dict[str, Any]:
    """Return the fields that a section sets. Null counts as unset."""
    given = section.model_fields_set if only is None else section.model_fields_set.intersection(only)
    if not given:
        return {}
    values = {name: getattr(section, name) for name in type(section).model_fields if name in given}
    return {name: value for name, value in values.items() if value is not None}


def default_values(value: Any) -> dict[str, Any]:
    """Return the fields of a dataclass, with nested dataclasses as mappings."""
    values = {each.name: getattr(value, each.name) for each in dataclasses.fields(value)}
    return {key: default_values(inner) if dataclasses.is_dataclass(inner) else inner for key, inner in values.items()}
