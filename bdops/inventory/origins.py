"""Tracks where each inventory value was set, and which values it overrode."""

from __future__ import annotations

from collections.abc import Iterator, Mapping
from dataclasses import dataclass, field
from typing import Any

from bdops.core.model import Inventory, SecretRef
from bdops.errors import UsageError
from bdops.inventory.problems import spelling_hint
from bdops.user_files.yaml_data import Key, Origin, YamlMap, origin_of


@dataclass(frozen=True, slots=True)
class Layer:
    """One level of inheritance, with its values and its path in the file. Built-in defaults have no path."""

    level: str
    values: Mapping[str, Any]
    path: tuple[Key, ...] | None = None


@dataclass(frozen=True, slots=True)
class Assignment:
    """The value that one level assigns to a key. `origin` is None for a built-in default."""

    level: str
    value: Any
    origin: Origin | None


@dataclass(frozen=True, slots=True)
class Explanation:
    """The effective assignment of a key, and those that it overrode, nearest first."""

    target: str
    key: str
    said: Assignment
    overrode: tuple[Assignment, ...]


@dataclass(slots=True)
class Origins:
    """All layers, lowest first, as `layers[name][section]` and `hosts[name][section]`.

    Names are `prod/kafka/node1` for instances, `prod/kafka` for components and `prod` for clusters. Hosts
    (`prod/node1`) are separate, because one may have a component's name. Sections are settings, service, vars, ssh and
    host (address, rack, ...). `roots` has each cluster's document.
    """

    roots: dict[str, YamlMap] = field(default_factory=dict)
    layers: dict[str, dict[str, tuple[Layer, ...]]] = field(default_factory=dict)
    hosts: dict[str, dict[str, tuple[Layer, ...]]] = field(default_factory=dict)

    def sections(self, name: str) -> dict[str, tuple[Layer, ...]]:
        """Return the layers of the object with this name, or none."""
        return {**self.hosts.get(name, {}), **self.layers.get(name, {})}

    def origin(self, name: str, key: str) -> Origin | None:
        """Return where the effective value was set, or None for a default or an unset key."""
        assignments = self._assignments(name, key)
        return assignments[-1].origin if assignments else None

    def explain(self, target: str, key: str) -> Explanation:
        """Explain a host's or instance's `key`, such as `port`, `tls.ca`, `service.unit`, `vars.x` or `ssh.port`.

        Raises UsageError with a spelling suggestion for an unknown target or key.
        """
        if not self.sections(target):
            raise UsageError(
                f"no instance, host, component or cluster is called {target!r}",
                hint=spelling_hint(target, (*self.layers, *self.hosts), "names"),
            )
        assignments = self._assignments(target, key)
        if not assignments:
            raise UsageError(f"{target} has no value {key!r}", hint=spelling_hint(key, self.keys(target), "its values"))
        return Explanation(target, key, assignments[-1], tuple(reversed(assignments[:-1])))

    def keys(self, target: str) -> list[str]:
        """Return every key of a target that is set or has a default."""
        all_keys: dict[str, None] = {}
        for section, layers in self.sections(target).items():
            prefix = "" if section in ("settings", "host") else f"{section}."
            for layer in layers:
                for key in _leaves(layer.values):
                    all_keys[prefix + key] = None
        return list(all_keys)

    def split(self, words: str) -> tuple[str, str | None]:
        """Split `prod/kafka/node4.port` or `prod/kafka/node4 port` into target and key. The key may be None."""
        target, _, key = words.strip().partition(" ")
        if key.strip():
            return target, key.strip()
        if self.sections(target):
            return target, None
        for index in range(len(target) - 1, 0, -1):
            if target[index] == "." and self.sections(target[:index]):
                return target[:index], target[index + 1 :]
        return target, None

    def _assignments(self, target: str, key: str) -> list[Assignment]:
        sections = self.sections(target)
        head, _, rest = key.partition(".")
        tries: list[tuple[str, str]] = [(name, key) for name in ("settings", "host") if name in sections]
        if rest and head in sections:
            tries.insert(0 if head == "settings" else len(tries), (head, rest))
        root = self.roots.get(target.partition("/")[0])
        for section, inner in tries:
            assignments = []
            for layer in sections[section]:
                path = _find(layer.values, inner)
                if path is not None:
                    origin = origin_of(root, (*layer.path, *path)) if layer.path is not None else None
                    assignments.append(Assignment(layer.level, _value(layer.values, path), origin))
            if assignments:
                return assignments
        return []


@dataclass(frozen=True, slots=True, kw_only=True)
class LoadedInventory(Inventory):
    """An inventory that also knows where each value was set."""

    origins: Origins


def _find(values: Mapping[str, Any], key: str) -> tuple[str, ...] | None:
    """Return the path of a dotted key whose parts may contain dots themselves."""
    if key in values:
        return (key,)
    for name, value in values.items():
        if key.startswith(f"{name}.") and isinstance(value, Mapping):
            inner = _find(value, key[len(name) + 1 :])
            if inner:
                return (name, *inner)
    return None


def _value(values: Any, path: tuple[str, ...]) -> Any:
    for part in path:
        values = values[part]
    return values


def _leaves(values: Mapping[str, Any], prefix: str = "") -> Iterator[str]:
    for key, value in values.items():
        if isinstance(value, Mapping) and value and not isinstance(value, SecretRef):
            yield from _leaves(value, f"{prefix}{key}.")
        else:
            yield prefix + key
