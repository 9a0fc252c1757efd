"""The list of components. To add one, see docs/adding-a-component.md.

A component is imported only on demand, because `--help` and completion need only the names.
"""

from __future__ import annotations

from collections.abc import Callable, Collection, Iterator, Mapping
from importlib import import_module
from typing import TYPE_CHECKING, Any, TypeVar, cast

if TYPE_CHECKING:
    from bdops.diagnosis.causes import Causation
    from bdops.plugin.component import Component, ComponentSettings

T = TypeVar("T")

COMPONENTS: dict[str, str] = {
    "zk": "ZooKeeper",
    "kafka": "Kafka",
    "hdfs": "HDFS",
    "es": "Elasticsearch",
    "yarn": "YARN",
    "hive": "Hive",
    "flink": "Flink",
    "trino": "Trino",
    "doris": "Doris",
}

READ_ONLY: frozenset[str] = frozenset({"doris"})
"""The components that have no driver and no command that changes anything."""


class OnDemand(Mapping[str, T]):
    """A mapping by component name that computes a value on lookup, so that unused components are never imported."""

    def __init__(self, get: Callable[[str], T], names: Collection[str] = COMPONENTS) -> None:
        self._get, self._names = get, names

    def __getitem__(self, name: str) -> T:
        if name not in self._names:
            raise KeyError(name)
        return self._get(name)

    def __iter__(self) -> Iterator[str]:
        return iter(self._names)

    def __len__(self) -> int:
        return len(self._names)


def component(name: str) -> Component[Any]:
    """Return a component's description. `name` is a key of COMPONENTS, or "host"."""
    return cast("Component[Any]", import_module(f"bdops.components.{name}.component").COMPONENT)


def settings(name: str) -> ComponentSettings:
    """Return a component's inventory schema: its settings type, roles and ports."""
    return cast("ComponentSettings", import_module(f"bdops.components.{name}.settings").SETTINGS)


def commands(name: str) -> Any:
    """Return a component's command module, with its `app` and the OPERATIONS that playbooks may call."""
    return import_module(f"bdops.components.{name}.commands.main")


def causation(subjects: Collection[str] | None = None) -> Causation:
    """Return the cause rules for the components of these subjects (`prod/kafka`), or for all components."""
    from bdops.diagnosis.causes import merge_causation

    names = (n for n in (*COMPONENTS, "host") if subjects is None or any(s.endswith(f"/{n}") for s in subjects))
    return merge_causation(component(name).causation for name in names)
