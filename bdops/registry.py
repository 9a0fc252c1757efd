"""The components that bdops knows. Adding one is a folder and one line here: docs/adding-a-component.md.

Nothing of a component is imported before it is asked for: `--help` and completion only need the names.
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
"""Those that bdops only looks at: they have no actor, and no command that changes anything.

It stands here because `bdops --help` says it, and imports no component.
"""


class OnDemand(Mapping[str, T]):
    """Something of each of these components, got when it is looked up: one that nobody has is never imported."""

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
    """The description of one component: its state, checks and reader. `name` is a key of COMPONENTS or "host"."""
    return cast("Component[Any]", import_module(f"bdops.components.{name}.component").COMPONENT)


def settings(name: str) -> ComponentSettings:
    """What the inventory may say of one component: settings type, roles and ports."""
    return cast("ComponentSettings", import_module(f"bdops.components.{name}.settings").SETTINGS)


def commands(name: str) -> Any:
    """The module with the commands of one component or "host": `app`, and OPERATIONS that playbooks may call too."""
    return import_module(f"bdops.components.{name}.commands.main")


def causation(subjects: Collection[str] | None = None) -> Causation:
    """What can explain what, over the components of these subjects (`prod/kafka`); None: over all, and the hosts."""
    from bdops.diagnosis.causes import merge_causation

    names = (n for n in (*COMPONENTS, "host") if subjects is None or any(s.endswith(f"/{n}") for s in subjects))
    return merge_causation(component(name).causation for name in names)
