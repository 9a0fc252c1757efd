"""The advice catalog. A check names a cause by ID, with values; the text for it is in `data/advice.yaml`.

An ID starts with the name of the component that owns the entry. Other prefixes belong to this package's catalog.
"""

from __future__ import annotations

from collections.abc import Iterable, Mapping
from dataclasses import dataclass
from functools import cache
from pkgutil import get_data
from string import Formatter
from typing import Any

from bdops.core import shell
from bdops.core.units import format_duration, format_list, format_size, plural

SHARED_PREFIXES = ("check", "settings", "backup")


@dataclass(frozen=True, slots=True)
class Hint:
    """Rendered advice: what to do, the arguments of one command, and a warning that is always shown with them."""

    id: str
    text: str
    command: tuple[str, ...] = ()
    warning: str | None = None

    @property
    def command_line(self) -> str:
        return shell.command("", *self.command)

    @property
    def sentences(self) -> str:
        return f"{self.text} {self.warning}" if self.warning else self.text

    def __str__(self) -> str:
        return f"{self.sentences} Next: `{self.command_line}`" if self.command else self.sentences


class Advice:
    """The ID of a catalog entry, and the values for its placeholders."""

    __slots__ = ("id", "values")

    def __init__(self, id: str, /, **values: object) -> None:
        self.id = id
        self.values = values

    def __repr__(self) -> str:
        return f"Advice({self.id!r}, **{self.values!r})"

    def render(self) -> Hint:
        """Fill in the catalog entry. Raises KeyError for an unknown ID or a missing value."""
        entry = read_catalog(self.id.partition(".")[0])[self.id]
        command = tuple(word for template in entry.get("command", ()) for word in self._arguments(str(template)))
        warning = self._fill(entry["warning"]) if "warning" in entry else None
        return Hint(self.id, self._fill(entry["text"]), command, warning)

    def _fill(self, template: str) -> str:
        return _AdviceFormatter().vformat(template.strip(), (), self.values)

    def _arguments(self, template: str) -> list[str]:
        if template.endswith(":*}"):
            items: Any = self.values[template[1:-3]]
            return [str(item) for item in items]
        return [self._fill(template)]


def render_all(advice: Iterable[Advice | Hint | None]) -> tuple[Hint, ...]:
    """Render advice in its order, without the None entries and without repetitions."""
    return tuple(dict.fromkeys(item.render() if isinstance(item, Advice) else item for item in advice if item))


@cache
def read_catalog(prefix: str) -> Mapping[str, Mapping[str, Any]]:
    """Return the catalog that holds the IDs with this prefix. A healthy cluster never needs it."""
    import yaml

    package = "bdops.checks" if prefix in SHARED_PREFIXES else f"bdops.components.{prefix}"
    return yaml.load(get_data(package, "data/advice.yaml") or b"", yaml.CSafeLoader) or {}


class _AdviceFormatter(Formatter):
    """`str.format` with the formats `size`, `duration`, `list`, `quote` and `count NOUN`."""

    def format_field(self, value: Any, format_spec: str) -> str:
        match format_spec.split(maxsplit=1):
            case ["size"]:
                return format_size(value)
            case ["duration"]:
                return format_duration(value)
            case ["list"]:
                return format_list(str(item) for item in value)
            case ["quote"]:
                return shell.quote(str(value))
            case ["count", noun]:
                return plural(value, noun, _IRREGULAR_PLURALS.get(noun))
        return format(value, format_spec)


_IRREGULAR_PLURALS = {
    "index": "indices",
    "directory": "directories",
    "query": "queries",
    "copy": "copies",
    "entry": "entries",
    "policy": "policies",
    "recovery": "recoveries",
    "process": "processes",
}
